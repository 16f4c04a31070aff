"""The clients' names in captions: `client 1`, a name from a lesson, or `you`."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from itertools import chain
from typing import NamedTuple

from server.simulator.cluster.commands import Command, PlaceInRegion, Read, StartLoad, StopLoad
from server.simulator.cluster.phrases import capital, conjugated

YOU = "you"
"""The name of client 1 while it's the only one in use."""


class ClientName(NamedTuple):
    """A client in a sentence."""

    name: str
    """As an object: `client 1`, `the shop`, `you`."""
    its: str
    """The word before something that it gets: `its OK`, `the OK`, `your OK`."""

    def verb(self, verb: str) -> str:
        """Return the form of a verb that fits it."""
        return verb if self.name == YOU else conjugated(1, verb)

    def does(self, verb: str) -> str:
        """Return the start of a sentence: `Client 1 asks`, `You ask`."""
        return f"{capital(self.name)} {self.verb(verb)}"


Naming = Callable[[str], ClientName]
"""Returns the name of the client with an address."""
Sentence = str | Callable[[Naming], str]
"""A sentence, or a function that builds one if it mentions a client."""


def naming(names: Mapping[str, str]) -> Naming:
    """Return a naming that uses these names, and numbers for all other clients."""

    def name_of(client: str) -> ClientName:
        if client not in names:
            return ClientName(f"client {client}", "its")
        return ClientName(names[client], "your" if names[client] == YOU else "the")

    return name_of


def spellings(sentence: Sentence, names: Mapping[str, str]) -> dict[str, str]:
    """Return a sentence as `text`, with the clients' numbers, and also as `named` if names change it."""
    if isinstance(sentence, str):
        return {"text": sentence}
    text, named = sentence(naming({})), sentence(naming(names))
    return {"text": text} if named == text else {"text": text, "named": named}


def fits_roles(command: object) -> bool:
    """Return whether a command leaves the writing to client 1, and the reading to client 2."""
    if isinstance(command, StartLoad):
        return command.client == ("2" if command.operation_kind == "read" else "1")
    if isinstance(command, Read):
        return command.client == "2"
    return not hasattr(command, "key") or getattr(command, "client", "1") == "1"


def involves_other_client(command: Command) -> bool:
    """Return whether a command names any client but the first. Background traffic is nobody in person."""
    if isinstance(command, StartLoad | StopLoad):
        return False
    ends = [getattr(command, field, None) for field in ("client", "source", "target")]
    if isinstance(command, PlaceInRegion) and all(end.isdigit() for end in command.ends):
        ends += command.ends  # Along with nodes, a client is only put in place for later.
    return any(end and end.isdigit() and end != "1" for end in chain(ends, *getattr(command, "groups", ())))
