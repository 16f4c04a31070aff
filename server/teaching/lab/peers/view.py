"""Timestamps, quorums and the programs' messages in the visible state."""

from __future__ import annotations

from server.observers.view.document import Document
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events
from server.teaching.lab.peers.peer import NOTHING, Version
from server.teaching.lab.peers.records import AnswerCounted, PeerMessage, VersionOffered


class PeerFold(Fold):
    """Keeps the stores up to date. Without leaders, the lane goes to the node with the newest request."""

    @on(VersionOffered)
    def _on_offered(self, event: VersionOffered) -> None:
        if not event.is_stored:
            return
        stamp = {**_stamp(event.version), "is_repair": event.is_repair}
        if event.held != NOTHING:
            stamp["before"] = {**_stamp(event.held), "value": event.held.value}
        stored = {"value": event.version.value, "index": 0, "term": 1, "stamp": stamp}
        self.document.set(["nodes", event.node, "replicas", 0, "store", event.version.key], stored)

    @on(AnswerCounted)
    def _on_counted(self, event: AnswerCounted) -> None:
        if len(event.heard) == 1:
            for name in self.state["nodes"]:
                self.document.set_replica(name, 0, "lane", 0 if name == event.node else None)
        quorum = {"operation": event.operation, "heard": list(event.heard), "needed": event.needed}
        self.document.set(["nodes", event.node, "replicas", 0, "quorum"], quorum)
        if (operation := self.state["operations"].get(str(event.operation))) is None:
            return
        kind, groups = "read" if operation["kind"] == "read" else "write", self.state.get("quorums", {})
        if len(event.heard) == 1 and (kind == "write" or groups.get("key") != operation["key"]):
            self.document.set(["quorums"], {"key": operation["key"], kind: quorum})
        elif len(event.heard) == 1 or groups.get(kind, {}).get("operation") == event.operation:
            self.document.set(["quorums", kind], quorum)

    @on(events.MessageSent)
    def _on_sent(self, event: events.MessageSent) -> None:
        message, path = event.message, ["messages", str(event.message_id)]
        if not isinstance(message, PeerMessage) or message.is_routine:
            return
        self.document.delete([*path, "routine"])  # It would travel as if it were addressed to the leader.
        self.document.set([*path, "count"], 1)
        if message.word == "found":
            self.document.set([*path, "value"], message.version.value or "–")
        elif message.kind == "append" and message.word != "repair" and message.version.key:
            self.document.set([*path, "operations"], [message.version.number])


def _stamp(version: Version) -> Document:
    return {"time_ms": version.time_ms, "operation": version.number}


FOLDS = (PeerFold,)
