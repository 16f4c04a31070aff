"""Tests of command completion and the help texts."""

from __future__ import annotations

import os
import subprocess
import sys
from dataclasses import fields

import pytest

from server.observers import language
from server.observers.language import Expect, LanguageError, WaitUntil, complete, grammar, help_text, parse
from server.observers.language.grammar import ROWS, ExpectRefusal
from server.observers.language.vocabulary import FACTS
from server.simulator.cluster.settings import SETTINGS
from tests.support.serving import ROOT

# --- completion ----------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "first", "hint"),
    [
        ("", ("write", "read"), "Type a command"),
        ("k", ("kill",), "kill <node>"),
        ("kill ", ("A", "B", "C", "leader"), "kill <node>"),
        ("kill l", ("leader",), "kill <node>"),
        ("write x 1 ", ("by", "to"), "write <key> <value>"),
        ("write x 1 by 2 ", ("to",), "write <key> <value>"),
        ("set rep", ("replication",), "set <setting> <value>"),
        ("set replication ", ("async", "semi-sync", "quorum", "sync"), "set <setting>"),
        ("set replication se", ("semi-sync",), "set <setting>"),
        ("set flush 20ms ", ("on",), "set <setting>"),
        ("cut A->", ("A", "B", "C"), "cut <end>"),
        ("partition A ", ("A", "B", "C", "leader"), "partition"),
        ("load ", ("writes", "reads", "stop"), "load writes <rate>"),
        ("drop ", ("next", "message"), "drop next"),
        ("wait ", ("until", "300ms"), "wait <time>"),
        ("heal ", ("A", "B", "C"), "heal ["),
        ("expect los", ("lost",), "expect <expression>"),
        ("expect node(", ("A", "B", "C", "leader"), "expect"),
        ("expect node(B).ro", ("role",), "expect"),
        ("expect node(B).role == ", ("leader", "follower", "candidate"), "expect"),
        ("expect op(1).outcome == un", ("unknown",), "expect"),
        ("expect writes.", ("where",), "expect"),
        ("expect count(writes.where(ack", ("acked", "acknowledged"), "expect"),
        ("expect any n in f", ("followers", "freshest"), "expect"),
        ("wait until lost ", ("==", "!="), "wait until"),
        ("wait until lost == 1 w", ("within",), "wait until"),
        ("nonsense ", (), "There is no command 'nonsense'"),
        ("kill Q ", (), "'Q' isn't a node"),
        ("kill A # why", (), "comment"),
        ("kill leedr", ("leader",), "Did you mean leader?"),
        ("set replication asinc", ("async",), "Did you mean async?"),
        ("write x 1 bye", ("by",), "Did you mean by?"),
        ("load writes 2/s ", ("on", "hot", "zipf", "for", "by"), "[on <key>]"),
    ],
)
def test_completion_offers_what_fits_next(text: str, first: tuple[str, ...], hint: str) -> None:
    """Completion suggests the words that can come next, the most likely first, and shows a hint."""
    offered = complete(text, nodes="ABC", clients=("1", "2"))
    assert offered.words[: len(first)] == first
    assert bool(first) == bool(offered.words)
    assert hint in offered.hint


def test_completion_never_offers_what_the_parser_refuses() -> None:
    """Outside expressions, the parser accepts every word that completion suggests."""
    for row in ROWS:
        for text in row.examples:
            words = text.split()
            for count in range(len(words)):
                stem = " ".join([*words[:count], ""])
                offered = complete(stem).words
                is_free = row.make in (Expect, ExpectRefusal, WaitUntil)  # Only scripts have these.
                assert count == 0 or offered or is_free or "<number>" in row.form, stem
                for word in offered:
                    check_leads_on(stem, word)


def check_leads_on(stem: str, word: str) -> None:
    """Check that the parser accepts `word` after `stem`, even if the line is still incomplete."""
    if stem.startswith(("expect ", "wait until ")):
        return  # Expressions are checked by type, and a word may be the start of a longer one.
    problem: LanguageError | None = None
    try:
        parse(stem + word)
    except LanguageError as error:
        problem = error
    if problem is not None and problem.word is not None:
        # Completion may suggest the same node for both ends of a link; the parser explains the mistake.
        assert "link to itself" in problem.says or "named twice" in problem.says, (stem, word)


def test_set_offers_only_settings_that_can_change() -> None:
    """Completion leaves out settings that can't change during a run, and `on` where it isn't allowed."""
    assert "nodes" not in complete("set ").words
    assert complete("set failover manual ").words == ()


# --- help ----------------------------------------------------------------------------------------


def test_help_shows_every_command_setting_and_fact() -> None:
    """Help covers every command, setting and fact, and suggests a correction for a misspelt topic."""
    overview = help_text()
    for row in ROWS:
        assert row.form in overview
        assert row.says in overview
    for name in SETTINGS:
        assert name in help_text("settings")
        assert SETTINGS[name].says in help_text(name)
    for name, row in FACTS.items():
        assert row.says in help_text("facts")
        assert row.says in help_text(name)
    assert "kill leader" in help_text("kill")
    assert help_text("crash") == help_text("kill")
    with pytest.raises(LanguageError, match=r"Did you mean kill\?"):
        help_text("kil")


def test_help_on_the_command_line(capsys: pytest.CaptureFixture[str]) -> None:
    """The help command exits with code 0 for a known topic and 2 for an unknown one."""
    assert language.main("kill") == 0
    assert "kill <node>" in capsys.readouterr().out
    assert language.main("nothing-like-this") == 2
    assert "There is no help" in capsys.readouterr().err


@pytest.mark.skipif(os.name != "posix", reason="Broken pipes behave differently on other systems.")
def test_help_may_be_cut_short() -> None:
    """`help | head` exits without an error message when `head` closes the pipe."""
    reader, writer = os.pipe()
    os.close(reader)
    command = [sys.executable, "-m", "server", "help"]
    ended = subprocess.run(command, cwd=ROOT, stdout=writer, stderr=subprocess.PIPE, check=False)
    os.close(writer)
    assert (ended.returncode, ended.stderr) == (141, b"")


def test_grammar_rows_are_plain_data() -> None:
    """Each exported grammar row has exactly the fields `form`, `examples`, `says` and `group`."""
    rows = grammar()
    assert len(rows) == len(ROWS)
    for row in rows:
        assert set(row) == {"form", "examples", "says", "group"}
        assert row["form"].split()[0] == row["examples"][0].split()[0]
        assert row["says"].endswith(".")


def test_rows_fill_every_field_of_their_command() -> None:
    """The grammar can set every field of every command."""
    for row in ROWS:
        places = [part for part in row.parts if not isinstance(part, str)]
        filled = {name for place in (*places, *(tail.place for tail in row.tails)) for name in place.fields}
        assert filled | set(row.fixed) == {item.name for item in fields(row.make)}
