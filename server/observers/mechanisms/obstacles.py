"""Why does an operation have no result? If there's no leader, `vacancies.py` says why."""

from __future__ import annotations

from typing import NamedTuple

from server.observers.analysis.answers import Obstacle
from server.observers.analysis.timeline import NOW
from server.observers.guarantees import Life
from server.observers.mechanisms import leaders
from server.observers.mechanisms.acknowledgements import LEADERLESS, left_isr
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.upstreams import acts_as_leader
from server.observers.mechanisms.waits import minimum_in_sync
from server.observers.narration import reasons
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import all_named, listed, opening
from server.simulator.cluster import events
from server.simulator.cluster.phrases import EXACT, counted, duration


class Unanswered(NamedTuple):
    """An operation that's pending, or that ended without a result."""

    operation: Life
    obstacle: Obstacle

    @property
    def sequence(self) -> int:
        """The event at which it ended, or the present."""
        return self.operation.returned_sequence or NOW

    @property
    def client(self) -> str:
        """The words `Client 1`."""
        return f"Client {self.operation.client}"

    def tense(self, present: str, past: str) -> str:
        """Return the words that fit the time."""
        return present if self.operation.outcome == "pending" else past

    def because(self) -> str:
        """Return the account's own reason, as a sentence."""
        return reasons.obstacle_sentence(self.obstacle, self.operation)


def _about(run: Context, asked: Unanswered) -> Clause:
    obstacle, number = asked.obstacle, asked.operation.operation
    reason = obstacle.detail or obstacle.reason
    return Clause(nodes=(obstacle.node,), operation=number, sequence=asked.sequence, reason=reason)


UNANSWERED = Question[Unanswered]("unanswered", "obstacle", _about)
DETOUR = declare("detour", "detour")
UNKNOWN_OUTCOME = Mechanism("unknown-outcome", "an unknown outcome", "lessons/safe-retries", ("retries",))
_ENDS = {
    "died": "died",
    "froze": "froze",
    "shut down": "was shut down",
    "deposed": "stopped being the leader",
}


def outcome_in_doubt(run: Context, write: Life) -> str:
    """Say whether a write that got no answer has happened all the same."""
    having, leader = run.account.having(write), run.account.leader(run.shard)
    if not write.is_mutation:
        return ""
    if not having:
        copies = write.records[-1].copies if write.records else {}
        if dropped := sorted(node for node, copy in copies.items() if copy.gone_because == "conflict"):
            return (
                f"{listed(dropped)} discarded {write.noun} to match a newer leader's log, so it's on no "
                "node, but the client has no way to know that."
            )
        return opening(f"{write.noun} is on no node, but the client has no way to know that.")
    if leader and leader in having:
        if inherited := _inherited(run, write, leader):
            return f"{inherited}, but the client can't know that."
        return opening(
            f"{write.noun} is on {listed(having)}, so it has happened, but the client can't know that."
        )
    where = f"only on {having[0]}" if len(having) == 1 else f"on {listed(having)}"
    if leader is not None:
        return opening(
            f"{write.noun} is {where}, and {leader} leads without it, but the client can't know that."
        )
    return opening(f"{write.noun} is {where}, and the client can't tell whether it will last.")


def _inherited(run: Context, write: Life, leader: str) -> str:
    """Say what a leader has done with a write from before its time; empty if it logged the write itself."""
    record = write.records[-1]
    started = run.timeline.last(events.LeaderStarted, record.created_sequence, node=leader, shard=run.shard)
    if started is None or started.how == "resumed":
        return ""
    kept = f"{leader} kept {write.noun} when it took over"
    # Counting copies commits no entry of an earlier term (Raft §5.4.2, figure 8).
    family, rule = run.account.family, "commit-only-own-term"
    if family.has_elections and rule not in family.unused_settings and run.account.setting(rule):
        if record.committed_us is None:
            return f"{kept}, and can only commit it with an entry of its own term"
        if record.committed_us >= started.at_us:
            return f"{kept}, and committed it with the first entry of its own term"
    return f"{kept}, so it has happened"


def _real_leader(run: Context, asked: Unanswered) -> str:
    """Say which other node leads, and what keeps the client from it; empty if none does."""
    leader, client = run.account.leader(run.shard), asked.operation.client
    if leader is None or leader == asked.obstacle.node:
        return ""
    away = run.out_of_reach(client, [leader])
    return f"{leader} is the leader, but {away}." if away else f"{leader} is the leader."


@UNANSWERED.answered_by(Mechanism("fire-and-forget", "fire and forget", "interview/acks-all", ("wait-for",)))
def _unasked(run: Context, asked: Unanswered) -> Story | None:
    if asked.obstacle.reason != "unasked":
        return None
    sent = f"With acks=0, client {asked.operation.client} sent the write and asked for no answer."
    return story(sent, outlook=outcome_in_doubt(run, asked.operation))


@UNANSWERED.answered_by(Mechanism("client-cut-off", "a client that's cut off", "lessons/partitions"))
def _client_cut_off(run: Context, asked: Unanswered) -> Story | None:
    node, client = asked.obstacle.node, asked.operation.client
    if asked.obstacle.reason != "unreachable" or asked.obstacle.detail != "cut off":
        return None
    leader, outlook = run.account.leader(run.shard), ""
    if condition := run.condition(node):
        outlook = f"Besides, {node} is {condition}."
    elif leader == node and leaders.is_backed(run, node):
        outlook = f"{node} itself is healthy, and {leaders.backing(run, node)}."
    elif leader not in (None, node):
        outlook = f"{leader} leads by now, but the client hasn't heard that from anybody."
    can = asked.tense("can't", "couldn't")
    if run.is_cut_at(client, node, asked.sequence) or not run.is_cut_at(node, client, asked.sequence):
        lost = f"{asked.client} {can} reach {node}, so its request never arrived."
        if asked.operation.outcome == "unknown" and asked.operation.is_mutation:
            return story(lost, "To the client, that looks the same as a lost reply.", outlook=outlook)
        return story(lost, outlook=outlook)
    return story(f"Messages from {node} {can} reach client {client}, so no answer came.", outlook=outlook)


@UNANSWERED.answered_by(
    Mechanism(
        "request-to-silent-node", "a request to a failed node", "lessons/outage", ("retries", "discovery")
    )
)
def _silent_node(run: Context, asked: Unanswered) -> Story | None:
    node, operation, leader = asked.obstacle.node, asked.operation, run.account.leader(run.shard)
    is_refused = asked.obstacle.detail in ("down", "shutting down")
    is_running = run.state_at(node, asked.sequence) == "up"
    begun = run.account.newest(events.ShutdownStarted, node)
    has_ended = begun and run.timeline.last(events.NodeKilled, begun.sequence, asked.sequence, node=node)
    if is_refused and begun and not has_ended:
        silent = run.out_of_reach(node, run.others(node), asked.sequence)
        return story(
            f"{node} had begun to shut down, so it refused the connection.",
            f"It only stops once its followers have its whole log, and {silent}." if silent else "",
            reason="shutting down",
        )
    if is_refused:
        state = "being rebuilt" if is_running and run.account.is_rebuilding(node, run.shard) else "down"
        sent = f"{asked.client} sent {operation.noun} to {node}, which was {state}"
        return story(f"{sent}, so its connection was refused.", outlook=_real_leader(run, asked))
    if asked.obstacle.reason != "unreachable":
        return None
    condition = {"paused": "frozen"}.get(asked.obstacle.detail, asked.obstacle.detail)
    sent = f"{asked.client} sent {operation.noun} to {node}, which was {condition}, and no error came back."
    waits = "It can't tell a silent node from a slow one, so it keeps waiting."
    if operation.outcome != "pending":
        waits = f"It waited {duration((operation.returned_us or 0) - operation.called_us)}, and then gave up."
    elif run.account.setting("operation-timeout"):
        waits = (
            f"It can't tell a silent node from a slow one, so it waits up to {run.time('operation-timeout')}."
        )
    outlook = ""
    if leader not in (None, node) and operation.is_on_leader_path:
        outlook = f"{leader} is the leader, but the request never went there."
    return story(sent, waits, outlook=outlook)


@UNANSWERED.answered_by(UNKNOWN_OUTCOME)
def _in_doubt(run: Context, asked: Unanswered) -> Story | None:
    if asked.obstacle.reason not in (*_ENDS, "reply lost", "request lost", "given up"):
        return None
    first = asked.because()
    if asked.obstacle.reason in _ENDS:
        got, answer = ("logged", "say OK") if asked.operation.records else ("received", "answer")
        had = f"{asked.obstacle.node} had {got} {asked.operation.noun}"
        first = f"{had}, but {_ENDS[asked.obstacle.reason]} before it could {answer}."
        if (asked.obstacle.reason, asked.obstacle.detail) == ("deposed", "no majority"):
            first = f"{had}, but no majority answered it, so it stepped down before it could {answer}."
    return story(first, outlook=outcome_in_doubt(run, asked.operation))


MIN_IN_SYNC = Mechanism("min-in-sync", "too few replicas in sync", "interview/acks-all", ("min-in-sync",))


@UNANSWERED.answered_by(MIN_IN_SYNC)
def _too_few_in_sync(run: Context, asked: Unanswered) -> Story | None:
    node, noun = asked.obstacle.node, asked.operation.noun
    view = run.account.in_sync.get((node, run.shard))
    is_frozen = asked.obstacle.reason == "waiting" and view is not None and view.is_frozen
    if not run.account.family.followers_fetch or not (
        is_frozen or asked.obstacle.detail == "too few in sync"
    ):
        return None
    left = left_isr(run, node, asked.sequence)
    minimum = f"{run.switch('min-in-sync')} is {minimum_in_sync(run)}"
    return story(
        f"{left}." if left else "",
        f"{minimum}, so {node} wouldn't confirm {noun} with fewer copies than that.",
    )


@UNANSWERED.answered_by(Mechanism("isr-wait", "a silent replica in the ISR", "interview/acks-all"))
def _waiting_for_isr(run: Context, asked: Unanswered) -> Story | None:
    node, wait = asked.obstacle.node, asked.obstacle.wait
    if not run.account.family.followers_fetch or wait is None or not wait.silent:
        return None
    silent, are = (
        listed(wait.silent),
        asked.tense(verb_for("are", wait.silent), "was" if len(wait.silent) == 1 else "were"),
    )
    is_cut_off = run.is_apart(node, "controller", asked.sequence)
    view = f"{node}'s copy of it" if is_cut_off else "it"
    waits = (
        f"acks=all waits for every replica in the ISR, and {silent} {are} still in {view}, "
        f"although {run.out_of_reach(node, wait.silent, asked.sequence)}."
    )
    if is_cut_off:
        can = asked.tense("can't", "couldn't")
        rule = f"{node} can only shrink the ISR through the controller, which it {can} reach."
        return story(waits, rule, reason="no controller")
    unheard = [each for each in wait.silent if run.out_of_reach("controller", [each], asked.sequence)]
    if unheard == wait.silent:
        rule = f"The controller only drops a replica after {run.time('session-timeout')} of silence."
        return story(waits, rule, reason="silent")
    rule = f"{node} only drops a replica that has lagged for at least {run.time('lag-timeout')}."
    return story(waits, rule, reason="lagging")


BLOCKED_WRITE = Mechanism(
    "blocked-write", "a write that waits for its copies", "lessons/what-ok-promises", is_ordinary=True
)


@UNANSWERED.answered_by(
    Mechanism("row-lock", "a lock held by a waiting commit", "interview/synchronous-commit")
)
def _locked(run: Context, asked: Unanswered) -> Story | None:
    rule = "A commit keeps its locks until it's confirmed, so later writes to that row queue behind it."
    return story(asked.because(), rule) if asked.obstacle.reason == "locked" else None


@UNANSWERED.answered_by(BLOCKED_WRITE)
def _waiting(run: Context, asked: Unanswered) -> Story | None:
    node, wait, noun = asked.obstacle.node, asked.obstacle.wait, asked.operation.noun
    if asked.obstacle.reason != "waiting":
        return None
    if wait is not None and wait.is_for_itself:
        return story(asked.because())
    condition = run.account.rules.condition(node, asked.operation.replication, run.shard)[0]
    if wait is not None and wait.needed > wait.counted:
        count = f"only {wait.counted}" if wait.counted else "none"
        needs = f"{node} needs {counted(wait.needed, 'synchronous follower')} to confirm {noun}"
        return story(f"{needs}, and {asked.tense('has', 'had')} {count}.")
    if not condition.needed:
        return story(asked.because())
    can = asked.tense("can't", "couldn't")
    needs = f"{node} {can} say OK to {noun} without a confirmation from {leaders.awaited(condition)}"
    if run.account.family.writes_choose_wait:
        asks = asked.tense("asks", "asked")
        needs = f"The client's WAIT {asks} for a confirmation of {noun} from {leaders.awaited(condition)}"
    if (asked.operation.replication or run.setting_at("replication", node, asked.sequence)) == "quorum":
        needs += ", because a write needs a majority"
    late = tuple(wait.missing) if wait else condition.nodes
    if wait is not None and wait.timeout_us:
        needs += (
            f", and waits up to {run.with_name(duration(wait.timeout_us, EXACT), 'semi-sync-timeout')} for it"
        )
    return story(f"{needs}.", _confirmations_on_the_way(run, asked, late))


def _confirmations_on_the_way(run: Context, asked: Unanswered, nodes: tuple[str, ...]) -> str:
    """Say why followers that have a write haven't confirmed it."""
    node, having = asked.obstacle.node, run.account.having(asked.operation)
    mute = [each for each in nodes if each in having and run.is_cut_at(each, node, asked.sequence)]
    if mute:
        gets = asked.tense("gets", "got")
        return f"{all_named(mute)} received it, but no confirmation {gets} back to {node} over the cut link."
    for each in nodes:
        if each in having and (delay_us := run.delay_us(each, node, asked.sequence)):
            return f"{each} received it, but its confirmation takes {duration(delay_us, EXACT)} to get back."
    return ""


@UNANSWERED.answered_by(
    Mechanism("min-replicas", "too few good replicas", "interview/redis-loses-writes", ("min-followers",))
)
def _too_few_replicas(run: Context, asked: Unanswered) -> Story | None:
    node = asked.obstacle.node
    if asked.obstacle.detail != "too few":
        return None
    away = run.out_of_reach(node, run.others(node), asked.sequence)
    needed = counted(run.account.setting("min-followers"), "follower")
    return story(
        f"{run.switch('min-followers')} makes {node} refuse writes unless {needed} "
        f"reported within {run.time('follower-lag')}.",
        f"Too few had, because {away}." if away else f"Too few followers were connected to {node}.",
    )


@UNANSWERED.answered_by(Mechanism("read-only-leader", "a read-only leader", "lessons/failover"))
def _read_only_leader(run: Context, asked: Unanswered) -> Story | None:
    node, name = asked.obstacle.node, run.switch("standby-writes")
    if asked.obstacle.detail != "read only" or not asked.obstacle.is_by_leader:
        return None
    refused = f"{node} was the leader, but {name} applied to it too, so it refused {asked.operation.noun}."
    started = run.timeline.last(events.LeaderStarted, before=asked.sequence, node=node, shard=run.shard)
    if started is None or started.how != "resumed":
        return story(refused)
    return story(refused, f"Since its restart, {node} has had the same configuration as its followers.")


@UNANSWERED.answered_by(Mechanism("write-to-follower", "a request to a follower", "lessons/one-writer"))
def _not_the_leader(run: Context, asked: Unanswered) -> Story | None:
    node, operation = asked.obstacle.node, asked.operation
    if (
        asked.obstacle.detail not in ("read only", "not leader", "follower")
        or asked.obstacle.reason != "refused"
    ):
        return None
    why = "followers only copy a leader's writes" if operation.is_mutation else "this read is for the leader"
    return story(
        f"{asked.client} sent {operation.noun} to {node}, which was a follower, and {why}.",
        outlook=_real_leader(run, asked),
    )


@UNANSWERED.answered_by(
    Mechanism("read-without-leader", "a read that can't be proven fresh", "lessons/fresh-reads")
)
def _unproven_read(run: Context, asked: Unanswered) -> Story | None:
    node = asked.obstacle.node
    if asked.obstacle.reason != "deferred" or asked.obstacle.detail not in ("proof", "leader", "startup"):
        return None
    away = run.out_of_reach(node, run.others(node), asked.sequence)
    check = (
        "a majority confirms that it still leads"
        if asked.obstacle.detail == "proof"
        else "a leader tells it what's committed"
    )
    rule = f"Reads are linearizable here, so {node} only answers once {check}."
    if asked.obstacle.detail == "startup":
        rule = f"After a restart, {node} only answers reads once it has caught up with a leader."
    return story(
        rule,
        f"That {asked.tense('has', 'had')}n't happened, because {away}." if away else "",
    )


OVERLOAD = Mechanism("overload", "overload", "lessons/scaling-reads")


@UNANSWERED.answered_by(OVERLOAD)
def _overloaded(run: Context, asked: Unanswered) -> Story | None:
    node = asked.obstacle.node
    if asked.obstacle.detail != "queue full":
        return None
    capacity = run.account.setting("capacity", node)
    return story(
        f"{node} handles {capacity} requests a second, and more than that arrived, so its queue was full."
    )


@UNANSWERED.answered_by(LEADERLESS)
def _too_few_answers(run: Context, asked: Unanswered) -> Story | None:
    node, is_write = asked.obstacle.node, asked.operation.is_mutation
    if asked.obstacle.reason != "too few answers":
        return None
    needed = counted(run.account.setting("write-quorum" if is_write else "read-quorum"), "replica")
    away = run.out_of_reach(node, run.others(node), asked.sequence)
    return story(f"{node} needs answers from {needed}, counting itself, but {away or 'too few came'}.")


@UNANSWERED.answered_by(
    Mechanism("round-trip", "a request's round trip", "lessons/one-writer", is_ordinary=True)
)
def _under_way(run: Context, asked: Unanswered) -> Story | None:
    node, operation = asked.obstacle.node, asked.operation
    if asked.obstacle.reason == "disk":
        flush = duration(run.account.setting("flush", node), EXACT)
        return story(
            f"{node} only answers once {operation.noun} is on its own disk, and a flush there takes {flush}."
        )
    if asked.obstacle.reason != "late":
        return None
    delay_us = run.delay_us(node, operation.client) or run.account.setting("client-latency")
    takes = f"messages between it and client {operation.client} take about {duration(delay_us)}"
    if operation.confirmed_by or operation.answers:
        return story(f"{node} has already answered, but {takes}.")
    return story(f"The request hasn't reached {node} yet, because {takes}.")


def resent(run: Context, operation: Life, node: str) -> Clause | None:
    """Say why an operation ended up at `node`, if it first went to another one."""
    first = run.timeline.last(events.OperationStarted, operation=operation.operation)
    if first is None or first.target == node:
        return None
    why = run.condition(first.target, first.sequence)
    if not why and run.is_apart(operation.client, first.target, first.sequence):
        why = "out of its reach"
    which = f"was {why}" if why else "didn't serve the request"
    retry = run.timeline.first(events.OperationRetried, operation=operation.operation)
    is_turned_away = retry is not None and retry.reason in ("redirected", "no leader known")
    if not why and is_turned_away and not acts_as_leader(run, first.target, first.sequence):
        which = "wasn't the leader"
    text = f"Client {operation.client} first asked {first.target}, which {which}, and then tried {node}."
    return run.clause(DETOUR, text, first.target, other=node, operation=operation.operation)
