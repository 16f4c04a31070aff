"""A source and its replicas with a binary log, as in MySQL and MariaDB.

These systems promise little, and only while the operator is careful:

- A source keeps what it has acknowledged through crashes and switchovers.
- With semi-sync, some replica has every acknowledged write in its relay log, so promoting the freshest one
  loses nothing. That ends with a timeout, or if a replica discards its relay log when it restarts. It also
  ends with retries: a source that restarts commits what no replica has confirmed (MySQL bug 99370), and a
  client that asks again finds its write there.
- A promotion at a random moment, or a write to a replica, can leave errant transactions. They're never
  undone, so the operator replaces that replica. If a source had them, its replicas may differ for good.
"""

from __future__ import annotations

from random import Random

from server.runs.explore.families.primary import draw_primary_settings
from server.runs.explore.moves import Target
from server.runs.explore.profile import Profile
from server.runs.explore.promises import ALWAYS, DURABLE, MANUAL, PromiseRow
from server.runs.explore.random_faults import RandomFaults, Weighted
from server.runs.explore.random_settings import Choices, Values, pick, pick_each
from server.runs.explore.recovery import Recovery
from server.simulator.cluster import Settings, commands, events
from server.simulator.cluster.protocols.primary.binlog.replica import BinlogReplica
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import MILLISECOND, NODE_LETTERS, SECOND
from server.simulator.cluster.shards.placement import Placement

ERRANT = PromiseRow("errant", "replicas accept writes of their own", ALWAYS)
ONE_SOURCE = PromiseRow(
    "one source", "the source only changes in a switchover", ALWAYS | {"durable": DURABLE["durable"]}
)
LOSSLESS = PromiseRow(
    "lossless",
    "semi-sync never times out, and the source is lost at the end",
    ALWAYS | {"survives_failover": "The freshest replica has every write that its source acknowledged."},
)

_SWITCHED: Choices = {
    "wait-point": ("before-visible", "after-visible"),
    "apply-delay": (0, 0, SECOND),
}
"""Settings that can change in mid-run without weakening a promise, also on one node."""
_MYSQL: Choices = {"transaction-ids": ("sets",), "keep-unapplied": (True, True, True, False)}
_MARIADB: Choices = {
    "transaction-ids": ("sequence",),
    "cancel": ("disconnect",),
    "keep-unapplied": (False,),
    "semi-sync-followers": (1,),
    "recover-as": ("before", "before", "follower"),
    "strict-order": (False, True),
}
_CAREFUL: Choices = {
    "transaction-ids": ("sets", "sets", "sequence"),
    "standby-writes": ("redirect", "error"),
    "semi-sync-timeout": (0,),
    "retries": (0,),
}
"""Settings under which semi-sync loses nothing. Chance alone would rarely combine them."""
_BOTH: Choices = {
    **_SWITCHED,
    "standby-writes": ("redirect", "error", "error", "accept"),
    "semi-sync-timeout": (0, 0, 0, 500 * MILLISECOND, 2 * SECOND),
    "retries": (0, 0, 0, 1),
    "level": ("flushed",),
    "semi-sync-order": ("any",),
}


def _draw_settings(policy: str, random: Random, general: Values) -> Values:
    flavours = (_MYSQL, _MARIADB, _CAREFUL) if policy == "semi-sync" else (_MYSQL, _MARIADB)
    own = pick_each(random, {**_BOTH, **pick(random, flavours)})
    return draw_primary_settings(policy, random, general) | own


def _choose_row(settings: Settings, nodes_max: int, has_promotion: bool) -> PromiseRow:
    if has_promotion or settings.recover_as == "follower":
        return MANUAL
    if settings.standby_writes == "accept":
        return ERRANT
    always_waits = settings.replication == "semi-sync" and not settings.semi_sync_timeout_us
    return LOSSLESS if always_waits and settings.keep_unapplied and not settings.retries else ONE_SOURCE


class BinlogFaults(RandomFaults):
    """Plays one random run with relay logs and errant transactions. In most of them, nobody promotes."""

    def __init__(self, cluster: Target, random: Random, nodes_max: int, is_sharded: bool = False) -> None:
        super().__init__(cluster, random, nodes_max, is_sharded)
        self.has_operator = self._chance(40) or self.settings.recover_as == "follower"

    def _weighted(self) -> Weighted:
        own = ((self._rejoin_all, 10), (self._fill_relay_log, 8), (self._write_to_replica, 5))
        return (*super()._weighted(), *own, (self._open_source, 4), (self._delete_twice, 4))

    def _do(self, command: commands.Command) -> bool:
        is_risky = isinstance(command, commands.Promote | commands.RemoveNode)
        return (self.has_operator or not is_risky) and super()._do(command)

    def _rejoin_all(self) -> None:
        for name in list(self.cluster.simulation.nodes):
            self._do(commands.Rejoin(name))

    def _fill_relay_log(self) -> None:
        """Let a replica receive writes long before it applies them. Then make it the source, or crash it."""
        source = self._leader_after_repair()
        if source is None:
            return
        replica = self._other_than(source)
        self._do(commands.SetSetting("apply-delay", 3 * SECOND, replica))
        self._write(self._pick(self.keys), self.clients[0], source)
        self._do(self._pick((commands.Promote(replica), commands.Switchover(replica))))
        self._wait()
        if self._chance(50):
            self._crash_briefly(self._pick((source, replica)))

    def _write_to_replica(self) -> None:
        """Change a row on a replica, and then the same row on the source."""
        key, client = self._pick(self.keys), self._pick(self.clients)
        for node in (self._other_than(self._leader_or_any()), None):
            change = self._delete if self._chance(30) else self._next_write
            self._do(change(key, client, node))

    def _delete_twice(self) -> None:
        """Log a change that finds no row. Random operations rarely do, since most keys have a value."""
        key, client = self._pick(self.keys), self._pick(self.clients)
        for _ in range(2):
            self._do(self._delete(key, client, None))

    def _open_source(self) -> None:
        """Switch `read_only` off or on everywhere: with it, a source that has restarted refuses writes."""
        if self.settings.standby_writes != "accept":
            self._do(commands.SetSetting("standby-writes", self._pick(("redirect", "redirect", "error"))))

    def _change_setting(self) -> None:
        if self._chance(25):
            self._do(commands.SetSetting("follower-confirms", self._chance(50), self._any_node()))
        elif self._chance(50):
            self._switch(_SWITCHED, is_per_node=True)
        elif self.settings.replication == "async":
            self._switch({"replication": PROFILE.policies, "semi-sync-timeout": (0, SECOND)})
        else:
            self._switch({"batch": (1, 2, 16), "keep-log": (1, 10, 10_000)})

    def _figure_8(self) -> None:
        """Do nothing: the sequence is about Raft's commit rule, and it would turn retries on."""


class BinlogRecovery(Recovery):
    """Tests what semi-sync promises, and replaces the replicas that can't be repaired."""

    promises = (*Recovery.promises, "survives_failover")

    def settle(self) -> None:
        """Lose the source first, if that mustn't lose a write."""
        risks = commands.Promote | commands.RemoveNode
        is_risky = any(isinstance(each.command, risks) for each in self.cluster.entries)
        if _choose_row(self.cluster.first_settings, 0, is_risky) is LOSSLESS:
            self._lose_source()
        super().settle()

    def _lose_source(self) -> None:
        # The other runs lose it in the middle of their faults.
        if pick(self.simulation.stream("explore/recovery"), (False, True)):
            self._leave_write_in_relay_logs()
        source, _ = self.simulation.leadership.newest[0]
        self.cluster.execute(commands.Partition(((source,),)))  # Its messages in flight are lost too.
        self.cluster.execute(commands.Kill(source))
        self._end_faults(name for name in self.simulation.nodes if name != source)
        self._let_old_messages_arrive()
        self._promote(0)
        for says in self.cluster.judges.ledger.lost.values():
            self._break("survives_failover", says, "ever(lost > 0)")

    def _leave_write_in_relay_logs(self) -> None:
        self._end_faults(self.simulation.nodes)
        self._take_back_settings()
        self._wait(self._failover_us())
        self.cluster.execute(commands.SetSetting("apply-delay", 3 * SECOND))
        self._ask(commands.Write(self._key_in(0), "last"))

    def _promote(self, shard: int) -> None:
        """Promote a replica if there's no source, and wait until it has applied its relay log."""
        self._wait_while(lambda: any(each.is_storing for each in self._replicas()))
        if self._lacks_leader():
            super()._promote(shard)
            self._wait_while(self._lacks_leader)

    def _repair_by_hand(self) -> None:
        super()._repair_by_hand()
        self.cluster.execute(commands.SetSetting("standby-writes", "redirect"))
        self._wait(self._failover_us())
        if self._broken():
            self._replace_broken()

    def _replace_broken(self) -> None:
        """Add a fresh replica, and remove the broken ones. Semi-sync may have only that one left."""
        self._remove_broken()  # One that never catches up would keep the next from joining.
        self.cluster.execute(commands.AddNode(NODE_LETTERS[len(self.simulation.names_used)]))
        self._wait_while(self._moving_replicas)
        self._remove_broken()
        self.cluster.execute(commands.SetSetting("semi-sync-followers", 1))

    def _remove_broken(self) -> None:
        for replica in self._broken():
            self.cluster.execute(commands.RemoveNode(replica.machine.name))

    def _broken(self) -> list[Replica]:
        """Return the replicas that have run a transaction out of turn, or need one that's been purged."""
        source = self.simulation.placements[0].leader()
        if not isinstance(source, BinlogReplica):
            return []
        trace = self.simulation.trace
        names = self._ever_errant()
        names += [each.node for each in trace if isinstance(each, events.StandbyDiverged)]
        stops = [each for each in trace if isinstance(each, events.ReplicationStopped)]
        # A replica that stops at a row falls behind the purge as a result, so the purge doesn't excuse it.
        at_row = {each.node for each in stops if each.reason in ("missing row", "duplicate key")}
        names += [each.node for each in stops if each.reason == "purged" and each.node not in at_row]
        return [each for each in self._replicas() if each is not source and each.machine.name in names]

    def _ever_errant(self) -> list[str]:
        """Return the nodes that have had a transaction which their source didn't have."""
        return [
            each.node
            for each in self.simulation.trace
            if isinstance(each, events.ErrantWritten)
            or (isinstance(each, events.LogTruncated) and each.reason == "errant")
        ]

    def _compared(self, placement: Placement) -> list[Replica]:
        sources = self.cluster.judges.invariants.leaders.values()
        if placement.leader() and any(name in sources for name in self._ever_errant()):
            return []
        broken = self._broken()
        return [each for each in placement.replicas() if each not in broken]


PROFILE = Profile(
    _draw_settings,
    BinlogFaults,
    BinlogRecovery,
    policies=("async", "semi-sync"),
    switches=("idempotent-retries",),
    rows=(MANUAL, ERRANT, ONE_SOURCE, LOSSLESS),
    choose_row=_choose_row,
)
