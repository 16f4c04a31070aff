"""One sentence for every kind of event, however small: the links in a chain of causes.

The narrator skips routine events such as heartbeats, replies and timers, but a chain of causes needs them
too. These sentences use nothing but the event itself.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from server.observers.narration import backlog, regions
from server.observers.narration.agents import DEMOTIONS, decision, key_sentence
from server.observers.narration.words import Telling, entry_text, info, listed, named, value_of
from server.simulator.cluster import events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import InstallSnapshot, LogEntry, Signal
from server.simulator.cluster.phrases import TYPED_FACTS, capital, counted, duration, mention, timestamp

_Sentence = Callable[[Any], str]


_WHY_DELAYED = {
    "session": "its client has seen newer data than this node has applied",
    "commit": "what it shows must first be committed",
    "leader": "a leader must first tell it what's committed",
    "staleness": "it can't tell yet whether its data is fresh enough",
    "proof": "a majority must first confirm that it's still the leader",
    "startup": "it hasn't caught up with a leader since it started",
    "apply": "it has to apply its log first",
}
_CARRIED: dict[str, _Sentence] = {
    "append": lambda message: counted(len(message.entries), "entry"),
    "heartbeat": lambda message: "a heartbeat",
    "reply": lambda message: (
        f"confirmation that its log matches up to entry {message.received_index}"
        if message.success
        else "word that its log doesn't match"
    ),
    "vote-request": lambda message: f"a request for its vote in term {message.term}",
    "vote": lambda message: (
        f"{'its vote' if message.granted else 'a refusal to vote'} in term {message.term}"
    ),
    "keys": lambda message: f"{message.label} from shard {message.source_shard}",
    "hand-over": lambda message: "the order to take over",
    "cancel": lambda message: f"a request to cancel operation {message.operation}",
    "ok": lambda message: "an OK" if message.value is None else f"an OK with {mention(message.value)}",
    "refused": lambda message: "a refusal",
    "read": lambda message: f"the request read {mention(message.key)}",
}
_WHY_LOST = {
    "loss": "the network lost it", "cut": "the link is cut", "dead": "the receiver is dead",
    "asked": "it was dropped on request", "fenced": "the sender is fenced",
    "dark": "the sender's region went dark",
}  # fmt: skip
WHY_STEPPED = {
    "higher term": "it saw a higher term", "lost election": "it lost the election",
    "hand-over": "it's handing over", "operator": "the operator asked it to",
    "lease expired": "its lease ran out", "no majority": "no majority answers it",
    "removed": "it leaves the cluster", "sentinel": "a Sentinel told it to", **DEMOTIONS,
}  # fmt: skip


def _sent(event: events.MessageSent) -> str:
    message = event.message
    if isinstance(message, InstallSnapshot):
        says = f"a snapshot of its store up to entry {message.last_index}"
        return f"{capital(named(event.source))} sends {named(event.target)} {says}."
    if isinstance(message, Signal):
        return f"{capital(named(event.source))} sends {named(event.target)} {message.says}."
    carried = _CARRIED.get(message.kind)
    what = carried(message) if carried else f"the request {message.label}"
    return f"{capital(named(event.source))} sends {named(event.target)} {what}."


_SENTENCES: dict[type[Event], _Sentence] = {
    events.CommandAccepted: lambda event: "A command is carried out.",
    events.SettingChanged: lambda event: (
        f"The setting {event.setting} is now {value_of(event.setting, event.value)}"
        f"{f' on {event.node}' if event.node else ''}."
    ),
    events.LoadChanged: lambda event: (
        f"Client {event.client} stops its background {event.operation_kind}s."
        if event.interval_us is None
        else f"Client {event.client} now {event.operation_kind}s in the background every "
        f"{duration(event.interval_us)}."
    ),
    events.LimitReached: lambda event: event.says,
    events.NodeAdded: lambda event: f"{event.node} joins the cluster.",
    events.ActorChanged: lambda event: f"{capital(named(event.address))} is {event.step}.",
    events.ActorAdded: lambda event: f"{capital(named(event.address))} starts.",
    events.ReplicaRemoved: lambda event: f"{event.node} gives up its replica of shard {event.shard}.",
    events.ReplicaAdded: lambda event: f"{event.node} gets an empty replica of shard {event.shard}.",
    events.ReshardingStarted: lambda event: "Keys begin to move between shards.",
    events.KeysMoved: lambda event: (
        f"Shard {event.target_shard} takes over keys from shard {event.source_shard}."
    ),
    events.ReshardingEnded: lambda event: "Every key is in its new shard.",
    events.NodeAdmitted: lambda event: f"{event.node} counts as a full member from now on.",
    events.NodeDismissed: lambda event: f"{event.node} no longer counts as a full member.",
    events.NodeRemoved: lambda event: f"{event.node} leaves the cluster.",
    events.NodeKilled: lambda event: f"{event.node} {'stops' if event.reason else 'dies'}.",
    events.ShutdownStarted: lambda event: f"{event.node} begins to shut down.",
    events.DiskErased: lambda event: f"{event.node}'s disk is erased.",
    events.RebuildStarted: lambda event: f"{event.node} waits for a copy of the leader's data.",
    events.ReplicaRebuilt: lambda event: f"{event.node} has copied the leader's data.",
    events.RollingRestartStarted: lambda event: "A rolling restart begins.",
    events.RollingRestartEnded: lambda event: "The rolling restart ends.",
    events.NodeRestarted: lambda event: f"{event.node} comes back with what was on its disk.",
    events.NodeFenced: lambda event: f"{event.node} is fenced.",
    events.NodePaused: lambda event: f"{event.node} freezes.",
    events.DiskStalled: lambda event: f"{event.node} is stuck in a flush.",
    events.NodeResumed: lambda event: f"{event.node} runs again.",
    events.NodeMeasured: lambda event: f"{event.node} is {event.busy_percent}% busy.",
    events.LinkCut: lambda event: f"The link from {named(event.source)} to {named(event.target)} is cut.",
    events.LinkHealed: lambda event: (
        f"The link from {named(event.source)} to {named(event.target)} works again."
    ),
    events.LinkChanged: lambda event: (
        f"The link from {named(event.source)} to {named(event.target)} gets a new latency or loss rate."
    ),
    events.NetworkPartitioned: lambda event: (
        f"The network splits: {' | '.join(' '.join(group) for group in event.groups)}."
    ),
    events.NetworkHealed: lambda event: "All links work again.",
    events.RegionAdded: lambda event: f"{mention(event.region)} becomes a region.",
    events.RegionRemoved: lambda event: f"{mention(event.region)} is no longer a region.",
    events.RegionEntered: regions.move,
    events.RegionDistanced: regions.distance,
    events.RegionSwitched: regions.switch,
    events.MessageSent: _sent,
    events.MessageQueued: lambda event: f"It has to wait: {event.target} is busy.",
    events.MessageDelivered: lambda event: f"It arrives at {named(event.target)}.",
    events.MessageDropped: lambda event: (
        f"The message from {named(event.source)} to {named(event.target)} never arrives: "
        f"{_WHY_LOST.get(event.reason, event.reason)}."
    ),
    events.MessageDelayed: lambda event: (
        f"Message {event.message_id} will now arrive at {timestamp(event.arrives_at_us)}."
    ),
    events.TermAdvanced: lambda event: f"{event.node} moves to term {event.term}.",
    events.ElectionTimerSet: lambda event: (
        f"{event.node} stops its election timer."
        if event.fires_at_us is None
        else f"{event.node} will stand for election at {timestamp(event.fires_at_us)} unless it hears from "
        "a leader first."
    ),
    events.PreVoteStarted: lambda event: f"{event.node} asks who would vote for it in term {event.term}.",
    events.PreVoteAnswered: lambda event: (
        f"{event.node} wouldn't vote for {event.candidate} ({event.reason})."
        if event.reason
        else f"{event.node} would vote for {event.candidate}."
    ),
    events.PreVoteEnded: lambda event: f"{event.node} stops asking who would vote for it.",
    events.CopiesQueued: lambda event: (
        f"{event.node} will send entry {event.index} in {duration(event.leaves_at_us - event.at_us)}."
    ),
    events.CopiesReleased: lambda event: f"{event.node} may now send its log up to entry {event.index}.",
    events.LogsGiven: lambda event: "The nodes start with the given logs.",
    events.ElectionStarted: lambda event: f"{event.node} stands for election in term {event.term}.",
    events.VoteGranted: lambda event: f"{event.node} votes for {event.candidate} in term {event.term}.",
    events.VoteRefused: lambda event: (
        f"{event.node} won't vote for {event.candidate} in term {event.term} ({event.reason})."
    ),
    events.VoteCounted: lambda event: (
        f"{event.node} has votes from {listed(event.votes)} in term {event.term}."
    ),
    events.LeaderStarted: lambda event: f"{event.node} becomes leader of term {event.term}.",
    events.PromotionDeferred: lambda event: f"{event.node} waits before it leads term {event.term}.",
    events.LeaderStepped: lambda event: (
        f"{event.node} steps down as {event.was}: {WHY_STEPPED.get(event.reason, event.reason)}."
    ),
    events.LeaderRecognised: lambda event: (
        f"{event.node} doesn't know a leader in term {event.term}."
        if event.leader is None
        else f"{event.node} now follows {event.leader} in term {event.term}."
    ),
    events.RegistrationChanged: lambda event: (
        f"The controller {'unfences' if event.is_active else 'fences'} {event.member}."
    ),
    events.AssignmentChanged: lambda event: (
        f"The controller decides that {event.leader or 'nobody'} leads, with "
        f"{listed(event.in_sync or ('nobody',))} in sync."
    ),
    events.InSyncLearned: lambda event: f"{event.node} counts {listed(event.in_sync)} as in sync.",
    events.HandOverStarted: lambda event: f"{event.node} starts handing over to {event.successor}.",
    events.HandOverEnded: lambda event: f"{event.node} gives up handing over to {event.successor}.",
    events.LeaderKeyChanged: key_sentence,
    events.KeyDeclined: key_sentence,
    events.AgentDecided: lambda event: decision(event).plain,
    events.SyncStandbyNoted: lambda event: decision(event).plain,
    **dict.fromkeys(backlog.EVENTS, lambda event: backlog.sentence(event).plain),
    events.StandbyDiverged: lambda event: (
        f"{event.node} stops copying {event.primary}: their logs differ at entry {event.index}."
    ),
    events.SemiSyncAdjusted: lambda event: f"{event.node} changes whom it waits for under semi-sync.",
    events.EntryAppended: lambda event: (
        f"{event.node}, the leader, adds {entry_text(event.entry)} to its log at index {event.entry.index}."
    ),
    events.EntryReceived: lambda event: (
        f"{event.node} {'starts with' if event.cause is None else 'receives'} entry {event.entry.index}, "
        f"of term {event.entry.term}."
        if event.entry.kind == "given"
        else f"{event.node} receives {entry_text(event.entry)} at index {event.entry.index}."
    ),
    events.LogFlushed: lambda event: f"{event.node} has its log on disk up to entry {event.index}.",
    events.CommitAdvanced: lambda event: (
        f"{event.node} marks its log as committed up to entry {event.index}."
    ),
    events.EntryApplied: lambda event: f"{event.node} applies entry {event.index}.",
    events.LogTruncated: lambda event: (
        f"{event.node} discards {counted(len(event.entries), 'entry')}, starting at index {event.from_index}."
    ),
    events.ErrantWritten: lambda event: f"{event.node}, a follower, commits {entry_text(event.entry)} alone.",
    events.ReplicationStarted: lambda event: f"{event.node} starts to replicate from {event.leader}.",
    events.ReplicationStopped: lambda event: f"{event.node} stops replicating ({event.reason}).",
    events.StandbyReplaying: lambda event: f"{event.node} replays its log before it connects.",
    events.LogRetained: lambda event: f"{event.node} keeps its log from entry {event.recycled_index + 1} on.",
    events.SenderFailed: lambda event: f"{event.node} no longer has the entries that {event.standby} needs.",
    events.IndexChanged: lambda event: f"The index takes changes from {named(event.source)}.",
    events.IndexRebuilt: lambda event: f"The index takes over a copy of {event.source}'s data.",
    events.IndexConnected: lambda event: f"{event.source} answers the index: {event.problem or 'OK'}.",
    events.DiskFilled: lambda event: f"{event.node}'s disk is full.",
    events.RelayLogAwaited: lambda event: f"{event.node} applies what it has received before it leads.",
    events.ApplierBlocked: lambda event: f"{event.node} stops applying, to wait for followers of its own.",
    events.ApplierFellBack: lambda event: f"{event.node} stops waiting for followers of its own.",
    events.StoreRebuilt: lambda event: f"{event.node} rebuilds its store from its log.",
    events.SnapshotInstalled: lambda event: f"{event.node} takes over {event.leader}'s snapshot.",
    events.OperationStarted: lambda event: (
        f"Client {event.client} starts operation {event.operation}: "
        f"{event.operation_kind} {mention(event.key)}."
    ),
    events.SessionBroken: lambda event: (
        f"Client {event.client} learns that entry {event.index} of term {event.term} is gone."
    ),
    events.LeaderLearned: lambda event: (
        f"Client {event.client} no longer knows who the leader is."
        if event.leader is None
        else f"Client {event.client} now thinks {event.leader} is the leader."
    ),
    events.OperationRetried: lambda event: (
        f"Client {event.client} tries again on {event.target} ({event.reason})."
    ),
    events.RequestRefused: lambda event: f"{event.node} refuses the request ({event.reason}).",
    events.RequestDeduplicated: lambda event: (
        f"{event.node} already has this write at index {event.index}, so it doesn't add it again."
    ),
    events.SendersChanged: lambda event: (
        f"{event.node} has {counted(len(event.senders), 'connection')} to followers."
    ),
    events.WriteBlocked: lambda event: f"Operation {event.operation} has to wait on {event.node}.",
    events.EntryRevealed: lambda event: f"{event.node} makes entry {event.index} readable out of turn.",
    events.WaitCancelled: lambda event: f"{event.node} stops waiting for copies of entry {event.index}.",
    events.WriteAcknowledged: lambda event: (
        f"{event.node} answers OK for entry {event.index}, which is on {listed(event.held_by)}."
    ),
    events.ReadDeferred: lambda event: (
        f"{event.node} delays the read of {mention(event.key)}: {_WHY_DELAYED[event.reason]}."
    ),
    events.ReadAnswered: lambda event: (
        f"{event.node} answers the read of {mention(event.key)} from its own store."
    ),
    events.OperationEnded: lambda event: f"Operation {event.operation} ends: {event.outcome}.",
}


def _fact(name: str, value: object) -> str:
    """Return one of an event's facts, with its keys and values spelled as in any sentence."""
    if isinstance(value, str):
        return mention(value) if name in TYPED_FACTS else value
    if isinstance(value, LogEntry):
        return f"{value.label} at index {value.index} of term {value.term}"
    if isinstance(value, tuple) and name in TYPED_FACTS:
        return f"({', '.join(_fact(name, each) for each in value)})"
    return str(value)


def describe(event: Event) -> Telling:
    """Return a sentence for any event; the precise form adds all its facts."""
    facts = ", ".join(
        f"{name} {_fact(name, value)}" for name, value in event.facts().items() if name != "message"
    )
    plain = event.says if isinstance(event, events.Remark) else _SENTENCES[type(event)](event)
    return info(plain, f"{plain} ({event.name}: {facts})" if facts else plain)
