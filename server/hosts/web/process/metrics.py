"""Counts and times what the server does. No label holds anything that a visitor chose or that names one."""

from __future__ import annotations

import statistics
import time
from collections import deque
from collections.abc import Callable, Container, Iterable, Mapping
from typing import TYPE_CHECKING, Any, TypeVar

from prometheus_client import CollectorRegistry, Counter, Gauge, Histogram, ProcessCollector
from prometheus_client.core import CounterMetricFamily, Metric
from prometheus_client.registry import Collector
from werkzeug.wsgi import ClosingIterator

if TYPE_CHECKING:
    from _typeshed.wsgi import StartResponse, WSGIApplication, WSGIEnvironment

Answered = TypeVar("Answered", bound=Mapping[str, Any])

PREFIX = "follow_the_leader_"
BUCKETS_SECONDS = (0.005, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 8)
"""They include our targets, 100 and 250 ms, and the 8 s after which a page stops waiting."""
RECENT_TICKS = 20
"""The lateness is the median of this many ticks, so that one slow moment doesn't count."""


class Metrics:
    """The metrics of one application, and the number of requests that it's still answering."""

    def __init__(self) -> None:
        self.registry = registry = CollectorRegistry()
        self.in_progress = 0
        self._recent = deque([0.0] * RECENT_TICKS, RECENT_TICKS)
        ProcessCollector(registry=registry)
        self._lateness = self._histogram("tick_lateness_seconds", "How much later than planned ticks began.")
        self._answers = self._histogram(
            "message_seconds", "How long socket messages took, once it was their turn.", "message", "outcome"
        )
        self._responses = Counter(
            f"{PREFIX}http_responses", "HTTP responses.", ("route", "status"), registry=registry
        )

    def gauge(self, name: str, says: str, read: Callable[[], float]) -> None:
        """Add a value that's read whenever somebody asks for the metrics."""
        Gauge(PREFIX + name, says, registry=self.registry).set_function(read)

    def counter(self, name: str, says: str, read: Callable[[], float]) -> None:
        """Add such a value that only ever grows."""
        self.registry.register(_ReadCounter(PREFIX + name, says, read))

    def note_tick(self, late_seconds: float) -> None:
        """Note how much later than planned a tick began."""
        self._recent.append(max(0.0, late_seconds))
        self._lateness.observe(self._recent[-1])

    def lateness_seconds(self) -> float:
        """Return how late ticks are at present."""
        return statistics.median(self._recent)

    def note_response(self, route: str, status: int) -> None:
        """Count a response. `route` is the pattern, such as `/join/<code>`, and never the path itself."""
        self._responses.labels(route, status).inc()

    def timed(self, answer: Callable[..., Answered], known: Container[str]) -> Callable[..., Answered]:
        """Return a handler of socket messages that measures `answer`. Only `known` names become labels."""

        def measured(name: object, *payloads: object) -> Answered:
            began_at, outcome = time.perf_counter(), "failed"
            self.in_progress += 1
            try:
                answered = answer(name, *payloads)
                outcome = "ok" if answered["ok"] else "refused"
                return answered
            finally:
                self.in_progress -= 1
                message = name if isinstance(name, str) and name in known else "unknown"
                self._answers.labels(message, outcome).observe(time.perf_counter() - began_at)

        return measured

    def tracked(self, application: WSGIApplication) -> WSGIApplication:
        """Return an application whose requests are `in_progress` until their last byte is sent."""

        def end() -> None:
            self.in_progress -= 1

        def counting(environ: WSGIEnvironment, start_response: StartResponse) -> Iterable[bytes]:
            self.in_progress += 1
            try:
                return ClosingIterator(application(environ, start_response), end)
            except BaseException:
                end()
                raise

        return counting

    def _histogram(self, name: str, says: str, *labels: str) -> Histogram:
        return Histogram(PREFIX + name, says, labels, registry=self.registry, buckets=BUCKETS_SECONDS)


class _ReadCounter(Collector):
    def __init__(self, name: str, says: str, read: Callable[[], float]) -> None:
        self._name, self._says, self._read = name, says, read

    def collect(self) -> Iterable[Metric]:
        yield CounterMetricFamily(self._name, self._says, self._read())
