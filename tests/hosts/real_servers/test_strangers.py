"""Other users of the machine can reach loopback, so a server there must turn them away."""

from __future__ import annotations

import socket

import pytest

from server.hosts.real_servers.links import LOOPBACK
from server.hosts.real_servers.problems import PATIENCE_SECONDS, Unanswered
from tests.support.real_servers import answer, installed, tell

pytestmark = pytest.mark.job("servers")
PATRONI = {"patroni": "on"}


def test_patroni_needs_a_password() -> None:
    """The server, its agent and the store can each run a command, such as an `archive_command`."""
    import psycopg

    from server.hosts.real_servers import etcd

    with installed("postgresql").variant(PATRONI)(PATRONI) as cluster:
        for user in ("postgres", "agent_b"):
            with pytest.raises(psycopg.OperationalError, match="password"):
                psycopg.connect(host=LOOPBACK, port=cluster._ports["A"], user=user, password="none").close()
        with pytest.raises(Unanswered):
            etcd.request(cluster._api_ports["A"], "/config", '{"unset": null}', PATIENCE_SECONDS, "PATCH")
        with pytest.raises(Unanswered):
            etcd.request(cluster._store_port, "/v3/kv/put", '{"key": "YQ=="}', PATIENCE_SECONDS)
        etcd.request(
            cluster._api_ports["A"],
            "/config",
            '{"unset": null}',
            PATIENCE_SECONDS,
            "PATCH",
            cluster._basic("root"),
        )
        tell(cluster, "switchover B")
        assert (cluster.leads("B"), answer(cluster, "write x=1").outcome) == (True, "ok")


def test_redis_and_its_sentinels_need_a_password() -> None:
    """A stranger can call from a node's own loopback address, which gets past the proxy."""
    from server.hosts.real_servers.redis import SOURCES

    with installed("redis") as cluster:
        for port in cluster._ports.values():
            with socket.create_connection((LOOPBACK, port), PATIENCE_SECONDS, (SOURCES["B"], 0)) as stranger:
                stranger.sendall(b"PING\r\n")
                assert stranger.recv(7) == b"-NOAUTH"
        assert answer(cluster, "write x=1").outcome == "ok"
