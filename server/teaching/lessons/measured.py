"""Fills measured values into an author's sentence. Nothing outside braces changes."""

from __future__ import annotations

import re
from collections.abc import Mapping

VALUE = re.compile(r"\{([^{}|]+)\}")
"""A placeholder for a measured value: `{lost}`."""
_BRACES = re.compile(rf"{VALUE.pattern}|\{{([^{{}}|]*)\|([^{{}}|]*)\}}")
"""A placeholder, or a choice between the words for one and for any other count: `{write|writes}`."""


def expressions(template: str) -> list[str]:
    """Return the expression of each placeholder, in order."""
    return VALUE.findall(template)


def filled(template: str, values: Mapping[str, str], mark: str = "`", after: str = "") -> str:
    """Replace each `{expression}` by its value between two `mark`s, and each `{one|other}` by one side.

    A choice follows the last value before it. That may be in `after`, a template that this one continues.
    """
    last = next((values.get(each) for each in reversed(expressions(after))), None)

    def fill(braces: re.Match[str]) -> str:
        nonlocal last
        expression, one, other = braces.groups()
        if expression is None:
            return one if last == "1" else other
        if expression not in values:
            return braces[0]
        last = values[expression]
        return f"{mark}{last}{mark}"

    return _BRACES.sub(fill, template)
