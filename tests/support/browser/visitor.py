"""A simulated user who presses buttons and reads the page. Waits for conditions, never for a fixed time."""

from __future__ import annotations

import json
import re
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager
from functools import cache
from time import monotonic
from typing import Any

import pytest
from playwright.sync_api import FrameLocator, Locator, Page, WebSocket, expect

from server.runs.run.run import Run
from server.teaching.rooms.catalogue import ours
from tests.support.tiers import is_busy

PATIENCE_MS = 30_000
"""The timeout for each wait; generous, because the machine may be busy."""
WHOLE = 0.999
"""The share of an element that's in view when all of it is: browsers round."""
QUICKLY = "20"
"""A fast playback speed, so that a run finishes soon."""
SLOWLY = "0.05"
"""The slowest playback speed, so that a run hardly moves while a busy machine pauses it."""
STEPS_MAX = 100
LOOKS = [(1440, "light"), (360, "dark"), (1440, "dark"), (360, "light")]
"""Each window width and theme."""

REQUEST = """([name, payload]) => new Promise((done) => {
  const id = (window.requestId = (window.requestId ?? 1e6) + 1);  // The page counts its own from 0.
  socket.addEventListener('message', ({ data }) => {
    if (data.startsWith(`43${id}[`)) done(JSON.parse(data.slice(data.indexOf('[')))[0]);
  });
  socket.send(`42${id}${JSON.stringify([name, payload])}`);
})"""
"""JavaScript that sends a request over the page's connection and returns the answer."""
AFTER_END_US = 2_000_000
"""How far a scene is played past its last line, so that messages on their way have arrived."""

expect.set_options(timeout=PATIENCE_MS)


class Wire:
    """A record of the messages between the page and the server (Socket.IO on Engine.IO).

    `42<id>[name, payload]` is an event that may expect an answer; `43<id>[answer]` is that answer."""

    def __init__(self, page: Page) -> None:
        self.keyframes: list[dict[str, Any]] = []
        self.answers: list[dict[str, Any]] = []
        """The answers to all requests, in order; `to` is the name of the request."""
        self.unanswered: dict[str, str] = {}
        """The names of the newest socket's open requests, by id."""
        page.on("websocket", self._open)
        page.on("console", lambda line: self._overhear(line.text) if line.type == "debug" else None)

    def _overhear(self, line: str) -> None:
        """Take what `site.MIRROR_SOCKET` logs: a built site has no WebSocket."""
        direction, _, text = line.partition(" ")
        if text.startswith("421["):
            self.unanswered.clear()  # A new page counts from 1.
        (self._send if direction == "sent" else self._receive)(text, self.unanswered)

    def _open(self, socket: WebSocket) -> None:
        asked = self.unanswered = {}
        socket.on("close", lambda _: asked.clear())
        socket.on("framesent", lambda text: self._send(str(text), asked))
        socket.on("framereceived", lambda text: self._receive(str(text), asked))

    def _send(self, text: str, asked: dict[str, str]) -> None:
        if found := re.match(r"42(\d+)(\[.*)", text, re.DOTALL):
            asked[found[1]] = json.loads(found[2])[0]

    def _receive(self, text: str, asked: dict[str, str]) -> None:
        if found := re.match(r"43(\d+)(\[.*)", text, re.DOTALL):
            self.answers.append({**json.loads(found[2])[0], "to": asked.pop(found[1])})
        elif text.startswith('42["keyframe"'):
            self.keyframes.append(json.loads(text[2:])[1])

    def answers_to(self, name: str) -> list[dict[str, Any]]:
        """Return the answers to one kind of request."""
        return [answer for answer in self.answers if answer["to"] == name]


class Visitor:
    """A user with one tab open."""

    def __init__(self, page: Page) -> None:
        self.page = page
        self.wire = Wire(page)
        page.set_default_timeout(PATIENCE_MS)

    # --- actions ---

    def open(self, path: str = "/play") -> Visitor:
        """Open a page and wait until the cluster is drawn."""
        self.page.goto(path)
        return self.wait()

    def wait(self) -> Visitor:
        """Wait until the cluster is drawn and the keyboard shortcuts work."""
        expect(self.page.locator("body[data-connection=open]")).to_be_attached()
        expect(self.page.locator("#diagram .node").first).to_be_attached()
        expect(self.page.locator(":is(#node-count, #next):not(:empty)").first).to_be_attached()
        return self

    def say(self, *lines: str) -> None:
        """Enter commands in the palette; each must be accepted."""
        for line in lines:
            field = self.palette()
            field.fill(line)
            field.press("Enter")
            expect(self.page.get_by_role("dialog")).to_have_count(0)

    def request(self, name: str, **payload: object) -> None:
        """Send a request that must be accepted. This sets a test up faster than the page's controls do."""
        if not self.page.evaluate("'socket' in window"):  # On a busy machine, the page may be polling.
            self.page.reload()
            self.wait()
        answer = self.page.evaluate(REQUEST, [name, payload])
        assert answer["ok"], answer

    def command(self, *lines: str) -> None:
        """Give commands to the live run without the palette."""
        for line in lines:
            self.request("press", commands=[line])

    def palette(self) -> Locator:
        """Open the command palette and return its input field."""
        self.page.keyboard.press("Control+k")
        return self.page.get_by_role("combobox", name="type a command")

    def press(self, name: str) -> None:
        """Press the button with this exact name and wait until the page has been redrawn."""
        self.button(name).click()
        self.see()

    def begin_quietly(self) -> None:
        """Start a new run with empty logs and two clients, paused at the beginning."""
        seed = self.seed() + 1
        self.request("restart", seed=seed, look_us=0)
        expect(self.page.locator("#seed")).to_have_text(f"seed {seed}")
        self.see()

    def begin_at_end_of(self, scene: str) -> None:
        """Open a scene by its name, paused at its end, and wait until its past has loaded."""
        end_us = end_of(scene)
        self.request("restart", scenario=scene, look_us=end_us)
        timeline = self.page.locator("#scrub")
        expect(timeline).to_have_attribute("max", str(end_us))
        if not is_busy(ours().scenarios[scene]):
            self.await_past()
        self.see()

    def await_past(self) -> None:
        """Wait until the run's past has loaded. Under traffic, the slider begins at 0 before that."""
        expect(self.page.locator("#scrub[min='0']:not([data-lacks-past])")).to_be_attached()

    def scenarios(self) -> None:
        """Open the menu of scenarios, from wherever the card is."""
        page = self.page
        if page.locator(".with-column").count():
            self.press("Inspect")  # It has the card's place.
        ways = page.locator("#tries, #end-script, #end-recipe, #dismiss-result").locator("visible=true")
        while (shown := ways.last.element_handle()).get_attribute("id") != "tries":
            shown.click()
            shown.wait_for_element_state("hidden")
        if page.locator("#more-tries").is_visible():
            page.locator("#more-tries").click()
            page.get_by_role("menuitem", name="All scenarios").click()
        else:
            page.locator("#scenarios").click()
            self.see()

    def scenario(self, title: str) -> None:
        """Choose a scenario by part of its title."""
        self.scenarios()
        self.page.get_by_role("menuitem", name=title).click()
        expect(self.page.locator("#script-title")).to_contain_text(title)

    def play(self) -> None:
        """Start playback if it's paused."""
        self._toggle_playback("Play", "Pause playback")

    def hold(self) -> None:
        """Pause playback if it's running."""
        self._toggle_playback("Pause playback", "Play")
        self.settle()

    def _toggle_playback(self, label: str, opposite: str) -> None:
        button = self.page.locator("#play")
        # In one call, because a run can also stop by itself.
        button.evaluate("(button, label) => button.ariaLabel === label && button.click()", label)
        expect(button).to_have_attribute("aria-label", opposite)

    def settle(self) -> None:
        """Wait until the server has answered every request, and the result is painted."""
        self.see()
        until(self.page, lambda: not self.wire.unanswered)
        self.see()

    def step_until(self, is_so: Callable[[], object], tool: str = "Step") -> None:
        """Step through a paused run until something is true. In a playing run, it might pass unseen."""
        for _ in range(STEPS_MAX):
            self.settle()
            if is_so():
                return
            self.tool(tool)
        raise AssertionError(f"this wasn't true after {STEPS_MAX} steps")

    def see(self) -> None:
        """Wait until changes are painted: text updates at once, the diagram and clock on the next frame."""
        self.page.evaluate(
            "() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)))"
        )

    def go_at(self, speed: str) -> None:
        """Set the playback speed."""
        hurry(self.page, speed)

    def inspect(self) -> None:
        """Open Inspect if it's closed."""
        if self.page.locator("#inspect").get_attribute("aria-expanded") != "true":
            self.press("Inspect")
        expect(self.page.locator("#dock")).to_be_visible()

    @contextmanager
    def time_tools(self) -> Iterator[Locator]:
        """Open the playback bar's menu, and close it afterwards."""
        menu = self.page.locator("#time-tools")
        self.page.locator("#open-time-tools").click()
        yield menu
        menu.evaluate("menu => menu.hidePopover()")

    def tool(self, name: str) -> None:
        """Press a button or switch in the playback bar's menu, such as `Step`."""
        with self.time_tools():
            self.button(name).or_(self.page.get_by_role("switch", name=name, exact=True)).click()
        self.see()

    def jump_back(self, kind: str) -> None:
        """Go to the previous event of a kind, such as `crash`."""
        self.await_past()  # Or the jump lands later.
        with self.time_tools():
            self.page.get_by_label("Go to", exact=True).select_option(kind)
            self.press("Go to the previous one")

    def write(self, key: str, value: str) -> None:
        """Write a value through the options behind Write."""
        options = self.options("write")
        options.get_by_label("Key", exact=True).fill(key)
        options.get_by_label("Value", exact=True).fill(value)
        self.press("Write")
        expect(options).to_be_hidden()

    def do(self, verb: str) -> None:
        """Press one of the verbs below the picture: `write`, `read`, `kill`, `restart`, `heal`…"""
        self.verb(verb).click()
        self.see()

    def pick(self, action: str) -> None:
        """Choose an action by the start of its name, from the open menu or from its *More*."""
        expect(self.page.get_by_role("menu")).to_be_visible()
        item = self.page.get_by_role("menuitem", name=re.compile(f"^{action}")).first
        if not item.is_visible():
            self.page.get_by_role("menuitem", name="More…").click()
        item.click()

    def options(self, verb: str) -> Locator:
        """Open the options behind `write` or `read`, and return them."""
        self.page.locator(f"#{verb}-options").click()
        expect(self.page.locator("#operations")).to_be_visible()
        return self.page.locator("#operations")

    def settings(self) -> Locator:
        """Open the drawer behind More settings with Advanced and its everyday groups, and return it."""
        drawer = self.page.locator("#settings")
        if not drawer.is_visible():
            self.page.locator("#more-settings").click()
        expect(drawer).to_be_visible()
        drawer.locator("[data-group]").evaluate_all("all => all.forEach((group) => (group.open = true))")
        return drawer

    # --- page contents ---

    def show_every_mark(self) -> None:
        """Ask for all marks, without opening the drawer that has the checkbox."""
        self.page.locator("#all-marks").dispatch_event("click")

    def button(self, name: str) -> Locator:
        """Return the button with this exact name."""
        return self.page.get_by_role("button", name=name, exact=True)

    def verb(self, name: str) -> Locator:
        """Return one of the verbs below the picture."""
        return self.page.locator(f"[data-verb={name}]")

    def radio(self, group: str, name: str) -> Locator:
        """Return one option of a radio group."""
        return self.page.get_by_role("radiogroup", name=group).get_by_role("radio", name=name, exact=True)

    def node(self, letter: str) -> Locator:
        """Return a node's circle on the diagram."""
        return self.page.locator(".node", has=self.page.locator(f'.grip[data-id="{letter}"]'))

    def client(self, digit: str) -> Locator:
        """Return a client's box on the diagram."""
        return self.page.locator(".client", has=self.page.locator(f'.grip[data-id="{digit}"]'))

    def log(self, letter: str) -> Locator:
        """Return a node's log on the diagram, or the words beside its row."""
        return self.page.locator(f':is(.log, .row-details)[data-log="{letter}"]')

    def stored(self, letter: str) -> Locator:
        """Return the value that a node's readers see, of the key that was last asked for."""
        return self.page.locator(f'.read-value[data-node="{letter}"]:visible')

    def cells(self, letter: str) -> Locator:
        """Return the entries of a node's log, in its row or below the node."""
        own = f'[data-log="{letter}"]'
        return self.page.locator(f".cell:is({own}, {own} *):not(.empty):visible")

    def cell(self, letter: str, label: str) -> Locator:
        """Return the cells of a node's log with exactly this label."""
        return self.cells(letter).filter(
            has=self.page.locator(".label", has_text=re.compile(f"^{re.escape(label)}$"))
        )

    def tab(self, name: str) -> Locator:
        """Return a tab of Inspect."""
        return self.page.get_by_role("tab", name=name, exact=True)

    def dock(self, name: str) -> Locator:
        """Open a tab of Inspect and return the panel."""
        panel = self.page.locator("#dock")
        self.inspect()
        self.tab(name).click()
        expect(self.tab(name)).to_have_attribute("aria-selected", "true")
        expect(panel).to_be_visible()
        return panel

    def events(self, about: str = "") -> Locator:
        """Search the narration and return the matching events."""
        self.dock("Narration")
        search = self.page.get_by_role("searchbox", name="Search the events")
        search.fill(about)
        search.blur()
        return self.page.locator(".event")

    def alert(self) -> Locator:
        """Return the messages of the alerts on the page."""
        return self.page.get_by_role("alert").locator("p")

    def seed(self) -> int:
        """Return the seed of the run on the page."""
        return int((self.page.locator("#seed").text_content() or "").removeprefix("seed "))

    def state(self) -> dict[str, Any]:
        """Reload the page and return the state in the first keyframe the server sends."""
        self.settle()
        known = len(self.wire.keyframes)
        self.page.reload()
        until(self.page, lambda: len(self.wire.keyframes) > known)
        self.wait()
        state: dict[str, Any] = self.wire.keyframes[known]["state"]
        return state


def each_look(by_day: Collection[tuple[int, str]]) -> pytest.MarkDecorator:
    """Give a test the arguments `width` and `theme`. The looks that aren't in `by_day` run only at night."""
    looks = [pytest.param(*each, marks=() if each in by_day else pytest.mark.night) for each in LOOKS]
    return pytest.mark.parametrize(("width", "theme"), looks)


@cache
def end_of(scene: str) -> int:
    """Return a time soon after a scene's last line, in microseconds."""
    run = Run(scenario=ours().scenarios[scene])
    run.play_script()
    return (run.now_us + AFTER_END_US) // 1000 * 1000


def hurry(page: Page | FrameLocator, speed: str = QUICKLY) -> None:
    """Speed up playback, also on a page that hides the control."""
    page.locator("#speed").select_option(speed, force=True)


def agree(page: Page | FrameLocator) -> None:
    """Agree in the dialog that asks before something is destroyed."""
    page.locator("dialog.confirm .kill").click()


def keep_messages(page: Page) -> None:
    """Keep passing messages such as "Copied" in view: long timers that start from now on never fire."""
    page.evaluate("""() => {
      const later = setTimeout;
      window.setTimeout = (act, ms) => (ms >= 2000 ? 0 : later(act, ms));
    }""")


def until(page: Page, is_so: Callable[[], object], timeout_ms: int = PATIENCE_MS) -> None:
    """Wait until `is_so` returns true, for conditions that no locator can express.

    (`wait_for_function` needs `eval`, which our content security policy forbids.)"""
    end = monotonic() + timeout_ms / 1000
    while not is_so():
        assert monotonic() < end, "this never came true"
        page.wait_for_timeout(30)
