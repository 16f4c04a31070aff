"""What does a changed link, load or member do, and what lies behind another single event?"""

from __future__ import annotations

from server.observers.mechanisms import gaps, leaders, takeovers
from server.observers.mechanisms.acknowledgements import NO_SYNC_STANDBY
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.faults import OLD_LEADER_RETURNS, catching_up
from server.observers.mechanisms.losses import DELETED_RELAY_LOG, WATERMARK_TRUNCATION
from server.observers.mechanisms.obstacles import OVERLOAD
from server.observers.mechanisms.upstreams import acts_as_leader, old_upstream
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import labels, listed, named
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import EXACT, counted, duration

EVENT = Question[Event]("event", "effect", lambda run, event: Clause(sequence=event.sequence))

# --- links and load ---


def _delayed_ends(run: Context, event: Event) -> set[str]:
    """Return the two nodes of this shard whose link an event has delayed, or none."""
    if not isinstance(event, events.LinkChanged) or not event.latency_us:
        return set()
    ends = {event.source, event.target}
    return ends if ends <= {*run.account.placed[run.shard]} else set()


@EVENT.answered_by(Mechanism("idle-link", "", ""))
def _idle_link_delayed(run: Context, event: Event) -> Story | None:
    if not (ends := _delayed_ends(run, event)):
        return None
    leader = run.account.leader(run.shard)
    if leader is None and (down := run.out_of_reach("", sorted(ends))):
        return story(f"Nothing travels over that link while {down}.")
    if leader is None:
        last = run.account.leadership.newest.get(run.shard, ("",))[0]
        gone = f"{leaders.departure(run, last)}, and nobody has taken over" if last else "nobody leads"
        return story(f"That makes no difference yet: {gone}, so no writes travel at all.")
    if leader not in ends:
        return None
    follower = min(ends - {leader})
    if away := run.out_of_reach(leader, [follower]) or run.out_of_reach("", [leader]):
        return story(
            f"That link carries {leader}'s writes to {follower}, but it makes no difference while {away}."
        )
    if run.account.rules.trouble(leader, follower, run.shard):
        return story(f"That makes no difference yet, because {follower} doesn't copy from {leader}.")
    return None


@EVENT.answered_by(gaps.LAG)
def _link_delayed(run: Context, event: Event) -> Story | None:
    leader, ends = run.account.leader(run.shard), _delayed_ends(run, event)
    if not isinstance(event, events.LinkChanged) or not event.latency_us or not ends or leader is None:
        return None
    if leader not in ends:
        return story(gaps.link_use(run, leader, sorted(ends)))
    follower, delay = min(ends - {leader}), duration(event.latency_us, EXACT)
    changes = run.timeline.all(events.LinkChanged, before=event.sequence)
    before = [each for each in changes if (each.source, each.target) == (event.source, event.target)]
    if before and (before_us := before[-1].latency_us or 0) > event.latency_us:
        return story(f"That's quicker than before, when each message took {duration(before_us, EXACT)}.")
    late = (
        f"{follower} copies {leader} over that link, "
        f"so each write reaches it {delay} late, and reads there can be that stale."
    )
    if not run.delay_us(leader, follower):
        late = f"{follower}'s confirmations travel over that link, so each one reaches {leader} {delay} late."
    condition = leaders.write_condition(run, leader)
    quick = [node for node in condition.nodes if node != follower and not run.account.trouble(leader, node)]
    if len({*quick, follower} & {*condition.nodes}) < condition.needed:
        return story(late, leaders.next_write(run, leader))
    if len(quick) < condition.needed and follower in condition.nodes:
        return story(late, f"Every OK waits for {follower}, so writes slow down too.")
    return story(late, f"No OK has to wait for {follower}, so writes are as quick as before.")


@EVENT.answered_by(gaps.MESSAGE_LOSS)
def _links_lossy(run: Context, event: Event) -> Story | None:
    is_loss = isinstance(event, events.LinkChanged) and event.loss_percent > 0
    command = getattr(event, "command", None)
    if not (is_loss or (isinstance(command, commands.SetLoss) and command.percent)):
        return None
    if (leader := run.account.leader(run.shard)) is None:
        return None
    return story(
        f"{leader} sends an entry again until it's confirmed, so a lost message only delays a write.",
        f"{leader} still leads, because {leaders.detection(run, leader)}.",
    )


@EVENT.answered_by(OVERLOAD)
def _loaded(run: Context, event: Event) -> Story | None:
    loads = [each for each in run.account.workloads.values() if run.account.state(each.node) == "up"]
    if not isinstance(event, events.LoadChanged | events.NodeAdmitted) or not any(
        each.strained for each in loads
    ):
        return None
    busiest = max(loads, key=lambda each: each.busy_percent)
    node, capacity = busiest.node, run.account.setting("capacity", busiest.node)
    first = (
        f"{node} can handle {capacity} requests a second, "
        f"and is {busiest.busy_percent}% busy, so requests queue up."
    )
    if busiest.write_percent * 2 < busiest.busy_percent:
        return story(first, "Most of that is reads, which more followers could share.")
    if run.account.cluster.shard_count > 1:
        return story(first, f"Most of that is writes to {node}'s own shards, which no other shard can take.")
    return story(
        first, "Most of that is writes, and every node has to apply each write, so more followers won't help."
    )


@EVENT.answered_by(OVERLOAD)
def _applies_too_slowly(run: Context, event: Event) -> Story | None:
    leader = run.account.leader(run.shard)
    if not isinstance(event, events.LoadChanged) or event.operation_kind != "write" or leader is None:
        return None
    apply_us = run.account.setting("apply", leader)
    if event.interval_us is None or event.interval_us >= apply_us:
        return None
    return story(
        f"{leader} takes {duration(apply_us, EXACT)} to apply each write, and they come faster than that.",
        "Every follower has to apply the same writes, so more nodes won't help.",
    )


@EVENT.answered_by(gaps.LAG)
def _load_replicated(run: Context, event: Event) -> Story | None:
    leader = run.account.leader(run.shard)
    if not isinstance(event, events.LoadChanged) or leader is None or not run.others(leader):
        return None
    if event.operation_kind == "read":
        return story("No node is short of capacity, so each one answers its reads as they come.")
    own = run.account.replica(leader, run.shard)
    slowest = min(run.others(leader), key=lambda node: run.account.replica(node, run.shard).applied_index)
    count = own.last_index - run.account.replica(slowest, run.shard).applied_index
    first = f"{leader} sends each of those writes on to {listed(run.others(leader))}."
    if count <= 0:
        return story(first, "They're all up to date.")
    why = run.out_of_reach(leader, [slowest])
    received = run.account.replica(slowest, run.shard).last_index
    # A follower of the usual speed is also behind for a moment, until it hears of the commit.
    limits = ("apply", "apply-delay", "capacity")
    is_slowed = any(run.account.setting(name, slowest) != run.system.defaults.value(name) for name in limits)
    if not why and (delay_us := run.delay_us(leader, slowest)):
        why = f"messages take {duration(delay_us, EXACT)} to reach it"
    elif not why and is_slowed and received > own.last_index - count / 2:
        why = "it applies them more slowly than it receives them"
    behind = f"{slowest} is {counted(count, 'entry')} behind"
    return story(first, f"{behind}, because {why}." if why else f"{behind}.")


# --- logs that part ways ---


@EVENT.answered_by(
    Mechanism("unfenced-write", "a write without fencing", "interview/lease-not-enough", ("fencing",))
)
def _unfenced(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.LogTruncated) or event.reason != "conflict":
        return None
    node, (leader, since_us) = event.node, run.account.leadership.newest[event.shard]
    if run.setting_at("fencing", node, event.sequence):
        return None
    # A leader never removes its own entries from a follower, so only an old leader's write can have.
    started = run.timeline.last(events.LeaderStarted, shard=event.shard)
    is_overwritten = started is not None and any(each.term == started.term for each in event.entries)
    removed = {each.operation for each in event.entries}
    for write in run.account.operations.values():
        for record in write.records:
            old, copy = record.created_by, record.copies.get(node)
            if old in (node, leader) or copy is None or not since_us < copy.received_us <= event.at_us:
                continue
            if copy.received_us == event.at_us if is_overwritten else write.operation in removed:
                return story(
                    f"{leader} had already taken over when {old}'s write {write.noun} reached {node}.",
                    f"With fencing off, {node} didn't check {old}'s term, so it accepted that write.",
                    f"It replaced {labels(event.entries)} from {leader}."
                    if is_overwritten
                    else f"Entries from {leader} have now replaced it.",
                )
    return None


@EVENT.answered_by(DELETED_RELAY_LOG)
def _relay_log_deleted(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.LogTruncated) or event.reason != "unapplied":
        return None
    had = (
        f"{event.node} had received {labels(event.entries)} into its relay log, but hadn't applied that yet."
    )
    return story(had, "Deleting a relay log discards whatever is still waiting in it.")


@EVENT.answered_by(WATERMARK_TRUNCATION)
def _cut_to_watermark(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.LogTruncated) or event.reason != "watermark":
        return None
    unheard = f"{event.node} hadn't heard that {labels(event.entries)} had been committed."
    return story(unheard, "Without leader epochs, a follower cuts its log back to its own high watermark.")


@EVENT.answered_by(OLD_LEADER_RETURNS)
def _truncated(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.LogTruncated):
        return None
    if event.reason == "rollback":
        return story(
            f"{event.node} had logged {labels(event.entries)}, but crashed before it had committed that.",
            "It's set to recover as a follower, so it rolled that back when it restarted.",
        )
    if event.reason not in ("conflict", "rewind", "errant"):
        return None
    leader = run.account.leadership.newest[event.shard][0]
    if leader == event.node:
        return None
    first = (
        f"{event.node} had logged {labels(event.entries)}, but that never reached {leader}, which leads now."
    )
    if event.reason == "errant":
        return story(
            first, f"Following {leader} erases nothing, so {event.node}'s data now differs from {leader}'s."
        )
    return story(
        first,
        f"A follower's log has to match its leader's, so {event.node} cut its own back to where they agree.",
    )


# --- failovers that are asked for ---


@EVENT.answered_by(Mechanism("failover-called-off", "a failover that was called off", "lessons/failover"))
def _called_off(run: Context, event: Event) -> Story | None:
    if isinstance(event, events.HandOverEnded):
        away = run.out_of_reach(event.node, [event.successor], event.sequence) or "it didn't catch up in time"
        return story(f"{event.node} only hands over once {event.successor} has its whole log, but {away}.")
    if not isinstance(event, events.KeyDeclined) or event.reason not in ("silent", "behind", "barred"):
        return None
    rival = event.rival or ""
    why = {
        "behind": f"{rival} was more than {run.switch('promotion-lag')} behind",
        "barred": f"{rival} is tagged {run.switch('agent-no-failover')}",
    }.get(event.reason) or run.out_of_reach(event.node, [rival], event.sequence)
    why = why or f"{rival} gave no answer"
    return story(
        f"{event.node}'s agent checks the candidate before it gives up the leader key, and {why}.",
        f"So it dropped the request {run.since(event)}, and nothing is waiting any more.",
    )


@EVENT.answered_by(takeovers.LEADER_KEY)
def _failover_asked(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.AgentDecided) or event.reason != "failover":
        return None
    first = f"{event.other} may only lead once it holds the leader key, and {event.node} still has that."
    if away := run.out_of_reach("store", [event.node]):
        return story(
            first,
            f"{away}, so the key has to expire first, {run.time('key-lifetime')} after its last renewal.",
        )
    return story(
        first,
        f"{event.node}'s agent first checks {event.other}, and then stops {event.node} and releases the key.",
    )


@EVENT.answered_by(NO_SYNC_STANDBY)
def _standby_chosen(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.AgentDecided) or event.reason not in ("alone", "strict"):
        return None
    away = (
        run.out_of_reach(event.node, run.others(event.node), event.sequence)
        or "no follower was streaming from it"
    )
    strict = run.switch("agent-sync-strict")
    then = f"With {strict}, it would rather block commits than risk them."
    if event.reason == "alone":
        then = f"Without {strict}, it would rather take writes on one node than block them."
    return story(f"{event.node}'s agent found no follower to wait for, because {away}.", then)


@EVENT.answered_by(Mechanism("synchronous-standby", "a synchronous standby", "interview/synchronous-commit"))
def _standby_picked(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.AgentDecided) or event.reason != "sync":
        return None
    return story(
        f"With {run.switch('agent-sync')}, {event.node}'s agent keeps one streaming follower synchronous.",
        f"Every commit now waits for {event.other}, so {event.other} can take over without losing a write.",
    )


@EVENT.answered_by(takeovers.HAND_OVER)
def _handing_over(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.HandOverStarted):
        return None
    node, successor = event.node, event.successor
    first = f"A switchover must lose nothing, so {node} waits until {successor} confirms its whole log."
    if away := run.out_of_reach(node, [successor]):
        return story(first, f"That can't happen while {away}.")
    if acts_as_leader(run, successor) or old_upstream(run, successor, node):
        return story(first, f"That can't happen, because {successor} doesn't follow {node}.")
    if delay_us := run.delay_us(node, successor):
        return story(
            first, f"Messages take {duration(delay_us, EXACT)} to reach {successor}, so that takes a while."
        )
    return story(first)


# --- members ---

NEW_REPLICA = Mechanism("new-replica", "adding a replica", "lessons/new-replica")


@EVENT.answered_by(NEW_REPLICA)
def _joined(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.NodeAdded | events.NodeAdmitted | events.ReplicaRebuilt):
        return None
    node, leader = event.node, run.account.leader(run.shard)
    if leader is None:
        return story(f"{node} starts empty, and there's no leader to copy the data from.")
    if isinstance(event, events.NodeAdded):
        return story(_copying(run, node, leader))
    copied = (
        f"{node} started with an empty disk, so it copied {leader}'s data and then replayed the log since."
    )
    if isinstance(event, events.NodeAdmitted) and run.chooser == "election":
        return story(copied, "It had no vote until then, so that no write or election had to wait for it.")
    return story(copied, f"From here on, it gets each write from {leader} like any other follower.")


@EVENT.answered_by(gaps.CATCH_UP)
def _repointed(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.ReplicationStarted | events.LeaderRecognised):
        return None
    node, leader = event.node, event.leader
    if leader is None or leader != run.account.leader(run.shard) or not run.account.rules.has_upstreams:
        return None
    pointed = f"{node} only copies the node that it's pointed at, and that's now {leader}."
    return story(pointed, catching_up(run, leader, [node], event.cause or event.sequence))


def _copying(run: Context, node: str, leader: str) -> str:
    """Say how far a new node has come."""
    if away := run.out_of_reach(node, [leader]):
        return f"{node} can only get the data from {leader}, and {away}."
    resync = run.timeline.last(events.ResyncStarted, replica=node)
    if resync is not None and run.now_us < resync.at_us + resync.delay_us:
        return (
            f"{node} needs a full resync, and {leader} waits {run.time('copy-delay')} before it begins one."
        )
    applied_index = run.account.replica(node, run.shard).applied_index
    if (count := run.account.replica(leader, run.shard).last_index - applied_index) > 0:
        return f"{node} has to replay {leader}'s log from the start, and has {counted(count, 'entry')} to go."
    return f"{node} has connected to {leader} and already has its whole log, so it now gets each new write."


@EVENT.answered_by(Mechanism("membership-change", "a membership change", "lessons/elections"))
def _left(run: Context, event: Event) -> Story | None:
    leader = run.account.leader(run.shard)
    if not isinstance(event, events.NodeRemoved | events.NodeDismissed) or leader is None:
        return None
    voters = run.account.full_members(run.shard)
    if isinstance(event, events.NodeDismissed) and run.account.family.has_elections:
        away = run.out_of_reach(leader, [each for each in voters if each != leader])
        stuck = f"That takes a majority of the remaining nodes, and {away}." if away else ""
        return story(f"{named(event.node)} only leaves once the entry that removes it is committed.", stuck)
    first = f"{event.node} wasn't leading, so {leader} carries on without it."
    if run.chooser != "election":
        return story(first, leaders.next_write(run, leader))
    needed = run.account.votes_needed(run.shard)
    return story(
        first,
        f"{listed(voters)} {verb_for('are', voters)} left, "
        f"and an election now takes {counted(needed, 'vote')}.",
    )


@EVENT.answered_by(Mechanism("rebalancing", "rebalancing", "lessons/sharding"))
def _rebalanced(run: Context, event: Event) -> Story | None:
    if not isinstance(getattr(event, "command", None), commands.Rebalance):
        return None
    return story(f"At present, {leaders.spread(run)}.")


@EVENT.answered_by(Mechanism("resharding", "resharding", "lessons/sharding"))
def _resharded(run: Context, event: Event) -> Story | None:
    if not isinstance(event, events.ReshardingEnded):
        return None
    rule = {
        "hash": "A key's shard is its hash modulo the number of shards, so a new number moves most keys.",
        "consistent": (
            "Keys and shards have places on a ring, so only the keys beside a changed shard's places moved."
        ),
    }.get(
        run.account.setting("sharding"),
        "Each shard has a range of keys, so the keys moved whose range had changed.",
    )
    return story(rule)
