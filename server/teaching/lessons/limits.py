"""The commands that a task allows, and the controls that a step hides.

`allow`, `forbid`, `lock` and `only` list the first words of commands: `kill`, or `set replication`, which
leaves the other settings free. Lines are normalised first, so another spelling can't get around a limit.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Any

from server.observers.language import parse, print_command
from server.observers.language.settings import general_name
from server.simulator.cluster.commands import CommandRefused, region_named
from server.teaching.lessons.blocks.scene import Setup
from server.teaching.lessons.blocks.task import Task


def refusal(task: Task, text: str) -> str | None:
    """Return the word in `text` that the task refuses, or `None` if it allows the command."""
    if task.is_impossible and _has_own_policy(text) and refusal(task, "set replication async"):
        return "another replication policy"
    return _outside(text, task.forbid, task.allow)


def _has_own_policy(text: str) -> bool:
    """Return whether it's a write such as `write x 1 as async`, which gets around the setting."""
    try:
        return bool(getattr(parse(text), "replication", None))
    except CommandRefused:
        return False


def locked(setup: Setup | None, text: str) -> str | None:
    """Return the word in `text` whose controls the step hides, or `None` if the command is available."""
    return None if setup is None else _outside(text, setup.lock, setup.only)


def _outside(text: str, barred: Sequence[str], open_to: Sequence[str] | None) -> str | None:
    """Return the words that make `text` off limits, or `None` if it's allowed."""
    for line in single_commands(text):
        words = line.lower().split()
        for entry in barred:
            if _begins(words, entry):
                return entry
        if open_to is not None and not _is_open(words, open_to):
            return words[0] if words else ""
    return None


def _is_open(words: list[str], open_to: Sequence[str]) -> bool:
    # A step that allows `add` means nodes. A shard also takes `set shards`, unless the step names it.
    if words == ["add", "shard"] and "add shard" not in open_to:
        return _is_open(["add"], open_to) and _is_open(["set", "shards"], open_to)
    return any(_begins(words, entry) for entry in open_to)


def _begins(words: list[str], entry: str) -> bool:
    named = list(map(general_name, entry.lower().split()))
    return list(map(general_name, words[: len(named)])) == named


def single_commands(text: str) -> list[str]:
    """Return the canonical lines that a text stands for: `crash A, B` is `kill A` and `kill B`."""
    try:
        action: Any = parse(text)
    except CommandRefused:
        return [text]
    nodes = (getattr(action, "node", None) or "").split(",")
    if len(nodes) == 1 or region_named(action.node):
        return [print_command(action)]
    return [print_command(replace(action, node=node)) for node in nodes]
