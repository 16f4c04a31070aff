"""Handlers for a pasted configuration. They need no room, and keep nothing."""

from __future__ import annotations

from dataclasses import replace

from server.hosts.api.calls import Call, Reply, data_reply, refusal
from server.hosts.api.service import Service
from server.runs.configurations import answers
from server.simulator.cluster.commands import CommandRefused
from server.work import Work


def read(service: Service, call: Call) -> Work[Reply]:
    """Return what the file in the body sets up. `?kind=` names its format."""
    return _reply(service, answers.read(call.body, call.query.get("kind", "")))


def row(service: Service, call: Call) -> Work[Reply]:
    """Return the next row of the table. The query comes from the answer before."""
    return _reply(service, answers.row(*_progress(call)))


def change(service: Service, call: Call) -> Work[Reply]:
    """Return what the next procedure does to the table. The query comes from the answer before."""
    return _reply(service, answers.change(*_progress(call)))


def search(service: Service, call: Call) -> Work[Reply]:
    """Return the part of the search that begins at `?from=`, for the settings in `?link=`."""
    return _reply(service, answers.search(call.query.get("link", ""), call.number("from", 0)))


def _progress(call: Call) -> tuple[str, str, bool]:
    return call.query.get("link", ""), call.query.get("done", ""), call.query.get("power") == "skip"


def _reply(service: Service, work: answers.Answer) -> Work[Reply]:
    try:
        return replace(data_reply((yield from service.host.in_slices(work))), kept="never")
    except CommandRefused as problem:
        return refusal(str(problem))
