"""Fills measured values into an author's sentence."""

from __future__ import annotations

import re
from collections.abc import Mapping

from server.cluster.phrases import conjugated, plural

_NOUNS = (
    "write", "read", "entry", "record", "transaction", "key", "request", "operation", "message", "vote",
    "node", "follower", "replica", "standby", "broker", "shard", "time", "leader", "primary", "client",
    "copy", "election", "attempt", "retry", "failover", "commit", "order", "payment", "ticket", "post",
    "comment", "row", "region", "round trip", "answer", "error", "timeout", "value",
)  # fmt: skip
_VERBS = ("are", "were", "have", "think", "get", "accept", "reach", "agree")
_SINGULARS = {plural(count, noun): noun for noun in _NOUNS for count in (1, 2)}
_PLURAL_VERBS = {conjugated(count, verb): verb for verb in _VERBS for count in (1, 2)}
_ADJECTIVES = r"(?: (?:[a-z]+ed|lost|stale|more|extra|new|old|other|empty|dead|in-sync))*"
_PLACE = re.compile(
    r"\{(?P<expression>[^{}]+)\}"
    rf"(?:(?P<adjectives>{_ADJECTIVES}) (?P<noun>{'|'.join(_SINGULARS)})\b(?![-'’]))?"
    rf"(?: (?P<verb>{'|'.join(_PLURAL_VERBS)})(?P<negation>n't)?\b)?"
)
_PART = re.compile(r"\{([^{}]+)\} of $")
"""The first count of `1 of 3 writes was lost`, which the verb agrees with."""


def filled(template: str, values: Mapping[str, str]) -> str:
    """Replace each `{expression}` by its value in backticks.

    A noun after a count agrees with it, and so does its verb: the count differs between runs.
    """

    def fill(place: re.Match[str]) -> str:
        braces = f"{{{place['expression']}}}"
        value = values.get(place["expression"], braces)
        digits = value.replace(",", "")
        is_name = template[: place.start()].lower().endswith(("client ", "shard ", "term ", "= ", "="))
        if is_name or not digits.isdecimal():
            return f"`{value}`{place[0].removeprefix(braces)}"
        count = int(digits)
        noun = f"{place['adjectives']} {plural(count, _SINGULARS[place['noun']])}" if place["noun"] else ""
        part = _PART.search(template, 0, place.start())
        subjects = 1 if part and values.get(part[1]) == "1" else count
        verb = f" {conjugated(subjects, _PLURAL_VERBS[place['verb']])}" if place["verb"] else ""
        return f"`{value}`{noun}{verb}{place['negation'] or ''}"

    return _PLACE.sub(fill, template)
