"""Small PDFs that tests write for themselves, and a lecturer's ways of handling one."""

from __future__ import annotations

from collections.abc import Sequence

from playwright.sync_api import Locator, Page, expect

HELVETICA = "/Subtype /Type1 /BaseFont /Helvetica"
LOCK = f"/ID [<00> <00>] /Encrypt << /Filter /Standard /V 1 /R 2 /P -4 /O <{'ab' * 32}> /U <{'cd' * 32}> >>"
"""The end of a file that no password opens."""
RED = """(canvas) => {
  const copy = new OffscreenCanvas(3, 3).getContext('2d');
  copy.drawImage(canvas, 0, 0);
  return copy.getImageData(2, 2, 1, 1).data[0];
}"""
LONG_MS = 60_000


def written(contents: Sequence[str], font: str = HELVETICA, trailer: str = "") -> bytes:
    """Return a PDF with a page for each content stream. It doesn't embed its font, `/F`."""
    kids = " ".join(f"{3 + 2 * place} 0 R" for place in range(len(contents)))
    shared = f"/MediaBox [0 0 640 360] /Resources << /Font << /F << /Type /Font {font} >> >> >>"
    objects = [
        "<< /Type /Catalog /Pages 2 0 R /Lang (en-GB) >>",
        f"<< /Type /Pages /Count {len(contents)} /Kids [{kids}] {shared} >>",
    ]
    for content in contents:
        objects.append(f"<< /Type /Page /Parent 2 0 R /Contents {len(objects) + 2} 0 R >>")
        objects.append(f"<< /Length {len(content)} >>\nstream\n{content}\nendstream")
    text, table = "%PDF-1.4\n", f"xref\n0 {len(objects) + 1}\n0000000000 65535 f \n"
    for number, each in enumerate(objects, 1):
        table += f"{len(text):010} 00000 n \n"
        text += f"{number} 0 obj\n{each}\nendobj\n"
    end = f"trailer\n<< /Size {len(objects) + 1} /Root 1 0 R {trailer} >>\nstartxref\n{len(text)}\n%%EOF\n"
    return (text + table + end).encode("ascii")


def numbered(count: int, word: str = "Slide", trailer: str = "") -> bytes:
    """Return a PDF whose pages say `Slide 1` and so on. Each has its number as its background's red."""
    page = "{:.5f} 0.8 1 rg 0 0 640 360 re f 0 g BT /F 60 Tf 60 160 Td ({} {}) Tj ET"
    return written([page.format(at / 255, word, at) for at in range(1, count + 1)], trailer=trailer)


def choose(page: Page, button: str, content: bytes, name: str = "talk.pdf") -> None:
    """Press a button that asks for a file, and give it one."""
    with page.expect_file_chooser() as chooser:
        page.get_by_role("button", name=button, exact=True).click()
    chooser.value.set_files({"name": name, "mimeType": "application/pdf", "buffer": content})


def open_pdf(page: Page, content: bytes, name: str = "talk.pdf") -> None:
    """Open a PDF in the editor, and wait for its item."""
    choose(page, "Open a PDF", content, name)
    expect(page.locator("#entries [aria-current] .entry-title")).to_contain_text(
        f"{name}, page", timeout=LONG_MS
    )


def expect_page(host: Locator, number: int, word: str = "Slide") -> None:
    """Wait until a wall, or a small copy of one, has both the words and the colour of a numbered page."""
    expect(host.locator(".wall-pdf:visible p")).to_have_text(f"{word} {number}", timeout=LONG_MS)
    assert host.locator(".wall-pdf canvas:visible").evaluate(RED) == number


def click_on(page: Page, key: str = "PageDown") -> None:
    """Press a clicker's key on the wall: once, or near a vote until it no longer counts as a double press."""
    place = "({ dataset: { itemsLeft, slide, phase } }) => `${itemsLeft} ${slide} ${phase}`"
    page.wait_for_function(
        f"""(given) => {{
          const [key, before, isPressed] = given;
          const wall = document.querySelector(".wall");
          if (wall.ariaBusy) return false;
          if (({place})(wall) !== before) return true;
          const isGuarded = /ask|run|result/.test(wall.dataset.kind) || wall.dataset.slide === "left-out";
          if (isPressed && !isGuarded) return false;
          given[2] = true;
          dispatchEvent(new KeyboardEvent("keydown", {{ key }}));
        }}""",
        arg=[key, page.locator(".wall").evaluate(place)],
        polling=250,
        timeout=LONG_MS,
    )
