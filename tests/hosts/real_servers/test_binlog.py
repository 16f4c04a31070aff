"""Real MySQL and MariaDB show the GTIDs and the error numbers that the simulator shows."""

import re

import pytest

from server.hosts.real_servers.problems import wait_for
from server.runs.run.run import Run
from tests.support.binlog import play, shown
from tests.support.real_servers import answer, installed, tell
from tests.support.runs import told

pytestmark = pytest.mark.job("servers")

TROUBLES = {
    "duplicate key": ("write x 1 to B", "write x 2 to A"),
    "missing row": ("write x 1", "delete x to B", "write x 2 to A"),
    "ahead": ("write x 1", "cut A C", "write y 2", "kill A", "promote C", "write z 3 to C", "rejoin B"),
    "promoted": ("write x 1 to C", "write y 2 to A", "kill A", "promote C", "rejoin B", "write x 3 to C"),
}
"""Commands that may stop B."""
STRICT = ("set gtid_strict_mode ON", "write x 1 to B", "write y 2 to A")


@pytest.mark.parametrize(
    ("system", "lines"),
    [
        *((system, lines) for system in ("mysql", "mariadb") for lines in TROUBLES.values()),
        ("mariadb", STRICT),
    ],
)
def test_gtids_and_errors_are_the_servers_own(system, lines):
    run = Run(settings={"system": system})
    with installed(system) as cluster:
        nodes = cluster.nodes if system == "mysql" else ()
        letters = {cluster.query(node, "select @@server_uuid")[0][0]: node for node in nodes}

        def has_same_gtids(node):
            gtids = re.sub(r"\s?([\w-]{36})", lambda uuid: letters[uuid[1]], cluster.executed(node))
            return ",".join(sorted(gtids.split(","))) == shown(run, node)["gtids"]["executed"]

        for line in lines:
            play(run, line)
            (answer if line.startswith(("write", "delete")) else tell)(cluster, line)
            wait_for(lambda: all(map(has_same_gtids, cluster.running())), f"the GTIDs after {line}")
        numbers = {0, *map(int, re.findall(r"error (\d+)", told(run)))}
        columns = ("last_io_errno", "last_sql_errno")
        wait_for(lambda: {cluster.status("B")[each] for each in columns} == numbers, f"the errors {numbers}")


@pytest.mark.parametrize("system", ["mysql", "mariadb"])
def test_a_replica_reports_no_error_about_its_own_uuid(system):
    with installed(system) as cluster:
        tell(cluster, "set binlog_format STATEMENT")
        answer(cluster, "compute id uuid()")
        wait_for(lambda: "id" in cluster.store("B"), "the replica's row")
        assert cluster.store("B") != cluster.store("A")
        status = cluster.status("B")
        assert (status["last_sql_errno"], status[f"{cluster.replica}_sql_running"]) == (0, "Yes")


@pytest.mark.parametrize("system", ["mysql", "mariadb"])
def test_a_server_that_is_named_gets_the_setting_in_any_role(system):
    with installed(system) as cluster:
        name = f"rpl_semi_sync_{cluster.source}_enabled"

        def enabled():
            return [node for node in cluster.nodes if cluster.query(node, f"select @@{name}") == [(1,)]]

        tell(cluster, f"set {name} ON")
        assert enabled() == ["A"]
        tell(cluster, f"set {name} ON on C", "kill C", "restart C")
        assert enabled() == ["A", "C"]
        tell(cluster, f"set {name} ON")
        assert enabled() == ["A"]
