"""Real MariaDB: a primary and two replicas, each with one position in a sequence of GTIDs."""

from __future__ import annotations

from pathlib import Path

from server.hosts.real_servers.binlog import BinlogCluster
from server.hosts.real_servers.programs import find_program, program_version
from server.simulator.cluster.messages import NodeId

ADVICE = "Install MariaDB with apt install mariadb-server or brew install mariadb."
SMALL_FILES = ("--innodb-log-file-size=4M", "--innodb-autoextend-increment=1")


class MariadbCluster(BinlogCluster):
    """The driver of MariaDB."""

    title = "MariaDB"
    source, replica = "master", "slave"
    change_source = "change master to master_use_gtid = slave_pos"
    options = (
        *SMALL_FILES, "--key-buffer-size=1M", "--aria-pagecache-buffer-size=1M", "--log-slave-updates",
        "--binlog-format=ROW", "--sync-binlog=1", "--rpl-semi-sync-slave-kill-conn-timeout=1",
    )  # fmt: skip
    read_at_start = "init_rpl_role"

    def find(self) -> str:
        """Find the server, which Linux keeps outside an ordinary user's PATH."""
        self.server = find_program("mariadbd", ADVICE, "/usr/sbin", "/usr/libexec")
        self._installer = find_program("mariadb-install-db", ADVICE, str(self.server.parent))
        return program_version(self.server)

    def create_database(self, folder: Path) -> None:
        """Create the system tables."""
        accounts = ("--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve")
        self.scratch.run([self._installer, "--no-defaults", f"--datadir={folder}", *accounts, *SMALL_FILES])

    def launch(self, node: NodeId) -> None:
        """Start a server. After a crash, `init_rpl_role` can turn a primary into a replica of nobody."""
        if self.states[node] == "dead" and self.settings[node].get(self.read_at_start) == "SLAVE":
            self.upstreams.setdefault(node, None)
        super().launch(node)

    def demote(self, node: NodeId) -> None:
        """Also make the end of its own binary log the position that it will ask for."""
        super().demote(node)
        self.query(node, "set global gtid_slave_pos = @@gtid_binlog_pos")

    def change_delay(self, node: NodeId, seconds: int) -> None:
        """Give a replica another delay. MariaDB wants both threads stopped for that."""
        self._stop_receiving(node)
        self.query(node, "stop replica; change master to master_delay = %s; start replica", seconds)

    def executed(self, node: NodeId) -> str:
        """Return the last GTID in the binary log."""
        return str(self.query(node, "select @@gtid_binlog_pos")[0][0])

    def retrieved(self, node: NodeId) -> str:
        """Return the last GTID in the relay log."""
        return str(self.status(node).get("gtid_io_pos", ""))

    def has_applied(self, node: NodeId, gtids: str) -> bool:
        """Return whether the applier has reached this position."""
        return self.query(node, "select master_gtid_wait(%s, 0)", gtids) == [(0,)]
