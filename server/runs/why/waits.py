"""The picture and the offer that *Why?* has for a slow write: its wait as bars, and a tested remedy."""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from typing import TypedDict

from server.observers.analysis.fallbacks import copies_at_ok
from server.observers.analysis.wait_parts import Part, Wait
from server.observers.guarantees import Life
from server.observers.language import print_command
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Bar
from server.observers.mechanisms.waits import had, replay_word, stopped_watermark, wait_of
from server.observers.narration.words import listed, named
from server.observers.schema.traffic import OfferState
from server.observers.view.remedies import offer, repair
from server.runs.run.rerun import Rerun
from server.runs.run.trial import Budget, Trial
from server.runs.why.outcomes import context
from server.simulator.cluster.commands import CommandRefused, SetSetting, Write
from server.simulator.cluster.phrases import duration
from server.work import Work

PROBES = 8
"""How many test writes a remedy gets. A follower may have to catch up first."""
TRIAL_EVENTS_MAX = 30_000
_SETTINGS = {"disk": ("flush",), "replay": ("apply", "apply-delay"), "queue": ("capacity",)}
"""The settings that can slow each stage down."""


class WaitSegment(TypedDict):
    """One part of a bar."""

    stage: str
    label: str
    time_us: int


class WaitBar(TypedDict):
    """The client's wait, or a follower's progress meanwhile. All bars begin at the call."""

    name: str
    says: str
    segments: list[WaitSegment]


def drawn(run: Context, bar: Bar) -> WaitBar:
    """Return a situation's bar as a page shows it."""
    return {"name": bar.name, "says": run.system.wording.say(bar.says), "segments": _segments(run, bar.parts)}


def _segments(run: Context, parts: Iterable[Part], leader: str = "") -> list[WaitSegment]:
    return [
        {"stage": stage, "label": _label(run, stage, node, leader), "time_us": us}
        for stage, node, us in parts
    ]


def _label(run: Context, stage: str, node: str, leader: str) -> str:
    ended = (
        f"{node} left the ISR" if run.account.family.followers_fetch else f"{leader or 'the leader'} gave up"
    )
    label = {
        "search": "reaching the leader", "client": "client's link", "lock": "locked key",
        "delay": "send-delay", "network": f"link to {node}", "replay": f"{node}'s {replay_word(run)}",
        "outage": f"{node} unavailable", "timeout": f"until {ended}",
        "detection": "noticing", "operator": "until your promotion", "election": f"electing {node}",
        "promotion": f"{node} taking over", "discovery": f"finding {node}", "write": "the write itself",
    }.get(stage, f"{node}'s {stage}")  # fmt: skip
    return run.system.wording.say(label)


def bars(run: Context, wait: Wait) -> list[WaitBar]:
    """Return the bar of a write's wait, and then one for each follower."""
    write, leader = wait.write, wait.leader
    says = f"{'has' if write.outcome == 'pending' else 'had'} no OK after {duration(wait.total_us)}"
    if write.outcome == "ok":
        holders = listed(sorted([leader, *copies_at_ok(write)]))
        says = f"got its OK after {duration(wait.total_us)}, with the write on {holders}"
    found: list[WaitBar] = [{"name": "Client", "says": says, "segments": _segments(run, wait.parts, leader)}]
    absent = sorted(node for stage, node in wait.causes if stage == "outage")
    for segment in found[0]["segments"]:
        if segment["stage"] == "outage" and len(absent) > 1:  # The client waits for each of them alike.
            segment["label"] = _label(run, "outage", listed(absent), leader)
    for lane in wait.lanes:
        says = "hadn't confirmed it" if write.outcome != "pending" else "hasn't confirmed it"
        if lane.ready_us is not None:
            says = f"had {had(wait.level, 'it')} after {duration(lane.ready_us)}"
            if sum(each.time_us for each in lane.parts) > lane.ready_us + run.account.waits.scale.slow_us:
                says += f", and then had to tell {leader}"  # That's why its bar goes on for longer.
        says += "" if lane.counts else " (not waited for)"
        found.append({"name": lane.node, "says": says, "segments": _segments(run, lane.parts, leader)})
    return found


def tested_remedy(copy: Rerun, write: Life) -> Work[OfferState | None]:
    """Return the offer that ends a write's trouble, if it does so on a copy of the run, which plays on."""
    run = context(copy, write.shard)
    if (remedy := _remedy(run, write)) is None:
        return None
    result = "a write then took {}"
    if run.account.cluster.shard_count > 1:
        result = copy.system.wording.say(f"a write to shard {run.shard} then took {{}}")
    if run.shard in run.account.fallbacks:
        ended = "WAIT stopped timing out" if run.account.family.writes_choose_wait else "the fallback ended"
        result = ended + ". A write then took {}"
    elif stopped_watermark(run):
        result = "the high watermark moved again"
    wait = wait_of(run, write)
    took_us = yield from _probe_wait_us(copy, write, remedy["commands"], wait.total_us // 2 if wait else 0)
    if took_us is None:
        return None
    note = f"We tried that on a copy of this run, and {result.format(duration(took_us))}."
    return {**remedy, "label": copy.system.wording.say(remedy["label"]), "note": note}


def _probe_wait_us(copy: Rerun, write: Life, lines: list[str], enough_us: int) -> Work[int | None]:
    """Return a write's wait after some commands, or None if they don't help.

    A lesser cause may still slow it down. Then the last test write has to be quicker than `enough_us`."""
    trial, probe, best_us = Trial(copy, Budget(TRIAL_EVENTS_MAX)), None, None
    with suppress(CommandRefused):  # This includes `OverBudget`.
        trial.give(*lines)
        for _ in range(PROBES + 1):
            yield from trial.play_to(copy.now_us + copy.account.waits.scale.overdue_us)
            run, best_us = context(copy, write.shard), None
            if probe and probe.is_acknowledged and not _has_weak_oks(run):
                took_us = (probe.returned_us or 0) - probe.called_us
                if wait_of(run, probe) is None:
                    return took_us
                best_us = took_us if took_us < enough_us else None
            trial.give(print_command(Write(write.key, "1", write.client)))
            is_early = write.shard in copy.account.fallbacks  # Its wait would be that of the fallback.
            probe = None if is_early else copy.judges.life(copy.simulation.operation_count)
    return best_us


def _has_weak_oks(run: Context) -> bool:
    return run.shard in run.account.fallbacks or bool(stopped_watermark(run))


def _remedy(run: Context, write: Life) -> OfferState | None:
    """Return the commands that give the slow stages their usual speed, and bring absent followers back."""
    account, defaults, wait = run.account, run.system.defaults, wait_of(run, write)
    if not (wait or _has_weak_oks(run)) or (leader := account.leader(run.shard)) is None:
        return None
    needs_repair = wait is None or any(stage in ("outage", "timeout") for stage, _ in wait.causes)
    needs_repair |= run.shard in account.fallbacks
    found = repair(account, account.placed[run.shard]) if needs_repair else None
    if found and not (wait and wait.needs_all):
        return found
    causes = [*wait.causes] if wait else []
    if fallback := account.fallbacks.get(run.shard):
        causes += [("timeout", node) for node in fallback.concession.absent]
    lines: dict[str, str] = {}
    for stage, node in causes:
        names = _SETTINGS.get(stage, sum(_SETTINGS.values(), ()) if stage == "timeout" else ())
        for name in (each for each in names if account.setting(each, node) != defaults.value(each)):
            lines[print_command(SetSetting(name, defaults.value(name), node))] = node
        if stage in ("client", "network", "timeout"):
            end, name = (write.client, "client-latency") if stage == "client" else (leader, "latency")
            usual_us = int(defaults.value(name))
            if account.setting(name) > usual_us:
                lines[print_command(SetSetting(name, usual_us))] = "the network"
            if max(run.delay_us(end, node), run.delay_us(node, end)) > usual_us:
                lines[f"latency {named(end)} {node} {usual_us}us"] = "the network"
    if not lines:
        return found
    label = f"{found['label']}, and speed" if found else "Speed"
    first = found["commands"] if found else []
    return offer(f"{label} up {listed(sorted({*lines.values()}))}", *first, *lines)
