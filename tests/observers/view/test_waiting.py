"""The diagram's `waits_for` is the account's answer."""

import pytest

from server.observers.view.waiting import WATCHED_MAX
from tests.support.walks import BASIC_RAFT, played

B_UNHEARD = {"more": 1, "nodes": ["B"], "troubles": {"B": "cut off"}}


def waits(run):
    """Return each operation's `waits_for`, except that of the playground's first write."""
    return [each["waits_for"] for each in run.state["operations"].values()][1:]


@pytest.mark.parametrize(
    ("cluster", "setup", "waits_for"),
    [
        ("textbook", "set replication sync", B_UNHEARD),
        ("postgresql", 'set synchronous_standby_names "FIRST 1 (b)"', B_UNHEARD),
        (
            "textbook",
            "set quorum-check off; set replication quorum; kill C",
            {"more": 1, "nodes": ["B", "C"], "troubles": {"B": "cut off", "C": "dead"}},
        ),
    ],
)
def test_a_follower_that_has_the_write_but_cannot_say_so_is_awaited(cluster, setup, waits_for):
    run = played(cluster, f"{setup}; cut B -> A; write x 2; 2.5", **{"send-delay": "0s"})
    assert "B" in run.account.having(run.account.operations[2])
    assert waits(run) == [waits_for]
    assert "can't answer, so the OK has to wait" in run.state["summary"]["text"]


def test_a_repair_ends_the_wait_of_a_client_s_earlier_write_too():
    stuck = "set replication sync; kill C; write x 2; write y 3; 1"
    assert [each["troubles"] for each in waits(played("textbook", stuck))] == [{"C": "dead"}] * 2
    assert [each["troubles"] for each in waits(played("textbook", f"{stuck}; restart C; 0"))] == [{}] * 2


def test_only_the_newest_writes_are_watched():
    writes = "; ".join(f"write x {number}" for number in range(WATCHED_MAX + 2))
    run = played("textbook", f"set replication sync; kill C; {writes}; 1")
    assert sum(each is not None for each in waits(run)) == WATCHED_MAX


def test_a_retried_write_waits_at_the_new_leader():
    run = played(
        "textbook",
        "set replication sync; set retries 5; kill C; write x 2; 2; kill A; restart C; 10",
        **{"send-delay": "0s"} | BASIC_RAFT,
    )
    write = run.state["operations"]["2"]
    assert (write["outcome"], write["target"]) == ("pending", "B")
    assert write["waits_for"]["troubles"] == {"A": "dead"}
