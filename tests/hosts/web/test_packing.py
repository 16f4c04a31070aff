"""A static site gets all the code that it imports, and none of the server's own."""

from __future__ import annotations

import re

from server.hosts.web import packing
from tests.support.serving import ROOT


def test_every_part_that_is_left_out_exists() -> None:
    """A stale name would silently pack that part again."""
    assert [name for name in packing.NOT_PACKED if not (ROOT / "server" / name).exists()] == []


def test_packed_code_imports_no_part_that_is_left_out() -> None:
    packed = {name: text.decode() for name, text in packing.sources() if name.startswith("server/")}
    assert {"server/lab.py", "server/hosts/__init__.py", "server/hosts/in_browser/engine.py"} <= packed.keys()
    assert "server/hosts/web/app.py" not in packed
    modules = "|".join(f"server.{name}".removesuffix(".py").replace("/", ".") for name in packing.NOT_PACKED)
    assert [name for name, text in packed.items() if re.search(rf"(?m)^from ({modules})\b", text)] == []
