"""The standard figures that *Teach* offers: the scenarios that have a `figure` block."""

from __future__ import annotations

from contextlib import suppress

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lectures.slides.scenarios import StandardFigure, figure_of
from server.teaching.lectures.slides.schema import SlidePicture
from server.teaching.lessons.library import Library
from server.work import Work


def standard_figures(library: Library) -> dict[str, StandardFigure]:
    """Return the figures by their scenarios' ids. A broken one is left out; presenting it says why."""
    found = {}
    for name, scenario in library.scenes_with("figure").items():
        with suppress(CommandRefused):
            if figure := figure_of(scenario):
                found[name] = figure
    return found


def figure_pictures(decks: Decks) -> Work[dict[str, SlidePicture | None]]:
    """Play each figure, and return its picture: the given logs if it has some, or else the end of its run."""
    pictures = {}
    for name, figure in standard_figures(decks.library).items():
        with suppress(CommandRefused):
            deck = yield from decks.deck(Item("scenario", name))
            has_logs = "logs" in decks.library.scenarios[name].settings
            last = deck.last if figure.table_votes is None else deck.path[-2]  # Its last slide is advice.
            pictures[name] = (yield from deck.slide(deck.first if has_logs else last))["picture"]
    return pictures
