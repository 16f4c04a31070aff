"""A real system: its parameters, its words, and how we know that the simulator behaves like it."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, field
from functools import cached_property
from typing import Any

from server.simulator.cluster.commands import Command, CommandRefused, SetParameter, SetSetting
from server.simulator.cluster.settings import SETTINGS, Settings
from server.simulator.systems.parameters import SWITCH_WORDS, BadValue, Parameter, Value, Values
from server.simulator.systems.wording import Wording

_REFUSALS = {
    "unknown": "The simulator has no setting called {name} for {title}.",
    "invalid": "The simulator can't set {name} to {value}.",
    "range": "{name} must be from {minimum} to {maximum}{in_unit}, not {value}.",
    "unmodelled": "{title} allows {value} for {name}, but that's beyond the simulator's limits.",
    "names": "Standbys are called a, b, c and so on here. List some of them in {name}, or only *.",
}
"""They're in our own words, because a real server may well accept what the simulator can't model."""


def renamed(name: str) -> str:
    """Return a name with today's words for `master` and `slave`."""
    return name.replace("master", "source").replace("slave", "replica")


def _as_number(text: str) -> str:
    """Return a value in lower case, with 1 and 0 for a switch's words or their beginnings, 0 for `0ms`."""
    text = text.lower()
    meant = [words[-1] for words in SWITCH_WORDS if any(word.startswith(text) for word in words)]
    return meant[0] if len(meant) == 1 else re.sub(r"^0+ ?(us|ms|s|min|h|d)?$", "0", text)


@dataclass(frozen=True, slots=True)
class ConfigurationFile:
    """The syntax of one of a system's configuration files."""

    line: str = "{name} = {value}"
    header: str = ""
    """The text before the first parameter, such as `[mysqld]`. `{replicas}` is the number of replicas."""
    quote: str = ""
    """The mark around a value that isn't a single word."""
    switch: str = ""
    """For the file of an optional tool: the parameter that turns the tool on. It isn't a line of the file."""
    lines: Mapping[str, str] = field(default_factory=dict)
    """Replacements for `line`, by parameter."""

    def write(self, name: str, value: str) -> str:
        """Return the line that sets a parameter."""
        quote = "" if re.fullmatch(r"[\w.-]+", value) else self.quote
        return self.lines.get(name, self.line).format(name=name, value=f"{quote}{value}{quote}")


@dataclass(frozen=True, slots=True)
class Conflict:
    """A combination of parameters that the real system refuses."""

    says: str
    source: str
    when: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """It applies only if each of these parameters has one of these values …"""
    excess: Mapping[str, int] = field(default_factory=dict)
    """… and if these parameters, times their factors, add up to more than zero."""

    def applies(self, values: Mapping[str, str | None]) -> bool:
        """Return whether these values of the parameters are such a combination."""
        excess = sum(int(values[name] or 0) * factor for name, factor in self.excess.items())
        is_chosen = all(values[name] in chosen for name, chosen in self.when.items())
        return is_chosen and (excess > 0 or not self.excess)


@dataclass(frozen=True)
class System:
    """One preset. With nothing but a name and a title, it's the textbook."""

    name: str
    title: str
    about: str = ""
    settings: Values = field(default_factory=dict)
    """The settings that make the cluster this system, apart from those that parameters choose."""
    fixed: Sequence[str] = ()
    """Settings that the system has no way to change."""
    hidden_controls: Sequence[str] = ()
    """The controls at the top of *More settings* whose subject isn't modelled: `discovery` or `keep-log`."""
    impossible: Mapping[str, str] = field(default_factory=dict)
    """Commands that the system doesn't have, each with its refusal: `promote`, or `as` for `write … as`."""
    parameters: Mapping[str, Parameter] = field(default_factory=dict)
    other_parameters: Sequence[str] = ()
    """Well-known settings that the simulator lacks. A refusal mustn't say that they don't exist."""
    per_write: Mapping[str, str] = field(default_factory=dict)
    """The system's words for `write x 1 as …`, each with the cluster's word."""
    conflicts: Sequence[Conflict] = ()
    refusals: Mapping[str, str] = field(default_factory=dict)
    """The messages for changing a general setting that the system lacks, by that setting's name."""
    files: Mapping[str, ConfigurationFile] = field(default_factory=dict)
    words: Mapping[str, str] = field(default_factory=dict)
    """Replacements for textbook words in sentences and labels. Plurals are listed, too."""
    has_terms: bool = True
    """False if it doesn't number its leaders. Sentences then leave the term out."""
    has_offsets: bool = False
    """True if positions in a log are offsets, which count from 0."""
    vocabulary: Mapping[str, str] = field(default_factory=dict)
    """Its column in the table that compares the systems' terms."""
    not_modelled: Sequence[str] = ()
    sources: Sequence[str] = ()
    compared: Mapping[str, Any] | None = None
    """The last comparison with real servers, if there has been one: its `version` and `date`, the counts
    `cases`, `not_driven` and `defaults`, the names of its `second_tries`, and under `tools`, the `version`
    and the share of `cases` of each tool, by the parameter that turns it on."""
    assumed: Mapping[str, Sequence[str]] = field(default_factory=dict)
    """Settings that the simulator lacks, with the values that it behaves like anyway. Those are accepted."""
    aliases: Sequence[str] = ()
    """Other names for the system, besides its title."""
    phrases: Mapping[str, str] = field(default_factory=dict)
    """Its names for errors and options, by the neutral phrase that its family's sentences use."""
    labels: Mapping[str, str] = field(default_factory=dict)
    """Its names for actions, views and columns, by the key that the page's dialect looks up."""
    plain_words: Mapping[str, str] = field(default_factory=dict)
    """The meaning of its jargon. The playground adds it, in brackets, where a sentence first uses a word."""
    send_delay_us: int = 1000
    """The `send-delay` of a new playground: just long enough for an asynchronous OK to arrive before
    the copies leave. Sentences and pictures that quote a longer one say that we added it."""

    @cached_property
    def wording(self) -> Wording:
        """Rewrites sentences in its words."""
        return Wording({**self.words, **self.phrases}, self.has_terms, self.has_offsets)

    @property
    def naming(self) -> dict[str, Any]:
        """The facts that a skin needs, for the visible state. The textbook has no skin."""
        if not self.parameters:
            return {}
        return {
            "title": self.title,
            "words": dict(self.words),
            "labels": dict(self.labels),
            "has_terms": self.has_terms,
            "impossible": list(self.impossible),
        }

    @cached_property
    def defaults(self) -> Settings:
        """The settings that a run starts with."""
        values = dict(self.settings)
        for parameter in self.parameters.values():
            values |= parameter.to_settings(parameter.initial or parameter.default)
        return Settings().with_values(values)

    @property
    def client_roles(self) -> dict[str, str]:
        """Its names for client 1, which writes, and client 2, which reads. Most systems have none."""
        return {"1": self.labels["writer"], "2": self.labels["reader"]} if "writer" in self.labels else {}

    def configure(self, values: Values) -> Settings:
        """Return the defaults with some settings and parameters changed. Raises `CommandRefused`."""
        changes: dict[str, Value] = {}
        for name, value in values.items():
            changes |= self._changes(name, value)
        return self._changed(self.defaults, changes)

    def current_name(self, name: str) -> str:
        """Return the name that a setting has today, if this system has renamed it."""
        today = renamed(name)
        return today if today in (*self.parameters, *self.assumed, *self.other_parameters) else name

    def check(self, command: Command) -> None:
        """Raise `CommandRefused` if the system has no such command."""
        word = "as" if getattr(command, "replication", None) else type(command).__name__.lower()
        if word in self.impossible:
            raise CommandRefused(self.impossible[word])

    def translate(self, command: SetSetting, settings: Settings) -> SetSetting:
        """Return a `set` command as the cluster understands it. Raises `CommandRefused`."""
        if command.setting in SETTINGS and command.setting in self.refusals:
            raise CommandRefused(self.refusals[command.setting])  # Even for the value that it has.
        changes = self._changes(command.setting, command.value)
        if self.parameters:
            self._changed(settings, changes)
        if command.setting in SETTINGS:
            return command
        name = self.current_name(command.setting)
        if changes == {"log-format": settings.log_format}:
            changes = {}  # Released runs took binlog_format = ROW without an event, and links count events.
        return SetParameter(name, command.value, command.node, tuple(changes.items()))

    def spelled(self, name: str, value: Value) -> str:
        """Return a parameter's value as a real server takes it: `2000` for `2s`. Raises `CommandRefused`."""
        name = self.current_name(name)
        if name in self.assumed:
            raise CommandRefused(f"{name} can't be changed on these servers.")
        settings = {each: self.defaults.value(each) for each in SETTINGS} | self._changes(name, value)
        return str(self.parameters[name].from_settings(settings))

    def _changes(self, name: str, value: Value) -> dict[str, Value]:
        if name in self.fixed and value != self.defaults.value(name):
            raise CommandRefused(
                f"{self.title} has no way to change {name}. Try that in the textbook cluster."
            )
        if name in SETTINGS:
            if name in self.refusals and value != self.defaults.value(name):
                raise CommandRefused(self.refusals[name])
            return {name: value}
        name = self.current_name(name)
        text = str(value).lower() if isinstance(value, bool) else str(value).strip()
        if _as_number(text) in map(_as_number, self.assumed.get(name, ())):
            return {}
        parameter = self.parameters.get(name)
        if parameter is None:
            raise CommandRefused(self.unknown(name))
        try:
            return parameter.to_settings(parameter.default if text.lower() == "default" else text)
        except BadValue as problem:
            says = {**_REFUSALS, **self.refusals, **parameter.refusals}[str(problem)]
            in_unit = f" {getattr(parameter, 'unit', '')}".rstrip()
            says = says.format(**vars(parameter), title=self.title, value=text or '""', in_unit=in_unit)
            if str(problem) == "invalid":
                says += f" Try {' or '.join(filter(None, parameter.examples))}."
            raise CommandRefused(says) from None

    def unknown(self, name: str) -> str:
        """Return the refusal for a parameter that the system doesn't have."""
        if not self.parameters:
            return f"There is no setting called {name} in the textbook cluster."
        name = self.current_name(name)
        says = {**_REFUSALS, **self.refusals}["unknown"].format(name=name, title=self.title)
        if name.lower() in (*self.other_parameters, *self.assumed):
            says = f"{name} is a real setting, but it isn't modelled."
        if name in self.assumed:
            return f"{says} The simulator always behaves as if it's {self.assumed[name][0]}."
        return f"{says} You can set these: {', '.join(self.parameters)}."

    def _changed(self, before: Settings, changes: Values) -> Settings:
        """Return changed settings, if the system can be configured that way."""
        after = before.with_values(changes)
        values = self.values(after) if self.parameters else {}
        for name, value in values.items():
            if value is None:
                raise CommandRefused(
                    f"{self.title} can't be set up that way. Use its setting {name} instead."
                )
            parameter = self.parameters[name]
            switch = self.files[parameter.file].switch
            if (
                name != switch
                and values.get(switch) == "off"
                and value != (parameter.initial or parameter.default)
            ):
                raise CommandRefused(f"{name} only applies with {switch} on. Start a new run with that.")
        for conflict in self.conflicts:
            if conflict.applies(values):
                raise CommandRefused(conflict.says)
        return after

    def values(self, settings: Settings | Values) -> dict[str, str | None]:
        """Return the value of each parameter under these settings."""
        if isinstance(settings, Settings):
            settings = {name: settings.value(name) for name in SETTINGS}
        return {name: parameter.from_settings(settings) for name, parameter in self.parameters.items()}

    def configuration(self, values: Mapping[str, str | None], replicas: int = 3) -> str:
        """Return the text of the configuration files that give a real server these values."""
        parts = []
        for title, file in self.files.items():
            if values.get(file.switch) == "off":
                continue
            lines = [
                file.write(name, value)
                for name, value in values.items()
                if value is not None and self.parameters[name].file == title and name != file.switch
            ]
            if lines:
                header = file.header.replace("{replicas}", str(replicas))
                parts.append("\n".join(filter(None, (f"# {title}", header, *lines))))
        return "\n\n".join(parts)

    def describe(self) -> dict[str, Any]:
        """Return what pages show about the system."""
        hidden = (
            "parameters",
            "other_parameters",
            "assumed",
            "aliases",
            "conflicts",
            "phrases",
            "plain_words",
            "labels",
            "refusals",
            "files",
            "settings",
        )
        parameters = [
            {
                **{
                    name: getattr(each, name)
                    for name in ("name", "kind", "default", "says", "source", "file", "is_main")
                },
                "initial": each.initial or each.default,
                "unit": getattr(each, "unit", ""),
                "meanings": each.meanings,
                "plain_control": each.plain_control,
                "offers": each.offers,
                "needs": self.files[each.file].switch,
                "examples": each.examples,
                "per_node": all(SETTINGS[name].is_per_node(self.defaults.protocol) for name in each.settings),
                # No preset moves keys between shards.
                "is_fixed": each.is_static
                or any(SETTINGS[name].is_fixed or name == "shards" for name in each.settings),
            }
            for each in self.parameters.values()
        ]
        shown = {name: value for name, value in asdict(self).items() if name not in hidden}
        return {**shown, "protocol": self.defaults.protocol, "parameters": parameters}
