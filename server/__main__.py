"""The command line. It only parses flags; each subcommand's work is in its own module.

`serve` runs on eventlet, which has to replace the standard library's blocking calls before anything else is
imported. No other module imports eventlet.
"""

from __future__ import annotations

import argparse
import gc
import importlib
import io
import logging
import os
import signal
import socket
import subprocess
import sys
import warnings
from _thread import start_new_thread
from pathlib import Path
from time import sleep

import server
from server import paths
from server.files import console
from server.real.drivers import DRIVERS

MEMORY = ":memory:"
"""With `--data :memory:`, rooms are lost when the server stops."""
END_SECONDS = 2.0
"""How long a clean shutdown can take before the process exits anyway."""
REQUEST_SECONDS = 75.0
"""How long a connection can be idle before it's closed. Must be longer than a proxy's own timeout."""
BAD_USE = 2
"""Exit code for a wrong flag, an unusable file or an unusable port."""
INSTALL = "python3 -m venv .venv && .venv/bin/pip install -q -e . && .venv/bin/python -m server"
"""The command that installs and starts a clone. The README has the same line."""
WATCH_SECONDS = 0.3
"""How often `--dev` looks for changed files."""
CUT_SHORT = 141
"""Exit code if the reader of the output has quit: 128 + SIGPIPE, as in a shell."""
COLLECTION_THRESHOLDS = (5_000, 5, 1_000)
"""A run keeps its events: a million small objects that are never freed. Python's default thresholds would
scan them all again and again. Collect the youngest generation often, the whole heap rarely."""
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
    flags = parser().parse_args(words or ["serve"])
    console.prepare(as_json=getattr(flags, "json", False), as_csv=getattr(flags, "csv", False))
    try:
        if flags.subcommand == "serve" and flags.dev:
            return serve_while_editing(flags)
        if flags.subcommand == "serve":
            return serve(flags.host, flags.port, flags.data, flags.lessons, allows_real=flags.real)
        status = delegate(flags)
        sys.stdout.flush()
    except ModuleNotFoundError as problem:
        library = str(problem.name).partition(".")[0]
        if library == "server" or library in sys.stdlib_module_names:
            raise  # That's a bug, and no installation can fix it.
        print(paths.missing_library(library), file=sys.stderr)
        return BAD_USE
    except BrokenPipeError:
        # The reader, such as `| head`, has quit. Discard the output that Python would still flush on exit.
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        return CUT_SHORT
    return status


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
    serving.add_argument(
        "--data", metavar="DIR", help=f"where to save rooms (default: {data_folder()}; {MEMORY}: nowhere)"
    )
    serving.add_argument("--lessons", metavar="DIR", type=Path, help="a folder of your own lessons to add")
    serving.add_argument(
        "--dev", action="store_true", help="restart when a Python file or a template changes"
    )
    serving.add_argument("--real", action="store_true", help="let the page /real start real servers here")
    running = choices.add_parser("run", help="run a scenario file without a browser")
    running.add_argument("file", metavar="FILE", type=Path)
    running.add_argument("--json", action="store_true", help="print the full result as JSON")
    sweeping = choices.add_parser("sweep", help="run a scenario for several values and seeds, and measure it")
    sweeping.add_argument("file", metavar="FILE", type=Path)
    forms = sweeping.add_mutually_exclusive_group()
    forms.add_argument("--json", action="store_true", help="print the summary and every run as JSON")
    forms.add_argument("--csv", action="store_true", help="print every run as a line of CSV")
    add_check(choices)
    helping = choices.add_parser("help", help="explain the command language")
    helping.add_argument("topic", metavar="TOPIC", nargs="?")
    exploring = choices.add_parser("explore", help="inject random faults and check each run's guarantees")
    exploring.add_argument("--seeds", default="200", metavar="N", help="how many runs (default: %(default)s)")
    exploring.add_argument("--from", dest="first", default="0", metavar="SEED", help="default: %(default)s")
    exploring.add_argument("--protocol", default="votes", help="votes (the default), primary or fetch")
    exploring.add_argument("--family", help="instead of a protocol: a family such as binlog, or all")
    exploring.add_argument("--shards", default="1", metavar="N", help="shards to start with (default: 1)")
    exploring.add_argument("--system", choices=["textbook"], help="only the textbook system can be explored")
    exploring.add_argument("--policy", default="all", help="a value of the replication setting, or all")
    exploring.add_argument(
        "--off", action="append", default=[], metavar="SWITCH", help="a switch to turn off"
    )
    exploring.add_argument("--out", default=".", metavar="DIR", help="where to save runs with violations")
    comparing = choices.add_parser("fidelity", help="compare the simulator with real servers on this machine")
    comparing.add_argument("system", metavar="SYSTEM", help=", ".join(DRIVERS))
    comparing.add_argument("cases", metavar="CASE", nargs="*", default=[], help="a number, name or file")
    comparing.add_argument("--record", action="store_true", help="note version, date and count in the preset")
    watching = choices.add_parser("real", help="start three real servers and give them commands")
    watching.add_argument("system", metavar="SYSTEM", help=", ".join(DRIVERS))
    watching.add_argument("--json", action="store_true", help="print every event as a line of JSON")
    watching.add_argument("--record", metavar="FILE.jsonl", type=Path, help="save the run as a recording")
    add_lesson_actions(choices.add_parser("lessons", help="check, create or translate lessons"))
    measuring = choices.add_parser("bench", help="measure speed on this machine, compared with baselines")
    measuring.add_argument("parts", metavar="PART", nargs="*", help="what to measure (default: everything)")
    return top


def add_check(choices: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Add the subcommand `check` and its flags."""
    checking = choices.add_parser(
        "check",
        help="check whether a recorded history is linearizable",
        description="Check whether a history of reads, writes, cas and deletes is linearizable.",
        epilog=HISTORY_FORMATS,
        formatter_class=argparse.RawDescriptionHelpFormatter,
    )
    checking.add_argument("file", metavar="FILE", type=Path)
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
        help="for example 17-mine, interview/23-mine or challenges/11-mine",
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


def port_number(text: str) -> int:
    """Parse a port number. Raises the error that argparse shows."""
    if not text.isdecimal() or int(text) > 65_535:
        raise argparse.ArgumentTypeError(f"{text!r} isn't a port. Use a number from 0 to 65535.")
    return int(text)


def data_folder() -> Path:
    """Return this platform's folder for a user's application data."""
    home = Path.home()
    if sys.platform == "win32":
        base = Path(os.environ.get("LOCALAPPDATA") or home / "AppData" / "Local")
    elif sys.platform == "darwin":
        base = home / "Library" / "Application Support"
    else:
        base = Path(os.environ.get("XDG_DATA_HOME") or home / ".local" / "share")
    return base / paths.NAME


def serve_while_editing(flags: argparse.Namespace) -> int:
    """Run the server in a child process that's restarted whenever a Python file or a template changes.

    Rooms are saved and restored, so open pages continue where they were. Styles, scripts and lessons need no
    restart. If the new code can't start, its error is printed and the next change starts it again."""
    command, environment = paths.child("server", "serve", "--host", flags.host, "--port", str(flags.port))
    for name in ("data", "lessons"):
        if (value := getattr(flags, name)) is not None:
            command += [f"--{name}", str(value)]
    command += ["--real"] * flags.real
    folders = (Path(__file__).parent, paths.folder("templates"))
    signals: list[int] = []
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda number, frame: signals.append(number))
    child: subprocess.Popen[bytes] | None = None
    seen: dict[Path, int] = {}
    while not signals:
        files = [path for folder in folders for path in folder.rglob("*") if path.suffix in (".py", ".html")]
        try:
            found = {path: path.stat().st_mtime_ns for path in files}
        except FileNotFoundError:  # An editor is replacing a file right now.
            found = seen
        if found != seen:
            stop(child)
            child, seen = subprocess.Popen(command, env=environment), found
        sleep(WATCH_SECONDS)
    return stop(child)


def stop(child: subprocess.Popen[bytes] | None) -> int:
    """Ask a server's process to stop, wait for it and return its exit code."""
    if child is None:
        return 0
    child.terminate()
    return child.wait()


def serve(
    host: str, port: int, data: str | None, lessons: Path | None = None, *, allows_real: bool = False
) -> int:
    """Run the web server until it's interrupted, then exit the process. Return 2 if it can't start."""
    missing = paths.missing()
    if missing is not None:
        print(
            f"{missing} is missing. The installation downloads files that the pages need. "
            f"Install and start with: {INSTALL}",
            file=sys.stderr,
        )
        return BAD_USE
    silence_eventlet()
    import eventlet

    eventlet.monkey_patch()
    import eventlet.wsgi

    from server.rooms.storage import StoreUnusable
    from server.web import listening, real, store

    logging.basicConfig(format="%(levelname)s: %(message)s")
    try:
        listener = listen(host, port, is_private=allows_real)
        kept = store.Store(None if data == MEMORY else Path(data or data_folder()))
    except (OSError, StoreUnusable) as problem:
        print(problem, file=sys.stderr)
        return BAD_USE
    from server.rooms.catalogue import ours
    from server.web.app import create_app, open_rooms, start_playing

    if lessons is not None and not lessons.is_dir():
        print(f"There's no folder {lessons}. --lessons takes a folder of lessons.", file=sys.stderr)
        return BAD_USE
    catalogue = ours(*([lessons] if lessons is not None else []))
    rooms = open_rooms(kept, catalogue)
    app = create_app(rooms, catalogue, async_mode="eventlet")
    if allows_real:
        eventlet.spawn(real.allow(app).keep_sweeping)
    start_playing(app)
    connections = eventlet.GreenPool(listening.make_room())
    door = listening.Listener(listener, lambda: connections.free() > 0)
    signals = heed_signals()
    print(f"Follow the Leader is running at {address(listener)} (press Ctrl-C to stop).", flush=True)
    serving = eventlet.spawn(
        eventlet.wsgi.server,
        door,
        app,
        log=Ignored(),
        environ={"wsgi.errors": Ignored()},
        protocol=type("Protocol", (IdleConnectionMixin, eventlet.wsgi.HttpProtocol), {"silent": door.silent}),
        custom_pool=connections,
        socket_timeout=REQUEST_SECONDS,
        debug=False,
    )
    while not signals and not serving.dead:
        eventlet.sleep(0.1)
    rooms.save()
    kept.close()
    if not signals:
        serving.wait()  # It stopped by itself, so raise its exception.
    print("\nServer stopped." + ("" if data == MEMORY else " Its rooms are saved."), flush=True)
    logging.shutdown()
    # Everything is saved. A normal exit could take a minute to free millions of events one by one.
    os._exit(0)


def silence_eventlet() -> None:
    """Hide two notices at start-up that nobody can act on."""
    warnings.filterwarnings("ignore", message=r"\s*Eventlet is deprecated")
    if sys.version_info >= (3, 13) and logging.lastResort is not None:
        # A finalizer in `threading` keeps a lock as a default argument, where eventlet can't replace it.
        # That finalizer never yields, so it's harmless. A second lock would still be reported.
        logging.lastResort.addFilter(lambda record: not record.getMessage().startswith("1 RLock(s) were not"))


def heed_signals() -> list[int]:
    """Return a list that collects signals to stop the server.

    If the server is still busy `END_SECONDS` after the first one, for example because a run never yields, the
    process exits anyway."""
    signals: list[int] = []

    def insist() -> None:
        sleep(END_SECONDS)
        os.write(1, b"\nServer stopped while it was still busy. Its rooms are saved.\n")
        os._exit(0)

    def note(number: int, frame: object) -> None:
        # Only record it. An exception raised here would end whichever green thread is running.
        if not signals:
            # `sleep` and `start_new_thread` were imported before eventlet replaced them, so this is a real
            # thread. It runs even if the green threads are stuck.
            start_new_thread(insist, ())
        signals.append(number)

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, note)
    return signals


class Ignored(io.TextIOBase):
    """A log that discards the web server's messages about clients. Our own errors go through `logging`."""

    def write(self, text: str) -> int:
        return len(text)


class IdleConnectionMixin:
    """A mixin for the web server's connection handler that tracks connections without a request."""

    silent: dict[socket.socket, None]
    connection: socket.socket
    request_version: str

    def handle_one_request(self) -> None:
        """Wait for a request and answer it. Until its headers arrive, the connection counts as silent."""
        self.silent[self.connection] = None
        try:
            super().handle_one_request()  # type: ignore[misc]
        finally:
            self.silent.pop(self.connection, None)

    def get_environ(self) -> dict[str, object]:
        """Return the WSGI environment. At this point, the headers have arrived."""
        self.silent.pop(self.connection, None)
        environ: dict[str, object] = super().get_environ()  # type: ignore[misc]
        environ["SERVER_PROTOCOL"] = self.request_version  # Eventlet always says HTTP/1.0.
        return environ

    def log_message(self, *arguments: object) -> None:
        """Do nothing. The original prints every request."""


def listen(host: str, port: int, *, is_private: bool = False) -> socket.socket:
    """Return a listening socket. Raises `OSError` with a message for the terminal.

    Eventlet's own `listen` isn't used because it would share a port that another server is already using."""
    from server.web.listening import Connection
    from server.web.real import is_loopback

    try:
        family, _, _, _, target = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
        if is_private and not is_loopback(str(target[0])):
            raise OSError(0, "--real is only for this machine, so leave out --host")
        listener = Connection(family, socket.SOCK_STREAM)  # Accepted sockets get this class too.
        # Send each response at once instead of waiting for the browser to acknowledge the previous one.
        listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if os.name == "posix":  # Lets a restarted server reuse its port immediately.
            listener.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        listener.bind(target)
        listener.listen(128)
    except OSError as problem:
        raise OSError(f"Can't use port {port} on {host}: {problem.strerror}.") from problem
    return listener


def address(listener: socket.socket) -> str:
    """Return the address to open in a browser."""
    host, port = listener.getsockname()[:2]
    return f"http://[{host}]:{port}/" if ":" in host else f"http://{host}:{port}/"


def delegate(flags: argparse.Namespace) -> int:
    """Run a subcommand in its own module and return its exit code."""
    if flags.subcommand == "run":
        from server.run import outcome

        return outcome.run_file(flags.file, as_json=flags.json)
    if flags.subcommand == "sweep":
        from server.explore.sweeps import command as sweeping

        return sweeping.main(flags.file, as_json=flags.json, as_csv=flags.csv)
    if flags.subcommand == "check":
        from server import guarantees

        return guarantees.run_check(flags.file, initial=flags.initial, pairs=flags.pairs)
    if flags.subcommand == "explore":
        from server import explore

        given = flags.seeds, flags.first, flags.protocol, flags.policy, flags.off, flags.out
        return explore.main(*given, family=flags.family, shards=flags.shards)
    if flags.subcommand == "fidelity":
        from server.real.fidelity import command as comparing

        return comparing.main(flags.system, flags.cases, record=flags.record)
    if flags.subcommand == "real":
        from server.real.live import command as watching

        return watching.main(flags.system, flags.record, as_json=flags.json)
    if flags.subcommand == "lessons":
        from server.lessons.check import command as checking

        into = getattr(flags, "language", None)
        return checking.main(flags.action, flags.files, flags.lessons, language=into)
    if flags.subcommand == "bench":
        return int(importlib.import_module("server.bench").main(flags.parts))
    from server import language

    return language.main(flags.topic)


if __name__ == "__main__":
    sys.exit(main())
