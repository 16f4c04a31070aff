"""The lab's stages, one file each. This is only data, so the server may read it.

A file's keys are the fields of `LabStage`. `../faults.py` describes the lines of a scenario.
"""

from __future__ import annotations

import tomllib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any
from zlib import crc32

STARTER = """\
class Replica(Node):
    def on_write(self, request):
        # Only the leader gets writes. So far, it keeps them to itself.
        self.log.append(Entry(self.epoch, request.key, request.value))
        self.ok(request)

    # self.send("B", "hello", n=1) calls on_hello(self, sender, n) on B.
    # self.others has the names of the other two nodes.
"""

REFERENCE = (
    ("on_start(self)", "The node starts or restarts. Set up your own attributes here: a crash erases them."),
    ("on_lead(self)", "The controller has made it leader. At the start, A gets this call for epoch 1."),
    (
        "on_write(self, request)",
        "A client asks the leader to write `request.value` under `request.key`. "
        "Every write needs its own entry, even if it repeats an earlier one.",
    ),
    ("on_read(self, request)", "A client asks the leader for the value of `request.key`."),
    ("on_tick(self)", "Every 100 ms, on followers too."),
    ("on_KIND(self, sender, **fields)", "A message of that kind arrives from the node named `sender`."),
    ("on_ask(self)", "The controller is looking for a new leader. Return any plain value as a report."),
    ("choose(self, reports)", "Two nodes have reported. This dict has their reports by name: return a name."),
    ("self.name, self.others", '`"A"`, and the list `["B", "C"]`.'),
    (
        "self.log",
        "A list of `Entry(epoch, key=None, value=None)`. It's drawn, and survives a crash. "
        "It's the node's only data: a key has the value of its last entry.",
    ),
    (
        "self.epoch",
        "The newest leader's number, as far as this node knows: Raft calls it a term. It starts at 1, "
        "and survives a crash. The controller raises it before `on_ask`, and you may too.",
    ),
    ("self.is_leader", "True from `on_lead` until a restart or `on_ask`. Set it to `False` to step down."),
    (
        "self.send(to, kind, **fields)",
        "Sends log entries (at most 8 in a message), numbers, strings, `None`, lists, tuples, sets, dicts, "
        "and your own named tuples, dataclasses and enums. A message may arrive late, twice or never.",
    ),
    ("self.ok(request, value=None)", "Answers the client, from any handler. A write ignores the value."),
)
"""The learner's API in brief: code, and what it means."""


@dataclass(frozen=True, slots=True, eq=False)
class LabStage:
    """One stage."""

    number: int
    id: str
    title: str
    minutes: int
    """An estimate, for a teacher who sets it."""
    task: str
    passes_if: str
    hints: Sequence[str]
    """A question, then the idea."""
    solution: str
    scenarios: Mapping[str, Sequence[str]]
    """Scripts by their titles."""
    faults: Sequence[str]
    """For the search: `lose`, `delay`, `repeat`, `dead follower`, `restarts`, `dead leader`, `failovers`,
    `long outages`."""
    runs: int
    rounds: int
    """The length of a random run. Each round has a fault of a machine, and a few requests."""
    delays_ms: Sequence[int] = ()
    promises: Sequence[str] = ()
    """Besides those of every stage: an OK needs two copies (`copied`), and they must stay (`kept`)."""
    stay_dead: Sequence[str] = ()
    """The nodes that aren't restarted when the faults end."""
    has_reads: bool = False

    @property
    def starter(self) -> str:
        """The code to begin with, for a learner who has none from the stage before."""
        return STAGES[self.number - 2].solution if self.number > 1 else STARTER

    @property
    def lines(self) -> list[str]:
        """The third hint: the lines that our solution adds or changes, in the wrong order."""
        old = [line.strip() for line in self.starter.splitlines()]
        new = [line.strip() for line in self.solution.splitlines()]
        for line in old:
            if line in new:
                new.remove(line)
        return sorted(
            (line for line in new if line and line[0] != "#"), key=lambda line: crc32(line.encode())
        )


def _load(path: Path) -> LabStage:
    number, _, name = path.stem.partition("-")
    return LabStage(int(number), name, **tomllib.loads(path.read_text("utf-8")))


STAGES = tuple(map(_load, sorted(Path(__file__).parent.glob("*.toml"))))


def documents() -> list[dict[str, Any]]:
    """Return what the page shows of each stage."""
    names = ("number", "id", "title", "task", "passes_if", "hints", "lines", "solution", "starter")
    return [{name: getattr(stage, name) for name in names} for stage in STAGES]
