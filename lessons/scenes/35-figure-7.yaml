title: "Raft's figure 7: a new leader repairs six logs"
about: >-
  A to F have the logs (a) to (f) from figure 7 of the Raft paper, and G has the leader's. G wins term 8,
  although C and D refuse it. Then it backs up in each log until that agrees with its own, and replaces the rest.
logs:
  A: [1, 1, 1, 4, 4, 5, 5, 6, 6]
  B: [1, 1, 1, 4]
  C: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6]
  D: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7]
  E: [1, 1, 1, 4, 4, 4, 4]
  F: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3]
  G: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6]
settings:
  clients: 1
  jitter: 0
  replication: quorum
  elections: by-hand
script:
  - wait 2s
  - timeout G
  - wait until leader == G
  - expect term == 8
  - wait until log(E) == log(G) and log(F) == log(G)
  - wait 1500ms
  - expect log(D).kept == 10 and log(E).kept == 5 and log(F).kept == 3
