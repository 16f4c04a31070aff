"""A mark is drawn only once it has been introduced, and a poster never hides what a question is about."""

from __future__ import annotations

import io
from pathlib import Path

import pytest

from server.observers.schema.cluster import ClusterState
from server.teaching.lectures.check import check_lecture
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.blocks.poster import Poster
from server.teaching.lessons.check.marks import unintroduced_marks
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.marks import MARKS, named_in
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson
from tests.support.lesson_moments import opened
from tests.support.small_lesson import INTERVIEW, PREDICT, SMALL

PLAIN = SMALL.replace("level: 1\n", "level: 1\nplain: true\n", 1)


def _saying(text: str, words: str) -> str:
    """Return a lesson whose second step has some more prose."""
    return text.replace(PREDICT, f"{words}\n\n{PREDICT}", 1)


def _steps_with(topic: str, text: str) -> list[str]:
    return [step for step, topics in small_lesson.lesson(text).topics.items() if topic in topics]


@pytest.mark.parametrize("topic", MARKS)
def test_a_mark_is_drawn_from_the_step_that_names_it(topic: str) -> None:
    named = _saying(PLAIN, f"Mind the {MARKS[topic].word}.")
    assert _steps_with(topic, PLAIN) == []
    assert _steps_with(topic, named) == ["bet", "again"]
    assert _steps_with(topic, named.replace("[smallness]", f"[{topic}]")) == ["bet", "again"]
    assert _steps_with(topic, named.replace("needs: []", f"needs: [{topic}]")) == ["look", "bet", "again"]


def test_feedback_that_a_learner_may_never_see_introduces_nothing_in_its_step() -> None:
    assert "bet" not in _steps_with("term", PLAIN.replace("It must travel.", "It's a new term."))


def test_everyday_words_introduce_nothing() -> None:
    assert named_in(["A long-term plan, in terms of cost, to determine the timeout."]) == []


def test_a_concept_that_no_step_names_is_drawn_as_before_with_a_warning() -> None:
    text = PLAIN.replace("[smallness]", "[term]")
    assert _steps_with("term", text) == ["look", "bet", "again"]
    ((_, says),) = unintroduced_marks(small_lesson.lesson(text))
    assert "no step says “term”" in says
    assert list(unintroduced_marks(small_lesson.lesson(_saying(text, "A term is a number.")))) == []


def test_a_sentence_must_introduce_its_terms() -> None:
    def warnings(text: str) -> int:
        return len(list(unintroduced_marks(small_lesson.lesson(text, "01-ask.md", "interview"))))

    marked = INTERVIEW.replace("    play:", "    marks: [terms]\n    play:", 1)
    assert (warnings(INTERVIEW), warnings(marked)) == (0, 1)
    assert warnings(marked.replace('    say: "', '    say: "In a new term: ', 1)) == 0


def test_a_proxy_must_be_part_of_the_story(tmp_path: Path) -> None:
    text = _saying(PLAIN.replace("seed:", "settings: { discovery: proxy }\nseed:", 1), "There's a proxy.")
    library = small_lesson.library(tmp_path, text)
    player = Player(library, library.lessons["small"])
    player.play()
    assert [(each.says, each.is_warning) for each in player.findings if "proxy" in each.says] == [
        ("look: the diagram shows a proxy, but no text has introduced it yet.", True)
    ]


@pytest.mark.parametrize(("notes", "failures"), [("Go on.", 1), ("The dots are heartbeats.", 0)])
def test_a_lecture_must_introduce_what_its_lessons_take_as_known(
    tmp_path: Path, notes: str, failures: int
) -> None:
    library = small_lesson.library(tmp_path, PLAIN.replace("needs: []", "needs: [heartbeat]"))
    path, out = tmp_path / "talk.yaml", io.StringIO()
    path.write_text(f"title: Talk\nminutes: 9\norder:\n  - {{ lesson: small, minutes: 9, notes: {notes} }}\n")
    assert check_lecture(library, path, out, True)[1] == failures, out.getvalue()


def test_a_scenario_is_presented_as_plainly_as_a_lesson(tmp_path: Path) -> None:
    file = "title: One write\nabout: It's sent with a heartbeat.\nscript: [write x 1, wait 2s]\n"
    deck = finish(Decks(Catalogue(small_lesson.library(tmp_path))).deck(Item("scenario", text=file)))
    pictures = [finish(deck.slide(name))["picture"] for name in deck.ids]
    assert {(each["is_plain"], *each["topics"]) for each in pictures if each} == {
        (True, "majority", "heartbeat")
    }


def test_a_poster_makes_room_for_the_cluster_only_if_its_step_asks_about_it() -> None:
    poster = "```poster\ntext: Look.\n```\n"
    lesson = small_lesson.lesson(f"{_saying(PLAIN, poster)}\n## end: The end\n\n{poster}")
    assert [each.is_above for each in lesson.blocks() if isinstance(each, Poster)] == [True, False]


def test_a_poster_never_covers_the_subject_that_its_step_shows() -> None:
    blocks = "```poster\ntext: Look.\n```\n```focus\nshows: [writers]\n```\n"
    lesson = small_lesson.lesson(f"{PLAIN}\n## end: The end\n\n{blocks}")
    assert [each.is_above for each in lesson.blocks() if isinstance(each, Poster)] == [True]


def test_a_sentence_knows_the_results_of_those_that_it_continues() -> None:
    library = ours().library
    question = library.interview["real-system"]
    step = question.step("answer")
    assert step is not None

    def state_at(sentence: str) -> ClusterState:
        return LessonPlay(start_of(question, step, {}, f"end:item:{sentence}"), question, step, library).state

    assert "past" not in state_at("wal")
    assert state_at("patroni")["past"] == {"reads": [2, 3], "losses": [], "lost_by_node": {}}
    assert state_at("waits")["past"]["losses"] == [4]


def test_our_lessons_draw_their_agents_and_other_authors_keep_theirs(tmp_path: Path) -> None:
    for lesson in (ours().library.find(name) for name in ("real-systems", "empty-master", "kafka-2013")):
        for step in lesson.steps:
            state = opened(lesson, step).state
            assert state["run"]["is_shipped"]
            assert "agents" in lesson.topics[step.id] or not state["others"], step.id
    library = small_lesson.library(tmp_path, PLAIN)
    own = library.lessons["small"]
    play = LessonPlay(start_of(own, own.steps[0], {}), own, own.steps[0], library)
    assert "is_shipped" not in play.state["run"]
