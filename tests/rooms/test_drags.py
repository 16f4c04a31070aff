"""Dragging a command of one's own: the tries, and the branch that letting go makes."""

from dataclasses import replace
from random import Random

import pytest

from server.cluster.commands import CommandRefused
from server.rooms.requests import MoveRequest
from server.run.branches import TimedCommand
from server.run.rerun import figure_steps
from server.run.run import Run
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
    tried = finish(player.rooms.moved("visitor", request))
    finish(player.rooms.move("tab", replace(request, until_us=tried["until_us"])))
    player.wait(0.25)
    return tried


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
    finish(player.rooms.moved("visitor", request_for(player, "crash", 2_000_000)))
    assert player.run.event_count == events
    drag(player, request_for(player, "crash", 2_000_000))
    room = player.rooms.room_for("tab")
    assert (len(room.branches.records), room.is_held, player.state["result"]["kind"]) == (2, True, "survived")
    finish(player.rooms.undo("tab"))
    assert player.rooms.room_for("tab").run.evaluate("lost") == 1


def test_a_crash_pushes_the_promotion_that_answers_it():
    player = lost_write(failover="manual")
    player.give("promote B")
    tried = drag(player, request_for(player, "crash", 3_000_000))
    assert tried["says"] == "“promote B” has moved along, so that it still comes afterwards."
    assert player.run.evaluate("leader == B and lost == 0")


def test_a_command_that_no_longer_works_is_left_out_and_named():
    player = Player()
    player.give("write x 2", "wait 1", "kill B", "wait 1", "restart B", "wait 1", "kill B")
    request = replace(request_for(player, "crash", 1), at_us=player.run.commands[-1].at_us)
    assert drag(player, request)["says"] == "“kill B” no longer works in this run, so it's left out."


def test_a_links_crash_moves_in_a_new_run_that_can_be_undone():
    player = Player()
    link = "v=1&set=send-delay:500ms&do=1000:write+x+2;1700:kill+A&end=15000&look=15000"
    finish(player.rooms.open_link("tab", link))
    player.wait(1)
    assert player.run.evaluate("lost") == 1
    drag(player, request_for(player, "crash", 2_000_000))
    assert player.run.evaluate("lost == 0 and leader != A")
    assert player.rooms.room_for("tab").is_held
    finish(player.rooms.undo("tab"))
    assert player.rooms.room_for("tab").run.evaluate("lost") == 1


def test_later_tries_do_not_replay_what_came_before(monkeypatch):
    player = Player()
    player.give("wait 60", "write x 2", "until last_write.ok", "kill A")
    finish(player.rooms.moved("visitor", request_for(player, "crash", 1)))
    seen, watch = [], Run._watch_event
    monkeypatch.setattr(Run, "_watch_event", lambda run, event: seen.append(event.at_us) or watch(run, event))
    finish(player.rooms.moved("visitor", request_for(player, "crash", 2)))
    assert min(seen) >= 60_000_000


def test_what_cannot_be_dragged_is_refused_and_changes_nothing():
    player = lost_write()
    request, room = request_for(player, "crash", 1), player.rooms.room_for("tab")
    for wrong, says in (({"handle": "read"}, "no read of yours"), ({"to_us": 0}, "before the start")):
        with pytest.raises(CommandRefused, match=says):
            finish(player.rooms.move("tab", replace(request, **wrong)))
    assert room.run is player.run


def test_a_run_with_heavy_traffic_says_so():
    player = Player(outstanding="none")
    player.give("write x 2", "until last_write.ok", "read x from B", "load reads 1000/s")
    with pytest.raises(CommandRefused, match="too busy to play again"):
        finish(player.rooms.moved("visitor", request_for(player, "read", 1)))
