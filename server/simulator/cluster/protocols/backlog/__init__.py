"""Redis with Sentinel: a master answers from memory and streams its writes, and Sentinels replace it.

The rules follow `replication.c` and `sentinel.c` in Redis 7 and 8.
"""
