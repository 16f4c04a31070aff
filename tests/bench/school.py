"""Several workers behind a real nginx on loopback, started from the very files that the manual shows."""

from __future__ import annotations

import re
import secrets
import shlex
import socket
import ssl
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from http.cookies import SimpleCookie
from pathlib import Path
from typing import Any, NamedTuple
from urllib.request import HTTPSHandler, ProxyHandler, Request, build_opener

from server import paths
from server.hosts.real_servers.problems import ServerProblem, wait_for
from server.hosts.real_servers.programs import find_program
from server.hosts.real_servers.scratch import Scratch, ServerProcess
from server.hosts.web.visitors import COOKIE

SITE = "/etc/nginx/conf.d/follow-the-leader.conf"
LIMITS = "/etc/nginx/nginx.conf"
UNIT = "/etc/systemd/system/follow-the-leader@.service"
PYTHON = "/opt/follow-the-leader/bin/python"
DATABASE = "postgresql:///follow-the-leader"
NGINX = """\
daemon off;
pid nginx.pid;
worker_processes 2;
{limits}
http {{
    access_log off;
    client_body_temp_path body; proxy_temp_path proxy;
    fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
    add_header X-Worker $upstream_addr always;
    {site}
}}
"""
"""The lines that Debian's own file would add, and a header that tells which worker answered."""
CERTIFICATE = (
    "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 2 -subj /CN=127.0.0.1 "
    "-addext subjectAltName=IP:127.0.0.1 -keyout privkey.pem -out fullchain.pem"
)
PORTS = range(20_000, 32_000)
"""Below the ports of outgoing connections, one of which could take a dead worker's place."""


def shown(name: str) -> str:
    """Return the block of the manual that follows `name` in backticks and a colon."""
    manual = (paths.folder("docs") / "hosting.md").read_text("utf-8")
    found = re.search(rf"`{re.escape(name)}`:\n\n```\w+\n(.*?)```", manual, re.DOTALL)
    assert found is not None, f"docs/hosting.md no longer shows {name}."
    return found[1]


def for_workers(name: str) -> str:
    """Return a file of one server, with the lines that docs/workers.md gives in place of its own."""
    manual = (paths.folder("docs") / "workers.md").read_text("utf-8")
    lines = re.compile(r"(?:^(?:ExecStart=|    server ).*\n)+", re.MULTILINE)
    (own,) = lines.findall(shown(name))
    (several,) = [each for each in lines.findall(manual) if each.split()[0] == own.split()[0]]
    return adapted(shown(name), {own: several})


def adapted(text: str, changes: Mapping[str, object]) -> str:
    """Return a file with some of its words replaced. Each must be there."""
    for old, new in changes.items():
        assert old in text, f"The manual no longer says {old}."
        text = text.replace(old, str(new))
    return text


def _free_ports(count: int) -> list[int]:
    ports: set[int] = set()
    while len(ports) < count:
        with suppress(OSError), socket.create_server(("127.0.0.1", secrets.choice(PORTS))) as free:
            ports.add(free.getsockname()[1])
    return list(ports)


def _launch(command: Sequence[str], log: Path) -> subprocess.Popen[bytes]:
    """Start a worker in the folder of its log. What it prints goes to a file beside that."""
    with log.open("ab") as errors, log.with_suffix(".out").open("wb") as output:
        environment = paths.child("server")[1]
        return subprocess.Popen(
            command, cwd=log.parent, env=environment, stdout=output, stderr=errors, start_new_session=True
        )


class Visitor(NamedTuple):
    """The cookie and key that a first page gives its visitor."""

    token: str
    route: str


class School:
    """nginx and two workers on one database. Raises `NotInstalled`.

    `changes` are made to the nginx file. All processes end when it's closed, or when this process dies."""

    def __init__(
        self,
        database: str,
        *,
        has_tls: bool = True,
        changes: Mapping[str, str] | None = None,
        launch: Callable[[Sequence[str], Path], subprocess.Popen[bytes]] = _launch,
    ) -> None:
        self._nginx = find_program("nginx", "Install it with apt install nginx.", "/usr/sbin")
        self._openssl = find_program("openssl", "Install it with apt install openssl.")
        self.database, self._launch = database, launch
        self.port, *self.ports = _free_ports(3)
        self.workers: dict[int, ServerProcess] = {}
        """By port. Each can be paused, resumed, stopped and killed."""
        self.host = f"127.0.0.1:{self.port}/replication/"
        self.url = f"{'https' if has_tls else 'http'}://{self.host}"
        self.scratch = Scratch()
        self.certificate = self.scratch.root / "fullchain.pem"
        self._changes = {
            "443 ssl http2": f"127.0.0.1:{self.port}{' ssl http2' * has_tls}",
            **{f"127.0.0.1:{5001 + at} ": f"127.0.0.1:{port} " for at, port in enumerate(self.ports)},
            **dict.fromkeys(
                ("/etc/ssl/school.example", "/var/lib/nginx", "/var/log/nginx"), self.scratch.root
            ),
            **(changes or {}),
        }

    def __enter__(self) -> School:
        try:
            for port in self.ports:
                self.start(port)
            self._start_nginx()
            self.wait()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        self.scratch.close()
        for worker in self.workers.values():
            worker.kill()

    def _start_nginx(self) -> None:
        scratch = self.scratch
        scratch.run([self._openssl, *CERTIFICATE.split()])
        trusting = HTTPSHandler(context=ssl.create_default_context(cafile=self.certificate))
        self._opener = build_opener(trusting, ProxyHandler({}))
        text = NGINX.format(limits=shown(LIMITS), site=adapted(for_workers(SITE), self._changes))
        flags = ["-p", str(scratch.root), "-c", str(scratch.write("nginx.conf", text)), "-e", "stderr"]
        self.nginx = scratch.spawn("nginx", [self._nginx, *flags])

    def start(self, port: int) -> None:
        """Start a worker with the unit's command line. Don't wait for it."""
        (line,) = re.findall(r"^ExecStart=(.*)", for_workers(UNIT), re.MULTILINE)
        changes = {"%i": port, PYTHON: shlex.quote(sys.executable), DATABASE: shlex.quote(self.database)}
        log = self.scratch.root / f"worker-{port}.log"
        self.workers[port] = ServerProcess(self._launch(shlex.split(adapted(line, changes)), log), log)

    def is_up(self) -> bool:
        """Return whether nginx and both workers are ready. Raises `ServerProblem` if one has ended."""
        for server in (self.nginx, *self.workers.values()):
            if not server.is_running:
                raise ServerProblem(f"A server has ended: {server.last_words()}")
        greetings = [worker.log.with_suffix(".out").read_bytes() for worker in self.workers.values()]
        return all(greetings) and (self.scratch.root / "nginx.pid").exists()

    def wait(self) -> None:
        """Wait until nginx and both workers are ready."""
        wait_for(self.is_up, "nginx and its workers to start")

    def errors(self) -> str:
        """Return all that the workers have logged."""
        return "".join(worker.log.read_text("utf-8") for worker in self.workers.values())

    def open(self, path: str, token: str = "", body: bytes | None = None) -> Any:
        """Return the response to a request through nginx. Raises `OSError`."""
        headers = {"Cookie": f"{COOKIE}={token}"} if token else {}
        return self._opener.open(Request(self.url + path, body, headers), timeout=60)

    def visit(self) -> Visitor:
        """Return a new visitor."""
        with self.open("play") as page:
            (route,) = re.findall(r'data-route="(\w+)"', page.read().decode())
            return Visitor(SimpleCookie(page.headers["Set-Cookie"])[COOKIE].value, route)

    def worker_of(self, route: str) -> int:
        """Return the port of the worker that nginx chooses for a routing key now."""
        with self.open(f"systems.json?route={route}") as response:
            return int(response.headers["X-Worker"].rpartition(":")[2])
