"""The story *Sync or async?*: what clients got in the present mode, and what to try next.

Like *Share the reads*, it keeps no position. Each step follows from the cluster and from the chart's own
figures, so the plain buttons and *Undo* move it on too.
"""

from __future__ import annotations

from server.account.account import Account
from server.cluster.commands import SetSetting
from server.cluster.phrases import counted, duration, listed, to_two_digits
from server.cluster.settings import SECOND
from server.language import print_command
from server.schema import ClusterState, GuideState, OfferState
from server.systems.modes import MODES, Mode
from server.view.costs import STOPPED_FROM_US
from server.view.remedies import offer, promotion, repair
from server.view.scaling import step

WATCHING_US = 3 * SECOND
"""How long a change is watched before the story says what it did."""
SLOW_US, REAL_SLOW_US = 500_000, 250_000
"""The latency of a slow follower's link."""


class TradeOff:
    """The story at one moment of a run that has writes, and one shard."""

    def __init__(self, state: ClusterState, account: Account, now_us: int, changed_us: int) -> None:
        self._state, self._account, self._now_us, self._costs = state, account, now_us, state["costs"]
        self._is_early = now_us < changed_us + WATCHING_US
        self._async, self._quorum, self._sync = MODES[state["run"]["system"]]
        self._is_textbook = state["run"]["system"] == "textbook"
        self._periods = list(self._costs["periods"].values())
        self._mode = self._periods[-1]["mode"]
        self._wait = _roughly(self._periods[-1]["wait_us"] or 0)
        self._leader = account.leader()
        self._followers = [name for name in account.running(0) if name != self._leader]
        self._down = [name for name in state["nodes"] if account.state(name) != "up"]
        self._crashes = [
            each for each in self._periods if each["mode"] == self._async.name and each["failovers"]
        ]

    def guide(self, cause: str | None) -> GuideState | None:
        """Return the present step, or None if the visitor has done something that needs a diagnosis."""
        if (vacancy := self._account.vacancy(0)) is not None:
            if vacancy.reason == "manual" and (action := promotion(self._account)):
                return step("There's no leader, and nobody takes over until you say so.", action)
            return None if vacancy.is_stuck else _wait("There's no leader. Wait for a follower to take over.")
        if not self._followers or self._leader is None or self._leader in self._down:
            return None
        if self._account.cuts and self._mode != self._async.name:
            return None
        if self._is_early:
            return _wait("Watch what happens to the writes.")
        is_stopped = not self._waits_us(self._now_us - STOPPED_FROM_US)
        if is_stopped and self._down and cause == "follower" and self._can_shrink_isr:
            return _wait(f"Writes have stopped. Wait for {listed(self._down)} to drop out of the ISR.")
        if self._mode == self._sync.name and self._down:
            return self._without_follower(is_stopped)
        if is_stopped or not self._periods[-1]["ok"]:
            return None
        if self._mode == self._async.name:
            return self._after_crash() if self._crashes else self._before_crash()
        return self._in_sync() if self._mode == self._sync.name else self._in_between()

    @property
    def _can_shrink_isr(self) -> bool:
        account = self._account
        return account.family.followers_fetch and all(account.state(each) == "up" for each in account.actors)

    def _waits_us(self, from_us: int) -> list[int]:
        """Return the longest wait in each of the chart's bins since a moment."""
        bins = self._costs["bins"].values()
        return [each["wait_us"] for each in bins if each["at_us"] >= from_us and "wait_us" in each]

    def _before_crash(self) -> GuideState | None:
        leader, says = self._leader, f"With {self._mode}, a write usually gets its OK in {self._wait}."
        kill = offer("Kill the leader", f"kill {leader}")
        if self._down:
            return step(f"{says} It doesn't need {listed(self._down)}.", self._revival())
        if self._is_textbook:
            return None if self._account.cuts else step(f"{says} What if the leader dies?", kill)
        # A real leader sends its copies at once, so a crash alone rarely loses any.
        if not self._account.cuts:
            cuts = (f"cut {leader} {name}" for name in self._followers)
            return step(f"{says} What if its copies can't leave?", offer(f"Cut {leader} off", *cuts))
        cut = {name for name, link in self._state["links"].items() if link["cut"]}
        if all(f"{leader}>{name}" in cut for name in self._followers):
            return step(f"{leader} can't reach its followers, but it still says OK. What if it dies?", kill)
        return None

    def _after_crash(self) -> GuideState:
        lost = sum(each["lost"] for each in self._periods if each["mode"] == self._mode)
        loss = f"lost {counted(lost, 'write')} that had an OK" if lost else "lost nothing this time"
        if self._down or self._account.cuts:
            return step(f"{self._leader} leads now. With {self._mode}, we {loss}.", self._revival())
        says = f"The OKs are quick, {'but' if lost else 'and'} we {loss}"
        return step(f"{says}. What if we wait for the copies?", _switch(self._sync))

    def _revival(self) -> OfferState:
        """Return the button that brings every node back. A replaced primary needs a new copy of the data."""
        found = repair(self._account, self._down)
        if found and (not self._down or found["commands"] != ["heal"]):
            return found
        names, lines = listed(self._down), [f"rebuild {name}" for name in self._down]
        if self._account.cuts:
            return offer(f"Heal, and rebuild {names}", "heal", *lines)
        return offer(f"Rebuild {names}", *lines)

    def _in_sync(self) -> GuideState:
        latency_us = self._state["settings"]["latency"]
        for name in self._followers:
            link = self._state["links"].get(f"{self._leader}>{name}")
            if link and (link["latency_us"] or 0) > latency_us:
                longest = _roughly(max(self._waits_us(self._now_us - WATCHING_US)))
                says = f"{name} is slow, and writes now wait up to {longest}. What if {name} dies?"
                return step(says, offer(f"Kill {name}", f"kill {name}"))
        name, slow_us = (
            self._followers[-1],
            max(SLOW_US if self._is_textbook else REAL_SLOW_US, 2 * latency_us),
        )
        scale = (
            "in this slowed-down cluster"
            if self._is_textbook
            else f"for followers {duration(latency_us)} away"
        )
        says = f"A write usually waits {self._wait} {scale}. What if {name} is slow?"
        return step(says, offer(f"Slow {name} down", f"latency {self._leader} {name} {slow_us}us"))

    def _without_follower(self, is_stopped: bool) -> GuideState:
        down, timeout_us = listed(self._down), self._state["settings"].get("semi-sync-timeout")
        if is_stopped and timeout_us:
            return _wait(
                f"Without {down}, writes have stopped. The leader waits up to {duration(timeout_us)}."
            )
        if is_stopped:
            says = f"Without {down}, writes have stopped: none gets an OK. Can we wait for fewer copies?"
        elif timeout_us and len(self._followers) < 2:
            says = f"The leader gave up on {down}, and fell back to async. Now it waits for no copy at all."
        else:
            says = f"Writes still get their OK without {down}."
        return step(says, _switch(self._quorum))

    def _in_between(self) -> GuideState:
        without = f" without {listed(self._down)}" if self._down else ""
        says = f"With {self._mode}, writes go on{without}, and usually wait {self._wait}."
        if not self._crashes:
            return step(says, _switch(self._async))
        if not any(each["mode"] == self._sync.name for each in self._periods):
            return step(says, _switch(self._sync))
        return {**step(says), "is_last": True}


def _wait(says: str) -> GuideState:
    return {**step(says), "is_waiting": True}


def _switch(mode: Mode) -> OfferState:
    return offer(
        f"Switch to {mode.name}", *(print_command(SetSetting(*each)) for each in mode.values.items())
    )


def _roughly(time_us: int) -> str:
    return duration(to_two_digits(time_us))
