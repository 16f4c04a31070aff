title: A write that no follower has is never acknowledged
about: >-
  A dies before x=2 has reached anyone. The write is gone, but its client was never told OK.
system: raft
script:
  - write x 1
  - wait 500ms
  - partition A | B C
  - write x 2
  - wait 300ms
  - kill A
  - wait until leader != none
  - wait until op(2).outcome == unknown
  - expect lost == 0 and store(leader).x == 1
