"""Clients: they remember the leader, follow redirects, time out, and never mistake silence for failure.

An operation ends `ok`, `failed` (every attempt was refused, so it certainly didn't happen) or `unknown` (an
attempt got no answer, so it may or may not have happened).
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.balancing import Balancer
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.discovery import Discovery
from server.simulator.cluster.events import (
    OperationEnded,
    OperationRetried,
    OperationStarted,
    SessionBroken,
)
from server.simulator.cluster.load import LoadGenerator
from server.simulator.cluster.messages import (
    Address,
    CancelRequest,
    ClientId,
    ClientReply,
    ClientRequest,
    Message,
    NodeId,
    Seen,
)
from server.simulator.cluster.settings import FETCH_POLICIES, LIMITS

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation, Timer

REDIRECTS_MAX = 10
"""Redirects an operation follows before the client waits, as it does when there is no leader."""
READ_RETRIES = 2
"""Extra attempts for an unanswered read, whatever `retries` says: a read changes nothing, so repeating it is
safe."""
NOTHING = Seen()
"""The token of a request that relies on no entry."""


class Pending:
    """An operation that hasn't ended."""

    __slots__ = (
        "attempt", "expected", "first_attempt", "is_background", "is_pinned", "key", "kind", "leader_only",
        "operation", "redirect_count", "replication", "retries_left", "shard", "started_us", "target",
        "timer", "unanswered", "value",
    )  # fmt: skip

    def __init__(
        self, operation: int, kind: str, key: str, value: str | None, expected: str | None,
        leader_only: bool, replication: str | None,
    ) -> None:  # fmt: skip
        self.operation = operation
        self.kind = kind
        self.key = key
        self.value = value
        self.expected = expected
        self.leader_only = leader_only
        self.replication = replication
        self.is_background = False
        self.is_pinned = False
        """True if the command named a node for this operation."""
        self.started_us = 0
        self.shard = 0
        self.target: NodeId = ""
        self.attempt = 0
        self.first_attempt = 1
        """The first attempt in this shard. Earlier ones went to a shard that the key has left."""
        self.unanswered: dict[int, NodeId] = {}
        """Attempts that haven't been answered yet, and the node of each."""
        self.redirect_count = 0
        self.retries_left = 0
        self.timer: Timer | None = None


class Client:
    """One client."""

    __slots__ = (
        "__dict__", "__weakref__", "_chooses_policy", "balancer", "discovery", "load", "name", "pending",
        "read_entry", "simulation", "written",
    )  # fmt: skip

    def __init__(self, simulation: Simulation, name: ClientId) -> None:
        self.simulation = simulation
        self.name = name
        self._chooses_policy = simulation.settings.family.clients_choose_policy
        self.discovery = Discovery(self)
        self.pending: dict[int, Pending] = {}
        self.written: dict[int, Seen] = {}
        """The newest entry this client was told it wrote, by shard."""
        self.read_entry: dict[int, Seen] = {}
        """The newest entry that a read has shown this client, by shard."""
        self.balancer = Balancer(simulation, name)
        self.load = LoadGenerator(self)

    # --- starting operations ------------------------------------------------------------------------

    def write(
        self, kind: str, key: str, value: str | None, expected: str | None, target: NodeId | None,
        replication: str | None = None,
    ) -> None:  # fmt: skip
        """Start a write, cas or delete at `target`, or at the believed leader if it's `None`.

        `replication` is its own acknowledge policy, if it has one."""
        if self._chooses_policy:
            replication = replication or FETCH_POLICIES[self.simulation.settings.wait_for]
        pending = self._open(kind, key, value, expected, leader_only=True, replication=replication)
        pending.is_pinned = target is not None
        self._start(pending, target or self.discovery.leader(pending.shard))

    def read(self, key: str, route: str) -> None:
        """Start a read. `route` is one of `READ_ROUTES` or a node's letter."""
        pending = self._open("read", key, None, None, leader_only=route == "leader")
        shard = pending.shard
        self._start(
            pending,
            self.discovery.leader(shard) if pending.leader_only else self.balancer.choose(route, shard),
        )

    def read_from(self, key: str, node: NodeId, leader_only: bool = False) -> None:
        """Start a read at one node; with `leader_only`, a node that isn't the leader refuses it."""
        pending = self._open("read", key, None, None, leader_only)
        pending.is_pinned = True
        self._start(pending, node)

    def refuse_if_busy(self) -> None:
        """Refuse a new operation if too many are unfinished. Background traffic doesn't count."""
        if len(self.pending) - self.load.outstanding >= LIMITS.operations_pending_max:
            raise CommandRefused(
                f"Client {self.name} already has {LIMITS.operations_pending_max} open operations: "
                "wait until some have ended."
            )

    def _open(
        self, kind: str, key: str, value: str | None, expected: str | None, leader_only: bool,
        replication: str | None = None,
    ) -> Pending:  # fmt: skip
        operation = self.simulation.take_operation_number()
        pending = Pending(operation, kind, key, value, expected, leader_only, replication)
        pending.shard = self.simulation.router.shard_of(key)
        pending.started_us = self.simulation.now_us
        pending.retries_left = self.simulation.settings.retries
        if kind == "read":
            pending.retries_left = max(READ_RETRIES, pending.retries_left)
        self.pending[operation] = pending
        return pending

    def _start(self, pending: Pending, target: NodeId) -> None:
        self.simulation.record(
            OperationStarted(
                pending.operation, self.name, pending.kind, pending.key,
                pending.value, pending.expected, target, pending.replication, pending.shard,
            )
        )  # fmt: skip
        self._wait_for_answer(pending)
        self._send(pending, target)

    def _send(self, pending: Pending, target: NodeId) -> None:
        pending.attempt += 1
        pending.unanswered[pending.attempt] = pending.target = target
        self.balancer.sent(target)
        shard = pending.shard
        is_for_any_role = pending.is_pinned and self.simulation.settings.family.followers_judge_writes
        request = ClientRequest(
            pending.operation, pending.attempt, pending.kind, pending.key,
            pending.value, pending.expected, pending.leader_only and not is_for_any_role,
            self._token(shard) if pending.kind == "read" else NOTHING,
            self._staleness_bound_us() if pending.kind == "read" else None,
            pending.replication,
        )  # fmt: skip
        self.simulation.network.send(self.name, target, shard, request)

    def _token(self, shard: int) -> Seen:
        """Return the entry a read must wait for under the `session` setting.

        Neither guarantee includes the other (Terry et al. 1994), so neither token does.
        """
        session = self.simulation.settings.session
        if session == "none":
            return NOTHING
        written = self.written.get(shard, NOTHING) if session in ("read-your-writes", "both") else NOTHING
        read = self.read_entry.get(shard, NOTHING) if session in ("monotonic-reads", "both") else NOTHING
        return max(written, read)

    def _staleness_bound_us(self) -> int | None:
        """Return the maximum age of an answer if the `session` setting limits it."""
        settings = self.simulation.settings
        return settings.staleness_bound_us if settings.session == "bounded-staleness" else None

    def _resend(self, pending: Pending, target: NodeId, reason: str) -> None:
        self.simulation.record(
            OperationRetried(pending.operation, self.name, pending.attempt + 1, target, reason, pending.shard)
        )
        self._send(pending, target)

    # --- answers and silence ------------------------------------------------------------------------

    def receive(self, source: Address, message: Message) -> None:
        """Handle an answer; ignore it if the operation has already ended."""
        if not isinstance(message, ClientReply) or message.operation not in self.pending:
            return
        pending = self.pending[message.operation]
        if message.attempt < pending.first_attempt:
            return
        outcome = "ok" if message.outcome == "warning" else message.outcome
        if outcome not in ("ok", "failed"):
            self._on_no_result(pending, source, message)
            return
        if pending.leader_only:
            self.discovery.on_answer(pending.shard, source)
        if outcome == "ok":
            entries = self.read_entry if pending.kind == "read" else self.written
            shard = pending.shard
            seen = Seen(message.term, message.version)
            if seen > entries.get(shard, NOTHING):
                entries[shard] = seen
        self._end(pending, outcome, message.value, message.version, source)

    def _on_no_result(self, pending: Pending, source: NodeId, message: ClientReply) -> None:
        match message.outcome:
            case "moved":
                self._on_key_moved(pending, message)
            case "gone":
                self._on_lost_session(pending, source, message)
            case "refused":
                self._on_refusal(pending, source, message)
            case "down" if self.discovery.uses_metadata and pending.leader_only and not pending.is_pinned:
                if message.attempt in pending.unanswered:
                    self._answered(pending, message)
                    self._await_leader(pending, message.attempt)
            case "read only" | "follower" | "not leader" | "down" if (
                self.discovery.follows_redirects and not pending.is_pinned
            ):
                self._on_refusal(pending, source, message)
            case "disconnected" | "deposed" | "too few after append":
                if message.attempt == pending.attempt and pending.timer is not None:
                    pending.timer.cancel()
                    self.on_timeout(pending.operation)
            case _:
                self._on_error(pending, source, message)

    def _on_refusal(self, pending: Pending, source: NodeId, message: ClientReply) -> None:
        if message.attempt not in pending.unanswered:
            return  # A duplicate of a refusal that was already handled.
        self._answered(pending, message)
        self.discovery.on_answer(pending.shard, message.leader)
        if message.attempt != pending.attempt:
            return
        may_follow = self.discovery.follows_redirects and pending.redirect_count < REDIRECTS_MAX
        if self._extend_wait(pending) and message.leader is not None and self.discovery.skips(message.leader):
            may_follow = False
        if message.leader is not None and may_follow:
            pending.redirect_count += 1
            self._resend(pending, message.leader, "redirected")
        elif message.outcome != "refused" and pending.attempt < len(self.simulation.nodes):
            # A client that knows all nodes tries the next one at once (libpq: `target_session_attrs`).
            nodes = sorted(self.simulation.placements[pending.shard].nodes)
            self._resend(
                pending, next((each for each in nodes if each > source), nodes[0]), "no leader known"
            )
        else:
            # There's no redirect to follow: ask again after half a heartbeat.
            action = partial(self.ask_again, pending.operation)
            self.simulation.set_timer(self.simulation.settings.heartbeat_us // 2, action, None)

    def _extend_wait(self, pending: Pending) -> bool:
        """Restart the timeout of an operation that has found no leader. Return False after `leader-wait`."""
        waited_us = self.simulation.now_us - pending.started_us
        if waited_us >= self.simulation.settings.leader_wait_us or pending.is_background or not pending.timer:
            return False
        pending.timer.cancel()
        self._wait_for_answer(pending)
        return True

    def _await_leader(self, pending: Pending, attempt: int) -> None:
        """Hold a request back while the metadata names a dead leader, as Kafka's clients do."""
        if pending.operation not in self.pending or attempt != pending.attempt:
            return
        leader = self.discovery.leader(pending.shard)
        if self.discovery.has_crashed(leader):
            self._extend_wait(pending)
            action = partial(self._await_leader, pending, attempt)
            self.simulation.set_timer(self.simulation.settings.heartbeat_us // 2, action, None)
        else:
            self._resend(pending, leader, "no leader known" if leader == pending.target else "redirected")

    def _on_key_moved(self, pending: Pending, message: ClientReply) -> None:
        if message.attempt in pending.unanswered:
            self._answered(pending, message)
            self._follow_key(pending, message.attempt)

    def _follow_key(self, pending: Pending, attempt: int) -> None:
        """Ask the key's new shard, once the key is there. A write that the old shard may have taken stays
        there: the new one wouldn't recognise it, so it could take effect twice."""
        simulation = self.simulation
        is_in_doubt = pending.kind != "read" and pending.unanswered
        if pending.operation not in self.pending or attempt != pending.attempt or is_in_doubt:
            return
        shard = simulation.router.shard_of(pending.key)
        if shard == pending.shard and not simulation.placements[shard].takes_writes(pending.key):
            action = partial(self._follow_key, pending, attempt)
            simulation.set_timer(simulation.settings.heartbeat_us // 2, action, None)
        else:
            pending.shard, pending.first_attempt = shard, attempt + 1
            self._resend(pending, self.discovery.leader(shard), "key moved")

    def _on_lost_session(self, pending: Pending, source: NodeId, message: ClientReply) -> None:
        """Begin a new session, because what the old one relied on is gone, and ask again."""
        if message.attempt not in pending.unanswered:
            return
        self._answered(pending, message)
        if message.attempt == pending.attempt:
            shard = pending.shard
            token = self._token(shard)
            if token.index:
                self.simulation.record(SessionBroken(self.name, shard, source, *token))
            self.written.pop(shard, None)
            self.read_entry.pop(shard, None)
            self._resend(pending, source, "new session")

    def _on_error(self, pending: Pending, source: NodeId, message: ClientReply) -> None:
        """Give up at once: another attempt would fail too, or add to the load."""
        if message.attempt in pending.unanswered:
            self._answered(pending, message)
            if message.attempt == pending.attempt:
                self._end(pending, "unknown" if pending.unanswered else "failed", None, 0, source)

    def _answered(self, pending: Pending, message: ClientReply) -> None:
        self.balancer.done(pending.unanswered.pop(message.attempt))

    def ask_again(self, operation: int) -> None:
        """Send the request again after a wait: by now a node may know the leader."""
        pending = self.pending.get(operation)
        if pending is not None:
            self._resend(pending, self.discovery.leader(pending.shard), "no leader known")

    def on_timeout(self, operation: int) -> None:
        """Retry an operation that got no answer in time, or end it if no retries are left."""
        pending = self.pending[operation]
        self.discovery.on_silence(pending.shard, pending.target)
        self.balancer.timed_out(pending.target, pending.shard)
        if pending.retries_left and pending.unanswered:
            pending.retries_left -= 1
            self._wait_for_answer(pending)
            self._resend(pending, self._retry_target(pending), "no answer")
        else:
            self.give_up(pending)

    def _retry_target(self, pending: Pending) -> NodeId:
        """Return the node for another attempt. A pinned read stays with its node, unless that has left."""
        simulation = self.simulation
        stays = simulation.settings.pinned_reads and pending.is_pinned and not pending.leader_only
        if stays and pending.target in simulation.placements[pending.shard].nodes:
            return pending.target
        return self.discovery.leader(pending.shard)

    def on_disconnected(self, shard: int, node: NodeId | None) -> None:
        """Stop waiting for answers from a shard's former leader, as if their time were up."""
        for pending in list(self.pending.values()):
            is_there = pending.shard == shard and pending.target == node and pending.leader_only
            if is_there and pending.attempt in pending.unanswered and pending.timer is not None:
                pending.timer.cancel()
                self.on_timeout(pending.operation)

    def cancel(self, pending: Pending) -> None:
        """Stop waiting for an operation or, depending on the `cancel` setting, ask its node to."""
        if self.simulation.settings.cancel == "local" or pending.kind == "read" or not pending.unanswered:
            self.give_up(pending)
            return
        pending.retries_left = 0
        request = CancelRequest(pending.operation)
        self.simulation.network.send(self.name, pending.target, pending.shard, request)

    def give_up(self, pending: Pending) -> None:
        """End an operation without an answer. An attempt that wasn't refused may still take effect."""
        self._end(pending, "unknown" if pending.unanswered else "failed", None, 0, None)

    def _wait_for_answer(self, pending: Pending) -> None:
        if pending.replication == "nobody":
            pending.timer = self.simulation.set_timer(0, partial(self.give_up, pending), None)
            return
        pending.timer = self.simulation.set_timer(
            self.simulation.settings.operation_timeout_us, partial(self.on_timeout, pending.operation), None
        )

    def _end(
        self, pending: Pending, outcome: str, value: str | None, version: int, node: NodeId | None
    ) -> None:
        del self.pending[pending.operation]
        self.load.outstanding -= pending.is_background
        for each in pending.unanswered.values():
            self.balancer.done(each)
        if pending.timer is not None:
            pending.timer.cancel()
        self.simulation.record(OperationEnded(pending.operation, self.name, outcome, value, version, node))
