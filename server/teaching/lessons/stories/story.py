"""Reads a story's file. `docs/authoring.md` describes its fields."""

from __future__ import annotations

from dataclasses import dataclass
from pathlib import Path

from server.observers.language import parse_saved
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.scenario_reader import read_settings
from server.simulator.cluster.commands import SetSetting
from server.simulator.systems import System, system_named, system_of
from server.teaching.lessons.fields import Fields, load
from server.teaching.lessons.loader import read_text
from server.teaching.lessons.stories.findings import COLUMNS, TOPICS


@dataclass(frozen=True, slots=True)
class StoryCue:
    """Commands that are due at one time."""

    at_us: int
    commands: tuple[str, ...]
    moment: str | None
    is_turn: bool


@dataclass(frozen=True, slots=True)
class StoryNote:
    """An explanation. It appears once its condition holds, and the previous note has appeared."""

    when: str
    says: str
    moment: str | None


@dataclass(frozen=True, slots=True)
class StoryColumn:
    """A column of the table: one of `COLUMNS`, about one operation."""

    title: str
    shows: str
    operation: int


@dataclass(frozen=True, slots=True)
class StoryPanel:
    """One system's part in a story."""

    scenario: Scenario
    notes: tuple[StoryNote, ...]
    fix: str | None
    """The real command behind the script's remedy, if that isn't a parameter."""

    @property
    def system(self) -> System:
        """The system that it shows."""
        return system_of(self.scenario.settings)

    @property
    def parameters(self) -> dict[str, tuple[str, str]]:
        """The parameters that the story sets, each with its last value and a remark."""
        system, first = self.system, self.scenario.settings
        later = {
            line.action.setting: line.action.value
            for line in self.scenario.script
            if isinstance(line.action, SetSetting)
        }
        named = {name: value for name, value in (first | later).items() if name in system.parameters}
        values, defaults = system.values(system.configure(named)), system.values(system.defaults)
        remarks = {name: "default" for name in named if values[name] == defaults[name]}
        remarks |= dict.fromkeys(later, "the fix")
        return {name: (values[name] or "", remarks.get(name, "")) for name in named}

    @property
    def configuration(self) -> str:
        """The same parameters as configuration files."""
        values, first = (
            {name: value for name, (value, _) in self.parameters.items()},
            self.scenario.first_settings,
        )
        text = self.system.configuration(values, first.replication_factor or first.nodes)
        return f"{text}\n\n# The fix: {self.fix}" if self.fix else text


@dataclass(frozen=True, slots=True)
class SystemsStory:
    """One script, played on several systems."""

    title: str
    about: str
    footnote: str
    topic: str
    begins_us: int
    """Everything before this time only sets the stage."""
    ends_us: int
    cues: tuple[StoryCue, ...]
    table: str
    columns: tuple[StoryColumn, ...]
    panels: tuple[StoryPanel, ...]


def load_story(path: Path) -> SystemsStory:
    """Read a story. Raises `LessonError`."""
    fields = load(read_text(path), path.name, 1, "story")
    begins_us, ends_us = fields.duration("begins") or 0, fields.duration("ends") or 0
    if ends_us <= begins_us:
        raise fields.error("ends", "a story needs a time at which it ends, after it begins.")
    cues, settings = fields.records("script", _cue), _written_settings(fields)
    story = SystemsStory(
        fields.text("title"),
        fields.text("about"),
        fields.optional_text("footnote") or "",
        fields.choice("topic", tuple(TOPICS), "writes"),
        begins_us,
        ends_us,
        cues,
        fields.optional_text("table") or "",
        fields.records("columns", _column),
        fields.records("panels", lambda panel: _panel(panel, settings, cues), at_least=1),
    )
    fields.end()
    return story


def _written_settings(fields: Fields) -> dict[str, object]:
    mapping = fields.mapping("settings")
    return {} if mapping is None else mapping.plain()


def _cue(fields: Fields) -> StoryCue:
    commands = fields.words("do")
    for text in commands:
        fields.compiled("do", text, parse_saved)
    moment = fields.optional_text("moment")
    return StoryCue(fields.duration("at") or 0, commands, moment, fields.flag("turn", False))


def _column(fields: Fields) -> StoryColumn:
    shows = fields.choice("shows", tuple(COLUMNS), "survival")
    return StoryColumn(fields.text("title"), shows, fields.whole("operation", 1, 100, 1))


def _note(fields: Fields) -> StoryNote:
    when = fields.condition("when") if "when" in fields else "true"
    return StoryNote(when, fields.text("says"), fields.optional_text("moment"))


def _panel(fields: Fields, shared: dict[str, object], cues: tuple[StoryCue, ...]) -> StoryPanel:
    system = fields.compiled("system", fields.text("system"), system_named)
    written = shared | _written_settings(fields)
    settings = fields.compiled("settings", system.name, lambda name: read_settings(written, name))
    in_order = sorted((*cues, *fields.records("script", _cue)), key=lambda cue: cue.at_us)
    script = tuple(
        ScriptLine(text, parse_saved(text), number, cue.at_us)
        for number, cue in enumerate(in_order, 1)
        for text in cue.commands
    )
    scenario = Scenario(system.title, settings=settings, script=script)
    return StoryPanel(scenario, fields.records("notes", _note), fields.optional_text("fix"))
