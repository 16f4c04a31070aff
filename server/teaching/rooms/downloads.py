"""Makes the files that a visitor can download of the run in their room."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from server.runs.sharing import exchange, replay
from server.runs.sharing.pieces import gathered
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.room import Room, StillLoading
from server.work import Work

REPLAY = "replay.html"


def make_file(rooms: Rooms, room: Room, name: str, render: Callable[..., str]) -> Work[tuple[str, list[str]]]:
    """Return a file's media type and its text in pieces, pausing regularly. Raises `CommandRefused`.

    `render` takes the name of a template and its values."""
    yield from rooms.actions.own(room)
    if name == REPLAY:
        mimetype, pieces = "text/html", (yield from _replay(rooms, room, render))
    else:
        mimetype, pieces = exchange.export(room.simulated, name)
    return mimetype, (yield from gathered(pieces))


def _replay(rooms: Rooms, room: Room, render: Callable[..., str]) -> Work[Iterator[str]]:
    """Make the HTML file that plays a room's run without a server."""
    history = yield from rooms.past.history(room.key, has_every_event=True)
    if history is None:
        raise StillLoading
    return (yield from replay.write_page(room.simulated, history, render))
