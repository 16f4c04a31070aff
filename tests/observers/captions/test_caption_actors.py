"""A caption's `actor` is whoever acts in its sentence."""

import re
from random import Random

import pytest

from server.observers.captions.cues import remaining
from tests.support.walks import CLUSTERS, new_run, statements

pytestmark = pytest.mark.slow

_OTHERS = {"The controller": "controller", "The index": "index"}
_NAMES = r"((?:[A-I]|S\d)(?:(?:, | and )(?:[A-I]|S\d))*)\b"


def _subjects(text: str) -> list[str | None] | None:
    """Return who may be a caption's actor, or None if its words don't tell."""
    if text.startswith(("The network", "A rolling restart", "The rolling restart")):
        return [None]
    if ", so the ISR" in text:
        return ["controller"]
    if found := re.match(r"Client (\d)", text) or re.search(r", so ([A-I]) (?:says|backs|changes)", text):
        return [found[1]]
    if "OK has to wait" in text or "resync" in text:
        return None  # It names a follower, but may stand at the leader that acts on that.
    if found := re.match(_NAMES, text):
        return [*re.split(", | and ", found[1])]
    return next(([address] for words, address in _OTHERS.items() if text.startswith(words)), None)


@pytest.mark.parametrize("cluster", CLUSTERS)
def test_the_actor_is_the_subject(cluster):
    actors = set()
    for seed in range(2):
        run = new_run(cluster, seed)
        for _ in statements(run, cluster, Random(f"{cluster}/{seed}")):
            actors |= {(cue["text"], cue["actor"]) for cue in remaining(run.state["moment"], -1)}
    judged = [(text, actor, subjects) for text, actor in actors if (subjects := _subjects(text))]
    assert len(judged) > 5
    assert [(text, actor) for text, actor, subjects in judged if actor not in subjects] == []
