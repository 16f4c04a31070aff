"""Holds the words for every short sequence of plain buttons against the simulator. It takes an hour."""

from collections import Counter

import pytest

from tests.support.presses import BUSY, SETUPS, SHARDED, Visit, examine, visits


@pytest.mark.job("presses")
@pytest.mark.parametrize("setup", [*SETUPS, *SHARDED, *BUSY])
def test_every_short_sequence_of_presses_is_told_truly(setup):
    faults = []
    for one, new_patterns in examine(visits(Visit.begin(setup), 2 if setup in BUSY else 3), Counter()):
        if new_patterns:
            one.why()
        faults += one.faults
    assert faults == []
