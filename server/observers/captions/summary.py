"""The summary: the sentence that tells a run's news between captions, until it's no longer true."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from server.observers.analysis.account import Account
from server.observers.analysis.news import News
from server.observers.analysis.subject import orphan
from server.observers.captions.status import Status, after_event, of_cluster, of_losses, of_operation
from server.observers.guarantees import Finding
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.gaps import unsent_copies
from server.observers.narration import Telling, reasons
from server.observers.narration.client_names import Naming, Sentence, spellings
from server.observers.narration.operation_words import some, verb_for
from server.observers.narration.regions import cut_off, switch
from server.observers.narration.words import named
from server.observers.schema.cluster import ClusterState
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import capital
from server.simulator.systems import System

OPERATIONS_MAX = 4
"""Under load, one crash can lose hundreds of writes."""
_CONDITIONS: dict[type[Event], str] = {
    events.NodeKilled: "dead",
    events.ShutdownStarted: "shutting down",
    events.DiskErased: "wiped",
    events.NodeRestarted: "back",
    events.NodePaused: "frozen",
    events.NodeResumed: "awake again",
}
_PLANNED = {"shutdown": "shut down", "rebuild": "being rebuilt"}
"""The conditions that take the place of these, by an event's reason."""


class Summarizer:
    """Keeps the summary of one run. It must see every event after `StateProjection` and the judges have."""

    def __init__(self, state: ClusterState, system: System, account: Account) -> None:
        self._state = state
        self._system = system
        self._account = account
        self.news = News(self._account)
        self.summary: dict[str, Any] | None = None
        """As `SummaryState` in `schema/run.py` describes it. It's the same object until it changes."""
        self.changed_us = 0
        self._told = Status("")
        """The narration of the event that's the news."""

    def observe(self, event: Event, findings: Sequence[Finding], telling: Telling | None) -> bool:
        """Take in an event, what the judges found and its narration. Return whether `summary` changed."""
        news = self.news
        is_relevant = findings or type(event) in news.kinds or news.awaits_effect
        if not is_relevant or not news.observe(event, findings, telling is not None):
            return False
        if news.event is event and telling is not None:
            self._told = Status(telling.plain, telling.tone)
        return self._update(event)

    def _status(self, run: Context) -> Status | None:
        account, news = self._account, self.news
        if news.lost:
            return of_losses(run, news)
        if (
            news.subject == "event"
            and isinstance(news.event, events.LoadChanged)
            and account.command == commands.StopLoad()
        ):
            undone = account.newest(events.SettingChanged)
            if undone and (undone.setting, undone.value, undone.at_us) == ("capacity", 0, news.event.at_us):
                return Status(
                    "The traffic has stopped. Its settings are undone, apart from those that you chose."
                )
            return Status("The traffic has stopped.")
        if news.subject == "event":
            return after_event(run, news.event, self._told)
        if (number := news.operation) is not None:
            return of_operation(run, self._state, number)
        return of_cluster(run, self._state, news, self._action(news.action) if news.action else "")

    def _action(self, action: Sequence[Any]) -> Sentence:
        """Say what the last fault or repair was."""
        if isinstance(action[0], events.RegionSwitched):
            return switch(action[0])
        if isinstance(action[-1], events.LogsGiven):
            return "The nodes start with the given logs."
        if isinstance(action[-1], events.ElectionStarted | events.PreVoteStarted):
            return reasons.defeat(self._account) or f"{action[-1].node} has timed out."
        if not isinstance(last := action[-1], events.CommandAccepted):
            alike = (each for each in action if _condition(each) == _condition(last))
            names = sorted({getattr(each, "node", None) or named(each.actor) for each in alike})
            is_one_death = len(names) == 1 and _condition(last) == "dead"
            if is_one_death and (copies := unsent_copies(self._account, names[0])):
                return f"{names[0]} died with {copies}."
            found = orphan(self._account) if is_one_death else None
            if found and found.old == names[0] and not found.write.confirmed_by:
                return f"{found.old} died without saying OK to {found.write.noun}."
            if _condition(last) == "dead" and self._account.vacancy():
                # Those that died earlier are part of the reason why nobody leads.
                account = self._account
                stops = (account.newest(events.NodeKilled, name) for name in account.placed[0])
                dead = (each for each in stops if each and account.state(each.node) == "dead")
                names = sorted({*names, *(each.node for each in dead if _condition(each) == "dead")})
            return (
                f"{capital(some(names, f'{len(names)} nodes'))} {verb_for('are', names)} {_condition(last)}."
            )
        if not isinstance(last.command, commands.Cut | commands.Heal):
            regions = [each["name"] for each in self._state.get("regions", ())]
            return f"{cut_off(last.command, regions) or 'The network is split'}."
        if len(action) > 1 and isinstance(last.command, commands.Heal) and last.command.source:
            return "Those links are repaired."
        count = len(set(map(frozenset, self._account.cuts)))
        is_one_of_several = len(action) > 1 and count > 1 and isinstance(last.command, commands.Cut)
        return f"{count} links are cut." if is_one_of_several else _link_action(last.command)

    def _update(self, event: Event) -> bool:
        if (status := self._status(Context(self._account, self._system, event.at_us))) is None:
            return False
        texts = spellings(status.sentence, self._state["run"].get("names", {}))
        summary = {field: self._system.wording.say(text) for field, text in texts.items()} | {
            "tone": status.tone,
            "operation": status.operation,
            "operations": [*filter(None, self.news.lost or [self.news.operation])][-OPERATIONS_MAX:],
            "is_aside": self.news.is_aside and not self.news.lost,
        }
        if status.is_result:
            summary["is_result"] = True
        if self.summary == summary | {"sequence": self.summary and self.summary["sequence"]}:
            return False
        self.summary, self.changed_us = summary | {"sequence": event.sequence}, event.at_us
        return True


def _condition(event: Any) -> str:
    """Return the word for a node or another actor after an event."""
    if isinstance(event, events.ActorStep):
        return "dead" if event.step == "killed" else "back"
    return _PLANNED.get(getattr(event, "reason", ""), _CONDITIONS[type(event)])


def _link_action(command: commands.Cut | commands.Heal) -> Sentence:
    """Say which link a command cuts or repairs."""
    if command.source is None or command.target is None:
        return "The network is repaired."
    ends = command.source, command.target
    condition = "cut" if isinstance(command, commands.Cut) else "repaired"

    def sentence(name: Naming) -> str:
        one, other = (name(end).name if end.isdigit() else _ROLES.get(end, named(end)) for end in ends)
        link = f"from {one} to {other}" if command.one_way else f"between {one} and {other}"
        return f"The link {link} is {condition}."

    return sentence


_ROLES = {
    "leader": "the leader",
    "followers": "the followers",
    "others": "the other nodes",
    "freshest": "the freshest follower",
    "stalest": "the stalest follower",
}
"""The words for the ends that a command names by their role."""
