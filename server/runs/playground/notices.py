"""Chooses what the sentence, the bar and the card say about slow writes, and about OKs that mean less."""

from __future__ import annotations

from dataclasses import replace

from server.observers.analysis.subject import own_write
from server.observers.analysis.wait_parts import Wait
from server.observers.analysis.waits import Trend
from server.observers.guarantees import Life
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.waits import concession, held_by, rule, stopped_watermark, wait_of
from server.observers.schema.cluster import ClusterState
from server.observers.schema.playground import WaitNotice
from server.simulator.cluster.phrases import duration, to_two_digits


def has_write_traffic(state: ClusterState) -> bool:
    """Return whether any client writes in the background."""
    return any(each["load"]["write"] for each in state["clients"].values())


def notice(run: Context, has_traffic: bool) -> WaitNotice | None:
    """Return the notice about the own write if that was the last command, or else about the traffic."""
    account = run.account
    own = own_write(account)
    # A write that a repair has released is the result of that repair.
    is_own = own is not None and (own.returned_sequence or own.called_sequence) > account.command_sequence
    found = _of_own_write(run, own) if own and (is_own or own.outcome == "pending") else None
    trend = account.waits.trend
    if trend and account.leader(trend.example.write.shard) == trend.example.leader:
        # Hanging background writes are told even after the traffic has stopped, and before a slow own write.
        is_hung = trend.example.write.outcome == "pending"
        if (found is None and has_traffic) or (is_hung and not (found and found["is_stopped"])):
            found = _of_trend(run, trend)
    if found is None and (has_traffic or (own and is_own and own.is_acknowledged)):
        found = _of_weaker_oks(run, own.operation if own and not has_traffic else None)
        wait = wait_of(run, own) if own and not has_traffic else None
        if (
            found and wait and account.family.followers_fetch
        ):  # No timeout in its words says how long it took.
            found["says"] = f"The OK took {duration(wait.total_us)}. {found['says']}"
    if found is not None:
        for name in ("title", "says", "detail"):
            found[name] = run.system.wording.say(found[name])
    return found


def _notice(
    title: str, says: str, detail: str, operation: int | None, *, is_stopped: bool = False
) -> WaitNotice:
    return {"title": title, "says": says, "detail": detail, "operation": operation, "is_stopped": is_stopped}


def _of_own_write(run: Context, write: Life) -> WaitNotice | None:
    if (wait := wait_of(run, write)) is None or write.operation in run.account.judges.lost:
        return None
    cause, detail = held_by(run, wait), rule(run, wait)
    if write.outcome == "ok":
        if _has_led_to_fallback(run, wait):
            return None
        which = "" if write.operation == run.account.last_operation else f" for {write.noun}"
        says = f"The OK{which} took {duration(wait.total_us)}, because it waited for {cause}."
        return _notice("A write was slow", says, detail, write.operation)
    obstacle = run.account.obstacle(write)
    # The summary and the card already tell of a write that has failed, or can't succeed.
    if write.outcome != "pending" or (obstacle and obstacle.is_stuck):
        return None
    if all(stage == "outage" for stage, _ in wait.causes):
        return None  # Those nodes are back, or it would be stuck, so the OK is about to come.
    if wait.is_given_up or wait.total_us < run.account.waits.scale.overdue_us:
        return None
    detail = stopped_watermark(replace(run, shard=write.shard)) or detail
    says = f"The OK for {write.noun} is still waiting for {cause}."
    return _notice("Writes are waiting", says, detail, write.operation, is_stopped=True)


def _of_trend(run: Context, trend: Trend) -> WaitNotice | None:
    wait, writes = trend.example, "Writes" if trend.is_general else "Some writes"
    cause, detail = held_by(run, wait, trend.causes, is_many=True), rule(run, wait)
    number = wait.write.operation
    if wait.write.outcome != "ok":
        says = f"{writes} are waiting for {cause}."
        if stopped := stopped_watermark(replace(run, shard=wait.write.shard)):
            detail = "New writes with acks=all are refused, and earlier ones keep waiting."
            return _notice("Writes are refused", stopped, detail, number, is_stopped=True)
        return _notice("Writes are waiting", says, detail, number, is_stopped=True)
    if _has_led_to_fallback(run, wait):
        return None
    took = f"{writes} now take about {duration(to_two_digits(trend.mean_us))}"
    return _notice("Writes are slow", f"{took}, because they wait for {cause}.", detail, number)


def _has_led_to_fallback(run: Context, wait: Wait) -> bool:
    """Return whether a wait made its leader fall back. The notice is then about the fallback."""
    return wait.write.shard in run.account.fallbacks and wait.is_given_up


def _of_weaker_oks(run: Context, own: int | None) -> WaitNotice | None:
    """Tell of a fallback, or of OKs for writes that nobody can read."""
    account = run.account
    for shard in (*account.fallbacks, *(shard for _, shard in account.in_sync)):
        samples = (each for each in reversed(account.waits.samples) if each.shard == shard)
        example = own or next((each.operation for each in samples if each.is_acknowledged), None)
        where = f"Shard {shard}: " if account.cluster.shard_count > 1 else ""
        if (fallback := account.fallbacks.get(shard)) and fallback.ok_count:
            title, says = concession(run, fallback)
            risk = f"{fallback.leader} now waits for nobody, so a failover can lose writes that got an OK."
            if account.family.writes_choose_wait:
                risk = "A client has to check WAIT's result to know how many followers have its write."
            elif needed := fallback.concession.needed:
                risk = f"An OK now only promises that {needed + 1} nodes have the write."
            return _notice(title, where + says, risk, example)
        if example and (stopped := stopped_watermark(replace(run, shard=shard))):
            detail = (
                "Writes with acks=1 still get their OK, but consumers only read up to the high watermark."
            )
            return _notice("New writes are hidden", where + stopped, detail, example)
    return None
