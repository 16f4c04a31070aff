"""Captions for commands, settings, machines and the network."""

from __future__ import annotations

from typing import Any

from server.observers.analysis.history import majority_of
from server.observers.narration.memory import Memory
from server.observers.narration.operation_words import writes_of
from server.observers.narration.regions import cut_off
from server.observers.narration.replication import Teller
from server.observers.narration.words import (
    Telling,
    bad,
    entry_text,
    good,
    info,
    labels,
    listed,
    named,
    opening,
    value_of,
    with_more,
)
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import AppendEntries, LogEntry, Signal, entries_of
from server.simulator.cluster.phrases import EXACT, capital, conjugated, counted, duration, mention
from server.simulator.cluster.settings import SETTINGS

# --- commands and settings -----------------------------------------------------------------------


def _command(memory: Memory, event: events.CommandAccepted) -> Telling | None:
    """Tell of commands that cause no event of their own; the others are told by their effects."""
    command = event.command
    if isinstance(command, commands.SetParameter):
        where = f"On {named(command.node)}, the" if command.node else "The"
        return info(f"{where} setting {command.setting} is now {command.value or 'empty'}.")
    if isinstance(command, commands.Rebalance):
        return info("Rebalancing: any node that leads more than its share of shards hands some over.")
    if isinstance(command, commands.DropNext):
        what = "message" if command.message_kind == "message" else f"{command.message_kind} message"
        return info(f"The next {what} from {named(command.source)} to {named(command.target)} will be lost.")
    if isinstance(command, commands.DuplicateMessage) and command.message_id in memory.messages:
        return info(f"{capital(_message(memory.messages[command.message_id]))} will arrive twice.")
    if isinstance(command, commands.SetLoss) and command.target is None:
        where = "between nodes" if command.source == "all" else "between clients and nodes"
        return info(f"From now on, {command.percent}% of messages {where} get lost.")
    return None


_REPLICATION = {
    "async": "as soon as a write is on its own disk, without waiting for followers",
    "quorum": "once a majority of nodes has the write",
    "sync": "once every follower has the write. One dead follower blocks all writes",
}
_ELECTION_SWITCHES = ("majority", "vote-check", "pre-vote", "fencing", "lease-step-down")
"""The safety switches that only nodes which vote obey."""
_PLAIN_SETTINGS: dict[tuple[str, str | int | bool], str] = {
    ("failover", "manual"): "Failover is now manual: only the operator can replace a dead leader.",
    ("failover", "automatic"): "Failover is now automatic: followers replace a leader that goes silent.",
    ("elections", "by-hand"): "Elections now wait for you: a node only stands when you time it out.",
    ("elections", "automatic"): "The election timers run again.",
    ("delivery", "by-hand"): "Time is paused. A message now arrives only when you deliver it.",
    ("delivery", "automatic"): "Messages arrive by themselves again.",
    ("discovery", "redirects"): "Clients now find the leader by asking the nodes.",
    ("discovery", "connections"): "Clients now find the leader by asking the nodes that haven't crashed.",
    ("discovery", "names"): "Clients now find the leader by looking up its name, and they cache the answer.",
    ("discovery", "proxy"): "Each client now uses a proxy, which keeps checking which node leads.",
    ("level", "received"): "A follower now confirms a write as soon as it's in memory.",
    ("level", "flushed"): "A follower now confirms a write once it's on disk.",
    ("level", "applied"): "A follower now confirms a write once clients can read it there.",
    ("capacity", 0): "The simulator no longer limits the nodes' capacity.",
    ("reads", "leader"): "Reads now go to the leader.",
    ("reads", "any"): "Each read now goes to a random node.",
    ("reads", "round-robin"): "Reads now go to each node in turn.",
    ("reads", "least-busy"): "Each read now goes to the node that owes its client the fewest answers.",
    ("reads", "best-of-two"): "Each read now picks two random nodes and goes to the less busy one.",
    ("reads", "nearest"): "Each read now goes to the nearest node that answers.",
    ("reads", "sticky"): "Each client now keeps reading from one node, as long as it answers.",
    ("idempotent-retries", True): "Leaders now recognise a retried operation and add it only once.",
    ("idempotent-retries", False): "Leaders no longer recognise retries, so one operation can count twice.",
}  # fmt: skip


def _setting(memory: Memory, event: events.SettingChanged) -> Telling | None:
    if event.cause is None:
        return None  # The settings a run starts with.
    if event.cause == memory.command_sequence and isinstance(memory.command, commands.SetParameter):
        return None  # The command's own caption uses the name that the user knows.
    if (
        event.node
        and memory.settings.get("agents")
        and not memory.caused_by_command(event, commands.SetSetting)
    ):
        return None  # The agent's decision has a caption of its own.
    name, value = event.setting, event.value
    precise = f"{name} = {value_of(name, value)}" + (f" on {event.node}" if event.node else "")
    if name == "replication":
        when = _REPLICATION.get(str(value))
        if when is None:
            count = int(memory.settings.get("semi-sync-followers", 1))
            when = f"once {counted(count, 'follower')} {conjugated(count, 'have')} the write"
        return info(f"From now on, {event.node or 'the leader'} answers OK {when}.", precise)
    if event.node is None and (name, value) in _PLAIN_SETTINGS:
        return info(_PLAIN_SETTINGS[name, value], precise)
    if name == "reads":
        return info(f"Reads now go to {value}.", precise)
    do_nodes_vote = memory.family.has_elections and not memory.family.followers_fetch
    if name in _ELECTION_SWITCHES and not do_nodes_vote:
        switch = f"The safety switch {name} is {'on' if value else 'off'}"
        return info(f"{switch}, but that changes nothing: these nodes don't elect their leader.", precise)
    defends = SETTINGS[name].defends
    if defends and value is False:
        return bad(f"The safety switch {name} is off. It's no longer guaranteed that {defends}.", precise)
    if defends:
        return good(f"The safety switch {name} is on: {defends}.", precise)
    where = f" on {event.node}" if event.node else ""
    return info(f"The setting {name} is now {value_of(name, value)}{where}.", precise)


def _load(memory: Memory, event: events.LoadChanged) -> Telling:
    what = f"{event.operation_kind}s"
    who = f"Client {event.client}"
    if event.interval_us is None:
        return info(f"{who} stops its background {what}.")
    if event.interval_us <= 1_000_000:
        rounded = float(f"{1_000_000 / event.interval_us:.3g}")
        often = {1.0: "once", 2.0: "twice"}.get(rounded, f"{rounded:,g} times")
        rate = f"about {often} a second"
    else:
        rate = f"about every {duration(event.interval_us)}"
    return info(f"{who} now {what} in the background, {rate}.")


def _limit(memory: Memory, event: events.LimitReached) -> Telling:
    return bad(event.says, f"{event.says} ({event.what}: {event.limit:,})")


# --- machines ------------------------------------------------------------------------------------


def _measured(memory: Memory, event: events.NodeMeasured) -> Telling | None:
    if event.strained == memory.strained.get(event.node, False):
        return None
    memory.strained[event.node] = event.strained
    if event.strained:
        return info(f"{event.node} is running out of capacity.")
    return info(f"{event.node} has time to spare again.") if memory.state(event.node) == "up" else None


def _added(memory: Memory, event: events.NodeAdded) -> Telling | None:
    if event.cause is None:
        return None
    if not memory.family.has_elections:
        return info(f"{event.node} joins, empty, and has to copy the leader's data.")
    if memory.settings.get("catch-up-first") is False:
        return info(f"{event.node} joins with an empty log, and won't have to catch up before it counts.")
    return info(f"{event.node} joins with an empty log. It gets no vote until it has caught up.")


def _admitted(memory: Memory, event: events.NodeAdmitted) -> Telling:
    # Under load, applying the log can take much longer than copying it.
    is_loaded = memory.settings.get("capacity") or memory.is_traffic_heavy
    done = "has copied the log" if is_loaded else "has caught up"
    if not memory.family.has_elections:
        return good(f"{event.node} {done}, and is now a follower like the others.")
    count = memory.voter_count + 1
    majority = f"A majority is now {majority_of(count)} of {count}."
    if memory.settings.get("catch-up-first") is False:
        return info(f"{event.node} counts as a voter from now on. {majority}")
    return good(f"{event.node} {done} and can vote from now on. {majority}")


def _dismissed(memory: Memory, event: events.NodeDismissed) -> Telling | None:
    if event.is_leaving or not memory.family.has_elections:
        return None  # The caption about the entry that removes it has said so.
    if event.is_replaced:
        return info(f"The new {event.node} joins like any new node, so the old one's vote is gone.")
    return bad(f"{event.node} has no vote again: the entry that gave it one was lost with its leader.")


def _removed(memory: Memory, event: events.NodeRemoved) -> Telling:
    if not memory.family.has_elections:
        return info(f"{event.node} has left the cluster.")
    count = memory.voter_count - int(memory.voters.get(event.node, False))
    return info(f"{event.node} has left the cluster. A majority is now {majority_of(count)} of {count}.")


def _actor_changed(memory: Memory, event: events.ActorChanged) -> Telling:
    name = capital(named(event.address))
    return bad(f"{name} is dead.") if event.new_state == "dead" else info(f"{name} is back.")


def _killed(memory: Memory, event: events.NodeKilled) -> Telling | None:
    if memory.has_left(event.node):
        return None
    node = event.node
    others = [other for other in memory.voters if memory.state(other) == "up" and other != node]
    precise = f"{node} is dead; running: {listed(others) if others else 'none'}."
    if memory.leader() == node:
        plain = f"{node} is dead. It was the leader, so no write can succeed until there's a leader again."
        if old := [other for other in others if memory.replica(other).is_leader]:
            still = "still thinks it's the leader" if len(old) == 1 else "still think they're the leader"
            plain = f"{node} is dead. It was the leader. {listed(old)} {still}, but {node} had taken over."
        elif unsent := _died_unsent(memory, node):
            plain = f"{node} is dead. It was the leader. {unsent}"
        return bad(with_more(plain, _still_flying(memory, node)), precise)
    if memory.replica(node).is_leader:
        return bad(f"{node} is dead. It thought it was the leader.", precise)
    left = (
        f"{len(others)} of {len(memory.voters)} nodes are still running"
        if len(others) != 1
        else "one node is still running"
    )
    leader = memory.leader()
    if leader is not None and memory.voters.get(node) and memory.settings.get("replication") == "sync":
        left += f". Under sync, every write to {leader} now waits for {node}"
    return bad(f"{node} is dead; {left}.", precise)


def _died_unsent(memory: Memory, node: str) -> str:
    """Say which copies die with a leader that's being killed, or return an empty text."""
    writes = [each.noun for each in memory.unsent(node)]
    return f"The copies of {writes_of(writes)} hadn't left yet, so they died with it." if writes else ""


def _still_flying(memory: Memory, node: str) -> str:
    """Say which entries from a dead leader are still on the way to nodes that don't have them."""
    carried: dict[str, LogEntry] = {}
    targets: dict[str, None] = {}
    for sent in memory.messages.values():
        target, message = sent.target, sent.message
        if sent.source != node or (node, target) in memory.cuts:
            continue
        for entry in entries_of(message):
            if memory.state(target) == "up" and memory.replica(target).term_at(entry.index) != entry.term:
                carried[entry.label] = entry
                targets[target] = None
    if not carried:
        return ""
    verb = conjugated(len(carried), "are")
    return f"{opening(labels(list(carried.values())))} {verb} still on the way to {listed(list(targets))}."


def _restarted(memory: Memory, event: events.NodeRestarted) -> Telling:
    term, index = memory.replica(event.node).last_id
    held = f"{counted(index, 'entry')} on its disk" if index else "an empty disk"
    return info(
        f"{event.node} is back up with {held}.",
        f"{event.node} is back up; its log ends at {index} (term {term}).",
    )


def _fenced(memory: Memory, event: events.NodeFenced) -> Telling:
    return info(f"{event.node} is fenced: no node or client accepts anything from it until it's restarted.")


def _stalled(memory: Memory, event: events.DiskStalled) -> Telling:
    if not memory.has_slow_disk(event.node):
        return bad(
            f"{event.node} is too busy to finish its flush. Until it does, no other node hears from it."
        )
    return bad(
        f"{event.node} is stuck waiting for its disk. Until the flush ends, no other node hears from it."
    )


def _paused(memory: Memory, event: events.NodePaused) -> Telling:
    if memory.replica(event.node).is_leader:
        return bad(f"{event.node} is frozen and doesn't notice: it still thinks it's the leader.")
    return bad(f"{event.node} is frozen and doesn't notice. It hasn't lost any data.")


def _resumed(memory: Memory, event: events.NodeResumed) -> Telling:
    still = " It still thinks it's the leader." if memory.replica(event.node).is_leader else ""
    return info(f"{event.node} is running again and handles the messages it missed.{still}")


# --- network -------------------------------------------------------------------------------------


def _partitioned(memory: Memory, event: events.NetworkPartitioned) -> Telling:
    sides = [listed([named(each) for each in group]) for group in event.groups]
    if len(sides) == 2:
        what = cut_off(memory.command, memory.regions) or "The network splits"
        return bad(f"{what}: {sides[0]} on one side, {sides[1]} on the other.")
    return bad(f"The network splits into {len(sides)} parts: {' | '.join(sides)}.")


def _network_healed(memory: Memory, event: events.NetworkHealed) -> Telling:
    return good("All links work again, at normal speed and with no losses.")


def _ends(memory: Memory, event: Any) -> tuple[str, str]:
    """Return the ends of an event's link, or those of its command if that names a region or slows a node."""
    source, target = (getattr(memory.command, end, None) or "" for end in ("source", "target"))
    is_slowed = target == "others" and isinstance(memory.command, commands.SetLatency)
    if is_slowed or commands.region_named(source) or commands.region_named(target):
        return source, "the other nodes" if target == "others" else target
    return event.source, event.target


def _once_per_pair(memory: Memory, event: Any) -> bool:
    """Return True for the first of the two directions that one command changes."""
    key = (event.name, event.cause, *sorted(_ends(memory, event)))
    if key in memory.said:
        return False
    memory.said[key] = None
    return True


def _between(memory: Memory, event: Any) -> str:
    source, target = map(named, _ends(memory, event))
    return (
        f"from {source} to {target}"
        if getattr(memory.command, "one_way", False)
        else f"between {source} and {target}"
    )


def _link_cut(memory: Memory, event: events.LinkCut) -> Telling | None:
    if not memory.caused_by_command(event, commands.Cut) or not _once_per_pair(memory, event):
        return None
    return bad(f"The link {_between(memory, event)} is cut: nothing gets through.")


def _link_healed(memory: Memory, event: events.LinkHealed) -> Telling | None:
    command = memory.command
    is_asked = memory.caused_by_command(event, commands.Heal) and getattr(command, "source", None) is not None
    if not is_asked or not _once_per_pair(memory, event):
        return None
    return good(f"The link {_between(memory, event)} works again.")


def _link_changed(memory: Memory, event: events.LinkChanged) -> Telling | None:
    """Tell of a command that changes one link. Changes to many links are told once, by command or setting."""
    command = memory.command
    if not memory.caused_by_command(event, commands.SetLatency, commands.SetLoss):
        return None
    if getattr(command, "target", None) is None or not _once_per_pair(memory, event):
        return None
    where = _between(memory, event)
    if isinstance(command, commands.SetLoss):
        return info(f"From now on, {event.loss_percent}% of messages {where} get lost.")
    assert event.latency_us is not None
    return info(f"Messages {where} now take {duration(event.latency_us, EXACT)}.")


def _message(sent: events.MessageSent) -> str:
    """Return a message's name for a sentence: `the append x=1 from A to B`."""
    kind, label = sent.message.kind, sent.message.label
    detail = f" {label}" if kind in ("append", "write", "cas", "delete") else ""
    if kind == "append" and (entries := entries_of(sent.message)) and entries[0].key is None:
        alone = "a change of members" if entries[0].members else entry_text(entries[0])
        detail = f" of {counted(len(entries), 'entry') if entries[1:] else alone}"
    detail = f" of {mention(getattr(sent.message, 'key', ''))}" if kind == "read" else detail
    name = {
        "ok": "OK",
        "refused": "refusal",
        "cancel": "request to cancel",
        "vote-request": "request for a vote",
        "hand-over": "order to take over",
        "keys": "batch of keys",
    }.get(kind, kind)
    return f"the {name}{detail} from {named(sent.source)} to {named(sent.target)}"


def _dropped(memory: Memory, event: events.MessageDropped) -> Telling | None:
    sent = memory.messages.get(event.message_id)
    if sent is None:
        return None
    if event.reason == "asked":
        return bad(f"{capital(_message(sent))} is dropped, as requested.")
    is_routine = sent.message.kind in ("reply", "heartbeat", "keys") or isinstance(sent.message, Signal)
    if is_routine or getattr(sent.message, "operation", None) in memory.quiet:
        return None
    if event.reason == "loss":
        return bad(f"{capital(_message(sent))} got lost on the way.")
    if event.reason == "fenced":
        says = f"{capital(_message(sent))} is ignored: {event.source} is fenced."
        return info(says) if event.target.isdigit() else None
    cut_us = memory.cuts.get((event.source, event.target))
    if isinstance(sent.message, AppendEntries):
        # A leader retries at every heartbeat; one caption is enough.
        key = ("cut", event.source, event.target, cut_us)
        if event.reason == "dead" or key in memory.said:
            return None
        if cut_us is not None:
            memory.said[key] = None
    why = f"{named(event.target)} is dead"
    if event.reason == "cut":
        why = f"the link {'was' if cut_us is None else 'is'} cut"
    elif event.reason == "dark":
        why = f"{named(event.source)}'s region went dark"
    return bad(f"{capital(_message(sent))} doesn't arrive: {why}.")


def _delayed(memory: Memory, event: events.MessageDelayed) -> Telling | None:
    sent = memory.messages.get(event.message_id)
    if sent is None:
        return None
    if event.arrives_at_us <= event.at_us:
        return info(f"{capital(_message(sent))} arrives right away, as requested.")
    left = duration(event.arrives_at_us - event.at_us)
    return info(f"{capital(_message(sent))} is delayed and will arrive in {left}.")


TELLERS: dict[type[Event], Teller] = {
    events.CommandAccepted: _command,
    events.SettingChanged: _setting,
    events.LoadChanged: _load,
    events.NodeMeasured: _measured,
    events.LimitReached: _limit,
    events.NodeAdded: _added,
    events.NodeAdmitted: _admitted,
    events.NodeDismissed: _dismissed,
    events.NodeRemoved: _removed,
    events.ActorChanged: _actor_changed,
    events.NodeKilled: _killed,
    events.NodeRestarted: _restarted,
    events.NodeFenced: _fenced,
    events.NodePaused: _paused,
    events.NodeResumed: _resumed,
    events.DiskStalled: _stalled,
    events.LinkCut: _link_cut,
    events.LinkHealed: _link_healed,
    events.LinkChanged: _link_changed,
    events.NetworkPartitioned: _partitioned,
    events.NetworkHealed: _network_healed,
    events.MessageDropped: _dropped,
    events.MessageDelayed: _delayed,
}
