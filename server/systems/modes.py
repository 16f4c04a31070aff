"""Each system's replication modes: the choices of how many followers a write waits for, from none to all."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from server.systems.parameters import Values
from server.systems.system import System


class Mode(NamedTuple):
    """One way to set a system up."""

    name: str
    about: str
    values: Mapping[str, str]
    """By the system's own names, as `set` takes them."""


_NAMES, _COMMIT = "synchronous_standby_names", "synchronous_commit"
_ENABLED, _COUNT = "rpl_semi_sync_source_enabled", "rpl_semi_sync_source_wait_for_replica_count"
MODES: dict[str, tuple[Mode, ...]] = {
    "textbook": (
        Mode("Async", "waits for nobody", {"replication": "async"}),
        Mode("Quorum", "waits for a majority", {"replication": "quorum"}),
        Mode("Sync", "waits for everybody", {"replication": "sync"}),
    ),
    "postgresql": (
        Mode("Async", "waits for nobody", {_NAMES: "", _COMMIT: "on"}),
        Mode("ANY 1", "waits for one standby", {_NAMES: "ANY 1 (*)", _COMMIT: "on"}),
        Mode("ANY 2", "waits for two standbys", {_NAMES: "ANY 2 (*)", _COMMIT: "on"}),
    ),
    "mysql": (
        Mode("Async", "waits for nobody", {_ENABLED: "OFF"}),
        Mode("Semi-sync", "waits for one replica", {_ENABLED: "ON", _COUNT: "1"}),
        Mode("Semi-sync 2", "waits for two replicas", {_ENABLED: "ON", _COUNT: "2"}),
    ),
    "mariadb": (
        Mode("Async", "waits for nobody", {"rpl_semi_sync_master_enabled": "OFF"}),
        Mode("Semi-sync", "waits for one replica", {"rpl_semi_sync_master_enabled": "ON"}),
    ),
    "kafka": (
        Mode("acks=1", "waits for the leader", {"acks": "1", "min.insync.replicas": "1"}),
        Mode("acks=all", "waits for the ISR", {"acks": "all", "min.insync.replicas": "1"}),
        Mode("all, min 3", "needs three in the ISR", {"acks": "all", "min.insync.replicas": "3"}),
    ),
    "redis": (
        Mode("Async", "waits for nobody", {"numreplicas": "0"}),
        Mode("WAIT 1", "waits for one replica", {"numreplicas": "1"}),
        Mode("WAIT 2", "waits for two replicas", {"numreplicas": "2"}),
    ),
}
"""etcd has none: it always waits for a majority."""


def mode_name(system: System, settings: Values) -> str:
    """Return the name of the mode that some settings amount to, or else the values that tell modes apart."""
    if not system.parameters or system.name not in MODES:
        return str(settings.get("replication", "")).capitalize()
    modes = MODES[system.name]
    values = {name: system.parameters[name].from_settings(settings) for name in modes[-1].values}
    named = (each.name for each in modes if each.values.items() <= values.items())
    return next(named, ", ".join(filter(None, values.values())))
