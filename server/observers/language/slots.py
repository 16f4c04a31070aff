"""The slots of a command, such as `<key>` or `<node>`: how each is read, printed and completed.

A slot reads as many words as it needs and returns the values of one or more fields of the command.
Printing those values gives the same words back.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from typing import Any

from server.observers.language.amounts import print_rate, read_percent, read_rate, time_reader
from server.observers.language.cursor import Cursor, Values, wrong
from server.observers.language.ends import (
    ONE,
    read_client,
    read_groups,
    read_letter,
    read_links,
    read_member,
    read_nodes,
    read_pair,
    read_placed,
    selector_reader,
    show_end,
    show_groups,
    show_links,
    show_pair,
    show_placed,
)
from server.observers.language.expressions import ExpressionReader
from server.observers.language.settings import (
    StaticSetting,
    print_replication,
    read_change,
    read_replication,
    read_value_of,
    show_setting,
)
from server.observers.language.texts import (
    read_assigned_key,
    read_expected,
    read_key,
    read_region,
    read_value,
)
from server.observers.language.typography import is_quoted, text_of
from server.observers.language.words import LanguageError, evened, print_time, shown
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.commands import Command
from server.simulator.cluster.functions import INPUTS
from server.simulator.cluster.messages import MESSAGE_KINDS
from server.simulator.cluster.phrases import plural
from server.simulator.cluster.quoting import quoted
from server.simulator.cluster.settings import LIMITS, SETTINGS

__all__ = [
    "SLOTS",
    "Slot",
    "print_rate",
]


@dataclass(frozen=True, slots=True)
class Slot:
    """One slot of a command."""

    form: str
    """Its name in help texts."""
    read: Callable[[Cursor], Values]
    show: Callable[[Values], str]
    fields: tuple[str, ...] = ()
    """The fields it fills; empty if it's the single field that the grammar names."""


def only(read: Callable[[Cursor], Any]) -> Callable[[Cursor], Values]:
    """Return a reader for a slot with a single field."""
    return lambda cursor: (read(cursor),)


def one(show: Callable[[Any], str]) -> Callable[[Values], str]:
    """Return a printer for a slot with a single field."""
    return lambda values: show(values[0])


def _read_serial(cursor: Cursor, noun: str) -> Values:
    word = cursor.take(noun, ())
    if not re.fullmatch(r"\d{1,9}", word.text, re.ASCII):
        raise wrong(word, noun, ())
    return (int(word.text),)


def _read_traffic(cursor: Cursor) -> Values:
    noun, fits = "reads or writes", ("reads", "writes")
    word = cursor.take(noun, fits)
    if word.text.lower() not in fits:
        raise wrong(word, noun, fits)
    return (word.text.lower().removesuffix("s"),)


def _read_function(cursor: Cursor) -> Values:
    noun, fits = "a function, such as uuid()", tuple(INPUTS)
    word = cursor.take(noun, fits)
    call = f"{word.text.lower().removesuffix('()')}()"
    if call not in fits:
        raise LanguageError(
            f"There is no function {shown(word.text)}. Functions: {', '.join(fits)}.", *word, fits
        )
    return (call,)


def _read_shard(cursor: Cursor) -> Values:
    noun = f"a shard's number, 0 to {LIMITS.shards_max - 1}"
    word = cursor.take(noun, ("0", "1"))
    if word.text not in map(str, range(LIMITS.shards_max)):
        raise wrong(word, noun, ("0", "1"))
    return (int(word.text),)


def _read_region(cursor: Cursor) -> str:
    if cursor.next + 1 < len(cursor.words):
        cursor.skip_one("region")
    return read_region(cursor)


def _read_message_kind(cursor: Cursor) -> Values:
    kinds = (*MESSAGE_KINDS, "message")
    word = cursor.take(f"a kind of message: {', '.join(kinds)}", kinds)
    if word.text.lower() not in kinds:
        raise wrong(word, f"a kind of message: {', '.join(kinds)}", kinds)
    return (word.text.lower(),)


def _read_expression(cursor: Cursor) -> Values:
    """Read a condition, up to `within` or the end of the line."""
    first = cursor.next
    while (word := cursor.peek()) is not None and word.text.lower() != "within":
        cursor.next += 1
    start = cursor.words[first].at if first < len(cursor.words) else len(cursor.text)
    reader = ExpressionReader(cursor.text, start, len(cursor.text) if word is None else word.at)
    try:
        expression = reader.read(is_condition=True)
    finally:
        if word is None:
            cursor.wanted += reader.wanted
    return (expression,)


def _read_refusal(cursor: Cursor) -> Values:
    """Read `"words" of` and a whole command. A command with a typo is an error, not a refusal."""
    from server.observers.language.lines import parse, print_command  # They read every slot, and so this one.

    word, says = cursor.peek(), ""
    if word is not None and is_quoted(word.text):
        says, cursor.next = text_of(word.text), cursor.next + 1
    cursor.literal("of")
    first = cursor.take("a command, such as promote B", ())
    if first.text.lower() in ("expect", "assert"):
        raise LanguageError(_NO_COMMAND, *first)
    text, cursor.next = " " * first.at + cursor.text[first.at :], len(cursor.words)
    try:
        action = parse(text, cursor.system)
    except StaticSetting:
        return says, evened(text)
    if not isinstance(action, Command):
        raise LanguageError(_NO_COMMAND, *first)
    return says, print_command(action)


def _show_refusal(values: Values) -> str:
    says, line = values
    words = quoted(says) if is_quoted(quoted(says)) else f'"{says}"'
    return f"{words} of {line}" if says else f"of {line}"


_NO_COMMAND = "Only a command can be refused, such as promote B. A wait or an expectation can't."
_WORD = one(str)
_TIME = one(print_time)

SLOTS: dict[str, Slot] = {
    "key": Slot("<key>", only(read_key), one(quoted)),
    "assigned": Slot("<key>", only(read_assigned_key), one(quoted)),
    "value": Slot("<value>", only(read_value), one(quoted)),
    "function": Slot("<function>", _read_function, _WORD),
    "expected": Slot("<expected>", only(read_expected), one(lambda text: quoted(text) if text else "none")),
    "replication": Slot("<policy>", read_replication, one(print_replication)),
    "client": Slot("<client>", only(read_client), _WORD),
    "shard": Slot("<shard>", _read_shard, _WORD),
    "letter": Slot("<letter>", only(read_letter), _WORD),
    "node": Slot("<node>", only(selector_reader(ONE)), _WORD),
    "copy": Slot("(<node> | index)", only(selector_reader((*ONE, INDEX))), _WORD),
    "nodes": Slot("<node>", only(read_nodes), one(show_end)),
    "sentinel": Slot("<sentinel>", only(partial(read_member, "Sentinel")), _WORD),
    "placed": Slot("<ends>", read_placed, show_placed),
    "region": Slot("<region>", only(_read_region), one(quoted)),
    "source": Slot("<node>", only(selector_reader((*ONE, "any"))), _WORD),
    "link": Slot("<end> [->] <end>", read_pair, show_pair, ("source", "target", "one_way")),
    "path": Slot("<end> -> <end>", lambda cursor: read_pair(cursor, True)[:2],
                 lambda values: show_pair((*values, True)), ("source", "target")),
    "links": Slot("(<end> [->] <end> | all | clients)", read_links, show_links,
                  ("source", "target", "one_way")),
    "groups": Slot("<ends> | <ends>", read_groups, show_groups),
    "kind": Slot("<kind>", _read_message_kind, _WORD),
    "message": Slot("<number>", lambda cursor: _read_serial(cursor, "a message's number, such as 17"), _WORD),
    "operation": Slot("<number>", lambda cursor: _read_serial(cursor, "an operation's number, such as 3"),
                      _WORD),
    "percent": Slot("<percent>", only(read_percent), one(lambda percent: f"{percent}%")),
    "time": Slot("<time>", only(time_reader(LIMITS.time_us_max)), _TIME),
    "latency": Slot("<time>", only(time_reader(SETTINGS["latency"].maximum)), _TIME),
    "rate": Slot("<rate>", only(read_rate), one(print_rate)),
    "share": Slot("<key> <percent>", lambda cursor: (read_key(cursor), read_percent(cursor)),
                  lambda values: f"{quoted(values[0])} {values[1]}%", ("hot_key", "hot_percent")),
    "route": Slot("<route>", lambda cursor: (read_value_of(SETTINGS["reads"], cursor),), _WORD),
    "traffic": Slot("(reads | writes)", _read_traffic, one(lambda kind: plural(2, kind))),
    "setting": Slot("<setting> <value>", read_change, show_setting, ("setting", "value")),
    "refusal": Slot('["<words>"] of <command>', _read_refusal, _show_refusal, ("says", "line")),
    "present": Slot("", lambda cursor: (True,), lambda values: ""),
    "expression": Slot("<expression>", _read_expression, one(lambda expression: str(expression.text))),
}  # fmt: skip
"""All slots, by the name the grammar uses. `present` reads no word of its own: the keyword says it all."""
