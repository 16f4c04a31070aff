"""Keeps rooms, halls and homework in SQLite or PostgreSQL.

Both databases run the same SQL. Nothing gets an OK before it's stored, and changes that arrive during a
commit share the next one. `rooms/leases.py` says which worker may write. A worker checks its lease with every
commit, when a tab connects, and every second.
"""
