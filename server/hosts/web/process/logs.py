"""The server's log, which holds no personal data: no address, cookie, code or text of a visitor.

Requests aren't logged. What remains is an error of ours, whose message or path might quote a visitor.
"""

from __future__ import annotations

import logging
import sys
import traceback
from typing import Any

import flask

FORMAT = "%(levelname)s: %(message)s"


class PrivateFormatter(logging.Formatter):
    """Shows an exception's type and where it was raised, and the same for its causes, without any message."""

    def format(self, record: logging.LogRecord) -> str:
        record.exc_text = None  # Another handler may have left its own text there.
        return super().format(record)

    def formatException(self, ei: Any) -> str:
        problem: BaseException | None = ei[1]
        parts: dict[int, str] = {}
        while problem is not None and id(problem) not in parts:
            frames = "".join(traceback.format_tb(problem.__traceback__))
            parts[id(problem)] = f"Traceback (most recent call last):\n{frames}{type(problem).__name__}"
            problem = problem.__cause__ or (None if problem.__suppress_context__ else problem.__context__)
        return "\nThat led to:\n".join(reversed(parts.values()))


class QuietFlask(flask.Flask):
    """An application that logs a failed request's route instead of its path, which might hold a code."""

    def log_exception(self, exc_info: Any) -> None:
        request = flask.request
        self.logger.error("A request failed: %s %s", request.method, request.url_rule, exc_info=exc_info)


def start_logging() -> None:
    """Log to standard error. A terminal also gets the messages of exceptions, since nothing keeps them."""
    handler = logging.StreamHandler()
    handler.setFormatter((logging.Formatter if sys.stderr.isatty() else PrivateFormatter)(FORMAT))
    logging.basicConfig(handlers=[handler])
