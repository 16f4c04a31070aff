"""Follows the manual's tutorials in the real app, and saves their pictures.

Each step presses what its page names, so recording fails if the app no longer does what the tutorial says."""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from pathlib import Path
from tempfile import TemporaryDirectory
from urllib.parse import urljoin

from PIL import Image
from playwright.sync_api import FloatRect

from server import paths
from server.teaching.rooms.catalogue import ours
from tests.picture import STILLS
from tests.picture.stepped import SteppedApp, stepped_app

WIDTH = 1280
HEADER_HEIGHT = 52
"""The pictures leave out the header."""
SCALE = 1.1
"""Gives two pixels for each one of the manual's column."""
SETTLE_MS = 1_200
KEYS = ("ann", "bob", "cy", "dee", "eve", "flo")
WRITES = ";".join(f"{500 * number}:write+{key}+{number}" for number, key in enumerate(KEYS, 1))
TOPIC = f"/play?v=1&system=kafka&set=shards:3&do={WRITES}&end=9000&look=9000"
FAULTS_UNDER_TRAFFIC = (
    "/play?v=1&set=capacity:20/s,latency:50ms,client-latency:1ms,flush:0ms,apply:0ms,send-delay:300ms,"
    "reads:round-robin,healthy-reads:on,outstanding:none,keys:10,arrivals:regular"
    "&do=0:load+writes+6/s+by+2;0:load+reads+18/s+by+2;5000:kill+A;12000:restart+A;16000:set+replication+sync;"
    "22000:kill+B;28000:set+replication+quorum&end=40000&look=40000"
)
TABLE = "/compare?table=textbook&played=healthy,slow,read,follower-dies,leader-dies"


def press(app: SteppedApp, label: str, until: str) -> None:
    """Press a button, and let time pass until the page has these words."""
    app.page.get_by_role("button", name=label).first.click()
    app.page.mouse.move(0, 0)
    app.advance_until(app.page.get_by_text(until).filter(visible=True))
    app.advance(SETTLE_MS)


def first_write(app: SteppedApp) -> Iterator[str]:
    """Follow docs/first-write.md, and yield a picture's name whenever the page shows it."""
    app.advance(SETTLE_MS)
    press(app, "Lose a write", until="time waits for you")
    press(app, "Write x=2", until="Step 2 of 2")
    yield "write-ok"
    press(app, "Kill leader", until="Told OK, then lost")
    app.page.locator("[data-half=space-time]").click()
    app.advance_until(app.page.locator(".space-time text", has_text="without x=2"))
    yield "space-time"
    app.page.locator("[data-half=cluster]").click()
    press(app, "Read x", until="You get x=1 from")
    yield "write-lost"
    press(app, "Start over", until="Try this")
    app.page.get_by_role("radio", name="Sync", exact=True).check()
    press(app, "Write x=2", until="x=2 OK")
    press(app, "Kill leader", until="x=2 survived")
    yield "write-sync"


def first_lesson(app: SteppedApp) -> Iterator[str]:
    """Follow docs/first-lesson.md as its learner, and yield a picture's name whenever the page shows it."""
    app.advance(SETTLE_MS)
    app.page.get_by_text("No, A waits for a copy").first.click()
    press(app, "Run", until="Why did that happen?")
    yield "lesson-prediction"
    press(app, "Show our answer", until="An async leader says OK")
    press(app, "Next", until="Now show what such an")
    press(app, "Write x=1", until="x=1 OK")
    press(app, "Kill leader", until="Promote B")
    press(app, "Promote B", until="Lesson done")
    yield "lesson-task"


def share_reads(app: SteppedApp) -> None:
    """Follow docs/load.md until all nodes answer reads."""
    app.advance(SETTLE_MS)
    press(app, "Share the reads", until="Read from all nodes")
    press(app, "Read from all nodes", until="Add a follower")
    app.advance(4 * SETTLE_MS)


def under_traffic(app: SteppedApp) -> Iterator[str]:
    """Follow docs/playground.md from a run with traffic, and yield a picture's name whenever it's on show."""
    app.advance_until(app.page.get_by_text("What clients got"))
    app.page.get_by_role("button", name="Close").filter(visible=True).first.click()
    app.page.mouse.move(0, 0)
    app.advance(SETTLE_MS)
    yield "costs"
    press(app, "Play this run in every mode", until="In this run")
    yield "every-mode"
    press(app, "Back to my run", until="What clients got")
    press(app, "Inspect", until="Requests")
    app.page.get_by_role("tab", name="Requests").click()
    press(app, "Lost", until="Lost")
    yield "inspect"


def show_topic(app: SteppedApp) -> None:
    app.advance_until(app.page.locator(".map-part"))
    app.advance(SETTLE_MS)


def record(folder: Path = STILLS) -> None:
    """Save the pictures of both tutorials and of docs/load.md in a folder."""
    tutorial = (paths.folder("docs") / "first-lesson.md").read_text("utf-8")
    (lesson,) = re.findall(r"````markdown\n(.*?)````", tutorial, re.DOTALL)
    with TemporaryDirectory() as mine:
        Path(mine, "30-cut-off.md").write_text(lesson, "utf-8")
        catalogue = ours(Path(mine))
        tours = (
            ("/play", 660, first_write),
            ("/lessons/cut-off", 800, first_lesson),
            (FAULTS_UNDER_TRAFFIC, 720, under_traffic),
        )
        for path, height, follow in tours:
            crop: FloatRect = {"x": 0, "y": HEADER_HEIGHT, "width": WIDTH, "height": height - HEADER_HEIGHT}
            with stepped_app(path, {"width": WIDTH, "height": height}, SCALE, catalogue) as app:
                for name in follow(app):
                    dialog = app.page.locator("dialog[open]")
                    box = dialog.bounding_box() if dialog.count() else crop
                    save(app.page.screenshot(clip=box, animations="disabled"), folder / f"{name}.png")
    for name, path, prepare in (("traffic", "/play", share_reads), ("topic", TOPIC, show_topic)):
        with stepped_app(path, {"width": WIDTH, "height": 720}, SCALE) as app:
            prepare(app)
            box = app.page.locator("#diagram").bounding_box()
            save(app.page.screenshot(clip=box, animations="disabled"), folder / f"{name}.png")
    with stepped_app("/play", {"width": WIDTH, "height": 720}, SCALE) as app:
        app.page.goto(urljoin(app.page.url, TABLE))
        app.page.wait_for_load_state("networkidle")
        app.page.clock.run_for(SETTLE_MS)
        app.page.locator("tbody").get_by_text("Lost").wait_for()
        crop = {"x": 0, "y": HEADER_HEIGHT, "width": WIDTH, "height": 720 - HEADER_HEIGHT}
        save(app.page.screenshot(clip=crop, animations="disabled"), folder / "mode-table.png")


def save(screenshot: bytes, file: Path) -> None:
    image = Image.open(io.BytesIO(screenshot)).convert("RGB")
    image.quantize(256, Image.Quantize.MAXCOVERAGE, kmeans=1).save(file, optimize=True)
    print(f"Wrote {file}.")
