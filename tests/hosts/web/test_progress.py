"""Tests of transferring progress to another device with a code."""

from __future__ import annotations

import json
import re
import sqlite3
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from functools import reduce
from itertools import product
from operator import getitem
from pathlib import Path
from typing import Any

import pytest
from flask.testing import FlaskClient
from pydantic import ValidationError

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.migrations import MIGRATIONS
from server.hosts.web.stores.store import Store
from server.hosts.web.transfer import TransferStore, read_progress
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms import transfer as progress
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.registry import Rooms
from server.teaching.rooms.transfer import DAY_SECONDS, KEPT_DAYS, LETTERS, read_code
from tests.support.pydantic_models import ProgressFile
from tests.support.rooms import FakeClock

STEP = {"done": True, "tries": 1, "hints": 0, "prediction": '"some"', "seen": 2, "at": 1_700_000_000_000}
QUIZ = {"stage": 1, "due": 1_700_000_000_000, "correct": "yes", "whys": {"yes": "Because.", "no": ""}}
DRILL = {"score": 3, "of": 4, "at": 1_700_000_000_000, "times": 1, "missed": ["number"]}
CASE = {"levels": {"ask": "senior"}, "at": 1_700_000_000_000, "times": 2}
PLAN = {"date": "2027-01-31", "at": 1_700_000_000_000, "day": None, "share": ["question/acks-all"]}
PLAN |= {"minutes": 60, "level": "senior", "stack": "kafka"}
WHOLE: dict[str, Any] = {
    "version": 1,
    "steps": {"one-writer/look@2": STEP},
    "quizzes": {"one-writer/look@2#check": QUIZ | {"due": None}, "lag/see@1#check": QUIZ},
    "drills": {"explain-leader-follower": DRILL, "acks-all": DRILL | {"score": 0, "blank": True}},
    "follow_ups": {"acks-all/2": {"had": False, "at": 1_700_000_000_000}},
    "challenges": {"two-leaders@1": {"best": 2, "at": 1_700_000_000_000}},
    "cases": {"ticket-shop": CASE},
    "plans": {"interview": PLAN},
    "practice": {
        "ok-wait-3": {"answer": "a", "streak": 3, "at": 1},
        "ok-wait-4": {"answer": "b", "streak": None, "at": 2},
    },
    "lab": {
        "1": {"code": "class Replica(Node):\n    pass", "passed": False, "hints": 1, "at": 1_700_000_000_000},
        "2": {"code": "a = 1", "passed": True, "hints": 0, "at": 1, "others": ["a = 2"]},
    },
}


@pytest.fixture
def clock() -> FakeClock:
    return FakeClock()


@pytest.fixture
def rooms(clock: FakeClock) -> Rooms:
    return open_rooms(Store(None), ours(), clock)


@pytest.fixture
def browser(rooms: Rooms) -> FlaskClient:
    """Return a test client that has opened the list of lessons."""
    app = web.create_app(rooms, ours())
    app.testing = True
    browser = app.test_client()
    browser.get("/lessons")
    return browser


def keep(browser: FlaskClient, document: object = WHOLE) -> Any:
    return browser.post("/progress", data=json.dumps(document)).get_json()


def fetch(browser: FlaskClient, code: object) -> Any:
    return browser.post("/progress/fetch", json={"code": code}).get_json()


def other(browser: FlaskClient) -> FlaskClient:
    """Return a test client for another device."""
    made = browser.application.test_client()
    made.get("/lessons")
    return made


# --- the routes ----------------------------------------------------------------------------------


def test_what_one_device_leaves_another_takes_along(browser: FlaskClient) -> None:
    """A code gives another device the same progress, however often it's used and however it's typed."""
    answer = keep(browser)
    assert answer["ok"]
    assert answer["days"] == KEPT_DAYS
    code = answer["code"]
    assert len(code) == 8
    assert set(code) <= set(LETTERS)
    phone = other(browser)
    for typed in (code, code.lower(), f" {code[:4]} {code[4:]} ", f"{code[:4]}-{code[4:]}"):
        assert fetch(phone, typed) == {"ok": True, "progress": WHOLE}
    assert keep(browser)["code"] != code


def test_letters_that_look_alike_are_left_out() -> None:
    """Codes use 32 letters and digits, without the look-alikes 0, 1, O and I."""
    assert len(set(LETTERS)) == 32
    assert not set("01OI") & set(LETTERS)


@pytest.mark.parametrize("code", ["", "ABC", "ABCDEFG0", "ABCDEFGHJ", "ABCDEFG'", "ÄBCDEFGH", "ABCDEFGİ"])
def test_what_cannot_be_a_code_is_told_so(code: str) -> None:
    """Text that can't be a code is refused with a reminder of the characters a code can have."""
    with pytest.raises(CommandRefused, match="never 0, O, 1 or I"):
        read_code(code)


def test_a_wrong_code_is_told_so(browser: FlaskClient) -> None:
    """An unknown or missing code is refused with an explanation."""
    answer = fetch(browser, "ABCDEFGH")
    assert not answer["ok"]
    assert "no progress under this code" in answer["error"]["says"]
    for odd in (None, 7, ["ABCDEFGH"], {}):
        assert "The field code is missing" in fetch(browser, odd)["error"]["says"]
    for body in ("", "[", "[" * 190, '"x"'):
        answer = browser.post("/progress/fetch", data=body).get_json()
        assert "The field code is missing" in answer["error"]["says"]


def test_a_code_is_good_for_some_days(browser: FlaskClient, clock: FakeClock, rooms: Rooms) -> None:
    """A code expires after a few days, and its progress is deleted when other progress is saved."""
    code = keep(browser)["code"]
    clock.now += KEPT_DAYS * DAY_SECONDS - 60
    assert fetch(browser, code)["ok"]
    clock.now += 61
    assert "codes expire" in fetch(browser, code)["error"]["says"]
    keep(browser)
    assert stored(rooms.store) == 1


def test_only_a_browser_of_ours_may_ask(rooms: Rooms, browser: FlaskClient) -> None:
    """A browser without our cookie can't save or fetch progress, so other sites can't either."""
    code = keep(browser)["code"]
    stranger = browser.application.test_client()
    for answer in (keep(stranger), fetch(stranger, code)):
        assert "doesn't know this browser" in answer["error"]["says"]


def test_a_document_that_is_too_large_is_refused(browser: FlaskClient) -> None:
    body = json.dumps(WHOLE)
    at_most = body + " " * (progress.DOCUMENT_BYTES_MAX - len(body))
    assert browser.post("/progress", data=at_most).get_json()["ok"]
    for more in (1, 2, 1_000_000):
        answer = browser.post("/progress", data=at_most + " " * more)
        assert "larger than 128 KiB" in answer.get_json()["error"]["says"]


def test_answers_are_kept_by_nobody_on_the_way(browser: FlaskClient) -> None:
    """Responses to saving and fetching progress are marked `no-store`."""
    for response in (
        browser.post("/progress", data=json.dumps(WHOLE)),
        browser.post("/progress/fetch", json={"code": "ABCDEFGH"}),
    ):
        assert response.cache_control.no_store


# --- the document --------------------------------------------------------------------------------


def changed(part: str, value: object) -> bytes:
    return json.dumps(WHOLE | {part: value}).encode()


@pytest.mark.parametrize(
    ("body", "says"),
    [
        (b"", "must be a JSON object"),
        (b"[]", "must be a JSON object"),
        (b"[" * 100_000, "must be a JSON object"),
        (b'{"version": 1, "version": 2}', "version"),
        (changed("version", 0), "The field version must be 1."),
        (changed("version", True), "version"),
        (changed("steps", {"one/look@1": {}}), "done is missing from the entry steps.one/look@1"),
        (changed("steps", {"one/look@1": STEP | {"prediction": "\ud800"}}), "prediction"),
        (json.dumps({"version": 2, "badges": []}).encode(), "from a newer version"),
        (changed("name", "Ada"), "The file has no field name"),
        (changed("steps", []), "steps"),
        (changed("steps", {"<b>": STEP}), "steps.<b>"),
        (changed("steps", {"one/look@1\n": STEP}), "steps"),
        (changed("steps", {"one/look@1": STEP | {"done": "yes"}}), "done"),
        (changed("steps", {"one/look@1": STEP | {"tries": -1}}), "tries"),
        (changed("steps", {"one/look@1": STEP | {"at": 1e300}}), "at"),
        (changed("steps", {"one/look@1": STEP | {"prediction": "x" * 201}}), "prediction"),
        (changed("steps", {"one/look@1": STEP | {"who": "Ada"}}), "who"),
        (changed("quizzes", {"one/look@1": QUIZ}), "quizzes"),
        (changed("quizzes", {"one/look@1#q": QUIZ | {"whys": {"x": "y" * 501}}}), "whys"),
        (changed("quizzes", {"one/look@1#q": QUIZ | {"whys": {f"x{i}": "" for i in range(21)}}}), "whys"),
        (changed("cases", {"shop": CASE | {"levels": {"ask": "boss"}}}), "levels"),
        (changed("plans", {"interview": PLAN | {"date": "soon"}}), "date"),
        (changed("drills", {"a b": DRILL}), "drills"),
        (changed("follow_ups", {"acks-all": {"had": True, "at": 1}}), "follow_ups"),
        (changed("drills", {f"d{i}": DRILL for i in range(1500)}), "larger than"),
        (b'{"version": 1, "steps": {}, "quizzes": {}, "drills": NaN}', "drills"),
    ],
)
def test_what_is_no_progress_is_refused(body: bytes, says: str) -> None:
    """Invalid progress is refused with the location of the error."""
    if says == "larger than":
        body = body + b" " * progress.DOCUMENT_BYTES_MAX
    with pytest.raises(CommandRefused, match=says):
        read_progress(body)


def places(value: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[Any, ...]]:
    for key in value if isinstance(value, dict) else range(len(value)) if isinstance(value, list) else ():
        yield (*path, key)
        yield from places(value[key], (*path, key))


def test_progress_is_taken_and_read_as_pydantic_would() -> None:
    """Each value of a whole document is replaced by values of every type, and then removed."""
    values = [None, 0, 2, -1, 0.5, 2**60, float("inf"), "", "é", "x" * 501, "2027-01-31", "staff", ["a"], {}]
    for (*path, last), value in product(places(WHOLE), [*values, ...]):
        document = json.loads(json.dumps(WHOLE))
        holder = reduce(getitem, path, document)
        holder[last] = value
        if value is ...:
            del holder[last]
        body, by_us, by_pydantic = json.dumps(document).encode(), None, None
        with suppress(CommandRefused):
            by_us = read_progress(body)
        with suppress(ValidationError):
            by_pydantic = ProgressFile.model_validate_json(body).model_dump_json()
            by_pydantic = re.sub(r',"(text|hard|mastered|others|blank)":null', "", by_pydantic)
        assert by_us == by_pydantic, (path, last, value)


# --- the codes -----------------------------------------------------------------------------------


def stored(store: Store) -> int:
    return int(store.database.connection.execute("SELECT count(*) FROM progress").fetchone()[0])


def test_the_oldest_makes_place(monkeypatch: pytest.MonkeyPatch) -> None:
    """Saving progress beyond the limit deletes the oldest, even if it was all saved at the same time."""
    monkeypatch.setattr(progress, "KEPT_MAX", 3)
    store = Store(None)
    codes = TransferStore(store)
    body = json.dumps(WHOLE).encode()
    codes = [codes.keep("me", body, 1000.0) for _ in range(5)]
    assert stored(store) == 3
    for code, is_kept in zip(codes, (False, False, True, True, True), strict=True):
        assert (store.kept_progress(code, 0) is not None) is is_kept


def test_who_is_too_fast_waits(clock: FakeClock) -> None:
    """Fetching progress is rate-limited for each visitor and for all visitors together."""
    codes = TransferStore(Store(None))

    def tries(visitor: str, at: float = 0.0) -> str:
        with pytest.raises(CommandRefused) as refused:
            codes.fetch(visitor, "ABCDEFGH", at)
        return str(refused.value)

    said = [tries("hasty") for _ in range(11)]
    assert ["too fast" in each for each in said] == [False] * 10 + [True]
    assert "too fast" not in tries("patient")
    assert "too fast" not in tries("hasty", 7.0)
    many = [tries(f"visitor {number}", 1000.0) for number in range(201)]
    assert ["too fast" in each for each in many] == [False] * 200 + [True]
    assert "too fast" not in tries("late", 1001.0)


def test_only_so_many_visitors_are_remembered(monkeypatch: pytest.MonkeyPatch) -> None:
    """The least recently active visitor is forgotten, so their limit starts anew. The others' limits hold."""
    monkeypatch.setattr(progress, "VISITORS_MAX", 3)
    monkeypatch.setattr(TransferStore, "VISITOR", replace(TransferStore.VISITOR, burst=1))
    codes = TransferStore(Store(None))

    def is_held_back(visitor: str) -> bool:
        with pytest.raises(CommandRefused) as refusal:
            codes.fetch(visitor, "ABCDEFGH", 0.0)
        return "too fast" in str(refusal.value)

    assert [is_held_back(each) for each in "abacd"] == [False, False, True, False, False]
    assert [is_held_back(each) for each in "ab"] == [True, False]


def test_it_survives_a_restart_and_an_older_file(tmp_path: Path) -> None:
    """Progress can be saved in a data folder from an older version, and it survives a restart."""
    secret = b"s" * 32
    with sqlite3.connect(tmp_path / "rooms.sqlite") as database:
        database.executescript("".join(MIGRATIONS[:2]) + "PRAGMA user_version = 2;")
        database.execute("INSERT INTO secret VALUES (?)", [secret])
    database.close()
    again = Store(tmp_path)
    code = TransferStore(again).keep("me", json.dumps(WHOLE).encode(), 1000.0)
    again.close()
    later = Store(tmp_path)
    assert json.loads(TransferStore(later).fetch("me", code, 2000.0)) == WHOLE
    assert later.secret() == secret
    later.close()


def test_nothing_says_whose_it_is(browser: FlaskClient, rooms: Rooms) -> None:
    """Stored progress has only a code, a time and a document, so it doesn't identify anyone."""
    keep(browser)
    columns = [row[1] for row in rooms.store.database.connection.execute("PRAGMA table_info(progress)")]
    assert columns == ["code", "kept_at", "document"]
