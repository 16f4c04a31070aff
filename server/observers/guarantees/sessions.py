"""Session guarantees: what one client can expect of its own operations, whichever nodes answer them.

The four session guarantees are those of Terry et al., *Session Guarantees for Weakly Consistent Replicated
Data* (1994); consistent prefix is from Terry, *Replicated Data Consistency Explained Through Baseball*
(2011). Each client is one session. An operation is only compared with operations that had ended before it
began, and one without an answer guarantees nothing. A state *includes* an entry if every log that has the
state's last entry also has that entry.

Each guarantee is broken in its own way:

- **Read your writes**: a read misses the client's own acknowledged write to the key. The state behind the
  answer doesn't include the write, and the returned value isn't newer.
- **Monotonic reads**: a read returns an older value of a key than an earlier read did. The state doesn't
  include the entry seen before, and the returned value isn't newer.
- **Monotonic writes**: the authoritative log has a client's write but not its previous one, or has the
  previous one again after it (from a retry that wasn't recognised).
- **Writes follow reads**: the authoritative log has a client's write but not the entry that the client had
  read before it wrote.
- **Consistent prefix**: a client's reads, taken together, match no prefix of one order of writes. It saw an
  entry and later missed an earlier write to another key, or it saw two entries that were never in the same
  log.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from server.observers.guarantees.findings import Finding, Promise, promised, seconds, value_text
from server.observers.guarantees.ledger import Ledger, Life, Shown
from server.observers.guarantees.observed import ObservedCluster, ObservedShard, Record
from server.observers.guarantees.segments import ForgottenWrites
from server.simulator.cluster.messages import ClientId

_LATE_SEARCH_MAX = 200
"""Number of a client's latest writes that are compared with an entry that arrived late."""


@dataclass(slots=True)
class ClientSession:
    """Everything one client has been told and shown."""

    own_writes: dict[tuple[int, str], tuple[Record, int]] = field(default_factory=dict)
    """The newest acknowledged write to each key in each shard, with its operation."""
    shown: dict[tuple[int, str], Shown] = field(default_factory=dict)
    """The newest entry of each key in each shard that a read has returned."""
    horizon: dict[int, Shown] = field(default_factory=dict)
    """The newest entry of any key that a read has returned, by shard."""
    writes: list[int] = field(default_factory=list)
    """Every mutation, in the order they were called."""
    lost: dict[int, None] = field(default_factory=dict)
    """This client's lost writes that no later write has been compared with yet."""
    unfollowed: dict[int, Shown] = field(default_factory=dict)
    """Reads of entries that aren't in the authoritative log, by operation."""
    repeats: dict[int, int] = field(default_factory=dict)
    """For a read in `unfollowed`: how many forgotten reads returned the same entry."""
    forgotten_lost: dict[ForgottenWrites, int] = field(default_factory=dict)
    """Like `lost`, for forgotten writes: the index at which those of each segment end."""


@dataclass(slots=True)
class Sessions:
    """Judges the session of every client. Called by `Judges`."""

    cluster: ObservedCluster
    ledger: Ledger
    clients: dict[ClientId, ClientSession] = field(default_factory=dict)
    read_your_writes: Promise = promised(
        "read_your_writes",
        "Read your writes",
        "Every read showed its client's own acknowledged writes.",
        "no client has read a key after its own write to it was acknowledged",
    )
    monotonic_reads: Promise = promised(
        "monotonic_reads",
        "Monotonic reads",
        "No client saw a key go back to an older value.",
        "no client has read a key again after seeing a value there",
    )
    monotonic_writes: Promise = promised(
        "monotonic_writes",
        "Monotonic writes",
        "Each client's writes took effect in the order they were made.",
        "no client has written twice",
    )
    writes_follow_reads: Promise = promised(
        "writes_follow_reads",
        "Writes follow reads",
        "Every write comes after the entries its client had read.",
        "no client has written after reading a value",
    )
    consistent_prefix: Promise = promised(
        "consistent_prefix",
        "Consistent prefix",
        "No client saw a write without the ones before it.",
        "no client has read again after seeing a value",
    )

    def promises(self) -> tuple[Promise, ...]:
        """Return the five promises in display order."""
        return (
            self.read_your_writes, self.monotonic_reads, self.monotonic_writes,
            self.writes_follow_reads, self.consistent_prefix,
        )  # fmt: skip

    def session(self, client: ClientId) -> ClientSession:
        """Return the client's session, creating it if necessary."""
        found = self.clients.get(client)
        if found is None:
            found = self.clients[client] = ClientSession()
        return found

    def forget(self) -> None:
        """Forget what refers to operations that the ledger has forgotten."""
        lives = self.ledger.lives
        for session in self.clients.values():
            del session.writes[:-_LATE_SEARCH_MAX]
            session.lost = {each: None for each in session.lost if each in lives}
            first_reads: dict[tuple[int, int, int], int] = {}
            for operation, shown in list(session.unfollowed.items()):
                if operation in lives or shown.record is None:
                    continue
                if session.shown.get((shown.shard, shown.record.entry.key or "")) is shown:
                    continue  # The next leader may bring it up again.
                first = first_reads.setdefault(
                    (shown.shard, shown.record.index, shown.record.term), operation
                )
                if first != operation:
                    del session.unfollowed[operation]
                    repeats = session.repeats
                    repeats[first] = repeats.get(first, 0) + 1 + repeats.pop(operation, 0)

    # --- what happens ----------------------------------------------------------------------------

    def started(self, life: Life) -> None:
        """Record what the client knows when it calls an operation: that's what it can expect to see."""
        session = self.session(life.client)
        if life.is_mutation:
            if session.writes:
                self.monotonic_writes.judge()
            if session.horizon:
                self.writes_follow_reads.judge()
            session.writes.append(life.operation)
            return
        own = session.own_writes.get((life.shard, life.key))
        if own is not None:
            life.own_write = own[0]
        life.last_shown = session.shown.get((life.shard, life.key))
        life.horizon = session.horizon.get(life.shard)

    def ended(self, life: Life) -> list[Finding]:
        """Judge an operation that ended, and remember what the client can rely on from now on."""
        if life.outcome != "ok":
            return []
        session = self.session(life.client)
        if life.is_mutation:
            self._remember_write(session, life)
            return []
        shown = life.taken_answer()
        if shown is None:
            return []
        shard = self.cluster.shard(shown.shard)
        findings = [
            *self._judge_own_write(life, shown, shard),
            *self._judge_last_shown(life, shown, shard),
            *self._judge_horizon(life, shown, shard),
        ]
        self._remember_read(session, life, shown, shard)
        return findings

    def _remember_write(self, session: ClientSession, life: Life) -> None:
        if life.operation in self.ledger.lost:
            session.lost[life.operation] = None
        record = life.confirmed or (life.records[-1] if life.records else None)
        if record is None:
            return
        known = session.own_writes.get((life.shard, life.key))
        if known is None or (known[0].term, known[0].index) < (record.term, record.index):
            session.own_writes[life.shard, life.key] = (record, life.operation)

    def _remember_read(self, session: ClientSession, life: Life, shown: Shown, shard: ObservedShard) -> None:
        record = shown.record
        if record is None:
            return
        shown.returned_sequence = life.returned_sequence or 0
        known = session.shown.get((life.shard, life.key))
        if known is None or known.record is None or _is_newer(record, known.record):
            session.shown[life.shard, life.key] = shown
        highest = session.horizon.get(shown.shard)
        if highest is None or highest.record is None or _is_newer(record, highest.record):
            session.horizon[shown.shard] = shown
        if shard.authority is not None and not shard.is_in_authority(record):
            session.unfollowed[life.operation] = shown

    # --- reads -----------------------------------------------------------------------------------

    def _judge_own_write(self, life: Life, shown: Shown, shard: ObservedShard) -> list[Finding]:
        record = life.own_write
        if record is None:
            return []
        self.read_your_writes.judge()
        if not _went_back(shard, shown, record):
            return []
        write = self.ledger.lives.get(record.entry.operation or 0)
        if write is not None and any(shard.follows(shown.state, entry) for entry in write.records):
            return []
        when = "long ago" if write is None else f"at {seconds(write.returned_us or 0)}"
        says = (
            f"Client {life.client}'s write {(write or record).label} was acknowledged {when}, "
            f"but its read at {seconds(life.called_us)} got "
            f"{value_text(life.key, shown.value)} from {shown.node}."
        )
        return [self.read_your_writes.break_with(says, record.entry.operation or 0, life.operation)]

    def _judge_last_shown(self, life: Life, shown: Shown, shard: ObservedShard) -> list[Finding]:
        last = life.last_shown
        if last is None or last.record is None:
            return []
        self.monotonic_reads.judge()
        if not _went_back(shard, shown, last.record):
            return []
        says = (
            f"Client {life.client} read {value_text(life.key, last.value)} from {last.node} at "
            f"{seconds(last.called_us)}, then {value_text(life.key, shown.value)}, which is older, "
            f"from {shown.node} at {seconds(life.called_us)}."
        )
        return [self.monotonic_reads.break_with(says, last.operation, life.operation)]

    def _judge_horizon(self, life: Life, shown: Shown, shard: ObservedShard) -> list[Finding]:
        last = life.horizon
        if last is None or last.record is None:
            return []
        self.consistent_prefix.judge()
        if shard.follows(shown.state, last.record) or shard.replica(shown.node).has_errant(last.record):
            return []
        seen, seen_key = last.record, last.record.entry.key or ""
        first = f"Client {life.client} read {value_text(seen_key, last.value)} from {last.node}"
        if shown.record is not None and not shard.follows(seen, shown.record):
            says = (
                f"{first}, then {value_text(life.key, shown.value)} from {shown.node}: "
                "no log ever had both entries."
            )
            return [self.consistent_prefix.break_with(says, last.operation, life.operation)]
        if seen_key == life.key:
            return []
        newest = shard.newest_write(life.key, seen)
        if newest is None or shard.follows(shown.state, newest):
            return []
        says = (
            f"{first}, then {value_text(life.key, shown.value)} from {shown.node}, although "
            f"{newest.label} was written before {seen.label}."
        )
        return [self.consistent_prefix.break_with(says, last.operation, life.operation)]

    # --- writes ----------------------------------------------------------------------------------

    def entry_ordered(self, life: Life, record: Record, shard: ObservedShard) -> list[Finding]:
        """Check a mutation that reached the authoritative log: everything its client relied on must be
        there."""
        session = self.session(life.client)
        findings = []
        if session.lost:
            findings += self._judge_lost(session, life, shard)
        if session.forgotten_lost:
            findings += self._judge_forgotten_lost(session, life, shard)
        if session.unfollowed:
            findings += self._judge_unfollowed(session, life, shard)
        is_passed_on = shard.authority is not None and shard.authority.has_errant(record)
        if life.returned_sequence is not None and life.outcome == "ok" and not is_passed_on:
            findings += self._judge_late(session, life, shard)
        return findings

    def _judge_lost(self, session: ClientSession, life: Life, shard: ObservedShard) -> list[Finding]:
        findings = []
        for operation in list(session.lost):
            earlier = self.ledger.lives[operation]
            if operation not in self.ledger.lost:
                del session.lost[operation]
                continue
            if earlier.shard != shard.number or not _ended_before(earlier, life):
                continue
            del session.lost[operation]
            says = (
                f"Client {life.client} wrote {earlier.label}, then {life.label}, but "
                f"{_authority(shard)}'s log has only {life.label}: {earlier.label} was lost."
            )
            findings.append(self.monotonic_writes.break_with(says, operation, life.operation))
        return findings

    def _judge_forgotten_lost(
        self, session: ClientSession, life: Life, shard: ObservedShard
    ) -> list[Finding]:
        says = (
            f"Client {life.client} wrote {life.label}, but {_authority(shard)}'s log lacks an earlier write "
            "of that client, which was lost."
        )
        return [
            self.monotonic_writes.break_with(says, operation, life.operation)
            for writes in [each for each in session.forgotten_lost if each.segment.shard == shard.number]
            if writes.told_us <= life.called_us
            for operation in writes.lost(session.forgotten_lost.pop(writes), life.client)
        ]

    def _judge_unfollowed(self, session: ClientSession, life: Life, shard: ObservedShard) -> list[Finding]:
        findings = []
        for operation in list(session.unfollowed):
            shown = session.unfollowed[operation]
            if shown.shard != shard.number or shown.record is None:
                continue
            if shard.is_in_authority(shown.record):
                del session.unfollowed[operation]
                session.repeats.pop(operation, None)
                continue
            if shown.returned_sequence >= life.called_sequence:
                continue
            del session.unfollowed[operation]
            says = (
                f"Client {life.client} read {value_text(shown.record.entry.key or '', shown.value)} "
                f"from {shown.node}, then wrote {life.label}, but {_authority(shard)}'s log has only "
                f"{life.label}: it lacks the {shown.record.entry.label} that the client had read."
            )
            for _ in range(1 + session.repeats.pop(operation, 0)):
                findings.append(self.writes_follow_reads.break_with(says, operation, life.operation))
        return findings

    def _judge_late(self, session: ClientSession, life: Life, shard: ObservedShard) -> list[Finding]:
        """Check an entry that arrived after its operation had ended: the client may have written more
        since."""
        for operation in session.writes[-_LATE_SEARCH_MAX:]:
            later = self.ledger.lives.get(operation)
            if later is None:
                continue
            if later.present and later.shard == shard.number and _ended_before(life, later):
                says = (
                    f"Client {life.client} wrote {life.label}, then {later.label}, but a retry added "
                    f"{life.label} to {_authority(shard)}'s log again, after {later.label}."
                )
                return [self.monotonic_writes.break_with(says, life.operation, operation)]
        return []

    def leader_started(self, shard: ObservedShard, findings: list[Finding]) -> None:
        """Note which entries clients have seen that the new authoritative log lacks."""
        self.note_lost(findings)
        for session in self.clients.values():
            for shown in session.shown.values():
                if (
                    shown.shard == shard.number
                    and shown.record is not None
                    and not shard.is_in_authority(shown.record)
                ):
                    session.unfollowed[shown.operation] = shown

    def note_lost(self, findings: list[Finding]) -> None:
        """Remember the lost writes that the ledger has just found."""
        for finding in findings:
            if finding.promise == "durable" and not finding.held:
                operation = finding.operations[0]
                life = self.ledger.lives[operation]
                self.session(life.client).lost[operation] = None

    def note_recalled(self, life: Life, writes: ForgottenWrites) -> None:
        """Treat a write that was among the forgotten ones like any other."""
        session = self.session(life.client)
        if writes.kept_index < life.records[0].index <= session.forgotten_lost.get(writes, 0):
            session.lost[life.operation] = None

    def note_forgotten_lost(self, losses: dict[ForgottenWrites, int]) -> None:
        """Remember the losses that `Ledger.judge_forgotten` has just found."""
        for session in self.clients.values():
            for writes, index in losses.items():
                session.forgotten_lost[writes] = max(index, session.forgotten_lost.get(writes, 0))


def _is_newer(record: Record, than: Record) -> bool:
    return (record.term, record.index) > (than.term, than.index)


def _ended_before(earlier: Life, later: Life) -> bool:
    if earlier.returned_sequence is None or (earlier.returned_us or 0) > later.called_us:
        return False  # A write that was forgotten for a while only knows its time exactly.
    return earlier.returned_sequence < later.called_sequence


def _went_back(shard: ObservedShard, shown: Shown, known: Record) -> bool:
    """Return whether a read returned something older than `known`, which its client should have seen."""
    if shard.follows(shown.state, known):
        return False
    record = shown.record
    if record is not None and record.segment is not None and record.segment is known.segment:
        return record.index < known.index  # A forgotten entry no longer knows when it was created.
    return record is None or record.created_sequence < known.created_sequence


def _authority(shard: ObservedShard) -> str:
    return shard.authority.node if shard.authority is not None else "the leader"
