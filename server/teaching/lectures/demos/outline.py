"""A demo as the editor shows and changes it, so that the editor needn't read or write YAML."""

from __future__ import annotations

import json
from dataclasses import dataclass, replace
from typing import Annotated, Literal, TypedDict

from annotated_types import MaxLen

from server.observers.language import Wait
from server.runs.run.branches import TimedCommand
from server.runs.run.scenario import MARKS, Scenario, Stop
from server.runs.run.scenario_reader import SENTENCE_CHARACTERS_MAX
from server.runs.run.scenario_writer import write_scenario
from server.runs.sharing.exchange import own_scenario
from server.runs.sharing.links import SharedRun
from server.simulator.cluster.commands import Command, CommandRefused
from server.teaching.lectures.demos.questions import offers_at
from server.teaching.lectures.demos.steps import demo_of
from server.teaching.lectures.slides import address_of
from server.teaching.lectures.slides.decks import linked_scenario
from server.teaching.lectures.slides.scenarios import predictions_of
from server.work import Work


@dataclass(frozen=True, slots=True)
class EditedStop:
    """A stop as the editor sends it back."""

    line: int
    sentence: Annotated[str, MaxLen(SENTENCE_CHARACTERS_MAX)]
    marks: list[Literal["answer", "end slides", "start slides"]]
    prediction: str


@dataclass(frozen=True, slots=True)
class DemoRequest:
    """Open a link or a scenario file as a demo, and perhaps change it or find its questions."""

    link: str = ""
    file: str = ""
    stops: list[EditedStop] | None = None
    offers_at: int | None = None
    """The line of the stop whose questions are wanted."""


class DemoStop(TypedDict):
    """A stop of a demo."""

    line: int
    sentence: str
    marks: list[str]
    prediction: str
    """The question that's asked there, as JSON; empty if there's none."""


class DemoOffer(TypedDict):
    """A question that can be asked at a stop."""

    prediction: str
    answer_line: int


class DemoOutline(TypedDict):
    """A demo in the editor."""

    ok: Literal[True]
    file: str
    address: str | None
    """Opens its run in the playground."""
    stops: list[DemoStop]
    """Empty if somebody wrote the script by hand. Writing it again would lose their comments."""
    offers: list[DemoOffer]


def demo_outline(request: DemoRequest) -> Work[DemoOutline]:
    """Return a demo after the changes that a request asks for. Raises `CommandRefused`."""
    file, scenario = (
        request.file,
        linked_scenario(request.link) if request.link else own_scenario(request.file),
    )
    if request.link or (_is_recorded(scenario) and not scenario.stops and not scenario.source):
        title = "" if request.link else scenario.title
        scenario = yield from demo_of(replace(scenario, title=title, stops=()))
        file = write_scenario(scenario)
    has_comments = "#" in file and file != write_scenario(scenario)
    if not _is_recorded(scenario) or scenario.source or has_comments:
        return {"ok": True, "file": file, "address": None, "stops": [], "offers": []}
    if request.stops is not None:
        file = write_scenario(replace(scenario, stops=tuple(map(_read_stop, request.stops))))
        predictions_of(scenario := own_scenario(file))
    offers = [] if request.offers_at is None else (yield from offers_at(scenario, request.offers_at))
    return {
        "ok": True,
        "file": file,
        "address": address_of(_shared(scenario)),
        "stops": [*map(_shown_stop, scenario.stops)],
        "offers": [{"prediction": json.dumps(fields), "answer_line": line} for fields, line in offers],
    }


def _shown_stop(stop: Stop) -> DemoStop:
    prediction = "" if stop.prediction is None else json.dumps(stop.prediction)
    return {"line": stop.line, "sentence": stop.sentence, "marks": [*stop.marks], "prediction": prediction}


def _read_stop(stop: EditedStop) -> Stop:
    try:
        prediction = dict(json.loads(stop.prediction)) if stop.prediction else None
    except (ValueError, TypeError, RecursionError):
        raise CommandRefused("A stop's prediction has to be a JSON object.") from None
    marks = tuple(each for each in MARKS if each in stop.marks)
    return Stop(stop.line, " ".join(stop.sentence.split()), marks, prediction)


def _is_recorded(scenario: Scenario) -> bool:
    """Return whether a script is what the playground writes: timed commands, and a wait for its end."""
    *given, last = scenario.script or [None]
    is_timed = all(each and each.at_us is not None and isinstance(each.action, Command) for each in given)
    return is_timed and last is not None and last.at_us is None and isinstance(last.action, Wait)


def _shared(scenario: Scenario) -> SharedRun:
    *given, last = scenario.script
    commands = tuple(TimedCommand(each.at_us or 0, each.text, each.after) for each in given)
    end_us = (commands[-1].at_us if commands else 0) + getattr(last.action, "time_us", 0)
    settings = {name: value for name, value in scenario.settings.items() if name != "system"}
    return SharedRun(scenario.system, scenario.seed, settings, commands, end_us, version=scenario.version)
