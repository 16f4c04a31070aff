"""The pure core: a cluster of leader and follower actors in virtual time.

This is how a write travels: a `client` sends a request over the `network` to a `machine`, whose `replica`
passes it to its current role. The `leader` appends it to its `log`, flushes it and replicates it to every
`follower`; a policy in `acknowledge` decides when the leader may answer OK. If the followers stop hearing
from the leader, one of them becomes a `candidate`. The replicas of a machine share its `disk` and, if its
capacity is limited, its `inbox`. `handlers` carry out the `commands` that people give; `simulation` owns
time and the trace of `events`.

>>> from server.simulator.cluster import Simulation, commands
>>> run = Simulation(seed=7)
>>> run.execute(commands.Write("x", "1"))
>>> run.run_until(2_000_000)
>>> [len(node.replicas[0].log.entries) for node in run.nodes.values()]
[1, 1, 1]
>>> run.execute(commands.Kill("leader"))
>>> run.run_until(9_000_000)
>>> run.leader().name, run.leader().replicas[0].store["x"][0]
('B', '1')
"""

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import LIMITS, SETTINGS, Settings
from server.simulator.cluster.simulation import Simulation

__all__ = ["LIMITS", "SETTINGS", "CommandRefused", "Settings", "Simulation"]
