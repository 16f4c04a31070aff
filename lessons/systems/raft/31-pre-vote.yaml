title: With pre-vote, a returning member disturbs nobody
about: >-
  While C is cut off, nobody says that it could win, so it never raises its term. A stays the leader.
system: raft
script:
  - partition A B | C
  - wait 5s
  - heal
  - write x 1
  - wait 500ms
  - wait until store(C).x == 1
  - expect leader == A
