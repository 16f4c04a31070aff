"""A slow disk for one of our own servers: strace delays its calls to fdatasync."""

from __future__ import annotations

import shutil
from collections.abc import Iterable
from pathlib import Path

from server.hosts.real_servers.problems import ServerProblem, wait_for
from server.hosts.real_servers.scratch import Scratch, ServerProcess
from server.simulator.cluster.commands import refuse

TRACING_POLICY = Path("/proc/sys/kernel/yama/ptrace_scope")
"""Unless this is 0 or absent, Linux lets no process trace its sibling."""


def check_tracing() -> None:
    """Raise `CommandRefused` if strace can't attach to a server."""
    if shutil.which("strace") is None:
        refuse("A slow disk needs strace: install it with apt install strace.")
    if TRACING_POLICY.exists() and TRACING_POLICY.read_text("utf-8").strip() != "0":
        refuse("A slow disk needs strace, and this machine doesn't let it attach to a running server.")


def delay_flushes(
    scratch: Scratch, server: ServerProcess, files: Iterable[Path], delay_us: int, child: int | None = None
) -> ServerProcess:
    """Delay a server's flushes of these files, until the returned process is stopped.

    `child` is the id of the process that flushes, if that isn't the server's first one."""
    pid = child or server.process.pid
    (scratch.root / f"strace-{pid}.log").unlink(missing_ok=True)
    options = ["-f", "-e", "trace=fdatasync", "-e", f"inject=fdatasync:delay_enter={delay_us}"]
    paths = [f"--trace-path={path}" for path in files]
    tracer = scratch.spawn(f"strace-{pid}", [str(shutil.which("strace")), *options, *paths, "-p", str(pid)])
    wait_for(lambda: not tracer.is_running or "attached" in tracer.log.read_text("utf-8"), "strace to attach")
    if not tracer.is_running:
        raise ServerProblem(f"Couldn't slow down the disk: {tracer.last_words()}")
    return tracer
