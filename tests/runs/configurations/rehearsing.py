"""Takes the steps of a procedure's final test on real servers, including those that are done by hand."""

import os
import signal
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from server.hosts.real_servers.problems import PATIENCE_SECONDS, comes_true, wait_for
from server.runs.configurations.procedures import kafka, patroni, postgresql, rehearsal
from server.runs.configurations.procedures.procedure import StepPlace
from tests.runs.configurations.operators import ManagedOperator
from tests.support.real_servers import answer, tell


class Rehearsal:
    def __init__(self, operator):
        self.operator, self.cluster = operator, operator.cluster
        self.leader = self.crashed = "A"
        self.hang_seconds = 3

    @property
    def followers(self):
        return [node for node in "ABC" if node != self.leader]

    def first_failure(self, procedure, seconds=PATIENCE_SECONDS):
        """Return the step that doesn't have its result within this time, or None if all do."""
        if not isinstance(self.operator, ManagedOperator) and seconds < PATIENCE_SECONDS:
            seconds = 6
        for step, printed in zip(
            procedure.rehearsal, self.operator.page(procedure)["rehearsal"], strict=True
        ):
            if not self._passes(step, printed, seconds):
                return step
        return None

    def _passes(self, step, printed, seconds):
        operator, cluster = self.operator, self.cluster
        if step.hangs:
            return not comes_true(self._begin_write(printed), self.hang_seconds)
        if step is patroni.FAILOVER:
            self._act(rehearsal.CRASH)
            has_successor = comes_true(cluster.leader, seconds)
            self.leader = cluster.leader()
            return has_successor
        if step.place is StepPlace.CLIENTS and step is not kafka._CHOOSE:
            return comes_true(
                lambda: answer(cluster, f"write late 2 to {self.leader}").outcome == "ok", seconds
            )
        if not step.commands:
            self._act(step)
            return True
        nodes = self.followers if step.place is StepPlace.FOLLOWERS else [self.leader]
        seconds = 1 if operator.kind == "kafka" else seconds
        checks = (partial(operator._passes, node, printed, operator._lines(node, printed)) for node in nodes)
        return all(comes_true(each, seconds) for each in checks)

    def _begin_write(self, printed):
        """Start a write, and return a test for its OK."""
        if printed["code"]:
            pool = ThreadPoolExecutor(1)
            write = pool.submit(self.operator.run, self.leader, printed["code"])
            pool.shutdown(wait=False)
            return write.done
        tell(self.cluster, f"write late 1 to {self.leader}")
        return lambda: self.cluster.clients.operations[-1].outcome == "ok"

    def _act(self, step):
        cluster, leader, (one, other) = self.cluster, self.leader, self.followers
        if step is rehearsal.RESTART_ALL:
            self._restart()
        elif step is postgresql.FREEZE_WAL_WRITER:
            pid = self.operator.run(
                leader, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter';"
            )
            os.kill(int(pid), signal.SIGSTOP)
        commands = {
            rehearsal.CRASH: [f"kill {leader}"],
            rehearsal.START_CRASHED: [f"restart {self.crashed}"],
            rehearsal.CUT: [f"cut {leader} {one}", f"cut {leader} {other}"],
            rehearsal.HEAL: ["heal"],
            rehearsal.STOP_FOLLOWERS: [f"shutdown {one},{other}"],
            rehearsal.START_FOLLOWERS: [f"restart {one},{other}"],
            kafka.STOP_ONE: [f"shutdown {one}"],
            kafka.STOP_LEADER: [f"shutdown {leader}"],
            kafka.SWAP: [f"shutdown {other}", f"shutdown {leader}", f"restart {one}"],
        }
        tell(cluster, *commands.get(step, ()))
        if step is rehearsal.CRASH:
            self.crashed = leader
        elif step is rehearsal.STOP_FOLLOWERS:
            self.hang_seconds = 15  # The leader has to notice that it's alone.
        elif step in (kafka.STOP_LEADER, kafka.SWAP):
            running = one if step is kafka.SWAP else other
            self.operator.blanks["broker"] = f"127.0.0.1:{cluster._brokers[running].port}"
            comes_true(cluster.leader, 15)

    def _restart(self):
        """Restart every server. In a cluster that fails over by itself, that moves the leader."""
        cluster = self.cluster
        if not isinstance(self.operator, ManagedOperator):
            self.operator.restart()
            return
        in_sync_count = len(cluster.in_sync())
        for node in "CBA":
            tell(cluster, f"shutdown {node}", f"restart {node}")
            wait_for(lambda: cluster.leader() and len(cluster.in_sync()) >= in_sync_count, "replication")
            if self.operator.kind == "patroni":
                wait_for(
                    lambda: cluster.leader() and len(cluster.streaming(cluster.leader())) == 2, "standbys"
                )
        self.leader = cluster.leader()
