"""Exports a run to files for other programs: a scenario, a JSON trace, a ShiViz log and a Mermaid diagram.

Each file is produced in pieces, so that the server can do other work in between. Exporting never changes the
run.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass

from server import paths
from server.runs.run.run import Run
from server.runs.run.run_files import write_recording
from server.runs.run.scenario_writer import scenario_pieces, write_scenario
from server.runs.run.twin import Twin
from server.runs.sharing.links import scenario_of, shared_run
from server.runs.sharing.mermaid import write_mermaid
from server.runs.sharing.shiviz import write_shiviz
from server.runs.sharing.trace import write_trace
from server.simulator.cluster.commands import CommandRefused

EVENTS_MAX = 100_000
"""The longest run, in events, for exports that list every event."""


@dataclass(frozen=True, slots=True)
class FileKind:
    """One kind of exported file."""

    mimetype: str
    write: Callable[[Run], Iterator[str]]
    """Writes the file's text in pieces."""
    lists_events: bool = True


def scenario_file(run: Run) -> Iterator[str]:
    """Write a scenario file that `python -m server run` replays to the same trace."""
    shared = shared_run(run)
    title, about = run.scenario.title, run.scenario.about
    named = scenario_of(shared, title if title != "Untitled" else f"Run with seed {shared.seed}", about)
    purpose = "replay this run exactly" if run.feed is None else "give the simulator the same commands"
    command = paths.command(is_public=True)
    yield from scenario_pieces(named, f"Follow the Leader. To {purpose}:\n{command} run THIS_FILE")


def case_file(run: Run) -> Iterator[str]:
    """Write a twin's run as a case for the comparison with real servers."""
    if not isinstance(run, Twin):
        raise CommandRefused("Only the twin of a real run can be saved as a case.")
    system, command = run.scenario.system, paths.command(is_public=True)
    yield write_scenario(
        run.case(), f"Put this into lessons/systems/{system}/ and run:\n{command} fidelity {system}"
    )


KINDS: dict[str, FileKind] = {
    "scenario.yaml": FileKind("application/yaml", scenario_file, lists_events=False),
    "trace.json": FileKind("application/json", write_trace),
    "shiviz.log": FileKind("text/plain", write_shiviz),
    "sequence.mmd": FileKind("text/plain", write_mermaid),
}
"""Every kind of exported file, by its name."""
REAL_KINDS: dict[str, FileKind] = {
    "recording.jsonl": FileKind("application/jsonl", lambda run: write_recording(run.scenario)),
    "case.yaml": FileKind("application/yaml", case_file, lists_events=False),
}
"""The files that only a real run or its twin has."""


def export(run: Run, name: str) -> tuple[str, Iterator[str]]:
    """Return an exported file's media type and its text in pieces.

    Raises `CommandRefused` if there's no such export or the run is too long for it."""
    kind = (KINDS | REAL_KINDS).get(name)
    if kind is None:
        raise CommandRefused(f"There is no export called {name[:40]}. Exports: {', '.join(KINDS)}.")
    if kind.lists_events and run.event_count > EVENTS_MAX:
        raise CommandRefused(
            f"This run has {run.event_count:,} events, and {name} can hold only {EVENTS_MAX:,}. Download the "
            f"scenario file instead; you can replay it with {paths.command(is_public=True)} run FILE --json."
        )
    return kind.mimetype, kind.write(run)
