"""What took an acknowledged write away? The grounds for its OK and the new leader's gap are asked apart.

`whereabouts` is the caption and the summary, `briefly` the card, and the two questions are for *Why?*.
"""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Grounds
from server.observers.analysis.timeline import NOW
from server.observers.guarantees import Life
from server.observers.guarantees.losses import Loss
from server.observers.mechanisms.acknowledgements import ERRANT_WRITE, confirmed
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.gaps import SPLIT_BRAIN
from server.observers.mechanisms.leaders import watched_master
from server.observers.mechanisms.situations import stopped_applier
from server.observers.mechanisms.situations.situation import Subject
from server.observers.mechanisms.takeovers import PRIORITY, UNCLEAN_ELECTION
from server.observers.narration.operation_words import verb_for, writes_of
from server.observers.narration.words import listed, opening
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration, them


class Lost(NamedTuple):
    """An acknowledged write that the leading log doesn't have."""

    write: Life
    loss: Loss

    def takeover(self, run: Context) -> events.LeaderStarted | None:
        """Return the event at which the leader that lacks the write took over."""
        return run.timeline.first(
            events.LeaderStarted, self.write.called_sequence, node=self.loss.leader, shard=run.shard
        )

    def told_plainly(self) -> tuple[Clause, Clause]:
        """Return the two clauses that any loss has: the OK, and what came after it."""
        ok, fate = briefly(self.loss, self.write.noun)
        return Clause(ok, "ok"), Clause(fate, "fate")


def in_hindsight(account: Account, write: Life) -> Loss | None:
    """Return how a write was lost, given what has happened since the judge noted the circumstances.

    A leader that dies with the only copy in memory loses it there and then. But if a follower takes over,
    a disk wouldn't have saved the write: the cause is that it wasn't replicated."""
    if (loss := account.judges.ledger.losses.get(write.operation)) is None:
        return None
    ok = account.timeline.last(events.WriteAcknowledged, operation=write.operation)
    since = ok.sequence if ok else write.called_sequence
    started = account.timeline.first(events.LeaderStarted, since, shard=write.shard)
    if (
        loss.reason == "already replaced"
        and ok
        and started
        and (started.node, started.at_us) == (loss.leader, ok.at_us)
    ):
        return loss._replace(reason="failover")  # In the same instant, the OK came first.
    if loss.reason == "failover" and started and (started.node, started.how) == (loss.leader, "resumed"):
        # The leader only came back from a restart. It may have taken over long before the OK.
        starts = account.timeline.all(events.LeaderStarted, before=since, shard=write.shard)
        if [each.node for each in starts if each.how != "resumed"][-1:] == [loss.leader]:
            return loss._replace(reason="already replaced")
    if loss.reason == "failover" and started and loss.dropped is None:
        end = account.timeline.first(events.NodeKilled, since, started.sequence, node=loss.node)
        if end is not None and loss.fate in ("", "dead"):  # It may have restarted since.
            return loss._replace(fate="shut down" if end.reason == "shutdown" else "dead")
    if loss.reason != "own loss" or loss.fate != "dead" or len(write.records[-1].copies) > 1:
        return loss
    if started is not None and started.node != loss.node:
        return loss._replace(reason="failover", leader=started.node, dropped=None)
    if started is None and account.rules.chooser != "manual" and account.running(write.shard):
        return loss._replace(reason="failover", leader="", dropped=None)
    return loss


def whereabouts(account: Account, lost: Sequence[int]) -> str:
    """Say that some writes got an OK, and which node that matters lacks them."""
    writes = [life for life in map(account.operations.get, lost) if life is not None]
    names = [each.noun for each in writes] + ["a write"] * (len(lost) - len(writes))
    got, shard = opening(f"{writes_of(names)} got an OK"), writes[0].shard if writes else 0
    if not writes or any(each.shard != shard for each in writes):
        return f"{got}, but {verb_for('are', names)} lost."
    if (leader := account.leader(shard)) is not None:
        return f"{got}, but {leader} doesn't have {them(names)}."
    running, newest = account.running(shard), account.cluster.shard(shard).authority
    if newest is not None and any(node in running for each in writes for node in account.having(each)):
        return f"{got}, but the last leader, {newest.node}, doesn't have {them(names)}."
    return f"{got}, but no running node has {them(names)}."


_FATES = {
    "dead": "died",
    "shut down": "was shut down",
    "paused": "froze",
    "removed": "was removed",
    "cut off": "was cut off",
}


def briefly(how: Loss, noun: str, region: str | None = None) -> tuple[str, str]:
    """Return two sentences that tell a loss in order. `region` is that of its node, if it has gone dark."""
    node, leader, ok = how.node, how.leader, f"said OK to {noun}"
    match how.reason:
        case "already replaced":
            first = f"{node} didn't know that {leader} had taken over, and {ok}."
            return first, f"{leader} never got it, and {leader}'s log is the one that counts."
        case "errant":
            first = confirmed(Grounds(node, (), reason="errant"), noun)
            return first, f"Followers send nothing back, so {leader} never got it."
        case "disks gone":
            return f"{node} {ok}.", "Then every disk that had it was erased."
        case "leader wiped":
            return f"{node} {ok}.", f"Then {leader} lost its disk, and led without it."
        case "own loss" if how.dropped and how.dropped.was_ignored:
            return f"{node} {ok}.", f"Then {node} restarted, and didn't read the file that had it."
        case "own loss" if how.dropped and how.dropped.gone_because == "crash":
            return f"{node} {ok} before it was on disk.", f"Then {node} died, and its copy went with it."
        case "own loss" | "forgotten" | "never logged":
            return f"{node or 'The cluster'} {ok}.", f"Later, {leader or 'a node'} led without it."
    if how.dropped is not None:
        gone = "discarded its copy"
        if how.dropped.gone_because == "crash":
            gone = "only had it in memory, lost it in a crash"
        elif how.dropped.gone_because == "unapplied":
            gone = "deleted it from its relay log before applying it"
        return f"{node} {ok}.", f"{leader} {gone}, and took over without it."
    when = (
        f"when {listed(how.earlier)} had it, but {leader} didn't"
        if how.earlier
        else "before any follower had it"
    )
    then = f"Then {node} {_FATES[how.fate]}, and" if how.fate else "Then"
    if how.fate == "cut off":
        then = f"{node} was cut off, and"  # That may have come before the OK.
    if region is not None:
        then = f"Then all of {region} went dark, and"
    result = f"{leader} took over without it" if leader else "no follower ever got it"
    return f"{node} {ok} {when}.", f"{then} {result}."


def _about(run: Context, lost: Lost) -> Clause:
    return Clause(nodes=(lost.loss.node,), other=lost.loss.leader, operation=lost.write.operation)


WHOLE_LOSS = Question[Lost]("loss", "fate", _about)
"""Losses that are a story by themselves."""
FAILOVER_LOSS = Question[Lost]("failover-loss", "fate", _about)
"""The last step of the other losses, in which a node takes over without the write."""


def keepers(run: Context, write: Life) -> list[str]:
    """Return the running nodes that still have a write."""
    return [node for node in run.account.having(write) if run.account.state(node) == "up"]


GONE = declare("gone", "fate")
OPERATIONS_SEARCHED_MAX = 200


def gone_everywhere(run: Context, operations: Iterable[Life]) -> Clause | None:
    """Name the acknowledged writes among some operations that no node has any more, even on disk."""
    newest = list(operations)[-OPERATIONS_SEARCHED_MAX:]
    writes = (each for each in newest if each.is_acknowledged and each.records and each.shard == run.shard)
    if not (gone := [each for each in writes if not run.account.having(each)]):
        return None
    names = [each.noun for each in sorted(gone, key=lambda each: each.operation)]
    text = opening(f"{writes_of(names)} {verb_for('are', names)} gone from every node.")
    cited = (run.clause(GONE, "", operation=each.operation) for each in gone)
    return replace(run.clause(GONE, text, operation=gone[0].operation), cited=tuple(cited))


@WHOLE_LOSS.answered_by(ERRANT_WRITE)
def _errant(run: Context, lost: Lost) -> Story | None:
    return story(*lost.told_plainly()) if lost.loss.reason == "errant" else None


@WHOLE_LOSS.answered_by(SPLIT_BRAIN)
def _old_leader_said_ok(run: Context, lost: Lost) -> Story | None:
    if lost.loss.reason != "already replaced":
        return None
    return story(*lost.told_plainly(), prospect(run, lost.write, lost.loss.leader))


PROSPECT = declare("prospect", "outlook")


def prospect(run: Context, write: Life, leader: str) -> Clause | None:
    """Say what will become of a replaced leader's write on the running nodes; None if none has it."""
    if not (having := keepers(run, write)):
        return None
    names, copies = listed(having), write.records[-1].copies
    if run.account.state(leader) == "dead" and run.account.leader(run.shard) is None:
        reason = "undecided"
        fate = f"so it's only at risk: it won't count if {leader} comes back and leads again"
    elif run.chooser == "sentinels" and watched_master(run) == write.confirmed_by:
        reason, fate = "undecided", "so it comes back if the Sentinels undo that promotion"
    elif run.chooser == "sentinels":
        reason, fate = "erased", f"but it will be erased once the Sentinels make {names} copy {leader}"
    elif run.account.rules.erases_on_rejoin:
        reason = "erased"
        fate = f"but it will be erased as soon as {names} {verb_for('follow', having)} {leader}"
    elif run.chooser == "agents" and all(run.account.setting("auto-rewind", node) for node in having):
        reason, fate = "erased", f"but it will be erased once an agent rewinds {names}"
    elif all(node in copies and copies[node].gone_because == "errant" for node in having):
        reason, fate = "kept", f"as an errant transaction: following {leader} doesn't erase it"
    else:
        reason, fate = "kept", f"and pointing {names} at {leader} neither erases it nor passes it on"
    text = f"{names} still {verb_for('have', having)} {write.noun}, {fate}."
    return run.clause(PROSPECT, text, *having, other=leader, operation=write.operation, reason=reason)


@WHOLE_LOSS.answered_by(
    Mechanism(
        "empty-master", "an empty leader copied by its followers", "outages/empty-master", ("append-file",)
    )
)
def _came_back_empty(run: Context, lost: Lost) -> Story | None:
    write, leader = lost.write, lost.loss.leader
    if (dropped := lost.loss.dropped) is None or dropped.gone_because not in ("crash", "wipe"):
        return None
    kills = run.timeline.all(events.NodeKilled, write.called_sequence, node=leader)
    killed = next((each for each in reversed(kills) if each.at_us <= (dropped.gone_us or 0)), None)
    back = killed and run.timeline.first(events.LeaderStarted, killed.sequence, node=leader, shard=run.shard)
    if not (killed and back and back.how == "resumed" and run.account.family.kills_process):
        return None
    copies = write.records[-1].copies
    followers = sorted(node for node, copy in copies.items() if (copy.gone_us or NOW) > back.at_us)
    if not followers:
        return None
    kept = "only in memory" if dropped.gone_because == "crash" else "on a disk that was wiped"
    if dropped.was_ignored:
        kept = "in a file that it didn't read when it restarted"
    before = "before the Sentinels had replaced it" if run.chooser == "sentinels" else "as the leader"
    erased = [node for node in followers if copies[node].gone_because not in (None, "crash", "wipe")]
    left = [] if erased else keepers(run, write)
    when = f"after {duration(back.at_us - killed.at_us)}" if back.at_us > killed.at_us else "at once"
    return story(
        f"{listed(followers)} had {write.noun} too, but {leader} had it {kept}, and came back without it "
        f"{when}, {before}.",
        f"{listed(erased)} then copied {leader}'s data in a full resync, which erased it." if erased else "",
        outlook=f"The next full resync will erase {write.noun} on {listed(left)} too." if left else "",
    )


@WHOLE_LOSS.answered_by(Mechanism("last-copy-erased", "too few copies", "lessons/one-writer"))
def _disks_gone(run: Context, lost: Lost) -> Story | None:
    if lost.loss.reason not in ("disks gone", "leader wiped") or not lost.write.records:
        return None
    if lost.loss.reason == "leader wiped":
        return story(*lost.told_plainly())
    holders = sorted(lost.write.records[-1].copies)
    disks = "that disk was" if len(holders) == 1 else "those disks were"
    return story(
        f"{lost.loss.node} said OK to {lost.write.noun}, and only {listed(holders)} ever had it.",
        f"Then {disks} erased, so no copy is left.",
    )


@WHOLE_LOSS.answered_by(
    Mechanism(
        "unflushed-write",
        "a write that wasn't on disk",
        "interview/survive-two",
        ("commit-level", "append-file"),
    )
)
def _not_on_disk(run: Context, lost: Lost) -> Story | None:
    dropped = lost.loss.dropped
    if dropped is None or dropped.gone_because != "crash":
        return None
    copies = lost.write.records[-1].copies
    rule = "The OK didn't wait for every copy to reach a disk, and a crash erases whatever is only in memory."
    if len(copies) > 1 and all(
        each.gone_because == "crash" and not each.was_ignored for each in copies.values()
    ):
        had = f"{listed(sorted(copies))} had {lost.write.noun}, but only in memory."
        return story(
            had, Clause("Each of them crashed before it was on disk, so no copy is left.", short=rule)
        )
    ok, fate = lost.told_plainly()
    if (
        run.setting_at("commit-level", lost.loss.node, lost.write.called_sequence) == "memory"
        and len(copies) == 1
    ):
        ok = ok.continued(
            f", because {run.switch('commit-level')} was off" if run.name_of("commit-level") else ""
        )
    return story(ok, replace(fate, short="" if dropped.was_ignored else rule))


WATERMARK_TRUNCATION = Mechanism(
    "watermark-truncation", "truncation to the high watermark", "outages/kafka-truncation", ("leader-epochs",)
)


@WHOLE_LOSS.answered_by(WATERMARK_TRUNCATION)
def _truncated(run: Context, lost: Lost) -> Story | None:
    dropped, leader, noun = lost.loss.dropped, lost.loss.leader, lost.write.noun
    if dropped is None or dropped.gone_because != "watermark":
        return None
    return story(
        f"{leader} had {noun} when {lost.loss.node} said OK, but hadn't yet heard that it was committed.",
        f"Without leader epochs, {leader} cut its log back to its own high watermark, "
        "and then took over without it.",
    )


DELETED_RELAY_LOG = Mechanism("deleted-relay-log", "a deleted relay log", "interview/semi-sync-loss")


@WHOLE_LOSS.answered_by(stopped_applier.KIND.mechanism)
def _had_stopped_applying(run: Context, lost: Lost) -> Story | None:
    dropped, leader = lost.loss.dropped, lost.loss.leader
    cut = dropped and run.timeline.last(
        events.LogTruncated, node=leader, at_us=dropped.gone_us, reason="unapplied"
    )
    if not cut or not (
        found := stopped_applier.find(run, Subject((leader,), lost.loss.node, None, cut.sequence))
    ):
        return None
    return story(
        lost.told_plainly()[0],
        found.long.story.clauses[0].text,
        f"So {lost.write.noun} never left its relay log, and {leader} took over without it.",
    )


@WHOLE_LOSS.answered_by(DELETED_RELAY_LOG)
def _never_applied(run: Context, lost: Lost) -> Story | None:
    dropped, leader, noun = lost.loss.dropped, lost.loss.leader, lost.write.noun
    if dropped is None or dropped.gone_because != "unapplied":
        return None
    cut = run.timeline.last(events.LogTruncated, node=leader, at_us=dropped.gone_us, reason="unapplied")
    is_reset = cut is not None and cut.sequence in run.account.resets
    deleted = "The reset deleted that relay log" if is_reset else f"{leader} then deleted that relay log"
    return story(
        f"{leader} had received {noun} into its relay log, but hadn't applied it yet.",
        f"{deleted}, and {leader} took over without {noun}.",
        reason="reset" if is_reset else "",
    )


@FAILOVER_LOSS.answered_by(UNCLEAN_ELECTION)
def _unclean(run: Context, lost: Lost) -> Story | None:
    started = lost.takeover(run)
    how = run.account.takeovers.get(started.sequence) if started else None
    if started is None or how is None or how.reason != "unclean":
        return None
    allowed = f"the controller fell back on {how.node}, the last known leader"
    if is_unclean := run.setting_at("unclean-election", how.node, started.sequence):
        allowed = f"{run.switch('unclean-election')} let the controller elect {how.node}"
    says = f"With no in-sync replica left, {allowed}, which took over without {lost.write.noun}."
    return story(says, reason="unclean" if is_unclean else "last leader")


@FAILOVER_LOSS.answered_by(PRIORITY)
def _preferred(run: Context, lost: Lost) -> Story | None:
    started = lost.takeover(run)
    chosen = started and run.timeline.last(events.SentinelChanged, before=started.sequence, step="selects")
    if not (chosen and chosen.count and chosen.subject == lost.loss.leader):
        return None
    return story(
        f"The Sentinels rank {run.switch('promotion-rank')} above data, so they promoted {chosen.subject}, "
        f"although another follower had {lost.write.noun}."
    )


@FAILOVER_LOSS.answered_by(
    Mechanism("planned-move", "a planned move that doesn't wait", "interview/acks-all", ("wait-for",))
)
def _moved(run: Context, lost: Lost) -> Story | None:
    started = lost.takeover(run)
    decision = started and run.timeline.last(
        events.AssignmentChanged, before=started.sequence, shard=run.shard
    )
    if (
        not decision
        or lost.loss.fate in ("dead", "shut down", "paused")
        or decision.reason not in ("operator", "preferred")
    ):
        return None
    leader = lost.loss.leader
    return story(
        f"{leader} still counted as in sync, so the controller handed it the lead without waiting for "
        f"{lost.write.noun}, and {lost.loss.node} has to drop that write to match."
    )


@FAILOVER_LOSS.answered_by(Mechanism("stale-promotion", "promoting a stale follower", "lessons/failover"))
def _stale_follower(run: Context, lost: Lost) -> Story | None:
    started, loss = lost.takeover(run), lost.loss
    if started is None or not lost.write.records:
        return None
    copies = lost.write.records[-1].copies
    fresher = sorted(
        node for node, copy in copies.items() if node != loss.node and copy.received_us <= started.at_us
    )
    if not fresher:
        return None
    had = opening(f"{listed(fresher)} had {lost.write.noun}")
    if started.how == "elected" and not run.account.setting("vote-check"):
        return story(
            f"{had}, but with vote-check off, the voters didn't compare logs, and elected {loss.leader}."
        )
    if started.how == "elected":
        return story(
            f"{had}, but {loss.leader} won with the votes of {listed(sorted(started.votes))}, which didn't."
        )
    if away := run.out_of_reach(loss.leader, fresher, started.sequence):
        return story(f"{had}, but {away}, and {loss.leader} took over without it.")
    return story(f"{had}, but {loss.leader} was promoted instead, and its log is the one that counts.")


@FAILOVER_LOSS.answered_by(Mechanism("failover-loss", "a write lost in a failover", "lessons/lost-after-ok"))
def _taken_over(run: Context, lost: Lost) -> Story | None:
    return story(lost.told_plainly()[1])


LAST_WRITE_WINS = Mechanism("last-write-wins", "last write wins", "lessons/one-many-none")
CONFLICT = Question[Life]("conflict", "fate", lambda run, write: Clause(operation=write.operation))
"""Losses in a cluster that has no log."""


@CONFLICT.answered_by(LAST_WRITE_WINS)
def _overwritten(run: Context, write: Life) -> Story | None:
    return None if run.account.family.has_log else story(run.account.judges.lost[write.operation])
