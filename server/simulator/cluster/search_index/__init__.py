"""A search index: a copy of the data that never confirms a write, and can't lead. It could also be a cache.

With `search-index: dual-writes`, each client writes to it after the leader's OK (`dual_writer`). With `log`,
it reads the leader's log through a slot, as with PostgreSQL's logical decoding (`decoding`). A run without
the setting has none of these classes.
"""
