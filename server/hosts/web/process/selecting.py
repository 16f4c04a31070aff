"""Lifts the limit of `select()`, which is the event loop's only way to wait on Windows.

Python's takes 512 sockets there, and one more would end the server. Fewer connections wouldn't be enough to
prevent that: a socket counts twice while it waits both to read and to write.
"""

from __future__ import annotations

from collections.abc import Callable

SOCKETS_MAX = 512
WAIT_SECONDS_MAX = 0.005
"""How long to wait for one batch, while sockets in the others may have become ready."""
KEEP_ALIVE_SECONDS = 5
"""How long a connection may wait for a request. A browser leaves six open, and each slows `select()` down."""

Ready = tuple[list[int], list[int], list[int]]
Select = Callable[[list[int], list[int], list[int], float | None], Ready]


def in_batches(select: Select) -> Select:
    """Return a `select` for any number of sockets. With many, it may return nothing before its timeout."""

    def select_all(readers: list[int], writers: list[int], errors: list[int], timeout: float | None) -> Ready:
        count = max(len(readers), len(writers), len(errors))
        if count <= SOCKETS_MAX:
            return select(readers, writers, errors, timeout)
        timeout = WAIT_SECONDS_MAX if timeout is None else min(timeout, WAIT_SECONDS_MAX)
        ready: Ready = [], [], []
        for start in range(0, count, SOCKETS_MAX):
            batch = slice(start, start + SOCKETS_MAX)
            waits = batch.stop >= count and not any(ready)
            found = select(readers[batch], writers[batch], errors[batch], timeout if waits else 0)
            for sockets, more in zip(ready, found, strict=True):
                sockets += more
        return ready

    return select_all
