"""The restarts and faults with which procedures test their effect. They're only for a copy of a cluster.

A running server can differ from its file in more ways than checks can list: a flag, a stored override, or a
role's own setting. A restart and the fault itself show the effect of them all.
"""

from __future__ import annotations

from server.runs.configurations.procedures.procedure import ProcedureStep, SomeSteps, StepPlace

RESTART_ALL = ProcedureStep(
    StepPlace.ALL,
    "Restart it as you usually do, so that it reads its stored settings. Wait until replication works again.",
)
CRASH = ProcedureStep(StepPlace.LEADER, "Kill all of the server's processes at once, with kill -9.")
START_CRASHED = ProcedureStep(StepPlace.ONCE, "Start the server that you killed.")
CUT = ProcedureStep(
    StepPlace.LEADER, "Add a firewall rule that drops the other nodes' packets to this server's port."
)
HEAL = ProcedureStep(StepPlace.ONCE, "Remove that firewall rule.")
STOP_FOLLOWERS = ProcedureStep(StepPlace.FOLLOWERS, "Shut it down.")
START_FOLLOWERS = ProcedureStep(StepPlace.FOLLOWERS, "Start it again.")
WRITE = ProcedureStep(StepPlace.CLIENTS, "Make a write.")


def write_hangs(
    write: ProcedureStep, how_long: str, fault: ProcedureStep, repair: ProcedureStep
) -> SomeSteps:
    """Return steps that show a write waiting. One after the repair shows that the fault was the reason."""
    waiting = write._replace(says=f"{write.says} It must get no OK {how_long}.", hangs=True)
    return RESTART_ALL, fault, waiting, repair, write._replace(says="Write again. This must get its OK.")
