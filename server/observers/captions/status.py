"""The summary's sentences: how far an operation has come, what was lost, and who leads."""

from __future__ import annotations

from dataclasses import replace
from typing import NamedTuple

from server.observers.analysis.account import Account
from server.observers.analysis.answers import Obstacle, UnsentWrite
from server.observers.analysis.news import News
from server.observers.analysis.subject import orphan
from server.observers.guarantees import Life
from server.observers.language.facts import replicas_of
from server.observers.mechanisms import gaps, losses
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.leaders import awaited
from server.observers.mechanisms.reads import lost_write
from server.observers.mechanisms.situations import detour, failover_wait, ranking
from server.observers.mechanisms.situations.situation import Situation
from server.observers.mechanisms.upstreams import upstream
from server.observers.mechanisms.waits import replay_word
from server.observers.narration import reasons
from server.observers.narration.client_names import Naming, Sentence
from server.observers.narration.operation_words import (
    NAMES_MAX,
    ending,
    noun_of,
    request_of,
    results_of,
    some,
    verb_for,
)
from server.observers.narration.words import listed, opening
from server.observers.schema.cluster import ClusterState
from server.observers.schema.operations import Operation
from server.simulator.cluster import events
from server.simulator.cluster.phrases import (
    assignment,
    capital,
    conjugated,
    counted,
    in_words,
    mention,
    plural,
)


class Status(NamedTuple):
    """A status sentence and its tone."""

    sentence: Sentence
    tone: str = "info"
    operation: int | None = None
    """The write that it's about."""
    is_result: bool = False
    """True if it tells a situation."""


def _with(status: Status, *situations: Situation) -> Status:
    """Return a status that goes on with the short wording of some situations."""
    if not situations:
        return status
    sentences = [status.sentence, *(each.short for each in situations)]

    def sentence(name: Naming) -> str:
        return " ".join(filter(None, (each if isinstance(each, str) else each(name) for each in sentences)))

    tone = "bad" if any(each.card for each in situations) else status.tone
    return Status(sentence, tone, status.operation, is_result=True)


def different_results(state: ClusterState, write: Operation) -> dict[str, str]:
    """Return the value that a write gave each node which still has it, unless these are all the same."""
    replicas = replicas_of(state, write["shard"]) if "logged" in write else {}
    cells = {name: replica["store"].get(write["key"]) for name, replica in replicas.items()}
    results = {
        name: cell["value"]
        for name, cell in cells.items()
        if cell and (cell["index"], cell["term"]) == (write["index"], write["term"])
    }
    return results if len(set(results.values())) > 1 else {}


# --- operations ----------------------------------------------------------------------------------


def of_operation(run: Context, state: ClusterState, number: int | None) -> Status | None:
    """Say how far an operation has come; None if it's forgotten, or its shard is gone."""
    account = run.account
    operation, life = state["operations"].get(str(number)), account.operations.get(number or 0)
    if operation is None or life is None or life.shard >= len(state["leaders"]):
        return None
    run = replace(run, shard=life.shard)
    if life.outcome == "ok":
        if not life.is_mutation:
            lost = lost_write(account, life)
            own = lost.noun if lost and lost.operation == account.last_write else ""
            return read_status(state, operation, account.missed_unsent.get(life.operation), own)
        return _of_acknowledged(run, state, operation, life)
    obstacle = account.obstacle(life)
    because = reasons.obstacle(obstacle, life)
    if life.outcome == "unknown" and because and not account.family.has_log:  # No card gives the reason.
        return Status(lambda name: f"{name(life.client).does('give')} up on {life.noun}: {because}.", "bad")
    if life.outcome != "pending":
        tone = "info" if life.replication == "nobody" else "bad"
        return Status(lambda name: ending(name(life.client), operation, because), tone)
    if obstacle and obstacle.reason == "waiting" and obstacle.wait and obstacle.is_stuck:
        return Status(f"{obstacle.node} has {life.noun}, but {reasons.stuck(obstacle.wait)}.", "bad", number)
    if obstacle and obstacle.vacancy:  # Its client asks one node after another, so this names none.
        if obstacle.vacancy.reason == "promotion" and (promotion := ranking.of_vacancy(run)):
            because = promotion.card
        reason = f". {capital(because)}" if ":" in because else f": {because}"
        return Status(opening(f"{life.noun} has to wait{reason}."), "bad", number)
    is_stuck = obstacle is not None and obstacle.is_stuck
    if obstacle and not is_stuck and life.records and (progress := _progress(run, life, obstacle)):
        return Status(progress, "info", number)
    if obstacle and obstacle.reason == "deferred":
        leader = account.leader(life.shard)
        is_stuck = leader is None or account.trouble(obstacle.node, leader) is not None
    request = f"{operation['target']} {request_of(operation)}{f', but {because}' if is_stuck else ''}."
    refused = detour.refusal(run, life) if life.is_mutation else ""
    before = refused and f"{refused}. "
    return Status(
        lambda name: f"{before}{name(life.client).does('ask')} {request}", "bad" if is_stuck else "info"
    )


def _of_acknowledged(run: Context, state: ClusterState, operation: Operation, write: Life) -> Status:
    """Give a write's measured result or else its whereabouts, and then the gravest trouble of a follower."""
    account = run.account
    having, lacking, keeper = account.having(write), account.lacking(write), account.unsent_at(write)
    why = "its copies haven't left yet" if keeper else ""
    if is_alone := keeper and all(account.rules.trouble(keeper, each, write.shard) for each in lacking):
        why = "no follower can copy it"
    status, troubles = (
        written_status(state, operation, having, lacking, why),
        ranking.around_write(run, write),
    )
    if status.tone != "bad" and (result := ranking.of_write(run, write)):
        status = _with(Status("", "info", write.operation), result)
        if lacking and is_alone:
            status = _with(
                status, result._replace(short=opening(f"{write.noun} is only on {keeper}: {why}."))
            )
    return _with(status, *troubles[:1])


def _progress(run: Context, write: Life, obstacle: Obstacle) -> str:
    """Say how far a logged write has come, so that its story never goes back to the request."""
    account, node, noun = run.account, obstacle.node, write.noun
    if obstacle.reason == "late":
        return f"{node} has logged {noun} and sent its answer."
    if obstacle.reason not in ("disk", "waiting"):
        return ""
    condition, level = account.rules.condition(node, write.replication, write.shard)
    if not condition.needed:
        return f"{node} is saving {noun}."
    if account.unsent_at(write):
        return f"The OK has to wait: the copies of {noun} haven't left {node} yet."
    if level == "applied":
        done = "replayed" if replay_word(run) == "replay" else "applied"
        have = conjugated(condition.needed, "have")
        return f"The OK has to wait until {awaited(condition)} {have} {done} {noun}."
    return f"The OK has to wait until {node} hears that {noun} has been copied."


def written_status(
    state: ClusterState, operation: Operation, having: list[str], lacking: list[str], why_alone: str = ""
) -> Status:
    """Say which nodes have a write that got its OK."""
    client, noun = operation["client"], noun_of(operation)
    if results := different_results(state, operation):
        return Status(results_of(noun, results), "bad", operation["id"])
    if not lacking:
        is_all = len(having) == len(state["nodes"]) > 1
        every = "both" if len(having) == 2 else f"all {in_words(len(having))}"
        where = f"{every} nodes" if is_all else listed(having)
        return Status(opening(f"{noun} is on {where}."), "good", operation["id"])
    others = listed(lacking, "or") if len(lacking) <= NAMES_MAX else "the others"
    where = (
        f"is on {some(having, f'{len(having)} nodes')}, but not on {others}" if having else "is on no node"
    )
    if why_alone:
        where = f"is only on {having[0]}: {why_alone}"

    def sentence(name: Naming) -> str:
        return f"{name(client).does('have')} {name(client).its} OK. {opening(f'{noun} {where}.')}"

    return Status(sentence, "info", operation["id"])


def read_status(
    state: ClusterState, read: Operation, missed: UnsentWrite | None = None, lost: str = ""
) -> Status:
    """Say what a read has returned, and which write it `missed` as unsent, or as `lost`."""
    key, value = read["key"], read["result"]
    found = f"no value for {mention(key)}" if value is None else assignment(key, value)
    why = f": {gaps.not_left(missed)}" if missed else ""
    late = f" That's out of date{why}." if read["stale"] else ""
    if lost and not late:
        late = f" There's no sign of {lost}, which got an OK."
    if other := _other_result(state, read):
        late += f" But {other}, from the same write."
    text = f"{found} from {read['node'] or read['target']}.{late}"
    return Status(lambda name: f"{name(read['client']).does('get')} {text}", "bad" if late else "good")


def _other_result(state: ClusterState, read: Operation) -> str:
    """Say which node got another value from the statement whose result a read returned; empty if none did."""
    replicas = replicas_of(state, read["shard"])
    own = replicas[read["node"]]["store"].get(read["key"]) if read["node"] in replicas else None
    if not own or not own["index"] or own["value"] != read["result"]:
        return ""
    for name, replica in replicas.items():
        cell = replica["store"].get(read["key"])
        if cell and cell != own and (cell["index"], cell["term"]) == (own["index"], own["term"]):
            return f"{name} has {assignment(read['key'], cell['value'])}"
    return ""


# --- the cluster ---------------------------------------------------------------------------------


def after_event(run: Context, event: events.Event | None, told: Status) -> Status:
    """Return the situation that an event has led to, or else its narration."""
    situation = ranking.after_event(run, event) if event else None
    if situation is None:
        return told
    return _with(told if isinstance(event, events.LogTruncated) else Status(""), situation)


def of_losses(run: Context, news: News) -> Status:
    """Say which acknowledged writes have just been lost, and the run's total if there were others."""
    account = run.account
    leader, total = account.leader(), account.judges.lost_count
    is_new = leader is not None and leader not in news.leaders and account.cluster.shard_count == 1
    text = losses.whereabouts(account, list(news.lost))
    if is_new:
        text = f"{leader} is the new leader. {text}"
    elif leader and [
        getattr(each, "node", "") for each in news.action if type(each) is events.NodeRestarted
    ] == [leader]:
        text = f"{leader} is back. {text}"
    if total > len(news.lost):
        text += f" That makes {counted(total, 'write')} lost."
    return _with(Status(text, "bad"), *filter(None, [failover_wait.of_traffic(run)]))


def of_cluster(run: Context, state: ClusterState, news: News, deed: Sentence) -> Status:
    """Say who leads after a fault or a repair, which `deed` tells."""
    account = run.account
    leader, rivals = account.leader(), account.rivals()
    situations = ranking.of_cluster(run)[:2] if len(state["shards"]) <= 1 and not rivals else []
    if situations and (leader is None or account.promotion(0)):
        if account.promotion(0):
            return _with(Status(""), *situations)
        deed, situations = situations[0].short, []
    thinks = "still thinks it leads" if len(rivals) == 1 else "still think they lead"
    if len(state["shards"]) > 1:
        text, tone = shards_clause(state)
    elif leader is None:
        vacancy = account.vacancy()
        text, tone = f"{capital(reasons.no_leader(vacancy))}." if vacancy else "", "bad"
        text += (
            f" {listed(rivals)} was replaced, but {thinks}."
            if len(rivals) == 1 and vacancy and vacancy.needs != (*rivals,)
            else ""
        )
    elif rivals:
        role = "leader"
        if leader not in news.leaders:
            role, deed = "new leader", ""
        text, tone = f"{leader} is the {role}, but {listed(rivals)} {thinks}.", "bad"
    elif leader not in news.leaders:
        has_result = situations and not situations[0].card
        status = _new_leader(account, state, leader, None if has_result else account.last_write)
        return _with(status._replace(sentence=f"{status.sentence}{_repointed(run, leader)}"), *situations)
    else:
        text, tone = _leader_trouble(account, leader) or (
            "" if situations else f"{leader} is the leader.",
            "info",
        )
    status = Status(lambda name: f"{deed if isinstance(deed, str) else deed(name)} {text}".strip(), tone)
    return _with(status, *situations[: 1 if text else 2])


def shards_clause(state: ClusterState) -> tuple[str, str]:
    """Return the sentence about which shards have no leader, and its tone."""
    leaders = state["leaders"][: len(state["shards"])]
    shards = [str(shard) for shard, leader in enumerate(leaders) if leader is None]
    for shard, leader in enumerate(leaders):
        if not shards and leader is not None and state["nodes"][leader]["state"] != "up":
            return f"{leader} still leads shard {shard}, but it can't answer.", "bad"
    if not shards:
        return "Every shard has a leader.", "info"
    which = (
        f"{plural(len(shards), 'Shard')} {listed(shards)}"
        if len(shards) <= NAMES_MAX
        else f"{len(shards)} shards"
    )
    return f"{which} {verb_for('have', shards)} no leader.", "bad"


def _new_leader(account: Account, state: ClusterState, leader: str, number: int | None) -> Status:
    write, life = state["operations"].get(str(number)), account.operations.get(number or 0)
    is_leader = f"{leader} is the new leader"
    if (started := account.newest(events.LeaderStarted, leader)) and started.how == "kept":
        is_leader = f"{leader} is still the leader"  # The Sentinels have undone another node's promotion.
    if write is not None and (own := different_results(state, write).get(leader)):
        has = assignment(write["key"], own)
        return Status(f"{is_leader}, and it has {has}: its own result of {noun_of(write)}.", "bad")
    if life is not None and life.is_acknowledged and leader in account.having(life):
        return Status(f"{is_leader}, and it has {life.noun}.", "good")
    if (found := orphan(account)) and not found.write.confirmed_by:
        has = "has" if leader in account.having(found.write) else "doesn't have"
        return Status(f"{is_leader}. It {has} {found.write.noun}, which has no OK.")
    return Status(f"{is_leader}.", "good")


def _repointed(run: Context, leader: str) -> str:
    """Say which followers a person has pointed at a new leader. *Promote* does both in one press."""
    started = run.account.newest(events.LeaderStarted, leader)
    turns = (run.account.newest(events.LeaderRecognised, each) for each in run.others(leader))
    nodes = [each.node for each in turns if each and started and each.sequence > started.sequence]
    if run.chooser != "manual" or not (nodes := [each for each in nodes if upstream(run, each) == leader]):
        return ""
    return f" {listed(nodes)} had to be pointed at it by hand."


def _leader_trouble(account: Account, leader: str) -> tuple[str, str] | None:
    if account.state(leader) != "up":
        return f"{leader} is still the leader, but it can't answer.", "bad"
    if tie := account.tie(0):
        return (
            f"{leader} still leads. The vote to replace it is a tie between {listed(tie.candidates)}.",
            "vote",
        )
    if apart := [name for name in account.running(0) if account.trouble(leader, name)]:
        return f"{leader} still leads, but it's cut off from {some(apart, f'{len(apart)} nodes')}.", "info"
    return None
