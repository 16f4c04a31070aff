title: A member that lacks a committed write can't win
about: >-
  Only A and C have x=1 when A dies. B needs C's vote, and C refuses a shorter log.
system: raft
script:
  - cut A B
  - write x 1
  - wait until op(1).ok
  - kill A
  - wait until leader != none
  - wait 500ms
  - expect leader == C and lost == 0
  - expect store(B).x == 1
