"""The pages that have a room of their own, and the run that each starts with."""

from __future__ import annotations

from dataclasses import replace

from server.runs.playground.recipes import VARIANTS, Variant
from server.runs.run.start import CALM, Start
from server.runs.run.twin import TWIN
from server.simulator.cluster.families import PEERS
from server.simulator.cluster.given_logs import NO_LOGS
from server.simulator.cluster.settings import SECOND, SETTINGS
from server.simulator.systems import TEXTBOOK, system_named
from server.simulator.systems.parameters import Value, Values
from server.simulator.systems.system import System

LEADER_WAIT_US = 60 * SECOND
"""Outlasts several split votes, and the 30 s that Sentinel takes to notice a crash."""


def new_playground(start: Start) -> Start:
    """Return a calm start or a recipe with the settings that suit a person at the buttons.

    These are part of the start, so stored rooms, links and lessons keep theirs."""
    if start.scenario == CALM and start.settings.get("logs", NO_LOGS) != NO_LOGS:
        start = replace(start, scenario=None)  # Nobody could take a calm start's first write.
    variant = VARIANTS.get(start.scenario or "")
    if start.scenario != CALM and variant is None:
        return start
    if start.lanes:
        return replace(start, lanes=[_added(start.settings | own, variant) | own for own in start.lanes])
    return replace(start, settings=_added(start.settings, variant) | start.settings)


def _added(chosen: Values, variant: Variant | None) -> dict[str, Value]:
    """Return the playground's settings for one run, except for those that it has chosen itself."""
    if PEERS.chosen_by in chosen:
        return {}
    system = system_named(chosen.get("system", variant.system if variant else TEXTBOOK.name))
    settings: dict[str, Value] = {"healthy-reads": True}
    if system is TEXTBOOK and "protocol" not in chosen:
        settings["discovery"] = "connections"  # Or the first write after a failover goes to the dead leader.
        settings["staggered-timeouts"] = True  # Or the first failover may be a split vote.
        settings["pre-vote"] = True  # Or healing a split deposes the healthy leader.
    if system.defaults.operation_timeout_us <= TEXTBOOK.defaults.operation_timeout_us:
        settings["leader-wait"] = LEADER_WAIT_US  # Or its clients give up before a failover is over.
    if variant is None or variant.needs_send_delay or not variant.steps:
        settings["send-delay"] = system.send_delay_us
    own = {*chosen, *(variant.settings if variant else ())}
    return {name: value for name, value in settings.items() if name not in own}


def playground_defaults(system: System) -> dict[str, Value]:
    """Return a new playground's settings, except for those that the system fixes or has a parameter for."""
    settings = system.configure(_added({"system": system.name}, None))
    taken = {*system.fixed, *system.refusals}
    for parameter in system.parameters.values():
        for value in (parameter.default, *parameter.examples):
            taken.update(parameter.to_settings(value))
    return {name: settings.value(name) for name in SETTINGS if name not in taken}


FIRST_COMPARISON = new_playground(
    Start(
        seed=7,
        scenario=CALM,
        lanes=[{"replication": "async"}, {"replication": "quorum"}, {"replication": "sync"}],
    )
)
RECORDING = "real-postgresql"
OWN_ROOMS: dict[str, Start | None] = {
    "case": None,
    "compare": FIRST_COMPARISON,
    "configuration": None,
    "home": Start(scenario="home-tour"),
    "lesson": None,
    "real": Start(scenario=RECORDING),
    "twin": Start(scenario=RECORDING + TWIN),
    "wall": None,
}
"""Pages that get their own room, so that they leave the visitor's main run alone, and the run that each
starts with. `None` is the run that new visitors see."""
FIRST_STARTS = {**OWN_ROOMS, "embed": Start(scenario="living-cluster")}
"""The same for all pages. An embed gets its room from its token, and has traffic because nobody drives it."""
FIRST_SCENARIO = CALM
"""The run that new visitors see."""


def room_key(visitor: str, page: object) -> str:
    """Return the key of the room that a visitor's page shows."""
    return f"{visitor}-{page}" if isinstance(page, str) and page in OWN_ROOMS else visitor


def first_start(page: object) -> Start | None:
    """Return the run that a page's new room starts with."""
    return FIRST_STARTS.get(page) if isinstance(page, str) else None
