"""The follower: it asks its leader for entries, one fetch at a time (`ReplicaFetcherThread`)."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import EntryReceived, RequestRefused
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, NodeId
from server.simulator.cluster.protocols.fetch.messages import Fetch, Records
from server.simulator.cluster.role import ReadSources, Role
from server.simulator.cluster.settings import SECOND

if TYPE_CHECKING:
    from server.simulator.cluster.protocols.fetch.replica import FetchReplica
    from server.simulator.cluster.simulation import Timer

BACKOFF_US = SECOND
"""The pause before a refused or lost request is sent again (`replica.fetch.backoff.ms`)."""


class Fetcher(Role):
    """A follower. It never suspects its leader: that's the controller's job."""

    name = "follower"
    replica: FetchReplica

    def __init__(self, replica: FetchReplica) -> None:
        super().__init__(replica)
        self._request: Fetch | None = None
        """The fetch that hasn't been answered yet."""
        self._timer: Timer | None = None

    def on_records(self, leader: NodeId, message: Records) -> None:
        """Append or truncate as the answer says, and fetch again. It doesn't wait for the disk."""
        if self._request is None or message.number != self._request.number:
            return
        replica = self.replica
        if message.is_refused:
            self.stop()
            self._timer = self.machine.set_timer(BACKOFF_US, self.fetch)
            return
        if message.diverging is not None:
            self._truncate(*message.diverging)
        elif message.snapshot is not None:
            replica.install(leader, message.snapshot)
        else:
            for entry in message.entries:
                replica.log.append(entry)
                replica.record(EntryReceived, entry)
            replica.flush()
            replica.advance_commit(min(message.commit_index, replica.log.last_index))
        self.fetch(len(message.entries))

    def _truncate(self, term: int, last_index: int) -> None:
        """Cut the log where a term ends here or on the leader, whichever comes first (KIP-101, KIP-279)."""
        kept_index = min(last_index, self.replica.end_of_term(term))
        if kept_index < self.replica.log.snapshot_index:
            self.replica.start_over("conflict")
        else:
            self.replica.truncate_from(kept_index + 1, "conflict")

    def fetch(self, new_count: int = 0) -> None:
        """Send the leader a new fetch, and ignore answers to earlier ones."""
        self.stop()
        replica, log = self.replica, self.replica.log
        number, incarnation = replica.next_request_number(), self.machine.incarnation
        self._request = Fetch(number, replica.term, incarnation, log.last_index, log.last_term, new_count)
        self._send()

    def _send(self) -> None:
        """Send the fetch until it's answered, as TCP would."""
        if self._request is not None and self.replica.leader is not None:
            self.replica.send(self.replica.leader, self._request)
            self._timer = self.machine.set_timer(self.machine.settings.fetch_wait_us + BACKOFF_US, self._send)

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Answer a write with an error that names the leader (KIP-951)."""
        if request.operation_kind == "read":
            super().on_client_request(source, request)
            return
        leader = self.replica.leader
        self.replica.record(RequestRefused, request.operation, "not leader", leader)
        self.replica.send(
            source, ClientReply(request.operation, request.attempt, "not leader", None, 0, leader)
        )

    def serves(self, request: ClientRequest) -> bool:
        """Return whether this is a read that a follower may answer (KIP-392)."""
        return self.replica.is_registered and super().serves(request)

    def read_sources(self) -> ReadSources:
        """Return this node, once it's registered."""
        return super().read_sources() if self.replica.is_registered else None

    def readable_index(self) -> int:
        """Return this replica's own high watermark, which trails the leader's."""
        return self.replica.commit_index

    def stop(self) -> None:
        """Stop fetching."""
        self._request = None
        if self._timer is not None:
            self._timer.cancel()
