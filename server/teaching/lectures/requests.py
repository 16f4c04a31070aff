"""The messages that screens send to their hall. `api/messages.py` validates them by these annotations."""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Annotated, Literal

from annotated_types import Interval, MaxLen

from server.teaching.rooms.requests import Moment, Whole

HANDS_MAX = 9_999
"""Hands for one option."""

Role = Literal["wall", "console", "phone"]
Action = Literal[
    "next", "back", "ran", "again", "skip", "hands", "pick", "join", "blank", "go", "restart", "end",
    "resume", "leave", "return", "clock", "address", "test", "played", "reclaim",
]  # fmt: skip


@dataclass(frozen=True, slots=True)
class JoinRequest:
    """Follow a hall. It's sent when a screen connects."""

    code: Annotated[str, MaxLen(40)]
    role: Role
    phone: Annotated[str, re.compile(r"^[A-Za-z0-9_-]{16,64}$")] | None = None
    """The random id that a phone keeps."""
    test: bool = False
    """True for the phone of the self-test."""
    room: Annotated[str, MaxLen(200)] | None = None
    """The speaker's secret, in a frame that has no cookie."""


@dataclass(frozen=True, slots=True)
class ActRequest:
    """Something that the speaker does."""

    action: Action
    number: Whole
    """The number of the picture that it was done on."""
    item: Whole | None = None
    slide: Annotated[str, MaxLen(300)] | None = None
    """For `go`: the id of a slide or a step. For `played`: the id of the slide that's playing."""
    counts: Annotated[list[Annotated[int, Interval(ge=0, le=HANDS_MAX)]], MaxLen(20)] | None = None
    option: Whole | None = None
    at_us: Moment | None = None
    """For `leave`: how far the wall has played."""
    state: Literal["run", "pause", "reset"] | None = None
    index: Whole | None = None
    """For `address`: which of the server's addresses."""
    played_ms: Whole | None = None
    """For `played`: how far the wall has played its slide's run."""
    is_catching_up: bool = False
    """For `go`: true if the wall has shown the slides on the way without the server."""


@dataclass(frozen=True, slots=True)
class AnswerRequest:
    """A phone's answer. Sending it again changes nothing."""

    vote: Whole
    round: Whole
    option: Whole


HallRequest = ActRequest | AnswerRequest
REQUESTS: dict[str, type[HallRequest]] = {"act": ActRequest, "answer": AnswerRequest}
