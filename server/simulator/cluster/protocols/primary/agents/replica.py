"""A streaming replica that only its agent promotes, demotes and points at a primary."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.actors import ActorFactory
from server.simulator.cluster.events import AgentDecided
from server.simulator.cluster.messages import Address, Message, NodeId, NodeMessage, Signal, TimeoutNow
from server.simulator.cluster.protocols.primary.agents.agent import Agent
from server.simulator.cluster.protocols.primary.agents.signals import PositionAnswer, PositionRequest
from server.simulator.cluster.protocols.primary.agents.store import CoordinationStore
from server.simulator.cluster.protocols.primary.agents.synchronous import SyncChoice, is_willing
from server.simulator.cluster.protocols.primary.agents.watchdog import Watchdog
from server.simulator.cluster.protocols.primary.standby import Standby
from server.simulator.cluster.protocols.primary.streaming.replica import StreamingReplica
from server.simulator.cluster.settings import Settings

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.replica import Replica


class ManagedReplica(StreamingReplica):
    """One server and its agent."""

    renews_base_backup = True  # It stands in for the slots that Patroni keeps for all members.
    empty_start_refusal = ""  # Its agent makes a base backup.

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.sync = SyncChoice(self)
        self.watchdog = Watchdog(self)
        self.agent = Agent(self)
        self.agent.sleep()

    @staticmethod
    def actors(settings: Settings) -> tuple[ActorFactory, ...]:
        """Add the coordination store."""
        return (*StreamingReplica.actors(settings), CoordinationStore)

    def on_signal(self, source: Address, message: Signal) -> None:
        """Pass a message to the server or to its agent. Each ignores the other's."""
        super().on_signal(source, message)
        self.agent.receive(source, message)

    def on_message(self, source: NodeId, message: NodeMessage) -> None:
        """Never lead without the key. Rewind a log that turns out to differ, if the settings allow it."""
        if not isinstance(message, TimeoutNow):
            super().on_message(source, message)
        if isinstance(self.role, Standby) and self.role.has_diverged and self.machine.settings.auto_rewind:
            primary = self.placement.leader()
            if primary is not None and primary.machine.name == source == self.upstream:
                self.role.has_diverged = False
                self.rewind(primary.log)

    def on_undelivered(self, source: Address, message: Message) -> None:
        """Refuse another agent's connection, too, which spares it the timeout."""
        super().on_undelivered(source, message)
        if isinstance(message, PositionRequest):
            self.send(source, PositionAnswer(message.number, None, is_primary=False))

    def lead(self, term: int, how: str, votes: tuple[NodeId, ...]) -> None:
        """Become a primary. Only a run's first one has a synchronous standby from the start."""
        settings = self.machine.settings
        if settings.agent_sync and how != "resumed":
            standbys = self.agent.peers if how == "initial" and not settings.agent_no_sync else ()
            self.sync.wait_for(next(iter(standbys), None))
        self.watchdog.keep_alive()
        super().lead(term, how, votes)

    def follow(self, leader: NodeId | None, reason: str) -> None:
        """Become a standby, which has no commits that could wait."""
        super().follow(leader, reason)
        self.sync.stop()

    def resume(self) -> None:
        """Start read-only, whatever this server was before. The leader key decides the rest.

        A paused agent starts no server. So the operator does, and it comes back as what it was."""
        if self.machine.settings.agent_pause:
            super().resume()
        else:
            self.follow(None, "")
        self.agent.restart()

    def on_settings_changed(self) -> None:
        """Tell the agent, too."""
        super().on_settings_changed()
        self.agent.on_settings_changed()

    def demote(self, reason: str) -> None:
        """Restart read-only. A clean shutdown first sends the whole log to the standbys it can reach."""
        self.flush_at_once()
        self.follow(None, reason)

    def begin_stop(self) -> None:
        """Go on serving reads while this is the synchronous standby."""
        if not self._is_relied_on:
            super().begin_stop()

    def may_stop(self, waited_us: int) -> bool:
        """Give the primary two loops to pick another synchronous standby (`while_not_sync_standby`)."""
        if self._is_relied_on and waited_us < 2 * self.machine.settings.agent_interval_us:
            return False
        return super().may_stop(waited_us)

    @property
    def _is_relied_on(self) -> bool:
        is_named = self._store.sync_standby == self.machine.name and self.role.name != "leader"
        return is_named and not self.agent.is_paused

    def has_rejoined(self, leader: Replica, index: int) -> bool:
        """In synchronous mode, also wait until the store names a standby that could take over."""
        is_due = self.machine.settings.agent_sync and is_willing(self.machine)
        return super().has_rejoined(leader, index) and not (is_due and self._store.sync_standby is None)

    def finish_stop(self) -> None:
        """Release the leader key, so that nobody has to wait for it to expire (`Ha.shutdown`)."""
        super().finish_stop()
        if self.role.name == "leader" and not self.agent.is_paused:
            self.agent.ask_store("release")

    def promote(self, term: int) -> None:
        """Ask the key's holder to give it up for this node (`patronictl failover`). If it's free, this node
        takes it, however far behind it is."""
        store = self._store
        store.candidate = self.machine.name
        if store.holder is None:
            self.agent.run_loop()
            return
        self.machine.record(AgentDecided(store.holder, self.shard, "failover", self.machine.name))
        if (holder := self.machine.simulation.nodes.get(store.holder)) and holder.state == "up":
            replica = holder.replicas[self.shard]
            assert isinstance(replica, ManagedReplica)
            replica.agent.wake()

    def make_way(self, successor: NodeId, order: TimeoutNow) -> None:
        """Stop leading, and release the key for the successor (`patronictl switchover`)."""
        self._store.candidate = successor
        self.follow(None, "hand-over")
        self.agent.ask_store("release")

    @property
    def _store(self) -> CoordinationStore:
        store = self.machine.simulation.actors[CoordinationStore.address]
        assert isinstance(store, CoordinationStore)
        return store
