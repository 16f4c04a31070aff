"""Keeps rooms and halls as texts, which the page stores. Implements `rooms/storage.py`.

Each text is one JSON object, under a name such as `v1/room/own-lesson`. The version is in the name, so an
older site never overwrites what a newer one wrote. A new version must also read the earlier names.
"""

from __future__ import annotations

import json
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import asdict, astuple, fields, replace
from typing import TYPE_CHECKING, Any, NoReturn

from server.runs.run.branches import Branch, TimedCommand
from server.runs.run.encoded import compact
from server.runs.run.start import Start
from server.teaching.rooms.shares import visitor_of
from server.teaching.rooms.storage import Change, StoredRoom, StoreUnusable

if TYPE_CHECKING:
    from server.teaching.lectures.storage import StoredAnswer, StoredHall

VISITOR = "own"
"""The person at this browser. An embedded frame is another visitor, whose rooms aren't kept."""
ROOMS, HALLS = "v1/room/", "v1/hall/"
KEPT_CHARACTERS_MAX = 1_000_000
"""The most that the page keeps: a fifth of the least that browsers allow."""
SMALL_CHARACTERS = 50_000
"""A text this small is kept even beyond that, so that one huge run can't block lessons and lectures."""
HALLS_KEPT_MAX = 20
NO_SPACE = "This browser has no space left to save your run. Start a new run to make space."

Document = dict[str, Any]


class PageStore:
    """Everything that the page keeps, and the changes that it hasn't been told of.

    Several engines may write the same names, one in each tab. Then the run of the last one to act is kept,
    together with everybody's progress in lessons."""

    def __init__(self) -> None:
        self.texts: dict[str, str] = {}
        """All that the page keeps, whichever engine wrote it."""
        self.halls = PageHalls(self)
        self._changes: dict[str, str | None] = {}
        self._rooms: dict[str, Document] = {}
        """The rooms that this engine has opened, as it has them."""
        self._theirs: set[str] = set()
        """The rooms in which another engine has acted last."""
        self._progress: dict[str, Document] = {}
        """Each room's kept progress by lesson, which may be more than this engine's copy has."""
        self._epochs: dict[str, int] = {}

    # --- the page ---

    def receive(self, texts: Mapping[str, str | None]) -> None:
        """Take what the page had kept, or what another engine has written. None is a deletion."""
        for name, text in texts.items():
            if text is None:
                self.texts.pop(name, None)
            elif name.startswith((ROOMS, HALLS)):
                self.texts[name] = text
            key = name.removeprefix(ROOMS)
            if key in self._rooms and (theirs := self._kept_room(key)) is not None:
                self._theirs.add(key)
                self._progress[key] = theirs["start"]["kept"]

    def take_changes(self) -> dict[str, str | None]:
        """Return what the page has to write or delete, once."""
        changes, self._changes = self._changes, {}
        return changes

    def write(self, name: str, document: Document | None) -> None:
        """Keep a document, or delete it. Raises `StoreUnusable` if there's no space."""
        if document is None:
            del self.texts[name]
            self._changes[name] = None
        elif (text := compact(document)) != (old := self.texts.get(name, "")):
            is_growing = len(text) > max(len(old), SMALL_CHARACTERS)
            if is_growing and sum(map(len, self.texts.values())) - len(old) + len(text) > KEPT_CHARACTERS_MAX:
                raise StoreUnusable(NO_SPACE, cause=NO_SPACE)
            self.texts[name] = self._changes[name] = text

    # --- rooms ---

    def whole_change(self, room: StoredRoom) -> Change:
        commands = {
            str(number): [[each.at_us, each.text] for each in own] for number, own in room.commands.items()
        }
        branches = {str(each.number): astuple(each) for each in room.branches}
        document = {"start": asdict(room.start), "branches": branches, "commands": commands}
        return [("room", [document | _playback(room)])]

    def command_change(self, key: str, branch: int, position: int, command: TimedCommand) -> Change:
        return [("command", [str(branch), [command.at_us, command.text]])]

    def position_change(self, room: StoredRoom) -> Change:
        shown = {str(each.number): astuple(each) for each in room.branches if each.number == room.branch}
        return [("position", [_playback(room), shown])]

    def commit(self, name: str, epoch: int, change: Change) -> None:
        before = room = self._rooms.get(name, {})
        values: Any
        for kind, values in change:
            if kind == "hall":
                self.write(HALLS + name, values[0])
            elif kind == "room":
                room = values[0]
            elif kind == "command":
                own = [*room["commands"].get(values[0], ()), values[1]]
                room = room | {"commands": room["commands"] | {values[0]: own}}
            elif room:
                room = room | values[0] | {"branches": room["branches"] | values[1]}
        if room is before:
            return
        has_acted = any(kind != "position" for kind, _ in change)
        if visitor_of(name) == VISITOR and (has_acted or name not in self._theirs):
            progress = _merged(self._progress.get(name, {}), before, room)
            self.write(ROOMS + name, room | {"start": room["start"] | {"kept": progress}})
            self._progress[name] = progress
            self._theirs.discard(name)
        self._rooms[name] = room

    def load(self, key: str) -> StoredRoom | None:
        room = self._kept_room(key) if visitor_of(key) == VISITOR else self._rooms.get(key)
        if room is None:
            return None
        self._rooms[key], self._progress[key] = room, room["start"]["kept"]
        self._theirs.discard(key)
        return _stored_room(key, room)

    def _kept_room(self, key: str) -> Document | None:
        """Return the room that the page keeps, unless it can't be read."""
        try:
            room: Document = json.loads(self.texts[ROOMS + key])
            _stored_room(key, room)
        except (AttributeError, LookupError, TypeError, ValueError):
            return None
        return room

    def used_bytes(self) -> int:
        """Return 0: the server's limits don't apply, because this store has its own."""
        return 0

    def spare_bytes(self) -> int:
        """Return 0: the visitor's own rooms never make space."""
        return 0

    def forget_spare(self, size_bytes: int) -> None:
        """Do nothing: no room is spare."""

    def forget_unseen_since(self, wall: float, played_since: float) -> int:
        """Delete the rooms of frames that nobody has seen since `wall`. The visitor's own never expire."""
        old = [
            key for key, room in self._rooms.items() if visitor_of(key) != VISITOR and room["seen_at"] < wall
        ]
        for key in old:
            del self._rooms[key], self._epochs[key]
        return len(old)

    # --- the rest of `Storage`, for which one visitor needs little ---

    def in_background(self, work: Callable[[], None]) -> None:
        """Run work at once: a worker has no threads."""
        work()

    def secret(self) -> bytes:
        """Return no key, because there are no cookies."""
        return b""

    def check(self) -> None:
        """Do nothing: only the page could tell."""

    def claim(self, name: str, wall: float) -> int:
        """Return a new epoch for a room or hall."""
        self._epochs[name] = self._epochs.get(name, 0) + 1
        return self._epochs[name]

    def epochs(self, names: Sequence[str]) -> dict[str, int]:
        return {name: self._epochs[name] for name in names if name in self._epochs}

    def keep_progress(self, code: str, document: str, wall: float, since: float, most: int) -> NoReturn:
        """Refuse: a transfer code needs a server."""
        raise StoreUnusable("A browser keeps no transfer codes.")

    def kept_progress(self, code: str, since: float) -> None:
        """Return None: there are no transfer codes."""


class PageHalls:
    """The halls that the page keeps. Implements `lectures/storage.py`, without phones and their answers."""

    def __init__(self, store: PageStore) -> None:
        self._store = store

    def whole_change(self, hall: StoredHall, answers: Iterable[StoredAnswer]) -> Change:
        return self.state_change(hall)

    def state_change(self, hall: StoredHall) -> Change:
        """Return the same change: a hall is small. Its state shows whether it has counts."""
        return [("hall", [{name: each for name, each in asdict(hall).items() if name != "has_counts"}])]

    def answer_change(self, code: str, answer: StoredAnswer) -> Change:
        """Return no change."""
        return []

    def has(self, code: str) -> bool:
        return HALLS + code in self._store.texts

    def load(self, code: str) -> tuple[StoredHall, list[StoredAnswer]] | None:
        """Return a stored hall, or None if there's none or it can't be read."""
        from server.teaching.lectures.storage import StoredHall, restored  # Most visits need no lectures.

        try:
            hall = StoredHall(**json.loads(self._store.texts[HALLS + code]))
            return replace(hall, used_at=float(hall.used_at), has_counts=restored(hall, ()).has_counts), []
        except (AttributeError, LookupError, TypeError, ValueError):
            return None

    def find(self, speaker: str, source: str) -> str | None:
        going = (each for each in self._latest() if not each.is_ended)
        return next((each.code for each in going if (each.speaker, each.source) == (speaker, source)), None)

    def recent(self, speaker: str, most: int) -> list[StoredHall]:
        """Return all of the speaker's halls, the latest first: the page keeps few."""
        return [each for each in self._latest() if each.speaker == speaker]

    def forget(self, before: float, counted_before: float, most: int) -> None:
        """Delete the halls that have expired, and all beyond `most`: first the older ones without counts."""
        latest = self._latest()
        for place, hall in enumerate(latest[:1] + sorted(latest[1:], key=lambda each: not each.has_counts)):
            if place >= most or hall.used_at < (counted_before if hall.has_counts else before):
                self._store.write(HALLS + hall.code, None)

    def _latest(self) -> list[StoredHall]:
        loaded = (self.load(name.removeprefix(HALLS)) for name in self._store.texts if name.startswith(HALLS))
        return sorted((each[0] for each in loaded if each), key=lambda hall: -hall.used_at)


def _playback(room: StoredRoom) -> Document:
    return {"speed": room.speed, "playing": room.playing, "seen_at": room.seen_at, "branch": room.branch}


def _stored_room(key: str, room: Document) -> StoredRoom:
    start = {each.name: room["start"][each.name] for each in fields(Start) if each.name in room["start"]}
    start["kept"] = dict(start["kept"])
    return StoredRoom(
        key,
        Start(**start),
        float(room["speed"]),
        bool(room["playing"]),
        float(room["seen_at"]),
        [Branch(*each) for each in room["branches"].values()],
        int(room["branches"][str(room["branch"])][0]),
        {int(number): [TimedCommand(*each) for each in own] for number, own in room["commands"].items()},
    )


def _merged(kept: Document, before: Document, after: Document) -> Document:
    """Return the kept progress by lesson, with what has changed between two versions of our own room."""
    old, new = before["start"]["kept"] if before else {}, after["start"]["kept"]
    if kept == old:
        return dict(new)
    changed = {name for name in {*old, *new} if old.get(name) != new.get(name)}
    others = {name: each for name, each in kept.items() if name not in changed}
    return others | {name: each for name, each in new.items() if name in changed or name not in kept}
