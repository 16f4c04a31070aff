"""The random scripts of a stage's search.

Runs differ in kind as well as in detail. Mixing every fault into every run would rarely leave a node down for
long, or a message on its way through several epochs.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import combinations, count, permutations
from random import Random

from server.teaching.lab import limits
from server.teaching.lab.stages import LabStage

_NODES = ("A", "B", "C")
_FAILOVER_MS = 700
"""Long enough for the controller to notice a silent leader and appoint the next."""
_EPOCH_MS = 1_000
"""About the length of a round that has a failover."""
_WRITE_GAP_MS = 40
_EXCHANGE_MS = 900
"""How long a leader and a follower exchange the messages that arrive after a restart."""
_RESTARTS = (
    (0, "stays"), (2, "loses"), (0, "returns"), (0, "cut off"),
    (1, "stays"), (2, "loses"), (1, "returns"), (1, "cut off"),
)  # fmt: skip
"""How many leaders first write alone, and what becomes of the next one. It can only lose an election to
a log that differs from its follower's after two of them (Raft, figure 8)."""
_UNDER_WAY = (("read",), ("write",), (), ("read", "write"), ("write", "read"), ("read", "read"))
"""The requests that a leader is still working on when it's replaced."""


def _is_timed(stage: LabStage, run: int) -> bool:
    """Return whether a run times its late messages to meet a restart or a read. Chance rarely does that."""
    return "failovers" in stage.faults and run % 10 >= 8


def _has_late_messages(stage: LabStage, run: int) -> bool:
    return _is_timed(stage, run) or ("failovers" in stage.faults and run % 2 == 1)


def _others(*names: str) -> list[str]:
    return [name for name in _NODES if name not in names]


def in_order(stage: LabStage) -> list[int]:
    """Return the numbers of a stage's runs. Those with late messages come last: their stories are longest."""
    return sorted(range(stage.runs), key=lambda run: _has_late_messages(stage, run))


class RandomScript:
    """The lines of one run. They're made as it plays, because `leader` depends on the learner's code."""

    def __init__(self, stage: LabStage, seed: int, run: int, leader: Callable[[], str]) -> None:
        self._stage, self._run, self._leader = stage, run, leader
        random = self._random = Random(f"{seed}/lab/{stage.id}/{run}")
        self._keys = random.choice(("x", "xy", "xxyz"))
        # Most runs have unique values, because a repeated one can hide a stale read.
        self._values = iter(lambda: random.randint(1, 2), None) if run % 3 == 2 else count(1)

    def __iter__(self) -> Iterator[str]:
        """Yield requests, faults and waits."""
        if "long outages" in self._stage.faults and self._run % 10 == 4:
            return self._long_outage()
        if _is_timed(self._stage, self._run):
            return self._answers_after_read() if self._stage.has_reads else self._messages_after_restart()
        return self._late_messages() if _has_late_messages(self._stage, self._run) else self._mixed_faults()

    def _mixed_faults(self) -> Iterator[str]:
        random, faults, rounds = self._random, self._stage.faults, self._stage.rounds
        if "dead follower" in faults and random.random() < 0.7:
            yield f"kill {random.choice('BC')}"
        fatal_round = random.randrange(1, rounds) if "dead leader" in faults else rounds
        for round_number in range(rounds):
            if round_number == fatal_round:
                yield from ("kill A", "restart B", "restart C", f"wait {random.choice((300, 700, 800))}ms")
            if "restarts" in faults and round_number < fatal_round:
                yield f"{random.choice(('kill', 'restart'))} {random.choice('BC')}"
            if "failovers" in faults:
                yield from self._failover()
            for _ in range(random.randint(1, 4)):
                while random.random() < 0.4:
                    yield self._message_fault()
                yield from self._request()
                if round_number < fatal_round:
                    yield from self._quick_restart()

    def _long_outage(self) -> Iterator[str]:
        """Keep a node away for seconds, while the logs grow apart by more than one message holds."""
        random, faults = self._random, self._stage.faults
        yield from self._writes(random.choice((0, 2, limits.MESSAGE_ENTRIES_MAX + 2)))
        victim = random.choice("AABC" if "failovers" in faults else "BC")
        if victim == "A":
            yield "partition A | B C"
            yield from self._writes(random.randint(1, 2 * limits.MESSAGE_ENTRIES_MAX))
            yield f"wait {_FAILOVER_MS}ms"
        else:
            yield random.choice((f"kill {victim}", f"cut A {victim}"))
        yield from self._writes(random.randint(1, 3) * limits.MESSAGE_ENTRIES_MAX + 1)
        yield f"wait {random.choice((1_500, 3_000, 6_000))}ms"
        if "dead leader" in faults or ("failovers" in faults and random.random() < 0.7):
            yield f"kill {self._leader()}"
        yield from ("heal", f"restart {victim}", f"wait {_FAILOVER_MS}ms")
        yield from self._request()

    def _late_messages(self) -> Iterator[str]:
        """Change the leader in every round, while messages from the earlier rounds keep arriving."""
        random = self._random
        for rounds_left in range(self._stage.rounds, -1, -1):
            yield "heal"
            cut_share = random.choice((0.2, 0.5, 1))
            yield from (f"cut {a} {b}" for a, b in combinations(_NODES, 2) if random.random() < cut_share)
            if rounds_left < self._stage.rounds:
                leader = self._leader()
                unasked = random.choice((leader, *_NODES))
                yield f"cut {unasked} controller"
                if unasked != leader:
                    yield from (f"kill {leader}", f"restart {leader}")
                yield f"wait {_FAILOVER_MS}ms"
            for source, target in permutations(_NODES, 2):
                if rounds_left and random.random() < 0.5:
                    verb = random.choice(("delay", "repeat", "repeat"))
                    delay_ms = random.randint(1, rounds_left) * _EPOCH_MS + random.randrange(-200, 400, 50)
                    yield f"{verb} {source} -> {target} by {delay_ms}ms for 500ms"
            for _ in range(random.randint(0, 4)):
                yield from self._request()
            yield "wait 150ms"
            yield from self._quick_restart()

    def _messages_after_restart(self) -> Iterator[str]:
        """Let a leader and a follower get old messages just after one of them has restarted."""
        random, previous = self._random, ""
        lone_leaders, fate = _RESTARTS[self._turn % len(_RESTARTS)]
        yield from (f"cut {a} {b}" for a, b in combinations(_NODES, 2))
        for _ in range(lone_leaders):
            if previous:
                yield f"heal {previous} controller"
            previous = self._leader()
            yield from self._writes(random.randint(1, 2))
            yield from (f"cut {previous} controller", f"wait {_FAILOVER_MS}ms")
        leader = self._leader()
        follower = random.choice(_others(leader, previous))
        [third] = _others(leader, follower)
        verb = "delay" if fate == "cut off" else "repeat"
        quiet_ms = _FAILOVER_MS if fate in ("returns", "cut off") else _FAILOVER_MS + 450
        delay_ms = _EXCHANGE_MS + quiet_ms + 50
        yield from ("heal", f"cut {leader} {third}", f"cut {follower} {third}")
        for source, target in permutations((leader, follower)):
            # A little longer than the exchange, or a tick at its very end would get through.
            yield f"{verb} {source} -> {target} by {delay_ms}ms for {_EXCHANGE_MS + 10}ms"
        yield from self._writes_within(_EXCHANGE_MS, 0 if fate == "loses" else random.randint(1, 3))
        if fate == "cut off":
            yield from (f"cut {leader} controller", f"lose {leader} -> {follower} for {delay_ms}ms")
        elif fate != "stays":
            # The follower isn't asked, so it can only learn of the next epoch from its leader.
            yield from (f"cut {follower} controller", f"kill {leader}", f"restart {leader}")
        yield f"wait {_FAILOVER_MS}ms"
        if fate in ("stays", "loses"):
            yield f"heal {follower} {third}"
            yield from self._writes_within(quiet_ms - _FAILOVER_MS, random.randint(1, 2))
        # No newer message may remind the follower of what it knew.
        yield from (f"lose {name} -> {follower} for {_EXCHANGE_MS}ms" for name in (leader, third))
        yield from ("wait 40ms", f"kill {follower}", f"restart {follower}")
        yield from self._writes_within(_EXCHANGE_MS, random.randint(1, 2))

    def _answers_after_read(self) -> Iterator[str]:
        """Hold back the answers to a leader until it has been replaced, and has been asked to read."""
        random, key = self._random, self._random.choice(self._keys)
        read = f"read {key} by 2 from A"
        yield from (f"write {key} 0 to A", f"wait {random.randrange(300, 500, 10)}ms")
        # The controller may give up first, which leaves the leader less time to notice and step down.
        yield from ("cut A controller", f"wait {random.choice((0, 150, 300))}ms")
        delay_ms = _FAILOVER_MS + random.choice((400, 600))
        yield from (f"delay {name} -> A by {delay_ms}ms for 210ms" for name in "BC")
        for kind in _UNDER_WAY[self._turn % len(_UNDER_WAY)]:
            yield from (read if kind == "read" else self._write("A"), "wait 20ms")
        yield "wait 160ms"
        yield from (f"cut A -> {name}" for name in "BC")
        yield from (f"lose {name} -> A for {2 * delay_ms}ms" for name in "BC")
        yield "wait 550ms"
        yield from (f"write {key} {next(self._values)} to {self._leader()}", "wait 250ms")
        yield from (read, f"wait {delay_ms - _FAILOVER_MS}ms")

    @property
    def _turn(self) -> int:
        """The number of this run among the timed ones. They take their variants in turn."""
        return self._run // 10 * 2 + self._run % 2

    def _request(self) -> Iterator[str]:
        random = self._random
        is_misled = "failovers" in self._stage.faults and random.random() < 0.3
        node = random.choice(_NODES) if is_misled else self._leader()
        is_read = self._stage.has_reads and random.random() < 0.5
        yield f"read {random.choice(self._keys)} by 2 from {node}" if is_read else self._write(node)
        yield f"wait {random.choice((5, 20, 40, 40, 100, 250))}ms"

    def _write(self, node: str) -> str:
        return f"write {self._random.choice(self._keys)} {next(self._values)} to {node}"

    def _writes(self, number: int) -> Iterator[str]:
        for _ in range(number):
            yield from (self._write(self._leader()), f"wait {_WRITE_GAP_MS}ms")

    def _writes_within(self, span_ms: int, number: int) -> Iterator[str]:
        yield from self._writes(number)
        yield f"wait {span_ms - number * _WRITE_GAP_MS}ms"

    def _quick_restart(self) -> Iterator[str]:
        """Sometimes restart nodes so quickly that the messages on their way still reach them."""
        random, faults = self._random, self._stage.faults
        names = _NODES if "failovers" in faults else _NODES[1:] if "restarts" in faults else ()
        if names and random.random() < 0.1:
            for name in random.sample(names, random.choice((1, 1, len(names)))):
                yield from (f"kill {name}", f"restart {name}")

    def _message_fault(self) -> str:
        random, stage = self._random, self._stage
        verb = random.choice([each for each in ("lose", "delay", "repeat") if each in stage.faults])
        ends = random.sample((*_NODES, "controller") if "failovers" in stage.faults else _NODES, 2)
        delay = "" if verb == "lose" else f" by {random.choice(stage.delays_ms)}ms"
        return f"{verb} {ends[0]} -> {ends[1]}{delay}{random.choice(('', '', ' for 100ms', ' for 400ms'))}"

    def _failover(self) -> Iterator[str]:
        """Repair most of what's broken, break something else, and usually wait for the controller."""
        random = self._random
        repairs = ("heal", *(f"restart {name}" for name in _NODES))
        yield from (line for line in repairs if random.random() < 0.85)
        yield f"wait {random.choice((5, 50, 200))}ms"
        victim, draw = self._leader() if random.random() < 0.75 else random.choice(_NODES), random.random()
        others = _others(victim)
        if draw < 0.3:
            yield f"kill {victim}"
        elif draw < 0.7:
            yield f"partition {victim} | {' '.join(others)}"
        else:
            yield from (f"cut {victim} {other}" for other in (*others, "controller") if random.random() < 0.6)
        yield f"wait {random.choice((5, 500, 650, 700, 700))}ms"
