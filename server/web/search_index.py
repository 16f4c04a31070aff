"""Collects everything that the search box can find. The browser does the searching.

Lessons ask for predictions, so an entry shows only what the list of lessons shows too. The rest of a lesson
is in `words`: sorted, so that it can be found but not read.
"""

from __future__ import annotations

import re
import tomllib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import Any, NotRequired, TypedDict

from server.configurations.formats import FORMATS
from server.lectures.order import RunningOrder
from server.lessons.documents import FOLDERS
from server.lessons.library import Library
from server.lessons.practice.kinds import PRACTICE_KINDS
from server.lessons.records import Lesson, Step
from server.systems import SYSTEMS, TEXTBOOK
from server.web import manual_pages
from server.web.manual_pages import ManualPage

REPEATS_MAX = 3
"""How often `words` repeats a word. More would hardly change its rank."""
INDEXED = {"answer", "ask", "html", "say", "text", "title"}
"""The fields of a block whose words can be found."""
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
    language: NotRequired[str]


def entries(
    library: Library,
    pages: Iterable[tuple[str, str, str]],
    experiments: Mapping[str, str],
    lectures: Mapping[str, RunningOrder],
) -> Iterator[SearchEntry]:
    """Yield all entries. `pages` has the path, name and description of each page in the menu."""
    for path, title, about in pages:
        files = " ".join(each.title for each in FORMATS.values()) if path.endswith("configuration") else ""
        names = f"{path.rpartition('/')[2]} {files}"
        yield SearchEntry(
            kind="page",
            address=path,
            title=title,
            text=_sentence(about),
            names=names,
            symptoms=PHRASES["symptoms"].get(path, ""),
        )
    for lesson in library.everything():
        yield from _lesson(lesson)
        for language in library.overlays.get(lesson.id, ()):
            address = f"{FOLDERS[lesson.kind]}/{lesson.id}?language={language}"
            translation = _whole(library.translated(lesson, language), address)
            yield translation | {"names": "", "language": language}  # Its names are English.
    yield from _practice(library, experiments, lectures)
    yield from _scenarios(library)
    yield from _errors(library)
    for term in library.glossary.values():
        address, aliases = f"glossary#term-{term.term.replace(' ', '-')}", " ".join(term.aliases.values())
        yield SearchEntry(kind="term", address=address, title=term.term, text=term.says, names=aliases)
    for part in manual_pages.contents().values():
        for listed in part:
            yield from _manual(manual_pages.read(listed.name))
    yield from _missing_settings()


def _lesson(lesson: Lesson) -> Iterator[SearchEntry]:
    address = f"{FOLDERS[lesson.kind]}/{lesson.id}"
    yield _whole(lesson, address)
    # The steps of questions all have the same titles, and a challenge has only one.
    for number, step in enumerate(lesson.steps if lesson.kind in ("lesson", "outage") else (), 1):
        within, words = f"{lesson.title}, step {number}", _words([step])
        place = f"/read#step-{step.id}" if lesson.kind == "lesson" else f"?step={step.id}"
        yield SearchEntry(kind="step", address=address + place, title=step.title, within=within, words=words)


def _whole(lesson: Lesson, address: str) -> SearchEntry:
    names = " ".join([lesson.id, *lesson.concepts])
    entry = SearchEntry(kind=lesson.kind, address=address, title=lesson.title, words=_words(lesson.steps))
    entry["symptoms"] = PHRASES["symptoms"].get(address, "")
    if lesson.question is None:
        return entry | {"names": names, "text": lesson.goal}
    # A candidate answers first, and a question's title or goal may hint at the answer.
    return entry | {"title": lesson.question, "names": f"{names} {lesson.title}"}


def _words(steps: Iterable[Step]) -> str:
    blocks = [block.page() for step in steps for block in step.blocks if not block.is_for_presenter]
    text = re.sub(r"<[^>]*>|&\w+;", " ", " ".join(_texts(blocks)))
    counts = Counter(re.findall(r"[^\W_]{2,}", text.lower()))
    return " ".join(word for word in sorted(counts) for _ in range(min(counts[word], REPEATS_MAX)))


def _texts(value: Any) -> Iterator[str]:
    """Yield the `INDEXED` texts at any depth of a block's JSON."""
    if isinstance(value, dict):
        for name, inner in value.items():
            yield from [inner] if name in INDEXED and isinstance(inner, str) else _texts(inner)
    elif isinstance(value, list | tuple):
        for inner in value:
            yield from _texts(inner)


def _practice(
    library: Library, experiments: Mapping[str, str], lectures: Mapping[str, RunningOrder]
) -> Iterator[SearchEntry]:
    for case in library.design_cases.values():
        yield SearchEntry(
            kind="case", address=f"interview/cases/{case.id}", title=case.title, text=case.about,
            names="system design", words=case.opening,
        )  # fmt: skip
    for kind in PRACTICE_KINDS.values():
        address, names = f"practice/{kind.id}", "practice exercise"
        yield SearchEntry(kind="practice", address=address, title=kind.title, text=kind.about, names=names)
    for name, title in experiments.items():
        yield SearchEntry(kind="experiment", address=f"experiments/{name}", title=title, names=name)
    for name, lecture in lectures.items():
        yield SearchEntry(kind="lecture", address=f"teach/{name}", title=lecture.title, text=lecture.about)
    for name, story in library.stories.items():
        yield SearchEntry(kind="story", address=f"systems/{name}", title=story.title, words=story.about)


def _scenarios(library: Library) -> Iterator[SearchEntry]:
    """Yield titles without their descriptions, because lessons ask how some of these runs end."""
    for name, scenario in (library.scenarios | library.cases).items():
        if scenario.tape is None:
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


def _manual(page: ManualPage) -> Iterator[SearchEntry]:
    address = f"manual/{page.name}"
    first, *others = page.sections
    yield SearchEntry(kind="manual", address=address, title=page.title, names=page.name, text=first.text)
    for each in others:
        yield SearchEntry(
            kind="manual", address=f"{address}#{each.anchor}", title=each.title, within=page.title,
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
