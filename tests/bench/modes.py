"""Part `modes`: a run in every mode, compared with those runs undrawn, and a neighbour's wait beside it."""

from __future__ import annotations

from contextlib import closing
from itertools import cycle
from threading import Event

from server.runs.playground.every_mode import EveryMode
from server.runs.run.run import Run
from server.runs.sharing import links
from server.teaching.rooms.catalogue import ours
from server.work import finish

from .browser import served
from .measure import take_turns
from .neighbours import ALONE_SECONDS, Neighbour, Visitor, answers_row, meanwhile
from .replaying import cpu_seconds_of
from .report import Row

RATIO_MAX = 1.5


def modes() -> list[Row]:
    """Measure the run of the standard figure."""
    run = Run(scenario=ours().library.scenarios["standard-every-mode"])
    run.play_script()

    def play_rows() -> list[Run]:
        every = EveryMode(run)
        return [finish(every.play(each))[1] for each in every.modes]

    def play_undrawn() -> None:
        for scenario in scenarios:
            Run(scenario=scenario, is_drawn=False).play_script()

    scenarios = [links.scenario_of(links.shared_run(each), "") for each in play_rows()]
    own, peer = take_turns(lambda: cpu_seconds_of(play_rows), lambda: cpu_seconds_of(play_undrawn), rounds=3)
    figures = f"{own:.2f} s", f"{peer:.2f} s, undrawn", own / peer
    row = Row("modes: a run in every mode", *figures, f"≤ {RATIO_MAX}", own <= RATIO_MAX * peer)
    return [row, _beside(links.write_link(links.shared_run(run, run.now_us)))]


def _beside(link: str) -> Row:
    def ask_for_rows(over: Event) -> None:
        positions = cycle(range(3))
        while not over.wait(0.01):
            visitor.get(f"/mode.json?position={next(positions)}")

    with (
        served("server", "serve", "--port", "0", "--data", ":memory:") as address,
        closing(Neighbour(address)) as neighbour,
        closing(Visitor(address)) as visitor,
    ):
        alone = neighbour.answers_ms(ALONE_SECONDS)
        visitor.ask(visitor.tab, "open", link=link)
        visitor.clients.rest(ALONE_SECONDS)
        with meanwhile(ask_for_rows):
            beside = neighbour.answers_ms(2 * ALONE_SECONDS)
    return answers_row(f"modes: answers beside {visitor.done['/mode.json']} rows, p99", beside, alone)
