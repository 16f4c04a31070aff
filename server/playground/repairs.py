"""Finds the way out of an outage: commands after which a write gets its OK, as a copy of the run shows."""

from __future__ import annotations

import pickle
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace

from server.cluster.commands import CommandRefused, SetSetting, Write
from server.cluster.phrases import capital
from server.cluster.settings import SECOND
from server.language import print_command
from server.playground.imperatives import in_full_words
from server.playground.promises import OUTAGES, candidates
from server.playground.results import Result
from server.run.run import Run
from server.schema import OfferState
from server.work import Work

OPERATIONS_MAX = 200
"""A run with more takes too long to copy in one slice. Under load, the card has remedies of its own."""
EVENTS_MAX = 60_000
"""The most events that all copies together may play."""
FAILOVER_US = 60 * SECOND
ANSWER_US = 15 * SECOND


def find_repair(run: Run, result: Result) -> Work[OfferState | None]:
    """Return the first repair that ends a run's outage and loses nothing; None if it needs or has none."""
    if result.kind not in (*OUTAGES, "no_leader") or run.feed is not None:
        return None
    if run.simulation.operation_count > OPERATIONS_MAX or not run.script.is_done:
        return None
    write = result.operations[-1] if result.operations else None
    probe = Write(write.key, "0", write.client, None, write.replication) if write else Write("x", "0")
    frozen, spent = pickle.dumps(run, pickle.HIGHEST_PROTOCOL), 0
    for lines in [[], *_repairs(run, result)]:
        copy: Run = pickle.loads(frozen)
        before = copy.event_count
        with suppress(CommandRefused), copy.fast_forward():
            if (yield from _works(copy, lines, probe)):
                label = _label(lines, run.scenario.system)
                return {"label": label, "commands": lines, "settings": None, "refusal": ""} if lines else None
        if (spent := spent + copy.event_count - before) > EVENTS_MAX:
            break
        yield
    return None


def _label(lines: list[str], system: str) -> str:
    is_promotion = any(line.startswith("promote") for line in lines)  # Its other lines go without saying.
    return capital(in_full_words(lines[:1] if is_promotion else lines, system)) if lines else ""


def _works(run: Run, lines: list[str], probe: Write) -> Work[bool]:
    account, lost = run.account, run.judges.lost_count
    shards = range(account.cluster.shard_count)
    rivals = sum(len(account.rivals(shard)) for shard in shards)
    for line in (*lines, *["load stop"] * any(run.narrator.memory.loads.values())):
        run.command(line)
    for _ in range(2):  # The first write may only teach its client who leads.
        yield from _play(
            run,
            FAILOVER_US,
            lambda: not any((found := account.vacancy(each)) and not found.is_stuck for each in shards),
        )
        run.execute(replace(probe, replication=None) if account.family.clients_choose_policy else probe)
        write = account.operations[run.simulation.operation_count]
        yield from _play(run, ANSWER_US, lambda: False)
        if write.is_acknowledged:
            is_led = (
                all(map(account.leader, shards))
                and sum(len(account.rivals(each)) for each in shards) <= rivals
            )
            return is_led and run.judges.lost_count <= lost
    return False


def _play(run: Run, time_us: int, is_done: Callable[[], bool]) -> Work[None]:
    until_us = run.now_us + time_us
    while not is_done() and (next_us := run.next_at_us()) is not None and next_us <= until_us:
        run.stride(until_us)
        run.take_steps()
        yield


def _repairs(run: Run, result: Result) -> Iterator[list[str]]:
    """Yield what an operator would try: one repair, then all of them, and last of all another setting."""
    account, shard = run.account, result.operations[-1].shard if result.operations else 0
    leader, running = account.leader(shard), account.running(shard)
    heal = ["heal"] if account.cuts else []
    stopped = {node: account.state(node) for node in (*account.placed[shard], *account.actors)}
    verbs = {"dead": "restart", "paused": "resume"}
    starts = [f"{verbs[state]} {node}" for node, state in stopped.items() if state in verbs]
    if (
        leader is None
        and running
        and (vacancy := account.vacancy(shard))
        and vacancy.reason in ("manual", "agents paused")
    ):
        best, *others = sorted(running, key=lambda node: account.replica(node, shard).last_id, reverse=True)
        promote = f"promote {best}{f' for {shard}' if shard else ''}"
        yield from ([promote, *(f"rejoin {node}" for node in others)], [promote])
    if leader is None and account.setting("elections") == "by-hand":
        freshest = sorted(stopped, key=lambda node: account.replica(node, shard).last_id, reverse=True)
        for first in ([], heal + starts):
            yield from ([*first, f"timeout {node}{f' for {shard}' if shard else ''}"] for node in freshest)
    yield from ([line] for line in (*heal, *starts))
    if len(heal + starts) > 1:
        yield heal + starts
    for node in sorted(account.placed[shard], key=lambda each: each not in running):
        if leader not in (None, node) and account.rules.trouble(leader or "", node, shard):
            start = [line for line in starts if line.endswith(f" {node}")]
            yield from ([*start, f"rejoin {node}"], [f"rewind {node}", *start], [f"rebuild {node}"])
    for candidate in candidates(run.scenario.system, result.kind):
        if candidate.fits(run.scenario):
            changes = (
                (name, value)
                for name, value in candidate.settings.items()
                if name not in ("system", *candidate.needs)
            )
            yield [print_command(SetSetting(name, value)) for name, value in changes]
