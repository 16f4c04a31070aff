"""Random settings and changes for a primary with streaming replication."""

from __future__ import annotations

from server.cluster.acknowledge import COMMIT_LEVELS
from server.cluster.settings import MILLISECOND, SECOND

STREAMING_SWITCHED: dict[str, tuple[str | int | bool, ...]] = {
    "commit-level": COMMIT_LEVELS,
    "lazy-flush": (200 * MILLISECOND, SECOND),
    "apply-delay": (0, 0, SECOND),
    "sender-timeout": (0, 3 * SECOND, 60 * SECOND),
    "receiver-timeout": (0, 3 * SECOND, 60 * SECOND),
    "reconnect-interval": (500 * MILLISECOND, SECOND),
    "standby-writes": ("redirect", "error"),
    "cancel": ("warning", "disconnect"),
    "promotion-lag": (0, 2**20),
    "auto-rewind": (False, True),
    "semi-sync-order": ("any", "first"),
}
"""The settings that can change in mid-run, and their values."""

STREAMING = {
    **STREAMING_SWITCHED,
    "streaming": (True,),
    "agents": (False, True),
    "key-lifetime": (5 * SECOND,),
    "agent-interval": (SECOND,),
    "agent-timeout": (2 * SECOND,),
    "level": ("flushed",),
    "semi-sync-timeout": (0,),
}
"""The values that a run can begin with."""
