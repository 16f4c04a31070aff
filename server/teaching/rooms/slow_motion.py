"""Works out how fast a room plays: at its speed, or slower while a caption is being read."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.observers.captions.base import ROUTINE
from server.observers.captions.cues import Cue, cue_at
from server.observers.captions.pacing import playback_cue, playback_rate
from server.observers.view.lookups import demand_of
from server.runs.playground.play import PlaygroundRun
from server.runs.run.run import Run
from server.teaching.rooms.timed_hold import TimedHold

if TYPE_CHECKING:
    from server.teaching.rooms.room import Room

HURRIED_FACTOR = 1.6
"""How much faster a real system's messages move while their caption is hurried."""


def timing(room: Room) -> Cue | None:
    """Return the pace of the sentence that's playing in an interview answer or a comparison, if one is."""
    if "lanes" in room.run.state and not room.playback.follows:
        return None
    pace: Cue | None = room.run.state.get("timing")
    return pace if cue_at(pace, room.run.now_us) is not None else None


def pacing_cue(room: Room) -> Cue | None:
    """Return the newest cue that may set the pace. A run in real time slows down at any speed."""
    if (timed := timing(room)) is not None:
        return timed
    if not room.playback.follows or room.run.real_now_us is not None:
        return None
    if isinstance(room.run, Run) and room.run.pacer is not None and is_hurried(room):
        return room.run.pacer.pace  # Its messages would be too fast to see.
    return playback_cue(room.run.state, room.run.moment, room.run.now_us, room.playback.speed)


def is_hurried(room: Room) -> bool:
    """Return whether the current caption gets no time to be read. In a lesson or a story, all do."""
    run = room.run
    if not isinstance(run, Run) or (cue := cue_at(run.moment, run.now_us)) is None:
        return False
    if room.start.lesson is not None or run.feed is not None or room.is_loading:
        return False
    if isinstance(run, PlaygroundRun) and run.own_write is not None:
        holds = (hold for hold in room.playback.holds if isinstance(hold, TimedHold))
        is_told_by_hold = any(hold.at_us == cue["from_us"] for hold in holds)
        if is_told_by_hold or run.moments.topic == ROUTINE:
            return True
    if room.playback.explained is None:
        return False
    if demand_of(run.state) and run.state["summary"]["is_aside"]:
        return True  # The person is waiting to see what a change does to heavy load.
    explained, topic = room.playback.explained, run.moments.topic
    if explained.is_skipping or (explained.is_rerun and topic == ROUTINE):
        return True
    return (run.script.is_done or explained.is_rerun) and explained.hurries(topic)


def rate(room: Room, at_us: float) -> float:
    """Return how many virtual seconds pass in a second."""
    if room.run.real_now_us is not None:
        return 1.0
    cue = cue_at(pacing_cue(room), at_us)
    paced = playback_rate(room.run.state, cue, room.run.now_us, room.playback.speed)
    if cue is None or timing(room) is not None or not is_hurried(room):
        return paced
    if "pace" in room.run.state:
        return max(paced, min(room.playback.speed, paced * HURRIED_FACTOR))
    return max(paced, room.playback.speed)


def hurried_until_us(room: Room) -> int | None:
    """Return when the pace may change next, if the current caption is hurried."""
    cue = is_hurried(room) and (
        cue_at(pacing_cue(room), room.run.now_us) or cue_at(room.run.moment, room.run.now_us)
    )
    return cue["until_us"] if cue else None
