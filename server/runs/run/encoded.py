"""Steps and states that are already JSON, because many pages get the same ones."""

from __future__ import annotations

import json
from collections.abc import Callable, Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any

from server.runs.run.frames import StepFrame

compact: Callable[[object], str] = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode


class EncodedSteps(Sequence[StepFrame]):
    """Consecutive steps. They're only decoded if somebody reads them."""

    def __init__(self, texts: list[str], told: list[StepFrame]) -> None:
        self._texts = texts
        self.told = told
        """The steps that have a caption, without their patches."""

    @property
    def text(self) -> str:
        """The steps as a JSON list."""
        return f"[{','.join(self._texts)}]"

    def __len__(self) -> int:
        return len(self._texts)

    def __iter__(self) -> Iterator[StepFrame]:
        return map(json.loads, self._texts)

    def __getitem__(self, index: Any) -> Any:
        texts = self._texts[index]
        return json.loads(texts) if isinstance(texts, str) else [json.loads(each) for each in texts]


class EncodedState(Mapping[str, Any]):
    """A visible state. It's only worked out if somebody reads more of it than the `known` parts."""

    def __init__(self, encode: Callable[[], str], known: Mapping[str, Any] | None = None) -> None:
        """In `known`, None stands for a part that the state doesn't have."""
        self._encode = encode
        self._known = known or {}

    @cached_property
    def text(self) -> str:
        """The state as a JSON object."""
        return self._encode()

    @cached_property
    def _parts(self) -> dict[str, Any]:
        parts: dict[str, Any] = json.loads(self.text)
        return parts

    def get(self, name: str, default: Any = None) -> Any:
        """Return a part of the state, or `default`."""
        part = (self._known if name in self._known else self._parts).get(name)
        return default if part is None else part

    def __contains__(self, name: object) -> bool:
        return self._known[name] is not None if name in self._known else name in self._parts  # type: ignore[index]

    def __getitem__(self, name: str) -> Any:
        return self._parts[name]

    def __iter__(self) -> Iterator[str]:
        return iter(self._parts)

    def __len__(self) -> int:
        return len(self._parts)


ENCODED = (EncodedSteps, EncodedState)


def has_encoded(document: object) -> bool:
    """Return whether this is a dictionary with a value that's already JSON."""
    return isinstance(document, dict) and any(type(value) in ENCODED for value in document.values())


def dumps(document: Mapping[str, Any]) -> str:
    """Return a frame as JSON. Its own values may be encoded already."""
    plain = compact({name: value for name, value in document.items() if type(value) not in ENCODED})
    fields = [f'"{name}":{value.text}' for name, value in document.items() if type(value) in ENCODED]
    return f"{{{','.join(filter(None, (plain[1:-1], *fields)))}}}"
