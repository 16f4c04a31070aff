"""Make and present a lecturer's own demo with a release, and observe what a program makes of it."""

from __future__ import annotations

import csv
import json
from typing import Any

from tests.released.client import Client
from tests.released.lectures import Screen, see_hall, vote
from tests.released.program import Program, Store
from tests.released.recipe import DEMO_RUN

DEMO_FILE = "files/demo.yaml"
DRAFT = "week4"
"""The id of the draft that the lecture is started from."""
POLL = {"poll": "Is a copy a backup?", "options": ["Yes", "No"], "answer": "No"}


def outline(client: Client, **request: object) -> dict[str, Any]:
    return client.json("/teach/demo.json", json.dumps(request))


def make(client: Client) -> str:
    """Edit a run as the editor does: with two questions, a sentence, a start and an end. Return its file."""
    demo = outline(client, link=DEMO_RUN)
    stops = {each["line"]: each for each in demo["stops"]}
    opening, first, *_, last, _ = stops.values()
    first["sentence"] = "Watch <A> – it has “x”."
    opening["marks"], first["marks"], last["marks"] = [], ["start slides"], ["end slides"]
    for line in (2, 4):  # The stops before `kill A` and `read x`.
        offer = outline(client, file=demo["file"], offers_at=line)["offers"][0]
        stops[line]["prediction"] = offer["prediction"]
        stops[offer["answer_line"]]["marks"].append("answer")
        demo = outline(client, file=demo["file"], stops=list(stops.values()))
    return demo["file"]


def order_of(*items: dict[str, Any]) -> str:
    return json.dumps({"version": 1, "title": "My own demo", "order": items})


def start(speaker: Client, order: str, **fields: object) -> dict[str, Any]:
    return speaker.json("/halls", json.dumps({"order": order, "draft": DRAFT, **fields}))


def give_and_edit(speaker: Client, file: str) -> dict[str, str]:
    """Hold a poll, start over, and edit the lecture while the demo's second vote is open.

    The edit moves the demo and rewords the poll, which sets its votes aside. Return how to come back."""
    demo = {"scenario_file": file, "title": "Two questions"}
    code = start(speaker, order_of(POLL, demo))["code"]
    with Screen(speaker, code, "console") as console:
        vote(console, [2, 2, 1], hands=[1, 6])
        console.act(action="restart")
        console.until(lambda document: document["results"][0]["earlier_session"])
        vote(console, [1, 2], hands=[3, 4])
        console.act(action="go", item=1)
        console.until(lambda document: document["item"] == 1)
        vote(console, [1, 2, 2], hands=[2, 5])
        console.press_until("told")
        vote(console, [2, 1], hands=[4, 1])
    edited = order_of({"slide": "# Week 4"}, POLL | {"poll": "Is a replica a backup?"}, demo)
    assert start(speaker, edited)["code"] == code
    return {"cookie": speaker.cookie, "code": code, "order": edited}


def see_edited_hall(program: Program, store: Store, cookie: str, code: str, order: str) -> dict[str, Any]:
    """Come back to the hall, to the counts of both its sessions, and to the draft that resumes it."""
    speaker = program.visitor(store, cookie)
    rows = csv.DictReader(speaker.text(f"/hall/{code}/votes.csv").removeprefix("\ufeff").splitlines())
    counts = [[row[key] for key in ("session", "question", "answer", "total", "right")] for row in rows]
    seen = see_hall(program, store, cookie, code)
    return {**seen, "counts": counts, "is resumed": start(speaker, order, if_begun="ask")["code"] == code}


def see_demo(program: Program) -> dict[str, Any]:
    """Open the demo's file in the editor, and play its slides. Return its stops, and its votes' answers."""
    client, file = Client(program.url), program.corpus.text(DEMO_FILE)
    stops = outline(client, file=file)["stops"]
    request = json.dumps({"order": order_of({"scenario_file": file})})
    (part,) = client.json("/teach/slides.json", request)["parts"]
    answered = [each for each in part["slides"] if each["answer"]]
    return {
        "stops": {
            str(each["line"]): each | {"prediction": json.loads(each["prediction"] or "null")}
            for each in stops
        },
        "problem": part["problem"],
        "answers": [
            [each["question"]["ask"], each["question"]["options"], each["answer"]["right"]]
            for each in answered
        ],
    }
