"""Part `pipeline`: the time and memory that a whole run takes, compared with the bare core.

Five nodes that each handle 150 operations a second get 400 reads and 50 writes a second. That's played as the
command `run` does, as a room does with all its patches, and with the picture but no patches. The memory is
that of the first way, if it forgets nothing.
"""

from __future__ import annotations

from functools import partial

from server.observers.language import parse
from server.runs.run.run import Run
from server.simulator.cluster import Settings, Simulation
from server.simulator.cluster.commands import Command
from server.simulator.cluster.settings import SECOND

from .measure import CLOSE_ROUNDS, megabytes_kept, seconds_of, take_turns
from .report import Row

SEED = 1
SETTINGS: dict[str, str | int | bool] = {
    "nodes": 5, "capacity": 150, "reads": "round-robin", "outstanding": 0, "flush": 0, "apply": 0,
}  # fmt: skip
LOAD = ("load writes 50/s", "load reads 400/s by 2")
RUN_US = 10 * SECOND
TICK_US = SECOND // 20
"""A whole run hands over its steps this often, as it does in a room."""


def pipeline() -> list[Row]:
    """Measure the same work with and without the picture, the judges and the narrator."""
    operations = bare().operation_count
    sides = (whole, partial(whole, is_drawn=True), fast_forwarded, bare)
    seconds, drawn_seconds, unsent_seconds, bare_seconds = take_turns(
        *(partial(seconds_of, side) for side in sides), rounds=CLOSE_ROUNDS
    )
    megabytes, bare_megabytes = megabytes_kept(whole), megabytes_kept(bare)

    def time_row(what: str, seconds: float) -> Row:
        speed, bare_speed = (f"{operations / each:,.0f} operations/s" for each in (seconds, bare_seconds))
        return Row(what, speed, f"{bare_speed}, bare core", seconds / bare_seconds)

    return [
        time_row("pipeline: state, judges and narration", seconds),
        time_row("pipeline: … drawn for a page", drawn_seconds),
        time_row("pipeline: … drawn, but with nothing to send", unsent_seconds),
        Row(
            "pipeline: memory per operation, all kept",
            f"{megabytes / operations * 1000:.1f} KB",
            f"{bare_megabytes / operations * 1000:.1f} KB, bare core",
            megabytes / bare_megabytes,
        ),
    ]


def bare() -> Simulation:
    """Play the work on the core alone."""
    simulation = Simulation(Settings().with_values(SETTINGS), SEED)
    for line in LOAD:
        command = parse(line)
        assert isinstance(command, Command)
        simulation.execute(command)
    simulation.run_until(RUN_US)
    return simulation


def whole(*, is_drawn: bool = False) -> Run:
    """Play the work as `run` does or, if it's drawn, as a room does."""
    return _played(Run(SEED, SETTINGS, is_drawn=is_drawn))


def fast_forwarded() -> Run:
    """Play the work with its picture, but without patches, as a room's replay does."""
    run = Run(SEED, SETTINGS)
    with run.fast_forward():
        return _played(run)


def _played(run: Run) -> Run:
    for line in LOAD:
        run.command(line)
    for until_us in range(TICK_US, RUN_US + 1, TICK_US):
        run.advance(until_us)
        run.take_steps()
    return run
