"""No button does more than it says: where a crash comes with a cut, the words and the picture have the cut.

A cut drops the copies that are on their way, and a crash alone doesn't. A learner who isn't told can't repeat
the run by hand. Only the presence of the words is checked here, not their sense."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from server.runs.run.scenario import ScriptLine
from server.simulator.cluster.commands import Command, Cut, Heal, Kill, Partition
from server.teaching.lessons.blocks.sentences import Answers, Sentences
from server.teaching.lessons.blocks.texts import Prose
from server.teaching.lessons.records import Step
from server.teaching.rooms.catalogue import ours

LIBRARY = ours().library
CUT = re.compile(r"cut (\w+ )?off|\blinks?\b|network|cables?\b|\bsplits?\b|the cut\b|(can't|reaches no) ")
CRASH = re.compile(r"power|crash|\bdies?\b|\bkill|\bswitch \w+ off", re.IGNORECASE)


class Played(NamedTuple):
    name: str
    unseen: Sequence[ScriptLine]
    shown: Sequence[ScriptLine]
    words: str
    label: str = ""


def in_step(name: str, step: Step) -> Iterator[Played]:
    """Yield each script of a step. A sentence of an answer has its screen to itself."""
    prose = " ".join(
        [each.text for each in step.blocks if isinstance(each, Prose)] + [each.ask for each in step.questions]
    )
    for run in step.experiments:
        yield Played(f"{name}/{run.id}", (), run.script, f"{prose} {run.text}", run.text or "")
    for block in (each for each in step.blocks if isinstance(each, Sentences)):
        shared = f"{prose} {block.ask}" if isinstance(block, Answers) else ""
        for item in block.items:
            words = " ".join([shared, item.say, item.measured, *(line.caption for line in item.script)])
            yield Played(f"{name}/{item.id}", item.before, item.script, words)


def in_lessons() -> Iterator[Played]:
    for lesson in LIBRARY.everything():
        for step in lesson.steps:
            yield from in_step(f"{lesson.id}/{step.id}", step)


def in_scenes() -> Iterator[Played]:
    """Yield each scene, and each system's run of a story."""
    for name, story in LIBRARY.stories.items():
        yield from (Played(name, (), each.scenario.script, story.about) for each in story.panels)
    for name, scene in LIBRARY.scenarios.items():
        yield Played(name, (), scene.script, f"{scene.title} {scene.about}", scene.title)


def kills_while_cut(played: Played) -> bool:
    is_cut = False
    for place, line in enumerate([*played.unseen, *played.shown]):
        if isinstance(line.action, Cut | Partition | Heal):
            is_cut = not isinstance(line.action, Heal)
        elif isinstance(line.action, Kill) and is_cut and place >= len(played.unseen):
            return True
    return False


def at_once(played: Played, *kinds: type[Command] | tuple[type[Command], ...]) -> bool:
    """Return whether commands of all these kinds are shown with no wait between them."""
    together: list[Command] = []
    for line in played.shown:
        if isinstance(line.action, Command):
            together.append(line.action)
        elif line.text.startswith("wait"):
            together = []
        if all(any(isinstance(each, kind) for each in together) for kind in kinds):
            return True
    return False


def test_a_crash_that_comes_with_a_cut_says_so() -> None:
    crashes = list(filter(kills_while_cut, [*in_lessons(), *in_scenes()]))
    assert len(crashes) > 20
    assert [each.name for each in crashes if not CUT.search(each.words)] == []


def test_a_label_that_names_a_crash_names_the_cut_that_it_makes() -> None:
    both = [each for each in [*in_lessons(), *in_scenes()] if at_once(each, (Cut, Partition), Kill)]
    assert [each.name for each in both if CRASH.search(each.label) and not CUT.search(each.label)] == []


def test_no_lesson_heals_a_cut_before_it_can_be_drawn() -> None:
    assert [each.name for each in in_lessons() if at_once(each, (Cut, Partition), Kill, Heal)] == []
