"""Events: the numbered record of a run that everything else reads.

The trace is all that leaves the core. The diagram, the narration, the judges and the exports are folds over
it, so an event carries everything its readers need, and readers never ask an actor. Names are
`subject.past_participle`; fields are the facts.

Every event has a cause: the sequence number of the event that made it happen (a delivery, a timer, a
command), or `None` for what the run started with.

The modules here group events by subject. Import them all from the package: `events.NodeKilled`.
"""

# ruff: noqa: F403, F405, I001
from __future__ import annotations

from server.simulator.cluster.events.base import Event as Event
from server.simulator.cluster.events.run import *
from server.simulator.cluster.events.machines import *
from server.simulator.cluster.events.network import *
from server.simulator.cluster.events.leadership import *
from server.simulator.cluster.events.log import *
from server.simulator.cluster.events.resharding import *
from server.simulator.cluster.events.operations import *
from server.simulator.cluster.events.regions import *
from server.simulator.cluster.events.backlog import *
from server.simulator.cluster.events.search_index import *

EVENT_TYPES: dict[str, type[Event]] = {kind.name: kind for kind in Event.__subclasses__()}
"""Every kind of event by name, for readers, tests and documentation."""
ACTOR_STEPS: tuple[type[Event], ...] = tuple(
    kind for kind in EVENT_TYPES.values() if issubclass(kind, ActorStep)
)
"""The kinds of event in which an actor may die or start again."""
