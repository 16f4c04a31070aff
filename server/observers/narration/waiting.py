"""Names the followers that keep a client waiting for its OK."""

from __future__ import annotations

from server.observers.analysis.account import Account
from server.observers.analysis.answers import AwaitedFollowers
from server.observers.guarantees import Life
from server.observers.narration.memory import Memory
from server.observers.narration.words import listed, named
from server.simulator.cluster.messages import LogEntry, NodeId
from server.simulator.cluster.phrases import counted


def missing(wait: AwaitedFollowers | None) -> str:
    """Return `C (dead)`, `B or C` or `2 of B, C and D`. If the write is stuck, name only those to blame."""
    if wait is None:
        return ""
    if wait.needed > wait.counted:
        if wait.is_for_itself:
            return f"{wait.leader} itself, which can't be its own follower"
        few = f"only {wait.counted}" if wait.counted else "none"
        return f"{counted(wait.needed, 'follower')} ({few} may count)"
    nodes, more = (wait.silent, wait.shortfall) if wait.shortfall else (list(wait.missing), wait.more)
    troubles = [f" ({wait.missing[node]})" if wait.missing[node] else "" for node in nodes]
    shared = ""
    if len(nodes) > 2 and len(set(troubles)) == 1 and troubles[0]:
        shared = f" (all {wait.missing[nodes[0]]})"
    names = [named(node) + ("" if shared else own) for node, own in zip(nodes, troubles, strict=True)]
    if more in (1, len(names)):
        return listed(names, "or" if more == 1 else "and") + shared
    return f"{more} of {listed(names)}{shared}"


def awaited(memory: Account, leader: NodeId, entry: LogEntry, shard: int) -> str:
    """Return the followers that must still confirm an entry, or an empty text."""
    return missing(memory.wait(leader, entry, shard))


def awaited_for(memory: Account, operation: Life) -> str:
    """Return the same for a client's operation, or the disk that it's stuck on."""
    if (obstacle := memory.obstacle(operation)) is None:
        return ""
    return f"{obstacle.node}'s disk" if obstacle.reason == "disk" else missing(obstacle.wait)


def out_of_reach(memory: Memory, leader: NodeId, entry: LogEntry) -> str:
    """Return the followers without which a new entry can't be acknowledged right now, or an empty text."""
    wait = memory.wait(leader, entry, memory.shard)
    return missing(wait) if wait and wait.shortfall else ""


def trouble(memory: Account, leader: NodeId, node: NodeId) -> str:
    """Return why a follower can't answer, to follow its name: ` (dead)`. Empty if nothing is wrong."""
    return f" ({found})" if (found := memory.trouble(leader, node)) else ""
