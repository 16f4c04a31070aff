"""The lab's messages, and the events that only its runs have."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from server.simulator.cluster.events import Remark
from server.simulator.cluster.messages import NodeId, Signal
from server.teaching.lab.describing import clipped, label_of, shown
from server.teaching.lab.node import Entry

CONTROLLER = "controller"


@dataclass(frozen=True, slots=True)
class LearnerMessage(Signal):
    """A message that the learner's code has sent."""

    word: str
    """The learner's name for its kind."""
    fields: dict[str, Any]
    carried: tuple[Entry, ...]
    number: int
    """The same for a duplicate."""
    sent_us: int
    epoch: int
    """Its sender's epoch when it was sent."""
    operation: int | None
    """The client's request that led to it."""
    is_idle: bool

    @property
    def kind(self) -> str:  # type: ignore[override]
        """The nearest of the kinds that commands and the diagram know."""
        return "append" if self.carried else "heartbeat" if self.is_idle else "reply"

    @property
    def label(self) -> str:
        """Its first entry and how many follow, or else the learner's word for it."""
        if not self.carried:
            return clipped(self.word, 12)
        return label_of(self.carried[0]) + (f" +{len(self.carried) - 1}" if self.carried[1:] else "")

    @property
    def says(self) -> str:
        """Its name in a sentence: `“append” with x=1`."""
        return f"“{clipped(self.word, 24)}”" + (f" with {self.label}" if self.carried else "")

    @property
    def is_routine(self) -> bool:
        """True if it repeats the last one, or only comes from a tick."""
        return self.is_idle


@dataclass(frozen=True, slots=True)
class ReportRequest(Signal):
    """The controller raises a node's epoch, and asks for its report."""

    kind = "metadata"
    epoch: int

    @property
    def label(self) -> str:
        """The question on the pill."""
        return "report?"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "the request for a report"


@dataclass(frozen=True, slots=True)
class NodeReport(Signal):
    """A node's answer to the controller: whatever `on_ask` has returned."""

    kind = "metadata"
    is_answer = True
    epoch: int
    value: Any

    @property
    def label(self) -> str:
        """The report on the pill."""
        return clipped(shown(self.value), 16)

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return f"the report {self.label}"


@dataclass(frozen=True, slots=True)
class Appointment(Signal):
    """The controller makes a node the leader of an epoch."""

    kind = "metadata"
    epoch: int

    @property
    def label(self) -> str:
        """The order on the pill."""
        return "lead"

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        return "the order to lead"


@dataclass(slots=True)
class LabRemark(Remark):
    """Something to tell about these nodes: a step of the controller, a late message, or the verdict."""

    name = "lab.remarked"
    tone: str
    place: tuple[NodeId, ...]
