"""`lab new` and `lab check`."""

from __future__ import annotations

import argparse
import json
import os
import re
import signal
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryFile
from typing import cast

from server import paths
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.phrases import counted, timestamp
from server.simulator.files import console
from server.simulator.files.text import load_text
from server.teaching.lab import limits
from server.teaching.lab.schema import LabProgress, LabStory, LabVerdict, bare_verdict
from server.teaching.lab.stages import STAGES, STARTER

EXIT_CODES = {"passed": 0, "failed": 1, "unloadable": console.BAD_USE, "undecided": 3}
_HEADER = "from server.lab import Entry, Node\n\n\n"
_OWN_LINE = re.compile(r'File "<replica>", line (\d+)')
BROWSER_PYTHON = (3, 14)
_MAYBE_NEWER = re.compile(r"Python can't read this:|ImportError|ModuleNotFoundError|AttributeError: module ")


def main(flags: argparse.Namespace) -> int:
    """Carry out an action, and return its exit code."""
    try:
        if flags.action == "new":
            return new(flags.file)
        return check(flags.file, flags.stage, flags.out, as_json=flags.json, seed=flags.seed)
    except CommandRefused as problem:
        print(problem, file=sys.stderr)
        return console.BAD_USE
    except KeyboardInterrupt:
        return console.INTERRUPTED


def new(path: Path) -> int:
    """Write the file to begin with, unless there's one already."""
    _write(path, _HEADER + STARTER, "x")
    print(f"Wrote {path}.\n\nStage 1: {STAGES[0].title}. {STAGES[0].task}\n")
    print(f"Check it with: {paths.command()} lab check {path} --stage 1")
    return 0


def check(path: Path, stage: int, out: Path | None, *, as_json: bool, seed: int = 0) -> int:
    """Play the stages up to one, and print the verdict."""
    passed: list[int] = []

    def on_progress(progress: LabProgress) -> None:
        number = progress["stage"]
        if not as_json and len(passed) < number - 1:
            console.show_progress("")
            passed.append(number - 1)
            print(f"✓ {_name(number - 1)}", flush=True)
        console.show_progress(
            f"Stage {number}: {progress['phase']}, {progress['done'] / progress['total']:.0%}"
        )

    if out is not None and out.resolve() == path.resolve():
        raise CommandRefused(f"--out would replace {path}. Name another file, such as failure.html.")
    try:
        source = load_text(path, limits.SOURCE_BYTES_MAX)
    except CommandRefused as problem:
        if not as_json:
            raise
        source, verdict = "", bare_verdict("unloadable", str(problem), seed)
    else:
        verdict = _in_child(source, stage, seed, on_progress)
    console.show_progress("")
    story = verdict["story"]
    if as_json:
        fields = {name: value for name, value in verdict.items() if name != "story"}
        print(json.dumps(fields, indent=2))
    elif verdict["outcome"] in ("unloadable", "undecided"):
        print(f"{_place(path, verdict['line'])}: {verdict['says']}", file=sys.stderr)
    elif verdict["outcome"] == "passed":
        _print_pass(verdict)
    else:
        _print_failure(verdict, path, source)
    if sys.version_info < BROWSER_PYTHON and _MAYBE_NEWER.search(verdict["says"]):
        here, there = (f"Python {each[0]}.{each[1]}" for each in (sys.version_info, BROWSER_PYTHON))
        print(f"This is {here}. If the file works in the browser, check it with {there}.", file=sys.stderr)
    if out is not None and story is not None:
        _write(out, _page(story), "w")
        print(f"Open {out} to watch it.", file=sys.stderr if as_json else sys.stdout)
    return EXIT_CODES[verdict["outcome"]]


def _in_child(source: str, stage: int, seed: int, on_progress: Callable[[LabProgress], None]) -> LabVerdict:
    """Get the verdict from `child.py`, or work out why there's none."""
    places = (str(Path(paths.__file__).parents[1]), os.environ.get("PYTHONPATH"))
    environment = os.environ | {"PYTHONHASHSEED": "0", "PYTHONPATH": os.pathsep.join(filter(None, places))}
    request = {"source": source, "stage": stage, "seed": seed}
    request |= {"stuck_s": limits.STUCK_S, "silent_s": limits.SILENT_S}
    last = LabProgress(phase="scenarios", stage=0, done=0, total=0)
    with TemporaryFile("w+", errors="replace") as errors:
        with subprocess.Popen(
            [sys.executable, "-P", "-m", "server.teaching.lab.child"],
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=errors, env=environment, text=True,
        ) as child:  # fmt: skip
            assert child.stdin is not None
            assert child.stdout is not None
            try:
                with child.stdin:
                    json.dump(request, child.stdin)
                for text in child.stdout:
                    told = json.loads(text)
                    if "outcome" in told:
                        return cast(LabVerdict, told)
                    last = told
                    on_progress(last)
            finally:
                child.kill()
        errors.seek(0)
        said = errors.read()
    if said.startswith("Traceback"):
        raise RuntimeError(f"The check itself failed:\n{said}")
    says = "Your code ended the process that it ran in, or ran out of memory."
    if hasattr(signal, "SIGPROF") and child.returncode == -signal.SIGPROF:
        says = f"Your code seems to loop forever: one run took {limits.STUCK_S} s of processor time."
    found = _OWN_LINE.search(said)
    line = int(found[1]) if found else None
    number = last["stage"] + (last["done"] == last["total"] and last["stage"] < stage)
    if said.startswith("Timeout"):
        says = (
            f"We couldn't judge this code: one run hadn't ended after {limits.SILENT_S} s. If this machine "
            "is busy, try again later."
        )
        return {**bare_verdict("undecided", says, seed, line), "stage": number}
    if "in load\n" in said and "in _create\n" not in said:
        return bare_verdict("unloadable", says, seed, line)
    return {**bare_verdict("failed", says, seed, line), "stage": number, "promise": "code"}


def _name(number: int) -> str:
    return f"Stage {number}: {STAGES[number - 1].title}"


def _place(path: Path, line: int | None) -> str:
    return f"{path}, line {line}" if line else str(path)


def _print_pass(verdict: LabVerdict) -> None:
    number, costs = verdict["stage"] or 1, verdict["cost"]
    print(f"✓ {_name(number)}\n\n{verdict['says']}")
    for whose, cost in (("yours", costs["yours"]), ("ours", costs["ours"])) if costs else ():
        print(
            f"  {whose + ':':7}{cost['messages_per_write']:g} messages per write, {cost['ok_ms']} ms to an OK"
        )
    if number < len(STAGES):
        print(f"\nNext is {_name(number + 1)}. {STAGES[number].task}")


def _print_failure(verdict: LabVerdict, path: Path, source: str) -> None:
    number, line, lines = verdict["stage"] or 1, verdict["line"], source.split("\n")
    print(f"✗ {_name(number)}\n\n{STAGES[number - 1].task}\n")
    if (story := verdict["story"]) is not None:
        told = [(step["sequence"], step["at_us"], step["text"]) for step in story["steps"] if step["text"]]
        printed = [
            (call["sequence"], call["at_us"], f"{call['node']} prints: {text}")
            for call in story["calls"]
            for text in call["prints"]
        ]
        print(f"We tried {counted(verdict['runs'], 'run')}. This one breaks it:")
        for _, at_us, text in sorted(
            told[:-1] + printed[-limits.HANDLER_PRINTS_MAX :], key=lambda each: each[0]
        ):
            print(f"  {timestamp(at_us):>7}  {text}")
        print()
    print(f"{verdict['says']}\n{verdict['cause']}".rstrip())
    if line and line <= len(lines):
        print(f"  {_place(path, line)}: {lines[line - 1].strip()}")
    _print_evidence(verdict)


def _print_evidence(verdict: LabVerdict) -> None:
    if verdict["exchange"]:
        print(f"\nThe last exchange with {verdict['node']}:")
    for each in verdict["exchange"]:
        notes = f", line {each['line']}" * bool(each["line"]) + ", never arrived" * (not each["arrived"])
        print(f"  {each['sender']} to {each['target']}: {each['kind']}({each['fields']}){notes}")
    scopes = [
        (f"In {each['function']}, at line {each['line']}", each["values"]) for each in verdict["locals"]
    ]
    for title, values in (*scopes, (f"{verdict['node']}'s last state", verdict["state"])):
        if values:
            print(f"\n{title}:", *(f"  {name} = {text}" for name, text in values.items()), sep="\n")


def _page(story: LabStory) -> str:
    from server.runs.sharing import replay

    # As on the lab's page: a learner's code has no commit index or count of copies to draw.
    look = {"isPlain": True, "isGradual": True, "hidesIdleClients": True, "topics": ["term"]}
    page = replay.renderer()("replay.html", place=replay.PLACE, title=story["title"], link=None, look=look)
    names = ("title", "state", "steps", "now_us", "start", "ledger")
    run = {name: value for name, value in story.items() if name in names} | {"link": None, "evidence": {}}
    return "".join(replay.assemble(page, paths.folder("static"), [json.dumps(run)]))


def _write(path: Path, text: str, mode: str) -> None:
    try:
        with path.open(mode, encoding="utf-8") as file:
            file.write(text)
    except FileExistsError:
        raise CommandRefused(f"{path} exists already. Choose another name.") from None
    except OSError as problem:
        raise CommandRefused(f"Couldn't write {path}: {problem.strerror}.") from None
