"""The table of actors that are neither nodes nor clients.

Shared code reads an actor's row, and never asks for one by its address. Commands are parsed before there's a
run, so the table lists those of every family.

To add one, return a subclass of `Actor` from your replica's `actors`, and give it a row here. A fold that
changes its status calls `show_statuses`. An actor that holds data also needs a figure, and a row in
`static/js/diagram/skin/cards.js`. `tests/browser/test_toy_actor.py` adds one in twenty lines.
"""

from __future__ import annotations

from dataclasses import dataclass
from typing import NamedTuple

from server.simulator.cluster.messages import Address


class MenuItem(NamedTuple):
    """A command in a running actor's menu."""

    label: str
    command: str
    about: str


@dataclass(frozen=True, slots=True)
class ActorProfile:
    """All that commands, sentences and the diagram know about an actor."""

    address: Address
    name: str
    """In a sentence."""
    title: str
    """On its box, unless the preset has a label for its address."""
    status: str = ""
    """The function that returns its `ActorStatus`, as `module:name`."""
    group: str = ""
    """The noun for one of several alike. They share their links in the diagram."""
    is_mortal: bool = False
    """True for a single process. The others stand for a replicated service, and can only be cut off."""
    chooses_leaders: bool = False
    has_card: bool = False
    """True if the diagram shows its data on a card, instead of its status in a box."""
    menu: tuple[MenuItem, ...] = ()
    kill_about: str = ""
    """The note beside *Kill* in its menu."""
    synonyms: tuple[str, ...] = ()
    """Other words with which a lesson may introduce it."""
    how_to_add: str = ""
    """The advice for a command that names it in a run without it."""


INDEX = "index"
SENTINELS = ("S1", "S2", "S3")

_TABLE = (
    ActorProfile(
        "controller",
        "the controller",
        "Controller",
        "observers.view.fetch:controller_status",
        chooses_leaders=True,
    ),
    ActorProfile(
        "store",
        "the store",
        "Store",
        "observers.view.streaming:store_status",
        chooses_leaders=True,
        synonyms=("etcd",),
    ),
    ActorProfile(
        INDEX,
        "the index",
        "Search index",
        "observers.view.search_index:index_status",
        has_card=True,
        synonyms=("cache",),
        how_to_add="Start a PostgreSQL run with the setting search-index to get one.",
    ),
    *(
        ActorProfile(
            address=each,
            name=each,
            title=each,
            status="observers.view.sentinels:sentinel_status",
            group="Sentinel",
            is_mortal=True,
            chooses_leaders=True,
            menu=(
                MenuItem(
                    "Fail over now", f"sentinel failover on {each}", "SENTINEL FAILOVER: it needs no votes"
                ),
            ),
            kill_about="it still counts towards the majority",
        )
        for each in SENTINELS
    ),
)
ACTORS = {profile.address: profile for profile in _TABLE}
"""Every profile by its address."""


def profile_of(address: Address) -> ActorProfile:
    """Return an actor's profile. One that a program has brought gets a plain one."""
    return ACTORS.get(address) or ActorProfile(address, address, address, chooses_leaders=True)


def find_actor(word: str) -> Address | None:
    """Return the address that a word spells, in capitals or not."""
    return next((address for address in ACTORS if address.lower() == word.lower()), None)


def members_of(group: str) -> tuple[Address, ...]:
    """Return the addresses in the group that a word names, in capitals or not."""
    return tuple(each.address for each in ACTORS.values() if group and each.group.lower() == group.lower())


def sentinel_votes_needed(quorum: int) -> int:
    """Return how many votes let a Sentinel fail over: a majority of all, and at least the quorum."""
    return max(len(SENTINELS) // 2 + 1, quorum)
