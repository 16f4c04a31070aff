"""Followers fetch and a controller elects, as in Kafka.

The family has no acknowledge policies, so their names choose among its settings: `async` waits for the
leader, `sync` for any in-sync set, and `quorum` for one that's a majority. `semi-sync` takes the risks:
unclean elections, and crashes that lose the page cache.

Every replica that can win a clean election has every committed entry. That only holds if no crash takes an
entry away: replicas confirm entries before they flush them.
"""

from __future__ import annotations

from random import Random

from server.runs.explore.profile import Profile
from server.runs.explore.promises import ALWAYS, ASYNC, ORDERED, PROMOTED, RECEIVED, PromiseRow
from server.runs.explore.random_faults import RandomFaults, Weighted
from server.runs.explore.random_settings import Choices, Values, pick, pick_each
from server.runs.explore.recovery import Recovery
from server.simulator.cluster import Settings, commands, events
from server.simulator.cluster.families import FAMILIES
from server.simulator.cluster.protocols.fetch.messages import CONTROLLER
from server.simulator.cluster.settings import MILLISECOND, SECOND, safety_switches

UNCLEAN = PromiseRow("unclean", "the controller may elect a replica that is out of sync", ALWAYS)
IN_SYNC = PromiseRow("in-sync", "every replica in sync has all acknowledged writes", ORDERED)

_UNUSED = FAMILIES["fetch"].unused_settings
_SWITCHED: Choices = {
    "min-in-sync": (1, 2, 3),
    "lag-timeout": (2 * SECOND, 5 * SECOND),
    "session-timeout": (2 * SECOND, 4 * SECOND),
    "fetch-wait": (500 * MILLISECOND, SECOND),
}
"""Settings that can change in mid-run without weakening a promise, and their values."""


def draw_fetch_settings(policy: str, random: Random, general: Values) -> Values:
    """Return those of the general settings that apply, and random ones of the protocol's own."""
    values = {name: value for name, value in general.items() if name not in _UNUSED}
    values |= pick_each(random, _SWITCHED)
    is_risky = policy == "semi-sync"
    if policy == "quorum":
        values["min-in-sync"] = int(values.get("replication-factor") or values.get("nodes", 3)) // 2 + 1
    return values | {
        "protocol": "fetch",
        "wait-for": "leader" if policy == "async" else "in-sync",
        "session": pick(random, ("none", "both")),
        "flush": pick(random, (0, 1, 10)) * SECOND if is_risky else 0,
        "unclean-election": is_risky and pick(random, (False, True)),
        "eligible-leaders": pick(random, (False, True, True)),
        "strict-minimum": pick(random, (False, True, True, True)),
        "quick-restart": pick(random, (False, False, True)),
    }


class FetchFaults(RandomFaults):
    """Plays one random run on a cluster with a controller."""

    def _weighted(self) -> Weighted:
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
        """Do nothing: nodes can't be removed, and this sequence would also slow down disks."""

    def _change_timing(self) -> None:
        self._switch(_SWITCHED)


class FetchRecovery(Recovery):
    """Allows for followers that get only one batch per round trip."""

    def _let_nodes_catch_up(self) -> None:
        super()._let_nodes_catch_up()
        longest = max(replica.log.last_index for replica in self._replicas())
        self._wait(longest // self.settings.batch * 2 * self.settings.latency_us)


def _choose_row(settings: Settings, nodes_max: int, has_promotion: bool) -> PromiseRow:
    if has_promotion:
        return PROMOTED
    if settings.unclean_election:
        return UNCLEAN
    if settings.flush_us:
        return RECEIVED
    return IN_SYNC if settings.wait_for == "in-sync" else ASYNC


PROFILE = Profile(
    draw_fetch_settings,
    FetchFaults,
    FetchRecovery,
    switches=safety_switches("fetch"),
    rows=(PROMOTED, RECEIVED, ASYNC, UNCLEAN, IN_SYNC),
    choose_row=_choose_row,
)
