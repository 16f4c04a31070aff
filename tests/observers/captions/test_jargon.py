"""A real system's jargon comes with plain words the first time that it's used."""

from __future__ import annotations

import re

import pytest

from server.observers.captions.cues import cue_at, reading_ms
from server.observers.captions.glossary import Glossary
from server.simulator.systems import SYSTEMS
from tests.support.walks import played, said


@pytest.mark.parametrize(
    ("cluster", "script", "says"),
    [
        ("postgresql", "write x 2; 1", "A starts saving x=2 in its WAL (write-ahead log)."),
        ("kafka", "kill C; 15", "C counts as down, so the ISR (the in-sync replicas) shrinks to A and B."),
        ("redis", "kill A; 1", "The Sentinels (Redis's failover service) wait 30 s before they call A down."),
        ("patroni", "kill A; 1", "A's leader key (a lock on the right to lead) has to expire first."),
    ],
)
def test_the_calm_start_does_not_use_up_an_explanation(cluster: str, script: str, says: str) -> None:
    assert says in said(cluster, script)


def test_a_word_is_explained_once() -> None:
    uses = [each for each in said("redis", "kill A; 40") if "REPLICAOF NO ONE" in each]
    assert ["(the order to lead)" in each for each in uses] == [True, False]


def test_a_sentence_keeps_its_explanation_when_the_one_before_it_changes() -> None:
    summary = played("redis", "wipe A; 1").state["summary"]["text"]
    assert summary.startswith("A is wiped. There's no master until a Sentinel (Redis's failover service)")


def test_there_is_time_to_read_the_explanation() -> None:
    run = played("postgresql", "write x 2; 0.0005")
    cue, pace = cue_at(run.state["moment"], run.now_us), cue_at(run.state["pace"], run.now_us)
    assert "(write-ahead log)" in cue["text"]
    assert (cue["until_us"] - cue["from_us"]) / 1000 / pace["rate"] == pytest.approx(reading_ms(cue["text"]))


@pytest.mark.parametrize(
    ("text", "explained"),
    [
        ("B truncates to offset 3.", "B truncates to offset 3 (a place)."),
        ("The offsets differ, by one offset.", "The offsets (a place) differ, by one offset."),
        ("A says OK to offset=1.", None),
        ("It doesn't fit (ID, offset).", None),
    ],
)
def test_where_the_plain_words_go(text: str, explained: str | None) -> None:
    assert Glossary({"offset": "a place"}).explained({"text": text}) == {"text": explained or text}


@pytest.mark.parametrize("system", SYSTEMS)
def test_plain_words_are_short_and_plain(system: str) -> None:
    plain_words = SYSTEMS[system].plain_words
    for plain in plain_words.values():
        assert len(plain.split()) <= 10
        assert not any(re.search(rf"\b{word}\b", plain) for word in plain_words)
