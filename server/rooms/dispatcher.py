"""Carries out requests from pages. This is the only place that maps a request to what a room does.

It needs no server: the caller passes in checked requests and sends the deliveries to their connections.
"""

from __future__ import annotations

from typing import Literal, NamedTuple, NotRequired, TypedDict

from server.cluster.commands import CommandRefused
from server.guarantees.schema import LifeLine
from server.language.lines import fit_of
from server.language.words import close_word
from server.lessons.cases.requests import CaseRequest
from server.lessons.requests import LessonRequest
from server.rooms import requests
from server.rooms.broadcast import Delivery
from server.rooms.catalogue import complete
from server.rooms.registry import Rooms
from server.rooms.requests import Request
from server.rooms.room import Room
from server.run.frames import FindingFrame, Reason
from server.sharing import exchange
from server.systems import TEXTBOOK, system_named
from server.work import Work

_UNDOABLE = (
    requests.CommandRequest, requests.RestartRequest, requests.BranchRequest, requests.EnterRequest,
    requests.RetryRequest, requests.WithoutRequest, requests.MoveRequest, requests.OpenRequest,
    requests.PressRequest,
)  # fmt: skip


class Refusal(TypedDict):
    """The reason a request was refused, and the invalid word if there is one."""

    says: str
    word: NotRequired[str | None]
    at: NotRequired[int | None]
    fits: NotRequired[list[str]]
    line: NotRequired[int | None]
    """In a file."""
    without_place: NotRequired[str]
    """The sentence without the file and line, for a visitor who has only filled in a form."""


class Answer(TypedDict):
    """The acknowledgement of every request."""

    ok: bool
    error: NotRequired[Refusal]
    completions: NotRequired[list[str]]
    hint: NotRequired[str]
    fit: NotRequired[Literal["whole", "begun", "none"]]
    """How much of a command the line is."""
    lines: NotRequired[list[LifeLine]]
    """The newest writes and their progress, newest first (`Ledger.line`)."""
    link: NotRequired[str]
    """The query of a link to the run; absent if the run doesn't fit into one."""
    says: NotRequired[str]
    """A description of the link's contents, or the reason there's no link."""
    item: NotRequired[dict[str, str]]
    """The run as an item of a running order, if it's a scenario in which the visitor has done nothing."""
    findings: NotRequired[list[FindingFrame]]
    """Violations of one guarantee."""
    chain: NotRequired[list[Reason]]
    """The causes of an event, from the command or timer behind it. `asked` marks the event itself."""


def refused(problem: CommandRefused) -> Answer:
    """Return the answer to a refused request. For a mistake in a command, it also names the invalid word."""
    word, fits = getattr(problem, "word", None), getattr(problem, "fits", None) or ()
    meant = close_word(word or "", fits)
    return {
        "ok": False,
        "error": {
            "says": str(problem),
            "word": word,
            "at": getattr(problem, "at", None),
            "fits": sorted(fits, key=lambda each: each != meant),  # The likeliest comes first.
        },
    }


class Done(NamedTuple):
    """The result of a request: its answer, and deliveries for the room's tabs."""

    answer: Answer
    deliveries: list[Delivery]


class Dispatcher:
    """Carries out each kind of request in the connection's room."""

    def __init__(self, rooms: Rooms) -> None:
        self.rooms = rooms

    def carry_out(self, connection: str, request: Request) -> Work[Done]:
        """Carry out a checked request, pausing during long work. Raises `CommandRefused`."""
        work = self._carry_out(connection, request)
        if isinstance(request, requests.PressRequest):
            done = yield from self.rooms.once(connection, request.id, work)
            return done or Done({"ok": True}, [])
        return (yield from work)

    def _carry_out(self, connection: str, request: Request) -> Work[Done]:
        rooms, deliveries = self.rooms, list[Delivery]()
        answer: Answer = {"ok": True}
        if _needs_cluster(request, room := rooms.table.by_connection.get(connection)):
            yield from rooms.own(room)
        if room is not None and isinstance(request, _UNDOABLE):
            yield from rooms.ticker.prepare_undo(room)
        line = request.text if isinstance(request, requests.CommandRequest | requests.BranchRequest) else None
        if isinstance(request, requests.PressRequest) and request.settings is None:
            line = request.commands[0] if len(request.commands) == 1 else None
        if line and room is not None and room.start.what_if:
            replayed = yield from rooms.replay_under(connection, line)
            if replayed is not None:
                return Done(answer, replayed)
        match request:
            case requests.CommandRequest():
                deliveries = rooms.command(connection, request.text, request.press)
            case requests.PressRequest():
                deliveries = yield from rooms.press(connection, request)
            case requests.PlaybackRequest():
                deliveries = rooms.playback(connection, request)
            case LessonRequest():
                asked = yield from rooms.prepare(connection, request)
                deliveries = rooms.lesson(connection, request, asked)
            case CaseRequest():
                deliveries = rooms.case(connection, request)
            case requests.RestartRequest():
                deliveries = rooms.restart(connection, request)
            case requests.ResyncRequest():
                deliveries = rooms.resync(connection)
            case requests.BranchRequest():
                deliveries = yield from rooms.drop_future(connection, request.at_us)
                deliveries += yield from rooms.branch(connection, request)
            case requests.EnterRequest():
                deliveries = yield from rooms.enter(connection, request)
            case requests.RetryRequest():
                deliveries = rooms.retry(connection, request.result)
            case requests.WithoutRequest():
                deliveries = yield from rooms.without(connection, request)
            case requests.MoveRequest():
                deliveries = yield from rooms.move(connection, request)
            case requests.UndoRequest():
                deliveries = yield from rooms.undo(connection)
            case requests.OpenRequest(as_branch=True):
                deliveries = yield from rooms.adopt(connection, request.link)
            case requests.OpenRequest():
                deliveries = yield from rooms.open_link(connection, request.link)
            case _:
                answer |= self._look_up(connection, request)
        return Done(answer, deliveries)

    def _look_up(self, connection: str, request: Request) -> Answer:
        """Answer a request that changes nothing."""
        room = self.rooms.room_for(connection)
        match request:
            case requests.CompleteRequest():
                run = room.run
                nodes, clients = list(run.state.get("nodes", ())), list(run.state.get("clients", ()))
                nodes += run.state.get("others", ())
                system = str(run.start["settings"].get("system", TEXTBOOK.name))
                regions = [each["name"] for each in run.state.get("regions", ())]
                completion = complete(request.text, nodes, clients, system, regions)
                words, fit = list(completion.words), fit_of(request.text, system_named(system))
                return {"ok": True, "completions": words, "hint": completion.hint, "fit": fit}
            case requests.LedgerRequest():
                return {"ok": True, "lines": room.simulated.ledger()}
            case requests.EvidenceRequest():
                return {"ok": True, "findings": room.simulated.evidence(request.promise)}
            case requests.WhyRequest():
                if request.sequence is None and request.operation is None:
                    raise CommandRefused("The field sequence is missing. It takes an event's number.")
                return {"ok": True, "chain": room.simulated.why(request.sequence, request.operation)}
            case requests.ShareRequest():
                answer: Answer = {"ok": True}
                if not room.commands() and (item := exchange.as_item(room.simulated, room.start)):
                    answer["item"] = item
                try:
                    link, says = exchange.share(room.simulated, request.look_us)
                except CommandRefused as problem:
                    return answer | {"says": str(problem)}
                return answer | {"link": link, "says": says}
        raise AssertionError(f"unhandled request {type(request).__name__}")


def _needs_cluster(request: Request, room: Room | None) -> bool:
    """Return whether a request takes more than the run that its room shares."""
    if room is None or room.shared is None:
        return False
    match request:
        case (
            requests.CommandRequest()
            | requests.PressRequest()
            | requests.PlaybackRequest(action="play" | "step" | "ahead")
        ):
            return room.shared.is_at_stop
        case (
            requests.LedgerRequest()
            | requests.EvidenceRequest()
            | requests.WhyRequest()
            | requests.ShareRequest()
            | LessonRequest(action="explore")
        ):
            return True
    return False
