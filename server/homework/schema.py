"""The documents that the pages of a homework get. `static/js/core/wire.d.ts` is generated from them."""

from __future__ import annotations

from typing import Any, TypedDict

from server.lessons.assessments import AssessmentForm


class HomeworkAnswer(TypedDict):
    """A student's first answer."""

    ask: str
    chosen: str
    right: bool | None
    """`None` while a prediction can still be changed, and if the run fits no option."""


class HomeworkItem(TypedDict):
    """One thing to do."""

    id: str
    """Its page's path, such as `lessons/lag`."""
    title: str
    minutes: int
    steps: int


class HomeworkWork(TypedDict):
    """A student's work on one item."""

    done: int
    """The number of steps."""
    is_finished: bool
    next_step: str | None
    answers: list[HomeworkAnswer]


class HomeworkOutline(TypedDict):
    """A homework, as anybody with its code may see it."""

    code: str
    title: str
    asks_names: bool
    has_check: bool
    is_closed: bool
    expires_at: float
    """In seconds since 1970, like all times here."""
    items: list[HomeworkItem]


class HomeworkDueCheck(TypedDict):
    """The check that a student can take now."""

    phase: str
    revision: str
    form: AssessmentForm


class HomeworkRecord(TypedDict):
    """Everything that's stored about a student, except their answers to the check."""

    number: int
    name: str
    worked_at: float
    work: list[HomeworkWork]
    """For each item, in order."""
    checks: list[str]
    """The phases of the check that they've handed in."""
    due: HomeworkDueCheck | None


class HomeworkStudent(TypedDict):
    """A student's row in the results."""

    number: int
    name: str
    worked_at: float
    done: list[int]
    """The number of steps, for each item."""
    finished: list[bool]
    answered: int
    right: int
    checks: list[str]


class HomeworkOption(TypedDict):
    """An option, and how many students chose it first."""

    text: str
    count: int
    is_right: bool


class HomeworkBelief(TypedDict):
    """A misconception, and how many first answers it's behind."""

    belief: str
    count: int


class HomeworkQuestion(TypedDict):
    """The class's first answers to a question."""

    item: str
    step: str
    ask: str
    premise: str
    is_earlier: bool
    """True if its options or its right answer have been edited since, or it was removed."""
    options: list[HomeworkOption]
    answered: int
    missed: int
    beliefs: list[HomeworkBelief]
    """The commonest misconception, or those that tie."""


class HomeworkTopic(TypedDict):
    """The right answers to one question of the check."""

    topic: str
    before: int
    after: int


class HomeworkCheck(TypedDict):
    """The check's counts. Apart from `only_before`, they're of the students who took it both times."""

    both: int
    only_before: int
    higher: int
    same: int
    lower: int
    topics: list[HomeworkTopic]


class HomeworkResults(TypedDict):
    """Everything that the teacher sees."""

    students: list[HomeworkStudent]
    questions: list[HomeworkQuestion]
    check: HomeworkCheck | None
    opening: Any
    """The fields of a running order with the most missed questions; `None` if there are none."""


class HomeworkLink(TypedDict):
    """The address that students open."""

    url: str
    is_local: bool
    """True if only this computer can open it."""


class CreatedHomework(TypedDict):
    """The answer to `create`."""

    homework: HomeworkOutline
    secret: str


class TeacherAnswer(TypedDict):
    """The answer to `results`."""

    homework: HomeworkOutline
    link: HomeworkLink
    results: HomeworkResults


class HomeworkCsv(TypedDict):
    """The answer to `csv`."""

    csv: str


class StudentAnswer(TypedDict):
    """The answer to `join` and `record`."""

    homework: HomeworkOutline
    record: HomeworkRecord
    room: str
    route: str


ANSWERS: dict[str, type] = {
    "create": CreatedHomework,
    "results": TeacherAnswer,
    "csv": HomeworkCsv,
    "join": StudentAnswer,
    "record": StudentAnswer,
}
"""By action. The others answer only `ok`."""
