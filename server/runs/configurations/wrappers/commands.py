"""Finds settings in the commands that change a running server, such as `ALTER SYSTEM` and `CONFIG SET`."""

from __future__ import annotations

import json
import re
import shlex
from dataclasses import dataclass, field
from itertools import pairwise

from server.runs.configurations import syntax
from server.runs.configurations.meaning import UNTIL_RESTART
from server.runs.configurations.servers import kafka, kafka_nodes
from server.runs.configurations.syntax import MYSQL_SCOPE, PROGRAM_PATH, SETTING_COMMAND, SettingLine, fault
from server.runs.configurations.wrappers import scripts
from server.work import Work

COMMAND_CHARACTERS_MAX = 4_000
SETTINGS_MAX = 500

_NO_SETTING = re.compile(
    r"-++$|(?:ALTER SYSTEM|(?:CREATE|ALTER) ROLE|GRANT|pg_reload_conf|t|\(1 row\)|OK|BGSAVE) *+$"
    r"|Query OK|Completed updating|INFO\b"
    rf"|CONFIG (?:GET|REWRITE)|{PROGRAM_PATH}(?:patronictl|redis-cli|kafka-(?:configs|topics)(?:\.sh)?) ",
    re.IGNORECASE | re.MULTILINE,
)
"""The comments, checks and replies that come with such commands."""
_QUOTED = (
    r"""'[^']*+'|"[^"]*+"|`[^`]*+`|\$\w*+\$(?s:.*?)(?:\$\w*+\$|\Z)"""
    r"|(?i:DELIMITER) ++[^;\s](?s:.*?)(?:(?i:DELIMITER) ++(?=;)|\Z)"
)
"""Text, a name, or the body of a function. A semicolon in these doesn't end the statement."""
_COMMENT = r"--.*|/\*(?s:.*?)(?:\*/|\Z)"
_SQL = re.compile(rf"((?>{_QUOTED}|{_COMMENT}|[^;\\])*+)(?:;|\\\w*+)?")
_SQL_COMMENT = re.compile(rf"({_QUOTED})|{_COMMENT}")
_ROW = re.compile(r"(/\*(?s:.*?)(?:\*/;?|\Z)|(?>\\\n|.)*+)")
_SPACE = re.compile(r"\s*+")
_VALUE = r"""(?:'(?>[^']|'')*+'|"[^"]*+"|[\w.+-]++)"""
_ALTER = re.compile(rf'"?([\w.]++)"?\s*+(?:=|TO\b)\s*+({_VALUE}(?>\s*+,\s*+{_VALUE})*+)', re.IGNORECASE)
_ASSIGNMENT = re.compile(rf"{MYSQL_SCOPE}?`?([\w.]++)`?\s*+:?=\s*+({_VALUE})\s*+(?:,\s*+|$)", re.IGNORECASE)
_EXAMPLES = {
    "postgresql": "ALTER SYSTEM SET name = 'value';",
    "mysql": "SET GLOBAL name = value;",
    "redis": "CONFIG SET name value",
    "patroni": "patronictl edit-config --set name=value",
    "kafka": "kafka-configs.sh --alter --add-config name=value",
}


@dataclass
class PastedCommands:
    """The settings that a text's commands leave behind."""

    kind: str
    """A key of `FORMATS`."""
    first_line: int
    lines: list[SettingLine] = field(default_factory=list)
    numbers: set[int] = field(default_factory=set)
    """The lines that the commands take up, with their checks and replies."""
    unclear_line: int = 0
    """A statement that affects replication in a way that we don't read."""
    is_rewritten: bool = False
    """True if Redis is told to write its settings into its file."""
    rest: str = ""
    """The text without the commands. No line changes its number."""

    @property
    def changes_only_brokers(self) -> bool:
        """True if one of Kafka's settings is changed for the brokers, and not for the topic."""
        of_topic = {line.name for line in self.lines if line.section != kafka_nodes.STORED}
        return self.kind == "kafka" and any(line.name not in of_topic for line in self.lines)


def commands_in(text: str) -> Work[PastedCommands | None]:
    """Return a text's commands. If all are indented, they're a script in another file, and don't count."""
    starts = r"(?:^|;)[ \t]*+" if scripts.language_of(text) else "^"
    for row in re.finditer(starts, text, re.MULTILINE):
        yield
        if change := SETTING_COMMAND.match(text, row.end()):
            number = text.count("\n", 0, row.end()) + 1
            return (yield from _read(text, PastedCommands(str(change.lastgroup), number)))
    return None


def _read(text: str, found: PastedCommands) -> Work[PastedCommands]:
    rest, position, number = [], 0, 1
    while (space := _SPACE.match(text, position)) and (start := space.end()) < len(text):
        yield
        number += space[0].count("\n")
        change = SETTING_COMMAND.match(text, start)
        is_aside = not change and (_NO_SETTING.match(text, start) or scripts.HARMLESS.match(text, start))
        is_other_sql = not is_aside and found.kind != "redis" and scripts.OTHER_SQL.match(text, start)
        is_sql = change.lastgroup in ("postgresql", "mysql") if change else is_other_sql
        whole = (_SQL if is_sql else _ROW).match(text, start)
        assert whole is not None
        if change:
            yield from _apply(found, change, whole[1], number)
        elif is_sql and scripts.AFFECTS_REPLICATION.match(whole[1]):
            found.unclear_line = found.unclear_line or number
        elif is_sql and any(SETTING_COMMAND.match(row.strip()) for row in whole[1].split("\n")):
            raise fault("this statement runs into the next one. End it with a semicolon.", number)
        found.is_rewritten = not change and (found.is_rewritten or "CONFIG REWRITE" in whole[1].upper())
        breaks = whole[0].count("\n")
        if change or is_sql or is_aside:
            found.numbers.update(range(number, number + breaks + 1))
            rest += [space[0], "\n" * breaks]
        else:
            rest += [space[0], whole[0]]
        position, number = whole.end(), number + breaks
    found.rest = "".join(rest)
    if found.kind == "kafka":
        if len({line.section for line in found.lines} - {kafka_nodes.STORED}) > 1:
            raise fault("these commands change several topics. Paste those for only one.", found.first_line)
        # A topic overrides the brokers' default.
        found.lines.sort(key=lambda line: line.section != kafka_nodes.STORED)
    return found


def _apply(found: PastedCommands, change: re.Match[str], command: str, number: int) -> Work[None]:
    if change.lastgroup != found.kind:
        raise fault("this command is for another program than the first. Paste them separately.", number)
    if len(found.lines) >= SETTINGS_MAX:
        raise fault(f"these commands change over {SETTINGS_MAX} settings. Paste only a part of them.", number)
    if len(command) > COMMAND_CHARACTERS_MAX:
        raise fault("this command is too long. Check that it ends where it should.", number)
    start, arguments = change[0].upper(), command[len(change[0]) :]
    try:
        match found.kind:
            case "postgresql":
                _alter_system(found, _without_comments(arguments), start.endswith("RESET"), number)
            case "mysql":
                found.lines += _set_global(_without_comments(arguments), "PERSIST" in start, number)
            case "redis":
                found.lines += _config_set(arguments, number)
            case "kafka":
                _kafka_configs(found, _shell_words(command), number)
            case _:
                found.lines += yield from _patronictl(_shell_words(command), number)
    except ValueError:
        says = f"we can't read this command. Give each setting a plain value, as in {_EXAMPLES[found.kind]}"
        raise fault(says, number) from None


def _without_comments(sql: str) -> str:
    return _SQL_COMMENT.sub(r"\1", sql).strip()


def _unquoted(value: str) -> str:
    return value[1:-1].replace("''", "'") if value[0] in "'\"" else value


def _shell_words(command: str) -> list[str]:
    """Split a command line, with `--option=value` as two words."""
    words = shlex.split(command.replace("\\\n", " "), comments=True)
    return [part for word in words for part in (word.split("=", 1) if word.startswith("--") else [word])]


def _alter_system(found: PastedCommands, arguments: str, is_reset: bool, number: int) -> None:
    setting = _ALTER.fullmatch(f"{arguments} TO DEFAULT" if is_reset else arguments)
    if setting is None:
        raise ValueError
    name = setting[1].lower()
    if setting[2].upper() == "DEFAULT":  # The file's value counts again.
        found.lines = [line for line in found.lines if name not in (line.name, "all")]
    else:
        value = ", ".join(map(_unquoted, re.findall(_VALUE, setting[2])))
        found.lines.append(SettingLine(number, name, value))


def _set_global(arguments: str, persists: bool, number: int) -> list[SettingLine]:
    lines: list[SettingLine] = []
    note = "" if persists else UNTIL_RESTART
    while arguments or not lines:
        setting = _ASSIGNMENT.match(arguments)
        if setting is None or setting[2].upper() == "DEFAULT":
            raise ValueError
        lines.append(SettingLine(number, setting[1].lower(), _unquoted(setting[2]), "mysqld", note=note))
        arguments = arguments[setting.end() :]
    return lines


def _config_set(arguments: str, number: int) -> list[SettingLine]:
    if not (words := syntax.redis_words(arguments)):
        raise ValueError
    lines = []
    for name, value in zip(map(str.lower, words[::2]), words[1::2], strict=True):
        if name == "save" and value:  # In a file these lines add up, but the command replaces them.
            texts = ['""', value]
        else:
            texts = [value if re.fullmatch(r"[\w.-]+", value) else json.dumps(value)]
        lines += [SettingLine(number, name, text, note=UNTIL_RESTART) for text in texts]
    return lines


def _kafka_configs(found: PastedCommands, words: list[str], number: int) -> None:
    """Note the added settings. Those of a topic have its name as their section."""
    lines, options = [], dict(pairwise(words))
    section = options.get("--entity-name" if options.get("--entity-type") == "topics" else "--topic", "")
    for option, settings in pairwise(words):
        if option == "--add-config":
            for setting in re.findall(r"(?>\[[^\[\]]*+\]|[^,])++", settings):
                name, value = setting.split("=", 1)
                lines.append(
                    SettingLine(number, name.strip(), value.strip("[] "), section or kafka_nodes.STORED)
                )
    if not lines or "--delete-config" in words:
        raise ValueError
    # A running cluster takes only these. One broker's own value is refused, or unknown to the controller.
    is_one_brokers = not section and options.keys() & {"--broker", "--entity-name"}
    changeable = () if is_one_brokers else (kafka_nodes.MINIMUM, kafka_nodes.UNCLEAN, kafka.FLUSH)
    lines = kafka.of_topic(lines) if section else lines
    if any(line.name in kafka.NAMES and line.name not in changeable for line in lines):
        found.unclear_line = found.unclear_line or number
    found.lines += lines


def _patronictl(words: list[str], number: int) -> syntax.Reading:
    if "edit-config" not in words:
        words = ["--set", "pause=true" if "pause" in words else "pause=false"]
    lines = []
    for option, setting in pairwise(words):
        if option in ("-s", "--set", "-p", "--pg"):
            name, value = setting.split("=", 1)
            section = "postgresql.parameters"
            if option in ("-s", "--set"):
                section, _, name = name.rpartition(".")
            for line in (yield from syntax.embedded(syntax.read_yaml, f"{name}: {value}", number, False)):
                lines.append(line._replace(section=f"{section}.{line.section}".strip(".")))
    if not lines or {"--apply", "--replace"} & set(words):
        raise ValueError
    return lines
