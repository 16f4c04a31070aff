"""Catches what a learner's code writes to `sys.stdout`, `sys.stderr` or a logger, for its step."""

from __future__ import annotations

import io
import logging
from types import ModuleType
from typing import Any

from server.teaching.lab import limits
from server.teaching.lab.describing import clipped


class NodeOutput(io.TextIOBase):
    """A stream that keeps the first lines of one handler."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self._is_in_line = False

    def write(self, text: str) -> int:
        """Add to the lines."""
        for part in text.splitlines(keepends=True):
            if len(self.lines) < limits.HANDLER_PRINTS_MAX:
                start = self.lines.pop() if self._is_in_line and self.lines else ""
                self.lines.append(clipped(start + part.rstrip("\n")))
                self._is_in_line = not part.endswith("\n")
        return len(text)


def own_logging(output: NodeOutput) -> ModuleType:
    """Return `logging` with loggers of its own. Shared ones would gain a handler each time the file runs."""
    root, module = logging.RootLogger(logging.WARNING), ModuleType("logging")
    manager = root.manager = logging.Manager(root)

    def configure(*, level: int | str | None = None, force: bool = False, **options: Any) -> None:
        if force or not root.handlers:
            form = (
                options.get("format", logging.BASIC_FORMAT),
                options.get("datefmt"),
                options.get("style", "%"),
            )
            root.handlers = [logging.StreamHandler(output)]
            root.handlers[0].setFormatter(logging.Formatter(*form))
            root.setLevel(root.level if level is None else level)

    def disable(level: int = logging.CRITICAL) -> None:
        manager.disable = level

    methods = ("debug", "info", "warning", "error", "exception", "critical", "log")
    vars(module).update(
        vars(logging) | {name: getattr(root, name) for name in methods},
        root=root, basicConfig=configure, disable=disable,
        getLogger=lambda name=None: manager.getLogger(name) if name else root,
    )  # fmt: skip
    return module
