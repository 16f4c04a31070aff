"""A run's own facts: its verdicts, its caption and summary, and its pace."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict


class VerdictState(TypedDict):
    """The judges' verdict on one promise."""

    held: bool | None
    """False if it was broken; `None` if nothing has happened yet that could break it."""
    title: str
    says: str
    brief: str
    """If broken: a version of `says` short enough to fit next to the title."""
    label: str
    """The promise in plain words, such as `Reads are fresh`."""
    headline: str
    """If broken, and always for `durable`: a few words that stand alone, such as `1 write lost`."""


class ConfigurationState(TypedDict):
    """The settings, in the terms of the system that the cluster imitates."""

    values: dict[str, str | None]
    """By the parameter's real name."""
    text: str
    """The same as configuration files."""


class RunFacts(TypedDict):
    """The identity of a run."""

    system: str
    seed: int
    dialect: str
    """How the page draws and labels this family of replication."""
    modified: list[str]
    """The safety switches that are off."""
    names: NotRequired[dict[str, str]]
    """The names of the clients that have one: `Ann`, `the shop`, or `you` for the only one in use."""
    is_shipped: NotRequired[bool]
    """True in our own lessons, which draw a real system's machinery only where it's the subject."""
    title: NotRequired[str]
    """Under a preset: the system's name, as people write it."""
    words: NotRequired[dict[str, str]]
    """Under a preset: the system's words, by the textbook word that each replaces."""
    labels: NotRequired[dict[str, str]]
    """Under a preset: its names for actions, views and columns, by the key that its dialect looks up."""
    has_terms: NotRequired[bool]
    """Under a preset: false if the system doesn't number its leaders."""
    impossible: NotRequired[list[str]]
    """Under a preset: the commands that the system doesn't have."""
    configuration: NotRequired[dict[str, ConfigurationState]]
    """Under a preset: for `all` nodes, and for each node that has settings of its own."""


class MomentState(TypedDict):
    """A cue: the caption for one stretch of a key moment, and how fast time passes during it."""

    sequence: int
    """The event that it began with."""
    shard: int | None
    """The shard that it's about; `None` if it's about a whole machine."""
    text: str
    named: NotRequired[str]
    """The same with the clients' names instead of their numbers, if that differs."""
    tone: Literal["info", "good", "bad", "vote"]
    place: list[str]
    """Nodes and clients: one for what happens there, two or more for the messages between them."""
    actor: str | None
    """The address of whoever acts in it, or of one of them; `None` if it's about nobody in particular."""
    from_us: int
    until_us: int
    """It's over then, even if nothing else happens."""
    rate: float
    """Virtual seconds per real second, at normal speed."""
    then: MomentState | None
    """The cue that follows, if it's already known."""


class SummaryState(TypedDict):
    """The last thing that a person or a script did, and what has come of it."""

    sequence: int
    """The event that made it true."""
    operation: int | None
    """The write that it's about."""
    operations: list[int]
    """The newest of the lost writes that it speaks of, or else the operation whose progress it tells."""
    text: str
    named: NotRequired[str]
    """The same with the clients' names instead of their numbers, if that differs."""
    tone: Literal["info", "good", "bad", "vote"]
    is_aside: bool
    """True if the last command was neither an operation nor a fault, so news of heavy load matters more."""
    is_result: NotRequired[bool]
    """True if it tells a measured result or a node's trouble, which a notice about waits mustn't hide."""


class PaceState(TypedDict):
    """A stretch of time that playback passes at one speed."""

    from_us: int
    until_us: int
    rate: float
    """Virtual seconds per real second, at normal speed."""
    then: PaceState | None
