"""The base of all captions: it shows a cue, and reads the visible state."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from server.observers.analysis.account import Account
from server.observers.captions.cues import FIRST, Cue, chained, end_us, make_cue, remaining
from server.observers.narration.client_names import Sentence, spellings
from server.observers.schema.cluster import ClusterState
from server.observers.schema.operations import MessageState
from server.observers.schema.replicas import ReplicaState
from server.observers.view.lookups import replica_of
from server.simulator.cluster.events import Event

HOLD_US = 220_000
"""How long the last cue of a chain lasts, in virtual time."""
LOSS_US = 480_000
CRASH_US = 350_000
REAL_TIME_SCALE = 1000
"""In a run in real time, messages and all of these durations are this many times shorter."""


class Topic(NamedTuple):
    """The thing that a caption explains."""

    kind: str
    """The kind of event, such as `election` or `write sync flushed`."""
    occasion: int
    """Tells one event of that kind from the next. All of its captions have the same."""


ROUTINE = Topic("routine", 0)
"""The topic of a synchronous write's request and saves. A person who waits for that write gets time to read
only what makes it synchronous: the copies, their confirmations and the OK. It's also the topic of a wait for
followers that can't answer, because the summary says the same."""


class CaptionBase:
    """Keeps the caption to show next."""

    def __init__(self, state: ClusterState, is_real_time: bool, account: Account) -> None:
        self._state = state
        self._account = account
        self._is_real_time = is_real_time
        self.cue: Cue | None = None
        """The newest cue, with those that follow it under `then`. It may already be over."""
        self.topic = Topic("", 0)
        """The topic of that cue."""
        self._shard: int | None = None
        """The shard of the event being followed; None if it's about a whole machine."""
        self._is_about_cluster = False
        """True if the cue is about the cluster rather than an operation."""
        self._wait_text = ""
        """The text of the last quiet cue."""
        self._gathering: tuple[Any, ...] = ()
        self._gathered: list[str] = []
        """The names in a caption that grows while more nodes do the same."""

    # --- showing a cue ------------------------------------------------------------------------------

    def _scaled(self, duration_us: int) -> int:
        """Return one of this module's durations on the run's time scale."""
        return duration_us // REAL_TIME_SCALE if self._is_real_time else duration_us

    def _show(
        self,
        event: Event,
        sentence: Sentence,
        place: Iterable[str],
        until_us: int,
        *,
        tone: str = "info",
        is_quiet: bool = False,
        is_about_cluster: bool = False,
        topic: Topic | None = None,
        actor: str | None = FIRST,
    ) -> None:
        """Begin a cue now. If `is_quiet`, nothing happens until it ends, so time may pass quickly."""
        is_busy = self._is_about_cluster and self.cue is not None and end_us(self.cue) > event.at_us
        if is_busy and not is_about_cluster:
            return
        self._is_about_cluster = is_about_cluster and not is_quiet
        self.topic = topic or self._topic_of(event, tone, is_about_cluster)
        texts = spellings(sentence, self._state["run"].get("names", {}))
        self._wait_text = texts["text"] if is_quiet else self._wait_text
        times = event.at_us, until_us
        cue = make_cue(event.sequence, self._shard, texts["text"], place, *times, tone, is_quiet, actor)
        self.cue = cue | texts

    def _topic_of(self, event: Event, tone: str, is_about_cluster: bool) -> Topic:
        """Return the topic of a cue that doesn't name its own."""
        return Topic(f"{event.name} {tone}", event.at_us)

    def _then(
        self, text: str, place: Iterable[str], until_us: int, *, tone: str = "info", is_quiet: bool = False
    ) -> None:
        """Add a cue that begins when the newest one ends."""
        cues = remaining(self.cue, -1)
        sequence, from_us = cues[-1]["sequence"], cues[-1]["until_us"]
        if until_us > from_us:
            self._wait_text = text if is_quiet else self._wait_text
            cue = make_cue(sequence, self._shard, text, place, from_us, until_us, tone, is_quiet)
            self.cue = chained([*cues, cue])

    def _add(self, text: str, place: Iterable[str], length_us: int, tone: str) -> None:
        """Add news of the same moment after the newest cue, but ahead of a wait, which would make it old."""
        *cues, last = remaining(self.cue, -1)
        is_wait = bool(cues) and last["text"] == self._wait_text
        if is_wait:
            self.cue = chained(cues)
        self._then(text, place, last["from_us" if is_wait else "until_us"] + length_us, tone=tone)
        if is_wait:
            self._then(last["text"], last["place"], last["until_us"], tone=last["tone"], is_quiet=True)

    def _gather(self, topic: tuple[Any, ...], *names: str) -> list[str]:
        """Add names to those already told about the same topic, and return them all."""
        if topic != self._gathering:
            self._gathering, self._gathered = topic, []
        self._gathered = sorted({*self._gathered, *names})
        return self._gathered

    # --- what the state says ------------------------------------------------------------------------

    def _replica(self, node: str) -> ReplicaState:
        return replica_of(self._state, node, self._shard or 0)

    def _flushed_us(self, event: Event, node: str) -> int:
        """Return when a flush that starts now is done."""
        own = self._state["nodes"][node]["settings"]
        return event.at_us + int((own if "flush" in own else self._state["settings"])["flush"])

    def _arrival_us(self, event: Event, is_awaited: Callable[[MessageState], bool]) -> int:
        """Return when the first of certain messages in flight arrives, or a short while from now."""
        arrivals = [
            each["arrives_us"]
            for each in self._state["messages"].values()
            if each["dropped_us"] is None and each["shard"] == self._shard and is_awaited(each)
        ]
        return min(arrivals, default=event.at_us + self._scaled(HOLD_US))

    @property
    def _voters(self) -> list[str]:
        return self._account.full_members(self._shard or 0)

    def _reaches(self, source: str, target: str) -> bool:
        """Return whether a node is running, and gets what `source` sends it."""
        return self._account.state(target) == "up" and (source, target) not in self._account.cuts
