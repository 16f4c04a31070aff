"""The card of a run with given logs: says who can win."""

from __future__ import annotations

from typing import TypedDict

from server.observers.narration.ballots import briefly
from server.observers.narration.words import listed
from server.runs.run.run import Run
from server.simulator.cluster import Simulation
from server.simulator.cluster.candidacies import Candidacy, who_can_win
from server.simulator.cluster.commands import refuse
from server.simulator.cluster.phrases import counted
from server.work import Work


class Chance(TypedDict):
    """The outcome of one node's election."""

    node: str
    wins: bool
    says: str
    reasons: list[str]
    """One line for each other node, or why this one can't stand."""


class Winners(TypedDict):
    """The answer to *Who can win?*"""

    says: str
    chances: list[Chance]


def find_winners(run: object) -> Work[Winners]:
    """Let each node of a run stand for election in a copy. Raises `CommandRefused`."""
    if not isinstance(run, Run) or not isinstance(run.simulation, Simulation):
        refuse("Only a single simulated cluster can try its elections.")
    found, say = (yield from who_can_win(run.simulation)), run.system.wording.say
    winners = [node for node, each in found.items() if each.wins]
    needed = counted(max(each.needed for each in found.values()), "vote")
    chances: list[Chance] = [
        {
            "node": node,
            "wins": each.wins,
            "says": _outcome(each),
            "reasons": [*map(say, _reasons(each, list(found)))],
        }
        for node, each in found.items()
    ]
    return {"says": say(f"{listed(winners or ['No node'])} can win. It takes {needed}."), "chances": chances}


def _outcome(candidacy: Candidacy) -> str:
    if candidacy.obstacle:
        return "already leads" if candidacy.wins else "can't stand"
    count = 1 + sum(each.is_granted for each in candidacy.ballots)
    if not candidacy.wins:
        return (
            f"loses with {counted(count, 'vote')}"
            if count < candidacy.needed
            else "doesn't get its votes in time"
        )
    later = ", on a later try" if candidacy.rounds > 1 else ""
    return f"wins with {counted(count, 'vote')}{later}"


def _reasons(candidacy: Candidacy, nodes: list[str]) -> list[str]:
    if candidacy.obstacle:
        return [candidacy.obstacle]
    answers = {candidacy.node: "votes for itself"} | {
        each.voter: f"says {'yes' if each.is_granted else 'no'}: "
        + briefly(each.reason, each.candidate_last, each.own_last)
        for each in candidacy.ballots
    }
    return [f"{node} {answers.get(node, 'gives no answer')}" for node in nodes]
