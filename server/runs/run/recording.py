"""The events of real servers, as they arrive from their watcher and as a file.

Both are JSON lines. The first has a scenario's fields; `system` and `settings` say how the servers began:

    {"format": "follow-the-leader-recording", "version": 1, "title": …, "system": …, "settings": {…}}
    {"at_us": 5, "name": "node.killed", "cause": 17, "facts": {"node": "A"}}
    {"now_us": 9000}

`cause` counts the file's events from 0. An event that nobody saw happen has `"inferred": true`. A line with
`now_us` promises that all further events come later.
"""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from server.observers.language import parse, print_command
from server.simulator.cluster import acknowledge, events, messages
from server.simulator.cluster.commands import Command, CommandRefused, SetParameter, SetSetting
from server.simulator.cluster.event_log import EventLog
from server.simulator.cluster.events import CommandAccepted, Event, Remark
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.settings import SETTINGS, Settings
from server.simulator.systems import System

FORMAT = {"format": "follow-the-leader-recording", "version": 1}
SUFFIX = ".jsonl"


@dataclass(slots=True)
class ServersStarted(Remark):
    """Real servers are running. The lists say how their watcher knows what it reports."""

    name = "servers.started"
    server: str
    """The program and its version."""
    seen: tuple[str, ...]
    inferred: tuple[str, ...]
    unseen: tuple[str, ...]


@dataclass(slots=True)
class ServersStopped(Remark):
    """The real servers have stopped, so this is the last event."""

    name = "servers.stopped"


@dataclass(slots=True)
class BeliefChanged(Remark):
    """A real server gave a new answer about its place in the cluster."""

    name = "belief.changed"
    node: NodeId
    leader: NodeId | None
    """The node that it takes for the leader, if it says."""
    peers: tuple[NodeId, ...]
    """The nodes that it believes it's replicating with."""


_EVENTS = events.EVENT_TYPES | {kind.name: kind for kind in (ServersStarted, ServersStopped, BeliefChanged)}
_RECORDS = {
    name: kind for name, kind in (vars(messages) | vars(acknowledge)).items() if hasattr(kind, "_fields")
}


class Recording(EventLog):
    """Everything that one real cluster has done so far. Any number of runs can play it."""

    def __init__(self, system: System, settings: Settings) -> None:
        super().__init__(settings)
        self.system = system
        self.is_live = False
        """True while the servers are running."""
        self.inferred: set[int] = set()
        """The events that were worked out from others."""
        self.commands: list[CommandAccepted] = []
        # A file leaves out the first settings, so it stays valid when the simulator gets another one.
        self.record_settings()
        self._first = self.event_count

    def add(self, line: Mapping[str, Any]) -> None:
        """Add what `read_line` has returned. Raises `CommandRefused` if it isn't an event or a time."""
        try:
            self.now_us = max(self.now_us, int(line["at_us" if "name" in line else "now_us"]))
            if "name" not in line:
                return
            event = _EVENTS[line["name"]](**line["facts"])
            self.cause = None if line["cause"] is None else line["cause"] + self._first
        except (KeyError, TypeError, ValueError):
            raise CommandRefused("this isn't an event that this version knows.") from None
        if isinstance(event, CommandAccepted):
            event.command = command = read_command(str(event.command), self.system)
            if isinstance(command, SetSetting) and command.setting not in SETTINGS:
                # It's narrated by its own name, not by those of the settings that it stands for.
                event.command = SetParameter(command.setting, command.value, command.node)
            self.commands.append(event)
        if line.get("inferred"):
            self.inferred.add(self.event_count)
        self.record(event)

    def lines(self, fields: Mapping[str, Any]) -> Iterator[str]:
        """Yield the recording as a file that begins with a scenario's fields."""
        trace, now_us = self.trace[self._first :], self.now_us
        yield write_line({**FORMAT, **fields})
        for event in trace:
            cause = None if event.cause is None else event.cause - self._first
            yield write_event(event, cause, event.sequence in self.inferred)
        yield write_line({"now_us": now_us})


def read_command(text: str, system: System) -> Command:
    """Parse a command for real servers. Raises `CommandRefused`."""
    command = parse(text, system)
    if not isinstance(command, Command):
        raise CommandRefused("wait and expect only work in a scenario. Here, just let the servers run.")
    return command


def write_event(event: Event, cause: int | None, is_inferred: bool) -> str:
    """Return an event as a line."""
    facts = {name: _written(getattr(event, name)) for name in list[str](event.__match_args__)}
    line = {"at_us": event.at_us, "name": event.name, "cause": cause, "facts": facts}
    return write_line(line | {"inferred": True} if is_inferred else line)


def write_line(fields: Mapping[str, Any]) -> str:
    """Return fields as a line."""
    return _ENCODER.encode(fields) + "\n"


def read_line(text: str) -> dict[str, Any]:
    """Return the fields of a line. Raises `CommandRefused`."""
    try:
        return {**_DECODER.decode(text)}
    except (KeyError, TypeError, ValueError, RecursionError):
        raise CommandRefused("this isn't a line of a recording.") from None


def _written(value: Any) -> Any:
    if not isinstance(value, tuple):
        return print_command(value) if isinstance(value, Command) else value
    items = [_written(each) for each in value]
    return {"record": type(value).__name__, "fields": items} if hasattr(value, "_fields") else items


def _restored(fields: dict[str, Any]) -> Any:
    if "record" in fields:
        return _RECORDS[fields["record"]](*_frozen(fields["fields"]))
    for name, value in fields.items():
        if type(value) is list:
            fields[name] = _frozen(value)
    return fields


def _frozen(items: list[Any]) -> tuple[Any, ...]:
    return tuple([_frozen(each) if type(each) is list else each for each in items])


_ENCODER = json.JSONEncoder(separators=(",", ":"), check_circular=False)
_DECODER = json.JSONDecoder(object_hook=_restored)
