"""The stored form of a hall, and the interface of a store for halls."""

from __future__ import annotations

import json
from collections.abc import Iterable
from dataclasses import asdict, dataclass, replace
from typing import NamedTuple, Protocol

from server.teaching.lectures.hall import Hall, LectureTimer, Position
from server.teaching.lectures.order import Entry, RunningOrder
from server.teaching.lectures.slides import Item
from server.teaching.lectures.votes import Round, Vote
from server.teaching.rooms.storage import Change, Storage


@dataclass(frozen=True, slots=True)
class StoredHall:
    """A hall without its phones' answers."""

    code: str
    speaker: str
    source: str
    order: str
    state: str
    """The position, the clock and the votes, as JSON."""
    is_ended: bool
    used_at: float
    has_counts: bool = False
    """True if anybody has answered, by phone or by hand."""


class StoredAnswer(NamedTuple):
    """A phone's answer to one round of a vote."""

    vote: int
    round: int
    phone: str
    option: int


class HallStorage(Protocol):
    """A store for halls. A method that fails raises `StoreUnusable`. `Storage.commit` stores a change."""

    def whole_change(self, hall: StoredHall, answers: Iterable[StoredAnswer]) -> Change:
        """Return the change that stores a whole hall, replacing any earlier version of it."""

    def state_change(self, hall: StoredHall) -> Change:
        """Return the change that stores a hall's state, whether it has ended, and when it was used."""

    def answer_change(self, code: str, answer: StoredAnswer) -> Change:
        """Return the change that stores an answer, replacing that phone's earlier one in the same round."""

    def has(self, code: str) -> bool:
        """Return whether a hall with this code is stored."""

    def load(self, code: str) -> tuple[StoredHall, list[StoredAnswer]] | None:
        """Return a stored hall with its answers, or None."""

    def find(self, speaker: str, source: str) -> str | None:
        """Return the code of the speaker's latest hall that has this source and hasn't ended."""

    def recent(self, speaker: str, most: int) -> list[StoredHall]:
        """Return the speaker's latest halls, and then their earlier ones that have counts."""

    def forget(self, before: float, counted_before: float, most: int) -> None:
        """Delete the halls last used before `before`, or `counted_before` if they have counts.

        Also delete all beyond `most`, first those without counts."""


class LectureStorage(Storage, Protocol):
    """A store for everything that a server keeps."""

    @property
    def halls(self) -> HallStorage:
        """The part that stores halls."""


def stored(hall: Hall) -> StoredHall:
    """Return a hall in its stored form."""
    votes = {
        key: asdict(replace(vote, rounds=[])) | {"rounds": [each.hands for each in vote.rounds]}
        for key, vote in hall.votes.items()
    }
    state = json.dumps({"position": asdict(hall.position), "clock": asdict(hall.clock), "votes": votes})
    order = json.dumps(asdict(hall.order))
    is_ended = hall.position.is_ended
    return StoredHall(
        hall.code, hall.speaker, hall.source, order, state, is_ended, hall.used_at, hall.has_counts
    )


def stored_answers(hall: Hall) -> list[StoredAnswer]:
    """Return every answer of a hall's phones."""
    return [
        StoredAnswer(vote.id, number, phone, option)
        for vote in hall.votes.values()
        for number, each in enumerate(vote.rounds, 1)
        for phone, option in each.phones.items()
    ]


def restored(hall: StoredHall, answers: Iterable[StoredAnswer]) -> Hall:
    """Return the hall that was stored."""
    state = json.loads(hall.state)
    votes = {
        key: Vote(**vote | {"rounds": [Round(hands) for hands in vote["rounds"]]})
        for key, vote in state["votes"].items()
    }
    rounds = {
        (vote.id, number): each for vote in votes.values() for number, each in enumerate(vote.rounds, 1)
    }
    for answer in answers:
        rounds[answer.vote, answer.round].phones[answer.phone] = answer.option
    position, clock = Position(**state["position"]), LectureTimer(**state["clock"])
    order = order_of(hall)
    return Hall(
        hall.code, hall.speaker, hall.source, order, hall.used_at, position, clock, votes, is_stored=True
    )


def order_of(hall: StoredHall) -> RunningOrder:
    """Return a stored hall's running order."""
    fields = json.loads(hall.order)
    entries = tuple(Entry(**each | {"item": Item(**each["item"])}) for each in fields["entries"])
    return RunningOrder(**fields | {"entries": entries})
