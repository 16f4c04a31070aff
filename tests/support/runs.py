"""Plays a run from a scenario or line by line, and reads what it tells."""

from __future__ import annotations

from server.runs.run.run import Run
from server.runs.run.scenario import Scenario

SECOND = 1_000_000


def played_out(scenario: Scenario) -> Run:
    """Return a run that has played its whole script."""
    run = Run(scenario=scenario)
    run.play_script()
    return run


def broken(run: Run) -> list[str]:
    """Return the script's expectations that didn't hold."""
    return [each.text for each in run.script.expectations if not each.held]


def come_true(scenario: Scenario) -> Run:
    """Return a run that has played its whole script, and check its expectations."""
    run = played_out(scenario)
    assert broken(run) == []
    return run


def play(run: Run, *lines: str) -> Run:
    """Give commands and return the run. `wait 2s` lets time pass, and `until …` waits for a condition."""
    for line in lines:
        word, _, rest = line.partition(" ")
        if word == "wait":
            run.advance(run.now_us + int(float(rest.removesuffix("s")) * SECOND))
        elif word == "until":
            condition, end_us = run.condition(rest), run.now_us + 60 * SECOND
            while not run.holds(condition):
                assert run.now_us < end_us, f"never came true: {rest}"
                run.step()
        else:
            run.command(line)
    return run


def sentences(run: Run) -> list[str]:
    """Return the narration since the last call."""
    return [step["text"] for step in run.take_steps() if step["text"]]


def told(run: Run) -> str:
    """Return the narration since the last call, as one text."""
    return " ".join(sentences(run))
