"""A run in every mode, held against runs that were written for each mode."""

from __future__ import annotations

from dataclasses import replace
from statistics import median_low

import pytest

from server.cluster.commands import CommandRefused
from server.playground import every_mode
from server.playground.every_mode import EveryMode, ModeRow, summary
from server.run.run import Run
from server.run.scenario_reader import read_scenario
from server.sharing import links
from server.systems.versions import VERSION
from server.view import costs
from server.view.costs import Period
from server.work import finish

STORY = (
    "load writes 4/s, load reads 2/s by 2, wait 2s, {}kill C, wait 3s, restart C, wait 2s, kill A, wait 5s"
)


def played(script: str, settings: str = "", system: str = "textbook", seed: int = 1) -> Run:
    text = (
        f"version: {VERSION}\nsystem: {system}\nsettings: {{latency: 50ms, {settings}}}\nscript: [{script}]"
    )
    run = Run(scenario=replace(read_scenario(text, "test"), seed=seed))
    run.play_script()
    run.costs.refresh(run.now_us)
    return run


def rows_of(modes: EveryMode) -> list[tuple[ModeRow, Run]]:
    return [finish(modes.play(each)) for each in modes.modes]


@pytest.mark.parametrize(
    ("system", "settings", "switch", "names"),
    [
        ("textbook", "", "replication sync", "Async|Quorum|Sync"),
        ("postgresql", "", "synchronous_commit off", "Async|ANY 1|ANY 2"),
        ("postgresql", "patroni: on,", "synchronous_mode true", "Async|Sync|Strict"),
        ("mysql", "", "rpl_semi_sync_source_enabled ON", "Async|Semi-sync|Semi-sync 2"),
        ("kafka", "", "acks 0", "acks=1|acks=all|all, min 3"),
    ],
)
def test_a_row_is_the_run_in_that_mode(system: str, settings: str, switch: str, names: str) -> None:
    modes = EveryMode(played(STORY.format(f"set {switch}, "), settings, system, seed=7))
    for mode, name, (row, run) in zip(modes.modes, names.split("|"), rows_of(modes), strict=True):
        values = ", ".join(f"{name}: '{value}'" for name, value in mode.values.items())
        direct = played(STORY.format(""), settings + values, system, seed=7)
        assert row["costs"] == direct.state["costs"]
        assert [each["mode"] for each in row["costs"]["periods"].values()] == [name]
        writes = [each for each in direct.judges.ledger.lives.values() if each.is_mutation]
        waits_us = [(each.returned_us or 0) - each.called_us for each in writes if each.outcome == "ok"]
        total = row["costs"]["total"]
        assert (total["ok"], total["lost"]) == (len(waits_us), direct.judges.lost_count)
        assert total["wait_us"] == pytest.approx(median_low(waits_us), rel=0.02)
        link = links.read_link(links.write_link(links.shared_run(run)))
        opened = Run(scenario=links.scenario_of(link, ""))
        opened.play_script()
        assert opened.state["costs"]["bins"] == row["costs"]["bins"]


def test_killing_the_leader_by_name_kills_each_modes_leader() -> None:
    differing = 0
    for seed in range(6):
        run = played("load writes 2/s, wait 3s, kill A, wait 9s, restart A, wait 2s", seed=seed)
        leader = run.state["leaders"][0]
        for verb in ("kill", "restart"):
            run.command(f"{verb} {leader}")
            run.advance(run.now_us + 7_000_000)
        modes = EveryMode(run)
        modes.scenario = replace(run.scenario, seed=seed + 1)  # Its elections go differently.
        other = finish(modes.play(modes.modes[1]))[1]
        own = other.leaders_at_commands[-2]
        assert [each.text for each in other.commands[-2:]] == [f"kill {own}", f"restart {own}"]
        differing += own != leader
    assert differing


def test_a_long_run_says_which_part_was_played(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(every_mode, "EVENTS_MAX", 2_000)
    monkeypatch.setattr(costs, "BINS_KEPT", 25)
    modes = EveryMode(played("load writes 2/s, wait 60s, kill A"))
    for row, run in rows_of(modes):
        assert (run.now_us, len(run.commands)) == (modes.until_us, 1)
        assert (
            sum(each.get("ok", 0) for each in row["costs"]["bins"].values()) == run.judges.acknowledged > 25
        )
    assert f"the first {modes.until_us / 1e6:.1f} s of 60.0 s" in modes.note


def test_only_modes_that_the_cluster_can_have_are_played() -> None:
    assert [each.name for each in EveryMode(played("wait 1s", "nodes: 2", "postgresql")).modes] == [
        "Async",
        "ANY 1",
    ]
    with pytest.raises(CommandRefused, match="only one replication mode"):
        EveryMode(played("wait 1s", system="raft"))


@pytest.mark.parametrize(
    ("first", "second", "says"),
    [
        ({}, {"wait_us": 110}, "the modes did about the same: each lost nothing"),
        ({"lost": 1}, {"lost": 1}, "the modes did about the same: each lost 1 write"),
        (
            {"lost": 2},
            {"wait_us": 900},
            "P answered sooner but lost 2 writes; Q lost nothing but waited longer",
        ),
        ({}, {"stopped_us": 9_000_000}, "P lost nothing; Q lost nothing but stopped writes for 9 s"),
        ({}, {"wait_us": None}, "P lost nothing; Q confirmed no writes"),
    ],
)
def test_the_sentence_follows_the_figures(first: dict, second: dict, says: str) -> None:
    usual = Period(0, "").figures() | {"wait_us": 100}
    assert summary({"P": usual | first, "Q": usual | second}) == f"In this run, {says}."
