"""Tests for stale reads and the session guarantees."""

from __future__ import annotations

import pytest

from server.simulator.cluster import events
from server.simulator.cluster.messages import LogEntry
from tests.support.staged_events import Stage, started


def two_writes(followers: str = "") -> tuple[Stage, int, int, LogEntry, LogEntry]:
    """Write x=1 to every node at 1 s, then x=2 to A and `followers` at 2 s."""
    stage = started()
    stage.at(1)
    first, one = stage.write("A", 1, 1, "x", "1", followers="BC")
    stage.at(2)
    second, two = stage.write("A", 2, 1, "x", "2", followers=followers)
    return stage, first, second, one, two


# --- stale reads -----------------------------------------------------------------------------------


def test_read_that_misses_an_acknowledged_write_is_stale() -> None:
    """A stale read reports how many writes and seconds it was behind, and the leader's value."""
    stage, _, second, _, _ = two_writes()
    stage.at(5)
    read = stage.read("B", "x", "1", 1, 1, client="2")
    judgement = stage.judges.read(read)
    assert judgement is not None
    assert (judgement.stale, judgement.entries, judgement.staleness_us) == (True, 1, 3_000_000)
    assert (judgement.leader, judgement.leader_value, judgement.leader_version) == ("A", "2", 2)
    assert (judgement.node, judgement.value, judgement.version) == ("B", "1", 1)
    assert judgement.entries_behind == 1
    assert judgement.says == (
        "B answered x=1 and missed 1 acknowledged write to x: x=2 had been acknowledged 3 s earlier; "
        "it was 1 log entry behind A."
    )
    assert stage.findings[-1].operations == (second, read) or stage.findings[-2].operations == (second, read)
    assert stage.judges.stale_reads == 1


def test_same_read_after_the_write_arrived_is_fresh() -> None:
    """A read of the latest acknowledged write is fresh."""
    stage, _, _, _, _ = two_writes(followers="B")
    judgement = stage.judges.read(stage.read("B", "x", "2", 2, 2, client="2"))
    assert judgement is not None
    assert (judgement.stale, judgement.entries, judgement.staleness_us) == (False, 0, 0)
    assert stage.judges.stale_reads == 0
    assert stage.broken() == []


def test_missing_a_write_acknowledged_during_the_read_is_not_stale() -> None:
    """A read isn't stale if it only misses a write acknowledged after the read began."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="BC")
    read = stage.call("read", "x", client="2", target="B")
    stage.write("A", 2, 1, "x", "2")
    stage.answer(read, "B", "1", 1, 1)
    stage.end(read, value="1", node="B", version=1, client="2")
    judgement = stage.judges.read(read)
    assert judgement is not None
    assert not judgement.stale
    assert judgement.says == "B answered x=1 while the leader, A, had x=2: no promise was broken."
    assert stage.judges.verdicts()["linearizable"].held is True


def test_missing_writes_are_counted_without_those_told_later() -> None:
    """A stale read's count and age cover only the writes acknowledged before it began."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="BC")
    for index in (2, 3, 4):
        stage.at(index)
        stage.write("A", index, 1, "x", str(index))
    read = stage.call("read", "x", client="2", target="B")
    stage.write("A", 5, 1, "x", "5")
    stage.at(9).answer(read, "B", "1", 1, 1)
    judgement = stage.judges.read(read)
    assert judgement is not None
    assert (judgement.entries, judgement.staleness_us, judgement.missed_label) == (3, 7_000_000, "x=2")
    assert judgement.entries_behind == 4


@pytest.mark.parametrize(("called_s", "is_broken"), [(11.9, False), (12.0, False), (12.1, True)])
def test_read_may_be_behind_as_far_as_the_bound_allows(called_s: float, is_broken: bool) -> None:
    """The staleness bound runs from the first missed write's acknowledgement to the start of the read."""
    stage = Stage(replication="async", staleness_bound=10_000_000)
    stage.lead("A", 1, "initial")
    write, _ = stage.at(2).write("A", 1, 1, "x", "1")
    read = stage.at(called_s).call("read", "x", target="B")
    stage.at(30).answer(read, "B", None, 0, 0)
    stage.end(read, node="B")
    assert ("bounded_staleness" in stage.broken()) is is_broken
    if is_broken:
        finding = stage.judges.evidence("bounded_staleness")[0]
        assert finding.operations == (write, read)
        assert finding.says == (
            "Client 1 read no x from B at 12.10 s, but x=1 had been acknowledged 10.1 s earlier. "
            "The staleness bound is 10 s."
        )


def test_staleness_counts_from_the_write_that_was_told_first() -> None:
    """Staleness is measured from the earliest acknowledgement, even if an older entry was missed too."""
    stage = started()
    slow = stage.at(1).call("write", "x", "1")
    stage.apply("A", stage.append("A", 1, 1, slow))
    told, _ = stage.at(2).write("A", 2, 1, "x", "2", client="2")
    stage.at(6).end(slow)
    judgement = stage.judges.read(stage.at(8).read("B", "x", None, 0, 0, client="2"))
    assert judgement is not None
    assert (judgement.missed, judgement.entries, judgement.staleness_us) == (told, 2, 6_000_000)


def test_read_is_judged_by_the_answer_that_was_taken_of_two_from_one_node() -> None:
    """If a node answers a read twice, only the answer that the client accepted is judged."""
    stage, _, second, _, two = two_writes()
    read = stage.at(5).call("read", "x", target="B")
    stage.answer(read, "B", "1", 1, 1)
    stage.receive("B", two)
    stage.apply("B", two)
    stage.answer(read, "B", "2", 2, 2)
    stage.end(read, value="1", node="B", version=1)
    judgement = stage.judges.read(read)
    assert judgement is not None
    assert (judgement.value, judgement.stale, judgement.missed) == ("1", True, second)
    assert "read_your_writes" in stage.broken()


def test_other_keys_do_not_make_a_read_stale() -> None:
    """Missing a write to another key doesn't make a read stale."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="BC")
    stage.write("A", 2, 1, "y", "2")
    judgement = stage.judges.read(stage.read("B", "x", "1", 1, 1))
    assert judgement is not None
    assert not judgement.stale
    assert judgement.entries_behind == 1


def test_reading_a_deleted_key_is_fresh() -> None:
    """After a delete, reading no value is fresh and reading the old value is stale."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="B")
    operation = stage.call("delete", "x")
    entry = stage.append("A", 2, 1, operation)
    stage.receive("B", entry)
    stage.apply("AB", entry)
    stage.end(operation)
    judgement = stage.judges.read(stage.read("B", "x", None, 0, 2))
    assert judgement is not None
    assert not judgement.stale
    assert stage.broken() == []
    stale = stage.judges.read(stage.read("B", "x", "1", 1, 1))
    assert stale is not None
    assert stale.stale


def test_missing_a_lost_write_is_not_stale() -> None:
    """Missing a lost write doesn't make a read stale; the write is reported as lost."""
    stage, _, second, _, _ = two_writes()
    stage.kill("A")
    stage.lead("B", 2)
    judgement = stage.judges.read(stage.read("B", "x", "1", 1, 1, client="2"))
    assert judgement is not None
    assert not judgement.stale
    assert list(stage.judges.lost) == [second]


def test_answer_of_a_deposed_leader_is_placed_where_its_log_parts() -> None:
    """A deposed leader's read is stale if the new leader acknowledged another write at the same index."""
    stage, _, _, _, _ = two_writes()
    stage.lead("B", 2)
    stage.write("B", 2, 2, "x", "9", client="2")
    judgement = stage.judges.read(stage.read("A", "x", "2", 2, 2, client="2"))
    assert judgement is not None
    assert (judgement.stale, judgement.entries, judgement.is_dirty) == (True, 1, True)


def test_dirty_read_is_named() -> None:
    """A dirty read is reported when the value's entry isn't in the current leader's log."""
    stage, _, _, _, _ = two_writes()
    stage.lead("B", 2)
    judgement = stage.judges.read(stage.read("A", "x", "2", 2, 2, client="2"))
    assert judgement is not None
    assert not judgement.stale
    assert judgement.says == "A answered x=2 from an entry that isn't in B's log."


def test_judgement_is_of_the_answer_that_the_client_took() -> None:
    """If two nodes answer a read, only the answer that the client accepted is judged."""
    stage, _, _, _, _ = two_writes()
    read = stage.call("read", "x", client="2", target="A")
    stage.answer(read, "A", "2", 2, 2)
    stage.answer(read, "B", "1", 1, 1)
    stage.end(read, value="2", node="A", version=2, client="2")
    judgement = stage.judges.read(read)
    assert judgement is not None
    assert (judgement.node, judgement.stale) == ("A", False)


# --- read your writes ---------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("client", "broken"), [("1", ["linearizable", "read_your_writes"]), ("2", ["linearizable"])]
)
def test_only_the_writer_may_insist_on_its_write(client: str, broken: list[str]) -> None:
    """A stale read breaks read-your-writes only for the client that made the missing write."""
    stage, _, second, _, _ = two_writes()
    read = stage.at(5).read("B", "x", "1", 1, 1, client=client)
    assert stage.broken() == broken
    if client == "1":
        finding = next(each for each in stage.findings if each.promise == "read_your_writes")
        assert finding.operations == (second, read)
        assert finding.says == (
            "Client 1's write x=2 was acknowledged at 2.00 s, but its read at 5.00 s got x=1 from B."
        )


def test_reading_a_newer_write_of_another_client_is_fine() -> None:
    """Reading another client's newer write doesn't break read-your-writes."""
    stage, _, _, _, _ = two_writes(followers="B")
    stage.write("A", 3, 1, "x", "3", client="2", followers="B")
    stage.read("B", "x", "3", 3, 3, client="1")
    assert stage.broken() == []


def test_own_lost_write_is_missed() -> None:
    """Reading the old value after your acknowledged write was lost breaks read-your-writes."""
    stage, _, second, _, _ = two_writes()
    stage.kill("A")
    stage.lead("B", 2)
    read = stage.read("B", "x", "1", 1, 1)
    assert next(each for each in stage.findings if each.promise == "read_your_writes").operations == (
        second,
        read,
    )


def test_own_write_during_the_read_promises_nothing() -> None:
    """A read doesn't have to return a write that was acknowledged after the read began."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="B")
    read = stage.call("read", "x", target="B")
    stage.write("A", 2, 1, "x", "2")
    stage.answer(read, "B", "1", 1, 1)
    stage.end(read, value="1", node="B", version=1)
    assert stage.broken() == []


# --- monotonic reads ----------------------------------------------------------------------------------


def test_reading_new_then_old_goes_back_in_time() -> None:
    """Reading a newer value and then an older one breaks monotonic reads, but only for one client."""
    for second_reader, is_broken in (("2", True), ("3", False)):
        stage, _, _, _, _ = two_writes()
        first = stage.at(4).read("A", "x", "2", 2, 2, client="2")
        second = stage.at(5).read("B", "x", "1", 1, 1, client=second_reader)
        assert ("monotonic_reads" in stage.broken()) is is_broken
        if is_broken:
            finding = next(each for each in stage.findings if each.promise == "monotonic_reads")
            assert finding.operations == (first, second)
            assert finding.says == (
                "Client 2 read x=2 from A at 4.00 s, then x=1, which is older, from B at 5.00 s."
            )


def test_reading_old_then_new_is_fine() -> None:
    """Reading an older value and then a newer one doesn't break monotonic reads."""
    stage, _, _, _, _ = two_writes()
    stage.read("B", "x", "1", 1, 1, client="2")
    stage.read("A", "x", "2", 2, 2, client="2")
    assert "monotonic_reads" not in stage.broken()


def test_what_was_seen_stays_seen_over_many_terms() -> None:
    """Reading the same value again after four leader changes breaks no promise."""
    stage = started()
    stage.write("A", 1, 1, "x", "1", followers="BC")
    stage.read("A", "x", "1", 1, 1, client="2")
    for term in (2, 3, 4, 5):
        node = "ABC"[term % 3]
        stage.lead(node, term)
        stage.receive("ABC".replace(node, ""), stage.append(node, term, term, None))
    stage.read("B", "x", "1", 1, 5, client="2")
    shard = stage.judges.cluster.shards[0]
    first, last = shard.records[(1, 1)], shard.records[(5, 5)]
    assert shard.follows(last, first)
    assert not shard.follows(first, last)
    assert stage.broken() == []


def test_overlapping_reads_are_not_compared() -> None:
    """Monotonic reads doesn't apply to a client's overlapping reads."""
    stage, _, _, _, _ = two_writes()
    first = stage.call("read", "x", client="2", target="A")
    second = stage.call("read", "x", client="2", target="B")
    stage.answer(first, "A", "2", 2, 2)
    stage.end(first, value="2", node="A", version=2, client="2")
    stage.answer(second, "B", "1", 1, 1)
    stage.end(second, value="1", node="B", version=1, client="2")
    assert "monotonic_reads" not in stage.broken()


def test_value_gone_with_its_leader_goes_back_unless_it_was_replaced() -> None:
    """After x=2 is lost, reading x=1 breaks monotonic reads; reading a newer x=9 doesn't."""
    for replaced in (False, True):
        stage, _, _, _, _ = two_writes()
        stage.read("A", "x", "2", 2, 2, client="2")
        stage.kill("A")
        stage.lead("B", 2)
        if replaced:
            stage.write("B", 2, 2, "x", "9", client="3")
            stage.read("B", "x", "9", 2, 2, client="2")
        else:
            stage.read("B", "x", "1", 1, 1, client="2")
        assert ("monotonic_reads" in stage.broken()) is not replaced
        assert ("consistent_prefix" in stage.broken()) is replaced, "no log ever held both x=2 and x=9"


# --- monotonic writes ---------------------------------------------------------------------------------


def test_later_write_without_the_earlier_one() -> None:
    """Losing a client's write but keeping its later one breaks monotonic writes."""
    for client, is_broken in (("1", True), ("2", False)):
        stage, _, second, _, _ = two_writes()
        stage.kill("A")
        stage.lead("B", 2)
        third, _ = stage.write("B", 2, 2, "y", "3", client=client)
        assert ("monotonic_writes" in stage.broken()) is is_broken
        if is_broken:
            finding = next(each for each in stage.findings if each.promise == "monotonic_writes")
            assert finding.operations == (second, third)
            assert finding.says == ("Client 1 wrote x=2, then y=3, but B's log has only y=3: x=2 was lost.")


def test_write_under_way_when_the_other_was_lost_is_not_compared() -> None:
    """Monotonic writes doesn't apply to a client's overlapping writes."""
    stage = started()
    first = stage.call("write", "x", "1")
    second = stage.call("write", "y", "2")
    stage.append("A", 1, 1, first)
    stage.end(first)
    stage.lead("B", 2)
    stage.append("B", 1, 2, second)
    assert list(stage.judges.lost) == [first]
    assert "monotonic_writes" not in stage.broken()


def test_retry_that_comes_late_undoes_the_later_write() -> None:
    """A retry that appends x=1 again after the same client's x=2 breaks monotonic writes."""
    stage, first, second, _, _ = two_writes()
    stage.append("A", 3, 1, first)
    finding = next(each for each in stage.findings if each.promise == "monotonic_writes")
    assert finding.operations == (first, second)
    assert finding.says == (
        "Client 1 wrote x=1, then x=2, but a retry added x=1 to A's log again, after x=2."
    )


def test_retry_that_comes_before_the_later_write_is_harmless() -> None:
    """A retry that appends x=1 again before x=2 doesn't break monotonic writes."""
    stage = started()
    first, _ = stage.write("A", 1, 1, "x", "1")
    stage.append("A", 2, 1, first)
    stage.write("A", 3, 1, "x", "2")
    assert "monotonic_writes" not in stage.broken()


# --- writes follow reads ------------------------------------------------------------------------------


def test_write_without_what_its_writer_had_read() -> None:
    """Writes-follow-reads breaks if the log has a client's write but lost the value it read before."""
    stage, _, _, _, _ = two_writes()
    read = stage.read("A", "x", "2", 2, 2, client="2")
    stage.kill("A")
    stage.lead("B", 2)
    write, _ = stage.write("B", 2, 2, "y", "7", client="2")
    finding = next(each for each in stage.findings if each.promise == "writes_follow_reads")
    assert finding.operations == (read, write)
    assert finding.says == (
        "Client 2 read x=2 from A, then wrote y=7, but B's log has only y=7: "
        "it lacks the x=2 that the client had read."
    )


def test_dirty_read_before_a_write_to_the_new_leader() -> None:
    """A dirty read from a deposed leader, then a write to the new one, breaks writes-follow-reads."""
    stage, _, _, _, _ = two_writes()
    stage.lead("B", 2)
    stage.read("A", "x", "2", 2, 2, client="2")
    stage.write("B", 2, 2, "y", "7", client="2")
    assert "writes_follow_reads" in stage.broken()


def test_write_that_follows_what_was_read_is_fine() -> None:
    """Writes-follow-reads isn't broken if the new leader's log has the value that the client read."""
    stage, _, _, _, _ = two_writes(followers="B")
    stage.read("A", "x", "2", 2, 2, client="2")
    stage.kill("A")
    stage.lead("B", 2)
    stage.write("B", 3, 2, "y", "7", client="2")
    assert "writes_follow_reads" not in stage.broken()


# --- consistent prefix --------------------------------------------------------------------------------


def question_and_answer() -> tuple[Stage, LogEntry, LogEntry]:
    """Write question=1 and then answer=1 to A; B receives neither."""
    stage = started()
    _, question = stage.write("A", 1, 1, "question", "1")
    _, answer = stage.write("A", 2, 1, "answer", "1")
    return stage, question, answer


def test_answer_before_the_question() -> None:
    """Reading the answer from A and then no question from B breaks consistent prefix."""
    stage, _, _ = question_and_answer()
    first = stage.read("A", "answer", "1", 2, 2, client="2")
    second = stage.read("B", "question", None, 0, 0, client="2")
    finding = next(each for each in stage.findings if each.promise == "consistent_prefix")
    assert finding.operations == (first, second)
    assert finding.says == (
        "Client 2 read answer=1 from A, then no question from B, although question=1 was written "
        "before answer=1."
    )
    assert "monotonic_reads" not in stage.broken(), "it never saw either key go back"


def test_question_before_the_answer_is_fine() -> None:
    """Reading the question from A and then no answer from B doesn't break consistent prefix."""
    stage, _, _ = question_and_answer()
    stage.read("A", "question", "1", 1, 2, client="2")
    stage.read("B", "answer", None, 0, 0, client="2")
    assert "consistent_prefix" not in stage.broken()


def test_missing_what_came_later_than_the_answer_is_fine() -> None:
    """Missing a write that's newer than the value already read doesn't break consistent prefix."""
    stage = started()
    stage.write("A", 1, 1, "question", "1", followers="B")
    stage.write("A", 2, 1, "answer", "1")
    stage.write("A", 3, 1, "question", "2")
    stage.read("A", "answer", "1", 2, 3, client="2")
    stage.read("B", "question", "1", 1, 1, client="2")
    assert "consistent_prefix" not in stage.broken()


def test_cas_that_changed_nothing_is_not_missed() -> None:
    """Missing a failed compare-and-set doesn't break consistent prefix."""
    stage = started()
    stage.write("A", 1, 1, "question", "1", followers="B")
    cas = stage.call("cas", "question", "9", expected="7")
    entry = stage.append("A", 2, 1, cas)
    stage.apply("A", entry, changed=False, found="1")
    stage.end(cas, "failed", value="1")
    stage.write("A", 3, 1, "answer", "1")
    stage.read("A", "answer", "1", 3, 3, client="2")
    stage.read("B", "question", "1", 1, 1, client="2")
    assert "consistent_prefix" not in stage.broken()


def test_after_a_restart_a_deleted_key_still_counts_as_seen() -> None:
    """Reading a deleted key breaks no promise after the leader has restarted and rebuilt its store."""
    stage = started()
    stage.write("A", 1, 1, "x", "1")
    delete = stage.call("delete", "x")
    entry = stage.append("A", 2, 1, delete)
    stage.apply("A", entry)
    stage.end(delete)
    stage.kill("A")
    stage.restart("A")
    stage.say(events.StoreRebuilt("A", 0, 2, 2, ()))
    stage.lead("A", 1, "resumed")
    stage.read("A", "x", None, 0, 2)
    stage.read("A", "x", None, 0, 2)
    assert stage.broken() == []


# --- undecided promises -------------------------------------------------------------------------------


def open_promises(stage: Stage) -> set[str]:
    """Return the promises that can't be judged yet."""
    return {key for key, verdict in stage.judges.verdicts().items() if verdict.held is None}


def test_a_promise_without_an_occasion_is_neither_kept_nor_broken() -> None:
    """A promise stays undecided until something happens that could have broken it."""
    stage = started()
    sessions = {
        "read_your_writes",
        "monotonic_reads",
        "consistent_prefix",
        "monotonic_writes",
        "writes_follow_reads",
    }
    always = {"acknowledged_is_committed"}  # Asynchronous replication does not promise it.
    assert open_promises(stage) == sessions | always | {"bounded_staleness"}
    for _ in range(2):  # A client that has read no value can't go back to an older one.
        stage.read("A", "x", None, 0, 0, client="3")
    assert open_promises(stage) == sessions | always
    stage.write("A", 1, 1, "x", "1", followers="BC")
    stage.read("A", "x", "1", 1, 1, client="2")
    assert open_promises(stage) == sessions | always
    stage.read("A", "x", "1", 1, 1, client="2")
    assert open_promises(stage) == {"read_your_writes", "monotonic_writes", "writes_follow_reads"} | always
    stage.read("A", "x", "1", 1, 1)
    assert open_promises(stage) == {"monotonic_writes", "writes_follow_reads"} | always
    stage.write("A", 2, 1, "y", "2", followers="BC")
    assert open_promises(stage) == always
    assert stage.broken() == []
    says = stage.judges.verdicts()["acknowledged_is_committed"].says
    assert says.startswith("Nothing to judge yet: no write has been acknowledged under quorum or sync")
