"""The outcomes of a run: all that can be seen from outside, in a simulated cluster and in a real one."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from typing import Any, NamedTuple, NoReturn, cast

from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.problems import NotHere, Unanswered
from server.observers.guarantees import Judges
from server.observers.language import Expression
from server.observers.language.facts import Facts
from server.observers.schema.cluster import ClusterState, by_name
from server.runs.run.run import Run
from server.simulator.cluster import Simulation
from server.simulator.cluster.actor_profiles import INDEX
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.functions import FunctionCall
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.cluster.phrases import assignment
from server.simulator.cluster.protocols.fetch.messages import CONTROLLER
from server.simulator.cluster.protocols.votes.replica import RaftReplica
from server.simulator.cluster.shards.routing import ROUTING_SETTINGS, Routing

STORE = "store"
SENTINEL = "a Sentinel"


class Invisible(Exception):
    """A condition asks for something that real servers don't show."""


class Silent(Exception):
    """A condition needs an answer from a server that runs but gives none. Its argument names those."""


class OperationOutcome(NamedTuple):
    """One operation as its client sees it."""

    kind: str
    key: str
    value: str | None
    outcome: str
    result: str | None


@dataclass(frozen=True)
class Outcomes:
    """A cluster at one moment. It has no times, because a busy machine changes those."""

    operations: list[OperationOutcome]
    states: dict[NodeId, str]
    stores: dict[NodeId, dict[str, str]]
    """Only those of running nodes: the others can't be asked."""
    leaders: list[NodeId]
    """The nodes that believe they lead."""
    leader: NodeId | None
    lost: list[int]
    in_sync: list[NodeId] | None
    """The controller's in-sync set, if there's a controller and a running node can ask it."""
    high_watermark: int | None
    sync_standby: NodeId | None = None
    """The standby that a failover manager's store names as synchronous."""
    silent: tuple[Address, ...] = ()
    """The servers that run but don't answer. Nothing that they said earlier counts."""
    details: dict[NodeId, dict[str, Any]] = field(default_factory=dict)
    """Further fields of each running node's replica, if its system shows any."""
    sentinels: dict[Address, dict[str, Any]] = field(default_factory=dict)
    search_index: tuple[dict[str, str], NodeId | None] | None = None
    """Its values, and the node whose log it reads."""

    def table(self) -> dict[str, str]:
        """Return what's compared at the end of every case. An election's winner comes down to chance."""
        rows, shown = {}, self._comparable()
        for number, each in enumerate(self.operations, 1):
            title = f"op({number}): {each.kind} {each.key} {each.value or ''}".rstrip()
            has_value = each.outcome == "ok" and (each.kind == "read" or each.result is not None)
            rows[title] = (
                f"ok, {shown(each.key, each.result) if each.result else 'none'}"
                if has_value
                else each.outcome
            )
        index = {INDEX: self.search_index[0]} if self.search_index else {}
        for node, store in (self.stores | index).items():
            rows[f"store({node})"] = (
                " ".join(assignment(key, shown(key, store[key])) for key in sorted(store)) or "empty"
            )
        rows |= {f"store({each})" if each in self.states else each: "silent" for each in self.silent}
        if self.in_sync is not None:
            rows["in_sync"] = " ".join(self.in_sync) or "none"
        if self.high_watermark is not None:
            rows["high_watermark"] = str(self.high_watermark)
        return rows | {"leaders": str(len(set(self.leaders).difference(self.silent)))}

    def _comparable(self) -> Callable[[str, str], str]:
        """Return a function that numbers each key's computed values: only which of them are equal counts."""
        computed = {each.key for each in self.operations if isinstance(each.value, FunctionCall)}
        sent = {each.value for each in self.operations}
        numbers: dict[str, dict[str, int]] = {key: {} for key in computed}

        def shown(key: str, value: str) -> str:
            if key not in computed or value in sent:
                return value
            return f"result-{numbers[key].setdefault(value, len(numbers[key]) + 1)}"

        return shown

    def satisfy(self, condition: Expression) -> bool:
        """Return whether a condition holds. Raises `Invisible` or `Silent`."""
        if condition.watched or re.search(r"\btime\b", condition.text):
            raise Invisible
        acknowledged = sum(each.kind != "read" and each.outcome == "ok" for each in self.operations)
        judges = _Visible(acknowledged=acknowledged, lost=self.lost, lost_count=len(self.lost))
        judges.hide(self.silent, "lost", "lost_count")  # A silent node may be the newest leader.
        return condition.holds(Facts(cast(ClusterState, self._state()), cast(Judges, judges), 0))

    def _state(self) -> _Visible:
        """Return the visible part of a run's state document, so that the usual facts can read it."""
        nodes = {}
        for node, state in self.states.items():
            replica = _Visible(
                self.details.get(node, {}), role="leader" if node in self.leaders else "follower"
            )
            if node in self.stores:
                replica["store"] = {key: {"value": value} for key, value in self.stores[node].items()}
            if node == self.leader and self.high_watermark is not None:
                replica["commit_index"] = self.high_watermark
            if node in self.silent:
                replica.hide(self.silent, "role", "store", "commit_index", "info")
            nodes[node] = _Visible(state=state, replicas=[replica])
        operations = {
            str(number): _Visible(each._asdict(), id=number) for number, each in enumerate(self.operations, 1)
        }
        settings = _Visible(zip(ROUTING_SETTINGS, Routing(), strict=True))
        assignment = _Visible() if self.in_sync is None else _Visible(in_sync=self.in_sync)
        leader_key = _Visible(sync_standby=self.sync_standby)
        assignment.hide(self.silent if CONTROLLER in self.silent else (), "in_sync")
        leader_key.hide(self.silent if STORE in self.silent else (), "sync_standby")
        document = _Visible(
            nodes=nodes,
            operations=operations,
            leaders=[self.leader],
            settings=settings,
            assignments=[assignment],
            rolling=False,  # On real servers, that command returns only when it's done.
            leader_key=leader_key,
        )
        if self.search_index is not None:
            store, source = self.search_index
            document["search_index"] = _Visible(store=store, source=source, problem=None)
        document.hide(self.silent, "leaders")
        if self.sentinels:
            document.update(sentinels=self.sentinels, others=list(self.sentinels))
        document.hide(self.silent if SENTINEL in self.silent else (), "sentinels", "others")
        return document


class _Visible(dict[str, Any]):
    """A record that raises `Invisible` for any field it doesn't have."""

    def hide(self, silent: tuple[Address, ...], *names: str) -> None:
        """Make some fields raise `Silent`, if anybody is."""
        if silent:
            self.update(dict.fromkeys(names, Silent(", ".join(silent))))

    def __getitem__(self, name: str) -> Any:
        if isinstance(value := super().__getitem__(name), Silent):
            raise value
        return value

    def get(self, name: str, default: Any = None, /) -> Any:
        """Ignore the default: it would be an answer that no server has given."""
        return self[name]

    def __missing__(self, name: str) -> NoReturn:
        raise Invisible

    def __getattr__(self, name: str) -> Any:
        return self[name]


def simulated_outcomes(run: Run) -> Outcomes:
    """Look at a simulated cluster."""
    facts = run.facts()
    states = {node: facts.machine(node)["state"] for node in facts.nodes()}
    has_controller, leader = bool(run.state.get("assignments")), facts.leader()
    is_informed = has_controller and any(
        state == "up"
        and not facts.machine(node)["fenced"]
        and not any(facts.link_facts(link).get("cut") for link in ((node, CONTROLLER), (CONTROLLER, node)))
        for node, state in states.items()
    )
    assert isinstance(run.simulation, Simulation)
    silent = tuple(
        each.machine.name
        for each in run.simulation.replicas()
        if each.machine.state == "up"
        and (each.is_closed or (isinstance(each, RaftReplica) and each.is_starting))
    )
    return Outcomes(
        [
            OperationOutcome(*(by_name(each, name) for name in OperationOutcome._fields))
            for each in facts.operations()
        ],
        dict(states),
        {node: facts.values(node) for node in states if states[node] == "up" and node not in silent},
        [node for node in states if states[node] != "dead" and facts.replica(node)["role"] == "leader"],
        leader,
        list(run.judges.lost),
        facts.in_sync() if is_informed else None,
        facts.high_watermark() if has_controller and leader and states[leader] == "up" else None,
        run.state.get("leader_key", {}).get("sync_standby"),
        silent,
        {node: dict(replica) for node in states if "info" in (replica := facts.replica(node))},
        {name: dict(each) for name, each in run.state.get("sentinels", {}).items()},
        (dict(index["store"]), facts.index_source()) if (index := run.state.get("search_index")) else None,
    )


def real_outcomes(cluster: RealCluster, lost: list[int]) -> Outcomes:
    """Ask real servers. `lost` is the previous answer, which stays while no leader can be asked."""
    operations = [
        OperationOutcome(each.kind, each.key, each.value, each.outcome, each.result)
        for each in cluster.clients.operations
    ]
    leaders, running = cluster.leaders(), cluster.running()
    leader = leaders[-1] if leaders else None
    silent: list[Address] = [node for node in running if node in cluster.silent]
    stores, in_sync, high_watermark, sync_standby = {}, None, None, None
    details, sentinels = {}, {}

    @contextmanager
    def asking(server: Address) -> Iterator[None]:
        try:
            yield
        except (NotHere, Unanswered):
            silent.append(server)

    for node in running:
        if node in silent:
            continue
        with asking(node):
            if node == leader:
                kept = cluster.written(node)
                lost = [
                    number
                    for number, each in enumerate(operations, 1)
                    if each.kind != "read" and each.outcome == "ok" and number not in kept
                ]
                high_watermark = cluster.high_watermark() if cluster.has_watermark else None
            details[node], stores[node] = cluster.details(node), cluster.store(node)
    if cluster.has_watermark:
        with asking(CONTROLLER), suppress(CommandRefused):
            in_sync = cluster.in_sync()
    with asking(STORE):
        sync_standby = cluster.sync_standby()
    with asking(SENTINEL):
        sentinels = cluster.sentinels()
    return Outcomes(
        operations, dict(cluster.states), stores, leaders, leader, lost, in_sync, high_watermark,
        sync_standby, tuple(silent), details, sentinels, cluster.search_index(),
    )  # fmt: skip
