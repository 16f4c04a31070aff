"""Says what a run is about to show, and where to start watching: for a link, or a run without a cause.

Each sentence is measured from a replay on the side.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import pairwise
from typing import NamedTuple

from server.observers.guarantees import Life
from server.observers.guarantees.findings import value_text
from server.observers.language import parse
from server.observers.language.grammar import commands_with
from server.observers.language.imperatives import gerund, in_full_words, is_one_deed, third_person
from server.observers.mechanisms.situations import ranking
from server.observers.narration.words import listed
from server.runs.run.branches import TimedCommand
from server.runs.run.calm import FIRST_WRITE
from server.runs.run.frames import Preview
from server.runs.run.rerun import TOO_LONG_WITHOUT, Rerun
from server.runs.run.run import Run
from server.runs.run.trial import Budget, OverBudget, Trial
from server.runs.sharing.links import SharedRun, scenario_of
from server.runs.why.explanation import with_names
from server.runs.why.outcomes import GRACE_US, context, is_stale
from server.simulator.cluster import commands as c
from server.simulator.cluster.phrases import counted, duration
from server.work import Work

EVENTS_MAX = 20_000
"""The most events that are played ahead, while the visitor waits. They take about half a second."""
LEAD_US = 1_000_000
"""How long before the next thing that happens a run is shown."""
AFTERMATH_US = 2_000_000
"""How long it's shown after the last thing."""
IDLE_US = 6_000_000
"""A shorter silence isn't skipped, because it's part of the story: a timeout, or a copy that waits."""
DEEDS_MAX = 3
"""Commands that one sentence names."""

_FAULTS = commands_with("fault", "disturbance")

Leaders = list[str | None]
"""The leader of each shard."""


class NoPreview(Exception):
    """Nothing happens in a run, it's too long to play ahead, or it refuses one of its commands."""


class Omission(NamedTuple):
    """The commands to leave out of a run."""

    positions: Sequence[int]
    """Their positions among the run's commands, in order."""
    until_us: int
    operation: int | None
    """The read or write that the person asked about."""


# --- a link ---


def of_link(shared: SharedRun) -> Work[Preview]:
    """Return the preview of a link's run. Raises `NoPreview`."""
    given = list(shared.commands)
    first = int(given[:1] == [TimedCommand(0, FIRST_WRITE.text)])  # A calm start has that write already.
    if not given[first:] or shared.end_us == 0:
        raise NoPreview
    run = Rerun(scenario_of(shared, ""))
    deeds = _deeds([parse(each.text, run.system) for each in given]) or list(range(first, len(given)))
    trial, first_us = Trial.from_start(run, Budget(EVENTS_MAX)), given[deeds[0]].at_us
    try:
        texts = yield from _give(trial, given[: deeds[0]])
        yield from trial.play_to(first_us, given[deeds[0]].after)
        unsettled, leaders = [each for each in _asked(run) if _is_unsettled(run, each)], _leaders(run)
        texts += yield from _give(trial, given[deeds[0] :])
        yield from trial.play_to(shared.end_us)
    except OverBudget:
        raise NoPreview from None
    outcome, about = _outcome(run, leaders, first_us, given[deeds[:DEEDS_MAX][-1]].at_us)
    named = [texts[at] for at in deeds[:DEEDS_MAX]]
    did = in_full_words(named, shared.system, inflect=third_person)
    if deeds[DEEDS_MAX:]:
        did += ", among other things"
    joint = ", and" if is_one_deed(named) else ". Then"
    says = f"Someone {did}{joint} {run.system.wording.say(outcome)}." if outcome else f"Someone {did}."
    from_us = min([first_us, *(each.called_us for each in (*unsettled, *about))])
    return _preview(run, "A shared run", says, from_us)


def _deeds(actions: Sequence[object]) -> list[int]:
    """Return the positions of the faults, and of the settings that were changed after the first."""
    first = next((at for at, each in enumerate(actions) if isinstance(each, _FAULTS)), len(actions))
    return [at for at in range(first, len(actions)) if isinstance(actions[at], (*_FAULTS, c.SetSetting))]


def _is_unsettled(run: Run, operation: Life) -> bool:
    """Return whether a fault could still change what becomes of an operation."""
    if operation.outcome == "pending":
        return True
    return operation.is_acknowledged and bool(operation.records and run.account.lacking(operation))


def _outcome(run: Run, old_leaders: Leaders, since_us: int, last_us: int) -> tuple[str, list[Life]]:
    """Return the gravest thing that has happened, as a clause, and the operations that it takes to see it.

    The first and the last of the commands that the sentence names came at `since_us` and `last_us`."""
    asked, account = _asked(run), run.account
    if run.judges.lost_count > 1:
        return f"{run.judges.lost_count:,} writes are lost after their OK", _lost(run, asked)
    if run.judges.lost_count == 1:
        lost = _lost(run, asked)
        return f"{lost[0].noun if lost else 'a write'} is lost after its OK", lost
    for read in (each for each in asked if is_stale(run, each)):
        judgement = run.judges.read(read.operation)
        missed = [each for each in asked if judgement and each.operation == judgement.missed]
        return f"a read returns {value_text(read.key, read.result)}, which is out of date", [read, *missed]
    for each in asked:
        if each.replication == "nobody":
            continue  # It asked for no answer, so no fault is to blame for that.
        obstacle = account.obstacle(each) if each.outcome == "pending" else None
        is_overdue = obstacle and run.now_us - each.called_us > account.waits.scale.overdue_us
        if each.outcome in ("failed", "unknown") or (obstacle and obstacle.is_stuck) or is_overdue:
            return _fate(run, each), [each]
    leaders = _leaders(run)
    ended = [each for each in asked if each.outcome == "ok" and each.called_us >= since_us]
    if ended and leaders == old_leaders and (ended[-1].returned_us or 0) >= last_us:
        return _fate(run, ended[-1]), []
    kept = [each for each in asked if each.is_acknowledged and 0 < each.called_us <= since_us]
    kept = [each for each in kept if each.confirmed_by in old_leaders]
    is_replaced = len(leaders) == 1 and leaders != old_leaders and not account.rivals()
    if is_replaced and kept and leaders[0] in account.having(kept[-1]):
        return f"{leaders[0]} takes over with {kept[-1].noun}", []
    return _leadership(run, old_leaders), []


def _lost(run: Run, operations: Sequence[Life]) -> list[Life]:
    return [each for each in operations if each.operation in run.judges.lost]


# --- without a cause ---


def of_omission(
    other: Rerun, given: Sequence[TimedCommand], request: Omission, events_max: int
) -> Work[Preview]:
    """Return the preview of `other`, which has had the commands `given` but for some.

    Raises `NoPreview` or `OverBudget`."""
    omitted, until_us, operation = request
    run, omitted_us = Rerun(other.scenario), given[omitted[0]].at_us
    trial, other_trial = (
        Trial.from_start(each, Budget(events_max, TOO_LONG_WITHOUT)) for each in (run, other)
    )
    texts = yield from _give(trial, given[: omitted[0]])
    yield from trial.play_to(omitted_us, given[omitted[0]].after)
    leaders = _leaders(run)
    texts += yield from _give(trial, given[omitted[0] :])
    for end_us in range(until_us, until_us + GRACE_US, LEAD_US):
        yield from trial.play_to(end_us)
        yield from other_trial.play_to(end_us)
        if all(each.outcome != "pending" for each in _asked(other)):
            break
    outcome, from_us = next(_differences(run, other, operation, leaders, omitted_us))
    system = run.scenario.system
    label = f"Without {in_full_words([texts[at] for at in omitted], system, inflect=gerund)}"
    # A promotion that a fault had called for does harm of its own without it.
    later = (each.text for each in other.commands if each.at_us >= omitted_us)
    promotions = [text for text in later if isinstance(parse(text, run.system), c.Promote)]
    still = f" but still {in_full_words(promotions, system, inflect=gerund)}" if promotions else ""
    preview = _preview(other, "Without that", f"{label}{still}, {run.system.wording.say(outcome)}.", from_us)
    return {**preview, "label": label}


def _differences(
    run: Run, other: Rerun, operation: int | None, old_leaders: Leaders, omitted_us: int
) -> Iterator[tuple[str, int]]:
    """Yield what came out differently, the most telling first: a clause, and when its story begins."""
    pairs = ((each, other.counterpart(each)) for each in reversed(_asked(run)))
    changed = [(was, now, clause) for was, now in pairs if now and (clause := _change(run, was, other, now))]
    for was, now, clause in changed:
        if was.operation == operation:
            yield clause, now.called_us
    if run.judges.lost_count and not other.judges.lost_count:
        yield "no write is lost", min([omitted_us, *(each.called_us for each in _lost(run, _asked(run)))])
    if _leadership(run, old_leaders) != (leadership := _leadership(other, old_leaders)):
        yield leadership, omitted_us
    for _, now, clause in changed:
        yield clause, now.called_us
    yield "your reads and writes end the same way", omitted_us


def _change(run: Run, was: Life, other: Run, now: Life) -> str:
    """Say what becomes of an operation in another run; empty if that's the same."""
    if was.operation in run.judges.lost and now.is_acknowledged and now.operation not in other.judges.lost:
        return f"{now.noun} survives"
    if _fate(run, was) != _fate(other, now):
        return _fate(other, now)
    if not now.is_acknowledged or now.operation in other.judges.lost:
        return ""
    if now.records and was.records:
        reached = [node for node in other.account.having(now) if node not in run.account.having(was)]
        if reached:
            return f"{now.noun} reaches {listed(reached)}"
    before, after = (duration((each.returned_us or 0) - each.called_us) for each in (was, now))
    return "" if before == after else f"{now.noun} gets its OK after {after}, not {before}"


# --- both ---


def _give(trial: Trial[Rerun], commands: Sequence[TimedCommand]) -> Work[list[str]]:
    """Give commands, and return them with the names of their nodes. Raises `NoPreview` or `OverBudget`."""
    texts = []
    for command in commands:
        yield from trial.play_to(command.at_us, command.after)
        sequence = trial.run.event_count
        if not (yield from trial.replay(command, is_exact=True)):
            raise NoPreview
        texts.append(with_names(trial.run, sequence, command.text))
        yield
    return texts


def _asked(run: Run) -> list[Life]:
    """Return the operations that a command started, rather than background load."""
    shown = run.state["operations"].values()
    lives = (run.judges.life(each["id"]) for each in shown if not each["background"])
    return [each for each in lives if each is not None]


def _fate(run: Run, operation: Life) -> str:
    """Say what has become of an operation."""
    noun = operation.noun
    if operation.operation in run.judges.lost:
        return f"{noun} is lost after its OK"
    if operation.outcome == "failed":
        return f"{noun} is refused"
    if operation.outcome == "pending":
        return f"{noun} has to wait"
    if operation.outcome == "unknown":
        return f"{noun} gets no answer"
    if operation.is_mutation:
        return f"{noun} gets its OK"
    return f"the read returns {value_text(operation.key, operation.result)}"


def _leaders(run: Run) -> Leaders:
    account = run.account
    return [account.leader(each) for each in range(account.cluster.shard_count) if account.family.has_log]


def _leadership(run: Run, old_leaders: Leaders) -> str:
    """Say who leads now; empty for a family without leaders."""
    if not (leaders := _leaders(run)):
        return ""
    if len(leaders) > 1 and None in leaders:
        return f"there's no leader in {counted(leaders.count(None), 'shard')}"
    if len(leaders) > 1:
        count = sum(old != new for old, new in zip(old_leaders, leaders, strict=False))
        return f"the leader changes in {counted(count, 'shard')}" if count else "every shard keeps its leader"
    if run.account.promotion(0) and (promotion := ranking.of_vacancy(context(run))):
        return promotion.card
    if (leader := leaders[0]) is None:
        return "the cluster is left without a leader"
    if rivals := run.account.rivals():
        return f"{listed(sorted([leader, *rivals]))} each act as the leader"
    return f"{leader} stays the leader" if leaders == old_leaders else f"{leader} takes over"


def _preview(run: Run, title: str, says: str, begins_us: int) -> Preview:
    """Return the preview of a run that has been played to its end."""
    from_us = max(0, begins_us - LEAD_US)
    told = (each.at_us for each in run.simulation.trace if run.caption_of(each.sequence))
    moments = sorted({begins_us, run.now_us, *told, *(each.at_us for each in run.commands)})
    idle = [
        [last_us + AFTERMATH_US, next_us - LEAD_US]
        for last_us, next_us in pairwise(moments)
        if last_us >= begins_us and next_us - last_us > IDLE_US
    ]
    return {"title": title, "says": says, "from_us": from_us, "until_us": run.now_us, "idle": idle}
