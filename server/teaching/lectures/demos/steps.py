"""Turns a shared run into a demo: one stop after each press, with a sentence from the run."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import pairwise

from server.observers.language.imperatives import in_full_words
from server.observers.narration.words import listed
from server.runs.playground.notices import has_write_traffic, notice
from server.runs.playground.what_if import FAULTS
from server.runs.run.run import Run
from server.runs.run.scenario import END, START, Scenario, ScriptLine, Stop
from server.runs.run.scenario_reader import SENTENCE_CHARACTERS_MAX
from server.runs.why.outcomes import context
from server.simulator.cluster import commands
from server.simulator.cluster.commands import OPERATIONS, CommandRefused
from server.simulator.cluster.phrases import (
    EXACT,
    capital,
    conjugated,
    duration,
    in_words,
    plural,
    sentences_of,
)
from server.simulator.systems import TEXTBOOK
from server.simulator.systems.modes import mode_name
from server.teaching.lectures.slides.recorder import skip, steps_until
from server.teaching.lectures.slides.scenarios import PRESSES_MAX
from server.work import Work

NOTHING_YET = "Nothing has happened in this run yet. Write, read or break something first."
_SLOW_PARTS = {
    "flush": "{node}'s disk takes {time} for each write.",
    "apply": "{node} takes {time} to apply each write.",
    "apply-delay": "{node} applies each write {time} late.",
}


def demo_of(scenario: Scenario) -> Work[Scenario]:
    """Give a shared run's scenario its stops, and start after its set-up. Raises `CommandRefused`."""
    script, count = scenario.script, len(scenario.script) - 1
    # A playground makes its own first write when it starts.
    presses = [
        at for at in range(count) if script[at].at_us and (not at or script[at].at_us != script[at - 1].at_us)
    ]
    presses = presses or [0] * bool(count > 1)
    if not presses:
        raise CommandRefused(NOTHING_YET)
    steps = list(pairwise([*presses, len(script)]))
    begins = (at for at, (early, late) in enumerate(steps) if any(map(_is_demonstration, script[early:late])))
    first = next(begins, len(steps) - 1)
    run, stops, title = Run(scenario=scenario), list[Stop](), ""
    for at, (early, late) in enumerate([(0, presses[0]), *steps]):
        yield from play_to_stop(run, late)
        if at == first:
            title = _title(run)
            run.account.measures.timed.clear()  # The class never sees the writes that came before.
        sentence = _opening(run) if at in (0, first) else _outcome(run, script[early:late])
        marks = {first: (START,), first + PRESSES_MAX: (END,)}.get(at, ())
        stops.append(Stop(late, _fitted(sentence), marks))
    return replace(scenario, title=scenario.title or title, stops=tuple(stops))


def play_to_stop(run: Run, line: int) -> Work[None]:
    """Play a run's script up to the stop after so many lines. Raises `CommandRefused`."""
    yield from skip(run, steps_until(run, lambda: run.script.has_reached(line)))
    run.script.rest()
    if run.script.is_refused:
        raise CommandRefused(run.notice or "")


def _is_demonstration(line: ScriptLine) -> bool:
    return isinstance(line.action, (*OPERATIONS, *FAULTS, commands.Promote, commands.Switchover))


def deeds(run: Run, lines: Sequence[ScriptLine]) -> str:
    """Return what the commands among some lines do: `kill A`."""
    return in_full_words([each.text for each in lines], run.scenario.system)


def conditions(run: Run) -> str:
    """Return the settings and the faults that decide what happens next."""
    settings, told = run.state["settings"], list[str]()
    if run.account.family.has_log:
        whose = "The" if run.system is TEXTBOOK else f"{run.system.title}'s"
        told.append(f"{whose} mode is {mode_name(run.system, settings)}.")
    # A phone folds the picture away, so the words have the faults too.
    if dead := [node for node, machine in run.state["nodes"].items() if machine["state"] == "dead"]:
        told.append(f"{listed(dead)} {conjugated(len(dead), 'are')} dead.")
    if (leader := run.account.leader()) and not run.account.is_sharded:
        apart = [node for node in run.account.running(0) if (leader, node) in run.account.cuts]
        told += [f"{leader} is cut off from {listed(apart)}."] if apart else []
    if modified := run.state["run"]["modified"]:
        told.append(f"We've turned off {', '.join(modified)}.")
    for node, machine in run.state["nodes"].items():
        link = run.state["links"].get(f"{run.account.leader()}>{node}")
        if link and (link["latency_us"] or 0) > int(settings["latency"]):
            told.append(f"The link to {node} is slow.")
        for name, words in _SLOW_PARTS.items():
            if int(time_us := machine["settings"].get(name, 0)) > int(settings.get(name, 0)):
                told.append(words.format(node=node, time=duration(int(time_us), EXACT)))
    return run.system.wording.say(" ".join(told))


def _title(run: Run) -> str:
    """Return a title that gives nothing away."""
    count = len(run.state["nodes"])
    nodes = run.system.wording.say(f"{in_words(count)} {plural(count, 'node')}")
    return capital(nodes) if run.system is TEXTBOOK else f"{run.system.title} with {nodes}"


def _opening(run: Run) -> str:
    leader = run.account.leader() if run.account.cluster.shard_count == 1 else None
    leads = run.system.wording.say(f"{leader} is the leader.") if leader else ""
    return f"{leads} {conditions(run)}".strip() or "The cluster is ready."


def _outcome(run: Run, lines: Sequence[ScriptLine]) -> str:
    """Return the playground's sentence at the end of a step. If it leaves out the step, begin with that."""
    news, summary = run.summarizer.news, run.summarizer.summary
    told = str(summary["text"]) if summary else ""
    wait = notice(context(run), has_write_traffic(run.state))
    if wait and summary and (wait["operation"] in summary["operations"] or not summary["operations"]):
        told = wait["says"] if wait["is_stopped"] else f"{told} {wait['says']}"
    given = [each for each in lines if isinstance(each.action, commands.Command)]
    if all(isinstance(each.action, OPERATIONS) for each in given):
        life = run.judges.life(news.operation or 0)
        is_told = life is not None and not news.lost and (life.noun in told or not life.is_mutation)
    elif news.subject == "event":
        is_told = news.event is not None and news.event.at_us == given[0].at_us
    else:
        is_told = not news.lost and news.operation is None and run.account.leader() in (None, *news.leaders)
    return told if is_told and told else f"We {deeds(run, given)}. {told}"


def _fitted(text: str) -> str:
    """Return as many of a text's first sentences as a stop has room for."""
    first, *rest = sentences_of(text.strip())
    for sentence in rest:
        if len(longer := f"{first} {sentence}") > SENTENCE_CHARACTERS_MAX:
            break
        first = longer
    return first if len(first) <= SENTENCE_CHARACTERS_MAX else f"{first[: SENTENCE_CHARACTERS_MAX - 1]}…"
