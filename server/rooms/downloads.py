"""Makes the files that a visitor can download of the run in their room."""

from __future__ import annotations

from collections.abc import Callable, Iterator

from server import paths
from server.rooms.registry import Rooms
from server.rooms.room import Room, StillLoading
from server.sharing import exchange, recording
from server.sharing.pieces import gathered, json_pieces
from server.work import Work

REPLAY = "replay.html"


def make_file(rooms: Rooms, room: Room, name: str, render: Callable[..., str]) -> Work[tuple[str, list[str]]]:
    """Return a file's media type and its text in pieces, pausing regularly. Raises `CommandRefused`.

    `render` takes the name of a template and its values."""
    yield from rooms.own(room)
    if name == REPLAY:
        mimetype, pieces = "text/html", (yield from _replay(rooms, room, render))
    else:
        mimetype, pieces = exchange.export(room.run, name)
    return mimetype, (yield from gathered(pieces))


def _replay(rooms: Rooms, room: Room, render: Callable[..., str]) -> Work[Iterator[str]]:
    """Make the HTML file that plays a room's run without a server."""
    history = yield from rooms.history(room.key)
    if history is None:
        raise StillLoading
    about = exchange.about(room.run)
    yield
    document = {**history, **about, "now_us": room.run.now_us, "start": room.run.start}
    first = history["steps"][0] if history["steps"] else None
    begins_us = first["at_us"] if first is not None and first["sequence"] > 0 else None
    page = render("replay.html", place=recording.PLACE, begins_us=begins_us, **about)
    yield
    return recording.assemble(page, paths.folder("static"), json_pieces(document))
