title: Waiting for more followers
about: >-
  Four followers are 50, 100, 150 and 400 ms from the leader. A client writes 40 times a second. Then the leader
  loses its power and its network, and the freshest follower takes over.
ask: How long does a write take under each kind of replication?
axis: replication
vary: { replication: [async, semi-sync, quorum, sync] }
seeds: 10
settings:
  nodes: 5
  failover: manual
  client-latency: 5ms
  jitter: 0
  flush: 0ms
  apply: 0ms
  outstanding: none
  arrivals: poisson
script:
  - latency A B 50ms
  - latency A C 100ms
  - latency A D 150ms
  - latency A E 400ms
  - wait 2s # The leader first has to hear from every follower.
  - load writes 40/s
  - wait 4s
  - partition A | B C D E # Whatever is still on the wire never arrives.
  - kill A
  - promote freshest
  - wait 1s
measure: [write_latency_ms, lost_writes]
top: 1000
explain: >-
  A write waits for a round trip to the last follower it needs: the nearest, the second nearest or the farthest.
  Now look at the lost writes. In this crash, only async loses any.
