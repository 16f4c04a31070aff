"""A lecture that goes on through the edits of its draft, and votes that open again."""

from __future__ import annotations

import csv
import io
import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from server.teaching.rooms.limits import HallLimits
from tests.support.demos import LOST, Demo
from tests.support.halls import ORDER, RIGHT, WRONG, Lecture, Screen

pytestmark = pytest.mark.smoke

Fields = dict[str, Any]
JOIN, SLIDE, END = {"show": "join"}, {"slide": "# One\n\n---\n\n# Two"}, {"end": "Thanks."}
TEA = {"poll": "Tea?", "options": ["Yes", "No"], "answer": "Yes"}
MILK = {"poll": "Milk?", "options": ["Yes", "No"], "answer": "No"}


class Draft(Lecture):
    """A lecture that's started from a draft."""

    def give(self, *items: Fields, **fields: Any) -> str:
        """Press *Start*, and open the screens if that leads to another hall."""
        code: str = self.start(order=json.dumps({"order": items}), **{"draft": "mine"} | fields)["code"]
        if code != self.code:
            self.code = code
            self._open_screens()
        return code

    def at(self, item: int, slide: str | None = None) -> Any:
        """Go to a slide, and return the counts of its vote."""
        assert self.console.act("go", item=item, slide=slide) == {"ok": True}
        return self.console.last()["vote"]["counts"] if self.console.last()["vote"] else None

    def answer(self, item: int, *options: int, slide: str | None = None) -> list[Screen]:
        self.at(item, slide)
        return self.voters(*options)

    @property
    def shown(self) -> tuple[int, str]:
        return self.wall.last()["item"], self.wall.last()["slide"]["id"]

    @property
    def rows(self) -> list[tuple[str, ...]]:
        """The rows of the CSV file that somebody chose."""
        rows = csv.DictReader(io.StringIO(self.browser.get(f"/hall/{self.code}/votes.csv").text[1:]))
        names = "question", "answer", "total", "right"
        return [tuple(row[name] for name in names) for row in rows if row["total"] not in ("", "0")]


@pytest.fixture
def draft(tmp_path: Path) -> Iterator[Draft]:
    given = Draft(tmp_path)
    yield given
    given.store.close()


def test_an_open_vote_goes_on_while_the_items_around_it_change(draft: Draft) -> None:
    code = draft.give(JOIN, SLIDE, TEA, MILK, END)
    draft.answer(3, 2)
    first, second = draft.answer(2, 1, 2)
    assert draft.give(MILK | {"title": "Dairy"}, {"slide": "New"}, JOIN, END, TEA | {"why": "Hot."}) == code
    assert (draft.shown, first.last()["phase"]) == ((4, "poll/ask"), "open")
    assert second.vote(1) == {"ok": True}
    draft.crash()
    assert (draft.at(4), draft.at(0)) == ([2, 0], [0, 1])
    assert draft.browser.get("/teach").text.count("/votes.csv") == 1


@pytest.mark.parametrize(
    "edited", [[TEA | {"poll": "Coffee?"}], [TEA | {"options": ["No", "Yes"]}], [MILK], []], ids=str
)
def test_the_votes_of_a_changed_question_stay_in_the_file_and_come_back_with_it(
    draft: Draft, edited: list[Fields]
) -> None:
    draft.give(JOIN, TEA, MILK | {"poll": "Sugar?"})
    (phone,) = draft.answer(1, 1)
    old = phone.last()["vote"]["id"]
    for _ in range(2):
        draft.wall.act("next")
    draft.give(JOIN, *edited, MILK | {"poll": "Sugar?"})
    assert (draft.shown, draft.console.last()["vote"]["counts"]) == ((1, "poll/ask"), [0, 0])
    assert phone.vote(2, vote=old)["error"]["kind"] == "late"
    draft.crash()
    assert draft.rows == [("Tea?", "Yes", "1", "yes")]
    draft.give(TEA)
    assert draft.at(0) == [1, 0]


def test_a_corrected_answer_marks_the_same_votes_anew(draft: Draft) -> None:
    draft.give(TEA, END)
    draft.answer(0, 1)
    draft.at(1)
    draft.give(TEA | {"answer": "No"}, END)
    assert draft.rows == [("Tea?", "Yes", "1", "no")]


@pytest.mark.parametrize(
    ("before", "voted", "after", "now"),
    [
        ([TEA, SLIDE], 0, [TEA, SLIDE, TEA], 0),
        ([SLIDE, TEA], 1, [TEA, SLIDE, TEA], 2),
        ([TEA, SLIDE, TEA], 0, [JOIN, TEA | {"why": "Hot."}, SLIDE, TEA], 1),
        ([TEA, SLIDE, TEA], 2, [SLIDE, TEA], 1),
    ],
)
def test_a_poll_that_is_asked_twice_has_two_votes(
    draft: Draft, before: list[Fields], voted: int, after: list[Fields], now: int
) -> None:
    draft.give(*before)
    draft.answer(voted, 1)
    draft.give(*after)
    assert [place for place in range(len(after)) if draft.at(place) == [1, 0]] == [now]


def test_a_vote_follows_its_step_into_another_item(draft: Draft) -> None:
    draft.give({"lesson": "small"})
    draft.answer(0, WRONG, slide="bet/ask/bet")
    draft.give({"lesson": "small/again"}, SLIDE, {"lesson": "small/bet"})
    assert draft.at(2, "bet/ask/bet") == [0, 1]


def test_a_reworded_demo_keeps_its_vote_but_another_run_does_not(draft: Draft) -> None:
    demo = Demo("textbook", LOST).ask("kill A", "Does x=3 survive?")
    draft.give({"scenario_file": demo.outline["file"]})
    draft.voters(2)
    demo.before("write x 2")["sentence"] = "My own words."
    draft.give(JOIN, {"scenario_file": demo.save().outline["file"], "title": "Mine"})
    assert (draft.wall.last()["item"], draft.console.last()["vote"]["counts"]) == (1, [0, 1])
    other = Demo("textbook", LOST, replication="quorum").ask("kill A", "Does x=3 survive?")
    draft.give(JOIN, {"scenario_file": other.outline["file"], "title": "Mine"})
    draft.go_to_question()
    assert draft.console.last()["vote"]["counts"] == [0, 0]


def test_a_mended_slide_stays_on_the_wall_and_the_runs_stay_listed(draft: Draft) -> None:
    draft.give({"lesson": "small/bet"}, SLIDE)
    draft.go_to_question()
    draft.wall.act("next")
    draft.at(1, "slide/2")
    runs = draft.console.last()["runs"]
    draft.give({"slide": SLIDE["slide"] + "!"}, {"lesson": "small/bet"}, END)
    draft.give({"slide": SLIDE["slide"] + "?"}, END)
    assert draft.console.last()["runs"] == runs != []
    draft.at(0, "slide/2")
    draft.give({"slide": SLIDE["slide"] + "."}, END)
    assert (draft.shown, draft.wall.last()["slide"]["title"]) == ((0, "slide/2"), "Two.")


def test_a_playground_that_moves_keeps_its_live_cluster(draft: Draft) -> None:
    playground = {"show": "playground"}
    draft.rooms.slices.seconds = 60  # So that the first frame shows the whole run.
    draft.give(JOIN, playground)
    draft.at(1)
    assert draft.live_room().emit("press", {"commands": ["kill B"]}, callback=True)["ok"]
    draft.give(JOIN, SLIDE, playground)
    assert draft.wall.last()["item"] == 2
    nodes = draft.live_room().get_received()[-1]["args"][0]["state"]["nodes"]
    assert [name for name, node in nodes.items() if node["state"] == "dead"] == ["B"]


def test_a_lecture_that_nobody_has_pressed_on_starts_at_its_new_beginning(draft: Draft) -> None:
    code = draft.give(JOIN, TEA)
    draft.give(SLIDE, JOIN, TEA)
    asked = draft.start(order=json.dumps({"order": [END, JOIN]}), draft="mine", if_begun="ask")
    assert (asked["code"], "stopped_at" in asked, draft.shown) == (code, False, (0, "end"))


def test_a_draft_takes_over_the_hall_of_its_items_and_can_begin_anew(draft: Draft) -> None:
    draft.voters(RIGHT)
    code = draft.code
    assert draft.start(order=ORDER, draft="mine")["code"] == draft.give(TEA) == code
    ours = draft.start(order=ORDER)["code"]
    assert draft.give(TEA, draft="a copy") != code
    Screen(draft, draft.browser, role="wall", code=ours).act("next")
    assert draft.start(order=ORDER, draft="mine", if_begun="anew")["code"] not in (code, ours)
    assert [draft.halls.table.by_code[each].position.is_ended for each in (code, ours)] == [True, False]


def test_a_hall_with_too_many_votes_takes_no_edit(draft: Draft) -> None:
    draft.give(TEA)
    draft.halls.limits = HallLimits(votes_max=0)
    assert "Begin it anew" in draft.start(order=ORDER, draft="mine")["error"]["says"]


@pytest.mark.parametrize(
    ("options", "presses", "phase"),
    [
        ((), ("next", "back"), "open"),
        ((), ("next", "ran", "back"), "open"),
        ((RIGHT,), ("next", "back"), "open"),
        ((RIGHT,), ("next", "next", "back"), "open"),
        ((RIGHT,), ("next", "next", "ran", "back"), "split"),
    ],
)
def test_going_back_reopens_a_vote_unless_the_class_has_voted_and_seen_the_answer(
    draft: Draft, options: tuple[int, ...], presses: tuple[str, ...], phase: str
) -> None:
    draft.voters(*options)
    for action in presses:
        draft.wall.act(action)
    draft.crash()
    late = draft.phone(9)
    assert (late.last()["phase"], late.vote(WRONG)["ok"]) == (phase, phase == "open")
    assert "right" not in late.last()["vote"]


def test_a_reload_leaves_the_split_alone_and_a_reopened_vote_offers_no_second_round(draft: Draft) -> None:
    draft.voters(*[WRONG] * 5)
    for _ in range(2):
        draft.wall.act("next")
    draft.crash()
    assert draft.wall.last()["phase"] == "split"
    draft.wall.act("back")
    assert draft.console.last()["next"] == "Show the split"
