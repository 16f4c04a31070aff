"""Reads scenario files. A file is checked in full before anything runs. Errors name the file, the line and
the field."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from server.observers.language import (
    Directive,
    Wait,
    parse,
    parse_saved,
    read_setting,
    read_time,
    script_text,
)
from server.observers.language.given_logs import read_logs, read_terms
from server.observers.language.settings import StaticSetting
from server.observers.language.words import TwoReadings
from server.runs.run.scenario import MARKS, Scenario, ScriptLine, Stop, caption_in
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.given_logs import HIGHEST
from server.simulator.cluster.settings import LIMITS, SETTINGS
from server.simulator.files.text import UnreadableFile
from server.simulator.files.yaml_reader import (
    DIGITS_MAX,
    appears_twice,
    as_number,
    as_plain,
    as_written,
    at_line_of,
    in_file,
    reading_yaml,
)
from server.simulator.files.yaml_repairs import without_curly_quotes
from server.simulator.systems import TEXTBOOK, System, system_named, system_of
from server.simulator.systems.versions import FIRST_VERSION, VERSION, read_version, settings_in
from server.work import Work, finish

Parser = Callable[[str], Command | Directive]

GIVEN = ("logs", "terms")
"""The settings that may be mappings, and may also stand beside `settings`."""
SENTENCE_CHARACTERS_MAX = 160
"""The longest sentence of a `stop`: two lines on the projector."""
LINES_MAX = 2_000
"""The most lines in a script."""
WATCHED_MAX = 48
"""The most uses of `ever`, `always` and `held` in a script: each is evaluated after every event."""
WEIGHT_MAX = 10_000
"""The highest weight of one condition, and of all watched ones together: about 10 ms."""
SEED_MAX = 2**53
"""The largest seed: the largest whole number that JavaScript can handle exactly."""


def read_scenario(text: str, name: str, *, is_saved: bool = False) -> Scenario:
    """Read a scenario from YAML text. Errors refer to it as `name`.

    With `is_saved`, nobody can be asked what they meant, so whatever can be read two ways is read as earlier
    releases did. For example, the last of two equal fields counts."""
    return finish(reading_scenario(text, name, is_saved=is_saved))


def reading_scenario(
    text: str, name: str, *, is_saved: bool = False, read: Callable[..., Command | Directive] = parse
) -> Work[Scenario]:
    """Do what `read_scenario` does, but yield after each value and each line.

    A large file takes a while, and other work can run in between.
    """
    document = yield from reading_fields(text, name, is_saved=is_saved)
    if is_saved and isinstance(document.get("settings"), dict):
        document["settings"] = dict(document["settings"])  # Only settings with line numbers count as repeats.
    with in_file(name):
        scenario = yield from building_scenario(document, ("predict", "figure"), is_saved=is_saved, read=read)
    return replace(scenario, source=text) if "predict" in document or "figure" in document else scenario


def reading_fields(text: str, name: str, *, is_saved: bool = False) -> Work[dict[str, Any]]:
    """Read the fields of a scenario or a sweep, and check only its version. Raises `CommandRefused`."""
    try:
        document = yield from reading_yaml(text, name, allows_repeats=is_saved)
    except UnreadableFile:
        # A newer version may allow YAML that this one doesn't.
        if stated := re.search(r"""(?m)^version: +["']?([1-9]\d{0,8})\b""", text):
            with in_file(name):
                read_version(stated[1])
        raise
    if not isinstance(document, dict):
        raise UnreadableFile(name, "a scenario is a mapping with title, seed, settings and script.")
    with in_file(name):
        read_version(document.get("version", FIRST_VERSION))
    for field_name in ("title", "about", "settings", "script"):
        if document.get(field_name, "") is None:  # Left empty, or commented out.
            del document[field_name]
    for field_name in ("seed", "seeds", "top"):
        if field_name in document:
            document[field_name] = as_number(document[field_name])
    return document


def _shown(value: Any) -> str:
    """Return a value for a sentence, in short: what a file holds may take pages to write out."""
    if isinstance(value, str):
        return repr(value if len(value) <= 40 else f"{value[:39]}…")
    if isinstance(value, int | float):
        return repr(str(value))
    return "nothing" if value is None else "a list" if isinstance(value, list) else "a mapping"


def read_word(value: Any, name: str) -> str:
    """Return a single value as text for the language to judge. Raises `CommandRefused` for anything else."""
    if isinstance(value, bool):  # YAML reads `off` as false.
        return "on" if value else "off"
    if not isinstance(value, str | int | float) or len(str(value)) > DIGITS_MAX:
        raise CommandRefused(f"{name}: takes one short value, not {_shown(value)}.")
    return without_curly_quotes(str(value))


def building_scenario(
    document: Mapping[Any, Any],
    others: tuple[str, ...] = (),
    *,
    is_saved: bool = False,
    read: Callable[..., Command | Directive] = parse,
) -> Work[Scenario]:
    """Make a scenario of a file's fields. The caller reads those in `others`. Raises `CommandRefused`."""
    version = read_version(document.get("version", FIRST_VERSION))  # First: a newer file may have new fields.
    known = dict.fromkeys(
        ("title", "about", "system", "seed", "settings", "script", "version", *GIVEN, *others)
    )
    for key in document:
        with at_line_of(document, key):
            if key not in known:
                raise CommandRefused(f"there is no field {_shown(key)}. Fields: {', '.join(known)}.")
    with at_line_of(document, "system"):
        system = system_named(read_word(document.get("system", TEXTBOOK.name), "system"))
    with at_line_of(document, "script"):
        script, stops = yield from _script(
            document.get("script", []), partial(_parse_stored if is_saved else read, system=system)
        )
    with at_line_of(document, "seed"):
        seed = check_seed(document.get("seed", 1))
    given = read_given(document)
    with at_line_of(document, "settings" if "settings" in document else next(iter(given), "settings")):
        settings = read_settings(
            document.get("settings", {}), system.name, version, is_saved=is_saved, given=given
        )
    return Scenario(
        title=read_text(document, "title", "Untitled"),
        about=read_text(document, "about", ""),
        seed=seed,
        settings=settings,
        script=script,
        version=version,
        stops=stops,
    )


def read_text(document: Mapping[Any, Any], name: str, default: str) -> str:
    """Return a field that holds text. Raises `CommandRefused` for anything else."""
    value = as_written(document, name) if name in document else default
    with at_line_of(document, name):
        if not isinstance(value, str) or len(value) > 2_000:
            raise CommandRefused(f"{name}: this must be a text of at most 2,000 characters.")
    return value


def check_seed(seed: Any) -> int:
    """Return the seed. Raises `CommandRefused` if it's invalid."""
    if isinstance(seed, bool) or not isinstance(seed, int) or not 0 <= seed <= SEED_MAX:
        raise CommandRefused(f"seed: a whole number from 0 to {SEED_MAX}, not {_shown(seed)}.")
    return seed


def read_given(mapping: Mapping[Any, Any]) -> dict[str, str]:
    """Return the stored values of `logs` and `terms`, as far as a mapping has them."""
    with at_line_of(mapping, "logs"):
        sheet = read_logs(mapping.get("logs"))
    with at_line_of(mapping, "terms"):
        values = {"logs": sheet.stored, "terms": read_terms(mapping.get("terms"), sheet)}
    given = {name for name in values if mapping.get(name) is not None}
    if values["terms"] != HIGHEST:  # A row's name can give a term too.
        given.add("terms")
    return {name: value for name, value in values.items() if name in given}


def read_settings(
    mapping: Any,
    system: str | None = TEXTBOOK.name,
    version: int = VERSION,
    *,
    is_saved: bool = False,
    given: Mapping[str, str] | None = None,
) -> dict[str, str | int | bool]:
    """Convert settings as written (`flush: 50ms`, `idempotent-retries: off`) to stored values.

    If the system isn't known yet, pass None: the values are then checked together when their run starts.
    With `is_saved`, a number with two readings has the one that earlier releases gave it. `given` is
    what `read_given` found beside the settings."""
    if not isinstance(mapping, Mapping):
        raise CommandRefused("settings: this must be a mapping from setting to value.")
    values: dict[str, str | int | bool] = {"system": system} if system and system != TEXTBOOK.name else {}
    lines: dict[str, int] = getattr(mapping, "lines", {})
    first_lines: dict[str, int] = {}
    if given and any(name in mapping for name in GIVEN):
        raise CommandRefused(
            "logs and terms go either among the settings or beside them, not in both places."
        )
    values |= given or read_given(mapping)
    for name, value in mapping.items():
        if name in GIVEN:
            continue
        # A value such as 2.000 keeps its digits, so that the language can ask which number is meant.
        digits = as_written(mapping, name) if isinstance(value, float) else ""
        text = digits if re.fullmatch(r"\d+\.\d{3}", str(digits)) else value
        with at_line_of(mapping, name):
            word = read_word(text, f"settings: {_shown(name)}")
            public_name, stored = _setting(read_word(name, "settings"), word, system_of(values), is_saved)
            if name in lines:
                if public_name in first_lines:
                    raise CommandRefused(appears_twice(public_name, first_lines[public_name], lines[name]))
                first_lines[public_name] = lines[name]
        values[public_name] = stored
    if system is not None or all(name in SETTINGS and not SETTINGS[name].protocols for name in values):
        settings_in(version, values)
    return values


def _setting(name: str, text: str, system: System, is_saved: bool) -> tuple[str, str | int | bool]:
    try:
        return read_setting(name, text, system)
    except TwoReadings as problem:
        if not is_saved or problem.saved is None:
            raise
        return read_setting(name, text.replace(problem.word or "", problem.saved, 1), system)


def _parse_stored(text: str, system: System) -> Command | Directive:
    """Read a line of a stored room's file. It must mean what it meant when the file was opened."""
    try:
        return parse(text, system)
    except StaticSetting:
        raise
    except TwoReadings:
        return parse_saved(text, system)


def _script(entries: Any, read: Parser) -> Work[tuple[tuple[ScriptLine, ...], tuple[Stop, ...]]]:
    """Return a script's lines and its stops."""
    if not isinstance(entries, list) or len(entries) > LINES_MAX:
        raise CommandRefused(
            f"script: this must be a list of at most {LINES_MAX} commands, each after a dash and a space."
        )
    lines: list[ScriptLine] = []
    stops: dict[int, Stop] = {}
    watched = weight = 0
    for number, entry in enumerate(entries, 1):
        with at_line_of(entries, number - 1):
            if stop := _with_entry(stops.get(len(lines), Stop(len(lines))), number, entry):
                stops[stop.line] = stop
                continue
            fresh = yield from _lines(number, entry, LINES_MAX - len(lines), read)
            lines += fresh
            for expression in (line.condition for line in fresh):
                if expression is not None and expression.watched:
                    watched, weight = watched + len(expression.watched), weight + expression.weight
            if watched > WATCHED_MAX or weight > WEIGHT_MAX:
                raise CommandRefused(
                    f"script, entry {number}: there are too many conditions with ever, always or held. Each "
                    f"is checked after every event, so a script can have {WATCHED_MAX}, or fewer if they "
                    "search through operations. Remove some."
                )
    return tuple(lines), tuple(stops.values())


def _with_entry(stop: Stop, number: int, entry: Any) -> Stop | None:
    """Return a stop with what an entry says about it, or None if the entry is for the cluster."""
    if entry == "stop":
        return stop
    if entry in MARKS:
        return replace(stop, marks=tuple(each for each in MARKS if each in (*stop.marks, entry)))
    fields = list(entry) if isinstance(entry, Mapping) else []
    if fields == ["stop"]:
        return replace(stop, sentence=_sentence(number, entry["stop"]))
    if fields != ["predict"]:
        return None
    if not isinstance(entry["predict"], Mapping):
        raise CommandRefused(f"script, entry {number}: indent the question's fields further than `predict`.")
    return replace(stop, prediction=as_plain(entry, "predict"))


def _sentence(number: int, value: Any) -> str:
    if not isinstance(value, str) or not 0 < len(value.strip()) <= SENTENCE_CHARACTERS_MAX:
        raise CommandRefused(
            f"script, entry {number}: stop takes one sentence of up to {SENTENCE_CHARACTERS_MAX} characters. "
            "Put it in quotes if it has a colon."
        )
    return value.strip()


def _lines(number: int, entry: Any, lines_max: int, read: Parser) -> Work[list[ScriptLine]]:
    at_us: int | None = None
    after: int | None = None
    texts: list[Any] = [entry]
    if isinstance(entry, Mapping):
        if not {"at", "do"} & set(entry):
            raise CommandRefused(
                f"script, entry {number}: a colon after the first word makes this a field. Write a command "
                "without it, as in `- write x 1`, or a timed entry with `at` and `do`."
            )
        if any(value is None for name, value in entry.items() if name not in ("at", "after", "do")):
            raise CommandRefused(
                f"script, entry {number}: between braces, a comma begins the next field. Put a time or a "
                "command that has one in quotes."
            )
        if set(entry) - {"after"} != {"at", "do"}:
            raise CommandRefused(f"script, entry {number}: a timed entry needs `at` and `do`.")
        after = entry.get("after")
        if "after" in entry and (isinstance(after, bool) or not isinstance(after, int) or after < 0):
            raise CommandRefused(f"script, entry {number}: after takes the number of an event.")
        at_us = read_time(read_word(entry["at"], f"script, entry {number}: at"))
        if at_us is None or at_us > LIMITS.time_us_max:
            raise CommandRefused(f"script, entry {number}: at takes a time such as 1500ms, at most a day.")
        texts = entry["do"] if isinstance(entry["do"], list) else [entry["do"]]
    if len(texts) > lines_max:
        raise CommandRefused(
            f"script, entry {number}: the script is too long. The limit is {LINES_MAX} commands."
        )
    lines = []
    for text in texts:
        if not isinstance(text, str):
            raise CommandRefused(f"script, entry {number}: a command must be text, not {_shown(text)}.")
        try:
            command = without_curly_quotes(text)
            action = read(command)
            caption = caption_in(command, action)
            line = ScriptLine(script_text(command, action), action, number, at_us, after, caption)
            condition = line.condition
            if condition is not None and condition.weight > WEIGHT_MAX:
                raise CommandRefused(
                    "This condition takes too long to check: it searches a list again for each item of "
                    "another. Split it into simpler ones."
                )
            lines.append(line)
        except StaticSetting as problem:  # Earlier releases played such a file, so it still opens.
            lines.append(ScriptLine("wait 0s", Wait(0), number, at_us, after, refusal=str(problem)))
        except CommandRefused as problem:
            raise CommandRefused(f"script, entry {number} ({text.strip()[:60]!r}): {problem}") from None
        yield
    return lines
