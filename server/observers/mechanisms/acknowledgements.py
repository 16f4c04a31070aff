"""On what grounds did a write get its OK? The answer is also the first half of a loss or a survival.

`caption` says it as it happens, `confirmed` afterwards, and `ACKNOWLEDGED` adds the rule behind it.
"""

from __future__ import annotations

from itertools import takewhile
from typing import Any, NamedTuple

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Grounds
from server.observers.analysis.fallbacks import copies_at_ok
from server.observers.analysis.history import majority_of
from server.observers.guarantees import Life
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.leaders import awaited
from server.observers.narration.operation_words import some, verb_for
from server.observers.narration.words import all_named, listed, named, opening
from server.simulator.cluster import events
from server.simulator.cluster.acknowledge import Condition, policy_and_level
from server.simulator.cluster.actor_profiles import ACTORS
from server.simulator.cluster.phrases import EXACT, counted, duration, them


class Acknowledged(NamedTuple):
    """A write that got its OK."""

    write: Life
    grounds: Grounds

    @property
    def node(self) -> str:
        """The node that said OK."""
        return self.grounds.node

    @property
    def said_ok(self) -> str:
        """The words `said OK to x=1`."""
        return f"said OK to {self.write.noun}"

    @property
    def at_us(self) -> int:
        """When the node said OK."""
        return self.write.confirmed_us or self.write.returned_us or self.write.called_us

    @property
    def waited_us(self) -> int:
        """How long the node had the write before that. The client may have looked for a leader first."""
        return self.at_us - (
            self.write.confirmed.created_us if self.write.confirmed else self.write.called_us
        )

    def sequence(self, run: Context) -> int:
        """Return the event at which the node said OK, or else at which the client heard it."""
        told = run.timeline.last(events.WriteAcknowledged, operation=self.write.operation)
        return told.sequence if told else self.write.returned_sequence or self.write.called_sequence

    def setting(self, run: Context, name: str) -> Any:
        """Return the value that a setting had on the node when it said OK."""
        return run.setting_at(name, self.node, self.sequence(run))

    def policy(self, run: Context) -> str:
        """Return the write's own acknowledge policy, or else its leader's."""
        return self.write.replication or str(self.setting(run, "replication"))

    def confirmed_by(self, needed: int) -> str:
        """Return the clause `once B or C had confirmed it`. More followers may have had the write."""
        followers = self.grounds.followers
        return f"once {awaited(Condition(min(max(needed, 1), len(followers)), followers))} had confirmed it"


def caption(account: Account, grounds: Grounds, write: Life, policy: str, level: str) -> str:
    """Say why a node is saying OK, under the `policy` and `level` that apply to the write."""
    node, noun, others = grounds.node, write.noun, [named(each) for each in grounds.followers]
    if policy == "async" or grounds.reason == "errant":
        followers = [name for name in account.full_members(write.shard) if name != node]
        if not followers:
            return f"{node} has {noun}, so it says OK."
        return f"{node} says OK without waiting for {some(followers, 'the others')}."
    if account.family.followers_fetch and grounds.reason == "alone":
        return f"{node} is the only replica in sync, so it says OK."
    if account.family.followers_fetch:
        return f"Every replica in the ISR has {noun}, so {node} says OK."
    if policy == "quorum":
        return f"{node} says OK, because a majority has {noun}."
    if policy == "sync":
        return f"Every follower has {noun}, so {node} says OK."
    if not others:
        return f"{node} has stopped waiting for followers, so it says OK."
    have = f"{verb_for('have', others)} applied" if level == "applied" else f"also {verb_for('have', others)}"
    return f"{opening(some(others, 'Enough followers'))} {have} {noun}, so {node} says OK."


def confirmed(grounds: Grounds, noun: str) -> str:
    """Say on what grounds a node said OK to a write."""
    node, ok = grounds.node, f"said OK to {noun}"
    match grounds.reason:
        case "timeout":
            timeout = duration(grounds.timeout_us, EXACT)
            return f"{node} had given up on its followers after its {timeout} timeout, so it {ok} anyway."
        case "cancelled":
            return f"The client cancelled its wait, which undoes nothing, so {node} {ok} with a warning."
        case "errant":
            return f"{node} was only a follower, but it wasn't read-only, so it {ok} by itself."
        case "alone":
            return f"No follower counted as in sync, so {node} {ok} by itself."
    if grounds.followers:
        star = ": * matches any consumer of the log" if ACTORS.keys() >= {*grounds.followers} else ""
        return f"{node} {ok} once {all_named(grounds.followers)} had confirmed it{star}."
    return f"{node} {ok} without waiting for any other node."


def _about(run: Context, ok: Acknowledged) -> Clause:
    number, grounds = ok.write.operation, ok.grounds
    return Clause(nodes=grounds.followers, other=ok.node, operation=number, sequence=ok.sequence(run))


ACKNOWLEDGED = Question[Acknowledged]("ok", "grounds", _about)
WAIT_SETTINGS = frozenset({
    "replication", "semi-sync-followers", "semi-sync-nodes", "semi-sync-timeout", "commit-level", "level",
    "wait-for",
})  # fmt: skip
"""The settings that say what a write waits for."""
MODE, LEFT_ISR = declare("mode", "mode"), declare("left-isr", "reason")
_MODES = {"async": "asynchronous", "semi-sync": "semi-synchronous", "quorum": "quorum", "sync": "synchronous"}

ERRANT_WRITE = Mechanism("errant-write", "an errant transaction", "lessons/split-brain", ("standby-writes",))
SHRUNKEN_ISR = Mechanism("shrunken-isr", "a shrunken in-sync set", "interview/acks-all", ("min-in-sync",))
SYNCHRONOUS = Mechanism(
    "synchronous-replication", "synchronous replication", "lessons/what-ok-promises", is_ordinary=True
)
ASYNCHRONOUS = Mechanism(
    "asynchronous-replication", "asynchronous replication", "lessons/lost-after-ok", is_ordinary=True
)
QUORUM = Mechanism("quorum-commit", "a quorum", "lessons/what-ok-promises", is_ordinary=True)
LEADERLESS = Mechanism("leaderless-quorum", "leaderless quorums", "lessons/one-many-none")
MULTI_LEADER = Mechanism("multi-leader", "multi-leader replication", "lessons/one-many-none")


@ACKNOWLEDGED.answered_by(MULTI_LEADER)
def _several_leaders(run: Context, ok: Acknowledged) -> Story | None:
    if run.account.family.has_log or not run.account.takeovers:
        return None
    return story(
        f"Every node is a leader here, so {ok.node} {ok.said_ok} without asking the others.",
        "It passes the write on afterwards, and the latest timestamp wins if two writes conflict.",
    )


@ACKNOWLEDGED.answered_by(LEADERLESS)
def _write_quorum(run: Context, ok: Acknowledged) -> Story | None:
    if run.account.family.has_log:
        return None
    needed = counted(run.account.setting("write-quorum"), "replica")
    return story(
        f"There's no single leader here, so {ok.node} sent the write to every replica, and W is {needed}.",
        confirmed(ok.grounds, ok.write.noun),
    )


@ACKNOWLEDGED.answered_by(ERRANT_WRITE)
def _errant(run: Context, ok: Acknowledged) -> Story | None:
    return story(confirmed(ok.grounds, ok.write.noun)) if ok.grounds.reason == "errant" else None


@ACKNOWLEDGED.answered_by(
    Mechanism("cancelled-wait", "a cancelled commit wait", "interview/synchronous-commit")
)
def _cancelled(run: Context, ok: Acknowledged) -> Story | None:
    return story(confirmed(ok.grounds, ok.write.noun)) if ok.grounds.reason == "cancelled" else None


@ACKNOWLEDGED.answered_by(
    Mechanism("wait-timeout", "a WAIT that timed out", "interview/redis-loses-writes", ("semi-sync-timeout",))
)
def _wait_timed_out(run: Context, ok: Acknowledged) -> Story | None:
    if ok.grounds.reason != "timeout" or not run.account.family.writes_choose_wait:
        return None
    waited, count = duration(ok.grounds.timeout_us, EXACT), len(ok.grounds.followers)
    return story(
        f"{ok.node} {ok.said_ok} at once, "
        f"and the client's WAIT timed out after {waited} and returned {count}: "
        "that counts the followers that confirmed, and undoes nothing."
    )


@ACKNOWLEDGED.answered_by(
    Mechanism(
        "semi-sync-fallback", "semi-sync's fallback", "interview/semi-sync-loss", ("semi-sync-timeout",)
    )
)
def _fell_back(run: Context, ok: Acknowledged) -> Story | None:
    if ok.grounds.reason != "timeout":
        return None
    timeout = run.with_name(f"{duration(ok.grounds.timeout_us, EXACT)} timeout", "semi-sync-timeout")
    if ok.waited_us < ok.grounds.timeout_us:
        shutdown = run.account.newest(events.ShutdownStarted, ok.node)
        if shutdown is not None and ok.write.called_us <= shutdown.at_us <= ok.at_us:
            return story(f"Semi-sync was on, but {ok.node} was shutting down, and {ok.said_ok} unconfirmed.")
        return story(
            f"Semi-sync was on, but an earlier write had run into its {timeout}, so {ok.node} had fallen "
            f"back to asynchronous replication and {ok.said_ok} without a confirmation."
        )
    came = (
        f"only {listed(ok.grounds.followers)} confirmed" if ok.grounds.followers else "no confirmation came"
    )
    return story(
        f"Semi-sync was on, but {came} within its {timeout}, so {ok.node} fell back to "
        f"asynchronous replication and {ok.said_ok} anyway."
    )


def left_isr(run: Context, leader: str, sequence: int, rejoining: tuple[str, ...] = ()) -> str:
    """Say which followers had left the ISR before an event, each with the controller's reason; or nothing.

    For example: `B had left the ISR after lagging for 30 s, and C had left the ISR, because it was dead`."""
    # A replaced leader still goes by the ISR of its own time.
    changes = run.timeline.all(events.AssignmentChanged, before=sequence, shard=run.shard)
    while changes and changes[-1].leader != leader:
        changes.pop()
    groups: dict[tuple[str, str], list[str]] = {}
    for node in (each for each in run.others(leader) if each not in rejoining):
        if absences := list(takewhile(lambda each: node not in each.in_sync, reversed(changes))):  # noqa: B023
            reason, at = absences[-1].reason, absences[-1].sequence
            groups.setdefault((reason, run.condition(node, at) if reason == "silent" else ""), []).append(
                node
            )
    told = []
    for (reason, condition), nodes in groups.items():
        were, it = "it was" if len(nodes) == 1 else "they were", them(nodes)
        why = {
            "lagging": f" after lagging for {run.time('lag-timeout')}",
            "silent": f", because the controller had no heartbeat from {it} and fenced {it}",
            "shutdown": f", because {were} shut down",
        }.get(reason, "")
        text = f"{listed(nodes)} had left the ISR{f', because {were} {condition}' if condition else why}"
        told.append(run.cite(LEFT_ISR, text, *nodes, other=leader, sequence=sequence, reason=reason))
    return ", and ".join(told)


def mode_at_ok(run: Context, write: Life) -> Clause | None:
    """Say under which mode a write got its OK, if the mode was ever changed while the run went on."""
    names = WAIT_SETTINGS - {"semi-sync-timeout", "level"}
    changes = [each for each in run.timeline.all(events.SettingChanged) if each.setting in names]
    grounds, family = run.account.confirmations.get(write.operation), run.account.family
    if not changes or not changes[-1].at_us or grounds is None:
        return None
    if grounds.reason in ("errant", "cancelled"):  # The mode didn't decide this OK.
        return None
    ok = Acknowledged(write, grounds)
    then = {name: ok.setting(run, name) for name in ("replication", "commit-level")}
    policy = policy_and_level({**run.account.settings, **then}, write.replication)[0]
    mode = f"under {_MODES.get(policy, 'synchronous')} replication"
    if family.clients_choose_policy:
        mode = "under acks=1" if policy == "async" else "under acks=all"
    elif family.writes_choose_wait:
        mode = "without WAIT" if policy == "async" else "with WAIT"
    elif family.writes_choose_level and policy != "async":
        mode = "under synchronous replication"  # PostgreSQL's word, however many standbys it waits for.
    at = ok.sequence(run)
    when = ", before the mode was changed" if changes[-1].sequence > at else ""
    text = opening(f"{write.noun} got its OK {mode}{when}.")
    return run.clause(MODE, text, ok.node, operation=write.operation, sequence=at, reason=policy)


@ACKNOWLEDGED.answered_by(SHRUNKEN_ISR)
def _shrunken_isr(run: Context, ok: Acknowledged) -> Story | None:
    if not run.account.family.followers_fetch or ok.write.replication != "sync":
        return None
    if not (left := left_isr(run, ok.node, ok.sequence(run), ok.grounds.followers)):
        return None
    if ok.grounds.followers:
        return story(
            f"{left}, so {ok.node} {ok.said_ok} once {listed(ok.grounds.followers)} had confirmed it."
        )
    minimum = f"{run.switch('min-in-sync')} at {ok.setting(run, 'min-in-sync')}"
    return story(f"{left}, so acks=all meant {ok.node} alone, and with {minimum} it {ok.said_ok} by itself.")


NO_SYNC_STANDBY = Mechanism(
    "no-synchronous-standby", "no synchronous standby left", "outages/stale-standby", ("agent-sync-strict",)
)


@ACKNOWLEDGED.answered_by(NO_SYNC_STANDBY)
def _no_standby(run: Context, ok: Acknowledged) -> Story | None:
    if ok.grounds.reason != "alone" or not run.account.setting("agents"):
        return None
    return story(
        f"{ok.node}'s agent had no synchronous follower, "
        f"and without {run.switch('agent-sync-strict')} it lets "
        f"commits go on, so {ok.node} {ok.said_ok} by itself."
    )


@ACKNOWLEDGED.answered_by(Mechanism("released-wait", "a wait ended by a setting", "lessons/what-ok-promises"))
def _released(run: Context, ok: Acknowledged) -> Story | None:
    if not ok.write.records:
        return None
    changes = run.timeline.all(events.SettingChanged, ok.write.records[-1].created_sequence, ok.sequence(run))
    change = next((each for each in changes if each.setting in WAIT_SETTINGS), None)
    own_work_us = run.account.setting("flush", ok.node) + run.account.setting("apply", ok.node)
    if change is None or ok.at_us > change.at_us + own_work_us:
        return None
    if change.at_us <= ok.write.records[-1].created_us + own_work_us:
        return None  # The leader was still busy with the write itself.
    silent = run.out_of_reach(ok.node, run.others(ok.node), change.sequence)
    waited = f"{ok.node} held back the OK for {duration(ok.at_us - ok.write.called_us)}"
    return story(
        f"{waited}, because {silent}." if silent else f"{waited}, waiting for its followers.",
        f"The change of {run.switch(change.setting)} ended that wait, and {ok.node} {ok.said_ok}.",
    )


@ACKNOWLEDGED.answered_by(QUORUM)
def _quorum(run: Context, ok: Acknowledged) -> Story | None:
    if ok.policy(run) != "quorum" or not ok.grounds.followers:
        return None
    size = len(run.account.full_members(run.shard))
    rule = f"A write needed a majority of the {size} nodes, counting the leader"
    return story(f"{rule}, so {ok.node} {ok.said_ok} {ok.confirmed_by(majority_of(size) - 1)}.")


@ACKNOWLEDGED.answered_by(
    Mechanism("wildcard-standby", "a log consumer as synchronous standby", "lessons/search-index")
)
def _consumer_confirmed(run: Context, ok: Acknowledged) -> Story | None:
    if not ok.grounds.followers or not ACTORS.keys() >= {*ok.grounds.followers}:
        return None
    return story(confirmed(ok.grounds, ok.write.noun))


@ACKNOWLEDGED.answered_by(SYNCHRONOUS)
def _waited(run: Context, ok: Acknowledged) -> Story | None:
    if not ok.grounds.followers:
        return None
    rule, needed = "Replication was synchronous", len(ok.grounds.followers)
    if run.account.family.followers_fetch:
        rule = "acks=all waits for the whole ISR"
    elif run.account.family.writes_choose_wait:
        took = duration(ok.waited_us)
        return story(f"{ok.node} {ok.said_ok}, and the client's WAIT returned after {took}, once "
                     f"{all_named(ok.grounds.followers)} had it.")  # fmt: skip
    elif ok.policy(run) == "semi-sync":
        needed = ok.setting(run, "semi-sync-followers")
        rule = f"Each write had to wait for {counted(needed, 'follower')}"
    return story(f"{rule}, so {ok.node} {ok.said_ok} {ok.confirmed_by(needed)}.")


@ACKNOWLEDGED.answered_by(ASYNCHRONOUS)
def _did_not_wait(run: Context, ok: Acknowledged) -> Story | None:
    rule = "Replication was asynchronous"
    if run.account.family.clients_choose_policy and ok.write.replication == "async":
        rule = "The client asked for acks=1"
    elif ok.policy(run) == "async" and ok.setting(run, "commit-level") in ("received", "applied"):
        rule = f"{run.switch('commit-level')} does nothing while {run.switch('semi-sync-nodes')} is empty"
    elif ok.policy(run) != "async" and ok.setting(run, "commit-level") in ("memory", "local"):
        rule = f"{run.switch('commit-level')} didn't ask for the synchronous followers"
    if not run.others(ok.node):
        return story(f"{ok.node} has no follower, so it {ok.said_ok} by itself.")
    when = "without waiting for a follower" if copies_at_ok(ok.write) else "before any follower had it"
    short = f"{rule}, so the OK didn't wait for a copy."
    return story(Clause(f"{rule}, so {ok.node} {ok.said_ok} {when}.", short=short))
