"""Tests of machines with a limited capacity: queues, what they do to latency, and who is taken for dead.

The expected waiting times are those of queueing theory, for one server with random arrivals (M/M/1, M/D/1).
"""

from __future__ import annotations

from typing import Any

import pytest

from server.runs.run.run import Run
from server.simulator.cluster import Simulation, commands
from server.simulator.cluster.events import (
    ElectionStarted,
    EntryApplied,
    LeaderStarted,
    MessageDelivered,
    MessageDropped,
    MessageQueued,
    MessageSent,
    NodeMeasured,
    OperationEnded,
    OperationStarted,
    ReadAnswered,
    RequestRefused,
)
from server.simulator.cluster.inbox import Inbox
from server.simulator.cluster.messages import ClientReply, ClientRequest
from server.simulator.cluster.network import Envelope
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from tests.support.driving import MS, SECOND, after, copy_of, happened, run_to, start, write
from tests.support.mutations import mutation_test, returns

CAPACITY = 100
SERVICE_US = SECOND // CAPACITY
"""How long a read or write takes a node."""


def limited(seed: int = 1, **settings: Any) -> Simulation:
    """Return a run whose nodes handle 100 operations a second, and whose clients are right beside them."""
    plain = {"client_latency": 0, "latency": 1 * MS, "flush": 0, "apply": 0, "capacity": CAPACITY}
    return start(seed, **{**plain, "outstanding": 0, "operation_timeout": 600 * SECOND, **settings})


def load(run: Simulation, per_second: int, kind: str = "read") -> None:
    run.execute(commands.StartLoad(kind, SECOND // per_second))


def times_us(run: Simulation) -> list[int]:
    """Return how long each operation took, in the order in which they ended."""
    began = {event.operation: event.at_us for event in happened(run, OperationStarted)}
    return [event.at_us - began[event.operation] for event in happened(run, OperationEnded)]


def played(per_second: int, seconds: int, **settings: Any) -> Simulation:
    """Return a finished run with this many random reads a second."""
    run = limited(arrivals="poisson", election_timeout_max=600 * SECOND, **settings)
    load(run, per_second)
    after(run, seconds * SECOND)
    run.execute(commands.StopLoad())
    return after(run, 30 * SECOND)


def mean_ms(run: Simulation) -> float:
    times = times_us(run)
    return sum(times) / len(times) / MS


# --- latency -------------------------------------------------------------------------------------


@pytest.mark.slow
def test_constant_service_halves_the_wait() -> None:
    """At the same load, requests wait half as long if each takes the same time (Pollaczek and Khinchine)."""
    waits_ms = [
        mean_ms(played(80, 250, service=service)) - SERVICE_US / MS for service in ("exponential", "constant")
    ]
    assert waits_ms[1] / waits_ms[0] == pytest.approx(0.5, abs=0.1)


@pytest.mark.parametrize("seed", range(1, 7))
def test_number_in_the_system_is_rate_times_latency(seed: int) -> None:
    """Little's law holds exactly on every run, whatever the load and the service times: requests spend
    as much time at the node, waiting or in service, as their clients wait."""
    run = played(40 + 10 * seed, 5, seed=seed, service=("constant", "exponential")[seed % 2])
    inbox = run.nodes["A"].inbox
    assert inbox is not None
    requests = {event.message_id for event in happened(run, MessageSent, source="1")}
    waited_us, queue, since_us = 0, set[int](), 0
    for event in run.trace:
        if isinstance(event, MessageQueued | MessageDelivered) and event.message_id in requests:
            waited_us += len(queue) * (event.at_us - since_us)
            since_us = event.at_us
            if isinstance(event, MessageQueued):
                queue.add(event.message_id)
            else:
                queue.discard(event.message_id)
    assert queue == set()
    assert waited_us + inbox._work_us == sum(times_us(run)) > 0


# --- what costs time -----------------------------------------------------------------------------


def test_a_node_works_on_one_request_at_a_time() -> None:
    """Three requests at once take one, two and three service times."""
    run = limited()
    for _ in range(3):
        run.execute(commands.Read("x"))
    after(run, 1 * SECOND)
    assert times_us(run) == [SERVICE_US, 2 * SERVICE_US, 3 * SERVICE_US]


def test_a_write_takes_each_node_as_long_as_a_read() -> None:
    """The leader pays when it takes the request, and each follower when it applies the entry."""
    run = limited(replication="async")
    write(run)
    write(run, "2")
    after(run, 2 * SECOND)
    applied = {(event.node, event.index): event.at_us for event in happened(run, EntryApplied)}
    assert [applied["A", 1], applied["A", 2]] == [SERVICE_US, 2 * SERVICE_US]
    for node in "BC":
        assert applied[node, 1] == SERVICE_US + 1 * MS + SERVICE_US
        assert applied[node, 2] == applied[node, 1] + SERVICE_US


def test_a_redirect_takes_no_time() -> None:
    """A follower sends a client on to the leader at once; only the leader works for the request."""
    run = limited(latency=0)
    write(run, to="B")
    after(run, 1 * SECOND)
    assert times_us(run) == [SERVICE_US]


def test_one_node_can_have_its_own_capacity() -> None:
    """`set capacity … on B` slows down only B, and `none` lifts the limit of all nodes."""
    run = limited()
    run.execute(commands.SetSetting("capacity", 10, "B"))
    for node in "ABA":
        run.execute(commands.Read("x", source=node))
    after(run, 1 * SECOND)
    assert times_us(run) == [SERVICE_US, 2 * SERVICE_US, 10 * SERVICE_US]
    for _ in range(3):
        run.execute(commands.Read("x", source="B"))
    after(run, 50 * MS)
    run.execute(commands.SetSetting("capacity", 0))
    after(run, 50 * MS)
    assert times_us(run)[3:] == [100 * MS] * 3, "what had begun ends as it would have; the rest takes no time"


def test_without_a_limit_nothing_waits_and_nothing_is_measured() -> None:
    """By default, however many requests come, they're answered at once."""
    run = limited(capacity=0)
    load(run, 1_000)
    after(run, 1 * SECOND)
    assert set(times_us(run)) == {0}
    assert happened(run, MessageQueued) == happened(run, NodeMeasured) == []


# --- overload ------------------------------------------------------------------------------------


def test_an_overloaded_leader_is_deposed() -> None:
    """Its heartbeats wait behind the requests, so the followers take it for dead. It isn't: it goes on
    answering until the news has waited in its queue too."""
    run = limited(latency=10 * MS, operation_timeout=20 * SECOND)
    load(run, 90)
    after(run, 30 * SECOND)
    assert happened(run, ElectionStarted) == []
    load(run, 200)
    since = len(run.trace)
    elected = run_to(run, LeaderStarted)
    assert elected.node != "A"
    assert copy_of(run, "A").role.name == "leader"
    after(run, 1 * SECOND)
    late = happened(run, ReadAnswered, since, node="A")
    assert late[-1].at_us > elected.at_us
    run.execute(commands.StopLoad())
    after(run, 60 * SECOND)
    assert copy_of(run, "A").role.name == "follower"


def test_an_overloaded_follower_falls_behind_but_starts_no_election() -> None:
    """Writes wait behind the reads, and so do heartbeats. But a heartbeat that comes before the election
    timer rings is handled before it, too."""
    run = limited(latency=10 * MS, reads="C")
    load(run, 300)
    load(run, 10, "write")
    after(run, 20 * SECOND)
    last_index = copy_of(run, "A").log.last_index
    assert copy_of(run, "B").applied_index > last_index - 5
    assert copy_of(run, "C").applied_index < last_index - 100
    assert happened(run, ElectionStarted) == []


def test_a_full_queue_refuses_requests() -> None:
    """With room for two, the fourth request at once is refused: it certainly didn't happen."""
    run = limited(queue=2)
    for number in range(4):
        write(run, str(number))
    after(run, 1 * SECOND)
    assert [event.reason for event in happened(run, RequestRefused)] == ["queue full"]
    ended = {event.operation: (event.outcome, event.at_us) for event in happened(run, OperationEnded)}
    assert ended[4] == ("failed", 0)
    assert {outcome for operation, (outcome, _) in ended.items() if operation < 4} == {"ok"}
    assert [entry.value for entry in copy_of(run, "A").log.entries] == ["0", "1", "2"]


def test_a_refused_write_isnt_carried_out_later() -> None:
    """If a duplicate of the refused request arrives once there's room, the node ignores it."""
    run = limited(queue=1, client_latency=1 * MS)
    for number in range(3):
        write(run, str(number))
    refused = max(run.network.in_flight)
    run.execute(commands.DuplicateMessage(refused))
    run.execute(commands.DelayMessage(max(run.network.in_flight), 500 * MS))
    after(run, 2 * SECOND)
    assert len(happened(run, RequestRefused)) == 1
    assert copy_of(run, "A").log.last_index == 2


# --- pauses and crashes --------------------------------------------------------------------------


def test_a_pause_interrupts_the_operation_in_progress() -> None:
    """After the pause, the operation takes as long as was left of it, and the queue keeps its order."""
    run = limited()
    run.execute(commands.Read("x"))
    run.execute(commands.Read("x"))
    after(run, 4 * MS)
    run.execute(commands.Pause("A"))
    run.execute(commands.Read("x"))
    after(run, 1 * SECOND)
    assert times_us(run) == []
    run.execute(commands.Resume("A"))
    after(run, 1 * SECOND)
    assert times_us(run) == [1 * SECOND + 10 * MS, 1 * SECOND + 20 * MS, 1 * SECOND + 26 * MS]


def test_a_crash_loses_what_waits() -> None:
    """Requests in the queue of a dead node are lost, and it starts again with an empty one."""
    run = limited(failover="manual", operation_timeout=5 * SECOND)
    for number in range(3):
        write(run, str(number))
    after(run, 4 * MS)
    run.execute(commands.Kill("A"))
    run.execute(commands.Restart("A"))
    assert len(happened(run, MessageDropped, source="1", reason="dead")) == 2
    write(run, "3")
    after(run, 10 * SECOND)
    assert [event.outcome for event in happened(run, OperationEnded)] == ["ok", *["unknown"] * 3]
    assert [entry.value for entry in copy_of(run, "A").log.entries] == ["3"]


# --- the visible state ---------------------------------------------------------------------------


def test_state_shows_the_queue_and_the_busy_share() -> None:
    """Each node's queue is exact at every moment. The busy share is the average over the last 2.5 s."""
    run = Run(1, {"capacity": CAPACITY, "client-latency": 0, "outstanding": 0, "arrivals": "even"})
    node = run.state["nodes"]["A"]
    run.execute(commands.StartLoad("read", SECOND // 50))
    run.advance(5 * SECOND)
    assert 47 <= node["busy_percent"] <= 53
    assert run.state["nodes"]["B"]["busy_percent"] == 0
    run.execute(commands.StartLoad("read", SECOND // 300))
    run.advance(7 * SECOND)
    trace = run.simulation.trace
    queued = {event.message_id for event in trace if isinstance(event, MessageQueued)}
    left = {event.message_id for event in trace if isinstance(event, MessageDelivered)}
    assert node["queue"] == len(queued - left) > 300
    assert len(run.state["messages"]) < 50, "a message that waits is no longer on its way"
    run.execute(commands.StopLoad())
    run.advance(30 * SECOND)
    assert (node["queue"], node["busy_percent"]) == (0, 0)


# --- mutations -----------------------------------------------------------------------------------


def _takes_only_requests_in_turn(original: Any) -> Any:
    def take(self: Inbox, item: Any) -> None:
        if isinstance(item, Envelope) and isinstance(item.message, ClientRequest):
            original(self, item)
        else:
            self._begin(item)

    return take


def _refuses_without_a_note(_: Any) -> Any:
    def refuse(self: RaftReplica, source: str, request: ClientRequest) -> None:
        self.send(source, ClientReply(request.operation, request.attempt, "busy", None, 0, None))

    return refuse


test_without_the_rule_its_test_fails = mutation_test({
    "heartbeats wait in the same queue": (
        Inbox, "take", _takes_only_requests_in_turn,
        test_an_overloaded_leader_is_deposed),
    "a follower pays for a write": (
        RaftReplica, "_is_new_work", returns(False),
        test_a_write_takes_each_node_as_long_as_a_read),
    "the leader pays once": (
        RaftReplica, "_is_new_work", returns(True),
        test_a_write_takes_each_node_as_long_as_a_read),
    "a refusal is final": (
        RaftReplica, "refuse_for_overload", _refuses_without_a_note,
        test_a_refused_write_isnt_carried_out_later),
    "a pause stops the work": (
        Inbox, "pause", returns(None),
        test_a_pause_interrupts_the_operation_in_progress),
    "a crash empties the queue": (
        Inbox, "clear", returns([]),
        test_a_crash_loses_what_waits),
})  # fmt: skip
