"""Turns a function that can only pause by calling back, such as `pickle.dump`, into a generator."""

from __future__ import annotations

from collections.abc import Callable
from contextvars import copy_context

from greenlet import getcurrent, greenlet

from server.teaching.rooms.slices import Pause
from server.work import Result, Work


def paused(work: Callable[[Pause], Result]) -> Work[Result]:
    """Call `work` with a function, and yield whenever it calls that function."""

    def pause() -> None:
        assert child.parent is not None
        child.parent.switch()

    child = greenlet(lambda: work(pause))
    child.gr_context = copy_context()  # Flask keeps the request there.
    try:
        while True:
            child.parent = getcurrent()  # Shared work is continued by whichever request needs it.
            result: Result = child.switch()
            if child.dead:
                return result
            yield
    finally:
        if child:  # Nobody wants the result any more.
            child.parent = getcurrent()
            child.throw()
