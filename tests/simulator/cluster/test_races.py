"""Rare race conditions, each staged by hand. Random runs hit most of them too, but only now and then
(`test_mutations`)."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from server.observers.guarantees import as_history, check_history
from server.runs.explore import row_of
from server.simulator.cluster import events
from server.simulator.cluster.messages import LogEntry
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.replica import Replica
from tests.support import tiers
from tests.support.mutations import mutation_test, preceded_by, returns
from tests.support.staged_cluster import Staged

QUICK: dict[str, Any] = {"latency": 50_000, "client-latency": 50_000, "jitter": 0}


def is_sent(kind: str, source: str, target: str) -> Callable[[Any], bool]:
    """Return a predicate that matches the sending of this kind of message from `source` to `target`."""

    def is_it(event: Any) -> bool:
        is_message = isinstance(event, events.MessageSent)
        return is_message and (event.message.kind, event.source, event.target) == (kind, source, target)

    return is_it


# --- leases ---------------------------------------------------------------------------------------


def test_a_leader_that_hands_over_gives_up_its_lease() -> None:
    """A leader gives up its lease when it hands over, because its successor doesn't wait for the lease to
    expire (Raft thesis §6.4.1)."""
    stage = Staged(leader_reads="lease", **QUICK)
    stage.do("write x 1")
    stage.wait(2.1)
    stage.do("switchover B")
    assert stage.flying("hand-over")
    stage.wait(0.05)
    stage.do("partition A client 1 | B C client 2")
    stage.until("leader == B and leaders == 2")
    stage.do("write x 2 by 2 to B")
    stage.until("last_write.ok")
    stage.do("read x by 1")
    stage.wait(10)
    assert not stage.holds("last_read.ok")
    assert stage.holds("linearizable")


def test_votes_that_were_long_on_their_way_bring_no_lease() -> None:
    """A leader elected by a delayed vote gets no lease from it, because a newer leader may have accepted
    writes in the meantime. Under quorum, the empty entry that begins its term would keep it from reading."""
    stage = Staged(
        replication="semi-sync", leader_reads="lease", operation_timeout=500_000,
        election_timeout_min=3_000_000, election_timeout_max=3_000_000, **QUICK,
    )  # fmt: skip
    stage.do("set election-timeout-max 8s on C", "write x 1")
    stage.wait(3.5)
    stage.do("partition A | B C", "set election-timeout-max 30s on B", "set election-timeout-min 30s on B")
    stage.until_event(lambda event: isinstance(event, events.ElectionStarted) and event.node == "B")
    stage.do("cut client 1 A", "cut client 1 C")
    vote = stage.until_event(is_sent("vote", "C", "B"))
    stage.do(f"delay message {vote.message_id} 60s", "loss C -> B 100%", "cut B -> C", "heal A C")
    stage.until("leader == A or leader == C")
    stage.do("write x 2 by 2 to leader")
    stage.until("op(2).ok")
    stage.do(f"deliver message {vote.message_id}")
    stage.until("node(B).role == leader", 1)
    stage.do("read x by 1")
    stage.wait(3)
    assert not stage.holds("last_read.ok")
    assert stage.holds("linearizable")


def read_from_a_cut_off_leader(stage: Staged, *lines: str) -> None:
    """Cut A off with client 1. Once another node leads and has taken a write, give these commands, and read
    from A."""
    stage.do("partition A client 1 | B C client 2")
    stage.until("leader == B or leader == C", 20)
    stage.do("write x 2 by 2 to leader")
    stage.until("last_write.ok", 10)
    stage.do(*lines, "read x by 1")
    stage.wait(1)
    assert not stage.holds("last_read.ok"), "x = 1 is out of date"


def quick_followers(stage: Staged) -> None:
    """Let B and C elect a leader after half a second of silence."""
    for name in "BC":
        stage.do(f"set election-timeout-min 500ms on {name}", f"set election-timeout-max 900ms on {name}")


def test_a_leader_has_no_lease_from_before_leases_were_promised() -> None:
    """Followers promise nothing while reads are proved with rounds. If reads change to leases later, earlier
    answers don't count (Raft thesis §6.4.1)."""
    stage = Staged(leader_reads="read-index", heartbeat=300_000, **QUICK)
    stage.do("write x 1")
    quick_followers(stage)
    stage.wait(3)
    read_from_a_cut_off_leader(stage, "set leader-reads lease")


def test_a_lease_that_has_run_out_does_not_come_back() -> None:
    """A lease ends when its promises end, even if the election timeout is raised afterwards."""
    stage = Staged(leader_reads="lease", election_timeout_max=3_100_000, **QUICK)
    stage.do("write x 1")
    stage.wait(5.5)
    stage.do("partition A client 1 | B C client 2")
    stage.wait(2.35)
    stage.do("set election-timeout-max 60s on A", "set election-timeout-min 60s on A")
    read_from_a_cut_off_leader(stage)


def test_a_lease_is_as_long_as_the_followers_promise() -> None:
    """Followers with a shorter election timeout give a shorter lease."""
    stage = Staged(leader_reads="lease", heartbeat=300_000, **QUICK)
    stage.do("write x 1")
    quick_followers(stage)
    stage.wait(5)
    read_from_a_cut_off_leader(stage)


def test_a_promise_is_kept_when_settings_change() -> None:
    """Followers that have promised the leader 3 s wait that long, whatever the settings say by then."""
    stage = Staged(leader_reads="lease", **QUICK)
    stage.do("write x 1")
    stage.wait(5.5)
    quick_followers(stage)
    stage.do("set leader-reads plain")
    stage.wait(0.7)
    stage.do("partition A client 1 | B C client 2")
    stage.wait(1.5)
    assert stage.holds("leaders == 1")
    stage.until("leader == B or leader == C")


def test_a_crash_ends_no_promise() -> None:
    """A's lease relies on B. B crashes and comes back, and C asks for its vote at once: B has to refuse."""
    stage = Staged(leader_reads="lease", **QUICK)
    stage.do("write x 1")
    stage.wait(2)
    stage.do("cut A C", "set election-timeout-min 300ms on C", "set election-timeout-max 400ms on C")
    stage.wait(2)
    stage.do("kill B", "restart B")
    read_from_a_cut_off_leader(stage)
    assert stage.holds("linearizable")


def test_a_promoted_node_waits_for_the_old_leaders_lease_to_end() -> None:
    """B has promised A a lease, so it leads only once that has ended."""
    stage = Staged(leader_reads="lease", failover="manual", **QUICK)
    stage.do("write x 1")
    stage.wait(5.5)
    stage.do("partition A client 1 | B C client 2", "promote B")
    deferred = stage.run.simulation.trace[-1]
    assert isinstance(deferred, events.PromotionDeferred)
    assert stage.holds("leader == A")
    read_from_a_cut_off_leader(stage)
    (started,) = [event for event in stage.run.simulation.trace if getattr(event, "how", "") == "promoted"]
    assert started.at_us == deferred.until_us


def test_a_voter_ignores_a_promoted_leader_while_it_has_promised_another() -> None:
    """B hasn't promised anything lately, so it leads at once. But C has: until that ends, it doesn't help B
    to a majority."""
    stage = Staged(leader_reads="lease", failover="manual", **QUICK)
    stage.do("write x 1")
    stage.wait(2)
    stage.do("cut A B")
    stage.wait(5.5)
    stage.do("promote B", "partition A client 1 | B C client 2", "write x 2 by 2 to B")
    stage.wait(1)
    assert stage.holds("leader == B and last_write.pending")
    stage.do("read x by 1")
    stage.until("last_read.ok", 1)
    stage.until("last_write.ok", 5)
    stage.do("read x by 1")
    stage.wait(2)
    assert not stage.holds("last_read.ok")
    assert stage.holds("linearizable")


# --- a leader that restarts in its own term -----------------------------------------------------------


def test_a_resumed_leader_proves_itself_with_rounds_of_its_own() -> None:
    """Replies to heartbeats from before a crash don't keep a restarted leader from confirming reads."""
    stage = Staged(leader_reads="read-index", failover="manual")
    stage.do("write x 1")
    stage.wait(30)
    stage.do("write x 2")
    stage.until_event(is_sent("reply", "B", "A"))
    stage.do("kill A", "restart A")
    stage.wait(3)
    stage.do("read x")
    stage.until("last_read.ok", 4)
    assert stage.holds("last_read.value == 2 and last_read.latency < 4s")


def test_an_answer_to_an_earlier_life_proves_nothing() -> None:
    """A restarted leader doesn't confirm a read with replies to heartbeats from before its crash, because
    another leader may have taken over since."""
    stage = Staged(leader_reads="read-index", failover="manual")
    stage.do("write x 1")
    stage.wait(30)
    stage.until_event(is_sent("reply", "B", "A"))
    old = stage.flying("reply")
    for number in old:
        stage.do(f"delay message {number} 20s")
    stage.do("kill A", "promote B")
    stage.wait(2)
    stage.do("write x 2 by 2 to B")
    stage.until("last_write.ok")
    stage.do("cut A -> B", "cut A -> C", "cut C -> A", "latency B -> A 30s", "restart A")
    stage.wait(0.5)
    stage.run.simulation.clients["1"].discovery.leaders[0] = "A"
    stage.do("read x by 1")
    stage.wait(0.45)
    for number in old:
        if number in stage.run.simulation.network.in_flight:
            stage.do(f"deliver message {number}")
    stage.wait(5)
    assert not stage.holds("last_read.ok and last_read.value == 1")
    assert stage.holds("linearizable")


# --- durability and terms -----------------------------------------------------------------------------


def test_semi_sync_counts_no_copies_of_an_older_terms_entry() -> None:
    """Semi-sync doesn't acknowledge a retried write by counting copies from an older term, because those can
    still be overwritten (Raft figure 8)."""
    stage = Staged(
        nodes=5, replication="semi-sync", semi_sync_followers=2, batch=1, retries=10,
        operation_timeout=3_000_000,
    )  # fmt: skip
    assert row_of(stage.run.simulation.settings, 5) == "semi-sync majority"
    for name in "CDE":
        stage.do(f"set election-timeout-max 300s on {name}", f"set election-timeout-min 300s on {name}")
    stage.do("write y 0")
    stage.wait(5)
    stage.do("partition A client 1 | B C D E client 2", "write x 1 by 1 to A")
    stage.wait(0.7)
    stage.do("kill A")
    stage.until("leader == B")
    stage.do("partition B client 2 | A client 1 C D E", "write x 2 by 2 to B")
    stage.wait(0.4)
    stage.do("kill B", "restart A")
    stage.until("leader == A")
    stage.until_event(lambda event: isinstance(event, events.WriteAcknowledged) and event.operation == 2)
    stage.do("partition A client 1 | B C D E")
    stage.until("op(2).ok")
    stage.do("kill A", "restart B")
    stage.wait(20)
    assert stage.holds("lost == 0")


def test_an_old_leaders_unacknowledged_write_does_not_come_back() -> None:
    """B leads without any write and dies. The entry that began its term keeps A from winning (Raft §8)."""
    stage = Staged()
    stage.do("set election-timeout-max 20s on C", "set election-timeout-min 20s on C")
    stage.wait(1)
    stage.do("partition A | B C", "write x 1")
    stage.until("leader == B")
    stage.do("kill A")
    stage.wait(3)
    stage.do("kill B", "heal", "restart A")
    stage.wait(40)
    assert stage.holds("leader == C and store(A).x == none")


def test_a_copy_in_memory_lets_nobody_leave() -> None:
    """A node leaves only once a majority of the others has that on disk, and with it all it committed."""
    stage = Staged(3, nodes=5)
    stage.do("write y 0")
    stage.wait(5)
    stage.do("set flush 20s on D", "cut A -> E", "write x 1")
    stage.until("last_write.ok")
    stage.do("remove B")
    stage.wait(3)
    assert "B" in stage.run.simulation.nodes, "of A, C, D and E, only A and C have it on disk"
    stage.do("kill D", "restart D", "kill A")
    stage.wait(20)
    assert stage.holds("durable and committed_never_lost")


def test_what_a_dead_leader_had_only_in_memory_is_not_lost() -> None:
    """A committed entry that a dead leader had only in memory isn't lost while another node has it."""
    stage = Staged()
    stage.do("set election-timeout-max 20s on B", "set election-timeout-min 20s on B")
    stage.do("set flush 60s on C", "write x 1")
    stage.until("last_write.ok")
    stage.do("kill A")
    stage.until("leader == C")
    stage.do("kill C")
    assert stage.holds("lost == 0")
    stage.do("restart A")
    stage.until("leader == A or leader == B")
    assert stage.holds("lost == 0 and durable")


def test_an_operation_that_stood_twice_may_be_truncated_whole() -> None:
    """Without idempotent retries, a log can hold the same write twice, and both can be truncated."""
    stage = Staged(idempotent_retries=False, retries=3, operation_timeout=1_000_000)
    stage.do("write x 0")
    stage.wait(2)
    stage.do("partition A client 1 | B C client 2", "write x 1 by 1 to A")
    stage.wait(4)
    assert stage.run.simulation.nodes["A"].replicas[0].log.last_index >= 3
    stage.until("leader == B or leader == C")
    stage.wait(2)
    stage.do("heal")
    stage.wait(10)
    assert stage.holds("log(A) == log(leader)")


def test_a_former_leader_shows_what_a_follower_shows() -> None:
    """Under sync replication, a leader hides a write that a dead follower is missing, but shows it after
    becoming a follower."""
    stage = Staged(replication="sync", failover="manual")
    stage.do("kill C", "write x 1")
    stage.wait(4)
    assert stage.holds("node(A).commit_index == 1 and node(B).commit_index == 1")
    assert stage.holds("store(A).x == none and store(B).x == 1")
    stage.do("promote B")
    stage.wait(2)
    assert stage.holds("node(A).role == follower and store(A).x == 1")


# --- reads ------------------------------------------------------------------------------------------


def test_who_has_seen_that_nothing_is_there_does_not_see_it_come_back() -> None:
    """A monotonic-reads session that has seen a key deleted never sees the old value on another node."""
    stage = Staged(session="monotonic-reads", replication="async")
    stage.do("write x 1")
    stage.wait(3)
    stage.do("latency A -> C 5s", "delete x")
    stage.wait(2)
    stage.do("read x by 2 from B")
    stage.until("last_read.ok")
    assert stage.holds("last_read.value == none")
    assert stage.run.state["operations"]["3"]["version"] == 2
    stage.do("read x by 2 from C")
    stage.wait(1)
    assert stage.holds("last_read.pending")
    stage.wait(5)
    assert stage.holds("last_read.value == none and monotonic_reads")


def test_a_new_leader_vouches_for_nothing_before_it_shows_what_it_took_over() -> None:
    """A new leader answers a waiting read only after applying the entries it inherited."""
    stage = Staged(session="bounded-staleness", staleness_bound=2_000_000)
    stage.do("set election-timeout-max 20s on C", "set election-timeout-min 20s on C", "write x 1")
    stage.wait(4.5)
    stage.do("write x 2")
    stage.until("last_write.ok")
    stage.do("kill A")
    stage.wait(2.5)
    stage.do("read x by 2 from B")
    stage.until("last_read.ok")
    assert stage.holds("last_read.value == 2 and bounded_staleness")


def test_a_read_waits_for_the_commit_when_the_policy_becomes_stricter() -> None:
    """Under async, A shows x = 1 at once. Under quorum it may not, until the entry is committed."""
    stage = Staged(replication="async", leader_reads="read-index")
    stage.do("set flush 8s on B", "set flush 8s on C", "write x 1")
    stage.until("last_write.ok")
    stage.do("set replication quorum", "read x")
    stage.wait(3)
    assert stage.holds("last_read.pending and node(A).commit_index == 0")
    stage.until("last_read.ok", 10)
    assert stage.holds("last_read.value == 1 and node(A).commit_index == 1")


def test_a_minority_proves_no_leader() -> None:
    """With read-index, one follower of four isn't enough to answer a read."""
    stage = Staged(nodes=5, leader_reads="read-index")
    stage.do("partition A B | C D E", "read x")
    stage.wait(3)
    assert stage.holds("last_read.pending")


def test_a_read_that_names_the_leader_is_proved_too() -> None:
    """A has been replaced without noticing. With read-index, it doesn't answer even a read that names it."""
    stage = Staged(leader_reads="read-index", **QUICK)
    stage.do("write x 1")
    stage.wait(3)
    stage.do("partition A client 1 | B C client 2")
    stage.until("leaders == 2")
    stage.do("write x 2 by 2 to leader")
    stage.until("last_write.ok")
    stage.do("read x by 1 from A")
    stage.wait(1)
    assert stage.holds("last_read.pending")
    stage.do("heal")
    stage.until("last_read.ok")
    assert stage.holds("last_read.value == 2 and linearizable")


# --- leaders that others can't answer -----------------------------------------------------------------


def test_a_leader_that_hears_nobody_steps_down() -> None:
    """A's heartbeats arrive, so nobody stands for election, but no answer reaches A. With the quorum check,
    it steps down, and another node takes the write (Raft thesis §6.2)."""
    stage = Staged(retries=10)
    stage.wait(2)
    stage.do("cut B -> A", "cut C -> A", "write x 1")
    stepped = stage.until_event(lambda event: isinstance(event, events.LeaderStepped))
    assert (stepped.node, stepped.reason) == ("A", "no majority")
    stage.until("last_write.ok")
    assert not stage.holds("leader == A")
    stage.until("node(A).role == candidate")
    assert not any("since it started" in (step["text"] or "") for step in stage.run.take_steps())


def test_slow_answers_depose_no_leader() -> None:
    """Answers that take longer than an election timeout still count, as long as they keep coming."""
    stage = Staged()
    for seconds in (4, 8):
        stage.do(f"latency followers -> A {seconds}s")
        stage.wait(15)
        assert stage.holds("leader == A and term == 1")


def test_pre_vote_protects_a_leader_after_a_failed_hand_over() -> None:
    """A's successor never took over. When C misses heartbeats, A still says that it leads."""
    stage = Staged(pre_vote=True)
    stage.do("drop next hand-over A -> B", "switchover B")
    stage.until_event(lambda event: isinstance(event, events.HandOverEnded))
    stage.do(*["drop next heartbeat A -> C"] * 8)
    stage.wait(20)
    assert stage.holds("leader == A and term == 1")


# --- messages ---------------------------------------------------------------------------------------


def test_a_message_is_delivered_once_however_often_that_is_asked() -> None:
    """A message is delivered only once, even if `deliver` is used twice and the receiver is then paused."""
    stage = Staged()
    stage.do("write x 1")
    stage.wait(0.36)
    (append, *_) = stage.flying("append")
    stage.do(f"deliver message {append}", f"deliver message {append}", "pause B")
    stage.wait(1)
    stage.do("resume B")
    stage.wait(1)
    assert stage.holds("node(B).last_index == 1")


def test_a_try_that_was_refused_is_not_carried_out_later() -> None:
    """A refused write isn't carried out when a duplicate of the request arrives later."""
    stage = Staged(failover="manual", operation_timeout=900_000)
    stage.wait(3)
    stage.do("kill A")
    stage.wait(1)
    stage.do("kill B", "restart B", "write x 9 to B")
    (request,) = stage.flying("write")
    stage.do(f"duplicate message {request}")
    (copy,) = [number for number in stage.flying("write") if number != request]
    stage.do(f"delay message {copy} 3s")
    stage.wait(2)
    assert stage.holds("op(1).failed")
    stage.do("promote B")
    stage.wait(5)
    stage.do("read x by 2 from B")
    stage.wait(2)
    assert stage.holds("last_read.value == none and linearizable")
    lives = stage.run.judges.ledger.lives.values()
    assert [verdict.held for verdict in check_history([as_history(life) for life in lives])] == [True]


# --- pre-vote -----------------------------------------------------------------------------------------


def test_a_candidate_that_is_cut_off_asks_before_it_takes_another_term() -> None:
    """With pre-vote, an isolated candidate doesn't keep raising its term, so the leader stays in place when
    the network heals (Raft thesis §9.6)."""
    stage = Staged(pre_vote=True)
    stage.do("write x 1")
    stage.wait(3)
    stage.do("kill A")
    candidate = stage.until_event(lambda event: isinstance(event, events.ElectionStarted)).node
    other = "C" if candidate == "B" else "B"
    stage.do(f"partition {candidate} | {other} A", "restart A")
    stage.wait(30)
    term = stage.run.simulation.nodes[candidate].replicas[0].term
    assert term == 2
    leader = stage.run.evaluate("leader")
    stage.do("heal")
    stage.wait(10)
    assert stage.run.evaluate("leader") == leader


@pytest.mark.slow
@pytest.mark.parametrize("seed", tiers.cases([7, 8, 9], by_day=[7]))
@pytest.mark.parametrize("rate", tiers.cases([4, 8, 10], by_day=[8]))
def test_a_slow_link_makes_entries_late_not_fewer(seed: int, rate: int) -> None:
    """A follower behind a slow link lags by a constant amount instead of falling further behind. The link is
    slow from the start, so every reply is older than the newest heartbeat."""
    staged = Staged(seed, replication="async", window=128)
    staged.do("latency A -> C 3s", f"load writes {rate}/s")
    staged.wait(40)
    early = staged.run.evaluate("lag(C)")
    staged.wait(60)
    late = staged.run.evaluate("lag(C)")
    assert early < 6 * rate
    assert late < 6 * rate


def test_a_window_that_is_too_small_for_the_link_does_make_them_fewer() -> None:
    """A small window limits throughput on a slow link: 10 entries per 3.3 s round trip."""
    staged = Staged(7, replication="async", window=10)
    staged.do("latency A -> C 3s", "load writes 10/s")
    staged.wait(20)
    early = staged.run.evaluate("lag(C)")
    staged.wait(20)
    grown = staged.run.evaluate("lag(C)") - early
    assert 20 * 5 < grown < 20 * 10


# --- without the rules -----------------------------------------------------------------------------


def _believes_any_one(original: Any) -> Any:
    """Count one follower's reply as if all followers had confirmed the leader."""

    def confirm(self: RaftLeader, progress: Any, answered_round: int) -> None:
        for each in self.progress.values():
            if each is not progress:
                each.round = max(each.round, answered_round)
        original(self, progress, answered_round)

    return confirm


def _keeps_its_lease(original: Any) -> Any:
    def maybe_hand_over(self: RaftLeader) -> None:
        original(self)
        self.may_lease = True

    return maybe_hand_over


def _counts_copies_of_an_older_term(original: Any) -> Any:
    def reached_index(self: Leader, replication: str) -> int:
        settings = self.machine.settings
        self.machine.settings = settings.changed("commit-only-own-term", False)
        try:
            return int(original(self, replication))
        finally:
            self.machine.settings = settings

    return reached_index


def _forgets_what_was_deleted(original: Any) -> Any:
    def take_effect(self: RaftReplica, entry: LogEntry) -> bool:
        changed = bool(original(self, entry))
        self.deleted.clear()
        return changed

    return take_effect


def _vouches_at_once(_: Any) -> Any:
    return lambda self: self.started_us if self.confirmed_us is None else self.confirmed_us


def _trusts_todays_timeout(_: Any) -> Any:
    return lambda self: self.may_lease and self.trusts_leader()


def _has_no_barrier(original: Any) -> Any:
    def obstacle(self: Replica, request: Any) -> Any:
        found = original(self, request)
        return None if found and found[0] == "commit" else found

    return obstacle


def _proves_no_named_read(original: Any) -> Any:
    return lambda self, source, request: (
        original(self, source, request) if request.leader_only else self.replica.answer_read(source, request)
    )


test_without_the_rule_its_test_fails = mutation_test({
    "only a majority proves a leader": (
        RaftLeader, "_confirm", _believes_any_one,
        test_a_minority_proves_no_leader),
    "a hand-over ends the lease": (
        RaftLeader, "_maybe_hand_over", _keeps_its_lease,
        test_a_leader_that_hands_over_gives_up_its_lease),
    "an older term's copies don't count": (
        Leader, "reached_index", _counts_copies_of_an_older_term,
        test_semi_sync_counts_no_copies_of_an_older_terms_entry),
    "a deleted key has a version": (
        RaftReplica, "_take_effect", _forgets_what_was_deleted,
        test_who_has_seen_that_nothing_is_there_does_not_see_it_come_back),
    "a new leader first applies its log": (
        RaftLeader, "vouched_us", _vouches_at_once,
        test_a_new_leader_vouches_for_nothing_before_it_shows_what_it_took_over),
    "a refused attempt stays refused": (
        RaftReplica, "_is_first_copy", returns(True),
        test_a_try_that_was_refused_is_not_carried_out_later),
    "a lease is made of promises": (
        RaftLeader, "has_lease", _trusts_todays_timeout,
        test_a_lease_is_as_long_as_the_followers_promise),
    "a lease's end is stored": (
        RaftLeader, "has_lease", _trusts_todays_timeout,
        test_a_lease_that_has_run_out_does_not_come_back),
    "a promise outlasts the settings": (
        RaftReplica, "promise", returns(None),
        test_a_promise_is_kept_when_settings_change),
    "a promotion waits for the lease": (
        RaftReplica, "promote", preceded_by(lambda self: setattr(self, "promised_until_us", 0)),
        test_a_promoted_node_waits_for_the_old_leaders_lease_to_end),
    "a voter keeps its promise": (
        RaftReplica, "_ignores", returns(False),
        test_a_voter_ignores_a_promoted_leader_while_it_has_promised_another),
    "an unanswered leader steps down": (
        RaftLeader, "_hears_majority", returns(True),
        test_a_leader_that_hears_nobody_steps_down),
    "an answer counts from its arrival": (
        RaftLeader, "_hears_majority",
        lambda _: lambda self: self.confirmed_us is None or self.trusts_leader(),
        test_slow_answers_depose_no_leader),
    "a leader's trust isn't its lease": (
        RaftLeader, "trusts_leader", lambda original: lambda self: self.may_lease and original(self),
        test_pre_vote_protects_a_leader_after_a_failed_hand_over),
    "a term begins with its own entry": (
        Leader, "_append", lambda original: lambda self, entry: entry.kind == "noop" or original(self, entry),
        test_an_old_leaders_unacknowledged_write_does_not_come_back),
    "a stricter policy is a barrier": (
        Replica, "_obstacle", _has_no_barrier,
        test_a_read_waits_for_the_commit_when_the_policy_becomes_stricter),
    "a named leader proves itself": (
        Leader, "_on_read", _proves_no_named_read,
        test_a_read_that_names_the_leader_is_proved_too),
})  # fmt: skip
