"""The process that runs one real cluster: `python -m server.hosts.real_servers.live.session DRIVER`.

It reads one command a line and writes a recording (`run/recording.py`). Between the events, `{"refusal": …}`
answers each command, with null if it was carried out, and `{"problem": …}` says why the process ends early.
It ends when its input does. However it ends, the guard removes the servers.
"""

from __future__ import annotations

import os
import pkgutil
import sys
import threading
import time
from collections.abc import Iterable
from dataclasses import replace
from functools import partial
from itertools import cycle
from queue import SimpleQueue
from typing import NoReturn

from server.hosts.real_servers.clients import RealOperation
from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.live.faults import Faults
from server.hosts.real_servers.live.journal import Journal
from server.hosts.real_servers.live.load import RealLoad
from server.hosts.real_servers.live.watcher import PollWatcher
from server.hosts.real_servers.problems import ServerProblem
from server.runs.run.recording import FORMAT, ServersStarted, read_command, write_line
from server.simulator.cluster import commands, events
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.settings import SETTINGS
from server.simulator.systems import SYSTEMS

WATCHERS = {
    "postgresql": "server.hosts.real_servers.live.postgresql:PostgresqlWatcher",
    "mariadb": "server.hosts.real_servers.live.binlog:BinlogWatcher",
    "mysql": "server.hosts.real_servers.live.binlog:BinlogWatcher",
    "kafka": "server.hosts.real_servers.live.kafka:KafkaWatcher",
}
"""The watchers that see more than the general one, by preset."""
PARAMETERS = {"postgresql": {"wal_retrieve_retry_interval": "200ms"}}
"""Settings that spare a person from waiting. The twin gets them too."""
WRITE_SECONDS = 0.01
LATE_US = 3_000
"""How long events are held back, so that a report from a slower thread still gets its place."""


class LiveSession:
    """Carries out commands in the main thread, and writes events in another."""

    def __init__(self, name: str) -> None:
        """Find the programs, or raise `ServerProblem`."""
        kind = driver(name)
        self.system = SYSTEMS[kind.preset()]
        self.parameters = PARAMETERS.get(self.system.name, {})
        self.settings = self.system.configure(self.parameters)
        self.journal = Journal()
        special = WATCHERS.get(self.system.name)
        watching: type[PollWatcher] = pkgutil.resolve_name(special) if special else PollWatcher
        self.watcher = watching(self.journal, has_elections=self.settings.family.has_elections)
        self.faults, self.load = Faults(self.watcher), RealLoad(self.watcher)
        spelled = {name: self.system.spelled(name, value) for name, value in self.parameters.items()}
        self.cluster = kind(spelled, self.watcher.tap, self._on_operation)
        self.cluster.operation_timeout_us = self.settings.operation_timeout_us
        self._in_turn = cycle(kind.nodes)
        self._writing = threading.Lock()
        """Held during a command: its event comes before its effects, but only if it's accepted."""

    def serve(self, lines: Iterable[str]) -> None:
        """Start the servers and carry out commands."""
        self.journal.post(self._on_started)
        with self.cluster:
            server = f"{self.cluster.title} {self.cluster.version}"
            about = f"Recorded from three real {server} servers."
            fields = {"title": f"Real {server}", "about": about, "system": self.system.name}
            self.watcher.begin(self.cluster)
            self.journal.begin(self.cluster.links)
            _write(write_line({**FORMAT, **fields, "settings": self.parameters}) + self.journal.take(0))
            threading.Thread(target=self._keep_writing, daemon=True).start()
            for line in lines:
                with self._writing:
                    refusal = None
                    try:
                        self._execute(read_command(line, self.system))
                    except (CommandRefused, ServerProblem) as problem:
                        refusal = str(problem)
                    self._write_events(self.journal.clock_us())
                    _write(write_line({"refusal": refusal}))

    def _keep_writing(self) -> None:
        while True:
            time.sleep(WRITE_SECONDS)
            with self._writing:
                self._write_events(self.journal.clock_us() - LATE_US)

    def _write_events(self, until_us: int) -> None:
        self.watcher.report_files()
        _write(self.journal.take(until_us))

    def _on_operation(self, operation: RealOperation) -> None:
        is_background = threading.current_thread() is not threading.main_thread()
        self.watcher.report_operation(operation, is_background=is_background)

    def _on_started(self) -> None:
        watcher, mirror, server = (
            self.watcher,
            self.watcher.mirror,
            f"{self.cluster.title} {self.cluster.version}",
        )
        for name in mirror.nodes:
            self.journal.record(events.NodeAdded(name, is_voter=True))
        for address in self.cluster.others:
            self.journal.record(events.ActorAdded(address))
        says = f"These events come from three real {server} servers."
        self.journal.record(ServersStarted(says, server, watcher.seen, watcher.inferred, watcher.unseen))
        leader, *followers = mirror.nodes.values()
        for node in followers:
            mirror.follow(node, leader.name)
        mirror.lead(leader, "initial")

    # --- commands -----------------------------------------------------------------------------------

    def _execute(self, command: Command) -> None:
        if int(getattr(command, "client", None) or 1) > self.settings.clients:
            raise CommandRefused(f"There are only {self.settings.clients} clients here.")
        if isinstance(command, commands.Compute) or getattr(command, "setting", "") == "binlog_format":
            commands.refuse("The diagram can't show that on real servers. Try it in the simulator.")
        command, began_us = self._aimed(command), self.journal.clock_us() - 1
        if isinstance(command, commands.StartLoad | commands.StopLoad):
            self.journal.post(partial(self._on_accepted, command, self.load.execute(command)), began_us)
        elif isinstance(command, commands.OPERATIONS):
            self.cluster.execute(command)
            self.journal.post(partial(self._on_accepted, command, ()), began_us)
        else:
            self._change(command, began_us)

    def _aimed(self, command: Command) -> Command:
        """Name a node for `from any`, and the leader after a failover. Otherwise, real and simulated clients
        would choose differently, and that says nothing about the servers."""
        if isinstance(command, commands.Read) and command.source == "any":
            return replace(command, source=next(self._in_turn))
        leader = self.watcher.mirror.newest
        if leader.term == 1 or leader.state == "dead" or not leader.is_leader:
            return command
        if isinstance(command, commands.CHANGES):
            return replace(command, to=command.to or "leader")
        return (
            replace(command, source=command.source or "leader")
            if isinstance(command, commands.Read)
            else command
        )

    def _change(self, command: Command, began_us: int) -> None:
        unseen = (
            commands.ShutDown,
            commands.RestartAll,
            commands.Wipe,
            commands.Rebuild,
            commands.ResetReplica,
        )
        if isinstance(command, unseen):
            commands.refuse("The diagram can't show that on real servers. Try it in the simulator.")
        self.cluster.check(command)
        changes = self._setting_changes(command)
        settings = self.settings.with_values(
            {each.setting: each.value for each in changes if each.node is None}
        )
        self.watcher.change_count += 1
        try:
            try:
                self.cluster.execute(command)
                self.settings = settings
                self.journal.post(partial(self._on_accepted, command, changes), began_us)
            finally:
                self.faults.report(began_us, self.settings)  # A failed command can leave a node dead.
            self.watcher.report_command(command, began_us)
        finally:
            self.watcher.change_count += 1

    def _setting_changes(self, command: Command) -> list[events.SettingChanged]:
        """Return the settings that a command would change. Raises `CommandRefused` if the preset has no such
        setting or value, so nothing else can reach a server's configuration."""
        if isinstance(command, commands.SetLatency) and command.target is None:
            name = "latency" if command.source == "all" else "client-latency"
            command = commands.SetSetting(name, command.latency_us)
        if not isinstance(command, commands.SetSetting):
            return []
        translated = self.system.translate(command, self.settings)
        changes = getattr(translated, "changes", [(command.setting, command.value)])
        if any(SETTINGS[name].is_fixed for name, _ in changes):
            raise CommandRefused(f"{command.setting} can't change while the servers are running.")
        if command.node is not None and not all(SETTINGS[name].per_node for name, _ in changes):
            raise CommandRefused(f"Set {command.setting} for the whole cluster, without naming a node.")
        nodes = [None] if command.node is None else self.cluster.select(command.node)
        return [events.SettingChanged(name, value, node) for node in nodes for name, value in changes]

    def _on_accepted(self, command: Command, effects: Iterable[events.Event]) -> None:
        self.watcher.last_command = command
        self.journal.cause = self.watcher.command_event = self.journal.record(events.CommandAccepted(command))
        if isinstance(command, commands.StartLoad):
            self.watcher.load_event = self.journal.cause
        for event in (*effects, *self.faults.summary(command)):
            self.journal.record(event)


def _write(text: str) -> None:
    try:
        sys.stdout.write(text)
        sys.stdout.flush()
    except BrokenPipeError:
        os._exit(0)


def _listen(lines: SimpleQueue[str]) -> NoReturn:
    """Pass commands on. At their end, leave at once, even while servers are starting or a command hangs."""
    for line in sys.stdin:
        lines.put(line.strip())
    os._exit(0)


def _fail(failure: threading.ExceptHookArgs) -> NoReturn:
    """End the process: with a thread missing, the picture would silently go wrong."""
    threading.__excepthook__(failure)
    os._exit(1)


def main(name: str) -> NoReturn:
    """Run a cluster until standard input ends."""
    threading.excepthook = _fail
    lines: SimpleQueue[str] = SimpleQueue()
    threading.Thread(target=_listen, args=(lines,), daemon=True).start()
    try:
        LiveSession(name).serve(iter(lines.get, None))
    except ServerProblem as problem:
        _write(write_line({"problem": str(problem)}))
    os._exit(1)


if __name__ == "__main__":
    main(sys.argv[1])
