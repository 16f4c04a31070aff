"""Presets: real names lead to the right settings everywhere, and every case ends as it says."""

import json
from itertools import combinations

import pytest

from server.observers.language import Expect, ExpectRefusal, complete
from server.observers.language.help import help_text
from server.observers.language.settings import read_setting
from server.runs.run.run import Run
from server.runs.run.scenario_reader import read_scenario
from server.runs.run.scenario_writer import write_scenario
from server.runs.sharing.links import read_link, scenario_of, shared_run, write_link
from server.runs.sharing.trace import write_trace
from server.simulator.cluster.commands import CommandRefused
from server.simulator.systems import SYSTEMS, TEXTBOOK
from server.simulator.systems.wording import Wording
from server.teaching.rooms.catalogue import ours

PRESETS = [name for name in SYSTEMS if name != TEXTBOOK.name]
STANDBYS = "synchronous_standby_names"


@pytest.mark.smoke
@pytest.mark.parametrize("name", ours().library.cases)
def test_a_case_ends_as_it_expects(name):
    case = ours().library.cases[name]
    assert name.startswith(f"{case.system}-")
    assert case.about
    assert any(isinstance(line.action, Expect | ExpectRefusal) for line in case.script)
    run = Run(scenario=case)
    run.play_script()
    assert [each.text for each in run.script.expectations if not each.held] == []


def test_every_case_can_be_read():
    assert ours().library.broken == []


@pytest.mark.parametrize("name", PRESETS)
def test_a_plain_control_offers_its_first_value_and_only_valid_ones(name):
    system = SYSTEMS[name]
    assert set(system.hidden_controls) <= {"discovery", "keep-log"}
    for each in filter(lambda each: each.plain_control, system.parameters.values()):
        assert each.plain_control in ("failover-timeout", "keep-log")
        assert (each.initial or each.default) in each.offers
        tool = system.files[each.file].switch
        for value in each.offers:
            settings = system.configure({each.name: value} | ({tool: "on"} if tool else {}))
            assert system.values(settings)[each.name] == value


@pytest.mark.parametrize("name", PRESETS)
def test_a_preset_gives_its_defaults_back_and_names_its_sources(name):
    system = SYSTEMS[name]
    parameters = system.parameters.values()
    assert system.values(system.defaults) == {each.name: each.initial or each.default for each in parameters}
    assert all(each.source and each.says and each.file in system.files for each in parameters)
    assert system.sources
    assert system.not_modelled
    assert list(system.vocabulary) == list(SYSTEMS["postgresql"].vocabulary)
    for one, other in combinations(parameters, 2):
        assert not one.settings & other.settings, "changing one parameter would change the other"


@pytest.mark.parametrize(
    ("written", "shown"),
    [
        ("b", "FIRST 1 (b)"),
        ("c,B", "FIRST 1 (c, b)"),
        ("2(b,c)", "FIRST 2 (b, c)"),
        ("any 1 (*)", "ANY 1 (*)"),
        ('"b"', "FIRST 1 (b)"),
        ("", ""),
    ],
)
def test_standbys_are_listed_in_postgresqls_grammar(written, shown):
    run = Run(settings={"system": "postgresql", STANDBYS: "c"})
    run.command(f"set {STANDBYS} '{written}'")
    configuration = run.state["run"]["configuration"]["all"]
    assert configuration["values"][STANDBYS] == shown
    assert f"\n{STANDBYS} = '{shown}'" in configuration["text"]


@pytest.mark.parametrize(
    ("system", "line", "says"),
    [
        ("postgresql", "set synchronous_commit yep", "can't set synchronous_commit to yep. Try off or"),
        ("postgresql", "set synchronus_commit on", "has no setting .* Did you mean synchronous_commit"),
        ("postgresql", "set heartbeat-interval 50", "The simulator has no setting called heartbeat-interval"),
        ("postgresql", f"set {STANDBYS} 'FIRST 0 (b)'", "can't set"),
        ("postgresql", f"set {STANDBYS} 'FIRST 1' (b)", "put it in quotes"),
        ("postgresql", f"set {STANDBYS} s1", "called a, b, c"),
        ("postgresql", "set replication quorum", f"Use its setting {STANDBYS}"),
        ("postgresql", "set semi-sync-timeout 1s", "has no way"),
        ("postgresql", "set system raft", "when a run starts"),
        ("postgresql", "max_standby_streaming_delay = 30s", "a real setting, but it isn't modelled"),
        ("postgresql", "set wal_log_hints off", "isn't modelled. The simulator always behaves as if it's on"),
        ("postgresql", "set gtid_mode ON", "no setting called gtid_mode for PostgreSQL"),
        ("postgresql", "set max_connections 100", "^The simulator has no setting"),
        ("postgresql", "set wal_sender_timeout 1d", "allows 1d .* beyond the simulator's limits"),
        ("postgresql", "set wal_writer_delay 0", "from 1 to 10000 ms, not 0"),
        ("postgresql", "set wal_writer_delay 1e99", "from 1 to 10000 ms"),
        ("postgresql", f"set {STANDBYS} '\"node-1\"'", "called a, b, c"),
        ("kafka", "set log.retention.hours 1", "^The simulator has no setting"),
        ("kafka", "set min.insync.replicas 1.5", "can't set"),
        ("kafka", "set acks on", "can't set"),
        ("raft", "set quota-backend-bytes 1", "^The simulator has no setting"),
        ("mysql", "set sync_binlog 0", "a real setting, but it isn't modelled"),
        ("raft", "set election-timeout 400", "5 times"),
        ("raft", "set election-timeout 1min", "50000"),
        ("textbook", "set synchronous_commit on", "no setting called synchronous_commit"),
    ],
)
def test_a_bad_setting_is_refused_in_our_own_words_and_changes_nothing(system, line, says):
    run = Run(settings={"system": system})
    before = run.event_count, run.simulation.settings
    with pytest.raises(CommandRefused, match=says):
        run.command(line)
    assert (run.event_count, run.simulation.settings) == before


@pytest.mark.parametrize(
    ("system", "name", "spellings"),
    [
        # As `postgres -C` of version 15 reads them.
        ("postgresql", "recovery_min_apply_delay", {
            "1d": "86400000", "1500us": "2", "2500us": "2", "2.5": "2", ".5s": "500", "+5": "5", "0x1d": "29",
            "010": "8", "010.5": "10", "1e3 ms": "1000", "0.51min": "31000", "DEFAULT": "0",
        }),
        ("postgresql", "wal_keep_size", {"1.5GB": "1536", "1500kB": "1"}),
        ("postgresql", "synchronous_commit", {"TRUE": "on", "no": "off", "1": "on"}),
        ("postgresql", "failsafe_mode", {"yes": "true", "0": "false"}),
        ("mysql", "rpl_semi_sync_source_timeout", {"2K": "2048", "010": "10"}),
        ("mariadb", "rpl_semi_sync_master_wait_point", {"0": "AFTER_SYNC"}),
    ],
)  # fmt: skip
def test_a_value_can_be_spelled_as_on_the_real_server(system, name, spellings):
    read = {text: read_setting(name, text, SYSTEMS[system])[1] for text in spellings}
    assert {text: SYSTEMS[system].spelled(name, value) for text, value in read.items()} == spellings


def test_a_time_may_have_a_unit_and_changes_all_its_settings_at_once():
    run = Run(settings={"system": "raft"})
    run.command("set election-timeout 5s")
    assert run.evaluate("setting(election-timeout-min) == 5s and setting(election-timeout-max) == 10s")
    assert run.state["run"]["configuration"]["all"]["values"]["election-timeout"] == "5000"


def test_links_and_files_keep_the_system_and_its_parameters():
    run = Run(settings={"system": "postgresql", STANDBYS: "ANY 1 (b, c)", "nodes": 4})
    for line in ("write x 1", f'set {STANDBYS} "FIRST 2 (*)"', "write x 2", f'set {STANDBYS} ""'):
        run.command(line)
        run.advance(run.now_us + 100_000)
    scenario = scenario_of(read_link(write_link(shared_run(run))), "Shared")
    again = Run(scenario=read_scenario(write_scenario(scenario), "shared.yaml"))
    again.play_script()
    assert again.simulation.trace_sha256() == run.simulation.trace_sha256()


def test_only_a_systems_own_parameters_are_suggested():
    assert STANDBYS in complete("set syn", system=SYSTEMS["postgresql"]).words
    assert STANDBYS not in complete("set syn").words


@pytest.mark.parametrize(
    ("system", "failover"),
    [
        ("postgresql", "promote C"),  # B still follows the dead A.
        ("mysql", "promote C"),
        ("raft", "wait until leader != none"),
        ("kafka", "wait 1s"),  # The election is still to come.
    ],
)
def test_clients_find_the_new_leader_without_a_timeout(system, failover):
    script = f"kill A, {failover}, write x 1, read x by 2, wait until leader != none, wait 1500ms"
    run = Run(scenario=read_scenario(f"system: {system}\nscript: [{script}]", "failover.yaml"))
    run.play_script()
    assert run.evaluate("op(1).ok and op(2).ok")


@pytest.mark.parametrize("name", PRESETS)
def test_no_other_node_answers_a_read_that_names_one(name):
    run = Run(settings={"system": name, "operation-timeout": 1_000_000})
    run.command("pause B")
    run.command("read x from B")
    run.advance(4_000_000)
    assert run.evaluate("last_read.outcome == unknown")


@pytest.mark.parametrize("name", PRESETS)
def test_a_trace_can_be_exported_with_the_systems_own_messages(name):
    run = Run(settings={"system": name})
    for line in ("write x 1", "kill B", "restart B", "read x from C"):
        run.command(line)
        run.advance(run.now_us + 10_000)
    assert len(json.loads("".join(write_trace(run)))["events"]) == run.event_count


def test_the_controller_is_an_end_of_a_link_but_not_a_node():
    run = Run(settings={"system": "kafka", "latency": 2000})
    run.command("cut A controller")
    assert run.evaluate("link(A, controller).cut and link(controller, B).delay == 2ms")
    with pytest.raises(CommandRefused, match="no store"):
        run.evaluate("link(A, store).cut")
    assert "controller" in complete("cut A ", ("A", "controller")).words
    assert "controller" not in complete("kill ", ("A", "controller")).words


def test_help_and_refusals_lead_to_a_system_and_its_real_defaults():
    assert all(name in help_text("systems") for name in SYSTEMS)
    assert "heartbeat-interval: a time in ms (default 100)" in help_text("etcd")
    assert "OFF | ON (default OFF; a run starts with ON)" in help_text("rpl_semi_sync_replica_enabled")
    with pytest.raises(CommandRefused, match="For MariaDB, write mariadb"):
        Run(settings={"system": "maria"})


@pytest.mark.parametrize("name", PRESETS)
def test_help_names_the_kind_of_each_unit_and_lists_each_default(name):
    nouns = {
        "": "a number",
        "ms": "a time in ms",
        "s": "a time in s",
        "MB": "a size in MB",
        "B": "a size in B",
    }
    lines = dict(line.split(": ", 1) for line in help_text(name).splitlines() if "(default " in line)
    for each in SYSTEMS[name].parameters.values():
        values, _, start = lines[each.name].partition(" (default ")
        assert start.startswith(each.default or "empty")
        assert each.initial in start
        if each.kind == "choice":
            assert {each.default, each.initial or each.default} <= set(values.split(" | "))
        elif each.kind != "standbys":
            assert values == nouns[each.unit]


@pytest.mark.parametrize(
    ("typed", "name"), [("etcd", "raft"), ("PostgreSQL", "postgresql"), ("postgres", "postgresql")]
)
def test_a_system_is_known_by_its_usual_names(typed, name):
    for run in (
        Run(settings={"system": typed}),
        Run(scenario=read_scenario(f"system: {typed}\nscript: []", "a")),
    ):
        assert run.system.name == run.state["run"]["system"] == name


@pytest.mark.parametrize(
    "system", [each for each in SYSTEMS.values() if each.assumed], ids=lambda each: each.name
)
def test_a_setting_that_the_model_assumes_is_accepted_and_changes_nothing(system):
    values = "".join(f"\n  {name}: {texts[0]}" for name, texts in system.assumed.items())
    run = Run(scenario=read_scenario(f"system: {system.name}\nsettings:{values}\nscript: []", "a"))
    for name, texts in system.assumed.items():
        run.command(f"{name} = {texts[-1]}")
    assert run.simulation.settings == system.defaults
    assert read_link(write_link(shared_run(run))).commands == tuple(run.commands)


def test_captions_use_the_systems_words():
    run = Run(settings={"system": "postgresql"})
    run.command("kill A")
    run.command("promote B")
    told = " ".join(step["text"] or "" for step in run.take_steps())
    assert "primary" in told
    assert "leader" not in told


def test_rewording_mends_articles_and_leaves_names_alone():
    wording = Wording({"entry": "record", "term": "epoch", "log": "binary log"})
    said = wording.say("An entry of a term. Log B's keep-log, log.dirs, the binary log and the log.")
    assert (
        said == "A record of an epoch. Binary log B's keep-log, log.dirs, the binary log and the binary log."
    )
