"""The requests of a homework's pages. None has a field for a student's own words, or for a verdict."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from typing import Annotated, Literal

from annotated_types import Ge, Le, MaxLen

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.markdown import STEPS_MAX
from server.teaching.lessons.requests import Identifier

Text = Annotated[str, MaxLen(1_000)]
Revision = Annotated[str, re.compile("[0-9a-f]{0,64}")]
GivenAnswer = Identifier | Annotated[list[Identifier], MaxLen(20)] | float | None
Number = Annotated[int, Ge(0), Le(10**9)]
MarkChoice = float | Literal["all", "so_far"]
"""The items that a mark covers: those of one due time, all, or those due so far."""


class HomeworkRefused(CommandRefused):
    """A refusal that a page acts on.

    The homework or record is `gone`, the homework is `closed` or has `changed` since its form was opened, a
    personal code was `replaced`, a name is `taken`, or a student is `unnamed`."""

    def __init__(
        self, reason: Literal["gone", "closed", "changed", "replaced", "taken", "unnamed"], says: str
    ) -> None:
        super().__init__(says)
        self.reason = reason


@dataclass(frozen=True, slots=True)
class NewHomework:
    """A teacher's choices."""

    items: Annotated[list[Text], MaxLen(1_000)]
    title: Text = ""
    asks_names: bool = False
    has_check: bool = False
    check_seed: Number | None = None
    """Picks the check's generated questions. Without it, a new homework gets all ten written ones."""
    due: Annotated[dict[Text, float], MaxLen(1_000)] = field(default_factory=dict)
    """Due times by item, in seconds since 1970."""
    name_label: Text = ""
    """The label of the field for a student's name, such as `Student number`."""


@dataclass(frozen=True, slots=True)
class HomeworkChange:
    """New choices for a homework."""

    code: Text
    secret: Text
    edition: Number
    """The edition that the teacher began from."""
    choices: NewHomework


@dataclass(frozen=True, slots=True)
class CheckPreviewRequest:
    """A request for the questions that some items would get, in a new homework or a stored one."""

    items: Annotated[list[Text], MaxLen(1_000)]
    check_seed: Number
    code: Text = ""
    secret: Text = ""


@dataclass(frozen=True, slots=True)
class TeacherRequest:
    """A request that needs the secret of the results' link."""

    code: Text
    secret: Text
    student: Number = 0
    """The number of the student to remove, rename, choose, merge or give a new code."""
    name: Text = ""
    """Their new name."""
    mark: MarkChoice = "all"
    """The mark for a gradebook."""
    is_chosen: bool = True
    """False takes back the choice of that record."""
    is_partial: bool = False
    """True asks only for the results of the first students to join, which come quickly."""


@dataclass(frozen=True, slots=True)
class StudentRequest:
    """A request with a student's personal code, which their browser makes up before it joins."""

    code: Text
    key: Text
    name: Text = ""
    may_share_name: bool = True
    """True says that any other student with that name is somebody else. False asks for a refusal then."""


@dataclass(frozen=True, slots=True)
class WorkReport:
    """News about one item, or a phase of the check. It's safe to send twice."""

    code: Text
    key: Text
    item: Text
    revision: Revision = ""
    """The revision of the item's file that the student saw."""
    done: Annotated[list[Identifier], MaxLen(STEPS_MAX)] = field(default_factory=list)
    answers: Annotated[dict[Identifier, GivenAnswer], MaxLen(200)] = field(default_factory=dict)
    """Answers by question. `None` is a prediction that was skipped."""
    tried: Identifier | None = None
    """The option of a `try` block that was played."""
    is_final: bool = True
    """False for a prediction that can still be changed."""
