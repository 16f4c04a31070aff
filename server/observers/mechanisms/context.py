"""A mechanism's inputs: the account, the cluster at an earlier event, and the system's settings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from itertools import permutations
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.timeline import NOW, OF_MACHINES, Timeline
from server.observers.mechanisms.clauses import Clause, Kind, declare
from server.observers.narration.words import all_named, listed, named
from server.simulator.cluster import events
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.cluster.phrases import EXACT, duration, plural
from server.simulator.cluster.settings import Settings
from server.simulator.systems import System

_STATE_BEFORE: dict[type[events.Event], str] = {events.NodeRestarted: "dead", events.NodeResumed: "paused"}
_STATE_AFTER: dict[type, str] = {events.NodeKilled: "dead", events.NodePaused: "paused"}
_CONDITIONS = {
    "dead": "dead", "shut down": "shut down", "wiped": "down with an empty disk", "paused": "frozen",
    "removed": "no longer a member",
}  # fmt: skip
CONDITION, CUT_OFF = declare("condition", "reason"), declare("cut-off", "reason")


@dataclass(frozen=True, slots=True)
class Context:
    """One shard of a run, at present."""

    account: Account
    system: System
    now_us: int
    shard: int = 0
    cited: list[Clause] = field(default_factory=list)
    """The reasons that have been looked up so far. See `cite`."""

    @property
    def timeline(self) -> Timeline:
        """The run's newest faults, decisions and changes."""
        return self.account.timeline

    @property
    def chooser(self) -> str:
        """The way a leader is replaced: `manual`, `election`, `controller`, `agents` or `sentinels`."""
        return self.account.rules.chooser

    def others(self, node: NodeId) -> list[NodeId]:
        """Return the shard's nodes except one."""
        return [each for each in self.account.placed[self.shard] if each != node]

    # --- clauses ---

    def clause(self, kind: Kind, text: str, *nodes: Address, **fields: Any) -> Clause:
        """Return a clause about some nodes of this shard, with further `fields` of `Clause`."""
        return Clause(text, kind.role, kind.name, nodes, shard=self.shard, cited=(*self.cited,), **fields)

    def cite(self, kind: Kind, text: str, *nodes: Address, **fields: Any) -> str:
        """Return a reason's text for use within a sentence. The sentence's clause keeps its fields."""
        self.cited.append(Clause(text, kind.role, kind.name, nodes, shard=self.shard, **fields))
        return text

    # --- settings ---

    def name_of(self, setting: str) -> str:
        """Return the system's own name for one of the simulator's settings; empty if it has none."""
        parameters = self.system.parameters
        return next((name for name, each in parameters.items() if setting in each.settings), "")

    def switch(self, setting: str) -> str:
        """Return a setting's name in this system, or else in the simulator."""
        return self.name_of(setting) or setting

    def time(self, setting: str, node: NodeId = "") -> str:
        """Return a timeout with the system's name for it: `9 s (broker.session.timeout.ms)`."""
        return self.with_name(duration(self.account.setting(setting, node), EXACT), setting)

    def with_name(self, text: str, setting: str) -> str:
        """Return a text, followed by the system's name for a setting if it has one."""
        name = self.name_of(setting)
        return f"{text} ({name})" if name else text

    def since(self, event: events.Event) -> str:
        """Return how long ago an event was: `3 s ago`, or `just now`."""
        return f"{duration(self.now_us - event.at_us)} ago" if self.now_us > event.at_us else "just now"

    # --- the cluster just before an event ---

    def state_at(self, node: Address, sequence: int = NOW) -> str:
        """Return whether a node was `up`, `paused`, `dead` or `removed`."""
        later = (self.timeline.first(kind, sequence - 1, node=node) for kind in OF_MACHINES)
        change = min(filter(None, later), key=lambda each: each.sequence, default=None)
        if change is None and self.timeline.first(events.NodeRemoved, sequence - 1, node=node):
            last = self.timeline.last_of(OF_MACHINES, sequence, node=node)
            return _STATE_AFTER.get(type(last), "up")
        return _STATE_BEFORE.get(type(change), "up") if change else self.account.state(node)

    def newest_leader(self, sequence: int) -> NodeId | None:
        """Return the node that had last taken over. One that restarts in its old role replaces nobody."""
        starts = self.timeline.all(events.LeaderStarted, before=sequence, shard=self.shard)
        return next((each.node for each in reversed(starts) if each.how != "resumed"), None)

    def setting_at(self, setting: str, node: NodeId, sequence: int) -> Any:
        """Return the value that a setting had on a node."""
        changes = [
            each
            for each in self.timeline.all(events.SettingChanged, setting=setting)
            if each.node in (None, node)
        ]
        if not changes or changes[-1].sequence < sequence:
            return self.account.setting(setting, node)
        earlier = [each.value for each in changes if each.sequence < sequence]
        return earlier[-1] if earlier else Settings().value(setting)

    def is_cut_at(self, source: Address, target: Address, sequence: int = NOW) -> bool:
        """Return whether one direction of a link was cut."""
        cut = self.timeline.first(events.LinkCut, sequence - 1, source=source, target=target)
        healed = self.timeline.first(events.LinkHealed, sequence - 1, source=source, target=target)
        if healed is not None:
            return cut is None or healed.sequence < cut.sequence
        return cut is None and (source, target) in self.account.cuts

    def is_apart(self, one: Address, other: Address, sequence: int = NOW) -> bool:
        """Return whether either direction between two ends was cut."""
        return self.is_cut_at(one, other, sequence) or self.is_cut_at(other, one, sequence)

    def link_at(self, source: Address, target: Address, sequence: int = NOW) -> events.LinkChanged | None:
        """Return the last change to one direction's delay or loss."""
        return self.timeline.last(events.LinkChanged, before=sequence, source=source, target=target)

    def delay_us(self, source: Address, target: Address, sequence: int = NOW) -> int:
        """Return the delay that somebody had given one direction; 0 if it had the usual one."""
        link = self.link_at(source, target, sequence)
        return (link.latency_us or 0) if link else 0

    # --- words ---

    def condition(self, node: Address, sequence: int = NOW) -> str:
        """Return `dead`, `shut down`, `wiped` or `frozen`; empty for a node that runs."""
        if (state := self.state_at(node, sequence)) == "up":
            return ""
        if state == "dead" and (killed := self.timeline.last(events.NodeKilled, before=sequence, node=node)):
            if self.timeline.last(events.DiskErased, killed.sequence, sequence, node=node):
                state = "wiped"
            elif killed.reason == "shutdown":
                state = "shut down"
        return self.cite(CONDITION, _CONDITIONS[state], node, sequence=sequence, reason=state)

    def cut_links(self, nodes: Sequence[NodeId]) -> str:
        """Return a clause that names every cut between some nodes; empty if there's none."""
        cuts = [(one, other) for one, other in permutations(nodes, 2) if (one, other) in self.account.cuts]
        both = [f"{one}–{other}" for one, other in cuts if one < other and (other, one) in cuts]
        clauses = [f"nothing gets from {one} to {other}" for one, other in cuts if (other, one) not in cuts]
        if both:
            clauses.insert(0, f"the {plural(len(both), 'link')} {listed(both)} {be(both)} cut")
        return listed(clauses) if clauses else ""

    def out_of_reach(
        self, asker: Address, nodes: Iterable[Address], sequence: int = NOW, asker_name: str = ""
    ) -> str:
        """Return a clause such as `B is dead and C is cut off from A`; empty if all of them can answer."""
        groups: dict[str, list[Address]] = {}
        apart = []
        for node in nodes:
            if condition := self.condition(node, sequence):
                groups.setdefault(condition, []).append(node)
            elif self.is_apart(asker, node, sequence):
                apart.append(node)
        if apart:  # These come last: before "and C is dead", "cut off from A" would read as "from A and C".
            cut_off = f"cut off from {asker_name or named(asker)}"
            groups[self.cite(CUT_OFF, cut_off, *apart, other=asker, sequence=sequence)] = apart
        clauses = [f"{all_named(group)} {be(group, sequence)} {why}" for why, group in groups.items()]
        return listed(clauses) if clauses else ""


def be(subjects: list[str] | tuple[str, ...], sequence: int = NOW) -> str:
    """Return `is` or `are` for the present, and `was` or `were` for an earlier event."""
    if sequence == NOW:
        return "is" if len(subjects) == 1 else "are"
    return "was" if len(subjects) == 1 else "were"
