"""A real cluster with a narrator, for tests that read the narration."""

from __future__ import annotations

from typing import NamedTuple

from server.observers.guarantees import Judges
from server.observers.language import parse
from server.observers.narration import Narrator, Telling
from server.simulator.cluster import Settings, Simulation, events

SECOND = 1_000_000


class Told(NamedTuple):
    """A narrated event and its narration."""

    event: events.Event
    telling: Telling


class Story:
    """A real cluster whose events are narrated as they happen."""

    def __init__(self, seed: int = 7, **settings: str | int | bool) -> None:
        named = {name.replace("_", "-"): value for name, value in settings.items()}
        self.simulation = Simulation(Settings().with_values(named), seed)
        self.judges = Judges()
        self.narrator = Narrator(self.judges)
        self.told: list[Told] = []
        self.seen = 0

    def play(self, *script: str | float) -> Story:
        """Execute commands; a number waits for that many seconds."""
        for line in script:
            if isinstance(line, str):
                self.simulation.execute(parse(line))  # type: ignore[arg-type]
            else:
                self.simulation.run_until(self.simulation.now_us + int(line * SECOND))
            self.listen()
        return self

    def listen(self) -> None:
        trace = self.simulation.trace
        while self.seen < len(trace):
            event = trace[self.seen]
            self.seen += 1
            telling = self.narrator.tell(event)
            self.judges.observe(event)
            if telling is not None:
                self.told.append(Told(event, telling))

    @property
    def sentences(self) -> list[str]:
        return [told.telling.plain for told in self.told]

    def of(self, name: str) -> list[Telling]:
        """Return the narration of all events with this name."""
        return [told.telling for told in self.told if told.event.name == name]
