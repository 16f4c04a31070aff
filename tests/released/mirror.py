"""Have a release keep its copy of a browser's work, and observe what a program makes of that copy."""

from __future__ import annotations

import json
from typing import Any

from tests.released.client import Client
from tests.released.program import Program, Store


def sync(client: Client, writer: str = "emptied", count: int = 0, **fields: object) -> dict[str, Any]:
    """Send a writer's request. By default, it's that of a browser whose storage is empty."""
    return client.json("/mirror", json.dumps({"revision": {"writer": writer, "count": count}, **fields}))


def records_of(client: Client) -> dict[str, str]:
    """Return the texts in a visitor's copy, by their names."""
    return sync(client)["records"] or {}


def keep(client: Client, records: dict[str, str]) -> dict[str, str]:
    """Store these records from two ports, so that the copy has two writers. Return how to come back."""
    first, *rest = records.items()
    sync(client, "oneport", 1, changes=dict([first]))
    sync(client, "another", 1, parent={"writer": "oneport", "count": 1}, changes=dict(rest))
    return {"cookie": client.cookie}


def switch_off(client: Client) -> dict[str, str]:
    """Untick *Keep a copy*. Return how to come back."""
    sync(client, is_on=False)
    return {"cookie": client.cookie}


def see_copy(program: Program, store: Store, cookie: str) -> dict[str, Any]:
    """Come back with an emptied browser, and then as the last writer, who must have nothing to merge."""
    client = program.visitor(store, cookie)
    answer = sync(client)
    seen = {key: answer[key] for key in ("is_on", "versions", "records")}
    if answer["versions"]:
        writer, count = answer["versions"][-1]
        again = sync(client, writer, count, parent={"writer": writer, "count": count})
        seen["last writer is behind"] = again["records"] is not None
    return seen
