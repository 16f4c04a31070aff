"""Challenges: file format, allowed commands, scoring, pages and the check."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from flask.testing import FlaskClient

from server import paths
from server.hosts.web import app as web
from server.hosts.web.stores.store import Store
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import documents
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.check import challenges as attempts
from server.teaching.lessons.check.challenges import SCHEDULES, check_impossible
from server.teaching.lessons.check.player import Player, play_lesson
from server.teaching.lessons.check.rules import BrokenRule, check_course, check_text
from server.teaching.lessons.library import Library
from server.teaching.lessons.limits import refusal
from server.teaching.lessons.loader import read_lesson
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.registry import Rooms
from tests.support.lesson_rooms import say, shown
from tests.support.real_rooms import real_harness
from tests.support.rooms import FakeClock, Harness
from tests.support.small_lesson import SMALL, folder

pytestmark = pytest.mark.slow

FRONT = """\
---
id: two-writes
rev: 3
title: Two writes
minutes: 2
level: 2
scene: plain
seed: [1, 2]
goal: Store two values.
---

"""
EXPLAIN = """\
```explain
text: Two are more than one.
```
"""
POSSIBLE = f"""{FRONT}## both: Two writes
Store `x` and `y`.

```do
forbid: [kill, set replication]
goal:
  - {{ id: two, text: "Two writes have their OK", now: "acknowledged == 2" }}
solution: [ "write x 1", "write y 1", "wait 3s" ]
hints: [ "Write twice." ]
nudges:
  - {{ id: one, when: "acknowledged == 1", say: "One more.", misfire: [ "write x 1", "wait 5s" ] }}
```
{EXPLAIN}"""
QUIZ = """\
```quiz
id: why
ask: "Why not?"
answer: manual
options:
  - { id: luck, text: "Bad luck", mis: M-REPL-INSTANT, why: "It is none." }
  - { id: manual, text: "Nobody may", why: "You may not." }
```
"""
VARIANT = """\
```run
id: variant
set: { fencing: off }
do: [ "kill A", "promote B", "wait 2s", "expect term > 1" ]
```
"""
IMPOSSIBLE = f"""{FRONT}## both: Another leader
Get another leader. It cannot be done.

```do
impossible: true
forbid: [promote, switchover, set]
goal:
  - {{ id: other, text: "Another node leads", now: "leader != none and leader != A" }}
nudges:
  - {{ id: killed, when: "node(A).state == dead", say: "Nobody follows.", misfire: [ "kill A", "wait 2s" ] }}
```
{QUIZ}
{VARIANT}
```explain
text: Nobody is elected here.
```
"""


def challenge(text: str = POSSIBLE, kind: str = "challenge") -> Lesson:
    return read_lesson(text, "01-two-writes.md", kind)


def library(path: Path, text: str = POSSIBLE) -> Library:
    """Return a library with the small lesson and a challenge with this text."""
    return Library([folder(path, challenges__01_two_writes=text)])


# --- files ---------------------------------------------------------------------------------------


def test_par_is_the_solution_without_waiting() -> None:
    """Par is the number of commands in the solution without waits; an impossible goal has no par."""
    task = challenge().challenge
    assert task is not None
    assert task.par == 2
    impossible = challenge(IMPOSSIBLE).challenge
    assert impossible is not None
    assert impossible.is_impossible
    assert impossible.par is None
    assert read_lesson(SMALL, "01-small.md", "lesson").challenge is None


BROKEN = {
    "two steps": (
        f"{POSSIBLE}\n## more: More\n\nText.\n",
        "a challenge has exactly one step, with a do block",
    ),
    "nothing to do": (
        f"{FRONT}## both: Two writes\nText.\n",
        "a challenge has exactly one step, with a do block",
    ),
    "a prediction": (f"{POSSIBLE}```predict\nask: x\n```\n", "no block called 'predict'"),
    "no solution": (POSSIBLE.replace("solution:", "hints_:"), "list the commands that reach the goal"),
    "impossible, and solved": (
        IMPOSSIBLE.replace("impossible: true", "impossible: true\nsolution: [ write x 1 ]"),
        "an impossible goal can't have a solution",
    ),
    "impossible without a reason": (IMPOSSIBLE.replace(QUIZ, ""), "needs a quiz that asks why"),
    "neither true nor false": (IMPOSSIBLE.replace("impossible: true", "impossible: maybe"), "true or false"),
}


@pytest.mark.parametrize("name", BROKEN)
def test_a_broken_file_is_left_out_and_named(tmp_path: Path, name: str) -> None:
    """A broken challenge file is reported and left out, and the other lessons still load."""
    text, says = BROKEN[name]
    found = library(tmp_path, text)
    assert list(found.lessons) == ["small"]
    assert found.challenges == {}
    assert [each.file for each in found.broken] == ["01-two-writes.md"]
    assert says in found.broken[0].says


def test_only_a_challenge_may_be_impossible() -> None:
    """A lesson can't have an impossible goal, because its learner must be able to continue."""
    text = SMALL.replace("forbid: [kill]\nsolution", "forbid: [kill]\nimpossible: true\nsolution_")
    text = text.replace('solution_: [ "write x 1", "wait 3s" ]\n', "")
    with pytest.raises(CommandRefused, match="only a challenge can have an impossible goal"):
        read_lesson(text, "01-small.md", "lesson")


def test_a_folder_of_one_s_own_may_hold_challenges(tmp_path: Path) -> None:
    """A custom folder can add challenges, but one with an existing id is reported and left out."""
    ours = folder(tmp_path / "ours")
    own = folder(tmp_path / "own", challenges__01_two_writes=POSSIBLE)
    (own / "challenges" / "02-small.md").write_text(POSSIBLE.replace("id: two-writes", "id: small"), "utf-8")
    found = Library([ours, own])
    assert list(found.challenges) == ["two-writes"]
    assert found.find("two-writes").kind == "challenge"
    assert found.find("small").kind == "lesson"
    assert [each.says for each in found.broken] == [
        "02-small.md: 01-small.md already has the id small: choose another name."
    ]
    assert [each.id for each in found.everything()] == ["small", "two-writes"]


# --- which commands ------------------------------------------------------------------------------


def task(**fields: Any) -> Task:
    found = challenge().challenge
    assert found is not None
    return replace(found, **fields)


@pytest.mark.parametrize(
    ("line", "refused"),
    [
        ("kill A", "kill"),
        ("set replication sync", "set replication"),
        ("SET   Replication sync", "set replication"),
        ("set flush 1s", None),
        ("write kill 1", None),
        ("nonsense", None),
    ],
)
def test_what_is_forbidden_may_be_a_beginning(line: str, refused: str | None) -> None:
    """A step can forbid a single setting, regardless of case and spacing in the command."""
    assert refusal(task(), line) == refused


def test_what_is_allowed_may_be_a_beginning() -> None:
    """A step with a list of allowed commands refuses everything else."""
    only = task(allow=("write", "set flush"), forbid=())
    lines = ["write x 1", "set flush 1s on B", "set apply 1s", "kill A", ""]
    assert [refusal(only, line) for line in lines] == [None, None, "set", "kill", ""]


# --- counting ------------------------------------------------------------------------------------


@pytest.fixture
def served(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Library:
    """Serve only the small lesson and one challenge."""
    found = library(tmp_path / "lessons")
    monkeypatch.setattr(ours(), "library", found)
    return found


@pytest.fixture
def harness(served: Library) -> Harness:
    """Open the challenge in a new room."""
    harness = real_harness(Store(None))
    harness.open()
    say(harness, "open", lesson="two-writes")
    return harness


def counted(harness: Harness) -> tuple[int, int | None]:
    """Return the command count and the score."""
    state = shown(harness)["challenge"]
    return state["commands"], state["score"]


def test_accepted_commands_count_and_waiting_is_free(harness: Harness) -> None:
    """Only accepted commands count, and only until the goal is reached."""
    assert shown(harness)["challenge"] == {"commands": 0, "score": None, "par": 2, "shown": False}
    harness.command("write x 1")
    for refused in ("kill A", "set replication sync", "restart A", "nonsense", "wait 1s"):
        with pytest.raises(CommandRefused):
            harness.command(refused)
    harness.pass_time(5)
    assert counted(harness) == (1, None)
    harness.command("pause B")
    harness.command("write y 1")
    harness.pass_time(5)
    assert shown(harness)["goal"]["reached"]
    assert counted(harness) == (3, 3)
    harness.command("write z 1")
    harness.pass_time(1)
    assert counted(harness) == (3, 3)
    assert shown(harness)["done"] == ["both"]
    assert shown(harness)["explains"] == [True]


def test_a_command_for_two_nodes_counts_as_two(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Naming several nodes in one line doesn't beat par. If the line is refused, nothing counts."""
    text = POSSIBLE.replace("forbid: [kill, set replication]", "forbid: [set replication]")
    monkeypatch.setattr(ours(), "library", library(tmp_path / "lessons", text))
    harness = real_harness(Store(None))
    harness.open()
    say(harness, "open", lesson="two-writes")
    harness.command("kill A, B")
    assert counted(harness) == (2, None)
    with pytest.raises(CommandRefused):
        harness.command("kill A, B")
    assert counted(harness) == (2, None)


def test_a_restored_scene_counts_from_zero(harness: Harness) -> None:
    """Restoring the scene resets the command count but keeps the explanation unlocked."""
    harness.command("write x 1")
    harness.command("write y 1")
    harness.pass_time(5)
    say(harness, "restore")
    assert counted(harness) == (0, None)
    assert not shown(harness)["goal"]["reached"]
    assert shown(harness)["explains"] == [True]
    harness.command("write x 1")
    assert counted(harness) == (1, None)


def test_who_is_shown_the_solution_has_no_score(harness: Harness) -> None:
    """Watching the solution gives no score, but solving the challenge afterwards does."""
    say(harness, "show")
    harness.pass_time(5)
    assert shown(harness)["goal"]["reached"]
    assert shown(harness)["challenge"] == {"commands": 0, "score": None, "par": 2, "shown": True}
    say(harness, "restore")
    harness.command("write x 1")
    harness.command("write y 1")
    harness.pass_time(5)
    assert counted(harness) == (2, 2)


def test_exploring_is_not_counted(harness: Harness) -> None:
    """Commands don't count while the learner explores freely."""
    say(harness, "explore")
    harness.command("set replication quorum")
    harness.command("write x 1")
    harness.command("write y 1")
    harness.pass_time(5)
    assert counted(harness) == (0, None)
    assert shown(harness)["done"] == []


@pytest.mark.usefixtures("served")
def test_a_command_that_comes_when_the_goal_is_reached_is_free() -> None:
    """A command given at the exact moment the goal is reached doesn't count."""

    def written() -> LessonPlay:
        play = ours().start_lesson(Start(), "two-writes")
        play.command("write x 1")
        play.command("write y 1")
        return play

    first, second = written(), written()
    first.advance(5_000_000)
    watch = first.session.task
    assert watch is not None
    assert watch.reached_us is not None
    second.advance(watch.reached_us - 1)
    assert second.session.score is None
    second.simulation.now_us = watch.reached_us
    second.command("pause B")
    assert second.session.score == 2


def test_a_room_that_is_brought_back_has_counted_the_same(served: Library, tmp_path: Path) -> None:
    """A room keeps its command count after a server restart."""
    store = Store(tmp_path / "data")
    before = real_harness(store)
    before.open()
    say(before, "open", lesson="two-writes")
    before.command("write x 1")
    before.command("pause B")
    before.pass_time(1)
    before.rooms.save()
    store.close()
    after = real_harness(Store(tmp_path / "data"))
    after.open()
    after.pass_time(1)
    assert counted(after) == (2, None)
    after.command("write y 1")
    after.pass_time(5)
    assert counted(after) == (3, 3)


def test_a_goal_out_of_reach_is_finished_by_its_reason(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """An impossible challenge is done once the learner picks the right reason; it has no solution to show."""
    found = library(tmp_path / "lessons", IMPOSSIBLE)
    monkeypatch.setattr(ours(), "library", found)
    harness = real_harness(Store(None))
    harness.open()
    say(harness, "open", lesson="two-writes")
    with pytest.raises(CommandRefused, match="has no solution to show"):
        say(harness, "show")
    harness.command("kill A")
    say(harness, "answer", question="why", answer="luck")
    assert shown(harness)["done"] == []
    assert shown(harness)["explains"] == [False]
    say(harness, "answer", question="why", answer="manual")
    assert shown(harness)["done"] == ["both"]
    assert shown(harness)["explains"] == [True]
    assert shown(harness)["challenge"] == {"commands": 1, "score": None, "par": None, "shown": False}
    say(harness, "run", run="variant")
    harness.pass_time(5)
    assert shown(harness)["runs"]["variant"] == "done"


def test_lessons_are_not_counted(harness: Harness) -> None:
    """A regular lesson has no command count."""
    say(harness, "open", lesson="small")
    harness.command("write x 1")
    assert shown(harness)["challenge"] is None


# --- pages ---------------------------------------------------------------------------------------


@pytest.fixture
def browser() -> FlaskClient:
    rooms = Rooms(ours(), Store(None), FakeClock())
    app = web.create_app(rooms, ours())
    app.testing = True
    return app.test_client()


def test_the_list_has_par_and_no_solution(browser: FlaskClient) -> None:
    """The challenge list includes par, and a challenge's page leaves out the solution."""
    library = ours().library
    assert documents.broken(library) == []
    rows = {row["id"]: row for row in documents.index(library, "challenge")}
    assert len(rows) >= 8
    assert rows["two-leaders"]["par"] == 1
    assert rows["quorum-keeps"]["par"] is None
    assert rows["quorum-keeps"]["impossible"]
    assert [row["level"] for row in rows.values()] == sorted(row["level"] for row in rows.values())
    for name in rows:
        assert "solution" not in str(documents.document(library, library.challenges[name]))
        assert browser.get(f"/challenges/{name}").status_code == 200
    page = browser.get("/challenges").get_data(as_text=True)
    assert all(row["goal"].split("'")[0] in page for row in rows.values())
    assert browser.get("/challenges/lost-after-ok").status_code == 404
    assert "/challenges" in browser.get("/practice").get_data(as_text=True)


def test_a_page_names_what_was_left_out(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The challenges page reports a broken file and still loads."""
    found = library(tmp_path, BROKEN["two steps"][0])
    monkeypatch.setattr(ours(), "library", found)
    catalogue = Catalogue(found)
    rooms = Rooms(ours(), Store(None), FakeClock())
    page = web.create_app(rooms, catalogue).test_client().get("/challenges").get_data(as_text=True)
    assert "There are no challenges here yet." in page
    assert "01-two-writes.md, line" in page


def test_a_document_says_what_cannot_be_done(tmp_path: Path) -> None:
    """The document of an impossible challenge marks it as impossible and has no par."""
    found = library(tmp_path, IMPOSSIBLE)
    shown = documents.document(found, found.challenges["two-writes"])
    block = next(block for block in shown["steps"][0]["blocks"] if block["kind"] == "do")
    assert block["impossible"]
    assert shown["par"] is None


# --- the check -----------------------------------------------------------------------------------


@pytest.fixture
def few_schedules(monkeypatch: pytest.MonkeyPatch) -> None:
    """Try fewer random faults against an impossible goal."""
    monkeypatch.setattr(attempts, "SCHEDULES", 3)


def findings(path: Path, text: str) -> list[BrokenRule]:
    """Return the check's findings for a challenge with this text, on its first seed."""
    found = library(path, text)
    assert found.broken == []
    lesson = found.challenges["two-writes"]
    count, played = play_lesson(found, replace(lesson, seeds=lesson.seeds[:1]))
    assert count > 0
    return [*check_text(found, lesson), *played, *check_course(found)]


@pytest.mark.usefixtures("few_schedules")
def test_good_challenges_are_green(tmp_path: Path) -> None:
    """The check accepts a valid challenge, whether its goal is possible or impossible."""
    assert findings(tmp_path / "one", POSSIBLE) == []
    assert findings(tmp_path / "two", IMPOSSIBLE) == []


BREACHES = {
    "a command too many": (
        POSSIBLE.replace('"write y 1", "wait', '"write y 1", "pause B", "wait'),
        "reaches the goal without 'pause B': par is too high",
    ),
    "a command that is refused": (
        POSSIBLE.replace('"write y 1", "wait', '"write y 1", "set replication sync", "wait'),
        "the solution uses set replication, which the step refuses",
    ),
    "a goal that waiting reaches": (POSSIBLE.replace("== 2", "< 2"), "is already reached at the start"),
    "nothing to learn": (POSSIBLE.replace(EXPLAIN, ""), "no explain"),
    "possible after all": (
        IMPOSSIBLE.replace("forbid: [promote, switchover, set]", "forbid: [promote, set]"),
        "random faults reach the goal",
    ),
    "no variant": (IMPOSSIBLE.replace(VARIANT, ""), "needs an experiment that reaches the goal"),
    "a variant with every rule": (
        IMPOSSIBLE.replace("set: { fencing: off }", "set: { flush: 10ms }"), "has every safety rule on",
    ),
    "a variant that shows nothing": (
        IMPOSSIBLE.replace('"promote B", "wait 2s", "expect term > 1"', '"wait 2s"'),
        "the goal isn't reached even with the rule off",
    ),
}  # fmt: skip


@pytest.mark.parametrize("name", BREACHES)
@pytest.mark.usefixtures("few_schedules")
def test_the_check_catches_who_breaks_it(tmp_path: Path, name: str) -> None:
    """The check reports each broken rule with a message that explains the problem."""
    text, says = BREACHES[name]
    found = [each.says for each in findings(tmp_path, text)]
    assert any(says in each for each in found), found


def test_a_count_that_is_not_par_is_caught(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The check reports a par that differs from the number of commands the solution takes."""
    monkeypatch.setattr(Task, "par", property(lambda self: 7))
    found = [each.says for each in findings(tmp_path, POSSIBLE)]
    assert any("the solution by hand takes 2 commands, but par is 7" in each for each in found), found


# --- the impossible one --------------------------------------------------------------------------


def test_the_faults_that_cannot_lose_a_write_would_lose_one_without_the_rule(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Random faults reach the impossible goal when the vote check is off. `test_content.py` has it on."""
    ours = Library([paths.folder("lessons")])
    lesson = ours.challenges["quorum-keeps"]
    unsafe = replace(lesson, settings={**lesson.settings, "vote-check": False})
    step, goal = lesson.steps[0], lesson.challenge
    assert goal is not None
    assert SCHEDULES * len(lesson.seeds) >= 36
    monkeypatch.setattr(attempts, "_check_variant", lambda *arguments: None)
    player = Player(ours, unsafe)
    for seed in lesson.seeds:
        if not player.findings:
            check_impossible(player, step, goal, seed)
    assert player.findings
