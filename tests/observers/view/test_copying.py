"""A copy is "still coming" only if waiting brings it."""

from random import Random

import pytest

from tests.support import tiers
from tests.support.walks import PRESSES, _press, new_run, played


def stranded(run):
    return "".join(
        name for name, node in run.state["nodes"].items() if node["replicas"][0].get("is_stranded")
    )


@pytest.mark.parametrize(
    ("cluster", "script", "nodes"),
    [
        ("postgresql", "kill A; 0.5; promote B; 0.5; write x 2 to B; 120", "AC"),
        ("postgresql", "kill A; 0.5; promote B; 0.5; rejoin C; 1", "A"),
        ("patroni", "partition A client 1; write x 2; 60; heal; 30", "A"),
        ("postgresql", "kill A; 1; promote B; rejoin C; 1; rewind A; restart A; rejoin A; 5", ""),
        ("textbook", "latency A C 5s; write x 2; 1", ""),
        ("textbook", "cut A C; pause B; 1", "BC"),
        ("textbook", "cut A C; 1; heal", ""),
    ],
)
def test_who_is_stranded(cluster, script, nodes):
    assert stranded(played(cluster, script)) == nodes


@pytest.mark.slow
@pytest.mark.parametrize("cluster", ["textbook", "postgresql", "patroni", "mysql", "kafka", "redis", "etcd"])
@tiers.seeds(by_day=12, at_night=60)
def test_after_a_long_wait_only_a_stranded_node_lacks_a_write(cluster, seeds):
    for seed in seeds:
        run, draw = new_run(cluster, seed), Random(f"copying/{cluster}/{seed}")
        for number in range(PRESSES):
            _press(run, cluster, draw, number, is_harsh=False)
            run.advance(run.now_us + draw.choice([1_000, 1_000_000, 6_000_000]))
        run.advance(run.now_us + 90_000_000)
        logs = {name: node["replicas"][0]["log"] for name, node in run.state["nodes"].items()}
        own = [each["operation"] for each in logs.get(run.state["leaders"][0], []) if each["key"]]
        lacking = {name for name, log in logs.items() if own and own[-1] not in [e["operation"] for e in log]}
        assert lacking <= set(stranded(run)), (seed, [each.text for each in run.commands])
