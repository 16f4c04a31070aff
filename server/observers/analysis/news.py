"""Decides what the news is since a person or a script last acted."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Literal

from server.observers.analysis.account import CHANGES_WAITS, Account
from server.observers.analysis.subject import is_held_up
from server.observers.guarantees import Finding
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import NodeId

_OF_ENTRY = frozenset({events.EntryAppended, events.EntryReceived, events.ErrantWritten})
_OF_OPERATION = _OF_ENTRY | {
    events.OperationStarted, events.OperationRetried, events.OperationEnded, events.RequestRefused,
    events.WriteBlocked, events.ReadDeferred, events.WriteAcknowledged, events.WaitCancelled,
}  # fmt: skip
_MILESTONES = (events.EntryAppended, events.OperationEnded)
"""These make an operation the news again, after a failover has interrupted its story."""
_OF_COPIES = frozenset({events.CopiesQueued, events.CopiesReleased})
_OF_MACHINE = frozenset({
    events.NodeKilled, events.ShutdownStarted, events.DiskErased, events.NodeRestarted, events.NodePaused,
    events.NodeResumed,
})  # fmt: skip
_OF_LEADERS = frozenset({events.LeaderStarted, events.LeaderStepped, events.AssignmentChanged})
_LATE_EFFECTS = frozenset({
    events.StandbyDiverged, events.ReplicationStopped, events.NodeAdmitted, events.NodeRemoved,
    events.ReshardingEnded, events.LogTruncated, events.LimitReached, events.HandOverEnded,
    events.AgentDecided, events.ReplicaRebuilt, events.RollingRestartEnded, events.IndexConnected,
    events.IndexRebuilt, events.KeyDeclined,
})  # fmt: skip
"""Events that are news although they come some time after the command behind them."""
NEWSWORTHY = frozenset({
    events.CommandAccepted, events.RegionSwitched, events.MessageDropped, events.NodeAdded, *CHANGES_WAITS,
    events.VoteGranted, *_OF_OPERATION, *_OF_COPIES, *_OF_MACHINE, *_LATE_EFFECTS, events.ApplierBlocked,
    events.ApplierFellBack, events.ResyncStarted, events.LoadChanged,
})  # fmt: skip
_WHILE_APPLYING = NEWSWORTHY | {events.EntryApplied}


class News:
    """The news of one run. Background traffic is none, unless an acknowledged write is lost."""

    def __init__(self, account: Account) -> None:
        self._account = account
        self.subject: Literal["cluster", "operation", "event"] = "cluster"
        """It's who leads, the last operation, or an `event`. Any `lost` write comes before all three."""
        self.lost: dict[int, None] = {}
        """The acknowledged writes that were lost since the last action."""
        self.event: Event | None = None
        self.action: list[Any] = []
        """The events of the last fault or repair: one for each node, or the commands that changed links."""
        self.leaders: list[NodeId | None] = []
        """The leaders before it."""
        self.awaits_effect = False
        """True if the next narrated event says what the last command did."""
        self.is_aside = False
        """True if the last command was neither an operation nor a fault."""
        self.kinds = NEWSWORTHY
        """The events that can change the news without a finding, unless it `awaits_effect`."""
        self._command: events.CommandAccepted | None = None
        self._unsent: int | None = None
        """The last write, while its copies wait at the leader."""

    @property
    def operation(self) -> int | None:
        """The last operation, if it's the news. A fault that holds it up is part of its story."""
        is_news = self.subject == "operation" or (self.subject == "cluster" and is_held_up(self._account))
        return self._account.last_operation if is_news else None

    def observe(self, event: Any, findings: Sequence[Finding], is_narrated: bool) -> bool:
        """Take in an event after the account and the judges. Return whether the news may have changed."""
        kind, has_losses = type(event), bool(findings) and self._note_losses(findings)
        account, measures = self._account, self._account.measures
        if kind in _OF_OPERATION:
            has_result = False
            if kind is events.OperationStarted:
                measures.start(event, account)
            elif kind is events.OperationEnded:
                has_result = measures.end(event, account)
            elif self.kinds is _WHILE_APPLYING:
                has_result = self._note_progress(event)
            return self._follows(event) or has_losses or has_result
        if kind is events.EntryApplied:
            has_moved_on = self._note_progress(event) or account.promotion(event.shard) is not None
            if not (self.awaits_effect or findings):
                return has_moved_on
        if kind is events.LoadChanged:
            measures.review_traffic(account)
        elif kind in CHANGES_WAITS:
            measures.review(event, account)
            self._watch_appliers()
        if kind in _OF_COPIES:
            before, write = self._unsent, self._account.operations.get(self._account.last_write or 0)
            self._unsent = write.operation if write and self._account.unsent_at(write) else None
            return self._unsent != before
        if kind is events.CommandAccepted:
            self._on_command(event, is_narrated)
        elif kind is events.LogsGiven or event is self._account.timed_out:
            self._set_action([event])
        elif not self.leaders and self._command is None and kind is not events.LeaderStarted:
            return False  # The cluster is still being built.
        elif kind is events.MessageDropped and not self.awaits_effect:
            return self._account.last_operation in self._account.asked
        else:
            self._on_cluster(event, is_narrated)
        return True

    def _note_progress(self, event: Event) -> bool:
        """Return whether a follower has just caught up."""
        if has_caught_up := self._account.measures.progress(event, self._account):
            self._watch_appliers()
        return has_caught_up

    def _watch_appliers(self) -> None:
        """Follow each applied entry only while the news depends on it, because there are so many."""
        is_watched = self._account.measures.is_catching_up or self._account.promotion(0)
        self.kinds = _WHILE_APPLYING if is_watched else NEWSWORTHY

    def _on_command(self, event: events.CommandAccepted, is_narrated: bool) -> None:
        before, command = self._command, event.command
        if self._is_promoting(event.at_us) and self._repoints_follower(command):
            return  # Pointing the other followers at the new leader is part of the promotion.
        self._command = event
        self.lost.clear()
        self.awaits_effect = self.is_aside = not isinstance(command, commands.OPERATIONS)
        if isinstance(command, commands.Promote | commands.Switchover):
            self._note_leaders()
        if isinstance(command, commands.Partition | commands.Cut | commands.Heal):
            is_same_press = before and before.at_us == event.at_us and type(before.command) is type(command)
            self._set_action([before, event] if is_same_press else [event])
        elif is_narrated:
            self.subject, self.event, self.awaits_effect = "event", event, False

    def _is_promoting(self, at_us: int) -> bool:
        """Return whether the last command was a promotion, or has just demoted the old leader."""
        if (last := self._command) is None:
            return False
        if isinstance(last.command, commands.Rejoin):
            started = self._account.newest(events.LeaderStarted)
            return started is not None and started.at_us == at_us
        return isinstance(last.command, commands.Promote)

    def _repoints_follower(self, command: commands.Command) -> bool:
        is_repointed = isinstance(command, commands.Rejoin | commands.SetUpstream)
        return is_repointed and getattr(command, "node", "") not in self._account.rivals()

    def _set_action(self, action: list[Any]) -> None:
        self.subject, self.action = "cluster", action
        self.awaits_effect = self.is_aside = False
        self._note_leaders()

    def _note_leaders(self) -> None:
        self.leaders = [self._account.leader(shard) for shard in range(self._account.cluster.shard_count)]

    def _follows(self, event: Any) -> bool:
        """Return whether an event belongs to the last operation or write that a command started."""
        account, kind = self._account, type(event)
        number = event.entry.operation if kind in _OF_ENTRY else event.operation
        if number is None or number != account.last_operation:
            return number is not None and number == account.last_write
        if kind is events.OperationStarted:
            self.subject, self.action = "operation", []
        elif kind is events.EntryAppended and number not in account.asked:
            return True  # A new leader logs its errant write again, long after the OK.
        # A missing leader matters more than the end of a request from before the fault.
        elif kind in _MILESTONES and not (self.action and account.vacancy()):
            self.subject, self.is_aside = "operation", False
        return True

    def _on_cluster(self, event: Any, is_narrated: bool) -> None:
        kind, command = type(event), self._command
        self.awaits_effect &= command is not None and event.at_us == command.at_us
        if kind is events.RegionSwitched:
            self._set_action([event])
        elif kind is events.NodeKilled and event.reason == "shutdown" and event.node in self.leaders:
            # Its handover is part of the shutdown, so the successor still counts as new.
            self.action, self.awaits_effect = [event], False
            if self._account.vacancy() or self.subject == "event":
                self.subject = "cluster"
        elif kind in _OF_MACHINE or (isinstance(event, events.ActorStep) and event.new_state):
            self._set_action([*(each for each in self.action if self._goes_with(each, event)), event])
        elif kind is events.LeaderStarted and event.how == "resumed" and self.leaders:
            self._note_leaders()
            self._recall_losses(event.node)
        elif kind in _OF_LEADERS:
            if not self.leaders or getattr(event, "how", "") in ("initial", "resumed"):
                self._note_leaders()
            elif self._changes_leaders(event):
                self.subject, self.awaits_effect = "cluster", False
        elif is_narrated and (self.awaits_effect or (kind in _LATE_EFFECTS and self._is_news(event))):
            self.subject, self.event, self.awaits_effect = "event", event, False

    def _goes_with(self, earlier: Event, event: Event) -> bool:
        """Return whether two machines' events come from one command, or from one press for several."""
        if earlier.at_us != event.at_us or self._command is None:
            return False
        return type(earlier) is type(event) or earlier.sequence > self._command.sequence

    def _changes_leaders(self, event: Event) -> bool:
        """Return False for news of a candidate or the in-sync set, and for a switchover's short gap."""
        if isinstance(event, events.LeaderStarted):
            return True
        if self._command is not None and isinstance(self._command.command, commands.Switchover):
            vacancy = self._account.vacancy(getattr(event, "shard", 0))
            return vacancy is not None and vacancy.is_stuck
        if isinstance(event, events.AssignmentChanged):
            return event.leader is None or event.leader != self._account.leader(event.shard)
        if not isinstance(event, events.LeaderStepped) or event.was != "leader":
            return False
        # That a replaced leader has found out matters less than the person's own request.
        return self.subject != "operation" or self._account.leader(event.shard) is None

    def _is_news(self, event: Event) -> bool:
        """Return False for what would only hide a crash or a failover that it comes with."""
        if isinstance(event, events.LogTruncated):
            return event.reason != "crash" and any(entry.key is not None for entry in event.entries)
        if isinstance(event, events.KeyDeclined):
            return event.reason in ("silent", "behind", "barred")  # These call off a requested failover.
        is_failover = self.subject == "cluster" and self._account.leader() not in self.leaders
        return not (
            is_failover and isinstance(event, events.AgentDecided) and event.reason in ("sync", "alone")
        )

    def _recall_losses(self, leader: NodeId) -> None:
        """Make the writes that a leader lost in its crash the news again, now that it leads without them."""
        account = self._account
        if self.lost or (killed := account.newest(events.NodeKilled, leader)) is None:
            return
        for number, loss in account.judges.ledger.losses.items():
            is_own = loss.node == leader and loss.dropped and loss.dropped.gone_us == killed.at_us
            if is_own and number in account.judges.lost:
                self.lost[number] = None

    def _note_losses(self, findings: Sequence[Finding]) -> bool:
        """Return whether any acknowledged write was lost, or has turned up again."""
        durable = [finding for finding in findings if finding.promise == "durable"]
        for finding in durable:
            for number in finding.operations:
                if finding.held:
                    self.lost.pop(number, None)
                else:
                    self.lost[number] = None
        return bool(durable)
