"""Records a prelude, the first seconds of a page's run, by doing to the engine what the page will do."""

from __future__ import annotations

import json
from collections.abc import Sequence
from typing import Any

from server.hosts.in_browser import Engine
from server.teaching.lessons.cases.records import DesignCase
from server.teaching.lessons.documents import page_plan
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import Catalogue

SECONDS = 15
"""Long enough for the engine to arrive over a slow line."""
SCENARIO_SECONDS = 90
"""An embedded scenario plays without an engine until its reader acts."""
CHARACTERS_MAX = 150_000
"""A busy run's prelude ends sooner, because the first picture waits for all of it."""

Request = tuple[str, dict[str, Any]]


def openings(library: Library, lesson: Lesson, language: str | None) -> dict[str, list[Request]]:
    """Return what a lesson's page asks for when a new learner arrives at each step.

    The keys are the steps' ids, but `""` for the first: it's opened without a step in the address."""
    plan = page_plan(library.translated(lesson, language))
    found = {"": [plan["open"]]}
    for step in plan["steps"][1:]:
        played = plan["screens"][step["screen"]]["request"] if plan["screens"] else None
        found[step["id"]] = [step["open"], played] if played else [step["open"]]
    return {step: [("lesson", each) for each in requests] for step, requests in found.items()}


def designing(case: DesignCase) -> list[Request]:
    """Return what `static/js/interview/case/run.js` asks for in a new attempt."""
    today: list[Request] = [("case", {"case": case.id, "part": "today", "design": {}, "finish": True})]
    return [*(today if case.today else []), ("case", {"case": case.id, "part": "design", "design": {}})]


def playing(scenario: str) -> list[Request]:
    """Return what `static/js/links/embed.js` asks for."""
    return [("restart", {"scenario": scenario, "look_us": 0}), ("playback", {"action": "play"})]


def record(
    catalogue: Catalogue, page: str, requests: Sequence[Request] = (), seconds: int = SECONDS
) -> bytes:
    """Return a prelude for `static/js/site/prelude.js`: the page's arrival, and a part for each request."""
    now_ms, size = 0, 0
    engine = Engine(catalogue, clock=lambda: now_ms / 1000)
    parts: list[dict[str, Any]] = []

    def send(kind: str, **fields: object) -> dict[str, Any]:
        nonlocal size
        text = engine.handle(json.dumps({"type": kind, "socket": "page", **fields}))
        answer: dict[str, Any] = json.loads(text)
        frames = [each for each in answer["out"] if each.get("name") in ("keyframe", "frame")]
        parts[-1]["events"] += [(now_ms, each["name"], each["payload"]) for each in frames]
        size += len(text)
        return answer

    parts.append({"request": None, "events": []})
    send("stored", records={})
    answer = send("connect", namespace="/", auth={"page": page, "room": "recorded"})
    for name, payload in requests:
        parts.append({"request": (name, payload), "events": []})
        answer = send("event", id="asked", name=name, payload=payload)
        while not any(each["type"] == "ack" for each in answer["out"]):
            answer = send("tick")
    size = 0
    while answer["wake_ms"] is not None and now_ms < seconds * 1000 and size < CHARACTERS_MAX:
        now_ms += max(1, round(answer["wake_ms"]))
        answer = send("tick")
    return json.dumps(parts, separators=(",", ":")).encode()
