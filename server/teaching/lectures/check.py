"""Checks a lecture for `lessons check`: it makes every slide, and adds up the minutes."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import NamedTuple, TextIO

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.handout import terms_of
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.order_files import load_order
from server.teaching.lectures.slides import Decks, Slide, own
from server.teaching.lessons.check.fairness import MultipleChoice, streaks
from server.teaching.lessons.check.guessing import shares_in
from server.teaching.lessons.check.translating import counted, mark_of
from server.teaching.lessons.folders import is_lecture
from server.teaching.lessons.library import Library
from server.teaching.lessons.marks import MARKS, named_in
from server.teaching.rooms.catalogue import Catalogue
from server.work import Work, finish

OPTIONS_MAX = 6
OPTION_CHARACTERS_MAX = 100
UNPLANNED_SHARE_MAX = 0.2
"""How much of a lecture's time may be left for questions."""
PATTERN_VOTES_MIN, PATTERN_SHARE = 4, 0.75
"""A hall notices a habit, such as picking the longest option, that wins this share of so many votes."""


class LectureFault(NamedTuple):
    """Something to fix in a lecture's file."""

    line: int
    says: str
    is_warning: bool = True


def check_lecture(library: Library, path: Path, out: TextIO, is_strict: bool) -> tuple[int, int]:
    """Print what's wrong with a lecture, and return the numbers of checks and failures.

    With `is_strict`, warnings are failures."""
    decks = Decks(Catalogue(library))
    try:
        order = load_order(path, decks.describe)
    except CommandRefused as problem:
        print(f"✗ {problem}", file=out)
        return 0, 1
    count, findings = 1, list(_check_minutes(order))
    unknown = (name for name, term in terms_of(order, library.glossary).items() if term is None)
    findings += [LectureFault(1, f"the glossary has no term “{name}”.") for name in unknown]
    introduced, minutes, votes = set[str](), 0.0, list[MultipleChoice]()
    for entry in order.entries:
        try:
            slides = finish(_slides(decks, entry))
        except CommandRefused as problem:
            findings.append(LectureFault(entry.line, str(problem), is_warning=False))
            continue
        count, minutes = count + len(slides), minutes + finish(decks.length(entry.item)).minutes
        unshown = own.faults_of(entry.item, library.images, is_named=True)
        findings += [LectureFault(entry.line, says, is_warning=False) for says in unshown]
        findings += dict.fromkeys(found for slide in slides for found in _check_slide(entry, slide))
        findings += _check_marks(decks, entry, slides, introduced)
        votes += _votes_in(entry, slides)
    findings += _check_pattern(votes)
    if round(minutes) > order.minutes:
        says = f"its runs, words and votes take about {minutes:.0f} minutes, but the lecture has"
        findings.append(
            LectureFault(order.entries[-1].line, f"{says} {order.minutes:g}. Leave something out.")
        )
    failures = [each for each in findings if is_strict or not each.is_warning]
    totals = counted(count, len(failures), len(findings) - len(failures))
    print(f"{mark_of(len(failures), len(findings))} {path.name}: {totals}", file=out)
    for each in findings:
        print(f"    line {each.line}{'' if each in failures else ', warning'}: {each.says}", file=out)
    if not is_lecture(path):
        print("    Hint: To list it under /teach, give it a name like lectures/04-mine.yaml.", file=out)
    return count, len(failures)


def _slides(decks: Decks, entry: Entry) -> Work[list[Slide]]:
    deck, slides = (yield from decks.deck(entry.item)), []
    for name in deck.ids:
        slides.append((yield from deck.slide(name)))
    return slides


def _check_minutes(order: RunningOrder) -> Iterator[LectureFault]:
    says = f"the items take {order.planned_minutes:g} minutes, but the lecture has {order.minutes:g}."
    if order.planned_minutes > order.minutes:
        yield LectureFault(order.entries[-1].line, f"{says} Leave something out, or raise its `minutes`.")
    elif order.planned_minutes < (1 - UNPLANNED_SHARE_MAX) * order.minutes:
        yield LectureFault(order.entries[-1].line, f"{says} Add something, or lower its `minutes`.")


def _votes_in(entry: Entry, slides: list[Slide]) -> Iterator[MultipleChoice]:
    for slide in slides:
        question, right = slide["question"], [number - 1 for number in slide["speaker"]["right"]]
        if slide["kind"] == "ask" and question and question["is_vote"] and right:
            yield MultipleChoice(f"“{question['ask']}”", entry.line, question["options"], right)


def _check_pattern(votes: list[MultipleChoice]) -> Iterator[LectureFault]:
    """Find a pattern in the right answers. Each item can be fair, and their sequence still have one."""
    yield from (LectureFault(*each) for each in streaks(votes))
    for habit, count, right, _ in shares_in(votes):
        if count >= PATTERN_VOTES_MIN and right >= PATTERN_SHARE:
            says = f"the {habit} option is right in {right:.0%} of {count} votes, so a class can guess it."
            yield LectureFault(votes[-1].line, f"{says} Change some options, or ask another question.")


def _check_marks(
    decks: Decks, entry: Entry, slides: list[Slide], introduced: set[str]
) -> Iterator[LectureFault]:
    """Find the marks that the room sees before a slide or the speaker has named them; add to `introduced`."""
    introduced.update(named_in([entry.notes]))
    for slide in slides:
        question, picture = slide["question"], slide["picture"]
        introduced.update(named_in([slide["title"], slide["html"], question["ask"] if question else ""]))
        drawn = picture.get("topics", []) if picture and "marks" not in picture else []
        for topic in (each for each in drawn if each in MARKS and each not in introduced):
            if topic == "agents":  # They're drawn with their names.
                continue
            if topic == "watermark" and picture and not _is_kafka(decks, picture["recording"]):
                continue
            introduced.add(topic)
            called, word, _ = MARKS[topic]
            says = f"the diagram shows {called} before anything has said “{word}”. Introduce it in `notes`."
            yield LectureFault(entry.line, says)


def _is_kafka(decks: Decks, key: str) -> bool:
    """Return whether a recording shows Kafka. No other system's logs have a high watermark."""
    recording = json.loads(finish(decks.recording(key)) or "{}")
    return bool(recording.get("state", {}).get("run", {}).get("system") == "kafka")


def _check_slide(entry: Entry, slide: Slide) -> Iterator[LectureFault]:
    for note in slide["speaker"]["notes"]:
        if note["label"] == "Problem":
            yield LectureFault(
                entry.line, f"a run of this item stops early. {' '.join(note['lines'])}", False
            )
    if (question := slide["question"]) is None:
        return
    called, options = f"“{question['ask']}”", question["options"]
    if len(options) > OPTIONS_MAX:
        yield LectureFault(
            entry.line, f"{called} has {len(options)} options. Only {OPTIONS_MAX} fit on a slide."
        )
    if any(len(each) > OPTION_CHARACTERS_MAX for each in options):
        says = f"has an option that's too long for a slide. Shorten it to {OPTION_CHARACTERS_MAX} characters."
        yield LectureFault(entry.line, f"{called} {says}")
    answer = slide["answer"] if slide["chosen"] is None else None  # A decision has no right answer.
    if answer is not None and question["is_vote"] and not answer["right"]:
        yield LectureFault(entry.line, f"{called} has no right answer in this run. Check its lesson.", False)
