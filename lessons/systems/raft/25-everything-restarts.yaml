title: Any majority brings back every committed write
about: >-
  All three members die. B and C are enough to start again, even though C never had x=1.
system: raft
script:
  - cut A C
  - write x 1
  - wait until op(1).ok
  - kill followers
  - kill A
  - restart C
  - restart B
  - wait until leader != none
  - wait 500ms
  - expect leader == B and store(C).x == 1
