"""The facts about a run that expressions can use.

`Facts` reads the state document and the judges' counts; it never touches the cluster itself. The table of
facts, with their names and kinds, is in `server.observers.language.vocabulary`.

A value that doesn't exist yet (no leader, no read so far) is `None`, written `none`. Naming something that
isn't there (`node(H)` in a cluster of three, `op(99)`) raises `CommandRefused` instead.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from operator import itemgetter
from typing import Any

from server.observers.guarantees import Judges
from server.observers.schema.cluster import ClusterState
from server.observers.schema.nodes import LinkState, NodeState, RegionState
from server.observers.schema.operations import ClientState, Operation
from server.observers.schema.replicas import ReplicaState
from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import no_such_region
from server.simulator.cluster.settings import SECOND, SETTINGS
from server.simulator.cluster.shards.routing import Routing, no_such_shard

_PROGRESS = itemgetter("term", "applied_index")


def replicas_of(state: ClusterState, shard: int) -> dict[str, ReplicaState]:
    """Return the replicas of one shard in the state document, by node."""
    return {name: replica for name, node in state["nodes"].items() if (replica := node["replicas"][shard])}


def key_count(state: ClusterState, shard: int) -> int:
    """Return how many keys have a value in the most advanced replica of a shard."""
    newest = max(replicas_of(state, shard).values(), key=_PROGRESS)
    return len(newest["store"])


class NodeInShard(str):
    """A node's letter that remembers which shard it was named for, so that `leader(2).term` is about shard
    2."""

    shard = 0


def _in_shard(letter: str, shard: int) -> NodeInShard:
    named = NodeInShard(letter)
    named.shard = shard
    return named


class Facts:
    """Every fact about one run.

    It reads the live document, so you can keep the object and advance `now_us`.
    """

    def __init__(self, state: ClusterState, judges: Judges, now_us: int) -> None:
        self.state = state
        self.judges = judges
        self.now_us = now_us
        self._linearizable: tuple[int, bool] | None = None

    # --- the cluster ---

    def time(self) -> int:
        """Return the virtual time since the run began, in microseconds."""
        return self.now_us

    def nodes(self) -> list[str]:
        """Return all nodes of the cluster, including dead ones."""
        return list(self.state["nodes"])

    def leader(self, shard: int = 0) -> str | None:
        """Return the node that leads a shard, or None."""
        leader: str | None = self.state["leaders"][self._known(shard)]
        return _in_shard(leader, int(shard)) if shard and leader is not None else leader

    def leaders(self, shard: int = 0) -> int:
        """Return how many nodes believe they're the leader, including paused ones."""
        return sum(
            replica["role"] == "leader" and self.machine(letter)["state"] != "dead"
            for letter, replica in self._replicas(shard).items()
        )

    def followers(self, shard: int = 0) -> list[str]:
        """Return all nodes of a shard except the live leader, including dead ones, as in `kill followers`."""
        leader = self.leader(shard)
        return [_in_shard(letter, int(shard)) for letter in self._replicas(shard) if letter != leader]

    def term(self, shard: int = 0) -> int:
        """Return the live leader's term; without a leader, the highest term any node has seen."""
        leader = self.leader(shard)
        if leader is not None:
            return int(self.replica(leader)["term"])
        return max((replica["term"] for replica in self._replicas(shard).values()), default=0)

    def in_sync(self, shard: int = 0) -> list[str]:
        """Return the controller's in-sync set or, without a controller, the running nodes with no lag."""
        nodes = [_in_shard(letter, int(shard)) for letter in self._replicas(shard)]
        if self.state.get("assignments"):
            return [node for node in nodes if node in self.state["assignments"][int(shard)]["in_sync"]]
        return [node for node in nodes if self.machine(node)["state"] == "up" and self.lag(node) == 0]

    def high_watermark(self, shard: int = 0) -> int | None:
        """Return how many entries the leader knows to be committed; None without a leader."""
        leader = self.leader(shard)
        return None if leader is None else int(self.replica(leader)["commit_index"])

    def freshest(self) -> str | None:
        """Return the running voter, other than the leader, with the most complete log.

        Logs compare by the term of the last entry, then by its index (Raft §5.4.1). The first letter
        wins a tie.
        """
        return self._by_log(max)

    def stalest(self) -> str | None:
        """Return the running voter, other than the leader, with the least complete log."""
        return self._by_log(min)

    def _by_log(self, choose: Callable[..., str]) -> str | None:
        leader = self.leader()
        rivals = [
            letter
            for letter, replica in self._replicas(0).items()
            if self.machine(letter)["state"] == "up" and replica["voter"] and letter != leader
        ]
        return choose(rivals, key=self.last_id) if rivals else None

    def node(self, letter: str | None, shard: int | None = None) -> str | None:
        """Return the letter. Raises `CommandRefused` if this run has no such node or shard."""
        if letter is None:
            return None
        self.machine(letter)
        return letter if shard is None else _in_shard(letter, self._known(shard))

    def machine(self, letter: str) -> NodeState:
        """Return the node's record in the state document. Raises `CommandRefused` for an unknown letter."""
        found = self.state["nodes"].get(letter)
        if found is None:
            letters = ", ".join(self.state["nodes"])
            raise CommandRefused(f"There is no node {letter} in this run. Nodes: {letters}.")
        return found

    def replica(self, letter: str) -> ReplicaState:
        """Return the node's replica of the shard it was named for, or of shard 0. Raises `CommandRefused` if
        it has none."""
        shard = getattr(letter, "shard", 0)
        replica: ReplicaState | None = self.machine(letter)["replicas"][shard]
        if replica is None:
            raise CommandRefused(f"{letter} has no replica of shard {shard}.")
        return replica

    def last_id(self, letter: str) -> tuple[int, int]:
        """Return term and index of a log's last entry; zeros if the log is empty."""
        log = self.replica(letter)["log"]
        return (log[-1]["term"], log[-1]["index"]) if log else (0, 0)

    def kept_in(self, letter: str) -> int:
        """Return how many of the entries that a node started with it has never discarded."""
        return int(self.state["given"]["kept"].get(letter, 0)) if "given" in self.state else 0

    def lag(self, letter: str | None, shard: int | None = None) -> int | None:
        """Return how many entries of the live leader's log this node is missing; None without a leader.

        Entries match only if both index and term do, so conflicting entries don't count.
        """
        letter = letter if shard is None else self.node(letter, shard)
        leader = self.leader(getattr(letter, "shard", 0))
        if leader is None or letter is None:
            return None
        ours, theirs = self.replica(leader)["log"], self.replica(letter)["log"]
        if not ours:
            return 0
        last = int(ours[-1]["index"])
        if not theirs:
            return last
        first = int(theirs[0]["index"])
        for entry in reversed(ours):
            place = entry["index"] - first
            if place < 0:
                break
            if place < len(theirs) and theirs[place]["term"] == entry["term"]:
                return last - int(entry["index"])
        # The document keeps only the end of each log. No entry there matches, so at best all earlier ones do.
        return last - min(last, int(theirs[-1]["index"]), max(first, int(ours[0]["index"])) - 1)

    def writes_in(self, letter: str, left_out: int = 0) -> int:
        """Return how many writes a log has, without its last `left_out` entries. Empty ones don't count."""
        log = self.judges.cluster.shard(getattr(letter, "shard", 0)).replica(letter)
        return log.writes_up_to(self.last_id(letter)[1] - left_out)

    def behind(self, letter: str | None, shard: int | None = None) -> int | None:
        """Return how many of the live leader's writes this node is missing; None without a leader."""
        letter = letter if shard is None else self.node(letter, shard)
        lag, leader = self.lag(letter), self.leader(getattr(letter, "shard", 0))
        if lag is None or leader is None:
            return None
        return self.writes_in(leader) - self.writes_in(leader, lag)

    def same_log(self, one: str | None, other: str | None) -> bool:
        """Return whether two logs have the same entries, as far back as the document keeps them."""
        if one is None or other is None:
            return one is other
        ours, theirs = self.replica(one)["log"], self.replica(other)["log"]
        if self.last_id(one) != self.last_id(other):
            return False
        length = min(len(ours), len(theirs))
        return length == 0 or bool(ours[-length:] == theirs[-length:])

    def same_store(self, one: str | None, other: str | None) -> bool:
        """Return whether two stores hold the same keys and values, no matter when they were written."""
        if one is None or other is None:
            return one is other
        return self.values(one) == self.values(other)

    def values(self, letter: str) -> dict[str, str]:
        """Return a node's store as a dictionary of values by key."""
        store = self.replica(letter)["store"]
        return {key: cell["value"] for key, cell in store.items() if cell["value"] is not None}

    def stored(self, letter: str | None, key: str) -> str | None:
        """Return the value of a key in one node's store. Unless a shard was named, it's the key's."""
        if letter is None:
            return None
        if not isinstance(letter, NodeInShard):
            letter = _in_shard(letter, self.shard(key))
            if self.machine(letter)["replicas"][letter.shard] is None:
                return None
        stored = self.replica(letter)["store"].get(key)
        return stored["value"] if stored else None

    def link(self, source: str, target: str) -> tuple[str, str]:
        """Return one direction of a link. Raises `CommandRefused` if this run lacks one of the ends."""
        for end in (source, target):
            if end in ACTORS:
                if end not in self.state["others"]:
                    raise CommandRefused(f"There is no {end} in this run.")
            elif end not in self.state["nodes"] and end not in self.state["clients"]:
                if end.isdigit():
                    raise CommandRefused(f"There is no client {end} in this run.")
                self.machine(end)
        return source, target

    def _region_of(self, end: str) -> RegionState | None:
        return next((each for each in self.state.get("regions", ()) if end in each["members"]), None)

    def region(self, end: str) -> str | None:
        """Return the name of the region in which a node or client stands, or None."""
        region = self._region_of(self.link(end, end)[0])
        return None if region is None else str(region["name"])

    def running(self, name: str) -> int:
        """Return how many of a region's nodes are running. Raises `CommandRefused` if it doesn't exist."""
        regions, nodes = self.state.get("regions", ()), self.state["nodes"]
        for region in regions:
            if region["name"].casefold() == name.casefold():
                return sum(nodes[each]["state"] == "up" for each in region["members"] if each in nodes)
        raise CommandRefused(no_such_region(name, [each["name"] for each in regions]))

    def link_facts(self, link: tuple[str, str]) -> LinkState:
        """Return the settings that apply only to this direction of a link."""
        usual: LinkState = {"cut": False, "latency_us": None, "loss_percent": 0}
        return self.state["links"].get(f"{link[0]}>{link[1]}", usual)

    def delay(self, link: tuple[str, str]) -> int:
        """Return the one-way latency of a direction: its own, its regions' or the cluster's."""
        own = self.link_facts(link).get("latency_us")
        if own is not None:
            return int(own)
        source, target = map(self._region_of, link)
        for each in source["latencies"] if source and target else ():
            if target and each["region"] == target["name"]:
                return int(each["latency_us"])
        is_to_client = any(end in self.state["clients"] for end in link)
        return int(self.state["settings"]["client-latency" if is_to_client else "latency"])

    def setting(self, name: str, letter: str | None = None) -> Any:
        """Return a setting's stored value, for the cluster or for one node; None if it's `none`."""
        own = {} if letter is None else self.machine(letter)["settings"]
        value = own.get(name, self.state["settings"].get(name))
        return None if SETTINGS[name].zero and value == 0 else value

    # --- Sentinels ---

    def sentinels_with(self, *opinions: str) -> int:
        """Return how many Sentinels have one of these opinions of their master."""
        return sum(each["opinion"] in opinions for each in self.state.get("sentinels", {}).values())

    def announced(self, name: str) -> str | None:
        """Return a running Sentinel's master. Raises `CommandRefused` if the run has no such address."""
        sentinel = self.state.get("sentinels", {}).get(self.link(name, name)[0])
        return str(sentinel["master"]) if sentinel and sentinel["state"] == "up" else None

    # --- slots and disks ---

    def slot(self, letter: str) -> str | None:
        """Return `reserved` or `lost` for a standby's slot on its upstream, or None if it has none."""
        upstream = self.replica(letter)["leader"]
        retention = self.replica(upstream).get("retention") if upstream in self.state["nodes"] else None
        if not retention or letter not in retention["slots"]:
            return None
        return "lost" if retention["slots"][letter] is None else "reserved"

    def disk_used(self, letter: str) -> int | None:
        """Return how many entries take room on a streaming server's disk; None if nothing counts them."""
        retention = self.replica(letter).get("retention")
        if not retention and not self.setting("disk-size", letter):
            return None
        return max(0, self.last_id(letter)[1] - (int(retention["recycled_index"]) if retention else 0))

    def is_disk_full(self, letter: str) -> bool:
        """Return whether a node's disk has no room for another entry."""
        return bool(0 < (self.setting("disk-size", letter) or 0) <= (self.disk_used(letter) or 0))

    # --- the search index ---

    def indexed(self, key: str) -> str | None:
        """Return a key's value in the search index; None if it has none, or there's no index."""
        index = self.state.get("search_index")
        return index["store"].get(key) if index else None

    def index_differences(self) -> int | None:
        """Return for how many keys the index and the leader disagree; None without one of them."""
        index, leader = self.state.get("search_index"), self.leader()
        if not index or leader is None:
            return None
        return len({key for key, _ in self.values(leader).items() ^ index["store"].items()})

    def index_source(self) -> str | None:
        """Return the leader that last agreed to send the index its log, unless one has refused since."""
        index = self.state.get("search_index")
        return index["source"] if index and not index["problem"] else None

    # --- shards ---

    def _known(self, shard: int) -> int:
        """Return a shard's number. Raises `CommandRefused` if this run has no such shard."""
        if shard and shard not in range(len(self.state["shards"])):
            raise CommandRefused(no_such_shard(shard, len(self.state["shards"]) or 1))
        return int(shard)

    def _replicas(self, shard: int) -> dict[str, ReplicaState]:
        return replicas_of(self.state, self._known(shard))

    def shard(self, key: str) -> int:
        """Return the shard that a key is in, or is on its way to."""
        return Routing.of(self.state["settings"]).shard_of(key)

    def leads(self, letter: str) -> int:
        """Return how many shards a node leads."""
        self.machine(letter)
        return int(self.state["leaders"][: len(self.state["shards"]) or 1].count(letter))

    def leaderless(self) -> int:
        """Return how many shards have no leader."""
        return int(self.state["leaders"][: len(self.state["shards"]) or 1].count(None))

    def keys(self, shard: int | None = None) -> int:
        """Return how many keys have a value, in one shard or in all."""
        shards = range(len(self.state["shards"]) or 1) if shard is None else [self._known(shard)]
        return sum(key_count(self.state, each) for each in shards)

    def moved(self) -> int:
        """Return how many keys have changed their shard in the latest resharding."""
        return int(self.state["resharding"]["moved"]) if self.state["resharding"] else 0

    def is_resharding(self) -> bool:
        """Return whether keys are still moving."""
        return self.state["resharding"] is not None and not self.state["resharding"]["is_done"]

    # --- operations ---

    def refused(self) -> int:
        """Return how many requests today's nodes have refused because too many were waiting."""
        return sum(node["refused"] for node in self.state["nodes"].values())

    def believes(self, client: int, shard: int = 0) -> str | None:
        """Return the node that a client believes to be the leader, or None."""
        letter = self._client(client)["knows"][self._known(shard)]
        return None if letter is None else _in_shard(letter, shard)

    def noticed(self, client: int, shard: int = 0) -> int | None:
        """Return how many microseconds a client took to find the newest leader; None until it has."""
        time_us: int | None = self._client(client)["noticed_us"][self._known(shard)]
        return time_us

    def _client(self, number: int) -> ClientState:
        clients = self.state["clients"]
        if str(number) not in clients:
            raise CommandRefused(f"There is no client {number} here. Clients: {', '.join(clients)}.")
        return clients[str(number)]

    def op(self, number: int) -> Operation:
        """Return an operation by its number. Raises `CommandRefused` if the document doesn't have it."""
        found = self.state["operations"].get(str(number))
        if found is None:
            numbers = list(self.state["operations"])
            if not numbers:
                raise CommandRefused(f"There is no operation {number}: no client has done anything yet.")
            raise CommandRefused(
                f"There is no operation {number}. Operations go from {numbers[0]} to {numbers[-1]}."
            )
        return found

    def operations(self) -> list[Operation]:
        """Return the operations in the document, oldest first."""
        return list(self.state["operations"].values())

    def writes(self) -> list[Operation]:
        """Return the writes, cas and deletes in the document."""
        return [item for item in self.state["operations"].values() if item["kind"] != "read"]

    def reads(self) -> list[Operation]:
        """Return the reads in the document."""
        return [item for item in self.state["operations"].values() if item["kind"] == "read"]

    def last_write(self) -> Operation | None:
        """Return the newest write, cas or delete, or None."""
        return next((item for item in self._newest_first() if item["kind"] != "read"), None)

    def last_read(self) -> Operation | None:
        """Return the newest read, or None."""
        return next((item for item in self._newest_first() if item["kind"] == "read"), None)

    def _newest_first(self) -> Iterator[Operation]:
        operations = self.state["operations"]
        return reversed(operations.values())

    def is_stale(self, operation: Operation) -> bool | None:
        """Return whether a read missed a write acknowledged before it; None until it's judged."""
        judgement = self.judges.read(operation["id"])
        stale: bool | None = judgement.stale if judgement is not None else operation.get("stale")
        return stale

    # --- findings of the judges ---

    def acknowledged(self) -> int:
        """Return how many writes were acknowledged in the whole run."""
        return self.judges.acknowledged

    def lost(self) -> int:
        """Return how many acknowledged writes were lost in the whole run."""
        return self.judges.lost_count

    def violations(self) -> int:
        """Return how often a promise was broken."""
        return self.judges.violations

    def throughput(self, kind: str) -> float:
        """Return how many `reads` or `writes` a second were answered since the load last changed."""
        traffic = self.judges.traffic
        seconds = (self.now_us - traffic.since_us) / SECOND
        return traffic.waits[kind].count / seconds if seconds else 0.0

    def latency(self, kind: str, percent: float | None) -> int | None:
        """Return how long clients waited for `reads` or `writes` since the load last changed, or None if
        none was answered: a percentile, or the mean for None."""
        waits = self.judges.traffic.waits[kind]
        return waits.mean_us() if percent is None else waits.percentile_us(percent)

    def guarantee(self, name: str) -> bool:
        """Return whether a promise has been kept so far. Raises `CommandRefused` if nothing judges it."""
        if (verdict := self.judges.verdicts().get(name)) is None:
            raise CommandRefused(f"{name} isn't judged in this run, because its nodes have no log.")
        return verdict.held is not False

    def linearizable(self) -> bool:
        """Return whether one order of all operations explains every answer.

        Raises `CommandRefused` if too many operations overlap to decide.
        """
        held = self.judges.verdicts()["linearizable"].held
        if held is not None:
            return held
        # The check is slow, so the judges run it only on request. Its result changes only with an operation.
        finished = sum(item["outcome"] != "pending" for item in self.state["operations"].values())
        newest = int(next(reversed(self.state["operations"]), "0"))
        stamp = newest * 1_000 + finished
        if self._linearizable is None or self._linearizable[0] != stamp:
            held = self.judges.summary()["linearizable"]
            if held is None:
                raise CommandRefused(
                    "Too many operations overlap to decide whether this run is linearizable."
                )
            self._linearizable = (stamp, held)
        return self._linearizable[1]
