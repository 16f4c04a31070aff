"""Terms, elections and leaders in the visible state."""

from __future__ import annotations

from collections import Counter
from typing import Any

from server.observers.view.document import StateDocument
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.leadership import DECISIVE, Leadership

_END_ASKING = frozenset({events.PreVoteEnded, events.LeaderStarted, events.NodeKilled, events.NodeRemoved})
"""Events that end a node's pre-vote without an election."""
_CHANGE_ROLES = frozenset(
    {
        events.NodeAdded,
        events.ReplicaAdded,
        events.ReplicaRemoved,
        events.NodeRemoved,
        events.NodeKilled,
        events.NodeRestarted,
        events.PreVoteStarted,
        events.PreVoteEnded,
        events.ElectionStarted,
        events.LeaderStarted,
        events.LeaderStepped,
    }
)
"""Events after which nodes may have other roles, follower numbers or lanes."""


class RoleFold(Fold):
    """Keeps `leaders`, and each replica's role, term, timer, votes and lane up to date."""

    def __init__(self, document: StateDocument) -> None:
        super().__init__(document)
        self._leadership = Leadership()
        self._follower_counts: Counter[int] = Counter()
        self._asking: dict[tuple[str, int], int] = {}
        """When each follower that's asking for votes ahead of an election last began to (pre-vote)."""

    @on(events.TermAdvanced)
    def _on_term(self, event: events.TermAdvanced) -> None:
        self.document.set_replica(event.node, event.shard, "term", event.term)

    @on(events.ElectionTimerSet)
    def _on_timer(self, event: events.ElectionTimerSet) -> None:
        is_set = event.fires_at_us is not None
        self.document.set_replica(event.node, event.shard, "election_at_us", event.fires_at_us)
        self.document.set_replica(event.node, event.shard, "election_set_us", event.at_us if is_set else None)
        if self._asking.get((event.node, event.shard), event.at_us) < event.at_us:
            self._stop_asking(event.node, event.shard)
            self._note_lanes(event.shard)

    @on(events.ElectionStarted)
    def _on_election(self, event: events.ElectionStarted) -> None:
        self._asking.pop((event.node, event.shard), None)
        self.document.set_replica(event.node, event.shard, "role", "candidate")
        self.document.set_replica(event.node, event.shard, "votes", [event.node])
        self.document.set_replica(event.node, event.shard, "ballots", {})

    @on(events.PreVoteStarted)
    def _on_pre_vote(self, event: events.PreVoteStarted) -> None:
        """With staggered timeouts, show the candidate from here on. Its count waits for the real votes."""
        self._asking[event.node, event.shard] = event.at_us
        self.document.set_replica(event.node, event.shard, "ballots", {})
        if self.state["settings"]["staggered-timeouts"]:
            self.document.set_replica(event.node, event.shard, "role", "candidate")
            self.document.set_replica(event.node, event.shard, "votes", [event.node])

    def _stop_asking(self, node: str, shard: int) -> None:
        was_asking = self._asking.pop((node, shard), None) is not None
        if was_asking and (replica := self.document.replica(node, shard)) and replica["role"] == "candidate":
            self.document.set_replica(node, shard, "role", "follower")
            self.document.set_replica(node, shard, "votes", [])

    @on(events.PreVoteAnswered)
    def _on_pre_vote_answered(self, event: events.PreVoteAnswered) -> None:
        is_shown = self.state["settings"]["staggered-timeouts"]
        if is_shown and event.reason and (event.candidate, event.shard) in self._asking:
            self.document.set(
                ["nodes", event.candidate, "replicas", event.shard, "ballots", event.node], False
            )

    @on(events.VoteGranted, events.VoteRefused)
    def _on_ballot(self, event: events.VoteGranted | events.VoteRefused) -> None:
        candidate = self.document.replica(event.candidate, event.shard)
        if candidate and candidate["lane"] is not None and candidate["term"] == event.term:
            path = ["nodes", event.candidate, "replicas", event.shard, "ballots", event.node]
            self.document.set(path, isinstance(event, events.VoteGranted))

    @on(events.VoteCounted)
    def _on_vote_counted(self, event: events.VoteCounted) -> None:
        self.document.set_replica(event.node, event.shard, "votes", list(event.votes))

    @on(events.LeaderStarted)
    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        if event.term > self.state["led_terms"][event.shard]:
            self.document.set(["led_terms", event.shard], event.term)
        self.document.set_replica(event.node, event.shard, "role", "leader")
        if "resigned_because" in self.state["nodes"][event.node]["replicas"][event.shard]:
            self.document.delete(["nodes", event.node, "replicas", event.shard, "resigned_because"])
        self.document.set_replica(event.node, event.shard, "leader", event.node)
        self.document.set_replica(event.node, event.shard, "votes", list(event.votes))
        if event.votes:
            voters = [name for name, each in self.replicas(event.shard).items() if each["voter"]]
            self.document.set_replica(event.node, event.shard, "electorate", voters)
        self.document.set_replica(event.node, event.shard, "progress", {})
        self.document.set_replica(event.node, event.shard, "semi_sync", None)
        self.document.clear_timer(event.node, event.shard)
        if event.how == "initial":
            for client in self.state["clients"]:
                self.document.set(["clients", client, "knows", event.shard], event.node)

    @on(events.SemiSyncAdjusted)
    def _on_semi_sync_adjusted(self, event: events.SemiSyncAdjusted) -> None:
        condition = event.condition
        shown = None if condition is None else {"needed": condition.needed, "nodes": list(condition.nodes)}
        self.document.set_replica(event.node, event.shard, "semi_sync", shown)

    @on(events.LeaderStepped)
    def _on_stepped_down(self, event: events.LeaderStepped) -> None:
        self.document.set_replica(event.node, event.shard, "role", "follower")
        if event.was == "leader" and event.reason in ("no majority", "lease expired", "no store", "no key"):
            self.document.set(
                ["nodes", event.node, "replicas", event.shard, "resigned_because"], event.reason
            )
        self.document.set_replica(event.node, event.shard, "votes", [])
        self.document.set_replica(event.node, event.shard, "handing_over_to", None)
        self.document.set_replica(event.node, event.shard, "progress", {})
        self.document.clear_timer(event.node, event.shard)

    @on(events.LeaderRecognised)
    def _on_recognised(self, event: events.LeaderRecognised) -> None:
        self.document.set_replica(event.node, event.shard, "leader", event.leader)

    @on(events.HandOverStarted)
    def _on_hand_over_started(self, event: events.HandOverStarted) -> None:
        self.document.set_replica(event.node, event.shard, "handing_over_to", event.successor)

    @on(events.HandOverEnded)
    def _on_hand_over_ended(self, event: events.HandOverEnded) -> None:
        self.document.set_replica(event.node, event.shard, "handing_over_to", None)

    @on(*DECISIVE)
    def _note_leaders(self, event: Event) -> None:
        """Keep `leaders` up to date: by shard, the node that leads it."""
        self._leadership.observe(event)
        for shard, known in enumerate(self.state["leaders"]):
            leader = self._leadership.leader(shard)
            if leader != known:
                self.document.set(["leaders", shard], leader)
                for name, client in self.state["clients"].items() if leader else ():
                    noticed_us = 0 if client["knows"][shard] == leader else None
                    self.document.set(["clients", name, "noticed_us", shard], noticed_us)

    @on(*_CHANGE_ROLES)
    def _note_roles(self, event: Any) -> None:
        """Update follower numbers and lanes in the event's shard or, if it's about a machine, in all."""
        for shard in [event.shard] if hasattr(event, "shard") else range(len(self.state["leaders"])):
            if type(event) in _END_ASKING:
                self._stop_asking(event.node, shard)
            self._number_followers(shard)
            self._note_lanes(shard)

    def _number_followers(self, shard: int) -> None:
        """Give each new follower a number, once there's a leader. An old leader takes its successor's."""
        leader, replicas = self.state["leaders"][shard], self.replicas(shard)
        if leader is None:
            return
        for name, replica in replicas.items():
            if replica["follower_number"] is not None or replica["role"] == "leader":
                continue
            number = replicas[leader]["follower_number"]
            if number is not None:
                self.document.set_replica(leader, shard, "follower_number", None)
            else:
                self._follower_counts[shard] += 1
                number = self._follower_counts[shard]
            self.document.set_replica(name, shard, "follower_number", number)

    def _note_lanes(self, shard: int) -> None:
        """Give each leader and candidate a lane of its own, which it keeps while it speaks.

        A leader that's elected from another lane moves to the first once it's the only one to speak."""
        nodes, replicas = self.state["nodes"], self.replicas(shard)
        speaking = [
            name
            for name, replica in replicas.items()
            if nodes[name]["state"] != "dead"
            and (replica["role"] != "follower" or (name, shard) in self._asking)
        ]
        for name in [each for each in replicas if each not in speaking]:
            self.document.set_replica(name, shard, "lane", None)
        if len(speaking) == 1 and replicas[speaking[0]]["role"] == "leader":
            self.document.set_replica(speaking[0], shard, "lane", 0)
        for name in speaking:
            if replicas[name]["lane"] is None:
                taken = {replicas[other]["lane"] for other in speaking}
                free = next(lane for lane in range(len(speaking)) if lane not in taken)
                self.document.set_replica(name, shard, "lane", free)
