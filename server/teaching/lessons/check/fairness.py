"""Checks that a question has its premise in view, and that nothing but understanding gives its answer away.

Like those in `advice.py`, these rules are warnings for authors and errors in our own files.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from server.teaching.lessons.blocks.decision import Decision
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.check.rules import LONGER_MAX, right_ids
from server.teaching.lessons.premises import CHARACTERS_MAX, whole_premise
from server.teaching.lessons.records import Lesson, Step

Fault = tuple[int, str]
"""A line, and what's wrong there."""

SHORTER_MIN = 0.7
"""The shortest the right option may be, relative to the shortest wrong one."""
NOTICED_CHARACTERS = 8
"""A smaller difference in length goes unnoticed."""
STREAK_MAX = 2
"""How often in a row the right option may be in the same position."""
_LOOKS = {
    "a badge or code": re.compile(r"`"),
    "emphasis": re.compile(r"\*\w"),
    "quotation marks": re.compile(r'["“]'),
    "a reason": re.compile(r"\b(because|since)\b"),
    "a full stop": re.compile(r"\.”?$"),
}
_QUANTITY = re.compile(
    r"(?:(?:about|over|after|in|entry|all) )?(\d[\d,.]*\b|\w+) ?(ms|s|seconds?|minutes?|hours?)?\b", re.I
)
_NUMBERS = {"none": 0, "one": 1, "two": 2, "three": 3, "four": 4, "five": 5, "six": 6, "seven": 7}
_SECONDS = {"ms": 0.001, "minute": 60, "minutes": 60, "hour": 3600, "hours": 3600}
_LAYOUT_COMMANDS = ("place ", "promote ", "add ")


class MultipleChoice(NamedTuple):
    """A question on which a learner picks one option."""

    name: str
    line: int
    texts: list[str]
    """The options as they're written, in order."""
    right: list[int]
    """The positions of the right options, from 0."""

    @property
    def lengths(self) -> list[int]:
        """The characters that a learner sees of each option."""
        return [len(re.sub(r"[`*]", "", text)) for text in self.texts]


def choices_of(lesson: Lesson) -> list[MultipleChoice]:
    """Return the predictions, quizzes and tries that have a right option, in order."""
    found = []
    for step in lesson.steps:
        for block in step.blocks:
            if isinstance(block, Question) and block.choice == "one":
                texts, ids = [each.text for each in block.options], right_ids(block)
                right = [place for place, each in enumerate(block.options) if each.id in ids]
                found.append(MultipleChoice(block.id, block.line, texts, right))
            elif isinstance(block, Tries) and not isinstance(block, Decision):
                right = [place for place, each in enumerate(block.items) if each.solves]
                found.append(MultipleChoice(step.id, block.line, [each.say for each in block.items], right))
    return [each for each in found if 0 < len(each.right) < len(each.texts)]


def unfair_questions(lesson: Lesson) -> Iterator[Fault]:
    """Yield each way in which a lesson's text gives an answer away, or hides what decides it."""
    choices = choices_of(lesson)
    for choice in choices:
        for says in (*_looks(choice), *_length(choice), *_order(choice)):
            yield choice.line, f"{choice.name}: {says}"
    yield from streaks(choices)
    yield from _told_before(lesson)
    for step in lesson.steps:
        yield from _premises(step)
        yield from _shown_before(step)


def _looks(choice: MultipleChoice) -> Iterator[str]:
    for name, pattern in _LOOKS.items():
        having = {place for place, text in enumerate(choice.texts) if pattern.search(text)}
        if having == set(choice.right):
            yield f"only the right option has {name}. Make the options look alike."
        elif having == set(range(len(choice.texts))) - set(choice.right):
            yield f"only the wrong options have {name}. Make the options look alike."


def _length(choice: MultipleChoice) -> Iterator[str]:
    right = [choice.lengths[place] for place in choice.right]
    wrong = [length for place, length in enumerate(choice.lengths) if place not in choice.right]
    if min(right) > max(LONGER_MAX * max(wrong), max(wrong) + NOTICED_CHARACTERS):
        yield f"the right option is much longer than the others: {min(right)} characters to {max(wrong)}."
    if max(right) < min(SHORTER_MIN * min(wrong), min(wrong) - NOTICED_CHARACTERS):
        yield f"the right option is much shorter than the others: {max(right)} characters to {min(wrong)}."


def _order(choice: MultipleChoice) -> Iterator[str]:
    amounts = [amount for text in choice.texts if (amount := _amount(text)) is not None]
    is_scale = len(set(amounts)) == len(choice.texts)
    if is_scale and amounts not in (sorted(amounts), sorted(amounts, reverse=True)):
        yield "the options are quantities: list them in order of size."


def _amount(text: str) -> float | None:
    """Return the quantity that an option begins with: a time in seconds, or a number."""
    found = _QUANTITY.match(text)
    if found is None:
        return None
    word, scale = found[1].lower().replace(",", ""), _SECONDS.get(found[2] or "", 1)
    number = float(word) if re.fullmatch(r"\d+(\.\d+)?", word) else _NUMBERS.get(word)
    return None if number is None else number * scale


def streaks(choices: list[MultipleChoice]) -> Iterator[Fault]:
    """Yield each question whose right option is where those of the questions before it were."""
    for end, choice in enumerate(choices[STREAK_MAX:], STREAK_MAX):
        streak = choices[end - STREAK_MAX : end + 1]
        is_last = all(each.right == [len(each.texts) - 1] for each in streak)
        if is_last or all(each.right == choice.right for each in streak):
            says = f"the right option is in the same position {len(streak)} times in a row. Vary the order."
            yield choice.line, f"{choice.name}: {says}"


def _told_before(lesson: Lesson) -> Iterator[Fault]:
    """Yield the questions that come after a text with their answer."""
    above = set[str]()
    for block in lesson.blocks():
        above.add(block.block)
        if not isinstance(block, Question) or block.is_new:
            continue
        way_out = "or add `new: true` if it asks something new."
        if block.is_prediction and "short_answer" in above:
            yield block.line, f"{block.id}: this comes after the model answer. Move it above that, {way_out}"
        elif "senior" in above:
            yield block.line, f"{block.id}: this comes after a senior's notes. Move it above them, {way_out}"


def _premises(step: Step) -> Iterator[Fault]:
    for block in step.blocks:
        if (
            isinstance(block, Question | Tries)
            and (count := len(whole_premise(step, block))) > CHARACTERS_MAX
        ):
            says = f"its premise has {count} characters, and slides and phones show {CHARACTERS_MAX}."
            yield (
                block.line,
                f"{step.id}: {says} Put the facts that decide the answer into a short `premise`.",
            )


def _shown_before(step: Step) -> Iterator[Fault]:
    """Yield the questions whose picture has their answer."""
    for block in step.blocks:
        if isinstance(block, Question) and block.is_observation and block.measure:
            if re.search(r"\blost\b", block.measure.text):
                says = "the diagram has marked the lost writes by then. Make it a `predict`, above its run."
                yield block.line, f"{block.id}: {says}"
        elif isinstance(block, Tries) and not isinstance(block, Decision) and _opens_on_solution(step, block):
            says = "the picture opens on the right option. Begin the step with another scene, and give "
            yield block.line, f"{step.id}: {says}the `try` this one with `use`."


def _opens_on_solution(step: Step, tries: Tries) -> bool:
    """Return whether each wrong option begins by rearranging the step's picture, and no right one does."""
    own, shown = tries.items[0].setup, step.setup
    if shown is None or (own.use, own.script) != (shown.use, shown.script):
        return False
    return all(item.script[0].text.startswith(_LAYOUT_COMMANDS) != item.solves for item in tries.items)
