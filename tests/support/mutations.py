"""Removes a rule from the code, to show that the test of that rule notices."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

Removal = Callable[[Any], Any]
"""Takes the original method and returns one without the rule."""


def mutation_test(rules: dict[str, tuple[type, str, Removal, Callable[[], None]]]) -> Callable[..., None]:
    """Return a test with a case for each rule, given the method that has it, how to remove it, and the test
    that must then fail."""

    @pytest.mark.slow
    @pytest.mark.parametrize("rule", rules)
    def test(rule: str, monkeypatch: pytest.MonkeyPatch) -> None:
        owner, name, without, guard = rules[rule]
        monkeypatch.setattr(owner, name, without(getattr(owner, name)))
        with pytest.raises(AssertionError):
            guard()

    return test


def returns(value: Any) -> Removal:
    """Return a mutation that replaces a method with a constant."""
    return lambda _: lambda *arguments: value


def preceded_by(change: Callable[[Any], Any]) -> Removal:
    """Return a mutation that changes the object before the method runs."""

    def without(original: Any) -> Any:
        def method(self: Any, *arguments: Any) -> Any:
            change(self)
            return original(self, *arguments)

        return method

    return without
