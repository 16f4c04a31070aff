"""One question put to a hall: its rounds, the phones' answers and the hands. Options are numbered from 1."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field

from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import counted
from server.teaching.lectures.slides.schema import SlidePicture

ANSWERS_FEW = 5
"""Fewer answers than this say nothing about the hall."""
EXPLAIN_PERCENT, GO_ON_PERCENT = 30, 70
"""Talking to a neighbour helps most when the share of right answers is between these."""


class TooLate(CommandRefused):
    """The refusal of an answer to a vote that isn't open."""

    def __init__(self) -> None:
        super().__init__("This vote has closed, so your answer wasn't counted.")


@dataclass(slots=True)
class Round:
    """The answers of one round."""

    hands: list[int] = field(default_factory=list)
    """The hands for each option; empty if none were counted."""
    phones: dict[str, int] = field(default_factory=dict)
    """Each phone's option."""

    @property
    def total(self) -> int:
        """How many have answered."""
        return len(self.phones) + sum(self.hands)


@dataclass(slots=True)
class Vote:
    """A vote, with a copy of all that phones and the export need of its slides."""

    id: int
    """Unique within its hall, even after starting over."""
    question: str
    options: list[str]
    right: list[int]
    rounds: list[Round] = field(default_factory=lambda: [Round()])
    is_open: bool = True
    offers_second: bool = True
    """False once the speaker has declined the second round."""
    asks_for_hands: bool = False
    picked: int | None = None
    """The option that the speaker entered as the hall's answer, without counting."""
    picture: SlidePicture | None = None
    happened: str = ""
    why: list[str] = field(default_factory=list)
    link: str | None = None
    premise: str = ""
    session: int = 1
    """The class that it was put to: see `Hall.start_over`."""

    @property
    def round(self) -> int:
        """The number of the current round: 1 or 2."""
        return len(self.rounds)

    @property
    def has_answers(self) -> bool:
        """True if anybody has answered in any round."""
        return any(each.total for each in self.rounds)

    def phone_counts(self, round: Round) -> list[int]:
        """Return how many phones chose each option."""
        chosen = Counter(round.phones.values())
        return [chosen[number] for number in range(1, len(self.options) + 1)]

    def hand_counts(self, round: Round) -> list[int]:
        """Return how many hands went up for each option."""
        return round.hands or [0] * len(self.options)

    def counts(self, round: Round) -> list[int]:
        """Return phones and hands together for each option."""
        return [sum(both) for both in zip(self.phone_counts(round), self.hand_counts(round), strict=True)]

    def opinion(self) -> list[int]:
        """Return the counts that decide which wrong option is refuted; empty if nobody has answered."""
        if self.picked is not None:
            return [int(number == self.picked) for number in range(1, len(self.options) + 1)]
        return self.counts(self.rounds[-1]) if self.rounds[-1].total else []

    def check_option(self, option: int) -> None:
        """Raise `CommandRefused` unless the option exists."""
        if not 1 <= option <= len(self.options):
            raise CommandRefused(f"There's no answer {option}. Choose one from 1 to {len(self.options)}.")

    def set_hands(self, counts: list[int]) -> None:
        """Replace the current round's hands. Raises `CommandRefused`."""
        if len(counts) != len(self.options):
            raise CommandRefused(
                f"This question has {counted(len(self.options), 'answer')}. Give a number of hands for each."
            )
        self.rounds[-1].hands = counts

    @property
    def can_repeat(self) -> bool:
        """True if `repeat` would change anything."""
        return self.round == 1 and (self.has_answers or not self.is_open)

    def repeat(self) -> None:
        """Open the second round, or the first again if nobody answered it. Raises `CommandRefused`."""
        if not self.can_repeat:
            raise CommandRefused(
                "Nobody has voted yet." if self.round == 1 else "This question has had its second vote."
            )
        if self.has_answers:
            self.rounds.append(Round())
        self.is_open, self.picked = True, None

    def reopen(self) -> bool:
        """Take answers again, unless the class has voted and seen the right one. Return whether it opened."""
        if self.is_open or (self.has_answers and self.happened):
            return False
        self.offers_second = not self.has_answers  # Otherwise, the class has seen the split.
        self.is_open, self.picked, self.happened = True, None, ""
        return True

    def close(self) -> None:
        """Stop taking answers. A second round that nobody answered is dropped, so the first one counts."""
        if self.round == 2 and not self.rounds[-1].total:
            self.rounds.pop()
        self.is_open = False

    def right_percent(self, round: Round) -> int:
        """Return the share of right answers in a round that has answers."""
        counts = self.counts(round)
        return int(100 * sum(counts[number - 1] for number in self.right) / round.total + 0.5)

    @property
    def needs_second(self) -> bool:
        """True if so few are right that the next press should open the second round."""
        first = self.rounds[0]
        is_first = self.is_open and self.round == 1 and self.offers_second and bool(self.right)
        return is_first and first.total >= ANSWERS_FEW and self.right_percent(first) <= GO_ON_PERCENT

    def advice(self) -> str:
        """Return what the speaker should do about the answers so far; empty if there are too few."""
        if self.rounds[-1].total < ANSWERS_FEW or not self.right:
            return ""
        percent = self.right_percent(self.rounds[-1])
        if self.round == 2:
            before = self.rounds[0].total and self.right_percent(self.rounds[0])
            return f"{percent}% are right now. Before they talked, it was {before}%."
        if percent < EXPLAIN_PERCENT:
            return f"{percent}% are right. Explain a little, then vote again."
        if percent <= GO_ON_PERCENT:
            return f"{percent}% are right. Let them talk for two minutes, then vote again."
        return f"{percent}% are right. Go on."
