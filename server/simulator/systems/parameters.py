"""Parameters: a real system's settings, by their real names.

A parameter has no value of its own. It's a translation into the cluster's settings and back, so the two can't
disagree.
"""

from __future__ import annotations

import re
from abc import ABC, abstractmethod
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from fractions import Fraction

from server.simulator.cluster.settings import LIMITS, MILLISECOND, NODE_LETTERS, SECOND, SETTINGS

Value = str | int | bool
Values = Mapping[str, Value]
"""Stored values by the name of their setting."""

UNITS_US = {
    "us": 1,
    "ms": MILLISECOND,
    "s": SECOND,
    "min": 60 * SECOND,
    "h": 3600 * SECOND,
    "d": 86400 * SECOND,
}
_UNITS_BYTES = {"B": 1, "kB": 2**10, "MB": 2**20, "GB": 2**30, "TB": 2**40}
_SUFFIXES = {"k": 2**10, "m": 2**20, "g": 2**30}
_MEMORY = {"b": 1, "k": 10**3, "kb": 2**10, "m": 10**6, "mb": 2**20, "g": 10**9, "gb": 2**30}
_AMOUNT = re.compile(
    r"([+-]?)(?:(0x[\da-f]{1,16})|((?:\d{1,20}(?:\.\d{0,20})?|\.\d{1,20})(?:e[+-]?\d{1,2})?))\s*([a-z]*)",
    re.ASCII | re.IGNORECASE,
)
_STANDBYS = re.compile(r"(?:(first|any)\s+)?(\d{1,9})\s*\((.*)\)", re.ASCII)
_STANDBY = re.compile(r'"[^"]+"|[\w$.-]+|\*')
SWITCH_WORDS = (("on", "true", "yes", "1"), ("off", "false", "no", "0"))


class BadValue(Exception):
    """A value that a parameter doesn't take. Its argument names the refusal: see `System.refusals`."""


def read_amount(text: str, unit: str = "", forms: Sequence[str] = ()) -> Fraction:
    """Return a number, or a time or size in `unit`; a bare number is already in it. Raises `BadValue`.

    `forms` names a system's own habits: with `octal`, 010 is 8; with `suffix`, 2K is 2048; with
    `memory`, 2k is 2000 and 2kb is 2048; and with `rounded`, 1500us is 2 ms."""
    match = _AMOUNT.fullmatch(text)
    if match is None:
        raise BadValue("invalid")
    sign, hexadecimal, digits, written = match.groups()
    is_octal = "octal" in forms and re.fullmatch("0[0-7]+", digits or "")
    amount = Fraction(int(hexadecimal, 16) if hexadecimal else int(digits, 8) if is_octal else digits)
    amount *= -1 if sign == "-" else 1
    units = _UNITS_BYTES if unit in _UNITS_BYTES else UNITS_US
    if "memory" in forms and unit == "B" and written.lower() in _MEMORY:
        amount *= _MEMORY[written.lower()]
    elif "suffix" in forms and written.lower() in _SUFFIXES:
        amount *= _SUFFIXES[written.lower()]
    elif written:
        if unit not in units or written not in units:
            raise BadValue("invalid")
        amount *= units[written]
        if "rounded" in forms:  # PostgreSQL rounds to the next smaller unit first: 0.51min is 31 s.
            step = max((each for each in units.values() if each < units[written]), default=0)
            amount = Fraction(round(amount / step) * step) if step else amount
        amount /= units[unit]
    return Fraction(round(amount)) if "rounded" in forms else amount


@dataclass(frozen=True, kw_only=True)
class Parameter(ABC):
    """One setting of a real system."""

    name: str
    kind: str
    default: str
    """The real system's default, as you'd write it."""
    initial: str = ""
    """The value that the preset starts with, if that isn't the default."""
    says: str
    source: str
    file: str
    """The configuration file that it belongs in."""
    refusals: Mapping[str, str] = field(default_factory=dict)
    """Its own messages for bad values, if they aren't the usual ones."""
    number_forms: Sequence[str] = ()
    """The ways in which its system reads numbers: see `read_amount`."""
    is_static: bool = False
    """True if running servers refuse to change it. It stands for one general setting, which still can."""
    is_main: bool = False
    """True if it comes first on the page. A tool's parameter does so only while that tool is on."""
    meanings: Mapping[str, str] = field(default_factory=dict)
    """For the main setting: the plain words that its menu puts before each value. `*` is any other value."""
    plain_control: str = ""
    """The control at the top of *More settings* that it fills: `failover-timeout` or `keep-log`."""
    offers: Mapping[str, str] = field(default_factory=dict)
    """The values that this control offers, each with its plain words."""

    @abstractmethod
    def to_settings(self, text: str) -> dict[str, Value]:
        """Return the settings that a value stands for. Raises `BadValue`."""

    @abstractmethod
    def from_settings(self, settings: Values) -> str | None:
        """Return the value that describes these settings, or None if there's no such value."""

    @property
    @abstractmethod
    def examples(self) -> tuple[str, ...]:
        """Valid values to offer."""

    @property
    def settings(self) -> frozenset[str]:
        """The settings that it changes."""
        return frozenset(name for text in self.examples for name in self.to_settings(text))


@dataclass(frozen=True, kw_only=True)
class ChoiceParameter(Parameter):
    """A parameter with a few possible values."""

    choices: Mapping[str, Values]
    aliases: Mapping[str, str] = field(default_factory=dict)
    """Other spellings of the choices: `-1` for `all`."""

    def to_settings(self, text: str) -> dict[str, Value]:
        """Return the settings of a choice, in any spelling."""
        spellings = {each.lower(): each for each in self.choices} | dict(self.aliases)
        for same in SWITCH_WORDS:
            spellings |= {word: spellings[each] for each in same[:3] if each in spellings for word in same}
        if text.lower() not in spellings:
            raise BadValue("invalid")
        return dict(self.choices[spellings[text.lower()]])

    def from_settings(self, settings: Values) -> str | None:
        """Return the first choice that matches."""
        return next((text for text, own in self.choices.items() if own.items() <= settings.items()), None)

    @property
    def examples(self) -> tuple[str, ...]:
        """All choices."""
        return tuple(self.choices)


@dataclass(frozen=True, kw_only=True)
class AmountParameter(Parameter):
    """A parameter that is a count or a time."""

    sets: Mapping[str, int]
    """The settings that it changes, each with a factor. The first one gives the value back."""
    unit: str = ""
    """The unit of a bare number, such as `ms`."""
    offset: int = 0
    """Added before the factor: -1 if the system counts the leader and the setting doesn't."""
    minimum: int = 0
    maximum: int = 2**31 - 1
    """The real system's range. The simulator's may be narrower."""

    def to_settings(self, text: str) -> dict[str, Value]:
        """Return the settings for a number, or for a time with or without its unit."""
        amount = read_amount(text, self.unit, self.number_forms)
        if amount.denominator != 1:
            raise BadValue("invalid")
        amount = self._within_a_run(amount)
        if not self.minimum <= amount <= self.maximum:
            raise BadValue("range")
        stored = (int(amount) + self.offset) * UNITS_US.get(self.unit, 1)
        if not all(SETTINGS[name].allows(stored * factor) for name, factor in self.sets.items()):
            raise BadValue("unmodelled")
        return {name: stored * factor for name, factor in self.sets.items()}

    def _within_a_run(self, amount: Fraction) -> Fraction:
        """Return a time that outlasts every run as the longest time, or as 0 where that means forever."""
        longest = LIMITS.time_us_max // UNITS_US[self.unit] if self.unit in UNITS_US else self.maximum
        if amount <= longest or (amount > self.maximum != longest) or self.unit not in UNITS_US:
            return amount
        rows = [SETTINGS[name] for name in self.sets]
        if all(row.maximum == LIMITS.time_us_max for row in rows):
            return Fraction(longest)
        return Fraction(0) if self.minimum == 0 and all(row.zero == "none" for row in rows) else amount

    def nearest(self, amount: int) -> int:
        """Return the closest amount that the simulator takes."""
        unit_us = UNITS_US.get(self.unit, 1)
        stored = (amount + self.offset) * unit_us
        if self.minimum <= amount <= self.maximum and all(
            SETTINGS[name].allows(stored) for name in self.sets
        ):
            return amount
        low = max(self.minimum, *(-(-SETTINGS[name].minimum // unit_us) for name in self.sets))
        high = min(self.maximum, *(SETTINGS[name].maximum // unit_us for name in self.sets))
        return max(low, min(high, amount))

    def from_settings(self, settings: Values) -> str | None:
        """Return the value as a bare number in the parameter's unit."""
        name, factor = next(iter(self.sets.items()))
        amount, rest = divmod(int(settings[name]), factor * UNITS_US.get(self.unit, 1))
        return None if rest else str(amount - self.offset)

    @property
    def examples(self) -> tuple[str, ...]:
        """Only the default."""
        return (self.default,)


@dataclass(frozen=True, kw_only=True)
class SizeParameter(AmountParameter):
    """An amount of log in megabytes, each of which counts as one entry. -1 means no limit."""

    def to_settings(self, text: str) -> dict[str, Value]:
        """Return the settings for a size with or without its unit."""
        size_mb = round(read_amount(text, self.unit, self.number_forms))
        if size_mb == self.minimum == -1:
            return dict.fromkeys(self.sets, 0)
        if size_mb == 0 and self.minimum == -1:
            raise BadValue("unmodelled")
        return super().to_settings(str(size_mb))

    def from_settings(self, settings: Values) -> str | None:
        """Return the size as a bare number."""
        text = super().from_settings(settings)
        return "-1" if text == "0" and self.minimum == -1 else text


@dataclass(frozen=True, kw_only=True)
class StandbysParameter(Parameter):
    """A list of synchronous standbys in PostgreSQL's grammar: `FIRST 1 (b, c)`, `ANY 2 (*)` or `b, c`."""

    def to_settings(self, text: str) -> dict[str, Value]:
        """Return the settings of semi-sync. An empty list means async, and a bare one means FIRST 1."""
        if not text:
            return {"replication": "async"}
        match = _STANDBYS.fullmatch(text.lower())
        order, count, listed = match.groups("first") if match else ("first", "1", text)
        written = [name.strip() for name in listed.split(",")]
        if int(count) == 0 or not all(map(_STANDBY.fullmatch, written)):
            raise BadValue("invalid")
        names = dict.fromkeys(name.strip('"').upper() for name in written)
        is_all = list(names) == ["*"]
        if not is_all and not set(names) <= set(NODE_LETTERS):
            raise BadValue("names")
        if not SETTINGS["semi-sync-followers"].allows(int(count)):
            raise BadValue("unmodelled")
        return {
            "semi-sync-order": order,
            "semi-sync-followers": int(count),
            "semi-sync-nodes": "all" if is_all else ",".join(names),
            "replication": "semi-sync",
        }

    def from_settings(self, settings: Values) -> str | None:
        """Return the list in its longest form."""
        order, nodes = str(settings["semi-sync-order"]), str(settings["semi-sync-nodes"])
        if settings["replication"] == "async":
            return ""
        if settings["replication"] != "semi-sync" or order not in ("first", "any"):
            return None
        listed = "*" if nodes == "all" else nodes.lower().replace(",", ", ")
        return f"{order.upper()} {settings['semi-sync-followers']} ({listed})"

    @property
    def examples(self) -> tuple[str, ...]:
        """The usual choices for two standbys."""
        return ("", "ANY 1 (*)", "FIRST 1 (b)", "FIRST 1 (b, c)", "ANY 1 (b, c)", "FIRST 2 (b, c)")


KINDS: dict[str, type[Parameter]] = {
    "choice": ChoiceParameter,
    "amount": AmountParameter,
    "size": SizeParameter,
    "standbys": StandbysParameter,
}
"""The class for each value of a parameter's `kind`."""
