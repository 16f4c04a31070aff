"""A follower has entries that its leader lacks, so it can't copy that leader."""

from __future__ import annotations

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.mechanisms.upstreams import stoppage, upstream
from server.observers.narration.operation_words import writes_of
from server.simulator.cluster import events

KIND = SituationKind(
    Mechanism("diverged-log", "diverged logs", "lessons/old-leader-returns", ("auto-rewind",))
)


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the nodes are in it, even if they won't notice until they connect."""
    account, leader = run.account, at.leader
    if isinstance(stopped := stoppage(run, at.node, at.sequence), events.StandbyDiverged):
        leader = stopped.primary
    elif not _will_notice(run, at):
        return None
    own = account.writes_from(at.node, account.shared_index(at.node, leader, run.shard) + 1, run.shard)
    extra = writes_of([each.noun for each in own]) if own else "entries"
    acknowledged = [each.noun for each in own if each.is_acknowledged]
    verb = "rebuild" if "rewind" in run.system.impossible else "rewind"
    repair = [f"{verb} {node}" for node in at.nodes]
    cure = f"{verb} {at.names}"
    if verb == "rewind" and upstream(run, at.node) != at.leader:
        repair += [f"rejoin {node}" for node in at.nodes]
        cure += f" and point {at.either('it', 'them')} at {at.leader}"
    erases = f", which erases {writes_of(acknowledged)} despite the OK" if acknowledged else ""
    return KIND(
        run,
        at._replace(leader=leader),
        short=f"{at.names} can't copy {leader}: {at.it_does('have')} {extra}, which {leader} doesn't have.",
        card=f"{at.names} had {extra}, which {leader} never got, and their logs had forked",
        long=(
            f"{at.names} had logged {extra}, which {leader} never got.",
            "Their logs fork there, and a follower can only copy a log that continues its own.",
        ),
        outlook=f"Waiting won't help: you have to {cure}{erases}.",
        repair=repair,
        reason=f"{leader}: {extra}: {upstream(run, at.node)}",
    )


def _will_notice(run: Context, at: Subject) -> bool:
    """Return whether a standby has forked from the present leader, and nothing repairs that by itself."""
    is_present = at.sequence == NOW and at.leader == run.account.leader(run.shard)
    return is_present and run.chooser == "manual" and run.account.has_forked(at.node, at.leader, run.shard)
