"""A master streams from memory and Sentinels replace it, as in Redis. Any write can be lost.

The family has no acknowledge policies, so their names choose among its settings: `async` is the default,
`semi-sync` follows each write with `WAIT 1`, `quorum` adds `min-followers`, and `sync` adds the append-only
file to that.
"""

from __future__ import annotations

from random import Random

from server.runs.explore.profile import Profile
from server.runs.explore.promises import ALWAYS, PromiseRow
from server.runs.explore.random_faults import RandomFaults, Weighted
from server.runs.explore.random_settings import Choices, Values, pick, pick_each
from server.runs.explore.recovery import Recovery
from server.simulator.cluster import commands
from server.simulator.cluster.actor_profiles import SENTINELS
from server.simulator.cluster.families import FAMILIES
from server.simulator.cluster.settings import SECOND

FROM_MEMORY = PromiseRow("memory", "the leader answers from memory, and WAIT undoes nothing", ALWAYS)

_UNUSED = (*FAMILIES["backlog"].unused_settings, "shards", "replication-factor", "sharding", "splits")
_SWITCHED: Choices = {
    "follower-lag": (2 * SECOND, 10 * SECOND),
    "backlog-size": (2**14, 2**20),
    "link-timeout": (5 * SECOND, 60 * SECOND),
    "copy-delay": (0, SECOND),
    "snapshots": ("none", "hourly", "every-second"),
    "watcher-quorum": (1, 2),
    "down-after": (3 * SECOND, 5 * SECOND),
}
"""Settings that can change in mid-run, and their values."""


def draw_backlog_settings(policy: str, random: Random, general: Values) -> Values:
    """Return those of the general settings that apply, and random ones of the protocol's own."""
    values = {name: value for name, value in general.items() if name not in _UNUSED}
    return values | pick_each(random, _SWITCHED) | {
        "protocol": "backlog",
        "failover": "manual",
        "leader-reads": "plain",
        "replication": "async" if policy == "async" else "semi-sync",
        "semi-sync-followers": 1,
        "semi-sync-timeout": 2 * SECOND,
        "min-followers": int(policy in ("quorum", "sync")),
        "append-file": policy == "sync" or pick(random, (False, False, True)),
        "append-flush": pick(random, ("always", "every-second", "never")),
        "stale-reads": pick(random, (False, True, True)),
        "watchers": pick(random, (False, True, True, True)),
        "ping-interval": SECOND,
        "failover-limit": 6 * SECOND,
    }  # fmt: skip


class BacklogFaults(RandomFaults):
    """Plays one random run on a cluster that may have Sentinels."""

    def _weighted(self) -> Weighted:
        return (*super()._weighted(), (self._disturb_sentinel, 14 if self.settings.watchers else 0))

    def _disturb_sentinel(self) -> None:
        """Kill, restart or cut off a Sentinel, or make it fail over."""
        sentinel = self._pick(SENTINELS)
        other = self._pick((self._leader_or_any(), *(each for each in SENTINELS if each != sentinel)))
        cut = commands.Cut(sentinel, other, self._chance(30))
        moves = commands.Kill, commands.Restart, commands.Restart, commands.ForceFailover
        self._do(self._pick((cut, *(move(sentinel) for move in moves))))

    def _drop_next(self) -> None:
        one = self._leader_or_any()
        other = self._other_than(one)
        ways = (("append", one, other), ("close", one, other), ("reply", other, one), ("connect", other, one))
        self._do(commands.DropNext(*self._pick(ways)))

    def _change_timing(self) -> None:
        self._switch(_SWITCHED)


class BacklogRecovery(Recovery):
    """Leaves the repairs to the Sentinels, if there are any."""

    def _repair_by_hand(self) -> None:
        if self.settings.watchers:
            self.cluster.execute(commands.Restart(",".join(SENTINELS)))
            # Old messages can start one more failover, and a second master is only demoted 10 s later.
            self._wait(8 * self.settings.failover_limit_us + 60 * SECOND)
        else:
            super()._repair_by_hand()
            self._wait(self.settings.link_timeout_us + 5 * SECOND)


PROFILE = Profile(
    draw_backlog_settings,
    BacklogFaults,
    BacklogRecovery,
    switches=(),
    rows=(FROM_MEMORY,),
    choose_row=lambda *_: FROM_MEMORY,
)
