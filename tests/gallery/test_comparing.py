"""A reference picture forgives rounding, and nothing else."""

import pytest

from tests.gallery.comparing import differences
from tests.gallery.states import REFERENCES, STATES

LABEL = "text 100 50 12 | fill #202020 stroke #ffffff 3px Inter 400 middle | x=1"


def test_rounding_and_order_make_no_difference():
    assert differences([LABEL], [LABEL.replace("100", "101").replace("#2020", "#1f21")]) == []
    before, after = ([f"circle {x} 0 4 4 | fill #000000" for x in row] for row in [(2, 0), (1, 4)])
    assert differences(before, after) == []


@pytest.mark.parametrize(
    "change",
    [("100", "103"), ("x=1", "x=2"), ("#ffffff", "#000000"), ("3px", "2px"), ("middle", "middle covered")],
)
def test_place_words_and_paint_make_a_difference(change):
    changed = LABEL.replace(*change)
    assert differences([LABEL], [changed]) == [f"- {LABEL}", f"+ {changed}"]


def test_a_mark_drawn_twice_is_a_difference():
    assert differences([LABEL], [LABEL, LABEL]) == [f"+ {LABEL}"]


def test_the_references_are_small_and_all_in_use():
    sizes = {path.stem: path.stat().st_size for path in REFERENCES.iterdir()}
    assert set(sizes) == {f"{name}-{window}" for name, state in STATES.items() for window in state.windows}
    assert sum(sizes.values()) < 500_000
