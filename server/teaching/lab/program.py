"""Compiles a learner's file, runs it once for each node, and turns whatever goes wrong into a sentence.

This guards against accidents, and is no sandbox: the code runs with the rights of whoever started it.
Loops count their turns, because a browser has neither threads nor signals to stop one, and because a count
gives the same verdict on every machine.
"""

from __future__ import annotations
import __future__

import ast
import builtins
import sys
import traceback
import warnings
from collections.abc import Callable, Iterable, Mapping
from inspect import currentframe
from random import Random
from statistics import mode
from types import FrameType, ModuleType
from typing import Any, NamedTuple, NoReturn

from server.teaching.lab import limits
from server.teaching.lab.describing import abridged, clipped, variables_in, without_addresses
from server.teaching.lab.node import Entry, Node, Request
from server.teaching.lab.objects import MODULE
from server.teaching.lab.output import NodeOutput, own_logging
from server.teaching.lab.schema import LabLocals, LabProblem
from server.teaching.lab.values import RuleBroken

FILE_NAME = "<replica>"
"""The name in the learner's frames."""
FRAMES_SHOWN = 3
_LAZY_ANNOTATIONS = __future__.annotations.compiler_flag
"""The browser's Python doesn't evaluate annotations, so an older one in a terminal mustn't either."""
_STEP = "__lab_step__"
_NO_CLOCK = "reads the real clock, so runs would differ. Count calls of on_tick instead."
_NO_CHANCE = "makes runs differ, so a failure couldn't be played again. Use self.name to break a tie."
_UNREPEATABLE = {
    "time": _NO_CLOCK, "datetime": _NO_CLOCK, "random": _NO_CHANCE, "secrets": _NO_CHANCE, "uuid": _NO_CHANCE,
    **dict.fromkeys(("threading", "asyncio"), "runs outside the lab's time. Use on_tick to act later."),
}  # fmt: skip


class CodeMistake(NamedTuple):
    """Something that the learner's code must not do, whatever the stage."""

    says: str
    line: int | None
    locals: tuple[LabLocals, ...] = ()

    def document(self, node: str | None = None) -> LabProblem:
        """Return it as the page gets it."""
        return {"says": self.says, "line": self.line, "node": node, "locals": list(self.locals)}


class Unloadable(Exception):
    """The file has no class `Replica` that we can run."""

    def __init__(self, says: str, line: int | None = None) -> None:
        super().__init__(says)
        self.mistake = CodeMistake(says, line)


class _StepCounter(ast.NodeTransformer):
    """Adds a call that counts to every loop, comprehension and function."""

    def generic_visit(self, node: ast.AST) -> ast.AST:
        super().generic_visit(node)
        if isinstance(node, ast.While | ast.For | ast.FunctionDef):
            # The others get more steps, so that an endless `while` is blamed, not what's inside it.
            call = self._call(node, 0 if isinstance(node, ast.While) else -limits.HANDLER_STEPS_MAX // 2)
            has_docstring = isinstance(node, ast.FunctionDef) and ast.get_docstring(node) is not None
            node.body.insert(int(has_docstring), ast.copy_location(ast.Expr(call), call))
        elif isinstance(node, ast.comprehension):
            node.ifs.insert(0, self._call(node.iter, -limits.HANDLER_STEPS_MAX // 2))
        return node

    @staticmethod
    def _call(place: ast.stmt | ast.expr, floor: int) -> ast.expr:
        call = ast.Call(ast.Name(_STEP, ast.Load()), [ast.Constant(floor)], [])
        call.lineno = call.end_lineno = place.lineno
        call.col_offset = call.end_col_offset = place.col_offset
        return call


class LearnerProgram:
    """A learner's file, compiled. Raises `Unloadable`."""

    def __init__(self, source: str) -> None:
        if len(source.encode(errors="replace")) > limits.SOURCE_BYTES_MAX:
            raise Unloadable(f"The file is too large. The limit is {limits.SOURCE_BYTES_MAX // 1024} KiB.")
        try:
            with warnings.catch_warnings(action="ignore"):
                tree = _StepCounter().visit(ast.parse(source.removeprefix("\ufeff"), FILE_NAME))
                ast.fix_missing_locations(tree)
                self.code = compile(tree, FILE_NAME, "exec", _LAZY_ANNOTATIONS, dont_inherit=True, optimize=0)
        except SyntaxError as problem:
            raise Unloadable(f"Python can't read this: {problem.msg.rstrip('.')}.", problem.lineno) from None
        except (ValueError, RecursionError, MemoryError):
            raise Unloadable(
                "Python can't read this file: it isn't text, or it's nested too deeply."
            ) from None
        process = NodeProcess(self)
        if (mistake := process.guarded("The file", process.load)) is not None:
            raise Unloadable(mistake.says, mistake.line)


class _Unrepeatable:
    """Stands in for a module such as `time`. Importing it is harmless, and calling anything in it isn't."""

    def __init__(self, name: str, refuse: Callable[[str], NoReturn]) -> None:
        self._name, self._refuse = name, refuse

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return _Unrepeatable(f"{self._name}.{name}", self._refuse)

    def __call__(self, *arguments: Any, **_: Any) -> Random:
        if self._name == "random.Random" and arguments and arguments[0] is not None:
            return Random(arguments[0])  # With a seed, it's the same in every run.
        self._refuse(f"{self._name}() {_UNREPEATABLE[self._name.partition('.')[0]]}")


class NodeProcess:
    """One execution of the file, as on one machine from its start until it crashes. It shares nothing."""

    def __init__(
        self, program: LearnerProgram, methods: Mapping[str, Callable[..., None]] | None = None
    ) -> None:
        self._program = program
        self._base = type("Node", (Node,), dict(methods or {}))
        self._api = {"Entry": Entry, "Node": self._base, "Request": Request}
        self.kind: Any = None
        """The learner's class, once the file has run."""
        self.module = ModuleType(MODULE)
        self.output = NodeOutput()
        self._logging: ModuleType | None = None
        self._print_count = 0
        self.steps_left = limits.HANDLER_STEPS_MAX
        self._broken: CodeMistake | None = None
        self._doing = ""

    def load(self) -> None:
        """Run the file. Call it through `guarded`."""
        own = {
            _STEP: self._step, "__import__": self._import, "print": self._print, "input": self._input,
            "breakpoint": self._input,
        }  # fmt: skip
        scope = vars(self.module)
        scope.update(__builtins__=vars(builtins) | own, __file__=FILE_NAME, **self._api)
        exec(self._program.code, scope)
        self.kind = scope.get("Replica")
        if not isinstance(self.kind, type) or not issubclass(self.kind, self._base):
            raise RuleBroken("The file needs a class that begins with: class Replica(Node):")

    def guarded(self, doing: str, action: Callable[[], None]) -> CodeMistake | None:
        """Run the learner's code, and return its mistake, if it made one. `doing` names it in sentences."""
        self._doing, self.steps_left, self._print_count = doing, limits.HANDLER_STEPS_MAX, 0
        sys.modules[MODULE], self.output.lines = self.module, []
        streams, sys.stdout, sys.stderr = (sys.stdout, sys.stderr), self.output, self.output
        try:
            action()
        except KeyboardInterrupt:
            raise
        except BaseException as problem:
            frames = _own_frames(traceback.walk_tb(problem.__traceback__))
            if isinstance(problem, RecursionError) and frames:
                lines = [line for _, line in frames]  # The last is wherever the stack happened to be full.
                del frames[lines.index(mode(lines)) + 1 :]
            return self._broken or _mistake_in(frames[::-1], self._sentence(problem))
        finally:
            sys.stdout, sys.stderr = streams
        return self._broken

    def refuse(self, says: str) -> NoReturn:
        """Stop the learner's code. The mistake counts even if a bare `except` swallows it."""
        if self._broken is None:
            self._broken = CodeMistake(says, None)  # Describing the locals mustn't lead here again.
            self._broken = _mistake_in(_own_frames(traceback.walk_stack(currentframe())), says)
        raise RuleBroken(says)

    def _sentence(self, problem: BaseException) -> str:
        if isinstance(problem, RuleBroken):
            return str(problem)
        if isinstance(problem, RecursionError):
            return f"{self._doing} never ends: a function keeps calling itself."
        if isinstance(problem, SystemExit):
            return f"{self._doing} tries to exit Python. To end a handler, use return."
        try:
            detail = clipped(without_addresses(str(problem))).rstrip(".")
        except (Exception, RuleBroken):
            detail = ""
        return f"{self._doing} raised {type(problem).__name__}{': ' if detail else ''}{detail}."

    def _step(self, floor: int) -> bool:
        self.steps_left -= 1
        if self.steps_left < floor:
            self.refuse(
                f"{self._doing} seems to loop forever: we stopped it after {limits.HANDLER_STEPS_MAX:,} "
                "steps. Nothing arrives while a handler runs, so it can't wait."
            )
        return True

    def _print(self, *values: object, **options: Any) -> None:
        self._print_count += 1
        if self._print_count > limits.HANDLER_PRINTS_MAX:
            self.refuse(f"{self._doing} prints more than {limits.HANDLER_PRINTS_MAX} times in one call.")
        print(*values, **options)

    def _input(self, *_: object) -> NoReturn:
        self.refuse(f"{self._doing} waits for the keyboard, but a node has none. Use print() to look inside.")

    def _import(
        self, name: str, scope: Any = None, local: Any = None, names: Any = (), level: int = 0
    ) -> Any:
        top = name.partition(".")[0]
        if top in _UNREPEATABLE:
            return _Unrepeatable(top, self.refuse)
        if name == "logging":
            self._logging = self._logging or own_logging(self.output)
            return self._logging
        if top != "server":
            return builtins.__import__(name, scope, local, names, level)
        is_api = name in ("server.lab", Entry.__module__)  # `pickle` asks for the second.
        if not is_api and (name, tuple(names or ())) != ("server", ("lab",)):
            self.refuse(
                "A replica can't import the simulator. It only needs: from server.lab import Entry, Node"
            )
        lab, package = ModuleType("server.lab"), ModuleType("server")
        vars(lab).update(self._api)
        vars(package).update(lab=lab)
        return lab if names and is_api else package


def _own_frames(frames: Iterable[tuple[FrameType, int]]) -> list[tuple[FrameType, int]]:
    return [(frame, line) for frame, line in frames if frame.f_code.co_filename == FILE_NAME and line]


def _mistake_in(frames: list[tuple[FrameType, int]], says: str) -> CodeMistake:
    """Return a mistake with the line and the locals of the learner's frames, given the innermost first."""
    found: list[LabLocals] = []
    for frame, line in frames[:FRAMES_SHOWN]:
        if variables := list(variables_in(frame.f_locals).items())[: limits.VARIABLES_SHOWN]:
            values = {name: abridged(text) for name, text in variables}
            found.append({"function": frame.f_code.co_name, "line": line, "values": values})
    return CodeMistake(says, frames[0][1] if frames else None, tuple(found))
