"""Replays the run behind a picture from its start, for its space-time figure. Most are never asked for."""

from __future__ import annotations

from copy import deepcopy
from functools import partial
from typing import Any

from server.runs.playground.play import PlaygroundRun
from server.runs.run.frames import StepFrame
from server.runs.run.rerun import figure_steps
from server.runs.run.run import Run
from server.runs.sharing.links import SharedRun, scenario_of
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips, fingerprint
from server.teaching.lectures.slides.recorder import ClipSpan, Packed, packed, skip, steps_until
from server.work import Work

STEPS_MAX = 10_000
"""A longer history loses its beginning."""


def history_of(
    shared: SharedRun, from_us: int = 0, names: dict[str, str] | None = None
) -> Work[dict[str, Any]]:
    """Return a run from a moment on as a `SlideRecording`, whose one beat is its end.

    `names` replaces the usual names of its clients. Raises `CommandRefused`."""
    scenario = scenario_of(shared, "")
    run = Run(scenario=scenario) if names is None else PlaygroundRun(scenario, None, names)
    pieces: list[tuple[object, list[StepFrame]]] = [(run.blank_state(), [])]
    if from_us > 0:
        yield from skip(run, steps_until(run, lambda: False, from_us - 1))
        pieces = [(deepcopy(run.state), [])]
    for _ in steps_until(run, lambda: False, shared.end_us):
        pieces[-1][1].extend(figure_steps(run))
        if len(pieces[-1][1]) > STEPS_MAX // 2:
            pieces = [pieces[-1], (deepcopy(run.state), [])]
        yield
    pieces[-1][1].extend(figure_steps(run))
    return {
        "state": pieces[0][0],
        "steps": [step for _, steps in pieces for step in steps],
        "beats": [{"at_us": shared.end_us, "position_ms": 0}],
        "start": run.start,
    }


def offer_history(
    clips: Clips, shared: SharedRun, recording: str, from_us: int = 0, names: dict[str, str] | None = None
) -> str:
    """Return the key of the history that ends in a recording. It's made when a page fetches it."""
    key = fingerprint(repr(shared), recording, from_us)[:24]
    clips.offer(key, ClipRecipe(key, partial(_recorded, shared, key, from_us, names)))
    return key


def _recorded(shared: SharedRun, key: str, from_us: int, names: dict[str, str] | None) -> Work[Clip]:
    file = yield from packed((yield from history_of(shared, from_us, names)))
    return Clip((ClipSpan({"after": Packed(key, file.data)}, (), ()),))
