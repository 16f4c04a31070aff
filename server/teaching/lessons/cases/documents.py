"""Builds the JSON of a case that pages get: everything that doesn't depend on a design."""

from __future__ import annotations

from server.simulator.cluster.commands import PlaceInRegion
from server.teaching.lessons.cases.records import STAGES, Choice, DesignCase, Skill
from server.teaching.lessons.cases.schema import CaseChoice, CaseDocument, CaseSkill
from server.teaching.lessons.documents import FOLDERS
from server.teaching.lessons.library import Library

QUESTIONS_MAX = 6
"""How many facts a candidate may ask for."""


def document(library: Library, case: DesignCase) -> CaseDocument:
    """Return a case for its page."""
    share = case.minutes / sum(minutes for _, minutes in STAGES.values())
    return {
        "id": case.id,
        "number": case.number,
        "rev": case.rev,
        "title": case.title,
        "minutes": case.minutes,
        "about": case.about,
        "revision": case.revision,
        "opening": case.opening,
        "first_turn": case.first_turn,
        "has_today": case.today is not None,
        "stages": [
            {"id": name, "title": title, "minutes": max(1, round(minutes * share))}
            for name, (title, minutes) in STAGES.items()
        ],
        "questions_max": QUESTIONS_MAX,
        "facts": [
            {
                "id": each.id, "ask": each.ask, "say": each.say, "big": each.big, "small": each.small,
                "missed": each.missed,
            }
            for each in case.facts
        ],
        "choices": [_choice(each) for each in case.choices],
        "estimate": {"ask": case.estimate.ask, "label": case.estimate.result.label},
        "break": {"ask": case.break_ask, "hint": case.break_hint, "before": case.break_before},
        "skills": [_skill(library, each) for each in case.skills],
    }  # fmt: skip


def _choice(choice: Choice) -> CaseChoice:
    commands = (line.action for option in choice.options.values() for line in option.script)
    return {
        "id": choice.id,
        "ask": choice.ask,
        "needs": choice.needs,
        "unasked": choice.unasked,
        "default": choice.default,
        "why": choice.why,
        "is_placement": any(isinstance(each, PlaceInRegion) for each in commands),
        "options": [{"id": each.id, "text": each.text} for each in choice.options.values()],
    }


def _skill(library: Library, skill: Skill) -> CaseSkill:
    known = {each.id: each for each in library.everything()}
    found = [known[name] for name, _ in skill.practise if name in known]
    return {
        "id": skill.id,
        "name": skill.name,
        "stage": skill.stage,
        "practise": [
            {
                "kind": each.kind, "title": each.title, "minutes": each.minutes,
                "path": f"{FOLDERS[each.kind]}/{each.id}",
            }
            for each in found
        ],
    }  # fmt: skip
