"""Reads YAML."""

from __future__ import annotations

from collections.abc import Generator
from typing import Any

import yaml

from server.cluster.commands import CommandRefused

NESTING_MAX = 20
"""How deeply values in a scenario file can be nested."""
PLAIN_TAGS = {f"tag:yaml.org,2002:{kind}" for kind in ("str", "merge", "value")}
"""Tags read as text. `<<` and `=` only have a meaning in YAML together with references."""
DIGITS_MAX = 100
"""The most characters in a number or in the value of a setting."""


def reading_fields(text: str, name: str) -> Generator[None, None, dict[Any, Any]]:
    """Read the fields of a YAML text without checking them. Raises `CommandRefused`."""
    try:
        document = yield from _values(text)
    except CommandRefused as problem:
        raise CommandRefused(f"{name}, {problem}") from None
    except (yaml.YAMLError, ValueError) as problem:  # An invalid date such as `2001-99-99` raises ValueError.
        mark = getattr(problem, "problem_mark", None)
        # The end of the text counts as the line after the last.
        where = f", line {min(mark.line + 1, max(1, len(text.splitlines())))}" if mark else ""
        raise CommandRefused(
            f"{name}{where}: this is not YAML: {getattr(problem, 'problem', problem)}."
        ) from None
    if not isinstance(document, dict):
        raise CommandRefused(f"{name}: a scenario is a mapping with title, seed, settings and script.")
    return document


def _values(text: str) -> Generator[None, None, Any]:
    """Build the values of a YAML text, with a pause after each. Raises what YAML raises.

    PyYAML's own `load` does it in one go, and follows references: ten short lists that each name the one
    before ten times stand for ten thousand million values. Here they are refused."""
    judge = yaml.SafeLoader("")
    open_ones: list[list[Any]] = [[]]
    """The items of every list and mapping that has begun, the innermost last."""
    for event in yaml.parse(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)):
        if getattr(event, "anchor", None) is not None:
            line = event.start_mark.line + 1 if event.start_mark is not None else 1
            raise CommandRefused(
                f"line {line}: a scenario can't use YAML references (& and *). Write the value out instead."
            )
        if isinstance(event, yaml.CollectionStartEvent):
            if event.tag not in (None, "!"):
                raise _not_yaml(f"it can't use the tag {event.tag[:40]}", event)
            if len(open_ones) > NESTING_MAX:
                raise _not_yaml("it is nested too deeply", event)
            open_ones.append([])
        elif isinstance(event, yaml.CollectionEndEvent):
            items = open_ones.pop()
            is_list = isinstance(event, yaml.SequenceEndEvent)
            open_ones[-1].append(items if is_list else _mapping(items, event))
        elif isinstance(event, yaml.ScalarEvent):
            open_ones[-1].append(_scalar(judge, event))
            yield
    if len(open_ones[0]) > 1:
        raise yaml.YAMLError("it has a line ---, but a scenario is a single document")
    return open_ones[0][0] if open_ones[0] else None


def _mapping(items: list[Any], event: yaml.Event) -> dict[Any, Any]:
    names = items[::2]
    if any(isinstance(name, list | dict) for name in names):
        raise _not_yaml("a field's name is a list or a mapping", event)
    return dict(zip(names, items[1::2], strict=True))


def _scalar(judge: yaml.SafeLoader, event: yaml.ScalarEvent) -> Any:
    """Return a single value as YAML understands it: a text, a number, a switch, a date or nothing."""
    tag = event.tag
    if tag in (None, "!"):
        tag = judge.resolve(yaml.ScalarNode, event.value, event.implicit)  # type: ignore[no-untyped-call]
    if tag in PLAIN_TAGS:
        return event.value
    if len(event.value) > DIGITS_MAX:  # Thousands of digits take long to read, and are never meant.
        raise _not_yaml("a number in it is too long", event)
    return judge.construct_object(yaml.ScalarNode(tag, event.value, event.start_mark))  # type: ignore[arg-type]


def _not_yaml(says: str, event: yaml.Event) -> yaml.YAMLError:
    return yaml.MarkedYAMLError(problem=says, problem_mark=event.start_mark)  # type: ignore[arg-type]
