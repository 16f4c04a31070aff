"""Reads a file for a test."""

from __future__ import annotations

from server.runs.configurations.setup import FileSetup, LineRemark, read_setup
from server.simulator.files.text import UnreadableFile
from server.work import finish


def setup_of(text: str, kind: str = "") -> FileSetup:
    """Return what a text sets up. Raises `UnreadableFile`."""
    return finish(read_setup(text.encode(), kind))


def chosen(setup: FileSetup) -> str:
    """Return the settings that the file chose, on one line."""
    given = setup.settings.items() - setup.format.settings.items()
    return "; ".join(f"{name}={value}" for name, value in sorted(given))


def said(remarks: list[LineRemark]) -> str:
    """Return some remarks with their lines, on one line."""
    return " ".join(f"{each.line}: {each.says}" for each in remarks)


def check(text: str, right: dict[str, str]) -> None:
    """Find each expected part. Unless one is expected, there's no problem, and there's a verdict."""
    try:
        setup = setup_of(text)
    except UnreadableFile as problem:
        refusal = f"{problem.line}: {problem.reason}"
        assert right.get("refused", "no refusal") in refusal, refusal
        return
    result = vars(setup) | {"chosen": chosen(setup), "refused": ""}
    result |= {name: said(result[name]) for name in ("problems", "cautions")}
    for name, part in ({"problems": "", "no_verdict": ""} | right).items():
        assert part in result[name] if part else not result[name], (name, result[name])
    assert "w0rd" not in repr(setup), "a secret came back"
