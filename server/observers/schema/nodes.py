"""Machines, the actors beside them, and the links and regions between them."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.observers.schema.replicas import ReplicaState, Setting


class ActorStatus(TypedDict):
    """An actor's current view or activity, in a few words."""

    says: str
    is_needed: bool
    """True if the cluster is waiting for it to act."""
    brief: NotRequired[str]
    """For a box that `says` doesn't fit."""
    marked: NotRequired[list[str]]
    """The nodes of which `says` is true."""
    ends: NotRequired[list[str]]
    """The nodes or clients that it talks to, unless that's every node."""
    by_shard: NotRequired[list[ActorStatus]]
    """Its status in each shard, if it has one for each. The fields above are the first's."""


class ActorMenuItem(TypedDict):
    """A command that only some actors take."""

    label: str
    commands: list[str]
    about: str


class ActorState(TypedDict):
    """An actor that is neither a node nor a client. `ActorProfile` explains all but the last two fields."""

    name: str
    title: str
    group: str
    is_mortal: bool
    chooses_leaders: bool
    has_card: bool
    menu: list[ActorMenuItem]
    kill_about: str
    state: Literal["up", "dead"]
    status: ActorStatus


class MajorityState(TypedDict):
    """The number of a shard's voters, and how many of them are a majority."""

    voters: int
    needed: int


class SentinelState(TypedDict):
    """One Sentinel."""

    state: Literal["up", "dead"]
    master: str
    opinion: Literal["ok", "silent", "sdown", "odown"]
    failover: Literal["asks", "elected", "forced", "selects"] | None
    """Its last step in a failover that it's running."""


class WatchdogState(TypedDict):
    """The countdown to the reset of a leader's machine, which its agent keeps starting again."""

    until_us: int
    has_fired: bool


class NodeState(TypedDict):
    """One machine."""

    state: Literal["up", "dead", "paused"]
    condition: NotRequired[Literal["stopping", "stopped", "wiped"]]
    """Set during and after a clean shutdown, and after the loss of its disk, until it starts again."""
    watchdog: NotRequired[WatchdogState]
    """Set while it counts down, and from a reset until the machine starts again."""
    fenced: bool
    """True if nobody accepts its messages."""
    settings: dict[str, Setting]
    """Only the settings that differ from the cluster's."""
    queue: int
    """Messages that have arrived and wait because the machine is busy."""
    busy_percent: int
    """How much of the last 2.5 s it was at work; 0 if its capacity has no limit."""
    write_percent: int
    """The part of `busy_percent` that went into writes. The rest went into reads."""
    requests_waiting: int
    """Clients' requests in its queue when it was last measured."""
    strained: bool
    """True if it's so busy that requests will soon have to wait long."""
    refused: int
    """Requests it has refused because too many were waiting."""
    replicas: list[ReplicaState | None]
    """By shard; `None` for a shard that isn't placed on this machine."""


class LinkState(TypedDict):
    """One direction between two addresses."""

    cut: bool
    latency_us: int | None
    loss_percent: int


class DistanceState(TypedDict):
    """The one-way latency to another region."""

    region: str
    latency_us: int


class RegionState(TypedDict):
    """A named place."""

    name: str
    members: list[str]
    """The addresses of its nodes, clients and other actors."""
    latencies: list[DistanceState]
    """Only those that were set. To other regions, the settings apply."""
    state: Literal["up", "dark", "paused"]
    """`dark` if it has nodes and all are dead; `paused` if none runs and some are paused."""
    is_cut_off: bool
    """True if all its links to the other nodes are cut, unless it's a partition's last side."""
