"""Judges a run that has timestamps instead of a log, and so no leader whose log would be the truth.

An acknowledged write is *lost* once no node has it, unless a write that *followed* it has replaced it. A
write follows the version that its own node had. Without leaders, it also follows every write that was
acknowledged before it began, because its node needn't have been among the W.

A read is *stale* if it returns something older than a write that was acknowledged before it began.
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass

from server.observers.guarantees import Finding, Judges, Life, Verdict
from server.observers.guarantees.findings import value_text
from server.observers.guarantees.linearizability import EXPLORED_MAX, KeyVerdict, check_key
from server.observers.guarantees.live import as_history
from server.observers.guarantees.reads import ReadJudgement
from server.simulator.cluster import events
from server.teaching.lab.peers.peer import NOTHING, Version
from server.teaching.lab.peers.records import VersionOffered, time_of

SEARCHED_AT_ONCE_MAX = 40
"""A key with more operations is only searched for a linearizable order on request."""
EXPLORED_AT_ONCE_MAX = 2_000
_OBSERVED = (
    events.SettingChanged, events.NodeAdded, events.NodeKilled, events.NodePaused, events.NodeRestarted,
    events.NodeResumed, events.LinkCut, events.LinkHealed,
)  # fmt: skip
"""The events that mean the same in every family."""


@dataclass(slots=True)
class PeerRead(ReadJudgement):
    """An answered read, compared with the acknowledged writes."""

    @property
    def says(self) -> str:
        """One sentence: what was returned, and what it missed."""
        missed = f"missed {self.missed_label}" if self.stale else "missed no acknowledged write"
        return f"{self.node} answered {value_text(self.key, self.value)}, and {missed}."


class PeerJudges(Judges):
    """Judges the three promises that need no log: durable, available and linearizable."""

    def __init__(self) -> None:
        super().__init__()
        self._has_leaders = False
        self._lives: defaultdict[str, list[Life]] = defaultdict(list)
        self._held: defaultdict[str, dict[str, Version]] = defaultdict(dict)
        """By key and node."""
        self._written: defaultdict[str, dict[int, Version]] = defaultdict(dict)
        """By key and operation."""
        self._unfollowed: defaultdict[str, dict[int, Version]] = defaultdict(dict)
        """Those of them that may yet be lost."""
        self._searched: dict[str, KeyVerdict] = {}

    def observe(self, event: events.Event) -> list[Finding]:
        """Take the next event of the run."""
        match event:
            case events.LeaderStarted():
                self._has_leaders = self.cluster.shard(0).replica(event.node).is_leader = True
            case events.OperationStarted():
                life = self.ledger.lives[event.operation] = Life.begun_by(event)
                self._lives[event.key].append(life)
            case VersionOffered():
                return self._on_offered(event)
            case events.WriteAcknowledged():
                self.ledger.confirmed(
                    self.cluster.shard(0), self.ledger.lives[event.operation], event.node, event.at_us, None
                )
            case events.ReadAnswered():
                self._on_answered(event)
            case events.OperationEnded():
                return self._on_ended(event)
            case _ if isinstance(event, _OBSERVED):
                return super().observe(event)
        return []

    def _on_offered(self, event: VersionOffered) -> list[Finding]:
        version, lives = event.version, self.ledger.lives
        unfollowed = self._unfollowed[version.key]
        if event.is_new:
            called = lives[version.number].called_sequence
            for earlier in [each for each in unfollowed.values() if each < version]:
                is_known = not self._has_leaders and _was_acknowledged(lives[earlier.number], called)
                if is_known or earlier == event.held:
                    del unfollowed[earlier.number]
            unfollowed[version.number] = self._written[version.key][version.number] = version
        if event.is_stored:
            self._held[version.key][event.node] = version
            lives[version.number].present = 1
        return self._losses(version.key)

    def _losses(self, key: str) -> list[Finding]:
        held, unfollowed, found = self._held[key].values(), self._unfollowed[key], []
        for version in list(unfollowed.values()):
            life = self.ledger.lives[version.number]
            if life.is_acknowledged and version not in held:
                del unfollowed[version.number]
                winner = max(held)
                says = self.ledger.lost[life.operation] = (
                    f"{life.label} was acknowledged by {version.node} with the timestamp {time_of(version)}, "
                    f"but last-write-wins has kept {winner.node}'s write from {time_of(winner)} instead."
                )
                life.present, self._verdicts = 0, None
                found.append(Finding("durable", False, says, (life.operation,)))
        return found

    def _on_answered(self, event: events.ReadAnswered) -> None:
        lives, written = self.ledger.lives, self._written[event.key].values()
        if (read := lives[event.operation]).outcome != "pending":
            return
        seen = max((each for each in written if each.value == event.value), default=NOTHING)
        newer = (lives[each.number] for each in written if each > seen and each.number not in self.lost)
        missed = [life for life in newer if _was_acknowledged(life, read.called_sequence)]
        first = missed[0] if missed else None
        self.reads.judgements[event.operation] = PeerRead(
            event.operation, event.key, event.node, event.value, 0, event.at_us, None, None, 0, bool(missed),
            len(missed), event.at_us - (first.returned_us or 0) if first else 0, 0,
            first.operation if first else None, first.label if first else None, False,
        )  # fmt: skip

    def _on_ended(self, event: events.OperationEnded) -> list[Finding]:
        life = self.ledger.lives[event.operation]
        life.outcome, life.result, life.answered_by = event.outcome, event.value, event.node
        life.returned_us, life.returned_sequence = event.at_us, event.sequence
        self.ledger.acknowledged += life.is_acknowledged
        self.availability.ended(life)
        self.traffic.ended(life)
        if life.outcome == "ok" and (read := self.read(life.operation)) is not None:
            self.reads.stale_count += read.stale
        self._verdicts = None
        is_short = len(self._lives[life.key]) <= SEARCHED_AT_ONCE_MAX
        return [*self._losses(life.key), *self._search(life.key, EXPLORED_AT_ONCE_MAX if is_short else 0)]

    def _search(self, key: str, explored_max: int = EXPLORED_MAX) -> list[Finding]:
        """Search a key's history, unless it's already known not to be linearizable."""
        if key in self._searched and self._searched[key].held is False:
            return []
        if not explored_max:
            self._searched[key] = KeyVerdict(key, None, len(self._lives[key]), 0, (), "")
            return []
        verdict = self._searched[key] = check_key(
            key, [*map(as_history, self._lives[key])], None, explored_max
        )
        if verdict.held is not False:
            return []
        operations = tuple(each.identity for each in verdict.counterexample)
        self._note_searched(found := [Finding("linearizable", False, verdict.says, operations)])
        return found

    def check_linearizability(self) -> list[KeyVerdict]:
        """Search the keys that are still undecided, and return every key's verdict."""
        for key in [key for key, verdict in self._searched.items() if verdict.held is None]:
            self._search(key)
        self._verdicts = None
        return list(self._searched.values())

    def forget_before(self, sequence: int, examined_max: int | None = None) -> list[int]:
        """Forget nothing: without background traffic, each operation took a command."""
        return []

    def verdicts(self) -> dict[str, Verdict]:
        """Return the verdicts. It's the same object until something changes."""
        if self._verdicts is None:
            self._verdicts = {
                "durable": self.ledger.verdict(),
                "available": self._available(),
                "linearizable": self._linearizable(),
            }
        return self._verdicts

    def _available(self) -> Verdict:
        if (trouble := self.availability.unanswered) is None:
            return Verdict("Available", True, "The last request got its answer, if there was one.")
        return Verdict("Available", False, f"{trouble}, and nothing has succeeded since.", "no answer")

    def _linearizable(self) -> Verdict:
        for verdict in self._searched.values():
            if verdict.held is False:
                return Verdict("Linearizable", False, verdict.says, "answers conflict")
        if any(verdict.held is None for verdict in self._searched.values()):
            return Verdict("Linearizable", None, "Not decided yet: too much to search at once.")
        return Verdict("Linearizable", True, "One order of all operations explains every answer.")


def _was_acknowledged(life: Life, sequence: int) -> bool:
    """Return whether a write's client had its OK before an event."""
    return life.is_acknowledged and (life.returned_sequence or 0) < sequence
