"""The message with which a page asks for a part of a design case."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Annotated

from annotated_types import Interval, MaxLen

from server.teaching.lessons.cases.schema import CasePart

Name = Annotated[str, MaxLen(60)]


@dataclass(frozen=True, slots=True)
class CaseRequest:
    """Show one part of a case for a design. The room continues its run if it can, or else starts another."""

    case: Name
    part: CasePart
    design: Annotated[dict[Name, Name], MaxLen(20)] = field(default_factory=dict)
    """The chosen options by choice. An open choice has its default."""
    step: Annotated[int, Interval(ge=0, le=1_000)] | None = None
    """The step of the break or the trial. Without one, that's the first, or the last with `finish`."""
    probe: Name | None = None
    finish: bool = False
    """True to go to the end of the part without showing it."""
    trial: Annotated[int, Interval(ge=0)] | None = None
    """The number of one of the search's trials."""
