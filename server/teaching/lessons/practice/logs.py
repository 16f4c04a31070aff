"""Generates the questions about Raft's logs: who can win an election, and which entries survive it."""

from __future__ import annotations

from collections.abc import Iterator
from itertools import product, takewhile
from typing import Any

from server.observers.narration.words import listed
from server.simulator.cluster.phrases import counted
from server.teaching.lessons.practice.situation import NODES, DrawnOption, Draws, PracticeSituation

Logs = dict[str, list[int]]
"""The term of each entry, by node."""
MAJORITY = 3
ENTRIES_MAX = 6
PREMISE = (
    "These five nodes run Raft, and have no `leader`. Each entry shows the term in which it was written."
)
VOTE_RULE = (
    "A node refuses its vote if its own log is more up to date than the candidate's. The log whose last "
    "entry has the higher term is more up to date. Length only decides if those terms are equal. A candidate "
    "needs a majority of all nodes, including those that are down."
)
REPAIR_RULE = (
    "The new `leader` backs up to the last index at which both logs have the same term. The follower keeps "
    "its entries up to there, and replaces the rest with the leader's. It doesn't matter which log is "
    "longer. No committed entry is replaced, because a node that lacks one can't win."
)


def _voters(logs: Logs, candidate: str) -> list[str]:
    """Return the nodes whose logs are no more up to date than a candidate's (the Raft paper, §5.4.1)."""
    own = logs[candidate]
    return [node for node, log in logs.items() if (log[-1], len(log)) <= (own[-1], len(own))]


def _shared(one: list[int], other: list[int]) -> int:
    return len(list(takewhile(lambda pair: pair[0] == pair[1], zip(one, other, strict=False))))


def _history(draws: Draws) -> Logs:
    """Return logs that Raft can leave behind: each term's leader could win, and reached only some nodes."""
    logs = {node: [1] for node in NODES}
    for term in range(1, draws.choice([3, 4, 5]) + 1):
        log = logs[draws.choice([node for node in NODES if len(_voters(logs, node)) >= MAJORITY])]
        log += [term] * min(draws.choice([1, 1, 2, 3]), ENTRIES_MAX - len(log))
        for node in draws.sample(NODES, draws.choice([0, 1, 2, 3])):
            sent = log[: len(log) - draws.choice([0, 0, 1])]
            if _shared(sent, logs[node]) < len(sent):
                logs[node] = sent
    return logs


def _settings(logs: Logs) -> dict[str, Any]:
    return {"logs": logs, "elections": "by-hand", "failover": "automatic", "replication": "quorum"}


def _histories(draws: Draws) -> Iterator[Logs]:
    """Yield each history with every pair of its logs in every pair of places: renaming is cheap."""
    while True:
        rows = draws.sample(_history(draws).values(), 5)
        for stride, start in product(range(1, 5), range(5)):
            yield {node: rows[(start + stride * place) % 5] for place, node in enumerate(NODES)}


def _in_words(logs: Logs) -> str:
    return " ".join(f"{node} has {', '.join(map(str, log))}." for node, log in logs.items())


def who_can_win(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield logs with two candidates. In two questions of three, going by length gives the wrong answer."""
    pair, misleads = sorted(draws.sample(NODES, 2)), draws.choice([False, True, True])
    dead = draws.sample((each for each in NODES if each not in pair), draws.choice([0, 0, 1]))
    claims = {f"Only {pair[0]}": pair[:1], f"Only {pair[1]}": pair[1:], "Both": pair, "Neither": []}
    for logs in _histories(draws):
        up = {node: log for node, log in logs.items() if node not in dead}
        winners = [each for each in pair if len(_voters(up, each)) >= MAJORITY]
        longest = [each for each in pair if sum(len(log) <= len(up[each]) for log in up.values()) >= MAJORITY]
        if logs[pair[0]] == logs[pair[1]] or (longest != winners) != misleads:
            continue
        options = []
        for text, claim in claims.items():
            match = [
                f"{x} {'==' if each in claim else '!='} {each}" for x, each in zip("xy", pair, strict=True)
            ]
            wrong = [each for each in pair if (each in claim) != (each in winners)]
            why = ", and ".join(f"{each} {'won' if each in winners else 'lost'}" for each in wrong) + "."
            belief = "M-LONGEST-LOG-WINS" if claim == longest else None
            why += " Compare the last terms before the lengths." if belief else ""
            options.append(DrawnOption(text, " and ".join(match), why, belief))
        yield PracticeSituation(
            premise=PREMISE + "".join(f" {each} is down." for each in dead),
            ask=f"Which of {pair[0]} and {pair[1]} can win, if it's the first to ask for votes?",
            options=options,
            expected=list(claims.values()).index(winners),
            is_hard=misleads,
            reason=f"A candidate wins as soon as it has {MAJORITY} votes. "
            + " ".join(_tally(up, each) for each in pair),
            rule=VOTE_RULE,
            settings=_settings(logs),
            setup=[f"kill {each}" for each in dead],
            runs={f"Let {each} ask first": [f"timeout {each}", "wait 700ms"] for each in pair},
            probe="leader",
            focus={"logs": "rows"},
            drawn=_in_words(logs),
        )


def _tally(logs: Logs, candidate: str) -> str:
    log, voters = logs[candidate], _voters(logs, candidate)
    whose = listed(["its own", *(f"{each}'s" for each in voters if each != candidate)])
    ending = f"{candidate}'s log ended with term {log[-1]} at index {len(log)}"
    return f"{ending}, which got it {counted(len(voters), 'vote')}: {whose}."


def surviving_entries(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield logs with a node that wins, and a follower that loses up to three entries to it."""
    (leader, node), length = draws.sample(NODES, 2), draws.choice([4, 5])
    offered = range(length - 3, length + 1)
    for logs in _histories(draws):
        own, leading = logs[node], logs[leader]
        kept = _shared(own, leading)
        if (
            len(own) != length
            or own == leading
            or kept not in offered
            or len(_voters(logs, leader)) < MAJORITY
        ):
            continue
        reason = f"Both logs had term {own[kept - 1]} at index {kept}, so they matched up to there. "
        if kept == length:
            reason += f"That's all that {node} had."
        elif kept == len(leading):
            reason += f"{leader}'s log ended there, so the first entry of its new term replaced the rest."
        else:
            reason += f"At index {kept + 1}, {node} had term {own[kept]} and {leader} term {leading[kept]}."
        options = []
        for count in offered:
            text = f"Entries 1 to {count}" if count > 1 else "Only entry 1"
            why = f"{leader} didn't have {node}'s entry {count}, and a leader never copies from a follower."
            why = why if count > kept else f"{leader} had {node}'s entry {count + 1} too, so it stayed."
            belief = "M-LONGEST-LOG-WINS" if count == length > len(leading) else None
            options.append(DrawnOption(text, f"x == {count}", why, belief))
        repaired = f"wait until leader == {leader} and (all n in followers: log(n) == log({leader}))"
        yield PracticeSituation(
            premise=PREMISE,
            ask=f"{leader} wins the next election, and copies an entry of its new term to every node. "
            f"Which of {node}'s {length} entries survive?",
            options=options,
            expected=offered.index(kept),
            is_hard=kept < length,
            reason=reason,
            rule=REPAIR_RULE,
            settings=_settings(logs),
            setup=[],
            runs={f"Elect {leader}": [f"timeout {leader}", repaired, "wait 400ms"]},
            probe=f"log({node}).kept",
            focus={"logs": "rows"},
            drawn=_in_words(logs),
            proof=f"log:{node}:1-{kept}",
        )
