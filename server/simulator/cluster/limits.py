"""Units, and all limits of a run."""

from __future__ import annotations

from dataclasses import dataclass

MILLISECOND = 1_000
"""Microseconds in a millisecond. Virtual time is counted in whole microseconds."""
SECOND = 1_000_000
"""Microseconds in a second."""

WRITE_BYTES = 128
"""The size assumed for an entry where a setting counts bytes: about one small row and its commit record."""
BACKLOG_ENTRY_BYTES = 1024
"""The size assumed for an entry in a backlog: the smallest one then holds 16."""

NODE_LETTERS = "ABCDEFGHI"
"""Names for nodes, in the order they're assigned."""


@dataclass(frozen=True, slots=True)
class Limits:
    """Upper and lower bounds. Reaching one causes a refusal or an event that explains it."""

    nodes_min: int = 2
    """The fewest that `remove` leaves. A run can start with a single node."""
    nodes_max: int = len(NODE_LETTERS)
    clients_max: int = 5
    shards_max: int = 12
    log_entries_kept_max: int = 10_000
    """The highest `keep-log`. However few a log keeps, it recognises retries of this many entries."""
    log_entries_max: int = 100_000
    """Entries in one log that no snapshot can replace, because they aren't committed; further writes are
    refused as `log full`."""
    messages_in_flight_max: int = 5_000
    """Messages in flight at once; further ones are lost."""
    operations_pending_max: int = 200
    """Unfinished operations of one client, without background traffic; further commands are refused."""
    operations_outstanding_max: int = 10_000
    """Unfinished background operations of one client if `outstanding` is `none`."""
    requests_queued_max: int = 10_000
    """Requests waiting for one busy node if `queue` is `none`; further ones are refused."""
    reads_waiting_max: int = 2_000
    """Reads waiting at one replica; after that, the oldest is dropped, as its client gave up long ago."""
    writes_waiting_max: int = 100
    """Unfinished writes at a streaming primary (PostgreSQL: `max_connections`); further ones are refused."""
    key_characters_max: int = 16
    value_characters_max: int = 32
    load_per_second_max: int = 5_000
    """Background operations per second of all clients together."""
    time_us_max: int = 24 * 3600 * SECOND
    """The longest run, and the longest time a command accepts."""
    regions_max: int = 5
    region_characters_max: int = 16
    given_entries_max: int = 30
    """Entries in a log that a run starts with."""
    given_term_max: int = 999


LIMITS = Limits()
