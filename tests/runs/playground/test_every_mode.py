"""A run in every mode, held against runs that were written for each mode."""

from __future__ import annotations

import re
from dataclasses import replace
from statistics import median_low

import pytest

from server.observers.schema.costs import CostsState
from server.observers.view import costs
from server.observers.view.costs import Period
from server.runs.playground import every_mode
from server.runs.playground.every_mode import EveryMode, ModeRow
from server.runs.playground.mode_verdict import summary
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing import links
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems.versions import VERSION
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
    return run


def rows_of(modes: EveryMode) -> list[tuple[ModeRow, Run]]:
    return [finish(modes.play(each)) for each in modes.modes]


@pytest.mark.one_in(3)
@pytest.mark.parametrize(
    ("system", "settings", "switch", "names"),
    [
        ("textbook", "", "replication sync", "Async|Quorum|Sync"),
        ("postgresql", "", "synchronous_commit off", "Async|ANY 1|ANY 2"),
        ("postgresql", "patroni: on,", "synchronous_mode true", "Async|Sync|Strict"),
        ("mysql", "", "rpl_semi_sync_source_enabled ON", "Async|Semi-sync|Semi-sync 2"),
        ("kafka", "", "acks 0", "acks=1|acks=all|acks=all (min 3)"),
    ],
)
def test_a_row_is_the_run_in_that_mode(system: str, settings: str, switch: str, names: str) -> None:
    modes = EveryMode(played(STORY.format(f"set {switch}, "), settings, system, seed=7))
    (own, _), *others = rows_of(modes)
    assert (own["name"], own["is_own"], "Your run" in modes.says) == ("Your run", True, False)
    for mode, name, (row, run) in zip(modes.modes[1:], names.split("|"), others, strict=True):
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


def test_a_write_with_its_own_policy_follows_each_rows_mode() -> None:
    modes = EveryMode(played("load reads 5/s by 2, kill C, write x 1 as async, wait 3s"))
    confirmed = {row["name"]: run.evaluate("acknowledged") for row, run in rows_of(modes)}
    assert (confirmed["Quorum"], confirmed["Sync"]) == (1, 0)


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


def compared(script: str, settings: str, system: str) -> tuple[EveryMode, dict[str, CostsState]]:
    """Return the rows by name, after checking that one is the run itself."""
    run = played(script, settings, system)
    modes = EveryMode(run)
    rows = [row for row, _ in rows_of(modes)]
    (own,), (shown,) = [each for each in rows if each["is_own"]], run.state["costs"]["periods"].values()
    assert (own["name"], own["costs"]["total"]) == (shown["mode"], shown)
    return modes, {each["name"]: each["costs"] for each in rows}


def test_a_slow_spell_has_its_own_figure() -> None:
    script = "load writes 4/s, wait 10s, set flush 700ms on B, wait 6s"
    modes, rows = compared(script, "synchronous_standby_names: ANY 2 (*)", "postgresql")
    total = rows["ANY 2"]["total"]
    assert total["healthy_wait_us"] < 200_000 < 700_000 < total["fault_wait_us"]
    assert [each["label"] for each in rows["ANY 2"]["faults"]] == ["B slow disk"]
    assert "During a fault, only ANY 2 slowed to" in modes.says


def test_settings_of_ones_own_get_a_row() -> None:
    script = "load writes 3/s, wait 2s, set recovery_min_apply_delay 1h on B, wait 8s"
    settings = "nodes: 2, synchronous_standby_names: ANY 1 (*), synchronous_commit: remote_apply"
    modes, rows = compared(script, settings, "postgresql")
    assert list(rows) == ["ANY 1 with remote_apply", "Async", "ANY 1"]
    assert rows["ANY 1 with remote_apply"]["total"]["fault_wait_us"] is None
    assert "ANY 1 with remote_apply stopped writes" in modes.says
    assert "Async and ANY 1 also set synchronous_commit to on." in modes.note


def test_a_setting_that_only_holds_back_readers_shows_in_its_row() -> None:
    script = "load writes 4/s by 2, load reads 4/s by 2, wait 2s, kill B, wait 25s"
    modes, _ = compared(script, "keys: 3, acks: 1, min.insync.replicas: 3", "kafka")
    assert re.search(r"acks=1 \(min 3\) [^;]* stale reads", modes.says)
    assert "acks=1 and acks=all also set min.insync.replicas to 1." in modes.note


@pytest.mark.parametrize(
    ("system", "settings", "name", "labels"),
    [
        (
            "mysql",
            "rpl_semi_sync_source_enabled: ON, rpl_semi_sync_source_timeout: 900",
            "Semi-sync",
            ["fell back to async"],
        ),
        ("kafka", "acks: all", "acks=all", ["fell back to fewer copies", "fell back: no copy needed"]),
    ],
)
def test_a_fallback_is_named_while_it_lasts(system: str, settings: str, name: str, labels: list[str]) -> None:
    script = "load writes 2/s, wait 2s, kill B, wait 20s, kill C, wait 50s, restart B, restart C, wait 30s"
    modes, rows = compared(script, settings, system)
    spans, total = rows[name]["fallbacks"], rows[name]["total"]
    assert [each["label"] for each in spans[: len(labels)]] == labels
    assert 2e6 < spans[0]["from_us"] < 72e6 < spans[-1]["until_us"]
    assert 0 < total["uncopied"] <= total["fallback_ok"] < total["ok"]
    assert f"fell back, giving {total['uncopied']} OKs without a copy" in modes.says
    assert "fallbacks" not in next(iter(rows.values()))


def test_a_long_run_is_played_around_its_faults(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(every_mode, "SPAN_US_MAX", 40_000_000)
    monkeypatch.setattr(costs, "BINS_KEPT", 25)
    script = "load writes 3/s, wait 100s, kill leader, wait 10s"
    modes, rows = compared(script, "send-delay: 800ms, arrivals: regular, replication: async", "textbook")
    assert (lost := rows["Async"]["total"]["lost"])
    for row in rows.values():
        assert row["total"]["failovers"] == 1
        assert [(each["from_us"], each["label"]) for each in row["faults"]] == [(25_000_000, "A dead")]
        assert row["cuts"] == [{"at_us": 20_000_000, "length_us": 75_000_000}]
    assert len(rows["Quorum"]["bins"]) > costs.BINS_KEPT
    assert modes.says.startswith(f"In the whole run, Async answered sooner but lost {lost} write")
    assert "In the part played, Quorum lost nothing" in modes.says
    assert "play 35.0 s of its 110.0 s, around its commands and faults" in modes.note


def test_a_verdict_does_not_speak_for_an_end_that_was_not_played(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(every_mode, "EVENTS_MAX", 100)
    modes, _ = compared("load writes 9/s, wait 30s, kill A, wait 9s", "replication: async", "textbook")
    assert "and not its end" in modes.note
    assert "this run" not in modes.says
    assert "lost nothing" not in modes.says.partition("In the part played")[2]


@pytest.mark.parametrize(
    ("answered_ms", "waiting_ms", "median_ms"),
    [
        ([1, 2, 4], [], 2),
        ([1, 2, 4], [0], 2),
        ([1, 2, 4], [900, 900], 4),
        ([1], [900, 900], -1),
        ([1], [900, 3_000], None),
        ([1, None, None], [], None),
    ],
)
def test_an_unanswered_write_never_improves_a_wait(
    answered_ms: list[int | None], waiting_ms: list[int], median_ms: int | None
) -> None:
    period = Period(0, "")
    period.healthy.pending = {number: -each * 1000 for number, each in enumerate(waiting_ms)}
    for each in answered_ms:
        period.healthy.waits.add(each * 1000 if each else costs.NEVER_US)
    assert period.figures().get("healthy_wait_us", -1000) == (median_ms and median_ms * 1000)


def test_only_modes_that_the_cluster_can_have_are_played() -> None:
    assert [each.name for each in EveryMode(played("wait 1s", "nodes: 2", "postgresql")).modes] == [
        "Async",
        "ANY 1",
    ]
    with pytest.raises(CommandRefused, match="only one replication mode"):
        EveryMode(played("wait 1s", system="raft"))
    assert not played("write x 1, wait 1s", system="raft").state["costs"]["has_modes"]


@pytest.mark.parametrize(
    ("first", "second", "says"),
    [
        ({}, {"wait_us": 110}, "P and Q did about the same: each lost nothing"),
        ({"failovers": 0}, {"failovers": 0}, "P and Q did about the same"),
        ({"lost": 1}, {"lost": 1}, "P and Q did about the same: each lost 1 write"),
        (
            {"lost": 2},
            {"wait_us": 900},
            "P answered sooner but lost 2 writes; Q lost nothing but waited 0.9 ms",
        ),
        ({}, {"stopped_us": 9_000_000}, "P lost nothing; Q lost nothing but stopped writes for 9 s"),
        ({}, {"wait_us": None}, "P lost nothing; Q confirmed no writes"),
        (
            {"wait_us": 900},
            {"fallback_ok": 7, "uncopied": 0},
            "Q answered sooner but fell back to fewer copies for 7 OKs; P waited 0.9 ms",
        ),
    ],
)
def test_the_sentence_follows_the_figures(first: dict, second: dict, says: str) -> None:
    usual = Period(0, "").figures() | {"wait_us": 100, "failovers": 1}
    assert summary({"P": usual | first, "Q": usual | second}) == f"In this run, {says}."


def test_a_stop_lasts_to_the_end_of_a_run_with_few_events():
    settings = "nodes: 2, patroni: on, synchronous_mode: true, synchronous_mode_strict: true"
    modes = EveryMode(played("wait 15s, load writes 1/s, wait 4s, kill B, wait 40s", settings, "postgresql"))
    own = next(row["costs"] for row, _ in rows_of(modes) if row["is_own"])
    assert own["stops"][-1]["until_us"] == 59_000_000
    assert own["total"]["stopped_us"] == pytest.approx(40_000_000, abs=1_500_000)


def test_a_new_write_does_not_extend_an_old_stop():
    script = "kill C, load writes 2/s, wait 4s, load stop, wait 30s, write x 1, wait 1s"
    modes = EveryMode(played(script, "replication: sync"))
    own = next(row["costs"] for row, _ in rows_of(modes) if row["is_own"])
    assert 4_000_000 < own["total"]["stopped_us"] < 12_000_000
