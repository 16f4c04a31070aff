"""Why is there no leader?"""

from __future__ import annotations

from dataclasses import replace

from server.observers.analysis.answers import Vacancy
from server.observers.mechanisms import leaders, takeovers
from server.observers.mechanisms.catalogue import Mechanism, Question, Story, story
from server.observers.mechanisms.clauses import Clause, declare
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.losses import gone_everywhere
from server.observers.narration import reasons
from server.observers.narration.operation_words import verb_for
from server.observers.narration.words import listed
from server.simulator.cluster import events
from server.simulator.cluster.phrases import counted


def _about(run: Context, vacancy: Vacancy) -> Clause:
    return Clause(nodes=vacancy.needs, other=_last_leader(run), reason=vacancy.reason)


VACANCY = Question[Vacancy]("vacancy", "obstacle", _about)
TOTAL_OUTAGE = Mechanism("total-outage", "a total outage", "lessons/one-writer")
FORMER_LEADER, BAR = declare("former-leader", "departure"), declare("bar", "reason")
CUT_LINKS_TOLD_MAX = 3
"""Between more nodes than this, the cut links are too many to list."""


def _last_leader(run: Context) -> str:
    return run.account.leadership.newest.get(run.shard, ("", 0))[0]


def _since(run: Context) -> int:
    """Return the event at which the last leader started."""
    started = run.account.newest(events.LeaderStarted, None, run.shard)
    return started.sequence if started else -1


def _departure(run: Context) -> Clause:
    """Say how the last leader's time ended. Its `reason` is `stopped` if a command took it down."""
    if not (last := _last_leader(run)):
        return Clause("The run started from given logs, without a leader.", "departure")
    text = leaders.departure(run, last)
    return replace(run.cited[-1], text=f"{text}.", role="departure")


def _former_leader(run: Context) -> Clause:
    """Like `_departure`, but without the time of a crash. That only matters while a timer runs."""
    last = _last_leader(run)
    if last and (last, run.shard) not in run.account.step_downs:
        return run.clause(FORMER_LEADER, f"{last} was the leader.", last, reason="stopped")
    return _departure(run)


@VACANCY.answered_by(TOTAL_OUTAGE)
def _nobody_runs(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "nobody runs":
        return None
    down, left, others = run.out_of_reach("", vacancy.needs), "node", ""
    if names := vacancy.bystanders:
        left = "replica"
        others = (
            f"This shard has no replica on {listed(names, 'or')}, and the cluster doesn't add one by itself."
        )
    return story(
        f"{down}, so no {left} is left to take over.",
        others,
        gone_everywhere(run, run.account.operations.values()),
    )


@VACANCY.answered_by(takeovers.HIGHER_TERM)
def _deposed(run: Context, vacancy: Vacancy) -> Story | None:
    deposed = takeovers.deposed_by_returning_node(run, _since(run))
    if not deposed or vacancy.is_stuck:
        return None
    return story(*deposed, outlook="Now the nodes have to hold a new election.")


@VACANCY.answered_by(takeovers.PROMOTION_UNDONE)
def _undone(run: Context, vacancy: Vacancy) -> Story | None:
    undone = takeovers.undone_promotion(run)
    return story(*undone, outlook="Their own failover is still to come.") if undone else None


@VACANCY.answered_by(Mechanism("no-majority", "a lost quorum", "lessons/elections"))
def _no_majority(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "no majority":
        return None
    takes = f"An election takes {counted(vacancy.needed, 'vote')}"
    if vacancy.needed < len(vacancy.needs):
        takes += f" of {len(vacancy.needs)}"
    running = [node for node in run.account.running(run.shard) if node in vacancy.needs]
    clauses = [run.out_of_reach("", vacancy.needs)]
    if len(running) > CUT_LINKS_TOLD_MAX:
        best = max(running, key=lambda node: len(leaders.reached_voters(run, node)))
        clauses.append(run.out_of_reach(best, running))
    else:
        clauses.append(run.cut_links(running))
    if empty := [node for node in running if run.account.is_rebuilding(node, run.shard)]:
        clauses.append(f"{listed(empty)} lost its data, and can't vote until a leader has rebuilt it")
    why = ", and ".join(filter(None, clauses)) or "no node can get that many"
    return story(_former_leader(run), f"{takes}, but {why}.")


@VACANCY.answered_by(takeovers.SPLIT_VOTE)
def _tie(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "tie":
        return None
    return story(
        f"{listed(vacancy.needs)} stood in the same term, "
        "and each voted for itself before it heard of the other.",
        "A node has one vote in a term, so nobody can get a majority until a timer runs out again.",
    )


@VACANCY.answered_by(takeovers.ELECTION)
def _election(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason not in ("election", "elections fail", "by hand", "candidate", "old leader"):
        return None
    if vacancy.reason == "by hand":
        waits = "Elections wait for you here, so no node stands until you time it out."
        return story(reasons.defeat(run.account) or _departure(run), waits)
    if vacancy.reason == "old leader":
        old = listed(vacancy.needs)
        return story(_departure(run), f"The others never heard of that term, and still follow {old}.")
    if vacancy.reason == "elections fail":
        timeout = leaders.election_timeout(run)
        return story(
            _departure(run), f"No candidate collects its votes within the election timeout of {timeout}."
        )
    if standing := run.account.standing(run.shard):
        asks = f"{listed(standing)} {verb_for('have', standing)} called an election"
        return story(_departure(run), f"{asks}, {_missing_votes(run, standing[0])}.")
    for node in run.account.running(run.shard) if run.account.setting("staggered-timeouts") else ():
        asked = run.account.newest(events.PreVoteStarted, node, run.shard)
        if asked and asked.at_us > run.account.heard_us.get((node, run.shard), -1):
            needed = counted(run.account.votes_needed(run.shard), "vote")
            return story(
                _departure(run), f"{node} has asked for votes, but doesn't have the {needed} it takes."
            )
    return story(
        _departure(run),
        f"Nobody has taken over yet, because {leaders.detection(run, _last_leader(run))}.",
    )


def _missing_votes(run: Context, candidate: str) -> str:
    """Return a clause that says why a candidate hasn't won its election so far."""
    if (called := run.account.newest(events.ElectionStarted, candidate, run.shard)) is not None:
        refused = run.timeline.last(events.VoteRefused, called.sequence, shard=run.shard, candidate=candidate)
        if refused is not None and (why := leaders.refusal(refused.reason, candidate)):
            return f"but {refused.node} refused to vote for {candidate}, because {why}"
        if away := run.out_of_reach(candidate, leaders.reached_voters(run, candidate), called.sequence):
            return f"but {away} at the time, and a lost request is only repeated when a timer runs out"
    return f"but it takes {counted(run.account.votes_needed(run.shard), 'vote')}, and they haven't come yet"


@VACANCY.answered_by(takeovers.HAND_OVER)
def _handing_over(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "hand-over":
        return None
    return story(_departure(run), f"The order to take over hasn't reached {listed(vacancy.needs)} yet.")


@VACANCY.answered_by(takeovers.MANUAL_FAILOVER)
def _manual(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason not in ("manual", "agents paused"):
        return None
    running = run.account.running(run.shard)
    rule = "Nothing in this cluster fails over by itself"
    if vacancy.reason == "agents paused":
        rule = f"The agents are in maintenance mode ({run.switch('agent-pause')})"
    followers = [node for node in running if node not in run.account.rivals(run.shard)]
    if not followers:
        return story(
            _former_leader(run),
            f"{listed(running)} led before that, and never heard of the promotion.",
            f"{rule}, and no follower is running that you could promote.",
        )
    unaware = ""
    if rivals := run.account.rivals(run.shard):
        unaware = f"Nothing told {listed(rivals)} to step down when {_last_leader(run)} was promoted."
    waits = f"{rule}, so no follower takes over until you promote {listed(followers, 'or')}."
    return story(_former_leader(run), waits, unaware)


@VACANCY.answered_by(Mechanism("no-clean-replica", "an offline partition", "interview/acks-all"))
def _no_safe_replica(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "no safe replica":
        return None
    away = run.out_of_reach("controller", vacancy.needs)
    others = listed([node for node in run.account.running(run.shard) if node not in vacancy.needs])
    return story(
        f"Only {listed(vacancy.needs)} {verb_for('are', vacancy.needs)} known "
        f"to have every committed entry, but {away}.",
        f"{run.switch('unclean-election')} is false, so the controller waits rather than elect {others}.",
    )


@VACANCY.answered_by(takeovers.CONTROLLER)
def _controller(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason == "no controller":
        away = run.out_of_reach("controller", run.account.placed[run.shard])
        return story(_departure(run), f"Only the controller can name a new leader, but {away}.")
    if vacancy.reason != "controller":
        return None
    last, assignment = _last_leader(run), run.account.assignments.get(run.shard)
    if assignment is not None and assignment.leader not in (None, last):
        chosen, away = assignment.leader or "", run.out_of_reach("controller", [assignment.leader or ""])
        late = f"but {away}, and the controller hasn't noticed yet" if away else "which hasn't heard that yet"
        return story(_departure(run), f"The controller has chosen {chosen}, {late}.")
    if assignment is not None and assignment.leader is None:
        return story(
            _departure(run), "The controller has no replica in sync, and waits for one to report to it."
        )
    return story(_departure(run), f"Nobody can be elected yet, because {leaders.detection(run, last)}.")


@VACANCY.answered_by(
    Mechanism("lag-limit", "a lag limit that bars promotion", "interview/estimate-loss", ("promotion-lag",))
)
def _too_far_behind(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason != "unfit" or vacancy.bar != "lag":
        return None
    nodes = [node for node, _ in vacancy.declined]
    limit = run.with_name(f"{run.account.setting('promotion-lag'):,} bytes", "promotion-lag")
    return story(
        _departure(run),
        f"{listed(nodes)} {verb_for('are', nodes)} more than {limit} behind {_last_leader(run)}'s last known "
        "position, so no agent takes the leader key.",
    )


@VACANCY.answered_by(Mechanism("no-candidate", "no eligible follower", "outages/stale-standby"))
def _barred(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason == "not synchronous":
        return story(
            f"With {run.switch('agent-sync')}, only {listed(vacancy.needs, 'or')} may take the leader key, "
            f"but {run.out_of_reach('store', vacancy.needs)}.",
            "Any other node may lack acknowledged writes, so the agents would rather have no leader.",
        )
    if vacancy.reason != "unfit":
        return None
    if vacancy.bar == "empty":
        return story(_departure(run), f"Nobody takes over, because {_only_empty_nodes(run)}.")
    groups: dict[str, list[str]] = {}
    for node, reason in vacancy.declined or [(each, vacancy.bar) for each in run.account.running(run.shard)]:
        groups.setdefault(reason, []).append(node)
    bars = (
        run.cite(BAR, _bar(run, reason, nodes), *nodes, reason=reason) for reason, nodes in groups.items()
    )
    return story(_departure(run), f"Nobody takes over, because {', and '.join(bars)}.")


def _bar(run: Context, reason: str, nodes: list[str]) -> str:
    """Return a clause that says why some nodes may not lead. `reason` is one in `Vacancy.declined`."""
    names, are = listed(nodes), verb_for("are", nodes)
    return {
        "tagged": f"{run.switch('agent-no-failover')} bars {names} from leading",
        "rank": f"a {run.switch('promotion-rank')} of 0 bars {names} from leading",
        "unlisted": f"{run.switch('agent-failsafe')} only lets a node lead that the last leader knew of, "
        f"unlike {names}",
        "async": f"{names} {are}n't the synchronous follower that {run.switch('agent-sync')} asks for",
        "lag": f"{names} {are} more than {run.switch('promotion-lag')} behind",
        "ahead": f"{names} {verb_for('leave', nodes)} the key to a node that has more of the log",
        "no store": f"{names} can't reach the store",
    }[reason]


def _only_empty_nodes(run: Context) -> str:
    """Return a clause that says which nodes have no data, and where the others are."""
    nodes = list(run.account.placed[run.shard])
    empty = [node for node in nodes if not run.out_of_reach("store", [node])]
    clause = f"{listed(empty or nodes)} came back with no data"
    away = run.out_of_reach("store", nodes)
    return f"{clause}, and {away}" if away else clause


@VACANCY.answered_by(takeovers.LEADER_KEY)
def _agents(run: Context, vacancy: Vacancy) -> Story | None:
    if vacancy.reason == "no store":
        away = run.out_of_reach("store", run.account.placed[run.shard])
        return story(
            _departure(run), f"A node has to take the leader key in the store before it leads, but {away}."
        )
    if vacancy.reason != "agents":
        return None
    key = run.account.newest(events.LeaderKeyChanged)
    if key is not None and key.until_us is not None and key.node != _last_leader(run):
        return story(_departure(run), f"{key.node}'s agent has taken the leader key, but hasn't promoted it.")
    if key is not None and key.until_us is None:
        return story(
            _departure(run),
            f"The leader key is free, but the agents only look every {run.time('agent-interval')}.",
        )
    return story(
        _departure(run),
        f"The store still has {_last_leader(run)}'s leader key, "
        f"and {leaders.detection(run, _last_leader(run))}.",
    )


@VACANCY.answered_by(takeovers.SENTINELS)
def _sentinels(run: Context, vacancy: Vacancy) -> Story | None:
    sentinels, nodes = list(run.account.actors), list(run.account.placed[run.shard])
    takes = f"A failover takes {vacancy.needed} of the {len(sentinels)} Sentinels"
    if vacancy.reason == "too few sentinels":
        why = f"{takes}, but {run.out_of_reach('', sentinels)}."
    elif vacancy.reason == "sentinels apart" and (apart := run.out_of_reach(sentinels[0], sentinels)):
        why = f"{takes}, and they have to reach a follower, but {apart}."
    elif vacancy.reason == "sentinels apart":
        away = run.out_of_reach(sentinels[0], nodes, asker_name="the Sentinels")
        why = f"The Sentinels have no follower to promote, because {away}."
    elif vacancy.reason == "sentinels resting":
        why = (
            "A failover has failed, and a Sentinel waits twice "
            f"{run.time('failover-limit')} before it tries again."
        )
    elif vacancy.reason == "sentinels":
        why = f"Nobody has been promoted yet, because {leaders.detection(run, _last_leader(run))}."
    else:
        return None
    return story(_departure(run), why)
