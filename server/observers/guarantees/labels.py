"""Plain words for the promises. A verdict's title is the field's term; these are for a newcomer."""

from __future__ import annotations

from server.observers.guarantees.judges import Judges
from server.simulator.cluster.given_logs import NO_LOGS
from server.simulator.cluster.phrases import counted

_WORDS = {
    "durable": ("An OK means the write is safe", "Nothing lost"),
    "available": ("The cluster answers", ""),
    "linearizable": ("Reads are fresh", "Answers conflict"),
    "one_leader_per_term": ("Leaders take turns", "Two leaders"),
    "log_matching": ("Logs agree on the past", "Logs disagree"),
    "committed_never_lost": ("New leaders keep what was committed", "Commit lost"),
    "state_machine_agreement": ("Nodes commit the same writes", "Nodes disagree"),
    "acknowledged_is_committed": ("An OK waits for the commit", "OK came too early"),
    "read_your_writes": ("You see your own writes", "Own write missing"),
    "monotonic_reads": ("Reads never go back in time", "A read went back"),
    "monotonic_writes": ("Your writes keep their order", "Writes out of order"),
    "writes_follow_reads": ("A reply follows what it replies to", "A reply came first"),
    "consistent_prefix": ("You never see a gap", "A read saw a gap"),
    "bounded_staleness": ("Reads are never too old", "Read too old"),
}
"""For each promise: what it promises, and the usual few words that sum up its verdict."""


def label(promise: str) -> str:
    """Return what a promise says in plain words, such as `Reads are fresh`."""
    return _WORDS[promise][0]


def headline(judges: Judges, promise: str) -> str:
    """Return a few words for a broken promise, such as `1 write lost`. Only `durable` has any otherwise."""
    if judges.verdicts()[promise].held is not False:
        if promise != "durable":
            return ""
        is_given = judges.cluster.settings.get("logs", NO_LOGS) != NO_LOGS
        return "No new write lost" if is_given else _WORDS[promise][1]
    if promise == "durable":
        return f"{counted(judges.lost_count, 'write')} lost"
    if promise == "available":
        return judges.availability.trouble()
    return "Stale read" if promise == "linearizable" and judges.stale_reads else _WORDS[promise][1]
