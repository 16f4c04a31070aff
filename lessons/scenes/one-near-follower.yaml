title: Five nodes, and only B is close to the leader
about: >-
  A leads, and says OK once one follower has a write. Its messages reach B, then D, then C and E. If A falls
  silent, C is the first to ask for votes. Every node has the first order.
seed: 2
settings: { nodes: 5, replication: semi-sync, clients: 1, jitter: 0, election-timeout-min: 5s }
script:
  - set election-timeout-min 3s on C
  - set election-timeout-max 3s on C
  - write order 1
  - wait 2s
  - latency A -> C 2100ms
  - latency A -> D 1200ms
  - latency A -> E 2100ms
  - wait 2s
