"""The buttons that undo a fault under traffic.

A node is only brought back if it would copy the present leader, or lead again with its whole log. A replaced
PostgreSQL primary, for example, would start as a second one.
`tests/observers/view/test_offers.py` follows each offer.
"""

from __future__ import annotations

from collections.abc import Iterable

from server.observers.analysis.account import Account
from server.observers.narration.words import listed
from server.observers.schema.cluster import ClusterState
from server.observers.schema.traffic import OfferState
from server.simulator.cluster import events

WARNING = ", which may lose writes"


def offer(label: str, *commands: str, refusal: str = "") -> OfferState:
    """Return a button that sends commands."""
    return {"label": label, "commands": list(commands), "settings": None, "refusal": refusal}


def warned(button: OfferState) -> OfferState:
    """Return a button whose label warns of lost writes."""
    return {**button, "label": button["label"].removesuffix(WARNING) + WARNING}


def repair(account: Account | None, nodes: Iterable[str]) -> OfferState | None:
    """Return the button that mends the network, and brings back as many of these nodes as is safe."""
    if account is None or any(map(account.rivals, range(account.cluster.shard_count))):
        return None
    lines = {node: found for node in nodes if (found := return_commands(account, node))}
    stopped = [node for node in lines if account.state(node) != "up"]
    commands = [line for each in lines.values() for line in each]
    if account.cuts:
        label = f"Heal the network, and bring {listed(list(lines))} back" if lines else "Heal the network"
        healing = offer(label, "heal", *commands)
        return warned(healing) if _may_heal_too_late(account) else healing
    if stopped:
        return offer(f"Bring {listed(list(lines))} back", *commands)
    return offer(f"Point {listed(list(lines))} at {account.leader()}", *commands) if lines else None


def _may_heal_too_late(account: Account) -> bool:
    """Return whether a leader that's cut off could still be replaced, and lose a confirmed write."""
    if account.rules.chooser == "manual":
        return False
    for shard, (leader, _) in account.leadership.newest.items():
        choosers = account.actors or [node for node in account.running(shard) if node != leader]
        if all((leader, each) in account.cuts for each in choosers) and has_uncopied_ok(account, shard):
            return True
    return False


def has_uncopied_ok(account: Account, shard: int) -> bool:
    """Return whether a node could take over without a leader's newest acknowledged write."""
    leader, _ = account.leadership.newest[shard]
    records = reversed(account.replica(leader, shard).log.values())
    writes = (account.operations.get(each.entry.operation or 0) for each in records)
    newest = next((each for each in writes if each and each.is_acknowledged), None)
    electors = account.votes_needed(shard) if account.rules.chooser == "election" else 1
    return newest is not None and len(account.lacking(newest)) >= electors


def return_commands(account: Account, node: str) -> list[str] | None:
    """Return the commands after which a node takes part again, or None if none are safe."""
    start = {"dead": [f"restart {node}"], "paused": [f"resume {node}"]}.get(account.state(node), [])
    if node in account.fenced:
        return None
    if node in account.actors or account.family.has_elections:
        return start
    shard = next((each for each, nodes in account.placed.items() if node in nodes), 0)
    leader = account.leadership.newest.get(shard, ("", 0))[0]
    if node == leader:
        is_read_only = account.family.followers_judge_writes and account.setting("standby-writes") != "accept"
        may_restart_empty = account.rules.erases_on_rejoin
        return None if account.state(node) == "dead" and (is_read_only or may_restart_empty) else start
    if account.rules.chooser == "agents":
        return start
    role = account.newest_of((events.LeaderStarted, events.LeaderRecognised), node, shard)
    if isinstance(role, events.LeaderStarted) or _has_diverged(account, node, leader, shard):
        return None
    if account.state(node) == "paused" and account.rules.chooser != "manual":
        return start  # A Sentinel's order may be waiting for it, and then `rejoin` would be refused.
    if account.rules.has_upstreams and isinstance(role, events.LeaderRecognised) and role.leader != leader:
        return [*start, f"rejoin {node}"] if account.leader(shard) else None
    return start


def _has_diverged(account: Account, node: str, leader: str, shard: int) -> bool:
    logs, replica = account.cluster.shard(shard), account.replica(node, shard)
    last = logs.entry_at(replica, replica.last_index)
    return last is not None and not logs.holds(account.replica(leader, shard), last)


def promotion(account: Account) -> OfferState | None:
    """Return the button that promotes the running node with the newest log, and points the others at it."""
    running = sorted(account.running(0), key=lambda node: account.replica(node, 0).last_id, reverse=True)
    if not running:
        return None
    others = running[1:] if account.rules.has_upstreams else []
    return offer(f"Promote {running[0]}", f"promote {running[0]}", *(f"rejoin {node}" for node in others))


def last_resort(account: Account) -> OfferState | None:
    """Return the next step towards a healthy cluster. Its label warns if that isn't certain to be safe."""
    shards, nodes = range(account.cluster.shard_count), list(account.cluster.machines)
    rivals = [node for shard in shards for node in account.rivals(shard)]
    vacancies = [each.reason for shard in shards if (each := account.vacancy(shard))]
    if "manual" in vacancies and len(shards) == 1 and (found := promotion(account)):
        return warned(found)
    found = repair(account, [*nodes, *account.actors])
    if found := found or (offer("Heal the network", "heal") if account.cuts else None):
        return warned(found) if rivals or vacancies else found
    for node in nodes:
        if account.state(node) == "paused":
            return offer(f"Resume {node}{WARNING}", f"resume {node}")
        if node in account.fenced or (vacancies and account.state(node) == "dead"):
            return offer(f"Restart {node}{WARNING}", f"restart {node}")
    if vacancies or (leader := account.leader()) is None:
        return None
    for node in (each for each in nodes if each != leader):
        is_stuck = account.rules.trouble(leader, node, 0) == "not replicating"
        if is_stuck or return_commands(account, node) is None:
            return offer(f"Rebuild {node}{WARNING * bool(rivals)}", f"rebuild {node}")
    return None


def more_followers(
    state: ClusterState, account: Account | None, unused: Iterable[str] = ()
) -> OfferState | None:
    """Return the button that brings `unused` nodes back or, failing that, adds a follower."""
    if account is None or account.rivals():
        return None
    if (found := repair(account, unused)) is not None:
        return found
    if not state["next_node"] or state["settings"]["replication-factor"] or account.family.followers_fetch:
        return None
    return offer("Add a follower", f"add {state['next_node']}")
