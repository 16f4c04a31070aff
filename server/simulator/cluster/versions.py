"""Versions of the defaults, and the settings that each run opens with.

A link or a file leaves out the settings that have their default, so its version says which defaults those
were. To change a default, raise `VERSION` and put the old value into `EARLIER_DEFAULTS`.
"""

from __future__ import annotations

from server.simulator.cluster.settings import SETTINGS, Settings

Value = str | int | bool

FIRST_VERSION = 1
"""The version of a file that names none."""
VERSION = 1
"""The version of today's defaults. New links, files and rooms get it."""

EARLIER_DEFAULTS: dict[int, dict[str, dict[str, Value]]] = {}
"""The defaults that changed right after each version, by system: `{1: {"textbook": {"pre-vote": False}}}`.

Values are stored values, by the name of a setting or of the system's parameter. The textbook's also apply to
every system that doesn't choose that setting itself."""

_FIRST_SETTINGS = {
    "": """nodes clients shards replication-factor sharding splits ring-points protocol replication level
        semi-sync-followers semi-sync-nodes semi-sync-order semi-sync-timeout failover reads leader-reads
        session staleness-bound heartbeat election-timeout-min election-timeout-max latency client-latency
        jitter delivery flush apply batch window keep-log capacity service queue operation-timeout retries
        discovery name-cache clock fencing vote-check majority truncate-on-rejoin commit-only-own-term
        lease-step-down idempotent-retries pre-vote quorum-check outstanding arrivals keys""",
    "primary": """cancel standby-writes apply-delay streaming commit-level lazy-flush sender-timeout
        receiver-timeout reconnect-interval agents key-lifetime agent-interval agent-timeout promotion-lag
        auto-rewind transaction-ids wait-point follower-confirms keep-unapplied recover-as strict-order""",
    "fetch": """wait-for min-in-sync strict-minimum lag-timeout session-timeout fetch-wait unclean-election
        eligible-leaders preferred-leader""",
}
"""The settings that open a run with an event each: those of every protocol, then each protocol's own.

Never add to these. Links, scenario files and stored rooms count events, so the count can't change."""

UNCOUNTED = (
    "startup-wait", "blocking-flush", "sticky-leader", "health-check", "replace-member", "pinned-reads",
)  # fmt: skip
"""Settings that a released preset has gained. An opening event of their own would change that count."""


def earlier_defaults(system: str, version: int) -> dict[str, Value]:
    """Return a system's own defaults in a version, if they've changed since."""
    earlier: dict[str, Value] = {}
    for each in sorted(EARLIER_DEFAULTS, reverse=True):
        if each >= version:
            earlier |= EARLIER_DEFAULTS[each].get(system, {})
    return earlier


def implied_settings(protocol: str) -> dict[str, Value]:
    """Return a protocol's newer settings, each with the value that leaves a run as it was without it."""
    first = f"{_FIRST_SETTINGS['']} {_FIRST_SETTINGS.get(protocol, '')}".split()
    earlier, defaults = earlier_defaults("textbook", FIRST_VERSION), Settings()
    return {
        name: earlier.get(name, defaults.value(name))
        for name, row in SETTINGS.items()
        if row.applies_to(protocol) and name not in first
    }


def opening_settings(settings: Settings) -> dict[str, Value]:
    """Return the settings that a run's first events name. A newer one is named only if it isn't implied."""
    implied = implied_settings(settings.protocol)
    names = [name for name, row in SETTINGS.items() if row.applies_to(settings.protocol)]
    first = [name for name in names if name not in implied]
    newer = [name for name, value in implied.items() if settings.value(name) != value]
    return {name: settings.value(name) for name in first + newer}
