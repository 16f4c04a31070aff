title: "Raft's figure 8: a newer entry protects it"
about: >-
  This is part (e) of figure 8 in the Raft paper. A's entry of term 4 has reached a majority too. Now E can't
  win, so entry 2 stays.
logs:
  A: [1, 2, 4]
  B: [1, 2, 4]
  C: [1, 2, 4]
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
  - wait until node(E).role == follower
  - expect leader == none
  - wait 1s
  - timeout B
  - wait until log(E) == log(B)
  - expect leader == B and log(B).kept == 3 and log(E).kept == 1
