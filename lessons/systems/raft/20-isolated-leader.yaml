title: An isolated leader acknowledges nothing
about: >-
  Client 1 can only reach A, and its write times out. B and C elect a leader and serve client 2.
system: raft
script:
  - partition A client 1 | B C client 2
  - write x 1
  - wait until leader == B or leader == C
  - write x 2 by 2 to leader
  - wait until op(1).outcome == unknown and op(2).ok
  - heal
  - wait until store(A).x == 2
  - expect lost == 0 and leaders == 1
