"""Keys and values in any script, with any punctuation in quotes."""

from __future__ import annotations

import re
from random import Random

import pytest

from server.observers.language import LanguageError, parse, print_command
from server.runs.run.run import Run
from server.simulator.cluster import commands
from server.simulator.cluster.quoting import QUOTED, in_quotes
from server.simulator.cluster.shards.routing import Routing
from tests.support.random_lines import TEXT_PIECES, random_ordinary_line, random_text

TEXTS = [
    # as typed, the text that it stands for, its canonical spelling
    ("José", "José", "José"),
    ("Jose\u0301", "José", "José"),
    ("user:1", "user:1", "user:1"),
    ("नमस्ते", "नमस्ते", "नमस्ते"),
    ("น้ำแข็ง", "น้ำแข็ง", "น้ำแข็ง"),
    ("שלום", "שלום", "שלום"),
    ("名前", "名前", "名前"),
    ("👩\u200d💻", "👩\u200d💻", '"👩\u200d💻"'),
    ("42", "42", "42"),
    ("a/b", "a/b", '"a/b"'),
    ("O\u2019Brien", "O'Brien", '"O\'Brien"'),
    ('"hello  world"', "hello  world", '"hello  world"'),
    ("'say \"hi\"'", 'say "hi"', r'"say \"hi\""'),
    ("\u201chello world\u201d", "hello world", '"hello world"'),
    ("\u201eguten Tag\u201c", "guten Tag", '"guten Tag"'),
    ("\u2018it\u2019s on\u2019", "it\u2019s on", '"it\u2019s on"'),
    ('"1\u20132 \u201cx\u201d"', "1\u20132 \u201cx\u201d", '"1\u20132 \u201cx\u201d"'),
    (r'"C:\temp\\"', "C:\\temp\\", r'"C:\\temp\\"'),
    ('"a; b | c -> # d"', "a; b | c -> # d", '"a; b | c -> # d"'),
    ('"=1+1, 5%~!"', "=1+1, 5%~!", '"=1+1, 5%~!"'),
    ('"x within y"', "x within y", '"x within y"'),
    ('"x"', "x", "x"),
    *((f'"{word}"', word, f'"{word}"') for word in ("none", "NONE", "null", "to", "by", "from")),
]


@pytest.mark.parametrize(("typed", "text", "canonical"), TEXTS)
def test_text_is_read_and_printed(typed: str, text: str, canonical: str) -> None:
    """Every command that takes a key or value reads the same text and prints one spelling of it."""
    lines = {
        "write {0} {0} by 2": commands.Write(text, text, "2"),
        "cas {0} {0} {0}": commands.CompareAndSet(text, text, text),
        "read {0} from B": commands.Read(text, source="B"),
        "delete {0}": commands.Delete(text),
        "load writes 1/s on {0}": commands.StartLoad("write", 1_000_000, key=text),
        "load reads 1/s hot {0} 9%": commands.StartLoad("read", 1_000_000, hot_key=text, hot_percent=9),
    }
    for line, command in lines.items():
        assert parse(line.format(typed)) == parse(line.format(canonical)) == command
        assert print_command(command) == line.format(canonical)
    assert parse(f"write {typed}={typed}") == commands.Write(text, text)


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ('write x "a\tb"', r"invisible control character \(U\+0009\)"),
        ("write x a\u202eb", r"invisible control character \(U\+202E\)"),
        ("write \ud800 1", r"U\+D800"),
        ('expect store(A).x == "a\u2066"', r"U\+2066"),
        ('write x ""', "nothing between these quotes"),
        ('write x "a"b"c"', "must enclose the whole text"),
        (f'write "{"é " * 9}" 1', "18 characters long. The limit is 16"),
        ("write a=b=c", 'Write a "b=c" or "a=b" c.'),
        ("write x =1+1", 'Write 1\\+1 if it isn.t, or "=1\\+1" if it is'),
        ("write x to", "put it in quotes"),
        ("expect store(A).my-1 == 1", "use quotes"),
    ],
)
def test_text_that_would_mislead_is_refused(line: str, says: str) -> None:
    """The refusal names the cause, and can itself be printed."""
    with pytest.raises(LanguageError, match=says) as caught:
        parse(line)
    assert caught.value.says.isprintable()


@pytest.mark.parametrize("sharding", ["hash", "consistent", "range"])
def test_expressions_find_any_key_and_value(sharding: str) -> None:
    """An expression can name every key and value that a command can write."""
    run = Run(settings={"shards": 3, "sharding": sharding})
    for typed, text, _ in TEXTS:
        run.command(f"write {typed} {typed}")
        run.advance(run.now_us + 2_000_000)
        name = in_quotes(text) if typed in ("user:1", "42", "a/b", "O\u2019Brien") else typed
        assert run.evaluate(f"store(B).{name} == {name} and store(B, {name}) == last_write.key") is True
    assert run.evaluate("store(B).user:1") == "user:1"


def test_ranges_sort_accented_letters_with_their_plain_ones() -> None:
    """Émile is filed under e. Digits come before a, and other scripts after z."""
    routing = Routing(3, "range", "e,f")
    assert [routing.shard_of(key) for key in ("42", "dora", "Émile", "emma", "名前")] == [0, 0, 1, 1, 2]


def test_every_accepted_line_has_one_canonical_spelling() -> None:
    """A line prints as one that means the same and prints as itself, with links' signs only in quotes."""
    random = Random(24)
    lines = [random_ordinary_line(random, "ABC") for _ in range(1_500)]
    lines += [
        f"expect store(A).{in_quotes(random_text(random))} == {in_quotes(random_text(random))}"
        for _ in range(200)
    ]
    for line in lines:
        command = parse(line)
        canonical = print_command(command)
        assert parse(canonical) == command, line
        assert print_command(parse(canonical)) == canonical, line
        assert not re.search(r'[;~!"#]', re.sub(QUOTED, "", canonical)), line


def test_text_without_quotes_is_refused_or_survives() -> None:
    """Whatever follows a verb, the line is refused with a sentence or has a canonical spelling."""
    random, accepted = Random(24), 0
    for _ in range(3_000):
        start = random.choice(
            ("write ", "write x ", "cas x 1 ", "read ", "expect store(A).x == ", "set splits ")
        )
        line = start + "".join(random.choices(TEXT_PIECES, k=random.randint(1, 5)))
        try:
            command = parse(line)
        except LanguageError:
            continue
        accepted += 1
        assert parse(print_command(command)) == command, line
    assert accepted > 500
