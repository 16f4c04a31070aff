"""Lays out the steps of a lesson or an interview question as slides, block by block. It plays no run."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import asdict
from functools import partial
from typing import Any

from server.lectures.slides import prose
from server.lectures.slides.clips import ClipRecipe, Clips
from server.lectures.slides.deck import SKIP, Draft, Shot
from server.lectures.slides.lesson_runs import LessonRuns
from server.lectures.slides.questions import Asked, why_not
from server.lectures.slides.schema import SlideFocus, SlideNote, SlideQuestion
from server.lessons.blocks.block import Block
from server.lessons.blocks.decision import Decision
from server.lessons.blocks.focus import Focus
from server.lessons.blocks.follow_ups import FollowUps
from server.lessons.blocks.note import Note
from server.lessons.blocks.poster import Poster
from server.lessons.blocks.questions import Option, Question
from server.lessons.blocks.report import Report
from server.lessons.blocks.rubric import Rubric
from server.lessons.blocks.run import Experiment
from server.lessons.blocks.sentences import Sentence, Sentences
from server.lessons.blocks.task import Task
from server.lessons.blocks.texts import Explain, Prose, Written
from server.lessons.blocks.track import Track
from server.lessons.blocks.tries import Tries
from server.lessons.blocks.your_system import YourSystem
from server.lessons.library import Library
from server.lessons.records import Lesson, Step
from server.work import Work

NOTE_LABELS = {
    "say": "Say",
    "ask": "Ask",
    "watch_for": "Watch for",
    "if_low": "If few are right",
    "if_high": "If most are right",
}


class LessonLayout:
    """The slides of some steps of a lesson."""

    def __init__(self, library: Library, lesson: Lesson, steps: Sequence[Step]) -> None:
        self.drafts: list[Draft] = []
        self._lesson = lesson
        self._runs = LessonRuns(library, lesson)
        self._played: dict[str, Shot] = {}
        """The stages that have been shown, each with its end."""
        self._open: list[Asked] = []
        """The questions that wait for a run."""
        self._held: list[Explain] = []
        """The explanations that wait for one of those questions."""
        for place, step in enumerate(steps):
            first = len(self.drafts)
            self._step, self._look = step, _look(lesson, step)
            opening = {**self._look, "is_asked": any(block.block == "predict" for block in step.blocks)}
            self._shot = (
                Shot(self._runs.opening(step), "after", opening) if _has_picture(lesson, step) else None
            )
            self._lay_out(steps[place + 1 :])
            crumb = f"{lesson.title} · {place + 1} of {len(steps)}" if len(steps) > 1 else lesson.title
            for draft in self.drafts[first:]:
                for each in (draft, *(each for detour in draft.detours.values() for each in detour)):
                    each.fields |= {"crumb": crumb, "language": lesson.language}
                    each.notes = _notes(step)

    def _lay_out(self, later: Sequence[Step]) -> None:
        lesson, step, first = self._lesson, self._step, len(self.drafts)
        if self._heading != step.title and not isinstance(next(iter(step.blocks), None), Prose):
            self._add("question", "poster", "Show the question", title=self._heading)
        for block in step.blocks:
            self._block(block)
        coming = {stage for each in later for stage in _stages(each)}
        for asked in list(self._open):  # No vote is left without its result.
            for stage in asked.stages.keys() - coming - self._played.keys() if asked in self._open else ():
                self._stage(stage, asked.question.ask, "Run it")
        if step is lesson.steps[-1]:
            self._closing()
        if len(self.drafts) == first:
            self._words("title", [""], f"Show “{step.title}”")

    @property
    def _heading(self) -> str:
        lesson = self._lesson
        return lesson.question if lesson.question and self._step is lesson.steps[0] else self._step.title

    @property
    def _space(self) -> prose.Space:
        return prose.WITHOUT_PICTURE if self._shot is None else prose.WITH_PICTURE

    def _add(self, name: str, kind: Any, press: str, shot: Shot | None = None, **fields: Any) -> Draft:
        self.drafts.append(Draft(f"{self._step.id}/{name}", kind, press, fields, shot))
        return self.drafts[-1]

    def _words(self, name: str, pages: Sequence[str], press: str, **fields: str) -> None:
        for number, html in enumerate(pages, 1):
            own, says = (name, press) if number == 1 else (f"{name}.{number}", "Show more")
            self._add(own, "words", says, self._shot, **{"title": self._heading, "html": html, **fields})

    def _name(self, block: Block) -> str:
        """Return a name for a block without an id: its kind and its number in the step."""
        step = next(each for each in self._lesson.steps if block in each.blocks)
        number = [each for each in step.blocks if each.block == block.block].index(block) + 1
        return f"{block.block}/{number}" if step is self._step else f"{block.block}/{step.id}/{number}"

    def _block(self, block: Block) -> None:
        match block:
            case Poster():
                self._poster(block)
            case Explain():
                self._held.append(block)
                self._explain()
            case Report():
                self._report(block)
            case Written():
                self._words(
                    self._name(block), prose.pages(block.text, self._space), f"Show “{self._heading}”"
                )
            case Question():
                self._question(block)
            case Experiment():
                press = f"Run it: {block.text}" if block.text else "Run it"
                self._stage(f"run:{block.id}", self._step.title, press, block.text or "")
            case Task():
                self._task(block)
            case Tries():
                self._tries(block)
            case Sentences():
                self._sentences(block)
            case FollowUps():
                self._follow_ups(block)
            case Rubric():
                pages = prose.listing((point["text"] for point in block.points), self._space)
                self._words("rubric", pages, "Show the checklist", title="Score yourself")

    def _poster(self, poster: Poster) -> None:
        text = poster.text or (self._lesson.keep if self._step is not self._lesson.steps[-1] else None)
        if text:
            words = {"kicker": poster.title or "", "title": text, "html": poster.html}
            self._add("poster", "poster", "Show the opening line", None, **words)

    def _report(self, report: Report) -> None:
        shot, self._shot = self._shot, None
        pages = prose.pages(f"{report.text}\n\n{report.title}: <{report.url}>", self._space)
        self._words("report", pages, "Say what was simplified", title="What we simplified")
        self._shot = shot

    def _closing(self) -> None:
        lesson, self._shot = self._lesson, None
        if lesson.paragraph and not lesson.keep:
            pages = prose.paragraphs(lesson.paragraph, self._space)
            self._words("end", pages, "Show the whole answer", title=lesson.question or lesson.title)
        else:
            self._add(
                "end", "poster", "Show the takeaway", kicker=lesson.title, title=lesson.keep or lesson.goal
            )

    # --- questions and their runs ---

    def _question(self, question: Question) -> None:
        measure = question.measure
        stages = [] if measure is None else [each for each in (measure.stage, measure.versus) if each]
        asked = Asked(question, {stage: self._runs.stage(stage) for stage in stages})
        self._open.append(asked)
        if question.block != "observe":
            shot = self._shot
            if stages and stages[0] in set(_stages(self._step)) - self._played.keys():
                shot = Shot(asked.stages[stages[0]], "before", self._look)
            self.drafts.append(asked.asking(self._step.id, shot))
        self._answer()

    def _stage(self, stage: str, title: str, press: str, kicker: str = "") -> None:
        """Add the run of an experiment or a solution, then its result and the answers that it gives."""
        shot = Shot(self._runs.stage(stage), "playing", self._look)
        self._shot = self._played[stage] = shot.at("after")
        name = stage.replace(":", "/")
        run = self._add(name, "run", press, shot, title=title, kicker=kicker)
        asked = next((each for each in self._due() if each.question.block != "observe"), None)
        if asked is None:
            self._add(f"{name}/result", "result", SKIP, self._shot, title=title, kicker=kicker)
        else:
            run.fields |= {"title": asked.question.ask, "kicker": "", "question": asked.shown}
            run.measured = asked.for_speaker
        self._answer()

    def _due(self) -> list[Asked]:
        """Return the open questions whose runs have all been shown, predictions first."""
        due = [each for each in self._open if each.stages.keys() <= self._played.keys()]
        return sorted(due, key=lambda each: each.question.block == "observe")

    def _answer(self) -> None:
        for asked in self._due():
            self._open.remove(asked)
            question, step = asked.question, self._step
            shot = self._played[next(iter(asked.stages))] if asked.stages else self._shot
            if question.block == "observe":
                self.drafts.append(asked.asking(step.id, shot))
            press = SKIP if self.drafts[-1].kind == "run" else "Show the answer"
            is_explained = any(question.id in each.after for each in (*step.explains, *self._held))
            self.drafts += asked.results(
                step.id, shot, press, partial(self._disproof, question), is_explained=is_explained
            )
        self._explain()

    def _disproof(self, question: Question, option: Option) -> Shot | None:
        recipe = self._runs.refutation(self._step, question, option)
        return None if recipe is None else Shot(recipe, "playing", self._look)

    def _explain(self) -> None:
        """Add the explanations that no longer give anything away."""
        waiting = {each.question.id for each in self._open}
        for explain in [each for each in self._held if waiting.isdisjoint(each.after)]:
            self._held.remove(explain)
            pages = prose.pages(explain.text, self._space)
            last = self.drafts[-1] if self.drafts else None
            is_bare = last is not None and last.id.endswith("/result") and "html" not in last.fields
            if last and is_bare and last.step == self._step.id and len(pages) == 1 and not explain.reveal_if:
                last.fields["html"] = pages[0]
            else:
                self._words(self._name(explain), pages, "Explain it", kicker=self._meant_for(explain))

    def _meant_for(self, explain: Explain) -> str:
        questions = ((self._lesson.question_named(name), option) for name, option in explain.reveal_if)
        options = (question.option(name) for question, name in questions if question is not None)
        said = " or ".join(f"“{option.text}”" for option in options if option is not None)
        return said and f"If you said {said}"

    def _task(self, task: Task) -> None:
        kicker = "The goal: any one of these" if task.need == "any" and len(task.goal) > 1 else "The goal"
        pages = prose.listing((clause.text for clause in task.goal), self._space)
        self._words("goal", pages, "Show the goal", kicker=kicker)
        if task.solution:
            self._stage(f"do:{self._step.id}", self._step.title, "Play the solution", "One solution")

    # --- sentences ---

    def _sentences(self, block: Sentences) -> None:
        title = block.ask if isinstance(block, YourSystem) else self._step.title
        for number, item in enumerate(block.items, 1):
            look = {**self._look, "marks": list(item.marks)} if type(block) is Sentences else self._look
            look = {**look, "below": item.picture} if item.picture else look
            shot = Shot(self._runs.sentence(self._step, item), "playing", look)
            count = f"{number} of {len(block.items)}"
            fields = {"kicker": f"{title} · {count}", "title": item.say}
            self._add(f"say/{item.id}/run", "run", f"Play sentence {count}", shot, **fields)
            result = self._add(f"say/{item.id}", "result", SKIP, shot.at("after"), **fields)
            result.measured = partial(_measured_sentence, shot.recipe)

    def _tries(self, block: Tries) -> None:
        options = [item.say for item in block.items]
        name = f"try.{block.items[0].id}" if block is not _first_try(self._step) else "try"
        question: SlideQuestion = {
            "id": f"{self._step.id}.{name}", "ask": block.ask, "options": options, "is_vote": True,
        }  # fmt: skip
        solving = [number for number, item in enumerate(block.items, 1) if item.solves]
        is_decision = isinstance(block, Decision)
        right = [] if is_decision else solving
        ask = self._add(
            name, "ask", "Ask the question", self._shot, title=block.ask, question=question, right=right
        )
        for number, item in enumerate(block.items, 1):
            shot = Shot(self._runs.sentence(self._step, item), "playing", self._look)
            fields = {"title": block.ask, "question": question, "chosen": number, "right": right}
            own = f"{self._step.id}/try/{item.id}"
            measured = partial(_measured_try, shot.recipe, item)
            run = Draft(f"{own}/run", "run", f"Try {number}: {item.say}", fields, shot)
            result = Draft(own, "result", SKIP, dict(fields), shot.at("after"), measured)
            drafts = [run, result]
            says = f"*This is what really happened.* {item.why}" if is_decision and item.solves else item.why
            if len(says or "") <= prose.BESIDE_OPTIONS_MAX:
                result.fields["html"] = prose.paragraph(says)
            else:
                for page, html in enumerate(prose.paragraphs(says or "", prose.WITH_PICTURE), 1):
                    told = {"title": item.say, "html": html}
                    drafts.append(Draft(f"{own}/why/{page}", "words", "Explain it", told, result.shot))
            if number != solving[0]:
                ask.detours[number] = drafts
                continue
            why = [each.why or "" for each in block.items]
            result.fields |= {"answer": {"right": right, "why": why}, "notes": why_not(why, right)}
            self.drafts += drafts
            self._shot = result.shot
        if is_decision:
            runs = [(item, self._runs.sentence(self._step, item)) for item in block.items]
            costs = self._add(f"{name}/costs", "result", "Compare the costs", title="What each choice costs")
            costs.measured = partial(_measured_costs, runs)

    def _follow_ups(self, block: FollowUps) -> None:
        shot, self._shot = self._shot, None
        for number, pair in enumerate(block.questions, 1):
            fields = {"kicker": f"Follow-up {number} of {len(block.questions)}", "title": pair["ask"]}
            self._add(f"follow-up/{number}", "poster", f"Ask follow-up {number}", None, **fields)
            pages = prose.paragraphs(pair["answer"], self._space)
            self._words(f"follow-up/{number}/answer", pages, "Show a strong answer", **fields)
        self._shot = shot


def _measured_sentence(recipe: ClipRecipe, clips: Clips) -> Work[dict[str, Any]]:
    found = (yield from clips.clip(recipe)).facts.get("sentence")
    if found is None or not found["held"]:
        return {"html": prose.paragraph("This run didn't confirm it.")}
    return {"number": found["number"] or "", "html": prose.paragraph(found["says"])}


def _measured_try(recipe: ClipRecipe, item: Sentence, clips: Clips) -> Work[dict[str, Any]]:
    found = (yield from clips.clip(recipe)).facts.get("sentence")
    if found is None or not found["held"]:
        return {"html": prose.paragraph("This run didn't go as the lesson expects.")}
    title = found["says"] if item.measured else item.say
    return {"kicker": "What happened", "title": title}


def _measured_costs(runs: Sequence[tuple[Sentence, ClipRecipe]], clips: Clips) -> Work[dict[str, Any]]:
    rows = []
    for item, recipe in runs:
        found = (yield from clips.clip(recipe)).facts.get("sentence")
        choice = f"{item.say} (*what really happened*)" if item.solves else item.say
        rows.append((choice, found["says"] if found is not None and found["held"] else ""))
    return {"html": prose.table(rows)}


def _first_try(step: Step) -> Block:
    return next(block for block in step.blocks if isinstance(block, Tries))


def _stages(step: Step) -> list[str]:
    solved = [f"do:{step.id}"] if step.task is not None and step.task.solution else []
    return [*solved, *(f"run:{each.id}" for each in step.experiments)]


def _has_picture(lesson: Lesson, step: Step) -> bool:
    """Return whether a step's words are about its cluster."""
    kinds = {block.block for block in step.blocks}
    if kinds & {"scene", "focus", "run", "do", "try", "decide", "predict", "observe"}:
        return True
    return lesson.kind == "lesson" and not (lesson.is_plain and kinds & {"poster", "quiz"})


def _look(lesson: Lesson, step: Step) -> dict[str, Any]:
    look: dict[str, Any] = {"is_plain": lesson.is_plain, "topics": [*lesson.needs, *lesson.concepts]}
    for focus in (block for block in step.blocks if isinstance(block, Focus)):
        fields = {name: value for name, value in asdict(focus).items() if name in SlideFocus.__annotations__}
        look["focus"] = {**fields, "targets": list(focus.targets)}
    return look


def _notes(step: Step) -> list[SlideNote]:
    notes: list[SlideNote] = [
        {
            "label": label,
            "lines": [beat.strip() for beat in block.texts[name].split("[beat]") if beat.strip()],
        }
        for block in step.blocks
        if isinstance(block, Note)
        for name, label in NOTE_LABELS.items()
        if name in block.texts
    ]
    # A track is for going through at one's own pace, which a hall can't.
    offers = [block.text for block in step.blocks if isinstance(block, Track)]
    return [*notes, {"label": "For home, in the lesson", "lines": offers}] if offers else notes
