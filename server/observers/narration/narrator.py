"""The narrator: turns an event, and what came before it, into a caption.

Every caption follows from the events alone. Routine events (heartbeats, replies, flushes, timers) get none;
neither does dense background traffic, unless something goes wrong.
"""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache

from server.observers.guarantees import Finding, Judges
from server.observers.narration import (
    environment,
    maintenance,
    operations,
    regions,
    replication,
    shards,
    standbys,
)
from server.observers.narration.memory import HEAVY_PAUSE_US, Memory
from server.observers.narration.replication import Teller
from server.observers.narration.words import Telling
from server.simulator.cluster.events import Event, OperationEnded
from server.simulator.cluster.families import load_part

_TELLERS = {
    **environment.TELLERS,
    **replication.TELLERS,
    **operations.TELLERS,
    **standbys.TELLERS,
    **regions.TELLERS,
    **maintenance.TELLERS,
}


@cache
def _tellers(narration: str, is_sharded: bool = True) -> dict[type[Event], Teller]:
    """Return the teller for each kind of event: the family's own, else the shards', else the general one."""
    return _TELLERS | (shards.TELLERS if is_sharded else {}) | (load_part(narration) if narration else {})


class Narrator:
    """The narrator of one run. It reads the judges' model of the cluster.

    It must see every event, in order, and before the judges do: a caption needs the state before its event.
    """

    def __init__(self, judges: Judges) -> None:
        self.memory = Memory(judges)
        self._silent_until_us: dict[str, int] = {}
        """By promise: when heavy traffic that breaks it is worth a caption again."""
        self._found: frozenset[Finding] = frozenset()
        """The findings of the last event that had any."""

    def forget(self, operations: Iterable[int]) -> None:
        """Forget operations that the judges have forgotten."""
        for operation in operations:
            self.memory.quiet.pop(operation, None)

    def tell(self, event: Event) -> Telling | None:
        """Return the event's caption, or None if it isn't worth one."""
        memory = self.memory
        teller = _tellers(memory.family.narration, memory.is_sharded).get(type(event))
        telling = None if teller is None else self._caption(event, teller)
        memory.observe(event)
        return telling

    def _caption(self, event: Event, teller: Teller) -> Telling | None:
        memory = self.memory
        if memory.switched is not None and memory.is_told_by_region(event):
            return None
        if type(event) in maintenance.COVERED and maintenance.is_covered(event):
            return maintenance.sentence(event)
        if not memory.is_sharded:
            return teller(memory, event)
        shard = getattr(event, "shard", None)
        memory.shard, count = shard or 0, memory.cluster.shard_count
        telling = teller(memory, event) if memory.shard < count else None
        if telling is None or shard is None or count == 1:
            return telling
        return Telling(f"Shard {shard}: {telling.plain}", f"Shard {shard}: {telling.precise}", telling.tone)

    def worth_telling(self, event: Event, findings: list[Finding]) -> list[Finding]:
        """Return an event's findings, without those just told or that heavy traffic keeps repeating."""
        findings = findings and self._fresh(findings)
        if not findings or not isinstance(event, OperationEnded):
            return findings
        if event.operation not in self.memory.quiet or not self.memory.is_traffic_heavy:
            return findings
        news = [each for each in findings if event.at_us >= self._silent_until_us.get(each.promise, 0)]
        for each in news:
            self._silent_until_us[each.promise] = event.at_us + HEAVY_PAUSE_US
        return news

    def _fresh(self, findings: list[Finding]) -> list[Finding]:
        """Return the findings that add something to the last ones."""
        fresh = [each for each in findings if each not in self._found]
        self._found = frozenset(findings)
        if len(fresh) > 1 and "committed_never_lost" in [each.promise for each in fresh]:
            # It tells of the same entry, and says why the nodes disagree.
            return [each for each in fresh if each.promise != "state_machine_agreement"]
        return fresh
