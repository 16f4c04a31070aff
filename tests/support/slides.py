"""Goes through a deck as a clicker would, and reads its recordings as the wall would."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any

from server.teaching.lectures.slides import Deck, Decks, Slide, following
from server.teaching.lectures.slides.stepping import stepped_slide
from server.work import finish


def pressed_through(deck: Deck, votes: Mapping[str, Sequence[int]] | None = None) -> list[Slide]:
    """Return the slides that Next visits. `votes` has the counts for each option, by question."""
    slides = [finish(deck.slide(deck.first))]
    while True:
        question = slides[-1]["question"]
        press = following(slides[-1], (votes or {}).get(question["id"] if question else "", ()))
        if press is None:
            return slides
        slides.append(finish(deck.slide(press["to"])))


def recording_of(decks: Decks, slide: Slide) -> dict[str, Any]:
    """Return the recording of a slide's picture."""
    assert slide["picture"] is not None
    return dict(json.loads(finish(decks.recording(slide["picture"]["recording"])) or ""))


def end_of(recording: dict[str, Any]) -> dict[str, Any]:
    """Apply a recording's steps to its state, and return that."""
    state: dict[str, Any] = recording["state"]
    for kind, path, *rest in (patch for step in recording["steps"] for patch in step["patches"]):
        holder: Any = state
        for key in path[:-1]:
            holder = holder[key]
        match kind:
            case "=":
                holder[path[-1]] = rest[0]
            case "-":
                holder.pop(path[-1], None)
            case "+":
                holder[path[-1]].append(rest[0])
            case _:
                del holder[path[-1]][slice(rest[0], None) if kind == "<" else slice(rest[0])]
    return state


def walked(deck: Deck) -> list[Slide]:
    """Return the slides that *Next* visits on the projector."""
    slides = [finish(stepped_slide(deck, deck.first))]
    while press := slides[-1]["speaker"]["next"]:
        slides.append(finish(stepped_slide(deck, deck.find(press["to"]))))
    return slides
