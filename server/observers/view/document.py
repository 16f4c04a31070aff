"""The visible state as a document that records each change as a patch.

A patch is a list: `["=", path, value]` sets, `["-", path]` deletes, `["+", path, value]` appends to a
list, `["<", path, n]` keeps a list's first n, `[">", path, n]` drops a list's first n.
"""

from __future__ import annotations

from typing import Any

Patch = list[Any]
Document = dict[str, Any]
_CONTAINERS = frozenset({dict, list})


class StateDocument:
    """The state that all folds share. `operations_shown` and `entries_shown` bound what it keeps."""

    __slots__ = (
        "asked", "entries_shown", "is_drawn", "makes_patches", "operations_shown", "patches", "state",
    )  # fmt: skip

    def __init__(
        self, state: Document, operations_shown: int, entries_shown: int, is_drawn: bool = True
    ) -> None:
        self.state = state
        self.operations_shown = operations_shown
        self.entries_shown = entries_shown
        self.is_drawn = is_drawn
        """False if no page will ever draw it."""
        self.makes_patches = is_drawn
        self.patches: list[Patch] = []
        """The changes that the current event has made."""
        self.asked: set[int] = set()
        """The unfinished operations that aren't background traffic. They stay in view under any load."""

    def at(self, path: list[Any]) -> Any:
        """Return the value at a path."""
        value: Any = self.state
        for key in path:
            value = value[key]
        return value

    def set(self, path: list[Any], value: Any) -> None:
        """Set the value at a path."""
        parent: Any = self.state
        for key in path[:-1]:
            parent = parent[key]
        parent[path[-1]] = value
        if self.makes_patches:
            self.patches.append(["=", path, _as_it_is(value) if type(value) in _CONTAINERS else value])

    def set_field(self, part: str, name: str, field: str, value: Any) -> None:
        """Do the same as `set` for a record's field without nested values, in less time."""
        self.state[part][name][field] = value
        if self.makes_patches:
            self.patches.append(["=", [part, name, field], value])

    def update(self, part: str, name: str, fields: Document) -> None:
        """Do the same as `set_field` for several fields."""
        self.state[part][name].update(fields)
        for field, value in fields.items() if self.makes_patches else ():
            self.patches.append(["=", [part, name, field], value])

    def add(self, part: str, name: str, record: Document) -> None:
        """Do the same as `set` for a new record without nested values, in less time."""
        self.state[part][name] = record
        if self.makes_patches:
            self.patches.append(["=", [part, name], record.copy()])

    def remove(self, part: str, name: str) -> None:
        """Delete a record, if it's there."""
        if self.state[part].pop(name, None) is not None and self.makes_patches:
            self.patches.append(["-", [part, name]])

    def delete(self, path: list[Any]) -> None:
        """Delete the value at a path."""
        del self.at(path[:-1])[path[-1]]
        if self.makes_patches:
            self.patches.append(["-", path])

    def append(self, path: list[Any], value: Any) -> list[Any]:
        """Append a value that never changes, so that the patch can share it. Return the list."""
        items: list[Any] = self.at(path)
        items.append(value)
        if self.makes_patches:
            self.patches.append(["+", path, value])
        return items

    def keep_first(self, path: list[Any], count: int) -> None:
        """Cut a list after its first items."""
        del self.at(path)[count:]
        if self.makes_patches:
            self.patches.append(["<", path, count])

    def drop_first(self, path: list[Any], count: int) -> None:
        """Remove a list's first items."""
        del self.at(path)[:count]
        if self.makes_patches:
            self.patches.append([">", path, count])

    def set_replica(self, node: str, shard: int, field: str, value: Any) -> None:
        """Set a field of a replica; nothing happens when it has that value."""
        replica = self.state["nodes"][node]["replicas"][shard]
        if replica[field] != value:
            replica[field] = value
            if self.makes_patches:
                path = ["nodes", node, "replicas", shard, field]
                self.patches.append(["=", path, _as_it_is(value) if type(value) in _CONTAINERS else value])

    def clear_timer(self, node: str, shard: int) -> None:
        """Show no election timer on a replica."""
        self.set_replica(node, shard, "election_at_us", None)
        self.set_replica(node, shard, "election_set_us", None)

    def replica(self, node: str, shard: int) -> Document | None:
        """Return a node's replica, or None if the node has left or the replica has moved."""
        machine = self.state["nodes"].get(node)
        return machine["replicas"][shard] if machine else None

    def set_progress(self, leader: str, shard: int, follower: str, field: str, index: int) -> None:
        """Note what a leader knows of a follower: the next entry to send, and how far their logs match."""
        progress = self.state["nodes"][leader]["replicas"][shard]["progress"]
        if follower not in progress:
            path = ["nodes", leader, "replicas", shard, "progress", follower]
            self.set(path, {"next": index if field == "next" else 1, "match": 0, "held": 0})
        if progress[follower][field] != index:
            progress[follower][field] = index
            if self.makes_patches:
                path = ["nodes", leader, "replicas", shard, "progress", follower, field]
                self.patches.append(["=", path, index])


def _as_it_is(value: Any) -> Any:
    """Return a copy of a value for a patch, since later events change the original."""
    kind = type(value)
    if kind is dict:
        copied = value.copy()
        for key, item in value.items():
            if type(item) in _CONTAINERS:
                copied[key] = _as_it_is(item)
        return copied
    return [_as_it_is(item) for item in value] if kind is list else value


def apply_patches(state: Document, patches: list[Patch]) -> Document:
    """Return the state after some patches. This changes `state`, and makes their values part of it."""
    for kind, path, *values in patches:
        if not path:
            state = values[0]
            continue
        holder: Any = state
        for key in path[:-1]:
            holder = holder[key]
        if kind == "=":
            holder[path[-1]] = values[0]
        elif kind == "-":
            holder.pop(path[-1], None)
        elif kind == "+":
            holder[path[-1]].append(values[0])
        elif kind == "<":
            del holder[path[-1]][values[0] :]
        else:
            del holder[path[-1]][: values[0]]
    return state
