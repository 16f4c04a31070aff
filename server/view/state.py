"""The visible state of a run: one JSON document, folded from events.

The picture is what a browser shows and what expressions read. It never asks an actor: an event
carries all that changes, `observe` changes the document and returns the same change as patches, and
whoever applies the patches in order holds the same document. A test compares it with the actors.

A patch is a list: `["=", path, value]` sets, `["-", path]` deletes, `["+", path, value]` appends to a
list, `["<", path, n]` keeps a list's first n, `[">", path, n]` drops a list's first n.
"""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from collections.abc import Callable
from itertools import permutations
from typing import Any, NamedTuple

from server.cluster import commands, events
from server.cluster.acknowledge import Awaited, Condition, SemiSync, condition_of, policy_and_level
from server.cluster.events import Event
from server.cluster.families import family_of
from server.cluster.leadership import DECISIVE, Leadership
from server.cluster.messages import (
    AppendEntries,
    AppendEntriesReply,
    CancelRequest,
    ClientReply,
    ClientRequest,
    ImportKeys,
    InstallSnapshot,
    LogEntry,
    RequestVoteReply,
    Signal,
)
from server.cluster.settings import NODE_LETTERS, SAFETY_SWITCHES
from server.language.facts import replicas_of
from server.systems import SYSTEMS
from server.view.binlog import GTID_EVENTS, Gtids
from server.view.shards import ShardSurvey
from server.view.streaming import SenderSurvey

Patch = list[Any]
Document = dict[str, Any]
Way = tuple[str, str, int]
"""A message's source, target and shard."""

DROPPED_SHOWN_US = 2_000_000
"""How long a message that died stays in the picture, so that its end can be seen."""
SNAPSHOT_SHOWN = 50
"""How many entries behind a snapshot the log of a replica shows that has just installed it."""
DISCARDED_SHOWN = 50
"""How many discarded entries a replica shows."""
MESSAGES_SHOWN = 300
"""With this many messages in flight, further requests of background traffic and their answers are left
out."""
SHARD_ENTRIES_SHOWN = 40
"""Shards divide the shown entries among them, but each log shows up to this many in any case."""


class Confirmation(NamedTuple):
    """The contents of a follower's answer that agrees with its leader."""

    shard: int
    term: int
    match_index: int
    """Up to here, its log equals the leader's …"""
    held_index: int
    """… and up to here, it holds it at the level that counts towards an OK."""


class StateProjection:
    """The document and the fold. `operations_shown` and `entries_shown` bound what it keeps."""

    def __init__(
        self, seed: int, system: str = "textbook", operations_shown: int = 200, entries_shown: int = 400
    ) -> None:
        self.operations_shown = operations_shown
        self.entries_shown = entries_shown
        self.state: Document = {
            "run": {
                "system": system,
                "seed": seed,
                "dialect": SYSTEMS[system].defaults.family.dialect,
                "modified": [],
                **SYSTEMS[system].naming,
            },
            "settings": {},
            "nodes": {},
            "others": [],
            "assignments": [],
            "links": {},
            "groups": None,
            "clients": {},
            "operations": {},
            "messages": {},
            "traffic": None,
            "verdicts": {},
            "command": None,
            "next_node": NODE_LETTERS[0],
            "leaders": [None],
            "led_terms": [0],
            "shards": [],
            "resharding": None,
            "moment": None,
        }
        self._leadership = Leadership()
        self._survey = ShardSurvey(self.state)
        self._is_sharded = False
        self._retired: dict[tuple[str, int], Document] = {}
        """The replicas that have moved away, by node and shard. They keep their logs in case they return."""
        self._senders = SenderSurvey(self.state)
        self._gtids: Gtids | None = None
        self._follower_counts: Counter[int] = Counter()
        self._asking: dict[tuple[str, int], int] = {}
        """When each follower that's asking for votes ahead of an election last began to (pre-vote)."""
        self._patches: list[Patch] = []
        self._dropped: deque[tuple[int, str]] = deque()
        self._lost: dict[Way, tuple[int, int]] = {}
        """Term and index of the last entry that was lost on each way."""
        self._carrying: defaultdict[Way, dict[int, tuple[int, int]]] = defaultdict(dict)
        """For each message with entries on its way: its last entry's term and index."""
        self._confirming: defaultdict[Way, dict[int, Confirmation]] = defaultdict(dict)
        """The followers' agreeing answers on their way to a leader, by message."""
        self._ways: dict[int, Way] = {}
        """The way of each of those messages."""
        self._asked: set[int] = set()
        """The unfinished operations that aren't background traffic."""
        self._asked_for: int | None = None
        """Sequence number of the newest command, if it asked a client for an operation."""
        self._queued: dict[int, str] = {}
        """The busy node that each waiting message is at."""

    def observe(self, event: Event) -> list[Patch]:
        """Fold one event in; returns what changed."""
        self._patches = []
        if self._dropped and self._dropped[0][0] + DROPPED_SHOWN_US < event.at_us:
            self._forget_dropped(event.at_us)
        fold = _FOLDS.get(type(event))
        if fold is not None:
            fold(self, event)
        if self._gtids is not None and type(event) in GTID_EVENTS:
            self._note_gtids(self._gtids, event)
        if type(event) in DECISIVE:
            self._note_leaders(event)
        if type(event) in _CHANGE_ROLES:
            self._note_roles(event)
        if type(event) in _CHANGE_WAITING:
            self._note_waiting()
        if "streaming" in self.state["settings"]:
            for path, shown in self._senders.observe(event):
                self._set(path, shown)
        if self._is_sharded and self._survey.observe(event):
            for name, value in (("shards", self._survey.shards()), ("resharding", self._survey.resharding)):
                if value != self.state[name]:
                    self._set([name], value)
        return self._patches

    def amend(self, path: list[Any], value: Any) -> Patch:
        """Set something that is not an event's business, such as a judge's verdict."""
        self._patches = []
        self._set(path, value)
        return self._patches[0]

    # --- changing the document ----------------------------------------------------------------------

    def _at(self, path: list[Any]) -> Any:
        value: Any = self.state
        for key in path:
            value = value[key]
        return value

    def _set(self, path: list[Any], value: Any) -> None:
        self._at(path[:-1])[path[-1]] = value
        self._patches.append(["=", path, _as_it_is(value)])

    def _add(self, part: str, name: str, record: Document) -> None:
        """Do the same as `_set` for a new record without nested values, in less time."""
        self.state[part][name] = record
        self._patches.append(["=", [part, name], record.copy()])

    def _delete(self, path: list[Any]) -> None:
        del self._at(path[:-1])[path[-1]]
        self._patches.append(["-", path])

    def _append(self, path: list[Any], value: Any) -> None:
        """Append a value that never changes, so that the patch can share it."""
        self._at(path).append(value)
        self._patches.append(["+", path, value])

    def _keep_first(self, path: list[Any], count: int) -> None:
        del self._at(path)[count:]
        self._patches.append(["<", path, count])

    def _drop_first(self, path: list[Any], count: int) -> None:
        del self._at(path)[:count]
        self._patches.append([">", path, count])

    # --- commands, settings, load -------------------------------------------------------------------

    def _on_command(self, event: events.CommandAccepted) -> None:
        self._asked_for = event.sequence if isinstance(event.command, _OPERATIONS) else None

    def _on_setting(self, event: events.SettingChanged) -> None:
        if event.node is not None:
            self._set(["nodes", event.node, "settings", event.setting], event.value)
            return
        for setting, value in event.values.items():
            self._set(["settings", setting], value)
        if event.setting == "transaction-ids" and event.value != "none":
            self._gtids = Gtids(str(event.value))
        if event.setting in SAFETY_SWITCHES:
            is_off = [name for name in SAFETY_SWITCHES if self.state["settings"].get(name) is False]
            if is_off != self.state["run"]["modified"]:
                self._set(["run", "modified"], is_off)
        for name, node in self.state["nodes"].items():
            if event.setting in node["settings"]:
                self._delete(["nodes", name, "settings", event.setting])
        if event.setting == "clients" and event.at_us == 0:
            for number in range(1, int(event.value) + 1):
                client = {
                    "knows": [None],
                    "noticed_us": [None],
                    "cached_until_us": [None],
                    "load": {"write": None, "read": None},
                    "last": None,
                }
                self._set(["clients", str(number)], {**client, "load_commands": {}})

    def _on_load(self, event: events.LoadChanged) -> None:
        self._set(["clients", event.client, "load", event.operation_kind], event.interval_us)

    # --- machines -----------------------------------------------------------------------------------

    def _on_node_added(self, event: events.NodeAdded) -> None:
        if (dialect := family_of(self.state["settings"]).dialect) != self.state["run"]["dialect"]:
            self._set(["run", "dialect"], dialect)
        self._make_room_for(self.state["settings"]["shards"])
        replicas = [
            _empty_replica(event.is_voter) if shard in event.shards else None
            for shard in range(len(self.state["leaders"]))
        ]
        node = {
            "state": "up", "settings": {}, "queue": 0, "busy_percent": 0, "refused": 0, "replicas": replicas,
            "write_percent": 0, "requests_waiting": 0, "strained": False, "fenced": False,
            "voter": event.is_voter and bool(event.shards),
        }  # fmt: skip
        self._set(["nodes", event.node], node)
        later = NODE_LETTERS[NODE_LETTERS.index(event.node) + 1 :]
        if self.state["next_node"] is not None and event.node >= self.state["next_node"]:
            self._set(["next_node"], later[0] if later else None)

    def _on_replica_added(self, event: events.ReplicaAdded) -> None:
        self._make_room_for(event.shard + 1)
        replica = self._retired.pop((event.node, event.shard), None) or _empty_replica(event.is_voter)
        self._set(["nodes", event.node, "replicas", event.shard], replica)
        self._note_voter(event.node)

    def _on_replica_removed(self, event: events.ReplicaRemoved) -> None:
        self._clear_timer(event.node, event.shard)
        path = ["nodes", event.node, "replicas", event.shard]
        idle = {"role": "follower", "voter": False, "leaving": False, "votes": [], "follower_number": None}
        self._retired[event.node, event.shard] = self._at(path) | idle
        self._set(path, None)
        self._note_voter(event.node)

    def _make_room_for(self, shard_count: int) -> None:
        """Extend every list that has a place for each shard."""
        for _ in range(len(self.state["leaders"]), shard_count):
            self._is_sharded = True
            self._append(["leaders"], None)
            self._append(["led_terms"], 0)
            for name in self.state["nodes"]:
                self._append(["nodes", name, "replicas"], None)
            for name in self.state["clients"]:
                for field in ("knows", "noticed_us", "cached_until_us"):
                    self._append(["clients", name, field], None)

    def _held(self, node: str, shard: int) -> Document | None:
        """Return a node's replica, or None if the node has left or the replica has moved."""
        machine = self.state["nodes"].get(node)
        return machine["replicas"][shard] if machine else None

    def _shards_on(self, node: str) -> list[int]:
        return [shard for shard, replica in enumerate(self.state["nodes"][node]["replicas"]) if replica]

    def _note_roles(self, event: Any) -> None:
        """Update follower numbers and lanes in the event's shard or, if it's about a machine, in all."""
        for shard in [event.shard] if hasattr(event, "shard") else range(len(self.state["leaders"])):
            if type(event) in _END_ASKING:
                self._asking.pop((event.node, shard), None)
            self._number_followers(shard)
            self._note_lanes(shard)

    def _number_followers(self, shard: int) -> None:
        """Give each new follower a number, once there's a leader. An old leader takes its successor's."""
        leader, replicas = self.state["leaders"][shard], replicas_of(self.state, shard)
        if leader is None:
            return
        for name, replica in replicas.items():
            if replica["follower_number"] is not None or replica["role"] == "leader":
                continue
            number = replicas[leader]["follower_number"]
            if number is not None:
                self._set_replica(leader, shard, "follower_number", None)
            else:
                self._follower_counts[shard] += 1
                number = self._follower_counts[shard]
            self._set_replica(name, shard, "follower_number", number)

    def _on_node_admitted(self, event: events.NodeAdmitted) -> None:
        self._set_replica(event.node, event.shard, "voter", True)
        self._note_voter(event.node)

    def _on_node_dismissed(self, event: events.NodeDismissed) -> None:
        self._set_replica(event.node, event.shard, "voter", False)
        self._set_replica(event.node, event.shard, "leaving", event.is_leaving)
        self._note_voter(event.node)

    def _note_voter(self, name: str) -> None:
        node = self.state["nodes"][name]
        if any(each["voter"] for each in node["replicas"] if each is not None) != node["voter"]:
            self._set(["nodes", name, "voter"], not node["voter"])

    def _on_node_removed(self, event: events.NodeRemoved) -> None:
        self._delete(["nodes", event.node])

    def _on_node_killed(self, event: events.NodeKilled) -> None:
        self._set(["nodes", event.node, "state"], "dead")
        for shard in self._shards_on(event.node):
            self._clear_timer(event.node, shard)
            self._set_replica(event.node, shard, "handing_over_to", None)

    def _on_node_restarted(self, event: events.NodeRestarted) -> None:
        self._set(["nodes", event.node, "fenced"], False)
        self._set(["nodes", event.node, "state"], "up")
        for shard in self._shards_on(event.node):
            self._set_replica(event.node, shard, "role", "follower")
            self._set_replica(event.node, shard, "leader", None)
            self._set_replica(event.node, shard, "votes", [])
            self._set_replica(event.node, shard, "progress", {})

    def _on_node_fenced(self, event: events.NodeFenced) -> None:
        self._set(["nodes", event.node, "fenced"], True)

    def _on_node_paused(self, event: events.NodePaused) -> None:
        self._set(["nodes", event.node, "state"], "paused")

    def _on_node_resumed(self, event: events.NodeResumed) -> None:
        self._set(["nodes", event.node, "state"], "up")

    def _on_measured(self, event: events.NodeMeasured) -> None:
        for name in ("busy_percent", "write_percent", "requests_waiting", "strained"):
            if self.state["nodes"][event.node][name] != getattr(event, name):
                self._set(["nodes", event.node, name], getattr(event, name))

    # --- network ------------------------------------------------------------------------------------

    def _on_link(self, source: str, target: str, **changes: Any) -> None:
        name = f"{source}>{target}"
        whole = {"cut": False, "latency_us": None, "loss_percent": 0}
        link = {**whole, **self.state["links"].get(name, {}), **changes}
        if link != whole:
            self._set(["links", name], link)
        elif name in self.state["links"]:
            self._delete(["links", name])

    def _on_link_cut(self, event: events.LinkCut) -> None:
        self._on_link(event.source, event.target, cut=True)

    def _on_link_healed(self, event: events.LinkHealed) -> None:
        self._on_link(event.source, event.target, cut=False)
        groups, links = self.state["groups"] or [], self.state["links"]
        across = {f"{a}>{b}" for one, other in permutations(groups, 2) for a in one for b in other}
        is_whole = not any(links[name]["cut"] for name in across & links.keys())
        if is_whole and f"{event.source}>{event.target}" in across:
            self._set(["groups"], None)

    def _on_link_changed(self, event: events.LinkChanged) -> None:
        self._on_link(
            event.source, event.target, latency_us=event.latency_us, loss_percent=event.loss_percent
        )

    def _on_partitioned(self, event: events.NetworkPartitioned) -> None:
        self._set(["groups"], [list(group) for group in event.groups])

    def _on_network_healed(self, event: events.NetworkHealed) -> None:
        if self.state["groups"] is not None:
            self._set(["groups"], None)

    def _on_sent(self, event: events.MessageSent) -> None:
        message = event.message
        is_crowded = len(self.state["messages"]) >= MESSAGES_SHOWN
        if is_crowded and isinstance(message, _OF_CLIENTS) and message.operation not in self._asked:
            return
        shown: Document = {
            "id": event.message_id, "kind": message.kind, "source": event.source, "target": event.target,
            "sent_us": event.at_us, "arrives_us": event.arrives_at_us, "label": message.label,
            "lane": None, "term": None, "count": 0, "operation": None, "success": None, "dropped_us": None,
            "reason": None, "shard": event.shard,
        }  # fmt: skip
        entries: list[LogEntry] = getattr(message, "entries", [])
        if len(entries) > 1:
            shown["first"], shown["more"] = entries[0].label, len(entries) - 1
        if isinstance(message, _OF_CLIENTS):
            shown["operation"] = message.operation
            if isinstance(message, ClientReply) and message.outcome == "ok" and message.value is not None:
                shown["value"] = message.value
        elif isinstance(message, Signal):
            shown["routine"] = message.is_routine
        elif not isinstance(message, ImportKeys):
            is_answer = isinstance(message, AppendEntriesReply | RequestVoteReply)
            speaker = self._held(event.target if is_answer else event.source, event.shard)
            shown["lane"] = speaker["lane"] if speaker else None
            shown["term"] = message.term
        if isinstance(message, AppendEntries):
            shown["count"] = self._news(event, message)
            next_index = message.previous_index + len(message.entries) + 1
            self._set_progress(event.source, event.shard, event.target, "next", next_index)
        elif isinstance(message, InstallSnapshot):
            shown["count"] = 1
        elif isinstance(message, AppendEntriesReply):
            shown["success"] = message.success
            if message.success:
                held = {"received": message.received_index, "flushed": message.flushed_index}
                held_index = held.get(policy_and_level(self.state["settings"])[1], message.applied_index)
                shown["count"] = max(
                    0, held_index - self._told_index(event.source, event.target, event.shard)
                )
                way = self._ways[event.message_id] = (event.source, event.target, event.shard)
                told = Confirmation(event.shard, message.term, message.received_index, held_index)
                self._confirming[way][event.message_id] = told
        elif isinstance(message, RequestVoteReply):
            shown["success"] = message.granted
        elif isinstance(message, ClientReply):
            shown["success"] = message.kind == "ok"
        self._add("messages", str(event.message_id), shown)

    def _on_queued(self, event: events.MessageQueued) -> None:
        self._hide(event.message_id)
        self._queued[event.message_id] = event.target
        self._set(["nodes", event.target, "queue"], self.state["nodes"][event.target]["queue"] + 1)

    def _leave_queue(self, message_id: int) -> bool:
        """Take a message out of its target's queue. Return False if it isn't in one."""
        node = self._queued.pop(message_id, None)
        if node in self.state["nodes"]:
            self._set(["nodes", node, "queue"], self.state["nodes"][node]["queue"] - 1)
        return node is not None

    def _on_delivered(self, event: events.MessageDelivered) -> None:
        if not self._leave_queue(event.message_id):
            self._hide(event.message_id)
        told = self._end_way(event.message_id)
        if told is None or event.target not in self.state["nodes"]:
            return
        leader = self.state["nodes"][event.target]["replicas"][told.shard]
        if leader["role"] == "leader" and leader["term"] == told.term:
            known = leader["progress"].get(event.source, {"match": 0, "held": 0})
            for field, index in (("match", told.match_index), ("held", told.held_index)):
                self._set_progress(event.target, told.shard, event.source, field, max(index, known[field]))

    def _hide(self, message_id: int) -> None:
        name = str(message_id)
        if self.state["messages"].pop(name, None) is not None:
            self._patches.append(["-", ["messages", name]])

    def _end_way(self, message_id: int) -> Confirmation | None:
        """Forget a message between nodes, and return what it confirms, if anything."""
        way = self._ways.pop(message_id, None)
        if way is None:
            return None
        self._carrying[way].pop(message_id, None)
        return self._confirming[way].pop(message_id, None)

    def _news(self, event: events.MessageSent, message: AppendEntries) -> int:
        """Return how many of a message's entries its target neither has nor is about to get.

        Entries that were lost on the way only count again once they can get through."""
        if (replica := self._held(event.target, event.shard)) is None:
            return 0
        first_index = replica["log"][0]["index"] if replica["log"] else 1
        way = (event.source, event.target, event.shard)
        coming = max(self._carrying[way].values(), default=(0, 0))
        link = self.state["links"].get(f"{event.source}>{event.target}")
        if self.state["nodes"][event.target]["state"] == "dead" or (link and link["cut"]):
            coming = max(coming, self._lost.get(way, (0, 0)))

        def lacks(term: int, index: int) -> bool:
            position = index - first_index
            # The document drops a log's oldest entries, but the node still has them.
            has_it = position < 0 or (
                position < len(replica["log"]) and replica["log"][position]["term"] == term
            )
            return not has_it and (term, index) > coming

        fresh = sum(lacks(entry.term, entry.index) for entry in message.entries)
        # After a gap, the target will refuse these entries.
        if message.entries and not lacks(message.previous_term, message.previous_index):
            last = message.entries[-1]
            self._ways[event.message_id] = way
            self._carrying[way][event.message_id] = (last.term, last.index)
        return fresh

    def _told_index(self, follower: str, leader: str, shard: int) -> int:
        """Return up to where a follower has told a leader that it holds the log.

        This includes answers that are still on their way. A leader that has left knows nothing."""
        if (replica := self._held(leader, shard)) is None:
            return 0
        progress = replica["progress"]
        known: int = progress.get(follower, {}).get("held", 0)
        way = (follower, leader, shard)
        return max([known, *(each.held_index for each in self._confirming[way].values())])

    def _set_progress(self, leader: str, shard: int, follower: str, field: str, index: int) -> None:
        """Note what a leader knows of a follower: the next entry to send, and how far their logs match."""
        progress = self.state["nodes"][leader]["replicas"][shard]["progress"]
        if follower not in progress:
            path = ["nodes", leader, "replicas", shard, "progress", follower]
            self._set(path, {"next": index if field == "next" else 1, "match": 0, "held": 0})
        if progress[follower][field] != index:
            self._set(["nodes", leader, "replicas", shard, "progress", follower, field], index)

    def _on_dropped(self, event: events.MessageDropped) -> None:
        if (way := self._ways.get(event.message_id)) and (last := self._carrying[way].get(event.message_id)):
            self._lost[way] = last
        self._end_way(event.message_id)
        name = str(event.message_id)
        if self._leave_queue(event.message_id) or name not in self.state["messages"]:
            return
        self._set(["messages", name, "dropped_us"], event.at_us)
        self._set(["messages", name, "reason"], event.reason)
        self._dropped.append((event.at_us, name))

    def _forget_dropped(self, now_us: int) -> None:
        while self._dropped and self._dropped[0][0] + DROPPED_SHOWN_US < now_us:
            self._delete(["messages", self._dropped.popleft()[1]])

    def _on_delayed(self, event: events.MessageDelayed) -> None:
        if str(event.message_id) in self.state["messages"]:
            self._set(["messages", str(event.message_id), "arrives_us"], event.arrives_at_us)

    # --- roles and terms ----------------------------------------------------------------------------

    def _set_replica(self, node: str, shard: int, field: str, value: Any) -> None:
        """Set a field of a replica; nothing happens when it has that value."""
        replica = self.state["nodes"][node]["replicas"][shard]
        if replica[field] != value:
            replica[field] = value
            path = ["nodes", node, "replicas", shard, field]
            self._patches.append(["=", path, _as_it_is(value)])

    def _clear_timer(self, node: str, shard: int) -> None:
        self._set_replica(node, shard, "election_at_us", None)
        self._set_replica(node, shard, "election_set_us", None)

    def _on_term(self, event: events.TermAdvanced) -> None:
        self._set_replica(event.node, event.shard, "term", event.term)

    def _on_timer(self, event: events.ElectionTimerSet) -> None:
        is_set = event.fires_at_us is not None
        self._set_replica(event.node, event.shard, "election_at_us", event.fires_at_us)
        self._set_replica(event.node, event.shard, "election_set_us", event.at_us if is_set else None)
        if self._asking.get((event.node, event.shard), event.at_us) < event.at_us:
            del self._asking[event.node, event.shard]
            self._note_lanes(event.shard)

    def _on_election(self, event: events.ElectionStarted) -> None:
        self._set_replica(event.node, event.shard, "role", "candidate")
        self._set_replica(event.node, event.shard, "votes", [event.node])
        self._set_replica(event.node, event.shard, "ballots", {})

    def _on_pre_vote(self, event: events.PreVoteStarted) -> None:
        self._asking[event.node, event.shard] = event.at_us
        self._set_replica(event.node, event.shard, "ballots", {})

    def _on_ballot(self, event: events.VoteGranted | events.VoteRefused) -> None:
        candidate = self._held(event.candidate, event.shard)
        if candidate and candidate["lane"] is not None and candidate["term"] == event.term:
            path = ["nodes", event.candidate, "replicas", event.shard, "ballots", event.node]
            self._set(path, isinstance(event, events.VoteGranted))

    def _on_vote_counted(self, event: events.VoteCounted) -> None:
        self._set_replica(event.node, event.shard, "votes", list(event.votes))

    def _on_leader_started(self, event: events.LeaderStarted) -> None:
        if event.term > self.state["led_terms"][event.shard]:
            self._set(["led_terms", event.shard], event.term)
        self._set_replica(event.node, event.shard, "role", "leader")
        self._set_replica(event.node, event.shard, "leader", event.node)
        self._set_replica(event.node, event.shard, "votes", list(event.votes))
        self._set_replica(event.node, event.shard, "progress", {})
        self._set_replica(event.node, event.shard, "semi_sync", None)
        self._clear_timer(event.node, event.shard)
        if event.how == "initial":
            for client in self.state["clients"]:
                self._set(["clients", client, "knows", event.shard], event.node)

    def _on_semi_sync_adjusted(self, event: events.SemiSyncAdjusted) -> None:
        condition = event.condition
        shown = None if condition is None else {"needed": condition.needed, "nodes": list(condition.nodes)}
        self._set_replica(event.node, event.shard, "semi_sync", shown)

    def _note_lanes(self, shard: int) -> None:
        """Give each leader and candidate a lane of its own, which it keeps while it speaks.

        A leader that's elected from another lane moves to the first once it's the only one to speak."""
        nodes, replicas = self.state["nodes"], replicas_of(self.state, shard)
        speaking = [
            name
            for name, replica in replicas.items()
            if nodes[name]["state"] != "dead"
            and (replica["role"] != "follower" or (name, shard) in self._asking)
        ]
        for name in [each for each in replicas if each not in speaking]:
            self._set_replica(name, shard, "lane", None)
        if len(speaking) == 1 and replicas[speaking[0]]["role"] == "leader":
            self._set_replica(speaking[0], shard, "lane", 0)
        for name in speaking:
            if replicas[name]["lane"] is None:
                taken = {replicas[other]["lane"] for other in speaking}
                free = next(lane for lane in range(len(speaking)) if lane not in taken)
                self._set_replica(name, shard, "lane", free)

    def _note_leaders(self, event: Event) -> None:
        """Keep `leaders` up to date: by shard, the node that leads it."""
        self._leadership.observe(event)
        for shard, known in enumerate(self.state["leaders"]):
            leader = self._leadership.leader(shard)
            if leader != known:
                self._set(["leaders", shard], leader)
                for name, client in self.state["clients"].items() if leader else ():
                    noticed_us = 0 if client["knows"][shard] == leader else None
                    self._set(["clients", name, "noticed_us", shard], noticed_us)

    def _on_stepped_down(self, event: events.LeaderStepped) -> None:
        self._set_replica(event.node, event.shard, "role", "follower")
        self._set_replica(event.node, event.shard, "votes", [])
        self._set_replica(event.node, event.shard, "handing_over_to", None)
        self._set_replica(event.node, event.shard, "progress", {})
        self._clear_timer(event.node, event.shard)

    def _on_recognised(self, event: events.LeaderRecognised) -> None:
        self._set_replica(event.node, event.shard, "leader", event.leader)

    def _on_hand_over_started(self, event: events.HandOverStarted) -> None:
        self._set_replica(event.node, event.shard, "handing_over_to", event.successor)

    def _on_hand_over_ended(self, event: events.HandOverEnded) -> None:
        self._set_replica(event.node, event.shard, "handing_over_to", None)

    # --- the log and the store ----------------------------------------------------------------------

    def _on_entry(self, event: events.EntryAppended | events.EntryReceived) -> None:
        path = ["nodes", event.node, "replicas", event.shard, "log"]
        self._append(path, _shown(event.entry))
        most = max(
            self.entries_shown // len(self.state["leaders"]), min(self.entries_shown, SHARD_ENTRIES_SHOWN)
        )
        if len(self._at(path)) > most:
            self._drop_first(path, most // 2)
        name = str(event.entry.operation)
        if isinstance(event, events.EntryAppended) and name in self.state["operations"]:
            self._set(["operations", name, "index"], event.entry.index)
            self._set(["operations", name, "term"], event.entry.term)

    def _on_flushed(self, event: events.LogFlushed) -> None:
        self._set_replica(event.node, event.shard, "flushed_index", event.index)

    def _on_commit(self, event: events.CommitAdvanced) -> None:
        self._set_replica(event.node, event.shard, "commit_index", event.index)

    def _on_applied(self, event: events.EntryApplied | events.EntryRevealed) -> None:
        if type(event) is events.EntryApplied:
            self._set_replica(event.node, event.shard, "applied_index", event.index)
        if event.changed and event.key is not None:
            path = ["nodes", event.node, "replicas", event.shard, "store", event.key]
            if event.value is None:
                self._delete(path)
            else:
                self._set(path, {"value": event.value, "index": event.index, "term": event.term})

    def _on_truncated(self, event: events.LogTruncated) -> None:
        path = ["nodes", event.node, "replicas", event.shard]
        replica = self._at(path)
        log = replica["log"]
        first_index = log[0]["index"] if log else event.from_index
        self._keep_first([*path, "log"], max(0, event.from_index - first_index))
        for entry in event.entries[-DISCARDED_SHOWN:] if event.reason != "errant" else ():
            self._append([*path, "discarded"], {**_shown(entry), "reason": event.reason})
        if len(replica["discarded"]) > DISCARDED_SHOWN:
            self._drop_first([*path, "discarded"], len(replica["discarded"]) - DISCARDED_SHOWN)
        end = event.from_index - 1
        for mark in ("flushed_index", "commit_index"):
            self._set_replica(event.node, event.shard, mark, min(replica[mark], end))

    def _on_snapshot(self, event: events.SnapshotInstalled) -> None:
        """Show the newest entries behind the snapshot, which the node's own log no longer lists."""
        leader = self.state["nodes"][event.leader]["replicas"][event.shard]
        behind = [entry for entry in leader["log"] if entry["index"] <= event.index]
        self._set_replica(event.node, event.shard, "log", behind[-SNAPSHOT_SHOWN:])
        for mark in ("flushed_index", "commit_index", "applied_index"):
            self._set_replica(event.node, event.shard, mark, event.index)

    def _note_gtids(self, gtids: Gtids, event: Any) -> None:
        path = ["nodes", event.node, "replicas", 0]
        for name, value in gtids.observe(event).items():
            self._set([*path, name], list(map(_shown, value)) if name == "errant" else value)

    def _on_rebuilt(self, event: events.StoreRebuilt) -> None:
        self._set_replica(event.node, event.shard, "applied_index", event.applied_index)
        self._set_replica(event.node, event.shard, "commit_index", event.commit_index)
        store = {
            key: {"value": value, "index": index, "term": term} for key, value, index, term in event.store
        }
        self._set_replica(event.node, event.shard, "store", store)

    # --- operations ---------------------------------------------------------------------------------

    def _note_waiting(self) -> None:
        """Note which followers the newest write of each client still waits for."""
        for client in self.state["clients"].values():
            operation = self.state["operations"].get(str(client["last"]))
            if operation is None or operation["index"] is None:
                continue
            found = self._awaited(operation) if operation["outcome"] == "pending" else None
            waits_for = None if found is None else {"more": found.more, "nodes": list(found.nodes)}
            if waits_for != operation["waits_for"]:
                self._set(["operations", str(operation["id"]), "waits_for"], waits_for)

    def _awaited(self, operation: Document) -> Awaited | None:
        """Return what an appended write waits for; None if its entry has no leader any more."""
        settings, nodes, shard = self.state["settings"], self.state["nodes"], operation["shard"]
        leader = self.state["leaders"][shard]
        if leader is None:
            return None
        settings = {**settings, **own} if (own := nodes[leader]["settings"]) else settings
        replication, level = policy_and_level(settings, operation["replication"])
        mark = {"flushed": "flushed_index", "applied": "applied_index"}.get(level)

        def holds(node: str, mark: str | None = mark) -> bool:
            replica = nodes[node]["replicas"][shard]
            log, index = replica["log"], operation["index"]
            position = index - log[0]["index"] if log else 0
            has_entry = 0 <= position < len(log) and log[position]["term"] == operation["term"]
            return has_entry and (mark is None or index <= replica[mark])

        if not holds(leader, mark and "flushed_index"):
            return None
        followers = tuple(
            name for name, each in replicas_of(self.state, shard).items() if each["voter"] and name != leader
        )
        rule = SemiSync(settings["semi-sync-followers"], settings["semi-sync-nodes"])
        shown = nodes[leader]["replicas"][shard]["semi_sync"]
        adjusted = None if shown is None else Condition(shown["needed"], tuple(shown["nodes"]))
        condition = condition_of(replication, followers, rule, adjusted)
        return condition.awaited([name for name in followers if holds(name)])

    def _on_operation_started(self, event: events.OperationStarted) -> None:
        operations = self.state["operations"]
        if len(operations) >= self.operations_shown:
            # Heavy traffic mustn't push out an operation that somebody is waiting for.
            spare = (name for name, each in operations.items() if each["id"] not in self._asked)
            self._delete(["operations", next(spare, None) or next(iter(operations))])
        name = str(event.operation)
        operation = {
            "id": event.operation, "client": event.client, "kind": event.operation_kind, "key": event.key,
            "value": event.value, "expected": event.expected, "target": event.target, "attempts": 1,
            "replication": event.replication, "background": event.cause != self._asked_for,
            "called_us": event.at_us, "returned_us": None, "outcome": "pending", "result": None,
            "version": 0, "node": None, "index": None, "term": None, "acknowledged_us": None,
            "lost": False, "lost_because": None, "stale": None, "staleness": None, "waits_for": None,
            "shard": event.shard,
        }  # fmt: skip
        self._add("operations", name, operation)
        if not operation["background"]:
            self._asked.add(event.operation)
        self._set(["clients", event.client, "last"], event.operation)

    def _on_learned(self, event: events.LeaderLearned) -> None:
        self._set(["clients", event.client, "knows", event.shard], event.leader)
        if event.cached_until_us is not None:
            self._set(["clients", event.client, "cached_until_us", event.shard], event.cached_until_us)
        path = ["clients", event.client, "noticed_us", event.shard]
        if event.after_us is not None and self._at(path) is None:
            self._set(path, event.after_us)

    def _on_retried(self, event: events.OperationRetried) -> None:
        name = str(event.operation)
        if name in self.state["operations"]:
            self._set(["operations", name, "attempts"], event.attempt)
            self._set(["operations", name, "target"], event.target)
            self._set(["operations", name, "shard"], event.shard)

    def _on_refused(self, event: events.RequestRefused) -> None:
        if event.reason == "queue full":
            self._set(["nodes", event.node, "refused"], self.state["nodes"][event.node]["refused"] + 1)

    def _on_operation_ended(self, event: events.OperationEnded) -> None:
        self._asked.discard(event.operation)
        name = str(event.operation)
        operation = self.state["operations"].get(name)
        if operation is None:
            return
        ending = {
            "outcome": event.outcome, "returned_us": event.at_us, "result": event.value,
            "version": event.version, "node": event.node,
        }  # fmt: skip
        if event.outcome == "ok" and operation["kind"] != "read":
            ending["acknowledged_us"] = event.at_us
        operation |= ending
        self._patches += [["=", ["operations", name, field], value] for field, value in ending.items()]


def _empty_replica(is_voter: bool) -> Document:
    return {
        "role": "follower", "term": 1, "leader": None, "voter": is_voter, "leaving": False,
        "follower_number": None, "lane": None, "votes": [], "ballots": {}, "handing_over_to": None,
        "election_at_us": None, "election_set_us": None, "log": [], "flushed_index": 0, "commit_index": 0,
        "applied_index": 0, "store": {}, "discarded": [], "progress": {}, "semi_sync": None,
    }  # fmt: skip


def _shown(entry: LogEntry) -> Document:
    """Return an entry without its members: the nodes show who belongs to the cluster."""
    return {
        "index": entry.index, "term": entry.term, "kind": entry.kind, "key": entry.key, "value": entry.value,
        "expected": entry.expected, "operation": entry.operation, "label": entry.label,
    }  # fmt: skip


_FOLDS: dict[type[Event], Callable[[StateProjection, Any], None]] = {
    events.CommandAccepted: StateProjection._on_command,
    events.SettingChanged: StateProjection._on_setting,
    events.LoadChanged: StateProjection._on_load,
    events.NodeAdded: StateProjection._on_node_added,
    events.ActorAdded: lambda picture, event: picture._append(["others"], event.address),
    events.ReplicaAdded: StateProjection._on_replica_added,
    events.ReplicaRemoved: StateProjection._on_replica_removed,
    events.NodeAdmitted: StateProjection._on_node_admitted,
    events.NodeDismissed: StateProjection._on_node_dismissed,
    events.NodeRemoved: StateProjection._on_node_removed,
    events.NodeKilled: StateProjection._on_node_killed,
    events.NodeRestarted: StateProjection._on_node_restarted,
    events.NodeFenced: StateProjection._on_node_fenced,
    events.NodePaused: StateProjection._on_node_paused,
    events.NodeResumed: StateProjection._on_node_resumed,
    events.LinkCut: StateProjection._on_link_cut,
    events.LinkHealed: StateProjection._on_link_healed,
    events.LinkChanged: StateProjection._on_link_changed,
    events.NetworkPartitioned: StateProjection._on_partitioned,
    events.NetworkHealed: StateProjection._on_network_healed,
    events.NodeMeasured: StateProjection._on_measured,
    events.MessageSent: StateProjection._on_sent,
    events.MessageQueued: StateProjection._on_queued,
    events.MessageDelivered: StateProjection._on_delivered,
    events.MessageDropped: StateProjection._on_dropped,
    events.MessageDelayed: StateProjection._on_delayed,
    events.TermAdvanced: StateProjection._on_term,
    events.ElectionTimerSet: StateProjection._on_timer,
    events.PreVoteStarted: StateProjection._on_pre_vote,
    events.ElectionStarted: StateProjection._on_election,
    events.VoteGranted: StateProjection._on_ballot,
    events.VoteRefused: StateProjection._on_ballot,
    events.VoteCounted: StateProjection._on_vote_counted,
    events.LeaderStarted: StateProjection._on_leader_started,
    events.SemiSyncAdjusted: StateProjection._on_semi_sync_adjusted,
    events.LeaderStepped: StateProjection._on_stepped_down,
    events.LeaderRecognised: StateProjection._on_recognised,
    events.HandOverStarted: StateProjection._on_hand_over_started,
    events.HandOverEnded: StateProjection._on_hand_over_ended,
    events.EntryAppended: StateProjection._on_entry,
    events.EntryReceived: StateProjection._on_entry,
    events.LogFlushed: StateProjection._on_flushed,
    events.CommitAdvanced: StateProjection._on_commit,
    events.EntryApplied: StateProjection._on_applied,
    events.EntryRevealed: StateProjection._on_applied,
    events.LogTruncated: StateProjection._on_truncated,
    events.SnapshotInstalled: StateProjection._on_snapshot,
    events.StoreRebuilt: StateProjection._on_rebuilt,
    events.LeaderLearned: StateProjection._on_learned,
    events.OperationStarted: StateProjection._on_operation_started,
    events.OperationRetried: StateProjection._on_retried,
    events.RequestRefused: StateProjection._on_refused,
    events.OperationEnded: StateProjection._on_operation_ended,
}
"""How each kind of event changes the document; the others change nothing that is seen."""

_OF_CLIENTS = (ClientRequest, CancelRequest, ClientReply)
_OPERATIONS = (commands.Write, commands.CompareAndSet, commands.Delete, commands.Read)

_END_ASKING = frozenset({events.ElectionStarted, events.LeaderStarted, events.NodeKilled, events.NodeRemoved})
"""Events that end a node's pre-vote."""

_CHANGE_ROLES = frozenset(
    {
        events.NodeAdded,
        events.ReplicaAdded,
        events.ReplicaRemoved,
        events.NodeRemoved,
        events.NodeKilled,
        events.NodeRestarted,
        events.PreVoteStarted,
        events.ElectionStarted,
        events.LeaderStarted,
        events.LeaderStepped,
    }
)
"""Events after which nodes may have other roles, follower numbers or lanes."""

_CHANGE_WAITING = frozenset(
    {
        events.EntryAppended,
        events.EntryReceived,
        events.LogFlushed,
        events.EntryApplied,
        events.SettingChanged,
        events.SendersChanged,
        events.NodeAdmitted,
        events.NodeDismissed,
        events.NodeRemoved,
        events.LeaderStarted,
        events.OperationEnded,
    }
)
"""Events after which a write may wait for other followers than before."""


def _as_it_is(value: Any) -> Any:
    """Return a copy of a value for a patch, since later events change the original."""
    kind = type(value)
    if kind is dict:
        copied = value.copy()
        for key, item in value.items():
            if type(item) is dict or type(item) is list:
                copied[key] = _as_it_is(item)
        return copied
    return [_as_it_is(item) for item in value] if kind is list else value
