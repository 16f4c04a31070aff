"""The slides of one item: their order is known at once, and each is finished when it's asked for."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from typing import Any, NamedTuple, cast

from server.cluster.commands import CommandRefused
from server.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.lectures.slides.recorder import Part, Segment, Work
from server.lectures.slides.schema import Slide, SlideKind, SlideNote, SlidePress, SlideSpeaker
from server.run.scenario import write_scenario
from server.run.start import OWN, Start
from server.sharing.links import SharedRun, scenario_of, write_link

SKIP = "Skip to the result"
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
    segment: int = 0

    def at(self, part: Part, **look: Any) -> Shot:
        """Return another part of the same segment."""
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
    """Returns the fields that depend on a run. `right` and `notes` go to the speaker."""
    notes: Sequence[SlideNote] = ()
    detours: dict[int, list[Draft]] = field(default_factory=dict)
    """The slides that follow it only if the hall chose an option, by the option's number."""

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
        self.path = [draft.id for draft in drafts]
        """The slides that Next visits if nobody votes."""
        self.first, self.last = self.path[0], self.path[-1]
        self._former_steps = former_steps or {}
        self._clips = clips
        self._drafts: dict[str, Draft] = {}
        self._next: dict[str, Draft | None] = {}
        self._back: dict[str, str | None] = {}
        self._link(drafts, None, None)
        self.ids = list(self._drafts)
        """All slides, with the detours."""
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
        if name in self._drafts:
            return name
        step, firsts = name.partition("/")[0], {each.id: each.first for each in self.steps}
        return firsts.get(step) or firsts.get(self._former_steps.get(step, ""), self.first)

    def slide(self, name: str) -> Work[Slide]:
        """Return a slide, playing the runs that it needs. If one fails, the speaker's notes say why."""
        draft = self._drafts[self.find(name)]
        crumb = "" if draft.fields.get("title") == self.title else self.title
        fields = {**_BLANK, "crumb": crumb, "id": draft.id, "kind": draft.kind, **draft.fields}
        notes = list(draft.notes)
        if (shot := draft.shot) is not None:
            clip = yield from self._clips.clip(shot.recipe)
            if clip.problem is not None:
                notes.insert(0, {"label": "Problem", "lines": [clip.problem]})
            if (segment := _segment(clip, shot)) is not None:
                fields["picture"] = {
                    "kind": "cluster",
                    "recording": segment.parts[shot.part].key,
                    **shot.look,
                }
                fields["link"] = (
                    _address(segment.runs.get("after"))
                    if shot.part == "after" and draft.kind != "ask"
                    else None
                )
        if draft.measured is not None:
            fields |= yield from draft.measured(self._clips)
        right, later = fields.pop("right", []), self._next[draft.id]
        speaker: SlideSpeaker = {
            "notes": [*notes, *fields.pop("notes", [])],
            "right": right,
            "next": None if later is None else _press(later),
            "detours": {
                str(number): _press(detour[0])
                for number, detour in draft.detours.items()
                if draft.kind == "ask" or (right and number not in right)
            },
            "back": self._back[draft.id],
        }
        return cast(Slide, {**fields, "ahead": self._ready_ahead(draft), "speaker": speaker})

    def prepare(self, name: str) -> Work[None]:
        """Play the runs of the slides that come after one, detours last."""
        draft = self._drafts[self.find(name)]
        coming = list(self._coming(draft))
        detours = [detour[0] for each in (draft, *coming[:1]) for detour in each.detours.values()]
        for each in (*coming, *detours):
            yield from self.slide(each.id)

    def live(self, name: str) -> Work[tuple[Start, int] | None]:
        """Return the start of a slide's run for a room, and the moment that the slide shows.

        For a run that's playing, that's its beginning: its end would give the result away.
        Returns `None` if the slide shows no single run. Raises `CommandRefused`."""
        shot = self._drafts[self.find(name)].shot
        segment = None if shot is None else _segment((yield from self._clips.clip(shot.recipe)), shot)
        if shot is None or segment is None or not segment.runs:
            return None
        run = segment.runs["before" if shot.part == "playing" else shot.part]
        return Start(scenario=OWN, file=write_scenario(scenario_of(run, self.title))), run.end_us

    def _coming(self, draft: Draft) -> Iterator[Draft]:
        for _ in range(AHEAD):
            if (later := self._next[draft.id]) is None:
                return
            yield (draft := later)

    def _ready_ahead(self, draft: Draft) -> list[str]:
        """Return the recordings of the next slides, as far as they've been made."""
        keys = []
        for shot in (each.shot for each in self._coming(draft) if each.shot is not None):
            if (segment := _segment(self._clips.ready(shot.recipe), shot)) is not None:
                keys.append(segment.parts[shot.part].key)
        return list(dict.fromkeys(keys))


def _segment(clip: Clip | None, shot: Shot) -> Segment | None:
    return clip.segments[shot.segment] if clip is not None and clip.segments else None


def _press(draft: Draft) -> SlidePress:
    return {"to": draft.id, "says": draft.press}


def _address(run: SharedRun | None) -> str | None:
    with suppress(CommandRefused):  # It has too many commands for a link.
        return None if run is None else f"/play?{write_link(run)}"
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
