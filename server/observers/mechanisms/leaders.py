"""Sentences about a leader that several mechanisms share: what keeps it in place, and what writes need."""

from __future__ import annotations

from server.observers.analysis.history import majority_of
from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.narration.words import all_named, listed, named
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.actor_profiles import sentinel_votes_needed
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.phrases import EXACT, counted, duration

_WATCHERS = {"controller": "controller", "agents": "store"}
SPREAD = declare("spread", "reason")
BACKING, DEPARTURE = declare("backing", "reason"), declare("departure", "reason")
NEXT_WRITE = declare("next-write", "next write")


def reached_voters(run: Context, node: NodeId) -> list[NodeId]:
    """Return the other voters that can answer a node."""
    voters = run.account.full_members(run.shard)
    return [each for each in voters if each != node and not run.account.trouble(node, each)]


def is_backed(run: Context, leader: NodeId) -> bool:
    """Return whether a leader reaches whatever would replace it."""
    account = run.account
    if account.state(leader) != "up":
        return False
    if run.chooser == "election":
        return len(reached_voters(run, leader)) + 1 >= majority_of(len(account.full_members(run.shard)))
    if run.chooser == "sentinels":
        blind = [
            each for each in account.actors if not account.trouble(each, each) and run.is_apart(each, leader)
        ]
        return len(blind) < sentinel_votes_needed(account.setting("watcher-quorum"))
    return run.chooser == "manual" or not run.is_apart(leader, _WATCHERS[run.chooser])


def backing(run: Context, leader: NodeId) -> str:
    """Return a clause that says why nothing replaces a leader that `is_backed`."""
    return run.cite(BACKING, _backing(run, leader), leader)


def _backing(run: Context, leader: NodeId) -> str:
    if run.chooser == "election":
        size, reached = len(run.account.full_members(run.shard)), reached_voters(run, leader)
        if not reached:
            return f"{leader} is the only voter"
        return f"{listed([leader, *reached])} are still a majority of the {size} voters"
    if run.chooser == "sentinels" and any(run.is_apart(each, leader) for each in run.account.actors):
        needed = sentinel_votes_needed(run.account.setting("watcher-quorum"))
        return f"a failover takes {needed} running Sentinels that can't reach {leader}, and there are fewer"
    return {
        "manual": "nobody has been promoted in its place",
        "controller": f"the controller still gets {leader}'s heartbeats",
        "agents": f"{leader}'s agent still reaches the store and renews the leader key",
        "sentinels": f"the Sentinels still get answers from {leader}",
    }[run.chooser]


def spread(run: Context) -> str:
    """Return the words `A leads 2 shards, B leads none and C leads 1 shard`."""
    leading = [run.account.leader(shard) for shard in range(run.account.cluster.shard_count)]
    told = []
    for node in sorted({node for nodes in run.account.placed.values() for node in nodes}):
        count = leading.count(node)
        text = f"{node} leads {counted(count, 'shard') if count else 'none'}"
        told.append(run.cite(SPREAD, text, node, reason=str(count)))
    return listed(told)


def watched_master(run: Context) -> NodeId | None:
    """Return the node that the Sentinels take for the leader. A promotion by hand doesn't change it."""
    starts = reversed(run.timeline.all(events.LeaderStarted))
    return next((each.node for each in starts if each.how in ("initial", "chosen", "kept")), None)


def staying(run: Context, leader: NodeId) -> str:
    """Return a clause that says why a cut hasn't cost a leader its role."""
    return detection(run, leader) if run.chooser == "manual" else backing(run, leader)


def refusal(reason: str, candidate: NodeId) -> str:
    """Return a clause for the reason in `VoteRefused`; empty if the voter still had a leader."""
    return {
        "log is behind": f"{candidate}'s log was behind",
        "already voted": "a node only has one vote in each term",
        "older term": f"{candidate}'s term was out of date",
        "rebuilding": "a node that's being rebuilt has no vote",
    }.get(reason, "")


def election_timeout(run: Context) -> str:
    """Return `3 s to 6 s`, with the system's name for it."""
    shortest, longest = (
        duration(run.account.setting(f"election-timeout-{end}"), EXACT) for end in ("min", "max")
    )
    return run.with_name(
        shortest if shortest == longest else f"{shortest} to {longest}", "election-timeout-min"
    )


def detection(run: Context, leader: NodeId) -> str:
    """Return a clause that says how long a silent leader has before it's replaced."""
    if run.chooser == "election" and run.account.has_election_timers:
        return f"a follower waits {election_timeout(run)} without a heartbeat before it calls an election"
    if run.chooser == "controller":
        return (
            f"the controller waits {run.time('session-timeout')} for {leader}'s next heartbeat before it acts"
        )
    if run.chooser == "agents":
        return (
            "no other node can take the key until it expires, "
            f"{run.time('key-lifetime')} after its last renewal"
        )
    if run.chooser == "sentinels":
        return f"the Sentinels wait {run.time('down-after')} for an answer before they call {leader} down"
    return "this cluster has no automatic failover"


def departure(run: Context, node: NodeId, sequence: int = NOW) -> str:
    """Return a clause that says how a leader's time ended: `A, the leader, died 2 s ago`."""
    reason, text = _departure(run, node, sequence)
    return run.cite(DEPARTURE, text, node, sequence=sequence, reason=reason)


def _departure(run: Context, node: NodeId, sequence: int) -> tuple[str, str]:
    started = run.timeline.last(events.LeaderStarted, before=sequence, node=node, shard=run.shard)
    since = started.sequence if started else -1
    stepped = run.timeline.first(
        events.LeaderStepped, since, sequence, node=node, shard=run.shard, was="leader"
    )
    killed = run.timeline.first(events.NodeKilled, since, sequence, node=node)
    if stepped is not None and (killed is None or stepped.sequence < killed.sequence):
        plan = run.timeline.last(events.HandOverStarted, since, stepped.sequence, node=node, shard=run.shard)
        if plan is not None and stepped.reason == "hand-over":
            away = run.out_of_reach(node, [plan.successor], stepped.sequence)
            missed = f", but {away} and didn't get the order to take over" if away else ""
            return stepped.reason, f"{node} stepped down to hand over to {plan.successor}{missed}"
        shutdown = run.account.newest(events.ShutdownStarted, node)
        if shutdown and since < shutdown.sequence < stepped.sequence:
            return stepped.reason, f"{node} stepped down during its shutdown"
        if started and started.how == "promoted" and stepped.reason == "no majority":
            return stepped.reason, f"{node} had been promoted, but stepped down {_STEPPED[stepped.reason]}"
        why = _STEPPED.get(stepped.reason, "because it had been replaced")
        return stepped.reason, f"{node} stepped down {why}"
    if killed is None:
        return "", f"{node} was the last leader"
    if run.timeline.last(events.DiskFilled, since, killed.sequence, node=node):
        return "disk full", f"{node} was the leader until its disk filled up"
    how = {"shutdown": "was shut down", "wipe": "was wiped", "rebuild": "was rebuilt"}.get(
        killed.reason or "", "died"
    )
    return "stopped", f"{node}, the leader, {how} {run.since(killed)}"


_STEPPED = {
    "no majority": "because no majority was answering it",
    "higher term": "when it heard of a higher term",
    "hand-over": "to hand over",
    "operator": "when you told it to",
    "lease expired": "when its lease ran out",
    "no store": "because its agent couldn't reach the store to renew the leader key",
    "no key": "because its agent no longer held the leader key",
    "sentinel": "when a Sentinel told it to",
    "removed": "because it was leaving the cluster",
}


def write_condition(run: Context, leader: NodeId) -> Condition:
    """Return the followers that a client's next write would wait for."""
    own = None
    if run.account.family.clients_choose_policy and run.account.setting("wait-for") == "in-sync":
        own = "sync"
    return run.account.rules.condition(leader, own, run.shard)[0]


def is_unasked(run: Context) -> bool:
    """Return whether clients send their writes without asking for an answer."""
    return run.account.family.clients_choose_policy and run.account.setting("wait-for") == "nobody"


def awaited(condition: Condition) -> str:
    """Return `B and C`, `B or C`, or `2 of B, C and D`."""
    if condition.needed > len(condition.nodes):
        return counted(condition.needed, "synchronous follower")
    if condition.needed == len(condition.nodes):
        return all_named(condition.nodes)
    if condition.needed == 1:
        return listed([named(each) for each in condition.nodes], "or")
    return f"{condition.needed} of {all_named(condition.nodes)}"


def next_write(run: Context, leader: NodeId) -> Clause:
    """Say what would become of a write now, given the followers that can't answer."""
    reason, text = _next_write(run, leader)
    return run.clause(NEXT_WRITE, text, leader, reason=reason)


def _next_write(run: Context, leader: NodeId) -> tuple[str, str]:
    account, condition = run.account, write_condition(run, leader)
    if account.is_stopping(leader):
        return "refused", f"{leader} is shutting down, though, and only waits to pass its log on."
    started = account.newest(events.LeaderStarted, leader, run.shard)
    is_own = "standby-writes" in account.cluster.own_settings.get(leader, {})
    is_meant = account.family.followers_judge_writes and (is_own or (started and started.how == "resumed"))
    if is_meant and account.setting("standby-writes", leader) == "error":
        return "refused", f"{run.switch('standby-writes')} applies to {leader} too, so it refuses writes."
    good = account.newest(events.ReplicasCounted, leader)
    if good is not None and len(good.good) < account.setting("min-followers"):
        minimum = run.switch("min-followers")
        return "refused", f"{leader} now has fewer followers than {minimum} asks for, so it refuses writes."
    view = account.in_sync.get((leader, run.shard))
    if view is not None and view.is_frozen and account.setting("wait-for") == "in-sync":
        minimum = run.switch("min-in-sync")
        return "refused", f"The ISR is now smaller than {minimum}, so {leader} refuses writes with acks=all."
    if not condition.needed:
        is_alone = not any(_can_confirm(run, leader, node) for node in run.others(leader))
        goes_on = f"writes go on, but only {leader} has them" if is_alone else "writes go on"
        if is_unasked(run):
            return "unasked", f"With acks=0, clients wait for no answer, so {goes_on}."
        if view is not None and account.setting("wait-for") == "in-sync":
            return "ok", f"{leader} is alone in the ISR, so even acks=all waits for nobody: {goes_on}."
        return "ok", f"{leader} says OK without waiting for a follower, so {goes_on}."
    able = [node for node in condition.nodes if _can_confirm(run, leader, node)]
    if len(able) >= condition.needed:
        return "ok", f"Writes go on, because {all_named(able)} can still confirm them."
    if condition.needed == len(condition.nodes):
        silent = tuple(node for node in condition.nodes if node not in able)
        condition = Condition(len(silent), silent)
    return "waits", _new_wait(run, leader, condition)


def _can_confirm(run: Context, leader: NodeId, node: NodeId) -> bool:
    """Return whether a follower can confirm a new write. Its log may diverge before it notices."""
    if run.account.rules.trouble(leader, node, run.shard):
        return False
    return node not in run.account.placed[run.shard] or not run.account.has_forked(node, leader, run.shard)


def _new_wait(run: Context, leader: NodeId, condition: Condition) -> str:
    """Say how long a write would wait for followers that can't answer."""
    waits = f"A new write would wait for {awaited(condition)}"
    if run.account.family.followers_fetch and run.is_apart(leader, "controller"):
        return f"{waits} and time out, because {leader} can't shrink the ISR without the controller."
    if run.account.family.followers_fetch:
        return f"{waits} until the ISR shrinks."
    if timeout_us := run.account.rules.timeout_us(leader, None):
        return f"{waits}, for up to {run.with_name(duration(timeout_us, EXACT), 'semi-sync-timeout')}."
    if run.account.setting("agent-sync"):
        return f"{waits} until {leader}'s agent notices."
    away = run.out_of_reach(leader, condition.nodes) or "that can't come"
    return f"Writes now hang: each needs a confirmation from {awaited(condition)}, and {away}."
