"""Finds what an item names, and makes its deck."""

from __future__ import annotations

import gzip
import math
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from server.observers.narration.words import listed
from server.runs.playground.mode_table import RECIPE, Table, table_of
from server.runs.run.comparison import AnyRun, Lanes
from server.runs.run.run import Run
from server.runs.run.scenario import START, Scenario, Stop
from server.runs.run.scenario_reader import read_settings
from server.runs.run.start import Start
from server.runs.sharing import links
from server.runs.sharing.exchange import own_scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from server.teaching.lectures.slides import own
from server.teaching.lectures.slides.clips import Clips, fingerprint
from server.teaching.lectures.slides.deck import Deck, Draft
from server.teaching.lectures.slides.items import Item
from server.teaching.lectures.slides.lessons import LessonLayout
from server.teaching.lectures.slides.minutes import Length, length_of, minutes_of
from server.teaching.lectures.slides.mode_table import check_votes, table_deck
from server.teaching.lectures.slides.pdfs import PdfPages, pdf_deck
from server.teaching.lectures.slides.recipes import recipe_drafts, variant_of
from server.teaching.lectures.slides.scenarios import FigureRun, figure_of, predictions_of, scenario_drafts
from server.teaching.lectures.slides.stories import story_drafts
from server.teaching.lessons.lookup import BrokenFile, NoSuchPage, find_story
from server.teaching.lessons.records import Lesson, Step
from server.teaching.lessons.stories.cache import VOCABULARY
from server.teaching.lessons.stories.story import SystemsStory
from server.teaching.rooms.catalogue import Catalogue
from server.work import Work

COMPARED = ("power-failure", "async,quorum,sync")
"""The scenario and the runs of a comparison that names none. Old lectures rely on them."""
MINUTES = {
    "scenario": 4, "link": 3, "compare": 4, "story": 5, "playground": 5, "join": 2, "end": 1,
    "slide": 2, "poll": 2, "try": 4,
}  # fmt: skip
"""How long each kind of item usually takes. For a lesson or a question, that depends on its steps."""


class Summary(NamedTuple):
    """An item as a running order lists it."""

    title: str
    minutes: int


class Decks:
    """Makes decks. One serves all halls, so that they share its recordings."""

    def __init__(self, catalogue: Catalogue, clips: Clips | None = None) -> None:
        self._catalogue, self.library = catalogue, catalogue.library
        self.clips = clips or Clips()

    def describe(self, item: Item) -> Summary:
        """Check an item without playing anything. Raises `CommandRefused`."""
        match item.kind:
            case "lesson" | "question":
                lesson, steps = self._lesson(item)
                return Summary(lesson.title, minutes_of(steps))
            case "slide" | "poll":
                title, count = own.summary_of(item)
                return Summary(title, count * MINUTES[item.kind])
            case "scenario" | "link" | "compare":
                scenario, start = self._scenario(item)
                vote_count = len(predictions_of(scenario))
                figure_of(scenario)
                self._table(item)
                start()
                title = scenario.title
                if any(START in each.marks for each in scenario.stops):  # A demo can be of any length.
                    return Summary(title, math.ceil(len(scenario.shown_stops) / 3 + 2.5 * vote_count))
            case "pdf":
                return Summary(PdfPages.of(item).title, PdfPages.of(item).minutes)
            case "try":
                title = variant_of(item).title
                self._table(item)
            case "story":
                title = self._story(item)[1].title
            case "playground":
                if query := _query(item.text):
                    links.read_link(query)
                title = "Playground"
            case _:
                title = "How to vote" if item.kind == "join" else "The end"
        return Summary(title, MINUTES[item.kind])

    def deck(self, item: Item) -> Work[Deck]:
        """Return an item's slides. A lesson's runs are played later, others' now. Raises `CommandRefused`."""
        title = self.describe(item).title
        if (shown := self._table(item)) is not None:
            return (yield from table_deck(self.clips, title, *shown))
        match item.kind:
            case "lesson" | "question":
                lesson, steps = self._lesson(item)
                drafts = LessonLayout(self.library, lesson, steps).drafts
                former = {
                    name.partition("/")[2]: now for name, now in self.library.former_steps(lesson).items()
                }
                return Deck(self.clips, title, drafts, {step.id: step.title for step in steps}, former)
            case "slide" | "poll":
                drafts = own.drafts_of(item, self.library.images)
            case "scenario" | "link" | "compare":
                scenario, start = self._scenario(item)
                name = (item.kind, fingerprint(item.text, scenario))
                drafts = yield from scenario_drafts(self.clips, name, scenario, start)
                if (figure := figure_of(scenario)) and figure.then:
                    drafts += yield from self._other_ending(figure.then)
            case "pdf":
                return pdf_deck(self.clips, PdfPages.of(item))
            case "try":
                drafts = yield from recipe_drafts(self.clips, self._catalogue, variant_of(item))
            case "story":
                drafts = yield from story_drafts(self.clips, *self._story(item))
            case "playground":
                fields = {
                    "title": title,
                    "link": f"/play?{query}" if (query := _query(item.text)) else "/play",
                }
                drafts = [Draft("playground", "playground", "Open the playground", fields)]
            case "join":
                drafts = [Draft("join", "join", "Show how to vote", {"title": title})]
            case _:
                drafts = [Draft("end", "end", "Show the last slide", {"title": item.text or "Thank you."})]
        return Deck(self.clips, title, drafts)

    def length(self, item: Item) -> Work[Length]:
        """Return how long an item takes, playing its runs. Raises `CommandRefused`."""
        if item.kind in ("join", "playground", "pdf"):  # Their slides say nothing about that.
            pages = PdfPages.of(item).minutes if item.kind == "pdf" else 0
            return Length(pages or 1, 0, pages or 1)
        return (yield from length_of((yield from self.deck(item))))

    def recording(self, key: str) -> Work[bytes | None]:
        """Return a recording as JSON, or `None` if no slide has named this key."""
        data = yield from self.clips.file(key)
        return None if data is None else gzip.decompress(data)

    def _lesson(self, item: Item) -> tuple[Lesson, list[Step]]:
        lesson, steps = self.library.find(item.name, item.language), dict[str, Step]()
        for name in item.steps:
            found = self.library.locate(lesson, name, item.language)
            if found is None or found[0].id != lesson.id:
                known = ", ".join(step.id for step in lesson.steps)
                raise CommandRefused(f"The lesson {lesson.id} has no step {name[:60]}. Steps: {known}.")
            steps[found[1].id] = found[1]
        if len(steps) == 1:
            lesson = _shown_alone(lesson, *steps.values())
        return lesson, list(steps.values() or lesson.steps)

    def _table(self, item: Item) -> tuple[Table, tuple[str, ...]] | None:
        """Return the table of modes and its votes, if an item shows it. Raises `CommandRefused`."""
        if item.kind == "try" and item.name == RECIPE:
            system, votes = variant_of(item).system, item.votes
        elif item.votes:
            raise CommandRefused(f"Only {RECIPE} has rows to vote on. Remove `votes`.")
        elif item.kind == "scenario":
            scenario = self._scenario(item)[0]
            if (figure := figure_of(scenario)) is None or figure.table_votes is None:
                return None
            system, votes = scenario.system, figure.table_votes
        else:
            return None
        check_votes(table_of(system), votes)
        return table_of(system), votes

    def _story(self, item: Item) -> tuple[str, SystemsStory]:
        name = item.name or next((name for name in self.library.stories if name != VOCABULARY), "")
        try:
            return name, find_story(self.library, name)
        except NoSuchPage as problem:
            raise CommandRefused(f"{problem} Stories: {', '.join(self.library.stories)}.") from None
        except BrokenFile as problem:
            raise CommandRefused(problem.fault) from None

    def _scenario(self, item: Item) -> tuple[Scenario, Callable[[], AnyRun]]:
        """Return an item's scenario, and a function that starts its run."""
        if item.kind == "compare":
            return self._comparison(_query(item.text))
        if item.kind == "link":
            scenario = linked_scenario(item.text)
        else:
            scenario = own_scenario(item.text) if item.text else self._named(item.name)
        if item.title and not figure_of(scenario):  # A figure's title in the order may give its answer away.
            scenario = replace(scenario, title=item.title)
        return scenario, partial(FigureRun, scenario=scenario)

    def _other_ending(self, name: str) -> Work[list[Draft]]:
        """Return the slides of the scenario that follows a figure. Its own `then` isn't followed."""
        scenario, start = self._scenario(Item("scenario", name))
        if predictions_of(scenario):
            raise CommandRefused(f"A figure asks one question, so {name} can't have a `predict` block.")
        drafts = yield from scenario_drafts(
            self.clips, ("scenario", fingerprint("", scenario)), scenario, start
        )
        return [replace(each, id=each.id.replace("/", "/then/", 1)) for each in drafts]

    def _named(self, name: str) -> Scenario:
        if scenario := self.library.scene(name) or self.library.playable.get(name):
            return scenario
        fault = next((each.says for each in self.library.broken if each.is_scene(name)), None)
        known = ", ".join(self.library.scenarios)
        raise CommandRefused(fault or f"There's no scenario called {name[:60]}. Scenarios: {known}.")

    def _comparison(self, query: str) -> tuple[Scenario, Callable[[], AnyRun]]:
        """Read `runs=async,quorum`, with `scenario=<id>` or with the fields of a link."""
        fields = {
            name: value for name, _, value in (each.partition("=") for each in query.split("&") if each)
        }
        words = fields.pop("runs", COMPARED[1]).replace("%2C", ",").split(",")
        name = fields.pop("scenario", None)
        if fields and (name is not None or fields.keys().isdisjoint(links.FIELDS)):
            raise CommandRefused(
                "Write a comparison as scenario=ok-before-copies&runs=async,quorum, or add runs to a link."
            )
        link = "&".join(f"{name}={value}" for name, value in fields.items())
        scenario = linked_scenario(link) if link else self._named(name or COMPARED[0])
        if scenario.tape is not None:
            raise CommandRefused("A recording of real servers can't be played under other settings.")
        lanes: list[dict[str, Any]] = [
            {"system": word} if word in SYSTEMS else read_settings({"replication": word}) for word in words
        ]
        # All of these speak of the scenario's own settings.
        stops = tuple(Stop(each.line) for each in scenario.shown_stops)
        plain = replace(scenario, about="", source="", stops=stops)

        def start_run(start: Start) -> Run:
            return Run(scenario=replace(plain, settings={**plain.settings, **start.settings}))

        start = partial(Lanes, Start(plain.seed, lanes=lanes), start_run)
        return replace(plain, title=listed([lane.title for lane in start().lanes]) + ", side by side"), start


def _shown_alone(lesson: Lesson, step: Step) -> Lesson:
    """Return a lesson without the steps that one of them leaves out when it's a whole item."""
    if step.setup is None or step.setup.alone_after is None:
        return lesson
    ids = list(lesson.plan)
    steps = (*lesson.steps[: ids.index(step.setup.alone_after) + 1], *lesson.steps[ids.index(step.id) :])
    return replace(lesson, steps=steps, revision=f"{lesson.revision}/{step.id}")


def _query(text: str) -> str:
    """Return the query of an address, or a text that is one already."""
    text = text.strip().partition("#")[0]
    return text.partition("?")[2] if "?" in text or ("=" not in text and "/" in text) else text


def linked_scenario(address: str) -> Scenario:
    """Return the scenario of a link, or of its query. Raises `CommandRefused`."""
    shared = links.read_link(_query(address))
    scenario = links.scenario_of(shared, "A shared run")
    before = sum(each.at_us < (shared.look_us or 0) for each in shared.commands)
    return replace(scenario, stops=(Stop(before),) if 0 < before < len(shared.commands) else ())
