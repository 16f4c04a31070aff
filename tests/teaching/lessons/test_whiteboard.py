"""The picture to redraw has the paths that its run took, and no others."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.observers.schema.gauges import WhiteboardState
from server.teaching.lectures.slides.lessons import LessonLayout
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.lessons.whiteboard import has_place
from server.teaching.rooms.catalogue import ours

LESSON = """---
id: mine
rev: 1
title: Mine
seed: [1]
minutes: 5
level: 1
scene: three-nodes
goal: After this you can draw it.
---

## first: First

```scene
use: three-nodes
set: {{ {settings} }}
do: [ {commands} ]
```

## later: Later

```scene
do: [ "read x from B", "wait 3s" ]
```
```whiteboard
until: {until}
callouts: [ {{ at: writes, text: in }} ]
```
"""
WRITE = "write x 1, wait 3s"
WORKING = {"writes clients A", "copies A B", "copies A C"}


def library_of(folder: Path, commands: str, settings: str = "", until: str = "first") -> Library:
    (folder / "90-mine.md").write_text(LESSON.format(commands=commands, settings=settings, until=until))
    return Library([ours().library.folders[0], folder])


def picture_of(library: Library, name: str, step: str) -> WhiteboardState:
    lesson = library.find(name)
    return LessonPlay(start_of(lesson, lesson.step(step), {}), lesson, lesson.step(step), library).state[
        "whiteboard"
    ]


def arrows_of(picture: WhiteboardState) -> set[str]:
    return {"{kind} {source} {target}".format(**each) for each in picture["arrows"]}


@pytest.mark.parametrize(
    ("commands", "settings", "arrows"),
    [
        ("wait 3s", "", set()),
        ("wait 3s", "system: kafka", set()),
        (WRITE, "system: kafka", WORKING),
        (WRITE, "system: mysql", WORKING),
        ("write x 1 to B, wait 5s", "", WORKING),
        ("write x 1 to B, wait 3s", "protocol: primary, failover: manual, standby-writes: error", set()),
        (f"{WRITE}, read x from C, wait 3s", "", WORKING | {"reads C clients"}),
        (f"cut A C, {WRITE}", "failover: manual", WORKING - {"copies A C"}),
        (f"drop next ok A -> client 1, {WRITE}, wait 9s", "retries: 1", WORKING | {"lost A clients"}),
        (
            f"{WRITE}, kill A, wait until leader == B, write x 2 to B, wait 3s",
            "staggered-timeouts: on",
            {"silence A B", "votes C B", "writes clients B", "copies B C"},
        ),
        (
            f"{WRITE}, kill A, promote B, restart A, wait 3s, write x 2 to B, wait 3s",
            "failover: manual",
            {"writes clients B", "copies B A", "copies B C"},
        ),
    ],
)
def test_an_arrow_is_a_path_that_was_taken(
    tmp_path: Path, commands: str, settings: str, arrows: set[str]
) -> None:
    assert arrows_of(picture_of(library_of(tmp_path, commands, settings), "mine", "later")) == arrows


def test_until_chooses_the_stretch(tmp_path: Path) -> None:
    picture = picture_of(library_of(tmp_path, WRITE, until="later"), "mine", "later")
    assert arrows_of(picture) == WORKING | {"reads B clients"}
    (broken,) = library_of(tmp_path, WRITE, until="never").broken
    assert "one whose run it continues: first, later" in broken.says


def test_the_whole_pattern_ends_on_the_design_working() -> None:
    library = ours().library
    picture = picture_of(library, "whole-pattern", "draw")
    assert arrows_of(picture) == WORKING | {f"reads {node} clients" for node in "ABC"}
    assert [name for name, node in picture["nodes"].items() if node["is_leader"]] == ["A"]
    lesson = library.find("whole-pattern")
    drafts = LessonLayout(library, lesson, [lesson.step("draw")]).drafts
    assert [(each.shot.look["callouts_shown"], each.paper) for each in drafts] == [
        (1, "nothing"), (2, "nothing"), (3, "nothing"), (4, "text"),
    ]  # fmt: skip


@pytest.mark.parametrize(("commands", "count"), [(WRITE, 0), ("wait 1s", 1)])
def test_the_check_warns_of_a_point_without_its_arrow(tmp_path: Path, commands: str, count: int) -> None:
    library = library_of(tmp_path, commands)
    _, broken = play_lesson(library, library.find("mine"))
    assert sum("the picture has no `writes`" in each.says for each in broken) == count


@pytest.mark.parametrize(
    ("name", "tiers"),
    [
        ("explain-leader-follower", []),
        ("find-the-leader", ["proxy", "manager"]),
        ("kafka-replication", ["manager", "controller"]),
    ],
)
def test_a_point_can_only_name_a_tier_that_its_run_has(name: str, tiers: list[str]) -> None:
    question = ours().library.find(name)
    start = start_of(question, question.step("answer"), {}, f"end:item:{question.sketch.sentence}")
    state = ours().start_lesson(start, name).state
    assert [each for each in ("proxy", "manager", "controller") if has_place(state, each)] == tiers


@pytest.mark.parametrize(
    "name", [name for name, each in ours().library.interview.items() if each.sketch.is_whiteboard]
)
def test_an_answers_picture_is_simple_and_has_a_failure_only_if_asked(name: str) -> None:
    library = ours().library
    question = library.find(name)
    step = question.step("answer")
    start = start_of(question, step, {}, f"end:item:{question.sketch.sentence}")
    nodes, arrows = LessonPlay(start, question, step, library).state["whiteboard"].values()
    assert len(nodes) + len(arrows) <= 12
    assert {"writes", "copies"} <= {each["kind"] for each in arrows}
    has_fault = any(each["state"] != "up" or each["side"] for each in nodes.values())
    has_fault |= any(each["kind"] in ("votes", "silence", "lost") for each in arrows)
    about_faults = (
        "handle-failover", "prevent-split-brain", "explain-raft", "find-the-leader", "writes-in-flight",
        "what-to-monitor",
    )  # fmt: skip
    assert has_fault == (name in about_faults)


def test_a_basic_answer_has_at_most_two_fresh_starts() -> None:
    basic = [each for each in ours().library.interview.values() if each.source == "seed"]
    starts = {each.id: [item.id for item in each.short_answer if item.is_fresh_start] for each in basic}
    assert starts["real-system"] == ["degrades", "controller"]
    assert len(starts) == 6
    assert max(map(len, starts.values())) <= 2
