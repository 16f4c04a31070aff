"""Tests that sweep everything random runs say, on every preset: keys and values stay as they were typed, and
every sentence is put together properly."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from random import Random
from typing import Any
from unittest.mock import patch

import pytest

from server.observers.narration import describe
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.simulator.cluster import commands, phrases
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import (
    DATA,
    RESERVED,
    assignment,
    conjugated,
    counted,
    entry_label,
    mention,
    outside_data,
)
from server.simulator.systems import SYSTEMS
from server.teaching.lessons.measured import filled
from tests.support import runs, tiers
from tests.support.awkward_texts import KEYS, VALUES
from tests.support.serving import ROOT

PLAIN = ("kq1", "kq2", "vq1", "vq2", "vq3")
"""Two keys and three values that no sentence has by itself."""
FAULTS = (
    "kill {node}", "kill leader", "restart {node}", "restart {node}", "pause {node}", "resume {node}",
    "promote {node}", "rejoin {node}", "partition A | B C", "cut {node} {other}", "heal", "heal",
    "load writes 1/s for 2s", "drop next append {node} -> {other}",
)  # fmt: skip
SENTENCE_FIELDS = ("text", "says", "brief", "staleness", "lost_because", "plain", "precise")


def played(system: str, seed: int, texts: Sequence[str]) -> Run:
    """Play random operations on two keys with three values, between random faults."""
    draw = Random(f"sentences/{system}/{seed}")
    run = Run(scenario=read_scenario(f"{{system: {system}, seed: {seed}, script: [wait 1s]}}", "test.yaml"))
    keys, values = texts[:2], texts[2:]
    for _ in range(30):
        node, other = draw.sample("ABC", 2)
        key, value, client = draw.choice(keys), draw.choice(values), draw.choice("12")
        target = draw.choice([None, None, node])
        operation = draw.choice([
            commands.Write(key, value, client, target), commands.Write(key, value, client, None),
            commands.Read(key, client, node), commands.Read(key, client, None),
            commands.CompareAndSet(key, draw.choice(values), value, client, None),
            commands.Delete(key, client, None),
        ])  # fmt: skip
        fault = draw.choice(FAULTS).format(node=node, other=other)
        with suppress(CommandRefused):
            run.execute(operation) if draw.random() < 0.65 else run.command(fault)
        run.advance(run.now_us + draw.choice([1_000, 200_000, 900_000]))
    return run


def sentences_in(value: Any, field: object = "") -> Iterator[str]:
    """Yield every sentence in a step, a patch or an answer."""
    if isinstance(value, str) and value and field in SENTENCE_FIELDS:
        yield value
    elif isinstance(value, dict):
        for name, each in value.items():
            if name == "patches":
                for _, path, *rest in each:
                    yield from sentences_in(rest, path[-1])
            else:
                yield from sentences_in(each, name)
    elif isinstance(value, list):
        for each in value:
            yield from sentences_in(each, field)


def everything_said(run: Run) -> list[str]:
    """Return a run's narration, captions and verdicts, the evidence, and the story of each write."""
    answers: list[Any] = [run.take_steps(), *map(run.evidence, run.judges.verdicts())]
    answers += [run.why(None, line["operation"]) for line in run.ledger()]
    about_data = [each for each in run.simulation.trace if {"key", "entry", "entries"} & each.facts().keys()]
    say = run.system.wording.say
    return [*sentences_in(answers), *(say(describe(each).precise) for each in about_data)]


def unquoted(sentence: str) -> str:
    return re.sub('["\\\\\u2068\u2069]', "", sentence)


@pytest.mark.slow
@pytest.mark.parametrize("system", SYSTEMS)
@tiers.each_seed(range(3), by_day=1)
def test_keys_and_values_are_told_as_they_were_typed(system: str, seed: int) -> None:
    """A run says the same about any keys and values, however much they look like its own words."""
    draw = Random(f"{system}/{seed}")
    awkward = (*draw.sample(KEYS, 2), *draw.sample(VALUES, 3))
    typed = dict(zip(PLAIN, awkward, strict=True))
    with patch(
        "server.observers.narration.words.CHARACTERS_MAX", 10_000
    ):  # Or a longer value drops a sentence.
        plain, told = (everything_said(played(system, seed, texts)) for texts in (PLAIN, awkward))
    expected = [re.sub("[kv]q[123]", lambda found: typed[found[0]], each) for each in plain]
    assert sum(map(str.__ne__, plain, expected)) > 50
    assert list(map(unquoted, told)) == list(map(unquoted, expected))


@pytest.mark.parametrize("system", SYSTEMS)
def test_every_phrase_that_a_preset_replaces_has_a_reserved_word(system: str) -> None:
    """A preset with a new word has to add it to `RESERVED`, or it could reword a key."""
    words = SYSTEMS[system].words
    assert [old for old in words if RESERVED.isdisjoint(old.lower().split())] == []


@pytest.mark.parametrize("text", [*KEYS, *VALUES])
def test_no_preset_changes_a_key_or_value(text: str) -> None:
    """Each way to put a text into a sentence survives every preset, which still rewords the rest."""
    spellings = (mention(text), assignment(text, text), entry_label("cas", text, text, text))
    for shown in (*spellings, entry_label("delete", text, None, None)):
        for system in SYSTEMS.values():
            say = system.wording.say
            assert (
                say(f"{shown} 5 is on a leader: {shown}.") == f"{shown} 5 is on {say('a leader')}: {shown}."
            )


def test_only_what_could_be_misread_gets_quotes() -> None:
    """Plain words stay bare; right-to-left text is isolated from the sentence around it."""
    assert [mention(each) for each in ("cart", "José", "user:1", "leader", "two words", "end.")] == [
        "cart", "José", "user:1", '"leader"', '"two words"', '"end."',
    ]  # fmt: skip
    assert assignment("x", "leader") == "x=leader"
    assert assignment("a=b", 'c"') == r'"a=b"="c\""'
    assert assignment("שם", "1") == "\u2068שם\u2069=1"
    assert entry_label("cas", "user:1", "b", None) == '"user:1":∅→b'
    assert outside_data('set x=a or "b c" = d', str.upper) == 'SET x=a OR "b c" = D'


NUMBERS = json.loads((ROOT / "tests/support/numbers.json").read_text("utf-8"))


@pytest.mark.parametrize("name", NUMBERS)
def test_numbers_times_and_counts_read_as_in_the_page(name: str) -> None:
    """`tests/page/phrases.test.js` holds the page to the same table: arguments, then the text."""
    for *arguments, text in NUMBERS[name]:
        assert getattr(phrases, name)(*arguments) == text


def test_plurals() -> None:
    """Nouns and verbs follow English, not a single rule."""
    nouns = ("key", "entry", "standby", "breach", "write")
    assert [counted(1200, each) for each in nouns] == [
        "1,200 keys", "1,200 entries", "1,200 standbys", "1,200 breaches", "1,200 writes",
    ]  # fmt: skip
    assert (counted(1, "entry"), counted(0, "entry")) == ("1 entry", "0 entries")
    verbs = ("are", "have", "do", "crash", "miss", "say", "apply")
    assert " ".join(conjugated(1, each) for each in verbs) == "is has does crashes misses says applies"
    assert conjugated(2, "are") == "are"


@pytest.mark.parametrize(
    ("template", "value", "sentence"),
    [
        ("B had {n} {write|writes}.", "2", "B had `2` writes."),
        ("{n} {write is|writes are} `lost`.", "1,200", "`1,200` writes are `lost`."),
        ("{n} {entry|entries} {was|were} dropped.", "1", "`1` entry was dropped."),
        ("{one} of {n} {Eintrag|Einträgen}", "0", "`1` of `0` Einträgen"),
        ("{n} key{|s}, {other} stays.", "1", "`1` key, {other} stays."),
        ("{n} node copies it.", "3", "`3` node copies it."),
        ("Client {n} reads x, and they were there.", "1", "Client `1` reads x, and they were there."),
    ],
)
def test_only_braces_change_in_an_authors_sentence(template: str, value: str, sentence: str) -> None:
    """A choice follows the value before it, and every other word stays."""
    assert filled(template, {"n": value, "one": "1"}) == sentence


def test_a_choice_can_follow_the_number_that_its_sentence_continues() -> None:
    """`measured` goes on from `number`."""
    assert filled("{was|were} lost", {"n": "1"}, after="{n} {write|writes}") == "was lost"


# --- sentences that are put together wrongly -----------------------------------------------------

NOUNS = "write|read|key|vote|time|node|member|broker|follower|standby|replica|transaction|record|request"
FLAWS = {
    "a plural after 1": rf"(?<![\d.,])(?<![Cc]lient )\b1 (more |log |acknowledged )?(({NOUNS})s|entries)\b",
    "a singular after a count": rf"\b(had|has|missing|missed|with|of|about) (?!1 )[\d,]+ ({NOUNS}|entry)\b",
    "a wrong plural": r"[aeiou]ies\b|(entry|primary)s\b|standbies",
    "a sentence in lower case": r"(^|[.?] )(the|an?|client|it|shard|entry|operation|every) ",
    "a wrong article": r"\b[Aa]n [b-df-hj-np-tv-z][a-z]|\ba (?!usual|one)[aeiou]",
    "a doubled word": r"\b([a-z]+) \1\b",
    "a leftover of code": r"None|[{}]|  |\.\.| [.,:]",
    "one node with a plural verb": r"(^|[.:] )[A-I] (are|have|do)\b",
}


def flaws_of(sentence: str) -> list[str]:
    own_words = DATA.sub("X", re.sub(r" \(\w+\.\w+: .*", "", sentence))  # Without an event's raw facts.
    return [f"{flaw}: {sentence}" for flaw, pattern in FLAWS.items() if re.search(pattern, own_words)]


@pytest.mark.parametrize(
    "sentence",
    [
        "Resharding is complete: 81 keies had to move.",
        "B had 2 write.",
        "Client 1 now writes in the background, about 1 times a second.",
        "B doesn't know who is. client 1 has to try another.",
    ],
)
def test_the_sweep_notices_a_flaw(sentence: str) -> None:
    """The patterns find each kind of fault that they're meant for."""
    assert len(flaws_of(sentence)) == 1


@pytest.mark.slow
@pytest.mark.parametrize("system", SYSTEMS)
@tiers.seeds(by_day=3, at_night=9)
def test_every_sentence_is_put_together_properly(seeds: range, system: str) -> None:
    """No sentence of a random run has a wrong plural, article or capital."""
    said = {each for seed in seeds for each in everything_said(played(system, seed, PLAIN))}
    assert len(said) > 33 * len(seeds)
    assert [flaw for each in sorted(said) for flaw in flaws_of(each)] == []


def told(scenario: str) -> list[str]:
    """Return the narration of a scenario."""
    return runs.sentences(runs.played_out(read_scenario(scenario, "test.yaml")))


def test_counts_in_a_resharding_and_a_slow_load() -> None:
    """Many keys are keys, and one write a second is once a second."""
    said = told("""
        settings: { shards: 2 }
        script: [load writes 1/s, load stop, write a 1, write b 1, write c 1, write d 1, write e 1,
                 wait 9s, set shards 3, wait 30s]
    """)
    assert "Client 1 now writes in the background, about once a second." in said
    assert any(re.fullmatch(r"Resharding is complete: \d+ keys had to move.", each) for each in said)
    assert [flaw for each in said for flaw in flaws_of(each)] == []


def test_a_former_source_that_commits_late_is_told_once() -> None:
    """Three findings about one entry make one sentence."""
    said = told("""
        system: mysql
        settings: { rpl_semi_sync_source_enabled: ON }
        script: [partition A | B C, write x 1, wait 1s, kill A, promote B, rejoin C, write x 1 to B,
                 wait until last_write.ok, restart A, wait 1s]
    """)
    assert said[-2:] == [
        "A, a former source, committed x=1 at index 1, but B, the source, doesn't have it.",
        "A commits x=1, so its readers can see it.",
    ]


def test_snapshots_that_arrive_together_share_a_caption() -> None:
    """A standby that wakes up to five snapshots gets one sentence."""
    said = told("""
        system: postgresql
        settings: { nodes: 2, keep-log: 5, patroni: on }
        script: [pause B, load writes 20/s for 5s, wait 70s, resume B, wait 1s]
    """)
    assert sum("takes over a snapshot" in each for each in said) == 1
