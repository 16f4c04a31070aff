"""The real server with one more address, `/pause-all`.

A room keeps running for minutes after its last tab has closed, and would slow down the tests that follow."""

from __future__ import annotations

import sys
import warnings

if __name__ == "__main__":
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    import eventlet

    eventlet.monkey_patch()
    import flask

    from server.__main__ import main
    from server.web import app as web

    def pause_all() -> str:
        rooms = flask.current_app.extensions["sockets"].rooms
        with rooms._lock:
            for room in rooms._rooms.values():
                room.pause()
        return ""

    def start_with_address(app: flask.Flask) -> None:
        app.add_url_rule("/pause-all", view_func=pause_all)
        start_playing(app)

    start_playing, web.start_playing = web.start_playing, start_with_address
    sys.exit(main())
