"""The parts of a procedure. Its sentences are in its system's own words."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass
from enum import Enum
from typing import NamedTuple


class StepPlace(Enum):
    """The machines on which a step is taken, in the textbook's words."""

    ALL = "On every node"
    LEADER = "On the leader"
    FOLLOWERS = "On each follower"
    ONCE = "On one node"
    CLIENTS = "In your application"


class Edit(NamedTuple):
    """One setting for a file."""

    name: str
    value: str

    @property
    def key(self) -> str:
        """Its name in answers."""
        return f"{self.name}={self.value}"


class ProcedureStep(NamedTuple):
    """Commands to run, settings to put in a file, or something to do by hand."""

    place: StepPlace
    says: str
    commands: str = ""
    """One on each line. The operator fills in `<blanks>`."""
    shows: tuple[str, ...] = ()
    """The texts that their output must have before the next step."""
    lacks: tuple[str, ...] = ()
    """The texts that it must not have."""
    edits: tuple[Edit, ...] = ()
    hangs: bool = False
    """True for a write that must get no OK."""


SomeSteps = tuple[ProcedureStep, *tuple[ProcedureStep, ...]]


@dataclass(frozen=True)
class Procedure:
    """One change to a running cluster. Only `warning` may be left out."""

    name: str
    title: str
    _: KW_ONLY
    is_missing: Callable[[Mapping[str, str]], bool]
    """Decides from the value of each of the preset's parameters. It's false for a stricter setting."""
    promise: str
    """The effect that its test shows on real servers."""
    versions: str
    """The releases that it's for, as a noun phrase."""
    health: tuple[ProcedureStep, ...]
    """These stop the reader if a follower is disconnected or behind. They change no data or setting."""
    baseline: ProcedureStep
    """This notes the values for `undo`, and stops the reader if `steps` would weaken one. The running
    servers can be stricter than the pasted file."""
    steps: tuple[ProcedureStep, ...]
    rehearsal: SomeSteps
    """These restart a copy of the cluster and cause the fault. The promise only holds if they pass."""
    undo: SomeSteps
    """If the change can stop writes, the first of these lets them go on."""
    costs: tuple[str, ...]
    """Those that the simulator doesn't measure."""
    source: str
    warning: str = ""
    """The way to do harm with it, if there's an easy one."""

    def __post_init__(self) -> None:
        can_stop = any(step.shows or step.lacks for step in self.health)
        if not (can_stop and self.versions and self.rehearsal and self.undo):
            raise ValueError(f"{self.name} needs its versions, a check that can stop it, a test and an undo.")

    @property
    def checks(self) -> tuple[ProcedureStep, ...]:
        """The steps that come before any change."""
        return (*self.health, self.baseline)

    @property
    def edits(self) -> tuple[Edit, ...]:
        """The settings that the leader's file has afterwards."""
        steps = (step for step in self.steps if step.place is not StepPlace.FOLLOWERS)
        return tuple(edit for step in steps for edit in step.edits)


RESTORE_FILE = ProcedureStep(StepPlace.ALL, "Put the old lines back in the file, and remove the new ones.")
