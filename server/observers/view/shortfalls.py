"""Why background traffic doesn't reach its rate, and which commands would help.

This is the only diagnosis: the sentence, the card and the playback bar all tell it. A `stoppage` comes first,
and needs no measurements. After that, the first of `_CHECKS` that applies is reported.
"""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Literal, NamedTuple

from server.observers.analysis.account import Account
from server.observers.language.facts import replicas_of
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.waits import held_by
from server.observers.narration.words import listed
from server.observers.schema.cluster import ClusterState
from server.observers.schema.traffic import OfferState, TrafficSample, TrafficState
from server.observers.view.lookups import is_cut
from server.observers.view.remedies import (
    has_uncopied_ok,
    more_followers,
    offer,
    repair,
    return_commands,
    warned,
)
from server.simulator.cluster.families import family_of
from server.simulator.cluster.phrases import capital, conjugated, counted, duration, mention, to_two_digits
from server.simulator.cluster.settings import FETCH_POLICIES
from server.simulator.systems import SYSTEMS

OperationKind = Literal["write", "read"]
KINDS: tuple[OperationKind, ...] = ("write", "read")
BEHIND_FROM = 4
"""Fewer writes are just on their way to a follower."""
FULL_PERCENT = 95
"""A machine that's this busy is at capacity."""
HOT_SHARE = 0.5
"""One key is hot if it gets more than this share of all writes."""
KEYS_PER_SHARD_MIN = 2
SENT_SHARE = 0.97
"""Clients hold requests back if they start less than this share of what they were asked to."""


@dataclass(frozen=True, slots=True)
class Measures:
    """Everything that's known about the traffic at one moment."""

    state: ClusterState
    sample: TrafficSample
    offered: float
    """Requests a second that the clients were asked to send."""
    top_key: str
    top_share: float
    """The part of all writes that `top_key` got."""
    key_count: int
    """How many different keys were written."""
    add_shard: OfferState
    spread_keys: OfferState
    account: Account | None = None

    @property
    def is_held_back(self) -> bool:
        """True if the clients send less than they were asked to."""
        return self.rate("started") < SENT_SHARE * self.offered

    def rate(self, outcome: str) -> float:
        """Return the writes and reads a second with one outcome, or those that were `started`."""
        return float(self.sample["write"][outcome] + self.sample["read"][outcome])  # type: ignore[literal-required]


class Shortfall(NamedTuple):
    """A cause, the words that follow "2 of 4 writes get through:", and a remedy if there is one."""

    cause: str
    because: str
    remedy: OfferState | None = None
    advice: str = ""
    """The card's words, if it has more to say about the same cause."""
    is_passing: bool = False
    """True if it ends by itself."""


def explain(measures: Measures) -> Shortfall:
    """Return why a rate isn't reached."""
    found = (each for check in _CHECKS if (each := check(measures)))
    return next(found, Shortfall("no-answer", "the rest get no answer in time."))


def stoppage(state: ClusterState, account: Account | None, kinds: Sequence[str]) -> Shortfall | None:
    """Return what stops a shard's writes, or its reads if they need the leader."""
    if "write" not in kinds:
        return no_leader(state, account) if _reads_at_leader(state) else None
    if (missing := no_leader(state, account)) or account is None:
        return missing
    if waiting := _waits_for_follower(account):
        return _refusal(state, account) or waiting
    return _read_only(account)


def no_leader(state: ClusterState, account: Account | None = None) -> Shortfall | None:
    """Explain that a shard has no running leader."""
    leaders = state["leaders"][: state["settings"]["shards"]] if family_of(state["settings"]).has_log else []
    for shard, leader in enumerate(leaders):
        is_fenced = account is not None and leader in account.fenced
        if leader is not None and state["nodes"][leader]["state"] == "up" and not is_fenced:
            continue
        where = "there's" if len(leaders) == 1 else f"shard {shard} has"
        how = "fenced" if is_fenced else "paused"
        because = f"{where} no leader." if leader is None else f"the leader, {leader}, is {how}."
        vacancy = account and account.vacancy(shard)
        if vacancy and not vacancy.is_stuck:
            advice = f"{capital(because)} Wait for a follower to take over."
            return Shortfall("no-leader", because, None, advice, is_passing=True)
        return Shortfall("no-leader", because, _bring_leader_back(account, shard) if account else None)
    return None


def _bring_leader_back(account: Account, shard: int) -> OfferState | None:
    last = account.leadership.newest.get(shard, ("", 0))[0]
    if account.rules.chooser == "manual" and not return_commands(account, last):
        return None
    nodes = (*account.placed[shard], *account.actors)
    if any(return_commands(account, each) is None for each in nodes):
        return None
    remedy = repair(account, nodes)
    # Another shard may lose its leader for the same reason.
    shards = account.leadership.newest
    if (
        remedy
        and account.rules.chooser != "manual"
        and any(has_uncopied_ok(account, each) for each in shards)
    ):
        return warned(remedy)
    return remedy


def _read_only(account: Account) -> Shortfall | None:
    node = next((each for each in account.refusers.values() if not account.is_stopping(each)), None)
    return Shortfall("refused", f"{node} refuses writes, because it's read-only.") if node else None


def _waits_until_timeout(measures: Measures) -> Shortfall | None:
    is_stopped = measures.sample["write"]["waiting"] and not measures.sample["write"]["answered"]
    return (
        _waits_for_follower(measures.account, has_timeout=True) if is_stopped and measures.account else None
    )


def _waits_for_follower(account: Account, *, has_timeout: bool = False) -> Shortfall | None:
    own = FETCH_POLICIES[account.setting("wait-for")] if account.family.clients_choose_policy else None
    for shard in range(account.cluster.shard_count):
        if (leader := account.leader(shard)) is None or bool(
            account.rules.timeout_us(leader, own)
        ) != has_timeout:
            continue
        condition, _ = account.rules.condition(leader, own, shard)
        gone = [node for node in condition.nodes if account.rules.trouble(leader, node, shard)]
        if not gone or (missing := condition.needed - len(condition.nodes) + len(gone)) <= 0:
            continue
        if has_timeout and not _has_logged_waiting_write(account, leader, shard):
            continue  # This leader soon stops waiting, so writes that hang elsewhere have another cause.
        who = listed(gone) if missing >= len(gone) else " or ".join(gone)
        because = f"writes wait for {who}, which can't confirm them."
        is_curable = sum(return_commands(account, node) is not None for node in gone) >= missing
        writes = "No write" if account.cluster.shard_count == 1 else f"No write to shard {shard}"
        advice = f"{writes} can get its OK until {who} can confirm it, or the leader waits for fewer copies."
        return Shortfall("follower", because, repair(account, gone) if is_curable else None, advice)
    return None


def _has_logged_waiting_write(account: Account, leader: str, shard: int) -> bool:
    records = reversed(account.replica(leader, shard).log.values())
    writes = (account.operations.get(each.entry.operation or 0) for each in records)
    newest = next(filter(None, writes), None)
    return newest is not None and newest.outcome == "pending"


def idle_follower(state: ClusterState, account: Account, nodes: Sequence[str]) -> Shortfall | None:
    """Explain that one of these nodes runs, but gets no writes, or is too far behind for reads."""
    if len(state["leaders"]) > 1 or (leader := account.leader()) is None or account.rivals():
        return None
    replicas = replicas_of(state, 0)
    for node in (each for each in account.running(0) if each != leader and each in nodes):
        upstream = replicas[node]["leader"]
        if trouble := account.rules.trouble(leader, node, 0):
            why = "can't copy the leader's log" if trouble == "not replicating" else f"is {trouble}"
            if trouble == "not replicating" and upstream not in (None, leader):
                why = f"still follows the old leader, {upstream}"
            remedy = None if return_commands(account, node) is None else repair(account, [node])
            if (node, leader) in account.cuts and (leader, node) not in account.cuts:
                return Shortfall("capacity", f"{node}'s messages can't reach {leader}.", remedy)
            apart = [each for each in account.running(0) if (leader, each) in account.cuts]
            if node in apart and len(apart) > 1:
                because = f"{listed(apart)} are cut off from {leader}, so they get no writes."
                return Shortfall("capacity", because, remedy)
            return Shortfall("capacity", f"{node} {why}, so it gets no writes.", remedy)
        count = replicas[leader]["applied_index"] - replicas[node]["applied_index"]
        if (
            count >= BEHIND_FROM
            and state["settings"]["capacity"]
            and not _reads_at_leader(state)
            and readers(state)
            and node not in readers(state)
        ):
            because = f"{node} answers no reads yet. It still has {counted(count, 'write')} to apply."
            return Shortfall("capacity", because, is_passing=True)
    return None


def readers(state: ClusterState) -> set[str]:
    """Return the nodes that have answered reads lately."""
    work = state["traffic"]["work"] if state["traffic"] else {}
    return {node for node, rates in work.items() if rates["read"]}


def _has_route(state: ClusterState) -> bool:
    return any(" from " in each["load_commands"].get("read", "") for each in state["clients"].values())


def _reads_at_leader(state: ClusterState) -> bool:
    return state["settings"]["reads"] == "leader" and not _has_route(state)


def _traffic(state: ClusterState) -> TrafficState:
    assert state["traffic"] is not None  # A shortfall is only looked for in measured traffic.
    return state["traffic"]


def _at_capacity(measures: Measures) -> Shortfall | None:
    state = measures.state
    settings, nodes = state["settings"], state["nodes"]
    full = [
        name
        for name, node in nodes.items()
        if node["state"] == "up" and (node["busy_percent"] >= FULL_PERCENT or _refuses(state, name))
    ]
    # Followers apply every write, so they're as busy as their leader. Name the nodes where requests wait.
    asked = {flow["target"] for flow in _traffic(state)["flows"] if flow["source"] in state["clients"]}
    full = [name for name in full if name in asked] or full
    if not full:
        return None
    leaders = state["leaders"][: settings["shards"]]
    who = f"the leader, {full[0]}," if len(leaders) == 1 and leaders == full else listed(full)
    because = f"{who} {conjugated(len(full), 'are')} at capacity."
    slow = [name for name in full if "capacity" in nodes[name]["settings"]]
    if slow and not 0 < settings["capacity"] <= nodes[slow[0]]["settings"]["capacity"]:
        usual = f"{settings['capacity']}/s" if settings["capacity"] else "none"
        return Shortfall(
            "slow-node", because, offer(f"Speed {slow[0]} up", f"set capacity {usual} on {slow[0]}")
        )
    if any(_writes_for(state, name) >= FULL_PERCENT / 100 * settings["capacity"] for name in full):
        return _too_many_writes(measures, because)
    if measures.sample["read"]["started"]:
        return _too_many_reads(measures, full, because)
    return Shortfall("capacity", because)


def _writes_for(state: ClusterState, node: str) -> float:
    """Return the writes a second that clients send to a node's shards."""
    sent = (each for each in _traffic(state)["flows"] if each["source"] in state["clients"])
    replicas = state["nodes"][node]["replicas"]
    return sum(each["rate"] for each in sent if each["kind"] == "write" and replicas[each["shard"]])


def _too_many_reads(measures: Measures, full: Sequence[str], because: str) -> Shortfall:
    state, account = measures.state, measures.account
    if _has_route(state):
        return Shortfall("capacity", because)
    is_shared = state["settings"]["reads"] not in ("leader", "sticky", "nearest")
    unused = [name for name in state["nodes"] if name not in readers(state)]
    if is_shared and account and (idle := idle_follower(state, account, unused)):
        return idle._replace(because=because, advice=f"{capital(because)} {idle.because}")
    if _reads_at_leader(state) and _has_idle_followers(measures, full):
        advice = "Only a leader answers reads, and it's full. Its followers have the data, and time to spare."
        remedy = offer("Read from all nodes", "set reads round-robin")
        return Shortfall("reads-at-leader", because, remedy, advice)
    advice = "There are too few running nodes for this many reads."
    return Shortfall(
        "capacity", because, more_followers(state, account, unused) if is_shared else None, advice
    )


def _too_many_writes(measures: Measures, because: str) -> Shortfall:
    state, account = measures.state, measures.account
    settings = state["settings"]
    leaders = state["leaders"][: settings["shards"]]
    if measures.top_share > HOT_SHARE:
        return _hot_key(measures, because)
    if settings["replication-factor"] and measures.key_count < KEYS_PER_SHARD_MIN * len(leaders):
        because += f" With only {counted(measures.key_count, 'key')}, the shards can't get equal shares."
        return Shortfall("few-keys", because, measures.spread_keys)
    if _is_uneven(state):
        because += " Other nodes have less than their share."
        return Shortfall("uneven", because, offer("Rebalance", "set placement even", "rebalance"))
    if len(leaders) > 1 and not settings["replication-factor"]:
        because += " Every node holds every shard, so each still does every write."
    advice = (
        "No follower can help: each has to apply every write. For more writes, split the data into shards."
    )
    if len(leaders) > 1:
        advice = "The nodes still get more writes than they can handle."
    can_add = not measures.add_shard["refusal"] and (account is None or account.is_healthy())
    return Shortfall("capacity", because, measures.add_shard if can_add else None, advice)


def _refuses(state: ClusterState, node: str) -> bool:
    refusal = _traffic(state)["refusals"].get(node)
    return refusal is not None and refusal["reason"] == "queue full"


def _has_idle_followers(measures: Measures, full: Sequence[str]) -> bool:
    state, account = measures.state, measures.account
    return any(
        not state["nodes"][name]["strained"] and not (account and account.rules.trouble(leader, name, shard))
        for shard, leader in enumerate(state["leaders"])
        if leader and leader in full
        for name in replicas_of(state, shard)
        if name not in full
    )


def _hot_key(measures: Measures, because: str) -> Shortfall:
    share = (
        f"{'all' if measures.key_count == 1 else 'most'} writes are for the key {mention(measures.top_key)}"
    )
    if measures.state["settings"]["shards"] == 1:
        return Shortfall("hot-key", f"{because} Shards wouldn't help, because {share}.")
    because = f"{share}. One key lives in one shard, so the other shards can't help."
    return Shortfall("hot-key", because, measures.spread_keys)


def _is_uneven(state: ClusterState) -> bool:
    """Return whether `rebalance` has something to even out."""
    count = state["settings"]["shards"]
    running = {name: node for name, node in state["nodes"].items() if node["state"] == "up"}
    holds = [sum(map(bool, node["replicas"][:count])) for node in running.values()]
    leads = [state["leaders"][:count].count(name) for name in running]
    can_move = family_of(state["settings"]).moves_data and len(running) == len(state["nodes"])
    return can_move and any(max(each) - min(each) > 1 for each in (holds, leads))


def _unconfirmed(measures: Measures) -> Shortfall | None:
    if measures.state["settings"].get("wait-for") != "nobody" or not measures.sample["write"]["started"]:
        return None
    because = "clients don't wait for an OK, so they can't tell which writes arrived."
    return Shortfall("unconfirmed", because)


def _is_reachable(state: ClusterState, source: str, node: str) -> bool:
    target = state["nodes"].get(node) or state["actors"].get(node)
    is_up = target is not None and target["state"] == "up"
    return is_up and not (is_cut(state, source, node) or is_cut(state, node, source))


def _cut_off(measures: Measures) -> Shortfall | None:
    state = measures.state
    for flow in _traffic(state)["flows"]:
        client, node = flow["source"], flow["target"]
        if client in state["clients"] and node in state["nodes"] and not _is_reachable(state, client, node):
            remedy = repair(measures.account, [node])
            return Shortfall("cut-off", f"client {client} can't reach {node}.", remedy)
    return None


def _refused(measures: Measures) -> Shortfall | None:
    return _refusal(measures.state, measures.account)


def _refusal(state: ClusterState, account: Account | None) -> Shortfall | None:
    for node, refusal in state["traffic"]["refusals"].items() if state["traffic"] else ():
        if (why := _REFUSALS.get(refusal["reason"])) is not None:
            remedy = repair(account, state["nodes"])
            return Shortfall("refused", f"{node} refuses writes, because {why}.", remedy)
    return None


def _lossy(measures: Measures) -> Shortfall | None:
    is_lossy = any(link["loss_percent"] for link in measures.state["links"].values())
    if not is_lossy or not measures.rate("unanswered"):
        return None
    return Shortfall("loss", "the network loses messages.", offer("Heal the network", "heal"))


def _held_up(measures: Measures) -> Shortfall | None:
    if (account := measures.account) is None or (trend := account.waits.trend) is None:
        return None
    run = Context(account, SYSTEMS[measures.state["run"]["system"]], measures.sample["at_us"])
    wait = trend.example
    if all(stage == "network" and not run.delay_us(wait.leader, node) for stage, node in trend.causes):
        return None  # No link is slower than the others, and the next checks have remedies for that.
    return Shortfall("slow-writes", f"writes wait for {held_by(run, wait, trend.causes, is_many=True)}.")


def _clients_wait(measures: Measures) -> Shortfall | None:
    limit = measures.state["settings"]["outstanding"]
    if not limit or not measures.is_held_back:
        return None
    because = f"a client waits once it has {counted(limit, 'request')} open"
    if wait_us := max(measures.sample[kind]["p50_us"] or 0 for kind in ("write", "read")):
        because += f", and an answer takes {duration(to_two_digits(wait_us))}"
    return Shortfall("clients-wait", f"{because}.", offer("Send without waiting", "set outstanding none"))


def _slow(measures: Measures) -> Shortfall | None:
    if measures.rate("refused"):
        return Shortfall("refused", "the rest are refused.")
    if measures.state["settings"]["latency"] <= 1_000 and not measures.state["settings"]["apply"]:
        return None
    remedy = offer("Use fast links and disks", *(f"set {each}" for each in _FAST))
    return Shortfall("slow", "links and disks are too slow for this rate.", remedy)


_FAST = ("latency 1ms", "client-latency 1ms", "flush 0ms", "apply 0ms")
_REFUSALS = {"too few in sync": "too few followers are in sync", "log full": "its log is full"}

_CHECKS: tuple[Callable[[Measures], Shortfall | None], ...] = (
    _waits_until_timeout, _cut_off, _refused, _at_capacity, _lossy, _unconfirmed, _held_up, _clients_wait,
    _slow,
)  # fmt: skip
