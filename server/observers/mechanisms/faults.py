"""What came of a fault or a repair that didn't change the leader?"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import NamedTuple

from server.observers.analysis.timeline import NOW
from server.observers.mechanisms import gaps, leaders
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.situations import catch_up, ranking
from server.observers.mechanisms.situations.situation import Subject
from server.observers.mechanisms.upstreams import acts_as_leader
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import all_named, labels, listed
from server.simulator.cluster import commands, events
from server.simulator.cluster.events import Event
from server.simulator.cluster.messages import Address, NodeId
from server.simulator.cluster.phrases import capital, counted, duration


class Aftermath(NamedTuple):
    """A shard with one leader, after the events of a fault or a repair."""

    leader: NodeId
    action: Sequence[Event]

    def nodes(self, *kinds: type[Event]) -> list[NodeId]:
        """Return the nodes that the action's events of some kinds are about."""
        return sorted({getattr(each, "node", "") for each in self.action if isinstance(each, kinds)})

    def is_command(self, *kinds: type[commands.Command]) -> bool:
        """Return whether the action is one of these commands."""
        return isinstance(getattr(self.action[-1], "command", None), kinds)

    def ends(self, run: Context, kind: type[events.LinkCut | events.LinkHealed]) -> set[frozenset[Address]]:
        """Return the links that the action has cut or healed."""
        changes = run.timeline.all(kind, self.action[0].sequence)
        return {
            frozenset((each.source, each.target)) for each in changes if each.at_us == self.action[0].at_us
        }


AFTERMATH = Question[Aftermath](
    "aftermath", "effect", lambda run, now: Clause(other=now.leader, sequence=now.action[0].sequence)
)
RIVALS = Question[NodeId]("rivals", "obstacle", lambda run, old: Clause(nodes=(old,)))
"""Why does a replaced leader still act as one? The subject is that node."""

FROZEN_LEADER = Mechanism("frozen-leader", "a frozen leader", "lessons/dead-or-quiet")
FAILURE_TIMEOUT = Mechanism("failure-timeout", "a failure detector's timeout", "lessons/dead-or-quiet")
ABOUT_THE_LEADER = (FROZEN_LEADER, FAILURE_TIMEOUT, gaps.PARTITION)
"""The mechanisms that tell of the leader's present troubles, rather than of the last action."""
ABOUT_FOLLOWERS = (gaps.CATCH_UP, gaps.FOLLOWER_DOWN, gaps.PARTITION)
CLEAN_SHUTDOWN = Mechanism("clean-shutdown", "a clean shutdown", "interview/walk-through-failover")
OLD_LEADER_RETURNS = Mechanism("old-leader-returns", "the old leader's return", "lessons/old-leader-returns")
DISCARD, NONE_MISSED = declare("discard", "effect"), declare("none-missed", "effect")
_WATCHED_BY = {"controller": "the controller", "agents": "the store", "sentinels": "the Sentinels"}


@RIVALS.answered_by(gaps.SPLIT_BRAIN)
def _not_told(run: Context, old: NodeId) -> Story | None:
    new = run.account.leadership.newest[run.shard][0]
    started = run.account.newest(events.LeaderStarted, new, run.shard)
    rivals = run.account.rivals(run.shard)
    if started and run.timeline.last(events.NodeRestarted, started.sequence, node=old):
        reason = "restarted"
        why = (
            f"{old} was down at the time, and restarted in its old role, because nothing told it about {new}."
        )
    elif (
        run.timeline.last(events.DiskStalled, node=old)
        and run.account.has_slow_disk(old)
        and not run.is_apart(old, new)
    ):
        reason, why = (
            "disk",
            f"{old} is stuck waiting for its disk, and handles no message until that flush ends.",
        )
    elif run.chooser == "manual" and not run.account.family.has_elections:
        reason, why = "manual", f"Nothing has told {listed(rivals)} to step down, and nothing will by itself."
    elif run.chooser == "sentinels" and started and started.how == "promoted":
        yet = f"they can't reach {new} to undo it" if run.is_apart(new, "S1") else "will soon undo it"
        reason, watched = "unasked", leaders.watched_master(run) or old
        why = f"The Sentinels weren't asked, so they still take {watched} for the leader, and {yet}."
    elif run.is_apart(old, new):
        reason = "cut off"
        why = f"The news can't reach {old}, because it's cut off from {_WATCHED_BY.get(run.chooser, new)}."
    elif run.chooser == "sentinels" and not run.is_apart(old, "S1"):
        reason, why = (
            "",
            f"{old} can be reached, but it stays a leader until a Sentinel tells it to follow {new}.",
        )
    else:
        reason, why = "", f"The news hasn't reached {old} yet."
    is_waiting = leaders.write_condition(run, old).needed > 0
    late = ", once its wait for a follower times out" if is_waiting else ""
    outlook = f"A client that still talks to {old} can get an OK for a write that {new} never sees{late}."
    if is_waiting and not run.account.rules.timeout_us(old, None):
        outlook = f"{old} still takes writes, but says OK to none that its followers haven't confirmed."
        if not leaders.reached_voters(run, old):
            outlook = f"{old} still takes writes, but can't say OK to any, because no follower confirms them."
    if len(rivals) > 1 and reason != "manual":
        others = [node for node in rivals if node != old]
        outlook = f"{listed(others)} led before {new} too, and {verb_for('have', others)} yet to step down."
    return story(why, outlook=outlook, reason=reason)


@AFTERMATH.answered_by(FROZEN_LEADER)
def _frozen(run: Context, now: Aftermath) -> Story | None:
    leader = now.leader
    paused = run.account.newest(events.NodePaused, leader)
    if paused is None or run.account.state(leader) != "paused":
        return None
    return story(
        f"{leader} froze {run.since(paused)}, so it answers nothing, but it hasn't given up its role.",
        _why_not_replaced(run, leader),
    )


def _why_not_replaced(run: Context, leader: NodeId) -> str:
    """Say why a leader that's silent or cut off has no successor."""
    others = run.others(leader)
    watcher = {"controller": "controller", "agents": "store", "sentinels": "S1"}.get(run.chooser, "")
    able = [node for node in others if not run.out_of_reach(watcher or node, [node])]
    if run.chooser != "manual" and not able:
        if run.chooser == "election":
            return "No other node is running, so none can replace it."
        return f"No other node can take over, because {run.out_of_reach(watcher, others) or 'there is none'}."
    if run.chooser == "election":
        needed = run.account.votes_needed(run.shard)
        if all(len({*leaders.reached_voters(run, node), node} - {leader}) < needed for node in able):
            away = run.out_of_reach(able[0], [node for node in others if node != able[0]])
            why = f", because {away}" if away else " without it"
            return f"No other node can get {needed} votes{why}."
    assignment = run.account.assignments.get(run.shard)
    if assignment is not None and assignment.leader is None:
        return f"The controller has given up on {leader}, but has no other replica in sync to elect."
    if run.chooser == "agents" and run.account.setting("agent-pause"):
        return f"The agents are in maintenance mode ({run.switch('agent-pause')}), so none takes over."
    yet = "" if run.chooser == "manual" else " yet"
    return f"It hasn't been replaced{yet}, because {leaders.detection(run, leader)}."


@AFTERMATH.answered_by(Mechanism("lost-election", "a failed candidacy", "lessons/who-wins"))
def _candidate_lost(run: Context, now: Aftermath) -> Story | None:
    stood = now.action[-1]
    if not isinstance(stood, events.ElectionStarted | events.PreVoteStarted):
        return None
    node, voters = stood.node, run.account.full_members(run.shard)
    answers = (
        run.account.newest_of((events.VoteRefused, events.PreVoteAnswered), each, run.shard)
        for each in voters
    )
    refusals = [
        each
        for each in answers
        if isinstance(each, events.VoteRefused | events.PreVoteAnswered)
        and each.sequence > stood.sequence
        and each.reason
    ]
    why = run.out_of_reach(node, voters) or "the answers haven't arrived yet"
    if refusals:
        reason = refusals[0].reason
        refusers = listed([each.node for each in refusals if each.reason == reason])
        because = leaders.refusal(reason, node) or f"{now.leader} was still leading"
        why = f"{refusers} refused, because {because}"
    needed = counted(run.account.votes_needed(run.shard), "vote")
    return story(f"{node} would need {needed} to replace {now.leader}, but {why}.")


@AFTERMATH.answered_by(CLEAN_SHUTDOWN)
def _leader_shutting_down(run: Context, now: Aftermath) -> Story | None:
    if now.leader not in now.nodes(events.ShutdownStarted):
        return None
    away = run.out_of_reach(now.leader, run.account.running(run.shard))
    away = away or run.out_of_reach(now.leader, run.others(now.leader))
    first = f"{now.leader} only stops once it has passed its whole log on."
    return story(first, f"That takes longer here, because {away}." if away else "")


@AFTERMATH.answered_by(FAILURE_TIMEOUT)
def _not_yet_replaced(run: Context, now: Aftermath) -> Story | None:
    leader = now.leader
    if leaders.is_backed(run, leader):
        return None
    if run.chooser == "election":
        away = run.out_of_reach(
            leader, [each for each in run.account.full_members(run.shard) if each != leader]
        )
        size = len(run.account.full_members(run.shard))
        first = f"{leader} no longer reaches a majority of the {size} voters, because {away}."
        last = ""
        if run.account.setting("quorum-check"):
            timeout = duration(run.account.setting("election-timeout-max"))
            last = f"{leader} steps down after {timeout} without answers from a majority."
        return story(first, _why_not_replaced(run, leader), outlook=last)
    if (
        run.chooser == "agents"
        and (decided := run.account.newest(events.AgentDecided, leader))
        and decided.reason == "failsafe"
    ):
        return story(
            f"{leader} can't reach the store, "
            f"but with {run.switch('agent-failsafe')} it leads on while every other agent answers it."
        )
    outlook = leaders.next_write(run, leader).text
    if run.chooser == "agents" and not run.account.setting("agent-pause"):
        outlook = (
            f"{leader}'s agent demotes it once it has tried to reach the "
            f"store for {run.time('agent-timeout')}."
        )
    first = f"{leader} is cut off from {_WATCHED_BY[run.chooser]}, but still thinks it's the leader."
    return story(first, _why_not_replaced(run, leader), outlook=outlook)


def _returned(run: Context, now: Aftermath) -> list[NodeId]:
    """Return the followers that the action has restarted, woken, or connected to the leader again."""
    nodes = now.nodes(events.NodeRestarted, events.NodeResumed)
    if now.is_command(commands.Heal):
        healed = now.ends(run, events.LinkHealed)
        nodes = [node for node in run.others(now.leader) if frozenset((node, now.leader)) in healed]
    return [node for node in nodes if node != now.leader and node in run.account.running(run.shard)]


@AFTERMATH.answered_by(OLD_LEADER_RETURNS)
def _old_leader_back(run: Context, now: Aftermath) -> Story | None:
    leader = now.leader
    started = run.account.newest(events.LeaderStarted, leader, run.shard)
    how = run.account.takeovers.get(started.sequence) if started else None
    if started is None or how is None or (old := how.old or "") not in _returned(run, now):
        return None
    # A node that the controller had chosen may never have heard of that.
    led = run.account.newest(events.LeaderStarted, old, run.shard)
    if led is None or not run.out_of_reach(leader, [old], started.sequence):
        return None
    chosen = {"elected": "elected", "appointed": "elected by the controller"}.get(started.how, "promoted")
    first = f"{leader} was {chosen} while {old} was away."
    if started.how == "kept":
        first = f"The Sentinels never accepted the promotion of {old}, and stayed with {leader}."
    if ranking.of_followers(run, [old], leader) or run.is_apart(leader, old):
        return story(first, catching_up(run, leader, [old], now.action[0].sequence))
    learned = {
        "controller": f"The controller told {old} who leads now",
        "agents": f"{old}'s agent found the leader key taken",
        "sentinels": f"A Sentinel told {old} who leads now",
    }.get(run.chooser, f"{old} then saw {leader}'s newer term")
    if run.chooser == "manual" and not run.account.family.has_elections:
        learned = f"{old} has been pointed at {leader} by hand"
    follows = run.account.newest(events.LeaderRecognised, old, run.shard)
    if follows is None or follows.leader != leader:
        return story(first, f"{old} has come back as a follower, and hasn't heard from {leader} yet.")
    since, dropped = now.action[0].sequence, None
    cut = run.timeline.last(events.LogTruncated, since, node=old, shard=run.shard)
    if cut is not None and cut.reason == "conflict":
        text = f"It discarded {labels(cut.entries)}, which {leader} doesn't have."
        dropped = run.clause(DISCARD, text, old, other=leader, sequence=cut.sequence)
    elif progress := catch_up.find(run, Subject((old,), leader)):
        dropped = progress.long.story.clauses[0]
    if run.account.cluster.shard_count > 1:
        until = "the preferred leader is elected again" if run.chooser == "controller" else "you rebalance"
        spread = f"{leader} keeps the lead until it fails or {until}, so {leaders.spread(run)}."
        if run.chooser == "controller" and run.account.assignments[run.shard].replicas[0] != old:
            spread = f"{leaders.spread(run)}."
        return story(first, dropped or catching_up(run, leader, [old], since), spread)
    stepped = run.timeline.last(events.LeaderStepped, node=old, shard=run.shard, was="leader")
    if started.how != "kept" and stepped and led.sequence < stepped.sequence < now.action[0].sequence:
        first = f"{leaders.departure(run, old)}, and {leader} was {chosen} in its place."
        return story(first, f"So {old} has come back as a follower, and now copies {leader}.", dropped)
    return story(first, f"{learned}, so it became a follower instead of leading again.", dropped)


@AFTERMATH.answered_by(gaps.CATCH_UP)
def _follower_back(run: Context, now: Aftermath) -> Story | None:
    leader, nodes = now.leader, _returned(run, now)
    if not nodes:
        return None
    who = "a follower was" if len(nodes) == 1 else "followers were"
    first = f"{leader} kept its role meanwhile, because only {who} away."
    if len(nodes) == len(run.others(leader)) > 1:
        first = f"{leader} kept its role, because no other node had taken over by then."
    elif now.is_command(commands.Heal) and run.chooser == "election" and run.account.setting("pre-vote"):
        is_plain = run.account.setting("staggered-timeouts")  # Its pre-votes were shown as elections.
        failed = "couldn't get enough votes" if is_plain else "couldn't raise the term"
        first = f"{listed(nodes)} {failed} while cut off, so nothing has deposed {leader}."
        first = first if is_plain else f"With pre-vote, {first}"
    if _took_over_meanwhile(run, now, nodes[0]):
        began = run.account.newest(events.LeaderStarted, leader, run.shard)
        away = run.condition(nodes[0], began.sequence if began else NOW) or "out of its reach"
        first = f"{leader} became the leader while {nodes[0]} was {away}."
    for node in nodes if now.nodes(events.NodeRestarted) else ():
        stop = run.timeline.last(events.NodeKilled, node=node)
        begun = run.account.newest(events.ShutdownStarted, node)
        is_clean = stop is not None and stop.reason == "shutdown"
        if (
            is_clean
            and begun
            and run.timeline.last(events.LeaderStarted, begun.sequence, node=leader, shard=run.shard)
        ):
            first = (
                f"{leader} took over after {node} had begun to shut down, so {node} is back as a follower."
            )
    progress = catching_up(run, leader, nodes, now.action[0].sequence)
    return story(first, progress, _still_apart(run, leader, nodes))


def _took_over_meanwhile(run: Context, now: Aftermath, node: NodeId) -> bool:
    started = run.account.newest(events.LeaderStarted, now.leader, run.shard)
    if started is None or started.how in ("initial", "resumed"):
        return False
    return bool(run.out_of_reach(now.leader, [node], started.sequence))


def catching_up(run: Context, leader: NodeId, nodes: list[NodeId], since: int) -> Clause:
    """Say how some followers have caught up since an event, or why one can't."""
    if troubles := ranking.of_followers(run, nodes, leader):
        return replace(troubles[0].long.story.clauses[0], text=f"{troubles[0].card}.")
    if apart := next((node for node in nodes if run.is_apart(leader, node)), None):
        return Clause(f"{apart} can't catch up, because its link to {leader} is cut.")
    if found := ranking.of_return(run, nodes, leader, since):
        return found.long.story.clauses[0]
    if relayed := [node for node in nodes if (node, run.shard) in run.account.measures.behind_other]:
        return Clause(f"Another follower passed on the writes that {listed(relayed)} had missed.")
    return run.clause(
        NONE_MISSED, f"{listed(nodes)} had missed no write.", *nodes, other=leader, sequence=since
    )


@AFTERMATH.answered_by(
    Mechanism("short-outage", "an outage shorter than the timeout", "interview/pick-a-timeout")
)
def _leader_back(run: Context, now: Aftermath) -> Story | None:
    leader = now.leader
    if leader not in now.nodes(events.NodeRestarted, events.NodeResumed):
        return None
    kind = events.NodePaused if now.nodes(events.NodeResumed) else events.NodeKilled
    left = run.account.newest(kind, leader)
    away = (
        f"{leader} was away for {duration(now.action[0].at_us - left.at_us)}"
        if left
        else f"{leader} was away"
    )
    if run.chooser == "manual":
        return story(f"{away}, and nobody was promoted meanwhile, so it carries on in its old role.")
    return story(f"{away}, and no other node took over meanwhile: {leaders.detection(run, leader)}.")


@AFTERMATH.answered_by(gaps.FOLLOWER_DOWN)
def _follower_down(run: Context, now: Aftermath) -> Story | None:
    kinds = events.NodeKilled, events.NodePaused, events.DiskErased, events.ShutdownStarted
    leader = now.leader
    nodes = now.nodes(*kinds) or [each for event in now.action for each in getattr(event, "nodes", ())]
    nodes = [each for each in nodes if each in run.account.placed[run.shard]]
    if not nodes or leader in nodes:
        return None
    reason = "followers"
    first = f"{listed(nodes)} {'was only a follower' if len(nodes) == 1 else 'were only followers'}"
    is_clean, at = getattr(now.action[-1], "reason", "") == "shutdown", now.action[0].sequence
    for node in reversed(nodes):  # If several were more than followers, the first one is told.
        shutdown = run.account.newest(events.ShutdownStarted, node)
        if run.state_at(node, at) == "dead":
            first = f"{node} was already down"
        elif acts_as_leader(run, node, at):
            first = f"{node} still acted as a leader, but {leader} had already replaced it"
        elif is_clean and shutdown and acts_as_leader(run, node, shutdown.sequence):
            first = f"{node} stepped down during its shutdown"
        else:
            continue
        reason = node
    if run.chooser == "manual":
        first += f", so {leader} carries on as the leader."
    else:
        first += f", and {leaders.backing(run, leader)}."
    wiped = ""
    if now.nodes(events.DiskErased):
        wiped = f"{nodes[0]} has lost its data, and needs a new copy from {leader}."
    more = wiped or _still_apart(run, leader, nodes)
    return story(Clause(first, reason=reason), more, leaders.next_write(run, leader))


def _still_apart(run: Context, leader: NodeId, told: Sequence[NodeId]) -> str:
    """Say which other running followers an earlier fault has cut off; empty if there are none."""
    apart = [
        node for node in run.account.running(run.shard) if node not in told and run.is_apart(leader, node)
    ]
    return (
        f"{listed(apart)} {verb_for('are', apart)} still cut off, and can't copy {leader}'s writes."
        if apart
        else ""
    )


@AFTERMATH.answered_by(Mechanism("watcher-down", "a failed watcher", "interview/redis-loses-writes"))
def _watcher_changed(run: Context, now: Aftermath) -> Story | None:
    actors = [each.actor for each in now.action if isinstance(each, events.ActorStep)]
    if not actors or run.chooser != "sentinels":
        return None
    running = [each for each in run.account.actors if run.account.state(each) == "up"]
    return story(
        f"Sentinels carry no data, so {now.leader} and its followers go on as before.",
        f"{capital(counted(len(running), 'Sentinel'))} of the 3 {verb_for('are', running)} running, "
        "and a failover would take a majority.",
    )


@AFTERMATH.answered_by(Mechanism("nothing-to-heal", "", ""))
def _nothing_healed(run: Context, now: Aftermath) -> Story | None:
    if not now.is_command(commands.Heal) or now.ends(run, events.LinkHealed) or run.account.cuts:
        return None
    down = run.out_of_reach(now.leader, run.others(now.leader))
    return story(
        f"No link was cut, and {now.leader} {_tenure(run, now.leader)}.",
        f"{down}, and working links don't change that." if down else "",
    )


def _tenure(run: Context, leader: NodeId) -> str:
    """Return the words `has led since its election 9 s ago`."""
    started = run.account.newest(events.LeaderStarted, leader, run.shard)
    if started is None or started.how == "initial":
        return "has led from the start"
    since = {"elected": "its election", "promoted": "its promotion", "resumed": "its restart"}
    return f"has led since {since.get(started.how, 'it took over')} {run.since(started)}"


@AFTERMATH.answered_by(gaps.PARTITION)
def _links_changed(run: Context, now: Aftermath) -> Story | None:
    leader = now.leader
    if not now.is_command(commands.Cut, commands.Partition, commands.Heal):
        return None
    is_heal = now.is_command(commands.Heal)
    links = now.ends(run, events.LinkHealed if is_heal else events.LinkCut)
    apart = [node for node in run.others(leader) if run.is_apart(leader, node)]
    clients = sorted({end for link in run.account.cuts if leader in link for end in link if end.isdigit()})
    cut_off = f"{capital(all_named(clients))} can't reach {leader} at all." if clients else ""
    if not apart:
        if clients and not is_heal:
            return story(f"{leader} stays the leader, because {leaders.staying(run, leader)}.", cut_off)
        return _replication_unaffected(run, leader, links)
    running = [node for node in apart if not run.condition(node)]
    if not running:
        return story(
            f"{leader} isn't cut off from any running follower: {run.out_of_reach(leader, apart)} anyway.",
            f"It stays the leader, because {leaders.staying(run, leader)}.",
            cut_off,
        )
    effect = f"{listed(running)} can no longer copy {leader}'s writes"
    if not any(run.is_cut_at(leader, node) for node in running):
        effect = f"Nothing from {listed(running)} gets through to {leader} any more"
    unused = ""
    last = getattr(now.action[-1], "command", None)
    if isinstance(last, commands.Cut) and {last.source, last.target} <= {*run.others(leader)}:
        unused = gaps.link_use(run, leader, sorted([last.source, last.target]))
    return story(
        unused,
        f"{effect}, but {leader} stays the leader, because {leaders.staying(run, leader)}.",
        cut_off or leaders.next_write(run, leader),
    )


def _replication_unaffected(run: Context, leader: NodeId, links: set[frozenset[Address]]) -> Story:
    """Tell what some cut or healed links mean to a leader that no cut keeps from a follower."""
    ends = sorted({end for link in links for end in link})
    clients = [end for end in ends if end.isdigit()]
    if len(links) == 1 and clients:
        route = f"That link only carries {all_named(clients)}'s requests to {all_named(ends[1:])}"
        return story(f"{route}, so it makes no difference to replication or to who leads.")
    if len(links) == 1 and {*ends} <= {*run.others(leader)}:
        return story(gaps.link_use(run, leader, ends))
    down = run.out_of_reach(leader, run.others(leader))
    first = f"{leader} has kept its role, because {leaders.staying(run, leader)}."
    if down:
        return story(first, f"{down}, and working links don't change that.")
    return story(first, f"No link between {leader} and its followers is cut.")
