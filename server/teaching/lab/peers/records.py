"""The message and the events that only the runs of our programs have."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

from server.simulator.cluster.events import Remark
from server.simulator.cluster.messages import NodeId, Signal
from server.simulator.cluster.phrases import assignment, entry_label, mention, timestamp
from server.teaching.lab.peers.peer import NOTHING, Version


def time_of(version: Version) -> str:
    """Return a version's timestamp: `1.101 s`."""
    return timestamp(version.time_ms * 1000, 3)


def stamped(version: Version) -> str:
    """Return a version's name in a sentence: `x=1 (1.101 s)`."""
    if version == NOTHING:
        return "no value"
    return f"{assignment(version.key, version.value or '')} ({time_of(version)})"


@dataclass(frozen=True, slots=True)
class PeerMessage(Signal):
    """A message that a program has sent."""

    word: str
    """The program's name for its kind."""
    fields: dict[str, Any]
    operation: int | None
    """The client's request that led to it."""
    is_reply: bool
    is_futile: bool
    """True if it repeats an earlier message, and can't arrive either."""

    @property
    def version(self) -> Version:
        """The version that it carries."""
        version: Version = self.fields.get("version", NOTHING)
        return version

    @property
    def kind(self) -> str:  # type: ignore[override]
        """The nearest of the kinds that commands and the diagram know."""
        if self.is_futile:
            return "heartbeat"
        return "reply" if self.is_reply else "read" if "key" in self.fields else "append"

    @property
    def label(self) -> str:
        """The text on the pill."""
        if "key" in self.fields:
            return f"{self.fields['key']}?"
        version = self.version
        if version == NOTHING or self.word == "repair":
            return self.word
        return entry_label("write", version.key, version.value, None)

    @property
    def says(self) -> str:
        """Its name in a sentence."""
        if "key" in self.fields:
            return f"a request for {mention(self.fields['key'])}"
        return f"“{self.word}” with {stamped(self.version)}"

    @property
    def is_routine(self) -> bool:
        """True if no client waits for this reply, or if it's futile."""
        return self.is_futile or (self.is_reply and self.operation is None)


@dataclass(slots=True)
class VersionOffered(Remark):
    """A node got a version from a client or another node, and has stored it or not."""

    name = "version.offered"
    node: NodeId
    shard: int
    version: Version
    held: Version
    """The version that the node had until now."""
    is_stored: bool
    is_new: bool
    """True if this node has just stamped it."""
    is_repair: bool
    """True if a read has brought it."""

    @property
    def is_later_held(self) -> bool:
        """True if the node's own version has the later timestamp."""
        return self.held.time_ms > self.version.time_ms

    @property
    def operation(self) -> int:
        """The write that it's about."""
        return self.version.number


@dataclass(slots=True)
class AnswerCounted(Remark):
    """A node that waits for a quorum has heard from one more replica, which may be itself."""

    name = "answer.counted"
    node: NodeId
    shard: int
    operation: int
    heard: tuple[NodeId, ...]
    needed: int
