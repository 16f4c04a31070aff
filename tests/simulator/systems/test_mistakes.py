"""Somebody who adds a setting, a preset or a family is told what's missing."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from server.simulator.cluster import families
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SETTINGS, Setting, Settings, check_table
from server.simulator.systems import loader


def test_a_setting_needs_its_row_and_its_field() -> None:
    rows = list(SETTINGS.values())
    with pytest.raises(TypeError, match=r"The setting up-after has no field\. Add up_after_us with"):
        check_table([*rows, Setting("up-after", "up_after_us", "time", "How long a sentinel waits.")])
    with pytest.raises(TypeError, match=r"Settings\.nodes has no row"):
        check_table(rows[1:])


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        (r"^order = .*", "", "the preset needs the key order."),
        (r"^title = .*", "", "the preset needs the key title."),
        (r"^title =", "titel =", "the preset can't have the key titel. Keys: name, title,"),
        (r"^source = .*", "", "[parameters.acks] needs the key source."),
        (r"^kind = .*", 'kind = "list"', "[parameters.acks] needs the key kind, with one of choice,"),
        (r"^protocol =", "protokol =", "[settings] names the setting protokol, which doesn't exist."),
        (r"^title =", "title", "Expected '=' after a key"),
    ],
)
def test_a_preset_s_mistake_names_the_file_and_the_key(tmp_path: Path, old: str, new: str, says: str) -> None:
    path, text = tmp_path / "mine.toml", (loader.FOLDER / "kafka.toml").read_text("utf-8")
    path.write_text(re.sub(f"(?m){old}", new, text), "utf-8")
    with pytest.raises(loader.BadPreset, match=re.escape(f"mine.toml: {says}")):
        loader._load(path)


def test_two_families_of_a_protocol_exclude_each_other(monkeypatch: pytest.MonkeyPatch) -> None:
    """A new family needs nothing but its row for that."""
    mine = replace(families.FAMILIES["primary"], name="mine", chosen_by="auto-rewind")
    monkeypatch.setitem(families._VARIANTS, "primary", [*families._VARIANTS["primary"], mine])
    primary = Settings(protocol="primary", failover="manual")
    assert primary.changed("auto-rewind", True).family is mine
    for name, value in (("auto-rewind", True), ("transaction-ids", SETTINGS["transaction-ids"].choices[1])):
        with pytest.raises(CommandRefused, match=f"A run can have streaming or {name}, but not both"):
            primary.with_values({"streaming": True, name: value})
