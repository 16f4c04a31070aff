"""The slides of a question: asking it, its result, and why each wrong answer fails."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import partial
from typing import Any

from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import ClipRecipe, Clips
from server.teaching.lectures.slides.deck import SKIP, Draft, Shot
from server.teaching.lectures.slides.prose import BESIDE_OPTIONS_MAX, paragraph
from server.teaching.lectures.slides.schema import SlideNote, SlideQuestion
from server.teaching.lessons import results
from server.teaching.lessons.blocks.questions import Option, Question
from server.work import Work

NO_MATCH = "This run matches none of the answers."


@dataclass(frozen=True, slots=True)
class Asked:
    """A question, with the runs that answer it."""

    question: Question
    stages: Mapping[str, ClipRecipe]
    """By stage, as `Measure` names them. Each clip has the values by question under `measured`."""
    premise: str = ""

    @property
    def shown(self) -> SlideQuestion:
        """The question as the hall sees it."""
        question = self.question
        options = [option.text for option in question.options]
        return {
            "id": question.id,
            "ask": question.ask,
            "premise": self.premise,
            "options": options,
            "is_vote": question.choice == "one",
        }

    def asking(self, step: str, shot: Shot | None) -> Draft:
        """Return the slide that asks it."""
        fields = {"title": self.question.ask, "question": self.shown}
        return Draft(
            f"{step}/ask/{self.question.id}", "ask", "Ask the question", fields, shot, self.for_speaker
        )

    def results(
        self,
        step: str,
        shot: Shot | None,
        press: str,
        disproof: Callable[[Option], Shot | None],
        *,
        is_explained: bool = False,
    ) -> list[Draft]:
        """Return the slide with its answer, and any that its explanation needs.

        `disproof` returns the run that refutes an option, if there is one. With `is_explained`, the
        author's own explanation follows."""
        question, name = self.question, f"{step}/answer/{self.question.id}"
        proved = shot.at(shot.part, proof=question.proof) if shot and question.proof else shot
        answered = partial(self._answered, is_explained=is_explained)
        result = Draft(
            name, "result", press, {"title": question.ask, "question": self.shown}, proved, answered
        )
        for number, option in enumerate(question.options if question.choice == "one" else (), 1):
            own = disproof(option)
            if option.id != question.answer and (own is not None or option.why):
                result.detours[number] = self._refutation(step, option, own or proved)
        return [result, *self._explanation(name, proved, is_explained)]

    @property
    def _likely(self) -> list[int]:
        """The numbers of the right options, as far as that's known without a run. In doubt, the wordiest."""
        question = self.question
        numbers = [
            number
            for number, each in enumerate(question.options, 1)
            if each.id == question.answer or (question.measure and not each.misconception)
        ]
        return (
            sorted(numbers, key=lambda each: len(self._why([each])))[-1:]
            if question.choice == "one"
            else numbers
        )

    def _why(self, numbers: Sequence[int]) -> str:
        return " ".join(filter(None, (self.question.options[number - 1].why for number in numbers)))

    def _beside_options(self, right: Sequence[int]) -> tuple[str, list[int]]:
        """Return the right answer's reason or, if it has only a measured sentence, one against another.

        Also return the options that this refutes."""
        question = self.question
        if len(self._why(self._likely)) > BESIDE_OPTIONS_MAX:
            return "", []
        if self._why(right) or not (right and question.measure and question.measure.means):
            return self._why(right), []
        against = (
            (f"Why not option {number}? {each.why}", [number])
            for number, each in enumerate(question.options, 1)
            if each.why and number not in right
        )
        return next((each for each in against if len(each[0]) <= BESIDE_OPTIONS_MAX), ("", []))

    def _lists_wrong(self, is_explained: bool) -> bool:
        """Return whether nothing explains the right answer, so the reasons against the others follow it."""
        measure = self.question.measure
        return not (is_explained or self._why(self._likely) or (measure and measure.means))

    def _explanation(self, name: str, shot: Shot | None, is_explained: bool) -> list[Draft]:
        """Return slides for an explanation that's too long for the result's or, if the right answer has
        none at all, for the reasons against the others."""
        question, likely = self.question, self._likely
        space = prose.space_beside(shot)

        def pages(right: Sequence[int]) -> list[str]:
            if len(self._why(likely)) > BESIDE_OPTIONS_MAX:
                return prose.paragraphs(self._why(right), space)
            if not self._lists_wrong(is_explained):
                return []
            wrong = (each for number, each in enumerate(question.options, 1) if number not in right)
            return prose.listing(
                (f"Not “{each.text.rstrip('.')}”: {each.why}" for each in wrong if each.why), space
            )

        def page(place: int, clips: Clips) -> Work[dict[str, Any]]:
            found = pages((yield from self._answered(clips))["right"])
            return {"html": "".join(found[place : place + 1 if place + 1 < count else None])}

        def draft(place: int) -> Draft:
            own, fields = f"{name}/why/{place + 1}", {"title": question.ask}
            return Draft(own, "words", "Explain it", fields, shot, partial(page, place), paper="answer")

        count = len(pages(likely))
        return [draft(place) for place in range(count)]

    def _refutation(self, step: str, option: Option, shot: Shot | None) -> list[Draft]:
        """Return the slides that show why an option is wrong: a still, after a run if `shot` plays."""
        number = self.question.options.index(option) + 1
        name, press = f"{step}/why-not/{self.question.id}.{option.id}", f"Show why it isn't {number}"
        fields = {"title": f"Why it isn't “{option.text.rstrip('.')}”", "chosen": number}
        told = {**fields, "html": paragraph(option.why)}
        if shot is None or shot.part != "playing":
            return [Draft(name, "words", press, told, shot)]
        return [
            Draft(f"{name}/run", "run", press, fields, shot),
            Draft(name, "result", SKIP, told, shot.at("after")),
        ]

    def for_speaker(self, clips: Clips) -> Work[dict[str, Any]]:
        """Return what the speaker knows before the hall does."""
        fields = yield from self._answered(clips)
        coming: list[SlideNote] = [{"label": "Result", "lines": [fields["title"]]}] if self.stages else []
        return {"right": fields["right"], "notes": coming}

    def _answered(self, clips: Clips, is_explained: bool = False) -> Work[dict[str, Any]]:
        question, fields = self.question, {}
        correct = [question.answer]
        if question.measure is not None:
            values: dict[str, Any] = {}
            for recipe in self.stages.values():
                values |= (yield from clips.clip(recipe)).facts.get("measured", {}).get(question.id, {})
            measured = {question.id: {stage: values[stage] for stage in self.stages if stage in values}}
            is_known = results.is_measured(question, measured)
            correct = list(results.matched(question, measured)) if is_known else []
            says = is_known and (results.detail(question, measured) or results.happened(question, measured))
            fields = {"kicker": "What happened", "title": says or NO_MATCH}
        numbers = {option.id: number for number, option in enumerate(question.options, 1)}
        right = [numbers[name] for name in correct if name in numbers]
        why = [option.why or "" for option in question.options]
        reason, refuted = self._beside_options(right)
        return {
            **fields,
            "html": paragraph(reason),
            "refuted": numbers.values() if self._lists_wrong(is_explained) else refuted,
            "answer": {"right": right, "why": why},
            "right": right,
            "notes": why_not(why, right),
        }


def why_not(why: Sequence[str], right: Sequence[int]) -> list[SlideNote]:
    """Return the speaker's note on why the other options are wrong, or on each if none is right."""
    lines = [f"{number}: {text}" for number, text in enumerate(why, 1) if text and number not in right]
    return [{"label": "Why not" if right else "Each choice", "lines": lines}] if lines else []
