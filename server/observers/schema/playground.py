"""The playground's card, its *Try this*, and its other aids."""

from __future__ import annotations

from typing import Literal, TypedDict


class AssignmentState(TypedDict):
    """The controller's record of one shard."""

    leader: str | None
    term: int
    replicas: list[str]
    """In the order in which elections try them."""
    in_sync: list[str]
    eligible: list[str]
    """Replicas that are out of sync but have every committed entry."""


class ResultState(TypedDict):
    """A broken promise or a near miss, as the playground's card shows it."""

    id: int
    """The event at which it happened."""
    kind: str
    title: str
    says: str
    is_broken: bool
    from_us: int
    """When its story begins."""
    at_us: int
    lesson: str
    recipe: str | None
    """After a near miss: the recipe that doesn't miss."""
    operations: list[int]
    """The operations that it speaks of."""
    handle: Literal["crash", "split", "read"] | None
    """The kind of command whose timing decided it, if a visitor can drag that."""


class RecipeState(TypedDict):
    """The present step of an item under *Try this*."""

    id: str
    title: str
    step: int
    """Counted from 1."""
    steps: int
    says: str
    press: str | None
    """The verb whose button is to be pressed now."""
    aim: dict[str, str] | None
    """The verb, client and node of the next press."""
    holds: bool
    """True if time stops until the press."""
    is_missed: bool
    """True if the cluster is no longer set up for this step."""


class VoteState(TypedDict):
    """One node's answer to a candidate."""

    is_granted: bool
    why: str
    """A few words, with the candidate's side first: `last term 3 < 6`."""


class GivenLogsState(TypedDict):
    """The facts that stand beside whole logs."""

    candidate: str | None
    """The node that last asked for votes."""
    is_trial: bool
    """True if that was a pre-vote."""
    votes: dict[str, VoteState]
    """The answers to it so far, by voter."""
    next: dict[str, int]
    """The newest leader's next index for each follower."""
    kept: dict[str, int]
    """How many of its given entries each node has never discarded."""


class WaitNotice(TypedDict):
    """The news that writes are slow or hang, or that their OKs mean less than they did."""

    title: str
    """A few words for the bar and the card, such as `Writes are slow`."""
    says: str
    detail: str
    """The card's sentence: the rule behind it, or its consequence. May be empty."""
    operation: int | None
    """The write that *Why?* explains."""
    is_stopped: bool
    """True if writes get no OK."""


class PastResults(TypedDict):
    """The results of a run's earlier sentences, which the picture no longer marks."""

    reads: list[int]
    losses: list[int]
    lost_by_node: dict[str, int]
    """As in the traffic's `lost`."""
