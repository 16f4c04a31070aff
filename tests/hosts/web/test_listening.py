"""Tests for the listening socket when accepting a connection fails."""

from __future__ import annotations

import errno
import socket
from typing import Any

import pytest

from server.hosts.web.process.listening import Listener


class Refusing:
    """A listening socket that fails with these errors, one after another, and then accepts."""

    def __init__(self, *errors: int) -> None:
        self.errors = list(errors)

    def accept(self) -> tuple[str, str]:
        if self.errors:
            raise OSError(self.errors.pop(0), "no")
        return ("a connection", "from somewhere")


def listener(*errors: int) -> Listener:
    refusing: Any = Refusing(*errors)
    return Listener(refusing, lambda: True)


@pytest.mark.parametrize("error", [errno.EMFILE, errno.ENFILE, errno.ENOMEM, errno.ECONNABORTED, errno.EPIPE])
def test_an_error_that_passes_is_waited_for(error: int) -> None:
    """After a temporary error, the server tries again until it accepts a connection."""
    assert listener(error, error).accept() == ("a connection", "from somewhere")


def test_silent_connections_make_way() -> None:
    """When no file descriptors are left, the connection that's been silent for longest is closed."""
    ours, theirs = socket.socketpair()
    others = socket.socketpair()
    full = listener(errno.EMFILE)
    full.silent.update({ours: None, others[0]: None})
    with ours, theirs, others[0], others[1]:
        full.accept()
        theirs.settimeout(10)
        assert theirs.recv(1) == b""
        assert list(full.silent) == [others[0]]


def test_without_a_listening_socket_it_ends() -> None:
    """A permanent error, such as a closed listening socket, is raised instead of retried."""
    with pytest.raises(OSError, match="no"):
        listener(errno.EBADF).accept()
