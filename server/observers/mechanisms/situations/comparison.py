"""A person has written twice, and changed one thing in between: the mode, the size, or some followers."""

from __future__ import annotations

from server.observers.analysis.measures import Conditions
from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations.situation import Bar, Situation, SituationKind, Subject
from server.observers.narration.words import listed
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration, in_words, plural
from server.simulator.systems.modes import mode_name, mode_settings

KIND = SituationKind(Mechanism("compared-writes", "", "", is_ordinary=True))
NOISE_SHARE = 0.2
"""Two waits that differ by less than this share of the longer one may differ by jitter alone."""
_EVERY_FOLLOWER = "Each follower that an OK needs is one more that can be slow or dead."


def of_write(run: Context, write: Life) -> Situation | None:
    """Return the situation if a write and the one before it differ in one thing, and nothing held them up."""
    account, timed = run.account, run.account.measures.timed
    if len(timed) < 2 or timed[1].write is not write:
        return None
    (earlier, before), (_, now) = timed
    waits = [account.waits.own.get(each.operation) for each in (earlier, write)]
    if (
        not (old := waits[0])
        or not (new := waits[1])
        or not all(_is_plain(run, each.write) for each in timed)
    ):
        return None
    # A person who breaks something before their first write wants to know where its copies are.
    if not (change := _change(run, before, now)) or (change == "followers" and not earlier.called_us):
        return None
    took, was = duration(new.total_us), duration(old.total_us)
    is_same = abs(new.total_us - old.total_us) < NOISE_SHARE * max(new.total_us, old.total_us)
    as_before = f"The OK took {took}, {'as' if took == was else 'about the same as'}"
    needed, nodes = account.rules.condition(new.leader, write.replication, run.shard)[0]
    followers: tuple[str, ...] = ()
    if change == "mode":
        names = [mode_name(run.system, each.settings) for each in (before, now)]
        short = f"The OK took {took} with {names[1]}, and {was} with {names[0]}."
        long = f"With {names[0]}, the OK for {earlier.noun} waited for {_awaited(run, earlier)}."
    elif change == "size":
        names = [
            f"{in_words(size)} {plural(size, 'node')}"
            for size in (len(before.followers) + 1, len(now.followers) + 1)
        ]
        quickest = "follower" if needed == 1 else f"{in_words(needed)} followers"
        why = f"It only waits for the quickest {quickest}, and copies leave together."
        if needed in (0, len(nodes)):
            why = "Copies leave together, so only the slowest counts." if needed else "It waits for no copy."
        short = f"The OK took {took} with {names[1]}, and {was} with {names[0]}."
        short = f"{as_before} with {names[0]}. {why}" if is_same else short
        long = _EVERY_FOLLOWER if needed == len(nodes) else ""
    else:
        followers = tuple(node for node in now.followers if now.followers[node] != before.followers[node])
        if not is_same or any(node in account.confirmations[write.operation].followers for node in followers):
            return None
        names, long = ["before", "now"], ""
        short = f"{as_before} before, because it didn't wait for {listed(followers, 'or')}."
    bars = [
        Bar(wait.write.noun, f"took {duration(wait.total_us)} ({name})", wait.parts)
        for name, wait in zip(names, (old, new), strict=True)
    ]
    return KIND(
        run, Subject(followers, new.leader, write), short=short, long=[long], reason=change, bars=bars
    )


def _is_plain(run: Context, write: Life) -> bool:
    """Return whether a write went straight to its leader, and got its OK by the mode's own rule."""
    grounds = run.account.confirmations.get(write.operation)
    is_retried = run.timeline.last(events.OperationRetried, operation=write.operation)
    return grounds is not None and grounds.reason == "policy" and not is_retried


def _awaited(run: Context, write: Life) -> str:
    followers = run.account.confirmations[write.operation].followers
    return "a copy" if len(followers) == 1 else "copies" if followers else "no copy"


def _change(run: Context, before: Conditions, now: Conditions) -> str:
    """Return the one thing that differs: `mode`, `size` or `followers`; empty for none or several."""
    settings = {name for name, _ in before.settings.items() ^ now.settings.items()}
    if before.rest != now.rest or (settings and before.followers != now.followers):
        return ""
    if settings:
        is_new = mode_name(run.system, before.settings) != mode_name(run.system, now.settings)
        return "mode" if is_new and settings <= mode_settings(run.system) else ""
    troubled = [{node: it for node, it in each.followers.items() if it} for each in (before, now)]
    if len(before.followers) != len(now.followers):
        return "size" if troubled[0] == troubled[1] else ""
    is_same_cluster = before.followers.keys() == now.followers.keys()
    return "followers" if is_same_cluster and not troubled[0] and troubled[1] else ""
