"""A leader has stopped, because the log that it keeps has filled its disk."""

from __future__ import annotations

from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.recycled_log import kept
from server.observers.mechanisms.situations.situation import Situation, SituationKind, Subject
from server.observers.narration.words import named
from server.simulator.cluster import events
from server.simulator.cluster.phrases import capital, counted

BY_SLOT = SituationKind(
    Mechanism("slot-fills-disk", "a slot that fills the disk", "lessons/new-replica", ("slot-limit",))
)
BY_SETTING = SituationKind(Mechanism("log-fills-disk", "a full disk", "lessons/new-replica", ("keep-log",)))


def find(run: Context, at: Subject) -> Situation | None:
    """Return the situation if the node is in it."""
    account, node = run.account, at.node
    filled = account.newest_of((events.DiskFilled, events.NodeRestarted, events.DiskErased), node)
    if not isinstance(filled, events.DiskFilled):
        return None
    kind, keeper, aside = BY_SETTING, f"it keeps {kept(run, node)}", ""
    if slot := account.fullest_slot(node):
        standby, count = named(slot[0]), slot[1]
        if count > run.setting_at("keep-log", node, filled.sequence):
            kind, keeper = BY_SLOT, f"{standby}'s slot keeps every entry that {standby} hasn't received"
        elif count <= 1:
            aside = f"{capital(standby)} was keeping up, so its slot held nothing back."
    room = counted(filled.size, "entry")
    return kind(
        run,
        at,
        short=f"{node} has stopped, because its disk is full: {keeper}.",
        card=f"{node} had stopped with a full disk, because {keeper}",
        long=(
            f"{node}'s disk only has room for {room}, but {keeper}.",
            f"So {node}'s log grew until its disk was full, and {node} had to stop.",
            aside,
        ),
    )
