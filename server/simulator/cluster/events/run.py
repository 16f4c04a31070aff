"""Events of the run as a whole: commands, settings, load and limits."""

from __future__ import annotations

from dataclasses import dataclass, field

from server.simulator.cluster.commands import Command
from server.simulator.cluster.events.base import Event
from server.simulator.cluster.messages import ClientId, NodeId
from server.simulator.cluster.versions import implied_settings


@dataclass(slots=True)
class CommandAccepted(Event):
    """A command from a person, a script or a lesson was accepted."""

    name = "command.accepted"
    command: Command


@dataclass(slots=True)
class SettingChanged(Event):
    """A setting changed, for the cluster or for one node. A run's first events name its settings."""

    name = "setting.changed"
    setting: str
    value: str | int | bool
    """As stored in `Settings`: times in microseconds, switches as booleans."""
    node: NodeId | None
    brings: tuple[tuple[str, str | int | bool], ...] = field(default=(), repr=False)
    """For the opening event of `protocol`: the values of the `UNCOUNTED` settings."""

    @property
    def values(self) -> dict[str, str | int | bool]:
        """The settings that the event sets. The protocol brings those that have no opening event."""
        is_opening = self.setting == "protocol" and self.cause is None
        implied = implied_settings(str(self.value)) if is_opening else {}
        return {self.setting: self.value, **implied, **dict(self.brings)}


@dataclass(slots=True)
class LoadChanged(Event):
    """A client's background traffic started, changed or stopped."""

    name = "load.changed"
    client: ClientId
    operation_kind: str
    """`write` or `read`."""
    interval_us: int | None
    """Mean time between operations; `None` when stopped."""


@dataclass(slots=True)
class LimitReached(Event):
    """Something reached its maximum; the sentence says what happens as a result."""

    name = "limit.reached"
    what: str
    limit: int
    says: str


@dataclass(slots=True)
class Remark(Event):
    """Something that only a run with real servers has, such as a server's own error. It describes itself."""

    name = "server.remarked"
    says: str
