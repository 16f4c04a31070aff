"""Checks a lesson's text, and the course as a whole, without playing anything."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.blocks.texts import Explain, Prose
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.folders import folder_of
from server.teaching.lessons.legacy import LEGACY_NAMES
from server.teaching.lessons.library import Library, scenes_of
from server.teaching.lessons.moved import MOVED
from server.teaching.lessons.records import Lesson

WORDS_MAX = 120
"""The most words of prose in a step."""
LONGER_MAX = 1.25
"""The longest the right option may be, relative to the longest wrong one."""
NODES_MAX = 7
"""The most nodes that are readable on a projector."""
POSITION_MAX = 0.6
"""The largest share of right answers in the same position."""
POSITIONS_MIN = 12
"""The fewest questions for which positions are checked."""
COLOURS = re.compile(
    r"\b(red|green|blue|orange|yellow|purple|violet|pink|gr[ae]y|black|white) "
    r"(node|nodes|circle|cell|cells|dot|dots|line|lines|arrow|arrows|box|entry|entries|ring|link|links|bar)\b",
    re.IGNORECASE,
)
CATCH_ALL = re.compile(r"\b(all|none|any|both) of (the above|these)\b", re.IGNORECASE)


RULES = {
    1: "A lesson needs a predict block, a do, try or drag block, short steps, and scenes described in words.",
    2: "A goal can't be reached at the start or by waiting, and its solution reaches it on every seed.",
    3: "A nudge's misfire brings up that nudge and doesn't reach the goal.",
    4: "On every seed, only the options without `mis` fit the measured value. Every wrong option has a `mis` "
    "and a `why`, and every `expect` holds.",
    5: "The length, wording and position of the right option don't give it away.",
    6: "Every misconception is in misconceptions.yaml, confronted by a question or nudge, and asked about in "
    "a quiz. Earlier lessons teach everything that a lesson needs.",
    8: "A scene has few enough nodes to be readable on a projector.",
}
"""The rules that are errors in everybody's files, by number. Never add to them or tighten them: new rules go
into `server.teaching.lessons.check.advice`."""
UNPLAYABLE = 0
ADVICE = 9


class BrokenRule(NamedTuple):
    """A broken rule, with the place in the file."""

    file: str
    line: int
    rule: int
    """A key of `RULES`, `UNPLAYABLE` or `ADVICE`."""
    says: str

    @property
    def is_warning(self) -> bool:
        """True if it fails only the lessons that we ship."""
        return self.rule != UNPLAYABLE and self.rule not in RULES

    def __str__(self) -> str:
        return f"{self.file}, line {self.line}: {self.says}"


def rules_of(findings: Iterable[BrokenRule]) -> list[str]:
    """Return the texts of the rules that were broken."""
    return [RULES[number] for number in sorted({each.rule for each in findings}) if number in RULES]


def check_text(library: Library, lesson: Lesson) -> Iterator[BrokenRule]:
    """Check a lesson's text against rules 1, 4, 5, 6 and 8."""
    yield from _shape(library, lesson)
    for question in lesson.questions():
        yield from _question(lesson, question)
    yield from _misconceptions(library, lesson)


def _shape(library: Library, lesson: Lesson) -> Iterator[BrokenRule]:
    file = lesson.file
    for step in lesson.steps:
        if step.words > WORDS_MAX:
            says = f"the step {step.id} has {step.words} words of prose; the limit is {WORDS_MAX}."
            yield BrokenRule(file, step.line, 1, says)
        for block in step.blocks:
            found = COLOURS.search(block.text) if isinstance(block, Prose | Explain) else None
            if found:
                yield BrokenRule(file, block.line, 1, f"{found[0]!r}: don't identify things by colour alone.")
    if not any(each.is_prediction for each in lesson.questions()) and lesson.kind == "lesson":
        yield BrokenRule(file, 1, 1, "there is no predict block.")
    if lesson.kind == "lesson" and not any(
        isinstance(block, Task | Tries | Drag) for block in lesson.blocks()
    ):
        yield BrokenRule(file, 1, 1, "there is no do, try or drag block.")
    if lesson.kind == "challenge" and not lesson.steps[0].explains:
        yield BrokenRule(file, 1, 1, "there is no explain block: say what the challenge teaches.")
    for name in scenes_of(lesson):
        scene = library.scenarios.get(name)
        if scene is None:
            yield BrokenRule(file, 1, 1, f"there is no scene {name}.")
        elif scene.title == "Untitled" or not scene.about.strip():
            says = f"the scene {name} needs a title and an `about` that describes it in words."
            yield BrokenRule(file, 1, 1, says)
        elif scene.first_settings.nodes > NODES_MAX:
            yield BrokenRule(file, 1, 8, f"the scene {name} has more than {NODES_MAX} nodes.")


def _question(lesson: Lesson, question: Question) -> Iterator[BrokenRule]:
    def finding(rule: int, says: str, line: int = question.line) -> BrokenRule:
        return BrokenRule(lesson.file, line, rule, f"{question.id}: {says}")

    for option in question.options:
        if CATCH_ALL.search(option.text):
            yield finding(5, f"the option {option.id!r} is a catch-all.", option.line)
    if question.measure is None:
        for option in question.options:
            name, is_right = repr(option.id), option.id == question.answer
            lacks = [] if is_right or option.misconception else ["`mis`"]
            lacks += [] if option.why else ["`why`"]
            if lacks:
                kind = "right" if is_right else "wrong"
                yield finding(4, f"the option {name} is {kind} and needs {' and '.join(lacks)}.", option.line)
            if is_right and option.misconception:
                yield finding(4, f"the option {name} is right, so it can't have a `mis`.", option.line)
    else:
        for option in question.options:
            if option.misconception and not option.why:
                yield finding(4, f"the option {option.id!r} is wrong and needs `why`.", option.line)
    if question.choice == "one":
        yield from _lengths(lesson, question)


def right_ids(question: Question) -> list[str]:
    """Return the ids of the options that the file marks as right."""
    if question.measure is None:
        return [question.answer or ""]
    return [option.id for option in question.options if not option.misconception]


def _lengths(lesson: Lesson, question: Question) -> Iterator[BrokenRule]:
    right = right_ids(question)
    if len(right) != 1:  # Playing the lesson shows which option has a `mis` too few or too many.
        return
    wrong = [len(option.text) for option in question.options if option.id not in right]
    option = question.option(right[0])
    if option is not None and wrong and len(option.text) > LONGER_MAX * max(wrong):
        long = f"{len(option.text)} characters long and the longest wrong one {max(wrong)}"
        says = f"{question.id}: the right option {option.id!r} is {long}: that gives it away."
        yield BrokenRule(lesson.file, option.line, 5, says)


def _table(library: Library, lesson: Lesson) -> str:
    """Return the path of the table that a lesson's misconceptions belong in."""
    folder = library.folders[-1] if lesson.path is None else folder_of(lesson.path)
    return str(folder.absolute() / "misconceptions.yaml")


def _rule_for_unknown(name: str) -> int:
    """Return the rule that an unknown name breaks. It's not the author's fault if we removed it."""
    return ADVICE if name in LEGACY_NAMES else 6


def _misconceptions(library: Library, lesson: Lesson) -> Iterator[BrokenRule]:
    used: dict[str, int] = {}
    for block in lesson.blocks():
        for name, line in block.misconceptions:
            used.setdefault(name, line)
    for name, line in used.items():
        if name not in library.misconceptions:
            row, table = f"{name}: {{ belief: …, tempting: … }}", _table(library, lesson)
            says = f"{name} isn't in misconceptions.yaml: add `{row}` to {table}."
            yield BrokenRule(lesson.file, line, _rule_for_unknown(name), says)
    for name in lesson.misconceptions:
        if name not in used:
            says = f"{name} is listed in the front matter, but no answer or nudge uses it."
            yield BrokenRule(lesson.file, 1, 6, says)


# --- the course ----------------------------------------------------------------------------------


def check_course(library: Library) -> Iterator[BrokenRule]:
    """Check all files together against rules 5 and 6."""
    yield from _needs(library)
    yield from _confronted(library)
    yield from _positions(library)
    yield from _moves(library)


def _moves(library: Library) -> Iterator[BrokenRule]:
    for former, now in library.moved.items():
        if not library.has(former) and library.successor(former) is None:
            yield BrokenRule(MOVED, 1, UNPLAYABLE, f"{former}: there is no step {now}.")


def _needs(library: Library) -> Iterator[BrokenRule]:
    taught = set[str]()
    for lesson in library.everything():  # The lessons come first.
        is_lesson = lesson.kind == "lesson"
        for name in (each for each in lesson.needs if each not in taught):
            says = f"needs: no {'earlier ' * is_lesson}lesson teaches {name!r}."
            yield BrokenRule(lesson.file, 1, _rule_for_unknown(name), says)
        taught |= {lesson.id, *lesson.concepts} if is_lesson else set()


def _confronted(library: Library) -> Iterator[BrokenRule]:
    steps: dict[str, None] = {}
    quizzes: dict[str, None] = {}
    for lesson in library.everything():
        for block in lesson.blocks():
            seen = quizzes if block.block == "quiz" else steps
            seen |= dict.fromkeys(name for name, _ in block.misconceptions)
    for name, row in library.misconceptions.items():
        lesson_of = library.lessons.get(row.lesson or "") or library.interview.get(row.lesson or "")
        if row.lesson is not None and lesson_of is None:
            yield BrokenRule("misconceptions.yaml", 1, 6, f"{name}: there is no lesson {row.lesson}.")
        if lesson_of is not None and row.step is not None and library.locate(lesson_of, row.step) is None:
            yield BrokenRule("misconceptions.yaml", 1, 6, f"{name}: {row.lesson} has no step {row.step}.")
        if name not in steps:
            yield BrokenRule("misconceptions.yaml", 1, 6, f"no prediction or nudge confronts {name}.")
        if name not in quizzes:
            yield BrokenRule("misconceptions.yaml", 1, 6, f"no quiz asks about {name}.")


def _positions(library: Library) -> Iterator[BrokenRule]:
    places: list[int] = []
    for lesson in library.lessons.values():
        for question in lesson.questions():
            right = right_ids(question)
            if question.choice == "one" and len(right) == 1:
                places.append([option.id for option in question.options].index(right[0]))
    for place in range(8):
        share = places.count(place) / max(1, len(places))
        if len(places) >= POSITIONS_MIN and share > POSITION_MAX:
            says = f"{share:.0%} of the right answers are in position {place + 1}: vary the order."
            yield BrokenRule("lessons", 1, 5, says)
