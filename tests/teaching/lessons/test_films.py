"""The films of lessons and outages, timed as a learner sees them: no caption flashes by, no silence drags."""

from __future__ import annotations

import math
from collections.abc import Iterator
from itertools import groupby

import pytest

from server.observers.captions.cues import cue_at, pace, reading_ms
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.records import Lesson, Step
from server.teaching.rooms.catalogue import ours
from tests.support.tiers import cases

SILENCE_MS_MAX = 2_600
READ_SHARE_MIN = 0.6
UNDER_LOAD = ("scaling-reads", "sharding")
"""These take longer to play than all the others together. By day, `test_content.py` plays them."""
PLAIN = [each for each in ours().library.of_kind("lesson").values() if each.is_plain]
LESSONS = cases(PLAIN, by_day=[each for each in PLAIN if each.id not in UNDER_LOAD])
OUTAGES = list(ours().library.outages.values())


def stretches(play: LessonPlay, act: Act, speed: float) -> Iterator[tuple[str, float]]:
    """Play a film, and yield the caption and the real milliseconds between any two changes."""
    at_us = play.now_us
    play.begin(act)
    while play.session.act is not None:
        captions, paces = play.moment, play.state.get("pace")
        play.step()
        while at_us < play.now_us:
            cue, own = cue_at(captions, at_us), cue_at(paces, at_us)
            until_us = min([play.now_us, *(each["until_us"] for each in (cue, own) if each)])
            rate = speed * own["rate"] if own else pace(cue, speed) if cue else speed
            yield cue["text"] if cue else "", (until_us - at_us) / 1000 / rate
            at_us = until_us


def films(step: Step) -> Iterator[tuple[Act, str | None]]:
    """Yield everything that a step can play, with the place where it begins."""
    for block in step.blocks:
        if isinstance(block, Experiment | Tries):
            yield from ((act, act.place) for act in block.acts)


def first_film(lesson_id: str, step_id: str) -> tuple[LessonPlay, Act]:
    """Open a step, and return it with its first film."""
    lesson = ours().library.lessons[lesson_id]
    step = lesson.step(step_id)
    assert step is not None
    act, place = next(films(step))
    return Player(ours().library, lesson).open(step, lesson.seeds[0], place), act


def sentence(stretch: tuple[str, float]) -> str:
    """Return a caption without the list of those who confirm, which grows while it's being read."""
    before, verb, after = stretch[0].replace(" confirms ", " confirm ").partition(" confirm ")
    return verb + after if verb else before


@pytest.mark.slow
@pytest.mark.parametrize("lesson", [*LESSONS, *OUTAGES], ids=lambda lesson: lesson.id)
def test_every_caption_can_be_read(lesson: Lesson) -> None:
    player = Player(ours().library, lesson)
    for step in lesson.steps:
        speed = lesson.plan[step.id].speed
        if speed > 1:
            continue  # A time-lapse doesn't slow down for captions.
        for act, place in films(step):
            play = player.open(step, lesson.seeds[0], place)
            if act.kind == "run" and lesson.experiment(act.name).continues:
                plan, own = lesson.act(f"run:{act.name}")
                for earlier in plan.leading_to(own):
                    play.perform(earlier)
            resting = cue_at(play.moment, play.now_us) if act.premise_lines else None
            # A premise's last caption stays until the learner has answered.
            played = [*([(resting["text"], math.inf)] if resting else []), *stretches(play, act, speed)]
            shown = [(text, sum(ms for _, ms in group)) for text, group in groupby(played, sentence)]
            for text, ms in shown:
                is_fine = ms >= READ_SHARE_MIN * reading_ms(text) if text else ms <= SILENCE_MS_MAX
                assert is_fine, f"{act.name}: {text or 'a silence'!r} lasts {ms:.0f} ms"
            authored = [line.caption for line in act.lines[act.premise_lines :] if line.caption]
            assert {sentence((text, 0)) for text in authored} <= dict(shown).keys(), act.name


def test_a_brief_guess_only_tells_what_sets_it_apart() -> None:
    """Told in full, each of these five guesses would take 11 to 18 s."""
    lesson = ours().library.lessons["real-systems"]
    step = lesson.step("levels")
    assert step is not None
    for act, place in films(step):
        played = list(stretches(Player(ours().library, lesson).open(step, lesson.seeds[0], place), act, 1))
        assert sum(ms for _, ms in played) < 10_000, act.name
        answer, *_ = dict.fromkeys(text for text, _ in played if text)
        assert "says OK" in answer


def test_the_entries_that_fill_a_gap_are_news() -> None:
    """A later entry that's on its way will be refused, so it mustn't hide the message that fills the gap."""
    play, act = first_film("lost-after-ok", "bet")
    news = set()
    for _ in stretches(play, act, 1):
        news |= {each["label"] for each in play.state["messages"].values() if each["count"] > 0}
    assert "x=4 +2" in news


def test_two_nodes_that_drop_writes_get_one_caption_each() -> None:
    lesson = ours().library.lessons["old-leader-returns"]
    step = lesson.step("yours")
    assert step is not None
    act, place = next(film for film in films(step) if film[0].name == "promote")
    played = stretches(Player(ours().library, lesson).open(step, lesson.seeds[0], place), act, 1)
    assert sorted(text[0] for text in dict(played) if " drops " in text) == ["A", "C"]


def test_a_refusal_is_told_together_with_the_votes() -> None:
    told = dict(stretches(*first_film("who-wins", "five"), 1))
    assert "D and E vote for C. B says no, because C's log is behind." in told


def test_a_write_that_cannot_cross_a_partition_is_only_news_once() -> None:
    play, act = first_film("split-brain", "promote")
    news = set()
    for _ in stretches(play, act, 1):
        copies = (each for each in play.state["messages"].values() if each["label"] == "seat=Jo")
        news |= {each["id"] for each in copies if each["target"] == "B" and each["count"] > 0}
    assert len(news) == 1
