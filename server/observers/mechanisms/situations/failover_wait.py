"""A person's write, or all the traffic, had to wait for a leader."""

from __future__ import annotations

from server.observers.analysis.wait_parts import Part, Stage
from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Bar, Situation, SituationKind, Subject
from server.observers.narration.client_names import Naming
from server.observers.narration.words import listed
from server.simulator.cluster import events
from server.simulator.cluster.phrases import capital, duration

KIND = SituationKind(Mechanism("failover-wait", "the downtime of a failover", "lessons/outage"))
NAMED_SHARE = 0.02
"""A shorter part isn't worth its words."""
_STEPS = {
    "detection": "to notice that {} was gone", "operator": "until you promoted {}", "election": "to elect {}",
    "promotion": "for {} to take over", "outage": "until {} was back", "discovery": "to find {}",
}  # fmt: skip
_TAKING_OVER: dict[str, Stage] = {"silence": "election", "timed out": "election", "resumed": "outage"}


def takeover_during(run: Context, write: Life) -> events.LeaderStarted | None:
    """Return the start of the leader that said OK to a write, if that came after the call."""
    span = write.called_sequence, write.returned_sequence or 0
    return run.timeline.last(events.LeaderStarted, *span, node=write.confirmed_by, shard=run.shard)


def of_write(run: Context, write: Life) -> Situation | None:
    """Return the situation if a write got its OK late, from a leader that started meanwhile."""
    if (started := takeover_during(run, write)) is None or write.returned_us is None:
        return None
    retry = run.timeline.last(events.OperationRetried, operation=write.operation)
    # The last attempt shows what a write takes here when it goes straight to a leader.
    sent_us = max(retry.at_us if retry else 0, started.at_us - run.account.setting("client-latency"))
    if sent_us - write.called_us < run.account.waits.scale.slow_us:
        return None
    took, usual = (duration(write.returned_us - us) for us in (write.called_us, sent_us))
    what = f"{started.node} to come back" if started.how == "resumed" else "a new leader"

    def short(name: Naming) -> str:
        client = name(write.client)
        who = "you" if client.its == "your" else "the write"
        whose = capital(client.its if who == "you" else "the")
        return f"{whose} OK took {took} instead of {usual}, because {who} had to wait for {what}."

    parts = _parts(run, started, write.called_us, sent_us, write.returned_us)
    bar = Bar("Client", f"got its OK after {took}", parts)
    return KIND(
        run,
        Subject((started.node,), started.node, write),
        short=short,
        long=_told(run, started, parts),
        bars=[bar],
    )


def of_traffic(run: Context) -> Situation | None:
    """Return the situation if steady writes have got going again since the last command."""
    if (stop := run.account.measures.stop) is None or stop.started.node != run.account.leader():
        return None
    write, started = stop.write, stop.started
    if write.returned_us is None or (write.returned_sequence or 0) < run.account.command_sequence:
        return None
    took, logged_us = duration(stop.length_us), write.records[-1].created_us
    found_us = logged_us if logged_us >= started.at_us else write.confirmed_us or 0
    if found_us - stop.from_us < run.account.waits.scale.slow_us + run.account.setting("client-latency"):
        is_planned = not run.account.takeovers[started.sequence].noticed_us
        return (
            KIND(run, Subject((started.node,), started.node), short="Writes didn't stop.", long=())
            if is_planned
            else None
        )
    parts = _parts(run, started, stop.from_us, found_us, write.returned_us)
    subject, bar = Subject((started.node,), started.node), Bar("Clients", f"got no OK for {took}", parts)
    is_repeat = stop.earlier_us > run.account.waits.scale.overdue_us
    short = f"Writes stopped for {took}{f', and last time for {duration(stop.earlier_us)}' * is_repeat}."
    return KIND(run, subject, short=short, long=_told(run, started, parts), bars=[bar])


def _parts(
    run: Context, started: events.LeaderStarted, from_us: int, found_us: int, ok_us: int
) -> list[Part]:
    """Split a wait at the takeover's steps. A step that was over before the wait began gets no part."""
    how, new = run.account.takeovers[started.sequence], started.node
    first: tuple[Stage, str] = (
        ("operator", new) if started.how == "promoted" else ("detection", how.old or "")
    )
    then = _TAKING_OVER.get(how.reason, "promotion")
    marks = [
        (how.noticed_us, *first),
        (started.at_us, then, new),
        (found_us, "discovery", new),
        (ok_us, "write", new),
    ]
    parts = []
    for until_us, stage, node in marks:
        if until_us > from_us:
            parts.append(Part(stage, node, until_us - from_us))
            from_us = until_us
    return parts


def _told(run: Context, started: events.LeaderStarted, parts: list[Part]) -> list[str]:
    least_us = NAMED_SHARE * sum(each.time_us for each in parts)
    steps = [
        f"{duration(us)} {_STEPS.get(stage, 'for the write itself').format(node)}"
        for stage, node, us in parts
        if us >= least_us
    ]
    told, how = [f"It took {listed(steps)}."], run.account.takeovers[started.sequence]
    longest = max(parts, key=lambda each: each.time_us).stage
    if longest == "discovery" and run.account.setting("discovery") == "names":
        told.append(
            f"Clients look the leader up by name, and keep the old answer for {run.time('name-cache')}."
        )
    elif parts[0].stage == "detection" and duration(parts[0].time_us) != duration(how.waited_us):
        told.append(
            f"That timeout counts from {how.old}'s last sign of life, not from the start of this wait."
        )
    return told
