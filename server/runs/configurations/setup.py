"""Turns what a server makes of a file into a preset's settings, within the simulator's limits."""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from server.observers.narration.words import listed
from server.runs.configurations import spelling
from server.runs.configurations.finding import find
from server.runs.configurations.formats import FORMATS, FileFormat
from server.runs.configurations.meaning import NOT_MODELLED, OVERRIDDEN, ServerValue
from server.runs.configurations.meaning import LineRemark as LineRemark
from server.runs.configurations.pasted import read_pasted
from server.runs.configurations.servers import kafka, mysql, postgresql, redis
from server.runs.configurations.syntax import fault
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS, SECOND, SETTINGS
from server.simulator.systems.parameters import UNITS_US, AmountParameter, Value
from server.work import Work

WAIT_US_MAX = 600 * SECOND
"""The longest that the search waits for anything."""
NODES = 3
"""The size of the cluster, unless the file gives another or needs more nodes."""

_OLD_PLUGIN_NAMES = {
    "sync_source": "sync_master",
    "sync_replica": "sync_slave",
    "for_replica": "for_slave",
    "no_replica": "no_slave",
}
_SAVE_LINES_MAX = 100
"""The most `save` lines that are listed as used."""
_ADDED_UP = "Redis adds up all save lines. This is their sum."
_NEAREST = "That's as close to your value as the simulator can get."
_ENDLESS = "The search waits 10 minutes at most, so this time never runs out. In a longer outage, it would."


class Used(NamedTuple):
    """A line that sets something. Its value is as the preset spells it."""

    line: int
    name: str
    value: str
    note: str = ""


@dataclass
class FileSetup:
    """The meaning of a file for its preset."""

    kind: str
    """The name of its format."""
    settings: dict[str, Value]
    """The first values of a run."""
    used: list[Used] = field(default_factory=list)
    ignored: list[LineRemark] = field(default_factory=list)
    cautions: list[LineRemark] = field(default_factory=list)
    assumed: list[str] = field(default_factory=list)
    problems: list[LineRemark] = field(default_factory=list)
    """Lines that the server would reject, or read as something other than they seem to say."""
    no_verdict: str = ""
    """A headline that says why the simulator can't judge this file. It's empty if there's a verdict."""
    no_power_verdict: str = ""
    """The reason why the simulator can't judge a power cut, if the file flushes less than it does."""
    title: str = ""
    """The kind of file, such as `my.cnf for MySQL`."""
    style: str = ""
    """How it writes a setting: see `spelling.py`."""
    is_wrapped: bool = False
    """True unless it's the server's own file."""
    has_old_plugins: bool = False

    @property
    def format(self) -> FileFormat:
        """Its format."""
        return FORMATS[self.kind]

    def spell(self, name: str, value: Value) -> str:
        """Return the line, or the few lines, that set a parameter in this kind of file."""
        name = kafka.REPLICAS if name == "replication-factor" else name
        return self.spell_all([(name, str(value))])

    def spell_all(self, settings: Sequence[tuple[str, str]]) -> str:
        """Return the lines that set several."""
        renamed = [(self.renamed(name), self.renamed(text)) for name, text in settings]
        return spelling.spell(self.kind, self.style, renamed)

    def renamed(self, text: str) -> str:
        """Return a text with the names that this server knows. MySQL doesn't start with the others."""
        if not self.has_old_plugins:
            return text
        for new, old in _OLD_PLUGIN_NAMES.items():
            text = text.replace(new, old)
        return text

    def lines_of(self, names: Collection[str]) -> list[int]:
        """Return the lines that give these settings a value, or try to."""
        unused = [each for each in self.ignored if each.says in (OVERRIDDEN, NOT_MODELLED)]
        unused = [each for each in unused if each.name != mysql.LOAD_PLUGIN]  # Those lines add up.
        found = [each[:2] for part in (self.used, self.problems, unused) for each in part]
        return sorted({line for line, name in found if mysql.without_prefixes(name) in names})


def read_setup(content: bytes, kind: str = "") -> Work[FileSetup]:
    """Read a file, pausing regularly. Without a `kind`, recognize it. Raises `UnreadableFile`."""
    pasted = yield from read_pasted(content)
    source, meaning = yield from find(pasted, kind if kind in FORMATS else "")
    form = FORMATS[source.kind]
    title = f"{form.server}'s settings in {source.where}" if source.where else form.title
    if source.no_verdict and not source.lines:  # We've only seen what kind of cluster it is.
        title = source.where
    setup = FileSetup(
        source.kind,
        dict(form.settings),
        ignored=meaning.ignored,
        cautions=meaning.cautions + meaning.hazards,
        problems=meaning.problems,
        no_verdict=meaning.no_verdict or meaning.unreplicated or meaning.broken,
        no_power_verdict=meaning.no_power_verdict,
        title=f"a template of {title}" if source.is_template else title,
        style=source.style,
        is_wrapped=bool(source.where),
        has_old_plugins=meaning.has_old_plugins,
    )
    source.nodes = source.nodes or meaning.nodes
    if 1 < source.nodes != NODES:
        setup.settings["nodes"] = min(source.nodes, LIMITS.nodes_max)
    for name, given in meaning.values.items():
        _SPECIAL.get(name, _use)(setup, name, given)
    _check_together(setup)
    nodes = setup.settings.get("nodes", NODES)
    if 1 < source.nodes < int(nodes) and not setup.no_verdict:
        setup.no_verdict = (
            f"No verdict: these settings are for {nodes} servers, but we only found {source.nodes}. Paste "
            "the others too, or only the settings."
        )
    setup.assumed = [f"The cluster has {nodes} nodes, and they all have these settings.", *meaning.assumed]
    if meaning.ignored:
        setup.assumed.append(
            "Your version of the server accepts the ignored lines. We check only a few of them."
        )
    return setup


def _check_together(setup: FileSetup) -> None:
    """Refuse a combination of values, at the last line that's part of it."""
    try:
        setup.format.system.configure(setup.settings)
    except CommandRefused as problem:
        named = [each.line for each in setup.used if each.name in str(problem)]
        raise fault(str(problem), max(named or [each.line for each in setup.used], default=None)) from None


def _make_room(setup: FileSetup, nodes: int) -> None:
    if nodes > int(setup.settings.get("nodes", NODES)):
        setup.settings["nodes"] = nodes


def _use(setup: FileSetup, name: str, given: ServerValue) -> None:
    """Set one of the preset's parameters."""
    system, text, note = setup.format.system, given.value, given.note
    parameter = system.parameters[name]
    if isinstance(parameter, AmountParameter) and (nearest := parameter.nearest(int(text))) != int(text):
        yours = f"Your value comes to {text} {parameter.unit}".strip() + ". "
        text, note = str(nearest), yours * (-1000 < int(text) < nearest) + _NEAREST
    changes = parameter.to_settings(text)
    value = str(parameter.from_settings({name: system.defaults.value(name) for name in SETTINGS} | changes))
    setup.settings[name] = value
    if name in ("rpl_semi_sync_source_wait_for_replica_count", "min-replicas-to-write", "numreplicas"):
        _make_room(setup, min(int(value) + 1, LIMITS.nodes_max))
    unit = getattr(parameter, "unit", "")
    if unit in UNITS_US and int(value) * UNITS_US[unit] >= WAIT_US_MAX:
        setup.cautions.append(LineRemark(given.line, name, _ENDLESS))
    setup.used.append(Used(given.line, name, f"{value} {unit}".strip(), note))


def _use_standbys(setup: FileSetup, name: str, given: ServerValue) -> None:
    """Set a list of standbys with our letters for its names. Make room for them all."""
    if (standbys := postgresql.read_standbys(given.value)) is None:
        _use(setup, name, given)
        return
    order, wanted, names = standbys
    if max(wanted, len(names)) >= LIMITS.nodes_max:
        raise fault(f"the simulator has room for {LIMITS.nodes_max - 1} standbys. List fewer.", given.line)
    has_all = "*" in names
    _make_room(setup, max(len(names), wanted * has_all) + 1)
    if wanted > len(names) and not has_all:
        says = "This waits for more standbys than it lists, so commits hang unless several share a name."
        setup.problems.append(LineRemark(given.line, name, says))
    nodes = int(setup.settings.get("nodes", NODES))
    letters = NODE_LETTERS[1 : nodes if has_all else len(names) + 1].lower()
    note = f"Here your standbys are called {listed(letters)}." if letters[1:] else "Here it's called b."
    if given.note:  # An image has chosen the names.
        note = f"{given.note} {note}"
    elif names == ["*"]:
        letters, note = "*", ""
    elif len(letters) + 1 < nodes:
        note += " Any other standby is asynchronous."
    _use(setup, name, ServerValue(given.line, f"{order} {wanted} ({', '.join(letters)})", note))


def _use_replication_factor(setup: FileSetup, name: str, given: ServerValue) -> None:
    if (count := int(given.value)) > LIMITS.nodes_max:
        raise fault(f"in the simulator, {name} must be from 1 to {LIMITS.nodes_max}.", given.line)
    setup.settings["replication-factor"] = count
    _make_room(setup, count)
    setup.used.append(Used(given.line, name, given.value, given.note))


def _use_flush_interval(setup: FileSetup, name: str, given: ServerValue) -> None:
    del setup.settings["flush"]
    setup.used.append(Used(given.line, name, "1", "Every record is on disk before its OK."))


def _use_snapshots(setup: FileSetup, name: str, given: ServerValue) -> None:
    setup.settings[name] = nearest = redis.nearest_snapshots(given.value)
    notes = [_ADDED_UP] * bool(given.earlier_lines) + [_NEAREST] * (nearest != given.value)
    for line in (*given.earlier_lines, given.line)[-_SAVE_LINES_MAX:]:
        setup.used.append(Used(line, name, nearest or '""', " ".join(notes)))


_SPECIAL = {
    "save": _use_snapshots,
    postgresql.STANDBYS: _use_standbys,
    kafka.REPLICAS: _use_replication_factor,
    kafka.FLUSH: _use_flush_interval,
}
"""Real settings that need more than a parameter's own translation."""
