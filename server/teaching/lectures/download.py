"""Lists all slides of a running order, from which a browser makes a PowerPoint file, a PDF or a GIF."""

from __future__ import annotations

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import RunningOrder
from server.teaching.lectures.schema import DownloadedPart
from server.teaching.lectures.slides import Decks, Item, Slide, following
from server.teaching.lectures.slides.stepping import stepped_slide
from server.work import Work

SLIDES_MAX = 1_500
TOO_MANY = f"A file can have at most {SLIDES_MAX:,} slides. Split the lecture, and download each part."


def parts_of(order: RunningOrder, decks: Decks) -> Work[list[DownloadedPart]]:
    """Return each item with its slides, playing their runs. Raises `CommandRefused` if there are too many."""
    parts: list[DownloadedPart] = []
    for entry in order.entries:
        try:
            slides, problem = (yield from slides_of(entry.item, decks)), None
        except CommandRefused as refusal:
            slides, problem = [], str(refusal)
        parts.append({"title": entry.title, "notes": entry.notes, "slides": slides, "problem": problem})
        if sum(len(each["slides"]) for each in parts) > SLIDES_MAX:
            raise CommandRefused(TOO_MANY)
    return parts


def slides_of(item: Item, decks: Decks) -> Work[list[Slide]]:
    """Press *Next* from an item's first slide to its last."""
    deck = yield from decks.deck(item)
    slides = [(yield from stepped_slide(deck, deck.first))]
    while press := following(slides[-1]):
        slides.append((yield from stepped_slide(deck, deck.find(press["to"]))))
        yield  # Also if all runs have been played before.
    return slides
