"""Tests of expressions that remember earlier events, and of the parser with arbitrary text."""

from __future__ import annotations

import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from server.observers.language import LanguageError, compile_condition, compile_expression
from server.observers.language.facts import Facts
from server.observers.language.vocabulary import CALLS, FACTS, FIELDS
from server.simulator.cluster.commands import CommandRefused
from tests.support import tiers
from tests.support.small_cluster import SECOND, operation, small_cluster


@pytest.fixture
def facts() -> Facts:
    """Return a small cluster that the test may change."""
    return small_cluster()


# --- memory --------------------------------------------------------------------------------------


def play(text: str, facts: Facts, lost_counts: list[int]) -> list[bool]:
    """Return the expression's answers while `lost` takes these values, one event and one second apart."""
    expression = compile_condition(text)
    answers = []
    for count in lost_counts:
        facts.judges.lost = dict.fromkeys(range(count), "because")  # type: ignore[misc]
        facts.now_us += SECOND
        expression.observe(facts)
        answers.append(expression.holds(facts))
    return answers


def test_ever_stays_true_once_it_was(facts: Facts) -> None:
    """`ever` stays true once its condition was true, even if only between two queries."""
    assert play("ever(lost == 2)", facts, [0, 2, 1, 0]) == [False, True, True, True]
    expression = compile_condition("ever(lost == 2)")
    facts.judges.lost = {1: "", 2: ""}  # type: ignore[misc]
    expression.observe(facts)
    facts.judges.lost = {}  # type: ignore[misc]
    assert expression.holds(facts)
    expression.reset()
    assert not expression.holds(facts)


def test_always_stays_false_once_it_was(facts: Facts) -> None:
    """`always` stays false once its condition was false, however briefly."""
    assert play("always(lost < 2)", facts, [0, 1, 2, 0]) == [True, True, False, False]
    assert play("not always(lost < 2) and lost == 0", facts, [2, 1, 0]) == [False, False, True]


def test_held_needs_an_unbroken_stretch(facts: Facts) -> None:
    """`held` starts its time over whenever its condition is interrupted."""
    assert play("held(lost > 0, 2s)", facts, [1, 1, 1, 0, 1, 1, 1]) == [
        False,
        False,
        True,
        False,
        False,
        False,
        True,
    ]


def test_watched_parts_may_nest(facts: Facts) -> None:
    """Expressions with memory can be nested, and the inner one sees each event first."""
    assert play("ever(held(lost > 0, 1s))", facts, [1, 0, 1, 1, 0, 0]) == [
        False,
        False,
        False,
        True,
        True,
        True,
    ]
    assert [watch.name for watch in compile_expression("ever(held(lost > 0, 1s))").watched] == [
        "held",
        "ever",
    ]
    assert compile_expression("lost == 1").watched == ()


def test_watching_what_does_not_exist_yet(facts: Facts) -> None:
    """`ever` and `always` are false until the operation they refer to exists."""
    ever, always = compile_condition("ever(op(9).ok)"), compile_condition("always(op(9).ok)")
    for expression in (ever, always):
        expression.observe(facts)
        assert not expression.holds(facts)
    facts.state["operations"]["9"] = operation(9, "write", "ok", "1")
    for expression in (ever, always):
        expression.observe(facts)
        assert expression.holds(facts)


def test_two_readings_of_one_text_do_not_share_memory(facts: Facts) -> None:
    """Two expressions compiled from the same text don't share memory."""
    one, other = compile_condition("ever(lost == 1)"), compile_condition("ever(lost == 1)")
    one.observe(facts)
    facts.judges.lost = {}  # type: ignore[misc]
    assert one.holds(facts)
    assert not other.holds(facts)


# --- any text ------------------------------------------------------------------------------------

PIECES = [
    *FACTS,
    *CALLS,
    "(",
    ")",
    "(",
    ")",
    ".",
    ",",
    ":",
    "==",
    "!=",
    "<",
    ">=",
    "+",
    "-",
    "*",
    "/",
    "and",
    "or",
    "not",
    "in",
    "where",
    "A",
    "b",
    "x",
    "n",
    "nodes",
    "writes",
    "1",
    "2.5",
    "2s",
    "300ms",
    '"x"',
    "none",
    "true",
    "up",
    "dead",
    "semi-sync",
    "replication",
    "unknown",
    *FIELDS[FACTS["op"].kind],
]


SMALL = small_cluster()


def check_text(text: str, facts: Facts) -> None:
    """Check that compiling raises only `LanguageError` and evaluating raises only `CommandRefused`."""
    try:
        expression = compile_expression(text)
    except LanguageError:
        return
    expression.observe(facts)
    expression.holds(facts)
    says = "."
    try:
        expression.evaluate(facts)
    except CommandRefused as problem:
        says = str(problem)
    assert says.endswith(".")
    assert compile_expression(expression.text).text == expression.text


@tiers.examples(at_night=500)
@example(["any", "n", "in", "nodes", ":", "n", ".", "up"])
@example(["leader", "in", "(", "A", ",", "none", ")"])
@given(st.lists(st.sampled_from(PIECES), max_size=14))
def test_no_expression_breaks_the_reader_or_the_closures(pieces: list[str]) -> None:
    """Any combination of tokens is either evaluated or refused with a sentence."""
    check_text(" ".join(pieces), SMALL)


VALUES = [
    "lost",
    "1",
    "2.5",
    "time",
    "2s",
    "leader",
    "B",
    "none",
    "true",
    "up",
    "unknown",
    "store(A).x",
    '"2"',
    "last_read",
    "last_read.value",
    "last_write.stale",
    "node(B).role",
    "log(A)",
    "store(B)",
    "link(A,B)",
    "writes",
    "nodes",
    "lag(B)",
    "op(1).latency",
    "setting(replication)",
    "setting(reads)",
    "n",
    "count(nodes)",
    "1 / 0",
]


@pytest.mark.slow
@pytest.mark.parametrize(
    "sign",
    tiers.cases(
        ["==", "!=", "<", ">=", "+", "-", "*", "/", "and", "or", "in", "not in", "."],
        by_day=["==", "<", "+", "/", "and", "in", "."],
    ),
)
def test_every_pair_of_kinds_is_answered_or_refused(sign: str) -> None:
    """An operator between any two kinds of value gives an answer or a refusal, never a Python error."""
    for left in VALUES:
        for right in VALUES:
            check_text(f"{left} {sign} {right}", SMALL)
            check_text(f"({left} {sign} {right}) == 1", SMALL)
