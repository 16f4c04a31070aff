"""The slides of one item: their order is known at once, and each is finished when it's asked for."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from itertools import groupby, pairwise
from typing import Any, Literal, NamedTuple, cast

from server.observers.language import parse_saved
from server.runs.playground.what_if import FAULTS, moment_before
from server.runs.run.scenario_writer import write_scenario
from server.runs.run.start import OWN, Start
from server.runs.sharing.links import SharedRun, scenario_of, write_link
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lectures.slides.histories import offer_history
from server.teaching.lectures.slides.recorder import ClipSpan, Part
from server.teaching.lectures.slides.schema import (
    Slide,
    SlideKind,
    SlideNote,
    SlidePicture,
    SlidePress,
    SlideRun,
    SlideSpeaker,
)
from server.teaching.lessons.blocks.declarations import Paper
from server.work import Work

SKIP = "Skip to the result"
MOMENT = "/moment/"
"""Joins the id of a run to the number of one of its key moments."""
AHEAD = 4
"""How many slides are prepared beyond the one shown."""
DETOUR_SHARE_MIN = 0.1
"""A wrong answer gets its own slides if at least this share of the hall chose it."""

_BLANK: dict[str, Any] = {
    "kicker": "", "title": "", "number": "", "html": "", "language": None, "question": None,
    "chosen": None, "answer": None, "picture": None, "link": None,
}  # fmt: skip


@dataclass(frozen=True, slots=True)
class Shot:
    """The part of a clip that a slide shows."""

    recipe: ClipRecipe
    part: Part
    look: Mapping[str, Any] = field(default_factory=dict)
    """Further fields of the slide's picture."""
    span: int = 0
    at_us: int | None = None
    """The moment of its runs at which it begins, if that's inside the span, as in a story."""
    begins_us: int = 0
    """The moment at which that story begins."""
    whole: Shot | None = None
    """The end of the run that it replays a part of."""

    @property
    def has_only_nodes(self) -> bool:
        """True if its look asks for no logs, and for nothing in their place."""
        focus = self.look.get("focus", {})
        has_chart = focus.get("gauge") in ("ring", "costs") or "chart:" in "".join(focus.get("targets", ()))
        has_more = any(map(self.look.get, ("marks", "below", "track", "is_space_time", "ends_in_space_time")))
        return focus.get("logs") == "none" and not has_chart and not has_more

    def at(self, part: Part, **look: Any) -> Shot:
        """Return another part of the same span."""
        return replace(self, part=part, look={**self.look, **look})


@dataclass(slots=True)
class Draft:
    """A slide before its runs have been played."""

    id: str
    kind: SlideKind
    press: str
    """The words for the press that leads here."""
    fields: dict[str, Any]
    """The fields of the slide that are known already."""
    shot: Shot | None = None
    measured: Callable[[Clips], Work[dict[str, Any]]] | None = None
    """Returns the fields that depend on a run. `right` and `notes` go to the speaker, and `refuted` has the
    options whose reasons the hall reads without a detour."""
    paper: Paper | None = None
    """`None` leaves it to its block. Without one, a result is an answer and the rest is text."""
    notes: Sequence[SlideNote] = ()
    detours: dict[int, list[Draft]] = field(default_factory=dict)
    """The slides that follow it only if the hall chose an option, by the option's number."""
    heading: str = ""
    """A line above it on paper, where a result has no kicker."""
    has_own_scene: bool = False
    """True for the result of a run that doesn't start from its step's picture."""
    told_by: Sequence[str] = ()
    """For a run: the ids of the slides that tell its story before it plays."""
    is_repeated: bool = False
    """True if the next slide has all its words. *Next* then passes over it, and only paper has it."""

    @property
    def step(self) -> str:
        """The id of its step."""
        return self.id.partition("/")[0]


class DeckStep(NamedTuple):
    """A step of a lesson, or a whole item that has no steps."""

    id: str
    title: str
    first: str
    """The id of its first slide."""


class Deck:
    """The slides of one item."""

    def __init__(
        self,
        clips: Clips,
        title: str,
        drafts: Sequence[Draft],
        step_titles: Mapping[str, str] | None = None,
        former_steps: Mapping[str, str] | None = None,
    ) -> None:
        """`former_steps` has the ids that steps had before they were renamed, each with the new one."""
        self.title = title
        self.printed = [draft.id for draft in drafts]
        """The slides of a handout."""
        repeated = [(draft, later) for draft, later in pairwise(drafts) if draft.is_repeated]
        drafts = [draft for draft in drafts if not draft.is_repeated]
        self.path = [draft.id for draft in drafts]
        """The slides that Next visits if nobody votes."""
        self.asking = [draft.id for draft in drafts if draft.kind == "ask"]
        self.first, self.last = self.path[0], self.path[-1]
        self._former_steps = former_steps or {}
        self._clips = clips
        self._drafts: dict[str, Draft] = {}
        self._next: dict[str, Draft | None] = {}
        self._back: dict[str, str | None] = {}
        self._link(drafts, None, None)
        for draft, later in repeated:  # A saved lecture or a link may still rest on one.
            self._link([draft], self._back[later.id], later)
        self._plays = {
            each.shot.recipe: each
            for each in reversed(self._drafts.values())
            if each.kind == "run" and each.shot
        }
        """The first slide that plays each clip."""
        self.ids = list(self._drafts)
        """All slides, with the detours."""
        self._tall_steps: set[str] = set()
        """The steps that show more than nodes, or follow or lead to one that does without a slide between."""
        for _, group in groupby(drafts, lambda draft: draft.shot is None):
            stretch = list(group)
            if any(each.shot and not each.shot.has_only_nodes for each in stretch):
                self._tall_steps |= {each.step for each in stretch}
        firsts = {draft.step: draft.id for draft in reversed(drafts)}
        self.steps = [
            DeckStep(step, (step_titles or {}).get(step, title), firsts[step])
            for step in dict.fromkeys(draft.step for draft in drafts)
        ]

    def _link(self, drafts: Sequence[Draft], back: str | None, then: Draft | None) -> None:
        for draft, later in zip(drafts, [*drafts[1:], then], strict=True):
            assert draft.id not in self._drafts, draft.id
            self._drafts[draft.id], self._next[draft.id], self._back[draft.id] = draft, later, back
            back = back if draft.kind == "run" else draft.id
            for detour in draft.detours.values():
                self._link(detour, back, later)

    def find(self, name: str) -> str:
        """Return the slide with this id or, failing that, the first one of its step or of the item."""
        if name.partition(MOMENT)[0] in self._drafts:
            return name
        if (stated := name.removesuffix("/run")) in self._drafts:  # A table has replaced a sentence's run.
            return stated
        step, firsts = name.partition("/")[0], {each.id: each.first for each in self.steps}
        return firsts.get(step) or firsts.get(self._former_steps.get(step, ""), self.first)

    @property
    def cover(self) -> str:
        """The slide that says most about the deck: its first vote, or else its first still picture."""

        def rank(draft: Draft) -> tuple[bool, bool]:
            is_vote = draft.kind == "ask" and bool(draft.fields["question"]["is_vote"])
            return is_vote, draft.shot is not None and draft.kind != "run"

        return max((self._drafts[name] for name in self.path), key=rank).id

    def has_own_scene(self, name: str) -> bool:
        """Return whether a slide is the result of a run that doesn't start from its step's picture."""
        return self._drafts[name].has_own_scene

    def heading(self, name: str) -> str:
        """Return the line that's printed above a slide, if it has one."""
        return self._drafts[name].heading

    def paper(self, name: str) -> Paper:
        """Return how a slide is printed."""
        draft = self._drafts[name]
        if draft.kind == "result" and draft.paper in (None, "question"):
            return "answer"
        return draft.paper or "text"

    def _draft(self, name: str) -> Draft:
        return self._drafts[self.find(name).partition(MOMENT)[0]]

    def run_around(self, name: str) -> Work[tuple[Draft, ClipSpan] | None]:
        """Return the run with key moments that a slide announces, plays or follows, if there is one."""
        draft = self._draft(name)
        for run in self._drafts.values():
            is_near = draft is run or draft is self._next[run.id] or draft.id in run.told_by
            # A sentence's run has that sentence for its words, and takes one press.
            if run.kind == "run" and run.shot and is_near and not run.id.startswith(f"{run.step}/say/"):
                span = _span((yield from self._clips.clip(run.shot.recipe)), run.shot)
                return (run, span) if span and span.moments else None
        return None

    def closing(self, name: str) -> Work[str]:
        """Return a sentence about the end of a lesson's run, for a result without words. It may be empty."""
        shot = self._draft(name).shot
        return str((yield from self._clips.clip(shot.recipe)).facts.get("closing", "")) if shot else ""

    def run_shown(self, name: str) -> Work[SharedRun | None]:
        """Return the run in a slide's picture, up to the moment shown."""
        shot = self._draft(name).shot
        if shot is None or (span := _span((yield from self._clips.clip(shot.recipe)), shot)) is None:
            return None
        return (span.first if shot.part == "before" else span.last)[0].run

    def playing_ms(self, name: str) -> Work[int]:
        """Return how long the whole run in a slide's picture plays."""
        shot = self._draft(name).shot
        span = shot and _span((yield from self._clips.clip(shot.recipe)), shot)
        return span.playing_ms if span else 0

    def slide(self, name: str) -> Work[Slide]:
        """Return a slide, playing the runs that it needs. If one fails, the speaker's notes say why."""
        draft = self._draft(name)
        crumb = "" if draft.fields.get("title") == self.title else self.title
        fields = {**_BLANK, "crumb": crumb, "id": draft.id, "kind": draft.kind, **draft.fields}
        notes, runs, sides = list(draft.notes), list[SlideRun](), list[str]()
        if (shot := draft.shot) is not None:
            clip = yield from self._clips.clip(shot.recipe)
            if clip.problem is not None:
                notes.insert(0, {"label": "Problem", "lines": [clip.problem]})
            if (span := _span(clip, shot)) is not None:
                picture = fields["picture"] = self._picture(shot, clip)
                if draft.step not in self._tall_steps:
                    picture["has_only_nodes"] = True
                if picture.get("is_space_time"):  # A page fetches several at once, so they must be ready.
                    yield from self._clips.file(picture["history"])
                if draft.kind == "result" or (shot.part == "after" and draft.kind != "ask"):
                    fields["link"] = address_of(span.last[0].run)
                if draft.kind in ("run", "result") and shot.recipe in self._plays and not _is_midway(draft):
                    runs = _runs(self._plays[shot.recipe], clip)
                sides = [side.title for side in span.last if side.title]
        if draft.measured is not None:
            fields |= yield from draft.measured(self._clips)
        right, later = fields.pop("right", []), self._next[draft.id]
        refuted = fields.pop("refuted", ())
        speaker: SlideSpeaker = {
            "notes": [*notes, *fields.pop("notes", [])],
            "right": right,
            "next": None if later is None else _press(later),
            "detours": {
                str(number): _press(detour[0])
                for number, detour in draft.detours.items()
                if draft.kind == "ask" or (right and number not in right)
                if number not in refuted or detour[0].kind == "run"
            },
            "back": self._back[draft.id],
            "runs": runs,
            "sides": sides,
            "endings": (yield from self._endings(shot.whole or shot)) if shot else [],
        }
        if within := self._question_within(draft):
            speaker["question_within"] = within
        return cast(Slide, {**fields, "ahead": self._ready_ahead(draft), "speaker": speaker})

    def _question_within(self, draft: Draft) -> Literal["step", "item", None]:
        """Return how near the next question is that the hall has no answer to. One that's open counts too."""
        if draft.kind == "ask":
            return "step"
        later = self._next[draft.id]
        while later is not None:
            if later.kind == "ask" or later.paper == "lines":
                return "step" if later.step == draft.step else "item"
            if later.kind == "result" and "question" in later.fields:
                return "step"
            later = self._next[later.id]
        return None

    def _picture(self, shot: Shot, clip: Clip) -> dict[str, Any]:
        span = clip.spans[shot.span]
        picture = {"kind": "cluster", "recording": span.parts[shot.part].key, **shot.look}
        if picture.pop("ends_in_space_time", False) and shot.part == "after":
            picture["is_space_time"] = True
        if picture.get("is_moment"):  # One time axis serves all moments, so nothing moves between them.
            last, from_us = clip.spans[-1], clip.spans[0].first[0].run.end_us
            picture["history"] = offer_history(
                self._clips, last.last[0].run, last.parts["after"].key, from_us
            )
        elif picture["kind"] == "cluster":
            sides, end = (span.first, "before") if shot.part == "before" else (span.last, "after")
            picture["history"] = offer_history(self._clips, sides[0].run, span.parts[cast(Part, end)].key)
            if shot.part == "after" and ("marks" in shot.look or "ends_in_space_time" in shot.look):
                picture["played_us"] = span.first[0].run.end_us
        return picture

    def _endings(self, shot: Shot) -> Work[list[SlidePicture]]:
        """Return a still of the end of each run that a "what if" can copy."""
        clip = yield from self._clips.clip(shot.recipe)
        if (span := _span(clip, shot)) is None:
            return []
        if "is_moment" in shot.look:
            shot = replace(self._plays[shot.recipe].shot or shot, span=len(clip.spans) - 1)
        is_slider = "track" in shot.look or "found" in clip.facts
        if shot.look.get("kind", "cluster") == "cluster" and not is_slider:
            return [cast(SlidePicture, self._picture(shot.at("after"), clip))]
        endings, key = list[SlidePicture](), span.parts[shot.part].key
        for _, run, names in span.last:
            # A history that begins after the last event is a still.
            still = offer_history(self._clips, run, key, run.end_us + 1, dict(names))
            history = offer_history(self._clips, run, key)
            endings.append({"kind": "cluster", "is_plain": True, "recording": still, "history": history})
        return endings

    def prepare(self, name: str) -> Work[None]:
        """Play the runs of the slides that come after one, detours last."""
        draft = self._draft(name)
        coming = list(self._coming(draft))
        detours = [detour[0] for each in (draft, *coming[:1]) for detour in each.detours.values()]
        for each in (*coming, *detours):
            yield from self.slide(each.id)

    def live(self, name: str, side: int = 0) -> Work[tuple[Start, int] | None]:
        """Return the start of a "what if" on a slide, and the moment at which it waits.

        That's just before the slide's fault. Until the hall has seen the fault, it's the moment shown: a
        later one could give the result away. `side` picks one of several runs. Returns `None` if the slide
        shows none. Raises `CommandRefused`."""
        shot = self._draft(name).shot
        shot = shot and (shot.whole or shot)
        clip = None if shot is None else (yield from self._clips.clip(shot.recipe))
        if shot is None or clip is None or (span := _span(clip, shot)) is None:
            return None
        _, run, names = (clip.spans[-1] if "is_moment" in shot.look else span).last[side]
        given, from_us = _before_fault(shot, clip, side)
        file = write_scenario(scenario_of(run, self.title))
        opening_us = clip.premise_start[1] if clip.premise_start else clip.spans[0].first[side].run.end_us
        what_if = [given, from_us, min(from_us, shot.begins_us or opening_us)]
        key = yield from self._key(self._draft(name))
        start = Start(scenario=OWN, file=file, client_names=dict(names), what_if=what_if, what_if_key=key)
        return start, from_us

    def _key(self, draft: Draft) -> Work[str | None]:
        """Return the last key of a slide's run or, if it has none yet, that of a run on the next slides."""
        for shot in (each.shot for each in (draft, *self._coming(draft)) if each.shot is not None):
            spans = (yield from self._clips.clip(shot.recipe)).spans
            for command in reversed(spans[-1].last[0].run.commands) if spans else ():
                if key := getattr(parse_saved(command.text), "key", None):
                    return str(key)
        return None

    def _coming(self, draft: Draft) -> Iterator[Draft]:
        for _ in range(AHEAD):
            if (later := self._next[draft.id]) is None:
                return
            yield (draft := later)

    def _ready_ahead(self, draft: Draft) -> list[str]:
        """Return the recordings of the next slides, as far as they've been made."""
        keys = []
        for shot in (each.shot for each in self._coming(draft) if each.shot is not None):
            if (clip := self._clips.ready(shot.recipe)) is not None and clip.spans:
                picture = self._picture(shot, clip)
                keys.append(picture["recording"])
                if picture.get("is_space_time"):
                    keys.append(picture["history"])
        return list(dict.fromkeys(keys))


def _span(clip: Clip | None, shot: Shot) -> ClipSpan | None:
    return clip.spans[shot.span] if clip is not None and clip.spans else None


def _is_midway(draft: Draft) -> bool:
    """Return whether a slide is a key moment before the end. A link to its whole run would give that away."""
    return draft.shot is not None and "is_moment" in draft.shot.look and draft.paper == "nothing"


def _before_fault(shot: Shot, clip: Clip, side: int) -> tuple[int, int]:
    """Return how many commands come before a "what if", and its first moment.

    The slide's fault is the first one of its span or, failing that, the latest of the spans before."""
    span = clip.spans[shot.span]
    opening, first, commands = (
        clip.spans[0].first[side].run,
        span.first[side].run,
        span.last[side].run.commands,
    )
    begin, own, from_us = len(opening.commands), len(first.commands), first.end_us
    seen = len(commands) if shot.part == "after" else begin
    if clip.premise_start is not None:  # The hall has seen the premise, so its faults count too.
        begin = clip.premise_start[0]
    if shot.at_us is not None:  # A story is one span, and a slide shows a part of it.
        from_us = shot.begins_us
        begin = own = sum(each.at_us < from_us for each in commands)
        seen = sum(each.at_us < shot.at_us for each in commands)
    faults = [at for at in range(begin, seen) if isinstance(parse_saved(commands[at].text), FAULTS)]
    # The last moments, or a run that continues another, may have no command to do differently.
    if not faults and ("is_moment" in shot.look or (clip.premise_start and own == len(commands))):
        faults = list(range(begin, seen))
    given = own
    if faults:
        given = next((at for at in faults if at >= own), faults[-1])
        from_us = commands[given].at_us
        given = next(at for at in range(begin, given + 1) if commands[at].at_us == from_us)
    if given < len(commands):
        from_us = min(from_us, moment_before(commands[given].at_us, commands[given].after))
    return given, max(from_us, commands[given - 1].at_us if given else 0)


def _press(draft: Draft) -> SlidePress:
    return {"to": draft.id, "says": draft.press}


def _runs(play: Draft, clip: Clip) -> list[SlideRun]:
    """Return a clip's whole runs, named after the slide that plays them."""
    fields = play.fields
    title = ": ".join(filter(None, (fields.get("kicker"), fields["title"])))
    if "question" in fields and "chosen" in fields:
        title += f" {fields['question']['options'][fields['chosen'] - 1]}"
    return [
        {"id": f"{play.id}/{place}", "title": side.title or title, "link": address_of(side.run)}
        for place, side in enumerate(clip.spans[-1].last)
    ]


def address_of(run: SharedRun) -> str | None:
    """Return the address that opens a run in the playground, or `None` if it has too many commands."""
    with suppress(CommandRefused):
        return f"/play?{write_link(run)}"
    return None


def public(slide: Slide) -> Slide:
    """Return a slide as the wall and the phones may get it."""
    return cast(Slide, {name: value for name, value in slide.items() if name != "speaker"})


def following(slide: Slide, counts: Sequence[int] = ()) -> SlidePress | None:
    """Return the next press, given the votes for each option of the slide's question.

    It leads to the most common wrong answer, if that's common enough. Returns `None` on the last slide."""
    speaker = slide["speaker"]
    votes = {
        str(number): count for number, count in enumerate(counts, 1) if str(number) in speaker["detours"]
    }
    chosen = max(votes, key=votes.__getitem__, default=None)
    if chosen is None or not votes[chosen] or votes[chosen] < DETOUR_SHARE_MIN * sum(counts):
        return speaker["next"]
    return speaker["detours"][chosen]
