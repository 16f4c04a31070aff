"""Holds what the page says against the simulator's own nodes, links and trace. It never asks the account.

These checks find their claims by patterns of words. The clauses of *Why?* have fields: see `clauses.py`."""

from __future__ import annotations

import pickle
import re
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple

from server.observers.language import parse
from server.runs.run.run import Run
from server.simulator.cluster import Simulation, events
from server.simulator.cluster.candidacies import who_can_win
from server.simulator.cluster.commands import SetSetting, Write
from server.simulator.cluster.phrases import duration
from server.work import finish
from tests.support.truth import holders

SECOND = 1_000_000
NODE, NODES, WRITE = r"\b([A-I])\b", r"\b([A-I](?:(?:, | and | or )[A-I])*)\b", r"([xy]=\d+)"
STANDING = ("standing caption",)
"""A caption at any event while it's shown. As a plain `caption`, it's only held against its first moment."""
SENTENCE = ("summary", *STANDING)
"""The sources of the one sentence that goes with the picture."""
NOW = (*SENTENCE, "card waiting", "card no_leader", "card rivals")
"""The sources that speak of the present for as long as they're shown."""
AT_ONCE = ("summary", "caption", "narration", "card no_leader")
"""The sources whose counts have to be right when they appear."""


class Statement(NamedTuple):
    source: str
    text: str
    has_settled: bool = False
    """True just before the next press. Only then is the future played, which takes time."""
    commands: tuple[str, ...] = ()


_CLAIMS: list[tuple[re.Pattern[str], tuple[str, ...] | None, bool, Callable[..., object]]] = []


def claim(pattern: str, sources: tuple[str, ...] | None = NOW, *, foretells: bool = False):
    """Register the test of a kind of claim. It gets the run and the pattern's groups."""
    return lambda test: _CLAIMS.append((re.compile(pattern), sources, foretells, test))


def falsehoods(run: Run, statement: Statement) -> list[str]:
    """Return the name of each claim in a statement that isn't true."""
    text = statement.text
    for plain, own in sorted(run.system.words.items(), key=lambda pair: -len(pair[1])):
        text = (
            re.sub(rf"\b{own}\b", plain, text) if plain.startswith(("leader", "follower", "node")) else text
        )
    if statement.commands and not _repairs(run, statement.commands):
        return ["repairs"]
    return [
        test.__name__
        for pattern, sources, foretells, test in _CLAIMS
        if (sources is None or statement.source in sources) and statement.has_settled >= foretells
        for match in pattern.finditer(text)
        if not test(run, *match.groups())
    ]


# --- the simulator's view ---


def _names(text: str | None) -> set[str]:
    return set(re.findall(r"\b[A-I]\b", text or ""))


def _past(run: Run, kind: type) -> list:
    return [each for each in run.simulation.trace if type(each) is kind]


def _started(run: Run, label: str) -> events.OperationStarted:
    return next(each for each in _past(run, events.OperationStarted) if f"{each.key}={each.value}" == label)


def _holders(run: Run, label: str) -> set[str]:
    return holders(run.simulation, _started(run, label))


def _state(run: Run, node: str) -> str:
    return run.simulation.nodes[node].state if node in run.simulation.nodes else "dead"


def _is_cut(run: Run, one: str, other: str) -> bool:
    return any(link.is_cut for link in run.simulation.network.both_ways(one, other))


def _leads(run: Run, node: str) -> bool:
    replicas = run.simulation.nodes[node].replicas.values() if _state(run, node) != "dead" else ()
    return any(each.role.name == "leader" for each in replicas)


def _future(run: Run, time_us: int) -> list:
    copy = pickle.loads(pickle.dumps(run.simulation))
    copy.run_until(copy.now_us + time_us)
    return copy.trace


def _oks(run: Run, label: str, node: str) -> list:
    number = _started(run, label).operation
    errant = [each for each in _past(run, events.ErrantWritten) if each.entry.operation == number]
    told = _past(run, events.WriteAcknowledged) + _past(run, events.WaitCancelled)
    return [
        each for each in errant + [each for each in told if each.operation == number] if each.node == node
    ]


def _repairs(run: Run, lines: tuple[str, ...]) -> bool:
    copy: Simulation = pickle.loads(pickle.dumps(run.simulation))
    for command in (parse(line, run.system) for line in lines):
        copy.execute(
            run.system.translate(command, copy.settings) if isinstance(command, SetSetting) else command
        )
    for client in "1212":
        copy.run_until(copy.now_us + 20 * SECOND)
        copy.execute(Write("xy"[client == "2"], "0", client))
    return any(type(each) is events.WriteAcknowledged for each in copy.trace)


# --- any sentence ---


@claim(r"\bNone\b|\bnan\b|[{}\[\]]|  | \.|\.\.|[^.)]$", None)
def is_whole(run):
    return False


@claim(
    r"^(?!.*(?:\bS\d|Sentinel|takes no vote|pre-vote|changes nothing|We replayed))"
    r".*\b(?:vot(?:e|es|er|ed)|majority)\b",
    None,
)
def has_votes(run):
    return run.simulation.settings.protocol == "votes"


@claim(r"(?:\. .*){4}", ("why", "why then"))
def has_four_sentences_at_most(run):
    return False


# --- who has a write ---


@claim(rf"{WRITE} is on {NODES}(?:, but not on {NODES})?", ("summary", "why"))
def is_on(run, label, having, lacking):
    return _holders(run, label) == _names(having) and not _holders(run, label) & _names(lacking)


@claim(rf"{WRITE} is on (both|all|no|\d) ", ("summary", "why"))
def is_on_so_many(run, label, count):
    counts = {"both": 2, "all": len(run.simulation.nodes), "no": 0}
    return len(_holders(run, label)) == int(counts.get(count, count))


@claim(rf"{NODE}(?: is the new leader, and it| also)? has {WRITE}[.,]")
def has(run, node, label):
    return node in _holders(run, label)


@claim(rf"{WRITE} got an OK, but (?:the last leader, )?{NODE},? doesn't have", (*NOW, "caption"))
def lacks(run, label, node):
    return node not in _holders(run, label)


@claim(rf"{WRITE} got an OK, but no running node", (*NOW, "caption"))
def no_running_node_has(run, label):
    return all(_state(run, node) != "up" for node in _holders(run, label))


@claim(rf"OK before {NODES} (has|have|had) {WRITE}", STANDING)
def ok_came_first(run, nodes, verb, label):
    if verb != "had":
        return not _names(nodes) & _holders(run, label)
    number = _started(run, label).operation
    ended = next(each for each in _past(run, events.OperationEnded) if each.operation == number)
    received = (each for each in _past(run, events.EntryReceived) if each.sequence < ended.sequence)
    return not any(each.node in _names(nodes) and each.entry.operation == number for each in received)


@claim(
    rf"{NODE} (?:has no value for|finds [xy]=\d+ in its own copy\. It hasn't seen|hasn't applied)", STANDING
)
def still_lacks_it(run, node):
    return not any(each.node == node and each.at_us == run.now_us for each in _past(run, events.EntryApplied))


@claim(r"^(?:You [^.]*\. )?(.*)$", ("why",))
def is_more_than_the_summary(run, answer):
    return answer not in run.state["summary"]["text"]


# --- copies that haven't left ---


def is_unsent(run: Run, label: str, node: str) -> bool:
    """Return whether a write is in a leader's send queue."""
    write = _started(run, label)
    if _state(run, node) == "dead":
        return False
    replica = run.simulation.nodes[node].replicas[write.shard]
    own = [each.index for each in replica.log.entries if each.operation == write.operation]
    return bool(own) and replica.role.sendable(own[-1]) < own[-1]


def _was_unsent(run: Run, label: str, node: str, until: events.Event) -> bool:
    write, index = _started(run, label), 0
    for each in run.simulation.trace[write.sequence : until.sequence]:
        if (getattr(each, "node", ""), getattr(each, "shard", 0)) != (node, write.shard):
            continue
        if type(each) is events.EntryAppended and each.entry.operation == write.operation:
            index = each.entry.index
        elif type(each) is events.CopiesReleased and each.index >= index:
            index = 0
    return index > 0


@claim(rf"{WRITE} (?:is only on|haven't left|still wait at) {NODE}")
def has_not_left(run, label, node):
    return is_unsent(run, label, node) and _holders(run, label) == {node}


@claim(rf"{WRITE} is on {NODE}, but not on|{WRITE} is (?:still )?on (?:its|the) way")
def is_not_held_back(run, label, node, flying):
    return not any(
        is_unsent(run, label or flying, each) for each in ([node] if node else run.simulation.nodes)
    )


@claim(rf"{NODE} (?:died with|loses power, and|crashes, and) the unsent copies of {WRITE}", None)
def died_unsent(run, node, label):
    return _was_unsent(
        run, label, node, [each for each in _past(run, events.NodeKilled) if each.node == node][-1]
    )


@claim(rf"{WRITE} hadn't left {NODE} yet", SENTENCE)
def was_read_unsent(run, label, node):
    return any(_was_unsent(run, label, node, each) for each in _past(run, events.ReadAnswered))


@claim(rf"copies of {WRITE} leave {NODE}", STANDING)
def has_left(run, label, node):
    return not is_unsent(run, label, node)


# --- nodes and leaders ---


@claim(
    rf"heartbeats come from {NODE}|before they call {NODE} down|{NODE}(?: freezes|'s leader key .*has to)",
    STANDING,
)
def is_silent(run, *nodes):
    return all(_state(run, node) != "up" for node in nodes if node)


@claim(r"No message gets across|The network is (repaired)", STANDING)
def is_split(run, repaired):
    ends = [*run.simulation.nodes, *run.simulation.clients]
    return any(_is_cut(run, one, other) for one in ends for other in ends if one != other) != bool(repaired)


@claim(rf"{NODE} (?:is promoted|has [^.]*majority[^.]*)\. It's the (?:new )?leader", STANDING)
def leads_now(run, node):
    return _leads(run, node)


@claim(rf"{NODE} (?:isn't the leader|is a follower,|stops leading)", STANDING)
def does_not_lead(run, node):
    return len(run.simulation.placements) > 1 or not _leads(run, node)


@claim(r"(\d) of (\d)(?: votes?,| is) a majority|A majority is now (\d) of (\d)", None)
def is_a_majority(run, *numbers):
    count, voters = (int(each) for each in numbers if each)
    return voters < 2 * count <= 2 * voters


@claim(r"has only (\d) of (\d) votes, but the majority rule is off", ("caption",))
def needed_no_majority(run, count, voters):
    return 2 * int(count) <= int(voters) and not run.simulation.settings.majority


@claim(r"(?:It|winner) needs (\d)\.|(\d) votes? it (?:needs|takes)|can get (\d) vote", (*AT_ONCE, "why"))
def takes_so_many_votes(run, *numbers):
    simulation = run.simulation
    needed = {1}
    if simulation.settings.majority:  # While a change of members is under way, the nodes disagree.
        needed = {each.majority for node in simulation.nodes.values() for each in node.replicas.values()}
    return int(next(filter(None, numbers))) in needed


def _ballots(run: Run) -> list[Counter[str]]:
    """Return the votes cast in each shard's newest term."""
    counts = []
    for placement in run.simulation.placements:
        replicas = list(run.simulation.replicas(placement.shard))
        term = max(each.term for each in replicas)
        counts.append(Counter(each.voted_for for each in replicas if each.term == term and each.voted_for))
    return counts


@claim(rf"a tie(?::| between) {NODES}(?: have (\d) votes? each)?", (*NOW, "why"))
def is_a_tie(run, nodes, count):
    return any(
        {node for node, votes in ballots.items() if votes == int(count or max(ballots.values()))}
        >= _names(nodes)
        for ballots in _ballots(run)
    )


@claim(rf"{NODES} (?:is|are) (dead|frozen|back)[.,]")
def is_in_state(run, nodes, word):
    return all(
        _state(run, node) == {"frozen": "paused", "back": "up"}.get(word, word) for node in _names(nodes)
    )


@claim(rf"{NODE} \((?:all )?(dead|paused)\)")
def is_marked(run, node, state):
    return _state(run, node) == state


@claim(rf"{NODE} (?:is (?:still )?the (?:new )?leader|still leads|has taken over)", (*NOW, "why"))
def is_leader(run, node):
    simulation = run.simulation
    return any(getattr(simulation.leader(each.shard), "name", "") == node for each in simulation.placements)


@claim(rf"{NODES} (?:was replaced, but )?(?:still thinks? (?:it|they) lead|doesn't know\.)")
def thinks_it_leads(run, nodes):
    return all(_leads(run, node) for node in _names(nodes))


@claim(rf"{NODE} still leads, but it's cut off from {NODES}")
def is_cut_off(run, leader, nodes):
    return all(_is_cut(run, leader, node) for node in _names(nodes))


@claim(r"[Tt]here's no leader", (*NOW, "why"))
def has_no_leader(run):
    return any(run.simulation.leader(each.shard) is None for each in run.simulation.placements)


@claim(
    r"^(?!In shard).*here's no leader(?:, and no node| in the newest|: (?!a failover has failed)| until you)",
    foretells=True,
)
def no_leader_comes(run):
    return not any(type(each) is events.LeaderStarted for each in _future(run, 60 * SECOND))


@claim(r"here's no leader until (?!you)", ("summary",), foretells=True)
def a_leader_comes_or_the_page_says_why_not(run):
    copy, text = pickle.loads(pickle.dumps(run)), run.state["summary"]["text"]
    while copy.state["summary"]["text"] == text and copy.now_us < run.now_us + 400 * SECOND:
        copy.advance(copy.now_us + 5 * SECOND)
    return copy.state["summary"]["text"] != text


@claim(rf"{NODE} won (?:a later round )?with (\d) of", None)
def won(run, node, count):
    return any(
        (each.node, len(each.votes)) == (node, int(count)) for each in _past(run, events.LeaderStarted)
    )


@claim(rf"the vote on {NODES} isn't over", (*NOW, "why"))
def asks_for_votes(run, nodes):
    def asks(role) -> bool:
        return role.name == "candidate" or getattr(role, "_trial_end", None) is not None

    return all(
        any(asks(each.role) for each in run.simulation.nodes[node].replicas.values())
        for node in _names(nodes)
    )


@claim(r"until you time out", foretells=True)
def a_node_can_win(run):
    copy = pickle.loads(pickle.dumps(run.simulation))
    copy.run_until(copy.now_us + 3 * SECOND)  # A dead leader's last entries may still be on their way.
    return any(each.wins for each in finish(who_can_win(copy)).values())


@claim(rf"{NODE} didn't get enough votes(?:: {NODES} found its log behind)?", (*NOW, "why"))
def has_lost(run, node, objectors):
    answers = _past(run, events.VoteRefused) + _past(run, events.PreVoteAnswered)
    found = {each.node for each in answers if (each.candidate, each.reason) == (node, "log is behind")}
    return getattr(run.simulation.leader(), "name", "") != node and _names(objectors) <= found


# --- what a write waits for ---


@claim(rf"{NODE} has {WRITE}, but ", foretells=True)
def no_ok_comes(run, node, label):
    """Only a timeout or a change of who counts may end the wait."""
    changes = (
        events.SemiSyncAdjusted,
        events.InSyncLearned,
        events.SettingChanged,
        events.LeaderRecognised,
        events.NodeAdmitted,
        events.NodeDismissed,
    )
    for each in _future(run, 4 * SECOND):
        if isinstance(each, changes):
            break
        if type(each) is events.WriteAcknowledged and each.operation == _started(run, label).operation:
            return each.node != node or len(each.held_by) == 1
    return not _oks(run, label, node)


@claim(rf"{NODE} has {WRITE}, but it can't say OK without ([A-I][^.]* and [^.]*)")
def needs_them_all(run, node, label, names):
    machine = run.simulation.nodes[node]
    standbys = getattr(machine.replicas[_started(run, label).shard].role, "standbys", None)
    return standbys is None or standbys.condition_of(machine.settings.replication).needed >= len(
        _names(names)
    )


@claim(rf"{NODES} can't answer, so the OK has to wait", SENTENCE)
def cannot_answer(run, nodes):
    leaders = [node for node in run.simulation.nodes if _leads(run, node)]
    return all(
        _state(run, node) != "up" or any(_is_cut(run, node, leader) for leader in leaders if leader != node)
        for node in _names(nodes)
    )


def _drawn_wait(run: Run, label: str) -> dict:
    """Return what the diagram says a write waits for."""
    operation = run.state["operations"][str(_started(run, label).operation)]
    return operation["waits_for"] or {"more": 0, "nodes": [], "troubles": {}}


@claim(rf"has {WRITE}, but (.*), so the OK has to wait", ("summary",))
def the_diagram_blames_the_same(run, label, why):
    wait = _drawn_wait(run, label)
    is_stuck = wait["more"] > len(wait["nodes"]) - len(wait["troubles"])
    return is_stuck and _names(why.partition(" copy ")[0]) in (set(), {*wait["troubles"]} - {"index"})


@claim(rf"has {WRITE}, but it can't say OK without ([^.]*)", ("card waiting",))
def the_diagram_awaits_the_same(run, label, names):
    wait = _drawn_wait(run, label)
    return wait["more"] > 0 and ("itself" in names or _names(names) <= {*wait["nodes"]})


@claim(rf"{NODE} waits for ([A-I]) \(([a-z ]*)\)", ("diagram",))
def is_troubled_as_drawn(run, leader, node, trouble):
    if _state(run, node) != "up":
        return trouble == _state(run, node)
    if _is_cut(run, leader, node):
        return trouble == "cut off"
    return trouble in ("fine", "not replicating")


@claim(r"The diagram is out of date", ("diagram",))
def the_diagram_follows_the_account(run):
    return False


@claim(rf"{NODE} holds {WRITE} for its OK", ("diagram",))
def waits_as_drawn(run, leader, label):
    return _state(run, leader) == "up" and leader in _holders(run, label)


@claim(r"so the OK has to wait|so this write waits", STANDING)
def a_write_waits(run):
    return any(each["outcome"] == "pending" for each in run.state["operations"].values())


@claim(rf"asks [A-I] to write {WRITE}\.$", ("summary",), foretells=True)
def a_long_wait_has_its_reason(run, label):
    return run.now_us - _started(run, label).at_us < 10 * SECOND


@claim(r"gives up on \S+ with no way", ("summary", "caption"))
def has_waited(run):
    return any(
        each.replication != "nobody" for each in _past(run, events.OperationStarted) if each.value != "1"
    )


@claim(rf"gave up on {WRITE} after [\d.]+ \w+\. |{WRITE} was refused\. It", None)
def a_failure_has_its_reason(run, *labels):
    return False


@claim(rf"gave up on {WRITE} .*(?:It was saved anyway: {NODES} ha|No node has it)", ("card unanswered",))
def names_who_has_an_unanswered_write(run, label, nodes):
    return holders(run.simulation, _started(run, label)) == _names(nodes)


# --- the write that the person is watching ---


def _last_write(run: Run) -> str:
    asked = {each.sequence for each in _past(run, events.CommandAccepted) if isinstance(each.command, Write)}
    write = [each for each in _past(run, events.OperationStarted) if each.cause in asked][-1]
    return f"{write.key}={write.value}"


@claim(rf"^{WRITE} survived: ", ("card survived",))
def is_the_watched_write(run, label):
    return label == _last_write(run)


@claim(rf"asks {NODE} to write {WRITE}\.$", ("summary",))
def has_not_gone_back_to_the_request(run, node, label):
    number = _started(run, label).operation
    is_retried = any(each.operation == number for each in _past(run, events.OperationRetried))
    logged = {(each.node, each.entry.operation) for each in _past(run, events.EntryAppended)}
    return is_retried or (node, number) not in logged


@claim(rf"next fetch tells {NODE}|{NODE} is saving|wait until {NODE} hears", ("caption", "summary"))
def is_there_to_do_it(run, *nodes):
    return all(_state(run, node) == "up" for node in filter(None, nodes))


@claim(rf"{NODE} is the new leader\. It (has|doesn't have) {WRITE}, which has no OK")
def has_or_lacks_it_without_an_ok(run, node, verb, label):
    has_ok = any(_oks(run, label, each) for each in run.simulation.nodes)
    return not has_ok and (node in _holders(run, label)) == (verb == "has")


# --- situations and measured results ---


def _wait(run: Run, label: str) -> str:
    write = _started(run, label)
    ended = next(each for each in _past(run, events.OperationEnded) if each.operation == write.operation)
    return duration(ended.at_us - write.at_us) if ended.outcome == "ok" else ""


@claim(r"(?:The|Your) OK took ([\d.]+ \w+)", ("summary",))
def took_that_long(run, time):
    return _wait(run, _last_write(run)) == time


@claim(
    rf"{NODE} refused {WRITE}, because it (?:no longer leads|isn't the leader)\.(?: {NODE} took it)?",
    ("summary",),
)
def has_refused(run, node, label, taker):
    refusals = _past(run, events.RequestRefused)
    is_refused = any(
        (each.node, each.operation) == (node, _started(run, label).operation) for each in refusals
    )
    return is_refused and (taker is None or _oks(run, label, taker))


@claim(
    rf"{NODES} (?:still follows? {NODE}, the old leader|(?:is|are)n't pointed at [A-I] yet), so", ("summary",)
)
def follows_no_leader(run, nodes, old):
    return all(run.state["nodes"][node]["replicas"][0]["leader"] == old for node in _names(nodes))


@claim(rf"can't copy {NODE}: (?:it has|they have) {WRITE}", ("summary",))
def lacks_the_fork(run, leader, label):
    return leader not in _holders(run, label)


@claim(rf"{NODE} caught up from", ("summary",))
def has_caught_up(run, node):
    since = _past(run, events.CommandAccepted)[-1].sequence
    earlier = (each for each in _past(run, events.EntryAppended) if each.sequence < since and each.entry.key)
    kept = [
        each
        for each in [*earlier][-1:]
        if not run.account.loads and run.simulation.leader().name in _holders(run, each.entry.label)
    ]
    return all(node in _holders(run, each.entry.label) for each in kept)


@claim(rf"{NODE} is stranded without words", ("diagram",))
def the_words_know_what_is_drawn(run, node):
    return False


# --- the past, and its order ---


@claim(rf"{NODE} said OK to {WRITE}(?: once {NODES} had confirmed)?", None)
def said_ok(run, node, label, followers):
    return any(_names(followers) <= {*getattr(each, "held_by", ())} for each in _oks(run, label, node))


@claim(rf"{NODE} said OK to {WRITE} before any follower had it", None)
def was_alone(run, node, label):
    number, ok = _started(run, label).operation, _oks(run, label, node)[0]
    return all(
        each.sequence > ok.sequence
        for each in _past(run, events.EntryReceived)
        if each.entry.operation == number
    )


@claim(rf"{NODE} said OK to {WRITE}[^.]*\. Then (?:[A-I] (died)|.*?)(?:, and )?{NODE} took over", None)
def took_over_later(run, node, label, died, successor):
    later = run.simulation.trace[_oks(run, label, node)[0].sequence :]
    found = {(type(each), getattr(each, "node", "")) for each in later}
    return (events.LeaderStarted, successor) in found and (not died or (events.NodeKilled, node) in found)


@claim(rf"{NODE} didn't know that {NODE} had taken over, and said OK to {WRITE}", None)
def took_over_earlier(run, node, successor, label):
    ok = _oks(run, label, node)[0]
    return any(each.node == successor and each.at_us <= ok.at_us for each in _past(run, events.LeaderStarted))


@claim(rf"(?:killed|request went to) {NODES}(?!, which was [cf])|{NODE} died", None)
def has_died(run, *nodes):
    return _names(" ".join(filter(None, nodes))) <= {each.node for each in _past(run, events.NodeKilled)}


@claim(rf"(?<!index )gets {WRITE} from {NODE}")
def has_answered(run, label, node):
    return any(
        (each.node, f"{each.key}={each.value}") == (node, label) for each in _past(run, events.ReadAnswered)
    )


@claim(rf"answered {WRITE}(?:, although [A-I] had already said OK to| and missed [^:]*:) {WRITE}", None)
def has_missed_a_later_write(run, found, missed):
    return missed not in (found, "x=1")


@claim(rf"Slow the wire to {NODE}", ("card fresh",))
def can_be_slowed(run, node):
    return (
        _state(run, node) != "dead"
        and run.simulation.leader(run.simulation.router.shard_of("x")) is not run.simulation.nodes[node]
    )
