"""What a playground says while a write's copies wait at the leader."""

from __future__ import annotations

from functools import partial

import pytest

from tests.support import walks
from tests.support.statements import falsehoods
from tests.support.walks import watch

# With a long wait, one script lands inside it in every system.
played, said = (partial(each, has_long_wait=True) for each in (walks.played, walks.said))

ASYNC = [
    ("textbook", {}), ("postgresql", {}), ("patroni", {}), ("mysql", {}), ("mariadb", {}), ("redis", {}),
    ("kafka", {"acks": "1"}),
]  # fmt: skip
SYNC = [
    ("textbook", {"replication": "sync"}),
    ("textbook", {"replication": "quorum"}),
    ("postgresql", {"synchronous_standby_names": "ANY 1 (*)"}),
    ("mysql", {"rpl_semi_sync_source_enabled": "ON"}),
    ("kafka", {}),
    ("redis", {"numreplicas": "1", "wait-timeout": "0"}),
    ("etcd", {}),
]


@pytest.mark.parametrize(("cluster", "settings"), ASYNC)
def test_an_ok_says_that_the_copies_are_still_there(cluster: str, settings: dict[str, str]) -> None:
    told = said(cluster, "write x 2; 5", **settings)
    expected = [
        "Client 1 gets its OK while the copies of x=2 still wait at A.",
        "Client 1 has its OK. x=2 is only on A: its copies haven't left yet.",
        "Now the copies of x=2 leave A.",
    ]
    assert [each for each in told if each in expected] == expected
    assert told[-1].startswith("x=2 is on all three")
    assert {expected[0], expected[2]} <= set(walks.said(cluster, "write x 2; 5", **settings))


@pytest.mark.parametrize(("cluster", "settings"), SYNC)
def test_a_write_says_why_its_ok_waits(cluster: str, settings: dict[str, str]) -> None:
    waits = "The OK has to wait: the copies of x=2 haven't left A yet."
    assert said(cluster, "write x 2; 2", **settings)[-1] == waits
    assert played(cluster, "write x 2; 3.4", **settings).state["summary"]["text"] != waits


@pytest.mark.parametrize(("cluster", "settings"), ASYNC + SYNC)
def test_a_kill_names_the_copies_that_die(cluster: str, settings: dict[str, str]) -> None:
    run = played(cluster, "write x 2; 2", **settings)
    run.command("kill A")
    statements = list(watch(run, 0))
    by_source = {each.source: each.text for each in reversed(statements)}
    assert by_source["standing caption"].endswith(", and the unsent copies of x=2 die with it.")
    assert any("copies of x=2 hadn't left yet, so they died with it." in each.text for each in statements)
    if cluster != "redis":  # There, the loss is certain at once, and that's the bigger news.
        assert by_source["summary"].startswith(("A died with the unsent copies of x=2.", "Client 1 gives up"))
    assert [each for each in statements if falsehoods(run, each)] == []


@pytest.mark.parametrize(("cluster", "settings"), ASYNC)
def test_copies_that_have_left_do_not_die(cluster: str, settings: dict[str, str]) -> None:
    assert not [each for each in said(cluster, "write x 2; 3.4; kill A; 2", **settings) if "unsent" in each]


@pytest.mark.parametrize(("cluster", "settings"), ASYNC)
def test_a_stale_read_says_why(cluster: str, settings: dict[str, str]) -> None:
    told = said(cluster, "write x 2; 1; read x from B; 4", **settings)
    assert told[-1] == "Client 1 gets x=1 from B. That's out of date: x=2 hadn't left A yet."


def test_a_read_that_is_stale_for_another_reason_does_not_blame_the_wait() -> None:
    told = said("textbook", "latency A B 1s; write x 2; 3.4; read x from B; 2")
    assert told[-1] == "Client 1 gets x=1 from B. That's out of date."


def test_a_loss_is_told_before_the_wait_for_a_failover() -> None:
    told = said("redis", "write x 2; 1; kill A; 1")
    assert told[-2] == "x=2 got an OK, but no running node has it."
    assert told[-1].startswith("The Sentinels")


def test_an_ok_after_a_long_wait_says_what_we_added() -> None:
    assert "Client 1 gets its OK after 3 s. We added 3 s of that." in said("kafka", "write x 2; 5")
    assert not [each for each in walks.said("kafka", "write x 2; 5") if "We added" in each]
