title: A client that caches the leader's address
about: >-
  A leads, and every node has x=1. The client has looked up A's address, and keeps it for 30 s. If A dies, B
  notices first.
seed: 3
settings: { clients: 1, replication: quorum, jitter: 0, latency: 50ms, client-latency: 50ms, flush: 5ms, apply: 0ms,
            operation-timeout: 5s, retries: 10, empty-entry: when-needed, discovery: names, name-cache: 30s }
script:
  - set election-timeout-max 3s on B
  - set election-timeout-min 5s on C
  - write x 1
  - wait 1450ms
