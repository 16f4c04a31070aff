"""Part `case`: how soon the ticket shop starts, and whether it keeps up. Frames are encoded, not sent."""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import partial
from itertools import chain
from time import monotonic, process_time, sleep

from server.hosts.web.encoding import encode_payload
from server.hosts.web.stores.store import Store
from server.observers.language import parse
from server.simulator.cluster import Simulation
from server.teaching.lessons.cases.play import CaseRun, search_of
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.rooms.broadcast import Delivery
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.requests import RestartRequest
from server.teaching.rooms.ticker import rest_seconds

from .measure import seconds_of, take_turns
from .report import Row

CASE = "ticket-shop"
START = CaseRequest(CASE, "estimate")
WHOLE = CaseRequest(CASE, "break", finish=True)
"""The longest wait: everything is played before it's shown, as after a reload."""


def case() -> list[Row]:
    """Measure the design that holds: five nodes and 2,000 orders a second."""
    start, plain = take_turns(partial(_first_frame_ms, START), partial(_first_frame_ms, None), rounds=5)
    search_ms = seconds_of(_search) * 1000
    whole, bare = take_turns(partial(_first_frame_ms, WHOLE), _bare_cluster_ms(), rounds=5)
    share, stretch = _playing()
    return [
        _row("case: click to its first frame (no sockets)", start, plain, "a new playground"),
        _row("case: … to the end of the crash, unseen", whole, bare, "bare cluster"),
        Row("case: its search, once for each design", f"{search_ms:,.0f} ms"),
        Row("case: 2,000 orders/s, 20 times slower", f"{share:.0%} of a core", ratio=stretch),
    ]


def _row(what: str, ours_ms: float, peer_ms: float, peer: str) -> Row:
    return Row(what, f"{ours_ms:.0f} ms", f"{peer_ms:.0f} ms, {peer}", ours_ms / peer_ms)


def _search() -> None:
    """Search the design anew, as the page has it done while the candidate predicts."""
    case = ours().library.find_case(CASE)
    case.searches.clear()
    search = search_of(case, case.completed({}))
    while search.step():
        pass


def _rooms() -> Rooms:
    rooms = Rooms(ours(), Store(None), monotonic)
    rooms.open("key", "tab")
    return rooms


def _encoded(deliveries: Iterable[Delivery]) -> list[str]:
    return [encode_payload(each.payload) for each in deliveries]


def _tick(rooms: Rooms) -> list[str]:
    """Tick once and rest, as the server does."""
    began_at = monotonic()
    frames = _encoded(chain.from_iterable(rooms.tick()))
    if not frames or rooms.table.by_key["key"].playback.playing:
        sleep(rest_seconds(began_at, monotonic()))
    return frames


def _first_frame_ms(request: CaseRequest | None) -> float:
    rooms, began_at = _rooms(), monotonic()
    frames = _encoded(
        rooms.actions.case("tab", request) if request else rooms.actions.restart("tab", RestartRequest())
    )
    while not frames:
        frames = _tick(rooms)
    return (monotonic() - began_at) * 1000


def _bare_cluster_ms() -> Callable[[], float]:
    """Return a measurement of the same commands on a cluster that nothing watches."""
    run = CaseRun(ours().library.find_case(CASE), WHOLE)
    for _ in run.catch_up(finish=True):
        pass

    def play() -> None:
        bare = Simulation(run.scenario.first_settings, run.scenario.seed)
        for command in run.commands:
            bare.run_until(command.at_us)
            bare.execute(parse(command.text))  # type: ignore[arg-type]
        bare.run_until(run.now_us)

    return lambda: seconds_of(play) * 1000


def _playing() -> tuple[float, float]:
    """Play the load. Return the share of a core, and its time over the time that its speed promises."""
    rooms = _rooms()
    rooms.actions.case("tab", START)
    room = rooms.table.by_key["key"]
    while room.is_loading:
        _tick(rooms)
    began_at, began_cpu, began_us = monotonic(), process_time(), room.run.now_us
    while room.playback.playing:
        _tick(rooms)
    seconds = monotonic() - began_at
    wanted_us = seconds * room.playback.speed * 1e6
    return (process_time() - began_cpu) / seconds, wanted_us / (room.run.now_us - began_us)
