"""Finds the few moments of a lesson's run at which the projector rests, from the run's captions."""

from __future__ import annotations

from collections.abc import Container, Sequence
from typing import NamedTuple

from server.observers.captions.cues import Cue, remaining
from server.observers.view.document import Patch
from server.runs.run.frames import StepFrame

MOMENTS_MAX = 6
MOMENTS_WANTED = 3
"""A run with fewer also rests on its first messages between nodes."""
FAULTS = ("node.killed", "node.paused", "network.partitioned")


class KeyMoment(NamedTuple):
    """A moment to rest at, with the sentence that's true then."""

    at_us: int
    sentence: str
    is_fault: bool = False
    is_passing: bool = False
    """True if the sentence is about a message on its way, so it's wrong for the end of the run."""


def key_moments(steps: Sequence[StepFrame], end_us: int, authors: Container[str | None]) -> list[KeyMoment]:
    """Return a run's key moments, in order. `authors` has the captions that its script gives.

    Changes to the cluster matter most, then the author's captions and the answers to clients."""
    changes, answers, messages = list[KeyMoment](), list[KeyMoment](), dict[str, KeyMoment]()
    captions, reply = _captions(steps), None
    ends_us = [step["at_us"] - 1 for step, _ in captions[1:]] + [end_us]
    for (step, cues), next_us in zip(captions, ends_us, strict=False):
        name, first, until_us = step["name"], cues[0], min(next_us, cues[-1]["until_us"] - 1)
        texts = [cue.get("named") or cue["text"] for cue in cues]
        is_repeated = bool(changes) and changes[-1].sentence.endswith(texts[0])
        if len(texts) > 1 and (is_repeated or name.startswith("entry.")):
            del texts[0]
        sent = next((patch[2] for patch in step["patches"] if _is_new_message(patch)), None)
        moment = KeyMoment(until_us, " ".join(texts), name in FAULTS, name == "copies.released")
        midway = KeyMoment((step["at_us"] + min(until_us, first["until_us"])) // 2, texts[0])
        before, reply = reply, None
        if name == "operation.ended" and before is not None:
            if before["tone"] == "good":  # The reply's caption has the grounds for the OK.
                answers[-1] = answers[-1]._replace(at_us=step["at_us"])
        elif name == "operation.ended":
            answers.append(moment)
        elif first["text"] in authors or name in ("message.delivered", "message.dropped"):
            if before is not None and first["text"] in authors:
                answers.pop()  # The author tells that reply in other words.
            answers.append(midway)
        elif sent is not None:
            if sent["target"].isdigit():
                answers.append(midway)
                reply = first
            elif not sent["source"].isdigit():
                # A copy stays in sight when it has arrived, but a vote doesn't.
                arrival = midway._replace(at_us=min(next_us + 1, first["until_us"], end_us))
                messages.setdefault(
                    sent["kind"], (midway if first["tone"] == "vote" else arrival)._replace(is_passing=True)
                )
        elif not name.startswith("entry.") or len(cues) > 1:
            changes.append(moment)
    for step in (each for each in steps if each["name"] == "node.added" and each["text"]):
        next_us = next((each["at_us"] - 1 for each, _ in captions if each["at_us"] > step["at_us"]), end_us)
        node = next(path[1] for _, path, *_ in step["patches"] if path[0] == "nodes")
        told = next((cues[0]["text"] for each, cues in captions if each["at_us"] == step["at_us"]), "")
        if told not in authors:
            changes.append(KeyMoment(next_us, f"{node} has joined the cluster."))  # It gets no caption.
    chosen = [*answers, *changes][-MOMENTS_MAX:]
    chosen += list(messages.values())[: max(0, MOMENTS_WANTED - len(chosen))]
    return sorted(chosen)


def _is_new_message(patch: Patch) -> bool:
    return bool(patch[0] == "=" and list(patch[1][:-1]) == ["messages"])


def _captions(steps: Sequence[StepFrame]) -> list[tuple[StepFrame, list[Cue]]]:
    """Return each instant's last new caption, with the one that follows from it."""
    found, text = dict[int, tuple[StepFrame, list[Cue]]](), ""
    for step in steps:
        for _, path, *value in step["patches"]:
            cues = remaining(value[0], step["at_us"]) if list(path) == ["moment"] else []
            if cues and cues[0]["text"] != text:
                found[step["at_us"]], text = (step, cues[:2]), cues[0]["text"]
    return list(found.values())
