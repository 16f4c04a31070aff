title: Adding a shard moves most keys, unless they're on a ring
about: >-
  With hash mod N, going from three shards to four moves three keys in four. Then the cluster switches to
  consistent hashing. Now a fifth shard takes its own fifth of the keys, and the rest stay where they are.
seed: 2
settings: { nodes: 5, shards: 3, replication-factor: 2, keys: 1000, outstanding: none, apply: 0ms }
script:
  - load writes 100/s
  - wait 2s
  - load stop
  - wait 2s
  - set shards 4
  - wait until not resharding
  - expect moved / keys > 0.65 and moved / keys < 0.85
  - wait 4s
  - set sharding consistent
  - wait until not resharding
  - wait 2s
  - set shards 5
  - wait until not resharding
  - expect moved == keys(4) and moved / keys > 0.1 and moved / keys < 0.3
  - expect lost == 0
