"""Handlers for the results of experiments.

The page asks for one more run at a time, so cancelling just means that it stops asking.
"""

from __future__ import annotations

from collections.abc import Callable

from server.hosts.api.calls import Call, Reply, data_reply, refusal
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons.experiments import SharedSweep
from server.work import Work


def report(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return the results of the first `?runs=`, playing at most one more."""
    experiment = service.experiments.find(name)
    count = _asked_runs(call, experiment)
    return _after(service, experiment.next_run(count), lambda: experiment.report(count))


def given(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return the point that the learner is given, playing at most one more of its runs."""
    experiment = service.experiments.find(name)
    return _after(service, experiment.next_given(), experiment.report_given)


def table(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return the first `?runs=` as CSV."""
    yield from ()
    experiment = service.experiments.find(name)
    return Reply(experiment.table(_asked_runs(call, experiment)), mimetype="text/csv")


def _asked_runs(call: Call, experiment: SharedSweep) -> int:
    return max(0, call.number("runs", experiment.sweep.run_count))


def _after(service: Service, work: Work[None] | None, answer: Callable[[], object]) -> Work[Reply]:
    try:
        if work is not None:
            yield from service.host.in_spare_time(work)
    except CommandRefused as problem:
        if (
            service.host.retry_seconds(problem) is None
        ):  # Otherwise the page gets what there is, and asks again.
            return refusal(str(problem))
    return data_reply(answer(), "until changed")
