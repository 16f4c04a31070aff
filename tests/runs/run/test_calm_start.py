"""The calm start, for every system."""

from __future__ import annotations

import pytest

from server.observers.captions.cues import cue_at
from server.observers.language.facts import replicas_of
from server.runs.sharing import exchange
from server.teaching.rooms.catalogue import ours
from tests.support.calm_start import EACH_SYSTEM, Settings, calm


@pytest.mark.parametrize(
    "settings",
    [
        *EACH_SYSTEM,
        {"system": "postgresql", "patroni": "on"},
        {"nodes": 9, "replication": "sync"},
        {"nodes": 6, "shards": 6, "replication-factor": 2},
    ],
    ids=str,
)
def test_x_is_on_every_node_and_nothing_else_is_going_on(settings: Settings) -> None:
    run = calm(settings)
    [write] = run.state["operations"].values()
    assert write["outcome"] == "ok"
    assert {each["store"]["x"]["value"] for each in replicas_of(run.state, write["shard"]).values()} == {"1"}
    assert cue_at(run.moment, run.now_us) is None
    assert run.script_frame is None
    assert run.now_us < 3_000_000
    run.advance(30_000_000)
    assert len(run.state["operations"]) == 1


def test_a_write_that_can_never_arrive_doesnt_hold_up_the_start() -> None:
    assert calm({"delivery": "by-hand"}).state["operations"]["1"]["outcome"] == "pending"


@pytest.mark.parametrize("command", ["read x by 2", "partition A client 2", "cut client 2 A"])
def test_the_only_client_is_you_until_another_one_has_a_part(command: str) -> None:
    run = calm()
    run.command("write x 2")
    assert run.moment is not None
    assert run.moment["named"] == "You ask A to write x=2."
    assert run.moment["text"] == "Client 1 asks A to write x=2."
    run.command("partition A client 1")
    assert run.state["run"]["names"] == {"1": "you"}
    run.command(command)
    assert run.state["run"]["names"] == {}


def test_a_link_to_a_calm_run_has_the_same_client() -> None:
    start, _ = exchange.open_link(exchange.share(calm())[0])
    assert ours().start_run(start).state["run"]["names"] == {"1": "you"}
