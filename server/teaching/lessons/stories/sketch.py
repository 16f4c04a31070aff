"""Reduces a run's visible state to a small diagram, in the words of its system."""

from __future__ import annotations

from collections.abc import Iterator

from server.observers.narration.words import listed
from server.simulator.cluster.families import family_of
from server.simulator.cluster.phrases import capital
from server.teaching.lessons.stories.film import FilmBox, FilmCell, FilmLink, FilmNode, FilmSketch
from server.teaching.lessons.stories.findings import FIRST, RunObserver, label, summary


def sketch(seen: RunObserver, has_boxes: bool) -> FilmSketch:
    """Return the diagram of this moment."""
    nodes = [_node(seen, name) for name in seen.state["nodes"]]
    boxes = list(_boxes(seen)) if has_boxes else []
    sentences = [_described(node) for node in nodes]
    sentences += [f"{box['name']}: {box['says']['text']}." for box in boxes if box["says"]["text"]]
    return {"nodes": nodes, "boxes": boxes, "links": list(_links(seen)), "says": " ".join(sentences)}


def _described(node: FilmNode) -> str:
    cells = [
        f"{cell['label']} ({cell['mark'] or ('readable' if cell['is_readable'] else 'not readable')})"
        for cell in node["cells"]
    ]
    return f"{node['name']}: {node['role'].lower()}, with {listed(cells or ['no writes'])}."


def _node(seen: RunObserver, name: str) -> FilmNode:
    replica, say = seen.replica(name), seen.run.system.wording.say
    has_transactions = "gtids" in replica
    is_relaying = has_transactions and replica["role"] != "leader" and name != FIRST
    return {
        "name": name,
        "look": "dead" if seen.is_dead(name) else replica["role"],
        "role": "dead" if seen.is_dead(name) else capital(say(replica["role"])),
        "term": f"{say('term').split()[-1]} {replica['term']}"
        if seen.successor and seen.run.system.has_terms
        else "",
        "log": "relay log" if is_relaying else "binary log" if has_transactions else say("log"),
        "cells": _cells(seen, name),
    }


def _cells(seen: RunObserver, name: str) -> list[FilmCell]:
    replica, errant = seen.replica(name), seen.errant(name)
    held = {entry["operation"] for entry in (*replica["log"], *errant)}
    removed = [entry for entry in replica["discarded"] if entry["operation"] not in held]
    writes = [entry for entry in (*replica["log"], *errant, *removed) if entry["operation"] is not None]
    cells: list[FilmCell] = []
    for entry in sorted(writes, key=lambda entry: entry["operation"] or 0):
        is_lost = seen.state["operations"][str(entry["operation"])]["lost"]
        is_applied = entry in errant or (entry not in removed and entry["index"] <= replica["applied_index"])
        cell: FilmCell = {
            "label": entry["label"],
            "term": entry["term"],
            "is_readable": is_applied and not seen.is_dead(name),
            "mark": "errant"
            if entry in errant
            else "removed"
            if entry in removed and not (is_lost and seen.is_dead(name))
            else "lost"
            if is_lost
            else "",
        }
        cells.append(cell)
    return cells


def _boxes(seen: RunObserver) -> Iterator[FilmBox]:
    state = seen.state
    for address, client in state["clients"].items():
        last = state["operations"].get(str(client["last"]))
        name = f"Client {address}" if len(state["clients"]) > 1 else "Client"
        says = summary(seen, last) if last else label("")
        yield {"address": address, "name": name, "says": says, "node": seen.asked.get(address)}
    chooser = seen.chooser
    if chooser and chooser["group"]:
        count = sum(each["status"]["is_needed"] for each in state["actors"].values())
        opinion = f"{count} of {len(state['actors'])}: down" if count else f"watch {FIRST}"
        says = label(f"promote {seen.successor.node}" if seen.successor else opinion, "odd")
        name = f"{chooser['group']}s"
        yield {"address": name.lower(), "name": name, "says": says, "node": None}
    elif chooser and "marked" in (status := chooser["status"]):
        chosen = f"appoints {seen.successor.node}" if seen.successor else ""
        says = label(chosen or f"{status['says']}: {', '.join(status['marked']) or 'nobody'}", "odd")
        yield {"address": state["others"][0], "name": chooser["title"], "says": says, "node": None}
    elif seen.successor and not seen.successor.votes and not chooser:
        says = label(f"promote {seen.successor.node}", "odd")
        yield {"address": "you", "name": "You", "says": says, "node": None}


def _links(seen: RunObserver) -> Iterator[FilmLink]:
    leader = seen.successor.node if seen.successor else FIRST
    for name in (each for each in seen.state["nodes"] if each != leader):
        link = seen.state["links"].get(f"{leader}>{name}")
        is_down = seen.is_dead(name) or seen.is_dead(leader)
        if link and link["cut"] and not is_down:
            yield {"source": leader, "target": name, "look": "cut"}
        elif is_down or name in seen.diverged or seen.replica(name)["leader"] != leader:
            yield {"source": leader, "target": name, "look": "silent"}
        elif family_of(seen.state["settings"]).followers_fetch:
            yield {"source": name, "target": leader, "look": "pull"}
        else:
            yield {"source": leader, "target": name, "look": "push"}
