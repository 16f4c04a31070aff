"""The visible state of a run: one JSON document, folded from events.

It's what a browser shows and what expressions read. The projection never asks an actor: an event carries all
that changes, `observe` changes the document and returns the same change as patches, and whoever applies the
patches in order holds the same document. A test compares it with the actors.
"""

from __future__ import annotations

from typing import Any, cast

from server.observers.analysis.account import Account
from server.observers.schema.cluster import ClusterState
from server.observers.schema.run import RunFacts
from server.observers.view.actors import ActorFold
from server.observers.view.document import Document, Patch, StateDocument
from server.observers.view.fold import Fold, Handler
from server.observers.view.given_logs import GivenLogsFold
from server.observers.view.links import LinkFold
from server.observers.view.logs import LogFold
from server.observers.view.messages import MessageFold
from server.observers.view.nodes import NodeFold
from server.observers.view.operations import OperationFold
from server.observers.view.recycling import RecyclingFold
from server.observers.view.regions import RegionFold
from server.observers.view.roles import RoleFold
from server.observers.view.send_queues import SendQueueFold
from server.observers.view.settings import SettingsFold
from server.observers.view.shards import ShardSurvey
from server.observers.view.survival import SurvivalFold
from server.observers.view.waiting import WaitingFold
from server.simulator.cluster.events import EntryApplied, Event, SettingChanged
from server.simulator.cluster.families import family_of, load_part
from server.simulator.cluster.settings import LIMITS, NODE_LETTERS
from server.simulator.systems import SYSTEMS

_KEEP_LOG = LIMITS.log_entries_kept_max


def blank_state(seed: int, system: str) -> ClusterState:
    """Return the visible state before the first event."""
    return {
        "run": {
            "system": system,
            "seed": seed,
            "dialect": SYSTEMS[system].defaults.family.dialect,
            "modified": [],
            **cast(RunFacts, SYSTEMS[system].naming),
        },
        "settings": {},
        "nodes": {},
        "others": [],
        "actors": {},
        "majorities": [{"voters": 0, "needed": 1}],
        "assignments": [],
        "links": {},
        "groups": None,
        "clients": {},
        "operations": {},
        "messages": {},
        "traffic": None,
        "verdicts": {},
        "command": None,
        "next_node": NODE_LETTERS[0],
        "leaders": [None],
        "led_terms": [0],
        "shards": [],
        "resharding": None,
        "moment": None,
    }


class StateProjection:
    """Passes each event to the folds that handle it: the general ones, then those of the run's family."""

    __slots__ = (
        "__dict__", "__weakref__", "_document", "_folds", "_handlers", "_messages",
        "_recycles", "_shards", "_view", "state", "survival", "waiting",
    )  # fmt: skip

    def __init__(
        self,
        seed: int,
        system: str = "textbook",
        operations_shown: int = 200,
        entries_shown: int = 400,
        is_drawn: bool = True,
    ) -> None:
        self.state = blank_state(seed, system)
        written = cast(Document, self.state)  # Folds change it by paths, which no type describes.
        self._document = document = StateDocument(written, operations_shown, entries_shown, is_drawn)
        self._messages = MessageFold(document)
        self.survival = SurvivalFold(document)
        self._folds = (
            SettingsFold(document), NodeFold(document), LinkFold(document), self._messages, LogFold(document),
            OperationFold(document), RoleFold(document), RegionFold(document), SendQueueFold(document),
            self.survival,
        )  # fmt: skip
        self.waiting = WaitingFold(document)
        self._shards = ShardSurvey(self.state)
        self._view = ""
        self._choose_folds()

    @property
    def has_asked_operations(self) -> bool:
        """True while an operation that isn't background traffic is unfinished."""
        return bool(self._document.asked)

    def make_patches(self, is_wanted: bool) -> None:
        """Turn patches on or off. The state is the same either way."""
        self._document.makes_patches = is_wanted

    def observe(self, event: Event) -> list[Patch]:
        """Fold one event in, and return what changed. `amend_waits` then updates `waits_for`."""
        document = self._document
        document.patches = []
        if self._messages.dropped:
            self._messages.forget_dropped(event.at_us)
        for handler in self._handlers.get(type(event), ()):
            handler(event)
        if type(event) is SettingChanged:
            self._choose_folds()
            if event.setting == "logs":
                self._add_folds(GivenLogsFold(document))
        if len(self.state["leaders"]) > 1 and self._shards.observe(event):
            for name, value in (("shards", self._shards.shards()), ("resharding", self._shards.resharding)):
                if value != document.state[name]:
                    document.set([name], value)
        elif type(event) is EntryApplied and (keys := self._shards.new_key_count(event.shard)) is not None:
            document.set(["shards", event.shard, "keys"], keys)
        return document.patches

    def amend_waits(self, event: Event, account: Account) -> list[Patch]:
        """Update `waits_for` after one of `waiting.kinds`, which the account and the judges have seen."""
        patches = self._document.patches = []
        self.waiting.observe(event, account)
        return patches

    def amend(self, path: list[Any], value: Any) -> Patch:
        """Set something that no event says, such as a verdict. The patch is empty while patches are off."""
        self._document.set(path, value)
        return self._document.patches.pop() if self._document.makes_patches else []

    def remove(self, path: list[Any]) -> Patch:
        """Delete something that `amend` has set."""
        self._document.delete(path)
        return self._document.patches.pop() if self._document.makes_patches else []

    def amend_operation(self, name: str, fields: Document) -> list[Patch]:
        """Set fields of an operation that no event says, such as whether it's lost."""
        patches = self._document.patches = []
        self._document.update("operations", name, fields)
        return patches

    def _choose_folds(self) -> None:
        """Add the family's folds. A run's opening events name its family, one setting at a time."""
        settings = self.state["settings"]
        view = family_of(settings).view
        if view != self._view:
            self._view, self._recycles = view, False
            self._handlers: dict[type[Event], list[Handler]] = {}
            self._add_folds(*self._folds, *(each(self._document) for each in (*load_part(view), ActorFold)))
        # Under the default, a log is longer than the part that's shown, so other runs are spared this work.
        if not self._recycles and settings.get("keep-log", _KEEP_LOG) < _KEEP_LOG:
            self._recycles = True
            self._add_folds(RecyclingFold(self._document))

    def _add_folds(self, *folds: Fold) -> None:
        for fold in folds:
            for kind, handler in fold.handlers():
                self._handlers.setdefault(kind, []).append(handler)
