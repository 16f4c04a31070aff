"""Exports a visitor's run as a link or a file, and imports one."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from server.runs.run.comparison import AnyRun
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import read_scenario, reading_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.run.start import CALM, OWN, Start
from server.runs.sharing import exports, links
from server.runs.sharing.digest import comes_to
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.files.text import decode
from server.work import BoundedCache, Work

CALLED = "This file"
"""The name of a visitor's file in error messages."""
FILE_BYTES_MAX = 200 * 1024
"""The largest scenario file that a visitor can open."""
OWN_MAX = 32
"""Visitors' scenarios in the cache."""
_own = BoundedCache[str, Scenario](OWN_MAX)
"""A cache of visitors' scenarios by their text, least recently used first."""
LINKED = "A shared run"
DIFFERS = (
    "This run ends differently from the one that was shared. The link was edited, or the simulator has "
    "been corrected."
)


def open_link(link: str) -> tuple[Start, int | None]:
    """Return the start of a link's run, and the moment to pause at, if any. Raises `CommandRefused`."""
    shared = links.read_link(link)
    scenario = links.scenario_of(shared, LINKED)
    return Start(scenario=OWN, file=write_scenario(scenario), recipe=shared.recipe), shared.look_us


def check_link(link: str, events_max: int) -> Work[str | None]:
    """Play a link's run to its end, pausing regularly. Return a notice if it isn't the shared run."""
    shared = links.read_link(link)
    if shared.digest is None:
        return None
    is_same = yield from comes_to(links.scenario_of(shared, ""), shared.end_us, shared.digest, events_max)
    return DIFFERS if is_same is False else None


def read_upload(body: bytes) -> str:
    """Return the text of a visitor's scenario file. Raises `CommandRefused` if it's too large or no text."""
    if len(body) > FILE_BYTES_MAX:
        raise CommandRefused(
            f"This file is larger than {FILE_BYTES_MAX // 1024} KiB, the limit for a scenario."
        )
    return decode(body, CALLED)


def open_file(text: str) -> Work[Start]:
    """Return the start of a run from a visitor's file, pausing regularly while reading it.

    Raises `CommandRefused`."""
    _own.put(text, (yield from reading_scenario(text, CALLED)))
    return Start(scenario=OWN, file=text)


def own_scenario(text: str) -> Scenario:
    """Return a visitor's scenario. It's cached, because a large one takes a while to read."""
    # A stored room may hold a file that only an earlier release would accept.
    return _own.put(text, _own.get(text) or read_scenario(text, CALLED, is_saved=True))


def share(run: AnyRun, look_us: int | None = None) -> tuple[str, str]:
    """Return a link to a run, or to a moment in it, and a sentence that describes its contents.

    Raises `CommandRefused` if the run doesn't fit into a link or hasn't reached that moment."""
    shared = links.shared_run(_single(run), look_us)
    caveat = " It gives these commands to the simulator, not to real servers." if _single(run).feed else ""
    return links.write_link(shared), links.describe(shared) + caveat


def as_item(run: AnyRun, start: Start) -> dict[str, str] | None:
    """Return a run's scenario as an item of a running order, or None if it has no script to follow."""
    if not isinstance(run, Run) or start.scenario in (None, CALM) or run.script_frame is None:
        return None
    scenario = run.scenario
    # Once a link's commands have been played, the run is the visitor's own.
    first = run.script.next_line if scenario.title == LINKED else 0
    if not any(isinstance(line.action, Command) for line in scenario.script[first:]):
        return None
    if start.settings or start.seed is not None:
        return {"scenario_file": write_scenario(scenario)}
    return {"scenario_file": start.file} if start.file else {"scenario": start.scenario or ""}


def export(run: AnyRun, name: str) -> tuple[str, Iterator[str]]:
    """Return an exported file's media type and its text in pieces. Raises `CommandRefused`."""
    return exports.export(_single(run), name)


def about(any_run: AnyRun) -> dict[str, Any]:
    """Return the data that replay.html needs in addition to the run's steps."""
    run = _single(any_run)
    try:
        link = links.write_link(links.shared_run(run))
    except CommandRefused:
        link = None
    title = run.scenario.title
    broken = [name for name, verdict in run.judges.verdicts().items() if verdict.held is False]
    return {
        "title": title if title != "Untitled" else f"Run with seed {run.scenario.seed}",
        "link": link,
        "ledger": run.ledger(),
        "evidence": {name: run.evidence(name) for name in broken},
    }


def _single(run: AnyRun) -> Run:
    if not isinstance(run, Run):
        raise CommandRefused(
            "A comparison can't be shared. Open one of its runs in the playground and share that."
        )
    return run
