title: Five nodes in three regions
about: >-
  A leads. A and B are in West, C is in Central, and D and E are in East. OK means that a majority has the write,
  and no region has a majority by itself. Nothing has been written yet.
seed: 2
settings: { nodes: 5, replication: quorum, latency: 1ms, client-latency: 1ms, flush: 1ms, apply: 0ms, jitter: 0 }
script:
  - place A, B, client 1 in West
  - place C in Central
  - place D, E, client 2 in East
  - latency region West region Central 20ms
  - latency region Central region East 20ms
  - latency region West region East 40ms
  - wait 100ms
