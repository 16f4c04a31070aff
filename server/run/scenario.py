"""Scenario files: a title, a seed, settings, and a script of commands, waits and expectations.

A file is read and checked in full before anything runs. Errors name the file, the line and the field.
`ScriptPlayer` plays a script in short stretches, so that the command line, rooms and lessons can all use it.
"""

from __future__ import annotations

import re
import sys
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

import yaml

from server.cluster.commands import Command, CommandRefused
from server.cluster.settings import LIMITS, SETTINGS, Settings
from server.files.text import FILE_BYTES_MAX as FILE_BYTES_MAX
from server.files.text import UnreadableFile
from server.files.text import load_text as load_text
from server.files.yaml_reader import (
    DIGITS_MAX,
    appears_twice,
    as_number,
    as_written,
    at_line_of,
    in_file,
    reading_yaml,
)
from server.files.yaml_repairs import ODD_SPACES, without_curly_quotes
from server.language import (
    Directive,
    Expect,
    ExpectRefusal,
    Expression,
    Wait,
    WaitUntil,
    parse,
    parse_saved,
    print_time,
    print_value,
    read_setting,
    read_time,
    script_text,
)
from server.language.settings import StaticSetting
from server.language.words import TwoReadings
from server.run.part import PartOfRun
from server.run.recording import FORMAT, SUFFIX, Recording, read_line
from server.systems import TEXTBOOK, System, system_named, system_of
from server.systems.versions import FIRST_VERSION, VERSION, read_version, settings_in
from server.view.state import StateProjection
from server.work import Work, finish

if TYPE_CHECKING:
    from server.run.run import Run

Parser = Callable[[str], Command | Directive]

RECORDING_BYTES_MAX = 32 * 1024 * 1024
ENTRIES_PER_PIECE = 50
LINES_MAX = 2_000
"""The most lines in a script."""
WATCHED_MAX = 48
"""The most uses of `ever`, `always` and `held` in a script: each is evaluated after every event."""
WEIGHT_MAX = 10_000
"""The highest weight of one condition, and of all watched ones together: about 10 ms."""
SEED_MAX = 2**53
"""The largest seed: the largest whole number that JavaScript can handle exactly."""


@dataclass(frozen=True, slots=True)
class ScriptLine:
    """One line of a script. It's due at `at_us`, or as soon as the previous line is done if that's `None`."""

    text: str
    action: Command | Directive
    entry: int
    """Its entry in the file, counted from 1."""
    at_us: int | None = None
    after: int | None = None
    """The event right after which it's due, if there are several at `at_us`."""
    caption: str = ""
    """In a plain lesson, the author's words about this wait."""
    refusal: str = ""
    """If the line stands for a change that real servers refuse, the reason. It changes nothing."""


@dataclass(frozen=True, slots=True)
class Scenario:
    """A scripted run."""

    title: str = "Untitled"
    about: str = ""
    seed: int = 1
    settings: dict[str, str | int | bool] = field(default_factory=dict)
    """Stored values by public name, already checked. They include `system` and its parameters, so that
    whatever can vary a setting can also vary the system."""
    script: tuple[ScriptLine, ...] = ()
    tape: Recording | None = None
    """The events of real servers, if the run plays those instead of simulating."""
    version: int = FIRST_VERSION
    """The version whose defaults apply to whatever `settings` leaves out."""
    stops: tuple[int, ...] = ()
    """The number of lines before each `stop`, where a presenter's clicker takes over."""
    source: str = field(default="", compare=False, repr=False)
    """The text of its file, if that has a `predict` block. Only slides read the block."""

    @property
    def first_settings(self) -> Settings:
        """All settings that the run starts with. Raises `CommandRefused` if they don't fit together."""
        return settings_in(self.version, self.settings)

    @property
    def system(self) -> str:
        """The name of the system that the cluster imitates."""
        return system_of(self.settings).name

    @property
    def warning(self) -> str | None:
        """A sentence about the first line that's skipped, if there is one."""
        said = (
            f"Entry {line.entry} of the script is skipped. {line.refusal}"
            for line in self.script
            if line.refusal
        )
        return next(said, None)

    @property
    def printed_settings(self) -> dict[str, str]:
        """The settings as a file has them."""
        return {name: print_value(name, value) for name, value in self.settings.items() if name != "system"}


def load_scenario(path: Path) -> Scenario:
    """Read a scenario file. Raises `CommandRefused` with the file's name, the field and the reason."""
    if path.suffix.lower() == SUFFIX:
        return read_recording(load_text(path, RECORDING_BYTES_MAX), path.name)
    return read_scenario(load_text(path), path.name)


def load_scene(path: Path) -> Scenario:
    """Do what `load_scenario` does, but read the script as a lesson's: it means what it meant when saved."""
    if path.suffix.lower() == SUFFIX:
        return load_scenario(path)
    return finish(reading_scenario(load_text(path), path.name, read=parse_saved))


def begin_recording(fields: Mapping[str, Any]) -> tuple[Scenario, Recording]:
    """Return a scenario with these fields and its empty recording. Raises `CommandRefused`."""
    scenario = finish(building_scenario(fields, tuple(FORMAT)))
    tape = Recording(system_of(scenario.settings), scenario.first_settings)
    return replace(scenario, tape=tape), tape


def read_recording(text: str, name: str) -> Scenario:
    """Read a recorded real run, as `recording.py` describes it. Errors refer to it as `name`."""
    first, *lines = text.strip().split("\n")
    number = 1
    try:
        if not FORMAT.items() <= (fields := read_line(first)).items():
            raise CommandRefused("this isn't a recording that this version can play.")
        scenario, tape = begin_recording(fields)
        for line in lines:
            number += 1
            tape.add(read_line(line))
    except CommandRefused as problem:
        raise CommandRefused(f"{name}, line {number}: {problem}") from None
    projection = StateProjection(scenario.seed)
    with suppress(LookupError, TypeError, ValueError, AttributeError):
        for event in tape.trace:
            projection.observe(event)
        if projection.state["nodes"]:
            return scenario
    raise CommandRefused(f"{name}: its events don't fit together. Record the run again.")


def write_recording(scenario: Scenario) -> Iterator[str]:
    """Return the lines that `read_recording` reads. Raises `CommandRefused` for a simulated run."""
    if scenario.tape is None:
        raise CommandRefused("Only real servers need a recording. Download this run's scenario file instead.")
    fields = {"title": scenario.title, "about": scenario.about, "system": scenario.system}
    return scenario.tape.lines({**fields, "settings": scenario.printed_settings})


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
        scenario = yield from building_scenario(document, ("predict",), is_saved=is_saved, read=read)
    return replace(scenario, source=text) if "predict" in document else scenario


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
    for field_name in (
        "title",
        "about",
        "settings",
        "script",
    ):  # Left empty, or commented out.
        if document.get(field_name, "") is None:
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
    known = dict.fromkeys(("title", "about", "system", "seed", "settings", "script", "version", *others))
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
    with at_line_of(document, "settings"):
        settings = read_settings(document.get("settings", {}), system.name, version, is_saved=is_saved)
    return Scenario(
        title=read_text(document, "title", "Untitled"),
        about=read_text(document, "about", ""),
        seed=seed,
        settings=settings,
        script=script,
        version=version,
        stops=stops,
    )


def write_scenario(scenario: Scenario, comment: str = "") -> str:
    """Return a scenario as YAML, the inverse of `read_scenario`."""
    return "".join(scenario_pieces(scenario, comment))


def scenario_pieces(scenario: Scenario, comment: str = "") -> Iterator[str]:
    """Yield the text of `write_scenario` in pieces that each take a few milliseconds."""
    document: dict[str, Any] = {"version": scenario.version, "title": scenario.title}
    if scenario.about:
        document["about"] = scenario.about
    document["system"] = scenario.system
    document["seed"] = scenario.seed
    if scenario.printed_settings:
        document["settings"] = scenario.printed_settings
    entries: list[Any] = []
    for line in scenario.script:
        timed = {} if line.at_us is None else {"at": print_time(line.at_us)}
        placed = {} if line.after is None else {"after": line.after}
        entries.append({**timed, **placed, "do": line.text} if timed else line.text)
    # A list without any mapping is written on one line, so each piece needs one.
    size = ENTRIES_PER_PIECE if all(isinstance(each, dict) for each in entries) else len(entries)
    if entries:
        document["script"] = entries[:size]
    remarks = "".join(f"# {line}\n" for line in comment.splitlines())
    # Only some YAML readers treat the first three as line breaks, and ours may take the others for spaces.
    is_plain = not any(sign in scenario.title + scenario.about for sign in f"\x85\u2028\u2029{ODD_SPACES}")

    def dump(part: object) -> str:
        return yaml.safe_dump(
            part, sort_keys=False, allow_unicode=is_plain, default_flow_style=None, width=1_000
        )

    yield remarks + dump(document)
    for start in range(size, len(entries), size):
        yield dump(entries[start : start + size])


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


def read_settings(
    mapping: Any, system: str | None = TEXTBOOK.name, version: int = VERSION, *, is_saved: bool = False
) -> dict[str, str | int | bool]:
    """Convert settings as written (`flush: 50ms`, `idempotent-retries: off`) to stored values.

    If the system isn't known yet, pass None: the values are then checked together when their run starts.
    With `is_saved`, a number with two readings has the one that earlier releases gave it."""
    if not isinstance(mapping, Mapping):
        raise CommandRefused("settings: this must be a mapping from setting to value.")
    values: dict[str, str | int | bool] = {"system": system} if system and system != TEXTBOOK.name else {}
    lines: dict[str, int] = getattr(mapping, "lines", {})
    first_lines: dict[str, int] = {}
    for name, value in mapping.items():
        # A value such as 2.000 keeps its digits, so that the language can ask which number is meant.
        digits = as_written(mapping, name) if isinstance(value, float) else ""
        text = digits if re.fullmatch(r"\d+\.\d{3}", str(digits)) else value
        with at_line_of(mapping, name):
            word = read_word(text, f"settings: {_shown(name)}")
            spoken, stored = _setting(read_word(name, "settings"), word, system_of(values), is_saved)
            if name in lines:
                if spoken in first_lines:
                    raise CommandRefused(appears_twice(spoken, first_lines[spoken], lines[name]))
                first_lines[spoken] = lines[name]
        values[spoken] = stored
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


def _script(entries: Any, read: Parser) -> Work[tuple[tuple[ScriptLine, ...], tuple[int, ...]]]:
    """Return a script's lines, and how many of them come before each `stop`."""
    if not isinstance(entries, list) or len(entries) > LINES_MAX:
        raise CommandRefused(
            f"script: this must be a list of at most {LINES_MAX} commands, each after a dash and a space."
        )
    lines: list[ScriptLine] = []
    stops = []
    watched = weight = 0
    for number, entry in enumerate(entries, 1):
        if entry == "stop":
            stops.append(len(lines))
            continue
        with at_line_of(entries, number - 1):
            fresh = yield from _lines(number, entry, LINES_MAX - len(lines), read)
            lines += fresh
            for expression in (_condition(line) for line in fresh):
                if expression is not None and expression.watched:
                    watched, weight = watched + len(expression.watched), weight + expression.weight
            if watched > WATCHED_MAX or weight > WEIGHT_MAX:
                raise CommandRefused(
                    f"script, entry {number}: there are too many conditions with ever, always or held. Each "
                    f"is checked after every event, so a script can have {WATCHED_MAX}, or fewer if they "
                    "search through operations. Remove some."
                )
    return tuple(lines), tuple(stops)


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
            line = ScriptLine(script_text(command, action), action, number, at_us, after)
            condition = _condition(line)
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


@dataclass(slots=True)
class Expectation:
    """The result of an `expect` or a `wait until`."""

    text: str
    held: bool
    line: int = 0
    """Its line in the script, counted from 0."""
    remark: str = ""
    """For an `expect refusal`: the refusal, or a sentence that says there was none."""


def _condition(line: ScriptLine) -> Expression | None:
    """Return the condition of a line, or None if the line is a command."""
    return line.action.expression if isinstance(line.action, WaitUntil | Expect) else None


def _of_its_own(line: ScriptLine) -> ScriptLine:
    """Return the line with a fresh condition, which remembers nothing yet."""
    condition = _condition(line)
    return (
        replace(line, action=parse_saved(line.text)) if condition is not None and condition.watched else line
    )


class ScriptPlayer(PartOfRun):
    """The player of a script on a run. Nothing is played until you call `advance`."""

    def __init__(self, run: Run, script: tuple[ScriptLine, ...]) -> None:
        super().__init__(run)
        # `ever`, `always` and `held` have a memory, so each run needs conditions of its own.
        self.script = tuple(_of_its_own(line) for line in script)
        self.next_line = 0
        """How many lines are done."""
        self.is_refused = False
        """True if the cluster refused a command, which ends the script."""
        self.expectations: list[Expectation] = []
        self._wake_us: int | None = None
        """The latest end of the current `wait` or `wait until`."""
        self._asked_at = -1
        """How many events there were when the current `wait until` was last checked."""
        self._is_late = False
        """True if the event that a line follows has already happened, but the line's time hasn't come."""
        for line in self.script:
            if (condition := _condition(line)) is not None:
                run.watch(condition)

    @property
    def is_done(self) -> bool:
        """True once every line has been played or one was refused."""
        return self.is_refused or self.next_line >= len(self.script)

    def advance(self, until_us: int, steps_max: int | None = None) -> None:
        """Play what's due up to `until_us`, or at most `steps_max` lines and events.

        The run must come out the same, however it's split into calls. Raises `CommandRefused`, naming the
        line, if the cluster refuses a command.
        """
        try:
            left = sys.maxsize if steps_max is None else steps_max
            while left > 0 and not self.is_done:
                steps = self.run.play_batch(until_us, left) if left > 1 else 0
                if not steps and not self._step(until_us):
                    return
                left -= steps or 1
        except CommandRefused:
            self.is_refused = True
            raise

    @property
    def idle_until_us(self) -> int:
        """Up to then, the script only lets the cluster run. It's -1 if the script looks at every event."""
        if self.is_done:
            return LIMITS.time_us_max
        line = self.script[self.next_line]
        if self._wake_us is None:
            return (line.at_us or 0) - 1
        return self._wake_us if isinstance(line.action, Wait) else -1

    def next_at_us(self) -> int | None:
        """Return when the script is next due, or None if it's done."""
        if self.is_done:
            return None
        line = self.script[self.next_line]
        if self._wake_us is None:
            return max(self.run.now_us, line.at_us or 0)
        has_to_ask = isinstance(line.action, WaitUntil) and self._asked_at != self.run.event_count
        return self.run.now_us if has_to_ask else self._wake_us

    def _step(self, until_us: int) -> bool:
        """Play one line, or one event of the cluster while a line waits.

        Return False if neither is due by `until_us`.
        """
        if self.is_done:
            return False
        line, action = self.script[self.next_line], self.script[self.next_line].action
        if line.at_us is not None and self._wake_us is None and not self._is_placed(line, line.at_us):
            has_stepped = self._go_on(line.at_us, until_us)
            if has_stepped is not None:
                return has_stepped
        if isinstance(action, Wait | WaitUntil):
            if self._wake_us is None:
                time_us = action.time_us if isinstance(action, Wait) else action.within_us
                self._wake_us = self.run.now_us + time_us
            # A condition is checked at the start, after every event and at the end of the wait.
            if isinstance(action, Wait) or not self._holds(action.expression):
                has_stepped = self._go_on(self._wake_us, until_us)
                if has_stepped is not None:
                    return has_stepped
                if isinstance(action, WaitUntil) and not self.run.holds(action.expression):
                    self.expectations.append(Expectation(line.text, False, self.next_line))
        else:
            self._play(line, action)
        self._wake_us, self._asked_at, self._is_late = None, -1, False
        self.next_line += 1
        return True

    def _go_on(self, moment_us: int, until_us: int) -> bool | None:
        """Let one thing happen in the cluster before `moment_us`, and return True.

        Return None if that moment has come, or False if it comes after `until_us`.
        """
        end_us = min(moment_us, until_us)
        next_us = self.run.simulation.next_at_us()
        if next_us is not None and next_us <= end_us:
            self.run.step_cluster()
            return True
        self.run.pass_time(end_us)
        return None if moment_us <= until_us else False

    def _is_placed(self, line: ScriptLine, at_us: int) -> bool:
        """Return whether a timed line is due now, right after its event and before others at that time."""
        now_us = self.run.now_us
        if at_us < now_us:
            at_s, now_s = at_us / 1e6, now_us / 1e6
            raise CommandRefused(
                f"script, entry {line.entry} ({line.text!r}): this is due at {at_s:g} s, but it's already "
                f"{now_s:g} s. Put it earlier in the script."
            )
        if line.after is None or self.run.event_count <= line.after:
            return False
        self._is_late = self._is_late or now_us < at_us
        return not self._is_late

    def _play(self, line: ScriptLine, action: Command | Directive) -> None:
        if isinstance(action, Expect):
            text = line.text.removeprefix("expect ")
            self.expectations.append(Expectation(text, self.run.holds(action.expression), self.next_line))
            return
        if isinstance(action, ExpectRefusal):
            self.expectations.append(self._try(line.text.removeprefix("expect "), action))
            return
        try:
            self.run.execute(action)
        except CommandRefused as problem:
            raise CommandRefused(f"script, entry {line.entry} ({line.text!r}): {problem}") from None

    def _try(self, text: str, action: ExpectRefusal) -> Expectation:
        """Give a command that should be refused. If it isn't, it takes effect like any other."""
        try:
            self.run.execute(parse(action.line, self.run.system))
        except CommandRefused as problem:
            return Expectation(
                text, action.says.lower() in str(problem).lower(), self.next_line, str(problem)
            )
        return Expectation(text, False, self.next_line, "The command was carried out.")

    def _holds(self, expression: Expression) -> bool:
        """Return whether a condition holds; checked at most once per event."""
        if self._asked_at == self.run.event_count:
            return False
        self._asked_at = self.run.event_count
        return self.run.holds(expression)
