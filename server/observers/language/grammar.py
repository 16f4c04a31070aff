"""The table of commands, which drives parsing, printing, help and completion.

A row's `rule` is the syntax of a command: plain words, slots (`<slot>` or `<field:slot>`) and optional
parts (`[…]`). Optional parts can come in any order and are printed in the table's order.
"""

from __future__ import annotations

import re
from dataclasses import MISSING, dataclass, field, fields
from typing import Any, Literal, NamedTuple

from server.observers.language.evaluation import Expression
from server.observers.language.slots import SLOTS, Slot
from server.simulator.cluster import commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.settings import SECOND


@dataclass(frozen=True, slots=True)
class Directive:
    """Base of the lines that control a run but aren't commands to the cluster."""


@dataclass(frozen=True, slots=True)
class Wait(Directive):
    """`wait 2s`: let virtual time pass."""

    time_us: int


@dataclass(frozen=True, slots=True)
class WaitUntil(Directive):
    """`wait until leader == B within 10s`: let time pass until it's true, or fail after the time given."""

    expression: Expression
    within_us: int = 60 * SECOND


@dataclass(frozen=True, slots=True)
class Expect(Directive):
    """`expect lost == 0`: check that it's true now."""

    expression: Expression


@dataclass(frozen=True, slots=True)
class ExpectRefusal(Directive):
    """`expect refusal "synchronous" of switchover C`: give a command, and check that it's refused."""

    says: str
    """Words that the refusal must contain, in any case; empty if any refusal will do."""
    line: str
    """The command. It's kept as text, because some are refused while they're being read."""


@dataclass(frozen=True, slots=True)
class SlotFields:
    """A slot in a row, and the fields of the command that it fills."""

    slot: Slot
    fields: tuple[str, ...]


@dataclass(frozen=True, slots=True)
class Tail:
    """An optional part: its keyword, if it has one, and its place."""

    keyword: str | None
    place: SlotFields


class Plain(NamedTuple):
    """A command in plain words, for buttons and *Why?*: `Plain("shut", "{node} down", "shut")`."""

    verb: str
    rest: str = "{node}"
    """The words after the verb. A name in braces is a field of the command, or one from `imperatives.py`."""
    past: str = ""
    """The verb's past tense, if that isn't made by adding `ed`."""


_NO_WORDS = Plain("", "")

Effect = Literal["fault", "disturbance", "repair", "lasting"]
"""A command's effect on a cluster:

- A `fault` breaks something, such as `kill`. A slide's "what if" stops before it.
- A `disturbance` can cause trouble without breaking anything, such as `promote`. A link's preview names it.
- A `repair` undoes a fault, such as `restart`. *Why?* only suspects it along with that fault.
- A `lasting` change stays in force in a healthy cluster, such as `set`. *Why?* suspects it however old it is.
"""


@dataclass(frozen=True, slots=True)
class Row:
    """One form of one command."""

    group: str
    make: type[Command] | type[Directive]
    rule: str
    says: str
    examples: tuple[str, ...]
    fixed: dict[str, Any] = field(default_factory=dict)
    """Fields whose values follow from the form itself."""
    parts: list[str | SlotFields] = field(default_factory=list)
    """The required parts, in order: words and places."""
    tails: list[Tail] = field(default_factory=list)
    plain: Plain = _NO_WORDS
    """Only a directive has none."""
    effects: tuple[Effect, ...] = ()

    def __post_init__(self) -> None:
        for match in _RULE.finditer(self.rule):
            if match["word"]:
                self.parts.append(match["word"])
            elif match["name"]:
                self.parts.append(_place(match["name"]))
            else:
                self.tails.append(Tail(match["keyword"], _place(match["optional"])))

    @property
    def form(self) -> str:
        """The rule as shown in help, with the slots' plain names."""
        form = _NAME.sub(lambda match: SLOTS[match[1].split(":")[-1]].form, self.rule)
        return form.replace(" ]", "]")

    @property
    def words(self) -> tuple[str, ...]:
        """The plain words it begins with."""
        first_place = next((at for at, part in enumerate(self.parts) if isinstance(part, SlotFields)), None)
        return tuple(str(part) for part in self.parts[:first_place])

    def left_out(self, place: SlotFields) -> bool:
        """Return whether the command has defaults for all fields of this place."""
        return all(name in self.defaults() for name in place.fields)

    def defaults(self) -> dict[str, Any]:
        """Return the defaults of the command's optional fields."""
        return {item.name: item.default for item in fields(self.make) if item.default is not MISSING}


_RULE = re.compile(
    r"\[(?:(?P<keyword>\w+)\s)?<(?P<optional>[\w:]+)>\] | <(?P<name>[\w:]+)> | (?P<word>[\w>-]+)", re.VERBOSE
)
_NAME = re.compile(r"<([\w:]+)>")


def _place(name: str) -> SlotFields:
    field_name, _, slot_name = name.rpartition(":")
    slot = SLOTS[slot_name]
    return SlotFields(slot, slot.fields or (field_name or slot_name,))


ROWS = (
    Row("operations", commands.Write,
        "write <key:assigned> <value> [by <client>] [to <to:node>] [as <replication>]",
        "Write a value, to the leader the client knows or to the node you name. With as, only "
        'this write follows another replication policy. Text with spaces needs quotes: "hello world".',
        ("write x 1", "write x 1 by 2", "write x 1 to B", "write x 1 as async"),
        plain=Plain("write", "{assignment}{to}", "wrote")),
    Row("operations", commands.Read, "read <key> [by <client>] [from <source>]",
        "Read a key, from the node you name or as the setting reads says.",
        ("read x", "read x by 2 from C", "read x from any"), plain=Plain("read", "{key}{from}", "read")),
    Row("operations", commands.CompareAndSet,
        "cas <key> <expected> <value> [by <client>] [to <to:node>] [as <replication>]",
        "Compare and set: write the value only if the key has the expected one (none: no value).",
        ("cas x 1 2", "cas x none 1"), plain=Plain("write", "{assignment} if it's unchanged", "wrote")),
    Row("operations", commands.Delete, "delete <key> [by <client>] [to <to:node>] [as <replication>]",
        "Delete a key.", ("delete x",), plain=Plain("delete", "{key}")),
    Row("operations", commands.Compute,
        "compute <key> <value:function> [by <client>] [to <to:node>] [as <replication>]",
        "Write the result of now(), rand(), sysdate() or uuid(). The setting log-format says whether "
        "followers get that result, or work it out again.",
        ("compute id uuid()", "compute paid now() by 2"), plain=Plain("write", "{assignment}{to}", "wrote")),
    Row("operations", commands.CancelOperation, "cancel operation <operation>",
        "Make a client stop waiting. A write that it has already sent may still happen.",
        ("cancel operation 3",), plain=Plain("cancel", "the request", "cancelled")),
    Row("machines", commands.Kill, "kill <node:nodes>",
        "Crash a node, a list of them, or a region. A node loses its memory but keeps its disk. A region "
        "also loses the messages that are on their way out of it.",
        ("kill leader", "kill B", "kill B,C", "kill region West"), plain=Plain("kill"), effects=("fault",)),
    Row("machines", commands.Restart, "restart <node:nodes>", "Restart a dead or fenced node from its disk.",
        ("restart B", "restart followers", "restart region West"),
        plain=Plain("restart"), effects=("repair",)),
    Row("machines", commands.ShutDown, "shutdown <node:nodes>",
        "Stop a node cleanly. It flushes its log, and a leader first hands over or sends what it has.",
        ("shutdown leader", "shutdown B"), plain=Plain("shut", "{node} down", "shut"), effects=("fault",)),
    Row("machines", commands.RestartAll, "rolling restart",
        "Shut down and restart one node at a time, followers first. Each has to catch up before the next.",
        ("rolling restart",), plain=Plain("restart", "the nodes in turn"), effects=("disturbance",)),
    Row("machines", commands.Wipe, "wipe <node:nodes>",
        "Take a node down and erase its disk. Use rebuild to bring it back.", ("wipe B", "wipe B,C"),
        plain=Plain("wipe"), effects=("fault",)),
    Row("machines", commands.Pause, "pause <node:nodes>",
        "Freeze a node, as in a long garbage collection. It loses nothing and doesn't notice.", ("pause B",),
        plain=Plain("pause"), effects=("fault",)),
    Row("machines", commands.Resume, "resume <node:nodes>", "Let a paused node run again.",
        ("resume B", "resume followers"), plain=Plain("resume"), effects=("repair",)),
    Row("machines", commands.AddNode, "add <node:letter>",
        "Add an empty node. It can vote once it has caught up.", ("add D",),
        plain=Plain("add"), effects=("lasting",)),
    Row("machines", commands.RemoveNode, "remove <node>", "Remove a node for good.", ("remove D",),
        plain=Plain("remove"), effects=("disturbance", "lasting")),
    Row("network", commands.Cut, "cut <link>",
        "Cut a link; with ->, only in that direction.", ("cut A B", "cut A -> B"),
        plain=Plain("cut", "{link}", "cut"), effects=("fault",)),
    Row("network", commands.Partition, "partition <groups>",
        "Split the network into groups that can't reach each other. Other nodes form one more.",
        ("partition A | B C", "partition A client 1 | B C", "partition region West"),
        plain=Plain("split", "the network", "split"), effects=("fault",)),
    Row("network", commands.Heal, "heal [<link>]", "Repair all links, or just one.", ("heal", "heal A B"),
        plain=Plain("heal", "{link}"), effects=("repair",)),
    Row("network", commands.SetLatency, "latency <links> <latency_us:latency>",
        "Set the one-way latency of a link, of all links between nodes, of all links to clients, or "
        "between two regions.",
        ("latency A -> B 400ms", "latency all 50ms", "latency clients 50ms", "latency A others 1s",
         "latency region West region East 32ms"),
        plain=Plain("delay", "{link} by {latency}"), effects=("disturbance", "lasting")),
    Row("network", commands.SetLoss, "loss <links> <percent>",
        "Set the loss rate of a link, of all links between nodes, or of all links to clients.",
        ("loss A B 20%", "loss all 5%"),
        plain=Plain("lose", "{percent}% on {link}", "set a loss of"), effects=("fault", "lasting")),
    Row("regions", commands.PlaceInRegion, "place <ends:placed> in <region>",
        "Move nodes or clients to a region. A new name makes a new region.",
        ("place A,B in West", "place client 1 in West"),
        plain=Plain("move", "{ends} to {region}"), effects=("lasting",)),
    Row("regions", commands.AddRegion, "add region <region>", "Add an empty region.",
        ("add region Central",), plain=Plain("add", "the region {region}")),
    Row("regions", commands.RemoveRegion, "remove region <region>",
        "Remove a region and its latencies. Its nodes and clients are then in no region.",
        ("remove region Central",), plain=Plain("remove", "the region {region}"), effects=("disturbance",)),
    Row("one message", commands.DropNext, "drop next <message_kind:kind> <path>",
        "Drop the next message of this kind on this link.", ("drop next append A -> B",),
        plain=Plain("drop", "a message from {source} to {target}", "dropped"), effects=("fault",)),
    Row("one message", commands.DropMessage, "drop message <message_id:message>",
        "Drop a message in flight.", ("drop message 17",),
        plain=Plain("drop", "a message", "dropped"), effects=("fault",)),
    Row("one message", commands.DelayMessage, "delay message <message_id:message> <delay_us:time>",
        "Delay a message in flight by this much.", ("delay message 17 2s",),
        plain=Plain("delay", "a message"), effects=("fault",)),
    Row("one message", commands.DuplicateMessage, "duplicate message <message_id:message>",
        "Deliver a message in flight twice.", ("duplicate message 17",),
        plain=Plain("duplicate", "a message"), effects=("fault",)),
    Row("one message", commands.DeliverMessage, "deliver message <message_id:message>",
        "Deliver a message in flight right away.", ("deliver message 17",),
        plain=Plain("deliver", "a message")),
    Row("failover", commands.Promote, "promote <node> [for <shard>]",
        "Make a node leader of a new term, even if it's missing writes. Unless writes wait for a majority, "
        "the old leader may still answer stale reads on its lease.",
        ("promote B", "promote freshest", "promote C for 2"),
        plain=Plain("promote"), effects=("disturbance",)),
    Row("failover", commands.TimeOut, "timeout <node> [for <shard>]",
        "Fire a node's election timer now, so that it asks for votes. Unlike a promoted node, it can lose.",
        ("timeout B", "timeout stalest"), plain=Plain("time", "out {node}"), effects=("disturbance",)),
    Row("failover", commands.Switchover, "switchover <node>",
        "Hand over leadership as planned, once the node has caught up. Nothing is lost, except in Kafka: "
        "it elects an in-sync replica at once, which can lose a write with acks=1.", ("switchover B",),
        plain=Plain("switch", "over to {node}"), effects=("disturbance",)),
    Row("failover", commands.ForceFailover, "sentinel failover [on <sentinel>]",
        "Make a Sentinel promote the best follower now. It needs no votes, and waits for no write.",
        ("sentinel failover", "sentinel failover on S2"),
        plain=Plain("make", "{sentinel} fail over", "made"), effects=("disturbance",)),
    Row("failover", commands.Rejoin, "rejoin <node>",
        "Make a node that still thinks it's the leader follow the real one.", ("rejoin A",),
        plain=Plain("let", "{node} rejoin", "let"), effects=("repair",)),
    Row("failover", commands.Fence, "fence <node>",
        "Make all nodes and clients ignore a node until you restart it.", ("fence A",),
        plain=Plain("fence"), effects=("disturbance",)),
    Row("failover", commands.Rewind, "rewind <node>",
        "Discard what the leader's log doesn't have, so that the node can follow it. Only needed with the "
        "protocol primary.", ("rewind A",), plain=Plain("rewind", "{node}", "rewound"), effects=("repair",)),
    Row("failover", commands.ResetReplica, "reset replica <node>",
        "Make a follower forget its leader and delete its relay log, like RESET REPLICA ALL in MySQL. A "
        "promotion then comes without the writes that it hadn't applied.", ("reset replica B",),
        plain=Plain("reset", "{node}", "reset")),
    Row("failover", commands.Rebuild, "rebuild <node:copy>",
        "Erase a node's disk, start it, and let it copy the leader's data. The search index gets a snapshot, "
        "and a slot if it reads the log.", ("rebuild B", "rebuild index"),
        plain=Plain("rebuild", "{node}", "rebuilt")),
    Row("streaming", commands.SetUpstream, "set primary_conninfo <upstream:node> on <node>",
        "Let a follower stream from another node. If that's a follower too, no write ever waits for it.",
        ("set primary_conninfo B on C",), plain=Plain("point", "{node} at {upstream}")),
    Row("streaming", commands.CreateSlot, "create slot <node:copy>",
        "Make the node that this follower streams from keep every entry until the follower has it.",
        ("create slot B", "create slot index"), plain=Plain("create", "a slot for {node}")),
    Row("streaming", commands.DropSlot, "drop slot <node:copy>",
        "Stop keeping entries for this follower. It also works while the slot's node is down.",
        ("drop slot B",), plain=Plain("drop", "the slot of {node}", "dropped")),
    Row("shards", commands.AddShard, "add shard",
        "Add a shard on nodes of its own. This fixes the replication factor and sets placement to even.",
        ("add shard",), {"is_equal": False}, plain=Plain("add", "a shard")),
    Row("shards", commands.AddShard, "add equal shard",
        "Add a shard with as many replicas as the cluster has now, even if it began with fewer nodes.",
        ("add equal shard",), {"is_equal": True}, plain=Plain("add", "a shard")),
    Row("shards", commands.MoveShard, "move shard <shard> to <node>",
        "Hand over the leadership of one shard to another of its replicas.", ("move shard 2 to C",),
        plain=Plain("move", "shard {shard} to {node}")),
    Row("shards", commands.Rebalance, "rebalance",
        "Hand over leaderships until the running nodes lead about equally many shards.", ("rebalance",),
        plain=Plain("spread", "the leaders evenly", "spread")),
    Row("settings", commands.SetSetting, "set <setting> [on <node:nodes>]",
        "Change a setting for the whole cluster. Some can be changed for one node.",
        ("set replication async", "set failover manual", "set flush 200ms on B"),
        plain=Plain("set", "{setting} to {setting_value}{on}", "set"), effects=("lasting",)),
    Row("load", commands.StartLoad, "load writes <interval_us:rate> [on <key>] [hot <share>] "
        "[zipf <is_skewed:present>] [for <burst_us:time>] [by <client>]",
        "Write in the background at this average rate, to several keys unless you name one. A hot key gets "
        "the share you give it. With zipf, a few popular keys get most of the writes. With for, it's a "
        "burst: afterwards, the client returns to its earlier rate.",
        ("load writes 20/s", "load writes 0.5/s by 2", "load writes 2/s on y by 2", "load writes 100/s zipf",
         "load writes 100/s hot x 90%"),
        {"operation_kind": "write", "route": None},
        plain=Plain("send", "a stream of {operation_kind}s", "sent"), effects=("lasting",)),
    Row("load", commands.StartLoad, "load reads <interval_us:rate> [on <key>] [hot <share>] "
        "[zipf <is_skewed:present>] [from <route>] [for <burst_us:time>] [by <client>]",
        "Read in the background at this average rate. With from, this client chooses nodes its own way, "
        "whatever the setting reads says.",
        ("load reads 200/s by 3", "load reads 2/s on y", "load reads 50/s from nearest by 2",
         "load reads 300/s for 3s"),
        {"operation_kind": "read"},
        plain=Plain("send", "a stream of {operation_kind}s", "sent"), effects=("lasting",)),
    Row("load", commands.StopLoad, "load stop [only <operation_kind:traffic>] [by <client>]",
        "Stop the background traffic of all clients, or of one.",
        ("load stop", "load stop by 2", "load stop only reads"),
        plain=Plain("stop", "the traffic", "stopped"), effects=("repair",)),
    Row("running", Wait, "wait <time_us:time>", "Let virtual time pass.", ("wait 2s",)),
    Row("running", WaitUntil, "wait until <expression> [within <within_us:time>]",
        "Let time pass until this is true. Fails after 60s, or the time you give.",
        ("wait until leader == B", "wait until lag(C) > 5 within 10s")),
    Row("running", Expect, "expect <expression>", "Check that this is true now.", ("expect lost == 0",)),
    Row("running", ExpectRefusal, "expect refusal <refusal>",
        "Give a command, check that it's refused, and go on. The refusal must contain the words in quotes.",
        ("expect refusal of promote A", 'expect refusal "not dead" of restart B')),
)  # fmt: skip

GROUPS = tuple(dict.fromkeys(row.group for row in ROWS))
"""The groups of commands, in the order of the help."""


def commands_with(*effects: Effect) -> tuple[type[Command | Directive], ...]:
    """Return the kinds of command that have one of these effects, for `isinstance`."""
    return tuple(dict.fromkeys(row.make for row in ROWS if {*row.effects} & {*effects}))


def grammar() -> list[dict[str, Any]]:
    """Return form, examples, help and group of every command, for the page and the API."""
    return [
        {"form": row.form, "examples": list(row.examples), "says": row.says, "group": row.group}
        for row in ROWS
    ]
