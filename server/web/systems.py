"""Routes of `/systems`: stories, the vocabulary map and common mistakes."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import flask
from werkzeug.exceptions import NotFound

from server.cluster.commands import CommandRefused
from server.lessons.library import Library, scene_id
from server.lessons.markdown import render
from server.lessons.stories.film import Film
from server.lessons.stories.filming import filming
from server.lessons.stories.findings import TOPICS
from server.lessons.stories.story import SystemsStory
from server.systems import SYSTEMS
from server.web import pages
from server.web.scheduler import Busy
from server.web.visitors import Visitors

VOCABULARY = "vocabulary"
"""The story that tours the vocabulary map, one system at a time. Its moments are the map's rows."""


def add_routes(app: flask.Flask, library: Library, visitors: Visitors) -> None:
    """Add these routes to the application."""
    made: dict[str, tuple[SystemsStory, list[Film]]] = {}

    def films(name: str, story: SystemsStory) -> list[Film]:
        """Return a story's films. They're made again only when its file changes."""
        if name not in made or made[name][0] is not story:
            is_tour = name == VOCABULARY
            parts = [replace(story, panels=(each,)) for each in story.panels] if is_tour else [story]
            try:
                made[name] = story, [visitors.in_turns(filming(each, is_tour=is_tour)) for each in parts]
            except Busy:
                raise
            except CommandRefused as problem:
                raise pages.LeftOut("This story doesn't match its run.", str(problem)) from None
        return made[name][1]

    def page(view: str, **values: Any) -> flask.Response:
        return pages.page(visitors, f"systems/{view}.html", view=view, systems=SYSTEMS, **values)

    def story_page(name: str | None = None) -> flask.Response:
        library.refresh()
        titles = {key: each.title for key, each in library.stories.items() if key != VOCABULARY}
        name = name or next(iter(titles), "")
        story = library.stories.get(name)
        if story is None:
            for each in library.broken:
                if each.path.parent.name == "stories" and scene_id(each.path) == name:
                    raise pages.LeftOut("This story's file has an error.", each.says)
            raise NotFound(f"There's no story called {name[:60]} here.")
        return page(
            VOCABULARY if name == VOCABULARY else "story",
            name=name,
            titles=titles,
            story=story,
            about=render(story.about)[0],
            question=TOPICS[story.topic].question,
            films=films(name, story),
        )

    def mistakes_page() -> flask.Response:
        library.refresh()
        return page("mistakes", corrections=library.corrections, scenarios=library.playable)

    app.add_url_rule("/systems", "systems", story_page)
    app.add_url_rule("/systems/<name>", "systems", story_page)
    app.add_url_rule("/systems/mistakes", "mistakes", mistakes_page)
