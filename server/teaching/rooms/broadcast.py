"""Sends a room's run to its tabs as numbered frames.

A tab that's new or can't keep up gets a keyframe, which has the whole state.
"""

from __future__ import annotations

import math
from collections import Counter, deque
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, cast

from server.runs.run.encoded import EncodedSteps
from server.runs.run.frames import Frame, Keyframe, Narrated, Preview, StepFrame, UndoFrame
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.play import CaseRun
from server.teaching.lessons.cases.schema import CaseReport
from server.teaching.rooms import slow_motion
from server.teaching.rooms.limits import RoomLimits
from server.teaching.rooms.playback import Replay
from server.teaching.rooms.rate_limit import Bucket, Pace

if TYPE_CHECKING:
    from server.teaching.rooms.room import Room


LOADING = "room.loading"
"""The event that tells a page how far its stored run has been replayed. A keyframe ends that."""
NO_MEMORY = (
    "The server is too full to play your traffic, so your run is saved and will go on when there's space."
)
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
    keyframe_at: float = -math.inf

    def start_anew(self) -> None:
        """Send this tab a keyframe as soon as possible, because its state is outdated."""
        self.needs_keyframe, self.keyframe_at = True, -math.inf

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
    shown_preview: Preview | None = None
    recent: deque[Narrated] = field(default_factory=deque)
    """The narrated events for the next keyframe."""
    _kinds: list[str] = field(default_factory=list)
    """How each of their sentences begins."""
    _kind_counts: Counter[str] = field(default_factory=Counter)

    def flush(
        self, room: Room, wall: float, backlog: Callable[[str], int], *, is_urgent: bool
    ) -> list[Delivery]:
        """Return what to send to each tab now. If urgent, that's a frame even if nothing has happened."""
        steps = self._take_steps(room)
        if (replay := room.playback.replay) is not None:
            return self._while_loading(room, replay, wall)
        is_due = bool(steps) or is_urgent or self._has_news(room, wall)
        if not is_due and not any(tab.needs_keyframe for tab in room.tabs.values()):
            return []
        self.flushed_at, self.shown = wall, _status(room)
        changes = self._take_changes(room)
        are_too_many = len(steps) > _steps_max(room)
        deliveries, waiting = [], []
        for tab in room.tabs.values():
            if backlog(tab.connection) > room.limits.backlog_max:
                tab.needs_keyframe = True  # It reads too slowly. Skip it now and send a keyframe later.
            elif tab.needs_keyframe or are_too_many:
                tab.needs_keyframe = True
                waiting.append(tab)
            elif is_due:
                deliveries.append(Delivery(tab.connection, "frame", _frame(room, tab, steps, changes)))
        return [self._keyframe(room, tab, wall) for tab in _next_keyframes(room, waiting, wall)] + deliveries

    def _has_news(self, room: Room, wall: float) -> bool:
        """Return whether the tabs need a frame although the run has no new steps."""
        return (
            (room.playback.is_moving(room.run) and abs(wall - self.flushed_at) >= room.limits.quiet_seconds)
            or _status(room) != self.shown
            or room.run.lesson is not self.shown_lesson
            or _report(room) is not self.shown_report
        )

    def _take_changes(self, room: Room) -> dict[str, Any]:
        """Return the fields of a frame that are only sent when they've changed."""
        lesson, report, undo = room.run.lesson, _report(room), room.undo_frame()
        changes: dict[str, Any] = {}
        if lesson is not self.shown_lesson:
            changes["lesson"] = lesson
        if report is not None and report is not self.shown_report:
            changes["case"] = report
        if undo != self.shown_undo:
            changes["undo"] = undo
        if room.preview is not self.shown_preview:
            changes["preview"] = self.shown_preview = room.preview
        self.shown_lesson, self.shown_report, self.shown_undo = lesson, report, undo
        return changes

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
        self._kind_counts.clear()
        self._take_steps(room)
        room.resync_tabs()

    def _take_steps(self, room: Room) -> Sequence[StepFrame]:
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
                self._kind_counts[self._kinds[-1]] += 1
                if len(self.recent) > room.limits.recent_max:
                    self._drop_one()
        return fresh

    def _drop_one(self) -> None:
        """Drop the oldest sentence of the most common kind, so that rare ones, such as lost writes, stay."""
        counts, most = self._kind_counts, max(self._kind_counts.values())
        position = min(self._kinds.index(kind) for kind, count in counts.items() if count == most)
        kind = self._kinds[position]
        counts[kind] -= 1
        if not counts[kind]:
            del counts[kind]
        del self.recent[position], self._kinds[position]

    def _keyframe(self, room: Room, tab: Tab, wall: float) -> Delivery:
        tab.number += 1
        tab.needs_keyframe = False
        tab.keyframe_at = wall
        sequence, state = room.run.page_state()
        keyframe: Keyframe = {
            "number": tab.number,
            "now_us": room.run.now_us,
            "playing": room.playback.is_moving(room.run),
            "speed": room.playback.speed,
            "rate": slow_motion.rate(room, room.run.now_us),
            "follows": room.playback.follows,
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
        if room.preview is not None:
            keyframe["preview"] = room.preview
        _add_notes(room, keyframe)
        return Delivery(tab.connection, "keyframe", keyframe)


def _status(room: Room) -> tuple[bool, float, str | None, int]:
    return room.playback.is_moving(room.run), room.playback.speed, _notice(room), room.run.script_done


def _steps_max(room: Room) -> int:
    """Return the most steps in a frame. With more, the tabs get keyframes."""
    limits, tabs = room.limits, max(1, len(room.tabs))
    if room.shared is not None:
        return limits.shared_steps_per_flush_max // tabs
    if room.run.real_now_us is not None and "real" in room.run.state:
        return limits.steps_per_flush_max  # Nobody else uses a server that has real clusters.
    return min(limits.steps_per_frame_max, limits.steps_per_flush_max // tabs)


def _next_keyframes(room: Room, waiting: list[Tab], wall: float) -> list[Tab]:
    """Return the tabs whose turn it is: a few new ones, or else the one that has waited longest."""
    limits = room.limits
    if new := [tab for tab in waiting if tab.keyframe_at == -math.inf]:
        return new[: 1 if room.run.event_count > limits.large_events else limits.keyframes_per_flush_max]
    due = [tab for tab in waiting if abs(wall - tab.keyframe_at) >= limits.keyframe_seconds]
    return [min(due, key=lambda tab: tab.keyframe_at)] if due else []


def _frame(room: Room, tab: Tab, steps: Sequence[StepFrame], changes: dict[str, Any]) -> Frame:
    tab.number += 1
    frame: Frame = {
        "number": tab.number,
        "now_us": room.run.now_us,
        "playing": room.playback.is_moving(room.run),
        "speed": room.playback.speed,
        "rate": slow_motion.rate(room, room.run.now_us),
        "follows": room.playback.follows,
        "steps": cast(list[StepFrame], steps),  # Shared ones are JSON already.
    }
    frame.update(cast(Frame, changes))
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
    for hold in room.playback.active_holds(room.run):
        cast(dict[str, object], frame).update(hold.frame(room.run))


def _progress(room: Room, replay: Replay) -> str:
    if room.playback.awaits_memory:
        return NO_MEMORY
    if not replay.events:
        return "Restoring your run. None of it is lost."
    return f"Restoring your run: {min(99, 100 * room.run.event_count // replay.events)}%. None of it is lost."


def _notice(room: Room) -> str | None:
    """Return the current message for the visitor, if any."""
    if (replay := room.playback.replay) is not None:
        return _progress(room, replay)
    if room.playback.awaits_memory:
        return NO_MEMORY
    return room.notice or room.run.notice or (room.limits.slowed_notice if room.is_slowed else None)
