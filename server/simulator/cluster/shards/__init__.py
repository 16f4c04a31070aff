"""Shards: parts of the data, each with its own leader and log, spread over the same machines.

`routing` says which shard a key belongs to, `spreading` chooses machines and leaders, `placement` is the
operator's record of one shard, `resharding` moves keys while clients go on using them,
and `rebalancing` moves replicas.
"""
