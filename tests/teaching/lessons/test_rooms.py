"""Lessons in rooms: the messages a page sends and receives, and what survives a server restart."""

from __future__ import annotations

from collections.abc import Callable, Generator, Iterator
from dataclasses import replace
from pathlib import Path
from typing import Any

import flask
import pytest
from flask_socketio import SocketIO, SocketIOTestClient

from server import paths
from server.hosts.api.messages import read_request
from server.hosts.web import app as web
from server.hosts.web.stores.store import Store
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS
from server.teaching.lessons.library import Library
from server.teaching.lessons.requests import LessonRequest
from server.teaching.rooms import room
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.requests import PlaybackRequest
from tests.support.lesson_rooms import say, shown
from tests.support.real_rooms import real_harness
from tests.support.rooms import Harness
from tests.support.small_lesson import SMALL, library


@pytest.fixture
def harness(small: Library) -> Harness:
    """Return a harness with one tab in its own room."""
    harness = real_harness(Store(None))
    harness.open()
    return harness


@pytest.fixture
def small(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Library:
    """Return a library that contains only the small lesson."""
    found = library(tmp_path / "lessons")
    monkeypatch.setattr(ours(), "library", found)
    return found


def exhausted(work: Generator[None, None, int]) -> int:
    """Do all of some work and return its result."""
    while True:
        try:
            next(work)
        except StopIteration as end:
            return int(end.value)


def test_a_room_in_no_lesson_says_so(harness: Harness) -> None:
    """Lesson requests are refused with a reason if no lesson is open or the lesson doesn't exist."""
    assert shown(harness) is None
    with pytest.raises(CommandRefused, match="No lesson is open"):
        say(harness, "next")
    with pytest.raises(CommandRefused, match="There's no lesson called gone"):
        say(harness, "open", lesson="gone")
    with pytest.raises(CommandRefused, match="has no step gone"):
        say(harness, "open", lesson="small", step="gone")
    with pytest.raises(CommandRefused, match="needs the field lesson"):
        say(harness, "open")


def test_a_whole_lesson(harness: Harness) -> None:
    """A learner can work through a lesson from its first step to its last."""
    say(harness, "open", lesson="small")
    assert shown(harness)["step"] == "look"
    harness.command("write x 1")
    harness.pass_time(3)
    assert shown(harness)["goal"]["reached"]
    say(harness, "next")
    say(harness, "answer", question="bet", answer="both")
    say(harness, "run", run="bet")
    harness.pass_time(3)
    assert shown(harness)["questions"]["bet"]["result"]["right"] is False
    say(harness, "refute", question="bet", option="both")
    assert shown(harness)["playing"]["kind"] == "refute"
    harness.pass_time(3)
    say(harness, "answer", question="later", answer="after")
    say(harness, "next")
    assert harness.last()["speed"] == 0.5
    say(harness, "run", run="apart")
    harness.pass_time(10)
    say(harness, "answer", question="seen", answer=1)
    assert shown(harness)["done"] == ["look", "bet", "again"]
    with pytest.raises(CommandRefused, match="last step"):
        say(harness, "next")
    say(harness, "leave")
    assert shown(harness) is None


def test_frames_tell_progress_only_when_it_changed(harness: Harness) -> None:
    """Frames leave out the learner's progress when it hasn't changed."""
    say(harness, "open", lesson="small")
    harness.pass_time(1)
    before = len(harness.sent["tab"])
    harness.pass_time(2)
    assert not [each for each in harness.sent["tab"][before:] if "lesson" in each.payload]


def test_opening_where_one_is_restarts_nothing(harness: Harness) -> None:
    """Reopening the current step, as a page reload does, keeps its run; another step starts a new one."""
    say(harness, "open", lesson="small")
    harness.command("write x 1")
    harness.pass_time(1)
    now_us = harness.last()["now_us"]
    say(harness, "open", lesson="small")
    say(harness, "open", lesson="small", step="look")
    assert harness.last()["now_us"] >= now_us
    say(harness, "open", lesson="small", step="again")
    assert harness.last()["now_us"] < now_us


def test_a_scene_waits_while_a_hall_talks(harness: Harness) -> None:
    """A step opened or restored with `still` stays paused at its starting time, even after 20 minutes."""
    for action, place in (("open", {"step": "bet"}), ("open", {}), ("restore", {})):
        say(harness, action, lesson="small", still=True, **place)
        began_us = harness.last()["now_us"]
        harness.pass_time(1_200, tick_seconds=10)
        assert (harness.last()["now_us"], harness.last()["playing"]) == (began_us, False)


def test_time_stops_at_a_result_until_the_learner_acts(harness: Harness) -> None:
    """The run stops at the event that ends an experiment, however far a tick goes, and a command resumes
    it."""
    say(harness, "open", lesson="small", step="bet")
    say(harness, "answer", question="bet", answer="none")
    harness.rooms.actions.playback("tab", PlaybackRequest("speed", 20))
    say(harness, "run", run="bet")
    assert harness.last()["playing"]
    harness.pass_time(5, tick_seconds=0.5)
    assert shown(harness)["runs"]["bet"] == "done"
    ended_us = harness.last()["now_us"]
    assert not harness.last()["playing"]
    assert ended_us < 5_000_000
    harness.command("write y 1")
    harness.pass_time(1)
    assert harness.last()["playing"]
    assert harness.last()["now_us"] > ended_us


def test_the_newest_request_wins_even_if_an_older_one_takes_longer(harness: Harness) -> None:
    """A page that's already left can't replace the run of the page that came after it."""
    rooms = harness.rooms
    older = LessonRequest("open", "small", "bet")
    newer = LessonRequest("open", "small", "again")
    asked = [exhausted(rooms.actions.prepare("tab", request)) for request in (older, newer)]
    harness.take(rooms.actions.lesson("tab", newer, asked[1]))
    with pytest.raises(CommandRefused, match="Another run has started"):
        rooms.actions.lesson("tab", older, asked[0])
    assert shown(harness)["step"] == "again"
    harness.take(rooms.actions.lesson("tab", newer, asked[0]))  # It's there already.
    harness.take(rooms.actions.lesson("tab", older, exhausted(rooms.actions.prepare("tab", older))))
    assert shown(harness)["step"] == "bet"


def test_time_goes_on_until_the_goal_is_reached(harness: Harness) -> None:
    """It stops once a solution that was shown has worked. A visitor's own pause doesn't end with a
    command."""
    say(harness, "open", lesson="small")
    harness.command("write y 1")
    harness.pass_time(3)
    assert shown(harness)["goal"]["reached"]
    assert harness.last()["playing"]
    say(harness, "show")
    harness.pass_time(1)
    assert harness.last()["playing"]
    harness.pass_time(10)
    assert shown(harness)["goal"]["reached"]
    assert not harness.last()["playing"]
    harness.command("write y 1")
    assert harness.last()["playing"]
    harness.rooms.actions.playback("tab", PlaybackRequest("pause"))
    harness.command("write y 1")
    assert not harness.last()["playing"]
    say(harness, "show")
    assert harness.last()["playing"]


def test_a_lesson_outlives_a_run_that_wore_out(harness: Harness, monkeypatch: pytest.MonkeyPatch) -> None:
    """A learner can still answer and run the experiment after the step's run hit the time limit."""
    monkeypatch.setattr(room, "RUN_LIMITS", replace(LIMITS, time_us_max=60_000_000))
    say(harness, "open", lesson="small", step="bet")
    harness.pass_time(600, tick_seconds=0.5)
    assert "reached the limit" in harness.last()["notice"]
    say(harness, "answer", question="bet", answer="none")
    say(harness, "run", run="bet")
    harness.pass_time(3)
    assert shown(harness)["questions"]["bet"]["result"]["right"] is True


def test_a_lesson_comes_back_however_long_its_run_is(small: Library, tmp_path: Path) -> None:
    """After a server restart, a very long run is back where it was, with the learner's
    answers."""
    harness = real_harness(Store(tmp_path / "rooms"))
    harness.rooms.limits = replace(harness.rooms.limits, replayed_events_max=400)
    harness.open()
    say(harness, "open", lesson="small", step="bet")
    say(harness, "answer", question="bet", answer="none")
    harness.pass_time(120)
    harness.rooms.save()
    harness.rooms.store.close()
    second = real_harness(Store(tmp_path / "rooms"))
    second.rooms.limits = replace(second.rooms.limits, replayed_events_max=400)
    second.open()
    assert second.last()["now_us"] == harness.last()["now_us"]
    assert shown(second)["step"] == "bet"
    assert shown(second)["questions"]["bet"]["answer"] == "none"


def test_a_restored_scene_forgets_no_answer(harness: Harness) -> None:
    """Restoring a step keeps the learner's answers and measured results."""
    say(harness, "open", lesson="small", step="bet")
    say(harness, "answer", question="bet", answer="none")
    say(harness, "run", run="bet")
    harness.pass_time(3)
    say(harness, "restore")
    assert shown(harness)["questions"]["bet"]["result"]["right"] is True
    assert shown(harness)["step"] == "bet"


@pytest.fixture
def two(small: Library, tmp_path: Path) -> Path:
    """Add a second lesson, and return the path of the small lesson's file."""
    other = SMALL.replace("id: small", "id: other")
    (tmp_path / "lessons" / "02-other.md").write_text(other, encoding="utf-8")
    small.refresh()
    return tmp_path / "lessons" / "01-small.md"


def test_a_lesson_that_was_left_is_come_back_to(harness: Harness, two: Path) -> None:
    """A learner who returns from another lesson or the playground finds their answers again."""
    bet(harness)
    say(harness, "open", lesson="other")
    assert shown(harness)["questions"]["bet"]["answer"] is None
    say(harness, "open", lesson="small")
    assert shown(harness)["questions"]["bet"]["answer"] == "both"
    say(harness, "leave")
    say(harness, "open", lesson="small", step="bet")
    assert shown(harness)["questions"]["bet"]["result"]["right"] is False


def test_a_lesson_that_was_left_outlives_the_server(small: Library, two: Path) -> None:
    """Answers in a lesson that the learner has left survive a server restart."""
    store = Store(None)
    first = real_harness(store)
    first.open()
    bet(first)
    say(first, "open", lesson="other")
    second = real_harness(store)
    second.open()
    second.pass_time(1)
    say(second, "open", lesson="small")
    assert shown(second)["questions"]["bet"]["answer"] == "both"


def test_a_lesson_whose_file_changed_meanwhile_goes_on(harness: Harness, small: Library, two: Path) -> None:
    """Answers and results are kept if the lesson's file changed while the learner was away."""
    bet(harness)
    say(harness, "open", lesson="other")
    two.write_text(two.read_text(encoding="utf-8").replace("rev: 1", "rev: 2"), encoding="utf-8")
    small.refresh()
    say(harness, "open", lesson="small")
    assert shown(harness)["questions"]["bet"]["result"]["right"] is False


def test_a_lesson_can_be_begun_again(harness: Harness) -> None:
    """Starting a lesson over returns to the first step and clears its progress for good."""
    bet(harness)
    say(harness, "again")
    assert (shown(harness)["step"], shown(harness)["done"]) == ("look", [])
    assert shown(harness)["questions"]["bet"]["answer"] is None
    say(harness, "leave")
    say(harness, "open", lesson="small")
    assert shown(harness)["done"] == []


GOES_ON = """
## more: More of it

```run
id: third
do: [ "kill B", "wait 1s" ]
```
```observe
id: entries
ask: "How many entries has A?"
kind: number
measure: { run: third, probe: "node(A).last_index" }
match: "x == 2"
tolerance: 0
```
"""
"""A step that continues the previous step's run."""


@pytest.fixture
def longer(small: Library, tmp_path: Path) -> None:
    """Insert a step into the small lesson that continues the run of the step `bet`."""
    file = tmp_path / "lessons" / "01-small.md"
    file.write_text(SMALL.replace("\n## again:", f"{GOES_ON}\n## again:"), encoding="utf-8")
    small.refresh()


def bet(harness: Harness) -> None:
    """Answer the question in the step `bet` and run its experiment."""
    say(harness, "open", lesson="small", step="bet")
    say(harness, "answer", question="bet", answer="both")
    say(harness, "run", run="bet")
    harness.pass_time(3)


def entries(harness: Harness) -> str:
    """Run the experiment of the step `more`, and return the measured number of entries on A."""
    if shown(harness)["step"] != "more":
        say(harness, "next")
    say(harness, "run", run="third")
    harness.pass_time(3)
    assert shown(harness)["stopped"] is None
    assert shown(harness)["runs"]["third"] == "done"
    if shown(harness)["questions"]["entries"]["open"]:
        say(harness, "answer", question="entries", answer=2)
    return str(shown(harness)["questions"]["entries"]["result"]["happened"])


@pytest.mark.usefixtures("longer")
def test_a_step_goes_on_from_what_was_taken_back(harness: Harness) -> None:
    """If the learner reset an experiment, the next step replays it before continuing from it."""
    bet(harness)
    say(harness, "refute", question="bet", option="both")
    harness.pass_time(3)
    say(harness, "restore")
    assert entries(harness) == "2"


@pytest.mark.usefixtures("longer")
def test_a_step_goes_on_from_what_was_passed_over(harness: Harness) -> None:
    """A step starts from the right state even if the learner skipped the steps before it."""
    say(harness, "open", lesson="small")
    say(harness, "next")
    say(harness, "next")
    assert shown(harness)["done"] == []
    assert entries(harness) == "2"


@pytest.mark.usefixtures("longer")
def test_a_step_goes_on_with_what_the_learner_did(harness: Harness) -> None:
    """A step that continues the previous run keeps the learner's own writes."""
    bet(harness)
    harness.command("write w 1")
    harness.pass_time(3)
    assert entries(harness) == "3"


@pytest.mark.usefixtures("longer")
def test_an_experiment_is_played_once_more_from_its_beginning(harness: Harness) -> None:
    """Running an experiment again starts from the same state, so the result is the same."""
    bet(harness)
    assert [entries(harness), entries(harness)] == ["2", "2"]


def test_an_experiment_begins_without_what_the_learner_changed(harness: Harness) -> None:
    """An experiment isn't affected by what the learner tried in the step before running it."""
    say(harness, "open", lesson="small", step="bet")
    say(harness, "answer", question="bet", answer="both")
    harness.command("kill A")
    say(harness, "run", run="bet")
    harness.pass_time(3)
    assert shown(harness)["stopped"] is None
    assert shown(harness)["questions"]["bet"]["result"]["right"] is False


def test_show_me_begins_at_the_steps_beginning(harness: Harness) -> None:
    """*Show me* restarts the step, so the learner's earlier changes don't get in its way."""
    say(harness, "open", lesson="small")
    harness.command("cut A B")
    harness.command("cut A C")
    say(harness, "show")
    harness.pass_time(4)
    assert shown(harness)["goal"]["reached"]
    assert shown(harness)["goal"]["shown"]
    say(harness, "restore")
    assert not shown(harness)["goal"]["reached"]
    assert not shown(harness)["goal"]["shown"]


def test_a_room_comes_back_in_the_same_place(small: Library, tmp_path: Path) -> None:
    """After a server restart, a room keeps its step and answers, and its experiment continues."""
    store = Store(tmp_path / "data")
    first = real_harness(store)
    first.open()
    say(first, "open", lesson="small")
    first.command("write x 1")
    first.pass_time(3)
    say(first, "next")
    say(first, "answer", question="later", answer="at-once")
    say(first, "answer", question="bet", answer="none")
    say(first, "run", run="bet")
    first.pass_time(0.1)
    before = shown(first)
    assert before["playing"] is not None
    first.rooms.save()
    store.close()
    second = real_harness(Store(tmp_path / "data"))
    second.open()
    second.pass_time(0.2)
    say(second, "open", lesson="small")
    after = shown(second)
    assert {**after, "playing": None} == {**before, "playing": None}
    second.pass_time(4)
    assert shown(second)["questions"]["bet"]["result"]["right"] is True


def test_a_changed_file_is_told_by_its_revision(harness: Harness, small: Library) -> None:
    """The page receives a new revision when the lesson's file changes."""
    say(harness, "open", lesson="small")
    before = shown(harness)["revision"]
    (small.folders[0] / "01-small.md").write_text(SMALL.replace("A small lesson", "Better"))
    small.refresh()
    harness.pass_time(0.2)
    assert shown(harness)["revision"] != before
    say(harness, "open", lesson="small")
    assert shown(harness)["revision"] == small.lessons["small"].revision


@pytest.mark.parametrize(
    ("payload", "says"),
    [
        ({}, "The field action is missing"),
        ({"action": "cheat"}, "The field action must be"),
        ({"action": "open", "lesson": "../x"}, "takes an id"),
        ({"action": "open", "lesson": 3}, "isn't valid"),
        ({"action": "answer", "question": "bet", "answer": {"a": 1}}, "isn't valid"),
        ({"action": "answer", "question": "bet", "answer": ["a"] * 99}, "isn't valid|at most 20"),
        ({"action": "run", "run": "x" * 99}, "at most 60 characters"),
        ({"action": "open", "colour": "red"}, "has no field colour"),
    ],
)
def test_a_message_that_does_not_fit_is_refused(payload: dict[str, Any], says: str) -> None:
    """An invalid lesson message is refused with an error that explains the problem."""
    with pytest.raises(CommandRefused, match=says):
        read_request("lesson", payload)


# --- over the web ----------------------------------------------------------------------------------


@pytest.fixture
def app(small: Library, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> flask.Flask:
    """Return the application with templates that only print the data they're given."""
    for name in ("home", "play", "lessons", "interview"):
        (tmp_path / "templates").mkdir(exist_ok=True)
        listed = "questions" if name == "interview" else "lessons"
        (tmp_path / f"templates/{name}.html").write_text("{{ " + listed + "|tojson }}{{ broken|tojson }}")
    for name in ("lesson", "interview_question"):
        (tmp_path / f"templates/{name}.html").write_text("{{ lesson.title }} {{ step }}")
    (tmp_path / "templates/missing.html").write_text("{{ says }}")
    ours = paths.folder
    monkeypatch.setattr(
        "server.paths.folder", lambda name: tmp_path / name if name == "templates" else ours(name)
    )
    catalogue = Catalogue(small)
    app = web.create_app(real_harness(Store(None)).rooms, catalogue)
    app.testing = True
    return app


def test_the_pages(app: flask.Flask, small: Library) -> None:
    """The lesson and interview pages are served, and unknown ones return 404."""
    browser = app.test_client()
    assert b"small" in browser.get("/lessons").data
    assert browser.get("/lessons/small").data == b"A small lesson None"
    assert browser.get("/lessons/small?step=bet").data == b"A small lesson bet"
    assert browser.get("/lessons/small?step=<b>").data == b"A small lesson None"
    assert browser.get("/interview").status_code == 200
    for path in ("/lessons/gone", "/interview/small", "/lessons/gone/print"):
        assert browser.get(path).status_code == 404, path


def test_a_file_that_breaks_is_named_on_the_index(app: flask.Flask, small: Library) -> None:
    """The index reports a broken lesson file, and the lesson works again once the file is fixed."""
    browser = app.test_client()
    path = small.folders[0] / "01-small.md"
    path.write_text("nothing")
    assert b"front matter" in browser.get("/lessons").data
    assert browser.get("/lessons/small").status_code == 503
    path.write_text(SMALL)
    assert browser.get("/lessons/small").status_code == 200


def test_reviews_get_todays_quizzes(app: flask.Flask, small: Library) -> None:
    """A quiz comes with its answer, a removed one with its successor, and a broken lesson is named."""
    browser = app.test_client()
    (small.folders[0] / "moved.yaml").write_text("small#earlier: small/bet\n")
    found: Any = browser.get("/quizzes.json").get_json()
    assert {name: quiz["correct"] for name, quiz in found["quizzes"].items()} == {"small#later": "after"}
    assert found["quizzes"]["small#later"]["options"][1]["why"] == "You saw it."
    step = {"title": "A small lesson · Bet", "path": "lessons/small?step=bet"}
    assert (found["successors"], found["unreadable"]) == ({"small#earlier": step}, [])
    (small.folders[0] / "01-small.md").write_text("nothing")
    assert browser.get("/quizzes.json").get_json() == {
        "quizzes": {},
        "successors": {},
        "unreadable": ["small"],
    }


Ask = Callable[..., Any]


@pytest.fixture
def ask(app: flask.Flask) -> Iterator[Ask]:
    """Yield a function that sends a lesson message and returns its acknowledgement."""
    socketio: SocketIO = app.extensions["socketio"]
    browser = app.test_client()
    browser.get("/lessons/small")
    socket: SocketIOTestClient = socketio.test_client(app, flask_test_client=browser)
    yield lambda **payload: socket.emit("lesson", payload, callback=True)
    socket.disconnect()


def test_the_socket_carries_it(ask: Ask) -> None:
    """Lesson messages sent over the socket are acknowledged, or refused with a reason."""
    assert ask(action="open", lesson="small") == {"ok": True}
    refusal = ask(action="answer", question="bet", answer="perhaps")
    assert refusal["ok"] is False
    assert refusal["error"]["says"] == "The answer must be one of none, both."
