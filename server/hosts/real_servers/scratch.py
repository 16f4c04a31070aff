"""A private folder for one cluster, and the processes that work in it. The guard removes both."""

from __future__ import annotations

import hashlib
import os
import pwd
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Any

import psutil

from server.hosts.real_servers import guard
from server.hosts.real_servers.problems import PATIENCE_SECONDS, ServerProblem, wait_for
from server.hosts.real_servers.programs import cache_folder

Arguments = Sequence[str | Path]
ROOT_CHARACTERS_MAX = 82
"""The longest path of a scratch folder. Sockets lie inside it, and their paths end at 103 characters."""


class ServerProcess:
    """A running program and its children."""

    def __init__(self, process: subprocess.Popen[bytes], log: Path) -> None:
        self.process = process
        self.log = log

    @property
    def is_running(self) -> bool:
        """True until the program has ended, also while it's paused."""
        return self.process.poll() is None

    def last_words(self) -> str:
        """Return the last lines that the program printed."""
        return " ".join(self.log.read_text("utf-8", "replace").strip().splitlines()[-3:])

    def pause(self) -> None:
        """Freeze the program. The second round catches a child that was just starting."""
        self._signal_all(signal.SIGSTOP)
        self._signal_all(signal.SIGSTOP)

    def resume(self) -> None:
        """Let a paused program continue."""
        self._signal_all(signal.SIGCONT)

    def kill(self) -> None:
        """End the program at once. It's frozen first, so that no child can react to another one's death."""
        self.pause()
        family = self._signal_all(signal.SIGKILL)
        self.process.wait()
        wait_for(lambda: not any(map(_is_alive, family)), "a killed server to end")

    def stop(self, number: signal.Signals = signal.SIGTERM) -> None:
        """Ask the program to shut down, and wait until it has."""
        self.process.send_signal(number)
        wait_for(lambda: not self.is_running, "a server to shut down")

    def family(self) -> list[psutil.Process]:
        """Return the program's processes, its first one first."""
        # PostgreSQL's children have process groups of their own, so a signal to the group would miss them.
        if not self.is_running:
            return []
        parent = psutil.Process(self.process.pid)
        return [parent, *parent.children(recursive=True)]

    def _signal_all(self, number: signal.Signals) -> list[psutil.Process]:
        family = self.family()
        for process in family:
            with suppress(psutil.NoSuchProcess):
                process.send_signal(number)
        return family


def _is_alive(process: psutil.Process) -> bool:
    """Return whether a process still does anything. In a container, zombies can stay for a long time."""
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


class Scratch:
    """A scratch folder. Databases refuse to run as root, so root's servers run as the user nobody."""

    def __init__(self) -> None:
        parent = Path(tempfile.gettempdir()).resolve()
        self.root = parent / f"cluster-{os.urandom(5).hex()}"
        if len(str(self.root)) > ROOT_CHARACTERS_MAX:
            raise ServerProblem(f"The path {parent} is too long for sockets. Set TMPDIR to a shorter one.")
        self._owner = pwd.getpwnam("nobody") if os.geteuid() == 0 else None
        if not self.can_reach(self.root):
            raise ServerProblem(
                f"The servers run as the user nobody, who can't enter {parent}. Set TMPDIR to another folder."
            )
        self.unfinished = (cache_folder() / self.root.name).resolve()
        """The place where something for the cache is built. The guard removes it, too."""
        self._started: list[subprocess.Popen[bytes]] = []
        # The guard comes first, so the folder is never unguarded. Its own session shields it from Ctrl-C.
        self._guard = subprocess.Popen(
            [sys.executable, "-P", guard.__file__, self.root, self.unfinished],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,
            start_new_session=True,
        )
        try:
            self.folder("")
        except OSError as problem:
            self._guard.kill()  # If the folder exists, it's somebody else's.
            self.close()
            raise ServerProblem(f"Couldn't create the folder {self.root}: {problem.strerror}.") from None

    def close(self) -> None:
        """End every process and remove the folder."""
        if self._guard.returncode is None:
            self._guard.communicate()
        for process in self._started:
            process.kill()
            process.wait()

    # --- files --------------------------------------------------------------------------------------

    def can_reach(self, path: Path) -> bool:
        """Return whether the servers' user may enter all folders above a path."""
        return self._owner is None or all(each.stat().st_mode & 0o001 for each in path.parents)

    def folder(self, name: str) -> Path:
        """Create a folder for the servers."""
        (self.root / name).mkdir(mode=0o700)
        return self._hand_over(self.root / name)

    def write(self, name: str | Path, text: str) -> Path:
        """Write a file for the servers."""
        (self.root / name).write_text(text, "utf-8")
        return self._hand_over(self.root / name)

    def copy(self, source: Path, name: str) -> Path:
        """Copy a folder for the servers."""
        target = self.root / name
        shutil.copytree(source, target)
        for path in target.rglob("*"):
            self._hand_over(path)
        return self._hand_over(target)

    def template(self, name: str, recipe: str, build: Callable[[Path], None]) -> Path:
        """Return an empty database to copy. `build` creates it, once for each name and `recipe`."""
        kept = cache_folder() / f"{name}-{hashlib.sha256(recipe.encode()).hexdigest()[:8]}"
        if os.access(kept, os.R_OK):
            return kept
        built = self.root / f"new-{name}"
        build(built)
        with suppress(OSError):  # Another driver was faster, or there's no cache. This copy works anyway.
            Path(shutil.copytree(built, self.unfinished / name)).rename(kept)
        return built

    def _hand_over(self, path: Path) -> Path:
        if self._owner is not None:
            os.chown(path, self._owner.pw_uid, self._owner.pw_gid, follow_symlinks=False)
        return path

    # --- processes ----------------------------------------------------------------------------------

    def spawn(
        self, name: str, arguments: Arguments, environment: Mapping[str, str] | None = None
    ) -> ServerProcess:
        """Start a server. Its output goes to the file `name`.log."""
        log = self.root / f"{name}.log"
        with log.open("ab") as output:
            process = self._start(
                arguments, environment or {}, stdin=subprocess.DEVNULL, stdout=output, stderr=output
            )
        return ServerProcess(process, log)

    def run(self, arguments: Arguments, text: str = "") -> str:
        """Run a tool with `text` as its input, and return its output. Raises `ServerProblem` if it fails."""
        name = Path(arguments[0]).name
        pipe = subprocess.PIPE
        process = self._start(arguments, {}, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT)
        try:
            output = process.communicate(text.encode(), PATIENCE_SECONDS)[0].decode("utf-8", "replace")
        except subprocess.TimeoutExpired:
            raise ServerProblem(f"{name} didn't finish within {PATIENCE_SECONDS:g} s.") from None
        if process.returncode:
            raise ServerProblem(f"{name} failed: {' '.join(output.strip().splitlines()[-3:])}")
        return output

    def _start(
        self, arguments: Arguments, environment: Mapping[str, str], **options: Any
    ) -> subprocess.Popen[bytes]:
        if self._owner is not None:
            options |= {"user": self._owner.pw_uid, "group": self._owner.pw_gid, "extra_groups": []}
        plain = {"LC_ALL": "C", "TZ": "UTC", "PATH": os.defpath, "TMPDIR": str(self.root)}
        try:
            process: subprocess.Popen[bytes] = subprocess.Popen(
                arguments, cwd=self.root, env={**plain, **environment}, start_new_session=True, **options
            )
        except OSError as problem:
            user = "" if self._owner is None else " as the user nobody"
            raise ServerProblem(f"Couldn't run {arguments[0]}{user}: {problem.strerror}.") from None
        self._started.append(process)
        return process
