"""The runs that show why a general sentence in lessons 1 to 12 needs its condition."""

from __future__ import annotations

from typing import Any, NamedTuple

import pytest

from server import Cluster
from server.teaching.lessons.translation import texts_of
from server.teaching.rooms.catalogue import ours


class Counterexample(NamedTuple):
    """A run that would refute a sentence if it lacked the words in `condition`."""

    lesson: str
    condition: str
    settings: dict[str, Any]
    script: str
    outcome: str


MANUAL = {"failover": "manual", "jitter": 0}
QUORUM = {"replication": "quorum"}
ANY_STANDBY = {"system": "postgresql", "synchronous_standby_names": "ANY 1 (b, c)"}
UNCOPIED = "cut A followers; write x 1; wait 1s; kill A; promote B; wait 1s"
FIGURE_8 = """
    set election-timeout-min 3s on E; set election-timeout-max 3s on E; wait 1500ms
    cut A -> C; cut A -> D; cut A -> E; write x 1; wait until node(B).flushed_index == 1; kill A
    wait until leader == E; cut E A; cut E B; cut E C; cut E D
    write x 9 to E; wait until node(E).flushed_index == 2; kill E; heal; cut A -> D
    set election-timeout-min 3s on A; set election-timeout-max 3s on A; restart A
    wait until leader == A; wait until node(C).flushed_index == 1
    expect log(A).writes == 1 and log(B).writes == 1 and log(C).writes == 1
    cut A -> B; cut A -> C; kill A; heal; restart E; wait until leader == E; wait until store(B).x == 9
"""
"""From the Raft paper: three of five nodes have x=1, and then E wins without it."""

# fmt: off
CASES = [
    Counterexample("one-writer", "While A is the only node", MANUAL, f"{UNCOPIED}; write x 2 to B; wait 2s",
        "always(leaders <= 1) and log(A).writes == log(B).writes and log(A) != log(B)"),
    Counterexample("one-writer", "which of these nodes", {"system": "mysql"}, "write x 1 to B; wait 1s",
        "op(1).ok and op(1).node == B"),
    Counterexample("the-log", "must give the same result on every node", {"log_format": "statements"},
        "compute id uuid(); wait 3s", "log(A) == log(B) and store(A).id != store(B).id"),
    Counterexample("the-log", "still has its whole log", {**MANUAL, "keep_log": 1},
        "kill C; write x 1; write x 2; write x 3; write x 4; wait 3s; restart C; wait 9s",
        "store(C).x == 4 and not ever(store(C).x == 1)"),
    Counterexample("the-log", "is sure to leave", MANUAL,
        "write door shut by 2; write door open by 1; wait 2s", "store(C).door == open"),
    Counterexample("what-ok-promises", "plus the time to save", QUORUM,
        "set flush 2s on B,C; write x 1; wait 5s", "op(1).latency > 2600ms"),
    Counterexample("what-ok-promises", "one spare fewer", {**QUORUM, "nodes": 5},
        "kill E; kill B,C; write x 1; wait 6s", "not op(1).ok"),
    Counterexample("what-ok-promises", "promote the survivor with the most orders",
        {**MANUAL, **QUORUM, "nodes": 7},
        "partition A B C D | E F G; write x 1; wait 2s; kill A,B,C; promote E; wait 1s", "lost == 1"),
    Counterexample("lag", "unless another node has replaced it", MANUAL,
        "partition A | B C; promote B; wait 1s; write x 2 by 2 to B; wait 2s; read x from A; wait 1s",
        "last_read.stale and node(A).role == leader"),
    Counterexample("lag", "while writes come in steadily", MANUAL, "cut A C; write x 1; wait 20s",
        "held(lag(C) == 1, 15s)"),
    Counterexample("lag", "in the same room", {**MANUAL, "window": 4},
        "latency A C 3s; load writes 4/s; wait 20s", "lag(C) > 50"),
    Counterexample("lost-after-ok", "however long that takes",
        {"system": "mysql", "rpl_semi_sync_source_enabled": "on"},
        "cut A followers; write x 1; wait 11s; kill A; promote freshest; wait 1s", "lost == 1"),
    Counterexample("lost-after-ok", "the next leader has what that follower confirmed",
        {**MANUAL, "replication": "semi-sync"},
        "cut C -> A; write x 1; wait 2s; kill A; promote C; wait 2s", "op(1).survived"),
    Counterexample("my-own-write", "that the commit waited for",
        {**ANY_STANDBY, "synchronous_commit": "remote_apply"},
        "latency A C 1s; write x 1; wait until op(1).ok; read x from C; wait 100ms", "op(2).stale"),
    Counterexample("dead-or-quiet", "plus the gap between heartbeats",
        {"election_timeout_min": "4500ms", "election_timeout_max": "4500ms", "jitter": 0},
        "wait 2990ms; pause A; wait 4s; resume A; wait 1s", "ever(node(B).role == candidate)"),
    Counterexample("failover", "In MySQL, you'd be right", {"system": "mysql"},
        "cut A C; write x 1; wait 1s; kill A; promote C; rejoin B; wait 9s",
        "store(B).x == 1 and store(C).x == none"),
    Counterexample("outage", "sent before C takes over",
        {"discovery": "names", "name_cache": "0s", "operation_timeout": "10s", "retries": 10},
        "write x 1; wait 2s; kill A; wait 1s; write x 2; wait until op(2).ok", "op(2).latency > 10s"),
    Counterexample("who-wins", "If the `OK` waited",
        {**QUORUM, "nodes": 5, "batch": 1, "election_timeout_min": "60s", "election_timeout_max": "60s"},
        FIGURE_8, "log(B) == log(E) and log(B).writes == 1 and not op(1).acked"),
    Counterexample("who-wins", "had the write on disk", {**QUORUM, "level": "received"},
        "set flush 5s on B; cut A C; write x 1; wait until op(1).ok; kill A,B; restart B; "
        "wait until leader != none; wait 9s", "lost == 1"),
    Counterexample("who-wins", "by hand skips that check", QUORUM,
        "cut A C; write x 1; wait until op(1).ok; kill A; promote C; wait 3s", "lost == 1"),
    Counterexample("who-wins", "There are three nodes", {"system": "raft", "nodes": 5},
        "partition A C | B D E; write x 1; wait 100ms; kill A; wait until leader != none",
        "log(leader).writes == 0 and log(C).writes == 1"),
    *(Counterexample("elections", "half of the voters", {"system": system},
        "write x 1; wait 1s; kill A,B; wait until leader != none", "leader == C")
        for system in ("kafka", "redis")),
    Counterexample("elections", "as long as every node is running", {"nodes": 5},
        "kill E; partition A B | C D E; wait 30s", "leaders == 0"),
    Counterexample("split-brain", "that can't hear it", MANUAL, "promote B; wait 2s",
        "node(A).role == follower"),
    Counterexample("split-brain", "let a majority elect", {**MANUAL, **QUORUM},
        "partition A C | B; promote B; write x 1 to A; wait 2s; heal; write x 2 by 2 to B; wait 5s",
        "acknowledged == 2 and lost == 1"),
    Counterexample("split-brain", "standby that it can't reach", ANY_STANDBY,
        "partition A C | B; promote B; wait 1s; write x 1 to A; wait 1s", "op(1).ok and leaders == 2"),
    Counterexample("split-brain", "the only in-sync replica",
        {"system": "kafka", "acks": "all", "unclean_leader_election_enable": "true"},
        "cut A followers; wait 60s; partition A | B C controller; wait until leader == B within 400s; "
        "write x 1 to A; wait 2s", "op(1).ok and op(1).node == A and leaders == 2"),
]
# fmt: on


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case.lesson}: {case.condition}")
def test_a_sentence_keeps_the_condition_that_it_needs(case: Counterexample) -> None:
    assert Cluster(**case.settings).do(case.script.replace(";", "\n")).ask(case.outcome) is True
    assert any(case.condition in text for text in texts_of(ours().library.find(case.lesson)).values())
