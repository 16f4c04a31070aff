"""A story after it has been played: everything that the page shows, at every moment.

Times that end in `_us` are virtual, counted from the story's beginning. Positions that end in `_ms` are
places in the playback, where messages are slowed down and waits are sped up.
"""

from __future__ import annotations

from typing import Literal, TypedDict

Mood = Literal["plain", "good", "bad", "risky", "waiting", "refused", "odd"]


class FilmLabel(TypedDict):
    """A few words, and the kind of news that they are."""

    text: str
    mood: Mood


class FilmCell(TypedDict):
    """A write in a node's log."""

    label: str
    term: int
    is_readable: bool
    mark: Literal["", "lost", "errant", "removed"]


class FilmNode(TypedDict):
    """A node, in its system's words."""

    name: str
    look: Literal["leader", "follower", "candidate", "dead"]
    role: str
    term: str
    log: str
    cells: list[FilmCell]


class FilmBox(TypedDict):
    """A client, or whoever chooses the leader."""

    address: str
    name: str
    says: FilmLabel
    node: str | None
    """The node that it talks to."""


class FilmLink(TypedDict):
    """A link between two nodes. It points the way that requests go."""

    source: str
    target: str
    look: Literal["push", "pull", "silent", "cut"]


class FilmSketch(TypedDict):
    """A small diagram of a cluster."""

    nodes: list[FilmNode]
    boxes: list[FilmBox]
    links: list[FilmLink]
    says: str
    """The same in words."""


class FilmFrame(TypedDict):
    """One system, from a moment until its next frame."""

    at_us: int
    sketch: FilmSketch
    verdict: FilmLabel | None
    answer: str
    """The run's answer to the story's question."""
    note: str
    """The author's explanation."""
    row: list[FilmLabel | None]
    """Its cells in the table."""


class FilmFlight(TypedDict):
    """A message that brings news."""

    source: str
    target: str
    label: str
    kind: str
    from_us: int
    until_us: int
    is_dropped: bool


class FilmBar(TypedDict):
    """A stretch of the timeline."""

    line: int
    """Its line within the system's row, counted from 0."""
    from_us: int
    until_us: int
    during: FilmLabel
    after: FilmLabel


class FilmPanel(TypedDict):
    """The run of one system."""

    system: str
    title: str
    link: str
    """The query that replays it in the playground."""
    frames: list[FilmFrame]
    flights: list[FilmFlight]
    bars: list[FilmBar]


class FilmMoment(TypedDict):
    """A moment that a visitor can jump to."""

    name: str
    note: str
    at_us: int
    from_ms: int
    rest_ms: int
    """The place to look at it: the messages that it caused have arrived."""
    is_turn: bool
    """True if the timeline marks it."""


class FilmBeat(TypedDict):
    """Ties a time to a position. Between two beats, time passes evenly."""

    at_us: int
    position_ms: int


class Film(TypedDict):
    """All runs of a story, on one clock."""

    panels: list[FilmPanel]
    moments: list[FilmMoment]
    beats: list[FilmBeat]
