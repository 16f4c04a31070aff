"""Tests of each rule of Sentinel's election, on S1. The test speaks for S2 and S3."""

from __future__ import annotations

from typing import cast

import pytest

from server.observers.language import Wait, parse
from server.simulator.cluster import Simulation
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import MessageSent, SentinelChanged
from server.simulator.cluster.limits import SECOND
from server.simulator.cluster.messages import Signal
from server.simulator.cluster.protocols.backlog.messages import DownAnswer, DownQuestion, Hello
from server.simulator.cluster.protocols.backlog.sentinel import Sentinel
from server.simulator.systems import SYSTEMS
from tests.support.backlog import play

TIMERS = {"down-after-milliseconds": "2000", "failover-timeout": "6000"}


class LoneSentinel:
    """S1 with running servers, after some commands."""

    def __init__(self, *lines: str, quorum: int = 2) -> None:
        self.simulation = Simulation(SYSTEMS["redis"].configure({**TIMERS, "quorum": str(quorum)}))
        self.sentinel = cast(Sentinel, self.simulation.actors["S1"])
        self.do("kill S2,S3", *lines)

    def do(self, *lines: str) -> None:
        for action in map(parse, lines):
            if isinstance(action, Wait):
                self.simulation.run_until(self.simulation.now_us + action.time_us)
            else:
                self.simulation.execute(cast(Command, action))

    def hear(self, source: str, message: Signal) -> None:
        self.sentinel.receive(source, 0, message)
        self.do("wait 300ms")

    def ask(self, source: str, epoch: int, master: str = "A") -> DownAnswer:
        self.hear(source, DownQuestion(master, epoch))
        sent = (each.message for each in reversed(self.simulation.trace) if isinstance(each, MessageSent))
        return next(each for each in sent if isinstance(each, DownAnswer))

    def times_us(self, step: str) -> list[int]:
        """Return each time that it took this step."""
        changes = (each for each in self.simulation.trace if isinstance(each, SentinelChanged))
        return [each.at_us for each in changes if each.step == step]


def without_master(quorum: int) -> LoneSentinel:
    """Return a Sentinel that has just found A down. With a quorum of 1, it asks for votes in epoch 1."""
    return LoneSentinel("kill A", "wait 2500ms", quorum=quorum)


AGREES = DownAnswer("A", True, None)
VOTES = DownAnswer("A", True, (1, "S1"))

# --- agreeing that the master is down ------------------------------------------------------------


def test_a_master_is_down_only_after_its_whole_timeout_and_until_it_answers() -> None:
    lone = LoneSentinel("pause A", "wait 2s")
    assert [lone.ask("S2", 0).is_down for _ in range(2)] == [False, True]
    lone.do("resume A", "wait 1s")
    assert not lone.ask("S2", 0).is_down


def test_an_election_needs_a_quorum_of_different_sentinels() -> None:
    lone = without_master(quorum=3)
    lone.hear("S2", AGREES)
    lone.hear("S2", AGREES)
    assert not lone.times_us("asks")
    lone.hear("S3", AGREES)
    assert lone.times_us("asks")


@pytest.mark.parametrize("answer", [DownAnswer("A", False, None), DownAnswer("B", True, None)])
def test_only_word_that_this_master_is_down_counts(answer: DownAnswer) -> None:
    lone = without_master(quorum=2)
    lone.hear("S2", answer)
    assert lone.sentinel.opinion == "sdown"


@pytest.mark.parametrize(("age", "opinion"), [("4s", "odown"), ("5s", "sdown")])
def test_an_opinion_counts_for_five_seconds(age: str, opinion: str) -> None:
    lone = without_master(quorum=2)
    lone.hear("S2", AGREES)
    lone.do(f"wait {age}")
    assert lone.sentinel.opinion == opinion


def test_others_cannot_convince_a_sentinel_that_reaches_the_master() -> None:
    lone = LoneSentinel()
    lone.hear("S2", AGREES)
    lone.hear("S3", AGREES)
    assert lone.sentinel.opinion == "ok"


# --- voting --------------------------------------------------------------------------------------


def test_the_first_to_ask_in_each_epoch_gets_the_vote() -> None:
    lone = LoneSentinel()
    votes = [lone.ask(*each).vote for each in (("S2", 1), ("S3", 1), ("S3", 2), ("S2", 1))]
    assert votes == [(1, "S2"), (1, "S2"), (2, "S3"), (2, "S3")]


def test_a_restart_gives_no_second_vote() -> None:
    lone = LoneSentinel()
    lone.ask("S2", 1)
    lone.do("kill S1", "restart S1")
    assert lone.ask("S3", 1).vote != (1, "S3")


def test_a_candidate_has_voted_for_itself() -> None:
    assert without_master(quorum=1).ask("S2", 1).vote == (1, "S1")


def test_nobody_gets_a_vote_in_an_epoch_that_is_over() -> None:
    lone = LoneSentinel()
    lone.hear("S3", Hello(5, "A"))
    assert lone.ask("S2", 4).vote != (4, "S2")


def test_a_question_about_another_master_uses_up_no_vote() -> None:
    lone = without_master(quorum=2)
    assert lone.ask("S2", 1, master="B") == DownAnswer("B", False, None)
    assert lone.ask("S3", 1).vote == (1, "S3")


def test_a_voter_waits_two_failover_timeouts_and_then_asks_in_a_later_epoch() -> None:
    lone = LoneSentinel("kill A", quorum=1)
    lone.ask("S2", 4)
    lone.do("wait 14s")
    assert lone.times_us("asks")[0] >= 12 * SECOND
    assert lone.ask("S3", 5).vote == (5, "S1")


# --- winning -------------------------------------------------------------------------------------


def test_a_candidate_needs_a_majority_even_if_the_quorum_is_smaller() -> None:
    lone = without_master(quorum=1)
    assert not lone.times_us("elected")
    lone.hear("S2", VOTES)
    assert lone.sentinel.hello == Hello(1, "B")


def test_a_candidate_needs_the_quorum_if_that_is_larger_and_counts_each_voter_once() -> None:
    lone = without_master(quorum=3)
    for source, answer in (("S2", AGREES), ("S3", AGREES), ("S2", VOTES), ("S2", VOTES)):
        lone.hear(source, answer)
    assert not lone.times_us("elected")
    lone.hear("S3", VOTES)
    assert lone.times_us("elected")


def test_a_failed_election_is_repeated_after_two_failover_timeouts() -> None:
    lone = without_master(quorum=1)
    lone.do("wait 7s")
    lone.hear("S2", VOTES)  # It's too late.
    lone.do("wait 7s")
    first_us, second_us = lone.times_us("asks")
    assert second_us - first_us >= 12 * SECOND


@pytest.mark.parametrize(("vote", "wins"), [((2, "S1"), True), ((1, "S1"), False), ((2, "S3"), False)])
def test_a_vote_counts_only_for_its_epoch_and_its_candidate(vote: tuple[int, str], wins: bool) -> None:
    lone = without_master(quorum=1)
    lone.do("wait 14s")
    lone.hear("S2", DownAnswer("A", True, vote))
    assert bool(lone.times_us("elected")) == wins


def test_only_a_higher_epoch_changes_the_master() -> None:
    lone = LoneSentinel()
    for hello in (Hello(2, "B"), Hello(1, "C"), Hello(2, "C")):
        lone.hear("S2", hello)
        assert lone.sentinel.master == "B"


# --- choosing a replica --------------------------------------------------------------------------

B_IS_AHEAD = "cut A C; write x 1; wait 1s"
CHOICES = {
    "the higher offset": ("cut A B; write x 1; wait 1s; kill A", "C"),
    "priority before the offset": (f"set replica-priority 10 on C; {B_IS_AHEAD}; kill A", "C"),
    "never priority 0": (f"set replica-priority 0 on B; {B_IS_AHEAD}; kill A", "C"),
    "not one that's down": (f"{B_IS_AHEAD}; pause B; wait 1s; kill A", "C"),
    "not one that has just died": (f"{B_IS_AHEAD}; kill A; wait 2s; kill B", "C"),
    "not one that's been silent for 5 s": (
        f"set down-after-milliseconds 30000; {B_IS_AHEAD}; pause B; wait 6s; sentinel failover", "C",
    ),
    "not one whose link has long been down": ("cut A B; wait 90s; kill A", "C"),
    "one whose link has just gone down": ("cut A B; wait 70s; kill A", "B"),
    "a dump keeps the offset": (f"{B_IS_AHEAD}; kill A; shutdown B; restart B", "B"),
    "an append-only file doesn't": (f"set appendonly yes; {B_IS_AHEAD}; kill A; shutdown B; restart B", "C"),
    "a resync brings it back": (f"set appendonly yes; {B_IS_AHEAD}; kill B; restart B; wait 1s; kill A", "B"),
    "one without an offset, if there's no other": ("set appendonly yes; kill A,B,C; restart B", "B"),
}  # fmt: skip


@pytest.mark.parametrize(("script", "chosen"), CHOICES.values(), ids=list(CHOICES))
def test_the_winner_chooses(script: str, chosen: str) -> None:
    play(f"{script}; wait 5s; expect leader == {chosen}")
