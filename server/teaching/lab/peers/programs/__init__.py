"""The programs that `program` can name. Lessons show their text, so keep the lines short."""

from functools import cache
from inspect import getsource

from server.teaching.lab.peers.peer import Peer
from server.teaching.lab.peers.programs.last_write_wins import LastWriteWins
from server.teaching.lab.peers.programs.quorums import Quorums

PROGRAMS: dict[str, type[Peer]] = {"last-write-wins": LastWriteWins, "quorums": Quorums}


@cache
def program_text(name: str) -> str:
    """Return the source of a program's class."""
    return getsource(PROGRAMS[name])
