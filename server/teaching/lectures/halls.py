"""All halls of a server, behind the one object that the web layer calls.

The web layer passes in connections and their requests, and sends whatever `take_messages` returns. It holds
the rooms' lock during each call, and during each step of a generator. It's released while they wait for the
store.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass, replace

from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures import documents
from server.teaching.lectures.hall import ENDED, Hall, Phone
from server.teaching.lectures.order import ENTRIES_MAX, RunningOrder
from server.teaching.lectures.presses import Presses, note_played
from server.teaching.lectures.requests import ActRequest, AnswerRequest, JoinRequest, Role
from server.teaching.lectures.storage import StoredAnswer
from server.teaching.lectures.table import HallTable
from server.teaching.lectures.votes import TooLate
from server.teaching.rooms.limits import HallLimits
from server.teaching.rooms.rate_limit import Bucket, Pace
from server.work import Work

FRAMES = "frames"
"""The source of the hall that a speaker's embedded votes share."""
NO_ROOM = "This server has no space for more phones. Vote by hand instead."
TOO_FAST = "That was too fast. Wait a moment and try again."
TOO_MANY_VOTES = "This lecture holds too many votes to take your changes. Begin it anew."
REPLACED = "This lecture is open in another tab now. Reload this page to use it here."


@dataclass(frozen=True, slots=True)
class Message:
    """A socket event for one connection, or for a `group`."""

    to: str
    event: str
    payload: Mapping[str, object] | None


@dataclass(frozen=True, slots=True)
class Screen:
    """A connection to a hall."""

    hall: Hall
    bucket: Bucket
    speaker: str | None = None
    """The hash of the secret that a wall or console came with."""
    phone: str | None = None


def group(hall: Hall, role: Role) -> str:
    """Return the name for all of a hall's connections in one role."""
    return f"{hall.code} {role}"


def _source(order: RunningOrder) -> str:
    """Return the name under which a hall is found again: that of its draft, or else of its items."""
    if order.draft:
        return hashlib.sha256(json.dumps(order.draft).encode()).hexdigest()
    items = [asdict(entry.item) for entry in order.entries]
    for item in items:  # Stored halls were named without these.
        del item["title"]
        if item["kind"] != "poll":
            del item["options"], item["answer"], item["why"]
        if not item["votes"]:
            del item["votes"]
    return hashlib.sha256(json.dumps(items).encode()).hexdigest()


def _sources(order: RunningOrder) -> list[str]:
    """Return the names to look under. A draft also takes over a hall that began with its items alone."""
    return [_source(each) for each in dict.fromkeys((order, replace(order, draft="")))]


class Halls:
    """Starts halls, connects screens to them, and carries out their requests."""

    def __init__(self, table: HallTable, presses: Presses, clock: Callable[[], float]) -> None:
        self.table = table
        self._presses = presses
        self._clock = clock
        self._screens: dict[str, Screen] = {}
        self._messages: list[Message] = []
        self._ahead: dict[str, float] = {}
        """When to start making each hall's next slides, by its code."""
        self._news: dict[str, tuple[Callable[[], bool], list[Message]]] = {}
        """Each hall's documents that wait until the answers in them are stored."""

    @property
    def limits(self) -> HallLimits:
        """The limits of one hall and of all together."""
        return self.table.limits

    @limits.setter
    def limits(self, limits: HallLimits) -> None:
        self.table.limits = limits

    def take_messages(self) -> list[Message]:
        """Return what is to be sent, once."""
        messages, self._messages = self._messages, []
        return messages

    def resumable_code(self, speaker: str, order: RunningOrder | None) -> str | None:
        """Return the code of the hall that `start` would resume, or `start_framed` without an order.

        It doesn't load the hall, which another worker may have. Raises `CommandRefused`."""
        return self.table.stored_code(speaker, *([FRAMES] if order is None else _sources(order)))

    def disturbed_by(self, speaker: str, order: RunningOrder, step: str | None) -> tuple[Hall, str] | None:
        """Return the hall that `start` would change, and what it would do to it. Raises `CommandRefused`."""
        hall = self.table.resumable(speaker, *_sources(order))
        if hall is None:  # A speaker's halls share one live room.
            live = self.table.with_live_run(speaker) if order.entries[0].item.kind == "playground" else None
            return None if live is None else (live, "replace its live cluster")
        if step is not None:
            return hall, "move it to the start of a step"
        return None if hall.order == order else (hall, "replace its titles, notes and minutes")

    def begun(self, speaker: str, order: RunningOrder) -> Hall | None:
        """Return the hall that `start` would resume, unless it's still as new. Raises `CommandRefused`."""
        hall = self.table.resumable(speaker, *_sources(order))
        return hall if hall is not None and hall.stopped_at else None

    def start_anew(self, speaker: str, order: RunningOrder, step: str | None = None) -> Work[Hall]:
        """Like `start`, but first end the hall that it would resume. That one keeps its counts."""
        while (hall := self.begun(speaker, order)) is not None:
            self._stop_forgotten_clock(hall)
            yield from self._presses.act(hall, ActRequest("end", hall.position.number), self._clock(), 0)
            self._publish(hall)
            if order.draft:  # Any other hall with these items is another lecture's.
                return (yield from self._begin(speaker, _source(order), order, step))
        return (yield from self.start(speaker, order, step))

    def start(self, speaker: str, order: RunningOrder, step: str | None = None) -> Work[Hall]:
        """Return the speaker's hall for a running order, which is new unless they have one going.

        `step` names a step of its first item to go to. Raises `CommandRefused`."""
        source = _source(order)
        hall = self.table.resumable(speaker, *_sources(order))
        if hall is None:
            hall = yield from self._begin(speaker, source, order, step)
        elif step is not None:
            hall.position.live_item = None  # A live run begins again too.
            yield from self._presses.go(hall, 0, step)
        # A hall that has begun an earlier edition of this lecture finishes that one.
        if hall.order != order and (order.draft or _source(hall.order) == source or not hall.stopped_at):
            if len(hall.votes) > self.limits.votes_max:
                raise CommandRefused(TOO_MANY_VOTES)
            yield from self._presses.revise(hall, order)
            hall.source, hall.is_stored = source, False
            self._presses.keep_playground(hall)
        self._stop_forgotten_clock(hall)
        self._publish(hall)
        return hall

    def start_framed(self, speaker: str, order: RunningOrder) -> Work[Hall]:
        """Show one item in the hall that all frames of a speaker's own slides share, so students join once.

        Raises `CommandRefused`."""
        entry = order.entries[0]
        hall = self.table.resumable(speaker, FRAMES)
        if hall is None:
            hall = yield from self._begin(speaker, FRAMES, order, None)
        entries = hall.order.entries
        item = next((item for item, each in enumerate(entries) if each.item == entry.item), len(entries))
        if item == len(entries):
            if item >= ENTRIES_MAX:
                raise CommandRefused(f"These slides have {ENTRIES_MAX} votes already, which is the limit.")
            minutes = hall.order.minutes + entry.minutes
            hall.order, hall.is_stored = (
                replace(hall.order, entries=(*entries, entry), minutes=minutes),
                False,
            )
        if item != hall.position.item:
            yield from self._presses.go(hall, item, None)
        self._publish(hall)
        return hall

    def _begin(self, speaker: str, source: str, order: RunningOrder, step: str | None) -> Work[Hall]:
        hall = Hall("", speaker, source, order, self._clock())
        yield from self._presses.begin(hall, step)
        return self.table.create(hall)

    # --- connections ---

    def join_speaker(self, connection: str, request: JoinRequest, speaker: str | None) -> Work[Hall]:
        """Connect a wall or console. Follow it with `welcome`. Raises `CommandRefused`."""
        hall = self.table.find(request.code)
        hall.check_speaker(speaker)
        if len(hall.screens) >= self.limits.screens_max:
            raise CommandRefused(
                f"This lecture is open in {self.limits.screens_max} windows, which is the limit. "
                "Close one and reload this page."
            )
        self._stop_forgotten_clock(hall)
        hall.screens.add(connection)
        self._screens[connection] = Screen(hall, Bucket(self.limits.speaker_burst, self._clock()), speaker)
        yield from self._presses.refresh(hall)
        self._presses.keep_playground(hall)
        return hall

    def welcome(self, hall: Hall, addresses: list[str], problem: str | None) -> None:
        """Send the speaker's screens their documents, with the addresses that phones can use now."""
        hall.addresses, hall.address_problem = addresses, problem
        self._publish(hall)

    def join_phone(self, connection: str, request: JoinRequest, transport: str) -> Hall:
        """Connect a phone, and send it its own answer and the document. Raises `CommandRefused`."""
        hall, limits = self.table.find(request.code), self.limits
        if request.phone is None:
            raise CommandRefused("A phone needs an id to join. Reload the page.")
        # The stored name can't be matched with the same phone in another lecture.
        name = hashlib.sha256(f"{hall.code} {request.phone}".encode()).hexdigest()[:20]
        if name not in hall.phones:
            if len(hall.phones) >= limits.phones_max:
                raise CommandRefused(
                    f"This lecture is full: {limits.phones_max:,} phones have joined. Vote by hand instead."
                )
            if len(self._screens) >= limits.connections_max:
                raise CommandRefused(NO_ROOM)
        phone = hall.phones.setdefault(name, Phone(Bucket(limits.phone_burst, self._clock())))
        phone.connections.append(connection)
        self._screens[connection] = Screen(hall, phone.bucket, phone=name)
        if len(phone.connections) > limits.phone_connections_max:
            self._messages.append(Message(phone.connections[0], "closed", {"says": REPLACED}))
            self.leave(phone.connections[0])
        if request.test:
            hall.tested_by = transport
        hall.has_news = True
        self._messages.append(Message(connection, "own", documents.own_answer(hall, name)))
        self._messages.append(Message(connection, "document", documents.for_phones(hall)))
        return hall

    def leave(self, connection: str) -> None:
        """Forget a connection. A phone's answers stay."""
        screen = self._screens.pop(connection, None)
        if screen is None:
            return
        hall = screen.hall
        hall.screens.discard(connection)
        if screen.phone is not None:
            hall.phones[screen.phone].connections.remove(connection)
            if not hall.phones[screen.phone].connections:
                del hall.phones[screen.phone]
                hall.has_news = True

    # --- requests ---

    def act(self, connection: str, request: ActRequest) -> Work[bool]:
        """Carry out what the speaker asks. Return False if it's ignored. Raises `CommandRefused`."""
        screen, limits = self._screen(connection), self.limits
        hall = screen.hall
        hall.check_speaker(screen.speaker)
        self._spend(screen, Pace(limits.speaker_burst, limits.speaker_per_second))
        if request.action == "played":  # It comes twice a second, and changes nothing for phones.
            if is_new := note_played(hall, request):
                self.table.save(hall)
                hall.has_news = True
            return is_new
        is_done = yield from self._presses.act(hall, request, self._clock(), limits.double_press_seconds)
        if is_done:
            self._publish(hall)
        return is_done

    def answer(self, connection: str, request: AnswerRequest) -> None:
        """Count a phone's answer, in place of its earlier one. Raises `CommandRefused`."""
        screen, limits = self._screen(connection), self.limits
        hall, phone = screen.hall, screen.phone
        if phone is None:
            raise CommandRefused("Only a phone that has joined can vote.")
        self._spend(screen, Pace(limits.phone_burst, limits.phone_per_second))
        if hall.position.is_ended:
            raise CommandRefused(ENDED)
        vote = next((each for each in hall.votes.values() if each.id == request.vote), None)
        if vote is None or not 1 <= request.round <= vote.round:
            raise TooLate
        vote.check_option(request.option)
        answers = vote.rounds[request.round - 1].phones
        answer = StoredAnswer(vote.id, request.round, phone, request.option)
        if answers.get(phone) == request.option:
            # It was counted, but the phone didn't hear so. Another worker may have the hall by now.
            self.table.save_answer(hall, answer)
            return
        if vote is not hall.asked or not vote.is_open or request.round != vote.round:
            raise TooLate
        if phone not in answers and len(answers) >= limits.answers_max:
            raise CommandRefused(f"This vote is full: it has {limits.answers_max:,} answers.")
        answers[phone], hall.has_news = request.option, True
        self.table.save_answer(hall, answer)

    # --- between requests ---

    def tick(self) -> None:
        """Tell walls and consoles what has changed without a press, such as the number of answers."""
        for lost in self.table.take_lost():
            self._interrupt(lost)
        self.table.sweep()
        wall = self._clock()
        for hall in self.table.by_code.values():
            is_due = hall.has_news and abs(wall - hall.sent_at) >= self.limits.news_seconds
            if is_due and hall.code not in self._news:
                self._news[hall.code] = hall.lease.mark(), self._for_speaker(hall)
        for code, (is_stored, messages) in list(self._news.items()):
            if is_stored():
                self._messages += messages
                del self._news[code]

    def work_ahead(self) -> Work[None]:
        """Make the next slides of every hall, one hall after another."""
        for code in [code for code, due_at in self._ahead.items() if due_at <= self._clock()]:
            del self._ahead[code]
            if (hall := self.table.by_code.get(code)) is not None:
                yield from self._presses.look_ahead(hall)

    def _interrupt(self, hall: Hall) -> None:
        """Send the screens of a hall that was dropped to get the stored one."""
        assert hall.lease.problem is not None
        self._news.pop(hall.code, None)
        for connection in [each for each, screen in self._screens.items() if screen.hall is hall]:
            self._messages.append(Message(connection, "interrupted", hall.lease.problem.status))
            self.leave(connection)

    def _publish(self, hall: Hall) -> None:
        """Store a hall, and only then tell its screens: what they've seen survives a crash."""
        self.table.save(hall)
        self._news.pop(hall.code, None)
        self._messages += self._for_speaker(hall)
        document, sent = documents.for_phones(hall), hall.sent_to_phones
        if sent is None or sent | {"number": document["number"]} != document:
            hall.sent_to_phones = document
            self._messages.append(Message(group(hall, "phone"), "document", document))
        if hall.screens and hall.slide is not None:
            # Phones hear of the press first.
            self._ahead[hall.code] = self._clock() + (self.limits.news_seconds if hall.phones else 0.0)

    def _for_speaker(self, hall: Hall) -> list[Message]:
        hall.has_news, hall.sent_at = False, self._clock()
        if not hall.screens or hall.slide is None:
            return []
        return [
            Message(group(hall, "wall"), "document", documents.for_wall(hall)),
            Message(group(hall, "console"), "document", documents.for_console(hall, hall.sent_at)),
        ]

    def _stop_forgotten_clock(self, hall: Hall) -> None:
        """Don't count the night between a rehearsal and the lecture."""
        if self._clock() - hall.used_at >= self.limits.idle_unload_seconds:
            hall.clock.stop(hall.used_at)

    def _screen(self, connection: str) -> Screen:
        if connection not in self._screens:
            raise CommandRefused("This page is no longer connected to its lecture. Reload the page.")
        self._screens[connection].hall.lease.check()
        return self._screens[connection]

    def _spend(self, screen: Screen, pace: Pace) -> None:
        if not screen.bucket.spend(self._clock(), pace):
            raise CommandRefused(TOO_FAST)
