"""Settings and parameters in a command or file, also as a real system's shell or file spells them."""

from __future__ import annotations

import re

from server.observers.language.amounts import per_second, take_amount, wrong_time
from server.observers.language.cursor import Cursor, Values, Word
from server.observers.language.given_logs import read_logs, read_terms
from server.observers.language.spellings import ROLES
from server.observers.language.typography import is_quoted, text_of
from server.observers.language.words import (
    LanguageError,
    TwoReadings,
    check_number,
    print_time,
    read_time,
    shown,
    suggestion,
)
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.families import wait_of
from server.simulator.cluster.settings import EXAMPLES, NODE_LETTERS, SETTINGS, Setting, check_value
from server.simulator.systems import PARAMETERS, SYSTEMS, TEXTBOOK, System, system_named
from server.simulator.systems.parameters import BadValue
from server.simulator.systems.system import renamed

_PLAIN = re.compile(r"[A-Za-z0-9_.-]+", re.ASCII)
_PARAMETER_VALUE = re.compile(r"[\w.,()*$+ -]{0,60}", re.ASCII)
_SWITCH = dict.fromkeys(("on", "true", "yes"), True) | dict.fromkeys(("off", "false", "no"), False)
_PREFIX = re.compile(r"^(?:(?:--)?loose[-_]|--|@@(?:global\.|persist\.)?)")
_EXAMPLES = {name: texts for system in SYSTEMS.values() for name, texts in system.assumed.items()} | {
    name: each.examples for name, each in PARAMETERS.items()
}
"""Some values of each parameter that a line may name."""
_UNMODELLED = {name for system in SYSTEMS.values() for name in system.other_parameters}
_STATIC = {
    name: system for system in SYSTEMS.values() for name, each in system.parameters.items() if each.is_static
}
"""The parameters that can't change during a run, each with its system."""
_NESTED = {
    match[1]: name
    for system in SYSTEMS.values()
    for file in system.files.values()
    for name, line in file.lines.items()
    if (match := re.search(r"\n\s*(\w+):.*$", line))
}
"""Parameters whose value a file keeps under an inner key, by that key: `mode` for `watchdog`."""
_SPACED = {
    name
    for system in SYSTEMS.values()
    for name, each in system.parameters.items()
    if system.files[each.file].line == "{name} {value}"
}
"""Parameters whose file has only a space before the value: `appendonly yes`."""
_WAITS = {
    "WAIT": ("WAIT 1 1000", "a number of replicas"),
    "WAITAOF": ("WAITAOF 1 1 1000", "0 or 1 for the master's own disk, a number of replicas"),
}
"""Redis's commands that may follow a write, each with an example and its first arguments."""


def _name_of(text: str) -> str:
    """Return the name of the setting or parameter that a word means, or else the word in lower case."""
    name = _PREFIX.sub("", text.lower())
    joined = name.replace("-", "_")
    spellings = (name, name.replace("_", "-"), joined, renamed(joined), renamed(name))
    return next((each for each in spellings if each in SETTINGS or each in _EXAMPLES), name)


def is_assignment(line: str) -> bool:
    """Return whether a line sets something the way a configuration file does: `acks=all`, `ttl: 30`."""
    match = re.match(r"\s*([^\s=:]+)\s*[=:]", line)
    return match is not None and _name_of(match[1]) in (*SETTINGS, *_EXAMPLES, *_UNMODELLED)


def as_set_command(line: str, words: list[Word]) -> list[Word] | None:
    """Return the words of the `set` command that a line of a configuration file means, if it is one."""
    key, colon, rest = words[0].text.partition(":") if words else ("", "", "")
    if colon and key in _NESTED:
        return [Word("set", 0), Word(f"{_NESTED[key]}:{rest}", words[0].at), *words[1:]]
    is_spaced = len(words) > 1 and _name_of(words[0].text) in _SPACED
    return [Word("set", 0), *words] if is_spaced or is_assignment(line) else None


def read_setting(name: str, text: str, system: System = TEXTBOOK) -> tuple[str, str | int | bool]:
    """Return a setting's public name and stored value. Raises `CommandRefused`.

    The values of `system` and of a system's parameter stay text."""
    if name == "system":
        return name, system_named(text).name
    if _name_of(name) in _EXAMPLES:
        return system.current_name(_name_of(name)), _parameter_value(_name_of(name), Word(text, 0))
    row = _known_setting(Word(name, 0), system)
    if row.kind in ("logs", "terms"):
        return row.name, read_logs(text).stored if row.kind == "logs" else read_terms(text, read_logs(None))
    cursor = Cursor(text, (), ())
    value = read_value_of(row, cursor)
    extra = cursor.peek()
    if extra is not None:
        raise LanguageError(f"{row.name} takes only one value. Remove {shown(extra.text)}.", *extra)
    return row.name, value


def read_replication(cursor: Cursor) -> Values:
    """Read a write's own policy, in the textbook's words or a real system's."""
    word = cursor.peek(cursor.system.per_write)
    if word is not None and word.text.upper() in _WAITS:
        return (_read_wait(cursor, word),)
    for system in SYSTEMS.values():
        if word is not None and (text := word.text.lower()) in (
            *system.per_write,
            *system.per_write.values(),
        ):
            cursor.next += 1
            return (system.per_write.get(text, text),)
    return (read_value_of(SETTINGS["replication"], cursor),)


def _read_wait(cursor: Cursor, word: Word) -> str:
    """Read `WAIT 1 1000` or `WAITAOF 1 1 1000`."""
    example, arguments = _WAITS[word.text.upper()]
    words = cursor.words[cursor.next : cursor.next + len(example.split())]
    policy = " ".join(each.text.upper() for each in words)
    if wait_of(policy) is None:
        says = f"{word.text.upper()} takes {arguments}, and a timeout in milliseconds, none of them negative"
        raise LanguageError(f"{says}: {example}.", *word, (example,))
    cursor.next += len(words)
    return policy


def print_replication(policy: str) -> str:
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
    return print_time(int(value)) if row.kind == "time" else str(value)


def _known_setting(word: Word, system: System) -> Setting:
    row = SETTINGS.get(_name_of(word.text))
    if row is None and system.parameters:
        known = (*system.parameters, *SETTINGS)
        raise LanguageError(
            system.unknown(_PREFIX.sub("", word.text[:60])) + suggestion(word.text, known), *word, known
        )
    if row is None and _name_of(word.text) in _UNMODELLED:
        raise LanguageError(f"{_name_of(word.text)} is a real setting, but it isn't modelled.", *word)
    if row is None:
        general = (name for name, each in SETTINGS.items() if not each.protocols)
        hint = suggestion(word.text, SETTINGS) or f" Settings: {', '.join(general)}."
        if len(word.text) == 1:
            hint = f" To give a key a value, use write {word.text} 1."
        raise LanguageError(f"There is no setting called {shown(word.text)}.{hint}", *word, tuple(SETTINGS))
    return row


def _parameter_value(name: str, word: Word) -> str:
    """Return a parameter's value without its quotes. Its preset checks what it means."""
    text = " ".join(text_of(word.text).split())
    kind = PARAMETERS[name].kind if name in PARAMETERS else "choice"
    if kind in ("amount", "size"):
        check_number(text, word.at + is_quoted(word.text))
    if kind == "standbys":  # Each name may be in quotes: FIRST 1 ("B", "C").
        text = re.sub(r'"([\w$*.-]+)"', r"\1", text)
    if not _PARAMETER_VALUE.fullmatch(text):
        says = f"{shown(word.text)} isn't a value for {name}. Put a value with spaces in a pair of quotes."
        raise LanguageError(says, *word)
    return text


def _quoted(text: str) -> str:
    return text if _PLAIN.fullmatch(text) else f'"{text}"'


def _read_parameter(name: str, cursor: Cursor) -> tuple[str, str]:
    """Read a parameter's value. Without quotes, it may go on with a unit or a list: `FIRST 1 (b, c)`."""
    text, at = cursor.take(f"a value for {name}", map(_quoted, _EXAMPLES[name]))
    kind = PARAMETERS[name].kind if name in PARAMETERS else "choice"
    while (extra := cursor.peek()) is not None and extra.text.lower() != "on":
        if (kind == "choice" and " " not in "".join(_EXAMPLES[name])) or is_quoted(text):
            raise LanguageError(f"{name} takes only one value. If it has spaces, put it in quotes.", *extra)
        text += f" {extra.text}"
        cursor.next += 1
    return name, _parameter_value(name, Word(text, at))


class StaticSetting(TwoReadings):
    """The refusal to change a setting that running servers don't change either."""


def general_name(name: str) -> str:
    """Return the general setting that stands in for a static parameter during a run, or else `name`."""
    return next(iter(PARAMETERS[name].settings)) if name in _STATIC else name


def _refuse_if_static(name: str, value: str, word: Word, cursor: Cursor) -> None:
    """Refuse a change that real servers refuse too. Earlier releases made it, so in a line that they saved,
    it means the general setting."""
    if name not in _STATIC or cursor.system.name not in (TEXTBOOK.name, _STATIC[name].name):
        return
    parameter, general = PARAMETERS[name], general_name(name)
    try:
        stored = parameter.to_settings(parameter.default if value.lower() == "default" else value)[general]
    except BadValue:
        return  # Its preset says what's wrong with the value.
    instead, last = f"{general} {print_value(general, stored)}", cursor.words[cursor.next - 1]
    says = (
        f"{_STATIC[name].title} can't change {name} while it runs. Choose it when a run starts, or use the "
        f"simulator's shortcut: set {instead}."
    )
    saved = instead.replace(" ", "=")  # That also works in a line without `set`.
    raise StaticSetting(says, cursor.text[word.at : last.at + len(last.text)], word.at, (instead,), saved)


def read_change(cursor: Cursor) -> Values:
    """Read a name and its new value: `acks all`, `acks=all`, `acks: all` or `acks to all`."""
    system = cursor.system
    general = (name for name, row in SETTINGS.items() if not row.is_fixed and name not in system.fixed)
    cursor.split("=:")
    word = cursor.take("a setting", [*(name for name in system.parameters if name not in _STATIC), *general])
    cursor.split("=")
    has_more = cursor.next + 1 < len(cursor.words)  # In `set splits to`, the last word is the value.
    if not cursor.skip("=", ":") and has_more and cursor.words[cursor.next].text.lower() == "to":
        cursor.next += 1
    if _name_of(word.text) in _EXAMPLES:
        name, value = _read_parameter(_name_of(word.text), cursor)
        _refuse_if_static(name, value, word, cursor)
        return name, value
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
    return row.name, read_value_of(row, cursor)


def _fits_setting(row: Setting) -> tuple[str, ...]:
    if row.kind in EXAMPLES:
        return EXAMPLES[row.kind]
    ends = (print_value(row.name, row.minimum), print_value(row.name, row.maximum))
    return row.choices or (*((row.zero,) if row.zero else ()), *ends)


def read_value_of(row: Setting, cursor: Cursor) -> str | int | bool:
    """Read a value of this setting, and return it as it's stored."""
    fits = _fits_setting(row)
    noun = f"{', '.join(fits[:-1])} or {fits[-1]}"
    if row.kind == "nodes":
        noun = "all, or the letters of some nodes, such as B,C"
    if row.kind in ("time", "number", "rate"):
        noun = (f"{row.zero}, or " if row.zero else "") + " to ".join(fits[-2:])
    take = _take_list if row.kind in ("nodes", "keys") else take_amount
    word = take(cursor, f"a value for {row.name}: {noun}", fits)
    if is_quoted(word.text):
        word = Word(text_of(word.text), word.at + 1)
        check_number(*word)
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


def _take_list(cursor: Cursor, noun: str, fits: tuple[str, ...]) -> Word:
    """Return the next word with those that commas join to it: `B, C`."""
    text, at = cursor.take(noun, fits)
    while (more := cursor.peek()) is not None and (text.endswith(",") or more.text.startswith(",")):
        text += cursor.take(noun, fits).text
    return Word(text, at)


def _stored_value(row: Setting, word: Word) -> str | int | bool | None:
    """Return the value to store for a word, or None if it isn't valid for this setting."""
    text = text_of(word.text.lower())
    if row.kind == "switch":
        return _SWITCH.get(text)
    if row.kind == "choice":
        choices = {choice.lower().replace("-", ""): choice for choice in row.choices}
        text = re.sub("[-_]", "", text).replace("synchronous", "sync")
        return choices.get(text, choices.get(ROLES.get(text, text)))
    if row.kind == "nodes":
        return text if text == "all" else _stored_nodes(text.upper())
    if row.kind == "keys":
        return text
    if row.zero and text == row.zero:
        return 0
    if row.kind == "time":
        if re.fullmatch(r"[\d.]+", text, re.ASCII):
            raise wrong_time(word)
        return read_time(text)
    match = re.fullmatch(r"(\d{1,9}) ?%?", text, re.ASCII)
    amount = per_second(text) if row.kind == "rate" else int(match[1]) if match else None
    return None if amount is None or amount % 1 or (row.zero and not amount) else int(amount)


def _stored_nodes(text: str) -> str | None:
    """Return a list of letters as it's stored, or None if it isn't one."""
    names = text.split(",")
    return text if len(set(names)) == len(names) and set(names) <= set(NODE_LETTERS) else None


def show_setting(values: Values) -> str:
    """Return a setting's name and value."""
    name, value = values
    return f"{name} {print_value(name, value) if name in SETTINGS else _quoted(str(value))}"
