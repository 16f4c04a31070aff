"""The requests of `/systems/configuration`. None keeps anything, so any worker can answer the next.

The page sends the file once, and gets back a link with only the settings that were used. Each answer then
names the `next` request: one for each row of the table, and one for the next change. Its query carries
that link and the rows' outcomes so far, so cancelling just means that the page stops asking.
"""

from __future__ import annotations

import re
from dataclasses import replace
from typing import Any

from server.observers.language import print_command, print_time
from server.runs.configurations import changes, verdict
from server.runs.configurations.formats import FORMATS
from server.runs.configurations.procedures import missing_procedures, procedures_for
from server.runs.configurations.procedures.procedure import Procedure, ProcedureStep, StepPlace
from server.runs.configurations.servers import patroni
from server.runs.configurations.setup import FileSetup, LineRemark, read_setup
from server.runs.explore import losses
from server.runs.explore.ordinary_faults import FAULTS, LATER_US, TRIED, Flow
from server.runs.run.branches import TimedCommand
from server.runs.run.run import Run
from server.runs.sharing import links
from server.runs.sharing.digest import digest_of
from server.simulator.cluster import Settings
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import capital, duration
from server.simulator.files.text import UnreadableFile
from server.simulator.systems import System, system_named
from server.simulator.systems.parameters import Values
from server.work import Work

LISTED_MAX = 500
"""The most ignored lines, and the most warnings, that an answer lists."""
PART_EVENTS = 10_000
"""A part of the search ends with the try that passes this many events."""
_NOT_FROM_FILE = "These settings didn't come from a configuration file. Paste yours again."
_WRAPPED = "These steps are for plain servers. An image, a chart or an operator may undo them at a restart."
_ROW = re.compile(rf"([0-{max(verdict.Kept):d}])([0-{max(Flow):d}])(?:-([0-9]{{1,3}})of([0-9]{{1,3}})-)?")
"""A row's outcome in a query: two digits, and perhaps its losses and tries, as in `-6of20-`."""
_NO_TABLE: dict[str, Any] = {
    "next": None, "faults": [], "variants": [], "no_power_verdict": "", "spellings": {}, "procedures": [],
}  # fmt: skip
_GENERAL = ("nodes", "replication-factor", "flush")
"""The general settings that a file can choose."""

Answer = Work[dict[str, Any]]


def read(content: bytes, kind: str = "") -> Answer:
    """Return what a file sets up, or a refusal with its line. `kind` is a key of `FORMATS`, or empty."""
    try:
        setup = yield from read_setup(content, kind)
    except UnreadableFile as problem:
        says = f"Line {problem.line}: {problem.reason}" if problem.line else capital(problem.reason)
        return {"ok": False, "error": {"says": says, "line": problem.line}}
    system = setup.format.system
    say = system.wording.say
    settings = system.configure(setup.settings)
    patience_us = _patience_us(system, settings)

    def shown(remarks: list[LineRemark]) -> list[dict[str, Any]]:
        return [each._replace(says=say(each.says))._asdict() for each in sorted(remarks)[:LISTED_MAX]]

    return {
        "ok": True,
        "title": setup.title,
        "system": system.name,
        "link": links.write_link(links.SharedRun(system.name, losses.SEED, setup.settings)),
        "used": [each._asdict() for each in sorted(setup.used)],
        "ignored": shown(setup.ignored),
        "ignored_count": len(setup.ignored),
        "cautions": shown(setup.cautions),
        "assumed": [say(each) for each in setup.assumed],
        "tried": [say(each.format(wait=print_time(patience_us))) for each in losses.TRIED],
        "problems": [each._asdict() for each in sorted(setup.problems)[:LISTED_MAX]],
        **(yield from _opening(setup, settings)),
    }


def _opening(setup: FileSetup, settings: Settings) -> Answer:
    """Return the headline if there's no table, or else its empty rows. Either may have a `next` request."""
    if setup.no_verdict:
        says, _, note = setup.no_verdict.partition(". ")
        return {"headline": verdict.Headline("none", says.removesuffix("."), note)._asdict(), **_NO_TABLE}
    system, say = setup.format.system, setup.format.system.wording.say
    headline = yield from verdict.headline_without_faults(system, settings)
    route = {None: "row", verdict.NEVER_OK: "change"}.get(headline)
    wait = duration(verdict.patience_us(system, settings))
    return {
        "headline": headline and _said(system, headline),
        "next": route and _request(route, system, setup.settings, bool(setup.no_power_verdict)),
        "faults": [{"title": say(each.title), "tried": say(each.tried)} for each in FAULTS],
        "variants": [say(each.format(wait=wait, later=duration(LATER_US))) for each in TRIED],
        "no_power_verdict": setup.no_power_verdict,
        "spellings": {
            edit.key: setup.spell(*edit)
            for each in procedures_for(system, setup.settings)
            for edit in each.edits
        },
        "procedures": [printed(each, setup) for each in missing_procedures(system, setup.settings)],
    }


def printed(procedure: Procedure, setup: FileSetup) -> dict[str, Any]:
    """Return a procedure as the page shows it, with this file's spelling and line numbers."""
    return {
        "name": procedure.name,
        "title": procedure.title,
        "promise": procedure.promise,
        "warning": setup.renamed(procedure.warning),
        "versions": procedure.versions,
        "check_count": len(procedure.checks),
        "steps": [_printed_step(each, setup) for each in (*procedure.checks, *procedure.steps)],
        "rehearsal": [_printed_step(each, setup) for each in procedure.rehearsal],
        "undo": [_printed_step(each, setup) for each in procedure.undo],
        "costs": [setup.renamed(each) for each in procedure.costs],
        "source": procedure.source,
        "note": _WRAPPED * setup.is_wrapped,
    }


def _printed_step(step: ProcedureStep, setup: FileSetup) -> dict[str, Any]:
    is_in_this_file = step.place is not StepPlace.FOLLOWERS  # It's the leader's file.
    names = [each.name for each in step.edits if is_in_this_file]
    names += [setup.renamed(each) for each in names]
    return {
        "place": setup.format.system.wording.say(step.place.value),
        "says": step.says,
        "code": setup.renamed(step.commands) or setup.spell_all(step.edits),
        "shows": [setup.renamed(each) for each in step.shows],
        "lacks": [setup.renamed(each) for each in step.lacks],
        "replaces": setup.lines_of(names)[:LISTED_MAX],
    }


def row(link: str, done: str = "", skips_power: bool = False) -> Answer:
    """Return the row after those in `done`, with the headline if it's the last. Raises `CommandRefused`."""
    system, values = _settings_in(link)
    table = _read_table(done)
    if len(table) == len(FAULTS):
        raise CommandRefused(_NOT_FROM_FILE)
    fault = FAULTS[len(table)]
    if skips_power and fault.name == "power":
        table[fault.name], cells = verdict.NOT_MODELLED, [verdict.Cell("none", "No verdict", "")] * 2
    else:
        played = yield from verdict.play_row(fault, system, system.configure(values))
        table[fault.name], cells = played.outcome, [played.kept_cell, played.flow_cell]
    shown = []
    for mood, says, detail, attempt, title in cells:
        run = attempt and {"title": title, **(yield from _playable(system, values, attempt, attempt.seed))}
        shown.append({"mood": mood, "says": says, "detail": system.wording.say(detail), "run": run})
    is_last = len(table) == len(FAULTS)
    headline = verdict.headline(table) if is_last else None
    route = "row" if not is_last else None if headline is verdict.UNFINISHED else "change"
    return {
        "ok": True,
        "number": len(table) - 1,
        "cells": shown,
        "headline": headline and _said(system, headline),
        "next": route and _request(route, system, values, skips_power, table),
    }


def change(link: str, done: str = "", skips_power: bool = False) -> Answer:
    """Return what the next procedure does to the table in `done`. Raises `CommandRefused`."""
    system, values = _settings_in(link)
    table, say = _read_table(done), system.wording.say
    write_us = yield from verdict.write_time_us(system, system.configure(values))
    if write_us is not None and len(table) < len(FAULTS):
        raise CommandRefused(_NOT_FROM_FILE)
    found = yield from changes.next_change(system, values, {} if write_us is None else table)
    if found is None:
        return {"ok": True, "change": None, "says": say(changes.why_none(table))}
    procedure = found.procedure
    gains, costs = changes.effects(table, found, write_us)
    return {
        "ok": True,
        "change": {
            "procedure": procedure.name,
            "edits": [
                {"key": each.key, "name": each.name, "note": procedure.warning} for each in procedure.edits
            ],
            "gains": [say(each) for each in gains],
            "costs": [say(each) for each in costs],
            "table": _request("row", system, found.values, skips_power),
        },
    }


def search(link: str, position: int = 0, events_max: int = PART_EVENTS) -> Answer:
    """Return one part of the search for the fewest faults that lose a write. Raises `CommandRefused`."""
    system, values = _settings_in(link)
    settings = system.configure(values)
    part = yield from losses.search(settings, _patience_us(system, settings), max(0, position), events_max)
    loss = part.loss and (yield from _playable(system, values, part.loss, losses.SEED))
    return {**part._asdict(), "ok": True, "loss": loss}


def _patience_us(system: System, settings: Settings) -> int:
    """Return how long the tries of `search` wait."""
    return verdict.outlasting_us(max(verdict.timers_us(system, settings)))


def _said(system: System, headline: verdict.Headline) -> dict[str, str]:
    mood, says, note = headline
    return {"mood": mood, "says": system.wording.say(says), "note": system.wording.say(note)}


# --- queries and links -----------------------------------------------------------------------------


def _request(
    route: str, system: System, values: Values, skips_power: bool, table: verdict.Table | None = None
) -> str:
    """Return the address of a later request, from the site's root."""
    query = {
        "link": links.write_link(links.SharedRun(system.name, losses.SEED, values)),
        "done": "".join(
            f"{kept:d}{flow:d}" + f"-{count}of{total}-" * bool(count)
            for kept, flow, count, total in (table or {}).values()
        ),
        "power": "skip" if skips_power else "try",
    }
    return f"configuration/{route}.json?{links.write_query(query)}"


def _read_table(done: str) -> dict[str, verdict.RowOutcome]:
    """Return the outcomes that `_request` has written."""
    if not re.fullmatch(f"(?:{_ROW.pattern}){{0,{len(FAULTS)}}}", done):
        raise CommandRefused(_NOT_FROM_FILE)
    return {
        fault.name: verdict.RowOutcome(
            verdict.Kept(int(kept)), Flow(int(flow)), int(count or 0), int(total or 0)
        )
        for fault, (kept, flow, count, total) in zip(FAULTS, _ROW.findall(done), strict=False)
    }


def _settings_in(link: str) -> tuple[System, Values]:
    """Return the preset and the first values in a link from `read`."""
    shared = links.read_link(link)
    system = system_named(shared.system)
    allowed = {*system.parameters, *_GENERAL} - {"num.partitions"}
    if all(each.system is not system for each in FORMATS.values()) or not allowed >= shared.settings.keys():
        raise CommandRefused(_NOT_FROM_FILE)
    return system, {name: value for name, value in shared.settings.items() if name != "system"}


def _playable(system: System, values: Values, attempt: losses.LossAttempt, seed: int) -> Answer:
    """Return a try's steps and its link. The link's digest comes from playing it as a page would."""
    given = tuple(TimedCommand(at_us, print_command(command)) for at_us, command in attempt.entries)
    values = {name: value for name, value in values.items() if name not in patroni.USED_TAGS}
    shared = links.SharedRun(system.name, seed, values, given, attempt.cluster.now_us + losses.REACTION_US)
    run = Run(scenario=links.scenario_of(shared, ""), operations_shown=1, is_drawn=False)
    while (next_us := run.next_at_us()) is not None and next_us <= shared.end_us:
        run.step()
        run.take_steps()
        yield
    return {
        "steps": [step._replace(says=system.wording.say(step.says))._asdict() for step in attempt.steps],
        "link": links.write_link(replace(shared, digest=digest_of(run))),
        "end_us": shared.end_us,
    }
