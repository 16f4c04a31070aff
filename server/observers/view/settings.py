"""The settings and the background traffic in the visible state."""

from __future__ import annotations

from server.observers.view.fold import Fold, on
from server.observers.view.lookups import HEAVY_INTERVAL_US
from server.simulator.cluster import events
from server.simulator.cluster.families import family_of
from server.simulator.cluster.settings import SAFETY_SWITCHES


class SettingsFold(Fold):
    """Keeps `settings`, `run` and the clients' load up to date."""

    @on(events.SettingChanged)
    def _on_setting(self, event: events.SettingChanged) -> None:
        if event.node is not None:
            self.document.set(["nodes", event.node, "settings", event.setting], event.value)
            return
        mode = self.state["settings"].get("replication")
        if event.values.get("replication", mode) != mode:
            for name, operation in self.state["operations"].items():
                if operation["acknowledged_us"] is not None and "ok_under" not in operation:
                    self.document.set(["operations", name, "ok_under"], operation["replication"] or mode)
        for setting, value in event.values.items():
            self.document.set(["settings", setting], value)
        if event.setting in SAFETY_SWITCHES:
            is_off = [name for name in SAFETY_SWITCHES if self.state["settings"].get(name) is False]
            if is_off != self.state["run"]["modified"]:
                self.document.set(["run", "modified"], is_off)
        for name, node in self.state["nodes"].items():
            if event.setting in node["settings"]:
                self.document.delete(["nodes", name, "settings", event.setting])
        if "capacity" in event.values:
            self._show_flows()
        if event.setting == "clients" and event.at_us == 0:
            for number in range(1, int(event.value) + 1):
                client = {
                    "knows": [None],
                    "noticed_us": [None],
                    "cached_until_us": [None],
                    "load": {"write": None, "read": None},
                    "last": None,
                }
                self.document.set(["clients", str(number)], {**client, "load_commands": {}})

    @on(events.LoadChanged)
    def _on_load(self, event: events.LoadChanged) -> None:
        self.document.set(["clients", event.client, "load", event.operation_kind], event.interval_us)
        self._show_flows()

    def _show_flows(self) -> None:
        """Name the traffic that's drawn as a flow. With a capacity, that's all of it."""
        has_capacity = bool(self.state["settings"].get("capacity"))
        for name, client in self.state["clients"].items():
            flows = [
                kind
                for kind, interval_us in client["load"].items()
                if isinstance(interval_us, int) and (has_capacity or interval_us <= HEAVY_INTERVAL_US)
            ]
            if flows != client.get("flows", []):
                self.document.set(["clients", name, "flows"], flows)

    @on(events.NodeAdded)
    def _on_node_added(self, event: events.NodeAdded) -> None:
        """Name the dialect, now that the opening settings are complete."""
        if (dialect := family_of(self.state["settings"]).dialect) != self.state["run"]["dialect"]:
            self.document.set(["run", "dialect"], dialect)
