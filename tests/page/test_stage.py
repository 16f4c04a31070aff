"""There's one stage: it alone makes a diagram, and its folder holds all of the diagram's styles."""

from __future__ import annotations

import re
from collections.abc import Iterator

import pytest

from tests.support.serving import ROOT
from tests.support.sources import code

SCRIPTS, SHEETS = ROOT / "static/js", ROOT / "static/css"
BOX = r"(?:\.diagram|#diagram|#twin)(?![\w-])"
FOR_THE_BOX = re.compile(
    r"--.*|(min-|max-)?(width|height)|(flex|margin|border|outline)(-.*)?"
    r"|grid-area|inset|display|visibility|background|box-shadow"
)
"""The properties that a host may give the diagram's box."""
SHARED_CLASSES = {"diagram", "badge", "rows", "overview", "answer", "legend", "gauge", "outage", "load-gauge"}
"""Classes that the diagram's sheets style, and that also exist outside of its box."""
SHARED_CLASSES |= {"chart-box", "curves", "cost-figure"}  # A chart takes its size from its page.


def rules(sheet: str) -> Iterator[tuple[str, list[str]]]:
    """Yield each selector of a sheet, after those that it's nested in, with the properties that it sets."""
    open_rules: list[tuple[list[str], list[str]]] = [([""], [])]
    for text, sign in re.findall(r"\s*([^{};]*)([{};])", sheet):
        if sign == ";":
            open_rules[-1][1].append(text.partition(":")[0])
        elif sign == "{":
            own = [""] if text.startswith("@") else re.split(r",(?![^()]*\))", text)
            open_rules.append(([f"{a} {b.strip()}".strip() for a in open_rules[-1][0] for b in own], []))
        else:
            selectors, properties = open_rules.pop()
            yield from ((selector, properties) for selector in selectors)


def trespasses(sheet: str) -> list[str]:
    """Return the selectors that reach into the diagram, or do more to its box than place it."""
    own = "\n".join(code(path) for path in SHEETS.glob("diagram/*.css"))
    figures = set(re.findall(r"^\.([\w-]+)", own, re.MULTILINE)) - SHARED_CLASSES
    found = []
    for selector, properties in rules(sheet):
        is_box = re.search(BOX + r"[^\s()]*$", selector)
        if (
            re.search(BOX + r"[^\s(),]*\s+[^~+]", selector)
            or figures & set(re.findall(r"\.([\w-]+)", selector))
            or (is_box and not all(map(FOR_THE_BOX.fullmatch, properties)))
        ):
            found.append(selector)
    return found


def test_only_the_stage_makes_a_diagram() -> None:
    makers = {
        path.relative_to(SCRIPTS).as_posix()
        for path in SCRIPTS.rglob("*.js")
        if re.search(r"new (\w+\.)?(Diagram|Overview)\b|\b(Diagram|Overview) as ", code(path))
    }
    assert makers == {"diagram/stage.js"}


def test_only_the_diagrams_own_sheets_style_it() -> None:
    found = [
        f"{path.relative_to(SHEETS)}: {selector}"
        for path in SHEETS.rglob("*.css")
        if path.parent != SHEETS / "diagram"
        for selector in trespasses(code(path))
    ]
    assert not found, "Add an option to static/js/diagram/look.js instead:\n" + "\n".join(found)


@pytest.mark.parametrize(
    ("sheet", "is_allowed"),
    [
        (".home .node .term { display: none; }", False),
        (".lane { .diagram { text { fill: red; } } }", False),
        ("@media (max-width: 900px) { #diagram > svg { top: 0; } }", False),
        (".lane .diagram { font-size: 9px; }", False),
        (".lane { .diagram, p { height: 100%; --excerpt: 1; } }", True),
    ],
)
def test_a_host_may_only_place_the_box(sheet: str, is_allowed: bool) -> None:
    assert (trespasses(sheet) == []) == is_allowed
