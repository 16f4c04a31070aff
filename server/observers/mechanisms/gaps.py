"""Why does a node lack a write? The answer serves stale reads, lost writes and writes that wait.

A lasting obstacle, such as a cut, answers before a passing one, such as a copy that hasn't left yet.
"""

from __future__ import annotations

from typing import NamedTuple

from server.observers.analysis.account import Account
from server.observers.analysis.answers import UnsentWrite
from server.observers.analysis.timeline import NOW
from server.observers.guarantees import Life
from server.observers.guarantees.observed import Copy
from server.observers.mechanisms.acknowledgements import left_isr
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context, be
from server.observers.mechanisms.situations import catch_up
from server.observers.mechanisms.upstreams import (
    acts_as_leader,
    has_replaced,
    old_upstream,
    upstream,
)
from server.observers.narration.operation_words import writes_of
from server.observers.narration.words import listed, opening
from server.simulator.cluster import events
from server.simulator.cluster.messages import NodeId
from server.simulator.cluster.phrases import EXACT, duration


class Gap(NamedTuple):
    """Nodes that lacked a write, or didn't show it, just before an event."""

    nodes: tuple[NodeId, ...]
    write: Life
    source: NodeId
    """The leader that should have sent it."""
    sequence: int
    at_us: int

    @property
    def node(self) -> NodeId:
        """The first of the nodes. They all lack the write for the same reason."""
        return self.nodes[0]

    @property
    def names(self) -> str:
        """All of the nodes, as `B and C`."""
        return listed(self.nodes)

    @property
    def lack(self) -> str:
        """The clause `B doesn't have x=1`, in the right number and tense."""
        does = self.verb("does", "do", "did")
        return f"{self.names} {does}n't have {self.write.noun}"

    @property
    def copy(self) -> Copy | None:
        """The first node's copy, if that had arrived."""
        copies = (record.copies.get(self.node) for record in self.write.records)
        held = (each for each in copies if each and each.received_us <= self.at_us)
        return next((each for each in held if each.gone_us is None or each.gone_us > self.at_us), None)

    def unsent_at(self, run: Context, fault: events.Event) -> UnsentWrite | None:
        """Return the write if its copies were still waiting at a fault."""
        return (run.account.unsent_during.get(fault.sequence) or {}).get(self.write.operation)

    def verb(self, singular: str, plural: str, past: str) -> str:
        """Return the form of a verb that fits the nodes and the time."""
        if self.sequence != NOW:
            return past
        return singular if len(self.nodes) == 1 else plural

    def tense(self, present: str, past: str) -> str:
        """Return the words that fit the time."""
        return present if self.sequence == NOW else past


def not_left(write: UnsentWrite) -> str:
    """Return the clause that says why a read missed a write."""
    return f"{write.noun} hadn't left {write.node} yet"


def unsent_copies(account: Account, node: NodeId) -> str:
    """Return `the unsent copies of x=2` if any died with a node, or an empty text."""
    killed = account.newest(events.NodeKilled, node)
    unsent = account.unsent_during.get(killed.sequence if killed else -1) or {}
    writes = [each.noun for each in unsent.values() if each.node == node]
    return f"the unsent copies of {writes_of(writes)}" if writes else ""


def _about(run: Context, gap: Gap) -> Clause:
    return Clause(nodes=gap.nodes, other=gap.source, operation=gap.write.operation, sequence=gap.sequence)


GAP = Question[Gap]("gap", "gap", _about)

OVERDUE_TRIPS = 20
"""A copy that's late by this many trips over its link is no longer just on its way."""

SPLIT_BRAIN = Mechanism("split-brain", "split brain", "lessons/split-brain")
APPLY_LAG = Mechanism("apply-lag", "apply lag", "interview/diagnose-lag")
FOLLOWER_DOWN = Mechanism("follower-down", "a failed node", "lessons/the-log", is_ordinary=True)
PARTITION = Mechanism("partition", "a network partition", "lessons/partitions", is_ordinary=True)
CATCH_UP = catch_up.KIND.mechanism
MESSAGE_LOSS = Mechanism("message-loss", "lost messages", "lessons/dead-or-quiet", is_ordinary=True)
LAG = Mechanism("lag", "replication lag", "lessons/lag", is_ordinary=True)


@GAP.answered_by(FOLLOWER_DOWN)
def _down(run: Context, gap: Gap) -> Story | None:
    if not run.condition(gap.node, gap.sequence):
        return None
    conditions = {run.condition(node, gap.sequence) for node in gap.nodes}
    if len(conditions) > 1:
        return story(f"{gap.lack}, because {run.out_of_reach(gap.source, gap.nodes, gap.sequence)}.")
    they_are = gap.verb("it's", "they're", "it was" if len(gap.nodes) == 1 else "they were")
    return story(f"{gap.lack}, because {they_are} {conditions.pop()}.")


def added_wait(run: Context, node: str, sequence: int) -> str:
    """Return a clause about the `send-delay` at an event, if it was beyond the system's own scale."""
    delay_us = run.setting_at("send-delay", node, sequence)
    if delay_us <= run.system.send_delay_us:
        return ""
    return f"We added a wait of {duration(delay_us, EXACT)} (send-delay) before a write leaves {node}"


UNSENT_COPY = Mechanism("unsent-copy", "an unsent copy", "lessons/lost-after-ok")


@GAP.answered_by(UNSENT_COPY)
def _never_sent(run: Context, gap: Gap) -> Story | None:
    if gap.copy or not gap.write.records:
        return None
    source, span = gap.write.records[-1].created_by, (gap.write.called_sequence, gap.sequence + 1)
    stop: events.Event | None = run.timeline.first(events.NodeKilled, *span, node=source)
    if stop is None and run.state_at(source, gap.sequence + 1) == "paused":
        stop = run.timeline.last(events.NodePaused, *span, node=source)
    if stop is None or not gap.unsent_at(run, stop) or run.is_apart(source, gap.node, stop.sequence):
        return None
    when = " when it went down" if isinstance(stop, events.NodeKilled) else " when it froze"
    if stop.sequence == gap.sequence:
        when = ""  # The story of the loss goes on with that.
    return story(
        f"The copies of {gap.write.noun} were still waiting to leave {source}{when}.", reason="stopped"
    )


@GAP.answered_by(PARTITION)
def _cut_off(run: Context, gap: Gap) -> Story | None:
    node, source = gap.node, gap.source
    if gap.copy or not run.is_apart(source, node, gap.sequence):
        return None
    logged = gap.write.records[-1].created_sequence if gap.write.records else gap.sequence
    cut = run.timeline.first(events.LinkCut, logged, gap.sequence, source=source, target=node)
    if cut is not None and (unsent := gap.unsent_at(run, cut)):
        says = f"{not_left(unsent)} when {source} was cut off from {gap.names}."
        return story(opening(says), reason="unsent")
    way_us = run.delay_us(source, node, logged) or run.account.setting("latency")
    due_us = run.setting_at("send-delay", source, logged) + 2 * way_us
    if cut is not None and cut.at_us - gap.write.records[-1].created_us <= due_us:
        says = f"{gap.write.noun} was still on its way to {gap.names} when the link was cut."
        return story(opening(says), reason="in flight")
    if run.is_cut_at(source, node, gap.sequence):
        links = f"link from {source} to {node}" if len(gap.nodes) == 1 else f"links from {source} to them"
        return story(f"{gap.lack}, because the {links} {be(gap.nodes, gap.sequence)} cut.", reason="cut")
    gets = gap.tense("gets", "got")
    return story(f"{gap.lack}, because nothing from {_them(gap)} {gets} through to {source}.", reason="mute")


@GAP.answered_by(SPLIT_BRAIN)
def _leads_too(run: Context, gap: Gap) -> Story | None:
    if gap.node == gap.source or not acts_as_leader(run, gap.node, gap.sequence):
        return None
    if has_replaced(run, gap.node, gap.source, gap.sequence):
        says = f"{gap.lack}, because {gap.names} took over and stopped copying {gap.source}."
        return story(says, reason="newer")
    leads = gap.verb("still acts", "still act", "still acted")
    repair = () if run.account.family.has_elections else tuple(f"rejoin {node}" for node in gap.nodes)
    return story(
        f"{gap.lack}: {gap.names} {leads} as a leader, instead of copying {gap.source}.",
        repair=repair,
    )


@GAP.answered_by(SPLIT_BRAIN)
def _switched(run: Context, gap: Gap) -> Story | None:
    newer = None if gap.copy else old_upstream(run, gap.node, gap.source, gap.sequence)
    if newer is None or not has_replaced(run, newer, gap.source, gap.sequence):
        return None
    return story(f"{gap.lack}, because {gap.names} switched to {newer}, the newer leader.", reason="switched")


def link_use(run: Context, leader: NodeId, ends: list[NodeId]) -> str:
    """Say whether replication uses the link between two nodes, neither of which is the leader."""
    for node, other in (ends, ends[::-1]):
        if upstream(run, node) == other and not acts_as_leader(run, node):
            return f"{node} is pointed at {other}, not at {leader}, so it gets any writes over that link."
    return f"Replication doesn't use the link between {listed(ends)}, because neither copies from the other."


def _them(gap: Gap) -> str:
    return "it" if len(gap.nodes) == 1 else "them"


HIGH_WATERMARK = Mechanism("high-watermark", "the high watermark", "lessons/real-systems")


@GAP.answered_by(HIGH_WATERMARK)
def _above_watermark(run: Context, gap: Gap) -> Story | None:
    if not (run.account.family.followers_fetch and gap.copy):
        return None
    had = f"{gap.node} had {gap.write.noun}, but readers only see up to the high watermark"
    committed_us = gap.write.records[-1].committed_us
    if committed_us is not None and committed_us <= gap.at_us:
        unheard = f"{gap.node} hadn't yet heard that every replica in the ISR had it"
        return story(f"{had}, and {unheard}.", reason="unheard")
    # The leader records whom its watermark waits for, and whether the ISR is too small to move it at all.
    view = run.timeline.last(events.InSyncLearned, before=gap.sequence, node=gap.source, shard=run.shard)
    if view is not None and view.is_frozen:
        left = left_isr(run, gap.source, gap.sequence)
        stops = f"{had}, which stops while the ISR is smaller than {run.switch('min-in-sync')}."
        return story(stops, left and f"{left}.", reason="frozen")
    late = [node for node in (view.awaited if view else ()) if gap._replace(nodes=(node,)).copy is None]
    if late:
        return story(f"{had}, and {listed(late)} hadn't fetched it yet.", reason="unfetched")
    return story(f"{had}, which hadn't passed it yet.")


@GAP.answered_by(APPLY_LAG)
def _unapplied(run: Context, gap: Gap) -> Story | None:
    if gap.copy is None or gap.node == gap.source:
        return None
    has = f"{gap.node} had received {gap.write.noun}, but hadn't applied it yet"
    if run.setting_at("apply-delay", gap.node, gap.sequence):
        delay = run.time("apply-delay", gap.node)
        return story(f"{has}: it holds every write back for {delay}.", reason="delay")
    if run.setting_at("replication", gap.node, gap.sequence) == "quorum":
        says = f"{has}: it first has to hear from {gap.source} that the write is committed."
        return story(says, reason="commit")
    return story(f"{has}, and only applied writes can be read.")


@GAP.answered_by(UNSENT_COPY)
def _not_sent_yet(run: Context, gap: Gap) -> Story | None:
    write, source = gap.write, gap.source
    wait = added_wait(run, source, write.called_sequence) or "Copies leave a moment after each write"
    if gap.sequence == NOW and run.account.unsent_at(write):
        return story(f"{wait}, so {write.noun} hasn't left {source} yet.")
    if gap.sequence == NOW or not write.records:
        return None
    record = write.records[-1]
    plan = run.timeline.last_of((events.ShutdownStarted, events.HandOverStarted), gap.sequence, node=source)
    if plan is not None and plan.sequence > record.created_sequence:
        return None  # A leader sends all its copies before a planned stop.
    if gap.at_us < record.created_us + run.setting_at("send-delay", source, write.called_sequence):
        return story(f"{wait}, so {not_left(UnsentWrite(write.noun, source))}.")
    return None


@GAP.answered_by(CATCH_UP)
def _catching_up(run: Context, gap: Gap) -> Story | None:
    if gap.copy:
        return None
    node, span = gap.node, (gap.write.called_sequence, gap.sequence)
    healed = run.timeline.last(events.LinkHealed, *span, source=gap.source, target=node)
    returns: dict[str, events.Event | None] = {
        "been down": run.timeline.last(events.NodeRestarted, *span, node=node),
        "been frozen": run.timeline.last(events.NodeResumed, *span, node=node),
        f"been cut off from {gap.source}": healed,
        "only just joined": run.timeline.last(events.NodeAdded, *span, node=node),
    }
    for what, event in returns.items():
        if event is not None:
            has = gap.verb("has", "have", "had")
            return story(
                f"{gap.lack}: {gap.names} {has} {what}, and {has}n't caught up yet.", reason=event.name
            )
    return None


@GAP.answered_by(MESSAGE_LOSS)
def _lossy(run: Context, gap: Gap) -> Story | None:
    link = run.link_at(gap.source, gap.node, gap.sequence)
    if gap.copy or link is None or not link.loss_percent:
        return None
    loses = gap.tense("loses", "was losing")
    says = f"{gap.lack}: the link from {gap.source} {loses} {link.loss_percent}% of its messages."
    return story(says, reason=str(link.loss_percent))


@GAP.answered_by(CATCH_UP)
def _reconnecting(run: Context, gap: Gap) -> Story | None:
    restarts = run.timeline.all(events.NodeRestarted, before=gap.sequence)
    restart = next((each for each in reversed(restarts) if each.node in (gap.node, gap.source)), None)
    if restart is None or gap.copy or not gap.write.records or run.delay_us(gap.source, gap.node):
        return None
    due_us = run.account.setting("send-delay", gap.source) + OVERDUE_TRIPS * run.account.setting("latency")
    copies = (each.copies.get(gap.node) for each in run.account.replica(gap.node, run.shard).log.values())
    has_resumed = any(each and restart.at_us <= each.received_us <= gap.at_us for each in copies)
    if has_resumed or gap.at_us <= gap.write.records[-1].created_us + due_us:
        return None
    has = gap.tense("has", "had")
    says = f"{gap.lack}, because replication {has}n't resumed since {restart.node}'s restart."
    return story(says, reason=restart.node)


@GAP.answered_by(LAG)
def _in_flight(run: Context, gap: Gap) -> Story | None:
    if gap.copy or not gap.write.records:
        return None
    write, is_ = gap.write, gap.tense("is", "was")
    way = opening(f"{write.noun} {is_} still on its way to {gap.names}")
    if delay_us := run.delay_us(gap.source, gap.node, write.records[-1].created_sequence):
        says = f"{way}, because messages from {gap.source} took {duration(delay_us, EXACT)} to get there."
        return story(says, reason=str(delay_us))
    age_us = gap.at_us - write.records[-1].created_us
    age = f"{duration(age_us)} {gap.tense('ago', 'earlier')}" if age_us else "at that very moment"
    reached = opening(f"{write.noun} {gap.tense('has', 'had')}n't reached {listed(gap.nodes, 'or')} yet")
    return story(f"{reached}: {gap.source} {gap.tense('logged', 'had logged')} it {age}.")
