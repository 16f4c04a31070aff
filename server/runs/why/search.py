"""Finds the commands that an outcome needs, by playing its run again without them."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from typing import NamedTuple

from server.observers.language import Expression, parse
from server.observers.language.grammar import commands_with
from server.runs.run.branches import TimedCommand
from server.runs.run.rerun import Rerun
from server.runs.run.scenario import Scenario
from server.runs.run.trial import Budget, RunSnapshot, Trial
from server.runs.why.outcomes import AskedOutcome
from server.simulator.cluster import Simulation, commands
from server.simulator.systems import system_of
from server.work import Work

EVENTS_MAX = 200_000
"""The budget of one question: the events of all its replays together."""
COPIED_OPERATIONS_MAX = 200
"""A run with more operations takes too long to copy in one slice."""
COPY_EVENTS_MIN = 400
"""Playing fewer events again is quicker than a copy."""
SEEDS_MAX = 8
SEED_EVENTS = 15_000
"""Other seeds are tried for about this many events."""
GRACE_CHECKS = 5
"""How often a replay looks for an outcome that may come late."""

_REPAIRS = commands_with("repair")
"""Leaving one of these out would make a new fault, so they're only suspected along with their fault."""
_LASTING = commands_with("lasting")


class FoundCauses(NamedTuple):
    """The commands that an outcome needs, by their positions."""

    groups: list[list[int]]
    """Each group is enough by itself. Without all of them, the outcome doesn't happen."""
    is_chance: bool = False
    """True if there are none, but the outcome depends on random times."""


class Reseed(NamedTuple):
    """Other random times, from one command on."""

    position: int
    number: int
    """Picks the times; it's at least 1."""


def _is_suspect(action: object, outcome: AskedOutcome) -> bool:
    """Return whether a command may be a cause. If the question presumes traffic, that includes its shape."""
    is_traffic = isinstance(action, commands.StartLoad) or (
        isinstance(action, commands.SetSetting) and action.setting in ("keys", "key-order", "arrivals")
    )
    if is_traffic:
        return not outcome.presumes_traffic
    return not isinstance(action, (*commands.OPERATIONS, *_REPAIRS))


class _SummarizedRerun(Rerun):
    keeps_summary = True


class Replays:
    """Plays one run's commands again and again. Replays that begin alike share copies of that part."""

    def __init__(self, scenario: Scenario, given: Sequence[TimedCommand], operations_shown: int) -> None:
        self.scenario, self.given = scenario, list(given)
        self.actions = [parse(each.text, system_of(scenario.settings)) for each in given]
        self.budget = Budget(EVENTS_MAX, counts_commands=False)
        self.sequences: list[int] = []
        """The event of each command in the original."""
        self._operations_shown = operations_shown
        self._healthy: list[int] = []
        """The commands that were given to a healthy cluster."""
        self._resuming: list[int] = []
        """The commands that brought a replaced leader back."""
        self._copies: dict[tuple[int, frozenset[int]], RunSnapshot[Rerun]] = {}
        """The run just before a command, by that command and the earlier ones that were left out."""
        self._known: dict[tuple[frozenset[int], int], bool] = {}
        self._refused: dict[frozenset[int], set[int]] = {}

    def original(self, until_us: int, after: int | None) -> Work[Rerun]:
        """Play the run as it was, up to a moment."""
        run, copied = _SummarizedRerun(self.scenario, self._operations_shown), 0
        trial = Trial(run, self.budget)
        for position, command in enumerate(self.given):
            yield from trial.play_to(command.at_us, command.after)
            copied = self._copy(run, position, frozenset(), copied)
            if run.account.is_healthy():
                self._healthy.append(position)
            self.sequences.append(run.event_count)
            rivals = run.account.rivals()
            yield from trial.replay(command, is_exact=True)
            if len(run.account.rivals()) > len(rivals):
                self._resuming.append(position)
        yield from trial.play_to(until_us, after)
        return run

    def _copy(self, run: Rerun, position: int, omitted: frozenset[int], copied: int) -> int:
        """Keep a copy if that's worth it, and return the number of events at the newest one."""
        is_small = run.simulation.operation_count <= COPIED_OPERATIONS_MAX
        is_suspect = not isinstance(self.actions[position], commands.OPERATIONS)
        if not (is_small and is_suspect) or run.event_count - copied < COPY_EVENTS_MIN:
            return copied
        self._copies[_key(position, omitted)] = RunSnapshot(run)
        return run.event_count

    def happens(
        self, outcome: AskedOutcome, without: Collection[int], reseed: Reseed | None = None
    ) -> Work[bool]:
        """Return whether an outcome happens without some commands."""
        key = frozenset(without), reseed.number if reseed else 0
        if key not in self._known:
            trial, condition = yield from self._replay(key[0], reseed, outcome.condition)
            yield from trial.play_to(outcome.until_us)
            run = trial.run
            self._known[key] = yield from trial.until(
                lambda: run.holds(condition) if condition else outcome.happens(run),
                within_us=outcome.until_us + outcome.grace_us - run.now_us,
                every_us=outcome.grace_us // GRACE_CHECKS,
            )
        return self._known[key]

    def played_without(self, without: Collection[int], until_us: int) -> Work[Rerun]:
        """Return the run without some commands, at a moment."""
        trial, _ = yield from self._replay(frozenset(without), None, "")
        yield from trial.play_to(until_us)
        return trial.run

    def _replay(
        self, omitted: frozenset[int], reseed: Reseed | None, watched: str
    ) -> Work[tuple[Trial[Rerun], Expression | None]]:
        """Give every command but the omitted ones. A `watched` condition needs the run from its start."""
        reseeded_at = reseed.position if reseed else len(self.given)
        first, trial = self._newest_copy(omitted, -1 if watched else reseeded_at)
        run = trial.run
        condition = run.condition(watched) if watched else None
        copied, refused = run.event_count, set()
        for position in range(first, len(self.given)):
            command = self.given[position]
            is_exact = position <= min((*omitted, reseeded_at))  # Until then, events keep their numbers.
            yield from trial.play_to(command.at_us, command.after if is_exact else None)
            if not watched and position <= reseeded_at:
                copied = self._copy(run, position, omitted, copied)
            if reseed and position == reseeded_at and isinstance(run.simulation, Simulation):
                run.simulation.reseed(self.scenario.seed + reseed.number)
            if position not in omitted and not (yield from trial.replay(command, is_exact=is_exact)):
                refused.add(position)
        self._refused.setdefault(omitted, refused)
        return trial, condition

    def _newest_copy(self, omitted: frozenset[int], position_max: int) -> tuple[int, Trial[Rerun]]:
        """Return the position of the next command, and a trial that goes on from there."""
        for position in range(min(position_max, len(self.given) - 1), -1, -1):
            if (copy := self._copies.get(_key(position, omitted))) is not None:
                return position, copy.trial(self.budget)
        return 0, Trial(Rerun(self.scenario, self._operations_shown), self.budget)

    # --- the search ---

    def causes(self, outcome: AskedOutcome) -> Work[FoundCauses]:
        """Return the causes of an outcome of the original run. Raises `OverBudget`."""
        if outcome.sequence is not None:
            del self.given[sum(each <= outcome.sequence for each in self.sequences) :]
        actions = dict(enumerate(self.actions[: len(self.given)]))
        if outcome.sequence in self.sequences:
            return FoundCauses([[len(self.given) - 1]])  # It's the command itself.
        suspects = [at for at, each in actions.items() if _is_suspect(each, outcome)]
        for pool in (self._recent(outcome, suspects), suspects):
            if pool and not (yield from self.happens(outcome, pool)):
                return (yield from self._causes_among(outcome, pool))
        return FoundCauses([])

    def _recent(self, outcome: AskedOutcome, suspects: list[int]) -> list[int]:
        """Return the commands since the cluster was last healthy, and earlier changes that last."""
        healthy = (at for at in self._healthy if at < len(self.given))
        calm = max((at for at in healthy if self.given[at].at_us <= outcome.began_us), default=0)
        if outcome.began_us:
            suspects = [at for at in suspects if at >= calm or isinstance(self.actions[at], _LASTING)]
        return [at for at in suspects if self.given[at].at_us >= outcome.fixed_us]

    def _causes_among(self, outcome: AskedOutcome, pool: list[int]) -> Work[FoundCauses]:
        groups: list[list[int]] = []
        named: list[int] = []
        while not named or (yield from self.happens(outcome, named)):
            # Without a promotion or a repair, the fault before it may have that outcome for another reason.
            faults = [at for at in named if not isinstance(self.actions[at], (commands.Promote, *_REPAIRS))]
            if len(groups) == 1 and faults and not (yield from self.happens(outcome, faults)):
                return FoundCauses([faults])
            kept = yield from self._minimal(outcome, pool, [at for at in pool if at not in named])
            if not (group := (yield from self._beyond_chance(outcome, pool, kept))):
                break
            groups.append(sorted(group + (yield from self._needed_repairs(outcome, pool, kept))))
            named += groups[-1]
        groups = yield from self._enough_alone(outcome, groups)
        return FoundCauses(sorted(groups), is_chance=not groups)

    def _enough_alone(self, outcome: AskedOutcome, groups: list[list[int]]) -> Work[list[list[int]]]:
        """Drop the groups that are only enough once an innocent command is left out too.

        A dead broker would slow a write down without `set acks 1`, but in this run it didn't."""
        kept = list(groups)
        for group in groups:
            others = {at for each in kept for at in each} - {*group}
            if others and not (yield from self.happens(outcome, others)):
                kept.remove(group)
        return kept

    def _minimal(self, outcome: AskedOutcome, pool: list[int], kept: list[int]) -> Work[list[int]]:
        """Leave out halves, then quarters and so on, for as long as the outcome still happens.

        The latest go first, so that a kill stays rather than the wipe of the node that it killed."""
        size = len(kept)
        while size > 1:
            size = (min(size, len(kept)) + 1) // 2
            for chunk in [kept[at : at + size] for at in reversed(range(0, len(kept), size))]:
                fewer = [each for each in kept if each not in chunk]
                if (yield from self.happens(outcome, {*pool} - {*fewer})):
                    kept = fewer
        return kept

    def _beyond_chance(self, outcome: AskedOutcome, pool: list[int], kept: list[int]) -> Work[list[int]]:
        """Drop the commands that only moved a random time, as replays with other random times show."""
        if len(kept) == 1 and not isinstance(self.actions[kept[0]], _LASTING):
            return kept  # Without it, the cluster is healthy.
        others, spent, results = {*pool} - {*kept}, self.budget.spent_events, list[bool]()
        while kept and len(results) < SEEDS_MAX and self.budget.spent_events - spent < SEED_EVENTS:
            results.append((yield from self.happens(outcome, others, Reseed(kept[0], len(results) + 1))))
        needed = list(kept)
        for suspect in kept:
            # Commands that make the outcome certain are its cause, unless it's just as certain without one.
            is_certain, without = all(results), {*pool, suspect} - ({*needed} - {suspect})
            for number in range(1, len(results) + 1):
                found = yield from self.happens(outcome, without, Reseed(kept[0], number))
                if found != is_certain:
                    break
            if found:
                needed.remove(suspect)
        return needed

    def _needed_repairs(self, outcome: AskedOutcome, pool: list[int], kept: list[int]) -> Work[list[int]]:
        """Return the repairs that the outcome needs too, such as the restart of an old leader."""
        others, needed = frozenset(pool) - {*kept}, []
        for at in range(kept[0], len(self.given)):
            if not isinstance(self.actions[at], _REPAIRS):
                continue
            if at in self._resuming:
                without = {at}
            elif at in self._refused.get(others, ()):
                continue  # It only repairs a fault that's left out.
            else:
                without = {*others, at}
            if not (yield from self.happens(outcome, without)):
                needed.append(at)
        return needed


def _key(position: int, omitted: frozenset[int]) -> tuple[int, frozenset[int]]:
    return position, frozenset(each for each in omitted if each < position)
