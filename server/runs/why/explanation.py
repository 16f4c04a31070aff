"""Answers *Why?* in at most four sentences: the commands that an outcome needs, and its mechanism."""

from __future__ import annotations

from collections.abc import Container, Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import TypedDict

from server.observers.language import parse, print_command
from server.observers.language.imperatives import in_full_words, is_one_deed
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.diagnoses import SENTENCES_MAX
from server.observers.mechanisms.waits import wait_of
from server.observers.schema.traffic import OfferState
from server.runs.playground.notices import has_write_traffic, notice
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.results import Result
from server.runs.run.branches import TimedCommand
from server.runs.run.rerun import Rerun
from server.runs.run.run import Run
from server.runs.run.trial import OverBudget
from server.runs.why import advice, outcomes
from server.runs.why.outcomes import AskedOutcome
from server.runs.why.search import EVENTS_MAX, Replays
from server.runs.why.waits import WaitBar, bars, drawn, tested_remedy
from server.simulator.cluster import commands, events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import capital, conjugated, counted, duration, sentences_of
from server.work import Work

RUN_EVENTS_MAX = EVENTS_MAX // 3
"""A proof takes at least three replays, so a longer run isn't even begun."""
COMMANDS_MAX = 500
SETTLED_US = 20_000_000
"""How far past an event the run is followed, to see what came of it."""
TAKEOVERS_TOLD = 2
"""How many takeovers an answer without proof tells."""
FOLLOWED_EVENTS_MAX = 20_000

OwnCommands = Container[tuple[int, str]] | None
"""The time and verb of each of the person's commands, or None if all are theirs."""


class MechanismFrame(TypedDict):
    """A known mechanism, as a page names it."""

    id: str
    name: str
    lesson: str
    """The path of the page that teaches it."""


class BesideCard(TypedDict):
    """The answer for a page that shows the card too, without the sentences that the card has."""

    result: int
    """The `id` of the card's result."""
    says: str


class WhyFrame(TypedDict):
    """The answer to *Why?*."""

    says: str
    causes: list[str]
    is_proven: bool
    omitted: list[int]
    """The positions of the commands that a replay without the cause leaves out; empty if none is offered."""
    from_us: int
    until_us: int
    operation: int | None
    """The read or write that the answer is about."""
    mechanism: MechanismFrame | None
    beside_card: BesideCard | None
    bars: list[WaitBar]
    """The parts of the write's wait, if it was slow."""
    remedy: OfferState | None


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
    mechanism: Mechanism | None = field(default=None, repr=False)
    """The known mechanism that `says` tells, with its `id`, its `name` and the path of its `lesson`."""
    beside_card: BesideCard | None = field(default=None, repr=False)
    bars: list[WaitBar] = field(default_factory=list, repr=False)
    remedy: OfferState | None = field(default=None, repr=False)
    groups: tuple[tuple[int, ...], ...] = field(default=(), repr=False)
    """The positions of the `causes`, in groups that are each enough."""
    needs_no_fault: bool = field(default=False, repr=False)
    """True if `says` claims that it happens without any fault."""

    def __str__(self) -> str:
        return self.says

    def frame(self, *, can_branch: bool) -> WhyFrame:
        """Return what a page shows."""
        mechanism: MechanismFrame | None = None
        if (known := self.mechanism) is not None:
            mechanism = {"id": known.id, "name": known.name, "lesson": known.lesson}
        return {
            "says": self.says, "causes": self.causes, "is_proven": self.is_proven,
            "omitted": list(self.positions) if can_branch else [], "from_us": self.from_us,
            "until_us": self.until_us, "operation": self.operation, "mechanism": mechanism,
            "beside_card": self.beside_card, "bars": self.bars, "remedy": self.remedy if can_branch else None,
        }  # fmt: skip


@dataclass(frozen=True, slots=True)
class WhyQuestion:
    """The thing to explain. With no field set, it's the summary as it is now."""

    sequence: int | None = None
    operation: int | None = None
    at_us: int | None = None
    """The moment that the person is looking at."""
    condition: str | None = None


def explain(run: Run, question: WhyQuestion, own: OwnCommands = None) -> Work[Explanation]:
    """Answer a question about a run, which may go on meanwhile. Raises `CommandRefused`."""
    question = _as_the_page_asks(run, question)
    seen_us = run.now_us if question.at_us is None else min(question.at_us, run.now_us)
    settled_us, count = _extent(run, question, seen_us)
    # The summary speaks of the present, so a run that's short enough is followed that far.
    is_followed = _is_about_summary(run, question) and run.event_count <= FOLLOWED_EVENTS_MAX
    until_us = max(seen_us, settled_us) if is_followed else settled_us
    given = [each for each in run.commands if each.at_us <= until_us]
    card = run.card.shown if isinstance(run, PlaygroundRun) else None
    if run.feed is not None:
        return _unproven(run, question, given, until_us, "Real servers can't be played again")
    if count <= RUN_EVENTS_MAX and len(given) <= COMMANDS_MAX:
        replays = Replays(run.scenario, given, max(200, len(run.state["operations"])))
        with suppress(OverBudget):
            original = yield from replays.original(until_us, run.event_count - 1)
            outcome = _outcome(original, question)
            tested_us = max([settled_us, *(each.at_us for each in given)])
            outcome = replace(outcome, until_us=min(outcome.until_us, tested_us))
            if not (yield from advice.works(replays, outcome, until_us)):
                outcome = advice.left_out(outcome)
            answer = _with_bars(
                original, outcome, (yield from _proven(replays, original, outcome, own, card))
            )
            write = original.judges.life(outcome.operation or 0)
            # A remedy is for the present, and only the playground has a button for it.
            if write and write.is_mutation and run.state.get("wait") and len(given) == len(run.commands):
                return replace(answer, remedy=(yield from tested_remedy(original, write)))
            return answer
    return _unproven(run, question, given, until_us, "This run is too long to play again without each fault")


def _as_the_page_asks(run: Run, question: WhyQuestion) -> WhyQuestion:
    """Return the question about a slow write, if the page shows that in place of the summary."""
    if question != WhyQuestion() or (summary := run.summarizer.summary) is None:
        return question
    if isinstance(run, PlaygroundRun) and run.is_drawn:
        found = run.state.get("wait")
    else:
        found = notice(outcomes.context(run), has_write_traffic(run.state))
    operation = found["operation"] if found else None
    if operation and (
        operation in summary["operations"] or not (summary["operations"] or "is_result" in summary)
    ):
        return WhyQuestion(operation=operation)
    return question


def _with_bars(run: Run, outcome: AskedOutcome, answer: Explanation) -> Explanation:
    write, context = run.judges.life(answer.operation or 0), outcomes.context(run)
    if outcome.bars:
        return replace(answer, bars=[drawn(context, each) for each in outcome.bars])
    wait = wait_of(context, write) if write and write.operation not in run.judges.lost else None
    return replace(answer, bars=bars(context, wait)) if wait else answer


def _is_about_summary(run: Run, question: WhyQuestion) -> bool:
    summary = run.summarizer.summary
    if summary is None or question.operation is not None or question.condition is not None:
        return False
    return question.sequence in (None, summary["sequence"])


def _extent(run: Run, question: WhyQuestion, seen_us: int) -> tuple[int, int]:
    """Return up to which moment a run matters to a question, and at least how many events that is."""
    sequence = question.sequence
    if question == WhyQuestion() and run.summarizer.summary is not None:
        return min(seen_us, run.summarizer.changed_us + SETTLED_US), run.summarizer.summary["sequence"]
    if sequence is not None and sequence >= run.event_count:
        raise CommandRefused(f"There is no event {sequence} yet.")
    if sequence is not None and (event := run.event(sequence)) is not None:
        return min(max(seen_us, event.at_us), event.at_us + SETTLED_US), sequence
    return seen_us, run.event_count if seen_us == run.now_us else 0


def _outcome(run: Run, question: WhyQuestion) -> AskedOutcome:
    if question.condition is not None:
        return outcomes.of_condition(run, question.condition)
    if question.operation is not None:
        if (operation := run.judges.life(question.operation)) is None:
            raise CommandRefused(f"There is no operation {question.operation} yet.")
        return outcomes.of_operation(run, operation)
    if _is_about_summary(run, question):
        return outcomes.of_news(run)
    if question.sequence is None:
        return AskedOutcome(None, lambda other: True, run.now_us, reason="Nothing has happened yet.")
    if question.sequence >= run.event_count or (event := run.event(question.sequence)) is None:
        raise OverBudget  # It's so long ago that the run no longer knows when.
    return outcomes.of_vacancy_after(run, event) or outcomes.of_event(run, event)


def _proven(
    replays: Replays, run: Rerun, outcome: AskedOutcome, own: OwnCommands, card: Result | None
) -> Work[Explanation]:
    groups, is_chance = yield from replays.causes(outcome)
    omitted = yield from _fewest(replays, outcome, groups)
    needs_no_fault = is_chance and not groups
    if outcome.diagnosis is not None or outcome.reason:
        told = outcome.told(run)
    elif omitted:
        told = yield from _parting(replays, run, outcome, omitted)
    elif not (told := _chain(run, outcome)):
        told, needs_no_fault = ["No fault was needed for that."], True
    cause = [_cause(replays, run, _worth_naming(replays, groups), own, outcome.effect)] if groups else []
    if is_chance and not groups:
        cause = ["No fault was needed: it came down to chance."]
    beside_card: BesideCard | None = None
    if card and outcome.diagnosis and (rest := outcome.told(run, card.sentences)) != told:
        beside_card = {"result": card.sequence, "says": " ".join(cause + rest)}
    return Explanation(
        says=" ".join(cause + told),
        beside_card=beside_card,
        causes=[replays.given[at].text for at in sorted({at for group in groups for at in group})],
        groups=tuple(map(tuple, groups)),
        needs_no_fault=needs_no_fault,
        positions=tuple(omitted),
        from_us=replays.given[omitted[0]].at_us if omitted else 0,
        until_us=outcome.until_us if outcome.sequence is None else max(outcome.until_us, run.now_us),
        operation=outcome.operation,
        mechanism=outcome.mechanism,
    )


def _worth_naming(replays: Replays, groups: list[list[int]]) -> list[list[int]]:
    """Return the groups of causes, smallest first.

    A split or a promotion that a later one has replaced only counts if there's no other cause."""
    for kind in (commands.Partition, commands.Promote):
        given = [at for at in range(len(replays.given)) if isinstance(replays.actions[at], kind)]
        groups = [group for group in groups if {*group}.isdisjoint(given[:-1])] or groups
    return sorted(groups, key=len)


def _cause(replays: Replays, run: Rerun, groups: list[list[int]], own: OwnCommands, effect: str) -> str:
    """Return the sentence that names the commands. Each of the groups is enough by itself."""
    deeds = list(dict.fromkeys(_deeds(replays, run, group, own) for group in groups))
    if len(deeds) == 2 and all(is_one_deed(_texts(replays, run, group)) for group in groups):
        return f"{capital(deeds[0])}, and {deeds[1]}: either alone would have {effect}."
    return f"{capital(deeds[0])}."  # Several lists of commands are too much for one sentence.


def _fewest(replays: Replays, outcome: AskedOutcome, groups: Sequence[Sequence[int]]) -> Work[list[int]]:
    """Return the causes to leave out: a single one if that's enough, and a fault rather than a setting."""
    positions = sorted({at for group in groups for at in group})
    if len(groups) == 1 and len(positions) > 1:
        with suppress(OverBudget):
            for at in sorted(positions, key=lambda at: isinstance(replays.actions[at], commands.SetSetting)):
                if not (yield from replays.happens(outcome, {at})):
                    return [at]
    return positions


def _deeds(replays: Replays, run: Rerun, group: Sequence[int], own: OwnCommands) -> str:
    """Return `you killed A`, or `the script cut A off, and you killed A`."""

    def doer(at: int) -> str:
        command = replays.given[at]
        return "you" if own is None or (command.at_us, command.text.split()[0]) in own else "the script"

    return ", and ".join(
        f"{who} {in_full_words(_texts(replays, run, positions), run.scenario.system, is_past=True)}"
        for who, positions in groupby(group, doer)
    )


def _texts(replays: Replays, run: Rerun, positions: Iterable[int]) -> list[str]:
    return [with_names(run, replays.sequences[at], replays.given[at].text) for at in positions]


def with_names(run: Rerun, sequence: int, text: str) -> str:
    """Return `kill A` for `kill leader`: the leader may be another node by now."""
    action = parse(text, run.system)
    effects = (each for each in run.simulation.trace[sequence:] if each.cause == sequence)
    if isinstance(action, commands.Partition) and action.groups == (("leader",),):
        splits = (each.groups[0] for each in effects if isinstance(each, events.NetworkPartitioned))
        return print_command(replace(action, groups=(next(splits, ("leader",)),)))
    if not isinstance(action, commands.Kill | commands.Pause) or not action.node.islower():
        return text
    nodes = [each.node for each in effects if isinstance(each, events.NodeKilled | events.NodePaused)]
    return print_command(replace(action, node=",".join(nodes))) if nodes else text


# --- if no mechanism fits ---


def _parting(replays: Replays, run: Rerun, outcome: AskedOutcome, omitted: Sequence[int]) -> Work[list[str]]:
    """Tell the first and last event that the run without the causes lacks, and one that only it has."""
    from_us = replays.given[omitted[0]].at_us
    other = yield from replays.played_without(omitted, run.now_us)
    here, there = run.narration(from_us, run.now_us), other.narration(from_us, run.now_us)
    asked = {run.caption_of(outcome.sequence or -1), _summary(run)}
    only_here = [_first_sentence(each) for each in dict.fromkeys(here) if each not in {*there, *asked}]
    only_there = [_first_sentence(each) for each in there if each not in here]
    told = list(dict.fromkeys([*only_here[:1], *only_here[-1:]]))
    if only_there:
        told.append(f"Without that, the first difference is this: {only_there[0]}")
    return told or ["Apart from that, nothing has gone differently so far."]


def _chain(run: Run, outcome: AskedOutcome) -> list[str]:
    """Tell the last events that led to an outcome which needs no command."""
    if outcome.sequence is None and outcome.operation is None:
        return []
    links = run.why(outcome.sequence, outcome.operation)
    told = (link["plain"] for link in links if run.caption_of(link["sequence"]))
    return [_first_sentence(each) for each in told if each not in _summary(run)][-SENTENCES_MAX:]


def _first_sentence(text: str) -> str:
    return sentences_of(text)[0]


def _summary(run: Run) -> str:
    return str((run.summarizer.summary or {}).get("text", ""))


# --- without a proof ---


def _unproven(
    run: Run, question: WhyQuestion, given: Sequence[TimedCommand], until_us: int, because: str
) -> Explanation:
    """Tell the mechanism if the question is about the present, or else the history since the last fault."""
    unproven = f"{because}, so no cause is proven."
    # A busy run has moved on by the time that the question arrives, but its summary may be the same.
    summary = run.summarizer.summary
    is_current = question.at_us in (None, run.now_us) or (
        summary and question.sequence == summary["sequence"]
    )
    if run.feed is None and is_current:
        with suppress(OverBudget):
            if (outcome := advice.left_out(_outcome(run, question))).diagnosis is not None:
                says, mechanism = " ".join([unproven, *outcome.told(run)]), outcome.mechanism
                answer = Explanation(says, is_proven=False, operation=outcome.operation, mechanism=mechanism)
                return _with_bars(run, outcome, answer)
    event = None if question.sequence is None else run.event(question.sequence)
    operation = question.operation or (None if event is None else outcomes.operation_in(run, event))
    says = run.system.wording.say(" ".join([*_history(run, given, until_us), unproven]))
    return Explanation(says, is_proven=False, operation=operation)


def _history(run: Run, given: Sequence[TimedCommand], until_us: int) -> list[str]:
    """Tell what was lost up to a moment, then the last fault, and who took over after it."""
    told = []
    if lost := run.lost_count_at(until_us):
        told.append(f"{counted(lost, 'write')} got an OK, and {conjugated(lost, 'were')} lost.")
    changes = (
        each
        for each in reversed(given[-COMMANDS_MAX:])
        if not isinstance(parse(each.text, run.system), commands.OPERATIONS)
    )
    if (last := next(changes, None)) is None:
        return told
    told.append(f"The last change was “{last.text}”.")
    starts = (each for each in run.account.timeline.all(events.LeaderStarted) if each.how != "initial")
    for started in [each for each in starts if last.at_us <= each.at_us <= until_us][-TAKEOVERS_TOLD:]:
        where = f" shard {started.shard}" if run.account.cluster.shard_count > 1 else ""
        told.append(f"{started.node} took over{where} {duration(started.at_us - last.at_us)} later.")
    return told
