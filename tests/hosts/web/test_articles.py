"""Lessons as articles, the pictures of the interview sheet, and the tags for a link's preview."""

from __future__ import annotations

import gzip
import json
import re
from html import unescape
from pathlib import Path
from typing import NamedTuple

import pytest
from flask.testing import FlaskClient

from server.hosts.web.app import create_app, open_rooms
from server.hosts.web.stores.store import Store
from server.teaching.lessons.blocks.reflection import ASK
from server.teaching.lessons.blocks.run import Experiment
from server.teaching.lessons.blocks.texts import Explain, Prose
from server.teaching.lessons.blocks.tries import Tries
from server.teaching.lessons.records import Lesson
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support.small_lesson import SMALL, library
from tests.support.tiers import cases

pytestmark = pytest.mark.slow

FOLDED = re.compile(r"<details.*?</details>", re.S)


def client_of(catalogue: Catalogue) -> FlaskClient:
    app = create_app(open_rooms(Store(None), catalogue), catalogue)
    app.testing = True
    return app.test_client()


@pytest.fixture(scope="module")
def client() -> FlaskClient:
    return client_of(ours())


def letters(html: str) -> str:
    return re.sub(r"\W", "", unescape(re.sub(r"</?[a-z][^>]*>", "", html)))


def tag(html: str, name: str) -> str:
    return unescape(re.findall(rf'="{name}" content="([^"]*)">', html)[0])


class Article(NamedTuple):
    lesson: Lesson
    html: str

    @property
    def unfolded(self) -> str:
        """The HTML that a reader sees without pressing anything, other than the options."""
        return FOLDED.sub("", self.html)


@pytest.fixture(
    scope="module", params=cases(list(ours().library.lessons), by_day=["lag", "elections", "whole-pattern"])
)
def article(client: FlaskClient, request: pytest.FixtureRequest) -> Article:
    return Article(ours().library.find(request.param), client.get(f"/lessons/{request.param}/read").text)


def reasons_of(lesson: Lesson) -> list[str]:
    options = [option.why for each in lesson.questions() for option in each.options]
    tries = [item.why for each in lesson.blocks() if isinstance(each, Tries) for item in each.items]
    return [why for why in (*options, *tries) if why]


def test_an_article_has_the_whole_lesson(client: FlaskClient, article: Article) -> None:
    lesson, html = article
    assert re.findall(r'id="step-([^"]+)"', html) == [step.id for step in lesson.steps]
    whole = letters(html)
    assert [text for text in reasons_of(lesson) if letters(text) not in whole] == []
    for key in set(re.findall(r'"recording": "([^"]+)"', html)):
        assert client.get(f"/recordings/{key}.json").status_code == 200
    for page in ("/lessons", f"/lessons/{lesson.id}"):
        assert f'href="/lessons/{lesson.id}/read"' in client.get(page).text


def test_no_explanation_or_definition_is_folded(article: Article) -> None:
    lesson, unfolded = article.lesson, letters(article.unfolded)
    texts = [each.html for each in lesson.blocks() if isinstance(each, Prose | Explain)]
    texts += [step.reflection.answer for step in lesson.steps if step.reflection]
    texts += [each.ask for each in lesson.questions()]
    texts += [why for why in reasons_of(lesson) if "*" in why or "s called" in why]
    assert [text for text in texts if letters(text) not in unfolded] == []


def test_no_buttons_label_is_a_heading(article: Article) -> None:
    headings = re.findall(r'<(?:h3|p class="sheet-ask")[^>]*>(.*?)</(?:h3|p)>', article.html)
    labels = [each.text for each in article.lesson.blocks() if isinstance(each, Experiment) and each.text]
    assert headings
    assert set(map(letters, headings)).isdisjoint(map(letters, [*labels, ASK]))


def test_a_picture_rests_on_its_result_unless_its_question_is_open(
    client: FlaskClient, article: Article
) -> None:
    def end_us(picture: str) -> int:
        response = client.get(f"/recordings/{json.loads(picture)['recording']}.json")
        is_packed = response.content_encoding == "gzip"
        recording = json.loads(gzip.decompress(response.data) if is_packed else response.data)
        return int(recording["beats"][-1]["at_us"])

    played = re.findall(r"data-picture='([^']*)' data-run='([^']*)'", article.unfolded)
    blocks = article.lesson.blocks()
    assert len(played) >= sum(isinstance(each, Experiment | Tries) for each in blocks) > 0
    assert all(end_us(still) >= end_us(run) for still, run in played)
    for question in re.findall(r'"sheet-question">(.*?)<div class="article-answer">', article.unfolded, re.S):
        assert question.count("<figure") == question.count(" data-asked>")
        assert not re.search('data-run|"proof"|What happened', question)


def test_every_option_can_be_pressed_and_says_whether_its_right(article: Article) -> None:
    lesson, html = article
    texts = [option.text for each in lesson.questions() for option in each.options]
    texts += [item.say for each in lesson.blocks() if isinstance(each, Tries) for item in each.items]
    pressed = re.findall(r"<summary>(.*?)</summary>\s*<p><b[^>]*>(?:Right|Not quite)\.</b>", html)
    assert sorted(map(letters, pressed)) == sorted(map(letters, texts))
    assert html.count('<details class="right">') >= html.count('"article-options"') > 0
    assert " open>" not in html


def test_an_article_asks_what_the_systems_answer_and_names_no_button(client: FlaskClient) -> None:
    article = client.get("/lessons/split-brain/read").text
    assert article.count("Does it still say") == 1
    assert article.index("Does it still say") < article.index("PostgreSQL does")
    assert "the arrow beside" not in article
    assert "the arrow beside" in client.get("/lessons/split-brain").text


def test_an_authors_text_stays_text_and_a_long_list_stays_one(tmp_path: Path) -> None:
    points = "".join(f"- point {number}\n" for number in range(30))
    text = SMALL.replace("you can break it.", 'you can "break" <b>it</b> & `x`.')
    own = client_of(Catalogue(library(tmp_path, text.replace("Write something.\n", points))))
    html = own.get("/lessons/small/read?answers").text
    assert tag(html, "og:description") == 'After this you can "break" <b>it</b> & x.'
    assert tag(html, "og:title") == "A small lesson"
    assert "<b>it" not in html
    assert re.search(r"<ul>(<li>point \d+</li>){30}</ul>", html)
    article = html.partition("<main")[2]
    assert article.count("<details") == article.count(" open>") > 0
    assert own.get("/lessons/nothing/read").status_code == 404


def test_a_wrong_options_reason_joins_the_text_if_it_introduces_a_term(tmp_path: Path) -> None:
    text = SMALL.replace("It must travel.", "That wait is *lag*.", 1)
    unfolded = FOLDED.sub("", client_of(Catalogue(library(tmp_path, text))).get("/lessons/small/read").text)
    assert "That wait is" in unfolded
    assert "It must travel." not in unfolded


def test_pages_describe_themselves(client: FlaskClient) -> None:
    named = (each for each in client.get("/search.json").get_json()["entries"] if each["kind"] == "page")
    paths = ["/", "/lessons/lag", "/lessons/failover", *(f"/{each['address']}" for each in named)]
    pages = {path: client.get(path, follow_redirects=True).text for path in paths}
    assert len({tag(html, "description") for html in pages.values()}) == len(paths) > 20


def test_each_place_on_the_answer_sheet_gets_its_picture(client: FlaskClient) -> None:
    places = re.findall(r'data-answer-of="([^"]+)"', client.get("/interview/sheet").text)
    pictures = client.get("/interview/sheet/pictures.json").get_json()
    assert sorted(places) == sorted(pictures)
    sketches = {each.id: each.sketch for each in ours().library.interview.values()}
    assert set(places) == {name for name, sketch in sketches.items() if sketch and sketch.callouts}
    for each in pictures.values():
        assert client.get(f"/recordings/{each['picture']['recording']}.json").status_code == 200
        assert 3 <= len(each["picture"]["callouts"]) <= 5
        assert each["run"]["recording"] != each["picture"]["recording"]
