"""Commands that a person can give a running cluster: one record for each.

These are values, not text: `language/` turns a line into one of them and back. A selector names nodes
by letter (`B`) or by role (`leader`, `followers`, `freshest`, `stalest`) and is resolved when the command is
carried out. A link end is a node's letter or a client's number. Either may also be a region: `region West`.
"""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NoReturn

from server.simulator.cluster.messages import Address, ClientId

Selector = str
"""A node's letter, or `leader`, `followers`, `freshest`, `stalest`; or several of them: `A,B`."""

REGION = "region "
"""The start of a selector or link end that names a region. All the rest is the region's name."""


def region_named(selector: Selector | None) -> str | None:
    """Return the name in `region West`, or None for any other selector."""
    return selector.removeprefix(REGION) if selector and selector.startswith(REGION) else None


class CommandRefused(Exception):
    """The command isn't possible now. The message is a sentence for a person; nothing has changed."""


def refuse(says: str) -> NoReturn:
    """Refuse a command with a sentence."""
    raise CommandRefused(says)


@dataclass(frozen=True, slots=True)
class Command:
    """Base of all commands."""


@dataclass(frozen=True, slots=True)
class Write(Command):
    """`write x 1 by 2 to B as async`"""

    key: str
    value: str
    client: ClientId = "1"
    to: Selector | None = None
    replication: str | None = None
    """The acknowledge policy of this write alone; `None` follows the `replication` setting."""


@dataclass(frozen=True, slots=True)
class Compute(Write):
    """`compute id uuid()`: a write whose `value` names a function, which the cluster works out."""


@dataclass(frozen=True, slots=True)
class Read(Command):
    """`read x by 2 from C`; `source` may also be `any`. `None` follows the `reads` setting."""

    key: str
    client: ClientId = "1"
    source: Selector | None = None


@dataclass(frozen=True, slots=True)
class CompareAndSet(Command):
    """`cas x 1 2 by 2 to B`: set x to 2 if it's 1. An `expected` of `None` means "if x has no value"."""

    key: str
    expected: str | None
    value: str
    client: ClientId = "1"
    to: Selector | None = None
    replication: str | None = None


@dataclass(frozen=True, slots=True)
class Delete(Command):
    """`delete x by 2 to B`"""

    key: str
    client: ClientId = "1"
    to: Selector | None = None
    replication: str | None = None


CHANGES = (Write, CompareAndSet, Delete)
"""The commands that change a key."""
OPERATIONS = (*CHANGES, Read)
"""The commands that a client carries out."""


@dataclass(frozen=True, slots=True)
class CancelOperation(Command):
    """`cancel operation 3`: make its client stop waiting. Nothing that a node has done is undone."""

    operation: int


@dataclass(frozen=True, slots=True)
class Kill(Command):
    """`kill leader`: cut the power; anything not flushed is lost."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Restart(Command):
    """`restart B`: power on again."""

    node: Selector


@dataclass(frozen=True, slots=True)
class ShutDown(Command):
    """`shutdown B`: stop cleanly, after finishing what the system finishes."""

    node: Selector


@dataclass(frozen=True, slots=True)
class RestartAll(Command):
    """`rolling restart`: shut down and restart one node after another."""


@dataclass(frozen=True, slots=True)
class Wipe(Command):
    """`wipe B`: lose the disk."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Pause(Command):
    """`pause B`: freeze, as a long garbage collection would."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Resume(Command):
    """`resume B`"""

    node: Selector


@dataclass(frozen=True, slots=True)
class AddNode(Command):
    """`add D`: add a new, empty node; it counts towards majorities once it has caught up."""

    node: str


@dataclass(frozen=True, slots=True)
class RemoveNode(Command):
    """`remove D`: remove a node for good."""

    node: Selector


@dataclass(frozen=True, slots=True)
class PlaceInRegion(Command):
    """`place A,B in West`: move nodes, clients or other actors to a region, which may be new."""

    ends: tuple[Address, ...]
    region: str


@dataclass(frozen=True, slots=True)
class AddRegion(Command):
    """`add region Central`: name a region in which nothing stands yet."""

    region: str


@dataclass(frozen=True, slots=True)
class RemoveRegion(Command):
    """`remove region Central`: what stood there then stands in no region."""

    region: str


@dataclass(frozen=True, slots=True)
class Cut(Command):
    """`cut A B` (both directions) or `cut A -> B`; an end may be `client 1`."""

    source: Address
    target: Address
    one_way: bool


@dataclass(frozen=True, slots=True)
class Partition(Command):
    """`partition A client 1 | B C`: cut the groups off from each other. Nodes that aren't named form a group
    of their own; clients that aren't named reach every node; other actors join the largest group.

    If a region is named, the remaining clients and the actors in other regions join the remaining nodes."""

    groups: tuple[tuple[Address, ...], ...]


@dataclass(frozen=True, slots=True)
class Heal(Command):
    """`heal` (everything) or `heal A B`, `heal A -> B`."""

    source: Address | None = None
    target: Address | None = None
    one_way: bool = False


@dataclass(frozen=True, slots=True)
class SetLatency(Command):
    """`latency A -> B 400ms`, `latency A B 400ms`, `latency all 50ms`, `latency clients 50ms`.

    `source` is `all` or `clients` when no pair is named; `target` is then `None`. A `target` of `others`
    is every node but the source."""

    source: Address
    target: Address | None
    one_way: bool
    latency_us: int


@dataclass(frozen=True, slots=True)
class SetLoss(Command):
    """`loss A B 20%`, `loss A -> B 20%`, `loss all 5%`, `loss clients 5%`."""

    source: Address
    target: Address | None
    one_way: bool
    percent: int


@dataclass(frozen=True, slots=True)
class DropNext(Command):
    """`drop next append A -> B`: drop the next message of that kind on that link. `message_kind` may be
    `message` for any kind."""

    message_kind: str
    source: Address
    target: Address


@dataclass(frozen=True, slots=True)
class DropMessage(Command):
    """`drop message 17`"""

    message_id: int


@dataclass(frozen=True, slots=True)
class DelayMessage(Command):
    """`delay message 17 2s`: make it arrive that much later."""

    message_id: int
    delay_us: int


@dataclass(frozen=True, slots=True)
class DuplicateMessage(Command):
    """`duplicate message 17`: make it arrive twice."""

    message_id: int


@dataclass(frozen=True, slots=True)
class DeliverMessage(Command):
    """`deliver message 17`: make it arrive now."""

    message_id: int


@dataclass(frozen=True, slots=True)
class Promote(Command):
    """`promote B for 2`: make it the leader of a new term, however far behind it is."""

    node: Selector
    shard: int = 0


@dataclass(frozen=True, slots=True)
class TimeOut(Command):
    """`timeout B for 2`: fire its election timer now."""

    node: Selector
    shard: int = 0


@dataclass(frozen=True, slots=True)
class Switchover(Command):
    """`switchover B`: planned; the leader catches B up and hands over, and nothing is lost."""

    node: Selector


@dataclass(frozen=True, slots=True)
class ForceFailover(Command):
    """`sentinel failover on S2`: a Sentinel replaces the master without asking the others."""

    sentinel: Address = "S1"


@dataclass(frozen=True, slots=True)
class MoveShard(Command):
    """`move shard 2 to C`: a switchover in one shard."""

    shard: int
    node: Selector


@dataclass(frozen=True, slots=True)
class AddShard(Command):
    """`add shard`: add a shard, and new nodes to hold it."""

    is_equal: bool = field(default=False, repr=False)  # Runs with `add shard` keep their fingerprints.
    """True if nodes that joined after the run began count towards the replication factor."""


@dataclass(frozen=True, slots=True)
class Rebalance(Command):
    """`rebalance`: hand over leaderships until the running nodes lead about equally many shards."""


@dataclass(frozen=True, slots=True)
class Rejoin(Command):
    """`rejoin A`: make a node that still believes it leads follow the real leader."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Rebuild(Command):
    """`rebuild B`: discard a node's data, and copy the leader's."""

    node: Selector


@dataclass(frozen=True, slots=True)
class ResetReplica(Command):
    """`reset replica B`: make a follower forget its leader, and what it has received but not applied."""

    node: Selector


@dataclass(frozen=True, slots=True)
class SetUpstream(Command):
    """`set primary_conninfo B on C`: let the standby C stream from B."""

    upstream: Selector
    node: Selector


@dataclass(frozen=True, slots=True)
class CreateSlot(Command):
    """`create slot B`: make the node that B streams from keep its log until B has it."""

    node: Selector


@dataclass(frozen=True, slots=True)
class DropSlot(Command):
    """`drop slot B`: stop keeping the log for B."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Fence(Command):
    """`fence A`: let nobody accept anything from a node until it's restarted."""

    node: Selector


@dataclass(frozen=True, slots=True)
class Rewind(Command):
    """`rewind A`: discard what the newest leader's log doesn't have."""

    node: Selector


@dataclass(frozen=True, slots=True)
class SetSetting(Command):
    """`set replication async`, `set flush 200ms on B`. `value` is as stored in `Settings`."""

    setting: str
    value: str | int | bool
    node: Selector | None = None


@dataclass(frozen=True, slots=True)
class SetParameter(SetSetting):
    """`set acks all`: a real system's setting, once its preset has translated it."""

    changes: tuple[tuple[str, str | int | bool], ...] = ()
    """The settings that it stands for. They change together."""


@dataclass(frozen=True, slots=True)
class StartLoad(Command):
    """`load writes 20/s on y by 2`: start background traffic from one client."""

    operation_kind: str
    """`write` or `read`."""
    interval_us: int
    """Mean time between operations."""
    client: ClientId = "1"
    key: str | None = None
    """The only key this traffic uses; `None` picks one for each operation."""
    is_skewed: bool = False
    """True if most operations use a few popular keys (Zipf's law)."""
    hot_key: str | None = None
    hot_percent: int = 0
    """The share of operations that use `hot_key`. The rest use the other keys."""
    route: str | None = None
    """The way these reads choose a node; `None` follows the setting `reads`."""
    burst_us: int | None = None
    """How long this traffic lasts before the client returns to what it sent before; `None` for good."""


@dataclass(frozen=True, slots=True)
class StopLoad(Command):
    """`load stop` (every client) or `load stop by 2`."""

    client: ClientId | None = None
    operation_kind: str | None = None
    """`write` or `read`; `None` stops both."""
