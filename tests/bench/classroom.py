"""Part `class`: a hundred learners do a lesson with heavy traffic together, on one real server.

They start within 3 s, pause up to 2 s before each press, and answer at random. In a task, they give the
solution's commands, so each has a run of their own there. The speed is the median learner's, in the
experiment that's slowed most. JSON is counted before compression. Each browser also updates the server's
copy of a term's progress, and those answers count too. The peer is one learner on a second server, for whom
nothing is prepared ahead. That learner goes first, on an idle machine.
"""

from __future__ import annotations

import json
import random
import re
import selectors
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from http.cookies import SimpleCookie
from statistics import median
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any
from urllib.request import Request, urlopen

from server.hosts.web.visitors import COOKIE
from server.observers.language import Wait
from server.simulator.cluster.commands import Command
from server.simulator.cluster.settings import SECOND
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import ours

from .browser import served
from .measure import percentile
from .report import Row
from .websockets import Client

LESSONS = ("whole-pattern", "scaling-reads", "sharding")
LEARNERS = 100
ARRIVE_SECONDS = 3.0
PAUSE_SECONDS = 2.0
"""The longest pause before a learner's next action."""
PATIENCE_SECONDS = 600.0
ANSWER_MILLISECONDS = 250.0
LONE_ANSWER_MILLISECONDS = 300.0
MIRROR_SECONDS = 2.0
"""A browser sends its changes at most this often."""
PROGRESS_ROWS = 300
ROW = json.dumps(
    {"done": True, "tries": 0, "hints": 0, "prediction": None, "seen": 1, "at": 1_800_000_000_000}
)
_REQUESTS = ThreadPoolExecutor(20)

Condition = Callable[[], object]


def whole_class() -> list[Row]:
    """Measure each of the lessons."""
    return [row for name in LESSONS for row in _measure(ours().library.find(name))]


def _measure(lesson: Lesson) -> list[Row]:
    """Measure one learner, and then the class on another server."""
    with (
        TemporaryDirectory() as data,
        served("server", "serve", "--port", "0", "--data", f"{data}/class") as crowded,
        served("server", "serve", "--port", "0", "--data", f"{data}/alone") as empty,
        selectors.DefaultSelector() as selector,
    ):
        alone = Learner(empty, lesson, selector, 0)
        alone.pause_seconds = 0.0
        _learn([alone], selector)
        learners = [Learner(crowded, lesson, selector, seed) for seed in range(LEARNERS)]
        _learn(learners, selector)
        megabytes, own_megabytes = resident_megabytes(crowded), resident_megabytes(empty)
    answer, own_answer = (
        percentile([each for learner in some for each in learner.answers_ms], 99)
        for some in (learners, [alone])
    )
    # The experiment that suffers most counts, with its median over the learners.
    speed, name = min(
        (seconds / median(each.played_seconds[name] for each in learners), name)
        for name, seconds in alone.played_seconds.items()
    )
    seconds, longest = alone.played_seconds[name], max(alone.answers_ms)
    sent, class_sent = alone.json_bytes / 1e6, max(each.json_bytes for each in learners) / 1e6
    return [
        Row(
            f"class: {LEARNERS} learners in {lesson.id}, answers p99",
            f"{answer:.0f} ms",
            f"{own_answer:.0f} ms, one alone",
            answer / own_answer,
            f"< {ANSWER_MILLISECONDS:g} ms",
            answer < ANSWER_MILLISECONDS,
        ),
        Row(
            "class: … speed of the slowest experiment",
            f"{seconds / speed:.2f} s",
            f"{seconds:.2f} s, one alone",
            1 / speed,
        ),
        Row(
            "class: … memory at the end",
            f"{megabytes:.0f} MB",
            f"{own_megabytes:.0f} MB, one alone",
            megabytes / own_megabytes,
        ),
        Row(
            "class: one alone, longest wait",
            f"{longest:.0f} ms",
            f"{median(alone.answers_ms):.0f} ms, their median",
            longest / median(alone.answers_ms),
            f"< {LONE_ANSWER_MILLISECONDS:g} ms",
            longest < LONE_ANSWER_MILLISECONDS,
        ),
        Row(
            "class: … JSON for the whole lesson",
            f"{sent:.2f} MB",
            f"{class_sent:.2f} MB, most in the class",
            sent / class_sent,
        ),
    ]


def _learn(learners: list[Learner], selector: selectors.BaseSelector) -> None:
    """Let everybody do the lesson. Raises `TimeoutError`."""
    waiting: dict[Iterator[Condition], Condition] = {learner.learn(): lambda: True for learner in learners}
    until = perf_counter() + PATIENCE_SECONDS
    while waiting:
        if perf_counter() > until:
            raise TimeoutError(f"{len(waiting)} learners haven't finished.")
        for key, _ in selector.select(0.005):
            key.data()
        for course in [course for course, is_over in waiting.items() if is_over()]:
            if (is_over := next(course, None)) is None:
                del waiting[course]
            else:
                waiting[course] = is_over
    for learner in learners:
        selector.unregister(learner.socket)
        learner.socket.close()
        learner.answers_ms += [each.result() for each in learner.copies]


def _after(seconds: float) -> Condition:
    until = perf_counter() + seconds
    return lambda: perf_counter() >= until


def resident_megabytes(address: str) -> float:
    """Return a server's resident memory. Only Linux tells."""
    with urlopen(f"{address}/metrics") as metrics:
        found = re.search(r"^process_resident_memory_bytes (\S+)", metrics.read().decode(), re.MULTILINE)
    return float(found[1]) / 1e6 if found else float("nan")


class Learner(Client):
    """Sends what the lesson's page does. A plain lesson has no timeline, so that page fetches no history."""

    namespace = ""
    asks_for = "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n"

    def __init__(self, address: str, lesson: Lesson, selector: selectors.BaseSelector, seed: int) -> None:
        with urlopen(f"{address}/lessons/{lesson.id}") as page:
            token = SimpleCookie(page.headers["Set-Cookie"])[COOKIE].value
        super().__init__(address.partition("://")[2], {"room": token, "page": "lesson"})
        selector.register(self.socket, selectors.EVENT_READ, self.read)
        self.pause_seconds = PAUSE_SECONDS
        self.json_bytes = 0
        self.answers_ms: list[float] = []
        self.played_seconds: dict[str, float] = {}
        """From the press to the result, by experiment."""
        self._lesson, self._random = lesson, random.Random(seed)
        self._asked_at = self._ended_at = self._copied_at = 0.0
        self._mirror = f"{address}/mirror", {"Cookie": f"{COOKIE}={token}"}
        self.copies: list[Future[float]] = []
        self._copy(0, PROGRESS_ROWS)

    def _copy(self, count: int, rows: int) -> float:
        """Send rows of progress to the server's copy, and return how long that took in milliseconds."""
        changes = {f"progress/steps/lesson/step-{count + each}@1": ROW for each in range(rows)}
        body = json.dumps({"revision": {"writer": "bench", "count": count}, "changes": changes}).encode()
        began = perf_counter()
        with urlopen(Request(self._mirror[0], body, self._mirror[1])) as answer:
            if json.load(answer).get("versions") != [["bench", count]]:
                raise RuntimeError("The server didn't store a learner's progress.")
        return (perf_counter() - began) * 1000

    def learn(self) -> Iterator[Condition]:
        """Do the lesson, yielding each condition to wait for."""
        yield lambda: self.is_connected
        for step in self._lesson.steps:
            is_first = step is self._lesson.steps[0]
            request = (
                {"action": "open", "lesson": self._lesson.id, "step": step.id}
                if is_first
                else {"action": "next"}
            )
            is_still = self._lesson.plan[step.id].is_paused
            yield from self._press(
                ARRIVE_SECONDS if is_first else self.pause_seconds, **request, still=is_still
            )
            if step.task is not None:
                yield from self._solve(step.task)
            for question in step.questions:
                answer = self._random.choice(question.options).id
                yield from self._press(
                    self.pause_seconds, action="answer", question=question.id, answer=answer
                )
            for run in step.experiments:
                yield from self._play(run.id, action="run", run=run.id)
            for item in self._random.sample(step.sentences, len(step.sentences)):
                yield from self._play(item.id, action="sentence", item=item.id)

    def _solve(self, task: Task) -> Iterator[Condition]:
        for line in task.solution:
            if isinstance(line.action, Command):
                yield from self._press(self.pause_seconds, event="press", commands=[line.text])
            elif isinstance(line.action, Wait):
                yield _after(line.action.time_us / SECOND)

    def _press(self, pause_seconds: float, event: str = "lesson", **request: Any) -> Iterator[Condition]:
        yield _after(self._random.uniform(0, pause_seconds))
        self._asked_at, oks = perf_counter(), self.oks
        self.emit(event, request)
        yield lambda: self.oks > oks
        if self._asked_at - self._copied_at >= MIRROR_SECONDS and all(each.done() for each in self.copies):
            self._copied_at = self._asked_at
            self.copies.append(_REQUESTS.submit(self._copy, len(self.copies) + 1, 2))

    def _play(self, name: str, **request: Any) -> Iterator[Condition]:
        yield from self._press(self.pause_seconds, **request)
        yield lambda: self._ended_at > self._asked_at
        self.played_seconds[name] = self._ended_at - self._asked_at

    def _take(self, packet: bytes) -> None:
        super()._take(packet)
        self.json_bytes += len(packet)
        if packet.startswith(b"43"):
            if b'"ok":true' not in packet:
                raise RuntimeError(f"The server refused a learner's request: {packet.decode()}")
            self.answers_ms.append((perf_counter() - self._asked_at) * 1000)
        elif b'"playing":false' in packet[:100] and b'"playing":null' in packet:
            self._ended_at = perf_counter()  # The room has stopped, and the lesson plays nothing.
