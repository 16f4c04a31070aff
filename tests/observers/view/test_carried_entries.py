"""In every family, a message says which entries it brings or confirms, and whether that's news."""

import pytest

from tests.support.walks import new_run

KINDS = {
    "textbook": ("append", "reply"),
    "etcd": ("append", "reply"),
    "postgresql": ("append", "reply"),
    "mysql": ("append", "reply"),
    "kafka": ("records", "fetch"),
    "redis": ("append", "reply"),
}


def sent(run, *lines: str, seconds: int = 5) -> list[dict]:
    """Give some commands, and return the messages that are sent in the next seconds."""
    old, seen, until_us = set(run.state["messages"]), {}, run.now_us + seconds * 1_000_000
    for line in lines:
        run.command(line)
    while (next_us := run.next_at_us()) <= until_us:
        run.advance(next_us)
        seen |= {name: dict(each) for name, each in run.state["messages"].items() if name not in old}
    return list(seen.values())


def news(messages: list[dict], field: str, end: str) -> list[tuple]:
    return sorted(
        (each[end], each["kind"], each[field]) for each in messages if field in each and each["count"]
    )


def last_index(run) -> int:
    return run.state["nodes"]["A"]["replicas"][0]["log"][-1]["index"]


@pytest.mark.parametrize("latency", ["", "1200ms"])
@pytest.mark.parametrize("cluster", KINDS)
def test_a_write_is_brought_and_confirmed_once(cluster, latency):
    """A slow link makes some protocols send again."""
    run, (brings, confirms) = new_run(cluster), KINDS[cluster]
    sent(run, *([f"latency A B {latency}"] if latency and cluster != "etcd" else []))
    messages = sent(run, "write x 2", seconds=12)
    assert news(messages, "last_index", "target") == [(node, brings, last_index(run)) for node in "BC"]
    assert news(messages, "confirms_index", "source") == [(node, confirms, last_index(run)) for node in "BC"]
    assert [each for each in sent(run) if each["count"] or {"last_index", "confirms_index"} & set(each)] == []


def test_a_partial_resync_names_its_entries():
    run = new_run("redis")
    sent(run, "cut A B", "write x 2", "write x 3", seconds=70)
    [resync] = [each for each in sent(run, "heal") if each["label"] == "CONTINUE"]
    assert (resync["first"], resync["more"], resync["last_index"]) == ("x=2", 1, last_index(run))
