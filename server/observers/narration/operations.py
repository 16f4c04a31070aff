"""Captions for client operations: requests, retries, refusals, reads and answers."""

from __future__ import annotations

from server.observers.guarantees import Life
from server.observers.narration.memory import HEAVY_PAUSE_US, Memory
from server.observers.narration.replication import Teller
from server.observers.narration.standbys import ANSWERS, ENDINGS
from server.observers.narration.waiting import awaited_for
from server.observers.narration.words import Telling, all_named, bad, good, info, with_more
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import assignment, capital, duration, mention
from server.simulator.cluster.settings import ONE_ADDRESS

_QUIET_INTERVAL_US = 1_000_000
"""Background operations more frequent than this get a caption only when something goes wrong."""
_TROUBLE_INTERVAL_US = 100_000
"""If a lot of them go wrong, one caption in this time is enough."""


def _started(memory: Memory, event: events.OperationStarted) -> Telling | None:
    kind = "read" if event.operation_kind == "read" else "write"
    interval_us = memory.loads.get((event.client, kind))
    is_dense = interval_us is not None and interval_us < _QUIET_INTERVAL_US
    if is_dense and not memory.caused_by_command(event, *commands.OPERATIONS):
        memory.quiet[event.operation] = None
        return None
    precise = f"Operation {event.operation}: {Life.begun_by(event).noun} to {event.target}."
    plain = f"Client {event.client} asks {event.target} to {_asked(event)}."
    if memory.state(event.target) == "dead":
        plain += f" It doesn't know that {event.target} is dead."
    return info(plain, precise)


def _asked(event: events.OperationStarted) -> str:
    if event.operation_kind == "write":
        return f"write {assignment(event.key, event.value or '')}"
    if event.operation_kind == "cas":
        condition = "it has no value yet" if event.expected is None else f"it's {mention(event.expected)}"
        return f"set {mention(event.key)} to {mention(event.value or '')} if {condition}"
    return f"{event.operation_kind} {mention(event.key)}"


def _retried(memory: Memory, event: events.OperationRetried) -> Telling | None:
    operation = memory.operations.get(event.operation)
    if operation is None or (event.operation in memory.quiet and event.reason != "no answer"):
        return None
    if _is_one_of_many(memory, event):
        return None
    who = f"Client {event.client}"
    precise = f"Operation {event.operation}, attempt {event.attempt}, to {event.target} ({event.reason})."
    if event.reason in ("redirected", "key moved"):
        return info(f"{who} sends {operation.noun} to {event.target} instead.", precise)
    if event.reason == "new session":
        return None  # The caption before says it.
    if operation.is_on_leader_path and (stale := _stale_address(memory, event.target)):
        return bad(f"{who} sends {operation.noun} again, but its {stale}.", precise)
    if event.reason == "no leader known" and _discovery(memory) in ONE_ADDRESS:
        return info(f"{who} sends {operation.noun} again, to {event.target}.", precise)
    if event.reason == "no answer":
        return bad(f"{who} got no answer, so it sends {operation.noun} again, to {event.target}.", precise)
    return info(f"{who} doesn't know the leader, so it tries {operation.noun} on {event.target}.", precise)


def _discovery(memory: Memory) -> str:
    return str(memory.settings.get("discovery", "redirects"))


def _stale_address(memory: Memory, target: str) -> str:
    """Say what still points to a replaced leader, or return an empty text."""
    address = {"names": "cached name", "proxy": "proxy"}.get(_discovery(memory))
    return f"{address} still points to {target}" if address and memory.leader() not in (None, target) else ""


def _learned(memory: Memory, event: events.LeaderLearned) -> Telling | None:
    """Tell how a name or a proxy leads to the new leader. Redirects have captions of their own."""
    if event.after_us is None or _discovery(memory) not in ONE_ADDRESS:
        return None
    found = f"{event.leader}, which took over {duration(event.after_us)} ago"
    if _discovery(memory) == "proxy":
        return good(f"Client {event.client}'s proxy switches to {found}.")
    return good(f"Client {event.client} looks up the leader's name again and finds {found}.")


def _session_broken(memory: Memory, event: events.SessionBroken) -> Telling:
    return bad(
        f"{event.node} tells client {event.client} that something it wrote or read before is gone. "
        "The client gives up that session and asks again.",
        f"Entry {event.index} of term {event.term} has been replaced.",
    )


def _is_one_of_many(memory: Memory, event: events.OperationRetried | events.OperationEnded) -> bool:
    """Return whether a caption has just told of trouble with the same background traffic."""
    if event.operation not in memory.quiet:
        return False
    pause_us = HEAVY_PAUSE_US if memory.is_traffic_heavy else _TROUBLE_INTERVAL_US
    is_one_of_many = event.at_us - memory.trouble_us < pause_us
    if not is_one_of_many:
        memory.trouble_us = event.at_us
    return is_one_of_many


def _refused(memory: Memory, event: events.RequestRefused) -> Telling | None:
    operation = memory.operations.get(event.operation)
    if operation is None or event.operation in memory.quiet:
        return None
    node, who = event.node, f"client {operation.client}"
    known = f"known leader: {event.leader or 'none'}"
    precise = f"{node} refuses operation {event.operation} ({event.reason}); {known}."
    if event.reason in ANSWERS:
        return info(ANSWERS[event.reason].format(node=node, noun=operation.noun), precise)
    if event.reason == "handing over":
        return info(f"{node} refuses {operation.noun}: it takes no new writes while it hands over.", precise)
    if event.reason == "key moved":
        key = mention(operation.key)
        return info(f"{node} refuses {operation.noun}: {key} belongs to another shard now.", precise)
    if event.reason == "log full":
        return bad(f"{node} refuses {operation.noun}: its log is full.", precise)
    if event.reason == "too few in sync":
        return bad(f"{node} refuses {operation.noun}: too few followers are in sync.", precise)
    if event.reason == "queue full":
        return bad(f"{node} refuses {operation.noun}: too many requests are waiting for it already.", precise)
    if event.reason == "not leader" and _discovery(memory) in ONE_ADDRESS:
        return info(f"{node} isn't the leader, so it refuses {operation.noun}.", precise)
    if event.leader is None:
        return info(
            f"{node} isn't the leader and doesn't know who is. {capital(who)} has to try another.", precise
        )
    return info(f"{node} isn't the leader, so it redirects {who} to {event.leader}.", precise)


def _deduplicated(memory: Memory, event: events.RequestDeduplicated) -> Telling | None:
    operation = memory.operations.get(event.operation)
    if operation is None:
        return None
    return good(f"{event.node} already has {operation.noun} as entry {event.index}, so it isn't added again.")


def _acknowledged(memory: Memory, event: events.WriteAcknowledged) -> Telling | None:
    operation = memory.operations.get(event.operation)
    if operation is None or event.operation in memory.quiet:
        return None
    is_committed = memory.replica(event.node, event.shard).commit_index >= event.index
    status = "committed" if is_committed else "not committed yet"
    holders = all_named(event.held_by)
    precise = (
        f"{event.node} acknowledges entry {event.index} (term {event.term}), {status}; stored on {holders}."
    )
    if len(event.held_by) == 1:
        plain = f"{event.node} answers OK to {operation.noun}. As far as it knows, no other node has it yet."
        return good(plain, precise)
    return good(f"{event.node} answers OK to {operation.noun}: {holders} have it.", precise)


def _deferred(memory: Memory, event: events.ReadDeferred) -> Telling | None:
    operation = memory.operations.get(event.operation)
    if operation is None or event.operation in memory.quiet:
        return None
    node, index, key = event.node, event.awaited_index, mention(event.key)
    precise = f"{node} has applied its log up to {event.applied_index}"
    if event.reason == "proof":
        return info(
            f"Before {node} answers the read of {key}, a majority must confirm it's still the leader.",
            f"{precise}; its answer must include entry {index}.",
        )
    if event.reason == "leader":
        return info(
            f"Before {node} answers the read of {key}, a leader must tell it what's committed.",
            f"{precise}; it waits for a read index.",
        )
    if event.reason == "startup":
        return info(
            f"{node} delays the read of {key}: it has just started, and hasn't caught up with a leader yet.",
            f"{precise}; it serves no client until a leader with a majority has reached it.",
        )
    if event.reason == "session":
        return info(
            f"{node} delays the read of {key}: client {operation.client} has already seen "
            f"entry {index}, but {node} has only applied {event.applied_index}.",
            f"{precise}; the session token is {index}.",
        )
    if event.reason == "staleness":
        return info(
            f"{node} delays the read of {key}: it can't tell yet whether its data is fresh enough.",
            f"{precise}; it waits to hear from a leader that a majority has confirmed.",
        )
    if event.reason == "commit":
        return info(
            f"{node} delays the read of {key}: entry {index}, which it shows, isn't committed yet.",
            f"{precise}; it did so under a less strict replication setting.",
        )
    return info(
        f"{node} has to apply its log up to entry {index} before it can answer the read of {key}.",
        precise + ".",
    )


def _read(memory: Memory, event: events.ReadAnswered) -> Telling | None:
    if event.operation in memory.quiet:
        return None
    source = f"the value is from entry {event.version}" if event.version else "there is no value"
    if event.value is not None and not event.version:
        source = "the value is from an errant transaction"
    precise = f"{event.node} has applied its log up to {event.applied_index}; {source}."
    found = "nothing" if event.value is None else mention(event.value)
    plain = f"{event.node} looks up {mention(event.key)} in its own store and finds {found}."
    if missed := memory.unsent_for(event):
        plain = with_more(plain, f"The copies of {missed.noun} haven't left {missed.node} yet.")
    return info(plain, precise)


def _ended(memory: Memory, event: events.OperationEnded) -> Telling | None:
    operation = memory.operations.get(event.operation)
    is_routine = event.outcome == "ok" and event.operation in memory.quiet
    if operation is None or is_routine or _is_one_of_many(memory, event):
        return None
    who, what = f"Client {event.client}", operation.noun
    after = duration(event.at_us - operation.called_us)
    precise = (
        f"Operation {event.operation} ({what}): {event.outcome} after {after}, from {event.node or 'nobody'}."
    )
    if memory.caused_by_command(event, commands.CancelOperation):
        is_in_doubt = event.outcome == "unknown" and operation.is_mutation
        doubt = "That undoes nothing, so it may still take effect." if is_in_doubt else ""
        return info(with_more(f"{who} stops waiting for {what}.", doubt), precise)
    answer = memory.caused_by_delivery(event)
    told = "" if answer is None else getattr(answer.message, "outcome", "")
    if told in ENDINGS:
        return bad(ENDINGS[told].format(who=who, noun=what), precise)
    if event.outcome == "unknown":
        doubt = "no answer came" if operation.kind == "read" else "it may or may not have happened"
        missing = awaited_for(memory, operation)
        why = f"The OK was waiting for {missing}." if missing else ""
        return bad(with_more(f"{who} gives up on {what} after {after}: {doubt}.", why), precise)
    if event.outcome == "failed":
        if told == "too few":
            return bad(f"{who} learns that {what} didn't happen: too few followers are in sync.", precise)
        return _failed(event, who, operation, precise, told)
    if operation.kind == "read":
        key = mention(operation.key)
        if event.value is None:
            return good(f"{who} hears from {event.node} that {key} has no value, after {after}.", precise)
        return good(f"{who} reads {key} = {mention(event.value)} from {event.node} after {after}.", precise)
    return good(f"{who} gets its OK for {what} after {after}.", precise)


def _failed(event: events.OperationEnded, who: str, operation: Life, precise: str, told: str) -> Telling:
    if event.node is None:
        return bad(
            f"{who} gives up on {operation.noun}: every attempt was refused, so it definitely didn't happen.",
            precise,
        )
    if not event.version and told != "failed":
        return bad(f"{who} gives up on {operation.noun}: {event.node} has too much to do.", precise)
    was = "had no value" if event.value is None else f"was {mention(event.value)}"
    return bad(f"{who} learns that {operation.noun} didn't happen: {mention(operation.key)} {was}.", precise)


TELLERS: dict[type[Event], Teller] = {
    events.OperationStarted: _started,
    events.OperationRetried: _retried,
    events.LeaderLearned: _learned,
    events.SessionBroken: _session_broken,
    events.RequestRefused: _refused,
    events.RequestDeduplicated: _deduplicated,
    events.WriteAcknowledged: _acknowledged,
    events.ReadDeferred: _deferred,
    events.ReadAnswered: _read,
    events.OperationEnded: _ended,
}
