"""How long a pasted file waits for its table of faults, and for its advice.

The table is made row by row, as the page asks for it, in processor time. The peer plays the same
tries, and nothing else.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from time import process_time
from typing import Any
from urllib.parse import parse_qsl

from server.runs.configurations import answers, verdict
from server.runs.configurations.setup import read_setup
from server.runs.explore.ordinary_faults import FAULTS
from server.work import finish

from .measure import take_turns
from .report import Row

FILES = {
    "Patroni in strict mode": "synchronous_mode: true\nsynchronous_mode_strict: true",
    "Kafka with 5 replicas": "Topic: t ReplicationFactor: 5 Configs: min.insync.replicas=3",
    "Redis with Sentinel": "appendonly no\nsentinel monitor m 10.0.0.1 6379 2",
}


def progress(answer: dict[str, Any]) -> tuple[str, str]:
    """Return the arguments of the request that an answer names."""
    query = dict(parse_qsl(answer["next"].partition("?")[2], keep_blank_values=True))
    return query["link"], query["done"]


def as_the_page(text: str) -> dict[str, Any]:
    """Read a file, and ask for one row after another with the links of its cells. Return the last answer."""
    answer = finish(answers.read(text.encode()))
    while answer["headline"] is None:
        answer = finish(answers.row(*progress(answer)))
    return answer


def only_the_tries(text: str) -> int:
    """Play the same tries, and return their number."""
    setup = finish(read_setup(text.encode()))
    system = setup.format.system
    settings = system.configure(setup.settings)
    return sum(len(finish(verdict.play_row(each, system, settings)).tries) for each in FAULTS)


def processor_seconds(action: Callable[[], object]) -> float:
    """Return the processor time that an action takes."""
    start = process_time()
    action()
    return process_time() - start


def search() -> list[Row]:
    """Measure whole tables."""
    rows = []
    for name, text in FILES.items():
        what = f"search: the table of faults for {name}, {only_the_tries(text)} tries"
        sides = (partial(processor_seconds, partial(each, text)) for each in (as_the_page, only_the_tries))
        ours, peer = take_turns(*sides, rounds=2)
        more = processor_seconds(partial(finish, answers.change(*progress(as_the_page(text)))))
        took, tries = f"{ours:.1f} s; its change {more:.1f} s more", f"{peer:.1f} s for the tries alone"
        rows.append(Row(what, took, tries, ours / peer))
    return rows
