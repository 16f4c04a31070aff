"""Words for what has happened: a sentence for each event, and for each of the account's answers.

`Narrator` gives an event a plain sentence and a precise one; most modules have one function for each kind of
event. `reasons` words vacancies and obstacles, and `descriptions` and `write_history` the technical details.
"""

from server.observers.narration.descriptions import describe
from server.observers.narration.narrator import Narrator
from server.observers.narration.words import Telling
from server.observers.narration.write_history import course

__all__ = ["Narrator", "Telling", "course", "describe"]
