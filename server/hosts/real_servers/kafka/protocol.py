"""The few requests of Kafka's protocol that the driver needs, for one topic with one partition.

Client libraries choose the broker, retry, and hide what a follower holds. Here each call is exactly one
request to one broker. The layouts are in the Kafka protocol guide, under each request's name and version.
"""

from __future__ import annotations

import socket
import struct
import time
from collections.abc import Iterator, Mapping, Sequence
from io import BytesIO
from typing import NamedTuple

from server.hosts.real_servers.checksum import crc32c
from server.hosts.real_servers.links import LOOPBACK
from server.hosts.real_servers.problems import PATIENCE_SECONDS, NotHere, Rejected, Unanswered

TOPIC = "store"
CONSUMER = -1
"""The replica id of a consumer, which reads up to the high watermark."""
LOG_READER = -3
"""The replica id with which a broker copies its own log. It reads to the end, and isn't a follower."""
TOPIC_RESOURCE, BROKER_RESOURCE = 2, 4
FETCH_BYTES_MAX = 1 << 24
ADMIN_MS = 30_000
ERRORS = {
    3: (NotHere, "UNKNOWN_TOPIC_OR_PARTITION"),
    5: (NotHere, "LEADER_NOT_AVAILABLE"),
    6: (NotHere, "NOT_LEADER_OR_FOLLOWER"),
    7: (Unanswered, "REQUEST_TIMED_OUT"),
    19: (Rejected, "NOT_ENOUGH_REPLICAS"),
    20: (Unanswered, "NOT_ENOUGH_REPLICAS_AFTER_APPEND"),
    80: (Rejected, "PREFERRED_LEADER_NOT_AVAILABLE"),
    83: (Rejected, "ELIGIBLE_LEADERS_NOT_AVAILABLE"),
    84: (Rejected, "ELECTION_NOT_NEEDED"),
}


class KafkaRecord(NamedTuple):
    """A record. Its one header has the number of the operation that wrote it."""

    key: str
    value: str | None
    operation: int


class PartitionMetadata(NamedTuple):
    """The partition as a broker last heard of it from the controller."""

    epoch: int
    leader: int
    in_sync: list[int]


class Broker(NamedTuple):
    """A broker's listener for clients. Requests raise `NotHere`, `Rejected` or `Unanswered`."""

    port: int

    def produce(self, record: KafkaRecord, acks: int, timeout_ms: int) -> None:
        """Append a record (Produce v3)."""
        batch = _batch(record)
        body = _pack("hhi", -1, acks, timeout_ms) + _PARTITION + _pack("i", len(batch)) + batch
        answer = self._ask(0, 3, body, is_answered=acks != 0)
        answer.read(len(_PARTITION))
        _check(answer.number("h"))

    def fetch(self, replica: int, *, leader_only: bool = False) -> tuple[int, list[KafkaRecord]]:
        """Return the high watermark and the records. Followers answer Fetch v11, but not v10 (KIP-392)."""
        limits = _pack("iiiibii", replica, 0, 0, FETCH_BYTES_MAX, 0, 0, -1)
        body = limits + _PARTITION + _pack("iqqii", -1, 0, -1, FETCH_BYTES_MAX, 0)
        answer = self._ask(1, 10, body) if leader_only else self._ask(1, 11, body + _text(""))
        answer.read(10 + len(_PARTITION))
        error, high_watermark, *_ = answer.numbers("hqqqi" if leader_only else "hqqqii")
        _check(error)
        return high_watermark, list(_records(answer.read(answer.number("i"))))

    def check_leadership(self) -> None:
        """Raise `NotHere` unless the broker acts as the leader (ListOffsets v1, for the earliest offset)."""
        answer = self._ask(2, 1, _pack("i", CONSUMER) + _PARTITION + _pack("q", -2))
        answer.read(len(_PARTITION))
        _check(answer.number("h"))

    def metadata(self) -> PartitionMetadata | None:
        """Describe the partition, or return None before it exists (Metadata v7)."""
        answer = self._ask(3, 7, _TOPIC + b"\0")
        for _ in range(answer.numbers("ii")[1]):
            answer.skip("i", "text", "i", "text")
        answer.skip("text", "iih", "text", "b")
        if not answer.number("i"):
            return None
        _, _, leader, epoch, replica_count = answer.numbers("hiiii")
        answer.skip("i" * replica_count)
        return PartitionMetadata(epoch, leader, sorted(answer.numbers("i" * answer.number("i"))))

    def create_topic(self, replicas: Sequence[int], settings: Mapping[str, str]) -> None:
        """Create the topic on these brokers; the first one leads (CreateTopics v2)."""
        assignment = _pack(f"ihiii{len(replicas)}i", -1, -1, 1, 0, len(replicas), *replicas)
        pairs = b"".join(_text(name) + _text(text) for name, text in settings.items())
        body = _TOPIC + assignment + _pack("i", len(settings)) + pairs + _pack("ib", ADMIN_MS, 0)
        answer = self._ask(19, 2, body)
        answer.read(4 + len(_TOPIC))
        _check(answer.number("h"), answer.text())

    def configure(self, resource: int, name: str, text: str) -> None:
        """Change a setting of the topic or of all brokers (IncrementalAlterConfigs v0)."""
        owner = _pack("ib", 1, resource) + _text(TOPIC if resource == TOPIC_RESOURCE else "")
        answer = self._ask(44, 0, owner + _pack("i", 1) + _text(name) + b"\0" + _text(text) + b"\0")
        _check(answer.numbers("iih")[2], answer.text())

    def topic_setting(self, name: str) -> str:
        """Return one of the topic's settings as this broker knows it (DescribeConfigs v1)."""
        body = _pack("ib", 1, TOPIC_RESOURCE) + _text(TOPIC) + _pack("i", 1) + _text(name) + b"\0"
        answer = self._ask(32, 1, body)
        _check(answer.numbers("iih")[2], answer.text())
        answer.skip("b", "text", "i", "text")
        return answer.text()

    def reorder(self, replicas: Sequence[int]) -> None:
        """Change the preferred leader (AlterPartitionReassignments v0, whose lengths count from 1)."""
        partition = _pack("bb", 2, len(TOPIC) + 1) + TOPIC.encode() + _pack("bi", 2, 0)
        order = _pack(f"b{len(replicas)}i", len(replicas) + 1, *replicas)
        answer = self._ask(45, 0, _pack("bi", 0, ADMIN_MS) + partition + order + bytes(3))
        _check(answer.numbers("bih")[2])

    def elect(self, *, is_unclean: bool) -> None:
        """Ask the controller for a preferred or an unclean election (ElectLeaders v1)."""
        answer = self._ask(43, 1, _pack("b", is_unclean) + _PARTITION + _pack("i", ADMIN_MS))
        _check(answer.numbers("ih")[1])
        answer.read(len(_PARTITION))
        _check(answer.number("h"), answer.text())

    def _ask(self, request: int, version: int, body: bytes, *, is_answered: bool = True) -> _WireReader:
        message = _pack("hhi", request, version, 0) + _text("driver") + body
        try:
            with socket.create_connection((LOOPBACK, self.port), PATIENCE_SECONDS) as connection:
                connection.sendall(_pack("i", len(message)) + message)
                if not is_answered:
                    raise Unanswered("With acks=0, the broker doesn't answer.")
                with connection.makefile("rb") as stream:
                    length, _ = _WireReader(stream.read(8)).numbers("ii")
                    return _WireReader(stream.read(length - 4))
        except ConnectionRefusedError:
            raise NotHere("Connection refused") from None
        except OSError as problem:
            raise Unanswered(str(problem)) from None


def _check(error: int, says: str = "") -> None:
    if error:
        kind, name = ERRORS.get(error, (Rejected, f"error {error}"))
        raise kind(says or name)


# --- bytes ---------------------------------------------------------------------------------------


class _WireReader(BytesIO):
    def numbers(self, layout: str) -> tuple[int, ...]:
        try:
            return struct.unpack(f">{layout}", self.read(struct.calcsize(f">{layout}")))
        except struct.error:
            raise Unanswered("The broker disconnected before it had answered.") from None

    def number(self, layout: str) -> int:
        return self.numbers(layout)[0]

    def text(self) -> str:
        return self.read(max(0, self.number("h"))).decode()

    def skip(self, *layouts: str) -> None:
        for layout in layouts:
            self.text() if layout == "text" else self.numbers(layout)

    def varint(self) -> int:
        zigzag = shift = 0
        while (byte := self.number("B")) >= 0x80:
            zigzag, shift = zigzag | (byte & 0x7F) << shift, shift + 7
        zigzag |= byte << shift
        return zigzag >> 1 ^ -(zigzag & 1)

    def field(self) -> str | None:
        length = self.varint()
        return None if length < 0 else self.read(length).decode()


def _pack(layout: str, *numbers: int) -> bytes:
    return struct.pack(f">{layout}", *numbers)


def _text(text: str) -> bytes:
    return _pack("h", len(text.encode())) + text.encode()


_TOPIC = _pack("i", 1) + _text(TOPIC)
_PARTITION = _TOPIC + _pack("ii", 1, 0)
"""The beginning of a list with our one topic, which has a list with its one partition."""


def _varint(number: int) -> bytes:
    zigzag, digits = number << 1 ^ number >> 63, bytearray()
    while zigzag >= 0x80:
        digits.append(zigzag & 0x7F | 0x80)
        zigzag >>= 7
    return bytes([*digits, zigzag])


def _field(text: str | None) -> bytes:
    return _varint(-1) if text is None else _varint(len(text.encode())) + text.encode()


_BATCH_HEAD, _BATCH_BODY = "ibI", "hiqqqhii"
"""The fields of a batch after its offset and length: up to its checksum, and from there to its records."""


def _batch(record: KafkaRecord) -> bytes:
    """Return a batch of one record, without compression or a producer id."""
    header = _varint(1) + _field("operation") + _field(str(record.operation))
    fields = bytes(3) + _field(record.key) + _field(record.value) + header
    now_ms = int(time.time() * 1000)
    body = _pack(_BATCH_BODY, 0, 0, now_ms, now_ms, -1, -1, -1, 1) + _varint(len(fields)) + fields
    batch = _pack(_BATCH_HEAD, -1, 2, crc32c(body)) + body
    return _pack("qi", 0, len(batch)) + batch


def _records(batches: bytes) -> Iterator[KafkaRecord]:
    """Read batches that `_batch` has written."""
    reader = _WireReader(batches)
    while reader.tell() < len(batches):
        reader.skip("qi", _BATCH_HEAD, _BATCH_BODY)
        reader.varint()
        reader.read(3)
        key, value, _, _ = reader.field(), reader.field(), reader.varint(), reader.field()
        yield KafkaRecord(key or "", value, int(reader.field() or 0))
