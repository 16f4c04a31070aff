"""Named places where nodes, clients and other actors stand, and the latencies between them."""

from __future__ import annotations

from typing import TYPE_CHECKING

from server.simulator.cluster.events import RegionAdded, RegionDistanced, RegionEntered, RegionRemoved
from server.simulator.cluster.messages import Address

if TYPE_CHECKING:
    from server.simulator.cluster.simulation import Simulation


class Regions:
    """The regions of one run. Most runs have none, and nothing has to stand in one."""

    def __init__(self, simulation: Simulation) -> None:
        self.simulation = simulation
        self.names: list[str] = []
        """In the order in which they were named."""
        self.latencies_us: dict[tuple[str | None, str | None], int] = {}
        """One way, by source and target."""
        self._region_of: dict[Address, str] = {}

    def find(self, name: str) -> str | None:
        """Return a region's name as it was first written, whatever the case; None if there's none."""
        return next((each for each in self.names if each.casefold() == name.casefold()), None)

    def of(self, address: Address) -> str | None:
        """Return the region in which something stands."""
        return self._region_of.get(address)

    def members(self, region: str) -> list[Address]:
        """Return a region's nodes, then its clients, then its other actors."""
        simulation = self.simulation
        addresses = (*simulation.nodes, *simulation.clients, *simulation.actors)
        return [address for address in addresses if self.of(address) == region]

    def latency_us(self, source: Address, target: Address) -> int | None:
        """Return the latency between the regions of two addresses, or None if the settings apply."""
        return self.latencies_us.get((self._region_of.get(source), self._region_of.get(target)))

    def add(self, region: str) -> None:
        """Name a new, empty region."""
        self.names.append(region)
        self.simulation.record(RegionAdded(region))

    def remove(self, region: str) -> None:
        """Forget a region. What stood there then stands in none."""
        self.names.remove(region)
        self._region_of = {address: each for address, each in self._region_of.items() if each != region}
        self.latencies_us = {pair: each for pair, each in self.latencies_us.items() if region not in pair}
        self.simulation.record(RegionRemoved(region))

    def place(self, addresses: tuple[Address, ...], region: str) -> None:
        """Move nodes, clients or other actors to a region. Messages in flight keep their arrival times."""
        self._region_of |= dict.fromkeys(addresses, region)
        self.simulation.record(RegionEntered(region, addresses))

    def set_latency(self, source: str, target: str, latency_us: int, one_way: bool) -> None:
        """Set how long messages take between two regions."""
        self.latencies_us[source, target] = latency_us
        if not one_way:
            self.latencies_us[target, source] = latency_us
        self.simulation.record(RegionDistanced(source, target, latency_us, one_way))
