"""Pages of a lecturer's own PDF. The file stays in their browser, so all we know is its name and digest."""

from __future__ import annotations

import re
from collections.abc import Iterable
from typing import NamedTuple

from server.teaching.lectures.slides.clips import Clips
from server.teaching.lectures.slides.deck import Deck, Draft
from server.teaching.lectures.slides.items import Item
from server.teaching.lectures.slides.schema import PdfFile, PdfPage
from server.teaching.lessons.fields import Fields

PAGES_MAX = 1_000
"""Pages of one file, and of all the files in a lecture."""
NAME_CHARACTERS_MAX = 120
DIGEST_DIGITS = 16
MINUTES_MAX = 600


class PdfPages(NamedTuple):
    """The pages that an item shows. They're numbered from 1, whatever is printed on them."""

    name: str
    digest: str
    """The first digits of the file's SHA-256."""
    first: int
    last: int

    @classmethod
    def of(cls, item: Item) -> PdfPages:
        """Return the pages of an item that `read_pdf` has made."""
        digest, first, last = item.text.split()
        return cls(item.name, digest, int(first), int(last))

    @property
    def numbers(self) -> range:
        """The number of each page."""
        return range(self.first, self.last + 1)

    @property
    def title(self) -> str:
        """The item's own title."""
        pages = f"page {self.first}" if self.first == self.last else f"pages {self.first}–{self.last}"
        return f"{self.name}, {pages}"

    @property
    def minutes(self) -> int:
        """A minute for each page."""
        return min(MINUTES_MAX, len(self.numbers))

    def fields(self) -> dict[str, str | int]:
        """Return the item's fields in a running order."""
        pages = self.first if self.first == self.last else f"{self.first}-{self.last}"
        return {"pdf": self.name, "digest": self.digest, "pages": pages}


def read_pdf(fields: Fields) -> Item:
    """Return the item that has the field `pdf`. Raises `CommandRefused`."""
    name = " ".join(fields.text("pdf").split())
    if len(name) > NAME_CHARACTERS_MAX:
        raise fields.error("pdf", f"this name is too long. Shorten it to {NAME_CHARACTERS_MAX} characters.")
    digest = fields.text("digest", "").lower()
    if not re.fullmatch(f"[0-9a-f]{{{DIGEST_DIGITS},64}}", digest):
        says = f"give the file's SHA-256, or its first {DIGEST_DIGITS} digits. The editor does that for you."
        raise fields.error("digest", says)
    found = re.fullmatch(r"([0-9]{1,9})(?: *[-–] *([0-9]{1,9}))?", fields.text("pages", ""))
    first, last = (int(found[1]), int(found[2] or found[1])) if found else (0, 0)
    if not 1 <= first <= last:
        raise fields.error("pages", "name one page or a range, such as 7 or 1-12. The first page is 1.")
    if last > PAGES_MAX:
        raise fields.error("pages", f"a PDF can have at most {PAGES_MAX:,} pages.")
    return Item("pdf", name, text=f"{digest[:DIGEST_DIGITS]} {first} {last}")


def check_page_count(fields: Fields, items: Iterable[Item]) -> None:
    """Raise `CommandRefused` if a running order shows too many pages: its console lists each of them."""
    count = sum(len(each.numbers) for each in _pages_in(items))
    if count > PAGES_MAX:
        raise fields.error("order", f"this has {count:,} pages of PDFs, and the limit is {PAGES_MAX:,}.")


def files_of(items: Iterable[Item]) -> list[PdfFile]:
    """Return each file that some items need, once."""
    names = {each.digest: each.name for each in _pages_in(items)}
    return [{"name": name, "digest": digest} for digest, name in names.items()]


def _pages_in(items: Iterable[Item]) -> list[PdfPages]:
    return [PdfPages.of(item) for item in items if item.kind == "pdf"]


def pdf_deck(clips: Clips, pages: PdfPages) -> Deck:
    """Return a slide for each page. Each is a step too, so that the console can go to it."""
    name, digest, first, last = pages
    drafts = []
    for number in pages.numbers:
        page: PdfPage = {"name": name, "digest": digest, "page": number, "first": first, "last": last}
        title = f"Page {number}"
        # On paper, the first slide stands for all of them.
        draft = Draft(f"page-{number}", "pdf", title, {"title": title, "pdf": page})
        draft.paper = "text" if number == first else "nothing"
        drafts.append(draft)
    return Deck(clips, pages.title, drafts, {each.id: each.press for each in drafts})
