"""The sentence, the bar, the card and *Why?* tell of slow writes, hanging ones, and OKs that mean less."""

import re

import pytest

from server.runs.why.explanation import WhyQuestion, explain
from server.work import finish
from tests.support.mechanism_examples import scripted

FIRST = {"synchronous_standby_names": "FIRST 1 (b, c)"}
REMOTE_APPLY = {"nodes": 2, "synchronous_standby_names": "*", "synchronous_commit": "remote_apply"}
SEMI_SYNC = {"rpl_semi_sync_source_enabled": "ON", "rpl_semi_sync_source_timeout": 1000}
TRAFFIC = "load writes 4/s by 2; wait 3s"


def told(system, settings, script):
    """Return a run, its notice, and the answer to the notice's *Why?*."""
    run = scripted(system, script, {"keys": 300, **settings})
    notice = run.state["wait"]
    return run, notice, finish(explain(run, WhyQuestion(operation=notice["operation"])))


def follow(run, offer):
    """Take an offer, and return the notice once things have settled."""
    for line in offer["commands"]:
        run.command(line)
    run.advance(run.now_us + 10_000_000)
    return run.state["wait"]


def test_a_slow_disk_is_named_and_drawn():
    _, notice, why = told("postgresql", FIRST, "set flush 400ms on B; wait 1s; write x 1; wait 2s")
    assert notice["says"] == "The OK took 402 ms, because it waited for B's disk."
    assert "took 402 ms: it waited for B's disk. C had it on disk after 1.6 ms" in why.says
    assert ", but C didn't count." in why.says
    assert why.causes == ["set flush 400ms on B"]
    client, slow, quick = why.bars
    longest = max(client["segments"], key=lambda each: each["time_us"])
    assert (longest["label"], longest["time_us"]) == ("B's disk", 400_000)
    assert (slow["name"], quick["says"]) == ("B", "had it on disk after 1.6 ms (not waited for)")


@pytest.mark.one_in(4)
@pytest.mark.parametrize(
    ("system", "settings", "fault", "cause"),
    [
        ("kafka", {"min.insync.replicas": 2}, "latency A C 400ms", "the link to C"),
        ("kafka", {"shards": 2}, "latency B C 400ms", "B's link to C"),
        ("postgresql", FIRST, "set flush 200ms on B", "B's disk"),
        ("mysql", SEMI_SYNC, "kill C; latency A B 90ms", "the link to B while C is dead"),
        ("mariadb", {}, "set flush 90ms on A", "A's disk"),
        ("redis", {"numreplicas": 2}, "set apply 90ms on C", "C to apply them"),
        ("raft", {}, "latency client 2 A 90ms", "the client's link to A"),
        ("textbook", {"replication": "sync", "outstanding": 30}, "latency A C 900ms", "the link to C"),
    ],
)
def test_slow_traffic_has_a_cause_and_a_remedy_that_works(system, settings, fault, cause):
    run, notice, why = told(system, settings, f"{TRAFFIC}; {fault}; wait 8s")
    assert (notice["title"], notice["is_stopped"]) == ("Writes are slow", False)
    assert notice["says"].endswith(f"because they wait for {cause}.")
    assert len(why.causes) == len(fault.split("; "))
    assert follow(run, why.remedy) is None


def test_a_bar_that_outlasts_its_copy_says_why():
    *_, why = told("postgresql", FIRST, "latency A B 400ms; wait 1s; write x 1; wait 2s")
    assert why.bars[1]["says"].endswith("ms, and then had to tell A")


def test_a_frozen_leader_is_only_blamed_once_the_confirmation_has_reached_it():
    # B's confirmation of x reaches A a second before that of y.
    script = "wait 1s; latency A B 2s; write x 1; wait 1s; write y 1; wait 2500ms; pause A; wait 3s"
    run = scripted("postgresql", script, {**FIRST, "jitter": 0})
    *_, back, frozen = finish(explain(run, WhyQuestion(operation=2))).bars[0]["segments"]
    assert (back["label"], back["time_us"], frozen["label"]) == ("link to B", 2_000_000, "A unavailable")


def test_the_search_for_a_leader_is_not_blamed_on_a_follower():
    run = scripted("textbook", "load writes 4/s; wait 3s; cut A B", {"keys": 300, "replication": "quorum"})
    for _ in range(20):
        run.advance(run.now_us + 1_000_000)
        assert run.state.get("wait") is None


def test_a_send_delay_is_named_beside_a_slow_disk():
    script = "set send-delay 1s; set flush 400ms on B; wait 1s; write x 1; wait 3s"
    _, notice, _ = told("postgresql", FIRST, script)
    assert notice["says"] == "The OK took 1.4 s, because it waited for A's send-delay and for B's disk."


def test_a_quorum_waits_for_whichever_slow_follower_is_first():
    settings = {"nodes": 5, "synchronous_standby_names": "ANY 3 (*)"}
    script = f"{TRAFFIC}; latency A D 120ms; set flush 500ms on E; wait 6s"
    assert " or for " in told("postgresql", settings, script)[1]["says"]


def test_sync_waits_for_both_followers():
    script = "set flush 900ms on B,C; wait 1s; write x 1; wait 3s"
    _, notice, _ = told("textbook", {"replication": "sync", "jitter": 0}, script)
    assert notice["says"].endswith("because it waited for B's and C's disks.")


def test_a_slow_link_between_two_leaders_stays_in_the_news():
    settings = {"keys": 300, "nodes": 4, "num.partitions": 4}
    run = scripted("kafka", "load writes 8/s; wait 3s; latency B D 250ms; wait 9s", settings)
    assert [each["label"] for each in run.state["costs"]["faults"]] == ["B–D slow"]
    for _ in range(10):
        run.advance(run.now_us + 1_000_000)
        assert run.state["wait"]["says"].endswith("B's link to D.")


def test_a_slow_link_during_a_fallback_has_a_remedy():
    script = f"{TRAFFIC}; kill B; wait 14s; latency A C 150ms; wait 5s"
    run, _, why = told("kafka", {"min.insync.replicas": 2}, script)
    assert follow(run, why.remedy) is None


def test_a_remedy_is_timed_after_the_fallback():
    script = "wait 15s; load writes 1/s; wait 4s; kill B; kill C; wait 45s"
    *_, why = told("postgresql", {"patroni": "on", "synchronous_mode": "true"}, script)
    assert re.search(r"A write then took 2\.\d ms", why.remedy["note"])


def test_a_timeout_names_the_followers_that_did_confirm():
    settings = {**SEMI_SYNC, "rpl_semi_sync_source_wait_for_replica_count": 2}
    *_, why = told("mysql", settings, "wait 1s; kill C; write x 1; wait 3s")
    assert "only B confirmed within its 1 s timeout" in why.says


def test_a_link_that_got_quicker_slows_nothing_down():
    run = scripted("postgresql", "latency A B 250ms; wait 1s; latency A B 1ms; wait 1s", FIRST)
    assert "quicker than before, when each message took 250 ms" in finish(explain(run, WhyQuestion())).says


def test_a_remedy_for_the_main_cause_is_offered_with_what_remains():
    script = "latency A B 90ms; set recovery_min_apply_delay 1500ms on B; wait 1s; write x 1; wait 4s"
    *_, why = told("postgresql", REMOTE_APPLY, script)
    assert re.search(r"a write then took 1\d\d ms", why.remedy["note"])


def test_faults_that_add_up_are_not_said_to_be_enough_for_the_whole_wait():
    script = "set flush 70ms on B; latency A B 30ms; wait 1s; write x 1; wait 1s"
    assert "either alone would have held the write up." in told("raft", {"nodes": 2}, script)[2].says


def test_below_the_minimum_isr_writes_are_refused():
    _, notice, _ = told("kafka", {"min.insync.replicas": 3}, f"{TRAFFIC}; kill C; wait 16s")
    assert (notice["title"], notice["is_stopped"]) == ("Writes are refused", True)
    assert "fewer than min.insync.replicas (3)" in notice["says"]


def test_traffic_is_only_said_to_wait_for_the_standby_that_counts():
    *_, why = told("postgresql", FIRST, f"{TRAFFIC}; set flush 200ms on B; wait 4s")
    assert why.says.endswith("once B had confirmed it.")


@pytest.mark.parametrize(
    "script",
    [
        "wait 1s; {}; write x 1; wait 6s",
        "load writes 3/s; wait 3s; {}; wait 6s",
        "load writes 3/s; wait 3s; {}; wait 6s; load stop; wait 2s",
        pytest.param("load writes 200/s; wait 1100ms; {}; wait 6s", marks=pytest.mark.slow),
    ],
    ids=["one write", "traffic", "after the traffic", "between two samples"],
)
def test_hanging_writes_are_never_green(script):
    run, notice, why = told("postgresql", REMOTE_APPLY, script.format("set recovery_min_apply_delay 1h on B"))
    assert (notice["title"], notice["is_stopped"]) == ("Writes are waiting", True)
    assert "waiting for B to replay" in notice["says"]
    assert "at remote_apply, an OK waits until B has replayed" in notice["detail"]
    assert notice["detail"] in why.says
    after = follow(run, why.remedy)
    assert after["says"].startswith("The OK took 6 s") if "write x 1" in script else after is None


def test_one_shards_oks_dont_hide_anothers_hanging_writes():
    run = scripted("kafka", "load writes 8/s; wait 3s; cut A C; wait 4s", {"keys": 300, "shards": 2})
    assert run.state["wait"]["says"] == "Some writes are waiting for C, which is cut off."


@pytest.mark.parametrize("writes", ["load writes 5/s", "write x 1; wait 2s; write y 1"])
def test_a_fallback_is_named_and_its_oks_are_counted(writes):
    run, notice, why = told("mysql", SEMI_SYNC, f"wait 1s; kill B; kill C; {writes}; wait 5s")
    count = sum(each.confirmed_us is not None for each in run.account.operations.values())
    assert notice["says"] == (
        "Semi-sync timed out after 1 s, so A fell back to async. "
        f"Since then, {count} writes got an OK without a copy."
    )
    assert "1 s timeout" in why.says
    assert "the fallback ended" in why.remedy["note"]
    assert follow(run, why.remedy) is None


@pytest.mark.parametrize("writes", ["load writes 5/s", "write x 1"])
def test_a_stopped_high_watermark_is_named(writes):
    settings = {"acks": 1, "min.insync.replicas": 3}
    run, notice, why = told("kafka", settings, f"wait 1s; kill C; wait 12s; {writes}; wait 2s")
    assert "fewer than min.insync.replicas (3), so the high watermark has stopped" in notice["says"]
    assert "consumers can't see it yet" in why.says
    assert why.remedy["note"].endswith("the high watermark moved again.")
    assert follow(run, why.remedy) is None


def test_an_offer_that_fails_on_the_copy_is_not_made():
    # B is busy with its long flush, whatever the next one takes.
    *_, why = told("postgresql", FIRST, "wait 1s; set flush 60s on B; write x 1; wait 5s")
    assert why.remedy is None


def test_a_trial_goes_on_past_an_ok_that_is_still_slow():
    # The first test write gets its OK late, once B has finished the long flush.
    *_, why = told("postgresql", FIRST, "wait 1s; set flush 8s on B; write x 1; wait 5s")
    assert re.search(r"a write then took \d(\.\d)? ms", why.remedy["note"])


def test_a_follower_that_no_ok_waits_for_slows_nothing_down():
    run = scripted("kafka", f"{TRAFFIC}; set flush 300ms on B; wait 5s", {})
    assert run.state.get("wait") is None
    assert "No OK waits for B's disk" in finish(explain(run, WhyQuestion())).says


def test_nothing_is_still_waiting_once_the_leader_has_gone_on():
    """The OK is on its way to the client for a moment, which slow motion makes long enough to read."""
    run, said = scripted("kafka", "wait 1s; kill followers; write x 2", {}), set()
    while not run.evaluate("last_write.ok"):
        run.step()
        said.add((run.state.get("wait") or {}).get("says", ""))
    assert not any("still waiting" in each and "went on" in each for each in said)


def test_why_calls_a_dead_leader_a_node():
    run = scripted("textbook", "wait 1s; kill A; wait 10s; write x 2 to leader; wait 5s", {})
    assert finish(explain(run, WhyQuestion())).mechanism.name == "a failed node"
