"""Random walks through the playground, on every system and program.

`python -m tests.support.walks 500` prints each distinct sentence of that many walks, by system.
"""

from __future__ import annotations

import re
import sys
from collections import defaultdict
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from random import Random

from server.observers.captions.cues import cue_at
from server.observers.mechanisms.situations import ranking
from server.runs.playground.cures import find_cure
from server.runs.playground.play import PlaygroundRun
from server.runs.playground.repairs import find_repair
from server.runs.run.calm import settle
from server.runs.run.scenario_reader import read_settings
from server.runs.run.start import CALM, Start
from server.runs.why.explanation import WhyQuestion, explain
from server.runs.why.outcomes import context
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.settings import SETTINGS
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.first_runs import new_playground
from server.work import finish
from tests.support.clauses import false_explanations
from tests.support.given_logs import random_logs
from tests.support.jargon import Reader
from tests.support.statements import SENTENCE, Statement, falsehoods

PRESSES = 9
_PEERS = {"protocol": "primary", "failover": "manual"}
_STANDBYS = [f'synchronous_standby_names "{each}"' for each in ("ANY 1 (*)", "FIRST 1 (b)", "ANY 2 (*)", "")]
_ELECTIONS = ["elections automatic", "elections by-hand"]
CLUSTERS: dict[str, tuple[str, dict[str, str], list[str]]] = {
    "textbook": (
        "textbook",
        {},
        [
            *(f"replication {each}" for each in ("sync", "semi-sync", "quorum", "async")),
            "failover manual",
            "retries 2",
            "level applied",
        ],
    ),
    "shards": ("textbook", {"shards": "2"}, ["replication sync", "replication quorum"]),
    "postgresql": ("postgresql", {}, [*_STANDBYS, "synchronous_commit remote_apply"]),
    "index": ("postgresql", {"search-index": "log", "synchronous_standby_names": "ANY 1 (*)"}, _STANDBYS),
    "patroni": (
        "postgresql",
        {"patroni": "on"},
        ["synchronous_mode true", "synchronous_mode true", "synchronous_mode_strict true", "pause true"],
    ),
    "mysql": ("mysql", {}, ["rpl_semi_sync_source_enabled ON"] * 3 + ["read_only ON"]),
    "mariadb": (
        "mariadb",
        {},
        ["rpl_semi_sync_master_enabled ON"] * 3 + ["rpl_semi_sync_master_enabled OFF"],
    ),
    "kafka": (
        "kafka",
        {},
        ["acks 0", "acks 1", "min.insync.replicas 2", "unclean.leader.election.enable true"],
    ),
    "redis": ("redis", {}, ["min-replicas-to-write 1", "appendonly yes", "appendonly no", "numreplicas 1"]),
    "etcd": ("raft", {}, ["consistency s"]),
    "given logs": ("textbook", {"elections": "by-hand"}, [*_ELECTIONS, "replication quorum", "pre-vote on"]),
    "given etcd": ("raft", {"elections": "by-hand"}, _ELECTIONS),
    "many leaders": ("textbook", {**_PEERS, "program": "last-write-wins"}, ["latency 200ms"]),
    "no leader": ("textbook", {**_PEERS, "program": "quorums"}, ["latency 200ms"]),
}
"""The system of each kind of cluster, its settings, and what a person may set."""
_MOVES = (
    *["write x {n}"] * 7, *["kill leader", "restart {dead}", "set {setting}", "promote {node}"] * 3,
    *["kill {node}", "heal", "read x from {node}", "partition {node}", "cut {node} {other}"] * 2,
    "write x {n} to {node}", "write y {n} by 2", "read x", "kill followers", "cut {node} -> {other}",
    "pause {node}", "resume {paused}", "rejoin {node}", "rewind {node}", "add {new}", "remove {node}",
    "switchover {node}", "latency {node} {other} 1s", "kill S1,S2", "cut client 1 {node}", "shutdown {node}",
    "wipe {node}", "rebuild {node}", "partition {node} client 1", "cancel operation {last}",
)  # fmt: skip
TIMEOUTS = {"textbook": 3, "shards": 3, "etcd": 3, "given logs": 20, "given etcd": 20}
"""The weight of `timeout` among the moves, where nodes vote."""
SWITCHES = (*(name for name, setting in SETTINGS.items() if setting.defends), "quorum-check")
"""The safety switches."""
_HARSH_MOVES = (
    *["set {switch} off"] * 10, *["cut {node} -> {other}", "cut {node} -> leader"] * 5,
    *["cut leader -> {node}", "set {setting}", "write x {n}"] * 4, "heal {node} -> {other}",
)  # fmt: skip
"""A harsh walk has these moves too. A system refuses the switches that it doesn't have."""
BASIC_RAFT = {"staggered-timeouts": "off", "pre-vote": "off"}
"""The settings that take a new playground's simple elections away."""
LONG_WAIT_US = 3_000_000
_FOUND_WITH_LONG_WAIT = {("kafka", 30), ("shards", 114)}
"""Walks that have found a fault, and would go elsewhere with a new playground's wait."""
_LENGTHENED = ("operation-timeout", "semi-sync-timeout")
_WAITS_US = (0, 300_000, 1_000_000, 2_000_000, 2_000_000, 6_000_000, 15_000_000, 40_000_000)


def new_run(cluster: str, seed: int = 1, has_long_wait: bool = False, **more: object) -> PlaygroundRun:
    """Return a new playground, or one with the 3 s `send-delay` of the rooms and links of 0.5.0."""
    system, settings, _ = CLUSTERS[cluster]
    if is_given := cluster.startswith("given"):
        more = {"logs": random_logs(Random(seed), more.get("nodes", 3))} | more
    start = Start(seed, read_settings(settings | more, system), None if is_given else CALM)
    if has_long_wait and not is_given and "program" not in settings:
        timeouts_us = {name: SYSTEMS[system].defaults.value(name) for name in _LENGTHENED}
        longer = {name: us + LONG_WAIT_US for name, us in timeouts_us.items() if 0 < us < 2 * LONG_WAIT_US}
        start = replace(start, settings={"send-delay": LONG_WAIT_US} | longer | start.settings)
    run = ours().start_run(new_playground(start))
    assert isinstance(run, PlaygroundRun)
    if not is_given:
        settle(run)
    return run


def played(cluster: str, script: str, seed: int = 1, **settings: object) -> PlaygroundRun:
    """Return a new playground after some commands, separated by `; `. A number waits that many seconds."""
    run = new_run(cluster, seed, **settings)
    for line in script.split("; "):
        run.advance(run.now_us + round(float(line) * 1e6)) if line[0].isdigit() else run.command(line)
    return run


def _press(run: PlaygroundRun, cluster: str, draw: Random, number: int, is_harsh: bool) -> None:
    nodes = run.simulation.nodes
    moves = _MOVES + ("timeout {node}",) * TIMEOUTS.get(cluster, 0)
    if is_harsh:
        moves += _HARSH_MOVES
    for _ in range(20):
        node, other = draw.choices(list(nodes), k=2)
        line = draw.choice(moves).format(
            switch=draw.choice(SWITCHES) if is_harsh else "",
            n=number + 2,
            node=node,
            other=other,
            new=run.state["next_node"],
            last=run.simulation.operation_count,
            setting=draw.choice(CLUSTERS[cluster][2]),
            **{
                state: next((name for name in nodes if nodes[name].state == state), node)
                for state in ("dead", "paused")
            },
        )
        with suppress(CommandRefused):
            run.command(line)
            for name in list(nodes) if line.startswith("promote") and draw.random() < 0.7 else ():
                with suppress(CommandRefused):  # The button does this too.
                    run.command(f"rejoin {name}")
            return


def _shown(run: PlaygroundRun) -> Iterator[Statement]:
    yield Statement("summary", run.state["summary"]["text"])
    if card := run.state.get("result"):
        yield Statement(f"card {card['kind']}", card["says"])


def _drawn(run: PlaygroundRun) -> Iterator[Statement]:
    """Put what the diagram says about each pending write into sentences, so that claims can check it."""
    for write in run.state["operations"].values():
        wait, leader = write["waits_for"], write["target"]
        told = run.account.awaited(life) if (life := run.account.operations.get(write["id"])) else None
        troubles = wait and {node: wait["troubles"].get(node) for node in wait["nodes"]}
        if (wait and (wait["more"], troubles)) != (told and (told.more, told.missing)):
            yield Statement("diagram", f"The diagram is out of date about operation {write['id']}.")
        if wait:
            followers = (f" {leader} waits for {node} ({why or 'fine'})." for node, why in troubles.items())
            yield Statement(
                "diagram", f"{leader} holds {write['key']}={write['value']} for its OK.{''.join(followers)}"
            )


def _stranded(run: PlaygroundRun) -> Iterator[Statement]:
    """Name each follower that the diagram marks as getting no writes, without a fault or a situation."""
    account, leader = run.account, run.account.leader()
    if leader is None or account.is_sharded or not account.family.has_log:
        return
    if account.state(leader) != "up" or account.rivals():
        return
    for node in account.running(0):
        is_marked = run.state["nodes"][node]["replicas"][0].get("is_stranded")
        if (
            is_marked
            and not account.trouble(leader, node)
            and not ranking.of_followers(context(run), [node], leader)
        ):
            yield Statement("diagram", f"{node} is stranded without words.")


def watch(run: PlaygroundRun, time_us: int) -> Iterator[Statement]:
    """Let time pass, and yield whatever the page says, while the run is at that moment."""
    until_us, seen = run.now_us + time_us, set()
    while True:
        run.advance(run.now_us)
        steps = run.take_steps()
        yield from (Statement("narration", step["text"]) for step in steps if step["text"])
        if (cue := run.state["moment"]) and steps and cue["sequence"] >= steps[0]["sequence"]:
            while cue:
                yield Statement("caption", cue["text"])
                cue = cue["then"]
        yield from (each for each in _shown(run) if each not in seen)
        yield from _drawn(run)
        seen = set(_shown(run))
        next_us = run.next_at_us()
        if cue := cue_at(run.state["moment"], run.now_us):
            yield Statement("standing caption", cue["text"])
            next_us = min(next_us or cue["until_us"], cue["until_us"])  # Another caption may follow.
            seen = {each for each in seen if each.source != "summary"}  # It comes into view afterwards.
        if next_us is None or next_us > until_us:
            break
        run.advance(next_us)
    run.advance(until_us)


def said(cluster: str, script: str, **settings: object) -> list[str]:
    """Return the sentences that a new playground shows during a script, which is written as for `played`."""
    run, shown = new_run(cluster, **settings), [""]
    for line in script.split("; "):
        if not line[0].isdigit():
            run.command(line)
            continue
        for statement in watch(run, round(float(line) * 1e6)):
            is_hidden = statement.source == "summary" and cue_at(run.state["moment"], run.now_us)
            if statement.source in SENTENCE and not is_hidden and statement.text != shown[-1]:
                shown.append(statement.text)
    return shown[1:]


def statements(run: PlaygroundRun, cluster: str, draw: Random, is_harsh: bool = False) -> Iterator[Statement]:
    """Press random buttons, and yield whatever the page says, while the run is at that moment."""
    asks_at = draw.randrange(PRESSES)
    for number in range(PRESSES):
        _press(run, cluster, draw, number, is_harsh)
        yield from watch(run, draw.choice(_WAITS_US))
        yield from (each._replace(has_settled=True) for each in _shown(run))
        yield from (Statement("false clause", each) for each in false_explanations(run))
        yield from _stranded(run)
        if number == asks_at:
            yield from _answers(run)


def _answers(run: PlaygroundRun) -> Iterator[Statement]:
    yield Statement("why", finish(explain(run, WhyQuestion())).says)
    if cue := run.state["moment"]:
        yield Statement(
            "why then", finish(explain(run, WhyQuestion(cue["sequence"], None, cue["from_us"]))).says
        )
    if (result := run.card.shown) is not None and result.is_broken:
        if says := finish(find_cure(run, result)).says:
            yield Statement("advice", says)
        if repair := finish(find_repair(run, result)):
            yield Statement("repair", f"{repair['label']}.", commands=tuple(repair["commands"]))


def walk(
    cluster: str, seed: int, heard: set[tuple[str, str]] | None = None, *, is_harsh: bool = False
) -> list[str]:
    """Take one walk. Return its first false statement with the commands that led there, or nothing.

    A harsh walk begins with a safety switch off, turns off more, and often cuts links one way."""
    draw = Random(f"{cluster}/{seed}")
    is_prompt = seed % 3 == 2 and "program" not in CLUSTERS[cluster][1]  # As in an old link.
    settings = {"send-delay": "0s"} if is_prompt else {}
    if is_prompt and cluster == "textbook":
        settings |= BASIC_RAFT
    has_long_wait = seed % 3 == 1 or (cluster, seed) in _FOUND_WITH_LONG_WAIT
    run = new_run(cluster, seed, has_long_wait, nodes=draw.choice([2, 3, 3, 3, 5]), **settings)
    if is_harsh:
        for line in (f"set {SWITCHES[seed % len(SWITCHES)]} off", f"set {draw.choice(CLUSTERS[cluster][2])}"):
            with suppress(CommandRefused):
                run.command(line)
    run.take_steps()
    reader = Reader()
    for statement in statements(run, cluster, draw, is_harsh):
        if heard is not None:
            heard.add((statement.source, statement.text))
        found = ["clause"] if statement.source == "false clause" else falsehoods(run, statement)
        if found := found or reader.unexplained(run, statement):
            given = "; ".join(f"{each.at_us / 1e6:.1f} {each.text}" for each in run.commands)
            where = f"{cluster} {seed}, {run.scenario.settings['nodes']} nodes, at {run.now_us / 1e6:.3f}"
            return [f"{found[0]}: {statement.source}: {statement.text} ({where}: {given})"]
    return []


def main(count: int) -> None:
    heard: defaultdict[str, set[tuple[str, str]]] = defaultdict(set)
    for number in range(count):
        seed, place = divmod(number, len(CLUSTERS))
        cluster = list(CLUSTERS)[place]
        for fault in walk(cluster, seed, heard[cluster], is_harsh=seed % 2 == 1):
            print(fault, file=sys.stderr)
    for cluster, said in heard.items():
        shapes = {
            re.sub(r"\b[A-I]\b((, | and | or )[A-I]\b)*|[xy]=\d+|\d[\d.,]*( m?s)?", "_", sentence): (
                source,
                sentence,
            )
            for source, text in sorted(said)
            for sentence in re.split(r"(?<=\.) ", text)
        }
        print(*(f"{cluster}\t{source}\t{text}" for source, text in sorted(shapes.values())), sep="\n")


if __name__ == "__main__":
    main(int(sys.argv[1]))
