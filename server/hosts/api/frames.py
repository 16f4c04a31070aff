"""The slides of a vote that's embedded in the lecturer's own: an embed's address with `?vote`."""

from __future__ import annotations

from typing import Any

from server.hosts.api.calls import Call, Reply, data_reply, refusal
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.addresses import presented
from server.teaching.lectures.figures import standard_figures
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lectures.slides.schema import SlideQuestion
from server.teaching.lessons import lookup
from server.teaching.lessons.documents import FOLDERS
from server.work import Work

NO_VOTE = (
    "There's nothing to vote on here. Embed a step that asks for a prediction: /embed/<lesson>/<step>?vote."
)


def slides(service: Service, call: Call) -> Work[Reply]:
    """Return `vote_values` for `?name=` and `?step=`, to a page that wasn't made for this address."""
    name, language = call.query.get("name") or None, call.query.get("language", "")
    step, is_whole = call.query.get("step") or None, "vote" not in call.query
    try:
        embedded = None if name is None else lookup.embedded(service.library, name, step, "", None)
        return data_reply((yield from vote_values(service, name, embedded, language, is_whole=is_whole)))
    except CommandRefused as problem:
        return refusal(str(problem))


def vote_values(
    service: Service, name: str | None, embedded: dict[str, Any] | None, language: str, *, is_whole: bool
) -> Work[dict[str, Any]]:
    """Return the page's values for an embedded lesson or figure or, without a `name`, for the join slide.

    It starts at the first vote, unless `is_whole`. Raises `CommandRefused`."""
    decks, address = service.decks, "/join"
    if embedded is not None:
        lesson, query = embedded["lesson"], f"step={embedded['step'] or ''}"
        if language in decks.library.languages():
            query += f"&language={language}"
        address = f"/{FOLDERS[lesson['kind']]}/{lesson['id']}?{query}"
    elif name in standard_figures(decks.library):  # Its first moments are its question's premise.
        address, is_whole = f"/play?scenario={name}", True
    found = presented(address, decks.library, decks.describe, is_one_step=True)
    if found is None or (name is not None and address == "/join"):
        raise CommandRefused(NO_VOTE)
    work = _first_vote(decks, found.order.entries[0].item, is_whole)
    path, first, question = yield from service.host.in_slices(service.rooms.slices.cut(work))
    vote = {"address": address, "skipped": path[:first], "slides": path[first:], "question": question}
    return {"title": found.order.title, "vote": vote}


def _first_vote(
    decks: Decks, item: Item, is_whole: bool
) -> Work[tuple[list[str], int, SlideQuestion | None]]:
    """Return the ids of an item's slides, the index of the one that a frame starts with, and its question."""
    deck = yield from decks.deck(item)
    for name in deck.asking:
        question = (yield from deck.slide(name))["question"]
        if question is not None and question["is_vote"]:
            return deck.path, 0 if is_whole else deck.path.index(name), question
    if is_whole or item.kind == "join":
        return deck.path, 0, None
    raise CommandRefused(NO_VOTE)
