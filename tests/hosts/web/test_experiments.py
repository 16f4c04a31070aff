"""Experiments: what they claim, how the server plays them, and how they give way to rooms."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from itertools import pairwise
from pathlib import Path

import pytest
from flask.testing import FlaskClient

from server.hosts.web.process import scheduler
from server.runs.explore.sweeps import results
from server.runs.explore.sweeps.command import play_one
from server.runs.explore.sweeps.sweep import load_sweep
from server.teaching.lessons import experiments
from server.teaching.lessons.library import Library
from tests.support.serving import ROOT
from tests.support.web_client import browser_of

OURS = experiments.Experiments([ROOT / "lessons"])
SAMPLE = ROOT / "tests/support/lessons/experiments/90-distance.yaml"
RESULTS = "/experiments/distance/results"


def falls(values: list[float]) -> bool:
    """Return whether each value is below the one before."""
    return all(after < before for before, after in pairwise(values))


CLAIMS: dict[str, Callable[..., bool]] = {
    "load": lambda p99, p50, mean, answered: 1.7 < mean[-1] / mean[-2] < 2.3 and answered[-1] > 88,
    "followers": lambda total, *_: falls([after - before for before, after in pairwise(total[:4])]),
    "writes": lambda writes, _: max(writes) < 1.01 * min(writes),
    "write-share": lambda total, *_: falls(total) and total[0] - total[2] > total[2] - total[-1],
    "shards": lambda writes, _: writes[2] < 1.15 * writes[0] and 2.7 < writes[-1] / writes[0] < 3.3,
    "balancing": lambda mean, _: falls(mean) and mean[0] - mean[2] > 0.7 * (mean[0] - mean[3]),
    "lag": lambda stale, age: stale[-2] > 90 and age[-1] > age[-2] + 400,
    "replication": lambda wait, lost: wait == [10, 110, 210, 810] and lost[0] > 0 == sum(lost[1:]),
    "timeout": lambda outage, _: falls(outage[:-1]) and outage[-1] > 4900,
}
"""Each experiment's explanation, as a condition on the curves of its metrics."""
TOLERANCES = {"load": 0.25, "lag": 0.25, "shards": 0.12}
"""How far a mean may be from theory where chance matters. Elsewhere, it's 5 %."""


def test_every_experiment_has_its_words_and_a_claim() -> None:
    """Every file loads, explains its result and says what its theory assumes."""
    assert set(OURS.files()) == set(CLAIMS)
    for name in CLAIMS:
        sweep = OURS.find(name).sweep
        assert sweep.texts["explain"]
        assert bool(sweep.formulas) == bool(sweep.texts["assumes"])


@pytest.mark.slow
@pytest.mark.parametrize("name", CLAIMS)
def test_the_given_result_is_on_the_chart(name: str) -> None:
    """The first run plays, and its dot is where the learner can start drawing."""
    sweep = OURS.find(name).sweep
    assert 0 < play_one(sweep.scenario(0)).metrics[sweep.metrics[0]] < sweep.top


@pytest.mark.night
@pytest.mark.parametrize("name", CLAIMS)
def test_an_experiment_shows_what_it_explains(name: str) -> None:
    """The curves have the shape that the page describes, and they're close to theory."""
    sweep = OURS.find(name).sweep
    points = results.summarize(sweep, [play_one(sweep.scenario(each)) for each in range(sweep.run_count)])
    curves = {metric: [point["measured"][metric]["mean"] for point in points] for metric in sweep.metrics}
    assert CLAIMS[name](*curves.values()), curves
    assert max(curves[sweep.metrics[0]]) <= sweep.top
    for metric in sweep.formulas:
        theory = [point["theory"][metric] for point in points]
        assert curves[metric] == pytest.approx(theory, rel=TOLERANCES.get(name, 0.05))


@pytest.fixture
def browser(tmp_path: Path) -> FlaskClient:
    """Return a client for a server whose only experiment is a copy of the sample."""
    (tmp_path / "experiments").mkdir()
    (tmp_path / "experiments/distance.yaml").write_text(SAMPLE.read_text())
    return browser_of(Library([tmp_path]))


def test_a_request_plays_at_most_one_run(browser: FlaskClient, monkeypatch: pytest.MonkeyPatch) -> None:
    """Results match the command line's, and later visitors get them without another run."""
    counts = [browser.get(f"{RESULTS}.json?runs={runs}").json["runs"] for runs in [-1, "x", *[99] * 6]]
    assert counts == [0, 1, 2, 3, 4, 5, 6, 6]
    monkeypatch.delattr(experiments, "MeasuredRun")
    sweep = load_sweep(SAMPLE)
    samples = [play_one(sweep.scenario(number)) for number in range(4)]
    assert browser.get(f"{RESULTS}.json?runs=4").json["points"] == results.summarize(sweep, samples)
    assert browser.get(f"{RESULTS}.csv?runs=4").text == results.write_csv(sweep, samples)
    assert f"runs with {sweep.seeds} random seeds." in browser.get("/experiments/distance").text
    assert browser.get("/experiments/nothing").status_code == 404


def test_the_given_point_is_where_the_results_will_be(browser: FlaskClient) -> None:
    """The point is given only once all of its seeds are played, and each point still gets its link."""
    sweep = load_sweep(SAMPLE)
    *early, given = [
        browser.get("/experiments/distance/given.json").json["given"] for _ in range(sweep.seeds)
    ]
    assert early == [None] * (sweep.seeds - 1)
    *_, report = [browser.get(f"{RESULTS}.json").json for _ in range(sweep.run_count)]
    assert (
        given
        == report["points"][0]["measured"]
        == browser.get("/experiments/distance/given.json").json["given"]
    )
    assert len(set(report["links"])) == len(report["links"]) == len(sweep.points)


def test_two_visitors_who_wait_for_the_same_run_share_it() -> None:
    """The run is counted once."""
    experiment = experiments.SharedSweep("", load_sweep(SAMPLE))
    for work in [experiment.play(0), experiment.play(0)]:
        list(work)
    assert len(experiment.samples) == 1


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("top: 1000", "", "needs ask, top"),
        ("wait 2s", "kill H", "kill H"),
        ("wait 2s", "expect lost > 0", "hold"),
    ],
)
def test_an_author_sees_a_mistake(
    browser: FlaskClient, tmp_path: Path, old: str, new: str, says: str
) -> None:
    """A saved file is read again, and its earlier results are gone."""
    assert browser.get(f"{RESULTS}.json?runs=1").json["ok"]
    (tmp_path / "experiments/distance.yaml").write_text(SAMPLE.read_text().replace(old, new))
    assert says in browser.get(f"{RESULTS}.json?runs=1").json["error"]["says"]


@pytest.mark.parametrize(("others_seconds", "least", "most"), [(0, 0.99, 1.01), (0.005, 0.1, 0.25)])
def test_a_run_uses_only_spare_time(others_seconds: float, least: float, most: float) -> None:
    """It gets all of an idle server's time, and about a sixth of a busy one's."""
    spent: list[float] = []

    def work() -> Iterator[None]:
        for _ in range(100):
            spent.append(0.001)
            yield

    sharing = scheduler.Scheduler(lambda seconds: spent.append(seconds or others_seconds), lambda: sum(spent))
    sharing.in_spare_time(work())
    assert least < 0.1 / sum(spent) < most


def test_only_one_run_plays_at_a_time(monkeypatch: pytest.MonkeyPatch) -> None:
    """A second run has to wait, but a room's long work doesn't."""
    monkeypatch.setattr(scheduler, "PATIENCE_SECONDS", 0)
    sharing = scheduler.Scheduler(lambda seconds: None, lambda: 0)

    def work() -> Iterator[None]:
        sharing.run_in_slices("visitor", (None for _ in range(1)))
        with pytest.raises(scheduler.Busy):
            sharing.in_spare_time([])
        yield

    sharing.in_spare_time(work())
