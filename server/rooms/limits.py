"""The limits of rooms, in one place."""

from __future__ import annotations

from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class RoomLimits:
    """Limits for one room and for all rooms together. If one is reached, the visitor is told."""

    rooms_max: int = 500
    """Rooms in memory. At this limit, an unused room is unloaded to make space for a new one."""
    fresh_place_seconds: float = 10.0
    """How long a room counts as in use if its visitor hasn't given a command yet."""
    place_seconds: float = 120.0
    """How long any other room counts as in use after the visitor's last action."""
    connections_max: int = 100
    """Open tabs per room. Each costs about a tenth as much as the room itself."""
    events_kept: int = 100_000
    """The newest events of a run, which it keeps. It lets older ones go, so it can run for hours."""
    replayed_events_max: int = 500_000
    """The furthest that a link's run is played at once. A stored room is replayed however long it is."""
    commands_max: int = 10_000
    """Accepted commands in one run."""
    requests_per_second: float = 50.0
    requests_burst: float = 100.0
    """Requests that one connection can send at once, refilled at `requests_per_second`."""
    catch_up_seconds: float = 0.5
    """The most wall time that one tick catches up on. After a busy moment, a run continues without a jump."""
    slice_seconds: float = 0.01
    """How long a room works before sockets are served again."""
    work_seconds_per_tick: float = 0.1
    """The work time of one tick, shared by all running rooms."""
    work_seconds_per_room_min: float = 0.005
    """The work time that every room gets in a tick, no matter how many rooms there are."""
    command_seconds: float = 0.1
    """The longest that a command or a manual step can keep others waiting."""
    steps_per_frame_max: int = 400
    """A frame with more steps than this is replaced by a keyframe."""
    steps_per_flush_max: int = 1_600
    """The same limit for all tabs' frames together, because they're sent without yielding to others."""
    keyframes_per_flush_max: int = 8
    """How many new tabs can get a keyframe in one flush. Of the tabs that can't keep up, only one can."""
    quiet_seconds: float = 0.1
    """How often tabs are sent the time while nothing else happens."""
    keyframe_seconds: float = 0.25
    """How often a tab that can't keep up is sent a keyframe."""
    backlog_max: int = 20
    """Packets that can wait for a slow connection before it's skipped."""
    recent_max: int = 50
    """Narrated events in a keyframe."""
    idle_pause_seconds: float = 300.0
    """How long a room keeps running after its last tab is closed."""
    untouched_pause_seconds: float = 900.0
    """How long a room keeps running in open tabs that nobody uses."""
    idle_unload_seconds: float = 1_800.0
    """How long a room stays in memory after its last tab is closed."""
    forgotten_seconds: float = 24 * 3600.0
    """How long a room is stored after its last tab is closed."""
    idle_us: int = 1_000_000
    """How long nothing must be narrated for the run to count as idle."""
    skipped_us_max: int = 60_000_000
    """The most idle time that's skipped at once."""
    step_us_max: int = 2_000_000
    """How far one step goes if nothing is narrated."""
    checkpoint_events: int = 25_000
    """Events from one checkpoint of a long run to the next."""
    history_steps: int = 10_000
    """Past events that a page gets, at least. It can get up to twice as many."""
    note_seconds: float = 5.0
    """How often a running room's position is stored."""
