"""A hall: one lecture being given, with its position, its votes and the screens that follow it."""

from __future__ import annotations

import hmac
import re
from dataclasses import dataclass, field

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import RunningOrder
from server.teaching.lectures.schema import ConsoleStep, PhoneDocument, ShownRun
from server.teaching.lectures.slides import Deck, Slide
from server.teaching.lectures.slides.schema import SlideQuestion
from server.teaching.lectures.votes import Vote
from server.teaching.rooms.leases import Lease
from server.teaching.rooms.limits import HallLimits
from server.teaching.rooms.rate_limit import Bucket

LETTERS = "23456789ABCDEFGHJKMNPQRSTUVWXYZ"
"""Leaves out 0, O, 1, I and L, which are easy to confuse from the last row."""
CODE_LENGTH = 5
RUNS_MAX = 200
"""Runs in a hall's list. Beyond this, the oldest are dropped."""
NOT_SPEAKER = "Only the speaker can do that, in the browser that started this lecture."
ENDED = "This lecture has ended."


def read_code(text: str) -> str:
    """Return a typed code in its stored form. Raises `CommandRefused` if it can't be a code."""
    code = re.sub(r"[\s-]", "", text).upper()
    if len(code) != CODE_LENGTH or set(code) - set(LETTERS):
        raise CommandRefused(
            f"That isn't a lecture's code. Codes have {CODE_LENGTH} letters and digits, "
            "and never 0, O, 1, I or L."
        )
    return code


def vote_key(item: int, question: SlideQuestion) -> str:
    """Return the key of the vote on one of an item's questions."""
    return f"{item}/{question['id']}/{len(question['options'])}"


@dataclass(slots=True)
class LectureTimer:
    """How long the lecture has taken. It keeps running while the server is down, as the lecture does."""

    seconds: float = 0.0
    """The time before `since`."""
    since: float | None = None
    """The wall time at which it was last started; None while it stands."""
    is_paused: bool = False
    """True if the speaker stopped it. Otherwise, the next press starts it."""

    def read(self, wall: float) -> float:
        """Return the seconds so far."""
        return self.seconds + (0.0 if self.since is None else max(0.0, wall - self.since))

    def start(self, wall: float) -> None:
        """Let it run, unless it's paused."""
        if self.since is None and not self.is_paused:
            self.since = wall

    def stop(self, wall: float) -> None:
        """Stop it until the next `start`."""
        self.seconds, self.since = self.read(wall), None


@dataclass(slots=True)
class Position:
    """The position of a lecture. Together with the votes, it's all that a restart needs."""

    number: int = 0
    """Rises whenever the wall shows another picture. A press names the number that it was made on."""
    item: int = 0
    slide: str = ""
    vote: str | None = None
    """The key of the vote that the slide belongs to."""
    is_asking: bool = False
    """True on the slide of a question."""
    is_told: bool = False
    """True on a slide that shows the right answer."""
    last_told: str | None = None
    """The closed vote that stays on the phones while the item goes on without another one."""
    is_blank: bool = False
    shows_join: bool = False
    is_what_if: bool = False
    is_ended: bool = False
    live_item: int | None = None
    """The item whose playground is in the speaker's live room."""
    address: str | None = None
    """The one of the server's addresses that the speaker chose for phones."""
    played_ms: int = 0
    """How far the wall has played the slide's run."""
    live_number: int = 0
    """The number of the picture on which the live run began."""
    what_if_us: int | None = None
    """The moment of the slide's run at which the "what if" began."""
    what_if_side: str = ""
    """The title of that run, if the slide has several side by side."""
    runs: dict[str, ShownRun] = field(default_factory=dict)
    """The runs that the hall has seen, in order."""
    session: int = 1
    edition: int = 0
    """How often the running order has been edited. Each time raises `number` by one."""


@dataclass(slots=True)
class Phone:
    """A phone that's connected."""

    bucket: Bucket
    connections: list[str] = field(default_factory=list)
    """Oldest first. A phone that was locked may come back before its old connection has timed out."""


@dataclass(slots=True)
class Hall:
    """A lecture being given. The fields up to `votes` are stored."""

    code: str
    speaker: str
    """A hash of the speaker's secret."""
    source: str
    """Names what it presents, so that the speaker can resume it."""
    order: RunningOrder
    used_at: float
    position: Position = field(default_factory=Position)
    clock: LectureTimer = field(default_factory=LectureTimer)
    votes: dict[str, Vote] = field(default_factory=dict)

    slide: Slide | None = None
    """The slide at the position. After a restart, it isn't made until the speaker is back."""
    decks: dict[int, Deck] = field(default_factory=dict)
    """The decks of the current item and its neighbours. A reload makes them again, so that edits show."""
    steps: dict[int, list[ConsoleStep]] = field(default_factory=dict)
    """The steps of each item, as far as they're known."""
    upcoming: Slide | None = None
    following: list[tuple[int, Slide]] = field(default_factory=list)
    """The slides that *Next* visits if nobody votes, with their items."""
    last_press: tuple[str, float] = ("", 0.0)
    """The press that mustn't come again at once, if any, and its wall time."""
    screens: set[str] = field(default_factory=set)
    """The connections of walls and consoles."""
    phones: dict[str, Phone] = field(default_factory=dict)
    addresses: list[str] = field(default_factory=list)
    """The URLs under which phones might reach the server, each ending in a slash."""
    address_problem: str | None = None
    tested_by: str | None = None
    """The transport over which the self-test's phone got through."""
    sent_to_phones: PhoneDocument | None = None
    sent_at: float = 0.0
    """When walls and consoles last got their documents."""
    has_news: bool = False
    """True if their documents have changed since."""
    is_stored: bool = False
    """False if the next save has to store all of it, not just its state."""
    lease: Lease = field(default_factory=Lease)
    """The right to write the hall in the store."""

    @property
    def vote(self) -> Vote | None:
        """The vote that the current slide belongs to."""
        return None if self.position.vote is None else self.votes.get(self.position.vote)

    @property
    def session_votes(self) -> dict[str, Vote]:
        """The votes since it last started over."""
        return {key: vote for key, vote in self.votes.items() if vote.session == self.position.session}

    @property
    def has_counts(self) -> bool:
        """True if anybody has answered in any session."""
        return any(vote.has_answers for vote in self.votes.values())

    @property
    def on_phones(self) -> Vote | None:
        """The vote that phones show."""
        return self.votes.get(self.position.vote or self.position.last_told or "")

    @property
    def asked(self) -> Vote | None:
        """The vote whose question is on the wall, open or not."""
        return self.vote if self.position.is_asking else None

    @property
    def is_live(self) -> bool:
        """True if the wall shows the speaker's live room."""
        return self.position.is_what_if or (self.slide is not None and self.slide["kind"] == "playground")

    @property
    def stopped_at(self) -> str | None:
        """Its position in words, or None if nothing has happened since it began."""
        position, entries = self.position, self.order.entries
        if position.number <= 1 + position.edition and not self.has_counts:
            return None
        entry = entries[position.item]
        if entry.item.kind == "pdf":
            return f"{position.slide.replace('-', ' ')} of {entry.item.name}"
        return f"item {position.item + 1} of {len(entries)}, “{entry.title}”"

    @property
    def runs(self) -> list[ShownRun]:
        """Each run that the hall has seen, once."""
        found: dict[str, ShownRun] = {}
        for key, run in self.position.runs.items():
            found.setdefault(run["link"] or key, run)
        for key, vote in self.session_votes.items():  # A hall that was stored without a list has only these.
            if vote.link and (item := key.partition("/")[0]).isdecimal():
                part = self.order.entries[int(item)].title
                found.setdefault(vote.link, {"part": part, "title": vote.question, "link": vote.link})
        return list(found.values())

    def list_run(self, item: int, name: str, title: str, link: str | None) -> None:
        """Add a run to the list, or update the one that has this name in its item."""
        runs = self.position.runs
        runs[f"{item}/{name}"] = {"part": self.order.entries[item].title, "title": title, "link": link}
        if len(runs) > RUNS_MAX:
            del runs[next(iter(runs))]

    def list_runs_of(self, item: int, slide: Slide) -> None:
        """Add the runs that a slide shows to the list."""
        for run in slide["speaker"]["runs"]:
            self.list_run(item, run["id"], run["title"], run["link"])

    @property
    def address(self) -> str | None:
        """The URL of the server that phones are given, or None if they can't reach it."""
        chosen = self.position.address
        return chosen if chosen in self.addresses else next(iter(self.addresses), None)

    def check_speaker(self, speaker: str | None) -> None:
        """Raise `CommandRefused` unless this is the hash of the speaker's secret."""
        if speaker is None or not hmac.compare_digest(speaker, self.speaker):
            raise CommandRefused(NOT_SPEAKER)

    def show(self, item: int, slide: Slide) -> None:
        """Put a slide on the wall. A question opens its vote, unless that's settled; its run closes it."""
        position, question, answer = self.position, slide["question"], slide["answer"]
        places = [(at, each["id"]) for at, each in self.following]
        place = item, slide["id"]
        is_arriving = place != (position.item, position.slide)
        self.following = self.following[places.index(place) + 1 :] if place in places else []
        has_one_way = self.following and not slide["speaker"]["detours"]
        self.slide, self.upcoming = slide, self.following[0][1] if has_one_way else None
        position.number += 1
        if item != position.item:
            position.last_told = None
        elif self.vote is not None:
            position.last_told = None if self.vote.is_open else position.vote
        position.item, position.slide, position.played_ms = item, slide["id"], 0
        self.list_runs_of(item, slide)
        position.is_asking, position.is_told = slide["kind"] == "ask", answer is not None
        position.vote = None
        if question is None or not question["is_vote"]:
            return
        position.vote = vote_key(item, question)
        if self.has_other_options(slide):
            self._set_aside(position.vote)
        if position.is_asking:
            new = Vote(position.number, "", [], [], session=position.session)
            vote = self.votes.setdefault(position.vote, new)
            vote.question, vote.options = question["ask"], question["options"]
            vote.premise = question["premise"]
            vote.right, vote.picture = slide["speaker"]["right"], slide["picture"]
            if is_arriving:
                vote.reopen()
        elif (held := self.vote) is not None:
            held.close()
            if answer is not None and (not answer["right"] or slide["chosen"] in (None, *answer["right"])):
                held.right, held.why = answer["right"], answer["why"]
                held.happened, held.link = slide["title"], slide["link"]

    def catch_up(self, item: int, name: str | None) -> None:
        """Go through the slides that a wall has shown without the server, before this one."""
        if all((at, slide["id"]) != (item, name) for at, slide in self.following):
            return
        for at, slide in self.following:
            if self.asked is not None:
                self.asked.close()
            if (at, slide["id"]) == (item, name):
                return
            self.show(at, slide)

    def has_other_options(self, slide: Slide) -> bool:
        """Return whether the current slide's options have been edited since its vote began."""
        vote, question = self.vote, slide["question"]
        return vote is not None and question is not None and vote.options != question["options"]

    def _set_aside(self, key: str) -> None:
        """Make way for a new vote. Answers are option numbers, so they stay with the options they saw."""
        old = self.votes[key]
        old.close()
        self.votes = {f"{key}/{old.id}" if name == key else name: each for name, each in self.votes.items()}

    def start_over(self) -> None:
        """Forget the runs, the position and the time. The code stays, and so do the phones.

        Votes with answers are set aside, and a new session begins. Raises `CommandRefused`."""
        old, answered = self.position, [key for key, vote in self.session_votes.items() if vote.has_answers]
        if answered and old.session >= (most := HallLimits().sessions_max):
            raise CommandRefused(f"This lecture already holds {most} sessions. End it, and start a new one.")
        self.votes = {key: vote for key, vote in self.votes.items() if vote.has_answers}
        for key in answered:
            self.votes[key].picture, self.votes[key].why = None, []  # Every press stores them again.
            self._set_aside(key)
        session = old.session + bool(answered)
        self.position = Position(old.number, address=old.address, session=session, edition=old.edition)
        self.clock = LectureTimer()
