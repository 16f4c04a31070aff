"""Download slides and animations, and read the files as other programs do."""

from __future__ import annotations

import io
import posixpath
import zipfile
from typing import Any, NamedTuple
from xml.etree import ElementTree

from PIL import Image, ImageSequence
from playwright.sync_api import Locator, Page, expect
from pptx import Presentation
from pptx.enum.shapes import MSO_SHAPE_TYPE, PP_PLACEHOLDER
from pypdf import PdfReader

PATIENCE_MS = 300_000
SLOTS = ("lead", "title", "text")


class FileSlide(NamedTuple):
    """A slide of a PowerPoint file."""

    placeholders: dict[str, str]
    """The texts of its `SLOTS`."""
    words: str
    """All its texts, with those of options and tables, but without its number."""
    pictures: list[Any]
    notes: str
    links: list[str]
    tables: list[Any]
    is_numbered: bool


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


def check_package(content: bytes) -> None:
    """Fail on the faults that others report as causes of PowerPoint's repair prompt."""
    with zipfile.ZipFile(io.BytesIO(content)) as package:
        names = set(package.namelist())
        assert [name for name in names if name.endswith("/")] == []
        roots = {name: ElementTree.fromstring(package.read(name)) for name in names if "/media/" not in name}
    types = roots["[Content_Types].xml"]
    overrides = [each.attrib["PartName"][1:] for each in types.iterfind("{*}Override")]
    assert sorted(overrides) == sorted(
        name for name in names - {"[Content_Types].xml"} if name.endswith(".xml")
    )
    extensions = [each.attrib["Extension"] for each in types.iterfind("{*}Default")]
    assert sorted(extensions) == sorted({name.rpartition(".")[2] for name in names})
    targets = {
        name: {
            posixpath.normpath(posixpath.join(posixpath.dirname(name), "..", each.attrib["Target"]))
            for each in root
            if each.get("TargetMode") != "External"
        }
        for name, root in roots.items()
        if name.endswith(".rels")
    }
    assert set().union(*targets.values()) == names - {"[Content_Types].xml", *targets}
    slide_master, notes_master = (
        targets[f"ppt/{each}s/_rels/{each}1.xml.rels"] for each in ("slideMaster", "notesMaster")
    )
    assert slide_master & notes_master == set()
    for name, root in roots.items():
        ids = [each.get("id") for each in root.iterfind(".//{*}cNvPr")]
        assert len(ids) == len(set(ids)), name
        assert root.find(".//{*}buSzPct") is None, name
        assert all(len(each) or each.attrib for each in root.iterfind(".//{*}ln")), name
        assert not any("\n" in (each.text or "") for each in root.iterfind(".//{*}t")), name
    presentation = roots["ppt/presentation.xml"]
    slide_ids = [each.get("id") for each in presentation.iterfind("{*}sldIdLst/{*}sldId")]
    assert [each.get("id") for each in presentation.iterfind(".//{*}section//{*}sldId")] in ([], slide_ids)


def slides_in(content: bytes) -> list[FileSlide]:
    """Read a PowerPoint file, which must be a sound package, and 16:9."""
    check_package(content)
    deck = Presentation(io.BytesIO(content))
    kinds = {each.placeholder_format.type for each in deck.slide_master.placeholders}
    assert kinds == {PP_PLACEHOLDER.TITLE, PP_PLACEHOLDER.BODY, PP_PLACEHOLDER.SLIDE_NUMBER}
    assert deck.slide_width * 9 == deck.slide_height * 16
    slides = []
    for slide in deck.slides:
        laid_out = {each.placeholder_format.idx for each in slide.slide_layout.placeholders}
        assert {each.placeholder_format.idx for each in slide.placeholders} <= laid_out
        texts = {each.name: each.text_frame.text for each in slide.placeholders if each.name in SLOTS}
        assert texts.get("title") == (slide.shapes.title and slide.shapes.title.text)
        slides.append(
            FileSlide(
                texts,
                "".join(slide.element.xpath(".//a:r/a:t/text()")),
                [each for each in slide.shapes if each.shape_type == MSO_SHAPE_TYPE.PICTURE],
                slide.notes_slide.notes_text_frame.text,
                [each.target_ref for each in slide.part.rels.values() if each.is_external],
                [each.table for each in slide.shapes if each.has_table],
                bool(slide.element.xpath(".//a:fld[@type='slidenum']")),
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


def bookmarks_in(content: bytes) -> list[tuple[int | None, str]]:
    """Return the page and the title of each of a PDF's bookmarks."""
    reader = PdfReader(io.BytesIO(content), strict=True)
    marks: list[Any] = reader.outline
    return [(reader.get_destination_page_number(each), each.title) for each in marks]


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
