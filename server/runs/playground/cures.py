"""Finds the setting that prevents a result, by replaying the run's commands under each candidate.

A candidate counts if its replay keeps the promise, and can still take a new write. For an outage, one more
node is a candidate too. One that gives up a promise is tried last, and is never the main button. If a waiting
write gets its OK anyway, a candidate has to halve that wait, and give nothing up."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import NotRequired, TypedDict

from server.observers.guarantees import Finding, Life
from server.observers.language import parse, print_command
from server.observers.language.imperatives import in_full_words
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.upstreams import old_upstream
from server.observers.narration import reasons
from server.observers.narration.words import listed, opening
from server.observers.schema.traffic import OfferState
from server.observers.view.document import Patch
from server.runs.playground import sentences
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.promises import OUTAGES, CandidateCure, candidates
from server.runs.playground.results import LOSSES, Result, Results
from server.runs.run.branches import TimedCommand
from server.runs.run.rerun import Rerun, as_start
from server.runs.run.retiming import Retiming
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import LINES_MAX
from server.runs.run.start import Start
from server.runs.run.trial import Budget, OverBudget, Trial
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused, Kill, SetSetting, Write
from server.simulator.cluster.phrases import counted
from server.simulator.cluster.settings import SAFETY_SWITCHES
from server.work import Work

EVENTS_MAX = 20_000
"""The most events that may come before a result: they're replayed for each candidate."""
EVENTS_AFTER_MAX = 10_000
"""The most events that a replay goes on for after it."""
SETTLED_US = 60_000_000
"""How long a replay goes on after the result, so that a setting which only delays it doesn't count."""
HEALTHY_US = 10_000_000
"""How long a write to a healthy cluster may take."""
PAUSE_US = 1_000_000
"""The time between the end of the replay and the new write."""
NEW_KEY = "new"
ADDED_LINES_MAX = 12
"""A replay adds a wait, a check, and a line for each follower that it points at the leader."""
TOO_LONG = "This run is too long to replay under other settings. Start over to try one."
NAME_STANDBYS = "On real servers, list your standbys by name: * matches backup tools too."


class CureFrame(TypedDict):
    """The outcome of replaying a result under other settings."""

    label: str | None
    """The setting that prevents it, or `None` if none was found."""
    says: str
    is_trade_off: NotRequired[bool]
    """True if that setting gives up a promise, so it mustn't be the main button."""
    repair: NotRequired[OfferState]
    """For an outage that goes on: the commands that end it."""


@dataclass(frozen=True, slots=True)
class Cure:
    """The outcome of the search, and the run that shows it, if a setting helped."""

    says: str
    label: str | None = None
    start: Start | None = None
    is_hopeless: bool = False
    """True if it says that no setting prevents the result."""
    is_trade_off: bool = False
    """True if its setting gives up a promise, and it says so."""
    recovery_us: int | None = None
    """If it says that the write gets its OK anyway: how long after its call."""

    def frame(self, repair: OfferState | None = None) -> CureFrame:
        """Return what a page shows. Beside a repair, that no setting helps isn't worth saying."""
        frame: CureFrame = {"label": self.label, "says": "" if repair and self.is_hopeless else self.says}
        if repair is not None:
            frame["repair"] = repair
            frame["says"] = " ".join(filter(None, (repair.get("note"), frame["says"])))
        if self.is_trade_off:
            frame["is_trade_off"] = True
        return frame


def find_result(run: object, sequence: int) -> tuple[PlaygroundRun, Result]:
    """Return a run with one of its broken promises. Raises `CommandRefused` if it has no such result."""
    result = run.card.kept.get(sequence) if isinstance(run, PlaygroundRun) else None
    if not isinstance(run, PlaygroundRun) or result is None or not result.is_broken:
        raise CommandRefused("That result is no longer part of this run, so it can't be replayed.")
    return run, result


def find_cure(run: PlaygroundRun, result: Result) -> Work[Cure]:
    """Replay a run's commands under each candidate, pausing regularly."""
    commands = list(run.commands)
    if run.feed is not None:
        return Cure("This is a recording of real servers, so it can't be replayed under other settings.")
    if result.sequence > EVENTS_MAX or len(commands) >= LINES_MAX - ADDED_LINES_MAX:
        return Cure(TOO_LONG)
    recovery = (yield from _recovery(run, result, commands)) if result.kind == "waiting" else None
    blocking = ""
    for candidate in _candidates(run, result, commands):
        if recovery is not None and candidate.gives_up:
            continue
        with suppress(CommandRefused):  # The system can't be set up that way.
            if not (yield from _takes_writes(run, candidate)):
                continue
            replay = _CureRerun(run, result, candidate, commands)
            if not (yield from replay.play()):
                return recovery or Cure(TOO_LONG)
            if not replay.is_cured() or (recovery is not None and not replay.beats(recovery)):
                continue
            if replay.takes_writes() or candidate.settings.keys() <= {*SAFETY_SWITCHES}:
                return replay.cure(recovery)
            blocking = blocking or replay.price()
    return recovery or _without_cure(run, result, blocking)


def _without_cure(run: PlaygroundRun, result: Result, blocking: str) -> Cure:
    """Return what to say if no candidate helps. `blocking` tells of one that would stop the cluster."""
    if result.kind == "no_leader":
        return Cure("")  # The card offers its repair.
    if result.repair:
        repair = in_full_words(result.repair, run.scenario.system)
        return Cure(f"That isn't lag. It takes a repair: {repair}.")
    if blocking:
        return Cure(blocking)
    return Cure("We found no setting that prevents this.", is_hopeless=True)


def _recovery(run: PlaygroundRun, result: Result, commands: list[TimedCommand]) -> Work[Cure | None]:
    """Return when a waiting write gets its OK if nothing is changed, or None if it doesn't get one soon."""
    control = Rerun(run.scenario)
    yield from Trial(control).replay_all(commands)
    if (write := control.judges.life(result.operations[-1].operation)) is None:
        return None
    trial = Trial(control, Budget(EVENTS_AFTER_MAX, is_soft=True))
    within_us = max(0, result.at_us - control.now_us) + SETTLED_US
    with suppress(OverBudget):
        yield from trial.until(lambda: write.outcome != "pending", within_us, PAUSE_US)
    if write.outcome != "ok" or write.returned_us is None:
        return None
    says = sentences.recovery(control.account, write)
    return Cure(run.system.wording.say(says), recovery_us=write.returned_us - write.called_us)


def _candidates(run: PlaygroundRun, result: Result, commands: list[TimedCommand]) -> Iterator[CandidateCure]:
    """Yield the candidates that would change something, the most fitting first."""
    first, changes = run.scenario.first_settings, [parse(each.text, run.system) for each in commands]
    changed = {each.setting for each in changes if isinstance(each, SetSetting)}
    # A setting that let any node lead would lose data, so only one more node can cure a missing leader.
    ranked = [] if result.kind == "no_leader" else _settings_to_try(run, result, changed)
    if result.kind in (*OUTAGES, "no_leader") and first.nodes == len(run.state["nodes"]):
        label = run.system.wording.say(counted(first.nodes + 1, "node"))
        ranked.append(CandidateCure(label, {"nodes": first.nodes + 1}))
    seen = [(first, set[str]())]  # Two candidates can come to the same replay.
    for candidate in sorted(ranked, key=lambda each: bool(each.gives_up)):
        with suppress(CommandRefused):
            replay = _under(run.scenario, candidate).first_settings, changed & candidate.settings.keys()
            if replay not in seen:
                seen.append(replay)
                yield candidate


def _settings_to_try(run: PlaygroundRun, result: Result, changed: set[str]) -> list[CandidateCure]:
    """Return the safety switches that were off, then the mechanism's own settings, then the others."""
    first = run.scenario.first_settings
    off = [name for name in SAFETY_SWITCHES if name in changed or not first.value(name)]
    switches = [CandidateCure(f"{listed(off)} on", dict.fromkeys(off, True))] if off else []
    is_disk_full = not {"keep-log", "slot-limit"}.isdisjoint(result.cured_by)
    kind = "stopped_follower" if result.repair else "full_disk" if is_disk_full else result.kind
    fitting = [each for each in candidates(run.scenario.system, kind) if each.fits(run.scenario)]
    fitting.sort(key=lambda each: not each.touches(run.system, result.cured_by))
    return [*switches, *(each.named_for(run.system, run.simulation.settings) for each in fitting)]


def _under(scenario: Scenario, candidate: CandidateCure) -> Scenario:
    """Return a scenario's cluster under a candidate, without its script."""
    others = {name: value for name, value in scenario.settings.items() if name not in candidate.settings}
    return replace(scenario, settings={**others, **candidate.settings}, script=())


def _takes_writes(run: PlaygroundRun, candidate: CandidateCure) -> Work[bool]:
    """Return whether a run's cluster, if it's healthy, says OK under a candidate before any timeout."""
    scenario = _under(run.scenario, candidate)
    if "nodes" not in candidate.settings:
        nodes = min(run.scenario.first_settings.nodes, len(run.state["nodes"]))
        scenario = replace(scenario, settings={**scenario.settings, "nodes": nodes})
    healthy = Trial(Rerun(scenario))
    healthy.give("write x 1")
    yield from healthy.play_to(HEALTHY_US)
    grounds = healthy.run.account.confirmations.get(1)
    return grounds is not None and grounds.reason != "timeout"


class _CureRerun(Rerun):
    """A run's commands under one candidate, and then a new write that probes the cluster they leave."""

    def __init__(
        self, run: PlaygroundRun, result: Result, candidate: CandidateCure, commands: list[TimedCommand]
    ) -> None:
        self.result, self.candidate, self.card = result, candidate, Results(self)
        self.given, self.left_out = commands, [each for each in commands if _sets(each, candidate, run)]
        self.end_us = result.at_us
        """When the replay is over."""
        self.had_leader = run.account.leader() is not None
        self.new_write: Life | None = None
        self.broken: set[str] = set()
        """The kinds of promise that have broken since the result's `from_us`."""
        super().__init__(_under(run.scenario, candidate))
        self.retiming = Retiming(run.scenario, self, min(run.event_count, EVENTS_MAX) + EVENTS_AFTER_MAX)
        self.trial = self.retiming.new_trial

    def _additions(self, event: events.Event, findings: list[Finding]) -> list[Patch]:
        if findings:
            self.broken |= {each.kind for each in self.card.breaches(event, findings)}
        return []

    def counterpart(self, operation: Life) -> Life | None:
        """Return this run's version of an operation, which may have started at another time."""
        number = self.retiming.numbers.get(operation.operation)
        return super().counterpart(operation) if number is None else self.judges.life(number)

    def _give_all(self) -> Work[None]:
        """Give the commands at the times at which they mean the same, and note when the replay ends."""
        retiming, from_us, at_us = self.retiming, self.result.from_us, self.result.at_us
        if from_us > 0:
            yield from retiming.give([each for each in self.given if each.at_us < from_us], self.left_out)
            yield from retiming.reach(from_us - 1)
            self.broken.clear()
        yield from retiming.give(
            [each for each in self.given if from_us <= each.at_us <= at_us], self.left_out
        )
        self.end_us = yield from retiming.reach(at_us)
        yield from retiming.give([each for each in self.given if each.at_us > at_us], self.left_out)

    def play(self) -> Work[bool]:
        """Play the commands and what follows. Return False if there are too many events to get that far."""
        try:
            yield from self._give_all()
            yield from self._write_again()
        except OverBudget:
            return False
        try:
            yield from self.trial.play_to(max(self.now_us, self.end_us + SETTLED_US))
        except OverBudget:
            return not self._is_pending()
        return True

    def _write_again(self) -> Work[None]:
        """Wait for a leader, point the followers at it as an operator would, and send it a new write."""
        account, shard = self.account, self._shard()
        yield from self.trial.play_to(max(self.now_us, self.end_us))
        yield from self.trial.until(
            lambda: (found := account.vacancy(shard)) is None or found.is_stuck, SETTLED_US, PAUSE_US
        )
        if (leader := account.leader(shard)) is None:
            return
        context = Context(account, self.system, self.now_us, shard)
        for node in account.running(shard):
            if (
                context.chooser == "manual"
                and node not in account.rivals(shard)
                and old_upstream(context, node, leader)
            ):
                with suppress(CommandRefused):
                    self.command(f"rejoin {node}")
        yield from self.trial.play_to(self.now_us + PAUSE_US)
        clients = (each for each in self.state["clients"] if not account.trouble(each, leader))
        target = leader if account.cluster.shard_count == 1 else None
        self.command(print_command(Write(NEW_KEY, "1", next(clients, "1"), target)))
        self.end_us = self.commands.pop().at_us  # Nobody asked for it, so the replay ends before it.
        write = self.new_write = account.operations[self.simulation.operation_count]
        yield from self.trial.until(lambda: write.outcome != "pending", SETTLED_US, PAUSE_US)

    def _shard(self) -> int:
        return self.result.operations[-1].shard if self.result.operations else 0

    def takes_writes(self) -> bool:
        """Return whether the new write got its OK. If the real run has no leader either, none can."""
        if self.new_write is None:
            return not self.had_leader
        return self.new_write.is_acknowledged

    def price(self) -> str:
        """Say that the candidate prevents the result, but stops the cluster as it is now."""
        write, vacancy = self.new_write, self.account.vacancy(self._shard())
        because = reasons.no_leader(vacancy, is_past=True) if vacancy else ""
        if write is not None:
            because = reasons.obstacle(self.account.obstacle(write), write)
        says = f"With {self.candidate.label}, this didn't happen, but a new write got no OK"
        return self.system.wording.say(f"{says}, because {because}." if because else f"{says}.")

    def _subject(self) -> Life | None:
        """Return the operation that the result happened to, if this run has it too."""
        return self.counterpart(self.result.operations[-1]) if self.result.operations else None

    def _is_pending(self) -> bool:
        subject = self._subject()
        return subject is not None and subject.outcome == "pending"

    def is_cured(self) -> bool:
        """Return whether the result didn't happen here, and no write was lost instead."""
        if self.broken & {self.result.kind, "lost", "two_leaders"}:
            return False
        if self.result.kind == "no_leader":
            return self.new_write is not None and self.new_write.is_acknowledged
        if self.result.kind not in OUTAGES:
            return True
        if (subject := self._subject()) is not None:
            return subject.is_acknowledged
        later = (each for each in self.judges.ledger.lives.values() if each.called_us >= self.result.from_us)
        return all(each.outcome in ("ok", "pending") for each in later if each.is_mutation)

    def beats(self, recovery: Cure) -> bool:
        """Return whether the write got its OK in less than half the time that it takes anyway."""
        subject = self._subject()
        if subject is None or subject.returned_us is None:
            return False
        return 2 * (subject.returned_us - subject.called_us) < (recovery.recovery_us or 0)

    def cure(self, recovery: Cure | None) -> Cure:
        """Return what happened instead, and the start of a run that shows it."""
        candidate, subject = self.candidate, self._subject()
        about = f" ({candidate.about})" if candidate.about else ""
        says = self.system.wording.say(f"With {candidate.label}{about}, {self._instead()}.{self._catch()}")
        if any("*" in str(value) for value in candidate.settings.values()):
            says += f" {NAME_STANDBYS}"
        end_us = max(self.end_us, subject.returned_us or 0) if subject else self.end_us
        start = as_start(
            self, f"Again, with {candidate.label}", says + self._moves(), end_us, [self._check()]
        )
        if recovery is not None:
            return replace(recovery, says=f"{recovery.says} {says}", label=candidate.label, start=start)
        return Cure(says, candidate.label, start, is_trade_off=bool(candidate.gives_up))

    def _instead(self) -> str:
        """Return a clause that says what happened in place of the result."""
        subject, operations = self._subject(), self.result.operations
        is_all_kept = self.result.kind in LOSSES and not self.judges.lost_count
        if self.result.kind == "no_leader":
            return "the cluster still has a leader, and takes writes"
        if subject is None or not self.result.is_plain:
            return "nothing is lost" if is_all_kept else "this doesn't happen"
        is_after_write = not subject.is_mutation and operations[0].is_mutation
        missed = self.counterpart(operations[0]) if is_after_write else None
        clause = sentences.instead(self.judges, subject, missed)
        return f"nothing is lost. {opening(clause)}" if is_all_kept else clause

    def _catch(self) -> str:
        """Return the sentence to append about the candidate's price, or that it has none for later writes."""
        subject = self._subject()
        if self.candidate.gives_up:
            return f" But then {self.candidate.gives_up}."
        if self.result.kind in (*OUTAGES, "no_leader"):
            return ""
        if self.new_write is not None and self.new_write.is_acknowledged:
            return "" if subject and subject.outcome == "ok" else " A new write would still get its OK."
        vacancy = self.account.vacancy() if self.result.kind in LOSSES and self.had_leader else None
        return f" But {reasons.no_leader(vacancy)}." if vacancy and vacancy.is_stuck else ""

    def _moves(self) -> str:
        """Return the sentence to append if the replay gives commands at other times."""
        moved = [each.text for each in self.retiming.moved if each.at_us > self.result.from_us]
        if not moved:
            return ""
        is_one_crash = len(moved) == 1 and isinstance(parse(moved[0], self.system), Kill)
        if is_one_crash and not self.retiming.has_awaited_takeover:
            return " We moved the crash, so that it still comes after the answer."
        return " We moved your later presses to fit the new timing."

    def _check(self) -> str:
        """Return the line with which the replay checks itself."""
        return f"expect lost <= {self.judges.lost_count}" if self.judges.lost_count else "expect lost == 0"


def _sets(command: TimedCommand, candidate: CandidateCure, run: PlaygroundRun) -> bool:
    """Return whether a command changes one of a candidate's settings."""
    action = parse(command.text, run.system)
    return isinstance(action, SetSetting) and action.setting in candidate.settings
