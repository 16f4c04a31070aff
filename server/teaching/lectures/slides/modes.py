"""The slides of a scenario in every mode: each press adds a row. They share one still, which has no steps."""

from __future__ import annotations

import gzip
import json
from collections.abc import Hashable
from dataclasses import replace
from functools import partial

from server.runs.playground.every_mode import EveryMode
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.runs.sharing.links import shared_run
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips, fingerprint
from server.teaching.lectures.slides.deck import Draft, Shot
from server.teaching.lectures.slides.recorder import ClipSpan, Side, packed, skip, steps_until
from server.teaching.lectures.slides.schema import ModesPage
from server.work import Work

KEY = "Each orange bar is a write, as tall as its wait, and × one without an OK. Blue ticks are stale reads."


def mode_drafts(clips: Clips, name: Hashable, scenario: Scenario) -> Work[list[Draft]]:
    """Play a scenario in every mode, and lay it out. Raises `CommandRefused`."""
    recipe = ClipRecipe(name, partial(_recorded, scenario))
    clip = yield from clips.clip(recipe)
    if not clip.spans:
        raise CommandRefused(clip.problem)
    drafts = []
    for count, side in enumerate(clip.spans[0].last, 1):
        is_last = side is clip.spans[0].last[-1]
        words = clip.facts["says"] if is_last else f"Every mode gets the same requests and faults. {KEY}"
        fields = {"title": scenario.title, "html": prose.paragraph(f"{words} {clip.facts['note']}")}
        shot = Shot(recipe, "after", {"kind": "modes", "rows": count})
        draft = Draft(
            "run/about/1" if is_last else f"run/{count}", "words", f"Show {side.title}", fields, shot
        )
        draft.paper = None if is_last else "nothing"
        draft.notes = [{"label": "About", "lines": [scenario.about or KEY]}]
        drafts.append(draft)
    return drafts


def modes_page(clips: Clips, scenario: Scenario) -> Work[ModesPage]:
    """Play a scenario in every mode, and return all its rows at once. Raises `CommandRefused`."""
    clip = yield from clips.clip(
        ClipRecipe(("scenario", fingerprint("", scenario)), partial(_recorded, scenario))
    )
    if not clip.spans:
        raise CommandRefused(clip.problem)
    still = json.loads(gzip.decompress(clip.spans[0].parts["after"].data))
    return {
        "title": scenario.title, "says": clip.facts["says"], "note": clip.facts["note"],
        "rows": still["rows"], "from_us": still["from_us"], "until_us": still["beats"][0]["at_us"],
    }  # fmt: skip


def _recorded(scenario: Scenario) -> Work[Clip]:
    run = Run(scenario=scenario, is_drawn=False)
    run.keeps_costs = True
    yield from skip(run, steps_until(run, lambda: run.script.is_done))
    modes, rows, sides = EveryMode(run), [], []
    for mode in modes.modes:
        row, played = yield from modes.play(mode)
        rows.append(row)
        sides.append(Side(mode.name, shared_run(run if row["is_own"] else played), {}))
    beats = [{"position_ms": 0, "at_us": modes.until_us}]
    still = yield from packed({"rows": rows, "from_us": modes.from_us, "beats": beats})
    first = tuple(each._replace(run=replace(each.run, commands=(), end_us=0, digest=None)) for each in sides)
    facts = {"says": modes.says, "note": modes.note}
    return Clip((ClipSpan({"after": still}, first, tuple(sides)),), facts, run.notice)
