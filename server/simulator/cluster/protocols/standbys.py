"""The followers that a leader's semi-sync counts at present, when that isn't fixed by the settings.

With `semi-sync-order first`, the next follower in the list takes the place of one that has fallen silent
(PostgreSQL, `FIRST k`). With a `semi-sync-timeout`, a leader that has waited in vain goes on without its
followers until enough of them have caught up (MySQL, `rpl_semi_sync_source_timeout`).

With `in-sync`, a write waits for every follower that keeps up, and is refused if too few do (Kafka,
`acks=all` with `min.insync.replicas`). Only the leader knows that set: elections don't use it.
"""

from __future__ import annotations

from collections import deque
from typing import TYPE_CHECKING

from server.simulator.cluster.acknowledge import Condition, SemiSync, condition_of
from server.simulator.cluster.events import SemiSyncAdjusted
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.settings import MILLISECOND

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.leader import Leader
    from server.simulator.cluster.simulation import Timer


class Standbys:
    """The followers that one leader's semi-sync waits for."""

    def __init__(self, leader: Leader) -> None:
        self.condition: Condition | None = None
        """The followers it waits for at present; `None` if the settings say it all."""
        self._leader = leader
        self._machine = leader.machine
        self._conditions: dict[str, Condition] = {}
        """The same for every policy, once it was asked for."""
        self.is_watching = False
        """True if it matters which followers answer."""
        self._heard_us: dict[NodeId, int] = {}
        """When each follower last answered (`in-sync`: caught up), since it has mattered."""
        self._goals: dict[NodeId, int] = {}
        """The end of the log when each follower last caught up."""
        self.is_refusing = False
        """True if too few followers are in sync to accept a write."""
        self._began_us = 0
        self._waiting: deque[tuple[int, int]] = deque()
        """Index of each write that may have to wait, and when it was appended."""
        self._has_given_up = False
        self._waited_us = 0
        """The timeout that it has just given up after."""
        self._timeout: Timer | None = None
        self._timeout_us = self._machine.settings.semi_sync_timeout_us

    def condition_of(self, replication: str) -> Condition:
        """Return what a write with this policy waits for at present."""
        condition = self._conditions.get(replication)
        if condition is None:
            followers = self._leader.replica.voting_peers
            condition = condition_of(replication, followers, self._rule(), self.condition)
            self._conditions[replication] = condition
        return condition

    def may_append(self, replication: str | None) -> bool:
        """Return whether to accept a write with this policy of its own, or with none."""
        return not self.is_refusing or (replication or self._machine.settings.replication) != "semi-sync"

    def _rule(self) -> SemiSync:
        settings = self._machine.settings
        return SemiSync(settings.semi_sync_followers, settings.semi_sync_nodes)

    def on_answer(self, follower: NodeId) -> None:
        """Note that a follower still copies this log. To stay in sync, it must reach what was the end of the
        log last time. To get back in, it also needs everything that has been acknowledged."""
        if self._machine.settings.semi_sync_order == "in-sync":
            leader = self._leader
            goal_index = leader.acknowledged_index if self._is_silent(follower) else 0
            if leader.copied_index(follower) < max(goal_index, self._goals.get(follower, 0)):
                return
            self._goals[follower] = leader.sendable(leader.replica.log.flushed_index)
        self._heard_us[follower] = self._machine.now_us
        if self.condition is not None:
            self.review()

    def on_append(self, index: int) -> None:
        """Note that a write begins to wait."""
        if self._machine.settings.semi_sync_timeout_us and not self._has_given_up:
            self._waiting.append((index, self._machine.now_us))
            if self._timeout is None:
                self._set_timeout()

    def _first_deadline(self) -> tuple[int, int]:
        """Return how long it is until a waiting write times out, and that write's timeout."""
        _, since_us = self._waiting[0]
        return self._timeout_us - self._machine.elapsed_us(since_us), self._timeout_us

    def _forget_confirmed(self) -> None:
        reached_index = self._leader.reached_index("semi-sync")
        while self._waiting and self._waiting[0][0] <= reached_index:
            self._waiting.popleft()

    def _reset_timeout(self) -> None:
        self.stop()
        self._forget_confirmed()
        if self._waiting:
            self._set_timeout()

    def _set_timeout(self) -> None:
        left_us, _ = self._first_deadline()
        # A clock that runs fast would round the last microseconds down to no time at all.
        self._timeout = self._machine.set_timer(max(MILLISECOND, left_us), self._on_timeout)

    def _on_timeout(self) -> None:
        self._timeout = None
        self._forget_confirmed()
        if not self._waiting or not self._timeout_us:
            return
        left_us, timeout_us = self._first_deadline()
        if left_us > 0:
            self._set_timeout()
            return
        self._has_given_up, self._waited_us = True, timeout_us
        self._waiting.clear()
        self._leader.on_settings_changed()

    def on_settings_changed(self) -> None:
        """Follow the new settings. A timeout also counts for the writes that wait already."""
        self.review()
        if self._timeout_us != self._machine.settings.semi_sync_timeout_us:
            self._timeout_us = self._machine.settings.semi_sync_timeout_us
            self._reset_timeout()
        last_index = self._leader.replica.log.last_index
        if not self._waiting and self._leader.reached_index("semi-sync") < last_index:
            self.on_append(last_index)

    def review(self) -> bool:
        """Work out again what writes wait for after settings, members or followers have changed. Record
        what has changed for semi-sync, and return whether anything has."""
        self._conditions.clear()
        is_ordered = self._machine.settings.semi_sync_order != "any"
        if is_ordered and not self.is_watching:
            self._heard_us, self._began_us = {}, self._machine.now_us
        self.is_watching = is_ordered or self._has_given_up
        was_refusing, self.is_refusing = self.is_refusing, False
        condition = self._condition()
        if (condition, was_refusing) == (self.condition, self.is_refusing):
            return False
        self.condition = condition
        waited_us, self._waited_us = self._waited_us, 0
        self._leader.replica.record(SemiSyncAdjusted, condition, self.is_refusing, waited_us)
        return True

    def _condition(self) -> Condition | None:
        settings = self._machine.settings
        if settings.semi_sync_order == "any" and not self._has_given_up:
            return None
        rule = self._rule()
        counted = rule.counted(self._leader.replica.voting_peers)
        if self._has_given_up:
            self._has_given_up = settings.semi_sync_timeout_us > 0 and not self._have_caught_up(rule, counted)
        if self._has_given_up:
            return Condition(0, counted)
        if settings.semi_sync_order == "any":
            return None
        if settings.semi_sync_order == "in-sync":
            in_sync = tuple(node for node in counted if not self._is_silent(node))
            self.is_refusing = len(in_sync) < rule.followers
            return (
                Condition(rule.followers, counted) if self.is_refusing else Condition(len(in_sync), in_sync)
            )
        return Condition(rule.followers, tuple(sorted(counted, key=self._is_silent)[: rule.followers]))

    def _is_silent(self, follower: NodeId) -> bool:
        """Return whether a follower hasn't answered for as long as it would itself wait for a leader."""
        heard_us = self._heard_us.get(follower, self._began_us)
        return self._machine.elapsed_us(heard_us) >= self._machine.settings.election_timeout_min_us

    def _have_caught_up(self, rule: SemiSync, counted: tuple[NodeId, ...]) -> bool:
        """Return whether enough followers have everything that's on the leader's disk."""
        flushed_index = self._leader.replica.log.flushed_index
        level = [node for node in counted if self._leader.copied_index(node) >= flushed_index]
        return len(level) >= rule.followers

    def stop(self) -> None:
        """Cancel the timeout."""
        if self._timeout is not None:
            self._timeout.cancel()
            self._timeout = None
