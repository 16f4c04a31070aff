"""The sentences for a run that failed: what a client would notice, then what the code did.

They state only what the run recorded. A solution may have any shape, so we can't know what it meant to do.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from server.observers.guarantees import Life
from server.observers.guarantees.findings import value_text
from server.observers.narration.words import listed
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.phrases import timestamp
from server.teaching.lab import limits
from server.teaching.lab.describing import shown
from server.teaching.lab.exchanges import LastExchange, last_exchange
from server.teaching.lab.harness import HandlerCall

if TYPE_CHECKING:
    from server.teaching.lab.controller import LeaderChoice
    from server.teaching.lab.replica import LabReplica
    from server.teaching.lab.trial import LabTrial

CLIENT_NAMES = {"1": "Ann", "2": "Ben"}
IDLE_SHOWN_US = 3 * limits.TICK_US
"""How long the story of a stall goes on after the last thing has happened."""


class LabFailure(NamedTuple):
    """A broken promise."""

    promise: str
    """`code`, `copies`, `durable`, `agreement`, `progress` or `linearizable`."""
    at_us: int
    """When its story ends."""
    says: str
    cause: str
    node: NodeId | None
    line: int | None
    exchange: LastExchange = ()
    """For a stall, the last messages to and from the node that's stuck."""


def _occasion(call: HandlerCall) -> str:
    """Name a call, with whatever was unusual about its message."""
    message = call.message
    if message is not None and message.epoch < call.epoch:
        return (
            f"in {call.handler}, for a message that {call.sender} sent in epoch {message.epoch}, although "
            f"{call.node} was in epoch {call.epoch} already"
        )
    if call.is_repeat:
        return f"in {call.handler}, for a message that it had got before"
    return f"in {call.handler}, for a message that came late" if call.is_late else f"in {call.handler}"


def _having(holders: tuple[NodeId, ...], what: str = "it") -> str:
    return f"{'only ' * (len(holders) == 1)}{listed(holders or ('no node',))} had {what}"


def _label(trial: LabTrial, life: Life) -> str:
    """Name a write, so that it can't be taken for an equal one."""
    equals = trial.harness.writes[life.key, life.value]
    if len(equals) == 1:
        return life.label
    place = equals.index(life.operation)
    return f"{('the first', 'the second', 'the third', 'a later')[min(place, 3)]} {life.label}"


def _told(trial: LabTrial, life: Life) -> str:
    return f"You told {CLIENT_NAMES[life.client]} OK for {_label(trial, life)}"


def _entry(entry: LogEntry) -> str:
    return entry.label if entry.key is not None else "an empty entry"


def _idle_us(trial: LabTrial) -> int:
    """Return a moment soon after which nothing new happens any more."""
    moved_us = trial.moves[-1].at_us if trial.moves else 0
    busy_us = next((call.at_us for call in reversed(trial.harness.calls) if not call.is_idle), 0)
    return min(
        trial.simulation.now_us, max(moved_us, min(busy_us, moved_us + 15 * limits.TICK_US)) + IDLE_SHOWN_US
    )


def mistake(call: HandlerCall) -> LabFailure:
    """Tell of an exception or a broken rule."""
    assert call.mistake is not None
    cause = f"It happened on {call.node}, {_occasion(call)}."
    if call.handler == "choose" and call.line is None:
        cause = "Your class has no choose yet."
    return LabFailure("code", call.at_us, call.mistake.says, cause, call.node, call.mistake.line)


def unrepeatable(call: HandlerCall, line: int | None) -> LabFailure:
    """Tell that two runs of the same script differ, from this call on."""
    says = "Your code did something else when we played the same run again, so we can't judge it."
    cause = f"The runs first differ in {call.handler} on {call.node}."
    return LabFailure("code", call.at_us, says, cause, call.node, line or call.last_line)


def early_ok(trial: LabTrial, life: Life) -> LabFailure:
    """Tell of an OK for a write that fewer than two nodes had."""
    call, line, holders = trial.harness.answers[life.operation]
    asked, message = trial.harness.requests[life.operation], call.message
    cause = f"{call.node} said OK {_occasion(call)}."
    if asked.epoch < call.epoch and not holders:
        cause = (
            f"{call.node} got that request in epoch {asked.epoch} and still answered it in epoch "
            f"{call.epoch}, although {_label(trial, life)} wasn't in its log."
        )
    elif call is asked:
        cause = f"{call.node} said OK in {call.handler}, before any other node could have it."
    elif message is not None and message.epoch >= call.epoch:
        cause = (
            f"{call.node} said OK in {call.handler}, but {call.sender}, which sent that message, didn't have "
            f"{_label(trial, life)}."
        )
        if (other := _other_entry(trial, call, life)) is not None:
            cause = f"{cause[:-1]}: it had {_entry(other)} from epoch {other.term} in that place."
    says = f"{_told(trial, life)} when {_having(holders)}, and now it's gone."
    return LabFailure("copies", call.at_us, says, cause, call.node, line)


def _other_entry(trial: LabTrial, call: HandlerCall, life: Life) -> LogEntry | None:
    index = trial.controller.replica(call.node).log.index_of_operation.get(life.operation)
    log = trial.controller.replica(call.sender or call.node).log
    return log.entry(index) if index and index <= log.last_index else None


def risky_cut(trial: LabTrial, life: Life) -> LabFailure:
    """Tell of an acknowledged write that a node has removed from its log."""
    assert trial.harness.risky_cut is not None
    call, _, holders = trial.harness.risky_cut
    says = f"{_told(trial, life)}, but later {_having(holders)}, and now it's gone."
    cause = f"{call.node} cut it from its log {_occasion(call)}."
    if call.message is not None and call.message.epoch == trial.controller.epoch == call.epoch:
        is_usurper = call.sender != trial.controller.leader and call.message.carried
        cause += (
            f" {call.sender} sent those entries, but doesn't lead epoch {call.epoch}." if is_usurper else ""
        )
    return LabFailure("copies", call.at_us, says, cause, call.node, call.cut_line)


def bad_choice(trial: LabTrial, life: Life) -> LeaderChoice | None:
    """Return the last choice of a leader, if that node lacks a write that had its OK by then."""
    answer, choices = trial.harness.answers[life.operation], trial.controller.choices
    if not choices or life.operation in trial.leader.log.index_of_operation:
        return None
    cut = trial.harness.cuts.get((trial.controller.leader, life.operation))
    if cut is not None and cut.at_us >= choices[-1].call.at_us:
        return None
    return choices[-1] if answer.call.at_us <= choices[-1].call.at_us else None


def lost(trial: LabTrial, life: Life) -> LabFailure:
    """Tell of an acknowledged write that the leader doesn't have."""
    at_us = trial.lost_us.get(life.operation, trial.simulation.now_us)
    says, leader = f"{_told(trial, life)}, and it's gone.", trial.controller.leader
    call, line, holders = trial.harness.answers[life.operation]
    cut = trial.harness.cuts.get((leader, life.operation))
    if cut is not None and cut.at_us >= call.at_us:
        call, line, cause = cut, cut.cut_line, f"{leader} cut it from its log {_occasion(cut)}."
    elif (choice := bad_choice(trial, life)) is not None:
        cause = f"From the reports {shown(choice.reports)}, choose picked {leader}, which doesn't have it."
        says = f"{_told(trial, life)}, but the new leader lacks it."  # Another node may still have it.
        return LabFailure("durable", at_us, says, cause, leader, choice.call.last_line)
    elif call.node != leader:
        cause = f"{call.node} said OK in epoch {call.epoch}, but {leader} leads now, and doesn't have it."
    else:
        cause = f"{call.node} said OK {_occasion(call)}, when {_having(holders)} in its log."
    return LabFailure("durable", at_us, says, cause, call.node, line)


def no_leader(trial: LabTrial) -> LabFailure:
    """Tell that no leader keeps its crown."""
    name = trial.controller.leader
    call = trial.harness.stepped_down.get(name)
    cause = "" if call is None else f"{name} cleared self.is_leader {_occasion(call)}."
    says = "No leader keeps its crown, however long we wait."
    return LabFailure(
        "progress", _idle_us(trial), says, cause, name, call.set_lines.get("is_leader") if call else None
    )


def _stalled(trial: LabTrial, failure: LabFailure, nodes: set[NodeId]) -> LabFailure:
    """Add the last exchange between some nodes. Without a line, mark the last thing that its node did."""
    from_us = failure.at_us - IDLE_SHOWN_US
    if not (exchange := last_exchange(trial.harness, failure.node, nodes, from_us, trial.simulation.now_us)):
        return failure
    last = exchange[-1]
    line = last.handled.last_line if last.handled and last.target == failure.node else last.line
    end_us = last.handled.at_us if last.handled else last.call.at_us + limits.LATENCY_US
    return failure._replace(at_us=max(failure.at_us, end_us), line=failure.line or line, exchange=exchange)


def disagreement(trial: LabTrial, follower: LabReplica) -> LabFailure:
    """Tell that a follower's log never becomes the leader's."""
    leader, name = trial.controller.leader, follower.machine.name
    ours, theirs = trial.leader.log.entries, follower.log.entries
    pairs = enumerate(zip(trial.leader.entries, follower.entries, strict=False))
    same = next((at for at, (one, other) in pairs if one != other), min(len(ours), len(theirs)))
    if same == len(theirs):
        says, cause, line = _missing(trial, name, same)
    else:
        call, wrong = follower.placed_by[same], _entry(theirs[same])
        right = _entry(ours[same]) if same < len(ours) else "nothing"
        cause, line = f"{name} put it there {_occasion(call)}.", call.entry_lines.get(same + 1)
        if same < len(ours) and theirs[same].term != ours[same].term:
            wrong, right = f"{wrong} from epoch {theirs[same].term}", f"{right} from epoch {ours[same].term}"
        if call.epoch < trial.controller.epoch:  # It may have been right then.
            cause, line = "", None
        says = f"The logs never agree: as entry {same + 1}, {name} has {wrong}"
        says += f" and the leader, {leader}, has {right}."
    failure = _stalled(
        trial, LabFailure("agreement", _idle_us(trial), says, cause, name, line), {leader, name}
    )
    if failure.exchange or failure.cause:
        return failure
    line = trial.leader.placed_by[same].entry_lines.get(same + 1) if same < len(ours) else None
    return failure._replace(
        cause=f"{leader} and {name} never send each other a message.", node=leader, line=line
    )


def _missing(trial: LabTrial, name: NodeId, place: int) -> tuple[str, str, int | None]:
    """Return two sentences and a line for an entry of the leader's that a follower's log ends before."""
    logged, entry = trial.leader.log.entries[place], trial.leader.entries[place]
    is_unique = [each[1:] for each in trial.leader.entries].count(entry[1:]) == 1
    what = _entry(logged) if is_unique else f"entry {place + 1} ({_entry(logged)})"
    if logged.operation and (cut := trial.harness.cuts.get((name, logged.operation))) is not None:
        says = f"{name} ends up without {what}, however long we wait."
        return says, f"{name} had it, but cut it from its log {_occasion(cut)}.", cut.cut_line
    says = f"{name} never gets {what} into its log, however long we wait."
    if logged.operation is None:
        says = f"{name} ends up without {what}, however long we wait."
    sent = [
        each for each in trial.harness.sent.values() if each.target == name and entry in each.message.carried
    ]
    if not sent or not is_unique:
        return says, "", None
    if any(each.handled for each in sent):
        return says, f"A message with that entry did reach {name}.", None
    last = sent[-1]
    return (
        says,
        f"{last.call.node} last sent that entry at {timestamp(last.call.at_us)}, and it didn't arrive.",
        last.line,
    )


def stall(trial: LabTrial, life: Life) -> LabFailure:
    """Tell which request waits for good."""
    harness, who = trial.harness, CLIENT_NAMES[life.client]
    if (call := harness.requests.get(life.operation)) is None:
        return no_leader(trial)
    dead = [name for name, node in trial.simulation.nodes.items() if node.state == "dead"]
    if life.is_mutation:
        replicas = map(trial.controller.replica, trial.simulation.nodes)
        holders = [each.machine.name for each in replicas if life.operation in each.log.index_of_operation]
        says = f"{who} never gets an OK for {_label(trial, life)}"
        says += f", although {listed(holders)} have it" if len(holders) > 1 else ""
        says += f" and only {listed(dead)} is dead." if dead and len(holders) > 1 else "."
    else:
        says = f"{who} never gets an answer to {life.noun}."
    cause = f"{call.node} got the request at {timestamp(call.at_us)}"
    failure = LabFailure("progress", _idle_us(trial), says, f"{cause}.", call.node, None)
    if call.line is None and harness.is_traced:
        return failure._replace(cause=f"{cause}, but your class has no {call.handler}(self, request) yet.")
    failure = _stalled(trial, failure, set(trial.simulation.nodes) - set(dead))
    is_later = failure.exchange and failure.exchange[-1].call.at_us >= call.at_us
    return failure if is_later else failure._replace(line=call.last_line)


def _missed_write(trial: LabTrial, read: Life) -> Life | None:
    """Return a write that had its OK before a read began, and follows the read's value in the log."""
    places = trial.leader.log.index_of_operation
    found = places.get(trial.harness.only_write(read.key, read.result) or 0)
    for each in trial.update_lives().values() if found else ():
        is_told = each.is_acknowledged and (each.returned_us or 0) <= read.called_us
        if is_told and each.key == read.key and places.get(each.operation, 0) > (found or 0):
            return each
    return None


def bad_read(trial: LabTrial, lives: list[Life]) -> LabFailure:
    """Tell of reads that no order of the writes explains, given the few operations that show it."""
    harness = trial.harness
    reads = sorted((each for each in lives if not each.is_mutation), key=lambda each: each.returned_us or 0)
    # A later read may be all that the checker kept to show that an earlier one was out of date.
    for place, read in enumerate(reads):
        if missed := _missed_write(trial, read):
            reads, lives = reads[: place + 1], [missed]
            break
    *earlier, last = reads
    at_us, says = last.returned_us or 0, f"{CLIENT_NAMES[last.client]} found {_found(last)}"
    for read in earlier:
        call, line, holders = harness.answers[read.operation]
        write = harness.only_write(read.key, read.result)
        if write is not None and write not in trial.leader.log.index_of_operation:
            who = CLIENT_NAMES[read.client]
            says = f"{who} found {_found(read)}, and later {_found(last)}: a write came and went."
            cause = f"{call.node} answered in {call.handler} when {_having(holders, 'that write')}."
            if len(holders) > 1 and harness.requests[write].epoch < call.epoch:
                cause += f" It was from an older epoch, and {trial.controller.leader} now leads without it."
            return LabFailure("linearizable", at_us, says, cause, call.node, line)
    told = [each for each in lives if each.is_acknowledged and (each.returned_us or 0) <= last.called_us]
    if last.result is not None and (last.key, last.result) not in harness.writes:
        says += f", but nobody has written that value to {last.key}."
    elif newer := [each for each in told if each.value != last.result]:
        says += f", although {CLIENT_NAMES[newer[-1].client]} already had the OK for {newer[-1].label}."
    else:
        says += f", after {_found(earlier[0])}." if earlier else ", which no order of the writes explains."
    call, line, _ = harness.answers[last.operation]
    cause = f"{call.node} answered {_occasion(call)}."
    for choice in trial.controller.choices:
        if choice.epoch > call.epoch and choice.call.at_us < call.at_us:
            cause = (
                f"{call.node} answered in {call.handler} as the leader of epoch {call.epoch}, but "
                f"{choice.leader} was leading epoch {choice.epoch} by then."
            )
            if call.message is not None and call.message.epoch < call.epoch:
                cause += f" {call.sender} had sent that message in epoch {call.message.epoch}."
    return LabFailure("linearizable", at_us, says, cause, call.node, line)


def _found(read: Life) -> str:
    return f"{value_text(read.key, read.result)} on {read.answered_by}"
