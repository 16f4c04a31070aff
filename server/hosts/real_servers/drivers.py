"""The table of drivers. Importing this module loads no driver and no client library."""

from __future__ import annotations

import importlib
import importlib.util
import sys
from typing import TYPE_CHECKING

from server import paths
from server.hosts.real_servers.problems import NotInstalled, ServerProblem

if TYPE_CHECKING:
    from server.hosts.real_servers.cluster import RealCluster

DRIVERS = {
    "postgresql": "server.hosts.real_servers.postgresql:PostgresqlCluster",
    "kafka": "server.hosts.real_servers.kafka.driver:KafkaCluster",
    "mariadb": "server.hosts.real_servers.mariadb:MariadbCluster",
    "mysql": "server.hosts.real_servers.mysql:MysqlCluster",
    "etcd": "server.hosts.real_servers.etcd:EtcdCluster",
    "redis": "server.hosts.real_servers.redis:RedisCluster",
}
"""The class that drives each system."""
WATCHED = tuple(name for name in DRIVERS if name != "redis")
"""The systems that can be put on the diagram. A watcher takes for granted that a log survives a restart."""


def locate(name: str) -> str:
    """Return where a system's driver is, without loading it. Raises `ServerProblem` if it can't run here."""
    name = "etcd" if name == "raft" else name  # That's what its preset is called.
    if name not in DRIVERS:
        raise ServerProblem(f"There's no driver for {name}. Choose one of {', '.join(DRIVERS)}.")
    if sys.platform == "win32":
        raise NotInstalled("Real servers need Linux or macOS. On Windows, use WSL.")
    if importlib.util.find_spec("psutil") is None:  # Every driver needs it.
        raise NotInstalled(paths.missing_library("psutil", "real"))
    return DRIVERS[name]


def driver(name: str) -> type[RealCluster]:
    """Return a system's driver. Raises `ServerProblem`, or `NotInstalled` if it lacks a library."""
    module, _, attribute = locate(name).partition(":")
    try:
        found: type[RealCluster] = getattr(importlib.import_module(module), attribute)
    except ModuleNotFoundError as problem:
        raise NotInstalled(paths.missing_library(str(problem.name), "real")) from None
    return found
