title: A write whose copies haven't left yet
about: >-
  Client 1 has stored x=1 on three nodes. From here on, a leader sends a write to its followers a moment after it
  logs it, and you can kill it in between. If A dies, B is the first to notice, and after that C.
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
  election-timeout-max: 7s
  election-timeout-min: 6s
script:
  - set election-timeout-min 3s on B
  - set election-timeout-max 3200ms on B
  - set election-timeout-min 4400ms on C
  - set election-timeout-max 4600ms on C
  - write x 1 by 1
  - wait until store(B).x == 1 and store(C).x == 1
  - set send-delay 500ms
  - set latency 800ms
  - set client-latency 300ms
  - set flush 50ms
  - set apply 20ms
  - expect log(A) == log(B) and log(B) == log(C)
