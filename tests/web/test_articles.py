"""Lessons as articles, the pictures of the interview sheet, and the tags for a link's preview."""

from __future__ import annotations

import re
from html import unescape
from pathlib import Path

import pytest
from flask.testing import FlaskClient

from server.lessons.blocks.texts import Explain, Prose
from server.rooms.catalogue import Catalogue, ours
from server.web.app import create_app, open_rooms
from server.web.stores.store import Store
from tests.support.small_lesson import SMALL, library
from tests.support.tiers import cases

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


@pytest.mark.slow
@pytest.mark.parametrize("name", cases(list(ours().library.lessons), by_day=["one-writer"]))
def test_an_article_has_the_whole_lesson_with_its_answers_folded(client: FlaskClient, name: str) -> None:
    lesson, html = ours().library.find(name), client.get(f"/lessons/{name}/read").text
    whole, bare = letters(html), FOLDED.sub("", html)
    assert re.findall(r'id="step-([^"]+)"', html) == [step.id for step in lesson.steps]
    texts = [each.html for each in lesson.blocks() if isinstance(each, Prose | Explain)]
    texts += [step.reflection.answer for step in lesson.steps if step.reflection]
    reasons = [option.why for each in lesson.questions() for option in each.options if option.why]
    assert [text for text in (*texts, *reasons) if letters(text) not in whole] == []
    assert all(letters(each.ask) in letters(bare) for each in lesson.questions())
    assert not re.search('class="(right|because)"|What happened', bare)
    assert " open>" not in html
    assert "data-run=" in html
    for key in set(re.findall(r'"recording": "([^"]+)"', html)):
        assert client.get(f"/recordings/{key}.json").status_code == 200
    for page in ("/lessons", f"/lessons/{name}"):
        assert f'href="/lessons/{name}/read"' in client.get(page).text


@pytest.mark.slow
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
    assert html.count("<details") == html.count(" open>") > 0
    assert own.get("/lessons/nothing/read").status_code == 404


@pytest.mark.slow
def test_pages_describe_themselves(client: FlaskClient) -> None:
    menu = client.get("/").text.partition('class="all-pages"')[2].partition("</nav>")[0]
    paths = ["/", "/lessons/lag", "/lessons/failover", *re.findall(r'href="([^"]+)"', menu)]
    pages = {path: client.get(path, follow_redirects=True).text for path in paths}
    assert len({tag(html, "description") for html in pages.values()}) == len(paths) > 20
    assert pages["/interview/sheet"].count("data-run=") == 8
