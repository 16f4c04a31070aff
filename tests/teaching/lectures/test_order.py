"""Running orders: reading, writing, checking, and the pages that show them."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings

from server import paths
from server.__main__ import main
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order import Entry, RunningOrder, parse_order, read_order, write_order
from server.teaching.lectures.order_files import load_order
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lessons.folders import has_running_order
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support.running_orders import AWKWARD, MINE, with_lecture, words
from tests.support.small_lesson import SMALL, library
from tests.support.web_client import browser_of


def test_an_item_has_its_own_title_and_minutes_unless_the_file_says_otherwise(tmp_path: Path) -> None:
    order = read_order(MINE, Decks(Catalogue(library(tmp_path))).describe)
    assert order.entries[1] == Entry(
        Item("lesson", "small", ("bet",)), "A small lesson", 6.5, "Only for me.", 6
    )
    assert [entry.minutes for entry in order.entries] == [2, 6.5, 1]
    assert (order.planned_minutes, order.minutes) == (9.5, 10)


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("version: 1", "version: 99", "line 1: this file was made for a newer version"),
        ("order:", "script:", "line 1: this isn't a lecture"),
        ("small/bet", "gone", "line 6: There's no lesson called gone. Lessons: small."),
        ("small/bet", "small/gone", "line 6: The lesson small has no step gone. Steps: look, bet"),
        ("lesson: small/bet", "lessn: small", "line 6: say what this item shows, with one of: lesson,"),
        ("- show: join", "- join", "line 5: say what kind of item this is"),
        ("- end:", "  end:", "line 9, end: this item already has `lesson`. Begin a new item with a dash."),
        ("6.5", "soon", "line 7, minutes: this must be a number from 0.5 to 600."),
        ("notes:", "note:", "line 8, note: there is no such field here."),
        ("show: join", "try: fly", "line 5: Try this has no item called fly. Items: lose-a-write,"),
        ("show: join", "{try: split-vote, system: kafka}", "line 5: “A split vote” doesn't work in kafka."),
        ("show: join", "link: /play?seed=x", "line 5: Can't open this link"),
        ("Goodbye.", "long " * 40, "line 9, end: this is too long."),
        (
            "  - show: join\n",
            "  - show: join\n" * 99,
            "line 4, order: this has 101 items, and the limit is 100.",
        ),
    ],
    ids=lambda value: value[:20],
)
def test_a_mistake_names_its_line_and_its_cure(tmp_path: Path, old: str, new: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=re.escape(f"mine.yaml, {says}")):
        read_order(MINE.replace(old, new), Decks(Catalogue(library(tmp_path))).describe, "mine.yaml")


@settings(max_examples=60, deadline=None)
@given(AWKWARD)
def test_a_saved_running_order_opens_as_it_was(text: str) -> None:
    items = [
        Item("question", "q", ("b", "no"), language="de"),
        Item("scenario", text="seed: 1\n"),
        Item("compare"),
        Item("try", "lose-a-write", text="kafka"),
    ]
    order = RunningOrder("1.50", 50, tuple(Entry(item, "", 2.5, text) for item in items), text)
    found = parse_order(write_order(order))
    assert replace(found, entries=tuple(replace(each, line=1) for each in found.entries)) == order


def test_a_lecture_is_read_again_when_saved_and_a_broken_one_leaves_the_rest(tmp_path: Path) -> None:
    browser = browser_of(with_lecture(tmp_path))
    assert "2:00 A small lesson 6.5 min Only for me." in words(browser.get("/teach/mine").text)
    (tmp_path / "lectures/02-other.yaml").write_text(MINE.replace("small/bet", "gone"))
    (tmp_path / "lectures/01-mine.yaml").write_text(MINE.replace("My", "Our"))
    index, fault = words(browser.get("/teach").text), "02-other.yaml, line 6: There's no lesson called gone."
    assert "Our <b>lecture</b>" in index
    assert fault in index
    for address in ("/teach/other", "/teach/other/print", "/teach/new?from=other"):
        page = browser.get(address)
        assert (page.status_code, fault in words(page.text)) == (503, True)
    assert browser.get("/teach/nothing").status_code == 404


def test_the_editor_keeps_an_item_that_this_server_lacks(tmp_path: Path) -> None:
    browser = browser_of(library(tmp_path))
    saved = MINE.replace("small/bet", "gone").replace("\n", "\r\n").encode("utf-16")
    found = browser.post("/teach/order.json", data=saved).get_json()
    assert [bool(item["problem"]) for item in found["items"]] == [False, True, False]
    assert parse_order(found["file"]).entries[1].notes == "Only for me."
    refused = browser.post("/teach/order.json", data=b"%PDF-\xff\x00").get_json()
    assert "isn't a text file" in refused["error"]["says"]
    error = browser.post("/teach/order.json", data="minutes: soon").get_json()["error"]
    assert error["says"].startswith("This running order, line 1")
    assert error["says"].endswith(": " + error["without_place"][0].lower() + error["without_place"][1:])


def test_only_the_key_has_answers_and_no_handout_has_code_or_notes(tmp_path: Path) -> None:
    browser = browser_of(with_lecture(tmp_path))
    own = {"order": MINE}
    for blank, key in (
        (browser.get("/lessons/small/print"), browser.get("/lessons/small/print?answers")),
        (browser.get("/teach/mine/print"), browser.get("/teach/mine/print?answers")),
        (
            browser.post("/teach/new/print", data=own),
            browser.post("/teach/new/print", data={**own, "answers": ""}),
        ),
    ):
        for told in ("None yet ✓", "What happened: None yet", "A copy is late."):
            assert told in words(key.text)
            assert told not in words(blank.text)
        for page in (blank, key):
            assert "How many followers have it at once?" in page.text
            assert not re.search(r"lag\(B\)|write y 1|Only for me", words(page.text))
            pictures = re.findall(r'"recording": "(\w+)"', page.text)
            assert {browser.get(f"/recordings/{each}.json").status_code for each in pictures} == {200}
    assert browser.post("/teach/new/print", data={"order": "order: []"}).status_code == 400


def test_terms_make_a_short_handout_with_the_questions_first(tmp_path: Path) -> None:
    (tmp_path / "glossary.yaml").write_text("leader: {says: It takes the writes., also: [primary]}")
    browser, text = browser_of(library(tmp_path)), f"terms: [Primary, <b>own]\n{MINE}"
    blank, key = (
        words(browser.post("/teach/new/print", data={"order": text, **more}).text)
        for more in ({}, {"answers": ""})
    )
    assert re.search("1. How many followers have it at once.* Primary It takes the writes. <b>own", blank)
    assert ("None yet ✓" in key, "✓" in blank, "Goodbye" in blank) == (True, False, False)
    assert parse_order(write_order(parse_order(text))).terms == "Primary, <b>own"


def test_the_check_warns_an_author_about_minutes_and_options(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with_lecture(tmp_path, MINE.replace("6.5", "20"))
    (tmp_path / "01-small.md").write_text(SMALL.replace("None yet", "None " * 30))
    path = tmp_path / "lectures/01-mine.yaml"
    assert main(["lessons", "check", str(path)]) == 0
    told = capsys.readouterr().out
    assert "line 9, warning: the items take 23 minutes, but the lecture has 10." in told
    assert re.search("line 6, warning: .* too long for a slide", told)
    path.write_text(MINE.replace("minutes: 10", "minutes: 1"))
    assert main(["lessons", "check", str(path)]) == 0
    assert re.search(r"votes take about \d minutes, but the lecture has 1\.", capsys.readouterr().out)
    (tmp_path / "01-small.md").write_text(SMALL.replace('do: [ "write y 1"', 'do: [ "resume B"'))
    assert main(["lessons", "check", str(path)]) == 1
    assert "line 6: a run of this item stops early." in capsys.readouterr().out


@pytest.mark.parametrize(
    ("answers", "says"),
    [
        ("1222", "line 7, warning: “Poll 4?”: the right option is in the same position 3 times in a row."),
        ("22122", "the second option is right in 80% of 5 votes"),
        ("21312", "0 failures\n"),
    ],
)
def test_the_check_finds_a_pattern_in_the_right_answers(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], answers: str, says: str
) -> None:
    polls = (
        f"  - {{ poll: 'Poll {place}?', options: [Red, Tan, Sky], answer: {answer}, minutes: 3 }}\n"
        for place, answer in enumerate(answers, 1)
    )
    with_lecture(tmp_path, f"version: 1\ntitle: Polls\norder:\n{''.join(polls)}")
    assert main(["lessons", "check", str(tmp_path / "lectures/01-mine.yaml")]) == 0
    told = capsys.readouterr().out
    assert says in told
    assert ("warning" in told) == (answers != "21312")


@pytest.mark.slow
def test_a_new_lecture_passes_its_check(tmp_path: Path) -> None:
    assert main(["lessons", "new", "lectures/04-mine", "--lessons", str(tmp_path)]) == 0
    assert main(["lessons", "check", str(tmp_path / "lectures/04-mine.yaml")]) == 0


@pytest.mark.parametrize(
    "path", sorted(paths.folder("lessons").glob("lectures/*")), ids=lambda path: path.stem
)
def test_our_lectures_fill_their_minutes_and_have_notes(path: Path) -> None:
    order = read_order(path.read_text("utf-8"), Decks(ours()).describe)
    assert path.stem.endswith(f"-in-{order.minutes}-minutes")
    assert 0.9 * order.minutes <= order.planned_minutes <= order.minutes
    assert all(entry.notes for entry in order.entries)


@pytest.mark.smoke
def test_the_first_lecture_ends_on_time() -> None:
    decks = Decks(ours())
    order = load_order(ours().library.lecture_files["replication-in-50-minutes"], decks.describe)
    lengths = [finish(decks.length(entry.item)) for entry in order.entries]
    screens, votes, _ = map(sum, zip(*lengths, strict=True))
    assert votes <= 6
    assert screens - 1 + 2 * votes <= 75  # Each vote may be repeated, and shows its split.
    assert order.planned_minutes <= 45
    assert all(found.minutes <= entry.minutes for found, entry in zip(lengths, order.entries, strict=True))


def test_a_length_counts_screens_new_words_runs_and_votes(tmp_path: Path) -> None:
    browser = browser_of(library(tmp_path))

    def seconds(item: str) -> float:
        return 60 * browser.post("/teach/preview.json", data=f"order: [{item}]").get_json()["minutes"]

    assert seconds("slide: Three short words") == pytest.approx(15 + 3 * 0.4)
    assert seconds("{poll: Which one, options: [a, b], answer: a}") == pytest.approx(2 * 15 + 90 + 4 * 0.4)
    short, long = (
        seconds(f"scenario_file: 'script: [write x 1, {line}, expect leader == A]'")
        for line in ("wait 5s", "wait 20s")
    )
    assert long > short + 1
    assert not browser.post("/teach/preview.json", data="order: [lesson: gone]").get_json()["ok"]


@pytest.mark.slow
def test_our_lectures_pass_their_check() -> None:
    assert main(["lessons", "check", *map(str, paths.folder("lessons").glob("lectures/*"))]) == 0


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "name"), [(each.kind, each.id) for each in ours().library.everything()])
def test_every_lesson_question_and_challenge_has_a_handout(kind: str, name: str) -> None:
    folder = "interview" if kind == "interview" else f"{kind}s"
    page = browser_of(ours().library).get(f"/{folder}/{name}/print?answers")
    assert (page.status_code, "sheet-picture" in page.text) == (200, True)


def test_a_lecture_whose_titles_come_from_a_translation_can_be_edited() -> None:
    order = read_order("order: [{lesson: one-writer/meet, language: de}]", Decks(ours()).describe)
    assert parse_order(write_order(order)).entries[0].title == order.entries[0].title


@pytest.mark.parametrize(
    "name", ["My Talk.yml", "lectures/talk.YAML", "cases/talk.yaml", "de/new.yaml", "talk"]
)
def test_a_running_order_is_checked_under_any_name(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], name: str
) -> None:
    path = tmp_path / name
    path.parent.mkdir(exist_ok=True)
    path.write_text("---\ntitle: Mine\norder:\n  - end: That's all.\n")
    assert main(["lessons", "check", str(path)]) == 0
    assert "To list it under /teach" in capsys.readouterr().out
    path.write_text("order:\n  - lesson: nowhere\n")
    assert main(["lessons", "check", str(path)]) == 1
    assert f"{path.name}, line 2" in capsys.readouterr().out


@pytest.mark.parametrize("name", ["mine.yaml", "cases/mine.yaml"])
def test_a_scenario_is_not_called_a_broken_lesson(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], name: str
) -> None:
    (path := tmp_path / name).parent.mkdir(exist_ok=True)
    path.write_text("version: 1\nscript: [write x 1]\n")
    assert main(["lessons", "check", str(path)]) == 1
    assert "mine.yaml is a scenario, not a lesson." in capsys.readouterr().out


def test_a_lesson_that_mentions_an_order_is_still_a_lesson(tmp_path: Path) -> None:
    (path := tmp_path / "small.md").write_text(f"{SMALL}\norder: first A, then B.\n")
    assert not has_running_order(path)
