"""A "what if" starts just before its slide's fault, and its buttons play the slide's own run."""

from __future__ import annotations

import json
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest

from server.hosts.web.stores.store import Store
from server.observers.language.grammar import ROWS
from server.observers.language.imperatives import in_words
from server.runs.playground.what_if import WhatIfRun
from server.runs.run.scenario import Scenario
from server.runs.run.start import Start
from server.runs.sharing.links import read_link, shared_run
from server.simulator.cluster import commands
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.order_files import load_order
from server.teaching.lectures.slides import Decks, Item
from server.teaching.lectures.slides.scenarios import figure_of
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.dispatcher import Dispatcher
from server.teaching.rooms.requests import PressRequest
from server.work import finish
from tests.support import tiers
from tests.support.real_rooms import opened_harness
from tests.support.rooms import Harness
from tests.support.slides import recording_of

LOST = Item("lesson", "lost-after-ok")
RESULT = "bet/answer/bet"
LECTURES = list(ours().library.lecture_files)


@cache
def decks() -> Decks:
    return Decks(ours())


def opened(start: Start, at_us: int) -> WhatIfRun:
    run = ours().start_run(start)
    assert isinstance(run, WhatIfRun)
    run.advance(at_us)
    return run


def what_if(item: Item, slide: str) -> WhatIfRun:
    deck = finish(decks().deck(item))
    assert slide in deck.ids
    return opened(*finish(deck.live(slide)) or pytest.fail("It has a run."))


def buttons(run: WhatIfRun) -> list[str]:
    return [line["text"] for line in run.script_frame["lines"] if "move" in line and not line["done"]]


def press(run: WhatIfRun) -> None:
    """Press the next button, and play until a room would stop."""
    line = next(line for line in run.script_frame["lines"] if not line["done"])
    results = run.results
    run.command(line["move"]["command"])
    while run.results == results:
        run.step()


def items(path: Path) -> Iterator[Item]:
    return (entry.item for entry in load_order(path, decks().describe).entries)


@pytest.mark.parametrize(
    "lecture", tiers.cases(LECTURES, by_day=["failover-in-20-minutes"], in_full=LECTURES)
)
def test_the_slides_own_buttons_give_the_slides_own_result(lecture: str) -> None:
    tried, drawn = set[str](), 0
    for item in items(ours().library.lecture_files[lecture]):
        deck = finish(decks().deck(item))
        for slide in (finish(deck.slide(name)) for name in deck.ids):
            for side in range(len(slide["speaker"]["sides"]) or 1) if slide["kind"] == "result" else ():
                found = finish(deck.live(slide["id"], side))
                if found is None or repr(found) in tried:
                    continue
                tried.add(repr(found))
                run = opened(*found)
                while buttons(run):
                    press(run)
                picture = slide["picture"]
                assert picture is not None
                if picture["kind"] == "story":
                    shown = read_link((slide["speaker"]["runs"][side]["link"] or "").partition("?")[2])
                    assert shared_run(run).digest == shown.digest is not None, slide["id"]
                    continue
                # A figure's "what if" goes on to the figure's end.
                end = {"picture": slide["speaker"]["endings"][0]} if "is_moment" in picture else {}
                state, own = recording_of(decks(), slide | end)["state"], json.loads(json.dumps(run.state))
                if picture["kind"] == "table":
                    state = state["lanes"][str(side + 1)]
                for part in ("operations", "leaders", "nodes"):
                    assert own[part] == state[part], (item, slide["id"], part)
                drawn += 1
    assert drawn >= 5


@pytest.mark.parametrize(
    ("lesson", "slide", "key"),
    [
        ("whole-pattern", "one/prose/1", "price"),
        ("whole-pattern", "failover/answer/failover", "price"),
        ("whole-pattern", "reads/run/share/result", "price"),
        ("split-brain", "promote/ask/promote", "seat"),
    ],
)
def test_its_buttons_get_the_slides_own_key(lesson: str, slide: str, key: str) -> None:
    assert what_if(Item("lesson", lesson), slide).script_frame["key"] == key


def test_its_buttons_get_the_last_key_of_a_run_that_has_several() -> None:
    """The earlier keys usually only set the scene."""
    item = Item("scenario", text="script: [write stock 5, wait 1s, write seat Ed, wait 1s, kill A, wait 1s]")
    assert what_if(item, finish(decks().deck(item)).last).script_frame["key"] == "seat"


def test_a_figure_names_its_clients_on_its_slides_and_in_its_what_if() -> None:
    item = Item("scenario", text="figure: { clients: [Jo, Ed] }\nscript: [write seat Ed by 2, wait 1s]")
    deck = finish(decks().deck(item))
    drawn = recording_of(decks(), finish(deck.slide(deck.last)))["state"]
    assert drawn["run"]["names"] == what_if(item, deck.last).state["run"]["names"] == {"1": "Jo", "2": "Ed"}


@pytest.mark.parametrize("slide", ["bet/ask/bet", "bet/run/crash", RESULT, "bet/why-not/bet.five"])
def test_it_starts_just_before_the_fault_on_every_slide_of_a_question(slide: str) -> None:
    run = what_if(LOST, slide)
    assert (run.evaluate("acknowledged"), run.evaluate("node(A).up")) == (8, True)
    assert buttons(run) == ["Cut A off and kill A", "Promote the freshest follower"]
    press(run)
    assert (run.evaluate("node(A).up"), run.evaluate("lost")) == (False, 0)
    press(run)
    assert run.evaluate("lost") == 3


def test_the_writes_before_a_fault_are_only_skipped_once_the_hall_has_seen_them() -> None:
    assert buttons(what_if(LOST, "fix/try/one"))[0] == "Cut A off and kill A"
    run = what_if(LOST, "fix/try/one/run")
    assert (run.state["operations"], buttons(run)[0]) == ({}, "Send 8 writes")


def test_another_candidate_gives_another_result() -> None:
    run = what_if(LOST, RESULT)
    press(run)
    run.command("promote C")
    run.advance(run.now_us + 4_000_000)
    assert run.evaluate("lost") == 5


def test_the_slides_promotion_isnt_offered_after_the_speakers_own() -> None:
    run = what_if(LOST, RESULT)
    press(run)
    run.command("write y 1")
    assert buttons(run) == ["Promote the freshest follower"]
    run.command("promote C")
    assert buttons(run) == []


def test_a_late_press_comes_late_and_skips_what_no_longer_applies() -> None:
    run = what_if(LOST, RESULT)
    run.advance(run.now_us + 2_000_000)
    run.command("kill A")
    press(run)
    press(run)
    assert (run.notice, run.evaluate("leader"), run.evaluate("lost")) == (None, "B", 0)


def test_a_move_stands_only_for_the_commands_that_it_gave() -> None:
    run = what_if(Item("link", text="v=1&do=500:pause+A;3000:resume+A&end=5000"), "run/start")
    press(run)
    run.command("kill A")
    press(run)
    assert [run.commands_of(f"what-if {number}") for number in (1, 2)] == [["pause A"], []]


def test_a_move_is_refused_out_of_turn() -> None:
    run = what_if(LOST, RESULT)
    for line in ("what-if 2", "what-if x"):
        with pytest.raises(CommandRefused, match="isn't what happens next"):
            run.command(line)
    run.command("what-if 1")
    with pytest.raises(CommandRefused, match="too early"):
        run.command("what-if 2")


def in_a_room(item: Item, slide: str) -> Harness:
    harness = opened_harness(Store(None))
    start, at_us = finish(finish(decks().deck(item)).live(slide)) or pytest.fail("It has a run.")
    harness.take(harness.rooms.actions.begin("tab", start, at_us))
    return harness


def ask(harness: Harness, line: str) -> WhatIfRun:
    """Send a line as the wall does, and play until the room waits."""
    harness.take(finish(Dispatcher(harness.rooms).carry_out("tab", PressRequest([line]))).deliveries)
    room = harness.rooms.table.look("key")
    room.play()
    while room.playback.playing:
        harness.pass_time(1)
    assert isinstance(room.run, WhatIfRun)
    return room.run


def test_another_mode_replays_the_story_and_the_crash_still_follows_the_ok() -> None:
    harness = in_a_room(Item("scenario", "standard-lost-write"), "run/answer/bet")
    run = ask(harness, "set replication sync")
    assert [run.evaluate(each) for each in ("last_write.ok", "log(C).writes", "node(A).up")] == [
        True,
        1,
        True,
    ]
    assert buttons(run) == ["Kill A", "Promote B and read x from B"]
    ask(harness, "what-if 1")
    assert (ask(harness, "what-if 2").evaluate("last_read.value == 1"), run.evaluate("lost")) == (True, 0)
    assert ask(harness, "set replication async").evaluate("lost") == 1


def test_a_read_after_the_ok_waits_for_the_slower_ok() -> None:
    harness = in_a_room(Item("scenario", "standard-reading-your-writes"), "run/answer/bet")
    assert buttons(ask(harness, "set replication sync")) == ["Read x from C"]
    assert ask(harness, "what-if 1").evaluate("last_read.value == 2")
    with pytest.raises(CommandRefused):
        ask(harness, "set replication sometimes")


@pytest.mark.one_in(4)
@pytest.mark.parametrize(
    ("figure", "change", "outcome"),
    [
        ("leader-and-followers", "send-delay 2s", "last_read.stale"),
        ("sync-and-async", "semi-sync-nodes C", "last_write.latency > 2s"),
        ("reading-your-writes", "session read-your-writes", "last_read.value == 2"),
        ("monotonic-reads", "session monotonic-reads", "last_read.value == 2"),
        ("retried-write", "idempotent-retries on", "log(A).writes == 1"),
        ("election", "failover manual", "leader == none"),
        ("quorum-overlap", "read-quorum 1", "last_read.value == 1"),
        ("read-replicas", "capacity 40/s", "refused == 0"),
        ("partitioned-topic", "shards 6", "node(A).leads + node(C).leads == 6"),
        ("read-repair", "read-quorum 3", "last_read.latency > 500ms"),
        ("raft-7", "truncate-on-rejoin off", "log(D).kept == 12"),
        ("raft-8", "truncate-on-rejoin off", "log(B).kept == 2"),
    ],
)
def test_a_figure_offers_a_setting_that_changes_its_outcome(figure: str, change: str, outcome: str) -> None:
    item, (name, value) = Item("scenario", f"standard-{figure}"), change.split()
    deck = finish(decks().deck(item))
    first, last = (finish(deck.slide(each)) for each in (deck.first, "run/answer/bet"))
    (ending,) = first["speaker"]["endings"]
    assert ending["recording"] == last["picture"]["recording"]
    assert value in ending["offers"][name]
    runs = what_if(item, last["id"]), ask(in_a_room(item, last["id"]), f"set {change}")
    for run in runs:
        while buttons(run):
            press(run)
    assert [run.evaluate(outcome) for run in runs] == [False, True]
    assert [run.script_frame["about"] for run in runs] == ["", f"What if {name} is {value}?"]


def test_the_topics_what_if_kills_a_leader_under_each_setting() -> None:
    item = Item("scenario", "standard-partitioned-topic")
    deck = finish(decks().deck(item))
    for count in finish(deck.slide(deck.first))["speaker"]["endings"][0]["offers"]["shards"]:
        run = ask(in_a_room(item, "run/answer/bet"), f"set shards {count}")
        assert (buttons(run), run.evaluate("node(B).leads > 0")) == (["Kill B"], True)


def test_the_story_isnt_over_until_its_last_move_has_played_out() -> None:
    run = what_if(Item("scenario", "standard-retried-write"), "run/answer/bet")
    run.command("what-if 1")
    assert not run.script_frame["lines"][-1]["done"]
    run.advance(60_000_000)
    assert run.script_frame["lines"][-1]["done"]


def test_skipping_the_fence_sells_the_seat_twice() -> None:
    harness = in_a_room(Item("scenario", "standard-fencing"), "run/answer/bet")
    ask(harness, "what-if 1 skip")
    assert ask(harness, "what-if 2").evaluate("leaders == 2 and acknowledged == 2")


@pytest.mark.parametrize("offers", ["sesion: [none]", "session: [always]", "session: []", "session: none"])
def test_a_wrong_offer_is_refused(offers: str) -> None:
    with pytest.raises(CommandRefused, match=r"line 1, figure\.offers"):
        figure_of(Scenario(source=f"figure: {{ offers: {{ {offers} }} }}"))


WORDS = {
    "timeout B": "Time out B",
    "latency A C 2s; write x 1": "Delay the link A–C by 2 s and write x=1",
    "kill leader; heal; read x": "Kill the leader, heal the network and more",
    "cut A -> client 2": "Cut the link from A to Ed",
    "cut A B; cut C D": "Cut 2 links",
    "kill B; kill region West": "Kill B, kill West",
    "set flush 1s on B": "Set flush to 1s on B",
    "loss all 5%": "Lose 5% on all links",
    "sentinel failover on S2": "Make S2 fail over",
    "cancel operation 1": "Cancel the request",
    "load writes 20/s on y by 2": "Send a stream of writes",
}


def test_every_command_has_plain_words() -> None:
    assert {lines: in_words(lines.split("; "), "textbook", {"2": "Ed"}) for lines in WORDS} == WORDS
    assert in_words(["kill leader"], "postgresql", {}) == "Kill the primary"
    for row in (each for each in ROWS if issubclass(each.make, commands.Command)):
        assert row.plain.verb, f"Give the row of {row.words[0]} its plain words."
        assert all(in_words([line], "textbook", {})[0].isupper() for line in row.examples)


def test_the_speaker_and_the_phones_read_no_script_code() -> None:
    deck = finish(decks().deck(Item("scenario", "quorum-survives")))
    presses = [finish(deck.slide(name))["speaker"]["next"] for name in deck.path]
    assert [each["says"] for each in presses if each and each["says"].startswith("Play")] == [
        "Play 1 of 3: Delay the link A–C by 2 s and write x=1",
        "Play 2 of 3: Kill the leader",
        "Play 3 of 3: Heal the network and read x",
    ]
    slide = finish(finish(decks().deck(LOST)).slide("bet/why-not/bet.five"))
    assert slide["title"].startswith("Why it isn't “")
    assert [run["title"] for run in slide["speaker"]["runs"]] == [slide["title"]]


def test_a_write_keeps_the_mode_of_its_ok() -> None:
    harness = opened_harness(Store(None))
    for line in ("write x 1", "set replication sync", "write x 2", "set replication quorum", "write x 3"):
        harness.command(line)
        harness.pass_time(30)
    operations = harness.rooms.table.look("key").run.state["operations"].values()
    assert [each.get("ok_under") for each in operations] == ["async", "sync", None]


@pytest.mark.parametrize("slide", ["failover/run/votes/result", "failover/answer/failover"])
def test_a_what_if_goes_back_to_the_fault_of_the_run_that_it_continues(slide: str) -> None:
    run = what_if(Item("lesson", "whole-pattern", steps=("failover",)), slide)
    assert buttons(run)[0].startswith("Kill A")
