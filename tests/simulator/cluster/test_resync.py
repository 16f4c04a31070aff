"""Tests of each rule by which a Redis replica gets a partial or a full resync, and of what a start reads."""

from __future__ import annotations

import pytest

from server.simulator.cluster.events import ResyncStarted
from tests.support.backlog import play

WRITTEN = "write x 1; wait 1s"
SMALL = "set repl-backlog-size 16kb"
"""A backlog of 16 writes."""


def writes(count: int) -> str:
    return "; ".join(f"write y {number}; wait 10ms" for number in range(count))


RESYNCS = {
    "the backlog has just enough": (f"{SMALL}; kill C; {writes(16)}; restart C", "backlog"),
    "the backlog lacks one write": (f"{SMALL}; kill C; {writes(17)}; restart C", "behind"),
    "a backlog has at least 16 kB": (f"set repl-backlog-size 1; kill C; {writes(16)}; restart C", "backlog"),
    "a sibling knows the old ID": (f"{WRITTEN}; promote B; write z 3 to B; wait 1s; rejoin C", "backlog"),
    "and has a backlog of its own": (f"cut A C; {WRITTEN}; promote B; rejoin C", "backlog"),
    "the old ID is valid only up to the fork": (
        f"cut A B; {WRITTEN}; kill A; promote B; write z 3 to B; wait 1s; rejoin C", "history",
    ),
    "only one old ID is kept": (
        f"{WRITTEN}; kill C; promote B; rejoin A; wait 1s; promote A; rejoin B; restart C", "history",
    ),
    "a partial resync passes the new ID on": (
        "promote B; rejoin C; write z 3 to B; wait 1s; shutdown C; restart C", "backlog",
    ),
    "a master's dump has its ID": (f"{WRITTEN}; shutdown A; wait 1s; restart A", "backlog"),
    "but no backlog": (f"kill C; {WRITTEN}; shutdown A; wait 1s; restart A; restart C", "behind"),
    "a copy has no backlog": (f"cut A C; {WRITTEN}; rebuild B; wait 1s; promote B; rejoin C", "behind"),
    "a master without a dump has no old ID": ("kill A; restart A", "history"),
    "a master's append-only file has no ID": (
        f"set appendonly yes; {WRITTEN}; shutdown A; wait 1s; restart A", "history",
    ),
    "nor has a replica's": ("set appendonly yes; shutdown C; restart C", "history"),
    "an erased replica has no ID": (f"{WRITTEN}; rebuild C", "history"),
    "a copy is saved with its ID": (f"{WRITTEN}; rebuild C; wait 1s; kill C; restart C", "backlog"),
}  # fmt: skip
"""A script, and the reason for C's last resync. Only `backlog` is a partial one."""


@pytest.mark.parametrize(("script", "reason"), RESYNCS.values(), ids=list(RESYNCS))
def test_a_replica_ends_up_like_its_master(script: str, reason: str) -> None:
    run = play(f"{script}; wait 3s; expect store(C) == store(leader) and node(C).link_up", sentinel="off")
    resyncs = (each for each in run.simulation.trace if isinstance(each, ResyncStarted))
    assert [each.reason for each in resyncs if each.replica == "C"][-1] == reason


def test_a_replica_without_a_link_serves_no_resync() -> None:
    script = """promote B; rejoin C; rejoin A; wait 1s; kill C; promote A; cut A B; rejoin B; restart C;
        wait 3s; expect not node(C).link_up; heal; wait 3s;
        expect node(C).link_up and node(C).upstream == B"""
    play(script, sentinel="off")


def test_only_a_full_resync_waits_for_more_replicas() -> None:
    play("""set repl-diskless-sync-delay 5; kill B; restart B; rebuild C; wait 4s;
        expect node(B).link_up and not node(C).link_up; wait 2s; expect node(C).link_up""")


@pytest.mark.parametrize(
    ("at_first", "then", "kept"),
    [
        ("no", "kill A", 1),
        ("yes", "kill A", 2),
        ("no", "set appendonly yes; kill A", 2),
        ("yes", "set appendonly no; kill A", 1),
        ("no", "set appendonly yes; set appendonly no; kill A", 1),
        ("yes", 'set appendonly no; set save "1 1"; wait 3s; kill A', 2),
        ("yes", "kill A; set appendonly no", 1),
        ("no", "kill A; set appendonly yes", "none"),
    ],
)
def test_a_start_reads_only_the_file_that_appendonly_names(at_first: str, then: str, kept: object) -> None:
    """The dump has x=1."""
    script = f"""set save "1 1"; write x 1; wait 3s; set save ""; write x 2; wait 2s; {then}; restart A;
        wait 3s; expect store(A).x == {kept} and store(B) == store(A) and (lost == 0) == ({kept} == 2)"""
    play(script, sentinel="off", appendonly=at_first)
