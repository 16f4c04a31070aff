"""Rooms that share a lesson's runs, held against rooms that each play their own."""

from __future__ import annotations

import gc
import json
import random
import weakref
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.runs.run.encoded import EncodedState
from server.runs.run.start import Start
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.position import LessonPosition
from server.teaching.rooms.catalogue import Catalogue, ours
from server.teaching.rooms.shared_play import SharedPlay
from server.work import finish
from tests.support import small_lesson, tiers
from tests.support.classroom import LEARNERS, LIMITS, Classroom
from tests.support.rooms import FakeTimer

OWN_COMMANDS = ("write x 7", "kill B", "read x", "load writes 5/s", "nonsense")
EVENTS_MAX = 60_000
"""A comparison ends early once its runs have had this many events together."""
CASES = [("lost-after-ok", 0), ("lost-after-ok", 1)]
CASES += [(each.id, seed) for seed, each in enumerate(ours().library.everything(), 2)]


def usual_press(chance: random.Random, run: Any, lesson: str) -> dict[str, Any]:
    """Return what a learner who follows the lesson would press next."""
    if not isinstance(run, LessonPosition):
        return {"action": "open", "lesson": lesson, "still": True}
    step, memory = run.session.step, run.session.memory
    for question in step.questions:
        if question.id not in memory.answers and question.block != "observe":
            options = [each.id for each in question.options]
            chosen = chance.sample(options, len(options))
            answer = {"number": chance.randrange(9), "one": chosen and chosen[0]}.get(question.choice, chosen)
            return {"action": "answer", "question": question.id, "answer": answer}
    presses = [{"action": "run", "run": each.id} for each in step.experiments if each.id not in memory.runs]
    presses += [
        {"action": "sentence", "item": each.id} for each in step.sentences if each.id not in memory.items
    ]
    if presses and chance.random() < 0.9:
        return presses[0]
    return {"action": "next", "still": chance.random() < 0.9}


def other_request(chance: random.Random, run: Any) -> tuple[str, dict[str, Any]]:
    """Return something that a learner might do on the side."""
    requests: list[tuple[str, dict[str, Any]]] = [
        ("press", {"commands": [chance.choice(OWN_COMMANDS)]}),
        *(("playback", {"action": each}) for each in ("play", "pause", "step", "skip", "steady", "follow")),
        ("playback", {"action": "speed", "speed": chance.choice((0.5, 1, 4, 20))}),
        ("branch", {"at_us": chance.randint(0, run.now_us), "resumes": True}),
        ("enter", {"branch": chance.randint(1, 2)}),
        ("why", {"sequence": chance.randrange(run.event_count)}),
        ("evidence", {"promise": "durable"}),
        ("complete", {"text": "kill "}),
        *((each, {}) for each in ("undo", "ledger", "share", "resync", "resync")),
        *(("lesson", {"action": each}) for each in ("hint", "show", "restore", "explore", "again")),
    ]
    if isinstance(run, LessonPosition):
        lesson, step = run.session.lesson, run.session.step
        presses = [{"action": "open", "lesson": lesson.id, "step": chance.choice(lesson.steps).id}] * 3
        presses += [{"action": "run", "run": each.id} for each in step.experiments]
        for question in (each for each in lesson.questions() if each.options):
            option = chance.choice(question.options).id
            presses.append({"action": "answer", "question": question.id, "answer": option})
            presses.append({"action": "refute", "question": question.id, "option": option})
        requests += [
            ("lesson", {**each, "still": True}) for each in chance.sample(presses, min(6, len(presses)))
        ]
    return chance.choice(requests)


def compare(lesson: str, seed: int, turns: int) -> int:
    """Do the same in a server that shares and in one that doesn't. Return how often a run was shared."""
    chance = random.Random(f"{lesson} {seed}")
    # A small cache evicts all the time. Without work ahead, the furthest room records. With few events,
    # sections end in the middle of an experiment.
    limits = replace(LIMITS, shared_bytes_max=1_000_000, shared_seconds_per_tick=0) if seed % 2 else LIMITS
    scene = finish(ours().start_slowly(Start(lesson=lesson)))  # A scene over the limit isn't shared at all.
    few = max(300, scene.event_count + 50)
    limits = replace(limits, shared_events_max=chance.choice((few, 50_000, 50_000)))
    shared, plain = schools = Classroom(limits), Classroom(replace(limits, shared_bytes_max=0))
    shared_count, events = 0, dict[int, int]()
    for turn in range(turns):
        name, kind = chance.choice(LEARNERS), chance.random()
        run = plain.run(name)
        is_watching = isinstance(run, LessonPosition) and run.session.act is not None
        event, fields = (
            other_request(chance, run) if kind < 0.2 else ("lesson", usual_press(chance, run, lesson))
        )
        seconds, times = chance.choice((0.013, 0.05, 0.5, 0.5)), chance.randint(1, 8)
        file = chance.choice(("scenario.yaml", "trace.json"))
        for school in schools:
            school.got.clear()
            if kind > 0.99:
                school.restart()
            elif kind > 0.98:
                school.export(name, file)
            elif kind > 0.97:
                school.fetch(school.rooms.past.track(name, 1))
            elif kind > 0.93:
                school.recall(name)
            elif kind > 0.75 or (is_watching and kind > 0.2):
                school.tick(seconds, times)
            else:
                school.send(name, event, **fields)
            school.got += [school.store.load(each) for each in LEARNERS]
        for one, other in zip(shared.got, plain.got, strict=True):
            assert one == other, f"turn {turn}"
        shared_count += isinstance(shared.run(name), SharedPlay)
        events |= {room.number: room.run.event_count for room in plain.rooms.table.by_key.values()}
        if sum(events.values()) > EVENTS_MAX:
            break
    return shared_count


@pytest.mark.slow
@pytest.mark.parametrize("case", tiers.cases(CASES, by_day=CASES[:1]), ids=str)
def test_sharing_changes_nothing(case: tuple[str, int]) -> None:
    """Frames, answers, stored rooms, links, histories and exports are the same, whatever learners do."""
    assert compare(*case, turns=150) > 0


def at_the_bet(school: Classroom) -> None:
    """Take everybody to the same step. The first room isn't shared yet when it opens the lesson."""
    for name in (*LEARNERS, "ann"):
        school.send(name, "lesson", action="open", lesson="lost-after-ok", still=True)
    for name in LEARNERS:
        school.send(name, "lesson", action="open", lesson="lost-after-ok", step="bet", still=True)


def bet_and_run(school: Classroom, name: str, option: int = 0) -> None:
    step = school.run(name).session.step
    question = step.questions[0]
    school.send(name, "lesson", action="answer", question=question.id, answer=question.options[option].id)
    assert school.send(name, "lesson", action="run", run=step.experiments[0].id)["ok"]


def has_run_it(school: Classroom, name: str) -> bool:
    run = school.run(name)
    return bool(run.lesson["runs"][run.session.step.experiments[0].id] == "done")


def test_a_class_plays_an_experiment_once_even_across_a_restart(monkeypatch: pytest.MonkeyPatch) -> None:
    """Learners with different answers, at different moments, cost no run of their own."""
    school = Classroom()
    at_the_bet(school)
    school.tick()
    monkeypatch.setattr(LessonPlay, "_watch_event", None)  # From here on, no run can play.
    for number, name in enumerate(LEARNERS):
        bet_and_run(school, name, number % 2)
        school.tick(0.2)
    assert len({school.run(name).now_us for name in LEARNERS}) == len(LEARNERS)
    school.tick(0.5, times=200)
    assert all(has_run_it(school, name) for name in LEARNERS)
    assert school.run("ann").lesson != school.run("bob").lesson
    assert school.run("ann").lesson == school.run("cat").lesson
    monkeypatch.undo()
    before = school.run("cat").lesson
    school.restart()
    assert [isinstance(school.run(name), SharedPlay) for name in LEARNERS] == [False, True, True]
    assert school.run("cat").lesson == before


@pytest.mark.one_in(2)
@pytest.mark.parametrize("pace", ["follow", "steady"])
def test_a_shared_run_plays_without_decoding_its_state(pace: str, monkeypatch: pytest.MonkeyPatch) -> None:
    """Decoding it for every room in every tick costs more than a run of its own would."""
    school, decoded = Classroom(), []
    decode = EncodedState._parts.func
    monkeypatch.setattr(EncodedState, "_parts", property(lambda state: decoded.append(1) or decode(state)))
    at_the_bet(school)
    bet_and_run(school, "bob")
    assert school.send("bob", "playback", action=pace)["ok"]
    school.tick(0.5, times=200)
    assert has_run_it(school, "bob")
    assert isinstance(school.run("bob"), SharedPlay)
    assert len(decoded) == 0


@pytest.mark.parametrize(
    ("event", "fields"),
    [("ledger", {}), ("evidence", {"promise": "durable"}), ("why", {"sequence": 1}), ("share", {})],
)
def test_a_shared_run_answers_queries_that_need_its_cluster(event: str, fields: dict[str, Any]) -> None:
    school = Classroom()
    at_the_bet(school)
    assert isinstance(school.run("bob"), SharedPlay)
    answer = school.send("bob", event, **fields)
    assert answer["ok"], answer


def test_a_shared_run_plays_although_its_visitor_is_in_debt() -> None:
    school = Classroom()
    at_the_bet(school)
    bet_and_run(school, "bob")
    school.rooms.shares.begin("bob")
    school.rooms.shares.rate = 0.0
    school.clock.now += 0.4
    school.rooms.shares.end()
    school.rooms.shares.rate, before_us = 1e-9, school.run("bob").now_us
    assert school.rooms.shares.left_seconds("bob") < 0
    school.tick(0.01)
    assert school.run("bob").now_us > before_us


def test_a_request_catches_a_shared_run_up_even_on_a_full_core() -> None:
    """Holding it back would save nothing, and the run would pause earlier than the learner asked."""
    school = Classroom()
    at_the_bet(school)
    bet_and_run(school, "bob")
    assert school.send("bob", "playback", action="steady", speed=1)["ok"]
    run = school.run("bob")
    pressed_us = run.now_us + 250_000
    assert run.next_at_us() < pressed_us
    school.clock.now += 0.25
    school.rooms.shares.rate = 1 / 30
    assert school.send("bob", "playback", action="pause")["ok"]
    assert isinstance(school.run("bob"), SharedPlay)
    assert school.run("bob").now_us == pressed_us


def test_a_shared_run_frees_itself() -> None:
    """The server doesn't look for its cycles, so it mustn't have any."""
    school = Classroom()
    at_the_bet(school)
    bet_and_run(school, "bob")
    school.tick(0.5, times=5)
    run = weakref.ref(school.run("bob"))
    gc.disable()
    try:
        school.send("bob", "lesson", action="restore", still=True)
        assert run() is None
    finally:
        gc.enable()


@pytest.mark.one_in(2)
@pytest.mark.parametrize("asks", [False, True])
def test_a_lesson_is_restored_although_its_scene_takes_many_slices(asks: bool) -> None:
    """Its page opens the step as soon as it's connected, and asks again if that was too early."""
    school = Classroom()
    at_the_bet(school)
    bet_and_run(school, "bob")
    school.tick(0.5, times=200)
    before, school.timer = school.run("bob").lesson, FakeTimer()
    school.restart()
    assert all(room.is_loading for room in school.rooms.table.by_key.values())
    for _ in range(1_000):
        if asks:
            school.send("bob", "lesson", action="open", lesson="lost-after-ok", step="bet", still=True)
        if not school.rooms.table.by_key["bob"].is_loading:
            break
        school.tick()
    assert school.run("bob").lesson == before


def test_the_first_learner_joins_the_others() -> None:
    """Their room was the only one when it opened the step. It keeps their answer."""
    school = Classroom()
    for name in LEARNERS:
        school.send(name, "lesson", action="open", lesson="lost-after-ok", step="bet", still=True)
    assert not isinstance(school.run("ann"), SharedPlay)
    bet_and_run(school, "ann")
    assert isinstance(school.run("ann"), SharedPlay)
    assert school.run("ann").memory["answers"]


def test_a_lone_candidate_waits_for_no_sentence() -> None:
    """They're all recorded, with the closing picture, while the question is being read."""
    school, question = Classroom(), ours().library.find("handle-failover")
    school.send("ann", "lesson", action="open", lesson=question.id, still=True)
    while school.rooms.shared.work():
        pass
    misses = school.rooms.shared.misses
    school.send("ann", "lesson", action="open", lesson=question.id, step="answer")
    presses = [("sentence", each.id) for each in question.short_answer]
    for action, item in (*presses, ("result", question.sketch.sentence)):
        assert school.send("ann", "lesson", action=action, item=item)["ok"]
        school.tick(0.5, times=2)
        assert isinstance(school.run("ann"), SharedPlay)
    assert school.rooms.shared.misses == misses


def test_a_command_stays_in_its_room() -> None:
    """Others who are at the same stop, or who come later, see nothing of it."""
    school = Classroom()
    at_the_bet(school)
    before = dict(school.run("bob").state)
    school.send("ann", "lesson", action="explore")
    assert school.send("ann", "press", commands=["kill B"])["ok"]
    school.send("cat", "lesson", action="restore", still=True)
    assert school.run("ann").state["nodes"]["B"]["state"] == "dead"
    for name in ("bob", "cat"):
        school.send(name, "ledger")
        assert not isinstance(school.run(name), SharedPlay)
        assert json.loads(json.dumps(school.run(name).state)) == before


def test_a_room_plays_on_while_its_copy_is_made() -> None:
    """The copy catches up with it, and no step is lost or sent twice."""
    school = Classroom(replace(LIMITS, shared_steps_per_flush_max=10**6))
    at_the_bet(school)
    bet_and_run(school, "bob")
    while school.run("bob").now_us < school.run("cat").now_us + 500_000:
        school.tick()
    assert not school.run("bob").is_at_stop
    asked_us = school.run("bob").now_us
    for _ in school.rooms.table.by_key["bob"].own_run():
        school.tick(0.01)
    assert not isinstance(school.run("bob"), SharedPlay)
    assert school.run("bob").now_us > asked_us
    school.tick(0.5, times=3)
    frames = [each[2] for each in school.got if isinstance(each, tuple) and each[0] == "bob"]
    first = max(number for number, each in enumerate(frames) if "state" in each)
    sent = [step["sequence"] for each in frames[first + 1 :] for step in each["steps"]]
    assert sent == list(range(frames[first]["sequence"] + 1, school.run("bob").event_count))


def test_the_cache_stays_within_its_limit() -> None:
    """Recordings are dropped, and a room that's playing one of them gets to its end."""
    school = Classroom(replace(LIMITS, shared_bytes_max=50_000, shared_seconds_per_tick=0))
    at_the_bet(school)
    bet_and_run(school, "bob")
    school.tick(0.5, times=200)
    assert school.rooms.shared.size_bytes <= 50_000
    assert has_run_it(school, "bob")


def test_an_edited_scene_is_recorded_again(tmp_path: Path) -> None:
    """The lesson's own file is the same, so its revision doesn't tell."""
    (tmp_path / "scenes").mkdir()
    (tmp_path / "01-small.md").write_text(f"{small_lesson.FRONT}\n## one: One\n\nWords.\n")
    library = Library([tmp_path])
    school = None
    for nodes in (3, 5):
        (tmp_path / "scenes/plain.yaml").write_text(f"settings: {{nodes: {nodes}}}{nodes * ' '}\n")
        library.refresh()
        school = school or Classroom(catalogue=Catalogue(library))
        for name in LEARNERS:
            school.send(name, "lesson", action="open", lesson="small", still=True)
            school.send(name, "lesson", action="restore", still=True)
        assert isinstance(school.run("cat"), SharedPlay)
        assert len(school.run("cat").state["nodes"]) == nodes
