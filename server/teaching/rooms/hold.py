"""The interface between playback and a hold: a reason to stop virtual time in a run that's playing.

To add a hold, subclass `Hold` in a new file and list the class in `HOLDS` in `playback.py`. A hold never
changes the run: commands given meanwhile have ordinary times, so the run replays without the hold.
"""

from __future__ import annotations

from abc import ABC, abstractmethod

from server.runs.run.playable import Playable
from server.teaching.rooms.slices import Slice


class Hold(ABC):
    """One reason to stop virtual time. Each run gets a new instance, created without arguments.

    The other methods count only while `stops` returns True. `awaits_visitor` may be called anytime."""

    @abstractmethod
    def stops(self, run: Playable) -> bool:
        """Return whether virtual time has to stand still. Called after every stride, so keep it cheap."""

    @abstractmethod
    def release(self, run: Playable) -> None:
        """Let the run continue, because the visitor has pressed *Play*."""

    def awaits_visitor(self, run: Playable) -> bool:
        """Return whether only the visitor can end the hold. Pages show the run as paused meanwhile."""
        return False

    def spend(self, run: Playable, seconds: float) -> None:
        """Count wall time that has passed in the hold."""
        return

    def has_work(self, run: Playable) -> bool:
        """Return whether `work` needs another slice."""
        return False

    def work(self, run: Playable, time_slice: Slice) -> None:
        """Continue the hold's own computation until it's done or the slice is over."""
        return

    def frame(self, run: Playable) -> dict[str, object]:
        """Return the fields that the hold adds to each frame and keyframe."""
        return {}
