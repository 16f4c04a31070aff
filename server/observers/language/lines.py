"""Lines of the command language: parsing, printing and completion."""

from __future__ import annotations

import re
from collections.abc import Iterable, Sequence
from dataclasses import fields
from functools import lru_cache
from typing import Any, Literal, NamedTuple

from server.observers.language.cursor import Cursor, Word, without_comment
from server.observers.language.grammar import ROWS, Directive, Expect, Row, SlotFields, Tail, WaitUntil
from server.observers.language.settings import as_set_command
from server.observers.language.spellings import respelled
from server.observers.language.typography import SPACE
from server.observers.language.words import (
    LanguageError,
    TwoReadings,
    check_length,
    close_word,
    evened,
    shown,
    suggestion,
)
from server.simulator.cluster.commands import CHANGES, Command, SetUpstream
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS
from server.simulator.systems import SYSTEMS, TEXTBOOK, System

_BY_WORD: dict[str, list[Row]] = {}
for _row in ROWS:
    _BY_WORD.setdefault(_row.words[0], []).append(_row)
_CLIENTS = tuple(str(number) for number in range(1, LIMITS.clients_max + 1))
_ONE_COMMAND = "Only one command fits on a line. Send the commands one at a time."


class Completion(NamedTuple):
    """Suggestions while a line is being typed."""

    words: tuple[str, ...]
    """Words that can replace the one being typed, best first; if none fits, the closest one."""
    hint: str
    """The command's form, or what's wrong so far."""


def parse(text: str, system: System = TEXTBOOK) -> Command | Directive:
    """Return the command or directive on a line. Raises `LanguageError` and nothing else.

    The parameters of all systems are accepted; `system` only words the refusal of an unknown one."""
    check_length(text)
    line = re.sub(f"[{SPACE};]+$", "", without_comment(text))
    lines = line.strip().splitlines()
    if len(lines) > 1:
        at = line.index(lines[0]) + len(lines[0])
        raise LanguageError(_ONE_COMMAND, None, at)
    try:
        return _read_any_spelling(Cursor(line, NODE_LETTERS, _CLIENTS, system), [])
    except LanguageError as problem:
        if problem.word is not None or not line.strip() or not re.match(r"\s*#\S", text[len(line) :]):
            raise
        says = f"{problem} A # begins a comment, unless it's in quotes."
        raise LanguageError(says, None, problem.at, problem.fits) from None


_QUESTION = re.compile(r"^\W*(how|why|what|when|which|who|where)\b|\?\s*$", re.IGNORECASE)


def fit_of(text: str, system: System = TEXTBOOK) -> Literal["whole", "begun", "none"]:
    """Return whether a line is a command, begins like one, or is neither, so that it may be a search."""
    try:
        parse(text, system)
    except LanguageError as problem:
        if tuple(problem.fits) != tuple(_BY_WORD):
            return "begun"
        if _QUESTION.search(text):  # "What" is close to "wait", and "30ms" may follow.
            return "none"
        # A misspelt verb only counts if a node, a key or a number follows, as in `wrte x 1`.
        has_argument = any(len(word) == 1 or word[0].isdigit() for word in text.split()[1:])
        return "begun" if has_argument and close_word(problem.word or "", _BY_WORD) else "none"
    return "whole"


def parse_saved(text: str, system: System = TEXTBOOK) -> Command | Directive:
    """Like `parse`, for a line that was saved: a word with two readings has the one it had back then."""
    try:
        action = _parse_recent(text, system.name)
        has_memory = isinstance(action, Expect | WaitUntil) and action.expression.watched
        return parse(text, system) if has_memory else action
    except TwoReadings as problem:
        word, at = problem.word or "", problem.at or 0
        if problem.saved is None or not text.startswith(word, at):
            raise
        return parse_saved(text[:at] + problem.saved + text[at + len(word) :], system)


@lru_cache(maxsize=512)
def _parse_recent(text: str, system_name: str) -> Command | Directive:
    """Parse a line once: three in four lines of the lessons and scenarios repeat an earlier one."""
    return parse(text, SYSTEMS[system_name])


def print_command(command: Command | Directive) -> str:
    """Return the canonical line for a command: `parse(print_command(command)) == command`."""
    row = row_of(command)
    words = [part if isinstance(part, str) else _printed(part, command) for part in row.parts]
    defaults = row.defaults()
    for tail in row.tails:
        if all(getattr(command, name) == defaults[name] for name in tail.place.fields if name in defaults):
            continue
        words += [tail.keyword] if tail.keyword else []
        words.append(_printed(tail.place, command))
    return " ".join(filter(None, words))


def script_text(text: str, command: Command | Directive) -> str:
    """Return a script's line as its author wrote it, or the canonical one if that begins with another word.

    Pages tell waits and expectations from commands by the first word."""
    written = evened(text)
    return written if written.split()[0] == row_of(command).parts[0] else print_command(command)


def row_of(command: Command | Directive) -> Row:
    """Return a command's row in the grammar."""
    rows = [row for row in ROWS if isinstance(command, row.make) and _agrees(row, command)]
    return next((row for row in rows if type(command) is row.make), rows[0])


def _agrees(row: Row, command: Command | Directive) -> bool:
    return all(getattr(command, name) == value for name, value in row.fixed.items())


def _printed(place: SlotFields, command: Command | Directive) -> str:
    return place.slot.show(tuple(getattr(command, name) for name in place.fields))


# --- reading -------------------------------------------------------------------------------------


def _read_any_spelling(cursor: Cursor, considered: list[Row]) -> Command | Directive:
    """Read a line as the grammar spells it or, failing that, in one of its other spellings."""
    words = list(cursor.words)
    if (semicolon := next((word for word in words if word.text == ";"), None)) is not None:
        raise LanguageError(f"{_ONE_COMMAND} In a key or value, a semicolon needs quotes.", *semicolon)
    try:
        return _read_line(cursor, considered)
    except LanguageError:
        cursor.words = words
        other = as_set_command(cursor.text, words) or respelled(cursor)
        if other is None:
            raise
    cursor.words, cursor.next, cursor.barred, cursor.wanted, considered[:] = other, 0, {}, [], []
    return _read_line(cursor, considered)


def _read_line(cursor: Cursor, considered: list[Row]) -> Command | Directive:
    """Read a whole line; add the rows it could match to `considered`."""
    row = _chosen_row(cursor, considered)
    values: dict[str, Any] = dict(row.fixed)
    for part in row.parts[cursor.next :]:
        if isinstance(part, str):
            cursor.literal(part)
        else:
            _fill(part, cursor, values)
    _read_tails(row, cursor, values)
    made: Command | Directive = row.make(**values)
    return made


def _chosen_row(cursor: Cursor, considered: list[Row]) -> Row:
    word = cursor.take("a command, such as write x 1", _BY_WORD)
    rows = _BY_WORD.get(word.text.lower())
    if rows is None:
        hint = suggestion(word.text, _BY_WORD) or f" Commands: {', '.join(_BY_WORD)}."
        raise LanguageError(f"There is no command {shown(word.text)}.{hint}", *word, tuple(_BY_WORD))
    considered += rows
    seconds = {row.words[1]: row for row in rows if len(row.words) > 1}
    if not seconds:
        return rows[0]
    open_row = next((row for row in rows if len(row.words) == 1), None)
    second = cursor.peek(seconds)
    chosen = seconds.get(second.text.lower()) if second is not None else None
    if chosen is not None:
        considered[:] = [chosen]
        cursor.next += 1
        return chosen
    if open_row is not None:
        if open_row.make is not Expect:  # A fact may look like the other form's word: `expect refused == 0`.
            _refuse_misspelt(second, seconds)
        return open_row
    choices = " or ".join(f"'{item}'" for item in seconds)
    second = cursor.take(choices, ())
    says = f"{shown(word.text)} must be followed by {choices}, not {shown(second.text)}."
    raise LanguageError(says + suggestion(second.text, seconds), *second, tuple(seconds))


def _refuse_misspelt(second: Word | None, seconds: Iterable[str]) -> None:
    """Refuse a misspelt plain word, as in `wait untill`, instead of reading it as a value."""
    if second is not None and close_word(second.text, seconds) is not None:
        says = f"{shown(second.text)} isn't allowed here.{suggestion(second.text, seconds)}"
        raise LanguageError(says, *second, tuple(seconds))


def _fill(place: SlotFields, cursor: Cursor, values: dict[str, Any]) -> None:
    values.update(zip(place.fields, place.slot.read(cursor), strict=True))


def _read_tails(row: Row, cursor: Cursor, values: dict[str, Any]) -> None:
    """Read the optional parts, in any order and each at most once, up to the end of the line."""
    left = list(row.tails)
    while True:
        bare = next((tail for tail in left if tail.keyword is None), None)
        if bare is not None and cursor.peek() is not None:
            left.remove(bare)
            _fill(bare.place, cursor, values)
            continue
        if bare is not None:
            cursor.peek((*cursor.nodes, "leader", "client"))
        word = cursor.peek(_fitting(left, cursor))
        if word is None:
            return
        tail = next((tail for tail in left if tail.keyword == word.text.lower()), None)
        if tail is None or word.text.lower() in cursor.barred:
            raise _surplus(row, cursor, left)
        cursor.next += 1
        left.remove(tail)
        _fill(tail.place, cursor, values)


def _fitting(left: list[Tail], cursor: Cursor) -> tuple[str, ...]:
    """Return the keywords that can still follow."""
    return tuple(tail.keyword for tail in left if tail.keyword and tail.keyword not in cursor.barred)


def _surplus(row: Row, cursor: Cursor, left: list[Tail]) -> LanguageError:
    word = cursor.words[cursor.next]
    fits = _fitting(left, cursor)
    barred = cursor.barred.get(word.text.lower())
    if barred is not None:
        return LanguageError(barred, *word, fits)
    more = f" You can add {' or '.join(fits)}, or end the line." if fits else " The command ends before it."
    is_text = issubclass(row.make, CHANGES) and len(left) == len(row.tails)
    more += suggestion(word.text, fits) or " Put text with spaces in quotes." * is_text
    return LanguageError(f"{shown(word.text)} isn't allowed here.{more}", *word, fits)


# --- completing ----------------------------------------------------------------------------------

_CONDITION = re.compile(r"\s*(expect|assert|wait\s+(?:until|for))\s", re.IGNORECASE)
_PARTIAL_NAME = re.compile(r"([A-Za-z_]\w*)?$", re.ASCII)
_PARTIAL_WORD = re.compile(r"[\w.%/-]*$")
_SUGGESTIONS_MAX = 40
_UNOFFERED = (".", "(", "+", "-", "*", "/")
"""Signs that can follow almost anything, so suggesting them doesn't help."""


def complete(
    text: str,
    nodes: Sequence[str] = NODE_LETTERS,
    clients: Sequence[str] = _CLIENTS,
    system: System = TEXTBOOK,
    regions: Sequence[str] = (),
) -> Completion:
    """Suggest how to continue a line whose last word may be half typed. Never raises.

    Only the given `nodes`, `clients` and `regions`, and the parameters of `system`, are suggested. `nodes`
    may include other actors, such as the controller.
    """
    try:
        check_length(text)
    except LanguageError as problem:
        return Completion((), problem.says)
    match = (_PARTIAL_NAME if _CONDITION.match(text) else _PARTIAL_WORD).search(text)
    partial = match[0] if match else ""
    stem = text[: len(text) - len(partial)]
    if without_comment(text) != text.rstrip():
        return Completion((), "The rest of the line is a comment.")
    cursor, considered = Cursor(stem, nodes, clients, system, regions), list[Row]()
    hint = ""
    try:
        _read_any_spelling(cursor, considered)
    except LanguageError as problem:
        if problem.word is not None and not (cursor.wanted and _is_at_end(problem, stem)):
            hint = problem.says
    wanted = dict.fromkeys(word for word in cursor.wanted if word not in _UNOFFERED)
    has_upstreams = "primary_conninfo" in system.other_parameters
    if not has_upstreams:
        wanted.pop("primary_conninfo", None)
    words = [word for word in wanted if word.lower().startswith(partial.lower())]
    if not stem.strip():
        considered = [row for word in words for row in _BY_WORD.get(word, ())]
        if not partial:
            hint = "Type a command, such as write x 1."
    if not has_upstreams and len(considered) > 1:
        considered = [row for row in considered if row.make is not SetUpstream]
    if not hint:
        hint = " · ".join(row.form for row in considered[:4])
    if not words and (meant := close_word(partial, wanted)) is not None:
        return Completion((meant,), f"{suggestion(partial, wanted).strip()} {hint}".strip())
    return Completion(tuple(words[:_SUGGESTIONS_MAX]), hint)


def _is_at_end(problem: LanguageError, stem: str) -> bool:
    """Return whether the wrong word is the last one, so that more typing may still fix it."""
    return problem.at is not None and problem.at + len(problem.word or "") >= len(stem.rstrip())


assert all(
    {name for part in (*row.parts, *(tail.place for tail in row.tails)) if isinstance(part, SlotFields)
     for name in part.fields} | set(row.fixed) == {item.name for item in fields(row.make)}
    for row in ROWS
)  # fmt: skip
