"""Acknowledge policies: the copies that a write waits for before its leader answers OK.

The leader asks the policy; it never compares a policy's name. The narrator and the diagram ask it too, so
they name the same followers that the leader waits for.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from server.simulator.cluster.families import WaitCommand as WaitCommand
from server.simulator.cluster.families import family_of
from server.simulator.cluster.families import wait_of as wait_of
from server.simulator.cluster.messages import NodeId

LOCAL_LEVELS = ("memory", "local")
"""The values of `commit-level` that wait for no follower."""
COMMIT_LEVELS = (*LOCAL_LEVELS, "received", "flushed", "applied")


class Awaited(NamedTuple):
    """The followers that a leader still needs before it may answer OK to a write."""

    more: int
    """How many of them; greater than the number of `nodes` if the OK can never come."""
    nodes: tuple[NodeId, ...]
    """The followers that don't have the write yet."""


class Condition(NamedTuple):
    """The followers that must have an entry before its leader answers OK. The leader's own disk always
    must."""

    needed: int
    """How many …"""
    nodes: tuple[NodeId, ...]
    """… of these. If there are fewer, the OK never comes."""

    def awaited(self, holders: Container[NodeId]) -> Awaited | None:
        """Return what is missing if `holders` have the entry, or None if nothing is."""
        missing = tuple(node for node in self.nodes if node not in holders)
        more = self.needed - (len(self.nodes) - len(missing))
        return Awaited(more, missing) if more > 0 else None


class SenderRow(NamedTuple):
    """A streaming primary's view of one connected standby. The last four fields are log indexes."""

    standby: NodeId
    state: str
    """`catchup` or `streaming`."""
    sync_state: str
    """`async`, `potential`, `sync` or `quorum`."""
    sent: int
    write: int
    flush: int
    replay: int


class SemiSync(NamedTuple):
    """The settings of semi-sync that say whom it waits for."""

    followers: int
    """`semi-sync-followers`: how many."""
    nodes: str
    """`semi-sync-nodes`: of which, as `B,C`, or `all`."""

    def counted(self, followers: tuple[NodeId, ...]) -> tuple[NodeId, ...]:
        """Return the followers that count, in the order of the setting."""
        if self.nodes == "all":
            return followers
        return tuple(node for node in self.nodes.split(",") if node in followers)


@dataclass(frozen=True, slots=True)
class AcknowledgePolicy:
    """The rule for when a leader may answer OK to a write."""

    readable: str
    """The state an entry must reach before a read on the leader can see it: `flushed`, `acknowledged` or
    `committed`. Followers show entries they've flushed or, under `committed`, entries they know to be
    committed."""
    condition: Callable[[tuple[NodeId, ...], SemiSync], Condition]
    """Returns the condition, given the followers that can vote and the settings of semi-sync."""


ACKNOWLEDGE_POLICIES: dict[str, AcknowledgePolicy] = {
    # The leader's own disk is enough: fast, but the write can be lost with the leader.
    "async": AcknowledgePolicy("flushed", lambda followers, _: Condition(0, followers)),
    # Some followers (MySQL semi-sync, PostgreSQL ANY k). Until then, the leader hides the entry (MySQL 8,
    # AFTER_SYNC).
    "semi-sync": AcknowledgePolicy(
        "acknowledged",
        lambda followers, semi_sync: Condition(semi_sync.followers, semi_sync.counted(followers)),
    ),
    # More than half of all nodes, including the leader: any later majority overlaps (Raft §5.3).
    "quorum": AcknowledgePolicy(
        "committed", lambda followers, _: Condition((len(followers) + 1) // 2, followers)
    ),
    # Every follower, dead or alive: if one doesn't answer, all writes stop.
    "sync": AcknowledgePolicy("acknowledged", lambda followers, _: Condition(len(followers), followers)),
}
"""Policies by value of the `replication` setting."""


def condition_of(
    replication: str, followers: tuple[NodeId, ...], semi_sync: SemiSync, adjusted: Condition | None
) -> Condition:
    """Return what a write with this policy waits for. `adjusted` is what semi-sync waits for at present, if
    that isn't what its settings say: some of its followers are silent, or it has given up waiting."""
    if adjusted is not None and replication == "semi-sync":
        return adjusted
    if replication not in ACKNOWLEDGE_POLICIES and (wait := wait_of(replication)):
        return Condition(wait.replicas, followers)
    return ACKNOWLEDGE_POLICIES[replication].condition(followers, semi_sync)


def policy_and_level(settings: Mapping[str, object], own: str | None = None) -> tuple[str, str]:
    """Return the `replication` and `level` that apply to a write, given its leader's settings by name and
    the word after its `as`."""
    level = str(settings.get(family_of(settings).level_setting, "flushed"))
    if own in COMMIT_LEVELS:
        level = own
        own = None
    elif own and (wait := wait_of(own)) and wait.local is not None:
        level = "flushed"
    if level in LOCAL_LEVELS:
        return "async", "flushed"
    return own or str(settings.get("replication", "async")), level
