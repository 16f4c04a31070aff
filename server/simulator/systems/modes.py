"""Each system's replication modes: the choices of how many followers a write waits for, from none to all."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from server.simulator.cluster.settings import has_effect
from server.simulator.systems.parameters import Values
from server.simulator.systems.system import System


class Mode(NamedTuple):
    """One way to set a system up."""

    name: str
    about: str
    values: Mapping[str, str]
    """By the system's own names, as `set` takes them."""
    replicas_min: int = 1
    """With fewer, it could never get the answers that it waits for."""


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
        Mode("ANY 1", "waits for one standby", {_NAMES: "ANY 1 (*)", _COMMIT: "on"}, 2),
        Mode("ANY 2", "waits for two standbys", {_NAMES: "ANY 2 (*)", _COMMIT: "on"}, 3),
    ),
    "mysql": (
        Mode("Async", "waits for nobody", {_ENABLED: "OFF"}),
        Mode("Semi-sync", "waits for one replica", {_ENABLED: "ON", _COUNT: "1"}, 2),
        Mode("Semi-sync 2", "waits for two replicas", {_ENABLED: "ON", _COUNT: "2"}, 3),
    ),
    "mariadb": (
        Mode("Async", "waits for nobody", {"rpl_semi_sync_master_enabled": "OFF"}),
        Mode("Semi-sync", "waits for one replica", {"rpl_semi_sync_master_enabled": "ON"}, 2),
    ),
    "kafka": (
        Mode("acks=1", "waits for the leader", {"acks": "1", "min.insync.replicas": "1"}),
        Mode("acks=all", "waits for the ISR", {"acks": "all", "min.insync.replicas": "1"}),
        Mode("acks=all (min 3)", "needs three in the ISR", {"acks": "all", "min.insync.replicas": "3"}, 3),
    ),
    "redis": (
        Mode("Async", "waits for nobody", {"numreplicas": "0"}),
        Mode("WAIT 1", "waits for one replica", {"numreplicas": "1"}, 2),
        Mode("WAIT 2", "waits for two replicas", {"numreplicas": "2"}, 3),
    ),
}
"""etcd has none: it always waits for a majority."""
_SYNC, _STRICT = "synchronous_mode", "synchronous_mode_strict"
PATRONI_MODES = (
    Mode("Async", "waits for nobody", {_SYNC: "false", _NAMES: "", _COMMIT: "on"}),
    Mode("Sync", "waits for a standby, if any", {_SYNC: "true", _STRICT: "false", _COMMIT: "on"}, 2),
    Mode("Strict", "always waits for a standby", {_SYNC: "true", _STRICT: "true", _COMMIT: "on"}, 2),
)
"""Patroni picks the synchronous standby itself."""
_WORDS = {
    _NAMES: "{}", _COUNT: "Semi-sync {}", "acks": "acks={}", "min.insync.replicas": "(min {})",
    "numreplicas": "WAIT {}",
}  # fmt: skip
"""How a parameter's value appears in the name of any other mode."""


def modes_of(system: System, settings: Values) -> list[Mode]:
    """Return the modes that a cluster can run in."""
    if not system.parameters and not has_effect("replication", str(settings["protocol"])):
        return []
    nodes = int(settings["nodes"])
    replicas = min(nodes, int(settings.get("replication-factor") or nodes))
    modes = PATRONI_MODES if _has_patroni(system, settings) else MODES.get(system.name, ())
    return [each for each in modes if each.replicas_min <= replicas]


def _has_patroni(system: System, settings: Values) -> bool:
    return _SYNC in system.parameters and bool(settings.get("agents"))


def settings_behind(system: System, *names: str) -> set[str]:
    """Return the general settings that some settings or parameters change."""
    parameters = {name: system.parameters.get(system.current_name(name)) for name in names}
    return {each for name, known in parameters.items() for each in (known.settings if known else [name])}


def mode_settings(system: System) -> set[str]:
    """Return the general settings that a change of mode can touch."""
    names = {name for mode in (*MODES.get(system.name, ()), *PATRONI_MODES) for name in mode.values}
    return settings_behind(system, *names)


def mode_name(system: System, settings: Values) -> str:
    """Return the name of the mode that some settings amount to, even if it isn't one of `MODES`."""
    if not system.parameters or system.name not in MODES:
        return str(settings.get("replication", "")).capitalize()
    modes = MODES[system.name]
    if _has_patroni(system, settings) and settings.get("agent-sync"):
        modes = PATRONI_MODES
    values = {name: system.parameters[name].from_settings(settings) for name in modes[-1].values}
    level = values.get(_COMMIT, "on")
    values[_COMMIT] = "on"
    name = next((each.name for each in modes if each.values.items() <= values.items()), "")
    if not name and None not in values.values():
        words = (_WORDS.get(each, "").format(value) for each, value in values.items())
        name = " ".join(filter(None, words)).removesuffix(" (*)").removesuffix(" (min 1)")
    name = name or str(settings["replication"]).capitalize()  # No value of the system's own says this.
    return name if level == "on" else f"{name} with {level if '_' in str(level) else f'commit {level}'}"
