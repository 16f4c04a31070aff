"""The standard figures stand alone, and their runs give the answers that their files expect."""

from __future__ import annotations

from functools import cache
from itertools import pairwise

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.figures import standard_figures
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lectures.slides.scenarios import predictions_of
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.slides import recording_of

NAMES = [name for name in ours().library.scenarios if name.startswith("standard-")]


@cache
def decks() -> Decks:
    return Decks(ours())


@pytest.mark.parametrize(
    "name", [each for each in NAMES if each not in ("standard-every-mode", "standard-mode-table")]
)
def test_a_figure_goes_from_moment_to_moment_and_asks_one_question(name: str) -> None:
    assert "edition" in (source := standard_figures(ours().library)[name].source) or "DDIA" not in source
    deck = finish(decks().deck(Item("scenario", name)))
    slides = [finish(deck.slide(each)) for each in deck.path]
    assert [note for each in slides for note in each["speaker"]["notes"] if note["label"] == "Problem"] == []
    rests = [each for each in slides if each["kind"] != "run"]
    assert [each["speaker"]["back"] for each in rests[1:]] == [each["id"] for each in rests[:-1]]
    moments = [each for each in rests if each["kind"] == "result" or each["id"] == "run/start"]
    assert 4 <= len(moments) <= 8
    assert all(each["html"] for each in moments)
    for run in (each for each in slides if each["kind"] == "run"):
        assert 0 < recording_of(decks(), run)["beats"][-1]["position_ms"] <= 3_000

    ((premise, ask),) = [pair for pair in pairwise(slides) if pair[1]["kind"] == "ask"]
    assert premise["kind"] == "result"
    assert recording_of(decks(), ask)["state"] == recording_of(decks(), premise)["state"]
    assert not any(each["speaker"]["runs"] for each in slides[: slides.index(ask)]), "a link gives it away"
    (answer,) = [each["answer"] for each in slides if each["answer"]]
    ((question, *_),) = predictions_of(ours().library.scenarios[name])
    assert [question.options[number - 1].id for number in answer["right"]] == ["right"]


def test_the_modes_appear_one_by_one_and_each_has_its_price() -> None:
    deck = finish(decks().deck(Item("scenario", "standard-every-mode")))
    slides = [finish(deck.slide(each)) for each in deck.path]
    assert [each["picture"]["rows"] for each in slides] == [1, 2, 3]
    (key,) = {each["picture"]["recording"] for each in slides}
    assert len(decks().clips.ready_file(key)) < 12_000
    fast, quorum, sync = (each["costs"]["total"] for each in recording_of(decks(), slides[0])["rows"])
    assert fast["lost"] > 0 == quorum["lost"] == sync["lost"]
    assert quorum["wait_us"] > 3 * fast["wait_us"]
    assert sync["stopped_us"] > 3 * quorum["stopped_us"]
    assert "replication: sync" in finish(deck.live(deck.last, 2))[0].file


def test_a_name_that_tells_the_ending_comes_after_the_answer() -> None:
    name = standard_figures(ours().library)["standard-lost-write"].title
    deck = finish(decks().deck(Item("scenario", "standard-lost-write")))
    slides = [finish(deck.slide(each)) for each in deck.path]
    assert "lost" in name
    assert "lost" not in deck.title
    assert [each["id"] for each in slides if name in (each["title"], each["crumb"])] == ["run/about/1"]


def test_the_lost_write_is_asked_about_before_its_picture_says_never_sent() -> None:
    deck = finish(decks().deck(Item("scenario", "standard-lost-write")))
    assert recording_of(decks(), finish(deck.slide("run/ask/bet")))["state"]["nodes"]["A"]["state"] == "up"


def test_figure_8_has_both_endings() -> None:
    deck = finish(decks().deck(Item("scenario", "standard-raft-8")))
    endings = [recording_of(decks(), finish(deck.slide(name))) for name in ("run/about/1", deck.last)]
    assert [each["state"]["nodes"]["B"]["replicas"][0]["log"][1]["term"] for each in endings] == [3, 2]


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("script: [kill A]\nfigure: { sauce: DDIA }", "sauce"),
        ("script: [{stop: [A]}]", "stop takes one sentence"),
        ("script: [kill A]\nfigure: { moment: 5 }", "has only 1"),
        ("script: [kill A]\nfigure: { then: nothing }", "no scenario called nothing"),
    ],
)
def test_a_mistake_is_named(text: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        finish(decks().deck(Item("scenario", text=text)))
