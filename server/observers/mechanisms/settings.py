"""What does a changed setting change in this cluster?"""

from __future__ import annotations

from server.observers.mechanisms import leaders
from server.observers.mechanisms.acknowledgements import WAIT_SETTINGS
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.narration.words import listed
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.phrases import EXACT, capital, counted, duration, sentences_of
from server.simulator.cluster.settings import SETTINGS

SETTING = Question[Event]("setting", "effect", lambda run, event: Clause(sequence=event.sequence))

_OF_ELECTIONS = (
    "majority",
    "vote-check",
    "quorum-check",
    "pre-vote",
    "commit-only-own-term",
    "lease-step-down",
)
_EFFECTS: dict[tuple[str, object], str] = {
    ("unclean-election", True):
        "If no replica in the ISR is left, the controller may {now} elect one that lacks acknowledged "
        "writes.",
    ("unclean-election", False):
        "If no replica in the ISR is left, the controller {now} waits for one, and takes no writes "
        "meanwhile.",
    ("standby-writes", "error"):
        "{followers} {now} refuse clients' writes, so a stray client can't give them data that {leader} "
        "doesn't have.",
    ("standby-writes", "accept"):
        "{followers} {now} accept a client's write, which {leader} would never get.",
    ("append-file", True):
        "Each node {now} appends every write to a file, so a restart brings its data back instead of the "
        "last snapshot.",
    ("append-file", False): "A node that restarts {now} only has its last snapshot.",
    ("leader-reads", "plain"):
        "A node {now} answers reads from its own copy without checking with a majority, so an answer can be "
        "stale.",
    ("leader-reads", "read-index-everywhere"):
        "A node {now} checks with {leader} and a majority before it answers a read, so no answer is stale.",
    ("failover", "manual"):
        "If {leader} fails, no follower calls an election, and writes stop until you promote one.",
    ("failover", "automatic"): "If {leader} falls silent, a follower calls an election by itself.",
    ("pre-vote", True):
        "A node {now} asks whether it could win before it raises its term, so one that was cut off can't "
        "depose {leader} when it returns.",
    ("agent-sync", True):
        "{leader}'s agent {now} picks a follower that every commit waits for, and only that follower may "
        "take over.",
    ("agent-sync", False): "Commits on {leader} don't wait for a follower, and any follower may take over.",
    ("agent-pause", True):
        "The agents {now} leave the nodes alone: if {leader} fails, no follower takes over by itself.",
    ("agent-failsafe", True):
        "If {leader} loses the store, it {now} goes on leading as long as every other agent answers it.",
}  # fmt: skip
"""The effect of a setting's value. `{now}` becomes `still` if the setting already had that value."""


def _changed(event: Event) -> dict[str, object]:
    """Return the simulator's settings that a command or an event has set."""
    command = getattr(event, "command", None)
    if isinstance(command, commands.SetParameter):
        return dict(command.changes)
    return {event.setting: event.value} if isinstance(event, events.SettingChanged) else {}


def _next_ok(run: Context, leader: str, now: str) -> str:
    """Say when a write gets its OK under the present settings."""
    account, condition = run.account, leaders.write_condition(run, leader)
    if leaders.is_unasked(run):
        return f"A client {now} sends each write and waits for no answer, so it never learns of a failure."
    if not condition.needed:
        disk = " or for its own disk" if account.setting("commit-level") == "memory" else ""
        return (
            f"{leader} {now} says OK without waiting for a follower{disk}, "
            "so a crash can lose an acknowledged write."
        )
    timeout_us = account.rules.timeout_us(leader, None)
    limit = (
        f", for up to {run.with_name(duration(timeout_us, EXACT), 'semi-sync-timeout')}" if timeout_us else ""
    )
    if account.family.writes_choose_wait:
        return (
            f"After each OK, the client {now} waits for a confirmation from "
            f"{leaders.awaited(condition)}{limit}."
        )
    level = account.rules.condition(leader, None, run.shard)[1]
    applied = ", which comes only once the write can be read there" if level == "applied" else ""
    return (
        f"Each write on {leader} {now} waits for a confirmation from "
        f"{leaders.awaited(condition)}{applied}{limit}."
    )


def _unused_level(run: Context, changed: dict[str, object], leader: str) -> str:
    """Say that a new commit level has no follower to apply to; empty if it has one, or needs none."""
    if changed.get("commit-level", "memory") == "memory" or leaders.write_condition(run, leader).needed:
        return ""
    return f"That changes nothing yet, because {run.switch('semi-sync-nodes')} names no follower to wait for."


def _later_ok(run: Context, changed: dict[str, object], last_leader: str, now: str) -> str:
    """Say when a write will get its OK, in a cluster that has no leader at present."""
    condition = leaders.write_condition(run, last_leader)
    if leaders.is_unasked(run):
        return _next_ok(run, last_leader, now)
    if not condition.needed:
        unused = _unused_level(run, changed, last_leader)
        return unused or "Writes will get their OK without waiting for a follower."
    awaited = leaders.awaited(condition)
    return f"If {last_leader} leads again, each write will wait for a confirmation from {awaited}."


def _effect(run: Context, name: str, value: object, leader: str, now: str) -> str:
    account = run.account
    if name in _OF_ELECTIONS and not account.family.has_elections:
        return "That changes nothing here, because this cluster holds no elections."
    if name == "min-followers" and value == 1:
        return (
            f"{leader} {now} refuses writes whenever no follower has reported "
            f"to it for {run.time('follower-lag')}."
        )
    if name in ("min-in-sync", "min-followers") and value:
        what = (
            "replicas are in the ISR, counting itself"
            if name == "min-in-sync"
            else "followers have reported lately"
        )
        return (
            f"{leader} {now} refuses writes whenever fewer than {value} {what}, "
            "rather than keep them on too few nodes."
        )
    if name == "retries" and isinstance(value, int) and value:
        return f"A client that gets no answer {now} sends its write again, up to {counted(value, 'time')}."
    if name == "agent-sync-strict" and value:
        if not account.setting("agent-sync"):
            return f"It does nothing yet, because it only applies once {run.switch('agent-sync')} is on."
        return f"If {leader} has no synchronous follower left, commits {now} hang instead of going on alone."
    followers = listed(run.others(leader) or ["The followers"])
    return _EFFECTS.get((name, value), "").format(leader=leader, followers=followers, now=now)


@SETTING.answered_by(Mechanism("setting", "", ""))
def _setting(run: Context, event: Event) -> Story | None:
    if not (changed := _changed(event)):
        return None
    if any(run.timeline.earlier_values.get(name, value) != value for name, value in changed.items()):
        return _in_force(run, event, changed, "now")
    return story("It already had that value.", *_in_force(run, event, changed, "still").clauses)


def _in_force(run: Context, event: Event, changed: dict[str, object], now: str) -> Story:
    """Tell what the values that an event has set do in this cluster."""
    account, leader = run.account, run.account.leader(run.shard)
    node = getattr(getattr(event, "command", event), "node", None)
    is_about_waits = node in (None, leader) and bool(WAIT_SETTINGS & changed.keys())
    if leader is None and is_about_waits and (last := account.leadership.newest.get(run.shard)):
        return story(
            _later_ok(run, changed, last[0], now),
            outlook=f"But nobody takes writes now: {leaders.departure(run, last[0])}.",
        )
    if leader is not None and is_about_waits:
        condition = leaders.write_condition(run, leader)
        if unused := _unused_level(run, changed, leader):
            return story(unused)
        away = run.out_of_reach(leader, condition.nodes) if condition.needed else ""
        return story(_next_ok(run, leader, now), outlook=f"At present, {away}." if away else "")
    if leader is not None and (told := _follower_speed(run, changed, node, leader)):
        return story(told)
    for name, value in changed.items():
        if effect := _effect(run, name, value, leader or "the leader", now):
            return story(capital(effect), outlook=_present_trouble(run, leader))
    name = getattr(getattr(event, "command", None), "setting", "")
    if name in run.system.parameters:
        says = run.system.parameters[name].says
    else:
        says = SETTINGS[name := next(iter(changed))].says
    return story(f"From the help for {name}: {sentences_of(says)[0]}")


def _follower_speed(run: Context, changed: dict[str, object], node: str | None, leader: str) -> str:
    """Say whether OKs wait for a follower's disk or replay; empty if something else has changed."""
    is_disk, rules = "flush" in changed, run.account.rules
    is_followers = node is not None or "apply-delay" in changed
    if node == leader or not is_followers or changed.keys().isdisjoint({"flush", "apply", "apply-delay"}):
        return ""
    if run.account.cluster.shard_count > 1:
        return ""  # It may lead another shard.
    condition, level = leaders.write_condition(run, leader), rules.condition(leader, None, run.shard)[1]
    levels = ("flushed", "applied") if is_disk else ("applied",)
    if condition.needed and node in (None, *condition.nodes) and rules.counted_level(level) in levels:
        return _next_ok(run, leader, "still")
    who = node or "a follower"
    stage = f"{who}'s disk" if is_disk else f"{who} to apply a write"
    return f"No OK waits for {stage}, so only its own copy can fall behind."


def _present_trouble(run: Context, leader: str | None) -> str:
    """Say what's wrong with the cluster in which a setting takes effect; empty if nothing is."""
    away = run.out_of_reach(leader or "", run.account.placed[run.shard])
    return f"At present, {away}." if away else ""
