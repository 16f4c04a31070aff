"""Our picture of real servers: each node's role and log, with one entry for each write.

Watchers say where things stand, as often as they like. The mirror records an event for whatever is new.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.live.journal import Journal
from server.observers.narration.words import listed
from server.runs.run.recording import BeliefChanged
from server.simulator.cluster import events
from server.simulator.cluster.messages import Address, LogEntry, Message, NodeId


@dataclass(slots=True, eq=False)
class MirroredNode:
    """One server, as far as we know."""

    name: NodeId
    state: str = "up"
    term: int = 1
    leader: NodeId | None = None
    """The node that it follows, or itself."""
    log: list[LogEntry] = field(default_factory=list)
    """Never shortened in place, because others may still copy from it."""
    flushed_index: int = 0
    commit_index: int = 0
    applied_index: int = 0
    revealed: set[int] = field(default_factory=set)
    """The entries that became visible out of turn."""
    store: dict[str, LogEntry] = field(default_factory=dict)
    source: list[LogEntry] = field(default_factory=list)
    offered_index: int = 0
    """Up to here, entries of the log `source` have reached its machine."""
    offered_by: int | None = None
    """The event that brought the last of them."""
    confirmed: dict[NodeId, int] = field(default_factory=dict)
    """If it leads: the last entry that each follower has told it about."""
    belief: str = ""

    @property
    def is_leader(self) -> bool:
        """True if it believes that it leads."""
        return self.leader == self.name

    def has(self, entry: LogEntry) -> bool:
        """Return whether an entry is in its log."""
        return entry.index <= len(self.log) and self.log[entry.index - 1] is entry

    def confirming(self, entry: LogEntry) -> list[NodeId]:
        """Return the followers that have told it that they have an entry."""
        return sorted(name for name, index in self.confirmed.items() if index >= entry.index)

    def show(self, entry: LogEntry) -> tuple[str | None, str | None, bool]:
        """Put an entry into the store. Return the key, its value, and whether that's a change."""
        before = self.store.get(str(entry.key))
        if before is not None and (before.term, before.index) > (entry.term, entry.index):
            return None, None, False
        self.store[str(entry.key)] = entry
        return entry.key, entry.value, (entry.value or (before and before.value)) is not None

    def shared_index(self, log: list[LogEntry]) -> int:
        """Return the index up to which its log equals another one."""
        index = min(len(self.log), len(log))
        while index and not self.has(log[index - 1]):
            index -= 1
        return index


class Mirror:
    """All nodes and links. Only reports in the journal change it."""

    def __init__(self, journal: Journal, names: Iterable[NodeId]) -> None:
        self.journal = journal
        self.nodes = {name: MirroredNode(name) for name in names}
        self.newest = next(iter(self.nodes.values()))
        """The last node that began a term."""
        self.entries: dict[int, tuple[LogEntry, list[LogEntry]]] = {}
        """By operation: its entry, and the log that it was appended to."""
        self.obstacles: dict[tuple[Address, Address], str] = {}
        """Why nothing passes in a direction: `cut` or `fenced`."""

    def send(self, source: Address, target: Address, message: Message) -> events.MessageSent:
        """Record that a message has left, and that it won't arrive if its link is cut."""
        sent = self.journal.send(source, target, message)
        if (source, target) in self.obstacles:
            self.journal.drop(sent, self.obstacles[source, target])
        return sent

    # --- roles --------------------------------------------------------------------------------------

    def lead(self, node: MirroredNode, how: str) -> None:
        """Let a node lead. Terms count leaders, because two real ones can pick the same number."""
        if how not in ("initial", "resumed"):
            self.enter_term(node, max(each.term for each in self.nodes.values()) + 1)
            self.newest = node
        node.leader, node.confirmed, node.offered_index = node.name, {}, 0
        self.journal.record(events.LeaderStarted(node.name, 0, node.term, how, ()))

    def follow(self, node: MirroredNode, leader: NodeId | None, reason: str = "operator") -> None:
        """Let a node follow another one, or nobody."""
        if node.is_leader:
            self.journal.record(events.LeaderStepped(node.name, 0, node.term, "leader", reason))
        if leader != node.leader:
            node.leader = leader
            self.journal.record(events.LeaderRecognised(node.name, 0, node.term, leader))

    def enter_term(self, node: MirroredNode, term: int) -> None:
        """Raise a node's term."""
        if term > node.term:
            node.term = term
            self.journal.record(events.TermAdvanced(node.name, 0, term))

    def believe(
        self, node: MirroredNode, leader: NodeId | None, peers: Iterable[NodeId] = (), more: str = ""
    ) -> None:
        """Note whom a node takes for the leader, and with whom it believes it's replicating."""
        peers = tuple(peers)
        says = "I'm the leader." if leader == node.name else "I'm a follower."
        says = f"{says} {more.format(peers=listed(peers) if peers else 'nobody')}".strip()
        if says != node.belief:
            node.belief = says
            self.journal.record(BeliefChanged(f"{node.name}: “{says}”", node.name, leader, peers))

    # --- logs ---------------------------------------------------------------------------------------

    def append(self, node: MirroredNode, operation: RealOperation, *, is_inferred: bool) -> None:
        """Add a write to the log of the node that accepted it."""
        facts = operation.kind, operation.key, operation.value, None, operation.number
        entry = LogEntry(len(node.log) + 1, node.term, *facts)
        node.log.append(entry)
        self.entries[operation.number] = entry, node.log
        self.journal.record(events.EntryAppended(node.name, 0, entry), is_inferred=is_inferred)

    def mark_term(self, node: MirroredNode) -> LogEntry:
        """Add the empty entry with which a leader begins its term."""
        node.log.append(LogEntry(len(node.log) + 1, node.term, "noop", None, None, None, None))
        self.journal.record(events.EntryAppended(node.name, 0, node.log[-1]))
        return node.log[-1]

    def offer(self, node: MirroredNode, source: list[LogEntry], index: int) -> None:
        """Note that entries of a log have reached a node's machine."""
        if source is not node.source or index > node.offered_index:
            node.source, node.offered_index, node.offered_by = source, index, self.journal.cause

    def receive(self, node: MirroredNode, index: int, *, is_inferred: bool = False) -> None:
        """Add offered entries up to `index` to a node's log, unless the two logs have diverged."""
        fresh = node.source[len(node.log) : min(index, node.offered_index)]
        if fresh and node.shared_index(node.source) == len(node.log):
            self.journal.cause = node.offered_by
            self.enter_term(node, fresh[-1].term)
            node.log += fresh
            for entry in fresh:
                self.journal.record(events.EntryReceived(node.name, 0, entry), is_inferred=is_inferred)

    def flush(self, node: MirroredNode, index: int, *, is_inferred: bool = False) -> None:
        """Note that a log survives a kill up to `index`."""
        if node.flushed_index < index <= len(node.log):
            node.flushed_index = index
            self.journal.record(events.LogFlushed(node.name, 0, index), is_inferred=is_inferred)

    def apply(self, node: MirroredNode, index: int, *, is_inferred: bool = False) -> None:
        """Note that a node's readers see its log up to `index`."""
        while index < node.flushed_index and index + 1 in node.revealed:
            index += 1
        if node.commit_index < index <= len(node.log):  # Every preset calls a visible entry committed.
            node.commit_index = index
            self.journal.record(events.CommitAdvanced(node.name, 0, index), is_inferred=True)
        for entry in node.log[node.applied_index : index]:
            node.applied_index = entry.index
            change = (None, None, False) if entry.index in node.revealed else node.show(entry)
            node.revealed.discard(entry.index)
            applied = events.EntryApplied(node.name, 0, entry.index, entry.term, *change, not node.is_leader)
            self.journal.record(applied, is_inferred=is_inferred)

    def reveal(self, node: MirroredNode, entry: LogEntry) -> None:
        """Infer that a leader's readers see an entry, even if an earlier one still waits."""
        if entry.index == node.applied_index + 1 <= node.flushed_index:
            self.apply(node, entry.index, is_inferred=True)
        elif entry.index > node.applied_index and entry.index not in node.revealed:
            node.revealed.add(entry.index)
            revealed = events.EntryRevealed(node.name, 0, entry.index, entry.term, *node.show(entry))
            self.journal.record(revealed, is_inferred=True)

    def truncate(self, node: MirroredNode, index: int, reason: str) -> None:
        """Infer that a node has discarded its entries after `index`."""
        if index >= len(node.log):
            return
        node.log, gone = node.log[:index], tuple(node.log[index:])
        node.flushed_index, node.commit_index = min(node.flushed_index, index), min(node.commit_index, index)
        node.offered_index, node.revealed = 0, set()
        self.journal.record(events.LogTruncated(node.name, 0, index + 1, gone, reason), is_inferred=True)
        node.applied_index = min(node.applied_index, index)
        if reason not in ("errant", "unapplied"):  # Those leave the rows as they are.
            node.store = {str(entry.key): entry for entry in node.log[: node.applied_index]}
        self._record_store(node)

    def write_errant(self, node: MirroredNode, operation: RealOperation) -> None:
        """Infer that a follower has accepted a write that's in no leader's log."""
        entry = LogEntry(0, 0, operation.kind, operation.key, operation.value, None, operation.number)
        node.store[operation.key] = entry
        self.journal.record(events.ErrantWritten(node.name, 0, entry), is_inferred=True)
        self._record_store(node)

    def _record_store(self, node: MirroredNode) -> None:
        rows = tuple(
            (key, entry.value, entry.index, entry.term)
            for key, entry in sorted(node.store.items())
            if entry.value is not None
        )
        rebuilt = events.StoreRebuilt(node.name, 0, node.applied_index, node.commit_index, rows)
        self.journal.record(rebuilt, is_inferred=True)
