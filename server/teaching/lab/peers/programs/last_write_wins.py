"""Several leaders, with last-write-wins."""

from server.lab import Request
from server.teaching.lab.peers.peer import Peer, Version


class LastWriteWins(Peer):
    """Every node says OK alone, and tells the others later."""

    is_leader = True

    def keep(self, version: Version) -> None:
        """Keep the later timestamp. The other value is gone."""
        if version > self.version(version.key):
            self.store[version.key] = version

    def on_write(self, request: Request) -> None:
        """Store a write, and say OK without asking anyone."""
        self.keep(self.stamp(request))
        for keys in self.unconfirmed.values():
            keys[request.key] = self.version(request.key)
        self.ok(request)

    def on_cas(self, request: Request, old: str | None) -> None:
        """Compare and set, but only with this node's copy."""
        if self.version(request.key).value == old:
            self.on_write(request)
        else:
            self.fail(request)

    def on_read(self, request: Request) -> None:
        """Answer from this node's copy."""
        self.ok(request, self.version(request.key).value)

    def on_tick(self) -> None:
        """Send each node up to 8 writes that it may lack."""
        for name, keys in self.unconfirmed.items():
            for version in list(keys.values())[:8]:
                self.send(name, "copy", version=version)

    def on_copy(self, sender: str, version: Version) -> None:
        """Take in another leader's write."""
        self.keep(version)
        self.send(sender, "got", version=version)

    def on_got(self, sender: str, version: Version) -> None:
        """Stop sending a write that has arrived."""
        keys = self.unconfirmed[sender]
        if keys.get(version.key) == version:
            del keys[version.key]

    def on_start(self) -> None:
        """Assume that the others have missed everything."""
        self.unconfirmed: dict[str, dict[str, Version]] = {}
        for name in self.others:
            self.unconfirmed[name] = dict(self.store)
