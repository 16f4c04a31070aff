"""The calm start: a cluster of any system that has x=1 on every node, and nothing else going on."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.observers.captions.cues import cue_at
from server.observers.language.facts import replicas_of
from server.observers.narration.client_names import involves_other_client
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.start import CALM, OWN
from server.simulator.cluster.commands import Command, Write

if TYPE_CHECKING:
    from server.runs.run.run import Run

FIRST_WRITE = ScriptLine("write x 1", Write("x", "1"), 1)
SETTLING_US_MAX = 10_000_000
"""Some settings keep the write from some nodes for good. The run is then shown after this long."""
SETTLING_EVENTS_MAX = 3_000


def calm_scenario(version: int) -> Scenario:
    """Return the scenario, under the defaults of a version."""
    return Scenario(script=(FIRST_WRITE,), version=version)


def begins_calmly(scenario: Scenario, scenario_id: str | None) -> bool:
    """Return whether a run is a calm start, or a link or file that could have been made from one."""
    given = [line.action for line in scenario.script if isinstance(line.action, Command)]
    if scenario_id not in (CALM, OWN) or "clients" in scenario.settings:
        return False
    is_first = given[:1] == [FIRST_WRITE.action] and not scenario.script[0].at_us
    return is_first and not any(map(involves_other_client, given))


def settle(run: Run) -> None:
    """Play a calm start until its write is on every node and its captions are over."""
    while not (_is_everywhere(run) or run.awaits_delivery) and run.event_count < SETTLING_EVENTS_MAX:
        if (next_us := run.next_at_us()) is None or next_us > SETTLING_US_MAX:
            break
        run.advance(next_us)
    if (cue := cue_at(run.moment, run.now_us)) is not None and _is_everywhere(run):
        run.advance(cue["until_us"])


def _is_everywhere(run: Run) -> bool:
    write = run.state["operations"].get("1")
    if write is None or write["outcome"] == "pending":
        return False
    return all(write["key"] in each["store"] for each in replicas_of(run.state, write["shard"]).values())
