"""Whatever line a room accepts is stored, linked and exported in one spelling, and reads back the same."""

from __future__ import annotations

from contextlib import suppress
from random import Random
from urllib.parse import quote, unquote

import pytest

from server.hosts.web.stores.store import Store
from server.observers.language import parse, print_command
from server.runs.run.branches import TimedCommand
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.start import OWN, Start
from server.runs.sharing import exchange, links
from server.simulator.cluster import CommandRefused
from server.teaching.rooms.requests import RestartRequest
from tests.support.random_lines import random_ordinary_line
from tests.support.real_rooms import opened_harness
from tests.support.stores import put_command
from tests.support.tiers import seeds


def stored_lines(store: Store) -> list[str]:
    return [each.text for each in store.load("key").commands[1]]


@pytest.mark.slow
@seeds(by_day=12, at_night=250)
def test_any_accepted_line_survives(seeds: range) -> None:
    """The store, a link and a scenario file each give the same events again."""
    for seed in seeds:
        random, store = Random(seed), Store(None)
        harness = opened_harness(store, Start(seed=seed))
        for _ in range(14):
            harness.tick(random.random() / 4)
            with suppress(CommandRefused):
                harness.command(random_ordinary_line(random, "ABC"))
        harness.rooms.save()
        run = harness.rooms.table.look("key").run
        assert [print_command(parse(line)) for line in stored_lines(store)] == stored_lines(store)
        assert opened_harness(store).rooms.table.look("key").run.simulation.trace == run.simulation.trace
        link = exchange.share(run)[0]
        # Some programs escape a link's punctuation, and some unescape its letters.
        for passed_on in (
            quote(link, safe="%&=+"),
            unquote(link.replace("%2", "%252").replace("%3", "%253")),
        ):
            assert links.read_link(passed_on) == links.read_link(link), link
        for text in (exchange.open_link(link)[0].file, "".join(exchange.export(run, "scenario.yaml")[1])):
            again = Run(scenario=read_scenario(text, "again.yaml"))
            again.play_script()
            again.advance(run.now_us)
            assert again.simulation.trace == run.simulation.trace, link
        store.close()


def test_one_spelling_is_stored() -> None:
    store = Store(None)
    harness = opened_harness(store)
    harness.command("PUT name = “José 100%; a -> b”;")
    harness.command("crash primary")
    assert stored_lines(store) == ['write name "José 100%; a -> b"', "kill leader"]
    harness.rooms.actions.restart("tab", RestartRequest(lanes=[{}, {}]))
    harness.command("2 : get x")
    assert stored_lines(store) == ["2: read x"]


def test_a_number_with_two_readings_keeps_its_old_one_where_nobody_can_be_asked() -> None:
    file = "settings: {capacity: 5.000/s}\nscript: [load writes 2.000/s]"
    with pytest.raises(CommandRefused, match="can be read two ways"):
        read_scenario(file, "typed.yaml")
    shared = links.read_link("v=1&set=capacity:5.000/s&do=0:load+writes+2.000/s&end=0")
    assert (shared.settings, shared.commands[0].text) == ({"capacity": 5}, "load writes 2/s")
    store = Store(None)
    opened_harness(store, Start(scenario=OWN, file=file))
    put_command(store, "key", 1, 1, TimedCommand(0, "load reads 3.000/s"))
    run = opened_harness(store).rooms.table.look("key").run
    assert run.state["settings"]["capacity"] == 5
    assert [each.text for each in run.commands] == ["load writes 2/s", "load reads 3/s"]


def test_a_range_can_begin_at_any_letter() -> None:
    run = Run(scenario=links.scenario_of(links.read_link("v=1&set=sharding:range,splits:é,я"), ""))
    assert [run.simulation.settings.routing.shard_of(key) for key in ("a", "École", "яблоко")] == [0, 1, 2]
