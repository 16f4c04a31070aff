"""The answers about a pasted configuration. `static/js/core/wire.d.ts` is generated from them."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict


class SetupHeadline(TypedDict):
    """The verdict on a whole file."""

    mood: str
    says: str
    note: str


class SetupRemark(TypedDict):
    """A sentence about one line."""

    line: int
    name: str
    says: str


class UsedLine(TypedDict):
    """A line that the simulator takes a setting from."""

    line: int
    name: str
    value: str
    note: str


class TriedFault(TypedDict):
    """A row of the table, before it has results."""

    title: str
    tried: str


class PrintedStep(TypedDict):
    """One step of a procedure."""

    place: str
    says: str
    code: str
    shows: list[str]
    lacks: list[str]
    """The texts that the output must not have."""
    replaces: list[int]
    """The numbers of the file's lines."""


class PrintedProcedure(TypedDict):
    """A procedure, in this file's spelling."""

    name: str
    title: str
    promise: str
    warning: str
    source: str
    note: str
    versions: str
    check_count: int
    """So many of the first steps are checks, which come before any change."""
    steps: list[PrintedStep]
    rehearsal: list[PrintedStep]
    """The test of its effect. It causes an outage, so it's only for a copy of the cluster."""
    undo: list[PrintedStep]
    costs: list[str]


class Setup(TypedDict):
    """How a file was read."""

    ok: Literal[True]
    title: str
    system: str
    used: list[UsedLine]
    ignored: list[SetupRemark]
    problems: list[SetupRemark]
    cautions: list[SetupRemark]
    ignored_count: int
    assumed: list[str]
    headline: SetupHeadline | None
    """`None` if it takes a table."""
    next: str | None
    faults: list[TriedFault]
    """Empty if the simulator can't judge the file."""
    variants: list[str]
    no_power_verdict: str
    spellings: dict[str, str]
    """Each edit's line in this kind of file, by its key."""
    procedures: list[PrintedProcedure]
    """Those that the file lacks, in order."""


class FaultStep(TypedDict):
    """One thing that happens in a try."""

    at_us: int
    says: str
    is_fault: bool


class FaultTry(TypedDict):
    """A run behind a cell."""

    title: str
    steps: list[FaultStep]
    link: str
    end_us: int


class FaultCell(TypedDict):
    """One result in the table."""

    mood: str
    says: str
    detail: str
    run: FaultTry | None


class FaultRow(TypedDict):
    """The results of one fault. The last row brings the headline."""

    ok: Literal[True]
    number: int
    cells: list[FaultCell]
    headline: SetupHeadline | None
    next: str | None


class SetupEdit(TypedDict):
    """A setting that a procedure changes."""

    key: str
    name: str


class SetupChange(TypedDict):
    """A procedure's effect on the table."""

    procedure: str
    edits: list[SetupEdit]
    gains: list[str]
    costs: list[str]
    table: str
    """The request for the changed table's first row."""


class SetupAdvice(TypedDict):
    """The next change, or why there's none."""

    ok: Literal[True]
    change: SetupChange | None
    says: NotRequired[str]
