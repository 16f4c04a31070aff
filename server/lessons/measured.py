"""Fills measured values into an author's sentence."""

from __future__ import annotations

import re
from collections.abc import Mapping

from server.cluster.phrases import conjugated, plural

_NOUNS = (
    "write", "read", "entry", "record", "transaction", "key", "request", "operation", "message", "vote",
    "node", "follower", "replica", "standby", "broker", "shard", "time",
)  # fmt: skip
_VERBS = ("are", "were", "have")
_SINGULARS = {plural(count, noun): noun for noun in _NOUNS for count in (1, 2)}
_PLURAL_VERBS = {conjugated(count, verb): verb for verb in _VERBS for count in (1, 2)}
_PLACE = re.compile(
    r"\{(?P<expression>[^{}]+)\}"
    rf"(?: (?P<noun>{'|'.join(_SINGULARS)})\b(?![-'’])(?: (?P<verb>{'|'.join(_PLURAL_VERBS)})\b)?)?"
)


def filled(template: str, values: Mapping[str, str]) -> str:
    """Replace each `{expression}` by its value in backticks.

    A noun right after a count agrees with it, and so does its verb: the count differs between runs.
    """

    def fill(place: re.Match[str]) -> str:
        braces = f"{{{place['expression']}}}"
        value = values.get(place["expression"], braces)
        digits = value.replace(",", "")
        is_name = template[: place.start()].lower().endswith("client ")
        if place["noun"] is None or is_name or not digits.isdecimal():
            return f"`{value}`{place[0].removeprefix(braces)}"
        verb = f" {conjugated(int(digits), _PLURAL_VERBS[place['verb']])}" if place["verb"] else ""
        return f"`{value}` {plural(int(digits), _SINGULARS[place['noun']])}{verb}"

    return _PLACE.sub(fill, template)
