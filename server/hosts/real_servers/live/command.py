"""`python -m server real SYSTEM`: real servers and their twin in a terminal."""

from __future__ import annotations

import sys
import threading
import time
from collections.abc import Callable, Iterable
from contextlib import suppress
from pathlib import Path
from queue import Empty, SimpleQueue

from server.hosts.real_servers.live.process import STOPPED, LiveCluster
from server.observers.language import Expect, ExpectRefusal, Wait, WaitUntil, parse
from server.observers.language.help import help_text
from server.runs.run.recording import write_event
from server.runs.run.run import Run
from server.runs.run.run_files import write_recording
from server.runs.run.twin import COMPARE_US, SETTLE_US, Twin
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import timestamp
from server.simulator.files.text import UnreadableFile, decode

TICK_SECONDS = 0.02
ENDINGS = ("quit", "exit", "\\q")


class Terminal:
    """Plays lines of the command language on real servers, and tells what happens."""

    def __init__(self, cluster: LiveCluster, say: Callable[[str], object], *, as_json: bool = False) -> None:
        self.cluster, self.say, self.as_json = cluster, say, as_json
        self.run = Run(scenario=cluster.scenario)
        self.twin = Twin(cluster.scenario, cluster.tape)

    def catch_up(self) -> None:
        """Tell what has happened since the last call."""
        tape, known = self.cluster.tape, self.twin.differences
        self.run.advance(tape.now_us)
        self.twin.advance(self.run.now_us)
        self.twin.take_steps()
        for step in self.run.take_steps():
            if self.as_json:
                event = tape.trace[step["sequence"]]
                self.say(write_event(event, event.cause, event.sequence in tape.inferred).rstrip())
            elif step["text"]:
                self.say(f"{timestamp(step['at_us'], 3):>10}  {step['text']}")
        for each in self.twin.differences:
            if each not in known and not self.as_json:
                self.say(f"  ≠ {each.about}: {each.real} on the servers, {each.simulated} in the simulator")

    def play(self, line: str) -> None:
        """Play a command, a wait or an expectation. Raises `CommandRefused` if it's refused or fails."""
        word, _, topic = line.partition(" ")
        if word.lower() in ("help", "?"):
            print(
                help_text(topic.strip() or None), file=sys.stderr if self.as_json else sys.stdout, flush=True
            )
            return
        action = parse(line, self.run.system)
        if isinstance(action, Wait):
            self.wait(action.time_us)
        elif isinstance(action, WaitUntil | Expect):
            self.run.watch(action.expression)
            self.wait(getattr(action, "within_us", 0), lambda: self.run.holds(action.expression))
            if not self.run.holds(action.expression):
                raise CommandRefused("That isn't true of the servers.")
        elif isinstance(action, ExpectRefusal):
            raise CommandRefused("Give the command by itself, and you'll see whether it's refused.")
        else:
            self.cluster.command(line)
            self.catch_up()

    def wait(self, time_us: int, is_over: Callable[[], bool] = bool) -> None:
        """Keep telling for a while, or until a condition is true."""
        self.catch_up()
        until_us = self.run.now_us + time_us
        while self.cluster.tape.is_live and self.run.now_us < until_us and not is_over():
            time.sleep(TICK_SECONDS)
            self.catch_up()

    def converse(self, lines: Iterable[bytes]) -> bool:
        """Play lines as they come, and return whether all of them worked."""
        typed: SimpleQueue[bytes | None] = SimpleQueue()
        threading.Thread(target=_pass_on, args=(lines, typed), daemon=True).start()
        has_worked = True
        while self.cluster.tape.is_live:
            self.catch_up()
            try:
                if (content := typed.get(timeout=TICK_SECONDS)) is None:
                    break
                line = decode(content, "standard input").strip()
                if line.lower().rstrip(";") in ENDINGS:
                    break
                if line and not line.startswith("#"):
                    self.play(line)
            except Empty:
                continue
            except UnreadableFile as problem:
                has_worked = False
                print(f"  ✗ {problem.name}: {problem.reason}", file=sys.stderr)
            except CommandRefused as problem:
                has_worked = False
                print(f"  ✗ {line}: {problem}", file=sys.stderr)
        self.wait(SETTLE_US + 2 * COMPARE_US)
        return has_worked


def _pass_on(lines: Iterable[bytes], typed: SimpleQueue[bytes | None]) -> None:
    for line in lines:
        typed.put(line)
    typed.put(None)


def main(name: str, record: Path | None, *, as_json: bool) -> int:
    """Play standard input. Return 0 if every line worked, 1 if one didn't, 2 if the servers failed."""
    try:
        cluster = LiveCluster(name)
    except CommandRefused as problem:
        print(problem, file=sys.stderr)
        return 2
    except KeyboardInterrupt:
        return 2
    if sys.stdin.isatty():
        print(
            "Type commands such as write x 1, kill A or promote B. There are also help and quit.",
            file=sys.stderr,
        )
    terminal, has_worked = Terminal(cluster, lambda text: print(text, flush=True), as_json=as_json), True
    # Without a buffer, a thread that still waits for input can't get in the way when Python exits.
    with suppress(KeyboardInterrupt), open(sys.stdin.fileno(), "rb", 0, closefd=False) as typed:
        has_worked = terminal.converse(typed)
    cluster.stop()
    terminal.catch_up()
    try:
        if record is not None:
            record.write_text("".join(write_recording(cluster.scenario)), "utf-8")
    except OSError as problem:
        print(f"Couldn't write {record}: {problem.strerror}.", file=sys.stderr)
        return 2
    return int(not has_worked) if cluster.ending == STOPPED else 2
