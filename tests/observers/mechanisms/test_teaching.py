"""At the decisive moment of a lesson, an outage or a question, *Why?* names the mechanism that it teaches."""

import pytest

from server.runs.why import outcomes
from server.runs.why.explanation import WhyQuestion, explain
from server.simulator.cluster import events
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.clauses import false_clauses
from tests.support.lesson_moments import after_act
from tests.support.mechanism_examples import MOMENTS


@pytest.mark.slow
@pytest.mark.parametrize("moment", MOMENTS, ids=[f"{each.page} {each.act}" for each in MOMENTS])
def test_the_decisive_moment_gets_the_mechanism_that_is_taught(moment):
    play, question = after_act(moment.page, moment.act), WhyQuestion(condition=moment.about or None)
    if moment.about == "election":
        question = WhyQuestion(play.account.newest(events.LeaderStarted).sequence)
    assert finish(explain(play, question)).mechanism.id == moment.mechanism
    outcome = (
        outcomes.of_news(play)
        if moment.about in ("", "election")
        else outcomes.of_condition(play, moment.about)
    )
    assert false_clauses(play, outcome.clauses()) == []


def test_every_lesson_outage_and_question_has_such_a_moment():
    library = ours().library
    assert {*library.lessons, *library.outages, *library.interview} <= {each.page for each in MOMENTS}
