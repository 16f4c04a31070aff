"""Test cascading, slots and full disks where the cases in lessons/systems/postgresql can't look."""

import pytest

from server.observers.language import parse
from server.runs.run.run import Run
from server.simulator.cluster import CommandRefused
from server.simulator.cluster.events import DiskFilled, LogRetained, ReplicationStopped
from server.simulator.systems import SYSTEMS
from tests.support.streaming import played, times_us

FULL = "create slot B; kill B; load writes 100/s for 200ms; wait 300ms"
SMALL = {"wal_keep_size": 2, "disk-size": 8}


def test_a_cascaded_standby_is_listed_by_its_upstream_only() -> None:
    run = played("set primary_conninfo B on C; write x 1; wait 1s; expect node(C).upstream == B", "c, b")
    listed = {
        node: {name: row["sync_state"] for name, row in run.facts().replica(node)["senders"].items()}
        for node in "AB"
    }
    assert listed == {"A": {"B": "sync"}, "B": {"C": "async"}}
    assert run.facts().replica("B")["senders"]["C"]["replay"] == 1


def test_a_switchover_waits_for_a_successor_that_would_hear_the_order() -> None:
    played("set primary_conninfo B on C; wait 1s; switchover C; wait 10s; expect leader == A")


def test_a_standby_that_is_ahead_of_its_upstream_waits_for_it() -> None:
    played(
        "cut A B; write x 1; wait 1s; set primary_conninfo B on C; wait 1s; heal; write x 2; wait 10s; "
        "expect store(C).x == 2 and node(C).discarded == 0"
    )


@pytest.mark.parametrize(
    "script",
    [
        "pause B; write x 1; wait 5s; set wal_sender_timeout 4s; wait 10ms; expect op(1).ok",
        "pause B; write x 1; wait 5s; set wal_sender_timeout 7s; wait 1s; expect not op(1).ok",
        "set wal_writer_delay 10s; write x 1 as off; wait 2s; set wal_writer_delay 1s; wait 10ms; "
        "expect store(B).x == 1",
        "pause A; wait 5500ms; set wal_receiver_timeout 4s on B; wait 10ms; cut B -> A; resume A; wait 10ms; "
        "write x 1; wait 100ms; expect op(1).ok",
    ],
)
def test_a_changed_timer_counts_the_time_already_waited(script: str) -> None:
    played(script, "b, c")


def test_a_full_disk_stops_the_primary_until_the_slot_is_dropped() -> None:
    run = played(f"{FULL}; expect node(A).disk_full and node(A).disk_used == 8 and lost == 0", **SMALL)
    assert len(times_us(run, DiskFilled)) == 1
    with pytest.raises(CommandRefused, match="Use drop slot B"):
        run.simulation.execute(parse("restart A"))
    played(f"{FULL}; drop slot B; restart A; expect node(A).disk_used == 2 and node(B).slot == none", **SMALL)


def test_a_larger_disk_lets_the_standby_catch_up_and_free_it() -> None:
    played(
        f"{FULL}; set disk-size 20; restart A,B; wait 6s; "
        "expect lag(B) == 0 and node(B).slot == reserved and node(A).disk_used == 2",
        **SMALL,
    )


def test_the_diagram_learns_what_is_recycled_once_a_standby_misses_it() -> None:
    run = played("kill B; load writes 100/s for 50ms; wait 1s; restart B; wait 6s", wal_keep_size=2)
    assert run.facts().replica("A")["retention"]["recycled_index"] == run.facts().last_id("A")[1] - 2


def test_a_standby_that_needs_recycled_wal_is_reported_once() -> None:
    run = played(
        f"{FULL}; expect node(B).slot == lost and node(A).up; restart B; wait 20s; expect node(B).wal_gone; "
        "rebuild B; wait 1s; expect not node(B).wal_gone and lag(B) == 0 and node(B).slot == reserved",
        max_slot_wal_keep_size=4,
        **SMALL,
    )
    assert len(times_us(run, ReplicationStopped)) == 1


@pytest.mark.parametrize(
    "arrival",
    ["add D; wait 1s; expect lag(D) == 0", "rewind A; restart A; rejoin A; wait 1s; expect lag(A) == 0"],
)
def test_a_new_or_rewound_standby_begins_with_a_copy(arrival: str) -> None:
    lost = "partition A | B C; write y 1; wait 10ms; kill A; heal; promote B; rejoin C"
    run = played(f"{lost}; load writes 100/s for 200ms; wait 1s; {arrival}", wal_keep_size=2)
    assert not times_us(run, LogRetained)  # It would shift the events that older links count.


@pytest.mark.parametrize(
    ("system", "line", "says"),
    [
        ("textbook", "create slot B", "needs streaming"),
        ("postgresql", "create slot A", "doesn't stream from any node"),
        ("postgresql", "drop slot B", "no slot for B"),
        ("postgresql", "set primary_conninfo B on B", "from itself"),
        ("postgresql", "set primary_conninfo B on A", "streams from nobody"),
        ("postgresql", "rebuild A", "is the leader"),
    ],
)
def test_an_impossible_command_is_refused(system: str, line: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        Run(settings={"system": system}).simulation.execute(parse(line))


@pytest.mark.parametrize(("text", "count"), [("-1", 0), ("5", 5), ("2048kB", 2), ("1 GB", 1024)])
def test_a_size_counts_one_entry_for_each_megabyte(text: str, count: int) -> None:
    assert SYSTEMS["postgresql"].configure({"max_slot_wal_keep_size": text}).slot_limit == count
