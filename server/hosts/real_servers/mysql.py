"""Real MySQL, 8.0.30 or later: a source and two replicas that compare their sets of GTIDs."""

from __future__ import annotations

from pathlib import Path

from server.hosts.real_servers.binlog import BinlogCluster
from server.hosts.real_servers.problems import NotInstalled
from server.hosts.real_servers.programs import find_program, program_version
from server.simulator.cluster.messages import NodeId

ADVICE = "Install MySQL with brew install mysql@8.4 or conda install mysql-server, and put it first on PATH."
SMALL_FILES = ("--innodb-redo-log-capacity=8M", "--innodb-doublewrite=OFF", "--innodb-flush-method=nosync")


class MysqlCluster(BinlogCluster):
    """The driver of Oracle's MySQL."""

    title = "MySQL"
    source, replica = "source", "replica"
    change_source = "change replication source to source_auto_position = 1, source_retry_count = 86400"
    options = (
        *SMALL_FILES, "--mysqlx=OFF", "--gtid-mode=ON", "--enforce-gtid-consistency=ON",
        "--plugin-load-add=semisync_source.so", "--plugin-load-add=semisync_replica.so",
    )  # fmt: skip
    read_at_start = "relay_log_recovery"

    def find(self) -> str:
        """Find the server. MariaDB installs a link with the same name."""
        self.server = find_program("mysqld", ADVICE, "/usr/local/mysql/bin", "/usr/sbin")
        if self.server.name == "mariadbd":
            raise NotInstalled(f"The program mysqld on this machine is MariaDB. {ADVICE}")
        return program_version(self.server)

    def create_database(self, folder: Path) -> None:
        """Create the system tables, without a UUID: each copy needs its own."""
        options = ("--initialize-insecure", f"--datadir={folder}", *SMALL_FILES)
        self.scratch.run([self.server, "--no-defaults", *options])
        (folder / "auto.cnf").unlink()

    def executed(self, node: NodeId) -> str:
        """Return `gtid_executed`."""
        return str(self.query(node, "select @@global.gtid_executed")[0][0])

    def retrieved(self, node: NodeId) -> str:
        """Return `Retrieved_Gtid_Set`."""
        return str(self.status(node).get("retrieved_gtid_set", ""))

    def has_applied(self, node: NodeId, gtids: str) -> bool:
        """Return whether `gtid_executed` includes this set."""
        return self.query(node, "select gtid_subset(%s, @@global.gtid_executed)", gtids) == [(1,)]
