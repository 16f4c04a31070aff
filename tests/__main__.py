"""Run the tests. A fresh clone needs only Python and git.

usage: python3 -m tests [COMMAND] [FILE …] [PYTEST OPTION …]

Every change must pass these two:
    quick             the core, and the main job in Chromium; this runs if you give no command
    rest              the linters, every lesson, each stored format, PostgreSQL and each kind of page

Tiers, each of which includes the one before:
    fast              all the unit tests: no browser, linters or long runs
    ci                quick and rest together; default is another name for it
    full              every test function that isn't in a job; needs only Chromium and PostgreSQL
                      with --shard 3/8, the third of eight even parts of what it adds to ci
    night             everything: all seeds and combinations, and all the jobs

Jobs:
    servers           real databases, and workers behind nginx
    browsers          Firefox and WebKit
    orca              a screen reader
    wine              the wheel on a Windows Python
    pythons           the oldest and newest Python, and the oldest libraries
    seeds             random walks on fresh seeds, for about a quarter of an hour
    presses           the words for every sequence of up to three plain buttons
    release           a rehearsal of freeze on the newest commit

Tools:
    bench [PART …]    benchmarks on this machine, compared with similar software
    freeze [COMMIT]   keep what a release stores and offers, for later code to be held to
    gallery [NAME …]  draw contact sheets of pages, lessons, questions or lectures; see gallery --help
    picture           record the pictures of the README and the tutorials

A file or test that you name without a command runs whole, whatever its tier.
A command installs what it needs, and says so first. With a file, -k or --lf, it installs no server.
"""

from __future__ import annotations

import os
import re
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from pathlib import Path
from tempfile import TemporaryDirectory
from xml.etree import ElementTree

from tests.support import durations, installing
from tests.support.installing import PYTHON, ROOT

TIERS = ("fast", "ci", "full", "night")
ALIASES = {"default": "ci"}
HALVES = ("quick", "rest")
"""They divide the tests of `ci` between them."""
CORE = (
    "simulator/cluster", "observers", "runs/playground", "runs/run", "runs/why", "hosts/api", "page",
    "teaching/lessons/test_whiteboard.py", "teaching/lectures/test_try_this.py",
)  # fmt: skip
QUICK_PATHS = {"Python": [f"tests/{name}" for name in CORE], "browser": ["tests/browser/test_main_job.py"]}
"""`quick` has the unit tests of the folders and files in `CORE`, and one file of browser tests."""
PARTS = {"Python": "--ignore=tests/browser", "browser": "--override-ini=testpaths=tests/browser"}
"""They run one after the other, because Playwright's event loop leaves no room for a test's own."""
JOBS = {
    "servers": ["Python", "browser"],
    "browsers": ["browser"],
    "orca": ["browser"],
    "wine": ["browser"],
    "pythons": ["Python"],
    "seeds": ["Python", "browser"],
    "presses": ["Python", "browser"],
    "release": ["Python"],
}
"""The parts in which each job has tests."""
TOOLS = {
    "bench": "tests.bench",
    "freeze": "tests.released.freeze",
    "gallery": "tests.gallery",
    "picture": "tests.picture",
}
COMMANDS = (*HALVES, *TIERS, *ALIASES, *JOBS, *TOOLS)
OWN_WORDS = ("help", *COMMANDS)
NOTHING_SELECTED = 5
"""One of pytest's exit codes."""


def main(words: list[str]) -> int:
    """Check the arguments, install what they need and run the tests. Return the exit code."""
    if sys.version_info < (3, 11):  # noqa: UP036 - people may run this file with an older Python.
        return refuse(f"Python 3.11 or later is needed; this is {sys.version.split()[0]}.")
    command, *rest = words if words and words[0] in COMMANDS else ["", *words]
    command = ALIASES.get(command, command)
    if {"-h", "--help"} & set(rest) and command != "gallery":
        print(__doc__)
        return 0
    for option in rest if command not in TOOLS else ():
        if meant := option.startswith("-") and get_close_matches(option.lstrip("-"), OWN_WORDS, 1, 0.75):
            return refuse(f"There's no option {option}. Did you mean {meant[0].replace('help', '--help')}?")
    paths = [] if command in TOOLS else named_paths(rest)
    if unknown := [path for path in paths if not (ROOT / path).exists()]:
        return refuse(f"Couldn't find the command or file {unknown[0]}. See python3 -m tests --help.")
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)  # Each worker and server would compile everything again.
    is_narrowed = bool(paths) or any(
        re.match(r"-[vqxs]*k|--(lf|last-failed|co|collect-only)$", w) for w in rest
    )
    if not command and not paths:
        command = "ci" if is_narrowed else "quick"
    if not installing.install_tools("quick-test" if command == "quick" else "test"):
        return 2
    if command in TOOLS:
        installing.provide_programs(command, has_browser=True, may_add_servers=True)
        return subprocess.run([PYTHON, "-m", TOOLS[command], *rest], cwd=ROOT, check=False).returncode
    # Only pytest knows its options, so let it refuse a mistyped one before any server is installed.
    if rest and not is_narrowed and not installing.run(PYTHON, "-m", "pytest", "--markers", *rest):
        return 2
    if paths:
        phases = {"tests": options_of(command) if command else []}
        has_browser = any("browser" in path.parts or path.name == "tests" for path in paths)
    else:
        phases = phases_of(command)
        has_browser = command == "release" or any(name.endswith("browser") for name in phases)
    installing.provide_programs(command, has_browser=has_browser, may_add_servers=not is_narrowed)
    return run_phases({name: [*options, *rest] for name, options in phases.items()})


def refuse(says: str) -> int:
    print(says, file=sys.stderr)
    return 2


def named_paths(words: Sequence[str]) -> list[Path]:
    """Return the arguments that aren't options or their values, without the names of their tests."""
    paths = []
    for before, word in zip(["", *words], words, strict=False):
        is_value = before.startswith("-") and not re.fullmatch(r"-[vqxs]+|.*=.*", before)
        is_in_tests = word.startswith("tests/") and before not in ("--ignore", "--deselect", "-k")
        if is_in_tests or not (is_value or word.startswith("-")):
            paths.append(Path(word.partition("::")[0]))
    return paths


def options_of(command: str, part: str = "Python") -> list[str]:
    """Return pytest's options for a tier or a job.

    Each worker takes neighbouring tests, so that few fixtures are made twice, and then helps the others.
    A browser's tests and those of the long tiers often wait, and a spare worker fills that time."""
    is_short, cores = command in ("fast", "ci", *HALVES), min(8, os.cpu_count() or 1)
    workers = cores if is_short and part == "Python" else cores + 1
    return [f"--tier={command}", f"-n{workers}", "--dist=worksteal"]


def phases_of(command: str) -> dict[str, list[str]]:
    """Return the name and the options of each run of pytest that a tier or a job takes."""
    if command == "quick":
        return {
            "quick, Python": [*options_of(command), *QUICK_PATHS["Python"]],
            "quick, browser": [*options_of(command, "browser"), "-v", *QUICK_PATHS["browser"]],
        }
    parts = ["Python"] if command == "fast" else JOBS.get(command, PARTS)
    phases = {f"{command}, {part}": [*options_of(command, part), PARTS[part]] for part in parts}
    if command == "night":
        for options in phases.values():
            options += ["-m", "not job", "--hypothesis-profile=night"]
        for job in JOBS:
            phases |= phases_of(job)
    return phases


def run_phases(phases: Mapping[str, Sequence[str]]) -> int:
    """Run each phase, even after one has failed, and sum them up. Return the first failure's code, or 0."""
    codes, results, skips, seconds_by_test = [], [], Counter[str](), {}
    for number, (name, options) in enumerate(phases.items(), 1):
        if len(phases) > 1:
            print(f"\nPart {number} of {len(phases)}: {name}", flush=True)
        began = time.monotonic()
        with TemporaryDirectory() as folder:
            report = Path(folder, "report.xml")
            call = [PYTHON, "-m", "pytest", f"--junitxml={report}", *options]
            code = subprocess.run(call, cwd=ROOT, check=False).returncode
            cases = list(ElementTree.parse(report).iter("testcase")) if report.exists() else []
        if code == NOTHING_SELECTED:
            results.append(f"{name}: no test was selected")
            continue
        reasons = [each.get("message", "") for case in cases for each in case.iter("skipped")]
        skips.update(reasons)
        seconds_by_test |= durations.seconds_by_test(cases)
        codes.append(code)
        outcome = "FAILED" if code else "skipped" if cases and len(reasons) == len(cases) else "passed"
        minutes, seconds = divmod(round(time.monotonic() - began), 60)
        results.append(f"{name}: {outcome} in {minutes} min {seconds} s")
    durations.keep(seconds_by_test, ROOT / durations.KEPT)
    if len(slowest := durations.slowest_files(seconds_by_test)) > 1:
        print(f"\nThe slowest files ({durations.KEPT.as_posix()} has every test):", *slowest, sep="\n")
    print("", *results, *(f"{count} skipped: {reason}" for reason, count in skips.items()), sep="\n")
    if any(name.startswith("quick") for name in phases):
        print("Before you send a change, run the rest too: python3 -m tests rest")
    elif any(name.startswith(("rest", *TIERS[:-1])) for name in phases):
        print(f"Not part of this tier: longer tests, and the jobs ({', '.join(JOBS)}). See --help.")
    return next(filter(None, codes), 0) if codes else NOTHING_SELECTED


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
