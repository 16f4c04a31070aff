"""Is there more to an acknowledged write than its way to the followers?"""

from __future__ import annotations

from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.gaps import APPLY_LAG, HIGH_WATERMARK
from server.observers.mechanisms.waits import stopped_watermark
from server.observers.narration.words import entry_text, named
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration

WRITTEN = Question[Life]("written", "effect", lambda run, write: Clause(operation=write.operation))


@WRITTEN.answered_by(
    Mechanism(
        "nondeterministic-statement", "a nondeterministic statement", "lessons/what-travels", ("log-format",)
    )
)
def _different_results(run: Context, write: Life) -> Story | None:
    stored = (
        run.account.replica(node, run.shard).store.get(write.key) for node in run.account.placed[run.shard]
    )
    values = {value for value, record in filter(None, stored) if record is write.confirmed}
    if write.confirmed is None or len(values) < 2:
        return None
    return story(
        f"The log carries the statement {write.noun}, not its result, so each node ran it again.",
        f"Its value depends on where and when it runs, so the nodes now hold {len(values)} different ones.",
    )


@WRITTEN.answered_by(HIGH_WATERMARK)
def _hidden(run: Context, write: Life) -> Story | None:
    if write.records[-1].committed_us is not None or not (stopped := stopped_watermark(run)):
        return None
    return story(stopped, f"{write.confirmed_by} said OK to {write.noun}, but consumers can't see it yet.")


@WRITTEN.answered_by(APPLY_LAG)
def _held_back(run: Context, write: Life) -> Story | None:
    record = write.records[-1]
    if run.account.lacking(write):
        return None
    leader, at = record.created_by, record.created_sequence
    for node in run.others(leader):
        if (copy := record.copies.get(node)) is None:
            continue
        is_slower = run.setting_at("apply", node, at) > run.setting_at("apply", leader, at)
        if not is_slower and not run.setting_at("apply-delay", node, at):
            continue
        seen = "don't see this one yet"
        if copy.applied_us is not None:
            seen = f"only saw this one {duration(copy.applied_us - copy.received_us)} after it arrived"
        return story(
            f"{leader} logged {write.noun}, and every follower has received it.",
            f"{node} was set to apply writes late, so its readers {seen}.",
        )
    return None


@WRITTEN.answered_by(Mechanism("duplicate-write", "a retry that counted twice", "lessons/safe-retries"))
def _logged_twice(run: Context, write: Life) -> Story | None:
    if write.present < 2:
        return None
    return story(
        f"The first try was logged, but client {write.client} got no answer, so it sent {write.noun} again.",
        f"With idempotent-retries off, {write.confirmed_by} didn't recognise it, and logged it once more.",
    )


@WRITTEN.answered_by(Mechanism("idempotent-retry", "an idempotent retry", "lessons/safe-retries"))
def _recognised(run: Context, write: Life) -> Story | None:
    retry = run.timeline.last(events.OperationRetried, operation=write.operation, reason="no answer")
    if retry is None or write.confirmed is None or write.confirmed.created_sequence > retry.sequence:
        return None
    return story(
        f"The first try was logged, but client {write.client} got no answer, so it sent {write.noun} again.",
        f"The retry had the same ID, so {write.confirmed_by} said OK for the entry that it already had.",
    )


@WRITTEN.answered_by(Mechanism("dual-writes", "dual writes", "lessons/search-index", ("search-index",)))
def _written_twice(run: Context, write: Life) -> Story | None:
    if run.account.setting("search-index") != "dual-writes":
        return None
    first = f"After its OK, client {write.client} has to send {write.noun} to the index itself."
    changes = run.timeline.all(events.IndexChanged, write.called_sequence)
    taken = [(each.source, entry) for each in changes for entry in each.entries if entry.key == write.key]
    if all(source != write.client for source, _ in taken):
        return story(first, "That second write hasn't arrived, and nothing repeats it if it's lost.")
    source, entry = taken[-1]
    if source == write.client:
        return story(
            first, _missed_by_index(run, write) or "It arrived, but nothing ties it to the log's order."
        )
    return story(
        first,
        f"{entry_text(entry)} from {named(source)} got there later and overwrote it, "
        "whatever the log's order.",
    )


def _missed_by_index(run: Context, write: Life) -> str:
    """Say which earlier write the index has never got; empty if it has them all."""
    entries = (entry for each in run.timeline.all(events.IndexChanged) for entry in each.entries)
    taken = {(entry.key, entry.value) for entry in entries}
    asked = (each for each in run.account.operations.values() if each.operation in run.account.confirmations)
    for earlier in asked:
        if earlier.operation < write.operation and (earlier.key, earlier.value) not in taken:
            return f"That worked here, but the index never got {earlier.noun}, and nothing sends it again."
    return ""
