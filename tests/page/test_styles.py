"""Style sheets style only what exists."""

from __future__ import annotations

import re

import pytest

from tests.support.serving import ROOT
from tests.support.sources import code

PRODUCERS = ("templates/**/*.html", "static/js/**/*.js", "server/**/*.py", "server/**/*.toml")
FACTORS = ("0.75", "0.88", "1", "1.1", "1.3", "1.75", "2.1")


@pytest.mark.smoke
def test_every_class_and_id_is_produced() -> None:
    """Each class and id in a selector is a word in a template, a script or the server.

    A name may also be put together, as in `t${term}`, `tab-{{ name }}` or `{{ name }}-choice`."""
    text = "\n".join(code(path) for pattern in PRODUCERS for path in ROOT.glob(pattern))
    words = set(re.findall(r"[\w-]+", text))
    beginnings = set(re.findall(r"([\w-]+)\$?\{", text))
    endings = tuple(set(re.findall(r"\}(-[\w-]+)", text)))

    def is_produced(name: str) -> bool:
        beginning = re.sub(r"\d+$|(?<=-)[a-z]+$", "", name)
        return name in words or beginning in beginnings or name.endswith(endings)

    unused = {
        f"{path.relative_to(ROOT)}: {sign}{name}"
        for path in ROOT.glob("static/css/**/*.css")
        for selector in re.findall(r"([^{};]+)\{", code(path))
        for sign, name in re.findall(r"([.#])([a-zA-Z][\w-]*)", selector)
        if not is_produced(name)
    }
    assert not unused, "\n".join(sorted(unused))


def test_every_size_of_type_is_a_token() -> None:
    """A size is a token, a listed multiple of the size around it, or a share of the window."""
    tokens = set(re.findall(r"(--type-[\w-]+):", code(ROOT / "static/css/core/tokens.css")))
    allowed = tokens | {"--text", "--sans", "--mono", "0"}
    allowed |= {form.format(factor) for factor in FACTORS for form in ("{}em", "{}rem", "* {}")}
    used: set[str] = set()
    strays = []
    for path in ROOT.glob("static/css/**/*.css"):
        for name, value in re.findall(r"(?<![\w-])(font|font-size|--text): ([^;]+)", code(path)):
            size = re.sub(r"^\d00 |/.*", "", value) if name == "font" else value  # No weight or line height.
            parts = set(re.findall(r"--[\w-]+|(?:\* )?[\d.]+[a-z%]*|\b(?:small|medium|large)r?\w*", size))
            used |= parts
            if any(part not in allowed and not part.endswith(("vw", "vh")) for part in parts):
                strays.append(f"{path.relative_to(ROOT)}: {name}: {value}")
    assert not strays, "Use a size from static/css/core/tokens.css:\n" + "\n".join(strays)
    assert tokens <= used


def test_every_width_in_a_query_is_a_breakpoint() -> None:
    listed = re.search(r"BREAKPOINTS = \{(.*?)\}", code(ROOT / "static/js/core/dom.js"))
    assert listed
    widths = [int(width) for width in re.findall(r"\d+", listed[1])]
    allowed = {f"max-width: {width}px" for width in widths}
    allowed |= {f"min-width: {width + 1}px" for width in widths}
    strays = [
        f"{path.relative_to(ROOT)}: {condition}"
        for path in ROOT.glob("static/css/**/*.css")
        for query in re.findall(r"@(?:media|container)[^{]*", code(path))
        for condition in re.findall(r"\(([^()]*width[^()]*)\)", query)
        if condition not in allowed
    ]
    strays += [
        f"{path.relative_to(ROOT)}: {query}"
        for path in ROOT.glob("static/js/**/*.js")
        for query in re.findall(r"matchMedia\(.*width: \d.*|innerWidth [<>]=? \d+", code(path))
    ]
    assert not strays, "Use one of the BREAKPOINTS in static/js/core/dom.js:\n" + "\n".join(strays)
