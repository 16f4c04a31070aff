"""Replication protocols: how replicas copy a log and agree on who leads.

`leader` and `follower` copy a log by sending it. `votes` adds elections; in `primary`, people decide who
leads. In `fetch`, followers ask for the log, and a controller decides.
"""

from server.cluster.protocols.fetch.replica import FetchReplica
from server.cluster.protocols.primary.agents.replica import ManagedReplica
from server.cluster.protocols.primary.binlog.replica import BinlogReplica
from server.cluster.protocols.primary.replica import PrimaryReplica
from server.cluster.protocols.primary.streaming.replica import StreamingReplica
from server.cluster.protocols.votes.replica import RaftReplica
from server.cluster.replica import Replica
from server.cluster.settings import Settings

PROTOCOLS: dict[str, type[Replica]] = {"votes": RaftReplica, "fetch": FetchReplica, "primary": PrimaryReplica}
"""The class of replica for each value of the `protocol` setting."""


def replica_class(settings: Settings) -> type[Replica]:
    """Return the class of replica for a run."""
    if settings.transaction_ids != "none":
        return BinlogReplica
    if settings.streaming:
        return ManagedReplica if settings.agents else StreamingReplica
    return PROTOCOLS[settings.protocol]
