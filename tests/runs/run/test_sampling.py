"""A lesson under heavy load sends samples, held against the same run with a step for every event."""

from __future__ import annotations

import json
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from server.observers.language import parse_saved
from server.observers.view.document import apply_patches
from server.runs.run.encoded import dumps
from server.runs.run.sampling import ENTRIES_DRAWN, KEYS_DRAWN
from server.runs.run.scenario import ScriptLine
from server.runs.run.start import Start
from server.teaching.lessons.blocks.block import Act
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.session import LearnerRecord
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.limits import RoomLimits
from server.work import finish
from tests.bench.walk import Walk
from tests.support import small_lesson, tiers
from tests.support.classroom import LEARNERS, Classroom

COMMANDS = {
    200_000: "write ann 70 by 2",
    400_000: "kill A",
    700_000: "revive A",
    800_000: "promote B",
    1_200_000: "load reads 5/s by 2",
    1_400_000: "set shards 4",
    2_000_000: "load stop",
    2_500_000: "read ann by 2",
}


def as_json(value: object) -> Any:
    return json.loads(json.dumps(value))


def opened(lesson: str, step: str | None, *, is_sampled: bool) -> LessonPlay:
    run = ours().start_lesson(Start(lesson=lesson, step=step), lesson, is_ready=False)
    if not is_sampled:
        run.stop_sampling()
    for _ in run.before:
        pass
    run.session.memory = LearnerRecord.that_allows_all(run.session.lesson)
    return run


def in_step(sampled: LessonPlay, exact: LessonPlay, until_us: int) -> Iterator[None]:
    while (next_us := exact.next_at_us()) is not None and next_us <= until_us:
        assert (sampled.step(), exact.step()) == (True, True)
        yield


def check_drawn(shown: dict[str, Any], whole: dict[str, Any]) -> None:
    """Everything is the same, except for what the diagram leaves out."""
    parts = ("nodes", "operations", "messages")
    assert {**shown, **dict.fromkeys(parts)} == {**whole, **dict.fromkeys(parts)}
    assert shown["nodes"].keys() == whole["nodes"].keys()
    for name, node in whole["nodes"].items():
        assert {**shown["nodes"][name], "replicas": None} == {**node, "replicas": None}
        for drawn, replica in zip(shown["nodes"][name]["replicas"], node["replicas"], strict=True):
            if replica is None:
                assert drawn is None
                continue
            rest = dict.fromkeys(("log", "store", "has_more_keys"))
            assert {**drawn, **rest} == {**replica, **rest}
            assert drawn["log"][-ENTRIES_DRAWN:] == replica["log"][-ENTRIES_DRAWN:]
            assert drawn["store"] == dict(list(replica["store"].items())[:KEYS_DRAWN])
    for part, is_needed in (
        ("operations", lambda each: not each["background"] or each["lost"]),
        ("messages", lambda each: each["dropped_us"] or each["kind"] in ("vote", "heartbeat")),
    ):
        assert shown[part].items() <= whole[part].items()
        assert {name for name, each in whole[part].items() if is_needed(each)} <= shown[part].keys()


@pytest.mark.slow
def test_samples_show_what_every_event_would() -> None:
    """That's true through a write of one's own, a failover and a resharding, and captions are all there."""
    sampled, exact = runs = [opened("sharding", "keys", is_sampled=each) for each in (True, False)]
    shown, sizes, captions = as_json(sampled.page_state()[1]), [0, 0], [list[Any](), list[Any]()]
    for run in runs:
        run.take_steps()
        run.session.is_home = False  # Any command is allowed.
        for setting in (
            "latency 1ms",
            "client-latency 1ms",
            "flush 0ms",
            "apply 0ms",
            "failover manual",
            "keys 1000",
            "capacity 100/s",
            "outstanding none",
        ):
            run.command(f"set {setting}")
        run.command("load writes 60/s")
    last_us = 0
    for at_us, command in COMMANDS.items():
        for _ in in_step(sampled, exact, at_us):
            steps = [as_json(run.take_steps()) for run in runs]
            for number, own in enumerate(steps):
                sizes[number] += len(json.dumps(own)) if own else 0
                captions[number] += [(each["sequence"], each["text"]) for each in own if each["text"]]
            for step in steps[0]:
                shown = apply_patches(shown, step["patches"])
            if steps[0] and steps[0][-1]["sequence"] == exact.event_count - 1:
                assert sampled.page_state()[0] == exact.event_count - 1
                assert shown == sampled.page_state()[1]
                check_drawn(shown, exact.state)
                last_us = exact.now_us
            assert exact.now_us - last_us <= 200_000
        for run in runs:
            run.command(command)
    assert sampled.simulation.trace_sha256() == exact.simulation.trace_sha256()
    assert (sampled.state, sampled.lesson) == (exact.state, exact.lesson)
    assert captions[0] == captions[1] != []
    assert sizes[0] < sizes[1] / 2


def test_an_experiment_ends_with_a_sample() -> None:
    """Time may stop between two samples, and the picture must be the one that the text speaks of."""
    run = opened("sharding", "keys", is_sampled=True)
    texts = ("load writes 90/s", "wait 550ms")
    run.perform(Act("setup", "keys", tuple(ScriptLine(each, parse_saved(each), 1) for each in texts)))
    assert run.is_sampled
    check_drawn(dict(run.page_state()[1]), run.state)


def test_light_traffic_is_sampled_if_the_nodes_have_a_capacity() -> None:
    """The diagram then draws it as a flow."""
    assert opened("sharding", "split", is_sampled=True).is_sampled


@pytest.mark.parametrize(
    ("lesson", "step", "load"),
    [("sharding", "keys", "4/s"), ("lag", "bet", "90/s"), ("ten-times", None, "90/s")],
)
def test_other_runs_send_every_event(lesson: str, step: str | None, load: str) -> None:
    """Their traffic is light, or their page draws more than the diagram."""
    run = opened(lesson, step, is_sampled=True)
    run.session.is_home = False
    run.command(f"load writes {load}")
    run.advance(run.now_us + 300_000)
    assert [step["sequence"] for step in run.take_steps()] == list(range(run.event_count))


@pytest.mark.slow
@pytest.mark.parametrize("name", LEARNERS[:2], ids=["alone", "shared"])
def test_a_history_fits_the_samples_until_the_learner_explores(name: str) -> None:
    """From then on, the timeline and Inspect are in view, and they get every event of the past too."""
    school = Classroom(RoomLimits(shared_seconds_per_tick=0))
    for each in dict.fromkeys((LEARNERS[0], name)):
        school.send(each, "lesson", action="open", lesson="sharding", step="full", still=True)
    school.got.clear()
    school.send(name, "lesson", action="run", run="full")
    school.tick(0.5, times=20)
    frames = [each[2] for each in school.got if isinstance(each, tuple) and each[0] == name]
    sent = [step for frame in frames for step in frame["steps"]]
    before = json.loads(dumps(finish(school.rooms.past.history(name)) or {}))
    assert before["steps"][-len(sent) :] == sent
    assert len(sent) < school.run(name).event_count / 10
    if name == LEARNERS[0]:  # An exported page has a timeline, so it asks for this.
        whole = finish(school.rooms.past.history(name, has_every_event=True)) or {}
        assert len(whole["steps"]) == school.run(name).event_count

    school.got.clear()
    school.send(name, "lesson", action="explore")
    _, event, keyframe = school.got[0]
    after = json.loads(dumps(finish(school.rooms.past.history(name)) or {}))
    assert (event, keyframe["run"]) == ("keyframe", after["run"]) != ("keyframe", before["run"])
    assert [step["sequence"] for step in after["steps"]] == list(range(keyframe["sequence"] + 1))
    assert keyframe["state"] == as_json(school.run(name).state)


def test_a_history_ends_with_the_sample_that_ended_the_experiment(tmp_path: Path) -> None:
    """A replay stops at the last event, which is before that. A page refuses a history that's too short."""
    run = '```run\nid: go\ndo: ["load writes 200/s", "wait until time > 550ms"]\n```'
    front = small_lesson.FRONT.replace("id: small", "id: small\nplain: true")
    (tmp_path / "01-small.md").write_text(f"{front}\n## one: One\n\nWords.\n\n{run}\n")
    (tmp_path / "scenes").mkdir()
    (tmp_path / "scenes/plain.yaml").write_text("settings: {latency: 1ms, client-latency: 1ms}\n")
    school = Classroom(RoomLimits(), Catalogue(Library([tmp_path])))
    school.send("ann", "lesson", action="open", lesson="small", still=True)
    school.send("ann", "lesson", action="run", run="go")
    school.tick(0.5, times=60)
    history = finish(school.rooms.past.history("ann")) or {}
    assert school.run("ann").is_sampled
    assert history["steps"][-1]["sequence"] == school.run("ann").page_state()[0]


@pytest.mark.slow
@pytest.mark.parametrize("lesson", tiers.cases(["sharding", "scaling-reads"], by_day=["sharding"]))
def test_a_heavy_lesson_sends_at_most_3_mb(lesson: str) -> None:
    walk = Walk(ours(), lambda: 0.0)
    walk.through(lesson)
    assert 1e6 < walk.json_bytes <= 3e6
