"""Carries out requests from pages. `Dispatcher.routes` is the only table from a request to its handler.

The dispatcher needs no server: the caller passes in checked requests and sends the deliveries.
"""

from __future__ import annotations

from collections.abc import Callable, Generator
from dataclasses import dataclass
from typing import Any, Generic, NamedTuple, TypeVar

from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.requests import LessonRequest
from server.teaching.rooms import answers, requests
from server.teaching.rooms.answers import Answer
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import Request
from server.teaching.rooms.room import Room
from server.teaching.rooms.shared_play import SharedPlay
from server.work import Work

Kind = TypeVar("Kind", bound=Request)


class Done(NamedTuple):
    """The result of a request: its answer, and deliveries for the room's tabs."""

    answer: Answer
    deliveries: list[Delivery]


@dataclass(frozen=True, slots=True)
class Route(Generic[Kind]):
    """A type of request, its handler, and what the room needs before the handler is called."""

    kind: type[Kind]
    handler: Callable[[str, Kind], Answer | list[Delivery] | Work[list[Delivery]]]
    """Takes the connection and the request."""
    needs_cluster: Callable[[SharedPlay, Kind], bool] = lambda shared, request: False
    """Returns whether a room that shares its run needs a run of its own for the request."""
    is_undoable: bool = False


class Dispatcher:
    """Carries out each kind of request in the connection's room."""

    def __init__(self, rooms: Rooms) -> None:
        self.rooms = rooms
        actions, presses, timelines = rooms.actions, rooms.presses, rooms.timelines
        routes = (
            Route(requests.PressRequest, presses.press, _is_at_stop, is_undoable=True),
            Route(requests.BranchRequest, presses.branch, is_undoable=True),
            Route(requests.PlaybackRequest, actions.playback, _plays_past_stop),
            Route(requests.ResyncRequest, lambda connection, _: actions.resync(connection)),
            Route(requests.RestartRequest, actions.restart, is_undoable=True),
            Route(requests.RetryRequest, self._retry, is_undoable=True),
            Route(requests.OpenRequest, self._open, is_undoable=True),
            Route(LessonRequest, self._lesson, lambda _, request: request.action == "explore"),
            Route(CaseRequest, actions.case),
            Route(requests.EnterRequest, timelines.enter, is_undoable=True),
            Route(requests.WithoutRequest, timelines.without, is_undoable=True),
            Route(requests.MoveRequest, timelines.move, is_undoable=True),
            Route(requests.UndoRequest, lambda connection, _: timelines.undo(connection)),
            Route(requests.CompleteRequest, self._query(answers.complete)),
            Route(requests.LedgerRequest, self._query(answers.ledger), _always),
            Route(requests.EvidenceRequest, self._query(answers.evidence), _always),
            Route(requests.WhyRequest, self._query(answers.why), _always),
            Route(requests.ShareRequest, self._query(answers.share), _always),
        )
        self.routes: tuple[Route[Any], ...] = routes

    def carry_out(self, connection: str, request: Request) -> Work[Done]:
        """Carry out a checked request, pausing during long work. Raises `CommandRefused`."""
        work = self._carry_out(connection, request)
        if isinstance(request, requests.PressRequest) and request.id is not None:
            done = yield from self.rooms.presses.once(connection, request.id, work)
            return done or Done({"ok": True}, [])
        return (yield from work)

    def _carry_out(self, connection: str, request: Request) -> Work[Done]:
        [route] = (each for each in self.routes if each.kind is type(request))
        if (room := self.rooms.table.by_connection.get(connection)) is not None:
            if room.shared is not None and route.needs_cluster(room.shared, request):
                yield from self.rooms.actions.own(room)
            if route.is_undoable:
                yield from self.rooms.ticker.prepare_undo(room)
        outcome = route.handler(connection, request)
        if isinstance(outcome, Generator):
            outcome = yield from outcome
        return Done({"ok": True}, outcome) if isinstance(outcome, list) else Done(outcome, [])

    def _query(self, answer: Callable[[Room, Kind], Answer]) -> Callable[[str, Kind], Answer]:
        """Return the handler of a request that only reads the connection's room."""
        return lambda connection, request: answer(self.rooms.table.room_for(connection), request)

    def _retry(self, connection: str, request: requests.RetryRequest) -> list[Delivery]:
        return self.rooms.actions.retry(connection, request.result)

    def _open(self, connection: str, request: requests.OpenRequest) -> Work[list[Delivery]]:
        open_link = self.rooms.timelines.adopt if request.as_branch else self.rooms.actions.open_link
        return open_link(connection, request.link)

    def _lesson(self, connection: str, request: LessonRequest) -> Work[list[Delivery]]:
        asked = yield from self.rooms.actions.prepare(connection, request)
        return self.rooms.actions.lesson(connection, request, asked)


def _always(shared: SharedPlay, request: Request) -> bool:
    return True


def _is_at_stop(shared: SharedPlay, request: Request) -> bool:
    return shared.is_at_stop


def _plays_past_stop(shared: SharedPlay, request: requests.PlaybackRequest) -> bool:
    return request.action in ("play", "step", "ahead") and shared.is_at_stop
