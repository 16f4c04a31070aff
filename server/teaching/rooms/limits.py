"""The limits of rooms, lecture halls and homework, in one place."""

from __future__ import annotations

from dataclasses import dataclass, replace

from server.teaching.rooms.shares import SLOWED


@dataclass(frozen=True, slots=True)
class RoomLimits:
    """Limits for one room and for all rooms together. If one is reached, the visitor is told."""

    rooms_max: int = 500
    """Rooms in memory. At this limit, an unused room is unloaded to make space for a new one."""
    memory_bytes_max: int = 2_000_000_000
    """The memory of the whole process, which `serve --memory` sets. `budget.py` says what happens near it."""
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
    room_bytes_max: int = 4 * 2**20
    """The most that one room stores, with all its branches. A visitor has a room for each kind of page."""
    small_room_bytes: int = 64 * 2**10
    large_rooms_until_bytes: int = 1024 * 2**20
    """Once the store holds this much, old runs are deleted. Without any, no room grows beyond
    `small_room_bytes`."""
    new_rooms_until_bytes: int = 1792 * 2**20
    """Once it holds this much, there are no new rooms."""
    stored_bytes_max: int = 2048 * 2**20
    """Once it holds this much, no room grows. Each worker measures the store once a minute, so several
    workers can exceed these sizes by a minute's writes."""
    requests_per_second: float = 50.0
    requests_burst: float = 100.0
    """Requests that one connection can send at once, refilled at `requests_per_second`."""
    catch_up_seconds: float = 0.5
    """The most wall time that one tick catches up on. After a busy moment, a run continues without a jump."""
    slice_seconds: float = 0.005
    """How long a room works before sockets are served again. A restart, a snapshot, a move between shards
    and making a link each handle a whole store at once, so with many keys they take longer."""
    work_seconds_per_tick: float = 0.05
    """How long into a tick the rooms that need more than one slice get further ones."""
    spare_seconds_per_tick: float = 0.025
    """How long into a tick rooms without a tab get slices, once all others are done."""
    command_seconds: float = 0.04
    """The longest that a command or a manual step can keep others waiting."""
    steps_per_frame_max: int = 400
    """A frame with more steps than this is replaced by a keyframe."""
    steps_per_flush_max: int = 1_600
    """The same limit for all tabs' frames together, because they're sent without yielding to others."""
    keyframes_per_flush_max: int = 4
    """How many new tabs can get a keyframe in one flush. Of the tabs that can't keep up, only one can."""
    quiet_seconds: float = 0.1
    """How often tabs are sent the time while nothing else happens."""
    keyframe_seconds: float = 0.25
    """How often a tab that can't keep up is sent a keyframe."""
    progress_seconds: float = 1.0
    """How long a visitor waits for a stored room before they're told the progress, and told it again."""
    restored_at_once: int = 4
    """How many stored rooms are replayed in a tick, the shortest first. The others share one more place."""
    backlog_max: int = 20
    """Packets that can wait for a slow connection before it's skipped."""
    recent_max: int = 50
    """Narrated events in a keyframe."""
    idle_pause_seconds: float = 10.0
    """How long a room keeps running after its last tab is closed. It goes on when a tab is open again."""
    untouched_pause_seconds: float = 900.0
    """How long a room keeps running in open tabs that nobody uses."""
    idle_unload_seconds: float = 1_800.0
    """How long a room stays in memory after its last tab is closed."""
    forgotten_seconds: float = 24 * 3600.0
    """How long a room is stored after its last tab is closed."""
    played_forgotten_seconds: float = 30 * 24 * 3600.0
    """The same for a playground's run with commands. After `forgotten_seconds`, it may have to make space."""
    idle_us: int = 1_000_000
    """How long nothing must be narrated for the run to count as idle."""
    skipped_us_max: int = 60_000_000
    """The most idle time that's skipped at once."""
    step_us_max: int = 2_000_000
    """How far one step goes if nothing is narrated."""
    checkpoint_events: int = 25_000
    """Events from one checkpoint of a long run to the next."""
    dragged_events_max: int = 6_000
    """The most events that are played for one position of a dragged command."""
    history_steps: int = 10_000
    """Past events that a page gets, at least. It can get up to twice as many."""
    note_seconds: float = 5.0
    """How often a running room's position is stored."""
    shared_bytes_max: int = 256 * 2**20
    """The recorded scenes and experiments that rooms share. With 0, every room plays its own."""
    shared_events_max: int = 50_000
    """How far into a run they go. It's less than `events_kept`."""
    shared_steps_per_flush_max: int = 8_000
    """The limit on a frame's steps if they're shared, for all tabs together. Those are encoded already, so a
    late tick is cheaper with a long frame than with a keyframe."""
    shared_seconds_per_tick: float = 0.02
    """The time in a tick for recording them ahead of the rooms."""
    steady_seconds: float = 0.25
    """How often a room gets a turn while nothing happens in its run, which plays at its own speed."""
    paused_seconds: float = 1.0
    """The same for a paused room."""
    large_events: int = 5_000
    """A run with more events may have a large state, so only one tab gets a keyframe in each flush."""
    slowed_notice: str = SLOWED
    """The message for a visitor whose run can't keep its speed."""

    def within_memory(self, budget_bytes: int) -> RoomLimits:
        """Return these limits with another budget of memory. Shared runs get an eighth of it at most."""
        shared_bytes = min(self.shared_bytes_max, budget_bytes // 8)
        return replace(self, memory_bytes_max=budget_bytes, shared_bytes_max=shared_bytes)


@dataclass(frozen=True, slots=True)
class HallLimits:
    """Limits for one lecture and for all together. They count by phone and by hall, never by address."""

    halls_max: int = 500
    """Halls in memory. At this limit, an unused hall is unloaded to make space for a new one."""
    stored_max: int = 10_000
    """Halls in the store. Beyond this, the oldest are deleted, first those that no phone has answered in."""
    phones_max: int = 1_500
    """Phones connected to one hall. A phone that polls needs two of the server's connections."""
    connections_max: int = 3_000
    """Connections to all halls together, beyond which phones are refused. The rest is left for rooms."""
    phone_connections_max: int = 3
    """Connections of one phone. A further one replaces the oldest."""
    screens_max: int = 20
    """Walls and consoles of one hall."""
    answers_max: int = 3_000
    """Phones that can answer one round of a vote."""
    phone_per_second: float = 3.0
    phone_burst: float = 15.0
    """Answers that one phone can send at once, refilled at `phone_per_second`."""
    speaker_per_second: float = 50.0
    speaker_burst: float = 100.0
    """The same for one wall or console."""
    double_press_seconds: float = 0.5
    """How soon after *Next* has led to a question, a second one counts as a bouncing button."""
    news_seconds: float = 0.25
    """How often walls and consoles are sent the number of answers."""
    idle_unload_seconds: float = 1_800.0
    """How long a hall stays in memory, and its clock runs, after its last screen has left."""
    forgotten_seconds: float = 30 * 24 * 3600.0
    """How long a hall without answers is stored after it was last used."""
    counts_forgotten_seconds: float = 200 * 24 * 3600.0
    """The same for a hall with answers, by phone or by hand."""
    sessions_max: int = 20
    """How many classes' counts a hall holds. Starting over after any answer begins another session."""
    votes_max: int = 2_000
    """A hall with more votes takes no further edit, because it keeps those of the questions that changed."""


@dataclass(frozen=True, slots=True)
class HomeworkLimits:
    """Limits for one homework and for all together. Nothing is deleted to make space."""

    items_max: int = 100
    """Those that were taken out count too, because their answers are kept."""
    students_max: int = 2_000
    stored_max: int = 5_000
    """Homeworks in the store."""
    records_max: int = 100_000
    """Students of all homeworks together."""
    title_characters_max: int = 100
    name_characters_max: int = 60
    visitor_per_second: float = 0.1
    visitor_burst: float = 20.0
    """Homeworks that one visitor can set or join at once, refilled at `visitor_per_second`."""
    forgotten_seconds: float = 200 * 24 * 3600.0
    """How long a homework is stored after its last use, and a student's record after their last work."""
