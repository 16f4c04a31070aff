"""A caption stays true while it's shown: when a copy arrives, or somebody presses another button."""

from __future__ import annotations

from contextlib import suppress

import pytest

from server.simulator.cluster.commands import CommandRefused
from tests.support.statements import falsehoods
from tests.support.walks import played, watch

pytestmark = pytest.mark.slow

SECOND_PRESSES = (
    "heal", "heal A C", "cut A B", "partition B", "restart A", "restart C", "resume A", "resume C",
    "kill A", "kill B", "kill C", "promote B", "rebuild A", "rebuild C", "remove C", "set replication async",
    "set failover manual", "cancel operation 2",
)  # fmt: skip
_SYNC = "set replication sync"


@pytest.mark.parametrize(
    ("cluster", "script"),
    [
        ("textbook", "write x 2; 0.8"),
        ("textbook", "write x 2; 1; read x from C; 0.4"),
        ("textbook", "kill A; 0.1"),
        ("textbook", "kill A; 1"),
        ("textbook", "pause A; 0.1"),
        ("textbook", "pause A; 1"),
        ("textbook", "kill C; 1; restart C; 0.1"),
        ("textbook", "partition A; 0.1"),
        ("textbook", "partition A; 0.5; heal; 0.1"),
        ("textbook", "kill C; 1; read x from C; 1"),
        ("textbook", f"{_SYNC}; kill C; 1; write x 2; 1"),
        ("textbook", f"{_SYNC}; pause C; 1; write x 2; 1"),
        ("textbook", f"{_SYNC}; cut A C; write x 2; 1"),
        ("patroni", "kill A; 1"),
        ("patroni", "pause A; 1"),
        ("redis", "kill A; 1"),
        ("redis", "pause A; 1"),
    ],
)
def test_a_caption_outlives_no_press(cluster: str, script: str) -> None:
    faults = set()
    for press in SECOND_PRESSES:
        run = played(cluster, script)
        with suppress(CommandRefused):
            run.command(press)
            standing = (each for each in watch(run, 1_000_000) if each.source == "standing caption")
            faults |= {(press, each.text) for each in standing if falsehoods(run, each)}
    assert faults == set()


def test_a_caption_outlives_no_copy() -> None:
    """Without a wait before sending, a copy and the OK race each other."""
    told = 0
    for seed in range(10):
        run = played("textbook", "write x 2", seed, **{"send-delay": "0s"})
        for each in watch(run, 2_000_000):
            told += each.source == "standing caption" and "OK before" in each.text
            assert falsehoods(run, each) == [], each
    assert told > 0
