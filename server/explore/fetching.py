"""Random runs of the protocol `fetch`: its settings, and faults that involve the controller.

The protocol has no acknowledge policies, so their names choose among its settings: `async` waits for the
leader, `sync` for any in-sync set, and `quorum` for one that's a majority. `semi-sync` takes the risks:
unclean elections, and crashes that lose the page cache.
"""

from __future__ import annotations

from collections.abc import Callable
from random import Random

from server.cluster import commands, events
from server.cluster.protocols.fetch.messages import CONTROLLER
from server.cluster.settings import MILLISECOND, NOT_IN_FETCH, SECOND
from server.explore.chaos import Chaos
from server.explore.moves import pick

Values = dict[str, str | int | bool]

_SWITCHED = {
    "min-in-sync": (1, 2, 3),
    "lag-timeout": (2 * SECOND, 5 * SECOND),
    "session-timeout": (2 * SECOND, 4 * SECOND),
    "fetch-wait": (500 * MILLISECOND, SECOND),
}
"""Settings that can change in mid-run without weakening a promise, and their values."""


def draw_fetch_settings(policy: str, random: Random, general: Values) -> Values:
    """Return those of the general settings that apply, and random ones of the protocol's own."""
    values = {name: value for name, value in general.items() if name not in NOT_IN_FETCH}
    values |= {name: pick(random, choices) for name, choices in _SWITCHED.items()}
    is_risky = policy == "semi-sync"
    if policy == "quorum":
        values["min-in-sync"] = int(values.get("nodes", 3)) // 2 + 1
    return values | {
        "protocol": "fetch",
        "wait-for": "leader" if policy == "async" else "in-sync",
        "session": pick(random, ("none", "both")),
        "flush": pick(random, (0, 1, 10)) * SECOND if is_risky else 0,
        "unclean-election": is_risky and pick(random, (False, True)),
        "eligible-leaders": pick(random, (False, True, True)),
        "strict-minimum": pick(random, (False, True, True, True)),
    }


class FetchChaos(Chaos):
    """Plays one random run on a cluster with a controller."""

    def _weighted(self) -> tuple[tuple[Callable[[], None], int], ...]:
        return (*super()._weighted(), (self._disturb_controller, 10), (self._race_decision, 10))

    def _disturb_controller(self) -> None:
        """Cut or slow down a link to the controller."""
        node = self._leader_or_any()
        ends = self._pick(((node, CONTROLLER), (CONTROLLER, node)))
        if self._chance(50):
            self._do(commands.Cut(*ends, self._chance(50)))
        else:
            self._do(commands.SetLatency(*ends, True, self._pick((1, 700, 2_500)) * MILLISECOND))

    def _race_decision(self) -> None:
        """Keep the controller's next decision from the leader, and let it take writes meanwhile."""
        self._repair_all()
        if self._await(events.AssignmentChanged) is not None:
            leader = self._leader_or_any()
            self._do(commands.Cut(CONTROLLER, leader, True))
            self._do(commands.Cut(leader, self._other_than(leader), False))
            self._operate()

    def _drop_next(self) -> None:
        one = self._leader_or_any()
        other = self._other_than(one)
        ways = (("fetch", other, one), ("records", one, other), ("alter", one, CONTROLLER))
        self._do(commands.DropNext(*self._pick((*ways, ("metadata", CONTROLLER, one)))))

    def _change_node(self) -> None:
        """Change a clock. Disks stay as they are: the promises depend on them."""
        self._do(commands.SetSetting("clock", self._pick((50, 80, 125, 200)), self._any_node()))

    def _shrink(self) -> None:
        """Do nothing: nodes can't be removed, and this storm would also slow down disks."""

    def _change_timing(self) -> None:
        name = self._pick(tuple(_SWITCHED))
        self._do(commands.SetSetting(name, self._pick(_SWITCHED[name])))
