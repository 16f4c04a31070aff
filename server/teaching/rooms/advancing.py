"""Advances a room's run: with the wall clock, by one narrated event, or to the next key moment."""

from __future__ import annotations

import math
from collections.abc import Sequence

from server.observers.captions.cues import cue_at
from server.runs.playground.play import PlaygroundRun, RecipeRun
from server.runs.run.branches import TimedCommand
from server.runs.run.calm import settle
from server.runs.run.run import Run
from server.runs.run.start import CALM
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import restoring
from server.teaching.rooms.room import MICROSECONDS, Room, within_time_limit_us
from server.teaching.rooms.shared_play import NotShared
from server.teaching.rooms.slices import Slice
from server.teaching.rooms.slow_motion import pacing_cue, rate, timing
from server.work import finish

WAIT_US_MAX = 45 * MICROSECONDS
"""The longest wait that one press skips. Sentinel and Patroni take 30 s to notice a crash."""


def set_target(room: Room, wall: float) -> None:
    """Set how far the run should get by `wall`. A limit keeps the run from jumping after a server pause."""
    playback, run = room.playback, room.run
    elapsed = min(max(0.0, wall - room.wall), room.limits.catch_up_seconds)
    room.wall = wall
    if not playback.playing:
        return
    if run.real_now_us is not None:
        playback.target_us = run.real_now_us
    elif holds := playback.active_holds(run):
        for hold in holds:
            hold.spend(run, elapsed)
        room.reset_target()
    else:
        start_us = max(playback.target_us, run.now_us)
        cue = cue_at(pacing_cue(room), start_us)
        playback.target_us = start_us + elapsed * rate(room, start_us) * MICROSECONDS
        if cue is not None:
            playback.target_us = min(playback.target_us, cue["until_us"])
        for from_us, until_us in room.preview["idle"] if room.preview else ():
            if from_us <= start_us < until_us:
                playback.target_us = max(playback.target_us, until_us)


def work(room: Room, time_slice: Slice) -> None:
    """Advance the run towards its target time until it gets there or the slice is over.

    A run that can't keep up slows down instead of falling further and further behind."""
    playback = room.playback
    if playback.awaits_memory:
        room.reset_target()
        if playback.replay is not None:  # The visitor must learn why, and be able to start another run.
            playback.replay.is_shown = room.start.lesson is None
            playback.replay.told_at = min(playback.replay.told_at, room.wall)
    elif playback.replay is not None:
        restoring.work(room, playback.replay, time_slice)
    elif playback.playing:
        told_count = room.run.told_count
        _advance(room, within_time_limit_us(int(playback.target_us)), time_slice)
        if room.run.told_count > told_count:
            playback.told_at_us = room.run.now_us
        elif _may_skip(room):
            _advance_to_narration(room, time_slice, room.limits.skipped_us_max)
            room.reset_target()
        for hold in playback.active_holds(room.run):
            if hold.has_work(room.run) and not time_slice.is_over():
                hold.work(room.run, time_slice)
        room.note_progress()


def pass_idle_time(room: Room) -> None:
    """Move the clock towards its target, as the page's own clock has done, but play no event."""
    playback, next_us = room.playback, room.run.next_at_us()
    until_us = within_time_limit_us(
        int(min(playback.target_us, math.inf if next_us is None else next_us - 1))
    )
    is_still = not playback.playing or playback.awaits_memory or room.checkpoints.taking is not None
    if not is_still and until_us > room.run.now_us:
        room.run.advance(until_us)


def is_behind(room: Room) -> bool:
    """Return whether the room has work left in this tick."""
    playback, run = room.playback, room.run
    if playback.awaits_memory:
        return False
    if room.is_loading or not playback.playing:
        return room.is_loading
    has_hold_work = any(hold.has_work(run) for hold in playback.active_holds(run))
    return has_hold_work or room.has_event_due(playback.target_us)


def idle_seconds(room: Room) -> float:
    """Return for how long nothing will happen, and the page's own clock will do."""
    playback, run = room.playback, room.run
    if not playback.playing or playback.awaits_visitor(run):
        return room.limits.paused_seconds
    is_plain = type(run) is PlaygroundRun and run.pacer is None and run.real_now_us is None
    if not is_plain or playback.skips_idle or playback.active_holds(run) or cue_at(run.moment, run.now_us):
        return 0.0
    if (next_us := run.next_at_us()) is None:
        return room.limits.steady_seconds
    return min(room.limits.steady_seconds, (next_us - playback.target_us) / playback.speed / MICROSECONDS)


def skip_opening(room: Room) -> None:
    """Advance a new run to where it's first shown. A calm start has already done its write by then."""
    run = room.run
    if room.start.scenario == CALM and isinstance(run, Run):
        settle(run)
        room.playback.told_at_us = run.now_us
    elif isinstance(run, RecipeRun) and room.start.recipe is None:  # A link shows its setup.
        run.set_up()
        room.playback.told_at_us = run.now_us
        if run.awaits_delivery:
            room.playback.pause_until_command()


def give(room: Room, texts: Sequence[str], time_slice: Slice) -> list[TimedCommand]:
    """Carry out commands at one instant. If they're meant for a recipe's next step, advance to that first.

    Raises `CommandRefused`, after the commands before the refused one."""
    if texts and isinstance(room.run, RecipeRun):
        room.check_ready()
        room.run.catch_up(texts[0], time_slice.is_over)
    return [room.command(text, time_slice) for text in texts]


def release(room: Room) -> None:
    """Resume the run, even if a hold or a recipe has made the run wait for a press."""
    for hold in room.playback.active_holds(room.run):
        hold.release(room.run)
    if room.playback.resumes_on_command and isinstance(room.run, RecipeRun):
        room.run.release()
    room.play()


def step(room: Room, time_slice: Slice) -> None:
    """Pause, and advance to the next narrated event. Raises `CommandRefused`."""
    room.check_ready()
    room.playback.playing = room.playback.resumes_on_command = False
    if room.run.next_at_us() is None:
        raise CommandRefused("Nothing more will happen in this run by itself. Give a command.")
    # A longer step wouldn't fit into a frame. The page would get a keyframe, and ask for its past again.
    events_max = room.limits.steps_per_frame_max * 3 // 4
    if not _advance_to_narration(room, time_slice, room.limits.step_us_max, events_max):
        room.with_run(lambda run: run.step())
    room.reset_target()
    room.note_progress()


def skip_wait(room: Room, time_slice: Slice) -> None:
    """Advance to the next key moment. A run that was playing plays on from there. Raises `CommandRefused`."""
    room.check_ready()
    said, results = room.run.moment and room.run.moment["text"], room.run.results
    until_us = within_time_limit_us(room.run.now_us + WAIT_US_MAX)
    while room.has_event_due(until_us):
        room.with_run(lambda run: run.step())
        if room.run.moment and room.run.moment["text"] != said:
            until_us = room.run.now_us  # The rest of this instant belongs to the key moment.
        if _pause_if_due(room, results) or time_slice.is_over():
            break
    room.reset_target()
    room.note_progress()


def _advance(room: Room, until_us: int, time_slice: Slice) -> None:
    """Play everything due by `until_us`, as far as the slice allows.

    Stop where a key moment or a hold begins, and at a lesson's results."""
    moment, results = pacing_cue(room), room.run.results
    if _pause_if_due(room, results):
        return
    while room.has_event_due(until_us):
        try:
            room.run.stride(until_us)
        except NotShared:
            finish(room.own_run())
            moment = pacing_cue(room)  # The same cue, but a copy of it.
        if pacing_cue(room) is not moment or room.playback.active_holds(room.run):
            moment, until_us = pacing_cue(room), room.run.now_us
            room.reset_target()
        if _pause_if_due(room, results) or time_slice.is_over():
            return
    room.with_run(lambda run: run.advance(until_us))  # Nothing else is due, so this only moves the clock.
    _pause_if_due(room, results)


def _may_skip(room: Room) -> bool:
    """Return whether the run is idle but likely to resume. Skipping an idle cluster would never end."""
    playback = room.playback
    silence_us = room.run.now_us - playback.told_at_us
    return (
        playback.playing
        and playback.skips_idle
        and not playback.active_holds(room.run)
        and timing(room) is None
        and 0 <= silence_us - room.limits.idle_us < room.limits.skipped_us_max
    )


def _advance_to_narration(
    room: Room, time_slice: Slice, within_us: int, events_max: float = math.inf
) -> bool:
    """Advance until an event is narrated, by `within_us` at most. Return whether any event happened."""
    playback, told_count, results = room.playback, room.run.told_count, room.run.results
    until_events = room.run.event_count + events_max
    until_us = within_time_limit_us(room.run.now_us + within_us)
    has_stepped, was_in_hold = False, bool(playback.active_holds(room.run))
    while room.has_event_due(until_us):
        has_stepped = room.with_run(lambda run: run.step())
        if room.run.told_count > told_count or (not was_in_hold and playback.active_holds(room.run)):
            playback.told_at_us = room.run.now_us
            break
        if _pause_if_due(room, results) or time_slice.is_over() or room.run.event_count >= until_events:
            break
    return has_stepped


def _pause_if_due(room: Room, results: int) -> bool:
    """Pause if the run's count of results is no longer `results`, or the visitor has to deliver a message.

    Return whether either is the case."""
    if room.run.results == results and not (room.playback.playing and room.run.awaits_delivery):
        return False
    room.playback.pause_until_command()
    room.reset_target()
    return True
