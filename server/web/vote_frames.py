"""The page of a vote that's embedded in the lecturer's own slides: an embed's address with `?vote`."""

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import flask
from werkzeug.exceptions import BadRequest

from server.cluster.commands import CommandRefused
from server.lectures.addresses import presented
from server.lectures.slides import Decks, Item
from server.lessons.documents import FOLDERS
from server.rooms.registry import Rooms
from server.web.scheduler import Busy
from server.web.visitors import Visitors

NO_VOTE = (
    "There's nothing to vote on here. Embed a step that asks for a prediction: /embed/<lesson>/<step>?vote."
)


def values(
    rooms: Rooms,
    visitors: Visitors,
    name: str | None,
    embedded: dict[str, Any] | None,
    *,
    is_whole: bool = False,
) -> dict[str, Any]:
    """Return the page's values for an embedded lesson or, without a `name`, for the join slide.

    It starts at the first vote, unless `is_whole`."""
    decks: Decks = flask.current_app.extensions["decks"]
    address = "/join"
    if embedded is not None:
        lesson, language = embedded["lesson"], flask.request.args.get("language", "")
        query = f"step={embedded['step'] or ''}"
        if language in decks.library.languages():
            query += f"&language={language}"
        address = f"/{FOLDERS[lesson['kind']]}/{lesson['id']}?{query}"
    try:
        found = presented(address, decks.library, decks.describe, is_one_step=True)
        if found is None or (name is not None and embedded is None):
            raise CommandRefused(NO_VOTE)
        item = found.order.entries[0].item
        path, first = visitors.run_in_slices(rooms.slices.cut(_first_vote(decks, item, is_whole)))
    except Busy:
        raise
    except CommandRefused as problem:
        raise BadRequest(str(problem)) from None
    vote = {"address": address, "skipped": path[:first], "slides": path[first:]}
    return {"title": found.order.title, "vote": vote}


def _first_vote(decks: Decks, item: Item, is_whole: bool) -> Generator[None, None, tuple[list[str], int]]:
    """Return the ids of an item's slides, and the index of the one that a frame starts with."""
    deck = yield from decks.deck(item)
    if is_whole:
        return deck.path, 0
    for index, name in enumerate(deck.path):
        slide = yield from deck.slide(name)
        if slide["kind"] == "join" or (slide["question"] is not None and slide["question"]["is_vote"]):
            return deck.path, index
    raise CommandRefused(NO_VOTE)
