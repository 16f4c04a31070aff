"""What the page says after a failover: about the old leader's writes, and when no leader can follow."""

import pytest

from server.observers.mechanisms.losses import prospect
from server.runs.playground.cures import find_cure
from server.runs.run.rerun import Rerun
from server.runs.run.retiming import Retiming
from server.runs.run.scenario_reader import read_scenario
from server.runs.why import outcomes
from server.work import finish
from tests.support.mechanism_examples import scripted
from tests.support.presses import Visit, visit

PLAYGROUND = {
    "discovery": "connections", "staggered-timeouts": "on", "pre-vote": "on", "leader-wait": "60s",
    "send-delay": "500ms",
}  # fmt: skip
SPLIT = "partition A; wait 2s; promote B; rejoin C; wait 2s; write x 2; wait 3s"
REJOINED = f"{SPLIT}; heal; wait 2s; rejoin A; wait 10s"
LOST = "write x 2; wait until last_write.ok; kill A; wait 10s"
RETURNED = "kill A; wait 40s; restart A; wait 1s; write x 2 to A; wait 2s"
ISOLATED = "partition A; write x 2 to A; wait 60s"


def play(system, script, settings=None):
    usual = PLAYGROUND if system == "textbook" else {"send-delay": "2ms" if system == "mysql" else "1ms"}
    one = Visit(system, scripted(system, f"write x 1; wait 3s; {script}", usual | (settings or {})))
    one.mechanism()
    assert one.faults == []
    return one


def advice(one):
    return finish(find_cure(one.run, one.run.card.shown))


def test_mysql_keeps_an_errant_write():
    one = play("mysql", REJOINED)
    assert one.run.evaluate("store(A).x == 2")
    assert "as an errant transaction: following B doesn't erase it" in one.why()


@pytest.mark.parametrize(
    ("system", "script", "settings"),
    [
        *((system, SPLIT, {}) for system in ("postgresql", "mysql", "mariadb")),
        *(("postgresql", ISOLATED, {"patroni": "on", "use_pg_rewind": each}) for each in ("true", "false")),
        ("textbook", ISOLATED, {}),
        ("kafka", ISOLATED, {"acks": "1"}),
        ("redis", RETURNED, {}),
    ],
)
def test_the_forecast_for_an_old_leaders_write_comes_true(system, script, settings):
    run = play(system, script, settings).run
    write = run.judges.life(2)
    forecast = prospect(outcomes.context(run), write, run.account.leader())
    for line in ("heal", "rejoin A") if script == SPLIT else ("heal",):
        run.command(line)
    run.advance(run.now_us + 40_000_000)
    assert run.account.having(write) == {"kept": ["A"], "erased": []}[forecast.reason]


@pytest.mark.parametrize("system", ["postgresql", "mariadb"])
def test_a_write_after_the_takeover_is_not_told_as_before_it(system):
    why = play(system, REJOINED).why()
    assert "A had logged x=2, which B never got" in why
    assert "before" not in why


def test_a_discarded_write_is_explained_by_the_followers_rule():
    why = play("textbook", f"{LOST}; restart A; wait 5s").why()
    assert "A now follows B, and a follower's log has to match its leader's" in why


def test_a_broker_without_a_replica_still_counts_as_running():
    one = play("kafka", "kill A; wait 20s; kill B; wait 20s", {"replication-factor": 2})
    assert "C is running, but has no replica of this partition" in one.run.state["summary"]["text"]
    assert "no replica on C, and the cluster doesn't add one by itself" in one.why()


def test_a_diverged_standbys_stale_read_is_cured_by_patronis_rewind():
    read = "write x 3 to leader; wait 3s; read x from A; wait 3s"
    one = play("postgresql", f"{ISOLATED}; heal; wait 40s; {read}", {"patroni": "on"})
    assert advice(one).label == "use_pg_rewind"
    assert advice(play("postgresql", f"{REJOINED}; {read}")).says.startswith(
        "That isn't lag. It takes a repair"
    )


def test_an_inherited_entry_is_committed_with_one_of_the_new_term():
    script = "cut A C; cut A D; cut A E; write x 2; wait 1600ms; kill A; kill E; wait 20s"
    why = play("textbook", script, {"nodes": 5, "replication": "quorum"}).why()
    assert "B kept x=2 when it took over, and committed it with the first entry of its own term" in why


def test_a_write_to_a_replaced_master_is_at_risk_at_once():
    one = play("redis", RETURNED, {"leader-wait": "60s"})
    assert "x=2 is at risk" in one.card()
    assert "erased once the Sentinels make A copy B" in one.why()


def test_the_card_gives_the_rule_behind_the_summary():
    run = play("textbook", "kill A; wait 10s; kill B; wait 15s").run
    assert "2 of 3. No node can get that many votes now" in run.state["result"]["says"]
    assert run.state["result"]["says"] not in run.state["summary"]["text"]


@pytest.mark.parametrize("script", [LOST, "write x 2; wait until last_write.ok; read x from B; wait 3s"])
def test_the_cards_replay_times_its_commands_like_a_what_if(script):
    one = play("textbook", script)
    replay = read_scenario(advice(one).start.file, "replay")
    what_if = Retiming(one.run.scenario, Rerun(replay))
    finish(what_if.give(one.run.commands, ()))
    assert [each.at_us for each in replay.script[:3]] == [each.at_us for each in what_if.new.commands]


@pytest.mark.parametrize(
    "name",
    [
        "mysql: split, promote, write, heal, rejoin",
        "postgresql: split, promote, write, heal, rewind",
        "postgresql: write @ok, kill leader, promote, rewind and restart",
        "postgresql-waits: split, promote, write, heal, rejoin, rewind",
        "postgresql-waits: split, write @logged, cancel",
    ],
)
def test_the_repair_buttons_are_told_truly(name):
    one = visit(name)
    one.transcript()
    assert one.faults == []
