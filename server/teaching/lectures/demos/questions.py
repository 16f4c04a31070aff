"""Finds the questions that a demo answers after one of its stops, and drops those that chance decides."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from server.observers.guarantees import Life
from server.observers.language import compile_expression, compile_match
from server.observers.narration.words import opening
from server.runs.playground.what_if import FAULTS
from server.runs.run.rerun import Rerun
from server.runs.run.run import Run
from server.runs.run.scenario import ANSWER, Scenario, Stop
from server.runs.run.trial import Budget, RunSnapshot, Trial
from server.runs.why import outcomes
from server.runs.why.outcomes import AskedOutcome
from server.simulator.cluster import Simulation, commands, events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import assignment, duration, mention
from server.simulator.cluster.quoting import in_quotes
from server.simulator.cluster.settings import SECOND
from server.teaching.lectures.demos.steps import conditions, deeds, play_to_stop
from server.teaching.lectures.slides.scenarios import predictions_of
from server.work import Work

STEPS_MAX = 3
"""How many steps can lie between a question and its answer. The premise has to name them all."""
VALUES_MAX = 3
TRIALS = 12
"""An outcome of a coin toss survives this many other seeds once in 4,096 times."""
TIMERS = ("election/", "sentinel/")
TIMERS_US = 3 * SECOND
"""The timers that run at a stop were drawn within this time before it."""
SETTLED_US = 20 * SECOND
"""An answer has to stay the same for this long, or it would only say when the lecturer pressed."""
EVENTS_MAX = 400_000
ASK_LEADER = "Who is the leader afterwards?"
TOO_BUSY = "This run has too much traffic to check which answers are down to chance."


class Offer(NamedTuple):
    """A question that a demo answers."""

    fields: dict[str, Any]
    """As a `predict` entry has them."""
    answer_line: int


class _Candidate(NamedTuple):
    id: str
    ask: str
    probe: str
    options: dict[str, str]
    """The condition of each option, by its text."""
    operation: int | None = None
    reason: Callable[[], AskedOutcome] | None = None
    """Explains the answer, if its operation's own story doesn't."""
    verdict: str = ""
    """A sentence before that explanation."""


def offers_at(scenario: Scenario, line: int) -> Work[list[Offer]]:
    """Return the fair questions at a stop, each answered at the first stop that decides it.

    Raises `CommandRefused`."""
    stops = _free_stops(scenario, line)
    if not stops:
        return []
    run = Run(scenario=replace(scenario, stops=(), source=""))
    yield from play_to_stop(run, line)
    asked_us, known, leader = run.now_us, conditions(run), run.account.leader()
    started = run.account.newest(events.LeaderStarted)
    timers_us = max(asked_us - TIMERS_US, min(asked_us, started.at_us + 1) if started else 0)
    given, before = len(run.commands), _own_operations(run)
    pending = [each for each in before if each.is_mutation and each.outcome == "pending"]
    kept = [each for each in before if each.is_acknowledged and each.operation not in run.judges.lost][-1:]
    count, since = run.simulation.operation_count, run.event_count
    freshest = _only_successor(run)
    found, steps, budget = dict[str, Offer](), list[str](), Budget(EVENTS_MAX, TOO_BUSY)
    previous = line
    for stop in stops:
        lines = scenario.script[previous : stop.line]
        gap_us = (lines[0].at_us or 0) - (scenario.script[previous - 1].at_us or 0)
        steps.append(f"{f'After {duration(gap_us)}' if steps else 'Next'}, we {deeds(run, lines)}.")
        yield from play_to_stop(run, stop.line)
        own = [each for each in _own_operations(run) if each.operation > count and previous == line]
        writes = [*pending, *(each for each in own if each.is_mutation)][-1:]
        actions = [each.action for each in scenario.script[line : stop.line]]
        # The class can't see how soon a client that's already waiting will give up.
        writes = [each for each in writes if each.outcome != "unknown" or each.operation > count]
        if any(isinstance(each.action, commands.CHANGES) for each in lines):  # Only the newest write matters.
            kept = [each for each in own if each.is_mutation][-1:]
        candidates = [
            *_about_survival(run, kept, since),
            *map(_about_ok, writes),
            *(it for each in own[-1:] if not each.is_mutation for it in _about_read(run, each)),
            *_about_leader(run, leader, freshest, actions),
        ]
        candidates = [each for each in candidates if each.id not in found and _answer(run, each)]
        fair = yield from _fair(run, candidates, given, timers_us, budget)
        premise = run.system.wording.say(" ".join([known, *steps]).strip())
        found |= {each.id: _offer(run, each, premise, line, stop.line) for each in fair}
        pending, previous = writes, stop.line
    return list(found.values())


def _free_stops(scenario: Scenario, line: int) -> list[Stop]:
    """Return the stops at which a new question could be answered. The class has one open at a time."""
    # A question beyond the start or the end counts too, because it comes back if they move.
    whole = tuple(replace(each, marks=(ANSWER,) * (ANSWER in each.marks)) for each in scenario.stops)
    others = [each for each in predictions_of(replace(scenario, stops=whole)) if each.asked_line != line]
    if any(each.asked_line < line < each.answer_line for each in others):
        return []
    last = min((each.asked_line for each in others if each.asked_line > line), default=len(scenario.script))
    shown = scenario.shown_stops
    return [each for each in shown if shown[0].line <= line < each.line <= last][:STEPS_MAX]


def _own_operations(run: Run) -> list[Life]:
    shown = (each["id"] for each in run.state["operations"].values() if not each["background"])
    return [life for number in shown if (life := run.judges.life(number))]


# --- the kinds of question ---


def _about_survival(run: Run, writes: Sequence[Life], since: int) -> Iterator[_Candidate]:
    """Ask about a write with an OK once a takeover or a restart has decided its fate."""
    for write in writes:
        started = run.account.newest(events.LeaderStarted, None, write.shard)
        if write.is_acknowledged and started and started.sequence >= max(since, write.called_sequence):
            options = {"Yes, it survives": "not x", "No, it's lost": "x"}
            ask, number = f"Does {write.noun} survive?", write.operation
            if write.called_sequence >= since:
                ask = opening(f"{write.noun} will get its OK. Does it survive?")
            found = _Candidate(f"survives-{number}", ask, f"op({number}).lost", options, number)
            if started.node in run.account.having(write):
                reason = partial(outcomes.of_leadership, run, write.shard)
                found = found._replace(
                    reason=reason, verdict=f"{started.node} leads now, and it has {write.noun}."
                )
            yield found


def _about_ok(write: Life) -> _Candidate:
    options, number = {"Yes, it gets its OK": "x", "No, it gets no OK": "not x"}, write.operation
    return _Candidate(f"ok-{number}", f"Does {write.noun} get its OK?", f"op({number}).ok", options, number)


def _about_read(run: Run, read: Life) -> Iterator[_Candidate]:
    """Offer the newest values of a read's key, oldest first."""
    lives = run.judges.ledger.lives.values()
    written = (each.written for each in lives if each.is_mutation and each.key == read.key)
    values = [each for each in dict.fromkeys(written) if each is not None]
    values = [each for each in values if each in values[-VALUES_MAX:] or each == read.result]
    if read.outcome == "ok" and values:
        options = {assignment(read.key, each): f"x == {in_quotes(each)}" for each in values}
        ask, number = f"What does the read of {mention(read.key)} return?", read.operation
        yield _Candidate(
            f"read-{number}", ask, f"op({number}).result", {"No value": "x == none", **options}, number
        )


def _about_leader(
    run: Run, old: str | None, successor: str | None, actions: list[Any]
) -> Iterator[_Candidate]:
    """Ask who leads after a fault. The options only name each node if the picture shows which one can win."""
    is_chosen = any(isinstance(each, commands.Promote | commands.Switchover) for each in actions)
    is_changed = isinstance(actions[0], (*FAULTS, commands.Restart, commands.Heal))
    if is_chosen or not is_changed or run.account.is_sharded or not run.account.family.has_log:
        return
    nobody = {"Nobody": "x == none"}
    led = [each.node for each in run.account.timeline.all(events.LeaderStarted) if each.node != old]
    former = led[-1] if led and old and run.account.leader() == old else None
    if (
        former
        and former in run.account.running(0)
        and isinstance(actions[0], commands.Restart | commands.Heal)
    ):
        options = {f"Still {old}": f"x == {old}", f"{former} again": f"x == {former}", **nobody}
        verdict = f"{old} stays the leader: {former} doesn't get that role back."
        yield _Candidate(
            "leader", ASK_LEADER, "leader", options, None, partial(outcomes.of_news, run), verdict
        )
        return
    if run.account.leader() == successor and successor:
        options = {node: f"x == {node}" for node in run.state["nodes"]} | nobody
    elif old:
        options = {f"Still {old}": f"x == {old}", "Another node": f"x != {old} and x != none", **nobody}
    else:
        options = {"One of the nodes": "x != none", **nobody}
    found = _Candidate("leader", ASK_LEADER, "leader", options)
    if old and run.account.leader() == old:
        yield found._replace(reason=partial(outcomes.of_news, run), verdict=f"{old} stays the leader.")
    else:
        yield found._replace(reason=partial(outcomes.of_leadership, run, 0))


def _only_successor(run: Run) -> str | None:
    """Return the running follower whose log is longer than every other follower's, if there is one."""
    if run.account.is_sharded or not run.account.family.has_log:
        return None
    followers = (each for each in run.account.running(0) if each != run.account.leader())
    *others, (index, node) = sorted((run.account.replica(each).last_index, each) for each in followers) or [
        (0, "")
    ]
    return node if all(each < index for each, _ in others) else None


# --- answers ---


def _answer(run: Run, candidate: _Candidate) -> str | None:
    """Return the text of the option that's right now, or None if the run can't tell."""
    with suppress(CommandRefused):
        if candidate.operation and str(candidate.operation) not in run.state["operations"]:
            return None
        probe = compile_expression(candidate.probe)
        value, options = probe.evaluate(run.facts()), candidate.options.items()
        return next(
            (text for text, it in options if compile_match(it, {"x": probe.kind}).holds(x=value)), None
        )
    return None


def _fair(
    run: Run, candidates: list[_Candidate], given: int, timers_us: int, budget: Budget
) -> Work[list[_Candidate]]:
    """Return the questions whose answer is the same under other random timers, delays and losses."""
    if not candidates:
        return []
    history = Trial.from_start(Rerun(run.scenario), budget)
    earlier = [each for each in run.commands[:given] if each.at_us < timers_us]
    yield from history.replay_all(earlier)
    yield from history.play_to(timers_us - 1)
    snapshot = RunSnapshot(history.run)
    for number in range(TRIALS + 1):  # The first trial is the run itself, played on.
        trial, seed = snapshot.trial(budget), run.scenario.seed + number
        simulation = trial.run.simulation
        assert isinstance(simulation, Simulation)
        if number:
            simulation.reseed(seed, TIMERS)
            if simulation.settings.staggered_timeouts:  # It favours the first node, which no slide shows.
                trial.give("set staggered-timeouts off")
        added = trial.run.event_count - history.run.event_count
        for at, command in enumerate(run.commands[len(earlier) :], len(earlier)):
            if command.after is not None:
                command = replace(command, after=command.after + added)
            if number and at == given:
                yield from trial.play_to(command.at_us, command.after)
                simulation.reseed(seed)
                for link in simulation.network.links.values():
                    link.reseed(seed)
            yield from trial.replay(command, is_exact=True)
        yield from trial.play_to(run.now_us + SETTLED_US)
        candidates = [each for each in candidates if _answer(trial.run, each) == _answer(run, each)]
        if not candidates:
            break
    return candidates


def _offer(run: Run, candidate: _Candidate, premise: str, line: int, answer_line: int) -> Offer:
    answer, say = _answer(run, candidate), run.system.wording.say
    life = run.judges.life(candidate.operation or 0)
    outcome = outcomes.of_operation(run, life) if life and not candidate.reason else None
    outcome = candidate.reason() if candidate.reason else outcome
    told = filter(None, [say(candidate.verdict), *(outcome.told(run) if outcome else ())])
    options = [
        {"id": f"option-{number}", "text": say(text), "match": match}
        | ({"why": " ".join(told)} if text == answer else {})
        for number, (text, match) in enumerate(candidate.options.items(), 1)
    ]
    fields = {"id": f"{candidate.id}-at-{line}", "premise": premise, "ask": say(candidate.ask)}
    return Offer(fields | {"measure": {"probe": candidate.probe}, "options": options}, answer_line)
