"""The agent beside a node (Patroni: `ha.py`). It dies and freezes with its machine.

Each loop reads the leader key. The holder renews it, and the others follow the holder. If the key is free,
every agent that finds no healthier node tries to take it. Reading and renewing may each take `agent-timeout`,
so a primary that's cut off is demoted in time if one interval and two timeouts fit into the key's lifetime.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from server.simulator.cluster.events import AgentDecided, KeyDeclined
from server.simulator.cluster.limits import SECOND, WRITE_BYTES
from server.simulator.cluster.messages import Address, NodeId, Signal
from server.simulator.cluster.protocols.primary.agents.signals import (
    FailsafeRequest,
    KeyAnswer,
    KeyRequest,
    PositionAnswer,
    PositionRequest,
)
from server.simulator.cluster.protocols.primary.agents.store import CoordinationStore
from server.simulator.cluster.protocols.primary.streaming.primary import StreamingPrimary

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.primary.agents.replica import ManagedReplica
    from server.simulator.cluster.simulation import Timer

RETRY_US = SECOND
"""The pause before an unanswered request to the store is repeated."""
POSITION_TIMEOUT_US = 2 * SECOND
"""How long an agent waits for another agent (`fetch_node_status`)."""
CATCH_UP_US = 2 * SECOND
"""How long an agent gives a new synchronous standby before it looks whether it has caught up."""


class Agent:
    """One node's agent. It does one thing at a time."""

    def __init__(self, replica: ManagedReplica) -> None:
        self._replica = replica
        self._machine = replica.machine
        self._step = 0
        """The number of what it's doing. Answers to earlier steps are ignored."""
        self._action = ""
        self._timer: Timer | None = None
        self._loop_began_us = 0
        self._positions: dict[NodeId, PositionAnswer] = {}
        self._poll: tuple[int, Callable[[], None]] = 0, self.sleep
        """How many other agents it has asked, and what it does with their answers."""
        self._is_asleep = False
        self._handing_over_to: NodeId | None = None
        self._has_failsafe = self._machine.settings.agent_failsafe
        """True if `agent-failsafe` was on when it last reached the store, where that setting lives."""
        self.is_paused = self._machine.settings.agent_pause
        """The same for `agent-pause`."""
        self._is_in_failsafe = False
        self._absent: tuple[NodeId, ...] = ()
        """The nodes that had left the store when it last looked."""
        self._forgotten: set[NodeId] = set()
        """Those of them that aren't in the store's list for failsafe mode either, so they can't take over."""
        self._last_holder: NodeId | None = None
        self._promised: tuple[NodeId, int] | None = None
        """The primary that last asked to go on without the store, and when."""
        self._declined: tuple[str, NodeId | None] | None = None

    @property
    def _is_primary(self) -> bool:
        return self._replica.role.name == "leader"

    @property
    def _position(self) -> int:
        return self._replica.log.flushed_index

    @property
    def peers(self) -> list[NodeId]:
        """The other nodes that could lead."""
        return [
            name for name in self._replica.placement.present_members().voters if name != self._machine.name
        ]

    def receive(self, source: Address, message: Signal) -> None:
        """Handle a message from the store or from another agent."""
        match message:
            case KeyAnswer(number=0) if not self._is_primary:
                self.run_loop()
            case KeyAnswer(number=self._step):
                self._on_key(message)
            case PositionRequest(number=number):
                if isinstance(message, FailsafeRequest) and not self._is_primary:
                    self._promised = source, self._machine.now_us
                position = None if self._replica.is_rebuilding else self._position
                priority = self._machine.settings.failover_priority
                self._replica.send(source, PositionAnswer(number, position, self._is_primary, priority))
            case PositionAnswer(number=self._step):
                self._positions[source] = message
                asked_count, then = self._poll
                if len(self._positions) >= asked_count:
                    then()

    def on_settings_changed(self) -> None:
        """Learn of a pause or its end at once, if the store is in reach (`patronictl pause --wait`)."""
        machine = self._machine
        if self.is_paused != machine.settings.agent_pause and machine.state == "up":
            links = machine.simulation.network.both_ways(machine.name, CoordinationStore.address)
            if not any(link.is_cut for link in links):
                self.is_paused = machine.settings.agent_pause
                self.wake()

    # --- the loop ---------------------------------------------------------------------------------

    def run_loop(self) -> None:
        """Begin a loop now."""
        self._loop_began_us = self._machine.now_us
        self.ask_store("read")

    def wake(self) -> None:
        """Begin a loop now, unless one is under way: starting over could put off a demotion."""
        if self._is_asleep:
            self.run_loop()

    def sleep(self) -> None:
        """End this loop, and wait for the next."""
        self._step += 1
        left_us = self._machine.settings.agent_interval_us - self._machine.elapsed_us(self._loop_began_us)
        self._after(max(0, left_us), self.run_loop)
        self._is_asleep = True

    def restart(self) -> None:
        """Begin with an empty memory."""
        self._promised, self._is_in_failsafe, self._last_holder = None, False, None
        self.is_paused = self._machine.settings.agent_pause
        self.run_loop()

    def _after(self, delay_us: int, action: Callable[[], None]) -> None:
        if self._timer is not None:
            self._timer.cancel()
        self._timer, self._is_asleep = self._machine.set_timer(delay_us, action), False

    def ask_store(self, action: str, standby: NodeId | None = None) -> None:
        """Send the store a request, and repeat it for `agent-timeout`."""
        self._step += 1
        self._action = action
        nodes = self._replica.placement.nodes if action == "renew" and self._has_failsafe else ()
        members = tuple(name for name in nodes if name not in self._absent)
        request = KeyRequest(
            self._step, action, self._replica.term, self._position, self._is_primary, standby, members
        )
        self._try(request, self._machine.settings.agent_timeout_us)

    def _try(self, request: KeyRequest, left_us: int) -> None:
        if left_us > 0:
            self._replica.send(CoordinationStore.address, request)
            self._after(min(RETRY_US, left_us), partial(self._try, request, left_us - RETRY_US))
            return
        self.sleep()
        if not self._is_primary or request.action in ("note", "dismiss"):
            return
        if self.is_paused:
            self._decline("stays", None)
        elif self._has_failsafe:
            peers = [name for name in self.peers if name not in self._forgotten]
            self._ask_agents(peers, FailsafeRequest, partial(self._check_failsafe, peers))
        else:
            self._replica.demote("no store")

    def _ask_agents(self, nodes: list[NodeId], kind: type[PositionRequest], then: Callable[[], None]) -> None:
        """Ask other agents, and go on once they've all answered or the time is up."""
        self._positions, self._poll = {}, (len(nodes), then)
        for node in nodes:
            self._replica.send(node, kind(self._step))
        self._after(POSITION_TIMEOUT_US if nodes else 0, then)

    def _on_key(self, key: KeyAnswer) -> None:
        replica = self._replica
        self.sleep()
        self._has_failsafe, self._is_in_failsafe = self._machine.settings.agent_failsafe, False
        self.is_paused, self._absent = self._machine.settings.agent_pause, key.absent
        self._forgotten = set(key.absent).difference(key.members) if key.members else set()
        self._last_holder = key.holder or self._last_holder
        if replica.is_rebuilding and key.holder in (None, self._machine.name):
            if key.holder is not None and self._action == "read":
                self.ask_store("release")  # Without data, it can't lead.
            return
        if key.holder is None and self._action == "read":
            (self._race_in_pause if self.is_paused else self._race)(key)
            return
        if self.is_paused and self._is_primary and key.holder not in (None, self._machine.name):
            self._decline("second", key.holder)
            return
        self._declined = None
        if key.holder != self._machine.name:
            is_left_alone = self.is_paused and (self._is_primary or replica.is_rebuilding)
            if not is_left_alone and (self._is_primary or replica.upstream != key.holder):
                replica.follow(key.holder, "no key")
        elif self._action == "read":
            is_idle = self.is_paused and not self._is_primary and key.term == replica.term
            self.ask_store("release" if is_idle else "renew")
        elif key.term > replica.term:
            self._promised = None
            replica.lead(key.term, "took key", ())
        elif self._is_primary:
            if self._action in ("renew", "take"):
                replica.watchdog.keep_alive()
            if key.candidate is None:
                self._handing_over_to = None
                self._review_standby(key)
            else:
                self._ask_agents([key.candidate], PositionRequest, partial(self._fail_over, key))

    # --- the holder's other duties ------------------------------------------------------------------

    def _fail_over(self, key: KeyAnswer) -> None:
        """Give up the key for the operator's candidate, if that can lead (`is_failover_possible`)."""
        self.sleep()
        primary, candidate = self._replica.role, key.candidate
        if candidate is None or not isinstance(primary, StreamingPrimary) or primary.successor is not None:
            return
        position = self._positions[candidate].position if candidate in self._positions else None
        if position is not None and not self._positions[candidate].priority:
            self._replica.record(KeyDeclined, "barred", candidate)
            self.ask_store("dismiss")
        elif position is None or self._lags(key, position):
            self._replica.record(KeyDeclined, "silent" if position is None else "behind", candidate)
            self.ask_store("dismiss")
        elif primary.standbys.state_of(candidate) != "closed" and candidate != self._handing_over_to:
            self._handing_over_to = candidate  # If it doesn't catch up, the next loop goes on without that.
            primary.hand_over(candidate, key.term + 1)
        else:
            self._replica.demote("hand-over")
            self.ask_store("release")

    def _review_standby(self, key: KeyAnswer) -> None:
        """Take the next step toward a synchronous standby that the store knows of."""
        sync = self._replica.sync
        if not self._machine.settings.agent_sync:
            sync.stop()
            return
        if not key.sync_nodes:
            return  # The mode is newer than this answer.
        picked, noted = sync.pick(key.absent), next(iter(key.sync_nodes[1:]), None)
        if noted not in (None, picked):
            self.ask_store("note")
            return
        is_new = sync.wait_for(picked)
        if picked != noted and picked is not None:
            self._after(CATCH_UP_US if is_new else 0, partial(self._confirm_standby, picked))

    def _confirm_standby(self, standby: NodeId) -> None:
        if self._replica.sync.has_caught_up(standby):
            self.ask_store("note", standby)
        else:
            self.sleep()

    def _check_failsafe(self, peers: list[NodeId]) -> None:
        """Go on leading without the store only if every other agent agrees (`check_failsafe_topology`). A
        majority wouldn't do: the store's majority may be on the other side."""
        self.sleep()
        if not self._is_primary:
            return
        for peer in peers:
            answer = self._positions.get(peer)
            if answer is None or answer.position is None or answer.is_primary:
                self._machine.blame(self._replica.record(AgentDecided, "no failsafe", peer))
                self._replica.demote("no store")
                return
        self._replica.watchdog.keep_alive()
        if not self._is_in_failsafe:
            self._is_in_failsafe = True
            self._replica.record(AgentDecided, "failsafe", None)

    # --- the race for a free key (`is_healthiest_node`) -------------------------------------------

    def _race(self, key: KeyAnswer) -> None:
        replica, name = self._replica, self._machine.name
        if self._is_primary and key.term > replica.term:
            replica.demote("no key")
        elif self._is_primary:
            self.ask_store("take")
        elif (primary := self._promised_to()) is not None:
            self._decline("failsafe", primary)
        elif not self._machine.settings.failover_priority:
            self._decline("tagged", None)
        elif key.candidate == name:
            self.ask_store("take")
        elif key.candidate is None and self._has_failsafe and key.members and name not in key.members:
            self._decline("unlisted", None)
        elif key.sync_nodes and name not in key.sync_nodes:
            self._decline("async", None)
        elif key.candidate is None and self._lags(key, self._position):
            self._decline("lag", None)
        elif replica.placement.nodes[name]:
            rivals = [
                peer for peer in self.peers if not key.sync_nodes or peer in (*key.sync_nodes, key.candidate)
            ]
            self._ask_agents(rivals, PositionRequest, partial(self._compare_positions, key))

    def _race_in_pause(self, key: KeyAnswer) -> None:
        """Take the key only for the operator's candidate or, without one, for a node that leads anyway."""
        is_chosen = key.candidate == self._machine.name and self._machine.settings.failover_priority
        if is_chosen or (self._is_primary and key.candidate in (None, *key.absent)):
            self.ask_store("take")
        elif key.candidate in (None, self._machine.name):
            self._decline("paused", None)
        else:
            self._decline("candidate", key.candidate)

    def _promised_to(self) -> NodeId | None:
        """Return the primary that counts as the key's holder because of its last failsafe request."""
        if self._promised is None or not self._has_failsafe:
            return None
        primary, since_us = self._promised
        return (
            primary if self._machine.elapsed_us(since_us) < self._machine.settings.key_lifetime_us else None
        )

    def _lags(self, key: KeyAnswer, position: int) -> bool:
        return (key.position - position) * WRITE_BYTES > self._machine.settings.promotion_lag_bytes

    def _compare_positions(self, key: KeyAnswer) -> None:
        """Try to take the key, unless a node that has answered has a better claim. What an old primary has
        beyond its synchronous standby doesn't count: nobody was told OK for it."""
        priority = self._machine.settings.failover_priority
        old_primary = key.sync_nodes[0] if key.sync_nodes else self._last_holder
        for peer, answer in self._positions.items():
            if not answer.priority:
                continue
            if answer.is_primary or (peer == key.candidate and answer.position is not None):
                self._decline("primary" if answer.is_primary else "candidate", peer)
                return
            if (answer.position or 0) > self._position and peer not in key.sync_nodes[:1]:
                self._decline("ahead", peer)
                return
            if answer.position == self._position and answer.priority > priority and peer != old_primary:
                self._decline("priority", peer)
                return
        self.ask_store("take")

    def _decline(self, reason: str, rival: NodeId | None) -> None:
        if (reason, rival) != self._declined:
            self._declined = reason, rival
            self._replica.record(KeyDeclined, reason, rival)
        self.sleep()
