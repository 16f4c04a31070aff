"""Today's code opens what each release stored, and keeps the last one's promises. See docs/releasing.md."""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from server.hosts.real_servers.problems import NotInstalled
from server.teaching.rooms.catalogue import ours
from tests.released.checks import Check, checks
from tests.released.comparing import at_least, breaks, fields
from tests.released.corpus import CORPORA, CORRECTIONS, NEWEST, Corpus, corrected
from tests.released.program import Programs, programs_of_today


@pytest.fixture(scope="module")
def programs() -> Iterator[Programs]:
    with programs_of_today() as programs:
        yield programs


OWN_FORMATS = (
    "room play",
    "room mid-lesson",
    "room question",
    "room with a left step",
    "hall mid-vote",
    "hall edited",
    "demo",
    "mirror",
    "homework",
    "namesakes",
    "progress",
    "link play",
)
"""Checks that `ci` runs for the newest release, and for each that added a format."""
QUICK = ("room", "hall", "postgresql", "link", "/", "ids", "language", "revisions", "fingerprints")
"""Checks that `ci` also runs for the newest release."""
SELF_CONTAINED = ("link ", "/", "route ", "flags of ", "command ", "upload ", "configuration ", "advice")
"""Checks that read no store. Their input is their arguments, and the files that those name."""


def input_of(corpus: Corpus, name: str, check: Check) -> object:
    if not name.startswith(SELF_CONTAINED):
        return corpus.name
    arguments = repr(check.keywords)
    files = re.findall(r"(?:CORPUS/|')((?:files|lessons)/[\w./-]+\.\w+)", arguments)
    own = [path for path in corpus.lesson_files if re.sub(r"^\d+-", "", path.stem) in arguments]
    return arguments, [(corpus.folder / each).read_bytes() for each in [*files, *own]]


def every_case() -> Iterator[object]:
    """Yield each release's checks. If releases have the same input and result, only `night` repeats it.

    A release's cases are adjacent, so that a worker with a run of them starts few servers."""
    seen = set()
    for corpus in sorted(CORPORA, key=lambda each: (each is not NEWEST, not each.adds_a_format)):
        functions = dict(checks(corpus))
        in_ci = OWN_FORMATS + QUICK if corpus is NEWEST else OWN_FORMATS if corpus.adds_a_format else ()
        for name, result in corpus.expected.items():
            key = repr((name, input_of(corpus, name, functions[name]), result, corrected(corpus, name)))
            if key in seen:
                tier = pytest.mark.night
            elif name.startswith(in_ci):
                tier = pytest.mark.smoke
            else:
                tier = pytest.mark.slow
            seen.add(key)
            yield pytest.param(corpus, name, id=f"{corpus.name}: {name}", marks=tier)


@pytest.mark.parametrize(("corpus", "check"), list(every_case()))
def test_it_still_holds(programs: Programs, corpus: Corpus, check: str) -> None:
    """A failure is a break of a promise, unless the release's result was wrong: see corrected.json."""
    try:
        seen = dict(checks(corpus))[check](programs[corpus.name])
    except NotInstalled as problem:
        pytest.skip(f"Not tested on PostgreSQL. {problem}")
    assert list(breaks(corpus.expected[check], seen, corrected(corpus, check))) == []


@pytest.mark.parametrize(
    "corpus",
    [
        pytest.param(each, id=each.name, marks=pytest.mark.smoke if each.adds_a_format else pytest.mark.slow)
        for each in CORPORA
        if each.own_lessons
    ],
)
def test_none_of_its_lesson_files_is_broken(corpus: Corpus) -> None:
    """An older corpus's server reads only the files that it needs, so it wouldn't report the others."""
    assert ours(Path(corpus.own_lessons)).library.broken == []


def test_corrections_name_checks_that_exist() -> None:
    known = {(each.name, check) for each in CORPORA for check in each.expected | each.expected_in_browser}
    assert {(each.release, each.check) for each in CORRECTIONS} <= known


@pytest.mark.parametrize(
    ("seen", "found"),
    [
        ({"run": {"lost": [2], "new": 1}, "ids": at_least("abc")}, []),
        ({"run": {"lost": [2, 3]}, "ids": at_least("ab")}, ["run.lost was [2], is [2, 3]"]),
        ({"run": {}, "ids": at_least("bc")}, ["run.lost is gone", "ids lacks a"]),
        ({"run": None, "ids": at_least("ab")}, ['run was {"lost": [2]}, is null']),
    ],
)
def test_only_additions_are_no_breaks(seen: dict[str, Any], found: list[str]) -> None:
    assert list(breaks({"run": {"lost": [2]}, "ids": at_least("ab")}, seen, {})) == found


def test_a_correction_replaces_one_value_and_excuses_nothing_else() -> None:
    frozen, right = {"lost": [2], "leader": "A"}, {"lost": []}
    assert list(breaks(frozen, {"lost": [], "leader": "A"}, right)) == []
    assert list(breaks(frozen, {"lost": [], "leader": "B"}, right)) == ['leader was "A", is "B"']
    assert list(breaks(frozen, frozen, right)) == ["lost was [], is [2]"]


def test_names_that_users_choose_are_not_fields() -> None:
    document = {"nodes": {"A": {"term": 1}}, "lines": [{"text": {"too deep": {"x": 1}}}]}
    paths = [".nodes", ".nodes.*", ".nodes.*.term", ".lines", ".lines[].text", ".lines[].text.too deep"]
    assert fields(document, 3) == at_least(paths)
