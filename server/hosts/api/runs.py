"""Handlers for the run in a visitor's room: its past, its files, and starting it from a file."""

from __future__ import annotations

import json
from collections.abc import Callable, Mapping
from typing import Any

from server.hosts.api.calls import UNKNOWN_ROOM, Call, Reply, data_reply, download, refusal
from server.hosts.api.excerpts import excerpt
from server.hosts.api.messages import read_record
from server.hosts.api.service import Service
from server.observers.language.typed_logs import preview_typed, read_typed
from server.runs.sharing import exchange
from server.runs.sharing.pieces import written
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.downloads import REPLAY, make_file
from server.teaching.rooms.requests import MoveRequest
from server.teaching.rooms.room import Room, StillLoading
from server.work import Work


def history(service: Service, call: Call) -> Work[Reply]:
    """Return the newest part of the run's past, or the part around `?at_us=`."""
    if (at_us := call.number("at_us", -1)) >= 0:
        return _replayed(service, call, lambda key: excerpt(service.rooms, key, at_us))
    return _replayed(service, call, service.rooms.past.history)


def track(service: Service, call: Call) -> Work[Reply]:
    """Return the write `?operation=` step by step."""
    return _replayed(service, call, lambda key: service.rooms.past.track(key, call.number("operation", 0)))


def cure(service: Service, call: Call) -> Work[Reply]:
    """Return the setting that prevents `?result=`."""
    return _replayed(service, call, lambda key: service.rooms.past.cure(key, call.number("result", -1)))


def why(service: Service, call: Call) -> Work[Reply]:
    """Return the cause of the event `?sequence=` or of what became of `?operation=`, as of `?at_us=`."""
    numbers = (call.number(name, -1) for name in ("sequence", "operation", "at_us"))
    sequence, operation, at_us = (None if each < 0 else each for each in numbers)
    return _replayed(service, call, lambda key: service.rooms.past.why(key, sequence, operation, at_us))


def winners(service: Service, call: Call) -> Work[Reply]:
    """Return who can win an election, now or as of `?at_us=`."""
    at_us = call.number("at_us", -1)
    return _replayed(service, call, lambda key: service.rooms.past.winners(key, None if at_us < 0 else at_us))


def mode(service: Service, call: Call) -> Work[Reply]:
    """Return what clients would have got in the mode at `?position=`."""
    return _replayed(service, call, lambda key: service.rooms.past.mode(key, call.number("position", 0)))


def moved(service: Service, call: Call) -> Work[Reply]:
    """Return how the run would go on from `?from_us=` with the `?handle=` of `?at_us=` at `?to_us=`."""
    fields: dict[str, object] = {name: call.query.get(name) for name in ("handle", "lane")}
    for name in ("from_us", "at_us", "to_us"):
        # The record refuses -1, and so whatever isn't a whole number.
        fields[name] = None if call.query.get(name, "null") == "null" else call.number(name, -1)
    return _replayed(
        service, call, lambda key: service.rooms.drags.preview(key, read_record(MoveRequest, fields, "query"))
    )


def read_logs(service: Service, call: Call) -> Work[Reply]:
    """Return the settings for the logs and terms that a person has typed. With their choices, a preview."""
    yield from ()
    try:
        match json.loads(call.body):
            case [str(logs), str(terms), dict(choices)]:
                return data_reply(preview_typed(logs, terms, choices))
            case [str(logs), str(terms)]:
                return data_reply(read_typed(logs, terms))
    except CommandRefused as problem:
        return refusal(str(problem), 200)  # The request itself was fine.
    except (ValueError, RecursionError):
        pass
    return refusal("Send a JSON list of two texts: the logs and the terms.", 400)


def _replayed(
    service: Service, call: Call, replay: Callable[[str], Work[Mapping[str, Any] | None]]
) -> Work[Reply]:
    """Return what a replay of the run shows.

    If the run is too long, the reply says so with status 200, so that browsers don't log an error."""
    try:
        body = None if call.room is None else (yield from service.host.in_slices(written(replay(call.room))))
    except CommandRefused as problem:
        seconds = 1 if isinstance(problem, StillLoading) else service.host.retry_seconds(problem)
        return refusal(str(problem), 200 if seconds is None else 202, seconds)  # After 202, pages ask again.
    return refusal(UNKNOWN_ROOM, 409) if body is None else Reply(body, kept="never")


def export(service: Service, call: Call, name: str) -> Work[Reply]:
    """Return the run as a file."""
    try:
        render = (yield from service.host.renderer()) if name == REPLAY else str
        work = make_file(service.rooms, _visited(service, call), name, render)
        mimetype, pieces = yield from service.host.in_slices(work)
    except CommandRefused as problem:
        return _refused(service, problem, 409)
    return download(pieces, f"follow-the-leader-{name}", mimetype)


def open_scenario(service: Service, call: Call) -> Work[Reply]:
    """Start a run from the visitor's scenario file."""
    rooms = service.rooms
    try:
        text = exchange.read_upload(call.body)
        _visited(service, call)
        start = yield from service.host.in_slices(rooms.slices.cut(exchange.open_file(text)))
        service.host.deliver(rooms.actions.begin(next(iter(_visited(service, call).tabs)), start))
    except CommandRefused as problem:
        return _refused(service, problem, 200)  # Like a refusal on the socket: the request itself was fine.
    return data_reply({"ok": True})


def _visited(service: Service, call: Call) -> Room:
    if call.room is None:
        raise CommandRefused("The server doesn't know this room. Open the playground first.")
    return service.rooms.table.look(call.room)


def _refused(service: Service, problem: CommandRefused, status: int) -> Reply:
    seconds = service.host.retry_seconds(problem)
    return refusal(str(problem), status if seconds is None else 429, seconds)
