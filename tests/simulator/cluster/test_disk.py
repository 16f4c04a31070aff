"""Tests of a machine's disk: one flush at a time, shared by everything that waits for it (group commit)."""

from __future__ import annotations

from server.simulator.cluster import commands
from server.simulator.cluster.events import LogFlushed, LogTruncated
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from tests.support.driving import (
    MS,
    HandMachine,
    after,
    append,
    changed,
    copy_of,
    entries,
    happened,
    replica_with,
    start,
    write,
)


def flushed(machine: HandMachine) -> list[tuple[int, int]]:
    """Return (shard, last index) of each log that has become durable since the last call."""
    found = [(event.shard, event.index) for event in machine.happened(LogFlushed)]
    machine.recorded.clear()
    return found


def follower_beside(one: RaftReplica) -> RaftReplica:
    """Return a second follower on the same machine."""
    other = RaftReplica(one.machine, 1)
    other.follow(None, "")
    return other


def test_writes_that_arrive_during_a_flush_become_durable_together() -> None:
    """The first write is flushed alone. The nine that arrive meanwhile share one flush."""
    run = start(replication="async", client_latency=0, flush=100 * MS)
    for number in range(10):
        write(run, str(number))
        after(run, 10 * MS)
    after(run, 500 * MS)
    assert [(event.at_us, event.index) for event in happened(run, LogFlushed, node="A")] == [
        (100 * MS, 1),
        (200 * MS, 10),
    ]


def test_replicas_of_one_machine_share_its_disk() -> None:
    """A replica waits for the flush of another one on the same machine, and then shares the next."""
    machine = HandMachine(settings=changed(flush=50 * MS))
    one = replica_with(machine=machine)
    other = follower_beside(one)
    one.receive("A", append(1, entries(1)))
    machine.pass_time(20 * MS)
    other.receive("A", append(1, entries(1, 1)))
    one.receive("A", append(1, entries(1, 1, 1)))
    machine.pass_time(30 * MS)
    assert flushed(machine) == [(0, 1)]
    machine.pass_time(49 * MS)
    assert flushed(machine) == []
    machine.pass_time(1 * MS)
    assert sorted(flushed(machine)) == [(0, 3), (1, 2)]


def test_a_truncated_entry_is_left_out_of_the_flush_in_progress() -> None:
    """If an entry is replaced during its flush, the new one needs another. The flush goes on for the other
    replica."""
    machine = HandMachine(settings=changed(flush=50 * MS))
    one = replica_with(machine=machine)
    other = follower_beside(one)
    one.receive("A", append(1, entries(1)))
    one.receive("A", append(1, entries(1, 1)))
    other.receive("A", append(1, entries(1, 1)))
    machine.pass_time(60 * MS)
    other.receive("C", append(2, entries(2, after=1), previous=(1, 1)))
    assert len(machine.happened(LogTruncated)) == 1
    machine.pass_time(40 * MS)
    assert flushed(machine) == [(0, 1), (0, 2)]
    machine.pass_time(50 * MS)
    assert flushed(machine) == [(1, 2)]


def test_a_crash_ends_the_flush_in_progress() -> None:
    """Entries whose flush had begun are lost, and the disk works again after the restart."""
    run = start(replication="async", failover="manual", client_latency=0, flush=100 * MS)
    write(run)
    after(run, 50 * MS)
    run.execute(commands.Kill("A"))
    run.execute(commands.Restart("A"))
    assert copy_of(run, "A").log.last_index == 0
    write(run, "2")
    after(run, 99 * MS)
    assert copy_of(run, "A").log.flushed_index == 0
    after(run, 1 * MS)
    assert copy_of(run, "A").log.flushed_index == 1
