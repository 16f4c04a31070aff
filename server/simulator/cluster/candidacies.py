"""Finds out who can win an election, by letting each node stand in a copy of the run."""

from __future__ import annotations

from contextlib import suppress
from typing import NamedTuple

from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused, SetSetting, StopLoad, TimeOut, refuse
from server.simulator.cluster.handlers.failover import check_votes
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.simulation import Simulation, Snapshot
from server.work import Work

ROUNDS_MAX = 3
"""A node may need one round to learn the newest term, and one to get past the votes given in it."""
EVENTS_MAX = 20_000
"""The most events in one copy."""
_PASSING = ("older term", "already voted", "too soon", "has a leader")
"""The reasons for a refusal that may be gone in the next round."""


class Ballot(NamedTuple):
    """One node's answer to a candidate."""

    voter: NodeId
    is_granted: bool
    reason: str
    """As in `VoteRefused`; empty if the vote is given."""
    own_last: tuple[int, int]
    """Term and index of the voter's last entry."""
    candidate_last: tuple[int, int]


class Candidacy(NamedTuple):
    """The outcome of a node standing for election while all other timers wait."""

    node: NodeId
    wins: bool
    needed: int
    ballots: tuple[Ballot, ...] = ()
    """The others' answers in its last round."""
    obstacle: str = ""
    """A sentence, if it can't stand. The present leader can't, but counts as winning."""
    rounds: int = 0


def who_can_win(simulation: Simulation) -> Work[dict[NodeId, Candidacy]]:
    """Let each node stand from this moment on, and leave the run as it is. Raises `CommandRefused`."""
    check_votes(simulation)
    if len(simulation.placements) > 1:
        refuse("Each shard has elections of its own. Ask who can win in a run with one shard.")
    snapshot, found = simulation.snapshot(), {}
    for node in list(simulation.placements[0].nodes):
        found[node] = yield from _stand(snapshot, node)
        yield
    return found


def _stand(snapshot: Snapshot, node: NodeId) -> Work[Candidacy]:
    copy = Simulation.restored(snapshot)
    for command in (SetSetting("elections", "by-hand"), SetSetting("delivery", "automatic"), StopLoad()):
        with suppress(CommandRefused):  # There may be no load.
            copy.execute(command)
    replica, limit = copy.nodes[node].replicas[0], copy.event_count + EVENTS_MAX
    result = Candidacy(
        node, copy.leadership.leader() == node, replica.majority if copy.settings.majority else 1
    )
    for number in range(1, ROUNDS_MAX + 1):
        copy.forget(len(copy.trace))
        try:
            copy.execute(TimeOut(node))
        except CommandRefused as problem:
            return result._replace(obstacle=str(problem))
        result = yield from _count(copy, result._replace(rounds=number), limit)
        if result.wins or not any(each.reason in _PASSING for each in result.ballots):
            break
    return result


def _count(copy: Simulation, result: Candidacy, limit: int) -> Work[Candidacy]:
    """Play one round until it's decided, and every request that can arrive has its answer."""
    node, replica = result.node, copy.nodes[result.node].replicas[0]
    last, first_term, is_over = replica.log.last_id, replica.term, False
    ballots: dict[NodeId, Ballot] = {}
    asking: set[int] = set()
    while True:
        for event in copy.trace:
            match event:
                case events.VoteGranted() | events.VoteRefused() | events.PreVoteAnswered():
                    if event.candidate == node and event.term >= first_term:
                        reason, own = getattr(event, "reason", ""), copy.nodes[event.node].replicas[0].log
                        ballots[event.node] = Ballot(event.node, not reason, reason, own.last_id, last)
                case events.LeaderStarted() | events.LeaderStepped() | events.PreVoteEnded():
                    if event.node == node and not is_over:
                        result, is_over = result._replace(wins=type(event) is events.LeaderStarted), True
                case events.MessageSent() if (event.source, event.message.kind) == (node, "vote-request"):
                    if event.target in copy.nodes and copy.nodes[event.target].state == "up":
                        asking.add(event.message_id)
                case events.MessageDelivered() | events.MessageDropped():
                    asking.discard(event.message_id)
        copy.forget(len(copy.trace))
        if copy.event_count > limit:
            refuse("This run is too busy to try every node. Stop its load, and ask again.")
        if (is_over and not asking) or not copy.step():
            return result._replace(ballots=tuple(sorted(ballots.values())))
        yield
