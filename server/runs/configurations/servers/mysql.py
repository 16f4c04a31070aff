"""The rules of MySQL and MariaDB for options, from their my_getopt.c."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.configurations import hazards
from server.runs.configurations.meaning import Meaning, Misspellings
from server.runs.configurations.pasted import UNFILLED
from server.runs.configurations.servers.postgresql import BY_HAND
from server.runs.configurations.syntax import INCLUDE, SettingLine, fault
from server.simulator.systems import SYSTEMS
from server.simulator.systems.parameters import AmountParameter
from server.work import Work

LOAD_PLUGIN = "plugin_load_add"
_GROUPS = {
    "mysql": re.compile(r"|mysqld|server|mysql_cluster|mysqld-(\d{1,2}\.\d{1,2})"),
    "mariadb": re.compile(
        r"|mysqld|server|mariadbd?|client-server|galera|(?:mysqld|mariadbd?)-(\d{1,2}\.\d{1,2})"
    ),
}
"""The groups that each server reads. A version in a group's name must be the server's own."""
_MARIADB_GROUP = re.compile(r"mariadb|galera|client-(?:server|mariadb)")
_MARIADB_OPTION = re.compile(
    r"gtid_(?:strict|domain|ignore)|aria_|log_basename|slave_parallel_(?:threads|mode)|init_rpl"
)
_MYSQL_OPTION = re.compile(
    r"gtid_mode|enforce_gtid|rpl_semi_sync_(?:source|replica|master_wait_for)|pxc_|group_replication|mysqlx|super_read"
)
_OPTION = re.compile(r"((?>(?:loose|skip|disable|enable)_)*+)(.*)", re.DOTALL)
_NUMBER = re.compile(r"\s*+(?>([-+]?[0-9]{1,30}+))?+(?:([kmgtpe]).*)?", re.IGNORECASE)
_SEMI_SYNC = re.compile(r"rpl_semi_sync_(master|source|slave|replica)_")
_OTHER_NAME = {"master": "source", "slave": "replica", "source": "master", "replica": "slave"}
_REPLICATION = re.compile(
    r"server_id|log_bin$|relay_log|gtid_|rpl_|replicate_|log_(?:slave|replica)_|report_host"
)
_FILTER = re.compile(r"binlog_(?:do|ignore)_db|replicate_(?:wild_)?(?:do|ignore)_(?:db|table)")
_FLUSHES = ("sync_binlog", "innodb_flush_log_at_trx_commit")
_NUMBERS = ("server_id", *_FLUSHES)
_CHOICES = {
    "gtid_mode": ("OFF", "OFF_PERMISSIVE", "ON_PERMISSIVE", "ON"),
}
_UNMODELLED = {
    "Galera": re.compile(r"wsrep_(?:provider|cluster_address|new_cluster)$|pxc_"),
    "Group Replication": re.compile(
        r"group_replication_(?:group_name|group_seeds|local_address|start_on_boot)"
    ),
    "NDB Cluster": re.compile(r"ndbcluster$|ndb_connectstring"),
}
_MISSPELLINGS = Misspellings(name for system in _GROUPS for name in SYSTEMS[system].parameters)
_NUMBER_LIMIT = 2**64


class _Option(NamedTuple):
    """A line without its prefixes."""

    line: SettingLine
    name: str
    value: str | None
    is_loose: bool
    is_skipped: bool


def _option(line: SettingLine) -> _Option:
    """Apply the prefixes. Only the last one can turn an option on or off, and `=0` reverses it."""
    found = _OPTION.fullmatch(line.name.lower().replace("-", "_"))
    assert found is not None
    prefixes, name, value = found[1].split("_")[:-1], found[2], line.value
    if prefixes and prefixes[-1] != "loose":
        value = "1" if (prefixes[-1] == "enable") != (value == "0") else "0"
    name = name.removeprefix("plugin_") if name.startswith("plugin_rpl_semi") else name
    is_skipped = value == "0" and prefixes[-1:] not in ([], ["loose"])
    # Listed without its prefixes, skip-name-resolve would say the opposite.
    line = line._replace(name="_".join([*prefixes, name]).removeprefix("loose_"))
    return _Option(line, name, value, "loose" in prefixes, is_skipped)


def without_prefixes(name: str) -> str:
    """Return the option that a listed name such as `skip_log_bin` sets."""
    return _OPTION.sub(r"\2", name)


def _plain(option: _Option) -> tuple[SettingLine, str, str]:
    """Return an option's line, name and value. In a few names, `skip` isn't a prefix."""
    named = option.line if option.line.name in hazards.MYSQL.by_name else option
    return option.line, named.name, "1" if named.value is None else named.value


def server_of(lines: list[SettingLine]) -> Work[str]:
    """Return `mysql` or `mariadb` if the options show whose they are, or else an empty string."""
    server = ""
    for line in lines:
        yield
        name = _option(line).name
        if _MYSQL_OPTION.match(name):
            return "mysql"
        in_path = "mariadb" in (line.value or "").lower()
        if in_path or _MARIADB_GROUP.match(line.section) or _MARIADB_OPTION.match(name):
            server = "mariadb"
    return server


def read(system: str, lines: list[SettingLine]) -> Work[Meaning]:
    """Read options as `mysql` or `mariadb` does."""
    reader = _OptionReader(system)
    options = []
    for line in lines:
        yield
        if line.name == INCLUDE:
            reader.meaning.include(line)
        elif reader.reads(option := _option(line)):
            options.append((option, line.name))
            reader.load_plugins(option)
    for option, written in options:
        yield
        reader.take(option, written)
    reader.finish()
    return reader.meaning


class _OptionReader:
    """Reads one server's options in order."""

    def __init__(self, system: str) -> None:
        self.system, self.is_mysql = SYSTEMS[system], system == "mysql"
        self.parameters = {
            name: each for name, each in self.system.parameters.items() if each.file == "my.cnf"
        }
        self.meaning = Meaning(self.system.title, assumed=[BY_HAND])
        self.version = ".".join((self.system.compared or {}).get("version", "").split(".")[:2])
        self.plugins: set[str] = set()
        """The sides of semi-sync that the file loads, such as `source` or `slave`."""
        self.sides: set[str] = set()
        """Those that its options name."""
        self.others: dict[str, _Option] = {}
        self.strict: SettingLine | None = None
        """An option of the source's plugin that has no `loose-`."""
        self.broken: SettingLine | None = None
        """A `loose-` option with a value that keeps that plugin from loading."""

    def _own_name(self, name: str) -> str:
        """Return the parameter that a name sets, or an empty string."""
        if self.is_mysql:
            name = name.replace("master", "source").replace("slave", "replica")
            return name if name in self.parameters else ""
        # MariaDB takes any beginning that fits only one option. We can't tell that of a very short one.
        fitting = [each for each in self.parameters if each.startswith(name) and len(each) - len(name) <= 3]
        return fitting[0] if len(fitting) == 1 else ""

    def reads(self, option: _Option) -> bool:
        """Return whether the server reads this line's group. If it doesn't, account for the line."""
        line, title = option.line, self.system.title
        group = _GROUPS[self.system.name].fullmatch(line.section)
        matters = bool(self._own_name(option.name) or _SEMI_SYNC.match(option.name))
        if group and group[1] in (None, self.version):
            if group[1] and matters:
                self.meaning.warn(
                    line, f"Only {title} {group[1]} reads this group. An upgrade drops the line."
                )
            return True
        says = "The server doesn't read this [group]. Its own options belong under [mysqld]."
        if group:
            says = (
                f"Only version {group[1]} reads this group, and we read the file as {title} {self.version}. "
                "If you run that version, move the line under [mysqld]."
            )
        elif re.fullmatch(r"mysqld(?:\d+|[.@].*)", line.section):
            self.meaning.withhold(
                "No verdict: this file has groups for several servers. Paste one server's lines under "
                "[mysqld]."
            )
        if matters or (group and option.name in _FLUSHES):
            self.meaning.skip(line, says)
        else:
            self.meaning.ignore(line, says)
        if group or line.section in ("galera", "mariadb"):
            self._check_unmodelled({option.name: option})
        return False

    def load_plugins(self, option: _Option) -> None:
        """Note which semi-sync plugins an option loads."""
        if option.name == "plugin_load":
            self.plugins.clear()
        if option.name in ("plugin_load", LOAD_PLUGIN):
            self.plugins.update(re.findall(r"semisync_(master|source|slave|replica)", option.value or ""))

    def take(self, option: _Option, written: str) -> None:
        """Read one option of the server's own groups."""
        name, meaning = self._own_name(option.name), self.meaning
        if not re.fullmatch(r"\w[\w.-]*", written):
            says = "this isn't an option or a [group]. Write name = value, or begin a comment with #."
            raise fault(says, option.line.number)
        if side := _SEMI_SYNC.match(option.name):
            self.sides.add(side[1])
        if not name and (not self.is_mysql and side and side[1] in ("source", "replica")):
            self._unknown(option, "it calls these options rpl_semi_sync_master_… and rpl_semi_sync_slave_….")
        elif not name and not self.is_mysql and "_wait_for_" in option.name and side:
            self._unknown(option, "only MySQL has this option. MariaDB always waits for one replica.")
        elif not name and (meant := _MISSPELLINGS.meant(option.name)) and self._own_name(meant):
            self._unknown(option, f"it has no option of this name. Did you mean {meant}?")
        elif not self.is_mysql and option.name in ("gtid_mode", "enforce_gtid_consistency"):
            self._unknown(option, "only MySQL has this option. MariaDB always uses GTIDs.")
        elif not name:
            self._check_value(option)
            self.others[option.name] = option
            meaning.ignore(option.line)
        elif self.is_mysql and written != written.lower():
            option = option._replace(is_loose=written.startswith("loose"))
            self._unknown(option, "it only knows option names in lower case, unlike MariaDB.")
        elif self.is_mysql and side and side[1] not in self.plugins and _OTHER_NAME[side[1]] in self.plugins:
            other = _OTHER_NAME[side[1]]
            self._unknown(option, f"the plugin semisync_{other} calls its options rpl_semi_sync_{other}_….")
        elif not meaning.is_unfilled(option.line, name):
            if "_source_" in name and not option.is_loose:
                self.strict = option.line
            self._use(option, name)

    def _unknown(self, option: _Option, why: str) -> None:
        if not option.is_loose:
            raise self.meaning.refusal(option.line, why)
        self.meaning.skip(option.line, f"{self.system.title} ignores this line: {why}")

    def _use(self, option: _Option, name: str) -> None:
        parameter, meaning, line = self.parameters[name], self.meaning, option.line
        text = "1" if option.value is None else option.value
        if set(parameter.examples) == {"ON", "OFF"}:
            meaning.use(line, name, "ON" if text.lower() in ("on", "true", "1") else "OFF")
            if text.lower() not in ("on", "true", "1", "off", "false", "0"):
                says = f"{self.system.title} reads this value as OFF. Only ON, TRUE and 1 turn an option on."
                meaning.object_to(line, says + " A comment after a value must begin with #." * (";" in text))
        elif option.value is None and not self.is_mysql:
            raise meaning.refusal(line, f"{name} needs a value.")
        elif isinstance(parameter, AmountParameter):
            if (number := self._number(text)) is None:
                unit = " of milliseconds, without a unit" * bool(parameter.unit)
                self._invalid(
                    option, name, f"{name} must be a whole number{unit}, such as {parameter.default}."
                )
            else:
                meaning.use(
                    line, name, max(0, number) if parameter.unit else max(1, min(parameter.maximum, number))
                )
                if not re.fullmatch(r"\s*\+?\d+[kmgtpe]?", option.value or "", re.IGNORECASE):
                    meaning.object_to(line, f"{self.system.title} reads this value as {meaning.value(name)}.")
        elif choice := self._choice(text, parameter.examples):
            meaning.use(line, name, choice)
            if choice == "STATEMENT":
                says = "With this value, UUID() or SYSDATE() gives each replica other data, without an error."
                meaning.warn(line, says)
        else:
            self._invalid(option, name, f"{name} must be {listed(parameter.examples, 'or')}.")

    def _choice(self, text: str, choices: Sequence[str]) -> str:
        """Return the choice that a name, its beginning or a position means, or an empty string."""
        fitting = [each for each in choices if text and each.startswith(text.upper())]
        if re.fullmatch("[0-9]{1,9}" if self.is_mysql else "[0-9]{0,9}", text):
            fitting = list(choices[int(text or 0) :][:1])
        return text.upper() if text.upper() in choices else fitting[0] if len(fitting) == 1 else ""

    def _check_value(self, option: _Option) -> None:
        """Check a replication option that we don't use, but whose value can keep the server from starting."""
        name, text = option.name, option.value
        if text is None or UNFILLED in text or option.is_loose:
            return
        if name in _NUMBERS and self._number(text) is None:
            raise self.meaning.refusal(option.line, f"{name} must be a whole number.")
        if name in _CHOICES and not self._choice(text, _CHOICES[name]):
            raise self.meaning.refusal(option.line, f"{name} must be {listed(_CHOICES[name], 'or')}.")

    def _number(self, text: str) -> int | None:
        """Return a number. Only the first letter of a suffix counts, so 5min is 5 times 1024 squared."""
        found = _NUMBER.fullmatch(text)
        is_refused = not text if self.is_mysql else text.lstrip().startswith("-")
        if found is None or is_refused:
            return None
        number: int = int(found[1] or 0) * 1024 ** ("_kmgtpe".index((found[2] or "_").lower()))
        return number if number < _NUMBER_LIMIT else None

    def _invalid(self, option: _Option, name: str, why: str) -> None:
        if not option.is_loose:
            raise self.meaning.refusal(option.line, why)
        if self.is_mysql:
            self.broken = option.line
            self.meaning.skip(option.line, f"The plugin fails to load, so semi-sync is off: {why}")
        elif isinstance(self.parameters[name], AmountParameter):
            self.meaning.use(option.line, name, 0)
            self.meaning.object_to(option.line, f"MariaDB reads this value as 0: {why}")
        else:
            self.meaning.skip(option.line, f"MariaDB ignores this line: {why}")

    def _check_unmodelled(self, options: dict[str, _Option]) -> None:
        def says(name: str, *words: str) -> bool:
            return name in options and (options[name].value or "1").lower() in words

        is_off = says("wsrep_on", "off", "false", "0") or says("wsrep_provider", "none")
        for name, option in options.items():
            for what, pattern in _UNMODELLED.items():
                is_galera = what == "Galera"
                is_set = option.value != "" and not option.is_skipped
                if (pattern.match(name) and is_set and not (is_galera and is_off)) or (
                    is_galera and name == "wsrep_on" and says(name, "on", "true", "1", UNFILLED.lower())
                ):
                    self.meaning.warn(option.line, f"The simulator doesn't model {what}.")
                    self.meaning.no_verdict = (
                        f"No verdict: this is {what}, which the simulator doesn't model."
                    )

    def finish(self) -> None:
        """Check the options together, and those that the simulator lacks but that change the result."""
        meaning, others = self.meaning, self.others
        if self.broken and self.strict:
            raise meaning.refusal(self.broken, "with this value, the semi-sync plugin fails to load.")
        for name in [name for name in meaning.values if self.broken and "_source_" in name]:
            meaning.drop(name, "The semi-sync plugin isn't loaded.")
        self._check_unmodelled(others)
        for name, option in others.items():
            self._check_other(option, name)
        hazards.MYSQL.check(meaning, map(_plain, others.values()))
        meaning.has_old_plugins = self.is_mysql and bool((self.plugins or self.sides) & {"master", "slave"})
        if not self.is_mysql and "sync_binlog" not in others:
            says = (
                "MariaDB doesn't flush its binary log unless sync_binlog is 1, and the simulator always does."
            )
            meaning.no_power_verdict = meaning.no_power_verdict or says
        if not meaning.values and not meaning.problems and not any(map(_REPLICATION.match, others)):
            meaning.unreplicated = (
                "No verdict: nothing here sets up replication. If this server does have replicas, add its "
                "server_id and log_bin, which may be in another file."
            )
        elif not self.is_mysql and "log_bin" not in others:
            meaning.assumed.append("Another file sets log_bin. Without it, MariaDB can't have replicas.")
        meaning.assumed.append("The binary log, GTIDs and any semi-sync plugin are set up.")
        self._check_sides()

    def _check_sides(self) -> None:
        """Say what follows from a file that's only for the leader, or only for a follower."""
        meaning = self.meaning
        waits, confirms = (self._own_name(f"rpl_semi_sync_{side}_enabled") for side in ("master", "slave"))
        if (
            self.is_mysql
            and meaning.value(waits) == "ON"
            and not (self.strict or self.plugins & {"source", "master"})
        ):
            meaning.withhold(
                f"No verdict: MySQL ignores line {meaning.values[waits].line} unless the semi-sync plugin is "
                "installed, and no line here loads it. Paste the output of "
                "mysql -t -e 'SHOW GLOBAL VARIABLES'."
            )
        if confirms not in meaning.values:
            meaning.assumed.append("Followers have semi-sync turned on in their own files.")
        elif (meaning.value(waits), meaning.value(confirms)) == ("ON", "OFF"):
            says = (
                "We take this for every node's file, so no follower confirms a write. If theirs differ, "
                "remove it."
            )
            meaning.warn(SettingLine(meaning.values[confirms].line, confirms, None), says)
        elif waits not in meaning.values and meaning.value(confirms) == "ON" and not meaning.problems:
            meaning.withhold(
                f"No verdict: this only sets up the replica's side of semi-sync. Add the line {waits} "
                "from the server that takes the writes."
            )
        if waits not in meaning.values:
            for name in [each for each in meaning.values if re.search("_(?:source|master)_", each)][:1]:
                line = SettingLine(meaning.values[name].line, name, None)
                meaning.warn(line, f"This does nothing until something turns {waits} on.")
            meaning.assumed.append("Nobody turns semi-sync on while the server runs, with SET GLOBAL.")

    def _check_other(self, option: _Option, name: str) -> None:
        meaning, line, text = self.meaning, option.line, "1" if option.value is None else option.value
        if name in _FLUSHES:
            if meaning.is_unfilled(line, name, is_decisive=False):
                meaning.no_power_verdict = f"The template leaves {name} open."
            elif self._number(text) not in ((1,) if name == "sync_binlog" else (1, 3)):
                meaning.weaken(line, name)
        elif name == "log_bin" and option.is_skipped:
            meaning.warn(line, "Without a binary log, no replica can connect.")
            meaning.withhold("No verdict: this server can't have replicas, because its binary log is off.")
        elif name == "log_bin" and text.lower() in ("off", "0", "false"):
            meaning.object_to(
                line, "This turns the binary log on, with that file name. Write skip-log-bin instead."
            )
        elif name == "auto_increment_increment" and text != "1":
            meaning.warn(
                line, "This suggests that several servers take writes. The simulator has one leader."
            )
        elif _FILTER.fullmatch(name) and text:
            says = (
                "Writes that this filters out reach no replica, and a failover loses them. The simulator "
                "copies all."
            )
            meaning.warn(line, says)
        elif re.fullmatch(r"rpl_semi_sync_\w+_wait_no_\w+", name) and text.lower() not in ("on", "true", "1"):
            meaning.warn(
                line, "With this value, commits stop waiting as soon as too few replicas are connected."
            )
            if "ON" in (meaning.value(f"rpl_semi_sync_{side}_enabled") for side in ("source", "master")):
                meaning.withhold(
                    f"No verdict: with line {line.number}, semi-sync stops waiting when its replicas are "
                    "gone. The simulator doesn't model that."
                )
