"""Slow motion explains each kind of event once. This is what one visitor has had explained so far."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.observers.captions.base import Topic


@dataclass(slots=True)
class Explained:
    """The kinds of event that have been shown slowly. It outlasts runs, and never affects them."""

    occasions: dict[str, int | None] = field(default_factory=dict)
    """By kind: the occasion on which it was explained, or None if that was in another run."""
    is_skipping: bool = False
    """True from a press of *Skip* until the next command."""
    is_rerun: bool = False
    """True if the run's script repeats the visitor's own commands, so it tells no story of its own."""

    def hurries(self, topic: Topic) -> bool:
        """Return whether a caption passes at normal speed. If it doesn't, its kind counts as explained."""
        return self.occasions.setdefault(topic.kind, topic.occasion) != topic.occasion

    def for_another_run(self) -> Explained:
        """Return the same for another run or branch, in which occasions are counted anew."""
        return Explained(dict.fromkeys(self.occasions))
