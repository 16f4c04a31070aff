"""A lesson's answer key as data, at the address that earlier releases gave it."""

from __future__ import annotations

from pathlib import Path

import pytest
from server.lessons.handout import Handouts

from server.compat import handout
from server.lessons.check.player import Player, Truths
from server.lessons.play import LessonPlay
from server.work import finish
from tests.support.small_lesson import SCENE, SMALL, library


def test_what_a_handout_needs_is_played_once(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A handout's results match the check's and are cached until the scene changes."""
    found = library(tmp_path)
    handouts, played = Handouts(found), []
    begun = LessonPlay.performing
    monkeypatch.setattr(
        LessonPlay, "performing", lambda play, act, events: played.append(act) or begun(play, act, events)
    )

    def truths() -> Truths:
        played.clear()
        return finish(handouts.truths(found.lessons["small"]))

    player = Player(found, found.lessons["small"])
    player.play()
    assert truths() == player.truths[0][1]
    assert played
    assert truths() == player.truths[0][1]
    assert not played
    (tmp_path / "scenes/plain.yaml").write_text(SCENE + "seed: 5\n")
    found.refresh()
    truths()
    assert played


def test_a_goal_is_given_time_on_paper_too(tmp_path: Path) -> None:
    """A handout's results match the check's even if the solution ends before its last write is done."""
    text = SMALL.replace('solution: [ "write x 1", "wait 3s" ]', 'solution: [ "write x 1" ]')
    text = text.replace("{ run: bet, probe", "{ do: look, probe")
    found = library(tmp_path, text)
    small = found.lessons["small"]
    player = Player(found, small)
    player.play()
    truths = finish(Handouts(found).truths(small))
    assert truths["bet"] == {"do:look": 2}
    assert truths == player.truths[0][1]


def test_a_handout_is_not_played_without_end(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """A handout leaves an answer blank if its run takes too long or fails."""
    found = library(tmp_path)
    monkeypatch.setattr(handout, "SLICES_MAX", 1)
    short = finish(Handouts(found).truths(found.lessons["small"]))
    monkeypatch.undo()
    assert short.keys() < finish(Handouts(found).truths(found.lessons["small"])).keys()
    refused = SMALL.replace('do: [ "write y 1"', 'do: [ "resume B"')
    small = library(tmp_path / "refused", refused)
    known = handout.answers(small.lessons["small"], finish(Handouts(small).truths(small.lessons["small"])))
    assert "bet" not in known["questions"]
    assert known["questions"]["seen"]["happened"] == "1"
