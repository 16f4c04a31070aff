"""Generated practice questions: their answers, their fairness, and their lasting addresses."""

from __future__ import annotations

import json
import re
from collections import Counter
from hashlib import sha256

import pytest

from server.hosts.web.stores.store import Store
from server.observers.language import compile_condition
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lessons.practice.answers import MeasuredQuestion, measured_question
from server.teaching.lessons.practice.generation import OPTION_IDS, hard_numbers, situation_of
from server.teaching.lessons.practice.kinds import PRACTICE_KINDS, SEED_MAX, kinds_taught_by, read_set
from server.teaching.lessons.premises import CHARACTERS_MAX
from server.teaching.rooms import actions
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import tiers
from tests.support.lesson_rooms import say
from tests.support.real_rooms import real_harness

every_kind = pytest.mark.parametrize("kind", PRACTICE_KINDS)
COUNTED = range(1, 201)
CHANCE = 1 / len(OPTION_IDS)

PINNED = {
    "ok-wait": "6658e2eb3b06",
    "read-result": "ef11f5fb63d3",
    "failover-loss": "98b0f4d200ca",
    "who-can-win": "cd0d5a292dcd",
    "surviving-entries": "1e51bd2df22a",
    "split-writes": "5abd29194fd6",
}
"""A digest of each kind's first 200 situations and answers. People keep their addresses: never change one."""

CLAIMS = {
    r"(\w) after ([\d.]+) (m?s)": r"node(\1).up and log(\1).writes == 1 and link(A, \1).delay * 2 == \2\3",
    r"needs (\d) followers?\. ": r"op(1).ok and count(followers.where(last_index > 0)) >= \1",
    r"needs (\d) followers?, but": r"not op(1).ok and count(followers.where(up)) < \1",
    r"it had `x=(\d)`\.(?! But)": r"last_read.value == \1 and last_read.latency == 0s",
    r"Ann wrote `x=(\d)`, so (\w) waited": r"op(\1).client == 1 and op(5).node == \2 and op(5).latency > 0s",
    r"the writes up to `x=(\d)`": r"acknowledged == \1 and op(\1).acked",
    r"(\w)'s log ended at `x=(\d)`": r"leader == \1 and log(\1).writes == \2",
    r"`x=(\d)` (?:is|are) lost": r"op(\1).lost",
    r"A steps down": "node(A).role != leader",
    r"A (?:carries on|still leads|waits in vain)": "node(A).role == leader",
    r"it elects a leader": "leader != none and leader != A",
    r"can't elect a leader": "leader == none or leader == A",
    r"That's all that (\w) had": r"node(\1).discarded == 0",
    r"At index (\d), (\w) had": r"log(\2).kept == \1 - 1 and node(\2).discarded > 0",
    r"index (\d), so they matched up to there\. (\w)'s log ended": r"log(\2).last == \1 + 1",
}
"""The conditions that must hold at the end of a run, by the words in its explanation."""


def check_reason(found: MeasuredQuestion, reason: str) -> None:
    [step], runs = found.lesson.steps, LessonRuns(ours().library, found.lesson)
    plays = [finish(runs.played(step, act)) for act in found.lesson.plan[step.id].acts]
    claims = [each.expand(claim) for words, claim in CLAIMS.items() for each in re.finditer(words, reason)]
    tallies = re.findall(r"votes?: its own(.*?)\.", reason)
    assert claims or len(tallies) == len(plays), reason
    for claim in claims:
        assert compile_condition(claim).holds(plays[0].facts()), (found.lesson.id, reason, claim)
    for play, voters in zip(plays, tallies, strict=False):
        votes = [each for each in play.simulation.trace if each.name == "vote.granted"]
        assert sorted(each.node for each in votes if each.node != each.candidate) == re.findall(
            "[A-E]", voters
        )


@pytest.mark.slow
@every_kind
@tiers.seeds(by_day=6, at_night=SEED_MAX)
def test_the_run_bears_out_each_explanation(kind: str, seeds: range) -> None:
    for seed in (each + 1 for each in seeds):
        situation = situation_of(PRACTICE_KINDS[kind], seed)
        found = finish(measured_question(ours().library, kind, seed))
        assert found.right == OPTION_IDS[situation.expected], found.lesson.id
        check_reason(found, situation.reason)
        assert len(found.premise) <= CHARACTERS_MAX  # The wall would drop a sentence.
        assert {name for name, _ in found.question.misconceptions} <= set(ours().library.misconceptions)


@pytest.mark.slow
@every_kind
def test_no_fixed_answer_pays_and_no_question_changes(kind: str) -> None:
    """Somebody who always picks one text guesses where it isn't offered. The test above runs each answer."""
    situations = [situation_of(PRACTICE_KINDS[kind], seed) for seed in COUNTED]
    points = Counter[object]()
    for each in situations:
        for place, option in enumerate(each.options):
            for habit in (place, option.text):
                points[habit] += 100 * ((place == each.expected) - CHANCE) / len(situations)
    print(kind, points.most_common(1))
    assert max(points.values()) <= 10
    facts = [
        [each.settings, each.setup, [*each.runs.values()], [one.match for one in each.options], each.expected]
        for each in situations
    ]
    assert sha256(json.dumps(facts).encode()).hexdigest()[:12] == PINNED[kind]


@every_kind
def test_the_hard_case_is_common_and_has_no_fixed_answer(kind: str) -> None:
    """A learner is led to a hard case, so knowing that it's one mustn't settle the answer."""
    situations = [situation_of(PRACTICE_KINDS[kind], seed) for seed in COUNTED]
    answers = Counter(each.expected for each in situations if each.is_hard)
    assert len(COUNTED) / 5 < answers.total() < len(COUNTED)
    assert max(answers.values()) < answers.total() * 2 / 3


def test_a_page_knows_its_hard_cases_and_the_next() -> None:
    """In the first three questions about surviving entries, none is dropped."""
    assert hard_numbers(read_set("surviving-entries", "1")) == (4, 5, 6)
    assert hard_numbers(read_set("surviving-entries", "3-4")) == (4, 5, 6, 7)
    assert hard_numbers(read_set("surviving-entries", str(SEED_MAX)))[-3:] == (4, 5, 6)


def test_each_kind_follows_a_lesson() -> None:
    taught = [kind for name in ours().library.lessons for kind in kinds_taught_by(name)]
    assert taught == list(PRACTICE_KINDS.values())


def test_an_answer_is_final_once_its_run_has_begun() -> None:
    harness = real_harness(Store(None))
    harness.open()
    say(harness, "open", lesson="ok-wait-2")
    for answer in "ab":
        say(harness, "answer", question="q2", answer=answer)
    say(harness, "run", run="q2-1")
    with pytest.raises(CommandRefused, match="closed"):
        say(harness, "answer", question="q2", answer="c")


def test_practice_pushes_no_lesson_out_of_a_room(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(actions, "LESSONS_KEPT_MAX", 1)
    harness = real_harness(Store(None))
    harness.open()
    say(harness, "open", lesson="lost-after-ok", step="bet")
    say(harness, "answer", question="bet", answer="none")
    for seed in (1, 2, 3):
        say(harness, "open", lesson=f"ok-wait-{seed}")
        say(harness, "answer", question=f"q{seed}", answer="a")
    assert say(harness, "open", lesson="lost-after-ok")["questions"]["bet"]["answer"] == "none"
