"""The search for a loss: it finds the shortest, its link replays it, and it says what it tried."""

from __future__ import annotations

from typing import Any

import pytest

from server.runs.configurations import answers
from server.runs.explore import losses
from server.runs.run.run import Run
from server.runs.sharing import exchange, links
from server.simulator.cluster.commands import CommandRefused
from server.work import finish
from tests.support import tiers

THREE = "default.replication.factor=3\n"
SEMI_SYNC = "[mysqld]\nrpl_semi_sync_source_enabled=ON\n"
FAULTS = {
    "wal_level = replica": 1,
    "synchronous_standby_names = 'ANY 1 (s1, s2)'": 3,
    "synchronous_standby_names = 'ANY 1 (s1, s2)'\nsynchronous_commit = local": 1,
    "synchronous_standby_names = 'ANY 2 (s1, s2)'": None,
    "synchronous_standby_names = 'ANY 2 (s1, s2)'\nsynchronous_commit = remote_write": 3,
    "ttl: 30": 1,
    "ttl: 30\npostgresql: {parameters: {synchronous_standby_names: '*'}}": 1,
    "synchronous_mode: true\nsynchronous_mode_strict: true": 3,
    SEMI_SYNC: 1,
    f"{SEMI_SYNC}rpl_semi_sync_source_timeout=86400000": 3,
    "[mariadb]\nrpl_semi_sync_master_enabled=ON": 1,
    "min.insync.replicas=2": 1,
    THREE: 2,
    f"{THREE}min.insync.replicas=2": 3,
    f"{THREE}min.insync.replicas=2\nacks=1": 1,
    f"{THREE}min.insync.replicas=2\nlog.flush.interval.messages=1": 3,
    f"{THREE}min.insync.replicas=3\nlog.flush.interval.messages=1": None,
    "synchronous_mode: true": 2,
    "log.flush.interval.messages=1": 1,
}
"""The fewest faults that lose a write under each file, or None if the search finds no loss."""
BY_DAY = [list(FAULTS)[number] for number in (0, 1, 3, 5, 8, 11, 12)]


def parts_of(text: str, events_max: int = answers.PART_EVENTS) -> list[dict[str, Any]]:
    """Search as the page does."""
    link = finish(answers.read(text.encode()))["link"]
    parts = [finish(answers.search(link, 0, events_max))]
    while not parts[-1]["loss"] and parts[-1]["position"] < parts[-1]["plan_count"]:
        parts.append(finish(answers.search(link, parts[-1]["position"], events_max)))
    return parts


@pytest.mark.slow
@pytest.mark.parametrize("text", tiers.cases(list(FAULTS), by_day=BY_DAY))
def test_a_stricter_file_needs_more_faults_and_the_link_shows_the_loss(text: str) -> None:
    """The search finds as many faults as the settings imply, and a real run of its link loses the write."""
    last = parts_of(text)[-1]
    if FAULTS[text] is None:
        assert (last["loss"], last["fault_count"]) == (None, losses.FAULTS_MAX)
        return
    loss = last["loss"]
    assert last["fault_count"] == sum(step["is_fault"] for step in loss["steps"]) == FAULTS[text]
    run = Run(scenario=links.scenario_of(links.read_link(loss["link"]), ""), is_drawn=False)
    run.play_script()
    assert run.judges.lost_count == 1
    assert "digest=" in loss["link"]
    assert finish(exchange.check_link(loss["link"], 100_000)) is None


def test_small_parts_find_the_same_loss() -> None:
    """Each part makes progress, and none skips a plan that matters."""
    whole = parts_of(THREE)
    parts = parts_of(THREE, 1)
    assert {part["tries"] for part in parts} == {1}
    assert len(parts) > len(whole)
    assert parts[-1]["loss"] == whole[-1]["loss"]


def test_a_file_that_never_says_ok_is_told_apart() -> None:
    """The page can say that there was nothing to lose."""
    parts = parts_of("synchronous_standby_names = '3 (s1, s2)'")
    assert sum(part["tries"] for part in parts) > 0 == sum(part["acknowledged"] for part in parts)


def test_busy_timers_cut_a_try_short_and_it_still_pauses(monkeypatch: pytest.MonkeyPatch) -> None:
    """A try that would take minutes ends early, and is counted as such."""
    monkeypatch.setattr(losses, "EVENTS_MAX", 2_000)
    link = finish(answers.read(f"{THREE}replica.fetch.wait.max.ms=1".encode()))["link"]
    assert sum(1 for _ in answers.search(link, 0, 1)) > 10
    assert finish(answers.search(link, 0, 1))["cut_short"] == 1


@pytest.mark.parametrize("link", ["", "v=1", "v=1&system=raft", "v=1&system=kafka&set=shards:12"])
def test_only_the_settings_of_a_file_are_searched(link: str) -> None:
    """Any other link is refused."""
    with pytest.raises(CommandRefused):
        finish(answers.search(link))
