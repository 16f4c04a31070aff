"""The account knows since when a leader settles for fewer copies, and counts the OKs that had none."""

import pytest

from server.observers.analysis.fallbacks import copies_at_ok
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import read_settings
from tests.support.runs import play

SEMI_SYNC = {"rpl_semi_sync_source_enabled": "ON", "rpl_semi_sync_source_timeout": 1000}
PRIMARY = {"protocol": "primary", "failover": "manual", "leader-reads": "plain"}
OWN_SEMI_SYNC = {"replication": "semi-sync", "semi-sync-timeout": "2s"}


@pytest.mark.parametrize(
    ("system", "settings", "dead", "reason", "needed"),
    [
        ("mysql", SEMI_SYNC, "BC", "timeout", 0),
        ("textbook", {**PRIMARY, **OWN_SEMI_SYNC}, "BC", "timeout", 0),
        ("kafka", {"acks": "all"}, "C", "out of sync", 1),
        ("kafka", {"acks": "all", "min.insync.replicas": 1}, "BC", "out of sync", 0),
        ("redis", {"numreplicas": 2, "semi-sync-timeout": "1s"}, "C", "timeout", 1),
        ("postgresql", {"agents": True, "synchronous_mode": "true"}, "BC", "out of sync", 0),
    ],
)
def test_a_fallback_lasts_until_the_followers_are_back(system, settings, dead, reason, needed):
    run = Run(scenario=Scenario(settings=read_settings({"keys": 300, **settings}, system)))
    play(run, "wait 25s", "load writes 1/s", "wait 3s")
    assert not run.account.fallbacks
    play(run, *(f"kill {node}" for node in dead), "wait 80s")
    fallback = run.account.fallbacks[0]
    assert fallback.concession[:3] == (reason, needed, tuple(dead))
    oks = [each for each in run.account.operations.values() if (each.confirmed_us or 0) >= fallback.since_us]
    assert fallback.ok_count == len(oks) > 0
    assert fallback.uncopied_count == sum(not copies_at_ok(each) for each in oks) == (not needed) * len(oks)
    play(run, *(f"restart {node}" for node in dead), "wait 40s")
    assert not run.account.fallbacks


def test_a_copy_that_arrived_counts_although_it_was_not_confirmed():
    run = Run(scenario=Scenario(settings=read_settings({"nodes": 2, **SEMI_SYNC}, "mysql")))
    play(run, "wait 1s", "latency A B 700ms", "write x 1", "wait 1.2s")
    fallback = run.account.fallbacks[0]
    assert (fallback.ok_count, fallback.uncopied_count) == (1, 0)
