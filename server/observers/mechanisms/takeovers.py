"""How did this node become the leader?"""

from __future__ import annotations

from typing import NamedTuple

from server.observers.analysis.answers import Takeover
from server.observers.analysis.history import majority_of
from server.observers.analysis.timeline import NOW
from server.observers.mechanisms import leaders
from server.observers.mechanisms.acknowledgements import ERRANT_WRITE
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.upstreams import old_upstream
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import entry_text, listed
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted, duration


class NewLeader(NamedTuple):
    """A node that has taken over."""

    started: events.LeaderStarted
    how: Takeover

    def earlier(self, run: Context) -> int:
        """Return the event at which the leader before it started."""
        before = run.timeline.last(events.LeaderStarted, before=self.started.sequence, shard=run.shard)
        return before.sequence if before else -1

    def won(self) -> str:
        """Return the words `B won with 2 of 3 votes`."""
        round_ = " a later round" if self.how.is_retry else ""
        return f"{self.how.node} won{round_} with {self.how.votes} of {counted(self.how.voters, 'vote')}"


def _about(run: Context, new: NewLeader) -> Clause:
    how = new.how
    return Clause(nodes=(how.node,), other=how.old or "", sequence=new.started.sequence, reason=how.reason)


NEW_LEADER = Question[NewLeader]("takeover", "takeover", _about)

UNCLEAN_ELECTION = Mechanism(
    "unclean-election", "an unclean election", "outages/kafka-2013", ("unclean-election", "min-in-sync")
)
PRIORITY = Mechanism(
    "promotion-priority", "priority before data", "interview/redis-loses-writes", ("promotion-rank",)
)
HIGHER_TERM = Mechanism(
    "disruptive-node", "a returning node's higher term", "lessons/elections", ("pre-vote",)
)
PARTIAL_PARTITION = Mechanism(
    "partial-partition", "a partial partition", "outages/cloudflare-2020", ("pre-vote",)
)
ELECTION = Mechanism("election", "a leader election", "lessons/who-wins")
HAND_OVER = Mechanism("switchover", "a switchover", "interview/walk-through-failover")
LEADER_KEY = Mechanism("leader-key", "a leader lease", "lessons/make-sure-its-dead")
CONTROLLER = Mechanism("controller-failover", "a failover by the controller", "lessons/real-systems")
SENTINELS = Mechanism("sentinel-failover", "a failover by the Sentinels", "interview/redis-loses-writes")
PROMOTION_UNDONE = Mechanism("promotion-undone", "a promotion behind Sentinel's back", "lessons/split-brain")
MANUAL_FAILOVER = Mechanism("manual-failover", "a manual failover", "lessons/failover")
SPLIT_VOTE = Mechanism("split-vote", "a split vote", "lessons/elections")
RESTART = Mechanism("leader-restart", "a leader's restart", "lessons/outage")
USUAL_TAKEOVERS = (
    ELECTION,
    SPLIT_VOTE,
    HAND_OVER,
    LEADER_KEY,
    CONTROLLER,
    SENTINELS,
    MANUAL_FAILOVER,
    RESTART,
)
"""In the story of a write, the first sentence of one of these is enough."""


def _challenge(
    run: Context, after: int, before: int
) -> tuple[events.ElectionStarted, events.LeaderStepped] | None:
    """Return the election whose term made a leader step down between two events, and that step."""
    stepped = run.timeline.last(
        events.LeaderStepped, after, before, shard=run.shard, was="leader", reason="higher term"
    )
    if stepped is None:
        return None
    election = run.timeline.first(
        events.ElectionStarted, -1, stepped.sequence, shard=run.shard, term=stepped.term
    )
    return (election, stepped) if election and election.node != stepped.node else None


def _stood_alone(run: Context, node: str, after: int, before: int) -> bool:
    """Return whether a node called an election without a majority in reach, and was then connected again."""
    voters = run.account.full_members(run.shard)
    healed = run.timeline.last(events.LinkHealed, after, before, source=node)
    if healed is None:
        return False
    for election in run.timeline.all(
        events.ElectionStarted, after, healed.sequence, node=node, shard=run.shard
    ):
        apart = [each for each in voters if run.is_apart(node, each, election.sequence)]
        if len(voters) - len(apart) < majority_of(len(voters)):
            return True
    return False


def _raised_its_term(node: str) -> str:
    return (
        f"While {node} was cut off, it called elections that it couldn't win, and each one raised its term."
    )


def deposed_by_returning_node(run: Context, after: int, before: int = NOW) -> tuple[str, ...]:
    """Tell how a node that had been isolated made a healthy leader step down; empty if none did."""
    if (found := _challenge(run, after, before)) is None:
        return ()
    election, stepped = found
    if not _stood_alone(run, election.node, after, stepped.sequence):
        return ()
    return (
        _raised_its_term(election.node),
        f"Once it was back, its higher term, {stepped.term}, made the healthy {stepped.node} step down.",
    )


@NEW_LEADER.answered_by(HIGHER_TERM)
def _returning_node(run: Context, new: NewLeader) -> Story | None:
    node, old, span = new.how.node, new.how.old, (new.earlier(run), new.started.sequence)
    if new.how.reason != "silence":
        return None
    if deposed := deposed_by_returning_node(run, *span):
        return story(
            *deposed, f"In the election that followed, {node} got {new.how.votes} of {new.how.voters} votes."
        )
    if new.how.was_vacant or run.condition(old or "", span[1]) or not _stood_alone(run, node, *span):
        return None
    voters = listed(sorted({*new.started.votes} - {node}) or [node])
    return story(
        _raised_its_term(node),
        f"Once it was back, {voters} voted for it in term {new.started.term}, which is higher than {old}'s.",
        f"So {node} replaced {old}, although {old} was running.",
    )


@NEW_LEADER.answered_by(PARTIAL_PARTITION)
def _partial_partition(run: Context, new: NewLeader) -> Story | None:
    node, old, at = new.how.node, new.how.old, new.started.sequence
    if new.how.reason != "silence" or old is None or run.state_at(old, at) != "up":
        return None
    deaf = "{old} was healthy, but its heartbeats no longer reached {node}, so {node} called an election."
    between = [
        each for each in new.started.votes if each not in (node, old) and not run.is_apart(old, each, at)
    ]
    if between and run.is_cut_at(old, node, at):
        voted = f"{listed(between)} could reach both, and voted for {node}, whose term was higher."
        return story(deaf.format(old=old, node=node), voted, f"{new.won()}.")
    if (found := _challenge(run, new.earlier(run), at)) is None:
        return None
    challenger, since = found[0].node, new.earlier(run)
    first = run.timeline.first(events.ElectionStarted, since, node=challenger, shard=run.shard) or found[0]
    others = [each for each in run.others(old) if each != challenger]
    if not run.is_cut_at(old, challenger, first.sequence) or run.out_of_reach(old, others, first.sequence):
        return None
    return story(
        deaf.format(old=old, node=challenger),
        f"As soon as {challenger}'s higher term got through to {old}, {old} had to step down.",
        f"In the election that followed, {node} got {new.how.votes} of {new.how.voters} votes.",
    )


@NEW_LEADER.answered_by(ERRANT_WRITE)
def _errant_write_spreads(run: Context, new: NewLeader) -> Story | None:
    node = new.how.node
    errant = run.timeline.last(events.ErrantWritten, new.earlier(run), new.started.sequence, node=node)
    write = run.account.operations.get(errant.entry.operation or 0) if errant else None
    if errant is None or write is None or node not in (having := run.account.having(write)):
        return None
    copied = [each for each in having if each != node]
    return story(
        f"While {node} was a follower, "
        f"it had accepted {entry_text(errant.entry)} by itself: an errant transaction.",
        "As the leader, it offers that to its followers like any other write.",
        outlook=f"{listed(copied)} now {verb_for('have', copied)} {write.noun} too." if copied else "",
    )


def _old_leader_was(run: Context, new: NewLeader) -> str:
    """Return a clause that says why the new leader heard nothing from the old one."""
    node, old = new.how.node, new.how.old
    first = run.timeline.first(events.ElectionStarted, new.earlier(run), node=node, shard=run.shard)
    at = first.sequence if first else new.started.sequence
    if old is None:
        return "Nobody led at the start"
    if condition := run.condition(old, at):
        return f"{old} was {condition}"
    if run.is_cut_at(old, node, at):
        return f"{old}'s heartbeats couldn't reach {node}"
    if (link := run.link_at(old, node, at)) and link.loss_percent:
        return f"{old} was healthy, but {link.loss_percent}% of its heartbeats were getting lost"
    if delay_us := run.delay_us(old, node, at):
        return f"{old}'s heartbeats took {duration(delay_us)} to reach {node}"
    if run.timeline.last(events.DiskStalled, new.earlier(run), at, node=old) and run.account.has_slow_disk(
        old
    ):
        return f"{old} was stuck waiting for its disk"
    if (load := run.account.workloads.get(old)) and load.strained:
        return f"{old} was too busy to send its heartbeats in time"
    if run.timeline.last(events.NodeKilled, new.earlier(run), at, node=old):
        return f"{old} had restarted, but only as a follower"
    if run.timeline.last(events.LeaderStepped, new.earlier(run), at, node=old, shard=run.shard, was="leader"):
        return leaders.departure(run, old, at)
    return f"{old}'s heartbeats didn't arrive in time"


def _stood(run: Context, new: NewLeader) -> str:
    node = new.how.node
    if new.how.reason == "timed out":
        return f"{node} stood for election without waiting for its timer."
    silence = (
        f"after {duration(new.how.waited_us)} of silence" if new.how.waited_us else "when its timer ran out"
    )
    if new.how.old == node and run.timeline.last(
        events.NodeKilled, new.earlier(run), new.started.sequence, node=node
    ):
        away = run.out_of_reach("", run.others(node), new.started.sequence) or run.cut_links(run.others(node))
        why = f", because {away}" if away else ""
        return f"No other node won while {node} was down{why}, so it stood again after its restart."
    if new.how.old == node:
        return f"{leaders.departure(run, node, new.started.sequence)}, and stood for election again."
    return f"{_old_leader_was(run, new)}, so {node} called an election {silence}."


@NEW_LEADER.answered_by(Mechanism("election-restriction", "the election restriction", "lessons/who-wins"))
def _stale_candidate_lost(run: Context, new: NewLeader) -> Story | None:
    span = new.earlier(run), new.started.sequence
    refusals = run.timeline.all(events.VoteRefused, *span, shard=run.shard, reason="log is behind")
    refused = next((each for each in refusals if each.candidate != new.how.node), None)
    if not new.how.votes or refused is None:
        return None
    return story(
        _stood(run, new),
        f"{refused.candidate} stood too, but {refused.node} refused it, "
        f"because {refused.candidate}'s log was behind.",
        f"{new.won()}.",
    )


@NEW_LEADER.answered_by(SPLIT_VOTE)
def _after_split_vote(run: Context, new: NewLeader) -> Story | None:
    elections = run.timeline.all(
        events.ElectionStarted, new.earlier(run), new.started.sequence, shard=run.shard
    )
    for term in sorted({each.term for each in elections} - {new.started.term}, reverse=True):
        rivals = [each for each in elections if each.term == term]
        names = sorted(each.node for each in rivals)
        if new.how.votes and len(rivals) > 1 and not run.out_of_reach(names[0], names, rivals[-1].sequence):
            split = (
                f"{listed(names)} stood in the same term and each voted for itself, so nobody had a majority."
            )
            return story(_stood(run, new), split, f"{new.won()}.")
    return None


@NEW_LEADER.answered_by(ELECTION)
def _elected(run: Context, new: NewLeader) -> Story | None:
    if new.how.reason not in ("silence", "timed out"):
        return None
    voters = [each for each in sorted(new.started.votes) if each != new.how.node]
    if not voters:
        alone = "the safety switch majority is off" if new.how.voters > 1 else "it's the only voter"
        return story(_stood(run, new), f"{new.won()}: its own was enough, because {alone}.")
    votes = listed(["its own", *(f"{each}'s" for each in voters)])
    return story(_stood(run, new), Clause(_held_up(run, new, voters), "obstacle"), f"{new.won()}: {votes}.")


def _held_up(run: Context, new: NewLeader, voters: list[str]) -> str:
    """Say which repair an election had to wait for; empty if there was none."""
    span = new.earlier(run), new.started.sequence
    last = run.timeline.last_of((events.LinkHealed, events.NodeRestarted, events.NodeResumed), span[1])
    if last is None or last.sequence < span[0]:
        return ""
    silence_began_us = (new.how.noticed_us or new.started.at_us) - new.how.waited_us
    if last.at_us <= silence_began_us + run.account.setting("election-timeout-max"):
        return ""
    away = run.out_of_reach(new.how.node, voters, last.cause or last.sequence)
    return f"It couldn't win for as long as {away}." if away else ""


@NEW_LEADER.answered_by(HAND_OVER)
def _handed_over(run: Context, new: NewLeader) -> Story | None:
    node, old = new.how.node, new.how.old
    if new.how.reason != "handed over":
        return None
    plan = run.timeline.last(events.HandOverStarted, new.earlier(run), new.started.sequence, shard=run.shard)
    took = f", which took {duration(new.started.at_us - plan.at_us)}" if plan else ""
    return story(
        f"{old} stopped taking writes until {node} had its whole log, and then handed over{took}.",
        f"{new.won()}, without waiting for a timeout." if new.how.votes else "",
    )


def request(run: Context, new: NewLeader) -> events.AgentDecided | None:
    """Return the operator's request for this very node, if there was one."""
    span = new.earlier(run), new.started.sequence
    return run.timeline.last(events.AgentDecided, *span, reason="failover", other=new.how.node)


@NEW_LEADER.answered_by(LEADER_KEY)
def _took_key(run: Context, new: NewLeader) -> Story | None:
    node, old, at = new.how.node, new.how.old or "", new.started.sequence
    if new.how.reason not in ("key expired", "key released"):
        return None
    if old == node:
        return story(
            f"{leaders.departure(run, node, at)}, and no other node took the leader key meanwhile.",
            "Once it was able to, its agent promoted it again.",
        )
    free = f"{old}'s agent released the leader key, so nobody had to wait for it to expire."
    if new.how.reason == "key expired":
        condition = run.condition(old, at)
        why = f"{old} was {condition}" if condition else f"{old}'s agent couldn't renew it"
        if not condition and run.is_apart(old, "store", at):
            why = f"{old}'s agent couldn't reach the store"
        free = f"The leader key expired after {run.time('key-lifetime')}, because {why}."
    if request(run, new):
        return story(free, f"{node} got the key because you had asked for {node}, and its agent promoted it.")
    declined = run.timeline.last(events.KeyDeclined, new.earlier(run), at, reason="ahead", rival=node)
    why = f"{declined.node} held back because {node} had more of the log, so " if declined else ""
    return story(free, f"{why}{node}'s agent took the key, and promoted {node}.")


@NEW_LEADER.answered_by(UNCLEAN_ELECTION)
def _unclean(run: Context, new: NewLeader) -> Story | None:
    if new.how.reason != "unclean":
        return None
    node = new.how.node
    allowed = f"The controller fell back on {node}, the last known leader"
    if run.setting_at("unclean-election", node, new.started.sequence):
        allowed = f"{run.switch('unclean-election')} let the controller elect {node}"
    return story(
        "No replica in the ISR was left to take over.",
        f"{allowed}, although nothing proves that {node} has every committed entry.",
    )


@NEW_LEADER.answered_by(CONTROLLER)
def _appointed(run: Context, new: NewLeader) -> Story | None:
    node, old = new.how.node, new.how.old
    if new.started.how != "appointed":
        return None
    first = {
        "session": (
            f"The controller had no heartbeat from {old} for {run.time('session-timeout')}, "
            f"so it fenced {old}."
        ),
        "shutdown": (
            f"{old} asked the controller to replace it before it stopped, so nobody waited for a timeout."
        ),
        "preferred": (
            f"{node} is the preferred replica, and the controller gives the lead back to it every 5 minutes."
        ),
        "rebalanced": f"{node} is the preferred replica, and the rebalance asked for it to lead again.",
        "returned": (
            "The controller had been waiting for a replica with every committed entry to report to it."
        ),
        "promoted": "The controller moves the lead as soon as it's asked to, without waiting for a timeout.",
    }.get(new.how.reason, "")
    who = "It" if new.how.reason in ("session", "returned", "promoted") else "The controller"
    changes = run.timeline.all(events.AssignmentChanged, before=new.started.sequence, shard=run.shard)
    before = next((each for each in reversed(changes) if each.leader != node), None)
    reason, why = "", ""
    if before and node in before.in_sync:
        reason, why = "in sync", ", which was in sync and so has every committed entry"
    elif before and node in before.eligible:
        reason, why = "eligible", ", which had left the ISR but was known to have every committed entry"
    return story(first, Clause(f"{who} elected {node}{why}.", reason=reason))


@NEW_LEADER.answered_by(SENTINELS)
def _chosen(run: Context, new: NewLeader) -> Story | None:
    node, old = new.how.node, new.how.old
    if new.how.reason == "forced":
        return story(
            f"A Sentinel that's told to fail over doesn't ask the others, so it promoted {node} at once."
        )
    if new.how.reason != "sentinels":
        return None
    chosen = run.timeline.last(events.SentinelChanged, before=new.started.sequence, step="selects")
    why = f", whose {run.switch('promotion-rank')} ranks first" if chosen and chosen.count else ""
    return story(
        f"The Sentinels had no answer from {old} as a leader for {run.time('down-after')}, "
        "and agreed on a failover.",
        f"{chosen.sentinel if chosen else 'One of them'} ran it, and promoted {node}{why}.",
    )


def undone_promotion(run: Context, before: int = NOW) -> tuple[str, ...]:
    """Tell how a Sentinel has undone the last promotion by hand; empty if none has."""
    starts = run.timeline.all(events.LeaderStarted, before=before)
    if not starts or starts[-1].how != "promoted":
        return ()
    node = starts[-1].node
    order = run.timeline.last(events.SentinelChanged, starts[-1].sequence, step="demotes", subject=node)
    if order is None:
        return ()
    return (
        f"The Sentinels weren't told about your promotion of {node}, "
        f"and still took {order.master} for the leader.",
        f"So {order.sentinel} undid it, and made {node} follow {order.master} again.",
    )


@NEW_LEADER.answered_by(PROMOTION_UNDONE)
def _kept(run: Context, new: NewLeader) -> Story | None:
    if new.started.how != "kept":
        return None
    if undone := undone_promotion(run, new.started.sequence):
        return story(*undone)
    gone = run.condition(new.how.old or "", new.started.sequence) or "gone"
    return story(
        f"The Sentinels weren't told about your promotion of {new.how.old}, and promoted nobody themselves.",
        f"So with {new.how.old} {gone}, {new.how.node} is the leader, as it always was to them.",
    )


@NEW_LEADER.answered_by(MANUAL_FAILOVER)
def _promoted(run: Context, new: NewLeader) -> Story | None:
    node, old = new.how.node, new.how.old
    if new.how.reason != "promoted":
        return None
    result = f"A promotion takes no vote, so {node} began to lead at once, with the data that it had."
    behind = [
        each for each in run.account.running(run.shard) if each != node and old_upstream(run, each, node)
    ]
    behind = [each for each in behind if each not in run.account.rivals(run.shard)]
    outlook = ""
    if behind and run.chooser == "manual":
        outlook = f"It doesn't tell the others, so {listed(behind)} still {verb_for('follow', behind)} {old}."
    if old is None or old == node:
        return story(result, outlook=outlook)
    if new.how.was_vacant:
        departure = Clause(f"{leaders.departure(run, old, new.started.sequence)}.", "departure")
        return story(departure, result, outlook=outlook)
    stepped = run.timeline.first(events.LeaderStepped, new.started.sequence, node=old, shard=run.shard)
    learned = ""
    if stepped is not None and run.account.demotions.get((old, run.shard)) == stepped.sequence:
        learned = f"{old} stepped down because the operator told it to."
    elif stepped is not None and stepped.reason == "higher term":
        learned = f"{old} stepped down when it saw {node}'s higher term."
    return story(result, learned, outlook=outlook)


@NEW_LEADER.answered_by(RESTART)
def _resumed(run: Context, new: NewLeader) -> Story | None:
    node = new.how.node
    killed = run.timeline.last(events.NodeKilled, before=new.started.sequence, node=node)
    if new.how.reason != "resumed" or killed is None:
        return None
    if new.how.old not in (None, node):
        return story(
            f"{node} restarted in the role that it had before, because nothing told it about {new.how.old}."
        )
    away = f"{node} was down for {duration(new.started.at_us - killed.at_us)}"
    if run.chooser == "manual":
        away += ", and nobody was promoted meanwhile."
    else:
        away += f", but {leaders.detection(run, node)}."
    return story(away, "It started again in the role that it had before, so it carried on as the leader.")


@NEW_LEADER.answered_by(Mechanism("single-leader", "single-leader replication", "lessons/one-writer"))
def _from_the_start(run: Context, new: NewLeader) -> Story | None:
    node, others = new.how.node, run.others(new.how.node)
    if new.how.reason != "initial":
        return None
    copies = (
        f"It takes every write, and {listed(others)} {verb_for('copy', others)} its log." if others else ""
    )
    return story(f"The cluster was set up with {node} as its leader.", copies)
