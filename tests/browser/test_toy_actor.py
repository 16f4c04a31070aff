"""A new actor needs a class and a profile, and no change to shared code. This file adds a witness."""

import re

import pytest
from playwright.sync_api import expect

from server import Cluster, CommandRefused
from server.observers.view import actors
from server.simulator.cluster.actor_profiles import ACTORS, ActorProfile
from server.simulator.cluster.actors import Actor
from server.simulator.cluster.protocols.votes.replica import RaftReplica


class Witness(Actor):
    address = "witness"


def witness_status(state, address):
    return {"says": f"sees {state['leaders'][0]} lead", "is_needed": False}


@pytest.fixture
def cluster(monkeypatch):
    profile = ActorProfile(
        "witness", "the witness", "Witness", "observers.view.actors:witness_status", is_mortal=True
    )
    monkeypatch.setitem(ACTORS, "witness", profile)
    monkeypatch.setattr(actors, "witness_status", witness_status, raising=False)
    monkeypatch.setattr(RaftReplica, "actors", staticmethod(lambda settings: (Witness,)))
    return Cluster()


def test_it_is_killed_cut_off_and_narrated(cluster):
    cluster.do("kill the witness", "wait 1s")
    assert cluster.summary().startswith("The witness is dead.")
    with pytest.raises(CommandRefused, match="already dead"):
        cluster.do("kill witness")
    cluster.do("restart witness", "cut witness A", "wait 1s")
    assert cluster.ask("link(witness, A).cut") is True
    assert re.search(r"The witness is dead.*The witness is back.*witness and A", cluster.story(), re.S)


def test_it_is_drawn(cluster, page, tmp_path):
    def show(name):
        cluster.save(tmp_path / name)
        page.goto((tmp_path / name).as_uri())
        expect(page.locator("#diagram .node")).to_have_count(3)
        bar = page.get_by_role("slider", name="Moment shown")
        expect(bar).to_have_attribute("aria-valuetext", re.compile("of"))
        bar.press("End")

    cluster.do("cut witness B", "wait 1s")
    show("cut.html")
    expect(page.get_by_label("Witness, sees A lead")).to_be_visible()
    expect(page.locator(".link.broken:visible")).to_have_attribute("data-id", "B-witness")
    cluster.do("kill witness", "wait 1s")
    show("dead.html")
    expect(page.locator(".actor.dead")).to_contain_text("Witness")
