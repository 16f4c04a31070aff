"""Read and judge a history file, without printing anything."""

from server.observers.guarantees.histories.entries import value_text
from server.observers.guarantees.histories.operations import read_history
from server.observers.guarantees.linearizability import check_history


def operations_in(path, pairs=None):
    return read_history(path, pairs)[0]


def check_file(path, pairs=None):
    """Return a verdict for each key, whose first value is null."""
    return check_history(operations_in(path, pairs), initial=value_text(None))
