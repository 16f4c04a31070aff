"""Says how the modes of one run did, from their figures."""

from __future__ import annotations

from math import inf

from server.cluster.phrases import counted, duration, listed, number, to_two_digits
from server.schema import CostFigures
from server.view.costs import LONGER_STOP_US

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
    says = _joined(clauses) or f"{listed(list(totals))} did about as well as the others"
    if len(totals) > 1 and len(alike := set(clauses.values())) == 1:
        says = f"{listed(list(totals))} did about the same" + "".join(f": each {it}" for it in alike if it)
    suffered = {name: clause for name, own in totals.items() if (clause := _in_a_fault(own))}
    untold = {name: clause for name, clause in suffered.items() if not _stopped(totals[name], everyone)}
    only = "only " * (sum(bool(_in_a_fault(each)) for each in everyone) == 1 < len(everyone))
    if untold and not any(clauses.values()):
        return f"During a fault in {part}, {only}{_joined(untold)}."
    return f"In {part}, {says}." + f" During a fault, {only}{_joined(untold)}." * bool(untold)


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


def _stopped(own: CostFigures, everyone: list[CostFigures]) -> bool:
    return own["stopped_us"] > min(each["stopped_us"] for each in everyone) + LONGER_STOP_US


def _stale_percent(own: CostFigures) -> float:
    return 100 * own["stale"] / (own["reads"] or 1)


def _clause(own: CostFigures, everyone: list[CostFigures]) -> str:
    if own["wait_us"] is None:
        return "confirmed no writes"
    usual_us, good, bad = _usual_us(own, everyone), [], []
    waits_us = [us for each in everyone if (us := _usual_us(each, everyone)) is not None]
    is_slower = usual_us is None or usual_us > SLOWER_FROM * min(waits_us)
    if not is_slower and max(waits_us) > SLOWER_FROM * min(waits_us):
        good.append("answered sooner")
    if own["lost"]:
        bad.append(f"lost {counted(own['lost'], 'write')}")
    elif own["failovers"] and (any(each["lost"] for each in everyone) or not (good or is_slower)):
        good.append("lost nothing")
    if _stopped(own, everyone):
        bad.append(f"stopped writes for {number((own['stopped_us'] + 50_000) // 100_000 / 10, 3)} s")
    elif usual_us is None:
        bad.append("left most writes without an OK")
    elif is_slower:
        is_one_of_two = "fault_wait_us" in own and usual_us == own.get("healthy_wait_us")
        bad.append(f"waited {_roughly(usual_us)}{' while healthy' * is_one_of_two}")
    if _stale_percent(own) > STALER_PERCENT + min(map(_stale_percent, everyone)):
        bad.append(f"had {number(_stale_percent(own), 1)}% stale reads")
    if uncopied := own.get("uncopied"):
        bad.append(f"fell back, giving {counted(uncopied, 'OK')} without a copy")
    elif fallback_ok := own.get("fallback_ok"):
        bad.append(f"fell back to fewer copies for {counted(fallback_ok, 'OK')}")
    return " but ".join(listed(each) for each in (good, bad) if each)


def _in_a_fault(own: CostFigures) -> str:
    if "fault_wait_us" not in own or not (healthy_us := own.get("healthy_wait_us")):
        return ""
    if (wait_us := own["fault_wait_us"]) is None:
        return "left most writes without an OK"
    return f"slowed to {_roughly(wait_us)}" if wait_us >= SLOWED_FROM * healthy_us else ""
