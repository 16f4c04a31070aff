"""Replays a room's own run, a slice at a time, up to where the visitor left it or wants to look."""

from __future__ import annotations

from collections.abc import Sequence

from server.runs.playground.play import RecipeRun
from server.runs.run.branches import TimedCommand
from server.runs.run.replay import fast_forward, play_again
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import timestamp
from server.teaching.rooms.playback import Replay
from server.teaching.rooms.room import Room
from server.teaching.rooms.slices import Slice


def replay_branch(room: Room, commands: Sequence[TimedCommand], *, playing: bool) -> Replay:
    """Begin to replay the run up to where its branch was left, with the commands that it hasn't had yet."""
    present = room.branches.present
    steps = play_again(room.run, commands, present.now_us, present.events or None)
    is_long = present.events - room.run.event_count > room.limits.events_kept
    # A lesson's page would follow the replay through the learner's earlier steps.
    replay = Replay(steps, playing, present.events, is_long and room.start.lesson is None, room.wall)
    room.playback.begin_replay(replay)
    return replay


def work(room: Room, replay: Replay, time_slice: Slice) -> None:
    """Continue the replay, up to the limit of events if the run has never been that far."""
    events_max = room.limits.replayed_events_max
    with fast_forward(room.run):
        try:
            while replay.events or room.run.event_count < events_max:
                next(replay.steps)
                if time_slice.is_over():
                    room.run.keep_newest(room.events_kept)
                    return
            room.notice = (
                f"That moment is more than {events_max:,} events into the run, too far "
                f"to replay. This is the run at {timestamp(room.run.now_us, 1)}."
            )
        except StopIteration:
            pass
        except CommandRefused as problem:
            says = f"Your run could only be restored up to {timestamp(room.run.now_us, 1)}: {problem}"
            _end_replay(room, replay)
            # A command added to the stored ones could never be replayed. They stay until a new run begins.
            room.end(f"{says} Start a new run to continue.")
            room.is_stand_in = True
            return
        _end_replay(room, replay)


def _end_replay(room: Room, replay: Replay) -> None:
    """Return to normal playback, now that the run is where it was."""
    playback = room.playback
    room.commands_count = len(room.commands())
    playback.target_us, playback.told_at_us = float(room.run.now_us), room.run.now_us
    playback.playing = replay.playing
    if isinstance(room.run, RecipeRun) and room.run.awaits_delivery:
        playback.pause_until_command()  # The store only knows that the run was paused.
    playback.replay = None
    room.resync_tabs()
    room.note_progress()
