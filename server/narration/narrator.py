"""The narrator: turns an event, and what came before it, into a caption.

Every caption follows from the events alone. Routine events (heartbeats, replies, flushes, timers) get none;
neither does dense background traffic, unless something goes wrong.
"""

from __future__ import annotations

from collections.abc import Iterable

from server.cluster.events import Event
from server.guarantees import Judges
from server.narration import operations, replication, shards, surroundings
from server.narration.memory import Memory
from server.narration.words import Telling

_TELLERS = {**surroundings.TELLERS, **replication.TELLERS, **operations.TELLERS}
_SHARDED_TELLERS = {**_TELLERS, **shards.TELLERS}


class Narrator:
    """The narrator of one run. It reads the judges' model of the cluster.

    It must see every event, in order, and before the judges do: a caption needs the state before its event.
    """

    def __init__(self, judges: Judges) -> None:
        self.memory = Memory(judges)

    def forget(self, operations: Iterable[int]) -> None:
        """Forget operations that the judges have forgotten."""
        for operation in operations:
            self.memory.quiet.pop(operation, None)

    def tell(self, event: Event) -> Telling | None:
        """Return the event's caption, or None if it isn't worth one."""
        telling = self._caption(event) if type(event) in _SHARDED_TELLERS else None
        self.memory.observe(event)
        return telling

    def _caption(self, event: Event) -> Telling | None:
        memory = self.memory
        if not memory.is_sharded:
            teller = _TELLERS.get(type(event))
            return teller(memory, event) if teller is not None else None
        shard = getattr(event, "shard", None)
        memory.shard, count = shard or 0, memory.cluster.shard_count
        telling = _SHARDED_TELLERS[type(event)](memory, event) if memory.shard < count else None
        if telling is None or shard is None or count == 1:
            return telling
        return Telling(f"Shard {shard}: {telling.plain}", f"Shard {shard}: {telling.precise}", telling.tone)
