"""Our readers and the real programs make the same of a file, in many spellings. By day, a sample runs."""

from __future__ import annotations

import importlib.util
import itertools
from pathlib import Path

import pytest

from server.hosts.real_servers.drivers import driver
from server.hosts.real_servers.problems import NotInstalled
from server.hosts.real_servers.programs import find_program, program_version
from server.runs.configurations.servers import patroni, postgresql
from server.simulator.systems import SYSTEMS
from tests.runs.configurations.real_programs import REFUSED, ask_options, ask_patroni, ask_postgresql, ours
from tests.support import tiers

SHARES = 8
share = pytest.mark.parametrize("share", tiers.cases(range(SHARES), by_day=[0]))
SWITCHES = [
    *str.split("yes ON On off OFF of o true TRUE t tr false f on YES y ye no n 1 0 2 10 01 -1 enabled on;"),
    *["", "'on'", '"on"', "' on'", "'off '", "on # why", "on#why", "on ; why", '"on" x', "'on"],
]
NUMBERS = [
    *str.split("0 1 5 +5 -1 010 08 0x10 0X1F 1e3 1.5 2.5 .5 1. 1,000 1_000 10s 10S 1.5s 10ms 1500us"),
    *str.split("2min 1h 1d 25d 1m"),
    *str.split("1k 1K 1kb 1G 1T 1P k soon 10000 10001 70000"),
    *str.split("2147483647 2147483648 4294967296 18446744073709551615"),
    *[
        "99999999999999999999",
        "",
        "10 s",
        "'10 s'",
        "'1.5s'",
        "'0.51min'",
        "' 5'",
        "'5 '",
        '"5"',
        "'1e3'",
        "'010s'",
    ],
]
STANDBYS = [
    *["*", "s1", "s1,s2", "s-1", "a.b", "a.b.c", "1", "''", "' '", "'*'", "'s1, s2'", "'s-1'", "'\"s-1\"'"],
    *[
        "'ANY 1 (a, b)'",
        "'any 2(a,b)'",
        "'FIRST 1 (*)'",
        "'2 (a, b)'",
        "'ANY1 (a)'",
        "'ANY (a)'",
        "'ANY 0 (a)'",
    ],
    *[
        r"'ANY 1 (\"a\", b)'",
        "'1 (a,)'",
        "'1 ()'",
        "'a b'",
        "'1a'",
        "'1, 2'",
        "'any'",
        "'first, b'",
        "'anya'",
    ],
    *[
        "'\"any\"'",
        "'a$b'",
        "'$a'",
        "'(a, b)'",
        '\'"a""b"\'',
        "'\"it''s\"'",
        "'é'",
        '"a"',
        r"'a\tb'",
        r"'\141'",
    ],
]
COMMIT = "synchronous_commit"
POSTGRESQL = [
    *(("fsync", f"fsync = {each}") for each in SWITCHES),
    *((COMMIT, f"{COMMIT} = {each}") for each in [*SWITCHES, "LOCAL", "remote", "Remote_Apply"]),
    *((name, f"{name} = {each}") for name in ("wal_sender_timeout", "wal_writer_delay") for each in NUMBERS),
    *((COMMIT, f"{each}\n{COMMIT} = off") for each in ("max_wal_senders = N", "hot_standby = o")),
    *((postgresql.STANDBYS, f"{postgresql.STANDBYS} = {each}") for each in STANDBYS),
    *(
        (COMMIT, each.replace("N", COMMIT))
        for each in (
            "N off", "N=off", "N'off'", "N: off", "N == off", "N = off local", "  N\t=\toff",
            "N = x\nN = off", "N = off\nN = x", "Synchronous_Commit = off", "Synchronous_Commit = x\nN = 0",
            "synchronous-commit = off", "synchronous_comit = off", "#N = off", ";N = off", "my.N = off",
        )
    ),
]  # fmt: skip


def options(side: str) -> list[str]:
    """Return lines for a server whose leader's side of semi-sync has this name."""
    enabled, timeout, point = (
        f"rpl_semi_sync_{side}_{each}" for each in ("enabled", "timeout", "wait_point")
    )
    prefixes = (
        "loose-",
        "loose_",
        "skip-",
        "disable-",
        "enable-",
        "loose-skip-",
        "skip-loose-",
        "LOOSE-",
        "--",
    )
    groups = (
        "[MYSQLD]", "[ mysqld ]", "[mysqld ]", "[mysqld] x", "[mysqld", "[server]", "[mysqld-5.7]",
        "[mariadb]", "[mariadbd]", "[mariadb-10]", "[client-server]", "[galera]", "[client]", "[mysqld_safe]",
        "[mysqld-VERSION]", "[mariadb-VERSION]", "[server-VERSION]", "[mysql]", "[mariadb-5.5]",
    )  # fmt: skip
    others = (
        "rpl_semi_sync_master_enabled",
        "rpl_semi_sync_source_enabled",
        enabled.upper(),
        enabled[:-1],
        "READ_ONLY",
    )
    return [
        *(f"{name} = {each}" for name in (enabled, "read_only") for each in SWITCHES),
        *(f"{prefix}{timeout} = {each}" for prefix in ("", "loose-") for each in NUMBERS),
        *(
            f"rpl_semi_sync_{side}_wait_for_replica_count = {each}"
            for each in ("0", "2", "-1", "70000", "two")
        ),
        *(
            f"{point} = {each}"
            for each in ("after_commit", "AFTER_SYNC", "after_c", "after", "0", "1", "2", "", "x")
        ),
        *(
            f"{name} = {each}"
            for name in ("server_id", "sync_binlog", "binlog_format", "gtid_mode")
            for each in ("", "#ID", "x", "1", "row", "r", "off")
        ),
        *(f"{prefix}{enabled}{end}" for prefix in prefixes for end in ("", "=0", "=1", "=OFF")),
        *(f"{prefix}{name} = 1" for prefix in ("", "loose-") for name in others),
        *(f"{group}\n{enabled} = 1" for group in groups),
        *(enabled.replace("_", "-"), f"{enabled} 1", f"{enabled}: 1", timeout, point, f"skip-{timeout}"),
        *(f"{prefix}{enabled} = 1\nloose-{timeout} = 10s" for prefix in ("", "loose-")),
        *(f"{enabled} = 1\n{enabled} = x", f"{timeout} = x\n{timeout} = 5", "[client]\nnot an option"),
    ]


def patroni_file(dynamic: str = "", local: str = "") -> str:
    return (
        f"scope: a\nbootstrap:\n  dcs:\n    check_timeline: true\n    {dynamic}\n"
        f"postgresql:\n  authentication: {{}}\n  {local}\n"
    )


YAML_SWITCHES = [
    *str.split("true True on ON yes y false off no n 1 0 2 1.0 t enabled quorum null"),
    "",
    "'true'",
    "'off'",
    "'false'",
    "''",
]
YAML_NUMBERS = [
    *str.split("0 1 15 20 45 045 089 0x20 1_000 45.5 -5 45s 1MB 1e3 true null"),
    "'45'",
    "'045'",
    "' 45'",
    "'45.5'",
    "2min",
]
PATRONI = [
    *(patroni_file(f"{name}: {each}") for name in patroni.MODES for each in YAML_SWITCHES),
    *(
        patroni_file(f"{name}: {each}")
        for name in (*patroni.TIMERS, "maximum_lag_on_failover")
        for each in YAML_NUMBERS
    ),
    *(
        patroni_file(f"ttl: {ttl}\n    loop_wait: {wait}\n    retry_timeout: {retry}")
        for ttl, wait, retry in itertools.product((15, 21, 30), (0, 5, 25), (1, 9, 10, 20))
    ),
    *(patroni_file(local=f"use_pg_rewind: {each}") for each in YAML_SWITCHES),
    *(patroni_file(local=f"parameters:\n    wal_sender_timeout: {each}") for each in YAML_NUMBERS),
    *(
        patroni_file(
            "postgresql: {parameters: {synchronous_commit: local}}", f"parameters:\n    {name}: {each}"
        )
        for name in ("synchronous_commit", "Synchronous_Commit")
        for each in (*YAML_SWITCHES, "Remote_Apply")
    ),
    *(
        f"{patroni_file()}watchdog:\n  mode: {each}\n"
        for each in (*YAML_SWITCHES, "required", "Require", "auto")
    ),
    *(
        f"{patroni_file()}tags:\n  {name}: {each}\n"
        for name in ("nofailover", "nosync")
        for each in YAML_SWITCHES
    ),
    *(
        f"{patroni_file()}tags:\n  {name}: {each}\n  {also}\n"
        for name, each, also in itertools.product(
            ("failover_priority", "sync_priority"),
            ("0", "-1", "2", "x"),
            ("", "nofailover: false", "nosync: false"),
        )
    ),
    *(f"{patroni_file(each)}citus:\n  group: 1\n  database: a\n" for each in ("", "synchronous_mode: off")),
    *(patroni_file(each) for each in ("TTL: 45", "Synchronous_Mode: on", "watchdog: {mode: required}")),
    *(f"{patroni_file()}{each}\n" for each in ("ttl: 45", "synchronous_mode: on", "use_pg_rewind: on")),
    patroni_file("postgresql: {use_pg_rewind: on}", "use_pg_rewind: off"),
    patroni_file("<<: {ttl: 50, loop_wait: 2}\n    ttl: 40"),
]


@pytest.mark.slow
@share
def test_postgresql(share: int, tmp_path: Path) -> None:
    """`postgres -C` prints the value that we read, or fails where we refuse."""
    try:
        program = driver("postgresql")().programs / "postgres"
    except NotInstalled as problem:
        pytest.skip(str(problem))
    differences = {}
    for name, text in POSTGRESQL[share::SHARES]:
        meaning = ours(text, "postgresql")
        if isinstance(meaning, str):
            value = meaning
        elif name == "fsync":
            value = "off" if meaning.no_power_verdict else "on"
        else:
            value = meaning.value(name, postgresql.PARAMETERS[name].default)
        if value != (real := ask_postgresql(program, tmp_path, text, name)):
            differences[text] = (value, real)
    assert differences == {}


@pytest.mark.job("servers")
@share
@pytest.mark.parametrize(("system", "name"), [("mysql", "mysqld"), ("mariadb", "mariadbd")])
def test_option_files(system: str, name: str, share: int, tmp_path: Path) -> None:
    """`--help --verbose` prints the values that we read, or the server fails where we refuse."""
    try:
        program = find_program(name, "Install it to run this test.", "/usr/local/mysql/bin", "/usr/sbin")
    except NotInstalled as problem:
        pytest.skip(str(problem))
    if program.name != name:
        pytest.skip("This mysqld is MariaDB's, and MySQL isn't installed.")
    preset = SYSTEMS[system]
    defaults = {name: each.default for name, each in preset.parameters.items() if each.file == "my.cnf"}
    start = "[mysqld]\n" + "plugin-load-add = semisync_source.so\n" * (system == "mysql")
    real_version, our_version = (
        ".".join(each.split(".")[:2]) for each in (program_version(program), preset.compared["version"])
    )
    differences = {}
    for text in options("source" if system == "mysql" else "master")[share::SHARES]:
        meaning = ours(start + text.replace("VERSION", our_version), system)
        values = (
            meaning
            if isinstance(meaning, str)
            else {name: meaning.value(name, each) for name, each in defaults.items()}
        )
        real = ask_options(program, tmp_path, start + text.replace("VERSION", real_version))
        if not isinstance(real, str):
            real = {name: real.get(name, each) for name, each in defaults.items()}
            real = {name: {"TRUE": "ON", "FALSE": "OFF"}.get(each, each) for name, each in real.items()}
        if values != real:
            differences[text] = (values, real)
    assert differences == {}


@pytest.mark.slow
def test_patroni(tmp_path: Path) -> None:
    """Patroni's own loader arrives at the values that we read, or rejects what we say it does."""
    if importlib.util.find_spec("patroni") is None:
        pytest.skip("Patroni isn't installed.")
    differences = {}
    for text, real in zip(PATRONI, ask_patroni(tmp_path, PATRONI), strict=True):
        meaning = ours(text, "patroni")
        assert not isinstance(meaning, str), text
        if real == REFUSED or "reject" in meaning.no_verdict:
            assert (real, "reject" in meaning.no_verdict) == (REFUSED, True), text
            continue
        defaults = {name: each.default for name, each in SYSTEMS["postgresql"].parameters.items()}
        values = {name: meaning.value(name, defaults.get(name, "false")) for name in real}
        values["watchdog"] = str(meaning.value("watchdog", "off") != "off").lower()
        if values != real:
            differences[text] = {
                name: (values[name], real[name]) for name in real if values[name] != real[name]
            }
    assert differences == {}
