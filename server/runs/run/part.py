"""A part's way back to its run, without a reference cycle."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any
from weakref import ref

if TYPE_CHECKING:
    from server.runs.run.run import Run


class PartOfRun:
    """A part that doesn't keep its run alive, so that a run ends as soon as nothing else uses it."""

    def __init__(self, run: Run) -> None:
        self._run = ref(run)

    @property
    def run(self) -> Run:
        """The run. Raises `ReferenceError` if it has ended."""
        if (run := self._run()) is None:
            raise ReferenceError("Its run has ended. Keep a run for as long as you use its parts.")
        return run

    def __getstate__(self) -> dict[str, Any]:
        """Return what a copy needs. A weak reference can't be copied."""
        return {**vars(self), "_run": self.run}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Become a part of the copied run."""
        vars(self).update(state, _run=ref(state["_run"]))
