title: A restarted leader can commit its unfinished write
about: >-
  Only A has x=2 when it crashes. With C dead, A has the longer of the two logs, so it wins and commits the
  write.
system: raft
script:
  - write x 1
  - wait 500ms
  - kill C
  - cut A B
  - write x 2
  - wait 500ms
  - kill A
  - heal
  - restart A
  - wait until leader != none
  - wait until op(2).outcome == unknown
  - wait 500ms
  - expect leader == A and store(B).x == 2
