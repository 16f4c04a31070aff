"""Compares the background traffic that was asked for with what gets through, and says what to try next."""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import replace
from typing import Any

from server.cluster import Simulation, events
from server.cluster.commands import AddShard, CommandRefused, SetSetting, StartLoad
from server.cluster.inbox import AVERAGE_US
from server.cluster.load import FIRST_KEYS
from server.cluster.phrases import counted, number
from server.cluster.settings import SECOND, Settings
from server.language import print_command
from server.schema import ClusterState, DemandState, OfferState, TrafficSample, by_name
from server.systems import System
from server.view.scaling import guide
from server.view.shortfalls import HOT_SHARE, Measures, Shortfall, explain, no_leader, offer

SETTLING_US = AVERAGE_US + SECOND
"""How long after a change the rates are trusted. They're averages, and answers take a moment."""
PILING_SHARE = 0.04
"""While queues grow by more than this share of the traffic, it takes up to `AVERAGE_US` longer."""
FAILED_SHARE = 0.02
"""A rate isn't reached if more than this share of it fails …"""
DEVIATIONS = 4
"""… or if the answers fall short by this many standard deviations, so that chance doesn't explain it."""
SMOOTHED_SAMPLES = 6
"""The rate that's shown is an average of this many samples, because a busy leader answers in bursts."""
SMOOTHED_SHARE = 0.15
"""A sample that's this far from that average is shown as it is."""
MANY_KEYS = 300
HOT_PERCENT = 90
RESTORED = (
    "keys", "arrivals", "reads", "healthy-reads", "backup-lag", "fair-queue", "queue", "outstanding", "flush",
    "apply", "send-delay", "latency", "client-latency", "capacity",
)  # fmt: skip
"""The settings that the playground changes for heavy traffic. It sets the capacity first."""

CHANGES = frozenset({
    events.LoadChanged, events.SettingChanged, events.ReshardingStarted, events.ReshardingEnded,
    events.LeaderStarted, events.NodeKilled, events.NodePaused, events.NodeRestarted, events.NodeResumed,
    events.LinkCut, events.LinkHealed, events.NodeAdmitted, events.ReplicaAdded, events.ReplicaRemoved,
    events.NodeAdded,
})  # fmt: skip
"""Events after which earlier measurements no longer describe the cluster."""
NOTED = CHANGES | {events.CommandAccepted}
"""The events that `Demand` has to see."""


class Demand:
    """Works out `traffic.demand` of the visible state."""

    def __init__(self, state: ClusterState, simulation: Simulation | None, system: System) -> None:
        self._state = state
        self._simulation = simulation
        """The simulation, or None if the nodes are real servers."""
        self._system = system
        self._loads: dict[tuple[str, str], StartLoad] = {}
        """The steady traffic that was last asked for, by client and kind."""
        self._changed_us = 0
        self._failures = ""
        """How requests were failing in the newest sample."""
        self._answered: deque[float] = deque(maxlen=SMOOTHED_SAMPLES)
        """Answers a second in the newest samples; empty until the rates have settled."""
        self._earlier: dict[str, Any] = {}
        """The values of `RESTORED` when the nodes last had no capacity."""

    def observe(self, event: events.Event) -> bool:
        """Take in an event. Return whether it's one of the `CHANGES`."""
        if type(event) in CHANGES:
            self._changed_us = event.at_us
            self._answered.clear()
            return True
        command = event.command if type(event) is events.CommandAccepted else None
        settings = self._state["settings"]
        if isinstance(command, StartLoad) and command.burst_us is None:
            self._loads[command.client, command.operation_kind] = command
        elif isinstance(command, SetSetting) and not settings.get("capacity"):
            self._earlier = {name: settings[name] for name in RESTORED if name in settings}
        return False

    def restoring_commands(self) -> list[str]:
        """Return the commands that bring back the settings from before the nodes got a capacity."""
        settings = self._state["settings"]
        earlier = self._earlier.items() if settings.get("capacity") else ()
        return [print_command(SetSetting(name, value)) for name, value in earlier if value != settings[name]]

    def describe(self, sample: TrafficSample | None, keys: Counter[str]) -> DemandState | None:
        """Return the demand, given the newest sample and its requests by key. None without any traffic."""
        rates = {
            kind: sum(SECOND / us for each in self._state["clients"].values() if (us := each["load"][kind]))
            for kind in ("write", "read")
        }
        if not (offered := float(f"{sum(rates.values()):.3g}")):
            self._failures = ""
            return None
        noun = "requests" if all(rates.values()) else "writes" if rates["write"] else "reads"
        asked = f"{number(offered)} {noun} a second"
        loads = [load for (client, kind), load in self._loads.items() if self._is_running(client, kind)]
        top_key, top_count = keys.most_common(1)[0] if keys else ("", 0)
        is_hot = any(load.key or load.hot_percent > 100 * HOT_SHARE for load in loads)
        add_shard, spread = self._add_shard(loads), self._spread_keys(loads)
        self._failures = self._failures if sample is None else _failures(sample, offered)
        served, shortfall = None, no_leader(self._state)
        if sample is not None and not self._is_moving and self._has_settled(sample):
            share = top_count / (keys.total() or 1)
            measures = Measures(self._state, sample, offered, top_key, share, len(keys), add_shard, spread)
            self._answered.append(measures.rate("answered"))
            served = self._served(measures)
            shortfall = None if served == offered else shortfall or explain(measures)
        demand: DemandState = {
            "offered": offered, "served": served, "has_hot_key": is_hot,
            "cause": shortfall.cause if shortfall else None,
            "says": self._system.wording.say(self._sentence(asked, served, shortfall)),
            "headline": "" if no_leader(self._state) else self._failures,  # That has its own verdict.
            "remedy": shortfall.remedy if shortfall else None,
            "offers": [add_shard, spread if is_hot else self._heat_key(loads)], "guide": None,
        }  # fmt: skip
        step = demand["guide"] = guide(self._state, demand, rates, loads)
        if step is not None:
            step["says"] = self._system.wording.say(step["says"])
        for each in filter(None, (demand["remedy"], *demand["offers"], step and step["action"])):
            each["label"] = self._system.wording.say(each["label"])
        return demand

    def _is_running(self, client: str, kind: str) -> bool:
        return by_name(self._state["clients"][client]["load"], kind) is not None

    @property
    def _is_moving(self) -> bool:
        resharding = self._state["resharding"]
        return resharding is not None and not resharding["is_done"]

    def _has_settled(self, sample: TrafficSample) -> bool:
        """Return whether the rates have had time to follow the last change."""
        kinds = sample["write"], sample["read"]
        started = sum(each["started"] for each in kinds)
        ended = sum(each["answered"] + each["refused"] + each["unanswered"] for each in kinds)
        is_piling = started - ended > PILING_SHARE * started
        settled_us = self._changed_us + SETTLING_US + is_piling * AVERAGE_US
        return bool(self._answered) or sample["at_us"] >= settled_us

    def _served(self, measures: Measures) -> float:
        """Return the requests a second that were answered, or all that were offered if that's as close as
        chance allows."""
        offered, answered = measures.offered, measures.rate("answered")
        failed = measures.rate("refused") + measures.rate("unanswered")
        # The gaps between even arrivals are uniform, so their variance is a twelfth of Poisson's.
        variance = (
            offered * SECOND / AVERAGE_US / (1 if self._state["settings"]["arrivals"] == "poisson" else 12)
        )
        if failed <= FAILED_SHARE * offered and answered >= offered - DEVIATIONS * variance**0.5:
            return offered
        usual = sum(self._answered) / len(self._answered)
        served = usual if abs(usual - answered) < SMOOTHED_SHARE * usual else answered
        return round(served if served < offered else max(0, offered - failed), 1)

    def _sentence(self, asked: str, served: float | None, shortfall: Shortfall | None) -> str:
        if shortfall is not None:
            some = "Not all" if served is None else f"Only {number(served)} of" if served else "None of the"
            return f"{some} {asked} get through: {shortfall.because}"
        if self._is_moving:
            return "Keys are moving to their new shards. Writes to those keys wait until they've arrived."
        if served is None:
            return f"The load is {asked}. Measuring how many get through…"
        return f"All {asked} get through."

    # --- what to try next ---------------------------------------------------------------------------

    def _add_shard(self, loads: list[StartLoad]) -> OfferState:
        simulation = self._simulation
        try:
            self._system.check(AddShard())
            if simulation is None:
                raise CommandRefused("These real servers can't have shards.")
            _, names = simulation.executor.plan_shard()
        except CommandRefused as problem:
            return offer("Add a shard", refusal=str(problem))
        label = f"Add a shard and {counted(len(names), 'node')}" if names else "Add a shard"
        if simulation.settings.family.moves_data:
            return offer(label, print_command(AddShard()))
        # Its keys never move, so it takes a new run.
        settings = simulation.settings
        grown: dict[str, Any] = {
            "nodes": settings.nodes + len(names), "shards": settings.shards + 1, "placement": "even",
            "replication-factor": settings.replication_factor or settings.nodes,
        }  # fmt: skip
        return {**offer(label, *map(print_command, loads)), "settings": {**self._chosen(settings), **grown}}

    def _chosen(self, settings: Settings) -> dict[str, Any]:
        """Return the system and the settings that differ from its defaults."""
        defaults = self._system.defaults
        names = (*settings.differences(), *defaults.differences())
        chosen = {
            name: settings.value(name) for name in names if settings.value(name) != defaults.value(name)
        }
        return {"system": self._system.name, **chosen}

    def _spread_keys(self, loads: list[StartLoad]) -> OfferState:
        more = [f"set keys {MANY_KEYS}"] if self._state["settings"]["keys"] < MANY_KEYS else []
        spread = (replace(load, key=None, hot_key=None, hot_percent=0, is_skewed=False) for load in loads)
        return offer("Spread over many keys", *more, *map(print_command, spread))

    def _heat_key(self, loads: list[StartLoad]) -> OfferState:
        hot = (replace(load, hot_key=FIRST_KEYS[0], hot_percent=HOT_PERCENT) for load in loads)
        refusal = "" if loads else "This burst will be over in a moment. Start steady traffic first."
        return offer("Make one key hot", *map(print_command, hot), refusal=refusal)


def _failures(sample: TrafficSample, offered: float) -> str:
    """Return a few words for requests that keep failing, even if others succeed in between."""
    rate, words = max(
        (sample["write"]["refused"], "Writes are refused"),
        (sample["write"]["unanswered"], "Writes time out"),
        (sample["read"]["refused"], "Reads are refused"),
        (sample["read"]["unanswered"], "Reads time out"),
    )
    return words if rate > FAILED_SHARE * offered else ""
