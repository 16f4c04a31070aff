"""A replica whose behaviour is a learner's class.

The learner's object holds only copies. After each handler, its log, epoch and crown are checked and taken
over, and only then do its messages and answers leave. None of our code runs inside a handler but `send` and
`ok`, which put things into a list. So a handler can't break the simulator, and a failed one changes nothing.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import nullcontext
from enum import Enum
from functools import partial
from inspect import iscoroutine, isgenerator
from typing import TYPE_CHECKING, Any, NamedTuple

from server.simulator.cluster import events
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.messages import Address, ClientReply, ClientRequest, LogEntry, NodeId, Signal
from server.simulator.cluster.phrases import duration
from server.simulator.cluster.replica import Replica
from server.simulator.cluster.role import LeaderRole, Role
from server.simulator.cluster.settings import Settings
from server.teaching.lab import limits
from server.teaching.lab.describing import abridged, as_text, in_full, shown, shown_fields
from server.teaching.lab.harness import GivenAnswer, HandlerCall, RiskyCut, SentMessage, harness_of
from server.teaching.lab.messages import (
    CONTROLLER,
    Appointment,
    LabRemark,
    LearnerMessage,
    NodeReport,
    ReportRequest,
)
from server.teaching.lab.node import Entry, Request
from server.teaching.lab.program import CodeMistake, NodeProcess
from server.teaching.lab.tracing import LineTracer
from server.teaching.lab.values import PlainCopy, RuleBroken, check_entry, copy_of, is_epoch, is_scalar

if TYPE_CHECKING:
    from server.simulator.cluster.machine import Node

OUR_KINDS = ("start", "lead", "write", "read", "tick", "ask")
"""A message of such a kind would call a handler that's meant for us."""


class _Outgoing(NamedTuple):
    target: NodeId
    word: str
    copy: PlainCopy
    line: int | None


class LabFollower(Role):
    """A node without the crown. Its data is what its log says."""

    name = "follower"

    def readable_index(self) -> int:
        """Return the end of the log."""
        return self.replica.log.last_index

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Refuse: only a leader's code gets requests."""
        self.replica.reject(source, request, "not leader")

    def read_sources(self) -> tuple[()]:
        """Return nothing: a follower refuses, and only the learner's code knows what a leader answers."""
        return ()


class LabLeader(LabFollower, LeaderRole):
    """A node with the crown."""

    name = "leader"
    replica: LabReplica

    def start(self, how: str, votes: tuple[NodeId, ...]) -> None:
        """Tell the learner's code that it leads."""
        self.machine.blame(self.replica.record(events.LeaderStarted, self.replica.term, how, votes))
        self.replica.call("on_lead")

    def on_client_request(self, source: Address, request: ClientRequest) -> None:
        """Pass a request to the learner's code."""
        self.replica.take_request(source, request)


class LabReplica(Replica):
    """Calls the learner's handlers, and turns what they do into events."""

    def __init__(self, machine: Node, shard: int) -> None:
        super().__init__(machine, shard)
        self.harness = harness_of(machine.simulation)
        self.entries: list[Entry] = []
        """The log on its disk, as the learner's code has it."""
        self.placed_by: list[HandlerCall] = []
        """The call that put each of these there."""
        self._others = [name for name in self.placement.nodes if name != machine.name]
        self._process: NodeProcess | None = None
        self._node: Any = None
        self._tracer: LineTracer | None = None
        self._outbox: list[_Outgoing] = []
        self._oks: list[tuple[int, str | None, int | None]] = []
        self._clients: dict[int, tuple[Address, ClientRequest]] = {}
        """The requests that this process hasn't answered."""
        self._last_sent: dict[tuple[NodeId, str], dict[str, Any]] = {}
        self._kept: tuple[int, list[Entry], int, bool] = (0, [], 1, False)
        """After a handler: how many entries stay, the new ones, the epoch and the crown."""
        self._result: Any = None

    @staticmethod
    def actors(settings: Settings) -> tuple[type[Actor], ...]:
        """Return the controller."""
        from server.teaching.lab.controller import LabController  # It imports this module.

        return (LabController,)

    def make_leader(self) -> LabLeader:
        """Return the role with the crown."""
        return LabLeader(self)

    def make_follower(self) -> LabFollower:
        """Return the role without it."""
        return LabFollower(self)

    # --- the machine's life -----------------------------------------------------------------------

    def begin(self, leader: NodeId) -> None:
        """Start the learner's code for the first time."""
        super().begin(leader)
        self._start()

    def resume(self) -> None:
        """Start the learner's code again, with only its log and its epoch."""
        self.follow(None, "")
        self._start()

    def crash(self) -> None:
        """Forget the learner's object."""
        super().crash()
        self._process, self._node, self._clients = None, None, {}

    def erase(self, reason: str) -> None:
        """Lose the log."""
        self.start_over(reason)
        self.entries, self.placed_by = [], []

    def _start(self) -> None:
        methods: dict[str, Callable[..., None]] = {
            "send": lambda _, to, kind, **fields: self._send(to, kind, fields),
            "ok": lambda _, request, value=None: self._ok(request, value),
        }
        for name, method in methods.items():
            method.__qualname__ = f"self.{name}"  # Python's own errors about arguments use it.
        process = self._process = NodeProcess(self.harness.program, methods)
        if (mistake := process.guarded("Replica()", partial(self._create, process))) is not None:
            self._fail(self._new_call("__init__"), mistake)
        self.call("on_start")
        self.machine.set_timer(limits.TICK_US, self._tick)

    def _create(self, process: NodeProcess) -> None:
        process.load()
        node = self._node = object.__new__(process.kind)
        given = {"name": self.machine.name, "epoch": self.term, "is_leader": False}
        vars(node).update(given, others=list(self._others), log=list(self.entries))
        node.__init__()
        vars(node).update(given, others=list(self._others), log=list(self.entries))  # The disk wins.

    def _tick(self) -> None:
        self.machine.set_timer(limits.TICK_US, self._tick)
        call = self._new_call("on_tick")
        call.is_idle = True
        self._run(call, (), {})

    # --- what arrives -----------------------------------------------------------------------------

    def take_request(self, source: Address, request: ClientRequest) -> None:
        """Call `on_write` or `on_read`."""
        call = self.harness.requests[request.operation] = self._new_call(f"on_{request.operation_kind}")
        call.operation = request.operation
        self._clients[request.operation] = source, request
        if request.value is not None:
            self.harness.writes.setdefault((request.key, request.value), []).append(request.operation)
        self._run(call, (Request(request.key, request.value, request.operation),), {})

    def on_signal(self, source: Address, message: Signal) -> None:
        """Handle a message from another node's code, or from the controller."""
        if isinstance(message, LearnerMessage):
            call = self._new_call(f"on_{message.word}")
            call.sender, call.message, call.operation = source, message, message.operation
            call.is_idle, call.is_repeat = message.is_idle, message.number in self.harness.delivered
            self.harness.delivered.add(message.number)
            if (sent := self.harness.sent.get(message.number)) is not None:
                sent.handled = sent.handled or call
            self._run(call, (source,), message.fields)
        elif isinstance(message, ReportRequest) and message.epoch > self.term:
            self.advance_term(message.epoch)
            self.follow(None, "asked")
            report = self.call("on_ask", check=lambda result: PlainCopy(result, "A report").value)
            if self.is_running:
                self.harness.send(
                    self.machine.simulation, self.machine.name, CONTROLLER, NodeReport(message.epoch, report)
                )
        elif isinstance(message, Appointment) and self.led_term < message.epoch >= self.term:
            self.lead(message.epoch, "appointed", ())

    # --- one handler ------------------------------------------------------------------------------

    @property
    def is_running(self) -> bool:
        """True if the learner's code can be called now."""
        return self._process is not None and self.machine.state == "up"

    def call(self, handler: str, *arguments: Any, check: Callable[[Any], Any] | None = None) -> Any:
        """Call a handler. Return what `check` makes of its result, or None after a mistake."""
        call, self._result = self._new_call(handler), None
        self._run(call, arguments, {}, check)
        return None if call.mistake else self._result

    def _new_call(self, handler: str) -> HandlerCall:
        return HandlerCall(self.machine.name, handler, self.machine.now_us, self.term)

    def _run(
        self, call: HandlerCall, arguments: tuple[Any, ...], fields: dict[str, Any],
        check: Callable[[Any], Any] | None = None,
    ) -> None:  # fmt: skip
        if (process := self._process) is None:
            return
        harness = self.harness
        self._outbox, self._oks = [], []
        if harness.is_traced:
            call.arguments = abridged(
                ", ".join(filter(None, (*map(in_full, arguments), shown_fields(fields))))
            )
        mistake = process.guarded(call.handler, partial(self._enter, call, arguments, fields, check))
        call.prints = process.output.lines
        steps = limits.HANDLER_STEPS_MAX - process.steps_left
        if mistake is None and (says := harness.overuse(call.at_us, steps, len(self._outbox))):
            mistake = CodeMistake(says, self._outbox[-1].line if self._outbox else None)
        if mistake is not None:
            self._fail(call, mistake)
            return
        harness.calls.append(call)
        self._take_over(call)
        call.sequence = self.machine.simulation.event_count - 1

    def _enter(
        self, call: HandlerCall, arguments: tuple[Any, ...], fields: dict[str, Any],
        check: Callable[[Any], Any] | None,
    ) -> None:  # fmt: skip
        """Do everything that may run the learner's code."""
        node, leads = self._node, self.role.name == "leader"
        node.epoch, node.is_leader = self.term, leads
        method = getattr(node, call.handler, None)
        if method is None:
            parameters = ", ".join(("self", "sender", *fields))
            raise RuleBroken(
                f"{call.node} got a message that it has no method for. Add: def {call.handler}({parameters}):"
            )
        if self.harness.is_traced:
            self._tracer = LineTracer(call, node)
            is_own = hasattr(method, "__code__") and method.__module__ == type(node).__module__
            call.line = method.__code__.co_firstlineno if is_own else None
        arguments, fields = arguments and copy_of(arguments), fields and copy_of(fields)
        with self._tracer.following() if self._tracer else nullcontext():
            result = method(*arguments, **fields)
        if result is not None and (isgenerator(result) or iscoroutine(result)):
            result.close()
            raise RuleBroken(f"{call.handler} never ran: a handler can't use yield or async.")
        self._result = check(result) if check else None
        if check and self.harness.is_traced:
            call.returned = shown(self._result)
        self._kept = self._checked_state(call, node, leads)

    def _checked_state(self, call: HandlerCall, node: Any, leads: bool) -> tuple[int, list[Entry], int, bool]:
        log, old, epoch, is_leader = node.log, self.entries, node.epoch, bool(node.is_leader)
        blamed, index = "epoch", 0
        try:
            if not is_epoch(epoch):
                raise RuleBroken(f"self.epoch must be a whole number, not {shown(epoch)}.")
            blamed = "is_leader"
            if is_leader and not leads:
                raise RuleBroken("You may clear self.is_leader, but only the controller can make a leader.")
            blamed = "log"
            if type(log) is not list:
                raise RuleBroken(f"self.log must be a list, not {shown(log)}.")
            if len(log) > limits.LOG_ENTRIES_MAX:
                index = limits.LOG_ENTRIES_MAX + 1
                raise RuleBroken(f"{call.node}'s log has grown past {limits.LOG_ENTRIES_MAX:,} entries.")
            same = len(old)
            if log[:same] != old:
                pairs = enumerate(zip(log, old, strict=False))
                same = next((at for at, (new, kept) in pairs if new != kept), len(log))
            for index in range(same + 1, len(log) + 1):
                check_entry(log[index - 1])
        except RuleBroken:
            call.last_line = call.entry_lines.get(index) or call.set_lines.get(blamed) or call.last_line
            raise
        return same, log[same:], epoch, is_leader

    def _fail(self, call: HandlerCall, mistake: CodeMistake) -> None:
        """Let the node crash, as an uncaught exception would."""
        harness, simulation = self.harness, self.machine.simulation
        line = mistake.line or call.last_line or call.line
        if line is None and call.message is not None and call.message.number in harness.sent:
            line = harness.sent[call.message.number].line  # It has no handler, so blame its `send`.
        call.mistake, call.is_idle = mistake._replace(line=line), False
        call.sequence = simulation.record(LabRemark(mistake.says, "bad", (call.node,)))
        harness.calls.append(call)
        harness.failed = harness.failed or call
        if call.handler != "choose":  # The controller called it, and will try again.
            self._process = None
            self.machine.set_timer(0, self.machine.kill)

    # --- the learner's two methods ----------------------------------------------------------------

    @property
    def _line(self) -> int | None:
        return None if self._tracer is None else self._tracer.line

    def _send(self, to: object, kind: object, fields: dict[str, Any]) -> None:
        assert self._process is not None
        refuse = self._process.refuse
        kind = kind.value if isinstance(kind, Enum) else kind
        if type(to) is not str or to not in self._others:
            one, other = self._others
            refuse(f"{self.machine.name} can send a message to {one!r} or to {other!r}, not to {shown(to)}.")
        if type(kind) is not str or not is_scalar(kind) or not f"on_{kind}".isidentifier():
            refuse(f"A message's kind must be a word such as 'append', not {shown(kind)}.")
        if kind in OUR_KINDS:
            refuse(f"A message can't have the kind {kind!r}, because we call on_{kind}. Choose another word.")
        if len(self._outbox) >= limits.HANDLER_MESSAGES_MAX:
            refuse(f"One handler floods the network with more than {limits.HANDLER_MESSAGES_MAX} messages.")
        try:
            copy = PlainCopy(fields)
        except RuleBroken as problem:
            refuse(str(problem))
        if (count := len(copy.entries)) > limits.MESSAGE_ENTRIES_MAX:
            most = limits.MESSAGE_ENTRIES_MAX
            refuse(f"A message can hold {most} entries, and this one has {count} in all of its fields.")
        self._outbox.append(_Outgoing(str(to), str(kind), copy, self._line))

    def _ok(self, request: Any, value: object) -> None:
        assert self._process is not None
        if type(request) is not Request:
            self._process.refuse(
                f"self.ok needs the request that on_write or on_read got, not {shown(request)}."
            )
        if request.value is None and not is_scalar(value):
            self._process.refuse(
                f"A read's answer must be a value such as entry.value, or None, not {shown(value)}."
            )
        answer = as_text(value) if request.value is None else None
        self._oks.append((hash(request), answer, self._line))

    # --- what a handler has done ------------------------------------------------------------------

    def _take_over(self, call: HandlerCall) -> None:
        same, added, epoch, is_leader = self._kept
        if added or same < len(self.entries) or self._oks or epoch != self.term:
            call.is_idle = False
        if call.is_late and call.message is not None and not call.is_idle:
            ago, again = duration(call.at_us - call.message.sent_us), " again" * call.is_repeat
            says = f"{call.node} gets {call.message.says}{again}, which {call.sender} sent {ago} ago."
            self.machine.record(LabRemark(says, "info", (call.node,)))
        if epoch != self.term:
            self.advance_term(epoch)
        if not is_leader and self.role.name == "leader":
            self.follow(None, "cleared")
            self.harness.stepped_down[call.node] = call
        if call.sender is not None and not is_leader and call.sender != self.leader:
            sender = self.machine.simulation.nodes[call.sender].replicas[0]
            if sender.role.name == "leader" and sender.term == epoch:
                self.recognise(call.sender)
        if added or same < len(self.entries):
            self._change_log(call, same, added)
        for operation, value, line in self._oks:
            if operation in self._clients:
                self._answer(call, operation, value, line)
        # The learner may loop over a set, whose order differs between processes.
        for outgoing in sorted(self._outbox, key=lambda each: each.target):
            self._transmit(call, outgoing)

    def _change_log(self, call: HandlerCall, same: int, added: list[Entry]) -> None:
        harness, removed = self.harness, self.log.entries[same:]
        if removed:
            self.truncate_from(same + 1, "conflict")
        self.entries[same:], self.placed_by[same:] = added, [call] * len(added)
        kind = events.EntryAppended if self.role.name == "leader" else events.EntryReceived
        for index, entry in enumerate(added, same + 1):
            logged = self._as_logged(call, index, entry, removed)
            self.log.append(logged)
            self.record(kind, logged)
        self.flush_at_once()
        self.apply()
        for logged in removed:
            if logged.operation not in self.log.index_of_operation:
                harness.cuts[call.node, logged.operation] = call
            if logged.operation in harness.answers and len(holders := self._holders(logged.operation)) < 2:
                harness.risky_cut = harness.risky_cut or RiskyCut(call, logged, holders)

    def _as_logged(self, call: HandlerCall, index: int, entry: Entry, removed: list[LogEntry]) -> LogEntry:
        """Tie an entry to its write. It names no request, so equal writes are told apart by circumstances."""
        if entry.key is None:
            return LogEntry(index, entry.epoch, "noop", None, None, None, None)
        harness, key, value = self.harness, as_text(entry.key), as_text(entry.value)

        def fit(write: int) -> tuple[bool, ...]:
            request = harness.requests[write]
            return (
                write not in self.log.index_of_operation,
                request is call and index == len(self.entries),
                write == harness.placed.get((index, entry)),
                any(each.operation == write for each in removed),  # A leader may give it a new epoch.
                request.epoch == entry.epoch,
                request.epoch == call.epoch,
            )

        operation = max(harness.writes.get((key, value), ()), key=fit, default=None)
        if operation is not None:
            harness.placed[index, entry] = operation
        kind = "delete" if value is None else "write"
        return LogEntry(index, entry.epoch, kind, key, value, None, operation)

    def _holders(self, operation: int | None) -> tuple[NodeId, ...]:
        replicas = self.placement.replicas()
        return tuple(each.machine.name for each in replicas if operation in each.log.index_of_operation)

    def _answer(self, call: HandlerCall, operation: int, value: str | None, line: int | None) -> None:
        harness, (client, request) = self.harness, self._clients.pop(operation)
        writes = harness.writes.get((request.key, value), ()) if request.value is None else (operation,)
        write = max(writes, key=lambda each: self.log.index_of_operation.get(each, 0), default=None)
        holders, index = self._holders(write), self.log.index_of_operation.get(write or 0, 0)
        harness.answers[operation] = GivenAnswer(call, line, holders)
        if request.value is None:
            self.record(events.ReadAnswered, operation, request.key, value, index, self.applied_index)
        else:
            self.record(events.WriteAcknowledged, operation, index, self.log.term_at(index), holders)
            cut = harness.cuts.get((call.sender, operation))
            if len(holders) < 2 and cut is not None and cut.epoch == call.epoch and index:
                # The sender's word was true when it left, so the mistake is its cut.
                harness.risky_cut = harness.risky_cut or RiskyCut(cut, self.log.entry(index), holders)
            elif len(holders) < 2:
                harness.early_ok = harness.early_ok or operation
        self.send(
            client, ClientReply(operation, request.attempt, "ok", value, index, None, self.log.term_at(index))
        )
        call.message_lines[next(reversed(self.machine.simulation.network.in_flight))] = line

    def _transmit(self, call: HandlerCall, outgoing: _Outgoing) -> None:
        harness, (target, word, copy, line) = self.harness, outgoing
        is_same = self._last_sent.get((target, word)) == copy.value
        is_idle = call.is_idle and (is_same or not copy.entries)
        self._last_sent[target, word] = copy.value
        harness.message_count += 1
        message = LearnerMessage(
            word, copy.value, tuple(copy.entries), harness.message_count, call.at_us, self.term,
            call.operation, is_idle,
        )  # fmt: skip
        ids = harness.send(self.machine.simulation, call.node, target, message)
        if harness.is_traced:
            call.message_lines |= dict.fromkeys(ids, line)
            harness.sent[message.number] = SentMessage(message, call, target, line)
