"""The handler that searches a design ahead of time, so that its verdict doesn't have to wait."""

from __future__ import annotations

from server.hosts.api.calls import Call, Reply, data_reply, refusal
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.cases.play import search_of
from server.teaching.lessons.lookup import find_case
from server.work import Work


def search(service: Service, call: Call, name: str) -> Work[Reply]:
    """Finish the search of a design, and count its trials. `?design=` lists its options: `three,vote`."""
    case = find_case(service.library, name)
    picks = filter(None, call.query.get("design", "").split(","))
    try:
        design = case.completed({choice.id: pick for choice, pick in zip(case.choices, picks, strict=False)})
        found = search_of(case, design)
        yield from service.host.in_spare_time(None for _ in iter(found.step, False))
    except CommandRefused as problem:
        return refusal(str(problem))
    return data_reply({"ok": True, "trials_count": found.played_count})
