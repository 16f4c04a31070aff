"""Loses a write in the playground, drags the crash, keeps a write with Sync, and saves that as a GIF.

Then records the tutorials."""

from __future__ import annotations

import io
import sys
from collections.abc import Callable, Iterator, Sequence
from typing import NamedTuple

from PIL import Image
from playwright.sync_api import FloatRect, ViewportSize

from tests.picture import PICTURE, PICTURE_BYTES_MAX, tutorials
from tests.picture.stepped import SteppedApp, stepped_app

WINDOW: ViewportSize = {"width": 1280, "height": 640}
CROP: FloatRect = {"x": 0, "y": 52, "width": 1280, "height": 588}
"""Leaves out the header."""
SCALE = 1.1
FRAME_MS = 70
ARRIVAL_MS = 1_500
"""How long the page runs before the first frame."""
FRAMES_PER_PRESS_MAX = 200
DRAG_STEPS, DRAG_STEP_PX = 12, 15


class Frame(NamedTuple):
    """A screenshot, and how long it's shown."""

    image: Image.Image
    duration_ms: int


def record(app: SteppedApp) -> Iterator[Frame]:
    """Yield the story's frames. Raises an error if the page doesn't tell the expected story."""
    page = app.page

    def frame(duration_ms: int) -> Frame:
        return Frame(Image.open(io.BytesIO(page.screenshot(clip=CROP))), duration_ms)

    def press(label: str, until: str, speed: float, rest_ms: int) -> Iterator[Frame]:
        """Press a button, film what follows `speed` times faster until the page has some words, and rest."""
        page.get_by_role("button", name=label).first.click()
        page.mouse.move(0, 0)
        for _ in range(FRAMES_PER_PRESS_MAX):
            app.advance(round(FRAME_MS * speed))
            if page.get_by_text(until).filter(visible=True).count():
                app.advance(900)
                yield frame(rest_ms)
                return
            yield frame(FRAME_MS)
        raise TimeoutError(f"The page never showed {until!r}.")

    app.advance(ARRIVAL_MS)
    yield frame(900)
    yield from press("Write x=2", "x=2 OK", 1.6, 1_000)
    yield from press("Kill leader", "but B doesn't have it", 6, 2_200)
    yield from drag_crash(app, frame)
    page.get_by_role("button", name="Start over").click()
    page.locator("[data-half=cluster]").click()
    app.advance(ARRIVAL_MS)
    page.get_by_role("radio", name="Sync", exact=True).check()
    app.advance(ARRIVAL_MS)
    yield frame(1_000)
    yield from press("Write x=2", "x=2 OK", 3.5, 800)
    yield from press("Kill leader", "and it has x=2", 6, 2_400)


def drag_crash(app: SteppedApp, frame: Callable[[int], Frame]) -> Iterator[Frame]:
    """Drag the crash to the right, until the write survives."""
    page = app.page
    page.locator("#result").get_by_role("button", name="Drag the crash").click()
    app.advance_until(page.locator(".space-time[data-dragged]"))
    app.advance(600)
    yield frame(1_100)
    box = page.locator("[data-stroke=handle]").bounding_box()
    assert box is not None
    x, y = box["x"] + box["width"] / 2, box["y"] + box["height"] / 2
    page.mouse.move(x, y)
    page.mouse.down()
    for step in range(1, DRAG_STEPS + 1):
        page.mouse.move(x + step * DRAG_STEP_PX, y)
        app.advance(FRAME_MS)
        app.advance(FRAME_MS)
        yield frame(2 * FRAME_MS)
    app.advance_until(page.locator(".space-time text", has_text="survived"))
    yield frame(1_500)
    page.mouse.up()
    app.advance(ARRIVAL_MS)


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
    with stepped_app("/play", WINDOW, SCALE) as app:
        frames = list(record(app))
    save(frames)
    size, seconds = PICTURE.stat().st_size, sum(frame.duration_ms for frame in frames) / 1000
    print(f"Wrote {PICTURE}: {seconds:.1f} s, {size:,} of at most {PICTURE_BYTES_MAX:,} bytes.")
    tutorials.record()
    return int(size >= PICTURE_BYTES_MAX)


if __name__ == "__main__":
    sys.exit(main())
