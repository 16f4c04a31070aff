"""The words and the fill of the two meters in the clients' bar."""

from __future__ import annotations

from server.observers.schema.traffic import MeterState, OutcomeRates, TrafficSample
from server.observers.view.shortfalls import KINDS, OperationKind
from server.simulator.cluster.phrases import number
from server.simulator.cluster.settings import SECOND

OVERDUE_US = SECOND
"""Requests aren't piling up until one has waited this long."""
HELD_BACK_SHARE = 0.8
"""If clients send less than this share of their rate, the meter counts against that rate."""


def stopped_meter(kind: OperationKind, failure: str) -> MeterState:
    """Return the meter for requests that have only just stopped getting through."""
    return {"says": [f"{kind.title()}s {failure}"], "share": 0, "is_short": True}


def new_rate_meter(kind: OperationKind, asked: float) -> MeterState:
    """Return the meter for a rate that's too new to have filled the window."""
    rate = rounded(asked)
    says = [f"Sending {rate} {kind}s a second…", f"Sending {rate} {kind}s/s", f"{rate} {kind}s/s"]
    return {"says": says, "share": 0, "is_short": False}


def measured_meter(
    kind: OperationKind, sample: TrafficSample, failure: str, wanted: float, *, is_settled: bool
) -> MeterState:
    """Return the meter for a sample.

    `failure` says what happens to those that don't get through, and is empty if all do. `wanted` is the rate
    that was asked for if clients may hold requests back, or else 0. Until the rates have settled after a
    change, an empty `failure` doesn't rule out that requests pile up."""
    rates = sample[kind]
    through, sent = rates["answered"] + rates["stored"], rates["started"]
    if not failure and through < sent / 2 and rates["waiting_us"] >= OVERDUE_US:
        failure = "are waiting"  # This is clear even before the rates have settled after a change.
    outcome = "are answered" if kind == "read" else "are stored" if rates["stored"] else "get an OK"
    if failure and sent < HELD_BACK_SHARE * wanted:
        if through and rounded(through) == rounded(sent):
            outcome = "are sent"  # No request fails, because the clients hold the rest back.
        sent = wanted
    # After a failover, all new requests get through while older ones still time out.
    has_recovered = through > 0 and through + rates["unanswered"] > sent + 1 and through >= sent - 1
    is_short = bool(failure) and not has_recovered
    words, share = _of(kind, through, sent, is_short), min(1, through / sent) if sent else 0
    if not is_short and rounded(through) == rounded(sent):
        share = 1  # Equal figures fill the track.
    elif not is_short and through and sent and (is_settled or through > sent):
        # The two counts only differ by the requests that were on their way at the window's ends.
        words, share = f"All {rounded(sent)} {kind}s", 1
    says = [f"{words} a second {outcome}", f"{words} a second", f"{words}/s"]
    if kind == "read" and (percent := sample["stale_percent"]):
        briefest = words.removesuffix(" reads")
        says = [f"{each}, {percent}% stale" for each in (*says, briefest)] + says[-1:]
    if is_short and through >= sent > 0:
        says = [f"Some {kind}s {failure}", f"{kind.title()}s {failure}"]
    return {"says": says, "share": round(share, 2), "is_short": is_short}


def served_rate(sample: TrafficSample, meters: dict[str, MeterState]) -> float:
    """Return the total of the counts that settled meters show: those sent, if all of them get through."""
    total = 0.0
    for kind in KINDS:
        through = sample[kind]["answered"] + sample[kind]["stored"]
        if kind in meters:
            total += through if meters[kind]["is_short"] or not through else sample[kind]["started"]
    return round(total, 1)


def share_words(kind: OperationKind, rates: OutcomeRates, is_short: bool) -> str:
    """Return how many of the requests that were sent got through: `2 of 4 writes`."""
    return _of(kind, rates["answered"] + rates["stored"], rates["started"], is_short)


def _of(kind: OperationKind, through: float, sent: float, is_short: bool) -> str:
    if is_short and through < sent and rounded(through) == rounded(sent):
        return f"{through:g} of {sent:g} {kind}s"  # Rounding would hide the shortfall.
    if through > sent and rounded(through) != rounded(sent):
        return f"{rounded(through)} {kind}s"  # A backlog is draining.
    return f"{rounded(through)} of {rounded(sent)} {kind}s"


def rounded(rate: float) -> str:
    """Return a rate as the page's `roundedRate` does."""
    return number(round(rate, 1) if rate < 1 else int(rate + 0.5))
