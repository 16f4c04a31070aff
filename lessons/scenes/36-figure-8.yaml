title: "Raft's figure 8: an entry on a majority is replaced"
about: >-
  This is part (c) of figure 8 in the Raft paper, with A to E for S1 to S5. Three of five nodes have entry 2
  of term 2, but it isn't committed. E's last entry is newer, so E can win and replace it, as in part (d).
logs:
  A: [1, 2, 4]
  B: [1, 2]
  C: [1, 2]
  D: [1]
  E: [1, 3]
settings:
  clients: 1
  jitter: 0
  replication: quorum
  elections: by-hand
script:
  - wait 2s
  - kill A
  - wait 1s
  - timeout E
  - wait until leader == E
  - wait until log(B) == log(E) and log(C) == log(E)
  - restart A
  - wait until log(A) == log(E)
  - expect log(A).kept == 1 and log(B).kept == 1 and log(C).kept == 1
