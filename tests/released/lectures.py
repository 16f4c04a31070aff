"""Give lectures with a release, and observe what a program makes of their halls and running orders."""

from __future__ import annotations

import csv
import json
import time
from collections.abc import Callable
from typing import Any

from tests.released.client import PATIENCE_SECONDS, Client, Refused, Socket
from tests.released.comparing import at_least
from tests.released.program import Program, Store

PHONES = [f"phone-number-{number:04}" for number in range(3)]
Document = dict[str, Any]


class Screen(Socket):
    """A hall's wall, console or phone."""

    def __init__(self, client: Client, code: str, role: str, **auth: str) -> None:
        super().__init__(client, "/hall", {"code": code, "role": role, **auth}, "document")
        self._document = self.first

    @property
    def document(self) -> Document:
        """The newest document that has arrived."""
        self._document = self._newest.pop("document", self._document)
        return self._document

    def until(self, is_so: Callable[[Document], object]) -> Document:
        while not is_so(self.document):
            self._document = self.take("document")
        return self.document

    def act(self, **request: object) -> dict[str, Any]:
        return self.call("act", number=self.document["number"], **request)

    def press_until(self, phase: str) -> Document:
        """Press *Next* until the hall is in a phase."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while (document := self.document)["phase"] != phase:
            if time.monotonic() > deadline:
                raise Refused(f"The hall never got to the phase {phase}.")
            if self.act(action="next").get("ignored"):
                time.sleep(0.1)  # It was taken for a double click.
            else:
                self.until(lambda newer: newer["number"] != document["number"])
        return document


def vote(console: Screen, options: list[int], hands: list[int]) -> None:
    """Go on to the next vote, and answer it by phones and by hands. A site of plain files has no phones."""
    document = console.press_until("open")
    asked = document["vote"]
    for name, option in zip(PHONES if console.client.url else (), options, strict=False):
        with Screen(console.client, document["code"], "phone", phone=name) as phone:
            phone.call("answer", vote=asked["id"], round=asked["round"], option=option)
    console.act(action="hands", counts=hands + [0] * (len(asked["counts"]) - len(hands)))
    console.until(lambda newer: sum(newer["vote"]["hand_counts"]) == sum(hands))


def give(speaker: Client, *, ends: bool) -> dict[str, str]:
    """Hold one vote, and stop in the middle of a second or end there. Return how to come back."""
    code = speaker.json("/halls", json.dumps({"lecture": "every-kind"}))["code"]
    with Screen(speaker, code, "console") as console:
        vote(console, [1, 2, 2], hands=[2, 5])
        console.press_until("told")
        console.act(action="go", item=1)
        console.until(lambda document: document["item"] == 1)
        vote(console, [2, 1], hands=[4, 1])
        if ends:
            console.act(action="end")
    return {"cookie": speaker.cookie, "code": code}


def see_hall(program: Program, store: Store, cookie: str, code: str) -> dict[str, Any]:
    """Come back to a stored hall with its console and its phones. If a vote is open, let one more answer."""
    speaker = program.visitor(store, cookie)
    with Screen(speaker, code, "console") as console:
        document = console.first
        seen = {key: document[key] for key in ("title", "item", "phase", "ended")}
        seen["slide"] = document["slide"]["id"]
        seen["order"] = [[each["kind"], each["minutes"], each["notes"]] for each in document["order"]]
        seen["results"] = [[each["rounds"], each["right"]] for each in document["results"]]
        seen["runs"] = [each["link"] for each in document["runs"]]
        rows = csv.DictReader(speaker.text(f"/hall/{code}/votes.csv").removeprefix("\ufeff").splitlines())
        seen["columns"] = at_least(rows.fieldnames or ())
        seen["rows"] = [" ".join(row[key] for key in ("round", "option", "phones", "hands")) for row in rows]
        if store == "site" or document["ended"]:
            return seen
        asked, seen["own answers"] = document["vote"], []
        for name in PHONES:
            with Screen(speaker, code, "phone", phone=name) as phone:
                own = phone.take("own")
                seen["own answers"].append(own and own["option"])
                if own is None:
                    phone.call("answer", vote=asked["id"], round=asked["round"], option=2)
        seen["counts afterwards"] = console.until(lambda newer: newer["vote"] != asked)["vote"]["counts"]
    return seen


def see_order(program: Program, name: str) -> dict[str, Any]:
    """Open a running order's file in the editor, and start it."""
    speaker, text = Client(program.url), program.corpus.text(name)
    opened = speaker.json("/teach/order.json", text)
    return {
        "fields": opened["fields"],
        "problems": [each["problem"] for each in opened["items"]],
        "title": speaker.json("/halls", json.dumps({"order": text}))["title"],
    }
