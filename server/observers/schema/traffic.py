"""Rates and waits under traffic, and how they compare with what was asked for."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.observers.schema.operations import AwaitedState
from server.observers.schema.replicas import Setting


class OutcomeRates(TypedDict):
    """Operations of one kind per second, as their clients saw them over the last 2.5 s.

    A retry isn't a new operation. Those that were started and haven't ended add to `waiting`."""

    started: float
    answered: float
    refused: float
    unanswered: float
    """Their clients gave up waiting."""
    stored: float
    """Writes that a leader has logged, and whose clients ask for no OK."""
    waiting: int
    """How many have no outcome yet, whenever they were started."""
    waiting_us: int
    """How long the oldest of those has waited."""
    p50_us: int | None
    """Half of the answered ones took at most this long; `None` if there were none."""
    p99_us: int | None
    bands: dict[str, int]
    """How many were answered since the sample before, by the lower edge of their band of waiting times in
    microseconds. There are five bands for each power of ten."""


class TrafficSample(TypedDict):
    """The traffic at one moment."""

    at_us: int
    nodes: int
    """How many were running."""
    write: OutcomeRates
    read: OutcomeRates
    stale: float
    """Stale reads per second."""
    stale_percent: int
    """Their share of the reads that were answered. It's rounded up, so 0 means none."""
    staleness_us: int
    """How far out of date the worst of them was."""


class FlowState(TypedDict):
    """Requests from a client to a node, or entries from a leader to a follower.

    A request counts once, at the node that it was last sent to."""

    source: str
    target: str
    shard: int
    kind: Literal["write", "read"]
    rate: float
    """Per second, over the last 2.5 s."""


class RefusalState(TypedDict):
    """The requests a second that ended with a node's refusal over the last 2.5 s, and its usual reason."""

    reason: str
    rate: float


class OfferState(TypedDict):
    """A button that changes the cluster or its traffic."""

    label: str
    commands: list[str]
    settings: dict[str, Setting] | None
    """The settings of a new run, if one has to start before the commands."""
    refusal: str
    """Why it can't be done now; empty if it can."""
    note: NotRequired[str]
    """How a real system would differ."""


class GuideState(TypedDict):
    """The card's words and main button: a cause and its remedy, or a step of a recipe."""

    says: str
    action: OfferState | None
    is_waiting: NotRequired[bool]
    """True if the next step only takes time."""
    is_last: NotRequired[bool]
    """True at the end of a recipe."""


class MeterState(TypedDict):
    """One meter of the clients' bar, for their writes or their reads."""

    says: list[str]
    """The longest wording comes first."""
    share: float
    """The part that gets through, from 0 to 1."""
    is_short: bool


class UnconfirmedState(TypedDict):
    """The writes that a leader has logged, and whose OK waits for its followers."""

    count: int
    waits_for: AwaitedState


class DemandState(TypedDict):
    """The background traffic that the clients were asked to send, and how much of it gets through."""

    story: NotRequired[str]
    """The title of the recipe that this traffic belongs to."""
    offered: float
    """Requests a second."""
    served: float | None
    """Requests a second that get through, as the `meters` count them; `None` just after a change."""
    shares: dict[str, str]
    """For each kind that's sent, how many of the newest sample got through: `2 of 4 writes`."""
    meters: dict[str, MeterState]
    """For each kind that's sent."""
    short: list[Literal["write", "read"]]
    """The kinds of request that are stopped, failing or piling up."""
    has_hot_key: bool
    """True if most of some client's traffic is meant for one key."""
    cause: str | None
    """Why the rate isn't reached, such as `capacity`, `hot-key`, `clients-wait` or `no-leader`."""
    says: str
    headline: str
    """A few words if requests keep failing, such as `Writes are refused`; otherwise empty."""
    remedy: OfferState | None
    offers: list[OfferState]
    """Other things to try: one more shard, and other keys."""
    guide: GuideState | None


class TrafficState(TypedDict):
    """Measurements of all operations, however many there are."""

    since_us: int
    """When the traffic began, or began again after it had been stopped."""
    samples: dict[str, TrafficSample]
    """Two a second for the last 30 s, in no order: a new one takes the place of the oldest."""
    flows: list[FlowState]
    refusals: dict[str, RefusalState]
    """By node."""
    work: dict[str, dict[str, float]]
    """By node and kind: the writes that it logged or applied and the reads that it answered, per second."""
    unconfirmed: dict[str, UnconfirmedState]
    """By leader, once one of its writes has waited for a second."""
    lost: dict[str, int]
    """The acknowledged writes that were lost under traffic, by the node that said OK."""
    demand: DemandState | None
    """`None` while there's no background traffic."""
    restore: list[str]
    """The commands that bring back the settings from before a command gave the nodes a capacity."""
