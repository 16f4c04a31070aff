"""Does a lesson on an engine, as its page would. It also runs under Pyodide, so it imports only `server`.

The engine's clock stands still while it works, so that it does the same work under any Python. Each tick is
timed from outside.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from server.hosts.in_browser import Engine
from server.runs.run.outcome import outcome_of
from server.runs.run.run import Run
from server.teaching.lessons.blocks.questions import Question
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.ticker import TICK_SECONDS

TICKS_MAX = 20_000


class Refused(Exception):
    """The engine has refused a press."""


def scene_outcome(catalogue: Catalogue, name: str) -> str:
    """Return a scene's outcome as JSON, with the hash of its trace."""
    run = Run(scenario=catalogue.scenarios[name])
    run.play_script()
    return json.dumps(outcome_of(run))


class Walk:
    """One learner's way through a lesson, a question or a design case."""

    def __init__(self, catalogue: Catalogue, timer: Callable[[], float]) -> None:
        self._library, self._timer, self._now = catalogue.library, timer, 0.0
        self._engine = Engine(catalogue, lambda: self._now)
        self.json_bytes = 0
        """All that the engine has sent so far."""
        self._digest = hashlib.sha256()
        self._waits: list[tuple[float, str]] = []
        self._speeds: list[tuple[float, float, str]] = []
        self._tell(type="connect", socket=1, auth={})

    def through(self, name: str) -> str:
        """Do everything that plays. Return JSON: the longest wait for an answer, the playback that's slowed
        most, the one that takes the largest share of a core, and a digest of all that was shown."""
        if name in self._library.design_cases:
            self._do_case(name)
        else:
            self._do_lesson(name)
        speeds = self._speeds or [(1.0, 0.0, "")]
        slowest, busiest = min(speeds), max(speeds, key=lambda each: each[1])
        return json.dumps(
            {
                "wait": max(self._waits),
                "speed": [slowest[0], slowest[2]],
                "share": busiest[1:],
                "shown": self._digest.hexdigest(),
            }
        )

    def _do_lesson(self, name: str) -> None:
        for number, step in enumerate(self._library.find(name).steps):
            first = {"action": "open", "lesson": name, "step": step.id} if number == 0 else {"action": "next"}
            place = f"{name}/{step.id}"
            self._press(place, "lesson", **first, still=step.setup is None or step.setup.is_still)
            self._answer(place, [each for each in step.questions if each.block == "predict"])
            for run in step.experiments:
                self._press(f"{place}: {run.id}", "lesson", action="run", run=run.id)
            for item in step.sentences:
                self._press(f"{place}: {item.id}", "lesson", action="sentence", item=item.id)
            if step.task is not None and step.task.solution:
                self._press(f"{place}: solution", "lesson", action="show")

    def _answer(self, place: str, questions: list[Question]) -> None:
        for question in questions:
            ids = [each.id for each in question.options]
            answer = {"number": 1, "many": ids[:1], "order": ids}.get(question.choice) or ids[0]
            self._press(place, "lesson", action="answer", question=question.id, answer=answer)

    def _do_case(self, name: str) -> None:
        case = self._library.design_cases[name]
        self._press(f"{name}: design", "case", case=name, part="design")
        self._press(f"{name}: estimate", "case", case=name, part="estimate")
        with suppress(Refused):  # The design decides how many steps there are.
            for step in range(len(case.steps)):
                self._press(f"{name}: break {step}", "case", case=name, part="break", step=step)

    def _press(self, place: str, event: str, **payload: object) -> None:
        """Send a request, and tick until what it started has played."""
        seconds, out = self._tell(type="event", socket=1, id=1, name=event, payload=payload)
        if not out[-1]["payload"]["ok"]:
            raise Refused(f"{place}: {out[-1]['payload']['error']['says']}")
        ticks = []
        while len(ticks) < TICKS_MAX:
            (room,) = self._engine.rooms.table.by_key.values()
            is_loading, shown = room.is_loading, room.run.lesson
            if not is_loading and not (
                room.playback.playing and (shown is None or shown["playing"] is not None)
            ):
                break
            self._now += TICK_SECONDS
            spent, _ = self._tell(type="tick")
            if is_loading:
                seconds += spent
            else:
                ticks.append(spent)
        self._waits.append((seconds, place))
        if len(ticks) * TICK_SECONDS >= 1:  # Nobody could tell the speed of less.
            due = len(ticks) * TICK_SECONDS
            self._speeds.append(
                (due / sum(max(each, TICK_SECONDS) for each in ticks), sum(ticks) / due, place)
            )

    def _tell(self, **message: object) -> tuple[float, list[dict[str, Any]]]:
        began_at = self._timer()
        text = self._engine.handle(json.dumps(message))
        seconds = self._timer() - began_at
        self.json_bytes += len(text.encode())
        # Since Python 3.12, `sum` rounds less, which shows in the last digit of a playback's rate.
        out = json.loads(text, parse_float=lambda each: f"{float(each):.6g}")["out"]
        self._digest.update(json.dumps(out, sort_keys=True).encode())
        return seconds, out
