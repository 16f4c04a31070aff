"""A real server's reading of a file's lines, before the simulator's limits come into it."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from enum import Enum
from typing import NamedTuple

from server.runs.configurations.names import harmless
from server.runs.configurations.pasted import CONDITIONAL, UNFILLED
from server.runs.configurations.syntax import SettingLine, fault
from server.simulator.files.text import UnreadableFile

NOT_MODELLED = "The simulator doesn't have these settings."
POWER = "With this value, a power cut can lose commits. The simulator doesn't model that."
TEMPLATE = "No verdict: this is a template"
OVERRIDDEN = "Another line sets the same thing, and that one counts."
UNTIL_RESTART = "This command only lasts until a restart, so we assume that your file says the same."
_INCLUDED = "This pulls in other files, which we can't see. Paste their lines in its place."
_MISSPELT_MIN = 12
"""Shorter names are too much like other real ones to guess at."""


class Harm(Enum):
    """The thing that a line can keep a cluster from doing. All but the first two rule out a verdict."""

    POSSIBLE = "working in some setups"
    POWER = "recovering from a power cut"
    REPLICATION = "replicating"
    FAILOVER = "failing over"
    WRITES = "taking writes"
    DURABILITY = "keeping its data"


class LineRemark(NamedTuple):
    """A line that sets nothing, or needs a warning. It never has the line's value."""

    line: int
    name: str
    says: str


class ServerValue(NamedTuple):
    """A value as the server understands it, in one plain spelling."""

    line: int
    value: str
    note: str = ""
    earlier_lines: tuple[int, ...] = ()
    """The other lines that are part of it, if a setting's lines add up."""


@dataclass
class Meaning:
    """The account of one server's lines. Its sentences never quote the file."""

    server: str
    """The server's name in sentences."""
    values: dict[str, ServerValue] = field(default_factory=dict)
    """The settings that the simulator can use, by the preset's names."""
    ignored: list[LineRemark] = field(default_factory=list)
    cautions: list[LineRemark] = field(default_factory=list)
    problems: list[LineRemark] = field(default_factory=list)
    assumed: list[str] = field(default_factory=list)
    no_verdict: str = ""
    no_power_verdict: str = ""
    unreplicated: str = ""
    """The headline if nothing here sets up replication. Any other reason for no verdict comes first."""
    hazards: list[LineRemark] = field(default_factory=list)
    """Warnings that count whichever server of the cluster has the line."""
    broken: str = ""
    """The headline if one of those rules out a verdict. It comes last."""
    nodes: int = 0
    """The number of servers, if the lines list them."""
    has_old_plugins: bool = False
    """True if MySQL's semi-sync goes by the names `master` and `slave`."""

    def use(self, line: SettingLine, name: str, value: object, note: str = "") -> None:
        """Note a value. It replaces an earlier one."""
        earlier = self.values.get(name)
        if line.is_temporary and earlier and earlier.note != UNTIL_RESTART and earlier.value != str(value):
            self.withhold(
                f"No verdict: line {line.number} only lasts until a restart, and then line {earlier.line} "
                f"counts again. Our faults restart servers, so give {name} the same value in both."
            )
        self.drop(name)
        self.values[name] = ServerValue(line.number, str(value), note or line.note)

    def add(self, line: SettingLine, name: str, total: str) -> None:
        """Note the value to which a line and the earlier ones add up."""
        earlier = self.values.get(name)
        lines = (*earlier.earlier_lines, earlier.line) if earlier else ()
        self.values[name] = ServerValue(line.number, total, line.note, lines)

    def drop(self, name: str, says: str = OVERRIDDEN) -> None:
        """List the lines that gave a value so far as ignored."""
        if earlier := self.values.pop(name, None):
            self.ignored += [LineRemark(line, name, says) for line in (*earlier.earlier_lines, earlier.line)]

    def value(self, name: str, default: str = "") -> str:
        """Return the value that a setting has so far."""
        return self.values[name].value if name in self.values else default

    def ignore(self, line: SettingLine, says: str = NOT_MODELLED) -> None:
        """List a line that sets nothing here."""
        is_lone_word = line.value is None and line.name.isalpha()  # It could be a simple password.
        self.ignored.append(LineRemark(line.number, "" if is_lone_word else harmless(line.name), says))

    def warn(self, line: SettingLine, says: str) -> None:
        """Note a line that could make the real result differ from the simulator's."""
        self.cautions.append(LineRemark(line.number, harmless(line.name), says))

    def object_to(self, line: SettingLine, says: str) -> None:
        """Note a line that doesn't do what it seems to say."""
        self.problems.append(LineRemark(line.number, harmless(line.name), says))

    def skip(self, line: SettingLine, says: str) -> None:
        """Note a line that would matter if the server didn't pass over it."""
        self.ignore(line, says)
        self.object_to(line, says)

    def include(self, line: SettingLine) -> None:
        """Note a line that pulls in other files."""
        self.warn(line, _INCLUDED)

    def withhold(self, says: str) -> None:
        """Give no verdict. The first reason becomes the headline."""
        self.no_verdict = self.no_verdict or says

    def weaken(self, line: SettingLine, name: str, says: str = POWER) -> None:
        """Note a value with which a power cut does more harm than the simulator shows."""
        self.warn(line, says)
        self.no_power_verdict = self.no_power_verdict or f"The simulator doesn't model your {name}."

    def endanger(self, line: SettingLine, says: str, harm: Harm = Harm.POSSIBLE, name: str = "") -> None:
        """Note a line that can defeat replication, failover or durability. `name` must be one of ours."""
        self.hazards.append(LineRemark(line.number, harmless(line.name) or name, says))
        if harm is Harm.POWER:
            self.no_power_verdict = self.no_power_verdict or f"The simulator doesn't model your {name}."
        elif harm is not Harm.POSSIBLE:
            self.broken = self.broken or (
                f"No verdict: line {line.number} can keep this cluster from {harm.value}. The simulator "
                "doesn't model that, so its table would look too good. Start with that line's warning."
            )

    def is_unfilled(self, line: SettingLine, name: str, is_decisive: bool = True) -> bool:
        """Return whether a template or a variable leaves this value open, and account for it if so."""
        if UNFILLED not in (line.value or ""):
            return False
        self.ignore(line, "A template or a variable leaves these open.")
        if is_decisive:
            how = f"line {line.number} leaves {name} open"
            if line.value == CONDITIONAL:
                how = f"its branches decide whether line {line.number} sets {name}"
            self.withhold(f"{TEMPLATE}, and {how}.")
        else:
            self.warn(line, "The template leaves this open, so we assume a value that does no harm.")
        return True

    def refusal(self, line: SettingLine, says: str) -> UnreadableFile:
        """Return the refusal of a line with which the server doesn't start."""
        return fault(f"{self.server} wouldn't start: {says}", line.number)


class Misspellings:
    """Finds the name that a slip of one letter, or of case or punctuation, was meant to be."""

    def __init__(self, names: Iterable[str]) -> None:
        self._meant: Mapping[str, str] = {
            form: name for name in names if len(name) >= _MISSPELT_MIN for form in self._forms(name)
        }

    @staticmethod
    def _forms(name: str) -> list[str]:
        letters = re.sub(r"[-_.]", "", name[:80].lower())
        return [letters, *(letters[:at] + letters[at + 1 :] for at in range(len(letters)))]

    def meant(self, name: str) -> str:
        """Return the known name that's nearly this one, or an empty string."""
        if len(name) < _MISSPELT_MIN - 1:
            return ""
        return next((self._meant[form] for form in self._forms(name) if form in self._meant), "")
