"""A learner's room comes back after a stop, a crash, an upgrade or an edit of the lesson."""

from __future__ import annotations

import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from server.hosts.web.stores.store import Store
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.carry_over import carried_over, digests_of
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.requests import LessonRequest, start_of
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import PlaybackRequest
from server.teaching.rooms.resuming import BEGUN_AGAIN, MOVED, UPDATED
from server.work import finish
from tests.support.lesson_rooms import say, shown
from tests.support.rooms import FakeClock, Harness
from tests.support.serving import ROOT
from tests.support.small_lesson import PREDICT, QUIZ, SMALL, library
from tests.support.tiers import cases


def harness_on(catalogue: Catalogue, store: Store, key: str = "key") -> Harness:
    """Open a room and wait until it's shown."""
    clock = FakeClock()
    harness = Harness(Rooms(catalogue, store, clock), clock)
    harness.open(key)
    while not any(each.event == "keyframe" for each in harness.sent.get("tab", ())):
        harness.tick()
    return harness


def killed(harness: Harness) -> Harness:
    """Return a second server that finds the store as it is now. The first one isn't disturbed."""
    store, copy = harness.rooms.store, Store(None)
    assert isinstance(store, Store)
    store.database.connection.backup(copy.database.connection)
    harness.rooms.catalogue.library.refresh()
    return harness_on(harness.rooms.catalogue, copy)


def watch(harness: Harness) -> None:
    """Let whatever is playing finish."""
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest("speed", 20)))
    while shown(harness)["playing"] is not None:
        assert harness.last()["playing"]
        harness.tick(0.37)


def guess(question: Question) -> Any:
    options = [option.id for option in question.options]
    return question.answer or (1 if not options else options[0] if question.choice == "one" else options)


def work_through(harness: Harness, lesson: Lesson) -> Iterator[str]:
    """Do everything in a lesson, yielding each time the page shows something new as done."""

    def answer(questions: list[Question]) -> Iterator[str]:
        for question in questions:
            if shown(harness)["questions"][question.id]["open"]:
                say(harness, "answer", question=question.id, answer=guess(question))
                yield f"answer {question.id}"

    def play(action: str, **fields: str) -> str:
        say(harness, action, **fields)
        watch(harness)
        return f"{action} {fields}"

    for step in lesson.steps:
        say(harness, "open", lesson=lesson.id, step=step.id, still=True)
        yield from answer(step.questions)
        if step.task is not None and step.task.hints:
            say(harness, "hint")
            yield "hint"
        if step.task is not None and step.task.solution:
            yield play("show")
        for run in step.experiments:
            yield play("run", run=run.id)
        yield from answer(step.questions)
        for item in step.sentences:
            yield play("sentence", item=item.id)


UNDER_LOAD = ("sharding", "scaling-reads", "write-heavy", "estimate-loss")
"""Replaying one of these takes seconds, so their server is restarted only after every fifth action."""


# --- the same lesson -----------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    cases(
        [lesson.id for lesson in ours().library.everything()],
        by_day=["lost-after-ok", "retry-a-write", "two-leaders"],
    ),
)
def test_a_page_shows_the_same_after_a_crash_or_a_stop(name: str) -> None:
    """Every answer, hint, result and finished step is there again, without pressing Play."""
    harness = harness_on(ours(), Store(None))
    for number, done in enumerate(work_through(harness, ours().library.find(name))):
        if name in UNDER_LOAD and number % 5:
            continue
        after_crash = killed(harness)
        harness.rooms.save()
        for second in (after_crash, killed(harness)):
            assert shown(second) == shown(harness), done
            assert "notice" not in second.last(), done


@pytest.fixture
def small(tmp_path: Path) -> Library:
    return library(tmp_path)


@pytest.fixture
def harness(small: Library) -> Harness:
    """Return a learner who has done the first two steps of the small lesson, in one run."""
    harness = harness_on(Catalogue(small), Store(None))
    say(harness, "open", lesson="small")
    say(harness, "hint")
    say(harness, "hint")
    harness.command("write x 1")
    harness.pass_time(3)
    say(harness, "next")
    say(harness, "answer", question="bet", answer="both")
    say(harness, "run", run="bet")
    watch(harness)
    say(harness, "answer", question="later", answer="after")
    assert shown(harness)["done"] == ["look", "bet"]
    return harness


def test_a_goal_that_was_just_reached_survives_a_crash(small: Library) -> None:
    """The learner's own solution is stored as soon as the page shows it, although time goes on."""
    harness = harness_on(Catalogue(small), Store(None))
    say(harness, "open", lesson="small")
    harness.command("write x 1")
    while not shown(harness)["goal"]["reached"]:
        harness.tick()
    assert shown(killed(harness)) == shown(harness)


def test_a_run_that_stopped_at_a_result_goes_on_with_the_next_command(harness: Harness) -> None:
    second = killed(harness)
    assert not second.last()["playing"]
    second.command("write w 1")
    assert second.last()["playing"]


# --- an edited lesson ----------------------------------------------------------------------------


def edited(harness: Harness, *changes: tuple[str, str], moved: str = "") -> Harness:
    """Return the room after a restart, before which its author replaced some texts in the lesson."""
    text = SMALL
    for old, new in changes:
        assert old in text
        text = text.replace(old, new)
    folder = harness.rooms.catalogue.library.folders[0]
    (folder / "01-small.md").write_text(text, encoding="utf-8")
    if moved:
        (folder / "moved.yaml").write_text(moved, encoding="utf-8")
    return killed(harness)


def answers(harness: Harness) -> dict[str, Any]:
    return {name: each["answer"] for name, each in shown(harness)["questions"].items() if each["answer"]}


def test_a_rewording_keeps_the_whole_run(harness: Harness) -> None:
    """The learner is told once, and sees the same result in the new words."""
    second = edited(harness, ("It must travel.", "It takes time."), ("rev: 1", "rev: 2"))
    assert second.last()["notice"] == UPDATED.format("lesson")
    assert second.last()["now_us"] == harness.last()["now_us"]
    assert shown(second)["done"] == ["look", "bet"]
    assert shown(second)["questions"]["bet"]["result"]["says"] == "It takes time."
    assert "notice" not in killed(second).last()


def test_a_new_step_that_leaves_the_run_alone_keeps_it(harness: Harness) -> None:
    """The stored commands pass over the new step."""
    second = edited(harness, ("## bet:", "## new: New\nHello.\n\n## bet:"))
    assert second.last()["notice"] == UPDATED.format("lesson")
    assert (shown(second)["step"], second.last()["now_us"]) == ("bet", harness.last()["now_us"])


BOTH = {"bet": "both", "later": "after"}
EDITS = {
    "an option is renamed": ([("id: both", "id: two")], "bet", {"later": "after"}, ["look", "bet"], "done"),
    "a quiz is removed": ([(QUIZ, "")], "bet", {"bet": "both"}, ["look", "bet"], "done"),
    "a hint is removed": ([(', "Write to A."', "")], "bet", BOTH, ["look", "bet"], "done"),
    "a step with a scene is inserted": (
        [("## bet:", "## new: New\nHello.\n\n```scene\nspeed: 2\n```\n\n## bet:")],
        "bet",
        BOTH,
        ["look", "new", "bet"],
        "ready",
    ),
    "the experiment changes": (
        [('"write y 1", ', '"wait 2s", "write y 1", ')],
        "bet",
        BOTH,
        ["look", "bet"],
        "ready",
    ),
    "the first step is renamed": ([("## look:", "## see:")], "bet", BOTH, ["bet"], "done"),
    "the step is renamed": (
        [
            ("## bet:", "## guess:"),
            ("```run\ndo:", "```run\nid: bet\ndo:"),
            ("```predict\n", "```predict\nid: bet\n"),
        ],
        "guess",
        BOTH,
        ["look", "guess"],
        "done",
    ),
}


@pytest.mark.slow
@pytest.mark.parametrize(("changes", "step", "kept", "done", "run"), EDITS.values(), ids=EDITS)
def test_an_edit_keeps_the_step_and_what_still_applies(
    harness: Harness,
    changes: list[tuple[str, str]],
    step: str,
    kept: dict[str, str],
    done: list[str],
    run: str,
) -> None:
    """The step starts again with one sentence, the lesson goes on, and the next restart changes nothing."""
    second = edited(harness, *changes)
    assert second.last()["notice"] == BEGUN_AGAIN.format("lesson")
    page = shown(second)
    assert (page["step"], answers(second), page["done"], page["runs"]["bet"]) == (step, kept, done, run)
    third = killed(second)
    assert (shown(third), third.last().get("notice")) == (page, None)
    say(third, "open", lesson="small", step=third.rooms.catalogue.library.find("small").steps[0].id)
    assert shown(third)["hints_left"] >= 0
    assert answers(third) == kept


def test_a_run_that_plays_differently_is_kept_if_it_still_works(harness: Harness) -> None:
    """Its result is measured again, so the words agree with the diagram."""
    second = edited(harness, ("scene: plain", "scene: plain\nsettings: { nodes: 5 }"), ("2 - lag", "9 - lag"))
    assert second.last()["notice"] == UPDATED.format("lesson")
    assert len(second.last()["state"]["nodes"]) == 5
    assert shown(second)["done"] == ["look", "bet"]
    assert shown(second)["questions"]["bet"]["result"]["happened"] == "Both of them"


def test_a_scene_that_now_begins_after_the_learners_commands(harness: Harness) -> None:
    second = edited(
        harness, ("Write something.\n", "Write something.\n\n```scene\nuse: plain\nat: 30s\n```\n")
    )
    assert (shown(second)["step"], answers(second)) == ("bet", BOTH)
    assert second.last()["notice"] == BEGUN_AGAIN.format("lesson")


def test_a_value_that_is_measured_differently_is_not_shown(harness: Harness) -> None:
    """This holds for a result from an earlier run too, which no replay measures again."""
    say(harness, "next")
    second = edited(harness, ("2 - lag(B) - lag(C)", "lag(B) + lag(C)"))
    assert answers(second) == BOTH
    assert (shown(second)["questions"]["bet"]["result"], shown(second)["runs"]["bet"]) == (None, "ready")


@pytest.mark.parametrize("is_listed", [True, False], ids=["now", "0.3.0"])
def test_a_finished_step_stays_finished_when_its_run_changes(
    harness: Harness, small: Library, is_listed: bool
) -> None:
    """A step that was only begun doesn't become finished."""
    stored = harness.rooms.table.by_connection["tab"].start.kept["small"].copy()
    assert stored["finished"] == ["look", "bet"]
    begun = {name: value for name, value in stored.items() if name not in ("finished", "runs")}
    if not is_listed:
        del stored["finished"]
    edited(harness, ('"write y 1", ', '"wait 2s", "write y 1", '))
    record = carried_over(small, small.find("small"), stored)
    assert (record.finished, record.runs) == (["look", "bet"], [])
    assert carried_over(small, small.find("small"), begun).finished == ["look"]


def test_an_answer_that_was_played_stays_finished_when_it_gains_a_sentence() -> None:
    """The digests of an older record tell which sentences there were."""
    question = ours().library.find("pros-and-cons")
    step = next(each for each in question.steps if each.sentences)
    digests, (*played, added) = digests_of(ours().library.scenes, question), step.sentences
    stored = {"items": {each.id: True for each in played}, "values": {}, "digests": digests}
    assert carried_over(ours().library, question, stored).finished == []
    del digests[added.act.stage]
    assert carried_over(ours().library, question, stored).finished == [step.id]


def test_a_goal_counts_for_the_successor_of_its_step(harness: Harness) -> None:
    second = edited(harness, ("## look:", "## see:"), moved="small/look: small/see")
    assert shown(second)["done"] == ["see", "bet"]
    say(second, "open", lesson="small", step="look")
    assert shown(second)["step"] == "see"


def test_a_step_that_moved_to_another_lesson_is_followed(harness: Harness, small: Library) -> None:
    """The answers in the first lesson are there when the learner returns to it."""
    (small.folders[0] / "02-other.md").write_text(SMALL.replace("id: small", "id: other"), encoding="utf-8")
    changes = [("## bet:", "## quiz:"), (PREDICT, "")]
    second = edited(harness, *changes, moved="small/bet: other/bet")
    assert (shown(second)["id"], shown(second)["step"]) == ("other", "bet")
    assert second.last()["notice"] == MOVED.format("lesson")
    say(second, "open", lesson="small")
    assert answers(second) == {"later": "after"}


def test_a_lesson_that_is_broken_for_a_while_loses_nothing(harness: Harness, small: Library) -> None:
    """That's true even if the learner uses the playground in the meantime."""
    second = edited(harness, ("id: small", "id: [small"))
    assert shown(second) is None
    second.command("write x 1")
    third = edited(second)
    say(third, "open", lesson="small", step="bet")
    assert (answers(third), shown(third)["done"]) == (BOTH, ["look", "bet"])


# --- a return -------------------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.parametrize("name", cases(list(ours().library.lessons), by_day=["one-writer"]))
@pytest.mark.parametrize("is_shared", [False, True], ids=["alone", "in a class"])
def test_a_finished_step_opens_where_it_ended(name: str, is_shared: bool) -> None:
    """It stands still there, also after a restart, and the learner's results are as they were."""
    harness, lesson = harness_on(ours(), Store(None)), ours().library.find(name)
    if is_shared:
        finish(harness.rooms.shared.join("classmate", start_of(lesson, lesson.steps[0], {})))
    ends = {
        shown(harness)["step"]: harness.last()["now_us"]
        for done in work_through(harness, lesson)
        if done.startswith("run")
    }
    before = shown(harness)
    for step in reversed(lesson.steps[:-1]):
        finish(harness.rooms.actions.prepare("tab", LessonRequest("open", name, step.id)))
        say(harness, "open", lesson=name, step=step.id)
        page, act = shown(harness), lesson.plan[step.id].ending(before["items"])
        if act is None or step.id not in before["done"]:
            continue
        assert (page["has_played"], page["stopped"], harness.last()["playing"]) == (True, None, False), (
            step.id
        )
        assert page["goal"] is None or page["goal"]["reached"], step.id
        if act.kind == "run" and lesson.plan[step.id].scene.is_still and step.task is None:
            assert harness.last()["now_us"] == ends[step.id], step.id
        assert page["items"] == before["items"]
        assert shown(killed(harness)) == page, step.id
        say(harness, "restore")
        assert not shown(harness)["has_played"], step.id


@pytest.mark.parametrize(
    ("change", "is_shown"),
    [
        (('"write y 1", ', '"wait 2s", "write y 1", '), True),
        (("```predict\n", "```predict\nid: new\n"), False),
    ],
    ids=["a new run is measured again", "a new prediction isn't given away"],
)
def test_a_finished_step_after_an_edit(tmp_path: Path, change: tuple[str, str], is_shown: bool) -> None:
    small = library(tmp_path)
    harness = harness_on(Catalogue(small), Store(None))
    list(work_through(harness, small.find("small")))
    second = edited(harness, change)
    say(second, "open", lesson="small", step="bet")
    page = shown(second)
    assert ("bet" in page["done"], page["has_played"]) == (True, is_shown)
    assert (page["questions"]["bet" if is_shown else "new"]["result"] is not None) == is_shown


# --- an upgrade ----------------------------------------------------------------------------------

UPGRADED = {
    "two-leaders": ("two", {}),
    "one-writer": ("bet", {"bet": "stored"}),
    "the-log": ("pause", {"pause": "each"}),
    "what-ok-promises": ("race", {"race": "second"}),
    "lag": ("bet", {"instant": "new", "bet": "level"}),
    "my-own-write": ("sticky", {"back": "forward"}),
    "dead-or-quiet": ("one-way", {"freeze": "nothing", "one-way": "both"}),
    "failover": ("right", {}),
    "elections": ("limit", {"four": "nobody"}),
    "lost-after-ok": ("bet", {"bet": "none"}),
    "split-brain": ("promote", {}),
    "old-leader-returns": ("bet", {"bet": "replaced"}),
    "partitions": ("async", {"split": "both"}),
    "fresh-reads": ("index", {}),
    "sync-or-async": ("bet", {"bet": "trip"}),
    "exactly-one": ("one", {}),
}
"""Today's step for each room of c73e251, and the answers whose question and option still exist."""


@pytest.mark.slow
def test_the_rooms_of_the_first_release_come_back(tmp_path: Path) -> None:
    """Each has one sentence. A finished experiment stays finished only if today's lesson measured it."""
    store = Store(shutil.copytree(ROOT / "tests/released/c73e251/data", tmp_path / "data"))
    rows = store.database.connection.execute("SELECT key, start FROM room").fetchall()
    harnesses = [harness_on(ours(), store, key) for key, start in rows if json.loads(start)["lesson"]]
    pages = {shown(harness)["id"]: shown(harness) for harness in harnesses}
    assert {
        shown(harness)["id"]: (shown(harness)["step"], answers(harness)) for harness in harnesses
    } == UPGRADED
    assert all("since you were here" in harness.last()["notice"] for harness in harnesses)
    assert (pages["sync-or-async"]["done"], pages["exactly-one"]["done"]) == (["say", "bet"], ["one"])
    assert pages["my-own-write"]["questions"]["back"]["result"] is None
    store.close()
