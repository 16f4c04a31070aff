"""Captions for a run: a plain sentence for everyone, and a precise one with indexes and terms.

`Narrator` sees only events and the judges' model of the cluster. `memory` adds what the model lacks;
`surroundings`, `replication` and `operations` have one function per kind of event; `words` formats names,
lists and times. `links` has a sentence for every event, and `courses` tells the story of one write.
"""

from server.narration.descriptions import describe
from server.narration.narrator import Narrator
from server.narration.words import Telling
from server.narration.write_history import course

__all__ = ["Narrator", "Telling", "course", "describe"]
