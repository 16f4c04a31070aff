"""Compares the background traffic that was asked for with what gets through, and says what to try next."""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import replace
from typing import Any

from server.observers.analysis.account import Account
from server.observers.language import print_command
from server.observers.narration.words import listed
from server.observers.schema.cluster import ClusterState, by_name
from server.observers.schema.traffic import DemandState, GuideState, MeterState, OfferState, TrafficSample
from server.observers.view.diagnosis import diagnosis
from server.observers.view.meters import (
    OVERDUE_US,
    measured_meter,
    new_rate_meter,
    served_rate,
    share_words,
    stopped_meter,
)
from server.observers.view.remedies import offer
from server.observers.view.shortfalls import (
    HOT_SHARE,
    KINDS,
    Measures,
    OperationKind,
    Shortfall,
    explain,
    stoppage,
)
from server.simulator.cluster import Simulation, events
from server.simulator.cluster.commands import AddShard, CommandRefused, StartLoad
from server.simulator.cluster.inbox import AVERAGE_US
from server.simulator.cluster.load import FIRST_KEYS
from server.simulator.cluster.phrases import capital, counted
from server.simulator.cluster.settings import SECOND, Settings
from server.simulator.systems import System

SETTLING_US = AVERAGE_US + SECOND
"""How long after a change the rates are trusted. They're averages, and answers take a moment."""
RECOVERY_US = 5 * SECOND + SETTLING_US
"""For this long after a failover, the requests that it left behind may still count as timed out."""
PILING_SHARE = 0.04
"""While queues change by more than this share of the traffic, it takes up to `AVERAGE_US` longer."""
MANY_KEYS = 300
HOT_PERCENT = 90

CHANGES = frozenset({
    events.LoadChanged, events.SettingChanged, events.ReshardingStarted, events.ReshardingEnded,
    events.LeaderStarted, events.NodeKilled, events.NodePaused, events.NodeRestarted, events.NodeResumed,
    events.LinkCut, events.LinkHealed, events.NodeAdmitted, events.ReplicaAdded, events.ReplicaRemoved,
    events.NodeAdded, events.LeaderStepped, events.LinkChanged, events.SemiSyncAdjusted,
})  # fmt: skip
"""Events after which earlier measurements no longer describe the cluster."""
NOTED = CHANGES | {events.CommandAccepted}
"""The events that `Demand` has to see."""


class Demand:
    """Works out `traffic.demand` of the visible state."""

    def __init__(
        self,
        state: ClusterState,
        simulation: Simulation | None,
        system: System,
        account: Account | None = None,
    ) -> None:
        self._state = state
        self.account = account
        self._simulation = simulation
        """The simulation, or None if the nodes are real servers."""
        self._system = system
        self._loads: dict[tuple[str, str], StartLoad] = {}
        """The steady traffic that was last asked for, by client and kind."""
        self._changed_us = self._recovered_us = 0
        self._samples: deque[TrafficSample] = deque(maxlen=6)
        """The newest, back to the one with which its window began."""
        self._is_settled = False
        self._asked_us: dict[str, int] = dict.fromkeys(KINDS, 0)
        """When the rate of each kind was last changed."""

    def observe(self, event: events.Event) -> bool:
        """Take in an event. Return whether it's one of the `CHANGES`."""
        if type(event) is events.LeaderStarted and event.how != "initial":
            self._recovered_us = event.at_us + RECOVERY_US
        if type(event) is events.LoadChanged:
            self._asked_us[event.operation_kind] = event.at_us
        if type(event) in CHANGES:
            # The writes that waited for their keys to move still have to drain.
            draining_us = AVERAGE_US if type(event) is events.ReshardingEnded else 0
            self._changed_us, self._is_settled = event.at_us + draining_us, False
            return True
        command = event.command if type(event) is events.CommandAccepted else None
        if isinstance(command, StartLoad) and command.burst_us is None:
            self._loads[command.client, command.operation_kind] = command
        return False

    def restoring_commands(self) -> list[str]:
        """Return the commands that go with stopping the traffic. Only the playground has any."""
        return []

    def describe(self, sample: TrafficSample | None, keys: Counter[str]) -> DemandState | None:
        """Return the demand, given the newest sample and its writes by key. None without any traffic."""
        state = self._state
        rates = {
            kind: sum(SECOND / us for each in state["clients"].values() if (us := each["load"][kind]))
            for kind in KINDS
        }
        if sample is not None:
            self._samples.append(sample)
        if not (offered := float(f"{sum(rates.values()):.3g}")):
            return None
        kinds = [kind for kind in KINDS if rates[kind]]
        loads = [load for (client, kind), load in self._loads.items() if self._is_running(client, kind)]
        is_hot = any(load.key or load.hot_percent > 100 * HOT_SHARE for load in loads)
        add_shard, spread = self._add_shard(loads), self._spread_keys(loads)
        is_measured, shortfall = False, stoppage(state, self.account, kinds)
        failures = {kind: self._failure(kind) for kind in kinds}
        is_stopped = shortfall is not None
        if shortfall is not None:
            failures[kinds[0]] = "are refused" if shortfall.cause == "refused" else "are waiting"
        if sample is not None and not self._is_moving and self._has_settled(sample):
            is_measured = self._is_settled = True
            top_key, top_count = keys.most_common(1)[0] if keys else ("", 0)
            share = top_count / (keys.total() or 1)
            measures = Measures(
                state, sample, offered, top_key, share, len(keys), add_shard, spread, self.account
            )
            failures = {kind: words or self._delay(kind, measures) for kind, words in failures.items()}
            if shortfall is None and any(failures.values()):
                shortfall = explain(measures)
                if shortfall and shortfall.cause == "slow" and sample["at_us"] < self._recovered_us:
                    is_measured, shortfall, self._is_settled = False, None, False
        short = [kind for kind in kinds if failures[kind]]
        newest = self._samples[-1] if self._samples else None
        shares = {str(kind): share_words(kind, newest[kind], kind in short) for kind in kinds if newest}
        meters = {
            str(kind): self._meter(kind, rates[kind], failures[kind], is_stopped and kind == kinds[0])
            for kind in kinds
        }
        served = served_rate(sample, meters) if sample and is_measured else None
        has_own_verdict = shortfall is not None and shortfall.cause == "no-leader"
        demand: DemandState = {
            "offered": offered, "served": served, "shares": shares, "meters": meters, "short": short,
            "has_hot_key": is_hot, "cause": shortfall.cause if shortfall else None,
            "says": self._system.wording.say(self._sentence(kinds, short, shortfall, is_stopped)),
            "headline": f"{short[0].title()}s {failures[short[0]]}" if short and not has_own_verdict else "",
            "remedy": shortfall.remedy if shortfall else None,
            "offers": [add_shard, spread if is_hot else self._heat_key(loads)], "guide": None,
        }  # fmt: skip
        step = demand["guide"] = self._guide(demand, shortfall) if self.account else None
        if step is not None:
            step["says"] = self._system.wording.say(step["says"])
        for each in filter(None, (demand["remedy"], *demand["offers"], step and step["action"])):
            each["label"] = self._system.wording.say(each["label"])
        return demand

    def _guide(self, demand: DemandState, shortfall: Shortfall | None) -> GuideState:
        """Return the card's sentence and button."""
        assert self.account is not None
        return diagnosis(self._state, self.account, demand, shortfall)

    def _meter(self, kind: OperationKind, asked: float, failure: str, is_stopped: bool) -> MeterState:
        settings, newest = self._state["settings"], self._samples[-1] if self._samples else None
        # The window still has the OKs from before a stop. With shards, the others may go on.
        is_new = newest is None or newest["at_us"] < self._asked_us[kind] + AVERAGE_US
        if is_stopped and settings["shards"] == 1 and (is_new or (newest and newest[kind]["answered"])):
            return stopped_meter(kind, failure)
        if newest is None or is_new:
            return new_rate_meter(kind, asked)
        wanted = asked if settings["outstanding"] else 0
        return measured_meter(kind, newest, failure, wanted, is_settled=self._is_settled)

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
        ended = sum(
            each["answered"] + each["stored"] + each["refused"] + each["unanswered"] for each in kinds
        )
        is_piling = abs(started - ended) > PILING_SHARE * started
        settled_us = self._changed_us + SETTLING_US + is_piling * AVERAGE_US
        return self._is_settled or sample["at_us"] >= settled_us

    def _failure(self, kind: OperationKind) -> str:
        """Return how requests of a kind failed in the newest sample, if any did."""
        if not self._samples:
            return ""
        rates = self._samples[-1][kind]
        rate, words = max((rates["refused"], "are refused"), (rates["unanswered"], "time out"))
        return words if rate else ""

    def _delay(self, kind: OperationKind, measures: Measures) -> str:
        """Return what holds up requests of a kind that don't fail, if anything does.

        Some are always on their way, so it isn't enough that fewer were answered than sent. They pile up if
        the oldest has also waited longer than the slow ones of the window before."""
        rates, earlier = measures.sample[kind], self._samples[0][kind]
        if kind == "write" and self._state["settings"].get("wait-for") == "nobody":
            return "are dropped" if rates["stored"] + 1 < (1 - 2 * PILING_SHARE) * rates["started"] else ""
        is_overdue = rates["waiting_us"] > max(OVERDUE_US, earlier["p99_us"] or 0)
        is_piling = is_overdue and (rates["waiting"] > earlier["waiting"] + 1 or not rates["answered"])
        limit = self._state["settings"]["outstanding"]
        is_limited = any(
            0 < limit <= each["write"]["waiting"] + each["read"]["waiting"] for each in self._samples
        )
        return "are waiting" if is_piling or (is_limited and measures.is_held_back) else ""

    def _sentence(
        self,
        kinds: list[OperationKind],
        short: list[OperationKind],
        shortfall: Shortfall | None,
        is_stopped: bool,
    ) -> str:
        """Say whether the traffic gets through. The meters have the figures."""
        if shortfall is not None and (is_stopped or not self._is_settled):
            return capital(shortfall.because)
        if self._is_moving:
            return "Keys are moving to their new shards. Writes to those keys wait until they've arrived."
        if not self._is_settled:
            return "Measuring how much of the traffic gets through…"
        if shortfall is not None:
            return f"Not all the {listed([f'{kind}s' for kind in short])} get through: {shortfall.because}"
        if self._samples[-1]["write"]["stored"]:
            return "The writes are stored. Their client asks for no OK."
        return f"All the {listed([f'{kind}s' for kind in kinds])} get through."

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
        label = f"Start again with {grown['shards']} shards on {grown['nodes']} nodes"
        note = "In a real cluster, a new node holds nothing until you reassign shards to it."
        return {
            **offer(label, *map(print_command, loads)),
            "settings": {**self._chosen(settings), **grown},
            "note": self._system.wording.say(note),
        }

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
