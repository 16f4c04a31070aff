title: A transfer across two shards is left half done
about: >-
  Ann sends Tom $30, but their accounts are in different shards. The first write succeeds. The leader of Tom's
  shard dies before the second one arrives. Each shard has kept all its promises, and $30 is missing.
seed: 2
settings: { nodes: 4, shards: 2, replication-factor: 3, sharding: range, replication: quorum }
script:
  - write ann 100
  - write tom 100
  - wait 3s
  - write ann 70
  - wait until last_write.ok
  - write tom 130
  - kill B
  - wait until last_write.unknown and leaderless == 0
  - wait 2s
  - read ann from leader
  - read tom from leader
  - "wait until all r in reads: r.ok"
  - expect op(5).value == 70 and op(6).value == 100
  - expect lost == 0 and linearizable
