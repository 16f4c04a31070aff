"""How long the server takes for a practice question that nobody has opened yet.

Twenty questions of each kind are generated, rendered and played to their answers, in processor time. The peer
renders a lesson's page, without a run.
"""

from __future__ import annotations

import gc
from collections.abc import Callable
from functools import partial
from statistics import median
from time import process_time

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.store import Store
from server.teaching.lessons.practice.answers import measured_question
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS
from server.teaching.rooms.catalogue import ours
from server.work import finish

from .report import Row

SEEDS = range(2, 22)


def _processor_ms(action: Callable[[], object]) -> float:
    start = process_time()
    action()
    return 1000 * (process_time() - start)


def practice() -> list[Row]:
    """Measure generating a question, rendering its page and playing its runs, beside a lesson's page."""
    catalogue = ours()
    library = catalogue.library
    client = web.create_app(open_rooms(Store(None), catalogue), catalogue).test_client()

    def fetch(path: str) -> None:
        assert client.get(path).status_code == 200

    def ask(kind: str, seed: int) -> None:
        fetch(f"/practice/{kind}?n={seed}")
        finish(measured_question(library, kind, seed))

    gc.collect()
    times_ms, peers_ms = [], []
    for kind in PRACTICE_KINDS.values():
        ask(kind.id, 1)  # This compiles the templates, which a server does soon after its start.
        times_ms += [_processor_ms(partial(ask, kind.id, seed)) for seed in SEEDS]
        peers_ms.append(_processor_ms(partial(fetch, f"/lessons/{kind.lesson}")))
    worst, usual, peer = max(times_ms), median(times_ms), median(peers_ms)
    what, measured = (
        f"practice: a new question, slowest of {len(times_ms)}",
        f"{worst:.0f} ms; median {usual:.0f} ms",
    )
    return [Row(what, measured, f"{peer:.0f} ms, a lesson's page", worst / peer)]
