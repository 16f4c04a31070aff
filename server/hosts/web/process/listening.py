"""The server's listening socket, and the connections that it accepts.

Too many connections, or one that never stops sending, must not crash or freeze the server for everybody else.
Import this only after `serve` has monkey-patched the blocking calls, so that `time.sleep(0)` yields to
others.
"""

from __future__ import annotations

import errno
import io
import logging
import os
import socket
import sys
import time
from collections.abc import Callable
from contextlib import suppress
from typing import Any

from server.hosts.web import reach
from server.hosts.web.middleware import is_loopback

if sys.platform != "win32":
    import resource

log = logging.getLogger(__name__)

CONNECTIONS_MAX = 4_096
"""Browsers served at once; each open tab holds one connection."""
BACKLOG = 1_024
"""Connections that can wait to be accepted. After a restart, a whole lecture hall comes back at once."""
CONNECTIONS_FEW = 2_000
"""If the process can hold fewer connections than this, it logs a warning."""
SPARE_FILES = 64
"""Open files kept for everything that isn't a connection: the store, templates, static files."""
TURN_SECONDS = 0.002
"""How long a connection whose next bytes have already arrived may go on before others get a turn."""
RETRY_SECONDS = 0.05
"""How long to wait before accepting again when every connection is in use."""
ACCEPTED_AT_ONCE = 8
"""How many connections that arrive together are set up before others get a turn."""
MOMENT_SECONDS = 0.005
"""How long to wait for an idle connection to close, or after a browser has already disconnected."""
COMPLAINT_SECONDS = 60.0
"""How often the log says that the server is full."""
LISTENER_GONE = (errno.EBADF, errno.EINVAL, errno.ENOTSOCK)
"""Errors of `accept` after which there's nothing left to accept from."""
SHORTAGES = (errno.EMFILE, errno.ENFILE, errno.ENOBUFS, errno.ENOMEM)
"""Errors of `accept` that go away when another connection closes."""
AIRPLAY_PORTS = (5000, 7000)
SUGGESTED_PORTS = range(8000, 8020)
ADDRESS_TOO_LONG = (
    b"HTTP/1.0 414 URI Too Long\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
    b"This address is too long. The limit is about 8,000 characters. Check that you copied only the link.\n"
)
"""Replaces the web server's own answer, which is empty. Such a request never reaches the application."""


class PortTaken(OSError):
    """Another program or the system has the port, so another one may work."""


def raise_file_limit() -> int:
    """Raise this process's limit on open files as far as needed and allowed. Return how many connections fit.

    Logs a warning if there are few."""
    if sys.platform == "win32":
        return CONNECTIONS_MAX
    wanted = CONNECTIONS_MAX + SPARE_FILES
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft != resource.RLIM_INFINITY and soft < wanted:
        soft = wanted if hard == resource.RLIM_INFINITY else min(wanted, hard)
        with suppress(OSError, ValueError):  # Some systems refuse limits below their own stated maximum.
            resource.setrlimit(resource.RLIMIT_NOFILE, (soft, hard))
        soft, _ = resource.getrlimit(resource.RLIMIT_NOFILE)
    files = wanted if soft == resource.RLIM_INFINITY else soft
    connections = max(1, min(CONNECTIONS_MAX, files - SPARE_FILES))
    if connections < CONNECTIONS_FEW:
        log.warning(
            "Only %d browser tabs can connect at once, because this process can open only %d files. "
            "To serve more, raise that limit (ulimit -n, or LimitNOFILE= in systemd).",
            connections,
            files,
        )
    return connections


def reserve(host: str, port: int, *, is_private: bool = False) -> socket.socket:
    """Return a socket that refuses connections until `open_port`. Raises `OSError` with a readable message.

    Eventlet's own `listen` isn't used because it would share a port that another server is already using."""
    listener = None
    try:
        family, _, _, _, target = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
        if is_private and not is_loopback(str(target[0])):
            raise OSError(0, "--real is only for this machine, so leave out --host")
        listener = Connection(family, socket.SOCK_STREAM)  # Accepted sockets get this class too.
        # Send each response at once instead of waiting for the browser to acknowledge the previous one.
        listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if os.name == "posix":  # Lets a restarted server reuse its port immediately.
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        if target[0] == "::":  # Phones get IPv4 addresses, which Windows wouldn't include by itself.
            listener.setsockopt(socket.IPPROTO_IPV6, socket.IPV6_V6ONLY, 0)
        listener.bind(target)
    except OSError as problem:
        if listener is not None:
            listener.close()
        raise _unusable(host, port, problem) from problem
    return listener


def open_port(listener: socket.socket) -> None:
    """Begin to take connections. Raises `OSError` if another server has done that since `reserve`."""
    host, port = listener.getsockname()[:2]
    try:
        listener.listen(BACKLOG)
    except OSError as problem:
        raise _unusable(host, port, problem) from problem


def listen(host: str, port: int, *, is_private: bool = False) -> socket.socket:
    """Return a socket that takes connections at once. Raises `OSError`."""
    listener = reserve(host, port, is_private=is_private)
    open_port(listener)
    return listener


def _unusable(host: str, port: int, problem: OSError) -> OSError:
    says = f"Can't use port {port} on {host}"
    if problem.errno == errno.EADDRINUSE:
        says += ": another program is using it, or Follow the Leader is already running."
        if sys.platform == "darwin" and port in AIRPLAY_PORTS:
            says += " On a Mac, that's usually AirPlay Receiver."
        return PortTaken(says)
    return (PortTaken if problem.errno == errno.EACCES else OSError)(f"{says}: {problem.strerror}.")


def free_port(host: str) -> int:
    """Return a port that's free now and easy to type, or else 0, which stands for any free one."""
    for port in SUGGESTED_PORTS:
        with suppress(OSError), reserve(host, port):
            return port
    return 0


def address(listener: socket.socket) -> str:
    """Return the address to open in a browser on this machine."""
    host, port = listener.getsockname()[:2]
    host = {"0.0.0.0": "127.0.0.1", "::": "::1"}.get(host, host)
    return f"http://[{host}]:{port}/" if ":" in host else f"http://{host}:{port}/"


def greeting(listener: socket.socket, place: str) -> str:
    """Return what the server prints once it's running. `place` is where its data is."""
    host, port = listener.getsockname()[:2]
    says = f"Follow the Leader is running at {address(listener)} (press Ctrl-C to stop)."
    says += f"\nIts data is kept in {place}."
    if host in reach.EVERYWHERE and (others := reach.own_addresses()):
        says += "\nOn your network, it's at " + " or ".join(f"http://{each}:{port}/" for each in others)
    return says


class Connection(socket.socket):
    """A socket that yields to others even when its next bytes have already arrived.

    Otherwise, a browser that sends faster than the server can answer would keep everybody else waiting."""

    turn_began_at = 0.0

    def recv(self, bufsize: int, flags: int = 0) -> bytes:
        asked_at = self._yield_if_due()
        data = super().recv(bufsize, flags)
        self._note_wait(asked_at)
        return data

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        asked_at = self._yield_if_due()
        count = super().recv_into(buffer, nbytes, flags)
        self._note_wait(asked_at)
        return count

    def _yield_if_due(self) -> float:
        now = time.monotonic()
        if now - self.turn_began_at >= TURN_SECONDS:
            time.sleep(0)
            self.turn_began_at = now = time.monotonic()
        return now

    def _note_wait(self, asked_at: float) -> None:
        """Begin a new turn when nothing had arrived yet: others had theirs meanwhile."""
        now = time.monotonic()
        if now - asked_at >= TURN_SECONDS:
            self.turn_began_at = now


class Listener:
    """A listening socket whose `accept` waits and tries again where an error would otherwise end the server.

    When the server is full, it closes connections that haven't sent a request, oldest first."""

    def __init__(self, listener: socket.socket, has_place: Callable[[], bool]) -> None:
        self.silent: dict[socket.socket, None] = {}
        """Connections that haven't sent a request, longest-waiting first."""
        self._listener = listener
        self._has_place = has_place
        self._complained_at = float("-inf")
        self._calls_count = 0

    def __getattr__(self, name: str) -> Any:
        """Return any other attribute of the listening socket."""
        return getattr(self._listener, name)

    def accept(self) -> tuple[socket.socket, Any]:
        """Wait for the next connection. Raises `OSError` only if the listening socket is gone."""
        self._calls_count += 1
        if self._calls_count % ACCEPTED_AT_ONCE == 0:
            time.sleep(0)
        while True:
            if not self._has_place():
                self._close_idle("all connections are in use")
                continue
            try:
                return self._listener.accept()
            except OSError as problem:
                if problem.errno in LISTENER_GONE:
                    raise
                if problem.errno in SHORTAGES:
                    self._close_idle(str(problem.strerror).lower())
                else:
                    time.sleep(MOMENT_SECONDS)

    def _close_idle(self, reason: str) -> None:
        """Close the connection that has gone longest without a request, if any, and wait a moment."""
        silent = next(iter(self.silent), None)
        if silent is not None:
            del self.silent[silent]
            with suppress(OSError):
                silent.shutdown(socket.SHUT_RDWR)  # Its reader gets an end of file and closes the socket.
        now = time.monotonic()
        if now - self._complained_at >= COMPLAINT_SECONDS:
            self._complained_at = now
            log.warning("The server is full: %s. Closing idle connections to make room.", reason)
        time.sleep(RETRY_SECONDS if silent is None else MOMENT_SECONDS)


class IdleConnectionMixin:
    """A mixin for the web server's connection handler that tracks connections without a request."""

    silent: dict[socket.socket, None]
    connection: socket.socket
    request_version: str
    close_connection: bool

    def handle_one_request(self) -> None:
        """Wait for a request and answer it. Until its headers arrive, the connection counts as silent."""
        self.silent[self.connection] = None
        try:
            super().handle_one_request()  # type: ignore[misc]
        except ConnectionError:  # On Windows, a browser that leaves would otherwise print a traceback.
            self.close_connection = True
        finally:
            self.silent.pop(self.connection, None)

    def get_environ(self) -> dict[str, object]:
        """Return the WSGI environment. At this point, the headers have arrived."""
        self.silent.pop(self.connection, None)
        environ: dict[str, object] = super().get_environ()  # type: ignore[misc]
        environ["SERVER_PROTOCOL"] = self.request_version  # Eventlet always says HTTP/1.0.
        return environ

    def log_message(self, *arguments: object) -> None:
        """Do nothing. The original prints every request."""


class Ignored(io.TextIOBase):
    """A log that discards the web server's messages about clients. Our own errors go through `logging`."""

    def write(self, text: str) -> int:
        return len(text)
