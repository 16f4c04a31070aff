"""Follow the Leader: watch leader-follower replication happen."""

__version__ = "0.2.0"
"""The only place that names the version; the package's metadata is built from it."""
