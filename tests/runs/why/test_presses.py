"""The words for the presses that everybody makes.

`stories/` has the commonest sequences, with the simulator's events between our sentences. After an intended
change, run `python3 -m tests tests/runs/why/test_presses.py --rewrite` and read the diff.
"""

import re
from pathlib import Path

import pytest

from server.observers.captions import status
from server.observers.captions.fetch import FetchMoments
from server.observers.mechanisms.gaps import Gap
from tests.support.presses import SETUPS, visit

COMMON_SETUPS = (
    "async", "semi-sync", "quorum", "sync", "postgresql", "postgresql-waits", "kafka", "kafka-waits", "redis",
    "redis-waits", "etcd",
)  # fmt: skip
STORIES = [
    *(f"{setup}: write @ok, kill leader" for setup in SETUPS if setup in COMMON_SETUPS),
    "async: write, read follower",
    "async: write @ok, read follower",
    "async: write, kill leader",
    "async: write @ok, kill leader @soon",
    "async: write @ok, kill leader, read",
    "async: write @ok, kill leader, restart",
    "async: write @ok, shut down",
    "async: write @ok, split",
    "async: kill leader @soon, write",
    "async: kill leader, kill leader, write",
    "async: split @soon, write, heal",
    "quorum: write @sent, kill leader",
    "quorum: kill follower, write",
    "quorum: split @soon, write",
    "sync: write @ok, write @logged, kill leader",
    "sync: kill follower, write",
    "postgresql: write @ok, kill leader, promote",
    "postgresql: kill leader, promote, restart",
    "postgresql: split, write @ok, read follower",
    "postgresql-waits: write @logged, split",
    "postgresql-waits: promote, write",
    "mysql: write @ok, kill leader, restart",
    "mysql-waits: split, write, promote",
    "mariadb-waits: write @ok, kill leader, promote",
    "kafka: write @ok, read",
    "kafka-waits: write @sent, kill leader",
    "kafka-waits: shut down",
    "redis: write, kill leader @soon, restart",
    "etcd: split, read follower",
]


@pytest.mark.smoke
@pytest.mark.parametrize("name", STORIES)
def test_a_common_story_is_told_as_recorded(name, pytestconfig):
    record = Path(__file__).with_name("stories") / (re.sub(r"\W+", "-", name) + ".txt")
    one = visit(name)
    transcript = one.transcript()
    assert one.faults == []
    if pytestconfig.getoption("--rewrite"):
        record.write_text(transcript, encoding="utf-8")
    assert transcript == record.read_text(encoding="utf-8")


@pytest.mark.parametrize(
    ("owner", "lies", "name", "claim"),
    [
        (status, {"_progress": ""}, "sync: write", "has_not_gone_back"),
        (Gap, {"unsent_at": None}, "async: write @ok, split", "gap/partition"),
        (
            FetchMoments,
            {"_can_confirm": True, "_reaches": True},
            "kafka-waits: write @sent, kill leader",
            "is_there",
        ),
    ],
)
def test_the_checks_catch_a_wrong_sentence(monkeypatch, owner, lies, name, claim):
    for function, answer in lies.items():
        monkeypatch.setattr(owner, function, lambda *_, answer=answer: answer)
    one = visit(name)
    one.mechanism()
    assert any(fault.startswith(claim) for fault in one.faults)


@pytest.mark.smoke
@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("async: write @ok, kill leader @soon, restart", "Then A died"),
        ("async: promote, write @logged, kill leader @soon", "B had logged x=2, but died"),
        ("postgresql: split @soon, shut down, kill follower", "A is shutting down"),
        ("postgresql: split @soon, shut down, write", "A had begun to shut down"),
        ("postgresql: promote, kill leader @soon, restart", "B leads in place of A"),
        ("mysql-waits: write @logged, split @soon, shut down", "A was shutting down"),
        ("kafka: kill follower, restart, write", "hasn't resumed since C's restart"),
        ("redis: kill leader, restart, write", "B took over and stopped copying A"),
        ("redis: kill leader, kill follower, kill leader", "Each of them crashed"),
        ("redis: promote, write, write, kill leader, restart", "stayed with A"),
        ("redis-waits: kill leader @soon, write", "30 s to notice that A was gone"),
        ("etcd: shut down, restart", "took over after A had begun to shut down"),
        ("mysql: shut down, write, read follower", "x=2, isn't in any node's"),
        ("etcd: split, read follower, kill follower", "A had received the read of x, but died"),
        ("redis: kill leader, write @ok, restart, read", "went to B, the master,"),
        ("postgresql-waits: split, write, heal", "while B and C were cut off"),
        ("mariadb-waits: kill follower, kill leader @soon, promote, write, split", "fell back"),
        ("semi-sync: split @soon, read follower, write @logged, heal", "A discarded x=2"),
        ("mysql-waits: promote, write @logged, shut down, restart", "A has already said OK to x=2"),
        ("sync: kill leader, write, restart", "the client had given up"),
        ("semi-sync: split, read, heal", "A stepped down because no majority"),
        ("etcd: write @sent, kill follower, split, restart", "for as long as C was dead"),
        ("quorum: kill leader, split, promote", "had been promoted, but stepped down"),
        ("kafka-waits: kill follower, kill leader, split @soon, restart", "alone in the ISR"),
        ("kafka-waits: split, write", "in A's copy of it"),
        ("mariadb: kill leader, promote, shut down, read", "B led last, and is shut down"),
        ("redis-waits: split, heal", "until a Sentinel tells it"),
        ("redis: split, kill leader, write @logged, restart", "A didn't know that C had taken over"),
        ("mysql-read-only: shut down, restart, kill follower", "read_only applies to A too"),
        ("etcd: write, kill leader @soon, split, restart, read follower", "After a restart, A only answers"),
        ("redis: shut down, promote, restart", "led before C too"),
        ("mariadb-waits: kill follower, promote, kill leader, write", "B and C were dead"),
        ("kafka+shards: kill leader, write @ok, shut down", "x=2 hadn't reached C yet"),
        ("redis-waits+traffic: kill leader @soon, restart", "B and C had k40=7 too"),
    ],
)
def test_a_rarer_sequence_gets_its_own_reason(name, says):
    one = visit(name)
    assert says in one.mechanism()
    assert one.faults == []


def test_a_read_that_misses_the_newest_write_is_not_praised_for_an_older_one():
    assert "fresh" in visit("mysql: write, read follower").card()
    assert visit("mysql: write, write @logged, read follower").card() == ""


@pytest.mark.parametrize(
    ("name", "says"),
    [
        ("mysql: kill follower, promote, kill leader", "no source until you restart B"),
        ("redis: promote, kill leader", "settle on one"),
        ("mysql: promote, promote", "Several sources at once: C has taken over, but A and B don't know"),
    ],
)
def test_the_page_tells_who_can_lead_after_a_promotion(name, says):
    assert any(says in text for _, text in visit(name).lines)


def test_a_cancelled_wait_is_not_called_asynchronous_replication():
    one = visit("patroni-waits: write @logged, split @soon, cancel")
    assert one.card().startswith("Told OK, then lost")
    assert "asynchronous" not in one.card()
    assert one.faults == []
