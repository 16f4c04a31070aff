"""Routes of `/systems`: stories, the vocabulary map, common mistakes, and the page for a configuration."""

from __future__ import annotations

from typing import Any

import flask

from server.hosts.web import pages
from server.hosts.web.visitors import Visitors
from server.simulator.files.text import FILE_BYTES_MAX
from server.simulator.systems import SYSTEMS
from server.teaching.lessons.library import Library
from server.teaching.lessons.lookup import find_story
from server.teaching.lessons.markdown import render
from server.teaching.lessons.stories.cache import VOCABULARY, FilmCache
from server.teaching.lessons.stories.findings import TOPICS


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add these routes to the application."""
    cache = FilmCache(visitors.run_in_slices)

    def page(view: str, **values: Any) -> flask.Response:
        return pages.page(visitors, f"systems/{view}.html", view=view, systems=SYSTEMS, **values)

    def story_page(name: str | None = None) -> flask.Response:
        library.refresh()
        titles = {key: each.title for key, each in library.stories.items() if key != VOCABULARY}
        name = name or next(iter(titles), "")
        story = find_story(library, name)
        return page(
            VOCABULARY if name == VOCABULARY else "story",
            name=name,
            titles=titles,
            story=story,
            about=render(story.about)[0],
            question=TOPICS[story.topic].question,
            films=cache.films(name, story),
        )

    def mistakes_page() -> flask.Response:
        library.refresh()
        return page("mistakes", corrections=library.corrections, scenarios=library.playable)

    def configuration_page() -> flask.Response:
        from server.runs.configurations.examples import EXAMPLES  # The server's start doesn't need these.
        from server.runs.configurations.formats import FORMATS

        presets = {each.system.name: each.system for each in FORMATS.values()}.values()
        return page(
            "configuration", formats=FORMATS, examples=EXAMPLES, presets=presets, bytes_max=FILE_BYTES_MAX
        )

    app.add_url_rule("/systems", "systems", story_page)
    app.add_url_rule("/systems/<name>", "systems", story_page)
    app.add_url_rule("/systems/mistakes", "mistakes", mistakes_page)
    app.add_url_rule("/systems/configuration", "configuration", configuration_page)
