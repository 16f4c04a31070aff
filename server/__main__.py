"""The command line. It only parses flags; each subcommand's work is in its own module.

Those modules are imported only when needed, so that `--help` is quick and `serve` can patch the standard
library before the web application loads.
"""

from __future__ import annotations

import argparse
import errno
import gc
import importlib.util
import os
import sys
from pathlib import Path

import server
from server import paths
from server.hosts.real_servers.drivers import DRIVERS, WATCHED
from server.simulator.files import console
from server.simulator.files.saving import UnwritableFile

CUT_SHORT = 141
"""Exit code if the reader of the output has quit: 128 + SIGPIPE, as in a shell."""
COLLECTION_THRESHOLDS = (5_000, 0, 3_000)
"""A run keeps its events: a million small objects that are never freed. Python's default thresholds would
scan them all again and again. Collect both young generations often, while they're small and in the
processor's cache, and the whole heap rarely."""
MEMORY_MB_MIN = 200
"""The smallest budget that has space for the program and one room with traffic."""
HISTORY_FORMATS = """\
formats (recognized by content, in UTF-8 or UTF-16):
  JSON   {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 1}
  EDN    {:process 0, :type :ok, :f :cas, :value [1 2], :time 17}
  text   0  :invoke  :read  nil          (Jepsen's history.txt)
  log    INFO jepsen.util - 0  :ok  :read  2

Each operation has an invoke and then an end: ok (it happened), fail (it didn't)
or info (unknown). f is read, write, cas or delete; get, put and the like work
too. key and time are optional.

exit codes: 0 linearizable, 1 not linearizable, 2 invalid or undecided"""


def main(arguments: list[str] | None = None) -> int:
    """Run one subcommand and return its exit code."""
    gc.set_threshold(*COLLECTION_THRESHOLDS)
    console.prepare()
    words = sys.argv[1:] if arguments is None else arguments
    try:
        try:
            flags = parser().parse_args(with_subcommand(words))
            console.prepare(is_for_programs=getattr(flags, "json", False) or getattr(flags, "csv", False))
            status = delegate(flags)
        finally:
            sys.stdout.flush()
    except KeyboardInterrupt:
        print("\nStopped.", file=sys.stderr)
        return console.INTERRUPTED
    except ModuleNotFoundError as problem:
        library = str(problem.name).partition(".")[0]
        if library == "server" or library in sys.stdlib_module_names:
            raise  # That's a bug, and no installation can fix it.
        print(paths.missing_library(library), file=sys.stderr)
        return console.BAD_USE
    except OSError as problem:
        return _report_file_error(problem)
    except MemoryError:
        pass  # Until this block ends, the error holds on to everything that filled the memory.
    else:
        return status
    gc.collect()
    print(
        "This machine ran out of memory. Free some, or try a smaller file or a shorter run.", file=sys.stderr
    )
    return console.OUT_OF_MEMORY


def _report_file_error(problem: OSError) -> int:
    """Say in one line why a file or the output couldn't be used. Return the exit code."""
    is_cut_short = _is_closed_pipe(problem)
    if isinstance(problem, UnwritableFile):
        says = str(problem)
    elif problem.filename is not None:
        says = f"Couldn't use {problem.filename}: {problem.strerror}."
    elif is_cut_short or problem.errno in (errno.ENOSPC, errno.EDQUOT, errno.EFBIG):
        # Discard the output that Python would still flush on exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        says = f"Couldn't write the output: {problem.strerror}."
    else:
        raise problem
    if is_cut_short:  # The reader, such as `| head`, has quit.
        return CUT_SHORT
    print(says, file=sys.stderr)
    return console.BAD_USE


def _is_closed_pipe(problem: OSError) -> bool:
    """Return whether the reader of the output has quit. Windows calls that an invalid argument."""
    is_invalid = problem.errno == errno.EINVAL and problem.filename is None and not sys.stdout.isatty()
    return isinstance(problem, BrokenPipeError) or (sys.platform == "win32" and is_invalid)


def with_subcommand(words: list[str]) -> list[str]:
    """Put `serve` before flags that have no subcommand. `--help` and `--version` may be abbreviated."""
    if words and (words[0][:2] != "--" or any(own.startswith(words[0]) for own in ("--help", "--version"))):
        return words
    return ["serve", *words]


def parser() -> argparse.ArgumentParser:
    """Return the parser for every subcommand and flag."""
    top = argparse.ArgumentParser(
        prog=paths.command(),
        description="Watch leader-follower replication happen. The default subcommand is serve.",
    )
    top.add_argument("--version", action="version", version=f"{paths.NAME} {server.__version__}")
    choices = top.add_subparsers(dest="subcommand", required=True, metavar="SUBCOMMAND")
    serving = choices.add_parser("serve", help="start the web server")
    serving.add_argument("--host", default="127.0.0.1", help="address to listen on (default: %(default)s)")
    serving.add_argument(
        "--port", type=port_number, default=5000, help="default: %(default)s; 0 picks any free port"
    )
    store = serving.add_mutually_exclusive_group()
    store.add_argument(
        "--data",
        metavar="DIR",
        help=f"where to save rooms (default: your data folder). {paths.MEMORY} saves nothing",
    )
    store.add_argument(
        "--database", metavar="URL", help=f"save them in PostgreSQL instead (default: ${paths.DATABASE})"
    )
    serving.add_argument("--lessons", metavar="DIR", type=Path, help="a folder of your own lessons to add")
    serving.add_argument(
        "--memory", metavar="MB", type=memory_size, help="the memory that the server may use (default: 2000)"
    )
    starting = serving.add_mutually_exclusive_group()
    starting.add_argument("--open", action="store_true", help="open it in your browser, if there's a display")
    starting.add_argument(
        "--dev", action="store_true", help="restart when a Python file, a template or a preset changes"
    )
    serving.add_argument("--real", action="store_true", help="let the page /real start real servers here")
    add_build(choices)
    copying = choices.add_parser("copy-data", help="copy a data folder into a new PostgreSQL database")
    copying.add_argument("folder", metavar="DIR", type=Path, help="the data folder; it isn't changed")
    copying.add_argument("--database", metavar="URL", help=f"where to copy to (default: ${paths.DATABASE})")
    add_reissue(choices)
    running = choices.add_parser("run", help="run a scenario file without a browser")
    add_input(running)
    running.add_argument("--json", action="store_true", help="print the full result as JSON")
    sweeping = choices.add_parser("sweep", help="run a scenario for several values and seeds, and measure it")
    add_input(sweeping)
    forms = sweeping.add_mutually_exclusive_group()
    forms.add_argument("--json", action="store_true", help="print the summary and every run as JSON")
    forms.add_argument("--csv", action="store_true", help="print every run as a line of CSV")
    add_check(choices)
    helping = choices.add_parser("help", help="explain the command language, or a subcommand")
    helping.add_argument("topic", metavar="TOPIC", nargs="?")
    helping.set_defaults(subcommands=choices.choices)
    add_explore(choices)
    comparing = choices.add_parser("fidelity", help="compare the simulator with real servers on this machine")
    comparing.add_argument("system", metavar="SYSTEM", help=", ".join(DRIVERS))
    comparing.add_argument("cases", metavar="CASE", nargs="*", default=[], help="a number, name or file")
    comparing.add_argument("--record", action="store_true", help="note the versions and counts in the preset")
    comparing.add_argument("--jobs", type=int, default=1, metavar="N", help="how many cases run at once")
    watching = choices.add_parser("real", help="start three real servers and give them commands")
    watching.add_argument("system", metavar="SYSTEM", help=", ".join(WATCHED))
    watching.add_argument("--json", action="store_true", help="print every event as a line of JSON")
    watching.add_argument("--record", metavar="FILE.jsonl", type=Path, help="save the run as a recording")
    add_lesson_actions(choices.add_parser("lessons", help="check, create or translate lessons"))
    add_lab_actions(choices.add_parser("lab", help="write replication yourself, and have it broken"))
    measuring = choices.add_parser("bench", help="measure speed on this machine, compared with baselines")
    measuring.add_argument("parts", metavar="PART", nargs="*", help="what to measure (default: everything)")
    return top


def add_input(subcommand: argparse.ArgumentParser) -> None:
    """Add the file that a subcommand reads."""
    subcommand.add_argument(
        "file",
        metavar="FILE",
        type=lambda word: console.STANDARD_INPUT if word == "-" else Path(word),
        help="a file, or - for standard input",
    )


def add_reissue(choices: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the subcommand `reissue-link`."""
    reissuing = choices.add_parser("reissue-link", help="replace the secret link to a homework's results")
    reissuing.add_argument("code", metavar="CODE", help="the homework's code, or the students' link")
    store = reissuing.add_mutually_exclusive_group()
    store.add_argument("--data", metavar="DIR", help="the server's data folder, if it isn't the default")
    store.add_argument("--database", metavar="URL", help=f"or its PostgreSQL (default: ${paths.DATABASE})")


def add_build(choices: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the subcommand `build` and its flags."""
    building = choices.add_parser("build", help="write the app as a static site, for a host without Python")
    building.add_argument(
        "folder",
        metavar="DIR",
        type=Path,
        help="a new or empty folder, or an earlier build; with --scorm, a zip file",
    )
    building.add_argument("--lessons", metavar="DIR", type=Path, help="a folder of your own lessons to add")
    building.add_argument(
        "--scorm",
        metavar="LESSON",
        nargs="+",
        action="extend",
        help="pack only these lessons, for a course platform",
    )
    building.add_argument(
        "--language", metavar="LOCALE", help="with --scorm: the lessons' language, such as de"
    )
    grades = building.add_mutually_exclusive_group()
    grades.add_argument(
        "--one-grade", action="store_true", help="with --scorm: one item and one grade for all the lessons"
    )
    grades.add_argument(
        "--separate-grades", action="store_true", help="with --scorm: an item and a score for each lesson"
    )


def add_explore(choices: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the subcommand `explore` and its flags."""
    exploring = choices.add_parser("explore", help="inject random faults and check each run's guarantees")
    exploring.add_argument("--seeds", default="200", metavar="N", help="how many runs (default: %(default)s)")
    exploring.add_argument("--from", dest="first", default="0", metavar="SEED", help="default: %(default)s")
    exploring.add_argument(
        "--protocol", default="votes", help="votes (the default), primary, fetch or backlog"
    )
    exploring.add_argument("--family", help="instead of a protocol: a family such as binlog, or all")
    exploring.add_argument("--shards", default="1", metavar="N", help="shards to start with (default: 1)")
    exploring.add_argument("--system", choices=["textbook"], help="only the textbook system can be explored")
    exploring.add_argument("--policy", default="all", help="a value of the replication setting, or all")
    exploring.add_argument(
        "--off", action="append", default=[], metavar="SWITCH", help="a switch to turn off"
    )
    exploring.add_argument("--out", default=".", metavar="DIR", help="where to save runs with violations")
    exploring.add_argument("--json", action="store_true", help="print the results as JSON")


def add_check(choices: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the subcommand `check` and its flags."""
    checking = choices.add_parser(
        "check",
        help="check whether a recorded history is linearizable",
        description="Check whether a history of reads, writes, cas and deletes is linearizable.",
        epilog=HISTORY_FORMATS,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    add_input(checking)
    checking.add_argument(
        "--initial", default="null", metavar="JSON", help="every register's initial value (default: null)"
    )
    checking.add_argument(
        "--pairs",
        choices=("keys", "values"),
        help="read [a, b] as key a with value b, or as one value (default: decide from the file and say so)",
    )


def add_lesson_actions(teaching: argparse.ArgumentParser) -> None:
    """Add the actions of the subcommand `lessons`, and their flags."""
    actions = teaching.add_subparsers(dest="action", required=True, metavar="ACTION")
    action = actions.add_parser("check", help="run lessons and check every claim they make")
    action.add_argument("files", metavar="FILE", nargs="*", type=Path)
    action.add_argument("--lessons", metavar="DIR", type=Path, help="a folder of your own lessons")
    action = actions.add_parser("new", help="create a new lesson from a template")
    action.add_argument(
        "files",
        metavar="NAME",
        nargs="+",
        type=Path,
        help="for example 17-mine, interview/23-mine, challenges/11-mine, cases/04-mine or lectures/04-mine",
    )
    action.add_argument(
        "--lessons",
        metavar="DIR",
        type=Path,
        help="where to write it (default: ./lessons if it exists, otherwise the current folder)",
    )
    action = actions.add_parser("translate", help="write a file with a lesson's texts for a translator")
    action.add_argument("language", metavar="LOCALE", help="for example de or pt-BR")
    action.add_argument("files", metavar="FILE", nargs="+", type=Path)
    action.set_defaults(lessons=None)


def add_lab_actions(lab: argparse.ArgumentParser) -> None:
    """Add the actions of the subcommand `lab`, and their flags."""
    actions = lab.add_subparsers(dest="action", required=True, metavar="ACTION")
    action = actions.add_parser("new", help="write a starter file")
    action.add_argument("file", metavar="FILE", type=Path)
    action = actions.add_parser(
        "check", help="run a file's code with your permissions, and search for a run that breaks it"
    )
    add_input(action)
    action.add_argument(
        "--stage",
        type=int,
        choices=range(1, 7),
        default=6,
        metavar="N",
        help="play stages 1 to N (default: 6)",
    )
    action.add_argument(
        "--seed",
        type=int,
        default=0,
        metavar="N",
        help="choose the random runs (default: 0, as in a browser)",
    )
    action.add_argument("--json", action="store_true", help="print the verdict as JSON")
    action.add_argument("--out", metavar="FILE.html", type=Path, help="write the failing run as a page")


def port_number(text: str) -> int:
    """Parse a port number. Raises the error that argparse shows."""
    if not text.isdecimal() or int(text) > 65_535:
        raise argparse.ArgumentTypeError(f"{text!r} isn't a port. Use a number from 0 to 65535.")
    return int(text)


def memory_size(text: str) -> int:
    """Parse a budget of memory in MB. Raises the error that argparse shows."""
    if not text.isdecimal() or int(text) < MEMORY_MB_MIN:
        raise argparse.ArgumentTypeError(f"{text!r} won't do. Use a number of MB, {MEMORY_MB_MIN} or more.")
    return int(text)


def _serve(flags: argparse.Namespace) -> int:
    if flags.dev:
        from server.hosts.web.process import reloader

        return reloader.serve_while_editing(flags)
    from server.hosts.web import serve

    given = flags.host, flags.port, flags.data, flags.lessons
    return serve.serve(
        *given,
        allows_real=flags.real,
        database=flags.database,
        opens_browser=flags.open,
        memory_mb=flags.memory,
    )


def delegate(flags: argparse.Namespace) -> int:
    """Run a subcommand in its own module and return its exit code."""
    if flags.subcommand == "serve":
        return _serve(flags)
    if flags.subcommand == "build":
        from server.hosts.web.site import command as building

        has_one_grade = flags.one_grade if flags.one_grade or flags.separate_grades else None
        return building.main(flags.folder, flags.lessons, flags.scorm, flags.language, has_one_grade)
    if flags.subcommand == "copy-data":
        from server.hosts.web.stores import copying

        return copying.main(flags.folder, flags.database)
    if flags.subcommand == "reissue-link":
        from server.hosts.web.stores import reissuing

        return reissuing.main(flags.code, flags.data, flags.database)
    if flags.subcommand == "run":
        from server.runs.run import outcome

        return outcome.run_file(flags.file, as_json=flags.json)
    if flags.subcommand == "sweep":
        from server.runs.explore.sweeps import command as sweeping

        return sweeping.main(flags.file, as_json=flags.json, as_csv=flags.csv)
    if flags.subcommand == "check":
        from server.observers import guarantees

        return guarantees.run_check(flags.file, initial=flags.initial, pairs=flags.pairs)
    if flags.subcommand == "explore":
        from server.runs import explore

        given = flags.seeds, flags.first, flags.protocol, flags.policy, flags.off, flags.out
        return explore.main(*given, family=flags.family, shards=flags.shards, as_json=flags.json)
    if flags.subcommand == "fidelity":
        from server.hosts.real_servers.fidelity import command as comparing

        return comparing.main(flags.system, flags.cases, record=flags.record, jobs=flags.jobs)
    if flags.subcommand == "real":
        from server.hosts.real_servers.live import command as watching

        return watching.main(flags.system, flags.record, as_json=flags.json)
    if flags.subcommand == "lessons":
        from server.teaching.lectures.check import check_lecture
        from server.teaching.lessons.check import command as checking

        into = getattr(flags, "language", None)
        return checking.main(
            flags.action, flags.files, flags.lessons, language=into, check_lecture=check_lecture
        )
    if flags.subcommand == "lab":
        from server.teaching.lab import command as lab

        return lab.main(flags)
    if flags.subcommand == "bench":
        return run_benchmark(flags.parts)
    if flags.topic in getattr(flags, "subcommands", ()):
        flags.subcommands[flags.topic].print_help()
        return 0
    from server.observers import language

    return language.main(flags.topic)


def run_benchmark(parts: list[str]) -> int:
    """Run `tests/bench`, which is installed with the package. Somebody's own `tests` could hide its name."""
    spec = importlib.util.spec_from_file_location("bench", paths.folder("tests/bench") / "__init__.py")
    assert spec is not None
    assert spec.loader is not None
    bench = sys.modules[spec.name] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(bench)
    return int(bench.main(parts))


if __name__ == "__main__":
    sys.exit(main())
