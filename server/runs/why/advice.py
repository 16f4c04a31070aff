"""Tries the commands that an answer to *Why?* recommends. Advice that hasn't worked on a copy isn't given."""

from __future__ import annotations

from contextlib import suppress
from dataclasses import replace

from server.observers.language import print_command
from server.observers.mechanisms.catalogue import Diagnosis, Story
from server.runs.run.trial import Budget, Trial
from server.runs.why.outcomes import AskedOutcome
from server.runs.why.search import Replays
from server.simulator.cluster.commands import CommandRefused, Write
from server.simulator.cluster.settings import SECOND
from server.work import Work

EVENTS_MAX = 30_000
PATIENCE_US = 30 * SECOND
PROBE_KEY = "probe"


def works(replays: Replays, outcome: AskedOutcome, until_us: int) -> Work[bool]:
    """Return whether the nodes that an answer advises on show a new write after its repair, if it has one."""
    told = [each for each in outcome.clauses() if each.role == "outlook"]
    if outcome.diagnosis is None or not outcome.diagnosis.story.repair or not told:
        return True
    copy = yield from replays.played_without((), until_us)
    trial, account = Trial(copy, Budget(EVENTS_MAX)), copy.account
    with suppress(CommandRefused):  # This includes `OverBudget`.
        trial.give(*outcome.diagnosis.story.repair)
        yield from trial.play_to(until_us + SECOND)
        trial.give(print_command(Write(PROBE_KEY, "1", "1", told[0].other)))
        replicas = [account.replica(node) for node in told[0].nodes]
        return (
            yield from trial.until(lambda: all(PROBE_KEY in each.store for each in replicas), PATIENCE_US)
        )
    return False


def left_out(outcome: AskedOutcome) -> AskedOutcome:
    """Return an outcome whose story recommends no repair."""
    if outcome.diagnosis is None or not (told := outcome.diagnosis.story).repair:
        return outcome
    longer = (each for each in told.longer if each.role != "outlook")
    story = Story((*told.without("outlook"),), longer=(*longer,))
    return replace(outcome, diagnosis=Diagnosis(outcome.diagnosis.mechanism, story))
