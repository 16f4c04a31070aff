"""The stages: right solutions of any shape pass, and each usual mistake fails with a story of its own."""

from __future__ import annotations

import re
from dataclasses import replace
from functools import cache
from statistics import median

import pytest

from server.simulator.cluster import Simulation, commands
from server.teaching.lab.checking import StageResult, check_stage, play, play_random
from server.teaching.lab.faults import read_line, write_line
from server.teaching.lab.harness import Harness, MessageFault, settings_for
from server.teaching.lab.limits import TICK_US
from server.teaching.lab.messages import NodeReport
from server.teaching.lab.program import LearnerProgram
from server.teaching.lab.search import in_order
from server.teaching.lab.stages import REFERENCE, STAGES, LabStage, documents
from server.teaching.lab.trial import LabTrial
from server.work import finish
from tests.support.lab_solutions import RIGHT, WRONG
from tests.support.serving import ROOT

NIGHT_SEEDS = 5_000
SEED_STAGES = (1, 2, 3, 4, 5, 5, 5, 6, 6, 6)
"""The stages of ten runs. They shift after each ten, so that every stage gets every kind of run."""
every_stage = pytest.mark.parametrize("stage", STAGES, ids=[stage.id for stage in STAGES])


def checked(source: str, stage: LabStage, runs: int | None = None) -> StageResult:
    stage = stage if runs is None else replace(stage, runs=runs)
    return finish(check_stage(LearnerProgram(source), stage))  # type: ignore[arg-type]


@cache
def result_of(mistake: str) -> StageResult:
    return checked(WRONG[mistake].source, STAGES[WRONG[mistake].stage - 1])


@every_stage
def test_our_solution_passes_and_the_one_before_fails(stage: LabStage) -> None:
    assert checked(stage.solution, stage, runs=3).failure is None
    result = checked(stage.starter, stage)
    assert result.failure is not None
    assert result.runs == 1, "A stage opens with this failure, so it must come at once."


@pytest.mark.night
@every_stage
def test_our_solution_passes_all_stages_so_far_on_more_seeds(stage: LabStage) -> None:
    assert [checked(stage.solution, each, runs=150).failure for each in STAGES[: stage.number]] == [
        None
    ] * stage.number


@pytest.mark.one_in(3)
@pytest.mark.parametrize("mistake", WRONG)
def test_a_mistake_is_traced_to_its_cause(mistake: str) -> None:
    wrong, result = WRONG[mistake], result_of(mistake)
    assert result.failure is not None
    assert result.scenario is not None, "A usual mistake shouldn't have to wait for the search."
    assert wrong.told in f"{result.failure.says} {result.failure.cause}"
    assert result.failure.line is not None
    assert wrong.at in wrong.source.splitlines()[result.failure.line - 1]


def test_each_mistake_gets_a_short_story_of_its_own() -> None:
    lengths = [len(result_of(name).story) for name in WRONG]
    assert median(lengths) <= 4
    assert max(lengths) <= 15
    assert len(
        {(result_of(name).story, result_of(name).failure._replace(exchange=())) for name in WRONG}
    ) == len(WRONG)


@pytest.mark.night
@pytest.mark.parametrize("mistake", WRONG)
def test_a_mistake_passes_the_stages_before_its_own(mistake: str) -> None:
    wrong = WRONG[mistake]
    assert [each.id for each in STAGES[: wrong.stage - 1] if checked(wrong.source, each).failure] == []


TRUSTS_ANY_FETCH = {"if not (self.accepts(epoch) and self.is_leader):": "if not self.is_leader:"}
COMMITS_ONCE = {"if same < self.first:": "if max(same, self.committed) < self.first:"}
TRUSTED = "leading epoch 3 by then. B had sent that message in epoch 1."


@pytest.mark.parametrize(
    ("changes", "scenario", "cause"),
    [
        (
            {"if at <= round]": "]", "each[0] > round": "False"},
            "A replaced leader gets an old answer",
            "leading epoch 2",
        ),
        (
            {"if self.accepts(epoch):": "if self.accepts(epoch) or True:"},
            "A replaced leader still reaches a follower",
            "leading epoch 2",
        ),
        (TRUSTS_ANY_FETCH | COMMITS_ONCE, "An answer from an earlier epoch confirms a read", TRUSTED),
        (TRUSTS_ANY_FETCH, "A follower that has missed an epoch answers late", TRUSTED),
        ({"self.log + [Entry(self.epoch)]": "self.log"}, "A read of an older epoch's write", "older epoch"),
    ],
)
def test_a_mistake_in_reads_that_stay_out_of_the_log(
    changes: dict[str, str], scenario: str, cause: str
) -> None:
    source = RIGHT["fetching"]
    for old, new in changes.items():
        source = source.replace(old, new)
    failure = play(LearnerProgram(source), STAGES[5], STAGES[5].scenarios[scenario]).failure
    assert failure is not None
    assert failure.promise == "linearizable"
    assert cause in failure.cause


@pytest.mark.slow
def test_the_search_alone_finds_a_mistake_and_shrinks_it() -> None:
    wrong = WRONG["never cutting back"]
    stage = replace(STAGES[4], scenarios={})
    result = checked(wrong.source, stage)
    long = play_random(LearnerProgram(wrong.source), stage, in_order(stage)[result.runs - 1])
    assert result.failure is not None
    assert result.scenario is None
    assert len(result.story) <= 8 < len(long.moves)
    again = checked(wrong.source, stage)
    assert (again.script, again.failure.says) == (result.script, result.failure.says)


def failing_seeds(source: str, seeds: range) -> list[int]:
    program = LearnerProgram(source)
    return [
        seed
        for seed in seeds
        if play_random(program, STAGES[SEED_STAGES[(seed + seed // 10) % 10] - 1], seed).failure
    ]


@pytest.mark.slow
@pytest.mark.parametrize("shape", RIGHT)
def test_a_right_solution_of_any_shape_passes(shape: str) -> None:
    program = LearnerProgram(RIGHT[shape])
    scenarios = [(stage, *each) for stage in STAGES for each in stage.scenarios.items()]
    assert [title for stage, title, lines in scenarios if play(program, stage, lines).failure] == []
    assert failing_seeds(RIGHT[shape], range(10)) == []


@pytest.mark.night
@pytest.mark.parametrize("first", range(0, NIGHT_SEEDS, 1_000))
@pytest.mark.parametrize("shape", RIGHT)
def test_a_right_solution_passes_on_many_seeds(shape: str, first: int) -> None:
    assert failing_seeds(RIGHT[shape], range(first, first + 1_000)) == []


@pytest.mark.parametrize(
    ("stage", "source", "says"),
    [
        (1, "class Replica(Node): pass", "Ann never gets an OK for x=1."),
        (1, "class Replica(Node):\n def on_write(self, request): self.ok(request)", "and it's gone"),
        (
            4,
            STAGES[3].solution + "    def on_tick(self): self.is_leader = False",
            "No leader keeps its crown",
        ),
        (6, STAGES[4].solution + "    def on_read(self, request): self.ok(request)", "already had the OK"),
        (
            6,
            STAGES[4].solution + "    def on_read(self, request): self.ok(request, 'z')",
            "nobody has written",
        ),
    ],
)
def test_doing_nothing_does_not_pass(stage: int, source: str, says: str) -> None:
    failure = checked(source, STAGES[stage - 1]).failure
    assert failure is not None
    assert says in failure.says


def test_every_line_of_a_scenario_can_be_read_and_written() -> None:
    lines = {line for stage in STAGES for script in stage.scenarios.values() for line in script}
    filled = [line.format(leader="A", second="B", third="C") for line in sorted(lines)]
    faults = {line: fault for line in filled if isinstance(fault := read_line(line), MessageFault)}
    assert len(faults) > 3
    assert list(map(write_line, faults.values())) == list(faults)


def test_each_stage_has_a_short_task_and_three_hints() -> None:
    for stage in documents():
        prose, *steps = stage["task"].split("\n- ")
        assert len(re.findall(r"[.?](?: |$)", prose)) + bool(steps) == 3, stage["id"]
        question, _ = stage["hints"]
        assert question.endswith("?")
        right = [line.strip() for line in stage["solution"].splitlines()]
        assert set(stage["lines"]) <= set(right)
        assert sorted(stage["lines"], key=right.index) != stage["lines"]


def test_the_manual_has_the_whole_api() -> None:
    page = (ROOT / "docs/lab.md").read_text("utf-8")
    assert [code for code, _ in REFERENCE if f"`{code.split(', self.')[0]}`" not in page] == []


def test_the_controller_ignores_a_report_from_an_earlier_epoch() -> None:
    """The node may have taken entries since, so choosing by that report could lose them."""
    simulation = Simulation(settings_for(Harness(LearnerProgram(STAGES[-1].solution))))
    controller = LabTrial(STAGES[-1], simulation).controller
    simulation.execute(commands.Kill("A,C"))
    while controller.epoch < 3:
        simulation.run_until(simulation.now_us + TICK_US)
    simulation.run_until(simulation.now_us + TICK_US)  # B's report arrives.
    value = (0, 0)  # An empty log.
    controller.receive("C", 0, NodeReport(2, value))
    assert controller.choices == []
    controller.receive("C", 0, NodeReport(3, value))
    assert len(controller.choices) == 1


def test_a_seed_chooses_the_random_runs() -> None:
    program = LearnerProgram(STAGES[0].solution)
    first, again, other = (play_random(program, STAGES[0], 0, seed).moves for seed in (7, 7, 8))
    assert first == again != other


def backing_off(condition: str) -> str:
    """Return our third solution, which only sends to a follower while its count of silent ticks fits."""
    count = "n = self.silent[name] = self.silent.get(name, 0) + 1"
    return (
        STAGES[2]
        .solution.replace("self.waiting = {}", "self.waiting, self.silent = {}, {}")
        .replace("        self.on_tick()\n", "")
        .replace("self.send(name", f"{count}\n{' ' * 16}if {condition}: self.send(name")
        .replace("self.next[sender] = count", "self.next[sender], self.silent[sender] = count, 0")
    )


def test_in_a_long_outage_a_leader_may_back_off_but_not_give_up() -> None:
    assert checked(backing_off("n.bit_count() == 1"), STAGES[2]).failure is None
    program = LearnerProgram(backing_off("n < 30"))
    assert any(play_random(program, STAGES[2], run).failure for run in range(STAGES[2].runs))


def test_equal_writes_are_told_apart_when_they_are_appended_later() -> None:
    source = (
        STAGES[4].solution.replace("class Replica", "class Eager")
        + """
class Replica(Eager):
    def on_lead(self):
        super().on_lead()
        self.batch = []
    def on_write(self, request):
        self.batch.append(request)
    def on_tick(self):
        while self.is_leader and self.batch:
            request = self.waiting[len(self.log) + 1] = self.batch.pop(0)
            self.log.append(Entry(self.epoch, request.key, request.value))
        super().on_tick()
"""
    )
    program = LearnerProgram(source)
    assert [run for run in range(2, 40, 3) if play_random(program, STAGES[4], run).failure] == []
