"""Design cases: their files, their check, their pages, and the cases that we ship."""

from __future__ import annotations

import io
import re
from pathlib import Path

import pytest

from server.observers.language import parse
from server.simulator.cluster import Simulation
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import OperationEnded, OperationStarted
from server.teaching.lessons.cases.documents import document
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.cases.play import CaseRun
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.cases.schema import CaseDocument
from server.teaching.lessons.check import command
from server.teaching.lessons.check.cases import CaseCheck, check_case
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import ours
from tests.support.cases import SMALL_CASE, case_in, finished, write_case
from tests.support.web_client import browser_of
from tests.support.wire_types import misfits

OBVIOUS = {"place": "two", "mode": "majority"}


def line_of(text: str) -> int:
    return SMALL_CASE[: SMALL_CASE.index(text)].count("\n") + 1


def checked(path: Path) -> tuple[int, str]:
    out = io.StringIO()
    return check_case(ours().library, load_case(path), out, is_strict=False)[1], out.getvalue()


def test_a_new_case_passes_its_check(tmp_path: Path) -> None:
    out = io.StringIO()
    assert command.main("new", [Path("cases/04-mine")], tmp_path, out) == command.GREEN
    assert command.main("check", [tmp_path / "cases/04-mine.yaml"], None, out) == command.GREEN
    assert "✓ 04-mine.yaml: 2 designs in 8 runs, 1 within the limits" in out.getvalue()
    assert "warning" not in out.getvalue()


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("version: 1", "version: 99", "Upgrade it"),
        ("minutes: 10", "minuets: 10", "no such field here"),
        ("- id: mode", "- id: lost", "Choose another name"),
        ("replication: async", "replication: fast", "async"),
        ("load writes 50/s", "load writes fifty", "fifty"),
        ("wait until confirmed > 5", "wait until confirmd > 5", "confirmed"),
        ("value: p99 }", "value: lost }", "estimates a time"),
        ("value: down, draw: bar", "value: down, limit: 5", "must be a time"),
        ("limit: 0, fact: loss", "limit: 0, fact: lose", "isn't one of loss"),
        ("{ down: outage }", "{ p99: lost }", "Rename one"),
        ("say: A is gone.", "say: A is gone for {down}.", "no fact called"),
        ("say: A is gone.", "say: A is gone for {lost.", "isn't paired"),
        ("say: A is gone.", "when: lost > 0\n      say: A is gone.", "Use the choices: mode"),
        ('{ say: "Nothing', '{ when: lost == 0, say: "Nothing', "Remove its `when`"),
        ("when: mode == alone", "when: mode == async", "Use majority, alone"),
        ("skill: fail\n    when", "skill: fall\n    when", "isn't one of fail"),
    ],
)
def test_a_mistake_names_its_file_line_and_cure(tmp_path: Path, old: str, new: str, says: str) -> None:
    with pytest.raises(CommandRefused) as refusal:
        load_case(write_case(tmp_path, old, new))
    assert str(refusal.value).startswith(f"09-small.yaml, line {line_of(old)}")
    assert says in str(refusal.value)


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("that: lost > 0", "that: lost == 0", "'lost == 0' doesn't hold. Design: mode alone."),
        ("within 30s", "within 1s", "never came true"),
        ("kill A,", "kill H,", "'kill H' is refused: "),
        ("say: A is gone.", "say: Now {leader} leads.", "leader has no value here"),
    ],
)
def test_the_check_finds_what_only_a_run_shows(tmp_path: Path, old: str, new: str, says: str) -> None:
    failures, printed = checked(write_case(tmp_path, old, new))
    assert failures
    assert any(says in line and f"line {line_of(old)}:" in line for line in printed.splitlines())


def test_the_check_counts_probes_and_warns_of_what_is_unused(tmp_path: Path) -> None:
    failures, printed = checked(write_case(tmp_path, "probes_count: 1", "probes_count: 2"))
    assert failures == 1
    assert "fewer than 2 probes fit" in printed
    assert "Design: mode majority." in printed
    failures, printed = checked(write_case(tmp_path, "    when: lost > 0\n    ask", "    ask"))
    assert failures == 0
    assert "warning: no design is asked the probe price" in printed


@pytest.mark.parametrize(("field", "typo"), [("title", "titel"), ("probes", "probs")])
def test_a_misspelt_field_is_found_at_its_line(tmp_path: Path, field: str, typo: str) -> None:
    lines = write_case(tmp_path, f"{field}:", f"{typo}:").read_text(encoding="utf-8").splitlines()
    line = next(number for number, text in enumerate(lines, 1) if text.startswith(typo))
    (broken,) = Library([tmp_path]).broken
    assert f"line {line}, case.{typo}: " in broken.says
    assert f"Did you mean {field}" in broken.says


def test_a_broken_case_says_why_and_the_rest_still_serves(tmp_path: Path) -> None:
    write_case(tmp_path).rename(tmp_path / "cases/01-good.yaml")
    write_case(tmp_path, "title:", "titel:")
    browser = browser_of(Library([tmp_path]))
    index = browser.get("/interview").text
    assert re.findall(r'data-task="case/(\w+)"', index) == ["good"]
    assert "09-small.yaml" in index
    assert misfits(case_in(browser.get("/interview/cases/good").text), CaseDocument) == []
    assert "09-small.yaml, line" in browser.get("/interview/cases/small").text
    assert browser.get("/interview/cases/other").status_code == 404
    write_case(tmp_path)
    assert case_in(browser.get("/interview/cases/small").text)["title"] == "Small"


@pytest.mark.slow
def test_the_obvious_ticket_shop_really_sells_those_seats_again() -> None:
    """Offer every confirmed seat again, on condition that it's free, and count the second sales."""
    case = ours().library.find_case("ticket-shop")
    choices = document(ours().library, case)["choices"]
    assert [each["id"] for each in choices if each["is_placement"]] == ["place"]
    run = CaseRun(case, CaseRequest(case.id, "break", OBVIOUS, finish=True))
    for _ in run.catch_up(finish=True):
        pass
    simulation = run.simulation
    assert isinstance(simulation, Simulation)
    assert run.report["outcome"] is not None
    seats = {each.operation: each.key for each in simulation.trace if isinstance(each, OperationStarted)}
    ended = (each for each in simulation.trace if isinstance(each, OperationEnded))
    sold, first = (
        sorted({seats[each.operation] for each in ended if each.outcome == "ok"}),
        len(simulation.trace),
    )
    for seat in sold:
        simulation.execute(parse(f"cas {seat} none again"))  # type: ignore[arg-type]
        simulation.run_until(simulation.now_us + 10_000)
    again = [
        each for each in simulation.trace[first:] if isinstance(each, OperationEnded) and each.outcome == "ok"
    ]
    assert len(again) == run.report["outcome"]["results"][2]["value"] > 0


def test_the_holders_are_those_of_the_last_write_before_the_crash(tmp_path: Path) -> None:
    case = load_case(write_case(tmp_path, "cut A B, cut A C, wait 200ms", "cut A B, wait 500ms"))
    run = CaseRun(case, CaseRequest(case.id, "break", finish=True))
    for _ in run.catch_up(finish=True):
        pass
    assert run.report["holders"] == ["A", "C"]


@pytest.mark.slow
@pytest.mark.parametrize("name", ours().library.design_cases)
def test_the_default_design_of_a_shipped_case_holds(name: str) -> None:
    case = ours().library.find_case(name)
    check = CaseCheck(case)
    check.play([case.completed({})])
    assert check.faults == {}
    assert check.outcomes[0][1]["holds"]


@pytest.mark.night
@pytest.mark.parametrize("name", ours().library.design_cases)
def test_every_design_of_a_shipped_case_passes_the_check(name: str) -> None:
    out, library = io.StringIO(), ours().library
    assert check_case(library, library.find_case(name), out, is_strict=True)[1] == 0, out.getvalue()


@pytest.mark.parametrize(
    ("name", "is_full"), [("ticket-shop", True), ("comments", True), ("bank-transfers", False)]
)
def test_a_case_opens_on_traffic_that_gives_no_design_away(name: str, is_full: bool) -> None:
    run = finished(ours().library.design_cases[name], "today", {})
    assert run.report["caption"]
    assert "regions" not in run.state
    assert {each["kind"] for each in run.state["traffic"]["flows"]} == {"write", "read"}
    assert (run.state["nodes"]["A"]["requests_waiting"] > 50) == is_full


def test_a_short_estimate_has_measured_flows() -> None:
    traffic = finished(ours().library.design_cases["ticket-shop"], "estimate", {}).state["traffic"]
    assert not traffic["samples"]
    assert [each["rate"] for each in traffic["flows"]] == pytest.approx([2000] * 5, rel=0.15)
