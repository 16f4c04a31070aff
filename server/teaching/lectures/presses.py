"""Carries out what the speaker does. Making a slide may take a while, so these are generators that pause."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import partial
from operator import attrgetter
from typing import Literal, NamedTuple, Protocol, TypeVar

from server.runs.run.start import CALM, Start
from server.runs.sharing.exchange import open_link
from server.runs.sharing.links import SharedRun
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import revision
from server.teaching.lectures.hall import ENDED, Hall, LectureTimer
from server.teaching.lectures.order import RunningOrder
from server.teaching.lectures.requests import ActRequest
from server.teaching.lectures.slides import Deck, Decks, Slide, address_of, following
from server.teaching.lectures.slides.stepping import stepped_slide
from server.teaching.lectures.votes import Vote
from server.teaching.rooms.first_runs import new_playground
from server.work import Work

Value = TypeVar("Value")
Choice = Callable[[Deck], str]
"""Picks the id of one of a deck's slides."""

FIRST: Choice = attrgetter("first")
LAST: Choice = attrgetter("last")
SLIDES_AHEAD = 8
COMMANDS_NAMED = 3
"""How many of its commands are in the title of a live run."""
LEFT_OUT = "left-out"
"""The id of the slide that stands in for an item that has broken, or that waits for the server."""
ON_A_PICTURE = ("next", "back", "ran", "again", "skip", "hands", "pick")
"""The actions that mean something else on another picture, so they're ignored if it has changed."""


class LiveRooms(Protocol):
    """The rooms that hold the speakers' playgrounds and "what ifs". All methods raise `CommandRefused`."""

    def begin(self, speaker: str, start: Start, look_us: int | None) -> None:
        """Start a run in a speaker's room, paused at a moment if one is given."""

    def start_of(self, speaker: str) -> Start:
        """Return how the run in a speaker's room began."""

    def run_of(self, speaker: str) -> tuple[SharedRun, list[str]]:
        """Return the run in a speaker's room, and in plain words what they've done in it."""


class Press(NamedTuple):
    """The effect of *Next*."""

    does: Literal["uncover", "return", "again", "split", "move"]
    says: str
    item: int = 0
    choose: Choice = FIRST


def next_press(hall: Hall) -> Press | None:
    """Return what *Next* does now, or None on the last slide."""
    position, vote = hall.position, hall.asked
    if position.is_blank or position.shows_join:
        return Press("uncover", "Show the slide again")
    if position.is_what_if:
        return Press("return", "Back to the lecture")
    if vote is not None and vote.is_open and vote.has_answers:
        return Press("again", "Vote again") if vote.needs_second else Press("split", "Show the split")
    return next_move(hall)


def next_move(hall: Hall) -> Press | None:
    """Return the press that leads to the next slide, or None on the last one."""
    assert hall.slide is not None
    return _move_after(hall, hall.position.item, hall.slide, hall.vote.opinion() if hall.vote else ())


def _move_after(hall: Hall, item: int, slide: Slide, counts: Sequence[int] = ()) -> Press | None:
    entries, press = hall.order.entries, following(slide, counts)
    if press is not None:
        return Press("move", press["says"], item, lambda deck: deck.find(press["to"]))
    return Press("move", f"Next: {entries[item + 1].title}", item + 1) if item + 1 < len(entries) else None


def can_leave(hall: Hall) -> bool:
    """Return whether a "what if" can start: it can unless the wall shows a live cluster already."""
    return hall.slide is not None and not hall.is_live


class Presses:
    """Moves halls from slide to slide."""

    def __init__(self, decks: Decks, live: LiveRooms) -> None:
        self._decks = decks
        self._live = live

    def act(self, hall: Hall, request: ActRequest, wall: float, double_seconds: float) -> Work[bool]:
        """Do what the speaker asks. Return False if it's ignored. Raises `CommandRefused`."""
        # It's read first, because the action may put another run into the live room.
        seen = self._live_run(hall) if hall.is_live else None
        item, name = hall.position.item, f"live/{hall.position.live_number}"
        is_done = yield from self._act(hall, request, wall, double_seconds)
        if is_done and seen is not None and request.action != "restart":
            hall.list_run(item, name, *seen)
        return is_done

    def _live_run(self, hall: Hall) -> tuple[str, str | None] | None:
        """Return the title and the link of the live run, unless nothing has happened in it."""
        position = hall.position
        try:
            if self._is_taken(hall):
                return None
            run, given = self._live.run_of(hall.speaker)
        except CommandRefused:
            return None
        if position.is_what_if:
            has_played = position.what_if_us is not None and run.end_us > position.what_if_us
        else:  # A playground's link may have commands of its own.
            has_played = hall.slide is not None and "do=" in (hall.slide["link"] or "")
        if not given and not has_played:
            return None
        kind = (
            " on ".join(filter(None, ("What if", position.what_if_side))) if position.is_what_if else "Live"
        )
        named = (each[:1].lower() + each[1:] for each in given[:COMMANDS_NAMED])
        tried = ", ".join(named) + ", …" * (len(given) > COMMANDS_NAMED)
        return f"{kind}: {tried or 'let it run'}", address_of(run)

    def _act(self, hall: Hall, request: ActRequest, wall: float, double_seconds: float) -> Work[bool]:
        action, position = request.action, hall.position
        if position.is_ended and action != "resume":
            raise CommandRefused(ENDED)
        if action in ON_A_PICTURE and request.number != position.number:
            return False
        match action:
            case "next" | "back" | "ran":
                return (yield from self._click(hall, action, wall, double_seconds))
            case "go":
                item = position.item if request.item is None else request.item
                if request.is_catching_up:
                    hall.catch_up(item, request.slide)
                    hall.clock.start(wall)
                return (yield from self.go(hall, item, request.slide))
            case "reclaim":
                self.keep_playground(hall)
            case "restart":
                return (yield from self._move(hall, 0, FIRST, first=hall.start_over))
            case "leave":
                if not can_leave(hall):
                    raise CommandRefused("The cluster on the projector is already live. Try it there.")
                return (yield from self._leave(hall, request.at_us))
            case "pick" if position.is_what_if and len(sides := _sides(hall)) > 1:
                if not 1 <= (side := _given(request.option, "option")) <= len(sides):
                    raise CommandRefused(f"There's no run {side}. Choose one from 1 to {len(sides)}.")
                return (yield from self._leave(hall, None, side - 1))
            case "skip":
                _asked(hall).offers_second = False
                return (yield from self._next(hall))
            case "again" | "hands" | "pick":
                _change_vote(hall, request)
            case _:
                _switch(hall, request, wall)
        return True

    def go(self, hall: Hall, item: int, name: str | None) -> Work[bool]:
        """Go to a slide or step of an item, or to its start. Raises `CommandRefused` if there's none."""
        if item >= len(hall.order.entries):
            raise CommandRefused("This lecture doesn't have that many parts.")
        if name is None or name == LEFT_OUT:
            return (yield from self._move(hall, item, FIRST))
        deck = yield from self._deck(hall, item)
        if name != deck.find(name) and all(name != step for step, *_ in deck.steps):
            raise CommandRefused(f"There's no step called {name[:60]} in {deck.title}.")
        return (yield from self._move(hall, item, lambda deck: deck.find(name)))

    def begin(self, hall: Hall, step: str | None) -> Work[None]:
        """Show a new hall's first slide, or a step. Raises `CommandRefused` if it can't be made."""
        deck = yield from self._deck(hall, 0)
        yield from deck.slide(deck.first if step is None else deck.find(step))
        yield from self.go(hall, 0, step)

    def revise(self, hall: Hall, order: RunningOrder) -> Work[None]:
        """Go on with an edited running order, once its slide is made. Raises `CommandRefused`."""
        while hall.order != order:
            number, places = hall.position.number, revision.new_places(hall.order.entries, order.entries)
            item, name = revision.new_position(hall, order, places)
            questions = yield from revision.edited_questions(hall, order, self._decks)
            edited = replace(hall, order=order, decks={}, steps={})
            slide = yield from self._slide(edited, item, partial(Deck.find, name=name))
            if hall.position.number == number:  # Otherwise, a press or another edit was quicker.
                revision.revise(hall, order, item, questions)
                hall.show(item, slide)
                return

    def refresh(self, hall: Hall) -> Work[None]:
        """Make the current slide again: the server may have restarted, or its file may have been edited."""
        position = hall.position
        number, was, hall.decks = position.number, position.slide, {}
        slide = yield from self._slide(hall, position.item, lambda deck: deck.find(was))
        if hall.position.number != number:
            return
        if hall.slide is None and slide["id"] == was and not hall.has_other_options(slide):
            hall.slide = slide
        elif hall.slide is None or hall.slide | {"ahead": slide["ahead"]} != slide:
            hall.following = []
            hall.show(position.item, slide)
            if slide["id"] == LEFT_OUT:
                position.slide = was  # Once the file is mended, a reload comes back to it.

    def look_ahead(self, hall: Hall) -> Work[None]:
        """Make the slides that come next, so that no press has to wait for a run. Stop if the hall moves."""
        shown, press = hall.slide, next_move(hall)
        if shown is None or press is None:
            return
        upcoming = yield from self._slide(hall, press.item, press.choose)
        if hall.slide is not shown:
            return
        hall.upcoming, hall.has_news = upcoming, True
        ahead = [(hall.position.item, shown)]
        while len(ahead) <= SLIDES_AHEAD and (press := _move_after(hall, *ahead[-1])) is not None:
            ahead.append((press.item, (yield from self._slide(hall, press.item, press.choose))))
            if hall.slide is not shown:
                return
            if len(ahead) > len(hall.following):
                hall.following, hall.has_news = ahead[1:], True
        with suppress(CommandRefused):  # This makes the detours too.
            yield from (yield from self._deck(hall, hall.position.item)).prepare(shown["id"])
        for item, entry in enumerate(hall.order.entries):
            if item not in hall.steps and entry.item.kind in ("lesson", "question", "pdf"):
                with suppress(CommandRefused):
                    yield from self._deck(hall, item)
                hall.has_news = True
                yield

    def _click(self, hall: Hall, action: str, wall: float, double_seconds: float) -> Work[bool]:
        assert hall.slide is not None
        key, pressed_at = "back" if action == "back" else "next", wall
        last, last_at = hall.last_press
        if action == "ran":
            press = next_move(hall) if hall.slide["kind"] == "run" else None
            if press is None or hall.position.is_what_if:
                return False
            is_done = yield from self._move(hall, press.item, press.choose, uncovers=False)
            # A press that comes before anybody can have seen the answer was meant to bring it up.
            is_news = hall.slide["answer"] is not None or hall.slide["number"] != ""
            key, pressed_at = "next" if is_news else "", wall - double_seconds / 2
        elif key == last and abs(wall - last_at) < double_seconds:
            return False
        else:
            is_done = yield from (self._next(hall) if key == "next" else self._back(hall))
            # A second press is only a danger where it would skip a question, its run or its answer.
            key = "next" if key == "next" and hall.slide["question"] is not None else ""
        if is_done:
            hall.last_press = key, pressed_at
            hall.clock.start(wall)
        return is_done

    def _next(self, hall: Hall) -> Work[bool]:
        press, vote = next_press(hall), hall.asked
        if press is None:
            return False
        if press.does == "move":
            close = None if vote is None else vote.close
            return (yield from self._move(hall, press.item, press.choose, first=close))
        if press.does in ("again", "split") and vote is not None:
            (vote.repeat if press.does == "again" else vote.close)()
            hall.position.number += 1
        else:
            _uncover(hall)
        return True

    def _back(self, hall: Hall) -> Work[bool]:
        assert hall.slide is not None
        item, back = hall.position.item, hall.slide["speaker"]["back"]
        if _uncover(hall):
            return True
        if hall.asked is not None and hall.asked.reopen():  # The last press showed the split.
            hall.position.number += 1
            return True
        if back is not None:
            return (yield from self._move(hall, item, lambda deck: deck.find(back)))
        return item > 0 and (yield from self._move(hall, item - 1, LAST))

    def _move(
        self,
        hall: Hall,
        item: int,
        choose: Choice,
        *,
        first: Callable[[], None] | None = None,
        uncovers: bool = True,
    ) -> Work[bool]:
        """Make a slide, call `first`, and show the slide; unless another press was quicker."""
        number = hall.position.number
        slide = yield from self._slide(hall, item, choose)
        if hall.position.number != number:
            return False
        if first is not None:
            first()
        hall.show(item, slide)
        position = hall.position
        position.is_what_if = False
        if uncovers:
            position.is_blank = position.shows_join = False
        self.keep_playground(hall)
        return True

    def keep_playground(self, hall: Hall) -> None:
        """Start the playground's run if its slide is shown. Coming back to it keeps what the speaker did."""
        slide, position = hall.slide, hall.position
        if slide is None or not hall.is_live:
            return
        # The wall's own connection to the room will be refused for the same reason, and show it.
        with suppress(CommandRefused):
            if self._is_taken(hall):
                position.live_item, position.is_what_if = None, False
            if slide["kind"] != "playground":
                return
            query = (slide["link"] or "").partition("?")[2]
            start, look_us = open_link(query) if query else (new_playground(Start(scenario=CALM)), None)
            has_expired = start.file is not None and self._live.start_of(hall.speaker).file is None
            if position.live_item != position.item or has_expired:
                self._live.begin(hall.speaker, replace(start, presented_by=hall.source), look_us)
                position.live_item, position.live_number = position.item, position.number

    def _is_taken(self, hall: Hall) -> bool:
        """Return whether another hall has put its run into the speaker's one live room."""
        return self._live.start_of(hall.speaker).presented_by not in (None, hall.source)

    def _deck(self, hall: Hall, item: int) -> Work[Deck]:
        deck = hall.decks.get(item) or (yield from self._decks.deck(hall.order.entries[item].item))
        kept = hall.decks | {item: deck}
        hall.decks = {at: each for at, each in kept.items() if abs(at - hall.position.item) <= 1}
        hall.steps[item] = [{"title": title, "slide": first} for _, title, first in deck.steps]
        return deck

    def _slide(self, hall: Hall, item: int, choose: Choice) -> Work[Slide]:
        """Return a slide. An item that has broken is one slide that says so, so the clicker gets past it."""
        try:
            deck = yield from self._deck(hall, item)
            return (yield from stepped_slide(deck, choose(deck)))
        except CommandRefused as problem:
            return left_out(hall.order.entries[item].title, str(problem))

    def _leave(self, hall: Hall, at_us: int | None, side: int = 0) -> Work[bool]:
        position, number = hall.position, hall.position.number
        deck = yield from self._deck(hall, position.item)
        found = yield from deck.live(deck.find(position.slide), side)
        if hall.position.number != number:
            return False
        start, look_us = found or (new_playground(Start(scenario=CALM)), None)
        if look_us is not None and at_us is not None:
            look_us = min(at_us, look_us)
        self._live.begin(hall.speaker, replace(start, presented_by=hall.source), look_us)
        position.what_if_us, position.what_if_side = look_us, next(iter(_sides(hall)[side:]), "")
        position.is_what_if, position.live_item = True, None
        position.is_blank = position.shows_join = False
        position.live_number = position.number = number + 1
        return True


def note_played(hall: Hall, request: ActRequest) -> bool:
    """Note how far a wall has played its run. Return False if it's ignored. Raises `CommandRefused`."""
    position, played_ms = hall.position, _given(request.played_ms, "played_ms")
    is_current = (request.number, request.slide) == (position.number, position.slide)
    # If two walls are open, the one that's further along counts.
    if not is_current or played_ms <= position.played_ms:
        return False
    position.played_ms = played_ms
    return True


def _sides(hall: Hall) -> list[str]:
    return [] if hall.slide is None else hall.slide["speaker"]["sides"]


def _uncover(hall: Hall) -> bool:
    """Take away whatever hides the slide, the topmost first. Return whether there was anything."""
    position = hall.position
    if position.is_blank or position.shows_join:
        position.is_blank = position.shows_join = False
    elif position.is_what_if:
        position.is_what_if = False
        position.number += 1
    else:
        return False
    return True


def _asked(hall: Hall) -> Vote:
    if hall.asked is None:
        raise CommandRefused("There's no vote on this slide.")
    return hall.asked


def _given(value: Value | None, name: str) -> Value:
    if value is None:
        raise CommandRefused(f"The field {name} is missing from the message act.")
    return value


def _change_vote(hall: Hall, request: ActRequest) -> None:
    vote = _asked(hall)
    if request.action == "again":
        vote.repeat()
        hall.position.number += 1
    elif request.action == "pick":
        vote.check_option(_given(request.option, "option"))
        vote.picked = request.option
    elif request.counts is None:
        vote.asks_for_hands = not vote.asks_for_hands
    else:
        vote.set_hands(request.counts)


def _switch(hall: Hall, request: ActRequest, wall: float) -> None:
    """Carry out an action that leaves the slide and the vote alone."""
    position = hall.position
    match request.action:
        case "blank":
            position.is_blank = not position.is_blank
        case "join":
            position.shows_join, position.is_blank = not position.shows_join, False
        case "return" if position.is_what_if:
            position.is_what_if = False
            position.number += 1
        case "end" | "resume":
            position.is_ended = request.action == "end"
            position.number += 1
            hall.clock.stop(wall)
        case "clock" if _given(request.state, "state") == "reset":
            hall.clock = LectureTimer()
        case "clock":
            hall.clock.stop(wall)
            hall.clock.is_paused = request.state == "pause"
            hall.clock.start(wall)
        case "address":
            index = _given(request.index, "index")
            if index >= len(hall.addresses):
                raise CommandRefused("The server doesn't have that address any more. Reload the console.")
            position.address, hall.tested_by = hall.addresses[index], None
        case "test":
            hall.tested_by = None


def left_out(title: str, reason: str) -> Slide:
    """Return the slide that stands in for an item that has broken."""
    return {
        "id": LEFT_OUT, "kind": "poster", "crumb": "", "kicker": title,
        "title": "This part can't be shown right now.", "number": "", "html": "", "language": None,
        "question": None, "chosen": None, "answer": None, "picture": None, "link": None, "ahead": [],
        "speaker": {
            "notes": [{"label": "Why", "lines": [reason]}], "right": [], "next": None, "detours": {},
            "back": None, "runs": [], "sides": [], "endings": [],
        },
    }  # fmt: skip
