"""The captions of a plain lesson: the run's own, each shown until it's read, and the author's in between.

In the playground, a new caption replaces the last one at once, because a person is waiting to see what their
click did. In a lesson, playback slows almost to a stop until the sentence has been read.
"""

from __future__ import annotations

from server.observers.captions.cues import Cue, chained, make_cue, reading_ms, remaining
from server.observers.captions.pacing import WAITING_RATE
from server.observers.language import Wait
from server.runs.run.run import END_US
from server.runs.run.scenario import ScriptLine
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    RequestVoteReply,
)

UNREAD_MS_MIN = 750
"""A caption with less reading time left counts as read."""
BORROWED_US_MAX = 20_000
"""How much of the next caption's virtual time an unread one may take."""
WAIT_US_MIN = 1_000_000
"""A longer caption describes a wait. It's no longer true once something has happened."""
GAP_US_MAX = 250_000
"""A shorter pause between the run's captions doesn't use up the author's."""


class Subtitles:
    """The captions of one film, from its first line to its last."""

    def __init__(self, is_real_time: bool, *, is_brief: bool = False) -> None:
        """With `is_brief`, leave out the steps that every operation takes."""
        self._is_real_time = is_real_time
        self._is_brief = is_brief
        self._shown: Cue | None = None
        self._at_us = -1
        self._before: list[Cue] = []
        """The captions as they were before anything happened at that moment."""
        self._told: Cue | None = None
        self._left_out: Cue | None = None
        self._line: ScriptLine | None = None
        """The last wait that had a caption."""
        self._authored = ""
        """Its caption, until the run has something new to tell."""
        self._authored_from_us = 0
        """Since when that caption has been shown without a break."""

    def follow(self, event: Event, told: Cue | None, wait: ScriptLine | None) -> Cue | None:
        """Return the captions after an event: the same object unless they've changed.

        `told` has the run's own, and `wait` is the line that the script waits on next."""
        if self._is_brief and told is not None and (_is_routine(told, event) or _is_detail(event, told)):
            self._left_out = told
        told = None if told is self._left_out else told
        line = wait if wait is not None and wait.caption else self._line
        if told is self._told and line is self._line:
            return self._shown
        if event.at_us != self._at_us:
            self._at_us, self._before = event.at_us, remaining(self._shown, event.at_us)
        cues = [_within(cue, wait) for cue in remaining(told, event.at_us)]
        if line is not None and line is not self._line:
            self._authored, self._authored_from_us = line.caption, event.at_us
        elif cues and event.at_us - self._authored_from_us > GAP_US_MAX:
            self._authored = ""
        self._told, self._line = told, line
        if self._authored:
            from_us = cues[-1]["until_us"] if cues else event.at_us
            if cues:
                self._authored_from_us = from_us
            own = make_cue(event.sequence, 0, self._authored, (), from_us, END_US, "info", is_quiet=False)
            cues.append({**own, "rate": WAITING_RATE if self._is_real_time else 1.0})
        self._shown = chained(self._after_unread(cues))
        return self._shown

    def _after_unread(self, cues: list[Cue]) -> list[Cue]:
        """Return new captions, after those that they would cut short."""
        at_us = self._at_us
        unread = [
            old
            for old in self._before
            if old["until_us"] - old["from_us"] < WAIT_US_MIN
            and _left_ms(old, at_us) >= UNREAD_MS_MIN
            and not any(_continues(new, old) for new in cues)
        ]
        room_us = cues[0]["until_us"] - at_us if cues else END_US
        each_us = min(BORROWED_US_MAX, room_us // (len(unread) + 2))
        if not unread or not each_us:
            return cues
        borders = [at_us + place * each_us for place in range(len(unread) + 1)]
        spans = zip([*unread, *cues[:1]], borders, [*borders[1:], at_us + room_us], strict=False)
        moved = [
            {**cue, "from_us": start, "until_us": end, "rate": _rate(cue, at_us, end - start)}
            for cue, start, end in spans
        ]
        return [*moved, *cues[1:]]


def _is_routine(cue: Cue, event: Event) -> bool:
    """Return whether a cue is new, and only tells of a step that every operation takes."""
    if cue["sequence"] != event.sequence or cue["tone"] == "bad":
        return False
    match event:
        case events.EntryAppended() | events.EntryReceived() | events.OperationEnded(outcome="ok"):
            return True
        case events.MessageSent(message=AppendEntries(entries=entries)):
            return any(entry.operation is not None for entry in entries)
        case events.MessageSent(message=AppendEntriesReply(success=success)):
            return success
        case events.MessageSent(message=ClientRequest(attempt=attempt)):
            return attempt == 1
    return False


def _is_detail(event: Event, cue: Cue) -> bool:
    """Return whether a cue is new, and only tells of one vote, or of a client that looks for the leader."""
    if cue["sequence"] != event.sequence:
        return False
    match event:
        case events.VoteCounted() | events.MessageSent(message=RequestVoteReply()):
            return True
        case events.MessageSent(message=ClientReply(outcome="refused", leader=None) | ClientRequest()):
            return cue["tone"] != "bad" or isinstance(event.message, ClientReply)
    return False


def _within(cue: Cue, wait: ScriptLine | None) -> Cue:
    """Slow a caption about a long wait down, if the script is going to end that wait early."""
    if wait is None or not isinstance(wait.action, Wait):
        return cue
    rate_max = max(1.0, wait.action.time_us / 1000 / reading_ms(cue["text"]))
    return {**cue, "rate": min(cue["rate"], rate_max)}


def _left_ms(cue: Cue, at_us: int) -> float:
    """Return how much longer a caption would be on the screen."""
    return float((cue["until_us"] - max(cue["from_us"], at_us)) / 1000 / cue["rate"])


def _rate(cue: Cue, at_us: int, length_us: int) -> float:
    """Return the rate that keeps a caption on the screen just as long in another stretch of virtual time."""
    return float(cue["rate"]) if length_us >= WAIT_US_MIN else length_us / 1000 / _left_ms(cue, at_us)


def _continues(new: Cue, old: Cue) -> bool:
    """Return whether a caption is the same as another, or only names more nodes."""
    has_grown = len(old["place"]) > 1 and set(old["place"]) < set(new["place"]) and new["tone"] == old["tone"]
    return bool(has_grown or new["text"] == old["text"])
