"""Lesson files of earlier releases load and play as they did; those of later ones say so."""

from __future__ import annotations

import io
from dataclasses import replace
from pathlib import Path

import pytest

from server.simulator.cluster import CommandRefused, versions
from server.simulator.systems.versions import VERSION
from server.teaching.lessons import results
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.check import command as checking
from server.teaching.lessons.check.advice import check_advice
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.check.rules import check_course, check_text
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.lessons.translation import gaps
from tests.support.serving import ROOT
from tests.support.small_lesson import INTERVIEW, SMALL, folder, lesson, library
from tests.support.web_client import browser_of

RELEASED = ROOT / "tests/released/c73e251/lessons"
LABELLED = SMALL.replace('lag(C)" }', 'lag(C)", means: "Followers that have it." }')
NEWER = "this file was made for a newer version of Follow the Leader"


@pytest.fixture(scope="module")
def released() -> Library:
    """Return our lessons with files of c73e251 on top, as `--lessons` does."""
    return Library([ROOT / "lessons", RELEASED])


def checked(*files: Path) -> tuple[int, str]:
    out = io.StringIO()
    return checking.check(list(files), None, out), out.getvalue()


def with_front(text: str, line: str) -> str:
    return text.replace("---\n", f"---\n{line}\n", 1)


# --- files of c73e251 ----------------------------------------------------------------------------


@pytest.mark.slow
def test_released_files_load_and_have_pages(released: Library) -> None:
    """Every file loads and has a page, and the translation still fits its lesson."""
    assert released.broken == []
    own = [each for each in released.everything() if each.path and each.path.is_relative_to(RELEASED)]
    assert len(own) == 7
    browser = browser_of(released)
    assert [browser.get(f"/embed/{each.id}").status_code for each in own] == [200] * 7
    assert not gaps(released.find("one-writer"), released.overlays["one-writer"]["de"])


@pytest.mark.slow
@pytest.mark.parametrize("name", ["mine", "my-question", "my-challenge", "retry-a-write", "fresh-reads"])
def test_released_files_pass_their_check(released: Library, name: str) -> None:
    """`retry-a-write` counts entries, and `fresh-reads` needs a leader that never steps down."""
    found = released.find(name)
    count, played = play_lesson(released, replace(found, seeds=found.seeds[:1]))
    findings = [*check_text(released, found), *check_advice(found), *played]
    assert count > 0
    assert [str(each) for each in findings if not each.is_warning] == []


def test_an_old_label_comes_after_its_value() -> None:
    """`means` without `{x}` says what the value is, as it used to."""
    question = lesson(LABELLED).questions()[0]
    assert results.detail(question, {"bet": {"run:bet": 2}}) == "Measured: 2. Followers that have it."


def test_an_old_sentence_says_that_it_held(released: Library) -> None:
    """A sentence without `measured` still gets a result to show."""
    found = released.find("my-question")
    step = next(each for each in found.steps if each.sentences)
    item = step.sentences[0]
    play = LessonPlay(start_of(found, step, {}, f"item:{item.id}"), found, step, released)
    play.perform(Act("sentence", item.id, item.script))
    assert play.lesson is not None
    assert play.lesson["items"][item.id]["says"] == "The run confirmed it."


@pytest.mark.parametrize(
    ("text", "has_quorum_check"),
    [
        (SMALL, True),
        (LABELLED, False),
        (with_front(LABELLED, "version: 1"), True),
        (with_front(LABELLED, "settings: { quorum-check: on }"), True),
        (LABELLED.replace('probe: "acknowledged" }', 'probe: "acknowledged", means: "{x} OK." }'), True),
    ],
    ids=["no sign", "old label", "version", "own setting", "old label and new sentence"],
)
def test_only_a_clearly_old_file_gets_the_old_behaviour(
    tmp_path: Path, text: str, has_quorum_check: bool
) -> None:
    """A file that 2c5d221 could read, or that names its version, plays as it does today."""
    found = library(tmp_path, text)
    small = found.find("small")
    play = LessonPlay(start_of(small, small.steps[0], {}), small, small.steps[0], found)
    assert play.state["settings"]["quorum-check"] is has_quorum_check


@pytest.mark.slow
def test_the_check_names_the_settings_that_cure_an_old_file(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, released: Library
) -> None:
    """A challenge can't be told from a newer one, so it gets a hint, and the hint works."""
    monkeypatch.setattr(checking, "Library", lambda folders: released)  # Loading it again takes a while.
    path = tmp_path / "challenges/01-two-leaders.md"
    path.parent.mkdir()
    text = (RELEASED / "challenges" / path.name).read_text(encoding="utf-8").replace("[7, 8, 9]", "[7]")
    path.write_text(text)
    status, printed = checked(path)
    assert status == 1
    assert "add `quorum-check: off` and `empty-entry: when-needed` to `settings`." in printed
    path.write_text(with_front(text, "settings: { quorum-check: off, empty-entry: when-needed }"))
    assert checked(path)[0] == 0
    path.write_text(text.replace("leaders == 2", "leaders == 3"))
    assert "Hint" not in checked(path)[1]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("acknowledged >= 1", "acknowledged >= 1 and store(A).x != null and last_write.latency < 9.000s"),
        ('probe: "acknowledged"', 'probe: "count(writes.where(acked and value != null))"'),
        ("forbid: [kill]", "forbid: [kill]\nwithin: 9.000s"),
    ],
    ids=["condition", "measure", "time"],
)
def test_a_word_with_two_readings_keeps_its_old_one(tmp_path: Path, old: str, new: str) -> None:
    """Typing `null` or `2.000s` now gets a question, but a file that has them loads and plays."""
    found = library(tmp_path, SMALL.replace(old, new, 1))
    assert found.broken == []
    assert play_lesson(found, replace(found.find("small"), seeds=(1,)))[1] == []


def test_a_saved_change_of_a_static_parameter_still_takes_effect(tmp_path: Path) -> None:
    """Typing it is now refused, but a lesson's scene, its task and a later step still make the change."""
    change = "set replica.lag.time.max.ms 2000"
    task = f'solution: [ "{change}", "cut A C", "write x 1", "wait 4s", "heal", "wait 3s" ]'
    text = (
        SMALL[: SMALL.index("forbid: [kill]")]
        + f"allow: [set replica.lag.time.max.ms, cut, write, heal]\n{task}\n```\n"
    )
    text = text.replace("acknowledged >= 1", "count(in_sync) == 2 and not setting(preferred-leader)")
    text += """
## later: Go on
```scene
set: { broker.session.timeout.ms: 3000 }
```
```run
id: later
do: [ "wait 1s", "expect setting(session-timeout) == 3s" ]
```
"""
    path = folder(tmp_path, **{"01_small": text})
    (path / "scenes" / "plain.yaml").write_text(
        "system: kafka\nscript: [set auto.leader.rebalance.enable false]"
    )
    found = Library([path])
    assert found.broken == []
    assert play_lesson(found, replace(found.find("small"), seeds=(1,)))[1] == []


# --- newer rules ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("text", "kind", "says"),
    [
        (LABELLED, "lesson", "bet: write `means` as a sentence, with {x}"),
        (LABELLED.replace("Followers that", "{x}, then {y}"), "lesson", "name that run with `versus`"),
        (INTERVIEW.replace("measured:", "#"), "interview", "one: say what the run"),
    ],
    ids=["label", "no other run", "no result"],
)
def test_a_newer_rule_never_stops_a_file_from_loading(text: str, kind: str, says: str) -> None:
    """The file loads, and the rule is a warning."""
    file = "01-small.md" if kind == "lesson" else "ask.md"
    finding, *_ = check_advice(lesson(with_front(text, "version: 1"), file, kind))
    assert says in finding.says
    assert finding.is_warning


@pytest.mark.slow
def test_a_warning_fails_only_our_own_lessons(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The same file passes in a teacher's folder, and fails in ours."""
    library(tmp_path, LABELLED)
    monkeypatch.setattr(checking, "folders", lambda extra: [tmp_path])
    status, printed = checked(tmp_path / "01-small.md")
    assert status == 0
    assert "0 failures, 3 warnings\n    line 1, warning: this looks like a file for the first" in printed
    monkeypatch.setattr(checking.paths, "folder", lambda name: tmp_path)
    status, printed = checked(tmp_path / "01-small.md")
    assert status == 1
    assert "3 failures" in printed


def test_a_name_that_our_course_dropped_is_only_a_warning(tmp_path: Path) -> None:
    """A lesson may still need a concept, or name a misconception, that c73e251 had."""
    text = SMALL.replace("needs: []", "needs: [epoch, unheard-of]")
    found = library(tmp_path, text.replace("mis: M-REPL-INSTANT", "mis: M-TERM-COUNTS-LEADERS", 1))
    findings = [*check_text(found, found.find("small")), *check_course(found)]
    assert [each.is_warning for each in findings] == [True, True, False]


# --- versions ------------------------------------------------------------------------------------


@pytest.mark.parametrize("place", [None, "run:apart", "show:bet.both"])
def test_every_run_has_the_defaults_of_the_lessons_version(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, place: str | None
) -> None:
    """After a default has changed, each lesson keeps its own, whatever its scene's version is."""
    monkeypatch.setattr(versions, "EARLIER_DEFAULTS", {1: {"textbook": {"retries": 7}}})
    monkeypatch.setattr("server.simulator.systems.versions.VERSION", 2)

    def retries(text: str) -> int:
        found = library(tmp_path, text)
        small = found.find("small")
        step = small.steps[-1]
        return LessonPlay(start_of(small, step, {}, place), small, step, found).state["settings"]["retries"]

    assert retries(SMALL) == 7
    assert retries(with_front(SMALL, "version: 2")) != 7


@pytest.mark.parametrize("name", ["30-mine", "interview/30-mine", "challenges/30-mine"])
def test_a_new_file_names_the_current_version(tmp_path: Path, name: str) -> None:
    """Every template begins with the version."""
    checking.new([Path(name)], tmp_path, io.StringIO())
    assert (tmp_path / f"{name}.md").read_text(encoding="utf-8").startswith(f"---\nversion: {VERSION}\n")


def test_a_newer_file_says_so_first() -> None:
    """Its unknown blocks and fields aren't what's wrong with it."""
    text = with_front(SMALL.replace("```quiz", "```hologram"), f"voice: calm\nversion: {VERSION + 1}")
    with pytest.raises(CommandRefused, match=f"^01-small.md, line 3: {NEWER}"):
        lesson(text)


@pytest.mark.parametrize("newer", ["01-small.md", "de/01-small.yaml"])
def test_translating_leaves_newer_files_alone(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], newer: str
) -> None:
    """Nothing is written if the lesson or its translation is from a newer version."""
    files = [folder(tmp_path) / "01-small.md", tmp_path / "de/01-small.yaml"]
    assert checking.main("translate", files[:1], language="de") == 0
    path = tmp_path / newer
    text = path.read_text(encoding="utf-8").replace("A small lesson", "A changed title")
    line = f"version: {VERSION + 1}"
    path.write_text(with_front(text, line) if path.suffix == ".md" else f"{line}\n{text}", encoding="utf-8")
    before = [each.read_bytes() for each in files]
    assert checking.main("translate", files[:1], language="de") == 2
    assert NEWER in capsys.readouterr().err
    assert [each.read_bytes() for each in files] == before
