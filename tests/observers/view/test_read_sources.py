"""A node shows a value only if a read that's sent to it finds that value."""

from contextlib import suppress
from random import Random

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.protocols.leader import Leader
from server.simulator.cluster.protocols.votes.leader import RaftLeader
from tests.support import tiers
from tests.support.reads import misread, shown_values
from tests.support.walks import CLUSTERS, PRESSES, _press, new_run, played

READ_SETTINGS = [
    *((cluster, "") for cluster in CLUSTERS),
    *(("textbook", f"leader-reads {each}") for each in ("read-index", "lease", "read-index-everywhere")),
    ("etcd", "consistency s"),
    ("redis", "replica-serve-stale-data no"),
    ("no leader", "read-quorum 1"),
]
_WAITS_US = (0, 0, 1_000, 300_000, 1_000_000, 2_000_000, 6_000_000)


def _as_dict(setting: str) -> dict[str, str]:
    return dict([setting.split()]) if setting else {}


def read_walk(cluster: str, setting: str, seed: int) -> list[str]:
    """Press random buttons, and read from each node after each press and each wait."""
    draw = Random(f"reads/{cluster}/{seed}")
    run = new_run(cluster, seed, nodes=draw.choice([3, 3, 5]), **_as_dict(setting))
    for number in range(PRESSES):
        _press(run, cluster, draw, number, is_harsh=False)
        with suppress(CommandRefused):
            if draw.random() < 0.1:
                run.command(f"fence {draw.choice(list(run.state['nodes']))}")
        run.advance(run.now_us + draw.choice(_WAITS_US))
        if faults := misread(run):
            given = "; ".join(f"{each.at_us / 1e6:.3f} {each.text}" for each in run.commands)
            return [f"{faults[0]} (seed {seed}, at {run.now_us / 1e6:.3f}: {given})"]
    return []


@pytest.mark.slow
@pytest.mark.parametrize(("cluster", "setting"), READ_SETTINGS)
@tiers.seeds(by_day=3, at_night=40)
def test_a_shown_value_is_what_a_read_finds(cluster, setting, seeds):
    assert [fault for seed in seeds for fault in read_walk(cluster, setting, seed)] == []


@pytest.mark.slow
@pytest.mark.parametrize(("cluster", "setting"), [each for each in READ_SETTINGS if "given" not in each[0]])
def test_every_node_of_a_settled_cluster_shows_its_value(cluster, setting):
    run = played(cluster, "write x 2; 3; kill C; 1; restart C; 15", **_as_dict(setting))
    assert (shown_values(run), misread(run)) == (dict.fromkeys("ABC", "2"), [])


def test_an_etcd_leader_without_a_majority_shows_no_value():
    assert shown_values(played("etcd", "write x 2; 2; kill B")) == {"A": "2", "C": "2"}
    assert shown_values(played("etcd", "write x 2; 2; kill B; kill C; 0.2")) == {}


def test_an_etcd_leader_that_is_stuck_on_its_disk_shows_no_value():
    assert shown_values(played("etcd", "set flush 5s on A; write x 2; 0.5")) == {}


@pytest.mark.slow
def test_the_walk_catches_a_leader_that_needs_no_majority(monkeypatch):
    monkeypatch.setattr(RaftLeader, "read_sources", Leader.read_sources)
    assert any(read_walk("etcd", "", seed) for seed in range(30))
