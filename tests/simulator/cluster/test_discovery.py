"""Tests of how clients find a new leader: by redirects, by a cached name, or through a proxy."""

from __future__ import annotations

from typing import Any

import pytest

from server.simulator.cluster import CommandRefused
from tests.support.runs import told
from tests.support.staged_cluster import Staged


def failed_over(**settings: Any) -> Staged:
    """Return a run in which A is dead, client 1 has asked it to write at 0 s, and B leads from 1.5 s on."""
    stage = Staged(failover="manual", retries=10, **settings)
    stage.do("kill A", "write x 1")
    stage.wait(1.5)
    stage.do("promote B")
    return stage


@pytest.mark.parametrize(
    ("settings", "noticed_ms", "says"),
    [
        ({}, 4_820, "again, to B"),  # The timeout at 5 s, and 1.32 s for the write.
        ({"discovery": "names"}, 28_500, "looks up the leader's name again and finds B"),
        ({"discovery": "names", "name_cache": 7_000_000}, 8_500, "cached name still points to A"),
        ({"discovery": "proxy"}, 1_100, "proxy switches to B"),  # The check at 2 s, and its round trip.
    ],
)
def test_the_time_until_a_client_notices(settings: dict[str, Any], noticed_ms: int, says: str) -> None:
    """The time follows from the timeout, the cache or the checks, and the write succeeds right after it."""
    stage = failed_over(**settings)
    assert stage.holds("believes(1) == A and noticed(1) == none")
    stage.until("last_write.ok")
    assert stage.run.evaluate("noticed(1)") == noticed_ms * 1_000
    assert stage.holds("believes(1) == B and time < noticed(1) + 3s")
    assert says in told(stage.run)


def test_a_client_with_a_name_follows_no_redirect() -> None:
    """Even after a planned switchover, writes are refused until the cache expires."""
    stage = Staged(discovery="names")
    stage.do("switchover B")
    stage.wait(3)
    stage.do("write x 1")
    stage.until("not last_write.pending")
    assert stage.holds("not last_write.ok and believes(1) == A")
    assert "redirects" not in told(stage.run)
    stage.do("set discovery redirects", "write x 2")
    stage.until("last_write.ok", 3)


def test_a_proxy_sees_only_its_own_side_of_a_partition() -> None:
    """A proxy doesn't prevent split brain: it keeps the old leader until it can reach the new one."""
    stage = Staged(discovery="proxy", failover="manual")
    stage.do("partition A client 1 | B C client 2", "promote B")
    stage.wait(3)
    assert stage.holds("believes(1) == A and believes(2) == B")
    stage.do("heal client 1 B")
    stage.until("believes(1) == B and leaders == 2", 2)


@pytest.mark.parametrize("discovery", ["names", "proxy"])
def test_each_shard_is_found_by_itself(discovery: str) -> None:
    """A new leader of one shard changes nothing about another, also if the shard was added later."""
    stage = Staged(discovery=discovery, name_cache=2_000_000, keys=20)
    stage.do("set shards 2", "load writes 2/s")
    stage.wait(3)
    stage.do("move shard 1 to C")
    stage.until("believes(1, 1) == C")
    assert stage.holds("believes(1) == A and noticed(1) == 0s and noticed(1, 1) > 0s")
    with pytest.raises(CommandRefused, match="There is no client 4"):
        stage.holds("noticed(4) > 1s")
