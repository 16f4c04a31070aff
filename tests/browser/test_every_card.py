"""Every button of every kind of the playground's card works."""

from __future__ import annotations

import re
from collections.abc import Iterator
from functools import partial

import pytest

from server.runs.playground.promises import TITLES
from server.runs.playground.recipes import RECIPES
from tests.browser.conftest import MakeContext
from tests.support.browser.cards import OUTRANKED, PARTS, RESULTS, TRAFFIC, CardPresser, Way
from tests.support.browser.lockstep import manual_server
from tests.support.serving import ROOT, Server

pytestmark = pytest.mark.smoke

VARIANTS = [next(iter(each.variants.values())) for each in RECIPES if not each.page]
"""Each item of *Try this* that stays in the playground, in its first system."""


@pytest.fixture(scope="session")
def server() -> Iterator[Server]:
    with manual_server() as server:
        yield server


@pytest.fixture
def presser(make_context: MakeContext, server: Server) -> CardPresser:
    page = make_context(viewport={"width": 1366, "height": 657}, permissions=["clipboard-write"]).new_page()
    presser = CardPresser(page, server, "the playground")
    presser.open("/play")
    return presser


def test_every_kind_of_card_has_a_way() -> None:
    endings = {each.result for each in VARIANTS}
    assert {*RESULTS, *endings, *OUTRANKED} - {""} == TITLES.keys()
    script = (ROOT / "static/js/panels/card/card.js").read_text("utf-8")
    assert {*re.findall(r'#show\(\s*"(\w+)"', script), "tries"} == {*PARTS, "result", "load", "preview"}


def test_each_result(presser: CardPresser) -> None:
    for kind, way in RESULTS.items():
        presser.press_all(partial(presser.go, way), f"#result[data-kind={kind}]")


def test_each_offer_under_traffic(presser: CardPresser) -> None:
    for label, way in TRAFFIC.items():
        presser.press_all(partial(presser.go, way), ".load-card")
        assert any(each.startswith(label) for each in presser.presses)


def test_each_other_section(presser: CardPresser) -> None:
    for part, way in PARTS.items():
        presser.press_all(partial(presser.go, way), f"#{part}")
    presser.press_all(partial(presser.open_link, "v=1&do=1000:write+x+2;3000:kill+C&end=5000"), "#preview")


def test_each_step_of_try_this(presser: CardPresser) -> None:
    variants = [each for each in VARIANTS if each.steps]
    for variant in variants:
        if variant.result in RESULTS:
            presser.follow(variant)
        else:
            presser.press_all(partial(presser.follow, variant), f"#result[data-kind={variant.result}]")
    presser.press_all(partial(presser.go, Way(scenario=variants[0].name)), "#end-recipe")
    presser.press_all(partial(presser.go, Way("kill A; 9", scenario=variants[0].name)), "#repeat-recipe")


@pytest.mark.slow
def test_each_step_of_try_this_under_traffic(presser: CardPresser) -> None:
    for variant in (each for each in VARIANTS if not each.steps):
        presser.follow(variant)
