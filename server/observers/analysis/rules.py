"""Each family's rules for the account: whom a write waits for, and how a leader is replaced."""

from __future__ import annotations

from server.observers.analysis.answers import (
    Concession,
    Takeover,
    TakeoverReason,
    Trouble,
    Vacancy,
    VacancyReason,
)
from server.observers.analysis.history import History, majority_of
from server.observers.guarantees import Life
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import Condition, SemiSync, condition_of, policy_and_level, wait_of
from server.simulator.cluster.actor_profiles import sentinel_votes_needed
from server.simulator.cluster.messages import Address, NodeId

_HOW: dict[str, TakeoverReason] = {
    "initial": "initial", "promoted": "promoted", "handed over": "handed over", "resumed": "resumed",
    "kept": "resumed",
}  # fmt: skip
"""The values of `LeaderStarted.how` that say it all."""
USUAL_CANDIDACIES = 5
"""How often a node may ask for votes before that's worth telling."""


class Rules:
    """The rules of a cluster that elects its leader. `Family.account` names a family's subclass."""

    has_upstreams = False
    """True if a follower copies the node that it was pointed at, rather than whichever leads."""
    erases_on_rejoin = True
    """False if a node keeps the entries that its new leader lacks until somebody rewinds it."""
    sends_from_memory = False
    """True if a write goes on to the followers, and is applied, without waiting for a disk."""

    def __init__(self, history: History) -> None:
        self.history = history

    @property
    def chooser(self) -> VacancyReason:
        """The way in which a leader is replaced."""
        return "manual" if self.history.setting("failover") == "manual" else "election"

    def condition(self, leader: NodeId, own: str | None, shard: int) -> tuple[Condition, str]:
        """Return the followers that a write with its `own` policy waits for, and at which level."""
        history = self.history
        settings = history.cluster.settings_of(leader)
        policy, level = policy_and_level(settings, own)
        rule = SemiSync(
            int(settings.get("semi-sync-followers", 1)), str(settings.get("semi-sync-nodes", "all"))
        )
        followers = tuple(node for node in history.full_members(shard) if node != leader)
        return condition_of(policy, followers, rule, history.semi_sync.get((leader, shard))), level

    def counted_level(self, level: str) -> str:
        """Return the step of a copy after which its follower reports it, at a `condition`'s level."""
        return level

    def timeout_us(self, leader: NodeId, own: str | None) -> int:
        """Return after how long a leader says OK without the followers that it waits for; 0 for never."""
        if own and (wait := wait_of(own)):
            return wait.timeout_us
        is_semi_sync = policy_and_level(self.history.cluster.settings_of(leader), own)[0] == "semi-sync"
        return int(self.history.setting("semi-sync-timeout", leader)) if is_semi_sync else 0

    def concession(self, leader: NodeId, shard: int) -> Concession | None:
        """Return how a leader now waits for fewer followers than its settings ask for, if it does."""
        history = self.history
        followers = tuple(node for node in history.full_members(shard) if node != leader)
        if followers and self.is_alone(leader, None):
            return Concession("out of sync", 0, followers)
        adjusted = history.semi_sync.get((leader, shard))
        if adjusted is None or history.setting("replication", leader) != "semi-sync":
            return None
        if not adjusted.needed and (timeout_us := self.timeout_us(leader, None)):
            event = history.newest(events.SemiSyncAdjusted, leader, shard)
            return Concession("timeout", 0, adjusted.nodes, (event and event.waited_us) or timeout_us)
        listed = SemiSync(0, history.setting("semi-sync-nodes", leader)).counted(followers)
        absent = tuple(node for node in listed if node not in adjusted.nodes)
        is_shrunken = absent and history.setting("semi-sync-order", leader) == "in-sync"
        return Concession("out of sync", adjusted.needed, absent) if is_shrunken else None

    def is_alone(self, leader: NodeId, own: str | None) -> bool:
        """Return whether a write that waits for nobody would wait if any follower were in sync."""
        return False

    def trouble(self, leader: NodeId, follower: Address, shard: int) -> Trouble | None:
        """Return why a follower can't confirm a leader's writes, or None if it can."""
        return self.history.trouble(leader, follower)

    def lacks_answers(self, node: NodeId, operation: Life) -> bool:
        """Return whether a node can't reach as many replicas as an operation without a log entry takes."""
        return False

    def vacancy(self, shard: int) -> Vacancy:
        """Return what a shard with running nodes and no leader waits for."""
        history = self.history
        last = history.leadership.newest.get(shard, ("", 0))[0]
        if not history.has_election_timers and (standing := history.standing(shard)):
            return Vacancy("candidate", standing)
        if self.chooser == "manual":
            return self._manual_vacancy(shard, last)
        leaders_first = sorted(
            history.running(shard), key=lambda each: not history.replica(each, shard).is_leader
        )
        for node in leaders_first:
            if backers := self._winning_voters(node, shard):
                is_followed = self._is_still_followed(node, backers, shard)
                return Vacancy("old leader", (node,)) if is_followed else self._election(shard)
        stepped = history.step_downs.get((last, shard))
        has_given_up = stepped is not None and stepped.reason == "no majority" and history.state(last) == "up"
        voters, needed = tuple(history.full_members(shard)), history.votes_needed(shard)
        return Vacancy("no majority", voters, needed, last if has_given_up else None)

    def _manual_vacancy(self, shard: int, last: NodeId) -> Vacancy:
        """Return whether a shard waits for a person, or for the successor that its `last` leader chose."""
        history = self.history
        stepped = history.step_downs.get((last, shard))
        plan = history.newest_of((events.HandOverStarted, events.NodeKilled), last, shard)
        if stepped and stepped.reason == "hand-over" and isinstance(plan, events.HandOverStarted):
            is_near = history.state(last) == "up" and not history.trouble(last, plan.successor)
            return Vacancy("hand-over", (plan.successor,)) if is_near else Vacancy("manual")
        running = history.running(shard)
        if (
            last
            and history.state(last) == "dead"
            and all(history.replica(node, shard).is_leader for node in running)
        ):
            return Vacancy("manual", (last,))  # Only replaced leaders run, so there's nobody to promote.
        return Vacancy("manual")

    def _winning_voters(self, node: NodeId, shard: int) -> set[NodeId]:
        """Return the nodes whose votes a node can get, or an empty set if they're too few to elect it."""
        history = self.history
        voters = set(history.full_members(shard))
        leaving = {
            each for each in history.placed[shard] if history.newest(events.NodeDismissed, each, shard)
        }
        earlier = voters | leaving
        reached = {
            each
            for each in earlier
            if not history.trouble(node, each) and not history.is_rebuilding(each, shard)
        }
        reached |= self._supporters(node, shard)
        if node in voters and len(reached & voters) >= history.votes_needed(shard):
            return reached
        # A node that hasn't heard of a removal still counts the earlier members.
        is_unaware = bool(leaving) and self._logged_voters(node, shard) != voters
        if is_unaware and node in earlier and len(reached) >= history.votes_needed(shard, len(earlier)):
            return reached
        return set()

    def _is_still_followed(self, node: NodeId, backers: set[NodeId], shard: int) -> bool:
        """Return whether a replaced leader keeps so many followers that no other node can be elected."""
        history = self.history
        terms = {getattr(history.newest(events.TermAdvanced, each, shard), "term", 1) for each in backers}
        if not history.replica(node, shard).is_leader or len(terms) > 1:
            return False
        if history.setting("majority"):
            return True
        # Any running node that it can't reach will elect itself.
        is_majority = len(backers) >= majority_of(len(history.full_members(shard)))
        return is_majority and backers.issuperset(history.running(shard))

    def _election(self, shard: int) -> Vacancy:
        """Tell a usual election from those that never end, as on links that are slower than the timers."""
        if not self.history.has_election_timers:
            return Vacancy("by hand")
        is_long = self.history.candidacy_counts[shard] > USUAL_CANDIDACIES * len(self.history.placed[shard])
        if not is_long and (tie := self.history.tie(shard)):
            return Vacancy("tie", tie.candidates)
        return Vacancy("elections fail" if is_long else "election")

    def _supporters(self, node: NodeId, shard: int) -> set[NodeId]:
        """Return who has voted for a node that's still a candidate. A vote counts even if its voter dies."""
        history = self.history
        election = history.newest(events.ElectionStarted, node, shard)
        if election is None or node not in history.standing(shard):
            return set()
        votes = (history.newest(events.VoteGranted, each, shard) for each in history.placed[shard])
        return {each.node for each in votes if each and (each.candidate, each.term) == (node, election.term)}

    def _logged_voters(self, node: NodeId, shard: int) -> set[NodeId]:
        """Return the voters of the newest change of members in a node's log, if it has one."""
        changes = (each.entry.members for each in reversed(self.history.replica(node, shard).log.values()))
        return next((set(each.voters) for each in changes if each), set())

    def takeover(self, event: events.LeaderStarted, old: NodeId | None) -> Takeover:
        """Return how a node is becoming a leader. The history hasn't seen the event yet."""
        history, node, shard = self.history, event.node, event.shard
        election = history.newest(events.ElectionStarted, node, shard)
        if event.how != "elected" or election is None:
            promotion = history.promotion(shard) or event
            noticed_us = promotion.at_us if event.how == "promoted" else 0
            return Takeover(node, old, _HOW.get(event.how, "unseen"), noticed_us=noticed_us)
        counts = len(event.votes), len(history.full_members(shard))
        if election.sequence == history.ordered_elections.get(shard):
            return Takeover(node, old, "handed over", 0, *counts)
        if history.was_timed_out(election):
            return Takeover(node, old, "timed out", 0, *counts)
        is_retry = history.candidacies_us.get((node, shard), election.at_us) < election.at_us
        first_us = history.timeouts_us.get((node, shard), election.at_us)
        silence_us = first_us - history.heard_us.get((node, shard), first_us)
        return Takeover(node, old, "silence", max(0, silence_us), *counts, is_retry, noticed_us=first_us)


class PrimaryRules(Rules):
    """A follower copies the node that it was pointed at, until their logs differ."""

    erases_on_rejoin = False

    def trouble(self, leader: NodeId, follower: Address, shard: int) -> Trouble | None:
        history = self.history
        if (trouble := history.trouble(leader, follower)) or follower not in history.placed[shard]:
            return trouble
        news = history.newest_of(_OF_REPLICATION, follower, shard)
        has_stopped = isinstance(news, events.StandbyDiverged) or getattr(news, "reason", "") == "purged"
        is_apart = history.replica(follower, shard).is_leader or self._follows_another(leader, follower)
        return "not replicating" if has_stopped or is_apart else None

    def _follows_another(self, leader: NodeId, follower: NodeId) -> bool:
        return False  # It follows whichever leader sends it entries.


_OF_REPLICATION = (
    events.StandbyDiverged, events.ReplicationStopped, events.ReplicationStarted, events.LeaderRecognised,
    events.LogTruncated, events.SnapshotInstalled,
)  # fmt: skip


class UpstreamRules(PrimaryRules):
    """A follower opens the connection, so it stays with a replaced leader until it's told otherwise."""

    has_upstreams = True

    def _follows_another(self, leader: NodeId, follower: NodeId) -> bool:
        # A leader that has been rewound is pointed at no node.
        known = self.history.newest_of((events.LeaderRecognised, events.LeaderStarted), follower)
        return known is not None and getattr(known, "leader", follower) != leader


class StreamingRules(UpstreamRules):
    """With agents, the node that takes the leader key leads."""

    @property
    def chooser(self) -> VacancyReason:
        return "agents" if self.history.setting("agents") else "manual"

    def condition(self, leader: NodeId, own: str | None, shard: int) -> tuple[Condition, str]:
        """With `FIRST n`, any listed standby that connects takes the place of one that isn't connected."""
        history = self.history
        condition, level = super().condition(leader, own, shard)
        senders = history.newest(events.SendersChanged, leader, shard)
        if senders is None or not condition.needed or history.setting("semi-sync-order", leader) != "first":
            return condition, level
        if {each.standby for each in senders.senders}.issuperset(condition.nodes):
            return condition, level
        followers = tuple(node for node in history.full_members(shard) if node != leader)
        listed = SemiSync(0, history.setting("semi-sync-nodes", leader)).counted(followers)
        return Condition(condition.needed, tuple(dict.fromkeys((*condition.nodes, *listed)))), level

    def is_alone(self, leader: NodeId, own: str | None) -> bool:
        return bool(
            self.history.setting("agent-sync") and self.history.setting("replication", leader) == "async"
        )

    def vacancy(self, shard: int) -> Vacancy:
        history = self.history
        if not history.setting("agents"):
            return super().vacancy(shard)
        if history.setting("agent-pause"):
            order = history.newest(events.AgentDecided)
            _, since_us = history.leadership.newest.get(shard, ("", 0))
            chosen = order.other if order and order.reason == "failover" and order.at_us > since_us else None
            if chosen and chosen in history.running(shard):
                return Vacancy("hand-over", (chosen,))
            return Vacancy("agents paused")
        racing = [node for node in history.running(shard) if not history.trouble(node, "store")]
        if not racing:
            return Vacancy("no store")
        last = history.leadership.newest.get(shard, ("", 0))[0]
        key = history.newest(events.LeaderKeyChanged)
        if key is not None and key.reason == "taken" and key.node != last and key.node in racing:
            return Vacancy("agents")  # That node's agent is about to promote it.
        if history.setting("agent-sync") and (noted := history.newest(events.SyncStandbyNoted)):
            safe = (last, noted.standby) if noted.standby and noted.node == last else (last,)
            if set(racing).isdisjoint(safe):
                return Vacancy("not synchronous", safe)
        kinds = events.DiskErased, events.SnapshotInstalled, events.LeaderStarted
        erased = (each for each in racing if isinstance(history.newest_of(kinds, each), events.DiskErased))
        if [each for each in erased if not history.replica(each).last_index] == racing:
            return Vacancy("unfit", (last,), bar="empty")
        declined = [history.newest(events.KeyDeclined, node) for node in racing]
        if key and all(each and each.at_us >= key.at_us and each.reason in _UNFIT for each in declined):
            own = {each.node: each.reason for each in declined if each}
            bars = {node: own.get(node, "no store") for node in history.running(shard)}
            shared = own[racing[0]] if len({*bars.values()}) == 1 else ""
            return Vacancy("unfit", (last,), bar=shared, declined=tuple(bars.items()))
        return Vacancy("agents")

    def takeover(self, event: events.LeaderStarted, old: NodeId | None) -> Takeover:
        if event.how != "took key":
            return super().takeover(event, old)
        if (freed := self.history.key_freed) and freed.reason == "expired":
            lifetime_us = self.history.setting("key-lifetime")
            return Takeover(event.node, old, "key expired", lifetime_us, noticed_us=freed.at_us)
        return Takeover(event.node, old, "key released")


_UNFIT = ("lag", "tagged", "unlisted", "async", "ahead")
"""The reasons for which an agent leaves a free key alone for good, if no other takes it."""


class FetchRules(Rules):
    """A write waits for the in-sync set, from which the controller also picks the next leader."""

    sends_from_memory = True

    @property
    def chooser(self) -> VacancyReason:
        return "controller"

    def condition(self, leader: NodeId, own: str | None, shard: int) -> tuple[Condition, str]:
        history, view = self.history, self.history.in_sync.get((leader, shard))
        if view is None or own != "sync":
            return Condition(0, ()), "received"
        if not view.is_frozen:
            return view.condition, "received"
        followers = tuple(node for node in history.placed[shard] if node != leader)
        return Condition(min(history.setting("min-in-sync") - 1, len(followers)), followers), "received"

    def concession(self, leader: NodeId, shard: int) -> Concession | None:
        history, view = self.history, self.history.in_sync.get((leader, shard))
        if view is None or view.is_frozen or history.setting("wait-for") != "in-sync":
            return None
        absent = tuple(node for node in history.placed[shard] if node not in (leader, *view.awaited))
        return Concession("out of sync", len(view.awaited), absent) if absent else None

    def is_alone(self, leader: NodeId, own: str | None) -> bool:
        return own == "sync"

    def vacancy(self, shard: int) -> Vacancy:
        history = self.history
        active = [node for node in history.running(shard) if not history.trouble(node, "controller")]
        if not active:
            return Vacancy("no controller")
        if (assignment := history.assignments.get(shard)) is None or history.setting("unclean-election"):
            return Vacancy("controller")
        appointed = history.appointments.get(shard)  # It may never have heard of that.
        last = (appointed[1].leader if appointed else None) or history.leadership.newest[shard][0]
        safe = (*assignment.in_sync, *assignment.eligible) or (last,)
        return Vacancy("no safe replica", safe) if set(active).isdisjoint(safe) else Vacancy("controller")

    def takeover(self, event: events.LeaderStarted, old: NodeId | None) -> Takeover:
        history = self.history
        if event.how != "appointed" or event.shard not in history.appointments:
            return super().takeover(event, old)
        before, decision = history.appointments[event.shard]
        if decision.sequence == history.ordered_elections.get(event.shard):
            return Takeover(event.node, old, "rebalanced")
        if decision.reason == "operator":
            return Takeover(event.node, old, "promoted")
        if event.node not in (*before.in_sync, *before.eligible):
            return Takeover(event.node, old, "unclean")
        if decision.reason == "silent":
            timeout_us = history.setting("session-timeout")
            return Takeover(event.node, before.leader, "session", timeout_us, noticed_us=decision.at_us)
        planned: dict[str, TakeoverReason] = {"shutdown": "shutdown", "preferred": "preferred"}
        return Takeover(event.node, old, planned.get(decision.reason, "returned"))


class BacklogRules(UpstreamRules):
    """A majority of the Sentinels lets one of them promote a replica."""

    erases_on_rejoin = sends_from_memory = True

    @property
    def chooser(self) -> VacancyReason:
        return "sentinels" if self.history.actors else "manual"

    def counted_level(self, level: str) -> str:
        return "applied" if level == "received" else level  # A replica's offset is what it has executed.

    def vacancy(self, shard: int) -> Vacancy:
        history, sentinels = self.history, tuple(self.history.actors)
        if not sentinels:
            return Vacancy("manual")
        needed = sentinel_votes_needed(history.setting("watcher-quorum"))
        running = [each for each in sentinels if history.state(each) == "up"]
        if len(running) < needed:
            return Vacancy("too few sentinels", sentinels, needed)
        able = [one for one in running if sum(not history.trouble(one, each) for each in running) >= needed]
        if all(history.trouble(sentinel, node) for sentinel in able for node in history.running(shard)):
            return Vacancy("sentinels apart", (), needed)
        last, since_us = history.leadership.newest.get(shard, ("", 0))
        if not any(history.setting("promotion-rank", node) for node in history.running(shard)):
            return Vacancy("unfit", (last,), bar="rank")
        steps = (history.newest(events.SentinelChanged, step) for step in ("asks", "forced", *_GIVING_UP))
        attempt = max(filter(None, steps), key=lambda each: each.sequence, default=None)
        has_failed = attempt is not None and attempt.at_us > since_us and attempt.step in _GIVING_UP
        started = history.newest(events.LeaderStarted, last, shard)
        if started and started.how == "promoted" and not has_failed:
            # The Sentinels weren't asked, so they may simply stay with their own master.
            masters = (node for node in history.running(shard) if history.replica(node, shard).is_leader)
            return Vacancy("sentinels", tuple(masters))
        return Vacancy("sentinels resting" if has_failed else "sentinels")

    def takeover(self, event: events.LeaderStarted, old: NodeId | None) -> Takeover:
        if event.how != "chosen":
            return super().takeover(event, old)
        elected = self.history.newest(events.SentinelChanged, "elected")
        forced = self.history.newest(events.SentinelChanged, "forced")
        if elected is None or (forced is not None and forced.sequence > elected.sequence):
            return Takeover(event.node, old, "forced")
        agreed = self.history.newest(events.SentinelChanged, "odown") or elected
        timeout_us = self.history.setting("down-after")
        return Takeover(event.node, elected.master, "sentinels", timeout_us, noticed_us=agreed.at_us)


_GIVING_UP = ("not elected", "no replica", "times out")


class PeerRules(Rules):
    """Every node takes requests, and a program decides whom it asks."""

    erases_on_rejoin = False

    def lacks_answers(self, node: NodeId, operation: Life) -> bool:
        history = self.history
        if history.newest(events.LeaderStarted) is not None:
            return False  # Each of several leaders answers by itself.
        needed: int = history.setting("write-quorum" if operation.is_mutation else "read-quorum")
        return sum(not history.trouble(node, each) for each in history.placed[0]) < needed
