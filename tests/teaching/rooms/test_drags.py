"""Dragging a command of one's own: the tries, and the branch that letting go makes."""

from dataclasses import replace
from random import Random

import pytest

from server.runs.run.branches import BRANCHES_MAX, TimedCommand
from server.runs.run.rerun import figure_steps
from server.runs.run.run import Run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.requests import BranchRequest, EnterRequest, MoveRequest
from server.work import finish
from tests.support.playground import Player

STORIES = {
    "crash": ("write x 2", "until last_write.ok", "kill A", "wait 1", "read x from B", "wait 1"),
    "split": ("write x 2", "until last_write.ok", "partition A | B C", "wait 1", "write x 3", "wait 1"),
    "read": ("write x 2", "until last_write.ok", "read x from B", "wait 1", "write x 3", "wait 1"),
}
VERBS = {"crash": "kill", "split": "partition", "read": "read"}


def command_of(player, verb):
    return next(each for each in player.run.commands if each.text.startswith(verb))


def request_for(player, handle, after_us):
    """Return the request that moves a command to some time after the start of the write of x=2."""
    write_us = command_of(player, "write x 2").at_us
    return MoveRequest(handle, command_of(player, VERBS[handle]).at_us, write_us + after_us, write_us - 1)


def drag(player, request):
    """Try a place and let go there, as a page does. Return the try."""
    tried = finish(player.rooms.drags.preview("visitor", request))
    finish(player.rooms.timelines.move("tab", replace(request, until_us=tried["until_us"])))
    player.wait(0.25)
    return tried


@pytest.mark.one_in(3)
@pytest.mark.parametrize("system", ["textbook", "postgresql", "kafka"])
@pytest.mark.parametrize("handle", STORIES)
def test_a_dragged_command_ends_exactly_like_the_same_run_given_from_the_start(system, handle):
    chance = Random(f"{system} {handle}")
    player = Player(system=system, jitter=30) if system == "textbook" else Player(system=system)
    player.give(*STORIES[handle])
    for span_us in (3_000, 3_000_000, 900_000):  # The later drags start from a branch.
        request, dragged = (
            request_for(player, handle, chance.randrange(1, span_us)),
            command_of(player, VERBS[handle]),
        )
        others = [each for each in player.run.commands if each is not dragged]
        commands = sorted([*others, TimedCommand(request.to_us, dragged.text)], key=lambda each: each.at_us)
        tried, plain = drag(player, request), Run(scenario=replace(player.run.scenario, script=()))
        for each in commands:
            plain.advance(each.at_us)
            plain.command(each.text)
        plain.advance(tried["until_us"])
        assert player.run.simulation.trace == plain.simulation.trace
        assert tried["steps"] == [each for each in figure_steps(plain) if each["at_us"] > request.from_us]


def lost_write(**settings):
    player = Player(**settings)
    player.give("write x 2", "until last_write.ok", "kill A")
    return player


def test_letting_go_makes_a_held_branch_that_undo_takes_back():
    player = lost_write()
    player.give("until lost > 0")
    assert player.state["result"]["handle"] == "crash"
    events = player.run.event_count
    finish(player.rooms.drags.preview("visitor", request_for(player, "crash", 2_000_000)))
    assert player.run.event_count == events
    drag(player, request_for(player, "crash", 2_000_000))
    room = player.rooms.table.room_for("tab")
    assert (len(room.branches.records), player.state["result"]["kind"]) == (2, "survived")
    assert room.playback.resumes_on_command
    finish(player.rooms.timelines.undo("tab"))
    assert player.rooms.table.room_for("tab").run.evaluate("lost") == 1


def test_a_crash_pushes_the_promotion_that_answers_it():
    player = lost_write(failover="manual")
    player.give("promote B")
    tried = drag(player, request_for(player, "crash", 3_000_000))
    assert tried["says"] == "“promote B” has moved along, so that it still comes afterwards."
    assert player.run.evaluate("leader == B and lost == 0")


def times(player):
    return {each.text: each.at_us for each in player.run.commands}


def opened(commands, settings="send-delay:500ms,discovery:connections"):
    player = Player()
    finish(player.rooms.actions.open_link("tab", f"v=1&set={settings}&do={commands}&end=18000&look=18000"))
    player.wait(1)
    return player


def test_a_write_keeps_the_settings_that_it_was_made_under():
    player = opened("1000:kill+A;12000:set+replication+quorum;13000:write+x+2")
    before = times(player)
    for to_us in range(13_200_000, 15_500_000, 450_000):
        drag(player, MoveRequest("crash", times(player)["kill A"], to_us, 999_999))
        assert times(player) == before | {"kill A": to_us}
        assert player.run.evaluate("lost") == 0
    finish(player.rooms.timelines.undo("tab"))
    player.wait(0.25)
    assert times(player) == before


@pytest.mark.parametrize(
    ("handle", "lane", "to_us", "moving"),
    [
        ("crash", "A", 500_000, ["kill A"]),
        ("crash", "A", 2_500_000, ["kill A", "promote B"]),
        ("crash", "A", 9_000_000, ["kill A", "promote B", "restart A"]),
        ("crash", "C", 9_000_000, ["kill C", "restart C"]),
        ("split", "A", 9_000_000, ["cut A B", "promote B", "heal"]),
    ],
)
def test_a_fault_only_takes_along_its_own_repairs_that_it_passes(handle, lane, to_us, moving):
    faults = "900:cut+A+B;1000:kill+A;1000:kill+C"
    player = opened(f"{faults};2000:promote+B;3000:restart+A;4000:restart+C;5000:heal", "failover:manual")
    before = times(player)
    at_us = before[moving[0]]
    drag(player, MoveRequest(handle, at_us, to_us, 1, lane=lane))
    assert times(player) == before | dict.fromkeys(moving, to_us)
    drag(player, MoveRequest(handle, to_us, at_us, 1, lane=lane))
    assert list(times(player).items()) == list(before.items())


def test_there_and_back_gives_the_first_run():
    player = Player()
    player.give(
        "write x 2", "until last_write.ok", "kill B", "wait 0.6", "kill A", "wait 1", "restart B", "wait 9"
    )
    first, there = player.run, request_for(player, "crash", 5_000_000)
    assert "restart B" in drag(player, there)["says"]
    finish(
        player.rooms.timelines.move(
            "tab", replace(there, at_us=there.to_us, to_us=there.at_us, until_us=first.now_us)
        )
    )
    assert player.rooms.table.room_for("tab").run.simulation.trace == first.simulation.trace


def test_moving_a_command_again_replaces_its_branch_unless_something_was_done_there():
    player = lost_write()
    room = player.rooms.table.room_for("tab")
    for after_us in (1, 2_000_000, 3):
        drag(player, request_for(player, "crash", after_us))
    assert [each.parent for each in room.branches.records.values()] == [None, 1]
    assert [each.what for each in room.undo.points].count("the drag") == 1
    assert player.store.load("visitor").commands == room.branches.own
    player.give("write y 1")
    drag(player, request_for(player, "crash", 4))
    assert len(room.branches.records) == 3


def test_a_drag_never_pushes_out_a_branch():
    player = lost_write()
    room = player.rooms.table.room_for("tab")
    for _ in range(BRANCHES_MAX - 2):
        finish(player.rooms.presses.branch("tab", BranchRequest(room.run.now_us)))
    for after_us in (1, 2):
        drag(player, request_for(player, "crash", after_us))
    finish(player.rooms.timelines.enter("tab", EnterRequest(1)))
    player.wait(0.25)
    with pytest.raises(CommandRefused, match="30 branches"):
        drag(player, request_for(player, "crash", 3))
    assert room.branches.records.keys() >= {*range(1, BRANCHES_MAX)}

    player = opened("1000:write+x+2;1700:kill+A")
    finish(player.rooms.presses.branch("tab", BranchRequest(9_000_000, "kill C")))
    with pytest.raises(CommandRefused, match="without your branches"):
        drag(player, request_for(player, "crash", 1))


def test_a_command_that_no_longer_works_is_left_out_and_named():
    player = Player()
    player.give("write x 2", "wait 1", "kill B", "wait 1", "restart B", "wait 1", "kill B")
    request = replace(request_for(player, "crash", 1), at_us=player.run.commands[-1].at_us)
    assert drag(player, request)["says"] == "“kill B” no longer works in this run, so it's left out."


def test_a_links_crash_moves_in_a_new_run_that_can_be_undone():
    player = Player()
    link = "v=1&set=send-delay:500ms&do=1000:write+x+2;1700:kill+A&end=15000&look=15000"
    finish(player.rooms.actions.open_link("tab", link))
    player.wait(1)
    assert player.run.evaluate("lost") == 1
    drag(player, request_for(player, "crash", 2_000_000))
    assert player.run.evaluate("lost == 0 and leader != A")
    assert player.rooms.table.room_for("tab").playback.resumes_on_command
    finish(player.rooms.timelines.undo("tab"))
    assert player.rooms.table.room_for("tab").run.evaluate("lost") == 1


def test_later_tries_do_not_replay_what_came_before(monkeypatch):
    player = Player()
    player.give("wait 60", "write x 2", "until last_write.ok", "kill A")
    finish(player.rooms.drags.preview("visitor", request_for(player, "crash", 1)))
    seen, watch = [], Run._watch_event
    monkeypatch.setattr(Run, "_watch_event", lambda run, event: seen.append(event.at_us) or watch(run, event))
    finish(player.rooms.drags.preview("visitor", request_for(player, "crash", 2)))
    assert min(seen) >= 60_000_000


def test_what_cannot_be_dragged_is_refused_and_changes_nothing():
    player = lost_write()
    request, room = request_for(player, "crash", 1), player.rooms.table.room_for("tab")
    for wrong, says in (({"handle": "read"}, "no read of yours"), ({"to_us": 0}, "before the start")):
        with pytest.raises(CommandRefused, match=says):
            finish(player.rooms.timelines.move("tab", replace(request, **wrong)))
    assert room.run is player.run


def test_a_run_with_heavy_traffic_says_so():
    player = Player(outstanding="none")
    player.give("write x 2", "until last_write.ok", "read x from B", "load reads 1000/s")
    with pytest.raises(CommandRefused, match="too busy to play again"):
        finish(player.rooms.drags.preview("visitor", request_for(player, "read", 1)))
