"""Validates the progress that a browser uploads, and gives transfer codes their randomness."""

from __future__ import annotations

import secrets

from pydantic import ValidationError

from server.cluster.commands import CommandRefused
from server.rooms.progress import ProgressDocument
from server.rooms.storage import Storage
from server.rooms.transfer import TransferCodes, check_size
from server.web.protocol import Checked, checker

ProgressFile = checker(ProgressDocument)


def read_document(body: bytes) -> Checked:
    """Return the progress document in a request's body. Raises `CommandRefused` if it isn't valid."""
    check_size(body)
    try:
        return ProgressFile.model_validate_json(body)
    except ValidationError as problem:
        errors = problem.errors(include_url=False)
        versions = [each["input"] for each in errors if each["loc"] == ("version",)]
        if any(isinstance(version, int) and version > 1 for version in versions):
            raise CommandRefused(
                "This progress is from a newer version of Follow the Leader. Save it to a file instead."
            ) from None
        first = errors[0]
        place = ".".join(str(part)[:40] for part in first["loc"])
        where = f"{place}: " if place else ""
        raise CommandRefused(f"This isn't a valid progress file: {where}{first['msg']}.") from None


class TransferStore(TransferCodes):
    """Unguessable codes for validated documents."""

    def __init__(self, store: Storage) -> None:
        super().__init__(store, lambda body: read_document(body).model_dump_json(), secrets.choice)
