"""Counts the calls into `server/` that some everyday workloads take. Run as a module, it prints them as JSON.

It needs its own process, because the first workload must find every cache empty. None reads a clock.
"""

import cProfile
import json
import os
import subprocess
import sys
from contextlib import contextmanager

from server import Cluster
from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.store import Store
from server.runs.run.start import Start
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.limits import RoomLimits
from tests.support.classroom import Classroom
from tests.support.rooms import FakeTimer
from tests.support.serving import ROOT

COUNTS = {}


def counted_in(checkout):
    """Return the counts of a checkout's own code and workloads."""
    command, env = [sys.executable, "-m", __name__], {**os.environ, "PYTHONHASHSEED": "0"}
    return json.loads(subprocess.check_output(command, cwd=checkout, env=env))


@contextmanager
def counting(name):
    """Count calls of named functions. Comprehensions are left out, because newer Pythons inline them."""
    with cProfile.Profile() as profile:
        yield
    COUNTS[name] = sum(
        each.callcount
        for each in profile.getstats()
        if getattr(each.code, "co_filename", "").startswith(str(ROOT / "server"))
        and not each.code.co_name.startswith("<")
    )


class School(Classroom):
    def __init__(self, learners):
        super().__init__(RoomLimits(requests_burst=1e6))
        self.timer = FakeTimer()
        self._start()
        self.learners = [f"learner-{number}" for number in range(learners)]
        for name in self.learners:
            self.rooms.open(name, name)
        for name in ("ann", "bob", "cat"):
            self.do(name, "playback", action="pause")

    def do(self, name, event, **fields):
        answer = self.send(name, event, **fields)
        assert answer["ok"], answer
        return answer


def open_first_page():
    client = create_app(open_rooms(Store(None), ours()), ours()).test_client()
    with counting("the first /play of a new server"):
        assert client.get("/play").status_code == 200
    with counting("then its first /teach"):
        assert client.get("/teach").status_code == 200


def use_playground():
    school = School(1)
    (name,) = school.learners
    school.do(name, "press", commands=["load writes 1/s on y by 2"])
    school.tick(0.25, times=240)
    with counting("a second of a room"):
        school.tick(0.05, times=20)
    with counting("a press"):
        school.do(name, "press", commands=["write x 2"])
    school.tick(0.25, times=20)
    school.do(name, "press", commands=["kill leader"])
    school.tick(0.25, times=20)
    with counting("Undo"):
        school.do(name, "undo")
        school.tick(0.05, times=5)
    assert school.run(name).evaluate("node(A).up")


def ask_why():
    cluster = Cluster()
    for line in ("write x 1", "wait 20s", "cut A followers", "write x 2", "wait 1s", "kill A", "wait 20s"):
        cluster.do(line)
    with counting("Why?"):
        assert cluster.why("lost == 1")


def take_lesson(learners, name):
    school = School(learners)
    ours().library.find("lag")
    with counting(name):
        for each in school.learners:
            school.do(each, "lesson", action="open", lesson="lag", step="bet", still=True)
        for each in school.learners:
            school.do(each, "lesson", action="answer", question="bet", answer="level")
            school.do(each, "lesson", action="run", run="minute")
            school.do(each, "playback", action="follow")
        while any(school.run(each).session.act for each in school.learners):
            school.tick(0.25)
    assert all(school.run(each).lesson["questions"]["bet"]["result"] for each in school.learners)


def open_shared_step():
    school, request = School(3), {"action": "open", "lesson": "sharding", "step": "even", "still": True}
    *others, last = school.learners
    for each in others:
        school.do(each, "lesson", **request)
    with counting("opening a step that others have opened"):
        school.do(last, "lesson", **request)


def open_late_sentence():
    start = Start(lesson="write-heavy", step="answer", place="item:faster")
    ours().library.find(start.lesson)
    with counting("a sentence that continues three others"):
        ours().start_run(start)


def play_run(seconds, name):
    cluster = Cluster()
    cluster.do("load writes 5/s")
    with counting(name):
        cluster.do(f"wait {seconds}s")


if __name__ == "__main__":
    open_first_page()
    use_playground()
    ask_why()
    take_lesson(1, "a lesson's step")
    take_lesson(20, "that step for twenty learners")
    open_shared_step()
    open_late_sentence()
    play_run(6, "a run")
    play_run(60, "a run of ten times the length")
    print(json.dumps(COUNTS, indent=2))
