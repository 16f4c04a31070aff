"""The rules of Redis and of Sentinel, from config.c and sentinel.c. A text may have the lines of both."""

from __future__ import annotations

import ipaddress
import math
import re

from server.observers.narration.words import listed
from server.runs.configurations import hazards
from server.runs.configurations.meaning import Meaning, Misspellings
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.servers.redis_access import REPLICAS_LOG_IN, SENTINELS_LOG_IN, check_access
from server.runs.configurations.syntax import INCLUDE, SENTINEL, SettingLine, fault, redis_words
from server.simulator.systems import SYSTEMS
from server.work import Work

PARAMETERS = SYSTEMS["redis"].parameters
SENTINELS = "number of sentinels"
"""The name of a line that a wrapper adds. It has spaces, so no file can have it."""
WAIT = "WAIT"
"""The clients' command. It belongs in no file, but you can add it as a line."""

_INT_MAX, _LONG_MAX = 2**31 - 1, 2**63 - 1
_SWITCHES = (
    "appendonly", "cluster-enabled", "no-appendfsync-on-rewrite", "repl-diskless-sync", "replica-read-only",
    "replica-serve-stale-data",
)  # fmt: skip
_CHOICES = dict.fromkeys(_SWITCHES, ("yes", "no")) | {"appendfsync": ("always", "everysec", "no")}
_RANGES = {
    "min-replicas-max-lag": (0, _INT_MAX),
    "min-replicas-to-write": (0, _INT_MAX),
    "repl-backlog-size": (1, _LONG_MAX),
    "repl-backlog-ttl": (0, _LONG_MAX),
    "repl-diskless-sync-delay": (0, _INT_MAX),
    "repl-ping-replica-period": (1, _INT_MAX),
    "repl-timeout": (1, _INT_MAX),
    "replica-priority": (0, _INT_MAX),
    "shutdown-timeout": (0, _INT_MAX),
}
NAMES = (*_CHOICES, *_RANGES, "save", "replicaof")
"""The settings whose values are checked."""
SENTINEL_TIMES = ("down-after-milliseconds", "failover-timeout", "master-reboot-down-after-period")
_SENTINEL_WORDS = {
    **dict.fromkeys((*SENTINEL_TIMES, "parallel-syncs", "auth-pass", "auth-user"), 2),
    "monitor": 4,
    "resolve-hostnames": 1,
}
"""How many words follow each of Sentinel's checked settings. With two or more, the first names a master."""
_BYTES = {"": 1, "b": 1, "k": 10**3, "kb": 2**10, "m": 10**6, "mb": 2**20, "g": 10**9, "gb": 2**30}
_SECRET = re.compile(r"user|aclfile|requirepass|(?:master|primary)(?:auth|user)|.*-(?:pass|user)")
_OLD_NAMES = {name.replace("replica", "slave"): name for name in NAMES}
_MISSPELLINGS = Misspellings([*NAMES, *_OLD_NAMES, *_SENTINEL_WORDS])
_SHORT_NAMES = {"append-only": "appendonly", "append-fsync": "appendfsync", "replica-of": "replicaof"}
_REPLICATION = re.compile("repl|slave|min-(?:replicas|slaves)|masterauth")
_COMMENT = " In this file, a comment needs a line of its own."
_IGNORED_COUNT = "When this time is up, the write still counts as acknowledged, whatever WAIT returns."
_UNFLUSHED = "Unless appendfsync is always, a power cut can lose the newest writes. That isn't modelled."
_NO_WAIT = "Clients don't use WAIT. To try it, add a line such as WAIT 1 0."
_MACHINES = "Three Sentinels run on machines of their own, and none of them fails."


def read(lines: list[SettingLine]) -> Work[Meaning]:
    """Read the lines of `redis.conf` and `sentinel.conf`."""
    meaning, rules = Meaning("Redis"), list[tuple[int, int]]()
    last: dict[str, tuple[SettingLine, str]] = {}
    for line in lines:
        yield
        name = _OLD_NAMES.get(line.name, line.name)
        if line.section == SENTINEL or name in (SENTINELS, REPLICAS_LOG_IN, SENTINELS_LOG_IN):
            continue
        if name in (*_CHOICES, *_RANGES, "save") and meaning.is_unfilled(line, name, _is_decisive(name)):
            meaning.drop(name)
        elif name == "save":
            rules = _save_rules(meaning, line, rules)
            if not rules:
                meaning.drop(name)
            meaning.add(line, name, " ".join(f"{seconds} {changes}" for seconds, changes in rules))
        elif name == "replicaof":
            _check_master(meaning, line)
            meaning.ignore(line, "Here A starts as the leader, and the other nodes follow it.")
        elif name == WAIT.lower():
            _read_wait(meaning, line)
        elif name in NAMES:
            last[name] = line, _value(meaning, line, name)
            _note(meaning, line, name, last[name][1])
        else:
            _pass_over(meaning, line)
            text = " ".join(redis_words(line.value or "") or ()).lower()
            if name != "client-output-buffer-limit" or re.search(
                "replica|slave", text
            ):  # One for each class.
                last[name.replace("slave", "replica")] = line, text
    yield from _read_sentinel(meaning, [line for line in lines if line.section == SENTINEL])
    _conclude(meaning, lines, last)
    names = {_OLD_NAMES.get(line.name, line.name) for line in lines}
    is_servers = "monitor" not in names or not names.isdisjoint((*NAMES, SENTINELS))
    if not is_servers:
        last.pop("dir", None)  # A Sentinel keeps nothing there.
    hazards.REDIS.check(meaning, ((line, name, value) for name, (line, value) in last.items()))
    yield from check_access(meaning, lines, is_servers and bool(names & {"replicaof", "monitor", SENTINELS}))
    return meaning


def _is_decisive(name: str) -> bool:
    return name in PARAMETERS or name == "cluster-enabled"


def _note(meaning: Meaning, line: SettingLine, name: str, value: str) -> None:
    if name in PARAMETERS:
        meaning.use(line, name, value)
    else:
        meaning.ignore(line)


def _words(meaning: Meaning, line: SettingLine, name: str, count: int) -> list[str]:
    words = redis_words(line.value or "") or []
    if len(words) != count:
        hint = _COMMENT * any(word.startswith("#") for word in words) or " Leave out the =." * ("=" in words)
        wanted = {1: "one value", 2: "two values", 4: "four values"}[count]
        raise meaning.refusal(line, f"{name} takes exactly {wanted}.{hint}")
    return words


def _value(meaning: Meaning, line: SettingLine, name: str) -> str:
    text = _words(meaning, line, name, 1)[0].lower()
    if name in _CHOICES:
        if text not in _CHOICES[name]:
            raise meaning.refusal(line, f"{name} must be {listed(_CHOICES[name], 'or')}.")
        return text
    if name == "repl-backlog-size":
        if not (size := re.fullmatch("([0-9]{0,100})([kmg]?b?)", text)):
            raise meaning.refusal(line, f"{name} must be a whole number of bytes, or a size such as 64mb.")
        amount = min(int(size[1] or 0), 2**64 - 1) * _BYTES[size[2]] % 2**64
    elif re.fullmatch("0|-?[1-9][0-9]{0,100}", text):
        amount = int(text)
    else:
        raise meaning.refusal(line, f"{name} must be a whole number, without a unit or a leading zero.")
    minimum, maximum = _RANGES[name]
    if not minimum <= amount <= maximum:
        limit = f"least {minimum}" if amount < minimum else f"most {maximum:,}"
        raise meaning.refusal(line, f"{name} must be at {limit}.")
    return str(amount)


def _several(line: SettingLine) -> list[str]:
    """Return the values of a setting that takes several. They may share one pair of quotes."""
    words = redis_words(line.value or "") or []
    return redis_words(words[0]) or [] if len(words) == 1 and words[0] else words


def _leading_number(text: str) -> tuple[int, str]:
    """Return the number at the start of a text and the rest, as C's `strtol` does."""
    found = re.match(r"\s*+[-+]?[0-9]{1,100}", text)
    return (max(-_LONG_MAX - 1, min(_LONG_MAX, int(found[0]))), text[found.end() :]) if found else (0, text)


def _as_int(number: int) -> int:
    return (number + _INT_MAX + 1) % 2**32 - _INT_MAX - 1


def _save_rules(meaning: Meaning, line: SettingLine, rules: list[tuple[int, int]]) -> list[tuple[int, int]]:
    """Return the rules for snapshots after a `save` line. Unlike other lines, these add up."""
    if (words := _several(line)) == [""]:
        return []
    numbers = [-1 if rest else number for number, rest in map(_leading_number, words)]
    if len(numbers) % 2 or any(number < 1 - at % 2 for at, number in enumerate(numbers)):
        says = 'save takes pairs of seconds and changes, as in save 60 1000, or "" for no snapshots.'
        raise meaning.refusal(line, says + _COMMENT * any(word.startswith("#") for word in words))
    return [*rules, *zip(numbers[::2], map(_as_int, numbers[1::2]), strict=True)]


def nearest_snapshots(rules: str) -> str:
    """Return the preset's value of `save` that's most like these rules in how soon it saves one write."""

    def seconds(text: str) -> int:
        numbers = list(map(int, text.split()))
        pairs = zip(numbers[::2], numbers[1::2], strict=True)
        return min((seconds for seconds, changes in pairs if changes <= 1), default=_INT_MAX)

    def distance(choice: str) -> float:
        return abs(math.log(seconds(choice) / seconds(rules)))

    return rules and min(filter(None, PARAMETERS["save"].examples), key=distance)


def _check_master(meaning: Meaning, line: SettingLine) -> None:
    words = [word.lower() for word in _several(line)]
    if UNFILLED in (line.value or "") or words == ["no", "one"]:
        return
    port, rest = _leading_number(words[-1]) if len(words) == 2 else (-1, "")
    if rest or not 0 <= port < 2**16:
        raise meaning.refusal(line, "replicaof takes a host and a port, with a space between them.")


def _read_wait(meaning: Meaning, line: SettingLine) -> None:
    if meaning.is_unfilled(line, WAIT):
        return
    if not (found := re.fullmatch(r"([0-9]{1,9})\s+([0-9]{1,9})", line.value or "")):
        raise fault("WAIT takes a number of replicas and a timeout in ms, as in WAIT 1 1000.", line.number)
    if str(int(found[1])) not in (counts := PARAMETERS["numreplicas"].examples):
        raise fault(f"in the simulator, WAIT can ask for {counts[-1]} replicas at most.", line.number)
    meaning.use(line, "numreplicas", int(found[1]), "We assume that your clients send it after every write.")
    meaning.use(line, "wait-timeout", int(found[2]), _IGNORED_COUNT * bool(int(found[2])))


def _pass_over(meaning: Meaning, line: SettingLine) -> None:
    """Account for a line whose value we don't check. A name that Redis doesn't know stops it."""
    name = line.name
    if _SECRET.fullmatch(name[:80]):
        meaning.ignore(line._replace(name=""), "These are about passwords and users, so we don't keep them.")
    elif name == INCLUDE:
        meaning.include(line)
    elif UNFILLED.lower() in name:
        meaning.ignore(line)
    elif not re.fullmatch(r"[\w.-]+", name):
        raise meaning.refusal(
            line, "this isn't a setting. Write a name, a space and a value, without = or :."
        )
    elif line.section != SENTINEL and name in _SENTINEL_WORDS:
        raise meaning.refusal(line, f"{name} belongs in sentinel.conf, after the word sentinel.")
    elif name not in _SENTINEL_WORDS and (
        meant := _SHORT_NAMES.get(name.replace("_", "-")) or _MISSPELLINGS.meant(name)
    ):
        raise meaning.refusal(line, f"it doesn't know this name. Did you mean {meant}?")
    else:
        meaning.ignore(line)


def _read_sentinel(meaning: Meaning, lines: list[SettingLine]) -> Work[None]:
    """Read the settings for the first master. Sentinel takes its `monitor` lines before the others."""
    meaning.server, masters, resolves = "Sentinel", dict[str, None](), False
    for line in sorted(lines, key=lambda each: (each.name != "resolve-hostnames", each.name != "monitor")):
        yield
        name = line.name
        if name not in _SENTINEL_WORDS or (name != "monitor" and _is_open(line) and name not in PARAMETERS):
            resolves |= name == "resolve-hostnames"
            _pass_over(meaning, line)
            continue
        first, *words = _words(meaning, line, f"sentinel {name}", _SENTINEL_WORDS[name])
        if name == "resolve-hostnames":
            if first.lower() not in ("yes", "no"):
                raise meaning.refusal(line, f"{name} must be yes or no.")
            resolves = first.lower() == "yes"
        elif name == "monitor":
            _check_monitor(meaning, line, words, resolves)
            if first in masters and UNFILLED not in first:
                raise meaning.refusal(line, "an earlier sentinel monitor line has a master of the same name.")
            masters[first] = None
        elif masters and first not in masters and UNFILLED not in first + "".join(masters):
            raise meaning.refusal(
                line, "no sentinel monitor line has this master's name, in this letter case."
            )
        if name not in ("monitor", *SENTINEL_TIMES):
            _pass_over(meaning, line)
        else:
            is_first = len(masters) < 2 or first == next(iter(masters))
            _use_number(meaning, line._replace(value=words[-1]), is_first)
    meaning.server = "Redis"


def _is_open(line: SettingLine) -> bool:
    return UNFILLED in (line.value or "")


def _check_monitor(meaning: Meaning, line: SettingLine, words: list[str], resolves: bool) -> None:
    host, port, _ = words
    if not 0 <= _as_int(_leading_number(port)[0]) < 2**16:
        raise meaning.refusal(line, "the master's port must be from 0 to 65535.")
    try:
        if not resolves and UNFILLED not in host and not re.fullmatch(r"[\d.]+", host):
            ipaddress.ip_address(host)
    except ValueError:
        says = "since version 6.2, it only takes a host name if you add sentinel resolve-hostnames yes."
        raise meaning.refusal(line, says) from None


def _use_number(meaning: Meaning, line: SettingLine, is_first_master: bool) -> None:
    """Read a quorum or a time. Sentinel stops at the first character that isn't a digit."""
    name = "quorum" if line.name == "monitor" else line.name
    if meaning.is_unfilled(line, name):
        return
    number, rest = _leading_number(line.value or "")
    amount, minimum = _as_int(number), int(name != "master-reboot-down-after-period")
    if amount < minimum:
        raise meaning.refusal(line, f"{name} must be a whole number from {minimum} to {_INT_MAX:,}.")
    if not is_first_master:
        meaning.ignore(line, "These are for another master. We only read the first one's.")
        return
    if rest or amount != number:
        unit = " ms. It takes no unit" * (name != "quorum")
        meaning.object_to(line, f"Sentinel reads this as {amount}{unit}.")
    _note(meaning, line, name, str(amount))
    if name not in PARAMETERS and amount:
        meaning.withhold(f"No verdict: the simulator doesn't model {name}. It changes what a restart does.")


def _conclude(meaning: Meaning, lines: list[SettingLine], last: dict[str, tuple[SettingLine, str]]) -> None:
    """Say what follows from the values that count in the end."""
    values = {name: value for name, (_, value) in last.items()}
    if values.get("cluster-enabled") == "yes":
        meaning.withhold("No verdict: this is Redis Cluster, which the simulator doesn't model.")
    if values.get("maxmemory", "0") != "0" and values.get("maxmemory-policy", "noeviction") != "noeviction":
        says = (
            "With this policy, Redis deletes acknowledged writes when its memory is full. That isn't tried."
        )
        meaning.warn(last["maxmemory-policy"][0], says)
    if values.get("appendonly") == "yes" and values.get("appendfsync") != "always":
        line = last.get("appendfsync", last["appendonly"])[0]
        meaning.weaken(line, "appendfsync", _UNFLUSHED)
    elif values.get("no-appendfsync-on-rewrite") == values.get("appendonly") == "yes":
        meaning.weaken(last["no-appendfsync-on-rewrite"][0], "no-appendfsync-on-rewrite")
    if values.get("repl-diskless-sync") == "no":
        meaning.warn(last["repl-diskless-sync"][0], "The simulator only has full resyncs without a disk.")
    if meaning.value("replica-priority") == "0":
        says = "Here every node has this line, so Sentinel promotes none. If only some have it, take it out."
        meaning.warn(last["replica-priority"][0], says)
    if values.get("min-replicas-max-lag") == "0":
        meaning.warn(last["min-replicas-max-lag"][0], "With this value, min-replicas-to-write does nothing.")
        meaning.drop("min-replicas-to-write", "min-replicas-max-lag turns this off.")
    _count_sentinels(meaning, lines)
    if replicas := _known(lines, "known-replica", "known-slave"):
        meaning.nodes = 1 + len(replicas)
        if len(replicas) == 1:
            meaning.warn(replicas[0], "Sentinel knows only this replica, so a new master would have none.")
    meaning.assumed += [_NO_WAIT] * ("numreplicas" not in meaning.values)
    if not any(line.section == SENTINEL or _REPLICATION.match(line.name) for line in lines):
        meaning.unreplicated = (
            "No verdict: nothing here sets up replication. If this server has replicas, add their replicaof "
            "line, or the lines of sentinel.conf."
        )


def _known(lines: list[SettingLine], *names: str) -> list[SettingLine]:
    """Return a line for each address that Sentinel has noted for its first master."""
    words = [
        (line, (line.value or "").replace('"', "").split()) for line in lines if line.section == SENTINEL
    ]
    master = next((each[:1] for line, each in words if line.name == "monitor"), None)
    found = {tuple(each[1:3]): line for line, each in words if line.name in names and each[:1] == master}
    return [] if any(map(_is_open, found.values())) else list(found.values())


def _count_sentinels(meaning: Meaning, lines: list[SettingLine]) -> None:
    """Account for the number of Sentinels. The simulator has three, or none."""
    counted = next((line for line in lines if line.name == SENTINELS), None)
    sections = {line.section for line in lines if line.name in (*NAMES, *_OLD_NAMES, *_SENTINEL_WORDS)}
    if counted and counted.value == "0":
        meaning.use(counted, SENTINEL, "off", "No container here runs a Sentinel, so an operator fails over.")
        return
    if lines and not counted and all(line.section != SENTINEL for line in lines):
        first = next((line for line in lines if _REPLICATION.match(line.name)), lines[0])
        meaning.use(first, SENTINEL, "off", "No line here is a Sentinel's.")
        meaning.assumed.append(
            "An operator fails over. If you run Sentinels, add the lines of sentinel.conf."
        )
        return
    if not counted and len(others := _known(lines, "known-sentinel")) not in (0, 2):
        why = "With two, a failover needs both." if len(others) == 1 else "Take out those lines to try three."
        meaning.withhold(
            f"No verdict: known-sentinel shows {1 + len(others)} Sentinels in all, and the simulator has "
            f"three or none. {why}"
        )
    elif counted and counted.value != "3":
        meaning.withhold(
            f"No verdict: the simulator has three Sentinels or none, and we found {counted.value}. If you "
            "scale them up when you start them, put that number in the file."
        )
    elif int(meaning.value("quorum", "0")) > 3:
        meaning.withhold("No verdict: this quorum needs more Sentinels than the simulator's three.")
    meaning.assumed.append(_MACHINES)
    if SENTINEL not in sections:
        meaning.assumed.append(
            "They have a quorum of 2 and Sentinel's defaults. Add the lines of sentinel.conf."
        )
    if "" not in sections:
        meaning.assumed.append("The servers have Redis's defaults. Add the lines of redis.conf.")
