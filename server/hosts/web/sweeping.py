"""Deletes what has expired, every hour. Rooms and halls are swept by their own tables."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import partial
from typing import TYPE_CHECKING

import flask

from server.hosts.web.stores.mirror_store import MirrorStore
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.transfer import DAY_SECONDS, KEPT_DAYS

if TYPE_CHECKING:
    from server.hosts.web.stores.store import Store

FIRST_SWEEP_SECONDS = 30.0
SWEEP_SECONDS = 3600.0


def sweep(app: flask.Flask) -> None:
    """Run each deletion, whether or not the others work."""
    from server.hosts.web.stores.homework_store import HomeworkStore  # The start needn't wait for it.

    rooms = app.extensions["sockets"].rooms
    store: Store = rooms.store
    deletions: list[Callable[[float], object]] = [
        HomeworkStore(store.database).forget_expired,
        lambda _: store.database.scrub("student"),
        MirrorStore(store.database).forget_expired,
        lambda wall: store.forget_progress(wall - KEPT_DAYS * DAY_SECONDS),
    ]
    for delete in deletions:
        with suppress(Interrupted):
            rooms.leases.attempt(partial(delete, rooms.wall()))


def keep_sweeping(app: flask.Flask, sleep: Callable[[float], object]) -> None:
    """Sweep soon after the start, and then every hour."""
    sleep(FIRST_SWEEP_SECONDS)
    while True:
        sweep(app)
        sleep(SWEEP_SECONDS)
