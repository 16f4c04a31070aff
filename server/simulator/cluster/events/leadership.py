"""Events that decide who leads: terms, elections, promotions and assignments."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.acknowledge import Condition
from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import NodeId


@dataclass(slots=True)
class TermAdvanced(Event):
    """A replica learned of a higher term or started one. It hasn't voted in that term yet."""

    name = "term.advanced"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class ElectionTimerSet(Event):
    """A follower or candidate will start an election at `fires_at_us` unless it hears from a leader.

    `fires_at_us` is `None` if it won't (leaders, and every node under manual failover)."""

    name = "timer.set"
    node: NodeId
    shard: int
    fires_at_us: int | None


@dataclass(slots=True)
class PreVoteStarted(Event):
    """A follower asks whether it could win `term` before it starts an election (Raft thesis §9.6)."""

    name = "prevote.started"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class PreVoteAnswered(Event):
    """A node says how it would vote. `reason` is empty for a yes, as in `VoteRefused`, or `too soon` after it
    started or last heard a leader.

    Links count events, so only a run with given logs or a `timeout` has this one."""

    name = "prevote.answered"
    node: NodeId
    shard: int
    term: int
    candidate: NodeId
    reason: str


@dataclass(slots=True)
class PreVoteEnded(Event):
    """A pre-vote has found no majority, and no timer will start another."""

    name = "prevote.ended"
    node: NodeId
    shard: int


@dataclass(slots=True)
class ElectionStarted(Event):
    """A replica became a candidate in `term` and voted for itself."""

    name = "election.started"
    node: NodeId
    shard: int
    term: int


@dataclass(slots=True)
class VoteGranted(Event):
    """A voter gave a candidate its only vote of the term."""

    name = "vote.granted"
    node: NodeId
    shard: int
    term: int
    candidate: NodeId


@dataclass(slots=True)
class VoteRefused(Event):
    """A voter refused. `reason`: `older term`, `rebuilding`, `already voted`, `log is behind`,
    or `has a leader`, in which case it doesn't even answer."""

    name = "vote.refused"
    node: NodeId
    shard: int
    term: int
    candidate: NodeId
    reason: str


@dataclass(slots=True)
class VoteCounted(Event):
    """A candidate received a vote; `votes` lists all it has now, its own first."""

    name = "vote.counted"
    node: NodeId
    shard: int
    term: int
    votes: tuple[NodeId, ...]


@dataclass(slots=True)
class LeaderStarted(Event):
    """A replica became leader. `how`: `initial`, `elected`, `promoted` (by an operator), `handed over`
    (planned, manual failover), `resumed` (a restarted leader that wasn't replaced, manual failover),
    `appointed` (by the controller), `took key` (its agent did), `chosen` (by a Sentinel) or `kept` (the
    Sentinels have stayed with it although another node was promoted).

    A real server may not say how, or why it steps down: that's `unseen`."""

    name = "leader.started"
    node: NodeId
    shard: int
    term: int
    how: str
    votes: tuple[NodeId, ...]
    """The nodes that elected it; empty unless `how` is `elected`."""


@dataclass(slots=True)
class PromotionDeferred(Event):
    """An operator promoted a node that has promised the old leader not to help replace it until `until_us`.
    It refuses the old leader's messages, and leads once that time has come."""

    name = "promotion.deferred"
    node: NodeId
    shard: int
    term: int
    until_us: int


@dataclass(slots=True)
class LeaderStepped(Event):
    """A leader or candidate became a follower. `reason`: `higher term`, `lost election`, `hand-over`,
    `operator`, `lease expired`, `no majority`, `no store`, `no key`, `removed` (from the members)."""

    name = "leader.stepped_down"
    node: NodeId
    shard: int
    term: int
    was: str
    """`leader` or `candidate`."""
    reason: str


@dataclass(slots=True)
class LeaderRecognised(Event):
    """A replica now follows this leader, or knows of none (`None`)."""

    name = "leader.recognised"
    node: NodeId
    shard: int
    term: int
    leader: NodeId | None


@dataclass(slots=True)
class LeaderKeyChanged(Event):
    """The leader key of this node's agent was `taken`, `renewed` or `released`, or it has `expired`."""

    name = "key.changed"
    node: NodeId
    reason: str
    until_us: int | None
    """When it will expire; `None` if it's free now."""


@dataclass(slots=True)
class KeyDeclined(Event):
    """An agent leaves the free leader key alone. `reason`: its own `lag`, or a rival that's `ahead`, still a
    `primary`, the operator's `candidate`, or in `failsafe` mode; `async` if its node isn't synchronous,
    `tagged` if it may never lead, `unlisted` if failsafe mode has forgotten it; a rival's `priority`; or the
    agents are `paused`. Or the holder keeps the key, because the operator's candidate is `silent`, too far
    `behind` or `barred` by a tag. Or a paused agent lets its primary run on: it `stays` without the store, or
    is a `second` one beside the holder."""

    name = "key.declined"
    node: NodeId
    shard: int
    reason: str
    rival: NodeId | None


@dataclass(slots=True)
class SyncStandbyNoted(Event):
    """The store now names this standby, or none, as the one that may succeed a primary."""

    name = "key.noted"
    node: NodeId
    standby: NodeId | None


@dataclass(slots=True)
class AgentDecided(Event):
    """A primary's agent makes commits wait for a `sync` standby, for any (`strict`) or for none (`alone`). Or
    it goes on without the store (`failsafe`), or can't (`no failsafe`). Or its `watchdog` has run out, or the
    operator wants its key for a `failover`."""

    name = "agent.decided"
    node: NodeId
    shard: int
    reason: str
    other: NodeId | None
    """The standby, the node whose agent didn't agree, or the operator's candidate."""


@dataclass(slots=True)
class StandbyDiverged(Event):
    """A standby can't copy its primary any more: its own log has an entry that the primary's hasn't."""

    name = "standby.diverged"
    node: NodeId
    shard: int
    primary: NodeId
    index: int


@dataclass(slots=True)
class HandOverStarted(Event):
    """A planned switchover began: the leader accepts no new writes until its successor has caught up."""

    name = "handover.started"
    node: NodeId
    shard: int
    successor: NodeId


@dataclass(slots=True)
class HandOverEnded(Event):
    """The leader accepts writes again because the successor never took over."""

    name = "handover.ended"
    node: NodeId
    shard: int
    successor: NodeId


@dataclass(slots=True)
class RegistrationChanged(Event):
    """The controller fenced a node because its session ended, or unfenced it."""

    name = "registration.changed"
    member: NodeId
    is_active: bool


@dataclass(slots=True)
class AssignmentChanged(Event):
    """The controller changed its record of a shard; the nodes hear of it later. `reason`: `created`,
    `silent`, `returned`, `crashed`, `lagging`, `caught up`, `operator`, `preferred`, `review`, `minimum`."""

    name = "assignment.changed"
    shard: int
    leader: NodeId | None
    term: int
    replicas: tuple[NodeId, ...]
    in_sync: tuple[NodeId, ...]
    eligible: tuple[NodeId, ...]
    reason: str


@dataclass(slots=True)
class InSyncLearned(Event):
    """A leader's view of the in-sync set changed."""

    name = "insync.learned"
    node: NodeId
    shard: int
    in_sync: tuple[NodeId, ...]
    awaited: tuple[NodeId, ...]
    """The followers that it waits for: those in sync, and those about to join."""
    is_frozen: bool
    """True if too few are in sync to commit anything."""

    @property
    def condition(self) -> Condition:
        """The followers that must have an entry before it's committed."""
        return Condition(len(self.awaited), self.awaited)
