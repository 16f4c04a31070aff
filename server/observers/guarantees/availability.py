"""Judges whether the cluster is available, as its clients see it.

It is, if every shard has a running leader and the last operation that needed a leader was answered. Those
are all writes, cas and deletes, and reads sent to a node that was the leader at the time. A pending operation
counts only if it's a write that waits for followers that can't answer: some clients never give up. A cas that
found another value was answered.
"""

from __future__ import annotations

from dataclasses import dataclass, field

from server.observers.guarantees.findings import Verdict, seconds
from server.observers.guarantees.ledger import Life
from server.observers.guarantees.observed import ObservedCluster
from server.simulator.cluster.phrases import counted

_TITLE = "Available"


@dataclass(slots=True)
class Availability:
    """Follows leaders and the outcomes of operations. Called by `Judges`."""

    cluster: ObservedCluster
    leaders: dict[int, str | None] = field(default_factory=dict)
    """The running leader of each shard."""
    leaderless_since_us: dict[int, int] = field(default_factory=dict)
    unanswered: str | None = None
    """The last operation that needed a leader, if it failed; `None` if it was answered."""
    leaderless: tuple[int, int] | None = None
    """Start and end of the last period without a leader."""
    leaderless_count: int = 0
    unanswered_count: int = 0
    _failed: Life | None = None
    """The `unanswered` operation itself."""
    _leader_then: str | None = None
    """Its shard's leader when it failed."""
    hanging: Life | None = None
    """A pending write that waits for followers that can't answer."""
    _failure: str = ""
    """`unanswered` without its time: `x=2 timed out`."""

    def leaders_changed(self, at_us: int) -> None:
        """Update the leaders after a role or machine changed."""
        for number, shard in self.cluster.shards.items():
            if number >= self.cluster.shard_count:
                self.leaders.pop(number, None)
                continue
            leader = self.cluster.live_leader(shard)
            had_one = self.leaders.get(number) is not None
            if leader is None and had_one:
                self.leaderless_since_us[number] = at_us
            elif leader is not None and not had_one and number in self.leaders:
                self.leaderless = (self.leaderless_since_us.get(number, 0), at_us)
                self.leaderless_count += 1
            if leader is not None or number in self.leaders:
                self.leaders[number] = leader.node if leader is not None else None

    def ended(self, life: Life) -> None:
        """Record an operation's outcome."""
        if not life.is_on_leader_path or life.replication == "nobody":
            return
        is_answered = life.outcome == "ok" or (life.kind == "cas" and life.answered_by is not None)
        if is_answered:
            self.unanswered = None
            return
        self.unanswered_count += 1
        if self.unanswered is None:
            what = "was refused" if life.outcome == "failed" else "timed out"
            self._failure = f"{life.label} {what}"
            self.unanswered = f"{self._failure} at {seconds(life.returned_us or 0)}"
            self._failed, self._leader_then = life, self.leaders.get(life.shard)

    @property
    def is_waiting(self) -> bool:
        """True if the client has given up on a write for which the leader still awaits its followers."""
        life = self._failed
        if self.unanswered is None or life is None or life.outcome == "failed" or self._leader_then is None:
            return False
        is_same_leader = self.leaders.get(life.shard) == self._leader_then
        # A successor may have the entry too, but it owes the client no answer.
        is_its_own = any(record.created_by == self._leader_then for record in life.records)
        return is_same_leader and is_its_own and life.present > 0 and life.confirmed_us is None

    def trouble(self) -> str:
        """Return in a few words why the cluster isn't available, such as `Writes are waiting`."""
        life = self._failed
        if None in self.leaders.values():
            return "No leader"
        if life is None or self.hanging is not None or self.is_waiting:
            return "Writes are waiting"
        kind = "write" if life.is_mutation else "read"
        return f"A {kind} was refused" if life.outcome == "failed" else f"A {kind} timed out"

    def verdict(self) -> Verdict:
        """Return the verdict, with the time since when it holds, so the sentence doesn't change as time
        passes."""
        if not self.leaders:
            return Verdict(_TITLE, None, "No leader has started yet.")
        for number, leader in self.leaders.items():
            if leader is None:
                where = f" in shard {number}" if len(self.leaders) > 1 else ""
                since = seconds(self.leaderless_since_us.get(number, 0))
                says = f"No running leader{where} since {since}."
                return Verdict(_TITLE, False, says, f"no running leader{where} since {since}")
        if self.unanswered is not None:
            says = f"{self.unanswered}, and nothing has succeeded since."
            says += " The leader is still waiting for its followers." if self.is_waiting else ""
            return Verdict(_TITLE, False, says, self._failure)
        if self.hanging is not None:
            says = f"{self.hanging.label} is waiting for followers that can't answer"
            return Verdict(_TITLE, False, f"{says}.", says)
        now = (
            f"{self.leaders[0]} leads and answers." if len(self.leaders) == 1 else "Every shard has a leader."
        )
        return Verdict(_TITLE, True, now + self._before())

    def _before(self) -> str:
        """Describe earlier outages; return an empty string if there were none."""
        parts = []
        if self.leaderless is not None:
            since_us, until_us = self.leaderless
            often = "" if self.leaderless_count == 1 else f" {self.leaderless_count} times, last"
            parts.append(f"no leader{often} from {seconds(since_us)} to {seconds(until_us)}")
        if self.unanswered_count:
            parts.append(f"{counted(self.unanswered_count, 'request')} unanswered or refused")
        return f" Earlier: {', '.join(parts)}." if parts else ""
