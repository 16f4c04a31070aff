"""Chooses a lesson's captions: the run's own, the subtitles of an act, or those of a timed sentence."""

from __future__ import annotations

from itertools import islice

from server.observers.captions.cues import Cue
from server.observers.language import Wait, WaitUntil
from server.runs.run.run import Run
from server.runs.run.scenario import ScriptLine
from server.runs.run.script_player import ScriptPlayer
from server.simulator.cluster.events import Event
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.subtitles import Subtitles
from server.teaching.lessons.timing import Rehearsal, Timing


class ActCaptions:
    """The captions of one run in a lesson. A sentence is played twice: first without any, to time them."""

    def __init__(self, is_plain: bool, *, is_sentence: bool) -> None:
        self._is_plain = is_plain
        self._is_sentence = is_sentence
        self._subtitles: Subtitles | None = None
        self.rehearsal: Rehearsal | None = None
        self.timing: Timing | None = None

    def begin(self, run: Run, act: Act) -> None:
        """Get ready for an act that's about to play."""
        if act.kind == "sentence" and self._is_sentence and self.timing is None:
            self.rehearsal = Rehearsal(run.state, run.now_us, run.event_count)
        has_subtitles = self._is_plain and act.kind != "setup"
        self._subtitles = Subtitles(run.pacer is not None, is_brief=act.is_brief) if has_subtitles else None

    def caption(self, run: Run, event: Event, *, is_playing: bool) -> Cue | None:
        """Return the cue to show after an event. `is_playing` is true during an act."""
        if self.rehearsal is not None and is_playing:
            self.rehearsal.observe(event, run.moments.cue, _next_wait(run.script))
        if self._is_sentence and self.timing is None:
            return None
        if self.timing is not None and event.at_us <= self.timing.end_us:
            return self.timing.caption_at(event)
        if self._subtitles is None or not is_playing:
            return run.moments.cue
        return self._subtitles.follow(event, run.moments.cue, _next_wait(run.script))


def _next_wait(player: ScriptPlayer) -> ScriptLine | None:
    for line in islice(player.script, player.next_line, None):
        if isinstance(line.action, (Wait, WaitUntil)):
            return line
    return None
