"""The server's JSON has the types from which the page's are generated."""

import json
from fnmatch import fnmatchcase

import pytest

from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.schema import ANSWERS
from server.hosts.web.stores.store import Store
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.rooms.catalogue import ours
from tests.support.rooms import FakeClock
from tests.support.wire_types import misfits

pytestmark = pytest.mark.slow

ORDER = json.dumps({"title": "Mine", "order": [{"slide": "Hello"}]})
TYPED_IN_PYTHON = {
    "recordings/*",
    "track.json*",
    "cure.json*",
    "why.json*",
    "winners.json*",
    "moved.json*",
    "mode.json*",
}
"""mypy holds these to their types."""
NOT_SERVED_HERE = {"real/*", "teach/new/print*", "practice/*/print*"}


def test_every_answer_has_its_declared_type():
    app = create_app(open_rooms(Store(None), ours(), FakeClock()), ours())
    browser, seen = app.test_client(), set()
    browser.set_cookie("room", app.extensions["sockets"].visitors.new_token())
    app.extensions["socketio"].test_client(app, flask_test_client=browser)

    def ask(path, body=None):
        method = "GET" if body is None else "POST"
        answer = browser.open(f"/{path}", method=method, data=body, content_type="application/json").json
        seen.add(pattern := next(each for each in ANSWERS if fnmatchcase(path, each)))
        assert "error" not in answer, (path, answer)
        assert misfits(answer, ANSWERS[pattern], path, allows_more=True) == []
        return answer

    for name in ("scenarios", "systems", "language", "search", "quizzes", "history"):
        ask(f"{name}.json")
    steps = ((lesson, step) for lesson in ours().library.of_kind("lesson").values() for step in lesson.steps)
    lesson, step = next(each for each in steps if any(isinstance(block, Drag) for block in each[1].blocks))
    ask(f"drags/{lesson.id}/en/{step.id}.json")
    ask("interview/sheet/pictures.json")
    ask("practice/ok-wait/steps.json?n=2")
    ask("embed/slides.json?vote")
    ask("compare/tables/textbook.json")
    ask("compare/traffic.json")
    ask("experiments/timeout/results.json?runs=1")
    ask("experiments/timeout/given.json")
    ask("scenario?page=play", "title: Mine\nscript: [write x 1]")
    ask("logs/read.json", '["S1: 1 2\\nS2: 1\\nS3: 1", ""]')
    ask("logs/read.json", '["Logs:\\nS1: 1 2\\nS2: 1\\nS3: 1", "", {}]')
    ask("teach/order.json", ORDER)
    ask("teach/preview.json", ORDER)
    ask("teach/demo.json", json.dumps({"link": "v=1&do=0:write+x+1;2000:kill+A&end=12000", "offers_at": 1}))
    ask("teach/slides.json", json.dumps({"order": ORDER}))
    code = ask("halls", json.dumps({"order": ORDER}))["code"]
    ask(f"hall/{code}/outline.json")
    kept = ask(
        "progress", json.dumps({"version": 1, "steps": {}, "quizzes": {}, "drills": {}, "challenges": {}})
    )
    ask("progress/fetch", json.dumps({"code": kept["code"]}))
    answer = ask("configuration/read.json", "synchronous_commit = on\nwork_mem = 4MB")
    while answer.get("next"):
        answer = ask(answer["next"])
    assert ANSWERS.keys() - seen == TYPED_IN_PYTHON | NOT_SERVED_HERE
