"""Generates the questions about writes during a network partition."""

from __future__ import annotations

from collections.abc import Iterator

from server.observers.narration.words import listed
from server.simulator.cluster.phrases import conjugated, counted
from server.teaching.lessons.practice.situation import DrawnOption, Draws, PracticeSituation

RULE = (
    "A side can write if it has a `leader`, and that leader can reach the nodes that an `OK` waits for. "
    "Electing a new one takes a majority of all nodes, including those that are down. So if an `OK` waits "
    "for a majority too, at most one side can write."
)
_POLICIES = {
    "async": "at once",
    "semi-sync": "only once one follower has the write",
    "quorum": "only once a majority has the write",
}
_OUTCOMES = {
    "Only Ann": (True, False), "Only Bob": (False, True), "Both": (True, True), "Neither": (False, False),
}  # fmt: skip


def split_writes(draws: Draws) -> Iterator[PracticeSituation]:
    """Yield partitions with Ann on the leader's side, and Bob on the other."""
    while True:
        nodes = "ABCDEF"[: draws.choice([3, 4, 5, 5, 6])]
        cut, policy = draws.choice(range(1, len(nodes))), draws.choice([*_POLICIES, "quorum"])
        dead, steps_down = draws.sample(nodes[1:], draws.choice([0, 1])), draws.choice([False, False, True])
        near, far = ([each for each in side if each not in dead] for side in (nodes[:cut], nodes[cut:]))
        if not far:
            continue
        majority = len(nodes) // 2 + 1
        ann, about_ann = _leaders_side(len(near), majority, policy, steps_down)
        bob = len(far) >= majority
        about_bob = f"Bob's side has {counted(len(far), 'running node')}, so it "
        about_bob += "elects a leader, which can say `OK`." if bob else "can't elect a leader."
        down = f" {dead[0]} is down." if dead else ""
        without = "steps down if it can't reach a majority" if steps_down else "never steps down by itself"
        yield PracticeSituation(
            premise=f"The network has just split. {listed(nodes[:cut])} {conjugated(cut, 'are')} on Ann's "
            f"side, and {listed(nodes[cut:])} on Bob's.{down} Followers that miss their `leader` hold an "
            f"election. A leader says `OK` {_POLICIES[policy]}, and {without}.",
            ask="Once things have settled, Ann and Bob each send a write. Who gets an `OK`?",
            options=[_option(text, *claim, ann, bob) for text, claim in _OUTCOMES.items()],
            expected=list(_OUTCOMES.values()).index((ann, bob)),
            is_hard=len(near) < majority,
            reason=f"A majority of {len(nodes)} is {majority}. {about_ann} {about_bob}",
            rule=RULE,
            settings={
                "nodes": len(nodes), "clients": 2, "failover": "automatic", "replication": policy,
                "semi-sync-timeout": "none", "quorum-check": steps_down, "operation-timeout": "2s",
                "election-timeout-min": "20s", "election-timeout-max": "20s",
            },
            setup=[
                # Only one follower times out, so that no vote is split.
                *(f"set election-timeout-{end} 3s on A,{far[0]}" for end in ("min", "max")),
                *(f"kill {each}" for each in dead), "wait 1700ms",
                f"partition {' '.join(nodes[:cut])} client 1 | {' '.join(nodes[cut:])} client 2",
            ],
            runs={
                "Wait, then write": [
                    "wait 4500ms", "write x 1 by 1 to A", f"write y 1 by 2 to {far[0]}",
                    "wait until not op(1).pending and not op(2).pending",
                ]
            },
            probe="acknowledged + count(writes.where(acked and client == 2))",  # Ann counts 1, and Bob 2.
            focus={"logs": "none"},
            drawn="A is the leader.",
            clients=["Ann", "Bob"],
        )  # fmt: skip


def _leaders_side(running: int, majority: int, policy: str, steps_down: bool) -> tuple[bool, str]:
    """Return whether the old leader still says OK, and why."""
    has = f"Ann's side has {counted(running, 'running node')}"
    if running >= majority:
        return True, f"{has}, so A carries on."
    if steps_down:
        return False, f"{has}, so A steps down."
    if policy == "async":
        return True, f"{has}, but A still leads there, and waits for nobody."
    if policy == "semi-sync" and running > 1:
        return True, f"{has}, but A still leads there, and one follower is enough."
    return False, f"{has}, so A waits in vain for {'a majority' if policy == 'quorum' else 'a follower'}."


def _option(text: str, says_ann: bool, says_bob: bool, ann: bool, bob: bool) -> DrawnOption:
    wrong = [
        f"{name} {'got an' if got else 'got no'} `OK`"
        for name, said, got in (("Ann", says_ann, ann), ("Bob", says_bob, bob))
        if said != got
    ]
    belief = "M-NEW-STOPS-OLD" if ann and bob and says_bob else None
    belief = "M-MOST-VOTES-WINS" if says_bob and not bob else belief
    return DrawnOption(text, f"x == {says_ann + 2 * says_bob}", f"{', and '.join(wrong)}.", belief)
