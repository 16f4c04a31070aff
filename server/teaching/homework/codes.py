"""A homework's code, a student's personal code and the teacher's secret."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable

from server.teaching.homework.requests import HomeworkRefused
from server.teaching.lectures.hall import LETTERS

CODE_LENGTH = 6
KEY_LENGTH = 12
"""A personal code has 59 random bits."""
SECRET_LENGTH = 26
"""The teacher's secret has 128."""


def new_code(choose: Callable[[str], str], length: int) -> str:
    """Return a random code or secret."""
    return "".join(choose(LETTERS) for _ in range(length))


def homework_code(typed: str) -> str:
    """Return a homework's code, however it was typed. Raises `HomeworkRefused` if it can't be one."""
    return _read(typed, CODE_LENGTH, "a homework's code")


def personal_code(typed: str) -> str:
    """Return a personal code, however it was typed. Raises `HomeworkRefused` if it can't be one."""
    return _read(typed, KEY_LENGTH, "a personal code")


def _read(typed: str, length: int, called: str) -> str:
    code = re.sub(r"[\s-]", "", typed).upper()
    if len(code) != length or set(code) - set(LETTERS):
        says = f"That isn't {called}, which has {length} letters and digits, and never 0, O, 1, I or L."
        raise HomeworkRefused("gone", says)
    return code


def digest(code: str, secret: str) -> str:
    """Return what the store keeps of a personal code or a secret."""
    return hashlib.sha256(f"{code} {secret}".encode()).hexdigest()
