"""Follows a handler line by line. That's slow, so only the run that's shown is traced."""

from __future__ import annotations

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import is_dataclass
from enum import Enum
from itertools import takewhile
from operator import is_
from types import FrameType
from typing import Any

from server.teaching.lab import limits
from server.teaching.lab.describing import abridged, in_full, variables_in
from server.teaching.lab.harness import HandlerCall
from server.teaching.lab.objects import MODULE, attributes_of
from server.teaching.lab.program import FILE_NAME

EVENTS_MAX = 4_000
"""A handler that runs more lines than this is no longer followed."""


class LineTracer:
    """Notes in a call which lines changed the log, the node's state, and how that changed."""

    def __init__(self, call: HandlerCall, node: object) -> None:
        self._call, self._node = call, node
        self._attributes = vars(node)
        self._log: list[object] = []
        self._kept: dict[str, object] = dict.fromkeys(("log", "epoch", "is_leader"))
        self._events_left = EVENTS_MAX
        self._outermost: FrameType | None = None
        self.line: int | None = None
        """The learner's line that's running."""

    @contextmanager
    def following(self) -> Iterator[None]:
        """Trace the learner's code inside this block."""
        before, other_tracer = self._describe(), sys.gettrace()
        self._note_changes()
        sys.settrace(self._on_event)
        try:
            yield
        finally:
            sys.settrace(other_tracer)
            after = self._describe()
            changed = [name for name in before | after if before.get(name) != after.get(name)]
            old = {name: abridged(before[name]) for name in changed if name in before}
            new = {name: abridged(text) for name, text in after.items()}
            self._call.state = dict(list(new.items())[: limits.VARIABLES_SHOWN])
            self._call.changes = [
                {"name": name, "before": old.get(name), "after": new.get(name)}
                for name in changed[: limits.VARIABLES_SHOWN]
            ]

    def _describe(self) -> dict[str, str]:
        """Return the node's attributes, and the variables of its file and of the classes in it."""
        attributes, scope = attributes_of(self._node) or {}, vars(sys.modules[MODULE])
        state = {f"self.{name}": in_full(value) for name, value in attributes.items()}
        for kind in scope.values():
            is_own = isinstance(kind, type) and kind.__module__ == MODULE
            if is_own and not (issubclass(kind, Enum | tuple) or is_dataclass(kind)):
                state |= variables_in(vars(kind), f"{kind.__name__}.")
        return state | variables_in(scope)

    def _on_event(self, frame: FrameType, event: str, _: object) -> Any:
        if frame.f_code.co_filename != FILE_NAME:
            return None
        self._events_left -= 1
        if self._events_left < 0:
            sys.settrace(None)
            self.line = self._call.last_line = None
            return None
        self._note_changes()
        self._outermost = self._outermost or frame
        self.line = frame.f_lineno
        if frame is self._outermost:
            self._call.last_line = self.line
        elif event == "return" and frame.f_back is not None and frame.f_back.f_code.co_filename == FILE_NAME:
            self.line = frame.f_back.f_lineno
        return self._on_event

    def _note_changes(self) -> None:
        """Blame the line that has just run for whatever is different now."""
        call, line = self._call, self.line
        for name, before in self._kept.items():
            if (now := self._attributes.get(name)) is not before:
                self._kept[name] = now
                if line is not None:
                    call.set_lines[name] = line
        log, old = self._kept["log"], self._log
        if type(log) is not list or len(old) > limits.LOG_ENTRIES_MAX:
            return
        if len(log) == len(old) and all(map(is_, log, old)):
            return
        same = sum(takewhile(bool, map(is_, log, old)))
        self._log = log[: limits.LOG_ENTRIES_MAX + 1]
        if line is not None:
            call.entry_lines |= dict.fromkeys(range(same + 1, len(self._log) + 1), line)
            call.cut_line = line if same < len(old) else call.cut_line
