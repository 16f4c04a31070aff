"""Replicas copy row changes that have global IDs, as in MySQL and MariaDB.

A replica is an ordinary database that repeats its source's transactions. So it can have *errant* ones, which
its source doesn't have, and it can never undo one that it has applied. Here, a log holds only the history
that a node shares with its source. Errant transactions are kept beside it.
"""
