"""Translated lessons: text overlays, how they're checked, and how a visitor chooses a language."""

from __future__ import annotations

import io
import re
from collections.abc import Mapping
from pathlib import Path

import flask
import pytest
from flask.testing import FlaskClient

from server import paths
from server.hosts.api.messages import read_request
from server.hosts.web import app as web
from server.hosts.web.app import open_rooms
from server.hosts.web.stores.store import Store
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lessons import documents
from server.teaching.lessons.blocks.block import TranslatedText
from server.teaching.lessons.check import command as checking
from server.teaching.lessons.check.player import Player
from server.teaching.lessons.folders import OWN_FOLDERS
from server.teaching.lessons.library import Library
from server.teaching.lessons.loader import load_lesson
from server.teaching.lessons.translation import (
    digest,
    gaps,
    load_overlay,
    plain_texts,
    skeleton,
    texts_of,
    translated,
)
from server.teaching.rooms.catalogue import ours
from tests.support.lesson_rooms import say, shown
from tests.support.real_rooms import opened_harness
from tests.support.rooms import Harness
from tests.support.small_lesson import SMALL, folder, lesson

pytestmark = pytest.mark.slow

OURS = paths.folder("lessons")
GERMAN = {
    "title": "Eine kleine Lektion",
    "step.look.prose.1": "Schreib **etwas**.",
    "do.look.nudge.reading": "Lesen ändert nichts.",
    "do.look.hint.1": "Schreib.",
    "question.bet.none.text": "Noch keiner",
    "question.later.after.why": "Du hast es gesehen.",
    "step.bet.explain.1": "Eine **Kopie** kommt später.",
}


def overlay_text(texts: Mapping[str, str], name: str = "small") -> str:
    base = texts_of(lesson())
    rows = [
        f'  {key}:\n    base: "{digest(base.get(key, ""))}"\n    text: "{text}"\n'
        for key, text in texts.items()
    ]
    return f"lesson: {name}\ntexts:\n{''.join(rows)}"


@pytest.fixture
def place(tmp_path: Path) -> Path:
    """Return a folder with the small lesson and a partial German translation."""
    path = folder(tmp_path / "lessons")
    (path / "de").mkdir()
    (path / "de" / "01-small.yaml").write_text(overlay_text(GERMAN), "utf-8")
    return path


@pytest.fixture
def library(place: Path) -> Library:
    return Library([place])


# --- texts and overlays --------------------------------------------------------------------------


def test_every_text_has_an_id_that_stays() -> None:
    """Text ids stay the same when another text is removed from the lesson."""
    texts = texts_of(lesson())
    assert texts["step.look.prose.1"] == "Write something."
    assert texts["question.bet.both.why"] == "It must travel."
    assert texts["question.seen.slip.three.why"] == "Copies send no OK to clients."
    assert list(texts)[:3] == ["title", "goal", "step.look.title"]
    other = SMALL.replace('  - { id: alive, text: "A never died", always: "node(A).up" }\n', "")
    assert texts_of(lesson(other)) == {
        key: text for key, text in texts.items() if key != "do.look.goal.alive"
    }


@pytest.mark.parametrize(
    "path",
    sorted(path for pattern in ("[0-9]*.md", "*/[0-9]*.md") for path in OURS.glob(pattern)),
    ids=lambda path: path.stem,
)
def test_no_text_of_a_page_is_forgotten(path: Path) -> None:
    """A lesson with every text translated shows no English on its page."""
    kind = OWN_FOLDERS.get(path.parent.name, "lesson")
    base = load_lesson(path, kind)
    told = translated(base, lambda key, text: TranslatedText(f"<{key}>", "de"))
    assert set(texts_of(told).values()) == {f"<{key}>" for key in texts_of(base)}
    found = ours().library
    shown = documents.document(found, told)
    shown["notes"] = [block.page() for block in told.blocks() if block.is_for_presenter]
    neighbours = [each["title"] for each in (shown["previous"], shown["next"]) if each]
    own = {
        key: value for key, value in shown.items() if key in ("title", "goal", "question", "steps", "notes")
    }
    assert [each for each in plain_texts(own) if each not in neighbours] == []


def test_an_overlay_is_laid_text_by_text(library: Library) -> None:
    """A partly translated lesson falls back to English, and each translated text records its language."""
    told = library.find("small", "de")
    assert told.title == "Eine kleine Lektion"
    assert isinstance(told.title, TranslatedText)
    assert told.title.language == "de"
    assert told.goal == "After this you can break it."
    assert not isinstance(told.goal, TranslatedText)
    assert told.steps[1].explains[0].html == "<p>Eine <strong>Kopie</strong> kommt später.</p>\n"
    assert library.find("small").title == "A small lesson"
    assert library.find("small", "fr") is library.find("small")
    assert library.find("small", "de") is told, "a room that goes on compares steps"


def test_what_is_stale_missing_or_unknown_is_english(place: Path) -> None:
    """A lesson shows English where its translation is stale, missing or unknown."""
    path = place / "01-small.md"
    path.write_text(SMALL.replace("A read changes nothing.", "A read changes nothing at all."), "utf-8")
    (place / "de" / "01-small.yaml").write_text(overlay_text(GERMAN | {"step.gone.title": "Fort"}), "utf-8")
    library = Library([place])
    told = library.find("small", "de")
    assert told.steps[0].task is not None
    assert told.steps[0].task.nudges[0].say == "A read changes nothing at all."
    found = gaps(library.find("small"), library.overlays["small"]["de"])
    assert found.stale == ("do.look.nudge.reading",)
    assert found.unknown == ("step.gone.title",)
    assert "goal" in found.missing
    assert "title" not in found.missing


def test_where_lines_end_makes_nothing_stale() -> None:
    """Rewrapping a paragraph doesn't make its translation stale."""
    assert digest("a b\nc") == digest("a\nb c")
    assert digest("a b c") != digest("a b d")


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("lesson: small\ntexts: []\n", "mapping"),
        ("lesson: small\ntexts: { title: Titel }\n", "mapping"),
        ("lesson: small\ntexts: { title: { base: x, text: y, html: z } }\n", "html"),
        ("lesson: small\nsteps: {}\n", "steps"),
        ("lesson: gone\ntexts: {}\n", "there is no lesson called gone"),
        ("texts: {}\n", "lesson"),
    ],
)
def test_an_overlay_that_cannot_be_read_leaves_the_english(place: Path, text: str, says: str) -> None:
    """An unreadable overlay is reported, and the lesson stays in English."""
    (place / "de" / "01-small.yaml").write_text(text, "utf-8")
    library = Library([place])
    assert [each.file for each in library.broken] == ["de/01-small.yaml"]
    assert says in library.broken[0].says
    assert library.find("small", "de").title == "A small lesson"


def test_a_saved_overlay_is_read_at_once(place: Path, library: Library) -> None:
    """Saving an overlay updates the translated lesson and its revision."""
    before = library.find("small", "de")
    assert before.revision != library.find("small").revision
    path = place / "de" / "01-small.yaml"
    path.write_text(path.read_text("utf-8").replace("Eine kleine", "Eine winzig kleine"), "utf-8")
    assert library.refresh()
    after = library.find("small", "de")
    assert after.title == "Eine winzig kleine Lektion"
    assert after.revision != before.revision


# --- the command line ----------------------------------------------------------------------------


def run(action: str, *names: Path, language: str | None = None, extra: Path | None = None) -> tuple[int, str]:
    out = io.StringIO()
    status = checking.main(action, list(names), extra, out, language)
    return status, out.getvalue()


def test_a_skeleton_holds_every_text_and_nothing_else(tmp_path: Path) -> None:
    """A new overlay lists every translatable text with its digest, and has no gaps once filled in."""
    path = folder(tmp_path / "lessons")
    status, says = run("translate", path / "01-small.md", language="pt-BR")
    overlay = path / "pt-BR" / "01-small.yaml"
    assert status == 0
    assert f"Wrote {overlay}" in says
    found = load_overlay(overlay, "pt-BR")
    base = texts_of(lesson())
    assert {key: row.base for key, row in found.texts.items()} == {k: digest(t) for k, t in base.items()}
    assert len(gaps(lesson(), found).missing) == len(base)
    text = overlay.read_text("utf-8")
    assert "match" not in text
    assert "x == 0" not in text
    overlay.write_text(text.replace('text: ""', 'text: "Olá"'), "utf-8")
    assert not gaps(lesson(), load_overlay(overlay, "pt-BR"))


def test_a_skeleton_keeps_what_was_translated(place: Path) -> None:
    """Regenerating an overlay keeps existing translations, even stale and unknown ones."""
    path, overlay = place / "01-small.md", place / "de" / "01-small.yaml"
    path.write_text(SMALL.replace("A read changes nothing.", "A read changes nothing at all."), "utf-8")
    overlay.write_text(overlay_text(GERMAN | {"step.gone.title": "Fort"}), "utf-8")
    before = load_overlay(overlay, "de")
    assert run("translate", path, language="de")[0] == 0
    after = load_overlay(overlay, "de")
    assert {key: (row.base, row.text) for key, row in before.texts.items()} == {
        key: (row.base, row.text) for key, row in after.texts.items() if row.text
    }
    fresh = load_lesson(path, "lesson")
    assert gaps(fresh, after).stale == ("do.look.nudge.reading",)
    assert skeleton(fresh, "de", after) == overlay.read_text("utf-8")
    assert digest("A read changes nothing at all.") in overlay.read_text("utf-8"), "what to write when mended"


def test_a_text_of_several_lines_comes_back_as_it_was(place: Path) -> None:
    """A multi-line translation is unchanged after it's saved and loaded."""
    base, words = lesson(), 'Ein "Wort" — und `x: 1`.\n\n- # eins\n- zwei'
    first = load_overlay(place / "de" / "01-small.yaml", "de")
    texts = {key: row for key, row in first.texts.items()}
    row = first.texts["step.look.prose.1"]
    texts["step.look.prose.1"] = type(row)(row.base, words, 0)
    path = place / "de" / "01-small.yaml"
    path.write_text(skeleton(base, "de", type(first)("de", "small", "", texts, "")), "utf-8")
    assert load_overlay(path, "de").texts["step.look.prose.1"].text == words


def test_what_is_no_language_is_refused(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """The translate command refuses an invalid language and writes nothing."""
    path = folder(tmp_path / "lessons") / "01-small.md"
    for language in ("en", "German", "../de", "d", ""):
        assert run("translate", path, language=language)[0] == 2
        assert "Can't translate into" in capsys.readouterr().err
    assert run("translate", tmp_path / "gone.md", language="de")[0] == 2
    assert sorted(each.name for each in path.parent.iterdir() if each.is_dir()) == ["scenes"]


def test_the_check_plays_a_translation_and_lists_its_gaps(place: Path) -> None:
    """Gaps in an overlay are listed when its lesson is checked, but fail only the overlay's own check."""
    overlay = place / "de" / "01-small.yaml"
    overlay.write_text(overlay_text(GERMAN | {"step.gone.title": "Fort"}), "utf-8")
    status, says = run("check", place / "01-small.md", extra=place)
    assert status == 0, says
    (line,) = re.findall(r"✓ de/01-small.yaml: .*", says)
    assert "1 unknown" in line
    assert ", 0 failures" in line
    assert "unknown: step.gone.title" in says
    assert "missing: goal" in says
    measured = [int(each) for each in re.findall(r"yaml: .*?(\d+) checks", says)]
    assert measured[0] > 50, "it was played"
    status, says = run("check", overlay, extra=place)
    assert status == 1


def test_a_translation_is_held_to_the_rules_of_text(place: Path) -> None:
    """The check rejects a translation whose right option stands out by its length."""
    long = "Keiner von den beiden, denn es muss ja erst noch zu ihnen hin kommen"
    overlay = place / "de" / "01-small.yaml"
    overlay.write_text(overlay_text(GERMAN | {"question.bet.none.text": long}), "utf-8")
    status, says = run("check", place / "01-small.md", extra=place)
    assert status == 1
    assert re.search(r"✗ de/01-small.yaml: .* 1 failure\n", says), says


def test_what_a_translation_measures_must_be_the_same(place: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The check fails if a translated lesson's runs measure something different from the original's."""
    library = Library([place])
    base = Player(library, library.find("small"))
    base.play()
    told = Player(library, library.find("small", "de"))
    told.play()
    assert told.truths == base.truths != []
    assert told.assertions == base.assertions
    play = Player.play

    def other(self: Player) -> None:
        play(self)
        if self.lesson.language is not None:
            self.truths = self.truths[1:]

    monkeypatch.setattr(Player, "play", other)
    status, says = run("check", place / "01-small.md", extra=place)
    assert status == 1
    assert "its runs measure something different" in says


def test_ours_can_be_read_in_german() -> None:
    """At least 80% of the first lesson is translated into German, with inline code unchanged."""
    library = ours().library
    overlay = library.overlays["one-writer"]["de"]
    base = library.find("one-writer")
    found = gaps(base, overlay)
    assert found.unknown == ()
    assert len(found.missing) + len(found.stale) <= len(texts_of(base)) // 5

    def codes(text: str) -> list[str]:
        """Return the inline code, without the words that only look like their thing: they're translated."""
        return sorted(code for code in text.split("`")[1::2] if not re.match("leader|follower", code, re.I))

    for key, text in texts_of(base).items():
        if key in overlay.texts and overlay.texts[key].base == digest(text):
            assert codes(overlay.texts[key].text) == codes(text), key


# --- rooms and pages -----------------------------------------------------------------------------


@pytest.fixture
def harness(library: Library, monkeypatch: pytest.MonkeyPatch) -> Harness:
    """Open one tab in its own room."""
    monkeypatch.setattr(ours(), "library", library)
    return opened_harness(Store(None))


def test_a_learner_is_told_in_the_language_of_the_page(harness: Harness) -> None:
    """Hints, nudges and feedback appear in the page's language, and texts still in English are listed."""
    state = say(harness, "open", lesson="small", language="de")
    assert (state["language"], state["step"]) == ("de", "look")
    assert say(harness, "hint")["hints"] == ["Schreib."]
    state = say(harness, "hint")
    assert state["hints"] == ["Schreib.", "Write to A."]
    assert "Write to A." in state["english"]
    assert "Schreib." not in state["english"]
    harness.command("read x")
    harness.pass_time(3)
    assert shown(harness)["nudge"]["says"] == "Lesen ändert nichts."
    harness.command("write x 1")
    harness.pass_time(3)
    assert say(harness, "next")["step"] == "bet"
    state = say(harness, "answer", question="later", answer="after")
    assert state["questions"]["later"]["result"]["says"] == "Du hast es gesehen."


def test_another_language_keeps_what_was_done(harness: Harness) -> None:
    """Switching languages keeps the learner's step and answers."""
    say(harness, "open", lesson="small", language="de")
    say(harness, "open", lesson="small", step="bet", language="de")
    say(harness, "answer", question="bet", answer="none")
    state = say(harness, "open", lesson="small")
    assert (state["language"], state["step"], state["english"]) == (None, "bet", [])
    assert state["questions"]["bet"]["answer"] == "none"
    run = harness.rooms.table.by_key["key"].run
    say(harness, "open", lesson="small")
    assert harness.rooms.table.by_key["key"].run is run
    assert say(harness, "open", lesson="small", language="xx")["language"] is None


def test_a_room_comes_back_in_its_language(library: Library, monkeypatch: pytest.MonkeyPatch) -> None:
    """A room keeps its language after a server restart."""
    monkeypatch.setattr(ours(), "library", library)
    store = Store(None)
    harness = opened_harness(store)
    say(harness, "open", lesson="small", language="de")
    say(harness, "hint")
    harness.rooms.save()
    again = opened_harness(store)
    again.pass_time(1)
    assert shown(again)["language"] == "de"
    assert shown(again)["hints"] == ["Schreib."]


@pytest.fixture
def browser() -> FlaskClient:
    app: flask.Flask = web.create_app(open_rooms(Store(None), ours()), ours())
    app.testing = True
    return app.test_client()


def test_pages_are_in_the_language_that_is_asked_for(browser: FlaskClient) -> None:
    """Translated pages mark the language of each part and keep it in their links."""
    said = Library([OURS]).find("one-writer", "de").title
    assert isinstance(said, TranslatedText), "its English title has changed: translate it anew"
    title = re.escape(said)
    for path in ("/lessons", "/lessons/one-writer", "/lessons/one-writer/print", "/embed/one-writer"):
        page = browser.get(f"{path}?language=de").text
        assert re.search(rf'lang="de"[^>]*>{title}<', page), path
        assert '<html lang="en"' in page
        links = re.findall(r'href="(/(?:lessons|interview|challenges)[^"]*)"', page)
        assert links, path
        english = [link for link in links if "language=de" not in link]
        # The only link without the language is the one that switches back to English.
        assert english in ([], ["/lessons"], ["/lessons/one-writer"]), path
        assert not re.search(title, browser.get(path).text)
        assert not re.search(title, browser.get(f"{path}?language=xx").text)
    page = browser.get("/lessons/one-writer").text
    assert 'hreflang="de" href="/lessons/one-writer?language=de">Deutsch</a>' in page
    assert "hreflang" not in browser.get("/lessons/the-log").text, "what is not translated offers nothing"
    assert page.count("?language=") == 1


def test_the_language_is_nothing_but_a_word(browser: FlaskClient) -> None:
    """A page never repeats the requested language code, and the server refuses one that's too long."""
    page = browser.get('/lessons/one-writer?language="><script>alert(1)</script>').text
    assert "<script>alert" not in page
    with pytest.raises(CommandRefused):
        read_request("lesson", {"action": "open", "lesson": "small", "language": "x" * 41})
