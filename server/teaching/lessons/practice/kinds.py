"""The kinds of practice question, and the ids and addresses of their questions."""

from __future__ import annotations

import re
from typing import NamedTuple

from server.simulator.cluster.commands import CommandRefused

SEED_MAX = 500
"""The questions of a kind are numbered from 1 to this, so that a test can run every one."""
SET_QUESTIONS_MAX = 10
CLASS_NUMBERS = "101-105"
"""The questions that a teacher is offered first. Learners begin at 1, so few will have seen these."""


class PracticeKind(NamedTuple):
    """A kind of question."""

    id: str
    title: str
    about: str
    lesson: str
    """The lesson that teaches it."""
    generator: str
    """Its module in this package and its function. It's text, so that it's imported only when it's used."""
    hard_case: str
    """The situation that mastery needs, as the end of "a question in which"."""
    explained: tuple[int | None, ...] = (None,)
    """The operations that *Why?* asks about; None for the run's news."""


PRACTICE_KINDS = {
    each.id: each
    for each in (
        PracticeKind(
            "ok-wait", "How long does the OK wait?",
            "Work out a write's latency from the followers' distances, and from what the leader waits for.",
            "what-ok-promises", "writes:ok_wait", "a dead follower changes the wait", (1,),
        ),
        PracticeKind(
            "read-result", "What does the read return?",
            "Work out which value a lagging follower returns, with and without read-your-writes.",
            "my-own-write", "reads:read_result",
            "the reader’s own write hasn’t been applied yet", (5,),
        ),
        PracticeKind(
            "failover-loss", "What does the failover lose?",
            "Count the writes that got their OK, but never reached the new leader.",
            "failover", "writes:failover_loss",
            "the new leader is missing writes with and without an OK",
        ),
        PracticeKind(
            "who-can-win", "Who can win the election?",
            "Compare five Raft logs, and say which candidates can get a majority.",
            "who-wins", "logs:who_can_win", "the logs’ lengths are misleading",
        ),
        PracticeKind(
            "surviving-entries", "Which entries survive?",
            "Say what's left of a follower's log once a new leader has repaired it.",
            "old-leader-returns", "logs:surviving_entries", "an entry is dropped",
        ),
        PracticeKind(
            "split-writes", "Which side of the split can write?",
            "Say who still gets an OK during a network partition.",
            "partitions", "splits:split_writes", "the leader can’t reach a majority", (1, 2),
        ),
    )
}  # fmt: skip
"""By id, in the order of their lessons."""


class PracticeSet(NamedTuple):
    """The questions of one kind, from one seed to another."""

    kind: PracticeKind
    first: int
    last: int

    @property
    def seeds(self) -> range:
        """The seed of each question, which people see as its number."""
        return range(self.first, self.last + 1)

    @property
    def numbers(self) -> str:
        """The field `n` of its address: `17` or `17-21`."""
        return str(self.first) if self.first == self.last else f"{self.first}-{self.last}"

    @property
    def id(self) -> str:
        """Its id as a lesson: `ok-wait-17` or `ok-wait-17-21`."""
        return f"{self.kind.id}-{self.numbers}"


def kinds_taught_by(lesson: str) -> list[PracticeKind]:
    """Return the kinds of question that a learner can answer after the lesson with this id."""
    return [kind for kind in PRACTICE_KINDS.values() if kind.lesson == lesson]


def read_set(kind: str, numbers: str | None) -> PracticeSet:
    """Return the questions that an address names; by default, the first. Raises `CommandRefused`."""
    if kind not in PRACTICE_KINDS:
        raise CommandRefused(f"There's no kind of practice question called {kind[:60]}.")
    found = re.fullmatch("([0-9]{1,9})(?:-([0-9]{1,9}))?", numbers or "1")
    first, last = (int(found[1]), int(found[2] or found[1])) if found else (0, 0)
    if not 1 <= first <= last <= SEED_MAX or last - first >= SET_QUESTIONS_MAX:
        raise CommandRefused(
            f"Practice questions are numbered from 1 to {SEED_MAX}. "
            f"Ask for one, such as 17, or for up to {SET_QUESTIONS_MAX} in a row, such as 17-21."
        )
    return PracticeSet(PRACTICE_KINDS[kind], first, last)


def split_id(name: str) -> tuple[str, str] | None:
    """Return the kind and the numbers in a lesson's id, valid or not, or None if it has another form."""
    found = re.fullmatch("([a-z-]+)-([0-9][0-9-]*)", name)
    return (found[1], found[2]) if found and found[1] in PRACTICE_KINDS else None


def check_numbers(name: str) -> None:
    """Raise `CommandRefused` if an id names a kind, with numbers that it doesn't have."""
    if parts := split_id(name):
        read_set(*parts)


def set_of(name: str) -> PracticeSet | None:
    """Return the questions that have this id as a lesson, if any do."""
    try:
        return read_set(*parts) if (parts := split_id(name)) else None
    except CommandRefused:
        return None
