"""One run of a learner's code: a script is played, the faults end, and the outcome is judged.

Only what can be observed is judged: logs, and what clients are told. So a solution may have any shape.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from contextlib import suppress
from functools import partial

from server.observers.guarantees import Judges, Life, as_history, check_history
from server.observers.language import Wait
from server.runs.explore.case import Case
from server.runs.explore.cluster_under_test import Move
from server.runs.run.run import END_US
from server.simulator.cluster import CommandRefused, Simulation, commands
from server.simulator.cluster.commands import Command
from server.simulator.cluster.limits import SECOND
from server.teaching.lab import blame, limits
from server.teaching.lab.blame import LabFailure
from server.teaching.lab.controller import LabController
from server.teaching.lab.faults import read_line
from server.teaching.lab.harness import harness_of
from server.teaching.lab.messages import CONTROLLER, LabRemark
from server.teaching.lab.replica import LabReplica
from server.teaching.lab.stages import LabStage

PATIENCE_US = 2 * SECOND
"""How long a healthy cluster may take to agree or to answer, plus `ENTRY_PATIENCE_US` for each entry.

It also gets as long as the faults lasted, which is enough for code that doubles its wait after each try."""
ENTRY_PATIENCE_US = 3 * limits.TICK_US
"""Enough for a leader that steps back by one entry on each tick, and then sends one on each."""
PATIENCE_US_MAX = 25 * SECOND
LAST_TRIES = 3
"""How often the last requests are made, if their leader gives up its crown meanwhile."""


class _Over(Exception):
    """The run has its failure, or has reached the moment at which it was to stop."""


class LabTrial:
    """Plays one run on a simulation that has the lab's settings, to its end or until `stop_us`."""

    def __init__(self, stage: LabStage, simulation: Simulation, stop_us: int = END_US) -> None:
        self._stop_us = stop_us
        self.stage = stage
        self.simulation = simulation
        self.harness = harness_of(simulation)
        controller = simulation.actors[CONTROLLER]
        assert isinstance(controller, LabController)
        self.controller = controller
        self.judges = Judges()
        self.moves: list[Move] = []
        """The commands that were accepted."""
        self._script: Case | None = None
        self.lost_us: dict[int, int] = {}
        """When each write was last found to be lost."""
        self.failure: LabFailure | None = None
        self._judged = 0

    def play(self, script: Iterable[str] | Case) -> LabFailure | None:
        """Play a script, or an earlier run again. Then let the cluster settle, and return its failure."""
        with suppress(_Over):
            self._check_alarms()
            if isinstance(script, Case):
                for move in script.entries:
                    self.advance(move.at_us)
                    self._execute(move.command)
                self.advance(script.end_us)
            else:
                for line in script:
                    if isinstance(action := read_line(self._filled(line)), Wait):
                        self.advance(self.simulation.now_us + action.time_us)
                    else:
                        self._execute(action)
            self._script = self.script
            self._settle()
        return self.failure

    @property
    def script(self) -> Case:
        """The moves that play this run again. They end where the trial began to act by itself."""
        return self._script or Case(self.simulation.seed, {}, tuple(self.moves), self.simulation.now_us)

    @property
    def leader(self) -> LabReplica:
        """The replica that the controller appointed last."""
        return self.controller.replica(self.controller.leader)

    @property
    def followers(self) -> list[LabReplica]:
        """The other replicas that are running."""
        replicas = map(self.controller.replica, self.simulation.nodes)
        return [each for each in replicas if each.is_running and each is not self.leader]

    def update_lives(self) -> dict[int, Life]:
        """Show the judges the new events, and return every operation so far."""
        trace = self.simulation.trace
        for event in trace[self._judged :]:
            for finding in self.judges.observe(event):
                if finding.promise == "durable" and not finding.held:
                    self.lost_us |= dict.fromkeys(finding.operations, event.at_us)
        self._judged = len(trace)
        return self.judges.ledger.lives

    def _filled(self, line: str) -> str:
        if "{" not in line:
            return line
        leader, choices = self.controller.leader, self.controller.choices
        second = next((each.leader for each in choices if each.leader != "A"), "B")
        return line.format(leader=leader, second=second, third="C" if second == "B" else "B")

    def _execute(self, command: Command) -> None:
        with suppress(CommandRefused):  # Such as killing a node that's dead already.
            self.simulation.execute(command)
            self.moves.append(Move(self.simulation.now_us, command))
        self._check_alarms()

    def advance(self, until_us: int) -> None:
        """Let time pass, unless the run fails first."""
        simulation, end_us = self.simulation, min(until_us, self._stop_us)
        while (next_us := simulation.next_at_us()) is not None and next_us <= end_us:
            simulation.step()
            self._check_alarms()
        simulation.run_until(end_us)
        if end_us < until_us:
            raise _Over

    def _fail(self, failure: LabFailure) -> None:
        self.failure = failure
        raise _Over

    # --- promises that break at once ----------------------------------------------------------------

    def _check_alarms(self) -> None:
        harness, promises = self.harness, self.stage.promises
        if harness.failed is not None:
            self._fail(blame.mistake(harness.failed))
        is_early = harness.early_ok is not None and "copied" in promises
        cut = harness.risky_cut if "kept" in promises else None
        if not is_early and cut is None:
            return
        lives = self.update_lives()
        for life in lives.values():
            was_cut = cut is not None and (cut.call.node, cut.entry.operation) == (
                self.controller.leader,
                life.operation,
            )
            if life.is_acknowledged and not was_cut and blame.bad_choice(self, life):
                self._fail(blame.lost(self, life))  # The rest only follows from that.
        if cut is not None:
            self._destroy(cut.holders, blame.risky_cut(self, lives[cut.entry.operation or 0]))
        assert harness.early_ok is not None
        self._destroy(
            harness.answers[harness.early_ok].holders, blame.early_ok(self, lives[harness.early_ok])
        )

    def _destroy(self, holders: tuple[str, ...], failure: LabFailure) -> None:
        """Show why one copy is too few: the node that has it is destroyed, with all that it has sent."""
        simulation, network = self.simulation, self.simulation.network
        self._script = self.script
        end_us = simulation.now_us + limits.CLIENT_LATENCY_US * 3 // 2
        for envelope in list(network.in_flight.values()):  # The client hears first, but no other node does.
            if not envelope.link.is_to_client and envelope.arrives_at_us <= end_us:
                network.drop(envelope, "loss")
        simulation.run_until(end_us)
        for name in holders:
            simulation.record(LabRemark(f"Now {name} is destroyed, with its disk.", "bad", (name,)))
            network.disconnect(name)
            simulation.execute(commands.Wipe(name))
            self.moves.append(Move(simulation.now_us, commands.Wipe(name)))
        simulation.run_until(simulation.now_us + 1)  # The verdict gets a caption of its own.
        self._fail(failure._replace(at_us=simulation.now_us))

    # --- promises about a cluster whose faults are over -----------------------------------------------

    def _settle(self) -> None:
        simulation, network = self.simulation, self.simulation.network
        self.advance(simulation.now_us + limits.TICK_US)
        self.harness.faults.clear()
        if any(link.is_cut for link in network.links.values()):
            self._execute(commands.Heal())
        for name, node in simulation.nodes.items():
            if node.state == "dead" and name not in self.stage.stay_dead:
                self._execute(commands.Restart(name))
        self.advance(max((each.arrives_at_us for each in network.in_flight.values()), default=0))
        self._await_agreement(is_exact=False)
        # Reads come first, because a new write would hide that an earlier read saw too much.
        for key in sorted({"x", *(each.key for each in self._writes())}) if self.stage.has_reads else ():
            self._make_last_request(key, is_read=True)
        for is_read in (False, True) if self.stage.has_reads else (False,):
            self._make_last_request("x", is_read)
        self._await_agreement(is_exact=True)
        self._judge_answers()

    def _waits_until(self, is_done: Callable[[], bool]) -> bool:
        simulation = self.simulation
        longest = max(len(each.entries) for each in (self.leader, *self.followers))
        patience_us = PATIENCE_US + ENTRY_PATIENCE_US * longest + self.script.end_us
        until_us = simulation.now_us + min(patience_us, PATIENCE_US_MAX)
        while not is_done():
            if simulation.now_us >= until_us:
                self._judge_answers()  # A loss explains more than the stall that follows it.
                return False
            self.advance(simulation.now_us + limits.TICK_US)
        return True

    def _await_agreement(self, is_exact: bool) -> None:
        """Wait until every node has the leader's log. Before a new write, it may have more after that."""

        def differing() -> LabReplica | None:
            log = self.leader.entries
            end = None if is_exact else len(log)
            return next((each for each in self.followers if each.entries[:end] != log), None)

        if self._waits_until(
            lambda: self.controller.has_leader and not differing() and not self._unanswered()
        ):
            return
        if not self.controller.has_leader:
            self._fail(blame.no_leader(self))
        if (follower := differing()) is not None:
            self._fail(blame.disagreement(self, follower))
        self._fail(blame.stall(self, self.update_lives()[self._unanswered()[0]]))

    def _unanswered(self) -> list[int]:
        """Return the requests that the leader has got since it began to lead, and hasn't answered."""
        requests, answers = self.harness.requests, self.harness.answers
        return [
            operation
            for operation, call in requests.items()
            if operation not in answers and call.epoch == self.controller.epoch
        ]

    def _writes(self) -> list[commands.Write]:
        return [each.command for each in self.moves if isinstance(each.command, commands.Write)]

    @property
    def unused_value(self) -> int:
        """A value above all that have been written."""
        return max((int(each.value) for each in self._writes()), default=0) + 1

    def _make_last_request(self, key: str, is_read: bool) -> None:
        simulation, controller = self.simulation, self.controller
        for _ in range(LAST_TRIES):
            write = commands.Write(key, str(self.unused_value), to=controller.leader)
            self._execute(commands.Read(key, "2", controller.leader) if is_read else write)
            operation = simulation.operation_count
            if not self._waits_until(partial(self._is_over, operation)):
                break
            if self.update_lives()[operation].outcome == "ok":
                return
            self._await_agreement(is_exact=False)
        self._fail(blame.stall(self, self.update_lives()[operation]))

    def _is_over(self, operation: int) -> bool:
        return self.update_lives()[operation].outcome != "pending" or not self.controller.has_leader

    def _judge_answers(self) -> None:
        lives = self.update_lives()
        for life in lives.values():
            if life.is_acknowledged and not life.present:
                self._fail(blame.lost(self, life))
        for verdict in check_history(list(map(as_history, lives.values()))) if self.stage.has_reads else ():
            if verdict.held is False:
                self._fail(blame.bad_read(self, [lives[each.identity] for each in verdict.counterexample]))
