"""Kills and freezes workers behind nginx while visitors write and phones vote, and counts what was lost.

    python -m tests.support.worker_faults --kills 200 --freezes 50

The seed decides the order of the faults and their timing. Unlike our pages, these tabs go on sending over a
connection that has gone silent, so a worker that wakes up is offered commands for rooms that it has lost.

To save time, nginx waits only 3 s for a frozen worker, and workers are forked from a loaded process.
"""

from __future__ import annotations

import argparse
import json
import math
import random
import re
import selectors
import sys
from collections import Counter
from collections.abc import Callable, Sequence
from contextlib import closing, suppress
from dataclasses import dataclass, field
from itertools import pairwise
from time import monotonic
from typing import Any

from tests.bench.postgres import Postgresql
from tests.bench.school import School, Visitor
from tests.bench.websockets import Client
from tests.support.forked_workers import Forker

HASTE = {"proxy_read_timeout 15s": "proxy_read_timeout 3s"}
"""nginx gives up on a frozen worker sooner than in the manual."""
ORDER = "order: [{lesson: lost-after-ok/bet}]"
ROOMS = 4
PHONES = 5
"""Those that are voting at the same time."""
FAULTS_IN_A_ROUND = 5
"""Each round has new rooms and a new hall, so that replaying them stays cheap."""
SILENT_SECONDS = 1.5
"""How long an answer can take before its visitor opens another tab."""
PATIENCE_SECONDS = 120.0
PONG = b"\x8a\x80" + bytes(4)
"""A WebSocket frame that keeps nginx from closing a quiet connection, and means nothing."""


@dataclass
class Sent:
    """A command or a vote."""

    value: int
    at: float
    answered_at: float | None = None
    is_ok: bool = False


class Line(Client):
    """A connection that remembers what it sent, and what became of it."""

    def __init__(self, school: School, namespace: str, auth: dict[str, str], route: str) -> None:
        self.namespace = namespace
        super().__init__(school.host, auth, route)
        self.sent: list[Sent] = []
        self.events: dict[str, Any] = {}
        self.joined_at: float | None = None
        """When its room or hall first showed itself."""
        self.is_closed = False

    @property
    def worker(self) -> int:
        """The port of the worker that answered."""
        return int(re.findall(rb"X-Worker: .*:(\d+)", self.headers)[0])

    @property
    def is_open(self) -> bool:
        """True if it can send."""
        return self.joined_at is not None and not self.is_closed

    def pending(self) -> list[Sent]:
        """Return its messages that have no answer."""
        return [each for each in self.sent if each.answered_at is None]

    def waited(self) -> float:
        """Return the age in seconds of its oldest message without an answer."""
        return max((monotonic() - each.at for each in self.pending()), default=0.0)

    def ask(self, event: str, payload: object, value: int = 0) -> None:
        """Send a message."""
        self.sent.append(Sent(value, monotonic()))
        with suppress(OSError):  # Reading will find it closed, after any answers that are on their way.
            self.emit(event, payload, len(self.sent))

    def read(self) -> None:
        """Take in what has arrived. Raises `ConnectionError` if nginx found no worker, too."""
        super().read()
        if b" 101 " not in self.headers[:16]:
            raise ConnectionError("nginx refused this line.")

    def _take(self, packet: bytes) -> None:
        found = re.match(rb"4([123])(?:/hall,)?(\d*)", packet)
        if found is None:
            super()._take(packet)
        elif found[1] == b"1":
            raise ConnectionError("The worker disconnected this line.")
        elif found[1] == b"3":
            sent = self.sent[int(found[2]) - 1]
            sent.answered_at, sent.is_ok = monotonic(), json.loads(packet[found.end() :])[0]["ok"]
        elif not packet.startswith(b'42["frame"'):
            name, *payloads = json.loads(packet[found.end() :])
            assert name not in ("closed", "room.closed"), f"A page would give up: {payloads}"
            self.events[name] = payloads[0] if payloads else None
            if name in ("keyframe", "document"):
                self.joined_at = self.joined_at or monotonic()


class Network:
    """Reads for all lines."""

    def __init__(self, school: School) -> None:
        self.school = school
        self._selector = selectors.DefaultSelector()
        self._ponged_at = 0.0

    def lines(self) -> list[Line]:
        """Return the lines that haven't been closed."""
        return [key.data for key in self._selector.get_map().values()]

    def open(self, route: str, **auth: str) -> Line:
        """Begin to connect a tab or, with a `role`, a screen of the hall whose code is `route`."""
        namespace, auth = ("/hall,", auth | {"code": route}) if "role" in auth else ("", auth)
        line = Line(self.school, namespace, auth, route)
        self._selector.register(line.socket, selectors.EVENT_READ, line)
        return line

    def close(self, *lines: Line) -> None:
        """Hang up."""
        for line in lines:
            if not line.is_closed:
                line.is_closed = True
                self._selector.unregister(line.socket)
                line.socket.close()

    def read(self) -> None:
        """Take in what has arrived, waiting a moment at most."""
        is_due = monotonic() - self._ponged_at > 1
        self._ponged_at = monotonic() if is_due else self._ponged_at
        ready = {key.data for key, _ in self._selector.select(0.02)}
        for line in self.lines():
            try:
                if line in ready:
                    line.read()
                elif is_due and line.is_open:
                    line.socket.sendall(PONG)
            except OSError:
                self.close(line)

    def join(self, route: str, **auth: str) -> Line:
        """Connect, again if need be, and wait for the room or hall."""
        line, end_at = self.open(route, **auth), monotonic() + PATIENCE_SECONDS
        while not line.is_open:
            assert monotonic() < end_at, f"Couldn't connect: {line.headers!r} {self.school.errors()}"
            self.read()
            line = self.open(route, **auth) if line.is_closed else line
        return line


@dataclass
class Actor:
    """A visitor, a wall or a phone, with every line that it has had."""

    route: str
    auth: dict[str, str]
    lines: list[Line] = field(default_factory=list)
    due_at: float = 0.0
    left: int = 0
    """How many more answers a phone wants to give."""

    def sent(self) -> list[Sent]:
        """Return its messages, the oldest first."""
        return sorted((each for line in self.lines for each in line.sent), key=lambda each: each.at)

    def keep_connected(self, network: Network) -> list[Line]:
        """Open another line if the newest is closed or silent. Return those that can send."""
        if not self.lines or self.lines[-1].is_closed or self.lines[-1].waited() > SILENT_SECONDS:
            self.lines.append(network.open(self.route, **self.auth))
        return [line for line in self.lines if line.is_open]


def overlaps(lines: Sequence[Line]) -> int:
    """Count the OKs from a worker for messages that were sent after another worker had taken its place.

    That other worker has said OK to something that was sent while the first line was already connected."""
    accepted = [(line.worker, each) for line in lines for each in line.sent if each.is_ok]
    count = 0
    for line in [line for line in lines if line.joined_at is not None]:
        worker, joined_at = line.worker, line.joined_at or 0.0
        others = [each.answered_at or 0.0 for by, each in accepted if by != worker and each.at > joined_at]
        count += sum(each.is_ok and each.at > min(others) for each in line.sent) if others else 0
    return count


class Round:
    """Some rooms and one hall with an open vote."""

    def __init__(self, network: Network, chance: random.Random) -> None:
        self.network, self.chance, school = network, chance, network.school
        speaker, *visitors = (school.visit() for _ in range(1 + ROOMS))
        self.rooms = [Actor(each.route, {"room": each.token}) for each in visitors]
        start = json.dumps({"order": ORDER}).encode()
        with school.open(f"halls?route={speaker.route}", speaker.token, start) as answer:
            self.code = json.load(answer)["code"]
        self.wall = Actor(self.code, {"role": "wall", "room": speaker.token})
        self.phones: list[Actor] = []
        self.vote: dict[str, Any] | None = None
        self._phone_at, self._written = 0.0, 0

    def step(self) -> None:
        """Let everybody act whose time has come."""
        now = monotonic()
        self.network.read()
        voting = sum(phone.due_at < math.inf for phone in self.phones)
        if self.vote is not None and now >= self._phone_at and voting < PHONES:
            self._phone_at = now + self.chance.uniform(0.1, 0.5)
            auth = {"role": "phone", "phone": f"{len(self.phones):016}"}
            self.phones.append(Actor(self.code, auth, left=self.chance.randint(1, 3)))
        for actors, act, seconds in (
            (self.rooms, self._write, 0.3), ([self.wall], self._present, 1.0), (self.phones, self._vote, 0.5)
        ):  # fmt: skip
            for actor in actors:
                if now >= actor.due_at:
                    actor.due_at = now + self.chance.uniform(0.1, 1) * seconds
                    act(actor)

    def _write(self, room: Actor) -> None:
        lines = room.keep_connected(self.network)
        newest = len(room.lines[-1].sent)
        for line in lines:
            is_old, is_waiting = line is not room.lines[-1], line.waited() > 0
            if is_old and newest > 4 and not is_waiting:
                self.network.close(line)
            elif not is_waiting or (is_old and newest in (2, 3) and len(line.pending()) < 4):
                self._written += 1
                line.ask("press", {"commands": [f"write k {self._written}"]}, self._written)
        if self.chance.random() < 0.02 and lines == room.lines[-1:]:
            room.lines.append(self.network.open(room.route, **room.auth))  # This can move a room at work.

    def _present(self, wall: Actor) -> None:
        for line in wall.keep_connected(self.network):
            document = line.events["document"]
            if document["phase"] == "open":
                options = len(document["slide"]["question"]["options"])
                self.vote = {"vote": document["vote"]["id"], "round": 1, "options": options}
            else:
                assert self.vote is None, "The vote is no longer open."
                line.ask("act", {"action": "next", "number": document["number"]})

    def _vote(self, phone: Actor) -> None:
        assert self.vote is not None
        sent = phone.sent()
        if phone.left == 0 and sent[-1].is_ok:
            self.network.close(*(line for line in phone.lines if line.waited() == 0))
            phone.due_at = math.inf
            return
        lines = phone.keep_connected(self.network)
        if not lines or lines[-1].waited() > 0:
            return
        option = sent[-1].value if sent else self.chance.randint(1, self.vote["options"])
        if not sent or sent[-1].is_ok:  # Otherwise it sends the same answer again, as our page does.
            option, phone.left = option % self.vote["options"] + 1, phone.left - 1
        lines[-1].ask("answer", {"vote": self.vote["vote"], "round": 1, "option": option}, option)

    def until(self, is_so: Callable[[], object]) -> None:
        """Go on until something is so."""
        end_at = monotonic() + PATIENCE_SECONDS
        while not is_so():
            assert monotonic() < end_at, f"The school didn't recover. {self.network.school.errors()}"
            self.step()

    def go_on(self, seconds: float) -> None:
        """Go on for a while."""
        end_at = monotonic() + seconds
        self.until(lambda: monotonic() >= end_at)

    def recover(self) -> None:
        """Go on until every room has accepted a new command, and the hall a new vote."""
        since = monotonic()

        def is_served(actors: Sequence[Actor]) -> bool:
            lines = (line for actor in reversed(actors) for line in actor.lines)
            return any(each.is_ok and each.at > since for line in lines for each in line.sent[-20:])

        self.until(lambda: all(map(is_served, [*([room] for room in self.rooms), self.phones[-50:]])))

    def suffer(self, fault: str) -> None:
        """Do something to a worker that's in use, at a random moment, and go on until it has recovered."""
        school = self.network.school
        self.recover()
        self.go_on(self.chance.uniform(0, 0.5))
        self.until(lambda: any(line.is_open for line in self.network.lines()))
        port = self.chance.choice([line.worker for line in self.network.lines() if line.is_open])
        if fault == "kill":
            school.workers[port].process.kill()
            school.workers[port].process.wait()
            if self.chance.random() < 0.7:  # Otherwise, it may be back before it's missed.
                self.recover()
            school.start(port)
            self.until(school.is_up)
            return
        school.workers[port].pause()
        if fault == "long freeze":
            self.recover()
        self.go_on(self.chance.uniform(0.05, 1.0))
        school.workers[port].resume()
        self.go_on(0.5)

    def count(self) -> Counter[str]:
        """Compare what was answered with what the workers show now."""
        counts = Counter[str]()
        for room in self.rooms:
            stored = Counter(self._commands(Visitor(room.auth["room"], room.route)))
            accepted = [each.value for each in room.sent() if each.is_ok]
            counts["commands accepted"] += len(accepted)
            counts["commands without an answer"] += sum(each.answered_at is None for each in room.sent())
            counts["commands lost"] += sum(value not in stored for value in accepted)
            counts["commands doubled"] += stored.total() - len(stored)
            counts["commands accepted by a second owner"] += overlaps(room.lines)
            workers = [line.worker for line in room.lines if line.joined_at is not None]
            counts["moves of a room"] += sum(a != b for a, b in pairwise(workers))
        lines = [line for each in self.phones for line in each.lines]
        counts["votes accepted by a second owner"] += overlaps(lines)
        voters = 0
        for phone in self.phones:
            line, sent = self.network.join(self.code, **phone.auth), phone.sent()
            self.network.close(line)
            option = (line.events["own"] or {}).get("option")
            voters += option is not None
            if accepted := [at for at, each in enumerate(sent) if each.is_ok]:
                counts["votes accepted"] += 1
                counts["votes lost"] += option not in [each.value for each in sent[accepted[-1] :]]
        wall = self.network.join(self.code, **self.wall.auth)
        self.network.close(wall)
        counts["votes doubled"] += abs(wall.events["document"]["vote"]["answered"] - voters)
        return counts

    def _commands(self, visitor: Visitor) -> list[int]:
        """Return the values that a room's run has written, from its download."""
        for _ in range(20):
            line = self.network.join(visitor.route, room=visitor.token)
            try:
                path = f"export/scenario.yaml?route={visitor.route}"
                with self.network.school.open(path, visitor.token) as file:
                    return [int(value) for value in re.findall(rb"write k (\d+)", file.read())]
            except OSError:  # It's still being replayed, or has just moved.
                end_at = monotonic() + 0.5
                while monotonic() < end_at:
                    self.network.read()
            finally:
                self.network.close(line)
        raise AssertionError("A room can't be downloaded.")


def run(school: School, kills: int, freezes: int, seed: int = 1) -> Counter[str]:
    """Cause the faults, and return the counts. Two freezes in three last until the rooms have moved."""
    chance, network, rounds = random.Random(seed), Network(school), []
    faults = ["kill"] * kills + ["freeze" if at % 3 == 2 else "long freeze" for at in range(freezes)]
    chance.shuffle(faults)
    for first in range(0, len(faults), FAULTS_IN_A_ROUND):
        rounds.append(each := Round(network, random.Random(chance.random())))
        for fault in faults[first : first + FAULTS_IN_A_ROUND]:
            each.suffer(fault)
        each.recover()
        network.close(*network.lines())
        print(f"{min(first + FAULTS_IN_A_ROUND, len(faults))} of {len(faults)} faults", file=sys.stderr)
    for port, worker in school.workers.items():  # Count only what's in the database.
        worker.kill()
        school.start(port)
    school.wait()
    counts = Counter[str]()
    for each in rounds:
        counts.update(each.count())
    return counts


def harm(counts: Counter[str]) -> dict[str, int]:
    """Return the counts that must be zero and aren't."""
    return {name: count for name, count in counts.items() if count and re.search("lost|doubled|second", name)}


def main() -> int:
    """Print the counts. Return 1 if anything was lost, doubled or accepted by two workers."""
    parser = argparse.ArgumentParser(description="Kill and freeze workers, and count what was lost.")
    for name, default in {"--kills": 200, "--freezes": 50, "--seed": 1}.items():
        parser.add_argument(name, type=int, default=default)
    parser.add_argument("--unfenced", action="store_true", help="remove the fencing, to see the counts rise")
    asked = parser.parse_args()
    with (
        Postgresql(is_durable=True) as postgresql,
        closing(Forker(is_fenced=not asked.unfenced)) as fork,
        School(postgresql.new_database(), has_tls=False, changes=HASTE, launch=fork) as school,
    ):
        counts = run(school, asked.kills, asked.freezes, asked.seed)
        print(school.errors(), end="", file=sys.stderr)
    print("\n".join(f"{count:>8,}  {name}" for name, count in counts.items()))
    return int(bool(harm(counts)))


if __name__ == "__main__":
    sys.exit(main())
