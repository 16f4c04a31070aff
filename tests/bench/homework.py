"""Part `homework`: a large class hands in its answers, and the teacher opens the results.

Students report eight at a time, with one request for each item. Every tenth request is repeated, and followed
by answers that mustn't count. Commits wait for the disk. The peer is `bare_homework.py`.
"""

from __future__ import annotations

import json
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from itertools import islice
from random import Random
from statistics import median
from tempfile import TemporaryDirectory
from time import perf_counter, time
from typing import TYPE_CHECKING, Any

from server.hosts.real_servers.problems import NotInstalled
from server.hosts.web.visitors import COOKIE, TOKEN_HEADER
from server.teaching.lectures.hall import LETTERS
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import ours

from .browser import in_chromium, served, served_peer
from .measure import ROUNDS, seconds_of, take_turns
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser

STUDENTS = 1_000
ITEMS = 30
AT_ONCE = 8
TRIES_AGAIN = 10
"""A report covers one lesson. Every tenth is sent twice, and then followed by other answers."""


def homework() -> list[Row]:
    """Measure a real server, with its store on disk, beside a bare one that only keeps the answers."""
    with TemporaryDirectory() as data, served_peer("bare_homework.py", data) as bare:
        with served("server", "serve", "--port", "0", "--data", data) as address:
            measured = MeasuredHomework(address)
            seconds, bare_seconds = measured.hand_in(address, bare)
            rows = [
                Row(
                    f"homework: {STUDENTS:,} students hand in {ITEMS} items each",
                    f"{seconds:.1f} s, {measured.verdict()}",
                    f"{bare_seconds:.1f} s, bare insert",
                    seconds / bare_seconds,
                ),
                measured.results_row("homework: … their results", bare),
                *in_chromium("homework", measured.page_rows),
            ]
        return [*rows, _on_postgresql(bare)]


def _on_postgresql(bare: str) -> Row:
    what = "homework: … their results, on PostgreSQL"
    try:
        from .postgres import Postgresql  # Only this row needs psycopg.

        with (
            Postgresql(is_durable=True) as database,
            served("server", "serve", "--port", "0", "--database", database.new_database()) as address,
        ):
            measured = MeasuredHomework(address)
            measured.hand_in(address)
            return measured.results_row(what, bare)
    except (NotInstalled, ImportError) as problem:
        return Row(what, f"not measured: {problem}")


class Caller:
    """One connection to a server."""

    def __init__(self, address: str) -> None:
        self.connection = HTTPConnection(address.removeprefix("http://"), timeout=120)
        self.close = self.connection.close
        self.token = ""

    def arrive(self) -> Caller:
        """Get a cookie, as a new visitor does."""
        self.connection.request("GET", "/homework")
        with self.connection.getresponse() as page:
            self.token = SimpleCookie(page.headers["Set-Cookie"])[COOKIE].value
            page.read()
        return self

    def ask(self, action: str, **fields: Any) -> Any:
        """Return the answer to a request. Raises `RuntimeError` if it's refused."""
        body, headers = json.dumps(fields).encode(), {TOKEN_HEADER: self.token}
        self.connection.request("POST", f"/homework/{action}.json", body, headers)
        answer = json.load(self.connection.getresponse())
        if not answer["ok"]:
            raise RuntimeError(answer["error"]["says"])
        return answer


def _lessons() -> dict[str, Lesson]:
    """Return a term's items: every lesson, and then interview questions."""
    library = ours().library
    everything = (each for kind in ("lesson", "interview") for each in library.of_kind(kind).values())
    return {f"{FOLDERS[each.kind]}/{each.id}": each for each in islice(everything, ITEMS)}


class MeasuredHomework:
    """A homework whose students have joined, with the reports that each will send."""

    def __init__(self, address: str, students: int = STUDENTS) -> None:
        self.address, lessons = address, _lessons()
        items, steps = list(lessons), {item: list(each.plan) for item, each in lessons.items()}
        with closing(Caller(address).arrive()) as teacher:
            made = teacher.ask(
                "create", items=items, asks_names=True, due=dict.fromkeys(items, time() + 3600)
            )
        self.own = {"code": made["homework"]["code"], "secret": made["secret"]}
        self.expected = Counter[tuple[str, str, str]]()
        self.students: list[tuple[str, list[dict[str, Any]]]] = []
        random = Random(1)
        for number in range(students):
            own = {"code": self.own["code"], "key": "".join(random.choices(LETTERS, k=12))}
            reports: list[dict[str, Any]] = []
            with closing(Caller(address).arrive()) as student:
                student.ask("join", name=f"Student {number}", **own)
            for place, item in enumerate(items):
                first, second = (
                    dict[str, Any](own, item=item, done=steps[item], answers={}) for _ in range(2)
                )
                questions = [each for step in lessons[item].required_steps() for each in step.questions]
                for question in (each for each in questions if each.choice == "one"):
                    options = random.sample(question.options, 2)
                    self.expected[item, question.ask, options[0].text] += 1
                    first["answers"][question.id], second["answers"][question.id] = (
                        each.id for each in options
                    )
                reports += [first] if (number + place) % TRIES_AGAIN else [first, first, second]
            self.students.append((student.token, reports))

    def hand_in(self, *addresses: str) -> list[float]:
        """Send every report to each server, a fifth of the class at a time. Return the seconds of each."""

        def send(address: str, token: str, reports: list[dict[str, Any]]) -> None:
            with closing(Caller(address)) as student:
                student.token = token
                for report in reports:
                    student.ask("report", **report)

        seconds = dict.fromkeys(addresses, 0.0)
        with ThreadPoolExecutor(AT_ONCE) as pool:
            for turn in range(ROUNDS):
                for address in addresses:
                    began_at = perf_counter()
                    for each in [pool.submit(send, address, *each) for each in self.students[turn::ROUNDS]]:
                        each.result()
                    seconds[address] += perf_counter() - began_at
        return list(seconds.values())

    def _results(self, address: str) -> Any:
        with closing(Caller(address)) as teacher:
            return teacher.ask("results", **self.own)

    def is_exact(self) -> bool:
        """Return whether the results have every first answer once, and no other."""
        counts = Counter[tuple[str, str, str]]()
        for question in self._results(self.address)["results"]["questions"]:
            for option in question["options"]:
                counts[question["item"], question["ask"], option["text"]] += option["count"]
        return counts == self.expected

    def verdict(self) -> str:
        """Return that in words."""
        return "each counted once" if self.is_exact() else "MISCOUNTED"

    def results_row(self, what: str, bare: str) -> Row:
        """Measure how long the server takes to send the results."""
        seconds, bare_seconds = take_turns(
            lambda: seconds_of(lambda: self._results(self.address)),
            lambda: seconds_of(lambda: self._results(bare)),
        )
        measured, peer = f"{seconds:.2f} s, {self.verdict()}", f"{bare_seconds:.2f} s, bare queries"
        return Row(what, measured, peer, seconds / bare_seconds)

    def page_rows(self, browser: Browser) -> list[Row]:
        """Time a visit without a cache until the first rows are painted, and the rest."""

        def visit() -> list[float]:
            with closing(browser.new_context()) as context:
                page, seconds = context.new_page(), []
                page.goto(
                    f"{self.address}/teach/homework/results#{'-'.join(self.own.values())}",
                    wait_until="commit",
                )
                for part in ("#students table", "#results:not([hidden])"):
                    page.wait_for_function("(part) => document.querySelector(part)", arg=part)
                    seconds.append(float(page.evaluate(PAINTED)))
                return seconds

        first, whole = map(median, zip(*(visit() for _ in range(ROUNDS)), strict=True))
        what, peer = "homework: … the first rows, in a new browser", f"{whole:.2f} s, the whole page"
        return [Row(what, f"{first:.2f} s", peer, first / whole)]


PAINTED = (
    "new Promise((done) => requestAnimationFrame(() => setTimeout(() => done(performance.now() / 1000))))"
)
