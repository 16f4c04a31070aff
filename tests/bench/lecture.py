"""Part `lecture`: a full hall votes from one address, and hears of the speaker's presses.

The store is on disk, or in a PostgreSQL whose commits wait for the disk. The peer is `bare_hall.py`.
"""

from __future__ import annotations

import json
from collections.abc import Sequence
from contextlib import closing
from http.cookies import SimpleCookie
from statistics import median
from tempfile import TemporaryDirectory
from time import perf_counter
from typing import Any
from urllib.request import Request, urlopen

from server.hosts.real_servers.problems import NotInstalled
from server.hosts.web.process.listening import raise_file_limit
from server.hosts.web.routing import key_of
from server.hosts.web.visitors import COOKIE, TOKEN_HEADER

from .browser import served, served_peer
from .measure import percentile
from .report import Row
from .websockets import Client, Clients

PHONES = 1_000
ROUNDS = 3
ORDER = "order: [{lesson: lost-after-ok/bet}]"
TAPS_TWICE = 10
"""Every tenth phone sends its answer twice."""
REST_SECONDS = 0.6
"""The time between two presses: more than a double press."""
VOTE_SECONDS = 5.0


def lecture() -> list[Row]:
    """Measure a real server, with its store on disk, beside a bare one that sends the same documents."""
    raise_file_limit()
    with TemporaryDirectory() as data:
        hall = _measured(ROUNDS, "--data", data)
    heard, bare_heard = map(median, zip(*hall.presses, strict=True))
    ratio = bare_heard / heard
    return [
        _vote_row(f"lecture: {PHONES:,} phones vote at once", hall),
        Row(
            "lecture: … hear of a press, p99",
            f"{heard:.0f} ms",
            f"{bare_heard:.0f} ms, bare broadcast",
            1 / ratio,
        ),
        _on_postgresql(),
    ]


def _on_postgresql() -> Row:
    """Measure one vote with the store in a PostgreSQL whose commits wait for the disk."""
    what = "lecture: … vote, on PostgreSQL"
    try:
        from .postgres import Postgresql  # Only this row needs psycopg.

        with Postgresql(is_durable=True) as database:
            hall = _measured(1, "--database", database.new_database())
    except (NotInstalled, ImportError) as problem:
        return Row(what, f"not measured: {problem}")
    return _vote_row(what, hall)


def _vote_row(what: str, hall: MeasuredHall) -> Row:
    voted, bare_voted = map(median, zip(*hall.votes, strict=True))
    return Row(
        what,
        f"{voted:.2f} s, {'each counted once' if hall.is_exact else 'MISCOUNTED'}",
        f"{bare_voted:.2f} s, bare handler",
        voted / bare_voted,
        f"< {VOTE_SECONDS:g} s",
        voted < VOTE_SECONDS and hall.is_exact,
    )


def _measured(rounds: int, *store: str) -> MeasuredHall:
    with (
        served("server", "serve", "--port", "0", *store) as ours,
        served_peer("bare_hall.py") as bare,
        closing(Clients()) as clients,
    ):
        hall = MeasuredHall(clients, ours, bare)
        for _ in range(rounds):
            hall.ask_one_question()
    return hall


class MeasuredHall:
    """A hall with a wall, a console and its phones. Every step is repeated on the bare server."""

    def __init__(self, clients: Clients, ours: str, bare: str) -> None:
        with urlopen(f"{ours}/play") as page:
            token = SimpleCookie(page.headers["Set-Cookie"])[COOKIE].value
        start = Request(
            f"{ours}/halls?route={key_of(token)}",
            json.dumps({"order": ORDER}).encode(),
            {TOKEN_HEADER: token},
        )
        with urlopen(start) as answer:
            code = json.load(answer)["code"]
        speakers = [{"code": code, "role": role, "room": token} for role in ("wall", "console")]
        phones = [{"code": code, "role": "phone", "phone": f"{number:016}"} for number in range(PHONES)]
        self.clients = clients
        self.wall, self.console, *self.phones = screens = clients.connect(ours, speakers + phones)
        self.bare_wall, _, *self.bare_phones = clients.connect(bare, speakers + phones)
        clients.wait(screens, lambda screen: screen.heard_at)
        self.votes: list[tuple[float, float]] = []
        """The seconds until every answer was acknowledged, by our server and by the bare one."""
        self.presses: list[tuple[float, float]] = []
        """The 99th percentile of the milliseconds from each press to a phone's document, likewise."""
        self.is_exact = True

    def ask_one_question(self) -> None:
        """Start over, vote, show the split and start the run. Phones hear nothing of the run's moments."""
        self._act("restart")
        while self.wall.document["phase"] != "open":
            self._act("next")
        vote = self.phones[0].document["vote"]
        options = range(1, len(vote["options"]) + 1)
        chosen = [options[number % len(options)] for number in range(PHONES)]
        answers = [{"vote": vote["id"], "round": 1, "option": option} for option in chosen]
        self.votes.append((self._vote(self.phones, answers), self._vote(self.bare_phones, answers)))
        for action in ("skip", "next"):
            ours = self._press(self.wall, self._action(action), self.phones)
            document = self.phones[0].document
            self.presses.append((ours, self._press(self.bare_wall, document, self.bare_phones)))
            self.is_exact &= document["vote"]["counts"] == [chosen.count(option) for option in options]

    def _action(self, action: str) -> dict[str, Any]:
        return {"action": action, "number": self.wall.document["number"]}

    def _act(self, action: str) -> None:
        oks = self.wall.oks
        self.wall.emit("act", self._action(action))
        self.clients.wait([self.wall], lambda wall: wall.oks > oks)
        self.clients.rest(REST_SECONDS)

    def _vote(self, phones: Sequence[Client], answers: Sequence[object]) -> float:
        expected, began_at = {}, perf_counter()
        for number, (phone, answer) in enumerate(zip(phones, answers, strict=True)):
            taps = 1 if number % TAPS_TWICE else 2
            expected[phone] = phone.oks + taps
            for _ in range(taps):
                phone.emit("answer", answer)
        self.clients.wait(phones, lambda phone: phone.oks == expected[phone])
        return perf_counter() - began_at

    def _press(self, wall: Client, payload: object, phones: Sequence[Client]) -> float:
        self.clients.rest(REST_SECONDS)
        began_at = perf_counter()
        wall.emit("act", payload)
        self.clients.wait(phones, lambda phone: phone.heard_at > began_at)
        return percentile([(phone.heard_at - began_at) * 1000 for phone in phones], 99)
