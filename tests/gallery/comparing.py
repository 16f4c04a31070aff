"""Compare two descriptions from `drawing.js`, allowing for the ways in which browsers round."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Sequence

TOLERANCE = 2
"""How far a position may be off in pixels, or a colour's channel out of 255."""
COLOUR = re.compile(r"#([0-9a-f]{6,8})")
WIDTH = re.compile(r"([\d.]+)px")


def parse(line: str) -> tuple[tuple[object, ...], list[float]]:
    """Split a line into what must be equal, and the numbers that must be close."""
    place, paint, *words = line.split(" | ", 2)
    shape, *pixels = place.split()
    numbers = [
        *map(float, pixels),
        *bytes.fromhex("".join(COLOUR.findall(paint))),
        *(10 * float(width) for width in WIDTH.findall(paint)),  # A stroke is held to tenths of a pixel.
    ]
    return (shape, WIDTH.sub("", COLOUR.sub("", paint)), *words, len(numbers)), numbers


def differences(expected: Sequence[str], drawn: Sequence[str]) -> list[str]:
    """Return the lines that are missing, after `-`, and those that are new, after `+`.

    Their order doesn't count: a diagram reuses its elements, so it depends on which frames were painted."""
    alike = defaultdict(list)
    for position, (kind, numbers) in enumerate(map(parse, drawn)):
        alike[kind].append((position, numbers))
    partners: dict[int, str] = {}

    def pair(line: str, tried: set[int]) -> bool:
        """Find a line a partner, if need be by moving a close neighbour to another one."""
        kind, numbers = parse(line)
        for position, others in alike[kind]:
            if position in tried or any(abs(a - b) > TOLERANCE for a, b in zip(numbers, others, strict=True)):
                continue
            tried.add(position)
            if position not in partners or pair(partners[position], tried):
                partners[position] = line
                return True
        return False

    missing = [f"- {line}" for line in expected if not pair(line, set())]
    return missing + [f"+ {line}" for position, line in enumerate(drawn) if position not in partners]
