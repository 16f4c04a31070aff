title: "Raft's figure 8: a newer entry protects it"
about: >-
  This is part (e) of figure 8 in the Raft paper. Hence the rule: a leader commits by counting copies only for an
  entry of its own term. Older entries are committed along with it.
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
  - stop: Suppose that while A led, it had copied its entry of term 4 to a majority too.
  - kill A
  - wait 1s
  - timeout E
  - wait until node(E).role == follower
  - expect leader == none
  - stop: A dies. Now B and C refuse E, because their last entries are newer than its own.
  - wait 1s
  - timeout B
  - wait until log(E) == log(B)
  - expect leader == B and log(B).kept == 3 and log(E).kept == 1
  - stop: B wins instead. Entry 2 of term 2 stays, and E's entry of term 3 goes.
