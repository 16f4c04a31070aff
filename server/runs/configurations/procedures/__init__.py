"""The advice: a few procedures for each system, in the order that an operator would follow them.

The test file `test_procedures.py` carries out each one as it's printed, on real servers with data.

We don't advise waiting for every follower, because one failure then stops writes. We don't advise flushing
each of Kafka's records either, because we can't measure what that costs.
"""

from __future__ import annotations

from server.runs.configurations.procedures import kafka, mysql, patroni, postgresql, redis
from server.runs.configurations.procedures.procedure import Procedure
from server.runs.configurations.servers.postgresql import STANDBYS
from server.simulator.systems import System
from server.simulator.systems.parameters import Values


def procedures_for(system: System, values: Values) -> tuple[Procedure, ...]:
    """Return the whole list for a cluster with these first values."""
    if values.get("patroni") == "on":
        return patroni.procedures(values)
    return {
        "postgresql": postgresql.procedures(system.configure(values).nodes - 1, bool(values.get(STANDBYS))),
        "mysql": mysql.FOR_MYSQL,
        "mariadb": mysql.FOR_MARIADB,
        "kafka": kafka.PROCEDURES,
        "redis": redis.PROCEDURES,
    }[system.name]


def missing_procedures(system: System, values: Values) -> list[Procedure]:
    """Return those that the cluster still lacks, in order."""
    spelled = {**values, **system.values(system.configure(values))}
    current = {name: str(value or "") for name, value in spelled.items()}
    return [each for each in procedures_for(system, values) if each.is_missing(current)]
