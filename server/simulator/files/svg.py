"""Reads an SVG's size, and makes it safe to publish. The engine of a site doesn't have this module."""

from __future__ import annotations

import base64
from html import escape
from xml.parsers import expat

_NAMESPACE = "http://www.w3.org/2000/svg"


def root_of(content: bytes) -> dict[str, str] | None:
    """Return the attributes of an SVG's outermost element, or None if it isn't a whole SVG."""
    elements: list[tuple[str, dict[str, str]]] = []
    parser = expat.ParserCreate(namespace_separator=" ")

    def keep_first(name: str, attributes: dict[str, str]) -> None:
        elements.append((name, attributes))
        parser.StartElementHandler = None

    parser.StartElementHandler = keep_first
    try:
        parser.Parse(content, True)
    except (expat.ExpatError, LookupError, ValueError):  # The last two are for an unknown encoding.
        return None
    return elements[0][1] if elements[0][0] == f"{_NAMESPACE} svg" else None


def inert_svg(content: bytes) -> bytes:
    """Return an SVG of the same size that shows another as an image.

    A browser runs no script in an image, and loads nothing for it (SVG 2 §2.2.6). So this is safe to open
    in a tab of its own, even from a host that sends no Content-Security-Policy."""
    root = root_of(content) or {}
    size: dict[str, str] = {name: root[name] for name in ("width", "height") if name in root}
    if len(box := root.get("viewBox", "").replace(",", " ").split()) == 4:
        size["viewBox"] = f"0 0 {box[2]} {box[3]}"
    attributes = "".join(f' {name}="{escape(value)}"' for name, value in size.items())
    source = f"data:image/svg+xml;base64,{base64.b64encode(content).decode()}"
    image = f'<image width="100%" height="100%" href="{source}"/>'
    return f'<svg xmlns="{_NAMESPACE}"{attributes}>{image}</svg>'.encode()
