"""Streaming replication, as in PostgreSQL: standbys open connections, and each commit waits by itself."""
