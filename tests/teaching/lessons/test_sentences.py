"""The sentences of an interview answer: their fields, their timing, their pictures and their rules."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from server.observers.captions.cues import cue_at
from server.observers.schema.cluster import ClusterState
from server.teaching.lessons import documents
from server.teaching.lessons.check.advice import check_advice
from server.teaching.lessons.check.player import Player, play_lesson
from server.teaching.lessons.fields import LessonError
from server.teaching.lessons.library import Library
from server.teaching.lessons.play import LessonPlay
from server.teaching.lessons.rehearsals import COPIED_FROM_EVENTS, Rehearsals
from server.teaching.lessons.requests import LessonRequest, plan, start_of
from server.teaching.lessons.results import sentence_result
from server.teaching.lessons.translation import texts_of
from server.teaching.rooms.catalogue import Catalogue, ours
from tests.support.lesson_rooms import say, shown
from tests.support.real_rooms import real_harness
from tests.support.small_lesson import INTERVIEW, folder, lesson
from tests.support.wire_types import misfits

ELECTED = '"wait until leader != none within 60s"'
LOSS = f"""
    before: [ "cut A B", "cut A C", "write x 1", "wait until last_write.ok" ]
    play: [ "wait 100ms", "kill A", {ELECTED} ]
    set: {{ replication: async }}
    expect: "lost == 1 and ever(last_write.pending)"
    covers: [ number ]
    number: "{{lost}} {{write|writes}}"
    measured: "{{was|were}} only on A, not on {{leader}}."
"""
POINT, EXTRA = '{ id: number, core: true, text: "Names a number" }', '{ id: extra, text: "Adds more" }'
FAILOVERS = ", ".join([f'"write x 1", "wait 3s", "kill leader", {ELECTED}'] * 3 + ['"write y 2", "wait 3s"'])


def text_of(fields: str) -> str:
    """Return a question whose one sentence has these fields."""
    head, rest = INTERVIEW.split("\n    play:")
    return f"{head}{fields.rstrip()}\n```{rest.partition('```')[2]}"


def playing(script: str, more: str = "") -> str:
    """Return the fields of a sentence that plays this script and always holds."""
    return f'\n    play: [ {script} ]\n    expect: "time >= 0s"\n    number: "{{time}}"\n    {more}'


def library_of(path: Path, text: str) -> Library:
    """Return a library with this question, in a scene that elects its leaders."""
    (folder(path, interview__ask=text) / "scenes/plain.yaml").write_text("title: Plain\n", "utf-8")
    found = Library([path])
    assert found.broken == []
    return found


def played(path: Path, fields: str) -> LessonPlay:
    """Open the sentence as a room does, and play it to its end."""
    found = library_of(path, text_of(fields))
    question = found.interview["ask"]
    play = Catalogue(found).start_lesson(start_of(question, question.steps[0], {}, "item:one"), "ask")
    play.command("lesson sentence one")
    while play.session.act is not None:
        play.step()
    assert misfits(play.state, ClusterState) == []
    return play


def captions(play: LessonPlay) -> list[str]:
    """Return the texts of all captions so far."""
    patches = [patch for step in play.take_steps() for patch in step["patches"]]
    return [patch[2]["text"] for patch in patches if patch[1] == ["moment"] and patch[2]]


# --- the fields ----------------------------------------------------------------------------------


def test_a_sentence_opens_after_its_lead_in_and_ends_with_its_number(tmp_path: Path) -> None:
    """`before` has been played when the run opens, `ever` has seen it, and the verb agrees with the count."""
    found = library_of(tmp_path, text_of(LOSS))
    question = found.interview["ask"]
    play = LessonPlay(
        start_of(question, question.steps[0], {}, "item:one"), question, question.steps[0], found
    )
    assert play.evaluate("last_write.ok and node(A).up")
    play = played(tmp_path, LOSS)
    result = play.session.document()["items"]["one"]
    assert (result["held"], result["number"]) == (True, "1 write")
    assert result["says"] == f"was only on A, not on `{play.state['leaders'][0]}`."
    assert texts_of(question)["sentence.one.number"] == "{lost} {write|writes}"


def test_the_index_has_the_answer(tmp_path: Path) -> None:
    """The drill gets paragraph, rubric and follow-ups from the index."""
    found = library_of(tmp_path, text_of(LOSS))
    [entry] = documents.index(found, "interview")
    assert (entry["topic"], entry["first"]) == ("More questions", False)
    assert entry["paragraph"] == "One node orders writes."
    assert [point["id"] for point in entry["rubric"]] == entry["sentences"][0]["covers"] == ["number"]
    assert entry["follow_ups"] == [{"ask": "Why?", "answer": "Order."}]


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        ("covers: [ number ]", "marks: [ colours ]", "marks: 'colours' isn't one of logs, terms"),
        ("covers: [ number ]", "marks: [ load, outage ]", "one picture: choose outage or load"),
        ('"{lost} {write|writes}"', "{lost}", "number: put quotes around"),
        ('"{lost} {write|writes}"', '"{lsot} writes"', "There is no fact called"),
        ('"cut A B"', '"cut A"', r"before\[1\]"),
    ],
)
def test_a_mistake_in_a_sentence_names_its_line(old: str, new: str, says: str) -> None:
    """The message has the file, the line and the cure."""
    with pytest.raises(LessonError, match=rf"ask.md, line \d+, .*{says}"):
        lesson(text_of(LOSS.replace(old, new)), "ask.md", "interview")


# --- timing --------------------------------------------------------------------------------------

TIMED = {
    "a failover": (LOSS, 9),
    "a millisecond": (playing('"write x 1", "wait until store(B).x == 1"', "set: { system: mysql }"), 7),
    "two minutes": (playing('"kill B", "write x 1", "wait 120s"', "set: { system: postgresql }"), 10),
    "load": (playing('"load writes 5/s", "wait 2s"', "marks: [ load ]"), 10),
    "too much": (playing(FAILOVERS, "set: { nodes: 7 }"), 10),
}


@pytest.mark.parametrize("what", TIMED)
def test_a_sentence_takes_about_ten_seconds(
    what: str, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a room's clock, whatever the run's length and whatever the visitor chose in the playground."""
    fields, seconds = TIMED[what]
    monkeypatch.setattr(ours(), "library", library_of(tmp_path, text_of(fields)))
    harness = real_harness()
    harness.open()
    say(harness, "open", lesson="ask")
    room = harness.rooms.table.by_key["key"]
    room.playback.speed, room.playback.skips_idle = 0.25, True
    began = harness.clock.now
    say(harness, "sentence", item="one")
    while shown(harness)["playing"] is not None and harness.clock.now < began + 30:
        harness.tick()
    assert shown(harness)["items"]["one"]["held"]
    assert harness.clock.now - began == pytest.approx(seconds, abs=1.2)


def test_a_long_script_starts_near_its_end(tmp_path: Path) -> None:
    """Without `before`, playback jumps over the first failover, and keeps the last command in view."""
    play = played(tmp_path, TIMED["too much"][0])
    jump = play.state["timing"]
    kills_us = [each.at_us for each in play.commands if each.text.startswith("kill")]
    assert (jump["until_us"] - jump["from_us"]) / jump["rate"] < 100_000
    assert kills_us[0] < jump["until_us"] < play.commands[-1].at_us


def test_messages_get_more_time_than_a_wait_that_is_far_longer(tmp_path: Path) -> None:
    """A write of a millisecond isn't lost beside two minutes of nothing."""
    play = played(tmp_path, TIMED["two minutes"][0])
    sending, waiting = (cue_at(play.state["timing"], at_us) for at_us in (0, 60_000_000))
    assert sending is not None
    assert waiting is not None
    assert sending["rate"] < 0.01
    assert waiting["rate"] > 20


def test_a_sentence_has_one_caption(tmp_path: Path) -> None:
    """It's the loss, not the crash or the election, and it's still there at the end. The author's wins."""
    play = played(tmp_path, LOSS)
    assert captions(play) == [f"x=1 got an OK, but {play.state['leaders'][0]} doesn't have it."]
    assert cue_at(play.state["moment"], play.now_us) is not None
    own = played(tmp_path, LOSS.replace('within 60s"', 'within 60s # Nobody answers."'))
    assert captions(own) == ["Nobody answers."]
    assert cue_at(own.state["moment"], own.now_us) is None


def test_a_system_leaves_the_authors_caption_alone(tmp_path: Path) -> None:
    """PostgreSQL's words replace the textbook's only in the run's own captions."""
    script = '"write x 1", "wait 1s # A leader has a log."'
    assert captions(played(tmp_path, playing(script, "set: { system: postgresql }"))) == [
        "A leader has a log."
    ]


@pytest.mark.parametrize(("number", "is_warned"), [("{lost} writes", True), ("{lost} {write|writes}", False)])
def test_the_check_warns_of_a_plural_after_one(number: str, is_warned: bool, tmp_path: Path) -> None:
    """An author hears of a count whose noun has only one form."""
    fields = LOSS.replace("{lost} {write|writes}", number)
    found = library_of(tmp_path, text_of(fields))
    _, faults = play_lesson(found, found.interview["ask"])
    assert any('"1 writes" needs a singular' in each.says for each in faults) == is_warned


@pytest.mark.parametrize(
    ("number", "shown"),
    [
        ("{lost} writes", "1 write was"),
        ("{lost} node copies", "1 node copies were"),
        ("{2} node", "2 node were"),
    ],
)
def test_a_count_from_the_manual_of_4f31250b_still_agrees(number: str, shown: str, tmp_path: Path) -> None:
    """Only a bare value with its plural does; any other words stay as they are."""
    fields = LOSS.replace("{lost} {write|writes}", number).replace("{was|were}", "were")
    session = played(tmp_path, fields).session
    result = sentence_result(session.step.sentences[0], session.memory)
    assert result is not None
    assert f"{result['number']} {result['says']}".startswith(f"{shown} only on A")


# --- pictures ------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("settings", "fault", "noticed_s", "has_vote"),
    [
        ("system: etcd", '"kill A"', (0.9, 2.1), True),
        ("system: kafka", '"kill A"', (6, 11), False),
        ("system: postgresql", '"kill A", "wait 20s", "promote B"', (20, 20.1), False),
        ("replication: quorum", '"pause A"', (1, 7), True),
        ("replication: quorum", '"partition A | B C client 1"', (1, 7), True),
    ],
)
def test_the_outage_bar_has_its_parts_in_every_system(
    settings: str, fault: str, noticed_s: tuple[float, float], has_vote: bool, tmp_path: Path
) -> None:
    """It reaches from the fault to the new leader's first OK. A follower's crash doesn't start it."""
    before = 'before: [ "kill C", "restart C", "wait 12s" ]'
    script = (
        f'{fault}, "wait until leader != none and leader != A within 60s", "write x 1 to leader", "wait 5s"'
    )
    play = played(tmp_path, playing(script, f"set: {{ {settings} }}\n    marks: [ outage ]\n    {before}"))
    failed, noticed, elected, served = play.state["gauges"]["outage_us"]
    assert failed == 12_000_000
    assert noticed_s[0] <= (noticed - failed) / 1e6 <= noticed_s[1]
    assert noticed < elected if has_vote else noticed <= elected
    assert served == play.evaluate("last_write.returned")


def test_the_load_picture_shows_what_an_overloaded_leader_serves(tmp_path: Path) -> None:
    """Offered is what was asked for, served stays below the capacity, and the queue grows."""
    near = "latency: 1ms, client-latency: 1ms, flush: 0ms, apply: 0ms"
    settings = (
        f"set: {{ capacity: 20/s, outstanding: none, replication: async, {near} }}\n    marks: [ load ]"
    )
    play = played(tmp_path, playing('"load writes 40/s", "wait 3s"', settings))
    points: list[Any] = play.state["gauges"]["load"]
    assert [point["at_us"] for point in points][:3] == [500_000, 1_000_000, 1_500_000]
    assert [point["offered"] for point in points] == pytest.approx([40] * len(points), abs=2)
    assert 10 < points[-1]["served"] <= 20
    assert points[-1]["queued"] > points[0]["queued"] > 0
    counts = play.state["gauges"]["answered"]  # The legend states the rate that the sentence measures.
    rate = counts["writes"] * 1e6 / (play.now_us - counts["since_us"])
    assert (rate, counts["reads"]) == (pytest.approx(play.evaluate("throughput(writes)")), 0)


# --- rules ---------------------------------------------------------------------------------------


def warnings(path: Path, text: str) -> list[str]:
    """Check a question, and return what's wrong with its answer."""
    found = library_of(path, text)
    player = Player(found, found.interview["ask"])
    player.play()
    findings = [*check_advice(found.interview["ask"]), *player.findings]
    assert all(each.is_warning for each in findings)
    return [each.says for each in findings]


@pytest.mark.parametrize(
    ("old", "new", "says"),
    [
        (POINT, f"{POINT}, {EXTRA}", "no sentence of the short answer covers extra."),
        ("core: true, ", "", "the core of the answer earns 0 of 1 point, which is less than half."),
        ("[ number ]", "[ number, nubmer ]", "the rubric has no point 'nubmer'. Points: number."),
        ("One node orders writes.", "word " * 201, "has 201 words; at most 200"),
        ("covers:", "heading: A heading of far too many words\n    covers:", "one: shorten the `heading`"),
        ("{lost} {write|writes}", "one write", "exactly one measured value in braces, but has 0"),
        ("{lost} {write|writes}", "{lost} and {lost} of {acknowledged}", "but has 2"),
        ("{lost} {write|writes}", "{log(B).last} {write|writes}", "use the form log(B).writes"),
        ('"wait 100ms"', '"wait 1ms # One.", "wait 1ms # Two."', "only the first caption"),
        ("covers:", "marks: [ load ]\n    covers:", "the picture `load` stays empty"),
        (ELECTED, ", ".join([ELECTED, *['"read x from C", "wait 1s"'] * 15]), "Move its lead-in"),
    ],
)
def test_each_rule_for_an_answer_is_a_warning(old: str, new: str, says: str, tmp_path: Path) -> None:
    """The question is otherwise sound, so that's the only finding."""
    [found] = warnings(tmp_path, text_of(LOSS).replace(old, new))
    assert says in found


@pytest.mark.parametrize(
    ("points", "first_covers", "says"),
    [
        (f"{EXTRA}, {POINT}", "number, extra", "put the core points first: number."),
        (f"{POINT}, {EXTRA}", "extra", "one: the first sentence covers no core point."),
    ],
)
def test_the_core_comes_first_in_the_checklist_and_in_the_answer(
    points: str, first_covers: str, says: str
) -> None:
    text = text_of(LOSS).replace(POINT, points).replace("[ number ]", f"[ {first_covers} ]")
    assert any(
        says in each.says and each.is_warning for each in check_advice(lesson(text, "ask.md", "interview"))
    )


PLAIN_ANSWERS = json.loads(Path(__file__).with_name("plain_answers.json").read_bytes())
"""Short, correct answers. Each sentence has the ids of the points that it makes (model-labelled)."""


@pytest.mark.parametrize("name", PLAIN_ANSWERS)
def test_a_plain_answer_earns_the_core_and_half_of_the_points(name: str) -> None:
    rubric = ours().library.interview[name].rubric
    assert rubric is not None
    made = {point for _, points in PLAIN_ANSWERS[name] for point in points.split()}
    earned = [point for point in rubric.points if point["id"] in made]
    assert [point for point in rubric.points if point["core"] and point not in earned] == []
    assert 2 * len(earned) >= len(rubric.points)


def test_the_check_counts_only_what_it_checks(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """An experiment in a run of its own is played once, so its `expect` counts once."""
    run = '```run\nuse: plain\ndo: [ "write x 1", "expect lost == 0" ]\n```\n'
    found = library_of(tmp_path, text_of(LOSS) + run)
    made, hold = [], Player.hold
    monkeypatch.setattr(Player, "hold", lambda *given, **named: made.append(1) or hold(*given, **named))  # type: ignore[func-returns-value]
    player = Player(found, found.interview["ask"])
    player.play()
    assert player.assertions == len(made) > 0


SECOND = """  - id: two
    say: "The next write works."
    continues: true
    play: [ "write y 2 to leader", "wait until last_write.ok" ]
    expect: "lost == 1 and acknowledged == 2"
"""


def test_a_sentence_continues_from_the_very_moment_at_which_the_last_one_ended(tmp_path: Path) -> None:
    first = played(tmp_path, LOSS + SECOND)
    question = first.session.lesson
    start = start_of(question, question.steps[0], {}, "item:two")
    second = LessonPlay(start, question, question.steps[0], first.library)
    assert (second.now_us, second.state["nodes"]) == (first.now_us, first.state["nodes"])
    second.perform(question.sentence("two").act)
    assert second.session.memory.items == {"two": True}


def test_a_result_opens_where_the_sentence_would_have_ended(tmp_path: Path) -> None:
    watched = played(tmp_path, LOSS + "    marks: [outage]")
    wanted = plan(watched.library, LessonRequest("result", item="one"), watched, {})
    opened = Catalogue(watched.library).start_lesson(replace(wanted.start, memory={}), "ask")
    assert wanted.holds
    assert (opened.now_us, opened.state["gauges"]) == (watched.now_us, watched.state["gauges"])
    assert opened.session.memory.values == watched.session.memory.values


@pytest.mark.parametrize(
    ("more", "says"),
    [
        ("    continues: true", "the first sentence has no run to continue"),
        (SECOND + "    set: { nodes: 5 }", "leave out `use` and `set`"),
        ("sketch: gone", "sketch"),
        ('callouts: [ { at: "node:A", text: leads } ]', "give one for each `heading`. That makes 0, not 1"),
        ("callouts: [ { at: A, text: leads } ]", "name a place such as node:A"),
        (
            '    heading: Loss\ntable_of_modes: true\ncallouts: [ { at: "node:A", text: leads } ]',
            "on a whiteboard or on the table of modes",
        ),
    ],
)
def test_a_wrong_outline_is_refused_with_a_sentence(tmp_path: Path, more: str, says: str) -> None:
    (broken,) = Library([folder(tmp_path, interview__ask=text_of(LOSS + more))]).broken
    assert says in broken.says


def test_our_answers_are_outlines_and_the_basic_ones_come_first_and_have_a_sketch() -> None:
    for question in ours().library.interview.values():
        headings = [item.heading for item in question.short_answer if item.heading]
        assert 3 <= len(headings) <= 5, question.id
        assert question.is_first == (question.source == "seed"), question.id
        assert question.sketch.callouts or not question.is_first, question.id


@pytest.mark.parametrize(
    ("name", "item", "rests_on"),
    [
        ("explain-leader-follower", "reads", "throughput(reads) > 8 and all n in nodes: n.busy < 1"),
        ("explain-leader-follower", "redundant", "not node(A).up and log(B) == log(A)"),
        ("keep-consistent", "sync", "not node(A).up and lost == 0"),
        ("handle-failover", "fresh", "log(B).writes > log(C).writes"),
        ("handle-failover", "fence", "leaders == 1 and lost == 0"),
        ("write-heavy", "queue", "refused > 0 and throughput(writes) > 4.5 and throughput(writes) <= 5"),
        ("write-heavy", "flat", "count(nodes) == 3 and throughput(writes) > 4.5 and throughput(writes) <= 5"),
        ("diagnose-lag", "no-reads", "last_read.node == B"),
    ],
)
def test_a_sentence_rests_on_what_it_says(name: str, item: str, rests_on: str) -> None:
    question = ours().library.interview[name]
    start = start_of(question, question.step("answer"), {}, f"end:item:{item}")
    assert ours().start_lesson(start, name).evaluate(rests_on)


@pytest.mark.one_in(2)
@pytest.mark.parametrize("item", ["simple", "writes"])
def test_a_copy_rehearses_like_a_run_that_is_played_again(item: str) -> None:
    library = ours().library
    question = library.find("pros-and-cons")
    step = question.step("answer")
    start = start_of(question, step, {}, f"item:{item}")
    copied = Catalogue(library).start_run(start)
    replayed = LessonPlay(start, question, step, library, is_ready=False)
    list(Rehearsals().opening(replayed, replayed.before))
    assert copied.event_count >= COPIED_FROM_EVENTS
    assert copied.state["timing"] is not None
    assert copied.state == replayed.state
