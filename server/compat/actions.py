"""`Actions.command`, whose work has moved to `Presses`."""

from __future__ import annotations

from server.rooms.actions import Actions
from server.rooms.broadcast import Delivery


def command(actions: Actions, connection: str, text: str, press: int | None = None) -> list[Delivery]:
    """Carry out a command in the connection's room now. Raises `CommandRefused`."""
    with actions._table.lock:
        room = actions._ticker.caught_up(connection)
        actions._saver.space.check_command(room, text)
        point = room.undo_point(f"“{text}”", press)
        accepted = room.give([text], actions._longer_slice())
        room.undo.push(point)
        actions._saver.save_commands(room, accepted)
        if room.is_held:
            room.play()
        return actions._ticker.flush(room)
