version: 1
title: Five orders on A and B, two on C
about: >-
  A has acknowledged five orders, and B has all of them. The link between A and C broke after the second,
  so C stays at two. Failover is manual.
seed: 7
settings: { failover: manual, replication: async }
script:
  - write order 1
  - wait 200ms
  - write order 2
  - wait until node(C).flushed_index == 2
  - cut A C
  - write order 3
  - wait 200ms
  - write order 4
  - wait 200ms
  - write order 5
  - wait until op(5).ok and node(B).flushed_index == 5
  - wait 1s
