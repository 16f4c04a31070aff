"""Stories and common mistakes: verdicts come from runs, and every claim has a run that measures it."""

from __future__ import annotations

from dataclasses import replace
from functools import cache
from itertools import groupby, pairwise
from pathlib import Path

import pytest

from server.observers.language import Expect
from server.runs.run.run import Run
from server.runs.sharing.links import read_link, scenario_of
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from server.teaching.lessons.library import Library
from server.teaching.lessons.stories.cache import VOCABULARY
from server.teaching.lessons.stories.film import Film, FilmPanel
from server.teaching.lessons.stories.filming import filming
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.serving import ROOT
from tests.support.web_client import browser_of
from tests.support.wire_types import misfits

LIBRARY = ours().library
SAFE, LOST, STALE, FRESH = "safe on B", "told OK, lost", "x=1, stale", "x=3, fresh"
OUTCOMES = {
    "copy-dies postgresql": ("Waits", [SAFE, "no OK yet", "no OK yet"]),
    "copy-dies mysql": ("Waits, Falls back", [SAFE, LOST, LOST]),
    "copy-dies kafka": ("Waits, Refuses", [SAFE, "no OK yet", "refused"]),
    "copy-dies redis": ("Refuses", [SAFE, "refused", "refused"]),
    "leader-dies postgresql": ("Loses x=2", [SAFE, LOST, "you"]),
    "leader-dies mysql": ("Loses x=2", [SAFE, LOST, "you"]),
    "leader-dies redis": ("Loses x=2", [SAFE, LOST, "a Sentinel"]),
    "leader-dies kafka": ("Waits, Keeps x=2", [SAFE, SAFE, "the controller"]),
    "leader-dies raft": ("Waits, Never said OK", ["safe on B, C", "never told OK", "a majority"]),
    "old-leader postgresql": ("Split brain, Stuck, You rewind it", ["gone", "you", "follows B"]),
    "old-leader mysql": ("Split brain, Keeps it", ["only on A", "nobody", "follows B"]),
    "old-leader mariadb": ("Split brain, Stuck", ["only on A", "nobody", "can't follow"]),
    "old-leader kafka": ("Truncates it", ["gone", "A, by itself", "follows B"]),
    "old-leader redis": ("Split brain, Truncates it", ["gone", "a Sentinel's order", "follows B"]),
    "own-write postgresql": ("Stale, Waits, Fresh", [STALE, FRESH, "writes wait"]),
    "own-write mysql": ("Stale, Waits, Fresh", [STALE, FRESH, "reads wait"]),
    "own-write kafka": ("Stale, Fresh", [STALE, FRESH, "A serves reads"]),
    "own-write redis": ("Stale, Waits, Fresh", [STALE, FRESH, "writes wait"]),
}
"""Each panel's verdicts in order, and its last row in the table."""
CORRECTIONS = [each for group in LIBRARY.corrections.values() for each in group]
DISPROOFS = sorted(LIBRARY.playable.keys() - LIBRARY.cases.keys() - LIBRARY.scenarios.keys())


@cache
def film_of(name: str) -> Film:
    return finish(filming(LIBRARY.stories[name]))


def panel_of(name: str, system: str) -> FilmPanel:
    return next(each for each in film_of(name)["panels"] if each["system"] == system)


def outcome(panel: FilmPanel) -> tuple[str, list[str]]:
    verdicts = groupby(frame["verdict"]["text"] for frame in panel["frames"] if frame["verdict"])
    return ", ".join(text for text, _ in verdicts), [cell["text"] for cell in panel["frames"][-1]["row"]]


def test_every_panel_has_an_expected_outcome() -> None:
    stories = {name: story for name, story in LIBRARY.stories.items() if name != VOCABULARY}
    assert {f"{name} {each.system.name}" for name in stories for each in stories[name].panels} == set(
        OUTCOMES
    )


@pytest.mark.slow
@pytest.mark.parametrize("name", OUTCOMES)
def test_each_system_gets_its_verdict(name: str) -> None:
    assert outcome(panel_of(*name.split())) == OUTCOMES[name]


def test_another_setting_changes_the_verdict_and_contradicts_the_notes() -> None:
    story = LIBRARY.stories["copy-dies"]
    kafka = story.panels[2]
    settings = kafka.scenario.settings | {"min.insync.replicas": "1"}
    lenient = replace(kafka, scenario=replace(kafka.scenario, settings=settings))
    film = finish(filming(replace(story, panels=(replace(lenient, notes=()),))))
    assert outcome(film["panels"][0]) == ("Waits, Falls back", [SAFE, LOST, LOST])
    with pytest.raises(CommandRefused, match=r"Kafka: .* did not come true"):
        finish(filming(replace(story, panels=(lenient,))))


@pytest.mark.slow
@pytest.mark.parametrize("name", OUTCOMES)
def test_the_link_replays_the_run_that_the_panel_shows(name: str) -> None:
    panel, story = panel_of(*name.split()), LIBRARY.stories[name.split()[0]]
    run = Run(scenario=scenario_of(read_link(panel["link"]), "Replay"))
    run.play_script()
    assert (run.system.name, run.now_us) == (panel["system"], story.ends_us)
    shown = [each for each in run.state["operations"].values() if each["called_us"] >= story.begins_us]
    waits_us = [(each["returned_us"] or run.now_us) - each["called_us"] for each in shown]
    assert [bar["until_us"] - bar["from_us"] for bar in panel["bars"][: len(shown)]] == waits_us


def test_the_sketch_tells_stored_from_readable() -> None:
    def says(name: str, system: str) -> str:
        return panel_of(name, system)["frames"][-1]["sketch"]["says"]

    assert "A: primary, with x=1 (readable), x=2 (not readable)" in says("copy-dies", "postgresql")
    assert "A: replica, with x=1 (readable), y=1 (errant) and x=2 (readable)" in says("old-leader", "mysql")


@pytest.mark.parametrize("name", [name for name in LIBRARY.stories if name != VOCABULARY])
def test_playback_is_short_but_shows_every_message(name: str) -> None:
    film = film_of(name)
    assert misfits(film, Film) == []
    assert all(one["position_ms"] < other["position_ms"] for one, other in pairwise(film["beats"]))
    positions = {beat["at_us"]: beat["position_ms"] for beat in film["beats"]}
    assert max(positions.values()) < 40_000
    for panel in film["panels"]:
        assert (
            min(positions[each["until_us"]] - positions[each["from_us"]] for each in panel["flights"]) > 500
        )


@pytest.mark.slow
def test_the_tour_visits_every_word_of_every_system() -> None:
    story = LIBRARY.stories[VOCABULARY]
    assert [each.system for each in story.panels] == [each for each in SYSTEMS.values() if each.vocabulary]
    for panel in story.panels:
        moments = finish(filming(replace(story, panels=(panel,)), is_tour=True))["moments"]
        assert [each["name"] for each in moments] == [note.moment for note in story.panels[0].notes]
        assert {each["name"] for each in moments} == set(panel.system.vocabulary)
        assert all(one["rest_ms"] < other["from_ms"] for one, other in pairwise(moments))


def test_every_correction_has_runs_with_expectations() -> None:
    played = {name for each in CORRECTIONS for name in each.plays}
    assert all(each.plays for each in CORRECTIONS)
    assert set(DISPROOFS) <= played
    for name in played:
        assert any(isinstance(line.action, Expect) for line in LIBRARY.playable[name].script), name


@pytest.mark.parametrize("name", DISPROOFS)
def test_a_corrections_own_scenario_ends_as_it_expects(name: str) -> None:
    run = Run(scenario=LIBRARY.playable[name])
    run.play_script()
    assert all(each.held for each in run.script.expectations), run.script.expectations


def test_a_story_is_played_once_and_its_faults_are_explained(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = (ROOT / "lessons/stories/01-copy-dies.yaml").read_text("utf-8")
    path = tmp_path / "stories/mine.yaml"
    path.parent.mkdir()
    path.write_text(text, "utf-8")
    browser = browser_of(Library([tmp_path]))
    assert "<code>acks=all</code> <small>default" in browser.get("/systems").text
    with monkeypatch.context() as patch:
        patch.delattr("server.teaching.lessons.stories.cache.filming")
        assert browser.get("/systems/mine").status_code == 200
    assert browser.get("/systems/yours").status_code == 404
    for right, wrong, says in [
        ("[kill B]", "[]", "did not come true"),
        ("acks: all", "acks: 7", "set acks to 7"),
    ]:
        path.write_text(text.replace(right, wrong), "utf-8")
        response = browser.get("/systems/mine")
        assert response.status_code == 503
        assert says in response.text
