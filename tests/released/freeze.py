"""Freeze a release: use its code as people do, and keep what it stored and answered.

The code comes from git, not from the working tree, and runs with the packages that are installed now."""

from __future__ import annotations

import argparse
import json
import os
import re
import shutil
import subprocess
import sys
import time
import zipfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from io import BytesIO
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from playwright.sync_api import Browser, sync_playwright

from server.hosts.real_servers.postgresql import USUAL_FOLDERS
from server.hosts.real_servers.programs import find_program
from tests.bench.postgres import Postgresql
from tests.browser.conftest import FLAGS
from tests.released import demos, homework, learner, lectures, mirror, own_work, recipe, rooms, site_checks
from tests.released import library as library_script
from tests.released.browser_checks import BROWSER_CHECKS, STORAGE_FILE, new_page
from tests.released.checks import checks
from tests.released.client import Client, Refused, Tab
from tests.released.corpus import CORPORA, DUMP_FILE, HERE, PYTHON_PAGE, WORK_FILE, Corpus
from tests.released.engine import RECORDS_FILE, Engine, EngineClient, launch
from tests.released.library import Document, Documents
from tests.released.program import Program
from tests.support.installing import CHROMIUM, installed_browser
from tests.support.serving import ROOT, Server
from tests.support.workloads import counted_in

VISITORS_AT_ONCE = 4
"""Rooms fill in real time, so several are filled side by side."""
IN_EVERY_STORE = ("playground with a branch", "comparison", "own lesson", "own case")
"""One room for each page, because a site of plain files has only one visitor."""

Given = dict[str, Any]
Plans = dict[str, tuple[str | None, Callable[[Tab], None]]]


def main(arguments: list[str] | None = None) -> int:
    """Write the corpus of a commit. Return 2 if there's no such commit or it already has a corpus."""
    parser = argparse.ArgumentParser(prog="python3 -m tests freeze", description=__doc__)
    parser.add_argument("commit", nargs="?", default="HEAD", help="the release (default: HEAD)")
    parser.add_argument("--into", type=Path, default=HERE, metavar="DIR", help="default: tests/released")
    options = parser.parse_args(arguments)
    try:
        name = git("rev-parse", "--verify", "--end-of-options", f"{options.commit}^{{commit}}").decode()[:7]
    except subprocess.CalledProcessError:
        print(f"There's no commit called {options.commit}. `git log --oneline` lists them.", file=sys.stderr)
        return 2
    folder = options.into / name
    if folder.exists():
        print(f"{folder} already exists, and a corpus never changes. Nothing was written.", file=sys.stderr)
        return 2
    with TemporaryDirectory() as scratch, sync_playwright() as playwright:
        checkout, corpus = Path(scratch, "checkout"), Corpus(Path(scratch, name))
        zipfile.ZipFile(BytesIO(git("archive", "--format=zip", name))).extractall(checkout)
        for installed in ("static/vendor", ".build/node_modules"):
            shutil.copytree(ROOT / installed, checkout / installed, symlinks=True)
        path = os.environ.get(CHROMIUM) or installed_browser()
        with playwright.chromium.launch(executable_path=path, args=FLAGS) as browser:
            print(f"Using {name} as its visitors would …", flush=True)
            use(corpus, checkout, browser)
            print("Recording what it makes of all that …", flush=True)
            observe(corpus, checkout, browser)
        if found := files_with(corpus, (scratch, str(ROOT), sys.prefix)):
            print(f"A path of this machine is in {', '.join(found)}. Nothing was written.", file=sys.stderr)
            return 1
        shutil.copytree(corpus.folder, folder)  # Last, so that a failure leaves nothing behind.
    print(f"Wrote {folder}. Add `{name}` to the table of releases in docs/releasing.md.")
    return 0


def git(*arguments: str) -> bytes:
    return subprocess.run(["git", *arguments], cwd=ROOT, capture_output=True, check=True).stdout


def files_with(corpus: Corpus, texts: tuple[str, ...]) -> list[str]:
    """Return the names of the corpus's files that contain any of these texts."""
    files = filter(Path.is_file, sorted(corpus.folder.rglob("*")))
    return [path.name for path in files if any(each.encode() in path.read_bytes() for each in texts)]


def write(corpus: Corpus, name: str, text: str) -> None:
    path = corpus.folder / name
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_text(text, "utf-8", newline="")


def write_json(corpus: Corpus, name: str, table: dict[str, Any]) -> None:
    """Write a table with one row a line, so that a search for a check shows its result."""
    rows = ",\n".join(f" {json.dumps(key)}: {json.dumps(value)}" for key, value in table.items())
    write(corpus, name, f"{{\n{rows}\n}}\n")


# --- using the release ---------------------------------------------------------------------------


def plans_of(library: Documents) -> Plans:
    """Return the page of each room, and what its visitor does."""
    lessons, cases = library.lessons, library.cases
    return {
        "playground with a branch": (None, rooms.fail_over),
        "own file": (None, rooms.upload),
        "given logs": (None, rooms.elect_from_logs),
        "without its cause": (None, rooms.remove_cause),
        "home page": ("home", rooms.lose_unsent),
        "recipe": (None, partial(rooms.lose_unsent, scenario="try-lose-a-write-textbook")),
        "recipe with traffic": (None, partial(rooms.lose_unsent, scenario="try-sync-or-async-textbook")),
        "our scenario": (None, partial(rooms.watch, scenario="copies-not-sent")),
        "comparison": ("compare", rooms.compare),
        "mid-lesson": ("lesson", partial(rooms.learn, lesson=lessons["lost-after-ok"], step_count=2)),
        "own lesson": ("lesson", partial(rooms.learn, lesson=lessons["mine"], step_count=2)),
        "question": ("lesson", partial(rooms.learn, lesson=lessons["sync-or-async"], step_count=2)),
        "challenge": ("lesson", partial(rooms.learn, lesson=lessons["exactly-one"], step_count=1)),
        "own outage": ("lesson", partial(rooms.learn, lesson=lessons["my-outage"], step_count=2)),
        "practice": ("lesson", rooms.practise),
        "own case": ("case", partial(rooms.design, case=cases["my-case"])),
        "mid-case": ("case", partial(rooms.design, case=cases["comments"], step=1)),
        "case at a probe": ("case", partial(rooms.design, case=cases["ticket-shop"], part="probe")),
        "case at its debrief": ("case", partial(rooms.design, case=cases["bank-transfers"])),
        **{name: (None, partial(rooms.start_with, settings=each)) for name, each in recipe.SETTINGS.items()},
    }


def use(corpus: Corpus, checkout: Path, browser: Browser) -> None:
    """Write everything that the release stores, and `given.json`, which says how to get at it."""
    for name, text in recipe.FILES.items():
        write(corpus, name, text)
    with Program(corpus, checkout) as program:
        names = (name.partition(".")[0] for name in recipe.OWN_LESSONS)
        program.call(f"lessons new --lessons CORPUS/lessons {' '.join(names)}")
        program.call(f"lessons translate de CORPUS/lessons/{recipe.OWN_LESSONS[0]}")
        write(corpus, PYTHON_PAGE, (checkout / "docs/python.md").read_text("utf-8"))
        _, text = program.python(library_script.__file__, str(corpus.folder / "lessons"))
        library = Documents(*json.loads(text))
        given: dict[str, Any] = {"release": corpus.name, "subcommands": list(subcommands(program))}
    plans = plans_of(library)
    in_every_store = {name: plans[name] for name in IN_EVERY_STORE}
    flags = ["--lessons", str(corpus.folder / "lessons")]
    with Server(corpus.folder / "data", cwd=checkout, flags=flags) as server:
        client = Client(server.url)
        write(corpus, demos.DEMO_FILE, demos.make(client))
        given |= fill_store(corpus, partial(Client, server.url), plans)
        given["links"], scenarios = share_runs(corpus, client, given["rooms"])
        cookie = make_progress(corpus, server.url, browser, library)
        records = mirror.records_of(Client(server.url, cookie))
        given |= fill_server(corpus, server.url, library.lessons["mine"], records)
        given |= list_lessons(library)
        given["routes"] = find_routes(client)
        given["configurations"] = {
            name: client.json("/configuration/read.json", text)["link"]
            for name, text in recipe.CONFIGURATIONS.items()
        }
        given |= use_engine(corpus, checkout, client, in_every_store, library)
    with Program(corpus, checkout) as program:
        stored = site_checks.visit(program, browser, given["attempts"]["mine"])
        write_json(corpus, site_checks.STORAGE_FILE, stored)
    given["postgresql"] = use_postgresql(
        corpus, checkout, flags, in_every_store, library.lessons["mine"], records
    )
    (corpus.folder / "data" / "lock").unlink(missing_ok=True)
    given["uploads"] = [scenarios[0], "lessons/scenes/my-scene.yaml", "files/exercise.yaml", demos.DEMO_FILE]
    given["calls"] = [*(f"run CORPUS/{name} --json" for name in (*scenarios, demos.DEMO_FILE)), *recipe.CALLS]
    given["running orders"] = sorted(
        path.relative_to(corpus.folder).as_posix() for path in corpus.folder.glob("lessons/lectures/*")
    )
    given["file for advice"] = "files/postgresql.conf"
    write_json(corpus, "given.json", {**given, "run for routes": recipe.RUN})


def subcommands(program: Program, parent: str = "") -> Iterator[str]:
    """Yield every subcommand that the help lists, such as `run` and `lessons check`."""
    for name in re.findall(
        r"^ {4}([a-z][\w-]*)(?: {2}|$)", program.call(f"{parent} --help")[1], re.MULTILINE
    ):
        line = f"{parent} {name}".strip()
        yield from list(subcommands(program, line)) or [line]


def fill_store(
    corpus: Corpus, visitor: Callable[[], Client], plans: Plans, at_once: int = VISITORS_AT_ONCE
) -> Given:
    """Fill these rooms, and give three lectures. Return how to come back to each."""

    def fill(name: str) -> Given:
        page, plan = plans[name]
        with Tab(visitor(), page) as tab:
            tab.call("playback", action="pause")
            plan(tab)
            return {"cookie": tab.client.cookie, "page": page}

    with ThreadPoolExecutor(at_once) as pool:
        filled = dict(zip(plans, pool.map(fill, plans), strict=True))
    halls = {"ended": lectures.give(visitor(), ends=True), "mid-vote": lectures.give(visitor(), ends=False)}
    edited = demos.give_and_edit(visitor(), corpus.text(demos.DEMO_FILE))
    return {"rooms": filled, "halls": halls, "edited hall": edited}


def fill_server(corpus: Corpus, url: str, lesson: Document, records: dict[str, str]) -> Given:
    """Store what a site of plain files can't, such as a copy of these records. Return how to come back."""
    client = Client(url)
    with Tab(Client(url), "lesson") as tab:
        rooms.leave_step(tab)
    return {
        "left step": {"cookie": tab.client.cookie},
        "progress code": client.json("/progress", corpus.text("files/progress.json"))["code"],
        "copies": {"kept": mirror.keep(Client(url), records), "switched off": mirror.switch_off(Client(url))},
        "homework": homework.set_and_do(client, lesson),
        "changed homework": homework.set_and_change(client, lesson),
        "chosen record": homework.set_and_choose(client),
        "namesakes": homework.set_for_namesakes(client),
    }


def use_postgresql(
    corpus: Corpus, checkout: Path, flags: list[str], plans: Plans, lesson: Document, records: dict[str, str]
) -> Given:
    """Fill a store in PostgreSQL, and dump it."""
    with Postgresql() as postgresql:
        database = postgresql.new_database()
        with Server(cwd=checkout, flags=flags, database=database) as server:
            given = fill_store(corpus, partial(Client, server.url), plans)
            given |= fill_server(corpus, server.url, lesson, records)
        pg_dump = find_program("postgres", "", *USUAL_FOLDERS).with_name("pg_dump")
        dump = subprocess.check_output([pg_dump, "--inserts", "--no-owner", database], encoding="utf-8")
    write(corpus, DUMP_FILE, re.sub(r"^\\(un)?restrict .*\n", "", dump, flags=re.MULTILINE))  # It's not SQL.
    return given


def use_engine(corpus: Corpus, checkout: Path, reader: Client, plans: Plans, library: Documents) -> Given:
    """Fill the records of a site of plain files, and take lessons for a course platform."""
    with Engine(checkout, corpus.folder / "lessons", {}, time.time()) as engine:
        given = fill_store(corpus, partial(EngineClient, engine, reader), plans, at_once=1)
        attempts = {}
        for lesson in ("mine", "lost-after-ok"):
            with launch(engine, lesson, "", reader) as tab:
                rooms.learn(tab, library.lessons[lesson], step_count=2)
                report = tab.take("attempt")
            attempts[lesson] = {"lesson": lesson, "step": report["step"], "saved": report["saved"]}
        write_json(corpus, RECORDS_FILE, {"at_seconds": int(time.time()), **engine.records})
    return {"site": given, "attempts": attempts}


def share_runs(corpus: Corpus, client: Client, filled: dict[str, Any]) -> tuple[dict[str, str], list[str]]:
    """Share each playground's run as a link, an embedded moment and a file. Return the links and files."""
    links, scenarios = dict(recipe.EMBEDS), []
    for name, room in filled.items():
        if room["page"] is None:
            with Tab(Client(client.url, room["cookie"])) as tab:
                links[name] = f"/play?{tab.call('share')['link']}"
                look_us = min(3_000_000, tab.look()["now_us"])  # A short run may not have come that far.
                links[f"{name}, embedded"] = f"/embed?{tab.call('share', look_us=look_us)['link']}"
                scenarios.append(f"files/{name.replace(' ', '-')}.yaml")
                write(corpus, scenarios[-1], tab.export("scenario.yaml"))
    return links, scenarios


def make_progress(corpus: Corpus, url: str, browser: Browser, library: Documents) -> str:
    """Learn in a browser, and keep its storage and its progress file. Return the learner's cookie."""
    with new_page(browser, url) as page:
        stored = learner.study(page, url, library, corpus.text(demos.DEMO_FILE))
        write_json(corpus, STORAGE_FILE, stored)
        write(corpus, "files/progress.json", learner.save_progress(page))
    return stored["visitor"]


def list_lessons(library: Documents) -> dict[str, Any]:
    steps = {name: [step["id"] for step in each["steps"]] for name, each in library.lessons.items()}
    return {"lessons": library.folders, "steps": steps, "cases": list(library.cases)}


def find_routes(client: Client) -> list[str]:
    """Return the addresses that the release answers, from earlier corpora, the recipe and its home page."""
    known = {address for each in CORPORA for address in each.given.get("routes", ())}
    linked = re.findall(r'<a [^>]*href="(/[\w/-]*)"', client.text("/"))
    answered = []
    with Tab(client) as tab:
        tab.call("open", link=recipe.RUN)
        for address in sorted({*known, *recipe.ROUTES, *linked}):
            try:
                client.text(address)
                answered.append(address)
            except Refused as problem:
                print(f"Left out: {problem}")
    return answered


# --- observing it --------------------------------------------------------------------------------


def observe(corpus: Corpus, checkout: Path, browser: Browser) -> None:
    """Run every check on the release itself, and keep the results as the expected ones."""
    with Program(corpus, checkout) as program:
        seen = {name: see(program) for name, see in checks(corpus)}
        write_json(corpus, "expected.json", seen)
        every = BROWSER_CHECKS | own_work.CHECKS | site_checks.CHECKS
        in_browser = {name: see(program, browser) for name, see in every.items()}
        write_json(corpus, "browser/expected.json", in_browser)
    write_json(corpus, WORK_FILE, counted_in(checkout))


if __name__ == "__main__":
    sys.exit(main())
