"""Presses the plain buttons under traffic. Holds each figure against the events, and follows each offer."""

import pickle
import re
from collections import Counter

from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from tests.support.presses import SETUPS, commands_of
from tests.support.traffic import SECOND, play
from tests.support.walks import new_run

WINDOW_US = 2_500_000
SETTINGS = [
    "capacity 10/s", "queue 4", "latency 1ms", "client-latency 1ms", "flush 0ms", "apply 0ms",
    "outstanding none", "send-delay 0ms", "keys 300", "fair-queue on", "backup-lag 20", "arrivals regular",
]  # fmt: skip
WORKLOADS = {
    "reads": ["set reads round-robin", "load writes 2/s by 2", "load reads 20/s by 2"],
    "leader": ["load writes 2/s by 2", "load reads 14/s by 2"],
    "writes": ["load writes 14/s by 2"],
}
TYPED = ("cut A B", "cut B -> A", "cut client 2 A", "pause leader", "pause C", "fence A")
PRESSES = ("kill leader", "kill follower", "restart", "split", "heal", "promote")
CLUSTERS = {
    **{name: each for name, each in SETUPS.items() if "traffic" not in name and "shards" not in each[1]},
    "kafka-no-ok": ("kafka", {"acks": "0"}),
    "manual": ("textbook", {"failover": "manual"}),
    "shards": ("textbook", {"shards": "2"}),
    "topic": ("kafka", {"shards": "3"}),
}


def begin(setup, workload):
    cluster, settings = CLUSTERS[setup]
    run = new_run(cluster, **settings)
    return play(run, *(f"set {each}" for each in SETTINGS), *WORKLOADS[workload], seconds=7)


def copy_of(run):
    copy = pickle.loads(pickle.dumps(run, pickle.HIGHEST_PROTOCOL))
    copy.take_past(run.past())
    return copy


def newest_sample(run):
    return max(run.state["traffic"]["samples"].values(), key=lambda each: each["at_us"])


def check_figures(run):
    """Count the newest sample's window again, from the trace."""
    traffic, sample = run.state["traffic"], newest_sample(run)
    counts, started, waiting = Counter(), {}, set()
    for event in (each for each in run.simulation.trace if each.at_us < sample["at_us"]):
        weight = (event.at_us >= sample["at_us"] - WINDOW_US) * SECOND / WINDOW_US
        if type(event) is events.OperationStarted:
            started[event.operation] = event
            waiting |= {event.operation} if event.replication != "nobody" else set()
            counts[event.operation_kind, "started"] += weight
        elif type(event) is events.OperationEnded and event.operation in waiting:
            waiting.remove(event.operation)
            outcome = {"ok": "answered", "failed": "refused", "unknown": "unanswered"}[event.outcome]
            counts[started[event.operation].operation_kind, outcome] += weight
        elif type(event) is events.RequestRefused and started[event.operation].replication == "nobody":
            counts["write", "refused"] += weight
        elif type(event) is events.EntryAppended and event.entry.operation:
            counts["write", "stored"] += weight * (started[event.entry.operation].replication == "nobody")
        elif type(event) is events.ReadAnswered:
            counts[event.node] += weight
    for kind in ("write", "read"):
        for name in ("started", "answered", "refused", "unanswered", "stored"):
            assert sample[kind][name] == round(counts[kind, name], 1), (kind, name)
        assert sample[kind]["waiting"] == sum(started[each].operation_kind == kind for each in waiting)
        sent = [
            each["rate"] for each in traffic["flows"] if each["source"].isdigit() and each["kind"] == kind
        ]
        assert round(sum(sent), 1) == sample[kind]["started"]
        through = counts[kind, "answered"] + counts[kind, "stored"]
        if traffic["demand"]["served"] is not None and through < 0.6 * counts[kind, "started"]:
            assert kind in traffic["demand"]["short"], f"{kind}s are drawn in green"
    refused = sum(each["rate"] for each in traffic["refusals"].values())
    assert round(refused, 1) == round(counts["write", "refused"] + counts["read", "refused"], 1), "refusals"
    assert sum(traffic["lost"].values()) == run.judges.lost_count, "lost"
    for node, work in traffic["work"].items():
        assert work["read"] == round(counts[node], 1)
        # A follower applies a whole queue's worth at once, which may have begun before the window.
        assert work["write"] <= run.state["settings"]["capacity"] + 2, f"{node} does {work}"


def through_after(run, seconds):
    """Return the writes, and all requests, that get through in a second, some time later."""
    sample = newest_sample(play(run, seconds=seconds))
    writes = sample["write"]["answered"] + sample["write"]["stored"]
    return writes, writes + sample["read"]["answered"]


def check_offer(run):
    """Follow the card's button on a copy. A remedy has to help, and no button may do harm."""
    demand = run.state["traffic"]["demand"]
    if not (offer := demand["guide"] and demand["guide"]["action"]):
        return
    # Just after writes have stopped, the window still has earlier ones.
    left_alone, lost = copy_of(run), run.judges.lost_count
    before = min(
        through_after(left_alone, seconds) for seconds in [0] + [0.5] * 6 * (demand["served"] is None)
    )
    copy = play(Run(settings=offer["settings"]) if offer["settings"] else copy_of(run), *offer["commands"])
    has_helped = offer != demand["remedy"]
    for _ in range(12):
        after = through_after(copy, 4)
        if has_helped := has_helped or after[0] > before[0] + 0.5 or after[1] > before[1] + 0.5:
            break
    said = f"{offer['label']}: {demand['says']} → {copy.state['traffic']['demand']['says']}"
    assert has_helped, said
    assert len(copy.account.rivals()) <= len(run.account.rivals()), f"two leaders after {said}"
    assert copy.judges.lost_count <= lost or "may lose" in offer["label"], f"a loss after {said}"


def check_card(run):
    """Hold the card's words against the cluster. If that's in trouble, its buttons have to lead out."""
    copy, labels = copy_of(run), []
    for _ in range(40):
        demand, account = copy.state["traffic"]["demand"], copy.account
        says, action = demand["guide"]["says"], demand["guide"]["action"]
        assert says
        if "keeps up" in says:
            assert not demand["short"], says
            assert not account.cuts, says
        if "keeps up without" in says:
            named = set(re.findall(r"\b[A-I]\b", says)) - set(account.fenced)
            assert all(account.state(node) != "up" for node in named), says
        if re.search("(is|are) cut", says):
            assert account.cuts, says
        if account.is_healthy():
            return
        assert action or demand["guide"].get("is_waiting"), f"no way on after {labels}: {says}"
        labels += [action["label"]] if action else []
        assert len(labels) <= 6, labels
        play(copy, *(action["commands"] if action else ()), seconds=7 if action else 3)
    raise AssertionError(f"still waiting after {labels}: {says}")


def pressed(run, press):
    """Return a copy of a run some time after a press, or None if the page doesn't offer it."""
    try:
        lines = [press] if press in TYPED else commands_of(run, press)
        return play(copy_of(run), *lines, seconds=7.1) if lines else None
    except CommandRefused:
        return None


def faults_of(run, length, presses=()):
    """Yield what's wrong after each sequence of up to `length` presses."""
    for check in (check_figures, check_offer, check_card):
        try:
            check(run)
        except (AssertionError, CommandRefused) as fault:
            yield f"{', '.join(presses)}: {fault}"
    for press in PRESSES if length else ():
        if branch := pressed(run, press):
            yield from faults_of(branch, length - 1, (*presses, press))
