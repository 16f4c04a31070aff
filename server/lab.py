"""The classes that a learner's file imports: see docs/lab.md. `server.teaching.lab` judges that file."""

from server.teaching.lab.node import Entry, Node, Request

__all__ = ["Entry", "Node", "Request"]
