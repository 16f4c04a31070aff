"""Rules that keep one page's styles out of another's picture."""

from __future__ import annotations

import re
from collections import defaultdict

from tests.support.serving import ROOT

STYLES = ROOT / "static/css"
SHOWS_IN_SVG = re.compile(r"^  (font|color|fill|stroke|opacity|display: none)", re.MULTILINE)


def test_an_id_that_every_page_styles_names_one_kind_of_element() -> None:
    shared = re.findall(r'@import "(.+)"', (STYLES / "core/page.css").read_text("utf-8"))
    rules = "\n".join((STYLES / "core" / name).read_text("utf-8") for name in shared)
    tags = defaultdict(set)
    for path in (ROOT / "templates").rglob("*.html"):
        for tag, name in re.findall(r'<(\w+)[^<>]*\sid="([\w-]+)"', path.read_text("utf-8")):
            tags[name].add(tag)
    assert {name for name in re.findall(r"#([\w-]+)", rules) if len(tags[name]) > 1} == set()


def test_no_page_styles_a_class_of_the_diagram_by_accident() -> None:
    """Rename the class, or add `:where(:not(svg *))` to the page's selector."""
    own = set((STYLES / "diagram").rglob("*.css"))
    drawn = {name for path in own for name in re.findall(r"\.([\w-]+)", path.read_text("utf-8"))}
    assert [
        f"{path.name}: .{name}"
        for path in set(STYLES.rglob("*.css")) - own
        for name, body in re.findall(r"^\.([\w-]+) \{([^}]*)", path.read_text("utf-8"), re.MULTILINE)
        if name in drawn and SHOWS_IN_SVG.search(body)
    ] == []
