"""The fields and the text form that all events share."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field, fields
from functools import cache
from operator import attrgetter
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

    def facts(self) -> dict[str, Any]:
        """Return the event's own fields by name, without `sequence`, `at_us` and `cause`."""
        kind: type = type(self)
        return {name: getattr(self, name) for name in _fact_names(kind)}

    def line(self) -> str:
        """Return the event as one canonical line, the same in every process; `trace_sha256` hashes these."""
        kind: type = type(self)
        template, values_of = _line_form(kind)
        return template % values_of(self)


@cache
def _fact_names(kind: type) -> tuple[str, ...]:
    return tuple(item.name for item in fields(kind)[3:] if item.repr)


@cache
def _line_form(kind: type) -> tuple[str, Callable[[Event], tuple[Any, ...]]]:
    """Return the template of a kind of event's line, and a function that returns the values for it."""
    names = _fact_names(kind)
    facts = " ".join(f"{name}=%r" for name in names)
    return f"%s %s %s %s {facts}", attrgetter("sequence", "at_us", "cause", "name", *names)
