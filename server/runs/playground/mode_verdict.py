"""Says how the modes of one run did, from their figures."""

from __future__ import annotations

from math import inf

from server.observers.schema.costs import CostFigures
from server.observers.view.costs import LONGER_STOP_US
from server.simulator.cluster.phrases import counted, duration, listed, number, to_two_digits

SLOWER_FROM = 1.25
"""A usual wait counts as longer from this multiple of the shortest."""
SLOWED_FROM = 1.5
"""A fault has slowed a mode down from this multiple of its healthy wait."""
STALER_PERCENT = 50
"""Most modes have some stale reads, so only a mode with this many points more is named."""


def summary(totals: dict[str, CostFigures], part: str = "this run", whole: str = "") -> str:
    """Return how some modes did in `part`. The mode named `whole` has the whole run's figures instead."""
    everyone = list(totals.values())
    groups = {"the whole run": [whole] if whole else [], part: [each for each in totals if each != whole]}
    return " ".join(
        _sentences({name: totals[name] for name in names}, everyone, where)
        for where, names in groups.items()
        if names
    )


def _sentences(totals: dict[str, CostFigures], everyone: list[CostFigures], part: str) -> str:
    """Return a sentence on how some modes did, and one on those that a fault slowed down."""
    quickest_first = sorted(totals, key=lambda name: _usual_us(totals[name], everyone) or inf)
    clauses = {name: _clause(totals[name], everyone) for name in quickest_first}
    slowed = _slowed_by_a_fault(totals, everyone)
    if slowed and not any(clauses.values()):
        return f"During a fault in {part}, {slowed}."
    says = f"In {part}, {_outcomes(clauses, list(totals), everyone)}."
    return f"{says} During a fault, {slowed}." if slowed else says


def _outcomes(clauses: dict[str, str], names: list[str], everyone: list[CostFigures]) -> str:
    """Join the modes' clauses, or say that nothing sets the modes apart."""
    alike = set(clauses.values())
    if len(names) == 1 or len(alike) > 1:
        return _joined(clauses) or f"{listed(names)} did about as well as the others"
    same = f"{listed(names)} did about the same"
    if any(_has_longer_median(each, everyone) for each in everyone):
        same = "no mode was clearly quicker, because a shorter usual wait came with longer slow ones"
    return f"{same}: each {shared}" if (shared := alike.pop()) else same


def _slowed_by_a_fault(totals: dict[str, CostFigures], everyone: list[CostFigures]) -> str:
    """Say which modes a fault slowed down. One that it stopped is only named beside one that did alike."""
    told = {_in_a_fault(own) for own in totals.values() if not _stopped(own, everyone)}
    says = _joined({name: _in_a_fault(own) for name, own in totals.items() if _in_a_fault(own) in told})
    is_the_only_one = len(everyone) > 1 and sum(bool(_in_a_fault(each)) for each in everyone) == 1
    return f"only {says}" if says and is_the_only_one else says


def _joined(clauses: dict[str, str]) -> str:
    """Put each mode before its clause. Those that did alike share one."""
    alike = {clause: [name for name in clauses if clauses[name] == clause] for clause in clauses.values()}
    return "; ".join(f"{listed(names)} {clause}" for clause, names in alike.items() if clause)


def _roughly(time_us: int) -> str:
    """Round as the rows do."""
    return duration(to_two_digits(time_us))


def _usual_us(own: CostFigures, everyone: list[CostFigures]) -> int | None:
    """Return the wait to rank a mode by: the healthy one, unless the run had a fault from its start."""
    if all("healthy_wait_us" in each for each in everyone):
        return own["healthy_wait_us"]
    return own.get("fault_wait_us", own["wait_us"])


def _quickest(everyone: list[CostFigures]) -> CostFigures:
    return min(everyone, key=lambda each: _usual_us(each, everyone) or inf)


def _has_longer_median(own: CostFigures, everyone: list[CostFigures]) -> bool:
    usual_us, least_us = _usual_us(own, everyone), _usual_us(_quickest(everyone), everyone)
    return usual_us is not None and least_us is not None and usual_us > SLOWER_FROM * least_us


def is_slower(own: CostFigures, everyone: list[CostFigures]) -> bool:
    """Return whether a mode is slower than the quickest: by its median, and no better by its other waits.

    Under overload, a mode can have the shortest median and yet the longest mean and slow tail."""
    quickest = _quickest(everyone)
    is_mean_better = own.get("mean_wait_us", inf) < quickest.get("mean_wait_us", 0)
    is_tail_better = own.get("p95_wait_us", inf) < quickest.get("p95_wait_us", 0)
    return _has_longer_median(own, everyone) and not (is_mean_better or is_tail_better)


def _stopped(own: CostFigures, everyone: list[CostFigures]) -> bool:
    """Return whether a mode stopped for longer than the others. One slow write's wait isn't a stop."""
    if own["stopped_us"] < SLOWED_FROM * (own.get("healthy_wait_us") or 0):
        return False
    return own["stopped_us"] > min(each["stopped_us"] for each in everyone) + LONGER_STOP_US


def _stale_percent(own: CostFigures) -> float:
    return 100 * own["stale"] / (own["reads"] or 1)


def _clause(own: CostFigures, everyone: list[CostFigures]) -> str:
    """Say what a mode did well, and then what it cost."""
    if own["wait_us"] is None:
        return "confirmed no writes"
    parts = _merits(own, everyone), _costs(own, everyone)
    return " but ".join(listed(each) for each in parts if each)


def _merits(own: CostFigures, everyone: list[CostFigures]) -> list[str]:
    has_waited = _usual_us(own, everyone) is None or _has_longer_median(own, everyone)
    merits = []
    if not has_waited and any(is_slower(each, everyone) for each in everyone):
        merits.append("answered sooner")
    # That nothing was lost is worth saying if another mode lost something, or if there's nothing else to say.
    is_notable = any(each["lost"] for each in everyone) or not (merits or has_waited)
    if own["failovers"] and not own["lost"] and is_notable:
        merits.append("lost nothing")
    return merits


def _costs(own: CostFigures, everyone: list[CostFigures]) -> list[str]:
    usual_us, costs = _usual_us(own, everyone), []
    if own["lost"]:
        costs.append(f"lost {counted(own['lost'], 'write')}")
    if _stopped(own, everyone):
        costs.append(f"stopped writes for {number((own['stopped_us'] + 50_000) // 100_000 / 10, 3)} s")
    elif usual_us is None:
        costs.append("left most writes without an OK")
    elif is_slower(own, everyone):
        is_one_of_two = "fault_wait_us" in own and usual_us == own.get("healthy_wait_us")
        costs.append(f"waited {_roughly(usual_us)}{' while healthy' if is_one_of_two else ''}")
    if _stale_percent(own) > STALER_PERCENT + min(map(_stale_percent, everyone)):
        costs.append(f"had {number(_stale_percent(own), 1)}% stale reads")
    if uncopied := own.get("uncopied"):
        costs.append(f"fell back, giving {counted(uncopied, 'OK')} without a copy")
    elif fallback_ok := own.get("fallback_ok"):
        costs.append(f"fell back to fewer copies for {counted(fallback_ok, 'OK')}")
    return costs


def _in_a_fault(own: CostFigures) -> str:
    if "fault_wait_us" not in own or not (healthy_us := own.get("healthy_wait_us")):
        return ""
    if (wait_us := own["fault_wait_us"]) is None:
        return "left most writes without an OK"
    return f"slowed to {_roughly(wait_us)}" if wait_us >= SLOWED_FROM * healthy_us else ""
