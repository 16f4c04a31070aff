"""Checks that replicas and Sentinels can log in to a Redis server, and run the commands that they need."""

from __future__ import annotations

from server.runs.configurations.meaning import Harm, Meaning
from server.runs.configurations.syntax import SENTINEL, SettingLine, redis_words
from server.work import Work

REPLICAS_LOG_IN = "replicas log in"
SENTINELS_LOG_IN = "sentinels log in"
"""The names of lines that a wrapper adds if it knows that they have a password."""

_FOR_REPLICAS = ("ping", "psync", "replconf", "select")
_FOR_SENTINELS = ("client", "config", "exec", "info", "multi", "publish", "slaveof", "subscribe")
_USERS = "We don't check users' rights. Replicas and Sentinels need a login that allows their commands."


def check_access(meaning: Meaning, lines: list[SettingLine], is_cluster: bool) -> Work[None]:
    """Warn of what locks them out.

    `is_cluster` is false if the lines may be only a master's, or only a Sentinel's."""
    given: dict[str, tuple[SettingLine, list[str]]] = {}
    renamed: dict[str, tuple[SettingLine, str]] = {}
    told: dict[str, str] = {}
    for line in lines:
        yield
        words = redis_words((line.value or "").lower()) or []
        if line.name == "rename-command" and len(words) > 1:
            if line.section == SENTINEL:
                told[words[-2]] = words[-1]
            else:
                renamed[words[0]] = line, words[1]
        elif line.name == "user" and {"on", "nopass", "+@all"} <= set(words):
            continue  # Redis writes such a line by itself.
        elif any(words):
            given[line.name.replace("primary", "master")] = line, words
        else:
            given.pop(line.name, None)
    at_failover = Harm.POSSIBLE if meaning.value(SENTINEL) == "off" else Harm.FAILOVER
    for command, (line, name) in renamed.items():
        if command in _FOR_REPLICAS:
            meaning.endanger(
                line, f"Replication needs {command.upper()} under its own name.", Harm.REPLICATION
            )
        elif command in _FOR_SENTINELS and not (name and told.get(command) == name):
            says = f"Sentinel can't fail over without {command.upper()}, which this line takes from it."
            meaning.endanger(line, says, at_failover)

    def value(name: str, default: str) -> str:
        return given[name][1][0] if name in given else default

    if value("port", "") == "0" and value("tls-port", "0") != "0" and value("tls-replication", "no") == "no":
        says = "This leaves only TLS, which replicas and Sentinels don't use without tls-replication yes."
        meaning.endanger(given["port"][0], says, Harm.REPLICATION)
    if "user" in given:
        meaning.endanger(given["user"][0]._replace(name=""), _USERS)
    if "requirepass" in given:
        line = given["requirepass"][0]._replace(name="")
        _check_password(meaning, line, set(given), is_cluster)
    elif value("protected-mode", "no") == "yes" and not given.keys() & {"user", "aclfile"}:
        says = "Without a password, this turns away replicas and Sentinels on other machines."
        meaning.endanger(given["protected-mode"][0], says)


def _check_password(meaning: Meaning, line: SettingLine, names: set[str], is_cluster: bool) -> None:
    if "masterauth" not in names:
        says = (
            "There's requirepass, but no masterauth. No replica syncs without it, and nor does an old "
            "master after a failover."
        )
        is_certain = is_cluster and REPLICAS_LOG_IN not in names
        meaning.endanger(line, says, Harm.REPLICATION if is_certain else Harm.POSSIBLE)
    if "monitor" in names and not names & {"auth-pass", SENTINELS_LOG_IN}:
        says = "There's requirepass, but no sentinel auth-pass. Sentinel can't log in, so it promotes nobody."
        says += " If this password is only a Sentinel's own, leave it out here."
        meaning.endanger(line, says, Harm.FAILOVER)
