"""Divides a lesson's run into presses for the projector: each plays up to a key moment, and rests there.

A deck has one slide for the whole run, because its moments aren't known until it has been played. That
slide's id names the first press here; `…/moment/1` is where it rests, and `…/moment/1/run` plays on.
"""

from __future__ import annotations

from server.teaching.lectures.slides.deck import MOMENT, SKIP, Deck
from server.teaching.lectures.slides.prose import paragraph
from server.teaching.lectures.slides.schema import Slide
from server.work import Work


def stepped_slide(deck: Deck, name: str) -> Work[Slide]:
    """Return a slide as the projector shows it. A moment that the run doesn't have leads to its start."""
    slide, found = (yield from deck.slide(name)), (yield from deck.run_around(name))
    if slide["id"].endswith("/result") and not slide["html"]:
        slide["html"] = paragraph((yield from deck.closing(name)))
    if found is None or (picture := slide["picture"]) is None:
        return slide
    (run, span), speaker = found, slide["speaker"]
    key, stops_ms, count = span.parts["stepped"].key, span.stops_ms, len(span.moments)
    # A story's text has told of the fault that it begins with, so its picture shows that too.
    shown = 1 if run.told_by and span.moments[0].is_fault else 0
    is_asked = "question" in run.fields
    if not is_asked and count > shown:  # Its result is its last moment.
        stops_ms, count = [*stops_ms[:-2], stops_ms[-1]], count - 1
    # Each slide's id, with the stops between which it plays.
    stops = {run.id: (shown, shown + 1)}
    for number in range(shown + 1, count + 1):
        stops[f"{run.id}{MOMENT}{number}"] = number, number
        stops[f"{run.id}{MOMENT}{number}/run"] = number, number + 1
    ids = list(stops)
    if slide["id"] in run.told_by:
        slide["kicker"] = "How it began"
        if shown and slide["id"] == run.told_by[-1]:
            picture.update({"recording": key, "from_ms": stops_ms[1], "until_ms": stops_ms[1]})
            if len(span.moments) == 1 and not is_asked:  # Nothing is left to play.
                speaker["next"] = {"to": f"{run.id}/result", "says": "Show the result"}
        return slide
    if slide["id"] != run.id:
        speaker["back"] = ids[-2] if count > shown else speaker["back"]
        return slide

    slide["id"] = name if name in stops else run.id
    place, (first, last) = ids.index(slide["id"]), stops[slide["id"]]
    picture.update({"recording": key, "from_ms": stops_ms[first], "until_ms": stops_ms[last]})
    picture["is_moment"] = True
    if run.shot and run.shot.look.get("ends_in_space_time"):
        picture["is_space_time"] = True
    if question := slide["question"]:  # The hall has just read it, so the picture gets its room.
        title, chosen = next(each.title for each in deck.steps if each.id == run.step), slide["chosen"]
        slide.update({"crumb": "", "title": question["options"][chosen - 1] if chosen else title})
    if first == last:
        slide.update({"kind": "result", "html": paragraph(span.moments[last - 1].sentence)})
    if last <= count:
        says = f"Play {last + 1 - shown} of {count + 1 - shown}" if first == last else SKIP
        speaker["next"] = {"to": ids[place + 1], "says": says}
    if rests := ids[1:place:2]:
        speaker["back"] = rests[-1]
    return slide
