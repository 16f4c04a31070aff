"""Measures the first procedure that a file lacks, by playing the table with it."""

from __future__ import annotations

from collections.abc import Callable
from fractions import Fraction
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.configurations.procedures import missing_procedures
from server.runs.configurations.procedures.procedure import Edit, Procedure
from server.runs.configurations.servers.kafka import REPLICAS
from server.runs.configurations.servers.postgresql import STANDBYS, read_standbys
from server.runs.configurations.servers.redis import WAIT
from server.runs.configurations.verdict import Kept, RowOutcome, Table, play_row, write_time_us
from server.runs.explore.ordinary_faults import FAULTS, Flow
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import counted, duration
from server.simulator.cluster.settings import NODE_LETTERS
from server.simulator.systems import System
from server.simulator.systems.parameters import Value, Values
from server.work import Work


class Change(NamedTuple):
    """A procedure, and what was measured with it."""

    procedure: Procedure
    values: Values
    """The first values of a run after it."""
    table: Table
    write_us: int


def edited(system: System, values: Values, edits: tuple[Edit, ...]) -> dict[str, Value]:
    """Return a run's first values as the edited file would give them."""
    after = dict(values)
    for name, value in edits:
        if name == REPLICAS:
            after["replication-factor"] = int(value)
            if int(after.get("nodes", value)) < int(value):
                after["nodes"] = int(value)
        elif name == STANDBYS and (standbys := read_standbys(value)):
            letters = NODE_LETTERS[1 : len(standbys.names) + 1].lower()
            after[name] = f"{standbys.order} {standbys.wanted} ({', '.join(letters)})"
        elif name == WAIT:
            after["numreplicas"], after["wait-timeout"] = value.split()
        elif (
            name in system.parameters
        ):  # Any other edit makes the server behave as the simulator always does.
            after[name] = value
    if after.get("synchronous_mode") == "true":
        # Patroni then sets the list itself, so it no longer tells the size of the cluster.
        replaced = read_standbys(str(after.pop(STANDBYS, "")))
        if replaced and after.get("nodes") == len(replaced.names) + 1:
            del after["nodes"]
    return after


def next_change(system: System, values: Values, table: Table) -> Work[Change | None]:
    """Return the first missing procedure after which writes get an OK. `table` is empty if none does yet."""
    for procedure in missing_procedures(system, values):
        changed = edited(system, values, procedure.edits)
        try:
            settings = system.configure(changed)
        except CommandRefused:
            continue
        if (write_us := (yield from write_time_us(system, settings))) is None:
            continue
        after = dict(table)
        for fault in FAULTS if table else ():
            if table[fault.name].kept is not Kept.UNKNOWN:
                after[fault.name] = (yield from play_row(fault, system, settings)).outcome
        return Change(procedure, changed, after, write_us)
    return None


def effects(table: Table, change: Change, write_us: int | None) -> tuple[list[str], list[str]]:
    """Return sentences for the measured gains and costs. `write_us` is a write's time without the change."""
    took = duration(change.write_us)
    if write_us is None:
        return [f"Writes get their OK, after {took}."], []
    rows = [(each.noun, table[each.name], change.table[each.name]) for each in FAULTS]

    def when(says: str, applies: Callable[[RowOutcome, RowOutcome], bool]) -> list[str]:
        found = [noun for noun, old, new in rows if applies(old, new)]
        return [f"{says} after {listed(found, 'or')}."] if found else []

    def worsens_to(flow: Flow) -> Callable[[RowOutcome, RowOutcome], bool]:
        return lambda old, new: old.flow < new.flow is flow

    before = duration(write_us)
    time = f"still takes {took}" if took == before else f"takes {took} instead of {before}"
    costs = [f"A write {time}, on a simulated local network."]
    gains = when(
        "No try loses a write any more", lambda old, new: (old.kept, new.kept) == (Kept.LOST, Kept.NO_LOSS)
    )
    for noun, old, new in rows:
        if not (old.loss_count and old.try_count and new.loss_count):
            continue
        # A larger cluster gets more tries, so only the shares can be compared.
        old_share, new_share = (Fraction(each.loss_count, each.try_count) for each in (old, new))
        if new_share != old_share:
            (gains if new_share < old_share else costs).append(
                f"After {noun}, {new.loss_count} of {counted(new.try_count, 'try')} lost a write, instead of "
                f"{old.loss_count} of {old.try_count}."
            )
    gains += when(
        "Writes no longer stop", lambda old, new: new.flow <= Flow.NEEDED_OPERATOR < old.flow < Flow.UNKNOWN
    )
    gains = gains or ["By itself, it ends no loss in our tries."]
    gains += when("Writes can still be lost", lambda old, new: old.kept is new.kept is Kept.LOST)
    gains += when("We couldn't finish the tries", worsens_to(Flow.UNKNOWN))
    costs += when("Writes can now be lost", lambda old, new: old.kept is not new.kept is Kept.LOST)
    costs += when("Writes now stop", worsens_to(Flow.STOPPED))
    costs += when("Writes now sometimes stop", worsens_to(Flow.SOMETIMES_STOPPED))
    costs += when("Writes now need an operator", worsens_to(Flow.NEEDED_OPERATOR))
    return gains, costs


def why_none(table: Table) -> str:
    """Return the sentence for a file that gets no procedure."""
    if not table:
        return "None of the changes on our list gets a write its OK."
    if any(each.kept is Kept.LOST for each in table.values()):
        return "Our list has no further change for these settings. The losses in the table remain."
    return "No try lost a write, and our list has no further change for these settings."
