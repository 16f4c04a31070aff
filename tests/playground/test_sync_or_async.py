"""*Sync or async?* in each system, on its path and off it. Its sentences are held against the operations."""

import random
import re
from contextlib import suppress

import pytest

from server.cluster.commands import CommandRefused
from server.playground.recipes import TRADE_OFF
from server.systems.modes import MODES
from tests.support import tiers
from tests.support.playground import Player
from tests.support.traffic import SECOND, play, playground, story_commands


def story(system="textbook"):
    return Player(f"try-sync-or-async-{system}")


def checked_step(run):
    """Return the present step, having checked what it says about losses, OKs and waits."""
    step = run.next_step() or {"says": "", "action": None}
    writes = [each for each in run.account.operations.values() if each.is_mutation and each.is_acknowledged]
    silence_us = run.now_us - max((each.returned_us for each in writes), default=0)
    if "have stopped" in step["says"]:
        assert silence_us > SECOND
    if re.search("go on|still says OK|still get their|usually", step["says"]):
        assert silence_us < 3 * SECOND
    if found := re.search(r"usually .*?([\d.]+) (m?s)\b", step["says"]):
        *_, period = run.state["costs"]["periods"].values()
        in_mode = [each for each in writes if each.returned_us >= period["from_us"]]
        waits_us = [each.returned_us - each.called_us for each in in_mode]
        said_us = float(found[1]) * (SECOND if found[2] == "s" else 1000)
        assert 0.9 * min(waits_us) <= said_us <= 1.1 * max(waits_us)
    if found := re.search(r"lost (\d+)", step["says"]):
        assert 0 < int(found[1]) <= run.judges.lost_count
    return step


def follow(run, pause_seconds=0):
    """Press only the main button, and return the sentence of each step."""
    said, until_us = [], run.now_us + (120 + 10 * pause_seconds) * SECOND
    while not (step := checked_step(play(run, seconds=0.5))).get("is_last"):
        assert run.now_us < until_us, (said, step)
        if step["action"]:
            step = checked_step(play(run, seconds=pause_seconds))
            said.append(step["says"])
            play(run, *step["action"]["commands"], seconds=0)
    return [*said, step["says"]]


@pytest.mark.parametrize("system", TRADE_OFF.variants)
@pytest.mark.parametrize("pause_seconds", tiers.cases([0, 15], by_day=[0]))
def test_the_main_button_shows_a_loss_longer_waits_a_stop_and_its_end(system, pause_seconds):
    run = story(system).run
    said = " ".join(follow(run, pause_seconds))
    stop = "fell back to async" if system == "mysql" else "have stopped"
    assert re.search(f"lost {run.judges.lost_count} write.*is slow, and.*{stop}.*go on without", said)
    first, *_, strict, last = run.state["costs"]["periods"].values()
    assert 5 * first["wait_us"] < min(strict["wait_us"], last["wait_us"])
    assert strict["stopped_us"] > 2 * SECOND


@pytest.mark.parametrize("system", tiers.cases(TRADE_OFF.variants, by_day=["kafka"]))
@pytest.mark.slow
def test_slow_motion_leaves_a_minute_for_reading(system):
    player = story(system)
    while not (step := player.run.next_step() or {}).get("is_last"):
        assert player.wall < 60
        if step.get("action"):
            player.take_step()
        player.wait(0.5)


@pytest.mark.parametrize("ms", tiers.cases(range(1000, 2000, 148), by_day=[1000, 1148, 1296]))
def test_a_kill_at_any_moment_loses_a_write(ms):
    run = play(story().run, seconds=ms / 1000)
    assert play(run, "kill leader", seconds=5).judges.lost_count


def test_the_timeouts_of_a_failover_are_not_blamed_on_slow_links():
    run = play(play(story().run, seconds=7), "kill leader", seconds=0)
    causes = {play(run, seconds=0.5).state["traffic"]["demand"]["cause"] for _ in range(30)}
    assert causes == {"no-leader", None}


@pytest.mark.parametrize("system", TRADE_OFF.variants)
@pytest.mark.parametrize("seed", tiers.cases(range(4), by_day=[0]))
@pytest.mark.slow
def test_off_the_path_it_stays_true_and_its_buttons_work(system, seed):
    run, chance = story(system).run, random.Random(seed)
    modes = [[f'set {name} "{value}"' for name, value in each.values.items()] for each in MODES[system]]
    plain = ["kill leader", "kill C", "pause B", "restart A", "add D", "partition A client 1 | B C", "heal"]
    for _ in range(6):
        with suppress(CommandRefused):
            play(run, *chance.choice([*modes, *([line] for line in plain)]), seconds=0)
        if action := checked_step(play(run, seconds=chance.choice([1, 4, 7])))["action"]:
            checked_step(play(run, *action["commands"], seconds=4))


@pytest.mark.slow
def test_its_commands_alone_start_it_and_an_overload_gets_the_diagnosis():
    run = playground()
    before = run.simulation.settings
    play(run, *TRADE_OFF.variants["textbook"].setup, "set replication sync", seconds=4)
    assert run.next_step()["action"]["label"] == "Slow C down"
    assert play(run, "load reads 60/s by 2").next_step()["action"]["label"] == "Add a follower"
    play(run, *run.state["traffic"]["restore"], "load stop", "set replication async", seconds=0)
    assert run.simulation.settings == before
    assert "story" not in play(run, *story_commands(), seconds=1).state["traffic"]["demand"]


@pytest.mark.slow
def test_the_modes_differ_in_share_the_reads_too():
    totals = []
    for mode in ("async", "quorum"):
        run = play(playground(), *story_commands(), "set reads round-robin", f"set replication {mode}")
        totals.append(play(run, "kill leader", seconds=5).state["costs"]["total"])
    assert totals[0]["lost"] > totals[1]["lost"] == 0
    assert 3 * totals[0]["wait_us"] < totals[1]["wait_us"]
    assert totals[0]["stale"]


@pytest.mark.parametrize("system", ["textbook", "kafka"])
@pytest.mark.slow
def test_an_overload_starts_by_name_like_any_recipe(system):
    run = play(Player(f"try-overload-the-leader-{system}").run, seconds=6)
    assert run.state["traffic"]["demand"]["served"] == pytest.approx(50, rel=0.1)
    assert re.search("shard|partition", run.next_step()["action"]["label"])


def test_the_narration_does_not_tell_of_every_stale_read():
    run = story().run
    run.take_steps()
    run.advance(run.now_us + 10 * SECOND)
    told = [step for step in run.take_steps() if step["text"] and "answered" in step["text"]]
    assert 0 < len(told) < run.state["costs"]["total"]["stale"] / 2
