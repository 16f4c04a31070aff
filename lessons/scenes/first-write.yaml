title: One write and its copies
about: >-
  Client 1 has stored x=1 on three nodes, and nobody else is writing. From here on, everything is slow
  enough to follow by eye, and OK arrives before the copies do. If A dies, B is the first to notice.
seed: 1
settings:
  clients: 1
  replication: async
  failover: automatic
  latency: 0ms
  client-latency: 0ms
  flush: 0ms
  apply: 0ms
  jitter: 0
  election-timeout-max: 12s
  election-timeout-min: 6s
script:
  - set election-timeout-min 4200ms on B
  - set election-timeout-max 4400ms on B
  - write x 1 by 1
  - wait until store(B).x == 1 and store(C).x == 1
  - set latency 1200ms
  - set client-latency 500ms
  - set flush 50ms
  - set apply 20ms
  - expect log(A) == log(B) and log(B) == log(C)
