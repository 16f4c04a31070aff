"""Starts the process of a real cluster, sends it commands and reads its events. It imports no driver."""

from __future__ import annotations

import os
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from queue import Queue

from server import paths
from server.hosts.real_servers.drivers import DRIVERS, WATCHED, locate
from server.hosts.real_servers.problems import ServerProblem
from server.observers.language import print_command
from server.runs.run.recording import ServersStopped, read_command, read_line
from server.runs.run.run_files import begin_recording
from server.simulator.cluster.commands import CommandRefused

EVENTS_MAX = 1_000_000
"""A real run can't be played again from its commands, so all its events stay in memory."""
CHUNK_BYTES = 65_536
STOPPED = "The servers have stopped."
CRASHED = "The process that watched the servers has ended unexpectedly, so they have stopped too."


class LiveCluster:
    """Real servers in a process of their own. `scenario` plays what they do."""

    def __init__(self, name: str) -> None:
        """Start a driver's servers and wait until they replicate. Raises `CommandRefused`."""
        if name in DRIVERS and name not in WATCHED:
            raise CommandRefused(
                f"You can't watch real {name} servers, but fidelity {name} runs cases on them."
            )
        try:
            locate(name)
        except ServerProblem as problem:
            raise CommandRefused(str(problem)) from None
        command, environment = paths.child("server.hosts.real_servers.live.session", name)
        self.process = subprocess.Popen(
            command,
            env={**environment, "PYTHONIOENCODING": "utf-8"},
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            start_new_session=True,  # Ctrl-C reaches only us, and then its input ends.
        )
        assert self.process.stdin is not None
        assert self.process.stdout is not None
        self._input, self._output = self.process.stdin, self.process.stdout
        self._lines = map(read_line, _lines(self._output.fileno()))
        self._refusals: Queue[str | None] = Queue()
        self._asking = threading.Lock()
        self.ending = CRASHED
        """The reason why the servers have stopped, once they have."""
        first = next(self._lines, {"problem": CRASHED})
        if "problem" in first:
            self._close()
            raise CommandRefused(first["problem"])
        self.scenario, self.tape = begin_recording(first)
        for line in self._lines:  # A run needs its nodes from the start.
            self.tape.add(line)
            if "now_us" in line:
                break
        self.tape.is_live = True
        self._reader = threading.Thread(target=self._read, daemon=True)
        self._reader.start()

    def command(self, text: str) -> None:
        """Carry out a command, and wait until the tape has it. Raises `CommandRefused`."""
        line = print_command(read_command(text, self.tape.system))
        with self._asking:
            if not self.tape.is_live:
                raise CommandRefused(self.ending)
            with suppress(OSError, ValueError):  # If the process is gone, the reader says so.
                self._input.write(f"{line}\n".encode())
                self._input.flush()
            if (refusal := self._refusals.get()) is not None:
                raise CommandRefused(refusal)

    def stop(self, says: str = STOPPED) -> None:
        """End the process. Its guard then removes the servers and their files."""
        if self.tape.is_live:
            self.ending = says
            self.process.kill()
        self._reader.join()

    def _read(self) -> None:
        try:
            for line in self._lines:
                if "refusal" in line:
                    self._refusals.put(line["refusal"])
                    continue
                self.tape.add(line)
                if self.tape.event_count >= EVENTS_MAX:
                    self.ending = f"The servers were stopped at the limit of {EVENTS_MAX:,} events."
                    break
        finally:
            self.tape.now_us, self.tape.cause = self.tape.now_us + 1, None
            self.tape.record(ServersStopped(self.ending))
            self.tape.is_live = False
            self._refusals.put(self.ending)
            self._close()

    def _close(self) -> None:
        self.process.kill()
        self.process.wait()
        self._output.close()
        with suppress(OSError):
            self._input.close()


def _lines(descriptor: int) -> Iterator[str]:
    """Yield the complete lines from a pipe. The web server's own pipes would read a byte at a time."""
    rest = b""
    while chunk := os.read(descriptor, CHUNK_BYTES):
        *lines, rest = (rest + chunk).split(b"\n")
        yield from map(bytes.decode, lines)
        time.sleep(0)  # In the web server, this lets others have their turn.
