"""The tool with which every side run is played: its copies, its conditions and its budget."""

import pytest

from server.runs.run.branches import TimedCommand
from server.runs.run.rerun import Rerun
from server.runs.run.run import BATCH_STEPS, Run
from server.runs.run.trial import Budget, OverBudget, RunSnapshot, Trial
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SECOND
from server.work import finish


def leaderless_run() -> Run:
    """Return a run whose leader has just crashed."""
    run = Run(is_drawn=False)
    run.command("write x 1")
    run.advance(3 * SECOND)
    run.command("kill A")
    return run


def new_trial(budget: Budget | None = None) -> Trial[Rerun]:
    return Trial(Rerun(Run().scenario), budget)


def test_the_original_run_is_untouched() -> None:
    run, control = leaderless_run(), leaderless_run()
    trial = RunSnapshot(run).trial(Budget())
    trial.give("restart A", "write x 2")
    finish(trial.play_to(20 * SECOND))
    assert trial.run.account.leader() is not None
    assert (run.now_us, run.commands, run.account.leader()) == (3 * SECOND, control.commands, None)
    for each in (run, control):
        each.advance(20 * SECOND)
    assert run.simulation.trace == control.simulation.trace


def test_each_trial_of_a_snapshot_gets_its_own_copy() -> None:
    snapshot = RunSnapshot(leaderless_run())
    snapshot.trial(Budget()).give("restart A")
    assert snapshot.trial(Budget()).run.account.state("A") == "dead"


def test_a_replay_has_the_events_of_its_original() -> None:
    run, trial = leaderless_run(), new_trial()
    finish(trial.replay_all(run.commands))
    assert trial.run.simulation.trace == run.simulation.trace


def test_a_replay_skips_commands_that_are_omitted_or_refused() -> None:
    trial = new_trial()
    finish(trial.replay_all(leaderless_run().commands, without={1}))
    assert not finish(trial.replay(TimedCommand(4 * SECOND, "restart A")))
    assert [each.text for each in trial.run.commands] == ["write x 1"]
    with pytest.raises(CommandRefused):
        trial.give("restart A")


def test_event_numbers_stop_counting_at_the_first_omitted_command() -> None:
    """From there on, the same number means another event, so a command waits for the end of its instant."""
    run, trial, control = Run(is_drawn=False), new_trial(), new_trial()
    run.command("write x 1")
    run.command("kill C")
    while run.now_us == 0 or run.next_at_us() != run.now_us:  # Find an instant with several events.
        assert run.now_us < 10 * SECOND
        run.step()
    write, kill = run.commands
    crash = TimedCommand(run.now_us, "kill A", after=run.event_count - 1)
    finish(trial.replay_all([write, kill, crash, TimedCommand(run.now_us, "restart C")], without={1, 3}))
    finish(control.replay_all([write, TimedCommand(crash.at_us, crash.text)]))
    assert trial.run.simulation.trace == control.run.simulation.trace


@pytest.mark.parametrize("every_us", [None, SECOND])
def test_playing_stops_once_the_condition_holds(every_us: int | None) -> None:
    trial = RunSnapshot(leaderless_run()).trial(Budget())
    assert finish(trial.until(lambda: trial.run.account.leader() is not None, 60 * SECOND, every_us))
    assert 3 * SECOND < trial.run.now_us < 20 * SECOND
    assert (trial.run.now_us % SECOND == 0) == (every_us is not None)


def test_a_condition_that_holds_already_plays_nothing() -> None:
    trial = new_trial()
    assert finish(trial.until(lambda: True, 60 * SECOND))
    assert (trial.run.now_us, trial.budget.spent_events) == (0, 0)


@pytest.mark.parametrize("every_us", [None, SECOND])
def test_playing_stops_at_the_time_limit(every_us: int | None) -> None:
    trial = new_trial()
    assert not finish(trial.until(lambda: False, 5 * SECOND, every_us))
    assert trial.run.now_us <= 5 * SECOND < (trial.run.next_at_us() or 0)


def test_playing_pauses_regularly() -> None:
    trial = new_trial()
    trial.give("load writes 50/s")
    pauses = sum(1 for _ in trial.play_to(5 * SECOND))
    assert pauses > trial.run.event_count / (5 * BATCH_STEPS) > 1


def test_a_trial_runs_out_with_its_budgets_refusal() -> None:
    trial = new_trial(Budget(200, "Too long."))
    with pytest.raises(OverBudget, match="Too long"):
        finish(trial.play_to(600 * SECOND))
    assert 200 < trial.budget.spent_events < 200 + 5 * BATCH_STEPS


def test_trials_share_a_budget_and_pay_only_for_new_events() -> None:
    run, budget = leaderless_run(), Budget()
    trials = [RunSnapshot(run).trial(budget) for _ in range(2)]
    for trial in trials:
        trial.give("restart A")
        finish(trial.play_to(9 * SECOND))
    assert budget.spent_events == 2 * (trials[0].run.event_count - run.event_count)
    assert Trial.from_start(run, Budget()).budget.spent_events == run.event_count


def test_a_soft_budget_lets_an_interval_finish() -> None:
    trial = new_trial(Budget(1, is_soft=True))
    with pytest.raises(OverBudget):
        finish(trial.until(lambda: False, 60 * SECOND, every_us=10 * SECOND))
    assert trial.run.now_us == 10 * SECOND


def test_a_budget_can_leave_out_the_events_of_commands() -> None:
    trial = new_trial(Budget(counts_commands=False))
    trial.give("write x 1")
    count = trial.run.event_count
    finish(trial.play_to(5 * SECOND))
    assert trial.budget.spent_events == trial.run.event_count - count
