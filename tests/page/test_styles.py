"""Style sheets style only what exists."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

from tests.support.serving import ROOT

PRODUCERS = ("templates/**/*.html", "static/js/**/*.js", "server/**/*.py", "server/**/*.toml")
COMMENT = re.compile(r'/\*.*?\*/|\{#.*?#\}|""".*?"""|^\s*(?://|#) [^\n]*', re.DOTALL | re.MULTILINE)


def code(path: Path) -> str:
    return COMMENT.sub("", path.read_text("utf-8"))


@pytest.mark.slow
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
