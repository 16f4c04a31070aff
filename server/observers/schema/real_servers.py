"""Real servers, and how a run on them differs from the simulator's."""

from __future__ import annotations

from typing import TypedDict


class BeliefState(TypedDict):
    """A real server's view of the cluster."""

    says: str
    truth: str
    """The facts that it hasn't noticed; empty if it's right."""


class RealState(TypedDict):
    """The real servers behind a run, and how much their watcher can see."""

    server: str
    is_live: bool
    """True until the servers stop; false in a recording."""
    seen: list[str]
    inferred: list[str]
    unseen: list[str]
    beliefs: dict[str, BeliefState]


class DifferenceState(TypedDict):
    """One question that real servers and their simulated twin answer differently."""

    about: str
    real: str
    simulated: str
    actor: str | None
    expectation: str | None
