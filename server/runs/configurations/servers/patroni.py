"""Patroni's rules, from config.py, global_config.py, tags.py and postgresql/validator.py of version 4.1."""

from __future__ import annotations

import re

from server.runs.configurations import hazards
from server.runs.configurations.meaning import Meaning, Misspellings
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.servers import postgresql
from server.runs.configurations.servers.postgresql import SWITCHES, read_integer
from server.runs.configurations.syntax import SettingLine
from server.simulator.systems.parameters import AmountParameter
from server.work import Work

DYNAMIC = "bootstrap.dcs"
"""The section for the whole cluster's settings."""
TIMERS = {"loop_wait": (10, 1), "retry_timeout": (10, 3), "ttl": (30, 20)}
"""Each timer's default and minimum, in seconds."""
MODES = ("synchronous_mode", "synchronous_mode_strict", "failsafe_mode", "pause")
CLUSTER_SETTINGS = (*TIMERS, *MODES, "maximum_lag_on_failover", "synchronous_node_count")
LOCAL_KEYS = frozenset(("bootstrap", "scope", "restapi"))
"""Keys that a node's file has, and the output of `patronictl show-config` doesn't."""
STANDBY_CLUSTER = "No verdict: this is a standby cluster, which copies another one and takes no writes."
USED_TAGS = ("nofailover", "nosync")
"""The tags that a try gives to its last node."""

STRICT_STAR = (
    "With no standby left, strict mode waits for *. That also matches logical consumers, such as change data "
    "capture, so one of them can confirm a commit that no standby has."
)

_TAGS = ("nofailover", "failover_priority", "nosync", "sync_priority", "nostream", "replicatefrom")
_SERVER = (f"{DYNAMIC}.postgresql", "postgresql")
PLACES: dict[str, tuple[str, ...]] = (
    dict.fromkeys(
        (*postgresql.PARAMETERS, *postgresql.FLUSHES), tuple(f"{each}.parameters" for each in _SERVER)
    )
    | dict.fromkeys(CLUSTER_SETTINGS, (DYNAMIC,))
    | dict.fromkeys(_TAGS, ("tags",))
    | {
        "use_pg_rewind": _SERVER,
        "recovery_min_apply_delay": tuple(f"{each}.recovery_conf" for each in _SERVER),
        "watchdog": ("watchdog",),
    }
)
"""The sections in which Patroni looks for each setting. A later one overrides an earlier one."""
_UNRELATED = re.compile(r"etcd|consul|zookeeper|kubernetes|raft|exhibitor|.*standby_cluster")
_MISSPELLINGS = Misspellings(PLACES)
_WATCHDOG_ON = {"require": "required", "required": "required", "auto": "automatic", "automatic": "automatic"}
_QUORUM = (
    "No verdict: the simulator doesn't model Patroni's quorum mode. Write synchronous_mode: true to try "
    "the nearest."
)
_BOOTSTRAP_ONLY = (
    "Patroni reads bootstrap.dcs only when it creates the cluster, so this line does nothing if it was added "
    "later. Run patronictl show-config to see what counts."
)
_ASSUMED = (
    "Patroni fails over by itself, and nobody forces a promotion.",
    "The settings haven't been edited since the cluster was created. If they have, paste the output of "
    "patronictl show-config instead.",
)


def is_members_file(lines: list[SettingLine]) -> bool:
    """Return whether these are one member's settings, rather than only the cluster's."""
    return any((line.section.partition(".")[0] or line.name) in LOCAL_KEYS for line in lines)


def read(lines: list[SettingLine]) -> Work[Meaning]:
    """Read `patroni.yml`, or the output of `patronictl show-config`, which is only its `bootstrap.dcs`."""
    is_local = is_members_file(lines)
    meaning = Meaning("PostgreSQL", assumed=list(_ASSUMED[: 1 + is_local]))
    found: dict[str, SettingLine] = {}
    # A node's own values override the cluster's, wherever they stand in the file.
    for line in sorted(lines, key=lambda line: line.section.startswith("postgresql")):
        yield
        if not is_local and line.section not in ("watchdog", "tags", "citus"):
            line = line._replace(section=f"{DYNAMIC}.{line.section}".rstrip("."))
        if name := _placed(meaning, line, is_local):
            if name in found:
                meaning.use(found[name], name, "")
                meaning.drop(name)
            found[name] = line
    decisive = found.keys() - {*_TAGS, *postgresql.WAL_SIZES, *postgresql.FLUSHES}
    found = {
        name: line for name, line in found.items() if not meaning.is_unfilled(line, name, name in decisive)
    }
    _read_timers(meaning, found)
    _read_modes(meaning, found)
    _read_tags(meaning, found)
    has_bootstrap = any("bootstrap" in (line.section[:9], line.name) for line in lines)
    if is_local and not has_bootstrap:
        meaning.unreplicated = (
            "No verdict: this member's file has no bootstrap section, so it gets the cluster's settings from "
            "another. Paste the output of patronictl show-config."
        )
    outside = {line.name for line in lines if is_local and not line.section}
    if outside >= TIMERS.keys() and found.keys() & TIMERS.keys():
        meaning.withhold(
            "No verdict: this seems to be a member's file and the cluster's settings in one. Those override "
            "bootstrap.dcs, so paste only the output of patronictl show-config."
        )
    waits = [
        line for name, line in found.items() if name.startswith("synchronous_") and DYNAMIC in line.section
    ]
    if is_local and waits:  # A good verdict rests on these lines.
        meaning.warn(waits[0], _BOOTSTRAP_ONLY)
    citus = next((line for line in lines if line.section == "citus"), None)
    if citus and "synchronous_mode" not in decisive:
        meaning.object_to(
            citus._replace(name="citus"), "With this section, synchronous_mode defaults to quorum."
        )
        meaning.use(citus, "synchronous_mode", "true", "Patroni turns this on for Citus.")
        meaning.withhold(_QUORUM)
    for name, line in found.items():
        if name in postgresql.PARAMETERS or name in postgresql.FLUSHES:
            _read_parameter(meaning, line, name)
    _check_hazards(meaning, lines)
    return meaning


def _check_hazards(meaning: Meaning, lines: list[SettingLine]) -> None:
    ordered = sorted(lines, key=lambda line: line.section.startswith("postgresql"))
    counting = {line.name.lower(): line for line in ordered if not _UNRELATED.match(line.section)}
    hazards.PATRONI.check(meaning, ((line, name, line.value or "") for name, line in counting.items()))
    postgresql.check_star(meaning, counting.get("wal_level"))
    is_logical = "wal_level" in counting and (counting["wal_level"].value or "").lower() == "logical"
    if is_logical and meaning.value("synchronous_mode_strict") == "true":
        meaning.endanger(counting["synchronous_mode_strict"], STRICT_STAR)
    for line in lines:
        is_store = line.section in ("etcd", "etcd3", "zookeeper") and line.name == "hosts"
        if is_store and line.value and line.value.count(",") < 2 and UNFILLED not in line.value:
            says = "If the store has fewer than three members, one crash there stops all failovers."
            meaning.endanger(line, says)


def _placed(meaning: Meaning, line: SettingLine, is_local: bool) -> str:
    """Return the setting that Patroni reads from a line. If there's none, account for the line."""
    is_parameter = line.section.endswith((".parameters", ".recovery_conf"))
    name = line.name.lower() if is_parameter else line.name
    if line.name == "mode" and line.section.endswith("watchdog"):
        name, line = "watchdog", line._replace(name="watchdog")
    is_upstream = line.section == f"{DYNAMIC}.standby_cluster" and name in ("host", "port", "restore_command")
    if is_upstream and line.value:
        if meaning.is_unfilled(line, "standby_cluster"):
            return ""
        meaning.withhold(STANDBY_CLUSTER)
    if name == "custom_conf" and line.value:
        meaning.include(line)
    if line.section in PLACES.get(name, ()):
        return name
    if _UNRELATED.match(line.section) or (name == "watchdog" and not line.section.endswith(name)):
        meaning.ignore(line)
    elif name in PLACES:
        place = PLACES[name][0] if is_local else PLACES[name][0].removeprefix(DYNAMIC).lstrip(".")
        where = f"under {place}" if place else "at the top level"
        meaning.skip(line, f"Patroni doesn't read this setting here. It belongs {where}.")
    elif meant := _MISSPELLINGS.meant(name):
        meaning.skip(line, f"Patroni ignores this name. Did you mean {meant}?")
    else:
        meaning.ignore(line)
    return ""


def _typed(line: SettingLine) -> bool | int | float | str | None:
    """Return a value as Patroni gets it from YAML 1.1."""
    text = line.value
    if text is None or line.is_text:
        return text
    if text.isalpha():
        return SWITCHES[text.lower()] == "on"
    if re.fullmatch(r"[-+]?0[\d_]+", text):
        return text if re.search("[89]", text) else int(text, 8)
    return float(text) if "." in text else int(text, 0)


def _integer(line: SettingLine | None) -> int | None:
    return None if line is None else read_integer(str(_typed(line)))


def _read_timers(meaning: Meaning, found: dict[str, SettingLine]) -> None:
    given = {name: default for name, (default, _) in TIMERS.items()}
    lines = {name: found[name] for name in TIMERS if name in found}
    for name, line in lines.items():
        try:
            value = _typed(line)
            given[name] = int("" if value is None else value)
        except (ValueError, OverflowError):
            says = f"Patroni needs a plain number of seconds, such as {name}: {TIMERS[name][0]}."
            meaning.skip(line, f"{says} Otherwise it rejects the whole configuration.")
            meaning.withhold(
                f"No verdict: Patroni would reject this configuration because of line {line.number}."
            )
            return
    actual = {name: max(given[name], minimum) for name, (_, minimum) in TIMERS.items()}
    actual["retry_timeout"] = min(actual["retry_timeout"], (actual["ttl"] - 1) // 2)
    is_shortened = actual["retry_timeout"] < given["retry_timeout"]
    room = 1 if is_shortened else actual["ttl"] - 2 * actual["retry_timeout"]
    actual["loop_wait"] = min(actual["loop_wait"], room)
    for name, value in actual.items():
        if name in lines or value != given[name]:
            line = lines.get(name) or max(lines.values(), key=lambda each: each.number)._replace(name=name)
            meaning.use(line, name, value)
            if value > given[name]:
                meaning.object_to(line, f"Patroni raises {name} to its minimum, {value} s.")
            elif value < given[name]:
                says = (
                    f"Patroni lowers {name} to {value} s, because loop_wait + 2*retry_timeout must fit in "
                    "ttl."
                )
                meaning.object_to(line, says)


def _read_modes(meaning: Meaning, found: dict[str, SettingLine]) -> None:
    for name in MODES:
        if (line := found.get(name)) is None:
            continue
        text = str(_typed(line)).lower()
        is_quorum = (name, text) == ("synchronous_mode", "quorum")
        meaning.use(line, name, "true" if is_quorum or SWITCHES.get(text) == "on" else "false")
        if is_quorum:
            meaning.warn(line, "Quorum mode isn't modelled.")
            meaning.withhold(_QUORUM)
        elif text not in SWITCHES:
            meaning.object_to(line, "Patroni reads this value as false. Only true, on, yes and 1 turn it on.")
    is_synchronous = meaning.value("synchronous_mode") == "true"
    if meaning.value("pause") == "true":
        meaning.warn(
            found["pause"], "A paused Patroni promotes nobody. Run patronictl resume to end the pause."
        )
    if meaning.value("synchronous_mode_strict") == "true" and not is_synchronous and not meaning.no_verdict:
        meaning.object_to(
            found["synchronous_mode_strict"], "This does nothing unless synchronous_mode is on."
        )
    if line := found.get("synchronous_node_count"):
        meaning.ignore(line, "The simulator's Patroni always picks one synchronous standby.")
        if _integer(line) not in (1, None):  # With the mode off, our advice would turn it on.
            if not is_synchronous:
                meaning.object_to(line, "This does nothing unless synchronous_mode is on.")
            meaning.warn(line, "The simulator's Patroni always picks one synchronous standby.")
            meaning.withhold("No verdict: the simulator only models synchronous_node_count: 1.")
    if line := found.get("maximum_lag_on_failover"):
        if (lag := _integer(line)) is None:
            meaning.skip(line, "Patroni needs a plain number of bytes here, so it uses its default, 1048576.")
        else:
            meaning.use(line, line.name, lag)
    if line := found.get("use_pg_rewind"):
        meaning.use(line, line.name, "true" if _is_true(meaning, line) else "false")
    if line := found.get("watchdog"):
        text = str(_typed(line)).lower()
        note = "We take automatic to mean that the machine has a watchdog device." * text.startswith("auto")
        meaning.use(line, "watchdog", _WATCHDOG_ON.get(text, "off"), note)
        if text not in (*_WATCHDOG_ON, "off", "false", "disable", "disabled"):
            says = (
                "Patroni doesn't know this mode, so it turns the watchdog off. Write required or automatic."
            )
            meaning.object_to(line._replace(name="watchdog"), says)


def _is_true(meaning: Meaning, line: SettingLine) -> bool:
    """Read a switch that Patroni doesn't parse, but only tests as Python does."""
    value = _typed(line)
    if isinstance(value, str) and SWITCHES.get(value.lower()) == "off":
        meaning.object_to(line, "Patroni takes any text here for true. Leave out the quotes.")
    return bool(value)


def _read_tags(meaning: Meaning, found: dict[str, SettingLine]) -> None:
    effects = {
        ("nofailover", "failover_priority"): "This member is never promoted.",
        ("nosync", "sync_priority"): "This member is never a synchronous standby.",
    }
    unused = {name: found[name] for name in _TAGS if name in found}
    for (switch, priority), says in effects.items():
        if switch in found and found[switch].value is not None:
            line, is_set = found[switch], _is_true(meaning, found[switch])
        elif (rank := _integer(found.get(priority))) is not None:
            line, is_set = found[priority], rank <= 0
        else:
            continue
        if is_set:
            del unused[line.name]
            meaning.use(line, switch, "true", "Only the last node has this tag.")
            meaning.warn(line, f"{says} We assume that only the last standby has this tag.")
    for line in unused.values():
        meaning.ignore(line, "These tags change nothing in the simulator.")
    for name in ("nostream", "replicatefrom"):
        if name in found and _typed(found[name]):
            meaning.warn(
                found[name], "This tag isn't modelled: here, every standby streams from the primary."
            )


def _read_parameter(meaning: Meaning, line: SettingLine, name: str) -> None:
    """Read a setting that Patroni checks, and then writes into `postgresql.conf`."""
    value, parameter = _typed(line), postgresql.PARAMETERS.get(name)
    text = str(value)
    if name in postgresql.WAL_SIZES:
        is_valid = True
    elif value is None:
        meaning.ignore(line, "This has no value, so its default applies.")
        return
    elif name == postgresql.STANDBYS:
        if meaning.value("synchronous_mode") == "true":
            meaning.ignore(line, "With synchronous_mode, Patroni sets this itself.")
            return
        is_valid = True
    elif isinstance(parameter, AmountParameter):
        amount = read_integer(text, parameter.unit)
        is_valid = amount is not None
        if amount is not None and not parameter.minimum <= amount <= parameter.maximum:
            text = str(max(parameter.minimum, min(parameter.maximum, amount)))
            meaning.object_to(
                line, f"This is out of range, so Patroni changes it to {text} {parameter.unit}."
            )
    else:
        is_valid = text.lower() in (*SWITCHES, *(parameter.examples if parameter else ()))
    if not is_valid:
        meaning.skip(line, "Patroni drops this value as invalid, so PostgreSQL's default applies.")
    elif parameter is None:
        meaning.ignore(line)
        postgresql.check_flush(meaning, line._replace(value=text), name)
    else:
        postgresql.use(meaning, line._replace(value=text), name)
