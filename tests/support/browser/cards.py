"""A way to each kind of the playground's card, and a visitor who presses all of a card's buttons."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from uuid import uuid4

from server.runs.playground.recipes import Variant
from server.runs.run.start import CALM
from tests.support.browser.manual_clock import TICK_SECONDS
from tests.support.browser.presser import Control, Presser
from tests.support.counting import SETTINGS

PASS_TICKS = """async ([count, seconds]) => {
  while (count-- > 0) await lockstep.request('pass-time', seconds);
}"""
KEEPING_THE_RUN = ("Copy", "Drag", "Replay", "Who can win")
ASKED = "[data-pointed], .load-card .primary, .menu:popover-open [role=menuitem]"
ENDING = "#result, .load-card .primary:has-text('Try “')"
WAITS_MAX = 40
"""How often time may pass in an item of *Try this*."""


@dataclass(frozen=True)
class Way:
    """How to get to a card. `script` has commands and seconds to wait, separated by semicolons."""

    script: str = ""
    settings: Mapping[str, object] = field(default_factory=dict)
    scenario: str = CALM
    look_us: int | None = None
    holds: bool = False
    """True if time slows down and waits for a repair, as it does for a visitor."""


def under_traffic(script: str, **settings: object) -> Way:
    """Return the way to a card about the load on nodes that each take ten requests a second."""
    return Way("; ".join([*(f"set {each}" for each in SETTINGS), script]), settings)


SYNC = {"replication": "sync"}
RESULTS = {
    "lost": Way("1; partition A client 1 | B C; write x 2; 9"),
    "two_leaders": Way("1; partition A client 1 | B C; 9; write x 2; 2", {"quorum-check": False}),
    "stale": Way("cut A C; write x 2; 1; read x from C; 1"),
    "waiting": Way("kill C; write x 2; 6", SYNC, holds=True),
    "unanswered": Way("kill C; write x 2; 9", SYNC),
    "refused": Way("kill C; 12; write x 2; 1", {"system": "kafka", "min.insync.replicas": 3}),
    "no_leader": Way("kill A; kill B; 9"),
    "survived": Way("write x 2; 3; kill A; 9"),
    "fresh": Way("write x 2; 2; read x from C; 1"),
    "rivals": Way("promote B; 1", {"system": "mysql"}),
    "different_results": Way("set log-format statements; compute x uuid(); 3"),
    "one_leader_per_term": Way(scenario="majority-off", look_us=6_000_000),
    "committed_never_lost": Way(scenario="older-term-committed", look_us=17_000_000),
    "log_matching": Way(scenario="truncation-off", look_us=9_500_000),
    "linearizable": Way(scenario="retry-twice", look_us=8_750_000),
}
"""By the result's kind. The recipes lead to further ones."""
OUTRANKED = {
    "state_machine_agreement", "acknowledged_is_committed", "read_your_writes", "monotonic_reads",
    "monotonic_writes", "writes_follow_reads", "consistent_prefix", "bounded_staleness",
}  # fmt: skip
"""The results without a way. They come with a loss or a stale read, which usually takes the card."""

WRITES = "load writes 4/s by 2"
TRAFFIC = {
    "Read from all nodes": under_traffic("load reads 14/s by 2; 5"),
    "Add a follower": under_traffic("set reads round-robin; load reads 36/s by 2; 5"),
    "Add a shard": under_traffic("load writes 14/s by 2; 5"),
    "Spread over many keys": under_traffic("load writes 14/s on x by 2; 5", shards=2),
    "Bring C back": under_traffic(f"{WRITES}; kill C; 8", **SYNC),
    "Heal the network": under_traffic(f"{WRITES}; 2; cut client 2 A; 3"),
    "Speed A up": under_traffic(f"{WRITES}; set capacity 2/s on A; 5"),
    "Send without waiting": under_traffic(f"set client-latency 500ms; set outstanding 1; {WRITES}; 5"),
    "Promote B": under_traffic(f"{WRITES}; 1; kill A; 8", system="redis", sentinel="off"),
}
"""By the start of the main button's label."""

PARTS = {
    "script": Way(scenario="async-loss"),
    "given": Way(scenario="given-logs"),
    "tries": Way(),
}
"""The card's other sections, by their id."""


class CardPresser(Presser):
    """Gets to cards, and presses their buttons."""

    def go(self, way: Way) -> None:
        """Start a new run, and play it up to a card, by one of its seconds in each tick."""
        self.presses.append(f"({way})")
        if self.page.locator(".space-time").count():
            self.page.locator("#picture").dispatch_event("click")
        self.request("restart", scenario=way.scenario, settings=dict(way.settings), look_us=way.look_us)
        self.request("playback", action="follow" if way.holds else "steady", speed=1 / TICK_SECONDS)
        commands: list[str] = []
        for line in filter(None, way.script.split("; ")):
            if not line[0].isdigit():
                commands.append(line)
                continue
            if commands:
                self.request("press", id=str(uuid4()), commands=commands, awaits_repairs=True)
            self.page.evaluate(PASS_TICKS, [int(line), TICK_SECONDS])
            commands = []
        self.pass_time(0)
        self.check()

    def buttons(self) -> dict[str, Control]:
        """Return the card's buttons by name, without the one that closes every card."""
        offered = self.controls("#card :not(#close-card)")
        return {each.name: each for each in offered}

    def open_link(self, link: str) -> None:
        """Start the run of a link."""
        self.presses.append(f"({link})")
        self.request("open", link=link)
        self.pass_time(0)

    def follow(self, variant: Variant) -> None:
        """Start an item of *Try this*, and press the button that each step asks for."""
        self.go(Way(scenario=variant.name))
        for _ in range(WAITS_MAX):
            if self.page.locator(ENDING).locator("visible=true").count():
                return
            if asked := next(iter(self.controls(ASKED)), None):
                self.press(asked, 1)
            else:
                self.pass_time(1)
        raise AssertionError("\n".join([f"{variant.name} didn't end, after:", *self.presses]))

    def press_all(self, arrive: Callable[[], object], selector: str) -> None:
        """Press each button of the card that has `selector`. `arrive` leads there, also after a press."""
        self.presses.clear()
        arrive()
        assert self.page.locator(selector).is_visible(), f"no {selector} in {self.page.inner_text('#card')}"
        for name in sorted(self.buttons(), key=lambda name: not name.startswith(KEEPING_THE_RUN)):
            if name not in self.buttons() or not self.page.locator(selector).is_visible():
                arrive()
            self.press(self.buttons()[name], 0)
            if self.page.locator("dialog:modal, :popover-open:has(button)").count():
                self.escape()
            if self.page.locator("body.past").count():
                self.page.keyboard.press("0")
                self.settle()
