"""The simulator beside real servers."""

from __future__ import annotations

import shutil
import tomllib
from contextlib import ExitStack
from dataclasses import replace
from itertools import combinations, islice
from pathlib import Path

import pytest

from server.hosts.real_servers import links
from server.hosts.real_servers.cluster import RealCluster
from server.hosts.real_servers.drivers import DRIVERS, driver
from server.hosts.real_servers.fidelity import cases, command, defaults
from server.hosts.real_servers.fidelity.cases import DrivenCase, compare_defaults
from server.hosts.real_servers.problems import ServerProblem, Unanswered
from server.observers.language import parse
from server.simulator.cluster.commands import CommandRefused
from server.simulator.cluster.replica import Replica
from server.simulator.systems import SYSTEMS, loader
from tests.support.real_servers import answer, installed, tell

LOST_WRITE = (
    "partition A | B C",
    "write x 1",
    "wait until op(1).ok",
    "kill A",
    "promote B",
    "expect lost == 1",
)


def every_case() -> list[object]:
    found = [(name, path) for name in DRIVERS for path in command.case_files(driver(name).preset())]
    return [pytest.param(name, path, id=f"{name}-{path.stem}") for name, path in found]


@pytest.mark.job("servers")
@pytest.mark.parametrize(("system", "path"), every_case())
def test_real_servers_agree(system: str, path: Path) -> None:
    if obstacle := DrivenCase(path, type(installed(system))).obstacle:
        pytest.skip(f"Not driven. {obstacle}")
    assert command.main(system, [str(path)]) == 0


def case_file(folder: Path, *lines: str, head: str = "") -> Path:
    path = folder / "case.yaml"
    path.write_text(f"{head}\nsystem: postgresql\nscript: {list(lines)}\n", "utf-8")
    return path


@pytest.mark.slow
def test_a_broken_simulator_is_caught_and_only_agreement_is_recorded(tmp_path, monkeypatch, capsys) -> None:
    """No `expect` mentions the wrong value: every read is compared anyway."""
    version = installed("postgresql").version
    path = case_file(tmp_path, *LOST_WRITE, "read x from B", "wait until op(2).ok")
    preset = Path(shutil.copy(loader.FOLDER / "postgresql.toml", tmp_path))
    before = tomllib.loads(preset.read_text("utf-8"))
    monkeypatch.setattr(loader, "FOLDER", tmp_path)
    monkeypatch.setattr(command, "case_files", lambda preset, names: [path])
    monkeypatch.setattr(cases, "SETTLING_US", 0)
    answer_read = Replica.answer_read

    def answer_from_the_old_primary(replica, *request):
        replica.store["x"] = ("1", 0, None)
        answer_read(replica, *request)

    with monkeypatch.context() as broken:
        broken.setattr(Replica, "answer_read", answer_from_the_old_primary)
        assert command.main("postgresql", record=True) == 1
    assert "ok, none ≠ ok, 1 op(2): read x" in " ".join(capsys.readouterr().out.split())
    assert tomllib.loads(preset.read_text("utf-8")) == before

    assert command.main("postgresql", record=True) == 0
    after = tomllib.loads(preset.read_text("utf-8"))
    assert after == before | {"compared": {**after["compared"], "version": version, "cases": 1}}
    assert (after["compared"]["second_tries"], after["compared"]["not_driven"]) == ([], 0)


@pytest.mark.parametrize(
    ("head", "line", "says"),
    [
        ("settings: {nodes: 5}", "wait 1ms", "exactly the nodes A, B, C"),
        ("settings: {flush: 1s}", "wait 1ms", "no setting called flush"),
        ("", "loss A B 5%", "loss in the simulator, but not on real PostgreSQL"),
        ("", "expect refusal of remove A", "remove in the simulator, but not on real PostgreSQL"),
        ("", "wait until lag(B) == 0", "don't show"),
        ("", "wait until ever(leader == A)", "don't show"),
        ("# Not driven: It needs a power failure.", "kill A", "It needs a power failure."),
    ],
)
def test_a_case_that_cannot_be_driven_says_why(tmp_path: Path, head: str, line: str, says: str) -> None:
    assert says in DrivenCase(case_file(tmp_path, line, head=head), driver("postgresql")).obstacle


@pytest.mark.parametrize("line", ["cas x none 1 as WAIT 1 1000", "compute x uuid() as WAIT 1 1000"])
def test_a_wait_does_not_make_redis_accept_a_command(line: str) -> None:
    with pytest.raises(CommandRefused, match="not on real Redis"):
        driver("redis").check(parse(line))


@pytest.mark.job("servers")
def test_a_real_shutdown_waits_for_a_silent_index() -> None:
    """A case can't show this, because `shutdown` returns only once the real server has stopped."""
    indexed = installed("postgresql").variant({"search-index": "log"})
    with indexed({"wal_sender_timeout": "15s"}) as cluster:
        tell(cluster, "cut A index")
        answer(cluster, "write x 1")
        tell(cluster, "shutdown A")
        log = cluster.processes["A"].log.read_text("utf-8")
    assert "replication timeout" in log.partition("fast shutdown request")[2]


@pytest.mark.parametrize(
    ("system", "names", "says"),
    [
        ("oracle", [], "There's no driver for oracle. Choose one of postgresql"),
        ("postgresql", ["999"], "There's no case 999."),
        ("etcd", [], "Couldn't find the program etcd. Install etcd"),
    ],
)
def test_bad_input_gets_a_sentence(system, names, says, tmp_path, monkeypatch, capsys) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    assert command.main(system, names) == 2
    assert capsys.readouterr().err.startswith(says)


# --- the comparison can't be fooled --------------------------------------------------------------

REAL_TIMERS = {
    "postgresql": {
        "wal_sender_timeout": "60000", "wal_receiver_timeout": "60000", "wal_retrieve_retry_interval": "5000",
        "wal_writer_delay": "200", "ttl": "30", "loop_wait": "10", "retry_timeout": "10",
    },
    "mysql": {"rpl_semi_sync_source_timeout": "10000"},
    "mariadb": {"rpl_semi_sync_master_timeout": "10000"},
    "kafka": {
        "replica.lag.time.max.ms": "30000", "broker.session.timeout.ms": "9000",
        "broker.heartbeat.interval.ms": "2000", "replica.fetch.wait.max.ms": "500",
        "request.timeout.ms": "30000",
    },
    "etcd": {"election-timeout": "1000", "heartbeat-interval": "100"},
    "redis": {
        "min-replicas-max-lag": "10", "repl-timeout": "60", "repl-ping-replica-period": "10",
        "repl-diskless-sync-delay": "5", "down-after-milliseconds": "30000", "failover-timeout": "180000",
    },
}  # fmt: skip
"""As `fidelity` has read them from the real programs."""


@pytest.mark.parametrize("name", DRIVERS)
@pytest.mark.parametrize("is_real", [False, pytest.param(True, marks=pytest.mark.job("servers"))])
def test_halving_any_default_timer_is_caught(name: str, is_real: bool) -> None:
    kind, real = driver(name), REAL_TIMERS[name]
    system = SYSTEMS[kind.preset()]
    if is_real:
        kinds = [type(installed(name)), *map(type, command._installed_tools(kind).values())]
        real = real | {each: text for one in kinds for each, text in defaults.real_defaults(one).items()}

    def wrong(parameters) -> set[str]:
        rows = compare_defaults(replace(system, parameters=parameters), real, ["patroni", "sentinel"])
        return {row.subject for row in rows if row.differs}

    timers = [each for each in system.parameters.values() if getattr(each, "unit", "") in ("ms", "s")]
    timers = [each for each in timers if each.default != "0" and each.name != "wait-timeout"]
    assert {each.name for each in timers} == REAL_TIMERS[name].keys()
    unknown = wrong(system.parameters)
    assert unknown.isdisjoint(real)
    assert is_real or unknown, "a default that nobody has read fails"
    for timer in timers:
        halved = replace(timer, default=str(int(timer.default) // 2), minimum=0)
        assert wrong({**system.parameters, timer.name: halved}) == unknown | {timer.name}


LEVEL_CASES = [
    "off-or-local",
    "remote-write",
    "slow-disk-on",
    "slow-disk-remote-write",
    "flushed-not-visible",
]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("one", "other"), list(combinations(SYSTEMS["postgresql"].parameters["synchronous_commit"].examples, 2))
)
@pytest.mark.parametrize("is_real", [False, pytest.param(True, marks=pytest.mark.job("servers"))])
def test_swapping_any_two_commit_levels_is_caught(one: str, other: str, is_real: bool, monkeypatch) -> None:
    system = SYSTEMS["postgresql"]
    choices = system.parameters["synchronous_commit"].choices
    kind = type(installed("postgresql")) if is_real else StandIn
    for level, settings in ((one, choices[other]), (other, choices[one])):
        monkeypatch.setitem(choices, level, settings)
    monkeypatch.setitem(vars(system), "defaults", replace(system).defaults)
    played = (DrivenCase(path, kind) for path in command.case_files("postgresql", LEVEL_CASES))
    caught = next(case for case in played if case.unmet)
    if is_real:
        if caught.obstacle:
            pytest.skip(f"Not driven. {caught.obstacle}")
        assert ("yes", "no") in [(row.real, row.simulated) for row in caught.drive()]


class StandIn(RealCluster):
    """Servers that have no rows and never fail over. Those in `mute` don't answer."""

    title = "PostgreSQL"
    mute: tuple[str, ...] = ()

    def find(self):
        return "1.2"

    def leads(self, node):
        self.store(node)
        return node == "A"

    def store(self, node):
        if node in self.mute:
            raise Unanswered("timed out")
        return {}

    def written(self, node):
        return set()

    def start(self):
        pass

    launch = is_ready = attempt = None


@pytest.fixture
def compare(tmp_path, monkeypatch, capsys):
    """Return a function that compares a script with `StandIn`, and returns the exit code and the output."""
    system = SYSTEMS["postgresql"]
    shutil.copy(loader.FOLDER / "postgresql.toml", tmp_path)
    monkeypatch.setattr(loader, "FOLDER", tmp_path)
    monkeypatch.setattr(command, "driver", lambda name: StandIn)
    monkeypatch.setattr(command, "case_files", lambda preset, names: sorted(tmp_path.glob("*.yaml")))
    monkeypatch.setattr("server.hosts.real_servers.cluster.Scratch", ExitStack)
    monkeypatch.setattr(cases, "EXTRA_SECONDS", 0)
    monkeypatch.setattr(cases, "SETTLING_US", 0)
    real = {name: each.default for name, each in system.parameters.items()}
    monkeypatch.setattr(defaults, "real_defaults", lambda kind: real)

    def run(line: str, **options) -> tuple[int, str]:
        (tmp_path / "case.yaml").write_text(f"system: postgresql\nscript:\n  - {line}\n", "utf-8")
        return command.main("postgresql", **options), " ".join(capsys.readouterr().out.split())

    run.real_defaults = real
    return run


@pytest.mark.parametrize(
    ("line", "code", "says"),
    [
        ("expect leader == A", 0, "yes = yes expect"),
        ("expect leader == B", 1, "no ✗ no expect leader == B (false on both sides)"),
        ("expect term == 1", 1, "not visible ✗ yes"),
        ("expect term == 1 # Simulator only", 0, "(simulator only)"),
        ("expect term == 2 # Simulator only", 1, "not visible ✗ no"),
        ("expect refusal of restart B", 0, "yes = yes expect refusal of restart B (B is up,"),
        ("expect refusal of cut A B", 1, "no ✗ no expect refusal"),
        ("expect refusal of remove A # Simulator only", 0, "(simulator only)"),
        ("loss A B 5%\n  - expect leader == B", 1, "In the simulator, this is false"),
    ],
)
def test_an_expectation_must_be_true_and_visible(compare, line: str, code: int, says: str) -> None:
    found, printed = compare(line)
    assert (found, says in printed) == (code, True), printed


@pytest.mark.parametrize("line", ["leaders == 1", "leader == A", "lost == 0", "store(C).x == none"])
def test_a_silent_node_is_reported_as_silent(compare, monkeypatch, line: str) -> None:
    monkeypatch.setattr(StandIn, "mute", ("C",))
    code, printed = compare(f"expect {line}")
    assert code == 1
    assert f"silent ≠ yes expect {line} (no answer from C)" in printed
    assert "silent ≠ empty store(C)" in printed


def test_a_second_try_is_recorded_and_a_wrong_default_prevents_a_record(
    compare, monkeypatch, tmp_path
) -> None:
    def recorded():
        return tomllib.loads((tmp_path / "postgresql.toml").read_text("utf-8"))["compared"]

    before, mutes = recorded(), iter([(), ("C",), ()])
    monkeypatch.setattr(StandIn, "start", lambda cluster: setattr(cluster, "mute", next(mutes)))
    with monkeypatch.context() as changed:
        changed.setitem(compare.real_defaults, "wal_sender_timeout", "30000")
        assert compare("expect leader == A", record=True)[0] == 1
    assert recorded() == before
    assert compare("expect leader == A", record=True, jobs=2)[0] == 0
    assert recorded().items() >= {"version": "1.2", "cases": 1, "second_tries": ["case"]}.items()


@pytest.mark.parametrize("problem", [ServerProblem, CommandRefused])
def test_servers_that_never_start_still_get_a_summary(compare, monkeypatch, tmp_path, problem) -> None:
    def start(cluster):
        raise problem("There's no room.")

    monkeypatch.setattr(StandIn, "start", start)
    code, printed = compare("expect leader == A", record=True)
    assert (code, printed.count("There's no room.")) == (2, 2)
    assert "Same: 0. Different: 0." in printed
    assert printed.endswith("The servers didn't start for these: case")


def test_two_clusters_never_get_the_same_port(monkeypatch) -> None:
    monkeypatch.setattr(links.os, "urandom", bytes)  # Both begin at the same port.
    with ExitStack() as cleanup:
        first, second = (set(islice(links.free_ports(cleanup), 3)) for _ in range(2))
        assert len(first | second) == 6
