"""Fill a release's rooms as visitors and learners would, and leave each of them paused."""

from __future__ import annotations

import json
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any

from tests.released.client import Refused, Tab
from tests.released.library import Document
from tests.released.recipe import LOSS, OWN_SCENARIO, TYPED_LOGS

QUICKLY = 20.0


def play(tab: Tab, *script: str | int) -> None:
    """Give commands, and let the run play for at least as many seconds as the numbers between them say."""
    for line in script:
        if isinstance(line, str):
            tab.press(line)
            continue
        end_us = tab.look()["now_us"] + line * 1_000_000
        tab.call("playback", action="play", speed=QUICKLY)
        tab.until(lambda keyframe, end_us=end_us: keyframe["now_us"] >= end_us)
        tab.call("playback", action="pause")


def fail_over(tab: Tab) -> None:
    """Lose the leader, then go back and split the network instead."""
    play(tab, "write x 2", 2, "kill leader", 12, "write x 3", 3)
    tab.call("branch", at_us=1_500_000, text="partition A client 1 | B C client 2")
    play(tab, "write z 9 to A", 12, "heal", 5)


def lose_unsent(tab: Tab, scenario: str | None = None) -> None:
    """Write, and kill the leader two seconds later. The outcome depends on the room's `send-delay`."""
    if scenario is not None:
        tab.call("restart", scenario=scenario)
    play(tab, 0)
    written_us = tab.look()["now_us"]
    tab.press("write x 2")
    while tab.look()["now_us"] < written_us + 2_000_000:
        tab.call("playback", action="step")
    tab.call("branch", at_us=written_us + 2_000_000, text="kill A")
    play(tab, 12)


def watch(tab: Tab, scenario: str) -> None:
    tab.call("restart", scenario=scenario)
    play(tab, 30)


def upload(tab: Tab) -> None:
    tab.client.json("/scenario", OWN_SCENARIO)
    play(tab, 21)


def compare(tab: Tab) -> None:
    tab.call("restart", lanes=[{"replication": "async"}, {"replication": "sync"}])
    play(tab, "write x 1", 3)


def start_with(tab: Tab, settings: dict[str, object]) -> None:
    """Start a run with these settings, and write and kill in it."""
    tab.call("restart", seed=5, settings=settings)
    play(tab, "write x 1", 2, "load writes 2/s", 2, "kill B", 4, "load stop", 2)


def elect_from_logs(tab: Tab) -> None:
    """Start from an exercise's logs, and fire one node's timer."""
    read = tab.client.json("/logs/read.json", json.dumps(TYPED_LOGS))
    settings = {"logs": read["logs"], "terms": read["terms"], "elections": "by-hand", "replication": "quorum"}
    tab.call("restart", seed=5, settings=settings)
    play(tab, "timeout A", 3, "write x 1", 3)


def remove_cause(tab: Tab) -> None:
    """Lose a write, ask why, and press *Without that*."""
    tab.call("open", link=LOSS)
    tab.look()
    cause = tab.client.json("/why.json?operation=1")
    tab.call("without", omitted=cause["omitted"], until_us=cause["until_us"])
    play(tab, 2)


def practise(tab: Tab) -> None:
    tab.call("lesson", action="open", lesson="ok-wait-17")
    tab.look()
    tab.call("lesson", action="answer", question="q17", answer="b")
    tab.call("playback", action="pause")


def leave_step(tab: Tab) -> None:
    """Act in a step without finishing it, and open another. The room remembers the run that was left."""
    tab.call("lesson", action="open", lesson="mine", step="look")
    tab.look()
    play(tab, "read y", 1)
    tab.call("lesson", action="open", lesson="mine", step="recall")
    tab.look()
    tab.call("playback", action="pause")


def take_step(tab: Tab, step: dict[str, Any]) -> None:
    """Answer a step's questions, run its experiments and watch the solution of its task."""
    for action in actions(step):
        with suppress(Refused):  # A question may be settled, or wait for a later experiment.
            tab.call("lesson", **action)
        tab.until(partial(has_played, tab))
    tab.call("playback", action="pause")


def has_played(tab: Tab, keyframe: dict[str, Any]) -> bool:
    """Return whether the lesson's script is over. If it isn't, hurry it along."""
    if keyframe["lesson"]["playing"] is None:
        return True
    tab.call("playback", action="play", speed=QUICKLY)
    return False


def actions(step: dict[str, Any]) -> Iterator[dict[str, Any]]:
    for block in step["blocks"]:
        if block["kind"] == "run":
            yield {"action": "run", "run": block["id"]}
        elif block["kind"] == "do":
            yield from ({"action": "hint"}, {"action": "show"})
        elif block.get("choice") == "one":
            # A quiz takes answers until one is right, and only then comes back for review.
            for option in block["options"] if block["kind"] == "quiz" else block["options"][:1]:
                yield {"action": "answer", "question": block["id"], "answer": option["id"]}


def learn(tab: Tab, lesson: Document, step_count: int) -> None:
    """Take the first steps of a lesson, a question or a challenge."""
    tab.call("lesson", action="open", lesson=lesson["id"])
    for place, step in enumerate(lesson["steps"][:step_count]):
        if place:
            tab.call("lesson", action="next")
        tab.look()
        take_step(tab, step)


def design(tab: Tab, case: Document, part: str = "break", step: int | None = None) -> None:
    """Take a case with the last option of each choice: to a step of its break, its debrief, or a `probe`."""
    wish = {"case": case["id"], "design": {each["id"]: each["options"][-1]["id"] for each in case["choices"]}}

    def show(part: str, **fields: object) -> dict[str, Any]:
        tab.call("case", **wish, part=part, finish=True, **fields)
        return tab.until(lambda keyframe: not keyframe["case"]["is_playing"])["case"]

    show("estimate")
    report = show("break", step=step)
    if part == "probe":
        show(part, probe=next(each["id"] for each in report["outcome"]["probes"] if each["has_run"]))
