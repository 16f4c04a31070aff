"""Sends a room's run to its tabs as numbered frames.

A tab that's new or can't keep up gets a keyframe, which has the whole state.
"""

from __future__ import annotations

from collections import Counter, deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from server.cluster.commands import CommandRefused
from server.lessons.cases.play import CaseRun
from server.lessons.cases.schema import CaseReport
from server.rooms import slow_motion
from server.rooms.limits import RoomLimits
from server.rooms.rate_limit import Bucket, Pace
from server.run.encoded import EncodedSteps
from server.run.frames import Frame, Keyframe, Narrated, StepFrame, UndoFrame

if TYPE_CHECKING:
    from server.rooms.room import Replay, Room


LOADING = "room.loading"
"""The event that tells a page how far its stored run has been replayed. A keyframe ends that."""
ALIKE_CHARACTERS = 16
"""Two sentences that start with the same characters, this many of them, count as the same kind of event."""


@dataclass(frozen=True, slots=True)
class Delivery:
    """A socket event for one connection."""

    connection: str
    event: str
    payload: Frame | Keyframe | dict[str, str]


@dataclass(slots=True)
class Tab:
    """One connection to a room."""

    connection: str
    bucket: Bucket
    """Its rate limit."""
    number: int = 0
    """The number of the last frame sent to it."""
    needs_keyframe: bool = True
    keyframe_at: float = float("-inf")

    def start_anew(self) -> None:
        """Send this tab a keyframe as soon as possible, because its state is outdated."""
        self.needs_keyframe, self.keyframe_at = True, float("-inf")

    def spend(self, wall: float, limits: RoomLimits) -> None:
        """Count one request. Raises `CommandRefused` if the rate limit is reached."""
        if not self.bucket.spend(wall, Pace(limits.requests_burst, limits.requests_per_second)):
            raise CommandRefused(
                f"That was too fast. The limit is {limits.requests_per_second:g} requests a second. Wait a "
                "moment and try again."
            )


@dataclass(slots=True)
class Broadcaster:
    """Builds a room's frames, and remembers what its tabs have been sent."""

    flushed_at: float = 0.0
    shown: tuple[bool, float, str | None, int] = (True, 1.0, None, 0)
    """The playing state, speed, notice and number of finished script lines last sent to the tabs."""
    shown_lesson: dict[str, Any] | None = None
    """The lesson progress last sent to the tabs."""
    shown_undo: UndoFrame | None = None
    shown_report: CaseReport | None = None
    recent: deque[Narrated] = field(default_factory=deque)
    """The narrated events for the next keyframe."""
    _kinds: list[str] = field(default_factory=list)
    """How each of their sentences begins."""

    def flush(
        self, room: Room, wall: float, backlog: Callable[[str], int], *, is_urgent: bool
    ) -> list[Delivery]:
        """Return what to send to each tab now. If urgent, that's a frame even if nothing has happened."""
        steps = self._take_steps(room)
        if room.replay is not None:
            return self._while_loading(room, room.replay, wall)
        is_quiet = room.playing and abs(wall - self.flushed_at) >= room.limits.quiet_seconds
        shown = (room.playing, room.speed, _notice(room), room.run.script_done)
        lesson, shown_lesson = room.run.lesson, self.shown_lesson
        is_due = bool(steps) or is_urgent or is_quiet or shown != self.shown or lesson is not shown_lesson
        report, shown_report = _report(room), self.shown_report
        is_due = is_due or report is not shown_report
        if not (is_due or any(tab.needs_keyframe for tab in room.tabs.values())):
            return []
        self.flushed_at, self.shown, self.shown_lesson, self.shown_report = wall, shown, lesson, report
        shown_undo, self.shown_undo = self.shown_undo, room.undo_frame()
        deliveries = []
        keyframes = 0
        is_large = room.run.event_count > room.limits.large_events
        keyframes_max = 1 if is_large else room.limits.keyframes_per_flush_max
        steps_max = min(
            room.limits.steps_per_frame_max, room.limits.steps_per_flush_max // max(1, len(room.tabs))
        )
        if room.run.real_now_us is not None and "real" in room.run.state:
            steps_max = room.limits.steps_per_flush_max  # Nobody else uses a server that has real clusters.
        if isinstance(steps, EncodedSteps):
            steps_max = room.limits.shared_steps_per_flush_max // max(1, len(room.tabs))
        for tab in sorted(room.tabs.values(), key=lambda tab: tab.keyframe_at):
            if backlog(tab.connection) > room.limits.backlog_max:
                tab.needs_keyframe = True  # It reads too slowly. Skip it now and send a keyframe later.
            elif tab.needs_keyframe or len(steps) > steps_max:
                tab.needs_keyframe = True
                is_new = tab.keyframe_at == float("-inf")
                is_due_again = abs(wall - tab.keyframe_at) >= room.limits.keyframe_seconds
                if is_due_again and keyframes < (keyframes_max if is_new else 1):
                    keyframes += 1
                    deliveries.append(self._keyframe(room, tab, wall))
            elif is_due:
                frame = _frame(room, tab, steps)
                if lesson is not shown_lesson:
                    frame["lesson"] = lesson
                if report is not None and report is not shown_report:
                    frame["case"] = report
                if self.shown_undo != shown_undo:
                    frame["undo"] = self.shown_undo
                deliveries.append(Delivery(tab.connection, "frame", frame))
        return deliveries

    def _while_loading(self, room: Room, replay: Replay, wall: float) -> list[Delivery]:
        """Return a first picture for a new tab, or else the progress if that's due."""
        if replay.is_shown:
            for tab in room.tabs.values():
                if tab.needs_keyframe:
                    return [self._keyframe(room, tab, wall)]
        if not replay.is_news_due(wall, room.limits):
            return []
        replay.told_at = wall
        return [Delivery(connection, LOADING, {"says": _progress(room, replay)}) for connection in room.tabs]

    def reset(self, room: Room) -> None:
        """Forget the room's earlier run. Every tab gets a keyframe of its new one."""
        self.recent.clear()
        self._kinds.clear()
        self._take_steps(room)
        room.resync_tabs()

    def _take_steps(self, room: Room) -> list[StepFrame]:
        """Return the run's new steps, and remember those that are narrated."""
        fresh = room.run.take_steps()
        for step in fresh.told if isinstance(fresh, EncodedSteps) else fresh:
            if step["text"] is not None:
                self.recent.append(
                    {
                        "sequence": step["sequence"],
                        "at_us": step["at_us"],
                        "name": step["name"],
                        "text": step["text"],
                        "tone": step["tone"],
                    }
                )
                self._kinds.append(step["text"].lstrip("0123456789 ")[:ALIKE_CHARACTERS])
                if len(self.recent) > room.limits.recent_max:
                    self._drop_one()
        return fresh

    def _drop_one(self) -> None:
        """Drop the oldest sentence of the most common kind, so that rare ones, such as lost writes, stay."""
        counts = Counter(self._kinds)
        position = self._kinds.index(max(counts, key=counts.__getitem__))
        del self.recent[position], self._kinds[position]

    def _keyframe(self, room: Room, tab: Tab, wall: float) -> Delivery:
        tab.number += 1
        tab.needs_keyframe = False
        tab.keyframe_at = wall
        sequence, state = room.run.page_state()
        keyframe: Keyframe = {
            "number": tab.number,
            "now_us": room.run.now_us,
            "playing": room.playing,
            "speed": room.speed,
            "rate": slow_motion.rate(room, room.run.now_us),
            "follows": room.follows,
            "sequence": sequence,
            "state": state,
            "recent": list(self.recent),
            "start": room.run.start,
            "script": room.run.script_frame,
            "run": room.number,
            "branches": room.branch_frames(),
            "branch": room.branches.shown,
            "lesson": room.run.lesson,
            "undo": room.undo_frame(),
        }
        if (report := _report(room)) is not None:
            keyframe["case"] = report
        _add_notes(room, keyframe)
        return Delivery(tab.connection, "keyframe", keyframe)


def _frame(room: Room, tab: Tab, steps: list[StepFrame]) -> Frame:
    tab.number += 1
    frame: Frame = {
        "number": tab.number,
        "now_us": room.run.now_us,
        "playing": room.playing,
        "speed": room.speed,
        "rate": slow_motion.rate(room, room.run.now_us),
        "follows": room.follows,
        "steps": steps,
    }
    _add_notes(room, frame)
    if room.run.script_done:
        frame["script_done"] = room.run.script_done
    if room.run.script_broken:
        frame["script_broken"] = room.run.script_broken
    return frame


def _report(room: Room) -> CaseReport | None:
    return room.run.report if isinstance(room.run, CaseRun) else None


def _add_notes(room: Room, frame: Frame | Keyframe) -> None:
    """Add the optional fields that both kinds of frame have."""
    if (notice := _notice(room)) is not None:
        frame["notice"] = notice
        if notice == room.limits.slowed_notice:
            frame["slowed"] = round(max(0.001, room.lag.fraction), 3)
    if (until_us := slow_motion.hurried_until_us(room)) is not None:
        frame["hurried_until_us"] = until_us


def _progress(room: Room, replay: Replay) -> str:
    if not replay.events:
        return "Restoring your run. None of it is lost."
    return f"Restoring your run: {min(99, 100 * room.run.event_count // replay.events)}%. None of it is lost."


def _notice(room: Room) -> str | None:
    """Return the current message for the visitor, if any."""
    if room.replay is not None:
        return _progress(room, room.replay)
    return room.notice or room.run.notice or (room.limits.slowed_notice if room.is_slowed else None)
