"""One cluster under test: its commands, its events, and the first breach of each promise.

The caller plays it by advancing time and giving commands. Everything due at a moment happens before a
command at that moment, just as in a scenario file, so the list of entries replays the run exactly.
"""

from __future__ import annotations

from collections.abc import Iterable
from typing import NamedTuple

from server.observers.guarantees import Judges, as_history, check_history
from server.runs.explore.families import profile_of
from server.runs.explore.promises import Breach
from server.simulator.cluster import CommandRefused, Settings, Simulation
from server.simulator.cluster.commands import Command
from server.simulator.cluster.events import ElectionStarted, Event

EXPLORED_MAX = 200_000
"""Possibilities tried for one key's history of writes before it's left undecided."""
STILL_MAX = 100_000
"""Number of things that can happen at one instant before time counts as stuck."""


class Move(NamedTuple):
    """One command and the virtual time at which it was given."""

    at_us: int
    command: Command


class ClusterUnderTest:
    """A cluster, its judges, and the record of what was done to it."""

    def __init__(self, settings: Settings, seed: int) -> None:
        self.simulation = Simulation(settings, seed)
        self.first_settings = settings
        self.judges = Judges()
        self.entries: list[Move] = []
        self.breaches: dict[str, Breach] = {}
        """The first breach of each promise, whether or not the promise applies to this run."""
        self._seen = 0
        self._watch()

    @property
    def now_us(self) -> int:
        """Virtual time."""
        return self.simulation.now_us

    def advance(self, until_us: int) -> None:
        """Let everything happen that's due up to `until_us`."""
        simulation = self.simulation
        still_count, now_us = 0, simulation.now_us
        while (next_us := simulation.next_at_us()) is not None and next_us <= until_us:
            simulation.step()
            still_count = still_count + 1 if next_us == now_us else 0
            now_us = next_us
            if still_count > STILL_MAX:
                raise RuntimeError(f"time is stuck at {now_us} µs: the queue never gets past this moment")
        simulation.run_until(until_us)
        self._watch()

    def advance_to(self, kinds: tuple[type[Event], ...], until_us: int) -> Event | None:
        """Advance to the next event of one of these kinds, or to `until_us`. Everything else due at the time
        of the event happens too."""
        simulation = self.simulation
        trace, seen = simulation.trace, len(simulation.trace)
        while (next_us := simulation.next_at_us()) is not None and next_us <= until_us:
            simulation.step()
            for event in trace[seen:]:
                if isinstance(event, kinds):
                    self.advance(self.now_us)
                    return event
            seen = len(trace)
        self.advance(until_us)
        return None

    def execute(self, command: Command) -> bool:
        """Carry out a command now. Return `False`, with nothing changed, if the cluster refuses it."""
        self.advance(self.now_us)
        self.entries.append(Move(self.now_us, command))
        try:
            self.simulation.execute(command)
        except CommandRefused:
            self.entries.pop()
            return False
        self._watch()
        return True

    def _watch(self) -> None:
        trace, observe = self.simulation.trace, self.judges.observe
        for event in trace[self._seen :]:
            for finding in observe(event):
                if not finding.held and finding.promise not in self.breaches:
                    self.break_with(Breach(finding.promise, event.at_us, finding.says, finding.operations))
        self._seen = len(trace)

    def break_with(self, breach: Breach) -> None:
        """Record a breach; only the first one of each promise counts."""
        self.breaches.setdefault(breach.promise, breach)

    # --- the end ------------------------------------------------------------------------------------

    def settle(self) -> None:
        """End all faults and check that the cluster recovers: it must answer a write, and all replicas must
        become equal."""
        profile_of(self.first_settings).recovery(self).settle()

    def judge_histories(self, promises: Iterable[str]) -> None:
        """Check the clients' histories if any of these promises is about them."""
        wanted = tuple(promises)
        if "linearizable" not in wanted and "writes_linearizable" not in wanted:
            return
        verdicts = self.judges.check_linearizability()
        broken = next((verdict for verdict in verdicts if verdict.held is False), None)
        if broken is None:
            return
        named = tuple(operation.identity for operation in broken.counterexample)
        self.break_with(Breach("linearizable", self.now_us, broken.says, named))
        if "writes_linearizable" not in wanted:
            return
        history = [as_history(life) for life in self.judges.ledger.lives.values() if life.is_mutation]
        for verdict in check_history(history, EXPLORED_MAX):
            if verdict.held is False:
                named = tuple(operation.identity for operation in verdict.counterexample)
                self.break_with(Breach("writes_linearizable", self.now_us, verdict.says, named))

    # --- counts -------------------------------------------------------------------------------------

    def committed_count(self) -> int:
        """Return the number of entries that leaders announced as committed."""
        return sum(part.last_index for part in self.judges.invariants.committed.values())

    def election_count(self) -> int:
        """Return the number of elections that nodes started."""
        return sum(isinstance(event, ElectionStarted) for event in self.simulation.trace)
