"""Logs to start a run from."""

from __future__ import annotations

from random import Random

FIGURE_7 = """\
log index\t1\t2\t3\t4\t5\t6\t7\t8\t9\t10\t11\t12
leader for term 8\t1\t1\t1\t4\t4\t5\t5\t6\t6\t6
(a) 1 1 1 4 4 5 5 6 6
(b) 1 1 1 4
(c) 1 1 1 4 4 5 5 6 6 6 6
(d) 1 1 1 4 4 5 5 6 6 6 7 7
(e) 1 1 1 4 4 4 4
(f) 1 1 1 2 2 2 3 3 3 3 3
"""
"""The terms in figure 7 of the Raft paper, as somebody might paste them."""


def random_logs(draw: Random, count: int) -> dict[str, list[int]]:
    """Return logs that obey log matching: each term continues a prefix of an earlier term's log."""
    histories: list[list[int]] = [[]]
    for term in sorted(draw.sample(range(1, 10), draw.randint(1, 5))):
        earlier = draw.choice(histories[-2:])
        histories.append(
            earlier[: draw.randint(len(earlier) // 2, len(earlier))] + [term] * draw.randint(1, 4)
        )
    chosen = {node: draw.choice(histories[1:]) for node in "ABCDEFGHI"[:count]}
    return {node: log[: max(0, len(log) - draw.choice([0, 0, 1, 2]))] for node, log in chosen.items()}
