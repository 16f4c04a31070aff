"""The regions in the visible state. A run without any has no such part."""

from __future__ import annotations

from copy import deepcopy

from server.observers.view.document import Document
from server.observers.view.fold import Fold, on
from server.simulator.cluster import events


class RegionFold(Fold):
    """Keeps `regions` up to date. It must see an event after the folds of nodes and links."""

    def _regions(self) -> dict[str, Document]:
        return {region["name"]: deepcopy(region) for region in self.state.get("regions", ())}

    def _show(self, regions: dict[str, Document]) -> None:
        nodes = self.state["nodes"]
        for region in regions.values():
            states = {nodes[name]["state"] for name in region["members"] if name in nodes}
            is_running = not states or "up" in states
            region["state"] = "up" if is_running else "paused" if "paused" in states else "dark"
            region["is_cut_off"] = self._is_cut_off(region["members"])
        if not regions:
            self.document.delete(["regions"])
        elif list(regions.values()) != self.state.get("regions"):
            self.document.set(["regions"], list(regions.values()))

    def _is_cut_off(self, members: list[str]) -> bool:
        """Return whether no message gets from a region to a node outside it, or back."""
        nodes, links = self.state["nodes"], self.state["links"]
        inside = [name for name in members if name in nodes] or members
        if self.state["groups"] and set(inside) <= set(self.state["groups"][-1]):
            return False  # The last side is the rest of the cluster, from which the others are cut off.
        outside = [name for name in nodes if name not in members]
        outside = outside or [name for name in self.state["clients"] if name not in members]
        names = [name for one in inside for other in outside for name in (f"{one}>{other}", f"{other}>{one}")]
        return bool(names) and all(name in links and links[name]["cut"] for name in names)

    @on(events.RegionAdded)
    def _on_added(self, event: events.RegionAdded) -> None:
        self._show(self._regions() | {event.region: {"name": event.region, "members": [], "latencies": []}})

    @on(events.RegionRemoved)
    def _on_removed(self, event: events.RegionRemoved) -> None:
        regions = self._regions()
        del regions[event.region]
        for region in regions.values():
            region["latencies"] = [each for each in region["latencies"] if each["region"] != event.region]
        self._show(regions)

    @on(events.RegionEntered)
    def _on_entered(self, event: events.RegionEntered) -> None:
        regions = self._without(event.addresses)
        members = [*regions[event.region]["members"], *event.addresses]
        regions[event.region]["members"] = sorted(members, key=lambda each: (not each.isupper(), each))
        self._show(regions)

    @on(events.NodeRemoved)
    def _on_node_removed(self, event: events.NodeRemoved) -> None:
        if "regions" in self.state:
            self._show(self._without((event.node,)))

    def _without(self, addresses: tuple[str, ...]) -> dict[str, Document]:
        regions = self._regions()
        for region in regions.values():
            region["members"] = [each for each in region["members"] if each not in addresses]
        return regions

    @on(events.RegionDistanced)
    def _on_distanced(self, event: events.RegionDistanced) -> None:
        regions, pair = self._regions(), (event.region, event.other)
        for source, target in (pair,) if event.one_way else (pair, pair[::-1]):
            others = [each for each in regions[source]["latencies"] if each["region"] != target]
            regions[source]["latencies"] = [*others, {"region": target, "latency_us": event.latency_us}]
        self._show(regions)

    @on(events.NodeAdded, events.NodeKilled, events.NodeRestarted, events.NodePaused, events.NodeResumed,
        events.LinkCut, events.LinkHealed, events.NetworkPartitioned)  # fmt: skip
    def _on_fault(self, event: events.Event) -> None:
        if "regions" in self.state:
            self._show(self._regions())
