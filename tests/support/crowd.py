"""A hall full of phones, on a real server."""

from __future__ import annotations

import socket
from contextlib import ExitStack, closing
from urllib.parse import urlsplit

import requests

from server.hosts.web.process.listening import raise_file_limit
from tests.bench.websockets import Client, Clients
from tests.support.serving import Server
from tests.support.tabs import visit

POLL = "order: [{poll: Which one?, options: [This, That]}]"


class Screen(Client):
    """A client that also keeps the reason why it was turned away."""

    refusal = ""

    def _take(self, packet: bytes) -> None:
        if b'["closed"' in packet:
            self.refusal = packet.decode()
        super()._take(packet)


def open_poll(server: Server) -> dict[str, str]:
    """Start a hall with one question, and return what its wall connects with."""
    cookie = visit(server)
    hall = requests.post(f"{server.url}halls", json={"order": POLL}, headers={"Cookie": cookie}, timeout=60)
    return {"code": hall.json()["code"], "role": "wall", "room": cookie.removeprefix("room=")}


def phone(wall: dict[str, str], number: int) -> dict[str, str]:
    """Return what a phone connects to a wall's hall with."""
    return {"code": wall["code"], "role": "phone", "phone": f"{number:016}"}


def join(server: Server, clients: Clients, auths: list[dict[str, str]]) -> list[Screen]:
    """Connect screens, and wait until each has its document or its refusal."""
    screens = clients.add([Screen(urlsplit(server.url).netloc, auth) for auth in auths])
    clients.wait(screens, lambda screen: screen.heard_at or screen.refusal)
    return screens


def vote_together(server: Server, phones_count: int, idle_count: int) -> list[int]:
    """Let phones join beside idle connections, as browsers leave them, and take turns with the two options.

    Return the counts that the phones are shown."""
    raise_file_limit()
    speaker = open_poll(server)
    with ExitStack() as idle, closing(Clients()) as clients:
        for _ in range(idle_count):
            idle.enter_context(socket.create_connection(("127.0.0.1", urlsplit(server.url).port), 60))
        wall, *phones = join(
            server, clients, [speaker, *(phone(speaker, each) for each in range(phones_count))]
        )
        for number, each in enumerate(phones):
            each.emit("answer", {"vote": each.document["vote"]["id"], "round": 1, "option": number % 2 + 1})
        clients.wait(phones, lambda each: each.oks)
        wall.emit("act", {"action": "skip", "number": wall.document["number"]})
        clients.wait(phones, lambda each: each.document["phase"] != "open")
        return list(phones[-1].document["vote"]["counts"])
