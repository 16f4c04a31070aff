"""Runs that refute a tempting general sentence, mostly in lessons 13 to 25, the outages and the challenges.

Each names the words with which its text rules that run out. If you reword them, keep the condition.
"""

from __future__ import annotations

from typing import NamedTuple

import pytest

from server import Cluster
from server.teaching.lessons.limits import refusal
from server.teaching.rooms.catalogue import ours
from tests.support.serving import ROOT


class Counterexample(NamedTuple):
    """A run whose last `expect` contradicts a sentence."""

    file: str
    condition: str
    settings: str
    script: str


PEERS = "protocol=primary failover=manual program="
STRANDED = "cut A followers; write x 1; wait 2s; kill A; heal; promote B; wait 2s"
REGIONS = "place A, B, client 1 in West; place C in Central; place D, E in East"
INDEX = "system=postgresql search_index=log"
REFUTED = {
    "no standby takes over before the key expires": Counterexample(
        "13", "or gives it up", "system=postgresql patroni=on",
        "wait 1s; shutdown A; wait 15s; expect leader in (B, C)"),
    "fencing makes a failover safe": Counterexample(
        "13", "doesn't bring back", "system=postgresql",
        f"{STRANDED}; expect always(leaders < 2) and lost == 1"),
    "an old leader never ends up with both sides' writes": Counterexample(
        "14", "repairs logs as Raft does", "system=mysql",
        f"{STRANDED}; write y 2 to B; restart A; rejoin A; wait 5s; "
        "expect store(A).x == 1 and store(A).y == 2"),
    "MySQL keeps the extra writes and carries on": Counterexample(
        "14", "until a row clashes", "system=mysql",
        f"{STRANDED}; write x 2 to B; write y 2 to B; restart A; rejoin A; wait 5s; "
        "expect store(A).y == none"),
    "a switchover loses nothing": Counterexample(
        "14", "stays up until", "replication=async",
        "cut A followers; write x 1; wait 1s; switchover B; kill A; wait 20s; expect lost == 1"),
    "the larger side of a split works": Counterexample(
        "15", "If an `OK` needs a majority", "system=postgresql",
        "partition A client 1 | B C client 2; wait 1min; write x 1; write y 1 by 2 to B; wait 9s; "
        "expect op(1).ok and not op(2).ok"),
    "the repair loses a write that had no majority": Counterexample(
        "15", "If the other side can elect", "system=kafka nodes=5",
        "partition A B controller client 1 | C D E; wait 40s; write x 1; wait 1s; expect op(1).ok; "
        "kill A,B; heal; wait 30s; expect leader == none; restart A,B; wait 30s; expect store(E).x == 1"),
    "a key makes a write happen exactly once": Counterexample(
        "16", "can still lose", "failover=manual retries=3 idempotent_retries=on",
        f"{STRANDED}; wait 20s; expect op(1).ok and log(B).writes == 0"),
    "PostgreSQL waits when its synchronous standby is gone": Counterexample(
        "17", "until something steps in", "system=postgresql nodes=2 patroni=on synchronous_mode=true",
        "wait 30s; expect sync_standby == B; kill B; write x 1; wait 1min; expect op(1).ok"),
    "every new replica needs a snapshot": Counterexample(
        "18", "Once the log's beginning is gone", "batch=1",
        "write x 1; write x 2; wait 3s; add D; wait until store(D).x != none; expect node(D).applied == 1"),
    "a slot keeps the log for its replica": Counterexample(
        "18", "doesn't move", "system=postgresql wal_keep_size=2",
        "create slot C; kill C; load writes 5/s; wait 2s; load stop; kill A; promote B; restart C; rejoin C; "
        "wait 10s; expect node(C).wal_gone"),
    "the least busy node is only slightly stale": Counterexample(
        "19", "lags too far", "reads=least-busy failover=manual",
        "cut A C; write x 1; wait 1min; load reads 5/s on x; wait 3s; "
        "expect count(reads.where(staleness > 50s)) > 0"),
    "six nodes with three replicas take twice one node's writes": Counterexample(
        "20", "spread evenly", "nodes=6 shards=6 replication_factor=3 capacity=10/s queue=5 outstanding=none",
        "load writes 18/s on x; wait 5s; expect throughput(writes) < 12"),
    "a leader that asks a majority gives fresh answers": Counterexample(
        "21", "as you do for each write", "replication=async leader_reads=read-index",
        "cut A followers; write x 1; wait 1s; kill A; wait 20s; read x from leader; wait 9s; "
        "expect op(1).ok and op(2).ok and op(2).value == none"),
    "a follower answers from whatever it has": Counterexample(
        "21", "Here, a follower", "system=raft",
        "partition C; write x 1; wait 1s; read x from C; wait 3s; expect op(1).ok and not op(2).ok"),
    "a lease only needs clocks of the same speed": Counterexample(
        "21", "promotes a node by hand", "leader_reads=lease latency=10ms client_latency=10ms",
        "set failover manual; partition B; wait 9s; promote B; write x 1 by 2 to B; wait 1s; read x from A; "
        "wait 1s; expect op(2).stale"),
    "a majority has to outlive a region": Counterexample(
        "22", "To elect a leader", "failover=manual",
        "place A, B in West; kill region West; promote C; write x 1 to C; wait 2s; expect op(1).ok"),
    "three regions lose nothing": Counterexample(
        "22", "where an `OK` needs three", "nodes=5 replication=semi-sync",
        f"{REGIONS}; latency A B 1ms; latency A client 1 1ms; wait 1s; write x 1; wait until op(1).ok; "
        "kill region West; wait 30s; expect leader != none and store(leader).x == none"),
    "a majority costs one trip to the nearest region": Counterexample(
        "22", "at least a round trip", "nodes=5 replication=quorum client_latency=1ms flush=1ms",
        f"{REGIONS}; place B in South; latency region West region Central 20ms; write x 1; wait 2s; "
        "expect op(1).latency > 500ms"),
    "async only loses one trip's worth of writes": Counterexample(
        "22", "as long as East keeps up", "failover=manual latency=40ms",
        "cut A C; write x 1; wait 1min; kill A,B; promote C; wait 1s; expect lost == 1"),
    "one leader never sells a seat twice": Counterexample(
        "23", "survive a failover", "failover=manual",
        "cut A followers; cas seat none Ann; wait 2s; kill A; promote B; cas seat none Bob by 2 to B; "
        "wait 3s; expect op(1).ok and op(2).ok"),
    "at worst, a removed item comes back": Counterexample(
        "23", "can still drop a change", f"nodes=2 {PEERS}last-write-wins",
        "write jam 1 to A; wait 3s; cut A B; write jam 2 by 2 to B; wait 1s; write jam 0 to A; wait 2s; "
        "heal; wait 5s; expect store(B).jam == 0 and lost == 1"),
    "with W + R > N, a read returns the last confirmed write": Counterexample(
        "23", "clocks agree", f"{PEERS}quorums",
        "set clock 200 on A; wait 10s; write x 1 to A; wait 3s; write x 2 to B; wait 3s; read x from C; "
        "wait 3s; expect op(2).ok and op(3).value == 1"),
    "our quorum reads never go backwards, like Cassandra's": Counterexample(
        "23", "before it answers", f"{PEERS}quorums",
        "write x 1 to A; wait 3s; partition A; write x 2 to A; wait 6s; heal A B; read x from A; wait 800ms; "
        "cut A -> B; wait 3s; read x from C; wait 3s; expect op(3).value == 2 and op(4).value == 1"),
    "sysdate() is safe on a fast link": Counterexample(
        "24", "No delay is safe", "log_format=statements latency=100ms jitter=0",
        "wait 600ms; compute at sysdate(); wait 3s; expect store(A).at != store(B).at"),
    "an index that reads the log gets every write": Counterexample(
        "25", "while A keeps its slot", f"{INDEX} wal_keep_size=2 max_slot_wal_keep_size=2",
        "cut A index; load writes 5/s; wait 2s; load stop; heal; wait 30s; expect index_differences > 0"),
    "an outbox only sends what the database keeps": Counterexample(
        "25", "The database stays up", INDEX,
        f"{STRANDED}; expect indexed(x) == 1 and store(B).x == none"),
    "a failover within a region strands no write": Counterexample(
        "outages/01", "can still strand", "system=mysql",
        f"place A, B in East; {STRANDED}; expect lost == 1"),
    "a minimum of two in sync loses nothing": Counterexample(
        "outages/04", "dropped out earlier",
        "system=kafka min_insync_replicas=2 unclean_leader_election_enable=true",
        "cut A B; write x 1; wait 50s; write x 2; wait 1s; kill A,C; wait 30s; expect op(2).lost"),
    "synchronous_mode keeps every commit on two disks": Counterexample(
        "outages/06", "synchronous_mode_strict", "system=postgresql patroni=on synchronous_mode=true",
        "wait 30s; kill B,C; write x 1; wait 1min; wipe A; expect lost == 1"),
    "a replica only moves forward": Counterexample(
        "challenges/03", "no failover", "failover=manual",
        "cut A B; write x 1; wait 2s; read x from C; wait 1s; kill A; promote B; wait 3s; read x from C; "
        "wait 1s; expect op(2).value == 1 and op(3).ok and op(3).value == none"),
    "followers only apply what's committed": Counterexample(
        "challenges/05", "In this cluster", "system=postgresql synchronous_standby_names=b",
        "cut A B; write x 1; wait 1s; expect op(1).pending and store(C).x == 1 and store(A).x == none"),
    "semi-sync is safe with three nodes": Counterexample(
        "challenges/07", "never times out", "replication=semi-sync semi_sync_timeout=1s",
        "cut A followers; write x 1; wait 2s; kill A; wait 20s; expect lost == 1"),
    "compare and set notices every change": Counterexample(
        "challenges/15", "changed back", "failover=manual",
        f"{STRANDED}; write x 2 to B; wait 1s; delete x to B; wait 1s; cas x none 1 to B; wait 1s; "
        "expect store(B).x == 1"),
    "a leader that nobody replaced shows every write": Counterexample(
        "04", "unless another node has replaced it", "system=kafka acks=1",
        "cut A C; write x 1; wait until op(1).ok; read x from A; wait 1s; expect op(2).ok and op(2).value "
        "== none"),
    "the follower with the most writes is the one to promote": Counterexample(
        "05", "most up to date", "failover=manual replication=semi-sync",
        "partition A client 1 | B C client 2; write x 1; write x 2; write x 3; wait 1s; promote B; wait "
        "1s; write y 1 by 2 to B; wait until last_write.ok; kill A,B; heal; restart A; expect "
        "log(A).writes > log(C).writes; promote A; wait 5s; expect lost == 1"),
    "waiting for a follower makes a write durable": Counterexample(
        "05", "a `follower`'s disk", "system=redis sentinel=off numreplicas=1 wait_timeout=0",
        "write x 1; wait until op(1).ok; kill A; restart A; wait 20s; expect all n in nodes: store(n).x == "
        "none"),
    "a replaced PostgreSQL primary still says OK": Counterexample(
        "12", "Plain PostgreSQL", "system=postgresql patroni=on",
        "partition A | B C store; wait 50s; write x 1 to A; wait 1s; expect leader in (B, C) and "
        "op(1).failed"),
    "a switchover loses nothing while the old leader is up": Counterexample(
        "14", "has every write", "system=kafka acks=1",
        "cut A B; write x 1; wait 1s; switchover B; wait 90s; expect lost == 1"),
    "MySQL servers only differ once a row clashes": Counterexample(
        "14", "All that time", "system=mysql",
        "cut A followers; write x 1; wait 1s; kill A; heal; promote B; wait 2s; restart A; rejoin A; write "
        "y 1 to B; wait 5s; expect store(A).y == 1 and store(A).x == 1 and store(B).x == none"),
    "every replica copies an empty leader": Counterexample(
        "outages/07", "A Redis replica", "system=kafka",
        "write x 1; wait 3s; wipe A; restart A; wait 20s; expect store(B).x == 1"),
    "one replica gives monotonic reads": Counterexample(
        "challenges/03", "until a node fails", "system=redis sentinel=off",
        "write x 1; wait 3s; read x from C; wait 1s; kill C; restart C; read x from C; wait 1s; expect "
        "always(leader == A) and not monotonic_reads"),
    "a majority of copies makes a write durable": Counterexample(
        "challenges/05", "survive an election", "replication=quorum",
        "cut A C; write x 1; wait until op(1).ok; kill A; promote C; wait 3s; expect lost == 1"),
    "rejoining discards the extra writes": Counterexample(
        "challenges/15", "can discard", "system=mysql",
        "cut A followers; write x 1; wait 1s; kill A; heal; promote B; wait 2s; restart A; rejoin A; write "
        "y 1 to B; wait 5s; expect store(A).y == 1 and store(A).x == 1 and store(B).x == none"),
}  # fmt: skip


@pytest.mark.parametrize("sentence", REFUTED)
def test_a_run_refutes_it_and_the_text_has_its_condition(sentence: str) -> None:
    file, condition, settings, script = REFUTED[sentence]
    chosen = dict(each.split("=") for each in settings.split())
    Cluster(chosen.pop("system", "textbook"), seed=1, **chosen).do(script.split("; "))
    (path,) = (ROOT / "lessons").glob(f"{file}-*.md")
    assert condition in " ".join(path.read_text("utf-8").split())


@pytest.mark.parametrize(
    "script", ["write x 1; wait 3s; wipe A,B,C", "cut A followers; write x 1 as async; wait 30s"]
)
def test_the_impossible_challenge_refuses_what_would_solve_it(script: str) -> None:
    lines, task = script.split("; "), ours().library.challenges["quorum-keeps"].steps[0].task
    assert Cluster(replication="quorum").do(lines).ask("lost") == 1
    assert task is not None
    assert sum(refusal(task, line) is not None for line in lines) == 1
