"""Reads verdicts, answers and the table's cells from a run. No rule here knows which system it looks at."""

from __future__ import annotations

from collections.abc import Callable
from typing import NamedTuple, cast

from server.observers.narration.words import listed
from server.observers.schema.nodes import ActorState
from server.observers.schema.operations import Operation
from server.observers.schema.replicas import EntryState, ReplicaState
from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.commands import Rewind
from server.simulator.cluster.phrases import assignment, duration, spelled
from server.teaching.lessons.stories.film import FilmLabel, Mood

FIRST = "A"
"""The node that leads at the start of every run."""
NOTICEABLE_US = 50_000
"""An operation that takes this long is waiting for more than the network and the disk."""


def label(text: str, mood: Mood = "plain") -> FilmLabel:
    """Return a few words with their mood."""
    return {"text": text, "mood": mood}


class RunObserver:
    """Watches a run, and remembers the few things that its visible state doesn't keep."""

    def __init__(self, run: Run) -> None:
        self.run = run
        self.state = run.state
        self.successor: events.LeaderStarted | None = None
        self.rewound = False
        self.diverged: set[str] = set()
        self.removed_us: dict[str, int] = {}
        """When each node last removed entries from its log."""
        self.asked: dict[str, str] = {}
        """The node that each client last sent a request to."""

    def observe(self, event: events.Event) -> None:
        """Take in an event."""
        match event:
            case events.LeaderStarted() if event.node != FIRST:
                self.successor = event
            case events.CommandAccepted(command=Rewind()):
                self.rewound = True
            case events.StandbyDiverged():
                self.diverged.add(event.node)
            case events.LogTruncated() if not self.errant(event.node):
                self.diverged.discard(event.node)
                self.removed_us[event.node] = event.at_us
            case events.MessageSent() if event.source in self.state["clients"]:
                self.asked[event.source] = event.target

    @property
    def operations(self) -> list[Operation]:
        """All operations, oldest first."""
        return list(self.state["operations"].values())

    def replica(self, node: str) -> ReplicaState:
        """Return a node's only replica."""
        return cast(ReplicaState, self.state["nodes"][node]["replicas"][0])

    def is_dead(self, node: str) -> bool:
        """Return whether a node is dead."""
        return self.state["nodes"][node]["state"] == "dead"

    def errant(self, node: str) -> list[EntryState]:
        """Return the writes that a follower keeps although its leader doesn't have them."""
        return self.replica(node).get("errant", [])

    @property
    def chooser(self) -> ActorState | None:
        """The first actor that chooses leaders, if any does."""
        return next((each for each in self.state["actors"].values() if each["chooses_leaders"]), None)

    def holders(self, write: Operation) -> list[str]:
        """Return the nodes that have a write, dead or alive."""
        return [
            node
            for node in self.state["nodes"]
            if any(
                entry["operation"] == write["id"] for entry in self.replica(node)["log"] + self.errant(node)
            )
        ]

    def waited_us(self, operation: Operation) -> int:
        """Return how long an operation has kept its client waiting; 0 if nobody would notice."""
        waited_us = (operation["returned_us"] or self.run.now_us) - operation["called_us"]
        return waited_us if waited_us >= NOTICEABLE_US else 0


# --- operations ----------------------------------------------------------------------------------


def request(operation: Operation) -> str:
    """Return what a client asked for: `x=1` or `read x`."""
    key = operation["key"]
    return (
        f"read {spelled(key)}" if operation["kind"] == "read" else assignment(key, operation["value"] or "")
    )


def reply(operation: Operation) -> FilmLabel:
    """Return what its client has been told."""
    if operation["kind"] == "read" and operation["outcome"] == "ok":
        found = (
            "nothing" if operation["result"] is None else assignment(operation["key"], operation["result"])
        )
        return label(found, "bad" if operation["stale"] else "good")
    return {
        "pending": label("waiting", "waiting"),
        "ok": label("OK", "good"),
        "failed": label("refused", "refused"),
        "unknown": label("error", "refused"),
    }[operation["outcome"]]


def summary(seen: RunObserver, operation: Operation) -> FilmLabel:
    """Return a request together with its reply: `x=1 OK` or `reads x=1`."""
    told = reply(operation)
    if operation["kind"] != "read" or operation["outcome"] != "ok":
        return label(f"{request(operation)} {told['text']}", told["mood"])
    earlier = seen.operations[: operation["id"]]
    misses_a_write = any(each["lost"] and each["key"] == operation["key"] for each in earlier)
    return label(f"reads {told['text']}", "bad" if misses_a_write else told["mood"])


def delay(seen: RunObserver, operation: Operation) -> str:
    """Return ` after 10 s` for an operation that ended after a noticeable wait, or else nothing."""
    waited_us = seen.waited_us(operation)
    return f" after {duration(waited_us)}" if waited_us and operation["outcome"] != "pending" else ""


def _told(seen: RunObserver) -> str:
    """Return what the newest write was told, and what a read after it returned."""
    write = next((each for each in reversed(seen.operations) if each["kind"] != "read"), None)
    if write is None:
        return "Nothing yet."
    words = {"pending": "Nothing yet for {}", "ok": "OK for {}", "failed": "{} is refused"}
    told = words.get(write["outcome"], "An error for {}").format(request(write)) + delay(seen, write)
    last = seen.operations[-1]
    if last is not write and last["outcome"] == "ok":
        told += f", then it reads {reply(last)['text']}{delay(seen, last)}"
    return f"{told}."


# --- verdicts ------------------------------------------------------------------------------------


def _judge_writes(seen: RunObserver) -> FilmLabel | None:
    writes = [each for each in seen.operations if each["kind"] != "read"]
    if lost := [request(each) for each in writes if each["lost"]]:
        return label(f"Loses {listed(lost)}", "bad")
    ended = [each for each in writes if each["outcome"] != "pending"]
    if ended and ended[-1]["outcome"] != "ok":
        return label("Refuses" if ended[-1]["outcome"] == "failed" else "Never said OK", "refused")
    if any(each["outcome"] == "pending" and seen.waited_us(each) for each in writes):
        return label("Waits", "waiting")
    if ended and seen.successor:
        return label(f"Keeps {request(ended[-1])}", "good")
    gave_up = any(seen.waited_us(each) and len(seen.holders(each)) == 1 for each in ended)
    return label("Falls back", "risky") if gave_up else None


def _judge_reads(seen: RunObserver) -> FilmLabel | None:
    for last in seen.operations[-1:]:
        if last["outcome"] == "pending" and seen.waited_us(last):
            return label("Waits", "waiting")
        if last["kind"] == "read" and last["outcome"] == "ok":
            return label("Stale", "bad") if last["stale"] else label("Fresh", "good")
    return None


def standing(seen: RunObserver) -> FilmLabel:
    """Return what the first leader does now."""
    replica = seen.replica(FIRST)
    if seen.is_dead(FIRST):
        return label("is dead", "refused")
    if replica["role"] == "leader":
        return label("leads too", "risky") if seen.successor else label("leads")
    if FIRST in seen.diverged:
        return label("can't follow", "waiting")
    if seen.errant(FIRST) or FIRST in seen.removed_us:
        return label(f"follows {seen.state['leaders'][0]}", "odd" if seen.errant(FIRST) else "good")
    return label("connects")


def _judge_return(seen: RunObserver) -> FilmLabel | None:
    if FIRST in seen.removed_us:
        return label("You rewind it", "odd") if seen.rewound else label("Truncates it", "bad")
    mood = standing(seen)["mood"]
    verdicts = {"risky": "Split brain", "waiting": "Stuck", "odd": "Keeps it"}
    return label(verdicts[mood], mood) if mood in verdicts else None


def _lost_writes(seen: RunObserver) -> str:
    lost = [each for each in seen.operations if each["lost"]]
    return " ".join(f"{request(each)} is {_whereabouts(seen, each)['text']}." for each in lost)


class StoryTopic(NamedTuple):
    """The question that a story asks of each system."""

    question: str
    answer: Callable[[RunObserver], str]
    judge: Callable[[RunObserver], FilmLabel | None]
    phase: Callable[[RunObserver], FilmLabel] | None = None
    """The state that the timeline shows besides operations."""


TOPICS = {
    "writes": StoryTopic("The client was told", _told, _judge_writes),
    "reads": StoryTopic("The client was told", _told, _judge_reads),
    "return": StoryTopic("The extra write", _lost_writes, _judge_return, standing),
}


# --- the table -----------------------------------------------------------------------------------


def _survival(seen: RunObserver, write: Operation) -> FilmLabel:
    """Return what becomes of a write if the first leader is lost for good now."""
    if write["outcome"] != "ok":
        words = {"pending": "no OK yet", "failed": "refused", "unknown": "never told OK"}
        return label(words[write["outcome"]], "refused")
    others = [node for node in seen.holders(write) if node != FIRST]
    return label(f"safe on {', '.join(others)}", "good") if others else label("told OK, lost", "bad")


def _whereabouts(seen: RunObserver, write: Operation) -> FilmLabel:
    holders = seen.holders(write)
    if len(holders) == 1:
        return label(f"only on {holders[0]}", "odd")
    return label(f"on {listed(holders)}", "good") if holders else label("gone", "bad")


def _remover(seen: RunObserver, write: Operation) -> FilmLabel:
    if FIRST in seen.holders(write):
        return label("nobody")
    if (chooser := seen.chooser) and chooser["group"]:
        return label(f"a {chooser['group']}'s order")
    return label("you" if seen.rewound else f"{FIRST}, by itself")


def _chooser(seen: RunObserver, _: Operation) -> FilmLabel | None:
    if seen.successor is None:
        return None
    if seen.successor.votes:
        return label("a majority")
    if (chooser := seen.chooser) is None:
        return label("you")
    return label(f"a {chooser['group']}" if chooser["group"] else chooser["name"])


def _freshness(_: RunObserver, read: Operation) -> FilmLabel:
    told = reply(read)
    if read["outcome"] != "ok":
        return told
    return label(f"{told['text']}, {'stale' if read['stale'] else 'fresh'}", told["mood"])


def _cost(seen: RunObserver, read: Operation) -> FilmLabel | None:
    """Return who paid for a read: the write before it, the read itself, or the node that answered."""
    if read["outcome"] != "ok":
        return None
    for each in seen.operations[: read["id"]][-2:]:
        if seen.waited_us(each):
            return label(f"{each['kind']}s wait")
    return label(f"{read['node']} serves reads")


COLUMNS: dict[str, Callable[[RunObserver, Operation], FilmLabel | None]] = {
    "survival": _survival,
    "whereabouts": _whereabouts,
    "remover": _remover,
    "standing": lambda seen, _: standing(seen),
    "chooser": _chooser,
    "freshness": _freshness,
    "cost": _cost,
}
"""The kinds of column. A cell is empty until the column's operation has begun."""
