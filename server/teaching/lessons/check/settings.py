"""Checks that a prediction names each setting that decides it, if the learner has reason to expect another.

Learners assume that a cluster behaves like those before it, so a silent change marks a fair answer wrong.
Like those in `advice.py`, this rule is a warning for authors and an error in our own files.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import NamedTuple

from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.blocks.questions import Question
from server.teaching.lessons.library import Library, scenes_of
from server.teaching.lessons.opening import open_place
from server.teaching.lessons.premises import shown_premise, text_above
from server.teaching.lessons.records import Lesson, Step


class Unseen(NamedTuple):
    """A setting that changes what a cluster does, but not how it looks. Both fields are patterns."""

    commands: str
    """The commands that make it matter."""
    words: str
    """The words that tell a learner of it."""


_CUT = "cut|partition"
_FAULT = f"kill|pause|{_CUT}"
SETTINGS = {
    "replication": Unseen(_FAULT, r"sync|majority|quorum|waits? for|at once|right away|as soon as|of the"),
    "failover": Unseen("kill A|kill leader", r"promot|automatic|elect|new `?leader|takes? over"),
    "quorum-check": Unseen(_CUT, r"step(s|ped)? down|quorum check"),
    "fencing": Unseen(_FAULT, r"\bterms?\b|fenc"),
    "pre-vote": Unseen(_CUT, r"pre-vote|asks for votes"),
    "idempotent-retries": Unseen("drop|delay", r"\bkeys?\b|keep track|same request"),
    "leader-reads": Unseen("read", r"lease|read index"),
    "session": Unseen("read", r"session|token"),
    "acks": Unseen(_FAULT, r"acks|waits? for"),
    "min.insync.replicas": Unseen(_FAULT, r"min\.insync\.replicas|at least"),
    "unclean.leader.election.enable": Unseen("kill", "unclean"),
    "synchronous_commit": Unseen("write", "synchronous_commit"),
    "synchronous_standby_names": Unseen("write", "synchronous|wait"),
    "rpl_semi_sync_source_enabled": Unseen(_FAULT, "semi-sync"),
}
_SET = re.compile(r"set (\S+) (\S+)")


def hidden_settings(library: Library, lesson: Lesson) -> Iterator[tuple[int, str]]:
    """Yield each setting that a prediction should mention and doesn't, with the prediction's line."""
    if not all(name in library.scenarios for name in scenes_of(lesson)):
        return
    runs: dict[str | None, list[dict[str, str]]] = {}
    for step in lesson.steps:
        for act in lesson.plan[step.id].acts:
            now = _settings(library, lesson, step, act)
            earlier = runs.setdefault(now.get("system"), [])
            for question in lesson.predictions(act.name) if act.kind == "run" else ():
                for name, setting in SETTINGS.items():
                    is_changed = any(each.get(name) != now.get(name) for each in earlier or [{}])
                    matters = any(re.match(setting.commands, line.text) for line in act.lines)
                    if is_changed and matters and not _mentions(lesson, question, setting):
                        says = "may decide the answer, and a learner can't know its value here"
                        cure = "Say what it is in the text above, and in any `premise`."
                        yield question.line, f"{question.id}: the setting `{name}` {says}. {cure}"
            earlier.append(now)


def _settings(library: Library, lesson: Lesson, step: Step, act: Act) -> dict[str, str]:
    """Return the settings that a run has been given by its end."""
    scenario = open_place(library.scenes, lesson, step, act.place).scenario
    commands = filter(None, (_SET.fullmatch(line.text) for line in (*scenario.script, *act.lines)))
    given = {name: str(value) for name, value in scenario.settings.items()}
    return given | {found[1]: found[2] for found in commands}


def _mentions(lesson: Lesson, question: Question, setting: Unseen) -> bool:
    """Return whether both the page and the wall tell of a setting."""
    step = next(each for each in lesson.steps if question in each.questions)
    premises = text_above(step, question), shown_premise(step, question)
    return all(re.search(setting.words, f"{text} {question.ask}", re.IGNORECASE) for text in premises)
