"""Tests of the leader's rules on a single replica, with messages and time under the test's control."""

from __future__ import annotations

from typing import Any

import pytest

from server.simulator.cluster.events import (
    EntryAppended,
    LeaderStepped,
    RequestDeduplicated,
    RequestRefused,
    WriteAcknowledged,
)
from server.simulator.cluster.messages import (
    ClientReply,
    ClientRequest,
    Members,
    TimeoutNow,
)
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from tests.support.driving import (
    MS,
    SECOND,
    HandMachine,
    agrees,
    answers,
    append,
    ask,
    changed,
    entries,
    machine_of,
    rejects,
    replica_with,
    terms,
)
from tests.support.mutations import mutation_test, preceded_by, returns

# --- the leader: commitment ----------------------------------------------------------------------


def leader_with(*terms: int, term: int, committed: int = 0, **settings: object) -> RaftReplica:
    """Return node A as the new leader of `term`, with entries of earlier terms on its disk."""
    machine = HandMachine("A", changed(**settings))
    replica = replica_with(*terms, machine=machine)
    replica.commit_index = replica.applied_index = committed
    replica.rebuild_store(committed)
    replica.lead(term, "elected", ("A", "B"))
    return replica


def test_entry_of_an_older_term_is_not_committed_by_counting() -> None:
    """A leader commits entries of older terms only once an entry of its own term is on a majority of disks.
    Until then, another leader could still overwrite them (Raft §5.4.2, figure 8)."""
    leader = leader_with(1, 2, term=4)
    for follower in ("B", "C"):
        leader.receive(follower, agrees(4, received=2))
    assert leader.commit_index == 0
    machine_of(leader).pass_time(50 * MS)  # Its own entry 3 is on its disk …
    assert leader.commit_index == 0
    leader.receive("B", agrees(4, received=3))  # … and now on a majority.
    assert leader.commit_index == 3


@pytest.mark.parametrize("committed", [0, 1, 2])
def test_a_term_begins_with_an_empty_entry(committed: int) -> None:
    """A new leader appends a no-op entry, whether or not it inherits uncommitted ones (Raft §8)."""
    leader = leader_with(1, 1, term=2, committed=committed)
    (appended,) = machine_of(leader).happened(EntryAppended)
    assert appended.entry[:4] == (3, 2, "noop", None)


def test_a_runs_first_term_begins_with_an_empty_log() -> None:
    """The first leader appends nothing, because there's no earlier term."""
    assert machine_of(leader_with(term=1)).happened(EntryAppended) == []


def test_own_disk_counts_like_any_other() -> None:
    """The leader's flushed copy counts towards a majority, like a follower's (Raft §5.3; thesis §10.2.1)."""
    leader = leader_with(term=1, flush=200 * MS)
    leader.receive("1", ask(1))
    machine_of(leader).pass_time(199 * MS)
    assert leader.commit_index == 0
    machine_of(leader).pass_time(1 * MS)
    assert leader.commit_index == 0
    leader.receive("B", agrees(1, received=1))
    assert leader.commit_index == 1


def test_copies_in_memory_count_only_at_level_received() -> None:
    """A copy in memory counts towards a commit at level `received`, but not at level `flushed`."""
    for level, commit_index in (("flushed", 0), ("received", 1)):
        leader = leader_with(term=1, level=level)
        leader.receive("1", ask(1))
        machine_of(leader).pass_time(50 * MS)
        leader.receive("B", agrees(1, received=1, flushed=0))
        assert leader.commit_index == commit_index, level


def test_replies_of_an_older_term_and_of_strangers_count_nothing() -> None:
    """Replies from an older term or an unknown node don't count towards a commit (Raft §5.1)."""
    leader = leader_with(1, term=3)
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(2, received=2))
    leader.receive("Z", agrees(3, received=2))
    assert leader.commit_index == 0


def test_late_smaller_reply_takes_nothing_back() -> None:
    """A late reply with a lower index doesn't reduce a follower's match index (Raft figure 2, matchIndex)."""
    leader = leader_with(term=1, replication="sync", apply=0)
    leader.receive("1", ask(1))
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(1, received=1))
    leader.receive("B", agrees(1, received=0))
    leader.receive("C", agrees(1, received=1))
    assert [reply.outcome for reply in answers(leader)] == ["ok"]
    machine_of(leader).take_sent()
    machine_of(leader).pass_time(SECOND)
    assert machine_of(leader).take_sent("B") == [append(1, previous=(1, 1), commit=1)]


# --- the leader: copying -------------------------------------------------------------------------


def test_leader_sends_only_what_is_on_its_own_disk() -> None:
    """The leader sends only entries that are flushed to its own disk (PostgreSQL 15, walsender)."""
    leader = leader_with(term=1)
    machine = machine_of(leader)
    leader.receive("B", agrees(1, received=0))
    machine.take_sent()
    leader.receive("1", ask(1))
    machine.pass_time(50 * MS - 1)
    leader.receive("B", agrees(1, received=0))
    assert machine.take_sent() == []
    machine.pass_time(1)
    (message,) = machine.take_sent("B")
    assert message == append(1, (leader.log.entries[0],))


def test_leader_probes_with_one_message_at_a_time() -> None:
    """The leader sends a follower one message at a time until it agrees (etcd raft, probe)."""
    leader = leader_with(*[1] * 40, term=1, committed=40, batch=2)
    machine = machine_of(leader)
    machine.take_sent()
    leader.receive("B", rejects(1, previous_index=40, hint=0))
    assert machine.take_sent("B") == [append(1, entries(1, 1), commit=40)]
    leader.receive("1", ask(1))
    machine.pass_time(50 * MS)
    assert machine.take_sent("B") == [], "the first one is still out"


def test_leader_pipelines_up_to_its_window_once_a_follower_agrees() -> None:
    """Once a follower agrees, the leader sends ahead, up to one window past the last confirmed entry."""
    leader = leader_with(*[1] * 100, term=1, committed=100, batch=2, window=16)
    machine = machine_of(leader)
    leader.receive("B", rejects(1, previous_index=100, hint=0))
    machine.take_sent()
    leader.receive("B", agrees(1, received=2))
    assert [message.previous_index for message in machine.take_sent("B")] == list(range(2, 18, 2))
    leader.receive("B", agrees(1, received=4))
    assert [message.previous_index for message in machine.take_sent("B")] == [18]


def test_a_window_smaller_than_a_batch_holds_too() -> None:
    """A window that's smaller than a batch limits the number of entries in a message."""
    leader = leader_with(*[1] * 40, term=1, committed=40, batch=16, window=5)
    machine = machine_of(leader)
    leader.receive("B", rejects(1, previous_index=40, hint=10))
    machine.take_sent()
    leader.receive("B", agrees(1, received=26))
    assert [len(message.entries) for message in machine.take_sent("B")] == [5]


def test_an_answer_older_than_the_newest_probe_ends_the_probing() -> None:
    """A follower's answer to an older probe ends the probing. On a link slower than the heartbeat, every
    answer is to an older probe, and waiting for the latest would allow only one batch per round trip."""
    leader = leader_with(term=1)
    machine = machine_of(leader)
    machine.take_sent()
    for operation in (1, 2, 3):
        leader.receive("1", ask(operation))
        machine.pass_time(SECOND)
    machine.take_sent()
    leader.receive("B", agrees(1, received=0))
    assert machine.take_sent("B") == [], "all three are under way"
    leader.receive("1", ask(4))
    machine.pass_time(50 * MS)
    (message,) = machine.take_sent("B")
    assert message.previous_index == 3


def test_lost_probe_is_sent_again_with_the_next_heartbeat() -> None:
    """A lost probe is sent again with the next heartbeat."""
    leader = leader_with(1, term=1, committed=1)
    machine = machine_of(leader)
    leader.receive("B", rejects(1, previous_index=1, hint=0))
    (probe,) = machine.take_sent("B")[-1:]
    machine.pass_time(SECOND)
    assert machine.take_sent("B") == [probe]


def test_rejection_backs_up_over_a_whole_conflicting_term_in_one_step() -> None:
    """A rejection's hint lets the leader skip a conflicting term at once (Raft §5.3, last paragraphs)."""
    leader = leader_with(1, 1, 3, 3, 3, term=3, committed=2)
    machine = machine_of(leader)
    machine.take_sent()
    leader.receive("B", rejects(3, previous_index=5, hint=2))
    assert machine.take_sent("B") == [append(3, entries(3, 3, 3, after=2), previous=(2, 1), commit=2)]


def test_answer_to_an_older_probe_is_ignored() -> None:
    """The leader ignores a rejection of any probe but the latest (etcd raft, MaybeDecrTo)."""
    leader = leader_with(*[1] * 9, term=1, committed=9)
    leader.receive("B", rejects(1, previous_index=9, hint=6))
    machine_of(leader).take_sent()
    leader.receive("B", rejects(1, previous_index=9, hint=0))
    assert machine_of(leader).take_sent() == []


def test_follower_that_lost_its_memory_is_caught_up_again() -> None:
    """At level `received`, a follower that loses confirmed entries in a crash is sent them again."""
    leader = leader_with(1, 1, 1, term=1, committed=3, level="received")
    machine = machine_of(leader)
    leader.receive("B", agrees(1, received=3, flushed=1))
    machine.take_sent()
    leader.receive("B", rejects(1, previous_index=3, hint=1))
    assert machine.take_sent("B") == [append(1, entries(1, 1, after=1), previous=(1, 1), commit=3)]
    leader.receive("B", agrees(1, received=3))
    machine.pass_time(SECOND)
    assert machine.take_sent("B") == [append(1, previous=(3, 1), commit=3)]


def test_joiner_is_admitted_once_its_disk_is_level() -> None:
    """A new node is a learner, and a voter once its disk has caught up (Raft thesis §4.2.1)."""
    leader = leader_with(1, 1, term=1, committed=2)
    leader.receive("B", agrees(1, received=2))
    machine_of(leader).wanted = ("A", "B", "C", "D")
    leader.role.on_members_wanted()
    assert leader.members == Members(("A", "B", "C"), ("D",))
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(1, received=3))
    leader.receive("D", agrees(1, received=3, flushed=2))
    assert leader.members.learners == ("D",)
    leader.receive("D", agrees(1, received=3))
    assert leader.members == Members(("A", "B", "C", "D"))


def test_one_change_of_members_waits_for_the_other() -> None:
    """The next change waits until a majority of the new members has the last one (Raft thesis §4.1)."""
    leader = leader_with(1, term=1, committed=1)
    leader.receive("B", agrees(1, received=1))
    machine_of(leader).wanted = ("A", "B", "C", "D", "E")
    leader.role.on_members_wanted()
    machine_of(leader).pass_time(50 * MS)
    leader.role.on_members_wanted()
    leader.receive("D", agrees(1, received=2))
    assert leader.members.learners == ("D",), "D is on its own disk and a learner's"
    leader.receive("C", agrees(1, received=2))
    assert leader.members.voters == ("A", "B", "C", "D")
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(1, received=3))
    assert leader.members.learners == (), "two of four"
    leader.receive("C", agrees(1, received=3))
    assert leader.members.learners == ("E",)


def test_a_new_leader_changes_no_members_before_an_entry_of_its_term_is_committed() -> None:
    """Without that rule, two leaders could each change the members and find majorities that don't overlap
    (the correction of Raft thesis §4.1)."""
    leader = leader_with(1, term=2, committed=1)
    machine_of(leader).wanted = ("A", "B")
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(2, received=1))
    assert leader.members.voters == ("A", "B", "C")
    leader.receive("B", agrees(2, received=2))
    assert leader.members.voters == ("A", "B")


# --- the leader: clients -------------------------------------------------------------------------


def test_reads_wait_until_what_was_inherited_can_be_read() -> None:
    """A new leader answers reads once the entries it inherited are committed and applied (Raft §8)."""
    leader = leader_with(1, term=2, replication="quorum", apply=20 * MS)
    machine = machine_of(leader)
    leader.receive("1", ask(1, "read", None))
    machine.pass_time(50 * MS)
    leader.receive("B", agrees(2, received=2))
    machine.pass_time(39 * MS)
    assert answers(leader) == [], "entries 1 and 2 are committed but not applied"
    machine.pass_time(1 * MS)
    assert answers(leader) == [ClientReply(1, 1, "ok", "1.1", 1, None, 1)]


def test_reads_of_an_asynchronous_leader_wait_for_inherited_entries_only() -> None:
    """With asynchronous replication, a new leader's reads wait only until inherited entries are applied."""
    leader = leader_with(1, term=2, replication="async", apply=20 * MS)
    leader.receive("1", ask(1, "read", None))
    assert answers(leader) == []
    machine_of(leader).pass_time(20 * MS)
    assert answers(leader) == [ClientReply(1, 1, "ok", "1.1", 1, None, 1)]


def test_leader_steps_down_on_a_higher_term_and_answers_nobody() -> None:
    """A leader that sees a higher term steps down and doesn't answer waiting writes, because it can't know
    whether they'll survive (Raft §5.1)."""
    leader = leader_with(term=1, replication="sync")
    machine = machine_of(leader)
    leader.receive("1", ask(1))
    leader.receive("B", rejects(5, previous_index=0, hint=0))
    assert (leader.role.name, leader.term, leader.leader) == ("follower", 5, None)
    (stepped,) = machine.happened(LeaderStepped)
    assert (stepped.was, stepped.reason) == ("leader", "higher term")
    machine.take_sent()
    machine.pass_time(2 * SECOND)
    assert machine.take_sent() == [], "no heartbeats, no answers"
    assert terms(leader) == [1], "the entry stays until a leader says otherwise"


def retried(**settings: object) -> RaftReplica:
    """Return a leader that received the same write three times: twice before the OK and once after it."""
    leader = leader_with(term=1, replication="quorum", **settings)
    leader.receive("1", ask(1))
    leader.receive("1", ask(1, attempt=2))
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(1, received=leader.log.last_index))
    machine_of(leader).pass_time(SECOND)
    leader.receive("1", ask(1, attempt=3))
    return leader


def test_retry_is_recognised_and_not_appended_twice() -> None:
    """A retried write is appended once, and each try is answered (Raft §8, at most once by serial number)."""
    leader = retried()
    assert leader.log.last_index == 1
    assert [reply.attempt for reply in answers(leader)] == [1, 2, 3]
    assert [event.index for event in machine_of(leader).happened(RequestDeduplicated)] == [1, 1]


def test_retry_is_appended_again_when_retries_are_not_idempotent() -> None:
    """With idempotent retries off, a write that's sent three times is appended three times."""
    leader = retried(idempotent_retries=False)
    assert [each.operation for each in leader.log.entries] == [1, 1, 1]


def test_retry_to_the_next_leader_waits_for_the_inherited_entry() -> None:
    """A new leader acknowledges a retried write only after committing an entry of its own term."""
    leader = leader_with(1, term=2, replication="quorum")
    leader.receive("1", ask(101))
    machine_of(leader).pass_time(50 * MS)
    leader.receive("B", agrees(2, received=1))
    machine_of(leader).pass_time(100 * MS)
    assert answers(leader) == []
    leader.receive("B", agrees(2, received=2))
    machine_of(leader).pass_time(100 * MS)
    assert [reply.outcome for reply in answers(leader)] == ["ok"]
    assert leader.log.last_index == 2


@pytest.mark.parametrize(("expected", "outcome"), [("9", "failed"), (None, "failed"), ("1.1", "ok")])
def test_compare_and_set_that_finds_another_value_says_what_it_found(
    expected: str | None, outcome: str
) -> None:
    """A failed compare-and-set returns the value it found, changes nothing and isn't acknowledged."""
    leader = leader_with(1, term=1, committed=1, flush=0, apply=0)
    leader.receive("1", ask(7, "cas", "2", expected=expected))
    (reply,) = answers(leader)
    is_done = outcome == "ok"
    assert (reply.outcome, reply.value) == (outcome, None if is_done else "1.1")
    assert leader.store["x"][0] == ("2" if is_done else "1.1")
    assert len(machine_of(leader).happened(WriteAcknowledged)) == is_done


def test_leader_that_hands_over_refuses_new_writes_and_tells_a_level_successor() -> None:
    """A leader that's handing over refuses writes and sends `TimeoutNow` once its successor has caught up
    (Raft thesis §3.10)."""
    leader = leader_with(1, term=1, committed=1)
    machine = machine_of(leader)
    leader.receive("B", agrees(1, received=0))
    machine.take_sent()
    leader.role.hand_over("B", 0)  # type: ignore[attr-defined]
    leader.receive("1", ask(1))
    assert [event.reason for event in machine.happened(RequestRefused)] == ["handing over"]
    assert TimeoutNow(1, 0) not in machine.take_sent("B")
    leader.receive("B", agrees(1, received=1))
    assert TimeoutNow(1, 0) in machine.take_sent("B")


def test_leader_takes_writes_again_when_its_successor_never_took_over() -> None:
    """A leader accepts writes again when its successor doesn't take over in time."""
    leader = leader_with(1, term=1, committed=1, quorum_check=False)  # Nobody answers it here.
    leader.role.hand_over("B", 0)  # type: ignore[attr-defined]
    machine_of(leader).pass_time(6 * SECOND)
    leader.receive("1", ask(1))
    assert machine_of(leader).happened(RequestRefused) == []
    assert leader.log.last_index == 2


def test_dead_machine_reacts_to_nothing() -> None:
    """A crashed replica ignores every message."""
    leader = leader_with(1, term=1)
    machine = machine_of(leader)
    leader.crash()
    machine.take_sent()
    requests: list[tuple[str, object]] = [("B", agrees(1, 1)), ("B", append(1, entries(1, after=1), (1, 1)))]
    for source, message in requests:
        leader.receive(source, message)  # type: ignore[arg-type]
    assert machine.take_sent() == []
    assert leader.log.last_index == 1


def test_answered_requests_are_forgotten() -> None:
    """The leader forgets requests once they're answered, so its memory doesn't grow with every write."""
    leader = leader_with(term=1, flush=0, apply=0)
    for number in range(1, 20):
        leader.receive("1", ClientRequest(number, 1, "write", "x", "1", None, True))
    assert len(answers(leader)) == 19
    assert leader.role.waiting == {}  # type: ignore[attr-defined]


# --- without the rules -----------------------------------------------------------------------------


def _appends_every_retry(original: Any) -> Any:
    def on_client_request(self: Leader, source: str, request: Any) -> None:
        self.replica.log.index_of_operation.pop(request.operation, None)
        original(self, source, request)

    return on_client_request


test_without_the_rule_its_test_fails = mutation_test({
    "a retry is the same operation": (
        Leader, "on_client_request", _appends_every_retry,
        test_retry_is_recognised_and_not_appended_twice),
    "one change at a time": (
        RaftLeader, "_change_members", preceded_by(lambda self: setattr(self.replica, "members_index", 0)),
        test_one_change_of_members_waits_for_the_other),
    "a change waits for the term's entry": (
        RaftLeader, "_change_members", preceded_by(lambda self: setattr(self, "own_index", 0)),
        test_a_new_leader_changes_no_members_before_an_entry_of_its_term_is_committed),
    "a learner catches up first": (
        Leader, "has_caught_up", returns(True),
        test_joiner_is_admitted_once_its_disk_is_level),
    "a lost hand-over is taken back": (
        Leader, "_end_hand_over", returns(None),
        test_leader_takes_writes_again_when_its_successor_never_took_over),
})  # fmt: skip
