"""Pages that take work to make are made once, however many visitors ask at the same time."""

from __future__ import annotations

from collections.abc import Generator
from pathlib import Path
from typing import Any

import pytest

from server import paths
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.scenario_writer import scenario_pieces
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.experiments import Experiments
from server.teaching.lessons.lookup import BrokenFile
from server.teaching.lessons.stories import cache
from server.teaching.rooms.catalogue import ours
from server.work import finish


def waiting_for_films(monkeypatch: pytest.MonkeyPatch, *, fails: bool) -> tuple[list[Any], list[object]]:
    """Let three visitors ask for the vocabulary. Return the work of each, and the parts that are filmed."""
    filmed: list[object] = []

    def filming(part: object, is_tour: bool) -> Generator[None, None, object]:
        filmed.append(part)
        yield
        if fails:
            raise CommandRefused("It never happened.")
        return part

    monkeypatch.setattr(cache, "filming", filming)
    films = cache.FilmCache(lambda work: work)  # type: ignore[arg-type, return-value]
    story = ours().library.stories[cache.VOCABULARY]
    return [films.films(cache.VOCABULARY, story) for _ in range(3)], filmed


def test_visitors_who_wait_for_a_story_share_the_work(monkeypatch: pytest.MonkeyPatch) -> None:
    """Each part of a story is filmed once, also if the visitor who began it has gone."""
    (first, second, third), filmed = waiting_for_films(monkeypatch, fails=False)
    next(first), next(second)
    first.close()
    assert finish(second) == finish(third) == filmed
    assert len(filmed) == len(ours().library.stories[cache.VOCABULARY].panels)


def test_all_who_wait_for_a_broken_story_are_told(monkeypatch: pytest.MonkeyPatch) -> None:
    """If the shared work fails, each visitor gets the reason."""
    waiting, filmed = waiting_for_films(monkeypatch, fails=True)
    for work in waiting:
        with pytest.raises(BrokenFile, match="doesn't match its run"):
            finish(work)
    assert len(filmed) == 1


def test_experiments_are_first_read_one_file_at_a_time(tmp_path: Path) -> None:
    """The first visit reads the files with a pause after each, broken ones too, and later visits needn't."""
    (tmp_path / "experiments").mkdir()
    first = min((paths.folder("lessons") / "experiments").glob("*.yaml"))
    (tmp_path / "experiments/a.yaml").write_bytes(first.read_bytes())
    (tmp_path / "experiments/b.yaml").write_text("nonsense")
    experiments = Experiments([tmp_path])
    assert len(list(experiments.reading() or ())) == 2
    assert experiments.reading() is None


def test_a_long_scenario_is_written_in_pieces() -> None:
    """The pieces of a scenario file add up to one that reads back the same."""
    script = [f"- {{at: {number}s, do: write x {number}}}" for number in range(1, 130)]
    scenario = read_scenario("\n".join(["script:", *script]), "mine.yaml")
    pieces = list(scenario_pieces(scenario))
    again = read_scenario("".join(pieces), "mine.yaml")
    assert len(pieces) == 3
    assert [(line.at_us, line.text) for line in again.script] == [
        (line.at_us, line.text) for line in scenario.script
    ]
