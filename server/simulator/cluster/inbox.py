"""The inbox of a machine with a limited capacity: it works on one thing at a time, and the rest waits.

Only reads and writes take time. Heartbeats, votes and answers take none, but they wait in the same queue. So
an overloaded leader sends its heartbeats late, and an overloaded follower hears them late.
"""

from __future__ import annotations

from collections import deque
from collections.abc import Callable
from functools import partial
from itertools import islice
from typing import TYPE_CHECKING

from server.simulator.cluster.chance import draw_exponential
from server.simulator.cluster.events import NodeMeasured
from server.simulator.cluster.messages import ClientRequest
from server.simulator.cluster.network import Envelope
from server.simulator.cluster.settings import LIMITS, MILLISECOND, SECOND
from server.simulator.cluster.shedding import ARRIVALS_KEPT, Shedder

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node
    from server.simulator.cluster.simulation import Timer

MEASURE_US = 250 * MILLISECOND
"""Time between two measures of how busy a machine is."""
AVERAGE_US = 2_500 * MILLISECOND
"""Load is averaged over this long. A shorter average flickers."""
STRAINED_FROM_PERCENT, STRAINED_DOWN_TO_PERCENT = 85, 80
"""The warning about a busy machine comes on at the first share, and goes off below the second."""


class Inbox:
    """Messages and timers waiting for one machine, in order. If something waits, the machine is busy."""

    __slots__ = (
        "_action", "_end", "_ends_at_us", "_is_strained", "_is_writing", "_left_us", "_measures", "_recorded",
        "_service_stream", "_shedder", "_work_us", "_write_us", "machine", "requests_waiting", "simulation",
        "waiting",
    )  # fmt: skip

    def __init__(self, machine: Node) -> None:
        self.machine = machine
        self.simulation = machine.simulation
        self.waiting: deque[Envelope | Timer] = deque()
        self.requests_waiting = 0
        self._action: Callable[[], None] | None = None
        """The effect of the operation in progress, at its end; None if the machine is idle."""
        self._end: Timer | None = None
        self._ends_at_us = 0
        self._left_us = 0
        """During a pause: how much longer the operation in progress takes."""
        self._service_stream = self.simulation.stream(f"service/{machine.name}")
        self._work_us = 0
        """Time that all operations so far have taken, including the rest of the one in progress."""
        self._write_us = 0
        """The part of it that went into writes."""
        self._is_writing = False
        self._measures: deque[tuple[int, int]] = deque(maxlen=AVERAGE_US // MEASURE_US + 1)
        """`_worked_us()` at each of the latest measures; empty while nothing is measured."""
        self._recorded = (0, 0, 0)
        self._is_strained = False
        self._shedder = Shedder()

    # --- the queue ----------------------------------------------------------------------------------

    @property
    def is_serving(self) -> bool:
        """True while an operation is in progress."""
        return self._action is not None

    def take(self, item: Envelope | Timer) -> None:
        """Handle a message or a timer: now or, if the machine is busy, in its turn."""
        if self._action is None:
            self._begin(item)
        elif not isinstance(item, Envelope):
            self.waiting.append(item)
        elif not isinstance(item.message, ClientRequest):
            self._enqueue(item)
        else:
            self._admit(item)

    def _admit(self, request: Envelope) -> None:
        """Let a client's request wait. If the queue is full, refuse it or another one."""
        settings, refused = self.machine.settings, request
        if settings.fair_queue:
            self._shedder.count(request)
        if self.requests_waiting < (settings.queue or LIMITS.requests_queued_max):
            self.requests_waiting += 1
            self._enqueue(request)
            return
        if settings.fair_queue:
            refused = self._shedder.choose([request, *self._newest_requests()])
        if refused is not request:
            self.waiting.remove(refused)
            self._enqueue(request)
        assert isinstance(refused.message, ClientRequest)
        self.simulation.network.deliver(refused)
        self.machine.replicas[refused.shard].refuse_for_overload(refused.link.source, refused.message)

    def _newest_requests(self) -> list[Envelope]:
        return [
            each
            for each in islice(reversed(self.waiting), ARRIVALS_KEPT)
            if isinstance(each, Envelope)
            and isinstance(each.message, ClientRequest)
            and each.shard in self.machine.replicas
        ]

    def _enqueue(self, envelope: Envelope) -> None:
        self.simulation.network.enqueue(envelope)
        self.waiting.append(envelope)

    def _begin(self, item: Envelope | Timer) -> None:
        """Handle an item, at the end of its service time if it's an operation."""
        action: Callable[[], None]
        if isinstance(item, Envelope):
            if item.shard not in self.machine.replicas:  # It has moved away while this message waited.
                return self.simulation.network.drop(item, "dead")
            self.simulation.network.deliver(item)
            replica, message = self.machine.replicas[item.shard], item.message
            count = int(isinstance(message, ClientRequest) and replica.role.serves(message))
            action = partial(replica.receive, item.link.source, message)
        else:
            self.simulation.cause = item.cause
            count, action = item.operation_count if item.is_active else 0, item.ring
        service_us = 0
        for _ in range(count):
            service_us += self._draw_service_us()
        if service_us:
            self._action = action
            self._is_writing = not isinstance(item, Envelope) or item.message.kind != "read"
            self._work_us += service_us
            self._write_us += service_us if self._is_writing else 0
            self._wait_for_end(service_us)
            self._measure_from_now_on()
        else:
            action()

    def _draw_service_us(self) -> int:
        """Return how long the next operation takes this machine."""
        settings = self.machine.settings
        if not settings.capacity:
            return 0
        if settings.service == "constant":
            return SECOND // settings.capacity
        return int(draw_exponential(self._service_stream) * SECOND / settings.capacity)

    def _wait_for_end(self, time_us: int) -> None:
        self._ends_at_us = self.simulation.now_us + time_us
        self._end = self.simulation.set_timer(time_us, self._on_end, None)

    def _on_end(self) -> None:
        assert self._action is not None
        action, self._action = self._action, None
        action()
        while self.waiting and self._action is None:
            item = self.waiting.popleft()
            if isinstance(item, Envelope) and isinstance(item.message, ClientRequest):
                self.requests_waiting -= 1
            self._begin(item)

    # --- the machine's life -------------------------------------------------------------------------

    def pause(self) -> None:
        """Interrupt the operation in progress."""
        if self._end is not None and self._action is not None:
            self._end.cancel()
            self._left_us = self._ends_at_us - self.simulation.now_us

    def resume(self) -> None:
        """Continue where the pause interrupted."""
        if self._action is not None:
            self._wait_for_end(self._left_us)

    def clear(self) -> list[Envelope]:
        """Forget everything, as a machine without power does. Return the messages that waited."""
        if self._action is not None and self._end is not None:
            self._work_us, self._write_us = self._worked_us()
            self._end.cancel()
            self._action = None
        lost = [each for each in self.waiting if isinstance(each, Envelope)]
        self.waiting.clear()
        self.requests_waiting = 0
        return lost

    # --- how busy the machine is --------------------------------------------------------------------

    def _rest_us(self) -> int:
        """Return how much longer the operation in progress takes."""
        if self._action is None:
            return 0
        return self._left_us if self.machine.state == "paused" else self._ends_at_us - self.simulation.now_us

    def _worked_us(self) -> tuple[int, int]:
        """Return how long the machine has worked so far: in all, and on writes."""
        rest_us = self._rest_us()
        return self._work_us - rest_us, self._write_us - (rest_us if self._is_writing else 0)

    def _measure_from_now_on(self) -> None:
        if not self._measures:
            self._measures.append(self._worked_us())
            self.simulation.set_timer(MEASURE_US, self._measure, None)

    def _measure(self) -> None:
        """Record the workload if it has changed. An idle machine is no longer measured."""
        if self.simulation.nodes.get(self.machine.name) is not self.machine:
            return  # It has left the cluster.
        measures = self._measures
        measures.append(self._worked_us())
        busy, writing = ((measures[-1][part] - measures[0][part]) * 100 // AVERAGE_US for part in (0, 1))
        if (measured := (busy, writing, self.requests_waiting)) != self._recorded:
            self._recorded = measured
            limit = STRAINED_DOWN_TO_PERCENT if self._is_strained else STRAINED_FROM_PERCENT
            self._is_strained = busy >= limit
            self.simulation.cause = None
            self.simulation.record(NodeMeasured(self.machine.name, *measured, self._is_strained))
        if measures[-1] == measures[0] and self._action is None:
            measures.clear()
        else:
            self.simulation.set_timer(MEASURE_US, self._measure, None)
