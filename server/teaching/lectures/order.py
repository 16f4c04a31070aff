"""Reads and writes the running order of a lecture; docs/lectures.md describes the format."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any, Protocol, cast

import yaml

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import UnreadableFile
from server.simulator.systems.versions import VERSION
from server.teaching.lectures.slides.items import Item, ItemKind
from server.teaching.lectures.slides.pdfs import PdfPages, check_page_count, read_pdf
from server.teaching.lessons.fields import Fields, Place, load
from server.teaching.lessons.loader import version_of

CALLED = "This running order"
"""The name of a visitor's running order in error messages."""
ORDER_BYTES_MAX = 48 * 1024
TOO_LARGE = f"it's larger than {ORDER_BYTES_MAX // 1024} KiB. Shorten its notes, or split the lecture."
OPENED_BYTES_MAX = 3 * ORDER_BYTES_MAX
"""The editor opens a larger file, because a draft that fits as JSON can be much longer as YAML."""
ENTRIES_MAX = 100
MINUTES_MAX = 600
TITLE_CHARACTERS_MAX = 170
"""The longest title or closing sentence that the wall has room for."""

NAMED = ("lesson", "question", "scenario", "story", "try")
"""Fields whose value is an id."""
WRITTEN = ("link", "compare", "playground", "end")
"""Fields whose value is an address or a sentence."""
OWN_SCENARIO = "scenario_file"
SHOWN = ("join", "playground", "compare", "end")
"""The values of `show`: items that need no value of their own."""
KINDS = (*NAMED, *WRITTEN, OWN_SCENARIO, "show", "slide", "poll", "pdf")


class Described(Protocol):
    """The title and minutes that an item has unless its entry gives others."""

    @property
    def title(self) -> str: ...
    @property
    def minutes(self) -> float: ...


Describe = Callable[[Item], Described]
"""Raises `CommandRefused` for an item that doesn't exist."""


@dataclass(frozen=True, slots=True)
class Entry:
    """One item of a running order, with what the lecturer adds to it."""

    item: Item
    title: str = ""
    minutes: float = 0
    notes: str = ""
    line: int = 1


@dataclass(frozen=True, slots=True)
class RunningOrder:
    """A lecture: what is shown, in which order, and for how long."""

    title: str
    minutes: float
    """How long the room is booked for."""
    entries: tuple[Entry, ...]
    about: str = ""
    terms: str = ""
    """Glossary terms, with commas between them. With these, the handout is a summary."""
    draft: str = ""
    """The id of the browser's draft that it comes from, if any. A file doesn't have it."""

    @property
    def planned_minutes(self) -> float:
        """The minutes of all entries together."""
        return round(sum(entry.minutes for entry in self.entries), 2)


def read_order(text: str, describe: Describe, file: str = CALLED) -> RunningOrder:
    """Return a running order whose items all exist, with every title and time filled in.

    Raises `CommandRefused` with the file's name, the line and what to change."""
    order = parse_order(text, file)
    if not order.entries:
        raise Place(file, 1).error("this list is empty. Add an item, such as `- lesson: lag`.", "order")
    entries = []
    for entry in order.entries:
        try:
            entries.append(completed(entry, describe))
        except CommandRefused as problem:
            raise Place(file, entry.line).error(str(problem)) from None
    order = replace(order, entries=tuple(entries))
    return replace(order, minutes=order.minutes or order.planned_minutes)


def completed(entry: Entry, describe: Describe) -> Entry:
    """Return an entry with its item's own title and minutes where it has none. Raises `CommandRefused`."""
    own = describe(entry.item)
    return replace(entry, title=entry.title or own.title, minutes=entry.minutes or own.minutes)


def parse_order(text: str, file: str = CALLED, bytes_max: int = ORDER_BYTES_MAX) -> RunningOrder:
    """Return a running order as it's written, whether or not its items exist. Raises `CommandRefused`."""
    if len(text.replace("\r\n", "\n").encode(errors="replace")) > bytes_max:  # A form adds the \r.
        raise UnreadableFile(file, TOO_LARGE)
    fields = load(text, file, 1, "")
    version_of(fields)
    if "order" not in fields:
        raise fields.error(None, "this isn't a lecture. A lecture lists what to show under `order`.")
    title = _short_text(fields, "title") or "Untitled lecture"
    about, minutes = fields.text("about", ""), _minutes(fields)
    is_text = isinstance(fields.take("terms"), str)
    terms = fields.text("terms", "") if is_text else ", ".join(fields.words("terms"))
    if isinstance(listed := fields.take("order"), list) and len(listed) > ENTRIES_MAX:
        raise fields.error("order", f"this has {len(listed):,} items, and the limit is {ENTRIES_MAX}.")
    items = fields.items("order")
    fields.end()
    entries = []
    for item, line in zip(items, getattr(items, "lines", ()), strict=True):
        if not isinstance(item, Fields):
            raise Place(file, line).error("say what kind of item this is, as in `- lesson: lag`.")
        entries.append(_entry(item))
    check_page_count(fields, (entry.item for entry in entries))
    return RunningOrder(title, minutes, tuple(entries), about, terms)


def _entry(fields: Fields) -> Entry:
    item = _item(fields)
    title, minutes, notes = _short_text(fields, "title"), _minutes(fields), fields.text("notes", "")
    fields.end()
    if item.text and item.kind in ("link", "scenario"):
        item = replace(item, title=title)
    return Entry(item, title, minutes, notes, fields.place.line)


def _item(fields: Fields) -> Item:
    kinds = [name for name in fields.values if name in KINDS]
    if not kinds:
        raise fields.error(None, f"say what this item shows, with one of: {', '.join(KINDS)}.")
    if len(kinds) > 1:
        raise fields.error(kinds[1], f"this item already has `{kinds[0]}`. Begin a new item with a dash.")
    (key,) = kinds
    kind = cast(ItemKind, key)
    if key == "show":
        return Item(cast(ItemKind, fields.choice(key, SHOWN, "")))
    if key == "pdf":
        return read_pdf(fields)
    if key == OWN_SCENARIO:
        text = fields.take(key)
        if not isinstance(text, str) or not text.strip():
            raise fields.error(key, f"write `{key}: |`, and the text of the file below it, indented.")
        return Item("scenario", text=text)
    if key == "slide":
        if fields.take(key) is None:  # YAML takes the heading in `slide: # Title` for a comment.
            raise fields.error(key, "write `slide: |`, and its Markdown below it, indented.")
        return Item(kind, text=fields.text(key, ""))
    if key == "poll":
        return _poll(fields)
    if key in WRITTEN:
        return Item(kind, text=_short_text(fields, key) if key == "end" else fields.text(key))
    if key == "try":
        return Item(kind, fields.text(key), text=fields.text("system", ""), votes=_listed(fields, "votes"))
    if key in ("scenario", "story"):
        return Item(kind, fields.text(key))
    name, _, step = fields.text(key).partition("/")
    steps = _listed(fields, "steps")
    if step and steps:
        raise fields.error("steps", f"name the steps in one place: remove /{step} after {name}.")
    return Item(kind, name, (step,) if step else steps, language=fields.optional_text("language"))


def _listed(fields: Fields, name: str) -> tuple[str, ...]:
    """Read a list of ids, or a text with commas between them."""
    is_text = isinstance(fields.take(name), str)
    ids = [each.strip() for each in fields.text(name).split(",")] if is_text else list(fields.words(name))
    fields.unique(name, ids)
    return tuple(ids)


def _poll(fields: Fields) -> Item:
    """Read a poll. Its values are checked when it's described, so that the editor keeps an unfinished one."""
    question, answer, why = (_one_line(fields.text(name, "")) for name in ("poll", "answer", "why"))
    if isinstance(fields.take("options"), str):
        raise fields.error("options", "write them as a list, as in `options: [Yes, No]`.")
    options = tuple(map(_one_line, fields.words("options")))
    return Item("poll", text=question, options=options, answer=_meant_option(answer, options), why=why)


def _meant_option(answer: str, options: tuple[str, ...]) -> str:
    """Return the option that an answer names by its words or its number. In doubt, return the answer."""
    if not answer or answer in options:
        return answer
    alike = [text for text in options if text.casefold().rstrip(".") == answer.casefold().rstrip(".")]
    if not any(text[0].isdecimal() for text in options):  # Among quantities, a number could mean either.
        alike += [text for number, text in enumerate(options, 1) if str(number) == answer]
    return alike[0] if len(alike) == 1 else answer


def _one_line(text: str) -> str:
    return " ".join(text.split())


def _short_text(fields: Fields, name: str) -> str:
    text = _one_line(fields.text(name, ""))
    if len(text) > TITLE_CHARACTERS_MAX:
        raise fields.error(name, f"this is too long. Shorten it to {TITLE_CHARACTERS_MAX} characters.")
    return text


def _minutes(fields: Fields) -> float:
    return _plain(fields.number("minutes", 0.5, MINUTES_MAX) or 0)


def _plain(number: float) -> float:
    return int(number) if number == int(number) else number


def fields_of(order: RunningOrder) -> dict[str, Any]:
    """Return the fields of a running order's file. As JSON, they're a valid file too."""
    head = {"version": VERSION, "title": order.title, "about": order.about, "minutes": order.minutes}
    return {
        **_given(head | {"terms": order.terms}),
        "order": [entry_fields(entry) for entry in order.entries],
    }


def entry_fields(entry: Entry) -> dict[str, Any]:
    """Return the fields of one item in a file."""
    item = entry.item
    key = OWN_SCENARIO if item.kind == "scenario" and item.text else item.kind
    value = item.name or item.text
    shown = {key: value} if value or key not in SHOWN else {"show": item.kind}
    poll = {"options": list(item.options), "answer": item.answer, "why": item.why}
    system = item.text if item.kind == "try" else ""
    rest: dict[str, Any] = {"system": system, "steps": list(item.steps), "votes": list(item.votes)}
    rest |= {"language": item.language, "title": entry.title}
    pages = PdfPages.of(item).fields() if item.kind == "pdf" else {}
    return shown | _given({**pages, **poll, **rest, "minutes": entry.minutes, "notes": entry.notes})


def _given(fields: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}


class _Writer(yaml.SafeDumper):
    """Writes a text of several lines as a block, and steps on one line, as an author would."""

    def represent_str(self, data: str) -> yaml.ScalarNode:
        # Readers disagree about unusual spaces and line breaks, unless they're escaped.
        is_odd = any(sign.isspace() and sign not in " \n" for sign in data)
        style = '"' if is_odd else "|" if "\n" in data else None
        return self.represent_scalar("tag:yaml.org,2002:str", data, style)

    def represent_list(self, data: Any) -> yaml.SequenceNode:
        is_flat = all(isinstance(each, str) for each in data)
        return self.represent_sequence("tag:yaml.org,2002:seq", data, is_flat)


_Writer.add_representer(str, _Writer.represent_str)
_Writer.add_multi_representer(str, _Writer.represent_str)  # A lesson's own title is a subclass.
_Writer.add_representer(list, _Writer.represent_list)


def write_order(order: RunningOrder) -> str:
    """Return a running order as YAML, the inverse of `parse_order`."""
    return yaml.dump(fields_of(order), Dumper=_Writer, sort_keys=False, allow_unicode=True, width=10_000)
