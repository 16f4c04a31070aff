"""The `drag` block: an author's mistakes, its check, its data, its slides and its print."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest

from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.check.player import play_lesson
from server.teaching.lessons.fields import LessonError
from server.teaching.lessons.library import Library
from server.teaching.lessons.translation import texts_of, translated
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson
from tests.support.slides import pressed_through, recording_of
from tests.support.web_client import browser_of

DRAG = """\
```drag
ask: "When is the write safe?"
label: "A dies after {x} ms"
set: { latency: 250ms, jitter: 0, client-latency: 0ms }
do: ["write x 1", "wait until op(1).ok", "wait {x}ms", "partition A | B C", "kill A", "promote B", "wait 2s"]
bars: { of: "lost", text: "Writes lost" }
outcomes:
  - at: [0, 50, 100]
    text: "gone"
    expect: "lost == 1"
    measured: "{lost} {write is|writes are} gone."
  - at: [300, { x: 1000, text: long }]
    text: "kept"
    good: true
    expect: "lost == 0"
    measured: "B has {log(B).writes} after {x} ms."
why: "The copy needs its time."
```
"""
TEXT = f"{small_lesson.SMALL}\n## when: Choose\n```scene\nuse: plain\nstill: true\n```\n{DRAG}"


def line_of(words: str, text: str = TEXT) -> int:
    return text[: text.rindex(words)].count("\n") + 1


def runs_of(library: Library) -> dict[str, Any]:
    return dict(browser_of(library).get("/drags/small/en/when.json").get_json())


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ('after {x} ms"\nset', 'soon"\nset', "drag.label: put {x} where the value goes"),
        ("wait {x}ms", "wait 1s", "drag.do: put {x} where the dragged value goes"),
        ("wait {x}ms", "wait {x}years", r"drag.do\[3\]: 'wait 0years'"),
        ("latency: 250ms", 'nodes: "{x}"', "drag.set: .*nodes"),
        ('of: "lost"', 'of: "leader"', "drag.bars.of: a bar needs a number or a time"),
        ("[0, 50, 100]", "[]", "at: list the values that have this outcome"),
        ("[0, 50, 100]", "[0, 50, 50]", "at: the value 50 is listed twice"),
        ("[0, 50, 100]", "[0, [1]]", "at: value 2 needs a short name"),
        ("[0, 50, 100]", "[0, 1234567890123]", "at: value 2 needs a short name, of up to 12"),
        ("[0, 50, 100]", "[0, 1, 2, 1234567]", "at: value 4 needs a short name, of up to 6"),
        ("[0, 50, 100]", str(list(range(17))), "at: a slider has room for 16 values"),
        ("    good: true", "    solves: true", "solves: there is no such field here"),
        ('"lost == 0"', '"lots == 0"', "expect: 'lots == 0'"),
        ("```drag", "```run\ndo: [wait 1s]\n```\n```drag", "run: a drag block takes over the picture"),
        ("```drag", "```focus\ntargets: [chart:lag]\n```\n```drag", "focus: a chart can't follow a slider"),
    ],
)
def test_a_mistake_is_named_with_its_line(old: str, new: str, says: str) -> None:
    """The line is that of the changed text, also if the mistake only shows once a value is filled in."""
    text = TEXT[: TEXT.index("## when")] + TEXT[TEXT.index("## when") :].replace(old, new)
    with pytest.raises(LessonError, match=rf"line {line_of(old)}, .*{says}"):
        small_lesson.lesson(text)


def test_one_outcome_is_not_enough() -> None:
    """A slider on which nothing changes shows nothing."""
    text = TEXT[: TEXT.index("  - at: [300")] + TEXT[TEXT.index('why: "The copy') :]
    with pytest.raises(LessonError, match="outcomes: list at least two"):
        small_lesson.lesson(text)


def test_the_page_gets_the_end_of_each_run(tmp_path: Path) -> None:
    """Sentences, bars and pictures all come from the runs."""
    runs = runs_of(small_lesson.library(tmp_path, TEXT))
    assert runs["track"]["ticks"] == ["0", "50", "100", "300", "long"]
    assert [tuple(each.values()) for each in runs["track"]["found"][2:]] == [
        ("A dies after 100 ms", "`1` write is gone.", 0, 1),
        ("A dies after 300 ms", "B has `1` after 300 ms.", 1, 0),
        ("A dies after long ms", "B has `1` after 1000 ms.", 1, 0),
    ]
    ends_ms = [still["beats"][0]["at_us"] // 1000 for still in runs["stills"]]
    assert [each - ends_ms[0] for each in ends_ms] == [0, 50, 100, 300, 1000]
    assert {still["state"]["nodes"]["A"]["state"] for still in runs["stills"]} == {"dead"}


def test_a_wrong_claim_fails_the_check_and_is_never_shown(tmp_path: Path) -> None:
    """The check names the value, and the page gets no outcome for it."""
    library = small_lesson.library(tmp_path, TEXT.replace("[0, 50, 100]", "[0, 290, 100]"))
    (fault,) = play_lesson(library, library.find("small"))[1]
    assert (fault.line, fault.says.split(":")[0]) == (line_of("at: [0"), "when-at-290")
    assert fault.says.endswith("this doesn't hold: lost == 1")
    found = runs_of(library)["track"]["found"][1]
    assert (found["outcome"], found["says"]) == (None, "This run didn't go as the lesson expects.")


@pytest.mark.parametrize("path", ["small/en/bet", "small/en/gone", "gone/en/when"])
def test_only_a_slider_has_runs(tmp_path: Path, path: str) -> None:
    """Any other address gets a sentence."""
    response = browser_of(small_lesson.library(tmp_path, TEXT)).get(f"/drags/{path}.json")
    assert (response.status_code, path.split("/")[0] in response.get_json()["error"]["says"]) == (404, True)


def test_a_clicker_stops_at_both_ends_of_each_outcome(tmp_path: Path) -> None:
    """Each slide has the picture of its own value, and reveals the track only that far."""
    library = small_lesson.library(tmp_path, TEXT)
    decks = Decks(Catalogue(library))
    slides = pressed_through(finish(decks.deck(Item("lesson", "small", ("when",)))))[:-1]
    pictures = [slide["picture"] for slide in slides if slide["picture"]]
    assert [len(picture["track"]["found"]) for picture in pictures] == [0, 1, 3, 4, 5, 5]
    assert [slides[place]["title"] for place in (0, 2, 5)] == [
        "When is the write safe?", "A dies after 100 ms", "The copy needs its time.",
    ]  # fmt: skip
    assert slides[2]["html"] == "<p><code>1</code> write is gone.</p>"
    assert recording_of(decks, slides[2]) == runs_of(library)["stills"][2]


def test_only_the_answer_key_has_the_outcomes(tmp_path: Path) -> None:
    """The students' sheet has the question and an empty track. The page has only the question."""
    browser = browser_of(small_lesson.library(tmp_path, TEXT))
    for address, has_answers in (("", False), ("/print", False), ("/print?answers", True)):
        text = browser.get(f"/lessons/small{address}").text
        assert "When is the write safe?" in text
        for answer in ("needs its time", "write is gone", '"kept"'):
            assert (answer in text) == has_answers, (address, answer)


def test_each_text_is_translated_once() -> None:
    """A translation still gets each value filled in."""
    lesson = small_lesson.lesson(TEXT)
    assert sum(key.startswith("step.when.drag") for key in texts_of(lesson)) == 8
    step = translated(lesson, lambda key, text: f"¡{text}").steps[-1]
    assert (step.sentences[3].say, step.sentences[3].measured) == (
        "¡A dies after 300 ms", "¡B has {log(B).writes} after 300 ms.",
    )  # fmt: skip


def test_at_least_six_lessons_have_something_to_drag() -> None:
    """Their claims are checked with the rest of each lesson."""
    lessons = ours().library.lessons.values()
    assert sum(any(isinstance(block, Drag) for block in each.blocks()) for each in lessons) >= 6


WORSE = '  - { at: [2000], text: late, expect: "true", measured: "{lost}" }\nwhy:'


@pytest.mark.parametrize(
    ("changes", "tick"),
    [
        ({}, "300"),
        ({"why:": WORSE}, "300"),
        ({"    good: true\n": "", "why:": WORSE}, "2000"),
        ({"why:": "answer: long\nwhy:"}, "long"),
        ({"why:": "handle: crash\nwhy:"}, "0"),
    ],
)
def test_the_answer_is_the_value_that_first_cures(changes: dict[str, str], tick: str) -> None:
    """It isn't the last value, which may fail in another way."""
    block = DRAG
    for old, new in changes.items():
        block = block.replace(old, new)
    (drag,) = (
        each for each in small_lesson.lesson(TEXT.replace(DRAG, block)).blocks() if isinstance(each, Drag)
    )
    assert drag.values[drag.answer].tick == tick


def test_a_slider_that_begins_well_is_answered_where_it_turns_bad() -> None:
    text = TEXT.replace("    good: true\n", "").replace('text: "gone"\n', 'text: "gone"\n    good: true\n')
    (drag,) = (each for each in small_lesson.lesson(text).blocks() if isinstance(each, Drag))
    assert [each.is_good for each in drag.outcomes] == [True, False]
    assert drag.values[drag.answer].tick == "300"
