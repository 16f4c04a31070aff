"""The shards in the visible state: which are in use, how much is asked of each, and which keys have moved."""

from __future__ import annotations

from collections import Counter, defaultdict, deque
from functools import lru_cache
from heapq import nlargest
from math import inf
from operator import itemgetter
from typing import NamedTuple

from server.observers.language.facts import key_count, replicas_of
from server.observers.schema.cluster import ClusterState
from server.observers.schema.shards import KeyMoves, ReshardingState, ShardState
from server.observers.view.lookups import is_heavy_traffic
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.settings import MILLISECOND, SECOND
from server.simulator.cluster.shards.routing import Routing

MEASURE_US = 500 * MILLISECOND
MEASURES = 5
"""Rates are the average of this many measures: 2.5 s."""
HOT_FACTOR = 1.3
"""A hot shard gets this many times the requests of any shard that isn't hot …"""
HOT_DEVIATIONS = 3
"""… and is this many standard deviations ahead, so that chance doesn't make it hot."""
_NAMES = "ann bob cy dee eve fay gus hal ivy jo kim lee max ned oli pat quin ray sam tom uma vic wes xia zoe"


class Requests(NamedTuple):
    """How many operations a shard has had, and how many of them were for its two busiest keys."""

    total: int = 0
    top_key: str | None = None
    top_count: int = 0
    second_count: int = 0

    @classmethod
    def of(cls, counts: dict[str, int]) -> Requests:
        """Add up the operations on each key of a shard."""
        top, *second = nlargest(2, counts.items(), key=itemgetter(1))
        return cls(sum(counts.values()), *top, second[0][1] if second else 0)


class ShardSurvey:
    """Works out `shards` and `resharding` of the visible state. It must see each event after the rest has."""

    def __init__(self, state: ClusterState) -> None:
        self._state = state
        self.resharding: ReshardingState | None = None
        self._requests: deque[Counter[tuple[int, str]]] = deque(maxlen=MEASURES)
        """The operations of each measure, by shard and key."""
        self._newest: Counter[tuple[int, str]] = Counter()
        self._totals: dict[int, Requests] | None = None
        """The sum of `_requests`, by shard. Resharding shows the shards a hundred times in one measure."""
        self._measure_at_us = MEASURE_US
        self._arrived: Counter[int] = Counter()
        self._moves: dict[tuple[int, int], KeyMoves] = {}
        self._uneven_until_us: float = 0
        """Until then, the rates include requests from before keys had moved, so they can't be compared."""

    def observe(self, event: Event) -> bool:
        """Take in an event. Return whether it's time to show the shards anew."""
        is_due = event.at_us >= self._measure_at_us
        if self._state["traffic"] is None and is_heavy_traffic(event):
            # The traffic's samples begin now, and the shards' rates must cover the same window.
            self._requests.clear()
            self._newest, self._totals = Counter(), None
            self._measure_at_us = event.at_us + MEASURE_US
        while event.at_us >= self._measure_at_us:
            self._requests.append(self._newest)
            self._newest, self._totals = Counter(), None
            self._measure_at_us += MEASURE_US
        if type(event) is events.OperationStarted:
            self._newest[event.shard, event.key] += 1
        elif type(event) in _SHOWN_AT_ONCE:
            self._note_moves(event)
            return True
        return is_due

    def new_key_count(self, shard: int) -> int | None:
        """Return the number of keys in a shard, if it has changed and must be shown right away.

        Without traffic, a late count would be noticed. Without followers, no heartbeat triggers an update."""
        state = self._state
        if shard >= len(state["shards"]) or not (count := len(replicas_of(state, shard))):
            return None
        if count > 1 and state["traffic"] is not None:
            return None
        keys = key_count(state, shard)
        return None if keys == state["shards"][shard]["keys"] else keys

    def _note_moves(self, event: Event) -> None:
        if isinstance(event, events.ReshardingStarted):
            self._arrived.clear()
            self._moves.clear()
            self._uneven_until_us = inf
            self.resharding = {"shards_before": event.shards_before, "moved": 0, "keys": 0, "is_done": False}
        elif self.resharding is not None and isinstance(event, events.KeysMoved):
            self._arrived[event.target_shard] += len(event.keys)
            if event.keys:
                way = source, target = event.source_shard, event.target_shard
                count = len(event.keys) + (self._moves[way]["count"] if way in self._moves else 0)
                self._moves[way] = {"source": source, "target": target, "count": count}
            self.resharding = {
                **self.resharding,
                "moved": self._arrived.total(),
                "moves": [*self._moves.values()],
            }
        elif self.resharding is not None and isinstance(event, events.ReshardingEnded):
            keys = sum(key_count(self._state, shard) for shard in range(event.shards))
            self.resharding = {**self.resharding, "keys": keys, "is_done": True}
            self._uneven_until_us = self._measure_at_us + (MEASURES + 1) * MEASURE_US

    def shards(self) -> list[ShardState]:
        """Return the shards that are in use."""
        settings, resharding = self._state["settings"], self.resharding
        before = resharding["shards_before"] if resharding is not None and not resharding["is_done"] else 0
        count = min(max(settings["shards"], before), len(self._state["leaders"]))
        if self._totals is None:
            self._totals = self._added_up()
        requests = [self._totals.get(shard, Requests()) for shard in range(count)]
        is_comparable = self._measure_at_us >= self._uneven_until_us
        hot_from = _hot_from([each.total for each in requests]) if is_comparable else inf
        return [self._shard(shard, requests[shard], hot_from) for shard in range(count)]

    def _added_up(self) -> dict[int, Requests]:
        by_shard: defaultdict[int, dict[str, int]] = defaultdict(dict)
        for measure in self._requests:
            for (shard, key), times in measure.items():
                keys = by_shard[shard]
                keys[key] = keys.get(key, 0) + times
        return {shard: Requests.of(keys) for shard, keys in by_shard.items()}

    def _shard(self, shard: int, requests: Requests, hot_from: float) -> ShardState:
        seconds = max(1, len(self._requests)) * MEASURE_US / SECOND
        routing = Routing.of(self._state["settings"])
        starts = ["a", *routing.boundaries()] if routing.sharding == "range" else []
        shown: ShardState = {
            "rate": requests.total / seconds,
            "top_key": requests.top_key,
            "top_rate": requests.top_count / seconds,
            "is_hot": requests.total >= hot_from,
            "keys": key_count(self._state, shard),
            "arrived": self._arrived[shard],
            "first_key": starts[shard] if shard < len(starts) else None,
        }
        if (
            requests.top_key
            and shown["is_hot"]
            and _hot_from([requests.top_count, requests.second_count]) < inf
        ):
            shown["hot_key"] = requests.top_key
        if routing.shards > 1 and (key := example_keys(routing).get(shard)):
            shown["example_key"] = key
        return shown


@lru_cache(maxsize=64)
def example_keys(routing: Routing) -> dict[int, str]:
    """Return a short key for each shard: a name if one belongs there. A tiny part of a ring may get none."""
    names = _NAMES.split()
    numbered = [f"{name}{number}" for number in range(2, 10) for name in names]
    keys: dict[int, str] = {}
    for key in (*names, *routing.boundaries(), *numbered):
        keys.setdefault(routing.shard_of(key), key)
    return keys


def _hot_from(counts: list[int]) -> float:
    """Return the fewest requests of a hot shard. Hot shards are a minority, and clearly ahead of the rest."""
    ranked = sorted(counts, reverse=True)
    for place in range(len(ranked) // 2):
        busy, behind = ranked[place : place + 2]
        # If there are fewer keys than shards, some get nothing. That doesn't make all the others hot.
        is_ahead = busy > HOT_FACTOR * behind and (behind > 0 or place == 0)
        if is_ahead and busy - behind > HOT_DEVIATIONS * (busy + behind) ** 0.5:
            return busy
    return inf


_SHOWN_AT_ONCE = frozenset(
    {events.LeaderStarted, events.ReshardingStarted, events.KeysMoved, events.ReshardingEnded}
)
