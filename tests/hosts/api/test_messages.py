"""Tests of the check of messages, with pydantic as the reference."""

from __future__ import annotations

from dataclasses import MISSING, asdict, fields
from typing import Any

import pytest
from pydantic import ValidationError

from server.hosts.api.halls import StartRequest
from server.hosts.api.messages import read_message
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import requests as hall_requests
from server.teaching.rooms.requests import REQUESTS
from tests.support.pydantic_models import checker

KINDS: dict[str, Any] = {
    **REQUESTS,
    **hall_requests.REQUESTS,
    "join": hall_requests.JoinRequest,
    "halls": StartRequest,
}
SIMPLE = [
    None, True, 0, 1, -1, 2**53, 10**400, 0.5, 1.0, 1e9, float("nan"), float("inf"),
    "", "a", "A b", "a\n", "a" * 16, "a" * 16 + "\n", "a" * 61, "a" * 9_000, "\ud800",
    "play", "open", "next", "design", "wall", "run", "crash",
]  # fmt: skip
VALUES = [
    *SIMPLE, [], {}, ["a"] * 21, [{}] * 4, {str(number): "a" for number in range(41)}, {"": "a"},
    *([each, each] for each in SIMPLE), *({"a": each} for each in SIMPLE),
    *([{"a": each}, {}] for each in SIMPLE),
]  # fmt: skip


def by_pydantic(kind: type, payload: dict[str, Any]) -> str | None:
    try:
        return repr(dict(checker(kind).model_validate(payload)))
    except ValidationError:
        return None


def by_us(name: str, payload: dict[str, Any]) -> str | None:
    try:
        return repr(asdict(read_message(KINDS, name, payload)))
    except CommandRefused:
        return None


@pytest.mark.slow
@pytest.mark.parametrize("name", KINDS)
def test_a_message_is_taken_and_read_as_pydantic_would(name: str) -> None:
    kind = KINDS[name]
    valid = {}
    for each in fields(kind):
        if each.default is MISSING and each.default_factory is MISSING:
            model = checker(kind)
            valid[each.name] = next(
                value for value in (*SIMPLE, [1], ["a"]) if _takes(model, each.name, value)
            )
    assert by_us(name, valid) == by_pydantic(kind, valid) is not None
    for field in (*(each.name for each in fields(kind)), "other"):
        for payload in ({**valid, field: value} for value in VALUES):
            assert by_us(name, payload) == by_pydantic(kind, payload), str(payload)[:200]


def _takes(model: Any, field: str, value: object) -> bool:
    try:
        model.model_validate({field: value})
    except ValidationError as problem:
        return all(each["loc"][0] != field for each in problem.errors())
    return True
