"""The least that a lecture's server could do: `python bare_hall.py` listens on a free port.

It's bare Flask-SocketIO on eventlet, like ours. `act` is sent on to every connection as a `document`, and
`answer` is acknowledged. Nothing is checked, counted or stored.
"""

from __future__ import annotations

from server.hosts.web.serve import silence_eventlet


def serve() -> None:
    """Print the address and serve until killed."""
    silence_eventlet()
    import eventlet

    eventlet.monkey_patch()
    import eventlet.wsgi
    import flask
    from flask_socketio import SocketIO

    from server.hosts.web.process import listening

    app = flask.Flask(__name__)
    app.add_url_rule("/healthz", "healthz", lambda: "ok")
    sockets = SocketIO(app, async_mode="eventlet", async_handlers=False, manage_session=False)
    sockets.on_event("act", lambda document: sockets.emit("document", document, namespace="/hall"), "/hall")
    sockets.on_event("answer", lambda _: {"ok": True}, "/hall")
    listener = eventlet.listen(("127.0.0.1", 0), backlog=listening.BACKLOG)
    listener.setsockopt(eventlet.wsgi.socket.IPPROTO_TCP, eventlet.wsgi.socket.TCP_NODELAY, 1)
    print(f"The bare hall is at {listening.address(listener)}", flush=True)
    eventlet.wsgi.server(listener, app, log_output=False, max_size=listening.raise_file_limit())


if __name__ == "__main__":
    serve()
