"""A scenario: a title, a seed, settings, and a script of commands, waits and expectations."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from server.observers.language import (
    Directive,
    Expect,
    Expression,
    Wait,
    WaitUntil,
    print_value,
)
from server.observers.language.cursor import without_comment
from server.runs.run.recording import Recording
from server.simulator.cluster.commands import Command
from server.simulator.cluster.given_logs import NO_LOGS
from server.simulator.cluster.settings import Settings
from server.simulator.systems import system_of
from server.simulator.systems.versions import FIRST_VERSION, settings_in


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
    """The author's words about this wait. A plain lesson and a comparison show them."""
    refusal: str = ""
    """If the line stands for a change that real servers refuse, the reason. It changes nothing."""

    @property
    def condition(self) -> Expression | None:
        """Its condition, or None if it's a command or a plain wait."""
        return self.action.expression if isinstance(self.action, WaitUntil | Expect) else None


def caption_in(text: str, action: Command | Directive) -> str:
    """Return the caption that a wait may end with: `wait 2s # Nobody answers.`"""
    if not isinstance(action, Wait | WaitUntil):
        return ""
    return text[len(without_comment(text)) :].strip().partition("# ")[2].strip()


ANSWER, END, START, ASK = MARKS = ("answer", "end slides", "start slides", "ask")
"""The entries of a script that say what a presenter does at a stop, in the order in which that happens."""


@dataclass(frozen=True, slots=True)
class Stop:
    """A place in a script where a presenter's clicker takes over."""

    line: int
    """The number of lines before it."""
    sentence: str = ""
    marks: tuple[str, ...] = ()
    prediction: Mapping[str, Any] | None = None
    """The fields of the question that's asked here. The mark `ask` stands for the scenario's own instead."""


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
    stops: tuple[Stop, ...] = ()
    source: str = field(default="", compare=False, repr=False)
    """The text of its file, if that has a `predict` or `figure` block. Only slides read those."""

    @property
    def first_settings(self) -> Settings:
        """All settings that the run starts with. Raises `CommandRefused` if they don't fit together."""
        return settings_in(self.version, self.settings)

    @property
    def sentences(self) -> dict[int, str]:
        """The sentences of the stops that have one, by their lines."""
        return {each.line: each.sentence for each in self.stops if each.sentence}

    @property
    def shown_stops(self) -> tuple[Stop, ...]:
        """The stops from `start slides` to `end slides`."""
        first = next((at for at, each in enumerate(self.stops) if START in each.marks), 0)
        ends = (at for at, each in enumerate(self.stops) if END in each.marks and at > first)
        return self.stops[first : next(ends, len(self.stops)) + 1]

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


def overridden(
    settings: Mapping[str, str | int | bool], changes: Mapping[str, str | int | bool]
) -> dict[str, str | int | bool]:
    """Return settings with some changes. Other logs bring their own number of nodes, and their own terms."""
    is_new = "logs" in changes and changes["logs"] != settings.get("logs", NO_LOGS)
    kept = {name: value for name, value in settings.items() if not (is_new and name in ("nodes", "terms"))}
    return {**kept, **changes}
