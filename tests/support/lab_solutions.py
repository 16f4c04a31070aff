"""Solutions of the lab: right ones of other shapes than ours, and ours with one mistake each."""

from __future__ import annotations

from pathlib import Path
from typing import NamedTuple

from server.teaching.lab.stages import STAGES

FETCHING = '''
class Replica(Node):
    """Followers fetch. A leader begins with an empty entry, and a read waits for a round of fetches."""

    def on_start(self):
        self.leader = None

    def on_lead(self):
        self.log = self.log + [Entry(self.epoch)]
        self.first, self.committed, self.round = len(self.log), 0, 0
        self.writes, self.reads = [], []
        self.on_tick()

    def on_write(self, request):
        self.log += [Entry(self.epoch, request.key, request.value)]
        self.writes.append((len(self.log), request))
        self.on_tick()

    def on_read(self, request):
        self.round += 1
        self.reads.append((self.round, request))
        self.on_tick()

    def on_tick(self):
        for name in set(self.others) if self.is_leader else ():
            self.send(name, "news", epoch=self.epoch, round=self.round)

    def accepts(self, epoch):
        if epoch > self.epoch:
            self.epoch, self.is_leader = epoch, False
        return epoch == self.epoch

    def on_news(self, sender, epoch, round):
        if self.accepts(epoch):
            self.send(sender, "fetch", epoch=epoch, round=round, epochs=[each.epoch for each in self.log])

    def on_fetch(self, sender, epoch, round, epochs):
        if not (self.accepts(epoch) and self.is_leader):
            return
        same = 0
        while same < min(len(epochs), len(self.log)) and epochs[same] == self.log[same].epoch:
            same += 1
        if same < len(self.log):
            self.send(sender, "records", epoch=epoch, round=round, start=same, entries=self.log[same:][:8])
        if same < self.first:
            return
        self.committed = max(self.committed, same)
        data = {each.key: each.value for each in self.log[: self.committed]}
        for request in [each for at, each in self.writes if at <= same]:
            self.ok(request)
        for request in [each for at, each in self.reads if at <= round]:
            self.ok(request, data.get(request.key))
        self.writes = [each for each in self.writes if each[0] > same]
        self.reads = [each for each in self.reads if each[0] > round]

    def on_records(self, sender, epoch, round, start, entries):
        if self.accepts(epoch) and self.log[start : start + len(entries)] != entries:
            self.log[start:] = entries
            self.on_news(sender, epoch, round)

    def on_ask(self):
        return {"epoch": self.log[-1].epoch if self.log else 0, "length": len(self.log)}

    def choose(self, reports):
        return sorted(reports, key=lambda name: (reports[name]["epoch"], reports[name]["length"], name))[-1]
'''

ONE_BY_ONE = '''
from __future__ import annotations

import random
from dataclasses import dataclass

from server.lab import Entry, Node


@dataclass
class Peer:
    next: int
    silent_ticks: int = 0


class Replica(Node):
    """One entry at a time, and only on ticks. A leader that hears nobody gives up its crown."""

    def __init__(self):
        self.chance = random.Random(self.name)

    def on_start(self):
        if not self.log:
            self.log.append(Entry(0))

    def on_lead(self):
        self.peers = {name: Peer(len(self.log)) for name in self.others}
        self.pending = {}

    def on_write(self, request):
        self.pending[request] = len(self.log)
        self.log.append(Entry(self.epoch, request.key, request.value))

    def on_read(self, request):
        self.pending[request] = len(self.log)
        self.log.append(Entry(epoch=self.epoch))

    def on_tick(self):
        if not self.is_leader:
            return
        for name in self.chance.sample(self.others, 2):
            peer = self.peers[name]
            peer.silent_ticks += 1
            pair = self.log[peer.next - 1 : peer.next + 1]
            self.send(to=name, kind="put", epoch=self.epoch, at=peer.next, pair=pair)
        if all(peer.silent_ticks > 6 for peer in self.peers.values()):
            self.is_leader = False

    def on_put(self, sender, epoch, at, pair):
        if epoch < self.epoch:
            return
        self.epoch, self.is_leader = epoch, False
        fits = self.log[at - 1 : at] == pair[:1]
        if fits and pair[1:] and self.log[at : at + 1] != pair[1:]:
            while len(self.log) > at:
                self.log.pop()
            self.log.append(pair[1])
        self.send(sender, "ok", epoch=epoch, fits=fits, next=at + len(pair) - 1 if fits else at - 1)

    def on_ok(self, sender, epoch, fits, next):
        if self.is_leader and epoch == self.epoch:
            self.peers[sender] = Peer(next)
            for request, at in list(self.pending.items()):
                if fits and at < next:
                    del self.pending[request]
                    self.ok(request, {each.key: each.value for each in self.log[:at]}.get(request.key))

    def on_ask(self):
        return [self.log[-1].epoch, len(self.log)]

    def choose(self, reports):
        return max(reports.items(), key=lambda item: item[1])[0]
'''

RIGHT = {"ours": STAGES[-1].solution, "fetching": FETCHING, "one by one": ONE_BY_ONE}
CASES = {
    path.stem: path.read_text("utf-8")
    for path in sorted(Path(__file__).parents[1].glob("teaching/lab/cases/*.txt"))
}
"""Whole files in a learner's style, right and wrong."""

ORDINARY_PYTHON = (
    STAGES[0].solution
    + '''
    def on_lead(self) -> NotDefinedAnywhere:
        """Send one of everything."""
        logger.info("sending")
        self.send("B", Kind.CHECK, values=samples())

    def on_check(self, sender, values):
        assert values == samples() and values[0] is Kind.CHECK
        assert list(map(type, values)) == list(map(type, samples()))
        assert pickle.loads(pickle.dumps(values)) == values
        assert typing.get_type_hints(Note)["place"] is Place
        assert sys.modules[__name__].Replica is Replica and self.on_lead.__doc__
        assert len(logger.handlers) == 1 and len(dataclasses.fields(Note)) == 2

import collections, dataclasses, enum, logging, pickle, sys, types, typing

logger = logging.getLogger(__name__)
logger.addHandler(logging.StreamHandler())
Kind = enum.Enum("Kind", {"CHECK": "check"})

@dataclasses.dataclass(frozen=True, slots=True)
class Note:
    limit: typing.ClassVar[int]
    place: Place
    request: Request | None = None

class Place(typing.NamedTuple):
    entry: Entry

class Box:
    def __init__(self, items): self.items = items
    def __eq__(self, other: Box): return self.items == other.items

def samples():
    return [
        Kind.CHECK, {Note(Place(Entry(1))): {Kind.CHECK}}, Box([b"1"]), collections.Counter("aab"),
        collections.deque([1], 3), collections.OrderedDict(a=1), types.SimpleNamespace(a=1),
    ]

if __name__ == "__main__":
    input()
'''
)
"""It must pass stage 1 on every Python, the browser's included."""


class WrongSolution(NamedTuple):
    """Our solution of a stage with a mistake, and what the learner should be told."""

    stage: int
    changes: dict[str, str]
    told: str
    """A part of the verdict's two sentences."""
    at: str
    """A part of the line that it blames."""

    @property
    def source(self) -> str:
        """The code."""
        source = STAGES[self.stage - 1].solution
        for old, new in self.changes.items():
            assert source.count(old) == 1, old
            source = source.replace(old, new)
        return source


_IN_ORDER = """self.early[index] = entry
        while len(self.log) in self.early:
            self.log.append(self.early.pop(len(self.log)))"""
_READ = """self.log.append(Entry(self.epoch))
        self.waiting[len(self.log)] = request
        self.on_tick()"""
_LAST_VALUE = "self.ok(request, ([None] + [each.value for each in {} if each.key == request.key])[-1])"
_CUT = """            if index < len(self.log) and self.log[index] != entry:
                del self.log[index:]
"""

WRONG = {
    "appending whatever comes": WrongSolution(
        1, {_IN_ORDER: "self.log.append(entry)"}, "B put it there in on_append", "self.log.append(entry)"
    ),
    "OK at once": WrongSolution(
        2,
        {"self.waiting[len(self.log)] = request": "self.ok(request)"},
        "before any other node",
        "ok(request)",
    ),
    "waiting for both followers": WrongSolution(
        2,
        {
            "self.waiting = {}": "self.waiting, self.has = {}, dict.fromkeys(self.others, 0)",
            "for number in": "self.has[sender] = max(self.has[sender], count)\n        for number in",
            "number <= count": "number <= min(self.has.values())",
        },
        "although A and B have it and only C is dead",
        "for number in",
    ),
    "any acknowledgement answers every write": WrongSolution(
        2, {"number <= count": "True"}, "which sent that message, didn't have x=2", "self.ok("
    ),
    "never sending again": WrongSolution(
        3, {"def on_tick": "def push", "self.on_tick()": "self.push()"}, "and it didn't arrive", '"append"'
    ),
    "choosing by name": WrongSolution(
        4, {"max(reports, key=reports.get)": "min(reports)"}, "choose picked B", "min(reports)"
    ),
    "choosing the longest log": WrongSolution(
        5,
        {"(self.log[-1].epoch if self.log else 0, len(self.log))": "len(self.log)"},
        "choose picked A",
        "max(",
    ),
    "obeying an old leader": WrongSolution(
        5, {"if epoch < self.epoch:": "if False:"}, "that A sent in epoch 1, although", "del self.log"
    ),
    "never cutting back": WrongSolution(5, {_CUT: ""}, "A has x=1 from epoch 1", "self.send(sender"),
    "cutting back on a repeated message": WrongSolution(
        5,
        {_CUT: "", "for index, entry": "del self.log[start:]\n        for index, entry"},
        "had got before",
        "del self",
    ),
    "not checking the entry before": WrongSolution(
        5, {" or (start and self.log[start - 1].epoch != before)": ""}, "has x=2 from epoch 2", '"have"'
    ),
    "believing an old epoch's acknowledgement": WrongSolution(
        5,
        {"not self.is_leader or epoch != self.epoch": "not self.is_leader"},
        "sent in epoch 3, although",
        "self.ok(",
    ),
    "remembering waiting writes from an earlier time as leader": WrongSolution(
        5,
        {"self.waiting = {}": 'self.waiting = getattr(self, "waiting", {})'},
        "got that request in epoch 1",
        "self.ok(",
    ),
    "reading your own log": WrongSolution(
        6, {_READ: _LAST_VALUE.format("self.log")}, "when only A had that write", "self.ok(request, ([None]"
    ),
    "reading without asking whether you still lead": WrongSolution(
        6,
        {
            "self.waiting = {}": "self.waiting, self.safe = {}, len(self.log)",
            "self.next[sender] = count": "self.next[sender], self.safe = count, max(self.safe, count)",
            _READ: _LAST_VALUE.format("self.log[: self.safe]"),
        },
        "was leading epoch 2 by then",
        "self.ok(request, ([None]",
    ),
    "reading past what a majority has": WrongSolution(
        6, {"self.log[:number]": "self.log"}, "when only A had that write", "self.ok("
    ),
}
"""The usual mistakes, by their names in the manual."""
