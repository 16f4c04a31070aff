"""What a link and *Without that* say about their run, and where they start."""

import pytest

from server.runs.run.run import Run
from server.runs.sharing import exchange, links
from server.runs.why import previews
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.requests import PlaybackRequest, WithoutRequest
from server.work import finish
from tests.support.playground import Player

LOSS = "v=1&set=send-delay:3s&do=0:write+x+1;20s:write+x+2;22s:kill+leader&end=50s"
MYSQL = "v=1&system=mysql&end=9s&do=5s"


def opened(link):
    player = Player()
    finish(player.rooms.actions.open_link("tab", link))
    player.rooms.actions.playback("tab", PlaybackRequest("steady"))
    player.wait(0.25)
    return player, player.rooms.table.room_for("tab")


@pytest.mark.parametrize(
    ("link", "says", "from_seconds"),
    [
        (LOSS, "Someone kills A, and x=2 is lost after its OK.", 19),
        (LOSS.replace("22s", "26s"), "Someone kills A, and {leader} takes over with x=2.", 25),
        (
            "v=1&do=0:write+x+1;9s:kill+C;12s:set+replication+sync;15s:write+x+3&end=17s",
            "Someone kills C and sets replication to sync. Then x=3 has to wait.", 8,
        ),
        (
            "v=1&set=send-delay:3s&do=0:write+x+1;9s:write+x+2;10s:read+x+from+B;30s:kill+C&end=31s",
            "Someone kills C, and a read returns x=1, which is out of date.", 8,
        ),
        ("v=1&do=0:write+x+1;9s:write+x+2&end=12s", "Someone writes x=2, and x=2 gets its OK.", 8),
        ("v=1&do=5s:kill+C&end=9s", "Someone kills C, and A stays the leader.", 4),
        (f"{MYSQL}:kill+A", "Someone kills A, and the cluster is left without a source.", 4),
        (f"{MYSQL}:promote+B", "Someone promotes B, and A and B each act as the source.", 4),
        ("v=1&set=shards:3&do=5s:kill+A&end=5.5s", "Someone kills A, and there's no leader in 1 shard.", 4),
    ],
)  # fmt: skip
def test_a_link_says_what_happens_and_starts_just_before(link, says, from_seconds):
    player, room = opened(link)
    assert room.playback.playing
    assert 0 <= player.run.now_us - from_seconds * 10**6 <= 250_000
    player.wait_until(lambda: player.run.script.is_done)
    assert room.preview["says"] == says.format(leader=player.state["leaders"][0])


def test_a_link_skips_idle_time_and_shows_the_same_run():
    player, room = opened(LOSS)
    player.wait_until(lambda: player.run.script.is_done)
    assert 8 < player.wall < 16  # The story is 31 s long, and its wait for an election isn't idle.
    whole = Run(scenario=links.scenario_of(links.read_link(LOSS), ""))
    whole.advance(player.run.now_us)
    assert player.run.simulation.trace == whole.simulation.trace
    assert player.run.evaluate("lost") == 1
    assert room.run.notice is None


def test_a_link_to_a_moment_pauses_there_and_skips_nothing():
    player, room = opened(f"{LOSS}&look=3s")
    assert (room.playback.playing, player.run.now_us, room.preview["idle"]) == (False, 3 * 10**6, [])


def test_a_command_ends_the_preview_in_every_tab():
    player, _ = opened(LOSS)
    [keyframe] = player.rooms.open("visitor", "other")
    assert keyframe.payload["preview"]["title"] == "A shared run"
    assert [each.payload["preview"] for each in player.rooms.presses.give("tab", ["kill B"])] == [None, None]


def test_a_link_without_a_story_starts_at_its_beginning(monkeypatch):
    monkeypatch.setattr(previews, "EVENTS_MAX", 100)
    for link in (
        "v=1&seed=3",
        "v=1&do=0:kill+C&end=0",
        exchange.share(Player().run)[0],
        "v=1&do=5s:restart+A&end=6s",
        LOSS,
    ):
        player, room = opened(link)
        assert (room.preview, room.playback.playing, player.run.now_us <= 250_000) == (None, True, True), link
    with pytest.raises(CommandRefused, match="cut off"):
        opened("v=1&do=5s:kill+A")


@pytest.mark.parametrize(
    ("lines", "says", "first"),
    [
        (
            ["kill C", "wait 2", "set replication sync", "wait 9", "write x 3", "wait 2"],
            "Without killing C, x=3 gets its OK.", "write x 3",
        ),
        (
            ["write x 2", "wait 1", "kill leader", "until lost > 0"],
            "Without killing A, x=2 survives.", "write x 2",
        ),
        (["kill A", "wait 9"], "Without killing A, A stays the leader.", "kill A"),
        (["kill C", "wait 3", "write x 2", "wait 5"], "Without killing C, x=2 reaches C.", "write x 2"),
        (
            ["cut A B", "write x 2", "wait 5", "read x from B", "until last_read.ok"],
            "Without cutting the link A–B, the read returns x=2.", "read x from B",
        ),
    ],
)  # fmt: skip
def test_without_that_says_what_it_removed_and_what_changed(lines, says, first):
    player = Player(**{"send-delay": "3s"})
    player.give("wait 2", *lines)
    began_us = next(each.at_us for each in player.run.commands if each.text == first)
    answer = finish(player.rooms.past.why("visitor", player.state["summary"]["sequence"], None, None))
    request = WithoutRequest(answer["omitted"], answer["until_us"], answer["operation"])
    [keyframe] = finish(player.rooms.timelines.without("tab", request))
    preview = keyframe.payload["preview"]
    assert (preview["says"], preview["from_us"]) == (says, began_us - previews.LEAD_US)
    assert says.startswith(f"{preview['label']}, ")
    [keyframe] = finish(player.rooms.timelines.undo("tab"))
    assert "preview" not in keyframe.payload
