"""Plays one run of a sweep and measures it.

Throughput, latency and staleness count from the last `load` command, like `throughput(…)` in an expression.
So a script can warm up, repeat its `load` line, and measure only what follows.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from server.observers.language import Expect, Expression, WaitUntil, compile_expression
from server.observers.language.vocabulary import TIME
from server.runs.run.run import END_US, Run
from server.runs.run.scenario import Scenario
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import Event, LoadChanged, OperationEnded
from server.simulator.cluster.settings import MILLISECOND
from server.work import Work

OPERATIONS_MAX = 300_000
"""The most operations in one run. The judges remember them all, or staleness would come out too low."""


@dataclass(frozen=True, slots=True)
class Sample:
    """The result of one run."""

    metrics: dict[str, float | None]
    """Every metric by name. It's None if there was nothing to measure, such as latency without an answer."""
    failed: tuple[str, ...]
    """The script's expectations that didn't hold."""
    remarks: tuple[str, ...] = ()
    """The actual values in each of them."""


class MeasuredRun(Run):
    """A run that nobody watches. It skips the picture and the captions, unless it needs facts.

    It measures all of `METRICS`, and the expressions among `metrics`."""

    def __init__(self, scenario: Scenario, metrics: Iterable[str] = ()) -> None:
        self._expressions = {name: compile_expression(name) for name in metrics if name not in METRICS}
        self._needs_picture = bool(self._expressions) or any(
            isinstance(line.action, Expect | WaitUntil) for line in scenario.script
        )
        self.stale_count = 0
        self.staleness_total_us = 0
        self._acknowledged_at_us: int | None = None
        self._longest_gap_us = 0
        super().__init__(scenario=scenario, is_drawn=False)
        for expression in self._expressions.values():
            self.watch(expression)

    def measure(self, steps: int = 2_000) -> Work[Sample]:
        """Play the script, pausing every so many `steps`.

        Raises `CommandRefused` if the cluster refuses a command, or if the run is too long."""
        while not self.script.is_done:
            if self.now_us >= END_US or self.simulation.operation_count > OPERATIONS_MAX:
                raise CommandRefused(
                    f"script: this run is too long. The limits are a day and {OPERATIONS_MAX:,} operations."
                )
            self.script.advance(END_US, steps)
            self._watch_new_events()
            self.take_steps()
            self._forget_events(self._seen)
            yield
        values = {name: metric.read(self) for name, metric in METRICS.items()}
        values |= {name: self._value(each) for name, each in self._expressions.items()}
        failed = [each for each in self.script.expectations if not each.held]
        return Sample(values, tuple(each.text for each in failed), tuple(each.remark for each in failed))

    def _value(self, expression: Expression) -> float | None:
        value: float | None = expression.evaluate(self.facts())
        return _milliseconds(value) if expression.kind is TIME else value

    def step_cluster(self) -> None:
        """Let the next thing happen. If no condition waits for it, it's judged later: batches are faster."""
        self.simulation.step()
        if self._needs_picture:
            self._watch_new_events()

    def _watch_event(self, event: Event) -> None:
        if self._needs_picture:
            super()._watch_event(event)
        else:
            self.judges.observe(event)
        if type(event) is OperationEnded and event.outcome == "ok":
            self._count_answer(event)
        elif type(event) is LoadChanged:
            self.stale_count = self.staleness_total_us = 0

    def _count_answer(self, event: OperationEnded) -> None:
        life, judgement = self.judges.ledger.lives[event.operation], self.judges.read(event.operation)
        if life.is_mutation:
            self._longest_gap_us = self.outage_us(event.at_us) or 0
            self._acknowledged_at_us = event.at_us
        elif judgement is not None and judgement.stale and life.called_us >= self.judges.traffic.since_us:
            self.stale_count += 1
            self.staleness_total_us += judgement.staleness_us

    def outage_us(self, now_us: int) -> int | None:
        """Return the longest time without an acknowledged write, or None before the first one."""
        if self._acknowledged_at_us is None:
            return None
        return max(self._longest_gap_us, now_us - self._acknowledged_at_us)

    def per_read(self, total: float) -> float | None:
        """Return a total divided by the number of answered reads, or None if there were none."""
        count = self.judges.traffic.waits["reads"].count
        return total / count if count else None


Reader = Callable[[MeasuredRun], float | None]


@dataclass(frozen=True, slots=True)
class Metric:
    """A number that's measured in every run."""

    title: str
    unit: str
    says: str
    read: Reader


def _milliseconds(time_us: float | None) -> float | None:
    return None if time_us is None else time_us / MILLISECOND


def _throughput(*kinds: str) -> Reader:
    return lambda run: sum(run.facts().throughput(kind) for kind in kinds)


def _latency(kind: str, percent: float | None = None) -> Reader:
    return lambda run: _milliseconds(run.facts().latency(kind, percent))


METRICS: dict[str, Metric] = {
    "operations_per_second": Metric(
        "Throughput", "/s", "Reads and writes answered per second.", _throughput("reads", "writes")),
    "reads_per_second": Metric("Read throughput", "/s", "Reads answered per second.", _throughput("reads")),
    "writes_per_second": Metric(
        "Write throughput", "/s", "Writes acknowledged per second.", _throughput("writes")),
    "read_latency_ms": Metric("Read latency", "ms", "How long a read takes on average.", _latency("reads")),
    "read_p50_ms": Metric("Read p50", "ms", "Half of all reads are faster than this.", _latency("reads", 50)),
    "read_p99_ms": Metric("Read p99", "ms", "99 of 100 reads are faster than this.", _latency("reads", 99)),
    "write_latency_ms": Metric(
        "Write latency", "ms", "How long a client waits for its OK on average.", _latency("writes")),
    "write_p99_ms": Metric(
        "Write p99", "ms", "99 of 100 writes are faster than this.", _latency("writes", 99)),
    "stale_reads_percent": Metric(
        "Stale reads", "%", "The share of reads that miss an acknowledged write.",
        lambda run: run.per_read(100 * run.stale_count)),
    "staleness_ms": Metric(
        "Staleness", "ms", "How long the value you read has been out of date, on average.",
        lambda run: _milliseconds(run.per_read(run.staleness_total_us))),
    "lost_writes": Metric(
        "Lost writes", "", "Writes that were acknowledged and then lost.", lambda run: run.facts().lost()),
    "outage_ms": Metric(
        "Outage", "ms", "The longest time in which no write is acknowledged.",
        lambda run: _milliseconds(run.outage_us(run.now_us))),
}  # fmt: skip
"""Every metric, by its name in files."""
USUAL_METRICS = (
    "reads_per_second", "writes_per_second", "read_latency_ms", "write_latency_ms", "staleness_ms",
    "lost_writes",
)  # fmt: skip
"""The metrics of a file that names none."""


def heading(name: str) -> str:
    """Return the heading of a metric's or an expression's column, with its unit."""
    if name not in METRICS:
        return name + " (ms)" * (compile_expression(name).kind is TIME)
    metric = METRICS[name]
    return metric.title.lower() + (f" ({metric.unit})" if metric.unit else "")
