"""Key moments: captions for the few events that decide, and how slowly time passes during each.

A *hop* runs from one link of a causal chain to the next: from a client's request to its arrival, from there
until the entry is on disk, and so on. The end of a flight or a flush is known when it begins, so a hop's pace
is known at once, live as well as in the past. If something else comes first, such as a crash, it begins a hop
of its own.

Only what a person or a script did is told, never background traffic. One chain is told at a time: a crash, an
election or a loss comes first, then the newest operation.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any

from server.cluster import commands, events
from server.cluster.acknowledge import policy_and_level
from server.cluster.events import Event
from server.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    LogEntry,
    RequestVote,
    RequestVoteReply,
)
from server.guarantees import Finding
from server.language.facts import replicas_of
from server.narration.binlog import trouble
from server.narration.standbys import ANSWERS
from server.narration.words import listed, opening, spoken
from server.run.hops import Hop, chained, end_us, make_hop, remaining

HOLD_US = 220_000
"""How long the last hop of a chain lasts, in virtual time."""
LOSS_US = 480_000
CRASH_US = 350_000
BURST_US = 300_000
"""Operations of the same kind that start closer together than this pass at normal speed."""
SERIES_US = 10_000
"""So does one that starts as soon as the last one has ended: a script repeats what has just been told."""
REAL_TIME_SCALE = 1000
"""In a run in real time, messages and all of these durations are this many times shorter."""
ATTEMPTS_TOLD = 2
"""Real clients retry many times a second, so only their first attempts get a caption."""
NAMES_MAX = 3
"""A list longer than this is summed up."""

_OPERATIONS = (commands.Write, commands.Read, commands.CompareAndSet, commands.Delete)
ASKING, SAVING, COPYING, CONFIRMING, ANSWERING = range(1, 6)
"""The phases of an operation. Once a later one has begun, events of an earlier one aren't told."""


_ASKS_AGAIN = {
    "names": ("asks {} again, because that address is cached", "looks the leader up again, and finds {}"),
    "proxy": ("asks {} again, through its proxy", "asks {}, through its proxy"),
}
"""Another attempt at the same node and at a different one, for each `discovery` that has only one address."""


class Moments:
    """Follows a run and keeps the caption to show next. It must see every event after `Picture` has."""

    def __init__(self, state: Mapping[str, Any], is_real_time: bool = False) -> None:
        self._state = state
        self._is_real_time = is_real_time
        self.hop: Hop | None = None
        """The newest hop, with those that follow it under `then`. It may already be over."""
        self._shard: int | None = None
        """The shard of the event being followed; None if it's about a whole machine."""
        self._is_about_cluster = False
        """True if the hop is about the cluster rather than an operation."""
        self._command = -1
        """The event of the last command."""
        self._starts_operation = False
        self._acts: dict[int, None] = {}
        """The operations that weren't started by background traffic."""
        self._started: tuple[str, int] = ("", -BURST_US)
        """Kind and start of the last of them."""
        self._ended_us = -SERIES_US
        """When one of them last ended."""
        self._operation: int | None = None
        """The operation being told."""
        self._phase = 0
        self._asked, self._asked_us = "", 0
        """The node that its client last sent it to, and when."""
        self._holders: tuple[str, ...] = ()
        """The nodes that had the write when it was acknowledged."""
        self._carried: dict[int, tuple[LogEntry, ...]] = {}
        """The entries of each message in flight."""
        self._missed_us = -1
        self._missed: dict[str, list[str]] = {}
        """The writes that each follower missed because of the cuts at one moment."""
        self._missed_hop: Hop | None = None
        self._topic: tuple[Any, ...] = ()
        self._gathered: list[str] = []
        """The names in a caption that grows while more nodes do the same."""
        self._trials: dict[tuple[str, int], int] = {}
        """When each node first asked if it could win a term."""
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
        self._waiting = ""
        """The last caption about followers that wait for a silent leader."""
        self._refusal = ""
        """Why a node last refused its vote."""
        self._objectors: dict[tuple[Any, ...], list[str]] = {}
        """The nodes that found a candidate's log behind, in the last election that had any."""
        self._too_few_for: int | None = None
        """The operation that was refused because too few replicas are in sync."""

    def observe(self, event: Event, findings: Sequence[Finding] = ()) -> None:
        """Take in an event and what the judges found."""
        follow = _FOLLOWERS.get(type(event))
        if follow is not None:
            self._shard = getattr(event, "shard", None)
            if not self._shard or self._shard < len(self._state["shards"]):
                follow(self, event)
        if findings:
            self._on_findings(event, findings)

    # --- showing a hop ------------------------------------------------------------------------------

    def _scaled(self, duration_us: int) -> int:
        """Return one of this module's durations on the run's time scale."""
        return duration_us // REAL_TIME_SCALE if self._is_real_time else duration_us

    def _keeps_retrying(self, operation: Mapping[str, Any]) -> bool:
        return self._is_real_time and operation["attempts"] > ATTEMPTS_TOLD

    def _show(
        self,
        event: Event,
        text: str,
        place: Iterable[str],
        until_us: int,
        *,
        tone: str = "info",
        is_quiet: bool = False,
        is_about_cluster: bool = False,
    ) -> None:
        """Begin a hop now. If `is_quiet`, nothing happens until it ends, so time may pass quickly."""
        is_busy = self._is_about_cluster and self.hop is not None and end_us(self.hop) > event.at_us
        if is_busy and not is_about_cluster:
            return
        self._is_about_cluster = is_about_cluster and not is_quiet
        self.hop = make_hop(event.sequence, self._shard, text, place, event.at_us, until_us, tone, is_quiet)

    def _then(
        self, text: str, place: Iterable[str], until_us: int, *, tone: str = "info", is_quiet: bool = False
    ) -> None:
        """Add a hop that begins when the newest one ends."""
        hops = remaining(self.hop, -1)
        sequence, from_us = hops[-1]["sequence"], hops[-1]["until_us"]
        if until_us > from_us:
            hop = make_hop(sequence, self._shard, text, place, from_us, until_us, tone, is_quiet)
            self.hop = chained([*hops, hop])

    def _gather(self, topic: tuple[Any, ...], *names: str) -> list[str]:
        """Add names to those already told about the same topic, and return them all."""
        if topic != self._topic:
            self._topic, self._gathered = topic, []
        self._gathered = sorted({*self._gathered, *names})
        return self._gathered

    # --- what the state says ------------------------------------------------------------------------

    def _replica(self, node: str) -> Mapping[str, Any]:
        replica: Mapping[str, Any] = self._state["nodes"][node]["replicas"][self._shard or 0]
        return replica

    def _flushed_us(self, event: Event, node: str) -> int:
        """Return when a flush that starts now is done."""
        own = self._state["nodes"][node]["settings"]
        return event.at_us + int(own.get("flush", self._state["settings"]["flush"]))

    def _arrival_us(self, event: Event, is_awaited: Callable[[Mapping[str, Any]], bool]) -> int:
        """Return when the first of certain messages in flight arrives, or a short while from now."""
        arrivals = [
            each["arrives_us"]
            for each in self._state["messages"].values()
            if each["dropped_us"] is None and each["shard"] == self._shard and is_awaited(each)
        ]
        return min(arrivals, default=event.at_us + self._scaled(HOLD_US))

    @property
    def _voters(self) -> list[str]:
        return [name for name, each in replicas_of(self._state, self._shard or 0).items() if each["voter"]]

    def _candidates(self, term: int) -> list[str]:
        in_term = [name for name in self._voters if self._replica(name)["term"] == term]
        return [name for name in in_term if self._replica(name)["role"] == "candidate"]

    def _reaches(self, source: str, target: str) -> bool:
        """Return whether a node is running, and gets what `source` sends it."""
        link = self._state["links"].get(f"{source}>{target}")
        return self._state["nodes"][target]["state"] == "up" and not (link and link["cut"])

    def _lacking(self, operation: Mapping[str, Any]) -> list[str]:
        """Return the running nodes that don't have a write yet.

        Those that are cut off only matter if no follower has it."""
        lacking = [
            name
            for name, replica in replicas_of(self._state, operation["shard"]).items()
            if self._state["nodes"][name]["state"] == "up"
            and name != operation["node"]
            and not any(
                entry["index"] == operation["index"] and entry["term"] == operation["term"]
                for entry in replica["log"]
            )
        ]
        reached = [name for name in self._voters if self._reaches(operation["node"], name)]
        has_copy = set(reached) - {operation["node"], *lacking}
        return [name for name in lacking if name in reached or not has_copy]

    def _followed(self, number: int | None) -> Mapping[str, Any] | None:
        """Return the operation with this number if it's the one being told."""
        if number is None or number != self._operation:
            return None
        found: Mapping[str, Any] | None = self._state["operations"].get(str(number))
        return found

    # --- operations ---------------------------------------------------------------------------------

    def _on_command(self, event: events.CommandAccepted) -> None:
        self._command = event.sequence
        self._starts_operation = isinstance(event.command, _OPERATIONS)

    def _on_operation_started(self, event: events.OperationStarted) -> None:
        if event.cause != self._command or not self._starts_operation:
            return
        self._acts[event.operation] = None
        (kind, at_us), self._started = self._started, (event.operation_kind, event.at_us)
        is_burst = event.at_us - at_us < self._scaled(BURST_US)
        if kind == event.operation_kind and (
            is_burst or event.at_us - self._ended_us < self._scaled(SERIES_US)
        ):
            self._operation = None
            if is_burst and not self._is_about_cluster:
                self.hop = None
            return
        self._operation, self._phase = event.operation, ASKING

    def _on_entry_appended(self, event: events.EntryAppended) -> None:
        operation = self._followed(event.entry.operation)
        if operation is not None:
            self._phase = SAVING
            text = f"{event.node} saves {_noun(operation)} in its log."
            self._show(event, text, [event.node], self._flushed_us(event, event.node))

    def _on_entry_received(self, event: events.EntryReceived) -> None:
        operation = self._followed(event.entry.operation)
        topic = ("received", self._operation, event.at_us)
        if operation is not None and (self._phase == COPYING or self._topic == topic):
            self._phase = CONFIRMING
            nodes = self._gather(topic, event.node)
            receive = f"{_some(nodes, f'{len(nodes)} followers')} {_verb('receive', nodes)}"
            text = f"{receive} {_noun(operation)} and {_verb('save', nodes)} it."
            self._show(event, text, nodes, self._flushed_us(event, event.node))

    def _on_write_acknowledged(self, event: events.WriteAcknowledged) -> None:
        if event.operation == self._operation:
            self._holders = event.held_by

    def _on_request_refused(self, event: events.RequestRefused) -> None:
        if self._followed(event.operation):
            self._too_few_for = event.operation if event.reason == "too few in sync" else None

    def _on_read_deferred(self, event: events.ReadDeferred) -> None:
        if (operation := self._followed(event.operation)) is None:
            return
        node, reader = event.node, f"client {operation['client']}"
        because = {
            "proof": f"{node} first checks with a majority that it still leads.",
            "session": f"{node} is missing a write that {reader} knows about, so the read waits.",
            "leader": f"{node} checks with the leader before it answers.",
            "staleness": f"{node} isn't sure its data is fresh enough, so it waits.",
            "commit": f"{node} waits until what it would show is committed.",
        }
        text = because.get(event.reason, f"{node} first applies what's in its log.")
        until_us = self._arrival_us(event, lambda message: node in (message["source"], message["target"]))
        self._show(event, text, [node], until_us)

    def _on_operation_ended(self, event: events.OperationEnded) -> None:
        operation = self._followed(event.operation)
        if event.operation in self._acts:
            del self._acts[event.operation]
            self._ended_us = event.at_us
        if operation is None:
            return
        self._operation, self._shard = None, operation["shard"]
        if operation["returned_us"] == operation["called_us"]:
            self.hop = None  # It only prepared the scene.
            return
        who = f"Client {event.client}"
        is_ok = event.outcome == "ok"
        text, tone = _ending(who, operation), "good" if is_ok else "bad"
        late = self._lacking(operation) if is_ok and operation["index"] is not None else []
        if late:
            # The caption is still read when they get it, so it must stay true.
            have = _verb("have", late)
            text = f"{who} gets its OK before {_some(late, 'some nodes')} {have} {_noun(operation)}."
        elif operation["stale"]:
            tone = "bad"
        elif event.outcome == "failed" and self._too_few_for == event.operation:
            text = f"{text.removesuffix('.')}: too few replicas are in sync."
        self._show(event, text, [event.client], event.at_us + self._scaled(HOLD_US), tone=tone)

    # --- messages -----------------------------------------------------------------------------------

    def _on_message_sent(self, event: events.MessageSent) -> None:
        match event.message:
            case AppendEntries() as message:
                if message.entries:
                    self._carried[event.message_id] = message.entries
                    self._on_copy_sent(event, message)
                if self._is_healed:
                    self._tell_reunion(event, message)
            case AppendEntriesReply() as message:
                if self._operation is not None and message.success:
                    self._on_confirmation_sent(event, message)
            case ClientRequest(operation=number):
                operation = self._followed(number)
                if operation is not None and not self._keeps_retrying(operation):
                    text = f"Client {event.source} {self._asking(event.target, operation)}."
                    self._phase, self._asked, self._asked_us = ASKING, event.target, event.at_us
                    self._show(event, text, [event.source, event.target], event.arrives_at_us)
            case ClientReply() as message:
                operation = self._followed(message.operation)
                if operation is not None and (message.outcome == "ok" or not self._keeps_retrying(operation)):
                    self._phase = ANSWERING
                    text = self._answer(event.source, message, operation)
                    tone = "good" if message.outcome == "ok" and not operation["stale"] else "info"
                    self._show(event, text, [event.target, event.source], event.arrives_at_us, tone=tone)
            case RequestVote() as message:
                self._on_vote_requested(event, message)
            case RequestVoteReply() as message:
                self._on_vote_sent(event, message)
            case message if message.kind == "hand-over":
                text = f"{event.source} hands its job over to {event.target}."
                self._show(event, text, [event.source], event.arrives_at_us, is_about_cluster=True)
            case _:
                pass

    def _asking(self, node: str, operation: Mapping[str, Any]) -> str:
        if operation["attempts"] == 1:
            return f"asks {node} {_request(operation)}"
        usual = ("asks {} again", "asks {} instead")
        same, other = _ASKS_AGAIN.get(self._state["settings"]["discovery"], usual)
        return (same if node == self._asked else other).format(node)

    def _on_copy_sent(self, event: events.MessageSent, message: AppendEntries) -> None:
        operation = self._followed(self._operation)
        if operation is None or self._phase not in (SAVING, COPYING) or operation["waits_for"] is None:
            return  # If the OK needs no copy, it's told first.
        is_later = self._phase == COPYING and self.hop is not None and self.hop["from_us"] < event.at_us
        if is_later and not self._reaches(event.source, event.target):
            return
        if any(entry.operation == self._operation for entry in message.entries):
            targets = self._gather(("copies", self._operation, event.source), event.target)
            self._phase = COPYING
            text = f"{event.source} sends {_noun(operation)} to {_some(targets, 'every follower')}."
            until_us = self._arrival_us(event, lambda each: each["count"] > 0 and each["target"] in targets)
            self._show(event, text, [event.source, *targets], until_us)

    def _on_confirmation_sent(self, event: events.MessageSent, message: AppendEntriesReply) -> None:
        operation = self._followed(self._operation)
        if operation is None or operation["index"] is None or self._phase != CONFIRMING:
            return
        if event.shard != operation["shard"]:
            return
        _, level = self._policy(event.target, operation)
        if getattr(message, f"{level}_index") < operation["index"]:
            return
        topic = ("confirmations", self._operation)
        if self._topic == topic and event.source in self._gathered:
            return  # Every answer to a heartbeat says it again.
        sources = self._gather(topic, event.source)
        what = f"applying {_noun(operation)}" if level == "applied" else _noun(operation)
        text = f"{_some(sources, 'The followers')} {_verb('confirm', sources)} {what}."
        until_us = self._arrival_us(
            event, lambda each: each["kind"] == "reply" and each["count"] > 0 and each["source"] in sources
        )
        self._show(event, text, [*sources, event.target], until_us)

    def _on_message_delivered(self, event: events.MessageDelivered) -> None:
        self._carried.pop(event.message_id, None)
        self._tell_stuck(event)

    def _on_message_dropped(self, event: events.MessageDropped) -> None:
        entries = self._carried.pop(event.message_id, ())
        if event.reason == "dead" or (event.reason == "cut" and entries):
            self._tell_stuck(event)
        operations = self._state["operations"]
        mine = [
            each.label
            for each in entries
            if operations.get(str(each.operation), {}).get("background") is False
        ]
        if mine and event.reason == "cut" and event.cause == self._command:
            self._tell_missed(event, mine)

    def _tell_missed(self, event: events.MessageDropped, names: list[str]) -> None:
        """Say which writes a cut has kept from the followers; of several cuts, show the one that cost least:
        what it cost is missing everywhere."""
        if self._missed_us != event.at_us:
            self._missed_us, self._missed = event.at_us, {}
        self._missed.setdefault(event.target, []).extend(names)
        fewest = min(self._missed.values(), key=len)
        targets = [target for target, missed in self._missed.items() if missed == fewest]
        text = f"{_writes(fewest)} {_verb('do', fewest)}n't reach {_some(targets, 'any follower')}."
        if worse := [target for target in self._missed if target not in targets]:
            text += f" {_some(worse, 'The others')} {_verb('miss', worse)} even more."
        place, until_us = [event.source, *targets], event.at_us + self._scaled(LOSS_US)
        self._show(event, text, place, until_us, tone="bad", is_about_cluster=True)
        self._missed_hop = self.hop

    def _tell_stuck(self, event: events.MessageDelivered | events.MessageDropped) -> None:
        """Say so when the operation being told can't end until the client gives up."""
        operation = self._followed(self._operation)
        if operation is None or self._phase == ANSWERING:
            return
        message = self._state["messages"].get(str(event.message_id))
        awaited, node = operation["waits_for"], operation["target"]
        policy = self._policy(node, operation)[0]
        if awaited is None and self._phase == SAVING and policy in ("quorum", "sync"):
            # The state only says what the newest leader waits for, and this one has been replaced.
            voters = self._voters
            more = len(voters) // 2 if policy == "quorum" else len(voters) - 1
            awaited = {"nodes": [name for name in voters if name != node], "more": more}
        if message is not None and message["operation"] == operation["id"]:
            text = f"{event.target} is dead, so nobody answers client {operation['client']}."
            place = [event.target]
        elif awaited is not None:
            place = [name for name in awaited["nodes"] if not self._reaches(node, name)]
            if len(awaited["nodes"]) - len(place) >= awaited["more"]:
                return
            silent = f"{_some(place, 'The others')} can't answer"
            text = f"{silent}, so the OK has to wait."
            replicas = replicas_of(self._state, operation["shard"])
            if any(each["role"] == "leader" and name in place for name, each in replicas.items()):
                place = [node]  # Or the caption would point at the other leader's count.
        else:
            return
        self._phase, self._shard = ANSWERING, operation["shard"]
        until_us = self._asked_us + self._state["settings"]["operation-timeout"]
        self._show(event, text, place, until_us, tone="bad", is_quiet=True)

    def _policy(self, leader: str, operation: Mapping[str, Any]) -> tuple[str, str]:
        own = self._state["nodes"].get(leader, {}).get("settings", {})
        return policy_and_level({**self._state["settings"], **own}, operation["replication"])

    def _answer(self, node: str, message: ClientReply, operation: Mapping[str, Any]) -> str:
        """Say what a node answers, and which rule allows it to."""
        noun, key = _noun(operation), operation["key"]
        if message.outcome == "refused":
            if message.leader is None:
                return f"{node} isn't the leader and doesn't know who is."
            if self._state["settings"]["discovery"] in _ASKS_AGAIN:
                return f"{node} isn't the leader, so it refuses."
            return f"{node} isn't the leader. It tells client {operation['client']} to ask {message.leader}."
        if message.outcome in ANSWERS:
            return ANSWERS[message.outcome].format(node=node, noun=noun)
        if message.outcome == "moved":
            return f"{key} belongs to another shard now, so {node} refuses."
        if message.outcome == "too few":
            return f"Too few followers are in sync, so {node} refuses."
        if message.outcome == "busy":
            return f"{node}'s queue is full, so it refuses."
        if operation["kind"] == "read":
            replica = self._replica(node)
            unapplied = [each for each in replica["log"] if each["index"] > replica["applied_index"]]
            if (
                operation["stale"]
                and replica["role"] != "leader"
                and any(each["key"] == key for each in unapplied)
            ):
                found = "nothing" if message.value is None else f"{key}={message.value}"
                return f"{node} hasn't applied the newest write yet, so the read finds {found}."
            if message.value is None:
                return f"{node} has no value for {key}."
            late = " It hasn't seen the newest write." if operation["stale"] else ""
            return f"{node} finds {key}={message.value} in its own copy.{late}"
        if message.outcome == "failed":
            return f"{key} has another value, so {node} changes nothing."
        others = [holder for holder in self._holders if holder != node]
        followers = [name for name in self._voters if name != node]
        policy, level = self._policy(node, operation)
        match policy:
            case "async":
                return f"{node} says OK without waiting for {_some(followers, 'the others')}."
            case "quorum":
                return f"{node} says OK, because a majority has {noun}."
            case "sync":
                return f"Every follower has {noun}, so {node} says OK."
            case _ if (self._replica(node)["semi_sync"] or {}).get("needed") == 0:
                return f"{node} has stopped waiting for followers, so it says OK."
            case _:
                enough = _some(others, "Enough followers")
                if level == "applied":
                    return f"{enough} {_verb('have', others)} applied {noun}, so {node} says OK."
                return f"{enough} also {_verb('have', others)} {noun}, so {node} says OK."

    # --- crashes, elections and losses --------------------------------------------------------------

    def _on_node_killed(self, event: events.NodeKilled) -> None:
        settings = self._state["settings"]
        is_process = settings.get("streaming") or settings.get("transaction-ids", "none") != "none"
        dead = self._gather(("killed", event.at_us), event.node)
        die = _verb("crash", dead) if is_process or "real" in self._state else f"{_verb('lose', dead)} power"
        self._tell_silence(event, event.node, f"{_some(dead, f'{len(dead)} nodes')} {die}.")

    def _on_node_paused(self, event: events.NodePaused) -> None:
        self._tell_silence(event, event.node, f"{event.node} freezes. To the others, it looks dead.")

    def _tell_silence(self, event: Event, node: str, text: str) -> None:
        """Say that a node has fallen silent and, if it led, how long the others wait."""
        missed = self._missed_hop if self._missed_us == event.at_us else None
        self._show(
            event, text, [node], event.at_us + self._scaled(CRASH_US), tone="bad", is_about_cluster=True
        )
        if missed is not None:
            self._then(missed["text"], missed["place"], end_us(missed) + self._scaled(CRASH_US), tone="bad")
        if self._state["shards"] or (self._replica(node) or {}).get("role") != "leader":
            return  # With several shards, each waits by itself.
        others = [
            name for name in self._voters if self._state["nodes"][name]["state"] == "up" and name != node
        ]
        if (ring_us := self._first_timeout_us(others)) is not None:
            self._waiting = f"No more heartbeats come from {node}, so the timers run down."
            self._then(self._waiting, others, ring_us, is_quiet=True)
        elif (key := self._state.get("leader_key")) and key["holder"] == node:
            self._then(f"{node}'s leader key has to expire first.", [node], key["until_us"], is_quiet=True)

    def _first_timeout_us(self, nodes: list[str]) -> int | None:
        alarms = [self._replica(name)["election_at_us"] for name in nodes if name in self._voters]
        return min((at_us for at_us in alarms if at_us is not None), default=None)

    def _on_timer_set(self, event: events.ElectionTimerSet) -> None:
        """Prolong the wait for a silent leader if its last heartbeat was still on the way."""
        hops = remaining(self.hop, event.at_us)
        if not hops or (wait := hops.pop())["text"] != self._waiting:
            return
        if (ring_us := self._first_timeout_us(wait["place"]) or 0) > wait["until_us"]:
            times = max(wait["from_us"], event.at_us), ring_us
            longer = make_hop(
                event.sequence, wait["shard"], self._waiting, wait["place"], *times, "info", True
            )
            self.hop = chained([*hops, longer])

    def _on_network_changed(self, event: events.NetworkPartitioned | events.NetworkHealed) -> None:
        self._is_healed = isinstance(event, events.NetworkHealed)
        text = (
            "The network is repaired." if self._is_healed else "The network splits. No message gets across."
        )
        self._show(event, text, self._state["nodes"], event.at_us + self._scaled(HOLD_US))

    def _tell_reunion(self, event: events.MessageSent, message: AppendEntries) -> None:
        """Follow the first message that will tell an old leader about the new one."""
        old = replicas_of(self._state, event.shard).get(event.target)
        is_replaced = old is not None and old["role"] == "leader" and old["term"] < message.term
        if is_replaced and self._reaches(event.source, event.target):
            self._is_healed = False
            text = f"Now a message from {event.source} can get through to {event.target}."
            self._show(event, text, [event.source, event.target], event.arrives_at_us)

    def _on_node_resumed(self, event: events.NodeResumed) -> None:
        self._woken = (event.node, event.at_us)
        if self.hop is not None:
            is_own = self.hop["place"] == [event.node] and self.hop["then"] is not None
            if is_own or self.hop["text"] == self._waiting:
                self.hop = None  # The others have stopped waiting for it.
        text = f"{event.node} wakes up and reads the messages it missed."
        self._show(event, text, [event.node], event.at_us + self._scaled(HOLD_US))

    def _on_node_restarted(self, event: events.NodeRestarted) -> None:
        text = f"{event.node} is back, with what was on its disk."
        self._show(event, text, [event.node], event.at_us + self._scaled(CRASH_US), is_about_cluster=True)

    def _on_vote_requested(self, event: events.MessageSent, message: RequestVote) -> None:
        source, term = event.source, message.term
        if (
            self._is_real_time
            and message.is_trial
            and self._trials.setdefault((source, term), event.at_us) < event.at_us
        ):
            return  # Without a majority, it asks again every second or two.
        asking = self._candidates(term)
        first_term = term if message.is_trial else self._campaigns.setdefault((source, event.shard), term)
        text = f"{source}'s timer runs out. It votes for itself and asks the others."
        if message.is_trial:
            text = f"{source} hears no leader. It asks if it could win an election."
        elif message.is_transfer:
            text = f"{source} has been told to take over, and asks for votes."
        elif len(asking) > 1:
            text = f"{_some(asking, f'{len(asking)} candidates')} ask for votes at the same time."
        elif first_term < term:
            text = f"{source} tries again in term {term}. The old votes no longer count."
        until_us = self._arrival_us(event, lambda each: each["kind"] == "vote-request")
        self._show(event, text, [source], until_us, tone="vote", is_about_cluster=True)

    def _on_vote_refused(self, event: events.VoteRefused) -> None:
        self._refusal = event.reason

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
        elif self._topic[:1] == ("votes",) and self.hop is not None and self.hop["from_us"] == event.at_us:
            return  # A vote that's given at the same time matters more.
        else:
            because = {
                "already voted": "it has voted in this term already",
                "older term": f"{candidate}'s term is over",
            }
            why = because.get(self._refusal)
            text = f"{voter} doesn't vote for {candidate}{f': {why}' if why else ''}."
        until_us = self._arrival_us(
            event, lambda each: each["kind"] == "vote" and each["target"] == candidate
        )
        place = (
            [*self._gathered, *self._objectors.get(ballot, [])] if message.granted or is_behind else [voter]
        )
        self._show(event, text, [*place, candidate], until_us, tone="vote", is_about_cluster=True)

    def _ballots(self, event: events.MessageSent, term: int, objectors: list[str]) -> str:
        """Say who has voted for a candidate so far, and who has found its log behind."""
        candidate, votes = event.target, self._gathered
        yes = f"{_some(votes, f'{len(votes)} nodes')} {_verb('vote', votes)} for {candidate}."
        if objectors:
            who = _some(objectors, f"{len(objectors)} nodes")
            no = f"{who} {_verb('say', objectors)} no, because {candidate}'s log is behind."
            return f"{yes} {no}" if votes else no
        if (stepped := self._stepped) and stepped.node in votes and stepped.at_us == event.at_us:
            if stepped.was != "leader":
                return f"It's a new term, so {stepped.node} can vote again. {yes}"
            steps_down = f"{stepped.node} steps down"
            return f"{steps_down}. {yes}" if len(votes) > 1 else f"{steps_down} and votes for {candidate}."
        if len(votes) == 1 and len(self._candidates(term)) > 1:
            return f"{votes[0]} says yes to {candidate}, so it has to say no to anyone else."
        return yes

    def _on_vote_counted(self, event: events.VoteCounted) -> None:
        voters, count = len(self._voters), len(event.votes)
        needed = voters // 2 + 1
        if count < needed:
            text = f"{event.node} has {count} of {voters} votes. It needs {needed}."
            rivals = set(self._candidates(self._replica(event.node)["term"])) - {event.node}
            if len(rivals) == 1:
                [rival] = rivals
                theirs = len(self._replica(rival)["votes"])
                text = f"{event.node} has {count} votes and {rival} has {theirs}. A winner needs {needed}."
            until_us = self._arrival_us(
                event, lambda each: each["kind"] == "vote" and each["target"] == event.node
            )
            self._show(event, text, [event.node], until_us, tone="vote", is_about_cluster=True)

    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        self._campaigns.clear()
        count, voters = len(event.votes), len(self._voters)
        texts = {
            "elected": f"{event.node} has {count} of {voters} votes, a majority. It's the new leader.",
            "promoted": f"{event.node} is promoted. It's the leader now.",
            "took key": f"{event.node} gets the leader key, so its agent promotes it.",
            "handed over": f"{event.node} takes over as leader.",
            "resumed": f"As far as {event.node} knows, it's still the leader.",
        }
        if self._topic[:3] == ("votes", event.shard, event.node) and len(self._gathered) >= count:
            # More nodes have voted than the count shows.
            texts["elected"] = (
                f"{event.node} wins as soon as it has counted {count} of {voters} votes, a majority."
            )
        if event.how in texts:
            text, until_us = texts[event.how], event.at_us + self._scaled(HOLD_US)
            is_replaced = event.how == "resumed" and self._state["leaders"][event.shard] != event.node
            tone = "bad" if is_replaced else "good"
            self._show(event, text, [event.node], until_us, tone=tone, is_about_cluster=True)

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
        if event.was == "leader" and self._state["leaders"][event.shard] not in (None, event.node):
            because["higher term"] = "it has heard about the new leader"
            self._deposed = (event.node, event.at_us)
        if event.reason in because:
            text = f"{event.node} stops leading: {because[event.reason]}."
            if self._woken == self._deposed == (event.node, event.at_us):
                text = f"{event.node} wakes up, hears about the new leader and steps down."
            until_us = event.at_us + self._scaled(CRASH_US)
            self._show(event, text, [event.node], until_us, is_about_cluster=True)

    def _on_trouble(self, event: Any) -> None:
        if self._state["settings"].get("transaction-ids", "none") != "none" and (text := trouble(event)):
            until_us = event.at_us + self._scaled(LOSS_US)
            self._show(event, text, [event.node], until_us, tone="bad", is_about_cluster=True)

    def _on_log_truncated(self, event: events.LogTruncated) -> None:
        names = [entry.label for entry in event.entries if entry.key is not None]
        is_told = self._dropping.pop((event.node, event.shard), None) == event.from_index + len(event.entries)
        if event.reason in ("conflict", "rewind") and names and not is_told:
            doomed = self._conflicting(event)
            if doomed:
                self._dropping[event.node, event.shard] = event.from_index
            names = [*doomed, *names]
            text = f"{event.node} drops {_writes(names)}: the new leader doesn't have {_them(names)}."
            if self._deposed == (event.node, event.at_us):
                self.hop = None  # The picture shows both at once, so one caption has to tell both.
                text = f"{event.node} hears from the new leader, steps down and drops {_writes(names)}."
            self._tell_loss(event, text, [event.node])
        self._on_trouble(event)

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
        """Tell which acknowledged writes are lost."""
        numbers = [
            number
            for finding in findings
            if finding.promise == "durable" and not finding.held
            for number in finding.operations
        ]
        lost = [
            self._state["operations"][str(each)] for each in numbers if str(each) in self._state["operations"]
        ]
        if not lost:
            return
        self._shard = lost[0]["shard"]
        leader = self._state["leaders"][self._shard]
        names = [_noun(each) for each in lost]
        where = "on any running node" if leader is None else f"in {leader}'s log"
        text = opening(f"{_writes(names)} got an OK, but {_verb('are', names)}n't {where}.")
        self._tell_loss(event, text, [] if leader is None else [leader])

    def _tell_loss(self, event: Event, text: str, place: list[str]) -> None:
        """Tell of a loss, after its cause if that happened at the same moment."""
        if self.hop is not None and self.hop["from_us"] == event.at_us and self._is_about_cluster:
            self._then(text, place, end_us(self.hop) + self._scaled(LOSS_US), tone="bad")
        else:
            self._show(
                event, text, place, event.at_us + self._scaled(LOSS_US), tone="bad", is_about_cluster=True
            )


# --- words ----------------------------------------------------------------------------------------


def _noun(operation: Mapping[str, Any]) -> str:
    """Return a write's name for a sentence: `x=1`, `x:1→2`, `the delete of x`."""
    match operation["kind"]:
        case "write":
            return f"{operation['key']}={operation['value']}"
        case "cas":
            return f"{operation['key']}:{operation['expected'] or '∅'}→{operation['value']}"
        case kind:
            return f"the {kind} of {operation['key']}"


def _request(operation: Mapping[str, Any]) -> str:
    """Return what a client asks for: `to write x=1`, `for the value of x`."""
    kind, noun = operation["kind"], _noun(operation)
    key = operation["key"]
    asked = {"write": f"to write {noun}", "cas": f"to change {noun}", "read": f"for the value of {key}"}
    return asked.get(kind, f"to {kind} {key}")


def _ending(who: str, operation: Mapping[str, Any]) -> str:
    """Say how an operation ended for its client."""
    noun, key, value = _noun(operation), operation["key"], operation["result"]
    outcome = operation["outcome"]
    if operation["kind"] == "read":
        if outcome != "ok":
            return f"{who} gets no answer."
        if value is None:
            return f"{who} gets an empty result."
        return f"{who} reads {key}={value}{', an old value' if operation['stale'] else ''}."
    if outcome == "unknown":
        return f"{who} gives up. The write may or may not have happened."
    if outcome == "failed":
        return f"{who} learns that {noun} didn't happen."
    return f"{who} gets its OK after {spoken(operation['returned_us'] - operation['called_us'])}."


def _some(names: Sequence[str], sum_up: str) -> str:
    """Return a list of names, or something shorter if there are many."""
    return listed(names) if 0 < len(names) <= NAMES_MAX else sum_up


def _writes(names: Sequence[str]) -> str:
    return _some(names, f"{len(names)} writes")


def _them(names: Sequence[str]) -> str:
    return "it" if len(names) == 1 else "them"


def _verb(verb: str, subjects: Sequence[str]) -> str:
    """Return a verb that fits one or several subjects."""
    if len(subjects) != 1:
        return verb
    return {"are": "is", "have": "has", "do": "does", "crash": "crashes", "miss": "misses"}.get(
        verb, f"{verb}s"
    )


_FOLLOWERS: dict[type[Event], Callable[[Moments, Any], None]] = {
    events.CommandAccepted: Moments._on_command,
    events.OperationStarted: Moments._on_operation_started,
    events.OperationEnded: Moments._on_operation_ended,
    events.EntryAppended: Moments._on_entry_appended,
    events.EntryReceived: Moments._on_entry_received,
    events.ErrantWritten: Moments._on_trouble,
    events.ReplicationStopped: Moments._on_trouble,
    events.StandbyDiverged: Moments._on_trouble,
    events.RelayLogAwaited: Moments._on_trouble,
    events.WriteAcknowledged: Moments._on_write_acknowledged,
    events.RequestRefused: Moments._on_request_refused,
    events.ReadDeferred: Moments._on_read_deferred,
    events.MessageSent: Moments._on_message_sent,
    events.MessageDelivered: Moments._on_message_delivered,
    events.MessageDropped: Moments._on_message_dropped,
    events.NetworkPartitioned: Moments._on_network_changed,
    events.NetworkHealed: Moments._on_network_changed,
    events.NodeResumed: Moments._on_node_resumed,
    events.NodeKilled: Moments._on_node_killed,
    events.NodePaused: Moments._on_node_paused,
    events.NodeRestarted: Moments._on_node_restarted,
    events.ElectionTimerSet: Moments._on_timer_set,
    events.VoteRefused: Moments._on_vote_refused,
    events.VoteCounted: Moments._on_vote_counted,
    events.LeaderStarted: Moments._on_leader_started,
    events.PromotionDeferred: Moments._on_promotion_deferred,
    events.LeaderStepped: Moments._on_leader_stepped,
    events.LogTruncated: Moments._on_log_truncated,
}
