"""Lesson files: how valid ones load, and the error message for each kind of mistake."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import documents
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.task import Task
from server.teaching.lessons.blocks.texts import Explain, Prose
from server.teaching.lessons.fields import load
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import load_glossary, load_misconceptions
from tests.support.small_lesson import DO, INTERVIEW, PREDICT, QUIZ, RUN, SMALL, folder, lesson, library


def test_a_good_file_becomes_records() -> None:
    """A valid lesson loads with its blocks in order and the references between them resolved."""
    small = lesson()
    assert (small.id, small.number, small.seeds) == ("small", 1, (1, 2))
    look, bet, again = small.steps
    assert [type(block) for block in look.blocks] == [Prose, Task]
    assert [type(block) for block in bet.blocks] == [Prose, Question, Experiment, Explain, Question]
    assert [type(block) for block in again.blocks] == [Setup, Experiment, Question]
    assert bet.questions[0].measure is not None
    assert bet.questions[0].measure.stage == "run:bet"
    assert bet.explains[0].after == ("bet",)
    assert [each.step for each in small.plan[bet.id].earlier] == [look]
    assert small.plan[again.id].earlier == ()
    assert bet.words == 6


def test_prose_is_rendered_and_never_markup() -> None:
    """Markdown is rendered, but HTML tags and `javascript:` links are not."""
    text = SMALL.replace("Write something.", "Write *something* <script>alert(1)</script> [x](javascript:1).")
    html = lesson(text).steps[0].blocks[0]
    assert isinstance(html, Prose)
    assert "<em>something</em>" in html.html
    assert "<script" not in html.html
    assert "href=" not in html.html


def test_words_stay_words() -> None:
    """YAML's special words, such as `no` and `on`, are read as ordinary text."""
    text = SMALL.replace("id: at-once,", "id: no,").replace("{ latency: 1s }", "{ pre-vote: on }")
    text = text.replace("concepts: [smallness]", "concepts: [false-alarm, true-time]")
    small = lesson(text)
    assert small.concepts == ("false-alarm", "true-time")
    assert small.questions()[1].options[0].id == "no"
    run = small.experiment("apart")
    assert run is not None
    assert run.setup is not None
    assert run.setup.settings == {"pre-vote": True}


def test_an_interview_question_has_its_own_blocks() -> None:
    """Interview questions have their own kinds of block, which lessons can't use."""
    question = lesson(INTERVIEW, "ask.md", "interview")
    assert question.question == "What is a leader?"
    assert [item.id for item in question.steps[0].sentences] == ["one"]
    with pytest.raises(CommandRefused, match="no block called 'short_answer'"):
        lesson(INTERVIEW.replace("question: What is a leader?\n", ""), "ask.md")


def test_a_measured_value_must_be_an_expression() -> None:
    """A sentence can't show a value that the run doesn't have."""
    text = INTERVIEW.replace("{leader} took {acknowledged}", "{acknowleged}")
    with pytest.raises(CommandRefused, match=re.escape("sentences[1].measured: 'acknowleged'")):
        lesson(text, "ask.md", "interview")


BROKEN = {
    "no front matter": (SMALL.removeprefix("---\n"), "line 1: a lesson begins with front matter"),
    "no end": ("---\nid: x\n", "line 1: the front matter has no end"),
    "not YAML": (SMALL.replace("rev: 1", "rev: [1"), "this isn't valid YAML"),
    "missing": (SMALL.replace("title: A small lesson\n", ""), "title: this text is missing"),
    "unknown key": (SMALL.replace("rev: 1", "rev: 1\ncolour: x"), "line 4, colour: there is no such field"),
    "twice": (SMALL.replace("rev: 1", "rev: 1\nrev: 2"), "line 4: rev appears twice (lines 3 and 4)"),
    "level": (SMALL.replace("level: 1", "level: 9"), "level: this must be a whole number from 1 to 4"),
    "seed": (SMALL.replace("seed: [1, 2]", "seed: [a]"), "seed: a whole number"),
    "another name": (
        SMALL.replace("id: small", "id: tall"),
        "'tall' doesn't match the file's name: write 'small'",
    ),
    "no step": (SMALL[: SMALL.index("## look")], "there are no steps"),
    "early prose": (SMALL.replace("## look: Look", "Hello\n\n## look: Look"), "before the first step"),
    "heading": (SMALL.replace("## look: Look", "## Look"), "'Look' isn't a step"),
    "same step": (SMALL.replace("## again:", "## look:"), "the id look is used by two steps"),
    "block": (SMALL.replace("```quiz", "```quizz"), "there is no block called 'quizz'. Did you mean quiz?"),
    "block by another name": (SMALL.replace("```quiz", "```poll"), "no block called 'poll'. Blocks: scene"),
    "comma": (SMALL.replace('"None yet"', "No, not yet"), "text: the comma before “not yet” ends this text"),
    "near key": (SMALL.replace("rev: 1", "rev: 1\nkeeps: x"), "no such field here. Did you mean keep?"),
    "first heading": (SMALL.replace("## look", "### look"), "two # and a space: write `## look: …`"),
    "deep heading": (SMALL.replace(PREDICT, f"{DO}\n### more: More\n{DO}"), "write `## more: …`"),
    "tight heading": (SMALL.replace(PREDICT, f"{DO}\n##more: More\n{DO}"), "write `## more: …`"),
    "two tasks": (SMALL.replace(PREDICT, DO + DO), "do: a step can have only one"),
    "command": (SMALL.replace('"write x 1"', '"wriet x 1"'), "do.solution[1]: 'wriet x 1'"),
    "condition": (SMALL.replace("acknowledged >= 1", "acknowleged >= 1"), "do.goal[1].ever: 'acknowleged"),
    "no truth": (SMALL.replace('"node(A).up"', '"node(A).term"'), "do.goal[3].always"),
    "two clauses": (SMALL.replace('always: "node', 'now: "lost == 0", always: "node'), "exactly one of now"),
    "no solution": (
        SMALL.replace('solution: [ "write x 1", "wait 3s" ]\n', ""),
        "do.solution: list the commands",
    ),
    "hints": (SMALL.replace('[ "Write.",', '[ "a", "b", "c",'), "do.hints: a step can have at most 3"),
    "misfire": (SMALL.replace('    misfire: [ "read x", "wait 2s" ]\n', ""), "nudges[1].misfire"),
    "mapping": (SMALL.replace('"wait 3s" ]', "kill: A ]"), "put quotes around"),
    "match": (SMALL.replace('match: "x == 0"', 'match: "x == B"'), "options[1].match"),
    "match of facts": (SMALL.replace('match: "x == 0"', 'match: "lost == 0"'), "You can't use 'lost' here"),
    "no match": (SMALL.replace(', match: "x == 0"', ""), "options[1].match: an option of a measured"),
    "measure": (SMALL.replace('probe: "2 -', 'prob: "2 -'), "exactly one of probe"),
    "two measures": (SMALL.replace('probe: "2 -', 'most: "1", probe: "2 -'), "exactly one of probe"),
    "stage": (SMALL.replace("{ run: bet,", "{ run: crash,"), "there is no run block crash"),
    "answer": (SMALL.replace("answer: after", "answer: before"), "quiz.answer: there is no option 'before'"),
    "same option": (SMALL.replace("id: after,", "id: at-once,"), "options: the id at-once is used twice"),
    "same question": (SMALL.replace("id: later", "id: bet"), "question: the id bet is already used in line"),
    "no id": (SMALL.replace("id: later", "id: La Ter"), "'La Ter' isn't an id"),
    "mis": (SMALL.replace("mis: M-REPL-INSTANT, why", "mis: instant, why"), "isn't a misconception's id"),
    "explain": (
        SMALL.replace("text: A **copy**", "after: [b]\ntext: A **copy**"),
        "there is no question 'b'",
    ),
    "setting": (SMALL.replace("{ latency: 1s }", "{ latencies: 1s }"), "run.set"),
    "number": (SMALL.replace('match: "x == 1"\n', ""), "match: a number needs a `match`"),
    "run": (SMALL.replace(RUN, "```run\ntext: x\n```\n"), "run.do: an experiment needs at least one"),
    "quiz kind": (SMALL.replace("answer: after", "answer: after\nkind: many"), "kind: a quiz without"),
}


NOT_YAML = {
    "a list that goes on": ("rev: [1\ntitle: x\n", 1, "a comma or the closing ] is missing in this line ("),
    "a mapping that goes on": ("options:\n  - { id: a, x: b\n  - { id: c }\n", 2, "the closing } is missing"),
    "a comma": ('do: [ "a",\n  "b"\n  "c" ]\n', 2, "a comma or the closing ]"),
    "a colon in braces": ("a:\n  { id: a, text: b: c }\n", 2, "a text that contains a colon needs quotes"),
    "a quote that goes on": ('ask: "x\nkind: one\nmore: "y"\n', 1, "a quote opens in this line"),
    "a quote without an end": ('a: 1\nask: "x\nkind: one\n', 2, "a quote opens in this line"),
    "quotes in quotes": ('a: 1\nask: "an "OK" came"\n', 2, "there's text after the closing quote"),
    "indented less": ("ask: x\noptions:\n  - id: a\n    text: b\n   match: x\n", 5, "line's indentation"),
    "indented more": ("ask: x\n  kind: one\n", 2, "this line's indentation doesn't match"),
    "a text outside": ("text: |\n  a\n b\nc: d\n", 3, "this line's indentation doesn't match"),
    "a colon": ("a: 1\ntext: one: two\n", 2, "a text that contains a colon and a space needs quotes"),
    "no colon": ("ask: x\nkind one\nmatch: y\n", 2, "this line isn't a field"),
    "a tab": ("a:\n\tb: 1\n", 2, "this line begins with a tab"),
    "a bracket too many": ("a: 1\nb: [1]]\n", 2, "closes a bracket that was never opened"),
    "bold": ("a: 1\ntext: **bold** words\n", 2, "a text that begins with * needs quotes"),
    "code": ("a: 1\ntext: `code`\n", 2, "a text that begins with ` needs quotes"),
    "a tag": ("a: 1\ntext: !x y\n", 2, "a text that begins with ! needs quotes"),
    "an escape": ('a: 1\ntext: "\\q"\n', 2, "a backslash begins an escape"),
    "a control character": ("a: 1\ntext: \x01\n", 2, "a character that isn't allowed (0x1)"),
    "a text after the sign": ("a: 1\ntext: | x\n  y\n", 2, "the text after | must begin on the next line"),
    "two documents": ("a: 1\n---\nb: 2\n", 2, "it contains a --- line"),
}


@pytest.mark.parametrize("what", NOT_YAML)
def test_what_is_not_yaml_is_told_in_plain_words_at_the_line_to_mend(what: str) -> None:
    """A YAML error is explained in plain words and points to the line to fix."""
    text, line, says = NOT_YAML[what]
    with pytest.raises(CommandRefused) as refusal:
        load(text, "01-small.md", 10, "predict")
    sentence = str(refusal.value)
    assert sentence.startswith(f"01-small.md, line {9 + line}")
    assert "this isn't valid YAML: " in sentence
    assert says in sentence
    assert "\n" not in sentence


@pytest.mark.parametrize(
    ("text", "until"),
    [
        (SMALL.replace("```\n```run", "```run"), "before line 50"),
        (SMALL.removesuffix("```\n"), "before the end of the file"),
    ],
)
def test_a_block_that_is_not_closed_is_named_where_it_begins(text: str, until: str) -> None:
    """An unclosed block is reported at the line where it begins."""
    opened = "```predict" if "line" in until else "```observe"
    with pytest.raises(CommandRefused) as refusal:
        lesson(text)
    line = text.splitlines().index(opened) + 1
    says = f"01-small.md, line {line}: the block {opened[3:]} that begins here isn't closed {until}: "
    assert str(refusal.value).startswith(says)


@pytest.mark.parametrize("what", BROKEN)
def test_a_broken_file_is_refused_in_one_sentence(what: str) -> None:
    """A broken lesson is refused in one line with the file, the line number and the problem."""
    text, says = BROKEN[what]
    assert text != SMALL
    with pytest.raises(CommandRefused) as refusal:
        lesson(text)
    sentence = str(refusal.value)
    assert sentence.startswith("01-small.md, line ")
    assert says in sentence
    assert "\n" not in sentence


def test_a_broken_file_is_left_out_and_the_rest_serve(tmp_path: Path) -> None:
    """Lessons that are invalid or lack their scene are reported, and the others still load."""
    folder(
        tmp_path,
        **{"02_other": SMALL.replace("id: small", "id: other").replace("scene: plain", "scene: gone")},
    )
    folder(tmp_path, **{"03_bad": "nothing"})
    found = Library([tmp_path])
    assert list(found.lessons) == ["small"]
    says = {each.file: each.says for each in found.broken}
    assert "begins with front matter" in says["03-bad.md"]
    assert "there is no scene called 'gone'" in says["02-other.md"]


def test_a_changed_file_is_read_again(tmp_path: Path) -> None:
    """Refreshing the library picks up edited and deleted lessons, and reports whether anything changed."""
    found = library(tmp_path)
    before = found.lessons["small"].revision
    assert not found.refresh()
    (tmp_path / "01-small.md").write_text(SMALL.replace("A small lesson", "Another title"))
    assert found.refresh()
    assert found.lessons["small"].title == "Another title"
    assert found.lessons["small"].revision != before
    (tmp_path / "01-small.md").unlink()
    assert found.refresh()
    assert found.lessons == {}


def test_a_teachers_folder_stands_beside_ours(tmp_path: Path) -> None:
    """A lesson in a teacher's folder replaces the built-in lesson of the same name."""
    ours, theirs = folder(tmp_path / "ours"), folder(tmp_path / "theirs")
    (theirs / "01-small.md").write_text(SMALL.replace("A small lesson", "My own"))
    assert Library([ours, theirs]).lessons["small"].title == "My own"


def test_the_document_gives_no_answer_away(tmp_path: Path) -> None:
    """The document sent to the page doesn't contain any answers, matches or feedback."""
    found = library(tmp_path)
    document = documents.document(found, found.lessons["small"])
    assert [step["id"] for step in document["steps"]] == ["look", "bet", "again"]
    question = next(block for block in document["steps"][1]["blocks"] if block["kind"] == "predict")
    assert question["options"] == [{"id": "none", "text": "None yet"}, {"id": "both", "text": "Both of them"}]
    assert question["run"] == "bet"
    text = str(document["steps"])
    for secret in ("x == 0", "It must travel", "You saw it", "'answer'"):
        assert secret not in text


def test_tables_are_read(tmp_path: Path) -> None:
    """The misconceptions and the glossary load, and a bad id is reported with its file and line."""
    path = tmp_path / "misconceptions.yaml"
    path.write_text("M-X-Y: { belief: b, tempting: t, lesson: small, step: bet }\n")
    assert load_misconceptions(path)["M-X-Y"].step == "bet"
    path.write_text("wrong: { belief: b, tempting: t }\n")
    with pytest.raises(CommandRefused, match=r"misconceptions\.yaml, line 1, wrong: a misconception's id"):
        load_misconceptions(path)
    path = tmp_path / "glossary.yaml"
    path.write_text("leader: { says: The node that orders writes., aliases: { mysql: source } }\n")
    assert load_glossary(path)["leader"].aliases == {"mysql": "source"}


def test_quizzes_may_be_measured_too() -> None:
    """A quiz whose answer is measured in a run has no stored answer."""
    text = SMALL.replace(
        QUIZ,
        """```quiz
id: later
ask: "How many are behind?"
measure: { run: bet, probe: "lag(B) + lag(C)" }
options:
  - { id: zero, text: "None", match: "x == 0", mis: M-REPL-INSTANT, why: "Both." }
  - { id: two, text: "Two", match: "x == 2" }
```
""",
    )
    assert lesson(text).questions()[1].answer is None


@pytest.mark.parametrize(
    ("name", "code"),
    [
        ("sql", "SELECT 1 < 2;"),
        ("yaml", "text: a"),
        ("dot", "digraph {}"),
        ("python", "try:\n  x"),
        ("c++", "x;"),
    ],
)
def test_an_ordinary_fence_is_shown_as_code(name: str, code: str) -> None:
    found = lesson(SMALL.replace("## look: Look\n", f"## look: Look\n```{name}\n{code}\n```\n"))
    assert f"{code.replace('<', '&lt;')}\n</code></pre>" in found.steps[0].blocks[0].page()["html"]
