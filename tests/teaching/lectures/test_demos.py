"""A run from the playground as a demo: its stops, its questions and its slides."""

import json
from dataclasses import replace

import pytest
import yaml

from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.sharing import links
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.demos.outline import DemoRequest, demo_outline
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lectures.slides.scenarios import figure_of, predictions_of
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support.demos import LOST, SPLIT, STALE, Demo


def test_the_set_up_has_happened_on_the_first_slide():
    demo = Demo("textbook", LOST)
    slides = demo.slides("Five nodes, one slow")
    assert {each["title"] for each in slides} == {"Five nodes, one slow"}
    assert [each["html"][3:-4].replace("&#x27;", "'") for each in slides] == [
        "A is the leader. The mode is Async. The link to E is slow.",
        "x=2 is on all five nodes.",
        "Client 1 has its OK. x=3 is only on A: its copies haven't left yet.",
        "We kill A. B is the new leader. x=3 got an OK, but B doesn't have it.",
        "We restart A. A discards x=3: it isn't in the leader's log.",
    ]
    first = finish(demo.deck().run_shown("run/start"))
    assert [each.text for each in first.commands] == [each.text for each in demo.run.commands[:4]]
    assert first.end_us == demo.run.commands[4].at_us


@pytest.mark.parametrize(
    ("cluster", "script"),
    [("textbook", LOST), ("postgresql", STALE), ("kafka", "load writes 2/s; 5; kill A; 15"), ("etcd", SPLIT)],
)
def test_a_demo_has_the_playgrounds_trace(cluster, script):
    demo = Demo(cluster, script)
    again = Run(scenario=read_scenario(demo.outline["file"], "demo"))
    again.play_script()
    assert again.simulation.trace == demo.run.simulation.trace
    deck = demo.deck()
    assert finish(deck.run_shown(deck.last)).commands == tuple(demo.run.commands)
    assert links.read_link(demo.outline["address"].partition("?")[2]).commands == tuple(demo.run.commands)


def test_the_start_and_the_end_move_without_losing_words():
    demo = Demo("textbook", LOST)
    demo.before("write x 2")["sentence"] = "No: 1.10\u2028*mine*"
    demo.move("start slides", demo.before("kill A")).move("end slides", demo.before("restart A"))
    assert len(demo.slides()) == 2
    assert finish(demo.deck().run_shown(demo.deck().last)).commands[-1].text == "kill A"
    demo.move("start slides", demo.stops[0])
    assert "No: 1.10" in demo.slides()[3]["html"]


def test_each_question_is_measured_at_its_own_answer():
    demo = Demo("postgresql", "set apply 5s on B; 2; write x 2; 1; read x from B; 6; read x by 2 from B; 1")
    question = "What does the read of x return?"
    demo.ask("read x from B", question).ask("read x by 2 from B", question)
    assert demo.answers() == [(question, "x=1"), (question, "x=2")]
    assert [each["kind"] for each in demo.slides()][2:] == ["ask", "result", "result"] * 2


def test_the_very_next_step_does_not_change_an_answer():
    demo, question = Demo("postgresql", "kill A; 2; promote B; 3"), "Who is the primary afterwards?"
    assert demo.ask("kill A", question).answers() == [(question, "Nobody")]


def test_a_reads_slide_rests_on_its_answer_and_the_next_question_on_its_own_moment():
    demo = Demo("postgresql", "set apply 5s on B; 2; write x 2; 1; read x from B; 6; read x by 2 from B; 1")
    deck = demo.ask("read x by 2 from B", "What does the read of x return?").deck()
    second = demo.run.commands[-1]
    assert finish(deck.run_shown("run/2")).end_us == demo.run.judges.life(3).returned_us
    assert finish(deck.run_shown(deck.asking[0])).end_us == second.at_us


def test_a_former_leader_that_returns_is_an_option():
    demo = Demo("textbook", SPLIT).ask("heal", "Who is the leader afterwards?")
    (asking,) = (each["question"] for each in demo.slides() if each["kind"] == "ask")
    assert asking["options"] == ["Still B", "A again", "Nobody"]
    assert asking["premise"] == "The mode is Async. B is cut off from A. Next, we heal the network."


def test_no_slide_compares_a_write_with_one_from_the_set_up():
    assert Demo("textbook", "add D; 4; write x 2; 4").stops[-1]["sentence"] == "x=2 is on all four nodes."


def test_a_demos_minutes_follow_its_slides_and_votes():
    demo = Demo("textbook", LOST)

    def minutes():
        return Decks(ours()).describe(Item("scenario", text=demo.outline["file"])).minutes

    assert minutes() == 2
    demo.ask("kill A", "Does x=3 survive?")
    assert minutes() == 5


def test_a_later_failover_does_not_change_an_earlier_answer():
    demo = Demo("textbook", "kill C; 3; restart C; 4; kill A; 12")
    assert demo.ask("kill C", "Who is the leader afterwards?").answers()[0][1] == "Still A"


@pytest.mark.one_in(3)
@pytest.mark.parametrize(
    ("cluster", "script", "settings", "command", "question", "answer", "reason"),
    [
        ("textbook", LOST, {}, "kill A", "Does x=3 survive?", "No, it's lost", "B took over without it"),
        (
            "textbook",
            "write x 2; 4; kill A; 12",
            {},
            "kill A",
            "Does x=2 survive?",
            "Yes, it survives",
            "has x=2",
        ),
        (
            "textbook",
            SPLIT,
            {"replication": "quorum"},
            "write x 2",
            "Does x=2 get its OK?",
            "No, it gets no OK",
            "majority",
        ),
        (
            "textbook",
            SPLIT,
            {},
            "write x 2",
            "x=2 will get its OK. Does it survive?",
            "No, it's lost",
            "cut off",
        ),
        ("textbook", LOST, {}, "kill A", "Who is the leader afterwards?", "Another node", "election"),
        (
            "textbook",
            "cut A C; 1; write x 2; 1.5; kill A; 12",
            {},
            "kill A",
            "Who is the leader afterwards?",
            "B",
            "B won",
        ),
        ("postgresql", "kill A; 5", {}, "kill A", "Who is the primary afterwards?", "Nobody", "by itself"),
        (
            "postgresql",
            "cut A B; 1; write x 2; 1; kill A; 2; promote B; 3",
            {},
            "kill A",
            "Does x=2 survive?",
            "No, it's lost",
            "B was promoted",
        ),
        (
            "postgresql",
            "write k \"a 'b' 1.10\"; 1; read k; 1",
            {},
            "read k",
            "What does the read of k return?",
            "k=\"a 'b' 1.10\"",
            "primary",
        ),
    ],
)
def test_the_run_answers_a_question_with_its_reason(
    cluster, script, settings, command, question, answer, reason
):
    demo = Demo(cluster, script, **settings).ask(command, question)
    asking, result = (each for each in demo.slides() if each["question"])
    assert (result["title"], asking["answer"]) == (answer, None)
    (right,) = result["answer"]["right"]
    assert reason in result["answer"]["why"][right - 1]
    assert command not in [each.text for each in finish(demo.deck().run_shown(asking["id"])).commands]


def test_a_premise_names_every_step_up_to_the_answer():
    offers = Demo("postgresql", "set apply 5s on B; 1; write x 2; 1; kill A; 2; promote C; 3").offers(
        "kill A"
    )
    assert json.loads(offers["Does x=2 survive?"]["prediction"])["premise"] == (
        "PostgreSQL's mode is Async. B takes 5 s to apply each write. "
        "Next, we kill A. After 2 s, we promote C."
    )


@pytest.mark.parametrize(
    ("cluster", "script", "settings", "command", "question"),
    [
        # Only E has the write, so it depends on who times out first.
        (
            "textbook",
            "cut A B; cut A C; cut A D; 0.1; write x 2; 1.5; kill A; 12",
            {"nodes": 5},
            "kill A",
            "Does x=2 survive?",
        ),
        (
            "textbook",
            "loss all 50%; 0.1; write x 2; 2; read x from C; 2",
            {"replication": "sync"},
            "write x 2",
            "Does x=2 get its OK?",
        ),
        # The lecturer stopped before the election was over.
        ("textbook", "kill A; 1", {}, "kill A", "Who is the leader afterwards?"),
        ("postgresql", "kill A; 2; promote B; 1", {}, "promote B", "Who is the primary afterwards?"),
    ],
)
def test_an_unfair_question_is_not_offered(cluster, script, settings, command, question):
    assert question not in Demo(cluster, script, **settings).offers(command)


def test_equal_followers_are_not_options_of_their_own():
    offer = Demo("textbook", "kill A; 12").offers("kill A")["Who is the leader afterwards?"]
    assert [each["text"] for each in json.loads(offer["prediction"])["options"]] == [
        "Still A",
        "Another node",
        "Nobody",
    ]


def test_only_one_question_is_open_at_a_time():
    demo = Demo("postgresql", "cut A B; 1; write x 2; 1; kill A; 2; promote B; 3")
    assert demo.offers("promote B")
    assert not demo.ask("kill A", "Does x=2 survive?").offers("promote B")
    assert not demo.move("start slides", demo.before("promote B")).offers("promote B")


def test_a_saved_demo_stays_editable_whatever_the_order_of_its_marks():
    demo = Demo("textbook", LOST)
    demo.stops[-2] |= {"sentence": "Step #4", "marks": ["end slides", "answer", "answer"]}
    reopened = finish(demo_outline(DemoRequest(file=demo.save().outline["file"])))
    assert reopened["stops"][-2]["marks"] == ["answer", "end slides"]


def test_a_question_beyond_the_end_is_kept_but_not_asked():
    demo = Demo("textbook", LOST).ask("kill A", "Does x=3 survive?")
    assert demo.move("end slides", demo.before("kill A")).answers() == []
    assert len(demo.move("end slides", demo.stops[-1]).answers()) == 1


def test_a_what_if_begins_at_the_fault():
    demo = Demo("textbook", LOST).ask("kill A", "Does x=3 survive?")
    answer = next(each for each in demo.slides() if each["answer"])
    start, _ = finish(demo.deck().live(answer["id"]))
    assert demo.run.commands[start.what_if[0]].text == "kill A"


def test_an_untouched_playground_is_no_demo():
    with pytest.raises(CommandRefused, match="Nothing has happened in this run yet"):
        Demo("textbook", "1")


def test_a_script_by_hand_is_never_rewritten():
    file = "title: Mine  # for week 7\nscript:\n  - write x 1\n  - stop\n  - kill A\n"
    outline = finish(demo_outline(DemoRequest(file=file, stops=[])))
    assert (outline["file"], outline["stops"]) == (file, [])


def test_a_demo_stays_editable_however_its_file_is_laid_out():
    outline = Demo("postgresql", STALE).outline
    relaid = yaml.safe_dump(yaml.safe_load(outline["file"]))
    assert finish(demo_outline(DemoRequest(file=relaid)))["stops"] == outline["stops"]
    assert finish(demo_outline(DemoRequest(file=f"# Mine\n{relaid}")))["stops"] == []


def test_a_stop_waits_until_the_next_timed_entry_is_due():
    file = "script: [{at: 0s, do: write x 1}, stop, {at: 5s, do: kill A}]"
    deck = finish(Decks(ours()).deck(Item("scenario", text=file)))
    shown = finish(deck.run_shown(deck.first))
    assert (shown.end_us, len(shown.commands)) == (5_000_000, 1)


def test_every_scenario_is_written_with_its_stops_and_questions():
    scenarios = [each for each in ours().library.playable.values() if each.stops or each.source]
    assert len(scenarios) > 10
    for scenario in scenarios:
        again = read_scenario(write_scenario(scenario), "again")
        assert again.stops == scenario.stops
        assert predictions(again) == predictions(scenario)
        assert figure_of(again) == figure_of(scenario)


def predictions(scenario):
    return [
        (replace(question, line=0, options=[replace(each, line=0) for each in question.options]), lines)
        for question, *lines in predictions_of(scenario)
    ]
