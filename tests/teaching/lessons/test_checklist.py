"""An interview answer's tables, and the points that a candidate ticks."""

from __future__ import annotations

from pathlib import Path

import pytest

from server.teaching.lessons.check.answers import written_faults
from server.teaching.lessons.checklist import answer_minutes, checklist_of
from server.teaching.lessons.library import Library
from server.teaching.lessons.records import Lesson
from server.teaching.lessons.translation import texts_of
from server.teaching.rooms.catalogue import ours
from tests.support.serving import ROOT
from tests.support.small_lesson import folder

SAMPLES = ROOT / "tests/support/questions/interview"
USUAL, TABLES = ((SAMPLES / name).read_text("utf-8") for name in ("90-usual.md", "93-tables.md"))
STATED = "table: [ [Promise, Downtime], [99.99%, 53 min] ]"


def read(path: Path, text: str) -> Library:
    text = text.replace("three-nodes", "plain").replace("M-REPL-INSTANT", "M-INSTANT")
    return Library(
        [folder(path, interview__ask=text.replace("id: usual", "id: ask").replace("id: tables", "id: ask"))]
    )


def question(path: Path, text: str) -> Lesson:
    library = read(path, text)
    assert library.broken == []
    return library.interview["ask"]


def test_a_heading_has_its_sentences_and_their_points(tmp_path: Path) -> None:
    found = question(
        tmp_path, USUAL.replace("    heading: Failure\n", "").replace("callouts:", "# callouts:")
    )
    point = {
        "id": "heading/lags",
        "text": "Lag",
        "says": ["A follower can lag.", "A leader can die."],
        "covers": ["failure", "lag"],
    }
    assert checklist_of(found) == {"points": [point], "is_outline": True}
    assert (answer_minutes(3, 0), answer_minutes(3, 1), answer_minutes(3, 4)) == (4, 5, 5)


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("covers: [lag]", "covers: [failure]", "no sentence of the short answer covers lag"),
        ("covers: [failure]", "covers: []", "fails: this heading covers no point"),
    ],
)
def test_the_rubric_is_ticked_if_the_outline_cant_score_it(
    tmp_path: Path, old: str, new: str, says: str
) -> None:
    text = USUAL.replace(old, new).replace("covers: [lag]", "covers: [lag, failure]")
    found = question(tmp_path, text)
    assert not checklist_of(found)["is_outline"]
    assert [each["covers"] for each in checklist_of(found)["points"]] == [["failure"], ["lag"]]
    assert any(says in fault for _, fault in written_faults(found))


def test_our_answers_are_ticked_by_their_outline_and_end_on_something_to_remember() -> None:
    for each in ours().library.interview.values():
        assert checklist_of(each)["is_outline"], each.id
        assert each.sketch.callouts or each.sketch.table or each.sketch.is_table, each.id


def test_a_table_keeps_its_cells_as_written_and_can_be_translated(tmp_path: Path) -> None:
    found = question(tmp_path, TABLES.replace("99.99%, 53 min", "1.10, off"))
    assert found.short_answer[0].table == (("Promise", "Downtime"), ("1.10", "off"))
    assert found.sketch.sentence == "compare"
    assert not found.short_answer[1].is_fresh_start
    assert {"Promise", "10 s"} <= set(texts_of(found).values())


def test_a_run_continues_past_a_table(tmp_path: Path) -> None:
    more = f'  - {{ id: stated, say: "So.", {STATED} }}\n  - id: fails\n    continues: true'
    first, _, last = question(tmp_path, USUAL.replace("  - id: fails", more)).short_answer
    assert last.before == (*first.before, *first.script)


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        (STATED, "table: [ [Promise, Downtime] ]", "give a header, and 1 to 6 rows"),
        (STATED, "table:", "give a header, and 1 to 6 rows"),
        (STATED, "table: [ Promise, Downtime ]", "row 1 must be a list of 2 to 4 cells"),
        ("[99.99%, 53 min]", "[a, b, c]", "row 2 has 3 cells, but the header has 2"),
        ("[99.99%, 53 min]", "[a, {b: c}]", "row 2: write each cell as a text in quotes"),
        (STATED, f"{STATED}\n    play: [kill A]", "there is no such field here"),
        ("[Budget, 53 min], ", "", "a row per `heading`. That makes 3, not 2"),
        ("sentences:", "table_of_modes: true\nsentences:", "ends on one picture or table"),
    ],
)
def test_a_wrong_table_is_refused_with_a_sentence(tmp_path: Path, old: str, new: str, says: str) -> None:
    (broken,) = read(tmp_path, TABLES.replace(old, new)).broken
    assert says in broken.says
