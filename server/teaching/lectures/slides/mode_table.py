"""Records the table of modes, for its page and as slides: each press plays a row, or asks about it first."""

from __future__ import annotations

import gzip
import json
from collections.abc import Sequence
from dataclasses import replace
from functools import partial
from itertools import accumulate, groupby, pairwise
from typing import Any

from server.runs.playground.mode_table import Row, RowPlay, Table, TableState
from server.runs.run.frames import StepFrame
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import listed
from server.simulator.systems.loader import TEXTBOOK
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lectures.slides.deck import SKIP, Deck, Draft, Shot
from server.teaching.lectures.slides.recorder import Part, Recorder, packed, skip, steps_until
from server.teaching.lectures.slides.schema import SlideBeat, SlideQuestion
from server.work import Work

MOMENTS = frozenset({
    "entry.appended", "copies.released", "entry.received", "write.acknowledged", "read.answered",
    "operation.ended", "leader.started",
})  # fmt: skip
"""The events between which playback takes its time. An election or a timeout passes as one gap."""
SLOWER = 1.5
GAP_MS_MIN, GAP_MS_MAX = 450, 1_400
OPENING = "You send three clusters the same write, x=2, and they get the same fault."
ADVICE = "Which should you choose?"


def check_votes(table: Table, votes: Sequence[str]) -> None:
    """Raise `CommandRefused` unless these are ids of rows."""
    known = [row.id for row in table.rows]
    for name in votes:
        if name not in known:
            raise CommandRefused(f"The table has no row called {name[:60]}. Rows: {', '.join(known)}.")


def table_deck(clips: Clips, title: str, table: Table, votes: Sequence[str]) -> Work[Deck]:
    """Play every row, and lay the table out. The rows in `votes` are asked first."""
    table = replace(table, rows=_votes_first(table.rows, votes))
    whole, played = yield from _measured(clips, table)

    def shot(row: Row, part: Part, filled: int, /, **changes: Any) -> Shot:
        """Return a picture with only the rows that the hall has seen."""
        rows = [each if place < filled else {**each, "cells": []} for place, each in enumerate(whole["rows"])]
        state = {**whole, "rows": rows, "row": row.id, **changes}
        return Shot(_recipe(table, row), part, {"kind": "table", "table": state})

    first, last = table.rows[0], table.rows[-1]
    aside = "Think of yourself as a shop, and of x as a price."
    if table.system != TEXTBOOK.name:
        title, aside = f"{table.title}: {title}", table.scale
    fields: dict[str, Any] = {"title": title, "html": prose.paragraph(f"{OPENING} {aside}")}
    opening = shot(first, "before", 0, row=None)
    drafts = [Draft(f"{first.id}/start", "words", f"Show “{title}”", fields, opening, paper="nothing")]
    for place, (row, clip) in enumerate(zip(table.rows, played, strict=True)):
        fields = {"title": row.title, "crumb": ""}
        result = {**fields, "html": prose.paragraph(row.says)}
        if row.id in votes:
            options, counted = [list(each) for each in row.options], clip.facts["counted"]
            right = [options.index(counted) + 1]
            why = [row.says if each == counted else "" for each in options]
            fields |= {"question": _question(table, row), "right": right}
            result |= {**fields, "answer": {"right": right, "why": why}}
            asked = {**fields, "title": row.ask}
            drafts.append(
                Draft(f"{row.id}/ask", "ask", "Ask the question", asked, shot(row, "before", place))
            )
        else:
            fields["html"] = prose.paragraph(row.ask)
        playing, after = shot(row, "playing", place + 1), shot(row, "after", place + 1)
        drafts.append(Draft(f"{row.id}/run", "run", row.press, fields, playing, paper="nothing"))
        is_printed = row is last or row.id in votes
        drafts.append(
            Draft(f"{row.id}/result", "result", SKIP, result, after, paper=None if is_printed else "nothing")
        )
    fields = {"title": ADVICE, "crumb": "", "html": prose.paragraph(table.ending)}
    ending = shot(last, "after", len(table.rows), row=None, shows_advice=True)
    drafts.append(Draft("advice/words", "words", ADVICE, fields, ending, paper="answer"))
    return Deck(clips, title, drafts, {row.id: row.title for row in table.rows} | {"advice": ADVICE})


def page_recipe(clips: Clips, table: Table) -> ClipRecipe:
    """Return the recipe of a clip whose `data` is a `TablePage`, as gzipped JSON."""

    def make() -> Work[Clip]:
        whole, played = yield from _measured(clips, table)
        rows = {}
        for row, clip in zip(table.rows, played, strict=True):
            recording = json.loads(gzip.decompress(clip.spans[0].parts["playing"].data))
            rows[row.id] = {"press": row.press, "ask": row.ask, "says": row.says, "recording": recording}
            yield
        words = {"opening": OPENING, "scale": table.scale, "advice": ADVICE, "ending": table.ending}
        return Clip(facts={"data": (yield from packed({"table": whole, "rows": rows, **words})).data})

    return ClipRecipe(("table", table.system), make)


def _votes_first(rows: Sequence[Row], votes: Sequence[str]) -> tuple[Row, ...]:
    """Put a vote before the other rows with its fault, because their pictures would answer it."""
    ordered: list[Row] = []
    for _, alike in groupby(rows, lambda row: row.fault):
        ordered += sorted(alike, key=lambda row: bool(row.fault) and row.id not in votes)
    return tuple(ordered)


def _question(table: Table, row: Row) -> SlideQuestion:
    def words(columns: Sequence[int]) -> str:
        names = [f"*{table.columns[place]['name']}*" for place in columns]
        if len(names) == 1 and "only" not in names[0]:
            return f"Only {names[0]}"
        return {0: "None of them", 3: "All three"}.get(len(names)) or listed(names)

    options = [words(each) for each in row.options]
    return {"id": row.id, "ask": row.ask, "premise": "", "options": options, "is_vote": True}


def _measured(clips: Clips, table: Table) -> Work[tuple[TableState, list[Clip]]]:
    """Return the table with all its cells, and each row's clip."""
    played = []
    for row in table.rows:
        clip = yield from clips.clip(_recipe(table, row))
        if clip.problem:
            raise CommandRefused(clip.problem)
        played.append(clip)
    cells = (cell for clip in played for cell in clip.facts["cells"])
    return {
        "columns": table.columns,
        "rows": [
            {
                "id": row.id,
                "title": row.title,
                "short_title": row.short or row.title,
                "cells": clip.facts["cells"],
            }
            for row, clip in zip(table.rows, played, strict=True)
        ],
        "longest_us": max(cell["wait_us"] or 0 for cell in cells if not cell["note"]),
        "row": None,
        "shows_advice": False,
    }, played


def _recipe(table: Table, row: Row) -> ClipRecipe:
    return ClipRecipe(("table", table.system, row.id), partial(_recorded, table, row))


def _recorded(table: Table, row: Row) -> Work[Clip]:
    play = RowPlay(table, row)
    yield from skip(play.lanes, steps_until(play.lanes, lambda: False))
    play.begin()
    span = yield from Recorder(play.lanes).record(steps_until(play.lanes, lambda: False), pace=_beats)
    counted = play.counted()
    return Clip((span,), {"counted": counted, "cells": (yield from play.cells())})


def _beats(steps: Sequence[StepFrame], from_us: int, until_us: int) -> list[SlideBeat]:
    """Return a pace at which a hop of 0.3 ms can be followed, and a wait of 30 s is soon over."""
    moments_us = sorted({from_us, until_us, *(step["at_us"] for step in steps if step["name"] in MOMENTS)})
    gaps_ms = (
        min(max(GAP_MS_MIN, round(SLOWER * (late - early) / 1000)), GAP_MS_MAX)
        for early, late in pairwise(moments_us)
    )
    positions_ms = accumulate(gaps_ms, initial=0)
    return [{"at_us": us, "position_ms": ms} for us, ms in zip(moments_us, positions_ms, strict=True)]
