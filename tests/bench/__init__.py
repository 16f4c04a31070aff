"""`python -m server bench [PART…]`: measure speed on this machine, compared with a baseline.

This folder is installed with the package, so it can't use anything else in `tests/`.

Each measurement alternates with its baseline in the same run, so that a slow moment affects both. These
aren't tests: a missed target shows up as ✗ in the table and in the exit status.

- `core.py`: the cost of an event, compared with `peer.py`, the same protocol on SimPy.
- `pipeline.py`: what the picture, the judges and the narrator add to that.
- `modes.py`: a run in every mode, compared with playing those runs undrawn.
- `downloading.py`: the time and size of slides and animations.
- `mode_table.py`: presses, frames and a hundred visitors in the table of modes.
- `replaying.py`: how fast a stored room comes back, compared with the command `run`.
- `undoing.py`: how long *Undo* and a step take under the heaviest load.
- `starting.py`: how soon a new server sends its first page, compared with bare Flask-SocketIO.
- `checking.py`: how long the linearizability checker takes.
- `arriving.py`: what a page fetches, and how soon a distant browser shows its picture.
- `browser.py`: time from click to paint and frames per second, compared with the bare pages of `echo.py`.
- `sweeping.py`: how long a sweep takes on two cores.
- `explaining.py`: how long *Why?* takes.
- `practising.py`: how long a new practice question takes.
- `losses.py`: how long the search for a lost write takes.
- `lab.py`: how long `lab check` takes for all six stages. `lab_page.py` times the lab in a browser.
- `crowd.py`: how late events are when many rooms are open, and what a very busy one costs.
- `neighbours.py`: how long a visitor waits for answers beside the heaviest allowed one.
- `classroom.py`: answers, speed and memory while a hundred learners do a lesson together.
- `cases.py`: how soon the run of a design case starts, and what it costs while it plays.
- `engine.py`: whether lessons keep up under Pyodide. `walk.py` does them there and here.
- `static_site.py`: how soon a lesson from plain files shows and answers, compared with bare Pyodide.
- `dragging.py`: how soon the picture follows a lesson's slider, and a visitor's own crash.
- `dialling.py`: how soon the columns follow a dial, and how long a class that turns them waits for answers.
- `budget.py`: a server's memory with a class, the heaviest traffic, second runs and 200 abandoned rooms.
- `inspecting.py`: how soon a tab of Inspect opens after ten minutes of traffic, and its frames.
- `slow_phone.py`: the frames of a task and of an article on a slow phone.
- `typing_ahead.py`: how soon the results of a search follow a key, compared with MiniSearch alone.
- `lecture.py`: how fast a full hall votes and hears of a press, compared with `bare_hall.py`; its phones are
  in `websockets.py`.
- `presenting.py`: how soon a standard figure is on the wall.
- `editing.py`: how soon the lecture editor opens, and follows a click or a key.
- `walkthrough.py`: how soon an interview answer's next sentence moves.
- `premises.py`: how soon a lesson's step shows its resting picture.
- `story.py`: how soon each step of *The whole pattern* opens.
- `turning.py`: how soon the wall turns a PDF's page, compared with pdf.js alone.
- `homework.py`: how fast a large class hands in and its results open, compared with `bare_homework.py`.
- `workers.py`: how many rooms two workers hold, compared with one. `school.py` starts them behind nginx.
- `real.py`: how fast real PostgreSQL starts, and how fast its events reach the page.
- `measure.py`, `report.py`: alternate the measurements and format the table.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Sequence

from . import (
    arriving,
    browser,
    budget,
    cases,
    checking,
    classroom,
    core,
    crowd,
    dialling,
    downloading,
    dragging,
    editing,
    engine,
    explaining,
    homework,
    inspecting,
    lab,
    lab_page,
    lecture,
    losses,
    mode_table,
    modes,
    neighbours,
    pipeline,
    practising,
    premises,
    presenting,
    real,
    replaying,
    slow_phone,
    starting,
    static_site,
    story,
    sweeping,
    turning,
    typing_ahead,
    undoing,
    walkthrough,
    workers,
)
from .report import Row, format_table

PARTS: dict[str, Callable[[], list[Row]]] = {
    "core": core.core,
    "flat": core.flat,
    "memory": core.memory,
    "pipeline": pipeline.pipeline,
    "modes": modes.modes,
    "table": mode_table.measure_table,
    "replay": replaying.replay,
    "undo": undoing.undo,
    "start": starting.start,
    "check": checking.check,
    "arrival": arriving.arrival,
    "page": lambda: [*browser.page(), *typing_ahead.find()],
    "rooms": crowd.rooms,
    "neighbours": neighbours.neighbours,
    "class": classroom.whole_class,
    "sweep": sweeping.sweep,
    "why": explaining.why,
    "practice": practising.practice,
    "search": losses.search,
    "lab": lambda: [*lab.lab(), *lab_page.in_browser()],
    "shards": crowd.shards,
    "case": cases.case,
    "engine": engine.engine,
    "site": static_site.site,
    "drag": dragging.drag,
    "traffic": dialling.traffic,
    "budget": budget.budget,
    "inspect": inspecting.open_tabs,
    "phone": slow_phone.phone,
    "lecture": lecture.lecture,
    "present": presenting.present,
    "editor": editing.edit,
    "download": downloading.download,
    "walkthrough": walkthrough.walk_through,
    "premises": premises.open_steps,
    "story": story.open_story,
    "pdf": turning.turn,
    "homework": homework.homework,
    "workers": workers.workers,
    "real": real.real,
}
"""The parts of the benchmark, by name."""

ALL_MET, MISSED, BAD_USE = 0, 1, 2
"""Exit statuses: all targets met, a target missed, unknown part."""


def main(parts: Sequence[str] = ()) -> int:
    """Measure the named parts, or all of them, print the results as one table and return the exit status."""
    unknown = [part for part in parts if part not in PARTS]
    if unknown:
        print(f"There is no part {unknown[0]} of the benchmark. Parts: {', '.join(PARTS)}.", file=sys.stderr)
        return BAD_USE
    rows: list[Row] = []
    for part in [part for part in PARTS if not parts or part in parts]:
        print(f"Measuring {part} …", file=sys.stderr, flush=True)
        rows += PARTS[part]()
    print(format_table(rows))
    verdicts = [row.is_met for row in rows if row.is_met is not None]
    print(f"Targets missed: {verdicts.count(False)} of {len(verdicts)}.", file=sys.stderr)
    return ALL_MET if all(verdicts) else MISSED
