"""A new preset shows only its family's general terms, never the words of another product."""

from __future__ import annotations

import json
from pathlib import Path

from server.observers.language.help import help_text
from server.simulator.cluster.families import FAMILIES
from server.simulator.systems import SYSTEMS
from tests.support.bare_presets import PRODUCT_WORDS, bare_presets, play_randomly


def everything_shown(system: str) -> str:
    """Return a random run's steps, refusals, evidence and explanations, and the system's help."""
    run, states, refusals = play_randomly(system)
    steps = run.take_steps()
    shown = [states[-1], steps, refusals, help_text(system), *map(run.evidence, run.judges.verdicts())]
    shown += [run.why(None, line["operation"]) for line in run.ledger()]
    shown += [run.why(step["sequence"]) for step in steps if step["text"]]
    return json.dumps(shown, ensure_ascii=False)


def test_a_bare_preset_shows_no_other_products_words(tmp_path: Path) -> None:
    with bare_presets(tmp_path) as names:
        assert {SYSTEMS[name].defaults.family.name for name in names} == set(FAMILIES)
        shown = {name: everything_shown(name) for name in names}
    found = {name: sorted(set(PRODUCT_WORDS.findall(text))) for name, text in shown.items()}
    assert found == {name: [] for name in shown}
    assert "a duplicate-key error" in shown["bare-writable"]
    assert "fully acknowledged writes" in shown["bare-refusing"]


def test_a_shipped_preset_names_errors_as_its_product_does() -> None:
    shown = everything_shown("kafka") + everything_shown("mysql")
    assert {"NOT_LEADER_OR_FOLLOWER", "acks=all", "error 1062"} <= {
        phrase for each in SYSTEMS.values() for phrase in each.phrases.values() if phrase in shown
    }
    assert [old for each in SYSTEMS.values() for old in each.phrases if old in shown] == []
