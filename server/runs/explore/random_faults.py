"""The moves of a random run, and how often each is made. They all come from one random stream.

Most random schedules are dull, because the faults hit idle nodes. So some moves wait for a critical moment,
such as an acknowledgement, a vote or a new leader (`moves.py`), and others are sequences of faults in an
order that can do harm (`fault_sequences.py`).
"""

from __future__ import annotations

from collections.abc import Callable

from server.runs.explore.fault_sequences import FaultSequences
from server.runs.explore.shard_moves import ShardMoves

Weighted = tuple[tuple[Callable[[], None], int], ...]
"""Moves, each with its weight."""


class RandomFaults(FaultSequences, ShardMoves):
    """Plays one random run on a cluster. A family's subclass adds to `_weighted`, or replaces a move."""

    def play(self) -> None:
        """Make random moves until the run's pauses are used up."""
        weighted = (*self._weighted(), *self._weighted_for_shards())
        moves = [move for move, weight in weighted for _ in range(weight)]
        self._start_load()
        while self.gaps_left > 0:
            if self.is_sharded:
                self._choose_shard()
            if self._lacks_majority() and self._chance(50):
                self._repair()
            else:
                self._pick(moves)()
            self._wait()

    def _weighted(self) -> Weighted:
        return (
            (self._operate, 26),
            (self._strike, 22),
            (self._fault_in_pairs, 3),
            (self._isolate_leader, 7),
            (self._two_leaders, 7),
            (self._figure_8, 2),
            (self._shrink, 2),
            (self._repeat_refused, 2),
            (self._read_everywhere, 0 if self.has_proven_reads else 4),
            (self._partition, 3),
            (self._cut_one_way, 5),
            (self._cut_for_good, 1),
            (self._deafen_leader, 2),
            (self._fence, 2),
            (self._cancel, 1),
            (self._change_setting, 4),
            (self._kill, 4),
            (self._crash_briefly, 4),
            (self._pause, 3),
            (self._restart, 9),
            (self._resume, 6),
            (self._heal, 6),
            (self._disturb_links, 4),
            (self._touch_message, 8),
            (self._drop_next, 4),
            (self._switch_over, 3),
            (self._change_node, 3),
            (self._add_node, 3),
            (self._remove_node, 2),
            (self._change_timing, 4),
            (self._promote, 14 if self.is_manual else 4 if self.has_operator else 0),
            (self._rejoin, 4 if self.is_manual or self.has_operator else 0),
        )

    def _weighted_for_shards(self) -> Weighted:
        if not self.is_sharded:
            return ()
        leaderships = ((self._rebalance, 8), (self._kill_busiest, 4))
        if not self.settings.family.moves_data:
            return leaderships
        return (*leaderships, (self._reshard, 16), (self._add_shard, 2), (self._replace_node, 8))
