"""A lecturer's own slides and polls: in a file, in a hall, on paper and in the check."""

from __future__ import annotations

import csv
import hashlib
import io
import re
from dataclasses import replace
from pathlib import Path

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from server import paths
from server.__main__ import main
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.editing import offered
from server.teaching.lectures.order import Entry, RunningOrder, parse_order, read_order, write_order
from server.teaching.lectures.slides import Decks, Item, Slide
from server.teaching.lessons.library import Library
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support.halls import Lecture
from tests.support.images import with_images
from tests.support.running_orders import AWKWARD, with_lecture, words
from tests.support.web_client import browser_of

OWN = """\
title: Mine
order:
  - slide: |
      # Two `OK`s <b>

      - one <script>alert(1)</script>

      ---

      ![A "black" box](<pictures/a b.png>)
  - poll: =How many?
    options: [One, +Two, No]
    answer: 2
    why: Three are left.
  - poll: Tea?
    options: [Yes, No]
  - end: Bye
"""
DECKS = Decks(Catalogue(Library([])))


def slides_of(markdown: str) -> list[Slide]:
    """Return the slides that Markdown makes."""
    deck = finish(DECKS.deck(Item("slide", text=markdown)))
    return [finish(deck.slide(name)) for name in deck.path]


def given_in(folder: Path) -> Lecture:
    """Return a hall that presents `OWN`."""
    lecture = Lecture(folder)
    with_images(folder / "lessons")
    lecture.code = lecture.start(order=OWN)["code"]
    lecture.crash()
    return lecture


def test_a_heading_is_the_title_and_a_rule_starts_another_slide() -> None:
    text = "---\n# A [*b*](/c) &amp; `d`\n## e\n```\nit's <f>\n```\n---\n# Alone\n\n---\n|g|\n|-:|\n|1|"
    assert [(each["title"], each["html"].replace("\n", "")) for each in slides_of(text)] == [
        ("A *b* & `d`", "<h3>e</h3><pre><code>it's &lt;f&gt;</code></pre>"),
        ("Alone", ""),
        ("", '<table><thead><tr><th data-align="right">g</th></tr></thead>'
             '<tbody><tr><td data-align="right">1</td></tr></tbody></table>'),
    ]  # fmt: skip
    assert DECKS.describe(Item("slide", text=text)) == ("A *b* & `d`", 6)


def test_a_long_slide_goes_on_under_its_title() -> None:
    found = slides_of("# T\n" + "".join(f"1. point {number}\n" for number in range(1, 21)))
    assert [(each["title"], each["html"].count("<li")) for each in found] == [("T", 10), ("T", 10)]
    assert found[1]["html"].startswith('<ol><li value="11">point 11')


PIECES = ["# ", "## ", "- ", "1. ", "> ", "\n", "\n\n", "```", "|", "|-|\n", "---", "*", "<i>", "![a](b.png)"]


@settings(max_examples=100, deadline=None)
@given(st.lists(st.sampled_from([*PIECES, "word. " * 150, " word "]), max_size=14).map("".join))
def test_any_markdown_is_refused_as_empty_or_keeps_its_words_as_text(text: str) -> None:
    try:
        shown = " ".join(f"{each['title']} {each['html']}" for each in slides_of(text))
    except CommandRefused:
        assert "word" not in text or len(text) > 6_000
        return
    assert "<i>" not in "".join(each["html"] for each in slides_of(text))
    if "```" not in text and "|" not in text:  # A fence's name and a row's extra cells aren't shown.
        assert shown.count("word") >= text.count("word")


@pytest.mark.parametrize(
    ("item", "says"),
    [
        ("slide: # Title", "write `slide: |`"),
        ("slide: '---'", "This slide is empty."),
        ('slide: "' + "a\\n\\n---\\n" * 31 + '"', "has 31 slides, and the limit is 30."),
        ("{poll: '', options: [a, b]}", "has no question"),
        ("{poll: Q}", "2 to 9 options, and this one has 0."),
        ("{poll: Q, options: 'a, b'}", "write them as a list"),
        ("{poll: Q, options: [a, a]}", "the option “a” twice"),
        ("{poll: Q, options: [a, b], answer: 3}", "The answer “3” isn't one of the options."),
        ("{poll: Q, options: [3, 5], answer: 1}", "The answer “1” isn't one of the options."),
        ("{poll: Q, options: [2 nodes, 3 nodes], answer: 2}", "The answer “2” isn't one of the options."),
        ("{poll: Q, options: [a, b], why: So.}", "Say which option is right."),
        (f"{{poll: Q, options: [a, {'b' * 201}]}}", "Option 2 is too long."),
    ],
    ids=lambda value: value[:30],
)
def test_a_mistake_gets_a_sentence(item: str, says: str) -> None:
    with pytest.raises(CommandRefused, match=f"line 2.*{re.escape(says)}"):
        read_order(f"order:\n- {item}", DECKS.describe)


@pytest.mark.parametrize(
    ("options", "answer", "right"),
    [("[a, b]", "2", 2), ("[2, 3, 1]", "2", 1), ("[Yes, No]", "no.", 2), ("[1.0, 1.50]", "1.50", 2)],
)
def test_an_answer_is_its_option_or_its_number(options: str, answer: str, right: int) -> None:
    (entry,) = read_order(
        f"order: [{{poll: Q, options: {options}, answer: {answer}}}]", DECKS.describe
    ).entries
    assert finish(finish(DECKS.deck(entry.item)).slide(""))["speaker"]["right"] == [right]


@settings(max_examples=60, deadline=None)
@given(AWKWARD)
def test_they_are_saved_as_they_are_even_unfinished(text: str) -> None:
    line = " ".join(text.split())
    poll = Item("poll", text=line, options=(line,) if line else (), answer=line, why=line)
    order = RunningOrder("T", 5, (Entry(Item("slide", text=text)), Entry(poll)))
    found = parse_order(write_order(order))
    assert replace(found, entries=tuple(replace(each, line=1) for each in found.entries)) == order


def test_a_poll_has_two_rounds_across_a_restart_and_its_rows_in_the_file(tmp_path: Path) -> None:
    lecture = given_in(tmp_path)
    phones = lecture.voters(1, 1, 1, 2, 2)
    assert "Three are left" not in str([lecture.wall.last()["slide"], phones[0].last()])
    assert lecture.console.last()["next"] == "Vote again"
    lecture.wall.act("next")
    lecture.crash()
    phones = lecture.voters(1, 2, 2, 2, 2)
    for _ in range(2):
        lecture.wall.act("next")
    told = phones[0].last()["vote"]
    assert (told["right"], told["counts"], told["before"]) == ([2], [1, 4, 0], [3, 2, 0])
    assert lecture.wall.last()["slide"]["html"] == "<p>Three are left.</p>"
    lecture.voters(2)
    text = lecture.browser.get(f"/hall/{lecture.code}/votes.csv").text
    rows = [row[:5] + row[7:8] for row in csv.reader(io.StringIO(text))]
    assert ["'=How many?", "1", "2", "'+Two", "2", "yes"] in rows
    assert ["'=How many?", "2", "1", "One", "1", "no"] in rows
    assert ["Tea?", "1", "2", "No", "1", ""] in rows


def test_a_hall_of_an_earlier_release_is_still_resumed(tmp_path: Path) -> None:
    lecture = Lecture(tmp_path)
    code = lecture.start(order="order: [end: Bye]")["code"]
    stored = b'[{"kind": "end", "name": "", "steps": [], "text": "Bye", "language": null}]'
    assert lecture.halls.table.find(code).source == hashlib.sha256(stored).hexdigest()


def test_a_handout_has_each_once_and_only_the_key_has_the_answer(tmp_path: Path) -> None:
    browser = browser_of(with_lecture(with_images(tmp_path), OWN))
    blank, key = (
        browser.get(f"/teach/mine/print{each}", base_url="http://localhost/at") for each in ("", "?answers")
    )
    for page in (blank, key):
        assert [words(page.text).count(each) for each in ("Two OK s <b>", "=How many?", "Tea?")] == [1, 1, 1]
        assert "one <script>alert(1)</script>" in words(page.text)
        assert '<img src="/at/images/pictures/a%20b.png" alt="A &quot;black&quot; box" />' in page.text
    assert "+Two ✓ Three are left." in words(key.text)
    assert not re.search("✓|Three are left", words(blank.text))


def test_what_cannot_be_shown_fails_the_check_but_can_be_presented(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    text = OWN.replace("Tea?", "Is $n^2$ large?")
    browser, path = browser_of(with_lecture(tmp_path, text)), str(tmp_path / "lectures/01-mine.yaml")
    missing = "Couldn't find the picture pictures/a b.png in the lessons folder."
    assert main(["lessons", "check", path]) == 1
    assert re.search(rf"line 3: {missing}\n.*line 15: \$n\^2\$ is shown as", capsys.readouterr().out)
    assert browser.post("/teach/order.json", data=text).get_json()["items"][0]["warnings"] == [missing]
    assert f'{missing} It shows: A "black" box' in words(browser.get("/teach/mine/print").text)


def test_any_single_item_has_a_preview(tmp_path: Path) -> None:
    browser = browser_of(with_lecture(tmp_path))
    found = browser.post(
        "/teach/preview.json", data="order: [{poll: Q, options: [a, b], answer: a}]"
    ).get_json()
    assert [each["kind"] for each in found["slides"]] == ["ask", "result"]
    attempts = (
        browser.post(f"/teach/preview.json?ahead&ms={count}", data="order: [lesson: small]").get_json()
        for count in range(1, 1000)
    )
    assert next(attempts)["slides"] == []
    lesson = next(each for each in attempts if each["slides"])
    assert lesson["cover"] in [each["id"] for each in lesson["slides"] if each["kind"] == "ask"]
    assert not browser.post("/teach/preview.json", data="order: [show: join, show: end]").get_json()["ok"]


def test_a_lesson_gets_about_the_minutes_that_our_lectures_give_it() -> None:
    describe = Decks(ours()).describe
    orders = [parse_order(path.read_text("utf-8")) for path in paths.folder("lessons").glob("lectures/*")]
    planned = [each for order in orders for each in order.entries if each.item.kind == "lesson"]
    assert len(planned) > 8
    assert [each.item for each in planned if abs(describe(each.item).minutes - each.minutes) > 1] == []


@pytest.mark.slow
def test_the_editor_marks_exactly_the_steps_in_which_the_hall_votes() -> None:
    decks = Decks(ours())
    for kind in ("lesson", "question"):
        for lesson in offered(decks.library)[kind]:
            for step in lesson["steps"]:
                deck = finish(decks.deck(Item(kind, lesson["id"], (step["id"],))))
                question = deck._drafts[deck.cover].fields.get("question", {})
                assert step["has_vote"] == question.get("is_vote", False), (lesson["id"], step["id"])


def test_a_copy_for_the_editor_keeps_the_title_of_a_run(tmp_path: Path) -> None:
    folder = with_lecture(
        tmp_path, "order: [{scenario_file: 'script: [write x 1]', title: Kept for the copy}]"
    )
    assert "Kept for the copy" in browser_of(folder).get("/teach/new?from=mine").text
