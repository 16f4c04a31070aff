"""The real server with two more addresses, `/pause-all` and `/stop-clock`.

A room keeps running for minutes after its last tab has closed, and would slow down the tests that follow.
From `/stop-clock` until the next `/pause-all`, runs move only by steps, however slow the machine is.
This server also lets a clicker hurry, and doesn't keep looking for edited scripts. With `FIXED_LESSONS` in its
environment, it doesn't look for edited lessons either."""

from __future__ import annotations

import os
import sys
import warnings
from dataclasses import replace
from functools import cache
from math import inf

if __name__ == "__main__":
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    import eventlet

    eventlet.monkey_patch()
    import flask

    from server.__main__ import main
    from server.hosts.web import app as web
    from server.hosts.web import sockets
    from server.hosts.web.static_files import StaticFiles
    from server.teaching.rooms import advancing
    from server.teaching.rooms.limits import HallLimits

    set_target, step = advancing.set_target, advancing.step

    def stop_clock() -> str:
        advancing.set_target = lambda room, wall: setattr(room, "wall", wall)
        advancing.step = lambda room, time_slice: step(room, replace(time_slice, seconds=inf))
        return ""

    def pause_all() -> str:
        advancing.set_target, advancing.step = set_target, step
        rooms = flask.current_app.extensions["sockets"].rooms
        with rooms.table.lock:
            for room in rooms.table.by_key.values():
                room.playback.pause(room.run)
        return ""

    def start_with_address(app: flask.Flask) -> None:
        app.add_url_rule("/pause-all", view_func=pause_all)
        app.add_url_rule("/stop-clock", view_func=stop_clock)
        app.extensions["halls"].limits = HallLimits(double_press_seconds=0)
        start_playing(app)

    start_playing, web.start_playing = web.start_playing, start_with_address
    if "FIXED_LESSONS" in os.environ:
        sockets.watch = lambda library: None
    StaticFiles.version = cache(StaticFiles.version)
    sys.exit(main())
