"""The slides that a wall or console can show without the server."""

from __future__ import annotations

from contextlib import suppress

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.presses import left_out
from server.teaching.lectures.schema import OutlineSlide
from server.teaching.lectures.slides import Decks, Slide, public
from server.work import Work

PAGED = ("pdf", "slide")
"""The kinds of item whose slides are pages: they have no run and no vote."""


def outline_of(order: RunningOrder, decks: Decks) -> Work[list[OutlineSlide]]:
    """Return every page of a lecture, and one slide for each other item. It plays no run."""
    outline: list[OutlineSlide] = []
    for item, entry in enumerate(order.entries):
        is_page = entry.item.kind in PAGED
        for slide in (yield from _slides(entry, decks)):
            outline.append(
                {"slide": public(slide), "go": {"item": item, "slide": slide["id"]}, "is_page": is_page}
            )
    return outline


def _slides(entry: Entry, decks: Decks) -> Work[list[Slide]]:
    kind = entry.item.kind
    if kind in (*PAGED, "poll", "join", "end"):
        with suppress(CommandRefused):
            deck, slides = (yield from decks.deck(entry.item)), []
            for name in deck.path if kind in PAGED else [deck.first]:  # A poll's answer stays on the server.
                slides.append((yield from deck.slide(name)))
                yield
            return slides
    return [left_out(entry.title, "") | {"title": "This part is waiting for the server."}]
