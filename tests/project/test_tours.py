"""Test the example sessions in the packages' docstrings, which newcomers paste into a Python prompt."""

from __future__ import annotations

import doctest
from types import ModuleType

import pytest

from server.observers import language
from server.simulator import cluster


@pytest.mark.parametrize("package", [cluster, language], ids=lambda package: package.__name__)
def test_a_tour_gives_what_it_shows(package: ModuleType) -> None:
    """Every example in a package's docstring gives the output it shows."""
    outcome = doctest.testmod(package, optionflags=doctest.ELLIPSIS)
    assert outcome.attempted >= 3
    assert outcome.failed == 0
