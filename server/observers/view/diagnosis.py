"""The card's sentence and button under any traffic.

There's always a sentence. Unless the cluster is healthy, there's also a button, or something to wait for.
"""

from __future__ import annotations

from server.observers.analysis.account import Account
from server.observers.narration.words import listed
from server.observers.schema.cluster import ClusterState
from server.observers.schema.traffic import DemandState, GuideState
from server.observers.view.remedies import last_resort
from server.observers.view.shortfalls import Shortfall, idle_follower
from server.simulator.cluster.phrases import capital


def diagnosis(
    state: ClusterState, account: Account, demand: DemandState, shortfall: Shortfall | None
) -> GuideState:
    """Return what holds the traffic up, or else what's wrong with the cluster, or else that nothing is."""
    if found := shortfall or trouble(state, account):
        says = found.advice or capital(found.because)
        if found.is_passing:
            return {"says": says, "action": None, "is_waiting": True}
        return {"says": says, "action": found.remedy or last_resort(account)}
    if demand["served"] is None:
        kinds = listed([f"{kind}s" for kind in demand["meters"]])
        return {"says": f"Watch what happens to the {kinds}.", "action": None, "is_waiting": True}
    members = (*state["nodes"], *account.actors)
    if down := [each for each in members if account.state(each) != "up" or each in account.fenced]:
        return {"says": f"The cluster keeps up without {listed(down)}.", "action": last_resort(account)}
    # A follower can still be far behind, so this speaks only of the clients.
    says = "The cluster keeps up with its clients. What if you send more, or kill a node?"
    return {"says": says, "action": None}


def trouble(state: ClusterState, account: Account) -> Shortfall | None:
    """Explain what's wrong between the running nodes, even if all traffic gets through."""
    for shard in range(account.cluster.shard_count):
        if rivals := account.rivals(shard):
            says = f"{rivals[0]} still acts as a leader, although it has been replaced."
            return Shortfall("rivals", says, is_passing=last_resort(account) is None)
    if account.family.has_log and (idle := idle_follower(state, account, account.running(0))):
        return idle
    return Shortfall("cut", "Part of the network is cut.") if account.cuts else None
