"""Tests of the keys with which *Write* visits the shards."""

import pytest

from server.observers.view.shards import example_keys
from server.simulator.cluster.shards.routing import Routing


@pytest.mark.parametrize("sharding", ["hash", "range", "consistent"])
def test_every_shard_has_a_key_that_belongs_there(sharding: str) -> None:
    for count in range(2, 13):
        routing = Routing(count, sharding)
        assert [routing.shard_of(example_keys(routing)[shard]) for shard in range(count)] == [*range(count)]


def test_a_range_without_a_name_offers_its_first_key() -> None:
    assert example_keys(Routing(3, "range", "k100,k200")) == {0: "ann", 1: "k100", 2: "kim"}
