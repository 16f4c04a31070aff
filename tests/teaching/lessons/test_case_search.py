"""The search of a design case: what holds is told apart from what held in one run."""

from __future__ import annotations

import io
from pathlib import Path
from typing import Any

import pytest

from server.runs.explore import losses
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from server.teaching.lessons.cases.loader import load_case
from server.teaching.lessons.cases.play import CaseRun, search_of
from server.teaching.lessons.cases.records import DesignCase
from server.teaching.lessons.cases.requests import CaseRequest
from server.teaching.lessons.check.cases import check_case
from server.teaching.lessons.library import Library
from server.teaching.lessons.lookup import find_case
from server.teaching.rooms.catalogue import ours
from tests.support.cases import PROBE_WITH_RUN, SMALL_CASE, finished, write_case
from tests.support.web_client import browser_of

LUCKY = ("cut A B, cut A C, wait 200ms, kill A,", "load stop, wait 1s, kill A,")
"""The leader dies when everything has been copied, so no design loses anything in the break."""
SEARCH = SMALL_CASE[SMALL_CASE.index("search:\n") : SMALL_CASE.index("probes_count")]
ALONE = {"mode": "alone"}
HELD = {"trials_count": 2, "faults": ["the leader is cut off"], "breach": None}


def outcome_of(case: DesignCase, design: dict[str, str]) -> Any:
    return finished(case, "break", design).report["outcome"]


def result_of(outcome: Any, label: str) -> Any:
    return next(each for each in outcome["debrief"]["results"] if label in each["label"])


def printed_by_check(path: Path) -> str:
    out = io.StringIO()
    check_case(ours().library, load_case(path), out, is_strict=False)
    return out.getvalue()


def test_a_lucky_run_holds_nothing_and_the_run_that_breaks_it_plays(tmp_path: Path) -> None:
    case = load_case(write_case(tmp_path, *LUCKY))
    outcome = outcome_of(case, ALONE)
    lost = result_of(outcome, "lost")
    assert (lost["ok"], outcome["holds"]) == (True, False)
    assert outcome["verdict"].startswith("That was luck.")
    breach = lost["finding"]["breach"]
    assert breach["fault"] == "A is cut off from B and C."
    shown = finished(case, "trial", ALONE, trial=breach["trial"])
    assert len(shown.report["steps"]) == breach["steps_count"] == 2
    assert str(shown.judges.lost_count) == breach["text"] != "0"

    outcome = outcome_of(case, {"mode": "majority"})
    assert outcome["holds"]
    assert result_of(outcome, "lost")["finding"] == HELD
    assert outcome["debrief"]["tried"]["faults"] == ["the leader is cut off"]


@pytest.mark.slow
def test_a_limit_names_the_faults_under_which_it_was_measured() -> None:
    case = find_case(ours().library, "comments")
    debrief = outcome_of(case, {})["debrief"]
    faults = {each["label"]: each["finding"]["faults"] for each in debrief["results"]}
    assert faults["to reload in Asia"] == ["an ordinary evening"]
    assert faults["confirmed comments lost"] == debrief["tried"]["faults"]


def test_a_step_of_a_trial_is_played_only_if_its_condition_holds_by_then(tmp_path: Path) -> None:
    last = '      say: "{leader} leads now."\n'
    more = "    - { when: lost > 0, do: [wait 1s], say: Gone. }\n"
    more += "    - { when: lost > 999, do: [wait 1s], say: No. }\n"
    path = write_case(tmp_path, last, last + more)
    said = {
        mode: [
            each["say"]
            for each in finished(load_case(path), "trial", {"mode": mode}, trial=0).report["steps"]
        ]
        for mode in ("alone", "majority")
    }
    assert (said["alone"][2:], said["majority"][2:]) == (["Gone."], [])
    assert printed_by_check(path).count("warning: no trial plays this") == 1


def test_a_write_that_is_still_on_its_way_is_no_breach(tmp_path: Path) -> None:
    case = load_case(write_case(tmp_path, "partition A, load writes 2/s", "wipe A, load stop"))
    assert finished(case, "trial", ALONE, trial=0, step=0).judges.lost_count > 0
    assert result_of(outcome_of(case, ALONE), "lost")["finding"] == HELD


def test_a_trial_that_goes_wrong_counts_for_nothing_and_fails_the_check(tmp_path: Path) -> None:
    path = write_case(tmp_path, "partition A,", "kill H,")
    assert "finding" not in result_of(outcome_of(load_case(path), {}), "lost")
    assert "'kill H' is refused" in printed_by_check(path)


def test_the_check_says_what_rests_on_one_run(tmp_path: Path) -> None:
    path = write_case(tmp_path, "value: down, draw", "value: down, limit: 1min, draw")
    assert "warning: no trial measures down." in printed_by_check(path)
    text = SMALL_CASE.replace(SEARCH, "").replace("worst_lost", "lost")
    path.write_text(text, encoding="utf-8")
    assert "warning: one run can't show that a design keeps this limit." in printed_by_check(path)
    assert "tried" not in outcome_of(load_case(path), {})["debrief"]
    path = write_case(tmp_path, "    holders:", "    default: alone\n    holders:")
    assert "warning: the default design breaks a limit." in printed_by_check(path)


def test_the_check_finds_a_design_that_is_praised_although_it_breaks_a_limit(tmp_path: Path) -> None:
    for condition, is_found in (("lost > 0", True), ("worst_lost > 0", False)):
        opening = f"opening: [{{ when: {condition}, say: It lost orders. }}, {{ say: It held. }}]"
        path = write_case(tmp_path, *LUCKY)
        text = path.read_text("utf-8").replace("opening: Here's how it went.", opening)
        path.write_text(text.replace("that: lost > 0", "that: worst_lost > 0"), "utf-8")
        assert ("gets the same `opening` as one that holds" in printed_by_check(path)) == is_found


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("[0s, 400ms]", "[0s, soon]", "'soon' isn't a time"),
        (
            "[0s, 400ms]",
            f"[{', '.join(['1s'] * 70)}]\n  before: [&b {{name: b, do: [wait 1s], say: b}}, *b]",
            "210 trials",
        ),
        ("say: A is cut off from", "when: lost > 0\n      say: A is cut off from", "Use the choices"),
        ("say: A is gone.", "say: A is gone. {worst_lost}", "no fact called"),
    ],
)
def test_a_mistake_in_a_search_is_explained(tmp_path: Path, old: str, new: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=says):
        load_case(write_case(tmp_path, old, new))


@pytest.mark.parametrize("trial", [None, 2])
def test_a_trial_that_does_not_exist_is_refused(tmp_path: Path, trial: int | None) -> None:
    with pytest.raises(CommandRefused, match="2 trials"):
        CaseRun(load_case(write_case(tmp_path)), CaseRequest("small", "trial", trial=trial))


def test_a_page_can_have_a_design_searched_ahead(tmp_path: Path) -> None:
    write_case(tmp_path)
    library = Library([tmp_path])
    browser = browser_of(library)
    answer = browser.get("/interview/cases/small/search.json?design=alone").get_json()
    assert answer == {"ok": True, "trials_count": 2}
    case = library.find_case("small")
    assert search_of(case, ALONE).is_over
    assert not search_of(case, {"mode": "majority"}).is_over
    refusal = browser.get("/interview/cases/small/search.json?design=other").get_json()
    assert "no option called other" in refusal["error"]["says"]
    assert browser.get("/interview/cases/other/search.json").status_code == 404


def test_an_outage_can_begin_before_the_first_answer(tmp_path: Path) -> None:
    case = load_case(write_case(tmp_path, "do: [load writes 50/s, wait 1s]", "do: [read x, wait 1s]"))
    tally = finished(case, "break", {}).facts().tally
    assert tally.outage_us("writes") > 2 * SECOND


@pytest.mark.slow
def test_the_shop_does_not_praise_asynchronous_replication_for_one_lucky_night() -> None:
    design = {"place": "one", "mode": "alone", "who": "person", "map": "central"}
    outcome = outcome_of(ours().library.find_case("ticket-shop"), design)
    for label in ("p99", "lost", "twice"):
        assert result_of(outcome, label)["ok"]
        assert result_of(outcome, label)["finding"]["breach"]
    assert "luck" in outcome["debrief"]["opening"]
    assert outcome["probes"][0]["id"] == "only-leader"


@pytest.mark.slow
@pytest.mark.parametrize(("who", "can_lose"), [("patroni", True), ("strict", False)])
def test_the_bank_agrees_with_the_search_of_a_pasted_configuration(who: str, can_lose: bool) -> None:
    """Both use `ANY 1 (b, c)`, and lose nothing in the case's own run."""
    run = finished(ours().library.find_case("bank-transfers"), "break", {"who": who})
    lost = result_of(run.report["outcome"], "lost")
    assert (lost["ok"], lost["finding"]["breach"] is not None) == (True, can_lose)
    settings = run.scenario.first_settings
    for plan in losses.plans(3, True):
        attempt = losses.LossAttempt(settings, 60 * SECOND)
        if plan.fault_count == 1:
            list(attempt.play(plan))
        if attempt.is_lost:
            break
    assert attempt.is_lost == can_lose


@pytest.mark.slow
def test_a_retry_at_the_bank_finds_a_transfer_that_a_failover_then_loses() -> None:
    report = finished(ours().library.find_case("bank-transfers"), "probe", {}, probe="cancel").report
    assert [each["value"] for each in report["experiment"]["results"]] == [1, 1]


def test_a_loss_under_a_light_load_is_given_at_the_cases_own_rate(tmp_path: Path) -> None:
    """The reference is the same trial, played at the full rate."""
    full = load_case(write_case(tmp_path, "partition A, load writes 2/s", "partition A, load writes 50/s"))
    played = finished(full, "trial", ALONE, trial=0).judges.lost_count
    case = load_case(write_case(tmp_path, "minutes: 10", "minutes: 10\nwrite_rate: 50"))
    lost = result_of(outcome_of(case, ALONE), "lost")
    word, count = lost["finding"]["breach"]["text"].split()
    assert (word, int(count)) == ("about", pytest.approx(played, rel=0.25))
    assert lost["text"] == str(finished(case, "break", ALONE).judges.lost_count)


def test_the_check_finds_a_limit_that_only_a_probe_breaks(tmp_path: Path) -> None:
    limit = "      results: [{ label: for an order, value: took, limit: 100ms }]\n    answer:"
    path = write_case(tmp_path, "probes:\n", PROBE_WITH_RUN.replace("    answer:", limit))
    assert "holds although it breaks this probe's limit" in printed_by_check(path)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "design", "label"),
    [("bank-transfers", {"balance": "copy"}, "old balances"), ("comments", ALONE, "comments lost")],
)
def test_a_requirement_counts_without_its_probe(name: str, design: dict[str, str], label: str) -> None:
    outcome = outcome_of(ours().library.find_case(name), design)
    assert not outcome["holds"]
    assert result_of(outcome, label)["ok"] is not False
    assert result_of(outcome, label)["finding"]["breach"]
