"""Reads and writes links to runs, and turns shared runs into scenarios.

A run is a pure function of its start and its commands, so a link contains only those. It's a query string,
such as `/play?v=1&seed=7&set=nodes:5,replication:quorum&do=1000:write+x+1;2500:kill+A&end=4000`:

    v=1       The version of the defaults, as `server/simulator/cluster/versions.py` describes it. Default: 1.
    system    The system that the cluster imitates. Default: `textbook`.
    seed      A whole number. Default: 1.
    set       Comma-separated settings that differ from the defaults, as name:value. The values are the same
              as in `set <name> <value>`.
    do        Semicolon-separated commands in order of time, each as time:command. A time is in milliseconds
              with up to three decimals, or has a unit: 1500, 1500.25, 1.5s. In a command, `+` stands for a
              space, `~` for `->` and `!` for `|`: `cut+A~B`, `partition+A+B!C`. Between double quotes,
              only `+` stands for something else.
    end       The time that the run had reached. Required with `do`, and never before the last command, so
              that a truncated link is detected.
    look      The time at which the run is paused when it's opened, at most `end`. The reader can step through
              the events before it, or play on from there. Default: the run plays from just before its first
              fault.
    digest    How the run had turned out at `end`, as `digest.py` works it out. If it now turns out
              differently, the page says so. Optional.
    recipe    The id of the item of *Try this* that the run was following. It changes only what the card says,
              and an unknown one is ignored. Optional.

A time can be followed by `@` and a number: `1000@42:kill+leader` gives the command right after event 42,
between two events of the same instant. Only a script that waits for a condition gives such a command. A
person's command always comes after everything that was due at its time.

Tracking fields that some sites add to links (`utm_…`, `fbclid` and `gclid`) are ignored. Any other field, or
a newer version, is refused.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass, field, replace
from itertools import pairwise
from urllib.parse import parse_qsl, quote_plus, urlencode

from server.observers.language import Wait, parse, parse_saved, print_command, print_value, read_time
from server.runs.run.branches import TimedCommand
from server.runs.run.recorded_source import RecordedSource
from server.runs.run.run import Run
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.scenario_reader import LINES_MAX, check_seed, read_settings
from server.runs.sharing.digest import DIGITS, digest_of
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.phrases import counted, timestamp
from server.simulator.cluster.quoting import QUOTED
from server.simulator.cluster.settings import LIMITS, SAFETY_SWITCHES, SETTINGS
from server.simulator.systems import TEXTBOOK, system_named, system_of
from server.simulator.systems.versions import FIRST_VERSION, VERSION, settings_in

LINK_CHARACTERS_MAX = 4_000
"""The longest link that's written or read. Browsers, chats and mail programs truncate longer ones."""

FIELDS = ("v", "system", "seed", "set", "do", "end", "look", "digest", "recipe")
_IGNORED = re.compile(r"utm_\w+|fbclid|gclid|picture")
"""Fields that trackers add, and one that only the page reads."""
_QUOTED = re.compile(f"({QUOTED})")
_SEMICOLON = re.compile(f"{QUOTED}|(;)")
_TIME = re.compile(r"(\d{1,8})(?:\.(\d{1,3}))?", re.ASCII)


@dataclass(frozen=True, slots=True)
class SharedRun:
    """Everything needed to replay a run up to `end_us`, and the moment to show first."""

    system: str = "textbook"
    seed: int = 1
    settings: Mapping[str, str | int | bool] = field(default_factory=dict)
    """The settings that differ from the defaults: stored values by the names that commands use."""
    commands: tuple[TimedCommand, ...] = ()
    end_us: int = 0
    look_us: int | None = None
    """The moment at which it's paused when opened, or None to play it from the start."""
    version: int = VERSION
    """The version whose defaults apply to whatever `settings` leaves out."""
    digest: str | None = None
    """The digest of the run's outcome at `end_us`, if it's known."""
    recipe: str | None = None


def shared_run(run: Run, look_us: int | None = None) -> SharedRun:
    """Return a run in its shareable form: its start and all of its commands, including those of its script.

    Raises `CommandRefused` if `look_us` hasn't come yet."""
    if look_us is not None and look_us > run.now_us:
        raise CommandRefused("A link can only point to a moment that has already happened.")
    return SharedRun(
        run.scenario.system,
        run.scenario.seed,
        _without_defaults(run.scenario.settings, run.scenario.version),
        tuple(run.commands) if run.feed is None else _given(run.feed),
        run.now_us,
        look_us,
        run.scenario.version,
        digest_of(run) if run.commands else None,
        run.recipe_id,
    )


def begins_alike(one: SharedRun, other: SharedRun) -> bool:
    """Return whether two runs have the same system, seed and first settings."""
    first, second = (scenario_of(replace(each, commands=()), "") for each in (one, other))
    return (first.system, first.seed, first.first_settings) == (
        second.system,
        second.seed,
        second.first_settings,
    )


def _without_defaults(values: Mapping[str, str | int | bool], version: int) -> dict[str, str | int | bool]:
    """Return a run's first values without `system`, and without general settings that have no effect."""
    given = {name: value for name, value in values.items() if name != "system"}
    if any(name not in SETTINGS for name in given):
        return given  # A default may be there to override part of a parameter.
    defaults = settings_in(version, {"system": system_of(values).name})
    return {name: value for name, value in given.items() if value != defaults.value(name)}


def _given(feed: RecordedSource) -> tuple[TimedCommand, ...]:
    """Return the commands that real servers have had so far."""
    given = (each for each in feed.tape.commands if each.sequence < feed.event_count)
    return tuple(TimedCommand(each.at_us, print_command(each.command)) for each in given)


# --- links ---------------------------------------------------------------------------------------


def write_query(fields: Mapping[str, str]) -> str:
    """Return the query string of a request, whose fields may hold whole links."""
    return urlencode(fields)


def write_link(shared: SharedRun) -> str:
    """Return a link's query string. Raises `CommandRefused` if it would be too long."""
    if len(shared.commands) * len("0:heal") > LINK_CHARACTERS_MAX:  # Spelling thousands takes long.
        raise CommandRefused(
            f"This run has too many commands for a link, which can have {LINK_CHARACTERS_MAX:,} characters. "
            "Use a scenario file instead: it holds everything."
        )
    fields = [f"v={shared.version}"]
    if shared.system != TEXTBOOK.name:
        fields.append(f"system={shared.system}")
    if shared.seed != 1:
        fields.append(f"seed={shared.seed}")
    if shared.settings:
        values = (f"{name}:{print_value(name, value)}" for name, value in shared.settings.items())
        fields.append(f"set={quote_plus(','.join(values), safe=':,/')}")
    if shared.commands:
        fields.append(f"do={';'.join(_spelled(command) for command in shared.commands)}")
        fields.append(f"end={_milliseconds(shared.end_us)}")
        if shared.digest is not None:
            fields.append(f"digest={shared.digest}")
    if shared.recipe is not None:
        fields.append(f"recipe={quote_plus(shared.recipe)}")
    if shared.look_us is not None:
        fields.append(f"look={_milliseconds(shared.look_us)}")
    link = "&".join(fields)
    if len(link) > LINK_CHARACTERS_MAX:
        raise CommandRefused(
            f"This run has too many commands for a link. It would need {len(link):,} characters, and the "
            f"limit is {LINK_CHARACTERS_MAX:,}. Use a scenario file instead: it holds everything."
        )
    return link


def _spelled(command: TimedCommand) -> str:
    place = "" if command.after is None else f"@{command.after}"
    words = _outside_quotes(command.text, {" -> ": "~", " | ": "!", "%": ""})
    return f"{_milliseconds(command.at_us)}{place}:{quote_plus(words, safe='!,/')}"


def _outside_quotes(text: str, replacements: Mapping[str, str]) -> str:
    """Make some replacements in a command, except in the keys and values that it has in quotes."""
    parts = _QUOTED.split(text)
    for old, new in replacements.items():
        parts[::2] = [part.replace(old, new) for part in parts[::2]]
    return "".join(parts)


def _milliseconds(time_us: int) -> str:
    whole, rest = divmod(time_us, 1_000)
    decimals = f"{rest:03d}".rstrip("0")
    return f"{whole}.{decimals}" if decimals else str(whole)


def read_link(query: str) -> SharedRun:
    """Parse a link's query string. Raises `CommandRefused` if it isn't valid. This runs no commands."""
    query = query.removeprefix("?")
    if len(query) > LINK_CHARACTERS_MAX:
        raise CommandRefused(
            f"This link is too long: it has {len(query):,} characters, and the limit is "
            f"{LINK_CHARACTERS_MAX:,}. Use a scenario file instead."
        )
    values = _fields(query)
    version = _version(values)
    try:
        system = system_named(values.get("system", TEXTBOOK.name)).name
    except CommandRefused as problem:
        raise _refusal(str(problem)) from None
    # Checked first, because a truncated link has other errors too.
    if "do" in values and "end" not in values:
        raise _refusal("its end is missing. Was the link cut off? Copy it again.")
    commands = _commands(values["do"]) if "do" in values else ()
    end_us = _end(values, commands)
    seed, settings = _seed(values), _settings(values, system, version)
    look_us, digest, recipe = _look(values, end_us), _digest(values), values.get("recipe") or None
    return SharedRun(system, seed, settings, commands, end_us, look_us, version, digest, recipe)


def _refusal(says: str) -> CommandRefused:
    return CommandRefused(f"Can't open this link: {says}")


def _fault(name: str, says: str) -> CommandRefused:
    return _refusal(f"{name}: {says}")


def _shown(text: str) -> str:
    return repr(text if len(text) <= 40 else f"{text[:39]}…")


def _fields(query: str) -> dict[str, str]:
    values: dict[str, str] = {}
    try:
        pairs = parse_qsl(query, keep_blank_values=True, errors="strict")
    except UnicodeDecodeError:
        raise _refusal("some of its letters are damaged. Copy it again.") from None
    for name, value in pairs:
        if _IGNORED.fullmatch(name):
            continue
        if name in values:
            raise _fault(name, "this field appears twice.")
        values[name] = value
    return values


def _version(values: Mapping[str, str]) -> int:
    """Return the version. It's checked before anything else, because other versions may have other fields."""
    if not values:
        raise _refusal("it's empty. Copy it again.")
    version = values.get("v", str(FIRST_VERSION))
    if not re.fullmatch(r"\d{1,9}", version, re.ASCII):
        raise _fault(
            "v", f"{_shown(version)} isn't a version. Versions are whole numbers, such as {VERSION}."
        )
    if not FIRST_VERSION <= int(version) <= VERSION:
        age = "a newer" if int(version) > VERSION else "an older"
        raise _refusal(
            f"it was made for {age} version of this page (v={int(version)}). This page reads v={VERSION}."
        )
    for name in values:
        if name not in FIELDS:
            raise _refusal(f"there's no field {_shown(name)}. Fields: {', '.join(FIELDS)}.")
    return int(version)


def _digest(values: Mapping[str, str]) -> str | None:
    """Return the digest. One that was cut short is ignored, because the rest of the link is whole."""
    text = values.get("digest", "").lower()
    if not re.fullmatch(f"[0-9a-f]{{0,{DIGITS}}}", text):
        raise _fault("digest", f"{_shown(text)} isn't a digest. Copy the link again, or remove this field.")
    return text if len(text) == DIGITS and "end" in values else None


def _seed(values: Mapping[str, str]) -> int:
    text = values.get("seed", "1")
    if not re.fullmatch(r"\d{1,16}", text, re.ASCII):
        raise _fault("seed", f"{_shown(text)} isn't a seed. Use a whole number, such as 7.")
    try:
        return check_seed(int(text))
    except CommandRefused as problem:
        raise _refusal(str(problem)) from None


def _settings(values: Mapping[str, str], system: str, version: int) -> dict[str, str | int | bool]:
    if "set" not in values:
        return {}
    spoken: dict[str, str] = {}
    for item in re.split(r",(?=[^,]*:)", values["set"]):  # A value may have commas, too: splits:g,p.
        name, colon, value = item.partition(":")
        if not colon:
            raise _fault("set", f"{_shown(item)} isn't a setting. Write name:value, such as nodes:5.")
        if name in spoken:
            raise _fault("set", f"{_shown(name)} appears twice.")
        spoken[name] = value
    try:
        stored = read_settings(spoken, system, version, is_saved=True)
    except CommandRefused as problem:
        raise _fault("set", str(problem)) from None
    return _without_defaults(stored, version)


def _time(field_name: str, text: str) -> int:
    match = _TIME.fullmatch(text)
    time_us = int(match[1]) * 1_000 + int((match[2] or "").ljust(3, "0")) if match else read_time(text)
    if time_us is None:
        raise _fault(field_name, f"{_shown(text)} isn't a time. Write 1500 (milliseconds) or 1.5s.")
    if time_us > LIMITS.time_us_max:
        raise _fault(field_name, f"{_shown(text)} is too long. A run can last a day at most.")
    return time_us


def _commands(text: str) -> tuple[TimedCommand, ...]:
    commands: list[TimedCommand] = []
    ends = [match.start() for match in _SEMICOLON.finditer(text) if match[1]]
    for item in (text[before + 1 : end] for before, end in pairwise([-1, *ends, len(text)])):
        moment, colon, words = item.partition(":")
        if not colon:
            raise _fault("do", f"{_shown(item)} has no time. Write it before the command: 1000:kill+A.")
        at, sign, event = moment.partition("@")
        if sign and not re.fullmatch(r"\d{1,9}", event, re.ASCII):
            raise _fault("do", f"{_shown(event)} isn't an event's number, which must follow @.")
        at_us = _time("do", at)
        if commands and at_us < commands[-1].at_us:
            raise _fault("do", f"{_shown(item)} comes after a later command. Put commands in order of time.")
        try:
            action = parse_saved(_outside_quotes(words, {"~": " -> ", "!": " | "}))
        except CommandRefused as problem:
            raise _fault("do", f"{_shown(words)}: {problem}") from None
        if not isinstance(action, Command):
            raise _fault(
                "do", f"{_shown(words)} works only in a scenario file. A link can only have commands."
            )
        commands.append(TimedCommand(at_us, print_command(action), int(event) if sign else None))
    return tuple(commands)


def _end(values: Mapping[str, str], commands: tuple[TimedCommand, ...]) -> int:
    end_us = _time("end", values.get("end", "0"))
    if commands and end_us < commands[-1].at_us:
        raise _fault("end", "it's before the last command. Was the link cut off? Copy it again.")
    return end_us


def _look(values: Mapping[str, str], end_us: int) -> int | None:
    if "look" not in values:
        return None
    look_us = _time("look", values["look"])
    if "end" in values and look_us > end_us:
        raise _fault("look", "it's after the end of the run.")
    return look_us


# --- scenarios -----------------------------------------------------------------------------------


def scenario_of(shared: SharedRun, title: str, about: str = "") -> Scenario:
    """Return a scenario that replays a shared run to its end.

    Raises `CommandRefused` if the run has too many commands for a scenario."""
    if len(shared.commands) >= LINES_MAX:
        raise CommandRefused(
            f"This run has {len(shared.commands):,} commands, and a scenario file can hold only "
            f"{LINES_MAX - 1:,}."
        )
    lines = [
        ScriptLine(command.text, parse(command.text), number, command.at_us, command.after)
        for number, command in enumerate(shared.commands, 1)
    ]
    if shared.commands or shared.end_us:
        wait = Wait(max(0, shared.end_us - (shared.commands[-1].at_us if shared.commands else 0)))
        lines.append(ScriptLine(print_command(wait), wait, len(lines) + 1))
    settings = read_settings({}, shared.system, shared.version) | dict(shared.settings)
    return Scenario(title, about, shared.seed, settings, tuple(lines), version=shared.version)


def describe(shared: SharedRun) -> str:
    """Return a sentence that describes a link's contents."""
    texts = {command.text for command in shared.commands}
    off = [
        name for name in SAFETY_SWITCHES if shared.settings.get(name) is False or f"set {name} off" in texts
    ]
    count = len(shared.commands)
    # It names no seed or settings: most of those are the playground's own, and nobody chose them.
    sentence = f"This link has {counted(count, 'command') if count else 'no commands'}"
    if count:
        sentence += f" over {timestamp(shared.end_us)}"
    if shared.system != TEXTBOOK.name:
        sentence += f" in {system_named(shared.system).title}"
    return f"{sentence}{'; the run is modified: ' + ', '.join(off) + ' off' if off else ''}."
