"""Reads the address of a frame that another site embeds."""

from __future__ import annotations

from server.runs.sharing.exchange import open_link
from server.simulator.cluster.commands import CommandRefused

STARTS = ("visible", "paused")
"""When a frame starts to play: once it's on screen, or when the reader presses *Play*."""
SIZES = ("desk", "wall")
"""The size of a frame's print: for one reader, or for a hall."""
FRAME_FIELDS = ("theme=", "start=", "size=", "keys=")
"""Fields of a frame's address that set up the frame and not its run."""


def run_link(query: str) -> str:
    """Return a frame's query without the fields that set up the frame. It has no card for a recipe."""
    ignored = (*FRAME_FIELDS, "recipe=")
    return "&".join(part for part in query.split("&") if part and not part.startswith(ignored))


def read_start(start: str) -> str:
    """Return when a frame starts to play, one of `STARTS`. Raises `CommandRefused` for anything else."""
    return _read_choice("start", start, STARTS)


def read_size(size: str) -> str:
    """Return the size of a frame's print, one of `SIZES`. Raises `CommandRefused` for anything else."""
    return _read_choice("size", size, SIZES)


def _read_choice(field: str, value: str, choices: tuple[str, ...]) -> str:
    if value not in choices:
        known = " or ".join(f"{field}={each}" for each in choices)
        raise CommandRefused(
            f"This frame's address has {field}={value[:40]}, which isn't valid. Use {known}."
        )
    return value


def read_look_us(query: str) -> int | None:
    """Return the moment at which an embedded scenario is paused, if the query names one (`look=`).

    The time is written as in a link. Raises `CommandRefused` if it isn't valid."""
    look = next((part for part in query.split("&") if part.startswith("look=")), None)
    return None if look is None else open_link(f"v=1&{look}")[1]
