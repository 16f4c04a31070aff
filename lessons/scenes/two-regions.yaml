title: Two nodes in West, and one in East
about: >-
  A leads. It's in West with B and client 1, and C is in East with client 2. A round trip between the regions
  takes 80 ms. Nothing has been written yet.
seed: 2
settings: { latency: 1ms, client-latency: 1ms, flush: 1ms, apply: 0ms, jitter: 0 }
script:
  - place A, B, client 1 in West
  - place C, client 2 in East
  - latency region West region East 40ms
  - wait 100ms
