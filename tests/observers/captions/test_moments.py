"""Key moments: their captions, when each begins and ends, and how slowly time passes meanwhile."""

from __future__ import annotations

import itertools

import pytest

from server.observers.captions.cues import Cue, cue_at, pace, reading_ms
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.teaching.rooms.requests import PlaybackRequest
from tests.support.rooms import Harness, MakeHarness

SECOND = 1_000_000


def cues(script: str, settings: str = "nodes: 3", until_s: float = 8) -> list[Cue]:
    """Play a script and return the cues as a page shows them, one after the other."""
    run = Run(scenario=read_scenario(f"{{settings: {{{settings}}}, script: [{script}]}}", "test"))
    shown: list[Cue] = []
    while run.now_us < until_s * SECOND:
        run.step()
        at_us, next_us = run.now_us, run.next_at_us() or 0
        while at_us < next_us and (cue := cue_at(run.moment, at_us)) is not None:
            if not shown or (shown[-1]["sequence"], shown[-1]["text"]) != (cue["sequence"], cue["text"]):
                shown.append(cue)
            at_us = cue["until_us"]
    return shown


def captions(script: str, settings: str = "nodes: 3", until_s: float = 8) -> list[str]:
    return [cue["text"] for cue in cues(script, settings, until_s)]


# --- what is told --------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("settings", "says"),
    [
        ("replication: async", "A says OK without waiting for B and C."),
        ("replication: quorum", "A says OK, because a majority has x=1."),
        ("replication: sync", "Every follower has x=1, so A says OK."),
    ],
)
def test_a_writes_way_names_the_rule_behind_its_ok(settings: str, says: str) -> None:
    """A write is followed from the client's request to the answer, with the reason for the OK."""
    told = captions("write x 1", settings)
    assert told[:2] == ["Client 1 asks A to write x=1.", "A starts saving x=1 in its log."]
    assert says in told
    assert told[-1].startswith(("Client 1 gets its OK after", "Client 1 got its OK before"))
    assert ("A sends x=1 to B and C." in told) == ("async" not in settings)


def test_followers_that_get_a_write_together_are_named_together() -> None:
    assert "B and C receive x=1 and save it." in captions("write x 1", "replication: sync, jitter: 0")


def test_nodes_that_die_together_are_named_together() -> None:
    assert captions("wait 1s, kill B, kill C")[0] == "B and C lose power."


@pytest.mark.parametrize(
    ("script", "says"),
    [("kill E", "E loses power."), ("pause E", "E freezes."), ("kill E, kill A", "A and E lose power.")],
)
def test_a_node_without_a_replica_can_fall_silent(script: str, says: str) -> None:
    assert captions(f"wait 1s, {script}", "nodes: 5, replication-factor: 3")[0].startswith(says)


def test_writes_that_are_dropped_in_two_steps_are_told_once() -> None:
    script = "cut A C, write x 1, write x 2, wait 2s, kill A, wait 1s, promote C"
    told = [text for text in captions(script, "failover: manual, jitter: 0") if "drops" in text]
    assert told == ["B drops x=1 and x=2: the new leader doesn't have them."]


def test_a_vote_that_comes_after_the_election_is_not_told() -> None:
    """A frozen leader wakes up to an old request for its vote. The news is that it has been replaced."""
    told = captions("pause A, wait until leaders == 2, wait 1s, resume A", until_s=12)
    assert told[-1] == "A wakes up, hears about the new leader and steps down."


def test_a_last_heartbeat_makes_the_wait_longer() -> None:
    told = cues("wait 2100ms, kill A", "jitter: 0, election-timeout-min: 3s, election-timeout-max: 3100ms")
    _, wait, asking, *_ = told
    assert wait["text"] == "No more heartbeats come from A, so the timers run down."
    assert wait["until_us"] == asking["from_us"]


def test_a_cut_names_the_acknowledged_writes_that_it_stops() -> None:
    script = "wait 1s, write x 1, wait until last_write.ok, cut A B"
    assert "x=1 doesn't reach B." in captions(script, "replication: async, latency: 1s")


def test_in_real_time_a_hopeless_candidate_is_told_once() -> None:
    """Otherwise, its captions would stop the clock every second or two."""
    assert sum("could win" in text for text in captions("kill A, kill B", "system: raft")) == 1


def test_an_early_ok_names_who_lacks_the_write() -> None:
    """The caption is still read when the write arrives there, so it speaks of what was first."""
    told = captions("cut A B, cut A C, write x 1", "replication: async")
    assert "Client 1 got its OK before B and C had x=1." in told


def test_an_ok_that_waits_names_who_is_missing() -> None:
    """If a dead follower holds up the OK, the caption says so."""
    told = captions("kill B, wait 1s, write x 1", "replication: sync")
    assert "B can't answer, so the OK has to wait." in told


def test_a_split_brain_is_told_from_the_split_to_the_repair() -> None:
    """The split, the stuck write, the repair and the old leader's end each get a caption, in that order."""
    script = "wait 1s, partition A | B C, wait 1s, promote B, wait 1s, write x 1, wait 2500ms, heal"
    told = captions(script, "replication: quorum, failover: manual, jitter: 0")
    story = [
        "The network splits. No message gets across.",
        "B and C can't answer, so the OK has to wait.",
        "The network is repaired.",
        "A hears from the new leader, steps down and drops x=1.",
    ]
    assert [text for text in told if text in story] == story


def test_a_freeze_has_a_caption_at_both_ends() -> None:
    """Waking up is told as well as freezing."""
    assert captions("pause C, wait 1s, resume C", until_s=2) == [
        "C freezes. To the others, it looks dead.",
        "C wakes up and reads the messages it missed.",
    ]


def test_the_wait_after_each_retry_passes_quickly() -> None:
    """A client that keeps asking a dead node waits in quiet time, and not only on its first try."""
    settings = "failover: manual, discovery: names, retries: 1, operation-timeout: 5s"
    shown = cues("kill A, wait 1s, write x 1", settings, 10)
    assert [cue["rate"] > 1 for cue in shown if "nobody answers" in cue["text"]] == [True, True]


def test_the_votes_of_a_contested_election_can_be_counted() -> None:
    """Two candidates split the votes of five nodes; each refusal has its reason and each tally its rule."""
    told = captions("kill leader", "nodes: 5", 12)
    assert told[0] == "A loses power."
    assert "D and E ask for votes at the same time." in told
    assert "D doesn't vote for E: it has already voted in this election." in told
    assert "E has counted 2 votes and D has 1. A winner needs 3." in told
    assert told[-1] == "E has 3 of 5 votes, a majority. It's the new leader."


def test_a_lost_write_is_told_when_its_loss_is_certain() -> None:
    """The write got its OK; the new leader doesn't have it; the old leader drops it when it's back."""
    told = captions("cut A B, cut A C, write x 1, wait 1s, kill A, wait 8s, restart A, heal", until_s=15)
    assert any(f"x=1 got an OK, but {node} doesn't have it." in told for node in "BC")
    assert "A drops x=1: the new leader doesn't have it." in told


@pytest.mark.parametrize(
    ("settings", "script", "says"),
    [
        (
            "pre-vote: on",
            "cut B -> A, cut C -> A",
            "A stops leading: no majority answers it.",
        ),
        (
            "leader-reads: lease, failover: manual",
            "wait 3s, partition A client 1 | B C client 2, promote B",
            "B waits until the old leader's lease is over. Then it leads.",
        ),
        (
            "replication: async, flush: 2s",
            "write x 1, wait 2500ms, set replication quorum, read x",
            "A waits until what it would show is committed.",
        ),
    ],
)
def test_a_leader_that_has_to_wait_or_stop_says_why(settings: str, script: str, says: str) -> None:
    """Leases, the quorum check and a stricter policy make nodes wait or step down. Captions name them."""
    assert says in captions(script, settings)


def test_background_traffic_is_not_told() -> None:
    """Only what a person or a script did has captions, even if load runs at the same time."""
    assert captions("load writes 5/s") == []
    assert "Client 1 asks A to write x=1." in captions("load writes 5/s by 2, wait 1s, write x 1 by 1")


def test_a_burst_is_not_told() -> None:
    """Writes sent in quick succession pass at normal speed."""
    assert captions("write x 1, write y 2, write z 3") == []


def test_a_series_is_told_once() -> None:
    """A script that writes again as soon as it has its OK repeats itself. Only the first write is told."""
    again = "wait until last_write.ok"
    told = captions(f"write x 1, {again}, write x 2, {again}, write x 3, {again}, wait 1s, write x 4")
    assert [text for text in told if text.startswith("Client 1 asks")] == [
        "Client 1 asks A to write x=1.", "Client 1 asks A to write x=4."
    ]  # fmt: skip


def test_a_cue_ends_before_the_next_begins() -> None:
    """Captions never overlap, and each names nodes and clients that exist."""
    for settings in ("replication: sync", "nodes: 5, replication: quorum"):
        told = cues("write x 1, wait 2s, read x, wait 2s, kill leader", settings, 15)
        assert len(told) > 10
        for cue, following in itertools.pairwise(told):
            assert cue["from_us"] < cue["until_us"]
            assert cue["from_us"] <= following["from_us"]
        assert {name for cue in told for name in cue["place"]} <= set("1ABCDE")


# --- how slowly time passes ----------------------------------------------------------------------


def test_a_cue_lasts_as_long_as_reading_it() -> None:
    """At normal speed each caption stands long enough to be read, and no longer if it says nothing new."""
    for cue in cues("write x 1, wait 3s, kill leader", "replication: quorum"):
        seconds = (cue["until_us"] - cue["from_us"]) / SECOND / cue["rate"]
        assert seconds * 1000 >= reading_ms(cue["text"]) - 1


@pytest.mark.parametrize(
    ("rate", "speed", "expected"), [(0.2, 1, 0.2), (0.2, 0.5, 0.2), (0.2, 0.1, 0.1), (4, 0.5, 2)]
)
def test_slow_motion_is_slowed_no_further_than_reading_needs(
    rate: float, speed: float, expected: float
) -> None:
    """A cue's rate is a limit for slow motion, not one more factor."""
    assert pace({"rate": rate}, speed) == expected


@pytest.fixture
def slow(make_harness: MakeHarness) -> Harness:
    """Return a room whose first 0.3 s of virtual time pass at a tenth of the speed."""
    harness = make_harness()
    harness.open()
    harness.rooms.table.by_key["key"].playback.follows = True
    harness.run().moment = {"from_us": 0, "until_us": 300_000, "rate": 0.1, "then": None}
    return harness


def say(harness: Harness, action: str, speed: float | None = None) -> None:
    harness.take(harness.rooms.actions.playback("tab", PlaybackRequest(action=action, speed=speed)))  # type: ignore[arg-type]


def test_a_room_passes_a_cue_at_its_pace(slow: Harness) -> None:
    """Time is slow until the cue ends, and normal from exactly then on."""
    slow.pass_time(1)
    assert slow.run().now_us == pytest.approx(100_000, abs=2)
    assert slow.last()["rate"] == 0.1
    slow.pass_time(3)
    assert slow.run().now_us == pytest.approx(1_300_000, abs=50_000)
    assert slow.last()["rate"] == 1


def test_slowing_down_can_be_switched_off(slow: Harness) -> None:
    """`steady` keeps the speed; `follow` slows down again."""
    say(slow, "steady")
    assert (slow.last()["follows"], slow.last()["rate"]) == (False, 1)
    slow.pass_time(0.1)
    assert slow.run().now_us == pytest.approx(100_000, abs=2)
    say(slow, "follow")
    slow.pass_time(1)
    assert slow.run().now_us == pytest.approx(200_000, abs=2)


def test_nothing_slows_a_fast_run(slow: Harness) -> None:
    """A fast run passes its key moments at full speed."""
    say(slow, "speed", 2)
    slow.pass_time(0.1)
    assert slow.run().now_us == pytest.approx(200_000, abs=2)


def test_a_leader_that_wakes_up_in_time_ends_the_wait() -> None:
    """The wait for its heartbeat passes quickly, so it must not run on over what happens next."""
    assert captions("pause A, wait 1s, resume A")[-1] == "A wakes up and reads the messages it missed."


def test_a_vote_says_who_gives_way() -> None:
    """A's vote is lost on the broken link, so B counts fewer votes than were given."""
    told = captions("cut A -> B", "jitter: 0", 8)
    assert "A steps down. A and C vote for B." in told
    assert "B wins as soon as it has counted 2 of 3 votes, a majority." in told


def test_a_hand_over_and_a_second_attempt_are_told() -> None:
    assert captions("switchover C", "failover: manual", 3)[0] == "A hands its job over to C."
    assert "C tries again in a new election (term 3). The old votes no longer count." in captions(
        "kill A, kill B", until_s=14
    )


def test_a_write_that_has_arrived_but_is_not_applied_is_told_apart() -> None:
    told = captions("set apply 3s on B, write x 1, wait 1s, read x from B")
    assert "B hadn't applied the newest write yet, so the read found nothing." in told


def test_an_ok_is_not_compared_with_a_node_that_is_cut_off() -> None:
    assert captions("cut A C, write x 1", "replication: quorum", 2)[-1].startswith(
        "Client 1 gets its OK after "
    )
    assert "Client 1 got its OK before B and C had x=1." in captions("cut A followers, write x 1", until_s=2)


def test_the_message_that_ends_a_split_brain_is_followed() -> None:
    told = captions("partition A | B C, promote B, wait 2100ms, heal", "failover: manual")
    assert told.count("Now a message from B can get through to A.") == 1
