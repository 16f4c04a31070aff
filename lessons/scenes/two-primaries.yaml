title: A leader in each of two regions
about: >-
  A is in West with client 1, and B is in East with client 2. Both accept writes, and the link between them is cut.
  Seat 7 is free on both.
seed: 2
settings: { nodes: 2, protocol: primary, failover: manual, latency: 1ms, client-latency: 1ms, flush: 1ms, apply: 0ms,
            jitter: 0 }
script:
  - place A, client 1 in West
  - place B, client 2 in East
  - latency region West region East 40ms
  - write seat7 free
  - wait 200ms
  - cut A B
  - promote B
  - wait 100ms
  - expect leaders == 2 and store(A).seat7 == free and store(B).seat7 == free
