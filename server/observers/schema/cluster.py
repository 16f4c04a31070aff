"""The whole visible state."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NotRequired, TypedDict

from server.observers.schema.costs import CostsState
from server.observers.schema.gauges import GaugesState, WhiteboardState
from server.observers.schema.nodes import (
    ActorState,
    LinkState,
    MajorityState,
    NodeState,
    RegionState,
    SentinelState,
)
from server.observers.schema.operations import ClientState, MessageState, Operation
from server.observers.schema.playground import (
    AssignmentState,
    GivenLogsState,
    PastResults,
    RecipeState,
    ResultState,
    WaitNotice,
)
from server.observers.schema.real_servers import DifferenceState, RealState
from server.observers.schema.replicas import (
    ComputedState,
    LeaderKeyState,
    QuorumGroups,
    SearchIndexState,
    Setting,
)
from server.observers.schema.run import MomentState, PaceState, RunFacts, SummaryState, VerdictState
from server.observers.schema.shards import ReshardingState, ShardState
from server.observers.schema.traffic import TrafficState


class ClusterState(TypedDict):
    """The visible state at one moment."""

    run: RunFacts
    real: NotRequired[RealState]
    differences: NotRequired[list[DifferenceState]]
    """In the twin of a real run, once there has been one."""
    settings: dict[str, Setting]
    nodes: dict[str, NodeState]
    leader_key: NotRequired[LeaderKeyState]
    sentinels: NotRequired[dict[str, SentinelState]]
    computed: NotRequired[ComputedState]
    """The newest entry whose write had a function."""
    given: NotRequired[GivenLogsState]
    """Only in a run that starts from given logs."""
    quorums: NotRequired[QuorumGroups]
    search_index: NotRequired[SearchIndexState]
    rolling: NotRequired[bool]
    """True during a rolling restart."""
    actors: dict[str, ActorState]
    """By address."""
    others: list[str]
    """The addresses of `actors`."""
    majorities: list[MajorityState]
    """By shard."""
    assignments: list[AssignmentState]
    """By shard; empty if there's no controller."""
    next_node: str | None
    """The name of the next new node; `None` when all names are taken. No name is ever used twice."""
    leaders: list[str | None]
    """By shard: the node that leads it. Another node with the role `leader` was replaced and hasn't
    noticed."""
    led_terms: list[int]
    """By shard: the newest term that has had a leader, or 0."""
    shards: list[ShardState]
    """The shards in use. Empty as long as the run has had only one."""
    resharding: ReshardingState | None
    links: dict[str, LinkState]
    """By direction, `A>B`; only those that differ from the settings."""
    groups: list[list[str]] | None
    """The groups of a partitioned network."""
    regions: NotRequired[list[RegionState]]
    """In the order in which they were named. Only in a run that has any."""
    clients: dict[str, ClientState]
    operations: dict[str, Operation]
    failed_count: NotRequired[int]
    """How many requests have been refused or got no answer, once one has. It covers the whole run."""
    stale_count: NotRequired[int]
    """The same for stale reads."""
    messages: dict[str, MessageState]
    traffic: TrafficState | None
    """`None` until there has been heavy traffic."""
    costs: NotRequired[CostsState]
    """From the first request on."""
    verdicts: dict[str, VerdictState]
    command: str | None
    """The last command."""
    result: NotRequired[ResultState | None]
    wait: NotRequired[WaitNotice | None]
    """Only in a playground."""
    first_own_write: NotRequired[int]
    """Only in a playground: the first write that doesn't belong to its set-up or to a scenario's story."""
    recipe: NotRequired[RecipeState | None]
    whiteboard: NotRequired[WhiteboardState]
    earlier: NotRequired[ClusterState]
    """Only in a lesson: the result that a later step shows beside the cluster."""
    past: NotRequired[PastResults]
    """Only in a sentence that continues another."""
    gauges: NotRequired[GaugesState]
    """Only in a lesson that has a gauge."""
    pace: NotRequired[PaceState]
    """Only in a run in real time, where it sets the speed of playback instead of `moment`."""
    timing: NotRequired[PaceState]
    """Only for a sentence of an interview answer, where it sets the speed instead of `pace` and `moment`."""
    moment: MomentState | None
    """The newest key moment. It may already be over."""
    summary: NotRequired[SummaryState]
    """The narrator's sentence between key moments, from the first leader on."""


def by_name(record: Mapping[str, Any], field: str) -> Any:
    """Return a field whose name comes from a table, so that no type checker can follow it."""
    return record[field]
