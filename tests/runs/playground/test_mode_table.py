"""The table of modes: its cells, its fairness, and the conditions in its words."""

from dataclasses import replace
from functools import cache

import pytest

from server.runs.playground.mode_table import RowPlay, table_of, tables
from server.simulator.systems import TEXTBOOK
from server.simulator.systems.modes import MODES
from server.work import finish

NO_MORE, FRESH = "Kept: but without A, no more OKs", "Fresh: only because C applies it at once"
LOST, GAVE_UP = "Lost: after its OK", "No OK: you gave up, but it may still count"
CELLS = {
    "textbook": {
        "healthy": ["0.2 s", "1.1 s", "1.1 s"],
        "leader-dies": [LOST, "Kept", NO_MORE],
        "slow": ["0.2 s", "1.1 s", "2.7 s"],
        "read": ["Stale", "Stale", FRESH],
        "follower-dies": ["0.2 s", "1.1 s", GAVE_UP],
    },
    "postgresql": {
        "healthy": ["1.1 ms", "72 ms", "72 ms"],
        "leader-dies": [LOST, "Kept", NO_MORE],
        "slow": ["1.1 ms", "72 ms", "0.8 s"],
        "read": ["Stale", "Stale", FRESH],
        "follower-dies": ["1.1 ms", "72 ms", "No OK: it's still waiting, and may still count"],
    },
    "mysql": {
        "healthy": ["1.3 ms", "72 ms", "72 ms"],
        "leader-dies": [LOST, "Kept", "Kept: but it then falls back to async"],
        "slow": ["1.3 ms", "72 ms", "0.8 s"],
        "read": ["Stale", "Stale", FRESH],
        "follower-dies": ["1.3 ms", "72 ms", "10 s: then it fell back to async"],
    },
    "kafka": {
        "healthy": ["0.6 ms", "71 ms", "71 ms"],
        "leader-dies": [LOST, "Kept", NO_MORE],
        "slow": ["0.6 ms", "0.8 s", "0.8 s"],
        "read": ["Stale: hidden until C has it too", "Fresh", "Fresh"],
        "follower-dies": ["0.6 ms", "9.1 s: C left the ISR, then 71 ms", GAVE_UP],
    },
}
ROWS = [(system, row) for system, rows in CELLS.items() for row in rows]


def stopped(system, name, more_faults=()):
    """Return a row whose clusters have stopped at their results."""
    table = table_of(system)
    row = next(each for each in table.rows if each.id == name)
    return played(RowPlay(table, replace(row, fault=[*row.fault, *more_faults])))


def played(play):
    for _ in range(2):
        while play.lanes.step():
            pass
        play.begin()
    return play


def texts(play):
    return [": ".join(filter(None, (each["text"], each["note"]))) for each in finish(play.cells())]


@cache
def at_rest(system, name):
    return stopped(system, name)


def test_every_table_is_covered():
    assert {system: [row.id for row in table.rows] for system, table in tables().items()} == {
        system: list(rows) for system, rows in CELLS.items()
    }


@pytest.mark.parametrize(("system", "name"), ROWS)
def test_the_cells_are_what_the_sentences_speak_of(system, name):
    assert texts(stopped(system, name)) == CELLS[system][name]


@pytest.mark.parametrize(("system", "name"), ROWS)
def test_all_clusters_get_the_same_commands_and_differ_only_in_their_mode(system, name):
    runs = at_rest(system, name).runs
    first, *others = ([each.text for each in run.commands] for run in runs)
    assert others == [first, first]
    assert [run.notice for run in runs] == [None] * 3
    differing = {
        setting
        for run in runs
        for setting in run.scenario.settings.items() ^ runs[0].scenario.settings.items()
    }
    assert {setting for setting, _ in differing} <= {name for mode in MODES[system] for name in mode.values}


@pytest.mark.parametrize(("system", "name"), ROWS)
def test_a_vote_has_exactly_one_right_option(system, name):
    row = next(each for each in table_of(system).rows if each.id == name)
    assert list(row.options).count(at_rest(system, name).counted()) == 1


@pytest.mark.parametrize("system", CELLS)
def test_each_leader_dies_at_its_own_ok_and_b_takes_over(system):
    for run in at_rest(system, "leader-dies").runs:
        write = run.state["operations"]["2"]
        (killed_us,) = [each.at_us for each in run.commands if each.text == "kill A"]
        assert (write["outcome"], write["returned_us"], run.evaluate("leader")) == ("ok", killed_us, "B")


@pytest.mark.parametrize("system", CELLS)
def test_a_cluster_stops_with_its_evidence(system):
    def holders(name):
        return [
            "".join(node for node in "ABC" if run.evaluate(f"log({node}).writes") == 2)
            for run in at_rest(system, name).runs
        ]

    assert holders("healthy") == ["A", "ABC", "ABC"]
    assert holders("slow") == ["A", "ABC" if system == "kafka" else "AB", "ABC"]


@pytest.mark.parametrize(
    ("system", "cure"),
    [
        ("textbook", "set level applied"),
        ("postgresql", "set synchronous_commit remote_apply"),
        ("mysql", None),
    ],
)
def test_a_fresh_read_needs_the_condition_that_its_sentence_gives(system, cure):
    assert texts(stopped(system, "read", ["set apply 2s on C"]))[2] == "Stale"
    if cure:
        assert texts(stopped(system, "read", ["set apply 2s on C", cure]))[2] == FRESH


def test_a_write_without_an_ok_counts_once_c_is_back():
    run = stopped("textbook", "follower-dies").runs[2]
    run.command("restart C")
    for _ in range(200):
        run.step_cluster()
    assert run.evaluate("store(C).x") == "2"


@pytest.mark.parametrize("system", [each for each in CELLS if each != "textbook"])
def test_a_heading_names_its_clusters_real_settings(system):
    for column, mode in zip(table_of(system).columns, MODES[system], strict=True):
        for setting in column["about"].split(", "):
            name, value = (each.strip(" '") for each in setting.split("="))
            assert mode.values[name] == value


@pytest.mark.parametrize("name", CELLS["kafka"])
def test_kafkas_usual_choice_matches_the_middle_column(name):
    table = table_of("kafka")
    row = next(each for each in table.rows if each.id == name)
    middle = table.lanes[1]
    play = played(RowPlay(replace(table, lanes=[middle, {**middle, "min-in-sync": 2}]), row))
    assert texts(play) == [CELLS["kafka"][name][1]] * 2


def test_the_textbooks_links_are_quicker_than_the_playgrounds():
    settings = at_rest("textbook", "healthy").runs[0].state["settings"]
    assert settings["latency"] < TEXTBOOK.defaults.latency_us
    assert settings["client-latency"] < TEXTBOOK.defaults.client_latency_us
