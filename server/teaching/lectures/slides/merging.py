"""Merges the steps of a busy run, so that its recording grows with its length and not with its traffic."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from server.observers.view.document import Patch
from server.runs.run.frames import StepFrame
from server.work import Work

_REPLACED: dict[Any, Any] = {}
"""Marks a place in the state that a later patch sets or deletes."""


def merged(steps: Sequence[StepFrame]) -> Work[StepFrame]:
    """Return one step with the same effect as several, without the patches that later ones overwrite."""
    later: dict[Any, Any] = {}
    kept: list[Patch] = []
    for step in reversed(steps):
        kept += (patch for patch in reversed(step["patches"]) if _survives(patch, later))
        yield
    return {**steps[-1], "patches": kept[::-1], "cause": None, "text": None, "tone": None}


def _survives(patch: Patch, later: dict[Any, Any]) -> bool:
    """Return whether a patch still has an effect, and add its place to the tree of later patches."""
    kind, (*parents, last) = patch[:2]
    for key in parents:
        later = later.setdefault(key, {})
        if later is _REPLACED:
            return False
    if later.get(last) is _REPLACED:
        return False
    # After a change to a list, an index may mean another item.
    later[last] = _REPLACED if kind in "=-" else {}
    return True
