"""Collects everything that the search box can find. The browser does the searching.

`search_answers.py` has the entries that are answers. Outages, challenges and scenarios ask how a run ends, so
they show only what their lists show too. The rest is in `words`, which can be found but not read.
"""

from __future__ import annotations

import tomllib
from collections.abc import Iterable, Iterator, Mapping
from itertools import chain
from pathlib import Path
from typing import NotRequired, TypedDict

from server.hosts.web import manual_pages, search_answers
from server.hosts.web.manual_pages import ManualPage
from server.runs.configurations.formats import FORMATS
from server.simulator.systems import SYSTEMS, TEXTBOOK
from server.teaching.lab.stages import STAGES
from server.teaching.lectures.figures import standard_figures
from server.teaching.lectures.order import RunningOrder
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.library import Library
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from server.teaching.lessons.records import Lesson

TECHNICAL_PARTS = ("For administrators", "Releases", "Contributing")
"""The parts of the manual that come after everything that teaches."""
ROW_KINDS = {"systems": "setting", "settings": "setting", "commands": "command"}
"""The pages of the manual whose rows are entries of their own."""
PHRASES = tomllib.loads(Path(__file__).with_name("search_phrases.toml").read_text(encoding="utf-8"))

OWNERS = {
    (system.title, name): each.file.partition(".")[0]
    for system in SYSTEMS.values()
    for name, each in system.parameters.items()
}
"""The program that each setting belongs to, going by its file, so that `patroni ttl` finds `ttl`."""


class SearchEntry(TypedDict):
    """One possible result."""

    kind: str
    address: str
    """Its path, without a slash in front."""
    title: str
    within: NotRequired[str]
    """The lesson, page or system that it belongs to."""
    names: NotRequired[str]
    """Its other names and its subjects. They count almost like the title, but aren't shown."""
    text: NotRequired[str]
    """Sentences that its excerpt is taken from."""
    words: NotRequired[str]
    """Further words, which aren't shown."""
    symptoms: NotRequired[str]
    """The questions that it answers, in a beginner's words. They aren't shown."""
    signs: NotRequired[list[str]]
    """The parts by which an error message is recognised in a pasted line."""
    synonyms: NotRequired[list[str]]
    """The words for a term. A search for any of them finds the others, a little lower."""
    language: NotRequired[str]


def entries(
    library: Library,
    pages: Iterable[tuple[str, str, str]],
    experiments: Mapping[str, str],
    lectures: Mapping[str, RunningOrder],
) -> Iterator[SearchEntry]:
    """Yield all entries. `pages` has the path, name and description of the navigation's pages."""
    found = chain(
        _pages(pages), _teaching(library), _practice(library, experiments, lectures), _reference(library)
    )
    for entry in found:
        yield entry | {"symptoms": PHRASES["symptoms"].get(entry["address"], "")}


def _pages(pages: Iterable[tuple[str, str, str]]) -> Iterator[SearchEntry]:
    for path, title, about in pages:
        files = " ".join(each.title for each in FORMATS.values()) if path.endswith("configuration") else ""
        names = f"{path.rpartition('/')[2]} {files}"
        yield SearchEntry(kind="page", address=path, title=title, text=_sentence(about), names=names)


def _teaching(library: Library) -> Iterator[SearchEntry]:
    for lesson in library.everything():
        yield from _lesson(library, lesson)
        for language in library.overlays.get(lesson.id, ()):
            yield _translation(library, lesson, language)
    yield from search_answers.corrections(library)


def _reference(library: Library) -> Iterator[SearchEntry]:
    yield from _scenarios(library)
    yield from _errors(library)
    for term in library.glossary.values():
        address, aliases = f"glossary#term-{term.term.replace(' ', '-')}", " ".join(term.aliases.values())
        yield SearchEntry(
            kind="term",
            address=address,
            title=term.term,
            text=term.says,
            names=aliases,
            synonyms=term.synonyms,
        )
    for heading, part in manual_pages.contents().items():
        for listed in part:
            kind = "technical" if heading in TECHNICAL_PARTS else "manual"
            yield from _manual(manual_pages.read(listed.name), kind)
    yield from _missing_settings()


def _lesson(library: Library, lesson: Lesson) -> Iterator[SearchEntry]:
    address = f"{FOLDERS[lesson.kind]}/{lesson.id}"
    if lesson.kind == "interview":
        yield search_answers.short_answer(library, lesson)
        yield from search_answers.details(library, lesson)
    elif lesson.kind == "lesson":
        yield _whole(lesson, address)
        yield from search_answers.sections(lesson)
    else:
        yield _whole(lesson, address) | {"words": search_answers.words(lesson.steps)}
    for number, step in enumerate(lesson.steps if lesson.kind == "outage" else (), 1):
        yield SearchEntry(
            kind="step", address=f"{address}?step={step.id}", title=step.title,
            within=f"{lesson.title}, step {number}", words=search_answers.words([step]),
        )  # fmt: skip


def _translation(library: Library, original: Lesson, language: str) -> SearchEntry:
    lesson = library.translated(original, language)
    if lesson.kind == "interview":
        entry = search_answers.short_answer(library, lesson)
    else:
        entry = _whole(lesson, f"{FOLDERS[lesson.kind]}/{lesson.id}?language={language}")
    # Its names are English.
    return entry | {"names": "", "words": search_answers.words(lesson.steps), "language": language}


def _whole(lesson: Lesson, address: str) -> SearchEntry:
    names = " ".join([lesson.id, *lesson.concepts])
    return SearchEntry(kind=lesson.kind, address=address, title=lesson.title, names=names, text=lesson.goal)


def _practice(
    library: Library, experiments: Mapping[str, str], lectures: Mapping[str, RunningOrder]
) -> Iterator[SearchEntry]:
    for case in library.design_cases.values():  # A case's own page would start a clock.
        yield SearchEntry(
            kind="case", address=f"interview#case-{case.id}", title=case.title, text=case.about,
            names="system design", words=case.opening,
        )  # fmt: skip
    for kind in PRACTICE_KINDS.values():
        address, names = f"practice/{kind.id}", "practice exercise"
        yield SearchEntry(kind="practice", address=address, title=kind.title, text=kind.about, names=names)
    for stage in STAGES:
        title = f"Stage {stage.number}: {stage.title}"
        yield SearchEntry(kind="lab", address=f"lab/{stage.id}", title=title, text=stage.passes_if)
    for name, title in experiments.items():
        yield SearchEntry(kind="experiment", address=f"experiments/{name}", title=title, names=name)
    for name, lecture in lectures.items():
        yield SearchEntry(kind="lecture", address=f"teach/{name}", title=lecture.title, text=lecture.about)
    for name, story in library.stories.items():
        yield SearchEntry(kind="story", address=f"systems/{name}", title=story.title, words=story.about)


def _scenarios(library: Library) -> Iterator[SearchEntry]:
    """Yield titles without their descriptions, because lessons ask how some of these runs end."""
    figures = standard_figures(library)
    for name, figure in figures.items():
        names = f"{figure.source} figure diagram"
        yield SearchEntry(
            kind="figure", address=f"teach#{name}", title=figure.title, within=figure.source, names=names,
            words=figure.also,
        )  # fmt: skip
    for name, scenario in (library.scenarios | library.cases).items():
        if scenario.tape is None and name not in figures:
            entry = SearchEntry(
                kind="scenario", address=f"play?scenario={name}", title=scenario.title, words=scenario.about
            )
            is_real = scenario.system != TEXTBOOK.name
            yield entry | {"within": SYSTEMS[scenario.system].title} if is_real else entry


def _errors(library: Library) -> Iterator[SearchEntry]:
    for name, error in PHRASES["errors"].items():
        if name in library.cases:
            yield SearchEntry(
                kind="error", address=f"play?scenario={name}", title=error["message"], text=error["means"],
                within=SYSTEMS[library.cases[name].system].title, signs=error["signs"],
                words=" ".join(error["signs"]),
            )  # fmt: skip


def _manual(page: ManualPage, kind: str) -> Iterator[SearchEntry]:
    address = f"manual/{page.name}"
    first, *others = page.sections
    yield SearchEntry(kind=kind, address=address, title=page.title, names=page.name, text=first.text)
    for each in others:
        yield SearchEntry(
            kind=kind, address=f"{address}#{each.anchor}", title=each.title, within=page.title,
            text=each.text,
        )  # fmt: skip
    for row in page.rows if page.name in ROW_KINDS else ():
        yield SearchEntry(
            kind=ROW_KINDS[page.name], address=f"{address}#{row.anchor}", title=row.name, text=row.text,
            within=row.section if page.name == "systems" else "",
            names=OWNERS.get((row.section, row.name), ""),
        )  # fmt: skip


def _missing_settings() -> Iterator[SearchEntry]:
    """Yield the well-known settings that the simulator lacks, so that a search says so."""
    anchors = {each.title: each.anchor for each in manual_pages.read("systems").sections}
    for system in SYSTEMS.values():
        for name in system.other_parameters if system.title in anchors else ():
            yield SearchEntry(
                kind="lacking", address=f"manual/systems#{anchors[system.title]}", title=name,
                within=system.title, text="The simulator has no such setting.",
            )  # fmt: skip


def _sentence(words: str) -> str:
    return words[:1].upper() + words[1:] + "." * words[-1:].isalnum()
