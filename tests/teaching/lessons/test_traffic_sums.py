"""Wherever a shipped step rests under traffic, the figures in its picture add up."""

import pytest

from server.observers.view.meters import rounded
from server.observers.view.shortfalls import BEHIND_FROM
from server.teaching.rooms.catalogue import ours
from tests.support import tiers
from tests.support.lesson_moments import opened, send
from tests.support.serving import ROOT

WITH_TRAFFIC = {
    path.name
    for path in (ROOT / "lessons").rglob("*.md")
    if '"load ' in (text := path.read_text()) or "- load " in text
}
LIBRARY = ours().library
LESSONS = {
    name: lesson
    for name, lesson in (LIBRARY.lessons | LIBRARY.interview | LIBRARY.challenges | LIBRARY.outages).items()
    if str(lesson.file).rpartition("/")[2] in WITH_TRAFFIC
}


def rests(lesson):
    """Yield the name and the state of each moment at which the lesson waits for its reader."""
    for step in lesson.steps:
        run = opened(lesson, step)
        while run.session.act is not None:
            run.step()
        yield step.id, run.state
        for question in (each for each in step.questions if each.block == "predict"):
            ids = [each.id for each in question.options]
            answer = {"number": 1, "many": ids[:1], "order": ids}.get(question.choice) or ids[0]
            run = send(run, "answer", question=question.id, answer=answer)
        for each in step.experiments:
            yield f"{step.id}/{each.id}", (run := send(run, "run", run=each.id)).state
        for each in step.sentences:
            yield f"{step.id}/{each.id}", (run := send(run, "sentence", item=each.id)).state


def shown(rate):
    return float(rounded(rate).replace(",", ""))


def sums(state):
    """Yield the name, the parts and the whole of each sum that a reader can check in the picture."""
    traffic = state["traffic"]
    meters = traffic["demand"]["meters"]
    window = sorted(traffic["samples"].values(), key=lambda each: each["at_us"])[-6:]
    sample = window[-1]
    nodes = {name: node for name, node in state["nodes"].items() if node["state"] == "up"}
    work = {name: {kind: shown(rate) for kind, rate in traffic["work"][name].items()} for name in nodes}
    measured = {kind for kind, meter in meters.items() if not meter["says"][0].startswith("Sending")}
    # It's no steady state while requests pile up, or their clients give up. The picture shows that.
    if sample["write"]["waiting_us"] > 1e6 and sample["write"]["waiting"] > window[0]["write"]["waiting"] + 2:
        return
    measured = {kind for kind in measured if not sample[kind]["unanswered"]}
    if "read" in measured:
        yield "reads", [each["read"] for each in work.values()], shown(sample["read"]["answered"])
    if "write" not in measured or traffic["demand"]["cause"] == "follower":
        return
    leaders = state["leaders"][: state["settings"]["shards"]]
    held = {
        name: [shard for shard, each in enumerate(node["replicas"]) if each] for name, node in nodes.items()
    }
    if any(len(shards) > 1 for shards in held.values()):
        rates = [shown(each["rate"]) for each in state["shards"]]
        if len(meters) == 1:
            yield "shards", rates, shown(sample["write"]["started"])
        for name in nodes if not meters["write"]["is_short"] else ():
            yield f"{name}'s shards", [rates[shard] for shard in held[name]], work[name]["write"]
        return
    yield "leaders", [work[name]["write"] for name in leaders], shown(sample["write"]["answered"])
    for name, (shard,) in ((name, shards) for name, shards in held.items() if shards):
        own, leading = (nodes[each]["replicas"][shard]["applied_index"] for each in (name, leaders[shard]))
        if leading - own < BEHIND_FROM:
            yield f"{name}'s copies", [work[name]["write"]], work[leaders[shard]]["write"]


@pytest.mark.one_in(2)
@pytest.mark.parametrize(
    "name", tiers.cases(LESSONS, by_day=["whole-pattern", "write-heavy"], in_full=LESSONS)
)
def test_parts_add_up_to_their_whole(name):
    wrong = [
        f"{place}: {what} {parts} against {whole}"
        for place, state in rests(LESSONS[name])
        if state["traffic"] and state["traffic"]["demand"] and state["traffic"]["samples"]
        for what, parts, whole in sums(state)
        if shown(sum(parts)) != whole
    ]
    assert not wrong, "\n".join(wrong)
