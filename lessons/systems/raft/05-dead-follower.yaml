title: A dead follower delays nothing
about: >-
  Any majority will do, so A doesn't have to notice that B is dead.
system: raft
script:
  - kill B
  - write x 1
  - wait 500ms
  - expect op(1).ok and store(C).x == 1
