"""Puts slides on paper or into an article: their words, and the pictures of their runs."""

from __future__ import annotations

import re
from collections.abc import Container, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import pairwise
from typing import Any

from server.runs.sharing.exchange import own_scenario
from server.runs.sharing.links import SharedRun
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.presses import left_out
from server.teaching.lectures.slides import Deck, Decks, Item, Slide
from server.teaching.lectures.slides.scenarios import figure_of
from server.teaching.lectures.slides.schema import SlidePicture
from server.teaching.lessons.blocks.reflection import ASK
from server.teaching.lessons.blocks.sentences import Sentence
from server.teaching.lessons.records import Lesson, Term
from server.work import Work

NOT_PRINTED = ("run", "join", "playground")
CANT_BE_PRINTED = "This part can't be printed."
_SEAM = re.compile(
    r"</([uo]l)>\0<\1>|</tbody></table>\0<table>.*?<tbody>|</code></pre>\0<pre><code>|\0", re.S
)
"""Matches the markup around a null character at which the wall has split a text."""
_TERM = re.compile(r"\B\*\b[^*]+\*")


@dataclass(slots=True)
class Printed:
    """A slide on paper."""

    slide: Slide
    has_title: bool
    """False if it continues the slide before it, or has the heading's title."""
    picture: SlidePicture | None
    has_kicker: bool = True
    result: Slide | None = None
    """The answer to the question that it asks, in the key."""
    is_open: bool = False
    """True if its title is a question that students answer in their own words."""
    is_answer: bool = False
    """True if the students' sheet leaves out its words."""
    film: SlidePicture | None = None
    """The run that ends in its picture, or in its result's."""
    heading: str = ""
    """The question that it and the next parts answer."""
    rests: list[Printed] = field(default_factory=list)
    """The results that lie between the question that it asks and its answer."""
    run: SharedRun | None = None
    """The run in its picture, on the students' sheet."""
    answering: SharedRun | None = None
    """That run once it has answered the question that it asks."""
    starts_page: bool = False

    def gives_away(self, other: Printed) -> bool:
        """Return whether its picture shows the run of another part's question, past that question."""
        shown, asked, told = self.picture and self.run, other.run, other.answering
        if not (shown and asked and told) or _cluster(shown) != _cluster(told):
            return False
        known = [each.text for each in told.commands[: len(asked.commands) + 1]]
        is_later = len(known) > len(asked.commands) or shown.end_us > asked.end_us
        return is_later and [each.text for each in shown.commands[: len(known)]] == known

    @property
    def result_picture(self) -> SlidePicture | None:
        """The picture of its result, unless that's the question's own."""
        picture = self.result["picture"] if self.result else None
        if picture and self.picture and picture["recording"] == self.picture["recording"]:
            return None
        return picture

    @property
    def has_own_question(self) -> bool:
        """True if it asks something more specific than why the run went as it did."""
        return self.is_open and self.slide["title"] != ASK

    @property
    def defining_reasons(self) -> list[tuple[str, str]]:
        """The options that aren't right but whose reasons introduce a *term*, each with its reason."""
        question, answer = self.slide["question"], self.result["answer"] if self.result else None
        if question is None or answer is None:
            return []
        reasons = enumerate(zip(question["options"], answer["why"], strict=True), 1)
        return [each for number, each in reasons if number not in answer["right"] and _TERM.search(each[1])]


@dataclass(slots=True)
class Section:
    """A step of a lesson, or a whole item that has no steps."""

    title: str
    parts: list[Printed] = field(default_factory=list)
    id: str = ""

    @property
    def passages(self) -> list[tuple[Printed, list[Printed]]]:
        """The parts that give nothing away, each with the answers that follow it."""
        found: list[tuple[Printed, list[Printed]]] = []
        for part in self.parts:
            if part.is_answer and found:
                found[-1][1].append(part)
            else:
                found.append((part, []))
        return found


@dataclass(slots=True)
class Chapter:
    """An item of a running order."""

    entry: Entry
    sections: list[Section]
    has_heading: bool = True
    """False if its title would only repeat its first words."""

    @property
    def parts(self) -> list[Printed]:
        """The parts of all its sections."""
        return [part for section in self.sections for part in section.parts]

    @property
    def ending(self) -> Printed | None:
        """Its last picture, if it's a run of the lecturer's own that asks nothing, and isn't a figure."""
        item, parts = self.entry.item, self.parts
        if not any(it.picture for it in parts):  # It may be broken.
            return None
        is_demo = item.kind == "scenario" and item.text and not figure_of(own_scenario(item.text))
        if not (is_demo or item.kind == "link") or any(it.slide["question"] for it in parts):
            return None
        return next((it for it in reversed(parts) if it.picture and it.picture["kind"] == "cluster"), None)


def handout(decks: Decks, entries: Iterable[Entry], *, has_answers: bool) -> Work[list[Chapter]]:
    """Return the chapters of a handout, playing the runs that it needs.

    As on the wall, an item that has broken is replaced by a note that says so. Raises `CommandRefused`."""
    chapters = []
    for entry in entries:
        try:
            sections = yield from _sections(decks, entry, has_answers)
        except CommandRefused as problem:
            if not entry.title:  # It's a single lesson, so there's nothing else to print.
                raise
            note = left_out(entry.title, "") | {"kicker": CANT_BE_PRINTED, "title": str(problem)}
            sections = [Section(entry.title, [Printed(note, True, None)])]
        chapters += [Chapter(entry, sections, _has_heading(entry, sections[0]))] if sections else []
    _break_pages((part for each in chapters for part in each.parts), is_long=True)
    return chapters


def _break_pages(parts: Iterable[Printed], *, is_long: bool = False) -> None:
    """Start a page wherever a question and a picture that answers it could share one.

    In a long handout, the style sheet also ends a page after a step's questions."""
    page: list[Printed] = []
    for part in parts:
        if (
            is_long
            and page
            and page[-1].slide["kind"] == "ask"
            and not (part.slide["question"] or part.is_open)
        ):
            page = []
        part.starts_page = any(part.gives_away(each) or each.gives_away(part) for each in page)
        page = [part] if part.starts_page else [*page, part]


def _cluster(run: SharedRun) -> tuple[object, ...]:
    return run.system, run.seed, run.settings


def terms_of(order: RunningOrder, glossary: Mapping[str, Term]) -> dict[str, Term | None]:
    """Return a lecture's terms with their entries, found by any of their names. None if there's no entry."""
    known = {name.casefold(): term for term in glossary.values() for name in term.also}
    known |= {name.casefold(): term for name, term in glossary.items()}
    return {name: known.get(name.casefold()) for name in map(str.strip, order.terms.split(",")) if name}


def summary_of(chapters: Sequence[Chapter]) -> dict[str, list[Any]]:
    """Return what a short handout keeps: questions, own runs, whiteboards and the comparisons of modes."""
    parts = [part for chapter in chapters for part in chapter.parts]
    _break_pages(questions := [part for part in parts if part.slide["kind"] == "ask"])
    pictured = [(part, part.slide["picture"]) for part in parts if part.slide["picture"]]
    return {
        "questions": questions,
        "runs": [(each.entry.title, each.ending) for each in chapters if each.ending],
        "whiteboards": [part for part, picture in pictured if "callouts_shown" in picture],
        "modes": [part for part, picture in pictured if picture["kind"] == "modes" or _is_summary(picture)],
    }


def _is_summary(picture: SlidePicture) -> bool:
    return "table" in picture and picture["table"]["shows_advice"]


def _has_heading(entry: Entry, first: Section) -> bool:
    kind, slide = entry.item.kind, first.parts[0].slide
    is_untitled = slide["kind"] == "ask" if kind == "poll" else kind == "slide" and not slide["title"]
    return bool(entry.title) and kind != "end" and not (is_untitled and entry.title == first.title)


def _sections(decks: Decks, entry: Entry, has_answers: bool) -> Work[list[Section]]:
    deck = yield from decks.deck(entry.item)
    slides = []
    for name in deck.printed:
        slides.append((yield from deck.slide(name)))
        yield  # Also if all runs have been played before.
    answers = {each["question"]["id"]: each for each in slides if each["question"] and each["answer"]}
    films = {end["id"]: run["picture"] for run, end in pairwise(slides) if run["kind"] == "run"}
    sections = []
    for step, title, _ in deck.steps:
        own = [each for each in slides if each["id"].partition("/")[0] == step]
        bare = _unanswered(deck, own)
        section = _section(deck, title, own, answers) if has_answers else _section(deck, title, bare, {})
        section.id, told = step, {each["id"] for each in bare}
        for part in section.parts:
            part.is_answer = part.is_open or part.slide["id"] not in told
            part.heading = deck.heading(part.slide["id"])
            part.film = films.get((part.result or part.slide)["id"])
        _put_rests_before_answers(section, deck.printed)
        sections += [section] if section.parts else []
    if not has_answers:
        results = [each["id"] for each in answers.values() if each["id"] in films]
        for part in (each for section in sections for each in section.parts if each.picture):
            part.run, question = (yield from deck.run_shown(part.slide["id"])), part.slide["question"]
            if question and question["id"] in answers:
                part.answering = yield from deck.run_shown(answers[question["id"]]["id"])
        yield from _omit_extra_pictures(deck, sections, results)
        _empty_asked_rows(sections, answers)
    return sections


def _put_rests_before_answers(section: Section, names: list[str]) -> None:
    """Move the runs that lead to an answer into its question, so that they're printed in their order."""
    for asking in [part for part in section.parts if part.result]:
        between = names[names.index(asking.slide["id"]) : names.index((asking.result or asking.slide)["id"])]
        asking.rests = [
            part for part in section.parts if part.slide["id"] in between and part.slide["kind"] == "result"
        ]
        section.parts = [part for part in section.parts if part not in asking.rests]


def _omit_extra_pictures(deck: Deck, sections: list[Section], results: list[str]) -> Work[None]:
    """Take out each picture that the next question repeats, and each that shows a prediction's result.

    A question keeps such a result if it's about that picture. A `try` starts a run of its own."""
    endings, before = [], None
    for name in results:
        endings.append((yield from deck.run_shown(name)))
    for part in (each for section in sections for each in section.parts if each.picture):
        if part.run in endings and (part.slide["kind"] == "words" or "/try" in part.slide["id"]):
            part.picture = None
        elif before and part.run == before.run and part.slide["question"] and not before.slide["question"]:
            before.picture = None
        before = part


def _empty_asked_rows(sections: list[Section], asked: Container[str]) -> None:
    """Take the answers out of each table of modes. The wall shows them, because it asks one at a time."""
    for part in (each for section in sections for each in section.parts):
        if (picture := part.slide["picture"]) and (table := picture.get("table")):
            rows = [each | {"cells": []} if each["id"] in asked else each for each in table["rows"]]
            picture = picture | {"table": table | {"rows": rows}}
            part.slide, part.picture = part.slide | {"picture": picture}, part.picture and picture


def _unanswered(deck: Deck, slides: list[Slide]) -> list[Slide]:
    """Return a step's slides without those that answer or explain what it asks."""
    kept, is_asked = [], False
    for slide in slides:
        paper = deck.paper(slide["id"])
        is_asked = is_asked or slide["question"] is not None or paper == "question"
        if paper != "key" and not (is_asked and paper == "answer"):
            kept.append(slide)
    return kept


def _section(deck: Deck, title: str, slides: list[Slide], answers: dict[str, Slide]) -> Section:
    """Return a step with each answer below its question, and each picture once."""
    section, shown = Section(title), set()
    slides = [each for each in slides if each["kind"] not in NOT_PRINTED and each["answer"] is None]
    slides = [each for each in slides if deck.paper(each["id"]) != "nothing"]
    # Without their captions, the stills of a story look alike. The last one has the outcome.
    moments = [each for each in slides if each["kind"] == "result" and each["id"].startswith("story/")]
    # A comparison's verdict changes as it plays, and on paper an earlier one would contradict the last.
    moments = moments or [each for each in slides if each["kind"] == "result" and each["speaker"]["sides"]]
    slides = [each for each in slides if each not in moments[:-1]]
    # The words of a step come with the picture that its run starts from. On paper, the run's own is enough.
    first_run = next((each for each in slides if each["picture"] and each["kind"] != "words"), None)
    has_run = first_run is not None and not deck.has_own_scene(first_run["id"])
    # An answer has every option's reason, which the wall may need further slides for.
    reasons = tuple(f"{each['id']}/why/" for each in answers.values())
    for slide in (each for each in slides if not each["id"].startswith(reasons)):
        picture, question = slide["picture"], slide["question"]
        key = picture and (picture["recording"], picture.get("until_ms"))
        is_open = deck.paper(slide["id"]) == "lines"
        if question is None and (is_open or key in shown or (has_run and slide["kind"] == "words")):
            picture = None
        shown.add(picture and key)
        result = answers.get(question["id"]) if question else None
        is_key = deck.paper(slide["id"]) == "key"
        first, _, page = slide["id"].rpartition(".")
        if slide["kind"] == "words" and page.isdigit() and not picture and section.parts:
            before = section.parts[-1]
            if before.slide["id"] == first:
                before.slide = before.slide | {
                    "html": _SEAM.sub("", f"{before.slide['html']}\0{slide['html']}")
                }
                continue
        is_continued = is_key or (slide["kind"] == "words" and page.isdigit())
        has_title = slide["title"] not in (title, "") and not is_continued
        section.parts.append(Printed(slide, has_title, picture, not is_key, result, is_open))
    return section


def pictured_sentence(question: Lesson) -> Sentence:
    """Return the sentence whose picture an answer ends on."""
    sketch = question.sketch
    return next(each for each in question.short_answer if sketch and each.id == sketch.sentence)


def answer_picture(decks: Decks, question: Lesson) -> Work[Printed]:
    """Return the run of an answer's `pictured_sentence`."""
    sentence = pictured_sentence(question)
    deck = yield from decks.deck(Item("question", question.id, language=question.language))
    name = next(each for each in deck.path if each.endswith(f"/say/{sentence.id}"))
    end, run = (yield from deck.slide(name)), (yield from deck.slide(f"{name}/run"))
    still = end["picture"]
    if still and question.sketch and question.sketch.callouts:
        still = still | {
            "callouts": list(question.sketch.callouts),
            "is_space_time": question.sketch.is_figure,
        }
    return Printed(end, False, still, film=run["picture"])
