"""Generates the questions about an OK: how long it waits, and whether its write outlives the leader."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from server.observers.narration.words import listed
from server.simulator.cluster.phrases import conjugated, counted
from server.teaching.lessons.practice.situation import NODES, DrawnOption, Draws, PracticeSituation, time_text

NEVER_MS = 4000
"""The client gives up after this long, which is longer than any round trip."""
WAIT_RULE = (
    "The leader sends a write to all followers at once. Count the confirmations that it needs, and take that "
    "many of the fastest followers that are up: the last of them decides. A majority includes the leader, "
    "and doesn't shrink when a node is down."
)
LOSS_RULE = (
    "A write is `lost` if it got its `OK` and the new `leader` doesn't have it. A copy on another follower "
    "doesn't save it here, because every follower takes on the new leader's log. A write without an `OK` "
    "may vanish too, but nobody was promised it."
)


def _waiting_for(followers: int) -> dict[str, Any]:
    if not followers:
        return {"replication": "async"}
    return {"replication": "semi-sync", "semi-sync-followers": followers, "semi-sync-timeout": "none"}


_POLICIES = [
    ("any one follower has", 1, _waiting_for(1)),
    ("any two followers have", 2, _waiting_for(2)),
    ("any three followers have", 3, _waiting_for(3)),
    *2 * [("a majority of the five nodes has", 2, {"replication": "quorum"})],
    ("all four followers have", 4, {"replication": "sync"}),
]
"""Each policy's words, how many followers it needs, and its settings."""


def ok_wait(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield clusters with the same round trips, but other policies and dead followers."""
    trips_ms = dict(zip(NODES[1:], draws.sample(range(400, 3001, 200), 4), strict=True))
    offered_ms = sorted(draws.sample([*trips_ms.values(), NEVER_MS], 4))
    trips = listed([f"{time_text(each // 2)} to {node}" for node, each in trips_ms.items()])
    while True:
        words, needed, policy = draws.choice(_POLICIES)
        dead = sorted(draws.sample(trips_ms, draws.choice([0, 0, 1, 1, 2, 3])))
        up = sorted((node for node in trips_ms if node not in dead), key=trips_ms.__getitem__)
        wait_ms = trips_ms[up[needed - 1]] if needed <= len(up) else NEVER_MS
        if wait_ms not in offered_ms:
            continue
        is_quorum = policy["replication"] == "quorum"
        need = f"{'A majority is three nodes, so ' * is_quorum}A needs {counted(needed, 'follower')}"
        if wait_ms == NEVER_MS:
            reason = f"{need}, but only {listed(sorted(up))} {conjugated(len(up), 'are')} up."
        else:
            first = listed([f"{node} after {time_text(trips_ms[node])}" for node in up[:needed]])
            reason = f"{need}. Counting both ways, it hears from {first}."
        down = f" {listed(dead)} {conjugated(len(dead), 'are')} down." if dead else ""
        up_ms = [trips_ms[node] for node in up]
        yield PracticeSituation(
            premise=f"A says `OK` only once {words} the write. Its messages take {trips}, and the "
            f"replies take as long.{down} Nothing else takes any time.",
            ask="You write `x=1`. When does the `OK` come?",
            options=[_wait_option(each, up_ms, needed, is_quorum) for each in offered_ms],
            expected=offered_ms.index(wait_ms),
            is_hard=wait_ms != sorted(trips_ms.values())[needed - 1],
            reason=reason,
            rule=WAIT_RULE,
            settings={**policy, "client-latency": "0ms", "operation-timeout": f"{NEVER_MS}ms"},
            setup=[
                *(f"latency A {node} {each // 2}ms" for node, each in trips_ms.items()),
                *(f"kill {node}" for node in dead),
                "wait 4s",
            ],
            runs={"Send the write": ["write x 1", "wait until not op(1).pending"]},
            probe="op(1).latency",
            focus={"logs": "none", "gauge": "wait"},
            speed=0.5,
            proof="client:1" if wait_ms == NEVER_MS else f"node:{up[needed - 1]}",
        )


def _wait_option(time_ms: int, up_ms: list[int], needed: int, is_quorum: bool) -> DrawnOption:
    if time_ms == NEVER_MS:
        return DrawnOption("It doesn't come", f"x >= {NEVER_MS}ms", "Enough followers are up to confirm it.")
    text, match = f"After {time_text(time_ms)}", f"x == {time_ms}ms"
    count = sum(each <= time_ms for each in up_ms)
    if time_ms not in up_ms:
        return DrawnOption(text, match, "That's the round trip to a node that's down, so it never answers.")
    if count < needed:
        why = f"By then, only {counted(count, 'follower')} had confirmed the write."
        return DrawnOption(text, match, why, "M-ONE-COPY-IS-A-MAJORITY" if is_quorum else None)
    why = f"That's how long {count} confirmations take, and A doesn't need that many."
    return DrawnOption(text, match, why, "M-SLOWEST-DECIDES" if count == len(up_ms) else None)


def failover_loss(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield leaders that were cut off from one follower after another while they took writes."""
    while True:
        total, needed = draws.choice([4, 5, 6]), draws.choice([0, 1, 1, 2, 2])
        copies = {node: draws.choice(range(1, total + 1)) for node in "BCD"}
        chosen = draws.choice("BCD")
        kept, acknowledged = copies[chosen], [total, *sorted(copies.values(), reverse=True)][needed]
        lost = max(0, acknowledged - kept)
        if lost > 3 or kept == total or len(set(copies.values())) < 3:
            continue
        setup = []
        for value in range(1, total + 1):
            setup += [f"write x {value}", "wait 700ms"]
            setup += [f"cut A {node}" for node, count in copies.items() if count == value]
        when = ("at once", "only once one follower has a write", "only once two followers have a write")
        spread = ("A had", "At least one follower had", "At least two followers had")
        gone = listed([f"`x={value}`" for value in range(kept + 1, acknowledged + 1)] or ["none of them"])
        yield PracticeSituation(
            premise=f"A says `OK` {when[needed]}. While it took the writes `x=1` to `x={total}`, its links "
            "failed one by one. The logs show how far each follower got.",
            ask=f"A dies for good, and you promote {chosen}. How many writes that got an `OK` are lost?",
            options=[_loss_option(count, lost, total, copies, chosen) for count in range(4)],
            expected=lost,
            is_hard=kept < acknowledged < total,
            reason=f"{spread[needed]} the writes up to `x={acknowledged}`, so those got their `OK`. "
            f"{chosen}'s log ended at `x={kept}`, so {gone} {conjugated(lost or 1, 'are')} lost.",
            rule=LOSS_RULE,
            settings={**_waiting_for(needed), "nodes": 4, "client-latency": "30ms"},
            setup=setup,
            runs={"Fail over": ["kill A", "wait 500ms", f"promote {chosen}", "wait 2500ms"]},
            probe="lost",
            focus={"logs": "rows", "entries": 7},
            drawn=" ".join(f"{node}'s ends at `x={count}`." for node, count in copies.items()),
            proof="lost" if lost else f"node:{chosen}",
        )


def _loss_option(count: int, lost: int, total: int, copies: dict[str, int], chosen: str) -> DrawnOption:
    text, match = ("None", "One", "Two", "Three")[count], f"x == {count}"
    if count < lost:
        why = f"An `OK` doesn't mean that {chosen} has the write, and only {chosen}'s log counts now."
        is_best_copy = count == max(0, copies[chosen] + lost - max(copies.values()))
        belief = "M-FRESHER-TEACHES" if is_best_copy else None if count else "M-OK-IS-FOREVER"
        return DrawnOption(text, match, why, belief)
    missing = total - copies[chosen]
    why = f"{chosen} was missing only {counted(missing, 'write')}."
    if count <= missing:
        why = f"{chosen} was missing {counted(missing, 'write')}, but a write only counts if it got an `OK`."
    return DrawnOption(text, match, why)
