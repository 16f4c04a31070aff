"""The pages that have a room of their own, and the run that each starts with."""

from __future__ import annotations

from dataclasses import replace

from server.cluster.families import PEERS
from server.cluster.given_logs import NO_LOGS
from server.playground.recipes import VARIANTS
from server.run.start import CALM, Start
from server.run.twin import TWIN
from server.systems import TEXTBOOK


def new_playground(start: Start) -> Start:
    """Return a start with clients that notice a crash, if it's the textbook's calm start or a recipe.

    Otherwise the first write after a failover goes to the dead leader. The setting is part of the start, so
    stored rooms, links and lessons keep theirs."""
    if start.scenario == CALM and start.settings.get("logs", NO_LOGS) != NO_LOGS:
        start = replace(start, scenario=None)  # Nobody could take a calm start's first write.
    variant = VARIANTS.get(start.scenario or "")
    if start.scenario != CALM and (variant is None or variant.system != TEXTBOOK.name):
        return start
    runs = [start.settings | own for own in start.lanes or [{}]]
    if any(
        each.get("system", TEXTBOOK.name) != TEXTBOOK.name or not _OTHER_FAMILY.isdisjoint(each)
        for each in runs
    ):
        return start
    return replace(start, settings={"discovery": "connections", **start.settings})


_OTHER_FAMILY = {"protocol", PEERS.chosen_by}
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
    "home": Start(scenario="first-write"),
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
