"""Linearizability during a run, mostly without a search.

The judges see the logs, so they have a candidate for the order that linearizability requires: the
authoritative log, with each read right after the entry it saw. When an operation ends, a single comparison
tells whether it fits into that order, and whether the order fits real time. As long as all of a key's
operations fit, the order itself is the proof.

If one doesn't fit (a stale read, a lost write, an entry applied twice), the order proves nothing any more,
and the key's history is searched. A short history is searched whenever an operation ends; a longer one, each
time it has grown by a quarter, which keeps the cost per operation constant. Between searches the verdict is
open (`None`). A history that isn't linearizable stays that way and isn't searched again.
"""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field, replace
from functools import partial
from itertools import takewhile

from server.observers.guarantees.findings import PARTLY_CHECKED, Finding, Verdict
from server.observers.guarantees.ledger import Ledger, Life
from server.observers.guarantees.linearizability import HistoryOperation, KeyVerdict, check_key
from server.observers.guarantees.observed import (
    ObservedCluster,
    ObservedReplica,
    ObservedShard,
    Record,
    is_same,
)
from server.observers.guarantees.scan import Scan
from server.simulator.cluster.events import EntryApplied, EntryRevealed
from server.simulator.cluster.functions import FunctionCall, first_result
from server.simulator.cluster.messages import LogEntry
from server.simulator.cluster.phrases import counted, mention

EXPLORED_LIVE_MAX = 30_000
"""Possibilities tried for one key during a run."""
EXPLORED_FULL_MAX = 500_000
"""Possibilities tried for one key when the complete run is judged."""
ALWAYS_SEARCHED_MAX = 256
"""Keys with up to this many operations are searched whenever one of them ends."""
EXPLORED_PER_OPERATION = 4
"""Further possibilities for each operation of a history that's about to be forgotten."""

_TITLE = "Linearizable"


@dataclass(slots=True)
class LiveKey:
    """One key's operations and what is known about them."""

    key: str
    operations: list[Life] = field(default_factory=list)
    shard: int = 0
    floor: int = 0
    """Position of the newest ended operation: twice its entry's index, plus one for a read of the entry. An
    operation that starts now can't be placed before it."""
    is_proved: bool = True
    """True if the log's order has explained every operation so far."""
    ended_count: int = 0
    judged_count: int = 0
    """Number of operations that had ended at the last search."""
    forgotten_count: int = 0
    """Number of operations that are no longer in `operations`."""
    verdict: KeyVerdict | None = None
    """The result of the last search."""
    decided_count: int = 0
    """Number of operations that had ended at the last search that came to a result."""
    has_gap: bool = False
    """True if operations were forgotten that no search could decide. The key can no longer be cleared."""
    two_results: str = ""
    """The verdict's sentence, once reads have shown two results of one statement."""


@dataclass(slots=True)
class LiveLinearizability:
    """Follows every key. Called by `Judges`."""

    cluster: ObservedCluster
    ledger: Ledger
    keys: dict[str, LiveKey] = field(default_factory=dict)
    violated: dict[str, KeyVerdict] = field(default_factory=dict)
    open: dict[str, None] = field(default_factory=dict)
    """Keys with operations that no search has settled yet."""
    found: dict[int, str | None] = field(default_factory=dict)
    """The value found by each cas that changed nothing, when its entry was applied."""
    scan: Scan = field(default_factory=Scan)
    claim: str = "One order of all operations explains every answer."
    """The sentence shown while it holds. The log's order proves it at any length, but a search doesn't."""

    def key(self, name: str) -> LiveKey:
        """Return the key's history, creating it if necessary."""
        found = self.keys.get(name)
        if found is None:
            found = self.keys[name] = LiveKey(name)
        return found

    def forget_before(self, sequence: int, examined_max: int | None = None) -> list[Finding]:
        """Forget operations that ended before an event, except writes that a later read may still see. An
        undecided history is searched first; return what that finds."""
        findings = []
        for key in self.scan.take(self.keys.values(), examined_max):
            if _has_nothing_to_forget(key.operations, sequence) and key.key not in self.violated:
                continue
            old = list(takewhile(partial(_is_old, sequence=sequence), key.operations))
            rest = key.operations[len(old) : len(old) + 1]
            called = rest[0].called_sequence if rest else sequence
            visible = [] if key.key in self.violated else self._visible(old, called)
            count = len(old) - len(visible)
            if count and key.key in self.open and len(old) > key.decided_count and not key.has_gap:
                findings += self._search(
                    key, EXPLORED_LIVE_MAX + EXPLORED_PER_OPERATION * len(key.operations)
                )
                key.has_gap = key.key in self.open
            key.operations[: len(old)] = visible
            key.ended_count -= count
            key.judged_count = max(0, key.judged_count - count)
            key.decided_count = max(0, key.decided_count - count)
            key.forgotten_count += count
        return findings

    def _visible(self, old: list[Life], called: int) -> list[Life]:
        """Return the old writes that an operation called at this event or later may still see, and the reads
        that put them in order. Leaving out the others never makes a linearizable history look broken."""
        # It's called after this write has ended, so it can't see what that replaced.
        newest = max(
            (each.called_sequence for each in old if _took_effect(each) and _ended_before(each, called)),
            default=-1,
        )
        writes = [each for each in old if each.is_mutation and each.outcome != "failed"]
        sources = Counter([None, *(each.written for each in writes)])  # A key begins without a value.
        first_reads: dict[str | None, Life] = {}
        last_reads: dict[str | None, Life] = {}
        for each in old:
            if not each.is_mutation and each.outcome == "ok" and sources[each.result] == 1:
                first_reads.setdefault(each.result, each)
                last_reads[each.result] = each
        visible = []
        for each in writes:
            # A write without an answer may take effect at any time, until a read has shown it.
            last = first_reads.get(each.written) if each.outcome == "unknown" else each
            if not _ended_before(last, newest) if last else self._may_take_effect(each, newest):
                # The value that an old cas found is forgotten, so it counts as a plain write.
                visible.append(replace(each, kind="write", expected=None) if each.kind == "cas" else each)
                if last is not None and each.written in first_reads:
                    first, final = first_reads[each.written], last_reads[each.written]
                    visible += (first,) if first is final else (first, final)
        return sorted(visible, key=lambda each: each.called_sequence)

    def _may_take_effect(self, write: Life, newest: int) -> bool:
        return write.operation in self.ledger.lives or not _ended_before(write, newest)

    def arrived_late(self, entry: LogEntry, at_us: int, sequence: int) -> None:
        """Let later reads see a forgotten write that had no answer and has only now reached a log."""
        key, kind = self.key(entry.key or ""), "delete" if entry.kind == "delete" else "write"
        value = first_result(entry.value)
        life = Life(entry.operation or 0, "", kind, key.key, value, None, at_us, sequence, "unknown")
        life.returned_us, life.returned_sequence = at_us, sequence
        key.operations.append(life)
        key.ended_count += 1

    # --- what happens ----------------------------------------------------------------------------

    def started(self, life: Life) -> None:
        """Record a call: the operation can't be placed before those that have already ended."""
        key = self.key(life.key)
        key.operations.append(life)
        life.floor = key.floor

    def ended(self, life: Life) -> list[Finding]:
        """Check whether an operation that ended fits; search the key's history if it doesn't."""
        key = self.key(life.key)
        key.ended_count += 1
        if life.answers:
            self._note_computed(key, life)
        if key.verdict is not None and key.verdict.held is False:
            return []
        if key.is_proved and self._fits(key, life):
            return []
        was_proved, key.is_proved = key.is_proved, False
        if not _constrains(life):
            if was_proved:  # It didn't happen, but it's part of the order that explained the others.
                self.open[key.key] = None
            return []
        grown = key.ended_count - key.judged_count
        if len(key.operations) > ALWAYS_SEARCHED_MAX and grown * 4 < key.judged_count:
            self.open[key.key] = None
            return []
        return self._search(key, EXPLORED_LIVE_MAX)

    def _note_computed(self, key: LiveKey, read: Life) -> None:
        """Let the first read of a function's result say what that is. A client can only tell that nodes
        disagree once it has seen a second result."""
        shown = read.taken_answer()
        write = self.ledger.lives.get(shown.record.entry.operation or 0) if shown and shown.record else None
        if write is None or not isinstance(write.value, FunctionCall) or read.result is None:
            return
        write.computed = write.computed or read.result
        if write.computed != read.result:
            results = f"as {mention(write.computed)} and as {mention(read.result)}"
            key.two_results = f"Not linearizable: one write to {mention(key.key)} was read {results}."

    def cas_applied(
        self,
        shard: ObservedShard,
        replica: ObservedReplica,
        record: Record,
        event: EntryApplied | EntryRevealed,
    ) -> None:
        """Check whether the result of a cas agrees with the log before it."""
        before = shard.entry_at(replica, record.index - 1)
        prior = None
        if before is not None and event.key is not None:
            newest = shard.newest_write(event.key, before)
            prior = None if newest is None or newest.entry.kind == "delete" else newest.entry.value
        entry = record.entry
        agrees = (prior == entry.expected) == event.changed
        if not event.changed:
            agrees = agrees and prior == event.value
            if entry.operation is not None:
                self.found[entry.operation] = prior
        if not agrees and entry.key is not None:
            self.key(entry.key).is_proved = False

    def stored_twice(self, life: Life) -> None:
        """Drop the key's proof: in the log's order, the operation takes effect twice."""
        self.key(life.key).is_proved = False

    def keys_moved(self, source: ObservedShard, target: ObservedShard, names: tuple[str, ...]) -> None:
        """Continue the proof of keys in another shard's log, if they've arrived there unchanged."""
        for key in map(self.key, names):
            value, _ = _stored(source, key.key)
            arrived, record = _stored(target, key.key)
            if record is None or arrived != value:
                key.is_proved = False
                continue
            key.shard, key.floor = target.number, 2 * record.index
            for life in key.operations:
                life.floor = key.floor

    def leader_started(
        self, shard: ObservedShard, previous: ObservedReplica | None, replica: ObservedReplica
    ) -> None:
        """Drop the proof of keys with operations that aren't in the new authoritative log. Verdicts stay
        until another operation ends, because the histories haven't changed."""
        if previous is not None and previous is not replica:
            self._drop_after(shard, shard.common_index(previous, replica))

    def truncated(self, shard: ObservedShard, from_index: int) -> None:
        """Drop the proof of keys with operations in the truncated part of the authoritative log."""
        self._drop_after(shard, from_index - 1)

    def _drop_after(self, shard: ObservedShard, index: int) -> None:
        for key in self.keys.values():
            if key.shard == shard.number and key.floor > 2 * index + 1:
                key.is_proved = False

    # --- the cheap proof -------------------------------------------------------------------------

    def _fits(self, key: LiveKey, life: Life) -> bool:
        """Return whether an ended operation fits the log's order, given its times and answer."""
        if not _constrains(life):
            return life.outcome == "unknown" or not life.records
        if life.shard != key.shard and key.floor > 1:
            return False  # The key has moved, and positions in two logs can't be compared.
        if life.kind == "read":
            return self._read_fits(key, life)
        shard = self.cluster.shard(life.shard)
        if len(life.records) != 1 or not shard.is_in_authority(life.records[0]):
            return False
        record = life.records[0]
        if life.outcome == "failed":
            if record.is_effective is not False or self.found.get(life.operation) != life.result:
                return False
        elif life.kind == "cas" and record.is_effective is not True:
            return False
        return _place(key, life, 2 * record.index)

    def _read_fits(self, key: LiveKey, life: Life) -> bool:
        shown = life.taken_answer()
        if shown is None or shown.value != life.result:
            return False
        record = shown.record
        shard = self.cluster.shard(shown.shard)
        if record is not None and (record.is_effective is False or not shard.is_in_authority(record)):
            return False
        held = None if record is None or record.entry.kind == "delete" else record.entry.value
        if held != life.result:
            return False
        position = 2 * record.index + 1 if record is not None else 1
        if position < life.floor:
            # It can be placed later if nothing changed the key in between.
            last = shard.entry_at(shard.authority, life.floor // 2) if shard.authority else None
            if last is None or not is_same(shard.newest_write(key.key, last), record):
                return False
            position = life.floor | 1
        return _place(key, life, position)

    # --- the search ------------------------------------------------------------------------------

    def _search(self, key: LiveKey, explored_max: int) -> list[Finding]:
        history = [as_history(life) for life in key.operations]
        key.verdict = check_key(key.key, history, explored_max=explored_max)
        key.judged_count = key.ended_count
        if key.verdict.held and key.has_gap:
            key.verdict = key.verdict._replace(held=None, says="Not decided: too much to search at once.")
        if key.verdict.held is None:
            self.open[key.key] = None
            return []
        self.open.pop(key.key, None)
        key.decided_count = key.ended_count
        if key.verdict.held:
            self.claim = PARTLY_CHECKED if key.forgotten_count else self.claim
            return []
        says, (first, *others) = key.verdict.says, key.verdict.counterexample
        if key.forgotten_count and not others and first.kind == "read" and first.value is not None:
            # The search takes a value whose write is forgotten for one that was never written.
            read = f"{mention(key.key)} was read as {mention(first.value)}"
            says = f"Not linearizable: {read}, although a later write had finished before that read began."
        key.verdict = key.verdict._replace(says=key.two_results or says)
        self.violated[key.key] = key.verdict
        named = tuple(operation.identity for operation in key.verdict.counterexample)
        return [Finding("linearizable", False, key.verdict.says, named)]

    def settle(self) -> list[Finding]:
        """Search every undecided key, with the full limit."""
        findings = []
        for name in list(self.open):
            findings += self._search(self.keys[name], EXPLORED_FULL_MAX)
        return findings

    def check_all(self) -> list[KeyVerdict]:
        """Return every key's verdict. A key that the log's order explains needs no search."""
        verdicts = []
        for key in self.keys.values():
            count = len(key.operations) + key.forgotten_count
            if key.verdict is not None:
                verdicts.append(key.verdict._replace(operations=count))
            else:
                says = "Linearizable: the order of the log explains every answer."
                verdicts.append(KeyVerdict(key.key, True, count, 0, (), says))
        return verdicts

    def verdict(self) -> Verdict:
        """Return the verdict on the whole run, without searching."""
        if self.violated:
            first = next(iter(self.violated.values()))
            return Verdict(_TITLE, False, first.says, _brief(first))
        if self.open:
            names = ", ".join(map(mention, self.open))
            return Verdict(_TITLE, None, f"Not decided yet for {names}: too much to search at once.")
        return Verdict(_TITLE, True, self.claim)


def _stored(shard: ObservedShard, key: str) -> tuple[str | None, Record | None]:
    """Return a key's value at the newest leader, and the entry that set it."""
    return shard.authority.store.get(key, (None, None)) if shard.authority is not None else (None, None)


def _brief(verdict: KeyVerdict) -> str:
    """Return a few words such as `x read as 2`: the answer that no order explains."""
    reads = [each for each in verdict.counterexample if each.kind == "read" and each.outcome == "ok"]
    if not reads:
        return counted(len(verdict.counterexample), "conflicting operation")
    last = max(reads, key=lambda each: each.called)
    return f"{mention(verdict.key)} read as {'nothing' if last.value is None else mention(last.value)}"


def _ended_before(life: Life, sequence: int) -> bool:
    """Return whether an operation had ended before an event."""
    return life.returned_sequence is not None and life.returned_sequence < sequence


def _has_nothing_to_forget(operations: list[Life], sequence: int) -> bool:
    """Return whether at most a key's last write is older than an event. That's quick, and true for most."""
    if not operations or (first := operations[0]).called_sequence >= sequence:
        return True
    is_only_one = len(operations) == 1 or operations[1].called_sequence >= sequence
    return is_only_one and first.kind == "write" and first.outcome == "ok"


def _is_old(life: Life, sequence: int) -> bool:
    """Return whether an operation needs nothing before an event: it had ended, or it's a waiting write."""
    is_waiting = life.outcome == "pending" and life.kind in ("write", "delete")
    return life.called_sequence < sequence if is_waiting else _ended_before(life, sequence)


def _took_effect(life: Life) -> bool:
    """Return whether an operation certainly changed its key."""
    return life.is_mutation and life.outcome == "ok"


def _constrains(life: Life) -> bool:
    """Return whether the outcome is something that the history must explain."""
    return life.outcome == "ok" or (
        life.outcome == "failed" and life.kind == "cas" and life.result is not None
    )


def _place(key: LiveKey, life: Life, position: int) -> bool:
    """Place an operation in the log's order and return True, unless one that ended before its call comes
    after it. Only reads of the same entry may share a position."""
    if position < life.floor or (position == life.floor and position % 2 == 0):
        return False
    key.shard = life.shard
    key.floor = max(key.floor, position)
    return True


def as_history(life: Life) -> HistoryOperation:
    """Return an operation as its caller saw it."""
    found = life.result if life.outcome == "failed" and life.kind == "cas" else None
    return HistoryOperation(
        life.operation, life.client, life.kind, life.key,
        life.result if life.kind == "read" else life.written,
        life.expected, life.outcome, life.called_sequence, life.returned_sequence,
        found, life.called_us, life.returned_us,
    )  # fmt: skip
