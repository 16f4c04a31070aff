"""Writes practice questions as a lesson file, and reads that like any other.

An address must show the same question in every release. So never change what a generator draws, or in which
order: add a kind instead. Its words may change.
"""

from __future__ import annotations

import json
from functools import lru_cache
from itertools import islice
from pkgutil import resolve_name
from typing import Any

from server.teaching.lessons.loader import read_lesson
from server.teaching.lessons.practice.kinds import SEED_MAX, PracticeKind, PracticeSet
from server.teaching.lessons.practice.situation import Draws, PracticeSituation
from server.teaching.lessons.records import Lesson

OPTION_IDS = "abcd"
SCENE = "three-nodes"
SETTINGS = {
    "nodes": 5, "clients": 1, "failover": "manual", "jitter": 0, "flush": "0ms", "apply": "0ms",
    "operation-timeout": "60s",
}  # fmt: skip
"""These leave nothing to chance, or to a delay that the question doesn't name."""
LESSONS_CACHED = 200
HARD_NUMBERS_AHEAD = 3
"""Enough to find one that the learner hasn't answered. All of a kind would take a second to generate."""


def situation_of(kind: PracticeKind, seed: int) -> PracticeSituation:
    """Return a seed's situation.

    The answer's position is drawn first, and a generator keeps its options while it varies the rest. So
    neither an option's position nor its text says whether it's right."""
    draws = Draws(f"{kind.id}/{seed}")
    position = draws.choice(range(len(OPTION_IDS)))
    situations = resolve_name(f"server.teaching.lessons.practice.{kind.generator}")(draws)
    found: PracticeSituation = next(each for each in situations if each.expected == position)
    return found


@lru_cache(LESSONS_CACHED)
def hard_numbers(questions: PracticeSet) -> tuple[int, ...]:
    """Return the numbers that have their kind's hard case: those in a set, then the next few after it."""

    def is_hard(seed: int) -> bool:
        return situation_of(questions.kind, seed).is_hard

    following = ((questions.last + place) % SEED_MAX + 1 for place in range(SEED_MAX))
    return (*filter(is_hard, questions.seeds), *islice(filter(is_hard, following), HARD_NUMBERS_AHEAD))


@lru_cache(LESSONS_CACHED)
def practice_lesson(questions: PracticeSet) -> Lesson:
    """Return a lesson with one step for each question. The step and its prediction are called `q17`."""
    kind = questions.kind
    situations = {seed: situation_of(kind, seed) for seed in questions.seeds}
    front = {
        "version": 1, "id": questions.id, "rev": 1, "title": kind.title, "goal": kind.about,
        "minutes": len(situations), "level": 2, "scene": SCENE, "seed": 1, "plain": True,
        "needs": [kind.lesson], "clients": situations[questions.first].clients,
    }  # fmt: skip
    steps = "".join(_step(seed, each) for seed, each in situations.items())
    return read_lesson(f"---\n{_yaml(front)}---\n{steps}", f"{questions.id}.md", "practice")


def _step(seed: int, situation: PracticeSituation) -> str:
    runs = [
        {"id": f"q{seed}-{place}", "text": text, "do": script, "brief": True}
        for place, (text, script) in enumerate(situation.runs.items(), 1)
    ]
    measure = {name: run["id"] for name, run in zip(("run", "versus"), runs, strict=False)}
    measure["probe"] = situation.probe
    options = []
    for place, each in enumerate(situation.options):
        option = {"id": OPTION_IDS[place], "text": each.text, "match": each.match, "why": situation.reason}
        if place != situation.expected:
            option |= {"why": each.why_not} | ({"mis": each.misconception} if each.misconception else {})
        options.append(option)
    asked = {"ask": situation.ask, "premise": f"{situation.premise} {situation.drawn}".strip()}
    scene = {"use": SCENE, "still": True, "speed": situation.speed}
    blocks: list[tuple[str, dict[str, Any]]] = [
        ("focus", situation.focus),
        ("scene", {**scene, "set": SETTINGS | situation.settings, "do": situation.setup}),
        ("predict", {**asked, "measure": measure, "proof": situation.proof, "options": options}),
        *(("run", run) for run in runs),
        ("explain", {"text": situation.rule}),
    ]
    fenced = "".join(f"```{name}\n{_yaml(fields)}```\n" for name, fields in blocks)
    return f"\n## q{seed}: Question {seed}\n\n{situation.premise}\n\n{fenced}"


def _yaml(fields: dict[str, Any]) -> str:
    return "".join(f"{name}: {json.dumps(value)}\n" for name, value in fields.items() if value)
