"""Handlers for lectures: starting a hall, its screens' messages, its files, and the editor's data."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from functools import partial
from typing import Annotated, Any, Literal, cast

from annotated_types import MaxLen

from server.hosts.api.calls import UNKNOWN_ROOM, Call, Reply, data_reply, download, refusal
from server.hosts.api.live_rooms import SpeakersRooms
from server.hosts.api.messages import read_message
from server.hosts.api.routes import SENT_ORDER_BYTES_MAX
from server.hosts.api.service import Service
from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import UnreadableFile, decode
from server.teaching.lectures import editing, order
from server.teaching.lectures.addresses import Presented, presented
from server.teaching.lectures.demos.outline import DemoRequest, demo_outline
from server.teaching.lectures.download import parts_of
from server.teaching.lectures.export import votes_csv
from server.teaching.lectures.hall import Hall, read_code
from server.teaching.lectures.halls import Halls
from server.teaching.lectures.order_files import find_order
from server.teaching.lectures.outline import outline_of
from server.teaching.lectures.presses import Presses
from server.teaching.lectures.requests import REQUESTS, ActRequest
from server.teaching.lectures.slides import Item, Summary
from server.teaching.lectures.storage import LectureStorage
from server.teaching.lectures.table import HallTable
from server.teaching.lectures.votes import TooLate
from server.teaching.lessons.fields import LessonError
from server.teaching.lessons.lookup import BrokenFile, NoSuchPage
from server.teaching.rooms.leases import Interrupted
from server.teaching.rooms.slices import Pause
from server.work import Result, SharedWork, Work

ONE_SOURCE = "Say what to present with one of the fields lecture, order and address."
ONLY_SPEAKER = (
    "This page is the speaker's, and only opens in the browser that started the lecture. "
    "To vote, open /join and type the code."
)
UNKNOWN_RECORDING = "The server doesn't have this recording. Reload the page."


class NotTheSpeaker(CommandRefused):
    """The refusal of a hall's page or file to anybody but its speaker."""


@dataclass(frozen=True, slots=True)
class StartRequest:
    """Start or resume a hall: with a lecture's id, the text of a running order, or a page's address."""

    lecture: str | None = None
    order: str | None = None
    address: str | None = None
    draft: Annotated[str, MaxLen(200)] = ""
    """The id of the draft that `order` comes from. Its hall goes on through its edits."""
    framed: bool = False
    """True for a vote in the speaker's own slides."""
    asks_first: bool = False
    """True if a hall that this would change is to be returned as it is, with the `change` in words."""
    if_begun: Literal["resume", "ask", "anew"] = "resume"
    """With `ask`, a hall that has begun is returned as it is, with `stopped_at`. With `anew`, it's ended."""


def open_halls(service: Service) -> Halls:
    """Return the halls that are kept in the rooms' store."""
    rooms = service.rooms
    store = cast(LectureStorage, rooms.store)  # Rooms know nothing of lectures.
    table = HallTable(store.halls, rooms.leases, rooms.wall, service.host.choose)
    return Halls(table, Presses(service.decks, SpeakersRooms(rooms, service.host.deliver)), rooms.wall)


# --- requests ---


def start(service: Service, call: Call) -> Work[Reply]:
    """Start or resume a hall, and return its code, its title and the addresses of its wall and console."""
    if call.visitor is None:
        return refusal(UNKNOWN_ROOM, 409)
    try:
        check_sent(len(call.body))
        request = read_message({"halls": StartRequest}, "halls", call.json())
        asked = yield from _asked_for(service, request)
        if request.asks_first and (disturbed := find_disturbed(service, call.visitor, asked)):
            hall, more = disturbed[0], {"change": disturbed[1]}
        elif request.if_begun == "ask" and (begun := _find_begun(service, call.visitor, asked)):
            hall, more = begun, {"stopped_at": begun.stopped_at or ""}
        else:
            is_anew, more = request.if_begun == "anew", {}
            hall = yield from begin(service, call.visitor, asked, is_framed=request.framed, is_anew=is_anew)
    except (CommandRefused, NoSuchPage) as problem:
        return refusal(str(problem))
    except BrokenFile as problem:
        return refusal(problem.fault)
    wall = f"{call.base}hall/{hall.code}"
    links = {"wall": wall, "console": f"{wall}/console"} | more
    return data_reply({"ok": True, "code": hall.code, "title": hall.order.title, **links})


def votes(service: Service, call: Call, code: str) -> Work[Reply]:
    """Return the counts of all votes, to the speaker."""
    yield from ()
    hall = own_hall(service, call.visitor, code)
    with service.rooms.locked():
        return download(votes_csv(hall, call.root, call.suffix), f"votes-{hall.code}.csv", "text/csv")


def outline(service: Service, call: Call, code: str) -> Work[Reply]:
    """Return the slides that the speaker's screens can show without the server."""
    hall = own_hall(service, call.visitor, code)
    return data_reply({"slides": (yield from service.host.in_slices(outline_of(hall.order, service.decks)))})


def recording(service: Service, call: Call, key: str) -> Work[Reply]:
    """Return a recording that a slide has named."""
    clips = service.decks.clips
    # One that's ready doesn't queue behind other visitors' long work.
    data = clips.ready_file(key) or (yield from service.host.in_slices(clips.file(key)))
    if data is None:
        return replace(refusal(UNKNOWN_RECORDING, 404), is_elsewhere=True)
    return Reply(data, kept="for good")


def open_order(service: Service, call: Call) -> Work[Reply]:
    """Return a running order as the editor shows it."""
    service.library.refresh()
    try:
        check_sent(len(call.body))
        written = order.parse_order(decode(call.body, order.CALLED), bytes_max=order.OPENED_BYTES_MAX)
    except CommandRefused as problem:
        return order_refusal(problem)
    images = service.library.images
    return data_reply((yield from described(service, partial(editing.opened, written, images=images))))


def preview(service: Service, call: Call) -> Work[Reply]:
    """Return the slides and length of a running order's only item.

    After the query's `ms`, it gives up and returns no slides. The next request goes on with the runs that
    this one has begun. With `ahead`, no press waits for it."""
    timer = service.rooms.slices.timer

    def attempt(work: Work[dict[str, Any]]) -> Work[dict[str, Any]]:
        shared, limit_ms, began = SharedWork(work), call.number("ms", 0), timer()
        while not shared.is_done:
            if 0 < limit_ms < 1000 * (timer() - began):
                return {"ok": True, "slides": [], "cover": "", "minutes": 0}
            shared.step()
            yield
        return (yield from shared.result())

    try:
        work = attempt(editing.previewed(order.parse_order(decode(call.body, order.CALLED)), service.decks))
        return data_reply((yield from service.host.in_slices(work, is_prefetch="ahead" in call.query)))
    except CommandRefused as problem:
        return order_refusal(problem)


def demo(service: Service, call: Call) -> Work[Reply]:
    """Return a lecturer's own run as the editor shows it."""
    try:
        check_sent(len(call.body))
        request = read_message({"demo": DemoRequest}, "demo", call.json())
        return data_reply((yield from service.host.in_slices(demo_outline(request))))
    except CommandRefused as problem:
        return order_refusal(problem)


def all_slides(service: Service, call: Call) -> Work[Reply]:
    """Return every slide of what `start` would present, with the speaker's notes."""
    try:
        check_sent(len(call.body))
        asked = yield from _asked_for(service, read_message({"slides": StartRequest}, "slides", call.json()))
        parts = yield from service.host.in_slices(parts_of(asked.order, service.decks))
    except (CommandRefused, NoSuchPage) as problem:
        return order_refusal(problem)
    except BrokenFile as problem:
        return refusal(problem.fault)
    return data_reply({"ok": True, "title": asked.order.title, "parts": parts})


def order_refusal(problem: CommandRefused | NoSuchPage) -> Reply:
    """Return the refusal of a running order, worded for its file and for its editor."""
    error = {"says": str(problem)}
    if isinstance(problem, LessonError | UnreadableFile) and problem.reason:
        error["without_place"] = problem.reason[0].upper() + problem.reason[1:]
    return data_reply({"ok": False, "error": error})


def check_sent(size_bytes: int) -> None:
    """Raise `CommandRefused` if a request is too large to hold a running order. It may have been cut off."""
    if size_bytes > SENT_ORDER_BYTES_MAX:
        raise UnreadableFile(order.CALLED, order.TOO_LARGE)


def described(service: Service, read: Callable[[order.Describe], Result]) -> Work[Result]:
    """Read a visitor's own running order in slices, because describing an item may start a run."""

    def work(pause: Pause) -> Result:
        def describe(item: Item) -> Summary:
            pause()
            return service.decks.describe(item)

        return read(describe)

    return service.host.in_slices(service.rooms.slices.paused(work))


def _asked_for(service: Service, request: StartRequest) -> Work[Presented]:
    library, describe = service.library, service.decks.describe
    match request.lecture, request.order, request.address:
        case str(name), None, None:
            return Presented(find_order(library, name, describe))
        case None, str(text), None:
            own = yield from described(service, partial(order.read_order, text))
            return Presented(replace(own, draft=request.draft))
        case None, None, str(address):
            found = presented(address, library, describe, is_one_step=request.framed)
            if found is None:
                raise CommandRefused(f"There's nothing to present at {address[:80]}.")
            return found
    raise CommandRefused(ONE_SOURCE)


# --- finding a hall ---


def begin(
    service: Service, speaker: str, asked: Presented, *, is_framed: bool = False, is_anew: bool = False
) -> Work[Hall]:
    """Return the speaker's hall for what's presented, new or resumed. Raises `CommandRefused`."""
    halls = service.halls
    service.host.before_starting(speaker, None if is_framed else asked.order)
    start_whole = halls.start_anew if is_anew else halls.start
    work = halls.start_framed(speaker, asked.order) if is_framed else start_whole(speaker, *asked)
    hall = yield from carry_out(service, work)
    announce(service)
    return hall


def find_disturbed(service: Service, speaker: str, asked: Presented) -> tuple[Hall, str] | None:
    """Return the hall that `begin` would change, and how. Raises `CommandRefused`."""
    service.host.before_starting(speaker, asked.order)
    with service.rooms.locked():
        return service.halls.disturbed_by(speaker, *asked)


def _find_begun(service: Service, speaker: str, asked: Presented) -> Hall | None:
    service.host.before_starting(speaker, asked.order)
    with service.rooms.locked():
        return service.halls.begun(speaker, asked.order)


def load_hall(service: Service, typed: str) -> Hall:
    """Return the hall with a code, however it was typed. Raises `CommandRefused`."""
    service.host.before_loading(read_code(typed))
    with service.rooms.locked():
        return service.halls.table.find(typed)


def find_hall(service: Service, code: str) -> Hall:
    """Return the hall that an address names. Raises `NoSuchPage` or `Interrupted`."""
    try:
        return load_hall(service, code)
    except Interrupted:
        raise
    except CommandRefused as problem:
        raise NoSuchPage(str(problem)) from None


def own_hall(service: Service, visitor: str | None, code: str) -> Hall:
    """Return a hall to its speaker. Raises `NotTheSpeaker`, and what `find_hall` does."""
    hall = find_hall(service, code)
    try:
        hall.check_speaker(visitor)
    except CommandRefused:
        raise NotTheSpeaker(ONLY_SPEAKER) from None
    return hall


# --- the screens' sockets ---


def answer_screen(service: Service, connection: str, name: object, payload: object) -> Work[dict[str, Any]]:
    """Carry out a screen's message and return its acknowledgement, or a refusal that says why."""
    try:
        request = read_message(REQUESTS, name, payload)
        if isinstance(request, ActRequest):
            is_done = yield from carry_out(service, service.halls.act(connection, request))
            announce(service)
            return {"ok": True} if is_done else {"ok": True, "ignored": True}
        with service.rooms.locked():
            service.halls.answer(connection, request)
        return {"ok": True}
    except CommandRefused as problem:
        kind = {"kind": "late"} if isinstance(problem, TooLate) else {}
        kind = {"kind": "lost"} if isinstance(problem, Interrupted) else kind  # A phone sends it again.
        return {"ok": False, "error": {"says": str(problem), **kind}}


def carry_out(service: Service, work: Work[Result]) -> Work[Result]:
    """Do a hall's work at once if it fits into a slice, or else in turn with others, like `in_slices`."""
    sliced = _locked(service, work)
    try:
        next(sliced)
    except StopIteration as end:
        return cast(Result, end.value)
    return (yield from service.host.in_slices(sliced))


def announce(service: Service) -> None:
    """Send what the halls have for their screens."""
    with service.rooms.locked():
        messages = service.halls.take_messages()
    service.host.announce(messages)


def tick(service: Service) -> Work[None]:
    """Make the halls' next slides, and send what has changed before, meanwhile and afterwards."""
    _send_news(service)
    for _ in _locked(service, service.halls.work_ahead()):
        _send_news(service)
        yield


def _send_news(service: Service) -> None:
    with service.rooms.locked():
        service.halls.tick()
    announce(service)


def _locked(service: Service, work: Work[Result]) -> Work[Result]:
    """Do work in slices, each under the rooms' lock."""
    sliced = service.rooms.slices.cut(work)
    while True:
        try:
            with service.rooms.locked():
                next(sliced)
        except StopIteration as end:
            return cast(Result, end.value)
        yield
