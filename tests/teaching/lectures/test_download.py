"""The slides for a file are those that a clicker goes through."""

from __future__ import annotations

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import download
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.slides import Decks, Item
from server.teaching.rooms.catalogue import ours
from server.work import finish

END = Entry(Item("end", text="Bye"), title="The end", notes="Wave.")
BROKEN = Entry(Item("lesson", "gone"), title="Gone")


def parts(*entries: Entry) -> list:
    return finish(download.parts_of(RunningOrder("Mine", 5, entries), Decks(ours())))


def test_a_broken_item_says_why_and_the_others_go_on() -> None:
    broken, end = parts(BROKEN, END)
    assert broken["slides"] == []
    assert "gone" in broken["problem"]
    assert ([each["title"] for each in end["slides"]], end["notes"]) == (["Bye"], "Wave.")


def test_too_many_slides_are_refused(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(download, "SLIDES_MAX", 1)
    with pytest.raises(CommandRefused, match="Split the lecture"):
        parts(END, END)


@pytest.mark.slow
def test_the_notes_of_a_decision_do_not_call_its_best_choice_wrong() -> None:
    (part,) = parts(Entry(Item("lesson", "github-2018"), title="GitHub"))
    best = next(each for each in part["slides"] if "The best choice" in each["html"])
    assert [note["label"] for note in best["speaker"]["notes"]] == ["Say", "Each choice"]
