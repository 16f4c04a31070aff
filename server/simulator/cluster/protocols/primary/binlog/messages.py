"""The entries of a binary log, and a replica's request for them."""

from __future__ import annotations

from dataclasses import dataclass

from server.simulator.cluster.functions import Computed, first_result, is_call
from server.simulator.cluster.messages import LogEntry, Signal, TimedEntry


class RowChange(TimedEntry):
    """An entry that has the row as it was on the node that wrote it (`binlog_format = ROW`)."""

    before: str | None = None
    is_statement = False
    """True if replicas repeat the request instead, whatever row they have."""

    @classmethod
    def of(cls, entry: LogEntry, before: str | None, log_format: str = "rows") -> RowChange:
        """Return the change that an entry makes to a row with this value."""
        change = cls(*entry)
        change.before = before
        is_computed = isinstance(entry.value, Computed)
        change.is_statement = is_call(entry.value) if is_computed else log_format != "rows"
        return change

    @property
    def is_refused(self) -> bool:
        """True if this is a `cas` that found another value."""
        return self.kind == "cas" and self.before != self.expected

    @property
    def after(self) -> str | None:
        """The row's new value; `None` if there's no row."""
        return self.before if self.is_refused else first_result(self.value)

    def conflict(self, has_row: bool) -> str | None:
        """Return why a replica can't repeat this change, or None. It finds a row by its key alone, so it
        overwrites a different value without noticing."""
        if self.is_statement or self.before == self.after or has_row == (self.before is not None):
            return None
        return "duplicate key" if has_row else "missing row"


@dataclass(frozen=True, slots=True)
class DumpRequest(Signal):
    """A replica connects to its source and says what it has (`COM_BINLOG_DUMP_GTID`)."""

    kind = "connect"
    last_index: int

    @property
    def says(self) -> str:
        """The words that complete "B sends A …"."""
        return "a request for the transactions that it doesn't have"
