"""One server's settings, wherever they were found."""

from __future__ import annotations

import re
from dataclasses import dataclass, field

from server.runs.configurations.syntax import SettingLine

OPTIONS = ("options", "mysql", "mariadb")
"""The kinds that share one grammar."""
VALUES = "a YAML file"
"""The place of settings in what may be a chart's values."""
OTHER_FILE = re.compile(
    r"hba|ident|log4j|jaas|jmx|pgbouncer|pgpool|proxy|connect|client|consumer|zookeeper", re.IGNORECASE
)
"""Files that come with a server's own, but hold none of its settings."""

_REPLICA = re.compile(r"slave|replica(?!tion)|secondary|standby|follower", re.IGNORECASE)


@dataclass
class Source:
    """Lines for a server's reader, with what their surroundings add."""

    kind: str
    """A key of `FORMATS`, or `options` if only the lines can tell MySQL from MariaDB."""
    lines: list[SettingLine]
    where: str = ""
    """The thing they were found in, such as `a compose file`. It's empty for the server's own file."""
    style: str = ""
    """How a setting is written there: see `spelling.py`."""
    nodes: int = 0
    """The number of servers, or 0 if that isn't said."""
    copies: int = 0
    """The number of servers that this source adds to the cluster."""
    is_replica: bool = False
    is_part: bool = False
    """True if it adds to other such parts, as the files of a ConfigMap and the keys of a chart do."""
    is_topic: bool = False
    """True if it only has what a topic overrides of its brokers' settings."""
    is_output: bool = False
    """True if a running server printed it, so that it has what's in force."""
    is_sentinel: bool = False
    """True if it's a Sentinel's, whose lines go with those of the Redis servers."""
    is_template: bool = False
    replicates: bool = False
    """True if the surroundings set up replication, whatever the lines say."""
    no_verdict: str = ""
    skipped: list[tuple[SettingLine, str]] = field(default_factory=list)
    """Lines that never reach the server, each with the reason."""
    unseen: str = ""
    """The reason for no verdict, if settings can come from a file, a script or an image that isn't here."""
    understood: set[int] = field(default_factory=set)
    """Further lines that went into `lines`."""
    commands: set[int] = field(default_factory=set)
    """The lines that are commands to a running server."""
    inserted_in: range = range(0)
    """The block of a file or of variables that holds it. A template could insert settings there."""

    @property
    def family(self) -> str:
        """Its kind, with MySQL and MariaDB as one."""
        return "options" if self.kind in OPTIONS else self.kind

    @property
    def accounted(self) -> set[int]:
        """The numbers of all lines that it has read."""
        skipped = {line.number for line, _ in self.skipped}
        return {line.number for line in self.lines} | skipped | self.understood | self.commands

    def cannot_see(self, number: int, what: str) -> None:
        """Note a line that brings in a file, a script or an image. The first one becomes the headline."""
        self.unseen = self.unseen or (
            f"No verdict: line {number} brings in {what} that we can't see into. It can change any setting. "
            "If it changes none, take out that line."
        )


def names_a_replica(name: str) -> bool:
    """Return whether the name of a service, a key or a file says that it's for a replica."""
    return bool(_REPLICA.search(name[:200]))


def unmodelled(kind: str, what: str, where: str) -> Source:
    """Return the source for a kind of cluster that the simulator doesn't have."""
    return Source(
        kind, [], where, no_verdict=f"No verdict: this is {what}, which the simulator doesn't model."
    )
