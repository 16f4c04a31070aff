"""Real Kafka refuses to change exactly the settings that the preset calls static."""

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from tests.support.real_servers import installed


@pytest.mark.job("servers")
def test_running_brokers_refuse_the_static_settings():
    parameters = [each for each in SYSTEMS["kafka"].parameters.values() if each.file == "server.properties"]
    refused = set()
    with installed("kafka") as cluster:
        for each in parameters:
            try:
                cluster.configure(list(cluster.nodes), each.name, each.default)
            except CommandRefused as problem:
                refused.add(each.name if "dynamically" in str(problem) else str(problem))
    # The number of partitions is fixed for another reason: no preset moves keys.
    assert refused - {"num.partitions"} == {each.name for each in parameters if each.is_static}
