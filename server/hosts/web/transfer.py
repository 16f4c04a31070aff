"""Validates the progress that a browser uploads, and gives transfer codes their randomness."""

from __future__ import annotations

import json
import secrets
from dataclasses import asdict

from server.hosts.api.messages import read_record
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.progress import ProgressDocument
from server.teaching.rooms.storage import Storage
from server.teaching.rooms.transfer import TransferCodes, check_size


def read_progress(body: bytes) -> str:
    """Return the progress document in a request's body as checked JSON. Raises `CommandRefused`."""
    check_size(body)
    try:
        payload = json.loads(body)
    except (ValueError, RecursionError):
        payload = None
    if not isinstance(payload, dict):
        raise CommandRefused("This isn't a valid progress file. It must be a JSON object.")
    if type(version := payload.get("version")) is int and version > 1:
        raise CommandRefused(
            "This progress is from a newer version of Follow the Leader. Save it to a file instead."
        )
    try:
        document = read_record(ProgressDocument, payload, "file")
    except CommandRefused as problem:
        raise CommandRefused(f"This isn't a valid progress file. {problem}") from None
    kept = asdict(document)
    # A record comes back as it was left.
    for row in (*kept["practice"].values(), *kept["lab"].values(), *kept["drills"].values()):
        for name in ("text", "hard", "mastered", "others", "blank"):
            if name in row and row[name] is None:
                del row[name]
    return json.dumps(kept, separators=(",", ":"), ensure_ascii=False)


class TransferStore(TransferCodes):
    """Unguessable codes for validated documents."""

    def __init__(self, store: Storage) -> None:
        super().__init__(store, read_progress, secrets.choice)
