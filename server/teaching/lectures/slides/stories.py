"""The slides of a story about real systems: one press for each of its moments, and its outcome last."""

from __future__ import annotations

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from server.runs.sharing.links import read_link
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips, fingerprint
from server.teaching.lectures.slides.deck import SKIP, Draft, Shot
from server.teaching.lectures.slides.recorder import ClipSpan, Side, packed
from server.teaching.lessons.stories.cache import VOCABULARY
from server.teaching.lessons.stories.film import Film
from server.teaching.lessons.stories.filming import REST_MS, filming
from server.teaching.lessons.stories.findings import TOPICS
from server.teaching.lessons.stories.story import SystemsStory
from server.work import Work

LAST_PRESS_MS_MIN = 2_000
"""A shorter end of a film plays with its last moment."""
_EMPHASIS = re.compile(r".*?\*\*.+?\*\*", re.DOTALL)
"""A story's `about` sets the scene up to the end of its bold words. The rest may tell the outcome."""


def story_drafts(clips: Clips, name: str, story: SystemsStory) -> Work[list[Draft]]:
    """Play a story and lay it out. The vocabulary has a step for each system. Raises `CommandRefused`."""
    is_tour = name == VOCABULARY
    parts = (
        {each.system.name: replace(story, panels=(each,)) for each in story.panels}
        if is_tour
        else {"story": story}
    )
    drafts: list[Draft] = []
    for step, part in parts.items():
        recipe = ClipRecipe(("story", name, step, fingerprint(story)), partial(_filmed, part, is_tour))
        clip = yield from clips.clip(recipe)
        if not clip.spans:
            raise CommandRefused(f"This story doesn't match its run. {clip.problem}")
        title = f"{story.title}: {part.panels[0].system.title}" if is_tour else story.title
        drafts += _laid_out(step, title, part, clip.facts["clock"], recipe, is_tour)
    return drafts


def _filmed(story: SystemsStory, is_tour: bool) -> Work[Clip]:
    film = yield from filming(story, is_tour=is_tour)
    file = yield from packed(film)
    sides = tuple(
        Side("" if is_tour else each["title"], read_link(each["link"]), {}) for each in film["panels"]
    )
    return Clip((ClipSpan({"playing": file}, sides, sides),), {"clock": {**film, "panels": []}})


def _laid_out(
    step: str, title: str, story: SystemsStory, clock: Film, recipe: ClipRecipe, is_tour: bool
) -> Iterator[Draft]:
    look = {
        "kind": "story",
        "question": TOPICS[story.topic].question,
        "columns": [each.title for each in story.columns],
    }

    def time_us(position_ms: int) -> int:
        return next(beat["at_us"] for beat in clock["beats"] if beat["position_ms"] >= position_ms)

    def shot(from_ms: int, until_ms: int) -> Shot:
        shown = {**look, "from_ms": from_ms, "until_ms": until_ms}
        return Shot(
            recipe, "playing", shown, at_us=story.begins_us + time_us(from_ms), begins_us=story.begins_us
        )

    def words(name: str, text: str, press: str, position_ms: int) -> Iterator[Draft]:
        for number, html in enumerate(prose.pages(text, prose.WITH_PICTURE) or [""], 1):
            yield Draft(
                f"{step}/{name}/{number}",
                "words",
                press,
                {"title": title, "html": html},
                shot(position_ms, position_ms),
            )

    scene = found[0] if (found := _EMPHASIS.match(story.about)) else ""
    opening = f"Coming up: {scene}" if scene.startswith("**") else scene
    yield from words("start", story.about if is_tour else opening, f"Show “{title}”", 0)
    beats, position_ms = clock["beats"], 0
    rests = [
        (each["name"], each["note"], each["rest_ms"])
        for each in clock["moments"]
        if each["from_ms"] or is_tour
    ]
    end_ms = beats[-1]["position_ms"]
    is_near_end = bool(rests) and not is_tour and end_ms - rests[-1][2] < REST_MS + LAST_PRESS_MS_MIN
    last_name = rests.pop()[0] if is_near_end else ""
    for number, (name, note, rest_ms) in enumerate([*rests, (last_name, "", end_ms)], 1):
        # The film rests at each moment. Here the clicker does, so the next span begins after the rest.
        at_us = time_us(position_ms)
        from_ms = max(beat["position_ms"] for beat in beats if beat["at_us"] == at_us)
        press = f"Play until “{name}”" if name else "Play to the end"
        if from_ms < rest_ms:
            yield Draft(f"{step}/{number}/run", "run", press, {"title": title}, shot(from_ms, rest_ms))
        fields = {"title": name or title, "html": prose.paragraph(note if is_tour else "")}
        position_ms = max(position_ms, rest_ms)
        yield Draft(
            f"{step}/{number}",
            "result",
            SKIP if from_ms < rest_ms else f"Show “{name}”",
            fields,
            shot(position_ms, position_ms),
        )
    outcome = f"{story.about.removeprefix(scene).strip()}\n\n{story.footnote}".strip()
    if outcome and not is_tour:
        yield from words("about", outcome, "Explain it", position_ms)
