"""Every message a page can send to its room, as a plain record.

`api/messages.py` validates incoming messages against these annotations, so all other code can rely on them.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Annotated, Literal

from annotated_types import Interval, Len, MaxLen

from server.runs.run.frames import SPEED_MAX, SPEED_MIN
from server.simulator.cluster.given_logs import STORED_CHARACTERS_MAX
from server.simulator.cluster.settings import LIMITS
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.requests import LessonRequest

COMMAND_CHARACTERS_MAX = 200
LINK_CHARACTERS_MAX = 8_000
"""Far longer than a valid link, so that `links` can explain what's wrong with a long one."""
PRESS_COMMANDS_MAX = 100
"""Commands in one press. Splitting nine nodes link by link takes fewer."""
SETTINGS_MAX = 40
"""Settings that one restart can change."""
INTEGER_MAX = 2**53 - 1
"""The largest integer that JavaScript can represent exactly."""

Line = Annotated[str, MaxLen(COMMAND_CHARACTERS_MAX)]
Word = Annotated[str, Len(1, 80)]
Whole = Annotated[int, Interval(ge=0, le=INTEGER_MAX)]
Moment = Annotated[int, Interval(ge=0, le=LIMITS.time_us_max)]


Values = Annotated[
    dict[Word, Annotated[str, MaxLen(STORED_CHARACTERS_MAX)] | Whole | bool], MaxLen(SETTINGS_MAX)
]
"""Settings by name. Given logs are the longest value."""
Press = Whole | None
"""Names the click or key press behind a request. *Undo* takes back the requests of one press together."""


@dataclass(frozen=True, slots=True)
class PressRequest:
    """Carry out a button's commands at one instant: all of them, or none if one is refused."""

    commands: Annotated[list[Line], MaxLen(PRESS_COMMANDS_MAX)]
    id: Word | None = None
    """Names this request. While its room is in memory, a repeat gets the same answer and has no effect."""
    press: Press = None
    at_us: Whole | None = None
    """A moment of the past. The commands begin a branch there, which plays on."""
    settings: Values | None = None
    """The settings of a new run. The commands are its first, whatever `at_us` says."""
    plays: bool = False
    """True if a paused run plays on."""
    awaits_repairs: bool = False
    """True if, from now on, time stands still while a repair could get a hanging write its OK."""


@dataclass(frozen=True, slots=True)
class PlaybackRequest:
    """Play, pause, step to the next narrated event, turn the skipping of idle time on (`skip`) or off
    (`dwell`), slow down at key moments (`follow`) or not (`steady`), skip the slow motion until the
    next command (`hurry`), or change the speed. Any of the other actions can set a speed too. After `follow`,
    every kind of event is explained once more. `ahead` goes straight to the next key moment."""

    action: Literal["play", "pause", "step", "speed", "skip", "dwell", "follow", "steady", "hurry", "ahead"]
    speed: Annotated[float, Interval(ge=SPEED_MIN, le=SPEED_MAX)] | None = None


@dataclass(frozen=True, slots=True)
class RestartRequest:
    """Start a new run in the same room. Defaults come from the scenario, if one is named."""

    seed: Whole | None = None
    settings: Values | None = None
    scenario: Word | None = None
    lanes: Annotated[list[Values], Len(2, 3)] | None = None
    """The settings of each run in a comparison."""
    look_us: Moment | None = None
    """The moment at which the new run is paused, or None to play it from the start."""
    press: Press = None


@dataclass(frozen=True, slots=True)
class ResyncRequest:
    """Send a full keyframe, because the browser missed a frame."""


@dataclass(frozen=True, slots=True)
class CompleteRequest:
    """Suggest how an unfinished command could continue."""

    text: Line


@dataclass(frozen=True, slots=True)
class LedgerRequest:
    """Return the newest writes and their progress."""


@dataclass(frozen=True, slots=True)
class EvidenceRequest:
    """Return the evidence that a guarantee was violated."""

    promise: Word


@dataclass(frozen=True, slots=True)
class WhyRequest:
    """Explain what caused an event, or what happened to a write."""

    sequence: Whole | None = None
    operation: Whole | None = None


@dataclass(frozen=True, slots=True)
class BranchRequest:
    """Branch off from an earlier moment of the run, starting with a command if one is given."""

    at_us: Whole
    text: Line | None = None
    press: Press = None
    resumes: bool = False
    """True for a visitor who just acts in the past: the run plays on, and at the limit of branches the oldest
    one makes room."""


@dataclass(frozen=True, slots=True)
class UndoRequest:
    """Take back the last thing that the visitor did."""


@dataclass(frozen=True, slots=True)
class EnterRequest:
    """Switch to another branch."""

    branch: Whole


@dataclass(frozen=True, slots=True)
class OpenRequest:
    """Replace the room's run with the one that a link describes."""

    link: Annotated[str, MaxLen(LINK_CHARACTERS_MAX)]
    as_branch: bool = False
    """True to keep the room's run, and add whatever the link does differently as a branch."""


@dataclass(frozen=True, slots=True)
class ShareRequest:
    """Return a link to the run, or to a moment in it."""

    look_us: Whole | None = None


@dataclass(frozen=True, slots=True)
class RetryRequest:
    """Play the run's commands again, under the setting that prevents one of its results."""

    result: Whole


@dataclass(frozen=True, slots=True)
class WithoutRequest:
    """Play the run again up to a moment, without the commands at these positions."""

    omitted: Annotated[list[Whole], Len(1, 500)]
    until_us: Moment
    operation: Whole | None = None
    """The read or write that *Why?* was about."""


@dataclass(frozen=True, slots=True)
class MoveRequest:
    """Play the run again with the crash, split or read of `at_us` at another time, and show it."""

    handle: Literal["crash", "split", "read"]
    at_us: Moment
    to_us: Moment | None
    """The command's new time, or None to leave it out."""
    from_us: Moment
    """A moment before both times, up to which the run stays as it is."""
    until_us: Moment | None = None
    """The end of the new run. By default, it's played until it has settled."""
    lane: Annotated[str, Len(1, 40)] | None = None
    """The node that crashes or the client that reads, in case several do at that moment."""


Request = (
    PressRequest
    | PlaybackRequest
    | RestartRequest
    | ResyncRequest
    | CompleteRequest
    | LedgerRequest
    | EvidenceRequest
    | OpenRequest
    | ShareRequest
    | WhyRequest
    | BranchRequest
    | EnterRequest
    | UndoRequest
    | LessonRequest
    | RetryRequest
    | WithoutRequest
    | MoveRequest
    | CaseRequest
)

REQUESTS: dict[str, type[Request]] = {
    "press": PressRequest,
    "playback": PlaybackRequest,
    "restart": RestartRequest,
    "resync": ResyncRequest,
    "complete": CompleteRequest,
    "ledger": LedgerRequest,
    "evidence": EvidenceRequest,
    "open": OpenRequest,
    "share": ShareRequest,
    "why": WhyRequest,
    "branch": BranchRequest,
    "enter": EnterRequest,
    "undo": UndoRequest,
    "lesson": LessonRequest,
    "retry": RetryRequest,
    "without": WithoutRequest,
    "move": MoveRequest,
    "case": CaseRequest,
}
"""Every message a browser can send, by its event name."""
