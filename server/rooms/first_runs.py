"""The pages that have a room of their own, and the run that each starts with."""

from __future__ import annotations

from dataclasses import replace

from server.cluster.families import PEERS
from server.cluster.given_logs import NO_LOGS
from server.cluster.settings import SECOND
from server.playground.recipes import VARIANTS
from server.run.start import CALM, Start
from server.run.twin import TWIN
from server.systems import SYSTEMS, TEXTBOOK

SEND_DELAY_US = 3 * SECOND
"""Leaves a person over two seconds between an asynchronous OK and the moment its copies leave."""


def new_playground(start: Start) -> Start:
    """Return a calm start or a recipe with the settings that suit a person at the buttons.

    These are part of the start, so stored rooms, links and lessons keep theirs."""
    if start.scenario == CALM and start.settings.get("logs", NO_LOGS) != NO_LOGS:
        start = replace(start, scenario=None)  # Nobody could take a calm start's first write.
    variant = VARIANTS.get(start.scenario or "")
    if start.scenario != CALM and variant is None:
        return start
    system = variant.system if variant else TEXTBOOK.name
    runs = [{"system": system, **start.settings, **own} for own in start.lanes or [{}]]
    if any(PEERS.chosen_by in each for each in runs):
        return start
    settings: dict[str, str | int | bool] = {}
    if all(each["system"] == TEXTBOOK.name and "protocol" not in each for each in runs):
        settings["discovery"] = "connections"  # Or the first write after a failover goes to the dead leader.
    if (variant is None or variant.needs_send_delay) and "send-delay" not in start.settings:
        settings |= _send_delay({str(each["system"]) for each in runs})
    return replace(start, settings=settings | start.settings)


def _send_delay(systems: set[str]) -> dict[str, int]:
    """Return the wait before sending, and longer timeouts where it would use up over half of one."""
    settings = {"send-delay": SEND_DELAY_US}
    system = SYSTEMS.get(systems.pop())
    if system is None or systems:  # The runs of a comparison share these settings.
        return settings
    for name in ("operation-timeout", "semi-sync-timeout"):
        timeout_us = int(system.defaults.value(name))
        if 0 < timeout_us < 2 * SEND_DELAY_US:
            settings[name] = timeout_us + SEND_DELAY_US
    return settings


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
    "home": Start(scenario="unsent-write"),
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
