"""The least that a homework's server could do: `python bare_homework.py DIR` starts it.

It's bare Flask on eventlet, with one SQLite table in DIR. It keeps each first answer, and its results are two
queries. Nothing is checked or judged.
"""

from __future__ import annotations

import sqlite3
import sys
from typing import Any

from server.hosts.web.serve import silence_eventlet


def serve(folder: str) -> None:
    """Print the address and serve until killed."""
    silence_eventlet()
    import eventlet

    eventlet.monkey_patch()
    import eventlet.wsgi
    import flask

    from server.hosts.web.process import listening

    sql = sqlite3.connect(f"{folder}/bare.sqlite", isolation_level=None, check_same_thread=False).execute
    sql("PRAGMA journal_mode = WAL")
    sql("PRAGMA synchronous = NORMAL")
    sql("CREATE TABLE answer (key, item, question, answer, PRIMARY KEY (key, item, question))")
    app = flask.Flask(__name__)
    app.add_url_rule("/healthz", "healthz", lambda: "ok")

    @app.post("/homework/report.json")
    def report() -> dict[str, Any]:
        sent = flask.request.get_json(force=True)
        for each in sent["answers"].items():
            sql("INSERT OR IGNORE INTO answer VALUES (?, ?, ?, ?)", [sent["key"], sent["item"], *each])
        return {"ok": True}

    @app.post("/homework/results.json")
    def results() -> dict[str, Any]:
        options = sql("SELECT item, question, answer, count(*) FROM answer GROUP BY 1, 2, 3").fetchall()
        students = sql("SELECT key, item, count(*) FROM answer GROUP BY 1, 2").fetchall()
        return {"ok": True, "options": options, "students": students}

    listener = eventlet.listen(("127.0.0.1", 0), backlog=listening.BACKLOG)
    listener.setsockopt(eventlet.wsgi.socket.IPPROTO_TCP, eventlet.wsgi.socket.TCP_NODELAY, 1)
    print(f"The bare homework is at {listening.address(listener)}", flush=True)
    eventlet.wsgi.server(listener, app, log_output=False)


if __name__ == "__main__":
    serve(sys.argv[1])
