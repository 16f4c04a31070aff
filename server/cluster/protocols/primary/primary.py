"""The primary: a leader that nobody else can depose."""

from __future__ import annotations

from server.cluster.messages import Members
from server.cluster.protocols.leader import Leader, Progress


class Primary(Leader):
    """A leader that stays one until a person stops it."""

    def on_members_wanted(self) -> None:
        """Send new standbys a copy of the log, and forget those that leave. Nobody has to agree."""
        wanted = self.replica.placement.wanted_nodes(self.machine.name)
        if wanted is None:
            return
        replica = self.replica
        for name in wanted:
            if name != self.machine.name and name not in self.progress:
                self.progress[name] = Progress(replica.log.last_index + 1)
        for name in [each for each in self.progress if each not in wanted]:
            del self.progress[name]
        self._count_standbys()
        self.replica.placement.release(replica.members)

    def on_progress(self) -> None:
        """Count a new standby as soon as it has caught up (PostgreSQL: as soon as it's `streaming`)."""
        if self.replica.members.learners:
            self._count_standbys()
        super().on_progress()

    def _count_standbys(self) -> None:
        replica = self.replica
        has_data = replica.log.flushed_index > 0
        level = [
            name
            for name in self.progress
            if name in replica.members.voters or (has_data and self.has_caught_up(name))
        ]
        learners = tuple(name for name in self.progress if name not in level)
        replica.count_by(0, Members((self.machine.name, *level), learners))
        self.replica.placement.show_members(self.machine.name, replica.members)
        self.standbys.review()
        self._advance()
