"""A file's tags describe one member, not the cluster."""

from __future__ import annotations

from server.runs.configurations import answers
from server.runs.sharing import exchange, links
from server.work import finish


def test_only_the_last_standby_is_never_promoted() -> None:
    """B still takes over, and the link replays the try with C's tag."""
    answer = finish(answers.read(b"scope: a\ntags: {failover_priority: 0}"))
    cell = finish(answers.row(answer["link"]))["cells"][0]
    assert cell["says"] == "Lost"
    shared = links.read_link(cell["run"]["link"])
    assert "nofailover" not in shared.settings
    assert "set agent-no-failover on on C" in str(shared.commands[0])
    assert finish(exchange.check_link(cell["run"]["link"], 100_000)) is None
