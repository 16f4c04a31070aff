"""Follow the Leader: watch leader-follower replication happen.

The Python API is `Cluster`, `sweep` and their exceptions: see docs/python.md. `server.lab` has the classes
for a learner's code. Every other name is private.
"""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from server.hosts.scripting import Cluster, CommandRefused, ExpectationFailed, SweepInterrupted, sweep

__all__ = ["Cluster", "CommandRefused", "ExpectationFailed", "SweepInterrupted", "sweep"]

__version__ = "0.13.0"
"""The only place that names the version; the package's metadata is built from it."""


def __getattr__(name: str) -> object:
    """Import the Python API only when it's used, because every other module imports this one."""
    if name not in __all__:
        raise AttributeError(f"module 'server' has no attribute {name!r}")
    return getattr(import_module("server.hosts.scripting"), name)


def __dir__() -> list[str]:
    return [*__all__, "__version__"]
