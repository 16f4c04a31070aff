"""Formatting for captions: names, lists and values."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import NamedTuple

from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.commands import region_named
from server.simulator.cluster.messages import Address, LogEntry
from server.simulator.cluster.phrases import DATA, EXACT, capital, counted, duration, listed, mention
from server.simulator.cluster.settings import SETTINGS

__all__ = [
    "Telling", "bad", "counted", "entry_text", "good", "info", "joined",
    "labels", "listed", "named", "opening", "value_of", "vote", "with_more",
]  # fmt: skip


class Telling(NamedTuple):
    """The caption of one event."""

    plain: str
    """One or two short sentences for everyone."""
    precise: str
    """The same with indexes, terms and setting names."""
    tone: str
    """`info`, `good`, `bad`, or `vote`."""


def info(plain: str, precise: str = "") -> Telling:
    """Return a caption for neutral news."""
    return Telling(plain, precise or plain, "info")


def good(plain: str, precise: str = "") -> Telling:
    """Return a caption for a promise kept or a problem solved."""
    return Telling(plain, precise or plain, "good")


def bad(plain: str, precise: str = "") -> Telling:
    """Return a caption for something broken, lost or in doubt."""
    return Telling(plain, precise or plain, "bad")


def vote(plain: str, precise: str = "") -> Telling:
    """Return a caption for a step in an election."""
    return Telling(plain, precise or plain, "vote")


CHARACTERS_MAX = 140
"""The longest caption people read at a glance."""


def with_more(plain: str, more: str) -> str:
    """Append a second sentence if the caption stays short enough to read at a glance."""
    both = f"{plain} {more}"
    return both if more and len(both) <= CHARACTERS_MAX else plain


def joined(first: str, second: str) -> str:
    """Join two sentences, with a word between two numbers: "term 2. 2 writes" would read as 2.2."""
    gap = " Now " if first[-2:-1].isdigit() and second[:1].isdigit() else " "
    return f"{first}{gap}{second}".strip()


def named(address: Address) -> str:
    """Return a node's letter, `client 1`, `the controller` or a region's name."""
    if (region := region_named(address)) is not None:
        return mention(region)
    if address in ACTORS:
        return ACTORS[address].name
    return f"client {address}" if address.isdigit() else address


def all_named(addresses: Iterable[Address]) -> str:
    """Return `B and the index`."""
    return listed([named(each) for each in addresses])


def entry_text(entry: LogEntry) -> str:
    """Return an entry's name for a sentence: `x=1`, `the delete of x`, `an empty entry`, `the
    change of members`."""
    if entry.kind == "noop":
        return "an empty entry"
    if entry.kind == "given":
        return f"entry {entry.index}"
    if entry.kind == "members":
        return "the change of members"
    return f"the delete of {mention(entry.key or '')}" if entry.kind == "delete" else entry.label


def opening(text: str) -> str:
    """Capitalise the start of a sentence, unless it's a write such as `x=1`."""
    return text if DATA.match(text) else capital(text)


def labels(entries: Sequence[LogEntry]) -> str:
    """Return the names of up to three entries, and how many more there are."""
    if len(entries) > 1 and all(entry.kind == "noop" for entry in entries):
        return f"{len(entries):,} empty entries"
    if len(entries) > 1 and entries[0].kind == "given":
        return f"entries {entries[0].index} {'to' if entries[2:] else 'and'} {entries[-1].index}"
    shown = [entry_text(entry) for entry in entries[:3]]
    more = len(entries) - len(shown)
    return listed([*shown, f"{more:,} more"] if more else shown)


def value_of(setting: str, value: str | int | bool) -> str:
    """Return a setting's stored value in words."""
    row = SETTINGS[setting]
    if row.zero and not value:
        return row.zero
    if row.kind == "rate":
        return f"{value} per second"
    if row.kind == "switch":
        return "on" if value else "off"
    if row.kind == "time":
        return duration(int(value), EXACT)
    return f"{value}%" if row.attribute.endswith("_percent") else str(value)
