"""Real servers: the guard, the links, and the commands on a real PostgreSQL."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path
from queue import SimpleQueue

import pytest

from server.hosts.real_servers import guard
from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.links import LOOPBACK, ProxyNetwork
from server.hosts.real_servers.problems import PATIENCE_SECONDS, NotInstalled, ServerProblem, wait_for
from server.hosts.real_servers.programs import find_program
from server.hosts.real_servers.scratch import Scratch, _is_alive
from server.simulator.cluster.commands import CommandRefused, SetSetting
from tests.support.real_servers import answer, installed, tell
from tests.support.serving import ROOT

# --- nothing is left behind ----------------------------------------------------------------------

CARELESS_DRIVER = """
import signal, sys
from server.hosts.real_servers.scratch import Scratch
signal.signal(signal.SIGINT, signal.SIG_DFL)
scratch = Scratch()
scratch.spawn("orphan", ["sh", "-c", "sleep 600 &"]).process.wait()
scratch.spawn("paused", ["sleep", "600"]).pause()
print(scratch.root, flush=True)
sys.stdin.read()
"""


@pytest.mark.slow
@pytest.mark.parametrize("how", [signal.SIGINT, signal.SIGKILL])
def test_the_guard_cleans_up_after_a_driver(how: signal.Signals) -> None:
    """A signal to the driver's whole group, as Ctrl-C sends it, leaves no folder, orphan or paused server."""
    pipes = {"stdin": subprocess.PIPE, "stdout": subprocess.PIPE, "text": True}
    program = [sys.executable, "-c", CARELESS_DRIVER]
    with subprocess.Popen(program, cwd=ROOT, start_new_session=True, **pipes) as process:
        root = Path(process.stdout.readline().strip())
        servers = guard.working_in(root)
        assert len(servers) == 2
        assert all(each.uids().effective != 0 for each in servers)
        os.killpg(process.pid, how)
    wait_for(lambda: not root.exists() and not any(map(_is_alive, servers)), "the guard")


def test_a_taken_folder_is_left_alone(monkeypatch: pytest.MonkeyPatch) -> None:
    same = os.urandom(5)
    monkeypatch.setattr(os, "urandom", lambda count: same)
    with closing(Scratch()) as first:
        with pytest.raises(ServerProblem, match="Couldn't create the folder"):
            Scratch()
        assert first.root.exists()


def test_a_missing_program_or_library_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(NotInstalled, match=r"the program no-such-server\. Install it\."):
        find_program("no-such-server", "Install it.")
    monkeypatch.delitem(sys.modules, "server.hosts.real_servers.postgresql", raising=False)
    monkeypatch.setitem(sys.modules, "psycopg", None)
    with pytest.raises(NotInstalled, match=r"library psycopg\. To get it, run: .*install .*\[real\]"):
        driver("postgresql")


@pytest.mark.slow
def test_the_web_process_loads_no_driver() -> None:
    """Client libraries block, which would stall every room."""
    # The store's own driver is only loaded for `--database`, and set up so that it doesn't block.
    names = {path.stem for path in (ROOT / "server/hosts/web").glob("[a-z]*.py")} - {"postgresql"}
    modules = ", ".join(f"server.hosts.web.{name}" for name in sorted(names))
    program = (
        f"import sys, server.__main__, server.hosts.real_servers.drivers, {modules}; print(*sys.modules)"
    )
    loaded = subprocess.check_output([sys.executable, "-c", program], cwd=ROOT, text=True).split()
    assert not {"psycopg", "pymysql", "psutil", "server.hosts.real_servers.cluster"}.intersection(loaded)


# --- links ---------------------------------------------------------------------------------------


class Wire:
    """A connection from A to B through a proxy, with a tap on that direction."""

    def __init__(self) -> None:
        self.seen: SimpleQueue[tuple[str, bytes]] = SimpleQueue()
        self.links = ProxyNetwork(lambda source, target, is_from_caller: self if is_from_caller else None)
        with socket.create_server((LOOPBACK, 0)) as listener:
            port = self.links.proxy("A", "B", listener.getsockname()[1])
            self.a = socket.create_connection((LOOPBACK, port), PATIENCE_SECONDS)
            self.b = listener.accept()[0]
        self.b.settimeout(PATIENCE_SECONDS)

    def sent(self, data: bytes) -> None:
        self.seen.put(("sent", data))

    def delivered(self, data: bytes) -> None:
        self.seen.put(("delivered", data))

    def closed(self) -> None:
        self.seen.put(("closed", b""))


@pytest.fixture
def wire() -> Iterator[Wire]:
    made = Wire()
    with closing(made.links), made.a, made.b:
        yield made


@pytest.mark.parametrize(("dies", "end"), [(False, ("delivered", b"x")), (True, ("closed", b""))])
def test_a_cut_holds_bytes_unless_their_sender_dies(wire: Wire, dies: bool, end: tuple[str, bytes]) -> None:
    wire.links.set_cuts([("A", "B")])
    wire.a.sendall(b"x")
    assert wire.seen.get(timeout=PATIENCE_SECONDS) == ("sent", b"x")
    wire.b.sendall(b"y")
    assert wire.a.recv(1) == b"y"
    assert wire.seen.empty()
    if dies:
        wire.links.lose_held("A")
    wire.links.set_cuts([])
    assert wire.b.recv(1) == end[1]
    assert wire.seen.get(timeout=PATIENCE_SECONDS) == end


def test_latency_delays_bytes_and_the_end_comes_after_them(wire: Wire) -> None:
    wire.links.latencies_us["A", "B"] = 50_000
    before = time.monotonic()
    wire.a.sendall(b"x")
    wire.a.close()
    assert wire.b.recv(1) == b"x"
    assert time.monotonic() - before >= 0.049
    assert wire.b.recv(1) == b""


# --- PostgreSQL ----------------------------------------------------------------------------------


@pytest.mark.slow
def test_postgresql_loses_a_write_and_its_old_primary_is_rewound() -> None:
    with installed("postgresql", parameters={"wal_retrieve_retry_interval": "100ms"}) as cluster:
        assert "read-only transaction" in answer(cluster, "write x 0 to B").says
        tell(cluster, "partition A | B C")
        assert answer(cluster, "write x 1").outcome == "ok"
        tell(cluster, "kill leader", "heal", "promote B", "rejoin C")
        assert answer(cluster, "write y 2").node == "B"
        tell(cluster, "restart A")
        assert cluster.leaders() == ["A", "B"]
        assert answer(cluster, "read x from A").result == "1"
        tell(cluster, "kill A", "cut B -> A")
        with pytest.raises(CommandRefused, match="A can't reach B"):
            tell(cluster, "rewind A")
        tell(cluster, "heal", "rewind A", "restart A")
        assert cluster.leaders() == ["B"]
        tell(cluster, "rejoin A")
        wait_for(lambda: all(cluster.store(node) == {"y": "2"} for node in "ABC"), "the same rows")

        with pytest.raises(CommandRefused, match="can't set synchronous_commit to maybe"):
            cluster.execute(SetSetting("synchronous_commit", "maybe"))
        for line in ("add D", "set flush 1s", "resume A", "promote B", "kill D", "write x 1 as quorum"):
            with pytest.raises(CommandRefused):
                tell(cluster, line)

        cluster.execute(SetSetting("synchronous_standby_names", "c"))
        tell(cluster, "pause C", "write z 3")
        wait_for(lambda: "z" in cluster.store("A"), "the row on the other standby")
        assert "z" not in cluster.store("B")
        assert "canceling wait for synchronous replication" in answer(cluster, "cancel operation 5").says
        tell(cluster, "switchover A")
        assert cluster.leaders() == ["A"]
        tell(
            cluster, "latency A others 1ms", "pause B, C", "resume B, C", "set synchronous_standby_names = ''"
        )
        assert answer(cluster, r"""write "it's 名 %s" "\"); -- \\ 🙂" to A""").outcome == "ok"
        assert answer(cluster, """read "it's 名 %s" from A""").result == '"); -- \\ 🙂'
        servers = guard.working_in(cluster.scratch.root)
    assert not cluster.scratch.root.exists()
    wait_for(lambda: not any(map(_is_alive, servers)), "the servers to end")
