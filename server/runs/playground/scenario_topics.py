"""The headings in the menu of scenarios."""

from __future__ import annotations

_SCENARIOS = {
    "Writes and reads": "happy-path stale-read sync-blocks quorum-survives unknown-outcome",
    "Lost writes": (
        "ok-before-copies copies-not-sent async-loss power-failure stalest-promoted semi-sync-gives-up"
    ),
    "Elections and failover": "election contested-election split-vote no-majority name-cache",
    "Given logs": "figure-7 figure-8 figure-8-committed",
    "Two leaders": "partition-heal old-leader-returns old-primary-returns",
    "Load": "more-followers one-slow-node overloaded-leader retries",
    "Shards": "machine-with-many-shards hot-key resharding half-a-transfer",
}
SCENARIO_TOPICS = {name: topic for topic, names in _SCENARIOS.items() for name in names.split()}
"""The heading of each scenario that shows something with every safety rule on."""
UNLISTED = frozenset({"copies-not-sent", "unsent-write"})
"""Scenarios that the menu leaves out. Stored rooms, embeds and lectures name them, so they must stay."""
