"""The subcommand `reissue-link`: replaces the secret link to a homework's results."""

from __future__ import annotations

import secrets
import sys
import time
from contextlib import closing
from pathlib import Path

from server import paths
from server.hosts.web.stores import opening
from server.hosts.web.stores.database import Database
from server.hosts.web.stores.homework_store import HomeworkStore
from server.hosts.web.stores.sqlite import FILE, Sqlite
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files import console
from server.teaching.homework import codes
from server.teaching.rooms.storage import StoreUnusable


def main(typed: str, data: str | None, url: str | None) -> int:
    """Print a new link, also while a server runs. Return the exit code."""
    secret = codes.new_code(secrets.choice, codes.SECRET_LENGTH)
    try:
        code = codes.homework_code(typed.rstrip("/").rpartition("/")[2])
        with closing(_open(data, url)) as database:
            title = HomeworkStore(database).set_secret(code, codes.digest(code, secret), time.time())
        if title is None:
            raise CommandRefused(
                f"There's no homework with the code {code}. Check the code, and --data or --database."
            )
    except (StoreUnusable, CommandRefused) as problem:
        print(problem, file=sys.stderr)
        return console.BAD_USE
    print(f'The old link to "{title}" no longer works. The new one is your server\'s address, followed by:')
    print(f"/teach/homework/results#{code}-{secret}")
    return 0


def _open(data: str | None, url: str | None) -> Database:
    if url := opening.database_url(data, url):
        return opening.connect(url)
    opening.check_folder(data or "")
    folder = Path(data or paths.data_folder())
    if not (folder / FILE).is_file():
        raise StoreUnusable(f"{folder} isn't a data folder: it has no file {FILE}.")
    return Sqlite(folder, is_owner=False)
