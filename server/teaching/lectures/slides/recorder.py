"""Records a span of a run as the wall plays it: its steps and their pace, and a still of each end."""

from __future__ import annotations

import hashlib
import zlib
from bisect import bisect_right
from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, replace
from itertools import accumulate, groupby, pairwise
from typing import Any, Literal, NamedTuple

from server.observers.captions.cues import cue_at
from server.observers.captions.pacing import playback_cue, playback_rate
from server.runs.run.comparison import AnyRun
from server.runs.run.frames import StepFrame
from server.runs.run.run import Run
from server.runs.sharing.links import SharedRun, shared_run
from server.runs.sharing.pieces import json_pieces
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.key_moments import KeyMoment
from server.teaching.lectures.slides.lag import LagSampler
from server.teaching.lectures.slides.merging import merged
from server.teaching.lectures.slides.schema import SlideBeat
from server.work import Work

Part = Literal["before", "playing", "after", "stepped"]
Pace = Callable[[Sequence[StepFrame], int, int], list[SlideBeat]]
"""Returns the beats for some steps, between two times."""

EVENTS_MAX = 100_000
"""The longest run that slides are made of. *Overload the leader* has about 90,000 events."""
RUN_STEPS_MAX = 5 * EVENTS_MAX
"""The same in steps of the cluster, some of which cause no event."""
EXACT_STEPS_MAX = 2_000
"""A span with more steps is busy: those of each frame are merged."""
FRAME_MS = 100
FRAMES_MAX = 600
"""A busy span that plays for longer gets longer frames."""
REST_MS = 700
"""How long the last moment stays before the result takes its place."""
BRISK_SLOWER = 3
"""A brisk span plays this many times more slowly than real time, within the three limits below."""
REAL_TIME_SLOWER = 3_000
"""The same for a real system, whose messages take less than a millisecond."""
BRISK_GAP_MS_MAX = 1_000
"""From one narrated event to the next."""
BRISK_TAIL_MS_MAX = 500
"""After the last of them."""
BRISK_MS_MAX = 2_800
TOO_LONG = f"This run has more than {EVENTS_MAX:,} events, too many for slides. Show it in the playground."


class Packed(NamedTuple):
    """A recording as gzipped JSON."""

    key: str
    """A digest of its contents, so browsers can keep it for good."""
    data: bytes


class Side(NamedTuple):
    """One of the runs in a picture. A comparison or a story has several, side by side."""

    title: str
    """Empty if it's the only one."""
    run: SharedRun
    client_names: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class ClipSpan:
    """A recorded span of a run."""

    parts: Mapping[Part, Packed]
    first: tuple[Side, ...]
    """Its runs, up to its beginning."""
    last: tuple[Side, ...]
    """Its runs, up to its end."""
    moments: Sequence[KeyMoment] = ()
    stops_ms: Sequence[int] = ()
    """The positions in its `stepped` part of its beginning, each of those moments and its end."""
    playing_ms: int = 0


def packed(document: Mapping[str, Any]) -> Work[Packed]:
    """Encode and compress a document, one step at a time: a busy run's are large."""
    digest, compressor, data = hashlib.sha256(), zlib.compressobj(wbits=31), bytearray()
    for piece in map(str.encode, json_pieces(document, 1)):
        digest.update(piece)
        data += compressor.compress(piece)
        yield
    return Packed(digest.hexdigest()[:24], bytes(data + compressor.flush()))


def skip(run: AnyRun, work: Iterable[None]) -> Work[None]:
    """Play a part of a run that nobody sees. Raises `CommandRefused` if the run gets too long."""
    for _ in _bounded(work):
        run.take_steps()
        _check_length(run)
        yield


def steps_until(run: AnyRun, is_over: Callable[[], bool], until_us: int | None = None) -> Work[None]:
    """Play a run until a condition holds, nothing is left to happen, or a time has come."""
    while not is_over():
        next_us = run.next_at_us()
        if until_us is not None and (next_us is None or next_us > until_us):
            run.advance(max(until_us, run.now_us))
            return
        if not run.step():
            return
        yield


class Recorder:
    """Records a run from where it is now. Call `record` once."""

    def __init__(self, run: AnyRun, speed: float = 1.0, lag: LagSampler | None = None) -> None:
        self.run = run
        self.position_ms = 0.0
        """How long the span takes to play so far."""
        self.steps: list[StepFrame] = []
        self._speed = speed
        self._lag = lag
        self._at_us = run.now_us
        self._first_state: Mapping[str, Any] = {}
        self._rate = 0.0
        self._beats: list[SlideBeat] = []
        self._cue = playback_cue(run.state, run.moment, run.now_us, speed)

    def record(
        self, work: Iterable[None], *, is_brisk: bool = False, pace: Pace | None = None
    ) -> Work[ClipSpan]:
        """Record what `work` does to the run. Raises `CommandRefused` if the run gets too long.

        A brisk span leaves no time to read captions: the speaker talks once it has come to rest."""
        run = self.run
        run.take_steps()
        state = self._first_state = deepcopy(run.state)
        first = _sides(run)
        before = yield from self._packed(state, [], self._still())
        for _ in _bounded(work):
            self._catch_up()
            yield
        self._catch_up()
        self._add_beat()
        self.position_ms += REST_MS
        self._add_beat()
        if is_brisk:
            self._beats = self._brisk_beats(self._beats[0], run.now_us)
        elif pace is not None:
            self._beats = pace(self.steps, self._beats[0]["at_us"], run.now_us)
        steps = self.steps if len(self.steps) <= EXACT_STEPS_MAX else (yield from self._frames())
        playing = yield from self._packed(state, steps, self._beats, is_brisk=is_brisk)
        after = yield from self._packed(run.state, [], self._still())
        parts: dict[Part, Packed] = {"before": before, "playing": playing, "after": after}
        return ClipSpan(parts, first, _sides(run), playing_ms=self._beats[-1]["position_ms"])

    def add_moments(self, span: ClipSpan, moments: Sequence[KeyMoment]) -> Work[ClipSpan]:
        """Return the recorded span with a part that goes briskly from each moment to the next."""
        beats, stops_ms = self._beats[:1], [0]
        for until_us in (*(each.at_us for each in moments), self.run.now_us):
            beats += self._brisk_beats(beats[-1], until_us)[1:]
            stops_ms.append(beats[-1]["position_ms"])
        stepped = yield from self._packed(self._first_state, self.steps, beats)
        return replace(span, parts={**span.parts, "stepped": stepped}, moments=moments, stops_ms=stops_ms)

    def _brisk_beats(self, first: SlideBeat, until_us: int) -> list[SlideBeat]:
        from_us, narrated_us = first["at_us"], (step["at_us"] for step in self.steps if step["text"])
        told_us = sorted({from_us, *(us for us in narrated_us if from_us < us <= until_us)})
        times_us = [*told_us, until_us]
        slower = REAL_TIME_SLOWER if "pace" in self.run.state else BRISK_SLOWER
        limits_ms = [*[BRISK_GAP_MS_MAX] * (len(told_us) - 1), BRISK_TAIL_MS_MAX]
        gaps_ms = [
            min(limit_ms, slower * (late - early) / 1000) + 1
            for (early, late), limit_ms in zip(pairwise(times_us), limits_ms, strict=True)
        ]
        share = min(1.0, BRISK_MS_MAX / sum(gaps_ms))
        beats = {
            round(share * ms): us for us, ms in zip(times_us, accumulate(gaps_ms, initial=0), strict=True)
        }
        return [{"at_us": us, "position_ms": first["position_ms"] + ms} for ms, us in beats.items()]

    def _still(self) -> list[SlideBeat]:
        return [{"at_us": self.run.now_us, "position_ms": 0}]

    def _packed(
        self, state: Mapping[str, Any], steps: list[StepFrame], beats: list[SlideBeat], is_brisk: bool = False
    ) -> Work[Packed]:
        recording: dict[str, Any] = {"state": state, "steps": steps, "beats": beats, "start": self.run.start}
        if self._lag is not None:
            recording["lag"] = self._lag.samples
        if is_brisk:
            recording["is_brisk"] = True
        return packed(recording)

    def _catch_up(self) -> None:
        """Take the newest steps. The time until then passed at the pace that applied before them."""
        run = self.run
        _check_length(run)
        self.steps += [step for step in run.take_steps() if step["patches"] or step["text"]]
        while self._at_us < run.now_us:
            cue = cue_at(self._cue, self._at_us)
            rate = playback_rate(run.state, cue, self._at_us, self._speed)
            if rate != self._rate:
                self._rate = rate
                self._add_beat()
            until_us = run.now_us if cue is None else min(run.now_us, cue["until_us"])
            self.position_ms += (until_us - self._at_us) / 1000 / rate
            self._at_us = until_us
        self._cue = playback_cue(run.state, run.moment, run.now_us, self._speed)

    def _add_beat(self) -> None:
        earliest_ms = self._beats[-1]["position_ms"] + 1 if self._beats else 0
        self._beats.append({"at_us": self._at_us, "position_ms": max(earliest_ms, round(self.position_ms))})

    def _frames(self) -> Work[list[StepFrame]]:
        """Return one step for each frame of playback."""
        beats, frame_ms = self._beats, max(FRAME_MS, self.position_ms / FRAMES_MAX)
        times_us = [beat["at_us"] for beat in beats]

        def frame_of(step: StepFrame) -> int:
            place = min(bisect_right(times_us, step["at_us"]), len(beats) - 1)
            early, late = beats[place - 1], beats[place]
            share = (step["at_us"] - early["at_us"]) / max(1, late["at_us"] - early["at_us"])
            return int(
                (early["position_ms"] + share * (late["position_ms"] - early["position_ms"])) / frame_ms
            )

        frames = []
        for _, steps in groupby(self.steps, frame_of):
            frames.append((yield from merged(list(steps))))
        return frames


def _bounded(work: Iterable[None]) -> Work[None]:
    """Do work, unless its steps never end: a load that a stalled client skips causes no events."""
    for count, _ in enumerate(work):
        if count > RUN_STEPS_MAX:
            raise CommandRefused(TOO_LONG)
        yield


def _check_length(run: AnyRun) -> None:
    if run.event_count > EVENTS_MAX:
        raise CommandRefused(TOO_LONG)


def _sides(run: AnyRun) -> tuple[Side, ...]:
    titled = [("", run)] if isinstance(run, Run) else [(lane.title, lane.run) for lane in run.lanes]
    return tuple(
        Side(title, shared_run(each), dict(each.state["run"].get("names", {}))) for title, each in titled
    )
