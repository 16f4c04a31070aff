"""Other ways to say a command: everyday verbs, the labels of menus, and a real system's own words.

Each is turned into the words of the grammar before a line is read, so only those are printed and stored.
"""

from __future__ import annotations

import re

from server.observers.language.cursor import Cursor, Word
from server.observers.language.words import LanguageError, print_time
from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.settings import MILLISECOND, NODE_LETTERS
from server.simulator.systems import SYSTEMS

PHRASES: dict[str, str] = {
    "put": "write", "get": "read", "del|erase": "delete",
    "swap|compare-and-set|compare and (?:set|swap)": "cas",
    "crash|power off": "kill", "revive|recover|reboot|start(?! (?:the )?load)|power on": "restart",
    "freeze|suspend": "pause",
    "unpause|unfreeze|thaw": "resume", "split|cut off": "partition", "disconnect|cut only": "cut",
    "isolate {end} with {end}": "partition {1} {0}", "isolate": "partition",
    "(?:reconnect|repair|heal) (?:all links|all|links|everything)$|reconnect {end}$": "heal",
    "reconnect|repair": "heal",
    "slow disk (?:on )?{end}$": "set flush 1s on {0}", "slow to apply (?:on )?{end}$": "set apply 1s on {0}",
    "slow network (?:on )?{end}$": "latency {0} others {slow}", "slow {end} {end}$": "latency {0} {1} {slow}",
    "make {end} slow$": "latency {0} others {slow}",
    "slow the links$": "latency all 1500ms", "slow": "latency",
    "lose one in five {end} {end}": "loss {0} {1} 20%", "lose": "loss",
    "drop(?= [0-9])": "drop message", "delay(?= [0-9])": "delay message",
    "duplicate(?= [0-9])": "duplicate message", "cancel(?= [0-9])": "cancel operation",
    "deliver (?:now )?(?:message )?([0-9]+)(?: now)?": "deliver message {0}",
    "switch over|switch-over|hand over": "switchover", "even out the leaders": "rebalance",
    "time out(?: now)?|time-out": "timeout",
    "add a(?: new)? node": "add",
    "write steadily|keep writing": "load writes 2/s", "stop writing": "load stop only writes",
    "start (?:the )?load": "load", "stop (?:the )?load": "load stop",
    "(?:sleep|wait)(?: for)?(?= [0-9])|sleep": "wait", "wait for": "wait until", "assert": "expect",
    "config set|sentinel set [^ ]+": "set", "sentinel monitor [^ ]+ [^ ]+ [0-9]+": "set quorum",
    "sentinel (down-after-milliseconds|failover-timeout) [^ ]+": "set {0}",
    "sentinel failover (?!on\\b|s[0-9]+\\b)[^ ]+": "sentinel failover",
    "alter system set|set global|set persist|change (?:replication source|master) to|--feature": "set",
    "reset (?:slave|replica) all(?: on)?|reset slave": "reset replica",
    "alter system reset ([a-z_]+)$": "set {0} default",
    r"select (?:\* from )?(?:pg_catalog\.)?pg_reload_conf ?\( ?\)$"
    r"|systemctl reload (?:postgresql|patroni)[^ ]*$"
    r"|(?:pg_ctl|patronictl)(?: [^ ]+)*? reload(?: .*)?$": "wait 0s",  # A change applies at once here.
}  # fmt: skip
"""Patterns for the start of a line, each with its meaning. The first match counts.

`{end}` is a node or a client, and `{slow}` the latency that the menu item Slow gives a link."""

REFUSALS: dict[str, str] = {
    "(?:stop|shut down|shutdown) {end}$":
        "Do you mean kill {0}, which crashes it, or pause {0}, which freezes it?",
    "(?:failover|fail over) (?:to )?{end}$":
        "Do you mean promote {0}, which may lose writes, or switchover {0}, the planned handover?",
    "split {end} and {end}$":
        "Do you mean cut {0} {1}, which separates them, or partition {0} {1}, which keeps them together?",
    "set (?:local|session) [a-z]+_[^ ]+":
        "There are no sessions here. Use set for every write, or write x 1 as remote_apply for a single one.",
    "slow {end}$": "What should be slow? Use slow network {0}, slow disk {0} or slow to apply {0}.",
    "rewind and restart {end}$": "That takes two commands: rewind {0}, then restart {0}.",
    "normal speed": "Give each its usual time again with latency, set flush and set apply.",
}  # fmt: skip
"""Lines that could mean several commands, each with the sentence that names them."""

ROLES: dict[str, str] = {
    "master": "leader", "slave": "follower", "slaves": "followers", "secondary": "follower",
    "secondaries": "followers",
} | {
    system.words.get(word, word): word
    for system in SYSTEMS.values()
    for word in ("leader", "leaders", "follower", "followers", "nodes")
}  # fmt: skip
"""The textbook's word for every system's word for a role. Any of them works in any system."""

NODE_NOUNS = ("server", *dict.fromkeys(system.words.get("node", "node") for system in SYSTEMS.values()))
"""Words that may come before a node's letter: `broker B`."""

_NAMES = (f"[{NODE_LETTERS}]", "client [0-9]", "freshest", "stalest", *ROLES, *ACTORS)
_END = f"(?:the )?(?:(?:{'|'.join(NODE_NOUNS)}) )?({'|'.join(_NAMES)})"
_SLOW_FACTOR, _SLOW_MIN_US = 4, 100 * MILLISECOND


def respelled(cursor: Cursor) -> list[Word] | None:
    """Return the line in the grammar's words, or None if it doesn't begin with one of the `PHRASES`.

    Raises `LanguageError` if it could mean several commands."""
    line = " ".join(word.text for word in cursor.words)
    for pattern, says in REFUSALS.items():
        if match := _match(pattern, line):
            raise LanguageError(says.format(*match.groups()), *cursor.words[0])
    for pattern, meaning in PHRASES.items():
        if match := _match(pattern, line):
            slow_us = max(_SLOW_FACTOR * cursor.system.defaults.latency_us, _SLOW_MIN_US)
            words = meaning.format(*match.groups(), slow=print_time(slow_us)).split()
            return [Word(text, cursor.words[0].at) for text in words] + cursor.words[len(match[0].split()) :]
    return None


def _match(pattern: str, line: str) -> re.Match[str] | None:
    return re.match(f"(?:{pattern.format(end=_END)})(?![^ ])", line, re.IGNORECASE)
