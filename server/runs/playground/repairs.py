"""Finds the way out of an outage: commands after which a write gets its OK, as a copy of the run shows."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from itertools import chain

from server.observers.guarantees import Life
from server.observers.language import print_command
from server.observers.language.imperatives import in_full_words
from server.observers.language.lines import parse_saved
from server.observers.narration.operation_words import writes_of
from server.observers.schema.traffic import OfferState
from server.runs.playground.promises import OUTAGES, candidates
from server.runs.playground.results import Result
from server.runs.run.run import Run
from server.runs.run.trial import Budget, OverBudget, RunSnapshot, Trial
from server.simulator.cluster.commands import CommandRefused, Promote, Restart, SetSetting, Write
from server.simulator.cluster.phrases import capital
from server.simulator.cluster.settings import SECOND
from server.work import Work

OPERATIONS_MAX = 200
"""A run with more takes too long to copy in one slice. Under load, the card has remedies of its own."""
EVENTS_MAX = 60_000
"""The most events that all copies together may play."""
FAILOVER_US = 60 * SECOND
ANSWER_US = 15 * SECOND
READING_US = 90 * SECOND
"""A client that waits this long leaves a person enough time to read the card."""


def find_repair(run: Run, result: Result) -> Work[OfferState | None]:
    """Return the first repair that ends a run's trouble; None if it needs or has none.

    A repair that erases an acknowledged write says so in its label. It comes last, unless it only
    restarts dead nodes."""
    if not (result.kind in (*OUTAGES, "no_leader") or result.repair):
        return None
    if result.kind == "waiting":
        found = yield from _first_that_works(run, result, _repairs(run, result), _ends_wait)
        if found is not None:
            return found
    repairs = _repairs(run, result)
    if not result.repair:
        repairs = chain(repairs, _other_settings(run, result))
    return (yield from _first_that_works(run, result, repairs, _works))


def find_rescue(run: Run, result: Result) -> Work[OfferState | None]:
    """Return the first repair that also gets a result's hanging write its OK.

    Return None if there's no hurry: the cluster recovers by itself, or the client waits for minutes."""
    return (yield from _first_that_works(run, result, _repairs(run, result), _rescues))


def _first_that_works(
    run: Run,
    result: Result,
    repairs: Iterable[list[str]],
    works: Callable[[Trial[Run], list[str], Result], Work[bool]],
) -> Work[OfferState | None]:
    """Try doing nothing and then each repair, on copies of a run. Return None if doing nothing works."""
    if run.feed is not None or run.simulation.operation_count > OPERATIONS_MAX or not run.script.is_done:
        return None
    snapshot, budget = RunSnapshot(run), Budget(EVENTS_MAX, is_soft=True)
    erasing: OfferState | None = None
    warning = ""
    for lines in [[], *repairs]:
        trial = snapshot.trial(budget)
        copy, kept = trial.run, _kept_writes(trial.run)
        with suppress(CommandRefused), copy.fast_forward():
            if (yield from works(trial, lines, result)):
                if not lines:
                    return None
                erased = [each.noun for each in kept if not copy.account.having(each)]
                label = _label(lines, erased, run.scenario.system)
                offer: OfferState = {"label": label, "commands": lines, "settings": None, "refusal": ""}
                if not erased or _only_restarts(lines):
                    return {**offer, "note": warning} if warning and not erased else offer
                erasing = erasing or offer
            elif not warning:
                warning = _promotion_warning(run, copy, lines)
        try:
            trial.check_budget()
        except OverBudget:
            break
        yield
    return erasing


def _promotion_warning(run: Run, copy: Run, lines: list[str]) -> str:
    """Say what a promotion has lost on a copy, which is why the card offers another repair."""
    promotion = parse_saved(lines[0]) if lines else None
    lost = (copy.judges.life(number) for number in copy.judges.lost if number not in run.judges.lost)
    nouns = [each.noun for each in lost if each is not None]
    if not isinstance(promotion, Promote) or not nouns:
        return ""
    return f"But promoting {promotion.node} would lose {writes_of(nouns)}, which got an OK."


def _kept_writes(run: Run) -> list[Life]:
    """Return the acknowledged writes that only a node outside the leading log still has."""
    lost = (run.judges.life(number) for number in run.judges.lost)
    return [each for each in lost if each is not None and run.account.having(each)]


def _only_restarts(lines: list[str]) -> bool:
    return all(isinstance(parse_saved(line), Restart) for line in lines)


def _label(lines: list[str], erased: list[str], system: str) -> str:
    is_promotion = isinstance(parse_saved(lines[0]), Promote)  # Its other lines go without saying.
    deeds = in_full_words(lines[:1] if is_promotion else lines, system)
    if erased and _only_restarts(lines):
        return f"{capital(deeds)}, which erases {writes_of(erased)}"
    return f"Erase {writes_of(erased)}, which got an OK, and {deeds}" if erased else capital(deeds)


def _works(trial: Trial[Run], lines: list[str], result: Result) -> Work[bool]:
    """Give some commands, and return whether the result's trouble is over and a new write gets its OK."""
    run = trial.run
    account, lost = run.account, run.judges.lost_count
    shards = range(account.cluster.shard_count)
    rivals = _rival_count(run)
    trial.give(*lines)
    if any(run.narrator.memory.loads.values()):
        trial.give("load stop")
    for _ in range(2):  # The first write may only teach its client who leads.
        yield from trial.until(lambda: not _awaits_leader(run), FAILOVER_US)
        run.execute(_new_write(run, result))
        write = account.operations[run.simulation.operation_count]
        yield from trial.until(lambda: False, ANSWER_US)
        if not write.is_acknowledged:
            continue
        if result.repair and result.operations[-1].answered_by not in account.having(write):
            return False  # The node that answered the stale read still gets nothing.
        is_led = all(map(account.leader, shards)) and _rival_count(run) <= rivals
        return is_led and run.judges.lost_count <= lost
    return False


def _ends_wait(trial: Trial[Run], lines: list[str], result: Result) -> Work[bool]:
    """Like `_works`, but the result's own write mustn't be left hanging, as it would at a frozen node."""
    write = trial.run.account.operations.get(result.operations[-1].operation)
    works = yield from _works(trial, lines, result)
    return works and (write is None or write.outcome != "pending")


def _rescues(trial: Trial[Run], lines: list[str], result: Result) -> Work[bool]:
    """Give some commands, and return whether the result's own write gets its OK, and the trouble is over.

    Without any commands, it's enough that its client doesn't give up, or that the cluster recovers."""
    run = trial.run
    write, lost = run.account.operations[result.operations[-1].operation], run.judges.lost_count
    trial.give(*lines)
    yield from trial.until(lambda: write.outcome != "pending", READING_US)
    if not lines and write.outcome in ("ok", "pending"):
        return True
    if lines and (not write.is_acknowledged or run.judges.lost_count > lost):
        return False
    return (yield from _works(trial, [], result))


def _rival_count(run: Run) -> int:
    return sum(len(run.account.rivals(shard)) for shard in range(run.account.cluster.shard_count))


def _awaits_leader(run: Run) -> bool:
    """Return whether a shard is about to get a leader by itself."""
    vacancies = map(run.account.vacancy, range(run.account.cluster.shard_count))
    return any(each is not None and not each.is_stuck for each in vacancies)


def _new_write(run: Run, result: Result) -> Write:
    """Return a write like the one that the result happened to."""
    if not result.operations:
        return Write("x", "0")
    operation = result.operations[-1]
    policy = None if run.account.family.clients_choose_policy else operation.replication
    return Write(operation.key, "0", operation.client, None, policy)


def _repairs(run: Run, result: Result) -> Iterator[list[str]]:
    """Yield what an operator would try: one repair, and then all of them."""
    account, shard = run.account, result.operations[-1].shard if result.operations else 0
    verbs = {"dead": "restart", "paused": "resume"}
    states = {node: account.state(node) for node in (*account.placed[shard], *account.actors)}
    starts = {node: f"{verbs[state]} {node}" for node, state in states.items() if state in verbs}
    undoing = ["heal", *starts.values()] if account.cuts else [*starts.values()]
    if result.repair:
        yield list(result.repair)
    yield from _new_leaders(run, shard, undoing)
    yield from ([line] for line in undoing)
    if len(undoing) > 1:
        yield undoing
    yield from _follower_repairs(run, shard, starts)


def _new_leaders(run: Run, shard: int, undoing: list[str]) -> Iterator[list[str]]:
    """Yield the promotions and elections that may give a shard a leader, the freshest node first."""
    account, running = run.account, run.account.running(shard)
    if (vacancy := account.vacancy(shard)) is None:
        return
    freshest = sorted(
        account.placed[shard], key=lambda node: account.replica(node, shard).last_id, reverse=True
    )
    where = f" for {shard}" if shard else ""
    if running and vacancy.reason in ("manual", "agents paused"):
        best, *others = (node for node in freshest if node in running)
        yield [f"promote {best}{where}", *(f"rejoin {node}" for node in others)]
        yield [f"promote {best}{where}"]
    if account.setting("elections") == "by-hand":
        for first in ([], undoing):
            yield from ([*first, f"timeout {node}{where}"] for node in freshest)


def _follower_repairs(run: Run, shard: int, starts: dict[str, str]) -> Iterator[list[str]]:
    """Yield the ways to make each follower copy the leader again, for running followers first."""
    account, running = run.account, run.account.running(shard)
    if (leader := account.leader(shard)) is None:
        return
    for node in sorted(account.placed[shard], key=lambda each: each not in running):
        if node != leader and account.rules.trouble(leader, node, shard):
            start = [starts[node]] if node in starts else []
            yield [*start, f"rejoin {node}"]
            yield [f"rewind {node}", *start]
            yield [f"rewind {node}", *start, f"rejoin {node}"]
            yield [f"rebuild {node}"]


def _other_settings(run: Run, result: Result) -> Iterator[list[str]]:
    for candidate in candidates(run.scenario.system, result.kind):
        if candidate.fits(run.scenario):
            names = (name for name in candidate.settings if name not in ("system", *candidate.needs))
            yield [print_command(SetSetting(name, candidate.settings[name])) for name in names]
