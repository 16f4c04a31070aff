"""Two kinds of mistake that only a late message shows. The scenarios and the search must each find them."""

from __future__ import annotations

import pytest

from server.teaching.lab.checking import play, play_random
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.stages import STAGES
from tests.support import tiers
from tests.support.lab_solutions import CASES, FETCHING, ONE_BY_ONE

FENCE, READ = STAGES[4:]


def changed(source: str, changes: dict[str, str]) -> str:
    for old, new in changes.items():
        assert old in source, old
        source = source.replace(old, new)
    return source


def starting_with(statement: str, source: str, changes: dict[str, str]) -> str:
    return f"{changed(source, changes)}\n    def on_start(self):\n        {statement}\n"


ADOPTS = "self.epoch, self.is_leader = epoch, False"
IN_MEMORY = {
    "if epoch < self.epoch:": "if epoch < max(self.epoch, self.newest):",
    ADOPTS: "self.newest, self.is_leader = epoch, False",
}
FORGETFUL = {
    "a learner's epoch in memory": CASES["wrong-epoch-in-memory"],
    "a leader's epoch in memory": starting_with("self.newest = 0", FENCE.solution, IN_MEMORY),
    "the same, one entry at a time": changed(
        ONE_BY_ONE, IN_MEMORY | {"self.chance = ": "self.newest = 0\n        self.chance = "}
    ),
    "the controller's epoch in memory": starting_with(
        "self.newest = self.log[-1].epoch if self.log else 0",
        FENCE.solution,
        {
            "if epoch < self.epoch:": "if epoch < self.newest:",
            ADOPTS: "self.newest, self.epoch, self.is_leader = epoch, max(epoch, self.epoch), False",
            "def on_ask(self):": "def on_ask(self):\n        self.newest = self.epoch",
            "def on_lead(self):": "def on_lead(self):\n        self.newest = self.epoch",
        },
    ),
    "the newest message's number in memory": starting_with(
        "self.sent, self.newest = 0, (0, 0)",
        FENCE.solution,
        {
            'self.send(name, "append", ': "self.sent += 1\n"
            '                self.send(name, "append", n=self.sent, ',
            "sender, epoch, start, before": "sender, n, epoch, start, before",
            "if epoch < self.epoch:": "if epoch < self.epoch or (epoch, n) <= self.newest:",
            ADOPTS: f"{ADOPTS}\n        self.newest = (epoch, n)",
            "        for index, entry": "        if 0 < len(entries) < 8:\n"
            "            del self.log[start + len(entries) :]\n"
            "        for index, entry",
        },
    ),
    "the confirmed length in memory": starting_with(
        "self.confirmed = (0, 0)",
        FENCE.solution,
        {
            'self.send(sender, "have"': "self.confirmed = "
            "max(self.confirmed, (epoch, start + len(entries)))\n"
            "        if 0 < len(entries) < 8:\n            del self.log[self.confirmed[1] :]\n"
            '        self.send(sender, "have"',
        },
    ),
    "numbers of messages that start again": starting_with(
        "self.number = 0",
        FENCE.solution,
        {
            "self.waiting = {}": "self.waiting, self.ends = {}, {}",
            'self.send(name, "append", ': "self.number += 1\n"
            "                self.ends[self.number] = start + len(entries)\n"
            '                self.send(name, "append", n=self.number, ',
            "sender, epoch, start, before": "sender, n, epoch, start, before",
            "epoch=epoch, count=start + len(entries)": "n=n",
            "sender, epoch, count):": "sender, n):",
            "or epoch != self.epoch": "or n not in self.ends",
            "self.next[sender] = count": "count = self.next[sender] = self.ends[n]",
        },
    ),
}
"""Each relies on something that a restart erases, to tell a late message from a new one."""

OWN_ENTRY = "self.log.append(Entry(self.epoch))\n        self.waiting[len(self.log)] = request"
OWN_ROUND = "self.round += 1\n        self.reads.append((self.round, request))"


def sharing_an_entry(condition: str) -> str:
    """Return our solution, in which a read may wait for the last entry and add none."""
    return changed(
        READ.solution,
        {
            "self.waiting = {}": "self.waiting, self.riders = {}, {}",
            OWN_ENTRY: f"if len(self.log) in self.waiting and {condition}:\n"
            "            return self.riders.setdefault(len(self.log), []).append(request)\n"
            f"        {OWN_ENTRY}",
            "                request = self.waiting.pop(number)\n": "              for request in "
            "[self.waiting.pop(number), *self.riders.pop(number, [])]:\n",
        },
    )


TRUSTING = {
    "a learner's shared round": CASES["wrong-readindex-shared-round"],
    "a round that's under way": changed(FETCHING, {"self.round += 1": "self.round += not self.reads"}),
    "the round of a read of that key": changed(
        FETCHING,
        {
            OWN_ROUND: "self.round += 1\n"
            "        same = [at for at, each in self.reads if each.key == request.key]"
            "\n        self.reads.append((min(same, default=self.round), request))"
        },
    ),
    "a new round only after an answer": changed(
        FETCHING,
        {
            OWN_ROUND: "self.reads.append((self.round, request))",
            "        self.committed = max(": "        self.round = max(self.round, round + 1)\n"
            "        self.committed = max(",
        },
    ),
    "an answer for the oldest read frees all": changed(
        FETCHING,
        {
            "        data = {": "        if self.reads and self.reads[0][0] <= round:\n"
            "            round = self.round\n        data = {"
        },
    ),
    "another read's entry": sharing_an_entry("self.log[-1].key is None"),
    "a write's entry": sharing_an_entry("self.log[-1].key is not None"),
}
"""Each answers a read on the strength of a message that its leader sent before the read came."""

KINDS = {name: (FENCE, source) for name, source in FORGETFUL.items()} | {
    name: (READ, source) for name, source in TRUSTING.items()
}


@pytest.mark.parametrize("name", KINDS)
def test_it_works_in_a_simple_failover_but_a_scenario_finds_it(name: str) -> None:
    stage, source = KINDS[name]
    program = LearnerProgram(source)
    first, *others = stage.scenarios.values()
    assert play(program, stage, first).failure is None
    failure = next(filter(None, (play(program, stage, each).failure for each in reversed(others))))
    assert failure.promise in (("linearizable",) if stage is READ else ("copies", "durable"))


@pytest.mark.slow
@pytest.mark.parametrize("seed", tiers.cases(range(3), by_day=[0]))
@pytest.mark.parametrize("name", KINDS)
def test_the_search_finds_it_too(name: str, seed: int) -> None:
    stage, source = KINDS[name]
    program = LearnerProgram(source)
    runs = [run for run in range(stage.runs) if run % 10 >= 8]
    assert any(play_random(program, stage, run, seed).failure for run in runs)
