"""The slots of a command, such as `<key>` or `<node>`: how each is read, printed and completed.

A slot reads as many words as it needs and returns the values of one or more fields of the command.
Printing those values gives the same words back.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from fractions import Fraction
from typing import Any

from server.cluster.commands import CommandRefused
from server.cluster.messages import ACTORS, MESSAGE_KINDS
from server.cluster.quoting import quoted
from server.cluster.settings import LIMITS, NODE_LETTERS, SECOND, SETTINGS, Setting, check_value
from server.language.cursor import Cursor, Word, wrong
from server.language.expressions import ExpressionReader
from server.language.texts import RESERVED as RESERVED
from server.language.texts import read_assigned_key, read_expected, read_key, read_value
from server.language.words import LanguageError, read_time, shown, spoken_time, suggestion
from server.systems import PARAMETERS, SYSTEMS, TEXTBOOK, System, system_named

Values = tuple[Any, ...]
"""The values of a slot's fields, in order."""


@dataclass(frozen=True, slots=True)
class Slot:
    """One slot of a command."""

    form: str
    """Its name in help texts."""
    read: Callable[[Cursor], Values]
    show: Callable[[Values], str]
    fields: tuple[str, ...] = ()
    """The fields it fills; empty if it's the single field that the grammar names."""


_CLIENTS = tuple(str(number) for number in range(1, LIMITS.clients_max + 1))
_LETTER_NOUN = f"a node's letter, A to {NODE_LETTERS[-1]}"
_ONE = ("leader", "freshest", "stalest")
_SEVERAL = ("leader", "followers", "freshest", "stalest")
_NODE_NOUN = f"a node: A to {NODE_LETTERS[-1]}, leader, followers, freshest or stalest"
_PLAIN = re.compile(r"[A-Za-z0-9_.-]+", re.ASCII)
_PARAMETER_VALUE = re.compile(r"[\w.,()* -]{0,60}", re.ASCII)
_PERCENT = re.compile(r"(\d{1,3})%?", re.ASCII)
_RATE = re.compile(r"(\d{1,4}(?:\.\d{1,18})?)/s", re.ASCII | re.IGNORECASE)


def only(read: Callable[[Cursor], Any]) -> Callable[[Cursor], Values]:
    """Return a reader for a slot with a single field."""
    return lambda cursor: (read(cursor),)


def one(show: Callable[[Any], str]) -> Callable[[Values], str]:
    """Return a printer for a slot with a single field."""
    return lambda values: show(values[0])


# --- numbers ----------------------------------------------------------------------------------------


def _read_serial(cursor: Cursor, noun: str) -> Values:
    word = cursor.take(noun, ())
    if not re.fullmatch(r"\d{1,9}", word.text, re.ASCII):
        raise wrong(word, noun, ())
    return (int(word.text),)


def _read_percent(cursor: Cursor) -> Values:
    noun = "a whole percentage from 0% to 100%, such as 20%"
    word = cursor.take(noun, ("20%", "100%"))
    match = _PERCENT.fullmatch(word.text)
    if match is None or int(match[1]) > 100:
        raise wrong(word, noun, ("20%", "100%"))
    return (int(match[1]),)


def _time_reader(maximum_us: int) -> Callable[[Cursor], Values]:
    noun = "a time, such as 300ms or 2s"
    fits = ("300ms", "2s")

    def read(cursor: Cursor) -> Values:
        word = cursor.take(noun, fits)
        time_us = read_time(word.text)
        if time_us is None:
            raise _wrong_time(word, noun)
        if time_us > maximum_us:
            longest = "24 hours" if maximum_us == LIMITS.time_us_max else spoken_time(maximum_us)
            raise LanguageError(f"{shown(word.text)} is too long. The limit is {longest}.", *word, fits)
        return (time_us,)

    return read


def _wrong_time(word: Word, noun: str) -> LanguageError:
    if re.fullmatch(r"\d+(\.\d+)?", word.text, re.ASCII):
        fits = tuple(word.text[:12] + unit for unit in ("ms", "s"))
        return LanguageError(f"{shown(word.text)} needs a unit: {' or '.join(fits)}.", *word, fits)
    return wrong(word, noun, ("300ms", "2s"))


def _read_rate(cursor: Cursor) -> Values:
    noun = "a rate, such as 20/s"
    fits = ("5/s", "20/s")
    word = cursor.take(noun, fits)
    match = _RATE.fullmatch(word.text)
    rate = Fraction(match[1]) if match else None
    if rate is None:
        raise wrong(word, noun, fits)
    if not rate or rate > LIMITS.load_per_second_max or SECOND / rate > LIMITS.time_us_max:
        most = f"{LIMITS.load_per_second_max:,}/s"
        says = f"{shown(word.text)} is out of range. Use a rate up to {most} and at least one a day."
        raise LanguageError(says, *word, fits)
    return (round(SECOND / rate),)


def _read_traffic(cursor: Cursor) -> Values:
    noun, fits = "reads or writes", ("reads", "writes")
    word = cursor.take(noun, fits)
    if word.text.lower() not in fits:
        raise wrong(word, noun, fits)
    return (word.text.lower().removesuffix("s"),)


def spoken_rate(interval_us: int) -> str:
    """Return the shortest rate that parses to exactly this interval."""
    rate = Fraction(SECOND, interval_us)
    for unit in (100, 10):  # 3000/s and 3003/s have the same interval.
        near = round(rate / unit) * unit
        if near and round(Fraction(SECOND, near)) == interval_us:
            return f"{near}/s"
    for digits in range(19):
        near = round(rate * 10**digits)
        if near and round(SECOND * Fraction(10**digits, near)) == interval_us:
            whole, rest = divmod(near, 10**digits)
            return f"{whole}.{rest:0{digits}d}/s" if digits else f"{whole}/s"
    raise ValueError(f"no rate for {interval_us} microseconds")


# --- nodes, clients, links -----------------------------------------------------------------------


def _read_letter(cursor: Cursor) -> Values:
    word = cursor.take(_LETTER_NOUN, NODE_LETTERS)
    if word.text.upper() not in tuple(NODE_LETTERS):
        raise wrong(word, _LETTER_NOUN, NODE_LETTERS)
    return (word.text.upper(),)


def _selector_reader(roles: tuple[str, ...]) -> Callable[[Cursor], Values]:
    noun = f"a node: A to {NODE_LETTERS[-1]}, {', '.join(roles[:-1])} or {roles[-1]}"

    def read(cursor: Cursor) -> Values:
        fits = (*cursor.nodes, *roles)
        word = cursor.take(noun, fits)
        if word.text.upper() in tuple(NODE_LETTERS):
            return (word.text.upper(),)
        if word.text.lower() in roles:
            return (word.text.lower(),)
        if word.text.lower() == "followers":
            raise LanguageError(f"Name a single node here: {shown(word.text)} can be several.", *word, fits)
        raise wrong(word, noun, fits)

    return read


def _read_client(cursor: Cursor) -> Values:
    noun = f"a client's number, 1 to {LIMITS.clients_max}"
    if cursor.peek(cursor.clients) is not None:
        cursor.accept("client")
    word = cursor.take(noun, cursor.clients)
    if word.text not in _CLIENTS:
        raise wrong(word, noun, cursor.clients)
    return (word.text,)


def _read_shard(cursor: Cursor) -> Values:
    noun = f"a shard's number, 0 to {LIMITS.shards_max - 1}"
    word = cursor.take(noun, ("0", "1"))
    if word.text not in map(str, range(LIMITS.shards_max)):
        raise wrong(word, noun, ("0", "1"))
    return (int(word.text),)


def read_end(cursor: Cursor) -> str:
    """Read one end of a link: a node's letter, a role that names nodes, `client 1`, or another actor."""
    noun = f"{_NODE_NOUN}, or a client, such as client 1"
    fits = (*cursor.ends, *_SEVERAL, "client")
    word = cursor.take(noun, fits)
    if word.text.upper() in tuple(NODE_LETTERS):
        return word.text.upper()
    if word.text.lower() == "client":
        return str(_read_client(cursor)[0])
    if word.text in _CLIENTS:
        says = f"{shown(word.text)} isn't a node. For the client, write client {word.text}."
        raise LanguageError(says, *word, ("client",))
    if word.text.lower() in (*_SEVERAL, *ACTORS):
        return word.text.lower()
    raise wrong(word, noun, fits)


def show_end(end: str) -> str:
    """Return `A`, or `client 1` for a client."""
    return f"client {end}" if end.isdigit() else end


def _read_pair(cursor: Cursor, needs_arrow: bool = False) -> Values:
    source = read_end(cursor)
    one_way = False
    if needs_arrow:
        cursor.literal("->")
    else:
        one_way = cursor.accept("->")
    first_word = cursor.words[cursor.next] if cursor.next < len(cursor.words) else None
    target = read_end(cursor)
    problem = None
    if source == target:
        problem = f"{show_end(source)[0].upper()}{show_end(source)[1:]} can't have a link to itself."
    elif source.isdigit() and target.isdigit():
        problem = "Clients don't talk to each other. One end must be a node."
    if problem is not None and first_word is not None:
        raise LanguageError(problem, *first_word, cursor.nodes)
    return source, target, one_way


def _show_pair(values: Values) -> str:
    source, target, one_way = values
    return f"{show_end(source)} {'-> ' if one_way else ''}{show_end(target)}"


def _read_links(cursor: Cursor) -> Values:
    for word in ("all", "clients"):
        if cursor.accept(word):
            return word, None, False
    return _read_pair(cursor)


def _show_links(values: Values) -> str:
    return str(values[0]) if values[1] is None else _show_pair(values)


def _read_groups(cursor: Cursor) -> Values:
    groups: list[tuple[str, ...]] = []
    members: list[str] = []
    while True:
        fits = (*cursor.ends, *_SEVERAL, "client", *(("|",) if members else ()))
        word = cursor.peek(fits if members or groups else ())
        if members and (word is None or word.text == "|"):
            groups.append(tuple(members))
            members = []
            if not cursor.accept("|"):
                return (tuple(groups),)
            continue
        end = read_end(cursor)
        if end in members or any(end in group for group in groups):
            assert word is not None
            raise LanguageError(f"{show_end(end)} is named twice. It can only be on one side.", *word)
        members.append(end)


def _show_groups(values: Values) -> str:
    return " | ".join(" ".join(show_end(end) for end in group) for group in values[0])


def _read_message_kind(cursor: Cursor) -> Values:
    kinds = (*MESSAGE_KINDS, "message")
    word = cursor.take(f"a kind of message: {', '.join(kinds)}", kinds)
    if word.text.lower() not in kinds:
        raise wrong(word, f"a kind of message: {', '.join(kinds)}", kinds)
    return (word.text.lower(),)


# --- settings ------------------------------------------------------------------------------------


def read_setting(name: str, text: str, system: System = TEXTBOOK) -> tuple[str, str | int | bool]:
    """Return a setting's public name and stored value. Raises `CommandRefused`.

    The values of `system` and of a system's parameter stay text."""
    if name == "system":
        return name, system_named(text).name
    if name.lower() in PARAMETERS:
        return name.lower(), _parameter_value(name, Word(text, 0))
    row = _known_setting(Word(name, 0), system)
    cursor = Cursor(text, (), ())
    value = _read_value_of(row, cursor)
    extra = cursor.peek()
    if extra is not None:
        raise LanguageError(f"{row.name} takes only one value. Remove {shown(extra.text)}.", *extra)
    return row.name, value


def _read_replication(cursor: Cursor) -> Values:
    word = cursor.peek(cursor.system.per_write)
    for system in SYSTEMS.values():
        if word is not None and (text := word.text.lower()) in (
            *system.per_write,
            *system.per_write.values(),
        ):
            cursor.next += 1
            return (system.per_write.get(text, text),)
    return (_read_value_of(SETTINGS["replication"], cursor),)


def _print_replication(policy: str) -> str:
    """Return the textbook's word for a write's own policy or, if it has none, a real system's."""
    words = (word for system in SYSTEMS.values() for word, own in system.per_write.items() if own == policy)
    return policy if policy in SETTINGS["replication"].choices else next(words, policy)


def print_value(name: str, value: str | int | bool) -> str:
    """Return a stored value as a user writes it: the inverse of `read_setting`."""
    if name not in SETTINGS:
        return str(value)
    row = SETTINGS[name]
    if row.kind == "switch":
        return "on" if value else "off"
    if row.zero and not value:
        return row.zero
    if row.kind == "rate":
        return f"{value}/s"
    return spoken_time(int(value)) if row.kind == "time" else str(value)


def _known_setting(word: Word, system: System) -> Setting:
    row = SETTINGS.get(word.text.lower().replace("_", "-"))
    if row is None and system.parameters:
        known = (*system.parameters, *SETTINGS)
        raise LanguageError(system.unknown(word.text[:60]) + suggestion(word.text, known), *word, known)
    if row is None:
        general = (name for name, each in SETTINGS.items() if not each.protocols)
        hint = suggestion(word.text, SETTINGS) or f" Settings: {', '.join(general)}."
        raise LanguageError(f"There is no setting called {shown(word.text)}.{hint}", *word, tuple(SETTINGS))
    return row


def _parameter_value(name: str, word: Word) -> str:
    """Return a parameter's value without its quotes. Its preset checks what it means."""
    is_quoted = len(word.text) > 1 and word.text[0] == word.text[-1] and word.text[0] in "'\""
    text = word.text[1:-1] if is_quoted else word.text
    if not _PARAMETER_VALUE.fullmatch(text):
        says = f"{shown(word.text)} isn't a value for {name}. Put a value with spaces in a pair of quotes."
        raise LanguageError(says, *word)
    return " ".join(text.split())


def _quoted(text: str) -> str:
    return text if _PLAIN.fullmatch(text) else f'"{text}"'


def _read_parameter(name: str, cursor: Cursor) -> Values:
    word = cursor.take(f"a value for {name}", map(_quoted, PARAMETERS[name].examples))
    if word.text.lower() in ("=", "to"):
        raise LanguageError(f"Leave out {shown(word.text)}: the value comes right after {name}.", *word)
    if (extra := cursor.peek()) is not None and extra.text.lower() != "on":
        raise LanguageError(f"{name} takes only one value. If it has spaces, put it in quotes.", *extra)
    return name, _parameter_value(name, word)


def _read_setting(cursor: Cursor) -> Values:
    system = cursor.system
    general = (name for name, row in SETTINGS.items() if not row.is_fixed and name not in system.fixed)
    word = cursor.take("a setting", [*system.parameters, *general])
    if word.text.lower() in PARAMETERS:
        return _read_parameter(word.text.lower(), cursor)
    if word.text.lower() == "system":
        raise LanguageError("The system can only be chosen when a run starts.", *word)
    row = _known_setting(word, system)
    if row.is_fixed:
        raise LanguageError(f"{row.name} can only be set when a run starts.", *word)
    if not row.per_node:
        own = ", ".join(name for name, other in SETTINGS.items() if other.per_node)
        cursor.barred["on"] = (
            f"{row.name} applies to the whole cluster. You can only set these for one node: {own}."
        )
    return row.name, _read_value_of(row, cursor)


def _fits_setting(row: Setting) -> tuple[str, ...]:
    if row.kind == "switch":
        return ("on", "off")
    if row.kind == "nodes":
        return ("all", "B,C")
    if row.kind == "keys":
        return ("even", "g,p")
    ends = (print_value(row.name, row.minimum), print_value(row.name, row.maximum))
    return row.choices or (*((row.zero,) if row.zero else ()), *ends)


def _read_value_of(row: Setting, cursor: Cursor) -> str | int | bool:
    fits = _fits_setting(row)
    noun = f"{', '.join(fits[:-1])} or {fits[-1]}"
    if row.kind == "nodes":
        noun = "all, or the letters of some nodes, such as B,C"
    if row.kind in ("time", "number", "rate"):
        noun = (f"{row.zero}, or " if row.zero else "") + " to ".join(fits[-2:])
    word = cursor.take(f"a value for {row.name}: {noun}", fits)
    value = _stored_value(row, word)
    if value is None:
        says = f"{row.name} takes {noun}, not {shown(word.text)}.{suggestion(word.text, row.choices)}"
        raise LanguageError(says, *word, fits)
    try:
        check_value(row.name, value)
    except CommandRefused as problem:
        says = f"{shown(word.text)} is out of range. {row.name} goes from {noun}."
        raise LanguageError(str(problem) if row.kind == "keys" else says, *word, fits) from None
    return value


def _stored_value(row: Setting, word: Word) -> str | int | bool | None:
    """Return the value to store for a word, or None if it isn't valid for this setting."""
    text = word.text.lower()
    if row.kind == "switch":
        return {"on": True, "off": False, "true": True, "false": False}.get(text)
    if row.kind == "choice":
        choices = {choice.lower(): choice for choice in row.choices}
        return choices.get(text, choices.get(text.replace("_", "-")))
    if row.kind == "nodes":
        return text if text == "all" else _stored_nodes(text.upper())
    if row.kind == "keys":
        return text
    if row.zero and text == row.zero:
        return 0
    if row.kind == "time":
        if re.fullmatch(r"[\d.]+", text, re.ASCII):
            raise _wrong_time(word, "a time, such as 300ms or 2s")
        return read_time(text)
    match = re.fullmatch(r"(\d{1,9})/s" if row.kind == "rate" else r"(\d{1,9})%?", text, re.ASCII)
    if match is None or (row.zero and int(match[1]) == 0):
        return None
    return int(match[1])


def _stored_nodes(text: str) -> str | None:
    """Return a list of letters as it's stored, or None if it isn't one."""
    names = text.split(",")
    return text if len(set(names)) == len(names) and set(names) <= set(NODE_LETTERS) else None


def _show_setting(values: Values) -> str:
    name, value = values
    return f"{name} {print_value(name, value) if name in SETTINGS else _quoted(str(value))}"


# --- expressions ---------------------------------------------------------------------------------


def _read_expression(cursor: Cursor) -> Values:
    """Read a condition, up to `within` or the end of the line."""
    first = cursor.next
    while (word := cursor.peek()) is not None and word.text.lower() not in ("within", ";"):
        cursor.next += 1
    start = cursor.words[first].at if first < len(cursor.words) else len(cursor.text)
    reader = ExpressionReader(cursor.text, start, len(cursor.text) if word is None else word.at)
    try:
        expression = reader.read(is_condition=True)
    finally:
        if word is None:
            cursor.wanted += reader.wanted
    return (expression,)


_END_TEXT = one(show_end)
_WORD = one(str)
_TIME = one(spoken_time)

SLOTS: dict[str, Slot] = {
    "key": Slot("<key>", only(read_key), one(quoted)),
    "assigned": Slot("<key>", only(read_assigned_key), one(quoted)),
    "value": Slot("<value>", only(read_value), one(quoted)),
    "expected": Slot("<expected>", only(read_expected), one(lambda text: quoted(text) if text else "none")),
    "replication": Slot("<policy>", _read_replication, one(_print_replication)),
    "client": Slot("<client>", _read_client, _WORD),
    "shard": Slot("<shard>", _read_shard, _WORD),
    "letter": Slot("<letter>", _read_letter, _WORD),
    "node": Slot("<node>", _selector_reader(_ONE), _WORD),
    "nodes": Slot("<node>", _selector_reader(_SEVERAL), _WORD),
    "source": Slot("<node>", _selector_reader((*_ONE, "any")), _WORD),
    "link": Slot("<end> [->] <end>", _read_pair, _show_pair, ("source", "target", "one_way")),
    "path": Slot("<end> -> <end>", lambda cursor: _read_pair(cursor, True)[:2],
                 lambda values: _show_pair((*values, True)), ("source", "target")),
    "links": Slot("(<end> [->] <end> | all | clients)", _read_links, _show_links,
                  ("source", "target", "one_way")),
    "groups": Slot("<ends> | <ends>", _read_groups, _show_groups),
    "kind": Slot("<kind>", _read_message_kind, _WORD),
    "message": Slot("<number>", lambda cursor: _read_serial(cursor, "a message's number, such as 17"), _WORD),
    "operation": Slot("<number>", lambda cursor: _read_serial(cursor, "an operation's number, such as 3"),
                      _WORD),
    "percent": Slot("<percent>", _read_percent, one(lambda percent: f"{percent}%")),
    "time": Slot("<time>", _time_reader(LIMITS.time_us_max), _TIME),
    "latency": Slot("<time>", _time_reader(SETTINGS["latency"].maximum), _TIME),
    "rate": Slot("<rate>", _read_rate, one(spoken_rate)),
    "share": Slot("<key> <percent>", lambda cursor: (read_key(cursor), *_read_percent(cursor)),
                  lambda values: f"{quoted(values[0])} {values[1]}%", ("hot_key", "hot_percent")),
    "route": Slot("<route>", lambda cursor: (_read_value_of(SETTINGS["reads"], cursor),), _WORD),
    "traffic": Slot("(reads | writes)", _read_traffic, one(lambda kind: f"{kind}s")),
    "setting": Slot("<setting> <value>", _read_setting, _show_setting, ("setting", "value")),
    "present": Slot("", lambda cursor: (True,), lambda values: ""),
    "expression": Slot("<expression>", _read_expression, one(lambda expression: str(expression.text))),
}  # fmt: skip
"""All slots, by the name the grammar uses. `present` reads no word of its own: the keyword says it all."""
