"""Why is a write slow? Puts the account of its wait into words, for the sentence, the card and *Why?*."""

from __future__ import annotations

from collections.abc import Sequence

from server.observers.analysis.fallbacks import Fallback
from server.observers.analysis.wait_parts import Cause, Stage, Wait
from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.leaders import awaited
from server.observers.narration.words import listed
from server.simulator.cluster.phrases import EXACT, conjugated, counted, duration, plural, them

SLOW = Question[Wait](
    "wait",
    "obstacle",
    lambda run, wait: Clause(
        nodes=tuple(node for _, node in wait.causes), other=wait.leader, operation=wait.write.operation
    ),
)
_TROUBLES = {"paused": "frozen"}
_OWN_RULES = {
    "client": "A write and its OK both have to cross that link.",
    "queue": "{leader} handles one request at a time, so the others queue up.",
    "lock": "A write keeps its key locked until it gets its OK.",
    "disk": "{leader} only says OK once the write is on its own disk.",
    "replay": "{leader} only says OK once it has applied the write.",
}
"""The rules behind the stages that involve no follower."""


def wait_of(run: Context, write: Life) -> Wait | None:
    """Return the wait of a write that was slow, or already is."""
    return run.account.waits.of(write, run.account, run.now_us)


def replay_word(run: Context) -> str:
    """Return the verb for making a copy readable. Only a log of bytes is said to be replayed."""
    return "replay" if run.account.family.writes_choose_level else "apply"


def held_by(run: Context, wait: Wait, causes: Sequence[Cause] = (), *, is_many: bool = False) -> str:
    """Return what follows "it waits for": `B's disk`, `the links to B and C`, `B to replay them`."""
    stages: dict[Stage, list[str]] = {}
    for stage, node in causes or wait.causes:
        stages.setdefault(stage, []).append(node)
    it, its = ("them", "their") if is_many else ("it", "its")
    is_past = not is_many and wait.write.outcome != "pending"
    word = "and" if wait.needs_all or any(node == wait.leader for _, node in wait.causes) else "or"
    whose = f"{wait.leader}'s" if run.account.cluster.shard_count > 1 else "the"
    phrases: list[str] = []
    absence = ""
    for stage, blamed in sorted(stages.items(), key=lambda each: each[0] in ("outage", "lock")):
        nodes, are_away = sorted(blamed), ""
        if stage == "outage":
            nodes, are_away = _outage(run, wait, nodes, is_past=is_past, needs_all=word == "and")
        who, count = listed(nodes, word), len(nodes) if word == "and" else 1
        if stage == "outage" and word == "or" and phrases:
            absence = f" while {listed(nodes)} {are_away}"  # They could have spared it the wait.
            continue
        owners = listed([f"{node}'s" for node in nodes], word)
        if phrases:
            phrases.append(", and for " if stage == "lock" else f" {word} for ")
        phrases.append({
            "client": f"the client's link to {who}",
            "network": f"{whose} {plural(count, 'link')} to {who}",
            "disk": f"{owners} {plural(count, 'disk')}",
            "replay": f"{who} to {replay_word(run)} {it}",
            "delay": f"{owners} send-delay",
            "queue": f"{its} turn at {who}",
            "lock": f"{'earlier writes' if is_many else 'an earlier write'} to the same key",
            "outage": f"{who}, which {are_away}",
            "timeout": f"{who} until {wait.leader} {'goes' if is_many else 'went'} on without {them(nodes)}",
        }[stage])  # fmt: skip
    return "".join(phrases) + absence


def _outage(
    run: Context, wait: Wait, nodes: list[str], *, is_past: bool, needs_all: bool
) -> tuple[list[str], str]:
    """Return the absent nodes that a wait depends on, and what follows their names: `are dead`."""
    present = {each: run.account.rules.trouble(wait.leader, each, wait.write.shard) for each in nodes}
    still_away = [each for each in nodes if present[each]]
    is_over = is_past or not still_away
    if not is_over and still_away != nodes:
        # Some are back. If any one node will do, the OK now only waits for those to catch up.
        is_over = not needs_all
        nodes = still_away if needs_all else [each for each in nodes if each not in still_away]
    if is_over:
        troubles = [wait.troubles.get(node, "away") for node in nodes]
    else:
        # A wait's troubles are those with the newest leader, and this write may wait at an older one.
        troubles = [present[node] or "away" for node in nodes]
    words = listed([_TROUBLES.get(each, each) for each in dict.fromkeys(troubles)], "or")
    return nodes, f"{conjugated(len(nodes), 'were' if is_over else 'are')} {words}"


def rule(run: Context, wait: Wait) -> str:
    """Say why an OK has to wait for its causes; empty if it no longer does."""
    account, leader = run.account, wait.leader
    if all(node == leader for _, node in wait.causes):
        return _OWN_RULES.get(wait.causes[0][0], "").format(leader=leader)
    condition, level = account.rules.condition(leader, wait.write.replication, wait.write.shard)
    if not condition.needed:
        return ""
    if account.family.followers_fetch:
        return f"acks=all waits for the whole ISR, whatever {run.switch('min-in-sync')} is."
    who_has = f"{awaited(condition)} {'have' if condition.needed > 1 else 'has'}"
    if account.family.writes_choose_wait:
        return f"WAIT returns once {who_has} the write."
    if level == "applied" and (name := run.name_of("commit-level")) and not wait.write.replication:
        value = run.system.parameters[name].from_settings(account.cluster.settings_of(leader))
        return f"With {name} at {value}, an OK waits until {who_has} replayed the write."
    return f"An OK waits until {who_has} {had(level, 'the write')}."


def had(level: str, noun: str) -> str:
    """Return what follows "B has" at a level: `it on disk`."""
    return {"received": noun, "flushed": f"{noun} on disk"}.get(level, f"applied {noun}")


def concession(run: Context, fallback: Fallback) -> tuple[str, str]:
    """Return a few words for a fallback, and the sentences that name it and count its OKs."""
    leader, (reason, needed, absent, timeout_us) = fallback.leader, fallback.concession
    family, after = run.account.family, f"after {duration(timeout_us, EXACT)}"
    if reason == "timeout" and family.writes_choose_wait:
        title, says = "WAIT times out", f"WAIT gives up on {listed(absent)} {after}, but the write stays."
    elif reason == "timeout":
        title, says = "Fell back to async", f"Semi-sync timed out {after}, so {leader} fell back to async."
    else:
        gone = "out of the ISR" if family.followers_fetch else "out of sync"
        left = f"only waits for {counted(needed, 'follower')}" if needed else "waits for nobody"
        title = "Fewer copies" if needed else "No copies"
        says = f"{listed(absent)} {conjugated(len(absent), 'are')} {gone}, so {leader} {left}."
    if fallback.uncopied_count:
        says += f" Since then, {counted(fallback.uncopied_count, 'write')} got an OK without a copy."
    return title, says


def minimum_in_sync(run: Context) -> str:
    """Return `2`, or `3, capped at the 2 replicas`: Kafka has capped the minimum since 3.7."""
    minimum, size = run.account.setting("min-in-sync"), len(run.account.placed[run.shard])
    return f"{minimum}, capped at the {counted(size, 'replica')}" if minimum > size else str(minimum)


def stopped_watermark(run: Context) -> str:
    """Say that too few are in sync for readers to see new writes; empty if they can."""
    view = run.account.in_sync.get((run.account.leader(run.shard) or "", run.shard))
    if view is None or not view.is_frozen:
        return ""
    minimum = f"{run.switch('min-in-sync')} ({minimum_in_sync(run)})"
    only = f"Only {listed(view.in_sync)} {conjugated(len(view.in_sync), 'are')} in the ISR"
    return f"{only}, fewer than {minimum}, so the high watermark has stopped."


@SLOW.answered_by(Mechanism("slow-write", "", ""))
def _slow(run: Context, wait: Wait) -> Story:
    write, took, cause = wait.write, duration(wait.total_us), held_by(run, wait)
    waits = "it waited" if wait.is_given_up else "it's waiting"
    first = {
        "ok": f"The OK for {write.noun} took {took}: it waited for {cause}.",
        "pending": f"There's no OK for {write.noun} after {took}: {waits} for {cause}.",
    }.get(write.outcome, f"The client gave up on {write.noun} after {took}: it was waiting for {cause}.")
    blamed = {node for _, node in wait.causes}
    others = [each for each in wait.lanes if each.node not in blamed and each.ready_us is not None]
    if not others or blamed == {wait.leader}:
        return story(first)
    names, word = listed([each.node for each in others]), "within" if len(others) > 1 else "after"
    took = duration(max(each.ready_us or 0 for each in others))
    says = f"{names} had {had(wait.level, 'it')} {word} {took}"
    uncounted = [each.node for each in others if not each.counts]
    if uncounted and any(each.counts for each in wait.lanes):
        says += f", but {listed(uncounted)} didn't count"
    return story(first, f"{says}.")
