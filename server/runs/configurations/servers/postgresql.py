"""PostgreSQL's rules for values, from guc.c, bool.c and syncrep_gram.y."""

from __future__ import annotations

import re
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.configurations import hazards
from server.runs.configurations.meaning import Meaning, Misspellings
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.syntax import INCLUDE, SettingLine
from server.simulator.systems import SYSTEMS
from server.simulator.systems.parameters import AmountParameter, BadValue, read_amount
from server.work import Work

STANDBYS = "synchronous_standby_names"
PARAMETERS = {
    name: each for name, each in SYSTEMS["postgresql"].parameters.items() if each.file == "postgresql.conf"
}
WAL_SIZES = ("wal_keep_size", "max_slot_wal_keep_size")
FLUSHES = ("fsync", "full_page_writes")
FLAG = "the command line"
"""The section of a setting that's given with `-c`. It wins over every file, and over `ALTER SYSTEM`."""
BY_HAND = "Nothing fails over by itself: an operator promotes the freshest running follower."
SWITCHES = {"on": "on", "true": "on", "yes": "on", "1": "on"} | dict.fromkeys(
    ("off", "false", "no", "0"), "off"
)

_WAL_SIZE = "Here each write counts as 1 MB of WAL, so these sizes would mislead the search."
_STAR = (
    "With wal_level = logical, * also matches logical consumers, such as change data capture. One of them "
    "can confirm a commit that no standby has, which the table doesn't try. List your standbys by name."
)
_PATRONIS = (
    "No verdict: Patroni writes this file, and changes it when a standby fails. Paste only the output of "
    "patronictl show-config."
)
_WAL_LEVELS = ("minimal", "replica", "logical", "archive", "hot_standby")
_REPLICATION = re.compile(
    r"wal_(?:level|keep)|max_(?:wal_senders|replication_slots)|hot_standby|primary_|standby_mode"
)
_COUNTS = ("max_wal_senders", "max_replication_slots")
_OTHER_SWITCHES = ("hot_standby", "hot_standby_feedback", "wal_log_hints")
_OTHER_TOOLS = {"repmgr": "repmgr", "pgautofailover": "pg_auto_failover", "bdr": "BDR", "spock": "Spock"}
_MISSPELLINGS = Misspellings(PARAMETERS)
_NAME = r'"(?>[^"]|"")*+"|\*|[0-9]++|(?!(?:any|first)(?![\w$]))[^\W\d][\w$]*+'
_LIST = rf"(?:{_NAME})\s*+(?>,\s*+(?:{_NAME})\s*+)*+"
_STANDBYS = re.compile(
    rf"\s*+(?:(?:(first|any)\s++)?([0-9]{{1,9}})\s*+\(\s*+({_LIST})\)\s*+|({_LIST}))", re.I
)


class StandbyList(NamedTuple):
    """The parts of `synchronous_standby_names`."""

    order: str
    wanted: int
    names: list[str]


def read_standbys(text: str) -> StandbyList | None:
    """Return the parts of a list of standbys, or None if PostgreSQL can't read it."""
    if (found := _STANDBYS.fullmatch(text)) is None or int(found[2] or 1) == 0:
        return None
    names = (each.strip('"').lower() for each in re.findall(_NAME, found[3] or found[4], re.IGNORECASE))
    return StandbyList((found[1] or "first").upper(), int(found[2] or 1), list(dict.fromkeys(names)))


def read_switch(text: str) -> str | None:
    """Return `on` or `off` for a word or its beginning, unless that's ambiguous."""
    meant = {value for word, value in SWITCHES.items() if word.startswith(text.lower())}
    return meant.pop() if len(meant) == 1 else None


def read_integer(text: str, unit: str = "") -> int | None:
    """Return a number, or an amount in `unit`, or None if PostgreSQL can't read it."""
    if re.match(r"\s*+[-+]?0[0-7]*+[89]", text):  # A leading zero means octal.
        return None
    try:
        return int(read_amount(text.strip(), unit, ("octal", "rounded")))
    except BadValue:
        return None


def read(lines: list[SettingLine]) -> Work[Meaning]:
    """Read the lines of `postgresql.conf`."""
    meaning = Meaning("PostgreSQL", assumed=[BY_HAND])
    lines = sorted(lines, key=lambda line: line.section == FLAG)
    last = {line.name: line for line in lines}
    others: dict[str, SettingLine] = {}
    for line in lines:
        yield
        name = line.name.lower()
        if name == INCLUDE:
            meaning.include(line)
            if (line.value or "").endswith("postgresql.base.conf"):
                meaning.withhold(_PATRONIS)
        elif name in PARAMETERS and line is not last[line.name]:
            meaning.use(line, name, "")  # PostgreSQL never checks this value, and the next one replaces it.
        elif name in PARAMETERS:
            use(meaning, line, name)
        elif meant := _MISSPELLINGS.meant(name):
            raise meaning.refusal(line, f"it has no setting of this name. Did you mean {meant}?")
        else:
            others[name] = line._replace(name=name)
            meaning.ignore(others[name])
    _check_others(meaning, others)
    counting = {line.name.lower(): line for line in lines}
    hazards.POSTGRESQL.check(meaning, ((line, name, line.value or "") for name, line in counting.items()))
    check_star(meaning, counting.get("wal_level"))
    if not any(name.lower() in PARAMETERS or _REPLICATION.match(name.lower()) for name in last):
        meaning.unreplicated = (
            "No verdict: nothing here sets up replication. If this server does have standbys, add "
            "wal_level = replica to see what PostgreSQL's defaults do."
        )
    return meaning


def use(meaning: Meaning, line: SettingLine, name: str) -> None:
    """Note one of `PARAMETERS`. Raises `UnreadableFile` if PostgreSQL refuses its value."""
    parameter, text = PARAMETERS[name], line.value or ""
    if name in WAL_SIZES:
        meaning.ignore(line, _WAL_SIZE)
    elif meaning.is_unfilled(line, name):
        meaning.drop(name)
    elif name == STANDBYS:
        if text and read_standbys(text) is None:
            says = (
                f"{name} must be a list such as 'FIRST 1 (s1, s2)' that waits for at least one standby. "
                "A name with a space or a symbol needs double quotes."
            )
            raise meaning.refusal(line, says)
        meaning.use(line, name, text)
    elif isinstance(parameter, AmountParameter):
        if (amount := read_integer(text, parameter.unit)) is None:
            says = f"{name} must be a whole number, with or without a unit: us, ms, s, min, h or d."
            raise meaning.refusal(line, says)
        least, most = parameter.minimum, parameter.maximum
        if not least <= amount <= most:
            limit = f"least {least:,}" if amount < least else f"most {most:,}"
            raise meaning.refusal(line, f"{name} must be at {limit} {parameter.unit}.")
        meaning.use(line, name, amount)
        if re.match(r"0+[1-7][0-7]+", text):
            says = f"A leading zero means octal, so PostgreSQL reads this as {amount:,} {parameter.unit}."
            meaning.object_to(line, says)
    elif (choice := SWITCHES.get(text.lower(), text.lower())) in parameter.examples:
        meaning.use(line, name, choice)
    else:
        raise meaning.refusal(line, f"{name} must be {listed(parameter.examples, 'or')}.")


def check_star(meaning: Meaning, wal_level: SettingLine | None) -> None:
    """Warn if a logical consumer can count as a synchronous standby."""
    standbys = read_standbys(meaning.value(STANDBYS))
    has_star = standbys and "*" in standbys.names and not meaning.values[STANDBYS].note  # Images use names.
    if has_star and wal_level and (wal_level.value or "").lower() == "logical":
        meaning.endanger(SettingLine(meaning.values[STANDBYS].line, STANDBYS, None), _STAR)


def check_flush(meaning: Meaning, line: SettingLine, name: str) -> None:
    """Warn if one of `FLUSHES` is off. Raises `UnreadableFile` if it's neither on nor off."""
    switch = "on" if meaning.is_unfilled(line, name, is_decisive=False) else read_switch(line.value or "")
    if switch is None:
        raise meaning.refusal(line, f"{name} must be on or off.")
    if switch == "off" and name == "fsync":
        meaning.weaken(line, "fsync = off")
    elif switch == "off":
        meaning.weaken(line, f"{name} = off", hazards.TORN)


def _check_others(meaning: Meaning, others: dict[str, SettingLine]) -> None:
    """Check the settings that the simulator lacks, but that change the result."""
    for name in FLUSHES:
        if name in others:
            check_flush(meaning, others[name], name)
    for name, given in others.items():
        text = given.value or ""
        if name in _COUNTS and UNFILLED not in text and read_integer(text) is None:
            raise meaning.refusal(given, f"{name} must be a whole number.")
        if name in _OTHER_SWITCHES and UNFILLED not in text and read_switch(text) is None:
            raise meaning.refusal(given, f"{name} must be on or off.")
    for name in ("wal_level", "max_wal_senders"):
        if (line := others.get(name)) is None or meaning.is_unfilled(line, name, is_decisive=False):
            continue
        text = (line.value or "").lower()
        if name == "wal_level" and text not in _WAL_LEVELS:
            raise meaning.refusal(line, "wal_level must be minimal, replica or logical.")
        if text == "minimal" or read_integer(text) == 0:
            meaning.warn(line, "With this value, no standby can connect.")
            meaning.withhold(
                "No verdict: this server has no replication, because no standby can connect to it."
            )
    if "primary_conninfo" in others and STANDBYS not in meaning.values:
        says = "This looks like a standby's file. What a commit waits for is set in the primary's."
        meaning.warn(others["primary_conninfo"], says)
    if line := others.get("shared_preload_libraries"):
        for library in re.findall(r"\w+", line.value or ""):
            if tool := _OTHER_TOOLS.get(library):
                meaning.withhold(
                    f"No verdict: {tool} manages this cluster, and the simulator doesn't model it."
                )
