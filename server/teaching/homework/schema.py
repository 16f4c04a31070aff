"""The documents that the pages of a homework get. `static/js/core/wire.d.ts` is generated from them."""

from __future__ import annotations

from typing import Any, TypedDict

from server.teaching.lessons.assessments import AssessmentForm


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
    due_at: float | None


class HomeworkWork(TypedDict):
    """A student's work on one item."""

    done: int
    """The number of steps."""
    done_steps: list[str]
    """The ids of the steps that they've done."""
    is_finished: bool
    is_late: bool
    next_step: str | None
    answers: list[HomeworkAnswer]


class HomeworkOutline(TypedDict):
    """A homework, as anybody with its code may see it."""

    code: str
    title: str
    asks_names: bool
    name_label: str
    """Empty unless the teacher has labelled the field for a name."""
    has_check: bool
    is_closed: bool
    expires_at: float
    """When it's deleted, unless somebody uses it again. In seconds since 1970, like all times here."""
    items: list[HomeworkItem]
    removed: list[HomeworkItem]
    """The items that were taken out. Their answers are kept."""
    edition: int


class HomeworkCheckQuestion(TypedDict):
    """A question of the check, with its answer."""

    premise: str
    ask: str
    options: list[str]
    right: str


class HomeworkCheckAnswer(TypedDict):
    """A student's answer to the check."""

    phase: str
    question: HomeworkCheckQuestion
    chosen: str
    is_right: bool


class HomeworkPreviewTopic(TypedDict):
    """The questions about a topic."""

    title: str
    items: list[str]
    """The items that teach it."""
    forms: list[list[HomeworkCheckQuestion]]


class HomeworkPreview(TypedDict):
    """The answer to `preview`."""

    topics: list[HomeworkPreviewTopic]
    is_fitted: bool
    """False if the homework keeps the ten written questions, whatever its items."""


class HomeworkDueCheck(TypedDict):
    """The check that a student can take now."""

    phase: str
    revision: str
    form: AssessmentForm


class HomeworkRecord(TypedDict):
    """A student's own view of their record."""

    number: int
    name: str
    worked_at: float
    expires_at: float
    """When it's deleted, unless they work again."""
    work: list[HomeworkWork]
    """For each item, in order."""
    checks: list[str]
    """The phases of the check that they've handed in at least once."""
    check_answers: list[HomeworkCheckAnswer]
    """Only for the questions that they've answered both times."""
    has_check_to_come: bool
    due: HomeworkDueCheck | None
    locked: list[str]
    """The items that open once they've handed in that check."""


class MarkedSteps(TypedDict):
    """The steps by which an item is marked. After an edit, they may be those of an earlier version."""

    done: int
    total: int


class HomeworkStudent(TypedDict):
    """A student's row in the results."""

    number: int
    name: str
    worked_at: float
    expires_at: float
    done: list[int]
    """The number of steps, for each item."""
    marked_steps: list[MarkedSteps]
    finished: list[bool]
    late: list[int]
    """The positions of the items with a step that arrived after their due time."""
    percent_done: int
    """The mark for all items, including those that aren't due yet."""
    percent_so_far: int | None
    """The mark for the items whose due time has passed; `None` if there are none."""
    percent_by_due: list[int]
    """For each of the results' `due_times`."""
    is_in_gradebook: bool
    """True for one record of each student: the teacher's choice, or else the best so far."""
    is_chosen: bool
    gives_a_mark: bool
    """True if a gradebook gets any of its marks."""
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


class HomeworkFirstCheck(TypedDict):
    """All answers to one question of the first check."""

    answered: int
    right: int
    both: int
    """The students who have answered it again since."""


class HomeworkCheck(TypedDict):
    """The check's counts. Apart from `only_before` and `first`, they're of answers given both times."""

    both: int
    only_before: int
    higher: int
    same: int
    lower: int
    topics: list[HomeworkTopic]
    first: list[HomeworkFirstCheck]
    """For each of `topics`."""


class HomeworkResults(TypedDict):
    """Everything that the teacher sees."""

    students: list[HomeworkStudent]
    is_partial: bool
    """True if it was asked to stop after the first students, and there may be more."""
    questions: list[HomeworkQuestion]
    namesakes: list[list[int]]
    """The numbers of the records that count as one student, for each student who has several."""
    name_clashes: list[list[int]]
    """The numbers of the records with one name, for each name that different students have."""
    due_times: list[float]
    """The items' different due times, in order."""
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


class HomeworkChoices(TypedDict):
    """The answer to `outline`."""

    homework: HomeworkOutline


class ReissuedCode(TypedDict):
    """The answer to `reissue`."""

    key: str


class TeacherAnswer(TypedDict):
    """The answer to `results`."""

    homework: HomeworkOutline
    link: HomeworkLink
    results: HomeworkResults


class HomeworkCsv(TypedDict):
    """The answer to `csv` and `marks`."""

    csv: str


class StudentAnswer(TypedDict):
    """The answer to `join`, `name` and `record`."""

    homework: HomeworkOutline
    record: HomeworkRecord
    room: str
    route: str


ANSWERS: dict[str, type] = {
    "create": CreatedHomework,
    "results": TeacherAnswer,
    "csv": HomeworkCsv,
    "marks": HomeworkCsv,
    "outline": HomeworkChoices,
    "preview": HomeworkPreview,
    "reissue": ReissuedCode,
    "name": StudentAnswer,
    "join": StudentAnswer,
    "record": StudentAnswer,
}
"""By action. The others answer only `ok`."""
