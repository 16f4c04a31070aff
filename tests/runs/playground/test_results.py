"""Tests of the card's results: broken promises, near misses, and the settings that prevent them."""

from __future__ import annotations

import pickle
import random
import re
from contextlib import suppress
from typing import Any

import pytest

from server.observers.guarantees import Judges
from server.runs.playground import cures, promises
from server.runs.playground.play import PlaygroundRun
from server.runs.run.start import Start
from server.runs.sharing import exchange
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS
from server.teaching.rooms.catalogue import ours
from server.work import finish
from tests.support import tiers, walks
from tests.support.playground import Player

WRITE = ["write x 2", "until last_write.ok"]
FAIL_OVER = ["kill A", "until leader != none"]
CUT = ["cut A B", "cut A C"]
LOSE = [*CUT, *WRITE, *FAIL_OVER]
PROMOTE = [*CUT, *WRITE, "kill A", "promote B", "until leader == B"]
READ_LATE = ["cut A C", *WRITE, "read x from C", "until not last_read.pending"]
BLOCK = ["kill C", "write x 2", "wait 0.5"]
NEVER_OK = "lost == 0 and not op(2).acked"


def played(lines: list[str], system: str = "textbook", **settings: Any) -> Player:
    player = Player(system=system, **settings)
    player.give(*lines)
    return player


@pytest.mark.slow
@pytest.mark.parametrize(
    ("system", "settings", "lines", "kind", "label", "proof"),
    [
        ("textbook", {}, LOSE, "lost", "Quorum", NEVER_OK),
        (
            "textbook",
            {},
            ["set replication sync", "set replication async", *LOSE],
            "lost",
            "Quorum",
            NEVER_OK,
        ),
        (
            "textbook",
            {"shards": 2},
            ["isolate A", "write k 2", *WRITE, "wait 9"],
            "lost",
            "Quorum",
            "lost == 0",
        ),
        ("postgresql", {}, PROMOTE, "lost", "one synchronous standby", NEVER_OK),
        ("mysql", {}, PROMOTE, "lost", "semi-sync that waits for a day", NEVER_OK),
        (
            "mariadb",
            {},
            [*CUT, *WRITE, "wait 11", *PROMOTE[4:]],
            "lost",
            "semi-sync that waits for a day",
            NEVER_OK,
        ),
        ("kafka", {"acks": "1"}, LOSE, "lost", "acks=all", "lost == 0"),
        (
            "textbook",
            {},
            ["latency A -> C 2s", *READ_LATE[1:]],
            "stale",
            "read-your-writes",
            "last_read.value == 2",
        ),
        ("raft", {"consistency": "s"}, READ_LATE, "stale", "linearizable reads", "not last_read.stale"),
        ("textbook", {"replication": "sync"}, BLOCK, "waiting", "Quorum", "op(2).acked"),
        ("textbook", {"replication": "sync"}, [*BLOCK, "wait 9"], "unanswered", "Quorum", "op(2).acked"),
        (
            "textbook",
            {"failover": "manual"},
            ["kill A", "write x 2", "wait 1"],
            "waiting",
            "automatic failover",
            "op(2).acked",
        ),
        (
            "kafka",
            {"min.insync.replicas": 3},
            ["kill C", "wait 12", "write x 2", "wait 1"],
            "refused",
            "4 brokers",
            "op(2).acked",
        ),
    ],
)
def test_trying_it_again_shows_the_cure(
    system: str, settings: dict[str, Any], lines: list[str], kind: str, label: str, proof: str
) -> None:
    """The run that *Try it again* starts has the same commands and no others, and keeps the promise."""
    player = played(lines, system, **settings)
    result = player.state["result"]
    assert (result["kind"], result["is_broken"]) == (kind, True)
    assert player.cure()["label"] == label
    given = [each.text for each in player.run.commands if not each.text.startswith("set ")]
    player.rooms.actions.retry("tab", result["id"])
    player.wait(1)
    player.wait_until(lambda: player.run.script.is_done)
    assert [each.text for each in player.run.commands if each.text != "rejoin C"] == given
    assert player.run.evaluate(proof) is True
    assert player.run.script_broken == []


def test_the_card_says_what_happened_and_what_happens_instead() -> None:
    player = played(LOSE)
    new = player.run.evaluate("leader")
    assert player.state["result"]["says"] == (
        f"A said OK to x=2 before any follower had it. Then A died, and {new} took over without it."
    )
    assert player.cure()["says"] == (
        "With Quorum (the OK waits for a majority of nodes), nothing is lost. "
        "The client never gets an OK for x=2: it gives up waiting. A new write would still get its OK."
    )
    assert "before any standby had it" in played(PROMOTE, "postgresql").state["result"]["says"]


def test_a_loss_names_the_region_that_went_dark_and_links_to_its_lesson() -> None:
    regions = ["place A, B in West", "place C in East", "cut A C", *WRITE]
    for fault, words, lesson in (
        ("kill region West", "Then all of West went dark, and C", "whole-region"),
        ("kill A", "Then A died, and C", "lost-after-ok"),
    ):
        result = played([*regions, fault, "promote C", "until leader == C"], failover="manual").state[
            "result"
        ]
        assert (words in result["says"], result["lesson"]) == (True, lesson)


def test_a_setting_that_doesnt_help_isnt_offered() -> None:
    """No setting gets a write through when every node is dead."""
    player = played(["kill A,B,C", "write x 2", "wait 6"])
    cure = player.cure()
    assert cure["label"] is None
    assert (cure["says"], cure["repair"]["label"]) == ("", "Restart A, B and C")
    with pytest.raises(CommandRefused, match="No setting"):
        player.rooms.actions.retry("tab", player.state["result"]["id"])


@pytest.mark.parametrize(
    ("scene", "switch"),
    [
        ("vote-check-off", "vote-check"), ("majority-off", "majority"), ("lease-kept", "lease-step-down"),
        ("truncation-off", "truncate-on-rejoin"), ("retry-twice", "idempotent-retries"),
        ("older-term-committed", "commit-only-own-term"), ("fencing-off", "fencing"),
    ],
)  # fmt: skip
def test_a_safety_switch_is_the_cure_for_its_own_disaster(scene: str, switch: str) -> None:
    player = Player(scene)
    player.run.play_script()
    assert player.cure()["label"] == f"{switch} on"


@pytest.mark.parametrize(
    ("settings", "lines", "words", "recipe"),
    [
        ({"latency": "1s"}, [*WRITE, "wait 0.5", *FAIL_OVER], "x=2 was already on its way", "lose-a-write"),
        ({}, [*WRITE, "wait 5", *FAIL_OVER], " s before A died, so it survived", "lose-a-write"),
        ({"replication": "sync"}, [*WRITE, *FAIL_OVER], "A said OK to x=2 once B and C had", None),
        (
            {},
            [*WRITE, "wait 5", "read x from C", "until last_read.ok"],
            "s after it had applied",
            "read-the-past",
        ),
    ],
)
def test_a_near_miss_says_why(
    settings: dict[str, Any], lines: list[str], words: str, recipe: str | None
) -> None:
    result = played(lines, **settings).state["result"]
    assert words in result["says"]
    assert (result["is_broken"], result["recipe"]) == (False, recipe)


@pytest.mark.parametrize(
    "lines",
    [
        FAIL_OVER,
        [*WRITE, "read x", "until last_read.ok"],
        ["set replication sync", *BLOCK, "restart C", "until op(2).ok"],
        [
            "set failover manual",
            *PROMOTE,
            "restart A",
            "kill B",
            "promote A",
            "until leader == A and lost == 0",
        ],
    ],
    ids=["nothing at stake", "read from the leader", "unblocked", "lost and back"],
)
def test_there_is_no_result_if_nothing_is_worth_saying(lines: list[str]) -> None:
    result = played(lines).state.get("result")
    assert result is None or result["kind"] == "rivals"


def test_a_write_stops_waiting_for_a_leader_once_there_is_one() -> None:
    player = played(["kill A", "write x 2", "wait 1"], "postgresql")
    assert "until you promote" in player.state["result"]["says"]
    player.give("promote B", "until leader == B")
    assert player.state["result"] is None


def test_a_write_that_its_leader_never_answered_was_not_misdirected() -> None:
    player = played(["cut B -> A", "cut C -> A", "write x 2", "wait 0.1", "kill A", "wait 9"], "raft")
    assert "because A died before it could answer" in player.state["result"]["says"]


def test_a_run_from_given_logs_has_a_card_before_its_first_leader() -> None:
    result = played(["kill B,C"], logs="1,1/1/1").state["result"]
    assert result["title"] == "No leader is coming"
    assert "takes a majority: 2 of 3" in result["says"]


def test_a_write_stops_waiting_for_followers_once_its_leader_is_dead() -> None:
    player = played(BLOCK, replication="sync")
    assert player.state["result"]["kind"] == "waiting"
    player.give("kill A")
    assert player.state["result"]["kind"] == "no_leader"


@pytest.mark.parametrize(
    ("lines", "words"),
    [
        (["write x 2", "kill A", "wait 9", "until leader != none", "restart A"], "gave up on x=2"),
        (
            ["kill A,B,C", "write x 2", "wait 6", "restart A,B,C", "until leader != none"],
            "which was dead",
        ),
        (
            [
                "set quorum-check off",
                "partition A client 1 | B C",
                "until leaders == 2",
                "write x 2 to A",
                "wait 2",
                "heal",
                "wait 3",
            ],
            "A didn't know",
        ),
    ],
)
def test_a_result_that_stays_speaks_of_the_past(lines: list[str], words: str) -> None:
    says = played(lines).state["result"]["says"]
    assert words in says
    assert not re.search(r"There's|is the leader|doesn't|goes on", says)


def test_the_cure_isnt_followed_by_a_complaint_about_the_same_write() -> None:
    player = played(LOSE, "kafka", acks="1")
    player.cure()
    player.rooms.actions.retry("tab", player.state["result"]["id"])
    player.wait(1)
    player.give("until not op(2).pending")
    assert player.state.get("result") is None


def test_a_loss_stays_on_the_card_while_its_consequences_follow() -> None:
    player = played([*LOSE, "read x from leader", "until last_read.ok"])
    assert player.run.evaluate("not read_your_writes or not linearizable")
    assert player.state["result"]["kind"] == "lost"


def test_stale_reads_of_background_load_get_no_card() -> None:
    player = played(
        ["set apply 1s on C", "set reads C", "load writes 1/s on y", "load reads 2/s on y", "wait 8"]
    )
    assert player.run.judges.stale_reads > 3
    assert not list(player.run.card.kept.values())


def test_a_link_and_a_checkpoint_show_the_same_result() -> None:
    player = played(LOSE)
    result = player.state["result"]
    start, look_us = exchange.open_link(exchange.share(player.run, result["at_us"])[0])
    opened = ours().start_run(start)
    opened.advance(look_us or 0)
    assert opened.state["result"] == result
    assert pickle.loads(pickle.dumps(player.run)).card.frame() == result


def test_the_search_pauses_often_and_gives_up_on_a_long_run(monkeypatch: pytest.MonkeyPatch) -> None:
    player = played(LOSE)
    run, result = cures.find_result(player.run, player.state["result"]["id"])
    assert sum(1 for _ in cures.find_cure(run, result)) > 10
    with monkeypatch.context() as patch:  # If the original runs out, no setting has been ruled out.
        patch.setattr("server.runs.run.retiming.EVENTS_MAX", 1)
        assert finish(cures.find_cure(run, result)) == cures.Cure(cures.TOO_LONG)
    monkeypatch.setattr(cures, "EVENTS_MAX", result.sequence - 1)
    assert finish(cures.find_cure(run, result)) == cures.Cure(cures.TOO_LONG)


def test_only_a_broken_promise_of_this_run_can_be_replayed() -> None:
    player = played([*WRITE, "wait 5", *FAIL_OVER])
    for result in (player.state["result"]["id"], 10**9):
        with pytest.raises(CommandRefused, match="can't be replayed"):
            player.rooms.actions.retry("tab", result)


def test_the_table_covers_every_judge_and_system() -> None:
    assert Judges().verdicts().keys() - {"durable", "available"} <= promises.TITLES.keys()
    assert set(promises.LESSONS.values()) <= ours().library.lessons.keys()
    for system in SYSTEMS:
        found = [each for kind in promises.TITLES for each in promises.candidates(system, kind)]
        assert found
        for candidate in found:
            assert isinstance(ours().start_run(Start(settings=dict(candidate.settings))), PlaygroundRun)


MOVES = (
    "write x {n}", "write y {n} by 2", "write x {n} to {node}", "read x from {node}", "read x by 2",
    "delete x", "cas x 1 {n}", "kill {node}", "kill leader", "restart A,B,C", "restart {node}",
    "pause {node}", "resume {node}", "isolate {node}", "cut A {node}", "heal", "promote {node}",
    "rejoin {node}", "rewind {node}", "add D", "remove {node}", "set replication sync", "set failover manual",
    "set shards 2", "load writes 1/s by 2", "cancel operation 3",
)  # fmt: skip


@pytest.mark.slow
@pytest.mark.parametrize("system", SYSTEMS)
@tiers.seeds(by_day=1, at_night=4)
def test_any_commands_give_whole_sentences_and_no_loss_goes_unreported(seeds: range, system: str) -> None:
    for seed in seeds:
        chance, run = random.Random(seed), Player(system=system).run
        for number in range(30):
            with suppress(CommandRefused):
                run.command(chance.choice(MOVES).format(n=number, node=chance.choice("ABC")))
            run.advance(run.now_us + chance.choice([0, 1_000, 700_000, 4_000_000]))
        results = list(run.card.kept.values())
        assert not run.judges.lost or any(each.kind in ("lost", "two_leaders") for each in results)
        broken = [each for each in results if each.is_broken and each.kind != "no_leader"][:2]
        for says in [each.says for each in results] + [
            finish(cures.find_cure(run, each)).says for each in broken
        ]:
            assert says.endswith(".")
            assert "None" not in says


def test_the_card_says_why_a_follower_shows_a_write_before_its_leader() -> None:
    run = walks.played("textbook", "set replication sync; kill C; write x 2; 3")
    assert [run.state["nodes"][node]["replicas"][0]["store"]["x"]["value"] for node in "AB"] == ["1", "2"]
    assert run.state["result"]["says"].endswith("without C (dead). Until then, A hides it from readers.")
