"""A page that reconnects: its old connection's late requests, and its version."""

from contextlib import closing

import pytest

from server.hosts.web.reconnecting import REPLACED
from tests.support.halls import RIGHT, WRONG, Lecture


@pytest.fixture
def lecture(tmp_path):
    with closing((given := Lecture(tmp_path)).store):
        yield given


def replacing(socket, namespace):
    return f"replaces={socket.socketio.server.manager.sid_from_eio_sid(socket.eio_sid, namespace)}"


def test_a_vote_that_was_held_back_does_not_overtake_a_newer_one(lecture):
    lecture.go_to_question()
    old = lecture.phone()
    new = lecture.phone(query=replacing(old.socket, "/hall"))
    assert new.vote(RIGHT)["ok"]
    assert old.vote(WRONG)["error"]["says"] == REPLACED
    assert lecture.console.last()["vote"]["counts"] == [1, 0]


def test_a_command_that_was_held_back_is_refused(lecture):
    def connect(query):
        socketio = lecture.app.extensions["socketio"]
        return socketio.test_client(lecture.app, "/", query, flask_test_client=lecture.browser)

    old, other_tab = connect(""), connect("replaces=unknown")
    tabs = [old, other_tab, connect(replacing(old, "/"))]
    answers = [tab.emit("press", {"commands": ["write x 1"]}, callback=True) for tab in tabs]
    assert [answer["ok"] for answer in answers] == [False, True, True]


def test_only_a_page_of_another_version_is_outdated(lecture):
    version = lecture.app.extensions["static_files"].version()
    assert lecture.phone(query="version=v-0").last("outdated") == {"version": version}
    for query in ("", f"version={version}"):
        assert "outdated" not in dict(lecture.phone(query=query).heard)
