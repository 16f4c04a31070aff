"""Test the protocol `fetch` in races that the cases in `lessons/systems/kafka/` don't reach, and check that
each safety rule is needed."""

from __future__ import annotations

import inspect
import pickle
import textwrap

import pytest

from server.observers.narration import describe
from server.observers.schema.cluster import ClusterState
from server.runs.explore import POLICIES, play_seed
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.sharing.exports import export
from server.runs.sharing.links import read_link, scenario_of
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.protocols.fetch import elections
from server.simulator.cluster.protocols.fetch.controller import MetadataController
from server.simulator.cluster.protocols.fetch.follower import Fetcher
from server.simulator.cluster.protocols.fetch.leader import FetchLeader, FetchProgress
from server.simulator.cluster.protocols.fetch.replica import FetchReplica
from server.teaching.rooms.catalogue import ours
from tests.support import tiers
from tests.support.runs import come_true
from tests.support.wire_types import misfits

C_IS_OUT = "cut A C; write x 1; wait until last_write.ok"
RACES = {
    "the leader doesn't hear that C has joined": f"""{C_IS_OUT}; cut controller -> A; heal A C;
        wait until C in in_sync; cut A C; write x 2; wait 6s; expect last_write.outcome == pending""",
    "a new leader's high watermark is behind": f"""set min.insync.replicas 2; {C_IS_OUT}; kill A; cut B -> C;
        wait until leader == B; wait 500ms; expect high_watermark == 0 and count(in_sync) == 1""",
    "C is fenced while it joins": f"""{C_IS_OUT}; cut C controller; wait 5s; latency A -> controller 5s;
        heal A C; wait 8s; expect count(in_sync) == 2; heal; wait until C in in_sync""",
    "a replaced leader wants to shrink the ISR": """partition A | B C; write x 1; wait 12s;
        heal A -> controller; wait 3s; expect B in in_sync and leader == B""",
    "a leader misses two elections": """cut controller -> A; switchover B; wait 1s; switchover A; wait 1s;
        write x 1 to A; wait 1s; expect last_write.outcome == pending""",
    "B leaves a large enough ISR": """set min.insync.replicas 2; pause B; wait 10s; write x 1; wait 1s;
        kill A; kill C; wait 10s; resume B; wait 3s; expect leader == none""",
    "a replaced leader doesn't hear of a lower minimum": """set min.insync.replicas 3; pause C; wait 10s;
        write x 1 as 1; wait 1s; partition A | B C; wait 10s; set min.insync.replicas 2; wait 1s;
        expect node(A).commit_index == 0""",
    "the minimum drops": """set min.insync.replicas 3; pause B; pause C; wait 10s;
        set min.insync.replicas 1; write x 1; wait 1s; kill A; wait 10s; resume C; wait 3s;
        expect leader == none""",
    "a follower is always a little behind": """latency A C 300ms; load writes 10/s; wait 5s;
        expect always(C in in_sync)""",
    "two leaders take turns alone": """set unclean.leader.election.enable true; set acks 1; kill C; cut A B;
        write x 1; write x 2; wait 1s; kill A; wait until leader == B; write y 1; wait 1s; kill B; restart A;
        wait until leader == A; write z 1; wait 1s; heal; restart B; wait 5s; expect log(A) == log(B)""",
    "a retry meets its own record": """set retries 1; set request.timeout.ms 1000; drop next ok A -> client 1;
        write x 1; wait 2s; expect log(A).last == 1; drop next ok A -> client 1; write x 2 as 1; wait 2s;
        expect log(A).last == 3""",
    "a waiting write loses its leader": """cut A C; write x 1; wait 10ms; switchover B; wait 10ms;
        expect last_write.outcome == unknown and store(B).x == 1""",
    "without epochs, a new leader makes C truncate": """set leader-epochs off; wait 100ms; write x 1;
        wait until last_write.ok; kill A; cut B C; wait until leader == B; wait 1s; kill B;
        wait until leader == C within 20s; expect lost == 1""",
    "with epochs, C waits for the new leader's answer": """wait 100ms; write x 1;
        wait until last_write.ok; kill A; cut B C; wait until leader == B; wait 1s; kill B;
        wait until leader == C within 20s; expect lost == 0""",
    "without epochs, logs stay different": """set leader-epochs off; set unclean.leader.election.enable true;
        cut A followers; write x 1; wait 4s; kill A; wait until leader == B; write y 1; write y 2; heal;
        restart A; wait 5s; expect store(A).x == 1 and store(B).x == none and not log_matching""",
    "a leader that restarts quickly is still replaced": """set quick-restart on; kill A; restart A; wait 12s;
        expect leader == B""",
    "the controller reviews its leaders": """set fetch-wait 2s; kill A; restart A; wait 299s;
        expect leader == B; wait 2s; expect leader == A""",
}
"""Scripts by name, with semicolons between their lines."""


def played(script: str) -> Run:
    """Return a run of a case, a race or a script whose expectations have all held."""
    lines = "".join(f"\n  - {line.strip()}" for line in RACES.get(script, script).split(";"))
    text = f"system: kafka\nsettings: {{replica.lag.time.max.ms: 2000}}\nscript:{lines}"
    return come_true(ours().library.cases.get(f"kafka-{script}") or read_scenario(text, "A race"))


@pytest.mark.parametrize("race", RACES)
def test_a_race_ends_as_it_expects(race):
    played(race)


ALONE = "cut A followers; write x 1; wait 4s"
POWER_CUT = f"set flush 30s; {ALONE}; kill A; restart A; wait 15s"


@pytest.mark.parametrize(
    ("script", "says"),
    [
        (POWER_CUT, "the controller falls back on A"),
        (POWER_CUT, "B learns that A leads, but can't fetch"),
        (f"set unclean.leader.election.enable true; {ALONE}; kill A; wait 12s", ". Now 1 acknowledged write"),
        (f"set min.insync.replicas 2; {ALONE}; write x 2; wait 1s", "happen, because too few replicas"),
    ],
)
def test_the_captions_say_what_went_wrong(script, says):
    assert says in str(played(script).take_steps())


MUTATIONS = [
    (FetchLeader, "_awaited", "if self.proposal", "if False", "the leader doesn't hear that C has joined"),
    (FetchLeader, "_maybe_admit", "self.inherited_index", "0", "a new leader's high watermark is behind"),
    (FetchLeader, "_advance", "min(ends", "max(ends", "dead-follower-stalls"),
    (FetchLeader, "_advance", "if is_frozen", "if False", "high-watermark-stops"),
    (FetchLeader, "_advance", "not has_log_changed", "False", "lower-minimum-alone"),
    (FetchLeader, "_advance", "if self._has_too_few", "if False", "error-after-append"),
    (FetchLeader, "on_client_request", "self._has_too_few", "False", "not-enough-replicas"),
    (FetchLeader, "on_fetch", "end < request.last_index", "False", "old-leader-truncates"),
    (FetchLeader, "on_fetch", "log.term_at(end) < request.last_term", "False",
     "two leaders take turns alone"),
    (FetchLeader, "readable_index", "commit_index", "log.last_index", "high-watermark-hides"),
    (FetchProgress, "note", "self.request is not None", "False", "a follower is always a little behind"),
    (Fetcher, "readable_index", "commit_index", "log.last_index", "follower-is-never-first"),
    (FetchReplica, "on_signal", "message.term == self.term", "True", "a leader misses two elections"),
    (MetadataController, "_on_alter", "message.version == assignment.version", "True",
     "a replaced leader wants to shrink the ISR"),
    (MetadataController, "_on_alter", "joining is None or", "True or", "C is fenced while it joins"),
    (MetadataController, "_on_heartbeat", "node not in self._sessions", "True", "restart-as-follower"),
    (MetadataController, "_register", "node in assignment.eligible", "False",
     "crashed-replica-is-not-eligible"),
    (MetadataController, "on_settings_changed", ", eligible=()", "", "the minimum drops"),
    (elections, "choose_leader", "node in safe", "True", "only-the-isr-is-elected"),
    (elections, "with_in_sync", "not after.has_too_few", "False", "B leaves a large enough ISR"),
]  # fmt: skip
"""A function, a rule in its source, the text that removes the rule, and the script that notices."""


@pytest.mark.parametrize(("owner", "name", "rule", "instead", "script"), MUTATIONS)
def test_without_a_rule_its_script_fails(owner, name, rule, instead, script, monkeypatch):
    function = getattr(owner, name)
    source = textwrap.dedent(inspect.getsource(function))
    assert source.count(rule) == 1
    names = dict(function.__globals__)
    exec(source.replace(rule, instead), names)
    monkeypatch.setattr(owner, name, names[name])
    with pytest.raises(AssertionError):
        played(script)


@pytest.mark.parametrize(
    ("line", "says"),
    [
        ("cas x 1 2", "no compare-and-set"),
        ("add D", "isn't modelled"),
        ("remove B", "isn't modelled"),
        ("rejoin B", "by itself"),
        ("rewind B", "by itself"),
        ("promote C", "isn't in sync"),
        ("switchover C", "isn't in sync"),
        ("write x 1 as quorum", "as all"),
        ("set num.partitions 2", "never move"),
        ("set replica.lag.time.max.ms 5000", "can't change .* while it runs.* set lag-timeout 5s"),
        ("auto.leader.rebalance.enable=false", "set preferred-leader off"),
        ("set replication async", "set acks"),
        ("set replication sync", "set acks"),
        ("set fencing off", "doesn't apply"),
        ("set acks 2", "Try 0 or 1 or all"),
        ("set fetch-wait 3s", "less than or equal"),
        ("cut A store", "has no store"),
        ("cut client 1 controller", "must be a"),
    ],
)
def test_a_command_that_does_not_apply_changes_nothing(line, says):
    run = played(C_IS_OUT)
    count = run.event_count
    with pytest.raises(CommandRefused, match=says):
        run.command(line)
    assert run.event_count == count


@pytest.mark.parametrize(
    ("groups", "leader"), [("A | B C", "B"), ("B C | A", "B"), ("A controller | B C", "A")]
)
def test_the_controller_stays_on_the_larger_side_unless_it_is_named(groups, leader):
    played(f"partition {groups}; wait 10s; expect leader == {leader}")


def test_a_link_that_changes_a_static_parameter_plays_as_it_did():
    link = "v=1&system=kafka&do=0:cut+A+C;0:write+x+1;10:set+replica.lag.time.max.ms+2000&end=6000"
    run = Run(scenario=scenario_of(read_link(link), "A link"))
    run.play_script()
    assert run.evaluate("count(in_sync) == 2")


def test_the_configuration_gives_new_topics_as_many_replicas_as_the_run_has():
    for settings, count in (({}, 3), ({"nodes": 5}, 5), ({"nodes": 5, "replication-factor": 2}, 2)):
        text = Run(settings={"system": "kafka", **settings}).state["run"]["configuration"]["all"]["text"]
        assert f"default.replication.factor={count}" in text.splitlines()


def test_a_write_does_not_wait_for_a_replica_outside_the_isr():
    run = played("kill A; wait until leader == B; wait 1s; write x 1 to B; wait until log(B).last == 1")
    assert run.state["operations"]["1"]["waits_for"] == {"more": 1, "nodes": ["C"], "troubles": {}}
    assert run.evaluate("available")


def test_a_write_shows_whom_it_waits_for():
    stuck = "set min.insync.replicas 3; wait 1s; cut A C; write x 1; write y 1 by 2 as 1"
    for wait, in_sync in (("1s", ["A", "B", "C"]), ("5s", ["A", "B"])):
        state = played(f"{stuck}; wait {wait}").state
        assert [each["waits_for"] for each in state["operations"].values()] == [
            {"more": 1, "nodes": ["C"], "troubles": {"C": "cut off"}},
            None,
        ]
        assert state["nodes"]["A"]["replicas"][0]["in_sync"] == in_sync


def test_a_write_that_has_timed_out_gets_no_late_ok():
    trace = played("timeout-still-commits").simulation.trace
    assert [event.operation for event in trace if event.name == "write.acknowledged"] == [1]


def test_a_write_that_expects_no_answer_is_no_outage():
    played("write x 1 as 0; wait 1s; expect available")


def test_explanations_count_offsets_from_zero():
    told = [link["plain"] for link in played("last-replica-standing").why(None, 1)]
    assert {"A appends x=1 at offset 0.", "B receives x=1 at offset 0."} <= set(told)


def test_a_caption_names_only_the_followers_that_get_the_record():
    run = played("wait 100ms; cut A C; write x 1; wait until log(A).last == 1")
    assert run.state["moment"]["text"] == "B fetches x=1 from A."


def test_a_run_can_be_stored_and_exported():
    run = played("zombie-leader")
    assert pickle.loads(pickle.dumps(run)).state == run.state
    diagram = "".join(export(run, "sequence.mmd")[1])
    assert "controller->>B: metadata" in diagram
    assert "nothing new" not in diagram


@pytest.mark.slow
@tiers.seeds(by_day=2, at_night=50)
def test_random_faults_break_no_promise_and_are_shown_as_they_are(seeds):
    for seed in seeds:
        result = play_seed(POLICIES[seed % 4], seed, protocol="fetch")
        assert result.broken == []
        run = Run(settings=result.case.settings, seed=seed)
        for at_us, command in result.case.entries:
            run.advance(at_us)
            run.execute(command)
            for replica in run.simulation.replicas():
                shown = run.state["nodes"][replica.machine.name]["replicas"][0]
                assert (shown["term"], shown["commit_index"]) == (replica.term, replica.commit_index)
        assert misfits(run.state, ClusterState) == []
        assert all(describe(event).plain.endswith(".") for event in run.simulation.trace)
        assert not [step for step in run.take_steps() if "None" in (step["text"] or "")]
