title: A leads, but only client 1 can reach it
about: >-
  A leads, and says OK at once. The network is split: A and client 1 are on one side, B, C and client 2 on
  the other. There's no new leader until someone promotes a node. Nothing has been written yet.
seed: 3
settings: { replication: async, failover: manual, jitter: 0, operation-timeout: 2s }
script:
  - wait 700ms
  - partition A client 1 | B C client 2
  - wait 1500ms
