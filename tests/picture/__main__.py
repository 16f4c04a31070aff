"""Plays the home page's story of a lost write, and saves it as a GIF. Then records the tutorials."""

from __future__ import annotations

import io
import sys
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from PIL import Image
from playwright.sync_api import FloatRect, ViewportSize

from tests.picture import PICTURE, PICTURE_BYTES_MAX, tutorials
from tests.picture.stepped import SteppedApp, stepped_app

WINDOW: ViewportSize = {"width": 1040, "height": 630}
CROP: FloatRect = {"x": 0, "y": 54, "width": 1040, "height": 534}
"""Leaves out the header and the footer."""
SCALE = 1.6
"""Gives two pixels for each one of a README's column."""
FRAME_MS = 50
ARRIVAL_MS = 1_500
"""How long the page runs before the first frame."""
ENDING_MS = 3_200
FRAMES_PER_PRESS_MAX = 200


class Press(NamedTuple):
    """One press of the story's button."""

    label: str
    reading_ms: int
    """How long the picture stands still before it."""
    speed: float
    """How much faster than in the app its consequences play."""


PRESSES = (Press("Write x=2", 1_000, 1.6), Press("Cut A’s power", 1_700, 2.2), Press("Ask B for x", 900, 4))


class Frame(NamedTuple):
    """A screenshot, and how long it's shown."""

    image: Image.Image
    duration_ms: int


def record(app: SteppedApp) -> Iterator[Frame]:
    """Yield the story's frames. Raises an error if the page doesn't tell the expected story."""
    page = app.page

    def frame(duration_ms: int) -> Frame:
        return Frame(Image.open(io.BytesIO(page.screenshot(clip=CROP))), duration_ms)

    app.advance(ARRIVAL_MS)
    for press in PRESSES:
        app.advance(FRAME_MS)
        yield frame(press.reading_ms)
        page.get_by_role("button", name=press.label).click()
        page.mouse.move(0, 0)
        for _ in range(FRAMES_PER_PRESS_MAX):
            app.advance(round(FRAME_MS * press.speed))
            if page.get_attribute("#next", "aria-disabled") == "false":
                break
            yield frame(FRAME_MS)
    app.advance(FRAME_MS)
    page.locator("#says [data-means=lost]").wait_for()
    yield frame(ENDING_MS)


def save(frames: Sequence[Frame]) -> None:
    """Write a looping GIF. With one palette and no dithering, each frame only stores what has changed."""
    samples = [frame.image for frame in (*frames[::12], frames[-1])]
    width, height = samples[0].size
    strip = Image.new("RGB", (width, height * len(samples)))
    for place, image in enumerate(samples):
        strip.paste(image, (0, place * height))
    palette = strip.quantize(255, Image.Quantize.FASTOCTREE)  # One more stands for unchanged pixels.
    first, *rest = (
        frame.image.convert("RGB").quantize(palette=palette, dither=Image.Dither.NONE) for frame in frames
    )
    durations = [frame.duration_ms for frame in frames]
    first.save(PICTURE, save_all=True, append_images=rest, duration=durations, loop=0, optimize=True)


def main() -> int:
    """Record the pictures. Return 1 if the GIF is too large."""
    with stepped_app("/", WINDOW, SCALE) as app:
        frames = list(record(app))
    save(frames)
    size, seconds = PICTURE.stat().st_size, sum(frame.duration_ms for frame in frames) / 1000
    print(f"Wrote {PICTURE}: {seconds:.1f} s, {size:,} of at most {PICTURE_BYTES_MAX:,} bytes.")
    tutorials.record()
    return int(size >= PICTURE_BYTES_MAX)


if __name__ == "__main__":
    sys.exit(main())
