"""Picks the one result that the playground's card shows: a broken promise, or a near miss."""

from __future__ import annotations

from dataclasses import dataclass, replace

from server.observers.analysis.account import CHANGES_WAITS
from server.observers.analysis.subject import orphan, own_write
from server.observers.guarantees import Finding, Life
from server.observers.mechanisms import diagnoses
from server.observers.mechanisms.acknowledgements import ASYNCHRONOUS, mode_at_ok
from server.observers.mechanisms.clauses import Clause
from server.observers.mechanisms.context import Context
from server.observers.mechanisms.gaps import SPLIT_BRAIN
from server.observers.mechanisms.losses import briefly, gone_everywhere, in_hindsight, keepers
from server.observers.mechanisms.survivals import survival
from server.observers.narration import reasons
from server.observers.narration.operation_words import writes_of
from server.observers.narration.words import listed, opening
from server.observers.schema.playground import ResultState
from server.observers.view.lookups import demand_of
from server.runs.playground import sentences
from server.runs.playground.promises import HEADLINES, LESSONS, OUTAGES, TITLES
from server.runs.run.moves import Handle, last_fault
from server.runs.run.part import PartOfRun
from server.runs.run.run import Run
from server.simulator.cluster import events
from server.simulator.cluster.functions import is_call
from server.simulator.cluster.phrases import abbreviated
from server.work import BoundedCache

KEPT_MAX = 50
"""How many earlier results can still be asked about."""
AT_RISK = "Told OK, but at risk"
"""The title of a loss by the judges' rule, while a running node still has the write and nobody leads."""
SAVED = "No answer, but saved"

_UNBROKEN = ("survived", "fresh", "rivals", "failed_over", "leadership_moved", "split_vote", "disrupted")
LOSSES = ("lost", "two_leaders")
_PLAIN = (*LOSSES, "stale")
"""The results that have sentences of their own. The other judges often report the same thing again."""
_EARLY_SIGNS = ("committed_never_lost", "state_machine_agreement")
"""The promises that a replaced leader breaks just before it says OK."""
_ONGOING = ("waiting", "no_leader", "rivals")
"""The results that speak of the present, so they're worked out again whenever that changes."""
_CHANGES = CHANGES_WAITS | {
    events.EntryAppended, events.WriteBlocked, events.RequestRefused, events.WriteAcknowledged,
    events.MessageDropped, events.OperationStarted,
}  # fmt: skip
_FAULTS = (events.NodeKilled, events.NodeRemoved, events.NodePaused, events.LinkCut)
_ERASURES = (events.LogTruncated, events.SnapshotInstalled)
WATCHED = _CHANGES | {events.OperationEnded}
"""The events that can change the result without a finding."""
_WHILE_UNANSWERED = WATCHED | {events.EntryReceived, events.CommitAdvanced}


@dataclass(frozen=True, slots=True)
class Result:
    """Something worth showing on the card."""

    kind: str
    """Its row in `promises.toml`."""
    says: str
    sequence: int
    """The event at which it happened, which identifies it."""
    at_us: int
    from_us: int
    """When the events that led to it begin."""
    operations: tuple[Life, ...] = ()
    """The operations that it's about. It happened to the last one."""
    recipe: str | None = None
    """After a near miss: the recipe that doesn't miss."""
    lesson: str | None = None
    """A lesson that fits better than that of its kind."""
    title: str | None = None
    """A title that fits better than that of its kind."""
    others_lost: int = 0
    """How many more writes were lost at the same event."""
    cured_by: tuple[str, ...] = ()
    """The simulator's settings that govern its mechanism."""
    repair: tuple[str, ...] = ()
    """The commands that end its mechanism, if waiting won't."""
    sentences: tuple[str, ...] = ()
    """The parts of `says` that *Why?* could tell too."""

    @property
    def headline(self) -> str:
        """Its title, which names the write that it's about if there's just one."""
        if len(self.operations) != 1 or self.others_lost or self.kind not in HEADLINES:
            return self.title or TITLES[self.kind]
        write = self.operations[0]
        key, value, old = (text and abbreviated(text) for text in (write.key, write.value, write.expected))
        noun = replace(write, key=key or "", value=value, expected=old).noun
        return f"{self.title}: {noun}" if self.title else opening(HEADLINES[self.kind].format(write=noun))

    @property
    def is_broken(self) -> bool:
        """True if a promise broke."""
        return self.kind not in _UNBROKEN

    @property
    def is_plain(self) -> bool:
        """True if a client has seen a promise break in a way that needs no theory."""
        return self.kind in (*_PLAIN, *OUTAGES)

    @property
    def rank(self) -> int:
        """How much it matters, when two results come from the same action."""
        if self.kind in _PLAIN:
            return 4 if self.kind in LOSSES else 3
        return 1 if self.kind in (*OUTAGES, "no_leader") else 2 if self.is_broken else 0


def diagnosed(run: Run, result: Result) -> Result:
    """Return a result with what the catalogue knows about its mechanism."""
    if not (result.is_plain and result.operations):
        return result
    operation = result.operations[-1]
    context = Context(run.account, run.system, run.now_us, operation.shard)
    if (found := diagnoses.of_operation(context, operation)) is None:
        return result
    mechanism, told = found.mechanism, found.story
    result = replace(result, cured_by=mechanism.cured_by)
    if result.kind == "stale" and len(result.operations) > 1:
        gap = [each.text for each in told.of("gap")[:1]]
        says = sentences.stale(operation, result.operations[0], *gap)
        return replace(result, says=says, repair=told.repair, sentences=tuple(gap))
    if result.kind != "lost":
        return result
    parts = result.sentences
    if mechanism.cured_by:  # A setting explains it, so the card names that.
        parts = tuple(each.text for each in (*told.of("grounds", "ok")[:1], *told.of("fate")))
    is_at_risk = mechanism is SPLIT_BRAIN and keepers(context, operation)
    result = replace(result, sentences=parts, title=AT_RISK if is_at_risk else None)
    return replace(result, says=_loss_says(context, result))


def _loss_says(context: Context, result: Result) -> str:
    """Join a loss's sentences: its cause, the mode if that was changed, and the other lost writes."""
    *earlier, write = result.operations
    more = [mode_at_ok(context, write)]
    if earlier and result.kind == "lost":
        gone = gone_everywhere(context, result.operations)
        if gone is None or len(gone.cited) < len(result.operations):
            lost = writes_of([each.noun for each in earlier])
            lost = f"another {lost}" if lost == write.noun else lost
            gone = Clause(opening(f"{lost} had been lost before that."))
        more.append(gone)
    texts = (*result.sentences, *(each.text for each in more if each))
    return " ".join(texts) + sentences.lost_with_it(result.others_lost)


def _is_own_result(event: events.Event, writes: list[Life]) -> bool:
    """Return whether a node has just run the statement of one of these writes."""
    return isinstance(event, events.EntryApplied) and any(
        is_call(record.entry.value) and (record.index, record.term) == (event.index, event.term)
        for write in writes
        for record in write.records
    )


class Results(PartOfRun):
    """Follows one run. `observe` takes each event that's one of `kinds` or has findings."""

    def __init__(self, run: Run, *, is_scripted: bool = False) -> None:
        super().__init__(run)
        self.is_scripted = is_scripted
        """True if the script expects results of its own. Only broken promises are shown for its part."""
        self._story_ends_us = -1
        self.shown: Result | None = None
        self.kept: BoundedCache[int, Result] = BoundedCache(KEPT_MAX)
        self._written: Life | None = None
        """The newest write that somebody asked for and that was told OK."""
        self._trouble = ""
        """The words of the last ongoing result."""
        self._covered: Result | None = None
        """The result whose place it took."""
        self._read_fresh: Life | None = None
        """The last write that a fresh read was shown for."""
        self._from_load: dict[str, int] = {}
        """For each kind of result that background load has had, the number of commands at that time."""

    @property
    def kinds(self) -> frozenset[type[events.Event]]:
        """The events to take in next. A write whose client gave up may still be saved."""
        return _WHILE_UNANSWERED if self.shown and self.shown.kind == "unanswered" else WATCHED

    @property
    def _context(self) -> Context:
        return Context(self.run.account, self.run.system, self.run.now_us)

    def frame(self) -> ResultState | None:
        """Return the result that's shown, in the system's words."""
        shown, say = self.shown, self.run.system.wording.say
        if shown is None:
            return None
        return {
            "id": shown.sequence, "kind": shown.kind, "title": say(shown.headline),
            "says": say(shown.says), "is_broken": shown.is_broken, "from_us": shown.from_us,
            "at_us": shown.at_us, "lesson": shown.lesson or LESSONS[shown.kind], "recipe": shown.recipe,
            "operations": [each.operation for each in shown.operations],
            "handle": self._handle(shown),
        }  # fmt: skip

    def _handle(self, result: Result) -> Handle | None:
        """Return the kind of command whose timing decided a result."""
        if self.run.feed is not None or not all(map(self.is_asked_for, result.operations)):
            return None
        if result.kind in (*LOSSES, "survived"):
            return last_fault(self.run, result.at_us)
        return "read" if result.kind in ("stale", "fresh") else None

    def observe(self, event: events.Event, findings: list[Finding]) -> None:
        """Update the result after the judges have seen an event."""
        run, account = self.run, self.run.account
        if not account.family.has_log or not (account.takeovers or account.newest(events.LogsGiven)):
            return  # The card's sentences and cures are all about one leader.
        if self.shown is not None and self._is_over(self.shown, event):
            self.shown = None
        if self.shown is not None and self.shown.kind == "lost" and type(event) in _ERASURES:
            self._retell(self.shown)
        if (shown := self.shown) is not None and shown.kind == "unanswered":
            self._update_fate(shown)
        found = self.breaches(event, findings) if findings else []
        mild = self._ended(event) if isinstance(event, events.OperationEnded) else None
        if type(event) in CHANGES_WAITS or (account.asked and type(event) in _CHANGES):
            mild = self._ongoing(event)
        elif isinstance(event, events.OperationEnded) and self.shown and self.shown.kind == "rivals":
            mild = mild or self._ongoing(event)  # The write that it invited may have its OK.
        if mild is None and isinstance(event, events.LeaderStarted):
            mild = self._survived(event)
        if self.is_scripted and run.commands and not run.script.is_done:
            self._story_ends_us = event.at_us
        if mild is not None and mild.from_us > self._story_ends_us:
            found.append(mild)
        for result in found:
            if self._is_news(result):
                self.show(diagnosed(run, result))

    def show(self, result: Result) -> None:
        """Put a result on the card."""
        shown = self.shown
        if shown and {shown.kind, result.kind} <= {*OUTAGES} and shown.operations == result.operations:
            result = replace(result, sequence=shown.sequence)  # The same write has stopped waiting.
        self.shown = self.kept.put(result.sequence, result)

    def _retell(self, loss: Result) -> None:
        """Bring a loss up to date after a node has dropped entries: its last copies may have gone."""
        if (retold := diagnosed(self.run, loss)) != loss and retold.cured_by == loss.cured_by:
            self.show(retold)

    def _update_fate(self, unanswered: Result) -> None:
        """Bring the card up to date on which nodes have a write that got no answer."""
        account, write = self.run.account, unanswered.operations[-1]
        if account.obstacle(write) is None or write.shard not in account.placed:
            return  # It was too long ago.
        if (says := sentences.without_ok(self._context, write)) != unanswered.says:
            self.show(replace(unanswered, says=says, title=SAVED if sentences.is_saved(write) else None))

    def make(self, kind: str, says: str, event: events.Event, *operations: Life) -> Result:
        """Return a result that happens at an event."""
        from_us = min((each.called_us for each in operations), default=None)
        if from_us is None:
            from_us = self.run.commands[-1].at_us if self.run.commands else 0
        return Result(kind, says, event.sequence, event.at_us, from_us, operations)

    def is_asked_for(self, operation: Life) -> bool:
        """Return whether a command started an operation, rather than background load."""
        shown = self.run.state["operations"].get(str(operation.operation))
        return shown is not None and not shown["background"]

    # --- which result to show ---

    def _is_over(self, shown: Result, event: events.Event) -> bool:
        """Return whether a result has stopped being true."""
        if shown.kind in LOSSES:
            return shown.operations[-1].operation not in self.run.judges.lost
        if shown.kind in ("fresh", "survived") and isinstance(event, events.LeaderStarted):
            return True  # Their advice is for the cluster as it was.
        if shown.kind in ("fresh", "survived", "stale") and self._is_new_write(event):
            return True
        if not shown.is_broken and shown.kind not in _ONGOING:
            return isinstance(event, _FAULTS)
        if shown.kind in OUTAGES and isinstance(event, events.OperationEnded):
            write, blocked = self.run.judges.life(event.operation), shown.operations[-1]
            is_later = write is not None and write.operation >= blocked.operation
            return write is not None and is_later and write.is_acknowledged and write.shard == blocked.shard
        return False

    def _is_new_write(self, event: events.Event) -> bool:
        """Return whether a command has just started a write, which is the next thing to watch."""
        return isinstance(event, events.OperationStarted) and event.operation == self.run.account.last_write

    def _is_news(self, result: Result) -> bool:
        """Return whether a result should replace the one that's shown."""
        shown = self.shown
        # A lost write breaks several other promises too, long after the card has told of the loss.
        is_echo = any(each.operation in self.run.judges.lost for each in result.operations[:-1])
        if result.rank == 2 and (is_echo or (shown and shown.kind in LOSSES)):
            return False
        write = own_write(self.run.account)
        if result.kind in _EARLY_SIGNS and write and write.outcome == "pending" and write.records:
            return False  # If that write gets its OK, a plainer card tells of the loss.
        if result.operations and not self.is_asked_for(result.operations[-1]):
            return self._is_news_from_load(result)
        are_outages = shown is not None and {result.kind, shown.kind} <= {*OUTAGES}
        if shown and are_outages and result.operations[-1].operation < shown.operations[-1].operation:
            return False  # The newest write is the one to watch.
        if shown is None or (result.rank > shown.rank and shown.kind not in _ONGOING):
            return True
        if result.kind in OUTAGES and result.operations == shown.operations:
            return True
        if {result.kind, shown.kind} <= {"unanswered", "refused"}:
            return True
        if result.kind == "lost" and len(result.operations) > 1:
            return True  # It tells of the shown loss too.
        if shown.kind in _ONGOING:
            return result.is_broken
        # Anything else has to come from a later action.
        began_us = result.operations[-1].called_us if result.operations else result.from_us
        if result.kind == "survived" and shown.kind not in LOSSES:
            began_us = self.run.commands[-1].at_us
        return began_us >= shown.at_us and result.sequence != shown.sequence

    def _is_news_from_load(self, result: Result) -> bool:
        """Return the same for background load, which would otherwise repeat itself many times a second."""
        is_loss, commands = result.kind in LOSSES, len(self.run.commands)
        kind = "outage" if result.kind in OUTAGES else result.kind
        if not is_loss and demand_of(self.run.state):
            return False  # Under heavy load, the card is about the load.
        if not result.operations[-1].is_mutation and not self.is_scripted:
            return False
        if self.shown is not None and self.shown.rank >= result.rank + is_loss:
            return False
        if kind in self._from_load and (self._from_load[kind] == commands or result.rank in (2, 3)):
            return False
        self._from_load[kind] = commands
        return True

    # --- broken promises ---

    def breaches(self, event: events.Event, findings: list[Finding]) -> list[Result]:
        """Return the results for the promises that broke at an event, the plainest first."""
        judges = self.run.judges
        found, lost = [], []
        for finding in (each for each in findings if not each.held):
            operations = [life for life in map(judges.life, finding.operations) if life is not None]
            judgement = judges.read(operations[-1].operation) if operations else None
            missed = None if judgement is None else judges.life(judgement.missed or 0)
            if finding.promise == "durable":
                lost += [each for each in operations if each.operation in judges.lost]
            elif finding.promise == "fresh_reads":
                says = sentences.stale(operations[-1], missed) if missed else finding.says
                found.append(self.make("stale", says, event, *filter(None, (missed, *operations[-1:]))))
            elif finding.promise == "state_machine_agreement" and _is_own_result(event, operations):
                found.append(self.make("different_results", finding.says, event, *operations))
            else:
                found.append(self.make(finding.promise, finding.says, event, *operations))
        if lost:
            found.append(self._loss(event, lost))
        return sorted(found, key=lambda result: -result.rank)

    def _loss(self, event: events.Event, writes: list[Life]) -> Result:
        write = max(writes, key=lambda each: (self.is_asked_for(each), each.operation))
        loss = in_hindsight(self.run.account, write)
        assert loss is not None
        dark = (each for each in self.run.state.get("regions") or () if each["state"] == "dark")
        region = next((each["name"] for each in dark if loss.node in each["members"]), None)
        parts: tuple[str, ...] = briefly(loss, write.noun, region)
        shown = self.shown
        if loss.reason != "already replaced" or self.run.account.leader(write.shard) is None:
            # An older write can be lost later, as when an empty leader returns. The card then has both.
            is_older = shown and shown.kind == "lost" and write.operation < shown.operations[-1].operation
            earlier = shown.operations if shown and is_older and self.is_asked_for(write) else ()
            result = replace(
                self.make("lost", "", event, *earlier, write), lesson=region and LESSONS["region"]
            )
        elif (other := self._written) and (other.confirmed_by, other.shard) == (loss.leader, write.shard):
            result = self.make("two_leaders", "", event, other, write)
            parts = (f"{loss.leader} said OK to {other.noun}.", *parts)
        else:
            result = self.make("two_leaders", "", event, write)
        result = replace(result, sentences=parts, others_lost=len(writes) - 1)
        context = Context(self.run.account, self.run.system, event.at_us, write.shard)
        return replace(result, says=_loss_says(context, result))

    def _ended(self, event: events.OperationEnded) -> Result | None:
        """Return the result of a write that has ended without an OK, or of a read that was just fresh."""
        write = self.run.judges.life(event.operation)
        if write is None or not write.is_mutation:
            return self._fresh(event)
        if write.is_acknowledged:
            self._written = write if write.called_us > 0 and self.is_asked_for(write) else self._written
            return None
        obstacle = self.run.account.obstacle(write)
        if obstacle is not None and (obstacle.reason == "unasked" or obstacle.detail == "failed"):
            return None
        kind = "refused" if write.outcome == "failed" else "unanswered"
        result = self.make(kind, sentences.without_ok(self._context, write), event, write)
        return replace(result, title=SAVED) if sentences.is_saved(write) else result

    # --- what's going on ---

    def _ongoing(self, event: events.Event) -> Result | None:
        """Return the present trouble if it has changed, and take the last one off the card."""
        found = self._waiting(event) or self._still_waiting() or self._vacancy(event) or self._rivals(event)
        before, self._trouble = self._trouble, found.says if found else ""
        if before == self._trouble:
            return None
        if self.shown is not None and self.shown.kind in _ONGOING:
            is_same_write = (
                found is not None and found.operations and found.operations == self.shown.operations
            )
            # One command for several nodes passes through troubles that nobody sees.
            covered = self._covered if self.shown.at_us == event.at_us else None
            self.shown = self.shown if is_same_write else covered
        if self.shown is None or self.shown.kind not in _ONGOING:
            self._covered = self.shown
        return found

    def _still_waiting(self) -> Result | None:
        """Return the card of a waiting write whose end is near, so that no other card comes in between."""
        shown, account = self.shown, self.run.account
        if shown is None or shown.kind != "waiting" or account.command_sequence > shown.sequence:
            return None
        write = shown.operations[-1]
        if write.outcome != "pending" or not write.records:
            return None
        if (leader := write.records[-1].created_by) != account.leader(write.shard):
            return replace(shown, says=sentences.without_ok(self._context, write))
        return replace(shown, says=f"{leader} has {write.noun}, and its OK is no longer held up.")

    def _waiting(self, event: events.Event) -> Result | None:
        account = self.run.account
        for write in map(account.operations.get, reversed(account.asked)):
            if write is None or not write.is_mutation or (obstacle := account.obstacle(write)) is None:
                continue
            if obstacle.wait is None and not write.records and (vacancy := account.vacancy(write.shard)):
                if vacancy.is_stuck and obstacle.is_stuck:
                    says = f"{opening(write.noun)} has to wait. {reasons.vacancy_rule(vacancy)}"
                    return self.make("waiting", says, event, write)
            elif obstacle.wait is not None and obstacle.is_stuck:
                return self.make("waiting", sentences.without_ok(self._context, write), event, write)
        return None

    def _vacancy(self, event: events.Event) -> Result | None:
        """Return a result if a failover that should come by itself can't."""
        account = self.run.account
        for shard in range(count := self.run.judges.cluster.shard_count):
            has_begun = shard in account.leadership.newest or account.newest(events.LogsGiven)
            vacancy = account.vacancy(shard) if has_begun else None
            if (
                vacancy is not None
                and vacancy.is_stuck
                and vacancy.reason not in ("manual", "by hand", "nobody runs")
            ):
                where = f"Shard {shard} has no leader. " if count > 1 else ""
                return self.make("no_leader", where + reasons.vacancy_rule(vacancy), event)
        return None

    def _rivals(self, event: events.Event) -> Result | None:
        account = self.run.account
        for shard in range(account.cluster.shard_count):
            if (new := account.leader(shard)) is None or account.state(new) != "up":
                continue
            checks_quorum = account.rules.chooser == "election" and account.setting("quorum-check")
            if checks_quorum and not self._at_risk(new):
                continue  # The old leader steps down before anybody could read a card.
            for old in account.rivals(shard):
                if (new, old) in account.cuts or not account.family.has_elections:  # Or it's about to hear.
                    where = f" shard {shard}" if account.cluster.shard_count > 1 else ""
                    says, title = f"{new} has taken over{where}, but {old} doesn't know.", None
                    if len(olds := account.rivals(shard)) > 1:
                        says = f"{new} has taken over{where}, but {listed(olds)} don't know."
                        title = "Several leaders at once"
                    card = self.make("rivals", f"{says} {self._next_at(old, new, shard)}", event)
                    return replace(card, title=title)
        return None

    def _next_at(self, old: str, new: str, shard: int) -> str:
        """Warn about a write to a replaced leader, or about the one that it has taken."""
        if (write := self._at_risk(new)) and (write.confirmed_by, write.shard) == (old, shard):
            return f"{opening(write.noun)} is at risk: {old} said OK to it, but {new} doesn't have it."
        return f"A write that goes to {old} could be lost."

    def _at_risk(self, leader: str) -> Life | None:
        """Return the person's write if it has its OK, but a new leader lacks it."""
        account, write = self.run.account, own_write(self.run.account)
        # A write that's lost already has a card of its own.
        if write is None or not write.is_acknowledged or write.operation in account.judges.lost:
            return None
        return write if leader in account.lacking(write) else None

    # --- near misses ---

    def _survived(self, event: events.LeaderStarted) -> Result | None:
        account = self.run.account
        found = orphan(account)
        if found is None or found.successor is not event or account.state(found.old) != "dead":
            return None
        write, grounds = found.write, account.confirmations.get(found.write.operation)
        context = Context(account, self.run.system, event.at_us, event.shard)
        if (kept := survival(context, found)) is None:
            return None
        parts, recipe = [kept.story.clauses[0].text], None
        if grounds and grounds.followers and (ok := diagnoses.of_ok(context, write)):
            parts.insert(0, ok.story.clauses[-1].text)  # It leads with the rule, such as a majority.
        elif kept.mechanism is ASYNCHRONOUS:
            parts.append(f"A copy that was still waiting at {found.old} would have died with it.")
            recipe = "lose-a-write"
        result = self.make("survived", " ".join(parts), event, write)
        return replace(result, sentences=tuple(parts), recipe=recipe)

    def _fresh(self, event: events.OperationEnded) -> Result | None:
        judges, write = self.run.judges, self._written
        if write is None or write.confirmed is None or write is not own_write(self.run.account):
            return None
        read, judgement = judges.life(event.operation), judges.read(event.operation)
        if read is None or judgement is None:
            return None
        settings = judges.cluster.settings
        is_ensured = (
            settings.get("session", "none") != "none"
            or settings.get("leader-reads") == "read-index-everywhere"
        )
        copy = write.confirmed.copies.get(judgement.node)
        if (
            is_ensured
            or copy is None
            or copy.applied_us is None
            or judgement.leader in (None, judgement.node)
        ):
            return None
        # If the OK waited for this follower, its answer couldn't have been stale.
        is_luck = (write.confirmed_us or 0) < copy.applied_us <= judgement.answered_us
        if not is_luck or read.outcome != "ok" or read.key != write.key or judgement.stale:
            return None
        if not self.is_asked_for(read) or write is self._read_fresh:
            return None
        self._read_fresh = write
        says = sentences.fresh(read, write, judgement.answered_us - copy.applied_us)
        return replace(self.make("fresh", says, event, write, read), recipe="read-the-past")
