"""Writes socket events as JSON with orjson, because the standard library slows a busy server down."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

import orjson

from server.runs.run.encoded import ENCODED, dumps


def encode_payload(payload: Mapping[str, Any]) -> str:
    """Return an event's payload as JSON. Its own values may be encoded already."""
    try:
        return orjson.dumps(payload, default=_fragment).decode()
    except orjson.JSONEncodeError:
        return dumps(payload)  # orjson refuses half an emoji, a huge number and a key that isn't text.


def _fragment(value: object) -> orjson.Fragment:
    if not isinstance(value, ENCODED):
        raise TypeError(type(value))
    return orjson.Fragment(value.text)
