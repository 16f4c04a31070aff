"""`python3 -m tests freeze` writes a corpus that its release passes, and never replaces one."""

from __future__ import annotations

from pathlib import Path

import pytest

from tests.released import freeze
from tests.released.checks import checks
from tests.released.comparing import breaks
from tests.released.corpus import Corpus
from tests.released.program import Program


def head() -> str:
    return freeze.git("rev-parse", "HEAD").decode()[:7]


def test_an_existing_corpus_is_left_alone(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / head()).mkdir()
    assert freeze.main(["--into", str(tmp_path)]) == 2
    assert "already exists" in capsys.readouterr().err
    assert list(tmp_path.rglob("*")) == [tmp_path / head()]


def test_an_unknown_commit_is_refused(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    assert freeze.main(["next-year", "--into", str(tmp_path)]) == 2
    assert "There's no commit called next-year." in capsys.readouterr().err
    assert list(tmp_path.iterdir()) == []


@pytest.mark.job("release")
def test_the_newest_commit_can_be_frozen_and_passes_its_own_corpus(tmp_path: Path) -> None:
    """The corpus works from another folder and another checkout, and has something of every kind."""
    assert freeze.main(["--into", str(tmp_path)]) == 0
    corpus = Corpus(tmp_path / head())
    with Program(corpus) as program:
        found = {name: list(breaks(corpus.expected[name], see(program), {})) for name, see in checks(corpus)}
    assert found == {name: [] for name in corpus.expected}
    assert len(corpus.expected["room playground with a branch"]["branches"]) == 2
    assert corpus.expected["link own file"]["lost"] == [2]
    assert {"flags of lessons new", "route /play"} <= set(found)
    shown = corpus.expected_in_browser
    assert "one-writer/meet" in shown["stored progress"]["done"]["at least"]
    assert shown["stored progress"]["best"] == {"two-leaders": "2"}
    assert shown["due reviews"]["due"] > 0
    assert "Typed for break" in shown["stored debrief"]["words"]["at least"]
    assert shown["built package"]["step without a platform"] == "bet"
    for store in ("", "postgresql "):
        assert {row[0] for row in corpus.expected[f"{store}hall edited"]["counts"]} == {"1", "2"}
        assert "progress/follow_ups/my-question/1" in corpus.expected[f"{store}mirror kept"]["records"]
        assert corpus.expected[f"{store}room with a left step"]["commands"]
        assert corpus.expected[f"{store}hall mid-vote"]["own answers"] == [2, 1, None]
        rows = corpus.expected[f"{store}homework"]["rows"].values()
        assert [(row["items finished"], row["check after"]) for row in rows] == [
            ("2", "1"),
            *[("0", "0")] * 2,
        ]
    assert corpus.expected["site room own case"]["results"]["confirmed orders lost"] > 0
    assert len(corpus.expected["demo"]["answers"]) == 2
    assert shown["copied work"]["emptied"] == shown["copied work"]["whole"]
    assert corpus.expected["SCORM mine"]["answers"]
