"""Observe what a program makes of a corpus: its rooms, links, files, addresses and subcommands.

Each check stands alone, so any worker can run any of them, in any order."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from functools import partial
from typing import Any
from urllib.parse import urlencode

from tests.released.client import Client, Refused, Tab
from tests.released.comparing import at_least, fields
from tests.released.corpus import Corpus
from tests.released.demos import see_demo, see_edited_hall
from tests.released.engine import launch
from tests.released.homework import see_changed_homework, see_chosen_record, see_homework, see_namesakes
from tests.released.lectures import see_hall, see_order
from tests.released.mirror import see_copy
from tests.released.program import Program, Store

Check = Callable[[Program], Any]


class PausingTab(Tab):
    """A tab that pauses its room when it closes. Otherwise the room would play on for minutes."""

    def __exit__(self, kind: object, *_: object) -> None:
        if kind is None:
            self.call("playback", action="pause")
        super().__exit__()


def checks(corpus: Corpus) -> Iterator[tuple[str, Check]]:
    """Yield the name and the function of each check that needs no browser."""
    given = corpus.given
    yield from stored_checks("folder", given)
    for store in ("postgresql", "site"):
        yield from ((f"{store} {name}", see) for name, see in stored_checks(store, given.get(store, {})))
    for name, attempt in given.get("attempts", {}).items():
        yield f"SCORM {name}", partial(see_attempt, **attempt)
    yield "progress file", see_progress_file
    for name, address in given["links"].items():
        yield f"link {name}", partial(see_link, address=address)
    for name in given["uploads"]:
        yield f"upload {name}", partial(see_upload, name=name)
    for folder, names in given["lessons"].items():
        for name in names:
            yield f"/{folder}/{name}", partial(see_lesson, name=name)
    for name in given.get("cases", ()):
        yield f"/interview/cases/{name}", partial(see_case, name=name)
    for name in given.get("running orders", ()):
        yield f"running order {name}", partial(see_order, name=name)
    if "edited hall" in given:
        yield "demo", see_demo
    for name, link in given.get("configurations", {}).items():
        yield f"configuration {name}", partial(see_configuration, name=name, link=link)
    if name := given.get("file for advice"):
        yield "advice", partial(see_advice, name=name)
    if "steps" in given:
        yield "embedded steps", see_embedded_steps
    yield "revisions", see_revisions
    yield "ids", see_ids
    yield "language", see_language
    for address in given["routes"]:
        yield f"route {address}", partial(see_route, address=address)
    for name in given["subcommands"]:
        yield f"flags of {name}", partial(see_flags, subcommand=name)
    for line in given["calls"]:
        yield f"command {line}", partial(see_call, line=line)
    yield "fingerprints", see_fingerprints


def stored_checks(store: Store, given: dict[str, Any]) -> Iterator[tuple[str, Check]]:
    """Yield the checks of what one store keeps."""
    for name, room in given.get("rooms", {}).items():
        yield f"room {name}", partial(see_room, store=store, **room)
    for name, hall in given.get("halls", {}).items():
        yield f"hall {name}", partial(see_hall, store=store, **hall)
    if "edited hall" in given:
        yield "hall edited", partial(see_edited_hall, store=store, **given["edited hall"])
    if "left step" in given:
        yield "room with a left step", partial(see_left_step, store=store, **given["left step"])
    for name, copy in given.get("copies", {}).items():
        yield f"mirror {name}", partial(see_copy, store=store, **copy)
    if "homework" in given:
        yield "homework", partial(see_homework, store=store, **given["homework"])
    if "changed homework" in given:
        yield "changed homework", partial(see_changed_homework, store=store, **given["changed homework"])
    if "chosen record" in given:
        yield "chosen record", partial(see_chosen_record, store=store, **given["chosen record"])
    if "namesakes" in given:
        yield "namesakes", partial(see_namesakes, store=store, **given["namesakes"])
    if code := given.get("progress code"):
        yield "progress code", lambda program: fetch_progress(program.visitor(store, None), code)


# --- runs ----------------------------------------------------------------------------------------


def outcome(run: dict[str, Any]) -> dict[str, Any]:
    """Return what a person sees at the end of a run."""
    shards = run.get("shards") or [run]
    return {
        "end_ms": run["end_ms"],
        "leader": [shard["leader"] for shard in shards],
        "acknowledged": run["guarantees"]["acknowledged"],
        "lost": run["guarantees"]["lost"],
        "stores": [{name: node.get("store") for name, node in shard["nodes"].items()} for shard in shards],
    }


def notice_of(keyframe: dict[str, Any]) -> str | None:
    """Return a room's notice, unless that only says that its lesson was edited and nothing was lost."""
    notice = keyframe.get("notice")
    return None if notice and notice.endswith("you're back where you left off.") else notice


def see_run(tab: Tab) -> dict[str, Any]:
    notice = notice_of(tab.look())
    trace = json.loads(tab.export("trace.json"))
    commands = [f"{each['at_us']} {each['text']}" for each in trace["commands"]]
    return {**outcome(trace["run"]), "commands": commands, "notice": notice}


def see_room(program: Program, store: Store, cookie: str | None, page: str | None) -> dict[str, Any]:
    """Come back to a stored room, and visit each of its branches."""
    with PausingTab(program.visitor(store, cookie), page) as tab:
        first = tab.first
        if page == "case":
            return see_design(program, tab)
        seen = {"notice": notice_of(first), "now_us": first["now_us"], "shown": first["branch"]}
        seen["branches"] = [
            [each[key] for key in ("id", "name", "parent", "at_us")] for each in first["branches"]
        ]
        if lesson := first["lesson"]:
            seen["lesson"] = see_learning(lesson)
        if page == "compare":
            return {**seen, "lanes": first["start"]["lanes"]}
        seen["outcome"] = see_run(tab)
        for branch in first["branches"]:
            if branch["id"] != first["branch"]:
                tab.call("enter", branch=branch["id"])
                seen[f"branch {branch['id']}"] = see_run(tab)
        return seen


def see_left_step(program: Program, store: Store, cookie: str) -> dict[str, Any]:
    """Go back to a step that the learner had left unfinished, and return its run."""
    with PausingTab(program.visitor(store, cookie), "lesson") as tab:
        tab.call("lesson", action="open", lesson="mine", step="look")
        return see_run(tab)


def see_learning(lesson: dict[str, Any]) -> dict[str, Any]:
    answers = {name: each["answer"] for name, each in lesson["questions"].items()}
    return {
        "id": lesson["id"],
        "step": lesson["step"],
        "done": at_least(lesson["done"]),
        "hints": len(lesson["hints"]),
        "answers": {name: each for name, each in answers.items() if each is not None},
    }


def see_design(program: Program, tab: Tab) -> dict[str, Any]:
    """Return where a candidate was. Our cases may be edited, so only an author's own has numbers."""
    keyframe = tab.look()
    report = keyframe["case"]
    seen = {key: report[key] for key in ("case", "design", "part", "probe", "is_playing", "problem")}
    seen["notice"] = keyframe.get("notice")
    if report["outcome"] is None:  # The debrief follows the last step, whichever that is today.
        seen["step"] = report["step"]
    if any((program.corpus.folder / "lessons").glob(f"cases/*-{report['case']}.yaml")):
        seen["estimate_us"] = report["estimate"]["value_us"]
        seen["results"] = {each["label"]: each["value"] for each in report["outcome"]["results"]}
        seen["probes"] = [each["id"] for each in report["outcome"]["probes"]]
    return seen


def see_link(program: Program, address: str) -> dict[str, Any]:
    """Open a link's page. If it describes a run, also play that to its moment or its end."""
    page = program.reader.text(address)
    parts = address.partition("?")[2].split("&")
    query = "&".join(part for part in parts if not part.startswith(("theme=", "start=")))
    if query.startswith("scenario="):
        with PausingTab(Client(program.url)) as tab:
            tab.call("restart", scenario=query.removeprefix("scenario="))
    if not query.startswith("v="):
        return {"opens": True}
    with PausingTab(Client(program.url, frame_token(page))) as tab:
        tab.call("open", link=query)
        if "look=" not in query and (end := re.search(r"end=([^&]+)", query)):
            tab.call("open", link=f"{query}&look={end[1]}")
        return see_run(tab)


def frame_token(html: str) -> str | None:
    """Return the token that an embedded page has instead of a cookie."""
    found = re.search(r'data-room="([^"]+)"', html)
    return found and found[1]


def see_upload(program: Program, name: str) -> dict[str, Any]:
    with PausingTab(Client(program.url)) as tab:
        tab.client.json("/scenario", program.corpus.text(name))
        return {"title": tab.look()["script"]["title"]}


# --- lessons and progress ------------------------------------------------------------------------


def fetch_progress(client: Client, code: str) -> dict[str, Any]:
    return client.json("/progress/fetch", json.dumps({"code": code}))["progress"]


def see_progress_file(program: Program) -> dict[str, Any]:
    """Send a progress file. It must come back whole, and everything that it names must still exist."""
    text, client, known = (
        program.corpus.text("files/progress.json"),
        Client(program.url),
        program.library.lessons,
    )
    progress = json.loads(text)
    named = [name for name in progress["drills"] if name in known]
    named += [key for key in progress["challenges"] if key.partition("@")[0] in known]
    steps = {f"{name}/{step['id']}" for name, each in known.items() for step in each["steps"]}
    steps.update(former for each in known.values() for former in each.get("formerly", ()))
    named += [key for key in [*progress["steps"], *progress["quizzes"]] if key.partition("@")[0] in steps]
    follow_ups = {
        f"{name}/{number}"
        for name, each in known.items()
        for number, _ in enumerate(each.get("follow_ups", ()), 1)
    }
    named += follow_ups.intersection(progress.get("follow_ups", ()))
    back = fetch_progress(client, client.json("/progress", text)["code"])
    return {"comes back": back, "still named": at_least(named)}


def see_lesson(program: Program, name: str) -> dict[str, Any]:
    """Return the ids that links and progress can name: the lesson's own, and those that lead into it."""
    lesson = program.library.lessons[name]
    steps = lesson["steps"]
    quizzes = [block["id"] for step in steps for block in step["blocks"] if block["kind"] == "quiz"]

    def former(prefix: str) -> list[str]:
        return [each.removeprefix(prefix) for each in lesson.get("formerly", ()) if each.startswith(prefix)]

    return {
        "steps": at_least([*(step["id"] for step in steps), *former(f"{name}/")]),
        "quizzes": at_least([*quizzes, *former(f"{name}#")]),
    }


def see_case(program: Program, name: str) -> dict[str, Any]:
    """Return the ids that a stored design and a candidate's progress can name."""
    case = program.library.cases[name]
    seen = {part: at_least(each["id"] for each in case[part]) for part in ("stages", "facts", "skills")}
    options = (f"{each['id']}={option['id']}" for each in case["choices"] for option in each["options"])
    return {**seen, "options": at_least(options)}


def see_attempt(program: Program, lesson: str, step: str, saved: str) -> dict[str, Any]:
    """Launch a lesson with the `suspend_data` that a course platform has kept."""
    with launch(program.engine, lesson, saved) as tab:
        tab.call("lesson", action="open", lesson=lesson, step=step)
        shown, report = tab.look()["lesson"], tab.take("attempt")
    return {**see_learning(shown), "score": report["score"], "is_complete": report["is_complete"]}


def see_embedded_steps(program: Program) -> dict[str, Any]:
    """Return the release's steps that still open in a frame, as themselves or as their successors."""
    opened = []
    for name, steps in program.corpus.given["steps"].items():
        for step in steps:
            with suppress(Refused):
                program.reader.text(f"/embed/{name}/{step}")
                opened.append(f"{name}/{step}")
    return at_least(opened)


def see_revisions(program: Program) -> dict[str, Any]:
    """Return each lesson's `rev`, which progress names, and the digest of each of the corpus's own files.

    A room remembers a learner's answers under that digest."""
    known, digests = program.library.lessons, {}
    for path in sorted((program.corpus.folder / "lessons").rglob("*.md")):
        name = path.stem.partition("-")[2]
        with PausingTab(Client(program.url), "lesson") as tab:
            tab.call("lesson", action="open", lesson=name)
            digests[name] = tab.look()["lesson"]["revision"]
    return {"rev": {name: each["rev"] for name, each in known.items()}, "revision": digests}


# --- what links and programs rely on -------------------------------------------------------------


def see_ids(program: Program) -> dict[str, Any]:
    seen = {"scenarios": at_least(each["id"] for each in program.reader.json("/scenarios.json"))}
    if "/systems" in program.corpus.given["routes"]:
        systems = program.reader.json("/systems.json")
        seen["systems"] = at_least(each["name"] for each in systems)
        seen["cases"] = at_least(
            case["id"] for each in systems for case in each["cases"] + each["recordings"]
        )
    return seen


def see_configuration(program: Program, name: str, link: str) -> dict[str, Any]:
    """Paste a file, and search for a loss with the link that the release made of it."""
    read = program.reader.json("/configuration/read.json", program.corpus.text(name))
    part = {"position": 0, "plan_count": 1, "loss": None}
    while part["loss"] is None and part["position"] < part["plan_count"]:
        query = urlencode({"link": link, "from": part["position"]})
        part = program.reader.json(f"/configuration/search.json?{query}")
    return {"system": read["system"], "read": fields(read, 2), "search": fields(part, 3)}


def see_advice(program: Program, name: str) -> dict[str, Any]:
    """Paste a file, and ask for each row of its table and then for the change. Return the answers' fields."""
    answers = [program.reader.json("/configuration/read.json", program.corpus.text(name))]
    while address := answers[-1].get("next"):
        answers.append(program.reader.json(f"/{address.removeprefix('/')}"))
    return {"rows": fields(answers[1:-1], 2), "change": fields(answers[-1], 2)}


def see_language(program: Program) -> dict[str, Any]:
    """Return commands and settings. A link leaves out defaults, so they're part of its format."""
    tables = program.reader.json("/language.json")
    settings = {
        row["name"]: {"default": row["default"], "choices": at_least(row["choices"])}
        for row in tables["settings"]
    }
    return {"commands": at_least(row["form"].split()[0] for row in tables["commands"]), "settings": settings}


def see_route(program: Program, address: str) -> dict[str, Any]:
    """Open an address, in a room with a run if it's about one. Return its fields if it's JSON."""
    if address.startswith("/export/"):
        with PausingTab(Client(program.url)) as tab:
            tab.call("open", link=program.corpus.given["run for routes"])
            tab.look()
            text = tab.client.text(address)
    else:
        text = program.reader.text(address)
    if address == "/metrics":
        return at_least(re.findall(r"^# TYPE (?!process_|python_)(\w+)", text, re.MULTILINE))
    return fields(json.loads(text), 2) if address.endswith(".json") else {"opens": True}


def see_flags(program: Program, subcommand: str) -> dict[str, Any]:
    return at_least(re.findall(r"(?<![\w-])--[a-z][\w-]*", program.call(f"{subcommand} --help")[1]))


def see_call(program: Program, line: str) -> dict[str, Any]:
    code, text = program.call(line)
    if "--json" in line:
        document = json.loads(text)
        return {"exit": code, "fields": fields(document, 4), **(outcome(document) if is_run(line) else {})}
    if "--csv" in line:
        return {"exit": code, "columns": at_least(text.splitlines()[0].split(","))}
    return {"exit": code}


def is_run(line: str) -> bool:
    return line.startswith("run ")


def see_fingerprints(program: Program) -> dict[str, str]:
    """Return the hash of each scenario file's trace, which changes if any event does."""
    lines = [*filter(is_run, program.corpus.given["calls"])]
    printed = zip(lines, program.outputs(lines), strict=True)
    return {line.split()[1]: json.loads(text)["trace_sha256"] for line, text in printed}
