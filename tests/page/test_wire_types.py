"""The page's type declarations match the documents that the server sends."""

from __future__ import annotations

import json
from importlib import import_module
from pkgutil import iter_modules
from typing import is_typeddict

import pytest

from server.hosts.web import schema as answers
from server.hosts.web import search_index
from server.hosts.web.homework_views import ACTIONS
from server.observers import schema
from server.observers.guarantees import schema as ledger
from server.observers.language import typed_logs
from server.observers.schema.cluster import ClusterState
from server.runs.configurations import schema as configurations
from server.runs.explore.sweeps import results
from server.runs.playground import cures, elections, every_mode, mode_table
from server.runs.run import frames, moves, stops, track, verdict
from server.runs.run.start import Start
from server.runs.why import explanation, waits
from server.teaching.homework import schema as homework
from server.teaching.lab import schema as lab
from server.teaching.lectures import schema as halls
from server.teaching.lectures.demos import outline as demos
from server.teaching.lectures.slides import schema as slides
from server.teaching.lessons import assessments
from server.teaching.lessons import schema as shown
from server.teaching.lessons.cases import schema as cases
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.requests import LessonRequest
from server.teaching.lessons.schema import LessonState
from server.teaching.lessons.stories import film
from server.teaching.rooms import answers as room_answers
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.requests import RestartRequest
from tests.support.serving import ROOT
from tests.support.wire_types import declarations, lookup, misfits

WIRE = ROOT / "static/js/core/wire.d.ts"
CALLED = {
    "AwaitedState": "AwaitedFollowers",
    "EntryState": "Entry",
    "ProgressState": "Progress",
    "ReplicaState": "Replica",
    "VerdictState": "Verdict",
    "LineFrame": "ScriptLine",
    "StepFrame": "Step",
    "BranchFrame": "Branch",
    "Narrated": "Telling",
    "ScriptFrame": "Script",
    "Keyframe": "RunKeyframe",
    "StopFrame": "TrackStop",
    "PolicyFrame": "PolicyTrack",
    "TrackFrame": "WriteTrack",
    "CureFrame": "Cure",
    "FindingFrame": "Finding",
    "WhyFrame": "Cause",
    "RestartRequest": "StartOptions",
}
"""Types with a different name in the page, because the browser already uses some of the names."""
STATE = [import_module(each.name) for each in iter_modules(schema.__path__, f"{schema.__name__}.")]
MODULES = (
    answers, configurations, results, search_index, demos,
    *STATE, frames, moves, stops, track, verdict, shown, assessments, film, room_answers, cures, cases,
    waits, slides, halls, homework, explanation, typed_logs, elections, ledger, lab, every_mode, mode_table,
)  # fmt: skip
KINDS = {
    CALLED.get(name, name): kind
    for module in MODULES
    for name, kind in vars(module).items()
    if is_typeddict(kind) and kind.__module__ == module.__name__ and not name.startswith("_")
} | {"LessonRequest": LessonRequest, "StartOptions": RestartRequest, "CaseRequest": CaseRequest}
KINDS |= {kind.__name__: kind for kind in ACTIONS.values()}


def test_the_pages_types_are_made_from_the_servers(pytestconfig: pytest.Config) -> None:
    """The page's types match the server's.

    To update them, run `python3 -m tests tests/page/test_wire_types.py --rewrite`."""
    parts = (
        "/** Made from the server's types by `tests/support/wire_types.py`. */",
        lookup("AnswerTo", "The JSON at a path.", answers.ANSWERS, KINDS),
        f"type HomeworkAction = {' | '.join(map(json.dumps, ACTIONS))};",
        lookup("HomeworkRequestFor", "The fields that an action takes.", ACTIONS, KINDS),
        lookup("HomeworkAnswerTo", "The answer to an action.", homework.ANSWERS, KINDS),
        declarations(KINDS),
    )
    text = "\n\n".join(parts) + "\n"
    if pytestconfig.getoption("--rewrite"):
        WIRE.write_text(text, encoding="utf-8")
    assert WIRE.read_text("utf-8") == text


@pytest.mark.smoke
@pytest.mark.parametrize("scenario", ["living-cluster", "async-loss", "partition-heal", "retry-twice"])
def test_the_visible_state_is_what_its_types_say(scenario: str) -> None:
    """The visible state matches its declared types throughout a run."""
    play = ours().start_run(Start(scenario=scenario))
    for second in range(0, 40, 2):
        play.advance(second * 1_000_000)
        assert misfits(play.state, ClusterState) == []


@pytest.mark.smoke
@pytest.mark.parametrize("name", ["lost-after-ok", "lag", "explain-leader-follower", "exactly-one"])
def test_a_learners_progress_is_what_its_types_say(name: str) -> None:
    """A learner's progress matches its declared types in every step, before and after answering."""
    lesson = ours().library.find(name)
    for step in lesson.steps:
        play = ours().start_lesson(Start(lesson=name, step=step.id), name)
        assert misfits(play.lesson, LessonState) == []
        for question in lesson.questions():
            play.session.memory.answers[question.id] = question.options[0].id if question.options else 1
        for run in step.experiments[:1]:
            planned = ours().plan_lesson(LessonRequest("run", run=run.id), play, {})
            if planned.line is not None:
                play.command(planned.line)
        play.advance(play.now_us + 5_000_000)
        assert misfits(play.lesson, LessonState) == []
