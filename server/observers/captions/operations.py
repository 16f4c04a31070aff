"""The captions that follow one read or write, from the request to its answer."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Grounds
from server.observers.captions.base import HOLD_US, LOSS_US, ROUTINE, CaptionBase, Topic
from server.observers.captions.cues import Cue
from server.observers.mechanisms import acknowledgements, gaps
from server.observers.narration import reasons
from server.observers.narration.client_names import Naming, Sentence
from server.observers.narration.operation_words import (
    ending,
    noun_of,
    request_of,
    some,
    unanswered,
    verb_for,
    writes_of,
)
from server.observers.narration.standbys import ANSWERS
from server.observers.schema.cluster import ClusterState
from server.observers.schema.operations import Operation
from server.observers.view.lookups import is_asked
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import policy_and_level
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientReply,
    ClientRequest,
    LogEntry,
)
from server.simulator.cluster.phrases import assignment, capital, duration, mention
from server.simulator.systems import system_named

BURST_US = 300_000
"""Operations of the same kind that start closer together than this pass at normal speed."""
SERIES_US = 10_000
"""So does one that starts as soon as the last one has ended: a script repeats what has just been told."""
ATTEMPTS_TOLD = 2
"""A client may retry for minutes, so only its first attempts get a caption."""

ASKING, SAVING, COPYING, CONFIRMING, ANSWERING = range(1, 6)
"""The phases of an operation. Once a later one has begun, events of an earlier one aren't told."""


_REFUSALS = {
    "moved": "{key} belongs to another shard now, so {node} refuses.",
    "too few": "Too few followers are in sync, so {node} refuses.",
    "busy": "{node}'s queue is full, so it refuses.",
}
"""A node's other reasons to refuse a request, by its answer's outcome."""
_ASKS_AGAIN = {
    "names": (
        "{asks} {node} again, because that address is cached",
        "{looks} the leader up again, and {finds} {node}",
    ),
    "proxy": ("{asks} {node} again, through {its} proxy", "{asks} {node}, through {its} proxy"),
}
"""Another attempt at the same node and at a different one, for each `discovery` that has only one address."""


class OperationMoments(CaptionBase):
    """Tells of the newest operation that a person or a script started."""

    def __init__(self, state: ClusterState, is_real_time: bool, account: Account) -> None:
        super().__init__(state, is_real_time, account)
        self._command = -1
        """The event of the last command."""
        self._asked_operations: dict[int, None] = {}
        """The operations that weren't started by background traffic."""
        self._started: tuple[str, int] = ("", -BURST_US)
        """Kind and start of the last of them."""
        self._ended_us = -SERIES_US
        """When one of them last ended."""
        self._operation: int | None = None
        """The operation being told."""
        self._operation_topic = self.topic
        self._is_synchronous = False
        """True if it's a write whose OK waits for copies."""
        self._phase = 0
        self._target, self._sent_us = "", 0
        """The node that its client was last said to send it to, and when."""
        self._is_attempt_told = True
        self._refuser = ""
        """The node that was last said to refuse it."""
        self._deferrals: set[tuple[str, str]] = set()
        """The nodes that were said to make it wait, each with its reason."""
        self._unsent: Operation | None = None
        """The last write that was shown getting its OK before its copies had left the leader."""
        self._carried: dict[int, tuple[LogEntry, ...]] = {}
        """The entries of each message in flight."""
        self._missed_us = -1
        self._missed: dict[str, dict[int | None, str]] = {}
        """The writes that each follower missed because of the cuts at one moment."""
        self._missed_cue: Cue | None = None

    def _topic_of(self, event: Event, tone: str, is_about_cluster: bool) -> Topic:
        """Return the operation's topic. Trouble is another kind, even for an operation that's familiar."""
        if is_about_cluster or not self._operation_topic.kind:
            return super()._topic_of(event, tone, is_about_cluster)
        kind, number = self._operation_topic
        shown = self._state["operations"].get(str(number))
        is_trouble = tone == "bad" or (shown and shown["stale"])
        is_routine = self._phase in (ASKING, SAVING) or isinstance(event, events.EntryReceived)
        if is_routine and self._is_synchronous and not is_trouble and shown and shown["attempts"] == 1:
            return ROUTINE
        return Topic(f"{kind} in trouble" if is_trouble else kind, number)

    def _is_attempt_news(self, operation: Operation, event: events.MessageSent) -> bool:
        """Return whether an attempt gets captions. The summary has one steady sentence for the others."""
        node, timeout_us = event.target, self._state["settings"]["operation-timeout"]
        if any(node == deferrer for deferrer, _ in self._deferrals):
            return False
        is_early = operation["attempts"] <= ATTEMPTS_TOLD
        if operation["attempts"] == 1 or (is_early and event.at_us >= self._sent_us + timeout_us):
            return True
        if self._account.vacancy(operation["shard"]):
            return False
        if node == self._refuser and self._state["settings"]["discovery"] not in _ASKS_AGAIN:
            return False
        has_found_leader = node == self._account.leader(operation["shard"]) and node != self._target
        return is_early or (has_found_leader and not self._is_real_time)

    def _lacking(self, operation: Operation) -> list[str]:
        """Return the running nodes that don't have a write yet.

        Those that are cut off only matter if no follower has it."""
        account = self._account
        missed = account.lacking(account.operations[operation["id"]])
        lacking = [name for name in missed if account.state(name) == "up" and name != operation["node"]]
        reached = [name for name in self._voters if self._reaches(operation["node"] or "", name)]
        has_copy = set(reached) - {operation["node"], *lacking}
        return [name for name in lacking if name in reached or not has_copy]

    def _followed(self, number: int | None) -> Operation | None:
        """Return the operation with this number if it's the one being told."""
        if number is None or number != self._operation:
            return None
        found: Operation | None = self._state["operations"].get(str(number))
        return found

    # --- operations ---------------------------------------------------------------------------------

    def _on_command(self, event: events.CommandAccepted) -> None:
        self._command = event.sequence

    def _on_operation_started(self, event: events.OperationStarted) -> None:
        if event.operation != self._account.last_operation:
            return
        self._asked_operations[event.operation] = None
        (kind, at_us), self._started = self._started, (event.operation_kind, event.at_us)
        is_burst = event.at_us - at_us < self._scaled(BURST_US)
        if kind == event.operation_kind and (
            is_burst or event.at_us - self._ended_us < self._scaled(SERIES_US)
        ):
            self._operation = None
            if is_burst and not self._is_about_cluster:
                self.cue = None
            return
        self._operation, self._phase, self._refuser = event.operation, ASKING, ""
        self._deferrals.clear()
        policy = self._policy(event.target, {"replication": event.replication})
        self._is_synchronous = event.operation_kind != "read" and policy[0] not in ("async", "nobody")
        rule = (self._state["settings"]["leader-reads"],) if event.operation_kind == "read" else policy
        self._operation_topic = Topic(" ".join((event.operation_kind, *rule)), event.operation)

    def _on_entry_appended(self, event: events.EntryAppended) -> None:
        operation = self._followed(event.entry.operation)
        if operation is not None:
            self._phase = SAVING
            text = f"{event.node} starts saving {noun_of(operation)} in its log."
            self._show(event, text, [event.node], self._flushed_us(event, event.node))

    def _on_entry_received(self, event: events.EntryReceived) -> None:
        operation = self._followed(event.entry.operation)
        topic = ("received", self._operation, event.at_us)
        if operation is not None and (self._phase == COPYING or self._gathering == topic):
            self._phase = CONFIRMING
            nodes = self._gather(topic, event.node)
            receive = f"{some(nodes, f'{len(nodes)} followers')} {verb_for('receive', nodes)}"
            text = f"{receive} {noun_of(operation)} and {verb_for('save', nodes)} it."
            self._show(event, text, nodes, self._flushed_us(event, event.node))

    def _on_copies_released(self, event: events.CopiesReleased) -> None:
        """Say that the copies of a write leave at last, after its OK."""
        write = self._unsent
        if write is None or (write["node"], write["shard"]) != (event.node, event.shard):
            return
        if event.index < (write["index"] or 0):
            return
        self._unsent = None
        targets = [name for name in self._voters if name != event.node and self._reaches(event.node, name)]
        targets = [name for name in targets if not self._account.rules.trouble(event.node, name, event.shard)]
        if targets and self._operation is None and self._account.last_write == write["id"]:
            text, topic = (
                f"Now the copies of {noun_of(write)} leave {event.node}.",
                Topic(event.name, write["id"]),
            )
            until_us = event.at_us + self._state["settings"]["latency"]
            self._show(event, text, [event.node, *targets], until_us, topic=topic)

    def _on_read_deferred(self, event: events.ReadDeferred) -> None:
        if (operation := self._followed(event.operation)) is None:
            return
        node = event.node
        if (node, event.reason) in self._deferrals:
            return
        self._deferrals.add((node, event.reason))

        def for_session(name: Naming) -> str:
            reader = name(operation["client"])
            knows = f"{reader.name} {reader.verb('know')}"
            return f"{node} is missing a write that {knows} about, so the read waits."

        because: dict[str, Sentence] = {
            "proof": f"{node} first checks with a majority that it still leads.",
            "session": for_session,
            "leader": f"{node} checks with the leader before it answers.",
            "staleness": f"{node} isn't sure its data is fresh enough, so it waits.",
            "startup": f"{node} has just started. It answers once it has caught up with a leader.",
            "commit": f"{node} waits until what it would show is committed.",
        }
        text = because.get(event.reason, f"{node} first applies what's in its log.")
        until_us = self._arrival_us(event, lambda message: node in (message["source"], message["target"]))
        self._show(event, text, [node], until_us, topic=Topic(f"read waits {event.reason}", event.operation))

    def _on_operation_ended(self, event: events.OperationEnded) -> None:
        operation = self._followed(event.operation)
        if event.operation in self._asked_operations:
            del self._asked_operations[event.operation]
            self._ended_us = event.at_us
        if operation is None:
            return
        self._operation, self._shard = None, operation["shard"]
        if operation["returned_us"] == operation["called_us"]:
            self.cue = None  # It only prepared the scene.
            return
        is_ok = event.outcome == "ok"
        late = self._lacking(operation) if is_ok and operation["index"] is not None else []
        life = self._account.operations[event.operation]
        obstacle = self._account.obstacle(life)
        because = (
            reasons.obstacle(obstacle, life) if obstacle and obstacle.detail == "too few in sync" else ""
        )

        until_us = event.at_us + self._scaled(HOLD_US)
        if keeper := late and self._account.unsent_at(life):
            self._unsent = operation
            until_us = min(until_us, self._replica(keeper)["unsent"]["leaves_us"])

        def sentence(name: Naming) -> str:
            who = name(event.client)
            if not late:
                return ending(who, operation, because) + self._added_wait(operation)
            if keeper:
                copies = f"the copies of {noun_of(operation)} still wait at {keeper}"
                return f"{who.does('get')} {who.its} OK while {copies}."
            # The caption is still read when they get it, so only the past tense stays true.
            others = some(late, "some nodes")
            return f"{capital(who.name)} got {who.its} OK before {others} had {noun_of(operation)}."

        tone = "good" if is_ok and not operation["stale"] else "bad"
        self._show(event, sentence, [event.client], until_us, tone=tone)

    def _added_wait(self, operation: Operation) -> str:
        """Return a sentence to follow an OK's time, if that includes an unusually long `send-delay`."""
        delay_us = self._state["settings"]["send-delay"]
        took_us = (operation["returned_us"] or 0) - operation["called_us"]
        is_long = system_named(self._state["run"]["system"]).send_delay_us < delay_us <= took_us
        if is_long and self._is_synchronous and operation["outcome"] == "ok":
            return f" We added {duration(delay_us)} of that."
        return ""

    # --- messages -----------------------------------------------------------------------------------

    def _on_message_sent(self, event: events.MessageSent) -> None:
        match event.message:
            case AppendEntries() as message:
                if message.entries:
                    self._carried[event.message_id] = message.entries
                    self._on_copy_sent(event, message)
            case AppendEntriesReply() as message:
                if self._operation is not None and message.success:
                    self._on_confirmation_sent(event, message)
            case ClientRequest(operation=number):
                operation = self._followed(number)
                if operation is not None:
                    self._is_attempt_told = self._is_attempt_news(operation, event)
                if operation is not None and self._is_attempt_told:
                    text = self._asking(event.target, operation)
                    self._phase, self._target, self._sent_us = ASKING, event.target, event.at_us
                    self._show(event, text, [event.source, event.target], event.arrives_at_us)
            case ClientReply() as message:
                operation = self._followed(message.operation)
                if operation is not None and (message.outcome == "ok" or self._is_attempt_told):
                    self._phase = ANSWERING
                    self._refuser = "" if message.outcome == "ok" else event.source
                    text = self._answer(event.source, message, operation)
                    tone = "good" if message.outcome == "ok" and not operation["stale"] else "info"
                    place = [event.target, event.source]
                    self._show(event, text, place, event.arrives_at_us, tone=tone, actor=event.source)
            case _:
                pass

    def _asking(self, node: str, operation: Operation) -> Sentence:
        usual = ("{asks} {node} again", "{asks} {node} instead")
        same, other = _ASKS_AGAIN.get(self._state["settings"]["discovery"], usual)
        again = same if node == self._target else other

        def sentence(name: Naming) -> str:
            who = name(operation["client"])
            if operation["attempts"] == 1:
                return f"{who.does('ask')} {node} {request_of(operation)}."
            verbs = {"asks": who.does("ask"), "looks": who.does("look"), "finds": who.verb("find")}
            return f"{again.format(node=node, its=who.its, **verbs)}."

        return sentence

    def _on_copy_sent(self, event: events.MessageSent, message: AppendEntries) -> None:
        operation = self._followed(self._operation)
        if operation is None or self._phase not in (SAVING, COPYING) or operation["waits_for"] is None:
            return  # If the OK needs no copy, it's told first.
        is_later = self._phase == COPYING and self.cue is not None and self.cue["from_us"] < event.at_us
        if is_later and not self._reaches(event.source, event.target):
            return
        if any(entry.operation == self._operation for entry in message.entries):
            targets = self._gather(("copies", self._operation, event.source), event.target)
            self._phase = COPYING
            text = f"{event.source} sends {noun_of(operation)} to {some(targets, 'every follower')}."
            until_us = self._arrival_us(event, lambda each: each["count"] > 0 and each["target"] in targets)
            self._show(event, text, [event.source, *targets], until_us)

    def _can_confirm(self, event: events.MessageSent, write: Operation) -> bool:
        """Return whether a follower's message goes to a running leader that owes the write an answer."""
        obstacle = self._account.obstacle(self._account.operations[write["id"]])
        return (
            obstacle is not None and obstacle.node == event.target and obstacle.reason in ("waiting", "disk")
        )

    def _on_confirmation_sent(self, event: events.MessageSent, message: AppendEntriesReply) -> None:
        operation = self._followed(self._operation)
        if operation is None or operation["index"] is None or self._phase != CONFIRMING:
            return
        if event.shard != operation["shard"] or not self._can_confirm(event, operation):
            return
        _, level = self._policy(event.target, operation)
        if getattr(message, f"{level}_index") < operation["index"]:
            return
        topic = ("confirmations", self._operation)
        if self._gathering == topic and event.source in self._gathered:
            return  # Every answer to a heartbeat says it again.
        sources = self._gather(topic, event.source)
        what = f"applying {noun_of(operation)}" if level == "applied" else noun_of(operation)
        text = f"{some(sources, 'The followers')} {verb_for('confirm', sources)} {what}."
        until_us = self._arrival_us(
            event, lambda each: each["kind"] == "reply" and each["count"] > 0 and each["source"] in sources
        )
        self._show(event, text, [*sources, event.target], until_us)

    def _on_message_delivered(self, event: events.MessageDelivered) -> None:
        self._carried.pop(event.message_id, None)
        if self._operation is not None:
            self._tell_stuck(event)

    def _on_message_dropped(self, event: events.MessageDropped) -> None:
        entries = self._carried.pop(event.message_id, ())
        if event.reason == "dead" or (event.reason in ("cut", "dark") and entries):
            self._tell_stuck(event)
        mine = {each.operation: each.label for each in entries if is_asked(self._state, each.operation)}
        if mine and event.reason in ("cut", "dark") and event.cause == self._command:
            self._tell_missed(event, mine)

    def _tell_missed(self, event: events.MessageDropped, names: dict[int | None, str]) -> None:
        """Say which writes a cut has kept from the followers; of several cuts, show the one that cost least:
        what it cost is missing everywhere."""
        if self._missed_us != event.at_us:
            self._missed_us, self._missed = event.at_us, {}
        self._missed.setdefault(event.target, {}).update(names)  # A write may have been sent several times.
        fewest = list(min(self._missed.values(), key=len).values())
        targets = [target for target, missed in self._missed.items() if list(missed.values()) == fewest]
        text = f"{writes_of(fewest)} {verb_for('do', fewest)}n't reach {some(targets, 'any follower')}."
        if worse := [target for target in self._missed if target not in targets]:
            text += f" {some(worse, 'The others')} {verb_for('miss', worse)} even more."
        place, until_us = [event.source, *targets], event.at_us + self._scaled(LOSS_US)
        self._show(event, text, place, until_us, tone="bad", is_about_cluster=True)
        self._missed_cue = self.cue

    def _tell_stuck(self, event: events.MessageDelivered | events.MessageDropped) -> None:
        """Say so when the operation being told can't end until the client gives up."""
        operation = self._followed(self._operation)
        if operation is None or self._phase == ANSWERING:
            return
        life = self._account.operations[operation["id"]]
        obstacle = self._account.obstacle(life)
        text: Sentence
        if obstacle is None or not obstacle.is_stuck:
            return
        if (
            obstacle.detail == "dead"
            and type(event) is events.MessageDropped
            and event.source == operation["client"]
        ):
            text, place = unanswered(obstacle.node, operation["client"]), [obstacle.node]
        elif obstacle.reason == "waiting" and obstacle.wait and self._account.is_saved(obstacle.node, life):
            text, place = f"{capital(reasons.stuck(obstacle.wait))}.", obstacle.wait.silent
            if (
                not place
                or self._account.leader(operation["shard"]) in place
                or self._account.rivals(operation["shard"])
            ):
                place = [obstacle.node]  # Or the caption could point at another leader's count.
        else:
            return
        self._phase, self._shard = ANSWERING, operation["shard"]
        until_us = self._sent_us + self._state["settings"]["operation-timeout"]
        topic = ROUTINE if obstacle.reason == "waiting" else None
        self._show(event, text, place, until_us, tone="bad", is_quiet=True, topic=topic)

    def _policy(self, leader: str, operation: Mapping[str, Any]) -> tuple[str, str]:
        own = node["settings"] if (node := self._state["nodes"].get(leader)) else {}
        return policy_and_level({**self._state["settings"], **own}, operation["replication"])

    def _answer(self, node: str, message: ClientReply, operation: Operation) -> Sentence:
        """Say what a node answers, and which rule allows it to."""
        if message.outcome == "refused":
            return self._answer_not_leader(node, message.leader, operation["client"])
        if (answer := ANSWERS.get(message.outcome) or _REFUSALS.get(message.outcome)) is not None:
            return answer.format(node=node, noun=noun_of(operation), key=mention(operation["key"]))
        if operation["kind"] == "read":
            return self._answer_read(node, message.value, operation)
        if message.outcome == "failed":
            return f"{mention(operation['key'])} has another value, so {node} changes nothing."
        account, number = self._account, operation["id"]
        grounds, write = account.confirmations.get(number) or Grounds(node, ()), account.operations[number]
        return acknowledgements.caption(account, grounds, write, *self._policy(node, operation))

    def _answer_not_leader(self, node: str, leader: str | None, client: str) -> Sentence:
        if self._replica(node)["role"] == "leader":
            return f"{node} is handing over, so it takes no new writes."
        if leader is None:
            return f"{node} isn't the leader and doesn't know who is."
        if self._state["settings"]["discovery"] in _ASKS_AGAIN:
            return f"{node} isn't the leader, so it refuses."
        return lambda name: f"{node} isn't the leader. It tells {name(client).name} to ask {leader}."

    def _answer_read(self, node: str, value: str | None, read: Operation) -> str:
        """Say what a read finds. What the node lacks may arrive meanwhile, so that's in the past tense."""
        key, replica = read["key"], self._replica(node)
        found = "nothing" if value is None else assignment(key, value)
        if read["stale"] and (missed := self._account.missed_unsent.get(read["id"])):
            return f"{node} found {found}, because {gaps.not_left(missed)}."
        unapplied = {each["key"] for each in replica["log"] if each["index"] > replica["applied_index"]}
        if read["stale"] and replica["role"] != "leader" and key in unapplied:
            return f"{node} hadn't applied the newest write yet, so the read found {found}."
        if value is None:
            return f"{node} finds no value for {mention(key)}."
        if read["stale"]:
            return f"{node} found {found} in its own copy. It hadn't seen the newest write."
        return f"{node} finds {found} in its own copy."
