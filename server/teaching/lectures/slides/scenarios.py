"""The slides of a scenario, a link or a comparison: one press for each of its key moments."""

from __future__ import annotations

import json
from collections.abc import Callable, Hashable
from dataclasses import replace
from functools import lru_cache, partial
from typing import Any, NamedTuple

from server.observers.language.imperatives import in_words
from server.observers.language.settings import read_setting
from server.observers.view.lookups import demand_of
from server.runs.run.comparison import AnyRun, Lanes
from server.runs.run.run import Run
from server.runs.run.scenario import ANSWER, ASK, END, Scenario
from server.simulator.cluster.commands import Command, CommandRefused, Read
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lectures.slides.deck import SKIP, Draft, Shot
from server.teaching.lectures.slides.modes import mode_drafts
from server.teaching.lectures.slides.questions import Asked
from server.teaching.lectures.slides.recorder import ClipSpan, Recorder, skip, steps_until
from server.teaching.lessons.blocks.declarations import Paper
from server.teaching.lessons.blocks.focus import Focus
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.fields import Fields, load
from server.teaching.lessons.marks import named_in
from server.teaching.lessons.measures import Gauge
from server.work import Work

STEP = "run"
MOMENT_MS_MIN = 4_000
"""A shorter span of playback goes on through the next command."""
MOMENTS_MAX = 12
"""How many presses a script without stops is divided into."""
PRESSES_MAX = 30
"""The last one plays past any further stops."""
TITLE_CHARACTERS_MAX = 140
"""A longer summary goes below the title."""
AFTERMATH_US = 8_000_000
"""How long a run goes on after its script, if that ends with a command."""


class Prediction(NamedTuple):
    """A question in a script, with the lines at which things happen to it."""

    question: Question
    from_line: int
    """Its measure begins there."""
    asked_line: int
    answer_line: int
    """It's beyond the script if the answer comes at the end of the slides."""


def predictions_of(scenario: Scenario) -> list[Prediction]:
    """Return the questions that a scenario's slides ask and answer. Raises `CommandRefused`."""
    stops, found = scenario.shown_stops, list[Prediction]()
    first, beyond = stops[0].line if stops else 0, len(scenario.script) + 1
    last = stops[-1].line if stops and END in stops[-1].marks else beyond
    asked = [
        (each.line, each.line, load(json.dumps(each.prediction), scenario.title, 1, "predict"))
        for each in stops
        if each.prediction is not None
    ]
    if scenario.source and (own := load(scenario.source, scenario.title, 1, "").mapping("predict")):
        asked.append((first, max((each.line for each in stops if ASK in each.marks), default=first), own))
    for number, (from_line, line, fields) in enumerate(sorted(asked, key=lambda each: each[1]), 1):
        answers = (each.line for each in scenario.stops if ANSWER in each.marks and each.line > line)
        prediction = Prediction(_question(fields, number), from_line, line, next(answers, last))
        if found and (found[-1].answer_line > line or prediction.question.id in {it[0].id for it in found}):
            raise CommandRefused(
                f"Give each question its own id, and an `answer` before the next: {prediction.question.ask}"
            )
        found += [prediction] if line < prediction.answer_line <= last else []
    return found


def _question(fields: Fields, number: int) -> Question:
    question = Question.read(fields, "bet", number)
    fields.end()
    assert question.measure is not None
    if question.measure.stage or question.measure.versus:
        raise fields.error("measure", "a scenario has only one run: leave out `run`, `do` and `versus`.")
    return replace(question, block="predict", measure=replace(question.measure, stage=STEP))


class StandardFigure(NamedTuple):
    """A scenario's `figure` block."""

    title: str
    """Its name on *Teach*. The hall reads it only after the answer, which it may give away."""
    source: str
    """The chapter or paper that it goes with."""
    also: str
    """Further words that a search finds it by."""
    look: dict[str, Any]
    then: str
    """The id of a scenario that's shown after it, such as another ending; may be empty."""
    moment: int
    """The key moment whose picture goes with its explanation, from 1; 0 for the last."""
    has_modes: bool = False
    """True to show what clients got in every mode, instead of the key moments."""
    table_votes: tuple[str, ...] | None = None
    """If it shows its system's table of modes instead: the rows that the hall votes on."""
    clients: tuple[str, ...] = ()
    """The clients' names, in order."""


class FigureRun(Run):
    """A run whose clients have the names in its scenario's `figure` block."""

    def _first_names(self) -> dict[str, str]:
        figure = figure_of(self.scenario)
        if figure is None or not figure.clients:
            return super()._first_names()
        return {str(number): name for number, name in enumerate(figure.clients, 1)}


def figure_of(scenario: Scenario) -> StandardFigure | None:
    """Return a scenario's `figure` block, if it has one. Raises `CommandRefused`."""
    return _read_figure(scenario.source, scenario.title) if scenario.source else None


@lru_cache(maxsize=64)
def _read_figure(text: str, title: str) -> StandardFigure | None:
    fields, look = load(text, title, 1, "").mapping("figure"), {}
    if fields is None:
        return None
    if (focus := fields.mapping("focus")) is not None:
        look = Focus.read(focus, STEP, 1).look
        focus.end()
    if (offers := fields.mapping("offers")) is not None:
        look = look | {"offers": {name: _offered_values(offers, name) for name in map(str, offers.values)}}
    votes = None
    if (table := fields.mapping("table")) is not None:
        votes = tuple(table.words("votes"))
        table.end()
    figure = StandardFigure(
        fields.text("title", title),
        fields.text("source", ""),
        fields.text("also", ""),
        look,
        fields.text("then", ""),
        fields.whole("moment", 0, MOMENTS_MAX, 0),
        fields.flag("modes", False),
        votes,
        fields.words("clients"),
    )
    fields.end()
    return figure


def _offered_values(offers: Fields, name: str) -> dict[str, str | int | bool]:
    texts = offers.words(name)
    if not texts:
        raise offers.error(name, "list the values to choose from, such as [off, on].")
    return {text: offers.compiled(name, text, partial(read_setting, name))[1] for text in texts}


def scenario_drafts(
    clips: Clips, name: Hashable, scenario: Scenario, start: Callable[[], AnyRun]
) -> Work[list[Draft]]:
    """Play a scenario in the run that `start` returns, and lay it out. Raises `CommandRefused`."""
    if (figure := figure_of(scenario)) and figure.has_modes:
        return (yield from mode_drafts(clips, name, scenario))
    predictions = predictions_of(scenario)
    recipe = ClipRecipe(name, partial(_recorded, scenario, start, predictions))
    clip = yield from clips.clip(recipe)
    if not clip.spans:
        raise CommandRefused(clip.problem)
    title = scenario.title
    look: dict[str, Any] = {"kind": clip.facts["kind"], "is_plain": True}
    if scenario.about:
        look["topics"] = ["majority", *named_in([title, scenario.about])]
    if figure:
        look = look | figure.look | {"topics": list(named_in([title, scenario.about]))}
    if scenario.sentences:
        look["is_moment"] = True
    # A space-time figure would still be empty, but its lanes say more than a cluster without logs.
    keeps_lanes = scenario.sentences and look.get("focus", {}).get("logs") == "none"
    at_first = look | {"is_space_time": False} if figure and not keeps_lanes else look
    drafts, moments = list[Draft](), clip.facts["moments"]
    paper: Paper | None = "nothing" if scenario.sentences else None
    asking, answering = dict[int, Asked](), dict[int, Asked]()
    for question, _, asked_line, answer_line in predictions:
        asked = Asked(question, {STEP: recipe}, question.premise or "")
        asking[next((at for at, each in enumerate(moments) if each["from_line"] == asked_line), 0)] = asked
        ends = (at for at, each in enumerate(moments) if each["until_line"] >= answer_line)
        answering[next(ends, len(moments) - 1)] = asked
    opening = _sentence(scenario, moments[0]["from_line"])
    if opening or 0 not in asking:
        shot, fields = Shot(recipe, "before", at_first), {"title": title, **opening}
        drafts.append(Draft(f"{STEP}/start", "words", f"Show “{title}”", fields, shot, paper=paper))
    for span, moment in enumerate(moments):
        if span in asking:
            drafts.append(asking[span].asking(STEP, Shot(recipe, "before", look if span else at_first, span)))
        shot = Shot(recipe, "playing", look, span)
        drafts += _moment_drafts(scenario, moment, shot, len(moments), answering.get(span))
    if figure and figure.moment:
        if figure.moment > len(moments):
            raise CommandRefused(
                f"figure: moment is {figure.moment}, but the script has only {len(moments)}."
            )
        shot = replace(shot, span=figure.moment - 1)
    # `about` tells how it ends, so the hall reads it last.
    for number, html in enumerate(prose.paragraphs(scenario.about, prose.WITH_PICTURE), 1):
        fields = {"title": figure.title if figure else title, "html": html}
        drafts.append(Draft(f"{STEP}/about/{number}", "words", "Explain it", fields, shot.at("after")))
        drafts[-1].paper = "answer" if predictions else None
    for draft in drafts:
        draft.notes = [{"label": "About", "lines": [scenario.about]}] if scenario.about else []
    return drafts


def _moment_drafts(
    scenario: Scenario, moment: dict[str, Any], shot: Shot, count: int, asked: Asked | None
) -> list[Draft]:
    """Return the slides of one press: its run, and where that rests. They end on the answer to `asked`."""
    title, number, after = scenario.title, shot.span + 1, shot.at("after")
    sentence, press = _sentence(scenario, moment["until_line"]), f"Play {number} of {count}"
    paper: Paper | None = None
    if scenario.sentences:
        paper, fields = "nothing", sentence or _below_title(moment["fields"])
    else:
        press, fields = f"{press}: {moment['command']}" if moment["command"] else "Run it", moment["fields"]
    run = Draft(f"{STEP}/{number}/run", "run", press, {"title": title}, shot, paper=paper)
    rest = Draft(f"{STEP}/{number}", "result", SKIP, {"title": title, **fields}, after, paper=paper)
    if asked is None:
        return [run, rest if number < count else replace(rest, paper=None)]
    run.fields = {"title": title if scenario.sentences else asked.question.ask, "question": asked.shown}
    run.measured = asked.for_speaker
    press = "Show the answer" if sentence else SKIP
    answers = asked.results(STEP, after, press, lambda option: None, is_explained=bool(scenario.about))
    return [run, rest, *answers] if sentence else [run, *answers]


def _sentence(scenario: Scenario, line: int) -> dict[str, str]:
    """Return the fields for the sentence of the stop after so many lines, if it has one."""
    return {"html": prose.paragraph(scenario.sentences[line])} if line in scenario.sentences else {}


def _below_title(fields: dict[str, str]) -> dict[str, str]:
    return {"html": prose.paragraph(fields["title"])} if "title" in fields else fields


class _Answers:
    """Measures each question of a script between its own two lines."""

    def __init__(self, run: Run, predictions: list[Prediction]) -> None:
        self._run, self._predictions = run, predictions
        self._gauges: dict[str, Gauge] = {}
        self.measured: dict[str, Any] = {}

    def measure(self, *, is_end: bool = False) -> None:
        """Begin and end the measures that are due at a stop."""
        run, gauges = self._run, self._gauges
        for question, from_line, _, answer_line in self._predictions:
            if question.id not in gauges and run.script.next_line >= from_line:
                run.attach(gauges.setdefault(question.id, Gauge(question, run.facts())))
            is_due = is_end or run.script.next_line >= answer_line
            if is_due and question.id in gauges and question.id not in self.measured:
                self.measured[question.id] = {STEP: gauges[question.id].result(run.facts())}


def _recorded(scenario: Scenario, start: Callable[[], AnyRun], predictions: list[Prediction]) -> Work[Clip]:
    """Record a run from its first `stop`, in spans that end at the other stops, then at key moments."""
    run = start()
    runs = [lane.run for lane in run.lanes] if isinstance(run, Lanes) else [run]
    first, stops = runs[0], [each.line for each in scenario.shown_stops]
    script = first.script
    end_line = stops[-1] if len(stops) > 1 and END in scenario.shown_stops[-1].marks else None
    if stops:
        yield from skip(run, steps_until(run, partial(script.has_reached, stops.pop(0))))
    answers = _Answers(first, predictions)

    def is_played() -> bool:
        return first.feed is None and all(each.script.is_done for each in runs)

    def is_over() -> bool:
        return is_played() or (end_line is not None and script.has_reached(end_line))

    def playing(recorder: Recorder, may_rest: bool) -> Work[None]:
        lines = script.script[script.next_line : stops[0]] if stops and scenario.sentences else ()
        given = [each for each in lines if isinstance(each.action, Command)]
        is_read = len(given) == 1 and isinstance(given[0].action, Read) and given[0].at_us is not None
        count = len(first.commands)

        def has_paused() -> bool:
            # By the next command, a follower may have caught up, and its stale answer would look impossible.
            if is_read and len(first.commands) > count and not first.account.asked:
                return True
            if stops:
                return script.has_reached(stops[0])
            return may_rest and recorder.position_ms >= MOMENT_MS_MIN and script.is_command_next

        yield from steps_until(run, lambda: is_over() or has_paused())
        if is_played() and (not scenario.script or isinstance(scenario.script[-1].action, Command)):
            yield from steps_until(run, lambda: False, run.now_us + AFTERMATH_US)
        elif stops and run is first and not is_read:
            script.rest()

    if scenario.stops and run is first:
        script.rest()
    spans, moments = list[ClipSpan](), list[dict[str, Any]]()
    while not spans or not (is_over() or run.next_at_us() is None):
        answers.measure()
        recorder, given, from_line = Recorder(run), len(first.commands), script.next_line
        is_brisk = bool(scenario.sentences)
        may_rest = not predictions and not is_brisk and len(moments) + 1 < MOMENTS_MAX
        spans.append((yield from recorder.record(playing(recorder, may_rest), is_brisk=is_brisk)))
        outcome = _outcome(run)
        if stops and not is_over():
            yield from skip(run, steps_until(run, partial(script.has_reached, stops[0])))
        if stops and run is first:
            script.rest()
        texts = [each.text for each in first.commands[given:]]
        command = in_words(texts, first.scenario.system, first.state["run"].get("names", {}))
        moments.append(
            {
                "command": command,
                "fields": outcome,
                "from_line": from_line,
                "until_line": script.next_line,
            }
        )
        stops = [line for line in stops if line > script.next_line][: max(0, PRESSES_MAX - len(moments) - 1)]
    answers.measure(is_end=True)
    kind = "comparison" if isinstance(run, Lanes) else "cluster"
    return Clip(tuple(spans), {"kind": kind, "moments": moments, "measured": answers.measured}, _problem(run))


def _outcome(run: AnyRun) -> dict[str, str]:
    """Return the words for how a run stands: its verdict, or its narrator's summary."""
    if isinstance(run, Lanes):
        verdict = run.state["verdict"]
        return {"title": verdict["headline"], "html": prose.paragraph(verdict["detail"])}
    summary, demand = run.state.get("summary"), demand_of(run.state)
    is_aside, text = (summary["is_aside"], summary["text"]) if summary else (True, "")
    says = demand["says"] if demand and is_aside else text
    return {"title": says} if 0 < len(says) <= TITLE_CHARACTERS_MAX else {"html": prose.paragraph(says)}


def _problem(run: AnyRun) -> str | None:
    """Return why a script stopped, or the first of its claims that failed."""
    if isinstance(run, Lanes):  # The claims are about the scenario's own settings.
        return next((lane.run.notice for lane in run.lanes if lane.run.notice), None)
    failed = (f"This didn't hold: {each.text}" for each in run.script.expectations if not each.held)
    return run.notice or next(failed, None)
