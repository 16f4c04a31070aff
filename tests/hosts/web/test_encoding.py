"""Socket events keep their meaning when they are encoded."""

import json

import pytest
from socketio.packet import EVENT, Packet

from server.hosts.web import encoding
from server.hosts.web.sockets import CarefulPacket
from server.runs.run.encoded import EncodedState, EncodedSteps

ENCODED = {"steps": EncodedSteps(['{"text":"a"}', "{}"], []), "state": EncodedState(lambda: '{"nodes":{}}')}
DECODED = {"steps": [{"text": "a"}, {}], "state": {"nodes": {}}}


@pytest.mark.parametrize(
    "value", ["♥ é 😀", '"\\\n\x00\x1e\u2028', "\ud83d", 2**70, 1e-7, {1: "a"}, ("a", None)], ids=ascii
)
def test_an_event_arrives_as_the_standard_library_would_write_it(value):
    """That includes what orjson refuses, and the character that separates the packets of a poll."""
    sent = CarefulPacket(EVENT, ["frame", {"value": value, **ENCODED}], "/hall", 7).encode().encode()
    assert b"\x1e" not in sent
    got = Packet(encoded_packet=sent.decode())
    assert (got.namespace, got.id) == ("/hall", 7)
    assert got.data == ["frame", {"value": json.loads(json.dumps(value)), **DECODED}]


def test_an_ordinary_frame_does_not_need_the_slow_encoder(monkeypatch):
    """Falling back would give the same result, so no other test would notice."""
    monkeypatch.delattr(encoding, "dumps")
    assert json.loads(encoding.encode_payload({"label": "♥", **ENCODED})) == {"label": "♥", **DECODED}
