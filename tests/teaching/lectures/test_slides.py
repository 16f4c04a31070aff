"""Lessons, scenarios, comparisons and stories become slides that a clicker alone gets through."""

from __future__ import annotations

import gzip
import json
import re
from collections.abc import Generator
from itertools import pairwise
from pathlib import Path

import pytest

from server.runs.run.comparison import AnyRun
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing.exchange import check_link, open_link
from server.runs.sharing.links import read_link
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides import Deck, Decks, Item, Slide, prose, public, recorder
from server.teaching.lectures.slides.clips import Clip, ClipRecipe, Clips
from server.teaching.lessons.blocks.declarations import Act
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.requests import start_of
from server.teaching.rooms.catalogue import Catalogue, ours
from server.work import finish
from tests.support import small_lesson, tiers
from tests.support.slides import end_of, pressed_through, recording_of
from tests.support.web_client import browser_of
from tests.support.wire_types import misfits

LESSON = Item("lesson", "small")
TRY = """
## fix: Fix it
```try
ask: "Which one waits?"
do: [ "write z 1", "wait until last_write.ok" ]
options:
  - { id: async, text: Async, set: { replication: async }, expect: "lag(B) == 1", why: "Nobody waits." }
  - { id: sync, text: Sync, set: { replication: sync }, expect: "lag(B) == 0", why: "A waits.", solves: true,
      measured: "{acknowledged} {write|writes} waited." }
```
```note
say: "[beat] First. [beat] Second."
```
"""
SCENARIO = """\
title: A crash
about: The second write is lost.
settings: { replication: async }
script: [write x 1, wait 2s, cut A B, cut A C, write x 2, wait 1s, STOP kill A, wait until leader != none]
"""
BET = """\
predict:
  ask: How many are lost?
  measure: { probe: lost }
  options:
    - { id: none, text: None, match: x == 0, why: Only A had it. }
    - { id: one, text: One, match: x == 1 }
"""


def small(path: Path, text: str = small_lesson.SMALL + TRY, item: Item = LESSON) -> tuple[Decks, Deck]:
    """Return the decks of a folder with one lesson, and an item's deck."""
    decks = Decks(Catalogue(small_lesson.library(path, text)))
    return decks, finish(decks.deck(item))


def shipped(item: Item) -> tuple[Decks, list[Slide]]:
    """Return the slides that Next visits in an item that needs only our own files."""
    decks = Decks(ours())
    return decks, pressed_through(finish(decks.deck(item)))


def test_next_alone_reaches_every_result_and_explanation(tmp_path: Path) -> None:
    """Without a vote, each run is played and each question answered."""
    _, deck = small(tmp_path)
    slides = {slide["id"]: slide for slide in pressed_through(deck)}
    assert list(slides) == deck.path == [
        "look/prose/1", "look/goal", "look/do/look", "look/do/look/result",
        "bet/ask/bet", "bet/run/bet", "bet/answer/bet", "bet/explain/1",
        "bet/ask/later", "bet/answer/later",
        "again/run/apart", "again/run/apart/result", "again/ask/seen", "again/answer/seen",
        "fix/try", "fix/try/sync/run", "fix/try/sync", "fix/end",
    ]  # fmt: skip
    assert slides["bet/answer/bet"]["answer"] == {"right": [1], "why": ["", "It must travel."]}
    assert "You saw it." in slides["bet/answer/later"]["html"]
    assert slides["again/answer/seen"]["title"] == "1"
    assert slides["fix/try/sync"]["title"] == "`1` write waited."
    assert slides["fix/try"]["speaker"]["notes"] == [{"label": "Say", "lines": ["First.", "Second."]}]
    assert [fault for slide in slides.values() for fault in misfits(slide, Slide)] == []


def test_the_right_answer_is_what_the_run_measured(tmp_path: Path) -> None:
    """If the run ends later, the other option is right, although the author calls it a misconception."""
    text = small_lesson.SMALL.replace(
        'within 5s", "expect lag(B) == 1" ]\n```\n\n', 'within 5s", "wait 3s" ]\n```\n\n'
    )
    _, deck = small(tmp_path, text)
    assert finish(deck.slide("bet/ask/bet"))["speaker"]["right"] == [2]


def test_a_prediction_without_an_explanation_says_why_the_others_are_wrong(tmp_path: Path) -> None:
    """The hall hears the reasons that learners only get for their own wrong answer."""
    _, deck = small(tmp_path, small_lesson.SMALL.replace("```explain\ntext: A **copy** is late.\n```", ""))
    assert "It must travel." in finish(deck.slide(deck.path[deck.path.index("bet/answer/bet") + 1]))["html"]


def test_a_measured_sentence_comes_with_a_reason(tmp_path: Path) -> None:
    """If the right option has none, the result gives one against a wrong option."""
    _, deck = small(tmp_path, small_lesson.SMALL.replace('lag(C)" }', 'lag(C)", means: "{x} have it." }'))
    result = finish(deck.slide("bet/answer/bet"))
    assert (result["title"], result["html"]) == ("0 have it.", "<p>Why not option 2? It must travel.</p>")


@pytest.mark.parametrize("means", ["", ', means: "{x} have it."'])
def test_no_detour_only_repeats_a_reason(tmp_path: Path, means: str) -> None:
    text = re.sub(r"\n *show: .*", "", small_lesson.SMALL)
    text = text.replace("```explain\ntext: A **copy** is late.\n```", "")
    _, deck = small(tmp_path, text.replace('lag(C)" }', f'lag(C)"{means} }}'))
    assert "bet/why-not/bet.both/run" not in deck.ids
    assert sum("It must travel." in each["html"] for each in pressed_through(deck, {"bet": [0, 9]})) == 1


def test_some_steps_of_a_lesson_show_no_seams() -> None:
    """They don't name their lesson, and a goal of a few words gets no slide of its own."""
    deck = finish(Decks(ours()).deck(Item("lesson", "one-writer")))
    assert finish(deck.slide(deck.first))["crumb"] == deck.title
    for lesson in ours().library.lessons.values():
        for step in (each for each in lesson.steps if each.task and len(each.task.goal) == 1):
            deck = finish(Decks(ours()).deck(Item("lesson", lesson.id, steps=(step.id,))))
            assert f"{step.id}/goal" not in deck.ids
    slide = finish(deck.slide([each for each in deck.path if "/prose/" in each][-1]))
    assert (slide["crumb"], "The goal:" in slide["html"]) == ("", True)


def test_a_task_of_one_command_is_run_without_a_goal() -> None:
    deck = finish(Decks(ours()).deck(Item("lesson", "whole-pattern", steps=("one",))))
    assert "The goal" not in finish(deck.slide("one/prose/1"))["html"]
    assert finish(deck.slide("one/do/one"))["kicker"] == "Write a price"


def test_nothing_public_tells_the_answer_before_the_result(tmp_path: Path) -> None:
    """The question's slides have no answer, reason or link, and its picture has no future."""
    decks, deck = small(tmp_path)
    for slide in pressed_through(deck):
        if slide["kind"] in ("ask", "run"):
            assert not re.search(r"right|travel|waits\.|/play", json.dumps(public(slide)))
    assert recording_of(decks, finish(deck.slide("bet/ask/bet")))["steps"] == []


def test_a_common_wrong_answer_gets_a_detour(tmp_path: Path) -> None:
    """A wrong setting is played before the right one, and a wrong prediction refuted after the result."""
    _, deck = small(tmp_path)
    ids = [
        slide["id"] for slide in pressed_through(deck, {"bet": [5, 5], "fix.try": [1, 0], "later": [1, 99]})
    ]
    detours = ["bet/why-not/bet.both/run", "bet/why-not/bet.both", "fix/try/async/run", "fix/try/async"]
    assert [each for each in ids if each not in deck.path] == detours
    assert [each for each in ids if each in deck.path] == deck.path


def test_back_shows_results_and_never_a_run(tmp_path: Path) -> None:
    """Back visits every other slide of the path, and leaves a detour where it began."""
    _, deck = small(tmp_path)
    visited = [deck.last]
    while (back := finish(deck.slide(visited[-1]))["speaker"]["back"]) is not None:
        visited.append(back)
    assert visited[::-1] == [slide["id"] for slide in pressed_through(deck) if slide["kind"] != "run"]
    assert finish(deck.slide("bet/why-not/bet.both"))["speaker"]["back"] == "bet/answer/bet"


def test_a_slide_shows_the_learners_run(tmp_path: Path) -> None:
    """A recording starts at the question's picture, ends at the result's, and that's where a learner ends."""
    decks, deck = small(tmp_path)
    ask, run, result = (finish(deck.slide(f"bet/{part}/bet")) for part in ("ask", "run", "answer"))
    lesson = decks.library.find("small")
    play = LessonPlay(start_of(lesson, lesson.steps[1], {}), lesson, lesson.steps[1], decks.library)
    play.perform(Act("run", "bet", lesson.steps[1].experiments[0].script))
    recording = recording_of(decks, run)
    assert recording["state"] == recording_of(decks, ask)["state"]
    assert end_of(recording) == recording_of(decks, result)["state"] == json.loads(json.dumps(play.state))
    assert finish(check_link((result["link"] or "").partition("?")[2], 10_000)) is None
    # A "what if" in the middle of the run mustn't show how it ends.
    assert finish(deck.live(run["id"])) == finish(deck.live(ask["id"])) is not None


def test_a_second_question_on_one_premise_rests_on_the_first_result() -> None:
    decks = Decks(ours())
    slide = finish(finish(decks.deck(Item("lesson", "acks-all"))).slide("bet/ask/later"))
    operations = recording_of(decks, slide)["state"]["operations"].values()
    assert [each["outcome"] for each in operations] == ["pending", "ok"]


def test_playback_has_the_steps_speed_and_slows_down_for_captions(tmp_path: Path) -> None:
    """The step plays at half speed, and slower still while a caption is being read."""
    decks, deck = small(tmp_path)
    beats = recording_of(decks, finish(deck.slide("again/run/apart")))["beats"]
    rates = [
        (late["at_us"] - early["at_us"]) / 1000 / (late["position_ms"] - early["position_ms"])
        for early, late in pairwise(beats[:-1])
    ]
    assert max(rates) == pytest.approx(0.5, rel=0.02)
    assert 0 < min(rates) < 0.3


def test_a_still_has_the_past_of_a_lag_chart(tmp_path: Path) -> None:
    """The samples begin with the run, and show the followers falling behind and catching up."""
    decks, deck = small(
        tmp_path, small_lesson.SMALL.replace("Write something.", "```focus\ntargets: [chart:lag]\n```")
    )
    samples = recording_of(decks, finish(deck.slide("look/do/look/result")))["lag"]
    behind = [each["behind"].get("B", 0) for each in samples]
    assert (samples[0]["at_us"], behind[0], max(behind), behind[-1]) == (0, 0, 1, 0)


def test_a_question_gets_its_result_even_if_its_run_is_left_out(tmp_path: Path) -> None:
    """A lecture may show a prediction's step without the later one that has its experiment."""
    text = small_lesson.SMALL.replace("run: bet, probe", "run: apart, probe")
    _, deck = small(tmp_path, text, Item("lesson", "small", ("bet",)))
    assert deck.path[-3:] == ["bet/run/apart", "bet/answer/bet", "bet/explain/1"]


def test_a_position_survives_an_edit(tmp_path: Path) -> None:
    """A slide keeps its id when others are added. One that's gone leads to its step, or to the beginning."""
    _, deck = small(tmp_path, small_lesson.SMALL.replace("## bet:", "## new: New\nMore words.\n\n## bet:"))
    assert deck.find("bet/answer/bet") == "bet/answer/bet"
    assert deck.find("bet/answer/gone") == deck.find("bet") == "bet/ask/bet"
    assert deck.find("fix/try") == deck.first


def test_a_run_that_fails_is_the_speakers_to_know(tmp_path: Path) -> None:
    """The lecture goes on, and no option is called right."""
    _, deck = small(tmp_path, small_lesson.SMALL.replace('do: [ "write y 1"', 'do: [ "restart A"'))
    slides = {slide["id"]: slide for slide in pressed_through(deck)}
    assert slides["bet/ask/bet"]["speaker"]["notes"][0]["label"] == "Problem"
    assert slides["bet/answer/bet"]["speaker"]["right"] == []


def test_a_question_plays_each_sentence_then_asks_its_follow_ups(tmp_path: Path) -> None:
    """A sentence stays the same from its run to its result."""
    library = Library([small_lesson.folder(tmp_path, interview__01_ask=small_lesson.INTERVIEW)])
    slides = pressed_through(finish(Decks(Catalogue(library)).deck(Item("question", "ask"))))
    question = library.find("ask")
    said = [(slide["kind"], slide["title"]) for slide in slides if "/say/" in slide["id"]]
    assert said == [(kind, each.say) for each in question.said for kind in ("run", "result")] != []
    assert slides[0]["title"] == question.question
    assert question.follow_ups is not None
    assert [each["title"] for each in slides].count(question.follow_ups.questions[0]["ask"]) == 2


def test_a_sentence_with_a_table_is_one_slide_that_the_link_to_its_run_finds(tmp_path: Path) -> None:
    stated = '  - { id: sum, say: "It adds <up>.", table: [ [A, B], [1, "<2>"] ] }\n  - id: one'
    text = small_lesson.INTERVIEW.replace("  - id: one", stated)
    library = Library([small_lesson.folder(tmp_path, interview__01_ask=text)])
    deck = finish(Decks(Catalogue(library)).deck(Item("question", "ask")))
    (slide,) = (each for each in pressed_through(deck) if "/say/sum" in each["id"])
    assert slide["picture"] is None
    assert "It adds &lt;up&gt;.</p><table><thead><tr><th>A</th>" in slide["html"]
    assert "<td>1</td><td>&lt;2&gt;</td>" in slide["html"]
    assert deck.find(f"{slide['id']}/run") == slide["id"]


def test_a_translation_has_the_originals_answers() -> None:
    """Only the words differ."""
    decks = Decks(ours())
    english, german = (
        pressed_through(finish(decks.deck(Item("lesson", "one-writer", language=each))))
        for each in (None, "de")
    )
    assert english[0]["title"] != german[0]["title"]
    assert {slide["language"] for slide in german} == {"de"}
    assert [each["speaker"]["right"] for each in english if each["question"]] == [
        each["speaker"]["right"] for each in german if each["question"]
    ]


@pytest.mark.parametrize(
    "text",
    [
        "One *short and stressed* sentence with `x=1` & <b>more</b>. " * 30,
        "word " * 400,
        "".join(f"{number}. Item number {number} is here.\n" for number in range(1, 20)),
        "| a | b |\n|---|---|\n" + "| cell | `x=1` |\n" * 12,
        "```text\n" + "<line>\n" * 12 + "```\n\n> Quoted.",
    ],
)
def test_long_prose_is_split_without_losing_a_word(text: str) -> None:
    """Each page is whole markup within its space."""
    pages = prose.pages(text, prose.WITH_PICTURE)
    assert len(pages) > 2
    for page in pages:
        assert len(re.findall(r"<\w", page)) == page.count("</")
        assert len(re.sub(r"<.*?>|&\w+;", "", page)) <= 4 * 85
        assert len(re.findall("<li|<tr|&lt;line", page)) <= 4
    for word in ("stressed", "word", "Item", "cell", "line", "Quoted"):
        assert "".join(pages).count(word) == text.count(word)
    assert "<b>" not in "".join(pages)


# --- scenarios, comparisons and stories ---


def test_a_scenario_advances_by_moments_and_explains_last() -> None:
    """Each run begins where the one before it ended, and the last ends where the whole script does."""
    text = SCENARIO.replace("STOP", "")
    decks, slides = shipped(Item("scenario", text=text))
    runs = [recording_of(decks, slide) for slide in slides if slide["kind"] == "run"]
    whole = Run(scenario=read_scenario(text, ""))
    whole.play_script()
    assert len(runs) > 1
    assert all(end_of(early) == late["state"] for early, late in pairwise(runs))
    assert recording_of(decks, slides[-1])["state"] == json.loads(json.dumps(whole.state))
    assert ["second write" in slide["html"] for slide in slides] == [False] * (len(slides) - 1) + [True]


def test_a_scenario_asks_its_prediction_at_its_stop() -> None:
    """The lines before `stop` have been played when the hall is asked. Other readers skip both."""
    text = SCENARIO.replace("STOP", "stop,") + BET
    decks, (ask, run, result, _) = shipped(Item("scenario", text=text))
    assert (ask["kind"], run["kind"], ask["speaker"]["right"], result["title"]) == ("ask", "run", [2], "One")
    state = recording_of(decks, ask)["state"]
    assert (len(state["operations"]), state["nodes"]["A"]["state"]) == (2, "up")
    plain = read_scenario(SCENARIO.replace("STOP", ""), "")
    assert [line.text for line in read_scenario(text, "").script] == [line.text for line in plain.script]


def test_a_scenarios_failed_claim_is_the_speakers_to_know() -> None:
    """Its slides still show what the run did."""
    _, slides = shipped(Item("scenario", text="script: [write x 1, wait 2s, expect lost == 1]"))
    assert slides[0]["speaker"]["notes"] == [{"label": "Problem", "lines": ["This didn't hold: lost == 1"]}]


def test_a_comparison_ends_with_its_verdict() -> None:
    """A link's commands are played under each policy."""
    link = "/play?v=1&do=0:cut+A+B;0:cut+A+C;0:write+x+1;1000:kill+A;1500:heal&end=9000"
    decks, slides = shipped(Item("compare", text=f"{link}&runs=async,sync"))
    state = recording_of(decks, slides[-1])["state"]
    assert [each["lost"] for each in state["figures"].values()] == [1, 0]
    assert slides[-1]["title"] == state["verdict"]["headline"] != slides[0]["title"]
    runs = slides[-1]["speaker"]["runs"]
    assert ([run["title"] for run in runs], slides[-1]["link"]) == (["Async", "Sync"], runs[0]["link"])
    for run, lane in zip(runs, state["lanes"].values(), strict=True):
        assert replayed(run["link"]).state["operations"] == lane["operations"]


def replayed(link: str | None) -> AnyRun:
    """Return a link's run, at its end."""
    query = (link or "").partition("?")[2]
    run = ours().start_run(open_link(query)[0])
    run.advance(read_link(query).end_us)
    return run


def test_a_storys_what_if_starts_at_its_beginning_or_before_its_fault() -> None:
    """It has none of the commands that are still to come. Each system has a link to its whole run."""
    decks, slides = shipped(Item("story"))
    deck, story = finish(decks.deck(Item("story"))), next(iter(decks.library.stories.values()))
    links = [f"/play?{panel['link']}" for panel in recording_of(decks, slides[0])["panels"]]
    assert [run["link"] for run in slides[2]["speaker"]["runs"]] == links
    assert (slides[0]["link"], slides[2]["link"]) == (None, links[0])
    script = story.panels[1].scenario.script
    fault_us = next(line.at_us or 0 for line in script if line.text.startswith(("cut", "kill")))
    for slide, shown_us in ((slides[0], story.begins_us), (slides[-1], fault_us)):
        start, at_us = finish(deck.live(slide["id"], 1)) or pytest.fail("It has runs.")
        live = ours().start_run(start)
        live.advance(story.ends_us)
        due = [line for line in script if (line.at_us or 0) < shown_us]
        assert isinstance(live, Run)
        assert (at_us, live.system, len(live.commands)) == (shown_us, story.panels[1].system, len(due))


def test_a_what_if_keeps_the_slides_names_for_its_clients() -> None:
    decks = Decks(ours())
    lesson = next(each for each in decks.library.of_kind("lesson").values() if each.clients)
    deck = finish(decks.deck(Item("lesson", lesson.id)))
    slide = next(each for name in deck.path if (each := finish(deck.slide(name)))["picture"])
    start, at_us = finish(deck.live(slide["id"])) or pytest.fail("It has a run.")
    live = ours().start_run(start)
    live.advance(at_us)
    assert live.state["run"]["names"] == recording_of(decks, slide)["state"]["run"]["names"] != {}


def test_a_story_waits_and_keeps_its_outcome_for_the_end() -> None:
    """Its first slide stands still, and only sets the scene."""
    decks, slides = shipped(Item("story"))
    outcome = next(iter(decks.library.stories.values())).about.rpartition("**")[2].strip()
    assert [outcome in slide["html"] for slide in slides] == [False] * (len(slides) - 1) + [True]
    positions = [
        (each["picture"]["from_ms"], each["picture"]["until_ms"]) for each in slides if each["picture"]
    ]
    assert positions == sorted(positions)
    assert [start < end for start, end in positions] == [each["kind"] == "run" for each in slides]
    assert (positions[0], positions[-1][1]) == (
        (0, 0),
        recording_of(decks, slides[0])["beats"][-1]["position_ms"],
    )


@pytest.mark.parametrize(
    ("item", "says"),
    [
        (Item("lesson", "nothing"), "There's no lesson called nothing"),
        (Item("lesson", "lag", ("nothing",)), "has no step nothing"),
        (Item("scenario", "nothing"), "There's no scenario called nothing"),
        (Item("scenario", text="title: T\npredict: { ask: Why }"), "line 2, predict.measure"),
        (Item("link", text="/play?v=1&do=1:kill+A"), "its end is missing"),
        (Item("playground", text="v=99"), "Can't open this link"),
        (Item("compare", text="runs=async"), "2 or 3 runs"),
        (Item("compare", text="runs=async,fast"), "fast"),
        (Item("compare", text="three-rules.yaml"), "Write a comparison as"),
        (Item("story", "nothing"), "There's no story called nothing"),
    ],
)
def test_a_bad_item_gets_a_sentence(item: Item, says: str) -> None:
    """That's known before anything is played."""
    with pytest.raises(CommandRefused, match=says):
        Decks(ours()).describe(item)


def test_a_compared_link_needs_no_version() -> None:
    text = "do=100:write+x+1&end=2000&runs=async,sync"
    describe = Decks(ours()).describe
    assert describe(Item("compare", text=text)) == describe(Item("compare", text=f"v=1&{text}"))


# --- recordings ---


def test_a_deck_plays_no_run_until_a_slide_needs_it(tmp_path: Path) -> None:
    """Preparing a slide makes the next ones, whose recordings it then names."""
    decks, deck = small(tmp_path)
    assert decks.clips.size_bytes == 0
    before = finish(deck.slide(deck.first))["ahead"]
    finish(deck.prepare(deck.first))
    run = finish(deck.slide("look/do/look"))["picture"]
    assert run is not None
    assert run["recording"] in set(finish(deck.slide(deck.first))["ahead"]) - set(before)


def test_those_who_ask_at_once_share_the_work() -> None:
    """The second one goes on where the first gave up."""
    done = []

    def make() -> Generator[None, None, Clip]:
        for number in range(3):
            done.append(number)
            yield
        return Clip()

    clips = Clips()
    first = clips.clip(ClipRecipe("same", make))
    next(first)
    first.close()
    finish(clips.clip(ClipRecipe("same", make)))
    assert done == [0, 1, 2]


def test_a_recording_that_was_dropped_is_made_again(tmp_path: Path) -> None:
    """The cache stays within its size, and a key keeps its meaning."""
    decks = Decks(Catalogue(small_lesson.library(tmp_path)), Clips(bytes_max=15_000))
    slides = [each for each in pressed_through(finish(decks.deck(LESSON))) if each["picture"]]
    assert decks.clips.size_bytes <= 15_000
    assert decks.clips.ready_file(slides[0]["picture"]["recording"]) is None  # type: ignore[index]
    assert recording_of(decks, slides[0])["state"]["nodes"]


def test_a_busy_run_is_merged_into_frames_with_the_same_end(monkeypatch: pytest.MonkeyPatch) -> None:
    """A run that's too long even for that is refused."""
    item = Item(
        "scenario", text="settings: { shards: 2, outstanding: none }\nscript: [load writes 150/s, wait 2s]"
    )
    decks, (_, run, result) = shipped(item)
    recording = recording_of(decks, run)
    assert len(recording["steps"]) < recording["beats"][-1]["position_ms"] / recorder.FRAME_MS + 1
    assert end_of(recording) == recording_of(decks, result)["state"]
    monkeypatch.setattr(recorder, "EVENTS_MAX", 500)
    with pytest.raises(CommandRefused, match="too many for slides"):
        shipped(item)


def test_a_recording_is_served_compressed_and_for_good(tmp_path: Path) -> None:
    """A key that no slide has named gets a sentence."""
    browser = browser_of(small_lesson.library(tmp_path))
    decks = browser.application.extensions["decks"]
    slide = finish(finish(decks.deck(LESSON)).slide("bet/run/bet"))
    address = f"/recordings/{slide['picture']['recording']}.json"
    zipped = browser.get(address, headers={"Accept-Encoding": "gzip, br"})
    assert json.loads(gzip.decompress(zipped.data)) == browser.get(address).json == recording_of(decks, slide)
    assert "immutable" in zipped.headers["Cache-Control"]
    assert browser.get("/recordings/nothing.json").status_code == 404


def shipped_items() -> list[Item]:
    """Return everything of ours that can be presented."""
    library = ours().library
    lessons = [Item("lesson", each.id) for each in library.everything()]
    scenarios = [Item("scenario", name) for name in library.playable]
    return [*lessons, *scenarios, *(Item("story", name) for name in library.stories), Item("compare")]


@pytest.mark.slow
@pytest.mark.parametrize(
    "item",
    tiers.cases(shipped_items(), in_full=shipped_items()[::15]),
    ids=lambda item: f"{item.kind}-{item.name}",
)
def test_everything_we_ship_has_whole_slides(item: Item) -> None:
    """Every run plays to its result and is small enough to send, and only a decision has no right answer."""
    decks = Decks(ours())
    deck = finish(decks.deck(item))
    for slide in (finish(deck.slide(name)) for name in deck.ids):
        speaker, picture = slide["speaker"], slide["picture"]
        assert slide["title"], slide["id"]
        assert slide["html"] or slide["kind"] != "words" or "/start" in slide["id"], slide["id"]
        assert "Problem" not in [note["label"] for note in speaker["notes"]], slide["id"]
        is_decision = f"{slide['id'].partition('/')[0]}/try/costs" in deck.ids
        is_vote = slide["question"] and slide["question"]["is_vote"]
        assert speaker["right"] or is_decision or not is_vote, slide["id"]
        if slide["kind"] == "run" and picture and speaker["next"] and item.kind != "story":
            result = finish(deck.slide(speaker["next"]["to"]))
            assert end_of(recording_of(decks, slide)) == recording_of(decks, result)["state"], slide["id"]
            assert len(decks.clips.ready_file(picture["recording"]) or b"") < 300_000, slide["id"]
