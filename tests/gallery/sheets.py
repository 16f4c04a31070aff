"""Take screenshots, and lay them out on contact sheets."""

from __future__ import annotations

from collections.abc import Sequence
from math import ceil
from pathlib import Path

from PIL import Image, ImageDraw
from playwright.sync_api import Page

from tests.support.serving import ROOT

FOLDER = ROOT / ".build/gallery"
SHEET_PX = 2000
"""The most that a sheet measures each way, so that its words can be read when it fills a screen."""
GAP_PX, TITLE_PX = 8, 24


def save_screenshot(page: Page, path: Path) -> Path:
    """Save what the window shows. Between screenshots, the page stays too faint to be rasterised."""
    path.parent.mkdir(parents=True, exist_ok=True)
    page.evaluate("if (window.faint) faint.disabled = true")
    page.screenshot(path=path, animations="disabled", caret="initial")
    page.evaluate("if (window.faint) faint.disabled = false")
    return path


def save_sheets(screenshots: Sequence[Path], stem: Path) -> list[Path]:
    """Save sheets named `STEM-1.png` and so on, with each screenshot below its file's name."""
    for old in stem.parent.glob(f"{stem.name}-[0-9]*.png"):
        old.unlink()
    tiles = [(path.stem, read_tile(path)) for path in screenshots]
    if not tiles:
        return []
    width = max(tile.width for _, tile in tiles) + GAP_PX
    height = max(tile.height for _, tile in tiles) + TITLE_PX
    columns = min(len(tiles), SHEET_PX // width)
    per_sheet = columns * (SHEET_PX // height)
    paths = []
    for first in range(0, len(tiles), per_sheet):
        some = tiles[first : first + per_sheet]
        sheet = Image.new("RGB", (columns * width, ceil(len(some) / columns) * height), "#555")
        for place, (title, tile) in enumerate(some):
            left, top = place % columns * width, place // columns * height
            ImageDraw.Draw(sheet).text((left + 4, top + 3), title, "white", font_size=16)
            sheet.paste(tile, (left, top + TITLE_PX))
        paths.append(stem.with_name(f"{stem.name}-{len(paths) + 1}.png"))
        sheet.save(paths[-1], compress_level=1)
    return paths


def read_tile(path: Path) -> Image.Image:
    with Image.open(path) as image:
        image.thumbnail((SHEET_PX // 2 - GAP_PX, SHEET_PX // 3 - TITLE_PX))
        return image.copy()
