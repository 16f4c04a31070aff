"""A console that the class can see shows nothing that could answer a question."""

from __future__ import annotations

import pytest

from server.teaching.lectures.documents import for_console
from server.teaching.lectures.hall import Hall
from server.teaching.lectures.order import read_order
from server.teaching.lectures.slides import Decks
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.slides import walked

ITEMS = {
    "a prediction after another step": "lesson: lost-after-ok, steps: [orders, bet]",
    "a choice of runs": "lesson: lost-after-ok/fix",
    "a figure": "scenario: standard-split-brain",
    "a poll": "poll: Which, options: [a, b], answer: a",
}


@pytest.mark.parametrize("kind", ITEMS)
def test_a_covered_console_keeps_its_secrets_until_the_last_answer(kind: str) -> None:
    decks = Decks(ours())
    text = f"order: [{{{ITEMS[kind]}, title: SECRET, notes: SECRET}}, {{end: SECRET}}]"
    hall = Hall("CODE2", "", "", read_order(text, decks.describe), 0.0)
    slides = walked(finish(decks.deck(hall.order.entries[0].item)))
    asking = next(each["id"].partition("/")[0] for each in slides if each["kind"] == "ask")
    last = max(at for at, each in enumerate(slides) if each["answer"] or each["kicker"] == "Our answer")
    for place, slide in enumerate(slides):
        hall.show(0, slide)
        hall.upcoming = slides[(place + 1) % len(slides)]
        document = for_console(hall, 0.0)
        assert bool(document["covered"]) == (place < last), slide["id"]
        shown = document["covered"] or document
        assert shown["order"][0]["notes"] == ("" if place < last else "SECRET")
        if place < last and slide["id"].startswith(asking):
            assert (shown["slide"]["speaker"]["notes"], shown["upcoming"]) == ([], None)
            assert "SECRET" not in repr(shown)
            assert not shown["next"].startswith("Try")
        else:
            assert shown["slide"] == slide
