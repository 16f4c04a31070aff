title: Six shards on six nodes
about: >-
  Each shard has a leader and two followers, so every node holds three shards and leads one. The keys x, y and
  z are in shards 0, 1 and 2. There's no traffic yet.
seed: 7
settings: { nodes: 6, shards: 6, replication-factor: 3, replication: quorum, keys: 200 }
