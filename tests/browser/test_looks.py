"""Appearance and accessibility: themes, reduced motion, the accessibility checker and small screens."""

from __future__ import annotations

import re
from collections.abc import Callable
from functools import partial

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import MakeContext
from tests.support import tiers
from tests.support.browser.looks import NOT_THERE, VIOLATIONS, sideways
from tests.support.browser.visitor import QUICKLY, Visitor, each_look

DOCK = ["Narration", "Requests", "Logs", "Charts"]

SURFACES: dict[str, Callable[[Visitor], object]] = {
    "playground": lambda visitor: None,
    "settings": Visitor.settings,
    "options": partial(Visitor.options, verb="write"),
    "palette": lambda visitor: type_nonsense(visitor),
    "help": lambda visitor: visitor.page.keyboard.press("?"),
    "evidence": lambda visitor: visitor.page.locator("#verdicts.broken").click(),
    "stepping": lambda visitor: visitor.page.locator("#open-time-tools").click(),
    **{name: partial(Visitor.dock, name=name) for name in DOCK},
    "table": lambda visitor: visitor.page.keyboard.press("t"),
    "menu": Visitor.scenarios,
}
"""Everything that can be opened in the playground, with a function that opens it."""

OPENED = {
    "palette": ".fault",
    "help": ".command-row",
    "menu": "[role=menuitem]",
    "evidence": "[data-problem=lost]",
    "stepping": "#step",
    **dict.fromkeys(DOCK, "#dock .dock-body > *"),
    "table": "#table tr",
}


def type_nonsense(visitor: Visitor) -> None:
    """Open the command palette and enter an invalid command."""
    field = visitor.palette()
    field.fill("kill leeder")
    field.press("Enter")


@each_look(by_day=[(1440, "light")])
def test_the_checker_finds_nothing(make_context: MakeContext, axe: str, width: int, theme: str) -> None:
    """The accessibility checker finds no problems on any panel, and no page is wider than the window."""
    motion = "reduce" if width < 500 else "no-preference"
    size = {"width": width, "height": 900}
    context = make_context(viewport=size, color_scheme=theme, reduced_motion=motion)
    visitor = Visitor(context.new_page()).open()
    page = visitor.page
    visitor.begin_at_end_of("async-loss")
    page.evaluate(axe)
    for name, show in SURFACES.items():
        show(visitor)
        if name in OPENED:
            expect(page.locator(OPENED[name]).first).to_be_visible()
        # The page around the dock has been checked with the evidence open.
        assert page.evaluate(VIOLATIONS, "#dock" if name in DOCK else None) == [], name
        assert sideways(page) <= 0, name
        page.keyboard.press("Escape")
    visitor.open("/")
    page.evaluate(axe)
    assert page.evaluate(VIOLATIONS) == []
    assert sideways(page) <= 0


@pytest.mark.parametrize(
    "size", tiers.cases([(390, 844), (360, 640)], by_day=[(360, 640)]), ids=lambda size: f"{size[0]}"
)
def test_everything_is_within_reach_on_a_phone(make_context: MakeContext, size: tuple[int, int]) -> None:
    """On a phone, every control is fully on screen, uncovered and large enough to tap."""
    context = make_context(
        viewport={"width": size[0], "height": size[1]}, has_touch=True, is_mobile=True, device_scale_factor=2
    )
    visitor = Visitor(context.new_page()).open("/")
    page = visitor.page
    assert page.evaluate(NOT_THERE) == []
    visitor.open()
    visitor.hold()
    for verb in ("write", "read", "kill", "split"):
        expect(visitor.verb(verb)).to_be_in_viewport(ratio=0.99)
    assert page.evaluate(NOT_THERE) == []
    visitor.settings()
    assert page.evaluate(NOT_THERE) == []
    page.locator("#more-settings").tap()
    visitor.node("B").locator(".grip").tap()
    menu = page.get_by_role("menu")
    expect(menu).to_be_in_viewport(ratio=0.99)
    assert page.evaluate(NOT_THERE.replace("document.q", "document.querySelector('[role=menu]').q")) == []
    menu.get_by_role("menuitem", name="Kill").tap()
    expect(visitor.node("B")).to_have_class(re.compile(r"\bdead\b"))
    visitor.verb("restart").tap()
    expect(visitor.node("B")).not_to_have_class(re.compile(r"\bdead\b"))


BAR = """() => {
  const bar = document.querySelector('.bar');
  const places = [...bar.children].filter((part) => part.offsetWidth > 0 && getComputedStyle(part).position !== 'fixed')
    .map((part) => part.getBoundingClientRect()).map(({ top, height }) => top + height / 2);
  const isOneLine = Math.max(...places) - Math.min(...places) < 6;
  return isOneLine && bar.scrollWidth <= bar.clientWidth ? '' : `${innerWidth}: ${bar.offsetHeight} high, ${bar.scrollWidth} wide`;
}"""


def test_the_bar_keeps_to_one_line(quiet: Visitor) -> None:
    """The bar fits on one line in every window, now and in the past, with Inspect open or closed."""
    page = quiet.page
    quiet.write("k", "1")
    quiet.tool("Step")
    for key in ("i", ",", "i"):
        page.keyboard.press(key)
        for width in (360, 700, 1000, 1440):
            page.set_viewport_size({"width": width, "height": 800})
            quiet.see()
            assert page.evaluate(BAR) == "", key
    expect(quiet.button("Back to now")).to_be_visible()


LOW = """() => {
  const floor = document.querySelector('#diagram').getBoundingClientRect().bottom;
  return [...document.querySelectorAll('.network-side rect, .log .back, .cell .box')].filter((part) => part.checkVisibility())
    .filter((part) => part.getBoundingClientRect().bottom > floor).map((part) => part.outerHTML);
}"""


@pytest.mark.parametrize("nodes", tiers.cases([3, 5, 9], by_day=[9]))
def test_a_partition_is_seen_whole(page: Page, nodes: int) -> None:
    """Both sides of a partition fit into the diagram, whether the dock is open or closed."""
    others = "+".join("BCDEFGHI"[: nodes - 1])
    visitor = Visitor(page).open(
        f"/play?v=1&set=nodes:{nodes}&do=500:partition+A!{others}&end=1000&look=1000"
    )
    expect(page.locator(".node")).to_have_count(nodes)
    expect(page.locator(".network-side")).to_have_count(2)
    visitor.hold()
    for width, height in ((1440, 900), (1920, 1080), (1100, 800)):
        page.set_viewport_size({"width": width, "height": height})
        for is_open in (False, True):
            if is_open:
                visitor.dock("Logs")
            visitor.hold()
            assert page.evaluate(LOW) == [], (width, is_open)
            expect(page.locator("#narration")).to_be_in_viewport(ratio=0.9)
        visitor.press("Inspect")
        expect(page.locator("#dock")).to_be_hidden()


def test_stacks_name_their_entries_terms_on_request(page: Page) -> None:
    link = "v=1&seed=5&do=100:write+x+1;1500:kill+A;12000:write+x+2+to+B&end=16000&look=15000"
    visitor = Visitor(page).open(f"/play?{link}")
    terms = visitor.cells("B").locator(".of-term:visible")
    expect(visitor.cells("B").locator(".label")).to_have_text(["x=1", "x=2"])
    expect(terms).to_have_count(0)
    visitor.show_every_mark()
    expect(terms).to_have_text(["t1", "t2", "t2"])


def test_the_theme_is_the_systems_until_one_is_chosen(make_context: MakeContext) -> None:
    """The theme follows the system until the visitor chooses one, which then applies to every page."""
    visitor = Visitor(make_context(color_scheme="dark").new_page()).open()
    switch = visitor.page.locator("#switch-theme")
    body = visitor.page.locator("body")
    expect(switch).to_have_attribute("aria-pressed", "true")
    expect(body).to_have_css("background-color", "rgb(18, 22, 28)")
    visitor.button("Menu").click()
    switch.click()
    expect(body).to_have_css("background-color", "rgb(251, 250, 247)")
    response = visitor.page.goto("/")
    assert response is not None
    assert 'data-theme="light"' in response.text()
    expect(switch).to_have_attribute("aria-pressed", "false")
    expect(body).to_have_css("background-color", "rgb(251, 250, 247)")


def test_where_motion_is_unwanted_nothing_moves(make_context: MakeContext) -> None:
    """With reduced motion, messages in flight don't move and are numbered in the order they were sent."""
    visitor = Visitor(make_context(reduced_motion="reduce").new_page()).open()
    page = visitor.page
    visitor.begin_quietly()
    visitor.command("set client-latency 4s")  # At the slowest speed, that outlasts every wait.
    visitor.command("write k 1", "write j 2")  # A single write is a key moment, which has its own pictures.
    message = page.locator(".message.write:visible", has_text="k=1")
    expect(message).to_have_text(re.compile(r"^\d+ k=1 [←↓]$"))
    place = message.get_attribute("transform")
    visitor.go_at("0.05")
    visitor.play()
    expect(page.locator("#time")).not_to_have_text(re.compile(r"^0\.0"))
    assert message.get_attribute("transform") == place
    visitor.hold()
    visitor.go_at(QUICKLY)
    copies = page.locator(".message.append:visible", has_text="k=1")
    visitor.step_until(lambda: copies.count() == 2)
    expect(copies).to_have_text([re.compile(r"^\d+ k=1 →$")] * 2)
    order = "(all) => all.map((one) => [Number(one.dataset.id), parseInt(one.textContent)]).sort(([a], [b]) => a - b)"
    (_, first), (_, second) = copies.evaluate_all(order)
    assert first < second
