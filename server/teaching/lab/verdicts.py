"""A whole check as plain data, for the page and for `lab check`."""

from __future__ import annotations

from collections.abc import Generator, Sequence

from server.teaching.lab.checking import StageResult, check_stage, cost
from server.teaching.lab.messages import LabRemark
from server.teaching.lab.program import LearnerProgram, Unloadable
from server.teaching.lab.schema import LabProgress, LabVerdict, bare_verdict
from server.teaching.lab.stages import LabStage
from server.teaching.lab.story import LabRun, message_document


class LabCheck:
    """Checks stages in this order until one fails."""

    def __init__(self, source: str, stages: Sequence[LabStage], seed: int = 0) -> None:
        self._source, self._stages, self._seed = source, stages, seed
        self.failed: StageResult | None = None

    def __iter__(self) -> Generator[LabProgress | LabVerdict]:
        """Yield the progress after each run, and last the verdict."""
        try:
            program, runs = LearnerProgram(self._source), 0
        except Unloadable as problem:
            yield bare_verdict("unloadable", problem.mistake.says, self._seed, problem.mistake.line)
            return
        for stage in self._stages:
            result = yield from check_stage(program, stage, self._seed)
            runs += result.runs
            if result.failure is not None:
                self.failed = result
                yield self._failure(program, result, runs)
                return
        last = max(self._stages, key=lambda stage: stage.number)
        yours, ours = cost(program, last), cost(LearnerProgram(last.solution), last)
        verdict = bare_verdict("passed", f"We tried {runs:,} runs, and none of them broke it.", self._seed)
        verdict["stage"], verdict["runs"] = last.number, runs
        verdict["cost"] = {"yours": yours, "ours": ours} if yours and ours else None
        yield verdict

    def _failure(self, program: LearnerProgram, result: StageResult, runs: int) -> LabVerdict:
        """Play a failure again for its story, which is also a clip."""
        failure, stage = result.failure, result.stage
        assert failure is not None
        run = LabRun(program, f"Stage {stage.number}: {stage.title}")
        run.replay(result)
        run.end_with(LabRemark(failure.says, "bad", (failure.node or "A",)))
        crash = run.harness.failed and run.harness.failed.mistake
        states = [each.state for each in run.harness.calls if each.node == failure.node and each.state]
        return {
            **bare_verdict("failed", failure.says, self._seed, failure.line),
            "stage": stage.number, "runs": runs, "cause": failure.cause, "promise": failure.promise,
            "node": failure.node, "scenario": result.scenario, "moves": list(result.story),
            "locals": list(crash.locals) if crash and failure.promise == "code" else [],
            "state": states[-1] if states else {},
            "exchange": [
                {
                    **message_document(each.message, each.line), "at_us": each.call.at_us,
                    "sender": each.call.node, "target": each.target, "arrived": each.handled is not None,
                }
                for each in failure.exchange
            ],
            "story": run.take_story(),
        }  # fmt: skip
