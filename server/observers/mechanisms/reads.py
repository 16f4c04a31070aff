"""Why did a read return what it did? For a stale read, `gaps.py` says why the node lacked the write."""

from __future__ import annotations

from server.observers.analysis.account import Account
from server.observers.analysis.timeline import NOW
from server.observers.guarantees import Life
from server.observers.mechanisms.acknowledgements import LEADERLESS
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.upstreams import acts_as_leader
from server.observers.narration.words import listed, opening
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted, duration, mention


def _about(run: Context, read: Life) -> Clause:
    node, sequence = read.answered_by or "", read.returned_sequence or NOW
    return Clause(nodes=(node,), operation=read.operation, sequence=sequence)


READ = Question[Life]("read", "answer", _about)


def missed_write(run: Context, read: Life) -> Life | None:
    """Return the first acknowledged write that a read missed, if it's stale."""
    judgement = run.account.judges.read(read.operation)
    return run.account.operations.get(judgement.missed or 0) if judgement and judgement.stale else None


def lost_write(account: Account, read: Life) -> Life | None:
    """Return the lost write that a read would otherwise have shown."""
    if (judgement := account.judges.read(read.operation)) is None or judgement.lost_label is None:
        return None
    lost = map(account.operations.get, reversed(account.judges.lost))
    write = next((each for each in lost if each and each.label == judgement.lost_label), None)
    return write if write and judgement.node not in account.having(write) else None


def _shown_write(run: Context, read: Life) -> Life | None:
    answer = read.taken_answer()
    writes = (each for each in reversed(run.account.operations.values()) if each.is_mutation)
    if answer is not None and answer.record is not None:
        return run.account.operations.get(answer.record.entry.operation or 0)
    return next((each for each in writes if (each.key, each.value) == (read.key, read.result)), None)


def _what_it_had(run: Context, read: Life) -> str:
    """Say where a fresh answer's value came from, or why there's none."""
    node, judgement = read.answered_by or "", run.account.judges.read(read.operation)
    if judgement is not None and judgement.lost_label:
        return opening(f"{judgement.lost_label} got an OK, but it isn't in the log that counts.")
    if read.result is None:
        return _why_no_value(run, read)
    write = _shown_write(run, read)
    if write is None:
        return ""
    if write.operation in run.account.judges.lost:
        return f"{node} still had {write.noun}, but the newest leader doesn't have it."
    obstacle = run.account.obstacle(write)
    if write.outcome == "unknown" or (obstacle and obstacle.reason in ("died", "deposed")):
        return (
            f"The client got no OK for {write.noun}, but {node} had logged it, and applied it all the same."
        )
    if not write.is_acknowledged:
        return opening(f"{write.noun} has no OK, but {node} shows a write before it's confirmed.")
    if run.others(node) and run.account.having(write) == [node]:
        return f"Only {node} has {write.noun}, so it's lost if another node takes over."
    if (newer := _newest_write(run, read)) is not None and newer.operation > write.operation:
        return _why_not_shown(run, read, newer)
    had = f"{node} had already applied it"
    if run.account.family.followers_fetch:
        had = f"{node}'s high watermark had passed it, so readers could see it"
    return opening(f"{write.noun} was the last write to {mention(read.key)}, and {had}.")


def _newest_write(run: Context, read: Life) -> Life | None:
    """Return the last write to a read's key that began before the read."""
    earlier = (each for each in reversed(run.account.operations.values()) if each.operation < read.operation)
    return next((each for each in earlier if each.is_mutation and each.key == read.key), None)


def _why_not_shown(run: Context, read: Life, newer: Life) -> str:
    """Say why a read that isn't stale doesn't show a write that began later than the one it shows."""
    node, later = read.answered_by or "", f"A later write, {newer.noun},"
    if newer.outcome == "failed":
        return f"{later} was refused."
    if not newer.records:
        return f"{later} isn't in any node's log."
    copies = (record.copies.get(node) for record in newer.records)
    judgement = run.account.judges.read(read.operation)
    held = [each for each in copies if each and judgement and each.received_us <= judgement.answered_us]
    if not held and newer.outcome == "unknown":
        return f"{later} got no OK, and hadn't reached {node}."
    if not held:
        return f"{later} hadn't reached {node}'s log."
    if held[-1].gone_us is not None and held[-1].gone_us <= read.called_us:
        return f"{later} was no longer in {node}'s log."
    if newer.is_acknowledged and (newer.returned_us or 0) <= read.called_us:
        return f"{later} got into the log first, and was overwritten."
    logged, leader = f"{later} was in {node}'s log", newer.records[-1].created_by
    awaited = run.account.rules.condition(leader, newer.replication, run.shard)[0]
    if run.account.family.followers_fetch:
        return f"{logged}, but above its high watermark, where readers can't see it."
    if node != leader or not awaited.needed:
        return f"{logged}, but {node} hadn't applied it yet."
    hidden = f"{logged}, but readers couldn't see it before it was confirmed"
    at = read.returned_sequence or NOW
    is_stuck = sum(not run.out_of_reach(leader, [each], at) for each in awaited.nodes) < awaited.needed
    away = run.out_of_reach(leader, awaited.nodes, at)
    return f"{hidden}, and {away}." if away and is_stuck else f"{hidden}."


def _why_no_value(run: Context, read: Life) -> str:
    earlier = (each for each in reversed(run.account.operations.values()) if each.operation < read.operation)
    writes = [each for each in earlier if each.is_mutation and each.key == read.key]
    if not writes:
        return f"Nobody has written {mention(read.key)}."
    write = next((each for each in writes if each.is_acknowledged), writes[0])
    if write.kind == "delete":
        return f"The last write to {mention(read.key)} deleted it."
    having = [node for node in run.account.having(write) if node != read.answered_by]
    fate = {"ok": "got an OK", "failed": "was refused", "pending": "has no OK yet"}.get(
        write.outcome, "got no answer"
    )
    where = f"it's only on {listed(having)}" if having else "no node shows it"
    if read.answered_by in run.account.having(write):
        where = "it couldn't be read yet"
    return f"The write {write.noun} {fate}, and {where}."


@READ.answered_by(LEADERLESS)
def _read_quorum(run: Context, read: Life) -> Story | None:
    if run.account.family.has_log or run.account.takeovers:
        return None
    reads, writes = run.account.setting("read-quorum"), run.account.setting("write-quorum")
    size = len(run.account.placed[0])
    overlap = "have to overlap" if reads + writes > size else "needn't overlap"
    return story(
        f"{read.answered_by} waited for {counted(reads, 'replica')} (R), "
        "and returned the newest value among them.",
        f"A write waits for {writes} of the {size} (W), so the two groups {overlap}.",
    )


@READ.answered_by(
    Mechanism(
        "deposed-leader-read", "a stale read from an old leader", "lessons/fresh-reads", ("leader-reads",)
    )
)
def _old_leader(run: Context, read: Life) -> Story | None:
    node, missed = read.answered_by or "", missed_write(run, read)
    if missed is None or missed.confirmed_by in (None, node) or not run.account.family.has_log:
        return None
    if not acts_as_leader(run, node, read.returned_sequence or NOW):
        return None
    check = "without checking that it still led"
    if run.account.setting("leader-reads") == "lease":
        check = "trusting a lease that had only run out by the others' clocks"
    news = f"{missed.confirmed_by} had taken over and said OK to {missed.noun}"
    unheard = Clause(f"{news}, but {node} hadn't heard of either.", "gap")
    return story(unheard, f"{node} answered from its own copy, {check}.")


@READ.answered_by(Mechanism("read-index", "a linearizable read", "lessons/fresh-reads"))
def _checked(run: Context, read: Life) -> Story | None:
    node = read.answered_by
    deferrals = run.timeline.all(events.ReadDeferred, operation=read.operation, node=node)
    waits = {each.reason for each in deferrals}
    if missed_write(run, read) or not waits & {"proof", "leader"}:
        return None
    had = _what_it_had(run, read)
    if "leader" not in waits:
        check = f"{node} first had a majority confirm that it still led, and only then answered"
        return story(f"{check} from its own copy.", had, reason="proof")
    span = deferrals[0].sequence, read.returned_sequence or NOW
    if (started := run.timeline.last(events.LeaderStarted, *span, shard=run.shard)) is None:
        check = (
            f"{node} first asked the leader what was committed, and answered once it had applied that much."
        )
        return story(check, had, reason="leader")
    waited = duration(started.at_us - deferrals[0].at_us)
    held = (
        f"Reads are linearizable here, so {node} held this one for {waited}, waiting to hear from a leader."
    )
    how = "won the election" if started.how == "elected" else "took over"
    if started.node == node:
        then = f"Then {node} itself {how}, and answered once a majority had confirmed that it led."
        return story(held, then, had, reason="took over")
    return story(
        held, f"Then {started.node} {how}, and told {node} what was committed.", had, reason="new leader"
    )


@READ.answered_by(Mechanism("session-guarantee", "a session guarantee", "lessons/my-own-write"))
def _waited_for_session(run: Context, read: Life) -> Story | None:
    node = read.answered_by
    if not run.timeline.last(events.ReadDeferred, operation=read.operation, node=node, reason="session"):
        return None
    took = duration((read.returned_us or 0) - read.called_us)
    return story(
        f"Client {read.client} sent along the newest position that it had seen, "
        f"and {node} wasn't that far yet.",
        f"So {node} held the read until it had caught up, and the answer took {took}.",
    )


@READ.answered_by(Mechanism("local-read", "a local read", "lessons/lag", is_ordinary=True))
def _own_copy(run: Context, read: Life) -> Story | None:
    node = read.answered_by or ""
    if missed_write(run, read):
        return None
    at, role = read.returned_sequence or NOW, ""
    newest = run.newest_leader(at)
    if acts_as_leader(run, node, at):
        role = ", the leader" if newest in (None, node) else ", a leader that had been replaced"
    answered = f"The read went to {node}{role}, which answered from its own copy without asking another node"
    if name := run.name_of("leader-reads"):
        answered += f", because the setting {name} allowed that"
    return story(f"{answered}.", _what_it_had(run, read))
