"""Tests for the narration of random runs."""

from __future__ import annotations

from random import Random

import pytest

from server.observers.guarantees import Judges
from server.observers.narration import Narrator
from server.observers.narration.environment import TELLERS as SURROUNDINGS
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from tests.support.narrated_cluster import SECOND, Story

pytestmark = pytest.mark.slow

SCRIPT = (
    "write x {n}",
    "write y {n} by 2",
    "read x from any",
    "read y from {node}",
    "cas x {n} 7",
    "delete y",
    "kill {node}",
    "restart {node}",
    "pause {node}",
    "resume {node}",
    "promote {node}",
    "switchover {node}",
    "rejoin {node}",
    "cut {node} {other}",
    "cut {node} -> client 1",
    "partition {node} | {other}",
    "heal",
    "heal",
    "latency {node} {other} 2s",
    "loss all 30%",
    "loss {node} {other} 50%",
    "drop next append A -> B",
    "heal {node} {other}",
    "set replication {replication}",
    "set failover manual",
    "set failover automatic",
    "set level {level}",
    "set flush 700ms on {node}",
    "set retries 2",
    "load writes 20/s",
    "load reads 0.5/s by 2",
    "load stop",
    "add D",
    "remove D",
)


def random_story(seed: int) -> Story:
    """Play sixty random commands, skipping any that are refused."""
    draw = Random(f"narration/{seed}")
    story = Story(seed, operation_timeout=2 * SECOND)
    for number in range(60):
        node, other = draw.sample("ABC", 2)
        words = {
            "n": number,
            "node": node,
            "other": other,
            "replication": draw.choice(["async", "semi-sync", "quorum", "sync"]),
            "level": draw.choice(["received", "flushed", "applied"]),
        }
        try:
            story.play(draw.choice(SCRIPT).format(**words))
        except CommandRefused:
            continue
        else:
            check_memory(story)
        finally:
            story.play(draw.choice([0.1, 0.7, 3]))
    return story


@pytest.fixture(scope="module")
def random_stories() -> list[Story]:
    """Return twelve random runs that together cover nearly every kind of event."""
    return [random_story(seed) for seed in range(12)]


def test_every_sentence_is_short_and_whole(random_stories: list[Story]) -> None:
    """Every narration is at most 140 characters long and has a tone that the page knows."""
    kinds = set()
    for story in random_stories:
        for event, telling in story.told:
            kinds.add(event.name)
            for text in (telling.plain, telling.precise):
                assert len(text) <= 140, text
                assert "None" not in text, text
                assert "  " not in text, text
            assert telling.plain[-1] in ".)", telling.plain
            assert telling.tone in ("info", "good", "bad", "vote")
    told = {events.EVENT_TYPES[name] for name in kinds}
    seldom = {
        events.ActorChanged,  # These runs have no actor besides nodes and clients.
        events.LimitReached,
        events.MessageDelayed,
        events.HandOverEnded,
        events.RequestDeduplicated,
        events.VoteCounted,
        events.NodeDismissed,
        events.NodeFenced,
        events.NodeMeasured,
        events.DiskStalled,
        events.NodeRemoved,
    }
    assert set(SURROUNDINGS) - seldom <= told


def check_memory(story: Story) -> None:
    """Check that what the narrator knows matches the simulation's actual state."""
    memory = story.narrator.memory
    assert memory.voters == story.simulation.placements[0].nodes
    assert list(memory.messages) == list(story.simulation.network.in_flight)
    for name, each in story.simulation.nodes.items():
        replica, remembered = each.replicas[0], memory.replica(name)
        assert memory.state(name) == each.state
        assert [record.entry for record in remembered.log.values()] == list(replica.log.entries)
        assert remembered.last_id == replica.log.last_id
        assert remembered.flushed_index == replica.log.flushed_index
        assert remembered.commit_index == replica.commit_index
        assert remembered.is_leader == (replica.role.name == "leader")
        assert memory.votes.get((name, 0), (1, None)) == (replica.term, replica.voted_for)
        if each.state != "dead":
            assert ((name, 0) in memory.candidates) == (replica.role.name == "candidate")
    leader = story.simulation.leader()
    assert memory.leader() == (leader.name if leader else None)


def test_what_the_narrator_remembers_is_what_is(random_stories: list[Story]) -> None:
    """The narrator's memory matches the simulation's state at the end of a random run."""
    for story in random_stories:
        check_memory(story)


def test_holders_that_are_told_do_hold_it(random_stories: list[Story]) -> None:
    """Every node that an acknowledgement names as a holder had already received the entry."""
    for story in random_stories:
        received: set[tuple[str, int, int]] = set()
        for event in story.simulation.trace:
            if isinstance(event, events.EntryAppended | events.EntryReceived):
                received.add((event.node, event.entry.index, event.entry.term))
            elif isinstance(event, events.WriteAcknowledged):
                assert {(node, event.index, event.term) for node in event.held_by} <= received


def test_the_same_trace_is_told_the_same_twice() -> None:
    """Playing the same random run twice gives the same narration."""
    assert random_story(3).told == random_story(3).told


def test_a_telling_needs_nothing_but_the_events() -> None:
    """The narrator can start in the middle of a trace without failing."""
    trace = random_story(1).simulation.trace
    judges = Judges()
    narrator = Narrator(judges)
    told = []
    for event in trace[len(trace) // 2 :]:
        told.append(narrator.tell(event))
        judges.observe(event)
    assert any(told)
