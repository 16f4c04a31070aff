"""The functions that the lab's page calls in its worker. Each takes plain values and returns JSON text."""

from __future__ import annotations

import json
from collections.abc import Iterator

from server.simulator.cluster import CommandRefused
from server.teaching.lab.program import LearnerProgram, Unloadable
from server.teaching.lab.schema import LabNews, LabOpening, LabProblem
from server.teaching.lab.stages import STAGES
from server.teaching.lab.story import LabRun
from server.teaching.lab.verdicts import LabCheck

LIVE_EVENTS_KEPT = 20_000
LIVE_MESSAGES_KEPT = 500
_check: LabCheck | None = None
_live: LabRun | None = None


def checking(source: str, stage: int) -> Iterator[str]:
    """Yield the progress of a check, and last its verdict. The stage comes before the earlier ones, so that
    the usual mistake is found first."""
    global _check
    _check = LabCheck(source, [STAGES[stage - 1], *STAGES[: stage - 1]])
    yield from map(json.dumps, _check)


def play(source: str, from_failure: bool = False) -> str:
    """Start a cluster that a person gives commands: an empty one, or after the moves of the last failure."""
    global _live
    try:
        run = _live = LabRun(LearnerProgram(source))
    except Unloadable as problem:
        return json.dumps(LabOpening(story=None, problem=problem.mistake.document(), unused_value=1))
    value = run.replay(_check.failed).unused_value if from_failure and _check and _check.failed else 1
    run.go_live()
    return json.dumps(LabOpening(story=run.take_story(), problem=_take_problem(run), unused_value=value))


def advance(until_us: int) -> str:
    """Let that cluster run until a moment."""
    assert _live is not None
    _live.advance(max(int(until_us), _live.now_us))
    return _news(_live)


def command(line: str) -> str:
    """Give that cluster a command."""
    assert _live is not None
    try:
        _live.command(line)
    except CommandRefused as problem:
        return _news(_live, str(problem))
    return _news(_live)


def _take_problem(run: LabRun) -> LabProblem | None:
    failed, run.harness.failed = run.harness.failed, None
    return failed.mistake.document(failed.node) if failed and failed.mistake else None


def _news(run: LabRun, refusal: str | None = None) -> str:
    news: LabNews = {**run.take_news(), "problem": _take_problem(run), "refusal": refusal}
    run.keep_newest(LIVE_EVENTS_KEPT)
    run.harness.sent = dict(list(run.harness.sent.items())[-LIVE_MESSAGES_KEPT:])
    return json.dumps(news)
