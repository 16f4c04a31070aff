"""Finds the last exchange of a run that has stalled: a message, and those that were sent in answer to it."""

from __future__ import annotations

from collections.abc import Collection

from server.simulator.cluster.messages import NodeId
from server.teaching.lab import limits
from server.teaching.lab.harness import Harness, SentMessage

MESSAGES_MAX = 4
"""Nodes may answer each other forever."""
LastExchange = tuple[SentMessage, ...]


def last_exchange(
    harness: Harness, stuck: NodeId | None, nodes: Collection[NodeId], from_us: int, now_us: int
) -> LastExchange:
    """Return the last complete exchange between a stuck node and the rest of these nodes.

    If it only repeats itself, return its first time from `from_us` on, so that the story can end there."""
    between = [each for each in harness.sent.values() if each.call.node in nodes and each.target in nodes]
    between = [each for each in between if stuck in (each.call.node, each.target)]
    ended = [each for each in between if each.call.at_us + limits.LATENCY_US <= now_us]
    if not ended:
        return ()

    def ending_with(last: SentMessage) -> LastExchange:
        chain = [last]
        while len(chain) < MESSAGES_MAX and (call := chain[0].call).message and call.sender in nodes:
            chain.insert(0, harness.sent[call.message.number])
        return tuple(chain)

    answering = {each.call for each in between}
    recent = [each for each in ended if each.call.at_us >= ended[-1].call.at_us - limits.TICK_US]
    complete = [each for each in recent if each.handled not in answering] or recent
    last = max(map(ending_with, reversed(complete)), key=len)
    earlier = (ending_with(each) for each in ended if each.call.at_us >= from_us)
    return next((each for each in earlier if _content(each) == _content(last)), last)


def _content(exchange: LastExchange) -> list[object]:
    return [
        (each.call.node, each.target, each.message.word, each.message.fields, each.line, each.handled is None)
        for each in exchange
    ]
