"""Part `download`: the time and size of slides and animations, each from a new browser."""

from __future__ import annotations

import re
from time import perf_counter
from typing import TYPE_CHECKING

from .browser import SERVE, in_chromium, served, visited
from .report import Row

if TYPE_CHECKING:
    from playwright.sync_api import Browser, Page

FIGURE, LECTURE = "#standard-lost-write [data-do=download]", "[data-downloads$=replication-in-50-minutes]"
FIGURE_SECONDS_MAX, LECTURE_SECONDS_MAX, LECTURE_MEGABYTES_MAX = 5, 60, 10
FILM_RATIO_MAX, FILM_MEGABYTES_MAX = 3, 2
"""The time to make an animation over its length, and the size of ten seconds of it."""
TRAFFIC = (
    "v=1&set=capacity:20/s,latency:1ms,client-latency:1ms,flush:0ms,apply:0ms,outstanding:none"
    "&do=0:load+writes+6/s+by+2;0:load+reads+10/s+by+2&end=10s&look=10s"
)
FRAME_DELAY = re.compile(rb"\x21\xf9\x04.(..).\x00\x2c", re.DOTALL)
"""Matches the hundredths of a second before each frame of a GIF."""


def download() -> list[Row]:
    """Measure a figure, the main lecture, and a run under traffic."""

    def measure(browser: Browser) -> list[Row]:
        rows = []
        with served(*SERVE) as address:

            def from_teach(opener: str, button: str) -> tuple[float, bytes]:
                with visited(browser, f"{address}/teach") as page:
                    page.locator(opener).click()
                    return _saved(page, button)

            for kind in ("PowerPoint", "PDF"):
                seconds, _ = from_teach(FIGURE, kind)
                rows.append(_row(f"a figure as {kind}", seconds, FIGURE_SECONDS_MAX, "s"))
                seconds, content = from_teach(LECTURE, kind)
                rows.append(_row(f"the main lecture as {kind}", seconds, LECTURE_SECONDS_MAX, "s"))
                rows.append(_row("… its size", len(content) / 1e6, LECTURE_MEGABYTES_MAX, "MB"))
            rows += _film_rows("a figure", *from_teach(FIGURE, "Animation"))
            with visited(browser, f"{address}/play?{TRAFFIC}") as page:
                page.locator("#time", has_text="10.00 s").wait_for()
                page.get_by_role("button", name="Share").click()
                return rows + _film_rows("a run under traffic", *_saved(page, "Animation"))

    return in_chromium("download", measure)


def _saved(page: Page, name: str) -> tuple[float, bytes]:
    """Press a dialog's button, and return the seconds until its file is there, and the file."""
    button = page.get_by_role("dialog").get_by_role("button", name=name)
    button.wait_for()
    began = perf_counter()
    with page.expect_download(timeout=600_000) as saving:
        button.click()
    return perf_counter() - began, saving.value.path().read_bytes()


def _row(what: str, measured: float, most: float, unit: str) -> Row:
    return Row(
        f"download: {what}", f"{measured:.1f} {unit}", target=f"≤ {most} {unit}", is_met=measured <= most
    )


def _film_rows(what: str, seconds: float, film: bytes) -> list[Row]:
    length = sum(int.from_bytes(each, "little") for each in FRAME_DELAY.findall(film)) / 100
    figures = f"{seconds:.1f} s", f"{length:.1f} s, its length", seconds / length
    return [
        Row(
            f"download: {what} as a GIF", *figures, f"≤ {FILM_RATIO_MAX}", seconds <= FILM_RATIO_MAX * length
        ),
        _row("… ten seconds of it", len(film) / 1e5 / length, FILM_MEGABYTES_MAX, "MB"),
    ]
