"""The slides of an item under *Try this*: each press takes its next step, and rests with its sentence."""

from __future__ import annotations

from functools import partial
from typing import Any, cast

from server.runs.playground.play import PlaygroundRun
from server.runs.playground.recipes import RECIPES, Variant, recipe_named
from server.runs.run.start import Start
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from server.simulator.systems import TEXTBOOK, system_named
from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lectures.slides.deck import SKIP, Draft, Shot
from server.teaching.lectures.slides.items import Item
from server.teaching.lectures.slides.recorder import ClipSpan, Recorder, skip, steps_until
from server.teaching.rooms.catalogue import Catalogue
from server.teaching.rooms.first_runs import new_playground
from server.work import Work

PRESSES_MAX = 12
WAIT_US_MAX = 60 * SECOND
"""Sentinel takes 30 s to notice a crash."""
STEADY_SECONDS = 3
"""Under traffic, a step counts once it has been offered for this long."""


def variant_of(item: Item) -> Variant:
    """Return the recipe that an item names, in its system. Raises `CommandRefused`."""
    recipe = recipe_named(item.name)
    if recipe is None:
        known = ", ".join(each.id for each in RECIPES)
        raise CommandRefused(f"Try this has no item called {item.name[:60]}. Items: {known}.")
    if item.text and item.text not in recipe.variants:
        known = ", ".join(recipe.variants)
        raise CommandRefused(f"“{recipe.title}” doesn't work in {item.text[:60]}. Systems: {known}.")
    return recipe.variants[item.text or next(iter(recipe.variants))]


def recipe_drafts(clips: Clips, catalogue: Catalogue, variant: Variant) -> Work[list[Draft]]:
    """Play a recipe by the buttons that it offers, and lay it out. Raises `CommandRefused`."""
    recipe = ClipRecipe(variant.name, partial(_recorded, catalogue, variant))
    clip = yield from clips.clip(recipe)
    if not clip.spans:
        raise CommandRefused(clip.problem)
    look: dict[str, Any] = {"is_plain": True}
    if clip.facts["is_one_run"]:
        look["is_moment"] = True
    title, (first, *later) = variant.title, clip.facts["sentences"]
    shown = {span: step.shown for span, step in enumerate(variant.steps)}
    # The playground's top row names the system, and a slide has no such row.
    head = {
        "title": title,
        "kicker": "" if variant.system == TEXTBOOK.name else system_named(variant.system).title,
    }
    fields = {**head, "html": prose.paragraph(first)}
    drafts = [Draft("run/start", "words", f"Show “{title}”", fields, Shot(recipe, "before", look))]
    for span, (press, says) in enumerate(zip(clip.facts["presses"], later, strict=True)):
        shot, name = Shot(recipe, "playing", look, span), f"run/{span + 1}"
        fields = {**head, "html": prose.paragraph(shown.get(span) or says)}
        drafts.append(Draft(f"{name}/run", "run", press, dict(head), shot))
        drafts.append(Draft(name, "result", SKIP, fields, shot.at("after")))
    for draft in drafts[1:-1]:
        draft.paper = "nothing"
    return drafts


def _recorded(catalogue: Catalogue, variant: Variant) -> Work[Clip]:
    run = cast(PlaygroundRun, catalogue.start_run(new_playground(Start(scenario=variant.name))))
    yield from skip(run, _playing(run, variant, []))
    spans, presses, sentences, first = list[ClipSpan](), [], [_sentence(run)], run
    while (step := run.next_step()) and (action := step["action"]) and len(spans) < PRESSES_MAX:
        if action["settings"]:  # Kafka needs a new topic for more partitions.
            run = cast(PlaygroundRun, catalogue.start_run(Start(settings=action["settings"])))
        work = _playing(run, variant, action["commands"])
        spans.append((yield from Recorder(run).record(work, is_brisk=True)))
        presses.append(action["label"])
        sentences.append(_sentence(run))
    facts = {"presses": presses, "sentences": sentences, "is_one_run": run is first}
    return Clip(tuple(spans), facts, run.notice)


def _playing(run: PlaygroundRun, variant: Variant, commands: list[str]) -> Work[None]:
    """Give commands, and play until the next button is offered or the recipe has ended."""
    for command in commands:
        run.command(command)
    until_us = run.now_us + WAIT_US_MAX
    if variant.steps:
        yield from steps_until(run, lambda: run.script.is_done and not _is_waiting(run), until_us)
        yield from steps_until(run, lambda: False, run.now_us)  # A command comes after all that's due.
        return
    # While a backlog drains, the card can offer a step that it withdraws a moment later.
    offered, count = "", 0
    while run.now_us < until_us and not (offered and count == STEADY_SECONDS):
        yield from steps_until(run, lambda: False, run.now_us + SECOND)
        step, before, offered = run.next_step(), offered, ""
        if step and not step.get("is_waiting"):
            offered = step["action"]["label"] if step["action"] else step["says"]
        count = count + 1 if offered == before else 1


def _is_waiting(run: PlaygroundRun) -> bool:
    step = run.next_step()
    return step is not None and step["action"] is None


def _sentence(run: PlaygroundRun) -> str:
    told = run.next_step() or run.state.get("result")
    return told["says"] if told else ""
