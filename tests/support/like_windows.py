"""The command line with two traits of Windows: a `select()` for 512 sockets, and wrong file types."""

from __future__ import annotations

import mimetypes
import os
import sys
from select import POLLIN, POLLOUT, poll
from types import SimpleNamespace

from server.__main__ import main
from server.hosts.web.process.selecting import Ready
from server.hosts.web.serve import silence_eventlet


def select(readers: list[int], writers: list[int], errors: list[int], timeout: float) -> Ready:
    """Limit how many sockets there are. Linux's own `select()` limits their numbers instead."""
    if max(len(readers), len(writers), len(errors)) > 512:
        raise ValueError("too many file descriptors in select()")
    waiting, reading, writing = poll(), set(readers), set(writers)
    for each in reading | writing:
        waiting.register(each, POLLIN * (each in reading) | POLLOUT * (each in writing))
    found = waiting.poll(timeout * 1000)
    return (
        [each for each, does in found if does & ~POLLOUT],
        [each for each, does in found if does & POLLOUT],
        [],
    )


if __name__ == "__main__":
    os.environ.update(EVENTLET_HUB="selects", EVENTLET_NO_GREENDNS="yes")
    for suffix in (".css", ".js", ".png"):
        mimetypes.add_type("application/x-other", suffix)
    silence_eventlet()
    from eventlet.hubs import selects

    selects.select = SimpleNamespace(select=select)
    sys.exit(main())
