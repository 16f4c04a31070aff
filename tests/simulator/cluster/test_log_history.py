"""Whether Raft can produce some logs. Logs that it has produced must never be called impossible."""

from collections.abc import Iterator
from contextlib import suppress
from itertools import combinations_with_replacement, product
from random import Random

import pytest

from server import Cluster, CommandRefused
from server.observers.language.given_logs import read_logs
from server.simulator.cluster.given_logs import check_logs, logs_of, stated_terms
from server.simulator.cluster.log_history import history_of, why_impossible
from tests.support import tiers
from tests.support.given_logs import FIGURE_7

Moment = tuple[dict[str, tuple[int, ...]], dict[str, int]]
"""Each node's log, and its term."""


def history(logs: str, terms: str = "highest") -> str:
    return history_of(logs_of(logs), stated_terms(terms))


@pytest.mark.parametrize(
    ("logs", "terms", "reason"),
    [
        (
            "2,2,2/2,2,3,3/2,2,4",
            "highest",
            "term 4 needed 2 votes with a log that ended at index 2, in term 2",
        ),
        ("1/2/3", "highest", "A's entry 1 and B's entry 1"),
        ("1,2/1,1,2/1", "highest", "Term 2 begins at index 2 in A, but at index 3 in B."),
        ("1,1/1,1/1,2", "2,2,2", "A and B already had a more up-to-date log"),
        ("1,1/1/1,2", "-,1,-", "B never reached that term"),
        ("1/2", "highest", "term 2 needed 2 votes with an empty log"),
    ],
)
def test_impossible_logs_get_their_reason(logs, terms, reason):
    assert history(logs, terms).startswith("Raft can't have produced these logs. ")
    assert reason in history(logs, terms)


@pytest.mark.parametrize("terms", ["highest", "3,3,2"])
def test_a_leader_without_an_entry_can_explain_logs(terms):
    """A leads term 3, and copies its second entry to B."""
    said = history("1,1/1,1/1,2", terms)
    assert said.startswith("We haven't proved")
    assert "a later leader copied entries" in said


def test_figure_7_is_not_doubted():
    assert history(read_logs(FIGURE_7).stored).endswith("found no conflict.")


def test_on_three_nodes_exactly_the_unreachable_logs_are_impossible():
    """Try every history of up to three entries of terms 1 to 3, with three more leaders that append none."""
    reached = {((), (), ())}
    for term in range(1, 7):
        for logs, leader in product(list(reached), range(3)):
            own = logs[leader]
            if sum((own[-1:], len(own)) >= (log[-1:], len(log)) for log in logs) < 2:
                continue
            for count in range(4 - len(own) if term <= 3 else 1):
                new = own + (term,) * count
                copies = [
                    {log if log[:end] == new[:end] else new[:end] for end in range(len(new) + 1)}
                    for log in logs[:leader] + logs[leader + 1 :]
                ]
                reached |= {tuple(sorted([new, *others])) for others in product(*copies)}
    rows = sorted(log for length in range(4) for log in combinations_with_replacement((1, 2, 3), length))
    allowed = set()
    for logs in combinations_with_replacement(rows, 3):
        with suppress(CommandRefused):
            check_logs(named := dict(zip("ABC", logs, strict=True)))
            if not why_impossible(named, {}):
                allowed.add(logs)
    assert allowed == reached


def paper_moments(seed: int) -> Iterator[Moment]:
    """Play the paper's rules without time. A leader may append nothing, and old leaders go on sending."""
    draw = Random(seed)
    nodes = "ABCDEFG"[: draw.choice([2, 3, 3, 4, 5, 5, 7])]
    logs, terms, leaders = dict.fromkeys(nodes, ()), dict.fromkeys(nodes, 0), {}
    for _ in range(80):
        node, other = draw.choice(nodes), draw.choice(nodes)
        if node not in leaders or leaders[node] != terms[node]:
            if draw.random() < 0.5:
                continue
            terms[node] += 1
            asked = [each for each in nodes if terms[each] < terms[node] and draw.random() < 0.7]
            own = logs[node][-1:], len(logs[node])
            terms |= dict.fromkeys(asked, terms[node])
            if 1 + sum(own >= (logs[each][-1:], len(logs[each])) for each in asked) > len(nodes) / 2:
                leaders[node] = terms[node]
        elif draw.random() < 0.5:
            logs[node] += (terms[node],)
        elif terms[other] <= terms[node]:
            sent = logs[node][: draw.randint(0, len(logs[node]))]
            terms[other] = terms[node]
            if logs[other][: len(sent)] != sent:
                logs[other] = sent
        yield dict(logs), dict(terms)


def simulated_moments(seed: int) -> Iterator[Moment]:
    """Play a cluster through crashes, cut links and elections."""
    draw = Random(seed)
    nodes = "ABCDE"[: draw.choice([3, 3, 4, 5])]
    settings = {
        "nodes": len(nodes),
        "empty-entry": draw.choice(["always", "when-needed"]),
        "pre-vote": seed % 4 == 0,
        "quorum-check": seed % 2 == 0,
    }
    cluster = Cluster(seed=seed, **settings)
    for _ in range(40):
        one, other = draw.sample(nodes, 2)
        lines = [f"write x 1 to {one}"] * 3 + [f"timeout {one}", f"cut {one} {other}", f"partition {one}"] * 2
        with suppress(CommandRefused):
            cluster.do(draw.choice([*lines, f"kill {one}", f"restart {one}", f"restart {other}", "heal"]))
        cluster.do(f"wait {draw.choice([50, 350, 700, 1500])}ms")
        replicas = {name: node.replicas[0] for name, node in cluster._run.simulation.nodes.items()}
        logs = {
            name: tuple(map(each.log.term_at, range(1, each.log.last_index + 1)))
            for name, each in replicas.items()
        }
        yield logs, {name: each.term for name, each in replicas.items()}


def called_impossible(moments: Iterator[Moment]) -> list[Moment]:
    """Return the moments that are called impossible, with all of their terms, some, or none."""
    return [
        (logs, stated)
        for logs, terms in moments
        for stated in (terms, dict([*terms.items()][::2]), {})
        if why_impossible(logs, stated)
    ]


@tiers.seeds(by_day=60, at_night=1_000)
def test_logs_from_the_rules_of_the_paper_are_never_called_impossible(seeds):
    assert [each for seed in seeds for each in called_impossible(paper_moments(seed))] == []


@tiers.seeds(by_day=8, at_night=150)
def test_logs_from_the_simulator_are_never_called_impossible(seeds):
    moments = [each for seed in seeds for each in simulated_moments(seed)]
    assert any(len({log[-1:] for log in logs.values()}) > 2 for logs, _ in moments)
    assert called_impossible(iter(moments)) == []
