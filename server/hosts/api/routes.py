"""Says who answers each address of a site of plain files: a shared handler, a file, or nobody.

The keys are Flask's endpoints. A test fails for an endpoint that's in none of the three tables.
"""

from __future__ import annotations

import re
from collections.abc import Callable
from pkgutil import resolve_name
from typing import NamedTuple, cast

from server import paths
from server.hosts.api.calls import Reply
from server.runs.sharing.exchange import FILE_BYTES_MAX
from server.simulator.files import text
from server.work import Work

MESSAGE_BYTES_MAX = 64 * 1024
SENT_ORDER_BYTES_MAX = 300 * 1024
"""Room for the largest running order, however it's encoded: JSON or a form can make six bytes of one."""


class Route(NamedTuple):
    """An address whose answer depends on the visitor, or takes a run."""

    method: str
    rule: str
    """The path, with `<name>` for each of the handler's further arguments."""
    handler: str
    """Its module in this package and its name. It's text, so that it's imported only when it's used."""
    bytes_max: int = MESSAGE_BYTES_MAX
    """The largest body. For a file it's one byte more: the handler gets that much, and says why not."""
    is_part: bool = False
    """True if the reply is the main part of a page. Flask's own view then sends the whole page."""
    needs_room: bool = False
    """True if the handler needs the visitor's room in this worker's memory. `Call.room` insists on it."""

    def load(self) -> Callable[..., Work[Reply]]:
        """Return the handler, which takes the `Service`, the `Call` and the parts of the path."""
        return cast(Callable[..., Work[Reply]], resolve_name(f"server.hosts.api.{self.handler}"))


HANDLERS = {
    "history": Route("GET", "/history.json", "runs:history", needs_room=True),
    "track": Route("GET", "/track.json", "runs:track", needs_room=True),
    "cure": Route("GET", "/cure.json", "runs:cure", needs_room=True),
    "why": Route("GET", "/why.json", "runs:why", needs_room=True),
    "winners": Route("GET", "/winners.json", "runs:winners", needs_room=True),
    "mode": Route("GET", "/mode.json", "runs:mode", needs_room=True),
    "moved": Route("GET", "/moved.json", "runs:moved", needs_room=True),
    "logs_read": Route("POST", "/logs/read.json", "runs:read_logs"),
    "export": Route("GET", "/export/<name>", "runs:export", needs_room=True),
    "bring": Route("POST", "/scenario", "runs:open_scenario", FILE_BYTES_MAX + 1, needs_room=True),
    "experiment_report": Route("GET", "/experiments/<name>/results.json", "experiments:report"),
    "experiment_given": Route("GET", "/experiments/<name>/given.json", "experiments:given"),
    "experiment_table": Route("GET", "/experiments/<name>/results.csv", "experiments:table"),
    "configuration_read": Route(
        "POST", "/configuration/read.json", "configurations:read", text.FILE_BYTES_MAX + 1
    ),
    "configuration_row": Route("GET", "/configuration/row.json", "configurations:row"),
    "configuration_change": Route("GET", "/configuration/change.json", "configurations:change"),
    "configuration_search": Route("GET", "/configuration/search.json", "configurations:search"),
    "case_search": Route("GET", "/interview/cases/<name>/search.json", "cases:search"),
    "drag_runs": Route("GET", "/drags/<name>/<language>/<step>.json", "drags:runs"),
    "mode_table": Route("GET", "/compare/tables/<system>.json", "mode_table:table"),
    "mode_traffic": Route("GET", "/compare/traffic.json", "mode_table:traffic"),
    "practice_steps": Route("GET", "/practice/<name>/steps.json", "practice:steps"),
    "practice_print": Route("GET", "/practice/<name>/print", "handouts:practice_part", is_part=True),
    "recording": Route("GET", "/recordings/<key>.json", "halls:recording"),
    "start_hall": Route("POST", "/halls", "halls:start", SENT_ORDER_BYTES_MAX + 1),
    "hall_votes": Route("GET", "/hall/<code>/votes.csv", "halls:votes"),
    "hall_outline": Route("GET", "/hall/<code>/outline.json", "halls:outline"),
    "embed_slides": Route("GET", "/embed/slides.json", "frames:slides"),
    "lecture_data": Route("POST", "/teach/order.json", "halls:open_order", SENT_ORDER_BYTES_MAX + 1),
    "lecture_preview": Route("POST", "/teach/preview.json", "halls:preview"),
    "lecture_slides": Route("POST", "/teach/slides.json", "halls:all_slides", SENT_ORDER_BYTES_MAX + 1),
    "lecture_demo": Route("POST", "/teach/demo.json", "halls:demo", SENT_ORDER_BYTES_MAX + 1),
    "lecture_own_print": Route(
        "POST", "/teach/new/print", "handouts:own_part", SENT_ORDER_BYTES_MAX + 1, is_part=True
    ),
}
"""The routes that Flask and the engine both serve."""

WRITTEN = {
    "static", "home", "play", "compare", "own_comparison", "embed", "real", "experiments", "systems",
    "mistakes", "configuration", "learn", "playground", "lab", "lab_sandbox", "lab_program",
    "scenarios", "presets", "language", "glossary", "quizzes_data",
    "lessons", "lesson_page", "lesson_print", "lesson_read",
    "interview", "interview_page", "interview_print",
    "challenges", "challenge_page", "challenge_print",
    "outages", "outage_page", "outage_print",
    "interview_drill", "interview_sheet", "sheet_pictures_data", "case_page",
    "practice", "practice_page",
    "teach", "lecture_page", "lecture_print", "lecture_editor", "hall_wall", "hall_console", "homework",
    "manual", "manual_page", "manual_picture", "manual_source", "image", "search_data", "figures_data",
}  # fmt: skip
"""The pages and data that are the same for everybody, so that `build` writes them to files."""

PHONES = "Voting by phone"
HOMEWORK = "Homework with results"
NEEDS_SERVER = {
    "progress_keep": ("/progress", "A transfer code"),
    "progress_fetch": ("/progress/fetch", "A transfer code"),
    "mirror": ("/mirror", "A copy of your work"),
    "real_action": ("/real/<action>", "Starting real servers"),
    "join": ("/join/<code>", PHONES),
    "join_in_capitals": ("/JOIN/<code>", PHONES),
    "hall_qr": ("/hall/<code>/qr.svg", PHONES),
    "homework_action": ("/homework/<action>.json", HOMEWORK),
    "homework_results": ("/teach/homework/results", HOMEWORK),
    "homework_qr": ("/homework/<code>/qr.svg", HOMEWORK),
    "student_page": ("/homework/<code>", HOMEWORK),
    "student_in_capitals": ("/HOMEWORK/<code>", HOMEWORK),
    "student_item": ("/homework/<code>/<folder>/<name>", HOMEWORK),
    "student_lab": ("/homework/<code>/lab/<name>", HOMEWORK),
    "healthz": ("/healthz", "A health check"),
    "metrics": ("/metrics", "Monitoring"),
}
"""The rule of each remaining route, and what it's for."""
_FLAGS = {PHONES: " --host 0.0.0.0", HOMEWORK: " --host 0.0.0.0", "Starting real servers": " --real"}


def needs_server(what: str) -> str:
    """Return the sentence for something that a site of plain files can't do."""
    line = f"{paths.command(is_public=True)} serve{_FLAGS.get(what, '')}"
    return f"{what} needs a server, and this site has none. To start one, run: {line}"


def match_rule(rule: str, path: str) -> dict[str, str] | None:
    """Return the parts of a path by their names in a rule, or None if the rule is for other paths."""
    found = re.fullmatch(re.sub(r"<(\w+)>", r"(?P<\1>[^/]+)", re.escape(rule)), path)
    return None if found is None else found.groupdict()
