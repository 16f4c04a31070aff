"""A blind student takes a lesson, an interview question, a vote and the lab with the screen reader Orca, in Firefox.

Set `TRANSCRIPTS` to a folder to keep what Orca said in each test."""

from __future__ import annotations

import os
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import pytest

from tests.browser.conftest import MakeContext
from tests.support.browser.hall import BET, CONSOLE, Console
from tests.support.browser.orca import Listener, orca
from tests.support.serving import ROOT, Server

pytestmark = pytest.mark.job("orca")

QUESTION = min((ROOT / "lessons/interview").glob("[0-9]*.md")).stem.partition("-")[2]


@pytest.fixture
def student(tmp_path_factory: pytest.TempPathFactory, request: pytest.FixtureRequest) -> Iterator[Listener]:
    with orca(tmp_path_factory.mktemp("orca")) as listener:
        yield listener
        if folder := os.environ.get("TRANSCRIPTS"):
            Path(folder, f"{request.node.name}.txt").write_text("\n".join(listener.transcript), "utf-8")


def shown(student: Listener, selector: str) -> str:
    """Return the words of an element in the current step, once it's there."""
    whole = f".step:not([hidden]) {selector}"
    student.window.see(whole)
    return " ".join(student.window.run("return find(arguments[0], '').textContent", whole).split())


def go_on(student: Listener) -> None:
    title = student.window.run("return document.querySelector('.step:not([hidden]) + .step h2').textContent")
    student.go_to("Next")
    student.press("Return", title)


def predict(student: Listener) -> str:
    """Read down to the options, choose the first and run it. Return what was said from there on."""
    before = student.go_to("radio button", "Down")
    assert "Node A, Leader" in before.partition("radio button")[0]
    student.press("space", "Got it")
    student.go_to("push button")
    student.press("Return")
    verdict = shown(student, ".outcome-title")[2:]
    said = student.hear(shown(student, ".happened"))
    assert verdict in said
    return said


def test_a_lesson(student: Listener, server: Server) -> None:
    student.open(f"{server.url.rstrip('/')}/lessons/one-writer?step=meet", "follower")
    student.go_to("heading level 1", "h")
    student.go_to("slow motion", "Down")
    student.press("Return", "gate=4")
    student.hear(shown(student, ".explain"))
    go_on(student)

    run = predict(student).partition("Not quite")[0]
    assert "asks B to write gate=9" in run
    assert "gate=4" not in run  # That's the set-up.
    student.go_to("Show our answer")
    student.press("Return", "Our answer")
    student.go_to("Watch it happen", "shift+Tab")
    student.press("Return", "gate=9")
    student.window.see("body:not([data-film])")
    student.open(f"{server.url.rstrip('/')}/lessons/one-writer?step=roles", "maintenance")

    assert "Right" in predict(student)
    go_on(student)

    student.go_to("To B")
    student.press("Return", "Right")
    student.open(f"{server.url.rstrip('/')}/lessons/one-writer?step=check", "leader")

    student.go_to("radio button")
    student.press("space")
    student.go_to("Check")
    assert "Not quite" in student.press("Return", "another answer")
    student.go_to("radio button", "shift+Tab")
    student.go_to("new gate", "Down")
    student.press("space")
    student.go_to("Check")
    student.press("Return", "Right")
    go_on(student)
    student.go_to("MySQL", "Down")


def test_an_interview_question(student: Listener, server: Server) -> None:
    student.open(f"{server.url.rstrip('/')}/interview/{QUESTION}?step=say&at=question", "my answer")
    student.go_to("heading level 1", "h")
    student.go_to("my answer")
    student.press("Return", "heading level 1")
    student.go_to("Tick the points")
    student.go_to("Watch the answer")
    student.press("Return")
    sentence = shown(student, ".sentences [aria-current]")
    student.window.see(".sentence-result span")
    result = " ".join(student.window.run("return find('.sentence-result span', '').textContent").split())
    said = student.hear(result)
    assert said.count(sentence) == said.count(result) == 1
    assert "." in said.partition(sentence)[2].partition(result)[0]  # The run is told in between.


def test_a_vote(student: Listener, server: Server, make_context: MakeContext) -> None:
    console = Console(make_context(**CONSOLE), BET)
    student.open(f"{server.url.rstrip('/')}/join/{console.code}", "How many")
    student.hear("How many writes")
    student.hear("loses power")
    student.go_to("radio button")
    student.press("space", "Got it: 1.")
    console.press()
    student.hear("Look at the projector")
    while "Not quite" not in student.window.run("return document.body.innerText"):
        console.press()
    assert "Not quite" in student.hear("still on their way")


def test_the_lab(student: Listener, server: Server) -> None:
    student.open(f"{server.url.rstrip('/')}/lab/copy", "Stage 1")
    for _ in range(5):  # Python may take longer to start than one wait lasts.
        with suppress(AssertionError):
            student.window.see("#lab-verdict", "x=1")
            break
    assert "B never gets x=1" in student.go_to("heading level 2", "h")
    student.go_to("Go to line 4")
    student.press("Return", "Your code")
    student.press("Down", "ok")
    student.press("ctrl+Return", "never send each other")
    student.press("Escape Tab", "Break it")
    student.go_to("Hint 1")
    student.press("Return", "how can B tell")
    student.go_to("Moment shown")
    # Orca keeps one last value for all controls. After the progress bar's 0, it takes a 0 here for no change.
    student.press("Left", " s")
    student.press("Home", "0.00 s")
    student.go_to("Step push button", "shift+Tab")
    student.press("Return", "on_write")
