"""Sequences of faults in an order that can do harm.

Random single moves would hardly ever produce these schedules; their details are still random. If the cluster
refuses a step, the sequence skips it and continues.
"""

from __future__ import annotations

from server.runs.explore.moves import Moves
from server.simulator.cluster import commands, events
from server.simulator.cluster.settings import SECOND


class FaultSequences(Moves):
    """The moves that are sequences of faults."""

    # --- common steps ---------------------------------------------------------------------------------

    def _others(self, leader: str) -> list[str]:
        """Return the running voters other than the leader, in random order."""
        others = [name for name in self._placement().running_voters() if name != leader]
        self.random.shuffle(others)
        return others

    def _await_leader(self, old: str) -> str | None:
        """Wait for a leader other than `old`, and return it. Under manual failover, promote one first."""
        if self.is_manual:
            self._do(commands.Promote(self._other_than(old), self.shard))
        end_us = self.cluster.now_us + 2 * self.settings.election_timeout_max_us
        while (leader := self._leader()) in (None, old):
            if self.cluster.advance_to((events.LeaderStarted,), end_us) is None:
                return None
        return leader

    def _await_answer(self, client: str) -> None:
        """Wait until the client's latest operation has ended, at most for the longest election timeout."""
        pending = self.cluster.simulation.clients[client].pending
        operation = next(reversed(pending), None)
        end_us = self.cluster.now_us + self.settings.election_timeout_max_us
        while operation in pending and self.cluster.advance_to((events.OperationEnded,), end_us) is not None:
            pass

    def _let_replicate(self) -> None:
        """Wait until the latest writes have reached every disk and are, usually, known to be committed."""
        settings = self.settings
        spread_us = 2 * settings.latency_us + settings.flush_us
        self.cluster.advance(self.cluster.now_us + spread_us + self._up_to(2 * settings.heartbeat_us))

    def _write(self, key: str, client: str, to: str) -> None:
        """Write a value, and wait for the answer."""
        if self._do(self._next_write(key, client, to)):
            self._await_answer(client)

    # --- two leaders ----------------------------------------------------------------------------------

    def _two_leaders(self) -> None:
        """Isolate a leader with one client, while another is elected and takes a write. Anything the old
        leader answers after that may be out of date."""
        leader = self._leader_after_repair()
        if leader is None or len(self._others(leader)) < 2:
            return
        first, *rest = self.clients
        key = self._pick(self.keys)
        if is_quiet := self._chance(70):
            self._do(commands.StopLoad())  # A node that lacks the latest write can't be elected.
        self._write(key, first, leader)
        self._let_replicate()
        ways = (
            self._isolate_follower,
            self._hand_over,
            self._win_late,
            self._lose_members,
            self._pause_leader,
        )
        old = self._pick(ways)(leader)
        side = [old]
        if len(self.cluster.simulation.nodes) > 4 and self._chance(40):
            side.append(self._other_than(old))
        self._cut_off(side, first)
        self._do(commands.Read(key, first))
        new = self._await_leader(old)
        if new is not None and self._chance(30):
            self._change_members(side, new)
            self._write(key, first, old)
        if rest and new is not None:
            self._write(key, rest[0], new)
        self._do(commands.Resume(old))
        for _ in self.cluster.simulation.nodes:  # The client may try each node as the leader.
            self._do(commands.Read(key, first))
        self._wait(percent_at_once=0)
        self._do(commands.Read(key, first))
        if is_quiet:
            self._start_load()
        self.gaps_left -= 2

    def _cut_off(self, side: list[str], client: str) -> None:
        """Cut these nodes off from the others, together with one client."""
        ends = (*self.cluster.simulation.nodes, *self.clients)
        rest = tuple(each for each in ends if each not in side and each != client)
        self._do(commands.Partition(((*side, client), rest)))

    def _change_members(self, side: list[str], new: str) -> None:
        """While there are two leaders, remove nodes on the new one's side, or add some on the old one's."""
        if self._chance(50):
            for name in [each for each in self.cluster.simulation.nodes if each not in (*side, new)]:
                self._remove_node(name)
            return
        for _ in range(2):
            joined = self._join()
            if joined is None:
                return
            side.append(joined)
            self._cut_off(side, self.clients[0])
            self._await(events.NodeAdmitted)

    def _isolate_follower(self, leader: str) -> str:
        """Cut one follower off from the leader for longer than the others, and make some of those forget when
        they last heard from it."""
        one, *rest = self._others(leader)
        self._do(commands.Cut(leader, one, False))
        self._wait_almost_timeout()
        if self._chance(50):
            for name in rest:
                self._crash_briefly(name)
        return leader

    def _wait_almost_timeout(self) -> None:
        """Wait for almost the shortest election timeout."""
        shortest_us = self.settings.election_timeout_min_us
        self.cluster.advance(self.cluster.now_us + shortest_us * 3 // 4 + self._up_to(shortest_us // 4))

    def _hand_over(self, leader: str) -> str:
        """Make the leader hand over, so nobody waits for it to fall silent."""
        self._do(self._switchover_to(self._pick(self._others(leader))))
        self._await(events.ElectionStarted, events.LeaderStarted)
        return leader

    def _win_late(self, leader: str) -> str:
        """Pause a candidate while votes come in: it wins once it resumes."""
        one = self._pick(self._others(leader))
        self._do(self._switchover_to(one) if self._chance(70) else commands.Cut(leader, one, False))
        stood = self._await(events.ElectionStarted)
        if not isinstance(stood, events.ElectionStarted):
            return leader
        self._do(commands.Pause(stood.node))
        self.cluster.advance(self.cluster.now_us + 3 * self.settings.latency_us)
        return stood.node

    def _lose_members(self, leader: str) -> str:
        """Remove the followers that have just confirmed the leader; the others don't hear from it."""
        others = self._others(leader)
        half = len(others) // 2
        for name in others[:half]:
            self._do(commands.Cut(leader, name, False))
        self._wait_almost_timeout()
        for name in others[half:]:
            self._remove_node(name)
        return leader

    def _pause_leader(self, leader: str) -> str:
        """Pause the leader, so it doesn't know what has changed when it resumes."""
        self._do(commands.Pause(leader))
        return leader

    # --- entries on few nodes -------------------------------------------------------------------------

    def _figure_8(self) -> None:
        """Play Raft's figure 8: two nodes lead in turn, each with an entry that no other node has. The first
        one returns, replicates its old entry, and dies as soon as a node considers it safe."""
        self._leader_after_repair()
        self._do(commands.StopLoad())
        self._do(commands.SetSetting("retries", 10))  # A client must still ask when the first one returns.
        one = self._lead_alone(self.clients[0])
        if one is None:
            return
        self._do(commands.Kill(one))
        self._do(commands.Heal())
        if self._await(events.LeaderStarted) is None:
            return
        other = self._lead_alone(self.clients[-1])
        if other is None or other == one:
            return
        self._do(commands.Kill(other))
        self._do(commands.Heal())
        self._do(commands.Restart(one))
        if self._await(events.LeaderStarted) is not None:
            safe = (events.CommitAdvanced, events.WriteAcknowledged, events.WriteAcknowledged)
            self._await(self._pick(safe))
        if self._chance(30):
            self.cluster.advance(self.cluster.now_us + self._up_to(self.settings.latency_us))
        if self._chance(70):
            self._cut_off([one], self.clients[0])  # Its messages in flight are lost too.
        self._do(commands.Kill(one))
        self._do(commands.Restart(other))
        self._await(events.LeaderStarted)
        self._do(commands.Restart(one))
        self._start_load()
        self.gaps_left -= 5

    def _lead_alone(self, client: str) -> str | None:
        """Let the leader write an entry that only reaches its own disk. Return its name."""
        leader = self._leader()
        if leader is None:
            return None
        self._cut_off([leader], client)
        self._do(self._next_write(self._pick(self.keys), client, leader))
        self._await_flush(leader)
        return leader

    def _await_flush(self, name: str) -> None:
        """Wait until a node has appended an entry and everything in its log is on its disk."""
        end_us, last_index = self.cluster.now_us + self.settings.election_timeout_max_us, 0
        kinds = (events.EntryAppended, events.LogFlushed)
        while (event := self.cluster.advance_to(kinds, end_us)) is not None:
            if not isinstance(event, events.EntryAppended | events.LogFlushed) or event.node != name:
                continue
            if isinstance(event, events.EntryAppended):
                last_index = event.entry.index
            elif event.index >= last_index > 0:
                return

    def _shrink(self) -> None:
        """Remove nodes while half of the remaining ones lag behind, then kill the leader, which has
        everything."""
        leader = self._leader_after_repair()
        if leader is None or len(self._others(leader)) < 4:
            return
        others = self._others(leader)
        lagging, leaving = others[: len(others) // 2], others[len(others) // 2 :]
        for name in lagging:
            if self._chance(50):
                self._do(commands.SetSetting("flush", 4 * SECOND, name))
            else:
                self._do(commands.Cut(leader, name, False))
        self._write(self._pick(self.keys), self.clients[-1], leader)
        for name in leaving:
            self._remove_node(name)
        for name in lagging:
            self._crash_briefly(name)
        self._do(commands.Heal())
        self._do(commands.Kill(leader))
        self._await(events.LeaderStarted)
        self.gaps_left -= 2

    # --- clients --------------------------------------------------------------------------------------

    def _repeat_refused(self) -> None:
        """Send a write while there's no leader, and let duplicates of the request arrive once there is
        one."""
        leader = self._leader_after_repair()
        if leader is None or not (others := self._others(leader)):
            return
        client, key = self._pick(self.clients), self._pick(self.keys)
        self._crash_briefly(leader)  # It no longer leads, and says that there's no leader.
        known = tuple(self.cluster.simulation.network.in_flight)
        self._do(self._next_write(key, client, others[0]))
        for _ in range(3):
            self._copy_late(known)
            known = tuple(self.cluster.simulation.network.in_flight)
            self._wait(percent_at_once=0)
        self._await_leader(leader)
        for _ in range(3):
            self.cluster.advance(self.cluster.now_us + self.settings.election_timeout_max_us // 2)
            self._do(commands.Read(key, self._pick(self.clients)))
        self.gaps_left -= 2

    def _copy_late(self, known: tuple[int, ...]) -> None:
        """Duplicate every write in flight, except the known messages, and deliver the duplicates much
        later."""
        in_flight, delay_us = self.cluster.simulation.network.in_flight, self.settings.election_timeout_max_us
        writes = [number for number, each in in_flight.items() if each.message.kind == "write"]
        for number in writes:
            if number not in known and self._do(commands.DuplicateMessage(number)):
                copy = next(reversed(in_flight))
                self._do(commands.DelayMessage(copy, delay_us // 2 + self._up_to(delay_us)))

    def _read_everywhere(self) -> None:
        """Let one client read a key from one node after another, right after the key changed and while one
        node is slow to learn of it. Sometimes, the leader dies meanwhile."""
        leader = self._leader_after_repair()
        if self.has_proven_reads or leader is None:
            return
        key, client = self._pick(self.keys), self._pick(self.clients)
        slow = self._other_than(leader)
        self._write(key, client, leader)
        self._let_replicate()
        self._do(commands.SetLatency(leader, slow, True, 2 * self.settings.election_timeout_min_us))
        if self._chance(50):
            self._do(self._delete(key, client, leader))
            self._await_answer(client)
        else:
            self._write(key, client, leader)
        reader = self._pick(self.clients)
        if self._chance(30):
            self._do(commands.Kill(leader))
        names = [name for name in self.cluster.simulation.nodes if name not in (leader, slow)]
        for name in (leader, *names[:2], slow):
            self._do(commands.Read(key, reader, name))
            self._await_answer(reader)
        self.gaps_left -= 1
