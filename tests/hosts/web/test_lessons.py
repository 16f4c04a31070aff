"""Lesson and interview pages: browser permissions and errors in lesson files."""

from __future__ import annotations

import json
import logging
import re
from html import unescape
from pathlib import Path

import pytest
from flask.testing import FlaskClient

from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.store import Store
from server.runs.playground.scenario_topics import SCENARIO_TOPICS
from server.teaching.lectures.figures import standard_figures
from server.teaching.lessons.library import Library, watch
from server.teaching.rooms.catalogue import ours
from tests.support.small_lesson import SCENE, SMALL, folder, library
from tests.support.web_client import browser_of


@pytest.fixture
def browser() -> FlaskClient:
    """Return a client for the real pages."""
    app = web.create_app(open_rooms(Store(None), ours()), ours())
    app.testing = True
    return app.test_client()


def test_only_interview_pages_may_listen(browser: FlaskClient) -> None:
    """Only the pages of interview practice may use the microphone and play recordings."""
    drill = browser.get("/interview/explain-leader-follower").headers
    assert drill["Permissions-Policy"] == "camera=(), geolocation=(), microphone=(self)"
    assert "; media-src blob:; " in drill["Content-Security-Policy"]
    for path in ("/", "/interviews", "/lessons", "/embed", "/nowhere"):
        headers = browser.get(path).headers
        assert headers["Permissions-Policy"] == "camera=(), geolocation=(), microphone=()", path
        assert "media-src" not in headers["Content-Security-Policy"], path


@pytest.mark.slow
def test_every_belief_leads_to_what_refutes_it(browser: FlaskClient) -> None:
    """Every lesson and interview link in the glossary leads to an existing page."""
    links = set(re.findall(r'href="(/(?:lessons|interview)/[^"]+)"', browser.get("/glossary").text))
    assert any(link.startswith("/interview/") for link in links)
    assert [link for link in links if browser.get(unescape(link)).status_code != 200] == []


# --- a file that cannot be read ------------------------------------------------------------------

FAULT = SMALL.replace("## look: Look", "## <b>look</b>")
LINE = FAULT.splitlines().index("## <b>look</b>") + 1


@pytest.mark.parametrize("kind", ["lessons", "interview", "challenges"])
def test_a_lesson_with_a_fault_says_what_to_mend(tmp_path: Path, kind: str) -> None:
    """A broken lesson file is reported, with its line number, on its own page, in the lists and in embeds."""
    found = library(tmp_path)
    browser = browser_of(found)
    path = tmp_path / ("" if kind == "lessons" else kind) / "24-mine.md"
    path.parent.mkdir(exist_ok=True)
    path.write_text(FAULT)
    for address in (f"/{kind}/mine", f"/{kind}/mine/print", "/embed/mine"):
        page = browser.get(address)
        assert page.status_code == 503, address
        assert f"24-mine.md, line {LINE}: &#39;&lt;b&gt;look&lt;/b&gt;&#39; isn&#39;t a step" in page.text, (
            address
        )
        assert "<b>look" not in page.text
    for address in ("/lessons", "/interview", "/challenges"):
        assert f"24-mine.md, line {LINE}: " in browser.get(address).text, address
    assert "This file has errors. Fix and save it, then" in browser.get("/lessons").text
    assert browser.get(f"/{kind}/yours").status_code == 404
    path.unlink()
    assert browser.get(f"/{kind}/mine").status_code == 404
    assert "24-mine.md" not in browser.get(f"/{kind}").text


def test_a_fault_of_a_scene_is_named_with_the_lesson(tmp_path: Path) -> None:
    """A broken scene file is reported on the page of the lesson that uses it."""
    browser = browser_of(library(tmp_path))
    assert browser.get("/lessons/small").status_code == 200
    (tmp_path / "scenes/plain.yaml").write_text("title: [")
    page = unescape(browser.get("/lessons/small").text)
    assert (
        "01-small.md: its scene 'plain' can't be read. plain.yaml, line 1: this isn't valid YAML: a comma"
        in page
    )
    (tmp_path / "scenes/plain.yaml").write_text("title: Plain\nsettings: { nodes: 99 }\n")
    page = unescape(browser.get("/lessons/small").text)
    assert "can't be read. plain.yaml, line 2: '99' is out of range" in page
    (tmp_path / "scenes/plain.yaml").write_text(SCENE)
    assert browser.get("/lessons/small").status_code == 200


def test_a_fault_in_what_replaces_ours_is_not_hidden_by_ours(tmp_path: Path) -> None:
    """A broken file that replaces a built-in lesson shows an error, not the built-in lesson."""
    ours, theirs = folder(tmp_path / "ours"), folder(tmp_path / "theirs")
    (theirs / "01-small.md").write_text("nothing")
    browser = browser_of(Library([ours, theirs]))
    assert browser.get("/lessons/small").status_code == 503


def test_the_terminal_says_once_what_is_wrong_with_a_file(
    tmp_path: Path, caplog: pytest.LogCaptureFixture
) -> None:
    """The server logs a broken lesson file once, and again only if the file is saved and still broken."""
    found = library(tmp_path)
    browser = browser_of(found)
    path = tmp_path / "24-mine.md"

    def said() -> list[str]:
        watch(found)
        watch(found)
        told = [record.getMessage() for record in caplog.records if record.levelno == logging.WARNING]
        caplog.clear()
        return told

    assert said() == []
    path.write_text(FAULT)
    browser.get("/lessons/mine")
    (told,) = said()
    assert told.startswith(f"24-mine.md, line {LINE}: ")
    assert told.endswith(f"It won't be listed until you fix it: {path}")
    path.write_text(FAULT + "\n")
    assert len(said()) == 1
    path.write_text(SMALL.replace("id: small", "id: mine"))
    assert said() == []
    assert browser.get("/lessons/mine").status_code == 200


def test_the_list_names_each_path_above_its_first_lesson(browser: FlaskClient) -> None:
    """A lesson with `path` gets a heading, and the others don't."""
    found = re.findall(r'<h2>([^<]+)</h2></li>\s*<li data-entry="([\w-]+)"', browser.get("/lessons").text)
    named = [(each.learning_path, each.id) for each in ours().library.lessons.values() if each.learning_path]
    assert found == named != []


ORDINARY_WORDS = {"vote", "outage", "capacity"}
"""Concepts of the course that need no introduction."""


def test_paths_are_true_to_their_names(browser: FlaskClient) -> None:
    """A path takes at most the time in its name, and nearly that. The list shows the sum of its lessons."""
    found, page = ours().library, browser.get("/lessons").text
    for name, promised in {"quick": 15, "pattern": 60, "hour": 60}.items():
        lessons = [found.lessons[each] for each in found.learning_paths[name].lessons]
        minutes = sum(each.minutes for each in lessons)
        assert 0.85 * promised <= minutes <= promised
        assert re.search(f"{len(lessons)} lessons?, {minutes} min", page)
    assert {"election", "split-brain"} <= {topic for each in lessons for topic in each.concepts}
    hours, minutes = divmod(sum(each.minutes for each in found.lessons.values()), 60)
    assert f"{len(found.lessons)} lessons, {hours} h" + f" {minutes} min" * (minutes > 0) in page


@pytest.mark.parametrize("path", ["quick", "pattern", "hour"])
def test_a_path_asks_only_about_what_it_has_taught(path: str) -> None:
    """A question may name one of the course's concepts only once the path's own text has."""
    library, said, untaught = ours().library, "", []
    concepts = {each.replace("-", " ") for lesson in library.lessons.values() for each in lesson.concepts}
    for lesson in (library.lessons[each] for each in library.learning_paths[path].lessons):
        said += " ".join(lesson.concepts).replace("-", " ")
        for step in lesson.steps:
            said += " ".join(str(block.page().get("html", "")) for block in step.blocks).lower()
            for question in step.questions:
                asked = " ".join([question.ask, *(each.text for each in question.options)]).lower()
                named = (each for each in concepts if re.search(rf"\b{each}s?\b", asked))
                untaught += [(lesson.id, step.id, each) for each in named if each not in said]
    assert untaught == []


def test_the_course_leads_from_the_first_lesson_through_the_basic_questions_to_their_sheet(
    browser: FlaskClient,
) -> None:
    library = ours().library
    basic = [each.id for each in library.interview.values() if each.source == "seed"]
    onward, visited = {"page": "lessons/whole-pattern", "path": "quick"}, []
    while onward["page"] != "interview/sheet":
        visited.append(onward["page"].partition("/")[2])
        [paths] = re.findall("data-paths='([^']*)'", browser.get(f"/{onward['page']}").text)
        onward = json.loads(paths)[onward["path"]]["next"]
    assert visited == [*library.learning_paths["pattern"].lessons, *basic]
    assert re.findall(r'data-task="question/([\w-]+)', browser.get("/interview").text)[:6] == basic


def test_the_hour_teaches_what_the_first_lesson_does_not_and_needs_nothing_else() -> None:
    """A term of the longer course may only appear once the hour has set it in italics, as a new one."""
    library, taught, said = ours().library, set(), ""
    path = [library.lessons[each] for each in library.learning_paths["pattern"].lessons]
    elsewhere = {topic for each in library.lessons.values() if each not in path for topic in each.concepts}
    for lesson in path:
        assert set(lesson.needs) <= taught, lesson.id
        taught |= {lesson.id, *lesson.concepts}
        for step in lesson.required_steps():
            texts = {}
            for block in (each for each in step.blocks if each.block not in ("note", "your_system")):
                block.translated(texts.setdefault, f"{block.block}{block.line}")
            said += re.sub(r"(?m)^\|.*", "", " ".join(texts.values()).lower())  # A table explains itself.
            for term in (each.replace("-", "[ -]") for each in elsewhere - taught - ORDINARY_WORDS):
                if re.search(rf"\b{term}s?\b", said):
                    assert re.search(rf"\*[^*.]*\b{term}[^*.]*\*", said), (lesson.id, step.id, term)
    assert {"read-your-writes", "heartbeat", "promotion", "split-brain", "fencing", "real-systems"} <= taught


@pytest.mark.parametrize(
    ("lessons", "says"),
    [
        ("[small]", "1 lesson, "),
        ("[small, smal]", "paths.yaml, week-1: there is no lesson called smal."),
        ("[small, small]", "list at least one lesson, and each only once."),
        ("[small], then: week-2", "name another path of this file"),
    ],
)
def test_a_teacher_adds_a_path(tmp_path: Path, lessons: str, says: str) -> None:
    browser = browser_of(library(tmp_path))
    (tmp_path / "paths.yaml").write_text(f"week-1: {{ title: Week 1, lessons: {lessons} }}")
    page = browser.get("/lessons").text
    assert says in page
    assert ("<b>Week 1</b>" in page) == (lessons == "[small]")


def test_a_question_has_the_number_and_the_next_of_its_place_in_the_list(browser: FlaskClient) -> None:
    listed = re.findall(
        r'class="number">(\d+)</span>\s*<a href="/interview/([\w-]+)', browser.get("/interview").text
    )
    assert [int(number) for number, _ in listed] == list(range(1, len(ours().library.interview) + 1))
    for place in (2, len(listed) - 2):
        page = browser.get(f"/interview/{listed[place][1]}").text
        assert f"Question {place + 1} of {len(listed)}" in page
        assert f'data-next="{listed[place + 1][1]}"' in page


def test_the_glossary_is_alphabetical(browser: FlaskClient) -> None:
    terms = re.findall(r'<dt><a href="#term-[^"]+">([^<]+)', browser.get("/glossary").text)
    assert terms == sorted(ours().library.glossary, key=str.lower)
    assert "fsync" in terms


def test_every_scenario_that_shows_something_has_a_heading() -> None:
    listed = ours().list_scenarios()
    demos = {each["id"] for each in listed if each["expects"] > 1 and not each["off"]}
    demos -= standard_figures(ours().library).keys()  # Teach lists those.
    assert demos <= set(SCENARIO_TOPICS) <= {each["id"] for each in listed if not each["off"]}
