"""The starting point of a run. Together with the commands, it reproduces the run."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Any

from server.simulator.systems.versions import VERSION

OWN = "own"
"""The value of `Start.scenario` for a scenario that the visitor supplied."""
CALM = "calm-start"
"""The value of `Start.scenario` for a cluster with x=1 on every node, under any settings: see `calm.py`."""


@dataclass(frozen=True, slots=True)
class Start:
    """The start of a run: a scenario, or a seed and settings. Anything left out has its default."""

    seed: int | None = None
    settings: dict[str, str | int | bool] = field(default_factory=dict)
    scenario: str | None = None
    lesson: str | None = None
    """The lesson or interview question the run belongs to."""
    step: str | None = None
    """The step of the lesson."""
    place: str | None = None
    """The part of the step, if the run isn't the step's own: an experiment, a refutation or a sentence."""
    memory: dict[str, Any] = field(default_factory=dict)
    """The learner's actions in the lesson so far."""
    kept: dict[str, dict[str, Any]] = field(default_factory=dict)
    """The same for lessons the visitor has left, by lesson, the most recent last. Under `lesson/step`, it has
    their own run in a step that they've left."""
    lanes: list[dict[str, str | int | bool]] = field(default_factory=list)
    """The settings of each run in a comparison, on top of `settings`."""
    file: str | None = None
    """The text of a scenario the visitor supplied, in a file or a link. `scenario` is then `OWN`."""
    language: str | None = None
    """The language of the lesson; `None` for the original."""
    version: int = VERSION
    """The newest defaults there were when the run started."""
    case: dict[str, Any] | None = None
    """The design case, the design and the step, if the run is part of one: see `stored_request`."""
    client_names: dict[str, str] | None = None
    """The clients' names by their numbers, if the run goes on from one that had its own."""
    what_if: list[int] | None = None
    """For a "what if": how many of the file's commands are played, the time at which it then waits, and
    the time at which its story opens. An earlier release stored only the first two."""
    what_if_key: str | None = None
    """The key that its slide is about."""
    presented_by: str | None = None
    """For a speaker's live run: the source of the hall that started it."""
    recipe: str | None = None
    """For a link's run: the id of the recipe that it was following."""
