"""Holds each kind of clause against the simulator, by the clause's fields. No check reads a text.

A check gets a `Truth` about one clause. "B and C don't have x=2, because the links from A to them are cut" is
a `gap/partition` with the reason `cut`, so its check asks about both links and both logs.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms import diagnoses
from server.observers.mechanisms.clauses import Clause
from server.runs.playground.play import PlaygroundRun
from server.runs.why import outcomes
from server.simulator.cluster import commands
from server.simulator.cluster import events as e
from tests.support.truth import SECOND, Truth

CHECKS: dict[str, Callable[[Truth], object]] = {}
CHECKED = Counter[str]()
"""How many clauses of each kind this process has checked."""


def check(*kinds: str):
    return lambda test: CHECKS.update(dict.fromkeys(kinds, test)) or test


def false_clauses(run, clauses: Iterable[Clause]) -> list[str]:
    """Return each clause that the simulator contradicts, and each such reason that one of them cites."""
    every = dict.fromkeys(part for clause in clauses for part in (clause, *clause.cited) if part.kind)
    truth = Truth(run.simulation)
    CHECKED.update(each.kind for each in every)
    return [
        f"{each.kind} ({each.reason}): {each.text}"
        for each in every
        if not CHECKS[each.kind](truth.about(each))
    ]


def false_explanations(run) -> list[str]:
    """Return the same for *Why?* about the summary, and for the card if its result has just happened."""
    found = [outcomes.of_news(run).diagnosis]
    result = run.card.shown if isinstance(run, PlaygroundRun) else None
    if result and result.operations and result.is_plain:
        found.append(diagnoses.of_operation(outcomes.context(run), result.operations[-1]))
    stories = (each.story for each in found if each)
    return false_clauses(run, [clause for story in stories for clause in (*story.clauses, *story.longer)])


# --- reasons within sentences ---


@check("condition")
def _condition(it):
    killed = it.last(e.NodeKilled, node=it.node)
    if it.reason == "wiped":
        return it.state(it.node) == "dead" and it.last(e.DiskErased, after=killed.sequence, node=it.node)
    if it.reason == "shut down":
        return it.state(it.node) == "dead" and killed.reason == "shutdown"
    return it.state(it.node) == it.reason


@check("backing")
def _backing(it):
    if it.settings.protocol == "votes" and it.settings.failover == "automatic":
        voters = it.simulation.nodes[it.node].replicas[it.shard].majority
        return sum(it.reaches(it.node, node) for node in it.members) >= voters or it.last(e.NodeDismissed)
    watchers = [name for name in it.simulation.actors if name in ("controller", "store")]
    return it.leader == it.node and all(not it.is_apart(it.node, name) for name in watchers)


@check("departure")
def _departure(it):
    since = it.field("sequence", e.LeaderStarted, node=it.node)
    ends = it.all(e.LeaderStepped, e.NodeKilled, after=since, node=it.node)
    end = next((each for each in ends if getattr(each, "was", "leader") == "leader"), None)
    if isinstance(end, e.NodeKilled):
        return it.reason == ("disk full" if it.last(e.DiskFilled, after=since, node=it.node) else "stopped")
    return it.reason == getattr(end, "reason", "")


@check("left-isr")
def _left_isr(it):
    changes = it.all(e.AssignmentChanged, at=it.field("sequence", e.AssignmentChanged, leader=it.other) + 1)

    def has_left_so(node):
        last_in = max(at for at, each in enumerate(changes) if node in each.in_sync)
        return [each.reason for each in changes[last_in + 1 : last_in + 2]] == [it.reason]

    return it.each(has_left_so)


@check("bar")
def _bar(it):
    if it.reason == "rank":
        return it.each(lambda node: not it.setting("promotion-rank", node))
    if it.reason == "no store":
        return it.each(lambda node: it.is_apart(node, "store"))
    return it.each(lambda node: it.field("reason", e.KeyDeclined, node=node) == it.reason)


@check("spread")
def _spread(it):
    leaders = [it.simulation.leader(shard) for shard in range(it.settings.shards)]
    return [each.name for each in leaders if each].count(it.node) == int(it.reason)


@check("next-write")
def _next_write(it):
    if (future := it.probe(it.node)) is None or any(type(each) is e.LeaderStepped for each in future):
        return True
    number = it.simulation.operation_count + 1
    oks = [each for each in future if type(each) is e.WriteAcknowledged and each.operation == number]
    if it.reason == "waits":  # Only a timeout, or a change of who counts, may end the wait.
        changes = e.SemiSyncAdjusted, e.InSyncLearned, e.AgentDecided, e.SendersChanged, e.LeaderRecognised
        is_bounded = it.setting("semi-sync-timeout", it.node) or any(type(each) in changes for each in future)
        return not oks or is_bounded
    if it.reason == "refused":
        return not oks or any(type(each) in (e.ReplicasCounted, e.InSyncLearned) for each in future)
    return bool(oks) == (it.reason == "ok")


# --- why a node lacks a write ---


def _lack(test):
    """Return a check that every node lacked the write, and that `test` holds for each."""
    return lambda it: it.each(lambda node: not it.has(node) and test(it, node))


def _lag(test):
    """Return the same for nodes that may have had the write, but didn't show it."""
    return lambda it: it.each(lambda node: (it.at == NOW or not it.has_applied(node)) and test(it, node))


def _is_cut_off(it, node):
    cut = it.field("sequence", e.LinkCut, source=it.other, target=node)
    if it.reason in ("unsent", "in flight"):
        return it.was_queued(it.other, cut) == (it.reason == "unsent")
    return it.is_cut(it.other, node) if it.reason == "cut" else it.is_cut(node, it.other)


def _was_unsent(it, node):
    logged = [each for each in it.all(e.EntryAppended) if each.entry.operation == it.operation][-1]
    stops = it.all(e.NodeKilled, e.NodePaused, after=logged.sequence, at=it.at + 1, node=logged.node)
    if it.reason == "stopped":
        return any(it.was_queued(logged.node, stop.sequence) for stop in stops)
    read = it.last(e.ReadAnswered, node=node) if it.at != NOW else None
    return not it.was_sent(node, read.sequence if read and read.sequence > logged.sequence else it.at)


def _is_above_watermark(it, node):
    view = it.last(e.InSyncLearned, node=it.other)
    if it.reason == "unheard":
        return it.field("index", e.CommitAdvanced, node=it.other) >= it.arrival(node).entry.index
    if it.reason == "unfetched":
        asked = it.field("sequence", e.ReadAnswered, node=node)
        return not view.is_frozen and any(not it.arrival(each, asked) for each in view.awaited)
    return it.has(node) and (view is not None and view.is_frozen) == (it.reason == "frozen")


def _is_unapplied(it, node):
    if it.reason == "delay":
        return it.has(node) and it.setting("apply-delay", node)
    return it.has(node) and (it.reason != "commit" or it.setting("replication", node) == "quorum")


def _is_catching_up(it, node):
    if it.reason in it.members:
        return it.reason in (node, it.other) and it.last(e.NodeRestarted, node=it.reason)
    since = it.own(e.OperationStarted).sequence
    returns = it.all(e.NodeRestarted, e.NodeResumed, e.NodeAdded, after=since, node=node)
    returns += it.all(e.LinkHealed, after=since, source=it.other, target=node)
    return it.reason in [each.name for each in returns]


def _has_another_leader(it, node):
    if it.reason == "switched":
        return it.began(it.field("leader", e.LeaderRecognised, node=node)) > it.began(it.other)
    return it.leads(node) and (it.began(node) > it.began(it.other)) == (it.reason == "newer")


def _link(it, node, name):
    return str(it.field(name, e.LinkChanged, source=it.other, target=node) or "")


def _was_delayed(it, node):
    delays = [str(each.latency_us) for each in it.all(e.LinkChanged, source=it.other, target=node)]
    return it.reaches(it.other, node) and (not it.reason or it.reason in delays)


CHECKS |= {
    "cut-off": lambda it: it.each(lambda node: it.is_apart(it.other, node)),
    "gap/follower-down": _lag(lambda it, node: it.state(node) != "up"),
    "gap/unsent-copy": _lack(_was_unsent),
    "gap/partition": _lack(_is_cut_off),
    "gap/split-brain": _lag(_has_another_leader),
    "gap/high-watermark": _lag(_is_above_watermark),
    "gap/apply-lag": _lag(_is_unapplied),
    "gap/catch-up": _lack(_is_catching_up),
    "gap/message-loss": _lack(lambda it, node: _link(it, node, "loss_percent") == it.reason),
    "gap/lag": _lack(_was_delayed),
    "unapplied": lambda it: not it.has_applied(it.node),
}

# --- the grounds for an OK: `other` gave it, and `nodes` had confirmed the write ---


def _ok(test):
    """Return a check that the nodes had confirmed the write at its OK, and that `test` holds."""
    return lambda it: it.own(e.WriteAcknowledged, node=it.other) and {*it.nodes} <= it.confirmers and test(it)


def _majority(it):
    return len(it.all(e.NodeAdded, is_voter=True)) // 2 + 1 - len(it.all(e.NodeDismissed))


CHECKS |= {
    "ok/multi-leader": lambda it: it.settings.program and it.last(e.LeaderStarted, node=it.other),
    "ok/leaderless-quorum": _ok(lambda it: not it.last(e.LeaderStarted)),
    "ok/errant-write": lambda it: isinstance(it.arrival(it.other), e.ErrantWritten),
    "ok/cancelled-wait": lambda it: it.own(e.WaitCancelled, node=it.other),
    "ok/wait-timeout": _ok(lambda it: it.policy(it.other) != "async"),
    "ok/semi-sync-fallback": _ok(
        lambda it: (
            it.last(e.SemiSyncAdjusted, e.ShutdownStarted, node=it.other)
            and it.policy(it.other) == "semi-sync"
        )
    ),
    "ok/shrunken-isr": _ok(
        lambda it: {*it.field("in_sync", e.AssignmentChanged, leader=it.other)} < {*it.members}
    ),
    "ok/no-synchronous-standby": _ok(lambda it: it.setting("agent-sync") and it.policy(it.other) == "async"),
    "ok/released-wait": _ok(lambda it: it.last(e.SettingChanged, after=it.own(e.OperationStarted).sequence)),
    "ok/quorum-commit": _ok(
        lambda it: (
            it.policy(it.other) == "quorum" and (it.settings.shards > 1 or len(it.nodes) + 1 >= _majority(it))
        )
    ),
    "ok/wildcard-standby": _ok(lambda it: it.each(lambda name: name in it.simulation.actors)),
    "ok/synchronous-replication": _ok(lambda it: it.nodes and it.policy(it.other) != "async"),
    "ok/asynchronous-replication": _ok(lambda it: it.policy(it.other) == "async" or len(it.members) == 1),
    "mode": lambda it: it.policy(it.node) == it.reason,
    "added-wait": lambda it: it.setting("send-delay", it.node) > 0,
    "late-ok": lambda it: (
        it.own(e.OperationEnded).outcome == "unknown" and it.own(e.WriteAcknowledged).sequence > it.at
    ),
}

# --- why an operation has no result: `node` is the one that it last went to ---


def _unanswered(test):
    return lambda it: getattr(it.own(e.OperationEnded), "outcome", "") != "ok" and test(it)


def _refused(*reasons):
    return _unanswered(lambda it: any(it.own(e.RequestRefused, node=it.node, reason=one) for one in reasons))


def _ever(it, *kinds, **fields):
    """Return whether something has happened since the operation began."""
    return it.last(*kinds, after=it.own(e.OperationStarted).sequence, **fields)


def _client_cut_off(it):
    client = it.own(e.OperationStarted).client
    return it.is_apart(client, it.node) or _ever(it, e.MessageDropped, reason="cut")


def _silent_node(it):
    if it.reason == "shutting down":
        return it.last(e.ShutdownStarted, node=it.node)
    was_down = it.state(it.node) != "up" or _ever(it, e.NodeRestarted, e.NodeResumed, node=it.node)
    return was_down or it.own(e.RequestRefused, reason="down") or it.last(e.NodeFenced, node=it.node)


def _in_doubt(it):
    ends = {"died": e.NodeKilled, "shut down": e.NodeKilled, "froze": e.NodePaused}
    if it.reason in ends:
        return _ever(it, ends[it.reason], node=it.node) or it.last(e.ShutdownStarted, node=it.node)
    if it.reason == "given up":
        return any(isinstance(each.command, commands.CancelOperation) for each in it.all(e.CommandAccepted))
    if it.reason in ("reply lost", "request lost"):
        return _ever(it, e.MessageDropped, **{"source" if it.reason == "reply lost" else "target": it.node})
    return _ever(it, e.LeaderStepped, node=it.node, reason=it.reason)


def _waits_for_isr(it):
    silent = [
        node for node in it.field("awaited", e.InSyncLearned, node=it.node) if not it.reaches(it.node, node)
    ]
    if it.reason == "no controller":
        return silent and it.is_apart(it.node, "controller")
    return silent and any(it.reaches("controller", node) for node in silent) == (it.reason == "lagging")


def _detour(it):
    retried = it.own(e.OperationRetried, target=it.other)
    return retried and it.own(e.OperationStarted).target == it.node


CHECKS |= {
    "unanswered/fire-and-forget": lambda it: it.own(e.OperationStarted).replication == "nobody",
    "unanswered/client-cut-off": _unanswered(_client_cut_off),
    "unanswered/request-to-silent-node": _unanswered(_silent_node),
    "unanswered/unknown-outcome": _unanswered(_in_doubt),
    "unanswered/min-in-sync": _unanswered(
        lambda it: (
            it.own(e.RequestRefused, reason="too few in sync")
            or it.field("is_frozen", e.InSyncLearned, node=it.node)
        )
    ),
    "unanswered/isr-wait": _unanswered(_waits_for_isr),
    "unanswered/row-lock": _unanswered(lambda it: it.own(e.WriteBlocked, node=it.node).locked_by),
    "unanswered/blocked-write": _unanswered(lambda it: it.arrival(it.node)),
    "unanswered/min-replicas": _refused("too few"),
    "unanswered/read-only-leader": _refused("read only"),
    "unanswered/write-to-follower": _refused("read only", "not leader", "follower"),
    "unanswered/read-without-leader": _unanswered(lambda it: it.own(e.ReadDeferred, reason=it.reason)),
    "unanswered/overload": _refused("queue full"),
    "unanswered/leaderless-quorum": _unanswered(
        lambda it: (
            sum(it.reaches(it.node, node) for node in it.members)
            < max(it.settings.write_quorum, it.settings.read_quorum)
        )
    ),
    "unanswered/round-trip": _unanswered(lambda it: it.state(it.node) == "up" or it.reason == "late"),
    "no-leader": _unanswered(lambda it: not it.leader),
    "detour": _detour,
}

# --- reads ---


def _read_index(it):
    deferrals = it.all(e.ReadDeferred, operation=it.operation, node=it.node)
    started = it.last(e.LeaderStarted, after=deferrals[0].sequence)
    if it.reason in ("took over", "new leader"):
        return started and (started.node == it.node) == (it.reason == "took over")
    is_deferred_so = it.reason in [each.reason for each in deferrals]
    return is_deferred_so and it.leads(it.node, it.own(e.ReadAnswered).sequence) == (it.reason == "proof")


@check("read/local-read", "own-copy")
def _asked_nobody(it):
    is_checked = any(it.own(e.ReadDeferred, node=it.node, reason=each) for each in ("proof", "leader"))
    return it.own(e.ReadAnswered, node=it.node) and not is_checked


CHECKS |= {
    "read/leaderless-quorum": lambda it: not it.last(e.LeaderStarted),
    "read/deposed-leader-read": lambda it: (
        it.leads(it.node) and any(it.began(node) > it.began(it.node) for node in it.members)
    ),
    "read/read-index": _read_index,
    "read/session-guarantee": lambda it: it.own(e.ReadDeferred, node=it.node, reason="session"),
}

# --- the fate of a write: `node` said OK, and `other` leads without it ---


def _lost(test):
    return lambda it: it.own(e.OperationEnded).outcome == "ok" and it.other not in it.holders and test(it)


def _dropped(*reasons):
    return _lost(lambda it: getattr(it.dropping(it.other), "reason", "") in reasons)


def _started(it):
    return it.all(e.LeaderStarted, after=it.own(e.OperationStarted).sequence, node=it.other)[0]


def _reset(it):
    cut = it.dropping(it.other)
    command = getattr(it.simulation.trace[cut.cause or 0], "command", None)
    return cut.reason == "unapplied" and isinstance(command, commands.ResetReplica) == (it.reason == "reset")


def _unclean(it, at):
    before = [each for each in it.all(e.AssignmentChanged, at=at) if each.leader != it.other][-1]
    is_allowed = it.setting("unclean-election", at=at) == (it.reason == "unclean")
    return is_allowed and it.other not in (*before.in_sync, *before.eligible)


@check("unaware")
def _replaced_first(it):
    ok = it.own(e.WriteAcknowledged, node=it.node) or it.own(e.WaitCancelled, node=it.node)
    return ok and it.began(it.other) > it.began(it.node, ok.sequence) and it.other not in it.holders


@check("survival")
def _survival(it):
    others = {*it.members} - {it.other}
    return (
        it.node in it.holders
        and {
            "restart": lambda: it.node == it.other,
            "hand-over": lambda: it.last(e.HandOverStarted, successor=it.node),
            "all": lambda: it.confirmers >= others,
            "majority": lambda: it.settings.vote_check and 2 * (1 + len(it.confirmers)) > len(it.event.votes),
            "in sync": lambda: it.node in it.confirmers and it.event.how == "appointed",
            "confirmed": lambda: it.node in it.confirmers,
            "shutdown": lambda: it.field("reason", e.NodeKilled, node=it.other) == "shutdown",
            "luck": lambda: it.arrival(it.node, NOW),
        }[it.reason]()
    )


CHECKS |= {
    "loss/errant-write": _lost(lambda it: isinstance(it.arrival(it.node), e.ErrantWritten)),
    "loss/split-brain": _lost(_replaced_first),
    "loss/empty-master": _lost(
        lambda it: it.last(
            e.LeaderStarted, after=it.dropping(it.other).sequence, node=it.other, how="resumed"
        )
    ),
    "loss/last-copy-erased": _lost(lambda it: it.last(e.DiskErased, node=it.other)),
    "loss/unflushed-write": _dropped("crash"),
    "loss/watermark-truncation": _dropped("watermark"),
    "loss/deleted-relay-log": _lost(_reset),
    "failover-loss/unclean-election": _lost(lambda it: _unclean(it, _started(it).sequence)),
    "failover-loss/promotion-priority": _lost(
        lambda it: it.field("count", e.SentinelChanged, step="selects", subject=it.other)
    ),
    "failover-loss/planned-move": _lost(
        lambda it: (
            it.field("reason", e.AssignmentChanged, at=_started(it).sequence) in ("operator", "preferred")
        )
    ),
    "failover-loss/stale-promotion": _lost(
        lambda it: any(it.arrival(node, _started(it).sequence) for node in it.members if node != it.node)
    ),
    "failover-loss/failover-loss": _lost(
        lambda it: not it.other or (_started(it) and not it.arrival(it.other))
    ),
    "conflict/last-write-wins": lambda it: it.settings.program and it.own(e.OperationEnded).outcome == "ok",
    "missing": lambda it: it.own(e.OperationEnded).outcome == "ok" and it.node not in it.holders,
    "gone": lambda it: it.own(e.OperationEnded).outcome == "ok" and not it.holders,
    "holders": lambda it: {*it.nodes} <= it.holders and bool(it.nodes) == bool(it.holders),
    "path": lambda it: it.each(lambda node: node in it.holders or node not in it.members),
    "discard": lambda it: (
        it.is_event(e.LogTruncated, node=it.node) and it.event.reason in ("conflict", "rewind")
    ),
    "prospect": lambda it: {*it.nodes} <= it.holders and it.other not in it.holders,
    "written/nondeterministic-statement": lambda it: it.setting("log-format") != "rows",
    "written/apply-lag": lambda it: (
        it.holders == {*it.members}
        and any(it.last(e.SettingChanged, setting=name) for name in ("apply", "apply-delay"))
    ),
    "written/duplicate-write": lambda it: (
        sum(each.entry.operation == it.operation for each in it.all(e.EntryAppended)) > 1
    ),
    "written/high-watermark": lambda it: (
        len(it.field("in_sync", e.AssignmentChanged)) < it.settings.min_in_sync
    ),
    "wait/slow-write": lambda it: _has_waited(it) and it.each(lambda node: node in it.simulation.nodes),
    "wait-rule": lambda it: _has_waited(it),
    "written/idempotent-retry": lambda it: it.own(e.RequestDeduplicated),
    "written/dual-writes": lambda it: it.settings.search_index == "dual-writes",
}


def _has_waited(it):
    end_us = getattr(it.own(e.OperationEnded), "at_us", it.simulation.now_us)
    return end_us - it.own(e.OperationStarted).at_us > SECOND // 50


# --- why nobody leads: `other` led last ---


def _vacant(test):
    return lambda it: not it.leader and test(it)


def _stays_vacant(it):
    return not any(type(each) is e.LeaderStarted for each in it.future(5 * SECOND))


def _is_barred(it):
    if it.reason == "not synchronous":
        return it.settings.agent_sync and it.each(lambda node: not it.reaches("store", node))
    return _stays_vacant(it)  # Each node's own reason is a `bar`.


def _sentinels(it):
    running = [name for name in it.simulation.actors if it.state(name) == "up"]
    if it.reason == "sentinels resting":
        return any(
            it.last(e.SentinelChanged, step=each) for each in ("not elected", "no replica", "times out")
        )
    return running if it.reason != "too few sentinels" else len(running) < max(2, it.settings.watcher_quorum)


def _has_votes(it):
    return it.settings.protocol == "votes"


CHECKS |= {
    "former-leader": _vacant(lambda it: it.last(e.LeaderStarted, node=it.node) and not it.leads(it.node)),
    "vacancy/total-outage": _vacant(lambda it: not it.running),
    "vacancy/disruptive-node": _vacant(
        lambda it: it.last(e.LeaderStepped, was="leader", reason="higher term")
    ),
    "vacancy/promotion-undone": _vacant(
        lambda it: it.last(e.SentinelChanged, step="demotes", subject=it.other)
    ),
    "vacancy/no-majority": _vacant(lambda it: _has_votes(it) and _stays_vacant(it)),
    "vacancy/split-vote": _vacant(
        lambda it: (
            len({it.field("term", e.ElectionStarted, node=node) for node in it.nodes}) == 1 < len(it.nodes)
        )
    ),
    "vacancy/election": _vacant(lambda it: _has_votes(it) and it.running),
    "vacancy/switchover": _vacant(lambda it: it.last(e.HandOverStarted, e.AgentDecided)),
    "vacancy/manual-failover": _vacant(
        lambda it: it.settings.agent_pause or (it.settings.failover == "manual" and not it.settings.agents)
    ),
    "vacancy/no-clean-replica": _vacant(
        lambda it: (
            not it.settings.unclean_election and it.each(lambda node: not it.reaches("controller", node))
        )
    ),
    "vacancy/controller-failover": _vacant(
        lambda it: any(it.reaches("controller", node) for node in it.members) == (it.reason == "controller")
    ),
    "vacancy/lag-limit": _vacant(
        lambda it: all(it.field("reason", e.KeyDeclined, node=node) == "lag" for node in it.running)
    ),
    "vacancy/no-candidate": _vacant(_is_barred),
    "vacancy/leader-key": _vacant(
        lambda it: any(it.reaches("store", node) for node in it.members) == (it.reason == "agents")
    ),
    "vacancy/sentinel-failover": _vacant(_sentinels),
}

# --- how `node` took over from `other` ---


def _took_over(*hows, test=lambda it: True):
    return lambda it: it.is_event(e.LeaderStarted, node=it.node) and it.event.how in hows and test(it)


def _since(it):
    """Return the event at which the leader before this one started."""
    return it.field("sequence", e.LeaderStarted) or -1


def _appointed(it):
    changes = it.all(e.AssignmentChanged)
    at = max(at for at, each in enumerate(changes) if each.leader != it.node)
    before, decision = changes[at : at + 2]
    if it.reason in ("in sync", "eligible"):
        return it.node in (before.in_sync if it.reason == "in sync" else before.eligible)
    if isinstance(getattr(it.simulation.trace[decision.cause or 0], "command", None), commands.Rebalance):
        return it.reason == "rebalanced"
    known = {"silent": "session", "operator": "promoted", "shutdown": "shutdown", "preferred": "preferred"}
    return known.get(decision.reason, "returned") == it.reason


def _stood_unasked(it):
    cause = it.simulation.trace[it.last(e.ElectionStarted, node=it.node).cause or 0]
    if not isinstance(cause, e.MessageDelivered):
        return True
    return it.last(e.MessageSent, message_id=cause.message_id).message.kind != "hand-over"


def _took_key(it):
    freed = [each.reason for each in it.all(e.LeaderKeyChanged) if each.until_us is None]
    return it.node == it.other or f"key {freed[-1]}" == it.reason


def _unclean_takeover(it):
    before = [each for each in it.all(e.AssignmentChanged) if each.leader != it.node][-1]
    return it.node not in (*before.in_sync, *before.eligible)


@check("rivals/split-brain")
def _not_told(it):
    since = it.began(it.leader)
    return (
        it.leads(it.node)
        and it.leader != it.node
        and {
            "restarted": lambda: it.last(e.NodeRestarted, after=since, node=it.node),
            "disk": lambda: it.last(e.DiskStalled, node=it.node),
            "manual": lambda: it.settings.failover == "manual" and not _has_votes(it),
            "unasked": lambda: it.field("how", e.LeaderStarted, node=it.leader) == "promoted",
            "cut off": lambda: it.is_apart(it.node, it.leader),
            "": lambda: not it.is_apart(it.node, it.leader),
        }[it.reason]()
    )


CHECKS |= {
    "takeover/disruptive-node": _took_over(
        "elected", test=lambda it: it.last(e.LinkHealed, after=_since(it))
    ),
    "takeover/partial-partition": _took_over(
        "elected", test=lambda it: it.state(it.other) == "up" and it.last(e.LinkCut, source=it.other)
    ),
    "takeover/errant-write": lambda it: it.last(e.ErrantWritten, node=it.node),
    "takeover/election-restriction": _took_over(
        "elected", test=lambda it: it.last(e.VoteRefused, after=_since(it), reason="log is behind")
    ),
    "takeover/split-vote": _took_over(
        "elected",
        test=lambda it: (
            max(Counter(each.term for each in it.all(e.ElectionStarted, after=_since(it))).values()) > 1
        ),
    ),
    "takeover/election": _took_over("elected", test=_stood_unasked),
    "takeover/switchover": _took_over(
        "elected", "handed over", test=lambda it: it.last(e.HandOverStarted, node=it.other, successor=it.node)
    ),
    "takeover/leader-key": _took_over("took key", test=_took_key),
    "takeover/unclean-election": _took_over("appointed", test=_unclean_takeover),
    "takeover/controller-failover": _took_over("appointed", test=_appointed),
    "takeover/sentinel-failover": _took_over(
        "chosen",
        test=lambda it: it.last(e.SentinelChanged, step="forced" if it.reason == "forced" else "elected"),
    ),
    "takeover/promotion-undone": _took_over("kept", test=lambda it: it.last(e.LeaderStarted, how="promoted")),
    "takeover/manual-failover": _took_over("promoted"),
    "takeover/leader-restart": _took_over("resumed", test=lambda it: it.last(e.NodeRestarted, node=it.node)),
    "takeover/single-leader": _took_over("initial"),
    "replacement": lambda it: (
        it.leader == it.node
        and it.leads(it.other)
        and it.field("how", e.LeaderStarted, node=it.node) == it.reason
    ),
}

# --- what came of a fault or a repair: `other` has kept the lead ---


def _kept(test):
    return lambda it: it.leader == it.other and test(it)


def _then(it, *kinds, **fields):
    """Return the events of the action: those of some kinds at its moment."""
    return it.all(*kinds, after=it.at - 1, at=NOW, at_us=it.event.at_us, **fields)


def _returned(it):
    ends = {each.target for each in _then(it, e.LinkHealed, source=it.other)}
    ends |= {each.source for each in _then(it, e.LinkHealed, target=it.other)}
    return (ends | {each.node for each in _then(it, e.NodeRestarted, e.NodeResumed)}) - {it.other}


def _follower_down(it):
    """The reason is the node that was more than a follower, if one was."""

    def was_more(node):
        is_clean = it.is_event(e.NodeKilled, reason="shutdown")
        begun = it.field("sequence", e.ShutdownStarted, node=node) if is_clean else None
        return it.state(node) == "dead" or it.leads(node) or (begun is not None and it.leads(node, begun))

    if it.reason == "followers":
        return not any(was_more(each.node) for each in _then(it, e.NodeKilled, e.NodePaused))
    return not it.reason or was_more(it.reason)


CHECKS |= {
    "aftermath/frozen-leader": _kept(lambda it: it.state(it.other, NOW) == "paused"),
    "aftermath/lost-election": _kept(lambda it: it.is_event(e.ElectionStarted, e.PreVoteStarted)),
    "aftermath/clean-shutdown": _kept(lambda it: _then(it, e.ShutdownStarted, node=it.other)),
    "aftermath/failure-timeout": _kept(
        lambda it: (
            not all(it.reaches(it.other, name, NOW) for name in (*it.members, *it.simulation.actors))
            or it.last(e.NodeFenced, at=NOW)
        )
    ),
    "aftermath/old-leader-returns": _kept(
        lambda it: any(
            it.last(e.LeaderStarted, node=node) and not it.leads(node, NOW) for node in _returned(it)
        )
    ),
    "aftermath/catch-up": _kept(_returned),
    "aftermath/short-outage": _kept(lambda it: _then(it, e.NodeRestarted, e.NodeResumed, node=it.other)),
    "aftermath/follower-down": _kept(_follower_down),
    "aftermath/watcher-down": _kept(lambda it: it.is_event(e.SentinelChanged)),
    "aftermath/nothing-to-heal": _kept(
        lambda it: not any(it.is_cut(one, other, NOW) for one in it.members for other in it.members)
    ),
    "aftermath/partition": _kept(
        lambda it: isinstance(it.event.command, commands.Cut | commands.Partition | commands.Heal)
    ),
}

# --- situations: `other` leads ---


def _replica(it, node):
    return it.simulation.nodes[node].replicas[it.shard]


def _has_forked(it, node):
    if it.field("primary", e.StandbyDiverged, node=node) == it.other:
        return True
    own, leading = _replica(it, node).log, _replica(it, it.other).log
    return own.entries[-1] not in leading.entries


def _is_left_behind(it, node):
    known = it.last(e.LeaderRecognised, e.LeaderStarted, node=node)
    return (getattr(known, "leader", None) or "") == it.reason != it.other


def _catches_up(it):
    """The follower has been away, and the simulator's record agrees on how it has caught up so far."""
    kinds = e.NodeRestarted, e.NodeResumed, e.LeaderRecognised, e.ReplicationStarted, e.LogTruncated
    if not (it.last(*kinds, node=it.node) or it.last(e.LinkHealed)):
        return False
    if it.reason == "resync":
        return it.field("reason", e.ResyncStarted, replica=it.node) in ("behind", "history")
    if it.reason == "behind":
        replica = _replica(it, it.node)
        return replica.applied_index < it.last_index(it.other) or replica.log.last_term != it.field(
            "term", e.LeaderStarted
        )
    return it.reason == "log" or it.last(e.SnapshotInstalled, node=it.node)


def _waited_for_leader(it):
    if it.operation is None:
        return it.leader == it.node and it.last(e.LoadChanged) and it.began(it.node) != 0
    called, ended = it.own(e.OperationStarted), it.own(e.OperationEnded)
    return ended.outcome == "ok" and it.last(
        e.LeaderStarted, after=called.sequence, at=ended.sequence, node=it.node
    )


def _fills_disk(is_by_slot):
    def test(it):
        retention = _replica(it, it.node).retention
        return it.last(e.DiskFilled, node=it.node) and is_by_slot == any(
            index is not None and it.last_index(it.node) - index > it.setting("keep-log", it.node)
            for index in retention.slots.values()
        )

    return test


def _each(test):
    return lambda it: it.each(lambda node: test(it, node))


CHECKS |= {
    "situation/apply-error": _each(lambda it, node: it.field("entry", e.ReplicationStopped, node=node)),
    "situation/blocked-applier": _each(lambda it, node: it.last(e.ApplierBlocked, node=node)),
    "situation/diverged-log": _each(_has_forked),
    "situation/log-recycled": _each(
        lambda it, node: it.field("reason", e.ReplicationStopped, node=node) == "purged"
    ),
    "situation/follower-left-behind": _each(_is_left_behind),
    "situation/other-state": _each(
        lambda it, node: it.last(e.NodeFenced if it.reason == "fenced" else e.RebuildStarted, node=node)
    ),
    "situation/slot-fills-disk": _fills_disk(True),
    "situation/log-fills-disk": _fills_disk(False),
    "situation/waiting-promotion": lambda it: (
        it.last(e.RelayLogAwaited, e.PromotionDeferred, node=it.node) and not it.leads(it.node)
    ),
    "situation/catch-up": _catches_up,
    "situation/failover-wait": _waited_for_leader,
    "situation/leader-discovery": lambda it: (
        it.own(e.OperationStarted).target == it.node
        and it.own(e.OperationEnded).node == it.other
        and (not it.reason or it.own(e.RequestRefused, node=it.node))
    ),
    "situation/compared-writes": lambda it: (
        not it.own(e.OperationRetried) and it.own(e.OperationEnded).outcome == "ok"
    ),
    "none-missed": lambda it: it.each(
        lambda node: (
            not any(
                each.entry.key and each.entry in _missed(it)
                for each in it.all(e.EntryReceived, after=it.at, at=NOW, node=node)
            )
        )
    ),
    "loss/apply-error": _lost(lambda it: it.field("entry", e.ReplicationStopped, node=it.other)),
}


def _missed(it):
    """Return the entries that a leader had logged before the clause's event."""
    return [each.entry for each in it.all(e.EntryAppended)]


# --- single events: a mechanism has to be about the kind of event that it explains ---


def _event(*kinds, **fields):
    return lambda it: it.is_event(*kinds, **fields)


def _command(it, kind):
    return isinstance(getattr(it.event, "command", None), kind)


CHECKS |= {
    "setting/setting": lambda it: it.is_event(e.SettingChanged) or _command(it, commands.SetParameter),
    "event/lag": lambda it: (
        it.is_event(e.LoadChanged) or (it.is_event(e.LinkChanged) and it.event.latency_us)
    ),
    "event/idle-link": lambda it: it.is_event(e.LinkChanged) and it.event.latency_us,
    "event/message-loss": lambda it: _command(it, commands.SetLoss) or it.event.loss_percent,
    "event/overload": lambda it: (
        it.last(e.NodeMeasured, at=NOW, strained=True)
        or it.event.interval_us < it.setting("apply", it.leader, NOW)
    ),
    "event/unfenced-write": lambda it: (
        it.is_event(e.LogTruncated) and not it.setting("fencing", it.event.node)
    ),
    "event/deleted-relay-log": _event(e.LogTruncated, reason="unapplied"),
    "event/watermark-truncation": _event(e.LogTruncated, reason="watermark"),
    "event/old-leader-returns": lambda it: (
        it.is_event(e.LogTruncated) and it.event.reason in ("conflict", "rewind", "errant", "rollback")
    ),
    "event/failover-called-off": _event(e.HandOverEnded, e.KeyDeclined),
    "event/leader-key": _event(e.AgentDecided, reason="failover"),
    "event/no-synchronous-standby": lambda it: (
        it.is_event(e.AgentDecided) and it.setting("agent-sync-strict") == (it.event.reason == "strict")
    ),
    "event/synchronous-standby": _event(e.AgentDecided, reason="sync"),
    "event/switchover": _event(e.HandOverStarted),
    "event/new-replica": _event(e.NodeAdded, e.NodeAdmitted, e.ReplicaRebuilt),
    "event/catch-up": lambda it: it.is_event(e.ReplicationStarted, e.LeaderRecognised, leader=it.leader),
    "event/membership-change": _event(e.NodeRemoved, e.NodeDismissed),
    "event/rebalancing": lambda it: _command(it, commands.Rebalance),
    "event/resharding": _event(e.ReshardingEnded),
    "peers/total-outage": lambda it: not it.running,
    "peers/multi-leader": lambda it: all(it.last(e.LeaderStarted, at=NOW, node=node) for node in it.running),
    "peers/leaderless-quorum": lambda it: not it.last(e.LeaderStarted, at=NOW),
}
