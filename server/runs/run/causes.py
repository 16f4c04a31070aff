"""The technical details under *Why?*: the chain of events that led to one, or the story of a write."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from itertools import chain
from typing import TYPE_CHECKING

from server.observers.analysis.answers import Grounds
from server.observers.guarantees import Life
from server.observers.language import print_command
from server.observers.mechanisms.acknowledgements import confirmed
from server.observers.mechanisms.losses import briefly, in_hindsight
from server.observers.narration import Telling, course, describe, reasons
from server.observers.narration.words import opening
from server.runs.run.frames import Reason
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.events import CommandAccepted, Event, OperationEnded, WriteAcknowledged

if TYPE_CHECKING:
    from server.runs.run.run import Run

CHAIN_MAX = 100
"""The most links in the chain of causes of an event."""
COURSE_HEAD, COURSE_TAIL = 60, 40
"""How many events are shown from the beginning and the end of a write's story."""
TOO_LONG_AGO = "That was too long ago: a long run keeps only its newest events."


@dataclass(frozen=True, slots=True)
class Causes:
    """A run, with the records that it keeps for explanations."""

    run: Run
    tellings: Mapping[int, Telling]
    """The captions, by event."""
    lasting: Mapping[int, Event]
    """Events that outlive the trace, by sequence number."""
    lost_at: Mapping[int, int]
    """The event at which each lost write was lost, by operation."""

    def why(self, sequence: int | None, operation: int | None) -> list[Reason]:
        """Answer `Run.why`."""
        if sequence is not None:
            self._check_known(sequence)
        if operation is None and sequence is not None:
            operation = next((each for each, at in self.lost_at.items() if at == sequence), None)
        if operation is not None:
            return self._why_write(operation)
        asked = None if sequence is None else self.run.event(sequence)
        story: list[Reason] = []
        if isinstance(asked, OperationEnded | WriteAcknowledged) and self._is_known(asked.operation):
            story = self._why_write(asked.operation)
            if isinstance(asked, OperationEnded) and asked.outcome == "unknown":
                return story  # Its only cause is the client's timer. The reason is in what didn't happen.
        links: list[Reason] = []
        each = sequence
        while each is not None and len(links) < CHAIN_MAX:
            event = self.run.event(each)
            if event is None:
                break
            links.append(self._link(event, each == sequence))
            each = event.cause
        if answers := [link["answer"] for link in story if "answer" in link]:
            links[0]["answer"] = answers[0]
        return links[::-1]

    def _is_known(self, operation: int) -> bool:
        life = self.run.judges.life(operation)
        return life is not None and self.run.event(life.called_sequence) is not None

    def _check_known(self, sequence: int) -> None:
        if sequence >= self.run.event_count:
            raise CommandRefused(
                f"There is no event {sequence} yet; the newest is {self.run.event_count - 1}."
            )
        if self.run.event(sequence) is None:
            raise CommandRefused(TOO_LONG_AGO)

    def _why_write(self, operation: int) -> list[Reason]:
        lives = self.run.judges.ledger.lives
        if not 0 < operation <= next(reversed(lives), 0):
            raise CommandRefused(f"There is no operation {operation} yet.")
        if not self._is_known(operation):
            raise CommandRefused(TOO_LONG_AGO)
        first_sequence = self.run.simulation.first_sequence
        earlier = [event for event in self.lasting.values() if event.sequence < first_sequence]
        trace = chain(earlier, self.run.simulation.trace)
        lost_at = self.lost_at.get(operation)
        end = self.run.event_count - 1 if lost_at is None else lost_at
        links = course(trace, operation, lives[operation].shard, end, lost_at is not None, self.run.account)
        because = self.run.judges.lost.get(operation, "")
        asked = links[-1][0] if lost_at is None and links else lost_at
        says = self._answer(lives[operation], [self.run.event(each) for each, _ in links])
        grounds, told = self.run.account.confirmations.get(operation), []
        for each, more in links[:COURSE_HEAD] + links[COURSE_HEAD:][-COURSE_TAIL:]:
            event = self.run.event(each)
            if event is None:
                continue
            link = self._link(event, each == asked)
            notes = [more, because if each == lost_at else ""]
            if isinstance(event, WriteAcknowledged) and because and grounds and grounds.node == event.node:
                notes.append(confirmed(grounds, lives[operation].noun))
            extra = [self.run.system.wording.say(text) for text in notes]
            for words in ("plain", "precise"):
                fresh = [sentence for sentence in extra if sentence and sentence not in link[words]]
                link[words] = " ".join([link[words], *fresh])
            if says and each == asked:
                link["answer"] = self.run.system.wording.say(says)
            told.append(link)
        return told

    def _answer(self, life: Life, story: list[Event | None]) -> str:
        """Return the account's reason for an operation's outcome, or an empty text."""
        account = self.run.account
        if (loss := in_hindsight(account, life)) is not None:
            return " ".join(briefly(loss, life.noun))
        if life.outcome in ("pending", "unknown"):
            outcome = "has no answer yet" if life.outcome == "pending" else "got no answer"
            because = reasons.obstacle(account.obstacle(life), life)
            return because and f"{opening(life.noun)} {outcome}, because {because}."
        grounds = account.confirmations.get(life.operation)
        for ok in (each for each in story if isinstance(each, WriteAcknowledged)):
            grounds = grounds or Grounds(ok.node, ok.held_by[1:])  # Background traffic has only this.
        return confirmed(grounds, life.noun) if grounds and life.is_acknowledged else ""

    def _link(self, event: Event, is_asked: bool) -> Reason:
        """Return one event with its plain and its precise caption."""
        told = self.tellings.get(event.sequence) or describe(event)
        if self.run.feed is not None and event.sequence not in self.tellings:
            told = self.run.feed.marked(event, told) or told
        plain, precise = map(self.run.system.wording.say, (told.plain, told.precise))
        if isinstance(event, CommandAccepted):
            plain = precise = f"Command: {print_command(event.command)}."
        return {
            "sequence": event.sequence, "at_us": event.at_us, "name": event.name,
            "plain": plain, "precise": precise, "asked": is_asked,
        }  # fmt: skip
