"""A cluster whose messages a test delivers by hand."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.runs.run.run import Run


class Staged:
    """A run that the test controls step by step."""

    def __init__(self, seed: int = 1, **settings: Any) -> None:
        given = {name.replace("_", "-"): value for name, value in settings.items()}
        self.run = Run(seed, {"jitter": 0, "replication": "quorum", **given})

    def do(self, *lines: str) -> None:
        for line in lines:
            self.run.command(line)

    def wait(self, seconds: float) -> None:
        self.run.advance(self.run.now_us + round(seconds * 1_000_000))

    def until(self, condition: str, seconds: int = 60) -> None:
        compiled, end_us = self.run.condition(condition), self.run.now_us + seconds * 1_000_000
        while not self.run.holds(compiled):
            assert self.run.now_us < end_us, f"never came true: {condition}"
            self.run.step()

    def until_event(self, is_it: Callable[[Any], bool]) -> Any:
        seen = self.run.event_count
        while self.run.now_us < 600_000_000:
            self.run.step()
            for event in self.run.simulation.trace[seen:]:
                if is_it(event):
                    return event
            seen = self.run.event_count
        raise AssertionError("it never happened")

    def flying(self, kind: str) -> list[int]:
        """Return the ids of the messages of one kind that are in flight."""
        flights = self.run.simulation.network.in_flight
        return [number for number, each in flights.items() if each.message.kind == kind]

    def holds(self, condition: str) -> bool:
        return bool(self.run.evaluate(condition))
