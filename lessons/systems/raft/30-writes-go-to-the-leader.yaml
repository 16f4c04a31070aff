title: A write that's sent to a follower ends up at the leader
about: >-
  A follower never writes on its own, so its data can't conflict with the leader's.
system: raft
script:
  - write x 1 to B
  - wait 500ms
  - expect op(1).ok and store(A).x == 1 and store(C).x == 1
