"""The packed engine under Pyodide in Chromium gives what this Python gives."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator
from typing import Any

import pytest
from playwright.sync_api import Browser

from server.teaching.rooms.catalogue import ours
from tests.bench.engine import packed_python
from tests.bench.walk import Walk, scene_outcome
from tests.support.tiers import cases

Python = Callable[[str], Any]
LIBRARY = ours().library
SCENES = [name for name, each in LIBRARY.scenarios.items() if each.tape is None]


@pytest.fixture(scope="module")
def python(chromium: Browser) -> Iterator[Python]:
    with packed_python(chromium) as run:
        yield run


def tell(python: Python, **message: object) -> list[Any]:
    """Pass a message to the worker's own engine, and tick until it has nothing left to do at once."""
    out = []
    while True:
        answer = json.loads(python(f"handle({json.dumps(message)!r})"))
        out += answer["out"]
        if answer["wake_ms"] != 0 or any(each["type"] in ("response", "ack") for each in out):
            return out
        message = {"type": "tick"}


def response(python: Python, **message: object) -> Any:
    return next(each for each in tell(python, **message) if each["type"] == "response")


@pytest.mark.parametrize("name", cases(SCENES, in_full=SCENES[::8]))
def test_a_scene_has_the_same_outcome(python: Python, name: str) -> None:
    assert json.loads(python(f"scene_outcome(catalogue, {name!r})")) == json.loads(
        scene_outcome(ours(), name)
    )


@pytest.mark.night
@pytest.mark.parametrize("table", ["lessons", "interview", "challenges", "outages", "design_cases"])
def test_a_learner_is_sent_the_same_frames(python: Python, table: str) -> None:
    name = next(iter(getattr(LIBRARY, table)))
    there = json.loads(python(f"Walk(catalogue, time.perf_counter).through({name!r})"))
    assert there["shown"] == json.loads(Walk(ours(), lambda: 0.0).through(name))["shown"]


def test_the_start_compiles_only_what_the_build_has_packed(python: Python) -> None:
    assert python("repr(made_at_start)") == "[]"
    assert python("len(packed)") > 100


def test_every_file_can_be_read_without_libyaml(python: Python) -> None:
    for table in ("playable", "lessons", "interview", "challenges", "outages", "design_cases", "stories"):
        titles = python(f"json.dumps([each.title for each in catalogue.library.{table}.values()])")
        assert json.loads(titles) == [each.title for each in getattr(LIBRARY, table).values()]


def test_every_handler_finds_its_modules_and_files(python: Python) -> None:
    """The packed standard library has only what's used, and a recording needs a further archive."""
    python("from server.hosts.api.routes import HANDLERS\nfor each in HANDLERS.values(): each.load()")
    tell(python, type="connect", socket=1, auth={})
    assert {"type": "need", "file": "exports.zip"} in tell(python, type="request", path="export/replay.html")
    assert 'id="replay"' in response(python, type="loaded")["body"]
    experiment = python("next(iter(handle.__self__.service.experiments.files()))")
    files = ("scenario.yaml", "trace.json", "shiviz.log", "sequence.mmd")
    for path in (
        *(f"export/{name}" for name in files),
        "history.json",
        f"experiments/{experiment}/results.json",
    ):
        assert response(python, type="request", path=path)["status"] == 200, path
    for encoding in ("utf-8", "utf-8-sig", "utf-16"):
        assert (
            python(
                f"from server.simulator.files.text import decode\ndecode('Größe'.encode('{encoding}'), '')"
            )
            == "Größe"
        )
    for lecture in LIBRARY.lecture_files:
        body = json.dumps({"lecture": lecture})
        assert json.loads(response(python, type="request", method="POST", path="halls", body=body)["body"])[
            "ok"
        ]
    pasted = {"method": "POST", "path": "configuration/read.json", "body": "synchronous_commit = local"}
    assert json.loads(response(python, type="request", **pasted)["body"])["ok"]
