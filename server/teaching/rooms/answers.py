"""The acknowledgement of a request, and the answers to the requests that only read a room."""

from __future__ import annotations

from typing import Literal, NotRequired, TypedDict

from server.observers.guarantees.schema import LifeLine
from server.observers.language.lines import fit_of
from server.observers.language.words import close_word
from server.runs.run.frames import FindingFrame, Reason
from server.runs.sharing import exchange
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import TEXTBOOK, system_named
from server.teaching.rooms import catalogue
from server.teaching.rooms.requests import (
    CompleteRequest,
    EvidenceRequest,
    LedgerRequest,
    ShareRequest,
    WhyRequest,
)
from server.teaching.rooms.room import Room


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


def complete(room: Room, request: CompleteRequest) -> Answer:
    """Return the words that could continue an unfinished command."""
    run = room.run
    nodes, clients = list(run.state.get("nodes", ())), list(run.state.get("clients", ()))
    nodes += run.state.get("others", ())
    system = str(run.start["settings"].get("system", TEXTBOOK.name))
    regions = [each["name"] for each in run.state.get("regions", ())]
    completion = catalogue.complete(request.text, nodes, clients, system, regions)
    words, fit = list(completion.words), fit_of(request.text, system_named(system))
    return {"ok": True, "completions": words, "hint": completion.hint, "fit": fit}


def ledger(room: Room, request: LedgerRequest) -> Answer:
    """Return the newest writes and their progress."""
    return {"ok": True, "lines": room.simulated.ledger()}


def evidence(room: Room, request: EvidenceRequest) -> Answer:
    """Return the violations of one guarantee."""
    return {"ok": True, "findings": room.simulated.evidence(request.promise)}


def why(room: Room, request: WhyRequest) -> Answer:
    """Return the causes of an event or of a write's outcome. Raises `CommandRefused`."""
    if request.sequence is None and request.operation is None:
        raise CommandRefused("The field sequence is missing. It takes an event's number.")
    return {"ok": True, "chain": room.simulated.why(request.sequence, request.operation)}


def share(room: Room, request: ShareRequest) -> Answer:
    """Return a link to the run, or the reason why the run doesn't fit into one."""
    answer: Answer = {"ok": True}
    if not room.commands() and (item := exchange.as_item(room.simulated, room.start)):
        answer["item"] = item
    try:
        link, says = exchange.share(room.simulated, request.look_us)
    except CommandRefused as problem:
        return answer | {"says": str(problem)}
    return answer | {"link": link, "says": says}
