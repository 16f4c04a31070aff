"""A small design case for tests, and a room that plays it."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

from server.hosts.api.messages import read_request
from server.teaching.lessons.cases.play import CaseRun
from server.teaching.lessons.cases.records import DesignCase
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.cases.schema import CasePart
from server.teaching.lessons.check.templates import CASE
from tests.support.rooms import Harness

SMALL_CASE = CASE.replace("@VERSION@", "1").replace("@TITLE@", "Small")
PROBE_WITH_RUN = """\
probes:
  - id: slow
    skill: fail
    ask: What if B and C are slow?
    run:
      do: [latency all 200ms, write x 1, wait until pending == 0]
      measure: { took: "latency(writes, mean)" }
      say: It took {took}.
    answer:
      - { when: took > 400ms, say: Orders wait for them. }
      - { say: Nobody notices. }
"""


def write_case(folder: Path, old: str = "", new: str = "") -> Path:
    """Write the small case into a lessons folder, with one piece of text replaced."""
    assert old in SMALL_CASE
    path = folder / "cases" / "09-small.yaml"
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(SMALL_CASE.replace(old, new, 1), encoding="utf-8")
    return path


def finished(case: DesignCase, part: CasePart, design: dict[str, str], **fields: Any) -> CaseRun:
    """Return a run that has played a part to its end."""
    run = CaseRun(case, CaseRequest(case.id, part, design, finish=True, **fields))
    for _ in run.catch_up(finish=True):
        pass
    return run


def ask(harness: Harness, part: str, **fields: Any) -> None:
    """Send the message `case`, about the small case unless it names another."""
    request = read_request("case", {"case": "small", "part": part, **fields})
    assert isinstance(request, CaseRequest)
    harness.take(harness.rooms.actions.case("tab", request))


def report(harness: Harness) -> Any:
    """Return the report that the page has now."""
    for delivery in reversed(harness.sent["tab"]):
        if "case" in delivery.payload or delivery.event == "keyframe":
            return delivery.payload.get("case")
    return None


def played(harness: Harness, part: str, **fields: Any) -> Any:
    """Ask for a part, let the room play it, and return the report."""
    ask(harness, part, **fields)
    return settled(harness)


def settled(harness: Harness) -> Any:
    """Tick until the room has stopped, and return the report."""
    for _ in range(5_000):
        harness.tick()
        room = harness.rooms.table.by_connection["tab"]
        if not room.is_loading and not room.playback.playing:
            return report(harness)
    raise AssertionError("the room never stopped")


def case_in(html: str) -> dict[str, Any]:
    """Return the document that a design case's page carries."""
    return json.loads(re.search(r"data-case='([^']*)'", html)[1])
