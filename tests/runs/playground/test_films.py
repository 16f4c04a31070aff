"""What a quick and a slow reader see in the playground between its resting screens, and for how long."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from itertools import groupby, islice

import pytest

from server.runs.playground.recipes import VARIANTS
from tests.support import walks
from tests.support.film import READERS, Film, develop, every, filmed, sample, transcript
from tests.support.presses import SETUPS

WITH_STEPS = [name for name, variant in VARIANTS.items() if variant.steps]
GLANCE_MS = 1200
"""The least time in which anybody reads a sentence."""
OUTDATED_MS_MAX = 1300
"""How long a sentence that has been read may stay after its cause."""
PATIENT = ("postgresql", "mysql", "mariadb", "patroni")
"""Their clients wait for minutes."""


def skimming_ms(text: str) -> int:
    return min(2400, max(GLANCE_MS, 120 * len(text.split())))


# --- one order, and it waits ---


def orders(film: Film) -> Iterator[str]:
    for shot in film.shots:
        if re.search(r"\b(Press|Send|Kill|Click)\b", shot.text):
            yield f"The sentence gives an order: {shot.text}"
    for before, still in zip(film.stills, film.stills[1:], strict=False):
        wanted = still.recipe and still.recipe["press"]
        is_waiting = still.repair or wanted
        was_waiting = before.repair or (before.recipe and before.recipe["press"])
        if is_waiting and was_waiting and before.presses == still.presses and still.now_us != before.now_us:
            yield f"Time passes while the card waits for {is_waiting}."
        if still.hold and still.recipe and not still.recipe["is_missed"] and wanted != "kill":
            yield f"The timed hold speaks while the card wants {wanted}."
        if still.hold and not still.can_copy:
            yield "The timed hold speaks, but no copy can leave."
        if still.card and re.search(r"\. (Press|Send) ", still.card["says"]):
            yield f"The card gives an order: {still.card['says']}"


# --- a cure doesn't race a timeout ---


def races(film: Film) -> Iterator[str]:
    lives = film.run.account.operations
    for still, after in zip(film.stills, film.stills[1:], strict=False):
        is_demoted = film.setup.startswith("patroni") and "split" in film.presses  # That ends its writes.
        if still.repair and film.setup.startswith(PATIENT) and not is_demoted:
            yield "Time waits, although the client would."
        if still.repair and film.setup.startswith("kafka") and still.leader:
            yield "Time waits, although the ISR would shrink."
        is_taken = after.presses > still.presses and film.presses[still.presses :] == ["repair"]
        if is_taken and lives[still.card["operations"][-1]].outcome not in ("ok", "pending"):
            yield f"{still.repair['label']} came too late."
    for _, group in groupby(film.stills, lambda each: each.presses):
        stills = list(group)
        has_timed_out = stills[-1].card and stills[-1].card["kind"] in ("unanswered", "refused")
        if has_timed_out and any(each.can_be_rescued for each in stills):
            yield "A repair would have got the write its OK, but time didn't wait."
    card = film.stills[-1].card
    if card and card["kind"] == "unanswered":
        nodes = film.run.state["nodes"].values()
        write = lives[card["operations"][-1]]
        has_it = [each["replicas"][0]["store"].get("x", {}).get("value") == write.value for each in nodes]
        if all(has_it) and "It was saved" not in card["says"]:
            yield f"Every node has the write, but the card says: {card['says']}"


# --- a thing is told once ---


def flickers(film: Film) -> Iterator[str]:
    told = Counter[str]()
    for shot, after in zip(film.shots, film.shots[1:], strict=False):
        length_ms = shot.until_ms - shot.from_ms
        if length_ms < skimming_ms(shot.text) and not after.is_response:
            yield f"Gone after {length_ms} ms: {shot.text}"
    for shot in film.shots:
        if shot.until_ms > max(shot.true_until_ms, shot.from_ms + skimming_ms(shot.text)) + OUTDATED_MS_MAX:
            yield f"Outlives its cause by {shot.until_ms - shot.true_until_ms} ms: {shot.text}"
        if shot.is_response:
            told.clear()
        told[shot.text] += 1
        # The summary comes back when a caption has ended, so only a caption counts as told again.
        if shot.is_caption and told[shot.text] > 1:
            yield f"Told again: {shot.text}"


def retries(film: Film) -> Iterator[str]:
    for is_retrying, group in groupby(film.stills, lambda each: each.is_retrying and each.presses):
        stills = list(group)
        if not is_retrying:
            continue
        from_ms, until_ms = stills[0].at_ms + 2 * GLANCE_MS, stills[-1].at_ms
        if any(
            each.rate < 1 and each.topic.startswith(("write", "read"))
            for each in stills
            if each.at_ms > from_ms
        ):
            yield "Retries play in slow motion."
        own = [
            each
            for each in film.shots
            if from_ms < each.from_ms < until_ms and re.search(r"asks? [A-I]", each.text)
        ]
        yield from (f"A retry is told: {each.text}" for each in own)


def elections(film: Film) -> Iterator[str]:
    has_seen_one = False
    for is_election, group in groupby(film.stills, lambda each: each.topic == "election"):
        stills = list(group)
        if is_election and has_seen_one and any(each.is_explained for each in stills):
            yield "A later election plays in slow motion."
        has_seen_one |= is_election and stills[0].is_explained and stills[-1].leader != stills[0].leader


CHECKS: tuple[Callable[[Film], Iterator[str]], ...] = (orders, races, flickers, retries, elections)


def faults(films: Iterable[Film]) -> list[str]:
    """Return each kind of fault once, with the first film that has it."""
    found: dict[str, str] = {}
    films = iter(films)
    while batch := list(islice(films, 20)):
        develop(batch)
        for film in batch:
            for fault in (fault for check in CHECKS for fault in check(film)):
                found.setdefault(re.sub(r"\b[A-I]\b|\d+", "_", fault), f"{fault}\n{transcript(film)}")
    return list(found.values())


def sentences(film: Film) -> list[str]:
    develop([film])
    return [each.text for each in film.shots]


def titles(film: Film) -> list[str]:
    return [title for title, _ in groupby(each.card and each.card["title"] for each in film.stills) if title]


@pytest.mark.one_in(4)
@pytest.mark.parametrize("setup", SETUPS)
def test_random_presses_keep_the_readers_pace(setup: str) -> None:
    films = [sample(setup, "quick", 0, 5), sample(setup, "quick", 1, 5), sample(setup, "slow", 0, 4)]
    assert faults(films) == []


@pytest.mark.parametrize(
    ("setup", "presses"),
    [
        ("redis", "write, kill leader, write"),
        ("patroni", "split, write, kill follower"),
        ("etcd", "write, split, read follower"),
        ("etcd", "kill leader, kill leader, read follower"),
    ],
)
def test_neither_the_hold_nor_a_reads_retry_repeats_a_caption(setup: str, presses: str) -> None:
    assert faults([filmed(setup, presses)]) == []


@pytest.mark.job("presses")
@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("setup", SETUPS)
def test_every_three_presses_keep_the_readers_pace(setup: str, reader: str) -> None:
    assert faults(every(setup, reader, 3)) == []


@pytest.mark.one_in(4)
@pytest.mark.parametrize("name", WITH_STEPS)
def test_an_item_of_try_this_waits_at_each_step(name: str) -> None:
    film = Film(name, "slow")
    for _ in VARIANTS[name].steps:
        assert film.is_stopped
        assert film.press("step")
        film.wait(60_000 if film.run.next_step() else 0, until_stopped=True)
    assert film.stills[-1].card["kind"] == VARIANTS[name].result
    assert faults([film]) == []
    assert sum(each.is_response for each in film.shots) == len(VARIANTS[name].steps)


def test_another_fault_ends_an_item_and_lets_time_pass() -> None:
    film = filmed("try-read-the-past-textbook", "step, kill leader")
    assert any(each.recipe and each.recipe["is_missed"] for each in film.stills)
    assert film.stills[-1].card["kind"] == "lost"
    assert not any(each.hold for each in film.stills)


@pytest.mark.one_in(3)
@pytest.mark.parametrize(
    ("setup", "presses", "label"),
    [
        ("sync", "kill follower, write", "Restart C"),
        ("semi-sync", "kill follower, kill follower, write", "Restart B"),
        ("quorum", "kill leader, kill leader, write", "Restart A"),
        ("etcd", "kill leader, kill leader, write", "Restart A"),
        ("sync", "kill follower, write, read follower", "Restart C"),
    ],
)
def test_a_hanging_write_gets_its_ok_after_a_minute_of_reading(setup: str, presses: str, label: str) -> None:
    film = filmed(setup, presses)
    assert film.stills[-1].repair["label"].startswith(label)
    assert film.press("repair")
    assert film.run.state["operations"]["2"]["outcome"] == "ok"
    assert faults([film]) == []


def test_time_stops_once_the_other_follower_has_confirmed() -> None:
    state = filmed("sync", "kill follower, write").run.state
    assert state["operations"]["2"]["waits_for"]["nodes"] == ["C"]
    assert state["nodes"]["A"]["replicas"][0]["commit_index"] == state["operations"]["2"]["index"]


@pytest.mark.parametrize(
    ("setup", "presses", "reader"),
    [
        ("kafka-waits", "kill follower, write", "quick"),
        ("mysql-waits", "kill follower, kill follower, write", "slow"),
        ("postgresql-waits", "kill follower, kill follower, write", "slow"),
        ("quorum", "split, write", "quick"),
    ],
)
def test_time_goes_on_if_theres_no_hurry(setup: str, presses: str, reader: str) -> None:
    film = filmed(setup, presses, reader)
    film.wait(10_000)
    assert "x=2 is waiting" in titles(film)
    assert not any(each.repair for each in film.stills)


def test_a_write_that_timed_out_is_said_to_be_saved() -> None:
    film = filmed("sync", "kill follower, write, time out")
    assert film.stills[-1].card["says"].endswith("It was saved anyway: A and B have it.")
    film.press("restart")
    assert film.stills[-1].card["says"].endswith("It was saved anyway: A, B and C have it.")


def test_the_card_stays_with_the_newer_of_two_hanging_writes() -> None:
    film = filmed("sync", "kill follower, write, write, time out")
    assert titles(film) == ["x=2 is waiting", "x=3 is waiting", "No answer, but saved: x=3"]


def test_a_replaced_leaders_write_gets_one_card() -> None:
    assert titles(filmed("mysql", "promote, write")) == [
        "Two sources at once",
        "The old source said OK to x=2",
    ]


def test_a_leader_that_is_about_to_step_down_gets_no_card() -> None:
    film = filmed("async", "split")
    assert "B is the new leader, but A still thinks it leads." in sentences(film)
    assert titles(film) == []


@pytest.mark.parametrize(
    ("setup", "presses", "missing"),
    [
        ("async", "kill leader, kill leader, write, time out", "no node can reach the 2 votes"),
        ("mysql", "write, kill leader, write", "until you promote a replica"),
    ],
)
def test_retries_are_one_sentence_that_names_whats_missing(setup: str, presses: str, missing: str) -> None:
    film = filmed(setup, presses)
    develop([film])
    last = film.shots[-1]
    assert re.match(r"x=\d has to wait: ", last.text)
    assert missing in last.text
    assert last.until_ms - last.from_ms > 20_000
    assert last.has_why
    assert all(each.rate >= 1 for each in film.stills if each.at_ms > last.from_ms and not each.repair)


def test_a_reason_with_a_colon_gets_its_own_sentence() -> None:
    run = walks.played("etcd", "kill B; kill C; 5; write x 2; 1")
    assert run.state["summary"]["text"].startswith("x=2 has to wait. There's no leader: A stepped down")


def test_a_replay_hurries_through_the_election_that_was_just_seen() -> None:
    film = filmed("try-lose-a-write-textbook", "step, step")
    began_ms = film.try_again()
    develop([film])
    told = [each.text for each in film.shots if each.is_caption and each.from_ms >= began_ms]
    assert told == [
        "A sends x=2 to B and C.",
        "B and C confirm x=2.",
        "A says OK, because a majority has x=2.",
    ]
    assert film.run.scenario.about.endswith("We moved the crash, so that it still comes after the answer.")


@pytest.mark.parametrize(
    ("setup", "presses", "sentence"),
    [
        ("async", "kill follower, kill leader", "A and C are dead. There's no leader"),
        ("sync", "kill follower, kill follower, write, repair", "B and C are back."),
        ("patroni-strict", "kill follower, kill follower, write, restart", "for B, which was dead."),
    ],
)
def test_a_sentence_knows_who_is_dead_and_who_is_back(setup: str, presses: str, sentence: str) -> None:
    assert any(sentence in each for each in sentences(filmed(setup, presses)))


def test_a_replay_explains_whats_new_in_it() -> None:
    film = filmed("try-read-the-past-textbook", "step, step")
    film.try_again()
    assert "C is missing a write that you know about, so the read waits." in sentences(film)


def test_a_node_that_is_removed_doesnt_lose_power() -> None:
    film = Film("async", "slow")
    film.rooms.presses.give("tab", ["remove C"])
    film.wait(10_000)
    assert not any(each.topic.startswith("node.killed") for each in film.stills)


def test_a_write_to_a_new_leader_waits_for_its_election_in_the_replay() -> None:
    film = filmed("try-get-two-leaders-textbook", "step, step, step")
    film.try_again()
    outcomes = [(each.value, each.confirmed_by) for each in film.run.account.operations.values()]
    assert outcomes == [("1", "A"), ("2", "B"), ("3", None)]


@pytest.mark.parametrize(
    ("cluster", "script"), [("etcd", "partition A; write x 2"), ("kafka", "kill B; kill C; 5; write x 2")]
)
def test_a_waiting_card_stays_until_its_write_ends(cluster: str, script: str) -> None:
    run, kinds = walks.played(cluster, f"{script}; 0.5"), set()
    write = run.account.operations[run.account.last_write]
    while write.outcome == "pending":
        kinds.add(run.card.shown and run.card.shown.kind)
        run.step()
    assert kinds == {"waiting"}


def test_a_second_write_ends_the_story_of_the_first() -> None:
    film = filmed("try-read-the-past-textbook", "step, write")
    develop([film])
    assert "Now the copies of x=2 leave A." not in [each.text for each in film.shots]
