"""Answers *Why?* in at most three sentences: the cause, the rule and the result."""

from __future__ import annotations

from collections.abc import Container, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import TypedDict

from server.cluster import commands, events
from server.cluster.commands import CommandRefused
from server.cluster.phrases import capital
from server.cluster.settings import SETTINGS
from server.language import parse, print_command, print_value
from server.narration.words import listed
from server.playground.imperatives import in_full_words
from server.playground.promises import TITLES, candidates
from server.run.branches import TimedCommand
from server.run.rerun import Rerun
from server.run.run import Run
from server.run.scenario import Scenario
from server.systems import system_of
from server.why import outcomes
from server.why.outcomes import AskedOutcome
from server.why.search import EVENTS_MAX, OverBudget, Replays
from server.work import Work

RUN_EVENTS_MAX = EVENTS_MAX // 3
"""A proof takes at least three replays, so a longer run isn't even begun."""
COMMANDS_MAX = 500
SETTLED_US = 20_000_000
"""How far past an event the run is followed, to see what came of it."""
TOLD_MAX = 4
"""How many events an answer without proof tells."""
SETTING_EVENTS = 20_000
"""Other settings are tried for about this many events."""


class WhyFrame(TypedDict):
    """The answer to *Why?*."""

    says: str
    causes: list[str]
    is_proven: bool
    omitted: list[int]
    """The positions of the commands that *Without that* leaves out; empty if the room can't play that run."""
    from_us: int
    until_us: int
    operation: int | None
    """The read or write that the answer is about."""


@dataclass(frozen=True, slots=True)
class Explanation:
    """The reason for something that happened in a run."""

    says: str
    causes: list[str] = field(default_factory=list)
    """The commands without which it doesn't happen."""
    is_proven: bool = True
    """False if the run couldn't be played again, so that `says` only tells what happened."""
    positions: tuple[int, ...] = field(default=(), repr=False)
    from_us: int = field(default=0, repr=False)
    until_us: int = field(default=0, repr=False)
    operation: int | None = field(default=None, repr=False)

    def __str__(self) -> str:
        return self.says

    def frame(self, *, can_branch: bool) -> WhyFrame:
        """Return what a page shows."""
        return {
            "says": self.says, "causes": self.causes, "is_proven": self.is_proven,
            "omitted": list(self.positions) if can_branch else [], "from_us": self.from_us,
            "until_us": self.until_us, "operation": self.operation,
        }  # fmt: skip


@dataclass(frozen=True, slots=True)
class WhyQuestion:
    """The thing to explain. With no field set, it's the summary as it is now."""

    sequence: int | None = None
    operation: int | None = None
    at_us: int | None = None
    """The moment that the person is looking at."""
    condition: str | None = None


def explain(
    run: Run, question: WhyQuestion, own: Container[tuple[int, str]] | None = None
) -> Work[Explanation]:
    """Answer a question about a run, which may go on meanwhile. Raises `CommandRefused`.

    `own` has the time and verb of each of the person's commands, unless all are theirs. A run respells
    the rest of a line."""
    until_us, count = _extent(run, question)
    given = [each for each in run.commands if each.at_us <= until_us]
    if run.feed is not None:
        return _unproven(run, question, given, until_us, "Real servers can't be played again")
    if count <= RUN_EVENTS_MAX and len(given) <= COMMANDS_MAX:
        replays = Replays(run.scenario, given, max(200, len(run.state["operations"])))
        with suppress(OverBudget):
            original = yield from replays.original(until_us, run.event_count - 1)
            return (yield from _proven(replays, original, _outcome(original, question), own))
    return _unproven(run, question, given, until_us, "This run is too long to play again without each fault")


def _extent(run: Run, question: WhyQuestion) -> tuple[int, int]:
    """Return up to which moment a run matters to a question, and at least how many events that is."""
    until_us = run.now_us if question.at_us is None else min(question.at_us, run.now_us)
    sequence = question.sequence
    if question == WhyQuestion() and run.summarizer.summary is not None:
        return min(until_us, run.summarizer.changed_us + SETTLED_US), run.summarizer.summary["sequence"]
    if sequence is not None and sequence >= run.event_count:
        raise CommandRefused(f"There is no event {sequence} yet.")
    if sequence is not None and (event := run.event(sequence)) is not None:
        return min(max(until_us, event.at_us), event.at_us + SETTLED_US), sequence
    return until_us, run.event_count if until_us == run.now_us else 0


def _outcome(run: Rerun, question: WhyQuestion) -> AskedOutcome:
    if question.condition is not None:
        return outcomes.of_condition(run, question.condition)
    if question.operation is not None:
        if (operation := run.judges.life(question.operation)) is None:
            raise CommandRefused(f"There is no operation {question.operation} yet.")
        return outcomes.of_operation(run, operation)
    summary = run.summarizer.summary
    if question.sequence is not None and question.sequence != (summary and summary["sequence"]):
        if question.sequence >= run.event_count or (event := run.event(question.sequence)) is None:
            raise OverBudget  # It's so long ago that the run no longer knows when.
        return outcomes.of_event(run, event)
    if summary is None:
        return AskedOutcome(
            "", "Nothing has happened yet.", lambda other: True, run.now_us, is_unremarkable=True
        )
    return outcomes.of_news(run)


def _proven(
    replays: Replays, run: Rerun, outcome: AskedOutcome, own: Container[tuple[int, str]] | None
) -> Work[Explanation]:
    groups, is_chance = yield from replays.causes(outcome)
    positions = sorted({at for group in groups for at in group})
    deeds = [_deeds(replays, run, group, own) for group in groups]
    if len(deeds) > 1:
        which = "either" if len(deeds) == 2 else "each"
        joint = "; " if deeds[2:] or any(" and " in each for each in deeds) else ", and "
        cause = f"{capital(joint.join(deeds))}: {which} would have been enough."
    elif deeds:
        cause = f"{capital(deeds[0])}."
    elif is_chance:
        cause = "No fault was needed: it came down to chance."
    else:
        setting = "" if outcome.is_unremarkable else (yield from _setting(replays, outcome))
        cause = f"No fault was needed{setting and f': {setting}'}."
    say = run.system.wording.say
    result = outcome.result if outcome.result.startswith("So “") else say(outcome.result)
    given = [replays.given[at] for at in positions]
    omitted = yield from _fewest(replays, outcome, groups)
    return Explanation(
        " ".join(filter(None, (cause, say(outcome.rule), result))), [each.text for each in given], True,
        tuple(omitted), replays.given[omitted[0]].at_us if omitted else 0,
        max(outcome.until_us, run.now_us), outcome.operation,
    )  # fmt: skip


def _fewest(replays: Replays, outcome: AskedOutcome, groups: Sequence[Sequence[int]]) -> Work[list[int]]:
    """Return the causes to leave out: a single one if that's enough, and a fault rather than a setting."""
    positions = sorted({at for group in groups for at in group})
    if len(groups) == 1 and len(positions) > 1:
        with suppress(OverBudget):
            for at in sorted(positions, key=lambda at: isinstance(replays.actions[at], commands.SetSetting)):
                if not (yield from replays.happens(outcome, {at})):
                    return [at]
    return positions


def _deeds(replays: Replays, run: Rerun, group: Sequence[int], own: Container[tuple[int, str]] | None) -> str:
    """Return `you killed A`, or `the script cut A off, and you killed A`."""
    clauses = []
    for is_own, positions in groupby(
        group, lambda at: own is None or (replays.given[at].at_us, replays.given[at].text.split()[0]) in own
    ):
        texts = [with_names(run, replays.sequences[at], replays.given[at].text) for at in positions]
        clauses.append(
            f"{'you' if is_own else 'the script'} {in_full_words(texts, run.scenario.system, is_past=True)}"
        )
    return ", and ".join(clauses)


def with_names(run: Rerun, sequence: int, text: str) -> str:
    """Return `kill A` for `kill leader`: the leader may be another node by now."""
    action = parse(text, run.system)
    if not isinstance(action, commands.Kill | commands.Pause) or not action.node.islower():
        return text
    effects = (each for each in run.simulation.trace[sequence:] if each.cause == sequence)
    nodes = [each.node for each in effects if isinstance(each, events.NodeKilled | events.NodePaused)]
    return print_command(replace(action, node=",".join(nodes))) if nodes else text


# --- if no command is needed ---


def _setting(replays: Replays, outcome: AskedOutcome) -> Work[str]:
    """Name a setting under whose other value the outcome doesn't happen, if there's one."""
    scenario, spent = replays.scenario, replays.spent
    before = _values(scenario)
    changes = [at for at, each in enumerate(replays.actions) if not isinstance(each, commands.OPERATIONS)]
    with suppress(OverBudget):
        for settings in _other_settings(scenario):
            with suppress(CommandRefused):  # The system can't be set up that way.
                other = replace(scenario, settings=settings)
                after, is_same_family = (
                    _values(other),
                    other.first_settings.family is scenario.first_settings.family,
                )
                names = [
                    name for name in {**scenario.settings, **settings} if before.get(name) != after.get(name)
                ]
                if (
                    names
                    and is_same_family
                    and not (yield from replays.happens(outcome, changes, None, other))
                ):
                    is_changed = any(getattr(each, "setting", "") in names for each in replays.actions)
                    values = [
                        name + ("" if is_changed else f" ({before[name] or 'empty'})") for name in names
                    ]
                    return f"the deciding {'settings are' if names[1:] else 'setting is'} {listed(values)}"
            if replays.spent - spent > SETTING_EVENTS:
                break
    return ""


def _values(scenario: Scenario) -> dict[str, str | None]:
    settings = scenario.first_settings
    general = {name: print_value(name, settings.value(name)) for name in SETTINGS}
    return general | system_of(scenario.settings).values(settings)


def _other_settings(scenario: Scenario) -> Iterator[dict[str, str | int | bool]]:
    """Yield the scenario's settings without each of its own, and then with each that the card may advise."""
    own = scenario.settings
    premises = ("system", "nodes", "clients", "logs", "terms", "elections")
    for name in (each for each in own if each not in premises):
        yield {other: value for other, value in own.items() if other != name}
    advised = {each.label: each for kind in TITLES for each in candidates(scenario.system, kind)}
    for candidate in (each for each in advised.values() if each.fits(scenario)):
        yield {**own, **candidate.settings}


# --- without a proof ---


def _unproven(
    run: Run, question: WhyQuestion, given: Sequence[TimedCommand], until_us: int, because: str
) -> Explanation:
    """Tell the events since the last fault or change."""
    changes = (
        each
        for each in reversed(given[-COMMANDS_MAX:])
        if not isinstance(parse(each.text, run.system), commands.OPERATIONS)
    )
    last = next(changes, None)
    told = list(dict.fromkeys(run.narration(last.at_us if last else 0, until_us)))
    if len(told) > TOLD_MAX:
        told = [*told[: TOLD_MAX - 1], "…", told[-1]] if last else told[-TOLD_MAX:]
    since = f"since “{last.text}”" if last else "last"
    story = f" This is what happened {since}: {' '.join(told)}" if told else ""
    event = None if question.sequence is None else run.event(question.sequence)
    operation = question.operation or (None if event is None else outcomes.operation_in(run, event))
    return Explanation(f"{because}, so no cause is proven.{story}", is_proven=False, operation=operation)
