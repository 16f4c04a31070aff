"""Tests of `/healthz`, `/metrics`, the log and the graceful stop."""

from __future__ import annotations

import logging

import flask
import pytest
from prometheus_client.parser import text_string_to_metric_families

from server.hosts.web import app as web
from server.hosts.web.process.logs import FORMAT, PrivateFormatter
from server.hosts.web.process.metrics import PREFIX, RECENT_TICKS
from server.hosts.web.sockets import STOPPING
from server.teaching.rooms.catalogue import ours
from tests.support.rooms import Harness


@pytest.fixture
def site(harness: Harness) -> flask.Flask:
    return web.create_app(harness.rooms, ours())


def open_tab(site):
    browser = site.test_client()
    browser.get("/play").close()
    return site.extensions["socketio"].test_client(site, flask_test_client=browser)


def samples(site):
    """Return each metric by its name and its labels' values."""
    families = text_string_to_metric_families(site.test_client().get("/metrics").text)
    return {
        (each.name.removeprefix(PREFIX), *each.labels.values()): each.value
        for family in families
        for each in family.samples
    }


def test_a_healthy_server(site):
    answer = site.test_client().get("/healthz")
    assert answer.json == {"ok": True, "rooms": 0, "database": "ok", "lateness_ms": 0}
    assert answer.cache_control.no_store


def test_health_says_when_rooms_cannot_be_saved(site, harness):
    harness.rooms.store.close()
    harness.tick()
    answer = site.test_client().get("/healthz")
    assert answer.status_code == 503
    assert answer.json["database"] == "unusable"
    assert answer.json["error"]["says"] == "Rooms can't be saved: Cannot operate on a closed database."
    assert samples(site)["database_usable",] == 0


def test_lasting_lateness_is_unhealthy_but_a_slow_moment_is_not(site):
    metrics, browser = site.extensions["sockets"].metrics, site.test_client()
    metrics.note_tick(30)
    assert browser.get("/healthz").status_code == 200
    for _ in range(RECENT_TICKS):
        metrics.note_tick(1.5)
    answer = browser.get("/healthz")
    assert (answer.status_code, answer.json["lateness_ms"]) == (503, 1500)
    assert "1.5 s late" in answer.json["error"]["says"]
    assert samples(site)["tick_lateness_seconds_sum",] == 30 + 1.5 * RECENT_TICKS


def test_metrics_count_what_happened_and_quote_no_visitor(site):
    tab = open_tab(site)
    for name, payload in [("press", {"commands": ["write x 1"]}), ("press", {}), ("private-word", {})]:
        tab.emit(name, payload, callback=True)
    for path in ("/private-word", "/join/QXZW7"):
        site.test_client().get(path)
    found = samples(site)
    assert found["rooms",] == 1
    for labels in [("press", "ok"), ("press", "refused"), ("unknown", "refused")]:
        assert found[("message_seconds_count", *labels)] == 1
    assert found["http_responses_total", "/play", "200"] == 1
    assert found["http_responses_total", "unknown", "404"] == 1
    assert "private-word" not in str(found)
    assert "QXZW7" not in str(found)


def test_the_log_of_an_error_says_where_but_quotes_no_visitor(site, caplog):
    @site.get("/fails/<code>")
    def fails(code):
        try:
            return {}[code]
        except KeyError as problem:
            raise ValueError(code) from problem

    with caplog.at_level(logging.ERROR):
        assert site.test_client().get("/fails/QXZW7?name=QXZW7").status_code == 500
    logged = "\n".join(map(PrivateFormatter(FORMAT).format, caplog.records))
    assert "QXZW7" not in logged
    for part in ("GET /fails/<code>", "in fails", "KeyError\nThat led to", "ValueError"):
        assert part in logged


def test_a_stopping_server_finishes_what_it_began_and_begins_nothing(site, monkeypatch):
    sockets, tab = site.extensions["sockets"], open_tab(site)
    download = site.test_client().get("/language.json")  # Its last byte hasn't been sent.
    waits = []

    def sleep(seconds):
        waits.append(sockets.metrics.in_progress)
        if len(waits) == 3:
            download.close()

    monkeypatch.setattr(sockets.socketio, "sleep", sleep)
    sockets.finish(60)
    assert waits == [1, 1, 1, 0]
    assert tab.emit("press", {"commands": ["write x 1"]}, callback=True)["error"]["says"] == STOPPING


def test_a_stopping_server_plays_no_more(site, harness):
    """However many rooms it has, its last seconds are for answering and saving."""
    for number in range(5):
        harness.open(str(number), str(number))
    sockets = site.extensions["sockets"]
    sockets.finish(0)
    harness.clock.now += 0.4
    sockets.play()  # It returns.
    assert [room.run.now_us for room in harness.rooms.table.by_key.values()] == [0] * 5
