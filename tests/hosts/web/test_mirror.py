"""The server's copy of a browser's work, and the cookie that opens it."""

from __future__ import annotations

from pathlib import Path

import pytest
from flask.testing import FlaskClient

from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores import mirror_store
from server.hosts.web.stores.mirror_store import MirrorRequest, MirrorStore, Revision
from server.hosts.web.stores.store import Store
from server.hosts.web.sweeping import sweep
from server.simulator.cluster.commands import CommandRefused
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.transfer import DAY_SECONDS


@pytest.fixture
def mirrors(shared) -> MirrorStore:
    return MirrorStore(shared.open().database)


def send(mirrors, revision, parent=None, wall=0.0, visitor="ann", is_on=None, **changes):
    """Send changes. A revision is written `a1`: writer a, count 1."""
    own, seen = (each and Revision(each[0], int(each[1:])) for each in (revision, parent))
    return mirrors.sync(visitor, MirrorRequest(own, seen, changes, is_on), wall)


def copy_of(mirrors, visitor="ann", wall=0.0):
    return send(mirrors, "z0", visitor=visitor, wall=wall)["records"]


def test_a_writer_that_is_behind_gets_the_copy_and_changes_nothing(mirrors) -> None:
    assert send(mirrors, "a1", x="1", y="é\0") == {"is_on": True, "versions": [("a", 1)], "records": None}
    assert send(mirrors, "b1", x="2")["records"] == {"x": "1", "y": "é\0"}
    assert send(mirrors, "b2", "a1", x="2", y=None)["versions"] == [("a", 1), ("b", 2)]
    assert send(mirrors, "a2", "a1", x="3")["records"] == {"x": "2"}
    assert send(mirrors, "a3", "b2", x="3")["versions"] == [("b", 2), ("a", 3)]
    assert copy_of(mirrors) == {"x": "3"}
    assert send(mirrors, "a0", visitor="bob") == {"is_on": None, "versions": [], "records": None}


def test_a_lost_answer_costs_no_merge_and_a_late_request_undoes_nothing(mirrors) -> None:
    send(mirrors, "a1", x="1")
    send(mirrors, "a2", "a1", x="2")
    assert send(mirrors, "a3", "a1", x="3")["records"] is None
    assert send(mirrors, "a2", "a1", x="2")["records"] == {"x": "3"}


def test_a_copy_from_a_backup_is_handed_to_the_writer_that_is_ahead_of_it(mirrors) -> None:
    send(mirrors, "a1", x="1")
    assert send(mirrors, "a9", "a8", y="2")["records"] == {"x": "1"}


def test_a_change_that_another_worker_stores_meanwhile_is_not_overwritten(shared, monkeypatch) -> None:
    one, other = (MirrorStore(shared.open().database) for _ in range(2))
    monkeypatch.setattr(one, "_check_space", lambda *_: send(other, "b1", x="theirs"))
    assert send(one, "a1", x="ours")["records"] == {"x": "theirs"}


def test_the_switch_removes_the_copy_and_stops_the_copying(mirrors, shared) -> None:
    send(mirrors, "a1", x="secret")
    assert send(mirrors, "a1", "a1", is_on=True)["versions"] == [("a", 1)]
    assert not send(mirrors, "a1", "a1", is_on=False)["is_on"]
    assert not send(mirrors, "b1", x="secret")["is_on"]
    assert "secret" not in str(shared.sql("SELECT * FROM mirror"))
    assert send(mirrors, "a1", is_on=True) == {"is_on": True, "versions": [], "records": None}


@pytest.mark.parametrize("removal", [{"is_on": False}, {"x": None}])
def test_what_is_removed_from_a_copy_is_gone_from_the_files(tmp_path: Path, removal) -> None:
    store = Store(tmp_path)
    send(MirrorStore(store.database), "a1", x="zebra " * 2000)
    send(MirrorStore(store.database), "a2", "a1", **removal)
    assert not any(b"zebra" in each.read_bytes() for each in tmp_path.glob("rooms.*"))
    store.close()


def test_the_hourly_sweep_deletes_an_expired_copy() -> None:
    app = create_app(open_rooms(store := Store(None), ours()), ours())
    send(MirrorStore(store.database), "a1", x="1")
    sweep(app)
    assert copy_of(MirrorStore(store.database)) is None


def test_a_copy_expires_200_days_after_its_last_use(mirrors) -> None:
    for visitor in ("ann", "bob"):
        send(mirrors, "a1", visitor=visitor, x="1")
    send(mirrors, "a1", "a1", wall=150 * DAY_SECONDS)  # Only a visit, without a change.
    mirrors.forget_expired(350 * DAY_SECONDS)
    assert (copy_of(mirrors, "ann"), copy_of(mirrors, "bob")) == ({"x": "1"}, None)


def test_a_full_store_refuses_large_copies_first_and_always_takes_a_deletion(mirrors, monkeypatch) -> None:
    for name, value in {"COPY_BYTES_MAX": 700, "STORED_BYTES_MAX": 700, "SMALL_COPY_BYTES": 200}.items():
        monkeypatch.setattr(mirror_store, name, value)
    with pytest.raises(CommandRefused, match="Your work is larger than"):
        send(mirrors, "a1", x="." * 700)
    send(mirrors, "a1", x="." * 550, y="1")
    with pytest.raises(CommandRefused, match="no space"):
        send(mirrors, "a1", visitor="bob", x="." * 300)
    send(mirrors, "a1", visitor="bob", x="." * 150)
    with pytest.raises(CommandRefused, match="no space"):
        send(mirrors, "a1", visitor="cy", x="1")
    send(mirrors, "a2", "a1", x=None)
    assert copy_of(mirrors) == {"y": "1"}


def browser_of(store: Store) -> FlaskClient:
    return create_app(open_rooms(store, ours()), ours()).test_client(use_cookies=False)


def cookie_from(browser: FlaskClient, cookies: dict[str, str], **headers: str) -> tuple[str, str]:
    sent = "; ".join(map("=".join, cookies.items()))
    header = browser.get("/lessons", headers={"Cookie": sent, **headers}).headers["Set-Cookie"]
    name, _, value = header.partition(";")[0].partition("=")
    return name, value


def test_the_route_needs_the_cookie_and_names_what_is_wrong() -> None:
    browser = browser_of(Store(None))
    body = {"revision": {"writer": "a", "count": 1}, "changes": {"path": "all"}}
    assert "doesn't know this browser" in browser.post("/mirror", json=body).json["error"]["says"]
    headers = {"Cookie": "=".join(cookie_from(browser, {}))}
    assert browser.post("/mirror", json=body, headers=headers).json["versions"] == [["a", 1]]
    for data, says in (
        ("{", "single JSON object"),
        ('{"revision": {"writer": "a", "count": 2}, "changes": {"path": "\\ud800"}}', "changes"),
        ("." * (mirror_store.COPY_BYTES_MAX + 9), "larger than 4 MiB"),
    ):
        assert says in browser.post("/mirror", data=data, headers=headers).json["error"]["says"]


def test_servers_on_one_host_leave_each_others_cookies_alone(tmp_path: Path) -> None:
    stores = [Store(tmp_path / "one"), Store(tmp_path / "two"), Store(None)]
    cookies: dict[str, str] = {}
    for store in stores:
        cookies.update([cookie_from(browser_of(store), cookies)])
    assert len(cookies) == 3
    assert dict(cookie_from(browser_of(store), cookies) for store in stores) == cookies
    # Each start without a data folder takes the last one's name, so a browser's cookies don't pile up.
    assert cookie_from(browser_of(Store(None)), cookies)[0] == list(cookies)[2]
    for store in stores:
        store.close()


def test_the_cookie_lasts_200_days_and_stays_under_a_proxys_prefix() -> None:
    response = browser_of(Store(None)).get("/lessons", headers={"X-Forwarded-Prefix": "/replication"})
    assert f"Max-Age={200 * 24 * 3600};" in response.headers["Set-Cookie"]
    assert "Path=/replication;" in response.headers["Set-Cookie"]
