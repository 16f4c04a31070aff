"""Replication protocols: how replicas copy a log and agree on who leads.

`leader` and `follower` copy a log by sending it. `votes` adds elections; in `primary`, people decide who
leads. In `fetch`, followers ask for the log, and a controller decides. `cluster/families.py` says which one
a run has.
"""

from server.simulator.cluster import families
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.settings import Settings

PROTOCOLS: dict[str, type[Replica]] = {
    name: families.load_part(family.replica) for name, family in families.PROTOCOLS.items()
}
"""The class of replica for each value of the `protocol` setting."""


def replica_class(settings: Settings) -> type[Replica]:
    """Return the class of replica for a run."""
    family = settings.family
    kind: type[Replica] = families.load_part(family.managed_replica if settings.agents else family.replica)
    return kind
