"""The phrases that captions are made of."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any

from server.observers.narration.client_names import ClientName, Sentence
from server.observers.narration.words import listed
from server.simulator.cluster.phrases import assignment, conjugated, counted, duration, entry_label, mention

NAMES_MAX = 3
"""A list longer than this is summed up."""


def noun_of(operation: Mapping[str, Any]) -> str:
    """Return a write's name for a sentence: `x=1`, `x:1→2`, `the delete of x`."""
    kind, key = operation["kind"], operation["key"]
    if kind in ("write", "cas"):
        return operation.get("logged") or entry_label(kind, key, operation["value"], operation["expected"])
    return f"the {kind} of {mention(key)}"


def request_of(operation: Mapping[str, Any]) -> str:
    """Return what a client asks for: `to write x=1`, `for the value of x`."""
    kind, noun = operation["kind"], noun_of(operation)
    key = mention(operation["key"])
    asked = {"write": f"to write {noun}", "cas": f"to change {noun}", "read": f"for the value of {key}"}
    return asked.get(kind, f"to {kind} {key}")


def results_of(noun: str, results: Mapping[str, str]) -> str:
    """Say that a statement has given the nodes different values."""
    shown = [f"{mention(value)} on {node}" for node, value in results.items()]
    where = f": {listed(shown)}" if len(shown) <= NAMES_MAX else f" on {len(shown)} nodes"
    return f"{noun} gave different results{where}."


def ending(who: ClientName | str, operation: Mapping[str, Any], because: str = "") -> str:
    """Say how an operation ended for its client, and why it failed if that's known."""
    client = ClientName(who, "its") if isinstance(who, str) else who
    noun, key, value = noun_of(operation), operation["key"], operation["result"]
    outcome = operation["outcome"]
    if operation["kind"] == "read":
        if outcome != "ok":
            return f"{client.does('get')} no answer{because and f', because {because}'}."
        if value is None:
            return f"{client.does('get')} an empty result."
        return (
            f"{client.does('read')} {assignment(key, value)}{', an old value' if operation['stale'] else ''}."
        )
    if operation.get("replication") == "nobody":
        return (
            f"{client.does('send')} {noun} and {client.verb('expect')} no answer, whether it arrives or not."
        )
    if outcome == "unknown":
        return f"{client.does('give')} up on {noun}, with no way to tell if it went through."
    if outcome == "failed":
        return f"{client.does('learn')} that {noun} didn't happen{because and f', because {because}'}."
    waited = duration(operation["returned_us"] - operation["called_us"])
    return f"{client.does('get')} {client.its} OK after {waited}."


def unanswered(node: str, client: str) -> Sentence:
    """Say that a request went to a dead node."""
    return lambda name: f"{node} is dead, so nobody answers {name(client).name}."


def some(names: Sequence[str], sum_up: str) -> str:
    """Return a list of names, or something shorter if there are many."""
    return listed(names) if 0 < len(names) <= NAMES_MAX else sum_up


def writes_of(names: Sequence[str]) -> str:
    """Return the names of a few writes, or how many there are."""
    return some(names, counted(len(names), "write"))


def verb_for(verb: str, subjects: Sequence[str]) -> str:
    """Return a verb that fits one or several subjects."""
    return conjugated(len(subjects), verb)
