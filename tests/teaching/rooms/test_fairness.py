"""Test that one visitor can't starve the others: scenario files are limited, and work is done in turns."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Generator
from pathlib import Path

import pytest

from server.hosts.web.stores.store import Store
from server.runs.run.comparison import AnyRun
from server.runs.run.run import Run
from server.runs.run.scenario_reader import WATCHED_MAX, read_scenario
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.fields import load
from server.teaching.lessons.requests import LessonRequest
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import BranchRequest
from server.teaching.rooms.storage import StoreUnusable
from tests.support.rooms import FakeClock, FakeTimer, Harness, MakeHarness
from tests.support.serving import ROOT
from tests.support.small_lesson import SMALL, library

# --- limits on scenario files --------------------------------------------------------------------


def lists_of_lists(levels: int) -> str:
    """Return a short file in which each list refers to the previous one ten times."""
    lists = [f"&a{level} [{', '.join([f'*a{level - 1}'] * 10)}]" for level in range(1, levels)]
    return f"script: [{', '.join(['&a0 [x]', *lists])}]\nsystem: *a{levels - 1}"


@pytest.mark.parametrize(
    "text", [lists_of_lists(4), "title: &a x", "about: *a", "script: [&a heal, *a]", "settings: {<<: *a}"]
)
def test_references_are_refused_before_anything_is_built(text: str) -> None:
    """Scenario files can't use YAML references, because a few hundred bytes could expand to fill memory."""
    with pytest.raises(CommandRefused, match=r"line \d+: a scenario can't use YAML references \(& and \*\)"):
        read_scenario(text, "mine.yaml")


def test_references_in_a_lesson_stand_for_so_many_values_at_most() -> None:
    """Lessons can use YAML references, but only up to 20,000 values in total."""
    assert load("a: &a [x]\nb: *a", "mine.md", 1, "").values["b"] == ["x"]
    with pytest.raises(CommandRefused, match=r"references \(\*\) expand this to more than 20,000 values"):
        load(lists_of_lists(6), "mine.md", 1, "")


LONG = ", ".join(["x"] * 20_000)
LONG_VALUES = {
    "a field": f"{'x' * 1_000}: 1",
    "a system": f"system: [{LONG}]",
    "a seed": f"seed: [{LONG}]",
    "a setting": f"settings: {{flush: [{LONG}]}}",
    "a setting's text": f"settings: {{flush: {'x ' * 20_000}}}",
    "a time": f"script: [{{at: [{LONG}], do: heal}}]",
    "a command": f"script: [[{LONG}]]",
    "a number": f"seed: 1{':59' * 20_000}",
}


@pytest.mark.parametrize("what", LONG_VALUES)
def test_a_long_value_is_not_written_into_the_refusal(what: str) -> None:
    """The error for an overlong value is short and doesn't repeat the value."""
    with pytest.raises(CommandRefused) as refused:
        read_scenario(LONG_VALUES[what], "mine.yaml")
    assert len(str(refused.value)) < 400
    assert "x, " not in str(refused.value)
    assert "'x', 'x'" not in str(refused.value)


def test_a_script_watches_some_dozens_of_conditions_and_no_more() -> None:
    """A script can have at most `WATCHED_MAX` conditions, because each one is checked after every event."""
    lines = [f"- expect ever(acknowledged > {number})" for number in range(WATCHED_MAX + 1)]
    assert len(read_scenario("\n".join(["script:", *lines[1:]]), "mine.yaml").script) == WATCHED_MAX
    with pytest.raises(CommandRefused, match=f"entry {WATCHED_MAX + 1}: .* a script can have {WATCHED_MAX}"):
        read_scenario("\n".join(["script:", *lines]), "mine.yaml")


def test_conditions_that_look_through_many_operations_count_for_more() -> None:
    """Conditions that search through many operations use up a script's limit sooner."""
    many = " or ".join(["ever(count(operations.where(ok)) > 9)"] * 9)
    with pytest.raises(CommandRefused, match=r"entry \d: there are too many conditions"):
        read_scenario("script:\n" + f"- expect {many}\n" * 600, "mine.yaml")


def test_a_condition_with_a_list_inside_a_list_inside_a_list_is_refused() -> None:
    """A condition with three nested loops over operations is refused because it takes too long to check."""
    condition = "any a in operations: any b in operations: any c in operations: a.id == b.id"
    with pytest.raises(CommandRefused, match="takes too long to check"):
        read_scenario(f"script: ['expect {condition}']", "mine.yaml")
    assert read_scenario("script: ['expect all n in nodes: any r in reads: r.node == n']", "x").script


def test_a_step_is_one_line_or_one_event_however_much_is_due_at_once() -> None:
    """A step plays at most one script line, even when a hundred are due at once."""
    script = "{at: 1s, do: [" + ", ".join(["write x 1"] * 100) + "]}"
    play = Run(scenario=read_scenario(f"settings: {{jitter: 0%}}\nscript: [{script}, wait 5s]", "mine.yaml"))
    while play.script_done < 100:
        before = play.script_done, play.event_count
        play.step()
        assert play.script_done - before[0] <= 1
        assert play.event_count - before[1] <= 5


# --- taking turns --------------------------------------------------------------------------------


class SlowTimer(FakeTimer):
    """A fake timer that makes every step take longer than a time slice."""

    def __call__(self) -> float:
        self.now += 0.2
        return self.now


def test_others_get_a_turn_by_time_not_by_the_number_of_events(make_harness: MakeHarness) -> None:
    """When events are slow, other visitors get a turn after each one."""
    harness = make_harness(timer=SlowTimer(), work_seconds_per_tick=2.0)
    harness.open()
    harness.command("burst 1000")
    harness.clock.now += 0.11
    beats = harness.run().state["beats"]
    turns = 0
    for _ in harness.rooms.tick():
        assert harness.run().state["beats"] - beats <= 1
        beats = harness.run().state["beats"]
        turns += 1
    assert turns > 3


def test_a_command_does_not_wait_for_a_run_that_is_too_busy(make_harness: MakeHarness) -> None:
    """A command to an overloaded run is refused instead of queued, and accepted once the run catches up."""
    harness = make_harness(timer=FakeTimer(), work_seconds_per_tick=0.01)
    harness.open()
    harness.command("burst 1000")
    harness.tick(0.11)
    with pytest.raises(CommandRefused, match="too busy for a command right now"):
        harness.command("write x 1")
    assert 40 < harness.run().state["beats"] < 100
    harness.pass_time(5.0)
    harness.command("write x 1")


def look_at(harness: Harness, look_us: int) -> None:
    """Open a link to a moment in a run."""
    harness.take(harness.rooms.actions.begin("tab", Start(), look_us))


def test_a_replay_goes_only_so_far(make_harness: MakeHarness) -> None:
    """Replaying a run up to a linked moment stops at the event limit, and the run can go on from there."""
    harness = make_harness(timer=FakeTimer(), replayed_events_max=500)
    harness.open()
    look_at(harness, 86_300_000_000)
    harness.pass_time(5.0)
    assert harness.run().event_count == 500
    assert "This is the run at 50.0 s." in harness.last()["notice"]
    harness.command("write x 1")


def test_no_replay_goes_on_when_nobody_watches(make_harness: MakeHarness, tmp_path: Path) -> None:
    """A replay stops while its visitor is away and finishes when they return, even after a server restart."""
    harness = make_harness(Store(tmp_path), timer=FakeTimer())
    harness.open()
    look_at(harness, 600_000_000)
    harness.tick()
    harness.rooms.table.disconnect("tab")
    event_count = harness.run().event_count
    assert 0 < event_count < 1_000
    harness.pass_time(5.0)
    assert harness.run().event_count == event_count
    harness.rooms.save()
    harness.rooms.store.close()
    again = make_harness(Store(tmp_path), timer=FakeTimer())
    again.open()
    again.pass_time(20.0)
    assert (again.last()["now_us"], again.last()["playing"]) == (600_000_000, False)


def test_a_branch_is_not_played_for_a_page_that_was_closed(make_harness: MakeHarness) -> None:
    """Closing the page cancels a branch or history that's still being computed."""
    harness = make_harness(timer=FakeTimer())
    harness.open()
    harness.pass_time(100.0)
    for work in (
        harness.rooms.presses.branch("tab", BranchRequest(at_us=90_000_000)),
        harness.rooms.past.history("key"),
    ):
        next(work)
        harness.rooms.table.disconnect("tab")
        with pytest.raises(CommandRefused, match="The connection dropped"):
            next(work)
        harness.open()


def test_a_hall_of_viewers_is_served_in_turns(make_harness: MakeHarness) -> None:
    """When 100 tabs watch a busy run, they get their updates in turns instead of all at once."""
    harness = make_harness()
    tabs = [f"tab {number}" for number in range(100)]
    for tab in tabs:
        harness.open("hall", tab)
    with pytest.raises(CommandRefused, match="100 tabs open"):
        harness.open("hall", "one more")
    harness.command("write x 1", tabs[0])
    assert all(harness.sent[tab][-1].event == "frame" for tab in tabs)
    served: list[str] = []
    for _ in range(2 * len(tabs)):
        harness.sent.clear()
        harness.command("burst 50", tabs[0])
        harness.tick(0.1)
        keyframes = [each for sent in harness.sent.values() for each in sent if each.event == "keyframe"]
        assert len(keyframes) <= 2, "one with the command, one with the tick"
        served += [keyframe.connection for keyframe in keyframes]
    assert sorted(served[: len(tabs)]) == sorted(tabs), "each has had one before any has two"


# --- making space for new visitors ---------------------------------------------------------------


def test_rooms_that_nobody_uses_make_place_on_a_full_server(make_harness: MakeHarness) -> None:
    """A full server closes an idle room to make space for a new visitor, and keeps the active ones open."""
    harness = make_harness(rooms_max=5)
    harness.open("busy", "busy tab")
    harness.command("write x 1", "busy tab")
    for number in range(4):
        harness.open(f"idle {number}", f"idle tab {number}")
    with pytest.raises(CommandRefused, match="all 5 rooms are in use"):
        harness.open("new", "new tab")
    harness.clock.now += 11.0
    harness.open("new", "new tab")
    assert "All" not in harness.last("new tab")
    assert harness.sent["idle tab 0"][-1].event == "room.closed"
    assert "Reload the page to continue" in harness.last("idle tab 0")["says"]
    harness.command("write x 2", "busy tab")
    with pytest.raises(CommandRefused, match="Reload the page"):
        harness.command("write x 1", "idle tab 0")


def test_a_room_that_made_place_comes_back_with_its_run(make_harness: MakeHarness) -> None:
    """A room that was closed to make space gets its run back when its visitor returns."""
    harness = make_harness(rooms_max=1)
    harness.open("slow", "slow tab")
    harness.command("write x 1", "slow tab")
    harness.clock.now += 60.0
    with pytest.raises(CommandRefused, match="in use"):
        harness.open("new", "new tab")
    harness.clock.now += 61.0
    harness.open("new", "new tab")
    harness.rooms.table.disconnect("new tab")
    harness.open("slow", "slow tab")
    assert [text for _, _, text in harness.run("slow").state["commands"]] == ["write x 1"]


# --- the data folder -----------------------------------------------------------------------------


def test_a_full_disk_shows_when_nobody_is_there(harness: Harness, monkeypatch: pytest.MonkeyPatch) -> None:
    """The server checks the store regularly, so it notices a full disk even without any visitors."""

    def full() -> None:
        raise StoreUnusable("No space.", "No space left on device")

    monkeypatch.setattr(harness.rooms.store, "check", full)
    harness.tick()
    assert harness.rooms.leases.fault == "No space left on device"
    monkeypatch.undo()
    harness.pass_time(2.0)
    assert harness.rooms.leases.fault is None


@pytest.mark.slow
def test_two_servers_do_not_share_a_data_folder(tmp_path: Path) -> None:
    """A second server on the same data folder explains what to do and exits with status 2."""
    store = Store(tmp_path)
    arguments = ["-m", "server", "serve", "--port", "0", "--data", str(tmp_path)]
    second = subprocess.run(
        [sys.executable, *arguments], cwd=ROOT, capture_output=True, text=True, timeout=60
    )
    assert second.returncode == 2
    assert second.stderr == (
        f"Another server is already using {tmp_path}. Stop that server, or use --data DIR to give this one "
        "its own folder.\n"
    )
    store.close()
    Store(tmp_path).close()


@pytest.mark.slow
def test_a_late_step_of_a_lesson_is_played_towards_in_slices(tmp_path: Path) -> None:
    """Opening a late step of a lesson plays the earlier part in slices, so that others get their turn."""
    late = "\n## busy: Busy\n```run\ndo: [ load writes 5/s, wait 60s ]\n```\n## late: Later\nIt goes on.\n"
    catalogue = Catalogue(library(tmp_path, f"{SMALL}{late}"))
    start = Start(lesson="small", step="late")
    slowly = catalogue.start_slowly(start)
    pauses = 0
    while True:
        try:
            next(slowly)
        except StopIteration as end:
            run = end.value
            break
        pauses += 1
    at_once = catalogue.start_run(start)
    assert pauses > 500
    assert run.simulation.trace_sha256() == at_once.simulation.trace_sha256()  # type: ignore[attr-defined]
    assert (run.state, run.lesson, run.now_us) == (at_once.state, at_once.lesson, at_once.now_us)


def test_a_lesson_begins_with_the_run_that_was_prepared() -> None:
    """Opening a lesson uses the run that was prepared for it instead of starting another."""
    started: list[str] = []

    class Noted(Catalogue):
        def start_run(self, start: Start) -> AnyRun:
            started.append("at once")
            return super().start_run(start)

        def start_slowly(self, start: Start) -> Generator[None, None, AnyRun]:
            started.append("slowly")
            return (yield from super().start_slowly(start))

    clock = FakeClock()
    rooms = Rooms(Noted(ours().library), Store(None), clock)
    harness = Harness(rooms, clock)
    harness.open()
    started.clear()
    request = LessonRequest(action="open", lesson="my-own-write")
    assert list(rooms.actions.prepare("tab", request)) == []
    harness.take(rooms.actions.lesson("tab", request))
    assert harness.last()["lesson"]["id"] == "my-own-write"
    assert started == ["slowly"]
