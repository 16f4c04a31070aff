"""Checks that a lesson introduces what its picture shows."""

from __future__ import annotations

import re
from collections.abc import Iterator

from server.observers.schema.cluster import ClusterState
from server.simulator.cluster.actor_profiles import profile_of
from server.teaching.lessons.marks import MARKS, named_in, told_by_step
from server.teaching.lessons.records import Lesson, Step


def unintroduced_marks(lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Find the marks that a plain lesson or a sentence asks for, but that no text has named by then."""
    if lesson.language or not (lesson.is_plain or lesson.kind == "interview"):
        return
    told = told_by_step(lesson)
    named = named_in(told[lesson.steps[-1].id])
    for topic in (each for each in lesson.concepts if each in MARKS and each not in named):
        called, word, _ = MARKS[topic]
        yield 1, f"`concepts` makes the diagram draw {called}, but no step says “{word}”. Introduce it."
    for step in lesson.steps:
        said = told[step.id].copy()
        for item in step.sentences:
            said.append(item.say)
            if "terms" in item.marks and "term" not in (*lesson.needs, *named_in(said)):
                says = "`marks` has terms, but nothing has said “term” yet. Say it, or add it to `needs`."
                yield item.line, f"{item.id}: {says}"


def strangers(lesson: Lesson, step: Step, state: ClusterState) -> Iterator[str]:
    """Find the parties in a step's run that aren't in its story yet."""
    actors = list(map(profile_of, state["actors"]))
    if state["run"].get("is_shipped") and "agents" not in lesson.topics[step.id]:
        actors = [each for each in actors if not each.chooses_leaders]  # They aren't drawn yet.
    parties = {
        f"a {each.group}" if each.group else each.name: (each.group or each.address, *each.synonyms)
        for each in actors
    }
    if state["settings"].get("discovery") == "proxy":
        parties["a proxy"] = ("proxy",)
    for called, words in parties.items() if lesson.is_plain else ():
        if not re.search(rf"\b(?:{'|'.join(words)})s?\b", "\n".join(told_by_step(lesson)[step.id]), re.I):
            yield f"{step.id}: the diagram shows {called}, but no text has introduced it yet."
