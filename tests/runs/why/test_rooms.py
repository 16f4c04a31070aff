"""*Why?* and *Without that* in a room."""

import pytest

from server.runs.run.start import CALM
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.requests import EnterRequest, RestartRequest, WithoutRequest
from server.work import finish
from tests.support.playground import Player


def ask(player, sequence=None, at_us=None):
    return finish(
        player.rooms.past.why("visitor", sequence or player.state["summary"]["sequence"], None, at_us)
    )


def without(player, answer):
    finish(
        player.rooms.timelines.without(
            "tab", WithoutRequest(answer["omitted"], answer["until_us"], answer["operation"])
        )
    )
    player.wait(0.25)


def test_without_that_is_a_branch_that_keeps_the_other_commands():
    player = Player()
    player.give("cut A B", "write x 2", "wait 5", "read x from B", "until last_read.ok")
    without(player, ask(player))
    room = player.rooms.table.room_for("tab")
    assert [each.text for each in room.commands()] == ["write x 2", "read x from B"]
    assert (room.branches.present.name, player.run.evaluate("last_read.value")) == ("Without cut A B", "2")
    for number, value in ((1, "1"), (2, "2")):
        finish(player.rooms.timelines.enter("tab", EnterRequest(number)))
        assert room.run.evaluate("last_read.value") == value


def test_a_scripts_cause_is_left_out_in_a_new_run_that_can_be_undone():
    player = Player()
    finish(player.rooms.actions.open_link("tab", "v=1&system=postgresql&do=2s:cut+A+B&end=2s"))
    player.wait(2)
    player.give("write x 2", "wait 1", "kill A", "promote B", "until lost > 0")
    answer = ask(player)
    assert answer["says"].startswith("The script cut the link A–B, and you promoted B.")
    without(player, answer)
    player.wait_until(lambda: player.run.script.is_done)
    assert player.run.evaluate("lost == 0 and last_write.ok")
    finish(player.rooms.timelines.undo("tab"))
    assert player.rooms.table.room_for("tab").run.evaluate("lost") == 1


def test_a_moment_in_the_past_has_its_own_answer():
    player = Player(system="mysql")
    player.give("kill A", "wait 1")
    then = player.state["summary"]["sequence"], player.run.now_us
    player.give("wait 1", "promote B", "wait 1")
    assert ask(player, *then)["mechanism"]["id"] == "manual-failover"
    assert ask(player, *then)["mechanism"]["lesson"] == "lessons/failover"


def test_a_comparison_is_explained_but_not_branched():
    player = Player()
    player.rooms.actions.restart("tab", RestartRequest(scenario=CALM, lanes=[{}, {"replication": "sync"}]))
    player.rooms.presses.give("tab", ["kill C"])
    answer = ask(player, player.rooms.table.room_for("tab").run.event_count - 1)
    assert (answer["causes"], answer["omitted"]) == (["kill C"], [])
    with pytest.raises(CommandRefused, match="Only a run of the playground"):
        finish(player.rooms.timelines.without("tab", WithoutRequest([1], 0)))


def test_what_the_run_lacks_is_refused():
    player = Player()
    with pytest.raises(CommandRefused, match="no event"):
        ask(player, 10**6)
    with pytest.raises(CommandRefused, match="doesn't fit"):
        finish(player.rooms.timelines.without("tab", WithoutRequest([7], 10**6)))
