"""Says why nobody leads, and why an operation has no result, for every text on the screen."""

from __future__ import annotations

import re

from server.observers.analysis.account import Account
from server.observers.analysis.answers import AwaitedFollowers, Obstacle, Tie, Vacancy
from server.observers.guarantees import Life
from server.observers.narration.operation_words import some, verb_for
from server.observers.narration.waiting import missing
from server.observers.narration.words import listed, named
from server.simulator.cluster import events
from server.simulator.cluster.phrases import capital, counted, mention


def _tensed(template: str, is_past: bool) -> str:
    """Choose the present or the past in each `[is|was]`."""
    return re.sub(r"\[(.*?)\|(.*?)\]", r"\2" if is_past else r"\1", template)


# --- leaders ---

_VACANCIES = {
    "nobody runs": "no node [is|was] running",
    "manual": "{none} until you [promote|promoted] a follower",
    "election": "{none} until one is elected",
    "by hand": "{none} until you time out a node that can win",
    "candidate": "{none} yet: the vote on {needs} [isn't|wasn't] over",
    "tie": "{none} yet: [it's|it was] a tie between {needs}",
    "elections fail": "{none} yet: one election after another [has|had] failed",
    "hand-over": "{none} yet: {needs} [hasn't|hadn't] taken over",
    "no majority": "{none}, and no node [can|could] reach the {needed} votes it takes to elect one",
    "old leader": "{none} in the newest term: a majority still [follows|followed] {needs}",
    "promotion": "{none} yet: {needs} [has|had] been promoted, but [isn't|wasn't] ready",
    "controller": "{none} until the controller picks one",
    "no controller": "{none}: no running node [can|could] reach the controller",
    "no safe replica": "{none}: the controller [waits|waited] for {needs}, as the others may lack entries",
    "agents": "{none} until an agent takes the leader key",
    "agents paused": "the agents [are|were] paused, so {none}[ until you promote a follower|]",
    "no store": "{none}: no agent [can|could] reach the store that has the leader key",
    "not synchronous": "{none}: in synchronous mode, only {needs} [may|could] take the leader key",
    "unfit": "{none}: every running follower {bar}",
    "sentinels": "{none} until a Sentinel promotes a follower",
    "sentinels resting": "{none}: a failover [has|had] failed, and the Sentinels wait before they try again",
    "too few sentinels": "{none}: a failover takes {needed} Sentinels, and fewer [are|were] running",
    "sentinels apart": "{none}: a failover takes {needed} Sentinels that reach each other and a follower",
}
_AWAITED = ("manual", "election", "by hand", "controller", "agents", "sentinels")
"""The reasons whose words say what will bring a leader. The past tense leaves that out."""
_BARS = {
    "lag": "[is|was] too far behind",
    "empty": "that could take over [has|had] lost its data",
    "ahead": "[leaves|left] the leader key to a node with more of the log",
}


def no_leader(vacancy: Vacancy, *, is_past: bool = False) -> str:
    """Return a clause that says why there's no leader, and what would bring one."""
    template = _VACANCIES[vacancy.reason]
    if others := vacancy.bystanders:
        verbs = (
            "[is|was] running, but [has|had]" if len(others) == 1 else "[are|were] running, but [have|had]"
        )
        template = f"{{none}}: {some(others, f'{len(others)} nodes')} {verbs} no replica of this shard"
    if vacancy.reason == "manual" and vacancy.needs:
        template = "{none} until you restart {needs}"
    if vacancy.reason == "sentinels" and vacancy.needs:
        template = "{none} until the Sentinels settle on one"
    if (last := vacancy.stepped_down) is not None:
        template = f"{{none}}: {last} stepped down, and no node [can|could] get {{needed}} votes"
    if is_past and vacancy.reason in _AWAITED:
        template = "there was no running leader"
    none, needs = (
        "there was no leader" if is_past else "there's no leader",
        listed(vacancy.needs or [""], "and" if vacancy.reason == "tie" else "or"),
    )
    bar = _BARS.get(vacancy.bar, "[is|was] barred from leading")
    if not vacancy.bar and any(reason in ("ahead", "no store") for _, reason in vacancy.declined):
        bar = "[leaves|left] the leader key alone, each for its own reason"
    bar = _tensed(bar, is_past)
    return _tensed(template, is_past).format(none=none, needs=needs, needed=vacancy.needed, bar=bar)


_RULES = {
    "no majority": (
        "Electing a leader takes a majority: {needed} of {count}. No node can get that many votes now."
    ),
    "no controller": "Only the controller picks a leader, and only among the nodes that it hears from.",
    "no safe replica": "The controller would rather wait for {needs} than risk losing committed writes.",
    "agents paused": "While the agents are paused, failover is up to you.",
    "no store": "A leader needs the leader key, and only the store can give that to its agent.",
    "not synchronous": "Synchronous mode would rather wait for {needs} than risk losing acknowledged writes.",
    "too few sentinels": "Followers don't promote themselves: {needed} running Sentinels have to agree.",
    "sentinels apart": "Followers don't promote themselves: {needed} Sentinels have to agree, and tell one.",
}


def vacancy_rule(vacancy: Vacancy) -> str:
    """Return a sentence with the rule that keeps a shard without a leader, or else with the plain fact."""
    if vacancy.reason not in _RULES:
        return f"{capital(no_leader(vacancy))}."
    needs = listed(vacancy.needs or [""], "or")
    return _RULES[vacancy.reason].format(needs=needs, needed=vacancy.needed, count=len(vacancy.needs))


def tied(tie: Tie) -> str:
    """Say that an election has ended in a tie."""
    who = some(tie.candidates, f"{len(tie.candidates)} candidates")
    return f"It's a tie: {who} have {counted(tie.votes, 'vote')} each, and a winner needs {tie.needed}."


def defeat(account: Account) -> str:
    """Say why the last node to be timed out lost; empty if it hasn't, or a leader has started since."""
    if (asked := account.timed_out) is None:
        return ""
    node, shard = asked.node, asked.shard
    ended = account.newest_of((events.LeaderStepped, events.PreVoteEnded), node, shard)
    started = account.newest(events.LeaderStarted, None, shard)
    if not ended or ended.sequence < asked.sequence or (started and started.sequence > asked.sequence):
        return ""
    answers = (
        account.newest_of((events.VoteRefused, events.PreVoteAnswered), each, shard)
        for each in account.placed[shard]
    )
    objectors = [
        each.node
        for each in answers
        if isinstance(each, events.VoteRefused | events.PreVoteAnswered)
        and each.sequence > asked.sequence
        and (each.candidate, each.reason) == (node, "log is behind")
    ]
    why = f": {some(objectors, f'{len(objectors)} nodes')} found its log behind" if objectors else ""
    return f"{node} didn't get enough votes{why}."


# --- operations ---

_OWN_FOLLOWER = "{} [is|was] listed as its own synchronous follower, so it [waits|waited] for itself"
_TROUBLES = {"paused": "frozen"}
_OBSTACLES = {
    "unasked": "the client [doesn't|didn't] ask for an answer",
    "given up": "it was cancelled",
    "request lost": "the request was lost on its way to {node}",
    "reply lost": "the reply from {node} was lost on its way back",
    "late": "the answer from {node} [is|was] still on its way",
    "unreachable": "[{node} is|the request went to {node}, which was] {trouble}",
    "died": "{node} died before it could answer",
    "froze": "{node} froze before it could answer",
    "shut down": "{node} was shut down before it could answer",
    "deposed": "{node} stopped being the leader before it could answer",
    "disk": "{node} [is|was] waiting for its own disk",
    "waiting": "{node} [is|was] waiting for {missing}",
    "locked": "an earlier write [has|had] locked {key}, and [is|was] waiting for {missing}",
    "too few answers": "{node} [can't|couldn't] reach enough replicas",
}
_DETAILS = {
    "not leader": "{node} [isn't|wasn't] the leader",
    "follower": "{node} [isn't|wasn't] the leader",
    "read only": "{node} [is|was] read-only",
    "down": "{node} [is|was] down",
    "shutting down": "{node} [is|was] shutting down",
    "handing over": "{node} [is|was] handing over to another node",
    "log full": "{node}'s log [is|was] full",
    "queue full": "{node}'s queue [is|was] full",
    "key moved": "{key} [is|was] moving to another shard",
    "too few in sync": "too few replicas [are|were] in sync",
    "too few": "too few followers [have|had] reported to {node} lately",
    "no link": "{node} [has|had] no link to its leader",
    "no connection": "waiting writes [use|used] all of {node}'s connections",
    "cancelled": "it was cancelled in time",
    "failed": "{key} [has|had] another value",
    "session": "{node} [lacks|lacked] a write that the client [has|had] seen",
    "staleness": "{node} [can't|couldn't] tell whether its data [is|was] fresh enough",
    "proof": "no majority [has|had] confirmed that {node} still [leads|led]",
    "leader": "no leader [has|had] told {node} what [is|was] committed",
    "startup": "{node} [hasn't|hadn't] caught up since it started",
    "commit": "{node}'s newest value [isn't|wasn't] committed yet",
    "apply": "{node} [has|had] to apply its log first",
}
"""The words for the reason in a node's refusal or deferral."""


def obstacle(found: Obstacle | None, operation: Life) -> str:
    """Return a clause that says why an operation has no result, in the past tense once it has ended."""
    is_past = operation.outcome != "pending"
    if found is None:
        return ""
    if found.vacancy is not None:
        return no_leader(found.vacancy, is_past=is_past)
    if found.reason == "waiting" and found.wait and found.wait.is_for_itself:
        return _tensed(_OWN_FOLLOWER, is_past).format(found.node)
    if (found.reason, found.detail) == ("deposed", "no majority"):
        return f"no majority answered {found.node}, and it stepped down"
    if (found.reason, found.detail) == ("unreachable", "cut off"):
        return _tensed(f"the request [can't|couldn't] reach {found.node}", is_past)
    template = _OBSTACLES.get(found.reason) or _DETAILS.get(found.detail, "{node} [refuses|refused] it")
    return _tensed(template, is_past).format(
        node=found.node, key=mention(operation.key), trouble=_TROUBLES.get(found.detail, found.detail),
        missing=missing(found.wait) or "a confirmation",
    )  # fmt: skip


def obstacle_sentence(found: Obstacle | None, operation: Life) -> str:
    """Return `obstacle` as a sentence, or an empty text. A key at its start keeps its spelling."""
    if found is None:
        return ""
    clause = obstacle(found, operation)
    return f"{clause if found.detail in ('key moved', 'failed') else capital(clause)}."


def stuck(wait: AwaitedFollowers) -> str:
    """Return a short clause that says why an OK can't come."""
    if wait.is_for_itself:
        return _tensed(_OWN_FOLLOWER, False).format(wait.leader)
    silent = [named(each) for each in wait.silent]
    why = f"{some(silent, f'{len(silent)} followers')} can't answer"
    if wait.needed > wait.counted:
        why = "too few followers count"
    elif all(wait.missing[each] == "not replicating" for each in wait.silent):
        why = f"{some(silent, f'{len(silent)} followers')} {verb_for('do', silent)}n't copy {wait.leader}"
    elif "not replicating" in wait.missing.values():
        why = f"{some(silent, f'{len(silent)} followers')} can't confirm it"
    return f"{why}, so the OK has to wait"
