title: A leader in each of two regions
about: >-
  A is in West with client 1, and B is in East with client 2. Both accept writes, and the link between them is cut.
  Both have likes=10.
seed: 2
settings: { nodes: 2, protocol: primary, failover: manual, latency: 1ms, client-latency: 1ms, flush: 1ms, apply: 0ms,
            jitter: 0 }
script:
  - place A, client 1 in West
  - place B, client 2 in East
  - latency region West region East 40ms
  - write likes 10
  - wait 200ms
  - cut A B
  - promote B
  - wait 100ms
  - expect leaders == 2 and store(A).likes == 10 and store(B).likes == 10
