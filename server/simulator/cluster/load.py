"""Background traffic: operations that a client starts by itself, at a steady rate or in a burst."""

from __future__ import annotations

from collections.abc import Iterable
from fractions import Fraction
from functools import lru_cache, partial
from math import floor
from typing import TYPE_CHECKING

from server.simulator.cluster.chance import draw_exponential, draw_zipf
from server.simulator.cluster.commands import CommandRefused, StartLoad
from server.simulator.cluster.events import LoadChanged
from server.simulator.cluster.settings import LIMITS, SECOND, check_value

if TYPE_CHECKING:
    from server.simulator.cluster.client import Client
    from server.simulator.cluster.shards.routing import Routing
    from server.simulator.cluster.simulation import Timer

FIRST_KEYS = ("x", "y", "z")
"""The most popular keys of background traffic. The others are called `k4`, `k5` and so on."""


def key_at(place: int) -> str:
    """Return the name of a key of background traffic, counted from 0."""
    return FIRST_KEYS[place] if place < len(FIRST_KEYS) else f"k{place + 1}"


class LoadGenerator:
    """The background traffic of one client. Its tables are by kind: `write` or `read`."""

    __slots__ = (
        "_burst_ends", "_hot_turns", "_next", "_stream", "_turn", "_turns", "client", "current",
        "outstanding", "simulation", "steady",
    )  # fmt: skip

    def __init__(self, client: Client) -> None:
        self.client = client
        self.simulation = client.simulation
        self.current: dict[str, StartLoad] = {}
        self.steady: dict[str, StartLoad] = {}
        """The traffic that the client returns to after a burst."""
        self.outstanding = 0
        """How many background operations haven't ended."""
        self._next: dict[str, Timer] = {}
        self._burst_ends: dict[str, Timer] = {}
        self._turn = 0
        self._turns = {"write": 0, "read": 0}
        """With `by-shard`, each kind takes its own turns. Otherwise, one shard might get all the writes."""
        self._hot_turns = {"write": 0, "read": 0}
        self._stream = self.simulation.stream(f"load/{client.name}")

    def start(self, load: StartLoad) -> None:
        """Start or change the traffic of one kind."""
        kind = load.operation_kind
        self._cancel_timers(kind)
        self.current[kind] = load
        self.simulation.record(LoadChanged(self.client.name, kind, load.interval_us))
        action = partial(self._start_operation, load)
        self._next[kind] = self.simulation.set_timer(self._draw_delay_us(load), action, None)
        if load.burst_us is None:
            self.steady[kind] = load
        else:
            end = partial(self._end_burst, kind)
            self._burst_ends[kind] = self.simulation.set_timer(load.burst_us, end, None)

    def stop(self, kind: str) -> None:
        """Stop the traffic of one kind."""
        self._cancel_timers(kind)
        self.steady.pop(kind, None)
        if self.current.pop(kind, None) is not None:
            self.simulation.record(LoadChanged(self.client.name, kind, None))

    def _cancel_timers(self, kind: str) -> None:
        for timers in (self._next, self._burst_ends):
            if kind in timers:
                timers.pop(kind).cancel()

    def _end_burst(self, kind: str) -> None:
        del self._burst_ends[kind]
        if kind in self.steady:
            self.start(self.steady[kind])
        else:
            self.stop(kind)

    def _draw_delay_us(self, load: StartLoad) -> int:
        if self.simulation.settings.arrivals == "poisson":
            return int(draw_exponential(self._stream) * load.interval_us) or 1
        if self.simulation.settings.arrivals == "regular":
            return load.interval_us
        return load.interval_us // 2 + floor(self._stream.random() * (load.interval_us + 1)) or 1

    def _start_operation(self, load: StartLoad) -> None:
        """Start one operation, unless too many are still unfinished."""
        self._next[load.operation_kind].repeat(self._draw_delay_us(load))
        client, settings = self.client, self.simulation.settings
        if self.outstanding >= (settings.outstanding or LIMITS.operations_outstanding_max):
            return
        drawn = self._draw_key(load)  # Drawn even if a key is named, so that the times stay the same.
        key = load.key or drawn
        if load.operation_kind == "read":
            client.read(key, load.route or settings.reads)
        else:
            client.write("write", key, str(self.simulation.take_load_value()), None, None)
        client.pending[next(reversed(client.pending))].is_background = True
        self.outstanding += 1

    def _draw_key(self, load: StartLoad) -> str:
        count = self.simulation.settings.keys
        if load.hot_key is not None and self._is_hot(load):
            return load.hot_key
        while True:
            key = key_at(self._draw_place(load, count))
            if key != load.hot_key or count == 1:  # The hot key already has its share.
                return key

    def _is_hot(self, load: StartLoad) -> bool:
        """Return whether a request uses the hot key. With `by-shard`, that key gets exactly its share."""
        if self.simulation.settings.key_order != "by-shard":
            return self._stream.random() * 100 < load.hot_percent
        self._hot_turns[load.operation_kind] += 1
        return self._hot_turns[load.operation_kind] * load.hot_percent % 100 < load.hot_percent

    def _draw_place(self, load: StartLoad, count: int) -> int:
        if load.is_skewed:
            return draw_zipf(self._stream, count)
        if self.simulation.settings.key_order == "in-turn":
            self._turn += 1
            return (self._turn - 1) % count
        if self.simulation.settings.key_order == "by-shard":
            groups = _places_by_shard(self.simulation.router.routing, count, load.hot_key)
            turn = self._turns[load.operation_kind]
            self._turns[load.operation_kind] += 1
            places = groups[turn % len(groups)]
            return places[turn // len(groups) % len(places)]
        return int(self._stream.random() * count)


@lru_cache(maxsize=16)
def _places_by_shard(routing: Routing, count: int, hot_key: str | None) -> list[list[int]]:
    """Return the places of the first keys but the hot one, in a list for each shard that has any."""
    groups: dict[int, list[int]] = {}
    for place in range(count):
        if key_at(place) != hot_key:
            groups.setdefault(routing.shard_of(key_at(place)), []).append(place)
    return list(groups.values()) or [[0]]


def check_load(load: StartLoad, clients: Iterable[Client]) -> None:
    """Refuse traffic that contradicts itself, or that's too much together with what the clients send."""
    if load.operation_kind not in ("write", "read"):
        raise CommandRefused("Background traffic must be writes or reads.")
    if load.interval_us > LIMITS.time_us_max:
        raise CommandRefused("Background traffic needs at least one operation a day.")
    if load.key is not None and (load.is_skewed or load.hot_key is not None):
        word = "zipf" if load.is_skewed else "hot"
        raise CommandRefused(f"Either name a key or use {word}: with one key, there's nothing to spread.")
    if load.burst_us is not None and load.burst_us <= 0:
        raise CommandRefused("A burst must last longer than 0 s.")
    if load.route is not None:
        check_value("reads", load.route)
    total = _least_rate(load)
    for client in clients:
        for kind, other in client.load.current.items():
            if (client.name, kind) != (load.client, load.operation_kind):
                total += max(_least_rate(other), _least_rate(client.load.steady.get(kind, other)))
    if total > LIMITS.load_per_second_max:
        raise CommandRefused(
            f"All clients together can start at most {LIMITS.load_per_second_max:,} operations a second. "
            "Choose a lower rate, or stop other traffic first."
        )


def _least_rate(load: StartLoad) -> Fraction:
    """Return the lowest rate that's rounded to this traffic's interval: 3,000/s mustn't count as 3,003."""
    return Fraction(2 * SECOND, 2 * max(0, load.interval_us) + 1)
