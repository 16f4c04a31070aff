"""Key moments: captions for the few events that decide, and how slowly time passes during each.

A *cue* runs from one link of a causal chain to the next: from a client's request to its arrival, from there
until the entry is on disk, and so on. The end of a flight or a flush is known when it begins, so a cue's pace
is known at once, live as well as in the past. If something else comes first, such as a crash, it begins a cue
of its own.

Only what a person or a script did is told, never background traffic. One chain is told at a time: a crash, an
election or a loss comes first, then the newest operation.

`CaptionBase` shows captions, `OperationMoments` follows one operation, and `Moments` adds the cluster's
events. A family's subclass, in a module of its name, adapts that. `summary.py` has the sentence that stays
between captions.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Tie
from server.observers.analysis.history import majority_of
from server.observers.captions.base import CRASH_US, HOLD_US, LOSS_US, Topic
from server.observers.captions.cues import chained, end_us, make_cue, remaining
from server.observers.captions.operations import OperationMoments
from server.observers.captions.status import different_results
from server.observers.guarantees import Finding
from server.observers.language.facts import replicas_of
from server.observers.mechanisms import gaps, losses
from server.observers.narration import maintenance, reasons
from server.observers.narration.operation_words import noun_of, results_of, some, verb_for, writes_of
from server.observers.narration.regions import cut_off, switch
from server.observers.narration.words import opening
from server.observers.schema.cluster import ClusterState
from server.simulator.cluster import events
from server.simulator.cluster.commands import TimeOut
from server.simulator.cluster.events import Event
from server.simulator.cluster.families import family_of
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    RequestVote,
    RequestVoteReply,
)
from server.simulator.cluster.phrases import counted, them

_ONLY_FOR_OPERATION = frozenset({ClientRequest, ClientReply, AppendEntriesReply})
"""Messages that get a caption only while an operation is being told."""


class Moments(OperationMoments):
    """Adds crashes, elections and losses. It must see every event after `StateProjection` has."""

    def __init__(self, state: ClusterState, is_real_time: bool, account: Account) -> None:
        super().__init__(state, is_real_time, account)
        self._trials: dict[tuple[str, int], int] = {}
        """When a caption last said that a node asks if it could win a term."""
        self._campaigns: dict[tuple[str, int], int] = {}
        """The first term in which each node has asked for a shard's votes, since a leader last started."""
        self._deposed = ("", -1)
        """The last leader that gave way to a newer one, and when."""
        self._stepped: events.LeaderStepped | None = None
        """The last time that a leader or a candidate became a follower."""
        self._dropping: dict[tuple[str, int], int] = {}
        """For each node and shard, the index of a truncation whose caption covers the next one too."""
        self._is_healed = False
        """True from a repair of the network until an old leader is about to hear from the new one."""
        self._woken = ("", -1)
        """The last node that woke up, and when."""
        self._switched: events.RegionSwitched | None = None
        """The last command's effect on a region's machines."""
        self._cut_off: str | None = None
        """The words for the last command, if it cut a region off."""
        self._waiting = ""
        """The last caption about followers that wait for a silent leader."""
        self._silent = ""
        """That leader."""
        self._refusal = ""
        """Why a node last refused its vote."""
        self._ignored: tuple[str, list[str | None]] | None = None
        """The last candidate that was ignored, and the leaders at that time."""
        self._objectors: dict[tuple[Any, ...], list[str]] = {}
        """The nodes that found a candidate's log behind, in the last election that had any."""

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        """Take in an event and what the judges found."""
        follow = _FOLLOWERS.get(type(event))
        if follow is not None:
            self._shard = getattr(event, "shard", None)
            if not self._shard or self._shard < len(self._state["shards"]):
                follow(self, event)
        if findings:
            self._on_findings(event, findings)

    def _candidates(self, term: int) -> list[str]:
        in_term = [name for name in self._voters if self._replica(name)["term"] == term]
        return [name for name in in_term if self._replica(name)["role"] == "candidate"]

    def _on_message_sent(self, event: events.MessageSent) -> None:
        if self._operation is None and type(event.message) in _ONLY_FOR_OPERATION:
            return
        super()._on_message_sent(event)
        match event.message:
            case AppendEntries() as message:
                if event.source == self._silent:
                    self._end_silence()
                if self._is_healed and self._account.family.has_elections:
                    self._caption_first_contact(event, message)
                if "given" in self._state:
                    self._caption_backing_up(event, message)
            case RequestVote() as message:
                self._on_vote_requested(event, message)
            case RequestVoteReply() as message:
                self._on_vote_sent(event, message)
            case message if message.kind == "hand-over":
                text = f"{event.source} hands its job over to {event.target}."
                self._show(event, text, [event.source], event.arrives_at_us, is_about_cluster=True)
            case _:
                pass

    # --- crashes, elections and losses --------------------------------------------------------------

    def _on_command(self, event: events.CommandAccepted) -> None:
        super()._on_command(event)
        self._switched = None
        self._cut_off = cut_off(event.command, [each["name"] for each in self._state.get("regions", ())])

    def _on_region_switched(self, event: events.RegionSwitched) -> None:
        self._switched = event

    def _together(self, event: Event, node: str, text: str) -> tuple[str, Sequence[str]]:
        """Return the caption and place for a node that stops or starts: its region's, if that does."""
        switched = self._switched
        if switched is None or switched.at_us != event.at_us:
            return text, [node]
        return switch(switched), switched.nodes

    def _tell_missed(self, event: events.MessageDropped, names: dict[int | None, str]) -> None:
        """Say first that a region has gone dark, if that's why the writes don't arrive."""
        super()._tell_missed(event, names)
        if self._switched is not None:
            self._tell_silence(event, event.source, switch(self._switched))

    def _on_maintenance(self, event: Event) -> None:
        if (telling := maintenance.sentence(event)) is not None:
            node, until_us = getattr(event, "node", None), event.at_us + self._scaled(CRASH_US)
            text, place = telling.plain, [node] if node else self._state["nodes"]
            self._show(event, text, place, until_us, tone=telling.tone, is_about_cluster=True, actor=node)

    def _on_node_killed(self, event: events.NodeKilled) -> None:
        if event.reason is not None:
            self._on_maintenance(event)
            return
        is_process = family_of(self._state["settings"]).kills_process
        dead = self._gather(("killed", event.at_us), event.node)
        die = (
            verb_for("crash", dead)
            if is_process or "real" in self._state
            else f"{verb_for('lose', dead)} power"
        )
        self._tell_death(event, dead, die)

    def _tell_death(self, event: events.NodeKilled, dead: Sequence[str], verb: str) -> None:
        """Say that nodes die, and which copies die with them."""
        text = f"{some(dead, f'{len(dead)} nodes')} {verb}"
        for node in dead:
            if copies := gaps.unsent_copies(self._account, node):
                text += f", and {copies} die with {'it' if len(dead) == 1 else node}"
                break
        self._tell_silence(event, event.node, f"{text}.")

    def _on_node_removed(self, event: events.NodeRemoved) -> None:
        """Take back the caption of a node's crash if it only stopped to leave. The summary says that."""
        if self.cue is not None and (self.cue["from_us"], self.cue["place"]) == (event.at_us, [event.node]):
            self.cue = None

    def _on_node_paused(self, event: events.NodePaused) -> None:
        self._tell_silence(event, event.node, f"{event.node} freezes. To the others, it looks dead.")

    def _on_disk_stalled(self, event: events.DiskStalled) -> None:
        # An overloaded node stalls again and again, and the traffic's sentence says why.
        if self._account.has_slow_disk(event.node):
            text = f"{event.node} is stuck on its disk. To the others, it looks dead."
            self._tell_silence(event, event.node, text)

    def _tell_silence(self, event: Event, node: str, text: str) -> None:
        """Say that a node has fallen silent and, if it led, how long the others wait."""
        missed = self._missed_cue if self._missed_us == event.at_us else None
        text, silent = self._together(event, node, text)
        self._show(
            event, text, silent, event.at_us + self._scaled(CRASH_US), tone="bad", is_about_cluster=True
        )
        if missed is not None:
            self._then(missed["text"], missed["place"], end_us(missed) + self._scaled(CRASH_US), tone="bad")
        if self._state["shards"]:
            return  # With several shards, each waits by itself.
        replicas = replicas_of(self._state, 0)  # With a replication factor, a node may have none.
        node = next((name for name in silent if name in replicas and replicas[name]["role"] == "leader"), "")
        if not node:
            return
        others = [
            name
            for name in self._voters
            if self._state["nodes"][name]["state"] == "up" and name not in silent
        ]
        if (ring_us := self._first_timeout_us(others)) is not None:
            self._waiting, self._silent = (
                f"No more heartbeats come from {node}, so the timers run down.",
                node,
            )
            self._then(self._waiting, others, ring_us, is_quiet=True)
        elif (key := self._state.get("leader_key")) and key["holder"] == node and key["until_us"]:
            self._then(f"{node}'s leader key has to expire first.", [node], key["until_us"], is_quiet=True)

    def _end_silence(self) -> None:
        """Take back the wait for a silent leader, because it's sending heartbeats again."""
        self._silent = ""
        cues = remaining(self.cue, -1)
        if cues and cues[-1]["text"] == self._waiting:
            self.cue = chained(cues[:-1])

    def _first_timeout_us(self, nodes: list[str]) -> int | None:
        alarms = [self._replica(name)["election_at_us"] for name in nodes if name in self._voters]
        return min((at_us for at_us in alarms if at_us is not None), default=None)

    def _on_timer_set(self, event: events.ElectionTimerSet) -> None:
        """Prolong the wait for a silent leader if its last heartbeat was still on the way."""
        cues = remaining(self.cue, event.at_us) if self._waiting else []
        if not cues or (wait := cues.pop())["text"] != self._waiting:
            return
        if (ring_us := self._first_timeout_us(wait["place"]) or 0) > wait["until_us"]:
            times = max(wait["from_us"], event.at_us), ring_us
            longer = make_cue(
                wait["sequence"], wait["shard"], self._waiting, wait["place"], *times, "info", is_quiet=True
            )
            self.cue = chained([*cues, longer])

    def _on_refused(self, event: events.RequestRefused) -> None:
        """Name the request that arrives while the timers run down, if its client waits for a leader."""
        operation = self._followed(event.operation)
        if operation is None or operation["attempts"] > 1 or not self._account.setting("leader-wait"):
            return
        cues = remaining(self.cue, event.at_us)
        if cues and (wait := cues[-1])["text"] == self._waiting and self._account.vacancy(event.shard):
            self._waiting = opening(
                f"{noun_of(operation)} has to wait for a leader, while the timers run down."
            )
            self._show(
                event, self._waiting, wait["place"], wait["until_us"], is_quiet=True, is_about_cluster=True
            )
            self._is_about_cluster = True  # Or each of the client's retries would interrupt it.

    def _on_network_changed(self, event: events.NetworkPartitioned | events.NetworkHealed) -> None:
        self._is_healed = isinstance(event, events.NetworkHealed)
        split = f"{self._cut_off or 'The network splits'}. No message gets across."
        text = "The network is repaired." if self._is_healed else split
        until_us, topic = event.at_us + self._scaled(HOLD_US), Topic(event.name, event.at_us)
        self._show(event, text, self._state["nodes"], until_us, topic=topic, actor=None)

    def _on_link_changed(self, event: events.LinkCut | events.LinkHealed) -> None:
        """End an earlier command's caption if the link may have made it untrue."""
        if self.cue is None or self.cue["sequence"] > self._command:
            return
        if isinstance(event, events.LinkCut):
            is_over = self.topic.kind == events.NetworkHealed.name
        else:
            is_stuck = self._operation is not None and self.cue["text"] == self._wait_text
            is_over = is_stuck or self.topic.kind == events.NetworkPartitioned.name
        if is_over:
            self.cue = None

    def _caption_first_contact(self, event: events.MessageSent, message: AppendEntries) -> None:
        """Follow the first message that will tell an old leader about the new one."""
        old = replicas_of(self._state, event.shard).get(event.target)
        is_replaced = old is not None and old["role"] == "leader" and old["term"] < message.term
        if is_replaced and self._reaches(event.source, event.target):
            self._is_healed = False
            text = f"Now a message from {event.source} can get through to {event.target}."
            topic = Topic("reunion", event.at_us)
            self._show(event, text, [event.source, event.target], event.arrives_at_us, topic=topic)

    def _caption_backing_up(self, event: events.MessageSent, message: AppendEntries) -> None:
        """Follow a leader that looks for the place where a follower's log agrees with its own."""
        cause = self._account.caused_by_delivery(event)
        if cause and isinstance(reply := cause.message, AppendEntriesReply) and not reply.success:
            leader, index = event.source, reply.rejected_index
            nodes = self._gather(("backing up", message.term, index), event.target)
            to = f" to {message.previous_index + 1}" if len(nodes) == 1 else ""
            lack = f"{some(nodes, f'{len(nodes)} nodes')} {verb_for('lack', nodes)}"
            text, topic = (
                f"{lack} {leader}'s entry {index}, so {leader} backs up{to}.",
                Topic("repair", message.term),
            )
            self._show(event, text, [leader, *nodes], event.arrives_at_us, is_about_cluster=True, topic=topic)

    def _on_node_resumed(self, event: events.NodeResumed) -> None:
        self._woken = (event.node, event.at_us)
        if self.cue is not None:
            is_own = self.cue["place"] == [event.node] and self.cue["then"] is not None
            is_freeze = self.topic.kind.startswith(events.NodePaused.name) and event.node in self.cue["place"]
            if is_own or is_freeze or self.cue["text"] == self._waiting:
                self.cue = None  # The others have stopped waiting for it.
        text = f"{event.node} wakes up and reads the messages it missed."
        topic = Topic(event.name, event.at_us)
        self._show(
            event, *self._together(event, event.node, text), event.at_us + self._scaled(HOLD_US), topic=topic
        )

    def _on_node_restarted(self, event: events.NodeRestarted) -> None:
        if event.reason is not None:
            return
        text = f"{event.node} is back, with what was on its disk."
        until_us = event.at_us + self._scaled(CRASH_US)
        self._show(event, *self._together(event, event.node, text), until_us, is_about_cluster=True)

    def _on_vote_requested(self, event: events.MessageSent, message: RequestVote) -> None:
        source, term = event.source, message.term
        is_timed_out = self._account.caused_by_command(event, TimeOut)
        is_one_election = self._account.setting("staggered-timeouts") and self._account.setting("pre-vote")
        if message.is_trial and (self._is_real_time or (is_one_election and not is_timed_out)):
            heard_us = self._account.heard_us.get((source, event.shard), -1)
            if heard_us < self._trials.get((source, term), -1) < event.at_us:
                return  # Without a majority, it asks again at every timeout.
            self._trials[source, term] = event.at_us
        asking = self._candidates(term)
        first_term = term if message.is_trial else self._campaigns.setdefault((source, event.shard), term)
        text = f"{source}'s timer runs out. It votes for itself and asks the others."
        why = "times out" if is_timed_out else "hears no leader"
        until_us = self._arrival_us(event, lambda each: each["kind"] == "vote-request")
        if is_one_election:
            text = f"{source} {why}, so it asks the others for their votes."
            until_us = self._arrival_us(
                event, lambda each: each["kind"] == "vote-request" and self._reaches(source, each["target"])
            )
        if message.is_trial and is_one_election:
            until_us += 2 * (until_us - event.at_us)  # Until its real request arrives.
        elif message.is_trial:
            text = f"{source} {why}. It asks if it could win an election."
        elif message.is_transfer:
            text = f"{source} has been told to take over, and asks for votes."
        elif len(asking) > 1:
            text = f"{some(asking, f'{len(asking)} candidates')} ask for votes at the same time."
        elif first_term < term:
            text = f"{source} tries again in a new election (term {term}). The old votes no longer count."
        elif is_one_election and self.cue and self._is_about(source, term, event):
            self.cue = {**self.cue, "until_us": until_us}  # The caption of its pre-vote goes on.
            return
        is_apart = message.is_trial and not is_one_election
        topic = Topic("pre-vote", event.at_us) if is_apart else Topic("election", term)
        if not is_apart and term <= self._account.leadership.newest.get(event.shard, ("", 0))[1]:
            topic = Topic("election", event.at_us)  # That term's election is over, so this is another.
        self._show(event, text, [source], until_us, tone="vote", is_about_cluster=True, topic=topic)

    def _is_about(self, node: str, term: int, event: Event) -> bool:
        """Return whether the present caption is about this node's election."""
        cues = remaining(self.cue, event.at_us)
        return len(cues) == 1 and self.topic == ("election", term) and cues[0]["place"][-1:] == [node]

    def _on_pre_vote_answered(self, event: events.PreVoteAnswered) -> None:
        """Tell of refusals in a pre-vote only if they end the election that the caption has announced."""
        account, candidate = self._account, event.candidate
        why = {
            "log is behind": f"{candidate}'s log is behind",
            "has a leader": "the leader hasn't been silent for long enough",
        }.get(event.reason)
        if not (
            why and account.setting("staggered-timeouts") and self._is_about(candidate, event.term, event)
        ):
            return
        nodes = self._gather((why, account.newest(events.PreVoteStarted, candidate, event.shard)), event.node)
        left = [each for each in self._voters if each not in nodes and self._reaches(candidate, each)]
        if len(left) < account.votes_needed(event.shard):
            text = f"{some(nodes, f'{len(nodes)} nodes')} {verb_for('say', nodes)} no, because {why}."
            place, until_us = [*nodes, candidate], event.at_us + self._scaled(LOSS_US)
            self._show(event, text, place, until_us, tone="vote", is_about_cluster=True, topic=self.topic)

    def _on_vote_refused(self, event: events.VoteRefused) -> None:
        self._refusal = event.reason
        if event.reason == "has a leader" and self._ignored != (event.candidate, self._state["leaders"]):
            self._ignored = event.candidate, list(self._state["leaders"])  # It's news only once.
            text = f"{event.node} still has a leader, so it ignores {event.candidate}."
            self._show(event, text, [event.node], event.at_us + self._scaled(HOLD_US))

    def _on_vote_sent(self, event: events.MessageSent, message: RequestVoteReply) -> None:
        voter, candidate = event.source, event.target
        if message.is_trial or self._state["leaders"][event.shard] == candidate:
            return
        ballot = ("votes", event.shard, candidate, message.term)
        is_behind = not message.granted and self._refusal == "log is behind"
        if message.granted or is_behind:
            self._gather(ballot, *([voter] if message.granted else []))
            if is_behind:
                self._objectors = {ballot: [*self._objectors.get(ballot, []), voter]}
            text = self._ballots(event, message.term, sorted(self._objectors.get(ballot, [])))
        elif (
            self._gathering[:1] == ("votes",) and self.cue is not None and self.cue["from_us"] == event.at_us
        ):
            return  # A vote that's given at the same time matters more.
        else:
            because = {
                "already voted": "it has already voted in this election",
                "rebuilding": "it's still being rebuilt",
                "older term": "a newer election has begun",
            }
            why = because.get(self._refusal)
            text = f"{voter} doesn't vote for {candidate}{f': {why}' if why else ''}."
        until_us = self._arrival_us(
            event, lambda each: each["kind"] == "vote" and each["target"] == candidate
        )
        place = (
            [*self._gathered, *self._objectors.get(ballot, [])] if message.granted or is_behind else [voter]
        )
        topic = Topic("election", message.term)
        self._show(
            event, text, [*place, candidate], until_us, tone="vote", is_about_cluster=True, topic=topic
        )
        if tie := self._counted_tie(event.shard):
            self._then(reasons.tied(tie), tie.candidates, until_us + self._scaled(CRASH_US), tone="vote")

    def _counted_tie(self, shard: int) -> Tie | None:
        """Return the election's tie, once the candidates have counted their votes."""
        tie = self._account.tie(shard)
        if tie and all(len(self._replica(node)["votes"]) == tie.votes for node in tie.candidates):
            return tie
        return None

    def _ballots(self, event: events.MessageSent, term: int, objectors: list[str]) -> str:
        """Say who has voted for a candidate so far, and who has found its log behind."""
        candidate, votes = event.target, self._gathered
        yes = f"{some(votes, f'{len(votes)} nodes')} {verb_for('vote', votes)} for {candidate}."
        if objectors:
            who = some(objectors, f"{len(objectors)} nodes")
            no = f"{who} {verb_for('say', objectors)} no, because {candidate}'s log is behind."
            return f"{yes} {no}" if votes else no
        if (stepped := self._stepped) and stepped.node in votes and stepped.at_us == event.at_us:
            if stepped.was != "leader":
                return f"It's a new election, so {stepped.node} can vote again. {yes}"
            steps_down = f"{stepped.node} steps down"
            return f"{steps_down}. {yes}" if len(votes) > 1 else f"{steps_down} and votes for {candidate}."
        if len(votes) == 1 and len(self._candidates(term)) > 1:
            return f"{votes[0]} says yes to {candidate}, so it has to say no to anyone else."
        return yes

    def _has_uncounted_votes(self, event: events.VoteCounted | events.LeaderStarted) -> bool:
        """Return whether the captions have told of more votes than have reached the candidate."""
        is_told = self._gathering[:3] == ("votes", event.shard, event.node)
        return is_told and len(self._gathered) >= len(event.votes)

    def _on_vote_counted(self, event: events.VoteCounted) -> None:
        voters, count = len(self._voters), len(event.votes)
        needed = self._account.votes_needed(event.shard)
        if count < needed:
            has = "has counted" if self._has_uncounted_votes(event) else "has"
            text = f"{event.node} {has} {count} of {voters} votes. It needs {needed}."
            rivals = set(self._candidates(self._replica(event.node)["term"])) - {event.node}
            if len(rivals) == 1:
                [rival] = rivals
                theirs = len(self._replica(rival)["votes"])
                own = counted(count, "vote")
                text = f"{event.node} {has} {own} and {rival} has {theirs}. A winner needs {needed}."
            until_us = self._arrival_us(
                event, lambda each: each["kind"] == "vote" and each["target"] == event.node
            )
            topic, place = Topic("election", self._replica(event.node)["term"]), [event.node]
            if tie := self._counted_tie(event.shard):
                text, place = reasons.tied(tie), list(tie.candidates)
            self._show(event, text, place, until_us, tone="vote", is_about_cluster=True, topic=topic)

    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        self._campaigns.clear()
        texts = {
            "elected": self._victory(event),
            "promoted": f"{event.node} is promoted. It's the leader now.",
            "took key": f"{event.node} gets the leader key, so its agent promotes it.",
            "handed over": f"{event.node} takes over as leader.",
            "resumed": f"As far as {event.node} knows, it's still the leader.",
        }
        if event.how in texts:
            text, until_us = texts[event.how], event.at_us + self._scaled(HOLD_US)
            is_replaced = event.how == "resumed" and self._state["leaders"][event.shard] != event.node
            tone = "bad" if is_replaced else "good"
            topic = Topic("election", event.term) if event.how == "elected" else None
            self._show(event, text, [event.node], until_us, tone=tone, is_about_cluster=True, topic=topic)

    def _victory(self, event: events.LeaderStarted) -> str:
        """Say with how many votes a node has won."""
        node, count, voters = event.node, len(event.votes), len(self._voters)
        share = f"{count} of {counted(voters, 'vote')}"
        if count < self._account.votes_needed(event.shard):
            # Its own log has other members than the cluster has now.
            return f"{node} has a majority of the members in its own log. It's the new leader."
        if count < majority_of(voters):
            return f"{node} has only {share}, but the majority rule is off. It's the new leader."
        if self._has_uncounted_votes(event):
            return f"{node} wins as soon as it has counted {share}, a majority."
        return f"{node} has {share}, a majority. It's the new leader."

    def _on_promotion_deferred(self, event: events.PromotionDeferred) -> None:
        text = f"{event.node} waits until the old leader's lease is over. Then it leads."
        self._show(event, text, [event.node], event.until_us, is_quiet=True, is_about_cluster=True)

    def _on_leader_stepped(self, event: events.LeaderStepped) -> None:
        because = {
            "lease expired": "its lease has run out",
            "no majority": "no majority answers it",
            "removed": "it leaves the cluster",
        }
        self._stepped = event
        started = self._account.newest(events.LeaderStarted, event.node, event.shard)
        if started and started.votes and event.at_us < started.at_us + self._scaled(HOLD_US):
            # The caption of its victory is still showing.
            because["higher term"] = "it has heard of a newer election"
        if event.was == "leader" and self._state["leaders"][event.shard] not in (None, event.node):
            because["higher term"] = "it has heard about the new leader"
            self._deposed = (event.node, event.at_us)
        if event.reason in because:
            text = f"{event.node} stops leading: {because[event.reason]}."
            if self._woken == self._deposed == (event.node, event.at_us):
                text = f"{event.node} wakes up, hears about the new leader and steps down."
            until_us = event.at_us + self._scaled(CRASH_US)
            self._show(event, text, [event.node], until_us, is_about_cluster=True)

    def _on_log_truncated(self, event: events.LogTruncated) -> None:
        names = [entry.label for entry in event.entries if entry.key is not None]
        if event.reason == "conflict" and event.entries and event.entries[0].kind == "given" and not names:
            nodes = self._gather(("dropping", self._replica(event.node)["term"]), event.node)
            drop = f"{some(nodes, f'{len(nodes)} nodes')} {verb_for('drop', nodes)}"
            self._tell_loss(event, f"{drop} what isn't in the leader's log.", nodes)
        is_told = self._dropping.pop((event.node, event.shard), None) == event.from_index + len(event.entries)
        if event.reason in ("conflict", "rewind") and names and not is_told:
            doomed = self._conflicting(event)
            if doomed:
                self._dropping[event.node, event.shard] = event.from_index
            names = [*doomed, *names]
            text = f"{event.node} drops {writes_of(names)}: the new leader doesn't have {them(names)}."
            if old := self._account.overwriter(event):
                text = f"{event.node} drops {writes_of(names)}: it obeys {old}, the old leader."
            elif self._deposed == (event.node, event.at_us):
                self.cue = None  # The picture shows both at once, so one caption has to tell both.
                text = f"{event.node} hears from the new leader, steps down and drops {writes_of(names)}."
            self._tell_loss(event, text, [event.node])

    def _conflicting(self, event: events.LogTruncated) -> list[str]:
        """Return the writes that a follower will drop next, when the leader's own entries arrive."""
        leader = self._state["leaders"][event.shard]
        terms = {each["index"]: each["term"] for each in self._replica(leader)["log"]} if leader else {}
        return [
            each["label"]
            for each in self._replica(event.node)["log"]
            if each["operation"] is not None and terms.get(each["index"], 0) > each["term"]
        ]

    def _on_findings(self, event: Event, findings: Sequence[Finding]) -> None:
        """Tell which acknowledged writes are lost, and which had different results."""
        if isinstance(event, events.EntryApplied):
            self._tell_results(event, findings)
        numbers = [
            number
            for finding in findings
            if finding.promise == "durable" and not finding.held
            for number in finding.operations
        ]
        if not numbers or (first := self._account.operations.get(numbers[0])) is None:
            return
        self._shard, leader = first.shard, self._account.leader(first.shard)
        text = losses.whereabouts(self._account, numbers)
        self._tell_loss(event, text, [] if leader is None else [leader])

    def _tell_results(self, event: events.EntryApplied, findings: Sequence[Finding]) -> None:
        for number in (number for finding in findings for number in finding.operations):
            write = self._state["operations"].get(str(number))
            if write and event.node in (results := different_results(self._state, write)):
                self._shard, until_us = event.shard, event.at_us + self._scaled(LOSS_US)
                text = results_of(noun_of(write), results)
                self._show(event, text, [event.node], until_us, tone="bad", is_about_cluster=True)

    def _tell_loss(self, event: Event, text: str, place: list[str]) -> None:
        """Tell of a loss, after its cause if that happened at the same moment."""
        if self.cue is not None and self.cue["from_us"] == event.at_us and self._is_about_cluster:
            self._add(text, place, self._scaled(LOSS_US), "bad")
        else:
            self._show(
                event, text, place, event.at_us + self._scaled(LOSS_US), tone="bad", is_about_cluster=True
            )
        self.topic = Topic("truncation" if isinstance(event, events.LogTruncated) else "loss", event.at_us)


_FOLLOWERS: dict[type[Event], Callable[[Moments, Any], None]] = {
    events.CommandAccepted: Moments._on_command,
    events.OperationStarted: Moments._on_operation_started,
    events.OperationEnded: Moments._on_operation_ended,
    events.EntryAppended: Moments._on_entry_appended,
    events.EntryReceived: Moments._on_entry_received,
    events.CopiesReleased: Moments._on_copies_released,
    events.RequestRefused: Moments._on_refused,
    events.ReadDeferred: Moments._on_read_deferred,
    events.MessageSent: Moments._on_message_sent,
    events.MessageDelivered: Moments._on_message_delivered,
    events.MessageDropped: Moments._on_message_dropped,
    events.NetworkPartitioned: Moments._on_network_changed,
    events.NetworkHealed: Moments._on_network_changed,
    events.LinkCut: Moments._on_link_changed,
    events.LinkHealed: Moments._on_link_changed,
    events.RegionSwitched: Moments._on_region_switched,
    events.NodeResumed: Moments._on_node_resumed,
    events.NodeKilled: Moments._on_node_killed,
    **dict.fromkeys(maintenance.EVENTS, Moments._on_maintenance),
    events.NodeRemoved: Moments._on_node_removed,
    events.NodePaused: Moments._on_node_paused,
    events.DiskStalled: Moments._on_disk_stalled,
    events.NodeRestarted: Moments._on_node_restarted,
    events.ElectionTimerSet: Moments._on_timer_set,
    events.PreVoteAnswered: Moments._on_pre_vote_answered,
    events.VoteRefused: Moments._on_vote_refused,
    events.VoteCounted: Moments._on_vote_counted,
    events.LeaderStarted: Moments._on_leader_started,
    events.PromotionDeferred: Moments._on_promotion_deferred,
    events.LeaderStepped: Moments._on_leader_stepped,
    events.LogTruncated: Moments._on_log_truncated,
}
