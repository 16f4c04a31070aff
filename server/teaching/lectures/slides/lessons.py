"""Lays out the steps of a lesson or an interview question as slides, block by block. It plays no run."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Sequence
from functools import partial
from typing import Any

from server.teaching.lectures.slides import prose
from server.teaching.lectures.slides.clips import ClipRecipe, Clips
from server.teaching.lectures.slides.deck import SKIP, Draft, Shot
from server.teaching.lectures.slides.drags import drag_drafts
from server.teaching.lectures.slides.lesson_runs import LessonRuns
from server.teaching.lectures.slides.questions import Asked, why_not
from server.teaching.lectures.slides.schema import SlideNote, SlideQuestion
from server.teaching.lessons.blocks.block import Block
from server.teaching.lessons.blocks.declarations import Paper
from server.teaching.lessons.blocks.drag import Drag
from server.teaching.lessons.blocks.focus import SPACE_TIME
from server.teaching.lessons.blocks.questions import Option, Question
from server.teaching.lessons.blocks.sentences import Sentence
from server.teaching.lessons.blocks.texts import Explain
from server.teaching.lessons.library import Library
from server.teaching.lessons.premises import shown_premise
from server.teaching.lessons.records import Lesson, Step
from server.work import Work

DISCUSS = "Explain it to your neighbour."


class LessonLayout:
    """The slides of some steps of a lesson. It's the `Wall` that their blocks get."""

    def __init__(self, library: Library, lesson: Lesson, steps: Sequence[Step]) -> None:
        self.drafts: list[Draft] = []
        self.lesson = lesson
        self._runs = LessonRuns(library, lesson)
        self._images = library.images
        self._played: dict[str, Shot] = {}
        """The stages that have been shown, each with its end."""
        self._open: list[Asked] = []
        """The questions that wait for a run."""
        self._held: list[Explain] = []
        """The explanations that wait for one of those questions."""
        # To a hall that sees only some steps, the lesson's title means nothing, or gives an answer away.
        crumb = lesson.title if len(steps) == len(lesson.steps) else ""
        for place, step in enumerate(steps):
            first = len(self.drafts)
            self._begin(step)
            self._lay_out(steps[place + 1 :])
            for draft in self.drafts[first:]:
                for each in (draft, *(each for detour in draft.detours.values() for each in detour)):
                    each.fields |= {"crumb": crumb, "language": lesson.language}
                    each.notes = [*self._notes, *self._later_notes]

    def _begin(self, step: Step) -> None:
        lesson, self.step = self.lesson, step
        self._notes: list[SlideNote] = []
        self._later_notes: list[SlideNote] = []
        """The notes of blocks that are mainly for learners."""
        is_plain = lesson.is_plain or lesson.kind == "interview"
        self._look: dict[str, Any] = {"is_plain": is_plain, "topics": lesson.topics[step.id]}
        for block in step.blocks:
            self._look |= block.look
        wishes = {block.is_about_cluster for block in step.blocks}
        does_without = lesson.kind != "lesson" or (lesson.is_plain and False in wishes)
        look = {**self._look, "is_asked": any(each.is_prediction for each in step.questions)}
        look["ends_in_space_time"] = False  # Nothing has run yet.
        shot = Shot(self._runs.opening(step), "after", look)
        self._shot = None if does_without and True not in wishes else shot

    def _lay_out(self, later: Sequence[Step]) -> None:
        lesson, step, first = self.lesson, self.step, len(self.drafts)
        if self._heading != step.title and not step.begins_with_prose:
            self.poster("question", "Show the question", title=self._heading)
        for block in step.blocks:
            self._block, own = block, len(self.drafts)
            block.slides(self)
            for draft in self.drafts[own:]:
                draft.paper = draft.paper or block.paper
        coming = {act.stage for each in later for act in lesson.plan[each.id].acts}
        for asked in list(self._open):  # No vote is left without its result.
            for stage in asked.stages.keys() - coming - self._played.keys() if asked in self._open else ():
                self.play(stage, "Run it", "", asked.question.ask)
        if step is lesson.steps[-1]:
            self._closing()
        if len(self.drafts) == first:
            self._add("title", "words", f"Show “{step.title}”", self._shot, title=self._heading, html="")

    @property
    def _heading(self) -> str:
        lesson = self.lesson
        return lesson.question if lesson.question and self.step is lesson.steps[0] else self.step.title

    def _add(self, name: str, kind: Any, press: str, shot: Shot | None = None, **fields: Any) -> Draft:
        self.drafts.append(Draft(f"{self.step.id}/{name}", kind, press, fields, shot))
        return self.drafts[-1]

    def _name(self, block: Block) -> str:
        """Return a name for a block without an id: its kind and its number in the step."""
        step = next(each for each in self.lesson.steps if block in each.blocks)
        number = [each for each in step.blocks if each.block == block.block].index(block) + 1
        return f"{block.block}/{number}" if step is self.step else f"{block.block}/{step.id}/{number}"

    def _closing(self) -> None:
        lesson = self.lesson
        if lesson.paragraph and not lesson.keep:
            title = lesson.question or lesson.title
            self.words("end", "Show the whole answer", plain=lesson.paragraph, has_picture=False, title=title)
        else:
            self.poster("end", "Show the takeaway", kicker=lesson.title, title=lesson.keep or lesson.goal)

    # --- words ---

    def words(
        self, name: str = "", press: str = "", *, markdown: str = "", plain: str = "",
        points: Iterable[str] = (), has_picture: bool = True, paper: Paper | None = None, **fields: str,
    ) -> None:  # fmt: skip
        """Add a text, on as many slides as it needs."""
        shot = self._shot if has_picture and not prose.fills_slide(markdown) else None
        space, name = prose.space_beside(shot), name or self._name(self._block)
        pages = prose.pages(markdown, space) + prose.paragraphs(plain, space) + prose.listing(points, space)
        for number, html in enumerate(pages, 1):
            own, says = (name, press) if number == 1 else (f"{name}.{number}", "Show more")
            words = {"title": self._heading, "html": self._images.placed(html, is_named=True), **fields}
            self._add(own, "words", says or f"Show “{self._heading}”", shot, **words).paper = paper

    def poster(self, name: str, press: str, **fields: str) -> None:
        """Add a slide in large type."""
        html = self._images.placed(fields.pop("html", ""), is_named=True)
        self._add(name, "poster", press, None, html=html, **fields)

    def goal(self, label: str, clauses: Sequence[str]) -> None:
        """Add a task's goal. A single clause can't fill a slide, so it joins the text above it."""
        last = self.drafts[-1] if self.drafts else None
        if len(clauses) == 1 and last and last.id.startswith(f"{self.step.id}/prose/"):
            last.fields["html"] += prose.with_lead(f"{label}:", clauses[0])
            last.paper = self._block.paper
        else:
            self.words("goal", "Show the goal", points=clauses, kicker=label)

    def whiteboard(self, point_count: int) -> None:
        """Add the picture to redraw, one point at a time. The text above it stays on all its slides."""
        has_text = bool(self.drafts) and self.drafts[-1].id.startswith(f"{self.step.id}/prose/")
        html = self.drafts.pop().fields["html"] if has_text else ""
        for number in range(1, point_count + 1):
            shot = Shot(self._runs.opening(self.step), "after", self._look | {"callouts_shown": number})
            name = "whiteboard" if number == point_count else f"whiteboard/{number}"
            draft = self._add(name, "words", f"Draw point {number}", shot, title=self._heading, html=html)
            draft.paper = None if number == point_count else "nothing"

    def note(self, label: str, lines: list[str]) -> None:
        """Add a note for the presenter."""
        notes = self._notes if self._block.is_for_presenter else self._later_notes
        notes.append({"label": label, "lines": lines})

    # --- questions and their runs ---

    def ask(self, question: Question) -> None:
        """Add a question."""
        stages = question.stages
        recipes = {stage: self._runs.stage(stage) for stage in stages}
        asked = Asked(question, recipes, shown_premise(self.step, question))
        self._open.append(asked)
        if not question.is_observation:
            shot = self._shot
            is_to_come = stages and stages[0] not in self._played and not self._is_follow_up(question)
            is_to_come = is_to_come and not any(each.continues for each in self.step.experiments)
            if is_to_come and self.lesson.plan[self.step.id].act(stages[0]):
                shot = Shot(asked.stages[stages[0]], "before", self._look)
            self._pass_over(asked.premise)
            self.drafts.append(asked.asking(self.step.id, shot))
        self._answer()

    def _pass_over(self, premise: str) -> None:
        """Let *Next* pass over the step's text if the question that follows has it all as its premise."""
        last = self.drafts[-1] if self.drafts else None
        if last and last.id == f"{self.step.id}/prose/1":
            last.is_repeated = re.sub(r"</p>\s*<p>", " ", last.fields["html"]) == prose.paragraph(premise)

    def _is_follow_up(self, question: Question) -> bool:
        """Return whether a question repeats the premise of one whose run is already on the wall."""
        played = [each for each in self.step.questions if self._played.keys() & each.stages]
        return bool(question.premise) and any(each.premise == question.premise for each in played)

    def play(self, stage: str, press: str, kicker: str, title: str = "") -> None:
        shot = Shot(self._runs.stage(stage), "playing", self._look)
        self._shot = self._played[stage] = shot.at("after")
        name, title = stage.replace(":", "/"), title or self.step.title
        own = [each for each in self.drafts if each.step == self.step.id]
        run = self._add(name, "run", press, shot, title=title, kicker=kicker)
        if own and own[0].id.endswith("/poster") and {each.kind for each in own[1:]} == {"words"}:
            run.told_by = [each.id for each in own[1:]]
        asked = next((each for each in self._due() if not each.question.is_observation), None)
        if asked is None:
            result = self._add(f"{name}/result", "result", SKIP, self._shot, title=title, kicker=kicker)
            if (experiment := self.lesson.experiment(stage.removeprefix("run:"))) and experiment.says:
                result.fields["html"] = prose.paragraph(experiment.says)
            result.has_own_scene = self.lesson.act(stage)[1].place is not None
        else:
            run.fields |= {"title": asked.question.ask, "kicker": "", "question": asked.shown}
            run.measured = asked.for_speaker
        self._answer()

    def _due(self) -> list[Asked]:
        """Return the open questions whose runs have all been shown, predictions first."""
        due = [each for each in self._open if each.stages.keys() <= self._played.keys()]
        return sorted(due, key=lambda each: each.question.is_observation)

    def _answer(self) -> None:
        for asked in self._due():
            self._open.remove(asked)
            question, step = asked.question, self.step
            shot = self._played[next(iter(asked.stages))] if asked.stages else self._shot
            if question.is_observation:
                self.drafts.append(asked.asking(step.id, shot))
            press = SKIP if self.drafts[-1].kind == "run" else "Show the answer"
            is_explained = any(question.id in each.after for each in (*step.explains, *self._held))
            is_explained |= step.reflection is not None
            self.drafts += asked.results(
                step.id, shot, press, partial(self._disproof, question), is_explained=is_explained
            )
        self._explain()

    def _disproof(self, question: Question, option: Option) -> Shot | None:
        recipe = self._runs.refutation(self.step, question, option)
        whole = self._played.get(question.stages[0]) if option.replay and question.stages else None
        return None if recipe is None else Shot(recipe, "playing", self._look, whole=whole)

    def explain(self, explain: Explain) -> None:
        """Add an explanation, now or once its questions are answered."""
        self._held.append(explain)
        self._explain()

    def _explain(self) -> None:
        """Add the explanations that no longer give anything away."""
        waiting = {each.question.id for each in self._open}
        for explain in [each for each in self._held if waiting.isdisjoint(each.after)]:
            self._held.remove(explain)
            pages = prose.pages(explain.text, prose.space_beside(self._shot))
            last = self.drafts[-1] if self.drafts else None
            is_bare = last is not None and last.id.endswith("/result") and "html" not in last.fields
            is_bare &= not prose.fills_slide(explain.text)
            if last and is_bare and last.step == self.step.id and len(pages) == 1 and not explain.reveal_if:
                last.fields["html"] = pages[0]
            else:
                name, kicker = self._name(explain), self._meant_for(explain)
                self.words(name, "Explain it", markdown=explain.text, paper=explain.paper, kicker=kicker)

    def discuss(self, ask: str, answer: str) -> None:
        """Add an open question and its answer. A vote's result asks it, before any of its detours explain."""
        last = self.drafts[-1] if self.drafts else None
        if last and last.id.startswith(f"{self.step.id}/answer/") and last.kind == "result" and last.measured:
            last.measured = partial(_with_words, last.measured, prose.with_lead(ask, DISCUSS))
        else:
            html = prose.paragraph(DISCUSS)
            self._add("discuss", "words", "Ask why", self._shot, title=ask, html=html).paper = "nothing"
        first = len(self.drafts)
        self.words("", "Show our answer", plain=answer, title=ask, kicker="Our answer")
        for more in self.drafts[first + 1 :]:
            more.paper = "answer"

    def _meant_for(self, explain: Explain) -> str:
        questions = ((self.lesson.question_named(name), option) for name, option in explain.reveal_if)
        options = (question.option(name) for question, name in questions if question is not None)
        said = " or ".join(f"“{option.text}”" for option in options if option is not None)
        return said and f"If you said {said}"

    # --- sentences ---

    def sentence(
        self, item: Sentence, press: str, kicker: str, *, has_marks: bool, heading: str = ""
    ) -> None:
        if item.table:
            html = prose.paragraph(item.say) + prose.table(item.table[1:], header=item.table[0])
            self._add(f"say/{item.id}", "words", press, title=kicker, html=html)
            return
        look = {**self._look, "marks": list(item.marks)} if has_marks else self._look
        if item.picture == SPACE_TIME:
            look = {**look, "ends_in_space_time": True} | (
                {"operation": item.operation} if item.operation else {}
            )
        elif item.picture:
            look = {**look, "below": item.picture}
        shot = Shot(self._runs.stage(item.act.stage), "playing", look)
        self._add(f"say/{item.id}/run", "run", press, shot, kicker=kicker, title=item.say)
        result = self._add(f"say/{item.id}", "result", SKIP, shot.at("after"), kicker=kicker, title=item.say)
        result.measured, result.heading = partial(_measured_sentence, shot.recipe), heading

    def drag(self, drag: Drag) -> None:
        """Add a slider's slides."""
        self._pass_over(shown_premise(self.step, drag))
        self.drafts += drag_drafts(self._runs, self.step, drag, self._look)

    def choices(self, ask: str, items: Sequence[Sentence], *, has_right_answer: bool) -> None:
        """Add a vote on runs. The first one that solves follows it, and the others are detours."""
        is_first = all(each.id != f"{self.step.id}/try" for each in self.drafts)
        name = "try" if is_first else f"try.{items[0].id}"
        options, premise = [item.say for item in items], shown_premise(self.step, self._block)
        question = SlideQuestion(
            id=f"{self.step.id}.{name}", ask=ask, premise=premise, options=options, is_vote=True
        )
        solving = [number for number, item in enumerate(items, 1) if item.solves]
        right = solving if has_right_answer else []
        fields: dict[str, Any] = {"title": ask, "question": question, "right": right}
        vote = self._add(name, "ask", "Ask the question", self._shot, **fields)
        for number, item in enumerate(items, 1):
            is_real = item.solves and not has_right_answer
            says = f"*This is what really happened.* {item.why}" if is_real else item.why or ""
            says = f"*The best choice.* {says}" if item.is_best else says
            vote.detours[number] = self._choice(item, says, {**fields, "chosen": number})
        self.drafts += (drafts := vote.detours.pop(solving[0]))
        why, result = [item.why or "" for item in items], drafts[1]
        result.fields |= {"answer": {"right": right, "why": why}, "notes": why_not(why, right)}
        self._shot = result.shot
        if not has_right_answer:
            runs = [(item, self._runs.stage(item.act.stage)) for item in items]
            costs = self._add(f"{name}/costs", "result", "Compare the costs", title="What each choice costs")
            costs.measured = partial(_measured_costs, runs)

    def _choice(self, item: Sentence, says: str, fields: dict[str, Any]) -> list[Draft]:
        """Return the run of a choice, its result, and any slides that its explanation needs."""
        name, recipe = f"{self.step.id}/try/{item.id}", self._runs.stage(item.act.stage)
        shot, measured = Shot(recipe, "playing", self._look), partial(_measured_try, recipe, item)
        run = Draft(f"{name}/run", "run", f"Try {fields['chosen']}: {item.say}", fields, shot)
        drafts = [run, result := Draft(name, "result", SKIP, dict(fields), shot.at("after"), measured)]
        if len(says) <= prose.BESIDE_OPTIONS_MAX:
            result.fields["html"] = prose.paragraph(says)
            return drafts
        for page, html in enumerate(prose.paragraphs(says, prose.WITH_PICTURE), 1):
            told = {"title": item.say, "html": html}
            drafts.append(
                Draft(f"{name}/why/{page}", "words", "Explain it", told, result.shot, paper="answer")
            )
        return drafts


def _with_words(
    measured: Callable[[Clips], Work[dict[str, Any]]], html: str, clips: Clips
) -> Work[dict[str, Any]]:
    return {**(yield from measured(clips)), "html": html}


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
        labels = ["*the best choice*"] * item.is_best + ["*what really happened*"] * item.solves
        choice = f"{item.say} ({', and '.join(labels)})" if labels else item.say
        rows.append((choice, found["says"] if found is not None and found["held"] else ""))
    return {"html": prose.table(rows)}
