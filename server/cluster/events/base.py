"""The fields and the text form that all events share."""

from __future__ import annotations

from dataclasses import dataclass, field, fields
from typing import Any, ClassVar


@dataclass(slots=True)
class Event:
    """One thing that happened. The first three fields are set when it's recorded."""

    name: ClassVar[str] = ""
    """`subject.past_participle`, the word that readers match on."""

    sequence: int = field(init=False)
    """Position in the trace, from 0, without gaps."""
    at_us: int = field(init=False)
    """Virtual time in microseconds."""
    cause: int | None = field(init=False)
    """Sequence number of the event that made this one happen."""

    @property
    def partition(self) -> int:
        """The old name of `shard`, for events that have one."""
        return self.shard  # type: ignore[attr-defined, no-any-return]

    def facts(self) -> dict[str, Any]:
        """Return the event's own fields by name, without `sequence`, `at_us` and `cause`."""
        return {item.name: getattr(self, item.name) for item in fields(self)[3:]}

    def line(self) -> str:
        """Return the event as one canonical line, the same in every process; `trace_sha256` hashes these."""
        facts = " ".join(f"{name}={value!r}" for name, value in self.facts().items())
        return f"{self.sequence} {self.at_us} {self.cause} {self.name} {facts}"
