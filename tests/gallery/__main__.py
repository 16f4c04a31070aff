"""Draw contact sheets of the app's screens. Without a name, draw every kind of page."""

from __future__ import annotations

import argparse
import os
import re
import shutil
import sys
from collections.abc import Iterator
from difflib import get_close_matches
from itertools import product
from pathlib import Path

from playwright.sync_api import Browser, Error, Page, sync_playwright

from tests.browser.conftest import FLAGS
from tests.gallery.sheets import FOLDER, save_screenshot, save_sheets
from tests.gallery.tours import PAGES, addresses, tour_of
from tests.support.browser.pacing import new_context
from tests.support.installing import CHROMIUM, installed_browser
from tests.support.serving import ROOT, Server

SIZES = {
    "small": (1280, 585),
    "laptop": (1366, 657),
    "large": (1536, 730),
    "phone": (390, 664),
    "projector": (1280, 720),
}
THEMES = {"light": ["light"], "dark": ["dark"], "both": ["light", "dark"]}
KINDS = [name for name in PAGES if not name.startswith("/")]
LAID_OUT = """async () => {
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);
}"""
"""JavaScript that waits until a picture has noticed its new box, and has been drawn in it."""

Size = tuple[int, int]
Look = tuple[Size, str]


def main() -> int:
    options = parse_options()
    groups = {slug(name): [name] for name in options.names} or {"pages": list(PAGES)}
    flags = ("--lessons", str(ROOT / "tests/support/lessons"))
    program = ("-m", "tests.support.browser.pausable")
    with (
        Server(env={"FIXED_LESSONS": "1"}, port=options.port, program=program, flags=flags) as server,
        sync_playwright() as playwright,
    ):
        path = os.environ.get(CHROMIUM) or installed_browser()
        gallery = Gallery(playwright.chromium.launch(executable_path=path, args=FLAGS), server.url)
        for title, names in groups.items():
            usual = parse_sizes("projector" if names[0].endswith("present") else "laptop,phone")
            gallery.draw(title, names, list(product(options.size or usual, THEMES[options.theme])))
    return int(gallery.has_failed)


def parse_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="python3 -m tests gallery", description=__doc__)
    parser.add_argument(
        "names",
        nargs="*",
        metavar="NAME",
        type=parse_name,
        help="the id of a lesson, question, outage, figure or lecture; an address, which gives every slide "
        f"if it ends with ?present; or one of {', '.join(KINDS)}",
    )
    parser.add_argument(
        "--size",
        type=parse_sizes,
        help=f"all, or a list of {', '.join(SIZES)} or WIDTHxHEIGHT "
        "(default: laptop,phone; projector for slides)",
    )
    parser.add_argument("--theme", choices=THEMES, default="light")
    parser.add_argument("--port", type=int, default=0, help="the server's port (default: a free one)")
    return parser.parse_intermixed_args()


def parse_name(name: str) -> str:
    if name in PAGES or name.startswith("/"):
        return name
    if name in addresses():
        return addresses()[name]
    meant = get_close_matches(name, [*KINDS, *addresses()], 1)
    raise argparse.ArgumentTypeError(
        f"Couldn't find {name}. " + (f"Did you mean {meant[0]}?" if meant else "See --help.")
    )


def parse_sizes(text: str) -> list[Size]:
    sizes = []
    for name in SIZES if text == "all" else text.split(","):
        if found := re.fullmatch(r"([1-9]\d{2,3})x([1-9]\d{2,3})", name):
            sizes.append((int(found[1]), int(found[2])))
        elif name in SIZES:
            sizes.append(SIZES[name])
        else:
            raise argparse.ArgumentTypeError(f"There's no size {name}. Try phone, or 1024x768.")
    return sizes


def slug(text: str) -> str:
    return re.sub(r"\W+", "-", text).strip("-")[:120] or "home"


class Gallery:
    """Takes each tour once, and resizes the window at each of its screens."""

    def __init__(self, browser: Browser, url: str) -> None:
        self.browser, self.url = browser, url
        self.has_failed = False

    def draw(self, title: str, names: list[str], looks: list[Look]) -> None:
        """Save the sheets of some tours in each look, and print their paths."""
        folders: dict[Look, Path] = {
            (size, theme): FOLDER / title / f"{size[0]}x{size[1]}-{theme}" for size, theme in looks
        }
        for folder in folders.values():
            shutil.rmtree(folder, ignore_errors=True)
        screens = (screen for name in names for screen in self.visit(name, looks[0]))
        for number, (page, screen) in enumerate(screens, 1):
            for look, folder in folders.items():
                show(page, look)
                save_screenshot(page, folder / f"{number:03}-{slug(screen)}.png")
            show(page, looks[0])
        for folder in folders.values():
            print(*save_sheets(sorted(folder.glob("*.png")), folder), sep="\n", flush=True)

    def visit(self, name: str, look: Look) -> Iterator[tuple[Page, str]]:
        """Take a tour as a new visitor. If it gets stuck, its last screen shows where."""
        with new_context(self.browser, base_url=self.url) as context:
            page = context.new_page()
            page.on("pageerror", lambda error: self.report(name, error))
            show(page, look)
            try:
                for screen in tour_of(name)(page):
                    yield page, f"{name} {screen}" if name in KINDS else screen
            except (AssertionError, Error) as error:
                self.report(name, error)
                yield page, f"{name} stuck"
            context.request.get("/pause-all")

    def report(self, name: str, error: Exception) -> None:
        self.has_failed = True
        print(f"{name}: {str(error)[:500]}", file=sys.stderr)


def show(page: Page, look: Look) -> None:
    (width, height), theme = look
    page.set_viewport_size({"width": width, "height": height})
    page.emulate_media(color_scheme=theme)
    page.evaluate(LAID_OUT)


if __name__ == "__main__":
    sys.exit(main())
