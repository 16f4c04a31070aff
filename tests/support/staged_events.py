"""A test helper that feeds hand-written events to the judges."""

from __future__ import annotations

from server.observers.guarantees import Finding, Judges
from server.simulator.cluster import events
from server.simulator.cluster.messages import LogEntry

SECOND = 1_000_000


class Stage:
    """Feeds a cluster's events to `judges`, stamped with the time set by `at`."""

    def __init__(self, **settings: str | int | bool) -> None:
        self.judges = Judges()
        self.findings: list[Finding] = []
        self.trace: list[events.Event] = []
        self.now_us = 0
        self.operations = 0
        self.kinds: dict[int, tuple[str, str, str | None, str | None]] = {}
        for name, value in settings.items():
            self.say(events.SettingChanged(name.replace("_", "-"), value, None))

    def at(self, seconds: float) -> Stage:
        """Set the time of the following events, in seconds."""
        self.now_us = round(seconds * SECOND)
        return self

    def say(self, *happened: events.Event) -> list[Finding]:
        """Emit these events now and return what the judges find in them."""
        found = []
        for event in happened:
            event.sequence, event.at_us, event.cause = len(self.trace), self.now_us, None
            self.trace.append(event)
            found += self.judges.observe(event)
        self.findings += found
        return found

    # --- roles and nodes ---

    def lead(self, node: str, term: int, how: str = "elected", shard: int = 0) -> list[Finding]:
        """Start a leader."""
        return self.say(events.LeaderStarted(node, shard, term, how, ()))

    def kill(self, node: str, keep: int | None = None, shard: int = 0) -> list[Finding]:
        """Kill a node, which keeps the first `keep` entries of its log (all by default)."""
        found = self.say(events.NodeKilled(node))
        return found if keep is None else found + self.truncate(node, keep + 1, "crash", shard)

    def restart(self, node: str) -> list[Finding]:
        """Restart a node."""
        return self.say(events.NodeRestarted(node))

    # --- logs ---

    def append(self, node: str, index: int, term: int, operation: int | None, shard: int = 0) -> LogEntry:
        """Append an operation's entry (or a no-op) to a leader's log and return it."""
        entry = self.entry(index, term, operation)
        self.say(events.EntryAppended(node, shard, entry))
        return entry

    def entry(self, index: int, term: int, operation: int | None) -> LogEntry:
        """Return the log entry for an operation."""
        kind, key, value, expected = self.kinds.get(operation or 0, ("noop", None, None, None))
        return LogEntry(index, term, kind, key, value, expected, operation)

    def receive(self, nodes: str, entry: LogEntry, shard: int = 0) -> list[Finding]:
        """Deliver an entry to followers, which flush it."""
        found = []
        for node in nodes:
            found += self.say(
                events.EntryReceived(node, shard, entry), events.LogFlushed(node, shard, entry.index)
            )
        return found

    def flush(self, node: str, index: int, shard: int = 0) -> list[Finding]:
        """Flush a node's log up to `index`."""
        return self.say(events.LogFlushed(node, shard, index))

    def commit(self, node: str, index: int, shard: int = 0) -> list[Finding]:
        """Advance a replica's commit index."""
        return self.say(events.CommitAdvanced(node, shard, index))

    def apply(
        self, nodes: str, entry: LogEntry, changed: bool = True, found: str | None = None
    ) -> list[Finding]:
        """Apply an entry on these nodes; `found` is the value that a failed cas found."""
        value = None if entry.kind == "delete" else entry.value if changed else found
        return [
            finding
            for node in nodes
            for finding in self.say(
                events.EntryApplied(node, 0, entry.index, entry.term, entry.key, value, changed)
            )
        ]

    def truncate(self, node: str, index: int, reason: str = "conflict", shard: int = 0) -> list[Finding]:
        """Remove everything from `index` on from a node's log."""
        return self.say(events.LogTruncated(node, shard, index, (), reason))

    # --- operations ---

    def call(
        self, kind: str, key: str, value: str | None = None, *,
        client: str = "1", target: str = "A", expected: str | None = None,
    ) -> int:  # fmt: skip
        """Start a client's operation and return its number."""
        self.operations += 1
        self.kinds[self.operations] = (kind, key, value, expected)
        self.say(events.OperationStarted(self.operations, client, kind, key, value, expected, target))
        return self.operations

    def confirm(self, node: str, operation: int, index: int, term: int) -> list[Finding]:
        """Have a leader acknowledge a write."""
        return self.say(events.WriteAcknowledged(node, 0, operation, index, term, (node,)))

    def end(
        self, operation: int, outcome: str = "ok", *, value: str | None = None,
        node: str | None = "A", version: int = 0, client: str = "1",
    ) -> list[Finding]:  # fmt: skip
        """End an operation: the client gets its answer or gives up."""
        answered = node if outcome != "unknown" else None
        return self.say(events.OperationEnded(operation, client, outcome, value, version, answered))

    def write(
        self,
        node: str,
        index: int,
        term: int,
        key: str,
        value: str,
        *,
        client: str = "1",
        followers: str = "",
    ) -> tuple[int, LogEntry]:
        """Play a write from the client's call to its answer; return its number and log entry."""
        operation = self.call("write", key, value, client=client, target=node)
        entry = self.append(node, index, term, operation)
        self.flush(node, index)
        self.receive(followers, entry)
        self.apply(node + followers, entry)
        self.confirm(node, operation, index, term)
        self.end(operation, node=node, client=client)
        return operation, entry

    def read(
        self, node: str, key: str, value: str | None, version: int, applied: int, *, client: str = "1"
    ) -> int:
        """Play a read from the client's call to its answer and return its number."""
        operation = self.call("read", key, client=client, target=node)
        self.answer(operation, node, value, version, applied)
        self.end(operation, value=value, node=node, version=version, client=client)
        return operation

    def answer(
        self, operation: int, node: str, value: str | None, version: int, applied: int
    ) -> list[Finding]:
        """Have a node answer a read."""
        key = self.kinds[operation][1]
        return self.say(events.ReadAnswered(node, 0, operation, key, value, version, applied))

    def broken(self) -> list[str]:
        """Return the promises that are currently broken."""
        return [key for key, verdict in self.judges.verdicts().items() if verdict.held is False]


def started() -> Stage:
    """Return a stage with asynchronous replication where A leads A, B and C in term 1."""
    stage = Stage(replication="async")
    stage.lead("A", 1, "initial")
    return stage
