"""The documents that a hall sends. `static/js/core/wire.d.ts` is generated from them.

Each is complete, and leaves out whatever its screen may not know yet. Options are numbered from 1.
"""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.teaching.lectures.slides.schema import PdfFile, Slide, SlidePicture


class WallVote(TypedDict):
    """A vote, as the whole hall may see it."""

    id: int
    round: int
    answered: int
    hands: bool
    """True while the wall asks for hands."""
    picked: int | None
    counts: NotRequired[list[int]]
    """Phones and hands for each option: from the split on, if anybody has answered."""
    before: NotRequired[list[int]]
    """The same for the first round, after a second one."""


class ConsoleVote(WallVote):
    """A vote, with its counts from the first answer on."""

    phones: list[int]
    hand_counts: list[int]
    advice: str


class LiveRoom(TypedDict):
    """The room that the wall shows instead of a recording."""

    page: str
    what_if: bool
    side: str
    """The title of the run that it copies, if the slide has several side by side."""
    ending: SlidePicture | None
    """The end of the run that it copies."""


class ShownRun(TypedDict):
    """A run that the hall has seen: a recorded one, the playground's, or a "what if"."""

    part: str
    """The title of its item."""
    title: str
    link: str | None
    """`None` if it has too many commands for a link."""


class HallPlace(TypedDict):
    """The fields of the action `go` that lead to a slide."""

    item: int
    slide: str


class SpareSlide(TypedDict):
    """A slide that the wall can go on to while the server is away, with its answer if it has one."""

    slide: Slide
    go: HallPlace


class OutlineSlide(SpareSlide):
    """A page of the lecturer's own, or the slide that stands for a whole item of another kind."""

    is_page: bool


class HallOutline(TypedDict):
    """The slides that a screen can show without the server, from the start of a lecture to its end."""

    slides: list[OutlineSlide]


class DownloadedPart(TypedDict):
    """An item of a running order, for a file of its slides."""

    title: str
    notes: str
    slides: list[Slide]
    """Those that the projector shows if nobody votes, in their order."""
    problem: str | None
    """Why it has no slides."""


class SpeakerDocument(TypedDict):
    """The fields that the wall and the console have in common."""

    number: int
    """Rises when the picture changes. A press names it."""
    code: str
    title: str
    item: int
    items: int
    slide: Slide
    ahead: list[str]
    """The keys of the recordings that the next presses need."""
    phase: Literal["shown", "open", "split", "run", "told"]
    played_ms: int
    """How far the wall has played the slide's run."""
    blank: bool
    join: bool
    ended: bool
    live: LiveRoom | None
    here: int
    address: str | None
    """The page that asks for the code; `None` if phones can't reach the server."""
    url: str | None
    qr: str | None
    pdfs: list[PdfFile]
    """The files that the lecture needs from the speaker's browser."""
    following: list[SpareSlide]
    edition: int
    """Rises when the running order is edited."""
    has_pages: bool
    """True if the lecture has a PDF or slides of the lecturer's own, so that its outline is worth loading."""


class WallDocument(SpeakerDocument):
    """The wall's document."""

    vote: WallVote | None


class ConsoleStep(TypedDict):
    """A step of an item, and the id of its first slide."""

    title: str
    slide: str


class ConsoleEntry(TypedDict):
    """An item of the running order."""

    title: str
    kind: str
    minutes: float
    notes: str
    steps: list[ConsoleStep]
    """Empty until they're known."""


class ConsoleClock(TypedDict):
    """The lecture's time when the document was sent."""

    seconds: float
    running: bool
    planned_seconds: float
    """When the current item should end."""
    total_seconds: float


class ConsoleReach(TypedDict):
    """The addresses for phones, and the result of the self-test."""

    addresses: list[str]
    problem: str | None
    test: str | None
    """`websocket` or `polling`, once the self-test's phone has got through."""
    test_url: str | None
    test_qr: str | None


class ConsoleResult(TypedDict):
    """A vote that somebody has answered, or whose run has played."""

    question: str
    options: list[str]
    rounds: list[list[int]]
    right: list[int]
    link: str | None
    earlier_session: int | None
    """The number of its session, if the lecture has started over since."""


class ConsoleCover(TypedDict):
    """Replaces these fields on a console that the class can see, so that they don't give away an answer."""

    slide: Slide
    next: str | None
    upcoming: Slide | None
    order: list[ConsoleEntry]


class ConsoleDocument(SpeakerDocument):
    """The console's document."""

    vote: ConsoleVote | None
    next: str | None
    """The label of the next press; `None` on the last slide."""
    can: list[str]
    """Those of the actions `again`, `skip`, `hands` and `leave` that are possible now."""
    upcoming: Slide | None
    order: list[ConsoleEntry]
    clock: ConsoleClock
    reach: ConsoleReach
    results: list[ConsoleResult]
    runs: list[ShownRun]
    csv: str
    covered: ConsoleCover | None


class PhoneVote(TypedDict):
    """A vote on a phone. The counts come with the split, and the rest with the result."""

    id: int
    round: int
    question: str
    premise: str
    """The facts that decide its answer; may be empty."""
    options: list[str]
    picture: SlidePicture | None
    """The question's picture."""
    counts: NotRequired[list[int]]
    before: NotRequired[list[int]]
    right: NotRequired[list[int]]
    happened: NotRequired[str]
    why: NotRequired[list[str]]
    link: NotRequired[str | None]


class PhoneDocument(TypedDict):
    """The document that every phone gets."""

    number: int
    code: str
    title: str
    phase: Literal["waiting", "open", "split", "run", "told", "ended"]
    vote: PhoneVote | None
    runs: NotRequired[list[ShownRun]]
    """Comes when the lecture has ended."""


class OwnAnswer(TypedDict):
    """A phone's answer to one round of a vote."""

    vote: int
    round: int
    option: int
