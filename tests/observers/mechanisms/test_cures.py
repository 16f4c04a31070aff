"""The card tells the mechanism of its result, and cures that."""

from server.runs.playground.cures import find_cure
from server.runs.playground.repairs import find_repair
from server.work import finish
from tests.support.walks import played


def card(cluster, script, **settings):
    """Return the card's result, its cure and its repair."""
    run = played(cluster, script, **{"send-delay": "0s"} | settings)
    result = run.card.shown
    return run.state["result"], finish(find_cure(run, result)), finish(find_repair(run, result))


def test_a_follower_left_behind_is_pointed_at_the_leader_and_gets_no_setting():
    result, cure, repair = card("postgresql", "kill A; promote B; 1; write x 2; 60; read x from C; 1")
    assert result["says"].endswith("C still followed A, the old primary, so x=2 never reached it.")
    assert (cure.label, repair["commands"]) == (None, ["rejoin C"])


def test_a_follower_that_has_been_repaired_gets_no_repair():
    assert card("postgresql", "kill A; promote B; 1; write x 2; 1; read x from C; 1; rejoin C; 9")[2] is None


def test_a_setting_that_would_hang_every_write_is_not_offered():
    script = "set failover manual; cut A B; write x 2; 1; kill A; promote B; 1"
    cure = card("textbook", script, nodes=2)[1]
    assert cure.label is None
    assert "a new write got no OK" in cure.says


def test_a_loss_names_the_safeguard_that_gave_way_and_gets_its_cure():
    script = "set rpl_semi_sync_source_enabled ON; partition A; write x 2; 15; kill A; promote B; rejoin C; 1"
    result, cure, _ = card("mysql", script)
    assert "fell back to asynchronous replication" in result["says"]
    assert cure.label == "semi-sync that waits for a day"


def test_a_write_that_every_running_node_has_is_not_called_lost():
    result = card("postgresql", "promote B; 1; kill B; write x 2 to A; 2")[0]
    assert "lost" not in result["title"] + result["says"]


def test_a_repair_that_erases_an_acknowledged_write_says_so_first():
    failover = "partition A; write x 2; 1; kill A; promote B; heal; rejoin C; restart A; rejoin A; 1"
    repair = card("postgresql", f"{failover}; write y 1 to B; 1; read y from A; 1")[2]
    assert repair["label"].startswith("Erase x=2, which got an OK, and re")


def test_a_cure_is_named_after_what_it_changes():
    script = "partition A; write x 2; 1; kill A; promote B; 1"
    local, named = {"synchronous_commit": "local"}, {"synchronous_standby_names": "ANY 1 (*)"}
    assert card("postgresql", script, **local, **named)[1].label == "synchronous_commit = on"
    later = f'set synchronous_standby_names "ANY 1 (*)"; {script}'
    assert card("postgresql", later, **local)[1].label == "synchronous_commit = on"
    both = "synchronous_standby_names = ANY 1 (*) and synchronous_commit = on"
    assert card("postgresql", script, **local)[1].label == both
