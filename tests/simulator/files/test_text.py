"""A text file is UTF-8, or UTF-16 with its byte order mark."""

from __future__ import annotations

import codecs
from pathlib import Path

import pytest

from server.simulator.cluster.commands import CommandRefused
from server.simulator.files.text import decode, load_text

TEXT = "title: José’s “Größe” – 5 µs\nseed: 1\n"


@pytest.mark.parametrize("line_end", ["\n", "\r\n", "\r"])
@pytest.mark.parametrize(
    ("encoding", "mark"),
    [("utf-8", ""), ("utf-8", "\ufeff"), ("utf-16-le", "\ufeff"), ("utf-16-be", "\ufeff")],
)
def test_unicode_is_read_with_any_line_end(encoding: str, mark: str, line_end: str) -> None:
    """Notepad and PowerShell save these."""
    text = f"{TEXT}about: 日本語 🙂\n"
    assert decode((mark + text.replace("\n", line_end)).encode(encoding), "a.yaml") == text


@pytest.mark.parametrize("text", [TEXT, "seed: 1\n"])
@pytest.mark.parametrize("encoding", ["utf-16-le", "utf-16-be", "utf-32", "utf-32-le", "utf-32-be"])
def test_utf_32_and_unmarked_utf_16_are_refused(encoding: str, text: str) -> None:
    with pytest.raises(CommandRefused, match=r"^a\.yaml.* Save the file as UTF-8"):
        decode(text.encode(encoding), "a.yaml")


def test_files_joined_on_windows_are_one_text() -> None:
    """`copy a+b` keeps each byte order mark and adds Ctrl-Z."""
    assert decode(codecs.BOM_UTF8 + b"a\r\n" + codecs.BOM_UTF8 + b"b\r\n\x1a", "a.yaml") == "a\nb\n"


@pytest.mark.parametrize(
    "title",
    [
        "José’s".encode("cp1252"),
        "Łódź".encode("cp1250"),
        "звон".encode("cp1251"),
        "リーダー".encode("shift_jis"),
        "José ".encode("cp1252") + "it’s".encode(),
    ],
)
def test_other_code_pages_are_refused_rather_than_garbled(title: bytes) -> None:
    """The message names the line and the cure."""
    with pytest.raises(CommandRefused, match=r"^a\.yaml, line 2: .* Save the file as UTF-8"):
        decode(b"seed: 1\r\ntitle: " + title + b"\r\n", "a.yaml")


@pytest.mark.parametrize(
    "content",
    [b"\x89PNG\xff\xfe", b"PK\x03\x04\x14\x00\xe9", b"\xff\xfe\x00", b"ab\0cd", b"{\\rtf1\\ansi a}"],
)
def test_what_is_not_plain_text_is_refused(content: bytes) -> None:
    """A picture, an archive, half a character, a zero byte, and TextEdit's rich text."""
    with pytest.raises(CommandRefused, match=r"^a\.yaml.*: this isn't a text file.* Save the file as UTF-8"):
        decode(content, "a.yaml")


def test_a_file_is_read_up_to_its_limit(tmp_path: Path) -> None:
    """One byte more is refused."""
    path = tmp_path / "a.yaml"
    path.write_bytes(b"a" * 2048)
    assert load_text(path, 2048) == "a" * 2048
    path.write_bytes(b"a" * 2049)
    with pytest.raises(CommandRefused, match=r"too large\. The limit is 2 KiB"):
        load_text(path, 2048)
