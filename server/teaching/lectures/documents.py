"""Builds the document of each kind of screen. This is the one place that decides who may know what."""

from __future__ import annotations

from typing import Literal

from server.teaching.lectures import schema
from server.teaching.lectures.hall import Hall
from server.teaching.lectures.outline import PAGED
from server.teaching.lectures.presses import can_leave, next_press
from server.teaching.lectures.slides import Slide, public
from server.teaching.lectures.slides.pdfs import files_of
from server.teaching.lectures.votes import Vote

LIVE_PAGE = "wall"
"""The page whose room holds a speaker's playground or "what if"."""


def join_url(hall: Hall, *, is_test: bool = False) -> str | None:
    """Return the address of a hall for phones, or None if they can't reach the server."""
    return hall.address and f"{hall.address}join/{hall.code}{'?test' * is_test}"


def for_phones(hall: Hall) -> schema.PhoneDocument:
    """Return what phones may know. It needs no slide, so they can all come back at once after a restart."""
    position, vote = hall.position, hall.on_phones
    is_told = position.is_told or (position.vote is None and vote is not None and vote.happened != "")
    document: schema.PhoneDocument = {
        "number": position.number,
        "code": hall.code,
        "title": hall.order.title,
        "phase": "waiting",
        "vote": None,
    }
    # A speaker who only has a clicker never presses *End the lecture*, so the closing slide counts too.
    if position.is_ended or [each.item.kind for each in hall.order.entries[position.item :]] == ["end"]:
        document["phase"] = "ended"
        document["runs"] = hall.runs
    elif vote is not None:
        shown: schema.PhoneVote = {
            "id": vote.id,
            "round": vote.round,
            "question": vote.question,
            "premise": vote.premise,
            "options": vote.options,
            "picture": vote.picture,
        }
        if _is_split(vote):
            _add_counts(shown, vote)
        if is_told:
            shown |= {"right": vote.right, "happened": vote.happened, "why": vote.why, "link": vote.link}
        document["phase"] = "told" if is_told else _vote_phase(hall) or "run"
        document["vote"] = shown
    return document


def own_answer(hall: Hall, phone: str) -> schema.OwnAnswer | None:
    """Return a phone's latest answer to the current vote."""
    vote = hall.on_phones
    if vote is not None:
        for number, each in reversed(list(enumerate(vote.rounds, 1))):
            if phone in each.phones:
                return {"vote": vote.id, "round": number, "option": each.phones[phone]}
    return None


def for_wall(hall: Hall) -> schema.WallDocument:
    """Return what the whole hall may see, and the next slides in case the connection drops."""
    assert hall.slide is not None
    vote = None if hall.vote is None else _wall_vote(hall.vote)
    return {**_common(hall, public(hall.slide)), "vote": vote}


def for_console(hall: Hall, wall: float) -> schema.ConsoleDocument:
    """Return what only the speaker may see."""
    assert hall.slide is not None
    entries, asked, press = hall.order.entries, hall.asked, next_press(hall)
    can = {
        "again": asked is not None and asked.can_repeat,
        "skip": press is not None and press.does == "again",
        "hands": asked is not None,
        "leave": can_leave(hall),
    }
    document: schema.ConsoleDocument = {
        **_common(hall, hall.slide),
        "vote": None if hall.vote is None else _console_vote(hall.vote),
        "next": None if press is None else press.says,
        "can": [action for action, is_possible in can.items() if is_possible],
        "upcoming": hall.upcoming,
        "order": [
            {
                "title": each.title,
                "kind": each.item.kind,
                "minutes": each.minutes,
                "notes": each.notes,
                "steps": hall.steps.get(item, []),
            }
            for item, each in enumerate(entries)
        ],
        "clock": {
            "seconds": hall.clock.read(wall),
            "running": hall.clock.since is not None,
            "planned_seconds": 60 * sum(each.minutes for each in entries[: hall.position.item + 1]),
            "total_seconds": 60 * hall.order.minutes,
        },
        "reach": {
            "addresses": hall.addresses,
            "problem": hall.address_problem,
            "test": hall.tested_by,
            "test_url": join_url(hall, is_test=True),
            "test_qr": _qr(hall, "&test"),
        },
        "results": [
            _result(vote, hall.position.session)
            for vote in sorted(hall.votes.values(), key=lambda vote: -vote.session)
            if vote.has_answers or vote.link
        ],
        "runs": hall.runs,
        "csv": f"hall/{hall.code}/votes.csv",
        "covered": None,
    }
    if "question_within" in hall.slide["speaker"] and not hall.position.is_ended:
        document["covered"] = _covered(document, is_moving=press is not None and press.does == "move")
    return document


def _covered(document: schema.ConsoleDocument, *, is_moving: bool) -> schema.ConsoleCover:
    """Return a console without whatever could answer a question.

    No machine can tell what a person's words give away, so it leaves out all that the hall hasn't seen."""
    slide, item, order = document["slide"], document["item"], list(document["order"])
    speaker, says = slide["speaker"], document["next"]
    order[item] = order[item] | {"notes": ""}
    if speaker["question_within"] == "item":
        return {"slide": slide, "next": says, "upcoming": document["upcoming"], "order": order}
    for place, entry in enumerate(order[item:], item):
        steps = [step | {"title": f"Step {number}"} for number, step in enumerate(entry["steps"], 1)]
        order[place] = entry | {"title": f"Item {place + 1}", "notes": "", "steps": steps}
    # Without votes, the choice that's tried next is the right one.
    if is_moving and (speaker["next"] is None or "/try/" in speaker["next"]["to"]):
        says = "Go on"
    crumb = "" if slide["question"] else slide["crumb"]
    bare = slide | {"crumb": crumb, "speaker": speaker | {"notes": []}}
    return {"slide": bare, "next": says, "upcoming": None, "order": order}


def _common(hall: Hall, slide: Slide) -> schema.SpeakerDocument:
    position, vote = hall.position, hall.asked
    pictures = [each["picture"]["recording"] for _, each in hall.following if each["picture"] is not None]
    # A phone that has answered and then locked its screen is still here.
    here = hall.phones.keys() | (vote.rounds[-1].phones.keys() if vote is not None else set())
    phase: Literal["run", "told", "shown"] = "told" if position.is_told else "shown"
    return {
        "number": position.number,
        "code": hall.code,
        "title": hall.order.title,
        "item": position.item,
        "items": len(hall.order.entries),
        "slide": slide,
        "ahead": list(dict.fromkeys([*slide["ahead"], *pictures])),
        "phase": "run" if slide["kind"] == "run" else _vote_phase(hall) or phase,
        "played_ms": position.played_ms,
        "blank": position.is_blank,
        "join": position.shows_join,
        "ended": position.is_ended,
        "live": _live_room(hall) if hall.is_live else None,
        "here": len(here),
        "address": hall.address and f"{hall.address.partition('://')[2]}join",
        "url": join_url(hall),
        "qr": _qr(hall),
        "pdfs": files_of(each.item for each in hall.order.entries),
        "following": [
            {"slide": public(each), "go": {"item": item, "slide": each["id"]}}
            for item, each in hall.following
        ],
        "edition": position.edition,
        "has_pages": any(each.item.kind in PAGED for each in hall.order.entries),
    }


def _live_room(hall: Hall) -> schema.LiveRoom:
    if hall.slide is None or not hall.position.is_what_if:
        return {"page": LIVE_PAGE, "what_if": False, "side": "", "ending": None}
    side, speaker = hall.position.what_if_side, hall.slide["speaker"]
    endings = dict(zip(speaker["sides"] or [""], speaker["endings"], strict=False))
    return {"page": LIVE_PAGE, "what_if": True, "side": side, "ending": endings.get(side)}


def _qr(hall: Hall, more: str = "") -> str | None:
    """Return the path of the QR code. It changes with the address, so that the page loads it again."""
    return hall.address and f"hall/{hall.code}/qr.svg?at={hall.addresses.index(hall.address)}{more}"


def _is_split(vote: Vote) -> bool:
    return not vote.is_open and vote.has_answers


def _vote_phase(hall: Hall) -> Literal["open", "split"] | None:
    vote = hall.asked
    return None if vote is None else "open" if vote.is_open else "split" if _is_split(vote) else None


def _add_counts(shown: schema.WallVote | schema.PhoneVote, vote: Vote) -> None:
    shown["counts"] = vote.counts(vote.rounds[-1])
    if vote.round == 2:
        shown["before"] = vote.counts(vote.rounds[0])


def _wall_vote(vote: Vote) -> schema.WallVote:
    shown: schema.WallVote = {
        "id": vote.id,
        "round": vote.round,
        "answered": vote.rounds[-1].total,
        "hands": vote.asks_for_hands,
        "picked": vote.picked,
    }
    if _is_split(vote):
        _add_counts(shown, vote)
    return shown


def _console_vote(vote: Vote) -> schema.ConsoleVote:
    current = vote.rounds[-1]
    shown: schema.ConsoleVote = {
        **_wall_vote(vote),
        "phones": vote.phone_counts(current),
        "hand_counts": vote.hand_counts(current),
        "advice": vote.advice(),
    }
    _add_counts(shown, vote)
    return shown


def _result(vote: Vote, session: int) -> schema.ConsoleResult:
    return {
        "question": vote.question,
        "options": vote.options,
        "rounds": [vote.counts(each) for each in vote.rounds],
        "right": vote.right,
        "link": vote.link,
        "earlier_session": None if vote.session == session else vote.session,
    }
