"""A Sentinel: it watches every node, agrees with the others that the master is down, and replaces it.

Two counts matter. The *quorum* declares a master down, and only a *majority* of all Sentinels lets one of
them fail over.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import TYPE_CHECKING, cast

from server.simulator.cluster.actor_profiles import SENTINELS, sentinel_votes_needed
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.commands import Command, ForceFailover, refuse
from server.simulator.cluster.events import SentinelChanged
from server.simulator.cluster.limits import MILLISECOND, SECOND
from server.simulator.cluster.messages import Address, NodeId, Signal
from server.simulator.cluster.protocols.backlog.messages import (
    DownAnswer,
    DownQuestion,
    Hello,
    Pong,
    ReplicaOf,
)

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.backlog.replica import BacklogReplica
    from server.simulator.cluster.simulation import Simulation

STEP_US = 100 * MILLISECOND
"""About how often a Sentinel looks at a master that's down (`hz`)."""
INFO_PERIOD_US = 10 * SECOND
VALIDITY_US = 5 * SECOND
"""How long a node's or another Sentinel's answer counts."""
ELECTION_TIMEOUT_US = 10 * SECOND
DEMOTION_WAIT_US = 8 * SECOND
"""How long a second master is left alone, in case news of a failover is on its way."""


@dataclass(slots=True)
class Watched:
    """A Sentinel's knowledge of one node."""

    unanswered_since_us: int | None = None
    is_down: bool = False
    pong: Pong | None = None
    heard_us: int = 0
    steady_since_us: int = 0
    """When it last changed its master, or came back."""
    info_us: int | None = None
    """When it last answered `INFO`, which isn't asked with every PING."""
    is_unlinked: bool = False
    """True if that answer showed a replica without its link."""


@dataclass(slots=True)
class Failover:
    """One attempt to replace the master."""

    epoch: int
    step: str
    """`election`, `selection` or `promotion`."""
    since_us: int
    votes: set[Address] = field(default_factory=set)
    chosen: NodeId | None = None


class Sentinel(Actor):
    """One Sentinel. Its master, epochs and vote are in its configuration file, and survive a crash."""

    def __init__(self, simulation: Simulation, address: Address) -> None:
        super().__init__(simulation)
        self.address = address
        self.hello = Hello(0, simulation.placements[0].first_leader)
        self._epoch = 0
        self._vote = (0, "")
        self._random = simulation.stream(f"sentinel/{self.address}")
        self._others = tuple(each for each in SENTINELS if each != self.address)
        self._forget()

    def _forget(self) -> None:
        self._nodes: dict[NodeId, Watched] = {}
        self._is_stepping = False
        self._forget_master()

    def _forget_master(self) -> None:
        self.opinion = "ok"
        self._down_since_us = self._asked_us = self._retry_us = 0
        self._agreeing: dict[Address, int] = {}
        """When each other Sentinel last said that the master is down."""
        self._failover: Failover | None = None
        self._unpointed: set[NodeId] = set()
        """The replicas that it has yet to point at the master that it promoted."""

    @property
    def master(self) -> NodeId:
        """The node that it names to clients."""
        return self.hello.master

    @property
    def _is_master_down(self) -> bool:
        return self.opinion in ("sdown", "odown")

    def _watched(self, node: NodeId) -> Watched:
        return self._nodes.get(node) or self._nodes.setdefault(node, Watched())

    def _record_step(
        self, step: str, subject: Address | None = None, count: int = 0, needed: int = 0
    ) -> None:
        event = SentinelChanged(self.address, step, self.master, self.opinion, subject, count, needed)
        self.simulation.cause = self.simulation.record(event)

    # --- the process --------------------------------------------------------------------------------

    def begin(self) -> None:
        """Start to watch, out of step with the other Sentinels. It already knows the replicas."""
        for name, node in self.simulation.nodes.items():
            if name != self.master:
                pong = Pong(self.master, 0, node.settings.promotion_rank, 0, self.hello)
                self._nodes[name] = Watched(pong=pong, info_us=0)
        self.simulation.record(SentinelChanged(self.address, "started", self.master, "ok", None, 0, 0))
        self.set_timer((150 + 300 * SENTINELS.index(self.address)) * MILLISECOND, self._keep_pinging)

    def kill(self) -> None:
        """Lose every opinion."""
        self._forget()
        super().kill()

    def restart(self) -> None:
        """Watch the master in the configuration file."""
        super().restart()
        self._keep_pinging()

    def carry_out(self, command: Command) -> bool:
        """Carry out `SENTINEL FAILOVER`, which needs neither the quorum nor votes."""
        if not isinstance(command, ForceFailover) or command.sentinel != self.address:
            return False
        if not self.is_up:
            refuse(
                f"{self.address} is dead. Restart it, or ask another: sentinel failover on {self._others[0]}."
            )
        if self._failover is not None:
            refuse(f"INPROG: {self.address} is already running a failover.")
        if not self._candidates():
            refuse(f"NOGOODSLAVE: {self.address} has no recent INFO from a replica with a priority above 0.")
        self.simulation.accept(command)
        self._begin_failover("selection")
        self._record_step("forced")
        self._keep_stepping()
        return True

    # --- watching -----------------------------------------------------------------------------------

    def _keep_pinging(self) -> None:
        self.set_timer(min(SECOND, self.simulation.settings.down_after_us), self._keep_pinging)
        self._ping()

    def _ping(self) -> None:
        simulation = self.simulation
        for name in dict.fromkeys((*simulation.nodes, self.master)):  # The master may have been removed.
            node = self._watched(name)
            if node.unanswered_since_us is None:
                node.unanswered_since_us = simulation.now_us
            elif name == self.master and self.opinion == "ok":
                self.opinion = "silent"
                self._record_step("silent")
            if name in simulation.nodes:
                self.send(name, 0, self.hello)
            left_us = node.unanswered_since_us + simulation.settings.down_after_us - simulation.now_us
            if left_us <= SECOND and not node.is_down:
                self.set_timer(max(0, left_us), partial(self._check_silence, name))

    def _check_silence(self, name: NodeId) -> None:
        node, now_us = self._watched(name), self.simulation.now_us
        since_us = node.unanswered_since_us
        if since_us is not None and now_us - since_us >= self.simulation.settings.down_after_us:
            node.is_down = True
            self._unpointed.discard(name)
            self._judge_master()

    def _judge_master(self) -> None:
        """Call the master down if it's silent, or has long been a replica."""
        node, now_us = self._watched(self.master), self.simulation.now_us
        patience_us = self.simulation.settings.down_after_us + 2 * INFO_PERIOD_US
        is_replica = node.pong is not None and node.pong.upstream is not None
        is_down = node.is_down or (is_replica and now_us - node.steady_since_us > patience_us)
        if is_down and not self._is_master_down:
            self.opinion, self._down_since_us, self._asked_us = "sdown", now_us, now_us - SECOND
            self._record_step("sdown")
            self._keep_stepping()
        elif not is_down and self.opinion != "ok":
            step, self.opinion = "up" if self._is_master_down else "answered", "ok"
            self._record_step(step)

    def receive(self, source: Address, shard: int, message: Signal) -> None:
        """Handle a node's answer, or another Sentinel's message."""
        if type(message) is Pong:
            self._on_pong(source, message)
        elif isinstance(message, Hello):
            self._on_hello(message)
        elif isinstance(message, DownQuestion):
            self._on_question(source, message)
        elif isinstance(message, DownAnswer) and message.master == self.master:
            self._agreeing[source] = self.simulation.now_us if message.is_down else -VALIDITY_US
            if self._failover is not None and message.vote == (self._failover.epoch, self.address):
                self._failover.votes.add(source)

    def _on_pong(self, name: NodeId, pong: Pong) -> None:
        self._on_hello(pong.newest)
        node, now_us, failover = self._watched(name), self.simulation.now_us, self._failover
        if node.is_down or node.pong is None or node.pong.upstream != pong.upstream:
            node.steady_since_us = now_us
        node.unanswered_since_us, node.is_down, node.pong, node.heard_us = None, False, pong, now_us
        is_urgent = node.is_unlinked or failover is not None or self.opinion == "odown"
        if has_info := is_urgent or node.info_us is None or now_us - node.info_us >= INFO_PERIOD_US - STEP_US:
            node.info_us, node.is_unlinked = now_us, pong.unlinked_us > 0
        if name == self.master:
            self._judge_master()
            if pong.upstream is None and self.simulation.leadership.leader() is None:
                self._reclaim()
        elif failover is not None and name == failover.chosen:
            if pong.upstream is None:
                self._finish(failover.epoch, name)
            else:
                self.send(name, 0, ReplicaOf(None))
        elif pong.upstream == self.master:
            self._unpointed.discard(name)
        elif name in self._unpointed:
            self.send(name, 0, ReplicaOf(self.master))
        elif has_info:
            self._correct(name, pong.upstream is None, now_us - node.steady_since_us)

    def _correct(self, name: NodeId, is_master: bool, steady_us: int) -> None:
        """Point a second master or a stray replica at ours (`+convert-to-slave`, `+fix-slave-config`)."""
        master = self._watched(self.master)
        is_sane = not self._is_master_down and master.pong is not None and master.pong.upstream is None
        wait_us = DEMOTION_WAIT_US if is_master else self.simulation.settings.failover_limit_us
        if is_sane and steady_us > wait_us:
            self._record_step("demotes" if is_master else "repoints", name)
            self.send(name, 0, ReplicaOf(self.master))

    def _reclaim(self) -> None:
        """Tell observers that the master counts again, after a promotion that the Sentinels never adopted."""
        simulation = self.simulation
        sentinels = cast("list[Sentinel]", list(simulation.actors.values()))
        if self.master in simulation.nodes and all(
            each.hello.epoch <= self.hello.epoch for each in sentinels
        ):
            cast("BacklogReplica", simulation.nodes[self.master].replicas[0]).reclaim()

    def _on_hello(self, hello: Hello) -> None:
        if hello.epoch > self.hello.epoch:
            self._epoch = max(self._epoch, hello.epoch)
            if hello.master == self.master:
                self.hello = hello
            else:
                self._switch(hello, "learns")

    def _switch(self, hello: Hello, step: str) -> None:
        old, self.hello = self.master, hello
        self._nodes = {}
        self._forget_master()
        self._record_step(step, old)

    # --- agreeing and voting ------------------------------------------------------------------------

    def _keep_stepping(self) -> None:
        if not self._is_stepping and (self._is_master_down or self._failover is not None):
            self._is_stepping = True
            # A random pace makes split votes rare, as in `sentinelTimer`.
            self.set_timer(STEP_US // 2 + int(self._random.random() * STEP_US / 2), self._step)

    def _step(self) -> None:
        self._is_stepping, now_us = False, self.simulation.now_us
        if self._is_master_down:
            self._count_opinions()
        if (failover := self._failover) is not None:
            steps: dict[str, Callable[[Failover], None]] = {
                "election": self._tally,
                "selection": self._select,
            }
            steps.get(failover.step, self._await_promotion)(failover)
        elif self.opinion == "odown" and now_us >= self._retry_us:
            failover = self._begin_failover("election")
            self._vote, self._asked_us = (self._epoch, self.address), now_us - SECOND
            failover.votes.add(self.address)
            self._record_step("asks", None, 1, self._votes_needed)
        if self._is_master_down and now_us - self._asked_us >= SECOND:
            self._asked_us = now_us
            for other in self._others:
                self.send(other, 0, DownQuestion(self.master, self._failover.epoch if self._failover else 0))
        self._keep_stepping()

    def _count_opinions(self) -> None:
        count = 1 + sum(self.simulation.now_us - at_us < VALIDITY_US for at_us in self._agreeing.values())
        quorum = self.simulation.settings.watcher_quorum
        if (opinion := "odown" if count >= quorum else "sdown") != self.opinion:
            self.opinion = opinion
            self._record_step(opinion, None, count, quorum)

    def _on_question(self, asker: Address, question: DownQuestion) -> None:
        """Say whether the master is down, and vote for the first to ask in an epoch."""
        is_known = question.master == self.master
        if is_known and question.epoch > self._vote[0] and question.epoch >= self._epoch:
            self._epoch, self._vote = question.epoch, (question.epoch, asker)
            self._hold_back()
            self._record_step("votes", asker)
        vote = self._vote if is_known and question.epoch else None
        self.send(asker, 0, DownAnswer(question.master, is_known and self._is_master_down, vote))

    def _hold_back(self) -> None:
        pause_us = 2 * self.simulation.settings.failover_limit_us + int(self._random.random() * SECOND)
        self._retry_us = self.simulation.now_us + pause_us

    @property
    def _votes_needed(self) -> int:
        return sentinel_votes_needed(self.simulation.settings.watcher_quorum)

    # --- the failover -------------------------------------------------------------------------------

    def _begin_failover(self, step: str) -> Failover:
        self._epoch += 1
        self._hold_back()
        self._ping()  # The choice needs fresh offsets.
        self._failover = Failover(self._epoch, step, self.simulation.now_us)
        return self._failover

    def _tally(self, failover: Failover) -> None:
        now_us, count = self.simulation.now_us, len(failover.votes)
        if count >= self._votes_needed:
            failover.step = "selection"
            self._record_step("elected", None, count, self._votes_needed)
        elif now_us - failover.since_us > min(
            ELECTION_TIMEOUT_US, self.simulation.settings.failover_limit_us
        ):
            self._failover = None
            self._record_step("not elected", None, count, self._votes_needed)

    def _candidates(self) -> list[tuple[int, int, NodeId]]:
        """Return the replicas that may be promoted, best first: by priority, then by offset
        (`sentinelSelectSlave`)."""
        simulation, now_us = self.simulation, self.simulation.now_us
        unlinked_us_max = 10 * simulation.settings.down_after_us
        info_age_us_max = VALIDITY_US if self._is_master_down else 3 * INFO_PERIOD_US
        if self._is_master_down:
            unlinked_us_max += now_us - self._down_since_us
        return sorted(
            (pong.priority, -pong.last_index, name)
            for name, node in self._nodes.items()
            if name != self.master and (pong := node.pong) is not None and pong.priority and not node.is_down
            if now_us - node.heard_us <= VALIDITY_US and pong.unlinked_us <= unlinked_us_max
            if now_us - (node.info_us or 0) <= info_age_us_max
            # A crash resets the Sentinel's connection at once.
            if name in simulation.nodes and simulation.nodes[name].state != "dead"
        )

    def _select(self, failover: Failover) -> None:
        if not (candidates := self._candidates()):
            self._failover = None
            self._record_step("no replica")
            return
        _, lack, chosen = candidates[0]
        failover.step, failover.since_us, failover.chosen = "promotion", self.simulation.now_us, chosen
        self._record_step("selects", chosen, int(any(other < lack for _, other, _ in candidates)))
        self.send(chosen, 0, ReplicaOf(None))
        self.send(chosen, 0, self.hello)

    def _await_promotion(self, failover: Failover) -> None:
        if self.simulation.now_us - failover.since_us > self.simulation.settings.failover_limit_us:
            self._failover = None
            self._record_step("times out", failover.chosen)

    def _finish(self, epoch: int, chosen: NodeId) -> None:
        """Announce the new master, and point the replicas at it. The old master waits for `_correct`."""
        others = [name for name in self.simulation.nodes if name not in (self.master, chosen)]
        replicas = [name for name in others if not self._watched(name).is_down]
        self._switch(Hello(epoch, chosen), "switches")
        self._unpointed = set(replicas)
        for other in self._others:
            self.send(other, 0, self.hello)
        for name in replicas:
            self.send(name, 0, ReplicaOf(chosen))
