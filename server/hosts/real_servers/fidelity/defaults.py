"""Reads each parameter's default from the real programs.

Few cases wait long enough to notice a wrong timeout, so the defaults are compared directly. They don't come
from a cluster, because a driver starts its servers with settings of its own.
"""

from __future__ import annotations

import json
import re
import sys
from collections.abc import Callable, Mapping
from contextlib import closing
from functools import cache
from typing import TYPE_CHECKING, NamedTuple

from server.hosts.real_servers.scratch import Scratch
from server.simulator.systems import SYSTEMS

if TYPE_CHECKING:
    from server.hosts.real_servers.binlog import BinlogCluster
    from server.hosts.real_servers.cluster import RealCluster
    from server.hosts.real_servers.etcd import EtcdCluster
    from server.hosts.real_servers.kafka.driver import KafkaCluster
    from server.hosts.real_servers.postgresql import PostgresqlCluster
    from server.hosts.real_servers.redis import RedisCluster


class Unread(NamedTuple):
    """A default that the real programs don't show."""

    reason: str


Defaults = Mapping[str, str | Unread]
"""Defaults by the name of their parameter. It may have more names than the preset."""

_ASK_PATRONI = """
import json
from patroni import global_config
from patroni.config import Config
from patroni.dcs import Member
from patroni.watchdog.base import WatchdogConfig

own, member = Config.get_default_config(), Member(0, "A", None, {})
print(json.dumps({
    **{name: own[name] for name in ("ttl", "loop_wait", "retry_timeout")},
    **{name: global_config.check_mode(name) for name in ("synchronous_mode_strict", "failsafe_mode")},
    **{name: getattr(member, name) for name in ("nofailover", "nosync", "failover_priority")},
    "pause": global_config.is_paused,
    "synchronous_mode": global_config.is_synchronous_mode,
    "maximum_lag_on_failover": global_config.maximum_lag_on_failover,
    "use_pg_rewind": bool(own["postgresql"].get("use_pg_rewind")),
    "watchdog": WatchdogConfig(own).mode,
}))
"""


@cache
def real_defaults(driver: type[RealCluster]) -> Defaults:
    """Return the defaults of a driver's programs. Raises `ServerProblem`."""
    cluster = driver()
    with closing(Scratch()) as cluster.scratch:
        return _READERS[driver.title](cluster)


def _postgresql(cluster: PostgresqlCluster) -> Defaults:
    cluster.reach_programs()
    cluster.scratch.write("postgresql.conf", "")
    cluster.scratch.write("postgresql.auto.conf", "")  # Otherwise it logs that this file is missing.
    return {
        name: cluster.scratch.run([cluster.programs / "postgres", "-D", ".", "-C", name]).strip()
        for name, parameter in SYSTEMS[cluster.preset()].parameters.items()
        if parameter.file == "postgresql.conf"
    }


def _patroni(cluster: RealCluster) -> Defaults:
    found = json.loads(cluster.scratch.run([sys.executable, "-c", _ASK_PATRONI]).splitlines()[-1])
    return {name: str(value).lower() for name, value in found.items()}


def _binlog(cluster: BinlogCluster) -> Defaults:
    plugins = [each for each in cluster.options if each.startswith("--plugin-load")]
    options = ("--no-defaults", f"--datadir={cluster.scratch.root}", *plugins, "--verbose", "--help")
    table = cluster.scratch.run([cluster.server, *options]).rpartition("\n---")[2]
    found = {name.replace("-", "_"): text for name, text in re.findall(r"(?m)^(\S+) +(\S+)$", table)}
    return {**found, f"{cluster.source}_delay": Unread("It's an option of a statement, not of the server.")}


def _kafka(cluster: KafkaCluster) -> Defaults:
    cluster.copy_jars()
    found = dict(
        re.findall(r"(?m)^(\S+)=(\d+)$", cluster.run_tool("kafka.tools.StorageTool", "version-mapping"))
    )
    # These classes print their settings as HTML. Both have a request.timeout.ms, and ours is the producer's.
    for program in ("kafka.server.KafkaConfig", "org.apache.kafka.clients.producer.ProducerConfig"):
        found |= re.findall(r'(?s)<h4><a id="(.+?)">.*?Default:</th><td>([^ <]*)', cluster.run_tool(program))
    return found


def _etcd(cluster: EtcdCluster) -> Defaults:
    flags = re.findall(r"(?m)^ +--(\S+) '(.*)'", cluster.scratch.run([cluster.program, "--help"]))
    found: dict[str, str | Unread] = dict(flags)
    if cluster.version.startswith("3.4."):
        found["pre-vote"] = Unread(f"The preset follows 3.5 and later. In 3.4, it's {found['pre-vote']}.")
    for name, parameter in SYSTEMS[cluster.preset()].parameters.items():
        if "etcdctl" in parameter.file:
            found[name] = Unread("It's an option of etcdctl, not of the server.")
    return found


def _redis(cluster: RedisCluster) -> Defaults:
    return {
        **cluster.settings_from(""),
        **cluster.settings_from("sentinel monitor m 127.0.0.1 0 1", is_sentinel=True),  # Nobody has port 0.
        "quorum": Unread("It has none: each sentinel monitor line gives one."),
        **dict.fromkeys(("numreplicas", "wait-timeout"), Unread("It's an argument of WAIT.")),
    }


_READERS: dict[str, Callable[..., Defaults]] = {
    "PostgreSQL": _postgresql,
    "Patroni": _patroni,
    "MySQL": _binlog,
    "MariaDB": _binlog,
    "Kafka": _kafka,
    "etcd": _etcd,
    "Redis": _redis,
}
