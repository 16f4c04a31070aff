"""Checks that an interview answer is complete, can be said in time, and can be watched.

Like those in `advice.py`, these rules are warnings for authors and errors in our own files.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from server.simulator.cluster.phrases import counted
from server.teaching.lessons.blocks.sentences import Sentence
from server.teaching.lessons.measured import VALUE, filled
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.timing import NEEDED_SECONDS_MAX, SHOWN_SECONDS

PARAGRAPH_WORDS_MAX = 200
"""The most words that can be said calmly in the 90 s that a question gets."""
POINTS_MAX = 5
HEADING_WORDS_MAX = 6
EVENTS_MAX = 100_000
"""The most events that a room plays in the time of a sentence."""
_ENTRIES_AS_WRITES = re.compile(
    r"\{(lag\([^{}()]*\)|(?:log|node)\([^{}()]*\)\.(?:last|last_index|lag))\} (?:\w+ed )?\{?writes?\b"
)
_PLURAL_AFTER_ONE = re.compile(
    r"(?<![Cc]lient )`1` (?:\w+ed |lost |stale |more )?(?:were|are|entries|copies|primaries|(?:write|read"
    r"|record|key|request|message|vote|node|leader|follower|replica|standby|shard|election|order|payment)s)\b"
)
_PICTURES = {
    "outage": ("outage_us", "no leader crashes, freezes or is cut off by a partition"),
    "load": ("load", "no client sends at least 5 requests a second"),
    "traffic": ("load", "no client sends at least 5 requests a second"),
    "ring": ("ring_points", "the keys aren't sharded by consistent hashing"),
}
"""For each picture: the gauge that it draws, and what the run lacks if that's empty."""

Claim = tuple[bool, str]
"""A rule's result, with what to say if it's broken."""


def written_faults(lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Yield each fault in the text of an interview answer, with its line."""
    yield from _rubric(lesson)
    yield from _core(lesson)
    if (words := len(lesson.paragraph.split())) > PARAGRAPH_WORDS_MAX:
        says = f"the short answer has {words} words; at most {PARAGRAPH_WORDS_MAX} can be said in 90 s."
        yield lesson.short_answer[0].line, says
    yield from _outline(lesson.short_answer)
    for item in lesson.said:
        for says in _sentence(item):
            yield item.line, f"{item.id}: {says}"


def _outline(answer: Sequence[Sentence]) -> Iterator[tuple[int, str]]:
    points = [item for item in answer if item.heading]
    if points and not answer[0].heading:
        yield answer[0].line, f"{answer[0].id}: give the first sentence a `heading` too."
    if len(points) > POINTS_MAX:
        yield (
            points[-1].line,
            f"the outline has {len(points)} points; at most {POINTS_MAX} are easy to remember.",
        )
    for item in points:
        if len(item.heading.split()) > HEADING_WORDS_MAX:
            yield item.line, f"{item.id}: shorten the `heading` to at most {HEADING_WORDS_MAX} words."


def _rubric(lesson: Lesson) -> Iterator[tuple[int, str]]:
    rubric = lesson.rubric
    points = [point["id"] for point in rubric.points] if rubric else []
    for item in lesson.said:
        for name in item.covers:
            if name not in points:
                known = ", ".join(points) or "none"
                yield item.line, f"{item.id}: the rubric has no point {name!r}. Points: {known}."
    for point in lesson.outline if rubric else ():
        if not any(item.covers for item in point):
            yield (
                point[0].line,
                f"{point[0].id}: this heading covers no point of the rubric. Add `covers` to a sentence.",
            )
    covered = {name for item in lesson.short_answer for name in item.covers}
    if rubric and (missing := [name for name in points if name not in covered]):
        says = "Say it there, and list the point in that sentence's `covers`."
        yield rubric.line, f"no sentence of the short answer covers {', '.join(missing)}. {says}"


def _core(lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Check that a plain, correct answer earns at least half of the points."""
    rubric = lesson.rubric
    if rubric is None:
        return
    core = [point["id"] for point in rubric.points if point.get("core")]
    if 2 * len(core) < len(rubric.points):
        found = f"the core of the answer earns {len(core)} of {counted(len(rubric.points), 'point')}"
        says = (
            "Give `core: true` to the points that any correct answer makes, and add those that are missing."
        )
        yield rubric.line, f"{found}, which is less than half. {says}"
    elif core != [point["id"] for point in rubric.points[: len(core)]]:
        yield rubric.line, f"put the core points first: {', '.join(core)}."
    elif lesson.short_answer and set(core).isdisjoint(lesson.short_answer[0].covers):
        first = lesson.short_answer[0]
        yield (
            first.line,
            f"{first.id}: the first sentence covers no core point. Begin with the answer itself.",
        )


def _sentence(item: Sentence) -> Iterator[str]:
    count = len(VALUE.findall(item.number)) - item.number.count("} of {")  # `2 of 3` is one number.
    if item.number and count != 1:
        yield f"`number` needs exactly one measured value in braces, but has {count}."
    if found := _ENTRIES_AS_WRITES.search(f"{item.number} {item.measured}"):
        cure = "behind(B)" if "lag" in found[1] else "log(B).writes"
        yield f"{{{found[1]}}} counts empty entries too. To count writes, use the form {cure}."
    if sum(bool(line.caption) for line in item.script) > 1:
        yield "only the first caption is shown. Leave out the others."


def count_claim(item: Sentence, values: Sequence[str]) -> Claim:
    """Return the rule that a measured 1 isn't followed by a common plural."""
    text = filled(f"{item.number} {item.measured}", dict(zip(item.values, values, strict=True)))
    found = _PLURAL_AFTER_ONE.search(text)
    words = found[0].replace("`", "") if found else ""
    return not found, f'"{words}" needs a singular. Give both forms in braces: "{{lost}} {{write|writes}}".'


def played_claims(play: LessonPlay) -> Iterator[Claim]:
    """Yield the rules about what a learner sees of a sentence that has just been played."""
    item = play.sentence
    assert item is not None
    needed = play.rehearsed(play.now_us).needed_seconds
    says = f"`play` takes {needed:.0f} s to follow, but gets {SHOWN_SECONDS:.0f} s."
    yield needed <= NEEDED_SECONDS_MAX, f"{says} Move its lead-in to `before`, or end it sooner."
    events = counted(play.sentence_events, "event")
    says = f"`play` has {events}; a room keeps up with {EVENTS_MAX:,}. Shorten it, or lower the load."
    yield play.sentence_events <= EVENTS_MAX, says
    if item.picture in _PICTURES:
        gauge, lacks = _PICTURES[item.picture]
        is_drawn = bool(play.state.get("gauges", {}).get(gauge))
        yield is_drawn, f"the picture `{item.picture}` stays empty: {lacks}."
