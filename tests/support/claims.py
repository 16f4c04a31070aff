"""Tries to refute what the page claims about a run, each claim by a control.

The controls read fields, never words. They play the run again, or a copy of it, and look at the simulator's
own nodes and operations.

    these are the causes      it doesn't happen without all of them, and each group is enough
    the OK waited for this    that was the last thing that the OK needed
    no fault was needed       it also happens without the faults and settings
    this cures it             it does better than changing nothing and waiting as long
    nothing prevents this     no mode does, and nor does one more node
    it waits for B            bringing back another node doesn't end the wait
    this is so now            the simulator's nodes and writes still agree
    this mode is quicker      the mean and the 95th percentile agree

`python -m tests.support.claims 5` prints what five walks in each cluster find.
"""

from __future__ import annotations

import pickle
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import suppress
from dataclasses import replace
from math import ceil
from random import Random
from statistics import mean

from server.observers.captions.cues import cue_at
from server.observers.guarantees import Life
from server.observers.language import parse
from server.observers.language.grammar import commands_with
from server.observers.mechanisms.waits import wait_of
from server.runs.playground import mode_verdict
from server.runs.playground.cures import Cure, find_cure
from server.runs.playground.every_mode import EveryMode
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.promises import OUTAGES
from server.runs.run.rerun import Rerun
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario
from server.runs.run.scenario_reader import read_settings
from server.runs.run.trial import Trial
from server.runs.why import outcomes
from server.runs.why.explanation import Explanation, WhyQuestion, explain
from server.simulator.cluster import commands
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from server.simulator.systems.modes import PATRONI_MODES, modes_of
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.clauses import false_explanations
from tests.support.walks import CLUSTERS, new_run

NO_FAULTS = (*commands.OPERATIONS, *commands_with("repair"))
CONTROLLED = Counter[str]()
"""How many claims of each kind this process has tried to refute."""
ALIKE_WITHIN = 1.01
"""The page's figures come from a histogram, which can't tell waits apart that are this close."""
Control = Callable[[PlaygroundRun], Iterator[str]]


# --- other runs ---


def copy_of(run: PlaygroundRun, *lines: str, seconds: float) -> PlaygroundRun:
    other = pickle.loads(pickle.dumps(run, pickle.HIGHEST_PROTOCOL))
    other.take_past(run.past())
    for line in lines:
        other.command(line)
    other.advance(other.now_us + int(seconds * SECOND))
    return other


def replayed(run: Run, omitted: set[int], until_us: int, scenario: Scenario | None = None) -> Rerun:
    """Return a run without some of its commands, or on another cluster."""
    other = Rerun(scenario or run.scenario)
    for position, command in enumerate(run.commands):
        if position not in omitted and command.at_us <= until_us:
            finish(
                Trial(other).replay(
                    command, is_exact=scenario is None and position < min(omitted, default=1 << 30)
                )
            )
    finish(Trial(other).play_to(max(until_us, other.now_us)))
    return other


def faults_in(run: Run) -> set[int]:
    """Return the positions of the faults, the settings and the traffic."""
    actions = (parse(each.text, run.system) for each in run.commands)
    return {position for position, each in enumerate(actions) if not isinstance(each, NO_FAULTS)}


def ok_after_us(write: Life | None) -> float:
    return write.returned_us - write.called_us if write and write.outcome == "ok" else float("inf")


def own_write(run: Run) -> Life | None:
    write = run.account.operations.get(run.account.last_write or 0)
    return write if write and write.called_us else None


# --- Why? ---


def page_question(run: PlaygroundRun) -> WhyQuestion:
    """Return what *Why?* asks beside the sentence in sight, as `lineOf` in `sentence.js` chooses it."""
    summary, wait = run.state["summary"], run.state.get("wait")
    if (
        wait
        and wait["operation"]
        and (wait["operation"] in summary["operations"] or not summary["operations"])
    ):
        return WhyQuestion(operation=wait["operation"], at_us=run.now_us)
    return WhyQuestion(summary["sequence"], summary["operation"], run.now_us)


def these_are_the_causes(run: PlaygroundRun) -> Iterator[str]:
    answer, own = finish(explain(run, page_question(run))), finish(explain(run, WhyQuestion()))
    if (answer.says, answer.causes) != (own.says, own.causes):
        yield f"The page says “{answer}”, but Cluster.why() says “{own}”"
    if not answer.groups or answer.operation is None:
        return
    CONTROLLED["causes"] += 1
    outcome = outcomes.of_operation(run, run.account.operations[answer.operation])
    named = {position for group in answer.groups for position in group}

    def happens(omitted: set[int]) -> bool:
        other = replayed(run, omitted, outcome.until_us)
        while not outcome.happens(other):
            if other.now_us >= outcome.until_us + outcome.grace_us:
                return False
            finish(Trial(other).play_to(other.now_us + outcome.grace_us // 5))
        return True

    if page_question(run).operation and happens(named):
        yield f"It also happens without {answer.causes}: {answer}"
    for group in answer.groups if page_question(run).operation else ():
        if not happens(named - {*group}):
            yield f"{[run.commands[at].text for at in group]} isn't enough: {answer}"


def no_fault_was_needed(run: PlaygroundRun) -> Iterator[str]:
    if (cue := cue_at(run.moment, run.now_us)) is None:
        return
    answer: Explanation = finish(explain(run, WhyQuestion(cue["sequence"], None, run.now_us)))
    if not answer.needs_no_fault:
        return
    CONTROLLED["no fault"] += 1
    calm, topics, faults = PlaygroundRun(replace(run.scenario, script=())), set(), faults_in(run)
    for command in (*(each for at, each in enumerate(run.commands) if at not in faults), None):
        until_us = command.at_us if command else run.now_us + 15 * SECOND
        while (next_us := calm.next_at_us()) is not None and next_us <= until_us:
            calm.step()
            topics.add(calm.moments.topic.kind)
        calm.advance(until_us)
        with suppress(CommandRefused):
            calm.command(command.text if command else "heal")
            topics.add(calm.moments.topic.kind)
    if run.moments.topic.kind not in topics:
        yield f"“{cue['text']}” doesn't happen without the faults, but Why? says: {answer}"


# --- waits ---


def the_ok_waited_for_this(run: PlaygroundRun) -> Iterator[str]:
    write = own_write(run)
    grounds = write and run.account.confirmations.get(write.operation)
    if not grounds or write.outcome != "ok" or grounds.reason != "policy" or not write.confirmed:
        return
    if write.operation in run.judges.lost or write.confirmed.created_by != grounds.node:
        return
    CONTROLLED["the OK waited"] += 1
    copies, scale = write.confirmed.copies, run.account.waits.scale
    stored_us = [
        copies[each].flushed_us or copies[each].received_us for each in grounds.followers if each in copies
    ]
    last_us = max((us for us in stored_us if us <= write.confirmed_us), default=write.confirmed.created_us)
    wait = wait_of(outcomes.context(run, write.shard), write)
    if write.confirmed_us - last_us > scale.overdue_us // 2 and wait is None:
        yield f"Nothing says why the OK came {write.confirmed_us - last_us} us after {grounds.followers}."


def it_waits_for_these(run: PlaygroundRun) -> Iterator[str]:
    write = own_write(run)
    wait = write and run.account.awaited(write)
    if not wait or not wait.shortfall or wait.needed > wait.counted:
        return
    CONTROLLED["it waits for"] += 1
    unaided_us = ok_after_us(copy_of(run, seconds=8).account.operations[write.operation])
    for name, node in run.simulation.nodes.items():
        if name not in wait.missing and name != wait.leader and node.state != "up":
            line = f"{'restart' if node.state == 'dead' else 'resume'} {name}"
            if (
                ok_after_us(copy_of(run, line, seconds=8).account.operations[write.operation])
                < unaided_us - SECOND
            ):
                yield f"It's said to wait for {list(wait.missing)}, but {line} ends the wait."


def this_is_so_now(run: PlaygroundRun) -> Iterator[str]:
    cue, leader = cue_at(run.moment, run.now_us), run.moments._silent
    if cue and cue["text"] == run.moments._waiting and (node := run.simulation.nodes.get(leader)):
        CONTROLLED["so now"] += 1
        has_slow_disk = node.disk.is_stalled and node.settings.flush_us > node.settings.heartbeat_us
        is_leading = any(each.role.name == "leader" for each in node.replicas.values())
        if node.state == "up" and is_leading and not has_slow_disk:
            yield f"{leader} is said to be silent, but it sends heartbeats."
    trend = run.account.waits.trend
    if run.state.get("wait") and trend and trend.example.write.outcome == "ok":
        CONTROLLED["so now"] += 1
        leader, lives = trend.example.leader, run.account.waits.samples
        took_us = [
            ok_after_us(each) for each in lives if each.confirmed_by == leader and each.outcome == "ok"
        ]
        if took_us and not min(took_us) <= trend.mean_us <= max(took_us):
            yield f"{trend.causes} is said to cost {trend.mean_us} us, but those writes took {took_us}."


# --- cures ---


def _needs_copy(scenario: Scenario) -> bool:
    """Return whether a healthy cluster only says OK once a follower has the write."""
    other = Rerun(scenario)
    finish(Trial(other).play_to(25 * SECOND))  # Patroni takes a while to pick its synchronous standby.
    other.command("write x 1")
    finish(Trial(other).play_to(35 * SECOND))
    return bool(other.account.confirmations.get(1) and other.account.confirmations[1].followers)


def top_row(run: Run) -> Iterator[dict[str, object]]:
    """Yield each choice above the picture as a cluster's settings."""
    settings = run.state["settings"]
    yield {"nodes": run.scenario.first_settings.nodes + 1}
    for mode in modes_of(run.system, settings):
        patroni = {"patroni": "on"} if mode in PATRONI_MODES else {}
        yield read_settings(patroni | dict(mode.values), run.system.name)


def this_cures_it(run: PlaygroundRun) -> Iterator[str]:
    result = run.card.shown
    if result is None or not result.is_plain or not run.card.is_asked_for(result.operations[-1]):
        return
    cure: Cure = finish(find_cure(run, result))
    subject, later = result.operations[-1], copy_of(run, seconds=60)
    unaided_us = ok_after_us(later.account.operations.get(subject.operation))
    if cure.recovery_us is not None:
        CONTROLLED["recovers"] += 1
        if abs(unaided_us - cure.recovery_us) > SECOND:
            yield f"The OK comes after {unaided_us} us: {cure.says}"
    elif result.kind == "waiting" and unaided_us < 55 * SECOND:
        yield f"The OK comes by itself after {unaided_us} us, but the card says: {cure.says}"
    if cure.start is not None:
        CONTROLLED["cures"] += 1
        yield from _refute_cure(run, cure, subject, unaided_us)
    elif cure.is_hopeless and result.kind in OUTAGES:
        CONTROLLED["nothing prevents"] += 1
        yield from _refute_hopelessness(run, subject)


def _refute_cure(run: PlaygroundRun, cure: Cure, subject: Life, unaided_us: float) -> Iterator[str]:
    again = ours().start_run(cure.start)
    again.play_script()
    again.advance(again.now_us + 30 * SECOND)
    alike = (each for each in again.account.operations.values() if each.client == subject.client)
    own = next((each for each in alike if (each.key, each.value) == (subject.key, subject.value)), None)
    if run.card.shown.kind in OUTAGES and not ok_after_us(own) < unaided_us - SECOND:
        yield f"It's no better than doing nothing ({unaided_us} us): {cure.says}"
    if run.card.shown.kind in ("lost", "two_leaders") and own and own.operation in again.judges.lost:
        yield f"The write is still lost: {cure.says}"
    if not cure.is_trade_off and _needs_copy(run.scenario) and not _needs_copy(again.scenario):
        yield f"An OK no longer needs a copy, and it doesn't say so: {cure.says}"


def _refute_hopelessness(run: PlaygroundRun, subject: Life) -> Iterator[str]:
    for choice in top_row(run):
        with suppress(CommandRefused):
            scenario = replace(run.scenario, settings={**run.scenario.settings, **choice})
            actions = (parse(each.text, run.system) for each in run.commands)
            omitted = {at for at, each in enumerate(actions) if getattr(each, "setting", "") in choice}
            other = replayed(run, omitted, run.now_us + 60 * SECOND, scenario)
            if ok_after_us(other.counterpart(subject)) < float("inf") and not other.judges.lost_count:
                yield f"Nothing is said to prevent it, but {choice} does."


# --- modes ---


def _p95(waits_us: list[float]) -> float:
    """Return the 95th percentile by nearest rank, so that it's a wait that some write really had."""
    return sorted(waits_us)[ceil(0.95 * len(waits_us)) - 1]


def this_mode_is_quicker(run: PlaygroundRun) -> Iterator[str]:
    if not run.state["traffic"] or len(modes_of(run.system, run.state["settings"])) < 2:
        return
    modes, took_us = EveryMode(run), {}
    for mode in modes.modes:
        row, other = finish(modes.play(mode))
        faults = [(each["from_us"], each["until_us"] or float("inf")) for each in row["costs"]["faults"]]
        writes = [
            each for each in other.judges.ledger.lives.values() if each.is_mutation and each.outcome == "ok"
        ]
        healthy = [each for each in writes if not any(begin <= each.called_us < end for begin, end in faults)]
        took_us[mode.name] = [ok_after_us(each) for each in healthy or writes]
    totals = {
        name: each for name, each in modes.totals.items() if name != "Your run" and len(took_us[name]) > 1
    }
    slower = [name for name, each in totals.items() if mode_verdict.is_slower(each, [*totals.values()])]
    CONTROLLED["quicker"] += bool(slower)
    for name in slower:
        for measure in (mean, _p95):
            own_us = measure(took_us[name]) * ALIKE_WITHIN
            if all(own_us < measure(took_us[other]) for other in totals if other not in slower):
                yield f"{name} is called slower, but its mean or its slow tail is the best: {modes.says}"


def clauses_are_true(run: PlaygroundRun) -> Iterator[str]:
    yield from false_explanations(run)


CONTROLS: tuple[Control, ...] = (
    these_are_the_causes, no_fault_was_needed, the_ok_waited_for_this, it_waits_for_these, this_is_so_now,
    this_cures_it, this_mode_is_quicker, clauses_are_true,
)  # fmt: skip


def refuted(run: PlaygroundRun, controls: tuple[Control, ...] = CONTROLS) -> list[str]:
    """Return each claim about a run that its control refutes, after the control's name."""
    return [f"{control.__name__}: {found}" for control in controls for found in control(run)]


# --- walks ---

KINDS = (
    "textbook",
    "shards",
    "postgresql",
    "patroni",
    "mysql",
    "mariadb",
    "kafka",
    "kafka shards",
    "redis",
    "etcd",
)
_FAULTS = (
    *["kill {node}", "kill leader", "pause {node}"] * 2,
    *["set flush {slow} on {node}", "latency {node} {other} {slow}"] * 2,
    "kill followers", "cut {node} {other}", "partition {node}", "set apply {slow} on {node}",
    "restart {node}", "resume {node}", "heal", "promote {node}",
)  # fmt: skip
_TRAFFIC = {
    "none": (),
    "light": ("set keys 300", "load writes 5/s by 2"),
    "overload": ("set capacity 20/s", "set outstanding 10", "load writes 30/s by 2"),
}


def walk(kind: str, seed: int) -> PlaygroundRun:
    """Return a new playground after a few seeded faults and writes, with or without traffic."""
    draw, cluster = Random(f"claims/{kind}/{seed}"), kind.removesuffix(" shards")
    settings: dict[str, object] = {"nodes": draw.choice([2, 3, 3, 4, 5])}
    settings |= {"shards": 2} if kind == "kafka shards" else {}
    run, traffic = (
        new_run(cluster, seed, **settings),
        draw.choice(["none", "none", "none", "light", "overload"]),
    )
    is_textbook, nodes = run.system.name == "textbook", list(run.simulation.nodes)
    lines = [f"set {each}" for each in draw.choices(CLUSTERS[cluster][2], k=2)]
    lines += ["25" if cluster == "patroni" else "1", *_TRAFFIC[traffic], "3"]
    for number in range(draw.randint(1, 3)):
        node, other = draw.sample(nodes, 2)
        slow = draw.choice(["1s", "3s"] if is_textbook else ["100ms", "600ms", "3s"])
        pause = draw.choice(["0", "0.5", "2", "6"] + ["40"] * (traffic == "none"))
        lines += [draw.choice(_FAULTS).format(node=node, other=other, slow=slow), pause]
        if draw.random() < 0.7:
            lines += [f"write x {1000 + number}", draw.choice(["0.5", "3", "8"])]
    for line in lines:
        with suppress(CommandRefused):
            run.advance(run.now_us + round(float(line) * SECOND)) if line[0].isdigit() else run.command(line)
    return run


def described(run: Run) -> str:
    """Return a run as `played` in `walks.py` takes it, apart from its seed and its size."""
    given = "; ".join(f"{each.at_us / SECOND:g} {each.text}" for each in run.commands)
    return f"{run.scenario.settings['nodes']} nodes, until {run.now_us / SECOND:g}: {given}"


if __name__ == "__main__":
    for seed in range(*map(int, sys.argv[1:])):
        for kind in KINDS:
            for fault in refuted(run := walk(kind, seed)):
                print(f"{fault}\n    {kind} {seed}, {described(run)}", flush=True)
    print(dict(CONTROLLED))
