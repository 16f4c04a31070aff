"""No leader: quorums, with read repair."""

from server.lab import Request
from server.teaching.lab.peers.peer import Peer, Version


class Quorums(Peer):
    """Any node takes a request, and asks all the others."""

    def on_start(self) -> None:
        """Keep each request and its answers, by its number."""
        self.requests: dict[int, Request] = {}
        self.answers: dict[int, dict[str, Version]] = {}

    def keep(self, version: Version) -> None:
        """Keep the later timestamp."""
        if version > self.version(version.key):
            self.store[version.key] = version

    def on_write(self, request: Request) -> None:
        """Send a write to every replica."""
        number, version = request.number, self.stamp(request)
        self.requests[number], self.answers[number] = request, {}
        for name in self.others:
            self.send(name, "copy", version=version)
        self.keep(version)
        self.on_stored(self.name, version)

    def on_copy(self, sender: str, version: Version) -> None:
        """Take in a write, and confirm it."""
        self.keep(version)
        self.send(sender, "stored", version=version)

    def on_stored(self, sender: str, version: Version) -> None:
        """Say OK once W replicas have confirmed."""
        if version.number not in self.answers:
            return  # This node has restarted since it asked.
        answers = self.answers[version.number]
        answers[sender] = version
        if len(answers) == self.write_quorum:
            self.ok(self.requests[version.number])

    def on_read(self, request: Request) -> None:
        """Ask every replica for its version."""
        number, key = request.number, request.key
        self.requests[number], self.answers[number] = request, {}
        for name in self.others:
            self.send(name, "get", key=key, number=number)
        self.on_found(self.name, self.version(key), number)

    def on_get(self, sender: str, key: str, number: int) -> None:
        """Answer with this node's version, however old."""
        version = self.version(key)
        self.send(sender, "found", version=version, number=number)

    def on_found(self, sender: str, version: Version, number: int) -> None:
        """Return the newest of R answers, and repair old ones."""
        if number not in self.answers:
            return  # This node has restarted since it asked.
        answers = self.answers[number]
        answers[sender] = version
        newest = max(answers.values())
        if len(answers) == self.read_quorum:
            self.ok(self.requests[number], newest.value)
        self.keep(newest)
        for name in self.others:
            if name in answers and answers[name] < newest:
                self.send(name, "repair", version=newest)
                answers[name] = newest

    def on_repair(self, sender: str, version: Version) -> None:
        """Take in a write that this node had missed."""
        self.keep(version)
