"""Rules that keep the browser tests steady on a busy machine, and when a lesson is reworded."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator

from tests.support.serving import ROOT

TESTS = [*sorted((ROOT / "tests/browser").glob("test_*.py")), ROOT / "tests/support/browser/journeys.py"]
SLEEPING = re.compile(r"wait_for_timeout|\bsleep\(|setTimeout\(\s*(done|resolve)\b")
PROSE_WORDS_MIN = 4
"""Shorter texts, such as `x=1 OK`, are in a lesson by chance."""


def test_no_browser_test_waits_for_time() -> None:
    """Wait for a state with `expect`, `until`, `Visitor.settle` or `Visitor.step_until` instead."""
    assert [
        f"{path.name}:{number}"
        for path in TESTS
        for number, line in enumerate(path.read_text("utf-8").splitlines(), 1)
        if SLEEPING.search(line)
    ] == []


def test_no_browser_test_quotes_a_shipped_lesson() -> None:
    """Use the sample lesson, or read a lesson's words with `tests/support/browser/course.py`."""
    lessons = words_in("lessons/[0-9]*.md", "lessons/*/[0-9]*.md")
    product = words_in(
        "templates/**/*.html", "static/js/**/*.js", "server/**/*.py", "tests/support/lessons/*.md"
    )
    assert [
        f"{path.name}: {text}"
        for path in TESTS
        for text in strings(ast.parse(path.read_text("utf-8")))
        if is_prose(text) and text in lessons and text not in product
    ] == []


def test_no_style_makes_each_message_restyle_the_page() -> None:
    """Messages come and go by `display`. If any `:has()` asks for that, Chromium checks them all again."""
    sheets = (ROOT / "static/css").rglob("*.css")
    assert [path.name for path in sheets if re.search(r":has\(.*\[display", path.read_text("utf-8"))] == []


def test_no_form_loses_its_text_before_its_script_has_come() -> None:
    """Without a handler, a form reloads its page. With `method="dialog"`, it stays as it is."""
    forms = re.findall(r"<form\b[^>]*>", words_in("templates/**/*.html"))
    assert forms
    assert [form for form in forms if not re.search("action=|method=", form)] == []


def words_in(*patterns: str) -> str:
    """Return the text of some files on one line, without Markdown's marks."""
    text = " ".join(path.read_text("utf-8") for pattern in patterns for path in ROOT.glob(pattern))
    return " ".join(re.sub(r"[`*]", "", text).split())


def strings(module: ast.Module) -> Iterator[str]:
    """Yield every string in a module."""
    for node in ast.walk(module):
        if isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value.strip()


def is_prose(text: str) -> bool:
    """Return whether a text is a sentence or a title. Commands begin with a small letter."""
    return text[:1].isupper() and len(text.split()) >= PROSE_WORDS_MIN
