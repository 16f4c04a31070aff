"""Takes the simulation's place in a run whose events come from real servers."""

from __future__ import annotations

from collections.abc import Iterator
from typing import NoReturn

from server.observers.narration import Telling
from server.observers.schema.cluster import ClusterState
from server.observers.view.document import Patch
from server.observers.view.lookups import is_cut
from server.observers.view.state import StateProjection
from server.runs.run.recording import BeliefChanged, Recording, ServersStarted, ServersStopped
from server.simulator.cluster import events
from server.simulator.cluster.commands import Command, CommandRefused
from server.simulator.cluster.event_log import EventLog
from server.simulator.cluster.events import Event, Remark
from server.simulator.cluster.leadership import DECISIVE

UNCHANGEABLE = (
    "This happened on real servers, so it can't be played another way. Try that in a simulated run."
)
_CHANGE_TRUTH = DECISIVE | {
    BeliefChanged, events.NodeRestarted, events.NodePaused, events.NodeResumed, events.NodeFenced,
    events.LinkCut, events.LinkHealed,
}  # fmt: skip


class RecordedSource(EventLog):
    """Plays a recording, one event at a time."""

    def __init__(self, tape: Recording) -> None:
        super().__init__(tape.settings)
        self.tape = tape
        self._beliefs: dict[str, BeliefChanged] = {}
        self.run_until(0)

    @property
    def awaits_delivery(self) -> bool:
        """True at the end of a recording, where time stands still."""
        return not self.tape.is_live and self.next_at_us() is None and self.now_us >= self.tape.now_us

    def next_at_us(self) -> int | None:
        """Return the time of the next event, or None if the recording has no more."""
        return self.tape.trace[self.event_count].at_us if self.event_count < self.tape.event_count else None

    def step(self) -> bool:
        """Play the next event. Return False if there is none."""
        if self.event_count == self.tape.event_count:
            return False
        event = self.tape.trace[self.event_count]
        self.now_us, self.cause = event.at_us, event.cause
        self.record(event)
        return True

    def run_until(self, at_us: int) -> None:
        """Play every event up to and including `at_us`, then stop the clock there."""
        while (next_us := self.next_at_us()) is not None and next_us <= at_us:
            self.step()
        self.now_us = max(self.now_us, at_us)

    def execute(self, command: Command) -> NoReturn:
        """Refuse: commands go to the servers themselves, so that no replay can repeat one."""
        raise CommandRefused(UNCHANGEABLE)

    def marked(self, event: Event, telling: Telling | None) -> Telling | None:
        """Return an event's caption, marked if the event is inferred. A remark is its own caption."""
        if isinstance(event, Remark) and not isinstance(event, BeliefChanged):
            return Telling(event.says, event.says, "info")
        if telling is None or event.sequence not in self.tape.inferred:
            return telling
        return Telling(f"{telling.plain} (Inferred.)", f"{telling.precise} (Inferred.)", telling.tone)

    def amend(self, projection: StateProjection, event: Event) -> list[Patch]:
        """Keep `real` of the visible state up to date, and return what changed."""
        if isinstance(event, ServersStarted):
            lists = {name: list(getattr(event, name)) for name in ("seen", "inferred", "unseen")}
            real = {"server": event.server, "is_live": self.tape.is_live, **lists, "beliefs": {}}
            return [projection.amend(["real"], real)]
        if isinstance(event, ServersStopped):
            return [projection.amend(["real", "is_live"], False)]
        if type(event) not in _CHANGE_TRUTH:
            return []
        if isinstance(event, BeliefChanged):
            self._beliefs[event.node] = event
        elif isinstance(event, events.NodeKilled):
            self._beliefs.pop(event.node, None)
        say = self.tape.system.wording.say
        beliefs = {
            node: {"says": say(belief.says), "truth": say(" ".join(_corrections(belief, projection.state)))}
            for node, belief in self._beliefs.items()
        }
        return [projection.amend(["real", "beliefs"], beliefs)]


def _corrections(belief: BeliefChanged, state: ClusterState) -> Iterator[str]:
    """Yield a sentence for each thing that a node hasn't noticed."""
    node, leader = belief.node, state["leaders"][0]
    if leader is not None and belief.leader not in (None, leader):
        yield f"{leader} is the newest leader."
    if state["nodes"][node]["fenced"]:
        yield f"{node} is fenced."
    for peer in belief.peers:
        if state["nodes"][peer]["state"] != "up":
            yield f"{peer} is {state['nodes'][peer]['state']}."
        elif state["nodes"][peer]["fenced"]:
            yield f"{peer} is fenced."
        elif is_cut(state, node, peer) or is_cut(state, peer, node):
            yield f"The link to {peer} is cut."
