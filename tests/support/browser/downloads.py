"""Download slides and animations, and read the files as other programs do."""

from __future__ import annotations

import io
from typing import Any, NamedTuple

from PIL import Image, ImageSequence
from playwright.sync_api import Locator, Page, expect
from pptx import Presentation
from pptx.enum.shapes import MSO_SHAPE_TYPE
from pypdf import PdfReader

PATIENCE_MS = 300_000


class FileSlide(NamedTuple):
    """A slide of a PowerPoint file."""

    placeholders: dict[str, str]
    """Their texts by name: `lead`, `title` and `text`."""
    words: str
    """All its texts, with those of options and tables."""
    pictures: list[Any]
    notes: str
    links: list[str]


def saved(page: Page, button: str, within: Locator | None = None) -> bytes:
    """Press a button of the dialog, and return its file."""
    dialog = page.locator("dialog.download")
    with page.expect_download(timeout=PATIENCE_MS) as saving:
        (within or dialog).get_by_role("button", name=button).click()
    expect(dialog.get_by_role("status")).to_contain_text("Saved")
    return saving.value.path().read_bytes()


def squeezed(text: str) -> str:
    """Return a text without its white space, which depends on where lines break."""
    return "".join(text.split())


def slides_in(content: bytes) -> list[FileSlide]:
    """Read a PowerPoint file, which must be 16:9."""
    deck = Presentation(io.BytesIO(content))
    assert deck.slide_width * 9 == deck.slide_height * 16
    slides = []
    for slide in deck.slides:
        laid_out = {each.placeholder_format.idx for each in slide.slide_layout.placeholders}
        assert {each.placeholder_format.idx for each in slide.placeholders} <= laid_out
        slides.append(
            FileSlide(
                {each.name: each.text_frame.text for each in slide.placeholders},
                "".join(slide.element.xpath(".//a:t/text()")),
                [each for each in slide.shapes if each.shape_type == MSO_SHAPE_TYPE.PICTURE],
                slide.notes_slide.notes_text_frame.text,
                [each.target_ref for each in slide.part.rels.values() if each.is_external],
            )
        )
    return slides


def alt_of(picture: Any) -> str:
    """Return a picture's alternative text."""
    return str(picture.element.xpath(".//p:cNvPr/@descr")[0])


def image_of(picture: Any) -> Image.Image:
    """Return a picture's pixels."""
    return Image.open(io.BytesIO(picture.image.blob)).convert("RGB")


def pages_in(content: bytes) -> list[Any]:
    """Return the pages of a PDF."""
    return list(PdfReader(io.BytesIO(content), strict=True).pages)


def pdf_alts(content: bytes) -> list[tuple[int, str]]:
    """Return the page and the alternative text of each picture that a PDF has tagged."""
    reader = PdfReader(io.BytesIO(content), strict=True)
    elements = [each.get_object() for each in reader.root_object["/StructTreeRoot"]["/K"]["/K"]]
    return [(reader.get_page_number(each["/Pg"]), each["/Alt"]) for each in elements if "/Alt" in each]


def frames_in(content: bytes) -> list[tuple[Image.Image, int]]:
    """Return each frame of a GIF at a quarter of its size, with its milliseconds."""
    with Image.open(io.BytesIO(content)) as film:
        assert film.size == (1280, 720)
        return [
            (each.convert("RGB").reduce(4), each.info["duration"]) for each in ImageSequence.Iterator(film)
        ]
