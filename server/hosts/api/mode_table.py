"""The handlers for the table of modes. Its runs are played for the first visitor who asks."""

from __future__ import annotations

from server.hosts.api.calls import Call, Reply, data_reply, refusal
from server.hosts.api.service import Service
from server.runs.playground.mode_table import table_of
from server.simulator.cluster.commands import CommandRefused
from server.teaching.lectures.slides.mode_table import page_recipe
from server.teaching.lectures.slides.modes import modes_page
from server.work import Work

UNDER_TRAFFIC = "standard-every-mode"


def table(service: Service, call: Call, system: str) -> Work[Reply]:
    """Return a system's table, with the recording of each row."""
    clips = service.decks.clips
    try:
        recipe = page_recipe(clips, table_of(system))
    except CommandRefused as problem:
        return refusal(str(problem), 404)
    clip = clips.ready(recipe) or (yield from service.host.in_slices(clips.clip(recipe), is_prefetch=True))
    return Reply(clip.facts["data"], kept="until changed")


def traffic(service: Service, call: Call) -> Work[Reply]:
    """Return what the textbook's modes cost under traffic."""
    scenario = service.library.scene(UNDER_TRAFFIC)
    if scenario is None:
        return refusal("This copy of the app lacks the figure “What each mode costs”.", 404)
    page = yield from service.host.in_slices(modes_page(service.decks.clips, scenario))
    return data_reply(page, kept="until changed")
