"""Plays every short sequence of the playground's plain buttons, and records what the page says.

A sequence is written as `write @ok, kill leader`. The mark says when the next press comes; without one,
that's after things have settled.

`python -m tests.support.presses 3 kafka` prints one run for each pattern of words, the commonest first.
Read them: the checks can find a false sentence, but not a useless one.
"""

from __future__ import annotations

import pickle
import re
import sys
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import cache
from random import Random

from server.observers.captions.cues import cue_at
from server.observers.mechanisms.leaders import is_backed
from server.runs.playground.play import PlaygroundRun
from server.runs.why import outcomes
from server.runs.why.explanation import WhyQuestion, explain
from server.simulator.cluster import events
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.messages import entries_of
from server.simulator.cluster.settings import SECOND
from server.work import finish
from tests.support.clauses import false_explanations
from tests.support.statements import NODES, Statement, falsehoods
from tests.support.traffic import sharing_commands
from tests.support.walks import new_run

SETUPS: dict[str, tuple[str, dict[str, str]]] = {
    **{mode: ("textbook", {"replication": mode}) for mode in ("async", "semi-sync", "quorum", "sync")},
    "postgresql": ("postgresql", {}),
    "postgresql-waits": ("postgresql", {"synchronous_standby_names": "ANY 1 (*)"}),
    "mysql": ("mysql", {}),
    "mysql-waits": ("mysql", {"rpl_semi_sync_source_enabled": "ON"}),
    "mariadb": ("mariadb", {}),
    "mariadb-waits": ("mariadb", {"rpl_semi_sync_master_enabled": "ON"}),
    "kafka": ("kafka", {"acks": "1"}),
    "kafka-waits": ("kafka", {}),
    "redis": ("redis", {}),
    "redis-waits": ("redis", {"numreplicas": "1"}),
    "etcd": ("etcd", {}),
    "patroni": ("patroni", {}),
    "patroni-waits": ("patroni", {"synchronous_mode": "true"}),
    "patroni-strict": ("patroni", {"synchronous_mode": "true", "synchronous_mode_strict": "true"}),
    "mysql-read-only": ("mysql", {"read_only": "ON"}),
    "kafka-minimum": ("kafka", {"acks": "1", "min.insync.replicas": "2"}),
    "kafka-unclean": ("kafka", {"unclean.leader.election.enable": "true"}),
    "redis-durable": ("redis", {"appendonly": "yes", "min-replicas-to-write": "1"}),
    "etcd-serializable": ("etcd", {"consistency": "s"}),
}
"""Each textbook mode, each system with and without waiting for a follower, and their other main settings."""
SHARDED = [f"{name}+shards" for name, (cluster, _) in SETUPS.items() if cluster in ("textbook", "kafka")]
"""The same with three shards. "The leader" is that of the key x."""
BUSY = [f"{name}+traffic" for name in (*SETUPS, *SHARDED)]
"""The same under the traffic of *Share the reads*, with reads on all nodes."""

PRESSES: dict[str, tuple[str, ...]] = {
    "write": ("logged", "sent", "ok"), "read": (), "read follower": (), "kill leader": ("soon",),
    "kill follower": (), "shut down": (), "restart": (), "split": ("soon",), "heal": (), "promote": (),
    "rejoin": (), "rewind": (), "rewind and restart": (), "rebuild": (), "cancel": (), "rebalance": (),
}  # fmt: skip
"""The buttons, each with the moments at which an impatient person presses the next."""

SOON_US = SECOND // 2
SETTLING_US_MIN, STUCK_US, SETTLING_US_MAX = 2 * SECOND, 12 * SECOND, 45 * SECOND

_EVENTS: dict[type[events.Event], Callable[..., object]] = {
    events.EntryAppended: lambda it: it.entry.key and f"{it.node} logs {it.entry.label}",
    events.EntryReceived: lambda it: it.entry.key and f"{it.node} receives {it.entry.label}",
    events.ErrantWritten: lambda it: f"{it.node} takes {it.entry.label} as a follower",
    events.CopiesReleased: lambda it: f"copies leave {it.node}",
    events.WriteAcknowledged: lambda it: f"{it.node} says OK to #{it.operation}",
    events.ReadAnswered: lambda it: f"{it.node} answers x={it.value}",
    events.RequestRefused: lambda it: f"{it.node} refuses #{it.operation} ({it.reason})",
    events.OperationStarted: lambda it: f"#{it.operation} goes to {it.target}",
    events.OperationEnded: lambda it: f"#{it.operation} ends {it.outcome}",
    events.NodeKilled: lambda it: it.reason and f"{it.node} stops",
    events.LeaderStarted: lambda it: f"{it.node} leads ({it.how})",
    events.LeaderStepped: lambda it: it.was == "leader" and f"{it.node} steps down ({it.reason})",
    events.LogTruncated: lambda it: f"{it.node} drops {' '.join(e.label for e in it.entries)} ({it.reason})",
    events.SnapshotInstalled: lambda it: f"{it.node} installs a snapshot",
    events.StandbyDiverged: lambda it: f"{it.node} has diverged",
    events.AssignmentChanged: lambda it: f"ISR is {''.join(it.in_sync) or 'empty'}",
}
"""The simulator's own record, for a reader to hold the words against."""


def commands_of(run: PlaygroundRun, press: str) -> list[str]:
    """Return the commands that a button gives, or none if the page doesn't offer it."""
    nodes, account = run.simulation.nodes, run.account
    shard = run.simulation.router.shard_of("x")
    leaders = [each for each in (account.leader(shard), *account.rivals(shard)) if each]
    followers = [each for each in account.running(shard) if each not in leaders]
    followers.sort(key=lambda each: -account.replica(each, shard).last_index)
    writes = sum(each.is_mutation for each in account.operations.values())
    if any(client["load"]["write"] for client in run.state["clients"].values()):
        writes = 10_000 + run.simulation.operation_count  # Traffic writes small numbers to x too.
    alone = (leaders or list(nodes))[0]
    rest = " ".join(each for each in (*nodes, *run.state["others"]) if each != alone)
    repointed = followers[1:] if account.rules.has_upstreams and account.rules.chooser == "manual" else []
    return {
        "write": [f"write x {writes + 1}"],
        "read": ["read x"],
        "read follower": [f"read x from {each}" for each in followers[-1:]],
        "kill leader": [f"kill {each}" for each in leaders[:1]],
        "kill follower": [f"kill {each}" for each in followers[-1:]],
        "shut down": [f"shutdown {each}" for each in leaders[:1]],
        "restart": [f"restart {each}" for each in nodes if nodes[each].state == "dead"][:1],
        "split": [] if account.cuts else [f"partition {alone} | {rest}"],
        "heal": ["heal"] if account.cuts else [],
        "rebalance": ["rebalance"] if account.cluster.shard_count > 1 else [],
        "promote": [
            *(f"promote {each} for {shard}" if shard else f"promote {each}" for each in followers[:1]),
            *(f"rejoin {each}" for each in repointed),
        ],
    }.get(press) or next((lines for kind, lines in _repairs(run) if kind == press), [])


def _repairs(run: PlaygroundRun) -> Iterator[tuple[str, list[str]]]:
    """Yield the buttons that a real system adds while its nodes need a person, with their commands."""
    account, leader = run.account, run.account.leader()
    if account.family.protocol == "primary" and not account.is_healthy():
        for each in run.state["operations"].values():
            if each["outcome"] == "pending" and each["waits_for"]:
                yield "cancel", [f"cancel operation {each['id']}"]
    if leader is None or account.rules.chooser != "manual" or not account.rules.has_upstreams:
        return
    can_rewind, is_offline = "rewind" not in run.system.impossible, account.family.rewinds_offline
    for node in (each for each in run.simulation.nodes if each != leader):
        replica = run.state["nodes"][node]["replicas"][0]
        if account.state(node) == "dead":
            if can_rewind and is_offline and replica["role"] == "leader":
                yield "rewind and restart", [f"rewind {node}", f"restart {node}", f"rejoin {node}"]
        elif is_offline and replica.get("stopped"):
            yield "rebuild", [f"rebuild {node}"]
        else:
            log = account.replica(leader).log
            if can_rewind and any(log.get(at) is not each for at, each in account.replica(node).log.items()):
                yield "rewind", [f"rewind {node}"]
            if replica["leader"] != leader or replica.get("stopped"):
                yield "rejoin", [f"rejoin {node}"]


@dataclass
class Visit:
    """One person's presses in a new playground."""

    setup: str
    run: PlaygroundRun
    presses: list[str] = field(default_factory=list)
    lines: list[tuple[str, str]] = field(default_factory=list)
    """Each press, event and text so far, after its source."""
    faults: list[str] = field(default_factory=list)
    """The statements since the last press that the simulator contradicts."""
    _shown: dict[str, str] = field(default_factory=dict)
    _seen: int = 0

    @classmethod
    def begin(cls, setup: str, seed: int = 1) -> Visit:
        name, *extras = setup.split("+")
        cluster, settings = SETUPS[name]
        run = new_run(cluster, seed, **settings, **({"shards": 3} if "shards" in extras else {}))
        if "traffic" in extras:
            for line in sharing_commands(run.system.name):
                run.command(line.replace("reads leader", "reads round-robin"))
        run.advance(run.now_us + SETTLING_US_MIN)
        return cls(setup, run, _seen=run.event_count)

    @property
    def name(self) -> str:
        return f"{self.setup}: {', '.join(self.presses)}"

    def branches(self) -> Iterator[tuple[Visit, str]]:
        """Yield a copy of this visit for each button that's offered."""
        saved = pickle.dumps(self.run, pickle.HIGHEST_PROTOCOL)
        for press in (each for each in PRESSES if commands_of(self.run, each)):
            run = pickle.loads(saved)
            run.take_past(self.run.past())
            parts = {"presses": [*self.presses], "lines": [*self.lines], "_shown": {**self._shown}}
            yield replace(self, run=run, faults=[], **parts), press

    def press(self, press: str) -> Iterator[str]:
        """Press a button, and pause at each of its moments that comes. The last, once settled, has no name.

        Nothing is yielded if the press is refused."""
        run, lines = self.run, commands_of(self.run, press)
        try:
            run.command(lines[0])
        except CommandRefused:
            return
        for line in lines[1:]:
            with suppress(CommandRefused):
                run.command(line)
        self.presses.append(press)
        self.lines.append(("press", "; ".join(lines)))
        began_us, awaited = run.now_us, list(PRESSES[press])
        check_us = began_us + SOON_US
        run.advance(began_us)
        while True:
            reached = self._record()
            if run.now_us == began_us + SOON_US:
                reached.add("soon")
            if moments := [each for each in awaited if each in reached]:
                awaited = awaited[awaited.index(moments[-1]) + 1 :]
                self.presses[-1] = f"{press} @{moments[-1]}"
                yield moments[-1]
            if run.now_us == check_us:
                if self._has_settled(check_us - began_us):
                    break
                check_us += SOON_US
            cue = cue_at(run.state["moment"], run.now_us)
            run.advance(min(check_us, run.next_at_us() or check_us, cue["until_us"] if cue else check_us))
        self.presses[-1] = press
        run.take_steps()
        yield ""

    def _has_settled(self, waited_us: int) -> bool:
        run, account = self.run, self.run.account
        if not SETTLING_US_MIN <= waited_us < SETTLING_US_MAX:
            return waited_us >= SETTLING_US_MAX
        for shard in range(account.cluster.shard_count):
            vacancy, leader = account.vacancy(shard), account.leader(shard)
            if vacancy and not vacancy.is_stuck:
                return False
            if leader and not is_backed(outcomes.context(run, shard), leader):
                return False
            if run.now_us < account.newest(events.LeaderStarted, None, shard).at_us + SETTLING_US_MIN:
                return False
        return waited_us >= STUCK_US or not (account.asked or cue_at(run.state["moment"], run.now_us))

    def _record(self) -> set[str]:
        """Note the new events and words, and return the moments that the newest write has reached."""
        run, reached = self.run, set()
        number = run.account.last_operation or 0
        for event in run.simulation.trace[self._seen :]:
            kind = type(event)
            text = _EVENTS[kind](event) if kind in _EVENTS else None
            if text and not (kind is events.RequestRefused and ("event", text) in self.lines):
                self.lines.append(("event", text))
            if kind is events.EntryAppended and event.entry.operation == number:
                reached.add("logged")
            elif kind is events.OperationEnded and (event.operation, event.outcome) == (number, "ok"):
                reached.add("ok")
            elif kind is events.MessageSent and number in run.account.asked:
                reached.update("sent" for each in entries_of(event.message) if each.operation == number)
        self._seen = run.event_count
        cue, card = cue_at(run.state["moment"], run.now_us), run.state.get("result")
        self._show("sentence", "caption" if cue else "summary", (cue or run.state["summary"])["text"])
        self._show("card", f"card {card['kind']}" if card else "card", self.card())
        return reached

    def _show(self, place: str, source: str, text: str) -> None:
        if self._shown.get(place, "") != text:
            self._shown[place] = text
            self.lines.append((source.split()[0], text or "(closed)"))
            self.check(source, text)

    def check(self, source: str, text: str) -> None:
        """Hold a text against the simulator."""
        found = falsehoods(self.run, Statement(source, text))
        self.faults += [f"{claim}: {source}: {text} ({self.name})" for claim in found]

    def card(self) -> str:
        card = self.run.state.get("result")
        return f"{card['title']}: {card['says']}" if card else ""

    def mechanism(self) -> str:
        """Return the part of *Why?* that takes no replay: all but the sentence that names the commands."""
        outcome = outcomes.of_news(self.run)
        told = " ".join(outcome.told(self.run))
        self.check("why", told)
        self.faults += [f"{each} ({self.name})" for each in false_explanations(self.run)]
        return told

    def why(self) -> str:
        """Press *Why?* beside the summary, with the card in view."""
        summary = self.run.state["summary"]
        question = WhyQuestion(summary["sequence"], summary["operation"], self.run.now_us)
        answer = finish(explain(self.run, question))
        self.check("why", answer.says)
        name = answer.mechanism and answer.mechanism.name
        says = answer.beside_card["says"] if answer.beside_card else answer.says
        return f"{says} [{name}]" if name else says

    def transcript(self) -> str:
        self.mechanism()
        lines = [*self.lines, ("why", self.why())]
        return "".join([f"# {self.name}\n", *(f"{source:8}{text}\n" for source, text in lines)])


def visit(name: str, seed: int = 1) -> Visit:
    """Play one sequence, such as `sync: write @ok, kill leader`."""
    setup, presses = name.split(": ")
    one = Visit.begin(setup, seed)
    for each in presses.split(", "):
        press, _, moment = each.partition(" @")
        assert moment in one.press(press), f"{each} isn't possible in {name}"
    return one


def visits(start: Visit, length: int) -> Iterator[Visit]:
    """Yield every continuation of up to `length` presses, at each of the last one's moments.

    A visit goes on playing afterwards, so use it at once."""
    for branch, press in start.branches():
        for _ in branch.press(press):
            yield branch
            branch.faults.clear()
            if length > 1:
                yield from visits(branch, length - 1)


def sample(setup: str, seed: int, length: int) -> Iterator[Visit]:
    """Yield one random sequence after each of its presses."""
    one, chance = Visit.begin(setup), Random(f"{setup}/{seed}")
    for _ in range(length):
        press = chance.choice([each for each in PRESSES if commands_of(one.run, each)])
        wanted = chance.choice(["", *PRESSES[press]])
        if any(moment in (wanted, "") for moment in one.press(press)):
            yield one
            one.faults.clear()


@cache
def pattern(text: str) -> str:
    """Return a text without its nodes, values, times and each system's words for the roles."""
    text = re.sub(r"\b(primary|source|master)\b", "leader", text)
    text = re.sub(r"\b(standby|replica|broker|member|server|node|follower)s?\b", "node", text)
    return re.sub(rf"{NODES}|\d+([.,]\d+)*( [mµ]?s\b)?|(?<=\()[\w.-]+(?=\))", "_", text)


def examine(played: Iterable[Visit], counts: Counter[str]) -> Iterator[tuple[Visit, list[str]]]:
    """Check each visit and count its patterns. Yield it with those that are new.

    The replays of *Why?* cost more than all the rest, so only the first run of each pattern gets them."""
    for one in played:
        summary, mechanism = one.run.state["summary"]["text"], one.mechanism()
        texts = [text for source, text in one.lines if source not in ("press", "event")]
        patterns = dict.fromkeys(map(pattern, [*texts, f"{summary} Why? {mechanism}"]))
        new = [each for each in patterns if each not in counts]
        counts.update(list(patterns))
        yield one, new


def main(length: int, setups: list[str]) -> None:
    counts, transcripts = Counter[str](), {}
    for setup in setups or SETUPS:
        for one, new in examine(visits(Visit.begin(setup), length), counts):
            if new:
                transcripts[new[-1]] = one.transcript()
            for fault in one.faults:
                print(fault, file=sys.stderr)
    for each in sorted(transcripts, key=lambda each: -counts[each]):
        print(f"{counts[each]} runs say: {each}\n{transcripts[each]}")


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2:])
