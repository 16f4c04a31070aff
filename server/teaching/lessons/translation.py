"""Translates lessons with overlays: files that replace the texts of an English lesson, and nothing else.

An overlay (`lessons/de/01-one-writer.yaml`) lists each text by a stable id, with a digest of the English text
that was translated. If a text is missing, or the English has changed since, the English is shown. Ids and
measurements always come from the English file, so a translator can't break them.
"""

from __future__ import annotations

import hashlib
import json
import re
from collections.abc import Mapping
from dataclasses import dataclass, replace
from pathlib import Path

from server.teaching.lessons.blocks.block import WRITTEN, Translate, TranslatedText
from server.teaching.lessons.fields import Place, load
from server.teaching.lessons.loader import read_text, version_of
from server.teaching.lessons.records import Lesson, Step

LOCALE = re.compile(r"[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2})?")
"""Language codes, which are also the names of overlay folders: de, pt-BR, zh-Hant."""
BASE = "en"
"""The language of the lesson files."""
NAMES = {
    "ar": "العربية", "cs": "Čeština", "da": "Dansk", "de": "Deutsch", "es": "Español", "fa": "فارسی",
    "fi": "Suomi", "fr": "Français", "hi": "हिन्दी", "it": "Italiano", "ja": "日本語", "ko": "한국어",
    "nl": "Nederlands", "pl": "Polski", "pt": "Português", "pt-BR": "Português (Brasil)", "ru": "Русский",
    "sv": "Svenska", "tr": "Türkçe", "uk": "Українська", "vi": "Tiếng Việt", "zh-Hans": "简体中文",
    "zh-Hant": "繁體中文", BASE: "English",
}  # fmt: skip
"""Languages by code, each in its own language. Any other language is shown as its code."""


def name_of(language: str) -> str:
    """Return a language's name in that language, or its code if the name isn't known."""
    return NAMES.get(language, language)


@dataclass(frozen=True, slots=True)
class Translation:
    """One text of an overlay."""

    base: str
    """A digest of the English text that was translated."""
    text: str
    """The translation; empty if it hasn't been written yet."""
    line: int


@dataclass(frozen=True, slots=True)
class Overlay:
    """The texts of one lesson in one language."""

    language: str
    lesson: str
    file: str
    """Its name in messages: `de/01-one-writer.yaml`."""
    texts: Mapping[str, Translation]
    revision: str
    """A digest of the file."""


@dataclass(frozen=True, slots=True)
class Gaps:
    """Ids of texts for which an overlay doesn't match its lesson."""

    missing: tuple[str, ...]
    unknown: tuple[str, ...]
    stale: tuple[str, ...]

    def __bool__(self) -> bool:
        return bool(self.missing or self.unknown or self.stale)


# --- the texts of a lesson -----------------------------------------------------------------------


def translated(lesson: Lesson, translate: Translate) -> Lesson:
    """Return the lesson with every text replaced by `translate`. This alone decides which texts there are."""
    return replace(
        lesson,
        title=translate("title", lesson.title),
        goal=translate("goal", lesson.goal),
        keep=None if lesson.keep is None else translate("keep", lesson.keep),
        question=None if lesson.question is None else translate("question", lesson.question),
        steps=tuple(_step(step, translate) for step in lesson.steps),
    )


def _step(step: Step, translate: Translate) -> Step:
    title = translate(f"step.{step.id}.title", step.title)
    counts: dict[str, int] = {}
    blocks = []
    for block in step.blocks:
        kind = type(block).__name__.lower()
        counts[kind] = counts.get(kind, 0) + 1
        blocks.append(block.translated(translate, f"step.{step.id}.{kind}.{counts[kind]}"))
    return replace(step, title=title, blocks=tuple(blocks))


def texts_of(lesson: Lesson) -> dict[str, str]:
    """Return every text of a lesson by id, in the order of the file."""
    found: dict[str, str] = {}

    def note(key: str, text: str) -> str:
        found[key] = text
        return text

    translated(lesson, note)
    return found


def digest(text: str) -> str:
    """Return a digest that changes with the text, but not with its line breaks."""
    return hashlib.sha256(" ".join(text.split()).encode()).hexdigest()[:10]


# --- overlays ------------------------------------------------------------------------------------


def load_overlay(path: Path, language: str) -> Overlay:
    """Read an overlay. Raises `LessonError`."""
    text = read_text(path)
    file = f"{language}/{path.name}"
    fields = load(text, file, 1, "")
    version_of(fields)
    if not LOCALE.fullmatch(language) or language == BASE:
        raise Place(file, 1).error(
            f"can't translate into {language!r}: use a language code such as de or pt-BR."
        )
    lesson = fields.identifier("lesson")
    rows = fields.mapping("texts")
    found: dict[str, Translation] = {}
    for key in rows.values if rows is not None else ():
        row = rows.mapping(key) if rows is not None else None
        if row is None:
            continue
        found[key] = Translation(row.text("base"), row.text("text", ""), row.place.line)
        row.end()
    fields.end()
    revision = hashlib.sha256(text.encode()).hexdigest()[:16]
    return Overlay(language, lesson, file, found, revision)


def lay(lesson: Lesson, overlay: Overlay) -> Lesson:
    """Return the translated lesson. Missing and stale texts stay English."""

    def translate(key: str, text: str) -> str:
        row = overlay.texts.get(key)
        if row is None or not row.text or row.base != digest(text):
            return text
        return TranslatedText(row.text, overlay.language)

    revision = hashlib.sha256(f"{lesson.revision} {overlay.revision}".encode()).hexdigest()[:16]
    return replace(translated(lesson, translate), language=overlay.language, revision=revision)


def gaps(lesson: Lesson, overlay: Overlay) -> Gaps:
    """Return the ids of missing, unknown and stale texts."""
    base = texts_of(lesson)
    rows = overlay.texts
    return Gaps(
        missing=tuple(key for key in base if key not in rows or not rows[key].text),
        unknown=tuple(key for key in rows if key not in base),
        stale=tuple(
            key
            for key, text in base.items()
            if key in rows and rows[key].text and rows[key].base != digest(text)
        ),
    )


def plain_texts(value: object) -> list[str]:
    """Return the texts in a translated page's JSON that are still English, each once."""
    found: dict[str, None] = {}

    def look(each: object, is_text: bool) -> None:
        if isinstance(each, dict):
            for name, item in each.items():
                look(item, name in WRITTEN)
        elif isinstance(each, list | tuple):
            for item in each:
                look(item, is_text)
        elif is_text and each and isinstance(each, str) and not isinstance(each, TranslatedText):
            found[each] = None

    look(value, False)
    return list(found)


# --- for translators -----------------------------------------------------------------------------


def skeleton(lesson: Lesson, language: str, before: Overlay | None = None) -> str:
    """Return an overlay for a translator to fill in, with the English of each text as a comment.

    Existing translations are kept. Stale ones keep their old digest until the translator updates them."""
    rows = dict(before.texts) if before is not None else {}
    base = texts_of(lesson)
    parts = [
        f"# The texts of {lesson.file}: {name_of(language)}. `base` is a digest of the English text in the\n"
        "# comment above it. An empty text is shown in English.\n"
        f"lesson: {lesson.id}\ntexts:\n"
    ]
    for key, text in base.items():
        row = rows.get(key)
        is_stale = row is not None and bool(row.text) and row.base != digest(text)
        mark = f"  # The English has changed: update the text, then set base to {json.dumps(digest(text))}\n"
        shown = row.base if row is not None and is_stale else digest(text)
        parts.append(
            f"\n{_comment(text)}{mark if is_stale else ''}{_entry(key, shown, row.text if row else '')}"
        )
    for key, row in rows.items():
        if key not in base:
            parts.append(f"\n  # This text is no longer in the lesson.\n{_entry(key, row.base, row.text)}")
    return "".join(parts)


def _comment(text: str) -> str:
    return "".join(f"  # {line}".rstrip() + "\n" for line in text.splitlines())


def _entry(key: str, base: str, text: str) -> str:
    if "\n" in text:
        lines = "".join(f"      {line}".rstrip() + "\n" for line in text.splitlines())
        return f"  {key}:\n    base: {json.dumps(base)}\n    text: |\n{lines}"
    return f"  {key}:\n    base: {json.dumps(base)}\n    text: {json.dumps(text, ensure_ascii=False)}\n"
