"""The network's faults in the visible state."""

from __future__ import annotations

from itertools import permutations
from typing import Any

from server.observers.view.fold import Fold, on
from server.simulator.cluster import events


class LinkFold(Fold):
    """Keeps `links` and `groups` up to date."""

    def _on_link(self, source: str, target: str, **changes: Any) -> None:
        name = f"{source}>{target}"
        whole = {"cut": False, "latency_us": None, "loss_percent": 0}
        link = {**whole, **self.state["links"].get(name, {}), **changes}
        if link != whole:
            self.document.set(["links", name], link)
        elif name in self.state["links"]:
            self.document.delete(["links", name])

    @on(events.LinkCut)
    def _on_link_cut(self, event: events.LinkCut) -> None:
        self._on_link(event.source, event.target, cut=True)

    @on(events.LinkHealed)
    def _on_link_healed(self, event: events.LinkHealed) -> None:
        self._on_link(event.source, event.target, cut=False)
        groups, links = self.state["groups"] or [], self.state["links"]
        across = {f"{a}>{b}" for one, other in permutations(groups, 2) for a in one for b in other}
        is_whole = not any(links[name]["cut"] for name in across & links.keys())
        if is_whole and f"{event.source}>{event.target}" in across:
            self.document.set(["groups"], None)

    @on(events.LinkChanged)
    def _on_link_changed(self, event: events.LinkChanged) -> None:
        self._on_link(
            event.source, event.target, latency_us=event.latency_us, loss_percent=event.loss_percent
        )

    @on(events.NetworkPartitioned)
    def _on_partitioned(self, event: events.NetworkPartitioned) -> None:
        self.document.set(["groups"], [list(group) for group in event.groups])

    @on(events.NetworkHealed)
    def _on_network_healed(self, event: events.NetworkHealed) -> None:
        if self.state["groups"] is not None:
            self.document.set(["groups"], None)
