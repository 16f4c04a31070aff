"""The narrator describes real runs truthfully and leaves out routine events."""

from __future__ import annotations

import re

from server.observers.guarantees import Judges
from server.observers.narration import Narrator, Telling
from server.observers.narration.words import counted, listed
from server.simulator.cluster import events
from server.simulator.cluster.phrases import duration
from tests.support.narrated_cluster import SECOND, Story

# --- one write, from request to commit -----------------------------------------------------------


def test_asynchronous_write_is_acknowledged_before_it_is_committed() -> None:
    """Under async replication, the narration reports the OK before the commit."""
    story = Story().play("write x 1", 3)
    assert story.sentences == [
        "Client 1 asks A to write x=1.",
        "A adds x=1 to its log as entry 1.",
        "A answers OK to x=1. As far as it knows, no other node has it yet.",
        "Client 1 gets its OK for x=1 after 644 ms.",
        "x=1 is committed: every node has it.",
    ]
    acknowledged, committed = story.of("write.acknowledged")[0], story.of("commit.advanced")[0]
    assert acknowledged.precise == "A acknowledges entry 1 (term 1), not committed yet; stored on A."
    assert committed.precise == "A commits up to entry 1 (term 1)."
    assert (acknowledged.tone, committed.tone) == ("good", "good")


def test_quorum_write_is_committed_before_it_is_acknowledged() -> None:
    """Under quorum replication, the commit comes before the OK, which names the nodes with the write."""
    story = Story(replication="quorum").play("write x 1", 3)
    names = [told.event.name for told in story.told]
    assert names.index("commit.advanced") < names.index("write.acknowledged")
    assert story.of("write.acknowledged")[0].plain in (
        "A answers OK to x=1: A and B have it.",
        "A answers OK to x=1: A and C have it.",
        "A answers OK to x=1: A, B and C have it.",
    )


def test_commitment_names_the_majority_that_holds_it() -> None:
    """A commit names the majority that has the write, leaving out dead and slow followers."""
    story = Story().play("kill C", "write x 1", 3)
    assert "x=1 is committed: A and B have it, and 2 of 3 is a majority." in story.sentences
    story = Story().play("latency A -> C 5s", "write x 1", 3)
    assert "x=1 is committed: A and B have it, and 2 of 3 is a majority." in story.sentences


def test_a_copy_in_memory_alone_does_not_count() -> None:
    """A node counts towards the majority only once the entry is on its disk."""
    story = Story().play("set flush 5s on C", "latency A -> B 1s", "write x 1", 3)
    assert "x=1 is committed: A and B have it, and 2 of 3 is a majority." in story.sentences
    story = Story(failover="manual").play("write x 1", 3, "cut A B", "cut A C", "write x 2", 1, "promote B")
    story.play("set flush 5s on A", "latency B -> C 2s", "heal A B", "write x 3 to B", 5)
    assert "A discards x=2: it isn't in the leader's log." in story.sentences
    assert "x=3 is committed: B and C have it, and 2 of 3 is a majority." in story.sentences


def test_nothing_routine_is_told() -> None:
    """An idle cluster produces no narration."""
    assert Story().play(30).sentences == []


def test_dense_background_traffic_is_told_only_when_it_fails() -> None:
    """Frequent background operations are narrated only when they fail."""
    story = Story().play("load writes 20/s", 5, "load stop", 3)
    assert story.sentences == [
        "Client 1 now writes in the background, about 20 times a second.",
        "Client 1 stops its background writes.",
    ]
    story = Story().play("load writes 20/s", 1, "write special 1", 2)
    asked = [text for text in story.sentences if " asks " in text]
    assert asked == ["Client 1 asks A to write special=1."]
    story = Story(failover="manual", operation_timeout=SECOND).play("load writes 5/s", 1, "kill A", 3)
    assert any("it may or may not have happened" in text for text in story.sentences)
    assert (
        "Client 1 now reads in the background, about every 2 s." in Story().play("load reads 0.5/s").sentences
    )


# --- reads, refusals, retries --------------------------------------------------------------------


def test_read_is_answered_from_one_nodes_own_store() -> None:
    """The narration of a read names the node that answered and the value in its store."""
    story = Story().play("write x 1", 3, "read x from C", 1, "read nothing from B", 1)
    assert "C looks up x in its own store and finds 1." in story.sentences
    assert "Client 1 reads x = 1 from C after 620 ms." in story.sentences
    assert 'B looks up "nothing" in its own store and finds nothing.' in story.sentences
    assert any('hears from B that "nothing" has no value' in text for text in story.sentences)
    assert story.of("read.answered")[0].precise == "C has applied its log up to 1; the value is from entry 1."


def test_a_read_that_is_held_back_says_what_it_waits_for() -> None:
    """A delayed read is reported once, with the reason for the delay."""
    away = ("cut A C", "write x 1", 3, "read x from A", 2, "read x from C", 4)
    story = Story(session="monotonic-reads", failover="manual").play(*away)
    held_back = "C delays the read of x: client 1 has already seen entry 1, but C has only applied 0."
    assert story.sentences.count(held_back) == 1
    assert story.of("read.deferred")[0].precise == "C has applied its log up to 0; the session token is 1."
    story = Story(session="bounded-staleness", failover="manual").play("cut A C", 20, "read x from C", 4)
    assert any(text.startswith("C delays the read of x: it can't tell yet") for text in story.sentences)
    story = Story(leader_reads="read-index").play("write x 1", 3, "read x", 4)
    assert "Before A answers the read of x, a majority must confirm it's still the leader." in story.sentences
    assert story.of("read.deferred")[0].precise == (
        "A has applied its log up to 1; its answer must include entry 1."
    )
    assert Story().play("write x 1", 3, "read x from C", 2, "read x", 2).of("read.deferred") == []


def test_refusal_sends_the_client_to_the_leader() -> None:
    """A follower redirects a write to the leader, which accepts it."""
    story = Story().play("write x 1 to B", 2)
    assert story.sentences[1:4] == [
        "B isn't the leader, so it redirects client 1 to A.",
        "Client 1 sends x=1 to A instead.",
        "A adds x=1 to its log as entry 1.",
    ]


def test_compare_and_set_that_fails_says_what_it_found() -> None:
    """The narration of a failed compare-and-set includes the value it found."""
    story = Story().play("write x 1", 3, "cas x 9 2", 3, "cas y none 1", 3, "delete x", 3)
    assert "Client 1 asks A to set x to 2 if it's 9." in story.sentences
    assert "x:9→2 changes nothing: x is 1, not 9." in story.sentences
    assert "Client 1 learns that x:9→2 didn't happen: x was 1." in story.sentences
    assert "Client 1 asks A to set y to 1 if it has no value yet." in story.sentences
    assert "Client 1 gets its OK for y:∅→1 after" in " ".join(story.sentences)
    assert "The delete of x is committed: every node has it." in story.sentences


def test_whom_a_write_waits_for_is_named() -> None:
    """The narration names the dead or cut-off followers that a write is waiting for."""
    story = Story(replication="sync").play("kill C", "write x 1", 6)
    assert story.sentences == [
        "C is dead; 2 of 3 nodes are still running. Under sync, every write to A now waits for C.",
        "Client 1 asks A to write x=1.",
        "A adds x=1 to its log as entry 1. The OK has to wait for C (dead).",
        "x=1 is committed: A and B have it, and 2 of 3 is a majority. The OK still waits for C (dead).",
        "Client 1 gives up on x=1 after 5 s: it may or may not have happened. "
        "The OK was waiting for C (dead).",
    ]
    story = Story(replication="sync").play("kill C", "cut A B", "write x 1", 2)
    assert any("has to wait for B (cut off) and C (dead)." in text for text in story.sentences)
    story = Story(replication="quorum").play("kill C", "cut A B", "write x 1", 2)
    assert any("has to wait for B (cut off) or C (dead)." in text for text in story.sentences)
    story = Story(replication="quorum").play("kill C", "write x 1", 3)
    assert not any("wait" in text for text in story.sentences)


def test_a_copy_that_outlives_its_leader_is_told() -> None:
    """When a leader dies, the narration mentions writes that are still on their way to followers."""
    story = Story().play("write x 1", 0.4, "kill A")
    assert story.sentences[-1] == (
        "A is dead. It was the leader, so no write can succeed until there's a leader again. "
        "x=1 is still on the way to B and C."
    )
    story = Story().play("cut A B", "cut A C", "write x 1", 0.4, "kill A")
    assert story.sentences[-1].endswith("until there's a leader again.")


def test_a_client_that_asks_a_dead_node_does_not_know_it() -> None:
    """When a client sends a request to a dead leader, the narration says it doesn't know."""
    story = Story().play("kill A", "read x by 2", 1)
    assert "Client 2 asks A to read x. It doesn't know that A is dead." in story.sentences


def test_silence_is_told_as_doubt_and_refusal_as_certainty() -> None:
    """A write that timed out may have happened; one that every node refused definitely didn't."""
    story = Story(failover="manual").play("kill A", "write x 1", 6)
    assert "Client 1 gives up on x=1 after 5 s: it may or may not have happened." in story.sentences
    story = Story(retries=0).play("partition client 1 | A B C", "read x", 6)
    story.play(60)
    assert any(
        re.fullmatch(r"Client 1 gives up on the read of x after \d+ s: no answer came\.", text)
        for text in story.sentences
    )
    started = events.OperationStarted(1, "1", "write", "x", "1", None, "A")
    ended = events.OperationEnded(1, "1", "failed", None, 0, None)
    judges = Judges()
    narrator = Narrator(judges)
    for sequence, event in enumerate((started, ended)):
        event.sequence, event.at_us, event.cause = sequence, sequence * SECOND, None
    narrator.tell(started)
    judges.observe(started)
    telling = narrator.tell(ended)
    assert telling is not None
    assert (
        telling.plain
        == "Client 1 gives up on x=1: every attempt was refused, so it definitely didn't happen."
    )


def test_retry_is_recognised_and_not_added_twice() -> None:
    """If the OK is lost, the client's retry is recognised and the write isn't added twice."""
    story = Story(retries=1, operation_timeout=2 * SECOND)
    story.play("drop next ok A -> client 1", "write x 1", 4)
    assert "The next ok message from A to client 1 will be lost." in story.sentences
    assert "The OK from A to client 1 is dropped, as requested." in story.sentences
    assert any(
        text.startswith("Client 1 got no answer, so it sends x=1 again, to ") for text in story.sentences
    )
    assert "A already has x=1 as entry 1, so it isn't added again." in story.sentences


# --- elections -----------------------------------------------------------------------------------


def test_failover_tells_silence_votes_and_majority() -> None:
    """The narration of a failover says why a candidate stood, who voted for it and how it won."""
    story = Story().play("write x 1", 3, "kill leader", 8)
    leader = story.simulation.leader()
    assert leader is not None
    new, other = ("B", "C") if leader.name == "B" else ("C", "B")
    told = [text for text in story.sentences if "term 2" in text]
    assert told[0].startswith(f"{new} hasn't heard from a leader for ")
    assert told[0].endswith(" s, so it stands for election in term 2.")
    assert told[1:] == [
        f"{other} votes for {new} in term 2: {new}'s log is at least as complete as its own.",
        f"{new} receives votes from {new} and {other}. That's 2 of 3, so it becomes leader of term 2.",
    ]
    assert (
        "A is dead. It was the leader, so no write can succeed until there's a leader again."
        in story.sentences
    )
    assert f"{other} hears from {new} and follows it." in story.sentences
    assert [telling.tone for telling in story.of("vote.granted")] == ["vote"]


def test_silence_is_measured_from_the_last_message_of_a_leader() -> None:
    """The silence reported before an election is counted from the leader's last message."""
    story = Story().play(10, "kill A", 1, "read x from B", "read x from C", 8)
    started = next(told for told in story.told if told.event.name == "election.started")
    node = started.event.node  # type: ignore[attr-defined]
    sent = {
        each.message_id: each.message
        for each in story.simulation.trace
        if isinstance(each, events.MessageSent)
    }
    heard = [
        each
        for each in story.simulation.trace
        if isinstance(each, events.MessageDelivered)
        and each.target == node
        and each.at_us < started.event.at_us
        and sent[each.message_id].kind in ("append", "heartbeat")
    ]
    assert f"for {duration(started.event.at_us - heard[-1].at_us)}, so" in started.telling.plain


def test_refused_votes_say_why() -> None:
    """A refused vote is explained: the candidate's log is behind, or the voter has already voted."""
    story = Story(seed=1).play("cut A C", "cut B C", "write x 1", 3, "kill A", 9, "heal", 12)
    assert "B won't vote for C: C's log is empty, and B's isn't." in story.sentences
    split = Story(seed=3, nodes=5, election_timeout_min=3 * SECOND, election_timeout_max=3 * SECOND)
    split.play("kill A", 10)
    assert any(" it has already voted for itself in this term." in text for text in split.sentences)
    assert any(" of the 3 votes it needs." in text or "tries again" in text for text in split.sentences)


def test_promoting_a_stale_node_says_what_it_lacks() -> None:
    """Promoting a stale node reports how many entries it's missing."""
    story = Story(failover="manual").play("cut A C", "write x 1", 3, "write x 2", 3, "kill A", "promote C")
    telling = story.of("leader.started")[-1]
    assert telling.plain == "The operator makes C leader of term 2. It's missing 2 entries that A has."
    assert telling.tone == "bad"
    story = Story(failover="manual").play("write x 1", 3, "cut A B", "cut A C", "write x 2", 1, "promote B")
    story.play("write x 3 to B", 3, "promote A")
    told = story.of("leader.started")[-1].plain
    assert told == "The operator makes A leader of term 3. It's missing 2 entries that B has."
    story = Story(failover="manual").play("write x 1", 3, "kill A", "promote C")
    assert story.of("leader.started")[-1] == Telling(
        "The operator makes C leader of term 2.", "C leads term 2 (promoted); its log ends at 1.", "good"
    )


def test_old_leader_steps_down_and_discards() -> None:
    """A paused leader that was replaced steps down after it resumes, and discards its extra entry."""
    story = Story(failover="manual").play("write x 1", 3, "write x 2", 0.5, "pause A", "promote B", 2)
    story.play("write x 3 to B", 3, "resume A", 4)
    assert "A is frozen and doesn't notice: it still thinks it's the leader." in story.sentences
    assert (
        "A is running again and handles the messages it missed. It still thinks it's the leader."
        in story.sentences
    )
    assert "A sees a newer term, 2, so it steps down and becomes a follower." in story.sentences
    assert "A discards x=2: it isn't in the leader's log." in story.sentences


def test_planned_switchover_and_its_end() -> None:
    """A planned switchover is narrated, whether the successor takes over or not."""
    story = Story().play("write x 1", 3, "switchover C", 3)
    assert "A is handing over to C. It takes no new writes while C catches up." in story.sentences
    assert "A told C to take over, so C stands for election in term 2." in story.sentences
    story = Story(failover="manual").play("switchover C", 3)
    assert "A steps down so that its successor can take over." in story.sentences
    assert "C takes over as planned and is now leader of term 2." in story.sentences
    story = Story().play("switchover C", "kill C", 6)
    assert "C didn't take over, so A accepts writes again." in story.sentences


def test_manual_restart_and_rejoin() -> None:
    """With manual failover, a restarted leader still leads, and `rejoin` makes a leader step down."""
    story = Story(failover="manual").play("write x 1", 3, "kill A", 1, "restart A", 1)
    assert "A is back up with 1 entry on its disk." in story.sentences
    assert "A is still leader of term 1: as far as it knows, nobody replaced it." in story.sentences
    story = Story(failover="manual").play("partition A | B C", "promote B", 1, "rejoin A")
    assert "A steps down and becomes a follower, as the operator asked." in story.sentences


def test_crash_tells_what_had_not_reached_the_disk() -> None:
    """After a crash, the narration names the writes that hadn't reached the disk."""
    story = Story(flush=SECOND).play("write x 1", "write y 2", 0.5, "kill A")
    gone = story.of("log.truncated")[0]
    assert gone.plain == "A loses x=1 and y=2: they hadn't been written to its disk yet."
    assert gone.precise == "A loses entries 1 to 2 (crash): x=1 and y=2."
    assert gone.tone == "bad"


# --- network and settings ------------------------------------------------------------------------


def test_network_changes_are_told_once_each() -> None:
    """Each network command is narrated in one sentence, even if it changes several links."""
    story = Story().play(
        "cut A B",
        "heal A B",
        "cut A -> C",
        "partition A client 1 | B C",
        "heal",
        "latency A -> B 400ms",
        "latency B C 1s",
        "latency all 50ms",
        "loss A B 20%",
        "loss all 5%",
    )
    assert story.sentences == [
        "The link between A and B is cut: nothing gets through.",
        "The link between A and B works again.",
        "The link from A to C is cut: nothing gets through.",
        "The network splits: A and client 1 on one side, B and C on the other.",
        "All links work again, at normal speed and with no losses.",
        "Messages from A to B now take 400 ms.",
        "Messages between B and C now take 1 s.",
        "The setting latency is now 50 ms.",
        "From now on, 20% of messages between A and B get lost.",
        "From now on, 5% of messages between nodes get lost.",
    ]
    assert "The network splits into 3 parts: A | B | C." in Story().play("partition A | B | C").sentences


def test_a_cut_that_swallows_entries_is_told_once_until_it_is_healed() -> None:
    """An entry lost on a cut link is reported once, however often the leader resends it."""
    story = Story(failover="manual").play("cut A B", "write x 1", 6)
    swallowed = "The append x=1 from A to B doesn't arrive: the link is cut."
    assert story.sentences.count(swallowed) == 1
    story.play("heal", 3, "cut A B", "write y 1", 3)
    assert "The append y=1 from A to B doesn't arrive: the link is cut." in story.sentences
    assert story.sentences.count(swallowed) == 1


def test_messages_by_hand() -> None:
    """Delaying, duplicating, delivering or dropping a message reports which message it was."""
    story = Story().play("write x 1")
    in_flight = story.simulation.network.in_flight
    number = next(number for number, each in in_flight.items() if each.message.kind == "write")
    story.play(f"delay message {number} 2s", f"duplicate message {number}", f"deliver message {number}")
    assert story.sentences[1].startswith(
        "The write x=1 from client 1 to A is delayed and will arrive in 2.3 s."
    )
    assert story.sentences[2:4] == [
        "The write x=1 from client 1 to A will arrive twice.",
        "The write x=1 from client 1 to A arrives right away, as requested.",
    ]
    story = Story().play("read x")
    number = next(
        number for number, each in story.simulation.network.in_flight.items() if each.message.kind == "read"
    )
    story.play(f"drop message {number}")
    assert story.sentences[-1] == "The read of x from client 1 to A is dropped, as requested."


def test_settings_are_told_by_what_they_mean() -> None:
    """Setting changes are narrated in plain words, with their effect if the name doesn't say it."""
    story = Story().play(
        "set replication semi-sync",
        "set semi-sync-followers 2",
        "set replication semi-sync",
        "set replication sync",
        "set failover manual",
        "set reads C",
        "set flush 200ms on B",
        "set jitter 5",
        "set idempotent-retries off",
    )
    assert story.sentences == [
        "From now on, the leader answers OK once 1 follower has the write.",
        "The setting semi-sync-followers is now 2.",
        "From now on, the leader answers OK once 2 followers have the write.",
        "From now on, the leader answers OK once every follower has the write. "
        "One dead follower blocks all writes.",
        "Failover is now manual: only the operator can replace a dead leader.",
        "Reads now go to C.",
        "The setting flush is now 200 ms on B.",
        "The setting jitter is now 5%.",
        "Leaders no longer recognise retries, so one operation can count twice.",
    ]
    assert story.of("setting.changed")[0].precise == "replication = semi-sync"


def test_membership_changes_tell_the_new_majority() -> None:
    """Membership changes report the new majority; a new node counts only once it has caught up."""
    story = Story().play("write x 1", 3, "add D", 3, "remove D", 2)
    committed = "The change of members is committed: every node has it."
    assert story.sentences[-8:] == [
        "D joins with an empty log. It gets no vote until it has caught up.",
        "D hears from A and follows it.",
        committed,
        "D has caught up and can vote from now on. A majority is now 3 of 4.",
        committed,
        "A stops counting D, which leaves once a majority of A, B and C agrees.",
        committed,
        "D has left the cluster. A majority is now 2 of 3.",
    ]


def test_a_change_of_members_says_whom_it_waits_for() -> None:
    """If a majority can't be reached, the caption names the nodes that are missing."""
    story = Story(nodes=4, failover="manual").play(1, "partition A D | B C", "remove D")
    assert story.sentences[-1] == (
        "A stops counting D, which leaves once a majority of A, B and C agrees. "
        "That has to wait for B (cut off) and C (cut off)."
    )


# --- words ---------------------------------------------------------------------------------------


def test_lists_and_counts() -> None:
    """Lists end with "and", and counts have plurals and thousands separators."""
    assert (listed(["A"]), listed(["A", "B"]), listed(["A", "B", "C"])) == ("A", "A and B", "A, B and C")
    assert (counted(1, "entry"), counted(2, "entry"), counted(1200, "vote")) == (
        "1 entry",
        "2 entries",
        "1,200 votes",
    )
