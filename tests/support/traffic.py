"""Plays *Share the reads* with the commands that the page sends."""

from server.runs.playground.recipes import VARIANTS
from server.runs.run.calm import settle
from server.runs.run.start import CALM, Start
from server.teaching.rooms.catalogue import ours
from server.teaching.rooms.first_runs import new_playground

SECOND = 1_000_000


def sharing_commands(system="textbook"):
    """Kafka has no such recipe, so it gets the traffic of the other real systems."""
    variant = VARIANTS.get(f"try-share-the-reads-{system}", VARIANTS["try-share-the-reads-mysql"])
    return ["try share-the-reads", *variant.setup]


def playground(system="textbook", seed=1):
    run = ours().start_run(new_playground(Start(seed, {"system": system}, CALM)))
    settle(run)
    return run


def play(run, *lines, seconds=8):
    for line in lines:
        run.command(line)
    run.advance(run.now_us + int(seconds * SECOND))
    run.take_steps()
    return run
