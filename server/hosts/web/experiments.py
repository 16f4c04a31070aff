"""The pages of experiments: the sweep files in `lessons/experiments/`."""

from __future__ import annotations

from typing import TYPE_CHECKING

import flask

from server.hosts.web import pages
from server.hosts.web.visitors import Visitors

if TYPE_CHECKING:
    from server.teaching.lessons.experiments import Experiments


def add_routes(app: flask.Flask, experiments: Experiments, visitors: Visitors) -> None:
    """Add these routes to the application."""

    def page(name: str | None = None) -> flask.Response:
        if (work := experiments.reading()) is not None:
            visitors.run_in_slices(work)
        titles = experiments.titles()
        name = name or next(iter(titles), "")
        return pages.page(
            visitors, "experiments.html", name=name, titles=titles, experiment=experiments.find(name)
        )

    app.add_url_rule("/experiments", "experiments", page)
    app.add_url_rule("/experiments/<name>", "experiments", page)
