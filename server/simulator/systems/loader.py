"""Reads the presets.

A file's keys are the fields of `System`, and `order`, its place in menus. Each `[parameters.NAME]` has the
fields of the class that its `kind` names in `parameters.py`; `file` defaults to the first of `[files]`, and
`number_forms` to the preset's key of that name.
Settings have their stored values, except that times are written with a unit: `latency = "0.3ms"`.

A preset needs at least `title`, `order`, `[settings]`, a file and a parameter. `[words]` may replace leader,
follower, node, shard, log, entry and term; any other word must be reserved in `cluster/phrases.py`.
"""

from __future__ import annotations

import tomllib
from collections.abc import Iterable
from dataclasses import MISSING, fields
from pathlib import Path
from typing import Any

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SETTINGS, Settings
from server.simulator.systems.parameters import KINDS, BadValue, Parameter, Value, Values, read_amount
from server.simulator.systems.system import ConfigurationFile, Conflict, System

FOLDER = Path(__file__).parent
TEXTBOOK = System(
    "textbook",
    "Textbook",
    "The general idea, slow enough to follow every message by eye.",
    send_delay_us=500_000,
)


class BadPreset(Exception):
    """A mistake in a preset's file."""


def _stored(values: Values, place: str) -> dict[str, Value]:
    for name in values:
        if name not in SETTINGS:
            raise BadPreset(f"{place} names the setting {name}, which doesn't exist.")
    return {
        name: int(read_amount(str(value), "us")) if SETTINGS[name].kind == "time" else value
        for name, value in values.items()
    }


def _require(keys: dict[str, Any], needed: Iterable[str], place: str) -> None:
    if missing := [name for name in needed if name not in keys]:
        raise BadPreset(f"{place} needs the key {missing[0]}.")


def _record(kind: type[Any], keys: dict[str, Any], place: str) -> Any:
    """Make a record of a table's keys. Raises `BadPreset` if one is missing or unknown."""
    known = {each.name: each for each in fields(kind) if each.init}
    if unknown := [name for name in keys if name not in known]:
        raise BadPreset(f"{place} can't have the key {unknown[0]}. Keys: {', '.join(known)}.")
    needed = (name for name, each in known.items() if each.default is each.default_factory is MISSING)
    _require(keys, needed, place)
    return kind(**keys)


def _parameter(name: str, keys: dict[str, Any], shared: dict[str, Any]) -> Any:
    place = f"[parameters.{name}]"
    if keys.get("kind") not in KINDS:
        raise BadPreset(f"{place} needs the key kind, with one of {', '.join(KINDS)}.")
    if "choices" in keys:
        keys["choices"] = {text: _stored(values, place) for text, values in keys["choices"].items()}
    return _record(KINDS[keys["kind"]], {"name": name, **shared, **keys}, place)


def _load(path: Path) -> tuple[int, System]:
    """Return a preset's place in menus, and the preset. Raises `BadPreset`, with the file's name."""
    try:
        keys = tomllib.loads(path.read_text(encoding="utf-8"))
        _require(keys, ("order", "settings", "files", "parameters"), "the preset")
        order, files = keys.pop("order"), keys["files"].items()
        shared = {"file": next(iter(keys["files"]), ""), "number_forms": keys.pop("number_forms", ())}
        keys |= {
            "settings": _stored(keys["settings"], "[settings]"),
            "files": {name: _record(ConfigurationFile, each, f"[files.{name}]") for name, each in files},
            "parameters": {name: _parameter(name, each, shared) for name, each in keys["parameters"].items()},
            "conflicts": [_record(Conflict, each, "[[conflicts]]") for each in keys.get("conflicts", ())],
        }
        return order, _record(System, {"name": path.stem, **keys}, "the preset")
    except (BadPreset, BadValue, tomllib.TOMLDecodeError) as problem:
        raise BadPreset(f"{path.name}: {problem}") from None


SYSTEMS: dict[str, System] = {TEXTBOOK.name: TEXTBOOK} | {
    system.name: system
    for _, system in sorted(map(_load, sorted(FOLDER.glob("*.toml"))), key=lambda loaded: loaded[0])
}
"""Every system by name, the textbook first."""

PARAMETERS: dict[str, Parameter] = {
    name: each
    for system in SYSTEMS.values()
    for name, each in system.parameters.items()
    if name not in SETTINGS
}
"""The parameters of all systems. A line is parsed before it's known which system will get it."""

_BY_ANY_NAME = {
    name.lower(): each for each in SYSTEMS.values() for name in (each.name, each.title, *each.aliases)
}


def system_named(name: object) -> System:
    """Return a system by its name, title or alias, in any case. Raises `CommandRefused` if there's none."""
    system = _BY_ANY_NAME.get(name.strip().lower()) if isinstance(name, str) else None
    if system is None:
        text = str(name)[:40]
        meant = [each for each in SYSTEMS.values() if each.title.lower().startswith(text.lower())]
        hint = f" For {meant[0].title}, write {meant[0].name}." if len(meant) == 1 else ""
        raise CommandRefused(f"system: there's no system {text!r}.{hint} Systems: {', '.join(SYSTEMS)}.")
    return system


def worded_by_system(text: str) -> dict[str, str]:
    """Return a text in the words of each system that says it differently."""
    return {name: said for name, each in SYSTEMS.items() if (said := each.wording.say(text)) != text}


def system_of(values: Values) -> System:
    """Return the system that a run's first values name under `system`. Raises `CommandRefused`."""
    return system_named(values.get("system", TEXTBOOK.name))


def settings_of(values: Values) -> Settings:
    """Return the settings for a run's first values: `system`, its parameters, and general settings.

    Raises `CommandRefused`."""
    return system_of(values).configure({name: value for name, value in values.items() if name != "system"})
