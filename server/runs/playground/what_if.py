"""A "what if": a copy of a recorded run that waits wherever somebody broke or repaired something.

Each of those moves is a button. If the speaker presses them all and does nothing else, the copy is the
recorded run, event for event.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from itertools import groupby
from typing import NamedTuple

from server.observers.language import Wait, parse, print_command
from server.observers.language.grammar import commands_with
from server.observers.language.imperatives import in_words
from server.observers.language.settings import print_value
from server.runs.playground.play import PlaygroundRun
from server.runs.run.branches import TimedCommand
from server.runs.run.frames import LineFrame, MoveFrame, ScriptFrame
from server.runs.run.scenario import Scenario, ScriptLine
from server.runs.run.script_player import ScriptPlayer
from server.simulator.cluster import commands as c

MOVE_LINE = "what-if "
"""Followed by a move's number, it's the line that makes it. It's stored and replayed like a command."""
SKIP = " skip"
"""Ends such a line to leave out the move, except for what the clients do in it."""

FAULTS = commands_with("fault")
_TRAFFIC = (*c.OPERATIONS, c.StartLoad, c.StopLoad)
"""The clients' own doing. It follows the move before it without a press."""


class _Move(NamedTuple):
    from_us: int
    """The moment at which the run waits for it."""
    lines: list[ScriptLine]


class Course(NamedTuple):
    """A "what if" as it would go if the speaker made all its remaining moves."""

    given: list[TimedCommand]
    """The commands up to its next wait."""
    waits_us: int
    coming: list[TimedCommand]
    end_us: int


def moment_before(at_us: int, after: int | None) -> int:
    """Return the last moment at which a run can wait for a command. It can't wait within an instant."""
    return at_us if after is None else max(0, at_us - 1)


def heading_for(settings: Mapping[str, str | int | bool]) -> str:
    """Return the question that some changed settings ask; empty if there are none."""
    changes = " and ".join(f"{name} is {print_value(name, value)}" for name, value in settings.items())
    return changes and f"What if {changes}?"


def _moves(lines: Sequence[ScriptLine], from_us: int) -> list[_Move]:
    """Divide commands into moves. The first one includes the wait from `from_us`."""
    moves: list[_Move] = []
    for at_us, [*together] in groupby(lines, lambda line: line.at_us or 0):
        if moves and all(isinstance(line.action, _TRAFFIC) for line in together):
            moves[-1].lines.extend(together)
        else:
            moves.append(_Move(moment_before(at_us, together[0].after) if moves else from_us, together))
    return moves


def _wait_until(at_us: int) -> ScriptLine:
    return ScriptLine(print_command(Wait(0)), Wait(0), 0, at_us)


class WhatIfRun(PlaygroundRun):
    """A run that plays the first commands of its scenario, and the others move by move."""

    def __init__(
        self, scenario: Scenario, given: int, from_us: int, client_names: dict[str, str] | None = None
    ) -> None:
        """Play `given` of the commands of a shared run's scenario, and then wait at `from_us`."""
        lines = [each for each in scenario.script if isinstance(each.action, c.Command)]
        waits_us = sum(each.action.time_us for each in scenario.script if isinstance(each.action, Wait))
        self._moves = _moves(lines[given:], from_us)
        self._end_us = waits_us + (lines[-1].at_us or 0 if lines else 0)
        self._made = 0
        """How many moves have been made."""
        self._is_exact = True
        """True while it's the recorded run, so that the numbers of its events still apply."""
        self._is_overruled = False
        """True once the speaker has chosen a leader in place of the slide. Its moves no longer apply."""
        self._refused: set[int] = set()
        """The entries of the script that no longer applied when their move was made."""
        self.key: str | None = None
        """The key that the buttons write and read."""
        opening = (*lines[:given], _wait_until(from_us))
        super().__init__(replace(scenario, script=opening), None, client_names)

    def commands_of(self, line: str) -> list[str]:
        """Return the commands that a line stands for, if this run accepts it, without any it refused."""
        if not line.startswith(MOVE_LINE):
            return [line]
        lines = self._moves[int(line.split()[1]) - 1].lines
        return [each.text for each in lines if each.entry not in self._refused]

    def course(self) -> Course:
        """Return the commands so far, and those still to come."""

        def timed(lines: Sequence[ScriptLine], late_us: int = 0) -> list[TimedCommand]:
            own = (each for each in lines if isinstance(each.action, c.Command))
            return [TimedCommand((each.at_us or 0) + late_us, each.text) for each in own]

        given = [*self.commands, *timed(self.script.script[self.script.next_line :])]
        waits_us = max(self.now_us, self.script.script[-1].at_us or 0 if self.script.script else 0)
        if self._is_overruled or self._made == len(self._moves):
            end_us = max(waits_us, self._end_us) if not self._moves else waits_us
            return Course(given, end_us, [], end_us)
        late_us = waits_us - self._moves[self._made].from_us
        coming = timed([line for move in self._moves[self._made :] for line in move.lines], late_us)
        return Course(given, waits_us, coming, self._end_us + late_us)

    def command(self, text: str) -> None:
        """Carry out a command, or make the next move. Raises `CommandRefused`."""
        if not text.startswith(MOVE_LINE):
            super().command(text)
            self._is_exact = False
            self._is_overruled |= isinstance(parse(text, self.system), c.Promote) and self._promotes_next
            return
        if text.removesuffix(SKIP) != f"{MOVE_LINE}{self._made + 1}" or self._made == len(self._moves):
            raise c.CommandRefused("That isn't what happens next on the slide.")
        if not self.script.is_done:
            raise c.CommandRefused("It's too early for that. The run will stop when it's time.")
        move, self._made = self._moves[self._made], self._made + 1
        if text.endswith(SKIP):
            move = move._replace(lines=[each for each in move.lines if isinstance(each.action, _TRAFFIC)])
            self._is_exact = False
        until_us = next((each.from_us for each in self._moves[self._made :]), self._end_us)
        late_us = self.now_us - move.from_us
        self._is_exact &= late_us == 0
        lines = (
            replace(line, at_us=(line.at_us or 0) + late_us, after=line.after if self._is_exact else None)
            for line in (*move.lines, _wait_until(until_us))
        )
        self.script = ScriptPlayer(self, tuple(lines))
        self._play_script(self.now_us, len(move.lines))

    @property
    def _promotes_next(self) -> bool:
        """Whether the next move promotes a node."""
        coming = self._moves[self._made :]
        return bool(coming) and any(isinstance(line.action, c.Promote) for line in coming[0].lines)

    def _play_script(self, until_us: int, steps_max: int | None = None) -> None:
        """Play the script, without commands that no longer apply, such as killing a dead node."""
        try:
            self.script.advance(until_us, steps_max)
            # A restored room stops right after its last event, and has to be ready for the next move there.
            is_waiting = self.script.next_line == len(self.script.script) - 1
            if is_waiting and self.simulation.next_at_us() != self.now_us:
                self.script.advance(self.now_us)
        except c.CommandRefused:
            self._refused.add(self.script.script[self.script.next_line].entry)
            self.script = ScriptPlayer(self, self.script.script[self.script.next_line + 1 :])

    @property
    def results(self) -> int:
        """How many waits have been reached: the first, and one after each move. The room stops at each."""
        return self._made + self.script.is_done

    @property
    def script_frame(self) -> ScriptFrame:
        """The moves, each after the wait for it, and the wait for the course's end."""
        lines: list[LineFrame] = []
        for number, (_, own) in enumerate(self._moves, 1):
            line, texts = f"{MOVE_LINE}{number}", [each.text for each in own]
            label = in_words(texts, self.scenario.system, self._first_names())
            faults = [each.text for each in own if not isinstance(each.action, _TRAFFIC)]
            move: MoveFrame = {"command": line, "faults": faults}
            if faults:
                move["skip"] = line + SKIP
            lines.append({"text": "wait", "done": len(lines) < self.script_done})
            lines.append({"text": label, "done": len(lines) < self.script_done, "move": move})
        lines.append({"text": "wait", "done": len(lines) < self.script_done})
        title, about = self.scenario.title, self.scenario.about
        frame: ScriptFrame = {"title": title, "about": about, "lines": lines, "broken": []}
        if self.key is not None:
            frame["key"] = self.key
        return frame

    @property
    def script_done(self) -> int:
        """How many of those lines are done, or no longer offered."""
        if self._is_overruled:
            return 2 * len(self._moves) + 1
        return 2 * self._made + self.script.is_done
