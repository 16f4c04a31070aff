"""Part `page`: the time from a click to the paint of its result, and frames under load.

Chromium alternates between our page, served by its own process, and the bare pages of `echo.py`.
Elements are found by their accessible names, and all times are measured inside the page.
"""

from __future__ import annotations

import os
import re
import shutil
import subprocess
import sys
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from statistics import median
from time import sleep
from typing import TYPE_CHECKING
from urllib.error import URLError
from urllib.request import urlopen

from server import paths
from server.observers.language import print_value

from .crowd import BUSY, BUSY_LOAD
from .measure import percentile
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

BROWSERS = ("chromium", "chromium-browser", "google-chrome", "google-chrome-stable")
FLAGS = ["--disable-background-networking", "--disable-gpu", "--no-sandbox"]
"""Containers can't provide a sandbox, and we only open our own pages."""
SERVE = ("server", "serve", "--port", "0", "--data", ":memory:")


TURNS = 4
CLICKS_PER_TURN = 10
CLICK_MS_MAX = 100
WRITES = ("Write to its OK, the first with Sync", "… a later one")

SEEKS = 60
SEEK_EVENTS = 10_000

FRAME_TURNS = 2
FRAME_SECONDS = 5
FRAMES_PER_SECOND = 55.0
LETTERS = "DEFGHI"
"""The nodes added to the three that a room starts with."""
CROWD = (
    "set failover manual", "set replication quorum", "set outstanding 40",
    "set send-delay 0ms", "set latency 650ms", "load writes 4.9/s", "load writes 4.9/s by 2",
)  # fmt: skip
"""With nine nodes, these commands put about a hundred messages in flight. A client's
traffic would be drawn as a flow if it were any faster."""
PICTURES = {
    "five stacks": "set=nodes:5,replication:quorum&do=0:load+writes+2/s",
    "3 shards on 9 nodes under traffic": (
        "set=nodes:9,shards:3,replication-factor:3,placement:even,capacity:20/s,queue:8,keys:300,"
        "latency:1ms,client-latency:1ms,flush:0ms,apply:0ms,outstanding:none"
        "&do=0:load+writes+30/s+by+2;0:load+reads+20/s+by+2"
    ),
}

WATCH_FRAMES = """() => {
  const ask = window.requestAnimationFrame.bind(window);
  const { port1, port2 } = new MessageChannel();
  const waiting = [];
  window.isFrameBeingMade = false;
  port1.onmessage = () => {
    window.isFrameBeingMade = false;
    waiting.splice(0).forEach((resolve) => resolve());
  };
  window.requestAnimationFrame = (paint) => ask((at) => {
    window.isFrameBeingMade = true;
    port2.postMessage(0);
    paint(at);
  });
  window.nextPaint = (then) => {
    waiting.push(then);
    if (!window.isFrameBeingMade) window.requestAnimationFrame(() => {});
  };
}"""
"""Calls back when the frame that contains a change is painted. A message posted while a frame is being
built is handled right after it. A change made during a frame belongs to that frame, any other to the next."""

EXPECT_PAINT = """(text) => {
  const named = (node) => node.nodeType === Node.TEXT_NODE ? node.data : node.textContent +
    [...node.querySelectorAll("[aria-label]"), node].map((each) => each.ariaLabel).join();
  const shows = ({ target, type, addedNodes }) =>
    [...(type === "childList" ? addedNodes : [target])].some((node) => named(node).includes(text));
  window.painted = new Promise((resolve) => {
    let from = 0;
    addEventListener("pointerdown", () => { from = performance.now(); }, { once: true, capture: true });
    const observer = new MutationObserver((changes) => {
      if (!from || !changes.some(shows)) return;
      observer.disconnect();
      window.nextPaint(() => resolve(performance.now() - from));
    });
    const everything = { subtree: true, childList: true, characterData: true, attributes: true };
    for (const each of document.querySelectorAll("#diagram, #real-status, output:not([id])"))
      observer.observe(each, everything);
  });
}"""
"""Measures the time from pressing a button until the diagram, a status or the echo shows `text`."""

COLLECT_FRAMES = """(seconds) => new Promise((resolve) => {
  const lengths = [];
  let last = null;
  const end = performance.now() + seconds * 1000;
  requestAnimationFrame(function note(at) {
    if (last !== null) lengths.push(at - last);
    last = at;
    if (at < end) requestAnimationFrame(note); else resolve(lengths);
  });
})"""

SEEK = """async (count) => {
  const slider = document.querySelector("#scrub");
  const painted = () => new Promise((resolve) => window.nextPaint(resolve));
  const measured = [[], []];
  for (let turn = 0; turn < count; turn++) {
    let from = performance.now();
    await painted();
    measured[1].push(performance.now() - from);
    from = performance.now();
    slider.value = String(Math.random() * Number(slider.max));
    slider.dispatchEvent(new Event("input", { bubbles: true }));
    await painted();
    measured[0].push(performance.now() - from);
  }
  return measured;
}"""
"""Seeks to random moments of the run, alternating with empty frames for comparison."""

COUNT_MESSAGES = """() => [...document.querySelectorAll("[aria-label]")].filter((each) =>
  /^(append|heartbeat|reply|write|ok)\\b.*, .* to /i.test(each.ariaLabel) &&
  getComputedStyle(each).display !== "none").length"""


def page() -> list[Row]:
    """Measure clicks, frames and seeks."""

    def measure(browser: Browser) -> list[Row]:
        with served(*SERVE) as ours, served_peer("echo.py") as bare:
            return [
                _click_row(browser, ours, bare),
                *_write_rows(browser, ours),
                *_frame_rows(browser, ours, bare),
                _seek_row(browser, ours),
            ]

    return in_chromium("page", measure)


def in_chromium(part: str, measure: Callable[[Browser], list[Row]]) -> list[Row]:
    """Measure with a browser, or return one row that says why this machine can't."""
    try:
        from playwright.sync_api import sync_playwright
    except ImportError:
        install = paths.install_line("bench")
        return [Row(part, f"not measured: Playwright is not installed. To get it, run: {install}")]
    with sync_playwright() as playwright:
        path = chromium_path(playwright.chromium.executable_path)
        if path is None:
            return [Row(part, "not measured: no Chromium was found")]
        with closing(playwright.chromium.launch(executable_path=path, args=FLAGS)) as browser:
            return measure(browser)


def chromium_path(own: str) -> str | None:
    """Return the browser named by CHROMIUM, an installed one, or Playwright's own."""
    candidates = [os.environ.get("CHROMIUM"), *map(shutil.which, BROWSERS), own]
    return next((path for path in candidates if path and Path(path).is_file()), None)


@contextmanager
def served(*module: str) -> Iterator[str]:
    """Run `python -m module` in its own process, and yield its address once it has built its search index."""
    with started(*paths.child(*module)) as address:
        wait_for(f"{address}/healthz")
        urlopen(f"{address}/search.json").close()
        yield address


@contextmanager
def served_peer(file: str, *arguments: str) -> Iterator[str]:
    """Run one of this folder's bare servers in its own process, and yield its address."""
    _, environment = paths.child("server")
    with started(
        [sys.executable, "-P", str(Path(__file__).with_name(file)), *arguments], environment
    ) as address:
        wait_for(f"{address}/healthz")
        yield address


@contextmanager
def started(command: list[str], environment: dict[str, str]) -> Iterator[str]:
    """Run a server in its own process, and yield the address that it prints."""
    process = subprocess.Popen(
        command, env=environment, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True
    )
    try:
        assert process.stdout is not None
        said = process.stdout.readline()
        address = re.search(r"http://[^ /]+", said)
        if address is None:
            raise RuntimeError(f"The server didn't start: {said}")
        yield address[0]
    finally:
        process.terminate()
        process.communicate()


def wait_for(address: str) -> None:
    """Wait until the address responds. Raises `URLError` if it refuses connections for ten seconds."""
    for attempt in range(100):
        try:
            urlopen(address, timeout=5).close()
        except URLError:
            if attempt == 99:
                raise
            sleep(0.1)
        else:
            return


@contextmanager
def visited(browser: Browser, address: str) -> Iterator[Page]:
    """Open a page with its own room."""
    with closing(browser.new_context(viewport={"width": 1280, "height": 800})) as context:
        opened = context.new_page()
        opened.goto(address, wait_until="networkidle")
        yield opened


# --- click to paint ------------------------------------------------------------------------------


def _click_row(browser: Browser, ours: str, bare: str) -> Row:
    figures: list[float] = []
    bare_figures: list[float] = []
    for _ in range(TURNS):
        for address, own in ((f"{ours}/play", figures), (f"{bare}/echo", bare_figures)):
            with visited(browser, address) as opened:
                opened.evaluate(WATCH_FRAMES)
                own += [_click_milliseconds(opened, number) for number in range(-2, CLICKS_PER_TURN)][2:]
    late, bare_late = percentile(figures, 95), percentile(bare_figures, 95)
    return Row(
        "page: click to paint, p95",
        f"{late:.0f} ms",
        f"{bare_late:.0f} ms, bare echo",
        late / bare_late,
        f"≤ {CLICK_MS_MAX} ms",
        late <= CLICK_MS_MAX,
    )


def _click_milliseconds(opened: Page, number: int) -> float:
    """Write a value that's new to the page, and return the milliseconds until it's painted."""
    value = f"v{number + 100}"
    field = opened.get_by_label("Value", exact=True)
    if not field.is_visible():
        opened.get_by_role("button", name="Options for writes").click()
    field.fill(value)
    field.press("Escape")
    opened.evaluate(EXPECT_PAINT, value)
    opened.get_by_role("button", name=re.compile("^Write")).click()
    milliseconds: float = opened.evaluate("window.painted")
    opened.wait_for_timeout(60 + number * 7)  # Avoid running in step with the server's ticks.
    return milliseconds


def _write_rows(browser: Browser, ours: str) -> Iterator[Row]:
    """Measure the time from *Write* until the client shows its OK. The baseline is the time that it shows."""
    with visited(browser, f"{ours}/play") as opened:
        opened.evaluate(WATCH_FRAMES)
        opened.get_by_role("radio", name="Sync", exact=True).check()
        for value, what in enumerate(WRITES, 2):
            opened.wait_for_timeout(4000)  # The last caption ends.
            opened.evaluate(EXPECT_PAINT, f"x={value} OK")
            opened.get_by_role("button", name=f"Write x={value}").click()
            seconds = opened.evaluate("window.painted") / 1000
            label = opened.locator(".client", has_text="OK after").text_content() or ""
            virtual = float(re.findall(r"OK after ([\d.]+) s", label)[0])
            figures = f"{seconds:.1f} s", f"{virtual:g} s of virtual time", seconds / virtual
            yield Row(f"page: {what}", *figures)


# --- frames --------------------------------------------------------------------------------------


def _shard_rows(browser: Browser, ours: str, bare_rate: float) -> Iterator[Row]:
    """Measure the frame rate of a very busy room: in its overview, and inside one shard."""
    settings = ",".join(f"{name}:{print_value(name, value)}" for name, value in BUSY.items())
    load = ";".join(f"0:{line.replace(' ', '+')}" for line in BUSY_LOAD)
    with visited(browser, f"{ours}/play?v=1&set={settings}&do={load}&end=0") as opened:
        row = opened.get_by_role("button", name="Shard 2:")
        for view, show in (("all 12 shards", row.wait_for), ("one shard", row.click)):
            show()
            rate = 1000 / median(opened.evaluate(COLLECT_FRAMES, FRAME_SECONDS))
            yield Row(
                f"page: 2,000 operations/s, {view}",
                f"{rate:.0f} fps median",
                f"{bare_rate:.0f} fps, 100 bare groups",
                bare_rate / rate,
            )
        opened.get_by_role("button", name="Pause playback").click()  # It would keep the server busy.


def _picture_rows(browser: Browser, ours: str, bare_rate: float) -> Iterator[Row]:
    """Measure the mean frame rate of each of `PICTURES`."""
    for name, link in PICTURES.items():
        with visited(browser, f"{ours}/play?v=1&{link}&end=0") as opened:
            opened.wait_for_timeout(3000)
            lengths = opened.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
            opened.get_by_role("button", name="Pause playback").click()
        rate = 1000 * len(lengths) / sum(lengths)
        figures = f"{rate:.0f} fps mean", f"{bare_rate:.0f} fps, 100 bare groups", bare_rate / rate
        yield Row(
            f"page: frames, {name}", *figures, f"≥ {FRAMES_PER_SECOND:g} fps", rate >= FRAMES_PER_SECOND
        )


def _frame_rows(browser: Browser, ours: str, bare: str) -> list[Row]:
    lengths: list[float] = []
    bare_lengths: list[float] = []
    crowds = []
    for _ in range(FRAME_TURNS):
        with visited(browser, f"{ours}/play") as opened:
            _crowd(opened)
            crowds.append(opened.evaluate(COUNT_MESSAGES))
            lengths += opened.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
            crowds.append(opened.evaluate(COUNT_MESSAGES))
        with visited(browser, f"{bare}/dots") as opened:
            bare_lengths += opened.evaluate(COLLECT_FRAMES, FRAME_SECONDS)
    rate, bare_rate = 1000 / median(lengths), 1000 / median(bare_lengths)
    return [
        Row(
            f"page: frames, 9 nodes, {median(crowds):.0f} messages",
            f"{rate:.0f} fps median",
            f"{bare_rate:.0f} fps, 100 bare groups",
            bare_rate / rate,
            f"≥ {FRAMES_PER_SECOND:g} fps",
            rate >= FRAMES_PER_SECOND,
        ),
        Row(
            "page: … longest frame",
            f"{max(lengths):.0f} ms",
            f"{max(bare_lengths):.0f} ms, 100 bare groups",
            max(lengths) / max(bare_lengths),
        ),
        *_picture_rows(browser, ours, bare_rate),
        *_shard_rows(browser, ours, bare_rate),
    ]


def _crowd(opened: Page) -> None:
    """Bring our page to nine nodes and about a hundred messages in flight."""
    opened.locator("#speed").select_option("20", force=True)
    for letter in LETTERS:
        _command(opened, f"add {letter}")
        opened.wait_for_timeout(2000)  # Nodes join one at a time, and a new server may fall behind.
    opened.locator("#speed").select_option("1", force=True)
    for command in CROWD:
        _command(opened, command)
    opened.wait_for_timeout(3000)


def _command(opened: Page, text: str) -> None:
    """Type a command as a visitor does."""
    opened.get_by_role("button", name="Search", exact=True).click()
    field = opened.get_by_role("combobox", name="type a command")
    field.fill(text)
    field.press("Enter")
    opened.get_by_role("dialog", name="Type a command").wait_for(state="detached")


# --- the past ------------------------------------------------------------------------------------


def _seek_row(browser: Browser, ours: str) -> Row:
    """Measure the time from moving the slider to painting that moment, in a run of 10,000 events."""
    with visited(browser, f"{ours}/play") as opened:
        opened.evaluate(WATCH_FRAMES)
        opened.locator("#speed").select_option("20", force=True)
        _command(opened, "load writes 20/s")
        count = opened.locator("#count")
        while int(re.sub(r"\D", "", count.text_content() or "0") or 0) < SEEK_EVENTS:
            opened.wait_for_timeout(200)
        opened.get_by_role("button", name="Pause playback").click()
        opened.wait_for_timeout(500)
        figures, bare_figures = opened.evaluate(SEEK, SEEKS)
    late, bare_late = percentile(figures, 95), percentile(bare_figures, 95)
    return Row(
        "page: seek in 10,000 events, p95",
        f"{late:.0f} ms",
        f"{bare_late:.0f} ms, an empty frame",
        late / bare_late if bare_late else None,
    )
