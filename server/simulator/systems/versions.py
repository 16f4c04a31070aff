"""Reads the version of a link or file, and gives its run the defaults of that version."""

from __future__ import annotations

from dataclasses import replace

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import Settings, has_effect
from server.simulator.cluster.versions import FIRST_VERSION as FIRST_VERSION
from server.simulator.cluster.versions import VERSION as VERSION
from server.simulator.cluster.versions import earlier_defaults
from server.simulator.systems.loader import TEXTBOOK, settings_of, system_of
from server.simulator.systems.parameters import Values


def read_version(value: object) -> int:
    """Return the number in a file's field `version`. Raises `CommandRefused` if it's invalid or newer."""
    text = str(value)
    if not (text.isascii() and text.isdecimal() and len(text) < 10 and int(text) >= FIRST_VERSION):
        raise CommandRefused(f"version: this is the version of the file format. Write {VERSION}.")
    if int(text) > VERSION:
        raise CommandRefused(
            f"this file was made for a newer version of Follow the Leader (version: {int(text)}). This one "
            f"reads files up to version {VERSION}. Upgrade it to open the file."
        )
    return int(text)


def settings_in(version: int, values: Values) -> Settings:
    """Return the settings for a run's first values and a version's defaults. Raises `CommandRefused`."""
    system = system_of(values)
    protocol = str(values.get("protocol", system.defaults.protocol))
    chosen = {*system.settings, *(name for each in system.parameters.values() for name in each.settings)}
    earlier = {
        name: value
        for name, value in earlier_defaults(TEXTBOOK.name, version).items()
        if name not in chosen and has_effect(name, protocol)
    }
    if system is not TEXTBOOK:
        earlier |= earlier_defaults(system.name, version)
    earlier = {name: value for name, value in earlier.items() if name not in values}
    if not earlier:
        return settings_of(values)
    # The run's own values come last, so that they override a part of a parameter, too.
    own = {name: value for name, value in values.items() if name != "system"}
    return replace(system, fixed=[name for name in system.fixed if name not in earlier]).configure(
        earlier | own
    )
